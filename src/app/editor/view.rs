//! The view of the editor: the highlighted text, with notes left of each line.

use crate::app::core::highlight::{self, Piece};
use crate::app::core::session::{MarkerId, Tab};
use crate::app::core::values::LineMark;
use crate::app::run_view::ViewContext;
use crate::base::sorting::Inserting;
use crate::base::texts;
use crate::engine::simulation::trace::{Event, EventKind};
use crate::judge::load::TextError;
use crate::model::program::Instruction;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

/// The tab *Program*.
pub const TAB: Tab = Tab("program");

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorView {
    pub text: Rc<str>,
    pub lines: Rc<[EditorLine]>,
    /// All errors of the text, in sequence; [`EditorLine::errors`] has the same, line by line.
    pub diagnostics: Rc<[DiagnosticView]>,
    /// Number of lines at the start with title and texts only. They are folded until the reader unfolds them.
    pub head: u32,
    /// The text has not been run yet: notes and errors are those from before the typing.
    pub is_typing: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorLine {
    /// Stays when other lines are added or removed, so that the page moves this line and does not draw it again.
    pub key: u64,
    pub number: u32,
    /// The whole line, cut into pieces; concatenated they are the line.
    pub pieces: Rc<[Piece]>,
    pub gutter: Gutter,
    /// The instance that acts at the play head, if its step is this line.
    pub at_head: Vec<String>,
    pub mark: Option<LineMark>,
    /// Messages of errors in this line.
    pub errors: Vec<String>,
}

/// Left of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Gutter {
    Nothing,
    /// A step, with the number of its visits in this run and its markers. A click sends
    /// [`Command::Gutter`](crate::app::core::command::Command::Gutter).
    Step {
        visits: u32,
        markers: Vec<MarkerId>,
        title: String,
    },
    /// A fault line: a click selects its marker.
    Fault(MarkerId),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagnosticView {
    pub line: u32,
    /// From 1, in characters.
    pub column: u32,
    /// In characters; 0 if something is missing there.
    pub length: u32,
    pub message: String,
    pub fix: Option<FixView>,
}

impl DiagnosticView {
    /// The wrong part of the text, in bytes.
    pub fn range(&self, text: &str) -> Range<usize> {
        let mut lines = text.split_inclusive('\n');
        let start: usize = lines.by_ref().take(self.line as usize - 1).map(str::len).sum();
        let line = lines.next().unwrap_or_default().trim_end_matches('\n');
        let bytes = |characters: usize| line.chars().take(characters).map(char::len_utf8).sum::<usize>();
        let column = self.column as usize - 1;
        start + bytes(column)..start + bytes(column + self.length as usize)
    }
}

impl EditorLine {
    pub fn has_fault(&self) -> bool {
        matches!(&self.gutter, Gutter::Step { markers, .. } if !markers.is_empty())
    }

    fn plain(text: &str) -> EditorLine {
        EditorLine {
            number: 0,
            key: 0,
            pieces: highlight::line(text),
            gutter: Gutter::Nothing,
            at_head: Vec::new(),
            mark: None,
            errors: Vec::new(),
        }
    }
}

impl EditorView {
    /// The view after a keystroke. Only the changed lines are highlighted again; the others keep their notes.
    pub fn typed(&self, text: &Rc<str>) -> EditorView {
        let (old, new): (Vec<&str>, Vec<&str>) = (self.text.lines().collect(), text.lines().collect());
        let is_same = |(old, new): &(&&str, &&str)| old == new;
        let start = old.iter().zip(&new).take_while(is_same).count();
        let end = old[start..]
            .iter()
            .rev()
            .zip(new[start..].iter().rev())
            .take_while(is_same)
            .count();
        let mut lines = self.lines.to_vec();
        lines.splice(
            start..old.len() - end,
            new[start..new.len() - end].iter().map(|line| EditorLine::plain(line)),
        );
        // The buttons of the gutter follow at the pause. Only the sign of a crash moves with its line at once.

        for (line, before) in lines.iter_mut().zip(self.lines.iter()) {
            if old.len() == new.len() || !line.has_fault() && !before.has_fault() {
                line.gutter = before.gutter.clone();
            }
        }
        EditorView {
            text: text.clone(),
            lines: numbered(lines, text),
            head: head(text),
            is_typing: true,
            ..self.clone()
        }
    }
    /// Index of the first error behind a byte offset of the text, else of the first one.
    pub fn error_after(&self, caret: usize) -> usize {
        let mut errors = self.diagnostics.iter();
        errors
            .position(|error| error.range(&self.text).end > caret)
            .unwrap_or(0)
    }
}

/// An offered edit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FixView {
    pub label: String,
    /// The whole text after it.
    pub text: Rc<str>,
}

