//! Every database runs as PostgreSQL. A text that is about another product is told so, and for MySQL also the rules that it touches.
//! Two of them are trials (`product_rules`), so only a design that fails on PostgreSQL is told of these.
//!
//! The rules are those of InnoDB in MySQL's reference manual: *InnoDB Error Handling*, *Consistent Nonlocking Reads*, *InnoDB Locking*,
//! *INSERT … ON DUPLICATE KEY UPDATE* and *Case Sensitivity in String Searches*.

use crate::base::texts::{self, Language};
use crate::language::outline::{Block, Outline, WordKind};
use crate::model::expression::ErrorClass;
use crate::model::program::control_flow::TransactionBorder;
use crate::model::program::design::{BlockFacts, Design, StepFacts};
use crate::model::program::table_access::TableAccess;
use crate::model::program::{Program, Scenario};
use crate::model::sql::{Isolation, Statement};
use std::collections::BTreeMap;

const MYSQL: [&str; 2] = ["mysql", "mariadb"];
const OTHERS: [&str; 12] = [
    "cassandra",
    "cockroach",
    "cosmos",
    "dynamo",
    "firestore",
    "mongo",
    "mssql",
    "oracle",
    "redis",
    "spanner",
    "sqlite",
    "sqlserver",
];

/// Begins the comment in which the import names the dialect of a script.
const TRANSLATED: &str = "-- Translated from ";

type StepTest = for<'p> fn(&StepFacts<'p>, &BlockFacts<'p>) -> bool;

/// Keys of the message `assumes-client`.
const MYSQL_RULES: [(&str, StepTest); 4] = [
    ("mysql-duplicate-key", catches_duplicate_in_transaction),
    ("mysql-repeatable-read", |step, _| {
        step.statement() == Some(&Statement::Begin(Isolation::RepeatableRead))
    }),
    ("mysql-gap-lock", locks_before_insert),
    ("mysql-row-count", counts_upsert),
];

/// Returns the sentences of [`database_rules`]. They also belong to a result that fails.
pub(crate) fn database_assumptions(text: &str, scenario: &Scenario, language: Language) -> Vec<String> {
    database_rules(text, scenario)
        .into_iter()
        .map(|rule| texts::assumes_client(language, rule).to_string())
        .collect()
}

pub(crate) fn database_rules(text: &str, scenario: &Scenario) -> Vec<&'static str> {
    let program = &scenario.program;
    if mysql_databases(text, program).is_empty() {
        let is_other = !databases_among(text, program, &OTHERS).is_empty();
        return Vec::from_iter(is_other.then_some("postgresql"));
    }
    let touched = MYSQL_RULES.iter().map(|(rule, _)| *rule);
    touched
        .filter(|rule| mysql_line(text, scenario, rule).is_some())
        .chain(has_ids_that_differ_in_case(text).then_some("mysql-case"))
        .chain(["mysql"])
        .collect()
}

pub(super) fn mysql_databases(text: &str, program: &Program) -> Vec<u16> {
    databases_among(text, program, &MYSQL)
}

fn databases_among(text: &str, program: &Program, products: &[&str]) -> Vec<u16> {
    let dialect = text
        .lines()
        .find_map(|line| line.trim_start().strip_prefix(TRANSLATED))
        .unwrap_or_default();
    let is_among = |database: &u16| {
        let name = format!("{}.{dialect}", program.databases[usize::from(*database)].name)
            .to_lowercase()
            .replace(['_', '-', ' '], "");
        products.iter().any(|product| name.contains(product))
    };
    (0..).take(program.databases.len()).filter(is_among).collect()
}

/// The line of the first statement on MySQL that touches a rule.
pub(super) fn mysql_line(text: &str, scenario: &Scenario, rule: &str) -> Option<u32> {
    let (_, touches) = MYSQL_RULES.iter().find(|(name, _)| *name == rule)?;
    let databases = mysql_databases(text, &scenario.program);
    if databases.is_empty() {
        return None;
    }
    let is_on_mysql = |step: &&StepFacts<'_>| {
        step.request
            .sql()
            .is_some_and(|(database, _)| databases.contains(&database))
    };
    Design::of(scenario).blocks.iter().find_map(|block| {
        let mut steps = block.steps.iter().filter(is_on_mysql);
        Some(steps.find(|step| touches(step, block))?.line)
    })
}

/// A handler that rolls back at once does the same on both products.
fn catches_duplicate_in_transaction<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>) -> bool {
    let mut handlers = block.service.handlers_of(step.pc);
    let catching = handlers.find(|handler| {
        handler.classes.contains(&ErrorClass::Duplicate) || handler.classes.contains(&ErrorClass::Error)
    });
    let rolls_back = |pc| matches!(block.service.border_at(pc), Some((_, TransactionBorder::Rollback)));
    matches!(step.statement().map(Statement::main), Some(Statement::Insert(_)))
        && step.open_databases().next().is_some()
        && catching.is_some_and(|handler| !rolls_back(handler.pc))
}

fn locks_before_insert<'p>(step: &StepFacts<'p>, block: &BlockFacts<'p>) -> bool {
    let Some((table, access)) = TableAccess::of(step.request) else {
        return false;
    };
    (access == TableAccess::Changes || step.only_locks())
        && step.open_databases().next().is_some()
        && block.behind(step).iter().any(|later| later.inserts_into(table))
}

fn counts_upsert<'p>(step: &StepFacts<'p>, _: &BlockFacts<'p>) -> bool {
    let statement = step.statement().map(Statement::main);
    step.has_result
        && matches!(statement, Some(Statement::Insert(insert)) if insert.on_conflict.is_some() && insert.returning.is_none())
}

fn has_ids_that_differ_in_case(text: &str) -> bool {
    let outline = Outline::new(text);
    let words = outline
        .blocks
        .iter()
        .flat_map(Block::descendants)
        .flat_map(|block| &block.words);
    let mut spellings = BTreeMap::new();
    words
        .filter(|word| matches!(word.kind, WordKind::Text))
        .any(|word| *spellings.entry(word.text.to_lowercase()).or_insert(word.text) != word.text)
}
