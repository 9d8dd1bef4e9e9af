//! The compared designs and what they do.
//!
//! The open text is always one of them and stays in its place when another is opened. Designs are read and run only while the panel
//! is shown, and the result of a crash at each point is computed in slices, one design after the other.

use super::crash_sweep::{CrashPointGroups, DesignSweep};
use super::design::ComparedDesign;
use crate::app::core::command::Command;
use crate::app::core::design_text::{as_written, same_design, scenario_id};
use crate::app::core::play_head::PlayHead;
use crate::app::core::presets::{is_edited, other_designs};
use crate::app::core::scenario::LoadedScenario;
use crate::app::core::session::{Session, Tab};
use crate::base::texts::{self, Language};
use crate::export::link::{BEFORE_MARK, SharedComparison, unmarked};
use crate::export::title::Title;
use crate::search::{KeptChecks, StagedCheck};
use std::rc::Rc;

pub const TAB: Tab = Tab("designs");

/// Designs that can be compared at once.
pub const DESIGNS_MAX: usize = crate::base::limits::COMPARED_DESIGNS;

#[derive(Clone, Debug, Default)]
pub struct ComparisonState {
    /// The designs' texts in the reader's sequence. Only the fault lines of the open one count.
    texts: Vec<Rc<str>>,
    open: usize,
    /// The reader chose them; otherwise the open scenario names them.
    chosen: bool,
    /// The reader has asked for the designs that the scenario names, so they also stand beside a changed design.
    with_variants: bool,
    /// The design before the offers that the reader has taken. It is added once, so it can be removed.
    before: Option<Rc<str>>,
    /// The play head of the link that has opened this comparison, until the session has it.
    linked_head: Option<PlayHead>,
    runs: Option<Rc<ComparedRuns>>,
    pub copied: bool,
}

/// The designs' runs under the same faults.
#[derive(Clone, Debug)]
pub struct ComparedRuns {
    /// In the sequence of the comparison's texts.
    pub list: Vec<Rc<ComparedDesign>>,
    pub open: usize,
    /// Index of the design before the offers that the reader has taken.
    pub before: Option<usize>,
    pub crash_points: CrashPointGroups,
    sweeping: Option<StagedCheck>,
}

impl ComparisonState {
    pub fn linked(compared: &SharedComparison) -> ComparisonState {
        ComparisonState {
            texts: compared.texts.iter().map(|text| unmarked(text).into()).collect(),
            before: (compared.texts.iter())
                .find_map(|text| text.strip_suffix(BEFORE_MARK))
                .map(Rc::from),
            open: compared.open,
            chosen: true,
            linked_head: Some(compared.head),
            ..ComparisonState::default()
        }
    }

    /// Replaces all designs by these.
    pub fn choose(&mut self, texts: &[&str], open: usize) {
        *self = ComparisonState {
            texts: texts.iter().map(|text| (*text).into()).collect(),
            open,
            chosen: true,
            before: self.before.take(),
            ..ComparisonState::default()
        };
    }

    /// Back to the designs that the open scenario names.
    pub fn reset(&mut self) {
        *self = ComparisonState {
            with_variants: true,
            ..ComparisonState::default()
        };
    }

    pub fn texts(&self) -> &[Rc<str>] {
        &self.texts
    }

    pub fn open(&self) -> usize {
        self.open
    }

    pub fn runs(&self) -> Option<&Rc<ComparedRuns>> {
        self.runs.as_ref()
    }

    /// Ids of the presets among them, edited or not.
    pub fn ids(&self) -> Vec<&str> {
        self.texts.iter().map(|text| scenario_id(text)).collect()
    }

    pub fn has_room(&self) -> bool {
        self.texts.len() < DESIGNS_MAX
    }

    /// Adds a design at the end if there is room.
    pub fn add(&mut self, text: &str) {
        if self.has_room() {
            self.texts.push(text.into());
            self.chosen = true;
        }
    }

    /// Removes a design. The open one stays.
    pub fn remove(&mut self, index: usize) {
        if index == self.open || index >= self.texts.len() {
            return;
        }
        self.texts.remove(index);
        self.open -= usize::from(index < self.open);
        self.chosen = true;
    }

