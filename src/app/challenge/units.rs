//! The lines of service bodies that can be moved: a statement with its deeper lines and its `on` handlers is one unit, and goes up
//! or down within its block.

use crate::language::outline::{Body, Outline, Statement, Words};
use std::ops::Range;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MovableStatement {
    pub line: u32,
    /// That line without indentation and comment.
    pub text: String,
    /// There is another unit above and below it in its block.
    pub up: bool,
    pub down: bool,
    /// From 1.
    lines: Range<u32>,
}

/// The statements of all service bodies, block by block.
pub fn units(text: &str) -> Vec<MovableStatement> {
    let outline = Outline::new(text);
    let unit = |body: &Body<'_>, index: usize| {
        let Statement { block, handlers, .. } = body.statements[index];
        let first_line = block.words.partition_point(|word| word.line == block.line);
        MovableStatement {
            line: block.line,
            text: text[block.words[..first_line].span()].to_owned(),
            up: index > 0,
            down: index + 1 < body.statements.len(),
            lines: block.line..handlers.last().unwrap_or(block).last_line + 1,
        }
    };
    let mut units = Vec::new();
    for body in outline.bodies() {
        units.extend((0..body.statements.len()).map(|index| unit(&body, index)));
    }
    units
}

/// The innermost unit that a line (from 1) belongs to.
pub fn unit_at(text: &str, line: u32) -> Option<MovableStatement> {
    let around = units(text).into_iter().filter(|unit| unit.lines.contains(&line));
    around.min_by_key(|unit| unit.lines.len())
}

/// The text with the unit that begins on `line` one place further up or down in its block, and the line it begins on then.
pub fn moved(text: &str, line: u32, up: bool) -> Option<(String, u32)> {
    let outline = Outline::new(text);
    let bodies = outline.bodies();
    let mut pairs = bodies.iter().flat_map(|body| body.statements.windows(2));
    let [first, second] = pairs.find(|pair| pair[usize::from(up)].block.line == line)? else {
        return None;
    };
    let swapped = [(first, second), (second, first)];
    let swapped = swapped.map(|(place, unit)| (place.lines.clone(), outline.whole(&unit.lines)));
    let last_line = |unit: &Statement<'_>| unit.handlers.last().unwrap_or(unit.block).last_line;
    let start = match up {
        true => first.block.line,
        false => first.block.line + last_line(second) - last_line(first),
    };
    Some((outline.spliced(swapped.into()), start))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "scenario x\n\nservice A on d\n  memory n = 0\n  every 10s\n    begin\n    insert into t (a) values (1)\n    on duplicate\n      rollback\n      done\n\
                        \x20   update t set a = 2\n      where a = 1\n    -- why\n    if n\n      commit\n    else\n      rollback\n\n  handle h()\n    done\n\npromise no d.t\n  waiting in d.t\n";

    fn named(text: &str) -> Vec<(u32, String, bool, bool)> {
        units(text)
            .into_iter()
            .map(|unit| (unit.line, unit.text, unit.up, unit.down))
            .collect()
    }

    #[test]
    fn a_unit_is_a_statement_with_its_deeper_lines_and_handlers() {
        let expected = [
            (6, "begin", false, true),
            (7, "insert into t (a) values (1)", true, true),
            (11, "update t set a = 2", true, true),
            (14, "if n", true, false),
            (9, "rollback", false, true),
            (10, "done", true, false),
            (15, "commit", false, false),
            (17, "rollback", false, false),
            (20, "done", false, false),
        ];
        let expected = expected.map(|(line, text, up, down)| (line, text.to_owned(), up, down));
        assert_eq!(named(TEXT), expected);
    }

    #[test]
    fn a_unit_moves_past_its_neighbour_as_a_whole() {
        let (up, line) = moved(TEXT, 11, true).expect("it has one above");
        let expected = "    begin\n    update t set a = 2\n      where a = 1\n    insert into t (a) values (1)\n    on duplicate\n      rollback\n      done\n    -- why\n";
        assert!(up.contains(expected), "{up}");
        assert_eq!(line, 7);
        assert_eq!(moved(&up, 7, false), Some((TEXT.to_owned(), 11)));
        let (down, line) = moved(TEXT, 11, false).expect("it has one below");
        assert!(
            down.contains("    else\n      rollback\n    -- why\n    update t set a = 2\n      where a = 1\n"),
            "{down}"
        );
        assert_eq!(line, 16);
    }

    #[test]
    fn a_line_belongs_to_the_innermost_unit_around_it() {
        let at = |line| unit_at(TEXT, line).map(|unit| unit.line);
        assert_eq!(
            [at(8), at(9), at(12), at(16), at(17)],
            [Some(7), Some(9), Some(11), Some(14), Some(17)]
        );
        assert_eq!([at(0), at(3), at(5), at(18), at(99)], [None; 5]);
    }

    #[test]
    fn a_unit_does_not_move_out_of_its_block() {
        assert_eq!(moved(TEXT, 6, true), None);
        assert_eq!(moved(TEXT, 14, false), None);
        assert_eq!(moved(TEXT, 8, true), None);
        assert_eq!(moved(TEXT, 99, true), None);
    }

    #[test]
    fn a_missing_line_break_at_the_end_is_added() {
        let text = "service A\n  every 1s\n    a\n    b";
        assert_eq!(
            moved(text, 4, true),
            Some(("service A\n  every 1s\n    b\n    a\n".to_owned(), 3))
        );
    }
}
