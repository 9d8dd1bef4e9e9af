//! Facts about rows: who read and wrote them and when, locks, and transactions.

use super::FactTest;
use super::stated::{Stated, first_event, has_failed, spans, sql};
use crashpoint::base::fact::{Change, Fact, INITIAL};
use crashpoint::engine::simulation::trace::{EventKind, StepOutcome as Outcome};
use crashpoint::engine::simulation::{Pass, PassOutcome};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Instruction, Relation, Request, TriggerKind};
use crashpoint::model::sql::{Isolation, LockWait, Select, Statement};

pub const FACTS: &[(&str, FactTest)] = &[
    ("0 rows", finds_nothing),
    ("Each poll of WHO fails at", polls_in_vain),
    ("so it changed nothing", finds_nothing),
    ("WHO went on although … had changed no row", |s| {
        finds_nothing(s) || is_refused_by_row(s)
    }),
    ("without having done the work", |s| {
        s.has_written(Change::Update) || s.has_written(Change::Delete)
    }),
    ("so that row was never written", |s| {
        s.ends(has_failed) || s.passes().any(|pass| pass.end != PassOutcome::Done)
    }),
    ("WHO ran … although PLACE has no entry for it", |s| {
        s.passes()
            .any(|pass| s.commits(pass).len() < s.looks(pass).len().max(1))
    }),
    ("although its entry in PLACE never met the condition", |s| {
        s.facts().next().is_some()
    }),
    ("WHO ran … without a matching entry", |s| {
        s.steps().any(|(id, ..)| s.shown.contains(&id))
    }),
    ("item waits behind", |s| {
        s.trace.program.relations().any(|place| {
            s.facts_in(place)
                .any(|one| s.facts_in(place).any(|other| one.identity != other.identity))
        })
    }),
    ("rows behind it wait", |s| last_rows(s).len() > 1),
    ("WHO had run … for the last time before that", |s| {
        acts_before_commit(s) || is_excluded(s) || s.has(|e| matches!(e, EventKind::Idle { .. }))
    }),
    ("WHO finds no row", finds_nothing),
    ("WHO found no matching row", |s| finds_nothing(s) || s.has_branch()),
    ("WHO did not find the row", finds_nothing),
    ("condition missed the row", |s| finds_nothing(s) || s.has_branch()),
    ("PLACE already had the row", is_refused_by_row),
    ("PLACE already had a row with the same key", is_refused_by_row),
    ("its row was already in PLACE", is_refused_by_row),
    ("WHO had stored the same key in PLACE", has_written),
    ("WHO deleted the row in PLACE", |s| s.has_written(Change::Delete)),
    ("WHO marked the row in PLACE", has_written),
    ("WHO wrote the row in PLACE", has_written),
    ("WHO wrote it to PLACE", has_written),
    ("WHO committed the row in PLACE", has_written),
    ("WHO also closed a row in PLACE", |s| {
        s.has_written(Change::Update) || s.has_written(Change::Delete)
    }),
    ("WHO set ", |s| {
        s.rest
            .split('.')
            .next()
            .is_some_and(|clause| clause.contains("in its memory"))
            || s.written().any(|fact| s.is_cell_of(&fact.row))
    }),
    ("WHO had written … to PLACE, and then OTHER changed it", |s| {
        s.written().any(|one| {
            s.rival()
                .written()
                .any(|other| one.identity == other.identity && one.stamp.event < other.stamp.event)
        })
    }),
    ("WHO reads from a position that has moved past", |s| {
        is_excluded(&Stated { place: None, ..*s })
    }),
    ("row in PLACE had ", has_cell),
    ("row in PLACE has ", has_cell),
    ("row in PLACE still has ", has_cell),
    ("misses the row in PLACE, which has ", has_cell),
    ("misses the row, which has ", has_cell),
    ("does not delete rows of PLACE with ", has_cell),
    (
        "time in this row of PLACE does not meet the condition of WHO",
        is_excluded,
    ),
    ("WHO takes the row only if", |s| {
        is_excluded(&Stated { place: None, ..*s })
    }),
    ("WHO does not find … after that", |s| {
        is_excluded(&Stated { place: None, ..*s }) || s.anyone().has_written(Change::Delete)
    }),
    ("no service looks for such rows", has_row_that_nobody_takes),
    ("No service looks for the row in PLACE", has_row_that_nobody_takes),
    ("Nothing deletes rows from PLACE", |s| {
        s.facts().all(|fact| fact.change != Change::Delete)
    }),
    ("in PLACE is in the way of WHO, and nothing deletes it", |s| {
        !last_rows(s).is_empty()
    }),
    ("no service searches PLACE for rows", has_row_that_nobody_takes),
    ("search of PLACE in line NUMBER did not take the row", |s| {
        let code = s.trace.program.services.iter().flat_map(|service| &service.code);
        let mut statements = code.filter_map(|instruction| match instruction {
            Instruction::Step { line, request, .. } => sql(request).map(|_| *line as usize),
            _ => None,
        });
        statements.any(|line| Some(line) == s.number) && s.facts().next().is_some()
    }),
    ("WHO looks for such rows in PLACE only at its start", |s| {
        let services = s.trace.program.services.iter();
        let mut triggers = services.flat_map(|service| &service.triggers);
        triggers.any(|trigger| trigger.kind == TriggerKind::Start) && s.facts().next().is_some()
    }),
    ("the restart reset … in its memory", |s| {
        s.trace.events.iter().any(|event| event.kind == EventKind::Restart) && s.uses_memory()
    }),
    ("WHO renews a row in PLACE again and again", |s| s.written().count() > 2),
    ("writes to PLACE, and nothing calls it", |s| {
        s.facts().all(|fact| fact.stamp == INITIAL)
    }),
    ("No service writes to PLACE", |s| {
        s.facts().all(|fact| fact.stamp == INITIAL)
    }),
    ("still safe in PLACE", |s| {
        is_read_twice(s) || s.has(|e| matches!(e, EventKind::Followed { .. }))
    }),
    ("processed the row after all", is_read_twice),
    ("stayed open, so", is_read_twice),
    ("Nothing marks the row in PLACE", is_read_twice),
    ("row in PLACE meets the condition of WHO again", is_read_twice),
    (
        "WHO found the row in PLACE and did not do the work again",
        is_read_twice,
    ),
    ("before the latest position was stored in PLACE", |s| {
        s.facts().next().is_some() || s.passes().nth(1).is_some()
    }),
    ("WHO found a row in PLACE", |s| {
        s.passes().any(|pass| !s.rows(pass).is_empty()) || s.facts().next().is_some() && s.has_branch()
    }),
    ("WHO reads the row in PLACE and leaves it", leaves_row),
    ("WHO reads that row of PLACE first, and leaves it", leaves_row),
    ("WHO and OTHER both looked in PLACE before either", |s| {
        s.pairs(|one, other| {
            s.looks_before(one, other)
                && (s.looks_before(other, one) || s.commits(one).is_empty() && !s.looks(other).is_empty())
                || s.looks_before(other, one) && s.commits(other).is_empty()
        })
    }),
    ("WHO had read PLACE before OTHER committed", reads_before_other),
    ("WHO read PLACE before OTHER had committed", reads_before_other),
    ("WHO read the row in PLACE before OTHER had marked", reads_before_other),
    ("WHO checked PLACE before the first attempt", reads_before_other),
    (
        "WHO ran … before OTHER had prepared the row in PLACE",
        reads_before_other,
    ),
    ("although another pass had changed the row", reads_before_other),
    ("WHO ran … before the row in PLACE was committed", acts_before_commit),
    (
        "WHO ran … while the row in PLACE still had its earlier state",
        acts_before_commit,
    ),
    ("was committed after later rows of PLACE", |s| {
        s.facts().any(|one| {
            s.facts()
                .any(|other| one.identity < other.identity && one.stamp.event > other.stamp.event)
        })
    }),
    (
        "WHO read the row in PLACE while OTHER was still working",
        works_beside_other,
    ),
    ("WHO took over the row in PLACE while OTHER", works_beside_other),
    ("WHO changed the row in PLACE while OTHER", works_beside_other),
    ("A pass of WHO was still in progress", |s| {
        s.passes().any(|pass| s.shown.iter().any(|id| spans(pass, *id)))
    }),
    ("WHO had not recorded in PLACE that the work was done", |s| {
        s.passes().any(|pass| s.commits(pass).is_empty()) || s.has_written(Change::Delete)
    }),
    ("Both came after one check of PLACE", |s| {
        s.passes()
            .any(|pass| !s.looks(pass).is_empty() && !Stated { place: None, ..*s }.commits(pass).is_empty())
    }),
    ("second entry in PLACE has a new ", has_new_keys),
    ("was rolled back", is_rolled_back),
    ("WHO rolled back", |s| {
        is_rolled_back(s)
            && s.steps().any(|(_, request, _)| {
                matches!(request, Request::Transaction { .. })
                    || matches!(sql(request), Some(Statement::Rollback | Statement::RollbackTo(_)))
            })
    }),
    ("row in PLACE was rolled back", is_rolled_back),
    ("whole transaction was rolled back", |s| {
        s.passes()
            .any(|pass| s.commits(pass).is_empty() && !pass.steps.is_empty())
    }),
    ("WHO locked the row in PLACE outside a transaction", locks_alone),
    ("WHO skipped the rows in", |s| {
        has_select(s, |select| {
            select.lock.is_some_and(|lock| lock.wait == LockWait::SkipLocked)
        })
    }),
    ("offset of that statement skips it", |s| {
        s.trace
            .program
            .services
            .iter()
            .flat_map(|own| own.requests())
            .any(|(.., request)| matches!(sql(request), Some(Statement::Select(select)) if select.offset.is_some()))
    }),
    ("statement of WHO returns the rows of PLACE in another order", |s| {
        s.passes()
            .flat_map(|pass| &pass.steps)
            .any(|id| s.rows_of(*id).len() > 1)
    }),
    ("statement of WHO took the later item from PLACE", |s| {
        s.passes().any(|pass| !s.rows(pass).is_empty()) && s.facts().nth(1).is_some()
    }),
    ("WHO reads from the snapshot of", |s| {
        s.steps().any(|(_, request, _)| {
            matches!(
                sql(request),
                Some(Statement::Begin(Isolation::RepeatableRead | Isolation::Serializable))
            )
        })
    }),
    ("transaction of WHO … is still open", |s| {
        !s.trace.last.lock_waits().is_empty() && s.passes().any(|pass| matches!(pass.end, PassOutcome::Running(_)))
    }),
    ("prepared transaction keeps its locks", |s| {
        s.trace
            .last
            .in_doubt()
            .chain(s.trace.last.brokers_in_doubt())
            .next()
            .is_some()
    }),
];

