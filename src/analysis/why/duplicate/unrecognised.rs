//! Reasons why the second attempt was not recognised: no record of the first one, or one that came too late, was missed or has
//! another key.

use super::super::deciding::DecidingWrite;
use super::super::reason::{Reason, Sign};
use super::super::trace_query::TableAccess;
use super::Fork;
use crate::analysis::journey::Entry;
use crate::base::fact::{Change, EventId};
use crate::base::value::{Name, Row, Value};
use crate::engine::simulation::{Branch, BranchRead, MemoryContent, PassOutcome};
use crate::model::expression::{Expr, Operator};
use crate::model::program::conditions::condition_columns;
use crate::model::program::{AssignTarget, Instruction, Relation, Request};
use crate::model::sql::Statement;

impl Fork<'_, '_> {
    /// Why nothing recognised the second attempt as a duplicate of the first.
    pub(super) fn unrecognised(&self) -> Option<Reason> {
        let trace = self.trace;
        // The rounds of a loop are no attempts, unless one follows a failure.
        let (one, other) = self.top();
        let is_loop =
            trace.is_same_pass(one, other) && trace.before(other.max(one)).all(|id| trace.failure(id).is_none());
        if let Some((column, place)) = &self.different_key().filter(|_| !is_loop) {
            return Some(say!(trace, [self.second] => why_new_key(plain(column), place(*place)))?.showing(Sign::Leads));
        }
        if let Some(queue) = self.forgetful_filter() {
            return Some(say!(trace, [self.second] => why_id_forgotten(place(queue)))?.showing(Sign::Leads));
        }
        let (checked, is_one_pass) = (self.checked(), trace.is_same_pass(self.first, self.second));
        // Only handlers are expected to detect duplicates. For a sender or poller, a repetition or a race is the whole reason.
        if !trace.is_in_handler(self.first) || !trace.is_in_handler(self.second) {
            let is_race = !is_one_pass && self.repeated().is_none();
            let found = is_race.then(|| self.record_not_found(&checked))?;
            return found.filter(|own| own.signs.contains(&Sign::Leads));
        }
        let is_record = |row| trace.inserter(row).is_some_and(|by| trace.is_same_pass(by, self.first));
        let sees_first = |look| trace.is_asked(look) && trace.found(look).any(is_record);
        match checked[..] {
            // One check cannot tell two effects of its own pass apart.
            [(table, check), ..] if is_one_pass && checked.iter().all(|(_, own)| *own <= self.first) => {
                say!(trace, [check] => why_checked_once(place(table)))
            }
            [] if is_one_pass && trace.received(self.first) == trace.received(self.second) => None,
            [] if self.are_different_inputs() || trace.before(self.second).any(sees_first) => self.not_remembered(),
            [] => self.not_remembered().or_else(|| match self.first < self.second {
                true => say!(trace, [self.first] => why_no_record(who(self.second))),
                false => say!(trace, [self.first] => why_no_record_anywhere()),
            }),
            ref checked => self.record_not_found(checked),
        }
    }

    fn record_not_found(&self, checked: &[(Relation, EventId)]) -> Option<Reason> {
        let trace = self.trace;
        let facts = trace.pass(self.first).into_iter().flat_map(|id| trace.facts_of(id));
        let recorded = facts.filter(|(_, fact)| fact.change != Change::Delete);
        let recorded: Vec<(Entry, EventId)> = recorded.map(|(row, fact)| (row, fact.stamp.event)).collect();
        let has_looked = |written, look| trace.up_to(written).any(|id| trace.touches(id) == trace.touches(look));
        checked.iter().find_map(
            |&(table, looked)| match recorded.iter().find(|(row, _)| row.relation == table) {
                Some(&(row, written)) if written <= looked => {
                    let is_missed = trace.found(looked).next().is_none() && !trace.had_row(trace.pass_at(looked)?, row);
                    let is_guard = is_missed && trace.is_guarded_by(looked, self.second);
                    (is_guard && trace.is_same_pass(trace.inserter(row)?, written)).then_some(())?;
                    let miss = trace.miss(trace.lookup(looked)?, Some(row));
                    let reason = say!(trace, [looked] => why_record_missed(place(table), who(looked)))?;
                    Some(reason.and(Some(trace.state_miss(miss)?)).showing(Sign::Leads))
                }
                Some(&(_, written)) if trace.who(written) == trace.who(looked) || !has_looked(written, looked) => {
                    say!(trace, [looked, written] => why_checked_too_early(place(table), who(looked)))
                }
                Some(&(_, written)) => {
                    let race = say!(trace, [looked, written] => why_race(who(looked), place(table), who(written)))?;
                    // For a redelivery during the work, the redelivery is the main cause and the race comes second.
                    let is_redelivery = trace.is_same_message(looked, written);
                    Some(if is_redelivery { race } else { race.showing(Sign::Leads) })
                }
                // The attempt that began later can have won the race.
                None if self.second < self.first => {
                    let mut swapped = *self;
                    std::mem::swap(&mut swapped.first, &mut swapped.second);
                    swapped.record_not_found(&swapped.checked())
                }
                None => self.record_missing(table).filter(|_| trace.rows(looked).is_some()),
            },
        )
    }

