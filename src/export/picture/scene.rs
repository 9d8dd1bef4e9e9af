//! The state of all boxes at the play head, in words.

use super::missed::missed_wires;
use super::wires::{WireTarget, targets};
use super::wiring::Node;
use super::{Moment, PicturedRun, Wiring};
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::engine::simulation::trace::{Event, EventKind};
use crate::engine::simulation::{Pass, World};
use crate::judge::journey::{HopKind, ItemId};
use crate::model::program::inputs::ServiceInput;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{InstanceId, Party, Relation, Request};
use std::collections::{BTreeMap, BTreeSet};

/// Events after the play head that are searched for requests under way.
const LOOK_AHEAD: usize = 400;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    pub moment: Moment,
    pub stores: BTreeMap<Relation, Contents>,
    pub(super) instances: BTreeMap<InstanceId, InstanceState>,
    /// "down", for a party that does not answer.
    pub(super) outages: BTreeMap<Party, &'static str>,
    pub motion: Option<Motion>,
    /// The wires at which the way to a missing effect breaks off, as indices.
    pub(super) missed: BTreeSet<usize>,
}

/// The rows of a table, the messages of a queue, or the calls to an outside party.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Contents {
    /// The lines that matter most, in the order of their entries.
    pub lines: Vec<Line>,
    /// Number of all entries.
    pub count: usize,
    /// Number of the effects that never came.
    pub(super) missing: usize,
    pub(super) notes: Vec<Remark>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub key: String,
    pub detail: String,
    pub items: Vec<ItemId>,
    pub look: Look,
    /// The event at the play head is about it.
    pub is_active: bool,
    /// Lines with a lower rank are folded last.
    pub(super) rank: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    Stored,
    /// A message that a receiver has.
    Held,
    /// Not committed, or a call under way.
    Pending,
    /// Deleted by an open transaction, or wiped by a crash.
    Struck,
    /// A copy that was refused or dropped; no entry.
    Refused,
    /// An effect that never came; no entry.
    Missing,
    /// An entry that breaks a promise.
    Wrong,
}

/// A line of text in a box.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Remark {
    pub text: String,
    /// Share of a lease that is left, in per cent.
    pub ring: Option<u8>,
    /// A token of the palette; none for a quiet text.
    pub tone: Option<&'static str>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct InstanceState {
    pub name: String,
    /// "crashed", "restarted".
    pub tag: Option<&'static str>,
    /// It has worked again since its crash.
    pub is_recovered: bool,
    /// "in memory", "waits for bank".
    pub status: Remark,
    /// The items in memory, or those that a crash has wiped.
    pub memory: Vec<Line>,
    /// "last = 7": the first variable that outlives a pass.
    pub variable: String,
    pub is_acting: bool,
}

/// The thing that the event at the play head moves along a wire.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Motion {
    pub instance: InstanceId,
    /// The number of the input of the instance's service whose step it is.
    pub(super) input: Option<usize>,
    pub(super) target: WireTarget,
    /// It moves towards the instance.
    pub is_inward: bool,
    pub label: String,
    pub items: Vec<ItemId>,
    pub is_refused: bool,
}

/// A run at the play head.
pub(super) struct Now<'a> {
    pub run: &'a PicturedRun<'a>,
    pub world: World,
    /// The last event that has happened.
    pub last: Option<EventId>,
    /// The event at the play head; none at the start and at the end.
    pub event: Option<EventId>,
    pub is_over: bool,
}

/// True for a step that takes longer than the way to its party.
pub(super) fn is_slow(event: &Event) -> bool {
    event.at > event.sent_at + 100
}

/// True for a pass that has got a message by this event, and goes on after it.
pub(super) fn is_on_message_after(pass: &Pass, event: EventId) -> bool {
    pass.message.is_some() && pass.began_by <= Some(event) && pass.outlasts(event)
}

impl Scene {
    pub fn of(run: &PicturedRun<'_>, wiring: &Wiring, moment: Moment) -> Scene {
        let now = Now::of(run, moment);
        let is_down = |party: &Party| !matches!(party, Party::Service(_)) && now.world.down_until(*party).is_some();
        let down = wiring.nodes.iter().map(|node| node.party).filter(is_down);
        let instances = wiring.nodes.iter().flat_map(|node| now.shown_instances(node));
        Scene {
            moment,
            stores: wiring
                .relations()
                .map(|(relation, _)| (*relation, now.contents(*relation)))
                .collect(),
            instances: instances.map(|instance| (instance, now.instance(instance))).collect(),
            outages: down.map(|party| (party, texts::picture_down(run.language))).collect(),
            motion: now.event.and_then(|event| now.motion(event)),
            missed: if now.is_over {
                missed_wires(run, wiring)
            } else {
                BTreeSet::new()
            },
        }
    }

    pub(super) fn instances_of(&self, node: &Node) -> impl Iterator<Item = (InstanceId, &InstanceState)> {
        let instances = self.instances.range(node.instances.clone());
        instances.map(|(instance, state)| (*instance, state))
    }

    /// The instance that matters now, for a service whose instances share a place.
    pub(super) fn foremost(&self, node: &Node) -> Option<&InstanceState> {
        let states = self.instances_of(node).map(|(_, state)| state);
        states.min_by_key(|state| (!state.is_acting, state.tag.is_none(), state.memory.is_empty()))
    }

