//! The application as the page uses it: messages in, a view out. No browser.

use crashpoint::app::comparison::ComparisonMessage;
use crashpoint::app::core::command::{Command, Effect, Opening};
use crashpoint::app::core::play_head::PlayHead;
use crashpoint::app::core::session::{StartOptions, ThemeChoice};
use crashpoint::app::playback::PlaybackMessage;
use crashpoint::app::timeline::TimelineMessage;
use crashpoint::app::timeline::view::{Lane, Marker, StripView};
use crashpoint::app::{Model, PageMessage, View, open, view};
use crashpoint::base::texts::Language;
use crashpoint::judge::verdict::Verdict;
use crashpoint::model::program::FindingKind;
use std::collections::BTreeMap;

mod actions;
mod at_risk;
mod brokers;
mod building;
mod cards;
mod comparison;
mod covering;
mod doubt_buttons;
mod doubts;
mod drafts;
mod drag;
mod editor;
mod exercises;
mod fault_search;
mod first_clicks;
mod first_harm;
mod first_offer;
mod following;
mod frame;
mod generated_systems;
mod gesture;
mod ignored_counters;
mod import;
mod lanes;
mod layout;
mod lessons;
mod links;
mod long_runs;
mod markers;
mod monkey;
mod offers;
mod one_failure;
mod one_result;
mod opening;
mod own_flow;
mod panels;
mod picker;
mod play_head;
#[path = "../support/program.rs"]
mod program;
#[path = "../support/random.rs"]
mod random;
mod random_user;
mod real_size;
mod renaming;
mod reviews;
mod same_as_link;
#[path = "../support/sample.rs"]
mod sample;
mod saved;
mod several_faults;
mod shared_runs;
mod step_moves;
#[path = "../support/storages.rs"]
mod storages;
mod strips;
#[path = "../support/sweeps.rs"]
mod sweeps;
mod switches;
#[path = "../support/systems.rs"]
mod systems;
mod telling_steps;
mod titles;
mod typing;
#[path = "../support/random_user.rs"]
mod user;
mod waits;

/// The root of the checkout.
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

fn update(model: &mut Model, message: impl Into<PageMessage>) -> Vec<Effect> {
    crashpoint::app::update(model, message).effects
}

/// The page as it opens with an address.
/// Opens a preset with the faults of the open text, as a click in *Compare* does.
fn open_with_same_faults(model: &mut Model, id: &str) -> Vec<Effect> {
    let design = crashpoint::catalog::scenarios::find(id).expect("a preset").text;
    let text = crashpoint::app::core::design_text::with_faults_of(&model.session.loaded.text, design);
    update(model, Command::Open(Opening::Design(text.into())))
}

fn start_at(fragment: &str) -> StartOptions {
    StartOptions {
        language: Language::En,
        theme: ThemeChoice::System,
        fragment: fragment.to_owned(),
        first_drag_done: false,
        bests: BTreeMap::new(),
        invalid_edit: None,
        refused_edit: None,
        text_behind_address: None,
    }
}

fn open_at(fragment: &str) -> Model {
    open(&start_at(fragment)).0
}

/// Computes everything that is computed in slices.
fn finish(model: &mut Model) {
    for _ in 0..100_000 {
        if !update(model, PageMessage::NextSlice).contains(&Effect::NextSliceSoon) {
            return;
        }
    }
    panic!("it never ends");
}

/// The page with a preset.
fn preset(id: &str) -> Model {
    let mut model = open_at("");
    update(&mut model, Command::Open(Opening::Preset(id.into())));
    assert_eq!(&*view(&model).header.id, id);
    model
}

/// The page with a text of the test's own.
fn text(text: &str) -> Model {
    let mut model = open_at("");
    update(&mut model, Command::EditText(text.into()));
    assert_eq!(
        view(&model).editor.diagnostics.to_vec(),
        [],
        "the test's text has errors"
    );
    model
}

fn verdict(model: &Model) -> Verdict {
    view(model).verdict.verdict
}

/// The start of the card's count for a design with these numbers.
fn card_count(holding: u32, points: u32) -> String {
    match points - holding {
        0 => format!("all {points} crash points hold"),
        failing => format!("a crash does harm at {failing} of {points} points"),
    }
}

fn marker(view: &View) -> &Marker {
    view.timeline.markers.first().expect("a marker on the timeline")
}

fn lane<'a>(view: &'a View, name: &str) -> (usize, &'a Lane) {
    let mut lanes = view.timeline.lanes.iter().enumerate();
    lanes.find(|(_, lane)| lane.name == name).expect("a lane of that name")
}

fn strip<'a>(view: &'a View, name: &str) -> &'a StripView {
    lane(view, name)
        .1
        .strip
        .as_ref()
        .expect("an instance's lane has a strip")
}

fn verdicts(strip: &StripView) -> Vec<Option<Verdict>> {
    strip.cells.iter().map(|cell| cell.verdict).collect()
}

/// The fault lines of the open text.
fn faults(model: &Model) -> Vec<String> {
    let lines = model
        .session
        .text
        .lines()
        .filter(|line| crashpoint::language::fault_lines::is_fault_line(line));
    lines.map(str::to_owned).collect()
}

/// The fragment that the last of the effects puts into the address.
fn address(effects: &[Effect]) -> String {
    let mut fragments = effects.iter().filter_map(|effect| match effect {
        Effect::ReplaceFragment(fragment) | Effect::PushFragment(fragment) => Some(fragment.clone()),
        _ => None,
    });
    fragments.next_back().expect("an effect on the address")
}

const LOST: Verdict = Verdict::Broken(FindingKind::Lost);
