//! The text in the field, and what was imported while the page is open.

use super::rewriting::{is_comment, same_program};
use super::source::{ImportInput, ImportedText};
use super::table_state::TableState;
use crate::app::core::carried::CarriedDiagram;
use crate::app::core::command::Command;
use crate::app::core::design_text::same_design;
use crate::app::core::header;
use crate::app::core::kept::DocumentId;
use crate::app::core::line_difference::lines_missing_in;
use crate::app::core::session::{Session, Tab};
use crate::app::core::values::LineMark;
use crate::base::texts;
use crate::import::{FoundDiagram, ImportSource, TEXT_MAX};
use crate::language::input::{self, TextKind};
use std::collections::BTreeMap;
use std::rc::Rc;

pub const TAB: Tab = Tab("diagram");

/// Imports that undo can return to.
const IMPORTS_MAX: usize = 20;

#[derive(Clone, Debug, Default)]
pub struct ImportState {
    /// The text in the field of the dialog.
    pub draft: Rc<str>,
    /// Its importable content.
    pub choices: Rc<[DiagramChoice]>,
    /// A log keeps its values.
    pub keeps_values: bool,
    /// The last version of the followed file that was imported.
    pub(super) followed: Option<Rc<str>>,
    pub(super) table: TableState,
    imports: Vec<ImportedText>,
    /// Index of the import that the open text is from.
    open: Option<usize>,
    /// The text at the last look, and its document.
    seen: Option<(DocumentId, Rc<str>)>,
    /// Lines of the program that depend on a question, with its number.
    marks: BTreeMap<u32, usize>,
    /// Lines that the last answer has changed.
    new_lines: Vec<u32>,
}

/// One of the diagrams of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagramChoice {
    pub title: String,
    /// Its first three arrows.
    pub lines: String,
}

impl ImportState {
    pub fn set_draft(&mut self, text: Rc<str>) {
        self.choices = choices(&text);
        self.draft = text;
    }

    /// The import that the open text is from.
    pub fn open(&self) -> Option<&ImportedText> {
        self.imports.get(self.open?)
    }

    pub fn open_mut(&mut self) -> Option<&mut ImportedText> {
        self.imports.get_mut(self.open?)
    }

    pub fn add(&mut self, imported: ImportedText) {
        if self.imports.len() == IMPORTS_MAX {
            self.imports.remove(0);
        }
        self.imports.push(imported);
        self.seen = None;
    }

    pub fn close(&mut self) {
        if let Some(open) = self.open.take() {
            let document = self.imports.remove(open).document;
            self.imports.retain(|import| import.document != document);
        }
        self.table = TableState::default();
        self.marks.clear();
        self.new_lines.clear();
    }

    /// Finds out which import and which answers the open text has. Returns the command that shows the panel of a new import.
    pub fn sync(&mut self, session: &Session) -> Option<Command> {
        let is_seen =
            |(document, text): &(DocumentId, Rc<str>)| *document == session.document && Rc::ptr_eq(text, &session.text);
        if session.is_dragging() || self.seen.as_ref().is_some_and(is_seen) {
            return None;
        }
        let text = &session.text;
        let before = self.seen.replace((session.document, text.clone()));
        self.open = match CarriedDiagram::of(text) {
            Some(diagram) => self.find_diagram(diagram, session),
            None => self.find_program(session),
        };
        (self.marks, self.new_lines) = Default::default();
        let import = self.imports.get_mut(self.open?)?;
        import.is_edited = !same_program(&import.version().text, text);
        self.table.follow(import.version(), session.document);
        self.table.is_copied = false;
        let is_new = import.document.replace(session.document).is_none();
        if !import.is_edited {
            self.marks = marks(import, text);
            let before = before.filter(|(document, _)| *document == session.document);
            self.new_lines = before.map_or(Vec::new(), |(_, before)| lines_missing_in(&before, text));
        }
        is_new.then_some(Command::SelectTab(TAB))
    }

    /// Returns the index of the import with this diagram. One that came with a link or a saved scenario is imported now.
    fn find_diagram(&mut self, diagram: CarriedDiagram, session: &Session) -> Option<usize> {
        let input = ImportInput::Diagram(diagram.clone());
        let is_known = |import: &mut ImportedText| import.recognise(|version| version.input == input);
        if let Some(known) = self.imports.iter_mut().rposition(is_known) {
            return Some(known);
        }
        let mut imported = ImportedText::of_diagram(diagram)?;
        imported.document = Some(session.document);
        let seen = self.seen.take();
        self.add(imported);
        self.seen = seen;
        Some(self.imports.len() - 1)
    }

    /// Returns the index of the import that has written the open text, or the text that it is an edit of.
    fn find_program(&mut self, session: &Session) -> Option<usize> {
        let has_written = |import: &mut ImportedText| {
            import
                .recognise(|version| same_design(&header::with_titles_of(&session.text, &version.text), &session.text))
        };
        let is_edited = |import: &ImportedText| import.document == Some(session.document);
        let found = self.imports.iter_mut().rposition(has_written);
        found.or_else(|| self.imports.iter().rposition(is_edited))
    }

    /// Marks of the program's lines: the question that each depends on.
    pub fn line_marks(&self, session: &Session) -> Vec<LineMark> {
        let marks = self.marks.iter().map(|(line, question)| LineMark {
            line: *line,
            text: texts::import_question(session.language, question),
            is_new: self.new_lines.contains(line),
        });
        marks.collect()
    }
}

/// Returns what can be imported from a text.
pub(super) fn choices(text: &str) -> Rc<[DiagramChoice]> {
    let clean = (text.len() <= TEXT_MAX).then(|| input::clean(text, TextKind::Document));
    let source = clean.as_deref().and_then(ImportSource::of);
    match source {
        None => Rc::new([]),
        Some(ImportSource::Diagrams(found)) => {
            let choices = found.iter().map(|found| DiagramChoice {
                title: found.read().title,
                lines: first_lines(found.text),
            });
            choices.collect()
        }
        Some(ImportSource::PostgresLog | ImportSource::Tables) => Rc::new([DiagramChoice {
            title: String::new(),
            lines: String::new(),
        }]),
    }
}

/// True for a text that names its notation, as with `sequenceDiagram`, and has no scenario. Arrows alone can be part of a program.
pub fn is_diagram(text: &str) -> bool {
    let document = input::clean(text, TextKind::Document);
    let is_declared = crate::import::diagrams(&document).iter().any(FoundDiagram::is_declared);
    is_declared && input::scenarios_in_any_text(text).is_empty()
}

/// The lines that another answer would change, each with the number of its first question.
fn marks(import: &ImportedText, text: &str) -> BTreeMap<u32, usize> {
    let mut marks = BTreeMap::new();
    let is_code = |line: &u32| {
        text.lines()
            .nth(*line as usize - 1)
            .is_some_and(|line| !is_comment(line))
    };
    for (question, number) in import.questions().zip(1..) {
        for other in &question.texts {
            for line in lines_missing_in(&header::with_titles_of(text, other), text)
                .into_iter()
                .filter(is_code)
            {
                marks.entry(line).or_insert(number);
            }
        }
    }
    marks
}

/// The first arrows of a diagram, without its declarations.
fn first_lines(text: &str) -> String {
    let lines = text
        .lines()
        .map(str::trim)
        .filter(|line| line.contains("->") || line.contains("<-"));
    let lines = lines.take(3).map(|line| line.chars().take(80).collect::<String>());
    lines.collect::<Vec<_>>().join("\n")
}
