//! Hands a message to its feature, and carries out the commands that the feature returns.

mod opening;

use super::{
    Model, PageMessage, comparison, data, editor, fault_search, import, jobs, lesson, playback, result, saved,
    share_menu, switches, timeline,
};
use crate::app::core::command::{Command, Effect, Preference};
use crate::app::core::session::{AddressChange, Greeting, NoticeKind, Overlay};
use crate::base::texts;
use opening::{open_link, open_permitted};

pub(super) fn send(model: &mut Model, message: PageMessage, effects: &mut Vec<Effect>) {
    let session = &model.session;
    let commands = match message {
        PageMessage::Command(command) => vec![command],
        PageMessage::Timeline(message) if session.cover.hides_run() && !message.is_looking() => Vec::new(),
        PageMessage::Timeline(message) => timeline::update(&mut model.timeline, message, session),
        PageMessage::Playback(message) => playback::update(message, session),
        PageMessage::Result(message) => result::update(&mut model.result, message, session),
        PageMessage::Switches(message) => switches::update(&mut model.switches, message, session),
        PageMessage::Data(message) => data::update(&message, session),
        PageMessage::Comparison(message) => comparison::update(&mut model.comparison, message, session),
        PageMessage::FaultSearch(message) => fault_search::update(&mut model.fault_search, message, session),
        PageMessage::Lesson(message) => lesson::update(&mut model.lesson, message, session),
        PageMessage::Saved(message) => saved::update(&mut model.saved, message, session),
        PageMessage::Import(message) => import::update(&mut model.import, message, session),
        PageMessage::ShareMenu(message) => share_menu::update(&mut model.share_menu, message, session),
        PageMessage::Following(message) => model.following.receive(message),
        PageMessage::NextSlice => jobs::advance(model),
        PageMessage::Pause => Vec::new(),
    };
    execute_all(model, commands, effects);
}

pub(super) fn execute_all(model: &mut Model, commands: Vec<Command>, effects: &mut Vec<Effect>) {
    for command in commands {
        execute(model, command, effects);
    }
}

fn execute(model: &mut Model, command: Command, effects: &mut Vec<Effect>) {
    let session = &mut model.session;
    let is_playing = matches!(command, Command::Play(_));
    match command {
        _ if session.cover.hides_run() && command.is_edit() => {}
        Command::Open(opening) => {
            if session.may_open(&opening) {
                open_permitted(model, opening, effects);
            }
        }
        Command::OpenStep { text, replaces } => session.open_step(text, replaces),
        Command::ShowRun { text, head } => session.show_run(text, head),
        Command::OpenLink(fragment) => open_link(model, &fragment, effects),
        Command::ConfirmReplace(notice) => {
            let opening = session.confirm(notice).map(Command::Open);
            execute_all(model, opening.into_iter().collect(), effects);
        }
        Command::Import(text) => send(model, import::ImportMessage::Receive(text).into(), effects),
        Command::ImportAll(texts) => send(model, import::ImportMessage::ReceiveAll(texts).into(), effects),
        Command::OpenPasted(text) => send(
            model,
            saved::SavedMessage::OpenFiles(vec![text.to_string()]).into(),
            effects,
        ),
        Command::ImportAgain(text) => send(model, import::ImportMessage::Reread(text).into(), effects),
        Command::Reload(reload) => {
            model.saved.restart(session.document);
            session.reload(reload);
        }
        Command::Edit(text) => session.edit(text),
        Command::MoveFault(text) => {
            session.show_run(text, None);
            session.unannounced = true;
        }
        Command::Look { run, source } => {
            model.saved.note_look(session.document, run.clone(), &source);
            session.edit(run);
        }
        Command::Adjust(text) => session.adjust(text),
        Command::Revise(offer) => session.revise(&offer),
        Command::Type(text) | Command::EditText(text) => session.edit_typed(text),
        Command::Paste(text) => {
            model.saved.note_paste(text.clone());
            session.history.end_typing();
            session.edit_typed(text);
        }
        Command::EditDone => session.history.end_typing(),
        Command::Undo => session.undo(),
        Command::Redo => session.redo(),
        Command::StartPreview => session.start_preview(),
        Command::Preview(loaded) => session.preview(loaded),
        Command::EndPreview { keep } => session.end_preview(keep),
        Command::Select(marker) => {
            session.select(marker);
            model.timeline.follow_selection();
        }
        Command::SelectFault { fault, focus } => {
            let marker = session.loaded.faults.iter().rposition(|line| line.fault == fault);
            execute(model, Command::Select(marker), effects);
            effects.extend(marker.filter(|_| focus).map(Effect::FocusMarker));
        }
        Command::Gutter { line } => {
            let commands = timeline::click_gutter(&model.timeline, session, line);
            execute_all(model, commands, effects);
        }
        Command::CrashService(service) => send(model, timeline::TimelineMessage::CrashService(service).into(), effects),
        Command::MovePlayHead(head) | Command::Play(head) => session.move_head(head, is_playing),
        Command::ShowStep { line } => session.show_step(line),
        Command::FollowItem(index) => session.follow_item(index),
        Command::SetSpeed(speed) => session.speed = speed,
        Command::Scrub(value) => {
            let command = playback::scrub(value, session);
            execute(model, command, effects);
        }
        Command::Compare { is_comparing, head } => session.compare(is_comparing, head),
        Command::SelectTab(tab) => {
            session.tab = tab;
            // The help takes the place of a tab's panel.
            session.overlay = session.overlay.filter(|overlay| *overlay != Overlay::Help);
        }
        Command::ShowProgram if session.tab == import::TAB => {}
        Command::ShowProgram => execute(model, Command::SelectTab(editor::TAB), effects),
        Command::KeepSearch(question) => session.search = question,
        Command::CloseGreeting => {
            if std::mem::replace(&mut session.greeting, Greeting::None) == Greeting::FirstVisit {
                effects.push(Effect::Store(Preference::Welcomed));
            }
        }
        Command::Show(overlay) => {
            session.overlay = overlay;
            if let Some(Overlay::Menu(marker)) = overlay {
                execute(model, Command::Select(Some(marker)), effects);
            }
        }
        Command::SetLanguage(language) => {
            session.language = language;
            effects.push(Effect::Store(Preference::Language(language)));
        }
        Command::SetTheme(theme) => {
            session.theme = theme;
            effects.push(Effect::Store(Preference::Theme(theme)));
        }
        Command::Share => match model.link() {
            Ok(link) => effects.push(Effect::CopyLink(link)),
            Err(error) => model.session.notify(NoticeKind::NoLink(error)),
        },
        Command::Kept => session.unsaved = false,
        Command::NotKept => session.unsaved = true,
        Command::RestoreUnrepaired(text) => session.restore_unrepaired(text),
        Command::Copied(true) => {
            session.copied = true;
            session.unsaved = false;
            effects.push(Effect::Announce(texts::link_copied(session.language).to_owned()));
        }
        Command::Copied(false) => {
            session.copied = false;
            session.notify(NoticeKind::CopyFailed);
        }
        Command::UpdateAddress => session.address = Some(AddressChange::Replace),
        Command::PushAddress => session.address = Some(AddressChange::Push),
        Command::Notify(notice) => session.notify(notice),
        Command::DismissNotice(id) => session.notices.retain(|notice| notice.id != id),
        // An enabled action has become its own message before.
        Command::Act(_) => {}
        Command::Do(effect) => effects.push(effect),
    }
}
