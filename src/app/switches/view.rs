//! The row, the open menu and the open tray, in words.

use super::choices::{ChoiceOutcome, Choices};
use super::row::SwitchEntry;
use super::state::{SwitchesState, Tray};
use crate::app::core::design_controls::Offered;
use crate::app::core::session::Session;
use crate::app::run_view::design_summary::DesignSummary;
use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::change::edits::switches::Choice;
use crate::change::edits::switches::SwitchKind;
use crate::judge::verdict::Verdict;
use crate::model::program::{FindingKind, Party};
use std::rc::Rc;

mod connection;
mod menu;
mod slider;

pub use connection::DropView;
pub use menu::{AdditionGroup, AdditionView, BoxView, EntryGroup, MenuView};
pub use slider::{BoundStripView, RunButton, Segment, SliderMark, SliderView, Summary};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SwitchesView {
    /// None if there is nothing to offer. Until the entries are found, it is empty and keeps their place.
    pub row: Option<Rc<RowView>>,
    pub menu: Option<Rc<MenuView>>,
    /// For each part, while a "+" is dragged.
    pub drops: Rc<[DropView]>,
    pub tray: Option<Rc<TrayView>>,
}

impl SwitchesView {
    pub fn shows_design(&self) -> bool {
        self.menu.as_ref().is_some_and(|menu| menu.part.is_none())
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowView {
    pub entries: Vec<EntryView>,
    /// The entries are the task of a lesson, so they stand in a row, and not in menus.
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
    /// It also stands beside the title.
    pub is_featured: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrayView {
    pub key: String,
    pub label: String,
    /// It stands without a row, and cannot be closed.
    pub is_fixed: bool,
    pub content: TrayContent,
    /// Holds for all choices; may be empty.
    pub note: &'static str,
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
    let row = row(state, session);
    SwitchesView {
        drops: state
            .connection
            .iter()
            .flat_map(|held| connection::view(held, session))
            .collect(),
        menu: menu::view(state, row.as_ref(), session).map(Rc::new),
        row: row.map(Rc::new),
        tray: state.tray.as_ref().map(|own| Rc::new(tray(own, state, session))),
    }
}

fn row(state: &SwitchesState, session: &Session) -> Option<RowView> {
    let (offered, language) = (&session.controls().offered, session.language);
    let entries = state.row.as_ref().map_or_else(Vec::new, |row| row.offered(offered));
    if matches!(offered, Offered::Number(_)) || entries.is_empty() && !state.needs_row(session) && !session.has_menus()
    {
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
            is_featured: !is_task && featured == Some(&key),
            key,
            label,
            value,
        }
    };
    Some(RowView {
        entries: entries.iter().map(entry).collect(),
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
    let lists_products = matches!(tray, Tray::Choices(choices) if choices.switch.kind() == SwitchKind::Broker);
    TrayView {
        note: if lists_products {
            texts::switch_products_follow_rules(language)
        } else {
            ""
        },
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
        let mut summary = match session.controls().shows_outcomes {
            true => summary(outcome, language),
            false => DesignSummary::default(),
        };
        let (doubt, of_service) = match outcome.filter(|_| session.controls().shows_outcomes) {
            Some(ChoiceOutcome::Swept(result, harms)) => (
                result.doubts.first().map(|own| own.sentence(language).to_owned()),
                service_outcome(own.switch.party(), harms, session),
            ),
            _ => (None, None),
        };
        if of_service.is_some() {
            summary.outcome = texts::menu_whole_system(language, &summary.outcome);
        }
        ChoiceView {
            name: choice.name().to_owned(),
            label: choice.label(language),
            is_current: choice.name() == own.switch.current().name(),
            is_possible: !matches!(outcome, Some(ChoiceOutcome::Impossible)),
            is_pending: outcome.is_none() && session.controls().shows_outcomes,
            summary,
            note: Vec::from_iter(choice.special_note(language).into_iter().chain(of_service).chain(doubt)).join(" "),
        }
    };
    own.switch.choices().iter().enumerate().map(choice).collect()
}

/// Says what a crash of this service does, if a crash of another one does harm: that would be the worst outcome of every choice.
fn service_outcome(service: &str, harms: &[(Name, FindingKind)], session: &Session) -> Option<String> {
    let is_service = matches!(session.loaded.program().party(service), Some(Party::Service(_)));
    if !is_service || !session.has_menus() || harms.iter().all(|(name, _)| **name == *service) {
        return None;
    }
    let language = session.language;
    let own = harms.iter().filter(|(name, _)| **name == *service);
    Some(
        match own
            .map(|(_, kind)| Verdict::Broken(*kind))
            .min_by_key(|verdict| verdict.kind())
        {
            Some(worst) => texts::menu_crash_can(language, &service, &texts::design_can(language, "row", worst.slug())),
            None => texts::menu_crash_holds(language, &service),
        },
    )
}

fn summary(outcome: Option<&ChoiceOutcome>, language: Language) -> DesignSummary {
    match outcome {
        None => DesignSummary::saying(texts::design_pending(language)),
        Some(ChoiceOutcome::Impossible) => DesignSummary::saying(texts::tray_impossible(language)),
        Some(ChoiceOutcome::TooLarge) => DesignSummary::saying(texts::design_too_large(language)),
        Some(ChoiceOutcome::Swept(result, _)) => DesignSummary::of(result, Verdict::Healthy, language),
    }
}
