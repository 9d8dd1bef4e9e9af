//! The boxes of the system picture, and what they hold at the play head.

use super::Run;
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::base::texts::Language;
use crashpoint::export::picture::{self, Frame, Layout, Look, Moment, Palette, Room, Scene, Wiring};
use crashpoint::judge::story::Decisive;

/// Room for the picture in windows of 1280 and 390 pixels, and beside the panel.
const WIDTHS: [i32; 3] = [1248, 366, 800];

fn spoken(run: &Run, moment: Moment) -> Vec<String> {
    let wiring = Wiring::of(&run.scenario, Language::En);
    picture::spoken(
        &wiring,
        &Scene::of(&run.pictured(Language::En), &wiring, moment),
        Language::En,
    )
}

fn assert_says(run: &Run, moment: Moment, lines: &[&str]) {
    let said = spoken(run, moment);
    for line in lines {
        assert!(said.iter().any(|own| own == line), "{line:?} is not among {said:#?}");
    }
}

fn layout(run: &Run, language: Language, width: i32) -> (Wiring, Layout) {
    let wiring = Wiring::of(&run.scenario, language);
    let layout = Layout::of(&wiring, &Room::of(&run.pictured(language), &wiring), width);
    (wiring, layout)
}

fn overlap(boxes: &[Frame]) -> bool {
    let meet = |one: &Frame, other: &Frame| {
        other.x < one.right() && one.x < other.right() && other.y < one.bottom() && one.y < other.bottom()
    };
    (0..boxes.len()).any(|index| boxes[..index].iter().any(|other| meet(&boxes[index], other)))
}

#[test]
fn the_outbox_and_the_inbox_are_seen_at_work() {
    let run = Run::preset("O10");
    let after = |words| Moment::After(run.event(words));
    assert_says(
        &run,
        Moment::Start,
        &["database shop, outbox: empty", "Shop, in memory: nothing"],
    );
    assert_says(
        &run,
        after("into the outbox"),
        &[
            "database shop, outbox: evt-1003 (open, not final yet)",
            "Shop, in memory: 1003",
        ],
    );
    assert_says(
        &run,
        after("Relay crashes"),
        &[
            "database shop, outbox: evt-1003 (open)",
            "Relay, crashed, memory wiped: 1003 (removed)",
        ],
    );
    assert_says(
        &run,
        after("already has"),
        &[
            "database shop, outbox: evt-1003 (sent)",
            "broker, events: evt-1003 (copy 2); held by Warehouse",
            "database warehouse, inbox: evt-1003; evt-1003 (is already there, refused)",
        ],
    );
}

#[test]
fn a_lease_runs_out_while_a_call_is_under_way() {
    let run = Run::preset("P5");
    assert_says(
        &run,
        Moment::After(run.event("still works")),
        &[
            "Payment#1, timed out: pay-4711-01",
            "broker, payments: pay-4711-01 (delivery 2); Payment#2, 30 s left",
            "outside bank: pay-4711-01 (amount 1200, not final yet); working, 30 s of 40 s",
        ],
    );
}

#[test]
fn a_loss_shows_only_at_the_end() {
    let run = Run::preset("O1");
    assert_says(&run, Moment::After(run.event("crashes")), &["broker, events: empty"]);
    assert_says(&run, Moment::End, &["broker, events: 1001 (never came)"]);
}

#[test]
fn a_partitioned_queue_shows_its_offsets() {
    let run = Run::of(
        "scenario log\nbroker kafka\n  queue events partitions 1\nservice Shop\n  at 0s\n    publish events (id = 'a')\n    \
         publish events (id = 'b')\nservice Reader\n  receive events as m\n    if m.id = 'a'\n      ack m\n",
    );
    let said = spoken(&run, Moment::End).join("\n");
    assert!(said.contains("partition 0: offset 1 of 2"), "{said}");
}

#[test]
fn many_rows_fold_to_the_one_in_use_and_a_count() {
    let run = Run::preset("P10-four");
    let (wiring, layout) = layout(&run, Language::En, WIDTHS[0]);
    let scene = Scene::of(
        &run.pictured(Language::En),
        &wiring,
        Moment::After(run.event("writes pay-8")),
    );
    let (paid, contents) = scene.stores.first_key_value().expect("the table");
    let (lines, more) = contents.folded(layout.rows(*paid));
    assert!(
        lines.iter().any(|line| line.key == "pay-8" && line.is_active),
        "{lines:?}"
    );
    assert!(more > 0 && lines.len() + more == contents.count);
}

