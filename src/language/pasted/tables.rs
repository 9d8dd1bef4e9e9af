//! The tables of one script, and whether a run can depend on them.

use super::clauses::{KEYS, column_position, entries};
use super::usage::{CHANGES, Usage};
use super::words::{has, has_pair, is_at, is_one_statement, mentions, name, name_at, names_behind};
use crate::language::lexer::Token;
use crate::language::lines::SourceLine;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct Tables<'t> {
    tables: BTreeMap<String, Table<'t>>,
    /// For each table, those that need it or have its rows.
    dependents: BTreeMap<String, Vec<String>>,
    /// The table of each index.
    indexes: BTreeMap<String, String>,
    /// The line of the first table, and true if it is pasted.
    first: Option<(u32, bool)>,
}

#[derive(Default)]
pub(super) struct Table<'t> {
    /// A `create table` makes it. A table in the words of the language is typed, and its errors are slips.
    pub is_pasted: bool,
    is_declared: bool,
    /// It is renamed, or copied by `like`. So steps can read its columns under the name of another table.
    pub has_other_name: bool,
    /// The script inserts rows into it.
    pub has_initial_rows: bool,
    /// A step or a promise names it, or a table that matters needs it.
    pub matters: bool,
    /// Those of [`CHANGES`] that can happen to its rows.
    pub changes: BTreeSet<&'static str>,
    /// Its columns, constraints and unique indexes.
    entries: Vec<Vec<Token<'t>>>,
    /// For each name in the definition of a column, such columns.
    columns_by_word: BTreeMap<String, Vec<String>>,
    /// The tables that its statements refer to.
    needed: BTreeSet<String>,
    /// The tables whose rows it has: as their partition, under its former name, or as the model of their `like`.
    wholes: BTreeSet<String>,
}

