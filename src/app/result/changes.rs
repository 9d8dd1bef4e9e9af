//! Changes that the page offers for a design that fails or has a doubt: repairs, steps, choices and other designs. They are searched in slices, and
//! only on request: the search would otherwise follow every drag.

use super::design::DesignState;
use crate::app::core::session::{Overlay, Session};
use crate::app::core::slices::{SLICE, Sliced};
use crate::app::run_view::design_summary::{DesignSummary, OutcomeTone};
use crate::base::texts::{self, Language};
use crate::catalog::challenges;
use crate::change::edits::early_search::{EarlySearch, ListedOffer, OfferState};
use crate::change::edits::{DiffLine, Offer, OfferKind};
use std::rc::Rc;

/// Shows each offer with its difference and its caveats. An offer is taken only from here.
pub const DIALOG: Overlay = Overlay::Dialog("changes");

/// The search for the text that was open when it began.
#[derive(Clone, Debug, Default)]
pub struct ChangesState {
    text: Option<Rc<str>>,
    search: Option<Sliced<EarlySearch>>,
    /// The offers so far. Later ones are appended.
    settled: Vec<ListedOffer>,
    found: Option<Rc<FoundChanges>>,
}

#[derive(Debug)]
pub struct FoundChanges {
    /// In the order of the list.
    pub offers: Vec<Rc<Offer>>,
    remarks: Vec<(Language, String)>,
}

impl FoundChanges {
    fn of(search: &EarlySearch) -> FoundChanges {
        let remark = |language| Some((language, search.remark(language)?));
        FoundChanges {
            offers: search.offers().iter().map(as_known).collect(),
            remarks: Language::ALL.into_iter().filter_map(remark).collect(),
        }
    }

    /// "The search found no change that repairs this design completely."; may be empty.
    pub fn remark(&self, language: Language) -> &str {
        let remark = self.remarks.iter().find(|(written_in, _)| *written_in == language);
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
    /// "Crash points that hold: 4 of 7 → 12 of 12"; empty until all were tried.
    pub counts: String,
    /// May be empty.
    pub sentence: String,
    /// The reason why a choice has no third way, at the first choice that has one; else empty.
    pub only_way: String,
    /// "Mends Warehouse. Billing can still call provider twice."; may be empty.
    pub progress: String,
    /// Always in sight: conditions, a weaker promise, a new loss.
    pub warnings: Vec<String>,
    /// The other caveats, which are folded.
    pub costs: Vec<String>,
    pub difference: Rc<[DiffLine]>,
    pub button: &'static str,
    /// It stands under "More": it changes several services and weakens a promise, and the list begins with a plainer offer.
    pub is_folded: bool,
}

impl ChangesState {
    /// The offers for the open text, once the search is over.
    pub fn current(&self, session: &Session) -> Option<&Rc<FoundChanges>> {
        self.found
            .as_ref()
            .filter(|_| self.is_of(session) && !session.is_outdated())
    }

    /// The offers for the open text, also while the search goes on.
    pub(super) fn offers(&self, session: &Session) -> &[ListedOffer] {
        if self.is_of(session) && !session.is_outdated() {
            &self.settled
        } else {
            &[]
        }
    }

    pub(super) fn offer_to_take(&self, index: usize, session: &Session) -> Option<Rc<Offer>> {
        self.offers(session).get(index).map(as_known)
    }

    pub(super) fn is_of(&self, session: &Session) -> bool {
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

    /// Begins the search for the open text.
    pub(super) fn begin(&mut self, search: EarlySearch, session: &Session) {
        *self = ChangesState {
            text: Some(session.loaded.text.clone()),
            search: Some(Sliced::new(search)),
            settled: Vec::new(),
            found: None,
        };
    }

    /// Computes one slice.
    pub(super) fn advance(&mut self) {
        let Some(search) = self.search.clone() else { return };
        let mut search = search.borrow_mut();
        let is_over = search.advance(SLICE);
        self.settled = search.offers();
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
        let list = changes(self.offers(session), language);
        let remark = found.map_or("", |found| found.remark(language));
        let is_said = list.iter().any(|change| change.only_way == remark);
        ChangesView {
            now: design.summary(session),
            remark: if is_said { "" } else { remark }.to_owned(),
            progress: found.is_none().then(|| self.progress(session)),
            list,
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

fn as_known(listed: &ListedOffer) -> Rc<Offer> {
    match listed.state {
        OfferState::Checked => listed.offer.clone(),
        _ => Rc::new(listed.offer.uncounted()),
    }
}

/// A failure is certain after one run. Dots, counts and green need all of them.
fn summary(listed: &ListedOffer, language: Language) -> DesignSummary {
    let whole = DesignSummary::of_offer(&listed.offer, language);
    let reservation = match listed.state {
        OfferState::Checked => return whole,
        OfferState::Checking => texts::change_is_checking(language),
        OfferState::TooLarge => texts::change_is_too_large(language),
    };
    let known = match whole.tone {
        OutcomeTone::Fails | OutcomeTone::Repeats => DesignSummary {
            dots: Vec::new(),
            ..whole
        },
        OutcomeTone::Holds | OutcomeTone::Open => DesignSummary::saying(texts::change_holds_so_far(language)),
    };
    DesignSummary {
        count: reservation.to_owned(),
        ..known
    }
}

/// Each view depends only on the offers before it, so that a later offer changes none.
fn changes(offers: &[ListedOffer], language: Language) -> Vec<ChangeView> {
    let mut list: Vec<ChangeView> = Vec::new();
    for listed in offers {
        let mut view = change(listed, language);
        view.is_folded = listed.offer.is_bundle() && !list.is_empty();
        if list.iter().any(|earlier| earlier.only_way == view.only_way) {
            view.only_way.clear();
        }
        list.push(view);
    }
    list
}

fn change(listed: &ListedOffer, language: Language) -> ChangeView {
    let offer = as_known(listed);
    ChangeView {
        kind: offer.kind,
        name: offer.heading(language),
        summary: summary(listed, language),
        counts: match listed.state {
            OfferState::Checked => texts::change_counts(language, &offer.counts(language)),
            _ => String::new(),
        },
        is_folded: false,
        sentence: offer.changes(language),
        only_way: offer.only_way(language).unwrap_or_default(),
        progress: offer.progress(language).unwrap_or_default(),
        warnings: offer.warnings(language),
        costs: offer.costs(language),
        difference: offer.difference.as_slice().into(),
        button: match offer.sibling {
            Some(_) => texts::open_other_design(language),
            None => texts::take_change(language),
        },
    }
}
