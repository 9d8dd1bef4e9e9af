//! Hides the passwords that `secrets` cannot know of: those in comments, and those in a script or log that is no scenario yet.
//!
//! The text is searched, not parsed: it may have errors, and a role is often made within a `do` block or kept as a comment.

use crate::base::sorting::SharedSort;
use std::borrow::Cow;
use std::ops::Range;

/// The first words of a statement that can have a password.
const VERBS: [&str; 2] = ["create", "alter"];
const OWNERS: [&str; 6] = ["role", "user", "group", "login", "subscription", "server"];
/// In such a statement a secret follows these words: `password '…'`, MySQL's `identified by '…'`, `connection 'host=… password=…'`.
const BEFORE_SECRET: [&str; 3] = ["password", "by", "connection"];
pub(super) const HIDDEN: &str = "hidden";

/// Returns the text with a stand-in for each password. Each line keeps its number.
pub(crate) fn without_passwords(text: &str) -> Cow<'_, str> {
    let mut shared = Cow::Borrowed(text);
    for secret in secrets(text).into_iter().rev() {
        let line_ends = "\n".repeat(text[secret.clone()].matches('\n').count());
        shared.to_mut().replace_range(secret, &format!("{HIDDEN}{line_ends}"));
    }
    shared
}

/// Returns the places of the secrets, in their order.
fn secrets(text: &str) -> Vec<Range<usize>> {
    let mut secrets = Vec::new();
    let (mut at, mut word_before) = (0, "");
    // The end of the first line of the open statement.
    let mut statement: Option<usize> = None;
    while let Some(distance) = text[at..].find(|sign| is_in_word(sign) || sign == ';') {
        let rest = &text[at + distance..];
        let word = &rest[..word_length(rest).max(1)];
        at += distance + word.len();

        let sets_password =
            is_among(word_before, &["set"]) && is_among(word, &["password"]) && is_for_user(&text[at..]);
        if word == ";" {
            statement = None;
        } else if sets_password || is_among(word_before, &VERBS) && is_among(word, &OWNERS) {
            statement = Some(line_end(text, at));
        }
        let may_be_loose = is_among(word, &["password"]) || is_among(word_before, &["identified"]);
        word_before = word;
        let Some(first_line_end) = statement.filter(|_| is_among(word, &BEFORE_SECRET)) else {
            continue;
        };

        // Without its semicolon a statement seems to go on, and the columns of a later table must stay.
        let loose = || loosely_after(text, at..first_line_end).filter(|_| may_be_loose);
        if let Some(secret) = quoted_after(text, at)
            .or_else(|| value_of_variable(text, at))
            .or_else(loose)
        {
            at = at.max(secret.end);
            secrets.push(secret);
        }
    }
    secrets.extend(secrets_of_connections(text));
    secrets.sort_shared_by_key(|secret| secret.start);
    secrets.dedup_by(|later, earlier| later.start <= earlier.end);
    secrets
}

/// Finds the passwords of connections in the commands of psql and in comments: `postgresql://app:…@host`, `password=…`.
fn secrets_of_connections(text: &str) -> Vec<Range<usize>> {
    let (mut secrets, mut line_start) = (Vec::new(), 0);
    for line in text.split_inclusive('\n') {
        if line.trim_start().starts_with('\\') || line.trim_start().starts_with("--") {
            let in_line = secrets_in_addresses(line).chain(secrets_in_settings(line));
            let found = in_line.filter(|secret| !secret.is_empty());
            secrets.extend(found.map(|secret| line_start + secret.start..line_start + secret.end));
        }
        line_start += line.len();
    }
    secrets
}

fn secrets_in_addresses(line: &str) -> impl Iterator<Item = Range<usize>> {
    line.match_indices("://").filter_map(|(at, sign)| {
        let start = at + sign.len();
        let authority = line[start..]
            .split(|sign: char| sign.is_whitespace() || sign == '/')
            .next()?;
        let (account, _) = authority.rsplit_once('@')?;
        Some(start + account.find(':')? + 1..start + account.len())
    })
}

/// Also those of `PGPASSWORD=…` and `\setenv PGPASSWORD …`.
fn secrets_in_settings(line: &str) -> Vec<Range<usize>> {
    let lower_case = line.to_ascii_lowercase();
    let names = lower_case
        .match_indices("password=")
        .chain(lower_case.match_indices("setenv pgpassword "));
    let secret = |(at, name): (usize, &str)| {
        let start = at + name.len();
        let length = line[start..].find(|sign: char| sign.is_whitespace() || "&'\"".contains(sign));
        let plain = start..length.map_or(line.len(), |length| start + length);
        if plain.is_empty() {
            quoted_after(line, start)
        } else {
            Some(plain)
        }
    };
    names.filter_map(secret).collect()
}

