//! The root component: draws the view, sends messages, and has their effects carried out.

mod effects;
mod features;
mod held_name;
mod listeners;
mod panels;
mod storage;

use crate::app;
use crate::app::core::command::{Command, Effect};
use crate::app::core::kept;
use crate::app::core::session::{Greeting, Tab};
use crate::app::fault_search::{self, component::SearchConnection};
use crate::app::import;
use crate::app::lesson::component::{Lesson, LessonProgram, card_action, card_reply};
use crate::app::lesson::view::VisitKind;
use crate::app::picker::component::{Header, Notices, Title, welcome};
use crate::app::picture::component::SystemPicture;
use crate::app::result::component::Verdict;
use crate::app::saved::SavedMessage;
use crate::app::saved::component::Resume;
use crate::app::switches::component::{Connector, Switches, beside_title};
use crate::app::timeline::component::Timeline;
use crate::app::ui::browser;
use crate::app::{Model, PageMessage, Redraw, View};
use crate::base::texts;
use features::Senders;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use held_name::HeldName;
use listeners::listeners;
use yew::prelude::*;

/// Mounts the page or, in a worker, waits for searches. After a panic `page/boot.js` shows how to continue.
pub fn run() {
    if !browser::has_page() {
        return fault_search::component::run_worker();
    }
    browser::report_panics();
    yew::Renderer::<Page>::with_root(browser::root()).render();
}

pub struct Page {
    model: Model,
    view: View,
    /// The document that is drawn. The page scrolls to the top when it changes.
    document: kept::DocumentId,
    /// The text of the browser's tab.
    title: String,
    send: Senders,
    /// Effects of the last updates, carried out once the page shows their result.
    effects: Vec<Effect>,
    /// An update has changed something that is not drawn yet.
    undrawn: bool,
    /// The text of the live region, and the number of announcements.
    announcement: (String, u32),
    /// Ends the next step of playing.
    tick: Option<Timeout>,
    /// Reports a pause in dragging or typing.
    pause: Option<Timeout>,
    slice: Option<Timeout>,
    search: SearchConnection,
    /// The element that had the focus before the last change.
    focus: Option<browser::FocusPath>,
    held_name: HeldName,
    /// An embedded page stores nothing.
    is_embedded: bool,
    /// Dropping them removes them.
    _listeners: Vec<EventListener>,
    /// Lets timeline and picture follow the room that the bands above leave them.
    size_watch: Option<browser::SizeWatch>,
    sheet: browser::SheetEntry,
}

