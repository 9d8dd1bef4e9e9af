//! Real code has statements that decide nothing, such as an audit log or a counter. No cause may blame one.

use crate::support;
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::run;
use crashpoint::judge::verdict::judge;
use crashpoint::judge::why::Explainer;

const EVENTS_MAX: u32 = 400;

/// `TABLE` stands for a table with the row 1.
const STATEMENTS: [&str; 3] = [
    "update TABLE set n = n + 1",
    "delete from TABLE where id = 1",
    "insert into TABLE (id, n) values (777, 0) on conflict do nothing",
];

/// Puts the statement before each publish, call and acknowledgement of a service that has a database.
fn with_statement(text: &str, statement: &str) -> String {
    let (mut lines, mut database) = (Vec::new(), None);
    for (number, line) in text.lines().enumerate() {
        let words = Vec::from_iter(line.split([' ', ',']).filter(|word| !word.is_empty()));
        let indent = &line[..line.len() - line.trim_start().len()];
        if line.starts_with("service") {
            database = words.iter().skip_while(|word| **word != "on").nth(1).copied();
        }
        let verb = words.iter().find(|word| !word.ends_with(':'));
        if let (Some(database), Some(&("publish" | "call" | "ack"))) = (database, verb) {
            let own = statement.replace("TABLE", &format!("statistics_{database}"));
            lines.push(format!("{indent}incidental{number}: {own}"));
        }
        lines.push(line.to_owned());
        if let ["database", name, ..] = words[..] {
            lines.push(format!("  table statistics_{name} (id int primary key, n int)"));
            lines.push(format!("  insert into statistics_{name} (id, n) values (1, 0)"));
        }
    }
    lines.join("\n")
}

/// The cause of the worst finding, if the run is short.
fn cause(text: &str) -> Option<String> {
    let scenario = support::read(text);
    let trace = run(&scenario.program, &support::faults(&scenario), EVENTS_MAX);
    let findings = judge(&scenario, &trace.last);
    let worst = findings.first().filter(|_| trace.events.len() < EVENTS_MAX as usize)?;
    let why = Explainer::new(&scenario, &trace).why(worst);
    Some(why.conclusion(&scenario.program, Language::En))
}

/// A cause may name such a statement as the place of a crash or of a failure, and as the first step that a branch left out.
fn blames_statement(said: &str) -> bool {
    let places = ["after", "before", "during", "at", "left out"];
    let mut mentions = said.match_indices(" step “incidental").map(|(at, _)| &said[..at]);
    said.contains("statistics_") || mentions.any(|before| !places.iter().any(|word| before.ends_with(word)))
}

#[test]
#[ignore = "slow: make test-all"]
fn no_cause_blames_a_statement_that_decides_nothing() {
    let (mut count, mut blaming) = (0, Vec::new());
    for (name, text) in crate::texts::all_in("public-reports") {
        let texts = STATEMENTS.map(|statement| with_statement(&text, statement));
        for said in texts
            .iter()
            .filter(|own| own.contains("incidental"))
            .filter_map(|own| cause(own))
        {
            count += 1;
            blaming.extend(blames_statement(&said).then(|| format!("{name}: {said}")));
        }
    }
    assert!(
        blaming.is_empty() && count > 400,
        "{count} runs\n{}",
        blaming.join("\n")
    );
}
