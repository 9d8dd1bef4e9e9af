//! Cures see through `try`, methods, aliases and log rows.

use super::*;
use crashpoint::language::outline::Word;

const STRUCTURES: [(&str, Respelling); 4] = [
    ("try", in_try),
    ("method", in_method),
    ("aliases", with_aliases),
    ("log row", with_log_row),
];

/// These divide a pass, so that its cure must reach into several blocks.
const DIVISIONS: [(&str, Respelling); 3] = [
    ("a try for each step", |text| each_statement(text, step_in_try)),
    ("a method for each step", |text| each_statement(text, step_in_method)),
    ("all four", |text| in_method(&with_log_row(&with_aliases(text)))),
];

/// Distance between two cases that CI takes.
const DISTANCE: usize = 11;

fn each_trigger(text: &str, change: impl Fn(&Outline<'_>, &Body<'_>) -> Option<Splice>) -> String {
    let outline = Outline::new(text);
    let bodies = outline.bodies();
    let triggers = bodies.iter().filter(|body| body.is_outermost());
    outline.spliced(triggers.filter_map(|body| change(&outline, body)).collect())
}

fn tried(outline: &Outline<'_>, lines: std::ops::Range<usize>, handling: &str) -> Splice {
    let (_, head) = outline.new_lines(0, lines.start, "try");
    let block = String::from_iter(outline.text[lines.clone()].lines().map(|line| format!("  {line}\n")));
    let (_, handler) = outline.new_lines(0, lines.start, &format!("on error\n  {handling}"));
    (lines, head + &block + &handler)
}

fn in_try(text: &str) -> String {
    each_trigger(text, |outline, body| Some(tried(outline, body.lines(), "fail")))
}

fn step_in_try(outline: &Outline<'_>, _: &Body<'_>, statement: &Statement<'_>) -> Option<Vec<Splice>> {
    // A mark with its `try` is a larger move than a transaction around it, which then comes first.
    let applies = is_step(statement) && !statement.request().begins("update");
    applies.then(|| vec![tried(outline, statement.lines.clone(), "fail")])
}

fn is_step(statement: &Statement<'_>) -> bool {
    matches!(
        statement.kind,
        StatementKind::Read | StatementKind::Write | StatementKind::Send
    ) && statement.handlers.is_empty()
}

/// Only in services with one database.
fn with_log_row(text: &str) -> String {
    let logging = each_trigger(text, |outline, body| {
        body.database()?;
        let rollback = if has_transaction(body) { "rollback\n  " } else { "" };
        Some(tried(
            outline,
            body.lines(),
            &format!("{rollback}insert into error_log (note) values ('failed')\n  fail"),
        ))
    });
    let outline = Outline::new(&logging);
    let starts = outline
        .declared("database")
        .map(|database| outline.lines(&database.children[0]).start);
    outline.spliced(
        starts
            .map(|at| outline.new_lines(at, at, "table error_log (note text)"))
            .collect(),
    )
}

/// A handler is a method already, and an input that repeats has a number which a method would lack.
fn in_method(text: &str) -> String {
    each_trigger(text, |outline, body| {
        let trigger = body.trigger;
        if trigger.is("handle") || trigger.words.has("times") {
            return None;
        }
        let argument = trigger.words.behind("as").map_or("", |rest| rest[0].text);
        let call = format!("process{}({argument})", trigger.line);
        Some(outline.new_lines(
            body.lines().start,
            outline.lines(trigger).start,
            &format!("  {call}\nhandle {call}"),
        ))
    })
}

/// The method gets the rows and messages whose fields the step reads.
fn step_in_method(outline: &Outline<'_>, body: &Body<'_>, statement: &Statement<'_>) -> Option<Vec<Splice>> {
    if !is_step(statement) {
        return None;
    }
    let request = statement.request();
    let mut arguments = Vec::from_iter(
        request
            .windows(2)
            .filter(|pair| pair[1].is("."))
            .map(|pair| pair[0].text),
    );
    arguments.retain(|name| *name != "excluded");
    arguments.dedup();

    let (call, code) = (
        format!("step{}({})", statement.block.line, arguments.join(", ")),
        outline.code(request),
    );
    let method = match has_result(statement) {
        true => format!("handle {call}\n  found = {code}\n  return found"),
        false => format!("handle {call}\n  {code}"),
    };
    let trigger = outline.lines(body.trigger);
    Some(vec![
        (request.span(), call),
        outline.new_lines(trigger.end, trigger.start, &method),
    ])
}

