//! The table of variants in which a design that holds is swept again. Each is an edited text, and is made only where it can matter.
//!
//! A long restart takes 10 minutes, or outlasts the longest age in the text apart from `dedupe`: up to an hour, or 4,000 rounds of its
//! fastest poll.
//!
//! To add a doubt, add a row at the end of the table in `trial_plan`, and one to `docs/doubts.md`. Its kind is a string, which baselines store.

use super::row_order::WrittenSelect;
use super::second_item::{self, SecondItems};
use crate::base::fact::Fact;
use crate::base::sorting::Inserting;
use crate::base::value::{Millis, Value};
use crate::engine::simulation::Trace;
use crate::engine::simulation::end_of;
use crate::engine::simulation::trace::{Ended, EventKind, StepOutcome};
use crate::judge::verdict::judge;
use crate::language::outline::{Block, Outline, WordKind, Words};
use crate::language::{edit, parse_if_valid, timers_of};
use crate::model::program::settings::OtherRule;
use crate::model::program::value_flow::ValueFlow;
use crate::model::program::{
    Dedupe, FaultKind, FaultLocation, Instruction, Point, Program, Promise, PromiseKind, QueueSchema, RESTART_DEFAULT,
    Relation, Request, Scenario, Service, Side, StepId, TriggerKind,
};
use crate::model::sql::Statement;
use crate::search::doubt::{Case, LONG_RESTART};
use crate::search::{FaultFilter, Horizon, Timing};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Shortest call during which another instance can take over the work.
const TAKEOVER: Millis = 100;

/// A prime number of partitions at which few keys share one.
const MANY_PARTITIONS: i64 = 61;

/// A variant of a design.
#[derive(Clone)]
pub(super) struct Trial {
    pub case: Case,
    pub text: String,
    /// The line of the design that the case is about. `None`: that of the fault.
    pub line: Option<u32>,
    /// The fault that is added at each of its places, or only at those `among`.
    pub filter: FaultFilter,
    pub among: Option<Rc<BTreeSet<FaultLocation>>>,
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
        let has_more_items = matches!(trial.case, Case::SecondItem | Case::WithoutFaults);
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
    fn enlarged(&self, case: Case, text: String) -> Trial {
        let holds = |scenario: Scenario| {
            judge(
                &scenario,
                &end_of(&scenario.program, self.trace.faults(), self.events_max).0,
            )
            .is_empty()
        };
        Trial {
            counts_growth: limits_only_effects(self.scenario) && parse_if_valid(&text).is_some_and(holds),
            ..Trial::new(case, text, None)
        }
    }

    /// The steps of the run: time that each took, its name, and its request with its outcome.
    fn steps(&self) -> impl Iterator<Item = (Millis, StepId, &Request, &StepOutcome)> {
        self.trace.events.iter().filter_map(|event| {
            let EventKind::Step {
                step,
                visit,
                line,
                ref outcome,
                ..
            } = event.kind
            else {
                return None;
            };
            let instance = event.instance?;
            let request = self.scenario.program.service_of(instance)?.request(step, line)?;
            let took = event.replied_at.unwrap_or(event.at) - event.sent_at;
            Some((took, StepId { instance, step, visit }, request, outcome))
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

    pub fn new(case: Case, text: String, line: Option<u32>) -> Trial {
        Trial {
            case,
            text,
            line,
            filter: FaultFilter::CRASH,
            among: None,
            counts_growth: false,
            compares: true,
            rule: None,
        }
    }
}

pub(super) fn promises_order(scenario: &Scenario) -> bool {
    scenario.promises.iter().any(is_about_order)
}

/// The last entry decides what a copy agrees with, so that promise is about order too.
pub(super) fn is_about_order(promise: &Promise) -> bool {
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
    Vec::from_iter(first.map(|first| Trial::new(Case::WithoutFaults, without(), Some(first.line))))
}

/// For a loop, a batch or a poll that never had more than one item.
pub(super) fn second_item(source: &TrialSource<'_>) -> Vec<Trial> {
    let (program, text) = (&source.scenario.program, source.outline.text);
    let is_loop = |instruction: &Instruction| matches!(instruction, Instruction::ForStart { .. });
    let takes_several = |(kind, code): (&TriggerKind, &[Instruction])| {
        matches!(kind, TriggerKind::Every(_)) || code.iter().any(is_loop)
    };
    let has_batch = program.settings.intakes.values().any(|intake| intake.batch.is_some());
    let had_several = source.steps().any(|(.., request, outcome)| {
        let is_insert = matches!(
            request,
            Request::Sql {
                statement: Statement::Insert(_),
                ..
            }
        );
        matches!(outcome, StepOutcome::Rows(2..)) && !is_insert
    });
    if had_several || !has_batch && !program.blocks().any(takes_several) {
        return Vec::new();
    }
    let trial = match second_item::items(text, source.events_max) {
        SecondItems::One => None,
        SecondItems::OneAndCopy => second_item::added_text(text, 0).map(|text| (Case::SecondItem, text)),
        SecondItems::Several => Some((
            Case::CloseItems,
            Timing::TOGETHER.applied(&source.outline, &Horizon::default()),
        )),
    };
    let trial = trial.filter(|(_, changed)| changed != text);
    Vec::from_iter(trial.map(|(case, text)| source.enlarged(case, text)))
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
                    .map(|text| Trial::new(Case::RowOrder(line), text, Some(line))),
            );
        }
    }
    trials
}

