//! The band of the open step, above the result: its place in the lesson, the question and the task. The reply is in the result card.

use crate::app::core::command::Command;
use crate::app::core::keys::meaning;
use crate::app::lesson::view::{LessonView, ReplyTone, Tool, VisitKind};
use crate::app::lesson::{LessonMessage, ProgressMark, keys};
use crate::app::ui::browser;
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use std::rc::Rc;
use yew::prelude::*;

mod listing;
mod overview;
mod task;

pub use listing::LessonProgram;
pub use overview::Learn;

#[derive(PartialEq, Properties)]
pub struct LessonProps {
    pub language: Language,
    pub lesson: Rc<LessonView>,
    pub send: Callback<LessonMessage>,
    pub ask: Callback<Command>,
    /// In another page, the focus stays where the reader has it.
    pub is_embedded: bool,
}

#[component]
pub fn Lesson(props: &LessonProps) -> Html {
    let LessonProps {
        language, lesson, send, ..
    } = props;
    let (language, question) = (*language, use_node_ref());
    use_keys(lesson, send);
    use_large_type(lesson.is_large);
    let (focused, is_embedded) = (question.clone(), props.is_embedded);
    use_effect_with((lesson.document, lesson.kind), move |_| {
        if !is_embedded {
            browser::focus_on(&focused);
        }
    });
    let tools =
        html! { <span class="lesson-tools">{ for lesson.tools.iter().map(|each| tool(*each, language, send)) }</span> };
    html! {
        <section class={classes!("lesson", lesson.is_done.then_some("lesson-done"))} aria-labelledby="lesson-question" data-step={lesson.id.clone()}>
            { bar(props) }
            <h2 id="lesson-question" ref={question} tabindex="-1">{ with_code(&lesson.question) }</h2>
            <div class="lesson-scene">
                <p class="lesson-text" hidden={lesson.text.is_empty() && lesson.instruction.is_empty()}>
                    { with_code(&lesson.text) }{ " " }<span class="lesson-instruction">{ &lesson.instruction }</span>{ " " }
                </p>
                <p class="lesson-idea" hidden={lesson.idea.is_empty()}>{ with_code(&lesson.idea) }{ " " }</p>
                { tools }
            </div>
            <p class="lesson-hint" role="status">{ with_code(&lesson.hint) }</p>
            <task::Task {language} lesson={lesson.clone()} {send} ask={&props.ask} />
        </section>
    }
}

/// The reply to the reader's attempt, for the result card.
pub fn card_reply(lesson: &LessonView) -> Option<Html> {
    let reply = lesson.reply.as_ref()?;
    let (class, sign) = look(reply.tone);
    Some(html! {
        <p class={classes!("lesson-reply", class)}>
            <strong><span aria-hidden="true">{ sign }</span><span class="lesson-status">{ with_code(&reply.status) }</span></strong>
            { " " }<span class="lesson-detail">{ with_code(&reply.detail) }</span>
        </p>
    })
}

/// The button of the result card while a step is open; none if the card keeps its own.
pub fn card_action(lesson: &LessonView, send: &Callback<LessonMessage>) -> Option<Html> {
    if lesson.is_done && !lesson.next.is_empty() {
        return Some(
            html! { <button type="button" class="offer lesson-onward" onclick={sends(send, LessonMessage::Next)}>{ &lesson.next }</button> },
        );
    }
    (lesson.kind == VisitKind::Lesson).then(Html::default)
}

#[hook]
fn use_keys(lesson: &Rc<LessonView>, send: &Callback<LessonMessage>) {
    let latest = use_mut_ref(|| lesson.clone());
    *latest.borrow_mut() = lesson.clone();
    use_effect_with(send.clone(), move |send| {
        let send = send.clone();
        let listener = browser::on_presenter_key(move |pressed| {
            let key = meaning(keys::LESSON, pressed).filter(|key| latest.borrow().takes(*key));
            key.into_iter().for_each(|key| send.emit(LessonMessage::Key(key)));
            key.is_some()
        });
        move || drop(listener)
    });
}

