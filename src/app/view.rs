//! The view of the whole page, and the parts of it that each kind of update redraws.

use super::{Model, PageMessage, Redraw, actions};
use super::{
    comparison, data, editor, fault_search, import, lesson, picker, picture, playback, result, saved, share_menu,
    switches, timeline,
};
use crate::app::core::presets::{PickerGroup, is_edited, origin};
use crate::app::core::session::{Greeting, Overlay, Tab, ThemeChoice};
use crate::app::run_view::controls::{Controls, controls};
use crate::app::run_view::event_lines::EventLine;
use crate::app::run_view::{KeyGroup, ViewContext};
use crate::base::texts::Language;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct View {
    pub language: Language,
    pub theme: ThemeChoice,
    pub header: Rc<picker::view::Header>,
    pub share: Rc<picker::view::Share>,
    pub notices: Rc<[picker::view::NoticeView]>,
    pub switches: Rc<switches::view::SwitchesView>,
    pub verdict: Rc<result::view::VerdictView>,
    pub verdict_room: Rc<result::view::CardRoom>,
    pub findings: Rc<result::view::FindingsView>,
    pub changes: Rc<result::ChangesView>,
    pub lesson: Option<Rc<lesson::view::LessonView>>,
    pub lessons: Rc<lesson::view::Overview>,
    /// A lesson and a covered result have none.
    pub has_panels: bool,
    pub picture: Rc<picture::view::PictureView>,
    pub timeline: Rc<timeline::view::Timeline>,
    pub controls: Rc<Controls>,
    pub tab: Tab,
    pub is_program_unread: bool,
    pub is_front_page: bool,
    pub is_welcoming: bool,
    pub editor: Rc<editor::view::EditorView>,
    pub data: Rc<data::view::DataView>,
    pub brokers: Rc<data::view::BrokersView>,
    /// The log; empty unless *Why* is open.
    pub events: Rc<[EventLine]>,
    pub comparison: Rc<comparison::view::ComparisonView>,
    pub search: Rc<fault_search::view::FaultSearchView>,
    pub overlay: Option<Overlay>,
    pub picker: Rc<[PickerGroup]>,
    pub picker_search: Rc<str>,
    pub saved: Rc<saved::view::SavedView>,
    pub import: Rc<import::view::ImportForm>,
    /// The imported diagram that the open text is from.
    pub diagram: Option<Rc<import::view::DiagramPanel>>,
    pub table: Option<Rc<import::table::MeaningTableView>>,
    /// The open text rests on guesses, so nothing about it is green.
    pub is_draft: bool,
    pub share_menu: Rc<share_menu::view::ShareMenuView>,
    pub menu: Option<Rc<timeline::view::MarkerMenu>>,
    pub help: Vec<KeyGroup>,
}

impl View {
    /// The text of the browser's tab: verdict and name, or the question of a step.
    pub fn title(&self) -> String {
        match self.lesson.as_ref().filter(|_| !self.has_panels) {
            Some(lesson) => format!("{} – {} – Crashpoint", lesson.question.replace('`', ""), lesson.name),
            None => format!(
                "{}: {} – Crashpoint",
                self.verdict.flagged_word(self.language),
                self.header.title
            ),
        }
    }
}

pub fn view(model: &Model) -> View {
    view_after(model, None)
}

