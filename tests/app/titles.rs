//! The title of a changed preset names the change, on the page and in all that is shared.

use super::*;
use crashpoint::app::comparison;
use crashpoint::app::core::session::Tab;
use crashpoint::app::result::{AdviceAction, ResultMessage};
use crashpoint::app::switches::SwitchesMessage;
use crashpoint::engine::simulation::FaultFilter;
use crashpoint::model::program::FaultKind;

fn replaced(id: &str, old: &str, new: &str) -> Model {
    let mut model = preset(id);
    assert!(model.session.text.contains(old), "{id} has no `{old}`");
    let text = model.session.text.replacen(old, new, 1);
    update(&mut model, Command::EditText(text.into()));
    assert!(!model.session.is_outdated(), "{id}: {new}");
    model
}

pub fn switched(id: &str, key: &str, choice: &str) -> Model {
    let mut model = preset(id);
    finish(&mut model);
    update(&mut model, SwitchesMessage::Toggle(key.to_owned()));
    update(&mut model, SwitchesMessage::Take(choice.to_owned()));
    model
}

/// Takes the first offer whose name has this word.
pub fn apply(model: &mut Model, word: &str) {
    update(model, ResultMessage::Accept(AdviceAction::ShowChanges));
    finish(model);
    let offers = view(model).changes;
    let index = offers.list.iter().position(|offer| offer.name.contains(word));
    update(
        model,
        ResultMessage::TakeChange(index.unwrap_or_else(|| panic!("{offers:?}"))),
    );
}

/// The title of the comment.
fn shared_title(model: &mut Model) -> String {
    update(model, Command::Act("share"));
    finish(model);
    let comment = view(model).share_menu.result.clone().expect("a comment");
    let head = comment.markdown.lines().next().unwrap_or_default();
    let (_, title) = head.split_once("** · ").expect("a verdict and a title");
    // A review goes on with its counts.
    let counts = title
        .find(". Before: ")
        .or(title.rfind(": ").filter(|_| title.ends_with('.')));
    title[..counts.unwrap_or(title.len())].to_owned()
}

#[test]
#[ignore = "slow: make test-all"]
fn each_kind_of_change_is_named() {
    let crash = "crash after Shop.commit.1 restart 5s";
    let reordered = "    publish events (id = 'evt-' || id, body = 'OrderPlaced ' || id)\n";
    let from = " (changed from “Save, then publish”)";
    for (mut model, title, origin) in [
        (switched("O1", "outbox:Shop", "on"), "Outbox added", from),
        (
            switched("O1", "broker:rabbit", "kafka"),
            "Broker: Apache Kafka, consumer groups",
            from,
        ),
        (
            replaced("O1", "after Shop.commit", "before Shop.commit"),
            "Save, then publish",
            "",
        ),
        (replaced("O1", "restart 5s", "restart 1min"), "Save, then publish", ""),
        (replaced("O1", crash, ""), "Save, then publish", ""),
        (
            replaced("P18", "restart 5s", "restart 9s"),
            "From: Core NATS: a crash loses the message and those behind it",
            "",
        ),
        (
            replaced("deploy", "stop Pod#1 at 10s", "stop Pod#1 at 1s"),
            "From: Rolling deploy kills a running job",
            "",
        ),
        (
            replaced("O1", "(1001, 120)", "(7, 120)"),
            "Changed: the steps of Shop",
            from,
        ),
        (
            replaced("O1", "promise one", "promise at least one"),
            "Changed: the promise",
            from,
        ),
        (
            replaced(
                "O1",
                &format!("    commit\n{reordered}"),
                &format!("{reordered}    commit\n"),
            ),
            "Reordered: the steps of Shop",
            from,
        ),
        (replaced("O1", "\"Save, then publish\"", "\"Our shop\""), "Our shop", ""),
        (
            replaced("O1", "database shop", "-- A remark.\ndatabase shop"),
            "Save, then publish",
            "",
        ),
        (
            switched("O6", "mark:Relay", "after"),
            "Mark after sending",
            " (changed from “Outbox with a relay that marks before publishing”)",
        ),
        (
            replaced("O5", "after Relay.publish-events", "before Relay.publish-events"),
            "Outbox with a polling relay",
            "",
        ),
    ] {
        assert_eq!(view(&model).header.title, title);
        assert_eq!(shared_title(&mut model), format!("{title}{origin}"));
    }
}

