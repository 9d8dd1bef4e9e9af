//! Suggested promises: without their promises, the presets get suggestions that give the same verdict at every crash point.

use crate::support::whole_sweep;
use crate::support::{self, sample};
use crashpoint::catalog::scenarios;
use crashpoint::change::suggest::broken_without_fault;
use crashpoint::change::suggest::suggestions;
use crashpoint::engine::simulation::EVENTS_MAX;
use crashpoint::judge::verdict::Verdict;
use crashpoint::language;
use crashpoint::model::program::Scenario;
use std::rc::Rc;

/// Removes promises, with their indented lines, and `expect`.
fn without_promises(text: &str) -> String {
    let mut is_promise = false;
    let mut kept = String::new();
    for line in text.lines() {
        let is_top = line.starts_with(|first: char| !first.is_whitespace());
        is_promise = if is_top {
            line.starts_with("promise") || line.starts_with("expect")
        } else {
            is_promise
        };
        if !is_promise {
            kept.push_str(line);
            kept.push('\n');
        }
    }
    kept
}

fn verdicts(scenario: Scenario) -> Vec<(String, Verdict)> {
    let faults = support::faults(&scenario);
    let sweep = whole_sweep(&Rc::new(scenario), &faults, EVENTS_MAX);
    let points = sweep.points.iter();
    let mut all = vec![("without a crash".to_owned(), sweep.without)];
    all.extend(points.map(|swept| (swept.point.to_string(), swept.verdict.expect("a verdict"))));
    all
}

/// Presets for which the suggested promises give another verdict, with the reason.
const DIFFERENT: &[(&str, &str)] = &[
    (
        "P8 O11-skip C15 C51 C55 two-relays B1 Q7",
        "order is promised, and nothing suggests an order",
    ),
    (
        "P12 I7 C22 C28 signup",
        "without a fault the effect does not happen, so the run does not show it",
    ),
    ("I8-keep O9-keep", "the size of a table is promised"),
    (
        "C03 C11",
        "the run breaks the promise as it would break a wrong guess, so none is suggested",
    ),
    (
        "saga saga-ok",
        "a refund is owed only if there is no parcel, and nothing suggests an `unless`",
    ),
    ("C02 C61", "an update is the cause or the effect"),
    ("C55-ok", "the subscription is taken for the cause of its web hooks"),
    ("C06", "the message must be gone, too, although it had its effect"),
    ("C37 C37-ok", "the preset allows dead letters"),
    (
        "C58-swap",
        "the message comes before the commit, and is taken for the cause",
    ),
    ("C60-ok", "the preset allows that the archive is not called"),
    (
        "C62 C62-ok masstransit O17 O17-xmin K1-ok K4-ok",
        "the preset allows duplicates",
    ),
    (
        "P16 P16-noted",
        "the preset excuses payments that were refused; the suggested promise still waits for them",
    ),
];

#[test]
fn suggested_promises_give_the_verdict_of_the_preset_at_every_crash_point() {
    let mut different: Vec<&str> = Vec::new();
    let mut details = String::new();
    for preset in sample::presets() {
        let bare = without_promises(preset.text);
        let found = suggestions(&support::read(&bare), &[])
            .into_iter()
            .map(|found| found.text + "\n");
        let lines: String = found.collect();
        let suggested = language::parse(&format!("{bare}{lines}"));
        let suggested = suggested.unwrap_or_else(|errors| panic!("{}: {errors:?}\n{lines}", preset.id));
        let (own, found) = (verdicts(support::read(preset.text)), verdicts(suggested));
        if let Some(((point, own), (_, found))) = own.iter().zip(&found).find(|(own, found)| own != found) {
            let (id, own, found) = (preset.id, own.name(), found.name());
            details.push_str(&format!("{id}, {point}: {found} instead of {own}\n{lines}\n"));
            different.push(id);
        }
    }
    let mut known: Vec<&str> = DIFFERENT.iter().flat_map(|(ids, _)| ids.split(' ')).collect();
    let (all, same) = (scenarios::all().len(), scenarios::all().len() - known.len());
    assert!(100 * same >= 85 * all, "{same} of {all}");
    let tried = sample::presets();
    known.retain(|id| sample::is_whole() || tried.iter().any(|preset| preset.id == *id));
    known.sort_unstable();
    different.sort_unstable();
    assert_eq!(different, known, "{details}");
}

#[test]
fn the_promises_of_presets_need_no_correction() {
    for preset in sample::presets() {
        let broken = broken_without_fault(preset.text);
        assert!(
            broken.iter().all(|broken| broken.correction.is_none()),
            "{}: {broken:?}",
            preset.id
        );
    }
}

