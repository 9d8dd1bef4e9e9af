//! Import of diagrams, logs and scripts: what was pasted becomes the open scenario, its questions are answered by a click.

use crate::{open_at, update, verdict};
use crashpoint::app::core::command::{Command, Effect, Opening};
use crashpoint::app::core::session::Overlay;
use crashpoint::app::import::view::DiagramPanel;
use crashpoint::app::import::{ImportMessage, TAB};
use crashpoint::app::saved::SavedMessage;
use crashpoint::app::{Model, comparison, view};
use crashpoint::base::texts::Language;
use std::rc::Rc;

pub const DIAGRAM: &str = "\
sequenceDiagram
  participant Shop
  participant DB as shop DB
  participant Relay
  participant Events as events queue
  participant Warehouse
  Shop->>DB: BEGIN
  Shop->>DB: insert order
  Shop->>DB: insert outbox row
  Shop->>DB: COMMIT
  loop every 10 s
    Relay->>DB: read unsent outbox rows
    Relay->>Events: publish OrderPlaced
  end
  Events->>Warehouse: OrderPlaced
  Warehouse->>Warehouse: create parcel
";

const LOG: &str = "\
2026-01-01 10:00:00 UTC [11] LOG:  statement: BEGIN
2026-01-01 10:00:00 UTC [11] LOG:  statement: INSERT INTO orders (id, name) VALUES (77, 'Anna')
2026-01-01 10:00:00 UTC [11] LOG:  statement: COMMIT
";

/// Pastes a text on the page, outside of a text field.
fn paste(model: &mut Model, text: &str) {
    update(model, SavedMessage::OpenFiles(vec![text.into()]));
}

pub fn pasted(text: &str) -> Model {
    let mut model = open_at("");
    paste(&mut model, text);
    model
}

fn panel(model: &Model) -> Rc<DiagramPanel> {
    view(model).diagram.expect("the panel of an imported diagram")
}

fn notices(model: &Model) -> Vec<String> {
    let notices = view(model).notices;
    notices.iter().map(|notice| notice.text.clone()).collect()
}

/// Index of the chosen answer of each question.
fn chosen(model: &Model) -> Vec<usize> {
    let panel = panel(model);
    let chosen = panel.questions.iter().map(|question| {
        let mut answers = question.answers.iter();
        answers.position(|answer| answer.is_chosen).expect("an answer")
    });
    chosen.collect()
}

/// Clicks an answer, both by their index.
fn answer(model: &mut Model, question: usize, answer: usize) {
    let panel = panel(model);
    let question = &panel.questions[question];
    update(model, ImportMessage::Answer(question.id, question.answers[answer].kind));
}

#[test]
fn a_pasted_diagram_becomes_the_open_scenario_and_undo_returns() {
    let mut model = open_at("");
    let before = model.session.text.clone();
    let effects = update(&mut model, SavedMessage::OpenFiles(vec![DIAGRAM.into()]));
    assert!(
        effects.iter().any(|effect| matches!(effect, Effect::PushFragment(_))),
        "Back returns, too"
    );
    assert_eq!((view(&model).tab, notices(&model)), (TAB, vec![]));
    assert!(!verdict(&model).is_healthy(), "it opens with the crash that breaks it");
    let panel = panel(&model);
    assert_eq!(panel.source, "Mermaid, all 16 lines understood");
    assert_eq!(
        (panel.lines[6].number, &*panel.lines[6].text),
        (7, "  Shop->>DB: BEGIN")
    );
    update(&mut model, Command::Undo);
    assert_eq!(model.session.text, before);
    assert!(view(&model).diagram.is_none());
    assert_ne!(view(&model).tab, TAB);
    update(&mut model, Command::Redo);
    assert_eq!(view(&model).tab, TAB);
}

#[test]
fn an_answer_changes_the_program_to_the_verdict_beside_it() {
    let mut model = pasted(DIAGRAM);
    for question in 0..panel(&model).questions.len() {
        for index in 0..panel(&model).questions[question].answers.len() {
            let before = (model.session.text.clone(), chosen(&model));
            let wanted = panel(&model).questions[question].answers[index].clone();
            if wanted.is_chosen {
                continue;
            }
            answer(&mut model, question, index);
            assert_eq!(verdict(&model).slug(), wanted.slug, "{}", wanted.text);
            let panel = panel(&model);
            let mut now = panel.questions.iter().flat_map(|own| &own.answers);
            assert!(
                now.any(|own| own.kind == wanted.kind && own.is_chosen),
                "{}",
                wanted.text
            );
            update(&mut model, Command::Undo);
            assert_eq!((model.session.text.clone(), chosen(&model)), before, "one step to undo");
        }
    }
}

