//! Finds the sequence diagrams in a pasted text, a diagram alone or a whole Markdown or AsciiDoc file, and reads them as they are drawn.

pub(super) mod diagram;
pub(super) mod exact_form;
mod markup;
mod mermaid;
mod plantuml;
pub(super) mod reader;

use crate::base::limits::DOCUMENT_DIAGRAMS;
use diagram::Diagram;
use markup::after;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Notation {
    Mermaid,
    PlantUml,
}

/// A sequence diagram in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FoundDiagram<'t> {
    /// Line of its beginning, from 1.
    pub line: u32,
    /// The nearest heading above it, or nothing.
    pub heading: &'t str,
    notation: Notation,
    pub text: &'t str,
}

impl FoundDiagram<'_> {
    pub fn notation_name(&self) -> &'static str {
        match self.notation {
            Notation::Mermaid => "Mermaid",
            Notation::PlantUml => "PlantUML",
        }
    }

    pub(super) fn comment_sign(&self) -> &'static str {
        match self.notation {
            Notation::Mermaid => "%%",
            Notation::PlantUml => "'",
        }
    }

    /// False for arrows alone, without `sequenceDiagram` or `@startuml` above them.
    pub fn is_declared(&self) -> bool {
        self.text
            .lines()
            .next()
            .is_some_and(|first| begins_diagram(first.trim()).is_some())
    }

    pub(crate) fn has_arrows(&self) -> bool {
        ["->", "<-", "--"].iter().any(|arrow| self.text.contains(arrow))
    }

    pub fn read(&self) -> Diagram {
        let mut diagram = match self.notation {
            Notation::Mermaid => mermaid::read(self.text, self.line),
            Notation::PlantUml => plantuml::read(self.text, self.line),
        };
        if diagram.title.is_empty() {
            diagram.title = self.heading.to_owned();
        }
        diagram
    }
}

/// Returns the sequence diagrams of a text, in its order. Fences, `@startuml` and the end of a diagram may be missing.
pub fn diagrams(text: &str) -> Vec<FoundDiagram<'_>> {
    let mut found = declared_diagrams(text);
    found.retain(FoundDiagram::has_arrows);
    found.truncate(DOCUMENT_DIAGRAMS);
    if found.is_empty() && text.contains("->") {
        // Arrows alone: `->>` is usual in Mermaid only.
        let notation = if text.contains("->>") {
            Notation::Mermaid
        } else {
            Notation::PlantUml
        };
        add(&mut found, notation, 1, "", text);
    }
    found
}

/// Returns all parts of a text that begin like a diagram, whatever follows.
pub(crate) fn declared_diagrams(text: &str) -> Vec<FoundDiagram<'_>> {
    let mut found: Vec<FoundDiagram<'_>> = Vec::new();
    let (mut heading, mut open) = ("", None);
    let mut at = 0;
    for (line, number) in text.split_inclusive('\n').zip(1..) {
        let (start, words) = (at, line.trim());
        at += line.len();
        if let Some((notation, from, first)) = open {
            // The line below `[plantuml]` in AsciiDoc begins the block.
            let ends = ends_diagram(notation, line) && text[from..start].lines().nth(1).is_some();
            if !ends && begins_diagram(words).is_none() {
                continue;
            }
            add(&mut found, notation, first, heading, &text[from..start]);
            open = None;
            if ends && begins_diagram(words).is_none() {
                continue;
            }
        }
        if let Some(notation) = begins_diagram(words) {
            open = Some((notation, start, number));
        } else if is_heading(words) {
            heading = words.trim_matches(['#', '=', ' ', '*']);
        }
    }
    if let Some((notation, from, first)) = open {
        add(&mut found, notation, first, heading, &text[from..]);
    }
    found
}

fn add<'t>(found: &mut Vec<FoundDiagram<'t>>, notation: Notation, line: u32, heading: &'t str, text: &'t str) {
    found.push(FoundDiagram {
        line,
        heading,
        notation,
        text,
    });
}

fn begins_diagram(line: &str) -> Option<Notation> {
    if after(line, "sequenceDiagram").is_some() {
        return Some(Notation::Mermaid);
    }
    let fence = line.trim_start_matches(['`', '~', '[', ':', ' ']).to_ascii_lowercase();
    let is_fence = fence.len() < line.len() && ["plantuml", "puml", "uml"].iter().any(|name| fence.starts_with(name));
    (line.starts_with("@startuml") || is_fence).then_some(Notation::PlantUml)
}

fn ends_diagram(notation: Notation, line: &str) -> bool {
    let words = line.trim();
    // Also the ends of MDX's template literals, and of the tags of Hugo and Jekyll.
    let fences = ["```", "~~~", ":::", "</", "----", "`}", "{{<", "{%"];
    let is_fence = fences.iter().any(|fence| words.starts_with(fence)) && words != "</style>";
    match notation {
        // An indented `#` begins a comment.
        Notation::Mermaid => is_fence || line.starts_with("# ") || line.starts_with("## ") || line.starts_with("### "),
        Notation::PlantUml => is_fence || words.starts_with("@enduml"),
    }
}

fn is_heading(line: &str) -> bool {
    line.starts_with("# ")
        || line.starts_with("##")
        || line.starts_with("== ")
        || line.starts_with("**") && line.ends_with("**")
}
