//! A bound in words.

use super::{Border, Bound, BoundRow, BoundState, Number, Outcome, ValueRange, Witness};
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::judge::describe;

/// Borders of a row that the sentence explains.
const EXPLAINED_MAX: usize = 2;

fn joined(sentences: Vec<String>) -> String {
    let kept: Vec<String> = sentences.into_iter().filter(|sentence| !sentence.is_empty()).collect();
    kept.join(" ")
}

impl Bound {
    /// The answer with a crash: "At least 41 s: the bank takes 40 s.", "No value is enough."
    pub fn headline(&self, language: Language) -> String {
        let Some(row) = self.rows.last().filter(|_| self.state != BoundState::Running) else {
            return texts::bound_running(language).to_owned();
        };
        let is_decided =
            self.state == BoundState::Done && row.ranges.iter().all(|range| range.outcome != Outcome::Unknown);
        match self.claim(row, language) {
            _ if self.holds_everywhere(row) => {
                texts::bound_every_value(language, &self.span(self.scale.min, self.scale.max, language))
            }
            Some(claim) => format!("{}.", capitalised(&claim)),
            None if is_decided => texts::bound_no_value_holds(language, self.number.kind.name()).to_owned(),
            None => texts::bound_no_value_known(language).to_owned(),
        }
    }

    /// The sentences below the headline: the failure beyond a border; or the cured failure, the remaining one and a repair.
    pub fn sentence(&self, language: Language) -> String {
        let ([calm, crashed], false) = (&*self.rows, self.state == BoundState::Running) else {
            return String::new();
        };
        let mut sentences = self.explained(crashed, language);
        let limits = |row: &BoundRow| row.holding().map(|range| (range.from, range.to)).collect::<Vec<_>>();
        if limits(calm) != limits(crashed) {
            sentences.push(match self.claim(calm, language) {
                Some(claim) if !self.holds_everywhere(calm) => texts::bound_without_crash(language, &claim),
                _ => texts::bound_without_crash_all(language).to_owned(),
            });
        }
        if let Some(remainder) = &self.remainder {
            sentences.extend(self.cured(calm, language));
            let needs = if calm.holding().next().is_some() {
                "crash"
            } else {
                "nothing"
            };
            sentences.push(texts::bound_remains(
                language,
                &self.failure(remainder, language),
                needs,
            ));
            sentences.extend(self.way_out(remainder, language));
        }
        sentences.extend(
            self.notes
                .doubt
                .map(|verdict| texts::bound_doubt(language, verdict.slug()).to_owned()),
        );
        for (attempts, time) in &self.notes.outlasted {
            sentences.push(texts::bound_outlasts(
                language,
                attempts,
                &texts::round_duration(*time, language),
            ));
        }
        sentences.push(self.notes.failed_trial.get(language).to_owned());
        if self.state == BoundState::OutOfWork {
            sentences.push(texts::bound_out_of_work(language).to_owned());
        }
        joined(sentences)
    }

    /// The faults, timers and values that the bound covers.
    pub fn coverage(&self, language: Language) -> String {
        let (notes, scale) = (&self.notes, self.scale);
        let sentence = |list: &str, wording: fn(Language, &dyn std::fmt::Display) -> String| match list {
            "" => String::new(),
            _ => wording(language, &list),
        };
        let (finest, coarsest) = (scale.step, scale.step_at(scale.max - 1));
        let step = self.span(finest, coarsest, language);
        joined(vec![
            texts::bound_covers_crash(language).to_owned(),
            sentence(notes.faults.get(language), texts::bound_covers_faults),
            sentence(notes.crashes.get(language), texts::bound_covers_crashes),
            sentence(notes.missed.get(language), texts::bound_misses_faults),
            sentence(
                &self.timers.join(", "),
                match notes.lacks_phases {
                    true => texts::bound_covers_some_phases,
                    false => texts::bound_covers_timers,
                },
            ),
            sentence(&notes.unshifted, texts::assumes_unshifted),
            texts::bound_covers_values(language, &self.span(scale.min, scale.max, language), &step, &self.tried),
        ])
    }

    /// "1 s to 40 s", or one value.
    pub fn span(&self, from: i64, to: i64, language: Language) -> String {
        let shown = |value| self.number.shown(value, language);
        match from == to {
            true => shown(from),
            false => texts::bound_span(language, &shown(from), &shown(to)),
        }
    }

    fn holds_everywhere(&self, row: &BoundRow) -> bool {
        row.holding()
            .any(|range| (range.from, range.to) == (self.scale.min, self.scale.max))
    }

