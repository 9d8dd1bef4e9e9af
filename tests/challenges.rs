//! Challenges on the page. The tests compute the solutions; none is stored.

use crashpoint::app::challenge::Message as ChallengeMessage;
use crashpoint::app::challenge::view::{ChallengeStage, ChallengeView};
use crashpoint::app::core::command::{Command, Effect, Opening, Preference};
use crashpoint::app::core::session::{StartOptions, Theme};
use crashpoint::app::{Message, Model, open, view};
use crashpoint::challenges;
use crashpoint::language::edit;
use crashpoint::scenarios;
use crashpoint::texts::Language;
use std::collections::BTreeMap;

fn update(model: &mut Model, message: impl Into<Message>) -> Vec<Effect> {
    crashpoint::app::update(model, message).effects
}

/// Opens a challenge, with the best results of earlier visits.
fn opened_with(id: &str, bests: &[(&str, u32)]) -> Model {
    let start = StartOptions {
        language: Language::En,
        theme: Theme::System,
        fragment: String::new(),
        first_drag_done: true,
        bests: bests.iter().map(|(id, best)| ((*id).to_owned(), *best)).collect(),
        invalid_edit: None,
    };
    let (mut model, mut effects) = open(&start);
    effects.extend(update(&mut model, Command::Open(Opening::Preset(id.into()))));
    finish(&mut model, effects);
    model
}

fn opened(id: &str) -> Model {
    opened_with(id, &[])
}

/// Sends a message and computes to the end; returns all effects.
fn send(model: &mut Model, message: impl Into<Message>) -> Vec<Effect> {
    let effects = update(model, message);
    finish(model, effects)
}

fn act(model: &mut Model, message: ChallengeMessage) -> Vec<Effect> {
    send(model, message)
}

fn finish(model: &mut Model, mut effects: Vec<Effect>) -> Vec<Effect> {
    let mut slices = 0;
    while effects.contains(&Effect::NextSliceSoon) {
        effects.retain(|effect| *effect != Effect::NextSliceSoon);
        effects.extend(update(model, Message::NextSlice));
        slices += 1;
        assert!(slices < 10_000, "the computation does not end");
    }
    effects
}

fn shown(model: &Model) -> ChallengeView {
    let challenge = view(model).challenge.expect("a challenge is open");
    (*challenge).clone()
}

fn index(challenge: &str, change: &str) -> usize {
    let changes = &challenges::find(challenge).expect("a challenge").changes;
    changes.iter().position(|other| other.id == change).expect("a change")
}

/// Returns the number (from 1) of the line with this text.
fn line(model: &Model, wanted: &str) -> u32 {
    let found = model.session.text.lines().position(|line| line.trim() == wanted);
    u32::try_from(found.expect("the line is there") + 1).expect("a small text")
}

/// Returns the fault lines of the open text.
fn faults(model: &Model) -> Vec<String> {
    edit::fault_lines(&model.session.text)
        .iter()
        .map(|line| line.fault.to_string())
        .collect()
}

/// Returns all solutions without help: tries every subset of the changes on the page.
fn solutions(id: &str) -> Vec<Vec<&'static str>> {
    let challenge = challenges::find(id).expect("a challenge");
    let own: Vec<usize> = (0..challenge.changes.len())
        .filter(|index| challenge.changes[*index].help.is_none())
        .collect();
    let mut solutions = Vec::new();
    for set in 0..1_u32 << own.len() {
        let mut model = opened(id);
        let mut chosen = Vec::new();
        for (_, index) in own.iter().enumerate().filter(|(place, _)| set & (1 << place) != 0) {
            act(&mut model, ChallengeMessage::Toggle(*index));
            chosen.push(challenge.changes[*index].id);
        }
        let seen = shown(&model);
        let all_made = seen.choices.iter().filter(|choice| choice.made).count() == chosen.len();
        if all_made && seen.stage == ChallengeStage::Solved {
            solutions.push(chosen);
        }
    }
    solutions
}

/// Challenges that need help, and the party to ask.
const NEED_HELP: [(&str, &str); 1] = [("silent-bank", "bank")];

