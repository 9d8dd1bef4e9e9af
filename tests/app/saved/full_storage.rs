//! An edit or a paste that the storage refuses is reported, and survives a reload.

use super::*;
use crashpoint::app::core::command::Preference;

#[test]
fn a_full_storage_is_reported_once_and_the_text_is_not_given_up() {
    let browser = browser(0);
    let mut tab = Tab::open(&browser, "");
    tab.replace("120", "99");
    assert!(tab.notices()[0].contains("does not store"), "{:?}", tab.notices());
    let notice = view(&tab.model).notices[0].id;
    tab.send(Command::DismissNotice(notice));
    tab.replace("99", "98");
    assert_eq!(tab.notices(), [""; 0]);
    tab.send(Command::Open(Opening::Preset("O3".into())));
    assert!(tab.notices()[0].contains("Replace"), "{:?}", tab.notices());
}

/// Edits the first story in a full storage. Returns what the tab starts with after a reload.
fn start_after_refused_edit(browser: &RefCell<Browser>) -> StartOptions {
    let mut tab = Tab::open(browser, "");
    let text = tab.model.session.text.replace("120", "99");
    start_after(&mut tab, Command::EditText(text.into()))
}

/// Sends a message, and returns what the tab starts with after a reload.
fn start_after(tab: &mut Tab<'_>, message: impl Into<PageMessage>) -> StartOptions {
    let refused_edit = tab.send(message).into_iter().rev().find_map(|effect| match effect {
        Effect::Store(Preference::RefusedEdit(edit)) => Some(edit),
        _ => None,
    });
    StartOptions {
        refused_edit: refused_edit.flatten(),
        ..start_at(&tab.model.session.link)
    }
}

fn reloaded<'a>(browser: &'a RefCell<Browser>, start: &StartOptions) -> Tab<'a> {
    let (model, effects) = crashpoint::app::open(start);
    let mut tab = Tab { model, browser };
    for effect in effects {
        if let Effect::Storage(request) = effect {
            tab.answer(request);
        }
    }
    tab
}

#[test]
fn a_refused_edit_is_still_reported_after_a_reload() {
    let browser = browser(0);
    let mut tab = reloaded(&browser, &start_after_refused_edit(&browser));
    assert!(tab.notices()[0].contains("does not store"), "{:?}", tab.notices());
    tab.send(Command::Open(Opening::Preset("O3".into())));
    assert!(tab.model.session.text.contains("99"), "it asks first");
}

#[test]
fn a_refused_edit_is_kept_after_a_reload_if_there_is_room_again() {
    let browser = browser(0);
    let start = start_after_refused_edit(&browser);
    browser.borrow_mut().room = 1;
    let tab = reloaded(&browser, &start);
    assert_eq!(tab.notices(), [""; 0]);
    assert_eq!(texts(&browser), [&*tab.model.session.text]);
}

const PASTED: &str = "scenario pasted\ndatabase db\n  table t (id int)\n";

fn paste(texts: &[&str]) -> SavedMessage {
    SavedMessage::OpenFiles(texts.iter().map(|text| (*text).to_owned()).collect())
}

/// After a reload the pasted text is open with its warning. With room it is stored.
fn assert_is_remembered(browser: &RefCell<Browser>, start: &StartOptions) {
    let tab = reloaded(browser, start);
    assert_eq!(*tab.model.session.text, *PASTED);
    assert!(tab.notices()[0].contains("does not store"), "{:?}", tab.notices());

    browser.borrow_mut().room += 1;
    assert_eq!(reloaded(browser, start).notices(), [""; 0]);
    assert!(texts(browser).iter().any(|text| text == PASTED));
}

#[test]
fn a_refused_paste_is_still_reported_after_a_reload() {
    let over_editor = Command::Paste(PASTED.into());
    let file = SavedMessage::OpenFiles(vec![PASTED.into()]);
    for message in [PageMessage::from(paste(&[PASTED])), over_editor.into(), file.into()] {
        let browser = browser(0);
        let start = start_after(&mut Tab::open(&browser, ""), message);
        assert_is_remembered(&browser, &start);
    }
}

#[test]
fn of_several_pasted_scenarios_the_first_refused_one_opens() {
    let browser = browser(1);
    let mut tab = Tab::open(&browser, "");
    let start = start_after(&mut tab, paste(&["scenario fits\n", PASTED]));
    assert_eq!(tab.model.session.overlay, None, "the picker would cover the warning");
    assert_is_remembered(&browser, &start);
}

#[test]
fn a_refused_paste_asks_before_it_replaces_a_refused_edit_and_is_then_remembered() {
    let browser = browser(0);
    let mut tab = Tab::open(&browser, "");
    tab.replace("120", "99");
    tab.send(paste(&[PASTED]));
    assert!(tab.model.session.text.contains("99"));

    let notices = view(&tab.model).notices.clone();
    let question = notices.iter().find(|notice| notice.text.contains("Replace"));
    let start = start_after(&mut tab, Command::ConfirmReplace(question.expect("a question").id));
    assert_is_remembered(&browser, &start);
}
