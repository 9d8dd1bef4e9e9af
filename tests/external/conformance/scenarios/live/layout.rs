//! Queues, groups and clients of a cell, as the Java code reads them.

use super::stage::Stage;
use super::stated::Settings;
use crashpoint::base::value::{Row, Value};
use crashpoint::model::program::{Request, Service, TransactionAction, TriggerKind};
use serde_json::{Value as Json, json};

/// True if a request of the service is of this kind.
pub fn sends(service: &Service, is_wanted: impl Fn(&Request) -> bool) -> bool {
    service.requests().any(|(.., request)| is_wanted(request))
}

pub fn transacts(service: &Service) -> bool {
    sends(service, |request| matches!(request, Request::Transaction { .. }))
}

pub fn prepares(service: &Service) -> bool {
    use TransactionAction::{Begin, Commit, Rollback};
    sends(
        service,
        |request| matches!(request, Request::Transaction { action, .. } if !matches!(action, Begin | Commit | Rollback)),
    )
}

pub fn buffers(service: &Service) -> bool {
    sends(service, |request| {
        matches!(request, Request::Publish { asynchronous: true, .. })
    })
}

impl Stage {
    pub fn queue_name(&self, queue: u16) -> String {
        format!("{}{}", self.prefix, self.program.queues[usize::from(queue)].name)
    }

    fn group_name(&self, queue: u16, group: u16) -> String {
        format!("{}.{group}", self.queue_name(queue))
    }

    /// The services that receive from a queue, each with its group.
    fn receivers(&self, wanted: u16) -> Vec<(usize, Option<u16>)> {
        let mut found = Vec::new();
        for (number, service) in self.program.services.iter().enumerate() {
            for trigger in &service.triggers {
                if let TriggerKind::Receive { queue, group, .. } = trigger.kind
                    && queue == wanted
                {
                    found.push((number, group));
                }
            }
        }
        found
    }

    fn states(&self, service: usize, setting: &str) -> Option<&str> {
        self.stated.clients[service].get(setting).map(String::as_str)
    }

    /// The stated settings, with the real name of the dead-letter queue.
    fn queue_settings(&self, queue: u16) -> Settings {
        let mut settings = self.stated.queues[usize::from(queue)].clone();
        settings
            .entry("dead")
            .and_modify(|name| name.insert_str(0, &self.prefix));
        settings
    }

    pub fn layout(&self) -> Json {
        let queue = |queue: u16| {
            let groups = 0..self.program.queues[usize::from(queue)].groups.len() as u16;
            let reads_all = |(service, _): &(usize, _)| self.states(*service, "reads") != Some("committed");
            json!({
                "name": self.queue_name(queue),
                "stated": self.queue_settings(queue),
                "groups": groups.map(|group| self.group(queue, group)).collect::<Json>(),
                "showsAborted": self.receivers(queue).iter().any(reads_all),
            })
        };
        let topics = self.program.topics.iter();
        json!({
            "queues": (0..self.program.queues.len() as u16).map(queue).collect::<Json>(),
            "topics": topics.map(|topic| format!("{}{}", self.prefix, topic.name)).collect::<Json>(),
        })
    }

    /// A group that runs from the start has an offset, unless the text says where it starts.
    fn group(&self, queue: u16, group: u16) -> Json {
        let receivers = self.receivers(queue).into_iter();
        let services: Vec<usize> = receivers
            .filter(|(_, of)| *of == Some(group))
            .map(|(of, _)| of)
            .collect();
        let first = services.iter().map(|service| &self.program.services[*service]);
        let members: u16 = first.filter(|of| of.from == 0).map(|of| of.instances).sum();
        let start = services.iter().find_map(|service| self.states(*service, "starts at"));
        json!({
            "name": self.group_name(queue, group),
            "hasOffset": members > 0 && start.is_none(),
            "fromBeginning": start == Some("beginning"),
            "members": members,
        })
    }

    /// Options of a client of this service; with a trigger, of its receiver.
    pub fn client_options(&self, service: usize, trigger: Option<u16>, name: &str, port: u16) -> Json {
        let of = &self.program.services[service];
        let receives = trigger.and_then(|trigger| match of.triggers[usize::from(trigger)].kind {
            TriggerKind::Receive {
                queue, group, prefetch, ..
            } => Some(json!({
                "prefetch": prefetch,
                "queue": self.queue_name(queue),
                "group": group.map(|group| self.group_name(queue, group)),
                "batch": self.program.settings.intake(service as u16, trigger).batch,
                "stated": self.stated.queues[usize::from(queue)],
            })),
            _ => None,
        });
        json!({
            "port": port,
            "name": name,
            "sequence": self.next_number(),
            "transacts": transacts(of),
            "prepares": prepares(of),
            "acknowledges": sends(of, |request| matches!(request, Request::Ack(_))),
            "buffers": buffers(of),
            "stated": self.stated.clients[service],
            "receives": receives,
        })
    }

    /// The partition that the language gives a message; Kafka's own hash is another one.
    pub fn partition(&self, queue: u16, row: &Row, number: u64) -> u64 {
        let count = self.stated.queues[usize::from(queue)].get("partitions");
        let step = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        let hash = match row.get("key") {
            None | Some(Value::Null) => number,
            Some(key) => key.to_string().bytes().fold(0xcbf2_9ce4_8422_2325, step),
        };
        hash % count.and_then(|count| count.parse().ok()).unwrap_or(1)
    }
}
