//! Lets an edit move `begin` and `commit` across a `try` or a method.

use crate::base::sorting::SharedSort;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::ITEM_KEY;
use crate::change::edits::reading::words::{does, is_inline, located, split_handler};
use crate::language::outline::{Block, Body, Splice, Statement, Words};
use crate::language::parse_if_valid;
use crate::model::program::control_flow::Transactions;
use crate::model::program::design::{BlockFacts, Design, StepFacts};
use crate::model::program::{Party, Scenario};

/// The block in which each `try` with a border or an `ack` is replaced by its statements; with `into_methods` also such a method.
pub fn flattened<'e>(editable: &'e Editable<'e>, body: &Body<'e>, into_methods: bool) -> Body<'e> {
    let mut statements = Vec::new();
    for statement in &body.statements {
        match body_to_open(editable, statement.block, into_methods) {
            Some(inner) => statements.extend(flattened(editable, &inner, into_methods).statements),
            None => statements.push(statement.clone()),
        }
    }
    Body { statements, ..*body }
}

fn body_to_open<'e>(editable: &'e Editable<'e>, line: &'e Block<'e>, into_methods: bool) -> Option<Body<'e>> {
    let owner = editable.wrapped_by(line)?;
    let may_change =
        owner.is("try") || into_methods && editable.only_call_of(owner).is_some() && hoisted(editable, owner).is_none();
    if !may_change || !editable.block_runs(owner, |step| step.is_usual && (step.is_border() || step.acknowledges())) {
        return None;
    }
    editable
        .bodies()
        .into_iter()
        .find(|inner| inner.owner.line == owner.line)
}

/// Moves a statement to the start of a line, and indents it like another one.
pub fn moved_beside(
    editable: &Editable<'_>,
    moved: &Statement<'_>,
    to: usize,
    neighbour: &Statement<'_>,
) -> Vec<Splice> {
    vec![
        (moved.lines.clone(), String::new()),
        editable.new_lines(to, neighbour.lines.start, &unindented(editable, moved)),
    ]
}

/// The lines of a statement with its label, comment and handlers, without their common indentation.
pub fn unindented(editable: &Editable<'_>, statement: &Statement<'_>) -> String {
    let indentation = &editable.text[statement.lines.start..statement.block.words.span().start];
    let lines = editable.text[statement.lines.clone()].lines();
    Vec::from_iter(lines.map(|line| line.strip_prefix(indentation).unwrap_or(line))).join("\n")
}

/// The same program, in which the callers begin and commit the transactions of the methods that this block runs. `None` without any.
pub fn with_transactions_in_caller(editable: &Editable<'_>, caller: &Block<'_>) -> Option<(String, Scenario)> {
    let mut methods = Vec::from_iter(
        caller
            .descendants()
            .into_iter()
            .filter_map(|line| editable.method_of(line)),
    );
    methods.sort_shared_by_key(|method| method.line);
    methods.dedup_by_key(|method| method.line);
    let mut splices = Vec::from_iter(
        methods
            .into_iter()
            .filter_map(|method| hoisted(editable, method))
            .flatten(),
    );
    if splices.is_empty() {
        return None;
    }

    // Between two calls, the commit of the first precedes the begin of the second.
    splices.sort_shared_by_key(|(_, line)| !line.to_lowercase().contains("commit"));
    let text = editable.spliced(splices);
    parse_if_valid(&text).map(|scenario| (text, scenario))
}

/// Moves the borders of a method that is one transaction around each of its calls.
fn hoisted(editable: &Editable<'_>, method: &Block<'_>) -> Option<Vec<Splice>> {
    let end = method.children.iter().rposition(|line| !line.is("return"))?;
    let [begin, work @ .., commit] = &method.children[..=end] else {
        return None;
    };
    let is_transaction = begin.words.request().begins("begin") && commit.words.request().begins("commit");
    let ends_early = work
        .iter()
        .flat_map(Block::descendants)
        .any(|line| does(line, &["return", "commit"]));
    if !editable.is_method(method) || !is_transaction || ends_early {
        return None;
    }

    let mut splices = Vec::from([begin, commit].map(|border| (editable.lines(border), String::new())));
    let bodies = editable.bodies();
    for call in editable.calls_of(method) {
        let (
            _,
            Statement {
                handlers: [], lines, ..
            },
        ) = located(&bodies, call).filter(|_| !is_inline(call))?
        else {
            return None;
        };
        splices.push(editable.new_lines(lines.start, lines.start, &editable.code(&begin.words)));
        splices.push(editable.new_lines(lines.end, lines.start, &editable.code(&commit.words)));
    }
    Some(splices)
}

