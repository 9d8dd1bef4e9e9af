//! Draws each service once, for a terminal that has no room for every pass. A mark is the worst result of all crashes at its place.
//!
//! ```text
//! Shop   ✓ begin ✓ insert-orders ✓ commit ✗ publish-events ✓
//! ```

use super::strip::{legend, mark};
use crate::cli::terminal::{STRONG, painted};
use crate::engine::simulation::trace::CrashPoint;
use crate::judge::verdict::Verdict;
use crate::model::program::{Program, Service, Side};
use std::collections::BTreeMap;
use std::io::{self, Write};

const WIDTH_MAX: usize = 80;

/// The line of a step, and its name for the crash point after it; no name for that before the first step of a pass.
type MarkedPlace<'a> = (u32, Option<&'a str>);

/// `verdicts` belong to `points`.
pub(super) fn print(
    out: &mut impl Write,
    program: &Program,
    points: &[CrashPoint],
    verdicts: &[Verdict],
) -> io::Result<()> {
    let names = program.services.iter().map(|service| service.name.chars().count());
    let name_width = names.max().unwrap_or(0);

    writeln!(out)?;
    for service in &program.services {
        let mut name = &*service.name;
        for row in rows(
            &worst_verdicts(service, points, verdicts),
            WIDTH_MAX.saturating_sub(name_width + 3),
        ) {
            writeln!(out, "  {} {row}", painted(STRONG, format!("{name:<name_width$}")))?;
            name = "";
        }
    }
    writeln!(out, "\n  The worst crash after each step: {}", legend(verdicts))
}

fn worst_verdicts<'a>(
    service: &Service,
    points: &'a [CrashPoint],
    verdicts: &[Verdict],
) -> BTreeMap<MarkedPlace<'a>, Verdict> {
    let mut worst = BTreeMap::new();
    for (CrashPoint { point, line, .. }, verdict) in points.iter().zip(verdicts) {
        if point.step.service == service.name {
            let step = (point.side == Side::After).then_some(&*point.step.step);
            let known = worst.entry((*line, step)).or_insert(*verdict);
            *known = (*known).min(*verdict);
        }
    }
    worst
}

/// The beginning of a pass begins a row, too.
fn rows(places: &BTreeMap<MarkedPlace<'_>, Verdict>, width_max: usize) -> Vec<String> {
    let (mut rows, mut width) = (Vec::<String>::new(), 0);
    for ((_, step), verdict) in places {
        let Some(step) = step else {
            rows.push(format!(" {}", mark(*verdict)));
            width = 2;
            continue;
        };

        let (cell, cell_width) = (format!(" {step} {}", mark(*verdict)), step.chars().count() + 3);
        match rows.last_mut() {
            Some(row) if width + cell_width <= width_max => row.push_str(&cell),
            _ => {
                rows.push(format!("  {cell}"));
                width = 2;
            }
        }
        width += cell_width;
    }
    rows
}
