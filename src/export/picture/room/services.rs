//! The room of a service.

use super::widths::{LINE_PADDING, RING, line_width};
use super::{MEASURED_MAX, widest_key};
use crate::base::texts;
use crate::engine::simulation::trace::EventKind;
use crate::export::picture::PicturedRun;
use crate::export::picture::scene::{is_on_message_after, is_slow};
use crate::export::picture::wiring::Node;
use crate::export::text_width::{bold, heading, plain};
use crate::model::program::{Program, Service, TriggerKind};

/// The length of a list for which a variable has room.
const LIST_LENGTH: usize = 10;

/// Widths of the texts of a service.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ServiceRoom {
    /// Its name, its tags and its variable.
    pub name: i32,
    pub status: i32,
    /// One item.
    pub memory: i32,
    /// The widest text of its small box.
    pub brief: i32,
    /// The widest tag, which may also use the padding of a small box.
    pub tag: i32,
    /// On a card: the first item in its memory with the number of the others, and the note below its line; 0 if it needs none.
    pub item: i32,
    pub note: i32,
    /// It has a variable that outlives a pass.
    pub has_variable: bool,
}

impl ServiceRoom {
    pub(super) fn of(run: &PicturedRun<'_>, node: &Node, number: u16) -> ServiceRoom {
        let (program, language) = (&run.trace.program, run.language);
        let service = &program.services[usize::from(number)];
        let last_name = program.instance_name(node.instances.end.saturating_sub(1));
        let key = widest_key(run).unwrap_or(0);
        let tag = bold(texts::tag_restarted(language)).max(bold(texts::tag_recovered(language)));
        let items = run.followed.as_ref().map_or(run.journeys.items().len(), Vec::len);

        let mut room = ServiceRoom {
            // The lines of a shared box have only the number of their instance.
            name: if node.shares_box {
                tag
            } else {
                tag.max(heading(&last_name))
            },
            status: plain(texts::memory_wiped(language)),
            memory: key.max(line_width(texts::memory_nothing(language), 0)),
            brief: bold(&last_name).max(key - 2 * LINE_PADDING),
            tag,
            item: key + if items > 1 { bold(&format!(" +{items}")) } else { 0 },
            note: 0,
            has_variable: !service.memory.is_empty(),
        };
        room.fit_note(widest_wait(run, node));
        if has_leases(service, program) {
            let words = bold(texts::own_lease_ended(language));
            match outlasts_a_lease(run, node) {
                true => room.fit_note(words),
                false => room.fit_status(words),
            }
            room.status = room.status.max(RING + words);
        }
        if let Some((name, _)) = service.memory.first() {
            let variable = plain(&texts::list_length(language, &LIST_LENGTH, name));
            room.name = room.name.max(variable);
            room.brief = room.brief.max(variable);
            room.note = room.note.max(variable);
        }
        room
    }

    /// Makes room for words that both the large and the small box have.
    fn fit_status(&mut self, width: i32) {
        self.status = self.status.max(width);
        self.brief = self.brief.max(width);
    }

    /// Makes room for words that this run has. Only those are worth a further line in a card.
    pub(super) fn fit_note(&mut self, width: i32) {
        self.fit_status(width);
        self.note = self.note.max(width);
    }

    pub(super) fn include(&mut self, other: &ServiceRoom) {
        self.status = self.status.max(other.status);
        self.memory = self.memory.max(other.memory);
        self.brief = self.brief.max(other.brief);
        self.item = self.item.max(other.item);
        self.note = self.note.max(other.note);
    }
}

/// The width of "waits for bank", for the slow requests of a service.
fn widest_wait(run: &PicturedRun<'_>, node: &Node) -> i32 {
    let events = (0..).zip(&run.trace.events).take(MEASURED_MAX);
    let of_service = events.filter(|(_, event)| event.instance.is_some_and(|who| node.instances.contains(&who)));
    let slow = of_service.filter(|(_, event)| is_slow(event));
    let requests = slow.filter_map(|(id, _)| run.trace.request(id));
    requests.map(|request| plain(&run.waiting(request))).max().unwrap_or(0)
}

/// True if a lease ends while an instance of the service works on a message.
fn outlasts_a_lease(run: &PicturedRun<'_>, node: &Node) -> bool {
    let events = (0..).zip(&run.trace.events);
    let ends = events.filter(|(_, event)| matches!(event.kind, EventKind::LeaseEnded { .. }));
    ends.take(MEASURED_MAX).any(|(end, _)| {
        let mut passes = run.trace.history().passes.iter();
        passes.any(|pass| node.instances.contains(&pass.instance) && is_on_message_after(pass, end))
    })
}

fn has_leases(service: &Service, program: &Program) -> bool {
    service.triggers.iter().any(|trigger| match trigger.kind {
        TriggerKind::Receive { queue, .. } => program.queues[usize::from(queue)].rules.lease.is_some(),
        _ => false,
    })
}
