//! The *textbook form*: each handler does its inbox entry, its work and its outbox rows in one transaction, and each party that can take
//! a key has one. A status that a message could overtake only moves forward.
//!
//! It is four edits, each made at all places that need it. A handler stays as it is where an edit would meet a veto.

use super::idempotency_keys::with_party_keyed;
use super::switched;
use crate::change::edits::outbox::{direct_requests, stored, stored_with_all_work};
use crate::change::edits::reading::consumer::Consumer;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::facts::{BlockFacts, StepFacts, WriteKind};
use crate::change::edits::reading::handler::Handler;
use crate::change::edits::reading::relay::relays;
use crate::change::edits::reading::words::{does, encloses};
use crate::change::edits::rules::vetoes::forbids_text;
use crate::change::edits::switches::{lacks_inbox, with_inbox, with_inbox_behind_begin};
use crate::change::edits::writing::borders::{with_rollbacks, with_transactions_in_caller};
use crate::change::edits::writing::keys::takes_no_key;
use crate::change::edits::writing::one_transaction::enclosed;
use crate::change::edits::writing::work_ids::with_id_passed;
use crate::language::outline::{Block, Words};
use crate::model::expression::Expr;
use crate::model::program::{AssignTarget, EffectCount, Instruction, Pc, PromiseKind, Relation};
use crate::model::sql::Statement;

/// An edit of one trigger.
type EditOfHandler = for<'d> fn(&'d Editable<'d>, &'d Block<'d>) -> Option<String>;

pub fn outboxes(editable: &Editable<'_>) -> String {
    in_each_handler(editable, with_outbox)
}

pub fn inboxes(editable: &Editable<'_>) -> String {
    in_each_handler(editable, with_needed_inbox)
}

/// A party needs a key if a promise forbids a second call, and its caller can run again.
pub fn keys(editable: &Editable<'_>) -> String {
    let mut text = editable.text.to_owned();
    for index in 0..editable.scenario.program.outsides.len() as u16 {
        let party = Relation::Outside(index);
        let calls = |block: &&BlockFacts<'_>| block.steps.iter().any(|step| step.targets().contains(&party));
        let is_repeated = editable.facts.iter().filter(calls).any(|block| !block.is_input());
        if is_repeated && promised_counts(editable, party).any(|count| count != EffectCount::AtLeastOne) {
            let keyed = editable.then(&text, |now| {
                with_party_keyed(now, index).filter(|keyed| !forbids_text(now, keyed))
            });
            text = keyed.unwrap_or(text);
        }
    }
    text
}

fn in_each_handler(editable: &Editable<'_>, edit: EditOfHandler) -> String {
    let handlers = editable.triggers().filter_map(|trigger| Handler::at(editable, trigger));
    handlers.fold(editable.text.to_owned(), |text, handler| {
        editable
            .then(&text, |now| edit(now, handler.find(now)?))
            .unwrap_or(text)
    })
}

/// Stores all requests of a handler or, if it must see the outcome of a call, its messages.
pub fn with_outbox<'d>(editable: &'d Editable<'d>, trigger: &'d Block<'d>) -> Option<String> {
    let attempt = |editable: &Editable<'_>, trigger: &Block<'_>| {
        let mut requests = direct_requests(editable, &relays(editable), trigger);
        requests.retain(|request| !may_be_lost(editable, request));
        let messages = Vec::from_iter(requests.iter().copied().filter(|line| does(line, &["publish"])));
        let mut choices = vec![requests, messages];
        choices.dedup_by_key(|choice| choice.len());
        choices.iter().filter(|choice| !choice.is_empty()).find_map(|choice| {
            let text = stored_with_all_work(editable, trigger, choice).or_else(|| stored(editable, trigger, choice));
            allowed(editable, text?)
        })
    };
    attempt(editable, trigger).or_else(|| {
        direct_requests(editable, &relays(editable), trigger).first()?;
        let (handler, (hoisted, _)) = (
            Handler::at(editable, trigger)?,
            with_transactions_in_caller(editable, trigger)?,
        );
        editable.then(&hoisted, |hoisted| attempt(hoisted, handler.find(hoisted)?))
    })
}

/// True for a mail whose author has chosen "perhaps never". A relay would turn that into "perhaps twice".
fn may_be_lost(editable: &Editable<'_>, request: &Block<'_>) -> bool {
    let mut targets = editable.steps_at(request).flat_map(StepFacts::targets);
    targets.any(|target| {
        let has_no_key = matches!(target, Relation::Outside(_))
            && takes_no_key(editable.scenario.program.short_relation_name(target));
        has_no_key && promised_counts(editable, target).any(|count| count == EffectCount::AtMostOne)
    })
}

