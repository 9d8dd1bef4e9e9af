//! A diagram is a draft until its table is confirmed: the table, the flag wherever the result goes, and the diagram in the link.

use crate::import::{DIAGRAM, pasted};
use crate::{faults, finish, open_at, update};
use crashpoint::app::core::command::{Command, Effect, Opening};
use crashpoint::app::core::kept::{KeptScenario, StorageAnswer, StorageRequest};
use crashpoint::app::core::session::Overlay;
use crashpoint::app::import::ImportMessage;
use crashpoint::app::import::table::{MeaningRowView, MeaningTableView};
use crashpoint::app::saved::SavedMessage;
use crashpoint::app::switches::SwitchesMessage;
use crashpoint::app::switches::view::TrayContent;
use crashpoint::app::{Model, share_menu, view};
use crashpoint::base::texts::Language;
use crashpoint::import::{RowId, RowState};
use std::rc::Rc;

const MAIL: &str = "\
sequenceDiagram
  participant API
  participant DB as Postgres
  participant Q as Queue
  participant W as Worker
  participant M as Mailer
  API->>DB: INSERT payment
  API->>Q: send receipt job
  Q->>W: receipt job
  W->>M: POST /mail/send
  M-->>W: 202 Accepted
  W->>Q: done
";

fn table(model: &Model) -> Rc<MeaningTableView> {
    view(model).table.expect("the table of a diagram")
}

fn open_row(model: &Model) -> Option<MeaningRowView> {
    table(model).rows.iter().find(|row| row.choices.is_some()).cloned()
}

fn row(model: &Model, label: &str) -> MeaningRowView {
    let table = table(model);
    table.rows.iter().find(|row| row.label == label).expect(label).clone()
}

fn confirm(model: &mut Model) -> Vec<Effect> {
    let row = open_row(model).expect("an open guess");
    assert_eq!(row.state, RowState::Guess);
    update(model, ImportMessage::SetRow(row.id, row.meaning))
}

