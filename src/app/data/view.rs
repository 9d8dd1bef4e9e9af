//! The state at the play head: tables, queues, outside parties, processes, and the changes of the last event.

use crate::app::core::lanes;
use crate::app::core::play_head::PlayHead;
use crate::app::core::session::Tab;
use crate::app::run_view::ViewContext;
use crate::base::texts::{self, instant, rough_duration, time_of_run};
use crate::base::value::{Name, Row, Value};
use crate::engine::simulation::World;
use crate::engine::simulation::trace::{EventKind, InstanceId, Party};
use crate::model::program::Relation;
use std::collections::BTreeMap;

mod brokers;
mod queues;
mod shapes;
mod tables;

pub use brokers::{BrokerChoice, BrokerNote, BrokerView, BrokersView, DocumentPage, brokers};
pub use shapes::{
    DataView, MessagePlace, ProcessState, ProcessView, QueueMessage, QueueView, RowChange, TableCell, TableRow,
    TableView,
};

/// Rows, messages and effects of one list that are shown at most.
const ROWS_MAX: usize = 50;

pub const TAB: Tab = Tab("state");

/// Two instants: the one shown, and the one it is compared with.
struct Instants {
    now: World,
    /// None where nothing is marked as changed: at the beginning and at the end.
    before: Option<World>,
}

pub fn view(context: &ViewContext<'_>) -> DataView {
    let instants = instants(context);
    DataView {
        title: title(context),
        tables: tables::tables(context, &instants),
        queues: queues::queues(context, &instants),
        outsides: tables::outsides(context, &instants),
        instances: lanes::instances(context.loaded)
            .into_iter()
            .map(|id| instance(context, &instants, id))
            .collect(),
    }
}

fn instants(context: &ViewContext<'_>) -> Instants {
    let trace = &context.run.trace;
    let world = |happened: u32| match happened.checked_sub(1) {
        Some(event) => trace.world_at(event),
        None => trace.world_at_start(),
    };
    match context.head {
        PlayHead::End | PlayHead::At(_) => Instants {
            now: trace.last.clone(),
            before: None,
        },
        PlayHead::After(0) => Instants {
            now: trace.world_at_start(),
            before: None,
        },
        PlayHead::After(happened) => {
            let now = world(happened);
            // Several events may belong to one instant: it is compared with the instant before it.
            let before = world(happened - 1);
            let is_earlier = before.event_count() < now.event_count();
            Instants {
                now,
                before: is_earlier.then_some(before),
            }
        }
    }
}

fn title(context: &ViewContext<'_>) -> String {
    let language = context.language;
    match (context.head, context.event_at_head()) {
        (PlayHead::End | PlayHead::At(_), _) => {
            texts::end_of_run(language, &rough_duration(context.run.trace.ended_at, language))
        }
        (PlayHead::After(_), Some((_, event))) => {
            texts::at_event(language, &context.explain(event), &instant(event.at, language))
        }
        (PlayHead::After(_), None) => texts::start_of_run(language).to_owned(),
    }
}

fn instance(context: &ViewContext<'_>, instants: &Instants, id: InstanceId) -> ProcessView {
    let (condition, text) = condition(context, &instants.now, id);
    let memory = memory(context, &instants.now, id);
    let before = instants.before.as_ref();
    let changed = before.is_some_and(|before| {
        self::condition(context, before, id).0 != condition || self::memory(context, before, id) != memory
    });
    ProcessView {
        name: context.program.instance_name(id),
        condition,
        text,
        memory,
        changed,
    }
}

fn condition(context: &ViewContext<'_>, world: &World, id: InstanceId) -> (ProcessState, String) {
    let language = context.language;
    let instance = world.instance(id);
    if !instance.up {
        let from = context.program.service_of(id).map_or(0, |service| service.from);
        let text = match restart_at(context, world, id) {
            _ if instance.life == 0 => texts::starts_at(language, &time_of_run(from, language)),
            Some(at) => texts::process_down_until(language, &time_of_run(at, language)),
            None => texts::process_down(language).to_owned(),
        };
        return (ProcessState::Down, text);
    }
    if instance.paused_until > world.now() {
        let until = time_of_run(instance.paused_until, language);
        return (ProcessState::Paused, texts::process_paused(language, &until));
    }
    let text = match instance.shutdown {
        Some(shutdown) => texts::process_stopping(language, &time_of_run(shutdown.until, language)),
        None => texts::process_up(language).to_owned(),
    };
    (ProcessState::Up, text)
}

/// Restart time of a process that is down.
fn restart_at(context: &ViewContext<'_>, world: &World, id: InstanceId) -> Option<i64> {
    let happened = context
        .run
        .trace
        .events
        .get(..world.event_count() as usize)
        .unwrap_or_default();
    happened
        .iter()
        .rev()
        .filter(|event| event.instance == Some(id))
        .find_map(|event| match event.kind {
            EventKind::Crash { restart_at, .. } | EventKind::Exit { restart_at, .. } => Some(restart_at),
            _ => None,
        })?
}

/// The variables of the instance and of the passes it is in; a process that is down has none.
fn memory(context: &ViewContext<'_>, world: &World, id: InstanceId) -> Vec<(Name, String)> {
    let instance = world.instance(id);
    let service = context.program.services.get(usize::from(instance.service));
    let (Some(service), true) = (service, instance.up) else {
        return Vec::new();
    };
    let names = service.memory.iter().map(|(name, _)| name.clone());
    let own = names.zip(instance.memory.iter().cloned());
    let variables = own.chain(world.variables(context.program, id));
    let shown = variables.filter(|(_, value)| is_data(value));
    shown.map(|(name, value)| (name, spelled(context, &value))).collect()
}

/// False for a field that is not set, and for the handles by which the engine finds a delivery or a publish.
fn is_data(value: &Value) -> bool {
    !matches!(value, Value::Null | Value::Receipt { .. } | Value::Handle(_))
}

/// A value in words: the fields of a row with their names, the rows of a list one by one.
fn spelled(context: &ViewContext<'_>, value: &Value) -> String {
    match value {
        Value::List(items) if items.is_empty() => texts::empty(context.language).to_owned(),
        Value::List(items) => {
            let items = items.iter().filter(|item| is_data(item));
            items.map(|item| spelled(context, item)).collect::<Vec<_>>().join("; ")
        }
        Value::Row(row) => {
            let fields = row.fields().filter(|(_, value)| is_data(value));
            let fields = fields.map(|(name, value)| format!("{name} = {}", spelled(context, value)));
            fields.collect::<Vec<_>>().join(", ")
        }
        Value::Time(at) => instant(*at, context.language),
        other => other.to_string(),
    }
}