    /// True if the way of a lost item breaks off at a wire to this target.
    pub(super) fn misses(&self, wiring: &Wiring, target: WireTarget) -> bool {
        self.missed.iter().any(|wire| wiring.wires[*wire].target == target)
    }
}

impl Line {
    /// True if its detail is a warning: "a second time".
    pub(super) fn is_marked(&self) -> bool {
        matches!(self.look, Look::Refused | Look::Missing | Look::Wrong)
    }
}

impl InstanceState {
    /// True if its status says no more than the items in its memory do.
    pub fn has_usual_status(&self, language: Language) -> bool {
        let usual = [texts::in_memory, texts::memory_wiped, texts::is_busy];
        usual.iter().any(|text| text(language) == self.status.text)
    }
}

impl Contents {
    /// As [`Contents::folded`]. The last line of a missing effect counts those that have no row: "1002 +1".
    pub(super) fn drawn(&self, rows: usize) -> (Vec<Line>, usize) {
        let (lines, more) = self.folded(rows);
        let mut lines: Vec<Line> = lines.into_iter().cloned().collect();
        let hidden = self.missing - lines.iter().filter(|line| line.look == Look::Missing).count();
        if let Some(last) = lines.iter_mut().rfind(|line| hidden > 0 && line.look == Look::Missing) {
            last.key = format!("{} +{hidden}", last.key);
        }
        (lines, more)
    }

    /// Returns the lines for this number of rows, and the number of entries that they leave out.
    pub fn folded(&self, rows: usize) -> (Vec<&Line>, usize) {
        let place = |index: usize| {
            let own = (self.lines[index].rank, index);
            self.lines
                .iter()
                .enumerate()
                .filter(|(other, line)| (line.rank, *other) < own)
                .count()
        };
        let shown: Vec<&Line> = (0..self.lines.len())
            .filter(|index| place(*index) < rows)
            .map(|index| &self.lines[index])
            .collect();
        let entries = shown
            .iter()
            .filter(|line| !matches!(line.look, Look::Refused | Look::Missing))
            .count();
        (shown, self.count.saturating_sub(entries))
    }
}

impl<'a> Now<'a> {
    fn of(run: &'a PicturedRun<'a>, moment: Moment) -> Now<'a> {
        let end = (run.trace.events.len() as EventId).checked_sub(1);
        let (world, last) = match moment {
            Moment::Start => (run.trace.world_at_start(), None),
            Moment::After(event) => (run.trace.world_at(event), Some(event).min(end)),
            Moment::End => (run.trace.last.clone(), end),
        };
        Now {
            run,
            world,
            last,
            event: last.filter(|_| moment != Moment::End),
            is_over: moment == Moment::End,
        }
    }

    /// Returns the steps that were sent before the play head and take effect after it.
    pub fn under_way(&self) -> impl Iterator<Item = (EventId, &'a Event, &'a Request)> + '_ {
        let later = (0..)
            .zip(&self.run.trace.events)
            .skip(self.world.event_count() as usize);
        later.take(LOOK_AHEAD).filter_map(|(id, event)| {
            let is_sent = matches!(event.kind, EventKind::Step { .. }) && event.sent_at < self.world.now();
            Some((
                id,
                event,
                self.run
                    .trace
                    .request(id)
                    .filter(|_| is_sent && is_slow(event) && self.run.shows(id))?,
            ))
        })
    }

    fn input_of(&self, event: EventId) -> Option<usize> {
        let (trace, program) = (self.run.trace, &self.run.trace.program);
        let ((service, ..), request) = (
            program.process(trace.events[event as usize].instance?)?,
            trace.request(event)?,
        );
        let has_request = |block: &TriggerBlock| block.steps(program).any(|(.., other)| std::ptr::eq(other, request));
        let mut inputs = ServiceInput::all(program, service).into_iter();
        inputs.position(|input| input.blocks.iter().any(has_request))
    }

    fn motion(&self, event: EventId) -> Option<Motion> {
        let (trace, journeys) = (self.run.trace, self.run.journeys);
        // Of a batch, the followed item travels.
        let mut items = journeys.of_event(event).to_vec();
        items.sort_shared_by_key(|item| !self.run.follows(&[*item]));
        let hops = journeys.hops_of(event).iter();
        let hop = hops.min_by_key(|hop| !self.run.follows(journeys.of_entry(hop.entry)));

        let (target, is_inward, label) = match hop {
            Some(hop) => {
                let label = match hop.kind {
                    HopKind::Answer if matches!(trace.request(event), Some(Request::Ack(_))) => "ack".to_owned(),
                    _ => journeys.spelled_entry(hop.entry, self.run.language),
                };
                (
                    WireTarget::Relation(hop.entry.relation),
                    hop.kind == HopKind::Read,
                    label,
                )
            }
            None => {
                let key = items
                    .first()
                    .map_or("?".to_owned(), |item| journeys.spelled_key(*item, self.run.language));
                (*targets(&trace.program, trace.request(event)?).first()?, false, key)
            }
        };
        Some(Motion {
            instance: trace.events[event as usize].instance?,
            input: self.input_of(event),
            target,
            is_inward,
            label,
            is_refused: self.run.story.refusal(event).is_some(),
            items,
        })
    }
}
