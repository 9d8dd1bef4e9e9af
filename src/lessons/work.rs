//! Long computations in small pieces, within one budget.
//!
//! A computation has a method `proceed` that does one piece and adds its cost to `spent`, in the units of `Search::advance`.

use super::{Find, Target, Task};

/// Work of a search in one piece.
pub(super) const PIECE: u64 = 2_000;

/// Work for one step or one attempt: some seconds in Wasm.
const WORK_MAX: u64 = crate::base::limits::LESSON_WORK;

/// Work for a number, which includes the search for its bound.
const NUMBER_WORK_MAX: u64 = crate::base::limits::LESSON_NUMBER_WORK;

#[derive(Clone, Copy)]
pub(super) struct LessonBudget {
    spent: u64,
    limit: u64,
}

pub(super) enum WorkProgress<T> {
    Running,
    Done(T),
    OutOfWork,
}

impl LessonBudget {
    pub fn for_task(task: &Task) -> LessonBudget {
        let limit = match task {
            Task::Find(Find {
                target: Target::Number { .. },
                ..
            }) => NUMBER_WORK_MAX,
            _ => WORK_MAX,
        };
        LessonBudget { spent: 0, limit }
    }

    pub fn renewed(self) -> LessonBudget {
        LessonBudget { spent: 0, ..self }
    }

    /// Calls `proceed` at least once, and then until it has a result or has done this much work.
    pub fn advance<T>(&mut self, work: u64, mut proceed: impl FnMut(&mut u64) -> Option<T>) -> WorkProgress<T> {
        let until = self.spent.saturating_add(work);
        loop {
            // A piece without cost must not loop for ever.
            self.spent += 1;
            if let Some(result) = proceed(&mut self.spent) {
                return WorkProgress::Done(result);
            }
            if self.spent >= self.limit {
                return WorkProgress::OutOfWork;
            }
            if self.spent >= until {
                return WorkProgress::Running;
            }
        }
    }
}