/// The process polls without work, although its statement meets a row.
fn polls_in_vain(s: &Stated<'_>) -> bool {
    let is_met = |(table, row)| {
        let uses = s
            .trace
            .history()
            .statements_on(&s.trace.program, &s.trace.last, table, row);
        uses.iter()
            .any(|used| Some(used.instance) == s.who && used.unmet.is_empty())
    };
    s.has(|e| matches!(e, EventKind::Idle { .. })) && last_rows(s).into_iter().any(is_met)
}

fn finds_nothing(s: &Stated<'_>) -> bool {
    s.steps().any(|(.., outcome)| *outcome == Outcome::Rows(0))
}

fn has_written(s: &Stated<'_>) -> bool {
    s.written().next().is_some()
}

fn has_cell(s: &Stated<'_>) -> bool {
    s.facts().any(|fact| s.is_cell_of(&fact.row))
}

fn last_rows(s: &Stated<'_>) -> Vec<(Relation, u64)> {
    let tables = s
        .trace
        .program
        .relations()
        .filter(|own| s.place.is_none_or(|place| place == *own));
    let rows = |own| match own {
        Relation::Table { database, table } => Vec::from_iter(
            s.trace
                .last
                .rows(database, table)
                .into_iter()
                .map(|(row, _)| (own, row)),
        ),
        _ => Vec::new(),
    };
    tables
        .flat_map(rows)
        .filter(|(table, row)| s.is_of_item(*table, *row))
        .collect()
}

