//! The name that was probably meant by a misspelled one.

/// The candidate that differs least from `word`, if it differs little enough to be a typing error.
pub fn nearest<'c>(word: &str, candidates: impl IntoIterator<Item = &'c str>) -> Option<&'c str> {
    least_different(word, candidates).into_iter().next()
}

/// As [`nearest`], for a name that an edit writes: `None` if two are equally near, or if it says the opposite.
pub fn surely_meant<'c>(word: &str, candidates: impl IntoIterator<Item = &'c str>) -> Option<&'c str> {
    let near = least_different(word, candidates);
    let best = *near.first()?;
    (near.iter().all(|other| *other == best) && !are_opposites(word, best)).then_some(best)
}

/// The near candidates with the smallest difference, in their order.
fn least_different<'c>(word: &str, candidates: impl IntoIterator<Item = &'c str>) -> Vec<&'c str> {
    let length = word.chars().count();
    let difference = |candidate: &str| match candidate != word && plain(candidate) == plain(word) {
        true => Some(0),
        false => {
            let allowed = (length.max(candidate.chars().count()) / 3).clamp(1, 3);
            let distance = distance(word, candidate);
            // Most words of two letters are near each other: only swapped letters count.
            let is_swapped = || word.chars().rev().eq(candidate.chars());
            let is_near = (1..=allowed).contains(&distance) && distance < length && (length > 2 || is_swapped());
            is_near.then_some(distance)
        }
    };
    let mut near: Vec<(usize, &'c str)> = candidates
        .into_iter()
        .filter_map(|candidate| Some((difference(candidate)?, candidate)))
        .collect();
    let least = near.iter().map(|(difference, _)| *difference).min();
    near.retain(|(difference, _)| Some(*difference) == least);
    near.into_iter().map(|(_, candidate)| candidate).collect()
}

/// `sent` and `unsent`, `active` and `inactive`.
fn are_opposites(one: &str, other: &str) -> bool {
    let (one, other) = (plain(one), plain(other));
    let prefix = one.strip_suffix(&other).or_else(|| other.strip_suffix(&one));
    prefix.is_some_and(|prefix| ["un", "in", "no", "non", "not", "dis"].contains(&prefix))
}

/// A name without its style: `orderId` and `order_id` are the same name to most people.
fn plain(name: &str) -> String {
    let letters = name.chars().filter(|letter| !['_', '-'].contains(letter));
    letters.flat_map(char::to_lowercase).collect()
}

/// Edit distance where swapping two neighbours counts once (optimal string alignment). Its time grows with the product of the lengths.
fn distance(a: &str, b: &str) -> usize {
    const LENGTH_MAX: usize = 64;
    let start = |word: &str| String::from_iter(word.chars().take(LENGTH_MAX));
    strsim::osa_distance(&start(a), &start(b))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_near_words_are_suggested() {
        assert_eq!(nearest("ordres", ["outbox", "orders"]), Some("orders"));
        assert_eq!(nearest("orders", ["orders"]), None);
        assert_eq!(nearest("amnt", ["order_id", "amount"]), Some("amount"));
        assert_eq!(nearest("x", ["orders", "y"]), None);
        assert_eq!(nearest("if", ["in", "is"]), None);
        assert_eq!(nearest("sa", ["as", "at"]), Some("as"));
    }

    #[test]
    fn an_opposite_or_one_of_two_equally_near_names_is_not_suggested() {
        assert_eq!(surely_meant("unsent", ["sent"]), None);
        assert_eq!(surely_meant("active", ["inactive"]), None);
        assert_eq!(surely_meant("queue3", ["queue1", "queue2"]), None);
        assert_eq!(nearest("queue3", ["queue1", "queue2"]), Some("queue1"));
    }

    #[test]
    fn another_style_of_the_same_name_is_nearest() {
        assert_eq!(nearest("orderId", ["order", "order_id"]), Some("order_id"));
        assert_eq!(nearest("RabbitMQ", ["rabbitmq"]), Some("rabbitmq"));
    }
}
