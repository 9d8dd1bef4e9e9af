//! The state of a service's instances at the play head.

use super::PicturedRun;
use super::scene::{InstanceState, Line, Look, Now, Remark, is_on_message_after};
use super::wiring::{INSTANCES_MAX, Node};
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::base::value::Value;
use crate::engine::simulation::Pass;
use crate::engine::simulation::trace::{Event, EventKind};
use crate::judge::journey::ItemId;
use crate::model::program::{InstanceId, Request};

/// Events before the play head that are searched for a crash or the end of a lease.
const LOOK_BACK: usize = 400;

/// Characters of a variable's value.
const VALUE_MAX: usize = 12;

impl<'a> Now<'a> {
    /// Returns the first instances of a service; the one that acts takes the place of the last.
    pub(super) fn shown_instances(&self, node: &Node) -> Vec<InstanceId> {
        let acting = self
            .event
            .and_then(|event| self.run.trace.events[event as usize].instance);
        let acting = acting.filter(|acting| node.instances.contains(acting));
        let others = self
            .taking_part(node)
            .into_iter()
            .filter(|instance| Some(*instance) != acting);
        let mut shown: Vec<InstanceId> = acting.into_iter().chain(others).take(node.places).collect();
        shown.sort_shared();
        shown
    }

    /// The instances that have an event in the excerpt, the nearest to the play head first; at least one. Without an excerpt, all.
    fn taking_part(&self, node: &Node) -> Vec<InstanceId> {
        if self.run.followed.is_none() {
            return node.instances.clone().collect();
        }

        let events = &self.run.trace.events;
        let happened = self.last.map_or(0, |last| last + 1);
        let nearest_first = (0..happened).rev().chain(happened..events.len() as EventId);
        let mut instances = Vec::new();
        for event in nearest_first.filter(|event| self.run.shows(*event)) {
            let instance = events[event as usize].instance;
            instances
                .extend(instance.filter(|instance| node.instances.contains(instance) && !instances.contains(instance)));
        }
        if instances.is_empty() {
            instances.extend(node.instances.clone().next());
        }
        instances
    }

    pub(super) fn instance(&self, id: InstanceId) -> InstanceState {
        let (trace, language, instance) = (self.run.trace, self.run.language, self.world.instance(id));
        let mut own = self.past().filter(|(_, event)| event.instance == Some(id));
        let is_work = |event: &Event| match event.kind {
            EventKind::Step { orphan, .. } => !orphan,
            EventKind::Idle { .. } | EventKind::Restart | EventKind::RequestRefused { .. } => false,
            _ => true,
        };
        let latest = own.find(|(_, event)| is_work(event));
        let is_crash = |(_, event): &(EventId, &Event)| matches!(event.kind, EventKind::Crash { .. });
        let has_crashed = latest.into_iter().chain(own).any(|event| is_crash(&event));
        let crash = latest.filter(is_crash);
        let held = self
            .last
            .filter(|_| instance.up)
            .map(|last| self.run.journeys.held(trace, id, last))
            .unwrap_or_default();
        let crash = crash.filter(|_| held.is_empty());
        let tag = match (instance.up, crash) {
            (false, Some(_)) => Some(texts::tag_crashed(language)),
            (false, None) => Some(texts::tag_stopped(language)),
            (true, _) if instance.paused_until > self.world.now() => Some(texts::tag_paused(language)),
            (true, _) if instance.shutdown.is_some() => Some(texts::tag_stopping(language)),
            (true, Some(_)) => Some(texts::tag_restarted(language)),
            (true, None) => None,
        };
        let is_recovered = tag.is_none() && has_crashed;
        let (items, look) = crash.map_or((held.as_slice(), Look::Stored), |(crash, _)| {
            (self.run.journeys.of_event(crash), Look::Struck)
        });
        let variables = trace
            .program
            .service_of(id)
            .into_iter()
            .flat_map(|service| &service.memory);
        let mut variables = variables.zip(instance.memory.iter()).filter(|_| instance.up);
        InstanceState {
            name: trace.program.instance_name(id),
            tag: tag.or(is_recovered.then(|| texts::tag_recovered(language))),
            is_recovered,
            status: match crash {
                Some(_) => quiet(texts::memory_wiped(language).to_owned()),
                None => self.status(id),
            },
            memory: items
                .iter()
                .filter(|item| self.run.follows(&[**item]))
                .map(|item| self.chip(*item, look))
                .collect(),
            variable: variables
                .next()
                .map(|((name, _), value)| variable(name, value, language))
                .unwrap_or_default(),
            is_acting: self
                .event
                .is_some_and(|event| trace.events[event as usize].instance == Some(id)),
        }
    }

