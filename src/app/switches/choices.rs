//! The outcome of each choice of a switch: the design that it gives, with one crash at each crash point.

use crate::app::core::design_text::same_design;
use crate::app::core::scenario::LoadedScenario;
use crate::app::core::slices::SLICE;
use crate::base::value::Name;
use crate::change::edits::switches::{self, Switch};
use crate::judge::load;
use crate::model::program::{Fault, FindingKind, Scenario};
use crate::search::{CheckStage, CrashSweep, DesignResult, KeptChecks, StagedCheck, kept_in_sweeps};
use std::rc::Rc;

/// A switch as it is found in one text. That of the row may be from a text with other fault lines.
#[derive(Debug)]
pub struct SwitchInText {
    text: Rc<str>,
    scenario: Scenario,
    switch: Switch,
}

impl SwitchInText {
    pub fn find(text: &Rc<str>, key: &str) -> Option<SwitchInText> {
        let scenario = load::read(text).ok()?;
        let switch = switches::find(&switches::switches(text, &scenario), key)?.clone();
        Some(SwitchInText {
            text: text.clone(),
            scenario,
            switch,
        })
    }

    pub(crate) fn apply(&self, choice: &str) -> Option<String> {
        self.switch.apply(&self.text, &self.scenario, choice)
    }
}

#[derive(Clone, Debug)]
pub(crate) enum ChoiceOutcome {
    /// The edit gives no valid text.
    Impossible,
    TooLarge,
    /// With the service and the harm of each crash point that breaks a promise.
    Swept(Rc<DesignResult>, Vec<(Name, FindingKind)>),
}

#[derive(Clone, Debug)]
pub struct Choices {
    /// The switch of the row.
    pub switch: Switch,
    text: Rc<str>,
    kept: Vec<Fault>,
    found: Option<Rc<SwitchInText>>,
    /// Those of the first choices.
    pub(crate) outcomes: Vec<ChoiceOutcome>,
    check: Option<StagedCheck>,
}

impl Choices {
    pub fn new(switch: &Switch, loaded: &LoadedScenario) -> Choices {
        Choices {
            switch: switch.clone(),
            text: loaded.text.clone(),
            kept: kept_in_sweeps(&loaded.bare_faults()),
            found: None,
            outcomes: Vec::new(),
            check: None,
        }
    }

    /// Moving a crash changes no outcome.
    pub fn is_of(&self, loaded: &LoadedScenario) -> bool {
        same_design(&self.text, &loaded.text) && self.kept == kept_in_sweeps(&loaded.bare_faults())
    }

    pub fn is_pending(&self) -> bool {
        self.outcomes.len() < self.switch.choices().len()
    }

    /// Computes one slice.
    pub fn advance(&mut self, checks: &KeptChecks) {
        let Some(job) = self.check.take() else {
            self.check = self.begin_check(checks);
            return self
                .outcomes
                .extend(self.check.is_none().then_some(ChoiceOutcome::Impossible));
        };
        if !job.advance(CheckStage::Whole, SLICE) {
            self.check = Some(job);
            return;
        }
        let check = job.whole();
        self.outcomes.push(match check.decided_sweep() {
            Some(sweep) => ChoiceOutcome::Swept(Rc::new(check.result()), harms(sweep)),
            None => ChoiceOutcome::TooLarge,
        });
    }

    fn begin_check(&mut self, checks: &KeptChecks) -> Option<StagedCheck> {
        if self.found.is_none() {
            self.found = SwitchInText::find(&self.text, &self.switch.key()).map(Rc::new);
        }
        let choice = self.switch.choices().get(self.outcomes.len())?;
        let text = self.found.as_ref()?.apply(choice.name())?;
        let scenario = Rc::new(load::read(&text).ok()?);
        Some(checks.of(&text, &scenario, &scenario.bare_faults()))
    }
}

/// Empty if the design fails without any crash: no service is to blame then.
fn harms(sweep: &CrashSweep) -> Vec<(Name, FindingKind)> {
    let points = sweep.points.iter().filter(|_| sweep.without.is_healthy());
    points
        .filter_map(|swept| Some((swept.point.step.service.clone(), swept.verdict?.kind()?)))
        .collect()
}
