//! The list of the reader's scenarios, the templates, and the buttons for files.

use crate::app::core::command::Command;
use crate::app::core::values::Opening;
use crate::app::saved::SavedMessage;
use crate::app::saved::view::{SavedEntry, SavedView};
use crate::app::ui::browser;
use crate::app::ui::icon::tool;
use crate::app::ui::send::sends;
use crate::base::sorting::SharedSort;
use crate::base::texts;
use crate::base::texts::Language;
use crate::export::share::flagged_title;
use crate::model::draft::Draft;
use std::cmp::Reverse;
use std::rc::Rc;
use yew::prelude::*;

const RENAME: &str = "M3 13h2.5l7-7L10 3.5l-7 7zM8.5 5l2.5 2.5";
const DUPLICATE: &str = "M6 6h7v7H6zM10 6V3H3v7h3";
const DELETE: &str = "M3 4.5h10M6.5 4.5V3h3v1.5M4.5 4.5l.5 8.5h6l.5-8.5";

#[derive(PartialEq, Properties)]
pub struct SavedProps {
    pub language: Language,
    pub saved: Rc<SavedView>,
    pub send: Callback<SavedMessage>,
    pub ask: Callback<Command>,
}

/// The reader's scenarios in the picker. Each can be renamed, duplicated and deleted.
#[component]
pub fn SavedScenarios(props: &SavedProps) -> Html {
    let SavedProps {
        language, saved, send, ..
    } = props;
    let language = *language;
    let renamed = use_state_eq(|| None);
    let counts = use_mut_ref(|| saved.deleted.len());
    use_effect_with((renamed.is_some(), saved.deleted.len()), move |&(_, deleted)| {
        browser::find_lost_focus(match counts.replace(deleted) < deleted {
            true => ".own-deleted[data-is-last] button",
            false => ".picker-search",
        });
    });
    let kept = saved.scenarios.iter().map(|entry| {
        let row = html! { <li key={entry.key} class="own-entry">{ scenario(props, entry, &renamed) }</li> };
        (entry.key, row)
    });
    let deleted = saved.deleted.iter().enumerate();
    let deleted = deleted.map(|(index, entry)| (entry.key, deleted_scenario(props, index)));
    let mut rows = Vec::from_iter(kept.chain(deleted));
    rows.sort_shared_by_key(|(key, _)| Reverse(*key));
    html! {
        <section class="own">
            <div class="own-head">
                <h3>{ texts::your_scenarios(language) }</h3>
                <Files {language} {send} can_save={true} can_save_all={!saved.scenarios.is_empty()} />
            </div>
            <p class="own-note" hidden={!rows.is_empty()}>{ texts::no_own_scenarios(language) }</p>
            <ul>{ for rows.iter().map(|(_, row)| row.clone()) }</ul>
            <p class="own-note" hidden={rows.is_empty()}>{ texts::own_may_expire(language) }</p>
        </section>
    }
}

fn deleted_scenario(
    SavedProps {
        language, saved, send, ..
    }: &SavedProps,
    index: usize,
) -> Html {
    let (title, is_last) = (&saved.deleted[index].title, index + 1 == saved.deleted.len());
    let label = format!(
        "{} {}",
        texts::scenario_deleted(*language, title),
        texts::undo(*language)
    );
    html! {
        <li key={format!("deleted-{index}")} class="own-entry own-deleted" data-is-last={is_last.then_some("")}>
            <span class="preset"><span class="preset-title">{ title }</span></span>
            { for [RENAME, DUPLICATE, DELETE].map(|_| html! { <span class="tool" /> }) }
            <button type="button" class="link own-undo" aria-label={label} onclick={sends(send, SavedMessage::Restore(index))}>
                { texts::undo(*language) }
            </button>
        </li>
    }
}

