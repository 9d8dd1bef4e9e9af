//! The statements of each session of a log, with their parameters in place and without those that failed.
//!
//! Each transaction gets a `begin` with its isolation level, also where PostgreSQL begins it without one.

use super::isolation::{Isolation, LevelChange};
use super::logged::{Autocommit, LoggedStatement, words_of};
use super::queries::{LoggedQuery, queries};
use crate::base::limits;
use crate::import::script::{SqlWord, SqlWordKind, SqlWords, Statements, items, without_values};
use crate::import::sql_notes::{SqlNote, SqlNotes};

/// Beginnings of statements that say nothing about a design.
const WITHOUT_EFFECT: &str =
    "set|show|reset|discard|deallocate|close|release|listen|unlisten|explain|analyze|vacuum|checkpoint";

/// Functions that clients call to learn about their connection, and pools to clean it.
const ABOUT_CONNECTION: &str = "version set_config current_setting current_schema current_schemas current_database now lastval \
    currval pg_backend_pid pg_is_in_recovery pg_advisory_unlock_all";

/// Returns the sessions in the order of their first statements.
pub(super) fn sessions(log: &str, notes: &mut SqlNotes) -> Vec<Vec<LoggedStatement>> {
    let logged = queries(log, notes);
    let session = |queries: Vec<LoggedQuery>| {
        let mut session = LoggedSession::default();
        for batch in queries.chunk_by(is_pipeline) {
            session.add_batch(batch, notes);
        }
        session.statements
    };
    logged.into_iter().map(session).collect()
}

/// True if the log shows that two queries ran in one transaction, whether or not it has a `begin`.
fn is_pipeline(query: &LoggedQuery, next: &LoggedQuery) -> bool {
    query.is_extended && query.transaction.is_some() && query.transaction == next.transaction
}

#[derive(Default)]
struct LoggedSession {
    statements: Vec<LoggedStatement>,
    open: Option<SessionTransaction>,
    /// The level of a transaction that names none.
    default_level: Isolation,
    /// See [`Autocommit::pipeline`].
    pipeline: Option<u32>,
}

struct SessionTransaction {
    /// Index of its `begin` among the statements.
    begin: usize,
    level: Isolation,
    /// The client sent no `begin`, so it ends with its batch.
    is_implicit: bool,
    /// A statement has failed: PostgreSQL answers the `commit` with a rollback.
    is_aborted: bool,
    /// The session's default at its start. A rollback restores it.
    former_default: Isolation,
}

impl LoggedSession {
    /// Adds one query, or those of a pipeline. Several statements of a batch are one transaction.
    fn add_batch(&mut self, batch: &[LoggedQuery], notes: &mut SqlNotes) {
        for query in batch {
            let statements: Vec<Vec<SqlWord>> = Statements::of(&query.sql).map(|statement| statement.words).collect();
            let is_one_of_several = batch.len() > 1 || statements.len() > 1;
            let may_be_in_pipeline = query.is_extended && query.transaction.is_none() && !query.has_failed;
            self.pipeline = may_be_in_pipeline.then(|| self.pipeline.unwrap_or(query.line));
            let parameters = words_of(&query.parameters);
            for words in statements {
                if query.has_failed {
                    self.add_failed(query.line, &words, notes);
                    continue;
                }
                if query.sql.len() + query.parameters.len() > limits::LOG_STATEMENT_BYTES {
                    notes.add(query.line, SqlNote::FlowLeftOut, &without_values(&words));
                    notes.add(query.line, SqlNote::NotJudged, &without_values(&words));
                    break;
                }
                if is_one_of_several && self.open.is_none() {
                    self.begin(query.line, self.default_level, true);
                }
                self.add(query.line, with_parameters(words, &parameters), notes);
            }
        }
        if let Some(last) = batch.last()
            && self.open.as_ref().is_some_and(|open| open.is_implicit)
        {
            self.end(last.line, true);
        }
    }

    fn add_failed(&mut self, line: u32, words: &[SqlWord], notes: &mut SqlNotes) {
        notes.add(line, SqlNote::Failed, &without_values(words));
        if let Some(open) = &mut self.open {
            open.is_aborted = true;
        }
        if words[0].is("commit end") {
            self.end(line, true);
        }
    }

