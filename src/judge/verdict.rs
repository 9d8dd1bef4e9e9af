//! Checks the promises of a scenario at the end of a run.
//!
//! [`assess`] gives the [`Verdict`] on a run, with findings, notes and numbers; its module has the rules. [`judge`] finds the breaches: it
//! compares the promises with the facts (committed changes, accepted messages, calls to outside parties) and with the state at the end.
//! Neither may depend on a scenario's id, names or `expect` lines. Must not depend on `why`, `journey` or `story`, which tell a run, or on `suggest`
//! and `edits`, which change a text.
//!
//! The kinds of findings, worst first:
//! - *phantom*: an effect without a committed cause. A row or an outside call must also come after the commit of its cause; a queued
//!   message may precede it;
//! - *lost*: a cause without effect at the end that is in no `waiting in` set and in no dead-letter queue. If a status would excuse it, and
//!   its row has none of the final statuses that a promise names, it is only *stuck*;
//! - *duplicate*: two or more effects of one cause; equal causes count as one;
//! - *wrong value*: a `value` promise is false at the end, or two sets do not agree then;
//! - *out of order*: for one key, the first effect of a later item precedes the first effect of an earlier item;
//! - *stuck*: a row or message of a `waiting in` or `no` set is left, and no service tries to process it any more;
//! - *blocked*: a row or message of such a set is left although a service still tries to process it, because something is in the way:
//!   an error that repeats, a lock, a request without an answer, or a message or row before it. A service tries a message that is
//!   delivered to it, and a row that its next statement asks for (`limit` and `not in (select …)` may keep the row from it);
//! - *dead-lettered*: a cause without effect, or a message of a `no` set, is in a dead-letter queue;
//! - *growth*: an `at most` limit is exceeded at the end.

pub(crate) use promise_lines::{allowed_by, missing_effects};

use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Name, Row, Value};
use crate::engine::simulation::Attempts;
use crate::model::expression::normal_uuid;
use crate::model::program::{FindingKind, Promise, PromiseKind, Relation, Scenario};
use excuses::Excuses;
use std::cell::OnceCell;

mod agreement;
pub(crate) mod arrivals;
mod assessment;
mod breach;
mod broken_points;
mod counts;
pub(crate) mod coverage;
mod each;
mod end;
mod evidence;
mod excuses;
mod expectation;
pub(crate) mod item_key;
mod items;
pub(crate) mod join;
pub(crate) mod label;
pub(crate) mod later;
mod leftovers;
mod note;
mod nouns;
mod order;
mod outcome;
pub(crate) mod outdated;
mod past_holders;
mod promise_lines;
mod promise_rows;
mod queries;
mod repetition;
mod sentence;
mod signature;
mod spanned;
mod statuses;
mod strikes;
pub(crate) mod subject;
mod subject_names;

pub(crate) mod undisturbed;

mod uuid_names;
mod wording;
mod world;

pub(crate) use arrivals::uuid_names;
pub use assessment::{Assessment, assess};
pub(crate) use assessment::{conclude, stop_notes};
pub(crate) use breach::Breach;
pub use broken_points::broken_points;
pub(crate) use broken_points::harmed;
pub use counts::PromiseCount;
pub(crate) use counts::is_owing;
pub use evidence::{Evidence, QueuedMessage};
pub use expectation::{unmet_expectation, unmet_expectation_in_sweep};
pub use label::{entry_name, number_of_effects, subject_label, subject_name};
pub(crate) use label::{item_name, number_of, singular, the_entry};
pub use note::Note;
pub use outcome::Verdict;
pub use outdated::OutdatedRow;
pub(crate) use promise_rows::PromiseRows;
pub use sentence::{beside_failure, headline, healthy, sentence};
pub(crate) use signature::is_final_result;
pub use signature::signature;
pub(crate) use statuses::status_of;
pub(crate) use strikes::OtherRuns;
pub(crate) use subject::shown_key;

pub(crate) use undisturbed::unused_promises;
pub(crate) use uuid_names::UuidNames;

/// The index of a promise, and the kind of its finding.
pub(crate) type BrokenHow = (usize, FindingKind);

/// Results that do not count against a design.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tolerance {
    pub findings: Vec<FindingKind>,
    /// Indices of promises that do not count.
    pub promises: Vec<usize>,
    /// Accepts faults that do not strike, because they were written for another design or value. The caller must report them.
    pub missed_faults: bool,
    /// Does not continue a run that holds at its `until`. For callers that only look for a breach: this is most of the work of such a run.
    pub later_changes: bool,
}