#[test]
fn the_changed_lines_are_marked_with_their_question() {
    let mut model = pasted(DIAGRAM);
    let marked = |model: &Model, is_new: bool| -> Vec<String> {
        let program = view(model).editor;
        let lines = program.lines.iter();
        let marked = lines.filter(|line| line.mark.as_ref().is_some_and(|mark| !is_new || mark.is_new));
        marked
            .map(|line| {
                line.pieces
                    .iter()
                    .map(|piece| &*piece.text)
                    .collect::<String>()
                    .trim()
                    .to_owned()
            })
            .collect()
    };
    assert!(!marked(&model, false).is_empty());
    assert!(marked(&model, true).is_empty());
    answer(&mut model, 0, 1);
    assert!(!marked(&model, true).is_empty(), "{}", model.session.text);
}

#[test]
fn questions_keep_their_place() {
    let mut model = pasted(DIAGRAM);
    let asked = |model: &Model| -> Vec<String> { panel(model).questions.iter().map(|own| own.text.clone()).collect() };
    let before = asked(&model);
    assert!(before.len() > 1);
    for (question, text) in before.iter().enumerate() {
        answer(&mut model, question, 1);
        assert_eq!(asked(&model)[question], *text);
    }
}

#[test]
fn an_edit_by_hand_is_replaced_only_with_a_word() {
    let mut model = pasted(DIAGRAM);
    let question = panel(&model).questions[0].clone();
    let edited: Rc<str> = model.session.text.replace("every 10s", "every 7s").into();
    update(&mut model, Command::EditText(edited.clone()));
    update(&mut model, Command::EditDone);
    assert!(panel(&model).is_edited && panel(&model).questions.is_empty());
    update(&mut model, ImportMessage::Answer(question.id, question.answers[1].kind));
    assert!(!panel(&model).is_edited);
    update(&mut model, Command::Undo);
    assert_eq!(model.session.text, edited);
}

#[test]
fn the_answers_of_a_question_are_compared_as_designs() {
    let mut model = pasted(DIAGRAM);
    let question = panel(&model).questions[0].clone();
    let text = model.session.text.clone();
    update(&mut model, ImportMessage::Compare(question.id));
    let columns = view(&model).comparison.columns.clone();
    assert_eq!(
        (view(&model).tab, columns.len()),
        (comparison::TAB, question.answers.len())
    );
    assert!(
        columns[1].title.contains(question.answers[1].text),
        "{}",
        columns[1].title
    );
    assert_eq!(model.session.text, text);
    assert!(view(&model).diagram.is_some(), "its questions are still there");
}

#[test]
fn a_document_with_several_diagrams_lets_one_choose() {
    let second = DIAGRAM
        .replace("Shop", "Store")
        .replace("sequenceDiagram", "sequenceDiagram\n  title Second");
    let document = format!("# Plan\n```mermaid\n{DIAGRAM}```\nscenario one of two\n```mermaid\n{second}```\n");
    let mut model = pasted(&document);
    assert_eq!(view(&model).overlay, Some(Overlay::New));
    let choices = view(&model).import.choices.clone();
    let titles: Vec<&str> = choices.iter().map(|choice| &*choice.title).collect();
    assert_eq!(titles, ["Plan", "Second"]);
    assert!(choices[1].lines.starts_with("Store->>DB: BEGIN"));
    update(&mut model, ImportMessage::Import(1));
    assert_eq!((view(&model).overlay, panel(&model).lines[0].number), (None, 22));
    assert!(model.session.text.contains("service Store"));
}

#[test]
fn a_diagram_that_is_pasted_into_the_field_opens_at_once() {
    for (is_pasted, overlay) in [(true, None), (false, Some(Overlay::New))] {
        let mut model = open_at("");
        update(&mut model, Command::Show(Some(Overlay::New)));
        let text = DIAGRAM.into();
        update(&mut model, ImportMessage::SetDraft { text, is_pasted });
        assert_eq!(view(&model).overlay, overlay);
        assert_eq!(view(&model).import.can_import, !is_pasted);
    }
}

