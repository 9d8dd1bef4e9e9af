//! Tells from the lines of a diagram whether it is skipped, of another kind, or has arrows that the import does not reach.

use super::documents::{Found, LeftOut, LineRemark, SourceFile};
use crate::import::{Diagram, FoundDiagram};
use crate::language::input::FencedBlock;

/// First words of lines that PlantUML's class, component, deployment, state, use case, activity and timing diagrams have.
const OTHER_KINDS: &str = "abstract agent annotation archimate artifact binary card class clock cloud component concise ditaa \
    enum file folder frame hexagon if interface json map namespace node nwdiag object package person rectangle robust salt stack \
    start state stop storage usecase";

/// Signs of these diagrams.
const OTHER_SIGNS: [&str; 12] = [
    "[*]", "(*)", "<|", "|>", "*--", "--*", " o--", "||--", "}o", "o{", "..>", "<..",
];

/// Kinds of Mermaid diagrams that have arrows, too.
const MERMAID_KINDS: [&str; 6] = [
    "flowchart",
    "graph",
    "classDiagram",
    "stateDiagram",
    "erDiagram",
    "architecture",
];

/// A part of a file.
#[derive(Clone, Copy)]
pub struct FileRegion<'t> {
    /// Number of its first line.
    pub first: u32,
    pub text: &'t str,
}

