//! The table of a diagram: the meaning of each party, arrow and promise. The open row shows its choices.

use crate::app::import::ImportMessage;
use crate::app::import::table::{ChoicesView, MeaningRowView, MeaningTableView, MeaningView};
use crate::app::ui::browser;
use crate::app::ui::icon::{self, Icon};
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use crate::import::{RowId, RowState};
use std::rc::Rc;
use yew::prelude::*;

/// Choices that a digit takes.
const KEYS: usize = 9;

#[derive(PartialEq, Properties)]
pub struct ReadingProps {
    pub language: Language,
    pub table: Rc<MeaningTableView>,
    pub send: Callback<ImportMessage>,
}

/// Puts the focus on the button that confirms the open row; without a guess, on the button that folds the table.
pub fn focus_guess() {
    browser::focus_first(&[".reading-open .reading-confirm", ".reading-fold"].map(str::to_owned));
}

/// The button of the result card while guesses are in sight.
pub fn next_guess(language: Language, table: &MeaningTableView, send: &Callback<ImportMessage>) -> Option<Html> {
    (table.is_shown && table.guesses > 0).then(|| {
        html! { <button type="button" class="offer" onclick={sends(send, ImportMessage::GoToGuess)}>{ texts::reading_next(language) }</button> }
    })
}

#[component]
pub fn Reading(props: &ReadingProps) -> Html {
    let (language, table, send) = (props.language, &props.table, &props.send);
    let is_shown = table.is_shown;
    let (fold, copy) = (
        if is_shown {
            texts::reading_hide
        } else {
            texts::reading_show
        },
        if table.is_copied {
            texts::copied
        } else {
            texts::reading_copy
        },
    );
    html! {
        <section class="reading" aria-labelledby="reading-heading">
            <div class="reading-head">
                <div>
                    <h2 id="reading-heading">{ texts::reading_title(language) }</h2>
                    <p class="reading-note">{ &table.status }</p>
                </div>
                <button type="button" class="button reading-all" hidden={table.guesses < (if table.is_edited { 1 } else { 2 }) || !is_shown} onclick={sends(send, ImportMessage::ConfirmAll)}>
                    { texts::reading_confirm_all(language) }
                </button>
                <button type="button" class="button reading-copy" onclick={sends(send, ImportMessage::CopyDiagram)}>{ copy(language) }</button>
                <button type="button" class="button reading-fold" hidden={table.rows.is_empty() && table.errors.is_empty()} aria-expanded={is_shown.to_string()}
                    onclick={sends(send, ImportMessage::ShowTable(!is_shown))}>{ fold(language) }</button>
            </div>
            if is_shown {
                { body(language, table, send) }
            }
        </section>
    }
}

fn body(language: Language, table: &MeaningTableView, send: &Callback<ImportMessage>) -> Html {
    html! {
        <div>
            <p class="diagram-edited" hidden={!table.is_edited}>{ texts::import_edited(language) }</p>
            <ul class="reading-errors" hidden={table.errors.is_empty()}>
                { for table.errors.iter().map(|error| html! { <li>{ with_code(error) }</li> }) }
            </ul>
            <table class="reading-table" aria-labelledby="reading-heading" hidden={table.rows.is_empty()}>
                <thead>
                    <tr>
                        <th scope="col">{ texts::reading_line(language) }</th>
                        <th scope="col">{ texts::reading_drawn(language) }</th>
                        <th scope="col">{ texts::reading_meaning(language) }</th>
                        <th scope="col">{ texts::reading_explanation(language) }</th>
                        <th scope="col"><span class="off-screen">{ texts::reading_state(language) }</span></th>
                    </tr>
                </thead>
                { for table.rows.iter().enumerate().map(|(index, own)| row(language, index, own, send)) }
            </table>
            <div class="reading-foot">
                <p class="reading-note">{ table.note }<span class="reading-keys">{ " " }{ texts::reading_keys(language) }</span></p>
            </div>
        </div>
    }
}