/// True if a statement of the process does not find some row at the end.
fn is_excluded(s: &Stated<'_>) -> bool {
    last_rows(s).into_iter().any(|(table, row)| {
        let uses = s
            .trace
            .history()
            .statements_on(&s.trace.program, &s.trace.last, table, row);
        uses.iter()
            .any(|used| Some(used.instance) == s.who && !used.unmet.is_empty())
    })
}

/// True if some row that is left was found by no pass which began after its last change.
fn has_row_that_nobody_takes(s: &Stated<'_>) -> bool {
    last_rows(s).into_iter().any(|(table, row)| {
        let last = s
            .facts_in(table)
            .filter(|fact| fact.identity == row && fact.stamp != INITIAL)
            .last();
        let mut later = s
            .passes()
            .filter(|pass| last.is_none_or(|last| first_event(pass) > last.stamp.event));
        let is_search = |id: &u32| {
            s.step(*id)
                .is_some_and(|(_, request, _)| !matches!(sql(request), None | Some(Statement::Insert(_))))
        };
        !later.any(|pass| {
            pass.message.is_none()
                && pass.caller.is_none()
                && pass
                    .steps
                    .iter()
                    .filter(|id| is_search(id))
                    .take(1)
                    .any(|id| s.rows_of(*id).contains(&(table, row)))
        })
    })
}

