//! The presets as the picker shows them, each read once.

use crate::app::core::design_text::{same_design, scenario_id};
use crate::app::core::values::Opening;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::catalog::challenges;
use crate::catalog::scenarios::{self, Preset};
use crate::judge::describe;
use crate::judge::verdict::Verdict;
use crate::model::program::FaultKind;
use crate::model::program::{FindingKind, Scenario, SentencePart};
use std::cell::OnceCell;
use std::rc::Rc;

pub const FIRST: &str = "O1";

/// One preset. Its text is parsed when its summary is needed: there are hundreds, and a page that opens shows few.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PresetListing {
    pub preset: &'static Preset,
    summary: OnceCell<PresetSummary>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PresetSummary {
    pub title: Vec<(Name, Rc<str>)>,
    pub about: Vec<(Name, Rc<str>)>,
    /// Its system and its pattern, as far as the scenario names them.
    pub kind: Vec<Rc<str>>,
    pub facets: Facets,
    /// The kinds of faults in its text, each once.
    pub faults: Vec<FaultKind>,
    /// The findings of its `expect` line; empty if it expects a healthy run.
    pub findings: Vec<FindingKind>,
    /// The sentences for these findings, in all languages: "Order is saved, but its event was never sent."
    pub symptoms: String,
    /// The ids in its program: "n-9921 4711".
    pub items: String,
}

/// Values by which the picker filters.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Facets {
    pub pattern: Option<Rc<str>>,
    /// The software that the scenario is about, and the products of its brokers.
    pub systems: Vec<Rc<str>>,
}

impl PresetListing {
    /// Empty for a text with errors; a test reads them all.
    pub fn summary(&self) -> &PresetSummary {
        self.summary.get_or_init(|| PresetSummary::of(self.preset.text))
    }
}

impl PresetSummary {
    /// Empty for a text with errors.
    pub fn of(text: &str) -> PresetSummary {
        crate::language::parse(text).map_or_else(
            |_| PresetSummary::default(),
            |scenario| PresetSummary::from_scenario(scenario, text),
        )
    }

    /// Reads only the first block, with title and description: the rest may have errors.
    pub fn of_head(text: &str) -> PresetSummary {
        let mut breaks = text.match_indices('\n').map(|(at, _)| at);
        let end = breaks.find(|at| !text[at + 1..].starts_with(' '));
        PresetSummary::of(&text[..end.unwrap_or(text.len())])
    }

    fn from_scenario(scenario: Scenario, text: &str) -> PresetSummary {
        let mut faults: Vec<FaultKind> = scenario.faults.iter().map(|line| line.fault.kind()).collect();
        faults.sort_shared();
        faults.dedup();
        let findings: Vec<FindingKind> = scenario.expected.iter().map(|expected| expected.kind).collect();
        PresetSummary {
            kind: kind_names(&scenario),
            symptoms: symptoms(&scenario, &findings),
            items: items(text),
            facets: Facets {
                pattern: scenario.pattern.clone(),
                systems: systems(&scenario),
            },
            faults,
            findings,
            title: scenario.title,
            about: scenario.about,
        }
    }
}

pub fn all() -> Rc<[PresetListing]> {
    let entry = |preset: &'static Preset| PresetListing {
        preset,
        summary: OnceCell::new(),
    };
    scenarios::all().iter().map(entry).collect()
}

fn systems(scenario: &Scenario) -> Vec<Rc<str>> {
    let products = scenario.program.brokers.iter().filter_map(|broker| broker.product);
    scenario
        .system
        .iter()
        .cloned()
        .chain(products.map(|product| product.title.into()))
        .collect()
}

fn symptoms(scenario: &Scenario, findings: &[FindingKind]) -> String {
    let sentences = scenario.promises.iter().flat_map(|promise| &promise.sentences);
    let expected = sentences.filter(|sentence| sentence.kind.is_some_and(|kind| findings.contains(&kind)));
    let texts = expected.flat_map(|sentence| &sentence.parts).map(|part| match part {
        SentencePart::Text(text) => &**text,
        SentencePart::Value(_) => "",
    });
    texts.collect::<Vec<_>>().join(" ")
}

/// Returns the words of a program that are ids or their beginnings: `n-9921`, `1003`, `evt-`.
fn items(text: &str) -> String {
    let program = text.lines().filter(|line| !line.contains('"'));
    let words = program.flat_map(|line| line.split(|sign: char| !sign.is_alphanumeric() && sign != '-'));
    let is_id = |word: &&str| {
        let has_number = word.matches(|sign: char| sign.is_ascii_digit()).count() >= 3;
        word.ends_with('-') || has_number && !word.ends_with('s')
    };
    words.filter(is_id).collect::<Vec<_>>().join(" ")
}

fn kind_names(scenario: &Scenario) -> Vec<Rc<str>> {
    [&scenario.system, &scenario.pattern]
        .into_iter()
        .flatten()
        .cloned()
        .collect()
}

/// The software and the pattern of a scenario: "Debezium · Outbox relay".
pub fn kind(scenario: &Scenario, language: Language) -> String {
    facet_names(&kind_names(scenario), language)
}

