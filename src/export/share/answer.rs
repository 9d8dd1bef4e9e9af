//! The run to show, its verdict, and the result of a crash at each crash point.

use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::engine::simulation::{Trace, run};
use crate::export::title::{self, Title};
use crate::judge::describe;
use crate::judge::load;
use crate::judge::story::Decisive;
use crate::judge::verdict::{self, Assessment, Finding, Verdict};
use crate::judge::why;
use crate::language::edit;
use crate::language::{parse_if_valid, without_secrets};
use crate::model::draft::Draft;
use crate::model::program::{Fault, Point, RESTART_DEFAULT, Scenario};
use crate::search::{CheckLimits, CheckOptions, CrashSweep, DesignCheck, Doubt, kept_in_sweeps};
use crate::search::{failed_trial, reservation, with_trials};
use std::rc::Rc;

/// Work of all crashes, in the units of [`CrashSweep::advance`]: some seconds.
pub const WORK_MAX: u64 = crate::base::limits::SHARE_WORK;

/// Everything that a comment or a picture says.
pub struct Answer {
    /// The text of the run shown.
    pub text: String,
    pub scenario: Rc<Scenario>,
    pub trace: Trace,
    pub assessment: Assessment,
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
        let sweep = whole_check(text, &scenario, events_max).finish().into_sweep();
        let answer = Answer::judged(text.to_owned(), scenario, events_max);
        Answer { sweep, ..answer }.with_some_crash(events_max)
    }

    /// As [`Answer::of`]. The search for doubts is left out where the catalog knows that it finds none.
    pub(crate) fn of_preset(preset: &crate::catalog::scenarios::Preset, scenario: Scenario, events_max: u32) -> Answer {
        if crate::catalog::scenarios::has_doubt(preset.id) {
            return Answer::of(preset.text, scenario, events_max);
        }
        let scenario = Rc::new(scenario);
        let sweep = check(&scenario, events_max).with_assumptions().finish().into_sweep();
        let answer = Answer::judged(preset.text.to_owned(), scenario, events_max);
        Answer { sweep, ..answer }.with_some_crash(events_max)
    }

    pub(crate) fn doubts(&self) -> &[Doubt] {
        self.sweep.as_ref().map_or(&[], |sweep| &sweep.doubts)
    }

    /// "Holds only if bank drops repeats by key (order_id).", beside a healthy run; mostly empty.
    pub(super) fn conditions(&self, language: Language) -> String {
        let sweep = self.sweep.as_ref().filter(|_| self.assessment.verdict.is_healthy());
        sweep.map_or_else(String::new, |sweep| sweep.conditions.get(language).replace('`', ""))
    }

    /// True if the colour and the symbol of its verdict would promise too much.
    pub(super) fn is_reserved(&self) -> bool {
        self.draft().is_some()
            || self.assessment.verdict.is_healthy() && (self.is_unproven() || !self.doubts().is_empty())
    }

    fn is_unproven(&self) -> bool {
        self.sweep
            .as_ref()
            .is_none_or(|sweep| sweep.proves_little || !with_trials(sweep.verdict(), &sweep.doubts).is_healthy())
    }

    /// Adds the worst crash to a text that has no crash or pause of its own.
    pub(super) fn with_some_crash(self, events_max: u32) -> Answer {
        let faults = self.faults();
        match kept_in_sweeps(&faults).len() < faults.len() {
            true => self,
            false => self.with_breaking_crash(events_max),
        }
    }

    /// The smallest run that breaks a promise: if this one breaks none but a single crash would, the worst such crash takes the
    /// place of the text's crashes and pauses. If only another trial breaks one, that is the run.
    pub fn with_breaking_crash(self, events_max: u32) -> Answer {
        let is_broken = matches!(self.assessment.verdict, Verdict::Broken(_));
        let crashed = self.worst_point().map(|point| with_only_crash(&self.text, Some(point)));
        let breaking = crashed.or_else(|| failed_trial(self.doubts())?.text.clone());
        let crashed = breaking.filter(|_| !is_broken).and_then(|text| {
            let scenario = load::read(&text).ok()?;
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

    /// The trial that fails, if this is its run.
    fn shown_trial(&self) -> Option<&Doubt> {
        failed_trial(self.doubts()).filter(|trial| trial.text.as_ref() == Some(&self.text))
    }

    fn worst_point(&self) -> Option<&Point> {
        Some(&self.sweep.as_ref()?.worst_point()?.point)
    }

    /// The assumed settings, and the parts that the simulation leaves out. These are quoted, so they come from the shared text.
    pub(super) fn remarks(&self, language: Language) -> Vec<String> {
        let shared = parse_if_valid(&without_secrets(&self.text));
        let remarks = shared.map(|scenario| describe::product_remarks(&scenario, self.trace.ended_at, language));
        remarks.unwrap_or_default()
    }

    pub(super) fn judged(text: String, scenario: Rc<Scenario>, events_max: u32) -> Answer {
        let faults = scenario.bare_faults();
        let trace = run(&scenario.program, &faults, events_max);
        Answer {
            text,
            assessment: verdict::assess(&scenario, &faults, &trace.last, trace.ended),
            scenario,
            trace,
            sweep: None,
        }
    }

    /// True if this run, a crash at one of the crash points, or another trial breaks a promise.
    pub fn can_break(&self) -> bool {
        matches!(self.assessment.verdict, Verdict::Broken(_))
            || self.worst_point().is_some()
            || failed_trial(self.doubts()).is_some()
    }

    pub fn faults(&self) -> Vec<Fault> {
        self.scenario.bare_faults()
    }

    /// The reasons why the verdict is no result yet.
    pub fn draft(&self) -> Option<Draft> {
        Draft::of(&self.text)
    }

    /// "Lost", "Draft · Lost", "At risk", or "Healthy (with a doubt)".
    pub(super) fn word(&self, language: Language) -> String {
        let word = self.assessment.verdict.word(language);
        match self.draft() {
            Some(_) => format!("{} · {word}", Draft::word(language)),
            None if self.is_reserved() && self.can_break() && self.scenario.faults.is_empty() => {
                texts::at_risk(language).to_owned()
            }
            None if self.is_reserved() && self.is_unproven() => {
                format!("{word} ({})", texts::share_this_run_only(language))
            }
            None if self.is_reserved() => format!("{word} ({})", texts::design_doubts(language, &self.doubts().len())),
            None => word.to_owned(),
        }
    }

    /// Returns a text with the sentences of a draft, and with the doubts, behind it.
    pub(crate) fn with_reservations(&self, text: String, language: Language) -> String {
        let draft = self.draft().map_or_else(Vec::new, |draft| draft.sentences(language));
        let doubts = self
            .doubts()
            .iter()
            .map(|doubt| match self.shown_trial() == Some(doubt) {
                true => texts::share_trial_shown(language, &doubt.condition(language)),
                false => doubt.sentence(language).to_owned(),
            });
        let doubts = doubts.map(|sentence| sentence.replace('`', ""));
        draft
            .into_iter()
            .chain(doubts)
            .fold(text, |text, more| format!("{text} {more}"))
    }

    pub fn title(&self, language: Language) -> String {
        Title::of(&self.text, &self.scenario, &self.faults(), language).line(language)
    }

    /// Description of the scenario, in one or two sentences; may be empty.
    pub fn about(&self, language: Language) -> String {
        texts::translation(&self.scenario.about, language.code())
            .map(|about| &**about)
            .unwrap_or_default()
            .to_owned()
    }

    pub fn sentence(&self, language: Language) -> String {
        let sentence = self.assessment.sentence(&self.scenario, &self.faults(), language);
        match self.can_break() {
            true => verdict::beside_failure(&sentence, language),
            false => sentence,
        }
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
        let why = Decisive::explanation(&why::Explainer::new(&self.scenario, &self.trace), &self.assessment);
        why.map_or_else(String::new, |why| why.conclusion(&self.scenario.program, language))
    }

    /// "Shop and Relay": the services that crashed at the crash points.
    pub fn crashed_services(&self, language: Language) -> String {
        let points = self.sweep.iter().flat_map(|sweep| &sweep.points);
        let mut services: Vec<&str> = points.map(|swept| &*swept.point.step.service).collect();
        services.sort_shared();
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
        let trial = failed_trial(&sweep.doubts).and_then(|_| reservation(&sweep.doubts, language));
        format!("{}.", [vec![hold], broken, Vec::from_iter(trial)].concat().join(", "))
    }

    /// Names the faults that strike beside each crash of the sweep, if there are any.
    pub fn kept_faults(&self, language: Language) -> Option<String> {
        let of_trial = self.shown_trial().and_then(|trial| trial.fault.as_ref());
        let mut kept = kept_in_sweeps(&self.faults());
        kept.retain(|fault| Some(fault) != of_trial);
        let said: Vec<String> = kept
            .iter()
            .map(|fault| describe::fault(fault, &self.scenario.program, language))
            .collect();
        (!said.is_empty()).then(|| texts::share_faults_kept(language, &said.join("; ")))
    }
}

impl HoldingDesign {
    /// The design, if it has crash points and holds at all of them.
    pub(super) fn checked(scenario: &Scenario, check: &DesignCheck, language: Language) -> Option<HoldingDesign> {
        let points = check.count().filter(|_| check.result().verdict.is_healthy())?.points;
        (points > 0).then(|| HoldingDesign::new(scenario, points, language))
    }

    pub fn new(scenario: &Scenario, points: usize, language: Language) -> HoldingDesign {
        HoldingDesign {
            title: title::written(scenario, language),
            points,
        }
    }
}

fn limits(events_max: u32) -> CheckLimits {
    CheckLimits {
        work_max: WORK_MAX,
        ..CheckLimits::events(events_max)
    }
}

/// Begins the sweep of a design under its own faults.
pub(super) fn check(scenario: &Rc<Scenario>, events_max: u32) -> DesignCheck {
    DesignCheck::new(scenario, &scenario.bare_faults(), limits(events_max))
}

/// The same with its assumptions and doubts.
pub(super) fn whole_check(text: &str, scenario: &Rc<Scenario>, events_max: u32) -> DesignCheck {
    DesignCheck::of(
        text,
        scenario,
        CheckOptions::crashes(&scenario.bare_faults()),
        limits(events_max),
    )
}

/// The text of one run of a sweep: a crash at this point, or none, takes the place of its crashes and pauses.
pub fn with_only_crash(text: &str, point: Option<&Point>) -> String {
    let crash = point.map(|point| Fault::Crash(point.clone(), Some(RESTART_DEFAULT)));
    edit::with_only_crash(text, crash.as_ref())
}

/// Returns the title of a scenario text, with "Draft: " in front if it is one.
pub(crate) fn flagged_title(title: &str, text: &str, language: Language) -> String {
    Draft::of(text).map_or_else(|| title.to_owned(), |_| texts::title_of_draft(language, &title))
}
