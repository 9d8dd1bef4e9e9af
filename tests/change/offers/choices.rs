//! A choice weakens only the promises that nothing can keep, and names their parties.

use super::*;

fn weakened_lines(offer: &Offer) -> Vec<&str> {
    let is_weak = |line: &&str| line.starts_with("promise at least one") || line.starts_with("promise at most one");
    let lines = offer.text.lines().filter(is_weak);
    lines.filter_map(|line| line.split(' ').nth(4)).collect()
}

fn choices(text: &str) -> Vec<Offer> {
    let mut found = offers(text);
    found.retain(|offer| offer.kind == OfferKind::Choice);
    assert!(!found.is_empty(), "no choice for\n{text}");
    found
}

/// A worker calls these two parties for each message.
fn calls_of(first: &str, second: &str) -> String {
    format!(
        "scenario s
broker bus
  queue jobs
outside {first} (id int)
outside {second} (id int)
service Shop
  at 0s publish jobs (id = 1)
service Worker
  receive jobs as m
    call {first} (id = m.id)
    call {second} (id = m.id)
    ack m
promise one {first} for each bus.jobs matching effect.id = cause.id
promise one {second} for each bus.jobs matching effect.id = cause.id
"
    )
}

#[test]
#[ignore = "slow: make test-all"]
fn stripe_gets_a_key_where_the_promise_of_the_mail_is_weakened() {
    for choice in choices(&first(&text("two-parties")).text) {
        assert_eq!(weakened_lines(&choice), ["mailer"], "{}", choice.text);
        assert!(
            choice.text.contains("outside Stripe (order_id int unique)"),
            "{}",
            choice.text
        );
        assert!(choice.sentence(Language::En).contains("that a mail can"));
    }
}

#[test]
fn a_party_that_takes_a_key_keeps_its_promise_beside_a_mail() {
    for text in [calls_of("bank", "mailer"), calls_of("sms", "bank")] {
        for choice in choices(&text) {
            assert!(!weakened_lines(&choice).contains(&"bank"), "{}", choice.text);
            assert!(choice.edits.contains(&"idempotency-key"), "{}", choice.text);
        }
    }
}

#[test]
fn a_choice_names_each_party_whose_promise_it_weakens() {
    let twice = &choices(&calls_of("mailer", "sms"))[0];
    assert_eq!(weakened_lines(twice), ["mailer", "sms"]);
    assert_eq!(
        [Language::En, Language::De].map(|language| twice.sentence(language)),
        [
            "Accept that mailer and sms can be called twice.",
            "Einen doppelten Aufruf von mailer und sms in Kauf nehmen."
        ]
    );
}

#[test]
fn a_mail_on_show_gets_its_choice_first_and_no_cure_of_another_service_with_it() {
    let found = offers(&text("mail-first"));
    assert_eq!(named(&found[0]), "choice perhaps-twice");
    assert_eq!(found[1].edits[0], "perhaps-never");
    assert_eq!(named(&found[2]), "step idempotency-key");
    for choice in &found[..2] {
        assert_eq!(weakened_lines(choice), ["mailer"]);
        assert!(choice.text.contains("outside CRM (user_id int)\n"), "{}", choice.text);
    }
}

#[test]
fn a_mail_that_is_repeated_without_a_crash_is_a_flaw_and_gets_no_choice_of_its_own() {
    let design = text("../public-reports/one-recipient-repeats-all") + SECOND_FLAW;
    assert_eq!(
        Vec::from_iter(offers(&design).iter().map(named)),
        ["step idempotency-key"]
    );
}
