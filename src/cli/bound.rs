//! The `bound` command: the values of a number with which a design holds.

use super::address::{PageAddress, fragment};
use super::options::LanguageParser;
use super::source::ScenarioArgument;
use super::terminal::{STRONG, painted, print_note, style_of};
use super::{CliError, output, progress, status};
use crate::base::texts::{self, Language};
use crate::change::bound::{
    Border, Bound, BoundRow, BoundSearch, BoundState, Number, Outcome, ValueRange, Witness, numbers,
};
use crate::model::program::Scenario;
use clap::Args;
use serde_json::{Value, json};
use std::io::Write;

/// Work between two updates of the progress bar.
const SLICE: u64 = 1_000_000;

/// Find how large a timeout, a retention, an interval or a number of attempts must be
#[derive(Debug, Args)]
#[command(after_help = "\
Each value is tried with the faults of the text, with a crash at each crash point, and with the timers in other
phases. The file is not changed. The exit status is that of the value in the text.

Examples:
  crashpoint bound P5                            The lines that have a number
  crashpoint bound P5 --line 11                  How long the visibility timeout must be
  crashpoint bound I8 --number retention --json  The same for a retention, as JSON
  crashpoint bound O10 --line 15 --number lease  One of two numbers of a line")]
pub(super) struct BoundCommand {
    #[command(flatten)]
    scenario: ScenarioArgument,
    /// The line of the number; without it and --number, the lines that have one are listed
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    line: Option<u32>,
    /// The name of the number in that list (lease:payments), or its first part (lease)
    #[arg(long = "number", value_name = "NAME")]
    name: Option<String>,
    /// Print the bound, or the list, as JSON
    #[arg(long)]
    json: bool,
    /// Language of the sentences
    #[arg(long, value_parser = LanguageParser, default_value = "en")]
    language: Language,
    #[command(flatten)]
    address: PageAddress,
}