#[test]
fn every_challenge_begins_with_a_counterexample() {
    for challenge in challenges::all() {
        let mut model = opened(challenge.id);
        let seen = shown(&model);
        assert_eq!(
            (seen.stage, seen.count.as_str()),
            (ChallengeStage::Broken, "0 changes"),
            "{}: {}",
            challenge.id,
            seen.status
        );
        assert_eq!(seen.best, "", "{}", challenge.id);
        assert!(
            scenarios::find(challenge.id).is_none(),
            "{} is also a preset",
            challenge.id
        );
        assert!(scenarios::find(challenge.from).is_some(), "{}", challenge.from);
        assert!(!view(&model).header.edited, "{}", challenge.id);
        // The counterexample breaks a promise in the run on the timeline.
        act(&mut model, ChallengeMessage::ShowBroken);
        assert!(faults(&model).len() <= challenge.faults_max);
        assert_ne!(view(&model).verdict.verdict.slug(), "healthy", "{}", challenge.id);
    }
}

#[test]
fn every_challenge_without_help_can_be_solved_with_its_changes() {
    for challenge in challenges::all() {
        let solutions = solutions(challenge.id);
        let is_solvable = !NEED_HELP.iter().any(|(id, _)| *id == challenge.id);
        println!("{}: {solutions:?}", challenge.id);
        assert_eq!(!solutions.is_empty(), is_solvable, "{}: {solutions:?}", challenge.id);
        if let Some(fewest) = solutions.iter().map(Vec::len).min() {
            assert!(
                (1..challenge.changes.len()).contains(&fewest),
                "{}: {solutions:?}",
                challenge.id
            );
        }
    }
}

#[test]
fn each_moved_line_counts_as_one_change() {
    let mut model = opened("four-lines");
    let question = line(&model, "if not rows done");
    act(&mut model, ChallengeMessage::Choose(question));
    act(&mut model, ChallengeMessage::Move { up: true });
    assert_eq!(shown(&model).chosen, Some(question - 1));
    act(&mut model, ChallengeMessage::Move { up: true });
    assert_eq!(shown(&model).count, "1 change");
    let publish = line(&model, "publish events (id = rows.id, body = rows.event)");
    act(&mut model, ChallengeMessage::Choose(publish));
    let effects = act(&mut model, ChallengeMessage::Move { up: true });
    let seen = shown(&model);
    assert_eq!(
        (seen.stage, seen.status.as_str()),
        (ChallengeStage::Solved, "Solved with 2 changes.")
    );
    assert_eq!(seen.best, "your best: 2 changes");
    assert!(
        effects.contains(&Effect::Store(Preference::Best("four-lines", 2))),
        "{effects:?}"
    );
    // Changes made by hand are marked in the list.
    let made: Vec<&str> = seen
        .choices
        .iter()
        .filter(|choice| choice.made)
        .map(|choice| choice.id)
        .collect();
    assert_eq!(made, ["question", "order"]);
    for _ in 0..3 {
        send(&mut model, Command::Undo);
    }
    assert_eq!(
        *model.session.text,
        *challenges::find("four-lines").expect("it is there").text
    );
    assert_eq!(shown(&model).stage, ChallengeStage::Broken);
    assert_eq!(shown(&model).best, "your best: 2 changes");
}

#[test]
fn a_typed_solution_is_accepted() {
    let mut model = opened("two-parcels");
    let text = model
        .session
        .text
        .replace(
            "order_id int not null)\nbroker",
            "order_id int not null unique)\nbroker",
        )
        .replace("' ', 2)::int)\n", "' ', 2)::int) on conflict do nothing\n");
    send(&mut model, Command::EditText(text.into()));
    let seen = shown(&model);
    assert_eq!(
        (seen.stage, seen.status.as_str()),
        (ChallengeStage::Solved, "Solved with 2 changes."),
        "{}",
        seen.detail
    );
    // Only a better solution is stored.
    act(&mut model, ChallengeMessage::Restart);
    act(&mut model, ChallengeMessage::Toggle(index("two-parcels", "inbox")));
    assert_eq!(shown(&model).best, "your best: 1 change");
    let text = model.session.text.replace("  every 10s", "  every 5s");
    let effects = send(&mut model, Command::EditText(text.into()));
    assert_eq!(
        (shown(&model).stage, shown(&model).best.as_str()),
        (ChallengeStage::Solved, "your best: 1 change")
    );
    assert!(
        !effects.iter().any(|effect| matches!(effect, Effect::Store(_))),
        "{effects:?}"
    );
}

