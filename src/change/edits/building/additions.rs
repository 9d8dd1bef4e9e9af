//! The additions that one part offers. Each must compile, and without faults keep its new promise and all that held before.

use super::draft::{Draft, Proposal};
use super::promises::broken_without_faults;
use super::{consumers, steps};
use crate::change::edits::read;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::writing::stated_results;
use crate::model::program::Scenario;
use crate::model::program::part::Part;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(crate) struct Additions {
    pub text: Rc<str>,
    scenario: Rc<Scenario>,
    proposals: Vec<Proposal>,
    /// The promises that the text breaks without faults. The first check finds them.
    broken: Option<Vec<String>>,
}

impl Additions {
    /// Finds the proposals, and checks none.
    pub fn of(text: &Rc<str>, scenario: &Rc<Scenario>, part: Part) -> Additions {
        let editable = Editable::new(text, scenario);
        let proposals = match part {
            Part::Service(service) => steps::proposals(&editable, service),
            Part::Queue(queue) => consumers::proposals(&editable, queue),
            Part::Database(_) | Part::Broker(_) | Part::Table { .. } | Part::Outside(_) => Vec::new(),
        };
        Additions {
            text: Rc::clone(text),
            scenario: Rc::clone(scenario),
            proposals,
            broken: None,
        }
    }

    /// The proposals that no run has refused yet, each with its number.
    pub fn offered(&self) -> impl Iterator<Item = (usize, &Proposal)> {
        let numbered = self.proposals.iter().enumerate();
        numbered.filter(|(_, proposal)| !proposal.drafts.is_empty())
    }

    pub fn is_pending(&self) -> bool {
        self.proposals.iter().any(Proposal::is_pending)
    }

    /// Makes one run.
    pub fn advance(&mut self) {
        if let Some(number) = self.proposals.iter().position(Proposal::is_pending) {
            self.check(number);
        }
    }

    /// Returns the addition with this number, unless a run refuses it. `expect` goes as it does with a switch.
    pub fn take(&mut self, number: usize) -> Option<Draft> {
        while self.proposals.get(number)?.is_pending() {
            self.check(number);
        }
        let draft = self.proposals[number].drafts.first()?;
        Some(Draft {
            text: stated_results::after_edit(&self.text, &draft.text),
            ..draft.clone()
        })
    }

    fn check(&mut self, number: usize) {
        let Some(broken_before) = &self.broken else {
            self.broken = Some(broken_without_faults(&self.text, &self.scenario));
            return;
        };
        let proposal = &mut self.proposals[number];
        let text = &proposal.drafts[0].text;
        proposal.is_checked = read(text).is_some_and(|scenario| {
            let broken = broken_without_faults(text, &scenario);
            broken.iter().all(|promise| broken_before.contains(promise))
        });
        if !proposal.is_checked {
            proposal.drafts.remove(0);
        }
    }
}
