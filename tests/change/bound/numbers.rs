//! Finding numbers, and writing their values.

use super::{RETRY, changed, number, parsed, preset};
use crate::support::sample;
use crashpoint::base::texts::Language;
use crashpoint::change::bound::numbers;
use crashpoint::language::product_choice::set_product;

fn keys(text: &str) -> Vec<String> {
    numbers(text, &parsed(text)).iter().map(|number| number.key()).collect()
}

#[test]
fn the_most_relevant_number_comes_first() {
    assert_eq!(keys(preset("I8")), ["retention:inbox", "lease:claims", "every:Cleaner"]);
    assert_eq!(keys(preset("P6")), ["lease:payments", "renewal:Payment", "takes:bank"]);
    assert_eq!(keys(preset("O10")), ["lease:events", "attempts:events", "every:Relay"]);
    assert_eq!(
        keys(RETRY),
        ["within:Shop", "tries:Shop", "takes:carrier", "sleep:Shop"]
    );
}

#[test]
fn a_visibility_timeout_can_be_set_where_the_text_has_none() {
    let lease = number(preset("O10"), "lease:events");
    assert_eq!(
        (lease.value, lease.shown_value(Language::En)),
        (None, "none".to_owned())
    );
    let shorter = lease.with_value(preset("O10"), 5_000);
    assert_eq!(
        shorter,
        changed(preset("O10"), "dead events_dead\n", "dead events_dead lease 5s\n")
    );
    assert_eq!(
        lease.with_value(&shorter, 120_000),
        shorter.replace("lease 5s", "lease 2min")
    );
}

#[test]
fn a_product_gives_its_defaults_and_hides_what_it_lacks() {
    let like = |product: &str| {
        changed(
            preset("P2"),
            "sqs\n  queue payments lease 30s",
            &format!("sqs like {product}\n  queue payments -- mine"),
        )
    };
    assert_eq!(number(&like("servicebus"), "lease:payments").value, Some(60_000));
    assert_eq!(number(&like("servicebus"), "attempts:payments").value, Some(10));
    assert_eq!(number(&like("jetstream"), "dedupe:payments").value, Some(120_000));
    assert_eq!(keys(&like("rabbitmq")), ["takes:bank"]);
    assert_eq!(
        keys(&set_product(preset("P2"), "sqs", Some("kafka")).expect("a broker")),
        ["takes:bank", "expires:payments"]
    );
    let set = number(&like("sqs"), "lease:payments").with_value(&like("sqs"), 9_000);
    assert!(set.contains("queue payments lease 9s -- mine"));
}

#[test]
fn an_interval_is_found_in_each_spelling() {
    for spelling in [
        "INTERVAL '15 seconds'",
        "'15s'::interval",
        "15s",
        "\n      interval '15s'",
    ] {
        let text = changed(preset("I8"), "interval '15s'", spelling).replace('\n', "\r\n");
        let retention = number(&text, "retention:inbox");
        assert_eq!(retention.value, Some(15_000), "{spelling}");
        assert!(retention.is_in_line(31));
        assert_eq!(retention.with_value(&text, 15_000), text);
        assert_eq!(
            number(&retention.with_value(&text, 90_000), "retention:inbox").value,
            Some(90_000)
        );
    }
}

#[test]
fn each_number_of_the_presets_takes_the_ends_of_its_scale_and_leaves_the_others() {
    for preset in sample::presets() {
        let all = numbers(preset.text, &parsed(preset.text));
        for (own, value) in all
            .iter()
            .flat_map(|own| [(own, own.scale().min), (own, own.scale().max)])
        {
            let text = own.with_value(preset.text, value);
            let after = numbers(&text, &parsed(&text));
            for before in &all {
                let found = after
                    .iter()
                    .find(|number| number.key() == before.key())
                    .map(|number| number.value);
                let wanted = if before == own { Some(value) } else { before.value };
                assert_eq!(
                    found,
                    Some(wanted),
                    "{}: {} after {}",
                    preset.id,
                    before.key(),
                    own.key()
                );
                assert!(
                    before == own || before.label(Language::De) != own.label(Language::De),
                    "{}: {}",
                    preset.id,
                    own.key()
                );
            }
        }
    }
}