    /// A branch compared the item with a variable in memory that its own block writes, and let it pass.
    fn not_remembered(&self) -> Option<Reason> {
        let (trace, first, who) = (self.trace, self.first, self.trace.who(self.second)?);
        let (pass, pc) = (trace.pass_at(self.second)?, trace.history.step(self.second)?.pc);
        let place_of_note = |pass, slot| {
            trace.block(pass)?.range(trace.program).find(|pc| {
                matches!(trace.instruction(who, *pc), Some(Instruction::Set { place, .. } | Instruction::Append { place, .. }) if *place == AssignTarget::Memory(slot))
            })
        };
        // A condition such as `calls < 100` is a limit, which recognises no item.
        let is_limit = |pc| {
            matches!(trace.instruction(who, pc), Some(Instruction::Unless { condition: Expr::Binary(_, _, bound), .. })
                if matches!(**bound, Expr::Literal(Value::Int(2..))))
        };
        let guards = trace.branches(pass).filter(|branch| trace.guards(branch, pc));
        let guards = guards.filter(|branch| !is_limit(branch.execution.pc));
        let mut reads = guards.flat_map(|branch| branch.reads.iter().map(move |read| (branch, read)));
        let (branch, read, slot, content) = reads.find_map(|(branch, read)| match *read {
            BranchRead::Memory { slot, ref content, .. } => {
                place_of_note(pass, slot).and(Some((branch, read, slot, content)))
            }
            BranchRead::Result(_) => None,
        })?;
        let earlier = trace.pass_at(first).filter(|_| trace.is_by(first, who))?;
        let note = place_of_note(earlier, slot)?;
        let is_behind_note = |id| trace.history.step(id).is_some_and(|step| step.pc > note);
        (earlier.end == PassOutcome::Done || earlier.has_step(is_behind_note)).then_some(())?;
        let is_foreign = |write: &DecidingWrite| write.event.is_none_or(|event| !trace.is_same_pass(event, first));
        let is_restarted = trace.process_end(who, first, self.second).is_some();
        let reason = match DecidingWrite::of_memory(read).filter(|write| write.after > first && is_foreign(write)) {
            _ if trace.who(first) != Some(who) => say!(trace, [first] => why_memory_of_other(who(first), who(who))),
            // A number that has been written since the restart counts attempts.
            Some(_) if is_restarted && matches!(content, MemoryContent::Value(Value::Int(_))) => None,
            _ if is_restarted => say!(trace, [first] => why_memory_lost(who(who))),
            Some(write) => self.done_after(&write, self.second),
            None if earlier.outlasts(branch.execution.events) => say!(trace, [first] => why_memory_too_late(who(who))),
            None => None,
        };
        Some(reason?.showing(Sign::Leads))
    }

    /// The key that could identify a repetition but differs between the two attempts: a unique key of the effects, or the id of the
    /// messages that led to them.
    fn different_key(&self) -> Option<(Name, Relation)> {
        let trace = self.trace;
        let rows = self.rows.zip(trace.program.table_schema(self.relation));
        let of_effects = rows.and_then(|((one, other), schema)| {
            let keys = schema.uniques.iter().filter(|unique| schema.is_chosen(unique));
            let mut columns = keys.flat_map(|unique| &unique.columns);
            let name = columns.find_map(|column| schema.names.get(usize::from(*column)))?;
            equal_but_for(one, other, name).then(|| (name.clone(), self.relation))
        });
        let message = |id| Some(trace.message(trace.delivery(id)?.1)?.1);
        let queue = || Some(Relation::Queue(trace.delivery(self.second)?.1.0));
        let are_twins = || Some(equal_but_for(message(self.first)?, message(self.second)?, "id"));
        // Two inputs with equal fields are copies only for a receiver that compares ids.
        let is_inbox = |(_, check): &(Relation, EventId)| trace.access(*check) == Some(TableAccess::Inserts);
        let has_filter = |(_, (queue, _))| trace.program.queues[usize::from(queue)].rules.dedupe.is_some();
        let is_compared = || self.checked().iter().any(is_inbox) || trace.delivery(self.second).is_some_and(has_filter);
        let may_check = !self.checked().is_empty() || trace.in_code(self.second, |own, all, _| own.writes_memory(all));
        let are_copies = || Some(are_twins()? && (may_check && !self.are_different_inputs() || is_compared()));
        of_effects.or_else(|| are_copies()?.then_some(("id".into(), queue()?)))
    }

