//! Finds the tables and columns that the statements of a log name, in one pass over their words.
//!
//! A column gets the type of the first value that it is given or compared with, and otherwise the one that its name suggests.

use super::logged::LoggedProgram;
use crate::import::script::{SqlWord, SqlWordKind, SqlWords, items};
use crate::language::{identifier, is_reserved, probable_type};
use std::collections::BTreeMap;

/// Words of a statement that name no column, besides those that the language reserves.
const KEYWORDS: &str = "all any array at between by case cast conflict cross current_date current_timestamp distinct do end except \
    fetch first full group having ilike inner intersect interval join last lateral left like localtimestamp locked nothing nowait \
    nulls of offset only outer over partition recursive returning right rows share skip then union update using when with zone";

/// A table of a log. Names are as a scenario writes them.
#[derive(Default)]
pub(super) struct LoggedTable {
    pub name: String,
    /// Line of the flow in which it was found.
    pub line: u32,
    /// Each with its type, once a value has told it.
    columns: Vec<(String, Option<&'static str>)>,
    /// The columns of each `on conflict (…)`.
    pub keys: Vec<Vec<String>>,
}

impl LoggedTable {
    /// Names and types. A table that the log only empties or counts still needs a column.
    pub fn columns(&self) -> Vec<(&str, &'static str)> {
        let typed = self.columns.iter();
        let typed = Vec::from_iter(typed.map(|(name, kind)| (name.as_str(), kind.unwrap_or(probable_type(name)))));
        if typed.is_empty() { vec![("id", "int")] } else { typed }
    }

    fn position(&self, column: &str) -> Option<usize> {
        self.columns
            .iter()
            .position(|(name, _)| name.eq_ignore_ascii_case(column))
    }

    fn add(&mut self, column: &str, kind: Option<&'static str>) {
        let name = identifier(column);
        match self.position(&name) {
            Some(known) => self.columns[known].1 = self.columns[known].1.or(kind),
            None => self.columns.push((name, kind)),
        }
    }
}

#[derive(Default)]
struct TableFinder<'p> {
    tables: Vec<LoggedTable>,
    /// Positions in `tables`, by the name in lower case.
    positions: BTreeMap<String, usize>,
    /// The values of the variables in the current statement.
    values: &'p [String],
    line: u32,
    /// The names and aliases that the current statement has so far, the innermost last. A part of `with` has no position.
    sources: Vec<(String, Option<usize>)>,
}

/// In the order of their first use, but inserts come first: they tell most.
pub(super) fn tables_of(programs: &[LoggedProgram]) -> Vec<LoggedTable> {
    let mut finder = TableFinder::default();
    for wants_inserts in [true, false] {
        for program in programs {
            (finder.values, finder.line) = (&program.runs[0], program.line);
            let statements = program.statements.iter();
            let statements = statements.filter(|statement| statement.at("insert|update|delete|select|with"));
            for statement in statements.filter(|statement| statement.at("insert") == wants_inserts) {
                finder.sources.clear();
                finder.read(&statement.words);
            }
        }
    }
    finder.tables
}

