//! The reader's own scenarios: kept by the browser, shared by tabs, opened from files and saved to them.

mod full_storage;
pub mod looking;
mod nothing_lost;
mod unrepaired;

use super::*;
use crashpoint::app::core::kept::{self, KeptKey, Storage, StorageRequest};
use crashpoint::app::core::session::Overlay;
use crashpoint::app::saved::SavedMessage;
use crashpoint::cli::encoding::decode;
use crashpoint::language::input::TextKind;
use std::cell::RefCell;

const EDITED: &str = "Changed: the steps of Shop (changed from “Save, then publish”)";

/// A browser's storage with room for a number of texts.
struct Browser {
    texts: BTreeMap<KeptKey, String>,
    room: usize,
}

impl Storage for Browser {
    fn read(&self, key: KeptKey) -> Option<String> {
        self.texts.get(&key).cloned()
    }

    fn keys(&self) -> Vec<KeptKey> {
        self.texts.keys().copied().collect()
    }

    fn write(&mut self, key: KeptKey, text: Option<&str>) -> bool {
        match text {
            Some(text) if self.texts.contains_key(&key) || self.texts.len() < self.room => {
                self.texts.insert(key, text.to_owned());
                true
            }
            Some(_) => false,
            None => self.texts.remove(&key).is_some(),
        }
    }

    fn read_unrepaired(&self, _: KeptKey) -> Option<String> {
        None
    }

    fn write_unrepaired(&mut self, _: KeptKey, text: Option<&str>) -> bool {
        text.is_none()
    }
}

fn browser(room: usize) -> RefCell<Browser> {
    RefCell::new(Browser {
        texts: BTreeMap::new(),
        room,
    })
}

/// A tab of the browser.
struct Tab<'a> {
    model: Model,
    browser: &'a RefCell<Browser>,
}

impl Tab<'_> {
    fn open<'a>(browser: &'a RefCell<Browser>, fragment: &str) -> Tab<'a> {
        let mut tab = Tab {
            model: open_at(fragment),
            browser,
        };
        tab.answer(StorageRequest::List);
        tab
    }

    /// Sends a message and lets the browser answer. Returns the other effects.
    fn send(&mut self, message: impl Into<PageMessage>) -> Vec<Effect> {
        let mut others = Vec::new();
        for effect in update(&mut self.model, message) {
            match effect {
                Effect::Storage(request) => others.extend(self.answer(request)),
                other => others.push(other),
            }
        }
        others
    }

    fn answer(&mut self, request: StorageRequest) -> Vec<Effect> {
        let answer = kept::answer(&mut *self.browser.borrow_mut(), request);
        self.send(SavedMessage::Answer(answer))
    }

    fn replace(&mut self, old: &str, new: &str) {
        let text = self.model.session.text.replace(old, new);
        assert_ne!(*text, *self.model.session.text, "{old}");
        self.send(Command::EditText(text.into()));
    }

    /// Titles in the picker, the latest first.
    fn titles(&mut self) -> Vec<String> {
        self.send(Command::Show(Some(Overlay::Picker)));
        let saved = view(&self.model).saved.clone();
        saved.scenarios.iter().map(|entry| entry.title.clone()).collect()
    }

    fn key(&mut self, title: &str) -> KeptKey {
        self.titles();
        let saved = view(&self.model).saved.clone();
        let entry = saved.scenarios.iter().find(|entry| entry.title == title);
        entry.expect("a scenario of this title").key
    }

    fn notices(&self) -> Vec<String> {
        view(&self.model)
            .notices
            .iter()
            .map(|notice| notice.text.clone())
            .collect()
    }
}

fn texts(browser: &RefCell<Browser>) -> Vec<String> {
    browser.borrow().texts.values().cloned().collect()
}

#[test]
fn a_reload_with_errors_continues_the_kept_scenario() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    tab.replace("120", "121");
    let mistyped = format!("{}xx\n", tab.model.session.text);
    tab.send(Command::EditText(mistyped.into()));
    let link = tab.model.session.link.clone();
    let mut tab = Tab::open(&browser, &link);
    tab.replace("xx\n", "-- mended\n");
    assert_eq!(texts(&browser), [&*tab.model.session.text]);
}

#[test]
fn typing_faster_than_the_storage_answers_makes_no_copies() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    let typed = ["1", "12", "123"].map(|total| tab.model.session.text.replace("120", total));
    let effects = typed
        .clone()
        .map(|text| update(&mut tab.model, Command::EditText(text.into())));
    for effect in effects.into_iter().flatten() {
        if let Effect::Storage(request) = effect {
            tab.answer(request);
        }
    }
    assert_eq!(texts(&browser), typed[2..]);
    assert_eq!(tab.notices(), [""; 0]);
}

