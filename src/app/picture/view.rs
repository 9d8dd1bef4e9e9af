//! The scene at the play head, and the room for it.

use super::boxes::{PictureBox, boxes};
use crate::app::core::design_text::same_design;
use crate::app::core::play_head::PlayHead;
use crate::app::run_view::ViewContext;
use crate::base::texts;
use crate::engine::simulation::Lineage;
use crate::export::picture::{self, Moment, PicturedRun, Room, Scene, Wiring};
use crate::judge::journey::ItemId;
use crate::judge::verdict::PromiseCount;
use std::rc::Rc;

/// Items that can be followed by keys.
const ITEMS_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PictureView {
    pub wiring: Rc<Wiring>,
    pub room: Rc<Room>,
    pub scene: Scene,
    /// The text of the run: a thing travels only between two moments of one run.
    pub text: Rc<str>,
    /// Name of the relation whose entries the result counts. A picture that scrolls shows it first.
    pub effect: String,
    /// The scene for screen readers.
    pub spoken: Rc<[String]>,
    pub boxes: Rc<[PictureBox]>,
    /// The system is no preset, so each box that one can add to always says so.
    pub is_own: bool,
    /// A marker is held. It can be carried to a service, so cards do not scroll meanwhile.
    pub is_dragged: bool,
    /// "Follow order 1003".
    pub items: Rc<[(ItemId, String)]>,
    /// Says that the play head is beyond the part of the run in which items are followed.
    pub cut: Option<String>,
}

/// `before` is the view that the page shows. Boxes keep their places during a drag, and afterwards only grow, until the program changes.
pub fn view(context: &ViewContext<'_>, before: Option<&PictureView>) -> PictureView {
    let (scenario, language) = (&*context.loaded.scenario, context.language);
    let (trace, journeys) = (&context.run.trace, context.run.journeys(scenario));
    let run = PicturedRun::new(
        (scenario, &context.faults),
        (trace, &context.run.assessment),
        journeys,
        language,
    )
    .within(context.loaded.excerpt());
    let moment = match context.head {
        PlayHead::After(happened) => happened.checked_sub(1).map_or(Moment::Start, Moment::After),
        PlayHead::End | PlayHead::At(_) => Moment::End,
    };
    let is_beyond = journeys.is_cut() && moment >= Moment::After(Lineage::EVENTS_MAX);
    // The cards of a saga cost a run, and a moved fault does not change them.
    let dragged =
        before.filter(|before| context.session.is_dragging() && same_design(&before.text, &context.loaded.text));
    let unchanged = dragged.filter(|before| before.wiring.is_excerpt() == context.loaded.excerpt().is_some());
    let wiring = unchanged.map_or_else(|| Rc::new(run.wiring()), |before| before.wiring.clone());
    let before = before.filter(|before| before.wiring == wiring);
    let scene = Scene::of(&run, &wiring, moment);
    let assessment = &context.run.assessment;
    let effect = match assessment
        .main_promise()
        .and_then(|promise| assessment.counts.get(promise))
    {
        Some(PromiseCount::Each { effect, .. }) => context.program.short_relation_name(*effect).to_owned(),
        _ => String::new(),
    };
    if let Some(before) = before.filter(|_| context.session.is_dragging()) {
        return PictureView {
            scene,
            effect,
            text: context.loaded.text.clone(),
            is_dragged: true,
            ..before.clone()
        };
    }
    let room = Room::of(&run, &wiring);
    let has_cards = room.has_cards;
    let is_same_design = |before: &&PictureView| same_design(&before.text, &context.loaded.text);
    let follow = |item| {
        (
            ItemId(item),
            texts::picture_follow(language, &journeys.name(ItemId(item), language)),
        )
    };
    PictureView {
        room: Rc::new(match before.filter(is_same_design) {
            Some(before) => room.with(&before.room),
            None => room,
        }),
        spoken: picture::spoken(&wiring, &scene, language).into(),
        boxes: boxes(&wiring, has_cards, context.program, language).into(),
        is_own: picture::original_text(scenario).is_none(),
        is_dragged: false,
        wiring,
        scene,
        effect,
        text: context.loaded.text.clone(),
        items: (0..journeys.items().len().min(ITEMS_MAX)).map(follow).collect(),
        cut: is_beyond.then(|| texts::picture_cut(language, &texts::grouped(Lineage::EVENTS_MAX.into(), language))),
    }
}
