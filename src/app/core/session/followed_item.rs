//! The item that a large run follows. It is derived from the run unless the reader chooses one, and stays as long as it suits the run.

use super::{AddressChange, Session};
use crate::app::core::cover::Cover;
use crate::app::core::kept::DocumentId;
use crate::app::core::play_head::PlayHead;
use crate::app::core::scenario::LoadedScenario;
use crate::judge::excerpt::{Excerpt, Highlights};
use crate::judge::journey::{ItemId, ItemIdentity};
use crate::model::program::{FindingKind, Point};
use std::rc::Rc;

/// Findings whose items are marked.
const FINDINGS_MAX: usize = 200;

#[derive(Clone, Debug, Default, PartialEq)]
enum ItemChoice {
    #[default]
    Derived,
    Item(ItemIdentity),
    All,
}

/// The choice, and all that the excerpt was last made of.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct FollowedItem {
    choice: ItemChoice,
    document: DocumentId,
    loaded: Option<Rc<LoadedScenario>>,
    head: Option<PlayHead>,
    cover: Cover,
    harmful: Vec<Point>,
}

/// An item that the reader can follow.
pub(crate) struct ListedItem {
    pub identity: ItemIdentity,
    /// Its number in the run on show; none if a fault has prevented it.
    pub id: Option<ItemId>,
    pub key: String,
    pub name: String,
    pub finding: Option<FindingKind>,
}

impl Session {
    /// The items of the run without faults, then those that only this run has. Empty if the run fits.
    pub(crate) fn listed_items(&self) -> Vec<ListedItem> {
        let Some(large) = &self.loaded.large else {
            return Vec::new();
        };
        let run = self.loaded.run.with_items(&self.loaded.scenario);
        let disclosed = (!self.cover.hides_run()).then_some(run.journeys);

        let mut listed: Vec<ListedItem> = Vec::new();
        for journeys in std::iter::once(large.run().journeys).chain(disclosed) {
            for (index, item) in journeys.items().iter().enumerate() {
                let identity = journeys.identity(ItemId(index));
                if listed.iter().all(|known| known.identity != identity) {
                    listed.push(ListedItem {
                        id: run.journeys.find(&identity),
                        identity,
                        key: item.key.clone(),
                        name: journeys.name(ItemId(index), self.language),
                        finding: None,
                    });
                }
            }
        }

        for finding in self.loaded.run.findings().iter().take(FINDINGS_MAX) {
            let id = run.items_of_finding(finding).first().copied();
            if let Some(item) = listed.iter_mut().find(|item| id.is_some() && item.id == id) {
                item.finding.get_or_insert(finding.kind);
            }
        }

        // Only its cause names the items of a race.
        if let Some(worst) = self
            .loaded
            .run
            .findings()
            .first()
            .filter(|worst| run.items_of_finding(worst).is_empty())
        {
            let why = self.loaded.run.why(&self.loaded.scenario);
            let racing = Highlights::new(run, large.run(), &[])
                .with_result(&self.loaded.run.assessment, why)
                .items_of_finding();
            for item in listed.iter_mut().filter(|item| racing.contains(&item.identity)) {
                item.finding = Some(worst.kind);
            }
        }
        listed
    }

    /// Follows the listed item with this index or, with `None`, shows all.
    pub fn follow_item(&mut self, index: Option<usize>) {
        let item = index.and_then(|index| self.listed_items().into_iter().nth(index));
        self.followed.choice = item.map_or(ItemChoice::All, |item| ItemChoice::Item(item.identity));
        self.show_chosen_excerpt();

        self.playing = false;
        self.put_head(None);
        if self.hidden_item_at_head().is_some() {
            self.put_head(Some(PlayHead::End));
        }
        self.address = Some(AddressChange::Replace);
    }

    /// Returns the index of the followed item among the listed ones, unless the run opens with that item.
    pub(super) fn unusual_item(&self) -> Option<usize> {
        let followed = &self.loaded.excerpt()?.items;
        if self.highlights()?.excerpt(None).items == *followed {
            return None;
        }
        self.listed_items()
            .iter()
            .position(|item| Some(&item.identity) == followed.first())
    }