pub fn copied(model: &mut Model) -> String {
    match update(model, ImportMessage::CopyDiagram).as_slice() {
        [Effect::CopyDiagram(text), ..] => text.clone(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn each_confirmation_goes_on_to_the_next_guess_and_the_last_ends_the_draft() {
    let mut model = pasted(MAIL);
    let guesses = table(&model).guesses;
    assert!(guesses > 1);
    for left in (1..=guesses).rev() {
        let shown = view(&model);
        assert_eq!(table(&model).guesses, left);
        assert!(shown.is_draft && shown.verdict.is_grey && table(&model).is_shown);
        assert!(shown.title().starts_with("Draft · "), "{}", shown.title());
        assert!(confirm(&mut model).contains(&Effect::FocusGuess));
    }
    let shown = view(&model);
    assert!(!shown.is_draft && shown.verdict.draft.is_empty() && !shown.title().contains("Draft"));
    assert!(!table(&model).is_shown, "picture and timeline take its place");
    update(&mut model, Command::Undo);
    assert!(view(&model).is_draft && table(&model).is_shown);
    assert_eq!(open_row(&model).map(|row| row.state), Some(RowState::Guess));
}

#[test]
fn a_choice_changes_the_program_and_a_slip_changes_nothing() {
    let mut model = pasted(MAIL);
    let (before, call) = (model.session.text.clone(), row(&model, "POST /mail/send").id);
    update(&mut model, ImportMessage::SetRow(call, "cal with kee".to_owned()));
    assert_eq!(model.session.text, before);
    let open = open_row(&model).expect("the row stays open");
    assert_eq!(open.id, call);
    let choices = open.choices.expect("its choices");
    assert!(!choices.refusal.is_empty());

    let keyed = choices.list.iter().find(|choice| choice.text == "call with key");
    update(&mut model, keyed.expect("a choice").message.clone());
    let now = row(&model, "POST /mail/send");
    assert_eq!((&*now.meaning, now.state), ("call with key", RowState::Confirmed));
    let has_key = |text: &str| text.contains("outside Mailer (id int unique)");
    assert!(
        !has_key(&before) && has_key(&model.session.text),
        "{}",
        model.session.text
    );
}

#[test]
fn the_row_of_a_question_has_a_verdict_for_each_answer() {
    let mut model = pasted(DIAGRAM);
    let question = view(&model).diagram.expect("a panel").questions[0].clone();
    let id = RowId::Question(question.id);
    if open_row(&model).map(|row| row.id) != Some(id) {
        update(&mut model, ImportMessage::ToggleRow(id));
    }
    let choices = open_row(&model).and_then(|row| row.choices).expect("choices").list;
    let other = choices.iter().find(|choice| !choice.is_chosen).expect("another answer");
    update(&mut model, other.message.clone());
    assert_eq!(
        Some(view(&model).verdict.verdict.slug()),
        other.outcome.as_ref().map(|(_, slug)| *slug)
    );
    assert!(question.is_guess && !view(&model).diagram.expect("a panel").questions[0].is_guess);
}

#[test]
fn the_link_has_the_diagram_and_its_answers_but_not_its_document() {
    let mut model = pasted(&format!(
        "# Receipts\n\nA secret.\n\n```mermaid\n{MAIL}```\nAnother secret.\n"
    ));
    confirm(&mut model);
    let reloaded = open_at(&model.session.link);
    assert!(!reloaded.session.text.contains("secret"));
    assert_eq!(
        (view(&reloaded).tab, &table(&reloaded).rows),
        (crashpoint::app::core::session::Tab::CLOSED, &table(&model).rows)
    );
    assert_eq!(view(&reloaded).title(), view(&model).title());
    assert!(view(&reloaded).title().contains("Receipts") && !table(&reloaded).is_edited);
}

#[test]
fn a_diagram_that_is_too_long_for_a_link_stays_behind() {
    let noise = (1..900_u64).map(|line| format!("  %% {:x}\n", line.wrapping_mul(0x9e37_79b9_7f4a_7c15)));
    let model = pasted(&format!("{MAIL}{}", noise.collect::<String>()));
    assert!(table(&model).note.contains("too long for a link"));
    let reloaded = view(&open_at(&model.session.link));
    assert!(reloaded.is_draft && reloaded.table.is_none());
}

#[test]
fn the_copied_diagram_gives_the_same_table_again() {
    let plant = "@startuml\nShop -> Postgres: save order\nShop -> Kafka: publish OrderPlaced\n@enduml\n";
    let styled = format!("%%{{init: {{'theme': 'dark'}}}}%%\n{MAIL}");
    for (diagram, comment) in [(&*styled, "%% crashpoint:"), (plant, "' crashpoint:")] {
        let mut model = pasted(diagram);
        assert!(view(&pasted(&copied(&mut model))).is_draft, "copying confirms nothing");
        update(&mut model, ImportMessage::ConfirmAll);
        let text = copied(&mut model);
        let drawn: Vec<&str> = text.lines().filter(|line| !line.contains(comment)).collect();
        assert_eq!(drawn, diagram.lines().collect::<Vec<_>>());
        let again = pasted(&text);
        assert!(!view(&again).is_draft, "{text}");
        assert_eq!(view(&again).verdict.sentence, view(&model).verdict.sentence);
    }
}

#[test]
fn everything_that_is_shared_says_draft() {
    for (language, word) in [(Language::En, "Draft"), (Language::De, "Vorläufig")] {
        let mut model = pasted("sequenceDiagram\n  Shop->>Postgres: save order\n  Shop->>Kafka: publish OrderPlaced\n");
        update(&mut model, Command::SetLanguage(language));
        update(&mut model, Command::Show(Some(share_menu::DIALOG)));
        finish(&mut model);
        let sharing = view(&model).share_menu;
        let result = sharing.result.clone().expect("a result");
        assert!(
            result.markdown.starts_with(&format!("**? {word} · ")),
            "{}",
            result.markdown
        );
        assert!(
            sharing
                .drawings
                .as_ref()
                .expect("a picture")
                .pictures
                .iter()
                .all(|picture| picture.contains(&format!(">{word} · ")))
        );
        assert!(sharing.snippet.contains(&format!("title=\"{word}: ")));
    }
}

#[test]
fn compared_answers_and_saved_scenarios_say_draft() {
    let mut model = pasted(DIAGRAM);
    let is_write = |effect: &Effect| matches!(effect, Effect::Storage(StorageRequest::Write { .. }));
    assert!(
        confirm(&mut model).iter().any(is_write),
        "the browser keeps the answers"
    );
    let question = view(&model).diagram.expect("a panel").questions[0].id;
    update(&mut model, ImportMessage::Compare(question));
    let columns = view(&model).comparison.columns.clone();
    assert!(
        columns.len() > 1
            && columns
                .iter()
                .all(|column| column.is_draft && column.title.starts_with("Draft: "))
    );

    let (text, mut later) = (model.session.text.clone(), open_at(""));
    let kept = KeptScenario {
        key: 1,
        text: text.clone(),
        unrepaired: None,
    };
    update(&mut later, SavedMessage::Answer(StorageAnswer::Listed(vec![kept])));
    update(&mut later, Command::Show(Some(Overlay::Picker)));
    assert!(view(&later).saved.scenarios[0].is_draft);
    update(&mut later, Command::Open(Opening::Design(text)));
    assert_eq!(table(&later).rows, table(&model).rows);
}

#[test]
fn a_part_that_cannot_be_modelled_is_named_after_all_confirmations() {
    let mut model = pasted(
        "sequenceDiagram\n  title Two-phase commit\n  participant C as Coordinator\n  participant A as orders DB\n  participant B as stock DB\n  \
         C->>A: insert order\n  C->>B: update stock\n  C->>A: PREPARE TRANSACTION\n  C->>B: PREPARE TRANSACTION\n  C->>A: COMMIT PREPARED\n  \
         C->>B: COMMIT PREPARED\n",
    );
    update(&mut model, ImportMessage::ConfirmAll);
    let shown = view(&model);
    assert!(shown.is_draft && shown.verdict.is_grey);
    assert!(
        shown.verdict.draft.to_lowercase().contains("two-phase commit"),
        "{}",
        shown.verdict.draft
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn switches_keep_the_draft_and_confirmations_keep_the_switches() {
    let mut model = pasted(DIAGRAM);
    finish(&mut model);
    let (rows, entries) = (
        table(&model).rows.clone(),
        view(&model).switches.row.clone().expect("a row").entries.clone(),
    );
    assert!(entries.len() > 3);
    for entry in entries {
        let mut model = model.clone();
        let before = model.session.text.clone();
        update(&mut model, SwitchesMessage::Toggle(entry.key.clone()));
        let message = match &view(&model).switches.tray.as_ref().expect("a tray").content {
            TrayContent::Choices(choices) => {
                let other = choices.iter().find(|choice| !choice.is_current);
                SwitchesMessage::Take(other.expect("a choice").name.clone())
            }
            TrayContent::Slider(_) => SwitchesMessage::SetValue(i64::MAX),
        };
        update(&mut model, message);
        assert_ne!(model.session.text, before, "{}", entry.key);
        assert!(view(&model).is_draft && table(&model).is_edited, "{}", entry.key);
        let is_drawn = |row: &MeaningRowView| !matches!(row.id, RowId::Question(_) | RowId::Promise(_));
        let drawn: Vec<MeaningRowView> = rows.iter().filter(|row| is_drawn(row)).cloned().collect();
        assert_eq!(table(&model).rows, drawn, "{}", entry.key);

        let code = |model: &Model| -> String {
            model
                .session
                .text
                .lines()
                .filter(|line| !line.starts_with("--"))
                .collect()
        };
        let switched = code(&model);
        update(&mut model, ImportMessage::ConfirmAll);
        assert_eq!(
            (code(&model), view(&model).is_draft),
            (switched, false),
            "{}",
            entry.key
        );
    }
}

#[test]
fn a_confirmation_leaves_the_crash_where_the_reader_has_put_it() {
    let mut model = pasted(MAIL);
    let crash = faults(&model).remove(0);
    let moved = model
        .session
        .text
        .replace(&crash, "crash after API.nothing.1 restart 9s");
    update(&mut model, Command::Edit(moved.into()));
    confirm(&mut model);
    assert_eq!(faults(&model), ["crash after API.nothing.1 restart 9s"]);
}
