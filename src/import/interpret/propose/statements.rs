//! Reads the statements in the text of an arrow to a database: SQL, also if it is not complete, or ordinary words.

use super::words::Meaning::{self, *};
use super::words::{ProseWord, is_joined, listed_words, meanings, without_brackets, words};
use crate::import::table::vocabulary::STEPS_MAX;

/// A verb of SQL, its meaning, and the word that completes it.
type SqlVerb = (&'static str, Meaning, &'static str);

pub(super) const SQL_VERBS: [SqlVerb; 5] = [
    ("insert", Insert, "into"),
    ("select", Read, "from"),
    ("update", Update, "set"),
    ("delete", Delete, "from"),
    ("merge", Insert, "into"),
];

/// A word with several of these meanings has the first. An `Amount` changes each time, unlike the value of an `Update`.
const VERBS: [Meaning; 9] = [Prepare, Begin, Commit, Rollback, Delete, Amount, Insert, Update, Read];

/// A statement, as far as a diagram says it.
#[derive(Clone, Debug)]
pub(super) struct DrawnStatement {
    /// One of [`VERBS`], if a word is known.
    pub verb: Option<Meaning>,
    /// Empty if the text has no noun.
    pub table: String,
    /// Complete SQL names the table.
    pub is_exact: bool,
    pub status: Option<String>,
    /// A row that is there already is not written again.
    pub is_keyed: bool,
    pub is_outbox: bool,
    /// The table keeps the ids of processed messages.
    pub is_inbox: bool,
}

impl DrawnStatement {
    fn new(verb: Option<Meaning>, table: &str, status: Option<String>, text: &str) -> DrawnStatement {
        let says = |meaning: Meaning| meanings(table).has(meaning) || meanings(text).has(meaning);
        let counts = verb == Some(Update) && status.is_none() && says(Amount);
        DrawnStatement {
            verb: if counts { Some(Amount) } else { verb },
            table: table.to_owned(),
            is_exact: false,
            status,
            is_keyed: says(Keyed),
            is_outbox: says(Outbox),
            is_inbox: says(Seen),
        }
    }
}

/// Returns the statements of one arrow.
pub(super) fn statements(text: &str) -> Vec<DrawnStatement> {
    // `UPDATE product + outbox row`.
    let text = match text.rsplit_once(" + ") {
        Some((sql, row)) if has_sql(sql) && !has_sql(row) && meanings(row).has(Outbox) => format!("{sql}; save {row}"),
        _ => with_method_first(text).unwrap_or_else(|| text.to_owned()),
    };
    let read = |part: &str| {
        Some(in_sql(part))
            .filter(|sql| !sql.is_empty())
            .unwrap_or_else(|| in_prose(part))
    };
    text.split(';').flat_map(read).take(STEPS_MAX).collect()
}

/// Turns `checks.insertOne(doc)` into `insert checks`, if the name of the table could pass for the verb.
fn with_method_first(text: &str) -> Option<String> {
    let (path, method) = text.split_once('(')?.0.rsplit_once('.')?;
    let table = path.rsplit('.').next().filter(|_| !path.contains(' '))?;
    let method = words(method).into_iter().find(|word| verb(word).is_some())?;
    verb_of(table).map(|_| format!("{} {table}", method.text))
}

/// True for a text with a verb of SQL in capitals.
pub(super) fn has_sql(text: &str) -> bool {
    let verbs = ["INSERT", "SELECT", "UPDATE", "BEGIN", "COMMIT"];
    verbs.iter().any(|verb| text.contains(verb))
}

