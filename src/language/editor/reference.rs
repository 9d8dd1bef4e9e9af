//! Help on one word, from the reference of the language.

use crate::language::{Class, GRAMMAR, highlight};

/// Words whose lines declare the name after them.
const DECLARATIONS: [&str; 9] = [
    "broker", "database", "handle", "memory", "outside", "queue", "service", "table", "topic",
];

/// Explains the word at a byte offset of a text in one line of Markdown: a keyword by the reference, a name by its declaration.
pub fn explain(text: &str, caret: usize) -> Option<String> {
    let start = text.get(..caret)?.rfind('\n').map_or(0, |end| end + 1);
    let line = text[start..].lines().next()?;
    let column = caret - start;
    let mut words = highlight(line).into_iter();
    let (range, class) = words.find(|(range, _)| range.start <= column && column <= range.end)?;
    let word = &line[range.clone()];
    match class {
        // In SQL the other words of the language are names.
        Class::Keyword if is_in_sql(&line[..range.end]) && !word.eq_ignore_ascii_case("within") => {
            let rules = GRAMMAR.split_once("\nsql  ")?.1.split_once("\nfault  ")?.0;
            rule(rules, &word.to_ascii_lowercase())
        }
        Class::Keyword => {
            let word = word.to_ascii_lowercase();
            entry(&word, &line[range.start..]).or_else(|| rule(GRAMMAR, &word))
        }
        Class::Name => declaration(text, word).map(|line| format!("{word}: `{line}`")),
        Class::Text | Class::Number | Class::Comment => None,
    }
}

/// True if the line up to a word is a statement of SQL, or one of its clauses.
fn is_in_sql(start: &str) -> bool {
    let start = start.to_ascii_lowercase();
    let is_clause = ["from ", "where ", "set ", "and ", "or ", "order by "]
        .iter()
        .any(|clause| start.trim_start().starts_with(clause));
    is_clause
        || start
            .split(' ')
            .any(|word| ["select", "insert", "update", "delete"].contains(&word))
}

/// The entry of the section on words. Some words have several: the one that has most in common with the line explains it.
fn entry(word: &str, line: &str) -> Option<String> {
    let (_, section) = GRAMMAR.split_once("\n## Words\n")?;
    let entries = section.split("\n- `").skip(1);
    let fits = |entry: &str| {
        let keys = entry.split_once("`: ").map_or(entry, |(keys, _)| keys);
        let mut parts = keys.split([' ', '`', ',', '-']);
        let begins = parts.next() == Some(word);
        let common = parts
            .clone()
            .zip(line.split(' ').skip(1))
            .take_while(|(part, written)| part == written)
            .count();
        match begins {
            true => 2 + common,
            // `update` in the example of `keep` is not explained there.
            false => usize::from(parts.any(|part| part == word) && !GRAMMAR.contains(&format!("\n{word} "))),
        }
    };
    let mut best = (0, "");
    for entry in entries {
        let points = fits(entry);
        if points > best.0 {
            best = (points, entry);
        }
    }
    // An entry ends at an empty line; within it a line break is a space.
    let entry = best.1.split("\n\n").next().filter(|_| best.0 > 0)?;
    let words: Vec<&str> = entry.split_whitespace().collect();
    Some(format!("`{}", words.join(" ")))
}

/// The rule of the grammar that has the word: SQL is explained by its syntax.
fn rule(rules: &str, word: &str) -> Option<String> {
    let has_word = |rule: &&str| {
        let mut quoted = rule.split('"').skip(1).step_by(2);
        quoted.any(|words| words.split(' ').any(|own| own == word))
    };
    let rules = rules
        .lines()
        .filter(|line| line.contains(" = ") || line.starts_with("   "));
    let rule = rules.filter(has_word).min_by_key(|rule| !rule.starts_with(word))?;
    let rule = rule.split_once("= ").map_or(rule, |(_, rule)| rule);
    Some(format!("`{}`", rule.replace('"', "").trim_matches([' ', '|'])))
}

fn declaration<'t>(text: &'t str, name: &str) -> Option<&'t str> {
    let declares = |line: &&str| {
        let mut words = line.split([' ', '(']);
        let (first, second) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
        DECLARATIONS.contains(&first) && second == name
            || first == name && second == "="
            || line.strip_suffix(name).is_some_and(|before| before.ends_with(" as "))
    };
    text.lines().map(str::trim).find(declares)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::language::keywords;

    /// The help on `word` in a line.
    fn help(line: &str, word: &str) -> String {
        explain(line, line.find(word).expect("the word")).unwrap_or_default()
    }

    #[test]
    fn every_keyword_is_explained() {
        let missing = keywords::all()
            .iter()
            .filter(|word| entry(word, word).or_else(|| rule(GRAMMAR, word)).is_none());
        assert_eq!(missing.collect::<Vec<_>>(), [&""; 0]);
    }

    #[test]
    fn a_keyword_is_explained_by_its_entry_with_an_example() {
        assert!(help("  queue q lease 30s", "lease").starts_with("`lease 30s`: queue rule: the visibility timeout"));
        assert!(help("    keep every 5s extend m", "keep").starts_with("`keep every 20s update …`"));
        assert!(help("    update t set a = 1", "update").starts_with("`update TABLE set"));
        assert_eq!(help("      where not done", "done"), "");
    }

    #[test]
    fn a_name_is_explained_by_its_declaration() {
        let text = "broker b\n  queue q lease 30s\nservice S\n  receive q as m\n    ack m\n";
        let at = |word: &str| explain(text, text.rfind(word).expect("the word"));
        assert_eq!(at("q as"), Some("q: `queue q lease 30s`".to_owned()));
        assert_eq!(at("m\n"), Some("m: `receive q as m`".to_owned()));
        assert_eq!(at("30s"), None);
    }
}
