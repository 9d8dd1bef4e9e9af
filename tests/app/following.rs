//! The page under `crashpoint open FILE`.

use crate::{LOST, address, faults, open_at, update, verdict};
use crashpoint::app::core::command::{Command, Effect, Opening};
use crashpoint::app::core::kept::StorageRequest;
use crashpoint::app::core::play_head::PlayHead;
use crashpoint::app::core::session::Tab;
use crashpoint::app::following::{FileContent, FollowingMessage};
use crashpoint::app::import::ImportMessage;
use crashpoint::app::{Model, view};
use crashpoint::judge::verdict::Verdict;

const CRASH: &str = "crash after Shop.commit.1 restart 5s";
const MOVED: &str = "crash after Shop.begin.1 restart 5s";
const FILE: &str = "scenario mine
database shop
  table orders (id int primary key, total int not null)
broker rabbit
  queue events
service Shop on shop
  at 0s
    begin
    insert into orders (id, total) values (7, 120)
    commit
    publish events (id = 7)

crash after Shop.commit.1 restart 5s

promise one rabbit.events for each shop.orders matching effect.id = cause.id
";
const DIAGRAM: &str = include_str!("../../src/app/import/example.mmd");

fn report(model: &mut Model, content: FileContent) -> Vec<Effect> {
    let name = "my.crash".into();
    update(model, FollowingMessage { name, content })
}

fn save(model: &mut Model, text: &str) -> Vec<Effect> {
    report(model, FileContent::Scenario(text.into()))
}

fn following(text: &str) -> Model {
    let mut model = open_at("");
    save(&mut model, text);
    model
}

/// The page with the file, a moved crash and the play head after two events.
fn dragged() -> (Model, String) {
    let mut model = following(FILE);
    update(&mut model, Command::Edit(FILE.replace(CRASH, MOVED).into()));
    let link = address(&update(&mut model, Command::MovePlayHead(PlayHead::After(2))));
    (model, link)
}

fn notices(model: &Model) -> Vec<String> {
    view(model).notices.iter().map(|notice| notice.text.clone()).collect()
}

#[test]
fn the_page_begins_with_the_file() {
    let mut model = following(FILE);
    assert_eq!((&*model.session.text, verdict(&model)), (FILE, LOST));
    assert!(!view(&model).is_welcoming);
    assert!(notices(&model)[0].starts_with("Each save of my.crash appears here."));
    update(&mut model, Command::Undo);
    assert_eq!(&*model.session.text, FILE);
}

#[test]
fn a_save_keeps_the_moved_crash_and_the_play_head() {
    let (mut model, _) = dragged();
    for total in ["121", "122"] {
        let saved = FILE.replace("120", total);
        save(&mut model, &saved);
        assert_eq!(*model.session.text, saved.replace(CRASH, MOVED));
        assert_eq!(model.session.head_in_run(), PlayHead::After(2));
        assert_eq!(verdict(&model), Verdict::Healthy);
    }
}

#[test]
fn a_file_that_is_cut_at_any_place_loses_neither_crash_nor_play_head() {
    let (mut model, _) = dragged();
    for end in 0..FILE.len() {
        save(&mut model, &FILE[..end]);
    }
    save(&mut model, FILE);
    assert_eq!(faults(&model), [MOVED]);
    assert_eq!(model.session.head_in_run(), PlayHead::After(2));
    assert_eq!(notices(&model).len(), 1);
}

#[test]
fn errors_are_shown_beside_the_last_good_run() {
    let (mut model, _) = dragged();
    let broken = FILE.replace("    commit", "    comit");
    save(&mut model, &broken);
    assert_eq!(*model.session.text, broken);
    assert!(!view(&model).editor.diagnostics.is_empty());
    assert_eq!(*model.session.loaded.text, FILE.replace(CRASH, MOVED));
}

#[test]
fn the_program_opens_only_for_errors() {
    let mut model = following(FILE);
    assert_eq!(model.session.tab, Tab::CLOSED);
    save(&mut model, &FILE.replace("    commit", "    comit"));
    assert_eq!(model.session.tab, crashpoint::app::editor::TAB);
}

#[test]
fn a_file_that_begins_with_errors_keeps_its_own_crash() {
    let mut model = following(&FILE.replace("    commit", "    comit"));
    assert!(model.session.has_never_run());
    save(&mut model, FILE);
    assert_eq!(&*model.session.text, FILE);
}

#[test]
fn a_fault_line_that_is_edited_in_the_file_replaces_the_moved_one() {
    let (mut model, _) = dragged();
    let other = "crash after Shop.publish-events.1 restart 5s";
    save(&mut model, &FILE.replace(CRASH, other));
    assert_eq!(faults(&model), [other]);
    save(&mut model, FILE);
    assert_eq!(faults(&model), [CRASH]);
}

