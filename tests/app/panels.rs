//! Lanes, findings, picker, event list: what else is shown.

use super::*;
use crashpoint::app::core::session::Overlay;
use crashpoint::app::run_view::blocks::BlockClass;
use crashpoint::app::timeline::view::{LaneKind, SpanKind};

/// Each message of a queue, and whether it has left the queue at the end.
fn have_left(queue: &Lane) -> Vec<(&str, bool)> {
    let tracks = queue.tracks.iter();
    tracks
        .map(|track| (track.name.as_str(), track.bars.iter().all(|bar| bar.to.is_some())))
        .collect()
}

#[test]
fn messages_go_from_their_sender_through_the_queue_to_their_receiver() {
    let view = view(&preset("O10"));
    let names: Vec<&str> = view.timeline.lanes.iter().map(|lane| lane.name.as_str()).collect();
    assert_eq!(
        names,
        [
            "Shop",
            "orders",
            "outbox",
            "Relay",
            "events",
            "Warehouse",
            "inbox",
            "parcels"
        ]
    );
    let queue = lane(&view, "events").1;
    assert_eq!(queue.kind, LaneKind::Queue);
    assert_eq!(have_left(queue), [("evt-1003", true), ("evt-1003", true)]);
    let duplicate = lane(&view, "Warehouse")
        .1
        .blocks
        .iter()
        .find(|block| block.class == BlockClass::Error);
    assert!(
        duplicate
            .expect("the inbox refuses the copy")
            .title
            .contains("already has evt-1003")
    );
}

#[test]
fn a_crashed_process_is_down_until_its_restart() {
    let view = view(&open_at(""));
    let spans = &lane(&view, "Shop").1.spans;
    assert_eq!(spans.len(), 1);
    assert_eq!(
        (spans[0].kind, spans[0].from, spans[0].title.as_str()),
        (SpanKind::Down, 6, "down for 5 s")
    );
    assert_eq!(spans[0].from, marker(&view).position);
    let restart = lane(&view, "Shop").1.blocks.last().expect("the restart");
    assert_eq!(spans[0].to, restart.from);
}

#[test]
fn a_finding_has_a_subject_a_signature_and_an_explanation() {
    let view = view(&open_at(""));
    let finding = &view.findings.list[0];
    assert_eq!(
        (finding.subject.as_str(), finding.kind),
        ("order 1001", FindingKind::Lost)
    );
    assert!(finding.signature.contains("evt-1001"), "{}", finding.signature);
    assert_eq!(
        finding.conclusion,
        "Shop crashed after the commit and before the publish. Only its memory knew what was still to do."
    );
    let story: Vec<String> = finding.why.iter().map(|line| line.text.to_string()).collect();
    assert!(story.iter().any(|line| line.contains("commit")), "{story:?}");
    assert!(story.iter().any(|line| line.contains("crashes")), "{story:?}");
}

#[test]
fn presets_are_listed_only_while_the_picker_is_open() {
    let mut model = open_at("");
    assert!(view(&model).picker.is_empty());
    update(&mut model, Command::Show(Some(Overlay::Picker)));
    let groups = view(&model).picker.clone();
    let outbox = groups
        .iter()
        .find(|group| group.title == "Outbox")
        .expect("the outbox stories");
    let open: Vec<&str> = outbox
        .presets
        .iter()
        .filter(|preset| preset.open)
        .map(|preset| &*preset.id)
        .collect();
    assert_eq!(open, ["O1"]);
    assert_eq!(
        groups.iter().map(|group| group.presets.len()).sum::<usize>(),
        crashpoint::catalog::scenarios::all().len() + crashpoint::catalog::challenges::all().len() + 1,
        "and the template of a saga"
    );
    update(&mut model, Command::Open(Opening::Preset("O3".into())));
    assert!(view(&model).overlay.is_none());
}

#[test]
fn the_log_is_a_part_of_why() {
    let mut model = open_at("");
    assert!(view(&model).events.is_empty());
    update(&mut model, Command::SelectTab(crashpoint::app::result::TAB));
    assert_eq!(view(&model).events.len(), 5);
}

#[test]
fn a_long_run_is_drawn_in_part_with_a_notice() {
    let mut orders: String = (1..=300).map(|id| format!("({id}), ")).collect();
    orders.truncate(orders.len() - 2);
    let mut model = text(&format!(
        "scenario Long\n\ndatabase d\n  table outbox (id int primary key, sent boolean not null default false)\n  insert into outbox (id) values {orders}\nbroker b\n  queue q\n\n\
         service R on d\n  every 10s\n    rows = select id from outbox where not sent order by id limit 50\n    for row in rows\n      publish q (id = row.id)\n      \
         update outbox set sent = true where id = :row.id\n\npromise no d.outbox where not sent\n"
    ));
    update(&mut model, Command::FollowItem(None));
    let view = view(&model);
    assert!(view.timeline.cut.is_some());
    assert!(view.timeline.columns.len() <= 605, "{}", view.timeline.columns.len());
    assert_eq!(view.data.queues[0].messages.len(), 50);
    assert_eq!(view.data.queues[0].more, "… and 250 more");
    assert_eq!(view.verdict.verdict, Verdict::Healthy);
}

