//! Changes that the page offers for a design that fails: repairs, steps, choices and other designs. They are searched in slices, and
//! only on request: the search would otherwise follow every drag.

use super::design::DesignState;
use crate::analysis::edits::{DiffLine, Offer, OfferKind, OfferSearch};
use crate::app::core::session::{Overlay, Session};
use crate::app::core::slices::{SLICE, Sliced};
use crate::app::run_view::design_summary::DesignSummary;
use crate::base::texts::{self, Language};
use crate::catalog::challenges;
use std::rc::Rc;

/// Shows each offer with its difference and its caveats. An offer is taken only from here.
pub const DIALOG: Overlay = Overlay::Dialog("changes");

/// The search for the text that was open when it began.
#[derive(Clone, Debug, Default)]
pub struct ChangesState {
    text: Option<Rc<str>>,
    search: Option<Sliced<OfferSearch>>,
    /// The offers so far. Later ones are only appended.
    settled: Vec<Rc<Offer>>,
    found: Option<Rc<FoundChanges>>,
}

#[derive(Debug)]
pub struct FoundChanges {
    /// The best first.
    pub offers: Vec<Rc<Offer>>,
    remarks: Vec<(Language, String)>,
}

impl FoundChanges {
    fn of(search: &OfferSearch) -> FoundChanges {
        let remark = |language| Some((language, search.remark(language)?));
        FoundChanges {
            offers: search.offers().iter().cloned().map(Rc::new).collect(),
            remarks: Language::ALL.into_iter().filter_map(remark).collect(),
        }
    }

    /// "The search found no change that repairs this design completely."; may be empty.
    pub fn remark(&self, language: Language) -> &str {
        let remark = self.remarks.iter().find(|(own, _)| *own == language);
        remark.map_or("", |(_, remark)| remark)
    }
}

/// Empty while the dialog is closed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChangesView {
    /// The open design.
    pub now: DesignSummary,
    pub remark: String,
    /// The change that is being checked; `None` once the search is over.
    pub progress: Option<String>,
    pub list: Vec<ChangeView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeView {
    pub kind: OfferKind,
    /// "Add an outbox".
    pub name: String,
    pub summary: DesignSummary,
    /// "Crash points that hold: 4 of 7 → 12 of 12".
    pub counts: String,
    pub sentence: String,
    /// Always in sight: conditions, a weaker promise, a new loss.
    pub warnings: Vec<String>,
    /// The other caveats, which are folded.
    pub costs: Vec<String>,
    pub difference: Rc<[DiffLine]>,
    pub button: &'static str,
}

impl ChangesState {
    /// The offers for the open text, once the search is over.
    pub fn current(&self, session: &Session) -> Option<&Rc<FoundChanges>> {
        self.found
            .as_ref()
            .filter(|_| self.is_of(session) && !session.is_outdated())
    }

    /// The offers for the open text, also while the search goes on.
    pub fn offers(&self, session: &Session) -> &[Rc<Offer>] {
        if self.is_of(session) && !session.is_outdated() {
            &self.settled
        } else {
            &[]
        }
    }

    fn is_of(&self, session: &Session) -> bool {
        let text = self.text.as_ref();
        text.is_some_and(|text| Rc::ptr_eq(text, &session.loaded.text))
    }

    /// True until the open text has been searched. To find the repair is the task of an exercise, so none is offered there.
    pub fn is_pending(&self, session: &Session) -> bool {
        let is_settled = !session.is_dragging() && !session.is_outdated() && session.long_run.is_none();
        is_settled && self.is_unknown(session)
    }

    /// True if the open text has not been searched yet, and will be.
    pub fn is_unknown(&self, session: &Session) -> bool {
        self.current(session).is_none() && challenges::find(crate::app::core::presets::origin(&session.text)).is_none()
    }

    /// Computes one slice.
    pub fn advance(&mut self, session: &Session) {
        let loaded = &session.loaded;
        let Some(search) = self.search.clone().filter(|_| self.is_of(session)) else {
            *self = ChangesState {
                text: Some(loaded.text.clone()),
                search: Some(Sliced::new(OfferSearch::new(&loaded.text, &loaded.scenario))),
                settled: Vec::new(),
                found: None,
            };
            return;
        };
        let mut search = search.borrow_mut();
        let is_over = search.advance(SLICE);
        let new = search.settled_offers().iter().skip(self.settled.len());
        self.settled.extend(new.cloned().map(Rc::new));
        if is_over {
            (self.search, self.found) = (None, Some(Rc::new(FoundChanges::of(&search))));
        }
    }

    pub(super) fn view(&self, design: &DesignState, session: &Session) -> ChangesView {
        let language = session.language;
        if session.overlay != Some(DIALOG) {
            return ChangesView::default();
        }
        let found = self.current(session);
        ChangesView {
            now: design.summary(session),
            remark: found.map_or("", |found| found.remark(language)).to_owned(),
            progress: found.is_none().then(|| self.progress(session)),
            list: self
                .offers(session)
                .iter()
                .map(|offer| change(offer, language))
                .collect(),
        }
    }

    fn progress(&self, session: &Session) -> String {
        let (search, language) = (self.search.as_ref().filter(|_| self.is_of(session)), session.language);
        match search.and_then(|search| search.borrow_mut().examined(language)) {
            Some(change) => texts::changes_checking(language, &change),
            None => texts::changes_pending(language).to_owned(),
        }
    }
}

fn change(offer: &Offer, language: Language) -> ChangeView {
    let warnings = offer.warnings(language);
    let mut costs = offer.caveats(language);
    costs.retain(|caveat| !warnings.contains(caveat));
    ChangeView {
        kind: offer.kind,
        name: offer.heading(language),
        summary: DesignSummary::of_offer(offer, language),
        counts: texts::change_counts(language, &offer.counts(language)),
        sentence: offer.sentence(language),
        warnings,
        costs,
        difference: offer.difference.as_slice().into(),
        button: match offer.sibling {
            Some(_) => texts::open_other_design(language),
            None => texts::take_change(language),
        },
    }
}
