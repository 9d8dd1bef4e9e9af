//! Ranks scenarios by the words of a question. Any word counts; rare words, titles and names count more.
//!
//! Words are compared by their stems. `synonyms.txt` has terms that mean the same, `keywords.txt` what people call the problem of a
//! preset.

use crate::app::core::presets::PresetEntry;
use crate::sorting::Sorting;
use std::collections::{BTreeMap, BTreeSet};

mod words;

use words::{is_filler, stems, synonyms};

/// The texts of scenarios, by word.
#[derive(Debug, Default, PartialEq)]
pub struct SearchIndex {
    /// Id and title of each entry, in lower case.
    names: Vec<[String; 2]>,
    words: BTreeMap<String, Weights>,
    /// By group of synonyms.
    meanings: BTreeMap<usize, Weights>,
}

/// The entries that contain a word, each with the weight of the best place.
type Weights = BTreeMap<usize, f64>;

/// Weights of a word in the title, system or pattern; among keywords, faults and verdicts; in the description.
const NAMES: f64 = 3.0;
const FACTS: f64 = 2.0;
const ABOUT: f64 = 1.0;

/// Factors for a word that only means the same, for the beginning of a word, and for the first part of a compound.
const SYNONYM: f64 = 0.8;
const BEGINNING: f64 = 0.6;
const COMPOUND: f64 = 0.4;

/// Scenarios with less than this part of the best score are left out.
const WEAKEST: f64 = 0.3;

impl SearchIndex {
    pub fn of<'a>(entries: impl IntoIterator<Item = &'a PresetEntry>) -> SearchIndex {
        let mut index = SearchIndex::default();
        for (at, entry) in entries.into_iter().enumerate() {
            index.names.push([entry.id.to_lowercase(), entry.title.to_lowercase()]);
            index.add(at, &entry.search.names, NAMES);
            index.add(at, &entry.search.facts, FACTS);
            index.add(at, &entry.search.about, ABOUT);
        }
        index
    }

    fn add(&mut self, at: usize, text: &str, weight: f64) {
        let found = stems(text);
        for (_, meaning) in synonyms().find(&found) {
            keep_best(self.meanings.entry(meaning).or_default(), at, weight);
        }
        for word in found {
            keep_best(self.words.entry(word).or_default(), at, weight);
        }
    }

    /// Returns the places of the matching entries, best first. The one whose id or title was typed comes first.
    pub fn rank(&self, question: &str) -> Vec<usize> {
        let mut scores = self.scores(&stems(question));
        let best = scores.values().copied().fold(0.0, f64::max);
        scores.retain(|_, score| *score >= best * WEAKEST);
        let typed = question.trim().to_lowercase();
        if let Some(at) = self
            .names
            .iter()
            .position(|names| !typed.is_empty() && names.contains(&typed))
        {
            scores.insert(at, f64::INFINITY);
        }
        let mut ranked: Vec<(usize, f64)> = scores.into_iter().collect();
        // Stable: entries of the same score stay in the sequence of the list.
        ranked.arrange_by(|(_, one), (_, other)| other.total_cmp(one));
        ranked.into_iter().map(|(at, _)| at).collect()
    }

    fn scores(&self, question: &[String]) -> Weights {
        let terms = synonyms().find(question);
        let mut scores = Weights::new();
        let mut known = BTreeSet::new();
        for (place, word) in question.iter().enumerate() {
            if !known.insert(word) {
                continue;
            }
            let mut matches = Weights::new();
            for (_, meaning) in terms.iter().filter(|(places, _)| places.contains(&place)) {
                let same = self.meanings.get(meaning);
                self.add_matches(&mut matches, same.into_iter(), SYNONYM);
            }
            // A filler counts only as a part of a term: "out of order".
            if !is_filler(word) {
                self.match_word(&mut matches, word, place + 1 == question.len());
            }
            for (at, score) in matches {
                *scores.entry(at).or_default() += score;
            }
        }
        scores
    }

    /// The last word may still be being typed.
    fn match_word(&self, matches: &mut Weights, word: &str, is_last: bool) {
        self.add_matches(matches, self.words.get(word).into_iter(), 1.0);
        let others = || self.words.iter().filter(|(known, _)| **known != word);
        if is_last && word.len() >= 3 {
            let longer = others().filter(|(known, _)| known.starts_with(word));
            self.add_matches(matches, longer.map(|(_, entries)| entries), BEGINNING);
        }
        let parts = others().filter(|(known, _)| known.len() >= 5 && word.starts_with(known.as_str()));
        self.add_matches(matches, parts.map(|(_, entries)| entries), COMPOUND);
    }

    /// Adds what some words or a meaning find. The fewer entries they find, the more it counts.
    fn add_matches<'a>(&self, matches: &mut Weights, found: impl Iterator<Item = &'a Weights>, factor: f64) {
        let mut entries = Weights::new();
        for (at, weight) in found.flatten() {
            keep_best(&mut entries, *at, *weight);
        }
        let rarity = (1.0 + self.names.len() as f64 / entries.len() as f64).ln();
        for (at, weight) in entries {
            keep_best(matches, at, weight * factor * rarity);
        }
    }
}

fn keep_best(entries: &mut Weights, at: usize, weight: f64) {
    let known = entries.entry(at).or_default();
    *known = weight.max(*known);
}
