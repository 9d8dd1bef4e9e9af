//! The edits of the textbook form, for one handler. Each returns the ways to make it, the best first, and none if it is not needed.

use super::idempotency_keys::with_party_keyed;
use super::loops::inbox_for_each;
use crate::change::edits::outbox::{direct_requests, stored, stored_with_all_work, with_decline_stored};
use crate::change::edits::reading::consumer::Consumer;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::handler::Handler;
use crate::change::edits::reading::relay::relays;
use crate::change::edits::reading::words::{does, encloses};
use crate::change::edits::switches::{LAST, SwitchKind, set_to};
use crate::change::edits::switches::{lacks_inbox, with_inbox, with_inbox_behind_begin};
use crate::change::edits::writing::borders::{with_rollbacks, with_transactions_in_caller};
use crate::change::edits::writing::one_transaction::enclosed;
use crate::change::edits::writing::work_ids::with_id_known;
use crate::judge::describe::reaches_people;
use crate::language::outline::Block;
use crate::model::expression::Expr;
use crate::model::program::design::{BlockFacts, StepFacts, WriteKind};
use crate::model::program::{AssignTarget, EffectCount, Instruction, Pc, PromiseKind, Relation};
use crate::model::sql::Statement;

/// Stores all requests of a handler or, if it must see the outcome of a call, its messages. A call that can be declined goes first.
pub fn outbox(editable: &Editable<'_>, trigger: &Block<'_>) -> Vec<String> {
    // A call beside nothing but an inbox entry only needs its key.
    let has_news = |block: &BlockFacts<'_>| {
        let mut steps = block.steps.iter();
        steps.any(|step| step.publishes() || step.writes() && !step.is_inbox_entry())
    };
    if !editable.facts_of(trigger).is_some_and(has_news) {
        return Vec::new();
    }

    let mut texts = with_requests_stored(editable, trigger);
    if !direct_requests(editable, &relays(editable), trigger).is_empty()
        && let Some(handler) = Handler::at(editable, trigger)
        && let Some((text, scenario)) = with_transactions_in_caller(editable, trigger)
    {
        let hoisted = Editable::new(&text, &scenario);
        texts.extend(
            handler
                .find(&hoisted)
                .map_or_else(Vec::new, |own| with_requests_stored(&hoisted, own)),
        );
    }
    texts.into_iter().map(|text| with_rollbacks(editable, text)).collect()
}

fn with_requests_stored(editable: &Editable<'_>, trigger: &Block<'_>) -> Vec<String> {
    let mut requests = direct_requests(editable, &relays(editable), trigger);
    requests.retain(|request| !may_be_lost(editable, request));
    let with_decline = with_decline_stored(editable, trigger, &requests);
    let messages = Vec::from_iter(requests.iter().copied().filter(|line| does(line, &["publish"])));
    let mut choices = vec![requests, messages];
    choices.dedup_by_key(|choice| choice.len());
    choices.retain(|choice| !choice.is_empty());
    let text = |choice: &Vec<&Block<'_>>| {
        stored_with_all_work(editable, trigger, choice).or_else(|| stored(editable, trigger, choice))
    };
    with_decline
        .into_iter()
        .chain(choices.iter().filter_map(text))
        .collect()
}

/// A job commits the rows of its work together with its mark.
pub fn transaction(editable: &Editable<'_>, trigger: &Block<'_>) -> Vec<String> {
    let job = editable.facts_of(trigger).filter(|block| block.is_job_with_work());
    let text = job.and_then(|_| enclosed(editable, trigger, &[]));
    Vec::from_iter(text.filter(|text| text != editable.text))
}

/// A receiver that writes acknowledges after its commit, unless its author has chosen "perhaps never".
pub fn acknowledgement(editable: &Editable<'_>, trigger: &Block<'_>) -> Vec<String> {
    let Some(block) = editable.facts_of(trigger).filter(|block| block.receives()) else {
        return Vec::new();
    };
    let mut counts = block
        .steps
        .iter()
        .flat_map(StepFacts::targets)
        .flat_map(|target| promised_counts(editable, target));
    if !block.acknowledges_before(StepFacts::writes) || counts.any(|count| count == EffectCount::AtMostOne) {
        return Vec::new();
    }
    with_changed(editable, trigger, set_to(editable, SwitchKind::Ack, LAST)).collect()
}

