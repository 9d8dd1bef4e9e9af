//! Shapes of code that fail with other data or timing than those of the text, so that no check of that text shows it.

use super::reading::{
    action, all_borders, assignments, borders, does, exits, has_count, inlined, is_about, is_inline, is_of_broker,
    leaves_pass, main_path, mentions, sends, table, transaction_at, variable, writes,
};
use super::table::editable::tables;
use super::table::inbox::{INBOX_INSERT, is_message_id, stored_field};
use crate::language::outline::{Block, Outline, Word, Words};

/// Counts the places of a trigger that have a shape.
type Shape = fn(&Outline<'_>, &Block<'_>) -> usize;

/// An edit may add none of these.
const HAZARDS: [Shape; 18] = [
    inboxes_before_own_retry,
    totals_behind_own_change,
    transactions_across_handlers,
    unchecked_markers,
    second_outboxes,
    inboxes_that_answer_own_service,
    locks_of_derived_rows,
    answers_without_value,
    locks_outside_transaction,
    commits_only_in_branches,
    counts_beside_transaction,
    fields_that_are_no_ids,
    uncommitted_branches,
    publishes_before_commit,
    publishes_before_state,
    unseen_locks,
    locks_without_rival,
    errors_swallowed_in_transaction,
];

/// An edit may remove none of these.
const SAFEGUARDS: [Shape; 2] = [handled_calls, |_, trigger| {
    usize::from(guards_call(trigger, "insert", "delete"))
}];

/// True if the second text has more hazards or fewer safeguards than the first.
pub(super) fn is_less_safe([original, edited]: &[Outline<'_>; 2]) -> bool {
    HAZARDS.into_iter().any(|shape| adds(original, edited, shape))
        || SAFEGUARDS.into_iter().any(|shape| adds(edited, original, shape))
}

fn adds(original: &Outline<'_>, edited: &Outline<'_>, shape: Shape) -> bool {
    let count = |outline: &Outline<'_>| triggers(outline).map(|trigger| shape(outline, trigger)).sum::<usize>();
    let now = count(edited);
    now > 0 && now > count(original)
}

fn triggers<'o>(outline: &'o Outline<'_>) -> impl Iterator<Item = &'o Block<'o>> {
    outline.declared("service").flat_map(|service| &service.children)
}

/// True for the insert that the edit *inbox* writes.
fn is_new_inbox(outline: &Outline<'_>, line: &Block<'_>) -> bool {
    outline.code(&line.words).contains(INBOX_INSERT)
}

/// The statements of a trigger whose error a handler takes, each with that handler.
fn handled<'b>(trigger: &'b Block<'b>) -> Vec<(&'b Block<'b>, &'b Block<'b>)> {
    let mut found = Vec::new();
    for owner in trigger.descendants() {
        let mut guarded = None;
        for line in &owner.children {
            match guarded {
                Some(guarded) if line.is("on") => {
                    found.extend(Block::descendants(guarded).into_iter().map(|own| (own, line)))
                }
                _ => guarded = Some(line),
            }
        }
    }
    found
}

/// Exits without a value, in a handler whose caller expects one.
fn answers_without_value(_: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let lines = trigger.descendants().into_iter().filter(|line| does(line, &["return"]));
    let (bare, with_value): (Vec<_>, Vec<_>) = lines.partition(|line| action(line).len() == 1);
    bare.len() * with_value.len().min(1)
}

/// Inboxes in a handler whose result decides what its own service does next. The usual answer would let it do that work again.
fn inboxes_that_answer_own_service(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let is_asked = outline.declared("service").any(|service| {
        let runs_it = |line| inlined(service, line).is_some_and(|(handler, _)| handler.line == trigger.line);
        service
            .descendants()
            .into_iter()
            .any(|line| runs_it(line) && (variable(line).is_some() || line.is("if")))
    });
    let is_inbox = |line: &&Block<'_>| is_asked && is_new_inbox(outline, line);
    trigger.descendants().into_iter().filter(is_inbox).count()
}

/// Inboxes in a receiver that publishes to its own queue. That retry would be taken for a duplicate.
fn inboxes_before_own_retry(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let (lines, retry) = (trigger.descendants(), format!("publish {}", trigger.name()));
    let retries = trigger.is("receive") && lines.iter().any(|line| does(line, &[&retry]));
    usize::from(retries && lines.iter().any(|line| is_new_inbox(outline, line)))
}