    pub fn shift(&mut self, index: usize, later: bool) {
        let neighbour = if later {
            index.checked_add(1)
        } else {
            index.checked_sub(1)
        };
        let Some(neighbour) = neighbour.filter(|other| index.max(*other) < self.texts.len()) else {
            return;
        };
        self.texts.swap(index, neighbour);
        if self.open == index {
            self.open = neighbour;
        } else if self.open == neighbour {
            self.open = index;
        }
        self.chosen = true;
    }

    pub fn is_named(&self) -> bool {
        !self.chosen && (self.with_variants || self.before.is_none())
    }

    /// The design that another one was made from.
    fn index_before(&self) -> Option<usize> {
        let place = |before: &Rc<str>| self.texts.iter().position(|text| same_design(text, before));
        let taken = self.before.as_ref().and_then(place);
        taken.or_else(|| self.released_before())
    }

    /// A preset that stands beside a changed version of itself.
    fn released_before(&self) -> Option<usize> {
        let is_changed = |text: &str, id: &str| scenario_id(text) == id && is_edited(text, id);
        self.texts.iter().position(|text| {
            let id = scenario_id(text);
            !is_edited(text, id) && self.texts.iter().any(|other| is_changed(other, id))
        })
    }

    /// The content of a link to the comparison.
    pub fn shared(&self, session: &Session) -> SharedComparison {
        let marked = self
            .index_before()
            .filter(|index| Some(*index) != self.released_before());
        let shared = |(index, text): (usize, &Rc<str>)| {
            let text = if index == self.open { &session.text } else { text };
            format!("{text}{}", if marked == Some(index) { BEFORE_MARK } else { "" })
        };
        SharedComparison {
            texts: self.texts.iter().enumerate().map(shared).collect(),
            open: self.open,
            head: session.head_in_time(),
        }
    }

    /// Follows the session while the panel is shown. Not while a marker is dragged: the other designs follow at its end.
    pub fn sync(&mut self, session: &Session) -> Option<Command> {
        if session.is_dragging() {
            return None;
        }
        if session.tab != TAB {
            return session.is_comparing.then_some(Command::Compare {
                is_comparing: false,
                head: None,
            });
        }
        self.sync_with_text(session);
        self.sync_with_revision(session);
        let is_current = |runs: &Rc<ComparedRuns>| runs.shows(&self.texts, self.open, &session.loaded);
        if !self.runs.as_ref().is_some_and(is_current) {
            self.runs = Some(Rc::new(ComparedRuns::of(self, &session.loaded)));
            self.copied = false;
        }

        let (is_comparing, head) = (self.texts.len() > 1, self.linked_head.take());
        (is_comparing != session.is_comparing || head.is_some()).then_some(Command::Compare { is_comparing, head })
    }

    /// Selects the design with the open text. If no design has this text, it replaces the text of the selected design.
    fn sync_with_text(&mut self, session: &Session) {
        let loaded = &session.loaded;
        let slot = self.texts.get(self.open).cloned();
        if slot.as_ref().is_none_or(|slot| !same_design(slot, &loaded.text)) {
            let place = self.texts.iter().position(|text| same_design(text, &loaded.text));
            let is_edited = slot
                .as_ref()
                .is_some_and(|slot| scenario_id(slot) == &*loaded.scenario.id);
            match (place, slot) {
                (Some(place), Some(before)) => {
                    // The slot is there: `before` was taken from it.
                    self.texts[self.open] = as_written(&before);
                    self.open = place;
                }
                _ if self.chosen || is_edited => {}
                _ => {
                    self.texts = named(loaded);
                    (self.open, self.before) = (0, None);
                }
            }
        }
        if let Some(slot) = self.texts.get_mut(self.open) {
            *slot = loaded.text.clone();
        }
    }

    /// Puts the design before a change in front of the open one, and leaves out the designs that were not asked for.
    /// If there is no room, the last other design gives way.
    fn sync_with_revision(&mut self, session: &Session) {
        let is_changed =
            |opened: &&Rc<str>| self.is_named() && !self.with_variants && !same_design(opened, &session.loaded.text);
        let before = match &session.revision {
            Some(revision) => Some(&revision.before),
            None => session.opened.as_ref().filter(is_changed),
        };
        let Some(before) = before.filter(|before| self.before.as_ref() != Some(before)) else {
            return;
        };
        (self.before, self.runs) = (Some(before.clone()), None);
        if !self.chosen && !self.with_variants {
            (self.texts, self.open) = (vec![session.loaded.text.clone()], 0);
        }
        if self.texts.iter().any(|text| same_design(text, before)) {
            return;
        }
        self.texts.insert(self.open, as_written(before));
        self.open += 1;
        if self.texts.len() > DESIGNS_MAX {
            let is_open_last = self.open == DESIGNS_MAX;
            self.texts.remove(if is_open_last { 0 } else { DESIGNS_MAX });
            self.open -= usize::from(is_open_last);
        }
    }

