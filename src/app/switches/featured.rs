//! The one switch or number that stands beside the title: the one that a basic story is about, or else the one that helps most.

use super::choices::{ChoiceOutcome, Choices};
use super::row::{SwitchEntry, SwitchRow};
use crate::analysis::edits::switches::SwitchKind;
use crate::analysis::search::KeptChecks;
use crate::app::core::scenario::LoadedScenario;

/// The basic stories, and the beginning of the key of their entry.
const STORIES: [(&[&str], &str); 8] = [
    (&["O1", "O2", "O3-crash"], "outbox"),
    (&["O5", "O6"], "mark"),
    (&["I1", "I2", "I3", "I5", "O10"], "inbox"),
    (&["P1", "P2", "P3", "P4-key"], "key"),
    (&["P7"], "ack"),
    (&["P5"], "lease"),
    (&["P6"], "renew"),
    (&["P8", "P9"], "instances"),
];

/// The switches of a longer run are not tried: each takes a sweep for each of its choices.
const EVENTS_MAX: usize = 200;
/// A design that holds at every crash point.
const WHOLE: usize = 1000;

#[derive(Clone, Debug)]
pub struct Featured {
    pub key: String,
    /// The last is tried first.
    untried: Vec<Choices>,
    /// The key of the best switch so far, and the thousandths of the crash points that it makes hold.
    best: Option<(String, usize)>,
}

impl Featured {
    pub fn of(row: &SwitchRow, loaded: &LoadedScenario) -> Option<Featured> {
        let ranked = row.ranked();
        let story = STORIES
            .iter()
            .find(|(ids, _)| ids.contains(&crate::app::core::presets::origin(&loaded.text)));
        let own = story.and_then(|(_, kind)| ranked.iter().find(|entry| entry.key().starts_with(kind)));
        let is_tried = own.is_none() && loaded.run.trace.events.len() <= EVENTS_MAX;
        let trial = |entry: &&SwitchEntry| match entry {
            // Another product or fewer instances is a different system, not an improvement.
            SwitchEntry::Switch(switch)
                if is_tried && ![SwitchKind::Broker, SwitchKind::Instances].contains(&switch.kind()) =>
            {
                Some(Choices::new(switch, loaded).only_counted())
            }
            _ => None,
        };
        Some(Featured {
            key: own.or(ranked.first())?.key(),
            untried: ranked.iter().rev().filter_map(trial).collect(),
            best: None,
        })
    }

    pub fn is_pending(&self) -> bool {
        !self.untried.is_empty()
    }

    /// Keeps the present entry.
    pub fn settle(&mut self) {
        self.untried.clear();
    }

    /// Computes one slice. The entry changes once, after the last trial.
    pub fn advance(&mut self, checks: &KeptChecks) {
        let Some(choices) = self.untried.last_mut() else { return };
        if choices.is_pending() {
            return choices.advance(checks);
        }
        let current = choices.switch.current().name();
        let outcomes = || choices.switch.choices().iter().zip(&choices.outcomes);
        let now = outcomes().find(|(choice, _)| choice.name() == current);
        let now = now.map_or(0, |(_, outcome)| holding(outcome));
        let most = outcomes().map(|(_, outcome)| holding(outcome)).max().unwrap_or(0);
        if most > self.best.as_ref().map_or(now, |(_, best)| *best) {
            self.best = Some((choices.switch.key(), most));
        }
        self.untried.pop();
        if most == WHOLE || self.untried.is_empty() {
            self.settle();
            self.key = self.best.take().map_or(self.key.clone(), |(key, _)| key);
        }
    }
}

/// Thousandths of the crash points that hold.
fn holding(outcome: &ChoiceOutcome) -> usize {
    match outcome {
        ChoiceOutcome::Swept(result) if result.outcomes.without.is_healthy() => {
            let points = &result.outcomes.points;
            WHOLE * points.iter().filter(|verdict| verdict.is_healthy()).count() / points.len().max(1)
        }
        _ => 0,
    }
}
