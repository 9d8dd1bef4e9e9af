//! Tries one kind and length of fault at each visit of each step, and judges the ends.
//!
//! The sweeps of one text share their `Explorer`, so a run ends as soon as it reaches a state that any earlier fault has led to.

use super::equal_lengths::EqualLengths;
use super::fault_plan::PlannedSweep;
use super::given_up;
use super::trials::limits_only_effects;
use super::variant_text::VariantText;
use crate::base::value::{Duration, Millis};
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{ExplorationControl, ExplorationPlan, Explorer, World, beyond_until, end_of};
use crate::judge::inputs_alone::InputsAlone;
use crate::judge::verdict::{BrokenHow, Finding, OtherRuns, Tolerance, conclude, judge, unused_promises};
use crate::language::outline::Outline;
use crate::language::parse_if_valid;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, FaultLocation, FindingKind, Relation, Scenario};
use crate::search::{Horizon, Timing, compared};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A variant whose end is moved by some time, and the states that its faults have led to.
pub(super) struct FaultSweeper {
    pub judge: EndJudge,
    pub inputs: InputsAlone,
    explorer: Explorer<Rc<JudgedEnd>>,
    extra_time: Millis,
}

pub(super) struct EndJudge {
    pub variant: Rc<VariantText>,
    /// With the later end.
    pub text: Rc<str>,
    pub scenario: Rc<Scenario>,
    /// Has the promises that the longer run breaks by itself, such as the total of a recurring job.
    tolerance: Tolerance,
    other_runs: OtherRuns,
}

pub(super) struct JudgedEnd {
    /// Each with the blocks whose given-up work would cure it.
    pub broken: Vec<(BrokenHow, Vec<TriggerBlock>)>,
    pub is_endless: bool,
    /// A limit has ended a run that might go on to something new.
    pub is_cut: bool,
    pub may_differ: bool,
    /// Lines of the promises that have checked nothing. Empty unless they were asked for.
    pub unused: Vec<u32>,
}

impl FaultSweeper {
    /// `None` if the longer run reaches its limit without any fault.
    pub fn new(planned: &PlannedSweep, tolerated: &[FindingKind]) -> Option<FaultSweeper> {
        let variant = &planned.variant;
        let (text, scenario) = lengthened(variant, planned.extra_time)?;
        let (standing, events_max) = (variant.trace().faults(), variant.events_max());
        let mut tolerance = Tolerance {
            findings: tolerated.to_vec(),
            promises: Vec::new(),
            missed_faults: true,
            later_changes: true,
        };
        if text != variant.text || scenario.program.until != variant.scenario.program.until {
            let (world, ended) = end_of(&scenario.program, standing, events_max);
            if ended == Ended::Bound {
                return None;
            }
            tolerance
                .promises
                .extend(judge(&scenario, &world).iter().map(|finding| finding.promise));
        }

        let plan = ExplorationPlan {
            filters: Vec::new(),
            among: None,
            faults: 1,
            standing: standing.to_vec(),
            events_max,
            compared: compared(&scenario),
            orders: false,
            reduce: true,
            recognise: true,
        };
        let mut explorer = Explorer::new(&scenario.program, plan);
        explorer.limit_first_fault(0..variant.trace().last.event_count());
        Some(FaultSweeper {
            inputs: InputsAlone::new(&scenario, standing, &tolerance, events_max),
            judge: EndJudge {
                variant: Rc::clone(variant),
                text,
                scenario,
                tolerance,
                other_runs: OtherRuns::default(),
            },
            explorer,
            extra_time: planned.extra_time,
        })
    }

    /// True if its states also serve this sweep. A run that comes to rest has no end to move.
    pub fn serves(&self, planned: &PlannedSweep) -> bool {
        let variant = &self.judge.variant;
        let has_end = variant.scenario.program.until.is_some() || *self.judge.text != *variant.text;
        let is_same_run = self.extra_time == planned.extra_time || !has_end && self.extra_time > 0;
        Rc::ptr_eq(variant, &planned.variant) && is_same_run && !self.explorer.is_full()
    }

    pub fn begin(&mut self, planned: &PlannedSweep, places: Option<BTreeSet<FaultLocation>>) {
        self.explorer.begin_with(planned.filter.clone(), planned.length, places);
    }

    /// Notes the faults of the last `advance`.
    pub fn note_lengths(&mut self, tried: &[(Fault, Rc<JudgedEnd>)], length: Millis, equal: &mut EqualLengths) {
        for (fault, _) in tried {
            equal.note(fault.location(), length, self.explorer.take_idle_time(fault));
        }
    }

