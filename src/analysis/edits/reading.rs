//! Finds the lines and words that an edit changes. What a program does is for `facts` to say.

use super::table::editable::{Editable, is_on};
use crate::language::is_uuid_function;
use crate::language::outline::{Block, Body, Outline, Statement, StatementKind, Word, Words, main_part};
use crate::model::program::{Request, Service};

/// Words that begin a line with a block, or with one statement in its place.
const WITH_BLOCK: [&str; 13] = [
    "if", "else", "on", "for", "try", "repeat", "at", "every", "start", "stop", "receive", "follow", "handle",
];

const VERBS: [&str; 18] = [
    "ack", "nack", "extend", "done", "fail", "return", "break", "continue", "publish", "call", "sleep", "with",
    "select", "insert", "update", "delete", "commit", "rollback",
];

/// Length of a chain of calls that is followed.
const CALLERS_MAX: usize = 8;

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

pub fn writes(block: &Block<'_>) -> bool {
    does(block, &["insert", "update", "delete"])
}

/// True for a message, and for a call of an outside party or another service.
pub fn sends(block: &Block<'_>) -> bool {
    does(block, &["publish", "call"])
}

/// True if it ends the pass or the handler without an error.
pub fn exits(block: &Block<'_>) -> bool {
    does(block, &["done", "return"])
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
pub(super) fn resolved<'w>(value: &'w [Word<'w>], lines: &[&'w Block<'w>]) -> &'w [Word<'w>] {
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
pub(super) fn id_generator<'w>(words: &'w [Word<'w>]) -> Option<&'w [Word<'w>]> {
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
        [_, dot, name, ..] if dot.is(".") => Some(name.text.trim_matches('"')),
        _ => Some(words.first()?.text.trim_matches('"')),
    }
}

pub fn mentions(words: &[Word<'_>], name: &str) -> bool {
    let mut texts = words.iter().map(|word| word.text.trim_matches('"'));
    texts.any(|text| text.eq_ignore_ascii_case(name))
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
    let is_it = |statement: &&Statement<'_>| statement.block.line == block.line;
    let mut bodies = bodies.iter();
    bodies.find_map(|body| Some((body, body.statements.iter().find(is_it)?)))
}

/// All lines of a statement, with those of its `on` and `else` blocks.
pub fn lines_of<'d>(statement: &Statement<'d>) -> impl Iterator<Item = &'d Block<'d>> + use<'d> {
    let blocks = std::iter::once(statement.block).chain(statement.handlers);
    blocks.flat_map(Block::descendants)
}

/// The lines below a block, without error handlers and without the branches that only leave.
pub fn main_path<'b>(owner: &'b Block<'b>) -> Vec<&'b Block<'b>> {
    let is_aside = |block: &Block<'_>| {
        let inner = block.descendants();
        let leaves = inner.last().is_some_and(|last| exits(last) || does(last, &["fail"]));
        let is_branch = block.is("if") || block.is("else");
        block.is("on") || is_branch && leaves && !inner.iter().any(|line| writes(line) || sends(line))
    };
    let blocks = owner.children.iter().filter(|block| !is_aside(block));
    blocks
        .flat_map(|block| std::iter::once(block).chain(main_path(block)))
        .collect()
}

/// The `begin` and `commit` lines on the main path of a trigger.
pub(super) fn all_borders<'b>(trigger: &'b Block<'b>) -> Vec<&'b Block<'b>> {
    let is_border = |block: &&Block<'_>| does(block, &["begin", "commit"]);
    main_path(trigger).into_iter().filter(is_border).collect()
}

/// The `begin` and `commit` lines of a database on the main path of a trigger.
pub fn borders<'b>(trigger: &'b Block<'b>, database: &Block<'_>) -> Vec<&'b Block<'b>> {
    let is_own = |block: &&Block<'_>| is_on(action(block), database);
    all_borders(trigger).into_iter().filter(is_own).collect()
}

pub fn service<'d>(editable: &'d Editable<'d>, block: &Block<'_>) -> Option<&'d Service> {
    let mut services = editable.scenario.program.services.iter();
    services.find(|service| service.line == block.line)
}

/// The declaration of the database that the SQL statement in this line goes to.
pub fn database_at<'d>(editable: &'d Editable<'d>, body: &Body<'_>, line: u32) -> Option<&'d Block<'d>> {
    let index = service(editable, body.service)?
        .requests()
        .find_map(|(_, at_line, request)| match request {
            Request::Sql { database, .. } if at_line == line => Some(*database),
            _ => None,
        });
    editable.declared("database").nth(usize::from(index?))
}

