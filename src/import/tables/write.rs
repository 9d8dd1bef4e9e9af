//! Writes the tables and rows of a script. The language checks each part alone, so that one that it refuses takes no other along.

use super::dialect;
use crate::base::limits;
use crate::engine::simulation;
use crate::import::script::quoted_text;
use crate::import::sql_notes::{SqlNote, SqlNotes};
use crate::language::ast::{
    CheckRule, CheckSyntax, ColumnSyntax, DEFAULT_SCHEMA, EnumSyntax, ForeignKeySyntax, Ident, Identity, Numbering,
    TableSyntax, TableUnique,
};
use crate::language::{self, Schema, identifier};
use crate::model::expression::{Collation, SqlType, TypeDetail};
use crate::model::sql::ReferentialAction;
use std::collections::BTreeMap;
use std::slice;

const HEAD: &str = "scenario tables\n\ndatabase db\n";

/// Bytes of all rows in the scenario.
const ROWS_BYTES_MAX: usize = 16 * 1024;

/// Bytes that are compiled to find the rows that the database refuses.
const CHECKED_ROWS_BYTES_MAX: usize = 4 * 1024 * 1024;

/// True if the language reads all of a text, and the database accepts its rows.
fn is_valid(text: &str) -> bool {
    let program = language::parse_if_valid(text).map(|scenario| scenario.program);
    program.is_some_and(|program| program.settings.left_out.is_empty() && simulation::check(&program).is_ok())
}

/// A table in the words of the language.
#[derive(Default)]
struct WrittenTable {
    name: String,
    is_unlogged: bool,
    /// The columns, then the constraints without foreign keys.
    entries: Vec<String>,
    foreign_keys: Vec<String>,
    /// Lines below the table.
    indexes: String,
}

impl WrittenTable {
    /// The table with some more constraints.
    fn lines(&self, more: &[String]) -> String {
        let entries = [&self.entries[..], more].concat().join(", ");
        let start = if self.is_unlogged { "create unlogged " } else { "" };
        format!("  {start}table {} ({entries})\n{}", self.name, self.indexes)
    }
}

struct SchemaWriter<'s> {
    schema: &'s Schema,
    notes: &'s mut SqlNotes,
    /// The number of columns that draw from each sequence.
    drawing: BTreeMap<&'s str, usize>,
    /// The sequences that need a statement of their own.
    sequences: BTreeMap<&'s str, Numbering>,
    /// Bytes that were compiled.
    checked: usize,
}

/// The scenario with the tables and rows of a schema.
pub(super) fn scenario(schema: &Schema, notes: &mut SqlNotes) -> String {
    let columns = || schema.tables.iter().flat_map(|table| &table.columns);
    let mut writer = SchemaWriter {
        schema,
        notes,
        drawing: BTreeMap::new(),
        sequences: BTreeMap::new(),
        checked: 0,
    };
    for sequence in columns().flat_map(|column| &column.sequence) {
        *writer.drawing.entry(sequence).or_default() += 1;
    }

    let mut text = HEAD.to_owned();
    let is_used = |known: &&EnumSyntax| columns().any(|column| has_enum(column, known));
    let enums = schema.enums.iter().filter(is_used).map(enum_line);
    text.extend(enums.filter(|line| is_valid(&format!("{HEAD}{line}"))));
    let tables = writer.tables(text.len());
    for (name, numbering) in &writer.sequences {
        let options = sequence_options(numbering).map(|option| format!(" {option}"));
        text += &format!("  create sequence {}{}\n", identifier(name), String::from_iter(options));
    }
    text.extend(tables.iter().map(|table| table.lines(&table.foreign_keys)));
    if tables.is_empty() || !is_valid(&text) {
        writer.notes.add(1, SqlNote::NoTable, "");
        return HEAD.to_owned();
    }
    writer.append_rows(&mut text, &tables);
    text
}

impl<'s> SchemaWriter<'s> {
    fn accepts(&mut self, lines: &str) -> bool {
        self.checked += lines.len();
        !self.is_spent() && is_valid(&format!("{HEAD}{lines}"))
    }

