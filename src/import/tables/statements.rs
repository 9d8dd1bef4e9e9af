//! Hands the statements of a script to the reader of schemas, in PostgreSQL's words.
//!
//! Each column, constraint and row is a statement of its own, so that one that the reader refuses takes no other along.

use super::dialect::{self, name_in_postgresql};
use super::stand_ins::StandIns;
use crate::base::limits;
use crate::import::script::{
    SqlStatement, SqlWord, SqlWordKind, SqlWords, Statements, is_routine, items, printed, without_values,
};
use crate::import::sql_notes::{Applied, SqlNote, SqlNotes, require};
use crate::language::{self, Problem, Schema};

pub(super) struct Translation {
    pub schema: Schema,
    pub notes: SqlNotes,
    /// Types whose definition is left out.
    pub domains: Vec<String>,
    /// The tables whose columns an insert of their own database counts differently.
    pub unordered: Vec<String>,
    /// The values of the rows, as they were written.
    pub values: Vec<Vec<SqlWord>>,
    pub stand_ins: Option<StandIns>,
    /// Line of the current statement.
    pub line: u32,
    pub row_count: usize,
    /// Statements, columns and constraints so far.
    entries: usize,
}

/// A table of the current statement.
pub(super) struct TableName {
    /// With its schema, as the reader gets it.
    pub full: String,
    /// For notes.
    pub short: String,
}

impl TableName {
    pub fn read(words: &mut SqlWords<'_>) -> Applied<TableName> {
        let (schema, short) = words.qualified()?;
        let full = name_in_postgresql(schema.as_deref(), &short);
        Ok(TableName { full, short })
    }
}

fn is_without_effect(words: SqlWords<'_>) -> bool {
    let is_plain = |word: &SqlWord| matches!(word.kind, SqlWordKind::Plain | SqlWordKind::Sign);
    let plain = words.0.iter().map(|word| if is_plain(word) { &*word.text } else { "" });
    language::is_without_effect(&Vec::from_iter(plain))
}

/// Consumes `create … table`, and returns the words between.
pub(super) fn create_table<'w>(words: &mut SqlWords<'w>) -> Option<&'w [SqlWord]> {
    let rest = words.0.get(1..).filter(|_| words.at("create"))?;
    let is_option = |word: &&SqlWord| word.is("or replace global local temp temporary unlogged");
    let count = rest.iter().take_while(is_option).count();
    rest.get(count).filter(|word| word.is("table"))?;
    words.take(count + 2);
    Some(&rest[..count])
}

impl Translation {
    /// Reads a script up to its end, or to the limit of a script.
    pub fn of(script: &str, stand_ins: Option<StandIns>) -> Translation {
        let mut translation = Translation {
            schema: Schema::new(),
            notes: SqlNotes::default(),
            domains: Vec::new(),
            unordered: Vec::new(),
            values: Vec::new(),
            stand_ins,
            line: 1,
            row_count: 0,
            entries: 0,
        };
        for statement in Statements::of(script) {
            translation.line = statement.line;
            let Err(reason) = translation.statement(&statement) else {
                continue;
            };
            let ends = match reason {
                SqlNote::Rows | SqlNote::RowsWithoutNames => "( values select set",
                // MySQL's texts in double quotes look like names.
                _ if statement.words[0].is("update delete replace merge call exec execute select") => {
                    "( = set values where"
                }
                _ => "returns as execute",
            };
            translation.note(reason, &without_values(SqlWords(&statement.words).until(ends)));
            if reason == SqlNote::ScriptTooLarge {
                break;
            }
        }
        translation
    }

    pub fn note(&mut self, note: SqlNote, subject: &str) {
        self.notes.add(self.line, note, subject);
    }

    pub fn note_part(&mut self, table: &TableName, note: SqlNote, part: &[SqlWord]) {
        self.note(note, &format!("{}: {}", table.short, printed(part)));
    }

    /// Has the reader apply a statement. If it lacks a feature for that, the reason is `missing`.
    pub fn apply(&mut self, statement: &str, missing: SqlNote) -> Applied {
        let applied = self.schema.read(statement, self.line);
        applied.map_err(|error| match error.problem {
            Problem::Unknown { .. } => SqlNote::UnknownName,
            Problem::Twice { .. } => SqlNote::Twice,
            _ => missing,
        })
    }

