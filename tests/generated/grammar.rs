//! Writes random texts from the rules of `grammar.txt`.
//!
//! | in the file | meaning |
//! |---|---|
//! | `# name` | begins a rule |
//! | `3 a=x b!=y\| text` | an alternative, with an optional weight and conditions; its further lines are indented by two spaces |
//! | `$name` | an alternative of this rule, chosen anew; `$number` counts up |
//! | `@name` | the value of `name`, which conditions test: set by the caller, or chosen once from its rule |
//! | `{a\|b\|}` | one of these texts |

use crate::support::random::Random;
use std::collections::BTreeMap;

pub struct Grammar {
    rules: BTreeMap<String, Vec<Alternative>>,
}

struct Alternative {
    weight: usize,
    conditions: Vec<String>,
    text: String,
}

impl Grammar {
    #[allow(dead_code, reason = "the conformance tests have a file of their own")]
    pub fn read() -> Grammar {
        Grammar::read_file("grammar.txt")
    }

    /// Reads a file of this folder at run time, so that a change of it needs no build.
    pub fn read_file(name: &str) -> Grammar {
        let path = format!("{}/tests/generated/{name}", crate::ROOT);
        let file = std::fs::read_to_string(path).expect("the grammar");
        let mut rules: BTreeMap<String, Vec<Alternative>> = BTreeMap::new();
        let mut name = "";
        for line in file.lines().filter(|line| !line.is_empty() && !line.starts_with("--")) {
            if let Some(next) = line.strip_prefix("# ") {
                name = next;
                continue;
            }
            let alternatives = rules.entry(name.to_owned()).or_default();
            match (line.strip_prefix("  "), alternatives.last_mut()) {
                (Some(more), Some(last)) => last.text.extend(["\n", more]),
                _ => alternatives.push(Alternative::read(line)),
            }
        }
        Grammar { rules }
    }
}

impl Alternative {
    fn read(line: &str) -> Alternative {
        let (head, text) = line.split_once('|').unwrap_or_else(|| panic!("no `|` in: {line}"));
        let words = || head.split_whitespace();
        Alternative {
            weight: words().find_map(|word| word.parse().ok()).unwrap_or(1),
            conditions: words().filter(|word| word.contains('=')).map(str::to_owned).collect(),
            text: text.trim().to_owned(),
        }
    }
}

/// The choices for one text.
pub struct Writer<'g> {
    grammar: &'g Grammar,
    pub random: Random,
    values: BTreeMap<String, String>,
    number: u32,
}

impl<'g> Writer<'g> {
    pub fn new(grammar: &'g Grammar, seed: u64) -> Writer<'g> {
        Writer {
            grammar,
            random: Random::new(seed),
            values: BTreeMap::new(),
            number: 0,
        }
    }

    pub fn set(&mut self, name: &str, value: &str) {
        self.values.insert(name.to_owned(), value.to_owned());
    }

    /// Returns the lines of a rule, without empty lines and double spaces.
    pub fn write(&mut self, rule: &str) -> String {
        let mut text = String::new();
        for line in self.rule(rule).lines().filter(|line| !line.trim().is_empty()) {
            let words = Vec::from_iter(line.split_whitespace()).join(" ");
            text.extend([indentation(line), words.as_str(), "\n"]);
        }
        text
    }

    fn rule(&mut self, name: &str) -> String {
        if name == "number" {
            self.number += 1;
            return self.number.to_string();
        }
        let grammar = self.grammar;
        let mut possible: Vec<&str> = Vec::new();
        for alternative in grammar.rules.get(name).unwrap_or_else(|| panic!("no rule {name}")) {
            if alternative.conditions.iter().all(|condition| self.holds(condition)) {
                possible.extend(std::iter::repeat_n(alternative.text.as_str(), alternative.weight));
            }
        }
        assert!(!possible.is_empty(), "no alternative of {name} fits {:?}", self.values);
        let chosen = self.random.pick(&possible);
        let text = self.without_braces(chosen);
        let lines: Vec<String> = text.lines().map(|line| self.without_names(line)).collect();
        lines.join("\n")
    }

    fn holds(&mut self, condition: &str) -> bool {
        let (name, value) = condition.split_once('=').expect("a condition");
        match name.strip_suffix('!') {
            Some(name) => self.value(name) != value,
            None => self.value(name) == value,
        }
    }

    fn value(&mut self, name: &str) -> String {
        if !self.values.contains_key(name) {
            let value = self.rule(name);
            self.set(name, &value);
        }
        self.values[name].clone()
    }

    /// Decides the innermost braces first.
    fn without_braces(&mut self, text: &str) -> String {
        let mut text = text.to_owned();
        while let Some(end) = text.find('}') {
            let start = text[..end].rfind('{').expect("an opening brace");
            let choices: Vec<&str> = text[start + 1..end].split('|').collect();
            let chosen = self.random.pick(&choices).to_owned();
            text.replace_range(start..=end, &chosen);
        }
        text
    }

    /// A text of several lines gets the indentation of the line in which its name stands.
    fn without_names(&mut self, line: &str) -> String {
        let (mut text, mut rest) = (String::new(), line);
        while let Some(start) = rest.find(['$', '@']) {
            let after = &rest[start + 1..];
            let end = after.find(|letter: char| !letter.is_ascii_lowercase() && letter != '-');
            let (name, later) = after.split_at(end.unwrap_or(after.len()));
            let written = match rest[start..].starts_with('$') {
                true => self.rule(name),
                false => self.value(name),
            };
            text.push_str(&rest[..start]);
            text.push_str(&written.replace('\n', &format!("\n{}", indentation(line))));
            rest = later;
        }
        text + rest
    }
}

pub fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start().len()]
}