impl Component for Page {
    type Message = PageMessage;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let (mut model, effects) = app::open(&storage::start());
        model.session.page = browser::page_address().into();
        model.session.has_plain_pages = browser::is_published();
        model.session.is_embedded = browser::page_attribute("data-embed").is_some();
        if model.session.greeting != Greeting::None {
            // The first view that is part of `index.html` has the row, which must not blink.
            model.switches.find_row(&model.session);
        }
        storage::skip_repeated_welcome(&mut model.session);
        storage::restore_lessons(&mut model.lesson);
        let view = app::view(&model);
        storage::apply(view.language, view.theme);
        browser::set_title(&view.title());
        let send = Senders::of(ctx.link());
        Page {
            _listeners: listeners(&model, &send),
            sheet: browser::SheetEntry::new(send.close_sheets.clone()),
            held_name: HeldName::new(send.root.clone()),
            document: model.session.document,
            is_embedded: model.session.is_embedded,
            title: view.title(),
            model,
            view,
            send,
            effects,
            undrawn: true,
            announcement: (String::new(), 0),
            tick: None,
            pause: None,
            slice: None,
            search: SearchConnection::default(),
            focus: None,
            size_watch: None,
        }
    }

    fn update(&mut self, _: &Context<Self>, message: PageMessage) -> bool {
        let mut is_changed = false;
        for message in self.held_name.pass(message) {
            is_changed |= self.handle(message);
        }
        is_changed
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let (view, send, ask) = (&self.view, &self.send, &self.send.ask);
        let language = view.language;
        if self.is_embedded {
            return self.embedded();
        }
        html! {
            <div class={classes!("page", view.verdict.outdated.then_some("page-outdated"), view.is_draft.then_some("page-draft"))}>
                <button type="button" class="skip-link" onclick={|_: MouseEvent| browser::focus_main()}>{ texts::skip_to_timeline(language) }</button>
                <Header {language} theme={view.theme} header={view.header.clone()} share={view.share.clone()} {ask} />
                <div class="frame" data-panel={panels::shown(view)}>
                    <main class="main">
                        { self.lesson() }
                        if view.lesson.as_ref().is_none_or(|lesson| lesson.shows_title()) {
                            <Title {language} header={view.header.clone()} greeting={self.greeting()} {ask} is_frozen={view.timeline.dragging}
                                rename={send.saved.reform(SavedMessage::RenameOpen)}>
                                { beside_title(language, &view.switches, &send.switches) }
                            </Title>
                        }
                        <Switches {language} switches={view.switches.clone()} send={&send.switches} {ask} />
                        { self.result_and_run() }
                    </main>
                    { panels::panels(view, send) }
                </div>
                <div class="layer">{ features::overlay(view, send) }</div>
                <p class="off-screen" role="status" aria-live="polite" aria-atomic="true">{ self.announced() }</p>
            </div>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, is_first: bool) {
        self.undrawn = false;
        self.size_watch
            .get_or_insert_with(|| browser::SizeWatch::of(".run, .picture-place"));
        let document = self.model.session.document;
        let is_opened = std::mem::replace(&mut self.document, document) != document;
        if is_opened {
            browser::scroll_to_top();
        }
        // A diagram and an exercise open their panel, which must not hide the bolt.
        let has_own_panel = self.view.tab == import::TAB || self.view.lesson.is_some() && self.view.tab != Tab::CLOSED;
        if (is_opened || is_first) && has_own_panel && browser::panel_covers_stage() {
            self.send.ask.emit(Command::SelectTab(Tab::CLOSED));
        }
        self.run_effects();
        if let Some(before) = self.focus.take() {
            before.keep();
        }
    }
}

impl Page {
    /// Returns true if the page must be drawn again.
    fn handle(&mut self, message: PageMessage) -> bool {
        let update = app::update(&mut self.model, message);
        let announced = self.announcement.1;
        for effect in update.effects {
            match effect {
                Effect::Announce(text) => self.announcement = (text, announced.wrapping_add(1)),
                // The page may be closing, and would not be drawn again.
                Effect::Store(_) | Effect::Storage(_) | Effect::ReplaceFragment(_) | Effect::PushFragment(_)
                    if self.view.editor.is_typing =>
                {
                    self.run_effect(effect)
                }
                effect => self.effects.push(effect),
            }
        }
        if update.redraw == Redraw::Nothing {
            self.run_effects_if_drawn();
            return false;
        }
        let view = app::redraw(&self.model, &self.view, update.redraw);
        let is_changed = view != self.view || self.announcement.1 != announced;
        if (view.language, view.theme) != (self.view.language, self.view.theme) {
            storage::apply(view.language, view.theme);
        }
        // A new title costs a twelfth of the script of a drag step, so it waits until the marker rests.
        if update.redraw != Redraw::Drag && view.title() != self.title {
            self.title = view.title();
            browser::set_title(&self.title);
        }
        if is_changed && !matches!(update.redraw, Redraw::Drag | Redraw::Typing) {
            self.focus.get_or_insert_with(browser::FocusPath::now);
        }
        self.view = view;
        self.undrawn |= is_changed;
        self.run_effects_if_drawn();
        is_changed
    }

    /// The bare address says what the page is for, and offers the last own scenario or the first lesson.
    fn greeting(&self) -> Option<Html> {
        let (view, language, ask) = (&self.view, self.view.language, &self.send.ask);
        let offer = match &view.saved.resume {
            Some(saved) => html! { <Resume {language} saved={saved.clone()} {ask} /> },
            None if view.is_welcoming => welcome(language, ask),
            None if view.is_front_page => Html::default(),
            None => return None,
        };
        Some(html! { <>{ texts::purpose(language) }{ " " }{ texts::welcome(language) }{ " " }{ offer }</> })
    }

