//! Notices in words, each with its possible answers.

use crate::app::core::command::{Command, Effect, Opening};
use crate::app::core::presets::{self, in_language};
use crate::app::core::session::{FileNotice, Notice, NoticeId, NoticeKind, Session};
use crate::base::texts;
use crate::catalog::challenges;
use crate::export::link;
use crate::export::title::Title;
use std::rc::Rc;

/// A notice as shown. An error never closes the open scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoticeView {
    pub id: NoticeId,
    pub kind: NoticeSeverity,
    /// The page shows something else than its address asked for.
    pub is_about_link: bool,
    pub text: String,
    pub actions: Vec<NoticeAction>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoticeAction {
    pub label: String,
    pub message: Command,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoticeSeverity {
    Information,
    Question,
    Error,
}

pub fn notices(session: &Session) -> Rc<[NoticeView]> {
    session
        .notices
        .iter()
        .map(|notice| notice_view(session, notice))
        .collect()
}

fn notice_view(session: &Session, notice: &Notice) -> NoticeView {
    let language = session.language;
    let (kind, text) = match &notice.kind {
        NoticeKind::BrokenLink(error) => (
            NoticeSeverity::Error,
            texts::link_not_opened(language, &error.text(language)),
        ),
        NoticeKind::PresetChanged(ids) => (NoticeSeverity::Information, link::changed_notice(ids, language)),
        NoticeKind::EarlierPresets(ids) => (
            NoticeSeverity::Information,
            texts::link_earlier_version(language, &ids.join(", ")),
        ),
        NoticeKind::NoLink(error) => (NoticeSeverity::Error, error.no_link_text(language)),
        NoticeKind::NotText(error) => (NoticeSeverity::Error, error.text(language)),
        NoticeKind::UnknownPreset(id) => (NoticeSeverity::Error, texts::unknown_scenario(language, id)),
        NoticeKind::Replace(opening) => (
            NoticeSeverity::Question,
            texts::replace_question(language, &title(session, opening)),
        ),
        NoticeKind::ErrorsFirst => (NoticeSeverity::Error, texts::correct_errors_first(language).to_owned()),
        NoticeKind::AboutEdit(reason) => (NoticeSeverity::Information, reason.replace('`', "")),
        NoticeKind::NotKept => (NoticeSeverity::Error, texts::not_kept(language).to_owned()),
        NoticeKind::KeptAsCopy => (NoticeSeverity::Information, texts::kept_as_copy(language).to_owned()),
        NoticeKind::NoScenarioInFile => (NoticeSeverity::Error, texts::no_scenario_in_file(language).to_owned()),
        NoticeKind::FileLeftOut => (NoticeSeverity::Error, texts::file_left_out(language).to_owned()),
        NoticeKind::Lesson(text) => (NoticeSeverity::Error, text.to_string()),
        NoticeKind::NewVersion => (NoticeSeverity::Information, texts::new_version(language).to_owned()),
        NoticeKind::File(name, notice) => match notice {
            FileNotice::Followed => (NoticeSeverity::Information, texts::file_followed(language, name)),
            FileNotice::Missing => (NoticeSeverity::Error, texts::file_missing(language, name)),
            FileNotice::Unreadable => (NoticeSeverity::Error, texts::file_unreadable(language, name)),
            FileNotice::Locked => (NoticeSeverity::Error, texts::file_locked(language).to_owned()),
            FileNotice::Stopped => (NoticeSeverity::Error, texts::file_stopped(language, name)),
        },
        NoticeKind::CopyFailed => (NoticeSeverity::Information, texts::copy_failed(language).to_owned()),
    };
    NoticeView {
        id: notice.id,
        is_about_link: matches!(notice.kind, NoticeKind::BrokenLink(_)),
        kind,
        text,
        actions: actions(session, notice),
    }
}

fn actions(session: &Session, notice: &Notice) -> Vec<NoticeAction> {
    let entry = |label: &str, message| NoticeAction {
        label: label.to_owned(),
        message,
    };
    let language = session.language;
    let dismiss = entry(texts::dismiss(language), Command::DismissNotice(notice.id));
    match &notice.kind {
        NoticeKind::Replace(_) => {
            vec![
                entry(texts::replace(language), Command::ConfirmReplace(notice.id)),
                entry(texts::keep_mine(language), Command::DismissNotice(notice.id)),
            ]
        }
        NoticeKind::BrokenLink(_) | NoticeKind::UnknownPreset(_) if *session.loaded.scenario.id != *presets::FIRST => {
            vec![
                entry(
                    texts::open_first_scenario(language),
                    Command::Open(Opening::Preset(presets::FIRST.into())),
                ),
                dismiss,
            ]
        }
        NoticeKind::EarlierPresets(ids) => {
            let mut actions = Vec::new();
            for &id in ids {
                let open = Command::Open(Opening::Preset(id.into()));
                actions.push(entry(&texts::link_open_current(language, &id), open));
            }
            actions.push(dismiss);
            actions
        }
        NoticeKind::NewVersion => vec![
            entry(texts::boot_reload(language), Command::Do(Effect::Reload)),
            dismiss,
        ],
        NoticeKind::ErrorsFirst => vec![entry(texts::undo(language), Command::Undo), dismiss],
        _ => vec![dismiss],
    }
}

fn title(session: &Session, opening: &Opening) -> String {
    match opening {
        Opening::Preset(id) => {
            let entry = session.presets.iter().find(|entry| *entry.preset.id == **id);
            let title = entry.and_then(|entry| in_language(&entry.summary().title, session.language));
            let challenge =
                || challenges::find(id).map(|challenge| challenge.title.text(session.language.code()).into());
            title
                .or_else(challenge)
                .map_or_else(|| id.to_string(), |title| title.to_string())
        }
        Opening::Link(shared) => text_title(session, &shared.text),
        Opening::Lesson(_) => texts::learn_a_lesson(session.language).to_owned(),
        Opening::Prediction(_) => texts::covered_scenario(session.language).to_owned(),
        Opening::Design(text) | Opening::Building(text) => text_title(session, text),
        Opening::Comparison(compared) => {
            let open = compared.texts.get(compared.open);
            open.map_or_else(String::new, |text| text_title(session, text))
        }
    }
}

fn text_title(session: &Session, text: &str) -> String {
    let scenario = crate::language::parse(text).ok();
    match scenario.filter(|scenario| !scenario.title.is_empty()) {
        Some(scenario) => Title::of(text, &scenario, &scenario.bare_faults(), session.language).name,
        None => texts::shared_program(session.language).to_owned(),
    }
}
