//! The statements of services. A statement with its deeper lines and its `on` and `else` lines is one unit.

use super::with::main_part;
use super::{Block, Outline, Word, Words};
use std::ops::Range;

/// The statements of a trigger, or of a block below one.
pub struct Body<'o> {
    pub service: &'o Block<'o>,
    pub trigger: &'o Block<'o>,
    /// The trigger, or the statement that has this block: `if`, `for`, `on`.
    pub owner: &'o Block<'o>,
    /// Never empty.
    pub statements: Vec<Statement<'o>>,
}

#[derive(Clone)]
pub struct Statement<'o> {
    pub kind: StatementKind,
    pub block: &'o Block<'o>,
    /// Its `on` and `else` lines.
    pub handlers: &'o [Block<'o>],
    /// Its whole lines, with those of its handlers, in bytes.
    pub lines: Range<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StatementKind {
    Begin,
    Commit,
    Read,
    Write,
    /// A message, or a call to an outside party.
    Send,
    Acknowledge,
    Other,
}

/// Groups the blocks of one level into statements.
pub fn statements<'o>(outline: &Outline<'_>, blocks: &'o [Block<'o>]) -> Vec<Statement<'o>> {
    let units = blocks.chunk_by(|_, next| next.is("on") || next.is("else"));
    let statement = |(block, handlers): (&'o Block<'o>, &'o [Block<'o>])| Statement {
        kind: StatementKind::of(main_part(block.words.request())),
        block,
        handlers,
        lines: outline.lines(block).start..outline.lines(handlers.last().unwrap_or(block)).end,
    };
    units.filter_map(<[Block<'o>]>::split_first).map(statement).collect()
}

impl Outline<'_> {
    /// All blocks of statements, in the order of their first lines.
    pub fn bodies(&self) -> Vec<Body<'_>> {
        let mut bodies = Vec::new();
        for service in self.declared("service") {
            for trigger in &service.children {
                let owners = trigger.descendants().into_iter();
                bodies.extend(owners.filter(|owner| !owner.children.is_empty()).map(|owner| Body {
                    service,
                    trigger,
                    owner,
                    statements: statements(self, &owner.children),
                }));
            }
        }
        bodies
    }
}

impl<'o> Body<'o> {
    /// The first statement of a kind from an index on.
    pub fn next(&self, kind: StatementKind, from: usize) -> Option<&Statement<'o>> {
        self.statements
            .iter()
            .skip(from)
            .find(|statement| statement.kind == kind)
    }

    /// The statements of a kind, with their indices.
    pub fn of_kind(&self, kind: StatementKind) -> impl DoubleEndedIterator<Item = (usize, &Statement<'o>)> {
        let statements = self.statements.iter().enumerate();
        statements.filter(move |(_, statement)| statement.kind == kind)
    }

    /// The lines of all statements, in bytes.
    pub fn lines(&self) -> Range<usize> {
        let ends = self.statements.first().zip(self.statements.last());
        ends.map_or(0..0, |(first, last)| first.lines.start..last.lines.end)
    }

    /// True for the trigger's own block.
    pub fn is_outermost(&self) -> bool {
        self.owner.line == self.trigger.line
    }

    /// The database of the service, if it uses a single one.
    pub fn database(&self) -> Option<&'o str> {
        let databases = self.service.words.behind("on")?;
        databases.first().filter(|_| !databases.has(",")).map(|name| name.text)
    }

    /// Queue and name of the message: `receive claims as m`.
    pub fn message(&self) -> Option<(&'o str, &'o str)> {
        let queue = match self.trigger.words.behind("receive")? {
            [_, dot, queue, ..] if dot.is(".") => queue,
            source => source.first()?,
        };
        Some((queue.text, self.trigger.words.behind("as")?.first()?.text))
    }
}

impl<'o> Statement<'o> {
    /// Its words without label and variable.
    pub fn request(&self) -> &'o [Word<'o>] {
        self.block.words.request()
    }

    /// The same; of a `with`, the part that does its work.
    pub(crate) fn main_part(&self) -> &'o [Word<'o>] {
        main_part(self.request())
    }
}

impl StatementKind {
    fn of(request: &[Word<'_>]) -> StatementKind {
        let is = |phrase| request.begins(phrase);
        let is_of_service = request.get(2).is_some_and(|sign| sign.is("."));
        match () {
            () if is("begin") => StatementKind::Begin,
            () if is("commit") && !is("commit prepared") => StatementKind::Commit,
            () if is("insert") || is("update") || is("delete") => StatementKind::Write,
            () if is("select") => StatementKind::Read,
            () if is("publish") || is("call") && !is_of_service => StatementKind::Send,
            () if is("ack") => StatementKind::Acknowledge,
            () => StatementKind::Other,
        }
    }
}
