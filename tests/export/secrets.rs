//! Passwords and the values of a dump stay out of all that is shared.

use crashpoint::base::texts::Language;
use crashpoint::export::link::{self, SharedScenario, SharedView};
use crashpoint::export::mermaid;
use crashpoint::export::share::{self, Answer, Theme};
use crashpoint::import::{ImportAnswers, import_text};
use crashpoint::language::{outline, parse};

const ROLE: &str = include_str!("../fixtures/page/pasted-role.crash");
const PASSWORD: &str = "MADEUP-role-pw";

#[test]
fn no_shared_form_has_the_password_of_a_pasted_role() {
    let shared = SharedScenario {
        text: ROLE.to_owned(),
        view: SharedView::default(),
    };
    let linked = link::decode(&link::encode(&shared).expect("a link"))
        .expect("it opens")
        .content
        .text;
    assert_eq!(
        crashpoint::load(&linked).expect("a scenario").run().to_string(),
        crashpoint::load(ROLE).expect("a scenario").run().to_string()
    );

    let scenario = parse(ROLE).expect("a scenario");
    let difference = outline::difference(ROLE, &ROLE.replace("role app", "role shop"));
    let forms = [
        linked,
        format!("{difference:?}"),
        mermaid::design(ROLE, &scenario),
        share::picture(&Answer::of(ROLE, scenario, 1_000), Theme::Light, Language::En),
    ];
    assert!(forms[..2].iter().all(|form| form.contains("create role app")));
    assert_eq!(forms.iter().find(|form| form.contains(PASSWORD)), None);
}

#[test]
fn the_import_names_a_role_that_it_leaves_out_without_its_password() {
    let script = "create table t (id int primary key);\ncreate role app password \"Zq9sec\";\n";
    let text = import_text(script, 0, &ImportAnswers::new(), true)
        .expect("a script")
        .text;
    assert!(text.contains("create role app") && !text.contains("Zq9sec"), "{text}");
}

fn imported_rows(script: &str, keeps_values: bool) -> Vec<String> {
    let text = import_text(script, 0, &ImportAnswers::new(), keeps_values)
        .expect("a script")
        .text;
    let values = text.lines().filter_map(|line| line.split_once(" values "));
    values.map(|(_, values)| values.to_owned()).collect()
}

#[test]
fn the_import_replaces_the_numbers_of_a_script() {
    let script = include_str!("../fixtures/page/import-numbers.sql");
    assert_eq!(imported_rows(script, false), ["(1, 3, 2)"]);
    assert_eq!(imported_rows(script, true), ["(1, 4111111111111111, 81234.56)"]);
}

#[test]
fn replaced_numbers_still_match_their_keys_and_pass_their_checks() {
    let script = "create table users (id bigint primary key, age int check (age >= 18), share numeric(3,2) check (share < 1));\n\
                  create table cards (user_id bigint references users (id), low int, high int, check (low < high));\n\
                  insert into users values (1234567890123456789, 47, 0.37), (1234567890123456788, 52, 0.81);\n\
                  insert into cards values (1234567890123456789, -700, 900);\n";
    assert_eq!(
        imported_rows(script, false),
        ["(24, 19, 0.01)", "(23, 20, 0.02)", "(24, -21, 22)"]
    );
}