    pub fn alter(&mut self, table: &TableName, change: &str, missing: SqlNote) -> Applied {
        self.apply(&format!("alter table {} {change}", table.full), missing)
    }

    fn count_entry(&mut self) -> Applied {
        self.entries += 1;
        require(self.entries <= limits::SCRIPT_ENTRIES, SqlNote::ScriptTooLarge)
    }

    fn statement(&mut self, statement: &SqlStatement) -> Applied {
        let mut words = SqlWords(&statement.words);
        if words.0.last().is_some_and(|last| last.kind == SqlWordKind::Unclosed) {
            Err(SqlNote::Unclosed)
        } else if words.eat("insert") {
            self.insert(words).and(require(!statement.is_cut, SqlNote::Rows))
        } else if words.at("copy") {
            require(!statement.has_data, SqlNote::Rows)
        } else if words.at("set search_path|set schema") {
            self.apply(&printed(words.0), SqlNote::NotSimulated)
        } else if words.at("alter database|alter role|alter user|alter system") && changes_sessions(words) {
            Err(SqlNote::NotSimulated)
        } else if is_without_effect(words) {
            Ok(())
        } else if self.schema.tables.is_empty() && words.at("drop|alter") && words.has("drop") {
            // `pg_dump --clean` begins by dropping what it then makes.
            Ok(())
        } else {
            let is_cut = statement.is_cut && words.at("create|alter|drop");
            require(!is_cut, SqlNote::ScriptTooLarge)?;
            self.count_entry()?;
            self.definition(words)
        }
    }

    fn definition(&mut self, mut words: SqlWords<'_>) -> Applied {
        if let Some(options) = create_table(&mut words) {
            return self.create_table(options, words);
        }
        if words.at("do") && self.note_definitions(words.0) {
            return Ok(());
        }
        require(!is_routine(words.0) && !words.at("do"), SqlNote::Routine)?;
        let whole = words.0;
        if words.eat("alter table") {
            self.alter_table(words)
        } else if words.eat("create") && words.0.iter().take(3).any(|word| word.is("index")) {
            self.create_index(words)
        } else if words.eat("domain") || words.eat("type") && !words.has("enum") {
            self.domains.push(words.qualified()?.1);
            Err(SqlNote::NotSimulated)
        } else if words.eat("drop") {
            self.drop_objects(words)
        } else if words.at("if") {
            // The statement behind `if object_id(…) is null` has been split off; it is taken to run.
            require(
                !words.has("insert update delete exec execute drop"),
                SqlNote::NotSimulated,
            )
        } else if words.has("setval") {
            self.setval(whole)
        } else if words.at("alter index") && !words.has("rename") {
            Ok(())
        } else {
            require(SqlWords(whole).at("create|alter"), SqlNote::NotSimulated)?;
            self.apply(&printed(whole), SqlNote::NotSimulated)
        }
    }

    /// Notes each table and key that a `do` block makes or changes. Returns false if it has none.
    fn note_definitions(&mut self, block: &[SqlWord]) -> bool {
        let bodies = block.iter().filter(|word| word.kind == SqlWordKind::Text);
        let mut has_any = false;
        for statement in bodies.flat_map(|body| Statements::of(&body.text)) {
            let mut rests = (0..statement.words.len()).map(|start| SqlWords(&statement.words[start..]));
            if let Some(mut words) = rests.find(|words| words.at("create table|create unique|alter table|drop table")) {
                self.note(SqlNote::InBlock, &without_values(words.until("(")));
                has_any = true;
            }
        }
        has_any
    }

