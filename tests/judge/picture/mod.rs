//! The journeys of items, the story of a run, and the system picture.

use crate::support::{self, sample};

mod journeys;
mod names;
mod scenes;
mod sentences;

use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::{Trace, run};
use crashpoint::export::picture::PicturedRun;
use crashpoint::judge::journey::Journeys;
use crashpoint::judge::story::Story;
use crashpoint::judge::verdict::{Assessment, assess};
use crashpoint::model::program::{Fault, Scenario};

struct Run {
    scenario: Scenario,
    faults: Vec<Fault>,
    trace: Trace,
    assessment: Assessment,
    journeys: Journeys,
}

impl Run {
    fn under(scenario: Scenario, faults: Vec<Fault>) -> Run {
        let trace = run(&scenario.program, &faults, 20_000);
        Run {
            assessment: assess(&scenario, &faults, &trace.last, trace.ended),
            journeys: Journeys::of(&scenario, &trace),
            scenario,
            faults,
            trace,
        }
    }

    fn of(text: &str) -> Run {
        let scenario = support::read(text);
        let faults = support::faults(&scenario);
        Run::under(scenario, faults)
    }

    fn preset(id: &str) -> Run {
        Run::of(crashpoint::catalog::scenarios::find(id).expect("a preset").text)
    }

    fn presets() -> impl Iterator<Item = (&'static str, Run)> {
        sample::presets()
            .into_iter()
            .map(|preset| (preset.id, Run::of(preset.text)))
    }

    fn story(&self, language: Language) -> Story<'_> {
        Story::new(&self.trace, &self.journeys, &self.faults, language)
    }

    fn pictured(&self, language: Language) -> PicturedRun<'_> {
        PicturedRun::new(
            (&self.scenario, &self.faults),
            (&self.trace, &self.assessment),
            &self.journeys,
            language,
        )
    }

    fn sentences(&self, language: Language) -> Vec<String> {
        let events = 0..self.trace.events.len() as u32;
        events
            .map(|event| self.story(language).sentence(event).to_string())
            .collect()
    }

    /// The first event whose English sentence has these words.
    fn event(&self, words: &str) -> u32 {
        let sentences = self.sentences(Language::En);
        let found = sentences.iter().position(|sentence| sentence.contains(words));
        found.unwrap_or_else(|| panic!("no sentence has {words:?}: {sentences:#?}")) as u32
    }
}
