//! The named edits that a change contains. They name its cures, and bring their costs.
//!
//! An inbox, an outbox, a key, an early mark and the place of an acknowledgement are known by the `Design`, however they were written.
//! Any other edit counts if one of its proposals lies on the way from the earlier text to the later one.

use super::relays::StandardRelay;
use super::{HandlerName, changed_handlers};
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::change::edits::design::side_effects::SideEffects;
use crate::change::edits::offer::Caveat;
use crate::change::edits::offer::design_costs::DesignCosts;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::requests::target;
use crate::change::edits::table::{EDITS, Edit, EditTrait, Weaker, edit_named};
use crate::judge::verdict::allowed_by;
use crate::language::outline::{Block, unshared_lines};
use crate::model::program::FindingKind;
use crate::model::program::design::{StepFacts, WriteKind};
use crate::search::Assumption;

const KNOWN_BY_DESIGN: [&str; 5] = [
    "inbox",
    "outbox",
    "idempotency-key",
    "acknowledge-first",
    "acknowledge-last",
];

#[derive(Clone, Debug)]
pub(crate) struct MadeEdit {
    pub edit: &'static Edit,
    /// `None` for a change of a declaration.
    pub handler: Option<HandlerName>,
    /// The outside party or queue that it is about.
    pub target: Option<String>,
}

impl MadeEdit {
    fn named(name: &str, handler: Option<&HandlerName>, target: Option<&str>) -> Option<MadeEdit> {
        Some(MadeEdit {
            edit: edit_named(name)?,
            handler: handler.cloned(),
            target: target.map(str::to_owned),
        })
    }
}

pub(super) fn between(before: &Editable<'_>, after: &Editable<'_>) -> Vec<MadeEdit> {
    let mut made = Vec::new();
    for (name, handler) in changed_handlers(before, after) {
        let Some(old) = name.find(before) else { continue };
        let (had, has) = (entries(before, old), entries(after, handler));
        for (pattern, had, has) in [("outbox", had.0, has.0), ("inbox", had.1, has.1)] {
            made.extend(MadeEdit::named(pattern, Some(&name), None).filter(|_| has > had));
        }
        let is_early = |design: &Editable<'_>, handler| {
            let pass = design
                .facts_of(handler)
                .filter(|pass| pass.steps.iter().any(StepFacts::acknowledges));
            Some(pass?.acknowledges_before(StepFacts::has_effect))
        };
        made.extend(match (is_early(before, old), is_early(after, handler)) {
            (Some(false), Some(true)) => MadeEdit::named("acknowledge-first", Some(&name), None),
            (Some(true), Some(false)) => MadeEdit::named("acknowledge-last", Some(&name), None),
            _ => None,
        });
    }
    let known = Assumption::all(&before.scenario.program);
    for assumption in Assumption::all(&after.scenario.program)
        .iter()
        .filter(|new| !known.contains(new))
    {
        if let Assumption::IdempotencyKey { party, .. } = assumption {
            made.extend(MadeEdit::named("idempotency-key", None, Some(party)));
        }
    }
    let known = marked_first(before);
    for target in marked_first(after).into_iter().filter(|target| !known.contains(target)) {
        made.extend(MadeEdit::named("mark-before-sending", None, Some(target)));
    }

    // An inbox or outbox brings a transaction and further lines, which can look like a moved statement.
    let patterns = made.iter().filter(|one| ["inbox", "outbox"].contains(&one.edit.name));
    let with_pattern = Vec::from_iter(patterns.filter_map(|pattern| pattern.handler.clone()));
    made.extend(proposed_on_the_way(before, after).into_iter().filter(|other| {
        let has_pattern = other
            .handler
            .as_ref()
            .is_some_and(|handler| with_pattern.contains(handler));
        !has_pattern || !other.edit.moves_statement()
    }));
    made
}

