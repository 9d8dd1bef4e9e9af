//! Lanes of tables, queues and outside parties: the states of rows and messages in words, arrows, refusals and breaches.

use super::layout::{LAPTOP, shapes, sheet};
use super::*;
use crashpoint::app::run_view::blocks::BlockClass;
use crashpoint::app::timeline::layout::{Shape, Sheet, TimelineRoom};
use crashpoint::app::timeline::view::{ArrowKind, BarKind, BlockForm};

/// Each track of a lane as "name: state, state".
fn tracks(model: &Model, name: &str) -> Vec<String> {
    let shown = view(model);
    let tracks = lane(&shown, name).1.tracks.iter().map(|track| {
        let states: Vec<&str> = track.bars.iter().map(|bar| bar.state.as_str()).collect();
        format!("{}: {}", track.name, states.join(", "))
    });
    tracks.collect()
}

fn steps(model: &Model, name: &str) -> Vec<String> {
    let shown = view(model);
    let blocks = lane(&shown, name).1.blocks.iter();
    blocks
        .map(|block| format!("{} / {}", block.label, block.detail))
        .collect()
}

#[test]
fn an_outbox_row_is_not_committed_then_open_then_sent() {
    let model = preset("O10");
    assert_eq!(tracks(&model, "outbox"), ["evt-1003: not committed yet, open, sent"]);
    assert_eq!(
        tracks(&model, "events"),
        ["evt-1003: held by Warehouse", "evt-1003: copy 2"]
    );
    let shown = view(&model);
    let tracks = shown.timeline.lanes.iter().flat_map(|lane| &lane.tracks);
    let colours: Vec<&str> = tracks.map(|track| track.item.class).collect();
    assert_eq!(
        colours, ["item-1"; 6],
        "order, outbox row, two messages, inbox row, parcel"
    );
}

#[test]
fn arrows_lead_from_the_row_to_the_relay_to_the_queue_to_the_consumer() {
    let timeline = view(&preset("O10")).timeline;
    let name = |lane: usize| timeline.lanes[lane].name.as_str();
    let arrows = timeline.arrows.iter().map(|arrow| match arrow.kind {
        ArrowKind::Read => format!("{} > {}", name(arrow.store), name(arrow.process)),
        ArrowKind::Write => format!("{} > {}", name(arrow.process), name(arrow.store)),
        ArrowKind::Refused => format!("{} x {}", name(arrow.process), name(arrow.store)),
    });
    let way = ["outbox > Relay", "Relay > events", "events > Warehouse"];
    assert_eq!(
        arrows.collect::<Vec<_>>(),
        [&way[..], &way, &["Relay > outbox", "Warehouse x inbox"]].concat()
    );
}

#[test]
fn a_refusal_of_the_inbox_is_said_at_the_step_and_at_the_row() {
    let model = preset("I2");
    assert!(steps(&model, "Claims").contains(&"insert inbox / refused".to_owned()));
    let shown = view(&model);
    let notes: Vec<&str> = lane(&shown, "inbox")
        .1
        .notes
        .iter()
        .map(|note| note.text.as_str())
        .collect();
    assert_eq!(notes, ["already there"]);
}

#[test]
fn a_long_call_is_a_bar_from_its_request_past_the_end_of_the_lease() {
    let model = preset("P5");
    let sheet = sheet(&model, LAPTOP);
    let saying = |words: &str| {
        let found = shapes(&sheet).find(|shape| shape.texts.iter().any(|text| text.text == words));
        found.unwrap_or_else(|| panic!("nothing says {words}"))
    };
    let (call, lease) = (saying("takes 40 s"), saying("timed out (30 s)"));
    assert!(call.x < lease.x && lease.right() < call.right(), "{call:?} {lease:?}");
    assert!(saying("a second time").class.contains("breach"));
    assert!(saying("too late").x > call.right());
    assert!(
        sheet.rows.iter().all(|row| row.dots.is_none()),
        "it breaks without a fault"
    );
}

#[test]
fn a_missing_effect_never_came() {
    let shown = view(&open_at(""));
    let bars = &lane(&shown, "events").1.tracks[0].bars;
    assert_eq!((bars[0].kind, bars[0].state.as_str()), (BarKind::Missing, "never came"));
}

