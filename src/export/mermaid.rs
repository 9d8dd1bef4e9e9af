//! Writes a design or a run as a Mermaid sequence diagram.
//!
//! The import reads the diagram of a design back as the same program: its arrows are the statements, its notes the tables, queues and
//! promises.

mod design;
mod run;

pub use design::design;
pub use run::{DiagramLine, RunDiagram, run};

/// A diagram while it is written.
struct DiagramWriter {
    text: String,
    depth: usize,
}

impl DiagramWriter {
    fn new(title: &str) -> DiagramWriter {
        let mut writer = DiagramWriter {
            text: "sequenceDiagram\n".to_owned(),
            depth: 1,
        };
        if !title.is_empty() {
            writer.line("title", title);
        }
        writer
    }

    /// Writes a word of Mermaid, and a text that may have any sign.
    fn line(&mut self, word: &str, text: &str) {
        self.text.extend(std::iter::repeat_n("  ", self.depth));
        self.text.push_str(word);
        if !text.is_empty() {
            self.text.push(' ');
            self.text.push_str(&escaped(text));
        }
        self.text.push('\n');
    }

    fn arrow(&mut self, from: &str, arrow: &str, to: &str, text: &str) {
        self.line(&format!("{from}{arrow}{to}:"), text);
    }

    fn note(&mut self, over: &str, text: &str) {
        self.line(&format!("Note over {over}:"), text);
    }
}

/// Mermaid ends a statement at `;`, begins an entity with `#`, a directive with `%%{` and a formula with `$$`. In a browser `<`
/// begins a tag, and `&` an entity. The import takes `**` and `\n` for markup.
fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        let next = letters.peek().copied().unwrap_or(' ');
        let is_syntax = match letter {
            ';' | '#' => true,
            '%' | '$' | '*' => next == letter,
            '\\' => matches!(next, 'n' | 'r'),
            '&' => next.is_ascii_alphabetic() || next == '#',
            _ => crate::base::printable::is_active(letter),
        };
        match letter {
            '<' => escaped.push_str("#lt;"),
            '>' => escaped.push_str("#gt;"),
            '\n' => escaped.push_str("<br/>"),
            _ if is_syntax => escaped.extend(["#", &u32::from(letter).to_string(), ";"]),
            _ => escaped.push(letter),
        }
    }
    escaped
}

/// Mermaid reads these words as the beginning of a statement, in any case.
const RESERVED: [&str; 32] = [
    "participant",
    "actor",
    "create",
    "destroy",
    "box",
    "loop",
    "rect",
    "opt",
    "alt",
    "else",
    "par",
    "and",
    "critical",
    "option",
    "break",
    "end",
    "note",
    "over",
    "activate",
    "deactivate",
    "title",
    "link",
    "links",
    "as",
    "properties",
    "details",
    "par_over",
    "sequenceDiagram",
    "autonumber",
    "off",
    "accTitle",
    "accDescr",
];

/// The name of a participant in arrows.
fn participant_id(name: &str) -> String {
    let name = name.replace(['#', '-', '.'], "_");
    match RESERVED.iter().any(|word| word.eq_ignore_ascii_case(&name)) {
        true => format!("{name}_"),
        false => name,
    }
}
