//! The keys with which a browser may read the opened file. Every account on the machine can reach the server.

use std::sync::atomic::{AtomicBool, Ordering};

pub struct Keys {
    /// Valid while the server runs. Only the terminal and the browsers that were let in know it.
    pub lasting: String,
    /// For the command line of the browser, which other accounts can read.
    pub single_use: String,
    is_used: AtomicBool,
}

impl Keys {
    pub fn new() -> Result<Keys, getrandom::Error> {
        Ok(Keys {
            lasting: random_key()?,
            single_use: random_key()?,
            is_used: AtomicBool::new(false),
        })
    }

    /// True if this key lets a browser in. The call uses up the single-use key.
    pub fn admit(&self, key: &str) -> bool {
        key == self.lasting || key == self.single_use && !self.is_used.swap(true, Ordering::SeqCst)
    }
}

fn random_key() -> Result<String, getrandom::Error> {
    Ok(format!("{:016x}{:016x}", getrandom::u64()?, getrandom::u64()?))
}
