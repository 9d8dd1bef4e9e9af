//! The result card: one statement about the run on show, and one about its design.

use super::OfferView;
use super::cause::{self, CauseSentence};
use super::design::{self, DesignView};
use super::notes::{doubt_answers, doubt_offer, notes};
use super::promises::{PromiseLine, PromiseView, effects, promise_lines, promises};
use crate::app::result::ResultState;
use crate::app::result::advice::AdviceAction;
use crate::app::result::design::{DesignOutcome, is_broken};
use crate::app::run_view::ViewContext;
use crate::app::run_view::design_summary::AT_RISK;
use crate::base::texts::{self, Language, duration, grouped};
use crate::engine::simulation::trace::Ended;
use crate::judge::describe;
use crate::judge::journey::ChainLink;
use crate::judge::story;
use crate::judge::verdict::{Verdict, beside_failure};
use crate::model::draft::Draft;
use crate::model::program::FindingKind;
use crate::search::{Doubt, failed_trial};

/// The main sentence of the page. Shape and word carry it; colour only repeats it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerdictView {
    pub verdict: Verdict,
    /// One character: see [`Verdict::symbol`].
    pub symbol: char,
    /// "Lost", "Healthy".
    pub word: String,
    /// The reasons why the verdict is a draft: "4 guesses are not confirmed."; empty for a result.
    pub draft: String,
    /// "Order 1001 is saved, but its event was never sent."
    pub sentence: String,
    /// "Shop crashed after the commit …", or the note that says most.
    pub reason: String,
    /// The reason as the card has it.
    pub cause: Vec<CauseSentence>,
    /// "Shop crashes after the commit.", for a window that has no room for the cause.
    pub crash: String,
    /// "Also found: Duplicate, Stuck.", if the run has findings of other kinds than the worst; mostly empty.
    pub others: String,
    /// "1 order → 2 events → 1 parcel"; empty if the promise pairs nothing.
    pub chain: Vec<ChainLink>,
    /// One line for each promise, if there are several.
    pub promises: Vec<PromiseView>,
    /// The lines below the chain.
    pub promise_lines: Vec<PromiseLine>,
    /// The line of effects, which takes the place of both in a system with many promises; else empty.
    pub effects: Vec<PromiseLine>,
    /// The counts of all promises in words: "1 order → 1 event."
    pub numbers: String,
    /// "Stopped after 60 s."; none for a run that came to rest, or ended where its text says.
    pub ended: Option<String>,
    pub design: DesignView,
    pub action: CardAction,
    /// "Fix it", as a second button of a design that is at risk.
    pub repair: Option<OfferView>,
    /// The text has errors: the verdict is that of the last valid text.
    pub outdated: bool,
    /// The colour of the verdict would mislead: the design may fail elsewhere, or the verdict is not that of the text.
    pub is_grey: bool,
    /// The run has no fault and its design fails. Word, sentence and colour are about the design.
    pub is_at_risk: bool,
    /// Nothing on the page is green then.
    pub has_doubt: bool,
    /// "That is intended" and "Forbid it", if the reason is a doubt about a difference; "Fix it", if that doubt has a run.
    pub answers: Vec<OfferView>,
    /// While it is set, what is below the card must not move.
    pub hold: Option<CardHold>,
}

