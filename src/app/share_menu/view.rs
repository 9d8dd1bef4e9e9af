//! The menu as data. Empty while it is closed.

use super::drawings::Drawings;
use super::state::{Pane, ShareMenuState, SharedResult};
use crate::app::core::session::{NoticeKind, Session};
use crate::base::texts;
use crate::export::share::xml::escaped;
use crate::export::share::{MatrixPicture, Theme, flagged_title, matrix_picture};
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShareMenuView {
    pub pane: Pane,
    pub is_covered: bool,
    /// The text has errors, so there is no run for a comment or a picture.
    pub has_errors: bool,
    /// The whole link; empty if the program is too long for one.
    pub address: String,
    /// "1,024 characters", or why there is no link.
    pub note: String,
    pub copy_button: CopyButton,
    /// The browser has refused to copy.
    pub is_refused: bool,
    /// Why nothing was copied; mostly empty.
    pub not_copied: &'static str,
    /// `None`: being computed.
    pub result: Option<Rc<SharedResult>>,
    pub drawings: Option<Rc<Drawings>>,
    /// The chosen picture as an SVG file.
    pub picture: Option<Rc<str>>,
    pub theme: Theme,
    /// Empty without a link.
    pub snippet: String,
}

/// The label of the copy button.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CopyButton {
    #[default]
    Copy,
    /// The comment is being computed.
    Working,
    /// The comment was asked for too early, and needs another click.
    Ready,
    Copied,
}

/// `matrix`: the compared designs, which the picture then shows, and whether one of them is a draft.
pub fn view(
    state: &ShareMenuState,
    session: &Session,
    matrix: impl FnOnce() -> Option<(MatrixPicture, bool)>,
) -> Rc<ShareMenuView> {
    if session.overlay != Some(super::DIALOG) {
        return Rc::default();
    }
    let theme = theme(state, session);
    let run = || {
        state
            .drawings
            .as_ref()
            .map(|drawings| drawings.pictures[theme as usize].clone())
    };
    let matrix = matrix().map(|(matrix, is_draft)| matrix_picture(&matrix, is_draft, theme, session.language).into());
    let language = session.language;
    // The menu covers the notice.
    let is_link_refused = !session.copied
        && session
            .notices
            .iter()
            .any(|notice| notice.kind == NoticeKind::CopyFailed);
    let is_refused = state.is_refused || state.pane == Pane::Link && is_link_refused;
    Rc::new(ShareMenuView {
        pane: state.pane,
        is_covered: session.cover.hides_design(),
        has_errors: session.is_outdated(),
        address: match session.link.is_empty() {
            true => String::new(),
            false => address(session),
        },
        note: match &session.no_link {
            Some(error) => error.no_link_text(language),
            None => texts::link_length(language, &address(session).len()),
        },
        copy_button: copy_button(state, session),
        is_refused,
        not_copied: if is_refused { texts::copy_by_hand(language) } else { "" },
        result: state.result.clone(),
        drawings: state.drawings.clone(),
        picture: matrix.or_else(run),
        theme,
        snippet: embed_snippet(state, session),
    })
}

fn copy_button(state: &ShareMenuState, session: &Session) -> CopyButton {
    match state.pane {
        Pane::Link if session.copied => CopyButton::Copied,
        Pane::Link => CopyButton::Copy,
        Pane::Comment if state.result.is_none() => CopyButton::Working,
        Pane::Comment if state.is_early => CopyButton::Ready,
        pane if state.copied == Some(pane) => CopyButton::Copied,
        _ => CopyButton::Copy,
    }
}

pub fn theme(state: &ShareMenuState, session: &Session) -> Theme {
    let of_page = match session.theme {
        crate::app::core::session::ThemeChoice::Dark => Theme::Dark,
        _ => Theme::Light,
    };
    state.theme.unwrap_or(of_page)
}

pub fn title(session: &Session) -> String {
    if session.cover.hides_design() {
        return texts::covered_scenario(session.language).to_owned();
    }
    let title = session.loaded.title(session.language).line(session.language);
    flagged_title(&title, &session.loaded.text, session.language)
}

/// The whole link to what is open.
pub fn address(session: &Session) -> String {
    session.public_link(&session.link)
}

/// HTML that shows the open run in another page. It has no `style`, which MDX reads differently.
pub fn embed_snippet(state: &ShareMenuState, session: &Session) -> String {
    if session.no_link.is_some() {
        return String::new();
    }
    format!(
        "<iframe src=\"{}?embed=1#{}\" title=\"{}\" width=\"100%\" height=\"{}\" loading=\"lazy\"></iframe>",
        session.page,
        session.link,
        escaped(&title(session)),
        state.embed_height.unwrap_or_default()
    )
}

/// Without the ending: `crashpoint-O1`.
pub fn file_name(session: &Session) -> String {
    format!("crashpoint-{}", session.loaded.scenario.id)
}