pub fn facet_names(names: &[Rc<str>], language: Language) -> String {
    let names: Vec<String> = names.iter().map(|name| facet_name(name, language)).collect();
    names.join(" · ")
}

/// Translates the name of a pattern or a system; an unknown one stays.
pub fn facet_name(name: &str, language: Language) -> String {
    let words = name
        .split(|sign: char| !sign.is_alphanumeric())
        .filter(|word| !word.is_empty());
    texts::facet_name(language, &name, &words.collect::<Vec<_>>().join("-").to_lowercase())
}

/// The text of a preset or an exercise as it is written.
pub fn text(id: &str) -> Option<&'static str> {
    let preset = scenarios::find(id).map(|preset| preset.text);
    preset.or_else(|| challenges::find(id).map(|challenge| challenge.text))
}

/// The id of the preset or exercise that a text was made from; empty for one's own, even if it has the id of a preset.
pub fn origin(text: &str) -> &str {
    let id = scenario_id(text);
    let resembles = |original: &str| {
        let is_titled = |line: &str| line.starts_with("  title ") && text.contains(line);
        let code = || {
            original
                .lines()
                .filter(|line| line.starts_with("  ") && !line.contains('"') && line.len() > 20)
        };
        original.lines().any(is_titled) || 2 * code().filter(|line| text.contains(line)).count() > code().count()
    };
    if self::text(id).is_some_and(resembles) { id } else { "" }
}

/// True for a text that was made from no preset, or has been built on: each addition brings a promise, and no repair does.
pub fn is_own_system(text: &str) -> bool {
    let promises = |text: &str| text.lines().filter(|line| line.starts_with("promise ")).count();
    self::text(origin(text)).is_none_or(|preset| promises(text) > promises(preset))
}

/// True unless the text is the preset with this id. Fault lines are ignored, since moving a marker changes them.
pub fn is_edited(text: &str, id: &str) -> bool {
    self::text(id).is_none_or(|original| !same_design(text, original))
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PickerGroup {
    /// "Outbox", "Reported bugs".
    pub title: String,
    /// Only for the search: the reader's scenarios have a list of their own.
    pub is_search_only: bool,
    pub presets: Vec<PresetEntry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PresetEntry {
    pub id: Name,
    pub opening: Opening,
    pub title: String,
    pub about: String,
    /// "Debezium · outbox relay"; empty for the stories.
    pub kind: String,
    pub facets: Facets,
    /// Symbol and word of the expected verdict: "✗ Lost".
    pub verdict: String,
    /// The expected verdict. Exercises have none, nor has a healthy run of a design that fails at some crash points.
    pub expected: Option<Verdict>,
    /// "4 of 5 crash points hold"; empty if unknown.
    pub number: String,
    /// True if it differs from the entry before it only in faults.
    pub is_story: bool,
    pub search: SearchTexts,
    pub open: bool,
}

/// The words by which a scenario is found, in all languages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SearchTexts {
    /// Id, titles, system, pattern.
    pub names: String,
    /// Keywords, faults, verdicts.
    pub facts: String,
    /// Description, symptoms, ids of items.
    pub about: String,
}

impl SearchTexts {
    /// Collects the words of all languages: people search in English on the German page, too.
    pub fn of(id: &str, summary: &PresetSummary, keywords: &str) -> SearchTexts {
        let joined = |texts: &[(Name, Rc<str>)]| {
            let texts = texts.iter().map(|(_, text)| &**text);
            texts.collect::<Vec<_>>().join(" ")
        };
        let mut facts = vec![keywords];
        for language in Language::ALL {
            facts.extend(summary.faults.iter().map(|kind| describe::fault_kind(*kind, language)));
            let findings = summary.findings.iter();
            facts.extend(findings.map(|kind| describe::finding_kind(*kind, language)));
        }
        SearchTexts {
            names: [id, &joined(&summary.title), &summary.kind.join(" ")].join(" "),
            facts: facts.join(" "),
            about: [joined(&summary.about).as_str(), &summary.symptoms, &summary.items].join(" "),
        }
    }
}

/// The designs that a scenario names as its variants, without its own. Presets that differ only in faults are listed once.
pub fn other_designs(scenario: &Scenario) -> Vec<&'static Preset> {
    let numbers = scenarios::design_numbers();
    let first = |id: &str| numbers.get(id).map(|number| number.first);
    let mut known: Vec<&str> = first(&scenario.id).into_iter().collect();
    let mut designs = Vec::new();
    for id in scenario.variants.iter().filter(|id| **id != scenario.id) {
        let preset = first(id).and_then(scenarios::find).or_else(|| scenarios::find(id));
        if let Some(preset) = preset.filter(|preset| !known.contains(&preset.id)) {
            known.push(preset.id);
            designs.push(preset);
        }
    }
    designs
}

/// Returns a title or a description of a scenario in this language.
pub fn in_language(texts: &[(Name, Rc<str>)], language: Language) -> Option<Rc<str>> {
    texts::translation(texts, language.code()).cloned()
}