impl BoundCommand {
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let (text, scenario) = self.scenario.load()?;
        let numbers = numbers(&text, &scenario);
        if self.line.is_none() && self.name.is_none() {
            let all: Vec<Value> = numbers.iter().map(|number| self.number_report(number)).collect();
            match self.json {
                true => output::flagged_json(out, &text, &json!({ "scenario": &*scenario.id, "numbers": all }))?,
                false => writeln!(out, "{}", self.list(&numbers))?,
            }
            return Ok(0);
        }
        let mut search = BoundSearch::new(&text, &scenario, self.chosen(&numbers)?);
        progress::during("Trying values", |bar| {
            while !search.advance(SLICE) {
                bar.set_message(format!("{} tried", search.bound().tried));
            }
        });
        let bound = search.bound();
        match self.json {
            true => output::flagged_json(out, &text, &self.report(&scenario, &bound))?,
            false => {
                output::draft(out, &text)?;
                self.print(out, &scenario, &bound)?;
            }
        }
        Ok(status(bound.own.verdict()))
    }

    /// Of several numbers that fit, a written one comes before a default; a note names the others.
    fn chosen<'n>(&self, numbers: &'n [Number]) -> Result<&'n Number, CliError> {
        let is_named = |number: &Number, name: &str| number.key() == name || number.kind.name() == name;
        let fits = |number: &&Number| {
            self.line.is_none_or(|line| number.is_in_line(line))
                && self.name.as_ref().is_none_or(|name| is_named(number, name))
        };
        let fitting = || numbers.iter().filter(fits);
        let rank = |number: &&Number| (Some(number.line) != self.line, !number.is_written());
        let Some(chosen) = fitting().min_by_key(rank) else {
            let name = self.name.as_ref().map(|name| format!(" `{name}`")).unwrap_or_default();
            let place = self.line.map_or("the text".to_owned(), |line| format!("line {line}"));
            let (source, list) = (&self.scenario.source, self.list(numbers));
            return Err(CliError::Input(format!(
                "{source}: {place} has no number{name} to vary.\n{list}"
            )));
        };
        for other in fitting().filter(|other| *other != chosen) {
            print_note(&format!(
                "Line {} has another number: --number {}",
                other.line,
                other.key()
            ));
        }
        Ok(chosen)
    }

    fn list(&self, numbers: &[Number]) -> String {
        let language = self.language;
        let width = numbers
            .iter()
            .map(|number| number.key().chars().count())
            .max()
            .unwrap_or(0);
        let lines = numbers.iter().map(|number| {
            let (line, key) = (texts::bound_line(language, &number.line), number.key());
            format!(
                "{line:<10} {key:<width$}  {}: {}\n",
                number.label(language),
                number.shown_value(language)
            )
        });
        match numbers {
            [] => texts::bound_no_numbers(language).to_owned(),
            _ => lines.collect::<String>() + texts::bound_choose(language),
        }
    }

    fn print(&self, out: &mut impl Write, scenario: &Scenario, bound: &Bound) -> Result<(), CliError> {
        let (language, number) = (self.language, &bound.number);
        let (label, value) = (number.label(language), number.shown_value(language));
        writeln!(
            out,
            "{}",
            texts::bound_heading(language, &label, &number.line, &scenario.id, &value)
        )?;
        writeln!(out, "{}", painted(STRONG, bound.headline(language)))?;
        writeln!(out, "{}", format!("{}\n", bound.sentence(language)).trim_start())?;
        for row in &bound.rows {
            let mut label = row.label(language);
            for range in &row.ranges {
                let (span, verdict) = (bound.span(range.from, range.to, language), range.outcome.verdict());
                let outcome = painted(
                    style_of(verdict),
                    format!("{} {}", verdict.symbol(), range.phrase(language)),
                );
                writeln!(out, "  {:<18} {span:<20} {outcome}", std::mem::take(&mut label))?;
            }
        }
        writeln!(out, "\n{}", bound.coverage(language))?;
        let mut borders: Vec<[&Witness; 2]> = Vec::new();
        for border in bound.rows.iter().flat_map(|row| &row.borders) {
            // The row with a crash repeats a failure that needs none.
            if borders.iter().all(|[below, _]| **below != border.below) {
                borders.push([&border.below, &border.above]);
            }
        }
        self.print_runs(out, texts::bound_runs(language), number, &borders.concat())?;
        let remainder: Vec<&Witness> = bound.remainder.iter().collect();
        self.print_runs(out, texts::bound_remaining_run(language), number, &remainder)
    }

    fn print_runs(
        &self,
        out: &mut impl Write,
        heading: &str,
        number: &Number,
        runs: &[&Witness],
    ) -> Result<(), CliError> {
        if !runs.is_empty() {
            writeln!(out, "\n{heading}")?;
        }
        for run in runs {
            let verdict = painted(style_of(run.verdict), run.verdict.word(self.language));
            let conditions = match run.conditions(self.language) {
                "" => String::new(),
                conditions => format!(" ({conditions})"),
            };
            writeln!(
                out,
                "  {}: {verdict}{conditions}",
                number.shown(run.value, self.language)
            )?;
            if let Some(link) = self.link(run) {
                writeln!(out, "    {link}")?;
            }
        }
        Ok(())
    }

    /// The complete link, or its part from `#`. `None`: the text is too long for a link.
    fn link(&self, run: &Witness) -> Option<String> {
        let fragment = fragment(&run.text).ok()?;
        Some(self.address.link(&fragment).unwrap_or_else(|| format!("#{fragment}")))
    }

    fn number_report(&self, number: &Number) -> Value {
        json!({
            "line": number.line,
            "name": number.key(),
            "kind": number.kind.name(),
            "label": number.label(self.language),
            "unit": if number.kind.is_count() { "count" } else { "ms" },
            "value": number.value,
        })
    }

    fn run_report(&self, run: &Witness) -> Value {
        json!({
            "value": run.value,
            "verdict": run.verdict.name(),
            "conditions": run.conditions(self.language),
            "why": run.why(self.language),
            "text": run.text,
            "link": self.link(run),
        })
    }

    fn row_report(&self, row: &BoundRow) -> Value {
        let range = |range: &ValueRange| {
            json!({
                "from": range.from,
                "to": range.to,
                "verdict": range.outcome.verdict().name(),
                "needs_crash": matches!(range.outcome, Outcome::FailsAfterCrash(_)),
            })
        };
        let border = |border: &Border| {
            json!({
                "reason": border.reason(self.language),
                "below": self.run_report(&border.below),
                "above": self.run_report(&border.above),
            })
        };
        json!({
            "crashes": row.crashes,
            "ranges": row.ranges.iter().map(range).collect::<Vec<_>>(),
            "borders": row.borders.iter().map(border).collect::<Vec<_>>(),
        })
    }

    fn report(&self, scenario: &Scenario, bound: &Bound) -> Value {
        let (language, scale) = (self.language, bound.scale);
        let help = bound.help.as_ref().map(|offer| {
            json!({
                "name": offer.name(language),
                "change": offer.sentence(language),
                "caveats": offer.caveats(language),
                "text": offer.text,
            })
        });
        json!({
            "scenario": &*scenario.id,
            "number": self.number_report(&bound.number),
            "verdict": bound.own.verdict().name(),
            "headline": bound.headline(language),
            "sentence": bound.sentence(language),
            "coverage": bound.coverage(language),
            "faults": bound.faults,
            "timers": bound.timers,
            "tried": { "from": scale.min, "to": scale.max, "step": scale.step, "values": bound.tried },
            "complete": bound.state == BoundState::Done,
            "rows": bound.rows.iter().map(|row| self.row_report(row)).collect::<Vec<_>>(),
            "remainder": bound.remainder.as_ref().map(|run| self.run_report(run)),
            "help": help,
        })
    }
}
