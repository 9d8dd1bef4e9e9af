//! Compares each window with the run: its bolt, its dots, its breaking step and the effects in its picture.

use super::visit::{LAPTOP, Screen, Visit};
use crate::layout::has_class;
use crashpoint::app::picture::fit;
use crashpoint::app::timeline::layout::{Dot, HANDLE, LaneRow, Shape, Sight};
use crashpoint::app::timeline::view::{Lane, LaneKind};
use crashpoint::base::fact::Change;
use crashpoint::export::picture::{Moment, Palette, svg};
use crashpoint::judge::journey::{Entry, ItemId};
use crashpoint::judge::verdict::PromiseCount;
use crashpoint::model::program::{FindingKind, Relation, Side};

/// Distance of a dot from the edge of its step at most.
const BESIDE: i32 = 12;

pub fn of(visit: &Visit) -> Vec<String> {
    let mut all = Vec::new();
    let mut main = visit.view.verdict.cause.iter().filter(|sentence| sentence.is_main);
    if !main.any(|sentence| sentence.text.contains(" crashe")) {
        all.push(format!(
            "the cause does not name the crash: {}",
            visit.view.verdict.reason
        ));
    }

    all.extend(of_named_store(visit));
    for screen in &visit.screens {
        let mut found = crate::layout::flaws(&screen.band.sheet);
        found.extend(of_bolt(visit, screen));
        found.extend(of_dots(visit, screen));
        found.extend(of_breach(visit, screen));
        found.extend(of_edges(visit, screen));
        found.extend(of_picture(visit, screen));
        all.extend(
            found
                .iter()
                .take(3)
                .map(|flaw| format!("{}: {flaw}", screen.window.name)),
        );
    }
    all
}

fn dots(row: &LaneRow) -> impl Iterator<Item = &Dot> {
    row.dots.iter().flat_map(|dots| &dots.list)
}

fn is_seen(sight: Sight<'_>, top: i32, bottom: i32) -> bool {
    sight.edges().0 <= top && bottom <= sight.edges().1
}

/// The shape of the step that a dot is named after, if the dot stands at its edge.
fn step_of<'r>(visit: &Visit, row: &'r LaneRow, dot: &Dot) -> Option<&'r Shape> {
    let loaded = &visit.model.session.loaded;
    let (program, lane) = (loaded.program(), &visit.view.timeline.lanes[row.place.lane?]);
    let instance = (0..program.instance_count()).find(|instance| program.instance_name(*instance) == lane.name)?;
    let snap_point = &visit.model.timeline.previews.strips[usize::from(instance)].points[dot.cell.point];
    let side = snap_point.location.point()?.side;

    // A long step with others inside continues as a low bar.
    let mut flights = row.shapes.iter().filter(|shape| has_class(shape, "flight"));
    let flight = flights.find(|flight| side == Side::After && (flight.right() - dot.x).abs() <= BESIDE);

    let mut steps = row.shapes.iter().filter(|shape| has_class(shape, "block"));
    steps.find(|shape| {
        let slim = lane.blocks.iter().find(|block| Some(block.column) == shape.opens);
        let edge = if side == Side::Before { shape.x } else { shape.right() };
        slim.map_or(shape.step, |block| block.step) == Some(snap_point.line)
            && ((edge - dot.x).abs() <= BESIDE
                || flight.is_some_and(|flight| flight.x <= shape.right() && shape.x < dot.x))
    })
}

fn of_bolt(visit: &Visit, screen: &Screen) -> Option<String> {
    let sheet = &screen.band.sheet;
    let current = sheet
        .rows
        .iter()
        .find_map(|row| Some((row, dots(row).find(|dot| dot.is_current)?)));
    let (Some(pin), Some((row, dot))) = (sheet.markers[0], current) else {
        return Some("the bolt or its dot is not drawn".to_owned());
    };

    if (pin.x, pin.y) != (dot.x, row.place.strip_y()) {
        return Some(format!("the bolt is not on its dot: {pin:?}"));
    }
    if step_of(visit, row, dot).is_none_or(|step| step.texts.is_empty()) {
        return Some("the step of the bolt has no words".to_owned());
    }
    if sheet.tags[0].outcome.is_none() {
        return Some("the bolt has no outcome".to_owned());
    }
    let is_in_sight = is_seen(screen.sight(&visit.view), row.place.top, pin.y + HANDLE);
    (!is_in_sight || pin.x + HANDLE > screen.window.width).then(|| format!("the bolt is out of sight: {pin:?}"))
}