#[test]
fn an_edited_preset_is_kept_and_may_then_be_replaced_without_a_question() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    tab.replace("120", "99");
    let mine = tab.model.session.text.to_string();
    assert_eq!(texts(&browser), std::slice::from_ref(&mine));
    tab.replace("99", "98 ");
    assert_eq!(
        texts(&browser),
        [tab.model.session.text.to_string()],
        "one scenario, not one for each key"
    );
    tab.send(Command::Open(Opening::Preset("O3".into())));
    assert_eq!((&*view(&tab.model).header.id, tab.notices()), ("O3", vec![]));
    assert_eq!(tab.titles(), [EDITED]);
}

#[test]
fn a_text_with_errors_is_kept_as_a_valid_one() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    tab.replace("commit\n", "comit\n");
    let mistyped = tab.model.session.text.to_string();
    assert_eq!(texts(&browser), [&*mistyped]);
    tab.send(Command::Open(Opening::Preset("O3".into())));
    assert_eq!((&*view(&tab.model).header.id, tab.notices()), ("O3", vec![]));
    assert_eq!(tab.titles(), ["Save, then publish (edited)"]);
    tab.send(Command::Open(Opening::Design(mistyped.as_str().into())));
    tab.send(Command::EditText("".into()));
    assert_eq!(texts(&browser), [mistyped], "an emptied editor wipes nothing");
}

#[test]
fn a_text_with_errors_that_no_link_holds_is_offered_after_a_reload() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    let long = format!("{}{}xx\n", tab.model.session.text, incompressible());
    tab.send(Command::EditText(long.as_str().into()));
    assert_eq!(&*tab.model.session.link, "");
    let resume = view(&Tab::open(&browser, "").model).saved.resume.clone();
    assert_eq!(resume.map(|saved| saved.text), Some(long.into()));
}

/// Comments that are too long for a link.
fn incompressible() -> String {
    let line = |number: u64| format!("-- {:x}\n", number.pow(3).wrapping_mul(0x9e37_79b9_7f4a_7c15));
    (1..1500).map(line).collect()
}

#[test]
fn a_text_that_no_link_holds_is_shared_without_one() {
    use crashpoint::app::share_menu;
    let mut model = open_at("");
    let long = format!("{}{}", model.session.text, incompressible());
    update(&mut model, Command::EditText(long.into()));
    update(&mut model, Command::Show(Some(share_menu::DIALOG)));
    while model.share_menu.is_pending() {
        update(&mut model, PageMessage::NextSlice);
    }
    assert_eq!(view(&model).share.text, "too long for a link");
    let shown = view(&model).share_menu;
    assert!(shown.note.contains("a link has at most 8000"), "{}", shown.note);
    assert_eq!((&*shown.address, &*shown.snippet), ("", ""));
    let comment = &shown.result.as_ref().expect("a comment").markdown;
    assert!(
        comment.contains("too long for a link") && !comment.contains("]("),
        "{comment}"
    );
}

#[test]
fn files_are_opened_as_people_save_them() {
    let opened = |bytes: &[u8]| SavedMessage::of_files(decode(bytes, TextKind::Scenario).map(|text| vec![text]));
    let file = |name: &str| std::fs::read(format!("{}/tests/fixtures/files/{name}", crate::ROOT));
    let browser = browser(9);
    for (names, title) in [
        (["utf16.crash", "fence.crash", "smart-quotes.crash"], Some("One row")),
        (["utf16.mmd", "block-quote.md", "no-break-spaces.mmd"], None),
    ] {
        for name in names {
            let mut tab = Tab::open(&browser, "O3");
            tab.send(opened(&file(name).expect("a fixture")));
            assert_eq!((tab.model.session.errors.len(), tab.notices()), (0, vec![]), "{name}");
            match title {
                Some(title) => assert_eq!((&*view(&tab.model).header.title, texts(&browser).len()), (title, 1)),
                None => assert_eq!(verdict(&tab.model), LOST, "{name}"),
            }
            assert!(texts(&browser).contains(&tab.model.session.text.to_string()), "{name}");
        }
    }
    let mut tab = Tab::open(&browser, "");
    tab.send(opened(b"scenario a\n-- \xcf\xf0\xe8\xe2\xe5\xf2\n"));
    assert!(
        tab.notices()[0].starts_with("Line 2 is not UTF-8"),
        "{:?}",
        tab.notices()
    );
}