    /// The values of a row that hold, with the reason if there is one border: "at least 41 s: the bank takes 40 s".
    fn claim(&self, row: &BoundRow, language: Language) -> Option<String> {
        let shown = |value| self.number.shown(value, language);
        let fails = |range: &ValueRange| range.outcome.verdict().kind().is_some();
        let fails_below = |value| row.ranges.iter().rfind(|range| range.to < value).is_some_and(fails);
        let fails_above = |value| row.ranges.iter().find(|range| range.from > value).is_some_and(fails);
        let clause = |range: &ValueRange| match (range.from, range.to) {
            (from, to) if to == self.scale.max && fails_below(from) => texts::bound_at_least(language, &shown(from)),
            (from, to) if from == self.scale.min && fails_above(to) => texts::bound_at_most(language, &shown(to)),
            (from, to) => texts::bound_holding_span(language, &self.span(from, to, language)),
        };
        let clauses = row.holding().map(clause);
        let claim = clauses.reduce(|first, second| texts::bound_or(language, &first, &second))?;
        match only_border(row).and_then(|border| border.reason(language)) {
            Some(reason) => Some(format!("{claim}: {reason}")),
            None => Some(claim),
        }
    }

    /// For each border of a row: its reason unless the claim has it, and the failure beyond it.
    fn explained(&self, row: &BoundRow, language: Language) -> Vec<String> {
        let mut sentences = Vec::new();
        let borders = row.borders.iter().filter_map(|border| Some((border, border.sides()?)));
        for (border, (good, bad)) in borders.take(EXPLAINED_MAX) {
            let reason = border.reason(language).filter(|_| only_border(row).is_none());
            let value = self.number.shown(good.value, language);
            sentences.extend(reason.map(|reason| texts::bound_border(language, &reason, &value)));
            sentences.push(texts::bound_fails(language, &self.failure(bad, language)));
            sentences.extend((!border.reason.is_complete).then(|| bad.why(language).to_owned()));
        }
        sentences
    }

    /// Describes the failure that a better value cures, for the case that no value cures all failures.
    fn cured(&self, calm: &BoundRow, language: Language) -> Vec<String> {
        let Some((border, (_, bad))) = calm.borders.iter().find_map(|border| Some((border, border.sides()?))) else {
            return Vec::new();
        };
        let why = if border.reason.is_complete {
            ""
        } else {
            bad.why(language)
        };
        let value = self.number.shown(bad.value, language);
        vec![
            texts::bound_cures(language, &value, &bad.verdict.word(language)),
            why.to_owned(),
        ]
    }

    fn way_out(&self, remainder: &Witness, language: Language) -> Vec<String> {
        let Some(offer) = &self.help else {
            return vec![
                remainder.why(language).to_owned(),
                self.notes.remark.get(language).to_owned(),
            ];
        };
        let assumptions = offer.assumptions.iter().map(|assumption| assumption.sentence(language));
        let value = self.number.shown(remainder.value, language);
        std::iter::once(texts::bound_help(language, &offer.name(language), &value))
            .chain(assumptions)
            .collect()
    }

    /// "“Duplicate” at the value 59 s (Claims crashes after begin)".
    fn failure(&self, run: &Witness, language: Language) -> String {
        let failure = texts::bound_failure(
            language,
            &self.number.shown(run.value, language),
            &run.verdict.word(language),
        );
        match run.conditions(language) {
            "" => failure,
            conditions => format!("{failure} ({conditions})"),
        }
    }
}

/// The border of a row between holding and failing, if there is exactly one.
fn only_border(row: &BoundRow) -> Option<&Border> {
    let mut borders = row.borders.iter().filter(|border| border.sides().is_some());
    borders
        .next()
        .filter(|_| borders.next().is_none() && row.holding().count() == 1)
}

impl Border {
    /// "the bank takes 40 s": the durations that move the border when they change.
    pub fn reason(&self, language: Language) -> Option<String> {
        self.reason.clause(language)
    }
}

impl BoundRow {
    /// "without a crash", "with one crash".
    pub fn label(&self, language: Language) -> String {
        let crashes = u32::from(self.crashes) + u32::from(self.has_several_crashes);
        texts::bound_row(language, &crashes).to_owned()
    }

    /// "holds from 41 s", "Duplicate at 1 of 7 crash points".
    pub fn phrase(&self, range: &ValueRange, number: &Number, language: Language) -> String {
        let is_end = |end: Option<&ValueRange>| end.is_none_or(|end| end == range);
        match (range.outcome, is_end(self.ranges.first()), is_end(self.ranges.last())) {
            (Outcome::Holds, false, true) => texts::bound_holds_from(language, &number.shown(range.from, language)),
            (Outcome::Holds, true, false) => texts::bound_holds_up_to(language, &number.shown(range.to, language)),
            _ => range.phrase(language),
        }
    }
}

impl ValueRange {
    /// The outcome without the values: "holds", "Duplicate after a crash".
    pub fn phrase(&self, language: Language) -> String {
        let word = |kind| describe::finding_kind(kind, language);
        match (self.outcome, self.count) {
            (Outcome::Holds, _) => texts::bound_holds(language).to_owned(),
            (Outcome::Unknown, _) => texts::bound_unknown(language).to_owned(),
            (Outcome::Fails(kind), _) => word(kind).to_owned(),
            (Outcome::FailsAfterCrash(kind), None) => texts::bound_after_crash(language, &word(kind)),
            (Outcome::FailsAfterCrash(kind), Some(count)) => {
                texts::bound_at_points(language, &(count.points - count.holding), &count.points, &word(kind))
            }
        }
    }
}
