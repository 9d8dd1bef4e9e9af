//! Checks lanes, dots and names of generated systems in five windows. `SYSTEMS=300` tries more, `SYSTEM_SEED` names the first.

use super::layout::{flaws, has_class, shapes};
use super::random::Random;
use super::random_user::setting;
use super::*;
use crashpoint::app::timeline::layout::{Band, Dot, Sheet, TimelineRoom};
use crashpoint::app::timeline::view::LaneKind;
use crashpoint::export::picture::Layout;
use crashpoint::judge::journey::ItemId;
use crashpoint::model::program::Point;

/// Name, width in the units of the drawing, and the height that lanes and picture share there.
const WINDOWS: [(&str, i32, Option<i32>); 5] = [
    ("1920 × 1080", 1440, Some(550)),
    ("1366 × 680", 1366, Some(420)),
    ("820 × 1180", 820, Some(870)),
    ("390 × 664", 390, Some(400)),
    ("embed of 720", 720, None),
];

/// Opens the link of a text, and waits for the sweep of its design and for its dots.
pub fn opened(text: &str) -> Model {
    let mut model = just_opened(text);
    settle(&mut model);
    model
}

/// Before the first slice.
pub fn just_opened(text: &str) -> Model {
    let shared = crashpoint::export::link::SharedScenario {
        text: text.to_owned(),
        view: Default::default(),
    };
    let model = open_at(&crashpoint::export::link::encode(&shared).expect("a link"));
    assert_eq!(model.session.errors.to_vec(), [], "{text}");
    model
}

pub fn settle(model: &mut Model) {
    while model.result.design.is_pending(&model.session) || model.timeline.preview_queue.is_some() {
        update(model, PageMessage::NextSlice);
    }
}

pub fn dots(sheet: &Sheet) -> impl Iterator<Item = &Dot> {
    sheet.rows.iter().flat_map(|row| &row.dots).flat_map(|dots| &dots.list)
}

fn flaws_of_lanes(model: &Model, shown: &View, sheet: &Sheet, can_fail: bool) -> Vec<String> {
    let mut found = flaws(sheet);
    for (index, lane) in shown.timeline.lanes.iter().enumerate() {
        let has_row = sheet.rows.iter().any(|row| row.place.lane == Some(index));
        let has_cells = lane.strip.as_ref().is_some_and(|strip| !strip.cells.is_empty());
        if lane.kind == LaneKind::Instance && has_cells && !has_row {
            found.push(format!("{} has no lane", lane.name));
        }
    }

    for (marker, pin) in shown.timeline.markers.iter().zip(&sheet.markers) {
        let mut rows = sheet.rows.iter().filter(|row| row.place.lane == Some(marker.lane));
        let has_steps = rows.any(|row| row.shapes.iter().any(|shape| has_class(shape, "block")));
        if pin.is_none() || !has_steps || !dots(sheet).any(|dot| dot.is_current) {
            found.push("the pass of the bolt is not drawn".to_owned());
        }
    }

    if can_fail && sheet.failing_row().is_none() {
        found.push("no failing crash point is drawn".to_owned());
    }

    let loaded = &model.session.loaded;
    let breach = loaded.run.decisive(&loaded.scenario).breach;
    if breach.is_some() && !shapes(sheet).any(|shape| shape.event == breach) {
        found.push("the breach is not drawn".to_owned());
    }
    found
}

/// A pointer on each dot must find that dot, and each crash point of the followed item must have one.
fn flaws_of_drag(shown: &View, sheet: &Sheet) -> Vec<String> {
    let mut reached = Vec::new();
    for row in &sheet.rows {
        let dots = row
            .dots
            .iter()
            .flat_map(|dots| &dots.list)
            .filter(|dot| dot.x < sheet.width);
        reached.extend(dots.filter_map(|dot| sheet.dot_at(0, dot.x, row.place.strip_y())));
    }

    let mut found = Vec::new();
    for (index, lane) in shown.timeline.lanes.iter().enumerate() {
        let cells = lane.strip.iter().flat_map(|strip| strip.cells.iter());
        let missed = cells.filter(|cell| !reached.contains(&(index, cell.position)));
        found.extend(missed.map(|cell| format!("no drag reaches “{}”", cell.title)));
    }
    found
}

fn flaws_of_picture(layout: &Layout) -> Vec<String> {
    let boxes = Vec::from_iter(layout.boxes());
    let mut found = Vec::new();
    for (index, one) in boxes.iter().enumerate() {
        for other in &boxes[..index] {
            if one.x < other.right() && other.x < one.right() && one.y < other.bottom() && other.y < one.bottom() {
                found.push(format!("{one:?} covers {other:?}"));
            }
        }
    }
    found
}

