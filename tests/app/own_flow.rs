//! From a diagram to a pull request: switches and an offer change the design, and the comment and the copied diagram follow.

use super::*;
use crate::drafts::copied;
use crate::import::pasted;
use crate::offers::{changes, comment};
use crashpoint::app::import::ImportMessage;
use crashpoint::app::result;
use crashpoint::app::switches::SwitchesMessage;

const SIGNUP: &str = include_str!("../fixtures/own-flow/signup.mmd");

fn switch(model: &mut Model, key: &str, choice: &str) {
    finish(model);
    let before = model.session.text.clone();
    update(model, SwitchesMessage::Toggle(key.to_owned()));
    update(model, SwitchesMessage::Take(choice.to_owned()));
    update(model, SwitchesMessage::Close);
    assert_ne!(model.session.text, before, "{key} {choice}");
}

fn repaired() -> Model {
    let mut model = pasted(SIGNUP);
    update(&mut model, ImportMessage::ConfirmAll);
    switch(&mut model, "outbox:Signup", "on");
    switch(&mut model, "key:Stripe", "on");
    let twice = changes(&mut model)
        .iter()
        .position(|offer| offer.name.starts_with("Accept that a mail can go out twice"));
    update(&mut model, result::ResultMessage::TakeChange(twice.expect("a choice")));
    finish(&mut model);
    model
}

#[test]
#[ignore = "slow: make test-all"]
fn the_comment_has_the_whole_change_also_after_a_reload() {
    let mut model = repaired();
    let mut reloaded = open_at(&model.session.link);
    for comment in [comment(&mut model), comment(&mut reloaded)] {
        for part in [
            "Before: Lost, 6 of 10 crash points hold. After the change: All 15",
            "add a row for `UserSignedUp` to `outbox`",
            "**Stripe**: Each call has `id` as its idempotency key",
            "| accepted as a risk |",
            "**Relay**: Poll the outbox",
            "Holds only if Stripe drops repeats",
            "Accepted risk: ",
            "the call to SendGrid",
        ] {
            assert!(comment.contains(part), "{part}\n{comment}");
        }
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_moved_crash_and_a_pasted_scenario_are_no_change_of_the_design() {
    let mut model = pasted(SIGNUP);
    update(&mut model, ImportMessage::ConfirmAll);
    let moved = model.session.text.replace("crash after", "crash before");
    update(&mut model, Command::Edit(moved.into()));
    assert!(!comment(&mut model).contains("was changed"));
    update(
        &mut model,
        Command::EditText(include_str!("../cli/check/broken.crash").into()),
    );
    assert!(!comment(&mut model).contains("was changed"));
}

#[test]
#[ignore = "slow: make test-all"]
fn the_copied_diagram_is_the_repaired_design_and_the_old_answers_go() {
    let mut model = repaired();
    assert!(view(&model).diagram.expect("the panel").questions.is_empty());
    let mut back = pasted(&copied(&mut model));
    finish(&mut back);
    assert_eq!(view(&back).verdict.design.count, view(&model).verdict.design.count);
    assert!(verdict(&back).is_healthy() && !view(&back).is_draft && back.session.text.contains("into outbox"));
}

#[test]
fn each_promise_has_a_line_and_parallel_queues_are_no_sequence() {
    let model = text(include_str!("../fixtures/own-flow/signup-final.crash"));
    let card = view(&model).verdict;
    let lines: Vec<&str> = card.effects.iter().map(|line| &*line.text).collect();
    assert_eq!(
        lines[..2],
        ["2 changes of users (allowed)", "2 calls to SendGrid (allowed)"]
    );
    let chain: String = card.chain.iter().map(|link| &*link.text).collect();
    assert!(chain.contains("Billing") && !chain.contains("Mailer"), "{chain}");
}

#[test]
fn a_consumer_without_a_database_gets_one_with_its_inbox() {
    let mut model = text(include_str!("../fixtures/own-flow/signup-generic-kafka.crash"));
    let before = model.session.text.clone();
    for choice in ["own-transaction", "same-transaction"] {
        switch(&mut model, "inbox:Mailer", choice);
        assert!(model.session.text.contains("service Mailer on MailerDB"));
    }
    switch(&mut model, "inbox:Mailer", "off");
    assert_eq!(model.session.text, before);
}

#[test]
fn a_link_keeps_its_program_if_its_diagram_gives_another_one() {
    let model = pasted(SIGNUP);
    let linked = model.session.text.replace(" like kafka", "");
    let link = crashpoint::app::core::carried::link(&linked, &Default::default()).expect("a link");
    let model = open_at(&link);
    assert_eq!(*model.session.text, linked);
    assert!(view(&model).diagram.is_some());
}