/// The database of the work of a block: of its first write that a promise counts, or else of its first write, or of the first one of its
/// trigger, or the first database of its service.
pub fn database_of_work<'d>(editable: &'d Editable<'d>, body: &Body<'_>) -> Option<&'d Block<'d>> {
    let own = || body.of_kind(StatementKind::Write).map(|(_, write)| write.block);
    let counted = own().find(|write| table(action(write)).is_some_and(|name| is_promised(editable, name)));
    let first = || main_path(body.trigger).into_iter().find(|block| writes(block));
    let write = counted.or_else(|| own().next()).or_else(first);
    write
        .and_then(|write| database_at(editable, body, write.line))
        .or_else(|| {
            let first = service(editable, body.service)?.databases.first()?;
            editable.declared("database").nth(usize::from(*first))
        })
}

/// The `handle` of the same service that a line runs, and the arguments.
pub fn inlined<'b>(service: &'b Block<'b>, block: &'b Block<'b>) -> Option<(&'b Block<'b>, Vec<&'b [Word<'b>]>)> {
    let words = &*block.words;
    let is_call = !block.is("handle") && !writes(block) && !sends(block);
    let handles = service.children.iter().filter(|child| is_call && child.is("handle"));
    let mut calls = handles.filter_map(|handle| Some((handle, words.locate(&format!("{} (", handle.name()))?)));
    let (handle, call) = calls.next()?;
    Some((handle, words[call.start..].inside()?.items()))
}

/// True if another service can call this handler more than once: from two places, in a loop, or in a pass that can itself come again.
pub fn is_called_again(editable: &Editable<'_>, service: &Block<'_>, handle: &Block<'_>) -> bool {
    let mut callee = (service, handle);
    // Handlers can call each other in a circle.
    for _ in 0..CALLERS_MAX {
        let call = format!("call {} . {}", callee.0.name(), callee.1.name());
        let mut callers = Vec::new();
        for service in editable.declared("service") {
            for trigger in &service.children {
                let calls = trigger.descendants().into_iter().filter(|block| block.words.has(&call));
                callers.extend(calls.map(|_| (service, trigger)));
            }
        }
        let [caller] = callers[..] else {
            // A handler that no other service calls is run by a trigger of its own service.
            return !callers.is_empty() || callee.1.line != handle.line;
        };
        let is_loop = |block: &&Block<'_>| block.is("repeat") || block.is("for") || block.words.has("times");
        match caller.1 {
            trigger if trigger.descendants().iter().any(is_loop) => return true,
            trigger if trigger.is("handle") => callee = caller,
            trigger => return !trigger.is("at"),
        }
    }
    true
}

/// The head of each promise that counts effects or reads a value, split into its effect and the rest.
pub fn promised<'d>(editable: &'d Editable<'d>) -> Vec<(Vec<Word<'d>>, Vec<Word<'d>>)> {
    let limits_rows = |promise: &&Block<'_>| {
        promise.words.begins("promise no") || promise.words.begins("promise at most") && !promise.words.has("most one")
    };
    let promises = editable.declared("promise").filter(|promise| !limits_rows(promise));
    promises.map(head_of).collect()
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

/// True if a promise counts the rows of this table. It then holds business data and is not just an inbox or outbox.
pub fn is_promised(editable: &Editable<'_>, table: &str) -> bool {
    let is_named = |words: &[Word<'_>]| {
        let mut owned = words
            .windows(3)
            .filter(|words| !words[0].is("effect") && !words[0].is("cause"));
        words.has(&format!("from {table}")) || owned.any(|words| words[1].is(".") && words[2].is(table))
    };
    promised(editable)
        .iter()
        .any(|(effect, rest)| is_named(effect) || is_named(rest))
}

/// The words of `set` up to the next clause.
pub(super) fn assignments<'w>(words: &'w [Word<'w>]) -> &'w [Word<'w>] {
    let mut depth = 0;
    let end = words.iter().position(|word| {
        depth += i32::from(word.is("(")) - i32::from(word.is(")"));
        depth < 0 || depth == 0 && ["where", "from", "returning", ";"].iter().any(|own| word.is(own))
    });
    &words[..end.unwrap_or(words.len())]
}

/// For each assignment of an update, its column if it counts up or down, as for stock or attempts.
pub(super) fn counted_columns<'w>(write: &'w [Word<'w>]) -> Vec<Option<&'w str>> {
    let counted = |item: &'w [Word<'w>]| match item {
        [column, _, same, _, ..] if column.text == same.text => Some(column.text),
        _ => None,
    };
    let changes = write
        .behind("set")
        .map_or_else(Vec::new, |changes| assignments(changes).items());
    changes.into_iter().map(counted).collect()
}

/// True for the `begin` or `commit` of a broker's transaction, which does not cover SQL.
pub(super) fn is_of_broker(outline: &Outline<'_>, border: &Block<'_>) -> bool {
    let party = action(border).behind("on").unwrap_or_default();
    outline.declared("broker").any(|broker| party.begins(broker.name()))
}
