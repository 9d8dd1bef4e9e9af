//! Data that a browser has stored, and the file of *Save all*, in the page without a browser.

use crate::{read, start_at};
use crashpoint::app::core::command::{Command, Effect, Opening};
use crashpoint::app::core::kept::{self, InvalidEdit, KeptKey, Storage, StorageRequest, TextBehindAddress};
use crashpoint::app::core::session::{Overlay, StartOptions};
use crashpoint::app::saved::SavedMessage;
use crashpoint::app::{self, Model, PageMessage, lesson};
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq)]
struct OwnScenarios(BTreeMap<KeptKey, String>);

impl Storage for OwnScenarios {
    fn read(&self, key: KeptKey) -> Option<String> {
        self.0.get(&key).cloned()
    }

    fn keys(&self) -> Vec<KeptKey> {
        self.0.keys().copied().collect()
    }

    fn write(&mut self, key: KeptKey, text: Option<&str>) -> bool {
        match text {
            Some(text) => self.0.insert(key, text.to_owned()),
            None => self.0.remove(&key),
        };
        true
    }

    fn read_unrepaired(&self, _: KeptKey) -> Option<String> {
        None
    }

    fn write_unrepaired(&mut self, _: KeptKey, text: Option<&str>) -> bool {
        text.is_none()
    }
}

const FIRST: &str = "7147834";
const SECOND: &str = "fc2d028/page";

/// Returns a value of `storage.json`.
fn stored(folder: &str, storage: &str, key: &str) -> String {
    let all: Value = serde_json::from_str(&read(&format!("{folder}/storage.json"))).expect("JSON");
    all[storage][format!("crashpoint.{key}")]
        .as_str()
        .expect(key)
        .to_owned()
}

fn released_scenarios(folder: &str) -> OwnScenarios {
    scenarios_with_keys(folder, &[1, 2, 3, 4])
}

fn scenarios_with_keys(folder: &str, keys: &[KeptKey]) -> OwnScenarios {
    let scenario = |&key| (key, stored(folder, "localStorage", &format!("own.{key}")));
    OwnScenarios(keys.iter().map(scenario).collect())
}

struct Page {
    model: Model,
    storage: OwnScenarios,
}

impl Page {
    fn open(start: &StartOptions, storage: OwnScenarios) -> Page {
        let (model, effects) = app::open(start);
        let mut page = Page { model, storage };
        page.answer([vec![Effect::Storage(StorageRequest::List)], effects].concat());
        page
    }

    fn send(&mut self, message: impl Into<PageMessage>) {
        let effects = app::update(&mut self.model, message).effects;
        self.answer(effects);
    }

    fn answer(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            if let Effect::Storage(request) = effect {
                let answer = kept::answer(&mut self.storage, request);
                self.send(SavedMessage::Answer(answer));
            }
        }
    }
}

#[test]
fn the_stored_scenarios_are_listed_and_stay_as_they_are() {
    let mut page = Page::open(&start_at("#"), released_scenarios(FIRST));
    page.send(Command::Show(Some(Overlay::Picker)));
    let own = app::view(&page.model).saved.clone();
    let titles: Vec<&str> = own.scenarios.iter().map(|entry| entry.title.as_str()).collect();
    let expected = [
        "Save the invoice, then publish",
        "My shop, renamed",
        "Größe ändern für Müller 📦",
        "One line in the wrong place",
    ];
    assert_eq!(titles, expected);
    assert_eq!(page.storage, released_scenarios(FIRST));
}

#[test]
fn mending_the_stored_invalid_edit_changes_its_scenario_and_adds_no_copy() {
    let [before, text] = ["before", "text"].map(|key| stored(FIRST, "localStorage", &format!("invalid-edit.{key}")));
    let start = StartOptions {
        invalid_edit: Some(InvalidEdit {
            before: before.into(),
            text: text.as_str().into(),
        }),
        ..start_at(&stored(FIRST, "sessionStorage", "address"))
    };
    let mut page = Page::open(&start, released_scenarios(FIRST));
    assert_eq!(*page.model.session.text, text);

    let mended = text.replace("comit\n", "commit\n    -- mended\n");
    page.send(Command::EditText(mended.as_str().into()));
    let mut expected = released_scenarios(FIRST);
    expected.0.insert(4, mended);
    assert_eq!(page.storage, expected);
}

#[test]
fn the_file_of_save_all_opens_as_its_four_scenarios() {
    for folder in [FIRST, SECOND] {
        let mut page = Page::open(&start_at("#"), OwnScenarios::default());
        page.send(SavedMessage::OpenFiles(vec![read(&format!(
            "{folder}/saved-all.crash"
        ))]));
        assert_eq!(page.storage, released_scenarios(folder), "{folder}");
    }
}

#[test]
fn a_stored_diagram_and_a_text_with_an_error_open_as_written() {
    let mut page = Page::open(&start_at("#"), released_scenarios(SECOND));
    for (key, verdict) in [(1, Some("lost")), (2, Some("duplicate")), (3, None), (4, Some("lost"))] {
        page.send(Command::Show(Some(Overlay::Picker)));
        let own = app::view(&page.model).saved.clone();
        assert_eq!(own.scenarios.len(), 4);
        let entry = own
            .scenarios
            .iter()
            .find(|entry| entry.key == key)
            .expect("it is listed");
        page.send(Command::Open(Opening::Design(entry.text.clone())));
        let shown = app::view(&page.model);
        assert_eq!(
            *page.model.session.text,
            stored(SECOND, "localStorage", &format!("own.{key}"))
        );
        assert_eq!(
            shown
                .editor
                .diagnostics
                .is_empty()
                .then(|| shown.verdict.verdict.name()),
            verdict,
            "{key}"
        );
        assert_eq!((shown.diagram.is_some(), shown.is_draft), (key == 1, false), "{key}");
    }
    assert_eq!(page.storage, released_scenarios(SECOND));
}

