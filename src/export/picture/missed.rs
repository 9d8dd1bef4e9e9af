//! Finds the wire at which the way of an item to its missing effect breaks off. The services behind it never got the item.

use super::PicturedRun;
use super::wires::{Wire, WireTarget, targets};
use super::wiring::Wiring;
use crate::base::fact::{Change, EventId};
use crate::base::sorting::Inserting;
use crate::base::texts;
use crate::engine::simulation::trace::EventKind;
use crate::judge::journey::{Hop, HopKind, ItemId};
use crate::judge::story::{Breach, BreachKind};
use crate::model::program::Relation;
use crate::model::program::design::{BlockFacts, Design};
use std::collections::BTreeSet;

/// Returns the index of one wire for each missing effect.
pub(super) fn missed_wires(run: &PicturedRun<'_>, wiring: &Wiring) -> BTreeSet<usize> {
    let missing = run.breaches.iter().filter(|breach| breach.kind == BreachKind::Missing);
    missing
        .filter_map(|breach| BrokenWay::of(run, wiring, breach).gap())
        .inserted()
}

struct BrokenWay<'a> {
    run: &'a PicturedRun<'a>,
    wiring: &'a Wiring,
    effect: WireTarget,
    /// The wires by which a service writes the effect or hands work on towards it, in the order of the program.
    onward: BTreeSet<usize>,
    /// The writes of the item that took effect, without second copies.
    stored: Vec<&'a Hop>,
    events: Vec<EventId>,
}

impl<'a> BrokenWay<'a> {
    fn of(run: &'a PicturedRun<'a>, wiring: &'a Wiring, breach: &Breach) -> BrokenWay<'a> {
        let has_item = |items: &[ItemId]| items.iter().any(|item| breach.items.contains(item));
        let effect = WireTarget::Relation(breach.relation);
        let (hops, events) = (run.journeys.hops().iter(), 0..run.trace.events.len() as EventId);
        BrokenWay {
            run,
            wiring,
            effect,
            onward: wires_towards(run, wiring, effect),
            stored: hops
                .filter(|hop| has_item(run.journeys.of_entry(hop.entry)) && stores(run, hop))
                .collect(),
            events: events.filter(|event| has_item(run.journeys.of_event(*event))).collect(),
        }
    }

    fn gap(&self) -> Option<usize> {
        let after_write = self.stored.iter().rev().find_map(|hop| self.gap_after(hop));
        // An initial row has no write.
        let gap = after_write.or_else(|| {
            self.likeliest(|wire| self.has_worked(self.wiring.wires[wire].service) && !self.was_used(wire))
        });
        let mut gap = gap.or_else(|| self.likeliest(|_| true))?;

        // A call that has arrived is no gap. Services can call each other in a circle.
        for _ in &self.wiring.nodes {
            let WireTarget::Service(callee) = self.wiring.wires[gap].target else {
                break;
            };
            if !self.has_worked(callee) {
                break;
            }
            gap = self.likeliest(|wire| self.wiring.wires[wire].service == callee)?;
        }
        Some(gap)
    }

    /// Returns the next wire of a service that takes its work from the written place, or of the writer itself.
    fn gap_after(&self, write: &Hop) -> Option<usize> {
        let (wires, writer) = (&self.wiring.wires, self.service_of(write.event));
        let of_writer = self.likeliest(|wire| Some(wires[wire].service) == writer && !self.was_used(wire));
        let place = WireTarget::Relation(write.entry.relation);
        let of_taker = self.likeliest(|wire| sources(self.wiring, wires[wire].service).any(|source| source == place));
        match of_taker {
            Some(wire) if self.has_worked(wires[wire].service) => of_taker,
            _ if writer.is_some_and(|writer| self.has_crashed(writer)) => of_writer.or(of_taker),
            _ => of_taker.or(of_writer),
        }
    }

    /// Prefers a wire that the item has not taken, then that of a service which crashed with it, then one to the effect itself.
    fn likeliest(&self, is_candidate: impl Fn(usize) -> bool) -> Option<usize> {
        let candidates = self.onward.iter().copied().filter(|wire| is_candidate(*wire));
        candidates.min_by_key(|index| {
            let wire = &self.wiring.wires[*index];
            (
                self.was_used(*index),
                !self.has_crashed(wire.service),
                wire.target != self.effect,
            )
        })
    }

    fn was_used(&self, wire: usize) -> bool {
        let wire = &self.wiring.wires[wire];
        let mut writes = self
            .stored
            .iter()
            .filter(|hop| WireTarget::Relation(hop.entry.relation) == wire.target);
        wire.target != self.effect && writes.any(|hop| self.service_of(hop.event) == Some(wire.service))
    }

    fn has_worked(&self, service: u16) -> bool {
        self.events_of(service).next().is_some()
    }

    fn has_crashed(&self, service: u16) -> bool {
        self.events_of(service)
            .any(|kind| matches!(kind, EventKind::Crash { .. }))
    }

    fn events_of(&self, service: u16) -> impl Iterator<Item = &EventKind> {
        let events = self
            .events
            .iter()
            .filter(move |event| self.service_of(**event) == Some(service));
        events.map(|event| &self.run.trace.events[*event as usize].kind)
    }

    fn service_of(&self, event: EventId) -> Option<u16> {
        let trace = self.run.trace;
        let (service, ..) = trace.program.process(trace.events[event as usize].instance?)?;
        Some(service)
    }
}

/// True for the insert of a row that was committed, a call, and the first copy of a message.
fn stores(run: &PicturedRun<'_>, hop: &Hop) -> bool {
    let (journeys, entry) = (run.journeys, hop.entry);
    if hop.kind != HopKind::Write
        || journeys.change(entry, hop.event) != Change::Insert
        || !journeys.matters(entry.relation)
    {
        return false;
    }
    if matches!(entry.relation, Relation::Queue(_)) && journeys.copy_number(entry) > 1 {
        return false;
    }
    let mut facts = run.trace.last.facts(entry.relation).iter();
    facts.any(|fact| fact.identity == entry.identity)
}

fn wires_towards(run: &PicturedRun<'_>, wiring: &Wiring, effect: WireTarget) -> BTreeSet<usize> {
    let (program, design) = (&run.trace.program, Design::of(run.scenario));
    let (mut found, mut open) = (BTreeSet::new(), vec![effect]);
    while let Some(target) = open.pop() {
        if let WireTarget::Relation(Relation::Queue(queue)) = target {
            let sender = program.sender_of_hooks(queue);
            open.extend(sender.map(|party| WireTarget::Relation(Relation::Outside(party))));
        }
        for (index, wire) in wiring.wires.iter().enumerate() {
            let writes = wire.is_outward && wire.label != texts::wire_select(run.language);
            if wire.target == target && writes && found.insert(index) {
                open.extend(sources_of_wire(&design, wire));
                open.push(WireTarget::Service(wire.service));
            }
        }
    }
    found
}

/// The places from which the triggers that use a wire get their work. All triggers of a service share its memory.
fn sources_of_wire(design: &Design<'_>, wire: &Wire) -> Vec<WireTarget> {
    let program = &design.scenario.program;
    let uses_wire = |block: &&BlockFacts<'_>| {
        let mut steps = block.steps.iter();
        !block.service.memory.is_empty() || steps.any(|step| targets(program, step.request).contains(&wire.target))
    };
    let blocks = design.blocks_of(wire.service).filter(uses_wire);
    blocks
        .filter_map(BlockFacts::source)
        .map(WireTarget::Relation)
        .collect()
}

