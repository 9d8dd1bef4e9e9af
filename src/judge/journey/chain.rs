//! The chain of a run: "1 order → 2 events → 1 parcel".

use super::Journeys;
use crate::base::fact::Change;
use crate::base::texts::{self, Language};
use crate::engine::simulation::Trace;
use crate::judge::verdict::{self, Assessment, PromiseCount};
use crate::model::program::routes::Routes;
use crate::model::program::{FindingKind, Relation, TriggerKind};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChainLink {
    pub relation: Relation,
    pub count: usize,
    /// "2 events".
    pub text: String,
    /// The number breaks the promise.
    pub is_wrong: bool,
}

impl Journeys {
    /// Returns the causes, the messages of each queue on their way, and the effects, for the promise of the worst finding or else the
    /// first one. Empty if that promise pairs nothing, or if there is neither cause nor effect.
    pub fn chain(&self, trace: &Trace, assessment: &Assessment, language: Language) -> Vec<ChainLink> {
        let worst = assessment.findings.first();
        let promise = assessment
            .main_promise()
            .and_then(|promise| assessment.counts.get(promise));
        let Some(
            count @ &PromiseCount::Each {
                causes,
                cause,
                effects,
                effect,
                dropped_calls,
            },
        ) = promise
        else {
            return Vec::new();
        };
        let link = |relation, count, is_wrong| ChainLink {
            relation,
            count,
            text: verdict::number_of_effects(&self.program, count, [cause, relation], language),
            is_wrong,
        };
        let mut chain = vec![link(
            cause,
            causes,
            worst.is_some_and(|finding| finding.kind == FindingKind::Phantom),
        )];
        // A promise with `where` counts only a part of the causes that the picture shows.
        let items = self.items.iter().filter(|item| item.relation == cause);
        let stored = trace
            .last
            .facts(cause)
            .iter()
            .filter(|fact| fact.change == Change::Insert);
        let all = items.count().min(stored.count());
        if all > causes {
            chain[0].text = texts::chain_part(language, &chain[0].text, &all);
        }
        let between = self.queues_between(cause.source(), effect.source()).into_iter();
        chain.extend(between.map(|queue| link(queue, trace.last.facts(queue).len(), false)));
        let mut words = count.effects_in_words(&self.program, language);
        let carried_out = words.pop().unwrap_or_default();
        chain.extend(words.pop().map(|text| ChainLink {
            text,
            ..link(effect, effects + dropped_calls, false)
        }));
        chain.push(ChainLink {
            text: carried_out,
            ..link(
                effect,
                effects,
                worst.is_some_and(|finding| finding.kind != FindingKind::Phantom),
            )
        });
        let is_allowed = assessment
            .main_promise()
            .is_some_and(|promise| assessment.uses_allowance(promise, &self.promises));
        if let Some(last) = chain.last_mut().filter(|_| is_allowed) {
            last.text = format!("{} {}", last.text, texts::count_allowed(language));
        }
        if causes + effects == 0 {
            chain.clear();
        }
        chain
    }

    /// Returns the queues that got an item after the first cause and before the first effect, without dead-letter queues and those from
    /// which no service leads to the effect.
    fn queues_between(&self, cause: Relation, effect: Relation) -> Vec<Relation> {
        let stored = self
            .writes
            .all
            .iter()
            .filter(|write| write.identity.is_some() && !write.items.is_empty());
        let between = stored.skip_while(|write| write.relation != cause);
        let (routes, mut queues) = (Routes::to(&self.program, effect), Vec::new());
        for write in between.take_while(|write| write.relation != effect || write.event.is_none() || effect == cause) {
            let is_moved = write
                .entry()
                .is_some_and(|entry| self.lineage.moved.contains_key(&entry));
            let is_new =
                write.relation != cause && !queues.iter().any(|known| self.are_parallel(*known, write.relation));
            if is_new && !is_moved && self.has_receiver(write.relation) && routes.has(write.relation) {
                queues.push(write.relation);
            }
        }
        queues
    }

    /// True for one queue, and for two that get their messages from one topic.
    fn are_parallel(&self, one: Relation, other: Relation) -> bool {
        let has = |queues: &[u16], relation| queues.iter().any(|queue| Relation::Queue(*queue) == relation);
        one == other
            || self
                .program
                .topics
                .iter()
                .any(|topic| has(&topic.queues, one) && has(&topic.queues, other))
    }

    fn has_receiver(&self, relation: Relation) -> bool {
        let mut triggers = self.program.blocks().map(|(trigger, _)| trigger);
        triggers
            .any(|trigger| matches!(trigger, TriggerKind::Receive { queue, .. } if Relation::Queue(*queue) == relation))
    }
}