    /// Follows the item that a link names by its index, or else the one that the run opens with. The play head stays.
    pub fn follow_linked_item(&mut self, index: Option<usize>) {
        let item = index.and_then(|index| self.listed_items().into_iter().nth(index));
        self.followed = FollowedItem {
            choice: item.map_or(ItemChoice::Derived, |item| ItemChoice::Item(item.identity)),
            document: self.document,
            ..FollowedItem::default()
        };
        self.show_chosen_excerpt();
    }

    /// Keeps the excerpt up to date. `harmful` are the failing crash points of the design, as far as they are known.
    pub(crate) fn sync_excerpt(&mut self, harmful: Vec<Point>) {
        if let Some((before, ..)) = self.before_drag.clone() {
            return self.show_excerpt(before.excerpt());
        }
        if self.followed.document != self.document || self.loaded.large.is_none() {
            self.followed = FollowedItem {
                document: self.document,
                ..FollowedItem::default()
            };
        }
        if self.loaded.large.is_none() {
            return;
        }

        let is_other_run = self.followed.loaded.as_ref() != Some(&self.loaded);
        if is_other_run && !self.keeps_choice() {
            self.followed.choice = ItemChoice::Derived;
        }
        if is_other_run || self.followed.cover != self.cover || self.followed.harmful != harmful {
            (self.followed.cover, self.followed.harmful) = (self.cover, harmful);
            self.show_chosen_excerpt();
            // Failing points are known late, and decide whether the link must name the item.
            self.address.get_or_insert(AddressChange::Replace);
        }

        // The log, an explanation and a link can put the play head on any event.
        let has_moved = self.followed.head.replace(self.head) != Some(self.head);
        match self.hidden_item_at_head().filter(|_| !self.follows_story) {
            Some(item) if has_moved => {
                self.followed.choice = ItemChoice::Item(item);
                self.show_chosen_excerpt();
            }
            // The place of the play head was chosen in another run.
            Some(_) => self.put_head(None),
            None => {}
        }
    }

    /// A chosen item gives way to the result of a new run, unless it has a finding itself.
    fn keeps_choice(&self) -> bool {
        let ItemChoice::Item(chosen) = &self.followed.choice else {
            return true;
        };
        self.listed_items()
            .iter()
            .any(|item| item.identity == *chosen && item.finding.is_some())
    }

    fn hidden_item_at_head(&self) -> Option<ItemIdentity> {
        let PlayHead::After(happened) = self.head_in_run() else {
            return None;
        };
        let run = &self.loaded.run;
        let event = happened.checked_sub(1).filter(|event| !run.columns.shows(*event))?;
        run.with_items(&self.loaded.scenario).items_of(event).into_iter().next()
    }

    fn show_chosen_excerpt(&mut self) {
        let excerpt = self.chosen_excerpt();
        self.show_excerpt(excerpt.as_ref());
        self.followed.loaded = Some(self.loaded.clone());
    }

    /// None if the run fits.
    fn highlights(&self) -> Option<Highlights<'_>> {
        let LoadedScenario {
            scenario, run, large, ..
        } = &*self.loaded;
        let mut highlights = Highlights::new(
            run.with_items(scenario),
            large.as_ref()?.run(),
            &self.loaded.bare_faults(),
        );
        if !self.cover.hides_run() {
            highlights = highlights.with_result(&run.assessment, run.why(scenario));
        }
        if !self.cover.hides_design() {
            highlights = highlights.with_harmful(&self.followed.harmful);
        }
        Some(highlights)
    }

    fn chosen_excerpt(&self) -> Option<Excerpt> {
        let highlights = self.highlights()?;
        let present = self
            .followed
            .loaded
            .as_ref()
            .and_then(|loaded| loaded.excerpt()?.items.first());
        match &self.followed.choice {
            ItemChoice::Derived => Some(highlights.excerpt(present)),
            ItemChoice::Item(item) => Some(highlights.excerpt_of(item)),
            ItemChoice::All => None,
        }
    }

    fn show_excerpt(&mut self, excerpt: Option<&Excerpt>) {
        if let Some(loaded) = self.loaded.with_excerpt(excerpt) {
            self.loaded = Rc::new(loaded);
        }
    }
}