    /// True while the matrix is incomplete.
    pub fn is_pending(&self, session: &Session) -> bool {
        let runs = self
            .runs
            .as_ref()
            .filter(|_| session.tab == TAB && !session.is_dragging());
        runs.is_some_and(|runs| runs.list.iter().any(|design| design.is_unswept()))
    }

    pub fn advance(&mut self, session: &Session) {
        if self.is_pending(session)
            && let Some(runs) = &mut self.runs
        {
            Rc::make_mut(runs).sweep_next(&session.checks);
        }
    }
}

/// The open design and those it names.
fn named(loaded: &LoadedScenario) -> Vec<Rc<str>> {
    let others = other_designs(&loaded.scenario).into_iter();
    let others = others.map(|preset| Rc::from(preset.text));
    std::iter::once(loaded.text.clone())
        .chain(others)
        .take(DESIGNS_MAX)
        .collect()
}

fn crash_points(designs: &[Rc<ComparedDesign>]) -> CrashPointGroups {
    let sweeps = designs.iter().filter_map(|design| design.swept.as_deref());
    CrashPointGroups::of(&sweeps.collect::<Vec<_>>())
}

impl ComparedRuns {
    fn of(state: &ComparisonState, loaded: &Rc<LoadedScenario>) -> ComparedRuns {
        let before = state.runs.as_ref().map_or(&[][..], |runs| &runs.list);
        let texts = state.texts.iter().enumerate();
        let list: Vec<Rc<ComparedDesign>> = texts
            .map(|(index, text)| match index == state.open {
                true => Rc::new(ComparedDesign::opened(loaded, before)),
                false => ComparedDesign::compared(text, loaded, before),
            })
            .collect();
        ComparedRuns {
            crash_points: crash_points(&list),
            open: state.open,
            before: state.index_before(),
            sweeping: None,
            list,
        }
    }

    /// The title of a design, or its id. A design and its changed version are marked as before and after.
    pub fn title(&self, index: usize, language: Language) -> String {
        let Some(design) = self.list.get(index) else {
            return String::new();
        };
        let loaded = design.loaded.as_ref().ok();
        let title = loaded.map(|own| Title::among_designs(&own.text, &own.scenario, &own.bare_faults(), language));
        let title = title.map_or_else(|| design.id().to_owned(), |title| title.line(language));
        let title = crate::export::share::flagged_title(&title, &design.text, language);
        match self.before {
            Some(before) if before == index => texts::design_before(language, &title),
            Some(before) if self.list[before].id() == design.id() => texts::design_after(language, &title),
            _ => title,
        }
    }

    fn shows(&self, texts: &[Rc<str>], open: usize, loaded: &Rc<LoadedScenario>) -> bool {
        let same = self.list.iter().zip(texts).all(|(design, text)| design.is_of(text));
        let opened = self.list.get(open).and_then(|design| design.loaded.as_ref().ok());
        same && self.open == open && self.list.len() == texts.len() && opened.is_some_and(|own| Rc::ptr_eq(own, loaded))
    }

    /// Computes one slice of the first design that has no sweep yet.
    fn sweep_next(&mut self, checks: &KeptChecks) {
        let Some(next) = self.list.iter_mut().find(|design| design.is_unswept()) else {
            return;
        };
        let Ok(loaded) = &next.loaded else { return };
        let job = self
            .sweeping
            .get_or_insert_with(|| checks.with_foreign_faults(&loaded.text, &loaded.scenario, &loaded.bare_faults()));
        let Some(swept) = DesignSweep::advance(job, loaded) else {
            return;
        };
        Rc::make_mut(next).swept = Some(Rc::new(swept));
        self.sweeping = None;
        self.crash_points = crash_points(&self.list);
    }
}
