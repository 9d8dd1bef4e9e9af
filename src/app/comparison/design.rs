//! One of the compared designs: its run under the common faults, its costs, and the results of crashes elsewhere.

use super::crash_sweep::DesignSweep;
use crate::app::core::design_text::{same_design, scenario_id, with_faults_of};
use crate::app::core::scenario::{EVENTS_AT_ONCE, LoadedScenario};
use crate::judge::costs::Costs;
use crate::judge::load::TextError;
use crate::model::program::{Fault, MissingSite};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct ComparedDesign {
    /// As it is in the comparison.
    source: Rc<str>,
    /// With the common faults.
    pub text: Rc<str>,
    /// A text that came with a link may have errors.
    pub loaded: Result<Rc<LoadedScenario>, Rc<[TextError]>>,
    pub costs: Costs,
    /// None: not yet computed.
    pub swept: Option<Rc<DesignSweep>>,
}

impl ComparedDesign {
    pub fn opened(loaded: &Rc<LoadedScenario>, before: &[Rc<ComparedDesign>]) -> ComparedDesign {
        let known = before.iter().find(|design| design.has_sweep_of(loaded));
        let swept = known.and_then(|design| design.swept.clone());
        ComparedDesign {
            source: loaded.text.clone(),
            text: loaded.text.clone(),
            costs: match known {
                Some(design) if design.is_run_of(loaded) => design.costs.clone(),
                _ => Costs::of(&loaded.scenario, &loaded.run.trace),
            },
            swept,
            loaded: Ok(loaded.clone()),
        }
    }

    /// Runs a design with the faults of the open one. An earlier run of the same text is used again.
    pub fn compared(source: &Rc<str>, open: &LoadedScenario, before: &[Rc<ComparedDesign>]) -> Rc<ComparedDesign> {
        let text: Rc<str> = with_faults_of(&open.text, source).into();
        if let Some(known) = before.iter().find(|design| *design.text == *text) {
            return match known.source == *source {
                true => known.clone(),
                false => Rc::new(ComparedDesign {
                    source: source.clone(),
                    ..(**known).clone()
                }),
            };
        }
        let mut design = ComparedDesign {
            source: source.clone(),
            loaded: LoadedScenario::of(text.clone(), EVENTS_AT_ONCE)
                .map(Rc::new)
                .map_err(Rc::from),
            text,
            costs: Costs::default(),
            swept: None,
        };
        if let Ok(loaded) = &design.loaded {
            design.costs = Costs::of(&loaded.scenario, &loaded.run.trace);
            let known = before.iter().find(|design| design.has_sweep_of(loaded));
            design.swept = known.and_then(|known| known.swept.clone());
        }
        Rc::new(design)
    }

    pub fn id(&self) -> &str {
        scenario_id(&self.source)
    }

    pub fn is_of(&self, source: &str) -> bool {
        *self.source == *source
    }

    fn is_run_of(&self, loaded: &LoadedScenario) -> bool {
        self.loaded.as_ref().is_ok_and(|own| Rc::ptr_eq(&own.run, &loaded.run))
    }

    /// The same program under the same faults, crashes aside: then the same crashes have the same results.
    fn has_sweep_of(&self, loaded: &LoadedScenario) -> bool {
        let swept = self.swept.as_ref();
        swept.is_some_and(|swept| swept.is_of(loaded))
            && self
                .loaded
                .as_ref()
                .is_ok_and(|own| same_design(&own.text, &loaded.text))
    }

    pub fn is_unswept(&self) -> bool {
        self.swept.is_none() && self.loaded.is_ok()
    }

    /// The faults that its run does not reach, each with the reason.
    pub fn missing_sites(&self) -> Vec<(Fault, MissingSite)> {
        let Ok(loaded) = &self.loaded else { return Vec::new() };
        let missed = loaded.run.trace.not_reached();
        let faults = missed.filter_map(|index| loaded.faults.get(index));
        faults
            .map(|line| (line.fault.clone(), loaded.program().missing_site(&line.fault)))
            .collect()
    }
}