/// A violation of a promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub kind: FindingKind,
    /// Index into the scenario's promises.
    pub promise: usize,
    /// Line of the promise, from 1.
    pub line: u32,
    pub subject: Subject,
    /// Events that created the cause, the effects and the leftover, and events that changed a row or message which held the cause for a
    /// time; ascending. Initial rows have none.
    pub facts: Vec<EventId>,
    /// Messages (queue and identity) that are the cause, held it for a time, or are left; ascending.
    pub messages: Vec<(u16, u64)>,
    pub details: FindingDetails,
}

/// The row, message or outside call that a finding is about.
#[derive(Clone, Debug)]
pub struct Subject {
    pub relation: Relation,
    /// The key to display. Of several key columns only those in which the rows differ, as a row. Null if the finding is about the whole
    /// relation.
    pub key: Value,
    /// The values of all key columns.
    pub keys: Vec<Value>,
    /// Name of the key; `None`: that of the relation.
    pub name: Option<Name>,
    /// `None` if the finding is about the whole relation.
    pub row: Option<Row>,
    /// The event that created it; `None` for initial rows and for leftovers.
    pub made: Option<EventId>,
    /// The item that stands for its key, if that is generated. A finding is put into words without its run.
    item: Option<uuid_names::ItemName>,
    /// The items of the generated uuids in its row.
    uuid_names: uuid_names::UuidNames,
}

/// The names do not count: another run can number the same items differently.
impl PartialEq for Subject {
    fn eq(&self, other: &Subject) -> bool {
        self.relation == other.relation
            && self.key == other.key
            && self.keys == other.keys
            && self.name == other.name
            && self.row == other.row
            && self.made == other.made
    }
}

impl Eq for Subject {}

impl Finding {
    /// Returns true if the value is in the key of the subject, or is the key of a promised sequence.
    pub fn is_about(&self, value: &Value) -> bool {
        let per = match &self.details {
            FindingDetails::Sequence { per, .. } => per.as_ref(),
            _ => None,
        };
        let uuid = |value: &Value| match value {
            Value::Text(text) => normal_uuid(text),
            _ => None,
        };
        let wanted = uuid(value);
        let mut keys = self.subject.keys.iter().chain(per);
        keys.any(|key| key == value || wanted.is_some() && uuid(key) == wanted)
    }
}

/// Details of a finding for its sentence and signature, by kind of promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FindingDetails {
    /// `each`: a cause and its effects.
    Pairing {
        /// The cause. For a phantom, the cause that was committed too late, if any.
        cause: Option<Subject>,
        effects: Vec<Subject>,
        /// The row or message that holds a cause without effect.
        held: Option<Leftover>,
        /// The row or message of a cause without effect still exists.
        cause_left: bool,
    },
    /// `no`: a row or message that is left.
    Left(Leftover),
    /// `in order`: the items of one key, in the order of their first effects.
    Sequence {
        per: Option<Value>,
        items: Vec<Value>,
        /// The first item that came after a later one.
        late: Subject,
        /// The later item.
        overtaker: Subject,
    },
    /// `value`: the value at the end and the promised one. A value that could not be evaluated is null.
    Values { found: Value, promised: Value },
    /// `at most`: the number of rows at the end and the promised limit.
    Size { found: usize, allowed: i64 },
    /// `agrees with`: a row and its copy at the end. One of them is missing, or they differ.
    Disagreement {
        cause: Option<Subject>,
        effect: Option<Subject>,
        /// The columns of the copy and of the row in the conditions that are false; empty if one of the two is missing.
        compared: [Vec<Name>; 2],
    },
}

/// A row or message that exists at the end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leftover {
    pub subject: Subject,
    /// Time of its last change.
    pub since: Millis,
    /// Deliveries of a message; 0 for a row.
    pub deliveries: u32,
}

/// The events that created a cause of an `each` promise and its first effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FirstEffect {
    /// `None` for an initial row.
    pub cause: Option<EventId>,
    /// `None` if there is no effect, or for an initial row.
    pub effect: Option<EventId>,
}

/// Returns the first effect of each cause, for all `each` promises.
pub fn answers(scenario: &Scenario, evidence: &dyn Evidence) -> Vec<FirstEffect> {
    let context = CheckContext::new(scenario, evidence);
    let mut answers = Vec::new();
    for promise in &scenario.promises {
        let PromiseKind::Each {
            effect,
            cause,
            matching,
            ..
        } = &promise.kind
        else {
            continue;
        };
        let pairs = each::first_effects(&context, effect, cause, matching).into_iter();
        answers.extend(pairs.map(|(cause, effect)| FirstEffect {
            cause: cause.event(),
            effect: effect.and_then(|effect| effect.event()),
        }));
    }
    answers
}

