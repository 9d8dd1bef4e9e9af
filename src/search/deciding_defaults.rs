//! Finds the assumed defaults of brokers that can change the result: the design is swept again with other values.

use super::{CheckLimits, CheckOptions, CheckState, DesignCheck, RunFaults};
use crate::base::sorting::Inserting;
use crate::base::value::Millis;
use crate::judge::verdict::Verdict;
use crate::model::program::product::{Clause, ProductDefault};
use crate::model::program::settings::{self, ClientSettings, Holder, QueueSettings};
use crate::model::program::{Fault, QueueRules, Scenario};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A time or a count is tried with this part and this multiple of it.
const FACTOR: u32 = 5;

#[derive(Clone, Copy, PartialEq)]
enum OtherValue {
    Lower,
    Higher,
}

/// The broken verdicts, each with the number of added faults; `None` for the faults of the text.
type Failures = BTreeSet<(Verdict, Option<usize>)>;

pub(crate) struct DecidingDefaults {
    scenario: Rc<Scenario>,
    options: CheckOptions,
    limits: CheckLimits,
    /// The last one is tried next.
    untried: Vec<(&'static ProductDefault, OtherValue)>,
    check: Option<DesignCheck>,
    usual: Option<Failures>,
    /// The limits have ended a sweep of these, so equal failures do not rule them out.
    undecided: Vec<&'static ProductDefault>,
    pub found: Vec<&'static ProductDefault>,
}

impl DecidingDefaults {
    /// `length` is that of the run with these faults.
    pub fn new(scenario: &Rc<Scenario>, faults: &[Fault], length: Millis) -> DecidingDefaults {
        let mut untried = Vec::new();
        // A queue without an order changes a run only by a fault, for which there is a doubt.
        for assumed in settings::assumed(scenario, length)
            .iter()
            .rev()
            .filter(|assumed| assumed.default.clause != Clause::Order)
        {
            if matches!(
                assumed.default.clause,
                Clause::Lease | Clause::PollTimeout | Clause::SessionTimeout | Clause::Attempts
            ) {
                untried.push((assumed.default, OtherValue::Lower));
            }
            untried.push((assumed.default, OtherValue::Higher));
        }
        DecidingDefaults {
            scenario: Rc::clone(scenario),
            options: CheckOptions {
                sampling: Some(super::Sampling::Rounds),
                ..CheckOptions::with_own_run(faults)
            },
            limits: CheckLimits::QUICK,
            untried,
            check: None,
            usual: None,
            undecided: Vec::new(),
            found: Vec::new(),
        }
    }

    /// Continues for about this much work. Returns true at the end.
    pub fn advance(&mut self, work: u64) -> bool {
        let Some(&(default, value)) = self.untried.last() else {
            return true;
        };
        if self.check.is_none() {
            let scenario = match self.usual {
                Some(_) => Rc::new(with_other_value(&self.scenario, default, value)),
                None => Rc::clone(&self.scenario),
            };
            self.check = Some(DesignCheck::with_options(&scenario, self.options.clone(), self.limits));
        } else if let Some(check) = self.check.take_if(|check| check.advance(work)) {
            self.compare(&check, default);
        }
        false
    }

    /// Returns the defaults that were found, and those that a limit has kept from being ruled out.
    pub fn all_possible(mut self) -> Vec<&'static ProductDefault> {
        while !self.advance(u64::MAX) {}
        self.found.append(&mut self.undecided);
        self.found
    }

    /// Takes the result of a sweep: first that of the usual values, then one with another value of this default.
    fn compare(&mut self, check: &DesignCheck, default: &'static ProductDefault) {
        let is_cut = check.state() == CheckState::TooLarge;
        let Some(usual) = &self.usual else {
            if is_cut {
                self.undecided = self.untried.iter().map(|(default, _)| *default).collect();
            }
            self.usual = Some(failures(check));
            return;
        };

        if *usual != failures(check) {
            self.found.push(default);
            self.untried.retain(|(other, _)| *other != default);
            return;
        }
        if is_cut {
            self.undecided.push(default);
        }
        self.untried.pop();
    }
}

