//! Prints the causes of a run, each with the events behind it.

use super::terminal::{painted, style_of};
use crate::base::fact::EventId;
use crate::base::texts::{Language, instant};
use crate::engine::simulation::Trace;
use crate::judge::describe;
use crate::judge::verdict::{self, Assessment, Finding, UuidNames, Verdict};
use crate::judge::why::{Explainer, Explanation};
use crate::model::program::Scenario;
use std::collections::BTreeMap;
use std::io::{self, Write};

/// Events of an explanation that are printed before and after those that are left out.
const SHOWN_FIRST: usize = 16;
const SHOWN_LAST: usize = 4;

const LANGUAGE: Language = Language::En;

/// Findings of one kind with the same cause, and the explanation of the first one.
struct Cause<'a> {
    findings: Vec<&'a Finding>,
    why: Explanation,
}

/// Prints each cause once, below its findings. The worst finding is left out, because the headline has it.
pub(super) fn print(
    out: &mut impl Write,
    scenario: &Scenario,
    trace: &Trace,
    assessment: &Assessment,
) -> io::Result<()> {
    let explainer = Explainer::new(scenario, trace);
    let names = verdict::uuid_names(&scenario.program, &scenario.promises, &trace.last);
    let in_headline = usize::from(matches!(assessment.verdict, Verdict::Broken(_)));
    for (index, cause) in causes(&explainer, scenario, assessment).iter().enumerate() {
        for finding in cause.findings.iter().skip(if index == 0 { in_headline } else { 0 }) {
            let kind = painted(style_of(Verdict::Broken(finding.kind)), finding.kind.name());
            writeln!(out, "  {kind}: {}", verdict::sentence(finding, scenario, LANGUAGE))?;
        }
        writeln!(out, "  why: {}", cause.why.conclusion(&scenario.program, LANGUAGE))?;
        let signature = cause.why.signature(cause.findings[0], scenario, LANGUAGE);
        if !signature.is_empty() {
            writeln!(out, "  what an operator would find: {signature}")?;
        }
        explaining(out, scenario, trace, &names, &cause.why)?;
    }
    if assessment.verdict.is_healthy() {
        let why = explainer.why_healthy();
        writeln!(out, "  why: {}", why.conclusion(&scenario.program, LANGUAGE))?;
        explaining(out, scenario, trace, &names, &why)?;
    }
    Ok(())
}

/// In the order of their worst findings.
fn causes<'a>(explainer: &Explainer<'_>, scenario: &Scenario, assessment: &'a Assessment) -> Vec<Cause<'a>> {
    let (mut causes, mut places) = (Vec::<Cause<'a>>::new(), BTreeMap::new());
    for finding in &assessment.findings {
        let why = explainer.why(finding);
        let key = (finding.kind, why.conclusion(&scenario.program, LANGUAGE));
        let place = *places.entry(key).or_insert(causes.len());
        if place == causes.len() {
            let findings = Vec::new();
            causes.push(Cause { findings, why });
        }
        causes[place].findings.push(finding);
    }
    causes
}

/// Prints the events of an explanation in the order of the run, and marks the decisive one if a cause is known. The middle of a long
/// list is left out: what repeats for hours hides the rest.
fn explaining(
    out: &mut impl Write,
    scenario: &Scenario,
    trace: &Trace,
    names: &UuidNames,
    why: &Explanation,
) -> io::Result<()> {
    let decisive = why.events.first().copied().filter(|_| !why.is_unknown);
    let mut sorted = why.events.clone();
    sorted.sort_unstable();
    let is_long = sorted.len() > SHOWN_FIRST + SHOWN_LAST + 1;
    let mut has_gap = false;
    for (index, &id) in sorted.iter().enumerate() {
        let is_decisive = Some(id) == decisive;
        if is_long && !is_decisive && (SHOWN_FIRST..sorted.len() - SHOWN_LAST).contains(&index) {
            has_gap = true;
            continue;
        }
        if std::mem::take(&mut has_gap) {
            writeln!(out, "{:>8} `trace` shows the events between", "…")?;
        }
        events(
            out,
            scenario,
            trace,
            names,
            [id],
            if is_decisive { "  ← decisive" } else { "" },
        )?;
    }
    Ok(())
}

/// Prints one line for each event: number, time, description, mark.
pub(super) fn events(
    out: &mut impl Write,
    scenario: &Scenario,
    trace: &Trace,
    names: &UuidNames,
    shown: impl IntoIterator<Item = EventId>,
    mark: &str,
) -> io::Result<()> {
    let faults = scenario.bare_faults();
    for id in shown {
        let Some(event) = trace.events.get(id as usize) else {
            continue;
        };
        let at = instant(event.at, LANGUAGE);
        let said = describe::event_in(trace, event, &faults, LANGUAGE);
        let said = names.in_event(&said, &scenario.program, LANGUAGE);
        writeln!(out, "{id:>8} {at:>14}  {said}{mark}")?;
    }
    Ok(())
}
