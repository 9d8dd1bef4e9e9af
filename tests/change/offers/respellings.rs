//! The spelling of a fault decides neither its cure nor its switches. Each text in `fixtures/textbook` is named after its cure.

mod structures;

use super::*;
use crashpoint::language::outline::{Block, Body, Outline, Splice, Statement, StatementKind, WordKind, Words};

type Respelling = fn(&str) -> String;

const RESPELLINGS: [(&str, Respelling); 9] = [
    ("other names", other_names),
    ("the other test for a duplicate", |text| {
        each_statement(text, other_duplicate_test)
    }),
    ("explicit commits", |text| each_statement(text, explicit_commit)),
    ("for no key update", |text| {
        text.replace("for update", "for no key update")
    }),
    ("with in front", |text| each_statement(text, with_in_front)),
    ("with around", |text| each_statement(text, with_around)),
    ("fresh ids", |text| generated_ids(text, "fresh('evt')")),
    ("uuids", |text| generated_ids(text, "gen_random_uuid()")),
    ("a value through a variable", |text| {
        each_statement(text, through_variable)
    }),
];

type StatementChange = fn(&Outline<'_>, &Body<'_>, &Statement<'_>) -> Option<Vec<Splice>>;

fn each_statement(text: &str, change: StatementChange) -> String {
    let outline = Outline::new(text);
    let mut splices = Vec::new();
    // Inner blocks come first, so that their last new line precedes a new line behind them.
    for body in outline.bodies().into_iter().rev() {
        splices.extend(
            body.statements
                .iter()
                .filter_map(|statement| change(&outline, &body, statement))
                .flatten(),
        );
    }
    outline.spliced(splices)
}

/// Writes the names of tables, queues and services backwards. That of an outside party says whether it takes a key, and stays.
fn other_names(text: &str) -> String {
    let outline = Outline::new(text);
    let declared = outline
        .members("database", "table")
        .chain(outline.members("broker", "queue"))
        .chain(outline.declared("service"));
    let names = Vec::from_iter(
        declared
            .map(Block::name)
            .filter(|name| !["dead", "changes"].contains(name)),
    );

    let words = outline
        .blocks
        .iter()
        .flat_map(Block::descendants)
        .flat_map(|block| &block.words);
    let used = words.filter(|word| names.contains(&word.text));
    outline.spliced(
        used.map(|word| (word.span(), format!("z{}", String::from_iter(word.text.chars().rev()))))
            .collect(),
    )
}

fn has_transaction(body: &Body<'_>) -> bool {
    body.service.descendants().iter().any(|line| line.words.has("begin"))
}

fn has_result(statement: &Statement<'_>) -> bool {
    statement.block.words[..statement.block.words.len() - statement.request().len()].has("=")
}

/// Within a transaction the two are not the same.
fn other_duplicate_test(outline: &Outline<'_>, body: &Body<'_>, statement: &Statement<'_>) -> Option<Vec<Splice>> {
    let (insert, lines) = (statement.request(), &statement.lines);
    if !insert.begins("insert") || has_result(statement) || has_transaction(body) {
        return None;
    }
    match statement.handlers {
        [] => Some(vec![
            outline.removed(&insert[insert.locate("on conflict do nothing")?]),
            outline.new_lines(lines.end, lines.start, "on duplicate ignored = true"),
        ]),
        [handler] => Some(vec![
            (
                insert.span(),
                format!("added = {} on conflict do nothing returning *", outline.code(insert)),
            ),
            (
                handler.words[handler.words.locate("on duplicate")?].span(),
                "if not added".to_owned(),
            ),
        ]),
        _ => None,
    }
}

fn explicit_commit(outline: &Outline<'_>, body: &Body<'_>, statement: &Statement<'_>) -> Option<Vec<Splice>> {
    body.database()?;
    let handles_errors = body.trigger.descendants().iter().any(|line| line.is("try")) || !statement.handlers.is_empty();
    if statement.kind != StatementKind::Write || handles_errors || has_transaction(body) {
        return None;
    }
    let lines = &statement.lines;
    Some(vec![
        outline.new_lines(lines.start, lines.start, "begin"),
        outline.new_lines(lines.end, lines.start, "commit"),
    ])
}

fn is_plain_sql(statement: &Statement<'_>) -> bool {
    let has_other_form = ["with", "within", "for each", ";"]
        .iter()
        .any(|words| statement.request().has(words));
    matches!(statement.kind, StatementKind::Read | StatementKind::Write) && !has_other_form
}

fn with_in_front(outline: &Outline<'_>, _: &Body<'_>, statement: &Statement<'_>) -> Option<Vec<Splice>> {
    let sql = statement.request();
    is_plain_sql(statement).then(|| {
        vec![(
            sql.span(),
            format!("with constants as (select 1 as one) {}", outline.code(sql)),
        )]
    })
}

fn with_around(outline: &Outline<'_>, _: &Body<'_>, statement: &Statement<'_>) -> Option<Vec<Splice>> {
    let sql = statement.request();
    // A fault line names a step after its verb and table, which this form changes.
    let applies =
        is_plain_sql(statement) && (sql.begins("select") || sql.has("returning")) && outline.faults().next().is_none();
    applies.then(|| {
        vec![(
            sql.span(),
            format!("with picked as ({}) select * from picked", outline.code(sql)),
        )]
    })
}

/// Only where each message has an id of its own, and no promise reads it.
fn generated_ids(text: &str, generator: &str) -> String {
    let ids = ["(id = 1, item", "(id = 2, item"].into_iter();
    ids.fold(text.to_owned(), |text, id| {
        text.replace(id, &format!("(id = {generator}, item"))
    })
}

/// The last field of a request, or the first `:row.field` of a write.
fn through_variable(outline: &Outline<'_>, _: &Body<'_>, statement: &Statement<'_>) -> Option<Vec<Splice>> {
    let request = Some(statement.request()).filter(|request| !request.has("for each"))?;
    let value = match statement.kind {
        StatementKind::Send => request.inside()?.items().pop()?.get(2..)?,
        StatementKind::Write => &request
            .windows(4)
            .find(|words| words[0].is(":") && words[2].is(".") && words[3].kind == WordKind::Name)?[1..],
        _ => return None,
    };
    let (name, start) = (format!("value{}", statement.block.line), statement.lines.start);
    Some(vec![
        outline.new_lines(start, start, &format!("{name} = {}", outline.code(value))),
        (value.span(), name),
    ])
}

fn respelled(text: &str, respellings: &[(&'static str, Respelling)]) -> Vec<(&'static str, String)> {
    respellings
        .iter()
        .map(|(name, respell)| (*name, respell(text)))
        .filter(|(_, other)| other != text)
        .collect()
}

/// Kind, current choice and all choices of each switch.
fn switches_of(text: &str) -> Vec<String> {
    let describe = |switch: &switches::Switch| {
        let choices = Vec::from_iter(switch.choices().iter().map(switches::Choice::name));
        format!(
            "{}: {} of {}",
            switch.kind().name(),
            switch.current().name(),
            choices.join(" ")
        )
    };
    switches::switches(text, &support::read(text))
        .iter()
        .map(describe)
        .collect()
}

#[test]
#[ignore = "slow: make test-all"]
fn a_textbook_fault_gets_its_cure_and_its_switches_in_each_spelling() {
    assert_textbook_cures(&RESPELLINGS);
}

fn assert_textbook_cures(respellings: &[(&'static str, Respelling)]) {
    let (mut wrong, mut used) = (Vec::new(), std::collections::BTreeSet::new());
    let faults = all_in("textbook");
    for (cure, original) in &faults {
        let usual = switches_of(original);
        for (spelling, text) in [("as written", original.clone())]
            .into_iter()
            .chain(respelled(original, respellings))
        {
            used.insert(spelling);
            let offered = Vec::from_iter(offers(&text).iter().map(named));
            if offered.first() != Some(&format!("repair {cure}")) {
                wrong.push(format!("{cure}, {spelling}: {offered:?}"));
            }

            let switches = switches_of(&text);
            wrong.extend(
                usual
                    .iter()
                    .filter(|switch| !switches.contains(switch))
                    .map(|switch| format!("{cure}, {spelling}: lacks {switch}")),
            );
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert_eq!((faults.len(), used.len()), (10, respellings.len() + 1));
}

#[test]
fn a_key_or_state_is_found_through_variables_and_other_names() {
    for (name, cure) in [
        ("uuid-as-key", "stable-key"),
        ("uuid-within-key", "stable-key"),
        ("key-under-another-name", "group-by-key"),
        ("claimed-state-in-variable", "reclaim"),
    ] {
        assert_eq!(
            offers(&text(name)).first().map(named),
            Some(format!("repair {cure}")),
            "{name}"
        );
    }
}

/// CI takes every third spelling; `CRASHPOINT_EXHAUSTIVE=1` all.
#[test]
#[ignore = "slow: make test-all"]
fn no_spelling_brings_back_a_forbidden_offer() {
    assert_no_forbidden_offer(&RESPELLINGS, support::sample::slow_distance().min(5));
}

fn assert_no_forbidden_offer(respellings: &[(&'static str, Respelling)], distance: usize) {
    let mut cases = Vec::new();
    for (name, edit) in harms::FORBIDDEN {
        cases.extend(
            respelled(&text(name), respellings)
                .into_iter()
                .map(|(spelling, text)| (name, edit, spelling, text)),
        );
    }

    let mut wrong = Vec::new();
    for (name, edit, spelling, text) in cases.iter().step_by(distance) {
        match crashpoint::load(text) {
            Ok(_) => wrong.extend(with_edit(text, edit).map(|offer| format!("{name}, {spelling}: {}", named(&offer)))),
            Err(error) => wrong.push(format!("{name}, {spelling}: {error}")),
        }
    }
    assert!(
        wrong.is_empty() && cases.len() > 150,
        "{} cases\n{}",
        cases.len(),
        wrong.join("\n")
    );
}
