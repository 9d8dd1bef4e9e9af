//! The band of the story: its place among those of its pattern, its title, and as much of its description as fits one line.

use super::preset_button;
use super::title_field::TitleField;
use crate::app::core::command::{Command, Opening};
use crate::app::picker::view::{self, PresetChange};
use crate::app::ui::band::{BandHold, optional, use_band};
use crate::app::ui::icon::{self, Icon, IconPath};
use crate::app::ui::send::sends;
use crate::base::sentences::{sentences, split_first};
use crate::base::texts::{self, Language};
use crate::export::link::learning::{LessonLink, LessonSource};
use std::rc::Rc;
use yew::prelude::*;

const STORIES: &str = "story-list";

#[derive(PartialEq, Properties)]
pub struct TitleProps {
    pub language: Language,
    pub header: Rc<view::Header>,
    /// Stands above the description on the front page.
    pub greeting: Option<Html>,
    /// Stands at the end of the title's line.
    pub children: Html,
    /// A drag keeps its words as they are.
    pub is_frozen: bool,
    pub rename: Callback<String>,
    pub ask: Callback<Command>,
}

#[component]
pub fn Title(props: &TitleProps) -> Html {
    let (language, header, ask) = (props.language, &props.header, &props.ask);
    let (band, more) = use_band(
        (header.document, header.change == PresetChange::Program),
        if props.is_frozen {
            BandHold::Frozen
        } else {
            BandHold::Free
        },
        language,
    );
    let greeting = props
        .greeting
        .clone()
        .filter(|_| header.change != PresetChange::Program);
    let change = match header.change {
        PresetChange::None => None,
        PresetChange::Faults => Some("scenario-moved"),
        PresetChange::Program => Some("scenario-changed"),
    };
    html! {
        <div class={classes!("scenario", change)} ref={band}>
            { stories(language, &header.stories, ask) }
            <div class="scenario-line">
                <h2 class="scenario-title">
                    if header.can_rename {
                        <TitleField {language} title={header.title.clone()} rename={&props.rename} />
                    } else {
                        { &header.title }
                    }
                </h2>
                <span class="scenario-edited" hidden={header.change != PresetChange::Program}>{ texts::edited(language) }</span>
            </div>
            <p class="scenario-place">{ subtitle(header, language) }</p>
            { props.children.clone() }
            <div class="scenario-about">
                <p class={classes!("scenario-greeting", greeting.is_some().then_some("scenario-greets"))} hidden={greeting.is_none()}>{ greeting.clone() }</p>
                <p>
                    { scene(language, header, ask) }
                    { more }
                    { " " }
                    { cure_link(language, header, ask) }
                </p>
            </div>
        </div>
    }
}

/// The description of the story. After a change, the name of the original comes first and opens it.
fn scene(language: Language, header: &view::Header, ask: &Callback<Command>) -> Html {
    let (first, rest) = split_first(header.scene());
    html! {
        <>
            <span class="scenario-origin" hidden={header.origin.is_empty()}>
                { texts::changed_from(language) }{ " " }
                <a href={format!("#{}", header.id)} class="link scenario-original" title={texts::open_original(language)}
                    onclick={open_original(header, ask)}>{ &header.origin }</a>{ "." }
            </span>
            <span>{ " " }{ first }</span>
            <span>{ for sentences(rest).into_iter().map(optional) }</span>
        </>
    }
}

/// The name is a link and no button, because a button does not wrap within its sentence.
fn open_original(header: &view::Header, ask: &Callback<Command>) -> Callback<MouseEvent> {
    let id = header.id.clone();
    ask.reform(move |event: MouseEvent| {
        event.prevent_default();
        Command::Open(Opening::Preset(id.clone()))
    })
}

/// Opens the preset that the description leads to.
pub fn cure_link(language: Language, header: &view::Header, ask: &Callback<Command>) -> Option<Html> {
    let onclick = sends(ask, Command::Open(Opening::Preset(header.cure?.into())));
    Some(
        html! { <button type="button" class="link scenario-cure" {onclick}>{ texts::open_design_that_holds(language) }</button> },
    )
}

/// The line below the title on a phone: the name of the page, and the place in a tour or else what the page does.
fn subtitle(header: &view::Header, language: Language) -> String {
    let stories = &header.stories;
    let pattern = stories.patterns.iter().find(|pattern| pattern.is_current);
    let number = stories.list.iter().position(|story| story.is_current);
    match pattern.zip(number).filter(|_| header.change == PresetChange::None) {
        Some((pattern, number)) => format!("Crashpoint · {} {}/{}", pattern.name, number + 1, stories.list.len()),
        None => texts::purpose_short(language).to_owned(),
    }
}

/// The way to the first lesson, on a first visit.
pub fn welcome(language: Language, ask: &Callback<Command>) -> Html {
    let first_lesson = Opening::Lesson(LessonLink::start(LessonSource::BuiltIn("outbox".to_owned())));
    html! {
        <span class="welcome">
            <button type="button" class="link welcome-learn" onclick={sends(ask, Command::Open(first_lesson))}>{ texts::learn_invitation(language) }</button>
        </span>
    }
}

/// "‹ 2 of 5 ›". The middle opens the stories by name.
fn stories(language: Language, stories: &view::Stories, ask: &Callback<Command>) -> Html {
    let story = |(index, story): (usize, &view::PresetButton)| {
        let content = html! {
            <><span class="story-number">{ index + 1 }</span>{ " " }<span class="story-name">{ &story.name }</span></>
        };
        html! { <li key={story.id}>{ preset_button("story", story, content, Some(STORIES), ask) }</li> }
    };
    let neighbour = |class: &'static str, story: Option<&view::PresetButton>, fallback: &str, drawing: IconPath| {
        let name = story.map_or(fallback, |story| &story.name).to_owned();
        let open = story.map(|story| sends(ask, Command::Open(Opening::Preset(story.id.into()))));
        html! {
            <button type="button" {class} data-repeats="" title={name.clone()} aria-label={name} data-opens={story.map(|story| story.id)}
                disabled={story.is_none()} onclick={open}><Icon {drawing} /></button>
        }
    };
    let number = stories.list.iter().position(|story| story.is_current).unwrap_or(0) + 1;
    html! {
        <nav class="stories" aria-label={texts::basic_stories(language)} hidden={stories.list.is_empty()}>
            { neighbour("story-previous", stories.previous.as_ref(), texts::previous_story(language), icon::LEFT) }
            <button type="button" class="story-place" popovertarget={STORIES} title={texts::basic_stories(language)}>
                { texts::story_of(language, &stories.list.len(), &number) }
            </button>
            <ol id={STORIES} class="dropdown" popover="auto">{ for stories.list.iter().enumerate().map(story) }</ol>
            { neighbour("story-next", stories.next.as_ref(), texts::next_story(language), icon::RIGHT) }
        </nav>
    }
}
