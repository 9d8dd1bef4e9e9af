//! The notes beside the verdict, each with the edits that it offers.

use super::{NoteView, OfferView};
use crate::app::result::ResultState;
use crate::app::result::advice::{Advice, AdviceAction, WeakPlace, missed};
use crate::app::run_view::ViewContext;
use crate::base::texts::{self, Language};
use crate::change::suggest;
use crate::engine::simulation::trace::EventKind;
use crate::judge::describe;
use crate::judge::verdict::{Note, Verdict};
use crate::model::program::{Fault, Relation};
use crate::search::Doubt;

/// The notes of the verdict but the one that is its sentence, and the advice.
pub(super) fn notes(state: &ResultState, context: &ViewContext<'_>) -> Vec<NoteView> {
    let (assessment, scenario, language) = (&context.run.assessment, &context.loaded.scenario, context.language);
    let advice = state.advice.current(context.session).cloned().unwrap_or_default();
    let deciding = assessment
        .notes
        .iter()
        .position(|note| note.decides(assessment.verdict));
    let mut notes: Vec<NoteView> = first_failure(context).into_iter().collect();
    let mut unmentioned: Vec<Relation> = Vec::new();
    for (index, note) in assessment.notes.iter().enumerate() {
        match note {
            Note::Unmentioned(relation) => unmentioned.push(*relation),
            _ if deciding == Some(index) => {}
            // The page says it beside the verdict.
            Note::Stopped => {}
            _ => notes.push(NoteView {
                text: note.sentence(scenario, &context.faults, language),
                offers: Vec::new(),
            }),
        }
    }
    notes.extend(renaming(&advice, language));
    notes.extend(doubts(state, context));
    notes.extend(weak_place(&advice, context));
    notes.extend(broken_promises(&advice, language));
    notes.extend(changes(state, context));
    notes.extend(missing_promises(&advice, &unmentioned, context));
    let remarks = describe::product_remarks(scenario, context.run.trace.ended_at, language);
    notes.extend(remarks.into_iter().map(|text| NoteView {
        text,
        offers: Vec::new(),
    }));
    if context.session.is_outdated() {
        // They are edits of the last valid text, and would replace what was typed since.
        notes.iter_mut().for_each(|note| note.offers.clear());
    }
    notes
}

/// The doubts of the design. If it fails, the misleading spellings take their place.
fn doubts(state: &ResultState, context: &ViewContext<'_>) -> Vec<NoteView> {
    let doubts = state.design.doubts(context.session);
    let note = |(index, doubt): (usize, &Doubt)| NoteView {
        text: doubt.sentence(context.language).to_owned(),
        offers: doubt_offer(index, doubt, context)
            .into_iter()
            .chain(doubt_answers(index, state, context))
            .collect(),
    };
    let spelled = |doubt: &Doubt| NoteView {
        offers: Vec::new(),
        ..note((0, doubt))
    };
    match doubts.is_empty() {
        true => state
            .advice
            .current(context.session)
            .iter()
            .flat_map(|own| &own.spellings)
            .map(spelled)
            .collect(),
        false => doubts.iter().enumerate().map(note).collect(),
    }
}

/// The buttons that allow and forbid the difference of a doubt, each with its line.
pub(super) fn doubt_answers(index: usize, state: &ResultState, context: &ViewContext<'_>) -> Vec<OfferView> {
    let Some(answers) = state.design.answers(index, context.session) else {
        return Vec::new();
    };
    let allow = OfferView {
        offer: AdviceAction::AllowDifference(index),
        label: texts::allow_difference(context.language).to_owned(),
        text: answers.allowance,
    };
    let forbid = answers.promise.map(|text| OfferView {
        offer: AdviceAction::ForbidDifference(index),
        label: texts::forbid_difference(context.language).to_owned(),
        text,
    });
    [allow].into_iter().chain(forbid).collect()
}

/// The button that shows the run of a doubt, or its line. `None` if that run is on show.
pub(super) fn doubt_offer(index: usize, doubt: &Doubt, context: &ViewContext<'_>) -> Option<OfferView> {
    let label = match &doubt.text {
        Some(text) if **text == *context.session.text => return None,
        Some(_) if doubt.failure.is_some() => texts::show_failure(context.language).to_owned(),
        Some(_) => texts::show_doubt(context.language).to_owned(),
        None => texts::show_doubt_line(context.language, &doubt.line),
    };
    Some(OfferView {
        offer: AdviceAction::ShowDoubt(index),
        label,
        text: doubt.fault.as_ref().map(Fault::to_string).unwrap_or_default(),
    })
}

