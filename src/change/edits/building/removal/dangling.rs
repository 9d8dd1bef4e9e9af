//! Cuts what only speaks about a removed part: promises, allowances, initial rows, indexes and foreign keys. The compiler finds them, and
//! any other line that still needs the part.

use super::extent::Obstacle;
use crate::change::edits::building::uses::bytes_of;
use crate::change::edits::reading::editable::name_before_columns;
use crate::language::errors_of;
use crate::language::outline::{Block, Outline, Splice, Word, Words};

pub(super) fn without_dangling(mut text: String) -> Result<String, Obstacle> {
    while let Some(error) = errors_of(&text).into_iter().next() {
        let outline = Outline::new(&text);
        let has_error = |block: &&Block<'_>| (block.line..=block.last_line).contains(&error.line);
        let Some(declaration) = outline.blocks.iter().find(has_error) else {
            break;
        };
        let dangling = match declaration.children.iter().find(has_error) {
            Some(member) if member.is("waiting") || member.is("unless") => member,
            _ if declaration.is("promise") || declaration.is("allow") => declaration,
            Some(member) if member.is("table") || member.words.begins("create table") => {
                let table = name_before_columns(&member.words).unwrap_or_default();
                return Err(Obstacle::NeededBy(table.trim_matches('"').to_owned()));
            }
            Some(member) if declaration.is("database") => member,
            Some(member) if declaration.is("broker") => return Err(Obstacle::NeededBy(member.name().to_owned())),
            _ => return Err(Obstacle::NeededBy(declaration.name().to_owned())),
        };
        let item = without_item(&items(dangling), bytes_of(&outline, &error).start);
        text = outline.spliced(vec![item.unwrap_or_else(|| (outline.lines(dangling), String::new()))]);
    }
    Ok(text)
}

/// The places of `allow differences in`, or the changes of `alter table`. Other lines are no lists.
fn items<'b>(line: &'b Block<'b>) -> Vec<&'b [Word<'b>]> {
    let words = match &line.words[..] {
        [words @ .., last] if last.is(";") => words,
        words => words,
    };
    let list = if words.begins("alter table") {
        let is_change = |word: &Word<'_>| ["add", "drop", "alter"].iter().any(|verb| word.is(verb));
        let start = (1..words.len()).find(|index| is_change(&words[*index]));
        start.map(|start| &words[start..])
    } else {
        words.behind("allow differences in")
    };
    list.map_or_else(Vec::new, Words::items)
}

/// Takes the item at a byte out of its list, with one comma. `None` if there is no such item, or no other.
fn without_item(items: &[&[Word<'_>]], byte: usize) -> Option<Splice> {
    let index = items.iter().position(|item| item.span().contains(&byte))?;
    let item = items[index].span();
    let bytes = match items.get(index + 1) {
        Some(next) => item.start..next.span().start,
        None => items[..index].last()?.span().end..item.end,
    };
    Some((bytes, String::new()))
}
