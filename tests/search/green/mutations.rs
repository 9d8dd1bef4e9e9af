//! Green cannot be had by accident: sound designs from a seed are broken by one edit, and some get a fault.
//!
//! The test decides by plain runs and a comparison of its own whether a crash changes the end. If one does, the design must not be green.
//! `MUTANTS=1600` tries more than `make test-all`, and `GENERATED_SEED` names the first.

use super::swept;
use crate::support::{self, random::Random, sample};
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::engine::simulation::{end_of, run};
use crashpoint::language;
use crashpoint::model::program::{Fault, RESTART_DEFAULT, Relation, Scenario};
use std::collections::BTreeMap;

const EVENTS_MAX: u32 = 2_000;

/// The columns of these texts that have times, generated ids and attempts.
const BOOKKEEPING: [&str; 3] = ["nr", "sent_at", "attempts"];

const PARTIES: &str = "\
scenario mutant
database shop
  table orders (id int primary key, amount int)
  table outbox (nr serial primary key, id int, amount int, sent boolean default false, sent_at timestamptz, attempts int default 0)
  table audit (id int)
database store
  table inbox (id int primary key)
  table parcels (nr serial primary key, id int)
  table stock (id int primary key, n int)
  table totals (id int primary key, total int)
  table log (id int)
  insert into stock (id, n) values (1, 5)
broker mq
  queue events
  queue extra
";

/// Each sender has the handler `place`. The second text is what it promises.
const SENDERS: [[&str; 2]; 3] = [
    [
        "  handle place(id, amount)\n    publish events (id = id, amount = amount)\n",
        "",
    ],
    [OUTBOX, ""],
    [
        OUTBOX,
        "promise at least one mq.events for each shop.orders matching effect.id = cause.id\n",
    ],
];

const OUTBOX: &str = "  handle place(id, amount)
    begin
    insert into orders (id, amount) values (:id, :amount)
    insert into outbox (id, amount) values (:id, :amount)
    commit
service Relay on shop
  every 10s
    rows = select id, amount from outbox where not sent order by id
    for r in rows
      update outbox set attempts = attempts + 1 where id = :r.id
      publish events (id = r.id, amount = r.amount)
      update outbox set sent = true, sent_at = now() where id = :r.id
";

/// Each receiver has `WORK` where it is done once for each message.
const RECEIVERS: [&str; 3] = [
    "    begin\n    insert into inbox (id) values (:m.id)\n    on duplicate\n      rollback\n      ack m\n      done\n    WORK\n    commit\n    ack m\n",
    "    begin\n    new = insert into inbox (id) values (:m.id) on conflict do nothing\n    if new > 0\n      WORK\n    commit\n    ack m\n",
    "    begin\n    seen = select id from inbox where id = :m.id\n    if not seen\n      insert into inbox (id) values (:m.id)\n      WORK\n    commit\n    ack m\n",
];

const WORK: [&str; 4] = [
    "insert into parcels (id) values (:m.id)",
    "update stock set n = n - 1 where id = 1 and n > 0",
    "insert into totals (id, total) values (1, :m.amount) on conflict (id) do update set total = totals.total + excluded.total",
    "insert into totals (id, total) values (:m.id, :m.amount) on conflict do nothing",
];

/// Weak on purpose: none of them is about the work.
const PROMISES: [&str; 3] = [
    "promise no mq.events\n",
    "promise no store.stock where n < 0\n",
    "promise at least one store.inbox for each mq.events matching effect.id = cause.id\n",
];

fn sound_design(random: &mut Random) -> String {
    let inputs = random.pick(&[
        "  at 1s place(1, 10)\n",
        "  at 1s place(1, 10)\n  at 3s place(2, 7)\n",
        "  at 1s place(1, 10)\n  at 25s place(2, 7)\n",
    ]);
    let [sender, promised] = random.choose(&SENDERS).expect("a sender");
    let mut receiver = random.pick(&RECEIVERS).replace("WORK", random.pick(&WORK));
    let mut promises = format!("{promised}{}", random.pick(&PROMISES));
    let mut parties = PARTIES.to_owned();
    if random.percent(30) {
        parties += "outside bank (id int unique)\n";
        receiver.insert_str(0, "    call bank (id = m.id)\n");
        promises += "promise at least one bank for each mq.events matching effect.id = cause.id\n";
    }
    format!(
        "{parties}service Shop on shop\n{inputs}{sender}service Worker on store\n  receive events as m\n{receiver}{promises}"
    )
}

