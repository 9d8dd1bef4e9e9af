//! Splits a PostgreSQL log into records: `stderr` with any `log_line_prefix`, `csvlog` or `jsonlog`.

use crate::import::sql_notes::{SqlNote, SqlNotes};
use serde::Deserialize;

pub(super) struct LogRecord {
    /// From 1.
    pub line: u32,
    pub session: String,
    /// The virtual id of its transaction, if the log shows it.
    pub transaction: Option<String>,
    pub severity: Severity,
    pub text: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Severity {
    Log,
    Detail,
    /// The text is the statement of an error.
    Failed,
    Other,
}

pub(super) fn records(log: &str, notes: &mut SqlNotes) -> Vec<LogRecord> {
    if log.trim_start().starts_with('{') {
        json(log, notes)
    } else if log.lines().any(|line| line.contains(",LOG,") && !line.contains("LOG:")) {
        csv(log)
    } else {
        plain(log)
    }
}

/// A line that begins no record continues the last one.
fn plain(log: &str) -> Vec<LogRecord> {
    let (mut records, mut is_error) = (Vec::<LogRecord>::new(), false);
    for (text, line) in log.lines().zip(1..) {
        let Some((at, name)) = severity_in(text).filter(|(at, _)| *at < 200 && !text.starts_with('\t')) else {
            if let Some(last) = records.last_mut() {
                last.text.push('\n');
                last.text.push_str(text.trim());
            }
            continue;
        };
        // A wait for a lock is logged with its statement, too.
        is_error = ["ERROR:", "FATAL:"].contains(&name) || is_error && !["LOG:", "WARNING:"].contains(&name);
        let severity = match name {
            "LOG:" => Severity::Log,
            "DETAIL:" => Severity::Detail,
            "STATEMENT:" if is_error => Severity::Failed,
            _ => Severity::Other,
        };
        records.push(LogRecord {
            line,
            session: session(&text[..at]).to_owned(),
            transaction: transaction(&text[..at]),
            severity,
            text: text[at + name.len()..].trim().to_owned(),
        });
    }
    records
}

/// Start and name of the first severity in a line.
fn severity_in(line: &str) -> Option<(usize, &'static str)> {
    const SEVERITIES: &str =
        "LOG: DETAIL: ERROR: STATEMENT: HINT: CONTEXT: WARNING: NOTICE: FATAL: LOCATION: QUERY: DEBUG:";
    let ends = line.match_indices(':').map(|(at, _)| at);
    let mut ends = ends.filter(|at| line[..*at].ends_with(char::is_uppercase));
    ends.find_map(|at| {
        let name = SEVERITIES.split(' ').find(|name| line[..=at].ends_with(name))?;
        Some((at + 1 - name.len(), name))
    })
}

/// The process in a prefix: `[4711]`, `[4711-1]`, `pid=4711`, or a number that stands alone.
fn session(prefix: &str) -> &str {
    const SIGNS: [char; 8] = ['[', ']', ' ', ',', '=', '@', '(', ')'];
    let is_process = |word: &&str| word.len() > 1 && word.parse::<u32>().is_ok();
    let after = |sign: &str| {
        let parts = prefix.split(sign).skip(1);
        let mut numbers = parts.filter_map(|part| part.split(|c: char| !c.is_ascii_digit()).next());
        numbers.find(is_process)
    };
    let words = prefix.split(SIGNS).map(|word| word.trim_end_matches(':'));
    let alone = || words.clone().rfind(is_process);
    after("[").or_else(|| after("pid=")).or_else(alone).unwrap_or_default()
}

/// The virtual id of a transaction (`%v`) in a prefix or a field: `3/17`. Between transactions it ends in `/0`.
fn transaction(prefix: &str) -> Option<String> {
    let is_id = |word: &&str| {
        let is_positive = |number: &str| number.parse::<u32>().is_ok_and(|number| number > 0);
        word.split_once('/')
            .is_some_and(|(process, count)| process.parse::<u32>().is_ok() && is_positive(count))
    };
    let mut words = prefix.split(|sign: char| !sign.is_alphanumeric() && !matches!(sign, '/' | '.'));
    words.find(is_id).map(str::to_owned)
}

/// The records of an entry that has its parts as fields.
fn of_fields(line: u32, [session, vxid, severity, message, detail, statement]: [String; 6]) -> Vec<LogRecord> {
    let record = |severity, text| LogRecord {
        line,
        session: session.clone(),
        transaction: transaction(&vxid),
        severity,
        text,
    };
    match &*severity {
        "ERROR" | "FATAL" => vec![record(Severity::Failed, statement)],
        "LOG" => vec![record(Severity::Log, message), record(Severity::Detail, detail)],
        _ => Vec::new(),
    }
}

/// The fields of a `jsonlog` that are read.
#[derive(Default, Deserialize)]
#[serde(default)]
struct JsonEntry {
    /// A number, or a text if a collector has rewritten the log.
    pid: serde_json::Value,
    vxid: Option<String>,
    error_severity: Option<String>,
    message: Option<String>,
    detail: Option<String>,
    statement: Option<String>,
}

/// One object on each line.
fn json(log: &str, notes: &mut SqlNotes) -> Vec<LogRecord> {
    let mut records = Vec::new();
    for (text, line) in log.lines().zip(1..) {
        let Ok(entry) = JsonEntry::deserialize(&mut serde_json::Deserializer::from_str(text)) else {
            if text.trim_start().starts_with('{') {
                notes.add(line, SqlNote::DamagedRecord, &line.to_string());
            }
            continue;
        };
        let session = Some(entry.pid.to_string());
        let fields = [
            session,
            entry.vxid,
            entry.error_severity,
            entry.message,
            entry.detail,
            entry.statement,
        ];
        records.extend(of_fields(line, fields.map(Option::unwrap_or_default)));
    }
    records
}

/// The session is field 6, the transaction 10, the severity 12, the message 14, its detail 15, the statement 20.
fn csv(log: &str) -> Vec<LogRecord> {
    let mut records = Vec::new();
    let (mut fields, mut field, mut is_quoted) = (Vec::<String>::new(), String::new(), false);
    let (mut first_line, mut line) = (1, 1);
    let mut letters = log.chars().chain(['\n']).peekable();
    while let Some(letter) = letters.next() {
        line += u32::from(letter == '\n');
        match letter {
            // Two quotes in a quoted field stand for one.
            '"' if is_quoted && letters.next_if_eq(&'"').is_some() => field.push('"'),
            '"' => is_quoted = !is_quoted,
            ',' | '\n' if !is_quoted => fields.push(std::mem::take(&mut field)),
            _ => field.push(letter),
        }
        if letter == '\n' && !is_quoted {
            let wanted = [5, 9, 11, 13, 14, 19].map(|index: usize| fields.get(index).cloned().unwrap_or_default());
            records.extend(of_fields(first_line, wanted));
            (fields, first_line) = (Vec::new(), line);
        }
    }
    records
}
