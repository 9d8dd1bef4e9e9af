//! Indentation that follows the language while one types: a line goes to the column that its first word asks for.

use super::typing::{LEVEL, TextChange, indentation, line_end, line_start};
use crate::language::{self, FAULT_LINE_WORDS};
use std::ops::Range;

const DECLARATIONS: &str = "scenario database broker outside service promise expect";

/// The lines directly below each declaration.
const MEMBERS: [(&str, &str); 5] = [
    ("scenario", "title about until variants system pattern report"),
    ("database", "table"),
    ("broker", "queue topic"),
    ("service", "at every start stop handle receive follow memory client"),
    (
        "promise",
        "waiting unless healthy lost duplicate phantom stuck blocked growth",
    ),
];

/// Beginnings of a line that continues its statement.
const CLAUSES: &str =
    "from,where,set,values,and,or,order by,limit,returning,join,left join,inner join,on conflict,for update,matching";

fn is_clause(line: &str) -> bool {
    let line = line.trim().to_ascii_lowercase();
    let goes_on =
        |rest: &str| rest.is_empty() || rest.starts_with(' ') && !rest.starts_with(" =") && !rest.starts_with(" in ");
    CLAUSES
        .split(',')
        .any(|clause| line.strip_prefix(clause).is_some_and(goes_on))
}

/// The first line of the statement that a line below these would continue.
fn statement<'t>(above: &[&'t str]) -> Option<&'t str> {
    let mut open = 0;
    let begins = |line: &&str| {
        open += open_parentheses(line);
        open >= 0 && !is_clause(line)
    };
    above.iter().copied().find(begins)
}

fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|own| own.eq_ignore_ascii_case(word))
}

fn first_word(line: &str) -> &str {
    line.split_whitespace().next().unwrap_or_default()
}

fn open_parentheses(line: &str) -> isize {
    let code = line.split("--").next().unwrap_or_default().split('\'').step_by(2);
    code.map(|part| part.matches('(').count().cast_signed() - part.matches(')').count().cast_signed())
        .sum()
}

/// The lines with code, from the last one up to their declaration.
fn section(before: &str) -> Vec<&str> {
    let is_code = |line: &&str| !line.trim().is_empty() && !line.trim_start().starts_with("--");
    let mut lines = Vec::from_iter(before.lines().rev().filter(is_code));
    let declares = |line: &&str| indentation(line) == 0 && is_among(first_word(line), DECLARATIONS);
    lines.truncate(lines.iter().position(declares).map_or(lines.len(), |at| at + 1));
    lines
}

/// The column that a line must have, if its first word decides that. `above` is its [`section`].
fn column(above: &[&str], line: &str) -> Option<usize> {
    let mut words = line.split_whitespace();
    let (first, second) = (words.next()?, words.next().unwrap_or_default());
    let continues = above.first().is_some_and(|last| last.trim_end().ends_with(','));
    if continues || above.iter().map(|line| open_parentheses(line)).sum::<isize>() > 0 {
        return None;
    }
    if is_clause(line) {
        return statement(above).map(|first| indentation(first) + LEVEL.len());
    }
    if second.starts_with(['=', '(', ':']) {
        return None;
    }
    if first == "else" {
        // Each line that is less deep than all below it is a block around this place.
        let mut limit = indentation(line) + 1;
        let is_its_if = |own: &&&str| {
            let is_around = indentation(own) < limit;
            limit = limit.min(indentation(own));
            is_around && (first_word(own) == "if" || own.trim_start().starts_with("else if"))
        };
        return above.iter().find(is_its_if).map(|own| indentation(own));
    }
    // `stop Worker` is a fault, and `stop` alone a trigger.
    let is_fault = FAULT_LINE_WORDS.contains(&first)
        && (first != "stop" || second.starts_with(char::is_uppercase) || is_among(second, "before during after"));
    if is_fault || is_among(first, DECLARATIONS) {
        return Some(0);
    }
    let (head, members) = above.split_last()?;
    let (_, own) = MEMBERS.iter().find(|(word, _)| *word == first_word(head))?;
    let member = members.iter().rfind(|line| is_among(first_word(line), own));
    is_among(first, own).then(|| member.map_or(LEVEL.len(), |line| indentation(line)))
}

/// Moves the line of the caret to its column when its second word begins. Before that, the first could be a variable.
pub fn aligned(text: &str, caret: usize) -> Option<TextChange> {
    let start = line_start(text, caret);
    let line = &text[start..caret];
    let (_, second) = line.trim_start().split_once(' ')?;
    if second.chars().count() != 1 || second == " " || caret != line_end(text, caret) {
        return None;
    }
    // A `stop` with a small letter behind it can still become either.
    let wanted = column(&section(&text[..start]), line)
        .filter(|_| first_word(line) != "stop" || second.starts_with(char::is_uppercase));
    let wanted = wanted.filter(|wanted| *wanted != indentation(line))?;
    let caret = caret + wanted - indentation(line);
    Some(TextChange {
        range: start..start + indentation(line),
        text: " ".repeat(wanted),
        selection: caret..caret,
    })
}

/// A line break. The line that it ends goes to its column, and the new one begins where the next statement would.
pub fn new_line(text: &str, selection: Range<usize>) -> TextChange {
    let start = line_start(text, selection.start);
    let (typed, above) = (&text[start..selection.start], section(&text[..start]));
    let ends_line = text[selection.end..line_end(text, selection.end)].trim().is_empty();
    let own = column(&above, typed)
        .filter(|_| ends_line)
        .unwrap_or(indentation(typed));
    let line = match typed.trim_start() {
        "" => String::new(),
        code => format!("{}{code}", " ".repeat(own)),
    };
    let before = format!("{}{line}", &text[..start]);
    let first = statement(&section(&before)).map_or(own, indentation);
    let next = match open_parentheses(&line) {
        _ if !ends_line => own,
        1.. => own + LEVEL.len(),
        _ if language::opens_block(&before, before.len()) => first + LEVEL.len(),
        ..0 => first,
        0 if is_clause(&line) => first,
        0 if is_among(first_word(&line), "done fail break return") => {
            let parent = above.iter().map(|line| indentation(line)).find(|parent| *parent < own);
            parent.unwrap_or(own)
        }
        0 => own,
    };
    let (from, line) = if line == typed {
        (selection.start, "")
    } else {
        (start, &*line)
    };
    let text = format!("{line}\n{}", " ".repeat(next));
    let caret = from + text.len();
    TextChange {
        range: from..selection.end,
        text,
        selection: caret..caret,
    }
}

/// Backspace within the indentation goes back to the level before.
pub fn outdented(text: &str, selection: Range<usize>) -> Option<TextChange> {
    let start = line_start(text, selection.start);
    let spaces = selection.start - start;
    if !selection.is_empty() || spaces == 0 || indentation(&text[start..selection.start]) < spaces {
        return None;
    }
    let caret = start + (spaces - 1) / LEVEL.len() * LEVEL.len();
    Some(TextChange {
        range: caret..selection.start,
        text: String::new(),
        selection: caret..caret,
    })
}
