//! Every database runs as PostgreSQL. A text that is about another product is told so, and for MySQL also the rules that it touches.
//! Two of them are trials (`product_rules`), so only a design that fails on PostgreSQL is told of these.
//!
//! The rules are those of InnoDB in MySQL's reference manual: *InnoDB Error Handling*, *Consistent Nonlocking Reads*, *InnoDB Locking*,
//! *INSERT … ON DUPLICATE KEY UPDATE* and *Case Sensitivity in String Searches*.

use crate::base::texts::{self, Language};
use crate::language::outline::{Block, Outline, WordKind};
use crate::model::expression::ErrorClass;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Instruction, Pc, Program, Request, Service};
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

/// A statement at its place in the program.
struct PlacedStatement<'a> {
    program: &'a Program,
    block: TriggerBlock,
    pc: Pc,
    statement: &'a Statement,
}

type StatementTest = fn(&PlacedStatement<'_>) -> bool;

/// Keys of the message `assumes-client`.
const MYSQL_RULES: [(&str, StatementTest); 4] = [
    ("mysql-duplicate-key", catches_duplicate_in_transaction),
    ("mysql-repeatable-read", |placed| {
        *placed.statement == Statement::Begin(Isolation::RepeatableRead)
    }),
    ("mysql-gap-lock", locks_before_insert),
    ("mysql-row-count", counts_upsert),
];

/// Returns the sentences of [`database_rules`]. They also belong to a result that fails.
pub(crate) fn database_assumptions(text: &str, program: &Program, language: Language) -> Vec<String> {
    database_rules(text, program)
        .into_iter()
        .map(|rule| texts::assumes_client(language, rule).to_string())
        .collect()
}

pub(crate) fn database_rules(text: &str, program: &Program) -> Vec<&'static str> {
    if mysql_databases(text, program).is_empty() {
        let is_other = !databases_among(text, program, &OTHERS).is_empty();
        return Vec::from_iter(is_other.then_some("postgresql"));
    }
    let touched = MYSQL_RULES.iter().map(|(rule, _)| *rule);
    touched
        .filter(|rule| mysql_line(text, program, rule).is_some())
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
pub(super) fn mysql_line(text: &str, program: &Program, rule: &str) -> Option<u32> {
    let (_, touches) = MYSQL_RULES.iter().find(|(name, _)| *name == rule)?;
    let databases = mysql_databases(text, program);
    let mut steps = TriggerBlock::all(program).flat_map(|block| block.range(program).map(move |pc| (block, pc)));
    steps.find_map(|(block, pc)| {
        let Instruction::Step { line, request, .. } = &block.service(program).code[pc as usize] else {
            return None;
        };
        let (_, statement) = request.sql().filter(|(database, _)| databases.contains(database))?;
        let placed = PlacedStatement {
            program,
            block,
            pc,
            statement: statement.main(),
        };
        touches(&placed).then_some(*line)
    })
}

fn statement_at(service: &Service, pc: Pc) -> Option<&Statement> {
    match service.code.get(pc as usize)? {
        Instruction::Step {
            request: Request::Sql { statement, .. },
            ..
        } => Some(statement.main()),
        _ => None,
    }
}

/// A handler that rolls back at once does the same on both products.
fn catches_duplicate_in_transaction(placed: &PlacedStatement<'_>) -> bool {
    let service = placed.block.service(placed.program);
    let mut around = service
        .handlers
        .iter()
        .filter(|handler| (handler.from..handler.to).contains(&placed.pc));
    let handler = around.find(|handler| {
        handler
            .classes
            .iter()
            .any(|class| matches!(class, ErrorClass::Duplicate | ErrorClass::Error))
    });
    matches!(placed.statement, Statement::Insert(_))
        && service.is_in_transaction(placed.pc)
        && handler.is_some_and(|handler| statement_at(service, handler.pc) != Some(&Statement::Rollback))
}

fn locks_before_insert(placed: &PlacedStatement<'_>) -> bool {
    let service = placed.block.service(placed.program);
    let table = match placed.statement {
        Statement::Select(select)
            if select.lock.is_some()
                && let Some(table) = select.first_table() =>
        {
            table
        }
        Statement::Update(update) => update.table,
        Statement::Delete(delete) => delete.table,
        _ => return false,
    };
    let mut later = (placed.pc..placed.block.range(placed.program).end).filter_map(|pc| statement_at(service, pc));
    service.is_in_transaction(placed.pc)
        && later.any(|statement| matches!(statement, Statement::Insert(insert) if insert.table == table))
}

fn counts_upsert(placed: &PlacedStatement<'_>) -> bool {
    let is_read = matches!(
        placed.block.service(placed.program).code[placed.pc as usize],
        Instruction::Step { into: Some(_), .. }
    );
    is_read
        && matches!(placed.statement, Statement::Insert(insert) if insert.on_conflict.is_some() && insert.returning.is_none())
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
