//! The table of variants in which a design that holds is swept again. Each is an edited text, and is made only where it can matter.
//!
//! To add a doubt, add a row at the end of the table in `trial_plan`, and one to `docs/doubts.md`. Its kind is a string, which baselines store.

use super::row_order::WrittenSelect;
use super::second_item::{self, SecondItems};
use crate::base::fact::Fact;
use crate::base::sorting::Inserting;
use crate::base::value::Value;
use crate::engine::simulation::Trace;
use crate::engine::simulation::end_of;
use crate::engine::simulation::trace::{Ended, EventKind, StepOutcome};
use crate::judge::verdict::judge;
use crate::language::outline::{Block, Outline, WordKind, Words};
use crate::language::{edit, parse_if_valid};
use crate::model::program::settings::OtherRule;
use crate::model::program::{
    Instruction, Program, Promise, PromiseKind, QueueSchema, Relation, Request, Scenario, Service, TriggerKind,
};
use crate::model::sql::Statement;
use crate::search::doubt::Condition;
use crate::search::{Horizon, Timing};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A prime number of partitions at which few keys share one.
const MANY_PARTITIONS: i64 = 61;

/// A variant of a design.
#[derive(Clone)]
pub(super) struct Trial {
    pub condition: Condition,
    pub text: String,
    /// The line of the design that the condition is about. `None`: that of the fault.
    pub line: Option<u32>,
    /// Whether to report an exceeded `at most N`. Most trials do not: the author chose N for the inputs and duration of the written run.
    pub counts_growth: bool,
    /// Whether to report differences.
    pub compares: bool,
    /// The rule that no text can state.
    pub rule: Option<ChangeRule>,
}

/// Changes the program of a text.
pub(super) type ChangeRule = fn(&mut Program, &str);

pub(super) fn set_rule(program: &mut Program, rule: OtherRule) {
    Rc::make_mut(&mut program.settings).other_rule = Some(rule);
}

/// A design with its run without a crash.
pub(super) struct TrialSource<'a> {
    pub outline: Outline<'a>,
    pub scenario: &'a Scenario,
    pub trace: &'a Trace,
    pub events_max: u32,
}

impl TrialSource<'_> {
    /// Repeats a trial for the `at most N` that it tolerates, if it has the inputs of the text and the design comes to rest.
    /// One sweep cannot do both, because it seeks no difference in a run that breaks a promise.
    pub fn for_limits(&self, trial: &Trial) -> Option<Trial> {
        let mut promises = self.scenario.promises.iter();
        let has_limit = promises.any(|promise| matches!(promise.kind, PromiseKind::AtMost(..)));
        let has_more_items = matches!(trial.condition, Condition::SecondItem | Condition::WithoutFaults);
        if !has_limit || trial.counts_growth || has_more_items || self.trace.ended != Ended::Rest {
            return None;
        }
        Some(Trial {
            counts_growth: true,
            compares: false,
            ..trial.clone()
        })
    }

    /// For a text with more items or a longer run.
    fn enlarged(&self, condition: Condition, text: String) -> Trial {
        let holds = |scenario: Scenario| {
            judge(
                &scenario,
                &end_of(&scenario.program, self.trace.faults(), self.events_max).0,
            )
            .is_empty()
        };
        Trial {
            counts_growth: limits_only_effects(self.scenario) && parse_if_valid(&text).is_some_and(holds),
            ..Trial::new(condition, text, None)
        }
    }

    /// True if a statement other than an insert has had several rows.
    fn had_several_rows(&self) -> bool {
        (0..).zip(&self.trace.events).any(|(id, event)| {
            let statement = self.trace.request(id).and_then(Request::sql);
            let has_rows = matches!(
                event.kind,
                EventKind::Step {
                    outcome: StepOutcome::Rows(2..),
                    ..
                }
            );
            has_rows && !matches!(statement, Some((_, Statement::Insert(_))))
        })
    }

    pub fn statement(&self, line: u32) -> Option<&Block<'_>> {
        let mut blocks = self.outline.declared("service").flat_map(Block::descendants);
        blocks.find(|block| block.line == line)
    }
}

impl Trial {
    /// The scenario of its text, with its rule.
    pub fn with_rule(&self, mut scenario: Scenario) -> Scenario {
        if let Some(change) = self.rule {
            change(Rc::make_mut(&mut scenario.program), &self.text);
        }
        scenario
    }

    pub fn new(condition: Condition, text: String, line: Option<u32>) -> Trial {
        Trial {
            condition,
            text,
            line,
            counts_growth: false,
            compares: true,
            rule: None,
        }
    }
}

fn promises_order(scenario: &Scenario) -> bool {
    scenario.promises.iter().any(is_about_order)
}

/// The last entry decides what a copy agrees with, so that promise is about order too.
fn is_about_order(promise: &Promise) -> bool {
    matches!(promise.kind, PromiseKind::InOrder { .. } | PromiseKind::Agree { .. })
}

/// True if there is an `at most N`, and each counts entries that never go away. A backlog cannot break such a promise.
pub(super) fn limits_only_effects(scenario: &Scenario) -> bool {
    let program = &scenario.program;
    let is_deletion = |request: &&Request| {
        matches!(
            request,
            Request::Sql {
                statement: Statement::Delete(_) | Statement::With(_),
                ..
            }
        )
    };
    let requests = program
        .services
        .iter()
        .flat_map(Service::requests)
        .map(|(.., request)| request);
    let emptied = Vec::from_iter(
        requests
            .filter(is_deletion)
            .flat_map(|request| program.written_by(request)),
    );
    let is_lasting = |promise: &Promise| match &promise.kind {
        PromiseKind::AtMost(_, set) => Some(match set.relation {
            Relation::Table { .. } => set.filter.is_none() && !emptied.contains(&set.relation),
            Relation::Queue(_) => false,
            _ => true,
        }),
        _ => None,
    };
    let lasting = Vec::from_iter(scenario.promises.iter().filter_map(is_lasting));
    !lasting.is_empty() && !lasting.contains(&false)
}

