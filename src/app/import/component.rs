//! The field for a text that is to be imported, and the panel of an imported diagram.

use crate::app::import::ImportMessage;
use crate::app::import::view::ImportForm;
use crate::app::ui::browser;
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use std::rc::Rc;
use yew::prelude::*;

mod panel;
mod table;

pub use panel::Diagram;
pub use table::{Reading, focus_guess, next_guess};

#[derive(PartialEq, Properties)]
pub struct ImportFieldProps {
    pub language: Language,
    pub form: Rc<ImportForm>,
    pub send: Callback<ImportMessage>,
}

/// In the dialog for a new scenario, before the templates.
#[component]
pub fn ImportField(ImportFieldProps { language, form, send }: &ImportFieldProps) -> Html {
    let language = *language;
    let oninput = send.reform(|event: InputEvent| ImportMessage::SetDraft {
        text: browser::typed_text(&event).into(),
        is_pasted: browser::is_pasted(&event),
    });
    let keep = send.reform(|event: Event| ImportMessage::KeepValues(browser::is_checked(&event)));
    html! {
        <section class="import">
            <h3>{ texts::from_diagram(language) }</h3>
            <p class="import-note">{ with_code(texts::from_diagram_about(language)) }{ " " }{ texts::stays_in_browser(language) }</p>
            <textarea class="import-field" rows="8" aria-label={texts::from_diagram(language)} placeholder={PLACEHOLDER} value={form.draft.to_string()}
                wrap="off" spellcheck="false" autocomplete="off" autocapitalize="off" autocorrect="off" {oninput} />
            <p class="import-message" role="status">{ form.message }</p>
            <ul class="import-choices">
                { for form.choices.iter().enumerate().map(|(index, choice)| html! {
                    <li key={index}>
                        <button type="button" class="preset" onclick={sends(send, ImportMessage::Import(index))}>
                            <span class="preset-title">{ format!("{}. {}", index + 1, choice.title) }</span>
                            <span class="import-lines">{ &choice.lines }</span>
                        </button>
                    </li>
                }) }
            </ul>
            <div class="import-actions">
                <button type="button" class="button import-start" disabled={!form.can_import} onclick={sends(send, ImportMessage::Import(0))}>
                    { texts::import_start(language) }
                </button>
                <button type="button" class="button import-example" onclick={sends(send, ImportMessage::ImportExample)}>
                    { texts::import_example(language) }
                </button>
                <label class="import-values">
                    <input type="checkbox" checked={form.keeps_values} onchange={keep} />
                    { texts::import_keep_values(language) }
                </label>
            </div>
        </section>
    }
}

const PLACEHOLDER: &str = "sequenceDiagram\n  Shop->>Postgres: save order\n  Shop->>Kafka: publish OrderPlaced";