/// True for the rest of MySQL's `set password for …`.
fn is_for_user(rest: &str) -> bool {
    rest.split_whitespace()
        .next()
        .is_some_and(|word| is_among(word, &["for"]))
}

/// Finds the secret of `password = '…'`, `password for … = '…'`, `password %L', '…'` and `identified by word` within a line.
fn loosely_after(text: &str, line: Range<usize>) -> Option<Range<usize>> {
    let rest = text.get(line.clone())?.trim_start();
    let start = line.end - rest.len();
    if rest.starts_with('=') || is_for_user(rest) {
        return quoted_after(text, start + rest.find('=')? + 1);
    }
    if rest.starts_with('%') {
        let last_argument = rest.rfind(", '").or_else(|| rest.rfind(",'"))?;
        return quoted_after(text, start + last_argument + 1);
    }
    let word = rest.split([' ', '\t', ';']).next()?;
    (word.starts_with(is_in_word) && !is_among(word, &["null", "expire"])).then_some(start..start + word.len())
}

/// For psql's `password :'name'`, returns the place of the value in `\set name value`.
fn value_of_variable(text: &str, at: usize) -> Option<Range<usize>> {
    let name = text[at..].trim_start().strip_prefix(':')?.trim_start_matches('\'');
    let setting = format!("\\set {} ", &name[..word_length(name)]);
    let start = text.find(&setting)? + setting.len();
    quoted_after(text, start).or_else(|| Some(start..line_end(text, start)))
}

fn line_end(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |distance| at + distance)
}

fn word_length(text: &str) -> usize {
    text.find(|sign| !is_in_word(sign)).unwrap_or(text.len())
}

fn is_in_word(sign: char) -> bool {
    sign.is_alphanumeric() || sign == '_'
}

fn is_among(word: &str, words: &[&str]) -> bool {
    words.iter().any(|other| other.eq_ignore_ascii_case(word))
}

/// Returns the place of the content of the quoted text that comes next. One that is never closed ends with its line.
pub(super) fn quoted_after(text: &str, at: usize) -> Option<Range<usize>> {
    let prefixed = text[at..].trim_start();
    let has_escapes = prefixed.starts_with(['e', 'E']);
    let literal = prefixed.strip_prefix(['e', 'E', 'n', 'N']).unwrap_or(prefixed);
    let quote = opening_quote(literal)?;
    let closing = match quote {
        "‘" => "’",
        "“" => "”",
        same => same,
    };

    let content = &literal[quote.len()..];
    let length = length_before(closing, content, has_escapes).or_else(|| content.find('\n'));
    let start = text.len() - content.len();
    Some(start..start + length.unwrap_or(content.len()))
}

fn opening_quote(literal: &str) -> Option<&str> {
    // Within the text of an `execute`, each quote is doubled.
    let is_nested = |rest: &str| rest.starts_with(|sign: char| !sign.is_whitespace() && !"';),".contains(sign));
    let length = match literal.chars().next()? {
        '\'' if literal.strip_prefix("''").is_some_and(is_nested) => 2,
        quote @ ('\'' | '"' | '‘' | '“') => quote.len_utf8(),
        '$' => {
            literal[1..]
                .find('$')
                .filter(|end| word_length(&literal[1..]) == *end)?
                + 2
        }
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
            ("create user app identified by ", "s3cret", ";"),
            ("create role app password ‘", "s3cret", "’;"),
            ("CREATE LOGIN app WITH PASSWORD = N'", "s3cret", "';"),
            ("SET PASSWORD FOR 'app'@'%' = '", "s3cret", "';"),
            ("execute format('create role %I password %L', 'app', '", "s3cret", "');"),
            (
                "\\set pw '",
                "s3cret",
                "'\ncreate role a password :'pw';\ncreate role b password :'pw';",
            ),
            (
                "database d\n  \\connect postgresql://app:",
                "s3:c@ret",
                "@db:5432/shop\n",
            ),
            ("\\c \"host=db password=", "s3cret", "\"\n"),
            ("\\c \"host=db password='", "s3 cret", "' user=app\""),
            ("\\setenv PGPASSWORD ", "s3cret", "\r\n"),
            ("-- PGPASSWORD=", "s3cret", " pg_dump https://example.org:8080/a@b"),
            ("create role app password '", "never closed", "\nservice S"),
        ] {
            let text = format!("{before}{secret}{after}");
            assert_eq!(without_passwords(&text), format!("{before}hidden{after}"));
        }
    }

    #[test]
    fn the_values_of_a_scenario_stay() {
        let text = "create role app password null;\n  title en \"The password 'x' is reset\"\n\
                    update users set password = 'x' where id = 1\nselect 1 order by 'a'\n\
                    create role other\ncreate table users (password text)\nselect 1 from users where password = 'x' order by id";
        assert_eq!(without_passwords(text), text);
    }
}