/// Calls of an own handler with a transaction: within another one, or before further work if the handler can return without ending it.
fn transactions_across_handlers(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let (borders, lines) = (all_borders(trigger), trigger.descendants());
    let leaves_open = |handler: &Block<'_>| {
        let (borders, lines) = (all_borders(handler), handler.descendants());
        let is_open = |two: &[&Block<'_>]| {
            transaction_at(&borders, two[1].line).is_some() && !does(two[0], &["commit", "rollback"])
        };
        lines.windows(2).any(|two| does(two[1], &["return"]) && is_open(two))
    };
    let service = outline.declared("service").rfind(|own| own.line < trigger.line);
    let is_it = |call: &&&Block<'_>| {
        let goes_on = lines
            .iter()
            .any(|own| own.line > call.line && (writes(own) || sends(own)));
        service.and_then(|own| inlined(own, call)).is_some_and(|(handler, _)| {
            transaction_at(&borders, call.line).is_some() && !all_borders(handler).is_empty()
                || goes_on && leaves_open(handler)
        })
    };
    lines.iter().filter(is_it).count()
}

/// Relays of a new outbox for a queue that has one. Their messages would pass those of the first, or be marked there before they are sent.
fn second_outboxes(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let queues = |relay: &Block<'_>, outbox: &str| {
        let lines = relay.descendants();
        let is_relay = lines.iter().any(|line| line.words.has(&format!("from {outbox}")));
        let publishes = lines.into_iter().filter(|line| is_relay && does(line, &["publish"]));
        Vec::from_iter(publishes.filter_map(|line| Some(action(line).get(1)?.text.to_owned())))
    };
    let served = Vec::from_iter(triggers(outline).flat_map(|own| queues(own, "outbox")));
    queues(trigger, "outbox2")
        .iter()
        .filter(|queue| served.contains(queue))
        .count()
}

/// Inserts behind a look-up of their table that ignore a conflict, in a transaction with further work. Until the commit a rival finds no
/// row, and then goes on with the same work.
fn unchecked_markers(_: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let (borders, lines) = (all_borders(trigger), trigger.descendants());
    let is_it = |at: &usize| {
        let insert = lines[*at];
        let looks = |own: &&Block<'_>| does(own, &["select"]) && table(action(own)) == table(action(insert));
        insert.words.has("do nothing")
            && variable(insert).is_none()
            && transaction_at(&borders, insert.line).is_some()
            && lines[..*at].iter().any(looks)
            && lines[at + 1..].iter().any(|own| writes(own) || sends(own))
    };
    (0..lines.len()).filter(is_it).count()
}

/// Selects that lock their rows outside a transaction. Such a lock ends with the select.
fn locks_outside_transaction(_: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let borders = all_borders(trigger);
    let locks = |line: &&Block<'_>| does(line, &["select"]) && line.words.has("for update");
    let is_outside = |line: &&Block<'_>| locks(line) && transaction_at(&borders, line.line).is_none();
    trigger.descendants().into_iter().filter(is_outside).count()
}

/// Locks that PostgreSQL refuses, because a row of the result may have no row of a table or several.
fn locks_of_derived_rows(_: &Outline<'_>, trigger: &Block<'_>) -> usize {
    const CLAUSES: [&str; 7] = [
        "left join",
        "right join",
        "full join",
        "outer join",
        "group by",
        "select distinct",
        "union",
    ];
    let is_it = |line: &&Block<'_>| line.words.has("for update") && CLAUSES.iter().any(|own| line.words.has(own));
    trigger.descendants().into_iter().filter(is_it).count()
}

/// Blocks that begin a transaction and leave its commit to a branch. A pass that skips the branch loses all its writes.
fn commits_only_in_branches(_: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let has = |owner: &Block<'_>, verb| owner.children.iter().any(|line| does(line, &[verb]));
    let owners = trigger.descendants().into_iter();
    owners
        .filter(|owner| has(owner, "begin") && !has(owner, "commit"))
        .count()
}

