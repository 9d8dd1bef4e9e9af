//! The few rows and messages by which an operator recognises a finding afterwards.
//!
//! Made from the finding and the conditions of its promise: solved for the missing side, they say what should be there.

use super::join::{equality, flatten};
use super::label::quoted;
use super::promise_rows::PromiseRows;
use super::{Finding, FindingDetails, Leftover, Subject};
use crate::base::texts::{self, Language, instant};
use crate::base::value::{Name, Row, Value};
use crate::model::expression::{Expr, Operator, Slot, evaluate};
use crate::model::program::conditions::condition_columns;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{
    CAUSE, EFFECT, FindingKind, Program, PromiseKind, Relation, Request, RowSet, Scenario, TriggerKind,
};

/// The signature of a finding: "shop.orders has 1001; rabbit.events has nothing with id = 'evt-1001'".
pub fn signature(finding: &Finding, scenario: &Scenario, language: Language) -> String {
    let promise = scenario.promises.get(finding.promise).map(|promise| &promise.kind);
    let writer = SignatureWriter {
        program: &scenario.program,
        promise,
        language,
    };
    writer.notes(finding).join("; ")
}

struct SignatureWriter<'a> {
    program: &'a Program,
    promise: Option<&'a PromiseKind>,
    language: Language,
}