    /// An exercise needs the program, which an embedded page does not have.
    fn lesson(&self) -> Html {
        let lesson = self.view.lesson.as_ref();
        let lesson = lesson.filter(|lesson| !self.is_embedded || lesson.kind != VisitKind::Exercise);
        html! {
            <div class="lesson-band">
                if let Some(lesson) = lesson {
                    <Lesson language={self.view.language} lesson={lesson.clone()} send={&self.send.lesson} ask={&self.send.ask}
                        is_embedded={self.is_embedded} />
                }
            </div>
        }
    }

    /// The button that takes the place of the result card's own.
    fn card_action(&self) -> Option<Html> {
        let (view, send) = (&self.view, &self.send);
        let of_lesson = view
            .lesson
            .as_ref()
            .and_then(|lesson| card_action(lesson, &send.lesson));
        of_lesson.or_else(|| import::component::next_guess(view.language, view.table.as_ref()?, &send.import))
    }

    /// The bands that the page and an embed share.
    fn result_and_run(&self) -> Html {
        let (view, send, ask) = (&self.view, &self.send, &self.send.ask);
        let (language, has_panels) = (view.language, view.has_panels && !self.is_embedded);
        let open_menu = self.model.session.has_menus().then(|| send.open_menu.clone());
        let selected = view
            .switches
            .menu
            .as_ref()
            .and_then(|menu| Some(menu.part.as_ref()?.selected.clone()));
        let listing = view.lesson.as_ref().and_then(|lesson| lesson.listing.clone());
        html! {
            <>
                <Verdict {language} document={view.header.document} verdict={view.verdict.clone()} room={view.verdict_room.clone()} other_count={view.timeline.fault_filter.other_kind.clone()} has_why={has_panels}
                    reply={view.lesson.as_deref().and_then(card_reply)} action={self.card_action()} send={&send.result} {ask} />
                <Notices {language} notices={view.notices.clone()} {ask} />
                <div class="run" id={browser::RUN}>
                    <section class="stage" aria-label={texts::timeline(language)}>
                        <Timeline {language} timeline={view.timeline.clone()} controls={view.controls.clone()} open_menu={open_menu.clone()}
                            send={&send.timeline} {ask} />
                    </section>
                    <section class="picture-place" aria-label={texts::picture_title(language)}>
                        <SystemPicture {language} picture={view.picture.clone()} {open_menu} {selected}
                            show_rows={has_panels.then(|| send.show_rows.clone())} />
                        <Connector drops={view.switches.drops.clone()} send={&send.switches} />
                    </section>
                </div>
                <div class="listing-place">{ for listing.map(|listing| html! { <LessonProgram {language} {listing} /> }) }</div>
            </>
        }
    }

    /// The embedded view. Its address and messages are documented in docs/embed.md and stay compatible.
    fn embedded(&self) -> Html {
        let (view, send) = (&self.view, &self.send);
        let language = view.language;
        html! {
            <div class={classes!("page", "embedded", view.is_draft.then_some("page-draft"))} role="main">
                <h1 class="off-screen">{ &view.header.title }</h1>
                { self.lesson() }
                { self.result_and_run() }
                <p class="embedded-source">
                    <span>{ app::share_menu::view::title(&self.model.session) }</span>
                    <a href={format!("{}#{}", self.model.session.page, view.share.fragment)} target="_blank" rel="noopener">
                        { texts::open_in_crashpoint(language) }
                    </a>
                </p>
                <div class="layer">{ features::overlay(view, send) }</div>
                <p class="off-screen" role="status" aria-live="polite" aria-atomic="true">{ self.announced() }</p>
            </div>
        }
    }

    /// Screen readers skip a repeated text; an invisible space makes it differ.
    fn announced(&self) -> String {
        let (text, count) = &self.announcement;
        if count % 2 == 0 {
            text.clone()
        } else {
            format!("{text}\u{a0}")
        }
    }
}
