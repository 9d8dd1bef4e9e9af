//! Takes statements out of a text, and with them a table that nothing else uses.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::tables::DeclaredTable;
use crate::change::edits::reading::words::mentions;
use crate::language::outline::{Block, Splice, Words};
use std::ops::Range;

pub struct Removal<'d> {
    editable: &'d Editable<'d>,
    /// Whole lines, in bytes.
    cuts: Vec<Range<usize>>,
    /// Whole lines, and the spaces that each loses.
    outdents: Vec<(Range<usize>, usize)>,
    /// Whole lines that go one level deeper.
    indents: Vec<Range<usize>>,
}

impl<'d> Removal<'d> {
    pub fn new(editable: &'d Editable<'d>) -> Removal<'d> {
        Removal {
            editable,
            cuts: Vec::new(),
            outdents: Vec::new(),
            indents: Vec::new(),
        }
    }

    pub fn cut(&mut self, lines: Range<usize>) {
        self.cuts.push(lines);
    }

    /// Removes a declaration, and the blank line above it.
    pub fn cut_declaration(&mut self, block: &Block<'_>) {
        let above = self.editable.line_start(block.line - 1);
        let lines = self.editable.lines(block);
        let is_blank = self.editable.text[above..lines.start].trim().is_empty();
        self.cut(if is_blank { above } else { lines.start }..lines.end);
    }

    /// Removes the head of a block; its statements take its place.
    pub fn unwrap(&mut self, block: &Block<'_>) -> Option<()> {
        let depth = self.editable.indentation(block.children.first()?);
        let by = depth.checked_sub(self.editable.indentation(block))?;
        let (lines, inner) = (self.editable.lines(block), self.editable.line_start(block.line + 1));
        self.outdents.push((inner..lines.end, by));
        self.cut(lines.start..inner);
        Some(())
    }

    pub fn indent(&mut self, lines: Range<usize>) {
        self.indents.push(lines);
    }

    pub fn is_cut(&self, block: &Block<'_>) -> bool {
        let start = self.editable.line_start(block.line);
        self.cuts.iter().any(|cut| cut.contains(&start))
    }

    /// Removes a table if the remaining text does not use it, with the `waiting in` lines and the sentences that speak of it.
    pub fn cut_table(&mut self, table: DeclaredTable<'_>) {
        let (editable, database, name) = (self.editable, table.database, &*table.schema.name);
        let word = name.to_lowercase();
        let speaks_of_it = |sentence: &&Block<'_>| editable.code(&sentence.words).to_lowercase().contains(&word);
        let sentences = editable.declared("promise").flat_map(Block::sentences);
        self.cuts
            .extend(sentences.filter(speaks_of_it).map(|sentence| editable.lines(sentence)));
        let set = format!("waiting in {} . {name}", database.name());
        let mut gone: Vec<&Block<'_>> = editable
            .members("promise", "waiting")
            .filter(|member| member.words.begins(&set))
            .collect();
        gone.extend(editable.statements_of(&table));
        let is_gone = |block: &Block<'_>| self.is_cut(block) || gone.iter().any(|other| other.line == block.line);
        // Other databases can have a table of the same name.
        let is_about_it = |owner: &Block<'_>, line: &Block<'_>| match owner.is("service") {
            true => mentions(&owner.words, database.name()),
            false => owner.line == database.line || mentions(&line.words, database.name()),
        };
        let is_used = editable.blocks.iter().any(|owner| {
            let mut lines = owner.descendants().into_iter();
            lines.any(|line| mentions(&line.words, name) && is_about_it(owner, line) && !is_gone(line))
        });
        if !is_used && editable.tables_in(database).count() > 1 && !is_set_aside(editable.text, name) {
            self.cuts.extend(gone.iter().map(|block| editable.lines(block)));
        }
    }

    /// The text without the cuts, and with these insertions.
    pub fn text(&self, mut splices: Vec<Splice>) -> String {
        let mut start = 0;
        for line in self.editable.text.split_inclusive('\n') {
            let outdents = self.outdents.iter().filter(|(lines, _)| lines.contains(&start));
            let spaces = line.len() - line.trim_start_matches(' ').len();
            let length = match self.cuts.iter().any(|cut| cut.contains(&start)) {
                true => line.len(),
                false => spaces.min(outdents.map(|(_, by)| by).sum()),
            };
            let levels = self.indents.iter().filter(|lines| lines.contains(&start)).count();
            if levels > 0 && length == 0 && !line.trim().is_empty() {
                splices.push((start..start, "  ".repeat(levels)));
            }
            splices.extend((length > 0).then(|| (start..start + length, String::new())));
            start += line.len();
        }
        self.editable.spliced(splices)
    }
}

/// True if a line that some switch has set aside mentions this name.
fn is_set_aside(text: &str, name: &str) -> bool {
    let mut lines = text.lines().filter_map(|line| line.split_once(" removed] "));
    lines.any(|(_, code)| code.contains(name))
}
