//! Connects the features with the page: their callbacks, tabs and dialogs.

use super::Page;
use crate::app::comparison::{self, component::Comparison};
use crate::app::core::command::{Command, Opening};
use crate::app::core::session::{Overlay, Tab};
use crate::app::fault_search::{self, component::FaultSearch};
use crate::app::import::{
    self,
    component::{Diagram, ImportField},
};
use crate::app::library::component::{About, Help, Picker};
use crate::app::own::{
    self,
    component::{OwnScenarios, Templates},
};
use crate::app::program::component::Program;
use crate::app::result::component::{Why, alternatives};
use crate::app::run_view::component::EventList;
use crate::app::sharing::{self, component::Sharing};
use crate::app::state::component::State;
use crate::app::timeline::{self, component::Menu};
use crate::app::{Message, View, challenge, playback, program, result, state};
use crate::texts::{self, Language};
use crate::ui::dialog::Dialog;
use crate::ui::send::sends;
use yew::html::Scope;
use yew::prelude::*;

/// A callback for each feature. They are made once, so that components stay equal.
pub struct Senders {
    pub ask: Callback<Command>,
    pub timeline: Callback<timeline::Message>,
    pub result: Callback<result::Message>,
    pub state: Callback<state::Message>,
    pub comparison: Callback<comparison::Message>,
    pub fault_search: Callback<fault_search::Message>,
    pub challenge: Callback<challenge::Message>,
    pub own: Callback<own::Message>,
    pub import: Callback<import::Message>,
    pub sharing: Callback<sharing::Message>,
    pub open: Callback<Opening>,
    pub add: Callback<Opening>,
    pub close: Callback<()>,
    pub root: Callback<Message>,
}

impl Senders {
    pub fn of(page: &Scope<Page>) -> Senders {
        Senders {
            ask: page.callback(Message::from),
            timeline: page.callback(Message::from),
            result: page.callback(Message::from),
            state: page.callback(Message::from),
            comparison: page.callback(Message::from),
            fault_search: page.callback(Message::from),
            challenge: page.callback(Message::from),
            own: page.callback(Message::from),
            import: page.callback(Message::from),
            sharing: page.callback(Message::from),
            open: page.callback(|opening| Message::from(Command::Open(opening))),
            add: page.callback(|opening| match opening {
                Opening::Preset(id) => Message::from(comparison::Message::AddDesign(id)),
                other => Message::from(Command::Open(other)),
            }),
            close: page.callback(|()| Message::from(Command::Show(None))),
            root: page.callback(|message: Message| message),
        }
    }
}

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
        state::TAB | program::TAB => html! {
            <div key="state">
                <State {language} state={view.state.clone()} brokers={view.brokers.clone()} send={&send.state} />
                { alternatives(&view.alternatives, ask) }
            </div>
        },
        Tab(other) => unreachable!("the tab {other} has no panel"),
    }
}

/// Below the timeline: the program, and beside it the panel of the chosen tab. The stylesheet shows one of them on a narrow page.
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

/// The open dialog or menu.
pub fn overlay(view: &View, send: &Senders) -> Html {
    let language = view.language;
    let dialog = |key: &'static str, title: &'static str, content: Html| {
        html! { <Dialog {key} {title} close={texts::close(language)} closed={&send.close}>{ content }</Dialog> }
    };
    match (view.overlay, &view.menu) {
        (Some(Overlay::Picker), _) => {
            let picker = html! {
                <Picker {language} groups={view.picker.clone()} adds={false} chosen={&send.open}>
                    <OwnScenarios {language} own={view.own.clone()} send={&send.own} ask={&send.ask} />
                </Picker>
            };
            dialog("picker", texts::choose_scenario(language), picker)
        }
        (Some(Overlay::Adding), _) => {
            let picker = html! { <Picker {language} groups={view.picker.clone()} adds={true} chosen={&send.add} /> };
            dialog("adding", texts::add_design_title(language), picker)
        }
        (Some(Overlay::New), _) => {
            let templates = html! {
                <>
                    <ImportField {language} form={view.import.clone()} send={&send.import} />
                    <Templates {language} own={view.own.clone()} send={&send.own} />
                </>
            };
            dialog("new", texts::new_scenario(language), templates)
        }
        (Some(sharing::DIALOG), _) => {
            let sharing = html! { <Sharing {language} sharing={view.sharing.clone()} send={&send.sharing} /> };
            dialog("share", texts::share(language), sharing)
        }
        (Some(Overlay::Menu(_)), Some(menu)) => html! {
            <Menu key="menu" {language} menu={menu.clone()} send={&send.timeline} ask={&send.ask} />
        },
        // The help has its place beside the program.
        (Some(Overlay::Menu(_) | Overlay::Help | Overlay::Dialog(_)) | None, _) => {
            html! { <span key="none" hidden=true /> }
        }
    }
}
