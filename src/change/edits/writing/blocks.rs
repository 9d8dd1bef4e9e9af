//! Writes blocks of statements.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::whole_action;
use crate::language::outline::{Block, Splice, Statement, Word, WordKind, Words};

/// The lines of these statements, one level deeper than the first one is now, without its own indentation.
pub fn indented(editable: &Editable<'_>, statements: &[Statement<'_>]) -> Option<String> {
    let (first, last) = (statements.first()?, statements.last()?);
    let indentation = &editable.text[first.lines.start..first.block.words.span().start];
    let lines = editable.text[first.lines.start..last.lines.end].lines();
    let lines = lines.map(|line| format!("  {}", line.strip_prefix(indentation).unwrap_or(line)));
    Some(lines.collect::<Vec<_>>().join("\n"))
}

pub fn replaced(editable: &Editable<'_>, statements: &[Statement<'_>], lines: &str) -> Option<Splice> {
    let range = statements.first()?.lines.start..statements.last()?.lines.end;
    Some((range.clone(), editable.new_lines(range.start, range.start, lines).1))
}

/// Gives a line such as `if known done` a block with these lines, in place of its statement.
pub fn with_block(editable: &Editable<'_>, line: &Block<'_>, lines: &str) -> Splice {
    let head = &line.words[..line.words.len() - whole_action(line).len()];
    let block = format!("{}\n  {}", editable.code(head), lines.replace('\n', "\n  "));
    let place = editable.lines(line);
    (place.clone(), editable.new_lines(place.start, place.start, &block).1)
}

/// An expression as SQL has it: variables get a colon.
pub fn in_sql(value: &[Word<'_>]) -> String {
    let mut sql = String::new();
    for (index, word) in value.iter().enumerate() {
        let before = index.checked_sub(1).map(|before| &value[before]);
        if before.is_some_and(|before| before.span().end < word.at) {
            sql.push(' ');
        }
        let keywords = ["true", "false", "null", "and", "or", "not", "is", "in", "interval"];
        let is_name = word.kind == WordKind::Name && !keywords.iter().any(|keyword| word.is(keyword));
        let is_part = before.is_some_and(|before| [".", ":", "::"].iter().any(|sign| before.is(sign)));
        if is_name && !is_part && !value[index + 1..].begins("(") {
            sql.push(':');
        }
        sql.push_str(word.text);
    }
    sql
}

#[cfg(test)]
mod tests {
    use super::in_sql;
    use crate::language::outline::Outline;

    #[test]
    fn variables_get_a_colon() {
        let cases = [
            ("'evt-' || id", "'evt-' || :id"),
            ("m.id", ":m.id"),
            ("split_part(m.body, ' ', 2)::int", "split_part(:m.body, ' ', 2)::int"),
            ("'it''s me'", "'it''s me'"),
            ("12", "12"),
            ("true", "true"),
        ];
        for (value, sql) in cases {
            assert_eq!(in_sql(&Outline::new(value).blocks[0].words), sql);
        }
    }
}
