//! Connects the features with the page: their callbacks and dialogs.

use super::Page;
use crate::app::core::command::{Command, Opening};
use crate::app::core::session::{Overlay, Tab};
use crate::app::import::{self, component::ImportField};
use crate::app::lesson::{self, component::Learn};
use crate::app::picker::component::Picker;
use crate::app::run_view::Place;
use crate::app::saved;
use crate::app::saved::component::{OpenFile, SavedScenarios, Templates};
use crate::app::share_menu;
use crate::app::share_menu::component::ShareMenu;
use crate::app::switches::component::BoxMenu;
use crate::app::switches::{MenuMessage, SwitchesMessage};
use crate::app::timeline::{self, component::Menu};
use crate::app::ui::dialog::Dialog;
use crate::app::ui::send::sends;
use crate::app::{PageMessage, View, comparison, data, fault_search, result, switches};
use crate::base::texts;
use yew::html::Scope;
use yew::prelude::*;

/// A callback for each feature. They are made once, so that components stay equal.
pub struct Senders {
    pub ask: Callback<Command>,
    pub timeline: Callback<timeline::TimelineMessage>,
    pub result: Callback<result::ResultMessage>,
    pub switches: Callback<SwitchesMessage>,
    pub data: Callback<data::DataMessage>,
    pub comparison: Callback<comparison::ComparisonMessage>,
    pub fault_search: Callback<fault_search::FaultSearchMessage>,
    pub lesson: Callback<lesson::LessonMessage>,
    pub saved: Callback<saved::SavedMessage>,
    pub import: Callback<import::ImportMessage>,
    pub share_menu: Callback<share_menu::ShareMenuMessage>,
    pub open: Callback<Opening>,
    pub add: Callback<Opening>,
    pub close: Callback<()>,
    pub close_sheets: Callback<()>,
    pub show_rows: Callback<()>,
    /// Opens the menu of the part with this key.
    pub open_menu: Callback<String>,
    pub root: Callback<PageMessage>,
}

impl Senders {
    pub fn of(page: &Scope<Page>) -> Senders {
        Senders {
            ask: page.callback(PageMessage::from),
            timeline: page.callback(PageMessage::from),
            result: page.callback(PageMessage::from),
            switches: page.callback(PageMessage::from),
            data: page.callback(PageMessage::from),
            comparison: page.callback(PageMessage::from),
            fault_search: page.callback(PageMessage::from),
            lesson: page.callback(PageMessage::from),
            saved: page.callback(PageMessage::from),
            import: page.callback(PageMessage::from),
            share_menu: page.callback(PageMessage::from),
            open: page.callback(|opening| PageMessage::from(Command::Open(opening))),
            add: page.callback(|opening| match opening {
                Opening::Preset(id) => PageMessage::from(comparison::ComparisonMessage::AddDesign(id)),
                Opening::Design(text) => PageMessage::from(comparison::ComparisonMessage::AddOwn(text)),
                other => PageMessage::from(Command::Open(other)),
            }),
            close: page.callback(|()| PageMessage::from(Command::Show(None))),
            close_sheets: page
                .batch_callback(|()| vec![Command::Show(None).into(), Command::SelectTab(Tab::CLOSED).into()]),
            show_rows: page.batch_callback(|()| vec![Command::Show(None).into(), Command::SelectTab(data::TAB).into()]),
            open_menu: page.callback(|part| PageMessage::from(SwitchesMessage::Menu(MenuMessage::Open(part)))),
            root: page.callback(|message: PageMessage| message),
        }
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
                <Picker {language} groups={view.picker.clone()} adds={false} chosen={&send.open}
                    question={view.picker_search.clone()} asked={send.ask.reform(Command::KeepSearch)}>
                    <SavedScenarios {language} saved={view.saved.clone()} send={&send.saved} ask={&send.ask} />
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
                    <Templates {language} saved={view.saved.clone()} send={&send.saved} />
                    <ImportField {language} form={view.import.clone()} send={&send.import} />
                </>
            };
            dialog("new", texts::new_scenario(language), templates)
        }
        (Some(lesson::DIALOG), _) => {
            let learn = html! {
                <Learn {language} overview={view.lessons.clone()} send={&send.lesson} ask={&send.ask}>
                    <OpenFile label={texts::learn_open_own(language)} send={&send.saved} />
                </Learn>
            };
            dialog("learn", texts::learn(language), learn)
        }
        (Some(result::DIALOG), _) => {
            let changes = result::component::changes(language, &view.changes, &send.result);
            dialog("changes", texts::changes_title(language), changes)
        }
        (Some(share_menu::DIALOG), _) => {
            let predict = view
                .header
                .buttons
                .iter()
                .filter(|button| button.place == Place::Share && button.enabled);
            let menu = html! {
                <ShareMenu {language} menu={view.share_menu.clone()} send={&send.share_menu}>
                    { for predict.map(|predict| html! {
                        <p class="sharing-predict">
                            <button type="button" class="button" title={predict.tooltip.clone()} onclick={sends(&send.ask, Command::Act(predict.id))}>{ predict.label }</button>
                            { texts::learn_predict_about(language) }
                        </p>
                    }) }
                </ShareMenu>
            };
            dialog("share", texts::share(language), menu)
        }
        (Some(switches::MENU), _) if let Some(menu) = &view.switches.menu => html! {
            <BoxMenu key="box-menu" {language} menu={menu.clone()} tray={view.switches.tray.clone()}
                show_state={view.has_panels.then(|| send.show_rows.clone())} send={&send.switches} ask={&send.ask} />
        },
        (Some(Overlay::Menu(_)), Some(menu)) => html! {
            <Menu key="menu" {language} menu={menu.clone()} send={&send.timeline} ask={&send.ask} />
        },
        // The help has its place in the panel.
        (Some(Overlay::Menu(_) | Overlay::Help | Overlay::Dialog(_)) | None, _) => {
            html! { <span key="none" hidden=true /> }
        }
    }
}
