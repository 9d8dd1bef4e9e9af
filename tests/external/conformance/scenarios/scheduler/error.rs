use std::fmt;

/// The harness failed; the cell has no result.
#[derive(Clone, Debug)]
pub struct HarnessError {
    pub what: String,
    /// Two message ids are too close in age to expire only one of them. The cell is repeated with pauses.
    pub too_close: bool,
}

impl HarnessError {
    pub fn new(what: impl ToString) -> HarnessError {
        HarnessError {
            what: what.to_string(),
            too_close: false,
        }
    }
}

impl fmt::Display for HarnessError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.what)
    }
}