/// A promise often has nothing to check because the first insert fails.
fn first_failure(context: &ViewContext<'_>) -> Option<NoteView> {
    context
        .run
        .assessment
        .notes
        .iter()
        .find(|note| matches!(note, Note::NothingToCheck(_)))?;
    let failed = context
        .run
        .trace
        .events
        .iter()
        .find(|event| matches!(event.kind, EventKind::PassFailed { .. }))?;
    Some(NoteView {
        text: context.explain(failed),
        offers: Vec::new(),
    })
}

fn renaming(advice: &Advice, language: Language) -> Option<NoteView> {
    let renaming = advice.renaming.as_ref()?;
    Some(NoteView {
        text: texts::fault_has_former_name(language, &renaming.new, &renaming.old),
        offers: vec![OfferView {
            offer: AdviceAction::RenameInFaults,
            label: texts::rename_in_faults(language).to_owned(),
            text: format!("{} → {}", renaming.old, renaming.new),
        }],
    })
}

/// "This design breaks elsewhere: Shop crashes after commit (lost)."
fn weak_place(advice: &Advice, context: &ViewContext<'_>) -> Option<NoteView> {
    let language = context.language;
    Some(match advice.weak_place.as_ref()? {
        WeakPlace::Nowhere(points) => NoteView {
            text: texts::no_weak_place(language, points),
            offers: Vec::new(),
        },
        WeakPlace::At(point, verdict) => {
            let who = context.program.instance(&point.step.service, point.step.instance)?;
            let who = context.program.instance_name(who);
            let crash = texts::crash_at(language, &describe::place_in(context.program, point, language), &who);
            let moved = missed(context.loaded).and_then(|marker| context.faults.get(marker));
            NoteView {
                text: texts::own_weak_place(language, &crash, &verdict.word(language).to_lowercase()),
                offers: vec![OfferView {
                    offer: AdviceAction::HitWeakPlace,
                    label: texts::hit_weak_place(language).to_owned(),
                    text: moved.map(Fault::to_string).unwrap_or_default(),
                }],
            }
        }
    })
}

/// The result of the search for changes, with a button that shows them.
fn changes(state: &ResultState, context: &ViewContext<'_>) -> Option<NoteView> {
    let (found, language) = (state.changes.current(context.session)?, context.language);
    let best = found.offers.first().map(|best| OfferView {
        offer: AdviceAction::ShowChanges,
        label: texts::fix_it(language).to_owned(),
        text: best.sentence(language),
    });
    Some(NoteView {
        text: found.remark(language).to_owned(),
        offers: best.into_iter().collect(),
    })
}

fn broken_promises(advice: &Advice, language: Language) -> Vec<NoteView> {
    let note = |(index, broken): (usize, &suggest::BrokenPromise)| NoteView {
        text: broken.sentence(broken.line, language),
        offers: broken
            .correction
            .iter()
            .map(|correction| OfferView {
                offer: AdviceAction::CorrectPromise(index),
                label: texts::correct_promise(language).to_owned(),
                text: correction.clone(),
            })
            .collect(),
    };
    advice.broken.iter().enumerate().map(note).collect()
}

/// One note for everything that no promise mentions, with a button for each promise that is missing.
fn missing_promises(advice: &Advice, unmentioned: &[Relation], context: &ViewContext<'_>) -> Option<NoteView> {
    let (program, language) = (context.program, context.language);
    let names: Vec<String> = unmentioned
        .iter()
        .map(|relation| program.relation_name(*relation))
        .collect();
    let promises = advice.promises.iter().enumerate();
    let offers: Vec<OfferView> = promises
        .map(|(index, promise)| OfferView {
            offer: AdviceAction::AddPromise(index),
            label: texts::add_promise(language, &program.relation_name(promise.about)),
            text: promise.text.clone(),
        })
        .collect();
    let is_said = names.is_empty() || context.run.verdict() == Verdict::NothingPromised && names.len() == 1;
    let text = match is_said {
        true => String::new(),
        false => texts::note_unmentioned(language, &names.join("`, `")),
    };
    (!text.is_empty() || !offers.is_empty()).then_some(NoteView { text, offers })
}
