//! Draws the crash points of each process as a strip under its steps.
//!
//! ```text
//! Shop
//!     begin   insert-orders   commit   publish-events
//!   ✓───────✓───────────────✓────────✗────────────────✓
//! ```

use crate::cli::terminal::{STRONG, painted, style_of};
use crate::engine::simulation::trace::CrashPoint;
use crate::judge::verdict::Verdict;
use crate::model::program::{Point, ProcessName, Side};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};

const INDENTATION: &str = "    ";

/// Columns of a strip: with its indentation and a count it fits a terminal of 80.
const WIDTH_MAX: usize = 66;

/// Limit of strips for one process. The list above them is complete.
const ROWS_MAX: usize = 12;

/// Strips of all processes that leave room on a screen for the findings.
const TERMINAL_ROWS_MAX: usize = 4;

/// A step and the crash point after it, or only the crash point before the first step of a pass.
#[derive(PartialEq)]
struct StripCharacter<'a> {
    step: Option<&'a str>,
    verdict: Verdict,
}

/// The steps from one trigger of a process to its end.
type StripPass<'a> = Vec<StripCharacter<'a>>;

impl StripCharacter<'_> {
    /// Columns before the mark.
    fn width(&self) -> usize {
        self.step.map_or(0, |step| step.chars().count() + 2)
    }
}

/// Prints the strips and their legend. `verdicts` belong to `points`.
pub(super) fn print(out: &mut impl Write, points: &[CrashPoint], verdicts: &[Verdict]) -> io::Result<()> {
    if points.is_empty() {
        return Ok(());
    }
    for (process, passes) in passes(points, verdicts) {
        writeln!(out, "\n  {}", painted(STRONG, process.label(1)))?;
        print_passes(out, &counted(passes))?;
    }
    writeln!(out, "\n  A crash between two steps: {}", legend(verdicts))
}

/// True if the strips are few, and have no service twice.
pub(super) fn fits_a_terminal(points: &[CrashPoint], verdicts: &[Verdict]) -> bool {
    let (mut services, mut rows) = (BTreeSet::new(), 0);
    for (process, passes) in passes(points, verdicts) {
        if !services.insert(process.service) {
            return false;
        }
        rows += counted(passes)
            .iter()
            .map(|(pass, _)| wrapped(pass).len())
            .sum::<usize>();
    }
    rows <= TERMINAL_ROWS_MAX
}

pub(super) fn legend(verdicts: &[Verdict]) -> String {
    let shown: BTreeSet<Verdict> = verdicts.iter().copied().collect();
    let entries = shown
        .iter()
        .rev()
        .map(|verdict| format!("{} {}", mark(*verdict), verdict.name()));
    entries.collect::<Vec<_>>().join("  ")
}

/// Returns the passes of each process, both in the order of the run. Passes of one process can overlap.
fn passes<'a>(points: &'a [CrashPoint], verdicts: &[Verdict]) -> Vec<(ProcessName, Vec<StripPass<'a>>)> {
    let mut processes: Vec<(ProcessName, Vec<StripPass<'a>>)> = Vec::new();
    // The pass that each coming crash point continues.
    let mut continued: BTreeMap<Point, usize> = BTreeMap::new();
    for (crash_point, verdict) in points.iter().zip(verdicts) {
        let (point, process) = (&crash_point.point, crash_point.point.step.process());
        let known = processes.iter().position(|(name, _)| *name == process);
        let index = known.unwrap_or_else(|| {
            processes.push((process, Vec::new()));
            processes.len() - 1
        });
        let passes = &mut processes[index].1;
        let pass = continued.remove(point).unwrap_or_else(|| {
            passes.push(Vec::new());
            passes.len() - 1
        });
        passes[pass].push(StripCharacter {
            step: (point.side == Side::After).then_some(&*point.step.step),
            verdict: *verdict,
        });
        let next = match point.side {
            Side::Before => Some(point.clone()),
            _ => crash_point.also(),
        };
        continued.extend(next.map(|next| {
            (
                Point {
                    side: Side::After,
                    ..next
                },
                pass,
            )
        }));
    }
    processes
}

/// Returns each pass once, with the number of passes that have the same steps and results.
fn counted(passes: Vec<StripPass<'_>>) -> Vec<(StripPass<'_>, usize)> {
    let mut counted: Vec<(StripPass<'_>, usize)> = Vec::new();
    for pass in passes {
        match counted.iter_mut().find(|(known, _)| *known == pass) {
            Some((_, count)) => *count += 1,
            None => counted.push((pass, 1)),
        }
    }
    counted
}

fn print_passes(out: &mut impl Write, passes: &[(StripPass<'_>, usize)]) -> io::Result<()> {
    let rows = passes.iter().flat_map(|(pass, count)| {
        let rows = wrapped(pass);
        let last = rows.len() - 1;
        (rows.into_iter().enumerate()).map(move |(index, cells)| (cells, *count, index == last))
    });
    let mut left_out = 0;
    for (index, (cells, count, is_last)) in rows.enumerate() {
        if index >= ROWS_MAX {
            left_out += cells.len() * count;
            continue;
        }
        let end = match (is_last, count) {
            (false, _) => "─".to_owned(),
            (true, 1) => String::new(),
            (true, _) => format!("  {count} times"),
        };
        print_row(out, cells, &end)?;
    }
    match left_out {
        0 => Ok(()),
        _ => writeln!(out, "{INDENTATION}and {left_out} more in the list above"),
    }
}

/// Returns at least one row.
fn wrapped<'p, 'a>(pass: &'p [StripCharacter<'a>]) -> Vec<&'p [StripCharacter<'a>]> {
    let (mut rows, mut start, mut width) = (Vec::new(), 0, 0);
    for (index, cell) in pass.iter().enumerate() {
        if index > start && width + cell.width() >= WIDTH_MAX {
            rows.push(&pass[start..index]);
            (start, width) = (index, 0);
        }
        width += cell.width() + 1;
    }
    rows.push(&pass[start..]);
    rows
}

fn print_row(out: &mut impl Write, cells: &[StripCharacter<'_>], end: &str) -> io::Result<()> {
    let (mut steps, mut strip) = (String::new(), String::new());
    for cell in cells {
        steps += &format!("{:^width$} ", cell.step.unwrap_or_default(), width = cell.width());
        strip += &("─".repeat(cell.width()) + &mark(cell.verdict));
    }
    writeln!(out, "{INDENTATION}{}\n{INDENTATION}{strip}{end}", steps.trim_end())
}

pub(super) fn mark(verdict: Verdict) -> String {
    painted(style_of(verdict), verdict.symbol())
}
