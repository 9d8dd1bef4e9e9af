//! Generated histories: small tables and few keys, so that sessions conflict.
//!
//! Each step is chosen for a session that does not wait. The same seed and isolation level give the same history.

use super::engine::{CheckOrder, Compiled};
use super::history::{Action, History, Pace, Session, Step};
use super::transcript::{Answer, Transcript};
use crate::random::Random;

/// Isolation levels of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Levels {
    ReadCommitted,
    RepeatableRead,
    Mixed,
    /// All statements are in serializable transactions.
    Serializable,
}

impl Levels {
    pub const ALL: [Levels; 4] = [
        Levels::ReadCommitted,
        Levels::RepeatableRead,
        Levels::Mixed,
        Levels::Serializable,
    ];

    pub fn name(self) -> &'static str {
        match self {
            Levels::ReadCommitted => "read committed",
            Levels::RepeatableRead => "repeatable read",
            Levels::Mixed => "mixed levels",
            Levels::Serializable => "serializable",
        }
    }

    fn begin(self, random: &mut Random) -> &'static str {
        match self {
            Levels::ReadCommitted => "begin",
            Levels::RepeatableRead => "begin isolation level repeatable read",
            Levels::Serializable => "begin isolation level serializable",
            Levels::Mixed => random.pick(&[
                "begin",
                "begin isolation level repeatable read",
                "begin isolation level serializable",
            ]),
        }
    }
}

const SETUP: [&str; 4] = [
    "table a (id int primary key, v int not null, u int unique)",
    "table b (id serial primary key, k text not null, n int not null default 0, unique (k, n))",
    "insert into a (id, v, u) values (1, 10, 1), (2, 20, 2), (3, 30, null)",
    "insert into b (k) values ('x')",
];

/// State of a session, for the choice of its next step.
#[derive(Clone, Default)]
struct State {
    open: bool,
    failed: bool,
    savepoints: u64,
}

/// Generates a history. Errors: a statement that the language does not accept.
pub fn history(seed: u64, levels: Levels) -> Result<History, String> {
    let mut random = Random::new(seed);
    let sessions = 2 + random.below(2);
    let length = 8 + random.below(12);
    let mut history = History {
        name: format!("{} {seed}", levels.name()),
        pace: if random.percent(30) { Pace::Slow } else { Pace::Fast },
        setup: SETUP.map(str::to_string).to_vec(),
        steps: Vec::new(),
    };
    let mut states = vec![State::default(); usize::try_from(sessions).unwrap_or(2)];
    let mut played = Transcript::default();
    for _ in 0..length {
        let waiting = played
            .records
            .get(history.steps.len().wrapping_sub(1))
            .map(|record| record.waiting.clone());
        let waiting = waiting.unwrap_or_default();
        let free: Vec<Session> = (1..=sessions)
            .filter_map(|session| Session::try_from(session).ok())
            .collect();
        let free: Vec<Session> = free.into_iter().filter(|session| !waiting.contains(session)).collect();
        let drawn = usize::try_from(random.below(free.len().max(1) as u64)).unwrap_or(0);
        let Some(session) = free.get(drawn).copied() else { break };
        let Some(state) = states.get_mut(usize::from(session - 1)) else {
            break;
        };
        let action = action(&mut random, levels, state);
        history.steps.push(Step {
            session,
            action,
            expected: None,
        });
        let outcomes = Compiled::new(&history)?.play(&history, CheckOrder::OfWaits);
        played = outcomes.into_iter().next().unwrap_or_default();
        for (session, answer) in played
            .records
            .get(history.steps.len() - 1)
            .iter()
            .flat_map(|record| &record.answers)
        {
            if let (Some(state), Answer::Failed(..)) = (states.get_mut(usize::from(session - 1)), answer) {
                state.failed = state.open;
            }
        }
    }
    Ok(history)
}

fn action(random: &mut Random, levels: Levels, state: &mut State) -> Action {
    if levels != Levels::Serializable && random.percent(2) {
        *state = State::default();
        return if random.percent(50) {
            Action::Terminate
        } else {
            Action::Disconnect
        };
    }
    if !state.open && (levels == Levels::Serializable || random.percent(65)) {
        state.open = true;
        return Action::Sql(levels.begin(random).to_string());
    }
    if state.open {
        let stays_open = if state.failed { 15 } else { 70 };
        if !random.percent(stays_open) {
            return Action::Sql(end(random, state));
        }
    }
    Action::Sql(match levels {
        Levels::Serializable => serial_statement(random),
        _ => statement(random),
    })
}

/// A statement that ends a transaction, or sets or rolls back to a savepoint.
fn end(random: &mut Random, state: &mut State) -> String {
    match random.below(10) {
        0..=1 if !state.failed => {
            state.savepoints += 1;
            format!("savepoint s{}", 1 + random.below(2))
        }
        0..=4 if state.savepoints > 0 => {
            state.failed = false;
            format!("rollback to s{}", 1 + random.below(2))
        }
        2..=4 => {
            *state = State::default();
            "rollback".to_string()
        }
        _ => {
            *state = State::default();
            "commit".to_string()
        }
    }
}

