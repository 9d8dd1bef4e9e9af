//! Results of cells in a file, one JSON line each. A run that is started again skips the cells whose result is settled.
//!
//! An entry counts only for the same servers, text, fault and predicted final state.

use super::cell::{CellResult, Outcome};
use std::collections::BTreeMap;
use std::fs::File;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Write;
use std::sync::{Mutex, PoisonError};

#[derive(Default)]
pub struct Journal {
    /// Results of earlier runs, the oldest first.
    known: BTreeMap<u64, Vec<CellResult>>,
    file: Option<Mutex<File>>,
}

impl Journal {
    /// Reads or creates the file. Errors: it cannot be opened.
    pub fn open(path: &str) -> Result<Journal, String> {
        let problem = |error: std::io::Error| format!("{path}: {error}");
        let file = File::options().create(true).append(true).open(path).map_err(problem)?;
        let mut known: BTreeMap<u64, Vec<CellResult>> = BTreeMap::new();
        // The last line of an interrupted run may be incomplete.
        let text = std::fs::read_to_string(path).map_err(problem)?;
        for (key, result) in text.lines().filter_map(|line| serde_json::from_str(line).ok()) {
            known.entry(key).or_default().push(result);
        }
        let file = Some(Mutex::new(file));
        Ok(Journal { known, file })
    }

    /// Returns the known result of a cell that is settled; else runs it and notes the result.
    pub fn known_or(&self, cell: impl Hash, run: impl FnOnce() -> CellResult) -> CellResult {
        let mut hasher = DefaultHasher::new();
        cell.hash(&mut hasher);
        let key = hasher.finish();
        let known = self.known.get(&key).map_or(&[][..], Vec::as_slice);
        if let Some(result) = known.last().filter(|result| result.is_settled()) {
            return result.clone();
        }
        let mut result = run();
        let earlier = known.iter().rev().find_map(|before| match &before.outcome {
            Outcome::Disagrees(difference) => Some(difference.clone()),
            Outcome::NotRun(reason) => Some(format!("not run: {reason}")),
            _ => None,
        });
        result.disagreed_before = earlier.or(result.disagreed_before);
        if let (Some(file), Ok(line)) = (&self.file, serde_json::to_string(&(key, &result))) {
            let mut file = file.lock().unwrap_or_else(PoisonError::into_inner);
            // A cell without an entry is only run again.
            let _ = file.write_all(format!("{line}\n").as_bytes());
        }
        result
    }
}