#[test]
fn the_counterexample_replaces_the_faults_of_the_text() {
    let mut model = opened("faulty-line");
    let text = model
        .session
        .text
        .replace("promise at", "crash after Shop.begin.1 restart 5s\n\npromise at");
    send(&mut model, Command::EditText(text.into()));
    assert_eq!(shown(&model).count, "0 changes");
    act(&mut model, ChallengeMessage::ShowBroken);
    assert_eq!(faults(&model), ["crash after Relay.mark.1 restart 5s"]);
    let seen = shown(&model);
    assert_eq!(seen.status, "Survives 7 of 8 crash points.");
    assert_eq!(
        seen.detail,
        "Still breaks: Relay crashes after mark. ✗ Lost: Order 1003 is saved, but its event was never sent."
    );
    act(&mut model, ChallengeMessage::Toggle(index("faulty-line", "order")));
    assert_eq!(shown(&model).stage, ChallengeStage::Solved);
    assert_eq!(shown(&model).detail, "Survives all 8 crash points.");
}

#[test]
fn a_counterexample_may_have_two_faults() {
    let mut model = opened("closing-copy");
    let seen = shown(&model);
    assert_eq!(seen.status, "Survives every single crash, but not 2 crashes together.");
    act(&mut model, ChallengeMessage::ShowBroken);
    assert_eq!(faults(&model).len(), 2);
    assert_eq!(view(&model).verdict.verdict.slug(), "lost");
}

#[test]
fn a_changed_promise_is_refused_and_can_be_restored() {
    let mut model = opened("faulty-line");
    let text = model
        .session
        .text
        .replace("promise at least one", "promise at most one")
        .replace("every 10s", "every 9s");
    send(&mut model, Command::EditText(text.into()));
    let seen = shown(&model);
    assert_eq!((seen.stage, seen.can_restore), (ChallengeStage::Refused, true));
    let number = line(
        &model,
        "promise at most one rabbit.events for each shop.orders matching effect.id = 'evt-' || cause.id",
    );
    assert!(
        seen.status.starts_with(&format!(
            "The promises belong to the task and must not change. Change line {number} back"
        )),
        "{}",
        seen.status
    );
    act(&mut model, ChallengeMessage::RestoreQuestion);
    let seen = shown(&model);
    assert_eq!(
        (seen.stage, seen.count.as_str(), seen.can_restore),
        (ChallengeStage::Broken, "1 change", false)
    );
    assert!(model.session.text.contains("every 9s"));
}

#[test]
fn a_design_that_does_not_do_the_work_is_refused() {
    let mut model = opened("faulty-line");
    let text = model
        .session
        .text
        .replace("    insert into orders (id, total) values (:id, :total)\n", "");
    send(&mut model, Command::EditText(text.into()));
    let seen = shown(&model);
    assert_eq!(seen.stage, ChallengeStage::Refused);
    assert!(
        seen.status.starts_with("The program must do all of its work"),
        "{}",
        seen.status
    );
}

#[test]
fn a_text_with_errors_is_refused_until_they_are_corrected() {
    let mut model = opened("faulty-line");
    let text = model.session.text.replace("    commit\n", "    comit\n");
    send(&mut model, Command::EditText(text.into()));
    assert_eq!(
        (shown(&model).stage, shown(&model).can_restore),
        (ChallengeStage::Refused, false)
    );
    send(&mut model, Command::Undo);
    assert_eq!(shown(&model).stage, ChallengeStage::Broken);
}

