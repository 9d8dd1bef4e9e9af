//! Counts how often each line has run, to name the busiest one when a run reaches its limit.

use super::watch::{RepeatedWork, Repetition};
use crate::base::value::Millis;
use crate::model::program::Program;
use std::rc::Rc;

/// A line with fewer runs says nothing about a limit.
const RUNS_MIN: u32 = 3;

/// Idle polls and loops without requests are named only if they outnumber the recorded steps by this factor.
const SILENT_FACTOR: u32 = 100;

/// By line.
#[derive(Clone, Debug, Default)]
pub(in crate::engine::simulation) struct LineCounts(Rc<Vec<LineCount>>);

#[derive(Clone, Copy, Debug, Default)]
struct LineCount {
    runs: u32,
    /// The runs that an event records.
    events: u32,
}

impl LineCount {
    fn weight(&self) -> u32 {
        self.events.max(self.runs / SILENT_FACTOR)
    }
}

impl LineCounts {
    pub fn add_runs(&mut self, line: u32, runs: u32) {
        let count = self.of(line);
        count.runs = count.runs.saturating_add(runs);
    }

    pub fn add_event(&mut self, line: u32) {
        self.of(line).events += 1;
    }

    fn of(&mut self, line: u32) -> &mut LineCount {
        let (counts, index) = (Rc::make_mut(&mut self.0), line as usize);
        if counts.len() <= index {
            counts.resize(index + 1, LineCount::default());
        }
        &mut counts[index]
    }

    /// The lines of one loop differ by at most one run. Of those it takes the first that changes something.
    pub fn busiest(&self, program: &Program, now: Millis) -> Option<Repetition> {
        let most = self
            .0
            .iter()
            .map(LineCount::weight)
            .max()
            .filter(|most| *most >= RUNS_MIN)?;
        let busy = (0..).zip(self.0.iter()).filter(|(_, count)| count.weight() >= most - 1);
        let line = busy.map(|(line, _)| line).min_by_key(|line| !writes(program, *line))?;
        let above = program.processes().filter(|(_, service, _)| service.line <= line);
        let (.., instances) = above.max_by_key(|(_, service, _)| service.line)?;
        Some(Repetition {
            instance: instances.start,
            work: RepeatedWork::Busiest(line),
            every: None,
            failure: None,
            lasts_until: Some(now),
        })
    }
}

fn writes(program: &Program, line: u32) -> bool {
    let mut requests = program.services.iter().flat_map(|service| service.requests());
    requests.any(|(_, at_line, request)| at_line == line && !program.written_by(request).is_empty())
}
