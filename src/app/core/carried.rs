//! The diagram that a scenario was read from, as comments at the end of its text.
//!
//! So links, saved scenarios and undo have the diagram and its answers without knowing of them. The form never changes.
//!
//! ```text
//! -- diagram from line 3: Orders
//! -- | sequenceDiagram
//! -- |   Shop->>Postgres: save order
//! ```

use crate::export::link::{self, LinkError, SharedScenario, SharedView};
use crate::import::{self, FoundDiagram};
use crate::language::outline::has_same_code;

const HEAD: &str = "-- diagram from line ";
const LINE: &str = "-- |";

/// A diagram further down in its document is numbered from line 2.
const FIRST_LINE_MAX: u32 = 100_000;
/// Lines of Mermaid's front matter and directives.
const PREAMBLE_LINES_MAX: usize = 40;

/// One diagram without the rest of its document, which may be private.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CarriedDiagram {
    /// Line of its beginning in the document, from 1.
    pub line: u32,
    /// The heading above it, which is the title of a diagram without one.
    heading: String,
    /// Each line ends with a line feed.
    pub text: String,
}

impl CarriedDiagram {
    /// Cuts a diagram out of its document, as a file that Mermaid or PlantUML can draw.
    pub fn cut(document: &str, found: &FoundDiagram<'_>) -> CarriedDiagram {
        let above: Vec<&str> = document.lines().take(found.line.saturating_sub(1) as usize).collect();
        let preamble = preamble(&above);
        let mut lines: Vec<&str> = found.text.trim_end().lines().collect();
        if found.is_declared() && found.notation_name() == "PlantUML" {
            if let Some(fence) = lines.first_mut().filter(|first| !first.contains("@startuml")) {
                *fence = "@startuml";
            }
            if let Some(fence) = lines.get_mut(1).filter(|second| second.starts_with("----")) {
                *fence = "";
            }
            lines.push("@enduml");
        }
        let lines = preamble.iter().chain(&lines);
        CarriedDiagram::new((above.len() - preamble.len()) as u32 + 1, found.heading, lines.copied())
    }

    fn new<'t>(line: u32, heading: &str, lines: impl Iterator<Item = &'t str>) -> CarriedDiagram {
        CarriedDiagram {
            line: if line > FIRST_LINE_MAX { 2 } else { line.max(1) },
            heading: heading.trim().to_owned(),
            text: lines.flat_map(|line| [line.trim_end(), "\n"]).collect(),
        }
    }

    /// Reads the diagram that a scenario text carries.
    pub fn of(scenario: &str) -> Option<CarriedDiagram> {
        let mut lines = scenario.lines();
        let head = lines.find_map(|line| line.strip_prefix(HEAD))?;
        let (line, heading) = head.split_once(':').unwrap_or((head, ""));
        let lines = lines.filter_map(|line| line.strip_prefix(LINE));
        let lines = lines.map(|line| line.strip_prefix(' ').unwrap_or(line));
        Some(CarriedDiagram::new(line.trim().parse().ok()?, heading, lines))
    }

    /// Returns a document that has only this diagram, at its lines.
    pub fn document(&self) -> String {
        let has_heading = self.line > 1 && !self.heading.is_empty();
        let heading = if has_heading { ["# ", &self.heading] } else { [""; 2] };
        [&heading.concat(), &"\n".repeat(self.line as usize - 1), &self.text]
            .map(String::as_str)
            .concat()
    }

    /// Returns the program of the diagram, unless a scenario has it already.
    pub fn program_unless(&self, scenario: &str) -> Option<String> {
        let program = import::program(&import::diagrams(&self.document()).first()?.read());
        (!has_same_code(&program, scenario)).then_some(program)
    }

    /// Returns the diagram after a change of its [`document`](Self::document).
    pub fn changed(&self, document: &str) -> CarriedDiagram {
        CarriedDiagram::new(self.line, &self.heading, document.lines().skip(self.line as usize - 1))
    }

    /// Returns a scenario text that carries this diagram in place of any other. A text that would get too long carries none.
    pub fn put_into(&self, scenario: &str) -> String {
        let bare = without_diagram(scenario);
        let colon = if self.heading.is_empty() { "" } else { ": " };
        let mut text = format!("{}\n\n{HEAD}{}{colon}{}\n", bare.trim_end(), self.line, self.heading);
        for line in self.text.lines() {
            text.extend([LINE, if line.is_empty() { "" } else { " " }, line, "\n"]);
        }
        // The other half is room for edits.
        if text.len() > crate::language::TEXT_MAX / 2 {
            bare
        } else {
            text
        }
    }
}

/// Returns the front matter and the directives at the end of these lines.
fn preamble<'a, 't>(above: &'a [&'t str]) -> &'a [&'t str] {
    let is_fence = |line: &&str| ["```", "~~~", ":::"].iter().any(|fence| line.trim().starts_with(fence));
    let inside = &above[above.iter().rposition(is_fence).map_or(0, |fence| fence + 1)..];
    let written = || inside.iter().map(|line| line.trim()).filter(|line| !line.is_empty());
    let begins = written()
        .next()
        .is_some_and(|first| first == "---" || first.starts_with("%%"));
    let ends = written()
        .next_back()
        .is_some_and(|last| last == "---" || last.contains("%%"));
    if begins && ends && inside.len() <= PREAMBLE_LINES_MAX {
        inside
    } else {
        &[]
    }
}

pub fn has_diagram(scenario: &str) -> bool {
    scenario.lines().any(|line| line.starts_with(HEAD))
}

pub fn without_diagram(scenario: &str) -> String {
    if !has_diagram(scenario) {
        return scenario.to_owned();
    }
    let is_own = |line: &&str| !line.starts_with(HEAD) && !line.starts_with(LINE);
    let own: String = scenario.split_inclusive('\n').filter(is_own).collect();
    format!("{}\n", own.trim_end())
}

/// Returns the fragment of a scenario. Its diagram stays behind if only the program fits into a link.
///
/// # Errors
/// The errors of [`link::encode`].
pub fn link(text: &str, view: &SharedView) -> Result<String, LinkError> {
    let encode = |text: String| {
        let view = view.clone();
        link::encode(&SharedScenario { text, view })
    };
    match encode(text.to_owned()) {
        Err(_) if has_diagram(text) => encode(without_diagram(text)),
        result => result,
    }
}
