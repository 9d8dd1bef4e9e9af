//! The rules that the cards of any system obey.

use super::drawn::{Area, Drawn, DrawnArrow};
use crashpoint::app::picture::fit;
use crashpoint::app::{Model, view};
use crashpoint::model::program::{Destination, Program, Relation, Request, TriggerKind};

/// The picture's room on a laptop, in a large window, on a phone and in an embed.
const ROOMS: [(i32, Option<i32>); 4] = [(1330, Some(200)), (1408, Some(380)), (382, Some(200)), (688, None)];
const TYPE_MIN: f64 = 11.0;

/// Empty for a system that is not drawn as cards.
pub fn of_cards(model: &Model) -> Vec<String> {
    let (shown, program) = (view(model), model.session.loaded.program());
    if !fit::has_cards(&shown.picture) {
        assert!(program.services.len() < 4, "no cards for\n{}", model.session.text);
        return Vec::new();
    }

    let mut all = Vec::new();
    for (width, height) in ROOMS {
        let drawn = Drawn::of(&shown.picture, width, height, shown.language);
        let mut found = of_boxes(&drawn);
        found.extend(of_arrows(&drawn));
        found.extend(of_requests(&drawn, program));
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

fn line_of_service(drawn: &Drawn, program: &Program, service: u16) -> Area {
    let name = &program.services[usize::from(service)].name;
    drawn.part(&format!("service:{name}")).expect("a line for each service")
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
        Request::CallService { service, .. } => vec![line_of_service(drawn, program, service)],
        _ => Vec::new(),
    }
}

fn of_requests(drawn: &Drawn, program: &Program) -> Vec<String> {
    let mut found = Vec::new();
    for (number, service) in (0..).zip(&program.services) {
        let line = line_of_service(drawn, program, number);
        for (_, text_line, request) in service.requests() {
            for place in places_of(drawn, program, request) {
                let shares_card = drawn.card_around(place) == drawn.card_around(line);
                // A poller reads and marks its table by the arrow that brings its work.
                let is_polled = matches!(request, Request::Sql { .. }) && drawn.arrow(place, line).is_some();
                if !shares_card && !is_polled && drawn.arrow(line, place).is_none() {
                    found.push(format!("the request in line {text_line} has no arrow"));
                }
            }
        }
        for trigger in &service.triggers {
            if let TriggerKind::Receive { queue, .. } = trigger.kind
                && drawn
                    .arrow(line_of(drawn, program, Relation::Queue(queue)), line)
                    .is_none()
            {
                found.push(format!("the receive in line {} has no arrow", trigger.line));
            }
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
