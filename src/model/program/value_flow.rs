//! Data-flow analysis of a program: where each value comes from, and which values decide what a run does.
//!
//! The analysis ignores the order of statements, and joins all fields that have the same name. Only `uuid_order` and `origins` keep
//! them apart.

mod calendar;
mod clock;
mod item_ids;
mod mask_rules;
mod origins;
mod reader;
mod uuid_order;
mod work_ids;

pub(crate) use calendar::line_with_date;
pub(crate) use clock::poll_waits_for_time;
pub(crate) use item_ids::ItemIds;
pub(crate) use mask_rules::MaskRules;
pub(crate) use origins::{Assignments, Link, Origins};
pub(crate) use uuid_order::{line_ordering_by, ordered_uuids};
pub(crate) use work_ids::{WorkIds, is_message_id};

use super::{Program, Relation, Request, Scenario, Service};
use crate::base::sorting::Inserting;
use crate::base::value::{Name, Value};
use crate::model::expression::Slot;
use std::collections::BTreeSet;

/// Words in the names of counters that only record how often work was begun. A promise about such a counter overrules its name.
const ATTEMPT_WORDS: [&str; 12] = [
    "attempt",
    "attempts",
    "epoch",
    "fence",
    "fencing",
    "generation",
    "retries",
    "retry",
    "tries",
    "try",
    "version",
    "versuche",
];

/// Last words in the names of fencing tokens. Amounts have such names too, so the counter must also be compared with another value.
const TOKEN_WORDS: [&str; 4] = ["holder", "lease", "owner", "token"];