fn depth(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// Returns the name of an edit and the edited text; `None` if the edit does not fit the line that it has picked.
fn mutated(text: &str, random: &mut Random) -> Option<(&'static str, String)> {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let mut pick = |parts: &[&str]| {
        let fitting = (0..lines.len()).filter(|index| parts.iter().any(|part| lines[*index].contains(part)));
        random.choose(&Vec::from_iter(fitting)).copied()
    };
    let [begin, handler, key, condition, guard, moved, place] = [
        &["  begin"][..],
        &["on duplicate"],
        &[" unique", "inbox (id int primary key"],
        &[
            " and n > 0",
            " where not sent",
            " where id = :",
            " on conflict do nothing",
        ],
        &["    if "],
        &["  ack m", "set sent = true", "  publish ", "  call "],
        &["  ack m", "  commit", "  begin", "  publish "],
    ]
    .map(&mut pick);
    let block_end = |lines: &[String], head: usize| {
        (head + 1..lines.len()).find(|index| depth(&lines[*index]) <= depth(&lines[head]))
    };
    let name = random.pick(&[
        "transaction",
        "handler",
        "key",
        "condition",
        "guard",
        "move",
        "move",
        "write",
        "write",
    ]);
    match name {
        "transaction" => {
            let commit = (begin?..lines.len()).find(|index| lines[*index].ends_with("commit"))?;
            lines.remove(commit);
            lines.remove(begin?);
        }
        "handler" => drop(lines.drain(handler?..block_end(&lines, handler?)?)),
        "key" => lines[key?] = lines[key?].replace(" unique", "").replace(" primary key", ""),
        "condition" => {
            let line = &mut lines[condition?];
            line.truncate(
                [" and n", " where ", " on conflict"]
                    .iter()
                    .find_map(|part| line.find(part))?,
            );
        }
        "guard" => {
            let end = block_end(&lines, guard?)?;
            lines[guard? + 1..end].iter_mut().for_each(|line| drop(line.drain(..2)));
            lines.remove(guard?);
        }
        "move" => {
            let moved = moved?;
            let head = (0..moved).rfind(|index| depth(&lines[*index]) < depth(&lines[moved]))?;
            let is_sibling =
                |index: &usize| depth(&lines[*index]) == depth(&lines[moved]) && !lines[*index].contains("  on ");
            let target = *random.choose(&Vec::from_iter((head + 1..block_end(&lines, head)?).filter(is_sibling)))?;
            let line = lines.remove(moved);
            lines.insert(target, line);
        }
        _ => {
            let is_worker = lines[..place?].iter().any(|line| line.starts_with("service Worker"));
            let table = if is_worker { "log" } else { "audit" };
            let write = [
                format!("insert into {table} (id) values (1)"),
                "publish extra (id = 1)".to_owned(),
            ];
            let write = format!("{}{}", " ".repeat(depth(&lines[place?])), random.choose(&write)?);
            lines.insert(place? + random.below(2) as usize, write);
        }
    }
    Some((name, lines.join("\n") + "\n")).filter(|(_, changed)| changed != text && language::parse(changed).is_ok())
}

fn with_fault(text: &str, random: &mut Random) -> Option<String> {
    let scenario = support::read(text);
    let trace = run(&scenario.program, &[], EVENTS_MAX);
    let step = &random.choose(&trace.crash_points)?.point.step;
    Some(format!(
        "{text}{} {step}\n",
        random.pick(&["lose reply", "lose request", "refuse"])
    ))
}

/// The rows, the calls, and the messages that are left. `None` for a run without an end.
fn end(scenario: &Scenario, faults: &[Fault]) -> Option<BTreeMap<String, Vec<String>>> {
    let (program, (world, ended)) = (&scenario.program, end_of(&scenario.program, faults, EVENTS_MAX));
    let entries = |relation: Relation| {
        let rows: Vec<_> = match relation {
            Relation::Table { database, table } => {
                world.rows(database, table).into_iter().map(|(_, row)| row).collect()
            }
            Relation::Queue(queue) => world
                .queue(queue)
                .present()
                .map(|message| message.row.clone())
                .collect(),
            _ => world.facts(relation).iter().map(|fact| fact.row.clone()).collect(),
        };
        let mut entries = Vec::from_iter(rows.iter().map(|row| {
            let fields = row.fields().filter(|(name, _)| !BOOKKEEPING.contains(&&***name));
            format!("{:?}", Vec::from_iter(fields))
        }));
        entries.sort();
        // The promises of these texts allow copies here, if they mention it as an effect.
        let name = program.relation_name(relation);
        if name == "bank"
            || name == "store.inbox"
                && scenario
                    .promises
                    .iter()
                    .any(|own| own.relations().last() == Some(&relation))
        {
            entries.dedup();
        }
        (name, entries)
    };
    (ended != Ended::Bound).then(|| program.relations().map(entries).collect())
}