fn row(language: Language, index: usize, row: &MeaningRowView, send: &Callback<ImportMessage>) -> Html {
    let is_open = row.choices.is_some();
    let [subject, meaning, explanation] =
        ["subject", "meaning", "explanation"].map(|cell| format!("reading-{cell}-{index}"));
    let described = format!("{subject} {meaning} {explanation}");
    let class = classes!(
        is_open.then_some("reading-open"),
        (row.state == RowState::Guess).then_some("reading-guess")
    );
    html! {
        <tbody key={index} {class} onkeydown={row.choices.as_ref().map(|choices| take_by_digit(choices, send))}>
            if let Some(heading) = row.heading {
                <tr class="reading-group"><th scope="rowgroup" colspan="5">{ heading }</th></tr>
            }
            <tr class="reading-row">
                <td class="reading-line">{ if row.line > 0 { row.line.to_string() } else { String::new() } }</td>
                <td id={subject.clone()} class="reading-subject">{ &row.subject }{ " " }<code>{ &row.label }</code></td>
                <td class="reading-meaning">
                    <button type="button" id={meaning} aria-expanded={is_open.to_string()} aria-describedby={subject}
                        onclick={sends(send, ImportMessage::ToggleRow(row.id))}>
                        <span lang="en">{ &row.meaning }</span><Icon drawing={if is_open { icon::UP } else { icon::DOWN }} />
                    </button>
                </td>
                <td id={explanation} class="reading-explanation">{ with_code(&row.explanation) }</td>
                <td class="reading-state">
                    if row.state == RowState::Guess {
                        <span class="guess-flag">{ texts::reading_guess(language) }</span>
                        <button type="button" class="button reading-confirm" aria-describedby={described}
                            onclick={sends(send, ImportMessage::SetRow(row.id, row.meaning.clone()))}>{ texts::reading_confirm(language) }</button>
                    } else if row.state == RowState::Confirmed {
                        { texts::reading_confirmed(language) }
                    }
                </td>
            </tr>
            if let Some(choices) = &row.choices {
                <tr class="reading-choices">
                    <td colspan="5">
                        <div role="group" aria-label={texts::reading_meaning(language)}>
                            { for choices.list.iter().enumerate().map(|(index, own)| choice(index, own, send)) }
                            if !matches!(row.id, RowId::Question(_)) {
                                <OtherMeaning key={format!("{:?} {}", row.id, row.meaning)} {language} row={row.id} meaning={row.meaning.clone()} {send} />
                            }
                        </div>
                        <p class="reading-refusal" role="alert">{ with_code(&choices.refusal) }</p>
                    </td>
                </tr>
            }
        </tbody>
    }
}

fn choice(index: usize, choice: &MeaningView, send: &Callback<ImportMessage>) -> Html {
    let digit = (index < KEYS).then(|| (index + 1).to_string());
    html! {
        <button type="button" class="reading-choice" aria-pressed={choice.is_chosen.to_string()} aria-keyshortcuts={digit.clone()}
            onclick={sends(send, choice.message.clone())}>
            if let Some(digit) = digit {
                <kbd aria-hidden="true">{ digit }</kbd>
            }
            <span>{ &choice.text }</span>
            if let Some((outcome, slug)) = &choice.outcome {
                <span class={classes!("diagram-outcome", format!("tone-{slug}"), choice.is_draft.then_some("design-draft"))}>{ outcome }</span>
            }
        </button>
    }
}

fn take_by_digit(choices: &ChoicesView, send: &Callback<ImportMessage>) -> Callback<KeyboardEvent> {
    let messages: Vec<ImportMessage> = choices.list.iter().take(KEYS).map(|own| own.message.clone()).collect();
    let send = send.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_plain = !(event.ctrl_key() || event.alt_key() || event.meta_key() || browser::is_in(&event, "input"));
        let index = event.key().parse::<usize>().ok().and_then(|digit| digit.checked_sub(1));
        if let Some(message) = index.filter(|_| is_plain).and_then(|index| messages.get(index)) {
            event.prevent_default();
            event.stop_propagation();
            send.emit(message.clone());
        }
    })
}

#[derive(PartialEq, Properties)]
struct OtherProps {
    language: Language,
    row: RowId,
    meaning: String,
    send: Callback<ImportMessage>,
}

/// A field for a meaning that is not among the choices: another name, or several steps.
#[component]
fn OtherMeaning(props: &OtherProps) -> Html {
    // Not a Yew state: Enter can come before the last letter is drawn, and must not confirm the meaning before it.
    let typed = use_mut_ref(|| None::<String>);
    let text = typed.borrow().clone().unwrap_or_else(|| props.meaning.clone());
    let (row, meaning, taken) = (props.row, props.meaning.clone(), typed.clone());
    let oninput = Callback::from(move |event: InputEvent| *typed.borrow_mut() = Some(browser::typed_line(&event)));
    let onsubmit = props.send.reform(move |event: SubmitEvent| {
        event.prevent_default();
        ImportMessage::SetRow(row, taken.borrow().clone().unwrap_or_else(|| meaning.clone()))
    });
    html! {
        <form class="reading-other" {onsubmit}>
            <label>
                { texts::reading_other(props.language) }
                <input type="text" value={text} maxlength="300" spellcheck="false" autocomplete="off" autocapitalize="off" autocorrect="off" {oninput} />
            </label>
            <button type="submit" class="button">{ texts::take_change(props.language) }</button>
        </form>
    }
}