/// Reads `INSERT INTO orders …` and `INSERT order (status: new)`.
fn in_sql(text: &str) -> Vec<DrawnStatement> {
    let all = words(text);
    let verb_at = |index: usize| {
        let word = all[index];
        let verb = SQL_VERBS.into_iter().find(|(verb, ..)| word.spells(verb))?;
        let is_complete = all[index..].iter().take(40).any(|next| next.spells(verb.2));
        // `for update`, `do update`, `on duplicate key update`.
        let is_clause = index > 0 && ["for", "do", "key"].iter().any(|before| all[index - 1].spells(before));
        ((is_complete || word.text.chars().all(char::is_uppercase)) && !is_clause).then_some((word.at, verb))
    };
    let starts: Vec<(usize, SqlVerb)> = (0..all.len()).filter_map(verb_at).collect();
    let ends = starts.iter().skip(1).map(|(start, _)| *start).chain([text.len()]);
    let read = |(&(start, verb), end): (&(usize, SqlVerb), usize)| sql_statement(&text[start..end], verb);
    starts.iter().zip(ends).map(read).collect()
}

fn sql_statement(text: &str, (sql, verb, completion): SqlVerb) -> DrawnStatement {
    let all = words(text);
    let completed = all.iter().position(|word| word.spells(completion));
    let mut behind = all.iter().skip(completed.filter(|_| verb != Update).unwrap_or(0) + 1);
    let path = behind
        .find(|word| !word.is_number())
        .map_or("", |word| &text[word.at..]);
    let path = path
        .split(|letter| !is_in_name(letter) && letter != '.')
        .next()
        .unwrap_or_default();
    // A table stands behind its schema. `UPDATE status = 'done'` and `SELECT … WHERE` name none.
    let table = path.rsplit('.').find(|name| !name.is_empty());
    let table = table.filter(|name| !["status", "state", "set", "where", "for"].contains(&&*name.to_lowercase()));
    // `amount = amount + 1`.
    let values = text.split_once('=').map_or("", |(_, values)| values);
    let adds =
        ["++", "+=", "-="].iter().any(|sign| text.contains(sign)) || values.contains(" + ") || values.contains(" - ");
    let verb = if verb == Update && adds { Amount } else { verb };
    let mut statement = DrawnStatement::new(Some(verb), table.unwrap_or_default(), named_status(text), text);
    statement.is_exact = completed.is_some() && table.is_some();
    statement.is_keyed |= sql == "merge";
    statement
}

/// Reads ordinary words: `Verify stock & create order rows`, `保存订单`.
fn in_prose(text: &str) -> Vec<DrawnStatement> {
    let signs = [("+=", " increase "), ("-=", " decrease "), ("→", "="), ("->", "=")];
    let text = signs.iter().fold(without_lock_clause(text), |text, (sign, plain)| {
        text.replace(sign, plain)
    });
    let (main, detail) = without_brackets(&text);
    // `local transaction (create the order)` has its verb in the brackets.
    let is_title =
        verb_of(&main).is_none() && !meanings(&main).has(Every) && !main.contains('=') && verb_of(&detail).is_some();
    let parts = parts(if is_title { detail.as_str() } else { main.as_str() });
    let is_single = parts.len() == 1;
    let read = |&(verb, part): &(Option<Meaning>, &str)| {
        let status = named_status(&text)
            .or_else(|| capitals(if is_single { main.as_str() } else { part }))
            .or_else(|| bracketed_status(&detail))
            .or_else(|| last_value(part).filter(|_| verb == Some(Update) || part.contains(" as ")));
        let verb = match verb {
            _ if main.trim_end().ends_with(['?', '？']) && !main.contains('=') => Some(Read),
            _ if assigns(part) && (status.is_some() || part.contains(['.', '_'])) => Some(Update),
            // `claim` takes rows; it changes them only if the text names a status.
            Some(Update) if status.is_none() && opens_with(part, Read) => Some(Read),
            // `poll the outbox`, `tail the WAL`.
            None if meanings(part).has_any(&[Every, Follows]) => Some(Read),
            _ => verb,
        };
        let exact = identifier(&text).filter(|name| is_single && status != Some(name.to_lowercase()));
        let table = match exact {
            Some(name) => name.to_owned(),
            // `idempotent update of the payment` is about the payment.
            None if verb == Some(Update) && opens_with(part, Seen) => noun(part),
            None if meanings(part).has(Seen) => "inbox".to_owned(),
            // `Debit` alone is a noun, too.
            None if verb == Some(Amount) && noun(part).is_empty() => part.trim().to_owned(),
            None => noun(part),
        };
        let mut statement = DrawnStatement::new(verb, &table, status, part);
        statement.is_keyed |= is_single && meanings(&detail).affirms(Keyed) || part.starts_with("PUT /");
        statement
    };
    parts.iter().take(STEPS_MAX).map(read).collect()
}