fn promised_counts(editable: &Editable<'_>, target: Relation) -> impl Iterator<Item = EffectCount> {
    editable
        .scenario
        .promises
        .iter()
        .filter_map(move |promise| match &promise.kind {
            PromiseKind::Each { count, effect, .. } if effect.relation == target => Some(*count),
            _ => None,
        })
}

fn with_needed_inbox<'d>(editable: &'d Editable<'d>, trigger: &'d Block<'d>) -> Option<String> {
    let block = editable.facts_of(trigger)?;
    if is_idempotent(block, &editable.facts)
        || !with_consumer(editable, trigger, |consumer| Some(lacks_inbox(editable, consumer)))?
    {
        return None;
    }

    let handler = Handler::at(editable, trigger)?;
    let passed = with_id_passed(editable, trigger).unwrap_or_else(|| editable.text.to_owned());
    editable.then(&passed, |passed| {
        let trigger = handler.find(passed)?;
        if trigger.words.has("batch") {
            let edited = |text: &String| !text.contains(&passed.text[passed.lines(trigger)]);
            return allowed(passed, switched::inbox(passed).into_iter().find(edited)?);
        }
        let behind_begin = enclosed(passed, trigger, &[]).and_then(|enclosed| {
            passed.then(&enclosed, |now| {
                with_consumer(now, handler.find(now)?, |own| with_inbox_behind_begin(now, own))
            })
        });
        let by_switch = || allowed(passed, with_inbox(passed, trigger)?);
        behind_begin.and_then(|text| allowed(passed, text)).or_else(by_switch)
    })
}

fn with_consumer<T>(
    editable: &Editable<'_>,
    trigger: &Block<'_>,
    ask: impl FnOnce(&Consumer<'_>) -> Option<T>,
) -> Option<T> {
    let bodies = editable.bodies();
    let service = editable
        .declared("service")
        .find(|service| encloses(service, trigger))?;
    ask(&Consumer::of(
        editable,
        &bodies,
        service,
        editable.trigger_of(trigger)?,
    )?)
}

/// True if a second delivery changes nothing: each step can be repeated, or follows only where an update has moved a status on.
fn is_idempotent(block: &BlockFacts<'_>, all: &[BlockFacts<'_>]) -> bool {
    let others = Vec::from_iter(block.steps.iter().filter(|step| !can_be_repeated(step, block, all)));
    let guards_others = |(branch, instruction): (Pc, &Instruction)| {
        let Instruction::Unless {
            condition, otherwise, ..
        } = instruction
        else {
            return false;
        };
        let mut asks_for_move = false;
        condition.visit(&mut |part| asks_for_move |= is_result_of_move(part, block));
        let decided = block.decided_by(branch).unwrap_or_default();
        let is_beside_first = |step: &StepFacts<'_>| (step.pc < *otherwise) == (others[0].pc < *otherwise);
        asks_for_move
            && others
                .iter()
                .all(|step| decided.contains(&step.pc) && is_beside_first(step))
    };
    others.is_empty() || block.code().any(guards_others)
}

/// True for the variable with the result of an update that asks for the column which it sets.
fn is_result_of_move(value: &Expr, block: &BlockFacts<'_>) -> bool {
    block.steps.iter().any(|step| {
        let Instruction::Step {
            into: Some(AssignTarget::Local(slot)),
            ..
        } = block.instruction(step.pc)
        else {
            return false;
        };
        let mut assignments = step.assignments().into_iter();
        *value == Expr::Local(*slot) && assignments.any(|(table, column, _)| step.asks_for_column(table, column))
    })
}

/// True if a second run of a step changes nothing, also after other handlers have run.
fn can_be_repeated(step: &StepFacts<'_>, block: &BlockFacts<'_>, all: &[BlockFacts<'_>]) -> bool {
    let Some(statement) = step.statement().filter(|_| step.is_usual && step.writes()) else {
        return true;
    };
    let has_conflict_clause = matches!(statement.main(), Statement::Insert(insert) if insert.on_conflict.is_some());
    let adds_row = !step.tables_with(WriteKind::Insert).is_empty()
        && !has_conflict_clause
        && block.on_duplicate(step.pc).is_none();

    let rivals = all
        .iter()
        .filter(|other| other.block != block.block)
        .flat_map(|other| &other.steps);
    let set_elsewhere = Vec::from_iter(
        rivals
            .flat_map(StepFacts::assignments)
            .map(|(table, column, _)| (table, column)),
    );
    let overwrites = step.assignments().into_iter().any(|(table, column, value)| {
        // A status gets its own guard.
        let is_status = matches!(value.written_operand(), Expr::Literal(_));
        !is_status && set_elsewhere.contains(&(table, column)) && !step.asks_for_column(table, column)
    });
    !adds_row && !step.counts() && !overwrites
}

fn allowed(editable: &Editable<'_>, text: String) -> Option<String> {
    Some(with_rollbacks(editable, text)).filter(|text| !forbids_text(editable, text))
}