impl VerdictView {
    /// "Lost", or "Draft · Lost".
    pub fn flagged_word(&self, language: Language) -> String {
        match self.draft.is_empty() {
            true => self.word.clone(),
            false => format!("{} · {}", Draft::word(language), self.word),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CardHold {
    Drag,
    Play,
}

/// The card's button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CardAction {
    None,
    Accept(OfferView),
    FindWeakSpot,
    Explain,
    /// As `Explain`; the search for changes has found none.
    ExplainWithoutRepair,
}

pub fn verdict(state: &ResultState, context: &ViewContext<'_>) -> VerdictView {
    let (session, language) = (context.session, context.language);
    if session.cover.hides_run() {
        return VerdictView {
            symbol: '?',
            word: texts::covered_word(language).to_owned(),
            sentence: crate::app::core::cover::promised(context.loaded, language),
            hold: None,
            ..undisclosed(language)
        };
    }
    if session.playing && !session.is_outdated() {
        return undisclosed(language);
    }
    let verdict = shown_verdict(context);
    let outdated = session.is_outdated() && !session.has_never_run();
    let outcome = state.design.current(session);
    let is_covered = session.cover.hides_design();
    let design = design::view(&state.design, verdict, context);
    // Notes name weak places and cures.
    let notes = if is_covered { Vec::new() } else { notes(state, context) };
    let doubts = state.design.doubts(session);
    let doubt = doubts
        .first()
        .filter(|_| matches!(verdict, Verdict::Healthy | Verdict::NothingPromised));
    // A condition that is never true changes every result, so it comes before all else.
    let advice = state.advice.current(session);
    let null_test = advice.as_ref().and_then(|advice| advice.null_test.as_ref());
    let mut broken = advice
        .iter()
        .flat_map(|advice| &advice.broken)
        .filter(|_| is_broken(verdict) && !is_covered);
    let swapped = broken.find(|promise| promise.is_swapped);
    let doubt = null_test.map(|test| &test.doubt).or(doubt);
    let reason = match outdated {
        true => Some(texts::program_has_errors(language).to_owned()),
        false if let Some(doubt) = doubt => Some(doubt.sentence(language).to_owned()),
        false if let Some(promise) = swapped => Some(promise.sentence(promise.line, language)),
        false => Some(reason(context)).filter(|reason| !reason.is_empty()),
    };
    // A further promise is no answer to a broken one; *Why* still offers it.
    let is_answer = |offer: &&OfferView| !(is_broken(verdict) && matches!(offer.offer, AdviceAction::AddPromise(_)));
    let is_edit = |offer: &&OfferView| {
        !matches!(
            offer.offer,
            AdviceAction::ShowDoubt(_) | AdviceAction::AllowDifference(_) | AdviceAction::ForbidDifference(_)
        )
    };
    let offer = notes
        .iter()
        .flat_map(|note| &note.offers)
        .filter(is_edit)
        .find(is_answer);
    let action = match offer {
        _ if is_covered || session.is_outdated() => CardAction::None,
        _ if let Some(test) = null_test => CardAction::Accept(OfferView {
            offer: AdviceAction::CorrectNullTest,
            label: texts::correct_null_test(language, &test.condition),
            text: test.condition.clone(),
        }),
        // Without a promise, the first step is to add one.
        _ if let Some(doubt) = doubt.filter(|_| verdict.is_healthy() || offer.is_none()) => {
            let shown = doubt_offer(0, doubt, context).or(offer.cloned());
            shown.map_or(CardAction::Explain, CardAction::Accept)
        }
        _ if !design.warning.is_empty() && !state.design.fails(session) => CardAction::Explain,
        _ if !design.warning.is_empty() => CardAction::Accept(OfferView {
            offer: AdviceAction::ShowFailure,
            label: texts::show_failure(language).to_owned(),
            text: String::new(),
        }),
        _ if verdict.is_healthy() => CardAction::FindWeakSpot,
        Some(offer) => CardAction::Accept(offer.clone()),
        None if state.changes.current(session).is_some() => CardAction::ExplainWithoutRepair,
        None if is_broken(verdict) && state.changes.is_unknown(session) => CardAction::Accept(fix_it(language)),
        None => CardAction::Explain,
    };
    let is_open = match &outcome {
        DesignOutcome::Swept(shown) => shown.result.unfinished.is_some() || !shown.result.verdict.is_healthy(),
        DesignOutcome::Pending | DesignOutcome::TooLarge => true,
    };
    let is_unproven = is_open || is_covered || !design.warning.is_empty();
    let journeys = context.run.journeys(&context.loaded.scenario);
    let draft = context.loaded.draft();
    let note = || notes.first().filter(|_| !session.has_never_run());
    let is_about_run = reason.is_some() && !outdated && doubt.is_none() && swapped.is_none();
    let reason = reason.or_else(|| Some(note()?.text.clone())).unwrap_or_default();
    let crash =
        cause::crash_sentence(context.run, &context.loaded.scenario, language).filter(|_| !session.is_outdated());
    let sentences = match is_about_run {
        true => cause::of_run(context.run, &context.loaded.scenario, language),
        false => cause::of_note(&format!("{reason} {}", crash.as_deref().unwrap_or_default())),
    };
    let card = VerdictView {
        verdict,
        symbol: if draft.is_some() { '?' } else { verdict.symbol() },
        word: verdict.word(language).to_owned(),
        sentence: sentence(context),
        cause: sentences,
        crash: crash.unwrap_or_default(),
        reason,
        others: other_kinds(context),
        chain: journeys.chain(&context.run.trace, &context.run.assessment, language),
        promises: promises(context),
        promise_lines: promise_lines(context),
        effects: effects(&context.run.assessment, &context.loaded.scenario, language),
        numbers: context.run.assessment.shown_numbers(&context.loaded.scenario, language),
        ended: ended(context),
        design,
        action,
        repair: None,
        outdated,
        is_grey: outdated || draft.is_some() || verdict.is_healthy() && is_unproven,
        is_at_risk: false,
        has_doubt: !doubts.is_empty(),
        answers: doubt.map_or_else(Vec::new, |doubt| answers(doubt, state, context)),
        hold: session.is_dragging().then_some(CardHold::Drag),
        draft: draft.map_or_else(String::new, |draft| draft.sentences(language).join(" ")),
    };

    if session.is_beginning_of_system() && doubt.is_none() {
        return as_invitation(card, context);
    }
    let hides_failure = !card.design.warning.is_empty() && state.design.fails(session) && null_test.is_none();
    match hides_failure {
        true => with_failure_first(card, state, context),
        false => card,
    }
}

/// Asks for the next click, in place of a verdict.
fn as_invitation(card: VerdictView, context: &ViewContext<'_>) -> VerdictView {
    let language = context.language;
    let reason = texts::building_reason(language).to_owned();
    VerdictView {
        symbol: '+',
        word: texts::building_word(language).to_owned(),
        sentence: texts::building_sentence(language, &context.program.services[0].name),
        cause: cause::of_note(&reason),
        reason,
        design: DesignView::default(),
        action: CardAction::None,
        ..card
    }
}

/// The buttons behind the sentence of the first doubt.
fn answers(doubt: &Doubt, state: &ResultState, context: &ViewContext<'_>) -> Vec<OfferView> {
    let session = context.session;
    let mut answers = doubt_answers(0, state, context);
    let has_search = state.changes.is_unknown(session) || state.changes.current(session).is_some();
    if doubt.text.is_some() && has_search && state.has_doubt_to_fix(session) {
        answers.push(fix_it(context.language));
    }
    answers
}

fn fix_it(language: Language) -> OfferView {
    OfferView {
        offer: AdviceAction::ShowChanges,
        label: texts::fix_it(language).to_owned(),
        text: String::new(),
    }
}

/// The card of a run that breaks no promise, although its design fails. A text without a crash asks about the design, so the failure
/// becomes the headline. Without any fault, the word is about the design, too.
fn with_failure_first(mut card: VerdictView, state: &ResultState, context: &ViewContext<'_>) -> VerdictView {
    let (session, language) = (context.session, context.language);
    let (harm, doubts) = (state.design.harm(session), state.design.doubts(session));
    card.sentence = beside_failure(&card.sentence, language);

    let of_trial = failed_trial(&doubts).map(|trial| trial.sentence(language).to_owned());
    let failure = harm.map(|harm| harm.sentence(language)).or(of_trial);
    if let Some(sentence) = failure.filter(|_| context.faults.is_empty()) {
        let reason = match card.verdict {
            Verdict::Healthy => texts::run_has_no_fault(language).to_owned(),
            _ => card.sentence,
        };
        let can_repair = state.changes.is_unknown(session) || state.changes.current(session).is_some();
        card.design.warning.clear();
        return VerdictView {
            symbol: AT_RISK,
            word: texts::at_risk(language).to_owned(),
            sentence,
            cause: cause::of_note(&reason),
            reason,
            answers: Vec::new(),
            repair: (can_repair && card.verdict.is_healthy()).then(|| fix_it(language)),
            is_at_risk: true,
            ..card
        };
    }

    let has_crash = context.faults.iter().any(|fault| fault.kind().is_replaced_in_sweeps());
    if let Some(harm) = harm.filter(|_| !has_crash && doubts.is_empty()) {
        let of_run = std::mem::replace(&mut card.sentence, harm.objection(language));
        card.design.warning.clear();
        if !card.verdict.is_healthy() {
            card.cause = cause::of_note(&of_run);
            card.reason = of_run;
        }
    }
    card
}

fn shown_verdict(context: &ViewContext<'_>) -> Verdict {
    match context.session.has_never_run() {
        true => Verdict::Unknown,
        false => context.run.verdict(),
    }
}

fn sentence(context: &ViewContext<'_>) -> String {
    if context.session.has_never_run() {
        return texts::program_has_not_run(context.language).to_owned();
    }
    let assessment = &context.run.assessment;
    assessment.sentence(&context.loaded.scenario, &context.faults, context.language)
}

/// The cause of the worst finding, or what saved a healthy run; may be empty.
fn reason(context: &ViewContext<'_>) -> String {
    let why = context.run.why(&context.loaded.scenario);
    why.map_or_else(String::new, |why| why.conclusion(context.program, context.language))
}

fn ended(context: &ViewContext<'_>) -> Option<String> {
    let (language, trace) = (context.language, &context.run.trace);
    let events = trace.events.len() as u64;
    Some(match (trace.ended, &context.session.long_run) {
        (Ended::Rest, _) => return None,
        (_, Some(long_run)) => texts::still_running(language, &grouped(events.max(long_run.events().into()), language)),
        (Ended::Until, None) if story::is_over(trace, &context.run.assessment) => return None,
        // The text has set this end with `until`.
        (Ended::Until, None) if context.program.settings.end_by_timers.is_none() => return None,
        (Ended::Until, None) => texts::stopped_after(language, &duration(trace.ended_at, language)),
        (Ended::Bound, None) if trace.last.is_endless() => {
            texts::stopped_endless(language, &duration(trace.ended_at, language))
        }
        (Ended::Bound, None) => texts::stopped_at_limit(
            language,
            &grouped(events, language),
            &duration(trace.ended_at, language),
        ),
    })
}

/// Names each kind of finding but the worst.
fn other_kinds(context: &ViewContext<'_>) -> String {
    let findings = context.run.findings();
    let is_other = |kind: &FindingKind| {
        let mut of_kind = findings.iter().filter(|found| found.kind == *kind);
        findings.first().is_some_and(|worst| worst.kind != *kind)
            && of_kind.any(|found| !context.run.assessment.repeats_loss(found))
    };
    let kinds = FindingKind::ALL.into_iter().filter(is_other);
    let words: Vec<&str> = kinds
        .map(|kind| describe::finding_kind(kind, context.language))
        .collect();
    match words.is_empty() {
        true => String::new(),
        false => texts::other_findings(context.language, &words.join(", ")),
    }
}

/// The card of a run that is being played: it does not tell the ending.
fn undisclosed(language: Language) -> VerdictView {
    VerdictView {
        verdict: Verdict::Unknown,
        symbol: '…',
        word: texts::result_open(language).to_owned(),
        draft: String::new(),
        sentence: texts::result_at_end(language).to_owned(),
        reason: String::new(),
        cause: Vec::new(),
        crash: String::new(),
        others: String::new(),
        chain: Vec::new(),
        promises: Vec::new(),
        promise_lines: Vec::new(),
        effects: Vec::new(),
        numbers: String::new(),
        ended: None,
        design: DesignView::default(),
        action: CardAction::None,
        repair: None,
        outdated: false,
        is_grey: true,
        is_at_risk: false,
        has_doubt: false,
        answers: Vec::new(),
        hold: Some(CardHold::Play),
    }
}