/// A run that `until` ends before a longer timeout has no result, and proves nothing.
fn failures(check: &DesignCheck) -> Failures {
    let broken = check
        .tally()
        .failing
        .iter()
        .filter(|(verdict, _)| verdict.kind().is_some());
    broken
        .map(|(verdict, faults)| match faults {
            RunFaults::Added(added) => (*verdict, Some(added.len())),
            RunFaults::Own => (*verdict, None),
        })
        .inserted()
}

fn with_other_value(scenario: &Scenario, default: &ProductDefault, value: OtherValue) -> Scenario {
    let mut changed = scenario.clone();
    let program = Rc::make_mut(&mut changed.program);
    let settings = Rc::make_mut(&mut program.settings);
    for used in scenario
        .program
        .settings
        .defaults
        .iter()
        .filter(|used| used.default == default)
    {
        match used.holder {
            Holder::Queue(queue) => change_queue(
                &mut program.queues[usize::from(queue)].rules,
                &mut settings.queues[usize::from(queue)],
                default.clause,
                value,
            ),
            Holder::Client(service) => change_client(
                &mut settings.clients[usize::from(service)][usize::from(used.broker)],
                default.clause,
            ),
        }
    }
    changed
}

fn change_queue(rules: &mut QueueRules, settings: &mut QueueSettings, clause: Clause, value: OtherValue) {
    let scaled = |time: Millis| match value {
        OtherValue::Lower => time / Millis::from(FACTOR),
        OtherValue::Higher => time * Millis::from(FACTOR),
    };
    match clause {
        Clause::Lease | Clause::PollTimeout => rules.lease = rules.lease.map(scaled),
        Clause::SessionTimeout => rules.session = rules.session.map(scaled),
        Clause::Attempts if value == OtherValue::Lower => {
            rules.attempts = rules.attempts.map(|count| count / FACTOR + 1)
        }
        Clause::Attempts => rules.attempts = None,
        Clause::AckTimeout => rules.ack_timeout = None,
        Clause::Dedupe => rules.dedupe = None,
        Clause::Expires => rules.expires = None,
        Clause::Expired => rules.drops_expired ^= true,
        Clause::Partitions => rules.partitions = Some(FACTOR),
        Clause::Overflow => settings.drops_oldest ^= true,
        Clause::Nacks => settings.nacks_uncounted ^= true,
        _ => {}
    }
}

fn change_client(client: &mut ClientSettings, clause: Clause) {
    const RETRIES: Millis = 120_000;
    match clause {
        Clause::StartsAt => client.starts_at_end ^= true,
        Clause::Reads => client.reads_uncommitted ^= true,
        Clause::Idempotence => client.idempotent ^= true,
        Clause::Retries => client.retries = client.retries.xor(Some(RETRIES)),
        Clause::TransactionTimeout => client.transaction_timeout = None,
        Clause::SendBuffer => client.send_buffer = None,
        Clause::AutoCommit => client.auto_commit = None,
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The work takes a minute, so the lock decides. No message is delivered often enough to use up its attempts.
    const SLOW_WORK: &str = include_str!("../../tests/fixtures/brokers/rule-work-1min.crash");

    fn possible_clauses(work_max: u64) -> Vec<Clause> {
        let scenario = Rc::new(crate::language::parse(SLOW_WORK).expect("a valid text"));
        let run = crate::engine::simulation::run(&scenario.program, &[], 10_000);
        let mut deciding = DecidingDefaults::new(&scenario, &[], run.ended_at);
        deciding.limits.work_max = work_max;
        deciding.all_possible().iter().map(|default| default.clause).collect()
    }

    #[test]
    fn only_a_whole_sweep_rules_out_a_default() {
        let whole = possible_clauses(CheckLimits::QUICK.work_max);
        assert!(whole.contains(&Clause::Lease) && !whole.contains(&Clause::Attempts));

        let cut = possible_clauses(1);
        assert!(cut.contains(&Clause::Lease) && cut.contains(&Clause::Attempts));
    }
}
