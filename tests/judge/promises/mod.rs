//! Promises about the end of a run, selects in expressions, and the words that go with a verdict.

mod agreement;
mod batches;
mod consistency;
mod expectations;
mod names;
mod outdated;
mod selects;
mod statuses;
mod suggested;
use crate::support;

use crashpoint::base::texts::Language;
use crashpoint::change::suggest::suggestions;
use crashpoint::judge::verdict::{Assessment, assess};
use crashpoint::model::program::Scenario;

fn assessed(text: &str) -> (Scenario, Assessment) {
    let (scenario, trace) = (support::read(text), support::run_text(text));
    let assessment = assess(&scenario, &support::faults(&scenario), &trace.last, trace.ended);
    (scenario, assessment)
}

fn verdict(text: &str) -> &'static str {
    assessed(text).1.verdict.name()
}

fn headline(text: &str, language: Language) -> String {
    let (scenario, assessment) = assessed(text);
    assessment.headline(&scenario, &support::faults(&scenario), language)
}

fn suggested(text: &str) -> Vec<String> {
    let (scenario, assessment) = assessed(text);
    let found = suggestions(&scenario, &assessment.notes).into_iter();
    found.map(|suggestion| suggestion.text).collect()
}

/// A source and a copy that begin with the same row. `later` is a block that runs afterwards, `rest` the end of the text.
fn copied(later: &str, rest: &str) -> String {
    let later: String = later.lines().map(|line| format!("    {line}\n")).collect();
    format!(
        "scenario copy
database db
  table source (id int primary key, status text)
  table copy (id int primary key, status text)
broker bus
  queue events
service App on db
  at 1s
    insert into source (id, status) values (1, 'active')
    insert into copy (id, status) values (1, 'active')
  at 2s
{later}{rest}
"
    )
}
