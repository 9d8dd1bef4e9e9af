//! The deciding read: each text in `tests/fixtures/causes` states its model-labelled cause, and the explanation that names it.

use super::judged;
use crashpoint::base::texts::Language;
use crashpoint::judge::verdict::{self};
use crashpoint::judge::why::Explainer;
use std::path::Path;

/// Words of a first sentence. The page shows it in a small card.
const FIRST_WORDS_MAX: usize = 30;

/// The texts with their names.
pub fn texts() -> Vec<(String, String)> {
    let folder = Path::new(crate::ROOT).join("tests/fixtures/causes");
    let files = std::fs::read_dir(folder).expect("the folder exists");
    let read = |file: std::io::Result<std::fs::DirEntry>| {
        let path = file.expect("a file").path();
        (
            path.display().to_string(),
            std::fs::read_to_string(path).expect("a text"),
        )
    };
    files.map(read).collect()
}

/// The explanation of the worst finding, or why the run is healthy.
pub fn explanation(text: &str, language: Language) -> String {
    let (scenario, trace, findings) = judged(text);
    let explainer = Explainer::new(&scenario, &trace);
    let why = findings
        .first()
        .map_or_else(|| explainer.why_healthy(), |worst| explainer.why(worst));
    why.conclusion(&scenario.program, language)
}

fn text(name: &str) -> String {
    let mut texts = texts().into_iter();
    texts
        .find(|(path, _)| path.ends_with(&format!("/{name}.crash")))
        .expect("a known name")
        .1
}

#[test]
fn each_text_gets_its_explanation() {
    let texts = texts();
    assert!(texts.len() >= 40);
    let wrong = texts.iter().filter_map(|(name, text)| {
        let expected = text.lines().find_map(|line| line.strip_prefix("-- why: "));
        let said = explanation(text, Language::En);
        (expected != Some(&said)).then(|| format!("{name}: {said}"))
    });
    assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
}

#[test]
#[ignore = "slow: make test-all"]
fn each_first_sentence_is_short_and_refers_to_no_other() {
    let golden = include_str!("../../golden/explanations.txt").lines();
    let of_presets = golden
        .filter(|line| !line.starts_with("    "))
        .filter_map(|line| Some(line.split_once(": ")?.1.to_owned()));
    let of_texts = texts().into_iter().map(|(_, text)| explanation(&text, Language::En));
    for said in of_presets.chain(of_texts) {
        let first = said.split(". ").next().unwrap_or_default();
        // A fault that led to the cause stands before a semicolon.
        let clauses = first.split("; ").map(|clause| clause.split(' ').count());
        assert!(clauses.clone().all(|words| words <= FIRST_WORDS_MAX), "{said}");
        assert!(clauses.sum::<usize>() <= FIRST_WORDS_MAX * 3 / 2, "{said}");
        let first = first.rsplit("; ").next().unwrap_or_default();
        let refers_back = ["It ", "Its ", "That ", "This ", "So ", "Both ", "Earlier"];
        assert!(!refers_back.iter().any(|start| first.starts_with(start)), "{said}");
    }
}

#[test]
fn the_german_explanation_names_the_write_too() {
    assert_eq!(
        explanation(&text("rescued-after-failure"), Language::De),
        "Worker scheiterte beim Schritt „complete“ (abgelehnt); Rescuer setzte state = 'ready' in Tabelle jobs, deshalb wiederholte Worker \
         den Aufruf von mail."
    );
}

#[test]
fn a_label_that_looks_like_a_statement_names_no_table() {
    let text = text("label-as-table").replace("insert-new-order", "insert-order");
    assert!(explanation(&text, Language::En).starts_with("Shop crashed after step “insert-order” and"));
    assert!(explanation(&text, Language::De).starts_with("Shop stürzte nach dem Schritt „insert-order“ ab"));
}