#[test]
fn a_crash_before_the_commit_rolls_the_row_back() {
    let mut model = open_at("");
    update(&mut model, TimelineMessage::PutMarker { lane: 0, point: 2 });
    assert_eq!(tracks(&model, "orders"), ["1001: rolled back"]);
    update(&mut model, Command::MovePlayHead(PlayHead::after_event(1)));
    assert_eq!(
        tracks(&model, "orders"),
        ["1001: not committed yet"],
        "the crash is still to come"
    );
}

#[test]
fn a_lane_shows_each_value_of_an_updated_row() {
    let model = preset("I6");
    let shown = view(&model);
    let row = lane(&shown, "counter")
        .1
        .tracks
        .iter()
        .find(|track| track.entry.is_some());
    let committed = row
        .expect("the row")
        .bars
        .iter()
        .filter(|bar| bar.kind != BarKind::Uncommitted);
    let digits: String = committed
        .filter_map(|bar| bar.state.chars().find(char::is_ascii_digit))
        .collect();
    assert_eq!(digits, "678");
}

#[test]
fn steps_of_a_service_that_works_later_are_not_struck_out() {
    let mut model = preset("O10");
    let relay = lane(&view(&model), "Relay").0;
    update(&mut model, TimelineMessage::PutMarker { lane: relay, point: 0 });
    let shown = view(&model);
    let prevented = |name| -> Vec<BlockForm> {
        let blocks = lane(&shown, name).1.blocks.iter();
        blocks
            .filter(|block| block.class == BlockClass::Prevented)
            .map(|block| block.form)
            .collect()
    };
    assert_eq!(prevented("Relay"), [BlockForm::Boxed; 2]);
    assert_eq!(prevented("Warehouse"), [BlockForm::Postponed; 5]);
}

#[test]
fn tables_of_the_same_name_are_told_apart_by_their_database() {
    let model = text(
        "scenario T\ndatabase a\n  table outbox (id int)\ndatabase b\n  table outbox (id int)\n\
         service A on a\n  at 0s insert into outbox (id) values (1)\nservice B on b\n  at 0s insert into outbox (id) values (2)\n",
    );
    let shown = view(&model);
    let labels: Vec<&str> = shown.timeline.lanes.iter().map(|lane| lane.label.as_str()).collect();
    assert_eq!(labels, ["A", "a.outbox", "B", "b.outbox"]);
}

#[test]
fn a_service_that_is_down_has_one_span_that_ends_with_its_restart() {
    let shown = view(&preset("P11"));
    let own = lane(&shown, "Payment#2").1;
    assert_eq!(
        own.spans.iter().map(|span| span.to).collect::<Vec<_>>(),
        [own.blocks[0].from]
    );
}

#[test]
fn an_outbox_row_that_comes_and_goes_within_a_fold_keeps_its_name() {
    let model = preset("masstransit");
    let (timeline, sheet) = (view(&model).timeline, sheet(&model, LAPTOP));
    let is_outbox = |lane: usize| timeline.lanes[lane].name == "outbox_message";
    let rows = sheet.rows.iter().filter(|row| row.place.lane.is_some_and(is_outbox));
    let named = rows.filter(|row| {
        row.shapes
            .iter()
            .flat_map(|shape| &shape.texts)
            .any(|text| text.name.contains("1003"))
    });
    assert_eq!(named.count(), 2);
}

/// A window in which all lanes have their rows.
const TALL: TimelineRoom = TimelineRoom {
    height: 900,
    height_max: 900,
    ..LAPTOP
};

/// The steps that are drawn on a lane, from left to right.
fn drawn_steps(model: &Model, sheet: &Sheet, name: &str) -> Vec<Shape> {
    let index = lane(&view(model), name).0;
    let rows = sheet.rows.iter().filter(|row| row.place.lane == Some(index));
    let shapes = rows.flat_map(|row| &row.shapes);
    shapes
        .filter(|shape| shape.class.starts_with("block"))
        .cloned()
        .collect()
}

fn first_line(shape: &Shape) -> &str {
    shape.texts.first().map_or("", |text| &text.text)
}

