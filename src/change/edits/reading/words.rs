//! Finds the lines and words that an edit changes. What a program does is for `facts` to say.

use crate::language::is_uuid_function;
use crate::language::outline::Splice;
use crate::language::outline::{Block, Body, Statement, Word, Words, main_part};

/// Words that begin a line with a block, or with one statement in its place.
const WITH_BLOCK: [&str; 13] = [
    "if", "else", "on", "for", "try", "repeat", "at", "every", "start", "stop", "receive", "follow", "handle",
];

const VERBS: [&str; 18] = [
    "ack", "nack", "extend", "done", "fail", "return", "break", "continue", "publish", "call", "sleep", "with",
    "select", "insert", "update", "delete", "commit", "rollback",
];

/// The statement of a line; of a `with`, the part that does its work.
pub fn action<'b>(block: &'b Block<'b>) -> &'b [Word<'b>] {
    main_part(whole_action(block))
}

/// The statement of a line without label and variable, also behind `if known` or a trigger. Empty for the head of a block.
pub fn whole_action<'b>(block: &'b Block<'b>) -> &'b [Word<'b>] {
    let words = block.words.request();
    if !words
        .first()
        .is_some_and(|first| WITH_BLOCK.iter().any(|word| first.is(word)))
    {
        return words;
    }
    if !block.children.is_empty() {
        return &[];
    }
    let mut depth = 0;
    let start = (1..words.len()).find(|index| {
        let before = &words[index - 1];
        depth += i32::from(before.is("(")) - i32::from(before.is(")"));
        depth == 0 && !before.is(".") && VERBS.iter().any(|verb| words[*index].is(verb))
    });
    start.map_or(&[][..], |start| &words[start..])
}

/// True if the line's statement begins with one of these words.
pub fn does(block: &Block<'_>, verbs: &[&str]) -> bool {
    let words = action(block);
    verbs.iter().any(|verb| words.begins(verb))
}

/// True if it ends the pass or the handler without an error.
pub fn exits(block: &Block<'_>) -> bool {
    does(block, &["done", "return"])
}

/// True if an `on` line names the error `refused`.
pub fn catches_refusal(handler: &Block<'_>) -> bool {
    handler.words.has("refused")
}

/// True if it ends the pass, in whatever way.
pub fn leaves_pass(block: &Block<'_>) -> bool {
    exits(block) || does(block, &["fail"]) || block.is("exit")
}

/// True for a branch on data that leaves the pass or its loop. The handler of another error belongs to its statement, and moves with it.
pub fn ends_pass(block: &Block<'_>) -> bool {
    let is_branch = block.is("if") || block.is("else") || block.words.begins("on duplicate");
    let leaves = |line: &&Block<'_>| leaves_pass(line) || does(line, &["break", "continue"]);
    is_branch && block.descendants().iter().any(leaves)
}

/// True if the statement shares its line with an `if`, an `on` or a trigger.
pub fn is_inline(block: &Block<'_>) -> bool {
    whole_action(block).len() < block.words.request().len()
}

/// The variable that takes the result.
pub fn variable<'b>(block: &Block<'b>) -> Option<&'b str> {
    match &block.words[..block.words.len() - block.words.request().len()] {
        [.., name, sign] if sign.is("=") => Some(name.text),
        _ => None,
    }
}

/// The expression of a variable that one of these lines assigns, and no other. Any other value is returned as it is.
pub(crate) fn resolved<'w>(value: &'w [Word<'w>], lines: &[&'w Block<'w>]) -> &'w [Word<'w>] {
    let name = match value {
        [name] => name,
        [colon, name] if colon.is(":") => name,
        _ => return value,
    };
    match Vec::from_iter(lines.iter().filter(|line| variable(line) == Some(name.text)))[..] {
        [assignment] => assignment.words.request(),
        _ => value,
    }
}

/// The first call that gives a new id each time, with its arguments.
pub(crate) fn id_generator<'w>(words: &'w [Word<'w>]) -> Option<&'w [Word<'w>]> {
    let start = words
        .windows(2)
        .position(|pair| pair[1].is("(") && (pair[0].is("fresh") || is_uuid_function(pair[0].text)))?;
    let call = &words[start..];
    call.get(..call.inside()?.len() + 3)
}

/// The table that a statement changes, the first one that it reads, or the one that a trigger follows.
pub fn table<'w>(words: &[Word<'w>]) -> Option<&'w str> {
    match words.first()? {
        verb if verb.is("update") || verb.is("follow") => name(&words[1..]),
        verb if verb.is("insert") => name(words.get(2..)?),
        verb if verb.is("select") || verb.is("delete") => name(words.behind("from")?),
        _ => None,
    }
}

pub fn is_about(words: &[Word<'_>], name: &str) -> bool {
    table(words).is_some_and(|table| table.eq_ignore_ascii_case(name))
}

/// The name at the start of these words, without its owner: `orders` of `shop.orders`.
pub fn name<'w>(words: &[Word<'w>]) -> Option<&'w str> {
    match words {
        [_, dot, name, ..] if dot.is(".") => Some(name.name()),
        _ => Some(words.first()?.name()),
    }
}

pub fn mentions(words: &[Word<'_>], name: &str) -> bool {
    let name = name.trim_matches('"');
    words.iter().any(|word| word.name().eq_ignore_ascii_case(name))
}

/// The blocks of statements within a trigger, outer ones first.
pub fn bodies_of<'d>(bodies: &'d [Body<'d>], trigger: &Block<'_>) -> &'d [Body<'d>] {
    let start = bodies.partition_point(|body| body.trigger.line < trigger.line);
    let end = bodies.partition_point(|body| body.trigger.line <= trigger.line);
    &bodies[start..end]
}