/// `FOR UPDATE SKIP LOCKED` says how rows are read. Its words are neither a verb nor a status.
fn without_lock_clause(text: &str) -> String {
    let mut text = text.to_owned();
    for clause in ["for no key update", "for update", "for share", "skip locked", "nowait"] {
        let Some(start) = text.to_ascii_lowercase().find(clause) else {
            continue;
        };
        let end = start + clause.len();
        if !text[end..].starts_with(char::is_alphanumeric) {
            text.replace_range(start..end, "");
        }
    }
    text
}

/// Splits prose into its statements, each with its verb. One without a verb has that of the one before, or of the next one:
/// Japanese and Turkish name it last.
fn parts(text: &str) -> Vec<(Option<Meaning>, &str)> {
    let (mut parts, lists_rows) = (Vec::new(), meanings(text).has(Together));
    for clause in text.split([',', '\n', '，']) {
        let joined = joined_parts(clause);
        let mut verb = joined.iter().find_map(|part| verb_of(part));
        // Further clauses list fields, or the rows of `one transaction: order, payment`.
        if !parts.is_empty() && (verb.is_none() && !lists_rows || assigns(clause)) {
            continue;
        }
        for part in joined {
            let is_empty = words(part).iter().all(is_filler) && !part.contains('=');
            if !is_empty && (verb_of(part).is_some() || verb != Some(Read)) {
                verb = verb_of(part).or(verb);
                parts.push((verb, part));
            }
        }
    }
    parts
}

/// Splits a clause at `and` and its signs.
fn joined_parts(clause: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    for part in clause.split(['+', '&', '、']) {
        let mut start = 0;
        for and in words(part).iter().filter(|word| word.is(And)) {
            parts.push(&part[start..and.at]);
            start = and.end();
        }
        parts.push(&part[start..]);
    }
    parts
}

fn verb_of(text: &str) -> Option<Meaning> {
    let (all, said) = (words(text), meanings(text));
    // `Transaktion starten`, `confirmar la transacción`: in any order of the words.
    let is_border = said.has(Transaction) && all.iter().filter(|word| !is_filler(word)).count() <= 2;
    // `the trust store` ends with a noun.
    let ends_with_noun = all.iter().rev().skip(1).take(2).any(|word| word.text == "the");
    match is_border {
        true if said.has(Starts) => Some(Begin),
        true if said.has(Ends) => Some(Commit),
        _ => all[..all.len() - usize::from(ends_with_noun)].iter().find_map(verb),
    }
}

fn verb(word: &ProseWord<'_>) -> Option<Meaning> {
    VERBS.into_iter().find(|verb| word.is(*verb))
}

fn opens_with(text: &str, meaning: Meaning) -> bool {
    words(text).first().is_some_and(|word| word.is(meaning))
}

/// True for `sent_at = now`. A comparison, and a text with a verb in front, assign nothing.
fn assigns(text: &str) -> bool {
    let is_column = |name: &str| {
        verb_of(name).is_none() && !name.ends_with(['<', '>', '!']) && !name.to_lowercase().contains("where")
    };
    text.split_once('=').is_some_and(|(name, _)| is_column(name))
}

/// True for a word that names nothing.
fn is_filler(word: &ProseWord<'_>) -> bool {
    word.is_any(&[Stop, Together, Unsent]) || word.is(Keyed) && verb(word).is_none() || word.is_number()
}

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Returns a name with an underscore that can only be a table's. `event_id` is a column, `IN_PROGRESS` a status.
fn identifier(text: &str) -> Option<&str> {
    let is_table = |name: &&str| {
        let has_value = text
            .split_once(*name)
            .is_some_and(|(_, rest)| rest.trim_start().starts_with([':', '=']));
        let is_column = has_value || name.ends_with("_id") || name.ends_with("_at");
        name.trim_matches('_').contains('_') && name.contains(char::is_lowercase) && !is_column
    };
    text.split(|letter| !is_in_name(letter)).find(is_table)
}

