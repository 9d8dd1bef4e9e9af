//! A text without errors, its run and the verdict on it.

use crate::app::core::highlight::{self, Piece};
use crate::app::core::values::MarkerId;
use crate::base::fact::EventId;
use crate::base::texts::Language;
use crate::engine::simulation::trace::{Ended, Event, EventKind, InstanceId};
use crate::engine::simulation::{self, Trace};
use crate::export::columns::{TimelineColumns, UndisturbedRun};
use crate::export::title::Title;
use crate::judge::excerpt::{Excerpt, ItemRun, LargeRun};
use crate::judge::journey::ItemId;
use crate::judge::journey::Journeys;
use crate::judge::load::{self, TextError};
use crate::judge::story::Decisive;
use crate::judge::verdict::{self, Assessment, Finding, Verdict};
use crate::judge::why::{Explainer, Explanation};
use crate::language::edit;
use crate::model::draft::Draft;
use crate::model::program::{Fault, FaultLine, Program, Scenario};
use crate::search::CheckLimits;
use std::cell::OnceCell;
use std::rc::Rc;

/// Events of a run that is made at once, while the page waits. A longer one is made in slices ([`super::long_run`]).
pub const EVENTS_AT_ONCE: u32 = 5_000;

/// Limits of the sweep of a design: some seconds of slices in Wasm.
pub const DESIGN_LIMITS: CheckLimits = CheckLimits {
    sweep_events_max: crate::base::limits::PAGE_DESIGN_EVENTS,
    ..CheckLimits::events(EVENTS_AT_ONCE)
};

/// A text that was read, run and judged. Clones are equal until one gets another run.
#[derive(Clone, Debug)]
pub struct LoadedScenario {
    pub text: Rc<str>,
    pub scenario: Rc<Scenario>,
    /// The scenario's faults; after a drag those of the new text, while `scenario` keeps the old ones.
    pub faults: Rc<[FaultLine]>,
    pub run: Rc<JudgedRun>,
    pub undisturbed: Rc<UndisturbedRun>,
    /// Set if the run does not fit, and follows one item.
    pub(crate) large: Option<Rc<LargeRun>>,
    /// Bound on the events of the run.
    pub events_max: u32,
    /// The text's lines, coloured.
    pub lines: Rc<[Rc<[Piece]>]>,
}

impl PartialEq for LoadedScenario {
    fn eq(&self, other: &LoadedScenario) -> bool {
        Rc::ptr_eq(&self.run, &other.run) && self.text == other.text
    }
}

impl Eq for LoadedScenario {}

#[derive(Clone, Debug)]
pub struct JudgedRun {
    pub trace: Trace,
    pub assessment: Assessment,
    pub columns: TimelineColumns,
    journeys: OnceCell<Rc<Journeys>>,
    why: OnceCell<Option<Explanation>>,
    decisive: OnceCell<Decisive>,
}

impl JudgedRun {
    pub fn of(scenario: &Scenario, faults: &[Fault], events_max: u32, undisturbed: &UndisturbedRun) -> JudgedRun {
        let trace = simulation::run(&scenario.program, faults, events_max);
        JudgedRun::judged(scenario, faults, trace, undisturbed)
    }

    /// `faults` are those of the run.
    pub fn judged(scenario: &Scenario, faults: &[Fault], trace: Trace, undisturbed: &UndisturbedRun) -> JudgedRun {
        let assessment = verdict::assess(scenario, faults, &trace.last, trace.ended).in_shown_order(scenario);
        let run = JudgedRun {
            trace,
            assessment,
            columns: TimelineColumns::default(),
            journeys: OnceCell::new(),
            why: OnceCell::new(),
            decisive: OnceCell::new(),
        };
        run.placed(scenario, undisturbed)
    }

    fn placed(mut self, scenario: &Scenario, undisturbed: &UndisturbedRun) -> JudgedRun {
        self.columns = match &undisturbed.excerpt {
            Some(excerpt) => undisturbed.columns_of_excerpt(excerpt, self.with_items(scenario)),
            None => undisturbed.columns_of(&self.trace.events),
        };
        self
    }

    pub(crate) fn with_items(&self, scenario: &Scenario) -> ItemRun<'_> {
        ItemRun {
            trace: &self.trace,
            journeys: self.journeys(scenario),
        }
    }

    /// The events at which the player stops: those of the excerpt, without idle polls.
    pub fn played(&self) -> impl DoubleEndedIterator<Item = EventId> {
        // A trace numbers its events with 32 bits.
        let all = 0..self.trace.events.len() as EventId;
        all.filter(|id| is_shown(&self.trace.events[*id as usize]) && self.columns.shows(*id))
    }

    /// Computed at the first call: previews that are never shown do not pay for it.
    pub fn journeys(&self, scenario: &Scenario) -> &Journeys {
        self.journeys
            .get_or_init(|| Rc::new(Journeys::of(scenario, &self.trace)))
    }

    pub fn explainer<'a>(&'a self, scenario: &'a Scenario) -> Explainer<'a> {
        Explainer::new(scenario, &self.trace).with_journeys(self.journeys(scenario))
    }

    /// The explanation of the worst finding, or of a healthy run. Computed at the first call.
    pub fn why(&self, scenario: &Scenario) -> Option<&Explanation> {
        let explain = || Decisive::explanation(&self.explainer(scenario), &self.assessment);
        self.why.get_or_init(explain).as_ref()
    }

    /// Computed at the first call.
    pub fn decisive(&self, scenario: &Scenario) -> &Decisive {
        self.decisive
            .get_or_init(|| Decisive::explained(&self.trace, &self.assessment, self.why(scenario)))
    }

    pub fn verdict(&self) -> Verdict {
        self.assessment.verdict
    }

    /// The broken promises, worst first.
    pub fn findings(&self) -> &[Finding] {
        &self.assessment.findings
    }

    pub fn is_cut(&self) -> bool {
        self.trace.ended == Ended::Bound
    }
}

