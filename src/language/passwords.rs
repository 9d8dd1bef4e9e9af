//! Hides the passwords of a pasted script before its text is shared. Their statements are left out of each run, so no result changes.
//!
//! The text is searched, not parsed: it may have errors, and a role is often made within a `do` block or kept as a comment.

use std::borrow::Cow;
use std::ops::Range;

/// `create` or `alter` begins a statement with a password if one of these follows.
const OWNERS: [&str; 5] = ["role", "user", "group", "subscription", "server"];
/// In such a statement a secret follows these words: `password '…'`, MySQL's `identified by '…'`, `connection 'host=… password=…'`.
const BEFORE_SECRET: [&str; 3] = ["password", "by", "connection"];
const HIDDEN: &str = "hidden";

/// Returns the text with a stand-in for each password. Each line keeps its number.
pub fn without_passwords(text: &str) -> Cow<'_, str> {
    let mut shared = Cow::Borrowed(text);
    for secret in secrets(text).into_iter().rev() {
        let line_ends = "\n".repeat(text[secret.clone()].matches('\n').count());
        shared.to_mut().replace_range(secret, &format!("{HIDDEN}{line_ends}"));
    }
    shared
}

fn secrets(text: &str) -> Vec<Range<usize>> {
    let mut secrets = Vec::new();
    let (mut at, mut word_before, mut is_in_statement) = (0, "", false);
    while let Some(distance) = text[at..].find(|sign| is_in_word(sign) || sign == ';') {
        let rest = &text[at + distance..];
        let length = rest.find(|sign| !is_in_word(sign)).unwrap_or(rest.len());
        let word = &rest[..length.max(1)];
        at += distance + word.len();

        is_in_statement &= word != ";";
        is_in_statement |= is_among(word_before, &["create", "alter"]) && is_among(word, &OWNERS);
        word_before = word;
        if is_in_statement
            && is_among(word, &BEFORE_SECRET)
            && let Some(secret) = quoted_after(text, at)
        {
            at = secret.end;
            secrets.push(secret);
        }
    }
    secrets
}

fn is_in_word(sign: char) -> bool {
    sign.is_alphanumeric() || sign == '_'
}

fn is_among(word: &str, words: &[&str]) -> bool {
    words.iter().any(|other| other.eq_ignore_ascii_case(word))
}

/// Returns the place of the content of the quoted text that comes next. One that is never closed ends with its line.
fn quoted_after(text: &str, at: usize) -> Option<Range<usize>> {
    let prefixed = text[at..].trim_start();
    let has_escapes = prefixed.starts_with(['e', 'E']);
    let literal = &prefixed[usize::from(has_escapes)..];
    let quote = opening_quote(literal)?;

    let content = &literal[quote.len()..];
    let length = length_before(quote, content, has_escapes).or_else(|| content.find('\n'));
    let start = text.len() - content.len();
    Some(start..start + length.unwrap_or(content.len()))
}

fn opening_quote(literal: &str) -> Option<&str> {
    // Within the text of an `execute`, each quote is doubled.
    let is_nested = |rest: &str| rest.starts_with(|sign: char| !sign.is_whitespace() && !"';),".contains(sign));
    let length = match literal.chars().next()? {
        '\'' if literal.strip_prefix("''").is_some_and(is_nested) => 2,
        '\'' | '"' => 1,
        '$' => literal[1..].find('$')? + 2,
        _ => return None,
    };
    Some(&literal[..length])
}

/// Returns the length of the content before its closing quote. A doubled quote is part of the content.
fn length_before(quote: &str, content: &str, has_escapes: bool) -> Option<usize> {
    let mut rest = content;
    loop {
        rest = match rest.strip_prefix(quote) {
            Some(behind) if behind.starts_with(quote) => &behind[quote.len()..],
            Some(_) => return Some(content.len() - rest.len()),
            None => {
                let mut signs = rest.chars();
                if signs.next()? == '\\' && has_escapes {
                    signs.next();
                }
                signs.as_str()
            }
        };
    }
}

#[cfg(test)]
mod tests {
    use super::without_passwords;

    #[test]
    fn each_way_to_write_a_password_is_hidden() {
        for (before, secret, after) in [
            ("create role app login password '", "s3cret", "';"),
            (
                "CREATE USER \"app\" WITH\n  ENCRYPTED PASSWORD\n  '",
                "it''s; ü",
                "' valid until '2030-01-01'",
            ),
            ("alter role app password E'", "a\\'b", "';"),
            ("alter user app password $pw$", "a'b", "$pw$;"),
            ("create role app password '", "''quoted''", "';"),
            (
                "do $$ begin execute 'create role app password ''",
                "s3cret",
                "'''; end $$;",
            ),
            (
                "-- create user mapping for app server s options (user 'app', password '",
                "s3cret",
                "');",
            ),
            (
                "create subscription s connection '",
                "host=db password=s3cret",
                "' publication p;",
            ),
            ("CREATE USER 'app'@'%' IDENTIFIED BY '", "s3cret", "';"),
            ("create role app password '", "never closed", "\nservice S"),
        ] {
            let text = format!("{before}{secret}{after}");
            assert_eq!(without_passwords(&text), format!("{before}hidden{after}"));
        }
    }

    #[test]
    fn the_values_of_a_scenario_stay() {
        let text = "create role app password null;\n  title en \"The password 'x' is reset\"\n\
                    update users set password = 'x' where id = 1\nselect 1 order by 'a'";
        assert_eq!(without_passwords(text), text);
    }
}