#[test]
fn a_call_spans_its_handler_and_has_an_arrow_to_it() {
    for (step, attempts) in [("second-voucher", 1), ("lost-reply", 2)] {
        let mut model = open_at(&format!("learn/inbox/{step}"));
        // The same program without the lesson's cover.
        model = text(&model.session.text);
        for width in [1280, 800] {
            let sheet = sheet(&model, TimelineRoom { width, ..TALL });
            let steps = drawn_steps(&model, &sheet, "Provider");
            let calls: Vec<&Shape> = steps
                .iter()
                .filter(|step| first_line(step).starts_with("call"))
                .collect();
            let work = drawn_steps(&model, &sheet, "Shop");
            assert_eq!((calls.len(), work.len()), (attempts, 3 * attempts), "{step} at {width}");
            for (call, work) in calls.into_iter().zip(work.chunks(3)) {
                assert!(
                    call.x <= work[0].x && work[2].right() <= call.right(),
                    "{call:?} {work:?}"
                );
                let mut arrows = sheet.wires.iter().filter(|wire| wire.has_tip && wire.from < wire.to);
                assert!(
                    arrows.any(|wire| wire.x == work[0].x + work[0].width / 2),
                    "{step} at {width}"
                );
            }
        }
    }
}

#[test]
fn steps_that_happen_on_time_are_drawn_once() {
    let model = preset("Q5");
    let sheet = sheet(&model, TALL);
    let steps = drawn_steps(&model, &sheet, "Payment");
    let held = shapes(&sheet).find(|shape| first_line(shape).starts_with("delivery 2"));
    let second = steps.iter().rfind(|step| first_line(step) == "call bank");
    assert!(held.expect("the second delivery").x <= second.expect("its call").x);
    let outage = sheet.markers[0].expect("the outage");
    assert!(
        steps[0].x <= outage.x,
        "the first call is under way when the broker goes down"
    );
    let words: Vec<&str> = steps
        .iter()
        .map(first_line)
        .filter(|words| words.starts_with(['c', 'a']))
        .collect();
    assert_eq!(words, ["call bank", "ack", "call bank", "ack"]);
}

#[test]
fn calls_that_take_the_same_time_have_the_same_width() {
    for id in ["P5", "Q5"] {
        let sheet = sheet(&preset(id), TALL);
        let calls = shapes(&sheet).filter(|shape| first_line(shape) == "call bank");
        let widths: Vec<i32> = calls.map(|call| call.width).collect();
        assert!(
            matches!(widths[..], [one, other] if one.abs_diff(other) < 20),
            "{id}: {widths:?}"
        );
    }
}

#[test]
fn the_message_that_waits_comes_first_and_its_steps_name_it() {
    let model = preset("P9");
    assert_eq!(
        tracks(&model, "payments")[0],
        "cancel-4711-01: waiting, held by Payment#1"
    );
    assert!(steps(&model, "Payment#1").ends_with(&["note / called back".into(), "ack / cancel-4711-01".into()]));
}

#[test]
fn the_stem_of_a_marker_ends_below_a_label() {
    let model = preset("C62-ok");
    let sheet = sheet(&model, TALL);
    let pin = sheet.markers[0].expect("the lost request");
    let texts = sheet.rows.iter().flat_map(|row| {
        let texts = row.shapes.iter().flat_map(|shape| &shape.texts);
        texts
            .filter(|text| text.is_crossed_at(pin.x))
            .map(|text| row.place.top + text.y)
    });
    let above = texts.filter(|line| *line < pin.y).max().expect("the label of its step");
    assert!((above..above + 10).contains(&pin.top), "{above} {pin:?}");
}

#[test]
fn a_crash_on_the_path_of_another_fault_strikes_out_the_step_of_that_path() {
    let shown = view(&preset("saga"));
    let blocks = lane(&shown, "Shop").1.blocks.iter();
    let prevented = blocks.filter(|block| block.class == BlockClass::Prevented);
    let words = Vec::from_iter(prevented.map(|block| (&*block.label, &*block.detail)));
    assert_eq!(words, [("call", "refunds")]);
}
