//! The count of crash points that hold, in words.

use crate::base::texts::{self, Language};
use crate::search::{DesignResult, Doubt, failed_trial, reservation};

/// With more crash points, dots and counts stand for places in the program.
pub(super) const DOTS_MAX: usize = 24;

/// Returns "1 of 5 crash points fails"; empty for a design that holds and has no crash point.
pub(crate) fn count(result: &DesignResult, language: Language) -> String {
    let (points, without) = (&result.outcomes.points, result.outcomes.without);
    let all = points.len();
    let failing = points.iter().filter(|verdict| verdict.kind().is_some()).count();
    let holding = points.iter().filter(|verdict| verdict.is_healthy()).count();
    match failing {
        _ if without.kind().is_some() => texts::design_fails_without_crash(language).to_owned(),
        _ if let Some(trial) = failed_trial(&result.doubts) => trial.way_to_fail(language),
        _ if all == 0 => String::new(),
        1.. => texts::design_fails(language, &harmful_places(result, language)),
        0 if holding < all => texts::design_undecided(language, &holding, &all),
        0 => with_doubts(&texts::design_holds(language, &all), &result.doubts, language),
    }
}

/// Returns "But a crash does harm at 1 of 5 points."
pub(crate) fn warning(result: &DesignResult, language: Language) -> String {
    texts::but_design_fails(language, &harmful_places(result, language))
}

/// Returns "at 1 of 5 points". Among many points it names the places in the program: "in Payment after the commit".
fn harmful_places(result: &DesignResult, language: Language) -> String {
    let points = &result.outcomes.points;
    match &result.harm {
        Some(harm) if result.unfinished.is_some() => harm.worst_place(language),
        Some(harm) if points.len() > DOTS_MAX => harm.places(language),
        _ => {
            let failing = points.iter().filter(|verdict| verdict.kind().is_some());
            texts::harm_at_points(language, &failing.count(), &points.len())
        }
    }
}

/// Returns "7 of 7 crash points hold, with a doubt".
pub(crate) fn with_doubts(count: &str, doubts: &[Doubt], language: Language) -> String {
    match reservation(doubts, language) {
        Some(reservation) => format!("{count}, {reservation}"),
        None => count.to_owned(),
    }
}

/// Returns "But the design fails if a step is slow.", or "But there is a doubt."
pub(crate) fn warning_of_trials(doubts: &[Doubt], language: Language) -> String {
    match failed_trial(doubts) {
        Some(trial) => texts::but_the_design(language, &trial.way_to_fail(language)),
        None => texts::but_doubts(language, &doubts.len()),
    }
}
