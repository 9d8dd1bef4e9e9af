//! There and back gives the same program, from the text alone.

use super::{design, preset, set};
use crate::support::{read, sample};
use crashpoint::change::edits::switches::{Switch, SwitchKind, switches};
use crashpoint::import::import_text;
use std::path::Path;

/// Tries every pair of choices of every switch; of the broker, each product. Returns the number of switches.
pub fn check(name: &str, text: &str) -> usize {
    let all = switches(text, &read(text));
    for switch in &all {
        let with = |text: &str, choice: &str| {
            let changed = switch.apply(text, &read(text), choice);
            changed.unwrap_or_else(|| panic!("{name}: {} lacks {choice} in\n{text}", switch.key()))
        };
        let is_broker = switch.kind() == SwitchKind::Broker;
        let others = || switch.choices().iter().filter(|choice| *choice != switch.current());
        for one in others().step_by(if is_broker { 4 } else { 1 }) {
            let there = with(text, one.name());
            let back = with(&there, switch.current().name());
            assert!(
                lines(&back) == lines(text),
                "{name}: {} {}\n{there}\n{back}",
                switch.key(),
                one.name()
            );
            for other in others().filter(|other| *other != one && !is_broker) {
                let again = with(&with(&there, other.name()), one.name());
                assert!(
                    design(&again) == design(&there),
                    "{name}: {}\n{there}\n{again}",
                    switch.key()
                );
            }
        }
    }
    all.len()
}

fn lines(text: &str) -> Vec<&str> {
    text.lines().filter(|line| !line.trim().is_empty()).collect()
}

#[test]
#[ignore = "slow: make test-all"]
fn every_switch_of_the_presets_leads_back() {
    let presets = sample::slow_presets().into_iter();
    let count: usize = presets.map(|preset| check(preset.id, preset.text)).sum();
    assert!(count > 480 / sample::slow_distance(), "{count}");
}

#[test]
fn every_switch_of_imported_diagrams_leads_back() {
    let folder = Path::new(crate::ROOT).join("tests/import/diagrams");
    let entries = std::fs::read_dir(folder).expect("the folder");
    let mut files: Vec<_> = entries.map(|entry| entry.expect("a file").path()).collect();
    files.sort();
    let mut count = 0;
    for path in files.iter().step_by(sample::slow_distance()) {
        let diagram = std::fs::read_to_string(path).expect("a diagram");
        let import = import_text(&diagram, 0, &Vec::new(), false).expect("an import");
        if crashpoint::language::parse(&import.text).is_ok() {
            count += check(&path.display().to_string(), &import.text);
        }
    }
    assert!(count > 150 / sample::slow_distance(), "{count}");
}

#[test]
fn a_choice_keeps_the_key_and_the_choices_of_its_switch() {
    let names = |switch: &Switch| Vec::from_iter(switch.choices().iter().map(|choice| choice.name().to_owned()));
    let five = preset("P2").replace("Payment x2", "Payment x5");
    for text in [preset("O5"), &five] {
        for switch in switches(text, &read(text)) {
            for choice in switch.choices().iter().take(3) {
                let changed = switch.apply(text, &read(text), choice.name()).expect("a text");
                let same = super::switch(&changed, &switch.key());
                assert_eq!((same.current().name(), names(&same)), (choice.name(), names(&switch)));
            }
        }
    }
}

#[test]
fn several_switches_lead_back_in_any_order() {
    let cases = [
        ("O10", "inbox off, ack first, inbox same-transaction, ack last"),
        ("O10", "ack first, inbox off, ack last, inbox same-transaction"),
        (
            "O10",
            "locks skip, instances:Relay 2, outbox off, outbox on, locks none, instances:Relay 1",
        ),
        (
            "O10",
            "mark before, outbox off, broker kafka, outbox on, broker generic, mark after",
        ),
        ("O2", "outbox on, mark before, instances 2, outbox off"),
        ("P2", "inbox same-transaction, ack first, inbox off, ack last"),
        (
            "P3",
            "inbox off, renew on, ack first, inbox own-transaction, renew off, ack last",
        ),
        (
            "I7",
            "inbox:Claims off, inbox:ReportWorker off, inbox:Claims same-transaction, inbox:ReportWorker same-transaction",
        ),
    ];
    for (id, settings) in cases {
        let back = set(preset(id), settings);
        assert!(design(&back) == design(preset(id)), "{id}: {settings}\n{back}");
    }
}

#[test]
fn line_ends_and_comments_are_kept() {
    let text = preset("O10")
        .replace("    on duplicate", "    -- mine\n    on duplicate")
        .replace('\n', "\r\n");
    let off = set(&text, "inbox off, outbox off");
    assert!(
        off.contains("-- mine") && !off.replace("\r\n", "").contains('\n'),
        "{off}"
    );
    assert_eq!(set(&off, "inbox same-transaction, outbox on"), text);
}

#[test]
fn an_edit_of_a_switched_line_survives_the_way_back() {
    let edited = set(preset("O10"), "locks wait").replace("limit 100 for update", "limit 7 for update");
    let back = set(&edited, "locks none");
    assert!(
        back.contains("order by id limit 7") && !back.contains("[locks"),
        "{back}"
    );
}

#[test]
fn a_new_line_stands_in_its_own_service() {
    let off = set(preset("O10"), "outbox off");
    assert!(
        off.contains("    commit\n    publish events (id = 'evt-' || id,"),
        "{off}"
    );
}
