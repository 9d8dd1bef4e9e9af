//! All presets with their runs and the result of a crash at each of their crash points.

use crate::base::texts::Language;
use crate::catalog::scenarios::{self, Preset};
use crate::engine::simulation::EVENTS_MAX;
use crate::export::link::{self, SharedScenario, SharedView, page_address};
use crate::export::share::Answer;
use crate::model::program::Fingerprint;

pub struct PresetAnswer {
    pub preset: &'static Preset,
    pub answer: Answer,
    design: Fingerprint,
}

pub struct PresetAnswers(Vec<PresetAnswer>);

impl PresetAnswer {
    fn of(preset: &'static Preset) -> Option<PresetAnswer> {
        let scenario = crate::language::parse(preset.text).ok()?;
        Some(PresetAnswer {
            preset,
            design: Fingerprint::of(&scenario),
            answer: Answer::of_preset(preset, scenario, EVENTS_MAX),
        })
    }

    pub fn title(&self, language: Language) -> String {
        crate::export::title::written(&self.answer.scenario, language)
    }

    /// Address of its page.
    pub fn address(&self, language: Language) -> String {
        page_address(&self.title(language), language)
    }

    /// Fragment that opens exactly this run in the playground.
    pub fn fragment(&self) -> String {
        let shared = SharedScenario {
            text: self.answer.text.clone(),
            view: SharedView::default(),
        };
        link::encode(&shared).unwrap_or_else(|_| self.preset.id.to_owned())
    }

    /// Crash points that hold, and all that were tried.
    pub fn holding(&self) -> (usize, usize) {
        self.answer.sweep.as_ref().map_or((0, 0), |sweep| sweep.holding())
    }

    /// The run keeps its promises, and so does a crash at every crash point.
    pub fn holds(&self) -> bool {
        let (holding, points) = self.holding();
        points > 0 && holding == points && self.answer.assessment.verdict.is_healthy()
    }
}

impl PresetAnswers {
    /// Runs all presets and their crash points: some seconds.
    pub fn compute() -> PresetAnswers {
        PresetAnswers(scenarios::all().iter().filter_map(PresetAnswer::of).collect())
    }

    pub fn iter(&self) -> impl Iterator<Item = &PresetAnswer> {
        self.0.iter()
    }

    pub fn find(&self, id: &str) -> Option<&PresetAnswer> {
        self.iter().find(|preset| preset.preset.id == id)
    }

    /// The other designs that the scenario names.
    pub fn variants<'a>(&'a self, of: &'a PresetAnswer) -> impl Iterator<Item = &'a PresetAnswer> {
        let variants = of.answer.scenario.variants.iter().filter_map(|id| self.find(id));
        variants.filter(|variant| variant.design != of.design)
    }

    /// Other presets with the same design and other faults.
    pub fn same_design<'a>(&'a self, of: &'a PresetAnswer) -> impl Iterator<Item = &'a PresetAnswer> {
        self.iter()
            .filter(|other| other.design == of.design && other.preset.id != of.preset.id)
    }

    /// The first variant that holds; without one, that with the largest share of crash points that hold, if it is larger.
    pub fn better<'a>(&'a self, than: &'a PresetAnswer) -> Option<&'a PresetAnswer> {
        let variants = than.answer.scenario.variants.iter().filter_map(|id| self.find(id));
        let mut best = than;
        for variant in variants {
            if variant.holds() {
                return Some(variant);
            }
            let ((holding, points), (best_holding, best_points)) = (variant.holding(), best.holding());
            if holding * best_points > best_holding * points {
                best = variant;
            }
        }
        (best.preset.id != than.preset.id).then_some(best)
    }
}
