//! The run to show, its verdict, and the result of a crash at each crash point.

use crate::columns::{TimelineColumns, UndisturbedRun};
use crate::describe;
use crate::language::edit;
use crate::program::{Fault, Point, RESTART_DEFAULT, Scenario};
use crate::search::{CrashSweep, SweptPoint, kept_in_sweeps};
use crate::simulation::trace::Ended;
use crate::simulation::{Trace, run};
use crate::sorting::Sorting;
use crate::text_error;
use crate::texts::{self, Language};
use crate::verdict::{self, Assessment, Finding, Verdict};
use std::rc::Rc;

/// Work of all crashes, in the units of [`CrashSweep::advance`]: some seconds.
pub const WORK_MAX: u64 = 100_000_000;

/// Everything that a comment or a picture says.
pub struct Answer {
    /// The text of the run shown.
    pub text: String,
    pub scenario: Rc<Scenario>,
    pub trace: Trace,
    pub assessment: Assessment,
    /// The run without faults.
    pub undisturbed: Rc<UndisturbedRun>,
    pub columns: TimelineColumns,
    /// One crash at each crash point; `None` if that would take too long.
    pub sweep: Option<CrashSweep>,
}

/// Another design of the same problem that holds at every crash point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HoldingDesign {
    pub title: String,
    pub points: usize,
}

impl Answer {
    /// Runs a scenario as written. If it has no crash of its own and holds, the worst crash is added: a design is judged by what a
    /// crash does to it.
    pub fn of(text: &str, scenario: Scenario, events_max: u32) -> Answer {
        let scenario = Rc::new(scenario);
        let faults = faults(&scenario);
        let sweep = swept(&scenario, &faults, events_max);
        let answer = Answer::judged(text.to_owned(), scenario, events_max);
        let has_own = kept_in_sweeps(&faults).len() < faults.len();
        let answer = Answer { sweep, ..answer };
        match has_own {
            true => answer,
            false => answer.with_breaking_crash(events_max),
        }
    }

    /// The smallest run that breaks a promise: if this one breaks none but a single crash would, the worst such crash takes the
    /// place of the text's crashes and pauses.
    pub fn with_breaking_crash(self, events_max: u32) -> Answer {
        let is_broken = matches!(self.assessment.verdict, Verdict::Broken(_));
        let worst = self.sweep.as_ref().filter(|_| !is_broken).and_then(worst_point);
        let crashed = worst.and_then(|point| {
            let crash = Fault::Crash(point, Some(RESTART_DEFAULT));
            let own = self.scenario.faults.iter();
            let mut own = own.filter(|line| line.fault.kind().is_replaced_in_sweeps());
            // In the same line the link stays short.
            let text = match own.next() {
                Some(first) => {
                    let text = own
                        .rev()
                        .fold(self.text.clone(), |text, line| edit::remove(&text, line.line));
                    edit::replace(&text, first.line, &crash)
                }
                None => edit::insert(&self.text, &crash).0,
            };
            let scenario = text_error::read(&text).ok()?;
            Some(Answer::judged(text, Rc::new(scenario), events_max))
        });
        match crashed {
            Some(crashed) => Answer {
                sweep: self.sweep,
                ..crashed
            },
            None => self,
        }
    }

    fn judged(text: String, scenario: Rc<Scenario>, events_max: u32) -> Answer {
        let faults = faults(&scenario);
        let trace = run(&scenario.program, &faults, events_max);
        let undisturbed = UndisturbedRun::of(&scenario.program, events_max);
        Answer {
            text,
            assessment: verdict::assess(&scenario, &faults, &trace.last, trace.ended),
            columns: undisturbed.columns_of(&trace.events),
            undisturbed: Rc::new(undisturbed),
            scenario,
            trace,
            sweep: None,
        }
    }

    /// True if this run, or a crash at one of the crash points, breaks a promise.
    pub fn can_break(&self) -> bool {
        matches!(self.assessment.verdict, Verdict::Broken(_)) || self.sweep.as_ref().and_then(worst_point).is_some()
    }

    pub fn faults(&self) -> Vec<Fault> {
        faults(&self.scenario)
    }

    pub fn title(&self, language: Language) -> String {
        title(&self.scenario, language)
    }

    /// Description of the scenario, in one or two sentences; may be empty.
    pub fn about(&self, language: Language) -> String {
        texts::translation(&self.scenario.about, language.code())
            .map(|about| &**about)
            .unwrap_or_default()
            .to_owned()
    }

    pub fn sentence(&self, language: Language) -> String {
        self.assessment.sentence(&self.scenario, &self.faults(), language)
    }

