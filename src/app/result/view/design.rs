//! The card's statement about the design.

use crate::app::result::design::{DesignOutcome, DesignState, is_broken};
use crate::app::run_view::{ViewContext, design_count};
use crate::base::texts::{self, Language, duration};
use crate::judge::describe;
use crate::judge::verdict::Verdict;
use crate::model::program::RESTART_DEFAULT;
use crate::search::{CrashHarm, Doubt, database_assumptions};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DesignView {
    /// "1 of 5 crash points fails"; may be empty.
    pub count: String,
    /// "But 3 of 7 crash points fail.", beside a run that breaks no promise.
    pub warning: String,
    /// "Holds only if bank drops repeats by the key order_id."; mostly empty.
    pub assumptions: String,
    /// "All 39 crash points hold, and 412 other faults, …"; empty unless the design holds.
    pub scope: String,
}

/// `run` is the verdict on show.
pub fn view(state: &DesignState, run: Verdict, context: &ViewContext<'_>) -> DesignView {
    let (session, language) = (context.session, context.language);
    let harm = state.harm(session);
    // Without promises, a count of points that hold would mislead.
    if session.cover.hides_design() || session.is_outdated() || run == Verdict::NothingPromised && harm.is_none() {
        return DesignView::default();
    }

    let outcome = state.current(session);
    let view = match (&outcome, harm) {
        (DesignOutcome::Pending, Some(harm)) => {
            let view = before_count(harm, run, language);
            DesignView {
                count: format!("{} …", view.count),
                ..view
            }
        }
        (DesignOutcome::TooLarge, Some(harm)) => DesignView {
            assumptions: texts::design_points_untried(language).to_owned(),
            ..before_count(harm, run, language)
        },
        (DesignOutcome::TooLarge, None) => of_small_copy(&state.doubts(session), run, language),
        _ => design(&outcome, run, language),
    };
    with_assumed_defaults(view, &outcome, context)
}

fn hides_harm(run: Verdict) -> bool {
    matches!(run, Verdict::Healthy | Verdict::NothingPromised)
}

/// No crash point of the design itself is counted, but its small copy can have doubts.
fn of_small_copy(doubts: &[Doubt], run: Verdict, language: Language) -> DesignView {
    let mut view = design(&DesignOutcome::TooLarge, run, language);
    if !doubts.is_empty() && hides_harm(run) {
        view.warning = design_count::warning_of_trials(doubts, language);
        texts::design_doubts_of_copy(language).clone_into(&mut view.assumptions);
    }
    view
}

fn before_count(harm: &CrashHarm, run: Verdict, language: Language) -> DesignView {
    let place = harm.worst_place(language);
    DesignView {
        count: texts::design_fails(language, &place),
        warning: if hides_harm(run) {
            texts::but_design_fails(language, &place)
        } else {
            String::new()
        },
        ..DesignView::default()
    }
}

/// Adds the defaults of brokers that can change the result; the notes have all. The rules of a database also belong to a design without conditions.
fn with_assumed_defaults(mut design: DesignView, outcome: &DesignOutcome, context: &ViewContext<'_>) -> DesignView {
    if design.assumptions.is_empty() {
        design.assumptions =
            database_assumptions(&context.loaded.text, &context.loaded.scenario, context.language).join(" ");
    }
    if let DesignOutcome::Swept(shown) = outcome {
        let names = describe::default_names(&shown.deciding_defaults, context.language);
        design.assumptions = format!("{} {names}", design.assumptions).trim().to_owned();
    }
    design
}

fn design(outcome: &DesignOutcome, run: Verdict, language: Language) -> DesignView {
    let only = |count: &str| DesignView {
        count: count.to_owned(),
        ..DesignView::default()
    };
    let (result, is_final) = match outcome {
        DesignOutcome::Pending => return only(texts::design_pending(language)),
        DesignOutcome::TooLarge => return only(texts::design_too_large(language)),
        DesignOutcome::Swept(shown) => (&shown.result, shown.is_final),
    };
    let verdicts = || result.outcomes.points.iter().copied();
    let (all, without) = (result.outcomes.points.len(), result.outcomes.without);
    let failing = verdicts().filter(|verdict| is_broken(*verdict)).count();
    let holding = verdicts().filter(|verdict| verdict.is_healthy()).count();
    let warning = match failing {
        _ if !hides_harm(run) => String::new(),
        0 if is_broken(without) => texts::but_fails_without_crash(language).to_owned(),
        0 if !result.doubts.is_empty() => design_count::warning_of_trials(&result.doubts, language),
        0 if result.owes_nothing => texts::but_nothing_owed(language).to_owned(),
        0 => String::new(),
        _ => design_count::warning(result, language),
    };
    let count = design_count::count(result, language);
    if is_broken(without) {
        return DesignView {
            warning,
            ..only(&count)
        };
    }
    // The faults of this run are not those of the sweep.
    let count = match all > 0 && holding == all && is_broken(run) {
        true => texts::design_holds_one_crash(language, &duration(RESTART_DEFAULT, language)),
        false => count,
    };
    DesignView {
        count,
        warning,
        scope: match result.scope_sentence(language) {
            Some(scope) if is_final && !is_broken(run) => scope,
            _ => String::new(),
        },
        assumptions: match is_final {
            true if is_broken(run) => result.conditions_of_failure(language).join(" "),
            true => result.conditions_beside_doubts(language).join(" "),
            false if result.verdict.is_healthy() => texts::design_seeking_doubts(language).to_owned(),
            false => String::new(),
        },
    }
}
