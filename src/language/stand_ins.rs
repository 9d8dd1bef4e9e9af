//! Puts stand-ins in the place of the texts and function bodies of some SQL. Unlike the lexer, it follows a quote over several lines.

use super::passwords::{HIDDEN, quoted_after};
use std::ops::Range;

/// The place of a secret, and its stand-in.
pub(super) type Secret = (Range<usize>, &'static str);

/// Returns a piece of SQL without its texts, for a note that quotes it.
pub(crate) fn without_texts(code: &str) -> String {
    replaced(code, secrets_within(code, 0..code.len(), HIDDEN))
}

/// Finds the texts, the bodies and the arguments of psql's commands in a part that no run reads.
pub(super) fn secrets_within(text: &str, part: Range<usize>, body: &'static str) -> Vec<Secret> {
    let (text, mut at) = (&text[..part.end], part.start);
    let mut secrets = Vec::new();
    while let Some(rest) = text.get(at..)
        && let Some(first) = rest.chars().next()
    {
        let line = rest.lines().next().unwrap_or_default();
        let follows_word = text[..at].ends_with(|letter: char| letter.is_alphanumeric() || letter == '_');
        if rest.starts_with("--") {
            at += line.len();
        } else if rest.starts_with("/*") {
            at += rest.find("*/").unwrap_or(rest.len());
        } else if first == '\\' && text[..at].trim_end_matches([' ', '\t']).ends_with('\n') {
            secrets.extend(psql_arguments(line).map(|start| (at + start..at + line.len(), HIDDEN)));
            at += line.len();
        } else if (first == '\'' || !follows_word && !first.is_whitespace())
            && let Some(content) = quoted_after(text, at)
        {
            let opening = &text[at..content.start];
            at = content.end + opening.trim_start_matches(['e', 'E', 'n', 'N']).len();
            // A name in double quotes decides what a statement is about, but a setting can have its value in them.
            let is_name = opening.ends_with('"') && !is_value_of_setting(&text[part.start..content.start - 1]);
            if !content.is_empty() && !is_name {
                secrets.push((content, if first == '$' { body } else { HIDDEN }));
            }
        } else {
            at += first.len_utf8();
        }
    }
    secrets
}

/// `before` ends as `set app.token to ` does, also within an `alter role`.
fn is_value_of_setting(before: &str) -> bool {
    let before = before.trim_end();
    let mut words = before.trim_end_matches('=').split_whitespace().rev();
    let is_assigned = before.ends_with('=') || words.next().is_some_and(|word| word.eq_ignore_ascii_case("to"));
    let keyword = words.nth(1).unwrap_or_default().rsplit(';').next().unwrap_or_default();
    is_assigned
        && ["set", "local", "session"]
            .iter()
            .any(|word| keyword.eq_ignore_ascii_case(word))
}

/// The start of the arguments in a command of psql. `None` for a condition, which decides what is read.
fn psql_arguments(line: &str) -> Option<usize> {
    let (command, _) = line.split_once(' ')?;
    (!matches!(command, "\\if" | "\\elif")).then_some(command.len() + 1)
}

/// The stand-in for several lines ends in the last of them, with its indentation.
pub(super) fn replaced(text: &str, secrets: Vec<Secret>) -> String {
    let (mut shared, mut start) = (String::with_capacity(text.len()), 0);
    for (place, stand_in) in secrets {
        shared.extend([&text[start..place.start], stand_in]);
        let secret = &text[place.clone()];
        if let Some((_, last_line)) = secret.rsplit_once('\n') {
            shared.extend(secret.matches('\n'));
            shared.extend(last_line.chars().take_while(|letter| *letter == ' '));
        }
        start = place.end;
    }
    shared + &text[start..]
}
