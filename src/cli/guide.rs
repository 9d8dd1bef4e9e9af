//! The `guide` command: the manual of the scenario language.

use super::CliError;
use crate::language;
use clap::Args;
use std::io::Write;

/// Print the guide to the scenario language
#[derive(Debug, Args)]
#[command(after_help = "Examples:\n  crashpoint guide | less\n  crashpoint guide --grammar")]
pub(super) struct GuideCommand {
    /// Print the reference with all rules instead
    #[arg(long)]
    grammar: bool,
}

impl GuideCommand {
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let manual = match self.grammar {
            true => language::GRAMMAR,
            false => language::GUIDE,
        };
        write!(out, "{manual}")?;
        Ok(0)
    }
}
