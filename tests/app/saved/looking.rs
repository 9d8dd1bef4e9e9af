//! To look at the run of a doubt stores nothing, and a reload closes no text.

use super::*;
use crate::user::RandomUser;
use crashpoint::app::result::{AdviceAction, ResultMessage};
use crashpoint::engine::simulation::FaultFilter;

pub const WITH_A_DOUBT: &str = include_str!("../../fixtures/stored/show-run-order.crash");
pub const TOO_LONG_FOR_A_LINK: &str = include_str!("../../fixtures/stored/too-long-for-a-link.crash");
const WALLET: &str = include_str!("../../fixtures/buttons/wallet.crash");

fn user_with(text: &str, is_full: bool) -> RandomUser {
    let mut user = RandomUser::new(0);
    user.storages.is_full = is_full;
    user.paste(text);
    finish(&mut user.model);
    user.send(PageMessage::Pause);
    user
}

fn in_run_of_doubt(text: &str, is_full: bool) -> RandomUser {
    let mut user = user_with(text, is_full);
    user.show_doubt().expect("a doubt");
    user.wait();
    assert_ne!(*user.model.session.text, *text);
    user
}

fn stored(user: &RandomUser) -> Vec<&str> {
    user.storages.scenarios.values().map(String::as_str).collect()
}

#[test]
fn the_run_of_a_doubt_is_not_stored_even_after_a_fault_undo_and_reload() {
    let mut user = in_run_of_doubt(WITH_A_DOUBT, false);
    assert!(user.model.session.text.contains(" desc"));
    assert_eq!(stored(&user), [WITH_A_DOUBT]);

    let run = user.model.session.text.clone();
    user.send(TimelineMessage::AddFault(FaultFilter::CRASH));
    assert_ne!(user.model.session.text, run);
    for command in [Command::Undo, Command::Undo, Command::Redo] {
        assert_eq!(stored(&user), [WITH_A_DOUBT]);
        user.send(command);
    }
    user.reload();
    assert_eq!(&*user.model.session.text, WITH_A_DOUBT, "the reader's text is back");
    assert_eq!(stored(&user), [WITH_A_DOUBT]);
}

#[test]
fn typing_into_the_run_of_a_doubt_makes_another_scenario() {
    let mut user = in_run_of_doubt(WITH_A_DOUBT, false);
    let typed = user.model.session.text.replace("at 2s", "at 3s");
    user.send(Command::EditText(typed.as_str().into()));
    assert_eq!(stored(&user), [WITH_A_DOUBT, &typed]);

    user.send(Command::Undo);
    user.send(Command::Undo);
    let edited = WITH_A_DOUBT.replace("at 2s", "at 4s");
    user.send(Command::EditText(edited.as_str().into()));
    assert_eq!(stored(&user), [&edited, &typed]);
}

#[test]
fn fix_it_in_the_run_of_a_doubt_changes_the_stored_scenario() {
    let mut user = in_run_of_doubt(WALLET, false);
    user.send(ResultMessage::Accept(AdviceAction::ShowChanges));
    finish(&mut user.model);
    user.send(ResultMessage::TakeChange(0));
    assert!(user.model.session.text.contains(" for update"));
    assert_eq!(stored(&user), [&*user.model.session.text]);

    user.send(Command::Undo);
    assert_eq!(stored(&user), [WALLET]);
}

#[test]
fn forbid_it_stores_the_promise_without_the_trial() {
    let mut user = user_with(WALLET, false);
    let card = user.shown.verdict.clone();
    let forbid = card.answers.iter().find(|button| button.label == "Forbid it");
    let forbid = forbid.unwrap_or_else(|| panic!("no button: {card:?}"));
    user.send(ResultMessage::Accept(forbid.offer));
    assert_eq!(stored(&user), [format!("{WALLET}{}\n", forbid.text)]);
    assert_ne!(*user.model.session.text, *stored(&user)[0]);
}

#[test]
fn a_reload_in_the_run_of_a_doubt_opens_a_text_that_the_storage_has_refused() {
    let mut user = in_run_of_doubt(WITH_A_DOUBT, true);
    user.reload();
    assert_eq!(&*user.model.session.text, WITH_A_DOUBT);
    assert_eq!(user.shown.notices.len(), 1, "the storage is still full");
}

#[test]
fn a_text_that_is_too_long_for_a_link_stays_open_after_reloads() {
    for (is_full, expected) in [(false, vec![TOO_LONG_FOR_A_LINK]), (true, vec![])] {
        let mut user = user_with(TOO_LONG_FOR_A_LINK, is_full);
        assert_eq!(&*user.model.session.link, "");
        for _ in 0..2 {
            user.reload();
            assert_eq!(&*user.model.session.text, TOO_LONG_FOR_A_LINK);
            assert_eq!(stored(&user), expected);
            assert_eq!(user.shown.notices.len(), usize::from(is_full));
        }
    }
}

#[test]
fn after_a_reload_an_edit_of_a_text_without_a_link_makes_no_copy() {
    let mut user = user_with(TOO_LONG_FOR_A_LINK, false);
    user.reload();
    let edited = TOO_LONG_FOR_A_LINK.replace("'mug', 10", "'mug', 11");
    user.send(Command::EditText(edited.as_str().into()));
    assert_eq!(stored(&user), [edited]);
}

#[test]
fn a_text_that_the_reader_has_left_does_not_come_back_with_a_reload() {
    for is_full in [false, true] {
        let mut user = user_with(TOO_LONG_FOR_A_LINK, is_full);
        user.send(Command::Copied(true));
        user.send(Command::Open(Opening::Preset("O3".into())));
        user.reload();
        assert_eq!((&*user.shown.header.id, user.shown.notices.len()), ("O3", 0));
    }
}
