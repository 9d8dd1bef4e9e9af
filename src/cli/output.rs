//! Prints the results of the commands.

use super::causes;
use super::doubts::DoubtReport;
use super::terminal::{painted, style_of};
use crate::base::texts::{self, Language, instant};
use crate::change::suggest;
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::Ended;
use crate::export::json::{SearchReport, SetReport};
use crate::judge::verdict::{self, Assessment, Verdict};
use crate::model::draft::Draft;
use crate::model::program::{Fault, RESTART_DEFAULT, Scenario};
use crate::search::DesignResult;
use crate::search::Doubt;
use crate::search::{CrashHarm, KEPT_MAX};
use serde::Serialize;
use std::io::{self, Write};

pub(super) fn json(out: &mut impl Write, report: &impl Serialize) -> io::Result<()> {
    serde_json::to_writer(&mut *out, report)?;
    writeln!(out)
}

/// A report on a scenario, with the flag of a draft beside its verdict.
#[derive(Serialize)]
struct Flagged<'a, R> {
    #[serde(flatten)]
    report: &'a R,
    draft: bool,
    draft_reasons: Vec<String>,
}

/// Prints the report on a scenario with this text.
pub(super) fn flagged_json(out: &mut impl Write, text: &str, report: &impl Serialize) -> io::Result<()> {
    let draft_reasons = Draft::of(text).unwrap_or_default().sentences(Language::En);
    json(
        out,
        &Flagged {
            report,
            draft: !draft_reasons.is_empty(),
            draft_reasons,
        },
    )
}

/// Prints a line above the result of a draft.
pub(super) fn draft(out: &mut impl Write, text: &str) -> io::Result<()> {
    match Draft::of(text) {
        Some(draft) => writeln!(
            out,
            "This result is a draft. {}",
            draft.sentences(Language::En).join(" ")
        ),
        None => Ok(()),
    }
}

/// A report with the verdict of its design.
#[derive(Serialize)]
pub(super) struct WithVerdict<'a, R> {
    #[serde(flatten)]
    pub report: &'a R,
    pub verdict: &'static str,
    pub scope: Option<ScopeReport>,
}

/// The crash points and faults that a green design has passed.
#[derive(Clone, Serialize)]
pub struct ScopeReport {
    crash_points: usize,
    other_faults: usize,
    longest_fault_ms: i64,
    pub sentence: String,
}

impl ScopeReport {
    pub(super) fn of(result: &DesignResult) -> Option<ScopeReport> {
        let scope = result.scope?;
        Some(ScopeReport {
            crash_points: result.outcomes.points.len(),
            other_faults: scope.faults,
            longest_fault_ms: scope.longest,
            sentence: result.scope_sentence(Language::En)?,
        })
    }
}

/// A report with the features of other systems that its design relies on, and with its doubts.
#[derive(Serialize)]
pub(super) struct WithAssumptions<'a, R> {
    #[serde(flatten)]
    pub report: &'a R,
    pub assumptions: &'a [String],
    pub doubts: &'a [DoubtReport],
    pub unfinished: &'a [&'static str],
    pub assumed_settings: Vec<crate::export::json::AssumedSettingReport>,
}

pub(super) fn notes(out: &mut impl Write, sentences: &[String]) -> io::Result<()> {
    sentences
        .iter()
        .try_for_each(|sentence| writeln!(out, "  note: {sentence}"))
}

/// Prints the defaults of broker products that a run of this length assumes.
pub(super) fn assumed_settings(
    out: &mut impl Write,
    scenario: &Scenario,
    length: crate::base::value::Millis,
) -> io::Result<()> {
    let assumed = crate::judge::describe::assumed_settings(scenario, length, Language::En);
    notes(out, &Vec::from_iter(assumed.into_iter().map(|(_, sentence)| sentence)))
}

/// Prints the verdict of a run with its reasons. For a text without a crash, the harm that one would do stands beside the verdict.
/// So does a trial that is known to fail.
pub(super) fn run(
    out: &mut impl Write,
    text: &str,
    scenario: &Scenario,
    trace: &Trace,
    assessment: &Assessment,
    (known_harm, failed_trial): (Option<&CrashHarm>, Option<&Doubt>),
) -> io::Result<()> {
    let language = Language::En;
    let faults = scenario.bare_faults();
    let promises = Some(assessment.promise_lines(scenario, language)).filter(|lines| lines.len() > 1);
    let headline = match promises {
        Some(_) => format!(
            "{}. {}",
            assessment.verdict.word(language),
            assessment.sentence(scenario, &faults, language)
        ),
        None => assessment.headline(scenario, &faults, language),
    };
    let word = format!("{}.", assessment.verdict.word(language));
    let has_crash = faults.iter().any(|fault| fault.kind().is_replaced_in_sweeps());
    let first_line = match known_harm {
        Some(known) if !has_crash => format!("{word} {}", known.objection(language)),
        _ if let Some(trial) = failed_trial => {
            let objection = texts::but_the_design(language, &trial.way_to_fail(language));
            format!("{} {objection}", verdict::beside_failure(&headline, language))
        }
        _ => headline.clone(),
    };
    writeln!(
        out,
        "{}{}: {}",
        scenario.id,
        Draft::of(text).map_or("", |_| " (draft)"),
        painted(style_of(assessment.verdict), &first_line)
    )?;
    match known_harm {
        Some(known) if has_crash => harm(out, known)?,
        Some(known) => {
            harmful_crash(out, known)?;
            writeln!(out, "  without a crash:{}", headline.trim_start_matches(&word))?;
        }
        None => {}
    }
    // The causes take further runs.
    out.flush()?;
    if let Some(unmet) = verdict::unmet_expectation(scenario, assessment, language) {
        writeln!(out, "  {unmet}")?;
    }
    causes::print(out, scenario, trace, assessment)?;
    for promise in promises.iter().flatten() {
        let state = if promise.is_broken { "broken promise" } else { "promise" };
        writeln!(out, "  {state} in line {}: {}", promise.line, promise.text)?;
    }
    for note in &assessment.notes {
        let sentence = note.sentence(scenario, &faults, language);
        if !headline.ends_with(&sentence) {
            writeln!(out, "  note: {sentence}")?;
        }
    }
    if trace.ended == Ended::Bound && trace.last.stopped_statement().is_none() && !trace.last.is_endless() {
        writeln!(
            out,
            "  note: `crashpoint trace --events=200` shows how the run goes on. `until 10m` in the text ends it, and `--events` sets another limit."
        )?;
    }
    Ok(())
}