    /// "1 order → 0 events"; empty if the promises count nothing.
    pub fn numbers(&self, language: Language) -> String {
        let numbers = self.assessment.numbers(&self.scenario, language);
        numbers.trim_end_matches('.').to_owned()
    }

    /// "Shop crashes after commit."; empty without faults.
    pub fn fault_sentence(&self, language: Language) -> String {
        let said = self.faults().into_iter();
        let said = said.map(|fault| format!("{}.", describe::fault(&fault, &self.scenario.program, language)));
        said.collect::<Vec<_>>().join(" ")
    }

    /// Why the worst promise is broken, or why the run survives its faults; empty if the run does not show it.
    pub fn why(&self, language: Language) -> String {
        if self.assessment.verdict.is_healthy() {
            return verdict::why_healthy(&self.trace).conclusion(&self.scenario.program, language);
        }
        let worst = self.assessment.findings.first();
        worst.map_or_else(String::new, |finding| {
            verdict::why(finding, &self.scenario, &self.trace).conclusion(&self.scenario.program, language)
        })
    }

    /// "Shop and Relay": the services that crashed at the crash points.
    pub fn crashed_services(&self, language: Language) -> String {
        let points = self.sweep.iter().flat_map(|sweep| &sweep.points);
        let mut services: Vec<&str> = points.map(|swept| &*swept.point.step.service).collect();
        services.arrange();
        services.dedup();
        let last = services.pop().unwrap_or_default();
        match services.is_empty() {
            true => last.to_owned(),
            false => texts::list_and(language, &services.join(", "), &last),
        }
    }

    /// "4 of 5 crash points hold, 1 loses order 1001."; empty if they were not tried.
    pub fn crash_points(&self, language: Language) -> String {
        let Some(sweep) = self.sweep.as_ref().filter(|sweep| !sweep.points.is_empty()) else {
            return String::new();
        };
        let (holding, points) = sweep.holding();
        let worst: Vec<&Finding> = sweep.points.iter().filter_map(|swept| swept.worst.as_deref()).collect();
        let broken = verdict::broken_points(&worst, &self.scenario.program, language);
        let hold = texts::crash_points_hold(language, &holding, &points);
        format!("{}.", [vec![hold], broken].concat().join(", "))
    }

    /// Names the faults that strike beside each crash of the sweep, if there are any.
    pub fn kept_faults(&self, language: Language) -> Option<String> {
        let kept = crate::search::kept_in_sweeps(&self.faults());
        let said: Vec<String> = kept
            .iter()
            .map(|fault| describe::fault(fault, &self.scenario.program, language))
            .collect();
        (!said.is_empty()).then(|| texts::share_faults_kept(language, &said.join("; ")))
    }
}

impl HoldingDesign {
    /// The first of these designs that holds at every crash point.
    pub fn first(designs: &[Rc<Scenario>], events_max: u32, language: Language) -> Option<HoldingDesign> {
        designs.iter().find_map(|scenario| {
            let sweep = swept(scenario, &faults(scenario), events_max)?;
            let (holding, points) = sweep.holding();
            (points > 0 && holding == points).then(|| HoldingDesign::new(scenario, points, language))
        })
    }

    pub fn new(scenario: &Scenario, points: usize, language: Language) -> HoldingDesign {
        HoldingDesign {
            title: title(scenario, language),
            points,
        }
    }
}

fn faults(scenario: &Scenario) -> Vec<Fault> {
    scenario.faults.iter().map(|line| line.fault.clone()).collect()
}

fn swept(scenario: &Rc<Scenario>, faults: &[Fault], events_max: u32) -> Option<CrashSweep> {
    let mut sweep = CrashSweep::new(scenario, faults, events_max);
    // A run without an end has crash points without an end.
    (sweep.ended != Ended::Bound && sweep.advance(WORK_MAX)).then_some(sweep)
}

/// The first of the worst crash points, if any breaks a promise.
fn worst_point(sweep: &CrashSweep) -> Option<Point> {
    let is_broken = |swept: &&SweptPoint| matches!(swept.verdict, Some(Verdict::Broken(_)));
    let broken = sweep.points.iter().filter(is_broken);
    broken
        .min_by_key(|swept| swept.verdict)
        .map(|swept| swept.point.clone())
}

/// The title; without any, the id.
fn title(scenario: &Scenario, language: Language) -> String {
    let title = texts::translation(&scenario.title, language.code());
    title.map_or_else(|| scenario.id.to_string(), |title| title.to_string())
}