#[test]
fn a_paste_into_the_editor_is_cleaned_if_that_makes_it_valid() {
    use crashpoint::app::editor::typing::pasted;
    assert_eq!(
        pasted("  scenario a\n    title en “A”\n".into()),
        "scenario a\n  title en \"A\"\n"
    );
    assert_eq!(pasted("  title en “A”\n".into()), "  title en “A”\n");
}

#[test]
fn moving_a_crash_does_not_make_a_preset_or_a_link_ones_own() {
    let browser = browser(9);
    let other = preset("O5").session.link.to_string();
    for fragment in ["", other.as_str()] {
        let mut tab = Tab::open(&browser, fragment);
        tab.send(TimelineMessage::NudgeMarker {
            marker: 0,
            later: false,
        });
        assert!(texts(&browser).is_empty());
    }
}

#[test]
fn undoing_all_edits_removes_the_kept_text() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    tab.replace("120", "99");
    tab.send(Command::Undo);
    assert!(texts(&browser).is_empty());
    tab.send(Command::Redo);
    assert_eq!(texts(&browser).len(), 1);
}

#[test]
fn a_reopened_scenario_is_changed_in_its_place() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    tab.replace("120", "99");
    let link = tab.model.session.link.to_string();
    let mut later = Tab::open(&browser, &link);
    later.send(TimelineMessage::NudgeMarker {
        marker: 0,
        later: false,
    });
    assert_eq!(texts(&browser), [later.model.session.text.to_string()]);
}

#[test]
fn the_later_of_two_tabs_gets_a_copy() {
    let browser = browser(9);
    let mut one = Tab::open(&browser, "");
    one.replace("120", "99");
    let mut other = Tab::open(&browser, &one.model.session.link);
    one.replace("99", "1");
    other.replace("99", "2");
    let both = [&one, &other].map(|tab| tab.model.session.text.to_string());
    assert_eq!(texts(&browser), both);
    assert_eq!((one.notices().len(), other.notices().len()), (0, 1));
    other.replace("shop", "store");
    assert_eq!(texts(&browser), [both[0].clone(), other.model.session.text.to_string()]);
    assert_eq!(
        other.titles(),
        [
            "Changed: the tables of shop, the tables of store, the steps of Shop, … (changed from “Save, then publish”)",
            EDITED
        ]
    );
}

#[test]
fn scenarios_are_renamed_duplicated_deleted_and_restored() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    tab.replace("120", "99");
    let key = tab.key(EDITED);
    tab.send(SavedMessage::Rename(key, " Mine ".into()));
    assert_eq!(
        view(&tab.model).header.title,
        "Mine",
        "the open one is renamed in its text"
    );
    tab.send(SavedMessage::Duplicate(key));
    assert_eq!(tab.titles(), ["Mine (copy)", "Mine"]);
    let copy = tab.key("Mine (copy)");
    tab.send(SavedMessage::Rename(copy, "Other".into()));
    assert_eq!(tab.titles(), ["Other", "Mine"]);
    tab.send(SavedMessage::Delete(key));
    assert_eq!(tab.titles(), ["Other"]);
    assert!(view(&tab.model).saved.deleted[0].title == "Mine");
    tab.send(SavedMessage::Restore(0));
    assert_eq!(tab.titles(), ["Other", "Mine"]);
    assert_eq!(view(&tab.model).saved.deleted, []);
}

#[test]
fn a_deleted_scenario_that_is_open_comes_back_only_with_an_edit() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    tab.replace("120", "99");
    let key = tab.key(EDITED);
    tab.send(SavedMessage::Delete(key));
    tab.send(Command::Show(None));
    assert!(texts(&browser).is_empty());
    tab.replace("99", "98");
    assert_eq!(texts(&browser).len(), 1);
}

#[test]
fn every_template_is_valid_in_every_language() {
    for language in Language::ALL {
        let mut model = open_at("");
        update(&mut model, Command::SetLanguage(language));
        update(&mut model, Command::Show(Some(Overlay::New)));
        let templates = view(&model).saved.templates.clone();
        assert_eq!(templates.len(), 11);
        // The first one has a title of its own, and an open menu.
        update(&mut model, SavedMessage::New(0));
        assert_eq!(view(&model).editor.diagnostics.to_vec(), []);
        for (index, template) in templates.iter().enumerate().skip(1) {
            update(&mut model, SavedMessage::New(index));
            let view = view(&model);
            assert_eq!((view.header.title.as_str(), view.overlay), (template.title, None));
            assert_eq!(view.editor.diagnostics.to_vec(), [], "{}", template.title);
            assert!(view.header.edited, "it is no preset");
        }
    }
}