#[test]
fn asking_for_help_is_right_only_if_the_challenge_needs_it() {
    for challenge in challenges::all() {
        let model = opened(challenge.id);
        let parties = shown(&model).parties;
        assert!(!parties.is_empty(), "{}", challenge.id);
        for party in parties {
            let mut model = model.clone();
            let effects = act(&mut model, ChallengeMessage::Claim(party.clone()));
            let seen = shown(&model);
            let right = NEED_HELP.contains(&(challenge.id, &*party));
            assert_eq!(seen.claim_right, right, "{} {party}: {}", challenge.id, seen.claim);
            let stored = Effect::Store(Preference::Best(challenge.id, 0));
            assert_eq!(effects.contains(&stored), right, "{} {party}", challenge.id);
            if NEED_HELP.iter().any(|(id, _)| *id == challenge.id) {
                assert_eq!(
                    seen.claim.starts_with("Your own changes are not enough"),
                    !right,
                    "{}",
                    seen.claim
                );
            } else {
                assert_eq!(seen.claim, "It is possible with your own changes.", "{}", challenge.id);
            }
        }
    }
}

#[test]
fn a_change_of_the_outside_party_is_refused_before_asking_for_help() {
    let mut model = opened("silent-bank");
    let key = index("silent-bank", "key");
    assert!(shown(&model).choices.iter().all(|choice| choice.index != key));
    act(&mut model, ChallengeMessage::Toggle(key));
    let seen = shown(&model);
    assert_eq!(seen.stage, ChallengeStage::Refused, "{}", seen.status);
    act(&mut model, ChallengeMessage::Claim("bank".into()));
    let seen = shown(&model);
    assert_eq!(
        (seen.stage, seen.best.as_str()),
        (ChallengeStage::Solved, "solved: it takes help from another system")
    );
    assert!(seen.choices.iter().any(|choice| choice.index == key && choice.made));
    // The next visit still has it.
    let model = opened_with("silent-bank", &[("silent-bank", 0)]);
    assert!(shown(&model).choices.iter().any(|choice| choice.index == key));
}

#[test]
fn a_challenge_is_open_while_its_text_is_open() {
    let mut model = opened("faulty-line");
    let link = model.session.link.to_string();
    send(&mut model, Command::Open(Opening::Preset("O6".into())));
    assert!(view(&model).challenge.is_none());
    send(&mut model, Command::Undo);
    assert_eq!(shown(&model).id, "faulty-line");
    send(&mut model, Command::Open(Opening::Preset("O6".into())));
    send(&mut model, Command::OpenLink(link.into()));
    assert_eq!(shown(&model).stage, ChallengeStage::Broken);
    // Typed text is only replaced after a question.
    let text = model.session.text.replace("every 10s", "every 9s");
    send(&mut model, Command::EditText(text.into()));
    send(&mut model, Command::Open(Opening::Preset("two-parcels".into())));
    assert_eq!(shown(&model).id, "faulty-line");
    let question = &view(&model).notices[0];
    assert!(question.text.contains("One order, two parcels"), "{}", question.text);
}

#[test]
fn a_change_that_does_not_apply_names_the_missing_line() {
    let mut model = opened("faulty-line");
    let text = model.session.text.replace(
        "      publish events (id = row.id, body = row.event)\n",
        "      publish events (id = row.id)\n",
    );
    send(&mut model, Command::EditText(text.into()));
    let choice = shown(&model).choices[index("faulty-line", "order")].clone();
    assert!(
        choice
            .blocked
            .contains("publish events (id = row.id, body = row.event)"),
        "{}",
        choice.blocked
    );
    let before = model.session.text.clone();
    act(&mut model, ChallengeMessage::Toggle(choice.index));
    assert_eq!(model.session.text, before);
}

#[test]
fn challenges_are_translated_to_german() {
    for challenge in challenges::all() {
        let mut model = opened(challenge.id);
        send(&mut model, Command::SetLanguage(Language::De));
        let seen = shown(&model);
        assert_eq!(
            (seen.title, seen.task),
            (challenge.title.text("de"), challenge.task.text("de"))
        );
        assert!(
            seen.status.starts_with("Scheitert") || seen.status.starts_with("Übersteht"),
            "{}",
            seen.status
        );
    }
    let known: BTreeMap<&str, usize> = challenges::all()
        .iter()
        .map(|each| (each.id, each.changes.len()))
        .collect();
    assert_eq!(known.len(), challenges::all().len());
}
