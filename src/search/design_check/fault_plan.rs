//! Lists the sweeps that try every fault. Each has one kind and one length, and strikes at each visit of each step.
//!
//! Of several faults with one harm the first is told, so the most ordinary ones come first: races and errors, which need no
//! long fault; long crashes and stalls, the shortest first; the races of variants; outages, which strike many steps at
//! once; and at last what only the defaults of a client make harmful. A crash without a restart is longer than a day, and is left out.

use super::database_rules::mysql_line;
use super::fault_lengths::{FaultLengths, MARGIN};
use super::product_rules::MYSQL_RULES;
use super::variant_text::VariantText;
use super::{added_inputs, moved_inputs};
use crate::base::value::Millis;
use crate::engine::simulation::{FaultFilter, InjectionSite, run};
use crate::language::{parse_if_valid, safeguards};
use crate::model::expression::ErrorClass;
use crate::model::program::product::Clause;
use crate::model::program::{Fault, FaultKind, RESTART_DEFAULT, Request, Scenario, TriggerKind};
use crate::search::copy_source::CopySource;
use crate::search::doubt::{Condition, Inputs};
use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

pub(super) struct PlannedSweep {
    pub variant: Rc<VariantText>,
    pub filter: FaultFilter,
    /// `None`: the kind has none, or its usual one.
    pub length: Option<Millis>,
    /// The time by which the end of the run moves.
    pub extra_time: Millis,
    pub purpose: SweepPurpose,
    /// A shorter fault can stand for this one; see `equal_lengths`.
    pub may_be_equal: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum SweepPurpose {
    /// A broken promise is a failure.
    Promises,
    /// A changed end is a doubt, too.
    Differences,
    /// The fault is longer than a day, and outlasts this time of the text. A broken promise is an assumption.
    Assumption(Millis),
}

struct FaultPlan {
    variant: Rc<VariantText>,
    lengths: FaultLengths,
    sweeps: Vec<PlannedSweep>,
}

pub(super) fn all(design: VariantText) -> VecDeque<PlannedSweep> {
    use FaultKind::{Crash, Cut, Delay, DeliverAgain, Down, LoseReply, LoseRequest, Pause, Refuse, Reorder, Stop};
    use SweepPurpose::{Assumption, Differences, Promises};
    let others = [
        added_inputs::all(&design),
        moved_inputs::all(&design),
        with_mysql_rules(&design),
    ];
    let mut plan = FaultPlan::new(design);
    let (program, lengths) = (Rc::clone(&plan.variant.scenario.program), plan.lengths.all.clone());

    // A crash during a request that takes no time is one before or after it, but for its reply.
    let mut events = plan.variant.trace().events.iter();
    let has_slow_request = events.any(|event| event.replied_at.unwrap_or(event.at) - event.sent_at >= MARGIN);
    if has_slow_request {
        plan.add(crash_during_request(), None, Differences);
    }
    plan.add_races();
    plan.add_kinds(&[DeliverAgain], None, Differences);
    plan.add_kinds(&[Refuse, LoseReply, LoseRequest, Stop], None, Promises);
    if !has_slow_request {
        plan.add(crash_during_request(), None, Promises);
    }
    let has_written_end = program.until.is_some() && program.settings.end_by_timers.is_none();
    for length in &lengths {
        if *length != RESTART_DEFAULT {
            plan.add_kinds(&[Crash], Some(*length), Promises);
        }
        // The first kind that fails is reported, and the cures differ: a delay shows a race, and a pause shows an expired lease or claim.
        let stalls = match *length <= plan.lengths.shortest_timeout || plan.lengths.passing.contains(length) {
            // The sweep for races has tried this delay already. It is repeated only if a written `until` may have cut that run short.
            true if plan.lengths.races.contains(length) && !has_written_end => &[Pause][..],
            true => &[Delay, Pause],
            false => &[Pause, Delay],
        };
        plan.add_kinds(stalls, Some(*length), Promises);
        plan.add_kinds(&[Reorder], Some(*length), Promises);
        // Without code of its own, a process that stops is one that crashes after its pass.
        if program.blocks().any(|(kind, _)| *kind == TriggerKind::Stop) {
            plan.add_kinds(&[Stop], Some(*length), Promises);
        }
        if has_slow_request {
            plan.add(crash_during_request(), Some(*length), Promises);
        }
    }
    for variant in others.into_iter().flatten() {
        let mut other = FaultPlan::new(variant);
        other.add_races();
        if other.variant.rule.is_some() {
            other.add_kinds(&[DeliverAgain], None, Promises);
        }
        plan.sweeps.extend(other.sweeps);
    }
    for length in lengths {
        plan.add_kinds(&[Down, Cut], Some(length), Promises);
    }
    plan.sweeps.extend(without_safeguards(&plan.variant));
    for length in plan.lengths.beyond_rounds.clone() {
        plan.add_kinds(&[Crash], Some(length), Promises);
    }
    for (time, length) in plan.lengths.beyond_day.clone() {
        plan.add_kinds(&[Crash], Some(length), Assumption(time));
    }
    plan.sweeps.into()
}

impl FaultPlan {
    fn new(variant: VariantText) -> FaultPlan {
        FaultPlan {
            lengths: FaultLengths::of(&variant),
            variant: Rc::new(variant),
            sweeps: Vec::new(),
        }
    }

