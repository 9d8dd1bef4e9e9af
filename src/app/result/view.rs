//! All findings of the run with their explanations, and the verdict as screen readers announce it.

mod card;
mod cause;
mod design;
mod notes;
mod promises;
mod room;

use super::ResultState;
use super::advice::AdviceAction;
use super::design::DesignOutcome;
use crate::app::run_view::ViewContext;
use crate::app::run_view::event_lines::{self, EventLine};
use crate::judge::describe;
use crate::judge::verdict::{self, Verdict};
use crate::model::program::FindingKind;
use notes::notes;
use std::rc::Rc;

pub use card::{CardAction, CardHold, VerdictView, verdict};
pub use cause::CauseSentence;
pub use design::DesignView;
pub use promises::PromiseLine;
pub use room::{CardRoom, first_count, room, shown_links};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingsView {
    /// Worst first; the sentence is about the first. Empty when healthy.
    pub list: Vec<FindingView>,
    pub more: usize,
    /// Index of the finding whose causal chain is open.
    pub selected: usize,
    /// Explains why a healthy run survived its faults.
    pub survived: Option<SurvivedView>,
    pub notes: Vec<NoteView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SurvivedView {
    pub conclusion: String,
    pub why: Rc<[EventLine]>,
}

/// A remark beside the verdict, with the edits that would resolve it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NoteView {
    pub text: String,
    pub offers: Vec<OfferView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfferView {
    pub offer: AdviceAction,
    /// "Add a promise about payment".
    pub label: String,
    /// The lines that are added or changed.
    pub text: String,
}

impl FindingsView {
    /// The finding whose chain is open.
    pub fn open(&self) -> Option<&FindingView> {
        self.list.get(self.selected)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingView {
    pub kind: FindingKind,
    pub symbol: char,
    pub word: String,
    pub sentence: String,
    /// "order 1001".
    pub subject: String,
    /// Symptoms that an operator would see afterwards; may be empty.
    pub signature: String,
    /// Line of the promise that is broken.
    pub line: u32,
    /// The decisions that made it possible, a sentence each; may be empty. Filled for the worst and the selected finding only.
    pub conclusion: String,
    /// The events behind it, the decisive one first. Filled for the selected finding only.
    pub why: Rc<[EventLine]>,
}

/// Findings that are shown, the worst.
const FINDINGS_SHOWN: usize = 24;

pub fn findings(state: &ResultState, context: &ViewContext<'_>) -> FindingsView {
    let findings = context.run.findings();
    let selected = state.finding.min(findings.len().min(FINDINGS_SHOWN).saturating_sub(1));
    FindingsView {
        list: findings
            .iter()
            .take(FINDINGS_SHOWN)
            .enumerate()
            .map(|(index, found)| finding(context, found, index == 0, index == selected))
            .collect(),
        more: findings.len().saturating_sub(FINDINGS_SHOWN),
        selected,
        survived: survived(context),
        notes: notes(state, context)
            .into_iter()
            .chain(ignored_counters(state, context))
            .collect(),
    }
}

fn ignored_counters(state: &ResultState, context: &ViewContext<'_>) -> Option<NoteView> {
    let session = context.session;
    let DesignOutcome::Swept(shown) = state.design.current(session) else {
        return None;
    };
    if session.is_outdated() || session.cover.hides_design() {
        return None;
    }
    Some(NoteView {
        text: shown.result.note_on_counters(context.language)?,
        offers: Vec::new(),
    })
}

fn survived(context: &ViewContext<'_>) -> Option<SurvivedView> {
    let why = context.run.why(&context.loaded.scenario);
    why.filter(|_| context.run.verdict().is_healthy())
        .map(|why| SurvivedView {
            conclusion: why.conclusion(context.program, context.language),
            why: event_lines::in_order(context, why.events.iter().copied()),
        })
}

/// "Lost. Order 1001 …", with the reason of a broken run or the warning beside a healthy one.
pub fn announcement(state: &ResultState, context: &ViewContext<'_>) -> String {
    let card = verdict(state, context);
    let more = match card.verdict {
        Verdict::Broken(_) => &card.reason,
        _ => &card.design.warning,
    };
    let mut parts = vec![
        &card.sentence,
        more,
        &card.others,
        &card.design.assumptions,
        &card.draft,
    ];
    parts.retain(|part| !part.is_empty());
    parts
        .iter()
        .fold(format!("{}.", card.flagged_word(context.language)), |text, part| {
            format!("{text} {part}")
        })
}

fn finding(context: &ViewContext<'_>, finding: &verdict::Finding, is_worst: bool, is_selected: bool) -> FindingView {
    let scenario = &context.loaded.scenario;
    let why = match is_worst {
        true => context.run.why(scenario).cloned(),
        false => is_selected.then(|| context.run.explainer(scenario).why(finding)),
    };
    let signature = match &why {
        Some(why) => why.signature(finding, scenario, context.language),
        None => verdict::signature(finding, scenario, context.language),
    };
    let conclusion = why
        .as_ref()
        .map(|why| why.conclusion(context.program, context.language));
    let chain = why.filter(|_| is_selected).into_iter().flat_map(|why| why.events);
    FindingView {
        kind: finding.kind,
        symbol: Verdict::Broken(finding.kind).symbol(),
        word: describe::finding_kind(finding.kind, context.language).to_owned(),
        sentence: verdict::sentence(finding, scenario, context.language),
        subject: verdict::item_name(&finding.subject, &context.loaded.scenario, context.language),
        signature,
        line: finding.line,
        conclusion: conclusion.unwrap_or_default(),
        why: event_lines::in_order(context, chain),
    }
}
