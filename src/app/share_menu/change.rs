//! Chooses between the short comment and the review, and finds the design with which a review compares the open one.

use crate::app::core::carried::CarriedDiagram;
use crate::app::core::design_text::{faults_of, same_design, with_faults_of};
use crate::app::core::scenario::EVENTS_AT_ONCE;
use crate::app::core::session::Session;
use crate::export::share::{EarlierDesign, Review};
use crate::language::outline::has_same_code;
use crate::language::parse_if_valid;
use crate::search::kept_in_sweeps;

#[derive(Debug)]
pub enum CommentKind {
    Short,
    Review(Option<EarlierDesign>),
}

impl CommentKind {
    pub fn of(session: &Session) -> CommentKind {
        let loaded = &session.loaded;
        let earlier = earlier_text(session).filter(|text| !has_same_code(text, &loaded.text));
        let is_as_opened = (session.opened.as_ref()).is_some_and(|opened| same_design(opened, &loaded.text));
        let is_linked = session.linked_document == Some(session.document) && is_as_opened && earlier.is_none();
        if !Review::is_for(&loaded.text, &loaded.scenario, is_linked) {
            return CommentKind::Short;
        }
        // A fault that the reader has added since then must strike both designs.
        let with_faults = |text: String| match kept_in_sweeps(&faults_of(&text)).is_empty() {
            true => with_faults_of(&loaded.text, &text),
            false => text,
        };
        let earlier = earlier.map(with_faults);
        CommentKind::Review(earlier.and_then(|text| EarlierDesign::new(&text, Some(&session.checks), EVENTS_AT_ONCE)))
    }
}

/// The design before the offers that were taken. Without one, the oldest version of the same system: for a system that was built by
/// clicks, that is the one with its last addition.
fn earlier_text(session: &Session) -> Option<String> {
    let loaded = &session.loaded;
    let revision = session.revision.as_ref();
    if let Some(revision) = revision.filter(|revision| revision.ends_with(&loaded.text)) {
        return Some(revision.before.to_string());
    }
    let is_comparable =
        |text: &str| parse_if_valid(text).map(|earlier| Review::can_compare(&earlier, &loaded.scenario));

    // A design that came with its diagram is compared with that, also after a reload.
    let opened = session.opened.as_deref()?;
    let drawn = CarriedDiagram::of(opened).and_then(|diagram| diagram.program_unless(opened));
    let opened = drawn.unwrap_or_else(|| opened.to_owned());
    if is_comparable(&opened)? {
        return Some(opened);
    }
    let earlier = session.history.earlier_texts(session.document);
    let valid = earlier.filter_map(|text| Some((text, is_comparable(text)?)));
    let (oldest, _) = valid.take_while(|(_, is_comparable)| *is_comparable).last()?;
    Some(oldest.to_string())
}
