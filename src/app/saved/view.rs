//! The reader's scenarios and the templates, ready to be shown.

use super::state::{SavedScenario, SavedState};
use super::template::{SAGA, TEMPLATES, Template};
use crate::app::core::design_text::{same_design, scenario_id};
use crate::app::core::kept::KeptKey;
use crate::app::core::presets::{self, Facets, PickerGroup, PresetEntry, SearchTexts, facet_names, in_language};
use crate::app::core::session::{Greeting, Overlay, Session};
use crate::app::core::values::Opening;
use crate::base::texts::{self, Language};
use crate::export::share::flagged_title;
use crate::model::draft::Draft;
use std::rc::Rc;

/// Its lists are empty while neither the picker nor the dialog for a new scenario is open.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedView {
    pub scenarios: Vec<SavedEntry>,
    pub deleted: Vec<DeletedEntry>,
    pub templates: Vec<TemplateView>,
    /// The latest scenario, which the bare address offers.
    pub resume: Option<SavedEntry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedEntry {
    pub key: KeptKey,
    pub title: String,
    pub text: Rc<str>,
    pub is_open: bool,
    pub is_draft: bool,
}

/// A scenario that can be restored. It keeps its row, so that the others do not move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeletedEntry {
    pub key: KeptKey,
    pub title: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TemplateView {
    pub title: &'static str,
    pub about: &'static str,
}

pub fn view(state: &SavedState, session: &Session) -> SavedView {
    let latest = state.scenarios.first().filter(|_| session.greeting != Greeting::None);
    let latest = latest.filter(|saved| !state.is_open(saved.kept.key, session));
    SavedView {
        resume: latest.map(|saved| SavedEntry {
            key: saved.kept.key,
            title: title(saved, session.language),
            text: saved.kept.text.clone(),
            is_open: false,
            is_draft: Draft::of(&saved.kept.text).is_some(),
        }),
        ..lists(state, session)
    }
}

fn lists(state: &SavedState, session: &Session) -> SavedView {
    let language = session.language;
    match session.overlay {
        Some(Overlay::Picker) => SavedView {
            scenarios: scenarios(state, session),
            deleted: (state.deleted.iter())
                .map(|saved| DeletedEntry {
                    key: saved.kept.key,
                    title: title(saved, language),
                })
                .collect(),
            ..SavedView::default()
        },
        Some(Overlay::New) => SavedView {
            templates: (TEMPLATES.iter())
                .map(|template| TemplateView {
                    title: texts::template_title(language, template.name),
                    about: texts::template_about(language, template.name),
                })
                .collect(),
            ..SavedView::default()
        },
        Some(Overlay::Adding | Overlay::Help | Overlay::Dialog(_) | Overlay::Menu(_)) | None => SavedView::default(),
    }
}

/// Scenarios with the same title get numbers: "My flow (2)".
fn scenarios(state: &SavedState, session: &Session) -> Vec<SavedEntry> {
    let mut entries: Vec<SavedEntry> = Vec::new();
    let titles: Vec<String> = state
        .scenarios
        .iter()
        .map(|saved| title(saved, session.language))
        .collect();
    for (at, saved) in state.scenarios.iter().enumerate() {
        // The oldest is the last and has no number.
        let older = titles[at + 1..].iter().filter(|title| **title == titles[at]).count();
        let title = match older {
            0 => titles[at].clone(),
            _ => format!("{} ({})", titles[at], older + 1),
        };
        entries.push(SavedEntry {
            key: saved.kept.key,
            title,
            text: saved.kept.text.clone(),
            is_open: state.is_open(saved.kept.key, session),
            is_draft: Draft::of(&saved.kept.text).is_some(),
        });
    }
    entries
}

/// The templates that the picker lists beside the presets.
pub fn templates_group(language: Language) -> PickerGroup {
    let in_all_languages =
        |words: fn(Language, &str) -> &'static str| Language::ALL.map(|any| words(any, SAGA)).join(" ");
    let entry = |template: &Template| PresetEntry {
        id: format!("template-{}", template.name).into(),
        opening: template.opening(language),
        title: texts::template_title(language, template.name).to_owned(),
        about: texts::template_about(language, template.name).to_owned(),
        kind: String::new(),
        facets: Facets::default(),
        verdict: String::new(),
        expected: None,
        number: String::new(),
        is_story: false,
        search: SearchTexts {
            names: in_all_languages(texts::template_title),
            facts: in_all_languages(texts::template_about),
            about: in_all_languages(texts::template_title),
        },
        open: false,
    };
    PickerGroup {
        title: texts::templates_to_build_on(language).to_owned(),
        is_search_only: false,
        presets: TEMPLATES
            .iter()
            .filter(|template| template.name == SAGA)
            .map(entry)
            .collect(),
    }
}

/// The saved scenarios for the picker: for its search, or as designs to add to the `compared` ones.
pub fn group(state: &SavedState, session: &Session, compared: &[Rc<str>]) -> PickerGroup {
    let is_adding = session.overlay == Some(Overlay::Adding);
    let entry = |(entry, saved): (SavedEntry, &SavedScenario)| PresetEntry {
        id: format!("own-{}", entry.key).into(),
        open: entry.is_open || is_adding && compared.iter().any(|text| same_design(text, &entry.text)),
        title: flagged_title(&entry.title, &entry.text, session.language),
        opening: Opening::Design(entry.text),
        about: String::new(),
        kind: facet_names(&saved.summary().kind, session.language),
        facets: saved.summary().facets.clone(),
        verdict: texts::your_scenarios(session.language).to_owned(),
        expected: None,
        number: String::new(),
        is_story: false,
        search: SearchTexts::of("", saved.summary(), ""),
    };
    let entries = match session.overlay {
        Some(Overlay::Picker | Overlay::Adding) => scenarios(state, session),
        _ => Vec::new(),
    };
    PickerGroup {
        title: texts::your_scenarios(session.language).to_owned(),
        is_search_only: true,
        presets: (entries.into_iter().zip(&state.scenarios))
            // A text with errors has no run to compare.
            .filter(|(entry, _)| !is_adding || crate::language::is_valid(&entry.text))
            .map(entry)
            .collect(),
    }
}

fn title(saved: &SavedScenario, language: Language) -> String {
    let Some(written) = in_language(&saved.summary().title, language) else {
        let id = Some(scenario_id(&saved.kept.text)).filter(|id| !id.is_empty());
        return id.unwrap_or(texts::untitled(language)).to_owned();
    };
    // A preset's text with an error has no change that could be named.
    let unnamed = || match presets::text(presets::origin(&saved.kept.text)) {
        Some(_) => format!("{written} ({})", texts::edited(language)),
        None => written.to_string(),
    };
    saved.changed_title(language).unwrap_or_else(unnamed)
}