#[test]
fn the_repaired_shop_is_sent_and_received_under_its_new_name_with_its_run_in_sight() {
    let mut model = preset("O1");
    apply(&mut model, "outbox");
    update(&mut model, ResultMessage::Accept(AdviceAction::ShowFailure));
    apply(&mut model, "Accept");
    let mut received = open_at(&view(&model).share.fragment);
    for model in [&mut model, &mut received] {
        let shown = view(model);
        assert_eq!(shown.header.title, "Outbox added");
        assert_eq!((shown.tab, shown.is_program_unread), (Tab::CLOSED, true));
        assert_eq!(shared_title(model), "Outbox added (changed from “Save, then publish”)");
        update(model, Command::SelectTab(crashpoint::app::editor::TAB));
        assert!(!view(model).is_program_unread);
    }
}

#[test]
fn a_healthy_run_of_a_failing_design_is_shared_without_green_and_with_its_bolt() {
    let mut model = replaced("O5", "after Relay.publish-events", "before Relay.publish-events");
    shared_title(&mut model);
    let result = view(&model).share_menu.result.clone().expect("a picture");
    assert!(
        result.markdown.starts_with("**? Healthy (in this run only)"),
        "{}",
        result.markdown
    );
    let picture = &model.share_menu.drawings.as_ref().expect("a picture").pictures[0];
    let bolt = picture.find(crashpoint::export::share::icons::fault(FaultKind::Crash));
    let order = [picture.find(">select outbox<"), bolt, picture.find(">publish events<")];
    assert!(order[0].is_some() && order.is_sorted(), "{order:?}");
    assert!(!picture.contains("#17693a"), "the colour of a design that holds");
}