/// Returns the first noun, of up to two words: behind the verb, or else before it.
pub(super) fn noun(text: &str) -> String {
    let all = words(text);
    let is_noun = |word: &&ProseWord<'_>| {
        !is_filler(word) && !is_capital_value(word.text) && word.text.contains(char::is_alphabetic)
    };
    let at = all.iter().position(|word| verb(word).is_some()).unwrap_or(all.len());
    // `update the address of the order` is about the order.
    let is_update = all.get(at).is_some_and(|word| word.is(Update));
    let owner = (at..all.len()).find(|owner| is_update && ["of", "on"].contains(&all[*owner].text));
    let has_noun = |behind: &&[ProseWord<'_>]| behind.iter().any(|word| is_noun(&word));
    let behind = owner
        .into_iter()
        .chain([at])
        .filter_map(|start| all.get(start + 1..))
        .find(has_noun);
    let found = behind
        .unwrap_or(&all[..at])
        .iter()
        .skip_while(|word| !is_noun(word))
        .take_while(is_noun);
    let found: Vec<String> = found
        .take(2)
        .map(|word| word.text.to_lowercase().replace(' ', "_"))
        .collect();
    found.join(if found.concat().contains(is_joined) { "" } else { "_" })
}

/// True for `PENDING`, but not for a word of SQL or HTTP.
fn is_capital_value(word: &str) -> bool {
    word.chars().count() > 3
        && word.chars().all(char::is_uppercase)
        && listed_words("capitals").all(|other| other != word)
}

/// Returns the value behind a word for status: `status = 'paid'`, `status to PAID`.
fn named_status(text: &str) -> Option<String> {
    let text = text.to_lowercase();
    let behind = |(at, name): (usize, &str)| {
        let rest = text[at + name.len()..].trim_start();
        let after_word = || {
            rest.split_once(' ')
                .filter(|(to, _)| listed_words("to").any(|word| word == *to))
        };
        rest.strip_prefix(['=', ':', '→']).or_else(|| Some(after_word()?.1))
    };
    let value = listed_words("status")
        .flat_map(|name| text.match_indices(name))
        .find_map(behind)?;
    let value = value.trim_start_matches([' ', '=', '>']);
    let value = match value.strip_prefix(['\'', '"']) {
        Some(quoted) => quoted.split(['\'', '"']).next(),
        None => value.split(|letter| !is_in_name(letter) && letter != '-').next(),
    };
    value.filter(|value| !value.is_empty()).map(str::to_owned)
}

/// Returns the value at the end of `mark the invoice as past_due`.
fn last_value(text: &str) -> Option<String> {
    let all = words(text);
    let to = all
        .iter()
        .rposition(|word| listed_words("to").any(|to| to == word.text))?;
    let value: Vec<String> = all[to + 1..].iter().map(|word| word.text.to_lowercase()).collect();
    (1..=3).contains(&value.len()).then(|| value.join("_"))
}

/// Returns the last word in capitals: `mark PAID`, `PENDING → SEAT_HELD`.
fn capitals(text: &str) -> Option<String> {
    let mut names = text.rsplit(|letter| !is_in_name(letter));
    names
        .find(|name| is_capital_value(&name.replace('_', "")) && !name.contains("OUTBOX"))
        .map(str::to_lowercase)
}

/// Returns the only word in the brackets of `insert export (running)` or `save order (NEW)`.
fn bracketed_status(detail: &str) -> Option<String> {
    let is_state = meanings(detail).has_any(&[Working, Unsent]) || is_capital_value(detail);
    (is_state && detail.chars().all(is_in_name)).then(|| detail.to_lowercase())
}