    /// Each constraint is compiled with its table, which is too much work for very wide ones.
    fn is_spent(&self) -> bool {
        self.checked > 20 * limits::SCRIPT_TABLES_BYTES
    }

    /// The first tables, as many as fit behind `size` bytes.
    fn tables(&mut self, mut size: usize) -> Vec<WrittenTable> {
        let (schema, mut written) = (self.schema, Vec::new());
        for (table, name) in schema.tables.iter().zip(self.table_names()) {
            let own = self.table(table, name);
            // Foreign keys follow, and need room.
            let keys = table
                .foreign_keys
                .iter()
                .map(|key| foreign_key(key, table, &key.parent.name.text));
            size += own.lines(&Vec::from_iter(keys)).len();
            if size > limits::SCRIPT_TABLES_BYTES || self.is_spent() {
                let subject = format!("create table {}", table.name.text);
                self.notes.add(table.name.span.line, SqlNote::ScriptTooLarge, &subject);
                break;
            }
            written.push(own);
        }
        for (child, table) in schema.tables.iter().enumerate().take(written.len()) {
            for key in &table.foreign_keys {
                self.foreign_key(key, child, &mut written);
            }
        }
        written
    }

    /// Names for the tables that promises can use: words, and different ones.
    fn table_names(&mut self) -> Vec<String> {
        let mut names: Vec<String> = Vec::new();
        for table in &self.schema.tables {
            let own = &*table.name.text;
            let is_alike = |other: &TableSyntax| other.name.is(own) && other.schema != table.schema;
            let full = match &*table.schema != DEFAULT_SCHEMA && self.schema.tables.iter().any(is_alike) {
                true => format!("{}.{own}", table.schema),
                false => own.to_owned(),
            };
            let mut name = full.replace(|c: char| !c.is_alphanumeric(), "_");
            if !name.starts_with(|c: char| !c.is_ascii_digit()) {
                name.insert(0, '_');
            }
            while language::is_reserved(&name) || names.iter().any(|known| known.eq_ignore_ascii_case(&name)) {
                name.push('s');
            }
            if name != own {
                self.notes
                    .add(table.name.span.line, SqlNote::Renamed, &format!("{full} → {name}"));
            }
            names.push(name);
        }
        names
    }

    fn table(&mut self, table: &'s TableSyntax, name: String) -> WrittenTable {
        let columns = table.columns.iter().map(|column| self.column(column, &name));
        let mut own = WrittenTable {
            entries: columns.collect(),
            name,
            is_unlogged: table.is_unlogged,
            ..WrittenTable::default()
        };
        for key in &table.uniques {
            match key.is_index {
                true => self.index(key, &mut own),
                false => self.key(key, table, &mut own),
            }
        }
        for check in &table.checks {
            self.check(check, table, &mut own);
        }
        own
    }

    fn column(&mut self, column: &'s ColumnSyntax, table: &str) -> String {
        let name = identifier(&column.name.text);
        let labels = self.schema.enums.iter().find(|known| has_enum(column, known));
        let kind = match labels {
            Some(known) if !column.of_type.written.eq_ignore_ascii_case(&known.name.text) => {
                dialect::in_quotes(&known.name.text)
            }
            _ if column.of_type.detail == TypeDetail::Collated(Collation::Bytes) => {
                format!("{} collate \"C\"", column.of_type.written)
            }
            _ => column.of_type.written.to_string(),
        };
        let written = format!("{name} {kind}{}", if column.not_null { " not null" } else { "" });
        if let Some(numbered) = self.numbered_column(column, &written) {
            return numbered;
        }

        let default = match &column.default {
            _ if column.serial => "nextval(…)".to_owned(),
            None => return written,
            Some(value) => match (value.text(), column.of_type.kind) {
                (null, _) if null.eq_ignore_ascii_case("null") => return written,
                (number @ ("0" | "1"), SqlType::Boolean) => (number == "1").to_string(),
                (value, _) => value.to_owned(),
            },
        };
        let types = labels.map_or_else(String::new, enum_line);
        let with_default = format!("{written} default {default}");
        if self.accepts(&format!(
            "{types}  table t ({with_default})\n  insert into t values (default)\n"
        )) {
            return with_default;
        }
        let subject = format!("{table}.{} default {default}", column.name.text);
        self.notes.add(column.name.span.line, SqlNote::Default, &subject);
        written
    }