fn with_aliases(text: &str) -> String {
    each_statement(text, |outline, _, statement| {
        let sql = statement.request();
        if !is_plain_sql(statement) {
            return None;
        }
        let inner = sql.locate("( select").and_then(|open| sql[open.start..].inside());
        // Of two levels, only the inner one gets an alias.
        aliased(outline, inner.unwrap_or(sql))
    })
}

/// Only for a statement with one table and no alias.
fn aliased(outline: &Outline<'_>, sql: &[Word<'_>]) -> Option<Vec<Splice>> {
    let [table, clause, ..] = (if sql.begins("update") {
        &sql[1..]
    } else {
        sql.behind("from")?
    }) else {
        return None;
    };
    let has_one_table = ["set", "where", "order"].iter().any(|word| clause.is(word)) && !sql[1..].has("select");
    if !has_one_table || sql.has(&format!("{} .", table.text)) {
        return None;
    }
    let declared = outline
        .members("database", "table")
        .find(|other| other.name() == table.text)?;
    let columns = declared.words.inside()?.items();

    let mut splices = vec![(table.span(), format!("{} al", table.text))];
    for (index, word) in sql.iter().enumerate().skip(1) {
        let before = &sql[index - 1];
        let is_assigned = (before.is("set") || before.is(",")) && sql[index + 1..].begins("=");
        let is_other_name =
            word == table || [":", ".", "as", "no"].iter().any(|sign| before.is(sign)) || sql[index + 1..].begins("(");
        if !is_assigned && !is_other_name && columns.iter().any(|column| column.begins(word.text)) {
            splices.push((word.span(), format!("al.{}", word.text)));
        }
    }
    Some(splices)
}

#[test]
#[ignore = "slow: make test-all"]
fn a_textbook_fault_gets_its_cure_and_its_switches_in_each_structure() {
    assert_textbook_cures(&STRUCTURES);
}

#[test]
#[ignore = "slow: make test-all"]
fn a_textbook_fault_gets_its_cure_and_its_switches_in_a_divided_pass() {
    assert_textbook_cures(&DIVISIONS);
}

#[test]
#[ignore = "slow: make test-all"]
fn no_structure_brings_back_a_forbidden_offer() {
    let takes_all = support::sample::slow_distance() == 1;
    assert_no_forbidden_offer(&STRUCTURES, if takes_all { 1 } else { DISTANCE });
}

#[test]
#[ignore = "slow: make test-all"]
fn the_cure_reaches_into_try_and_methods() {
    for (name, cure, lines) in [
        ("alias", "park-row", "where failures < 5 and not o.sent"),
        (
            "inbox-before-the-work",
            "one-transaction",
            "'received')\n    on duplicate\n      rollback\n      ack e\n",
        ),
        ("relay-in-a-method", "one-transaction", "handle process()\n    begin\n"),
        (
            "transaction-in-try",
            "inbox",
            "try\n      begin\n      insert into inbox",
        ),
        ("work-in-a-method", "inbox", "bill(m.order_id, m.id)"),
        ("inbox-two-methods-deep", "inbox", "bill(x.order_id, x.id)"),
        ("inbox-method-in-try", "inbox", "on error\n      rollback\n"),
        ("inbox-try-in-branch", "inbox", "begin\n        insert into inbox"),
        ("inbox-ack-in-method", "inbox", "rollback\n      ack m\n"),
        ("inbox-method-with-result", "inbox", "rollback\n        return true\n"),
        (
            "inbox-error-only-logged",
            "inbox + raise-error",
            "commit\n    on error\n",
        ),
        (
            "early-inbox-work-in-method",
            "one-transaction",
            "bill(m.order_id)\n    commit\n",
        ),
        (
            "outbox-across-two-methods",
            "outbox",
            "save()\n    tell(7)\n    commit\n",
        ),
    ] {
        let offer = first(&text(name));
        assert_eq!(named(&offer), format!("repair {cure}"), "{name}");
        assert!(offer.text.contains(lines), "{}", offer.text);
    }
}

#[test]
fn a_new_transaction_ends_before_the_log_row_of_its_error() {
    let offer = first(&with_log_row(&text("../textbook/inbox")));
    assert!(
        offer
            .text
            .contains("on error\n      rollback\n      insert into error_log"),
        "{}",
        offer.text
    );
}
