//! Hides what a pasted script may hold in secret, before its scenario is shared. Links, comments, reviews and diagrams call this.
//!
//! A trigger can hold a token, as a role holds a password, and no list of such statements is complete. So the rule is the other way
//! round: a text or function body stays only if a run reads it. All others lie between the tokens that the compiler has got.

use super::lexer::Token;
use super::lines::{ObjectKind, ScriptObject, SourceLine};
use super::passwords::without_passwords;
use super::pasted::{has_column_as_text, is_without_effect};
use super::stand_ins::{Secret, replaced, secrets_within};
use super::{ReadText, read_text};
use crate::base::sorting::SharedSort;
use std::ops::Range;

/// The stand-in for a body. It has no effect, so its function is still left out.
const EMPTY_BODY: &str = " begin /* hidden */ end ";
/// The same in a text that is refused because of a function. It can have any effect, so the text is still refused.
const UNKNOWN_BODY: &str = " begin execute 'hidden'; end ";

/// Returns a scenario with the same result and the same line numbers, but without the texts and function bodies that its runs leave out.
/// It may have errors.
pub fn without_secrets(text: &str) -> String {
    let read = read_text(text);
    let body = if read.refuses_objects { UNKNOWN_BODY } else { EMPTY_BODY };

    let mut secrets = Vec::from_iter(read.objects.iter().filter_map(|object| atomic_body(text, object, body)));
    let mut kept = read_places(text, &read);
    kept.extend(secrets.iter().map(|(place, _)| place.clone()));
    kept.sort_shared_by_key(|place| place.start);
    let mut start = 0;
    for place in kept.into_iter().chain(std::iter::once(text.len()..text.len())) {
        secrets.extend(secrets_within(text, start..place.start, body));
        start = start.max(place.end);
    }
    secrets.sort_shared_by_key(|(place, _)| place.start);
    without_passwords(&replaced(text, secrets)).into_owned()
}

/// The places of the tokens that a run depends on.
fn read_places(text: &str, read: &ReadText<'_>) -> Vec<Range<usize>> {
    let mut tokens = Vec::new();
    for line in &read.lines {
        if !line.starts_with("database") {
            tokens.extend(line.all_tokens());
            continue;
        }
        for script_line in line.children.iter().map(SourceLine::all_tokens) {
            let statements = script_line.split(|token| token.is_symbol(";"));
            tokens.extend(statements.filter(|statement| has_effect(statement)).flatten().cloned());
        }
    }
    let triggers = read.objects.iter().filter(|object| has_column_as_text(object));
    tokens.extend(triggers.flat_map(|trigger| trigger.tokens.iter().cloned()));
    // A token that stands in for a clause has no place.
    Vec::from_iter(
        tokens
            .iter()
            .filter_map(|token| text.substr_range(token.text))
            .map(Range::from),
    )
}

/// False for a statement that the parser passes over, such as `set` or `comment on`.
fn has_effect(statement: &[Token<'_>]) -> bool {
    let words = Vec::from_iter(statement.iter().map(|token| token.text));
    let chooses_schema = statement.len() > 1
        && statement[0].is_word("set")
        && (statement[1].is_word("search_path") || statement[1].is_word("schema"));
    let is_partition = statement.iter().any(|token| token.is_word("partition"))
        && statement
            .windows(2)
            .any(|two| two[0].is_word("for") && two[1].is_word("values"));
    chooses_schema || !is_partition && !is_without_effect(&words)
}

/// The statements between `begin atomic` and `end`, which have no quotes around them.
fn atomic_body(text: &str, object: &ScriptObject<'_>, body: &'static str) -> Option<Secret> {
    let tokens = &object.tokens;
    let is_quoted = tokens.iter().any(|token| token.text == "$");
    if object.kind != ObjectKind::Routine || is_quoted {
        return None;
    }
    let start = text
        .substr_range(tokens.iter().find(|token| token.is_word("atomic"))?.text)?
        .end;
    let end = text
        .substr_range(tokens.iter().rfind(|token| token.is_word("end"))?.text)?
        .start;
    let statement = match body {
        UNKNOWN_BODY => " call hidden(); ",
        _ => " /* hidden */ ",
    };
    (start <= end).then_some((start..end, statement))
}