impl TableFinder<'_> {
    /// Reads a statement or a sub-select.
    fn read(&mut self, words: &[SqlWord]) {
        let outer = self.sources.len();
        let (mut rest, mut expressions, mut clause) = (SqlWords(words), Vec::new(), "");
        while let Some(first) = rest.0.first() {
            if let Ok(begun) =
                rest.one_of("with recursive|with|select|set|where|returning|order by|group by|on conflict")
            {
                clause = begun;
                if begun == "on conflict" {
                    self.read_key(&mut rest, outer);
                }
            } else if rest.eat("for update|do update|for no key update|for key share|distinct from") {
            } else if rest.eat("on constraint") {
                rest.take(1);
            } else if clause == "from" && rest.at("using (") && !rest.at("using ( select") {
                rest.take(1);
                self.read_shared_columns(rest.group().unwrap_or_default(), outer);
            } else if rest.eat("insert into") {
                self.read_insert(&mut rest);
            } else if rest.eat("update|from|join|using") || clause == "from" && rest.eat(",") {
                clause = "from";
                self.read_source(&mut rest);
            } else if clause.starts_with("with") && first.is_name() && !first.is("as materialized") {
                self.sources.push((first.text.to_ascii_lowercase(), None));
                rest.take(1);
                continue;
            } else {
                let start = rest.0;
                match rest.group() {
                    Some(inner) if clause.starts_with("with") => self.read(inner),
                    Some(_) => expressions.extend_from_slice(&start[..start.len() - rest.0.len()]),
                    None => expressions.extend_from_slice(rest.take(1)),
                }
                continue;
            }
            // A keyword keeps two clauses apart.
            expressions.push(first.clone());
        }
        self.read_expressions(&expressions, outer);
        self.sources.truncate(outer);
    }

    /// Reads a table or a sub-select with its alias. Returns the position of a table.
    fn read_source(&mut self, rest: &mut SqlWords<'_>) -> Option<usize> {
        rest.eat("only|lateral");
        let table = match rest.group() {
            Some(select) => {
                self.read(select);
                None
            }
            None => self.table(rest),
        };
        rest.eat("as");
        if let Some(alias) = rest.0.first().filter(|word| is_column(word)) {
            self.sources.push((alias.text.to_ascii_lowercase(), table));
            rest.take(1);
        }
        table
    }

    fn table(&mut self, rest: &mut SqlWords<'_>) -> Option<usize> {
        let (_, name) = rest.qualified().ok()?;
        let key = name.to_ascii_lowercase();
        if self.sources.contains(&(key.clone(), None)) {
            return None;
        }
        let position = *self.positions.entry(key.clone()).or_insert(self.tables.len());
        if position == self.tables.len() {
            self.tables.push(LoggedTable {
                name: identifier(&name),
                line: self.line,
                ..LoggedTable::default()
            });
        }
        self.sources.push((key, Some(position)));
        Some(position)
    }

    /// Reads the table and its list of columns, and looks ahead at the first row.
    fn read_insert(&mut self, rest: &mut SqlWords<'_>) {
        let Some(table) = self.read_source(rest) else { return };
        self.sources.push(("excluded".to_owned(), Some(table)));
        let names = items(rest.group().unwrap_or_default());
        let mut ahead = *rest;
        let row = if ahead.eat("values") { ahead.group() } else { None };
        let values = items(row.unwrap_or_default());
        for index in 0..names.len().max(values.len()) {
            let known = self.tables[table].columns.get(index).map(|(name, _)| name.clone());
            let name = names.get(index).map(|name| name[0].text.clone()).or(known);
            let kind = values.get(index).and_then(|value| self.type_of(value));
            self.tables[table].add(&name.unwrap_or(format!("column{}", index + 1)), kind);
        }
    }

    /// Reads the list of `join … using (…)`. Both sides have its columns.
    fn read_shared_columns(&mut self, names: &[SqlWord], outer: usize) {
        let tables = self.selected_tables(outer);
        for name in items(names) {
            let has_column = |table: &&usize| self.tables[**table].position(&name[0].text).is_some();
            let joined = tables.last();
            let earlier = tables.iter().filter(|table| Some(*table) != joined);
            let other = earlier.clone().find(has_column).or(earlier.clone().next());
            for table in [other, joined].into_iter().flatten() {
                self.tables[*table].add(&name[0].text, None);
            }
        }
    }

    fn read_key(&mut self, rest: &mut SqlWords<'_>, outer: usize) {
        let Some(table) = self.sources[outer..].iter().find_map(|(_, table)| *table) else {
            return;
        };
        let key = Vec::from_iter(
            items(rest.group().unwrap_or_default())
                .iter()
                .map(|name| identifier(&name[0].text)),
        );
        key.iter().for_each(|column| self.tables[table].add(column, None));
        if !key.is_empty() && !self.tables[table].keys.contains(&key) {
            self.tables[table].keys.push(key);
        }
    }

    /// `outer` is the number of sources that belong to the statements around this one.
    fn read_expressions(&mut self, words: &[SqlWord], outer: usize) {
        let (mut at, mut aliases) = (0, Vec::new());
        while let Some(word) = words.get(at) {
            let (before, mut behind) = (&words[..at], SqlWords(&words[at + 1..]));
            let follows = |signs: &str| before.last().is_some_and(|last| last.is(signs));
            at += 1;
            if word.is("(") && behind.at("select|with") {
                let select = SqlWords(&words[at - 1..]).group().unwrap_or_default();
                self.read(select);
                at += select.len();
            } else if follows("as") {
                aliases.push(&word.text);
            } else if is_column(word) && !follows(":: of") && !behind.at("(|.|from (") && !aliases.contains(&&word.text)
            {
                let owner = before.iter().nth_back(1).filter(|_| follows("."));
                let is_compared = behind.eat("=|<>|!=|<=|>=|<|>|in (|like|ilike");
                let is_negated = follows("not") && !behind.at("is|not|between");
                let kind = if is_compared {
                    self.type_of(behind.0)
                } else {
                    is_negated.then_some("boolean")
                };
                if let Some(table) = self.table_of(owner, &word.text, outer) {
                    self.tables[table].add(&word.text, kind);
                }
            }
        }
    }

    /// Without an owner, it is the innermost table that is known to have the column, or else the statement's first source.
    fn table_of(&self, owner: Option<&SqlWord>, column: &str, outer: usize) -> Option<usize> {
        if let Some(owner) = owner {
            return self.sources.iter().rfind(|(name, _)| owner.names(name))?.1;
        }
        let tables = self.selected_tables(outer);
        let known = tables
            .iter()
            .find(|table| self.tables[**table].position(column).is_some());
        known.or(tables.first()).copied()
    }

    /// The tables of the innermost statement. Those of `insert … select` are those of the select.
    fn selected_tables(&self, outer: usize) -> Vec<usize> {
        let own = &self.sources[outer..];
        let selected = own
            .rsplit(|(name, _)| name == "excluded")
            .next()
            .filter(|rest| !rest.is_empty());
        Vec::from_iter(selected.unwrap_or(own).iter().filter_map(|(_, table)| *table))
    }

    /// The type of the expression that begins with these words, if its start tells it.
    fn type_of(&self, value: &[SqlWord]) -> Option<&'static str> {
        let first = value.first()?;
        let mut rest = SqlWords(&value[1..]);
        if rest.eat("::") {
            return rest
                .one_of("bigint|int|text|boolean|numeric|timestamptz|jsonb|json|uuid")
                .ok();
        }
        match first.kind {
            SqlWordKind::Variable(variable) => match self.values.get(variable)?.parse::<i64>() {
                Ok(number) if i32::try_from(number).is_ok() => Some("int"),
                Ok(_) => Some("bigint"),
                Err(_) => Some("text"),
            },
            _ if first.is("true false") => Some("boolean"),
            _ if first.is("now current_timestamp clock_timestamp") => Some("timestamptz"),
            _ if first.is("gen_random_uuid") => Some("text"),
            // `total = total + 1`.
            _ if rest.eat("+|-|*") => self.type_of(rest.0),
            _ => None,
        }
    }
}

fn is_column(word: &SqlWord) -> bool {
    word.kind == SqlWordKind::Name || word.is_name() && !word.is(KEYWORDS) && !is_reserved(&word.text)
}
