//! The repair that the page offers for a broken design. It is searched in slices, after everything else that the page computes.

use crate::app::core::design_text::scenario_id;
use crate::app::core::session::Session;
use crate::app::core::slices::{Job, SLICE};
use crate::challenges;
use crate::repair::{Repair, RepairSearch};
use crate::verdict::Verdict;
use std::rc::Rc;

/// The search for the text that was open when it began.
#[derive(Clone, Debug, Default)]
pub struct RepairState {
    text: Option<Rc<str>>,
    search: Option<Job<RepairSearch>>,
    found: Option<Rc<Repair>>,
}

impl RepairState {
    /// The repair of the open text, once it is found.
    pub fn current(&self, session: &Session) -> Option<&Rc<Repair>> {
        self.found.as_ref().filter(|_| self.is_of(session))
    }

    fn is_of(&self, session: &Session) -> bool {
        let text = self.text.as_ref();
        text.is_some_and(|text| Rc::ptr_eq(text, &session.loaded.text))
    }

    /// True while the search for a repair has work. To find the repair is the task of an exercise, so none is offered there.
    pub fn is_pending(&self, session: &Session) -> bool {
        let is_settled = !session.is_dragging() && !session.is_outdated() && session.long_run.is_none();
        let is_broken = matches!(session.loaded.run.verdict(), Verdict::Broken(_));
        let is_open = self.search.is_some() || !self.is_of(session);
        is_settled && is_broken && is_open && challenges::find(scenario_id(&session.text)).is_none()
    }

    /// One slice, if something is to be computed.
    pub fn advance(&mut self, session: &Session) {
        if !self.is_pending(session) {
            return;
        }
        let loaded = &session.loaded;
        if !self.is_of(session) {
            *self = RepairState {
                text: Some(loaded.text.clone()),
                search: Some(Job::new(RepairSearch::new(&loaded.text, &loaded.scenario))),
                found: None,
            };
            return;
        }
        let Some(search) = self.search.clone() else { return };
        let mut search = search.borrow_mut();
        if search.advance(SLICE) {
            self.found = search.found().cloned().map(Rc::new);
            self.search = None;
        }
    }
}