/// The places from which a service gets its work.
fn sources(wiring: &Wiring, service: u16) -> impl Iterator<Item = WireTarget> {
    let inward = wiring
        .wires
        .iter()
        .filter(move |wire| wire.service == service && wire.is_inward);
    inward.map(|wire| wire.target)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::texts::Language;
    use crate::engine::simulation::run;
    use crate::judge::journey::Journeys;
    use crate::judge::verdict::assess;

    const SAGA: &str = include_str!("../../../tests/fixtures/size/saga.crash");

    fn gaps(text: &str, step: &str) -> Vec<String> {
        let scenario = crate::language::parse(&format!("{text}crash after {step} restart 5s\n")).expect("a valid text");
        let (program, faults) = (&scenario.program, [scenario.faults[0].fault.clone()]);
        let trace = run(program, &faults, 20_000);
        let assessment = assess(&scenario, &faults, &trace.last, trace.ended);
        let journeys = Journeys::of(&scenario, &trace);
        let pictured = PicturedRun::new((&scenario, &faults), (&trace, &assessment), &journeys, Language::En);
        let wiring = pictured.wiring();

        let mut gaps = Vec::new();
        for index in missed_wires(&pictured, &wiring) {
            let wire = &wiring.wires[index];
            let WireTarget::Relation(place) = wire.target else {
                panic!("{wire:?} is a call")
            };
            let service = &program.services[usize::from(wire.service)].name;
            gaps.push(format!("{service} → {}", program.short_relation_name(place)));
        }
        gaps
    }

    #[test]
    fn only_the_missing_publish_is_marked() {
        assert_eq!(gaps(SAGA, "seat-service.commit.1"), ["seat-service → saga.replies"]);
    }

    #[test]
    fn the_other_inputs_of_a_service_do_not_lead_to_its_missing_publish() {
        let grace_period = include_str!("../../../tests/fixtures/offers/textbook/grace-period.crash");
        let text = format!(
            "{grace_period}promise one bus.started for each ordering.orders matching effect.order_id = cause.id\n"
        );
        assert_eq!(gaps(&text, "Ordering.insert-orders.1"), ["Ordering → started"]);
    }

    #[test]
    fn a_write_that_is_rolled_back_is_missing_although_the_item_was_there_before() {
        let early_ack = SAGA
            .replace("    commit\n    ack m\n", "    commit\n")
            .replace("saga.replies as m\n", "saga.replies as m\n    ack m\n");
        assert_eq!(
            gaps(&early_ack, "saga-orchestrator.insert-outbox.1"),
            ["saga-orchestrator → outbox"]
        );
    }
}
