//! Reads `o.id` as `id` in SQL that has only one table, so that a condition has the same words in every statement.

use super::{Block, Outline, Word, Words};
use crate::base::sorting::SharedSort;
use std::ops::Range;

const VERBS: [&str; 4] = ["select", "insert", "update", "delete"];

impl<'t> Outline<'t> {
    /// An outline whose words and code lack these qualifiers. The text keeps them.
    pub(crate) fn without_qualifiers(text: &'t str) -> Outline<'t> {
        let mut outline = Outline::new(text);
        for service in outline.blocks.iter_mut().filter(|block| block.is("service")) {
            remove_qualifiers(service, &mut outline.qualifiers);
        }
        outline
    }

    pub(super) fn unqualified(&self, span: Range<usize>) -> String {
        let first = self
            .qualifiers
            .partition_point(|qualifier| qualifier.start < span.start);
        let (mut code, mut next) = (String::new(), span.start);
        for qualifier in self.qualifiers[first..]
            .iter()
            .take_while(|qualifier| qualifier.end <= span.end)
        {
            code.push_str(&self.text[next..qualifier.start]);
            next = qualifier.end;
        }
        code + &self.text[next..span.end]
    }
}

fn remove_qualifiers(block: &mut Block<'_>, removed: &mut Vec<Range<usize>>) {
    let mut found = qualifiers(&block.words);
    found.sort_shared_by_key(|qualifier| qualifier.start);
    block
        .words
        .retain(|word| !found.iter().any(|qualifier| qualifier.contains(&word.at)));
    removed.extend(found);

    for child in &mut block.children {
        remove_qualifiers(child, removed);
    }
}

/// Each statement in parentheses has its own table. A qualifier that names an outer table is needed there, and stays.
fn qualifiers(mut rest: &[Word<'_>]) -> Vec<Range<usize>> {
    let (mut found, mut outer) = (Vec::new(), Vec::new());
    while let [word, later @ ..] = rest {
        outer.push(*word);
        let opens_statement = word.is("(") && later.first().is_some_and(is_verb);
        if opens_statement && let Some(inner) = rest.inside() {
            found.extend(qualifiers(inner));
            rest = &later[inner.len()..];
        } else {
            rest = later;
        }
    }

    let Some(start) = outer.iter().position(is_verb) else {
        return found;
    };
    let statement = &outer[start..];
    let Some(names) = names_of_only_table(statement) else {
        return found;
    };
    for words in statement.windows(3) {
        let is_variable_or_table = [":", ".", "from", "update", "in"]
            .iter()
            .any(|before| words[0].is(before));
        if !is_variable_or_table && words[2].is(".") && names.iter().any(|name| words[1].is(name.text)) {
            found.push(words[1..].span());
        }
    }
    found
}

fn is_verb(word: &Word<'_>) -> bool {
    VERBS.iter().any(|verb| word.is(verb))
}

/// The words between the verb or `from` and the next clause: a table and its alias. `None` if there are more tables.
fn names_of_only_table<'w, 't>(statement: &'w [Word<'t>]) -> Option<&'w [Word<'t>]> {
    let from = statement
        .windows(2)
        .position(|pair| pair[1].is("from") && !pair[0].is("distinct") && !pair[0].is("epoch"));
    let tables = match from {
        None if statement.begins("update") => &statement[1..],
        Some(before) if statement.begins("select") || statement.begins("delete") => &statement[before + 2..],
        _ => return None,
    };

    const CLAUSES: [&str; 7] = ["set", "where", "order", "limit", "fetch", "for", "returning"];
    let names = tables
        .split(|word| CLAUSES.iter().any(|clause| word.is(clause)))
        .next()?;
    let has_more = [",", "(", "join", "using"].iter().any(|word| names.has(word));
    (!has_more).then_some(names)
}