/// Nobody acknowledges, so the message comes back for ever.
const FOREVER: &str = "scenario Forever\n\nbroker b\n  queue q lease 1s\n\nservice S\n  at 0s publish q (id = 1)\n\n\
                       service R\n  receive q as m\n    fail\n\npromise no b.q\n";

#[test]
fn a_run_that_only_repeats_itself_is_answered_at_once() {
    let model = text(FOREVER);
    let ended = view(&model).verdict.ended.clone().expect("the run was cut");
    assert!(ended.ends_with("because the run only repeats itself."), "{ended}");
    assert!(model.session.long_run.is_none());
}

#[test]
fn an_endless_run_is_stopped_at_its_limit() {
    // The limit of attempts would end the repetition.
    let mut model = text(&FOREVER.replace("lease 1s", "lease 1s attempts 999999"));
    let cut = |model: &Model| view(model).verdict.ended.clone().expect("the run was cut");
    assert!(cut(&model).contains("running: 5,0"), "{}", cut(&model));
    finish(&mut model);
    let before_and_after = [Some(Verdict::Healthy), Some(Verdict::Unknown)];
    assert_eq!(verdicts(strip(&view(&model), "S")), before_and_after);
    assert!(cut(&model).contains("100,000 events"), "{}", cut(&model));
}

#[test]
fn a_run_that_ends_where_its_text_says_has_no_notice() {
    let model = text(
        "scenario Endless\n  until 1min\n\ndatabase d\n  table t (id int primary key)\n\nservice S on d\n  every 1s\n    insert into t (id) values (1)\n    on duplicate done\n\npromise no d.t where id = 2\n",
    );
    assert_eq!(model.session.loaded.run.trace.ended_at, 60_000);
    assert_eq!(view(&model).verdict.ended, None);
}

#[test]
fn work_that_a_transaction_holds_at_a_broker_is_shown_as_held_and_then_as_in_doubt() {
    let mut model = preset("O14");
    let message = |model: &Model| view(model).data.queues[0].messages.clone();
    let blocks = lane(&view(&model), "Shop").1.blocks.clone();
    let event = |label: &str, model: &mut Model| {
        let block = blocks.iter().find(|block| block.label == label).expect("a block");
        update(model, Command::MovePlayHead(PlayHead::after_event(block.event)));
    };
    event("publish", &mut model);
    assert_eq!(message(&model)[0].text, "held by the transaction of Shop");
    update(&mut model, PlaybackMessage::ToEnd);
    let left = message(&model);
    assert_eq!((left.len(), left[0].id.as_str()), (1, "evt-1014"));
    assert_eq!(left[0].text, "in doubt, prepared as order-1014");
    assert_eq!(verdict(&model), Verdict::Broken(FindingKind::Blocked));
}

#[test]
fn partitions_show_the_offset_of_each_consumer_group() {
    let model = text(
        "scenario Log\nbroker kafka\n  queue log partitions 2\nservice S\n  at 1s\n    publish log (id = 1)\n    publish log (id = 2)\n\
         service A\n  receive log as m ack m\nservice B\n  receive log as m\n    if m.id = 1 ack m\n",
    );
    let view = view(&model);
    assert_eq!(
        view.data.queues[0].groups,
        [
            "A: 1 of 1, 1 of 1; generation 1, A",
            "B: 0 of 1, 1 of 1; generation 1, B"
        ]
    );
    assert_eq!(have_left(lane(&view, "log").1), [("1", true), ("2", false)]);
}

/// The picture says the same: `a_log_shows_no_record_of_a_crashed_reader_as_held`.
#[test]
fn a_record_of_a_crashed_reader_is_not_in_flight() {
    let mut model = text(
        "scenario Log\n  until 5s\nbroker kafka\n  queue log partitions 1 session timeout 45s\nservice S\n  at 1s publish log (id = 1)\n\
         service A\n  receive log as m\n    work: sleep 1s\n    ack m\ncrash after A.work.1 restart 1min\n",
    );
    update(&mut model, PlaybackMessage::ToEnd);
    let messages = view(&model).data.queues[0].messages.clone();
    assert_eq!(
        Vec::from_iter(messages.iter().map(|message| message.text.as_str())),
        ["ready"]
    );
}
