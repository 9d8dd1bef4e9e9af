//! Chooses between the short comment and the review.

use crate::app::core::design_text::same_design;
use crate::app::core::earlier_design::earlier_text;
use crate::app::core::scenario::EVENTS_AT_ONCE;
use crate::app::core::session::Session;
use crate::export::share::{Review, ReviewChecks};
use crate::language::outline::has_same_code;

#[derive(Debug)]
pub enum CommentKind {
    Short,
    Review(Box<ReviewChecks>),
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
        CommentKind::Review(Box::new(ReviewChecks::sharing(
            earlier.as_deref(),
            Some(&session.checks),
            EVENTS_AT_ONCE,
        )))
    }
}