/// The shop charges the card first, and then saves the order.
const PAYS_FIRST: &str = "\
scenario pays-first
database shop
  table orders (id int primary key, total int not null)
outside payment (order_id int, amount int)
service Shop on shop
  at 0s
    call payment (order_id = 12, amount = 80)
    insert into orders (id, total) values (12, 80)
";

#[test]
fn a_suggested_promise_has_the_earlier_one_as_its_cause() {
    let lines: Vec<String> = suggestions(&support::read(PAYS_FIRST), &[])
        .into_iter()
        .map(|found| found.text)
        .collect();
    assert_eq!(
        lines,
        ["promise one shop.orders for each payment matching effect.id = cause.order_id"]
    );
}

#[test]
fn a_promise_in_the_wrong_direction_is_turned_round() {
    let text = format!("{PAYS_FIRST}promise one payment for each shop.orders matching effect.order_id = cause.id\n");
    let broken = broken_without_fault(&text);
    let [broken] = &*broken else { panic!("{broken:?}") };
    assert_eq!(broken.line, 9);
    assert_eq!(
        broken.correction.as_deref(),
        Some("promise one shop.orders for each payment matching cause.order_id = effect.id")
    );
}

#[test]
fn a_promise_with_the_wrong_key_gets_the_right_one() {
    let text = "\
scenario wrong-key
database shop
  table orders (id int primary key, customer int not null)
  table parcels (id serial primary key, order_id int not null)
broker b
  queue placed
service Shop on shop
  at 0s
    insert into orders (id, customer) values (12, 3)
    publish placed (id = 12)
service Warehouse on shop
  receive placed as m
    insert into parcels (order_id) values (:m.id)
    ack m
promise one shop.parcels for each shop.orders matching effect.order_id = cause.customer
";
    let broken = broken_without_fault(text);
    let corrections: Vec<&str> = broken
        .iter()
        .filter_map(|broken| broken.correction.as_deref())
        .collect();
    let expected = "promise one shop.parcels for each shop.orders matching effect.order_id = cause.id";
    assert_eq!(corrections, [expected]);
}

#[test]
fn a_promise_that_the_program_breaks_gets_no_correction() {
    let text = "\
scenario forgets
database shop
  table orders (id int primary key)
broker b
  queue placed
service Shop on shop
  at 0s insert into orders (id) values (12)
promise one b.placed for each shop.orders matching effect.id = cause.id
";
    let broken = broken_without_fault(text);
    assert_eq!(broken.len(), 1);
    assert_eq!(broken[0].correction, None);
}

#[test]
fn swapped_arguments_are_not_hidden_by_another_key() {
    let text = "\
scenario swapped
database shop
  table orders (id int primary key, total int not null)
outside bank (order_id int, amount int)
service Shop on shop
  at 0s
    insert into orders (id, total) values (1001, 120)
    call bank (order_id = 120, amount = 1001)
promise one bank for each shop.orders matching effect.order_id = cause.id
";
    assert_eq!(broken_without_fault(text)[0].correction, None);
}

/// The worst verdict of a crash, under the promises that are suggested for these services.
fn worst_with_suggestions(services: &str) -> &'static str {
    let bare = format!(
        "scenario s\ndatabase shop\n  table orders (id int primary key, state text)\n  insert into orders (id) values (7)\n\
         broker b\n  queue jobs\noutside bank (order_id int)\n{services}"
    );
    let found = suggestions(&support::read(&bare), &[]);
    let lines: String = found.into_iter().map(|found| found.text + "\n").collect();
    let all = verdicts(support::read(&(bare + &lines)));
    assert_eq!(all[0].1, Verdict::Healthy, "{lines}");
    all.iter().map(|(_, verdict)| *verdict).min().expect("a verdict").name()
}

#[test]
fn a_call_that_follows_an_update_is_owed() {
    let services =
        "service Shop on shop\n  at 0s\n    update orders set state = 'paid'\n    call bank (order_id = 7)\n";
    assert_eq!(worst_with_suggestions(services), "lost");
}

#[test]
fn a_suggested_promise_follows_a_message_through_a_buffer_in_memory() {
    let services = "\
service Sender
  at 0s publish jobs (id = 3)
service Worker
  memory buffer = []
  receive jobs as m
    append m to buffer
    ack m
  at 1min
    for job in buffer
      call bank (order_id = job.id)
";
    assert_eq!(worst_with_suggestions(services), "lost");
}
