//! The conditions under which a design holds.

use crate::base::texts::{self, Language};
use crate::base::value::{Millis, Name};
use crate::judge::verdict::Verdict;
use crate::model::program::{Fault, Program, Scenario};
use crate::search::timing::TimerShift;
use std::rc::Rc;

/// A feature that the text declares and that only the real system can provide, or a condition of the check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// An outside party drops a repeated call. `key` has the names of the columns.
    IdempotencyKey { party: Name, key: String },
    /// A broker drops a message with a known id.
    Deduplication { broker: Name, queue: Name },
    /// The timers keep the phases of the text. With these shifts, and this crash if there is one, a promise is broken.
    Phases {
        shifts: Vec<TimerShift>,
        crash: Option<Fault>,
        verdict: Verdict,
    },
    /// The timers of these services were not shifted against each other.
    Unshifted(Vec<Name>),
    /// A promise breaks only if a fault outlasts this time of the text, which is more than a day.
    ShorterOutages(Millis),
    /// A fault of the text does not happen in this design.
    WithoutFault(Fault),
}

impl Assumption {
    /// "Holds only if bank drops repeats by key (order_id)."
    pub fn sentence(&self, language: Language) -> String {
        match self {
            Assumption::IdempotencyKey { party, key } => texts::assumes_key(language, key, party),
            Assumption::Deduplication { broker, queue } => texts::assumes_deduplication(language, broker, queue),
            Assumption::Phases { shifts, crash, verdict } => {
                let crash = crash.iter().map(|crash| format!("`{crash}`"));
                let clauses: Vec<String> = shifts.iter().map(|shift| shift.clause(language)).chain(crash).collect();
                texts::assumes_phases(language, &clauses.join("; "), &verdict.word(language))
            }
            Assumption::Unshifted(services) => texts::assumes_unshifted(language, &services.join(", ")),
            Assumption::ShorterOutages(time) => {
                texts::assumes_shorter_outages(language, &texts::round_duration(*time, language))
            }
            Assumption::WithoutFault(fault) => texts::assumes_without_fault(language, fault),
        }
    }

    /// Returns the features that a program declares.
    pub(crate) fn all(program: &Program) -> Vec<Assumption> {
        let keys = program.outsides.iter().filter_map(|outside| {
            let record = &outside.record;
            let columns = record.uniques.first()?.columns.iter();
            let columns: Vec<&str> = columns.map(|column| &*record.names[usize::from(*column)]).collect();
            Some(Assumption::IdempotencyKey {
                party: record.name.clone(),
                key: columns.join(", "),
            })
        });
        let queues = program.queues.iter().filter(|queue| queue.rules.dedupe.is_some());
        let queues = queues.map(|queue| Assumption::Deduplication {
            broker: program.brokers[usize::from(queue.broker)].name.clone(),
            queue: queue.name.clone(),
        });
        keys.chain(queues).collect()
    }

    /// The scenario in which the other system lacks the feature.
    pub(super) fn removed(&self, scenario: &Scenario) -> Scenario {
        let mut scenario = scenario.clone();
        let program = Rc::make_mut(&mut scenario.program);
        match self {
            Assumption::IdempotencyKey { party, .. } => {
                let parties = program
                    .outsides
                    .iter_mut()
                    .filter(|outside| outside.record.name == *party);
                parties.for_each(|outside| outside.record.uniques.clear());
            }
            Assumption::Deduplication { broker, queue } => {
                let brokers = &program.brokers;
                let queues = program.queues.iter_mut();
                let queues = queues
                    .filter(|schema| schema.name == *queue && brokers[usize::from(schema.broker)].name == *broker);
                queues.for_each(|schema| schema.rules.dedupe = None);
            }
            Assumption::Phases { .. }
            | Assumption::Unshifted(_)
            | Assumption::ShorterOutages(_)
            | Assumption::WithoutFault(_) => {}
        }
        scenario
    }
}