/// Updates that count in one database while a transaction of another is open. Its rollback leaves the count, and the next try adds again.
fn counts_beside_transaction(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let is_beside = |line: &&Block<'_>| {
        let mut others = outline.declared("database").filter(|own| {
            let is_named = |begin: &Block<'_>| action(begin).has("on");
            transaction_at(&borders(trigger, own), line.line).is_some_and(is_named)
        });
        let counts = writes(line) && has_count(line);
        counts && others.any(|own| tables(own).all(|(name, _)| table(action(line)) != Some(name)))
    };
    trigger.descendants().into_iter().filter(is_beside).count()
}

/// Inboxes that store an amount, a part of a promise's key, or the argument by which a handler finds its row. Different requests often
/// have the same one.
fn fields_that_are_no_ids(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let lines = trigger.descendants();
    let is_term = |field: &str| {
        let has_term = |line: &&Block<'_>| {
            // `total + :m.amount` becomes `total + amount`.
            let mut words = Vec::from_iter(line.words.iter().filter(|word| !word.is(":")));
            while let Some(dot) = words.iter().position(|word| word.is(".")) {
                words.drain(dot.saturating_sub(1)..=dot);
            }
            let is_sign = |word: &Word<'_>| ["+", "-", "+=", "-="].iter().any(|sign| word.is(sign));
            let mut pairs = words.windows(2);
            pairs.any(|two| is_sign(two[0]) && two[1].is(field) || two[0].is(field) && is_sign(two[1]))
        };
        lines.iter().any(has_term)
    };
    let is_part = |field: &str| {
        let mut conditions = outline
            .declared("promise")
            .filter_map(|own| own.words.behind("matching"));
        conditions
            .any(|own| own.has(&format!("cause . {field}")) && own.iter().filter(|word| word.is("cause")).count() > 1)
    };
    let names_row = |field: &str| {
        let mut conditions = lines
            .iter()
            .filter(|line| does(line, &["update"]))
            .filter_map(|line| action(line).behind("where"));
        trigger.is("handle") && conditions.any(|own| own.has(&format!(": {field}")))
    };
    let is_it = |line: &&&Block<'_>| {
        stored_field(&outline.code(&line.words))
            .is_some_and(|field| !is_message_id(field) && (is_term(field) || is_part(field)) || names_row(field))
    };
    lines.iter().filter(is_it).count()
}

/// Handlers that go on after a failed write within a transaction. PostgreSQL refuses the rest of that transaction.
fn errors_swallowed_in_transaction(_: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let borders = all_borders(trigger);
    let goes_on = |handler: &Block<'_>| {
        let lines = handler.descendants();
        let mut open = lines.iter().take_while(|own| !does(own, &["rollback"]));
        let ends = |own: &Block<'_>| leaves_pass(own) || does(own, &["rollback"]);
        let is_ended = ends(handler) || handler.children.iter().any(|own| ends(own) && !is_inline(own));
        open.any(|own| writes(own) || does(own, &["select"])) || !is_ended
    };
    let is_it = |(line, handler): &(&Block<'_>, &Block<'_>)| {
        writes(line) && transaction_at(&borders, line.line).is_some() && goes_on(handler)
    };
    usize::from(handled(trigger).iter().any(is_it))
}

/// Publishes within a database's transaction. Where nothing runs the block again, a rollback leaves the message without its cause.
/// Elsewhere a receiver that uses a table which the transaction has changed can arrive before the commit.
fn publishes_before_commit(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let (mut borders, lines) = (all_borders(trigger), trigger.descendants());
    borders.retain(|border| !is_of_broker(outline, border));
    let is_used_by_receiver = |name: &str| {
        let receivers = triggers(outline).filter(|own| own.is("receive") && own.line != trigger.line);
        receivers
            .flat_map(Block::descendants)
            .any(|line| is_about(action(line), name))
    };
    let is_early = |publish: &&&Block<'_>| {
        transaction_at(&borders, publish.line).is_some_and(|begin| {
            let is_before = |line: &&&Block<'_>| (begin.line..publish.line).contains(&line.line) && writes(line);
            let mut changed = lines.iter().filter(is_before).filter_map(|line| table(action(line)));
            trigger.is("at") || trigger.is("handle") || changed.any(is_used_by_receiver)
        })
    };
    let publishes = lines.iter().filter(|line| does(line, &["publish"]));
    publishes.filter(is_early).count()
}