fn scenario(props: &SavedProps, entry: &SavedEntry, renamed: &UseStateHandle<Option<u32>>) -> Html {
    let SavedProps {
        language, send, ask, ..
    } = props;
    let (language, key) = (*language, entry.key);
    if **renamed == Some(key) {
        let (send, renamed) = (send.clone(), renamed.clone());
        let done = Callback::from(move |title: Option<String>| {
            renamed.set(None);
            if let Some(title) = title {
                send.emit(SavedMessage::Rename(key, title));
            }
        });
        return html! { <NameField {language} title={entry.title.clone()} {done} /> };
    }
    let renames = renamed.clone();
    let rename = Callback::from(move |_: MouseEvent| renames.set(Some(key)));
    let open = Command::Open(Opening::Design(entry.text.clone()));
    html! {
        <>
            <button type="button" class="preset" data-own={key.to_string()} aria-current={entry.is_open.then_some("true")}
                onclick={sends(ask, open)}>
                <span class="preset-title">
                    if entry.is_draft {
                        <span class="draft-flag">{ Draft::word(language) }</span>
                    }
                    { &entry.title }
                </span>
            </button>
            { tool(texts::rename(language), RENAME, true, rename) }
            { tool(texts::duplicate_scenario(language), DUPLICATE, true, sends(send, SavedMessage::Duplicate(key))) }
            { tool(texts::delete_scenario(language), DELETE, true, sends(send, SavedMessage::Delete(key))) }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct NameProps {
    language: Language,
    title: String,
    /// The new name, or nothing if it stays.
    done: Callback<Option<String>>,
}

/// Enter and leaving the field take the name. Escape keeps the old one.
#[component]
fn NameField(NameProps { language, title, done }: &NameProps) -> Html {
    let field = use_node_ref();
    let (shown, first) = (field.clone(), title.clone());
    use_effect_with((), move |()| {
        browser::set_line(&shown, &first);
        browser::select_field(&shown);
    });
    // A field that is removed after a key is left, too.
    let is_done = use_mut_ref(|| false);
    let (done, title) = (done.clone(), title.clone());
    let taken = Callback::from(move |name: Option<String>| {
        if !is_done.replace(true) {
            done.emit(name.filter(|name| name.trim() != title));
        }
    });
    let onblur = taken.reform(|event: FocusEvent| Some(browser::typed_line(&event)));
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        match event.key().as_str() {
            "Enter" => taken.emit(Some(browser::typed_line(&event))),
            "Escape" => taken.emit(None),
            // The list moves the focus with the arrows.
            _ => return event.stop_propagation(),
        }
        // Neither chooses a scenario nor closes the dialog.
        event.prevent_default();
        event.stop_propagation();
    });
    let label = texts::scenario_name(*language);
    html! {
        <input ref={field} type="text" class="own-name" aria-label={label} maxlength="120" {onkeydown} {onblur} />
    }
}

#[derive(PartialEq, Properties)]
pub struct FilesProps {
    pub language: Language,
    pub send: Callback<SavedMessage>,
    #[prop_or_default]
    pub can_save: bool,
    #[prop_or_default]
    pub can_save_all: bool,
}

/// Opens and saves files, and says that they stay here.
#[component]
pub fn Files(props: &FilesProps) -> Html {
    let (language, send) = (props.language, &props.send);
    html! {
        <div class="own-files">
            <OpenFile label={texts::open_file(language)} {send} />
            <button type="button" class="button" hidden={!props.can_save} onclick={sends(send, SavedMessage::SaveFile)}>
                { texts::save_file(language) }
            </button>
            <button type="button" class="button" hidden={!props.can_save_all} onclick={sends(send, SavedMessage::SaveAll)}>
                { texts::save_all(language) }
            </button>
            <p class="own-note">{ texts::stays_in_browser(language) }</p>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct OpenFileProps {
    pub label: &'static str,
    pub send: Callback<SavedMessage>,
}

/// The button that opens scenarios, diagrams or a lesson.
#[component]
pub fn OpenFile(OpenFileProps { label, send }: &OpenFileProps) -> Html {
    let opened = send.reform(SavedMessage::of_files);
    let onchange = Callback::from(move |event: Event| browser::read_chosen_files(&event, opened.clone()));
    html! {
        <label class="button own-file">
            { *label }
            <input type="file" class="off-screen" accept=".crash,.lesson,.mmd,.puml,.md,.log,.csv,.sql,text/*" multiple=true {onchange} />
        </label>
    }
}

#[derive(PartialEq, Properties)]
pub struct TemplatesProps {
    pub language: Language,
    pub saved: Rc<SavedView>,
    pub send: Callback<SavedMessage>,
}

/// The beginnings of a new scenario.
#[component]
pub fn Templates(TemplatesProps { language, saved, send }: &TemplatesProps) -> Html {
    let mut templates = saved.templates.iter().enumerate().map(|(index, template)| {
        html! {
            <button type="button" class="preset" onclick={sends(send, SavedMessage::New(index))}>
                <span class="preset-title">{ template.title }</span>
                <span class="preset-about">{ template.about }</span>
            </button>
        }
    });
    html! {
        <div class="picker own-templates">
            <div class="own-build">{ for templates.next() }</div>
            <h3>{ texts::from_template(*language) }</h3>
            <ul>{ for templates.map(|template| html! { <li>{ template }</li> }) }</ul>
            <Files language={*language} {send} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct ResumeProps {
    pub language: Language,
    pub saved: SavedEntry,
    pub ask: Callback<Command>,
}

/// A line that offers the reader's latest scenario.
#[component]
pub fn Resume(ResumeProps { language, saved, ask }: &ResumeProps) -> Html {
    let open = Command::Open(Opening::Design(saved.text.clone()));
    html! {
        <span class="resume">
            { texts::latest_own(*language) }
            { " " }
            <button type="button" class="link resume-open" onclick={sends(ask, open)}>
                { flagged_title(&saved.title, &saved.text, *language) }
            </button>
        </span>
    }
}