    /// True if the two effects come from messages with different ids, of which neither repeats the other.
    pub(super) fn are_different_inputs(&self) -> bool {
        let id = |step| self.trace.message(self.trace.delivery(step)?.1)?.1.get("id");
        id(self.first) != id(self.second) && !self.is_repetition()
    }

    /// The queue that accepted a second message with the same id, although it discards duplicates for a time.
    fn forgetful_filter(&self) -> Option<Relation> {
        let trace = self.trace;
        let message = |step| match self.relation {
            Relation::Queue(_) => trace.handled(step),
            _ => Some(trace.delivery(step)?.1),
        };
        let (one, other) = (message(self.first)?, message(self.second)?);
        let id = |message| trace.field(message, "id");
        let is_copy = one != other && one.0 == other.0 && id(one).is_some() && id(one) == id(other);
        // With Artemis the id has not expired: two open transactions both passed the duplicate check.
        let schema = &trace.program.queues[usize::from(one.0)];
        let forgets = !trace.program.settings.broker(schema.broker).duplicate_voids_transaction;
        (is_copy && schema.rules.dedupe.is_some() && forgets).then_some(Relation::Queue(one.0))
    }

    /// The tables in which the second attempt looked for the first one, or whose unique indexes could have refused it.
    pub(super) fn checked(&self) -> Vec<(Relation, EventId)> {
        let trace = self.trace;
        let touched = trace.up_to(self.second).filter_map(|id| {
            let (table, access) = trace.touches(id)?;
            let (is_effect, schema) = (table == self.relation.source(), trace.program.table_schema(table)?);
            let asks = match access {
                TableAccess::Reads => (trace.rows(id) == Some(0) || !is_effect) && trace.is_guarded_by(id, self.second),
                TableAccess::Inserts if !trace.is_asked(id) && trace.statement(id)?.ignores_conflict() => false,
                TableAccess::Inserts => !is_effect && schema.uniques.iter().any(|unique| schema.is_chosen(unique)),
                TableAccess::Changes => false,
            };
            // A statement is no check if no write of the service can change its answer.
            let asked = condition_columns(trace.statement(id)?, table);
            let decides = |(column, value): &(u16, Expr)| {
                asked.contains(column) || trace.branches_on(id).any(|branch| self.can_turn(branch, value))
            };
            let records = |own: &Request| match own.sql() {
                _ if !trace.program.written_by(own).contains(&table) => false,
                Some((_, Statement::Update(update))) => update.set.iter().any(decides),
                _ => true,
            };
            let mut requests = trace.service(trace.who(id)?)?.requests();
            (asks && requests.any(|(.., own)| records(own))).then_some((table, id))
        });
        touched.collect()
    }

    /// False if a new value in a row cannot matter to a branch: it only tests that the row exists, or excludes another constant.
    fn can_turn(&self, branch: &Branch, value: &Expr) -> bool {
        let (who, pc) = (branch.execution.instance, branch.execution.pc);
        let Some(Instruction::Unless { condition, .. }) = self.trace.instruction(who, pc) else {
            return true;
        };
        match (condition, branch.taken == pc + 1) {
            (Expr::Binary(Operator::NotEqual, _, other), true) | (Expr::Binary(Operator::Equal, _, other), false) => {
                !matches!((&**other, value), (Expr::Literal(a @ Value::Text(_)), Expr::Literal(b)) if a != b)
            }
            _ => !branch.only_counts,
        }
    }

    /// The first attempt had its effect and left no row in a table.
    fn record_missing(&self, table: Relation) -> Option<Reason> {
        let (trace, first) = (self.trace, self.first);
        let is_outside = !matches!(self.relation.source(), Relation::Table { .. });
        let writes = |id| trace.changed(id).any(|row| row.relation == table);
        let is_written = trace.pass(first).into_iter().any(writes);
        match is_outside && is_written && trace.is_in_transaction(first) {
            true => say!(trace, [first] => why_effect_not_rolled_back(place(table), who(first))),
            false => say!(trace, [first] => why_record_missing(place(table), who(first))),
        }
    }
}

fn equal_but_for(one: &Row, other: &Row, key: &str) -> bool {
    let others = || one.fields().filter(|(name, _)| ***name != *key);
    others().all(|(name, value)| other.get(name) == Some(value))
        && others().any(|(_, value)| *value != Value::Null)
        && one.get(key) != other.get(key)
}