/// Updates behind a publish that set a state for which a receiver asks. It can arrive first, and then finds no work.
fn publishes_before_state(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let receivers = triggers(outline).filter(|own| own.is("receive") && own.line != trigger.line);
    let asking = Vec::from_iter(receivers.flat_map(Block::descendants).map(action));
    let is_asked_for = |update: &&Block<'_>| {
        let (Some(name), Some(changes)) = (table(action(update)), action(update).behind("set")) else {
            return false;
        };
        let conditions = asking
            .iter()
            .filter(|own| is_about(own, name))
            .filter_map(|own| own.behind("where"));
        let mut columns = assignments(changes).items().into_iter().filter_map(|item| item.first());
        columns.any(|column| conditions.clone().any(|own| mentions(own, column.text)))
    };
    let later = main_path(trigger)
        .into_iter()
        .skip_while(|line| !does(line, &["publish"]));
    later.filter(is_asked_for).count()
}

/// Handlers that note, announce or answer that a call has failed. They would not run if a relay made that call.
fn handled_calls(_: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let tells = |own: &Block<'_>| writes(own) || sends(own) || does(own, &["return"]) && action(own).len() > 1;
    let reacts = |handler: &Block<'_>| handler.descendants().into_iter().any(tells);
    let is_it = |(line, handler): &(&Block<'_>, &Block<'_>)| does(line, &["call"]) && reacts(handler);
    handled(trigger).into_iter().filter(is_it).count()
}

/// True if a trigger writes to a table before a call or `sleep` and again afterwards, with these verbs. Such a claim or lock row keeps rivals out.
pub(super) fn guards_call(trigger: &Block<'_>, takes: &str, releases: &str) -> bool {
    let lines = trigger.descendants();
    let table_of = |line: &&Block<'_>| table(action(line)).filter(|_| writes(line)).map(str::to_owned);
    let mut calls = (0..lines.len()).filter(|at| does(lines[*at], &["call", "sleep"]));
    calls.any(|call| {
        let changes = lines[call..].iter().filter(|line| does(line, &[releases]));
        let released = Vec::from_iter(changes.filter_map(table_of));
        lines[..call]
            .iter()
            .filter(|line| does(line, &[takes]))
            .filter_map(table_of)
            .any(|own| released.contains(&own))
    })
}

/// True if a new inbox is committed before some of the work, or by a handler of its failure. The next delivery is then skipped.
/// With `may_lose`, that is accepted for a message: it is acknowledged, while the caller of a handler may ask again for ever.
/// No promise then sees work that two rivals leave to each other, so that counts instead.
pub(super) fn skips_work(original: &str, edited: &str, may_lose: bool) -> bool {
    let in_handler: Shape = |outline, trigger| early_inboxes(outline, trigger) * usize::from(!trigger.is("receive"));
    let shapes: &[Shape] = if may_lose {
        &[in_handler, |_, trigger| reads_behind_own_change(trigger).len()]
    } else {
        &[early_inboxes]
    };
    let [original, edited] = [original, edited].map(Outline::new);
    shapes.iter().any(|shape| adds(&original, &edited, *shape))
}

/// Reads of a table that their transaction has changed. Two rivals miss each other's change, so each can leave the work to the other.
fn reads_behind_own_change<'b>(trigger: &'b Block<'b>) -> Vec<&'b Block<'b>> {
    let (borders, lines) = (all_borders(trigger), trigger.descendants());
    let is_it = |read: &&Block<'_>| {
        let select = action(read).locate("select").map(|found| &action(read)[found.start..]);
        transaction_at(&borders, read.line)
            .zip(select)
            .is_some_and(|(begin, select)| {
                let mut earlier = lines.iter().filter(|own| (begin.line..read.line).contains(&own.line));
                earlier.any(|own| writes(own) && table(action(own)) == table(select))
            })
    };
    lines.iter().copied().filter(is_it).collect()
}

/// Such reads that add rows up, without a lock that keeps rivals out. Each total would lack the row of the other.
fn totals_behind_own_change(_: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let has_lock = trigger.descendants().iter().any(|line| line.words.has("for update"));
    let is_total = |read: &&Block<'_>| !has_lock && ["sum (", "count (", "max ("].iter().any(|own| read.words.has(own));
    reads_behind_own_change(trigger).into_iter().filter(is_total).count()
}

