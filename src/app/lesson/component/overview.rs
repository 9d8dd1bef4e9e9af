//! *Learn*: the lessons with the reader's progress, the exercises, and the tools for a class.

use super::progress;
use crate::app::core::command::{Command, Opening};
use crate::app::lesson::view::{LessonEntry, Overview, StepEntry};
use crate::app::lesson::{LessonMessage, ProgressMark};
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use crate::export::link::learning::LessonLink;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LearnProps {
    pub language: Language,
    pub overview: Rc<Overview>,
    pub send: Callback<LessonMessage>,
    pub ask: Callback<Command>,
    /// The button that opens a file.
    pub children: Html,
}

#[component]
pub fn Learn(props: &LearnProps) -> Html {
    let (language, overview) = (props.language, &props.overview);
    html! {
        <div class="learn">
            <p class="learn-about">{ texts::learn_about(language) }</p>
            <ul class="learn-lessons">
                { for overview.lessons.iter().enumerate().map(|(index, each)| lesson(props, each, index == 0)) }
            </ul>
            { for overview.exercises.iter().map(|exercises| html! {
                <section class="learn-exercises">
                    <div class="learn-head"><h3>{ &exercises.title }</h3>{ reset(props, exercises) }</div>
                    <p class="learn-about">{ &exercises.about }</p>
                    { steps(props, exercises) }
                </section>
            }) }
            <section class="learn-class">
                <h3>{ texts::learn_for_class(language) }</h3>
                <div>
                    <button type="button" class="button learn-predict" disabled={!overview.can_predict}
                        onclick={sends(&props.send, LessonMessage::Predict)}>{ texts::learn_predict(language) }</button>
                    <p>{ texts::learn_predict_about(language) }</p>
                </div>
                <div>
                    { props.children.clone() }
                    <p>{ with_code(texts::learn_own_about(language)) }</p>
                </div>
            </section>
        </div>
    }
}

fn open(props: &LearnProps, link: &LessonLink) -> Callback<MouseEvent> {
    sends(&props.ask, Command::Open(Opening::Lesson(link.clone())))
}

fn lesson(props: &LearnProps, lesson: &LessonEntry, is_first: bool) -> Html {
    html! {
        <li class="learn-lesson" data-lesson={lesson.id.clone()}>
            <h3>{ &lesson.title }</h3>
            <p>{ with_code(&lesson.about) }</p>
            { progress(lesson.steps.iter().map(|step| step.mark), None) }
            <div class="learn-head">
                <button type="button" class="button lesson-primary learn-start" autofocus={is_first}
                    aria-label={format!("{}: {}", lesson.button, lesson.title)} onclick={open(props, &lesson.link)}>{ lesson.button }</button>
                { reset(props, lesson) }
            </div>
            <details>
                <summary>{ &lesson.count }</summary>
                { steps(props, lesson) }
            </details>
        </li>
    }
}

/// After a click the same button undoes it. It stays without progress, so that it keeps the focus.
fn reset(props: &LearnProps, lesson: &LessonEntry) -> Html {
    let source = lesson.link.source.clone();
    let (label, message) = match lesson.can_undo_reset {
        true => (
            texts::learn_undo_reset(props.language),
            LessonMessage::UndoReset(source),
        ),
        false => (texts::learn_reset(props.language), LessonMessage::Reset(source)),
    };
    let is_needless = !lesson.can_undo_reset && lesson.steps.iter().all(|step| step.mark.is_none());
    html! {
        <button type="button" class="link learn-reset" aria-label={format!("{label}: {}", lesson.title)}
            aria-disabled={is_needless.then_some("true")} tabindex={is_needless.then_some("-1")}
            onclick={sends(&props.send, message)}>{ label }</button>
    }
}

fn steps(props: &LearnProps, lesson: &LessonEntry) -> Html {
    let step = |(index, step): (usize, &StepEntry)| {
        html! {
            <li>
                <button type="button" class={classes!("learn-step", step.mark.map(ProgressMark::slug))} data-step={step.id.clone()}
                    onclick={open(props, &step.link)}>
                    <span class="learn-number">{ index + 1 }</span>{ " " }
                    <span>{ with_code(&step.title) }{ " " }<small>{ &step.note }</small></span>
                </button>
            </li>
        }
    };
    html! { <ol class="learn-steps">{ for lesson.steps.iter().enumerate().map(step) }</ol> }
}
