//! Lets the features and the address follow the session after each message.

use super::commands::execute_all;
use super::{Model, editor, lesson, picture, result, share_menu, timeline};
use crate::app::core::command::Effect;
use crate::app::core::history::History;
use crate::app::core::session::{AddressChange, Tab};
use crate::app::run_view::ViewContext;
use crate::export::link::learning;
use crate::language::without_secrets;

/// Every feature follows the session, then the address does.
pub(super) fn sync(model: &mut Model, (tab, was_compared): (Tab, bool), effects: &mut Vec<Effect>) {
    follow_file(model, effects);
    follow_lesson(model, effects);
    model.result.sync(&model.session);
    let harmful = model.result.design.harmful_points(&model.session);
    model.session.sync_excerpt(harmful);
    if std::mem::take(&mut model.session.unannounced) {
        let verdict = result::view::announcement(&model.result, &ViewContext::of(&model.session));
        effects.push(Effect::Announce(verdict));
    }
    let shown = model.import.sync(&model.session);
    execute_all(model, shown.into_iter().collect(), effects);
    model.share_menu.sync(&model.session);
    if model.session.overlay == Some(share_menu::DIALOG) && model.share_menu.embed_height.is_none() {
        model.share_menu.embed_height = Some(embed_height(model));
    }
    model.timeline.sync(&model.session);
    let mut commands = Vec::from_iter(model.comparison.sync(&model.session));
    commands.extend(model.saved.sync(&model.session));
    execute_all(model, commands, effects);

    let session = &mut model.session;
    session.is_program_unread &= session.tab != editor::TAB;
    let shows_other = session.tab != tab && session.is_comparing != was_compared;
    let change = session.address.take();
    if let Some(change) = change.or(shows_other.then_some(AddressChange::Push)) {
        let link = model.link();
        model.session.no_link = link.as_ref().err().cloned();
        model.session.link_hides_secrets = without_secrets(&model.session.text) != *model.session.text;
        let link = link.unwrap_or_default();
        model.session.link = link.as_str().into();
        effects.push(match change {
            AddressChange::Replace => Effect::ReplaceFragment(link),
            AddressChange::Push => {
                model.session.copied = false;
                Effect::PushFragment(link)
            }
        });
    }

    effects.extend(model.saved.remember_text_behind_address(&model.session));

    let commands = model.fault_search.sync(&model.session);
    execute_all(model, commands, effects);
    let closed = model.switches.sync(&model.session);
    execute_all(model, closed.into_iter().collect(), effects);
}

/// Comes before all that shows or announces a result.
fn follow_lesson(model: &mut Model, effects: &mut Vec<Effect>) {
    let commands = model.lesson.sync(&model.session);
    execute_all(model, commands, effects);
    let (lesson, session) = (&model.lesson, &mut model.session);
    session.cover = lesson.cover(session);
    session.design_controls = lesson.controls(session);
    if !lesson.has_panels(session) {
        session.tab = Tab::CLOSED;
    }
    let is_listed = session.overlay == Some(lesson::DIALOG);
    if is_listed != (*session.link == *learning::OVERVIEW) {
        let change = if is_listed {
            AddressChange::Push
        } else {
            AddressChange::Replace
        };
        session.address.get_or_insert(change);
    }
}

fn follow_file(model: &mut Model, effects: &mut Vec<Effect>) {
    let was_shown = model.following.has_shown_file();
    loop {
        // The last round finds the document that the commands have opened.
        let commands = model.following.sync(&model.session);
        if commands.is_empty() {
            break;
        }
        execute_all(model, commands, effects);
    }
    if model.following.has_shown_file() && !was_shown {
        // The page begins with the file: there is nothing to undo.
        model.session.history = History::default();
    }
}

/// The height at which an embedded page shows all lanes in a column of text, on either side of the width of a phone's layout.
fn embed_height(model: &Model) -> i32 {
    /// Result card, player, foot and source, with room for long sentences.
    const AROUND: i32 = 220;
    const GUTTERS: i32 = 32;
    let context = ViewContext::of(&model.session);
    let picture = picture::view::view(&context, None);
    let lanes = timeline::view::view(&model.timeline, &context, None);
    let height = |width, is_narrow| {
        let room = timeline::layout::TimelineRoom::within(width, None, is_narrow);
        let picture = crate::export::picture::Layout::of(&picture.wiring, &picture.room, width - GUTTERS);
        picture.height + timeline::layout::Band::of(&lanes, room, None).height
    };
    AROUND + height(600, true).max(height(700, false))
}