/// Position of the word `table` in a statement that declares one.
pub(super) fn declaration_keyword(tokens: &[Token<'_>]) -> Option<usize> {
    let is_option = |at: &usize| is_at(tokens, *at, "create unlogged");
    (0..).find(|at| !is_option(at)).filter(|at| is_at(tokens, *at, "table"))
}

pub(super) fn is_index(tokens: &[Token<'_>]) -> bool {
    is_at(tokens, 0, "create") && (is_at(tokens, 1, "index") || is_at(tokens, 1, "unique") && is_at(tokens, 2, "index"))
}

/// True for a statement that changes only the rows that one table has already.
pub(super) fn changes_earlier_rows(tokens: &[Token<'_>]) -> bool {
    is_at(tokens, 0, "update delete") || is_at(tokens, 0, "truncate") && !has(tokens, ", cascade restart")
}

impl<'t> Tables<'t> {
    pub fn of(database: &SourceLine<'t>, usage: &Usage) -> Tables<'t> {
        let mut all = Tables::default();
        for statement in &database.children {
            all.add(&statement.all_tokens());
        }
        for (name, table) in &mut all.tables {
            let has_linked_rows = !table.changes.is_empty() && !table.needed.is_empty();
            table.matters = usage.has_table(name) || has_linked_rows;
            table.changes.extend(usage.changes_of(name));
            for other in table.needed.union(&table.wholes) {
                all.dependents.entry(other.clone()).or_default().push(name.clone());
            }
        }
        all.spread_use();
        all
    }

    /// The table that a statement is about.
    pub fn subject(&self, tokens: &[Token<'_>]) -> Option<String> {
        if !is_one_statement(tokens) {
            None
        } else if let Some(keyword) = declaration_keyword(tokens) {
            name_at(tokens, keyword + 1)
        } else if is_index(tokens) {
            names_behind(tokens, "on").into_iter().next()
        } else if is_at(tokens, 0, "drop") && is_at(tokens, 1, "index") {
            let start = 2 + usize::from(is_at(tokens, 2, "concurrently"));
            self.indexes.get(&name_at(tokens, start)?).cloned()
        } else if changes_earlier_rows(tokens) {
            name_at(tokens, 1 + usize::from(is_at(tokens, 1, "from table")))
        } else {
            name_at(tokens, 2).filter(|_| is_at(tokens, 0, "alter drop insert") && is_at(tokens, 1, "table into"))
        }
    }

    fn add(&mut self, tokens: &[Token<'t>]) {
        let Some(subject) = self.subject(tokens) else { return };
        let behind = |first, second| {
            let at = (1..tokens.len()).find(|at| is_at(tokens, at - 1, first) && is_at(tokens, *at, second))?;
            name_at(tokens, at + 1)
        };
        if let Some(partition) = behind("attach", "partition") {
            self.tables.entry(partition).or_default().wholes.insert(subject.clone());
        }
        if let Some(at) = tokens
            .iter()
            .position(|token| token.is_word("on"))
            .filter(|_| is_index(tokens))
        {
            self.indexes
                .extend(name(&tokens[at - 1]).map(|index| (index, subject.clone())));
        }
        if let Some(renamed) = behind("rename", "to") {
            let has_initial_rows = self.tables.get(&subject).is_some_and(|table| table.has_initial_rows);
            let table = self.tables.entry(renamed.clone()).or_default();
            table.has_initial_rows |= has_initial_rows;
            (table.is_declared, table.is_pasted) = (true, true);
            self.give_other_name(subject.clone(), renamed);
        }
        let likes = entries(tokens)
            .into_iter()
            .filter(|entry| is_at(tokens, entry.start, "like"));
        for model in likes.filter_map(|entry| name_at(tokens, entry.start + 1)) {
            self.tables
                .entry(subject.clone())
                .or_default()
                .needed
                .insert(model.clone());
            self.give_other_name(model, subject.clone());
        }

        let table = self.tables.entry(subject).or_default();
        table.wholes.extend(behind("partition", "of"));
        table.needed.extend(names_behind(tokens, "references"));
        table.needed.extend(behind("inherits", "("));
        for entry in entries(tokens) {
            table.add_entry(&tokens[entry]);
        }
        if is_index(tokens) && tokens[1].is_word("unique") {
            table.entries.push(tokens.to_vec());
        }
        if tokens[0].is_word("insert") {
            table.needed.extend(names_behind(tokens, "from join"));
            table.has_initial_rows = true;
            table.changes.insert("insert");
            table
                .changes
                .extend(has_pair(tokens, "do", "update").then_some("update"));
        }
        if let Some(keyword) = declaration_keyword(tokens) {
            (table.is_declared, table.is_pasted) = (true, keyword > 0);
            self.first.get_or_insert((tokens[0].span.line, table.is_pasted));
        }
    }

    fn give_other_name(&mut self, table: String, other: String) {
        let table = self.tables.entry(table).or_default();
        table.has_other_name = true;
        table.wholes.insert(other);
    }

    /// Passes use and changes on from each table that matters, as far as they reach.
    fn spread_use(&mut self) {
        let mut unvisited = Vec::from_iter(self.that_matter().map(|(name, _)| name.clone()));
        while let Some(visited) = unvisited.pop() {
            for (name, changes) in self.reached_from(&visited) {
                if let Some(table) = self.tables.get_mut(&name)
                    && (!table.matters || !changes.is_subset(&table.changes))
                {
                    table.matters = true;
                    table.changes.extend(changes);
                    unvisited.push(name);
                }
            }
        }
    }

    /// The tables that matter because this one does, each with the changes that reach it from there.
    fn reached_from(&self, name: &str) -> Vec<(String, BTreeSet<&'static str>)> {
        let table = &self.tables[name];
        let mut reached = Vec::from_iter(table.needed.iter().map(|needed| (needed.clone(), BTreeSet::new())));
        let loses_keys = table.changes.iter().any(|change| *change != "insert");
        for dependent in self.dependents.get(name).into_iter().flatten() {
            let other = &self.tables[dependent];
            if other.wholes.contains(name) {
                reached.push((dependent.clone(), table.changes.clone()));
            } else if loses_keys && !other.changes.is_empty() && other.follows_parents() {
                reached.push((dependent.clone(), CHANGES.into()));
            }
        }
        reached
    }

    /// True for a line of a pasted script that precedes all its tables.
    pub fn is_above_tables(&self, line: u32) -> bool {
        self.first.is_some_and(|(first, is_pasted)| is_pasted && line < first)
    }

    /// `None` for a table that the script does not declare.
    pub fn get(&self, name: &str) -> Option<&Table<'t>> {
        self.tables.get(name).filter(|table| table.is_declared)
    }

    pub fn that_matter(&self) -> impl Iterator<Item = (&String, &Table<'t>)> {
        self.tables.iter().filter(|(_, table)| table.matters)
    }

    /// These tables, and all pasted ones that need one of them.
    pub fn with_dependents(&self, mut names: BTreeSet<String>) -> BTreeSet<String> {
        let mut unvisited = Vec::from_iter(names.iter().cloned());
        while let Some(gone) = unvisited.pop() {
            for name in self.dependents.get(&gone).into_iter().flatten() {
                if self.tables[name].is_pasted && names.insert(name.clone()) {
                    unvisited.push(name.clone());
                }
            }
        }
        names
    }
}

impl<'t> Table<'t> {
    fn add_entry(&mut self, entry: &[Token<'t>]) {
        let changed = is_at(entry, 0, "alter").then(|| 1 + usize::from(is_at(entry, 1, "column")));
        if let Some(at) = changed.or_else(|| column_position(entry))
            && let Some(column) = entry.get(at).and_then(name)
        {
            for word in entry[at + 1..].iter().filter_map(name) {
                self.columns_by_word.entry(word).or_default().push(column.clone());
            }
        }
        self.entries.push(entry.to_vec());
    }

    /// True if a foreign key changes or deletes its rows.
    fn follows_parents(&self) -> bool {
        self.entries
            .iter()
            .any(|entry| has_pair(entry, "delete update", "cascade set"))
    }

    /// True if a constraint with one of these words has the column.
    pub fn constrains(&self, column: &str, words: &str) -> bool {
        self.entries
            .iter()
            .any(|entry| mentions(entry, column) && has(entry, words))
    }

    /// True if a run can depend on a column although no step names it.
    pub fn needs(&self, column: &str) -> bool {
        self.has_other_name || self.constrains(column, KEYS)
    }

    /// True if an insert fails unless it gives the column a value.
    pub fn requires(&self, column: &str) -> bool {
        let is_given = self.constrains(column, "default serial bigserial identity");
        let mut entries = self.entries.iter();
        !is_given && entries.any(|entry| mentions(entry, column) && has_pair(entry, "not", "null"))
    }

    /// The columns whose definition has this name: their type or collation.
    pub fn columns_with(&self, name: &str) -> &[String] {
        self.columns_by_word.get(name).map_or(&[], Vec::as_slice)
    }
}