    fn add_kinds(&mut self, kinds: &[FaultKind], length: Option<Millis>, purpose: SweepPurpose) {
        let possible = FaultFilter::by_name_in(&self.variant.scenario.program);
        for filter in kinds.iter().map(|kind| FaultFilter::of_kind(*kind)) {
            if !FaultKind::BY_NAME.contains(&filter.kind) || possible.contains(&filter) {
                self.add(filter, length, purpose);
            }
        }
    }

    fn add(&mut self, filter: FaultFilter, length: Option<Millis>, purpose: SweepPurpose) {
        // Two ends can be compared only at the same time.
        let moves_end = purpose != SweepPurpose::Differences;
        self.sweeps.push(PlannedSweep {
            variant: Rc::clone(&self.variant),
            filter,
            length,
            extra_time: length
                .filter(|_| moves_end)
                .map_or(0, |length| length + self.lengths.recovery),
            purpose,
            may_be_equal: moves_end && length.is_some_and(|length| length < self.lengths.ages_from),
        });
    }

    /// A moved input comes within the margin.
    fn add_races(&mut self) {
        let mut lengths = self.lengths.races.clone();
        if self.variant.inputs == Inputs::Moved {
            lengths.insert(2 * MARGIN);
        }
        for length in lengths {
            self.add_kinds(&[FaultKind::Delay], Some(length), SweepPurpose::Differences);
        }
    }
}

fn crash_during_request() -> FaultFilter {
    FaultFilter {
        site: InjectionSite::InFlight,
        ..FaultFilter::CRASH
    }
}

/// The faults that lose a message, if its client has the defaults of its product.
fn without_safeguards(design: &VariantText) -> Vec<PlannedSweep> {
    let (program, mut sweeps) = (&design.scenario.program, Vec::new());
    for safeguard in safeguards::SAFEGUARDS {
        let Some(text) = safeguards::stated(&design.text, program, &[safeguard], "off") else {
            continue;
        };
        let Some(scenario) = parse_if_valid(&text) else {
            continue;
        };
        let trace = run(&scenario.program, design.trace().faults(), design.events_max());
        let mut plan = FaultPlan::new(VariantText {
            rule: Some(Condition::Without(safeguard)),
            ..VariantText::new(&text, Rc::new(scenario), trace, Inputs::AsWritten)
        });
        if safeguard == Clause::Confirms {
            plan.add_kinds(
                &[FaultKind::LoseRequest, FaultKind::Refuse],
                None,
                SweepPurpose::Promises,
            );
        } else {
            // A restart harms the messages that wait, whichever party the current step needs.
            for broker in program.brokers.iter().filter(|broker| broker.product.is_some()) {
                let restart = FaultFilter {
                    party: Some(broker.name.clone()),
                    ..FaultFilter::of_kind(FaultKind::Down)
                };
                plan.add(restart, Some(RESTART_DEFAULT), SweepPurpose::Promises);
            }
        }
        sweeps.append(&mut plan.sweeps);
    }
    sweeps
}

/// The races with each rule of MySQL that a line of the text depends on.
fn with_mysql_rules(design: &VariantText) -> Vec<VariantText> {
    let mut variants = Vec::new();
    for rule in MYSQL_RULES.iter() {
        if mysql_line(&design.text, &design.scenario, rule.name).is_none() {
            continue;
        }
        for mut variant in std::iter::once(design.clone()).chain(added_inputs::all(design)) {
            let scenario = Rc::make_mut(&mut variant.scenario);
            (rule.change)(Rc::make_mut(&mut scenario.program), &variant.text);
            variant.rule = Some(Condition::Rule(rule.name));
            variants.push(variant);
        }
    }
    variants
}

/// The few faults under which each offer is compared with its original, at the first visit of a step: a race, a second copy from SQS,
/// and an error for `on error`. Only the offers that are listed get every fault.
pub(crate) fn compared_faults(text: &str, scenario: &Rc<Scenario>, events_max: u32) -> Vec<Fault> {
    let program = &scenario.program;
    let design = VariantText::new(
        text,
        Rc::clone(scenario),
        run(program, &[], events_max),
        Inputs::AsWritten,
    );
    let (trace, races) = (design.trace(), FaultLengths::of(&design).races);
    let (mut faults, mut seen) = (Vec::new(), BTreeSet::new());
    for timed in design.passes().iter().filter(|timed| seen.insert(timed.block)) {
        let copies = timed.pass.message.and_then(|(queue, _)| CopySource::of(program, queue));
        for (index, step) in timed.pass.steps.iter().enumerate() {
            let (Some(name), Some(detail)) = (trace.step_name_of(*step), trace.history().step(*step)) else {
                continue;
            };
            if index == 0 && copies == Some(CopySource::StandardSqs) {
                faults.push(Fault::DeliverAgain(name.clone().into()));
            }
            let is_wait = matches!(trace.request(*step), Some(Request::Sleep(_) | Request::Ack(_)));
            if index > 0 && !is_wait && design.can_be_passed(timed) {
                faults.extend(races.last().map(|length| Fault::Delay(name.clone().into(), *length)));
            }
            let mut handlers = timed.block.service(program).handlers_of(detail.pc);
            if handlers.any(|handler| handler.classes.contains(&ErrorClass::Error)) {
                faults.push(Fault::Refuse(name.into()));
            }
        }
    }
    faults
}
