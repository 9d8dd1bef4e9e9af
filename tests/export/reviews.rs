//! A review says only what was checked. The expected sentences are derived from the designs, and model-labelled.

use crate::support::read;
use crate::texts::{fixture, replaced};
use crashpoint::base::texts::Language;
use crashpoint::export::share::{AnswerTask, CommentLink, Review, ReviewChecks};
use crashpoint::model::program::product;

const EVENTS_MAX: u32 = 100_000;

pub fn input(name: &str) -> String {
    fixture(&format!("../reviews/{name}"))
}

pub fn review_in(before: &str, after: &str, language: Language) -> Review {
    let task = AnswerTask::finished(after, read(after), Vec::new(), EVENTS_MAX, language);
    let checks = ReviewChecks::new(Some(before), EVENTS_MAX);
    while !checks.advance(&task, u64::MAX) {}
    let link_to = |fragment: &str| CommentLink::Address(format!("https://example.org/#{fragment}"));
    Review::new(&task, &checks, &link_to, language)
}

fn review(before: &str, after: &str) -> String {
    review_in(before, after, Language::En).markdown
}

/// The text of the offer with this number, from 1.
pub fn with_offer(text: &str, number: usize) -> String {
    let (_, repaired, errors) = crate::texts::streams(&["repair", &format!("--text={number}")], text);
    assert!(!repaired.is_empty(), "{errors}");
    repaired
}

