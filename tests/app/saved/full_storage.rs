//! An edit that the storage refuses is reported, and survives a reload.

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
    let effects = tab.send(Command::EditText(text.into()));
    let refused_edit = effects.into_iter().find_map(|effect| match effect {
        Effect::Store(Preference::RefusedEdit(edit)) => edit,
        _ => None,
    });
    StartOptions {
        refused_edit,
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