/// Any kind of statement. Conditions on several rows name the key first, so that PostgreSQL can use its index.
fn statement(random: &mut Random) -> String {
    let (id, other, v, n) = (id(random), id(random), 10 * (1 + random.below(4)), 1 + random.below(2));
    let wait = random.pick(&["", "", " nowait", " skip locked", " skip locked"]);
    let order = random.pick(&["id", "id desc", "v, id", "v desc, id"]);
    let lock = random.pick(&["for share", "for key share", "for no key update"]);
    match random.below(33) {
        0 => format!("select id, v, u from a where id = {id}"),
        1 => "select id, v, u from a order by id".to_string(),
        2 => format!("select count(*), sum(v), min(v), max(v) from a where id >= {id} and v >= {v}"),
        3 => format!("select id, v from a where v >= {v} order by {order} limit {n}"),
        4 => format!("select id, v from a where id = {id} for update{wait}"),
        5 | 6 => {
            format!("select id, v from a where id >= {id} and v <= {v} order by {order} limit {n} for update{wait}")
        }
        7 => format!("select id, u from a where id >= {id} for update{wait}"),
        8 | 9 => format!("update a set v = v + {n} where id = {id}"),
        10 | 11 => format!("update a set v = v + 10 where id >= {id} and v >= {v} returning id, v"),
        12 => format!("update a set id = {other} where id = {id}"),
        13 => format!("update a set u = {other} where id = {id} returning id, u"),
        14 => format!("update a set v = (select max(v) from a) + 1 where id = {id} returning id, v"),
        15 => format!(
            "update a set v = v + 100 where id = (select id from a where v <= {v} order by id limit 1 for update{wait}) returning id, v"
        ),
        16 => format!("update a set v = v - {n} where id >= {id} and exists (select id from b where n = {n})"),
        17 => format!("delete from a where id = {id}"),
        18 => format!("delete from a where id >= {id} and v <= {v} returning id"),
        19 | 20 => format!("insert into a (id, v, u) values ({id}, {v}, {})", key(random)),
        21 => format!(
            "insert into a (id, v, u) values ({id}, {v}, {}), ({other}, {v}, null)",
            key(random)
        ),
        22 | 23 => {
            let target = random.pick(&["", " (id)", " (u)"]);
            let returning = random.pick(&["", " returning id, v"]);
            format!(
                "insert into a (id, v, u) values ({id}, {v}, {}) on conflict{target} do nothing{returning}",
                key(random)
            )
        }
        24 => format!(
            "insert into b (k, n) values ('{}', {n}) returning id",
            random.pick(&["x", "y"])
        ),
        25 => format!(
            "insert into b (k, n) values ('x', {}) on conflict (k, n) do nothing returning id",
            n - 1
        ),
        26 => format!("update b set n = {n} where k = 'x' and n = {} returning id, n", n - 1),
        27..=29 => format!("select id, v from a where id >= {id} order by id {lock}{wait}"),
        30 => format!("select id, v from a where id = {id} {lock}{wait}"),
        31 => format!("update a set id = id, v = v + {n} where id >= {id}"),
        _ => random
            .pick(&[
                "insert into a (id, v) values (4, null)",
                "update a set v = null where id = 1",
                "select id, k, n from b order by id",
                "update a set v = v + 2147483647 where id = 2",
                "delete from b where k = 'x' and n = 0",
            ])
            .to_string(),
    }
}

/// Statements whose results a serial execution can reproduce: without `skip locked`, `nowait` and sequences.
fn serial_statement(random: &mut Random) -> String {
    let (id, other, v, n) = (id(random), id(random), 10 * (1 + random.below(4)), 1 + random.below(2));
    match random.below(14) {
        0 | 1 => format!("select id, v, u from a where id = {id}"),
        2 => "select id, v, u from a order by id".to_string(),
        3 => format!("select count(*), sum(v), min(v), max(v) from a where v >= {v}"),
        4 => format!("select count(*) from b where n >= {n}"),
        5 => format!("select id, v from a where v <= {v} order by id limit {n} for update"),
        6 | 7 => format!("update a set v = v + {n} where id = {id} returning id, v"),
        8 => format!("update a set v = (select sum(v) from a) + 1 where id = {id} returning id, v"),
        9 => format!("update a set u = {other} where id = {id}"),
        10 => format!(
            "update a set v = v + {n} where id = {id} and not exists (select id from a where v >= {v} and id <> {id})"
        ),
        11 => format!("delete from a where id = {id}"),
        12 => format!("insert into a (id, v, u) values ({id}, {v}, {})", key(random)),
        _ => format!("update b set n = n + 1 where id = 1 and not exists (select id from a where v = {v})"),
    }
}

fn id(random: &mut Random) -> u64 {
    1 + random.below(4)
}

fn key(random: &mut Random) -> String {
    match random.below(4) {
        0 => "null".to_string(),
        key => key.to_string(),
    }
}
