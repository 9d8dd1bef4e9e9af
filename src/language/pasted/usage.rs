//! The tables and columns that the steps and promises of a text name. It reads tokens, and in doubt a name counts as used.

use super::words::{has, has_pair, is_at, name, name_at, names_behind, names_within};
use crate::language::lexer::{Token, TokenKind};
use crate::language::lines::{SourceLine, is_among, takes_block};
use std::collections::BTreeSet;

/// Words that begin a clause of a statement.
const CLAUSES: &str = "select from using where set into values with returning order group having conflict";

/// The statements that change rows, by their first word.
pub(super) const CHANGES: [&str; 3] = ["insert", "update", "delete"];

#[derive(Default)]
pub(super) struct Usage {
    statements: Vec<StatementUsage>,
    /// Names behind a dot, and the words in the sentences of promises. They can be columns of any table.
    fields: BTreeSet<String>,
    /// Tables, each with one of [`CHANGES`].
    changes: BTreeSet<(String, &'static str)>,
    tables: BTreeSet<String>,
    /// The types of casts.
    types: BTreeSet<String>,
}

#[derive(Default)]
struct StatementUsage {
    tables: BTreeSet<String>,
    /// Its names, without the columns that it only sets.
    read: BTreeSet<String>,
    /// The columns that it sets.
    written: BTreeSet<String>,
    /// The table of an insert that names no columns.
    filled: Option<String>,
    /// It has a `*`, so that it passes on columns without naming them.
    takes_rows: bool,
}

impl Usage {
    pub fn of(lines: &[SourceLine<'_>]) -> Usage {
        let declarations = lines.iter().filter(|line| line.starts_with("database"));
        let databases = Vec::from_iter(declarations.filter_map(|line| name(line.tokens.get(1)?)));
        let mut usage = Usage::default();
        for line in lines
            .iter()
            .filter(|line| !is_at(&line.tokens, 0, "scenario database broker outside"))
        {
            usage.add_block(line, &databases);
        }
        usage
    }

    fn add_block(&mut self, line: &SourceLine<'_>, databases: &[String]) {
        if !takes_block(&line.tokens) || line.starts_with("promise") {
            return self.add_statement(&line.all_tokens(), databases);
        }
        self.add_statement(&line.tokens, databases);
        for child in &line.children {
            self.add_block(child, databases);
        }
    }

    fn add_statement(&mut self, tokens: &[Token<'_>], databases: &[String]) {
        let mut statement = StatementUsage {
            takes_rows: has_pair(tokens, "select returning distinct . ,", "*") || has(tokens, "follow"),
            ..StatementUsage::default()
        };
        let updates_on_conflict = has_pair(tokens, "do", "update");
        let mut clause = &tokens[0];
        for (at, token) in tokens.iter().enumerate() {
            if is_among(token, CLAUSES) {
                clause = token;
            }
            let follows = |words| at > 0 && is_at(tokens, at - 1, words);
            let lists_tables = token.is_symbol(",") && is_among(clause, "from using");
            if (lists_tables || is_among(token, "from using join into update follow"))
                && let Some(table) = name_at(tokens, at + 1)
            {
                let changes = [
                    token.is_word("into"),
                    token.is_word("update") || token.is_word("into") && updates_on_conflict,
                    token.is_word("from") && follows("delete"),
                ];
                let changes = CHANGES.into_iter().zip(changes).filter(|(_, is_made)| *is_made);
                self.changes.extend(changes.map(|(change, _)| (table.clone(), change)));
                if token.is_word("into") && !has_columns(&tokens[at..]) {
                    statement.filled = Some(table.clone());
                }
                statement.tables.insert(table);
            }

            let Some(word) = name(token) else { continue };
            if databases.contains(&word) && is_at(tokens, at + 1, ".") {
                statement.tables.extend(tokens.get(at + 2).and_then(name));
            }
            if follows(".") || matches!(token.kind, TokenKind::Quoted(_)) && tokens[0].is_word("promise") {
                self.fields.extend(names_within(token));
            }
            let is_assigned = clause.is_word("set") && follows("set ,") && is_at(tokens, at + 1, "=");
            match is_assigned || clause.is_word("into") {
                true => statement.written.insert(word),
                false => statement.read.insert(word),
            };
        }
        self.types.extend(names_behind(tokens, "::"));
        self.tables.extend(statement.tables.iter().cloned());
        self.statements.push(statement);
    }

    pub fn casts_to(&self, kind: &str) -> bool {
        self.types.contains(kind)
    }

    pub fn has_table(&self, table: &str) -> bool {
        self.tables.contains(table)
    }

    /// Those of [`CHANGES`] that a step makes to a table.
    pub fn changes_of(&self, table: &str) -> BTreeSet<&'static str> {
        let is_made = |change: &&'static str| self.changes.contains(&(table.to_owned(), *change));
        CHANGES.into_iter().filter(is_made).collect()
    }

    pub fn writes(&self, table: &str, column: &str) -> bool {
        let mut of_table = self
            .statements
            .iter()
            .filter(|statement| statement.tables.contains(table));
        !self.changes_of(table).is_empty()
            && of_table
                .any(|statement| statement.written.contains(column) || statement.filled.as_deref() == Some(table))
    }

    pub fn reads(&self, table: &str, column: &str) -> bool {
        let is_read = |statement: &StatementUsage| statement.read.contains(column);
        let of_table = || {
            self.statements
                .iter()
                .filter(|statement| statement.tables.contains(table))
        };
        let passes_rows = of_table().any(|statement| statement.takes_rows);
        self.has_table(table) && self.fields.contains(column)
            || of_table().any(is_read)
            || passes_rows && self.statements.iter().any(is_read)
    }
}

/// True if a list of columns follows `into` and its table.
fn has_columns(tokens: &[Token<'_>]) -> bool {
    let next = tokens
        .iter()
        .position(|token| token.is_symbol("(") || is_among(token, "values select default"));
    next.is_some_and(|at| tokens[at].is_symbol("(") && !is_at(tokens, at + 1, "select"))
}