impl<'t> FileRegion<'t> {
    pub fn of(block: &'t FencedBlock) -> FileRegion<'t> {
        FileRegion {
            first: block.line + 1,
            text: &block.text,
        }
    }

    pub fn of_diagram(found: &FoundDiagram<'t>) -> FileRegion<'t> {
        FileRegion {
            first: found.line,
            text: found.text,
        }
    }

    /// Returns the lines that are neither empty nor a comment, trimmed and with their numbers.
    fn statements(self) -> impl Iterator<Item = (u32, &'t str)> + Clone {
        let lines = (self.first..).zip(self.text.lines().map(str::trim));
        lines.filter(|(_, line)| !line.is_empty() && comment(line).is_none())
    }

    /// Number of the line behind it.
    fn end(self) -> u32 {
        self.first + u32::try_from(self.text.lines().count()).unwrap_or(0)
    }

    /// PlantUML can begin with its fence.
    pub fn has(self, found: &FoundDiagram<'_>) -> bool {
        (self.first - 1..self.end()).contains(&found.line)
    }

    /// True if it has at most the first and last line of a diagram, and is not skipped.
    pub fn is_empty(self) -> bool {
        let is_frame =
            |line: &str| ["@startuml", "@enduml", "sequenceDiagram"].contains(&first_word(line)) && !is_message(line);
        self.statements().all(|(_, line)| is_frame(line)) && !self.text.lines().any(is_skip_comment)
    }

    pub fn is_annotated(self) -> bool {
        let addresses = |comment: &str| {
            comment
                .trim_start_matches(['%', ' ', '\t'])
                .to_ascii_lowercase()
                .starts_with("crashpoint")
        };
        self.text.lines().filter_map(comment).any(addresses)
    }

    /// Accounts for the lines of a diagram's file or block that belong to none of the `declared` diagrams.
    pub fn remainder(self, file: &SourceFile, declared: &[FoundDiagram<'_>]) -> Option<Found> {
        let within = declared.iter().filter(|found| self.has(found));
        let within: Vec<(u32, u32)> = within
            .map(|found| (found.line, FileRegion::of_diagram(found).end()))
            .collect();
        let is_outside = |(number, _): &(u32, &str)| !within.iter().any(|(first, end)| (first..end).contains(&number));
        let mut outside = self.statements().filter(is_outside);
        if self.text.lines().any(is_skip_comment) {
            return within.is_empty().then_some(file.left_out(LeftOut::Skipped));
        }
        if !within.is_empty() {
            let (line, _) = outside.find(|(_, line)| is_message(line))?;
            let reason = "this arrow stands outside the diagram, which an earlier line has ended.";
            return Some(file.unread(line, reason.to_owned()));
        }
        let (first, _) = outside.clone().next()?;
        let is_sequence = |line: &str| line.to_ascii_lowercase().starts_with("sequen") || line == "zenuml";
        let names_kind = |line: &str| {
            let word = first_word(line);
            word.starts_with("@start") || MERMAID_KINDS.iter().any(|kind| word.starts_with(kind))
        };
        let deciding = outside.find(|(_, line)| is_sequence(line) || names_kind(line) || is_message(line));
        Some(
            match deciding.filter(|(_, line)| is_sequence(line) || !names_kind(line)) {
                Some(_) => file.unread(
                    first,
                    "a sequence diagram begins with `sequenceDiagram` or `@startuml`.".to_owned(),
                ),
                None => file.left_out(LeftOut::OtherKind),
            },
        )
    }
}

fn first_word(line: &str) -> &str {
    line.split([' ', '\t', ';']).next().unwrap_or_default()
}

/// True for an arrow with a text: `A->>B: text`.
fn is_message(line: &str) -> bool {
    let head = line.split_once(':').map(|(head, _)| head);
    line.contains("->>") || head.is_some_and(|head| ["->", "<-", "-)"].iter().any(|arrow| head.contains(arrow)))
}

fn comment(line: &str) -> Option<&str> {
    let line = line.trim_start();
    line.strip_prefix("%%").or_else(|| line.strip_prefix(['\'', '‘', '’']))
}

fn is_skip_comment(line: &str) -> bool {
    comment(line).is_some_and(says_skip)
}

/// A reason may follow.
pub fn says_skip(comment: &str) -> bool {
    let comment = comment.to_ascii_lowercase();
    comment.split_once(':').is_some_and(|(name, rest)| {
        let mut words = rest.trim_start().split(|letter: char| !letter.is_alphanumeric());
        name.trim() == "crashpoint" && words.next() == Some("skip")
    })
}

/// The comment can also stand above the first line of the diagram, in the same block. `lines` are those of the file.
pub fn is_skipped(found: &FoundDiagram<'_>, lines: &[&str]) -> bool {
    let is_border = |line: &str| {
        let borders = ["```", "~~~", "@enduml", "----", "#"];
        borders.iter().any(|border| line.trim_start().starts_with(border))
            || comment(line).is_none() && is_message(line)
    };
    let above = lines.iter().take(found.line as usize - 1).rev().copied();
    let mut own = found.text.lines().chain(above.take_while(|line| !is_border(line)));
    own.any(is_skip_comment)
}

/// False for prose that begins like a diagram, and for the fence above `@startuml`.
pub fn is_diagram(found: &FoundDiagram<'_>) -> bool {
    let mut statements = FileRegion::of_diagram(found).statements().map(|(_, line)| line);
    let first = statements.next().unwrap_or_default();
    let is_keyword =
        first.starts_with("@startuml") || first.trim_end_matches(';').eq_ignore_ascii_case("sequenceDiagram");
    let is_fence = first.starts_with(['`', '~', '[', ':']) && !first.contains("](");
    is_keyword
        || is_fence && statements.clone().any(|line| !line.starts_with("----"))
        || is_message(first)
        || statements.any(is_message)
}

/// PlantUML begins all kinds of diagrams with `@startuml`.
pub fn is_of_other_kind(found: &FoundDiagram<'_>, diagram: &Diagram) -> bool {
    let is_unread = |number: u32| diagram.unread.iter().any(|unread| unread.line == number);
    let shows_other = |(number, line): (u32, &str)| {
        let head = line.split(':').next().unwrap_or_default();
        let is_word = OTHER_KINDS
            .split(' ')
            .any(|word| first_word(line).eq_ignore_ascii_case(word));
        let is_read_as_other =
            is_unread(number) && (is_word || line.starts_with([':', '(', '[']) || line.ends_with('{'));
        let is_arrow = is_unread(number) || diagram.message_in_line(number).is_some();
        is_read_as_other || is_arrow && OTHER_SIGNS.iter().any(|sign| head.contains(sign))
    };
    let statements = FileRegion::of_diagram(found).statements();
    let has = |test: fn(&str) -> bool| statements.clone().any(|(_, line)| test(line));
    let is_sequence = has(|line| ["participant", "activate", "autonumber"].contains(&first_word(line)));
    let has_arrows = diagram.messages().next().is_some() || has(is_message);
    found.notation_name() == "PlantUML" && !is_sequence && (!has_arrows || statements.clone().any(shows_other))
}

/// An `!include` above the arrows brings styles. Among them it brings arrows, which the import does not read.
pub fn includes_among_arrows(found: &FoundDiagram<'_>, diagram: &Diagram) -> Vec<LineRemark> {
    let first_arrow = diagram.items.iter().find(|item| item.message().is_some());
    let is_among = |number: u32| first_arrow.is_some_and(|first| first.line < number);
    let statements = FileRegion::of_diagram(found).statements();
    let includes = statements.filter(|(number, line)| is_among(*number) && line.starts_with("!include"));
    let text = "included files are not read. Copy their arrows here, or leave the diagram out with the comment `crashpoint: skip`.";
    let remark = |(line, _)| LineRemark {
        line,
        text: text.to_owned(),
    };
    includes.map(remark).collect()
}