/// `marker_lines` has for each marker the line of the step that it is on.
pub fn view(context: &ViewContext<'_>, marker_lines: &[Option<u32>], marks: &[LineMark]) -> EditorView {
    let session = context.session;
    // With errors the lines of the text and those of the run are not the same.
    let notes = if session.is_outdated() {
        LineNotes::default()
    } else {
        LineNotes::of(context, marker_lines)
    };
    let mut errors: BTreeMap<u32, Vec<String>> = BTreeMap::new();
    for error in session.errors.iter() {
        errors
            .entry(error.line())
            .or_default()
            .push(error.text(context.language));
    }
    let line = |(index, pieces)| {
        let number = index as u32 + 1; // a text has far fewer than 2^32 lines
        EditorLine {
            number,
            pieces,
            key: 0,
            gutter: notes.gutter(context, number),
            at_head: notes.at_head.get(&number).cloned().unwrap_or_default(),
            mark: marks.iter().find(|mark| mark.line == number).cloned(),
            errors: errors.remove(&number).unwrap_or_default(),
        }
    };
    let lines = if session.is_outdated() {
        session
            .text
            .lines()
            .map(highlight::line)
            .enumerate()
            .map(line)
            .collect()
    } else {
        session.loaded.lines.iter().cloned().enumerate().map(line).collect()
    };
    let diagnostic = |error: &TextError| DiagnosticView {
        line: error.line(),
        column: error.column(),
        length: error.length(),
        message: error.text(context.language),
        fix: fix_of(error, &session.text, context.language),
    };
    EditorView {
        text: session.text.clone(),
        lines: numbered(lines, &session.text),
        diagnostics: session.errors.iter().map(diagnostic).collect(),
        head: head(&session.text),
        is_typing: false,
    }
}

fn fix_of(error: &TextError, text: &str, language: texts::Language) -> Option<FixView> {
    if let TextError::Text(diagnostic) = error
        && let Some(script) = crate::language::foreign_tables(text, diagnostic)
    {
        let tables = crate::import::translated_tables(&text[script.clone()]);
        return Some(FixView {
            label: texts::fix_import_tables(language).to_owned(),
            text: format!("{}{tables}{}", &text[..script.start], &text[script.end..]).into(),
        });
    }
    error.fix().map(|fix| FixView {
        label: fix.label(language),
        text: fix.apply(text).into(),
    })
}

/// Gives each line its number, and as key the hash of its text. Equal lines count up from there.
fn numbered(mut lines: Vec<EditorLine>, text: &str) -> Rc<[EditorLine]> {
    let mut seen: BTreeMap<u32, u32> = BTreeMap::new();
    for ((line, text), number) in lines.iter_mut().zip(text.lines()).zip(1..) {
        let hash = text
            .bytes()
            .fold(0u32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
        let count = seen.entry(hash).or_default();
        *count += 1;
        (line.number, line.key) = (number, u64::from(hash) << 32 | u64::from(*count));
    }
    lines.into()
}

/// The lines before the first declaration, if there is one.
fn head(text: &str) -> u32 {
    let mut lines = text.lines();
    let is_scenario = lines.next().is_some_and(|line| line.starts_with("scenario"));
    let is_head = |line: &str| line.is_empty() || line.starts_with(' ');
    match lines.position(|line| !is_head(line)) {
        Some(count) if is_scenario => count as u32 + 1, // a text has far fewer than 2^32 lines
        _ => 0,
    }
}

#[derive(Default)]
struct LineNotes {
    visits: BTreeMap<u32, u32>,
    markers: BTreeMap<u32, Vec<MarkerId>>,
    faults: BTreeMap<u32, MarkerId>,
    at_head: BTreeMap<u32, Vec<String>>,
}

impl LineNotes {
    fn of(context: &ViewContext<'_>, marker_lines: &[Option<u32>]) -> LineNotes {
        let mut notes = LineNotes {
            at_head: at_head(context),
            ..LineNotes::default()
        };
        for service in &context.program.services {
            for instruction in &service.code {
                if let Instruction::Step { line, .. } | Instruction::Keep { line, .. } = instruction {
                    notes.visits.insert(*line, 0);
                }
            }
        }
        for event in &context.run.trace.events {
            if let EventKind::Step { line, .. } = event.kind {
                *notes.visits.entry(line).or_default() += 1;
            }
        }
        for (marker, line) in context.loaded.faults.iter().enumerate() {
            notes.faults.insert(line.line, marker);
            if let Some(Some(step)) = marker_lines.get(marker) {
                notes.markers.entry(*step).or_default().push(marker);
            }
        }
        notes
    }

    fn gutter(&self, context: &ViewContext<'_>, line: u32) -> Gutter {
        if let Some(marker) = self.faults.get(&line) {
            return Gutter::Fault(*marker);
        }
        match self.visits.get(&line) {
            None => Gutter::Nothing,
            Some(visits) => Gutter::Step {
                visits: *visits,
                markers: self.markers.get(&line).cloned().unwrap_or_default(),
                title: match visits {
                    0 => texts::crash_after_line_unreached(context.language).to_owned(),
                    1 => texts::crash_after_line(context.language).to_owned(),
                    _ => texts::crash_after_line_again(context.language, visits),
                },
            },
        }
    }
}

/// The line of the step at the play head, with its instance. A crash has the line of the step before it; other events have none.
fn at_head(context: &ViewContext<'_>) -> BTreeMap<u32, Vec<String>> {
    let line = |event: &Event| match event.kind {
        EventKind::Step { line, .. }
        | EventKind::Buffered { line, .. }
        | EventKind::GaveUp { line, .. }
        | EventKind::PassFailed { line, .. }
        | EventKind::RequestRefused { line } => Some(line),
        _ => None,
    };
    let lit = context.event_at_head().and_then(|(id, event)| {
        let is_fault = matches!(event.kind, EventKind::Crash { .. } | EventKind::Pause { .. });
        let earlier = context.run.trace.events[..id as usize].iter().rev();
        let mut earlier = earlier.filter(|other| is_fault && other.instance == event.instance);
        let line = line(event).or_else(|| earlier.find_map(line))?;
        Some((line, vec![context.program.instance_name(event.instance?)]))
    });
    lit.into_iter().inserted()
}
