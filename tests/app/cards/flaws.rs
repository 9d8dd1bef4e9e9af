//! The rules that the cards of any system obey.

use super::drawn::{Area, Drawn, DrawnArrow};
use crashpoint::app::picture::fit;
use crashpoint::app::{Model, view};
use crashpoint::catalog::{challenges, scenarios};
use crashpoint::engine::simulation::{EVENTS_MAX, end_of};
use crashpoint::model::program::{Destination, Program, Relation, Request, TriggerKind};
use std::rc::Rc;

/// The picture's room on a laptop, in a large window, on a phone and in an embed.
const ROOMS: [(i32, Option<i32>); 4] = [(1330, Some(200)), (1408, Some(380)), (382, Some(200)), (688, None)];
const TYPE_MIN: f64 = 11.0;

/// Empty for a system that is not drawn as cards.
pub fn of_cards(model: &Model) -> Vec<String> {
    let (shown, program) = (view(model), model.session.loaded.program());
    if !fit::has_cards(&shown.picture) {
        let id = &model.session.loaded.scenario.id;
        let is_known = scenarios::find(id).is_some() || challenges::find(id).is_some();
        assert!(is_known, "no cards for\n{}", model.session.text);
        return Vec::new();
    }

    let mut all = Vec::new();
    for (width, height) in ROOMS {
        let drawn = Drawn::of(&shown.picture, width, height, shown.language);
        let mut found = of_boxes(&drawn);
        found.extend(of_arrows(&drawn));
        found.extend(of_requests(&drawn, program));
        found.extend(of_numbers(&drawn, &model.session.loaded.scenario.program));
        found.extend(of_texts(&drawn));
        all.extend(found.iter().map(|flaw| format!("{width} wide: {flaw}")));
    }
    all
}

fn whole(drawn: &Drawn) -> Area {
    Area::spanning((0, 0), (drawn.layout.width, drawn.layout.height))
}

fn of_boxes(drawn: &Drawn) -> Vec<String> {
    let lines = drawn.parts.iter().filter(|(key, _)| !key.starts_with("database:"));
    let mut found = Vec::new();
    for areas in [Vec::from_iter(&drawn.cards), Vec::from_iter(lines)] {
        for (index, (name, area)) in areas.iter().enumerate() {
            let covered = areas[..index].iter().filter(|(_, other)| area.meets(*other));
            found.extend(covered.map(|(other, _)| format!("{name} covers {other}")));
            if !whole(drawn).contains(*area) {
                found.push(format!("{name} is outside"));
            }
        }
    }
    found
}

/// A curve stays within the rectangle between its ends.
fn stretches(arrow: &DrawnArrow) -> Vec<Area> {
    if arrow.is_curve {
        return vec![Area::spanning(arrow.points[0], arrow.points[3])];
    }
    arrow
        .points
        .windows(2)
        .map(|pair| Area::spanning(pair[0], pair[1]))
        .collect()
}

fn of_arrows(drawn: &Drawn) -> Vec<String> {
    let mut found = Vec::new();
    for arrow in &drawn.arrows {
        for stretch in stretches(arrow) {
            let crossed = drawn.cards.iter().filter(|(_, card)| card.meets(stretch));
            found.extend(crossed.map(|(name, _)| format!("{:?} crosses {name}", arrow.points)));
            if !whole(drawn).contains(stretch) {
                found.push(format!("{:?} is outside", arrow.points));
            }
        }
    }

    // Only the first and the last stretch of an arrow may be shared.
    let cornered = Vec::from_iter(drawn.arrows.iter().filter(|arrow| !arrow.is_curve));
    let inner = |arrow: &DrawnArrow| stretches(arrow)[1..arrow.points.len() - 2].to_vec();
    for (index, arrow) in cornered.iter().enumerate() {
        let others = Vec::from_iter(cornered[..index].iter().flat_map(|other| inner(other)));
        if inner(arrow)
            .iter()
            .any(|one| others.iter().any(|other| run_together(*one, *other)))
        {
            found.push(format!("{:?} runs along another arrow", arrow.points));
        }
    }
    found
}

fn run_together(one: Area, other: Area) -> bool {
    const APART: i32 = 4;
    let are_level = one.top == one.bottom && other.top == other.bottom;
    let are_upright = one.left == one.right && other.left == other.right;
    let share_width = one.left < other.right && other.left < one.right;
    let share_height = one.top < other.bottom && other.top < one.bottom;
    (are_level && share_width && (one.top - other.top).abs() < APART)
        || (are_upright && share_height && (one.left - other.left).abs() < APART)
}

/// A folded table has no line of its own, so its card stands for it.
fn line_of(drawn: &Drawn, program: &Program, relation: Relation) -> Area {
    let name = program.relation_name(relation);
    let found = match relation {
        Relation::Table { database, .. } => drawn.part(&format!("table:{name}")).or_else(|| {
            let database = &program.databases[usize::from(database)].name;
            drawn.part(&format!("database:{database}"))
        }),
        Relation::Queue(_) => drawn.part(&format!("queue:{name}")),
        _ => drawn.part(&format!("outside:{name}")),
    };
    found.unwrap_or_else(|| panic!("{name} is not drawn"))
}

/// The line of a service, and those of its inputs.
fn lines_of_service(drawn: &Drawn, name: &str) -> Vec<Area> {
    let key = format!("service:{name}");
    let lines = drawn
        .parts
        .iter()
        .filter(|(other, _)| other.split('/').next() == Some(&key));
    lines.map(|(_, line)| *line).collect()
}

