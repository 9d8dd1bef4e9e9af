//! The `repair` command: changes of a design that were checked, each with its difference and its assumptions.

use super::crash_points::endless;
use super::doubts::{self, DoubtReport};
use super::source::ScenarioArgument;
use super::terminal::{ADDED, REMOVED, STRONG, painted, print_note};
use super::{CliError, output, progress, status};
use crate::base::limits::REPAIR_EVENTS;
use crate::base::texts::Language;
use crate::change::edits::{DiffLine, LineChange, Offer, OfferSearch};
use crate::change::suggest;
use crate::engine::simulation::end_of;
use crate::judge::verdict::{Verdict, assess};
use crate::model::program::Scenario;
use crate::search::failed_trial;
use crate::search::{CheckLimits, CheckOptions, DesignCheck, DoubtKind, KeptChecks, PointCount, spelling_notes};
use clap::Args;
use serde_json::{Value, json};
use std::io::{self, Write};
use std::num::NonZeroUsize;
use std::rc::Rc;

const LANGUAGE: Language = Language::En;

/// Search for changes that make a design hold, and print their differences
#[derive(Debug, Args)]
#[command(after_help = "\
The file is not changed. The exit status is that of the design as it is; with --text it is 0.

Examples:
  crashpoint repair my.crash                       The offers, the best first
  crashpoint repair my.crash --text=1 > new.crash  The scenario with the first offer")]
pub(super) struct RepairCommand {
    #[command(flatten)]
    scenario: ScenarioArgument,
    /// Print the whole scenario of offer N, and its assumptions on standard error
    #[arg(long, value_name = "N", conflicts_with = "json")]
    text: Option<NonZeroUsize>,
    /// Print the offers as JSON
    #[arg(long)]
    json: bool,
}

impl RepairCommand {
    pub fn prints_text(&self) -> bool {
        self.text.is_some()
    }

    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let (text, scenario) = self.scenario.load()?;
        let scenario = Rc::new(scenario);
        let (check, search) = progress::during("Searching for repairs", |_| {
            let options = CheckOptions::with_own_run(&scenario.bare_faults());
            let check = DesignCheck::of(&text, &scenario, options, CheckLimits::QUICK).finish();
            let mut search = match has_doubt_with_run(&check) && !lacks_promise(&scenario) {
                true => OfferSearch::for_doubts(&text, &scenario, &KeptChecks::new(CheckLimits::QUICK)),
                false => OfferSearch::new(&text, &scenario),
            };
            while !search.advance(u64::MAX) {}
            (check, search)
        });
        if let Some(number) = self.text {
            return self.print_text(out, search.offers(), number);
        }
        match self.json {
            true => output::flagged_json(out, &text, &report(&scenario, &check, &search))?,
            false => output::draft(out, &text).and_then(|()| print(out, (&text, &scenario), &check, &search))?,
        }
        Ok(status(check.result().verdict))
    }

    fn print_text(&self, out: &mut impl Write, offers: &[Offer], number: NonZeroUsize) -> Result<u8, CliError> {
        let Some(offer) = offers.get(number.get() - 1) else {
            let (source, count) = (&self.scenario.source, offers.len());
            return Err(CliError::Input(format!(
                "{source}: no offer {number}; the search found {count}. Without --text it prints the offers, or the reason."
            )));
        };
        print_note(&heading(offer));
        offer.caveats(LANGUAGE).iter().for_each(|caveat| print_note(caveat));
        write!(out, "{}", offer.text)?;
        Ok(0)
    }
}

/// "Repair: outbox + inbox (crash points that hold: 4 of 7 → 12 of 12)".
fn heading(offer: &Offer) -> String {
    let (label, name, counts) = (offer.label(LANGUAGE), offer.name(LANGUAGE), offer.counts(LANGUAGE));
    let preset = offer
        .sibling
        .map(|preset| format!("preset {}; ", preset.id))
        .unwrap_or_default();
    let condition = offer
        .condition(LANGUAGE)
        .map(|words| format!(", {words}"))
        .unwrap_or_default();
    format!("{label}: {name}{condition} ({preset}crash points that hold: {counts})")
}

/// Prints an offer without its difference, after `lead` and indented as far.
pub(super) fn print_summary(out: &mut impl Write, lead: &str, offer: &Offer) -> io::Result<()> {
    writeln!(out, "{lead}{}", painted(STRONG, heading(offer)))?;
    let mut sentences = [offer.sentence(LANGUAGE)].into_iter().chain(offer.caveats(LANGUAGE));
    sentences.try_for_each(|sentence| writeln!(out, "{:width$}{sentence}", "", width = lead.len().max(4)))
}

fn has_doubt_with_run(check: &DesignCheck) -> bool {
    check.doubts().iter().any(|doubt| doubt.text.is_some())
}

/// No change of the design can make such a text healthy.
fn lacks_promise(scenario: &Scenario) -> bool {
    written_verdict(scenario) == Verdict::NothingPromised
}

/// The verdict with the fault lines of the text.
fn written_verdict(scenario: &Scenario) -> Verdict {
    let faults = scenario.bare_faults();
    let (end, ended) = end_of(&scenario.program, &faults, REPAIR_EVENTS);
    assess(scenario, &faults, &end, ended).verdict
}