/// True if a new transaction encloses that of a method.
pub fn nests_transactions(original: &Editable<'_>, text: &str) -> bool {
    let mut methods = original.service_blocks().filter_map(|line| original.method_of(line));
    methods.any(|method| original.block_runs(method, StepFacts::begins))
        && parse_if_valid(text)
            .is_some_and(|edited| nested_begins(&Design::of(&edited).blocks) > nested_begins(&original.design.blocks))
}

fn nested_begins(blocks: &[BlockFacts<'_>]) -> usize {
    let steps = blocks.iter().flat_map(|block| &block.steps);
    steps
        .filter(|step| step.begins() && step.transaction().is_some())
        .count()
}

/// Adds `rollback` to each error handler that leaves a changed transaction, and then needs the database or acknowledges.
pub fn with_rollbacks(original: &Editable<'_>, text: String) -> String {
    // A relay that only notes its failed item has no transaction, until it deals with a decline.
    let may_need_one =
        |line: &Block<'_>| is_error_handler(line) && !matches!(&line.children[..], [note] if note.words.has(ITEM_KEY));
    if !original.service_blocks().any(may_need_one) && !text.contains("on refused") {
        return text;
    }
    let Some(scenario) = parse_if_valid(&text) else {
        return text;
    };
    let edited = Editable::new(&text, &scenario);
    let handlers = edited
        .service_blocks()
        .filter(|line| is_error_handler(line) && is_in_changed_pass(original, &edited, line));
    edited.spliced(
        handlers
            .filter_map(|handler| missing_rollback(&edited, handler))
            .collect(),
    )
}

fn is_in_changed_pass(original: &Editable<'_>, edited: &Editable<'_>, line: &Block<'_>) -> bool {
    let Some(pass) = edited.facts_of(line) else {
        return false;
    };
    !original.passes().any(|old| {
        let [before, after] = [old, pass].map(|block| block.steps.iter().map(StepFacts::is_border));
        old.service.name == pass.service.name && old.block.trigger == pass.block.trigger && before.eq(after)
    })
}

fn is_error_handler(line: &Block<'_>) -> bool {
    line.is("on") && !line.words.begins("on duplicate")
}

fn missing_rollback(editable: &Editable<'_>, handler: &Block<'_>) -> Option<Splice> {
    // Any other SQL of a handler can build on the writes that a rollback would undo.
    if editable.block_runs(handler, |step| step.statement().is_some()) {
        return None;
    }
    let facts = editable.facts_of(handler)?;
    let start = editable
        .first_instruction(facts, handler)
        .filter(|pc| !facts.usual.contains(pc))?;
    let transactions = Transactions::around(facts.service, start);
    let open = transactions
        .at(start)
        .find(|open| matches!(open.party, Party::Database(_)))?;

    let rest = facts.up_to_border(start, open.party);
    let goes_on = facts
        .steps_in(&rest)
        .any(|step| step.statement().is_some() || step.acknowledges());
    if !goes_on || facts.steps_in(&rest).any(StepFacts::commits) {
        return None;
    }
    let rollback = match facts.service.databases.len() {
        1 => "rollback".to_owned(),
        _ => format!("rollback on {}", editable.scenario.program.party_name(open.party)),
    };
    at_start_of_handler(editable, handler, &rollback)
}

fn at_start_of_handler(editable: &Editable<'_>, handler: &Block<'_>, line: &str) -> Option<Splice> {
    if let Some(first) = handler.children.first() {
        let start = editable.lines(first).start;
        return Some(editable.new_lines(start, start, line));
    }
    let (head, statement) = split_handler(handler)?;
    let block = format!("{}\n  {line}\n  {}", editable.code(head), editable.code(statement));
    let lines = editable.lines(handler);
    Some((lines.clone(), editable.new_lines(lines.start, lines.start, &block).1))
}