/// Collects the words by which picture, timeline and player name each item, and compares them with each other and with the verdict.
fn flaws_of_names(model: &Model, shown: &View) -> Vec<String> {
    let mut uses: Vec<(String, String)> = Vec::new();
    for line in shown.picture.scene.stores.values().flat_map(|contents| &contents.lines) {
        uses.push((ItemId::attribute(&line.items), line.key.clone()));
    }
    for track in shown.timeline.lanes.iter().flat_map(|lane| &lane.tracks) {
        uses.push((track.item.ids.clone().unwrap_or_default(), track.name.clone()));
    }
    uses.retain(|(items, _)| !items.is_empty());
    let names: BTreeMap<String, String> = uses.iter().cloned().collect();
    let others = uses.iter().filter(|(item, name)| names[item] != *name);
    let mut found = Vec::from_iter(others.map(|(item, name)| format!("“{name}” is also “{}”", names[item])));

    let context = crashpoint::app::run_view::ViewContext::of(&model.session);
    let captions = Vec::from_iter(context.run.played().map(|event| context.story().sentence(event)));
    for caption in &captions {
        let named = caption
            .pieces
            .iter()
            .filter_map(|piece| names.get(&piece.item?.0.to_string()));
        let lacking = named.filter(|name| !caption.to_string().to_lowercase().contains(&name.to_lowercase()));
        found.extend(lacking.map(|name| format!("“{caption}” lacks “{name}”")));
    }

    let card = &shown.verdict;
    if card.verdict.kind().is_some() {
        let breaches = context.breaches();
        let name = breaches
            .first()
            .and_then(|breach| names.get(&ItemId::attribute(&breach.items)));
        if name.is_none_or(|name| !card.sentence.to_lowercase().contains(&name.to_lowercase())) {
            found.push(format!("“{}” lacks {name:?}", card.sentence));
        }
    }

    if format!("{card:?} {captions:?} {:?} {:?}", shown.timeline, shown.picture.scene).contains("-4000-8000-") {
        found.push("a uuid is shown whole".to_owned());
    }
    found
}

/// `can_fail` says that the design has a failing crash point.
pub fn flaws_of_page(model: &Model, can_fail: bool) -> Vec<String> {
    let shown = view(model);
    let mut all = flaws_of_names(model, &shown);
    for (window, width, height) in WINDOWS {
        let picture = Layout::of(&shown.picture.wiring, &shown.picture.room, width - 32);
        let room = TimelineRoom::within(width, height.map(|both| (both, picture.height)), width < 700);
        let sheet = Band::of(&shown.timeline, room, None).sheet;

        let mut found = flaws_of_lanes(model, &shown, &sheet, can_fail);
        found.extend(flaws_of_picture(&picture));
        if shown.timeline.is_excerpt {
            found.extend(flaws_of_drag(&shown, &sheet));
        }
        if sheet.width > width {
            found.push(format!("the timeline is {} wide", sheet.width));
        }
        all.extend(found.iter().take(2).map(|flaw| format!("{window}: {flaw}")));
    }
    all
}

/// Looks at a system without a crash, with any crash, and with one that does harm.
fn flaws_of_system(seed: u64) -> Vec<String> {
    let (text, mut random) = (systems::system(seed), Random::new(seed));
    let mut model = opened(&text);
    update(&mut model, Command::SetLanguage(Language::ALL[seed as usize % 2]));
    let harmful = model.result.design.harmful_points(&model.session);
    let points = model.session.loaded.run.trace.crash_points.iter();
    let points: Vec<Point> = points.map(|found| found.point.clone()).collect();

    let crashes = [random.choose(&points), random.choose(&harmful)].into_iter().flatten();
    let mut all = Vec::new();
    for crash in std::iter::once(String::new()).chain(crashes.map(|point| format!("crash {point} restart 5s"))) {
        update(&mut model, Command::Edit(format!("{text}{crash}\n").into()));
        settle(&mut model);
        let found = flaws_of_page(&model, !harmful.is_empty());
        all.extend(
            found
                .iter()
                .take(3)
                .map(|flaw| format!("SYSTEM_SEED={seed} {crash}: {flaw}")),
        );
    }
    println!(
        "seed {seed}: {} flaws; {}",
        all.len(),
        view(&model).verdict.design.count
    );
    all
}

#[test]
#[ignore = "slow: make test-all"]
fn a_system_shows_its_bolt_and_a_failing_point_and_names_each_item_once() {
    let (first, count) = (setting("SYSTEM_SEED", 1), setting("SYSTEMS", 3));
    if count == 1 {
        println!("{}", systems::system(first));
    }
    let found = Vec::from_iter((first..first + count).flat_map(flaws_of_system));
    assert!(found.is_empty(), "{} flaws:\n{}", found.len(), found.join("\n"));
}

/// Dots beside a call that spans two lines, beside folded steps, and far from their step.
#[test]
#[ignore = "slow: make test-all"]
fn a_dot_has_a_place_wherever_a_line_breaks() {
    let found = Vec::from_iter([42, 21, 251].into_iter().flat_map(flaws_of_system));
    assert_eq!(found, [""; 0]);
}