/// An insert added nothing, when the table had a row.
fn is_refused_by_row(s: &Stated<'_>) -> bool {
    s.passes()
        .flat_map(|pass| s.looks(pass))
        .filter_map(|id| s.step(id))
        .any(|(id, request, outcome)| {
            let inserts =
                sql(request).is_some_and(|own| own.steps().iter().any(|step| matches!(step, Statement::Insert(_))));
            let is_refused = *outcome == Outcome::Rows(0)
                || matches!(outcome, Outcome::Failed(failure) if failure.class == ErrorClass::Duplicate);
            let has_row =
                s.facts().any(|fact| fact.stamp == INITIAL || fact.stamp.event < id) || !s.rows_of(id).is_empty();
            inserts && is_refused && has_row
        })
}

fn is_read_twice(s: &Stated<'_>) -> bool {
    s.pairs(|one, other| s.share_row(one, other))
}

fn leaves_row(s: &Stated<'_>) -> bool {
    s.passes().any(|pass| {
        let steps = || pass.steps.iter().filter_map(|id| s.trace.history().step(*id));
        let is_changed = |row: &(Relation, u64)| {
            steps()
                .flat_map(|step| &step.changed)
                .any(|own| (own.relation, own.identity) == *row)
        };
        s.rows(pass).iter().any(|row| !is_changed(row))
    })
}

fn reads_before_other(s: &Stated<'_>) -> bool {
    s.pairs(|reader, writer| s.looks_before(reader, writer))
}

/// A poll without work has no event, so the last use of its statement counts, too.
fn acts_before_commit(s: &Stated<'_>) -> bool {
    let first = s.steps().next().map(|(id, ..)| id);
    s.anyone().written().any(|fact| {
        first.is_some_and(|first| first < fact.stamp.event)
            || s.place.is_some_and(|table| {
                let uses = s
                    .trace
                    .history()
                    .statements_on(&s.trace.program, &s.trace.last, table, fact.identity);
                uses.iter()
                    .any(|used| Some(used.instance) == s.who && used.at < fact.stamp.at)
            })
    })
}

fn works_beside_other(s: &Stated<'_>) -> bool {
    s.pairs(|one, other| s.share_row(one, other) && one.steps.iter().any(|id| spans(other, *id)))
}

/// True if an entry of the place and another one differ in the named column, and in no other.
fn has_new_keys(s: &Stated<'_>) -> bool {
    let key = s.rest.split(',').next().unwrap_or_default();
    let are_twins = |one: &Fact, other: &Fact| {
        one.row
            .fields()
            .all(|(name, value)| (other.row.get(name) == Some(value)) != (**name == *key))
            && one.row.get(key).is_some()
    };
    s.facts()
        .any(|one| Stated { place: None, ..*s }.facts().any(|other| are_twins(one, other)))
}

/// A change or a held message was not committed, or a statement failed within a transaction.
fn is_rolled_back(s: &Stated<'_>) -> bool {
    let fails_inside = |pass: &Pass| {
        let mut inside = s
            .steps_of(pass)
            .skip_while(|(_, request, _)| !matches!(sql(request), Some(Statement::Begin(_))));
        inside.any(|(id, _, outcome)| has_failed(outcome) && !s.commits(pass).contains(&id))
    };
    s.steps().any(|(id, ..)| s.is_undone(id))
        || s.place.is_none() && (s.ends(|own| *own == Outcome::Held) || s.passes().any(fails_inside))
}

fn has_select(s: &Stated<'_>, is_it: fn(&Select) -> bool) -> bool {
    s.steps().filter_map(|(_, request, _)| sql(request)).any(|statement| {
        matches!(statement, Statement::Select(select) if is_it(select))
            || statement.selects().into_iter().any(|select| is_it(select))
    })
}

/// A poll records no `begin` before it has found a row, so the code decides.
fn locks_alone(s: &Stated<'_>) -> bool {
    let mut is_open = false;
    let mut statements = s.code().filter_map(|instruction| match instruction {
        Instruction::Step { request, .. } => sql(request),
        _ => None,
    });
    statements.any(|statement| {
        is_open = matches!(statement, Statement::Begin(_)) || is_open && !matches!(statement, Statement::Commit);
        !is_open && matches!(statement, Statement::Select(select) if select.lock.is_some())
    })
}
