//! The events of a run that its diagram is about. They are those that the page shows when the link of the run opens.

use crate::base::fact::EventId;
use crate::base::texts::{self, Language};
use crate::engine::simulation::Trace;
use crate::judge::excerpt::{Excerpt, ItemRun};
use crate::judge::journey::Journeys;
use crate::judge::story::Decisive;
use crate::judge::verdict::assess;
use crate::judge::why::Explainer;
use crate::model::program::Scenario;

pub(super) struct RunFocus {
    /// For each event whether it is in the excerpt; empty for a run that fits.
    shown: Vec<bool>,
    /// The cause and the breaking step.
    decisive: Vec<EventId>,
    /// The breaking step, and the verdict that stands below it.
    breach: Option<(EventId, String)>,
    note: Option<String>,
}

impl RunFocus {
    pub fn of(scenario: &Scenario, trace: &Trace, language: Language) -> RunFocus {
        let assessment = assess(scenario, trace.faults(), &trace.last, trace.ended);
        let journeys = &Journeys::of(scenario, trace);
        let why = Decisive::explanation(&Explainer::new(scenario, trace).with_journeys(journeys), &assessment);
        let Decisive { cause, breach, .. } = Decisive::explained(trace, &assessment, why.as_ref());
        let mut focus = RunFocus {
            shown: Vec::new(),
            decisive: cause.into_iter().chain(breach).collect(),
            breach: breach.zip(
                assessment
                    .verdict
                    .kind()
                    .map(|_| format!("✗ {}", assessment.verdict.word(language))),
            ),
            note: None,
        };

        let run = ItemRun { trace, journeys };
        if let Some(excerpt) = Excerpt::of_result(scenario, run, &assessment, why.as_ref()) {
            let followed = excerpt.items_in(journeys);
            let names = Vec::from_iter(followed.iter().map(|item| journeys.name(*item, language))).join(", ");
            let has_others = !followed.is_empty() && followed.len() < journeys.items().len();
            focus.note = has_others.then(|| texts::mermaid_only_item(language, &names));
            // A crash can keep the followed item from coming about.
            if !followed.is_empty() {
                focus.shown = excerpt.shown_in(run);
            }
        }
        focus
    }

    pub fn shows(&self, event: EventId) -> bool {
        self.shown.get(event as usize).copied().unwrap_or(true)
    }

    pub fn is_decisive(&self, event: EventId) -> bool {
        self.decisive.contains(&event)
    }

    /// "✗ Duplicate", if this is the step that breaks a promise.
    pub fn verdict_at(&self, event: EventId) -> Option<String> {
        let (_, verdict) = self.breach.as_ref().filter(|(breach, _)| *breach == event)?;
        Some(verdict.clone())
    }

    /// Says which item is followed, if others are left out.
    pub fn note(self) -> Option<String> {
        self.note
    }
}