#[test]
fn a_shared_comparison_keeps_before_and_after() {
    let own = preset("O1").session.text.replace("scenario O1", "scenario mine");
    for mut model in [preset("O1"), text(&own)] {
        apply(&mut model, "outbox");
        update(&mut model, Command::SelectTab(comparison::TAB));
        let titles = |model: &Model| Vec::from_iter(view(model).comparison.columns.iter().map(|own| own.title.clone()));
        let sent = titles(&model);
        assert!(
            sent[0].starts_with("Before: Save") && sent[1].starts_with("After: "),
            "{sent:?}"
        );
        assert_eq!(titles(&open_at(&view(&model).share.fragment)), sent);
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_new_fault_breaks_a_promise_if_any_of_its_places_does() {
    for id in crate::sample::third(["O1", "O3", "O3-crash", "I2", "P3", "P6"]) {
        for choice in view(&preset(id)).timeline.fault_filter.choices.clone() {
            let mut model = preset(id);
            update(&mut model, TimelineMessage::SetFaultFilter(choice.filter.clone()));
            let lanes = view(&model).timeline.lanes.clone();
            let places = lanes.iter().enumerate().flat_map(|(lane, own)| {
                let cells = own.strip.iter().flat_map(|strip| strip.cells.iter());
                cells.map(move |cell| TimelineMessage::AddMarker {
                    lane,
                    point: cell.point,
                })
            });
            let breaks = |message: TimelineMessage| {
                let mut model = model.clone();
                update(&mut model, message);
                verdict(&model).kind().is_some() && model.session.loaded.run.trace.not_reached().count() == 0
            };
            if places.into_iter().any(breaks) {
                update(&mut model, TimelineMessage::AddFault(choice.filter));
                assert!(verdict(&model).kind().is_some(), "{id}: {:?}", faults(&model));
            }
        }
    }
}

#[test]
fn the_count_on_the_card_is_that_of_the_dots() {
    let mut model = preset("P6");
    assert_eq!(view(&preset("O1")).timeline.fault_filter.other_kind, "");
    let pause = FaultFilter {
        kind: FaultKind::Pause,
        ..FaultFilter::CRASH
    };
    update(&mut model, TimelineMessage::SetFaultFilter(pause));
    finish(&mut model);
    let timeline = view(&model).timeline;
    let cells = timeline
        .lanes
        .iter()
        .flat_map(|lane| &lane.strip)
        .flat_map(|strip| strip.cells.iter());
    let verdicts = Vec::from_iter(cells.filter_map(|cell| cell.verdict));
    let failing = verdicts.iter().filter(|verdict| verdict.kind().is_some()).count();
    let count = format!("a pause does harm at {failing} of {} points", verdicts.len());
    assert!(
        timeline.fault_filter.other_kind.starts_with(&count),
        "{:?}",
        timeline.fault_filter
    );
}

#[test]
fn a_fault_that_comes_after_a_repair_leaves_the_counts_of_the_exports_true() {
    let mut model = preset("O1");
    apply(&mut model, "outbox");
    let comment = crate::offers::comment(&mut model);
    assert!(comment.contains("| Relay | Crash after the publish"), "{comment}");
    let text = format!("{}lose reply Relay.publish-events.1\n", model.session.text);
    update(&mut model, Command::Edit(text.into()));
    let comment = crate::offers::comment(&mut model);
    assert!(comment.contains("Before: Lost, 4 of 5 crash points hold"), "{comment}");
    assert!(
        comment.contains("| – | Relay loses the reply to the publish |"),
        "{comment}"
    );
    update(&mut model, Command::Act("share"));
    finish(&mut model);
    let picture = view(&model).share_menu.drawings.clone().expect("a picture").pictures[0].clone();
    assert!(picture.contains("In each of these runs"), "{picture}");
}

#[test]
fn a_statement_that_goes_on_in_column_1_is_no_part_of_the_title() {
    let model = replaced("O5", " from outbox where not sent", "\nFROM outbox\nWHERE sent = false");
    assert_eq!(view(&model).header.title, "Changed: the steps of Relay");
}

#[test]
#[ignore = "slow: make test-all"]
fn each_switch_of_a_story_is_told_in_its_own_words() {
    let mut untold = Vec::new();
    let patterns = crashpoint::app::picker::patterns::PATTERNS.iter();
    for id in crate::sample::third(patterns.flat_map(|pattern| pattern.stories)) {
        let model = preset(id);
        let loaded = &model.session.loaded;
        for switch in crashpoint::change::edits::switches::switches(&loaded.text, &loaded.scenario) {
            for choice in switch
                .choices()
                .iter()
                .filter(|choice| choice.name() != switch.current().name())
            {
                let Some(changed) = switch.apply(&loaded.text, &loaded.scenario, choice.name()) else {
                    continue;
                };
                let header = view(&text(&changed)).header;
                if header.origin.is_empty() || header.title.starts_with("Changed") {
                    untold.push(format!("{id} {} {}: {}", switch.key(), choice.name(), header.title));
                }
            }
        }
    }
    assert!(untold.is_empty(), "{}", untold.join("\n"));
}

#[test]
fn a_changed_queue_is_named_with_its_change() {
    for (id, old, new, title) in [
        (
            "O1",
            "queue events",
            "queue events capacity 3",
            "Changed: queue events (capacity 3)",
        ),
        (
            "O1",
            "queue events",
            "queue events\n  queue audit",
            "Changed: queue audit",
        ),
        (
            "C49-ok",
            "queue orders lease 30s",
            "queue orders capacity 9 lease 30s",
            "Changed: queue orders (capacity 9)",
        ),
    ] {
        let mut model = preset(id);
        let text = model.session.text.replacen(&format!("  {old}"), &format!("  {new}"), 1);
        update(&mut model, Command::Edit(text.into()));
        assert_eq!(view(&model).header.title, title);
    }
}

#[test]
fn a_key_that_begins_with_its_noun_is_the_whole_name() {
    let mut model = preset("C49-ok");
    finish(&mut model);
    let shown = format!("{:?}", view(&model));
    assert!(shown.contains("order-1") && !shown.to_lowercase().contains("order order-"));
}
