//! Whatever a reader pastes, opens or deletes is stored once, and can be got back.

use super::*;
use crashpoint::app::import::ImportMessage;

const SIGNUP: &str = include_str!("../../fixtures/page/signup.puml");
const PAYMENTS: &str = include_str!("../../fixtures/page/payments.mmd");
const PAIR: &str = include_str!("../../fixtures/page/pair.crash");
const ROLE: &str = include_str!("../../fixtures/page/pasted-role.crash");
const SCHEMA: &str = "create table orders (id int primary key);\n";

fn paste_into_new(tab: &mut Tab<'_>, text: &str) {
    tab.send(Command::Show(Some(Overlay::New)));
    let (text, is_pasted) = (text.into(), true);
    tab.send(ImportMessage::SetDraft { text, is_pasted });
}

fn open_files(tab: &mut Tab<'_>, files: &[&str]) {
    tab.send(SavedMessage::OpenFiles(
        files.iter().map(|text| text.to_string()).collect(),
    ));
}

#[test]
fn each_deletion_can_be_undone_and_brings_back_the_same_list() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    open_files(&mut tab, &[PAIR, "scenario b\n", "scenario c\n"]);
    let (titles, stored) = (tab.titles(), browser.borrow().texts.clone());
    for title in &titles[1..] {
        let key = tab.key(title);
        tab.send(SavedMessage::Delete(key));
    }
    assert_eq!((tab.titles().len(), view(&tab.model).saved.deleted.len()), (1, 2));
    tab.send(SavedMessage::Restore(0));
    tab.send(SavedMessage::Restore(0));
    assert_eq!((tab.titles(), &browser.borrow().texts), (titles, &stored));
}

#[test]
fn a_restored_scenario_does_not_replace_the_one_that_has_taken_its_number() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    open_files(&mut tab, &["scenario a\n"]);
    let key = tab.key("a");
    tab.send(SavedMessage::Delete(key));
    open_files(&mut tab, &["scenario b\n"]);
    tab.send(SavedMessage::Restore(0));
    assert_eq!(tab.titles(), ["a", "b"]);
}

#[test]
fn a_pasted_text_is_stored_with_its_later_crash() {
    for (text, is_into_new) in [
        (SIGNUP, false),
        (SIGNUP, true),
        (SCHEMA, false),
        (SCHEMA, true),
        (PAIR, true),
    ] {
        let browser = browser(9);
        let mut tab = Tab::open(&browser, "");
        match is_into_new {
            true => paste_into_new(&mut tab, text),
            false => drop(tab.send(Command::OpenPasted(text.into()))),
        }
        assert_eq!(texts(&browser), [&*tab.model.session.text], "{text}");
        tab.send(TimelineMessage::AddFault(
            crashpoint::engine::simulation::FaultFilter::CRASH,
        ));
        assert_eq!(texts(&browser), [&*tab.model.session.text], "{text}");
    }
}

#[test]
fn the_example_diagram_is_not_stored() {
    let browser = browser(9);
    Tab::open(&browser, "").send(ImportMessage::ImportExample);
    assert_eq!(texts(&browser), [""; 0]);
}

#[test]
fn a_renamed_diagram_keeps_its_name_and_its_answers_in_one_entry() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    tab.send(Command::OpenPasted(PAYMENTS.into()));
    let questions = view(&tab.model).diagram.expect("a diagram").questions.clone();
    tab.send(SavedMessage::RenameOpen("Our payments".into()));
    assert_eq!(view(&tab.model).diagram.expect("a diagram").questions, questions);

    for _ in 0..3 {
        let (table, before) = (view(&tab.model).table.expect("a table"), tab.model.session.text.clone());
        let choices = table
            .rows
            .iter()
            .find_map(|row| row.choices.as_ref())
            .expect("an open row");
        let other = choices
            .list
            .iter()
            .find(|choice| !choice.is_chosen)
            .expect("another meaning");
        tab.send(other.message.clone());
        assert_ne!(tab.model.session.text, before);
        assert!(!view(&tab.model).diagram.expect("a diagram").is_edited);
    }
    assert_eq!(tab.titles(), ["Our payments"]);
}

#[test]
fn the_file_of_save_all_doubles_no_typed_text() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    for typed in [
        "scenario a\ndatabase d",
        "\n\nscenario b\ndatabase e\n\n\n",
        "scenario c\ndatabse f\n\ttable “t”  ",
    ] {
        tab.send(Command::Paste(typed.into()));
    }
    let stored = texts(&browser);
    let effects = tab.send(SavedMessage::SaveAll);
    let Some(Effect::SaveFile { text, .. }) = effects.first() else {
        panic!("{effects:?}");
    };
    open_files(&mut tab, &[text]);
    assert_eq!((texts(&browser), stored.len()), (stored, 3));
}

#[test]
fn each_of_several_files_is_stored_or_reported() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    open_files(&mut tab, &[PAIR, SIGNUP, PAYMENTS]);
    assert_eq!((view(&tab.model).saved.scenarios.len(), tab.notices().len()), (3, 0));
    open_files(&mut tab, &["scenario a\n", "Dear team"]);
    assert_eq!(texts(&browser).len(), 4);
    assert!(tab.notices()[0].starts_with("One of the files was left out"));
}

#[test]
fn a_pasted_link_is_opened() {
    let link = preset("O5").session.link.clone();
    for pasted in [format!("https://example.test/play/#{link}\n"), format!("#{link}")] {
        let browser = browser(9);
        let (mut on_page, mut in_dialog) = (Tab::open(&browser, ""), Tab::open(&browser, ""));
        on_page.send(Command::OpenPasted(pasted.as_str().into()));
        paste_into_new(&mut in_dialog, &pasted);
        for tab in [on_page, in_dialog] {
            assert_eq!((&tab.model.session.link, tab.model.session.overlay), (&link, None));
        }
    }
}

#[test]
fn a_password_stays_in_the_browser_and_out_of_the_address() {
    let mut user = user::RandomUser::new(2);
    user.paste(ROLE);
    let linked = open_at(&user.model.session.link).session.text;
    assert_eq!(*linked, ROLE.replace("MADEUP-role-pw", "hidden"));
    user.reload();
    assert_eq!(&*user.model.session.text, ROLE);
    assert_eq!(Vec::from_iter(user.storages.scenarios.values()), [ROLE]);
}