/// The texts in which this trigger, or a method that it runs, has changed.
pub(super) fn with_changed(
    editable: &Editable<'_>,
    trigger: &Block<'_>,
    texts: Vec<String>,
) -> impl Iterator<Item = String> {
    let methods = editable
        .lines_run_by(trigger)
        .into_iter()
        .filter_map(|line| editable.method_of(line));
    let blocks = Vec::from_iter(
        methods
            .chain([trigger])
            .map(|block| &editable.text[editable.lines(block)]),
    );
    texts
        .into_iter()
        .filter(move |text| !blocks.iter().all(|lines| text.contains(lines)))
}

/// A party needs a key if a promise forbids a second call, and its caller can run again. One that reaches people seldom takes a key,
/// so that is an offer of its own.
pub fn key(editable: &Editable<'_>, trigger: &Block<'_>) -> Vec<String> {
    let repeated = editable.facts_of(trigger).filter(|block| !block.is_input());
    let targets = repeated
        .into_iter()
        .flat_map(|block| &block.steps)
        .flat_map(StepFacts::targets);
    let keyed = |target| match target {
        _ if reaches_people(editable.scenario.program.short_relation_name(target)) => None,
        Relation::Outside(index) if promised_counts(editable, target).any(|count| count != EffectCount::AtLeastOne) => {
            with_party_keyed(editable, index)
        }
        _ => None,
    };
    targets.filter_map(keyed).collect()
}

/// True for a call without a key whose author has chosen "perhaps never". A relay would turn that into "perhaps twice".
fn may_be_lost(editable: &Editable<'_>, request: &Block<'_>) -> bool {
    let outsides = &editable.scenario.program.outsides;
    let mut targets = editable.steps_at(request).flat_map(StepFacts::targets);
    targets.any(|target| {
        let has_no_key =
            matches!(target, Relation::Outside(party) if outsides[usize::from(party)].record.uniques.is_empty());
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

/// A consumer needs an inbox if a second delivery would change something.
pub fn inbox(editable: &Editable<'_>, trigger: &Block<'_>) -> Vec<String> {
    let is_needed = editable
        .facts_of(trigger)
        .is_some_and(|block| !is_idempotent(editable, block))
        && with_consumer(editable, trigger, |consumer| Some(lacks_inbox(editable, consumer))) == Some(true);
    let Some(handler) = Handler::at(editable, trigger).filter(|_| is_needed) else {
        return Vec::new();
    };

    let Some(passed) = with_id_known(editable, trigger) else {
        return Vec::new();
    };
    let ways: [InboxWay; 3] = [in_each_round, first_in_transaction, |editable, trigger| {
        with_inbox(editable, trigger)
    }];
    let texts = ways
        .into_iter()
        .filter_map(|way| editable.then(&passed, |now| way(now, handler.find(now)?)));
    texts.map(|text| with_rollbacks(editable, text)).collect()
}

type InboxWay = fn(&Editable<'_>, &Block<'_>) -> Option<String>;

/// For the messages of a batch.
fn in_each_round(editable: &Editable<'_>, trigger: &Block<'_>) -> Option<String> {
    with_changed(editable, trigger, inbox_for_each(editable)).next()
}

fn first_in_transaction(editable: &Editable<'_>, trigger: &Block<'_>) -> Option<String> {
    let handler = Handler::at(editable, trigger).filter(|_| !editable.takes_batch(trigger))?;
    editable.then(&enclosed(editable, trigger, &[])?, |now| {
        with_consumer(now, handler.find(now)?, |consumer| {
            with_inbox_behind_begin(now, consumer)
        })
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

/// True if a second delivery does no harm: each step can or may be repeated, or follows only where an update has moved a status on.
fn is_idempotent(editable: &Editable<'_>, block: &BlockFacts<'_>) -> bool {
    let allows_repeats = |table: Relation| {
        let counts = Vec::from_iter(promised_counts(editable, table));
        !counts.is_empty() && counts.iter().all(|count| *count == EffectCount::AtLeastOne)
    };
    let matters = |step: &&StepFacts<'_>| {
        !can_be_repeated(step, block, &editable.design.blocks) && !step.targets().into_iter().all(allows_repeats)
    };
    let others = Vec::from_iter(block.steps.iter().filter(matters));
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