/// Prints what a crash does to the design of a run that breaks no promise.
pub(super) fn harm(out: &mut impl Write, harm: &CrashHarm) -> io::Result<()> {
    writeln!(out, "  {}", harm.objection(Language::En))?;
    harmful_crash(out, harm)
}

fn harmful_crash(out: &mut impl Write, harm: &CrashHarm) -> io::Result<()> {
    let crash = Fault::Crash(harm.worst.clone(), Some(RESTART_DEFAULT));
    writeln!(out, "  the fault line that shows it: {crash}")
}

/// Prints the promises that are broken without a fault, and those to add.
pub(super) fn advice(
    out: &mut impl Write,
    broken: &[suggest::BrokenPromise],
    suggestions: &[String],
) -> io::Result<()> {
    for broken in broken {
        writeln!(out, "  note: {}", broken.sentence(broken.line, Language::En))?;
    }
    for promise in suggestions {
        writeln!(out, "  suggested promise:")?;
        promise.lines().try_for_each(|line| writeln!(out, "    {line}"))?;
    }
    Ok(())
}

pub(super) fn run_length(out: &mut impl Write, trace: &Trace) -> io::Result<()> {
    writeln!(out, "  {} events, {}", trace.events.len(), end(trace))
}

fn end(trace: &Trace) -> String {
    let at = instant(trace.ended_at, Language::En);
    match trace.ended {
        Ended::Rest => format!("ended at {at}"),
        Ended::Until => format!("ended by `until` at {at}"),
        Ended::Bound if trace.last.is_endless() => format!("stopped at {at}, because the run only repeats itself"),
        Ended::Bound => format!("stopped at the limit at {at}"),
    }
}

pub(super) fn search(out: &mut impl Write, report: &SearchReport, verdict: Verdict) -> io::Result<()> {
    let (kinds, orders) = (
        report.kinds.join(", "),
        if report.orders {
            " in all orders of simultaneous events"
        } else {
            ""
        },
    );
    match &report.smallest {
        None if !report.complete => writeln!(
            out,
            "{}: search stopped because its memory ({KEPT_MAX} states) is full; no combination tried so far breaks a promise",
            report.scenario
        )?,
        None if report.verdict != "healthy" => writeln!(
            out,
            "{}: {}; no combination of up to {} faults ({kinds}) is known to break a promise",
            report.scenario, report.verdict, report.faults
        )?,
        None => writeln!(
            out,
            "{}: no combination of up to {} faults ({kinds}) breaks a promise",
            report.scenario, report.faults
        )?,
        Some(set) => broken(out, &report.scenario, verdict, set)?,
    }
    writeln!(
        out,
        "  {} combinations tried{orders}: {} runs, {} skipped because the same state was reached before",
        report.sets, report.runs, report.recognised
    )?;
    if report.cut > 0 {
        let (cut, limit) = (report.cut, report.events_max);
        writeln!(
            out,
            "  {cut} of them unknown: stopped at the limit of {limit} events, or in progress at `until`"
        )?;
    }
    Ok(())
}

fn broken(out: &mut impl Write, id: &str, verdict: Verdict, set: &SetReport) -> io::Result<()> {
    let verdict = painted(style_of(verdict), verdict.name());
    match set.faults.len() {
        0 => writeln!(out, "{id}: {verdict} without any fault")?,
        1 => writeln!(out, "{id}: {verdict} with one fault")?,
        2 => writeln!(out, "{id}: {verdict} with these two faults; no single fault is enough")?,
        n => writeln!(out, "{id}: {verdict} with these {n} faults; no fewer are enough")?,
    }
    for fault in &set.faults {
        writeln!(out, "  {fault}")?;
    }
    for at in &set.reordered_at {
        writeln!(
            out,
            "  with another order of the simultaneous events at {}",
            instant(*at, Language::En)
        )?;
    }
    for delay in &set.delays {
        writeln!(out, "    reproduce this order with: {delay}")?;
    }
    writeln!(out, "  {}", set.message)
}

/// Prints every event, with whole uuids.
pub(super) fn trace(out: &mut impl Write, scenario: &Scenario, trace: &Trace) -> io::Result<()> {
    let no_names = verdict::UuidNames::default();
    causes::events(out, scenario, trace, &no_names, 0..trace.events.len() as u32, "")?;
    writeln!(out, "{} {}", scenario.id, end(trace))
}