/// `before` is the view that the page shows.
fn view_after(model: &Model, before: Option<&View>) -> View {
    let session = &model.session;
    let actions = actions::all::<PageMessage>(session);
    let help = actions::help(session.language, &actions);
    let context = &ViewContext {
        buttons: actions.into_iter().map(|action| action.button).collect(),
        ..ViewContext::of(session)
    };
    let timeline = Rc::new(timeline::view::view(&model.timeline, context, None));
    let marker_lines = model.timeline.marker_lines(session);
    let first = || {
        vec![
            saved::view::group(&model.saved, session, model.comparison.texts()),
            saved::view::templates_group(session.language),
            lesson::view::picker(&model.lesson, session),
        ]
    };
    let diagram = import::view::panel(&model.import, session);
    let step = lesson::view::view(&model.lesson, session);
    let is_front_page = session.greeting != Greeting::None && !origin(&session.loaded.text).is_empty();
    let is_learning = step.is_some() && !model.lesson.is_predicting(session);
    View {
        language: session.language,
        theme: session.theme,
        header: Rc::new(picker::view::header(context, is_learning)),
        share: Rc::new(picker::view::share(session)),
        notices: picker::view::notices(session),
        switches: Rc::new(switches::view::view(&model.switches, session)),
        verdict: Rc::new(result::view::verdict(&model.result, context)),
        verdict_room: Rc::new(result::view::room(&model.result, session)),
        findings: Rc::new(result::view::findings(&model.result, context)),
        changes: Rc::new(model.result.changes_view(session)),
        lesson: step.map(Rc::new),
        lessons: Rc::new(lesson::view::overview(&model.lesson, session)),
        has_panels: model.lesson.has_panels(session),
        timeline,
        picture: Rc::new(picture::view::view(context, before.map(|before| &*before.picture))),
        controls: Rc::new(controls(context)),
        is_program_unread: session.is_program_unread && is_edited(&session.text, &session.loaded.scenario.id),
        is_front_page,
        is_welcoming: is_front_page && session.greeting == Greeting::FirstVisit,
        // Undo can return to a text that is from no diagram.
        tab: match session.tab {
            import::TAB if diagram.is_none() => editor::TAB,
            tab => tab,
        },
        editor: Rc::new(editor::view::view(
            context,
            &marker_lines,
            &[model.import.line_marks(session), model.result.line_marks(session)].concat(),
        )),
        data: Rc::new(data::view::view(context)),
        brokers: Rc::new(data::view::brokers(session)),
        events: match session.tab {
            result::TAB => playback::view::view(context),
            _ => Rc::new([]),
        },
        comparison: comparison::view::view(&model.comparison, context),
        search: fault_search::view::view(&model.fault_search, context),
        overlay: session.overlay,
        picker: picker::view::picker(session, &model.comparison.ids(), first),
        picker_search: session.search.clone(),
        saved: Rc::new(saved::view::view(&model.saved, session)),
        import: Rc::new(import::view::form(&model.import, session)),
        diagram: diagram.map(Rc::new),
        table: import::table::table(&model.import, session).map(Rc::new),
        is_draft: session.loaded.draft().is_some(),
        share_menu: share_menu::view::view(&model.share_menu, session, || {
            comparison::view::matrix_picture(&model.comparison, session)
        }),
        menu: timeline::view::menu(&model.timeline, context).map(Rc::new),
        help,
    }
}

/// The view after an update, made of the present one where nothing has changed.
pub fn redraw(model: &Model, before: &View, redraw: Redraw) -> View {
    let context = || ViewContext::of(&model.session);
    match redraw {
        Redraw::Nothing => before.clone(),
        // A new title or description could move the timeline under the pointer.
        Redraw::Everything if model.session.is_dragging() && before.language == model.session.language => View {
            header: before.header.clone(),
            lesson: before.lesson.clone(),
            ..view_after(model, Some(before))
        },
        Redraw::Everything => view_after(model, Some(before)),
        Redraw::Drag => View {
            picture: Rc::new(picture::view::view(&context(), Some(&before.picture))),
            verdict: Rc::new(result::view::verdict(&model.result, &context())),
            timeline: Rc::new(timeline::view::view(
                &model.timeline,
                &context(),
                Some(&before.timeline),
            )),
            controls: Rc::new(before.controls.dragged(&context())),
            ..before.clone()
        },
        Redraw::Typing => View {
            editor: Rc::new(before.editor.typed(model.typed.as_ref().unwrap_or(&model.session.text))),
            ..before.clone()
        },
        Redraw::Search => View {
            search: fault_search::view::view(&model.fault_search, &context()),
            ..before.clone()
        },
    }
}
