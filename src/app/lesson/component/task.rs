//! Answers, lines to point at or to order, the changes of an exercise, and the ways on at the end of a lesson.
//!
//! Buttons that can do nothing any more keep the focus and are `aria-disabled`.

use crate::app::core::command::{Command, Opening};
use crate::app::lesson::LessonMessage;
use crate::app::lesson::view::{
    AnswerLook, AnswerView, ChangeChip, ExerciseView, LessonView, ServiceLines, StatementView, TaskView,
};
use crate::app::ui::browser;
use crate::app::ui::icon::{self, Icon, IconPath};
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use crate::change::edits::moves::Direction;
use crate::export::link::learning::LessonLink;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct TaskProps {
    pub language: Language,
    pub lesson: Rc<LessonView>,
    pub send: Callback<LessonMessage>,
    pub ask: Callback<Command>,
}

#[component]
pub(super) fn Task(props: &TaskProps) -> Html {
    let TaskProps {
        language, lesson, send, ..
    } = props;
    let language = *language;
    let moved = match &lesson.task {
        TaskView::Repair { moved, .. } => *moved,
        _ => None,
    };
    use_effect_with(moved, |moved| {
        if let Some((line, is_up)) = moved {
            browser::focus_first(&[format!(".lesson-lines [data-line='{line}'] [data-up='{is_up}']")]);
        }
    });
    let content = match &lesson.task {
        TaskView::None => Html::default(),
        TaskView::Answers(answers) => html! {
            <div class="lesson-answers" role="group" aria-labelledby="lesson-question">
                { for answers.iter().zip('A'..).enumerate().map(|(index, (each, key))| answer(index, key, each, send)) }
            </div>
        },
        TaskView::Lines(services) => lines(services, &|statement| pointable(statement, send)),
        TaskView::Repair {
            lines: services,
            has_other_means: false,
            ..
        } => lines(services, &|statement| movable(language, statement, send)),
        TaskView::Repair {
            lines: services,
            exercise: None,
            ..
        } => html! { <div class="lesson-more">{ order(language, services, false, send) }</div> },
        TaskView::Repair {
            lines: services,
            exercise: Some(own),
            ..
        } => exercise(language, own, services, send),
        TaskView::End { next, skipped } => end(props, next.as_ref(), skipped.as_ref()),
    };
    html! { <div class="lesson-task">{ content }</div> }
}

fn answer(index: usize, key: char, answer: &AnswerView, send: &Callback<LessonMessage>) -> Html {
    let look = match answer.look {
        AnswerLook::Open => "open",
        AnswerLook::Chosen => "chosen",
        AnswerLook::True => "true",
        AnswerLook::Missed => "missed",
        AnswerLook::Other => "other",
    };
    html! {
        <button key={index} type="button" class="lesson-answer" data-answer={index.to_string()} data-look={look}
            aria-keyshortcuts={key.to_string()} aria-disabled={(answer.look != AnswerLook::Open).then_some("true")}
            onclick={sends(send, LessonMessage::Answer(index))}>
            <kbd>{ key }</kbd>{ " " }
            <span><b>{ with_code(&answer.label) }</b>{ " " }{ with_code(&answer.detail) }</span>{ " " }
            <em>{ answer.tag }</em>
        </button>
    }
}

fn lines(services: &[ServiceLines], row: &dyn Fn(&StatementView) -> Html) -> Html {
    html! {
        <div class="lesson-lines" hidden={services.is_empty()}>
            { for services.iter().map(|service| html! {
                <div role="group" aria-label={service.service.clone()}>
                    <h3>{ &service.service }</h3>
                    <ol>{ for service.statements.iter().map(|statement| html! {
                        <li key={statement.line} data-line={statement.line.to_string()}>
                            if statement.is_step {
                                { row(statement) }
                            } else {
                                <div class="lesson-line lesson-context">{ code(statement) }</div>
                            }
                        </li>
                    }) }</ol>
                </div>
            }) }
        </div>
    }
}

fn code(statement: &StatementView) -> Html {
    let indent = " ".repeat(statement.indent);
    html! { <><span class="lesson-indent">{ indent }</span><code>{ &statement.text }</code></> }
}

