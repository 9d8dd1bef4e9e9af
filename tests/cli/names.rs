//! A name may choose a word or an order. It never decides a verdict, and never hides an offer.

use super::{File, json, status};
use crate::texts::{command, doubtful, fixture, replaced, swept};

fn input(name: &str) -> String {
    fixture(&format!("../names/{name}"))
}

fn doubts(text: &str) -> Vec<String> {
    swept(text).doubts().iter().map(|doubt| doubt.message.clone()).collect()
}

#[test]
fn a_counter_that_a_promise_reads_is_compared_whatever_its_name() {
    let text = input("counter-by-name");
    let condition = "no db.plants where power_generation < 0";
    for promise in [
        condition,
        "value (select count(*) from db.plants where power_generation < 0) = 0",
        "no db.plants where id in (select power_generation + 5 from db.plants)",
    ] {
        let text = replaced(&text, condition, promise);
        let of_total = doubts(&text.replace("power_generation", "total"));
        assert!(of_total[0].contains("`total`"), "{of_total:?}");
        let renamed = of_total.iter().map(|doubt| doubt.replace("total", "power_generation"));
        assert_eq!(doubts(&text), Vec::from_iter(renamed), "{promise}");
    }
}

#[test]
fn a_sweep_names_the_counter_that_it_does_not_compare() {
    let (_, out) = command(&["sweep"], &doubtful("counter").replace("deliveries", "attempts"));
    assert!(out.contains("no promise reads them: `db.couriers.attempts`"), "{out}");
}

/// The label and the name of each offer.
fn offers(text: &str) -> Vec<String> {
    let (_, out) = command(&["repair"], text);
    let headings = out
        .lines()
        .filter_map(|line| line.split_once(" (crash points that hold"));
    headings.map(|(heading, _)| heading[2..].trim().to_owned()).collect()
}

#[test]
fn a_party_that_sounds_like_a_mail_gets_its_key_behind_the_choices() {
    let text = input("supplier-by-name");
    let (twice, never) = ("Choice: perhaps twice", "Choice: perhaps never");
    assert_eq!(offers(&text), ["Repair: idempotency key", twice, never]);
    for party in ["MailServer", "sms"] {
        let key = format!("Repair: idempotency key, if {party} takes a key");
        assert_eq!(offers(&text.replace("headphone_supplier", party)), [twice, never, &key]);
    }
}

#[test]
fn an_unknown_database_in_the_select_of_a_promise_is_corrected() {
    let mut text = input("stale-names");
    let errors = crashpoint::language::parse(&text).expect_err("two unknown databases");
    for error in errors.iter().rev() {
        let fix = error.fix.as_ref().expect("a correction");
        text.replace_range(fix.range.clone(), &fix.text);
    }
    assert!(
        text.contains("from rentals.bookings") && text.contains("from cashier.deposits"),
        "{text}"
    );
    crate::support::read(&text);
    crate::support::read(&replaced(&text, "from rentals.bookings", "from public.bookings"));
}

#[test]
fn a_row_of_movies_is_no_movy_and_the_baseline_that_says_so_still_accepts_it() {
    let text = "scenario cinema
database db
  table movies (id int primary key)
broker bus
  queue events
service Catalog on db
  at 0s
    insert into movies (id) values (1001)
    publish events (id = 1001)
promise one bus.events for each db.movies matching effect.id = cause.id
";
    let design = File::new("movies.crash", text.as_bytes());
    let mut report = json(&["check", design.path(), "--format=json"]);
    let finding = &mut report["findings"][0];
    assert_eq!(finding["subject"], "row 1001 of movies");
    assert!(
        finding["message"].to_string().contains("ow 1001 of movies"),
        "{finding}"
    );

    finding["subject"] = "movy 1001".into();
    let baseline = File::new("movies.json", report.to_string().as_bytes());
    assert_eq!(
        status(&["check", design.path(), "--baseline", baseline.path()]),
        Some(0)
    );
}

#[test]
fn a_limit_of_attempts_is_known_by_the_error_that_adds_to_its_counter() {
    let text = "scenario strikes
outside bank (id int)
service Payer
  memory strikes = 0
  every 1s
    if strikes >= 3 done
    call bank (id = 1)
    on error strikes = strikes + 1
";
    let has_limit = |text: &str| {
        let numbers = crashpoint::change::bound::numbers(text, &crate::support::read(text));
        numbers.iter().any(|number| number.value == Some(3))
    };
    assert!(has_limit(text));
    assert!(!has_limit(&replaced(text, "on error strikes", "strikes")));
}