#[test]
fn the_stored_progress_marks_its_steps_in_a_built_in_and_an_own_lesson() {
    let steps = ["outbox/save-then-send", "own/refunds/crash"];
    let progress = steps.map(|step| (step.to_owned(), stored(SECOND, "localStorage", &format!("step.{step}"))));
    let mut page = Page::open(&start_at("#"), OwnScenarios::default());
    page.model.lesson.progress.restore(progress.to_vec());
    page.send(SavedMessage::OpenFiles(vec![read("fc2d028/inputs/refunds.lesson")]));
    page.send(Command::Show(Some(lesson::DIALOG)));
    let overview = app::view(&page.model).lessons.clone();
    let marks = overview.lessons.iter().flat_map(|lesson| {
        let marked = lesson.steps.iter().filter_map(|step| Some((&step.id, step.mark?)));
        marked.map(|(step, mark)| format!("{}/{step} {}", lesson.id, mark.slug()))
    });
    assert_eq!(
        marks.collect::<Vec<_>>(),
        ["outbox/save-then-send missed", "refunds/crash done"]
    );
}

/// Opens each stored scenario from the list of the page, checks that it is as stored, and returns the verdicts.
fn open_each_as_stored(folder: &str, keys: &[KeptKey]) -> Vec<&'static str> {
    let storage = scenarios_with_keys(folder, keys);
    let mut page = Page::open(&start_at("#"), storage.clone());
    let mut verdicts = Vec::new();
    for (key, text) in storage.0.clone() {
        page.send(Command::Show(Some(Overlay::Picker)));
        let saved = app::view(&page.model).saved.clone();
        assert_eq!(saved.scenarios.len(), keys.len());

        let entry = saved
            .scenarios
            .iter()
            .find(|entry| entry.key == key)
            .expect("it is listed");
        page.send(Command::Open(Opening::Design(entry.text.clone())));
        assert_eq!(*page.model.session.text, text);
        assert!(!page.model.session.is_outdated(), "{key}");
        verdicts.push(app::view(&page.model).verdict.verdict.name());
    }
    assert_eq!(page.storage, storage);
    verdicts
}

#[test]
fn a_changed_preset_and_a_text_with_pasted_sql_open_as_stored() {
    open_each_as_stored("837fcbb/page", &[1, 2]);
}

#[test]
fn an_allowed_difference_an_edited_template_and_a_json_payload_open_as_stored() {
    let verdicts = open_each_as_stored("60d20b0/page", &[1, 2, 3]);
    assert_eq!(verdicts, ["healthy", "lost", "healthy"]);
}

#[test]
fn pasted_sql_a_repaired_doubt_and_a_renamed_service_open_as_stored() {
    let verdicts = open_each_as_stored("cf6f4ef/page", &[1, 2, 3]);
    assert_eq!(verdicts, ["healthy", "healthy", "lost"]);
}

#[test]
fn a_refused_edit_opens_after_a_reload_and_is_stored() {
    const FOLDER: &str = "cf6f4ef/page";
    let edit = stored(FOLDER, "sessionStorage", "refused-edit");
    let start = StartOptions {
        refused_edit: Some(edit.as_str().into()),
        ..start_at(&stored(FOLDER, "sessionStorage", "address"))
    };
    let mut expected = scenarios_with_keys(FOLDER, &[1, 2, 3]);
    let page = Page::open(&start, expected.clone());
    assert_eq!(*page.model.session.text, edit);
    assert!(page.model.session.notices.is_empty());
    expected.0.insert(4, edit);
    assert_eq!(page.storage, expected);
}

#[test]
fn a_built_system_a_story_with_an_addition_and_a_doubted_relay_open_as_stored() {
    let verdicts = open_each_as_stored("597a18e/page", &[1, 2, 3]);
    assert_eq!(verdicts, ["duplicate", "lost", "healthy"]);
}

#[test]
fn a_repaired_call_a_pasted_dump_and_a_doubted_request_open_as_stored() {
    let verdicts = open_each_as_stored("48f13aa/page", &[1, 2, 3]);
    assert_eq!(verdicts, ["healthy"; 3]);
}

#[test]
fn a_repaired_saga_a_web_hook_a_draft_and_an_outage_open_as_stored() {
    let verdicts = open_each_as_stored("357e4ea/page", &[1, 2, 3, 4]);
    assert_eq!(verdicts, ["healthy"; 4]);
}

#[test]
fn a_reload_at_the_run_of_a_doubt_opens_the_text_behind_it_and_stores_no_copy() {
    let runs = [
        ("597a18e/page", "order by", &[1, 2, 3][..]),
        ("48f13aa/page", "lose request", &[1, 2, 3]),
        ("357e4ea/page", "down billing", &[1, 2, 3, 4]),
    ];
    for (folder, only_in_run, keys) in runs {
        let [fragment, text] =
            ["fragment", "text"].map(|key| stored(folder, "sessionStorage", &format!("behind-address.{key}")));
        let at_run = start_at(&format!("#{fragment}"));
        assert!(app::open(&at_run).0.session.text.contains(only_in_run), "{folder}");

        let start = StartOptions {
            text_behind_address: Some(TextBehindAddress {
                fragment: fragment.into(),
                text: text.as_str().into(),
            }),
            ..at_run
        };
        let storage = scenarios_with_keys(folder, keys);
        let page = Page::open(&start, storage.clone());
        assert_eq!(*page.model.session.text, text, "{folder}");
        assert_eq!(page.storage, storage, "{folder}");
    }
}