#[test]
fn the_payment_template_loses_the_event_of_a_payment() {
    let mut model = open_at("");
    update(&mut model, SavedMessage::New(8));
    assert_eq!(verdict(&model), LOST);
}

#[test]
fn the_sender_of_the_web_hook_template_retries_until_it_is_answered() {
    for (language, title) in [(Language::En, "Web hook"), (Language::De, "Webhook")] {
        let mut model = open_at("");
        update(&mut model, Command::SetLanguage(language));
        update(&mut model, SavedMessage::New(9));
        assert_eq!(view(&model).header.title, title);
        assert_eq!(
            verdict(&model),
            Verdict::Broken(FindingKind::Duplicate),
            "the retry repeats the work"
        );
        let early = model
            .session
            .text
            .replace("before Handler.answer-200.1", "before Handler.commit.1");
        update(&mut model, Command::EditText(early.as_str().into()));
        assert_eq!(verdict(&model), Verdict::Healthy, "the retry makes up for a rollback");
    }
}

#[test]
fn saved_files_are_opened_again() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    tab.replace("120", "99");
    tab.send(SavedMessage::New(5));
    tab.replace("120", "99");
    let saved = |effects: Vec<Effect>| {
        let mut files = effects.into_iter().filter_map(|effect| match effect {
            Effect::SaveFile { name, text } => Some((name, text)),
            _ => None,
        });
        files.next().expect("a saved file")
    };
    let (name, one) = saved(tab.send(SavedMessage::SaveFile));
    assert_eq!(
        (name.as_str(), one.as_str()),
        ("Outbox.crash", &*tab.model.session.text)
    );
    let (_, all) = saved(tab.send(SavedMessage::SaveAll));

    let empty = self::browser(9);
    let mut other = Tab::open(&empty, "");
    other.send(SavedMessage::OpenFiles(vec![one.clone()]));
    assert_eq!(*other.model.session.text, *one);
    assert_eq!(texts(&empty), [one]);
    other.send(SavedMessage::OpenFiles(vec![all.clone()]));
    let mut titles = tab.titles();
    titles.reverse();
    assert_eq!(other.titles(), titles);
    other.send(SavedMessage::OpenFiles(vec![all]));
    assert_eq!(texts(&empty).len(), 2, "what is kept already is not added again");
    other.send(SavedMessage::OpenFiles(vec!["%PDF-1.7".into()]));
    assert!(other.notices()[0].contains("no scenario"), "{:?}", other.notices());
}

#[test]
fn the_title_of_the_tab_has_verdict_and_name() {
    let mut model = open_at("");
    assert_eq!(view(&model).title(), "Lost: Save, then publish – Crashpoint");
    update(&mut model, Command::Open(Opening::Preset("O3".into())));
    assert_eq!(
        view(&model).title(),
        "At risk: Outbox with a polling relay – Crashpoint"
    );
}

#[test]
fn an_own_scenario_can_be_added_to_a_comparison_once() {
    use crashpoint::app::comparison;
    let browser = browser(10);
    let mine = "scenario mine\n  title en \"My flow\"\nservice Shop\n  at 0s sleep 1s\n";
    browser.borrow_mut().texts.insert(1, mine.to_owned());
    let mut tab = Tab::open(&browser, "O1");
    let entry = |model: &mut Model| {
        update(model, Command::Show(Some(Overlay::Adding)));
        let groups = view(model).picker;
        let mut entries = groups.iter().flat_map(|group| &group.presets);
        entries
            .find(|entry| entry.title == "My flow")
            .expect("the own scenario")
            .clone()
    };
    update(&mut tab.model, Command::SelectTab(comparison::TAB));
    update(&mut tab.model, comparison::ComparisonMessage::RemoveDesign(1));
    let offered = entry(&mut tab.model);
    assert_eq!((offered.open, offered.opening), (false, Opening::Design(mine.into())));
    update(&mut tab.model, comparison::ComparisonMessage::AddOwn(mine.into()));
    let matrix = view(&tab.model).comparison.matrix.clone();
    assert_eq!(matrix.rows.last().map(|row| &*row.title), Some("My flow"));
    assert_eq!(&*view(&tab.model).header.id, "O1", "the open design stays");
    assert!(entry(&mut tab.model).open);
}

const MINE: &str = "scenario mine\n  title en \"My flow\"\nservice Shop\n  at 0s sleep 1s\n";
const THEIRS: &str = "scenario theirs\nservice Mail\n  at 0s sleep 2s\n";