/// For a queue that promises no order.
pub(super) fn message_order(source: &TrialSource<'_>) -> Vec<Trial> {
    let filters = FaultFilter::by_name_in(&source.scenario.program).into_iter();
    let filters = filters.filter(|filter| filter.kind == FaultKind::Reorder && promises_order(source.scenario));
    let trial = |filter| Trial {
        filter,
        ..Trial::new(Case::MessageOrder, source.outline.text.to_owned(), None)
    };
    filters.map(trial).collect()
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
        let trial = |case, partitions| Trial::new(case, text(partitions), Some(block.line));
        let more = [1, 2].map(|more| trial(Case::Partitions(queue.name.clone()), partitions + more));
        let apart = Trial {
            rule: Some(|program, _| set_rule(program, OtherRule::NewestPartitionFirst)),
            ..trial(Case::PartitionOrder(queue.name.clone()), MANY_PARTITIONS)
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

/// For calls that are still under way when the work of their process is taken up again.
pub(super) fn crash_during_call(source: &TrialSource<'_>) -> Vec<Trial> {
    let program = &source.scenario.program;
    let outlasts = |(took, id, request, _): (Millis, StepId, &Request, _)| {
        let is_alone = program.service_of(id.instance)?.instances == 1;
        let is_call = matches!(request, Request::CallService { .. } | Request::CallOutside { .. });
        let step = program
            .step_name(id)
            .filter(|_| is_call && took >= if is_alone { RESTART_DEFAULT } else { TAKEOVER })?;
        Some(FaultLocation::Point(Point {
            side: Side::During,
            step,
        }))
    };
    let among: BTreeSet<FaultLocation> = source.steps().filter_map(outlasts).inserted();
    let filter = FaultFilter::named("crash-during").filter(|_| !among.is_empty());
    Vec::from_iter(filter.map(|filter| Trial {
        filter,
        among: Some(Rc::new(among)),
        ..Trial::new(Case::CrashDuringCall, source.outline.text.to_owned(), None)
    }))
}

/// For a design that compares times, or in which something expires.
pub(super) fn long_restart(source: &TrialSource<'_>) -> Vec<Trial> {
    let program = &source.scenario.program;
    let windows = program.queues.iter().flat_map(|queue| match queue.rules.dedupe {
        Some(Dedupe::Within(window)) => [queue.rules.expires, Some(window)],
        _ => [queue.rules.expires, None],
    });
    let windows = Vec::from_iter(windows.flatten());
    let expires = windows.iter().any(|time| *time <= LONG_RESTART + source.trace.ended_at);
    let compares = program.services.iter().any(Service::reads_clock) && ValueFlow::of(program).compares_times();

    let usual = (expires || compares).then_some(LONG_RESTART);
    // Some restart outlasts any window for deduplication, and the result names that window as an assumption.
    let retentions = Vec::from_iter(program.queues.iter().filter_map(|queue| queue.rules.expires));
    let longer = (compares || !retentions.is_empty())
        .then(|| outlasting_restart(source, retentions, compares))
        .flatten();
    let trial = |restart| {
        let text = Timing::LONGER.applied(&source.outline, &Horizon::of(source.outline.text, restart, 0));
        source.enlarged(Case::LongRestart(restart), text)
    };
    usual.into_iter().chain(longer).map(trial).collect()
}

/// A restart that outlasts the longest age of the text and the poll that looks at it, unless the usual one does.
fn outlasting_restart(source: &TrialSource<'_>, mut ages: Vec<Millis>, compares: bool) -> Option<Millis> {
    let timers = timers_of(source.outline.text);
    ages.extend(timers.ages.iter().filter(|_| compares));
    let age = ages.into_iter().filter(|age| timers.is_awaited(*age)).max()?;
    let periods = source.scenario.program.blocks().filter_map(|(kind, _)| match kind {
        TriggerKind::Every(period) if timers.is_awaited(*period) => Some(*period),
        _ => None,
    });
    let needed = age + periods.max().unwrap_or(0);
    (needed >= LONG_RESTART).then(|| (needed / LONG_RESTART + 1) * LONG_RESTART)
}
