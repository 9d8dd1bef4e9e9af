//! A failed property, and a short text that shows it.

use super::grammar::indentation;
use super::properties;
use crashpoint::judge::load;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

pub struct Failure {
    pub seed: u64,
    pub text: String,
    pub message: String,
}

/// Returns the result of the work, or the message of its panic.
pub fn caught<T>(work: impl FnOnce() -> T) -> Result<T, String> {
    catch_unwind(AssertUnwindSafe(work)).map_err(|panic| match panic.downcast_ref::<&str>() {
        Some(message) => (*message).to_owned(),
        None => panic.downcast_ref::<String>().cloned().unwrap_or_default(),
    })
}

/// The first words of a message, without the numbers in which failures of one kind differ.
pub fn property(message: &str) -> String {
    let words = message.split([':', '\n']).next().unwrap_or_default();
    words.replace(|letter: char| letter.is_ascii_digit(), "")
}

impl Failure {
    /// Deletes each line, with its block, that the failure does not need.
    pub fn shrink(&mut self) {
        for line in (1..self.text.lines().count()).rev() {
            let text = without_block(&self.text, line);
            if load::read(&text).is_ok()
                && let Err(message) = caught(|| properties::check(&text, self.seed))
                && property(&message) == property(&self.message)
            {
                (self.text, self.message) = (text, message);
            }
        }
    }
}

fn without_block(text: &str, first: usize) -> String {
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    let depth = indentation(lines[first]).len();
    let later = lines[first + 1..].iter();
    let kept = later.skip_while(|line| indentation(line).len() > depth);
    lines[..first].iter().chain(kept).copied().collect()
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "GENERATED_SEED={} {}\n{}", self.seed, self.message, self.text)
    }
}