impl SignatureWriter<'_> {
    fn notes(&self, finding: &Finding) -> Vec<String> {
        let (language, place) = (self.language, &self.relation(finding.subject.relation));
        match &finding.details {
            FindingDetails::Pairing {
                effects,
                held,
                cause_left,
                ..
            } => match (finding.kind, held) {
                (FindingKind::Phantom, _) => self.phantom(&finding.subject),
                (FindingKind::Duplicate, _) => self.duplicate(&finding.subject, effects).into_iter().collect(),
                (kind, Some(held)) => vec![self.held(kind, held)],
                (_, None) => self.lost(&finding.subject, *cause_left),
            },
            FindingDetails::Left(held) if is_final_result(finding, self.promise, self.program) => {
                let (key, since) = (quoted(&held.subject.shown_key()), instant(held.since, language));
                let is_row = matches!(held.subject.relation, Relation::Table { .. });
                Vec::from_iter(is_row.then(|| texts::sign_waits_since(language, &key, place, &since)))
            }
            FindingDetails::Left(held) => {
                Vec::from_iter(is_visible(&held.subject).then(|| self.held(finding.kind, held)))
            }
            FindingDetails::Sequence { per, items, .. } => {
                let of = per.as_ref().map(|per| format!("{}: ", quoted(per))).unwrap_or_default();
                vec![of + &texts::sign_sequence(language, place, &sequence(items))]
            }
            FindingDetails::Values { found, promised } => {
                vec![texts::sign_value(language, &quoted(found), place, &quoted(promised))]
            }
            FindingDetails::Size { found, allowed } => match self.promise {
                Some(PromiseKind::AtMost(_, set)) if set.filter.is_some() || !is_visible(&finding.subject) => {
                    Vec::new()
                }
                _ => vec![texts::sign_size(language, allowed, found, place)],
            },
            FindingDetails::Disagreement {
                cause,
                effect,
                compared,
            } => {
                let Some(PromiseKind::Agree {
                    effect: copy,
                    cause: source,
                    ..
                }) = self.promise
                else {
                    return Vec::new();
                };
                let mut sides = [(effect, copy, &compared[0]), (cause, source, &compared[1])];
                // "has nothing for it" follows the row that is there.
                if effect.is_none() {
                    sides.reverse();
                }
                // A queue may have delivered its message since.
                let sides = sides
                    .into_iter()
                    .filter(|(row, set, _)| row.is_none() || !matches!(set.relation, Relation::Queue(_)));
                sides
                    .map(|(row, set, columns)| self.side(row.as_ref(), set, columns))
                    .collect()
            }
        }
    }

    /// One of two sets that do not agree.
    fn side(&self, row: Option<&Subject>, set: &RowSet, columns: &[Name]) -> String {
        let (language, place) = (self.language, &self.relation(set.relation));
        match row {
            None if set.filter.is_some() => texts::sign_missing_match(language, place),
            None => texts::sign_missing(language, place),
            Some(row) if columns.is_empty() => texts::sign_has(language, &quoted(&row.shown_key()), place),
            Some(row) => texts::sign_has_with(language, &columns_of(row, columns), &quoted(&row.shown_key()), place),
        }
    }

    fn lost(&self, cause: &Subject, left: bool) -> Vec<String> {
        let Some(PromiseKind::Each {
            effect,
            matching,
            waiting,
            ..
        }) = self.promise
        else {
            return Vec::new();
        };
        let (place, key) = (&self.relation(cause.relation), &quoted(&cause.shown_key()));
        let seen = match left {
            true => texts::sign_has(self.language, key, place),
            // A log keeps the messages that have been read.
            false if matches!(cause.relation, Relation::Queue(_)) => texts::sign_left_queue(self.language, key, place),
            false => texts::sign_gone(self.language, key, place),
        };
        let place = &self.relation(effect.relation);
        let missing = match cause.row.as_ref().and_then(|row| wanted(matching, CAUSE, row, EFFECT)) {
            _ if is_narrow(effect, matching) => texts::sign_missing_match(self.language, place),
            Some((column, value)) => texts::sign_missing_with(self.language, &column, place, &quoted(&value)),
            None => texts::sign_missing(self.language, place),
        };
        let seen = is_visible(cause).then_some(seen);
        seen.into_iter()
            .chain([missing])
            .chain(self.none_waits(waiting))
            .collect()
    }

    fn phantom(&self, effect: &Subject) -> Vec<String> {
        let Some(PromiseKind::Each { cause, matching, .. }) = self.promise else {
            return Vec::new();
        };
        let (language, place) = (self.language, &self.relation(cause.relation));
        let wanted = effect.row.as_ref().and_then(|row| wanted(matching, EFFECT, row, CAUSE));
        // A queued message may precede its cause, so here the cause is still missing at the end.
        let missing = match (wanted, effect.relation) {
            _ if is_narrow(cause, matching) => texts::sign_missing_by_condition(language, place),
            (Some((column, value)), Relation::Queue(_) | Relation::Dead(_)) => {
                texts::sign_missing_with(language, &column, place, &quoted(&value))
            }
            (None, Relation::Queue(_) | Relation::Dead(_)) => texts::sign_missing(language, place),
            (Some((column, value)), _) => texts::sign_missing_with_then(language, &column, place, &quoted(&value)),
            (None, _) => texts::sign_missing_then(language, place),
        };
        let home = self.relation(effect.relation);
        let seen = is_visible(effect).then(|| texts::sign_got(language, &quoted(&effect.shown_key()), &home));
        seen.into_iter().chain([missing]).collect()
    }

    fn duplicate(&self, cause: &Subject, effects: &[Subject]) -> Option<String> {
        let first = effects.first()?;
        let (place, count) = (&self.relation(first.relation), &effects.len());
        if !is_visible(first) {
            return Some(texts::sign_changes(
                self.language,
                count,
                &quoted(&cause.shown_key()),
                place,
            ));
        }
        // A row or call without a key is shown by its first value, which the entries of other items can have, too.
        let is_own = matches!(first.relation, Relation::Queue(_)) || first.shown_key() == cause.shown_key();
        if is_own && effects.iter().all(|effect| effect.shown_key() == first.shown_key()) {
            return Some(texts::sign_duplicate(
                self.language,
                count,
                &quoted(&first.shown_key()),
                place,
            ));
        }
        let keys: Vec<Value> = effects.iter().map(|effect| effect.shown_key()).collect();
        let (key, origin) = (quoted(&cause.shown_key()), self.relation(cause.relation));
        Some(texts::sign_duplicates(
            self.language,
            count,
            &key,
            &listed(&keys),
            &origin,
            place,
        ))
    }

    fn held(&self, kind: FindingKind, held: &Leftover) -> String {
        let language = self.language;
        let (key, place) = (
            &quoted(&held.subject.shown_key()),
            &self.relation(held.subject.relation),
        );
        let since = &instant(held.since, language);
        let mut notes = vec![match held.subject.relation {
            Relation::Queue(_) | Relation::Dead(_) => texts::sign_accepted_at(language, key, place, since),
            _ => texts::sign_waits_since(language, key, place, since),
        }];
        if held.deliveries > 0 {
            notes.push(texts::sign_deliveries(language, &held.deliveries));
        }
        notes.extend(match kind {
            FindingKind::DeadLettered => Some(texts::sign_given_up(language).to_owned()),
            FindingKind::Blocked => Some(texts::sign_no_progress(language).to_owned()),
            _ => None,
        });
        notes.join(", ")
    }

    /// "it does not wait in the outbox".
    fn none_waits(&self, waiting: &[RowSet]) -> Option<String> {
        let places: Vec<String> = waiting.iter().map(|set| self.relation(set.relation)).collect();
        (!places.is_empty()).then(|| texts::sign_none_waits(self.language, &places.join(", ")))
    }

    fn relation(&self, relation: Relation) -> String {
        crate::judge::describe::relation(self.program, relation, self.language)
    }
}

/// True if a promise asks for more than an entry with the key of its cause. The place may then have one that does not count.
pub(super) fn is_narrow(effect: &RowSet, matching: &Expr) -> bool {
    effect.filter.is_some() || flatten(matching, Operator::And).len() > 1
}

/// True if the effects of one cause need not be copies of each other: the promise pairs by a range, or pairs a set with itself, such as
/// two bookings of one seat.
pub(super) fn counts_unlike_entries(promise: &PromiseKind, effects: &[Subject]) -> bool {
    use Operator::{Greater, GreaterOrEqual, Less, LessOrEqual};
    let PromiseKind::Each {
        effect,
        cause,
        matching,
        ..
    } = promise
    else {
        return false;
    };
    let compares = |part: &&Expr| matches!(part, Expr::Binary(Less | LessOrEqual | Greater | GreaterOrEqual, ..));
    let pairs_by_range = flatten(matching, Operator::And).iter().all(compares);
    let keys_differ = effects.windows(2).any(|pair| pair[0].keys != pair[1].keys);
    pairs_by_range || (effect == cause && keys_differ)
}

