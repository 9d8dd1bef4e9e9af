//! Gives a select without `order by` another order: by its primary key, else by all selected columns.

use crate::base::value::Value;
use crate::engine::simulation::Trace;
use crate::language::outline::{Outline, Word, WordKind, Words};
use crate::language::parse_if_valid;
use crate::model::program::Relation;
use crate::model::sql::{Select, TableSchema};
use std::collections::BTreeSet;

/// Words that follow the place of an `order by`.
const AFTER_ORDER: [&str; 6] = ["limit", "offset", "fetch", "for", "within", ";"];
/// Words behind a table that are not its alias.
const AFTER_TABLE: [&str; 7] = ["where", "join", "inner", "left", "cross", "on", "using"];

/// A select with the words of its statement, and the run without a crash.
pub(super) struct WrittenSelect<'a> {
    pub database: u16,
    pub select: &'a Select,
    pub words: &'a [Word<'a>],
    pub trace: &'a Trace,
}

impl WrittenSelect<'_> {
    /// The text with descending rows. Unless the rows are known to ascend, that may be their usual order, so the ascending one follows.
    pub fn in_other_orders(&self, outline: &Outline<'_>) -> Vec<String> {
        let tables = unordered_tables(self.select);
        if tables.iter().all(|table| self.stored_keys(*table).len() < 2) {
            return Vec::new();
        }

        if let Some(keys) = self.key_columns()
            && let Some(descending) = self.sorted(outline, &keys, "desc")
        {
            if matches!(tables[..], [table] if self.stored_keys(table).is_sorted()) {
                return vec![descending];
            }
            return [descending]
                .into_iter()
                .chain(self.sorted(outline, &keys, "asc"))
                .collect();
        }

        let positions = Vec::from_iter((1..=self.select.items.names.len()).map(|position| position.to_string()));
        let texts = ["desc", "asc"].map(|direction| self.sorted(outline, &positions, direction));
        texts.into_iter().flatten().collect()
    }

    /// `None` if the select cannot be sorted so, as with `distinct` and a key that it does not select.
    fn sorted(&self, outline: &Outline<'_>, keys: &[String], direction: &str) -> Option<String> {
        let keys = Vec::from_iter(keys.iter().map(|key| format!("{key} {direction}")));
        let at = self.outer_words().span().end;
        let text = outline.spliced(vec![(at..at, format!(" order by {}", keys.join(", ")))]);
        parse_if_valid(&text).map(|_| text)
    }

    fn schema(&self, table: u16) -> &TableSchema {
        &self.trace.program.databases[usize::from(self.database)].tables[usize::from(table)]
    }

    /// The primary key of each row that a table ever had, the oldest first.
    fn stored_keys(&self, table: u16) -> Vec<Vec<Option<Value>>> {
        let columns = primary_key(self.schema(table)).unwrap_or_default();
        let facts = self.trace.last.facts(Relation::Table {
            database: self.database,
            table,
        });
        let mut known = BTreeSet::new();
        facts
            .iter()
            .filter(|fact| known.insert(fact.identity))
            .map(|fact| columns.iter().map(|column| fact.row.get(column).cloned()).collect())
            .collect()
    }

    /// The primary keys of the tables in `from`, if all have one. Each is qualified, since a selected item may have its name.
    fn key_columns(&self) -> Option<Vec<String>> {
        let mut columns = Vec::new();
        for table in self.select.tables() {
            let schema = self.schema(table);
            let qualifier = self.qualifier(&schema.name)?;
            columns.extend(
                primary_key(schema)?
                    .iter()
                    .map(|column| format!("{qualifier}.{column}")),
            );
        }
        columns.first()?;
        Some(columns)
    }

    /// The alias of a table, or else its name.
    fn qualifier(&self, table: &str) -> Option<String> {
        let words = self.outer_words();
        let next = words.behind("from")?.behind(table)?.iter().find(|word| !word.is("as"));
        let alias = next.filter(|word| word.kind == WordKind::Name && !is_among(word, &AFTER_TABLE));
        Some(alias.map_or(table, |alias| alias.text).to_owned())
    }

    /// The words up to the place of the `order by`. Of a part in parentheses, only the closing one is left.
    fn outer_words(&self) -> Vec<Word<'_>> {
        let (mut depth, mut outer) = (0, Vec::new());
        for word in self.words.request() {
            depth += i32::from(word.is("(")) - i32::from(word.is(")"));
            if depth > 0 {
                continue;
            }
            if is_among(word, &AFTER_ORDER) {
                break;
            }
            outer.push(*word);
        }
        outer
    }
}

/// The tables whose order of rows becomes that of the result. A select that only reads other selects passes their order on.
fn unordered_tables(select: &Select) -> Vec<u16> {
    if !select.order_by.is_empty() || select.folds_rows() {
        return Vec::new();
    }
    if select.first_table().is_some() {
        return select.tables();
    }
    select
        .selects()
        .into_iter()
        .flat_map(|inner| unordered_tables(inner))
        .collect()
}

fn primary_key(schema: &TableSchema) -> Option<Vec<&str>> {
    let key = schema.uniques.iter().find(|key| key.primary)?;
    Some(Vec::from_iter(
        key.columns.iter().map(|column| &*schema.names[usize::from(*column)]),
    ))
}

fn is_among(word: &Word<'_>, list: &[&str]) -> bool {
    list.iter().any(|text| word.is(text))
}
