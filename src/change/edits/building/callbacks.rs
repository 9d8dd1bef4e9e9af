//! Lets a provider call back: its web hooks go into a queue, which its caller reads.

use super::answers::read_by;
use super::draft::Draft;
use super::flow::Flow;
use super::names;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::writing::declaring::behind_last;
use crate::model::program::Relation;
use crate::model::program::part::Part;

/// The timeout of the sender. It makes no promise about the order of its hooks.
const QUEUE_RULES: &str = "lease 30s order any";

pub(super) fn caller_of(editable: &Editable<'_>, provider: u16) -> Option<u16> {
    Some(Flow::of(editable).writers(Relation::Outside(provider)).first()?.service)
}

pub(super) fn calling_back(editable: &Editable<'_>, provider: u16) -> Option<Vec<Draft>> {
    let party = &editable.scenario.program.outsides[usize::from(provider)];
    let caller = caller_of(editable, provider).filter(|_| party.callback.is_none())?;
    let own_name = format!("{}_hooks", party.record.name);
    // The broker of the system may be a product, with other rules.
    let (broker, queue) = (
        names::unused(editable, &["web"]),
        names::unused(editable, &[names::HOOKS, &own_name]),
    );
    let text = editable.spliced(vec![
        behind_last(
            editable,
            &["broker", "database"],
            &format!("broker {broker}\n  queue {queue} {QUEUE_RULES}"),
        )?,
        editable.appended(
            &editable.declaration(Part::Outside(provider))?.words,
            &format!(" calls back {queue} after 5s"),
        ),
    ]);

    let status = names::unused_status(editable, &names::CALLED_BACK);
    editable.then(&text, |now| {
        let hooks = now.scenario.program.outsides[usize::from(provider)].callback?.queue;
        Some(read_by(now, hooks, caller, Some(&status)))
    })
}
