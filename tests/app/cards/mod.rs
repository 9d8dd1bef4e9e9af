//! A larger system is drawn as a flow of cards. The expected values are derived from the texts.

mod answers;
mod drawn;
mod flaws;
mod kinds;

use super::generated_systems::opened;
use super::*;
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::app::picture::fit;
use crashpoint::app::result::{AdviceAction, ResultMessage};
use crashpoint::app::timeline::layout::{Band, TimelineRoom};
use crashpoint::export::picture::{Palette, Travel, svg};
use crashpoint::export::share::{self, Answer, Theme};
use drawn::Drawn;

pub const RIDES: &str = include_str!("../../fixtures/size/rides.crash");
const HOTEL: &str = include_str!("../../fixtures/size/hotel.crash");
const SAGA: &str = include_str!("../../fixtures/size/saga.crash");
const FAN_OUT: &str = include_str!("../../fixtures/size/fan-out.crash");
const PARCEL_LABELS: &str = include_str!("../../fixtures/size/parcel-labels.crash");
const USAGE_BILLING: &str = include_str!("../../fixtures/size/usage-billing.crash");
const FOUR_BUILT: &str = include_str!("../../fixtures/size/four-built.crash");

/// At 1366 × 680: the width of the window and of the picture, and the height that Chromium leaves for lanes and picture.
const WINDOW_WIDTH: i32 = 1366;
const PICTURE_WIDTH: i32 = 1330;
const SHARED_HEIGHT: i32 = 436;

fn drawn(model: &Model) -> Drawn {
    let shown = view(model);
    Drawn::of(&shown.picture, PICTURE_WIDTH, None, shown.language)
}

/// The names of the cards of each column.
pub fn columns(model: &Model) -> Vec<String> {
    let columns = Vec::from_iter(drawn(model).columns().iter().map(|column| column.join(", ")));
    assert!(!columns.is_empty(), "no cards");
    columns
}

/// True if neither the lanes nor the picture scroll at 1366 × 680.
pub fn is_whole_on_laptop(model: &Model) -> bool {
    let shown = view(model);
    let heights = (SHARED_HEIGHT, fit::wanted_height(&shown.picture, PICTURE_WIDTH));
    let mut room = TimelineRoom::within(WINDOW_WIDTH, Some(heights), false);
    if fit::has_cards(&shown.picture) {
        room = room.above_cards(heights);
    }
    let band = Band::of(&shown.timeline, room, None);
    let height = SHARED_HEIGHT - band.height;
    let size = Drawn::of(&shown.picture, PICTURE_WIDTH, Some(height), shown.language).shown;
    !band.scrolls && size.0 <= PICTURE_WIDTH && size.1 <= height
}

pub fn assert_no_flaws(model: &Model) {
    assert_eq!(flaws::of_cards(model), [""; 0], "{}", model.session.text);
}

#[test]
fn the_presets_obey_the_rules_of_cards() {
    let presets = crashpoint::catalog::scenarios::all().iter();
    let large = Vec::from_iter(presets.filter(|preset| preset.text.matches("\nservice ").count() >= 4));
    assert!(large.len() >= 8, "{}", large.len());
    for found in large {
        let mut model = preset(found.id);
        for language in Language::ALL {
            update(&mut model, Command::SetLanguage(language));
            assert_no_flaws(&model);
        }
    }
}

#[test]
fn the_stories_and_smaller_presets_keep_their_boxes() {
    let stories = PATTERNS.iter().flat_map(|pattern| pattern.stories).copied();
    for id in stories.chain(["I15", "P10-four"]) {
        assert!(!fit::has_cards(&view(&preset(id)).picture), "{id}");
    }
}