    /// A column of numbers that draws from a sequence, in the shortest form that says the same. `written` lacks that default.
    fn numbered_column(&mut self, column: &'s ColumnSyntax, written: &str) -> Option<String> {
        let kind = column.of_type.kind;
        if !column.serial || !matches!(kind, SqlType::Int | SqlType::BigInt | SqlType::Numeric) {
            return None;
        }
        let (sequence, numbering) = column.sequence_among(&self.schema.sequences);
        if self.drawing[sequence] > 1 || !column.not_null {
            self.sequences.insert(sequence, numbering);
            return Some(format!("{written} default nextval({})", quoted_text(sequence)));
        }

        let (name, options) = (
            identifier(&column.name.text),
            Vec::from_iter(sequence_options(&numbering)),
        );
        let is_always = column.identity == Some(Identity::Always);
        let when = if is_always { "always" } else { "by default" };
        let identity = format!("{name} {} generated {when} as identity", column.of_type.written);
        Some(match kind {
            _ if !options.is_empty() => format!("{identity} ({})", options.join(" ")),
            SqlType::Int if !is_always => format!("{name} serial"),
            SqlType::BigInt if !is_always => format!("{name} bigserial"),
            _ => identity,
        })
    }

    /// True if a table can have a constraint. One that it cannot have gets a note.
    fn can_have(&mut self, table: &WrittenTable, entry: &String, line: u32) -> bool {
        let is_accepted = self.accepts(&table.lines(slice::from_ref(entry)));
        if !is_accepted {
            self.notes
                .add(line, SqlNote::Constraint, &format!("{}: {entry}", table.name));
        }
        is_accepted
    }

    fn key(&mut self, key: &TableUnique, table: &TableSyntax, own: &mut WrittenTable) {
        let named = name_clause(key.name.as_ref(), &key.usual_name(&table.name.text));
        let rule = if key.primary { "primary key" } else { "unique" };
        let entry = format!("{named}{rule} ({})", list(&key.columns));
        if !self.can_have(own, &entry, key.columns[0].span.line) {
            return;
        }
        match &key.columns[..] {
            [only]
                if named.is_empty()
                    && let Some(column) = table.column(&only.text) =>
            {
                own.entries[column] += &format!(" {rule}");
            }
            _ => own.entries.push(entry),
        }
    }

    fn check(&mut self, check: &CheckSyntax, table: &TableSyntax, own: &mut WrittenTable) {
        let CheckRule::Check(name) = &check.rule else { return };
        let named = name_clause(name.as_ref(), &table.usual_check_name(&check.condition));
        let entry = format!("{named}check ({})", check.condition.text());
        if self.can_have(own, &entry, check.condition.span.line) {
            own.entries.push(entry);
        }
    }

    fn index(&mut self, key: &TableUnique, table: &mut WrittenTable) {
        let (name, columns) = (identifier(&key.name_in(&table.name)), list(&key.columns));
        let mut index = format!("create unique index {name} on {} ({columns})", table.name);
        if let Some(filter) = &key.filter {
            index += &format!(" where {}", filter.text());
        }
        match self.accepts(&format!("{}  {index}\n", table.lines(&[]))) {
            true => table.indexes += &format!("  {index}\n"),
            false => self.notes.add(key.columns[0].span.line, SqlNote::Constraint, &index),
        }
    }

    /// Adds a foreign key to the table `child`, if its parent has the key.
    fn foreign_key(&mut self, key: &ForeignKeySyntax, child: usize, written: &mut [WrittenTable]) {
        let found = self.schema.position(&key.parent).filter(|found| *found < written.len());
        let parent = found.map_or(&*key.parent.name.text, |found| &written[found].name);
        let entry = foreign_key(key, &self.schema.tables[child], parent);
        // Both tables are checked without their other foreign keys, which need further tables.
        let other = found.filter(|found| *found != child);
        let other = other.map_or_else(String::new, |other| written[other].lines(&[]));
        if found.is_some() && self.accepts(&(other + &written[child].lines(slice::from_ref(&entry)))) {
            return written[child].foreign_keys.push(entry);
        }
        let note = found.map_or(SqlNote::UnknownName, |_| SqlNote::Constraint);
        let subject = format!("{}: {entry}", written[child].name);
        self.notes.add(key.parent.name.span.line, note, &subject);
    }