pub(super) fn without_faults(source: &TrialSource<'_>) -> Vec<Trial> {
    let (text, lines) = (source.outline.text, &source.scenario.faults);
    let first = lines.iter().find(|line| !line.fault.kind().is_replaced_in_sweeps());
    let without = || {
        lines
            .iter()
            .rev()
            .fold(text.to_owned(), |text, own| edit::remove(&text, own.line))
    };
    Vec::from_iter(first.map(|first| Trial::new(Condition::WithoutFaults, without(), Some(first.line))))
}

/// For a loop, a batch or a poll that never had more than one item.
pub(super) fn second_item(source: &TrialSource<'_>) -> Vec<Trial> {
    let (program, text) = (&source.scenario.program, source.outline.text);
    let is_loop = |instruction: &Instruction| matches!(instruction, Instruction::ForStart { .. });
    let takes_several = |(kind, code): (&TriggerKind, &[Instruction])| {
        matches!(kind, TriggerKind::Every(_)) || code.iter().any(is_loop)
    };
    let has_batch = program.settings.intakes.values().any(|intake| intake.batch.is_some());
    if source.had_several_rows() || !has_batch && !program.blocks().any(takes_several) {
        return Vec::new();
    }
    let trial = match second_item::items(text, source.events_max) {
        SecondItems::One => None,
        SecondItems::OneAndCopy => second_item::added_text(text, 0).map(|text| (Condition::SecondItem, text)),
        SecondItems::Several => Some((
            Condition::CloseItems,
            Timing::TOGETHER.applied(&source.outline, &Horizon::default()),
        )),
    };
    let trial = trial.filter(|(_, changed)| changed != text);
    Vec::from_iter(trial.map(|(condition, text)| source.enlarged(condition, text)))
}

/// For each select without `order by` whose table had several rows.
pub(super) fn row_orders(source: &TrialSource<'_>) -> Vec<Trial> {
    if !promises_order(source.scenario) {
        return Vec::new();
    }
    let (mut lines, mut trials) = (BTreeSet::new(), Vec::new());
    for (_, line, request) in source.scenario.program.services.iter().flat_map(Service::requests) {
        if let Some((database, Statement::Select(select))) = request.sql()
            && let Some(block) = source.statement(line)
            && lines.insert(line)
        {
            let written = WrittenSelect {
                database,
                select,
                words: &block.words,
                trace: source.trace,
            };
            let texts = written.in_other_orders(&source.outline);
            trials.extend(
                texts
                    .into_iter()
                    .map(|text| Trial::new(Condition::RowOrder(line), text, Some(line))),
            );
        }
    }
    trials
}

/// For a database that orders texts, by a collation that its line does not state.
pub(super) fn other_collation(source: &TrialSource<'_>) -> Vec<Trial> {
    let open = &source.scenario.program.settings.open_collations;
    let databases = (0..).zip(source.outline.declared("database"));
    let trial = |(_, database): (u16, &Block<'_>)| {
        let stated = source.outline.appended(&database.words, " collate \"en_US\"");
        let text = source.outline.spliced(vec![stated]);
        Trial {
            compares: false,
            ..Trial::new(Condition::Collation(database.name().into()), text, Some(database.line))
        }
    };
    databases
        .filter(|(number, _)| open.contains(number))
        .map(trial)
        .collect()
}

/// For keys that may share a partition by chance, and for partitions that come in the order of their messages by chance.
pub(super) fn other_partitions(source: &TrialSource<'_>) -> Vec<Trial> {
    let program = &source.scenario.program;
    let trials = |(queue, number): (&QueueSchema, u16)| {
        let mut members = source.outline.declared("broker").flat_map(|broker| &broker.children);
        let block = members.find(|block| *block.name() == *queue.name)?;
        let count = block.words.behind("partitions")?.first()?;
        let WordKind::Int(partitions @ 2..) = count.kind else {
            return None;
        };
        let messages = source.trace.last.facts(Relation::Queue(number));
        let key = |fact: &Fact| fact.row.get("key").filter(|key| **key != Value::Null).cloned();
        let keys = messages.iter().map(key).inserted::<BTreeSet<_>>();
        let text = |partitions: i64| source.outline.spliced(vec![(count.span(), partitions.to_string())]);
        let trial = |condition, partitions| Trial::new(condition, text(partitions), Some(block.line));
        let more = [1, 2].map(|more| trial(Condition::Partitions(queue.name.clone()), partitions + more));
        let apart = Trial {
            rule: Some(|program, _| set_rule(program, OtherRule::NewestPartitionFirst)),
            ..trial(Condition::PartitionOrder(queue.name.clone()), MANY_PARTITIONS)
        };
        let trials = more
            .into_iter()
            .filter(|_| promises_order(source.scenario))
            .chain([apart]);
        let is_spread = keys.len() > 1 || keys.contains(&None) && messages.len() > 1;
        is_spread.then(|| Vec::from_iter(trials))
    };
    program.queues.iter().zip(0..).filter_map(trials).flatten().collect()
}