/// Returns the event of each effect of the first `each` promise, in their order; `None` for an initial row.
pub(crate) fn effect_events(scenario: &Scenario, evidence: &dyn Evidence) -> Vec<Option<EventId>> {
    let context = CheckContext::new(scenario, evidence);
    let effects = scenario.promises.iter().find_map(|promise| match &promise.kind {
        PromiseKind::Each { effect, .. } => Some(items::items_ever(&context, effect)),
        _ => None,
    });
    let mut events = Vec::from_iter(effects.iter().flatten().map(|effect| effect.since().event()));
    events.sort_shared();
    events
}

/// Returns all findings, the worst first, then in the order of the promises. A run without findings need not be healthy: see [`assess`].
///
/// The time is linear in the number of facts if the conditions of the promises have equalities between cause and effect.
pub fn judge(scenario: &Scenario, evidence: &dyn Evidence) -> Vec<Finding> {
    CheckContext::new(scenario, evidence).findings()
}

/// The run to judge, with cached results that all promises share.
pub(crate) struct CheckContext<'a> {
    scenario: &'a Scenario,
    evidence: &'a dyn Evidence,
    // Each of these is computed from all tasks or all facts, and a promise may have very many findings.
    distinguishing: subject::DistinguishingColumns,
    attempts: OnceCell<Attempts>,
    results: queries::QueryResults,
    /// The run repeats work for ever, so a cause that it still tries is blocked without any `waiting in`.
    is_endless: bool,
}

impl<'a> CheckContext<'a> {
    pub(crate) fn new(scenario: &'a Scenario, evidence: &'a dyn Evidence) -> CheckContext<'a> {
        CheckContext {
            scenario,
            evidence,
            distinguishing: subject::DistinguishingColumns::default(),
            attempts: OnceCell::new(),
            results: queries::QueryResults::default(),
            is_endless: false,
        }
    }

    fn findings(&self) -> Vec<Finding> {
        let mut findings = Vec::new();
        for (index, promise) in self.scenario.promises.iter().enumerate() {
            let violations = self.violations(promise).into_iter();
            findings.extend(violations.map(|violation| violation.finding(index, promise.line)));
        }
        statuses::drop_undecided_losses(&mut findings, self.scenario);
        findings.sort_shared_by_key(|finding| finding.kind);
        findings
    }

    fn violations(&self, promise: &Promise) -> Vec<Violation> {
        let excuses = Excuses::new(self, &promise.unless);
        match &promise.kind {
            PromiseKind::Each {
                count,
                effect,
                cause,
                matching,
                waiting,
            } => each::judge(self, *count, effect, cause, matching, waiting, &excuses),
            PromiseKind::InOrder { set, of, per } => order::judge(self, set, of, per.as_ref(), &excuses),
            PromiseKind::No(set) => leftovers::left_over(self, set, &excuses),
            PromiseKind::AtMost(allowed, set) => end::at_most(self, *allowed, set, &excuses),
            PromiseKind::Value {
                database,
                select,
                equals,
            } => end::value(self, *database, select, equals),
            PromiseKind::Agree {
                effect,
                cause,
                matching,
                comparing,
            } => agreement::judge(self, effect, cause, matching, comparing.as_ref(), &excuses),
        }
    }

    /// Returns the scope of the promises' expressions, without rows.
    fn scope(&self) -> PromiseRows<'_> {
        PromiseRows {
            results: Some(&self.results),
            ..PromiseRows::of(self.evidence)
        }
    }

    /// See [`Evidence::attempts`].
    fn attempts(&self) -> &Attempts {
        self.attempts
            .get_or_init(|| self.evidence.attempts(&self.scenario.program))
    }
}

/// A finding without its promise.
struct Violation {
    kind: FindingKind,
    subject: Subject,
    facts: Vec<EventId>,
    messages: Vec<(u16, u64)>,
    details: FindingDetails,
}

impl Violation {
    fn finding(mut self, promise: usize, line: u32) -> Finding {
        self.facts.sort_shared();
        self.facts.dedup();
        self.messages.sort_shared();
        self.messages.dedup();
        Finding {
            kind: self.kind,
            promise,
            line,
            subject: self.subject,
            facts: self.facts,
            messages: self.messages,
            details: self.details,
        }
    }
}

#[cfg(test)]
mod tests;
