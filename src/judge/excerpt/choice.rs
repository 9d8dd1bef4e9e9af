//! Chooses the item of an excerpt: that of the finding, else that of the fault, else the first with a failing crash point.

use super::{Excerpt, ItemRun};
use crate::base::fact::EventId;
use crate::judge::journey::{ItemId, ItemIdentity};
use crate::judge::story::Decisive;
use crate::judge::verdict::{Assessment, Finding, FindingDetails, Subject};
use crate::judge::why::Explanation;
use crate::model::program::{Fault, Point};

/// Events of a cause whose passes are shown, beside the decisive one and the breach.
const NAMED_MAX: usize = 4;

/// The parts of a run that its excerpt must not hide.
pub(crate) struct Highlights<'a> {
    run: ItemRun<'a>,
    undisturbed: ItemRun<'a>,
    finding: Option<&'a Finding>,
    /// The breach, and the events that the cause names.
    named: Vec<EventId>,
    /// The steps at which the faults strike, each with a run that has it.
    struck: Vec<(ItemRun<'a>, EventId)>,
    /// The steps of the failing crash points, in the run without faults.
    harmful: Vec<EventId>,
}

impl<'a> Highlights<'a> {
    /// `faults` are those of the run.
    pub fn new(run: ItemRun<'a>, undisturbed: ItemRun<'a>, faults: &[Fault]) -> Highlights<'a> {
        let mut struck = Vec::new();
        for (fault, strike) in faults.iter().zip(&run.trace.struck) {
            let location = fault.location();
            let strike = strike.and_then(|id| run.trace.events.get(id as usize));
            let (Some(step), Some(strike)) = (location.step(), strike) else {
                continue;
            };
            // A step that a crash prevents is only in the run without it. In this run, a later step has its name.
            let found = [undisturbed, run]
                .into_iter()
                .filter_map(|run| Some((run, run.event_of(step)?)));
            struck.extend(found.min_by_key(|(run, id)| run.event(*id).at.abs_diff(strike.at)));
        }

        Highlights {
            run,
            undisturbed,
            finding: None,
            named: Vec::new(),
            struck,
            harmful: Vec::new(),
        }
    }

    pub fn with_result(mut self, assessment: &'a Assessment, why: Option<&Explanation>) -> Highlights<'a> {
        let decisive = Decisive::explained(self.run.trace, assessment, why);
        self.finding = assessment.findings.first();
        self.named = decisive.breach.into_iter().chain(decisive.cause).collect();
        self.named.extend(why.iter().flat_map(|why| &why.named).take(NAMED_MAX));
        self
    }

    pub fn with_harmful(mut self, points: &[Point]) -> Highlights<'a> {
        self.harmful = points
            .iter()
            .filter_map(|point| self.undisturbed.event_of(&point.step))
            .collect();
        self
    }

    /// The excerpt that a reader gets without asking. Of several items that suit alike, it keeps the `present` one.
    pub fn excerpt(&self, present: Option<&ItemIdentity>) -> Excerpt {
        let of_finding = self.items_of_finding();
        if !of_finding.is_empty() {
            return self.anchored(of_finding, &self.named);
        }

        let suitable = self.suitable_items();
        let item = present.filter(|item| suitable.contains(item)).or(suitable.first());
        self.anchored(item.cloned().into_iter().collect(), &self.named)
    }

    /// The excerpt of an item that the reader has chosen. It has the cause only if that is about this item.
    pub fn excerpt_of(&self, item: &ItemIdentity) -> Excerpt {
        let derived = self.excerpt(Some(item));
        if derived.items.contains(item) {
            return derived;
        }
        self.anchored(vec![item.clone()], &[])
    }

    /// The item of the worst finding; both of a race or a wrong order.
    pub fn items_of_finding(&self) -> Vec<ItemIdentity> {
        let Some(finding) = self.finding else {
            return Vec::new();
        };

        let mut items = self.run.items_of_finding(finding);
        let wanted = match finding.details {
            FindingDetails::Pairing { .. } | FindingDetails::Left(_) => 1,
            _ => 2,
        };
        // A wrong total has no item. Its cause names the steps of the race.
        for event in &self.named {
            if let [item] = self.run.journeys.of_event(*event)
                && !items.contains(item)
            {
                items.push(*item);
            }
        }
        items.truncate(wanted);
        self.run.identities(&items)
    }

    fn suitable_items(&self) -> Vec<ItemIdentity> {
        let struck = self.struck.iter().flat_map(|(run, step)| run.items_of(*step));
        let named = self.named.iter().flat_map(|event| self.run.items_of(*event));
        let of_fault: Vec<ItemIdentity> = struck.chain(named).collect();
        if !of_fault.is_empty() {
            return of_fault;
        }

        let journeys = self.undisturbed.journeys;
        let all: Vec<ItemId> = (0..journeys.items().len()).map(ItemId).collect();
        let mut failing = all.clone();
        failing.retain(|item| self.harmful.iter().any(|step| journeys.of_event(*step).contains(item)));
        self.undisturbed
            .identities(if failing.is_empty() { &all } else { &failing })
    }

    /// Adds the passes of the faults, of the `named` events and, without a fault, of one failing crash point, where those of the items lack them.
    fn anchored(&self, items: Vec<ItemIdentity>, named: &[EventId]) -> Excerpt {
        let mut excerpt = Excerpt {
            items,
            anchors: Vec::new(),
        };
        let named = named.iter().map(|event| (self.run, *event));
        for (run, event) in self.struck.iter().copied().chain(named) {
            if !excerpt.shown_in(run)[event as usize] {
                excerpt.anchors.push(run.event(event).clone());
            }
        }

        // Failing points are known late, and a further pass would move the bolt.
        let shown = excerpt.shown_in(self.undisturbed);
        if self.struck.is_empty()
            && let Some(first) = self.harmful.first()
            && !self.harmful.iter().any(|step| shown[*step as usize])
        {
            excerpt.anchors.push(self.undisturbed.event(*first).clone());
        }
        excerpt
    }
}

impl ItemRun<'_> {
    /// The item that a finding speaks of; for a wrong order also the one that has overtaken it.
    pub fn items_of_finding(self, finding: &Finding) -> Vec<ItemId> {
        let subjects = match &finding.details {
            FindingDetails::Sequence { late, overtaker, .. } => vec![late, overtaker],
            _ => vec![&finding.subject],
        };
        let mut items: Vec<ItemId> = subjects
            .into_iter()
            .filter_map(|subject| self.item_of(subject))
            .collect();
        items.dedup();
        items
    }

    fn item_of(self, subject: &Subject) -> Option<ItemId> {
        let entry = self.journeys.entry_of(subject, self.trace)?;
        let items = self.journeys.of_entry_at(entry, subject.made);
        items.first().or(self.journeys.of_entry(entry).first()).copied()
    }
}
