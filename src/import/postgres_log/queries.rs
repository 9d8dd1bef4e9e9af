//! The queries that each session of a log sent, with their parameters and their fate.

use super::records::{Severity, records};
use crate::import::sql_notes::SqlNotes;
use std::collections::BTreeMap;

/// The text that a client sent at once.
pub(super) struct LoggedQuery {
    pub line: u32,
    pub sql: String,
    pub parameters: String,
    pub has_failed: bool,
    /// Logged as `execute`. Several such queries can be a pipeline, which is one transaction without a `begin`.
    pub is_extended: bool,
    /// The virtual id of its transaction, if the log shows it.
    pub transaction: Option<String>,
}

/// Returns the queries of each session, in the order of the sessions' first records.
pub(super) fn queries(log: &str, notes: &mut SqlNotes) -> Vec<Vec<LoggedQuery>> {
    let mut sessions: Vec<Vec<LoggedQuery>> = Vec::new();
    // By name: the index of a session, and whether its last record was a query.
    let mut known: BTreeMap<String, (usize, bool)> = BTreeMap::new();
    for record in records(log, notes) {
        let (severity, text) = (record.severity, &record.text);
        let (index, was_query) = known.entry(record.session).or_insert_with(|| {
            sessions.push(Vec::new());
            (sessions.len() - 1, false)
        });
        let queries = &mut sessions[*index];
        let query = |sql: &str, has_failed, is_extended| LoggedQuery {
            line: record.line,
            sql: sql.trim().to_owned(),
            parameters: String::new(),
            has_failed,
            is_extended,
            transaction: record.transaction,
        };
        let sent = sent_text(text).filter(|_| severity == Severity::Log);
        match (severity, queries.last_mut()) {
            (Severity::Detail, Some(last)) if *was_query => {
                last.parameters = text.split_once("arameters: ").map_or("", |(_, list)| list).to_owned();
            }
            (Severity::Failed, Some(last)) if !last.has_failed && last.sql == text.trim() => last.has_failed = true,
            // A statement with a syntax error is logged only with its error.
            (Severity::Failed, _) => queries.push(query(text, true, false)),
            _ => queries.extend(sent.map(|(head, sql)| query(sql, false, head.starts_with("execute")))),
        }
        *was_query = sent.is_some();
    }
    sessions
}

/// Splits `statement: …` and `execute NAME: …` into that head and the SQL.
fn sent_text(message: &str) -> Option<(&str, &str)> {
    let starts = ["statement: ", "execute "].map(|word| message.find(word));
    let start = starts.into_iter().flatten().min()?;
    let (head, sql) = message[start..].split_once(": ")?;
    (!head.starts_with("execute fetch from")).then_some((head, sql))
}
