//! One design of the list: title, verdict, costs, and the faults that it cannot meet.

use crate::app::comparison::design::ComparedDesign;
use crate::app::comparison::state::ComparedRuns;
use crate::app::core::presets::is_edited;
use crate::app::core::scenario::LoadedScenario;
use crate::app::core::session::Session;
use crate::app::run_view::design_summary::DesignSummary;
use crate::base::texts::{self, Language, duration};
use crate::base::value::Name;
use crate::judge::costs::Costs;
use crate::judge::describe;
use crate::judge::load::TextError;
use crate::judge::verdict::Verdict;
use crate::model::program::{Fault, MissingSite};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DesignColumn {
    pub is_draft: bool,
    pub design: usize,
    pub id: Name,
    pub title: String,
    pub open: bool,
    pub summary: DesignSummary,
    /// The worst crash point, or else the first doubt or condition. May be empty.
    pub remark: String,
    /// See [`is_edited`].
    pub edited: bool,
    /// None: the text has errors.
    pub verdict: Option<Verdict>,
    /// The run is healthy, but a crash at another point breaks the design.
    pub fails_elsewhere: bool,
    /// "✗ Lost"; empty for a text with errors.
    pub word: String,
    /// "Order 1001 is saved, but its event was never sent.", or the first error of the text.
    pub sentence: String,
    /// Faults that do not strike in this design, a run that was cut.
    pub notes: Vec<String>,
    /// As [`cost_names`] names them; empty where there is nothing to count.
    pub costs: [String; COSTS],
}

pub const COSTS: usize = 6;

pub fn cost_names(language: Language) -> [&'static str; COSTS] {
    [
        texts::cost_writes(language),
        texts::cost_messages(language),
        texts::cost_redeliveries(language),
        texts::cost_rows(language),
        texts::cost_latency(language),
        texts::cost_last_effect(language),
    ]
}

pub(super) fn columns(session: &Session, runs: &ComparedRuns) -> Rc<[DesignColumn]> {
    let designs = runs.list.iter().enumerate();
    designs
        .map(|(index, design)| column(session, runs, index, design))
        .collect()
}

fn column(session: &Session, runs: &ComparedRuns, index: usize, design: &ComparedDesign) -> DesignColumn {
    let open = index == runs.open;
    match &design.loaded {
        Ok(loaded) => read(session, runs, index, design, loaded),
        Err(errors) => DesignColumn {
            design: index,
            id: design.id().into(),
            title: String::new(),
            open,
            edited: true,
            summary: DesignSummary::default(),
            remark: unreadable(session.language, errors),
            verdict: None,
            is_draft: false,
            fails_elsewhere: false,
            word: String::new(),
            sentence: unreadable(session.language, errors),
            notes: Vec::new(),
            costs: Default::default(),
        },
    }
}

fn read(
    session: &Session,
    runs: &ComparedRuns,
    index: usize,
    design: &ComparedDesign,
    loaded: &LoadedScenario,
) -> DesignColumn {
    let language = session.language;
    let scenario = &loaded.scenario;
    let verdict = loaded.run.verdict();
    let elsewhere = failing_points(design, language).filter(|_| verdict.is_healthy());
    DesignColumn {
        design: index,
        is_draft: loaded.draft().is_some(),
        fails_elsewhere: elsewhere.is_some(),
        summary: match &design.swept {
            Some(swept) => DesignSummary::of(&swept.result, verdict, language),
            None => DesignSummary::saying(texts::design_pending(language)),
        },
        remark: remark(design, loaded, language).unwrap_or_default(),
        id: scenario.id.clone(),
        title: runs.title(index, language),
        open: index == runs.open,
        edited: is_edited(&loaded.text, &scenario.id),
        verdict: Some(verdict),
        word: format!("{} {}", verdict.symbol(), verdict.word(language)),
        sentence: loaded
            .run
            .assessment
            .sentence(scenario, &loaded.bare_faults(), language),
        notes: elsewhere.into_iter().chain(notes(session, design, loaded)).collect(),
        costs: costs(language, &design.costs),
    }
}

fn remark(design: &ComparedDesign, loaded: &LoadedScenario, language: Language) -> Option<String> {
    let result = &design.swept.as_ref()?.result;
    let Some(worst) = result
        .worst
        .as_ref()
        .filter(|_| result.outcomes.without.kind().is_none())
    else {
        return result.reservations(language).into_iter().next();
    };
    let place = describe::place_in(loaded.program(), worst, language);
    Some(texts::design_weak_spot(
        language,
        &texts::crash_at(language, &place, &worst.step.service),
    ))
}

/// "But 1 of 8 crash points fails.", or a doubt; none if nothing is known against the design.
fn failing_points(design: &ComparedDesign, language: Language) -> Option<String> {
    let swept = design.swept.as_ref()?;
    let crashes = swept.crashes.iter();
    let failing = crashes
        .filter(|crash| matches!(crash.verdict, Some(Verdict::Broken(_))))
        .count();
    match failing {
        0 if swept.result.owes_nothing => Some(texts::design_owes_nothing(language).to_owned()),
        0 => Some(swept.result.doubts.first()?.sentence(language).replace('`', "")),
        _ => Some(texts::design_fails_elsewhere(
            language,
            &failing,
            &(swept.crashes.len() + swept.more),
        )),
    }
}

fn unreadable(language: Language, errors: &[TextError]) -> String {
    let first = errors.first();
    first.map_or_else(String::new, |error| {
        format!("{}: {}", texts::line(language, &error.line()), error.text(language))
    })
}

fn notes(session: &Session, design: &ComparedDesign, loaded: &LoadedScenario) -> Vec<String> {
    let note = |(fault, missing): (Fault, MissingSite)| {
        describe::missing_fault(&fault, &missing, loaded.program(), session.language)
    };
    let mut notes: Vec<String> = design.missing_sites().into_iter().map(note).collect();
    if loaded.run.is_cut() {
        notes.push(texts::run_stopped_early(session.language).to_owned());
    }
    notes
}

fn costs(language: Language, costs: &Costs) -> [String; COSTS] {
    [
        per_cause(language, costs),
        costs.messages.to_string(),
        costs.redeliveries.to_string(),
        match (costs.rows.at_end, costs.rows.most) {
            (end, most) if most > end => format!("{end} ({most})"),
            (end, _) => end.to_string(),
        },
        delay(language, costs),
        costs
            .effects_at
            .last()
            .map_or_else(String::new, |at| duration(*at, language)),
    ]
}

/// Writes for each cause, rounded to a tenth; the total where there are no causes.
fn per_cause(language: Language, costs: &Costs) -> String {
    let tenths = (costs.writes * 20 + costs.causes).checked_div(costs.causes * 2);
    match tenths {
        None => costs.writes.to_string(),
        Some(tenths) if tenths % 10 == 0 => (tenths / 10).to_string(),
        Some(tenths) => format!("{}{}{}", tenths / 10, texts::decimal_sign(language), tenths % 10),
    }
}

/// From a cause to its effect: "9 ms", "2 ms – 10 s"; empty without effects.
fn delay(language: Language, costs: &Costs) -> String {
    match (costs.delays.first(), costs.delays.last()) {
        (Some(least), Some(most)) if least != most => {
            format!("{} – {}", duration(*least, language), duration(*most, language))
        }
        (Some(all), _) => duration(*all, language),
        _ => String::new(),
    }
}