/// The numbers of the lines of a handler that insert into an outbox, and into an inbox.
fn entries(editable: &Editable<'_>, handler: &Block<'_>) -> (usize, usize) {
    let steps = Vec::from_iter(
        handler
            .descendants()
            .into_iter()
            .filter_map(|line| editable.steps_at(line).next()),
    );
    let inserted = steps.iter().flat_map(|step| step.tables_with(WriteKind::Insert));
    let rows = inserted.filter(|table| editable.design.is_outbox(*table)).count();
    (rows, steps.iter().filter(|step| step.is_inbox_entry()).count())
}

fn marked_first<'d>(editable: &'d Editable<'d>) -> Vec<&'d str> {
    let mut targets = Vec::new();
    for relay in StandardRelay::all(editable) {
        let sends = relay.sends().iter().filter(|send| relay.marks_first(editable, send));
        targets.extend(sends.map(|send| target(editable, send)));
    }
    targets
}

fn proposed_on_the_way(before: &Editable<'_>, after: &Editable<'_>) -> Vec<MadeEdit> {
    let (start, goal) = (lines_of(before.text), lines_of(after.text));
    let distance = |(removed, added): (Vec<usize>, Vec<usize>)| removed.len() + added.len();
    let whole = distance(unshared_lines(&start, &goal));
    let mut made = Vec::new();
    for edit in EDITS.iter().filter(|edit| !KNOWN_BY_DESIGN.contains(&edit.name)) {
        for text in (edit.propose)(before) {
            let proposed = lines_of(&text);
            let (step, rest) = (
                distance(unshared_lines(&start, &proposed)),
                distance(unshared_lines(&proposed, &goal)),
            );
            if step == 0 || step + rest > whole {
                continue;
            }
            let changed = |now: &Editable<'_>| Some(changed_handlers(before, now).into_iter().next()?.0);
            let handler = before.then(&text, changed);
            made.push(MadeEdit {
                edit,
                handler,
                target: None,
            });
        }
    }
    made
}

/// A switch keeps the lines that it replaces as comments.
fn lines_of(text: &str) -> Vec<&str> {
    let lines = text
        .lines()
        .map(|line| line.split("--").next().unwrap_or_default().trim());
    lines.filter(|line| !line.is_empty()).collect()
}

pub(super) fn costs(before: &Editable<'_>, after: &Editable<'_>, made: &[MadeEdit], language: Language) -> Vec<String> {
    let contained = EDITS
        .iter()
        .filter(|edit| made.iter().any(|one| one.edit.name == edit.name));
    let mut names = Vec::from_iter(contained.map(|edit| edit.name));
    let allows_losses = |design: &Editable<'_>| {
        let promises = design.scenario.promises.iter();
        promises
            .filter(|promise| allowed_by(promise) == Some(FindingKind::Lost))
            .count()
    };
    if allows_losses(after) > allows_losses(before) {
        names.push(Weaker::AtMostOne.name());
    }
    let mut costs = Vec::new();
    for name in names {
        let (edit, cost) = (texts::repair_rule(language, name), texts::edit_cost(language, name));
        costs.extend((!cost.is_empty()).then(|| format!("{}: {cost}", capitalised(edit))));
    }

    let may_repeat = made.iter().any(|one| one.edit.has_trait(EditTrait::MayRepeat));
    costs.extend(DesignCosts::between(before.scenario, after.scenario, may_repeat).sentences(language));

    let [old, new] = [before, after].map(|design| SideEffects::of(&[design.trace()]));
    let mut spanned = Vec::from_iter(new.spanned.into_iter().filter(|party| !old.spanned.contains(party)));
    spanned.dedup();
    let slow_lock = new.slow_lock.filter(|_| spanned.is_empty() && old.slow_lock.is_none());
    costs.extend(
        spanned
            .into_iter()
            .map(|party| Caveat::CallInTransaction(party).sentence(language)),
    );
    costs.extend(slow_lock.map(|lock| lock.sentence(language)));
    costs
}
