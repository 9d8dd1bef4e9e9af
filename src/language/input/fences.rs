//! Finds the fenced code blocks of Markdown.
//!
//! Unlike CommonMark it takes a fence at any indentation, as MkDocs and MDX do.

use super::headings::{begins_with_scenario, has_declaration};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FencedBlock {
    /// Line of the opening fence, from 1.
    pub line: u32,
    /// First word after the fence, in small letters.
    pub notation: String,
    /// The lines between the fences, without the indentation of the fence.
    pub text: String,
    /// False if it runs to the end of the text, or on into a block that another fence of its kind opens.
    pub is_closed: bool,
}

impl FencedBlock {
    /// True if its fence says so.
    pub fn is_marked_scenario(&self) -> bool {
        matches!(&*self.notation, "crashpoint" | "crash")
    }

    /// True also for a block that begins with `scenario`. In one of another language, a declaration must follow.
    pub fn is_scenario(&self) -> bool {
        let is_text = matches!(&*self.notation, "" | "text" | "txt" | "plain" | "plaintext" | "none");
        self.is_marked_scenario() || self.begins_with_scenario() && (is_text || has_declaration(&self.text))
    }

    pub fn begins_with_scenario(&self) -> bool {
        begins_with_scenario(&self.text)
    }

    pub fn has_line(&self, number: u32) -> bool {
        number > self.line && (number - self.line) as usize <= self.text.lines().count()
    }

    pub fn is_diagram(&self) -> bool {
        matches!(&*self.notation, "mermaid" | "plantuml" | "puml" | "uml")
    }
}

struct Fence<'a> {
    sign: char,
    length: usize,
    indentation: usize,
    info: &'a str,
}

impl<'a> Fence<'a> {
    fn of(line: &'a str) -> Option<Fence<'a>> {
        let start = line.trim_start();
        let sign = start.chars().next().filter(|sign| matches!(sign, '`' | '~'))?;
        let info = start.trim_start_matches(sign);
        let length = start.len() - info.len();
        // Text with backticks after the fence is code within a line.
        (length >= 3 && !(sign == '`' && info.contains('`'))).then_some(Fence {
            sign,
            length,
            indentation: line.len() - start.len(),
            info: info.trim(),
        })
    }

    fn is_closed_by(&self, line: &str) -> bool {
        self.like(line).is_some_and(|end| end.info.is_empty())
    }

    /// The fence in a line, if it cannot be an example within this one.
    fn like<'l>(&self, line: &'l str) -> Option<Fence<'l>> {
        Fence::of(line).filter(|other| other.sign == self.sign && other.length >= self.length)
    }

    /// Pandoc writes `{.crash}`, Quarto `{mermaid}`.
    fn notation(&self) -> String {
        let info = self.info.trim_start_matches(['{', '.', ' ']);
        let mut words = info.split(|letter: char| !letter.is_alphanumeric() && !"-_.".contains(letter));
        words.next().unwrap_or_default().to_ascii_lowercase()
    }
}

/// Returns the blocks of a clean text. A block within another block is an example, and is part of the outer one.
pub fn fenced_blocks(text: &str) -> Vec<FencedBlock> {
    let mut blocks = Vec::new();
    let mut lines = text.lines().zip(1..);
    while let Some((line, number)) = lines.next() {
        let Some(fence) = Fence::of(line) else { continue };
        let (mut text, mut is_closed, mut has_opening) = (String::new(), false, false);
        for (line, _) in lines.by_ref() {
            if fence.is_closed_by(line) {
                is_closed = !has_opening;
                break;
            }
            has_opening |= fence.like(line).is_some();
            let blanks = line.len() - line.trim_start_matches([' ', '\t']).len();
            text.extend([&line[blanks.min(fence.indentation)..], "\n"]);
        }
        blocks.push(FencedBlock {
            line: number,
            notation: fence.notation(),
            text,
            is_closed,
        });
    }
    blocks
}

/// Returns the content of a text that is nothing but one chosen block, below empty lines in place of its fence.
pub(super) fn unwrapped(text: &str, is_chosen: fn(&FencedBlock) -> bool) -> String {
    let filled = |text: &str| text.lines().filter(|line| !line.trim().is_empty()).count();
    let begins_with_fence = text.trim_start().lines().next().and_then(Fence::of).is_some();
    let block = begins_with_fence.then(|| fenced_blocks(text).into_iter().next());
    match block.flatten() {
        Some(block) if is_chosen(&block) && filled(text) <= filled(&block.text) + 2 && !has_fence(&block.text) => {
            "\n".repeat(block.line as usize) + &block.text
        }
        _ => text.to_owned(),
    }
}

fn has_fence(text: &str) -> bool {
    text.lines().any(|line| Fence::of(line).is_some())
}

/// Removes the `>` and list markers in front of fenced blocks, and the `>` of a text that is quoted as a whole.
pub(super) fn unquoted(text: &str) -> String {
    let filled = text.lines().filter(|line| !line.trim().is_empty());
    let common_depth = filled.map(|line| markers(line).matches('>').count()).min().unwrap_or(0);
    let mut result = String::with_capacity(text.len());
    // The fence of the open block, and the number of quotes around it.
    let mut open: Option<(Fence<'_>, usize)> = None;
    for line in text.split_inclusive('\n') {
        let line = without_quotes(line, common_depth).unwrap_or(line);
        if let Some((fence, depth)) = open.take() {
            if let Some(inner) = without_quotes(line, depth) {
                result.push_str(inner);
                open = (!fence.is_closed_by(inner)).then_some((fence, depth));
                continue;
            }
            // The end of its quote closes a block, too. An empty line has room for the missing fence.
            if line.trim().is_empty() {
                result.extend(std::iter::repeat_n(fence.sign, fence.length));
            }
        }
        let (markers, rest) = line.split_at(markers(line).len());
        let Some(fence) = Fence::of(rest) else {
            result.push_str(line);
            continue;
        };
        let depth = markers.matches('>').count();
        let list = markers.rsplit_once('>');
        let list = list.map_or(markers, |(_, list)| list.strip_prefix(' ').unwrap_or(list));
        result.extend(list.chars().map(|sign| if sign == '\t' { sign } else { ' ' }));
        result.push_str(rest);
        open = Some((fence, depth));
    }
    result
}

/// Returns the blanks, quote markers and list markers at the start of a line.
fn markers(line: &str) -> &str {
    let mut rest = line;
    loop {
        rest = rest.trim_start_matches([' ', '\t', '>']);
        let after_number = rest.trim_start_matches(|digit: char| digit.is_ascii_digit());
        let after_marker = match after_number.len() < rest.len() {
            true => after_number.strip_prefix(['.', ')']),
            false => rest.strip_prefix(['-', '*', '+']),
        };
        match after_marker.filter(|after| after.starts_with([' ', '\t'])) {
            Some(after) => rest = after,
            None => return &line[..line.len() - rest.len()],
        }
    }
}

/// Returns `None` for a line with fewer quote markers.
fn without_quotes(line: &str, depth: usize) -> Option<&str> {
    (0..depth).try_fold(line, |line, _| {
        let rest = line.trim_start_matches([' ', '\t']).strip_prefix('>')?;
        Some(rest.strip_prefix(' ').unwrap_or(rest))
    })
}