#[track_caller]
fn assert_has(review: &str, pieces: &[&str]) {
    for piece in pieces {
        assert!(review.contains(piece), "{piece}\n{review}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn the_review_of_the_hotel_tells_the_relay_that_was_checked_and_each_harm() {
    let hotel = input("hotel");
    let review = review(&hotel, &with_offer(&with_offer(&hotel, 1), 2));
    assert_has(
        &review,
        &[
            "other faults, one at a time",
            "For each booking: exactly 1 invoice, exactly 1 call to stripe, at most 1 call to mailer.",
            "twice. Also twice: `books.invoices`. | inbox + idempotency key |",
            "A row for `mailer` is marked and committed before it is sent, and is never tried again.",
            "-- Only for 'mailer': mark the row, commit, then send it once",
            "A call that fails can be lost without a crash, too.",
            "- Accepted risk: a fault can lose the call to mailer.\n",
            "Assumes that the broker delivers a message again without a limit.",
            "the design fails on: RabbitMQ, quorum queues; Amazon SQS, FIFO queues; Core NATS.",
        ],
    );
    assert_eq!(review.matches("create table outbox").count(), 1, "{review}");
    assert!(!review.contains("receive ") && !review.contains("ack m"), "{review}");
}

#[test]
fn each_product_has_its_words_for_sending_and_failing_in_each_language() {
    for advice in product::all().iter().flat_map(|product| product.details().advice) {
        let codes = Vec::from_iter(advice.sentences.iter().map(|(code, _)| *code));
        assert_eq!(codes, Language::ALL.map(Language::code));
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn the_steps_after_an_error_are_those_of_the_broker() {
    let repaired = with_offer(&input("brokers"), 1);
    for (product, step) in [
        ("kafka", "seek back to the record"),
        ("sqs", "let its visibility timeout end"),
        ("rabbitmq", "reject the message with requeue"),
    ] {
        let on_it = |text: &str| replaced(text, "like kafka", &format!("like {product}"));
        let review = review(&on_it(&input("brokers")), &on_it(&repaired));
        assert_has(&review, &[step, "never an id that the broker makes"]);
        // The input of its tests fits the printed outbox, not the simulated one.
        assert_has(
            &review,
            &["returning id, total`; add a row for `placed` to `outbox`; commit"],
        );
        assert!(!review.contains("generic"), "{review}");
    }
}

/// The two mistakes against which the review warns.
#[test]
fn a_message_that_is_not_given_back_is_lost_and_an_id_of_the_broker_stops_no_repeat() {
    let on_kafka = replaced(&input("no-ack"), "like rabbitmq", "like kafka");
    for (text, harm) in [
        (input("no-ack"), "error: lost"),
        (on_kafka, "error: lost"),
        (input("broker-id"), "error: duplicate"),
    ] {
        assert_has(&crate::texts::command(&["check"], &text).1, &[harm]);
    }
}

const WORKER: &str = "scenario mine
database db
  table items (id int primary key)
broker bus like sqs
  queue jobs
service Shop
  at 0s publish jobs (id = 1)
service Worker on db
  receive jobs as m
    insert into items (id) values (:m.id) on conflict do nothing
    ack m
promise one db.items for each bus.jobs matching effect.id = cause.id
";

fn acknowledging_first(text: &str) -> String {
    replaced(&replaced(text, "    ack m\n", ""), "as m\n", "as m\n    ack m\n")
}

#[test]
fn a_change_that_does_harm_is_no_advice() {
    let review = review(WORKER, &acknowledging_first(WORKER));
    assert_has(
        &review,
        &[
            "new with this change",
            "**These changes do harm as they stand**\n\n- **Worker**, on a message from `jobs`: Acknowledge; insert into `items`.",
        ],
    );
    assert!(!review.contains("What to change"), "{review}");
}

#[test]
fn a_typed_change_has_the_name_and_the_cost_of_its_edit() {
    assert_has(
        &review(&acknowledging_first(WORKER), WORKER),
        &[
            "| acknowledge last |",
            "**Worker**, on a message from `jobs`: Insert into `items`; acknowledge.",
            "Acknowledge last: After a crash or a failure the message comes again",
        ],
    );
}

#[test]
fn a_changed_queue_is_told_in_words() {
    let with_rules = replaced(
        WORKER,
        "queue jobs",
        "queue jobs lease 2min attempts 4 dead failed\n  queue failed",
    );
    let review = review(WORKER, &with_rules);
    assert_has(&review, &["**jobs**: A dead-letter queue takes", "2 min"]);
    assert!(!review.contains("queue jobs"), "{review}");
}

#[test]
fn a_promise_that_was_always_weak_is_no_accepted_risk() {
    let poison = input("poison").replace("broker bus", "broker bus like sqs");
    let review = review(&poison, &with_offer(&poison, 1));
    assert_has(&review, &["at least 1 call to mail", "holds up only its own item"]);
    assert!(!review.contains("Accepted risk"), "{review}");
}

#[test]
fn a_relay_that_the_user_has_typed_or_changed_is_told_step_by_step() {
    let poison = input("poison").replace("broker bus", "broker bus like sqs");
    let typed = input("poison-repaired").replace("broker bus", "broker bus like sqs");
    let unordered = replaced(
        &with_offer(&poison, 1),
        "      if row.item_key in failed continue\n",
        "",
    );
    for after in [typed, unordered] {
        let review = review(&poison, &after);
        assert_has(
            &review,
            &["| outbox |", "**Relay**, in its periodic job: ", "publish to `placed`"],
        );
        assert!(
            !review.contains("holds up only") && !review.contains("skip locked"),
            "{review}"
        );
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn five_services_take_at_most_500_words_without_a_further_fold() {
    let five = fixture("../size/five-services").replace("broker bus", "broker bus like kafka");
    let repaired = with_offer(&with_offer(&five, 1), 1);
    for language in Language::ALL {
        let markdown = review_in(&five, &repaired, language).markdown;
        let (open, folds) = markdown.split_once("<details>").expect("a fold");
        let words = open
            .split_whitespace()
            .filter(|word| word.contains(char::is_alphanumeric));
        assert!(words.count() <= 500 && open.contains("- **Billing**"), "{markdown}");
        assert!(folds.starts_with("<summary>") && folds.contains("SQL"), "{markdown}");
    }
}

#[test]
fn a_design_with_a_large_dump_fits_into_a_comment() {
    // The texts must not compress, or the link would be short.
    let mut numbers = std::iter::successors(Some(1_u64), |last| {
        Some(last.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1))
    });
    let mut text = || String::from_iter(numbers.by_ref().take(40).map(|number| format!("{:08x}", number >> 32)));
    let rows = String::from_iter((0..240).map(|id| format!("  insert into notes values ({id}, '{}')\n", text())));
    let large = replaced(
        WORKER,
        "broker bus",
        &format!("  table notes (id int, note text)\n{rows}broker bus"),
    );
    assert!(large.len() > 79_000);

    let review = review(&acknowledging_first(&large), &large);
    assert!(review.chars().count() <= 65_536, "{}", review.len());
    assert_has(
        &review,
        &["Insert into `items`; acknowledge.", "too long for a comment"],
    );
}

#[test]
fn a_promise_that_excuses_more_or_is_gone_is_an_accepted_risk() {
    let excusing = format!("{WORKER}  unless db.items where id = cause.id + 1\n");
    assert_has(
        &review(WORKER, &excusing),
        &[
            "the promise about `db.items` now covers fewer cases",
            "`id = bus.jobs.id + 1`",
        ],
    );
    let (without, _) = WORKER.split_once("promise").expect("a promise");
    let review = review(WORKER, &acknowledging_first(without));
    assert_has(
        &review,
        &[
            "Accepted risk: nothing is promised about `db.items`",
            "These changes do harm",
        ],
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn a_review_names_no_edit_that_was_not_made_and_no_old_failure_as_new() {
    // Without its clause, the bank can refuse any call: the earlier design fails by that too, but its check ends at a crash.
    let before = replaced(&input("declined-and-announced"), " refuses if amount > 500", "");
    let before = replaced(&before, "place(1, 900)", "place(1, 90)");
    let review = review(&before, &with_offer(&before, 1));
    assert_has(
        &review,
        &[
            "| still open: ",
            "| inbox + idempotency key |",
            "if that is refused (begin a transaction; run `update payments",
        ],
    );
    for untrue in ["cknowledge first", "new with this change", "do harm"] {
        assert!(!review.contains(untrue), "{untrue}\n{review}");
    }
}
