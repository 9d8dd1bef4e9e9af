//! The row and its open tray, in words.

use super::choices::{ChoiceOutcome, Choices};
use super::row::SwitchEntry;
use super::state::{SwitchesState, Tray};
use crate::analysis::edits::switches::Choice;
use crate::analysis::verdict::Verdict;
use crate::app::core::design_controls::Offered;
use crate::app::core::session::Session;
use crate::app::run_view::design_summary::DesignSummary;
use crate::base::texts::{self, Language};
use std::rc::Rc;

mod slider;

pub use slider::{BoundStripView, RunButton, Segment, SliderMark, SliderView, Summary};

/// Entries that fit into about two rows.
const UNFOLDED_MAX: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SwitchesView {
    /// None if there is nothing to offer. Until the entries are found, it is empty and keeps their place.
    pub row: Option<Rc<RowView>>,
    pub tray: Option<Rc<TrayView>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowView {
    pub entries: Vec<EntryView>,
    pub shows_all: bool,
    /// The entries are the task of a lesson, so none stands behind *Design*.
    pub is_task: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryView {
    pub key: String,
    /// "Inbox".
    pub label: String,
    /// "off", "30 s".
    pub value: String,
    pub is_open: bool,
    /// It stands beside the title, and not behind *Design*.
    pub is_featured: bool,
    /// In a long row it is shown only on request.
    pub is_folded: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrayView {
    pub key: String,
    pub label: String,
    /// It stands without a row, and cannot be closed.
    pub is_fixed: bool,
    pub content: TrayContent,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TrayContent {
    Choices(Vec<ChoiceView>),
    Slider(Rc<SliderView>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChoiceView {
    pub name: String,
    pub label: String,
    pub is_current: bool,
    pub is_possible: bool,
    pub is_pending: bool,
    /// Empty while the result is covered.
    pub summary: DesignSummary,
    /// "assumes that bank drops repeats"; may be empty.
    pub note: String,
}

pub fn view(state: &SwitchesState, session: &Session) -> SwitchesView {
    SwitchesView {
        row: row(state, session).map(Rc::new),
        tray: state.tray.as_ref().map(|own| Rc::new(tray(own, state, session))),
    }
}

fn row(state: &SwitchesState, session: &Session) -> Option<RowView> {
    let (offered, language) = (&session.controls().offered, session.language);
    let entries = state.row.as_ref().map_or_else(Vec::new, |row| row.offered(offered));
    if matches!(offered, Offered::Number(_)) || entries.is_empty() && !state.needs_row(session) {
        return None;
    }
    let is_task = *offered != Offered::All;
    let featured = state.row.as_ref().and_then(|row| row.featured.as_ref());
    let entry = |entry: &&SwitchEntry| {
        let (label, value) = match entry {
            SwitchEntry::Switch(switch) => (switch.label(language), switch.current().label(language)),
            SwitchEntry::Number(number) => (number.label(language), number.shown_value(language)),
        };
        let key = entry.key();
        EntryView {
            is_open: state.open.as_ref() == Some(&key),
            is_folded: !is_task && entries.len() > UNFOLDED_MAX && entry.is_tuning(),
            is_featured: !is_task && featured == Some(&key),
            key,
            label,
            value,
        }
    };
    Some(RowView {
        entries: entries.iter().map(entry).collect(),
        shows_all: state.shows_all,
        is_task,
    })
}

fn tray(tray: &Tray, state: &SwitchesState, session: &Session) -> TrayView {
    let language = session.language;
    let (key, label, content) = match tray {
        Tray::Choices(own) => (
            own.switch.key(),
            own.switch.label(language),
            TrayContent::Choices(choices(own, session)),
        ),
        Tray::Slider(own) => (
            own.number.key(),
            own.number.label(language),
            TrayContent::Slider(Rc::new(slider::view(own, state.slide, session))),
        ),
    };
    TrayView {
        key,
        label,
        is_fixed: matches!(session.controls().offered, Offered::Number(_)),
        content,
    }
}

fn choices(own: &Choices, session: &Session) -> Vec<ChoiceView> {
    let language = session.language;
    let choice = |(index, choice): (usize, &Choice)| {
        let outcome = own.outcomes.get(index);
        let summary = match session.controls().shows_outcomes {
            true => summary(outcome, language),
            false => DesignSummary::default(),
        };
        let doubt = match outcome.filter(|_| session.controls().shows_outcomes) {
            Some(ChoiceOutcome::Swept(result)) => result.doubts.first().map(|own| own.sentence(language).to_owned()),
            _ => None,
        };
        ChoiceView {
            name: choice.name().to_owned(),
            label: choice.label(language),
            is_current: choice.name() == own.switch.current().name(),
            is_possible: !matches!(outcome, Some(ChoiceOutcome::Impossible)),
            is_pending: outcome.is_none() && session.controls().shows_outcomes,
            summary,
            note: Vec::from_iter(choice.note(language).into_iter().chain(doubt)).join(" "),
        }
    };
    own.switch.choices().iter().enumerate().map(choice).collect()
}

fn summary(outcome: Option<&ChoiceOutcome>, language: Language) -> DesignSummary {
    match outcome {
        None => DesignSummary::saying(texts::design_pending(language)),
        Some(ChoiceOutcome::Impossible) => DesignSummary::saying(texts::tray_impossible(language)),
        Some(ChoiceOutcome::TooLarge) => DesignSummary::saying(texts::design_too_large(language)),
        Some(ChoiceOutcome::Swept(result)) => DesignSummary::of(result, Verdict::Healthy, language),
    }
}