    fn create_table(&mut self, options: &[SqlWord], mut words: SqlWords<'_>) -> Applied {
        let may_exist = words.eat("if not exists");
        let table = TableName::read(&mut words)?;
        let entries = words.group().ok_or(SqlNote::NotSimulated)?;
        let is_plain = !SqlWords(options).has("temp temporary") && !words.at("as");
        require(is_plain, SqlNote::NotSimulated)?;
        let kind = if SqlWords(options).has("unlogged") {
            "unlogged table"
        } else {
            "table"
        };
        match self.apply(&format!("create {kind} {} ()", table.full), SqlNote::NotSimulated) {
            Err(SqlNote::Twice) if may_exist => return Ok(()),
            created => created?,
        }

        for option in words.0 {
            if option.is("partition inherits") {
                self.note_part(&table, SqlNote::NotSimulated, std::slice::from_ref(option));
            } else if option.is("auto_increment") {
                self.note(SqlNote::NextNumber, &table.short);
            }
        }
        for entry in items(entries) {
            self.count_entry()?;
            if let Err(reason) = self.add(&table, SqlWords(entry)) {
                self.note_part(&table, reason, entry);
            }
        }
        Ok(())
    }

    /// After `alter table`.
    fn alter_table(&mut self, mut words: SqlWords<'_>) -> Applied {
        let may_lack = words.eat("if exists");
        words.eat("only");
        let mut table = TableName::read(&mut words)?;
        if self.schema.table_named(&table.full).is_none() {
            return require(may_lack, SqlNote::UnknownName);
        }
        words.eat("with check|with nocheck");
        let mut is_adding = false;
        for action in items(words.0) {
            self.count_entry()?;
            // SQL Server: `add a int, b int`.
            is_adding =
                action[0].is("add") || is_adding && !action[0].is("alter drop rename modify change set reset validate");
            let mut words = SqlWords(action);
            let changed = match is_adding {
                true => self.add(&table, words),
                false => self.change(&table, words),
            };
            if let Err(reason) = changed {
                self.note_part(&table, reason, action);
            } else if words.eat("rename to") {
                table = TableName::read(&mut words)?;
            }
        }
        Ok(())
    }

    /// After `create`.
    fn create_index(&mut self, mut words: SqlWords<'_>) -> Applied {
        let is_unique = words.eat("unique");
        words.eat("clustered|nonclustered|fulltext|spatial");
        words.one_of("index")?;
        let name = if words.at("on") { &[] } else { words.until("on") };
        words.eat("on only|on");
        let table = TableName::read(&mut words)?;
        let head = format!("index {} on {}", printed(name), table.full);
        if words.eat("using") {
            words.take(1);
        }
        let columns = dialect::key_columns(&mut words);
        let plain = format!("create {head} ({})", columns.as_deref().unwrap_or("expr"));
        if !is_unique {
            // It changes no result, so it needs no note.
            self.apply(&plain, SqlNote::NotSimulated).ok();
            return Ok(());
        }

        self.note_key_options(&table, words.0);
        let filter = words
            .after("where")
            .map(|filter| printed(SqlWords(filter).until("with on")));
        let filter = filter.map_or_else(String::new, |filter| format!("where {filter}"));
        let unique = columns.and_then(|columns| {
            self.apply(
                &format!("create unique {head} ({columns}) {filter}"),
                SqlNote::Constraint,
            )
        });
        if unique == Err(SqlNote::Constraint) {
            // A later statement can drop it.
            self.apply(&plain, SqlNote::NotSimulated).ok();
        }
        unique
    }

    /// After `drop`. Other objects than these have not been made.
    fn drop_objects(&mut self, mut words: SqlWords<'_>) -> Applied {
        let object = match words.one_of("table|index concurrently|index|type|schema") {
            Ok("type" | "schema") if !words.has("cascade") => return Ok(()),
            Ok(object) => object,
            Err(_) => return Ok(()),
        };
        let may_lack = if words.eat("if exists") { "if exists" } else { "" };
        let mut dropped = Ok(());
        for mut item in items(words.0).into_iter().map(SqlWords) {
            let name = TableName::read(&mut item)?.full;
            let statement = match item.eat("on") {
                // In MySQL and SQL Server an index belongs to its table.
                true => format!(
                    "alter table {} drop constraint {may_lack} {name}",
                    TableName::read(&mut item)?.full
                ),
                false => format!("drop {object} {may_lack} {name} cascade"),
            };
            dropped = dropped.and(self.apply(&statement, SqlNote::NotSimulated));
        }
        dropped
    }
}

fn changes_sessions(words: SqlWords<'_>) -> bool {
    language::session_setting(&Vec::from_iter(words.0.iter().map(|word| &*word.text))).is_some()
}
