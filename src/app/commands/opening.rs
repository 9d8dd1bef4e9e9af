//! Opens links, presets, lessons and comparisons.

use super::{execute, execute_all, send};
use crate::app::core::carried;
use crate::app::core::command::{Command, Effect, Opening};
use crate::app::core::design_controls::DesignControls;
use crate::app::core::design_text::{same_design, scenario_id};
use crate::app::core::play_head::PlayHead;
use crate::app::core::presets;
use crate::app::core::revision::Revision;
use crate::app::core::session::{AddressChange, NoticeKind, Session, Tab};
use crate::app::switches::{MenuMessage, SwitchesMessage};
use crate::app::{Model, comparison, editor, fault_search, import, lesson};
use crate::catalog::scenarios;
use crate::export::link;
use crate::export::link::learning::{self, LearningLink};
use crate::model::program::part::Part;
use std::rc::Rc;

pub(super) fn open_link(model: &mut Model, fragment: &str, effects: &mut Vec<Effect>) {
    let session = &mut model.session;
    // Back leaves the list of lessons.
    session.overlay.take_if(|overlay| *overlay == lesson::DIALOG);
    let learning = learning::read(fragment);
    let is_learning = learning.is_some();
    let commands = match learning {
        Some(Ok(LearningLink::Overview)) => vec![Command::Show(Some(lesson::DIALOG))],
        Some(Ok(LearningLink::Lesson(step))) => vec![Command::Open(Opening::Lesson(step))],
        Some(Err(error)) => vec![Command::Notify(NoticeKind::BrokenLink(error))],
        Some(Ok(LearningLink::Prediction)) | None => {
            let (opening, changed) = session.read_link(fragment);
            let opening = opening.map(|opening| match opening {
                Opening::Link(shared) if is_learning => Opening::Prediction(shared),
                other => other,
            });
            let mut commands = Vec::from_iter(opening.map(Command::Open));
            let earlier = link::earlier_presets(fragment);
            if !commands.is_empty() && !earlier.is_empty() {
                commands.push(Command::Notify(NoticeKind::EarlierPresets(earlier)));
            }
            if !changed.is_empty() {
                commands.push(Command::Notify(NoticeKind::PresetChanged(changed)));
            }
            commands
        }
    };
    execute_all(model, commands, effects);
    if is_learning {
        // The browser has made the entry in its history.
        model.session.address = Some(AddressChange::Replace);
    }
}

pub(super) fn open_permitted(model: &mut Model, opening: Opening, effects: &mut Vec<Effect>) {
    let session = &model.session;
    let (document, was_own) = (session.document, is_own(session));
    let is_step = matches!(opening, Opening::Lesson(_));
    let is_building = matches!(opening, Opening::Building(_));
    let is_link = matches!(
        opening,
        Opening::Link(_) | Opening::Prediction(_) | Opening::Comparison(_)
    );
    let predicts = match &opening {
        Opening::Prediction(_) => true,
        Opening::Preset(id) => model.lesson.is_predicting(session) && scenarios::find(id).is_some(),
        _ => false,
    };
    open_now(model, opening, effects);
    if model.session.document != document {
        follow_opening(&mut model.session, was_own, is_link);
        execute(model, Command::CloseGreeting, effects);
    } else if !is_step && model.lesson.leave(&model.session) {
        // The scenario of the open step was asked for, without the step.
        model.session.address.get_or_insert(AddressChange::Push);
    }
    if is_building {
        // The picture is the editor of this system. A lesson that was open has given up its controls.
        (model.session.tab, model.session.design_controls) = (Tab::CLOSED, DesignControls::ALL);
    }
    if is_building && model.session.is_beginning_of_system() {
        let first = Part::Service(0).key(model.session.loaded.program());
        send(model, SwitchesMessage::Menu(MenuMessage::Open(first)).into(), effects);
    }
    if predicts {
        send(model, lesson::LessonMessage::Predict.into(), effects);
    }
}

fn open_now(model: &mut Model, opening: Opening, effects: &mut Vec<Effect>) {
    let session = &mut model.session;
    match opening {
        Opening::Preset(id) => model.session.open(presets::text(&id).unwrap_or_default().into()),
        Opening::Design(text) | Opening::Building(text) => model.session.open(text),
        Opening::Lesson(step) => {
            let commands = lesson::open(&mut model.lesson, &step, session);
            execute_all(model, commands, effects);
        }
        Opening::Link(shared) | Opening::Prediction(shared) => {
            // A link shows the run.
            (session.tab, session.overlay) = (Tab::CLOSED, None);
            session.open_shared(&shared.text, shared.view.play_head.map(PlayHead::After));
            session.select(shared.view.fault.map(|fault| fault as usize));
            session.follow_linked_item(shared.view.item.map(|item| item as usize));
        }
        Opening::Comparison(compared) => {
            if let Some(text) = compared.texts.get(compared.open) {
                session.overlay = None;
                session.tab = comparison::TAB;
                session.open_shared(link::unmarked(text), Some(compared.head));
                let before = compared
                    .texts
                    .iter()
                    .find_map(|text| text.strip_suffix(link::BEFORE_MARK));
                if let Some(before) = before.filter(|before| !same_design(before, &session.text)) {
                    let (before, after) = (before.into(), session.text.clone());
                    session.revision = Some(Rc::new(Revision { before, after }));
                }
                model.comparison = comparison::ComparisonState::linked(&compared);
            }
        }
    }
}

/// The open text is the reader's to write: an exercise, or anything but a preset with moved markers.
fn is_own(session: &Session) -> bool {
    scenarios::find(scenario_id(&session.text)).is_none_or(|preset| !same_design(preset.text, &session.text))
}

/// The program opens by itself for the reader's own text, and makes room again for the preset after it. A link opens it only
/// if there is no run to show.
fn follow_opening(session: &mut Session, was_own: bool, is_link: bool) {
    session.is_program_unread = is_own(session);
    match session.tab {
        _ if is_link && !session.is_outdated() => {}
        Tab::CLOSED | import::TAB if carried::has_diagram(&session.text) => session.tab = import::TAB,
        Tab::CLOSED | import::TAB | fault_search::TAB if is_own(session) => session.tab = editor::TAB,
        editor::TAB | import::TAB if was_own && !is_own(session) => session.tab = Tab::CLOSED,
        _ => {}
    }
}