fn of_dots(visit: &Visit, screen: &Screen) -> Vec<String> {
    let (sheet, sight) = (&screen.band.sheet, screen.sight(&visit.view));
    let (mut found, mut reached) = (Vec::new(), Vec::new());
    for row in &sheet.rows {
        let y = row.place.top + row.place.dots_middle();
        let has_sign = sight.signs().iter().any(|sign| sign.is_below == (y > sight.edges().0));
        for dot in dots(row) {
            if step_of(visit, row, dot).is_none() {
                found.push(format!("no step is at x = {}: “{}”", dot.x, dot.cell.title));
            }
            if dot.x < screen.window.width && (is_seen(sight, y, y) || has_sign) {
                reached.extend(sheet.dot_at(visit.view.timeline.markers[0].lane, dot.x, y));
            }
        }
    }

    for (lane, cell) in visit.dots() {
        if !reached.contains(&(lane, cell.position)) {
            found.push(format!("no drag reaches “{}”", cell.title));
        }
    }
    found
}

fn of_breach(visit: &Visit, screen: &Screen) -> Option<String> {
    let loaded = &visit.model.session.loaded;
    let breach = loaded.run.decisive(&loaded.scenario).breach?;
    let is_breach =
        |shape: &&Shape| has_class(shape, "block") && shape.event == Some(breach) && !shape.texts.is_empty();
    let shows_breach = |sight: Sight<'_>| {
        screen.band.sheet.rows.iter().any(|row| {
            row.shapes.iter().filter(is_breach).any(|step| {
                let top = row.place.top + step.y;
                is_seen(sight, top, top + step.height) && step.right() <= screen.window.width
            })
        })
    };

    let sight = screen.sight(&visit.view);
    let mut signs = sight
        .signs()
        .into_iter()
        .filter(|sign| sign.has_breach && screen.window.is_cramped);
    let is_found = shows_breach(sight)
        || signs.any(|sign| {
            shows_breach(Sight {
                scrolled: sign.target,
                ..sight
            })
        });
    (!is_found).then(|| "the breaking step is out of sight".to_owned())
}

/// On a laptop, a story whose cause speaks of queues or tables has the row of one of them in sight.
fn of_named_store(visit: &Visit) -> Option<String> {
    let (screen, timeline, cause) = (&visit.screens[LAPTOP], &visit.view.timeline, &visit.view.verdict.reason);
    let is_named = |lane: &Lane| match lane.kind {
        LaneKind::Queue => cause.contains(&format!("“{}”", lane.name)) || cause.contains("the queue delivered"),
        LaneKind::Table => {
            cause.contains(&format!("“{}”", lane.name)) || cause.contains(&format!("in the {}", lane.name))
        }
        _ => false,
    };
    if timeline.is_excerpt || !timeline.lanes.iter().any(is_named) {
        return None;
    }

    let places = screen.band.sheet.rows.iter().map(|row| row.place);
    let mut named = places.filter(|place| place.lane.is_some_and(|lane| is_named(&timeline.lanes[lane])));
    let is_in_sight = named.any(|place| is_seen(screen.sight(&visit.view), place.top, place.bottom()));
    (!is_in_sight).then(|| format!("no row of “{cause}” is in sight"))
}

/// A phone draws whole rows, and no sign on a name. Only the rows of the bolt and the breach may lose their margins.
fn of_edges(visit: &Visit, screen: &Screen) -> Vec<String> {
    const SIGN: i32 = 18;
    const LETTERS: i32 = 9;
    let sight = screen.sight(&visit.view);
    let ((top, bottom), edges) = (sight.drawn(), sight.edges());
    let mut found = Vec::new();
    for row in screen.band.sheet.rows.iter().filter(|_| screen.window.is_narrow()) {
        let place = row.place;
        let has_result = row.shapes.iter().any(|shape| has_class(shape, "breach"))
            || sight.bolt().is_some_and(|(from, _)| from == place.top);
        if has_result || place.bottom() <= top || bottom <= place.top {
            continue;
        }
        if place.top < top || bottom < place.bottom() {
            found.push(format!("an edge cuts {:?}", row.names));
        }
        for sign in sight.signs().iter().filter(|sign| !sign.is_at_right) {
            let is_under = |y: i32| {
                if sign.is_below {
                    y > edges.1 - SIGN
                } else {
                    y - LETTERS < edges.0 + SIGN
                }
            };
            let covered = row.names.iter().filter(|name| is_under(place.top + name.y));
            found.extend(covered.map(|name| format!("a sign lies on {}", name.text)));
        }
    }
    found
}

