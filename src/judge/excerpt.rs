//! The excerpt of a run that is too large to be shown whole: the passes that touch one item.
//!
//! An excerpt belongs to a program, not to one run, so it stays the same while a fault is dragged. Whether a run is large is decided
//! without its faults, for the same reason. It changes what is drawn, and never a verdict or the count of a design.
//!
//! A run is large with more than four processes, or with several items and more than 20 steps. It follows the item of the finding, else that
//! of the fault, else the first with a failing crash point. Beside its passes, those of each fault and those that the cause names are shown.

mod choice;

use crate::base::fact::EventId;
use crate::engine::simulation::trace::{Ended, Event, EventKind};
use crate::engine::simulation::{self, Lineage, Pass, Trace};
use crate::judge::describe::event_table::{BlockClass, event_row};
use crate::judge::journey::{ItemId, ItemIdentity, Journeys};
use crate::judge::verdict::Assessment;
use crate::judge::why::Explanation;
use crate::model::program::{Scenario, StepId, StepName};

pub(crate) use choice::Highlights;

/// Steps that a laptop has room for, beside those that a crash adds.
const STEPS_MAX: usize = 20;

/// A run with its items.
#[derive(Clone, Copy)]
pub(crate) struct ItemRun<'a> {
    pub trace: &'a Trace,
    pub journeys: &'a Journeys,
}

/// The run without faults of a system that does not fit.
#[derive(Debug)]
pub(crate) struct LargeRun {
    trace: Trace,
    journeys: Journeys,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Excerpt {
    /// One item; two for a race or a wrong order.
    pub items: Vec<ItemIdentity>,
    /// Events of other items or of none that are shown, too, each with its pass.
    anchors: Vec<Event>,
}

impl LargeRun {
    /// `None` if the run fits, or has no item that can be followed to its end.
    pub fn of(scenario: &Scenario, undisturbed: &Trace) -> Option<LargeRun> {
        let steps = undisturbed.events.iter().filter_map(step_of).count();
        let is_high = scenario.program.has_many_processes();
        if steps <= STEPS_MAX && !is_high || undisturbed.ended == Ended::Bound {
            return None;
        }

        let journeys = Journeys::of(scenario, undisturbed);
        let items_min = if is_high { 1 } else { 2 };
        let can_follow = journeys.items().len() >= items_min && !journeys.is_cut();
        can_follow.then(|| LargeRun {
            trace: undisturbed.clone(),
            journeys,
        })
    }

    pub fn run(&self) -> ItemRun<'_> {
        ItemRun {
            trace: &self.trace,
            journeys: &self.journeys,
        }
    }
}

impl ItemRun<'_> {
    fn event(&self, id: EventId) -> &Event {
        &self.trace.events[id as usize]
    }

    fn event_of(self, step: &StepName) -> Option<EventId> {
        let step = self.trace.program.step_id(step)?;
        let mut events = (0..).zip(&self.trace.events);
        events.find(|(_, event)| step_of(event) == Some(step)).map(|(id, _)| id)
    }

    fn identities(self, items: &[ItemId]) -> Vec<ItemIdentity> {
        items.iter().map(|item| self.journeys.identity(*item)).collect()
    }

    pub fn items_of(self, event: EventId) -> Vec<ItemIdentity> {
        self.identities(self.journeys.of_event(event))
    }

    fn touches(self, event: EventId, items: &[ItemId]) -> bool {
        self.journeys.of_event(event).iter().any(|item| items.contains(item))
    }

    /// Shows a pass without the steps that it makes for one other item of its batch.
    fn show_pass(self, pass: &Pass, items: &[ItemId], shown: &mut [bool]) {
        for &step in pass.steps.iter().chain(&pass.call) {
            shown[step as usize] |= self.journeys.of_event(step).len() != 1 || self.touches(step, items);
        }
    }
}

impl Excerpt {
    /// The excerpt that the link of a run opens with; none if the run fits.
    pub fn of_result(
        scenario: &Scenario,
        run: ItemRun<'_>,
        assessment: &Assessment,
        why: Option<&Explanation>,
    ) -> Option<Excerpt> {
        let undisturbed = simulation::run(&scenario.program, &[], Lineage::EVENTS_MAX);
        let large = LargeRun::of(scenario, &undisturbed)?;
        let highlights = Highlights::new(run, large.run(), run.trace.faults());
        Some(highlights.with_result(assessment, why).excerpt(None))
    }

    /// The numbers that the followed items have in a run. A fault can keep an item from coming about.
    pub fn items_in(&self, journeys: &Journeys) -> Vec<ItemId> {
        self.items.iter().filter_map(|item| journeys.find(item)).collect()
    }

    /// Returns for each event whether it is shown.
    pub fn shown_in(&self, run: ItemRun<'_>) -> Vec<bool> {
        let (items, history) = (self.items_in(run.journeys), run.trace.history());
        let events = || (0..).zip(&run.trace.events);
        let mut shown: Vec<bool> = events()
            .map(|(id, event)| is_fault(event) || run.touches(id, &items))
            .collect();

        for pass in &history.passes {
            if pass.steps.iter().any(|step| run.touches(*step, &items)) {
                run.show_pass(pass, &items, &mut shown);
            }
        }

        for (id, _) in events().filter(|(_, event)| self.anchors.iter().any(|anchor| is_same(anchor, event))) {
            shown[id as usize] = true;
            if let Some(pass) = history.pass_of(id) {
                let first_item = run.journeys.of_event(id).get(..1).unwrap_or_default();
                run.show_pass(&history.passes[pass], first_item, &mut shown);
            }
        }

        // The end of a pass belongs to its last step.
        for (id, event) in events() {
            if let (EventKind::PassFailed { .. }, Some(step)) = (&event.kind, event.cause) {
                shown[id as usize] |= shown[step as usize];
            }
        }
        shown
    }
}

/// Returns the indices of the events that two runs of a program have in common, up to their first difference.
pub(crate) fn common_start<'a>(one: &'a [Event], other: &'a [Event]) -> impl Iterator<Item = (usize, usize)> + 'a {
    let busy = |events: &'a [Event]| {
        (0..events.len()).filter(move |index| !matches!(events[*index].kind, EventKind::Idle { .. }))
    };
    busy(one)
        .zip(busy(other))
        .take_while(move |(left, right)| is_same(&one[*left], &other[*right]))
}

/// True for something that carries one of the `followed` items, or no item at all. `None` follows all items.
pub(crate) fn is_followed(followed: Option<&[ItemId]>, carried: &[ItemId]) -> bool {
    carried.is_empty() || followed.is_none_or(|followed| carried.iter().any(|item| followed.contains(item)))
}

pub(crate) fn step_of(event: &Event) -> Option<StepId> {
    let (EventKind::Step { step, visit, .. }
    | EventKind::Buffered { step, visit, .. }
    | EventKind::GaveUp { step, visit, .. }) = event.kind
    else {
        return None;
    };
    Some(StepId {
        instance: event.instance?,
        step,
        visit,
    })
}

/// True for the same event in two runs. A fault can give a step another outcome.
fn is_same(one: &Event, other: &Event) -> bool {
    let is_same_step = step_of(one).is_some() && step_of(one) == step_of(other);
    (one.instance, one.sent_at) == (other.instance, other.sent_at) && (is_same_step || one.kind == other.kind)
}

fn is_fault(event: &Event) -> bool {
    event_row(&event.kind).class == BlockClass::Fault
}
