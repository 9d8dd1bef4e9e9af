//! The additions that one part offers. Each must compile, and without faults keep its new promise and all that held before.

use super::draft::{Draft, Proposal};
use super::fault_free::{broken_without_faults, kept};
use super::proposals;
use crate::change::edits::outbox::with_new_requests_stored;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::writing::stated_results;
use crate::model::program::Scenario;
use crate::model::program::part::Part;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(crate) struct Additions {
    pub text: Rc<str>,
    /// The number of the input of a service.
    pub input: usize,
    scenario: Rc<Scenario>,
    proposals: Vec<Proposal>,
    /// The promises that the text breaks without faults. The first check finds them.
    broken: Option<Vec<String>>,
}

impl Additions {
    /// Finds the proposals of a menu, and checks none. `input` is the number of the input of a service.
    pub fn of(text: &Rc<str>, scenario: &Rc<Scenario>, part: Part, input: usize) -> Additions {
        Additions::new(
            text,
            scenario,
            input,
            proposals::of_menu(&Editable::new(text, scenario), part, input),
        )
    }

    /// The same for those that connect the part with another one.
    pub fn of_drag(text: &Rc<str>, scenario: &Rc<Scenario>, part: Part, input: usize) -> Additions {
        Additions::new(
            text,
            scenario,
            input,
            proposals::of_drag(&Editable::new(text, scenario), part, input),
        )
    }

    fn new(text: &Rc<str>, scenario: &Rc<Scenario>, input: usize, proposals: Vec<Proposal>) -> Additions {
        Additions {
            text: Rc::clone(text),
            scenario: Rc::clone(scenario),
            input,
            proposals,
            broken: None,
        }
    }

    /// The proposals that no run has refused yet, each with its number.
    pub fn offered(&self) -> impl Iterator<Item = (usize, &Proposal)> {
        let numbered = self.proposals.iter().enumerate();
        numbered.filter(|(_, proposal)| proposal.is_possible())
    }

    /// The proposal that connects with this part, and its number. It may have been refused.
    pub fn towards(&self, other: Part) -> Option<(usize, &Proposal)> {
        self.proposals
            .iter()
            .enumerate()
            .find(|(_, proposal)| proposal.other == Some(other))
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
        let direct = &proposal.drafts[0].text;
        let joined = with_new_requests_stored(&self.text, direct).and_then(|text| kept(&text, broken_before));
        match joined.or_else(|| kept(direct, broken_before)) {
            Some(text) => (proposal.drafts[0].text, proposal.is_checked) = (text, true),
            None => {
                proposal.drafts.remove(0);
                proposal.breaks_promise = true;
            }
        }
    }
}
