//! Gives a broker another product, and keeps the text valid.

use super::outline::{Block, Outline, Splice, Words};
use super::{parse_if_valid, safeguards};
use crate::model::program::product;

/// The settings of a share group. They are an error on Kafka, and wait there in a comment for the next product.
const OF_SHARE_GROUPS: [&str; 2] = ["lease", "attempts"];

/// Sets the product of a broker, or removes it. Returns `None` if the text has no such broker.
pub fn set_product(text: &str, broker: &str, product: Option<&str>) -> Option<String> {
    let outline = Outline::new(text);
    let block = outline.declared("broker").find(|block| block.name() == broker)?;
    let like = product.map_or_else(String::new, |product| format!(" like {product}"));
    let mut splices = vec![(block.words.get(1)?.span().end..block.words.span().end, like)];
    if product.is_some_and(has_share_groups) {
        splices.extend(commented_out(&outline, block));
    } else if is_like_kafka(block) {
        splices.extend(commented_in(&outline, block));
    }
    Some(outline.spliced(splices))
}

/// The same for a user who chooses a product: its clients get the [`safeguards`] that a run has.
pub(crate) fn switch_product(text: &str, broker: &str, product: Option<&str>) -> Option<String> {
    let outline = Outline::new(text);
    let text = set_product(&outline.spliced(safeguards::removed(&outline, broker)), broker, product)?;
    // The page asks this for each product, and most have no safeguards to state.
    let client = product.and_then(product::find).map(|product| product.client());
    if !client.is_some_and(|client| client.unconfirmed || client.transient) {
        return Some(text);
    }
    let scenario = parse_if_valid(&text);
    let stated =
        scenario.and_then(|scenario| safeguards::stated(&text, &scenario.program, &safeguards::SAFEGUARDS, "on"));
    Some(stated.unwrap_or(text))
}

/// Migrates a link or stored text of up to 0.7.0, whose switch left `lease` on a Kafka topic. With `attempts` its result hid a loss, so
/// that stays an error.
pub(crate) fn without_kafka_leases(text: String) -> String {
    if !text.contains("kafka") {
        return text;
    }
    let outline = Outline::new(&text);
    let has_no_attempts = |broker: &&Block<'_>| queues(broker).all(|queue| !queue.words.has("attempts"));
    let brokers = outline.declared("broker").filter(|broker| is_like_kafka(broker));
    let splices = brokers
        .filter(has_no_attempts)
        .flat_map(|broker| commented_out(&outline, broker));
    outline.spliced(splices.collect())
}

fn has_share_groups(product: &str) -> bool {
    product::find(product).is_some_and(|product| product.share_groups)
}

fn is_like_kafka(broker: &Block<'_>) -> bool {
    matches!(broker.words.behind("like"), Some([product]) if has_share_groups(product.text))
}

fn queues<'b, 't>(broker: &'b Block<'t>) -> impl Iterator<Item = &'b Block<'t>> {
    broker
        .children
        .iter()
        .filter(|line| line.is("queue") || line.is("topic"))
}

fn commented_out(outline: &Outline<'_>, broker: &Block<'_>) -> Vec<Splice> {
    let mut splices = Vec::new();
    for rules in queues(broker).filter_map(|queue| queue.words.get(2..)) {
        for pair in rules.array_windows::<2>() {
            let has_value = pair[1].text.starts_with(|first: char| first.is_ascii_digit());
            if has_value && OF_SHARE_GROUPS.iter().any(|word| pair[0].is(word)) {
                splices.push((pair.span(), format!("/* {} */", &outline.text[pair.span()])));
            }
        }
    }
    splices
}

fn commented_in(outline: &Outline<'_>, broker: &Block<'_>) -> Vec<Splice> {
    let mut splices = Vec::new();
    for lines in queues(broker).map(|queue| outline.lines(queue)) {
        for word in OF_SHARE_GROUPS {
            if let Some(start) = outline.text[lines.clone()].find(&format!("/* {word} "))
                && let Some((clause, _)) = outline.text[lines.start + start + 3..lines.end].split_once(" */")
                && clause.split(' ').count() == 2
            {
                let start = lines.start + start;
                splices.push((start..start + clause.len() + "/*  */".len(), clause.to_owned()));
            }
        }
    }
    splices
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_product_is_set_switched_and_removed() {
        let plain = "scenario s\nbroker a -- first\n  queue q\nbroker b\n";
        let sqs = "scenario s\nbroker a like sqs-fifo -- first\n  queue q\nbroker b\n";
        let rabbit = "scenario s\nbroker a like rabbitmq -- first\n  queue q\nbroker b\n";
        assert_eq!(set_product(plain, "a", Some("sqs-fifo")).as_deref(), Some(sqs));
        assert_eq!(set_product(sqs, "a", Some("rabbitmq")).as_deref(), Some(rabbit));
        assert_eq!(set_product(rabbit, "a", None).as_deref(), Some(plain));
        assert_eq!(set_product(plain, "a", None).as_deref(), Some(plain));
        assert_eq!(
            set_product("scenario s\r\nbroker b\r\n", "b", Some("sqs")).as_deref(),
            Some("scenario s\r\nbroker b like sqs\r\n")
        );
        assert_eq!(
            set_product("broker ü like", "ü", Some("sqs")).as_deref(),
            Some("broker ü like sqs")
        );
        assert_eq!(set_product(plain, "c", Some("sqs")), None);
        assert_eq!(set_product("broker", "broker", Some("sqs")), None);
    }
}
