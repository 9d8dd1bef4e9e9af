//! Takes the requests that go with a part out of their outboxes. They are then cut like any other, and leave no idle relay behind.

use super::extent::Extent;
use crate::change::edits::outbox::sent_directly;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::outboxes;
use crate::change::edits::reading::words::encloses;
use crate::change::edits::switches::without_outdated_marks;
use crate::language::outline::Block;
use crate::language::parse_if_valid;
use crate::model::program::Scenario;
use crate::model::program::part::Part;

/// Returns the text with its scenario, and the part in that.
pub(super) fn sent_directly_for(text: &str, scenario: &Scenario, part: Part) -> (String, Scenario, Part) {
    let next = with_one_outbox_left(&Editable::new(text, scenario), part).and_then(|direct| {
        let direct = without_outdated_marks(text, &direct);
        let edited = parse_if_valid(&direct)?;
        let same = Part::find(&edited.program, &part.key(&scenario.program))?;
        Some(sent_directly_for(&direct, &edited, same))
    });
    next.unwrap_or_else(|| (text.to_owned(), scenario.clone(), part))
}

/// The requests of a removed service leave, and those to a removed part.
fn with_one_outbox_left(editable: &Editable<'_>, part: Part) -> Option<String> {
    let extent = Extent::of(editable, part).ok();
    let service = editable.declaration(part).filter(|_| matches!(part, Part::Service(_)));
    let lacks_target = |send: &&Block<'_>| {
        let mut steps = editable.steps_at(send);
        steps.all(|step| {
            extent
                .as_ref()
                .is_some_and(|extent| extent.remainder().lacks_targets_of(step.request))
        })
    };
    outboxes(editable).iter().find_map(|outbox| {
        let is_removed = |line: &Block<'_>| service.is_some_and(|service| encloses(service, line));
        let mut inserts = outbox.inserts.clone();
        inserts.retain(|insert| {
            is_removed(insert)
                || outbox
                    .sends_of(insert)
                    .is_some_and(|sends| sends.iter().all(lacks_target))
        });
        // A service that does more than relay stays whole.
        let mut triggers = editable
            .triggers()
            .filter(|trigger| encloses(outbox.relay().service, trigger));
        if inserts.is_empty() || is_removed(outbox.relay().trigger) || triggers.nth(1).is_some() {
            return None;
        }
        sent_directly(editable, outbox, &inserts)
    })
}
