//! Standard output and standard error: colours on a terminal, notes, and pipes that are closed early.

use crate::verdict::Verdict;
use anstream::{AutoStream, ColorChoice};
use clap::builder::styling::{AnsiColor, Style};
use std::fmt::Display;
use std::io::{self, BufWriter, Write};
use std::sync::LazyLock;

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
        true => format!("{style}{text}{style:#}"),
        false => text.to_string(),
    }
}

pub(super) fn style_of(verdict: Verdict) -> Style {
    match verdict {
        Verdict::Healthy => GOOD,
        Verdict::Broken(_) => ERROR,
        Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown => WARNING,
    }
}

/// Returns standard output. It passes all bytes on, since `text` must print a file as it is: [`painted`] decides about colours.
pub(super) fn standard_output() -> impl Write {
    let stream: Box<dyn Write> = match output_has_colours() {
        // Enables colours in the console of Windows.
        true => Box::new(AutoStream::always(io::stdout())),
        false => Box::new(io::stdout()),
    };
    BufWriter::new(UntilClosed(Some(stream)))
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
    // A closed standard error cannot be reported anywhere.
    let _ = writeln!(anstream::stderr().lock(), "{note}");
}

pub(super) fn print_error(message: &str) {
    print_note(&format!("{ERROR}error{ERROR:#}: {message}"));
}

pub(super) fn print_warning(message: &str) {
    print_note(&format!("{WARNING}warning{WARNING:#}: {message}"));
}

pub(super) fn warn_no_effect(argument: &str, reason: &str) {
    print_warning(&format!("{argument} has no effect: {reason}"));
}
