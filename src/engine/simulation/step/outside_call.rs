//! An outside party carries out a call, and sends its web hook.
//!
//! The hook is stored together with the effect. A real provider repeats it until it arrives, so no fault can come between the two.

use super::super::kernel::Kernel;
use super::super::world::TaskId;
use super::row_with_columns;
use crate::base::fact::Fact;
use crate::base::value::{Name, Row, Value};
use crate::model::program::{Callback, Outside, QueueSchema};

impl Kernel<'_> {
    pub(super) fn carry_out(&mut self, id: TaskId, outside: u16, call: &Row) {
        let (program, stamp) = (self.program, self.stamp());
        let party = &program.outsides[usize::from(outside)];
        let state = &mut self.world.outsides[usize::from(outside)];
        let earlier = state.facts().len();
        let answer = state.call(party, call, stamp);

        let mut events = Vec::new();
        if let Some(Callback { queue, after }) = party.callback
            && let Some(effect) = state.facts().get(earlier)
        {
            let hook = hook(party, effect, &program.queues[usize::from(queue)]);
            // A full queue refuses the hook, and the caller does not learn of that.
            _ = self.publish_to(None, queue, hook, after, &mut events);
        }
        let event = self.effect(id, answer, None);
        self.process_broker_events(events, event);
    }
}

fn hook(party: &Outside, effect: &Fact, queue: &QueueSchema) -> Row {
    let id = Value::Text(format!("{}-{}", party.record.name, effect.identity).into());
    let columns = effect.row.fields();
    let mut fields = Vec::from_iter(columns.map(|(column, value)| (Callback::field_of(column), value.clone())));
    fields.push((Name::from("id"), id));
    row_with_columns(&queue.fields, fields.iter().map(|(name, value)| (name, value.clone())))
}