fn early_inboxes(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let mut path = main_path(trigger).into_iter();
    let runs_handler = |line| {
        outline
            .declared("service")
            .any(|service| inlined(service, line).is_some())
    };
    let commits = |(_, handler): (_, &Block<'_>)| {
        !handler.words.begins("on duplicate") && handler.descendants().iter().any(|line| does(line, &["commit"]))
    };
    let is_early = path.any(|line| is_new_inbox(outline, line))
        && (handled(trigger).into_iter().any(commits)
            || path.any(|line| does(line, &["commit"]))
                && path.any(|line| sends(line) || writes(line) || does(line, &["sleep"]) || runs_handler(line)));
    usize::from(is_early)
}

/// True if a new transaction spans a loop that writes.
pub(super) fn shares_transaction(original: &str, edited: &str) -> bool {
    adds(&Outline::new(original), &Outline::new(edited), |_, trigger| {
        let (borders, lines) = (all_borders(trigger), trigger.descendants());
        let is_shared = |block: &&&Block<'_>| {
            block.is("for")
                && transaction_at(&borders, block.line).is_some()
                && block.descendants().into_iter().any(writes)
        };
        let takes_one_row = |line: &&Block<'_>| does(line, &["select"]) && line.words.has("limit 1");
        match lines.iter().any(takes_one_row) {
            true => 0,
            false => lines.iter().filter(is_shared).count(),
        }
    })
}

/// Branches that leave a transaction without the commit of its writes, such as an early exit or a handler that notes a failure.
fn uncommitted_branches(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let (borders, mut work) = (all_borders(trigger), main_path(trigger));
    // A write whose result is used is a guard: its exit has nothing to commit.
    work.retain(|own| writes(own) && variable(own).is_none() && !is_new_inbox(outline, own));
    let is_uncommitted = |branch: &&Block<'_>| {
        let Some(exit) = branch.children.iter().position(leaves_pass) else {
            return false;
        };
        let has = |verbs: &[&str]| branch.children[..exit].iter().any(|line| does(line, verbs));
        let begin = transaction_at(&borders, branch.line);
        let follows_work = begin.is_some_and(|at| work.iter().any(|own| (at.line..branch.line).contains(&own.line)));
        let drops_work = follows_work && !branch.is("on") && exits(&branch.children[exit]);
        (begin.is_some() || has(&["begin"]))
            && (drops_work || branch.children[..exit].iter().any(writes))
            && !has(&["commit", "rollback"])
    };
    trigger.descendants().into_iter().filter(is_uncommitted).count()
}

/// Rows that one transaction inserts and deletes again. As locks they keep nobody out: a rival only waits for the commit.
fn unseen_locks(_: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let (borders, lines) = (all_borders(trigger), trigger.descendants());
    let inside = |verb| {
        let own = lines
            .iter()
            .filter(|line| does(line, &[verb]) && transaction_at(&borders, line.line).is_some());
        Vec::from_iter(own.filter_map(|line| Some((table(action(line))?, line.line))))
    };
    let deletes = inside("delete");
    let is_deleted = |(name, line): &(&str, u32)| deletes.iter().any(|(own, later)| own == name && later > line);
    inside("insert").into_iter().filter(is_deleted).count()
}

/// Locks of a poller on a table that no other process changes. If they help, it is by their transaction, which has other costs.
fn locks_without_rival(outline: &Outline<'_>, trigger: &Block<'_>) -> usize {
    let has_several = |word: &Word<'_>| {
        word.text
            .strip_prefix('x')
            .is_some_and(|count| count.parse::<u32>().is_ok_and(|own| own > 1))
    };
    let mut services = outline.declared("service");
    let is_alone = services
        .any(|own| own.children.iter().any(|child| child.line == trigger.line) && !own.words.iter().any(has_several));
    let is_plain_insert = |line: &Block<'_>| does(line, &["insert"]) && !line.words.has("do update");
    let has_rival = |name: &str| {
        let others = triggers(outline).filter(|own| own.line != trigger.line);
        others
            .flat_map(Block::descendants)
            .any(|line| writes(line) && !is_plain_insert(line) && is_about(action(line), name))
    };
    let locks = trigger
        .descendants()
        .into_iter()
        .filter(|line| does(line, &["select"]) && line.words.has("for update"));
    let lone = locks.filter(|line| table(action(line)).is_some_and(|name| !has_rival(name)));
    lone.count() * usize::from(is_alone && trigger.is("every"))
}
