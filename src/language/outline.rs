//! Outline of a text: its declarations and statements as blocks of tokens, each with its place in the text.
//!
//! Everything that reads or changes the structure of a text without compiling it uses this module. Works on texts with errors too.

mod aliases;
mod difference;
mod splice;
mod statements;
mod with;
mod words;

pub(crate) use difference::has_same_code;
pub use difference::{DiffLine, LineChange, difference, unshared_lines};
pub use splice::Splice;
pub use statements::{Body, Statement, StatementKind, statements};
pub(crate) use with::main_part;
pub use words::{Word, WordKind, Words};

use super::fault::FAULT_LINE_WORDS;
use super::lines::{self, SourceLine};
use std::ops::Range;

pub struct Outline<'t> {
    pub text: &'t str,
    /// The declarations, faults and promises.
    pub blocks: Vec<Block<'t>>,
    /// Start of each line, in bytes.
    starts: Vec<usize>,
    /// The bytes of qualifiers that are left out of the words, in the order of the text.
    qualifiers: Vec<Range<usize>>,
}

/// A declaration or statement, and the statements of its block.
#[derive(Clone, Debug)]
pub struct Block<'t> {
    /// From 1.
    pub line: u32,
    /// The last line of its continuation or block.
    pub last_line: u32,
    /// Its tokens, with those of its continuation; without comments. Never empty.
    pub words: Vec<Word<'t>>,
    pub children: Vec<Block<'t>>,
}

/// A [`Block`] as plain text, for showing a program in another form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextBlock {
    /// From 1.
    pub line: u32,
    /// The last line of its continuation or block.
    pub last_line: u32,
    /// On one line, without comments and indentation.
    pub text: String,
    pub children: Vec<TextBlock>,
}

/// Lines of the `scenario` block that say nothing about the run.
const ABOUT_THE_TEXT: [&str; 6] = ["title", "about", "variants", "system", "pattern", "report"];

/// Returns the statements of a text, also if it has errors.
pub fn blocks(text: &str) -> Vec<TextBlock> {
    let outline = Outline::new(text);
    outline.blocks.iter().map(|block| outline.text_block(block)).collect()
}

impl<'t> Outline<'t> {
    pub fn new(text: &'t str) -> Outline<'t> {
        let ends = text.match_indices('\n').map(|(at, _)| at + 1);
        let first = text.len() - text.strip_prefix('\u{feff}').unwrap_or(text).len();
        let starts: Vec<usize> = std::iter::once(first).chain(ends).collect();
        let tree = lines::tree(text, &mut Vec::new());
        Outline {
            text,
            blocks: tree.iter().map(|line| Block::new(line, &starts)).collect(),
            starts,
            qualifiers: Vec::new(),
        }
    }

    /// The top-level blocks that begin with a word: `service`, `promise`.
    pub fn declared(&self, word: &str) -> impl DoubleEndedIterator<Item = &Block<'t>> {
        self.blocks.iter().filter(move |block| block.is(word))
    }

    /// The blocks within these declarations that begin with a word: the `queue`s of each `broker`.
    pub fn members(&self, declaration: &str, word: &str) -> impl Iterator<Item = &Block<'t>> {
        let members = self.declared(declaration).flat_map(|block| &block.children);
        members.filter(move |block| block.is(word))
    }

    /// The fault lines, valid or not.
    pub fn faults(&self) -> impl DoubleEndedIterator<Item = &Block<'t>> {
        let is_fault = |block: &&Block<'t>| FAULT_LINE_WORDS.iter().any(|word| block.is(word));
        self.blocks.iter().filter(is_fault)
    }

    /// Titles, sources and the sentences of promises: the blocks that have no effect on a run.
    pub fn descriptions(&self) -> impl Iterator<Item = &Block<'t>> {
        let head = self.declared("scenario").flat_map(|block| &block.children);
        let head = head.filter(|block| ABOUT_THE_TEXT.iter().any(|word| block.is(word)));
        head.chain(self.declared("promise").flat_map(Block::sentences))
    }

    /// Start of a line (from 1) in bytes; the end of the text for lines after the last.
    pub fn line_start(&self, line: u32) -> usize {
        let index = (line as usize).saturating_sub(1);
        self.starts.get(index).copied().unwrap_or(self.text.len())
    }

    /// The whole lines of a block, with their ends, in bytes.
    pub fn lines(&self, block: &Block<'_>) -> Range<usize> {
        self.line_start(block.line)..self.line_start(block.last_line + 1)
    }

    /// The spaces before a block.
    pub(crate) fn indentation(&self, block: &Block<'_>) -> usize {
        block.words.span().start - self.line_start(block.line)
    }

    /// The words as they are written, on one line.
    pub fn code(&self, words: &[Word<'_>]) -> String {
        let lines = words.chunk_by(|one, next| one.line == next.line);
        lines
            .map(|line| self.unqualified(line.span()))
            .collect::<Vec<_>>()
            .join(" ")
    }

    fn text_block(&self, block: &Block<'_>) -> TextBlock {
        TextBlock {
            line: block.line,
            last_line: block.last_line,
            text: self.code(&block.words),
            children: block.children.iter().map(|child| self.text_block(child)).collect(),
        }
    }
}

impl<'t> Block<'t> {
    fn new(line: &SourceLine<'t>, starts: &[usize]) -> Block<'t> {
        let (continuation, children) = match lines::takes_block(&line.tokens) {
            true => (Vec::new(), &*line.children),
            false => (line.continuation().0, &[][..]),
        };
        let tokens = line.tokens.iter().chain(&continuation);
        Block {
            line: line.number,
            last_line: line.last(),
            words: tokens.map(|token| Word::new(token, starts)).collect(),
            children: children.iter().map(|child| Block::new(child, starts)).collect(),
        }
    }

    /// True if it begins with this word.
    pub fn is(&self, word: &str) -> bool {
        self.words.begins(word)
    }

    /// The second word: the name of a declaration.
    pub fn name(&self) -> &'t str {
        self.words.get(1).map_or("", |word| word.text)
    }

    /// This block and all blocks within it, in the order of the text.
    pub fn descendants(&self) -> Vec<&Block<'t>> {
        let inner = self.children.iter().flat_map(Block::descendants);
        std::iter::once(self).chain(inner).collect()
    }

    /// The sentences below a promise: `lost en "…"`.
    pub fn sentences(&self) -> impl Iterator<Item = &Block<'t>> {
        let is_sentence = |block: &&Block<'t>| {
            let is_set = block.is("waiting") || block.is("unless");
            matches!(&*block.words, [_, .., code, text] if !is_set && code.kind == WordKind::Name && text.kind == WordKind::Quoted)
        };
        self.children.iter().filter(is_sentence)
    }
}

#[cfg(test)]
mod tests;