    /// Continues for about this much work, or up to a run that is cut. Returns the faults that it has tried, and whether it is over.
    pub fn advance(&mut self, work: u64, seeks_unused: bool) -> (Vec<(Fault, Rc<JudgedEnd>)>, bool) {
        let (mut tried, judge) = (Vec::new(), &self.judge);
        let is_over = self.explorer.advance(
            work,
            &mut |world, ended| Rc::new(judge.end(world, ended, seeks_unused)),
            &mut |set| {
                tried.extend(set.faults.first().map(|fault| (fault.clone(), Rc::clone(&set.result))));
                match set.result.is_cut && set.faults[0].length().is_some() {
                    true => ExplorationControl::Yes,
                    false => ExplorationControl::No,
                }
            },
        );
        (tried, is_over)
    }

    pub fn is_full(&self) -> bool {
        self.explorer.is_full()
    }
}

impl EndJudge {
    fn end(&self, world: &World, ended: Ended, seeks_unused: bool) -> JudgedEnd {
        let usual = &self.variant.trace().last;
        let broken = Vec::from_iter(self.findings(world, ended).iter().map(|finding| {
            let blocks = given_up::awaited_by(finding, &self.scenario, world, usual);
            ((finding.promise, finding.kind), blocks)
        }));
        JudgedEnd {
            may_differ: ended != Ended::Bound && broken.is_empty() && self.variant.comparison.may_differ(world),
            broken,
            is_endless: world.is_endless(),
            is_cut: ended == Ended::Bound && !world.is_endless(),
            unused: match seeks_unused {
                true => unused_promises(&self.scenario, world),
                false => Vec::new(),
            },
        }
    }

    /// The worst first. A backlog is no breach of `at most N` as long as it still shrinks.
    pub fn findings(&self, world: &World, ended: Ended) -> Vec<Finding> {
        let standing = self.variant.trace().faults();
        let mut findings = conclude(
            &self.scenario,
            standing,
            world,
            ended,
            &self.other_runs,
            &self.tolerance,
        )
        .findings;
        findings.retain(|finding| {
            finding.kind != FindingKind::Growth
                || ended == Ended::Rest
                || limits_only_effects(&self.scenario)
                || self.stays_unchanged(world, finding.subject.relation)
        });
        findings
    }

    /// A poll keeps a run going to its `until`. That run is at rest all the same if more time changes nothing.
    fn stays_unchanged(&self, world: &World, relation: Relation) -> bool {
        let (later, _) = beyond_until(&self.scenario.program, world);
        later.facts(relation.source()).len() == world.facts(relation.source()).len()
    }

    /// The text that shows a fault. An end that the timers have chosen is written out if the fault needs a later one.
    pub fn shown_text(&self, fault: &Fault) -> String {
        let program = &self.scenario.program;
        let chosen = program.settings.end_by_timers.as_ref().map(|timers| timers.until());
        let outline = Outline::new(&self.text);
        match (chosen.zip(program.until), outline.declared("scenario").next()) {
            (Some((chosen, until)), Some(head)) if fault.length().unwrap_or(0) > chosen / 2 => {
                let end = outline.lines(head).end;
                let indentation = head
                    .children
                    .first()
                    .map_or(2, |line| line.words[0].at - outline.lines(line).start);
                outline.spliced(vec![(
                    end..end,
                    format!("{}until {}\n", " ".repeat(indentation), Duration(until)),
                )])
            }
            _ => self.text.to_string(),
        }
    }
}

/// The text with time for a long fault, and for the recovery from it.
fn lengthened(variant: &VariantText, extra: Millis) -> Option<(Rc<str>, Rc<Scenario>)> {
    let (mut text, mut scenario) = (Rc::clone(&variant.text), Rc::clone(&variant.scenario));
    if extra > 0 {
        let longer = Timing::LONGER.applied(&Outline::new(&text), &Horizon::of(&text, extra, 0));
        if longer != *text {
            (scenario, text) = (Rc::new(parse_if_valid(&longer)?), longer.into());
        }
    }
    let program = Rc::make_mut(&mut Rc::make_mut(&mut scenario).program);
    if program.settings.end_by_timers.is_some() {
        program.until = program.until.map(|until| until + extra);
    }
    // A fault of the text counts visits, and skipped retries have none.
    Rc::make_mut(&mut program.settings).is_abridged = variant.trace().faults().is_empty();
    Some((text, scenario))
}