/// Returns a crash after which the run ends otherwise than without it. After a crash of Shop, inputs may be missing.
fn changing_crash(text: &str) -> Option<Fault> {
    let scenario = support::read(text);
    let (standing, inputs) = (
        support::faults(&scenario),
        Vec::from_iter(text.lines().filter(|line| line.starts_with("  at "))),
    );
    let with_inputs = |lacking: usize| {
        let lacking = inputs.iter().enumerate().filter(|(index, _)| lacking >> index & 1 == 1);
        let text = lacking.fold(text.to_owned(), |text, (_, line)| {
            text.replace(&format!("{line}\n"), "")
        });
        end(&support::read(&text), &standing)
    };
    let usual = Vec::from_iter((0..1 << inputs.len()).map(with_inputs));
    usual[0].as_ref()?;
    let points = run(&scenario.program, &standing, EVENTS_MAX).crash_points;
    points.into_iter().find_map(|own| {
        let allowed = if &*own.point.step.service == "Shop" {
            &usual[..]
        } else {
            &usual[..1]
        };
        let crash = Fault::Crash(own.point, Some(RESTART_DEFAULT));
        let found = end(&scenario, &[&standing[..], std::slice::from_ref(&crash)].concat());
        (!allowed.contains(&found)).then_some(crash)
    })
}

#[test]
#[ignore = "slow: make test-all"]
fn a_design_whose_end_a_crash_changes_is_never_green() {
    let first = std::env::var("GENERATED_SEED").map_or(1, |seed| seed.parse().expect("a number"));
    let (mut edits, mut faulted, mut changed, mut only_doubted) = (BTreeMap::new(), 0, 0, 0);
    let usual = if sample::distance() == 1 { 200 } else { 100 };
    let count = std::env::var("MUTANTS").map_or(usual, |count| count.parse().expect("a number"));
    for seed in first..first + count {
        let mut random = Random::new(seed);
        let sound = sound_design(&mut random);
        let Some((edit, mutant)) = mutated(&sound, &mut random) else {
            let sweep = swept(&sound);
            assert!(
                sweep.verdict().is_healthy() && sweep.doubts().is_empty(),
                "seed {seed}: {sweep}\n{sound}"
            );
            assert_eq!(changing_crash(&sound), None, "seed {seed}\n{sound}");
            continue;
        };
        let with_fault = random.percent(40).then(|| with_fault(&mutant, &mut random)).flatten();
        let text = with_fault.as_ref().unwrap_or(&mutant);
        // A fault must not hide what a crash does without it.
        let crash = changing_crash(text).or_else(|| changing_crash(&mutant));
        let sweep = swept(text);
        *edits.entry(edit).or_insert(0) += 1;
        faulted += usize::from(with_fault.is_some());
        changed += usize::from(crash.is_some());
        match crash {
            Some(crash) if sweep.verdict().is_healthy() => {
                assert!(
                    !sweep.doubts().is_empty(),
                    "seed {seed}: green, but `{crash}` changes the end of\n{text}"
                );
                only_doubted += 1;
            }
            Some(_) => {}
            None => {
                let is_false = sweep.doubts().iter().any(|doubt| doubt.kind == "difference");
                assert!(!is_false, "seed {seed}: no crash changes the end, but\n{sweep}\n{text}");
            }
        }
    }
    println!(
        "{edits:?}; {faulted} with a fault; a crash changes {changed}, of which {only_doubted} would be green without doubts"
    );
    assert!(edits.len() == 7 && faulted > 10 && only_doubted > 10);
}

/// Two workers change one row. No promise is about that row, and the inputs are seconds apart, or there is only one.
#[test]
#[ignore = "slow: make test-all"]
fn a_split_update_and_a_dropped_row_lock_are_found() {
    const SPLIT: &str = "row = select n from stock where id = 1LOCK\nupdate stock set n = :row.n - 1 where id = 1";
    let (mut tried, mut missed) = (0, Vec::new());
    for seed in 1..=160 {
        let whole = sound_design(&mut Random::new(seed)).replace("Worker on", "Worker x2 on");
        let Some(update) = whole.lines().find(|line| line.contains(WORK[1])) else {
            continue;
        };
        let split = SPLIT.replace('\n', &format!("\n{}", " ".repeat(depth(update))));
        let locked = whole.replace(WORK[1], &split.replace("LOCK", " for update"));
        for sound in [&whole, &locked] {
            let sweep = swept(sound);
            assert!(
                sweep.verdict().is_healthy() && sweep.doubts().is_empty(),
                "seed {seed}: {sweep}\n{sound}"
            );
        }

        // To split the one and to unlock the other gives the same text.
        let sweep = swept(&locked.replace(" for update", ""));
        tried += 1;
        missed.extend((sweep.verdict().is_healthy() && sweep.doubts().is_empty()).then_some(seed));
    }
    println!("{tried} designs with a lost update; still green: {missed:?}");
    assert!(tried > 25 && missed.is_empty());
}
