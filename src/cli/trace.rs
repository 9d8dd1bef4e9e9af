//! The `trace` command: every event of one run.

use super::options::EventsOption;
use super::source::ScenarioArgument;
use super::{CliError, output, progress};
use crate::engine::simulation::run;
use clap::Args;
use std::io::Write;

/// Print every event of the run
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  crashpoint trace O10
  crashpoint trace my.crash --events 50      The first 50 events")]
pub(super) struct TraceCommand {
    #[command(flatten)]
    scenario: ScenarioArgument,
    #[command(flatten)]
    limit: EventsOption,
}

impl TraceCommand {
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let (text, scenario) = self.scenario.load()?;
        output::draft(out, &text)?;
        let events_max = self.limit.of_run(&text, &scenario, &scenario.bare_faults());
        let trace = progress::during("Running", |_| {
            run(&scenario.program, &scenario.bare_faults(), events_max)
        });
        output::trace(out, &scenario, &trace)?;
        Ok(0)
    }
}