fn pointable(statement: &StatementView, send: &Callback<LessonMessage>) -> Html {
    html! {
        <button type="button" class="lesson-line" aria-pressed={statement.is_chosen.to_string()}
            onclick={sends(send, LessonMessage::PointAt(statement.line))}>{ code(statement) }</button>
    }
}

fn movable(language: Language, statement: &StatementView, send: &Callback<LessonMessage>) -> Html {
    let button = |name: &'static str, drawing: IconPath, direction: Direction, is_up: bool| {
        html! {
            <button type="button" class="tool" data-up={is_up.to_string()} title={name} aria-label={format!("{name}: {}", statement.text)}
                onclick={sends(send, LessonMessage::Move(statement.line, direction))}><Icon {drawing} /></button>
        }
    };
    html! {
        <div class="lesson-line">
            { button(texts::move_up(language), icon::UP, Direction::Earlier, true) }
            { button(texts::move_down(language), icon::DOWN, Direction::Later, false) }
            { code(statement) }
        </div>
    }
}

fn order(language: Language, services: &[ServiceLines], open: bool, send: &Callback<LessonMessage>) -> Html {
    html! {
        <details class="lesson-order" {open} hidden={services.is_empty()}>
            <summary>{ texts::learn_order(language) }</summary>
            { lines(services, &|statement| movable(language, statement, send)) }
        </details>
    }
}

fn exercise(
    language: Language,
    exercise: &ExerciseView,
    services: &[ServiceLines],
    send: &Callback<LessonMessage>,
) -> Html {
    html! {
        <>
            <ul class="lesson-changes" hidden={exercise.changes.is_empty()} aria-label={texts::exercise_changes(language)}>
                { for exercise.changes.iter().map(|each| change(each, send)) }
            </ul>
            <div class="lesson-more">
                { order(language, services, exercise.is_about_order, send) }
                <details class="lesson-help" hidden={exercise.parties.is_empty()}>
                    <summary>{ texts::lesson_help_question(language) }</summary>
                    { for exercise.parties.iter().map(|(party, label)| html! {
                        <button type="button" class="button" data-party={party.clone()}
                            onclick={sends(send, LessonMessage::AskForHelp(party.clone()))}>{ label }</button>
                    }) }
                </details>
                <details class="lesson-count" hidden={exercise.count.is_empty()}>
                    <summary>{ &exercise.count }</summary>
                    <p>{ texts::changes_rule(language) }</p>
                </details>
            </div>
        </>
    }
}

fn change(change: &ChangeChip, send: &Callback<LessonMessage>) -> Html {
    let is_blocked = !change.blocked.is_empty();
    html! {
        <li key={change.id}>
            <button type="button" class="lesson-change" data-change={change.id} aria-pressed={change.is_made.to_string()}
                aria-disabled={is_blocked.then_some("true")} onclick={sends(send, LessonMessage::Toggle(change.id))}>
                <span aria-hidden="true">{ if change.is_made { "✓" } else { "+" } }</span>
                <span>{ &change.label }<small hidden={!is_blocked}>{ with_code(&change.blocked) }</small></span>
            </button>
        </li>
    }
}

fn end(props: &TaskProps, next: Option<&(String, LessonLink)>, skipped: Option<&LessonLink>) -> Html {
    let (language, send) = (props.language, &props.send);
    let open = |link: &LessonLink| sends::<MouseEvent, _>(&props.ask, Command::Open(Opening::Lesson(link.clone())));
    html! {
        <div class="lesson-end">
            { for next.map(|(label, link)| html! {
                <button type="button" class="button lesson-primary lesson-following" onclick={open(link)}>{ label }</button>
            }) }
            { for skipped.map(|link| html! {
                <button type="button" class="button lesson-skipped" onclick={open(link)}>{ texts::learn_to_skipped(language) }</button>
            }) }
            <button type="button" class="button" onclick={sends(send, LessonMessage::Leave)}>{ texts::learn_explore(language) }</button>
            <button type="button" class="button" onclick={sends(send, LessonMessage::ShowLessons)}>{ texts::learn_all(language) }</button>
        </div>
    }
}