impl LoadedScenario {
    /// Reads, runs and judges a text.
    ///
    /// # Errors
    /// All errors of the text.
    pub fn of(text: Rc<str>, events_max: u32) -> Result<LoadedScenario, Vec<TextError>> {
        let scenario = Rc::new(load::read(&text)?);
        let faults: Rc<[FaultLine]> = scenario.faults.clone().into();
        let trace = simulation::run(&scenario.program, &bare(&faults), events_max);
        let faultless = (!faults.is_empty()).then(|| simulation::run(&scenario.program, &[], events_max));
        let faultless = faultless.as_ref().unwrap_or(&trace);
        let undisturbed = UndisturbedRun::from(faultless);
        let large = LargeRun::of(&scenario, faultless).map(Rc::new);

        let run = Rc::new(JudgedRun::judged(&scenario, &bare(&faults), trace, &undisturbed));
        let lines = text.lines().map(highlight::line).collect();
        Ok(LoadedScenario {
            text,
            scenario,
            faults,
            run,
            undisturbed: Rc::new(undisturbed),
            large,
            events_max,
            lines,
        })
    }

    pub(crate) fn excerpt(&self) -> Option<&Excerpt> {
        self.undisturbed.excerpt.as_ref()
    }

    /// The items of the excerpt; `None` if the whole run is shown.
    pub fn followed_items(&self) -> Option<Vec<ItemId>> {
        Some(self.excerpt()?.items_in(self.run.journeys(&self.scenario)))
    }

    /// The same run with another excerpt, or whole. `None` if that changes nothing.
    pub(crate) fn with_excerpt(&self, excerpt: Option<&Excerpt>) -> Option<LoadedScenario> {
        let large = self.large.as_ref().filter(|_| self.excerpt() != excerpt)?;
        let undisturbed = match excerpt {
            Some(excerpt) => UndisturbedRun::of_excerpt(excerpt, large.run()),
            None => UndisturbedRun::from(large.run().trace),
        };
        Some(LoadedScenario {
            run: Rc::new((*self.run).clone().placed(&self.scenario, &undisturbed)),
            undisturbed: Rc::new(undisturbed),
            ..self.clone()
        })
    }

    /// The reasons why its verdict is no result yet.
    pub fn draft(&self) -> Option<Draft> {
        Draft::of(&self.text)
    }

    pub(crate) fn title(&self, language: Language) -> Title {
        Title::of(&self.text, &self.scenario, &self.bare_faults(), language)
    }

    /// Reads the text again, because `scenario` keeps its old faults after a drag.
    pub(crate) fn current_scenario(&self) -> Rc<Scenario> {
        load::read(&self.text).map_or_else(|_| self.scenario.clone(), Rc::new)
    }

    pub fn program(&self) -> &Rc<Program> {
        &self.scenario.program
    }

    /// The instance that stops, or whose step the marker is named after.
    pub fn instance_of(&self, marker: MarkerId) -> Option<InstanceId> {
        let process = self.faults.get(marker)?.fault.process()?;
        self.program().instance(&process.service, process.instance)
    }

    pub fn bare_faults(&self) -> Vec<Fault> {
        bare(&self.faults)
    }

    /// The faults with one replaced; `None` leaves it out.
    pub fn faults_with(&self, marker: MarkerId, replacement: Option<Fault>) -> Vec<Fault> {
        let mut faults = self.bare_faults();
        if marker < faults.len() {
            faults.splice(marker..=marker, replacement);
        }
        faults
    }

    /// The same text with one fault line changed, and a run that was made for it.
    pub fn with_fault(&self, marker: MarkerId, fault: &Fault, run: Rc<JudgedRun>) -> Option<LoadedScenario> {
        let line = self.faults.get(marker)?.line;
        let mut faults = self.faults.to_vec();
        faults.get_mut(marker)?.fault = fault.clone();
        let text: Rc<str> = edit::replace(&self.text, line, fault).into();
        let index = (line as usize).checked_sub(1)?;
        let mut lines = self.lines.to_vec();
        *lines.get_mut(index)? = highlight::line(text.lines().nth(index)?);
        if lines.len() != text.lines().count() {
            // The fault line had continuation lines.
            lines = text.lines().map(highlight::line).collect();
        }
        Some(LoadedScenario {
            text,
            lines: lines.into(),
            scenario: self.scenario.clone(),
            faults: faults.into(),
            run,
            undisturbed: self.undisturbed.clone(),
            large: self.large.clone(),
            events_max: self.events_max,
        })
    }
}

/// Bound on the events of a previewed run. One more fault may double a run; a run that grows further is not waited for.
/// A run that was cut itself gets no more room.
pub fn events_max(without_fault: &Trace) -> u32 {
    let events = u32::try_from(without_fault.events.len()).unwrap_or(u32::MAX);
    match without_fault.ended {
        Ended::Bound => events,
        Ended::Rest | Ended::Until => events.saturating_mul(2).saturating_add(EVENTS_AT_ONCE),
    }
}

pub fn bare(faults: &[FaultLine]) -> Vec<Fault> {
    faults.iter().map(|line| line.fault.clone()).collect()
}

/// A poll that finds nothing is not shown.
pub fn is_shown(event: &Event) -> bool {
    !matches!(event.kind, EventKind::Idle { .. })
}