fn tab_with_mine(browser: &RefCell<Browser>) -> Tab<'_> {
    let mut tab = Tab::open(browser, "");
    tab.send(SavedMessage::OpenFiles(vec![MINE.to_owned()]));
    tab
}

#[test]
fn a_scenario_of_another_name_that_is_pasted_over_a_kept_one_is_kept_beside_it() {
    for pasted in [
        THEIRS.to_owned(),
        THEIRS.replace("service", "servise"),
        MINE.replace("mine", "second"),
        MINE.replace("My flow", "Second flow"),
    ] {
        let browser = browser(9);
        let mut tab = tab_with_mine(&browser);
        tab.send(Command::Paste(pasted.as_str().into()));
        assert_eq!(texts(&browser), [MINE, &pasted]);

        for command in [Command::Undo, Command::Redo, Command::Undo] {
            tab.send(command);
            assert_eq!(texts(&browser), [MINE, &pasted]);
        }
        tab.replace("1s", "3s");
        assert_eq!(texts(&browser), [MINE.replace("1s", "3s"), pasted]);
    }
}

#[test]
fn a_scenario_that_is_typed_over_a_kept_one_is_kept_beside_it() {
    let browser = browser(9);
    let mut tab = tab_with_mine(&browser);
    for length in 0..=THEIRS.len() {
        tab.send(Command::EditText(THEIRS[..length].into()));
    }
    assert_eq!(texts(&browser), [MINE, THEIRS]);
}

#[test]
fn a_paste_of_the_unchanged_preset_does_not_remove_the_scenario_that_replaced_it() {
    let browser = browser(9);
    let mut tab = Tab::open(&browser, "");
    let preset = tab.model.session.text.clone();
    tab.send(Command::Paste(MINE.into()));
    tab.send(Command::Paste(preset));
    assert_eq!(texts(&browser), [MINE]);
}

#[test]
fn a_typed_name_and_a_pasted_version_of_the_same_name_make_no_copy() {
    let browser = browser(9);
    let mut tab = tab_with_mine(&browser);
    tab.send(Command::Paste(MINE.replace("Shop", "Store").replace("1s", "2s").into()));
    tab.replace("mine", "");
    tab.replace("scenario ", "scenario ours");
    tab.replace("My flow", "Our flow");
    assert_eq!(texts(&browser), [&*tab.model.session.text]);
}

#[test]
fn a_pasted_chat_answer_gives_its_scenario() {
    use crashpoint::app::editor::typing::pasted;
    for notation in ["", "sql", "mermaid", "crashpoint"] {
        let answer = format!("Here it is:\n\n```{notation}\n{THEIRS}```\n\nAny questions?\n");
        assert_eq!(pasted(answer.clone()), THEIRS);
        for beside_mine in [format!("{MINE}{answer}"), format!("{answer}{MINE}")] {
            assert_eq!(pasted(beside_mine.clone()), beside_mine, "no program is dropped");
        }

        let browser = browser(9);
        let mut tab = Tab::open(&browser, "");
        tab.send(SavedMessage::OpenFiles(vec![answer]));
        assert_eq!(&*tab.model.session.text, THEIRS, "{notation}");
    }
}

#[test]
fn nothing_is_asked_after_an_edit_that_was_taken_back() {
    for room in [0, 9] {
        for undo in [true, false] {
            let browser = browser(room);
            let mut tab = Tab::open(&browser, "");
            tab.replace("120", "99");
            match undo {
                true => _ = tab.send(Command::Undo),
                false => tab.replace("99", "120"),
            }
            tab.send(Command::Open(Opening::Preset("O3".into())));
            assert_eq!(&*view(&tab.model).header.id, "O3", "{:?}", tab.notices());
        }
    }
}

#[test]
fn a_chat_answer_with_a_diagram_and_a_scenario_opens_the_scenario() {
    let diagram = "```mermaid\nsequenceDiagram\nA->>B: hi\n```\n";
    let scenario = format!("```text\n{THEIRS}```\n");
    for answer in [
        format!("Flow:\n{diagram}Text\n{scenario}"),
        format!("Text\n{scenario}Flow:\n{diagram}"),
    ] {
        let browser = browser(9);
        let mut tab = Tab::open(&browser, "");
        tab.send(SavedMessage::OpenFiles(vec![answer]));
        assert_eq!(&*tab.model.session.text, THEIRS);
        assert_eq!(texts(&browser), [THEIRS]);
    }
}
