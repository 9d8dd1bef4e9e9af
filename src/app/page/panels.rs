//! Below the timeline: the program, and beside it the panel of the chosen tab. A narrow page shows one of them all.
//!
//! Only the stylesheet knows the width of the page.

use super::Senders;
use crate::app::comparison::{self, component::Comparison};
use crate::app::core::command::Command;
use crate::app::core::session::{Overlay, Tab};
use crate::app::fault_search::{self, component::FaultSearch};
use crate::app::import::{self, component::Diagram};
use crate::app::library::component::{About, Help};
use crate::app::program::component::Program;
use crate::app::result::component::{Why, alternatives};
use crate::app::run_view::component::EventList;
use crate::app::state::component::State;
use crate::app::{View, playback, program, result, state};
use crate::texts::{self, Language};
use crate::ui::send::sends;
use yew::prelude::*;

/// The tabs in their sequence.
fn tabs(language: Language) -> [(Tab, &'static str); 7] {
    [
        (import::TAB, texts::diagram(language)),
        (state::TAB, texts::state(language)),
        (program::TAB, texts::program(language)),
        (result::TAB, texts::why(language)),
        (playback::TAB, texts::events(language)),
        (comparison::TAB, texts::designs(language)),
        (fault_search::TAB, texts::search_tab(language)),
    ]
}

/// The panel of the chosen tab. The program is always shown on a wide page, with the state beside it.
fn panel(view: &View, send: &Senders) -> Html {
    let (language, ask) = (view.language, &send.ask);
    if view.overlay == Some(Overlay::Help) {
        return html! { <Help key="help" {language} keys={view.help.clone()} {ask} /> };
    }
    match view.tab {
        result::TAB => {
            html! { <Why key="why" {language} findings={view.findings.clone()} send={&send.result} {ask} /> }
        }
        playback::TAB => html! { <EventList key="events" events={view.events.clone()} {ask} /> },
        comparison::TAB => html! {
            <Comparison key="designs" {language} designs={view.comparison.clone()} send={&send.comparison} {ask} />
        },
        fault_search::TAB => html! {
            <FaultSearch key="search" {language} search={view.search.clone()} send={&send.fault_search} />
        },
        import::TAB => html! {
            <div key="diagram">
                { for view.diagram.iter().map(|diagram| html! { <Diagram {language} diagram={diagram.clone()} send={&send.import} /> }) }
            </div>
        },
        _ => html! {
            <div key="state">
                <State {language} state={view.state.clone()} brokers={view.brokers.clone()} send={&send.state} />
                { alternatives(&view.alternatives, ask) }
            </div>
        },
    }
}

pub fn panels(view: &View, send: &Senders) -> Html {
    let (language, ask) = (view.language, &send.ask);
    let tabs = tabs(language);
    let is_help = view.overlay == Some(Overlay::Help);
    let title = tabs.iter().find(|(tab, _)| *tab == view.tab).map(|(_, title)| *title);
    html! {
        <div class="panels" data-tab={if is_help { "help" } else { view.tab.0 }}>
            <h2 class="panels-title">{ texts::program(language) }</h2>
            <div class="tabs" role="group" aria-label={texts::panels(language)}>
                { for tabs.into_iter().map(|(tab, title)| html! {
                    <button key={tab.0} type="button" class={classes!("tab", format!("tab-{}", tab.0))}
                        hidden={tab == import::TAB && view.diagram.is_none()}
                        aria-pressed={(tab == view.tab && !is_help).to_string()} onclick={sends(ask, Command::SelectTab(tab))}>{ title }</button>
                }) }
            </div>
            <section class="panel panel-program" aria-label={texts::program(language)}>
                <About {language} header={view.header.clone()} />
                <Program language={view.language} program={view.program.clone()} {ask} />
            </section>
            <section class="panel panel-beside" aria-label={title}>{ panel(view, send) }</section>
        </div>
    }
}