    /// The events up to the play head, the latest first.
    fn past(&self) -> impl Iterator<Item = (EventId, &'a Event)> + use<'a> {
        let events = &self.run.trace.events;
        let happened = 0..self.last.map_or(0, |last| last + 1);
        happened.rev().take(LOOK_BACK).map(move |id| (id, &events[id as usize]))
    }

    fn chip(&self, item: ItemId, look: Look) -> Line {
        Line {
            key: self.run.journeys.spelled_key(item, self.run.language),
            detail: String::new(),
            items: vec![item],
            look,
            is_active: false,
            rank: 0,
        }
    }

    fn status(&self, id: InstanceId) -> Remark {
        let (run, language) = (self.run, self.run.language);
        let own = self
            .event
            .filter(|event| run.trace.events[*event as usize].instance == Some(id));
        let warning = |text: String, ring| Remark {
            text,
            ring,
            tone: Some("odd"),
        };
        if let Some(refusal) = own.and_then(|event| run.own_refusal(event)) {
            return warning(refusal, None);
        }
        let lease_seen_at = self.lease_end_before_breach().or(self.last);
        if lease_seen_at.is_some_and(|last| self.has_lost_its_lease(id, last)) {
            return warning(texts::own_lease_ended(language).to_owned(), Some(0));
        }
        let mut waits = self.under_way().filter(|(_, event, _)| event.instance == Some(id));
        quiet(
            waits
                .next()
                .map_or(texts::in_memory(language).to_owned(), |(.., request)| {
                    run.waiting(request)
                }),
        )
    }

    /// At a breach, returns the first end of a lease on its item. The picture marks that one: later ones only follow from it.
    fn lease_end_before_breach(&self) -> Option<EventId> {
        let mut breaches = self.run.breaches.iter();
        let breach = breaches.find(|breach| breach.event.is_some() && breach.event == self.event)?;
        let ends = self.past().filter(|(id, event)| {
            matches!(event.kind, EventKind::LeaseEnded { .. }) && self.run.journeys.of_event(*id) == breach.items
        });
        ends.last().map(|(id, _)| id)
    }

    /// True if after the event `last` the instance still works on a message whose lease has ended.
    fn has_lost_its_lease(&self, id: InstanceId, last: EventId) -> bool {
        let is_at_work = |pass: &&Pass| pass.instance == id && is_on_message_after(pass, last);
        let passes = self.run.trace.history().passes.iter();
        passes.filter(is_at_work).take(INSTANCES_MAX).any(|pass| {
            let trace = self.run.trace;
            let deliveries = || pass.began_by.iter().chain(trace.history().batch(pass));
            let until = self.past().skip_while(|(event, _)| *event > last);
            let mut since = until.take_while(|(event, _)| Some(*event) > pass.began_by);
            since.any(|(_, event)| {
                matches!(event.kind, EventKind::LeaseEnded { .. })
                    && deliveries().any(|own| trace.events[*own as usize].kind.message() == event.kind.message())
            })
        })
    }
}

impl PicturedRun<'_> {
    /// Returns the words for a request that failed without a place to say it: "too late", "reply lost".
    pub(super) fn own_refusal(&self, event: EventId) -> Option<String> {
        let words = self.story.refusal(event).filter(|_| self.refusal(event).is_none())?;
        Some(match self.trace.request(event) {
            Some(Request::Ack(_)) => format!("ack: {words}"),
            _ => words,
        })
    }

    /// "waits for bank".
    pub(super) fn waiting(&self, request: &Request) -> String {
        let program = &self.trace.program;
        let called = match request {
            Request::CallService { service, .. } => Some(crate::model::program::Party::Service(*service)),
            _ => program.party_of(request),
        };
        match called {
            Some(party) => texts::waits_for(self.language, program.party_name(party)),
            None => texts::is_busy(self.language).to_owned(),
        }
    }
}

fn quiet(text: String) -> Remark {
    Remark {
        text,
        ..Remark::default()
    }
}

/// "last = 7"; of a list the number of its entries.
fn variable(name: &str, value: &Value, language: Language) -> String {
    match value {
        Value::List(items) => texts::list_length(language, &items.len(), &name),
        Value::Null => texts::list_length(language, &0usize, &name),
        Value::Row(_) | Value::Receipt { .. } | Value::Handle(_) => texts::list_length(language, &1usize, &name),
        _ if value.to_string().chars().count() > VALUE_MAX => texts::list_length(language, &1usize, &name),
        _ => format!("{name} = {value}"),
    }
}