/// True if a `promise no` forbids a result of work, and not work that waits: a call, or a row of a table that no service polls, or
/// polls only by other columns than those of the promise.
pub(crate) fn is_final_result(finding: &Finding, promise: Option<&PromiseKind>, program: &Program) -> bool {
    let relation = finding.subject.relation;
    let names = program.table_schema(relation).map_or(&[][..], |schema| &schema.names);
    let tests_promised = |request: &Request| match (promise, request) {
        (Some(PromiseKind::No(set)), Request::Sql { statement, .. }) if set.filter.is_some() => {
            let columns = condition_columns(statement, relation).into_iter();
            columns
                .filter_map(|column| names.get(usize::from(column)))
                .any(|name| set.reads(name))
        }
        (Some(PromiseKind::No(set)), _) => set.filter.is_none(),
        _ => true,
    };
    let polls = |block: TriggerBlock| {
        block.polls(program)
            && block.inputs(program).contains(&relation)
            && (!matches!(block.kind(program), TriggerKind::Every(_))
                || block.steps(program).any(|(.., request)| tests_promised(request)))
    };
    let is_polled = finding.kind == FindingKind::Blocked || TriggerBlock::all(program).any(polls);
    matches!(finding.details, FindingDetails::Left(_))
        && matches!(relation, Relation::Outside(_) | Relation::Table { .. } if !is_polled)
}

/// False for an entry of `.changes`: the table shows no past change, and may no longer have the row.
fn is_visible(subject: &Subject) -> bool {
    !matches!(subject.relation, Relation::Changes { .. })
}

/// A column of the missing row and the value that the condition requires there, given the row in `known`. None where the
/// condition has no equality that can be solved for a column.
pub(super) fn wanted(matching: &Expr, known: Slot, row: &Row, missing: Slot) -> Option<(Name, Value)> {
    let scope = PromiseRows::default().with(known, row);
    let mut conjuncts = flatten(matching, Operator::And).into_iter();
    conjuncts.find_map(|conjunct| {
        let (given, asked) = equality(conjunct, known, missing)?;
        let [given, asked] = [given, asked].map(Expr::written_operand);
        solve(asked, evaluate(given, &scope).ok()?)
    })
}

/// The column that makes `expr` equal to `value`, and its value: through casts and text before or after it.
fn solve(expr: &Expr, value: Value) -> Option<(Name, Value)> {
    match expr {
        Expr::Field(of, column) if matches!(**of, Expr::Local(_)) => Some((column.clone(), value)),
        Expr::Cast(of, _) => solve(of, value),
        Expr::Binary(Operator::Concatenate, a, b) => {
            let Value::Text(text) = &value else {
                return None;
            };
            match (&**a, &**b) {
                (Expr::Literal(Value::Text(before)), rest) => solve(rest, bare(text.strip_prefix(&**before)?)),
                (rest, Expr::Literal(Value::Text(after))) => solve(rest, bare(text.strip_suffix(&**after)?)),
                _ => None,
            }
        }
        _ => None,
    }
}

/// A value that was joined to a text, as a number if it reads as one.
fn bare(text: &str) -> Value {
    text.parse().map_or_else(|_| Value::text(text), Value::Int)
}

/// A sequence, `3 4 1 2`; a long one is cut to the surroundings of the first item that came late.
pub(super) fn sequence(items: &[Value]) -> String {
    const AROUND: usize = 4;
    let late = first_late(items).unwrap_or(0);
    let from = late.saturating_sub(AROUND);
    let to = items.len().min(late + AROUND);
    let shown: Vec<String> = items
        .get(from..to)
        .unwrap_or_default()
        .iter()
        .map(Value::to_string)
        .collect();
    let (before, after) = (
        if from > 0 { "… " } else { "" },
        if to < items.len() { " …" } else { "" },
    );
    format!("{before}{}{after}", shown.join(" "))
}

/// Returns the position of the first item that came after a later one.
pub(super) fn first_late(items: &[Value]) -> Option<usize> {
    items
        .windows(2)
        .position(|pair| pair[1] < pair[0])
        .map(|before| before + 1)
}

/// "status = 'active', total = 3": some columns of a row.
pub(super) fn columns_of(subject: &Subject, columns: &[Name]) -> String {
    let value = |column: &Name| subject.row.as_ref().and_then(|row| row.get(column)).map(quoted);
    let shown: Vec<String> = columns
        .iter()
        .filter_map(|column| Some(format!("{column} = {}", value(column)?)))
        .collect();
    shown.join(", ")
}

/// Values in a list, at most six of them.
fn listed(values: &[Value]) -> String {
    const SHOWN: usize = 6;
    let shown: Vec<String> = values.iter().take(SHOWN).map(quoted).collect();
    let more = if values.len() > SHOWN { ", …" } else { "" };
    format!("{}{more}", shown.join(", "))
}
