//! Chooses the reason why the second attempt was not recognised: no record of the first one, or one that came too late, was missed or
//! has another key.

use super::super::reason::{Reason, Sign};
use super::Fork;
use crate::base::fact::EventId;

impl Fork<'_, '_> {
    /// Says why nothing recognised the second attempt as a duplicate of the first.
    pub(super) fn unrecognised(&self) -> Option<Reason> {
        let trace = self.trace;
        if !self.are_rounds_of_loop()
            && let Some((column, relation)) = self.different_key()
        {
            let reason = say!(trace, [self.second] => why_new_key(plain(&column), place(relation)))?;
            return Some(reason.showing(Sign::Leads));
        }
        if let Some(queue) = self.forgetful_filter() {
            let reason = say!(trace, [self.second] => why_id_forgotten(place(queue)))?;
            return Some(reason.showing(Sign::Leads));
        }

        if trace.is_in_handler(self.first) && trace.is_in_handler(self.second) {
            return self.unrecognised_by_handler();
        }
        self.unrecognised_by_sender()
    }

    /// The rounds of a loop are no attempts, unless one follows a failure.
    fn are_rounds_of_loop(&self) -> bool {
        let trace = self.trace;
        let (one, other) = self.top();
        trace.is_same_pass(one, other) && trace.before(one.max(other)).all(|step| trace.failure(step).is_none())
    }

    /// Only handlers are expected to detect duplicates. For a sender or poller, a repetition or a race is the whole reason.
    fn unrecognised_by_sender(&self) -> Option<Reason> {
        if self.is_one_pass() || self.repeated().is_some() {
            return None;
        }
        let reason = self.record_not_found(&self.checked())?;
        reason.signs.contains(&Sign::Leads).then_some(reason)
    }

    fn unrecognised_by_handler(&self) -> Option<Reason> {
        let checks = self.checked();
        let Some(first_check) = checks.first() else {
            return self.unchecked();
        };
        // One check cannot tell two effects of its own pass apart.
        if self.is_one_pass() && checks.iter().all(|check| check.step <= self.first) {
            return say!(self.trace, [first_check.step] => why_checked_once(place(first_check.table)));
        }
        self.record_not_found(&checks)
    }

    /// The handler looked for the first attempt in no table.
    fn unchecked(&self) -> Option<Reason> {
        let Fork {
            trace, first, second, ..
        } = *self;
        if self.is_one_pass() && trace.received(first) == trace.received(second) {
            return None;
        }
        if let Some(reason) = self.not_remembered() {
            return Some(reason);
        }
        if self.are_different_inputs() || trace.before(second).any(|step| self.tests_row_of_first_attempt(step)) {
            return None;
        }

        if first < second {
            return say!(trace, [first] => why_no_record(who(second)));
        }
        say!(trace, [first] => why_no_record_anywhere())
    }

    /// True if a step found a row that the first attempt had inserted, and a branch tested its result.
    fn tests_row_of_first_attempt(&self, look: EventId) -> bool {
        let trace = self.trace;
        if !trace.is_asked(look) {
            return false;
        }
        let mut inserts = trace.found(look).filter_map(|row| trace.inserter(row));
        inserts.any(|insert| trace.is_same_pass(insert, self.first))
    }

    fn is_one_pass(&self) -> bool {
        self.trace.is_same_pass(self.first, self.second)
    }
}