    fn add(&mut self, line: u32, all: Vec<SqlWord>, notes: &mut SqlNotes) {
        match LevelChange::of(&all) {
            Some(LevelChange::OpenTransaction(level)) => self.set_level(level),
            Some(LevelChange::LaterTransactions(level)) => self.default_level = level,
            None => {}
        }
        let words = SqlWords(&all);
        if words.at("begin|start transaction") {
            self.begin(line, self.default_level, false);
            if let Some(level) = Isolation::named_in(&all) {
                self.set_level(level);
            }
        } else if words.at("commit|end|rollback|abort") && !words.has("prepared to") {
            let level = self.open.as_ref().map(|open| open.level);
            self.end(line, words.at("commit|end"));
            if let Some(level) = level.filter(|_| words.after("and chain").is_some()) {
                self.begin(line, level, false);
            }
        } else if is_about_server(words) || words.at(WITHOUT_EFFECT) {
            // Drivers and pools send these by themselves.
        } else if words.at("select|insert|update|delete|with|savepoint|notify|commit|rollback|prepare transaction") {
            self.keep(line, all);
        } else {
            notes.add(line, SqlNote::NotSimulated, &without_values(&all));
            // Statements about the schema change no rows.
            if !words.at("create|alter|drop|comment|grant|revoke|prepare") {
                notes.add(line, SqlNote::NotJudged, &without_values(&all));
            }
        }
    }

    fn keep(&mut self, line: u32, words: Vec<SqlWord>) {
        let autocommit = self.open.is_none().then_some(Autocommit {
            level: self.default_level,
            pipeline: self.pipeline,
        });
        let statement = LoggedStatement {
            line,
            words,
            autocommit,
        };
        if statement.at("prepare") {
            self.open = None;
        } else if let Some(open) = self.open.as_mut().filter(|_| statement.at("rollback")) {
            // `rollback to savepoint`.
            open.is_aborted = false;
        }
        self.statements.push(statement);
    }

    /// Begins a transaction. A `begin` within one only keeps it open past its batch.
    fn begin(&mut self, line: u32, level: Isolation, is_implicit: bool) {
        if let Some(open) = &mut self.open {
            open.is_implicit = false;
            return;
        }
        self.open = Some(SessionTransaction {
            begin: self.statements.len(),
            level,
            is_implicit,
            is_aborted: false,
            former_default: self.default_level,
        });
        self.statements.push(LoggedStatement::of(line, level.begin()));
    }

    fn set_level(&mut self, level: Isolation) {
        if let Some(open) = &mut self.open {
            open.level = level;
            self.statements[open.begin].words = words_of(level.begin());
        }
    }

    /// Ends the transaction, if one is open. One without statements, such as the reset of a pool, is left out.
    fn end(&mut self, line: u32, is_commit: bool) {
        let Some(open) = self.open.take() else { return };
        let commits = is_commit && !open.is_aborted;
        if !commits {
            self.default_level = open.former_default;
        }
        if open.begin + 1 == self.statements.len() {
            self.statements.pop();
            return;
        }
        let end = if commits { "commit" } else { "rollback" };
        self.statements.push(LoggedStatement::of(line, end));
    }
}

/// True for a query that asks about the catalogue, or checks or cleans the connection.
fn is_about_server(query: SqlWords<'_>) -> bool {
    let calls =
        |two: &[SqlWord]| two[1].is("(") && two[0].is_name() && !two[0].is("select") && !two[0].is(ABOUT_CONNECTION);
    let only_reads = query.at("select") || query.at("with") && !query.has("insert update delete");
    let reads_catalogue =
        query.has("information_schema pg_type pg_class pg_attribute pg_namespace pg_index pg_settings");
    only_reads && (reads_catalogue || !query.has("from") && !query.0.windows(2).any(calls))
}

/// Puts `$1 = '5', $2 = NULL` into a statement.
fn with_parameters(mut statement: Vec<SqlWord>, parameters: &[SqlWord]) -> Vec<SqlWord> {
    let parameters = items(parameters);
    for word in statement
        .iter_mut()
        .filter(|word| word.kind == SqlWordKind::Sign && word.text.len() > 1)
    {
        if let Some([_, _, value]) = parameters.iter().copied().find(|given| given[0].text == word.text) {
            // The log shows a boolean as a text.
            (word.kind, word.text) = match &*value.text {
                "t" => (SqlWordKind::Plain, "true".to_owned()),
                "f" => (SqlWordKind::Plain, "false".to_owned()),
                other => (value.kind, other.to_owned()),
            };
        }
    }
    statement
}