pub fn of_picture(visit: &Visit, screen: &Screen) -> Vec<String> {
    let (picture, loaded) = (&visit.view.picture, &visit.model.session.loaded);
    let layout = fit::layout(
        picture,
        screen.window.picture_width(),
        Some(screen.window.height - screen.band.height),
    );
    let drawing = svg(
        (&picture.wiring, &layout, &picture.scene),
        None,
        Palette::Page,
        visit.view.language,
    );

    let mut found = Vec::new();
    for (promise, count) in loaded.run.assessment.counts.iter().enumerate() {
        let (PromiseCount::Each { effect, .. } | PromiseCount::InOrder { relation: effect, .. }) = *count else {
            continue;
        };
        let name = loaded.program().short_relation_name(effect);
        let (present, missing) = drawn_entries(&drawing, name);
        let effects = effects_shown(visit, effect);
        if present < effects.len() || effects.iter().any(|moment| *moment > picture.scene.moment) {
            found.push(format!(
                "{name} has {present} of {effects:?} at {:?}",
                picture.scene.moment
            ));
        }
        if missing != losses_shown(visit, promise) {
            found.push(format!("{name} misses {missing}, not {}", losses_shown(visit, promise)));
        }
    }
    found
}

fn is_followed(visit: &Visit, items: &[ItemId]) -> bool {
    let followed = visit.model.session.loaded.followed_items();
    followed.is_none_or(|followed| items.iter().any(|item| followed.contains(item)))
}

/// The moments at which the items shown have got their entries in a relation.
fn effects_shown(visit: &Visit, relation: Relation) -> Vec<Moment> {
    let loaded = &visit.model.session.loaded;
    let journeys = loaded.run.journeys(&loaded.scenario);
    let mut moments = Vec::new();
    for fact in loaded.run.trace.last.facts(relation).iter() {
        let items = journeys.of_entry(Entry {
            relation,
            identity: fact.identity,
        });
        if fact.change == Change::Insert && is_followed(visit, items) {
            moments.push(Moment::After(fact.stamp.event));
        }
    }
    moments
}

fn losses_shown(visit: &Visit, promise: usize) -> usize {
    let loaded = &visit.model.session.loaded;
    let journeys = loaded.run.journeys(&loaded.scenario);
    let findings = loaded.run.findings().iter();
    let losses = findings.filter(|finding| (finding.promise, finding.kind) == (promise, FindingKind::Lost));
    let causes = losses.map(|loss| journeys.entry_of(&loss.subject, &loaded.run.trace).expect("a cause"));
    causes
        .filter(|cause| is_followed(visit, journeys.of_entry(*cause)))
        .count()
}

/// Reads from a drawing how many entries a relation has and how many it misses, as rows or as "+2" and "2 more".
fn drawn_entries(drawing: &str, name: &str) -> (usize, usize) {
    let Some((_, rest)) = drawing.split_once(&format!("data-relation=\"{name}\"")) else {
        return (0, 0);
    };
    let end = ["data-relation", "picture-box"]
        .iter()
        .filter_map(|next| rest.find(next))
        .min();
    let elements = &rest[..end.unwrap_or(rest.len())];
    let rows = elements.matches("picture-row").count() - elements.matches("picture-row refused").count();
    let mut missing = elements.matches("never came").count();
    let mut present = rows - missing;

    let number = |text: Option<&str>| text.and_then(|text| text.parse().ok()).unwrap_or(0);
    for text in elements.split(['<', '>']) {
        present += number(text.strip_prefix('+').or(text.strip_suffix(" more")));
        missing += number(text.split_once(" +").map(|(_, others)| others));
    }
    (present, missing)
}