pub fn statements<'d>(bodies: &'d [Body<'d>]) -> impl Iterator<Item = &'d Statement<'d>> {
    bodies.iter().flat_map(|body| &body.statements)
}

/// The statement that begins with this line, and the block that it stands in.
pub fn located<'d>(bodies: &'d [Body<'d>], block: &Block<'_>) -> Option<(&'d Body<'d>, &'d Statement<'d>)> {
    let begins_there = |statement: &&Statement<'_>| statement.block.line == block.line;
    let mut bodies = bodies.iter();
    bodies.find_map(|body| Some((body, body.statements.iter().find(begins_there)?)))
}

/// All lines of a statement, with those of its `on` and `else` blocks.
pub fn lines_of<'d>(statement: &Statement<'d>) -> impl Iterator<Item = &'d Block<'d>> + use<'d> {
    let blocks = std::iter::once(statement.block).chain(statement.handlers);
    blocks.flat_map(Block::descendants)
}

/// The `handle` of the same service that a line runs, and the arguments.
pub fn inlined<'b>(service: &'b Block<'b>, block: &'b Block<'b>) -> Option<(&'b Block<'b>, Vec<&'b [Word<'b>]>)> {
    let words = block.words.request();
    if does(block, &VERBS) || !block.children.is_empty() {
        return None;
    }

    // A call ends its line. Before it may stand a condition or a trigger.
    let open = opening_of_last(words)?;
    let (name, before) = words[..open].split_last()?;
    let has_head = WITH_BLOCK.iter().any(|word| before.begins(word));
    let is_declaration = before.len() == 1 && block.is("handle");
    if is_declaration || !before.is_empty() && !has_head {
        return None;
    }

    let handle = service
        .children
        .iter()
        .find(|child| child.is("handle") && child.name() == name.text)?;
    Some((handle, words[open..].inside()?.items()))
}

/// The index of the parenthesis that the last word closes.
fn opening_of_last(words: &[Word<'_>]) -> Option<usize> {
    let mut depth = 0;
    let open = words.iter().rposition(|word| {
        depth += i32::from(word.is(")")) - i32::from(word.is("("));
        depth == 0 && !word.is(";")
    })?;
    words[open].is("(").then_some(open)
}

/// The deeper lines that continue the head of a promise: `for each …`.
pub fn continuation<'b>(promise: &'b Block<'b>) -> impl Iterator<Item = &'b Block<'b>> {
    let is_sentence = |block: &Block<'_>| promise.sentences().any(|sentence| sentence.line == block.line);
    let children = promise.children.iter();
    children.take_while(move |block| !block.is("waiting") && !block.is("unless") && !is_sentence(block))
}

/// The words of a promise before `for each`, and from there on.
pub fn head_of<'d>(promise: &'d Block<'d>) -> (Vec<Word<'d>>, Vec<Word<'d>>) {
    let continued = continuation(promise).flat_map(Block::descendants);
    let blocks = std::iter::once(promise).chain(continued);
    let mut effect: Vec<Word<'d>> = blocks.flat_map(|block| block.words.iter().copied()).collect();
    let rest = effect.split_off(effect.locate("for each").map_or(effect.len(), |found| found.start));
    (effect, rest)
}

/// The words of `set` up to the next clause.
pub(crate) fn assignments<'w>(words: &'w [Word<'w>]) -> &'w [Word<'w>] {
    let mut depth = 0;
    let end = words.iter().position(|word| {
        depth += i32::from(word.is("(")) - i32::from(word.is(")"));
        depth < 0 || depth == 0 && ["where", "from", "returning", ";"].iter().any(|end| word.is(end))
    });
    &words[..end.unwrap_or(words.len())]
}

/// The words behind the `where` of the first select from this table in a line.
pub fn lookup_condition<'w>(words: &'w [Word<'w>], table: &str) -> Option<&'w [Word<'w>]> {
    let mut sources = (0..words.len()).filter_map(|start| words[start..].split_first());
    let (_, rest) = sources
        .find(|(word, rest)| word.is("from") && name(rest).is_some_and(|name| name.eq_ignore_ascii_case(table)))?;
    // Only the table stands before it, with its schema and its alias.
    let end = if rest.get(1)?.is(".") { 5 } else { 3 };
    let clause = rest.locate("where").filter(|clause| clause.start <= end)?;
    Some(&rest[clause.end..])
}

/// True if a line is this block, or stands in it.
pub fn encloses(block: &Block<'_>, line: &Block<'_>) -> bool {
    (block.line..=block.last_line).contains(&line.line)
}

/// The `on` with its classes, and the statement in the same line.
pub fn split_handler<'b>(handler: &'b Block<'b>) -> Option<(&'b [Word<'b>], &'b [Word<'b>])> {
    let commas = handler.words.iter().skip(2).step_by(2).take_while(|word| word.is(","));
    handler.words.split_at_checked(2 + 2 * commas.count())
}

/// Adds an item to the first parentheses of these words.
pub fn with_last_item(words: &[Word<'_>], item: &str) -> Option<Splice> {
    let items = words.inside()?;
    let close = words.get(words.locate("(")?.end + items.len())?.at;
    let comma = if items.is_empty() { "" } else { ", " };
    Some((close..close, format!("{comma}{item}")))
}
