//! The branches that a run took, and the reads that decided them: the control dependence of a dynamic slice (Agrawal and Horgan,
//! "Dynamic Program Slicing", 1990).
//!
//! They are found by running the program again, so sweeps and searches do not pay for them.

mod recorder;
mod variables;

use super::branch::Decisions;
use super::history::RunHistory;
use super::kernel::{Budget, Kernel};
use super::run::Trace;
use recorder::DecisionRecorder;
use std::rc::Rc;

impl Trace {
    /// The decisions of the run, collected at the first call. Of a long run, those of the events in its history.
    pub(crate) fn decisions(&self) -> &Decisions {
        self.decisions.get_or_init(|| Rc::new(collect(self)))
    }
}

fn collect(trace: &Trace) -> Decisions {
    let mut world = trace.world_at_start();
    let mut recorder = DecisionRecorder::new(&trace.program);
    let budget = Budget::events(trace.budget().min(RunHistory::EVENTS_MAX));
    loop {
        let mut kernel = Kernel {
            program: &trace.program,
            world: &mut world,
            recorder: &mut recorder,
            budget,
        };
        if kernel.turn().is_some() {
            return with_passes(recorder.finish(), trace.history());
        }
        recorder.note_first_steps(&world);
    }
}

fn with_passes(mut decisions: Decisions, history: &RunHistory) -> Decisions {
    for (index, branch) in decisions.branches.iter().enumerate() {
        if let Some(pass) = branch.execution.event().and_then(|event| history.pass_of(event)) {
            decisions.by_pass.entry(pass).or_default().push(index);
        }
    }
    decisions
}