#[test]
fn a_system_of_ones_own_is_always_cards() {
    for small in [
        include_str!("../../../src/app/saved/templates/payment.crash"),
        include_str!("../../../src/app/saved/templates/system.crash"),
    ] {
        assert!(fit::has_cards(&view(&text(small)).picture));
        assert_no_flaws(&text(small));
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn systems_of_real_size_are_whole_on_a_laptop() {
    for text in [RIDES, SAGA, FAN_OUT, PARCEL_LABELS, USAGE_BILLING, FOUR_BUILT, HOTEL] {
        let mut model = opened(text);
        if view(&model).timeline.markers.is_empty() {
            assert!(is_whole_on_laptop(&model) || text == HOTEL, "{text}");
            update(&mut model, ResultMessage::Accept(AdviceAction::ShowFailure));
        }
        for language in Language::ALL {
            update(&mut model, Command::SetLanguage(language));
            assert_no_flaws(&model);
            assert!(is_whole_on_laptop(&model) || text == HOTEL, "{language:?} {text}");
        }
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn generated_systems_obey_the_rules_of_cards() {
    for seed in 0..40 {
        assert_no_flaws(&text(&systems::system(seed)));
    }
}

#[test]
fn the_work_of_a_ride_flows_from_left_to_right() {
    let drawn = drawn(&text(RIDES));
    let columns: [&[&str]; 8] = [
        &["Booking"],
        &["ride-requested"],
        &["Dispatch"],
        &["driver-assigned"],
        &["Payments", "Notifier"],
        &["Adyen", "ride-paid", "Twilio"],
        &["Receipts"],
        &["Postmark"],
    ];
    assert_eq!(drawn.columns(), columns);
    assert_eq!(drawn.arrows.len(), 10);
    assert!(drawn.texts().contains(&"a second time"), "{:?}", drawn.texts());

    let keys = [
        "service:Payments",
        "table:billing.fares",
        "table:billing.outbox",
        "service:PaymentsRelay",
    ];
    let lines = keys.map(|key| drawn.part(key).expect("a line"));
    assert!(lines.is_sorted_by_key(|line| line.top), "{lines:?}");
    assert_eq!(lines.map(|line| line.bottom - line.top), [24, 19, 19, 24]);
}

#[test]
fn a_step_travels_along_its_arrow_or_lights_its_line() {
    let mut model = text(RIDES);
    let (mut travelled, mut lit) = (0, 0);
    for event in 0..model.session.loaded.run.trace.events.len() as u32 {
        update(&mut model, Command::MovePlayHead(PlayHead::after_event(event)));
        let picture = view(&model).picture;
        let Some(motion) = &picture.scene.motion else { continue };
        let travel = Travel {
            motion,
            is_undone: false,
        };
        let layout = fit::layout(&picture, PICTURE_WIDTH, None);
        let drawing = svg(
            (&picture.wiring, &layout, &picture.scene),
            Some(travel),
            Palette::Page,
            Language::En,
        );
        let (_, used) = drawing.split_once("in-use\" data-relation=\"").expect("a place in use");
        let is_table = ["rides", "assignments", "fares", "receipts", "inbox", "outbox"]
            .iter()
            .any(|table| used.starts_with(table));
        assert_eq!(drawing.contains("traveller"), !is_table, "event {event}");
        *(if is_table { &mut lit } else { &mut travelled }) += 1;
    }
    assert!(travelled >= 10 && lit >= 10, "{travelled} {lit}");
}

#[test]
fn a_slide_has_the_cards() {
    let answer = Answer::of(RIDES, crashpoint::language::parse(RIDES).expect("a valid text"), 10_000);
    let slide = share::picture(&answer, Theme::Dark, Language::En);
    assert_eq!(slide.matches("data-card").count(), 11);
    assert!(slide.contains("a second time") && !slide.contains("#000000"));
}

#[test]
fn one_item_needs_no_choice() {
    assert_eq!(view(&text(RIDES)).timeline.items, None);
    assert!(view(&text(SAGA)).timeline.items.is_some());
}

#[test]
fn many_promises_are_one_line_of_effects_with_the_broken_ones_first() {
    let effects = |text: &str| {
        let card = view(&crate::text(text)).verdict;
        assert_eq!(card.promise_lines, []);
        Vec::from_iter(
            card.effects
                .iter()
                .map(|effect| (effect.text.clone(), effect.is_broken)),
        )
    };
    let of_rides = effects(RIDES);
    assert_eq!(
        of_rides[..2],
        [("2 calls to Adyen".into(), true), ("1 assignment".into(), false)]
    );
    assert_eq!(of_rides[5].0, "1 call to Twilio");

    let of_hotel = effects(&format!("{HOTEL}crash after housekeeping.insert-seen.1 restart 5s\n"));
    assert_eq!(of_hotel[0], ("10 stays → 9 cleanings".into(), true));
    for id in PATTERNS.iter().flat_map(|pattern| pattern.stories) {
        assert_eq!(view(&preset(id)).verdict.effects, [], "{id}");
    }
}
