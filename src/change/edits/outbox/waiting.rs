//! Adds `waiting in` lines to the promises, so that a cause with an unsent outbox row does not count as lost.

use super::rows::Rows;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::requests::target;
use crate::change::edits::reading::words::{head_of, mentions, name};
use crate::change::edits::writing::waiting::{of_own_row, with_waiting};
use crate::language::outline::{Block, Splice, Word, Words};

pub(super) fn new_lines<'d>(editable: &'d Editable<'d>, database: &Block<'_>, rows: &Rows<'d>) -> Vec<Splice> {
    let mut splices = Vec::new();
    for (index, route) in rows.routes.iter().enumerate().filter(|(_, route)| route.is_new) {
        let Some(row) = rows.rows.iter().find(|row| row.route == index) else {
            continue;
        };
        let own_rows = match rows.has_several_targets() {
            true => format!("{} = {} and ", rows.target_column, route.value),
            false => String::new(),
        };
        splices.extend(editable.declared("promise").filter_map(|promise| {
            let condition = condition(editable, promise, target(editable, row.request))?;
            let line = format!(
                "waiting in {}.{} where {own_rows}{condition}not sent",
                database.name(),
                rows.table.rsplit('.').next()?.trim_matches('"')
            );
            with_waiting(editable, promise, &line)
        }));
    }
    splices
}

/// The condition for the row of a cause, up to its last `and`. `None` if the promise is not about this target.
fn condition(editable: &Editable<'_>, promise: &Block<'_>, target: &str) -> Option<String> {
    let topic = editable.members("broker", "topic").find(|topic| topic.name() == target);
    let is_target = |set: &[Word<'_>]| {
        name(set)
            .is_some_and(|relation| relation == target || topic.is_some_and(|topic| mentions(&topic.words, relation)))
    };
    let filter = |set: &[Word<'_>]| set.behind("where").map(|condition| editable.code(condition));

    let (effect, rest) = head_of(promise);
    let (set, matching) = (effect.behind("one")?, rest.behind("matching")?);
    let parts = if is_target(set) {
        vec![filter(set), Some(of_own_row(editable, matching))]
    } else {
        let mut sets = promise
            .children
            .iter()
            .filter_map(|child| child.words.behind("waiting in"));
        let queue = sets.find(|set| is_target(set) && !rest.get(2..).is_some_and(is_target))?;
        vec![filter(queue)]
    };
    let joined = |part: String| match part.to_lowercase().contains(" or ") {
        true => format!("({part}) and "),
        false => format!("{part} and "),
    };
    Some(parts.into_iter().flatten().map(joined).collect())
}