/// The type is large only while the button that ends it is on the page.
#[hook]
fn use_large_type(is_large: bool) {
    let set = |is_large: bool| {
        browser::set_page_attribute("data-large", is_large.then_some(""));
    };
    use_effect_with(is_large, move |is_large| {
        set(*is_large);
        move || set(false)
    });
}

fn progress(marks: impl Iterator<Item = Option<ProgressMark>>, current: Option<usize>) -> Html {
    let step = |(index, mark): (usize, Option<ProgressMark>)| {
        html! { <i class={classes!(mark.map(ProgressMark::slug), (current == Some(index)).then_some("current"))} /> }
    };
    html! { <span class="lesson-progress" aria-hidden="true">{ for marks.enumerate().map(step) }</span> }
}

fn bar(
    LessonProps {
        language, lesson, send, ..
    }: &LessonProps,
) -> Html {
    let language = *language;
    let is_alone = lesson.kind == VisitKind::Prediction;
    let leave = match lesson.kind {
        VisitKind::Lesson => texts::learn_leave(language),
        VisitKind::Exercise => texts::learn_leave_exercise(language),
        VisitKind::Prediction => texts::learn_leave_prediction(language),
    };
    html! {
        <div class="lesson-bar">
            <b class="lesson-name">{ &lesson.name }</b>
            { progress(lesson.marks.iter().copied(), lesson.current) }
            <span class="lesson-place">{ &lesson.place }</span>
            <span class="lesson-ways">
                <button type="button" class="lesson-back" data-repeats="" hidden={is_alone} disabled={!lesson.can_go_back} aria-keyshortcuts="PageUp"
                    onclick={sends(send, LessonMessage::Back)}>{ texts::learn_back(language) }</button>
                <button type="button" class="lesson-next" data-repeats="" hidden={is_alone} disabled={lesson.next.is_empty()}
                    onclick={sends(send, LessonMessage::Next)}>{ texts::learn_next(language) }</button>
                <button type="button" class="lesson-large" aria-pressed={lesson.is_large.to_string()}
                    onclick={sends(send, LessonMessage::ToggleLarge)}>{ texts::learn_large(language) }</button>
                <button type="button" class="lesson-leave" onclick={sends(send, LessonMessage::Leave)}>{ leave }</button>
            </span>
        </div>
    }
}

/// Class and sign.
fn look(tone: ReplyTone) -> (&'static str, &'static str) {
    match tone {
        ReplyTone::Pending => ("lesson-pending", ""),
        ReplyTone::Right => ("lesson-right", "✓ "),
        ReplyTone::Wrong => ("lesson-wrong", ""),
        ReplyTone::Plain => ("lesson-plain", ""),
    }
}

fn tool(tool: Tool, language: Language, send: &Callback<LessonMessage>) -> Html {
    let (name, label, message) = match tool {
        Tool::Hint => ("hint", texts::learn_hint(language), LessonMessage::ShowHint),
        Tool::Answer => (
            "answer",
            texts::learn_show_answer(language),
            LessonMessage::ShowSolution,
        ),
        Tool::Solution => (
            "solution",
            texts::learn_show_solution(language),
            LessonMessage::ShowSolution,
        ),
        Tool::Scene => ("scene", texts::show_on_timeline(language), LessonMessage::ShowScene),
        Tool::RestoreTask => ("restore", texts::restore_task(language), LessonMessage::RestoreTask),
        Tool::Restart => ("restart", texts::exercise_restart(language), LessonMessage::Restart),
        Tool::PredictAgain => ("predict", texts::learn_predict_again(language), LessonMessage::Predict),
    };
    html! { <button key={name} type="button" class="link" data-tool={name} onclick={sends(send, message)}>{ label }</button> }
}
