//! The count of crash points that hold, in words.

use crate::analysis::search::DesignResult;

use crate::base::sorting::Inserting;
use crate::base::texts::{self, Language};
use crate::model::program::Side;
use std::collections::BTreeSet;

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
        _ if all == 0 => String::new(),
        1.. => texts::design_fails(language, &harmful_places(result, language)),
        0 if holding < all => texts::design_undecided(language, &holding, &all),
        0 if result.doubts.is_empty() => texts::design_holds(language, &all),
        0 => with_doubts(&texts::design_holds(language, &all), result.doubts.len(), language),
    }
}

/// Returns "But a crash does harm at 1 of 5 points."
pub(crate) fn warning(result: &DesignResult, language: Language) -> String {
    texts::but_design_fails(language, &harmful_places(result, language))
}

/// Returns "at 1 of 5 points". Where many points repeat a few steps, it counts those: "after 2 steps in Payment".
fn harmful_places(result: &DesignResult, language: Language) -> String {
    let harmful = &result.harmful;
    let steps: BTreeSet<_> = harmful
        .iter()
        .map(|point| (&point.step.service, &point.step.step))
        .inserted();
    if result.outcomes.points.len() <= DOTS_MAX || steps.len() == harmful.len() {
        return texts::harm_at_points(language, &harmful.len(), &result.outcomes.points.len());
    }

    let places = match harmful.iter().all(|point| point.side == Side::After) {
        true => texts::harm_after_steps(language, &steps.len()),
        false => texts::harm_at_steps(language, &steps.len()),
    };
    let services: BTreeSet<_> = steps.iter().map(|(service, _)| *service).inserted();
    match services.first() {
        Some(service) if services.len() == 1 => texts::harm_in_service(language, &places, service),
        _ => texts::harm_in_services(language, &places, &services.len()),
    }
}

/// Returns "7 of 7 crash points hold, with a doubt".
pub fn with_doubts(count: &str, doubts: usize, language: Language) -> String {
    match doubts {
        0 => count.to_owned(),
        _ => format!("{count}, {}", texts::design_doubts(language, &doubts)),
    }
}