#[test]
fn the_example_has_questions() {
    let mut model = open_at("");
    update(&mut model, ImportMessage::ImportExample);
    let panel = panel(&model);
    assert!(panel.source.starts_with("Mermaid, all"));
    assert!(panel.questions.len() > 1);
}

#[test]
fn a_text_without_a_diagram_gets_a_message() {
    let mut model = pasted("Hello, how are you?");
    assert!(
        notices(&model)[0].contains("nothing to make one of"),
        "{:?}",
        notices(&model)
    );
    assert!(view(&model).diagram.is_none());
    update(&mut model, Command::Show(Some(Overlay::New)));
    assert_eq!(view(&model).import.message, "");
    paste(&mut model, "still nothing");
    assert!(view(&model).import.message.contains("no sequence diagram"));
}

#[test]
fn a_diagram_that_stores_nothing_says_so() {
    let model = pasted("sequenceDiagram\n  User->>Portal: open page\n  Portal-->>User: page\n");
    let panel = panel(&model);
    assert!(panel.title.contains("a crash loses nothing"), "{}", panel.title);
    assert_eq!(panel.lines.len(), 3);
}

#[test]
fn unreadable_lines_are_marked_with_their_reason() {
    let panel = panel(&pasted(
        &DIAGRAM.replace("  loop every 10 s\n", "  ???\n  loop every 10 s\n"),
    ));
    assert_eq!(panel.source, "Mermaid, 16 of 17 lines understood");
    let reason = panel.lines[10].unread.expect("a reason");
    assert!(reason.text(Language::En).contains("no arrow"));
}

#[test]
fn a_log_keeps_its_values_only_on_request() {
    let mut model = pasted(LOG);
    assert!(!model.session.text.contains("Anna"), "{}", model.session.text);
    assert_eq!(panel(&model).keeps_values, Some(false));
    update(&mut model, ImportMessage::KeepValues(true));
    assert!(model.session.text.contains("Anna"), "{}", model.session.text);
    update(&mut model, Command::Undo);
    assert!(!model.session.text.contains("Anna"));
}

#[test]
fn a_script_of_tables_becomes_a_database() {
    let model = pasted("CREATE TABLE orders (id bigint PRIMARY KEY, note text);");
    assert!(model.session.text.contains("table orders"), "{}", model.session.text);
    assert_eq!(panel(&model).source, "`create table` script");
}

#[test]
fn closing_the_diagram_leaves_the_scenario() {
    let mut model = pasted(DIAGRAM);
    let text = model.session.text.clone();
    update(&mut model, ImportMessage::Close);
    assert!(view(&model).diagram.is_none());
    assert!(text.starts_with(&*model.session.text) && !model.session.text.contains("sequenceDiagram"));
    assert!(view(&model).is_draft, "closing confirms nothing");
    assert!(view(&model).editor.lines.iter().all(|line| line.mark.is_none()));
}

#[test]
fn a_typed_program_is_replaced_only_after_a_question() {
    let mut model = open_at("");
    let typed: Rc<str> = format!("{}\n-- mine\n", model.session.text).into();
    update(&mut model, Command::EditText(typed.clone()));
    paste(&mut model, DIAGRAM);
    assert_eq!(model.session.text, typed);
    let notice = view(&model).notices[0].id;
    update(&mut model, Command::ConfirmReplace(notice));
    assert_eq!((view(&model).tab, panel(&model).lines.len()), (TAB, 16));
}

#[test]
fn a_scenario_is_opened_as_it_is() {
    let text = crashpoint::catalog::scenarios::find("O3").expect("a preset").text;
    let model = pasted(text);
    assert_eq!(&*model.session.text, text);
    assert!(view(&model).diagram.is_none());
    let mut model = pasted(DIAGRAM);
    update(&mut model, Command::Open(Opening::Preset("O3".into())));
    assert!(view(&model).diagram.is_none());
}

#[test]
fn a_chat_answer_that_is_pasted_into_the_dialog_opens_its_scenario() {
    let scenario = "scenario answer\nservice Shop\n  at 0s sleep 1s\n";
    let mut model = open_at("");
    let text = format!("Sure!\n\n```sql\n{scenario}```\nHope that helps.\n").into();
    update(&mut model, ImportMessage::SetDraft { text, is_pasted: true });
    assert_eq!(model.session.text.trim(), scenario.trim());
}
