//! The cause that a result names is true, and is the one that decided the run.

pub mod claims;
mod deciding;
mod facts;
mod incidental;
mod incidents;
mod labelled;
mod near_causes;
mod nobody;
mod plain_words;
mod reasons;
mod restarts;
mod sentences;

use crate::judge::verdict::judged;