    /// Appends the rows that the database accepts.
    fn append_rows(&mut self, text: &mut String, tables: &[WrittenTable]) {
        let mut rows = Vec::new();
        for insert in &self.schema.inserts {
            let Some(table) = insert.table.filter(|table| *table < tables.len()) else {
                continue;
            };
            let head = format!("insert into {}", tables[table].name);
            if insert.has_lost_its_key {
                self.notes.add(insert.syntax.table.name.span.line, SqlNote::Rows, &head);
                continue;
            }
            let insert = &insert.syntax;
            let columns = list(&insert.columns_in(&self.schema.tables[table]));
            let conflict = insert.on_conflict.as_ref().map_or("", |_| " on conflict do nothing");
            for (place, values) in &insert.rows {
                let values = Vec::from_iter(values.iter().map(|value| value.text())).join(", ");
                rows.push((
                    place.line,
                    head.clone(),
                    format!("({columns}) values ({values}){conflict}"),
                ));
            }
        }
        let (end, mut checked) = (text.len() + ROWS_BYTES_MAX, 0);
        // A dump has the rows of a parent after those that refer to them.
        loop {
            let before = rows.len();
            rows.retain(|(_, head, values)| {
                let longer = format!("{text}  {head} {values}\n");
                checked += longer.len();
                let is_accepted = longer.len() <= end && checked <= CHECKED_ROWS_BYTES_MAX && is_valid(&longer);
                if is_accepted {
                    *text = longer;
                }
                !is_accepted
            });
            if rows.len() == before {
                break;
            }
        }
        for (line, head, _) in rows {
            self.notes.add(line, SqlNote::Rows, &head);
        }
    }
}

fn has_enum(column: &ColumnSyntax, known: &EnumSyntax) -> bool {
    column.of_type.enum_type.iter().any(|name| name.is(&known.name.text))
}

fn enum_line(known: &EnumSyntax) -> String {
    let labels = Vec::from_iter(known.labels.iter().map(|label| quoted_text(label)));
    format!(
        "  create type {} as enum ({})\n",
        identifier(&known.name.text),
        labels.join(", ")
    )
}

/// The options in which a sequence differs from one that counts 1, 2, 3.
fn sequence_options(numbering: &Numbering) -> impl Iterator<Item = String> {
    let (next, step) = (numbering.next(), numbering.step);
    let options = [
        (next != 1 || step < 0).then(|| format!("start with {next}")),
        (step != 1).then(|| format!("increment by {step}")),
        numbering.cache.map(|cache| format!("cache {}", cache.size)),
    ];
    options.into_iter().flatten()
}

/// `constraint NAME `, unless PostgreSQL would give that name anyway.
fn name_clause(name: Option<&Ident>, usual: &str) -> String {
    let unusual = name.filter(|name| !name.is(usual));
    unusual.map_or_else(String::new, |name| format!("constraint {} ", identifier(&name.text)))
}

fn list(columns: &[Ident]) -> String {
    Vec::from_iter(columns.iter().map(|column| identifier(&column.text))).join(", ")
}

fn foreign_key(key: &ForeignKeySyntax, child: &TableSyntax, parent: &str) -> String {
    let named = name_clause(key.name.as_ref(), &key.usual_name(&child.name.text));
    let mut entry = format!("{named}foreign key ({}) references {parent}", list(&key.columns));
    if !key.parent_columns.is_empty() {
        entry += &format!(" ({})", list(&key.parent_columns));
    }
    for (event, action) in [("delete", key.on_delete), ("update", key.on_update)] {
        let action = match action {
            ReferentialAction::NoAction => continue,
            ReferentialAction::Restrict => "restrict",
            ReferentialAction::Cascade => "cascade",
            ReferentialAction::SetNull => "set null",
        };
        entry += &format!(" on {event} {action}");
    }
    if key.is_deferred {
        entry += " deferrable initially deferred";
    }
    entry
}
