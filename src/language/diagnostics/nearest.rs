//! The name that was probably meant by a misspelled one.

/// The candidate that differs least from `word`, if it differs little enough to be a typing error. `None` if two are equally near.
pub fn nearest<'c>(word: &str, candidates: impl IntoIterator<Item = &'c str>) -> Option<&'c str> {
    let length = word.chars().count();
    let difference = |candidate: &str| match candidate != word && plain(candidate) == plain(word) {
        true => Some(0),
        false => {
            let allowed = (length.max(candidate.chars().count()) / 3).clamp(1, 3);
            let distance = distance(word, candidate);
            // Most words of two letters are near each other: only swapped letters count.
            let is_swapped = || word.chars().rev().eq(candidate.chars());
            let is_near = (1..=allowed).contains(&distance) && distance < length && (length > 2 || is_swapped());
            (is_near && !are_opposites(word, candidate)).then_some(distance)
        }
    };
    let near: Vec<(usize, &str)> = candidates
        .into_iter()
        .filter_map(|candidate| Some((difference(candidate)?, candidate)))
        .collect();
    let (least, best) = *near.iter().min_by_key(|(difference, _)| *difference)?;
    let is_rival = |(difference, other): &(usize, &str)| *difference == least && *other != best;
    (!near.iter().any(is_rival)).then_some(best)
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

/// Edit distance where swapping two neighbours counts once (optimal string alignment).
fn distance(a: &str, b: &str) -> usize {
    const LENGTH_MAX: usize = 64;
    let a: Vec<char> = a.chars().take(LENGTH_MAX).collect();
    let b: Vec<char> = b.chars().take(LENGTH_MAX).collect();
    let width = b.len() + 1;
    let mut before: Vec<usize> = vec![0; width];
    let mut previous: Vec<usize> = (0..width).collect();
    // All indices are below `width`, the length of the three rows; i and j are at least 1 where 1 is taken off.
    for i in 1..=a.len() {
        let mut current = vec![i; width];
        for j in 1..width {
            let changed = usize::from(a[i - 1] != b[j - 1]);
            current[j] = (previous[j] + 1).min(current[j - 1] + 1).min(previous[j - 1] + changed);
            if i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] {
                current[j] = current[j].min(before[j - 2] + 1);
            }
        }
        before = std::mem::replace(&mut previous, current);
    }
    previous[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distance_counts_edits_and_swaps() {
        let cases = [
            ("", "", 0),
            ("ab", "ba", 1),
            ("outbox", "otbox", 1),
            ("kitten", "sitting", 3),
            ("", "abc", 3),
        ];
        for (a, b, wanted) in cases {
            assert_eq!(distance(a, b), wanted, "{a} {b}");
        }
    }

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
        assert_eq!(nearest("unsent", ["sent"]), None);
        assert_eq!(nearest("active", ["inactive"]), None);
        assert_eq!(nearest("queue3", ["queue1", "queue2"]), None);
    }

    #[test]
    fn another_style_of_the_same_name_is_nearest() {
        assert_eq!(nearest("orderId", ["order", "order_id"]), Some("order_id"));
        assert_eq!(nearest("RabbitMQ", ["rabbitmq"]), Some("rabbitmq"));
    }
}
