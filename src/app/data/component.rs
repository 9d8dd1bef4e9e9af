//! The rows of databases, the messages of queues, the effects at outside parties, and the processes at the play head.

use crate::app::data::DataMessage;
use crate::app::data::view;
use crate::base::texts;
use crate::base::texts::Language;
use brokers::Brokers;
use process::Process;
use queue::Queue;
use std::rc::Rc;
use table::Table;
use yew::prelude::*;

mod brokers;
mod process;
mod queue;
mod table;

#[derive(PartialEq, Properties)]
pub struct DataProps {
    pub language: Language,
    pub data: Rc<view::DataView>,
    pub brokers: Rc<view::BrokersView>,
    pub send: Callback<DataMessage>,
}

#[component]
pub fn Data(
    DataProps {
        language,
        data,
        brokers,
        send,
    }: &DataProps,
) -> Html {
    let language = *language;
    html! {
        <div class="state">
            <h2 class="state-title">{ &data.title }</h2>
            <div class="state-parts">
                { for data.tables.iter().map(|table| html! {
                    <Table key={format!("table {} {}", table.database, table.name)} {language} table={table.clone()} />
                }) }
                { for data.queues.iter().map(|queue| html! {
                    <Queue key={format!("queue {} {}", queue.broker, queue.name)} {language} queue={queue.clone()} />
                }) }
                { for data.outsides.iter().map(|table| html! {
                    <Table key={format!("outside {}", table.name)} {language} table={table.clone()} />
                }) }
            </div>
            <ul class="processes" aria-label={texts::processes(language)} hidden={!data.instances.iter().any(is_notable)}>
                { for data.instances.iter().filter(|instance| is_notable(instance)).map(|instance| html! {
                    <Process key={instance.name.clone()} instance={instance.clone()} />
                }) }
            </ul>
            <Brokers {language} brokers={brokers.clone()} {send} />
        </div>
    }
}

/// A process that runs and has nothing in its memory needs no mention.
fn is_notable(process: &view::ProcessView) -> bool {
    process.condition != view::ProcessState::Up || process.changed || !process.memory.is_empty()
}
