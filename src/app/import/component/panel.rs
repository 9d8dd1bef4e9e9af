//! An imported diagram: its text, the questions that it leaves open with their answers, and what was decided without asking.

use crate::app::import::ImportMessage;
use crate::app::import::view::{DiagramPanel, QuestionView};
use crate::app::ui::browser;
use crate::app::ui::icon::{CLOSE, tool};
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct DiagramProps {
    pub language: Language,
    pub diagram: Rc<DiagramPanel>,
    pub send: Callback<ImportMessage>,
}

#[component]
pub fn Diagram(
    DiagramProps {
        language,
        diagram,
        send,
    }: &DiagramProps,
) -> Html {
    let language = *language;
    let text = use_node_ref();
    // The line of the question or guess that was pointed at last.
    let lit = use_state_eq(|| 0_u32);
    let scrolled = text.clone();
    use_effect_with(*lit, move |line| browser::reveal_line(&scrolled, *line));
    let lights = lit.setter();
    use_effect_with(diagram.current, move |line| lights.set(*line));
    // The button that closes the diagram goes with it.
    use_effect_with((), |()| {
        || {
            browser::after(0, || browser::find_lost_focus(".tab-program")).forget();
        }
    });
    let point = {
        let lit = lit.setter();
        Callback::from(move |line: u32| lit.set(line))
    };
    let keep = send.reform(|event: Event| ImportMessage::KeepValues(browser::is_checked(&event)));
    html! {
        <div class="diagram">
            <section class="diagram-source">
                <div class="diagram-head">
                    <h3>{ texts::diagram(language) }</h3>
                    <span class="diagram-note">{ &diagram.source }</span>
                    <button type="button" class="button" onclick={sends(send, ImportMessage::EditText)}>{ texts::import_edit(language) }</button>
                    { tool(texts::import_close(language), CLOSE.0, true, sends(send, ImportMessage::Close)) }
                </div>
                <ol class="diagram-text" ref={text} tabindex="0" aria-label={texts::diagram(language)}>
                    { for diagram.lines.iter().map(|line| {
                        let class = classes!((line.number == *lit).then_some("diagram-lit"), line.unread.map(|_| "diagram-unread"),
                            line.is_answer.then_some("diagram-comment"));
                        let reading = diagram.readings.iter().find(|(number, _)| *number == line.number);
                        html! {
                            <li key={line.number} {class} data-line={line.number.to_string()}>
                                <span class="diagram-number">{ line.number }</span>
                                <code>{ &line.text }</code>
                                { for reading.map(|(_, reading)| html! { <span class="diagram-reading">{ reading }</span> }) }
                                { for line.unread.map(|reason| html! { <em>{ reason.text(language) }</em> }) }
                            </li>
                        }
                    }) }
                    <li key="more" class="diagram-note" hidden={diagram.more.is_empty()}>{ &diagram.more }</li>
                </ol>
            </section>
            <section class="diagram-questions">
                <h3>{ &diagram.title }</h3>
                <p class="diagram-edited" role="status" hidden={!diagram.is_edited}>{ texts::import_edited(language) }</p>
                { for diagram.keeps_values.map(|checked| html! {
                    <label class="import-values"><input type="checkbox" {checked} onchange={keep} />{ texts::import_keep_values(language) }</label>
                }) }
                { for diagram.questions.iter().enumerate().map(|(index, own)| question(language, index, own, &point, send)) }
                <h3 hidden={diagram.guesses.is_empty()}>{ texts::import_guesses(language) }</h3>
                <ul class="diagram-guesses">
                    { for diagram.guesses.iter().enumerate().map(|(index, (line, guess))| {
                        let line = *line;
                        html! {
                            <li key={index}>
                                <button type="button" aria-pressed={(line == *lit).to_string()} onclick={sends(&point, line)}
                                    onpointerenter={sends(&point, line)} onfocus={sends(&point, line)}>
                                    <b>{ texts::line(language, &line) }</b>{ " " }{ guess }
                                </button>
                            </li>
                        }
                    }) }
                </ul>
            </section>
        </div>
    }
}

fn question(
    language: Language,
    index: usize,
    own: &QuestionView,
    point: &Callback<u32>,
    send: &Callback<ImportMessage>,
) -> Html {
    let name = format!("question-{}", index + 1);
    html! {
        <fieldset key={format!("{}-{}", own.id.kind as u8, own.id.pass)} class="diagram-question"
            onpointerenter={sends(point, own.line)} onfocusin={sends(point, own.line)}>
            <legend>{ format!("{}. {}", index + 1, own.text) }
                <span class="guess-flag" hidden={!own.is_guess}>{ texts::reading_guess(language) }</span>
            </legend>
            <button type="button" class="button" aria-label={format!("{}: {}", texts::import_compare(language), own.text)}
                onclick={sends(send, ImportMessage::Compare(own.id))}>{ texts::import_compare(language) }</button>
            { for own.answers.iter().map(|answer| html! {
                <label key={answer.kind as u8} class={classes!("diagram-answer", format!("tone-{}", answer.slug), answer.is_draft.then_some("design-draft"))}>
                    <input type="radio" name={name.clone()} checked={answer.is_chosen} onchange={sends(send, ImportMessage::Answer(own.id, answer.kind))} />
                    <span class="diagram-answer-text">{ answer.text }</span>
                    <span class="diagram-outcome"><span aria-hidden="true">{ answer.symbol }</span>{ " " }{ &answer.outcome }</span>
                </label>
            }) }
        </fieldset>
    }
}