#[test]
fn a_past_failure_is_not_said_to_hold_up_other_rows() {
    let text = "\
scenario fetch-fails
  until 3min
database app
  table jobs (id int primary key, name text not null, state text not null)
  create unique index one_per_state on jobs (name, state)
outside target (job int) takes 1s
service App on app
  at 1s insert into jobs (id, name, state) values (1, 'report', 'new')
  at 13s insert into jobs (id, name, state) values (2, 'report', 'new')
service Worker on app
  every 10s
    jobs = update jobs set state = 'active' where id in (select id from jobs where state <> 'active' order by id limit 5) returning id
    for job in jobs
      call target (job = job.id)
      on refused update jobs set state = 'retry' where id = :job.id
refuse Worker.call-target.1
promise no app.jobs where state = 'retry'
";
    let said = explanation(text, Language::En);
    assert!(
        said.starts_with("Worker failed") && !said.contains("behind it"),
        "{said}"
    );
}

#[test]
fn a_dead_letter_keeps_the_name_of_its_item() {
    let (scenario, _, findings) = judged(&text("refused-twice"));
    let said = verdict::sentence(&findings[0], &scenario, Language::En);
    assert_eq!(said, "Order 1 was given up and is in the queue “failed”.");
}

#[test]
fn a_statement_that_fails_for_ever_is_not_praised() {
    let text = "\
scenario poison
  until 1min
broker bus
  queue tasks
database app
  table results (id int primary key)
service Shop
  at 0s publish tasks (id = 1)
service Worker on app
  receive tasks as m
    insert into results (id) values (:m.id)
    ack m
crash after Worker.insert-results.1 restart 5s
promise one app.results for each bus.tasks matching effect.id = cause.id
";
    let (scenario, trace, _) = judged(text);
    let why = Explainer::new(&scenario, &trace).why_healthy();
    let said = why.conclusion(&scenario.program, Language::En);
    assert!(
        said.contains(". Worker failed at the insert into results (refused as a duplicate), "),
        "{said}"
    );
    assert!(!said.contains("skipped"), "{said}");
}

#[test]
fn a_select_from_a_part_of_with_is_explained() {
    let conditions = [
        "id in (select id from next)",
        "id = (select id from next)",
        "state = 'new' and exists (select 1 from next where next.id = jobs.id)",
        "state = 'new' and id not in (select id + 1 from next)",
    ];
    for condition in conditions {
        let text = format!(
            "scenario claim\ndatabase app\n  table jobs (id int primary key, state text default 'new')\n  \
             insert into jobs (id) values (1)\noutside bank (id int)\nservice Worker on app\n  every 10s\n    \
             job = with next as (select id from jobs where state = 'new' limit 1 for update skip locked)\n      \
             update jobs set state = 'active' where {condition} returning id\n    if job\n      call bank (id = job.id)\n\
             promise one bank for each app.jobs matching effect.id = cause.id\ncrash before Worker.call-bank.1 restart 5s\n"
        );
        let said = explanation(&text, Language::En);
        assert!(said.contains("Worker crashed"), "{condition}: {said}");
    }
}

/// The statement is taken out of the text here, not out of the compiled program.
#[test]
fn no_promise_breaks_in_the_text_without_a_blamed_statement() {
    for (name, statement) in [
        (
            "sentences/dirty-flag-cleared",
            "update events set dirty = false where id = :r.id",
        ),
        (
            "sentences/digest-marks-new-row",
            "update denials set digested = true where bot = 7",
        ),
        ("public-reports/batch-in-cleared-cache", "at 15s delete from transients"),
    ] {
        let path = Path::new(crate::ROOT).join(format!("tests/fixtures/{name}.crash"));
        let text = std::fs::read_to_string(path).expect("a text");
        assert!(
            explanation(&text, Language::En).contains("Without that statement"),
            "{name}"
        );
        let idle = if statement.starts_with("at ") {
            "at 15s sleep 1ms"
        } else {
            "sleep 1ms"
        };
        let (.., findings) = judged(&text.replace(statement, idle));
        assert_eq!(findings, [], "{name}");
    }
}
