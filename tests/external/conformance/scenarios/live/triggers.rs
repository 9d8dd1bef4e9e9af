//! Starts passes: by the clock, or for the messages that a client library hands over.

use super::super::broker::row_of;
use super::super::scheduler::Scheduler;
use super::jvm::HARNESS;
use super::observe::Body;
use super::pass::Pass;
use super::process::{BROKER, Client, Process};
use super::stage::Stage;
use crashpoint::engine::simulation::backoff;
use crashpoint::model::program::TriggerKind;
use serde::Deserialize;
use serde_json::Value as Json;
use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;

/// Real time before a receiver asks again after an exception.
const AFTER_ERROR: Duration = Duration::from_millis(100);

#[derive(Deserialize)]
struct Delivery {
    tag: u32,
    id: String,
    body: String,
    count: Option<u32>,
}

impl Stage {
    /// Plans the `at` triggers. One that finds its process down or stopping is lost.
    pub fn plan_timed_passes(self: &Rc<Self>, instance: u16) {
        let triggers = self.program.service_of(instance).map_or(&[][..], |of| &of.triggers);
        for (index, trigger) in (0..).zip(triggers) {
            let TriggerKind::At { at, times, every } = trigger.kind else {
                continue;
            };
            for round in 0..i64::from(times) {
                let stage = Rc::clone(self);
                self.at(at + round * every, async move {
                    let processes = stage.run.processes.borrow();
                    if let Some(process) = processes.get(&instance).filter(|process| !process.is_stopping.get()) {
                        let pass = Pass::new(process, index, None);
                        process.spawn(async move { _ = pass.run(Vec::new()).await });
                    }
                });
            }
        }
    }
}

impl Process {
    /// Starts the `start` and `every` triggers.
    pub fn start_timers(self: &Rc<Self>) {
        for (index, trigger) in (0..).zip(&self.code().triggers) {
            let every = match trigger.kind {
                TriggerKind::Every(every) => Some(every),
                TriggerKind::Start => None,
                _ => continue,
            };
            let process = Rc::clone(self);
            self.spawn(async move {
                let clock = &process.stage.run.clock;
                clock.reach(clock.now()).await;
                while !process.is_stopping.get() {
                    Pass::new(&process, index, None).run(Vec::new()).await;
                    let Some(every) = every else { return };
                    clock.sleep(every.max(1)).await;
                }
            });
        }
    }

    /// Handlers side by side share a consumer of Kafka. Elsewhere each has its own, on a shared connection.
    pub async fn start_receiver(self: &Rc<Self>, trigger: u16) {
        let handlers = self
            .stage
            .program
            .settings
            .intake(self.service as u16, trigger)
            .handlers;
        let clients = if self.stage.system == "kafka" { 1 } else { handlers };
        let link = self.link(BROKER).await;
        for _ in 0..clients {
            let client = self.open_client(Some(trigger), Rc::clone(&link)).await;
            self.spawn(Rc::clone(self).receive(trigger, client, handlers / clients));
        }
    }

    /// Asks the library for messages whenever a handler is free.
    async fn receive(self: Rc<Self>, trigger: u16, client: Rc<Client>, handlers: u32) {
        let TriggerKind::Receive {
            message: slot, queue, ..
        } = self.code().triggers[usize::from(trigger)].kind
        else {
            return;
        };
        let is_limited = self.stage.program.queues[usize::from(queue)].rules.attempts.is_some();
        let intake = self.stage.program.settings.intake(self.service as u16, trigger);
        let free = Arc::new(Semaphore::new(handlers as usize));
        let setbacks = Rc::new(Cell::new(0));
        while let Ok(handler) = Arc::clone(&free).acquire_owned().await {
            let Some(deliveries) = self.next_deliveries(&client).await else {
                return;
            };
            let mut messages = Vec::new();
            for delivery in &deliveries {
                messages.push(self.or_fail(self.message(trigger, &client, delivery)).await);
            }
            let value = match intake.batch {
                Some(_) => Json::Array(messages),
                None => messages.swap_remove(0),
            };
            let mut pass = Pass::new(&self, trigger, Some(Rc::clone(&client)));
            pass.tags = deliveries.iter().map(|delivery| delivery.tag).collect();
            let (stage, setbacks) = (Rc::clone(&self.stage), Rc::clone(&setbacks));
            self.spawn(async move {
                let gave_back = pass.run(vec![(slot, value)]).await && !is_limited;
                setbacks.set(if gave_back { setbacks.get() + 1 } else { 0 });
                if gave_back {
                    stage.run.clock.sleep(backoff(setbacks.get())).await;
                }
                drop(handler);
            });
        }
    }

    /// Returns at least one delivery; none after the process was asked to stop.
    async fn next_deliveries(&self, client: &Client) -> Option<Vec<Delivery>> {
        loop {
            self.awake().await;
            if self.is_stopping.get() {
                return None;
            }
            match client.call("receive", Json::Null).await {
                _ if self.is_stopping.get() => {}
                Ok(found) => {
                    let found: Vec<Delivery> = self.or_fail(serde_json::from_value(found)).await;
                    if !found.is_empty() {
                        return Some(found);
                    }
                }
                Err(thrown) if thrown.class == HARNESS => self.or_fail(Err(thrown.detail)).await,
                Err(thrown) => {
                    self.log(|| format!("receives nothing: {}", thrown.detail));
                    tokio::time::sleep(AFTER_ERROR).await;
                }
            }
        }
    }

    /// A delivery as a value of the program.
    fn message(&self, trigger: u16, client: &Rc<Client>, delivery: &Delivery) -> Result<Json, String> {
        let TriggerKind::Receive { queue, group, .. } = self.code().triggers[usize::from(trigger)].kind else {
            return Err("the trigger receives nothing".to_string());
        };
        let stage = &self.stage;
        let mut counts = stage.run.deliveries.borrow_mut();
        let count = counts.entry((queue, group, delivery.id.clone())).or_default();
        *count = delivery.count.unwrap_or(*count + 1);
        let number = stage.next_number();
        let receipt = (Rc::clone(client), delivery.tag);
        self.receipts.borrow_mut().insert(number, receipt);
        self.log(|| format!("receives {}, delivery {count}", delivery.body));
        let row = row_of(&stage.program, queue, &Body::read(&delivery.body)?.fields);
        Ok(Scheduler::message(&row, *count, (queue, number)))
    }
}
