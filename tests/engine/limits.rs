//! SQL stays within the limits.

use crashpoint::base::limits;
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::run;
use crashpoint::judge::load;
use crashpoint::judge::verdict::{Verdict, assess};

/// A scenario with a table `ten` of the numbers 0 to 9, and these lines from line 7 on.
fn with_lines(lines: &str) -> String {
    format!(
        "scenario s\ndatabase d\n  table ten (n int)\n  insert into ten values (0), (1), (2), (3), (4), (5), (6), (7), (8), (9)\n\
         service S on d\n  at 0s\n    {lines}\npromise at most 10 d.ten\n"
    )
}

/// The first error of a text, or the headline of its run, computed with the stack of the page.
fn outcome(text: String) -> String {
    let judge = move || match load::read(&text) {
        Err(errors) => errors[0].to_string(),
        Ok(scenario) => {
            let trace = run(&scenario.program, &[], limits::PAGE_EVENTS);
            assess(&scenario, &[], &trace.last, trace.ended).headline(&scenario, &[], Language::En)
        }
    };
    let thread = std::thread::Builder::new().stack_size(1 << 20).spawn(judge);
    thread.expect("a thread").join().expect("no panic")
}

fn repeated(count: usize, separator: &str, part: impl Fn(usize) -> String) -> String {
    (1..=count).map(part).collect::<Vec<String>>().join(separator)
}

/// A `with` whose parts are made from the name of the part before.
fn chain(count: usize, part: impl Fn(&str) -> String) -> String {
    let parts = repeated(count, ", ", |n| format!("a{n} as ({})", part(&format!("a{}", n - 1))));
    format!("with a0 as (select 1 as n), {parts} select 1 from a{count}")
}

fn nested(count: usize, around: impl Fn(&str) -> String) -> String {
    (0..count).fold("n".to_owned(), |inner, _| around(&inner))
}

fn assert_all(statements: &[String], expected: &str) {
    for statement in statements {
        let found = outcome(with_lines(statement));
        assert!(found.contains(expected), "{statement:.100}: {found:.300}");
    }
}

#[test]
fn an_endless_statement_stops_the_run_and_is_named() {
    assert_eq!(
        outcome(include_str!("../fixtures/endless-recursive.crash").to_owned()),
        "Unknown. The run was stopped: the statement in line 9 needs more than 8,000,000 steps. End its recursion, or let it read fewer rows."
    );
}

#[test]
fn rows_texts_and_expressions_count_as_steps() {
    let tables = |count| repeated(count, ", ", |n| format!("ten t{n}"));
    let long = "a".repeat(9_000);
    let statements = [
        format!("select count(*) from {}\n    on error done", tables(12)),
        format!(
            "select 1 from {} where t5.n in ({})",
            tables(5),
            repeated(5_000, ", ", |n| format!("-{n}"))
        ),
        format!("select '{long}' || t1.n from {}", tables(5)),
        format!("select 1 from ten where '{long}' like '%{}b'", &long[..4_500]),
        format!(
            "select {} from {}",
            repeated(4_000, ", ", |_| "count(*)".to_owned()),
            tables(4)
        ),
        format!("insert into ten select 1 from {}", tables(5)),
    ];
    assert_all(&statements, "the statement in line 7 needs more than 8,000,000 steps");
}

#[test]
fn statements_count_towards_the_work_of_their_run() {
    let text = with_lines("repeat\n      insert into ten select a.n from ten a limit 1000");
    let scenario = load::read(&text).expect("a scenario");
    let trace = run(&scenario.program, &[], 2_000);
    assert!(trace.events.len() < 30, "{}", trace.events.len());
    let verdict = assess(&scenario, &[], &trace.last, trace.ended).verdict;
    assert_eq!(verdict, Verdict::Unknown);
}

#[test]
fn a_text_that_doubles_fails_at_its_limit() {
    for doubled in ["t || t", "concat(t, t)", "array[t, t]"] {
        let text = with_lines(&format!(
            "with recursive r (t) as (select 'x' union all select {doubled} from r) select t from r"
        ));
        let scenario = load::read(&text).expect("a scenario");
        let events = format!("{:?}", run(&scenario.program, &[], 100).events);
        assert!(events.contains("has at most"), "{doubled}: {events}");
    }
}

#[test]
fn a_deep_statement_is_refused() {
    let sum = " + 1".repeat(50);
    let statements = [
        chain(5_000, |before| format!("select n from {before}")),
        chain(3_000, |before| {
            format!("insert into ten select n from {before} returning n")
        }),
        format!("select 1 from {}", repeated(3_000, ", ", |n| format!("ten t{n}"))),
        format!(
            "select {} from ten",
            nested(18, |inner| format!("(select {inner}{sum})"))
        ),
    ];
    assert_all(&statements, "nested deeper than 256 levels");
    let row = repeated(20_000, ", ", |_| "1".to_owned());
    assert_all(&[format!("select ({row}) < ({row})")], "nested deeper than 64 levels");
}

#[test]
fn a_statement_that_multiplies_its_parts_is_refused() {
    let statements = [
        chain(30, |before| format!("select x.n from {before} x, {before} y")),
        chain(30, |before| format!("select x as a, x as b, x as c from {before} x")),
        format!("select true{}", " is true".repeat(28)),
        format!(
            "select {} from ten",
            nested(18, |inner| format!("(select {inner} as k order by k, k, k)"))
        ),
    ];
    assert_all(&statements, "more than 1,000,000 parts");
    assert_all(
        &[chain(9, |before| format!("select *, *, *, * from {before}"))],
        "more than 4096 columns",
    );
}

#[test]
fn large_statements_within_the_limits_run() {
    let statements = [
        chain(45, |before| format!("select n from {before}")),
        chain(8, |before| format!("select x.n from {before} x, {before} y")),
        format!(
            "select {} from ten",
            nested(4, |inner| format!("(select {inner}{})", " + 1".repeat(50)))
        ),
        format!(
            "select 1 from ten where (n, n) in ({})",
            repeated(5_000, ", ", |n| format!("({n}, 0)"))
        ),
        "with recursive r (n) as (select 1 union all select n + 1 from r where n < 10000) select count(*) from r"
            .to_owned(),
    ];
    assert_all(&statements, "Healthy");
}

#[test]
fn endless_initial_rows_and_selects_of_promises_end() {
    let endless = "(with recursive r (n) as (select 1 union all select n + 1 from r) select max(n) from r)";
    let initial = format!("scenario s\ndatabase d\n  table t (n int)\n  insert into t values ({endless})\n");
    // A promise takes no `with`.
    let joined = format!("(select count(*) from {})", repeated(9, ", ", |n| format!("ten t{n}")));
    let promise = with_lines("done").replace("at most 10 d.ten", &format!("no d.ten where n = {joined}"));
    for text in [initial, promise] {
        let found = outcome(text);
        assert!(found.contains("more than 8000000 steps"), "{found}");
    }
}

#[test]
fn thousands_of_misspelt_names_give_the_first_errors() {
    let tables = repeated(3_000, "", |n| format!("  table table{n} (n int)\n"));
    let steps = repeated(5_000, "", |n| format!("    delete from tabel{n}\n"));
    let errors = load::read(&format!(
        "scenario s\ndatabase d\n{tables}service S on d\n  at 0s\n{steps}"
    ))
    .expect_err("errors");
    assert_eq!(errors.len(), limits::ERRORS);
    assert!(errors[0].to_string().contains("`tabel1`"), "{}", errors[0]);
}
