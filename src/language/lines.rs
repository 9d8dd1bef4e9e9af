//! Line tree of a text: deeper lines are children of the line above them.
//!
//! The parser decides whether children are a block or a continuation: it depends on the statement.

use super::diagnostics::{Diagnostic, Problem, Span};
use super::lexer::{Token, TokenKind};
use crate::model::program::settings::SkippedDownPart;
pub(crate) use down_parts::down_parts_of_script;
use flat::FlatLine;
pub use flat::{is_among, takes_block};
pub use objects::{ObjectKind, ScriptObject};
use std::iter::Peekable;

mod continuation;
mod down_parts;
mod flat;
mod long_names;
mod migration_markers;
mod objects;
mod quotes;
mod scripts;

/// Maximum levels of indentation.
pub const LEVELS_MAX: usize = crate::base::limits::INDENTATION_LEVELS;

/// A line with at least one token besides comments, the lines that finish it, and the deeper lines below it.
#[derive(Clone, Debug, PartialEq)]
pub struct SourceLine<'t> {
    pub number: u32,
    /// Never empty; without comments.
    pub tokens: Vec<Token<'t>>,
    pub children: Vec<SourceLine<'t>>,
    /// Indentation differs from the other lines of its block: valid in a continuation, an error in a block.
    pub ragged: bool,
    /// Has an invalid token, which [`token_errors`] reports.
    pub broken: bool,
}

impl<'t> SourceLine<'t> {
    /// Span of the first token.
    pub fn span(&self) -> Span {
        self.tokens.first().map_or(Span::default(), |token| token.span)
    }

    pub fn starts_with(&self, word: &str) -> bool {
        self.tokens.first().is_some_and(|token| token.is_word(word))
    }

    /// Number of the last deeper line, or of this line.
    pub fn last(&self) -> u32 {
        let own = self.tokens.last().map_or(self.number, |token| token.span.line);
        self.children.last().map_or(own, SourceLine::last)
    }

    /// Its tokens, and those of all deeper lines.
    pub fn all_tokens(&self) -> Vec<Token<'t>> {
        [self.tokens.clone(), self.continuation().0].concat()
    }

    /// Replaces its tokens, and those of all deeper lines.
    pub fn set_tokens(&mut self, tokens: Vec<Token<'t>>) {
        self.broken = has_invalid(&tokens);
        self.tokens = tokens;
        self.children.clear();
    }

    /// Tokens of all deeper lines, and whether one of these lines is broken.
    pub fn continuation(&self) -> (Vec<Token<'t>>, bool) {
        let mut tokens = Vec::new();
        let mut broken = false;
        for child in &self.children {
            tokens.extend(child.tokens.iter().cloned());
            let (deeper, deeper_broken) = child.continuation();
            tokens.extend(deeper);
            broken |= child.broken | deeper_broken;
        }
        (tokens, broken)
    }
}

/// Builds the line tree and reports invalid tokens.
pub fn tree<'t>(text: &'t str, diagnostics: &mut Vec<Diagnostic>) -> Vec<SourceLine<'t>> {
    let (lines, _) = tree_and_skipped(text, diagnostics);
    token_errors(&lines, diagnostics);
    lines
}

/// The parts of pasted scripts that are not in the tree.
pub(super) struct Skipped<'t> {
    pub objects: Vec<ScriptObject<'t>>,
    pub down_parts: Vec<SkippedDownPart>,
}

/// Builds the line tree, and returns what it leaves out. Does not report invalid tokens.
pub(super) fn tree_and_skipped<'t>(
    text: &'t str,
    diagnostics: &mut Vec<Diagnostic>,
) -> (Vec<SourceLine<'t>>, Skipped<'t>) {
    let texts = flat::texts(text);
    diagnostics.extend(flat::unclosed_comment(&texts).map(|span| Diagnostic::new(span, Problem::OpenComment)));
    let (flat, down_parts) = down_parts::without(&texts);
    let (flat, objects) = objects::without(flat);
    let mut flat = continuation::joined(scripts::without_psql_commands(flat));
    long_names::join(&mut flat, &texts);
    let mut lines = flat.into_iter().peekable();
    let mut roots = block(&mut lines, 0, 0, diagnostics);
    // The first line of a text must not be indented.
    if let Some(first) = roots.first_mut()
        && first.tokens.first().is_some_and(|token| token.start > 0)
    {
        first.ragged = true;
    }
    (roots, Skipped { objects, down_parts })
}

