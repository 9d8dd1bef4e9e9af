//! Standard output and standard error: colours on a terminal, notes, and pipes that are closed early.
//!
//! Both streams show texts of a scenario as text: see [`inert`].

use crate::base::printable;
use crate::judge::verdict::Verdict;
use anstream::{AutoStream, ColorChoice};
use clap::builder::styling::{AnsiColor, Style};
use std::fmt::Display;
use std::io::{self, BufWriter, IsTerminal, Write};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicBool, Ordering};

pub(super) const GOOD: Style = AnsiColor::Green.on_default();
pub(super) const ERROR: Style = AnsiColor::Red.on_default().bold();
pub(super) const WARNING: Style = AnsiColor::Yellow.on_default().bold();
pub(super) const ADDED: Style = AnsiColor::Green.on_default();
pub(super) const REMOVED: Style = AnsiColor::Red.on_default();
pub(super) const STRONG: Style = Style::new().bold();

/// True for a terminal, unless `NO_COLOR` is set.
static OUTPUT_HAS_COLOURS: LazyLock<bool> = LazyLock::new(|| AutoStream::choice(&io::stdout()) != ColorChoice::Never);

pub(super) fn output_has_colours() -> bool {
    *OUTPUT_HAS_COLOURS
}

/// Returns a text for standard output, in this style if it has colours.
pub(super) fn painted(style: Style, text: impl Display) -> String {
    match output_has_colours() {
        true => styled(style, text),
        false => text.to_string(),
    }
}

fn styled(style: Style, text: impl Display) -> String {
    let [on, off] = [format!("{style}"), format!("{style:#}")].map(|code| with_own_styles(&code));
    format!("{on}{text}{off}")
}

/// Stands for the escape character in the program's own styles. Unicode reserves it for such a use within a program.
const OWN_ESCAPE: char = '\u{fdd0}';

/// Marks all styles in a text as the program's own, so that they reach the terminal.
pub(super) fn with_own_styles(text: &str) -> String {
    text.replace('\u{1b}', OWN_ESCAPE.encode_utf8(&mut [0; 4]))
}

/// Returns a line that is no command to a terminal or a build server.
///
/// GitHub runs a line that begins with `::`, and `##[…]` anywhere; Azure runs `##vso[…]`, and TeamCity `##teamcity[…]`.
fn inert(line: &str, has_colours: bool) -> String {
    let command = line.trim_start().starts_with("::").then(|| line.find(':')).flatten();
    let mut inert = String::with_capacity(line.len());
    for (at, letter) in line.char_indices() {
        match letter {
            OWN_ESCAPE if has_colours && is_style(&line[at + letter.len_utf8()..]) => inert.push('\u{1b}'),
            ':' if command == Some(at) => inert.push_str("\\u003a"),
            '[' if ["##", "##vso", "##teamcity"].iter().any(|start| inert.ends_with(start)) => {
                inert.push_str("\\u005b")
            }
            _ => printable::push(&mut inert, letter),
        }
    }
    inert
}

fn is_style(code: &str) -> bool {
    let is_parameter = |letter: char| letter.is_ascii_digit() || letter == ';';
    let parameters = code.strip_prefix('[');
    parameters.is_some_and(|rest| rest.trim_start_matches(is_parameter).starts_with('m'))
}

/// The scenario whose result is being printed is a draft.
static IS_DRAFT: AtomicBool = AtomicBool::new(false);

pub(super) fn set_draft(is_draft: bool) {
    IS_DRAFT.store(is_draft, Ordering::Relaxed);
}

/// The design whose result is being printed has a doubt.
static HAS_DOUBT: AtomicBool = AtomicBool::new(false);

pub(super) fn set_doubt(has_doubt: bool) {
    HAS_DOUBT.store(has_doubt, Ordering::Relaxed);
}

/// The verdicts of a draft are neither green nor red, and those of a design with a doubt are not green.
pub(super) fn style_of(verdict: Verdict) -> Style {
    match verdict {
        _ if IS_DRAFT.load(Ordering::Relaxed) => Style::new().dimmed(),
        Verdict::Healthy if HAS_DOUBT.load(Ordering::Relaxed) => WARNING,
        Verdict::Healthy => GOOD,
        Verdict::Broken(_) => ERROR,
        Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown => WARNING,
    }
}

/// Returns standard output. [`painted`] decides about colours. `is_file`: the command prints a scenario or a script, which a pipe must
/// get as it is.
pub(super) fn standard_output(is_file: bool) -> Box<dyn Write> {
    let stream: Box<dyn Write> = match output_has_colours() {
        // Enables colours in the console of Windows.
        true => Box::new(AutoStream::always(io::stdout())),
        false => Box::new(io::stdout()),
    };
    let stream = BufWriter::new(UntilClosed(Some(stream)));
    match is_file && !io::stdout().is_terminal() {
        true => Box::new(stream),
        false => Box::new(InertLines {
            stream,
            line: Vec::new(),
        }),
    }
}

/// Passes each line through [`inert`].
struct InertLines<W: Write> {
    stream: W,
    line: Vec<u8>,
}

impl<W: Write> InertLines<W> {
    fn end_line(&mut self) -> io::Result<()> {
        let line = inert(&String::from_utf8_lossy(&self.line), output_has_colours());
        self.line.clear();
        self.stream.write_all(line.as_bytes())
    }
}

impl<W: Write> Write for InertLines<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            self.line.extend_from_slice(piece);
            if piece.ends_with(b"\n") {
                self.end_line()?;
            }
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.end_line()?;
        self.stream.flush()
    }
}

/// Drops what is written after the reader has closed the pipe, as `head` does. The command goes on to its exit status.
struct UntilClosed<W>(Option<W>);

impl<W: Write> UntilClosed<W> {
    fn attempt<T>(&mut self, if_closed: T, action: impl FnOnce(&mut W) -> io::Result<T>) -> io::Result<T> {
        match self.0.as_mut().map(action) {
            Some(Err(error)) if error.kind() == io::ErrorKind::BrokenPipe => {
                self.0 = None;
                Ok(if_closed)
            }
            Some(result) => result,
            None => Ok(if_closed),
        }
    }
}

impl<W: Write> Write for UntilClosed<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.attempt(bytes.len(), |stream| stream.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.attempt((), Write::flush)
    }
}

/// Prints a line on standard error. Its styles are removed unless that is a terminal with colours.
pub(super) fn print_note(note: &str) {
    let lines: Vec<String> = note.split('\n').map(|line| inert(line, true)).collect();
    // A closed standard error cannot be reported anywhere.
    let _ = writeln!(anstream::stderr().lock(), "{}", lines.join("\n"));
}

pub(super) fn print_error(message: &str) {
    print_note(&format!("{}: {message}", styled(ERROR, "error")));
}

pub(super) fn print_warning(message: &str) {
    print_note(&format!("{}: {message}", styled(WARNING, "warning")));
}

pub(super) fn warn_no_effect(argument: &str, reason: &str) {
    print_warning(&format!("{argument} has no effect: {reason}"));
}
