//! The order in which tables, queues and outside parties get a row where height is short.

use super::{TimelineContext, cause};
use crate::judge::story::BreachKind;
use crate::model::program::Relation;

/// The harmed one, and then those that explain the result. A story is about its cause, so there the harm follows the places of the cause.
pub(super) fn stores(context: &TimelineContext<'_>) -> Vec<Relation> {
    let mut stores = cause::stores(context);
    if let Some(harmed) = harmed(context).filter(|_| !is_story(context)) {
        stores.retain(|store| *store != harmed);
        stores.insert(0, harmed);
    }
    stores
}

fn harmed(context: &TimelineContext<'_>) -> Option<Relation> {
    let worst = context.breaches.first()?;
    // A message that is left over is listed before the effect that is missing for it.
    let breaches = context.breaches.iter();
    let mut alike = breaches.take_while(|breach| breach.finding == worst.finding);
    let harm = alike.find(|breach| breach.kind != BreachKind::Left).unwrap_or(worst);
    let has_lane = context.lanes.iter().any(|lane| lane.relation() == Some(harm.relation));
    has_lane.then_some(harm.relation)
}

/// True if the result is about the first promise, and tells the harm in that promise's own sentences.
fn is_story(context: &TimelineContext<'_>) -> bool {
    let told = context.run.assessment.findings.first();
    let first = context.loaded.scenario.promises.first();
    told.is_some_and(|finding| finding.promise == 0) && first.is_some_and(|promise| !promise.sentences.is_empty())
}