/// Reports the first invalid token in each line of the text.
pub(super) fn token_errors(lines: &[SourceLine<'_>], diagnostics: &mut Vec<Diagnostic>) {
    for line in lines {
        if line.broken {
            let parts = line.tokens.chunk_by(|one, next| one.span.line == next.span.line);
            diagnostics.extend(parts.filter_map(|part| part.iter().find_map(Token::diagnostic)));
        }
        token_errors(&line.children, diagnostics);
    }
}

fn has_invalid(tokens: &[Token<'_>]) -> bool {
    tokens.iter().any(|token| matches!(token.kind, TokenKind::Wrong(_)))
}

/// Takes the next lines that are indented by at least `indentation`.
fn block<'t>(
    lines: &mut Peekable<impl Iterator<Item = FlatLine<'t>>>,
    indentation: usize,
    level: usize,
    diagnostics: &mut Vec<Diagnostic>,
) -> Vec<SourceLine<'t>> {
    let mut block: Vec<SourceLine<'t>> = Vec::new();
    while let Some(next) = lines.next_if(|line| line.indentation >= indentation) {
        let own = next.indentation;
        let mut line = SourceLine {
            number: next.number,
            broken: has_invalid(&next.tokens),
            tokens: next.tokens,
            children: Vec::new(),
            ragged: own > indentation,
        };
        if let Some(deeper) = lines.peek()
            && deeper.indentation > own
        {
            let deeper = deeper.indentation;
            if level < LEVELS_MAX {
                line.children = self::block(lines, deeper, level + 1, diagnostics);
                adopt(lines, own, &mut line.children, level, diagnostics);
            } else {
                let levels_max = LEVELS_MAX;
                diagnostics.push(Diagnostic::new(line.span(), Problem::TooDeep { levels_max }));
                while lines.next_if(|line| line.indentation > own).is_some() {}
            }
        }
        block.push(line);
    }
    block
}

/// Adds the lines that are less deep than `children` but deeper than their parent, as ragged children.
fn adopt<'t>(
    lines: &mut Peekable<impl Iterator<Item = FlatLine<'t>>>,
    parent: usize,
    children: &mut Vec<SourceLine<'t>>,
    level: usize,
    diagnostics: &mut Vec<Diagnostic>,
) {
    while let Some(indentation) = lines.peek().map(|next| next.indentation).filter(|own| *own > parent) {
        let mut more = block(lines, indentation, level + 1, diagnostics);
        if let Some(first) = more.first_mut() {
            first.ragged = true;
        }
        children.extend(more);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shape(lines: &[SourceLine<'_>]) -> String {
        let shown: Vec<String> = lines
            .iter()
            .map(|line| {
                let ragged = if line.ragged { "!" } else { "" };
                let text = line.tokens[0].text;
                match line.children.is_empty() {
                    true => format!("{text}{ragged}"),
                    false => format!("{text}{ragged}({})", shape(&line.children)),
                }
            })
            .collect();
        shown.join(" ")
    }

    #[test]
    fn deeper_lines_are_children() {
        let mut diagnostics = Vec::new();
        let lines = tree("a\n  b\n    c\n  d -- x\n\n-- y\ne", &mut diagnostics);
        assert_eq!(shape(&lines), "a(b(c) d) e");
        assert_eq!(diagnostics, []);
    }

    #[test]
    fn lines_between_two_levels_are_ragged() {
        let mut diagnostics = Vec::new();
        assert_eq!(shape(&tree("a\n    b\n  c\nd", &mut diagnostics)), "a(b c!) d");
        assert_eq!(shape(&tree("  a\nb", &mut diagnostics)), "a! b");
    }

    #[test]
    fn too_many_levels_are_an_error() {
        let text: String = (0..100).map(|n| format!("{}x\n", " ".repeat(n))).collect();
        let mut diagnostics = Vec::new();
        tree(&text, &mut diagnostics);
        let problems: Vec<_> = diagnostics.iter().map(|d| &d.problem).collect();
        assert_eq!(problems, [&Problem::TooDeep { levels_max: LEVELS_MAX }]);
    }
}