fn print(
    out: &mut impl Write,
    (text, scenario): (&str, &Scenario),
    check: &DesignCheck,
    search: &OfferSearch,
) -> io::Result<()> {
    let result = check.result();
    let state = match (check.count(), check.verdict()) {
        (None, _) if let Some(reason) = endless(scenario) => {
            let has_crash = scenario
                .faults
                .iter()
                .any(|line| line.fault.kind().is_replaced_in_sweeps());
            let other_run = if has_crash {
                "Without the crash, pause or stop of the text: "
            } else {
                ""
            };
            format!("{}. {other_run}{reason}", check.verdict().word(LANGUAGE))
        }
        (Some(PointCount { holding, points }), _)
            if let Some(written) = check.own_failure().filter(|_| holding == points) =>
        {
            format!(
                "{}, with the fault lines of the text. With one crash and a restart in their place, all {points} crash points hold.",
                written.word(LANGUAGE)
            )
        }
        (None, _) => "The design is too large, or its run has no end; `crashpoint sweep` says more.".to_owned(),
        (Some(PointCount { points, .. }), Verdict::Healthy) if let Some(trial) = failed_trial(&result.doubts) => {
            let (word, fails) = (result.verdict.word(LANGUAGE), trial.way_to_fail(LANGUAGE));
            format!("{word}. All {points} crash points hold, but the design {fails}.")
        }
        (Some(PointCount { points, .. }), Verdict::Healthy) => format!("All {points} crash points hold."),
        (Some(PointCount { holding, points }), verdict) => {
            let written =
                Some(written_verdict(scenario)).filter(|written| *written != verdict && written.kind().is_some());
            let written = written.map(|written| {
                format!(
                    " That is the worst result; the text's own run is “{}”.",
                    written.word(LANGUAGE)
                )
            });
            let swept = check.sweep().into_iter().flat_map(|sweep| &sweep.points);
            let unchecked = match swept
                .filter(|point| point.verdict == Some(Verdict::NothingPromised))
                .count()
            {
                count if count == 0 || verdict.kind().is_none() => String::new(),
                count => {
                    format!(" At {count} of the others no promise breaks, but the promises leave something unchecked.")
                }
            };
            format!(
                "{}. {holding} of {points} crash points hold.{unchecked}{}",
                verdict.word(LANGUAGE),
                written.unwrap_or_default()
            )
        }
    };
    writeln!(out, "{}: {state}", scenario.id)?;
    doubts::print(out, &DoubtReport::all(&result.doubts, LANGUAGE))?;
    let mut broken = suggest::broken_without_fault(text);
    broken.retain(|promise| promise.is_swapped);
    let corrections = Vec::from_iter(broken.iter().filter_map(|promise| promise.correction.clone()));
    output::advice(out, &broken, &corrections)?;
    if has_doubt_with_run(check) && lacks_promise(scenario) {
        writeln!(
            out,
            "A repair needs a promise. Add one first; `crashpoint run` suggests some."
        )?;
    }
    if search.offers().is_empty() && result.doubts.iter().any(|doubt| doubt.kind == DoubtKind::LongRestart) {
        writeln!(
            out,
            "`crashpoint repair 'LINK'` with the link of that run also tries limits that outlast the restart."
        )?;
    }
    for sentence in result
        .conditions(LANGUAGE)
        .into_iter()
        .chain(spelling_notes(&scenario.program, result.verdict_of_crashes, LANGUAGE))
        .chain(search.remark(LANGUAGE))
    {
        writeln!(out, "{sentence}")?;
    }
    for (number, offer) in (1..).zip(search.offers()) {
        writeln!(out)?;
        print_summary(out, &format!("{number}.  "), offer)?;
        if !offer.difference.is_empty() {
            writeln!(out)?;
        }
        for line in &offer.difference {
            let style = match line.change {
                LineChange::Added => ADDED,
                LineChange::Removed => REMOVED,
                LineChange::Kept => Default::default(),
            };
            writeln!(out, "    {}", painted(style, signed(line)))?;
        }
    }
    match search.offers() {
        [] => Ok(()),
        _ => writeln!(out, "\n--text=N prints the whole scenario of offer N."),
    }
}

fn signed(line: &DiffLine) -> String {
    let sign = match line.change {
        LineChange::Added => '+',
        LineChange::Removed => '-',
        LineChange::Kept => ' ',
    };
    format!("{sign} {}", line.text).trim_end().to_owned()
}

fn report(scenario: &Scenario, check: &DesignCheck, search: &OfferSearch) -> Value {
    let count = |count: PointCount| json!({ "holding": count.holding, "points": count.points });
    let offer = |offer: &Offer| {
        json!({
            "kind": offer.kind.name(),
            "checked": offer.is_checked(),
            "name": offer.name(LANGUAGE),
            "preset": offer.sibling.map(|preset| preset.id),
            "change": offer.sentence(LANGUAGE),
            "before": count(offer.before),
            "after": count(offer.after),
            "caveats": offer.caveats(LANGUAGE),
            "difference": offer.difference.iter().map(signed).collect::<Vec<_>>(),
            "text": offer.text,
        })
    };
    let mut unfinished = doubts::unfinished(&check.result());
    unfinished.extend(search.is_cut().then_some(doubts::REPAIRS));
    json!({
        "scenario": &*scenario.id,
        "verdict": check.result().verdict.name(),
        "assumptions": check.result().conditions(LANGUAGE),
        "doubts": DoubtReport::all(&check.doubts(), LANGUAGE),
        "remark": search.remark(LANGUAGE),
        "unfinished": unfinished,
        "offers": search.offers().iter().map(offer).collect::<Vec<_>>(),
    })
}
