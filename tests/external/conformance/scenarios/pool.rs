//! Runs cells in parallel.

use super::cell::{Cell, CellResult};
use std::borrow::Borrow;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

/// Cells between two progress messages.
const PROGRESS: usize = 100;

/// Returns the results in the order of the cells. No cell starts after `until`.
pub fn run_cells(
    cells: &[impl Borrow<Cell> + Sync],
    at_once: usize,
    until: Option<Instant>,
    run: &(dyn Fn(&Cell) -> CellResult + Sync),
) -> Vec<CellResult> {
    let results: Vec<OnceLock<CellResult>> = cells.iter().map(|_| OnceLock::new()).collect();
    let next = AtomicUsize::new(0);
    let work = || {
        loop {
            let index = next.fetch_add(1, Ordering::Relaxed);
            let Some(cell) = cells.get(index).map(Borrow::borrow) else {
                return;
            };
            if until.is_some_and(|until| Instant::now() > until) {
                return;
            }
            if index % PROGRESS == PROGRESS - 1 {
                println!("... {} {index} of {}", cell.system, cells.len());
            }
            results[index].get_or_init(|| run(cell));
        }
    };
    std::thread::scope(|scope| (0..at_once).for_each(|_| _ = scope.spawn(work)));
    let late = || CellResult::not_run("the time limit of the run was reached");
    let results = results.into_iter();
    results.map(|result| result.into_inner().unwrap_or_else(late)).collect()
}
