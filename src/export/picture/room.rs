//! The room that each box needs at any moment of a run, so that no box changes its size while the run plays.
//!
//! A *relation* is a table, a queue or an outside party. This module only measures: the layout chooses how much of it is drawn.

mod relations;
mod services;
mod widths;

use super::{PicturedRun, Wiring};
use crate::base::fact::EventId;
use crate::catalog::{challenges, scenarios};
use crate::export::text_width::bold;
use crate::judge::journey::ItemId;
use crate::model::program::{Party, Relation, Scenario, TriggerKind};
use std::collections::BTreeMap;

pub(super) use relations::RelationRoom;
pub(super) use services::ServiceRoom;
pub(super) use widths::{LINE_PADDING, RING, VALUE_GAP, line_width};

/// Rows of a relation that are drawn at most.
pub(super) const ROWS_MAX: usize = 3;

/// Height of a row.
pub(super) const ROW: i32 = 24;

/// A preset with this many services is drawn as cards.
const CARDS_SERVICES_MIN: usize = 4;

/// Hops and events of a run whose texts are measured.
const MEASURED_MAX: usize = 600;

/// The largest contents of each box during one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Room {
    pub(super) relations: BTreeMap<Relation, RelationRoom>,
    pub(super) services: BTreeMap<u16, ServiceRoom>,
    /// The system is drawn as cards.
    pub has_cards: bool,
}

impl Room {
    pub fn of(run: &PicturedRun<'_>, wiring: &Wiring) -> Room {
        let mut room = Room {
            has_cards: takes_cards(run.scenario, wiring),
            ..Room::default()
        };
        for (relation, name) in wiring.relations() {
            room.relations
                .insert(*relation, RelationRoom::of(run, wiring, *relation, name));
        }
        for node in &wiring.nodes {
            if let Party::Service(service) = node.party {
                room.services.insert(service, ServiceRoom::of(run, node, service));
            }
        }

        let shown = (0..run.trace.events.len() as EventId).filter(|event| run.shows(*event));
        for event in shown.take(MEASURED_MAX) {
            if run.story.refusal(event).is_some() {
                room.add_refusal(run, event);
            }
        }
        room
    }

    /// A refusal stands below the row that has caused it, or else in the box of its service.
    fn add_refusal(&mut self, run: &PicturedRun<'_>, event: EventId) {
        if let Some((relation, line)) = run.refusal(event) {
            let room = self.relations.entry(relation).or_default();
            room.widths.fit_row(line_width(&line.key, 0), bold(&line.detail));
            room.widths.fit_mark(0, bold(&line.detail));
            room.keep_pair_of_rows();
        }

        let instance = run.trace.events[event as usize].instance;
        let process = instance.and_then(|instance| run.trace.program.process(instance));
        if let (Some((service, ..)), Some(words)) = (process, run.own_refusal(event)) {
            self.services.entry(service).or_default().fit_note(bold(&words));
        }
    }

    /// Returns the room for both of two runs of one program, so that boxes do not jump when a fault moves.
    #[must_use]
    pub fn with(mut self, other: &Room) -> Room {
        for (relation, other) in &other.relations {
            self.relations.entry(*relation).or_default().include(other);
        }
        for (service, other) in &other.services {
            self.services.entry(*service).or_insert(*other).include(other);
        }
        self
    }
}

/// The preset or exercise that a scenario was made from. Anybody can choose its id, so a title or a description must be the same, too.
pub(crate) fn original_text(scenario: &Scenario) -> Option<&'static str> {
    let preset = scenarios::find(&scenario.id).map(|preset| preset.text);
    let original = preset.or_else(|| challenges::find(&scenario.id).map(|exercise| exercise.text))?;
    let mut head = scenario.title.iter().chain(&scenario.about);
    head.any(|(language, words)| original.contains(&format!("{language} \"{words}\"")))
        .then_some(original)
}

/// A preset or exercise keeps its picture after a switch or repair, which may add relays. It becomes cards once it is built on: up to
/// four services, or with an answer that it did not have.
fn takes_cards(scenario: &Scenario, wiring: &Wiring) -> bool {
    let Some(original) = original_text(scenario) else {
        return true;
    };
    let lines_with = |word: &str| {
        original
            .lines()
            .filter(|line| line.trim_start().starts_with(word))
            .count()
    };
    let takes_work = |kind: &TriggerKind| !matches!(kind, TriggerKind::Every(_) | TriggerKind::Follow { .. });
    let services = scenario.program.services.iter();
    let workers = services.filter(|service| service.triggers.iter().any(|trigger| takes_work(&trigger.kind)));
    let receivers = scenario
        .program
        .blocks()
        .filter(|(kind, _)| matches!(kind, TriggerKind::Receive { .. }));
    lines_with("service ").max(workers.count()) >= CARDS_SERVICES_MIN
        || wiring.flow.has_answers() && receivers.count() > lines_with("receive ")
}

/// The width of a row with the widest key of an item. `None` in a run without items.
fn widest_key(run: &PicturedRun<'_>) -> Option<i32> {
    let items = (0..run.journeys.items().len().min(MEASURED_MAX)).map(ItemId);
    let keys = items.map(|item| run.journeys.spelled_key(item, run.language));
    keys.map(|key| line_width(&key, 0)).max()
}