/// A holder or a source of values. Variables have the number of their service.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Holder {
    /// Of a table or an outside party.
    Column(Relation, u16),
    /// Of any message, or of any result of a statement.
    Field(Name),
    Local(u16, Slot),
    Memory(u16, Slot),
    /// The results of the handlers of a service.
    Returned(u16),
    Clock,
    Uuid,
    /// `fresh`, `self`, and the ids of transactions.
    Generator,
    /// Sequences, positions in a log, and the count of deliveries.
    Numbering,
    /// The count of deliveries of the message that a variable may hold.
    DeliveriesOf(Box<Holder>),
    /// A value that is written out. Only `item_ids` and `origins` have this holder.
    Literal(Value),
    /// A field of the rows, messages or JSON in another holder. Only `uuid_order` and `origins` have this holder and the next two.
    FieldOf(Box<Holder>, Name),
    /// The messages of a queue.
    Messages(u16),
    /// The rows or the JSON that one statement or call makes, by a running number.
    Made(u32),
    /// A text that is joined from parts, by a running number. Only `origins` has this holder.
    Text(u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Transfer {
    /// The same value, or one that is larger by a constant.
    Copy,
    /// `n = n + 1`, with any positive constant.
    Increment,
    /// `total = total - :amount`.
    Accumulation,
    Computation,
}

#[derive(Debug)]
struct Assignment {
    from: Vec<Holder>,
    to: Holder,
    transfer: Transfer,
    /// The value goes into a row or a message, where it stays as it is while time passes.
    is_stored: bool,
}

impl Assignment {
    fn new(from: Vec<Holder>, to: Holder, transfer: Transfer) -> Assignment {
        Assignment {
            is_stored: matches!(to, Holder::Column(..)),
            from,
            to,
            transfer,
        }
    }
}

/// A use of values that can change the course of a run: a comparison, a key, a limit, a duration.
#[derive(Debug)]
struct Decision {
    reads: Vec<Holder>,
    /// The number with which a single value is compared.
    threshold: Option<i64>,
    /// It compares or sorts by size.
    is_ordering: bool,
    line: u32,
}

#[derive(Debug, Default)]
pub(crate) struct ValueFlow {
    assignments: Vec<Assignment>,
    decisions: Vec<Decision>,
    /// The holders whose values a function looks into, as `md5` and `like` do.
    inspected: Vec<Holder>,
    /// The texts that are written out.
    literals: Vec<Name>,
}

/// Counters, times and generated values that change in each round of a run, and cannot end it.
#[derive(Debug, Default)]
pub(crate) struct IdleCounters {
    /// Those that decide nothing.
    pub free: BTreeSet<Holder>,
    /// Those that only grow, and are only sorted, or compared with numbers up to `threshold`.
    pub bounded: BTreeSet<Holder>,
    pub threshold: i64,
}

impl ValueFlow {
    pub fn of(program: &Program) -> ValueFlow {
        reader::read(program, reader::Followed::AllValues)
    }

    /// Returns the holders whose values may differ between two correct runs: times, generated ids, names of processes, and counts of attempts.
    pub fn bookkeeping(&self, scenario: &Scenario) -> BTreeSet<Holder> {
        let mut sources = self.attempt_counters(scenario);
        sources.extend([Holder::Clock, Holder::Uuid, Holder::Generator, Holder::Numbering]);
        // A total stays a result, whatever is added to it.
        self.reached(sources, |transfer| transfer != Transfer::Accumulation)
    }

    /// The columns and message fields that are bookkeeping because of a counter's name, as `db.outbox.attempts`.
    pub fn ignored_counters(&self, scenario: &Scenario) -> BTreeSet<String> {
        let program = &*scenario.program;
        let counters = self.reached(self.attempt_counters(scenario), |transfer| transfer == Transfer::Copy);
        let mut places = BTreeSet::new();
        for counter in &counters {
            let relations = match counter {
                Holder::Column(relation, _) => vec![*relation],
                Holder::Field(name) => queues_with_field(program, name),
                _ => continue,
            };
            let name = counter.name(program).unwrap_or_default();
            for relation in relations {
                places.insert(format!("{}.{name}", program.relation_name(relation)));
            }
        }
        places
    }

    fn attempt_counters(&self, scenario: &Scenario) -> BTreeSet<Holder> {
        self.assignments
            .iter()
            .filter(|assignment| assignment.transfer == Transfer::Increment)
            .map(|increment| increment.to.clone())
            .filter(|counter| self.counts_attempts(counter, &scenario.program) && !self.is_promised(counter, scenario))
            .inserted()
    }

    /// True if a promise reads the counter, or a copy of it.
    fn is_promised(&self, counter: &Holder, scenario: &Scenario) -> bool {
        let copies = self.reached(BTreeSet::from([counter.clone()]), |transfer| transfer == Transfer::Copy);
        !copies.is_disjoint(&reader::read_by_promises(scenario))
    }

    fn counts_attempts(&self, counter: &Holder, program: &Program) -> bool {
        let name = counter.name(program).unwrap_or_default().to_lowercase();
        if name.split('_').any(|word| ATTEMPT_WORDS.contains(&word)) {
            return true;
        }
        if !TOKEN_WORDS.iter().any(|word| name.ends_with(word)) {
            return false;
        }

        let copies = self.reached(BTreeSet::from([counter.clone()]), |_| true);
        let comparisons = self.decisions.iter().filter(|decision| decision.threshold.is_none());
        comparisons
            .flat_map(|decision| &decision.reads)
            .any(|holder| copies.contains(holder))
    }

    /// Returns the holders that something is added to or subtracted from.
    pub fn totals(&self) -> BTreeSet<Holder> {
        let sums = self
            .assignments
            .iter()
            .filter(|assignment| assignment.transfer == Transfer::Accumulation);
        sums.map(|sum| sum.to.clone()).inserted()
    }

    /// The largest number with which the program compares a counter or the count of deliveries, as a limit of attempts is.
    pub fn largest_count(&self) -> Option<i64> {
        let mut counters = BTreeSet::new();
        for assignment in &self.assignments {
            if assignment.transfer == Transfer::Increment || matches!(assignment.to, Holder::DeliveriesOf(_)) {
                counters.insert(assignment.to.clone());
            }
        }
        let counts = self.reached(counters, |_| true);
        self.decisions_on(&counts)
            .map(|decision| decision.threshold.unwrap_or(1))
            .max()
    }

    pub fn idle_counters(&self) -> IdleCounters {
        let (mut deciding, mut compared) = (BTreeSet::new(), BTreeSet::new());
        for decision in &self.decisions {
            match decision.threshold {
                Some(_) => compared.extend(decision.reads.iter().cloned()),
                None => deciding.extend(decision.reads.iter().cloned()),
            }
        }
        let mut known = 0;
        while known < deciding.len() + compared.len() {
            known = deciding.len() + compared.len();
            for Assignment { from, to, transfer, .. } in &self.assignments {
                let keeps_growth = matches!(transfer, Transfer::Copy | Transfer::Increment);
                if deciding.contains(to) || compared.contains(to) && !keeps_growth {
                    deciding.extend(from.iter().cloned());
                } else if compared.contains(to) {
                    compared.extend(from.iter().cloned());
                }
            }
        }
        let counts = |own: &&Assignment| matches!(own.transfer, Transfer::Increment | Transfer::Accumulation);
        let counters = self.assignments.iter().filter(counts).map(|own| own.to.clone());
        let sources = counters.chain([Holder::Clock, Holder::Uuid, Holder::Generator]);
        let changing = &self.reached(sources.inserted(), |_| true) - &deciding;
        let is_about_counter = |decision: &&Decision| decision.reads.iter().any(|own| changing.contains(own));
        let thresholds = self
            .decisions
            .iter()
            .filter(is_about_counter)
            .filter_map(|decision| decision.threshold);
        IdleCounters {
            free: &changing - &compared,
            bounded: &changing & &compared,
            threshold: thresholds.max().unwrap_or(0),
        }
    }

    /// Adds the holders that get values from the known ones.
    fn reached(&self, known: BTreeSet<Holder>, passes: fn(Transfer) -> bool) -> BTreeSet<Holder> {
        self.reached_through(known, &|assignment| passes(assignment.transfer))
    }

    fn reached_through(&self, mut known: BTreeSet<Holder>, passes: &dyn Fn(&Assignment) -> bool) -> BTreeSet<Holder> {
        loop {
            let count = known.len();
            for assignment in self.assignments.iter().filter(|assignment| passes(assignment)) {
                if assignment.from.iter().any(|from| known.contains(from)) {
                    known.insert(assignment.to.clone());
                }
            }
            if known.len() == count {
                return known;
            }
        }
    }
}

fn queues_with_field(program: &Program, field: &Name) -> Vec<Relation> {
    let mut queues = Vec::new();
    for (.., request) in program.services.iter().flat_map(Service::requests) {
        if let Request::Publish { fields, .. } = request
            && fields.iter().any(|(name, _)| name == field)
        {
            queues.extend(program.written_by(request));
        }
    }
    let hooks = program.outsides.iter().filter_map(|party| party.callback);
    let with_field = hooks.filter(|hook| program.queues[usize::from(hook.queue)].fields.contains(field));
    queues.extend(with_field.map(|hook| Relation::Queue(hook.queue)));
    queues
}

impl Holder {
    /// The holder of a value in a row, message or call of a relation.
    pub fn in_row(relation: Relation, index: usize, name: &Name) -> Holder {
        match relation {
            Relation::Queue(_) | Relation::Dead(_) => Holder::Field(name.clone()),
            _ => Holder::Column(relation, index as u16),
        }
    }

    /// The number of fields that lead to it: 2 for `row.payload->'id'`.
    fn levels(&self) -> usize {
        match self {
            Holder::FieldOf(row, _) => 1 + row.levels(),
            _ => 0,
        }
    }

    pub fn name<'a>(&'a self, program: &'a Program) -> Option<&'a str> {
        let service = |service: &u16| program.services.get(usize::from(*service));
        Some(match self {
            Holder::Column(relation, column) => program.table_schema(*relation)?.names.get(usize::from(*column))?,
            Holder::Field(name) | Holder::FieldOf(_, name) => name,
            Holder::Local(own, slot) => service(own)?.local_names.get(usize::from(*slot))?,
            Holder::Memory(own, slot) => &service(own)?.memory.get(usize::from(*slot))?.0,
            _ => return None,
        })
    }
}
