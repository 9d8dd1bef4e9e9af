//! Checks the scenario of a seed, and counts what the scenarios have shown.

use super::failure::{Failure, caught, property};
use super::grammar::Grammar;
use super::properties::{self, Run};
use super::scenario;
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::trace::{EventKind, StepOutcome};
use crashpoint::judge::load;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// Failures of one property that are printed with their text.
const PRINTED_MAX: usize = 3;

/// Least number of different features with this first word.
const VARIETY: [(&str, usize); 6] = [
    ("compared", 2),
    ("error", 3),
    ("event", 15),
    ("like", 7),
    ("struck", 8),
    ("verdict", 6),
];

#[derive(Default)]
pub struct Summary {
    pub scenarios: u64,
    /// Seeds by the property that failed.
    pub failed: BTreeMap<String, Vec<u64>>,
    /// Texts by the error that kept them from loading.
    refused: BTreeMap<String, u64>,
    /// Scenarios by a feature of their run.
    features: BTreeMap<String, u64>,
}

impl Summary {
    pub fn add(&mut self, grammar: &Grammar, seed: u64) {
        self.scenarios += 1;
        let mut text = String::new();
        let checked = caught(|| {
            scenario::write(grammar, seed, &mut text);
            load::read(&text).map(|_| properties::check(&text, seed))
        });
        match checked {
            Ok(Ok((run, compared))) => {
                let mut features = features(&run);
                let products = text.lines().filter_map(|line| line.strip_prefix("broker mq "));
                features.extend(products.map(String::from));
                features.extend((compared.counterexamples > 0).then(|| "compared counterexample".to_owned()));
                features.extend((compared.duplicates > 0).then(|| "compared duplicate".to_owned()));
                for feature in features {
                    *self.features.entry(feature).or_default() += 1;
                }
            }
            Ok(Err(errors)) => *self.refused.entry(errors[0].text(Language::En)).or_default() += 1,
            Err(message) => self.add_failure(Failure { seed, text, message }),
        }
    }

    fn add_failure(&mut self, mut failure: Failure) {
        let seeds = self.failed.entry(property(&failure.message)).or_default();
        seeds.push(failure.seed);
        if seeds.len() <= PRINTED_MAX {
            if std::env::var_os("GENERATED_SHRINK").is_some() {
                failure.shrink();
            }
            println!("{failure}");
        }
    }

    /// Without this the test would pass on texts that do not load, or in which nothing happens.
    pub fn assert_variety(&self) {
        let refused: u64 = self.refused.values().sum();
        assert!(refused * 20 <= self.scenarios, "{refused} texts do not load");
        for (word, least) in VARIETY {
            let count = self.features.keys().filter(|name| name.starts_with(word)).count();
            assert!(count >= least, "only {count} features begin with `{word}`");
        }
        let ended = self.features.get("ended rest").copied().unwrap_or(0);
        assert!(ended * 2 > self.scenarios, "only {ended} runs come to rest");
    }
}

fn features(run: &Run) -> BTreeSet<String> {
    let trace = &run.trace;
    let mut features = BTreeSet::from([
        format!("verdict {}", run.assessment.verdict.name()),
        format!("ended {}", trace.ended.name()),
    ]);
    let struck = trace.faults().iter().zip(&trace.struck);
    features.extend(struck.filter_map(|(fault, event)| event.map(|_| format!("struck {}", fault.kind().name()))));
    features.extend(trace.events.iter().map(|event| event_feature(&event.kind)));
    features
}

fn event_feature(kind: &EventKind) -> String {
    match kind {
        EventKind::Step {
            outcome: StepOutcome::Failed(failure),
            ..
        } => format!("error {:?}", failure.class),
        _ => format!("event {}", format!("{kind:?}").split(' ').next().unwrap_or_default()),
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (feature, count) in &self.features {
            writeln!(f, "{count:>8} {feature}")?;
        }
        for (error, count) in &self.refused {
            writeln!(f, "{count:>8} not loaded: {error}")?;
        }
        for (property, seeds) in &self.failed {
            writeln!(f, "{:>8} FAILED: {property}", seeds.len())?;
        }
        write!(f, "{:>8} scenarios", self.scenarios)
    }
}