#[test]
fn the_boxes_of_a_pipeline_stand_in_its_order() {
    let (_, layout) = layout(&Run::preset("I15"), Language::De, WIDTHS[0]);
    let boxes: Vec<Frame> = layout.boxes().collect();
    assert!(
        boxes.len() == 6 && boxes.is_sorted_by(|one, next| one.right() < next.x),
        "{boxes:?}"
    );
}

#[test]
fn every_preset_has_boxes_apart_whole_texts_and_its_breach_in_sight() {
    let mut faults = Vec::new();
    for (id, run) in Run::presets() {
        let opening = Decisive::of(&run.scenario, &run.trace, &run.assessment).opening;
        for (language, width) in Language::ALL
            .into_iter()
            .flat_map(|language| WIDTHS.map(|width| (language, width)))
        {
            let mut check =
                |holds: bool, what: &str| faults.extend((!holds).then(|| format!("{id} {language:?} {width}: {what}")));
            let (wiring, layout) = layout(&run, language, width);
            let boxes: Vec<Frame> = layout.boxes().collect();
            check(!overlap(&boxes), "boxes overlap");
            for own in &boxes {
                check(
                    own.x >= 0 && own.right() <= layout.width && own.bottom() <= layout.height,
                    "a box is outside",
                );
            }
            // The page draws a zigzag down to three quarters of its size. Beyond that it scrolls, which a story must not.
            let is_story = PATTERNS.iter().any(|pattern| pattern.stories.contains(&id));
            let is_small = layout.is_upright && (!is_story || layout.width * 75 <= 352 * 100);
            // Cards keep the size of their type, and so scroll in a narrow room.
            let has_cards = run.scenario.program.services.len() >= 4;
            check(
                layout.width == width || (is_small || has_cards) && width < 1000,
                &format!("{} wide", layout.width),
            );
            let scene = Scene::of(
                &run.pictured(language),
                &wiring,
                opening.map_or(Moment::End, Moment::After),
            );
            let svg = picture::svg((&wiring, &layout, &scene), None, Palette::Light, language);
            let narrowed = svg
                .split("textLength")
                .nth(1)
                .and_then(|rest| rest.split(['>', '<']).nth(1));
            check(narrowed.is_none(), &format!("no room for {narrowed:?}"));
            check(!svg.contains("#000000"), "a colour is not in the palette");
            check(
                svg.contains("breach") != run.assessment.findings.is_empty(),
                "the breach is not marked",
            );
            for (relation, contents) in &scene.stores {
                let name = run.scenario.program.short_relation_name(*relation);
                let is_drawn = contents
                    .folded(layout.rows(*relation))
                    .0
                    .iter()
                    .any(|line| line.look != Look::Missing);
                check(
                    is_drawn || contents.count == 0 || !["outbox", "inbox"].contains(&name),
                    "a folded outbox or inbox",
                );
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_name_with_markup_stays_text() {
    let run =
        Run::of("scenario x\nbroker mq\n  queue work\nservice Client\n  at 0s publish work (id = '<script>\"&')\n");
    let (wiring, layout) = layout(&run, Language::En, WIDTHS[0]);
    let scene = Scene::of(&run.pictured(Language::En), &wiring, Moment::End);
    let svg = picture::svg((&wiring, &layout, &scene), None, Palette::Page, Language::En);
    assert!(
        svg.contains("&lt;script&gt;&quot;&amp;") && !svg.contains("<script"),
        "{svg}"
    );
}

#[test]
fn beside_the_panel_an_outbox_and_an_inbox_take_less_than_half_of_the_window() {
    let (_, layout) = layout(&Run::preset("O10"), Language::De, WIDTHS[2]);
    assert!(layout.is_upright && layout.height <= 340, "{}", layout.height);
}

#[test]
#[ignore = "slow: make test-all"]
fn every_imported_diagram_gets_a_picture_and_one_that_holds_opens_with_its_work_done() {
    let mut holding = 0;
    for file in std::fs::read_dir(format!("{}/tests/import/diagrams", crate::ROOT)).expect("the diagrams") {
        let path = file.expect("a file").path();
        let text = std::fs::read_to_string(&path).expect("a text");
        let Some(import) = crashpoint::import::import_text(&text, 0, &Default::default(), false) else {
            continue;
        };
        let run = Run::of(&import.text);
        for width in WIDTHS {
            let boxes: Vec<Frame> = layout(&run, Language::De, width).1.boxes().collect();
            assert!(!overlap(&boxes), "{path:?} {width}: {boxes:?}");
        }
        if import.outcome.verdict.is_healthy() {
            assert!(
                !run.journeys.hops().is_empty(),
                "{path:?}: nothing happens under {:?}",
                run.faults
            );
            holding += 1;
        }
    }
    assert!(holding >= 5, "{holding}");
}

#[test]
fn a_row_that_lacks_a_change_is_not_called_missing_and_only_the_first_unused_wire_is_red() {
    let run = Run::of(
        "\
scenario refund
database db
  table refunds (id int primary key, status text default 'pending')
broker mq
  queue requested
outside stripe (id int)
service Api on db
  at 0s
    insert into refunds (id) values (7)
    publish requested (id = 7)
service Worker on db
  receive requested as m
    call stripe (id = m.id)
    update refunds set status = 'done' where id = :m.id
    ack m
crash after Api.insert-refunds.1 restart 5s
promise one stripe for each db.refunds matching effect.id = cause.id
promise one db.refunds.changes where change = 'update' for each db.refunds matching effect.id = cause.id
",
    );
    assert_says(
        &run,
        Moment::End,
        &[
            "database db, refunds: 7 (change missing)",
            "outside stripe: 7 (never came)",
        ],
    );
    let (wiring, layout) = layout(&run, Language::En, WIDTHS[0]);
    let scene = Scene::of(&run.pictured(Language::En), &wiring, Moment::End);
    let svg = picture::svg((&wiring, &layout, &scene), None, Palette::Page, Language::En);
    let red = svg.matches("stroke-linejoin=\"round\" stroke=\"var(--bad)\"").count();
    assert_eq!(red, 1, "the publish, not the insert before it or the call after it");
}

#[test]
fn a_log_shows_no_record_of_a_crashed_reader_as_held() {
    let run = Run::preset("B2");
    let said = spoken(&run, Moment::After(run.event("Consumer restarts"))).join("\n");
    assert!(!said.contains("delivered") && !said.contains(" left"), "{said}");
}

#[test]
fn a_message_with_other_contents_is_no_copy() {
    let run = Run::preset("Q7");
    for event in (0..).take(run.trace.events.len()) {
        let said = spoken(&run, Moment::After(event)).join("\n");
        assert!(!said.contains("copy"), "{said}");
    }
}

fn drawn(run: &Run, language: Language) -> String {
    let (wiring, layout) = layout(run, language, WIDTHS[0]);
    let scene = Scene::of(&run.pictured(language), &wiring, Moment::Start);
    picture::svg((&wiring, &layout, &scene), None, Palette::Light, language)
}

#[test]
fn a_breach_is_shown_with_the_lease_that_caused_it() {
    let run = Run::preset("P5");
    let opening = Decisive::of(&run.scenario, &run.trace, &run.assessment).opening;
    assert_says(
        &run,
        Moment::After(opening.expect("the second payment")),
        &["Payment#1, timed out: nothing", "Payment#2, in memory: pay-4711-01"],
    );
}

#[test]
fn no_wires_cross_in_the_point_to_point_stories_and_the_bank_stays_on_top() {
    for id in ["P2", "P3", "P5", "P6", "P8", "P9"] {
        let run = Run::preset(id);
        let svg = drawn(&run, Language::En);
        let paths = svg.split(" d=\"M").skip(1).filter_map(|rest| rest.split('"').next());
        let numbers = |path: &str| {
            path.split([' ', 'C'])
                .map(|number| number.parse().expect("a number"))
                .collect()
        };
        // Each curve has x and y of its start, of two control points and of its end.
        let curves: Vec<Vec<i32>> = paths.filter(|path| path.contains('C')).map(numbers).collect();
        assert!(curves.len() >= 3, "{id}: {svg}");
        for (one, other) in curves
            .iter()
            .flat_map(|one| curves.iter().map(move |other| (one, other)))
        {
            let crosses = one[0] == other[0] && one[1] < other[1] && one[7] > other[7];
            assert!(!crosses, "{id}: {one:?} {other:?}");
        }
        let said = spoken(&run, Moment::Start);
        let place = |name| said.iter().position(|line| line.starts_with(name));
        assert!(id == "P2" || place("outside bank") < place("database register"), "{id}");
    }
}

#[test]
fn only_a_broker_with_the_rules_of_a_product_has_its_name() {
    for (declared, head) in [
        ("sqs", "broker"),
        ("rabbit", "broker"),
        ("bus", "broker bus"),
        ("kafka like kafka", "Kafka"),
    ] {
        let text = format!("scenario x\nbroker {declared}\n  queue work\nservice A\n  at 0s publish work (id = 1)\n");
        assert_says(&Run::of(&text), Moment::Start, &[&format!("{head}, work: empty")]);
    }
}

#[test]
fn the_wires_of_a_german_picture_are_labelled_in_german() {
    let svg = drawn(&Run::preset("O5"), Language::De);
    for (german, english) in [("einfügen", "insert"), ("abfragen", "poll"), ("senden", "publish")] {
        assert!(svg.contains(german) && !svg.contains(english), "{english}: {svg}");
    }
}