fn places_of(drawn: &Drawn, program: &Program, request: &Request) -> Vec<Area> {
    let line = |relation| line_of(drawn, program, relation);
    match *request {
        Request::Sql {
            database,
            ref statement,
            ..
        } => {
            let tables = statement.tables_read().into_iter().chain(statement.tables_written());
            tables.map(|table| line(Relation::Table { database, table })).collect()
        }
        Request::Publish { destination, .. } => match destination {
            Destination::Queue(queue) => vec![line(Relation::Queue(queue))],
            Destination::Topic(topic) => {
                let name = &program.topics[usize::from(topic)].name;
                let card = drawn.cards.iter().find(|(first, _)| **first == **name);
                vec![card.expect("a card for each topic").1]
            }
        },
        Request::Redrive { to, .. } => vec![line(Relation::Queue(to))],
        Request::CallOutside { outside, .. } => vec![line(Relation::Outside(outside))],
        Request::CallService { service, .. } => {
            let lines = lines_of_service(drawn, &program.services[usize::from(service)].name);
            vec![lines.into_iter().reduce(Area::around).expect("a line for each service")]
        }
        _ => Vec::new(),
    }
}

fn of_requests(drawn: &Drawn, program: &Program) -> Vec<String> {
    let mut found = Vec::new();
    for service in &program.services {
        let lines = lines_of_service(drawn, &service.name);
        let inputs = if lines.len() > 1 { &lines[1..] } else { &lines[..] };
        for (_, text_line, request) in service.requests() {
            for place in places_of(drawn, program, request) {
                let shares_card = drawn.card_around(place) == drawn.card_around(lines[0]);
                // A poller reads and marks its table by the arrow that brings its work.
                let is_polled = matches!(request, Request::Sql { .. })
                    && inputs.iter().any(|line| drawn.arrow(place, *line).is_some());
                if !shares_card && !is_polled && inputs.iter().all(|line| drawn.arrow(*line, place).is_none()) {
                    found.push(format!("the request in line {text_line} has no arrow"));
                }
            }
        }
        for trigger in &service.triggers {
            let TriggerKind::Receive { queue, .. } = trigger.kind else {
                continue;
            };
            let (source, name) = (
                line_of(drawn, program, Relation::Queue(queue)),
                &*program.queues[usize::from(queue)].name,
            );
            let mut own = inputs
                .iter()
                .filter(|line| lines.len() == 1 || drawn.texts_in(**line).contains(&name));
            let goes_back = drawn.card_around(source).left >= drawn.card_around(lines[0]).left;
            let is_label = |text: &&str| {
                text.strip_prefix("↩ ")
                    .is_some_and(|names| names.split(", ").any(|reader| *reader == *service.name))
            };
            // A message can take the place of the label.
            let has_label = drawn.texts_in(source).iter().any(is_label)
                || drawn.texts_in(source).iter().filter(|text| **text != name).count() > 1;
            if !own.any(|line| {
                if goes_back {
                    has_label && lines.len() > 1
                } else {
                    drawn.arrow(source, *line).is_some()
                }
            }) {
                found.push(format!(
                    "the receive in line {} has no arrow, or no label",
                    trigger.line
                ));
            }
        }
    }
    found
}

/// Where a message comes back, the cards are numbered as their first messages and calls come in the run without faults.
fn of_numbers(drawn: &Drawn, program: &Rc<Program>) -> Vec<String> {
    if !drawn.svg.contains("picture-number") {
        return Vec::from_iter(drawn.svg.contains('↩').then(|| "an answer without numbers".to_owned()));
    }
    let (end, _) = end_of(program, &[], EVENTS_MAX);
    let sent = program
        .relations()
        .filter(|relation| !matches!(relation, Relation::Table { .. }));
    let mut firsts =
        Vec::from_iter(sent.filter_map(|relation| Some((end.facts(relation).get(0)?.stamp.event, relation))));
    firsts.sort_by_key(|(event, relation)| (*event, matches!(relation, Relation::Queue(_))));

    let (mut cards, mut found) = (Vec::new(), Vec::new());
    for (_, relation) in firsts {
        let (card, name) = (
            drawn.card_around(line_of(drawn, program, relation)),
            program.short_relation_name(relation),
        );
        cards.extend(Some(card).filter(|card| !cards.contains(card)));
        let number = (1 + cards.iter().position(|other| *other == card).expect("its card")).to_string();
        let inputs = drawn.parts.iter().filter(|(key, line)| {
            key.contains('/') && drawn.texts_in(*line).len() == 2 && drawn.texts_in(*line)[1] == name
        });
        if inputs
            .map(|(_, line)| *line)
            .chain([card])
            .any(|place| drawn.texts_in(place)[0] != number)
        {
            found.push(format!("{name} does not have the number {number}"));
        }
    }
    found
}

fn of_texts(drawn: &Drawn) -> Vec<String> {
    let narrowed = drawn.svg.split("textLength").skip(1);
    let mut found = Vec::from_iter(narrowed.map(|rest| format!("no room for {:?}", rest.split(['>', '<']).nth(1))));
    if drawn.smallest_type() < TYPE_MIN {
        found.push(format!("type of {} pixels", drawn.smallest_type()));
    }
    found
}