#[test]
fn a_moved_crash_whose_service_is_gone_stays_and_is_not_hit() {
    let plain = FILE.replace(CRASH, "");
    let mut model = following(&plain);
    update(&mut model, Command::Edit(FILE.into()));
    let renamed = plain.replace("service Shop", "service Store");
    save(&mut model, &renamed);
    assert_eq!(
        (faults(&model), verdict(&model)),
        (vec![CRASH.to_owned()], Verdict::NotHit)
    );
}

#[test]
fn a_save_waits_for_the_end_of_a_drag() {
    let mut model = following(FILE);
    update(&mut model, Command::StartPreview);
    save(&mut model, &FILE.replace("120", "121"));
    assert_eq!(&*model.session.text, FILE);
    update(&mut model, Command::EndPreview { keep: false });
    assert!(model.session.text.contains("121"));
}

#[test]
fn versions_of_the_file_are_not_stored_in_the_browser() {
    let writes = |effects: &[Effect]| {
        let is_write = |effect: &&Effect| matches!(effect, Effect::Storage(StorageRequest::Write { .. }));
        effects.iter().filter(is_write).count()
    };
    let mut model = following(FILE);
    assert_eq!(writes(&save(&mut model, &FILE.replace("120", "121"))), 0);
    let typed = FILE.replace("120", "5");
    assert_eq!(writes(&update(&mut model, Command::EditText(typed.as_str().into()))), 1);
    assert_eq!(writes(&save(&mut model, FILE)), 0);
    update(&mut model, Command::Undo);
    assert_eq!(*model.session.text, typed);
}

#[test]
fn a_reloaded_page_keeps_the_crash_unless_the_file_has_changed() {
    let (_, link) = dragged();
    let mut model = open_at(&link);
    save(&mut model, FILE);
    save(&mut model, &FILE.replace("120", "121"));
    assert_eq!(faults(&model), [MOVED]);
    let mut model = open_at(&link);
    save(&mut model, &FILE.replace("120", "121"));
    assert_eq!(*model.session.text, FILE.replace("120", "121"));
}

#[test]
fn a_save_returns_from_another_scenario_to_the_file() {
    let mut model = following(FILE);
    update(&mut model, Command::Open(Opening::Preset("O5".into())));
    let saved = FILE.replace("120", "121");
    save(&mut model, &saved);
    assert_eq!(*model.session.text, saved);
}

#[test]
fn a_deleted_file_has_a_notice_until_it_is_back() {
    let (mut model, _) = dragged();
    report(&mut model, FileContent::Missing);
    assert!(notices(&model)[1].starts_with("my.crash was deleted or moved."));
    save(&mut model, FILE);
    assert_eq!((notices(&model).len(), faults(&model)), (1, vec![MOVED.to_owned()]));
}

#[test]
fn a_saved_diagram_keeps_its_answers() {
    let mut model = open_at("");
    report(&mut model, FileContent::Import(DIAGRAM.into()));
    let question = model.import.open().and_then(|import| import.questions().next());
    let question = question.expect("the example has a question").clone();
    let other = question.answers[(question.chosen + 1) % question.answers.len()].0;
    update(&mut model, ImportMessage::Answer(question.id, other));
    let (answered, document) = (model.session.text.clone(), model.session.document);

    report(&mut model, FileContent::Import("sequenceDi".into()));
    assert_eq!((&model.session.text, notices(&model).len()), (&answered, 2));
    let commented = format!("{DIAGRAM}%% saved again\n");
    report(&mut model, FileContent::Import(commented.as_str().into()));
    let import = model.import.open().expect("the import stays open");
    assert!(model.session.text.contains("%% saved again") && !import.is_edited);
    let now = import
        .questions()
        .find(|own| own.id == question.id)
        .expect("the question");
    assert_eq!(now.answers[now.chosen].0, other);
    assert_eq!((model.session.document, notices(&model).len()), (document, 1));
}

#[test]
fn a_reloaded_page_keeps_the_answers_to_its_diagram() {
    let document =
        format!("# One\n```mermaid\nsequenceDiagram\n  A->>B: hello\n```\n# Two\n```mermaid\n{DIAGRAM}```\n");
    let mut model = open_at("");
    report(&mut model, FileContent::Import(document.as_str().into()));
    update(&mut model, ImportMessage::Import(1));
    assert!(view(&model).is_draft);
    update(&mut model, ImportMessage::ConfirmAll);

    let mut reloaded = open_at(&model.session.link);
    report(&mut reloaded, FileContent::Import(document.as_str().into()));
    assert_eq!(reloaded.session.text, model.session.text);
    let saved = document.replace("every 10 s", "every 10 s, always");
    report(&mut reloaded, FileContent::Import(saved.into()));
    assert!(reloaded.session.text.contains("always") && reloaded.session.text.contains("%% crashpoint:"));
    assert_eq!(reloaded.session.overlay, None);
}
