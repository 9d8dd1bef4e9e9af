//! Short forms of uuids and long names, for sentences and drawings. Traces and stored reports keep the whole value.

const UUID_LENGTH: usize = 36;
/// The beginning of each uuid that a simulated database generates. A counter follows.
const GENERATED: &str = "00000000-0000-4000-8000-";

pub(crate) fn is_uuid(text: &str) -> bool {
    let is_in_place = |(index, sign): (usize, u8)| match index {
        8 | 13 | 18 | 23 => sign == b'-',
        _ => sign.is_ascii_hexdigit(),
    };
    text.len() == UUID_LENGTH && text.bytes().enumerate().all(is_in_place)
}

/// Shortens each uuid in a text: a generated one to "…002a", any other to "550e…0000".
pub(crate) fn with_short_uuids(text: &str) -> String {
    let mut short = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        if let Some(uuid) = rest.get(..UUID_LENGTH).filter(|start| is_uuid(start)) {
            short.push_str(&short_uuid(uuid));
            rest = &rest[UUID_LENGTH..];
        } else {
            short.push(letter);
            rest = &rest[letter.len_utf8()..];
        }
    }
    short
}

fn short_uuid(uuid: &str) -> String {
    match uuid.strip_prefix(GENERATED) {
        Some(counter) => format!("…{:0>4}", counter.trim_start_matches('0')),
        None => format!("{}…{}", &uuid[..4], &uuid[UUID_LENGTH - 4..]),
    }
}

/// Leaves out the middle of a name that has too many letters. Both ends stay, since names differ there: "order-…vice#2".
pub(crate) fn abridged(name: &str, letters_max: usize) -> String {
    let count = name.chars().count();
    if count <= letters_max {
        return name.to_owned();
    }

    let tail = letters_max * 2 / 5;
    let start: String = name.chars().take(letters_max.saturating_sub(tail + 1)).collect();
    let end: String = name.chars().skip(count - tail).collect();
    format!("{start}…{end}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_uuid_of_a_text_is_shortened() {
        let text = "für evt-00000000-0000-4000-8000-00000000002a, '550e8400-e29b-41d4-a716-446655440000'.";
        assert_eq!(with_short_uuids(text), "für evt-…002a, '550e…0000'.");
    }

    #[test]
    fn generated_uuids_stay_different() {
        assert_eq!(with_short_uuids("00000000-0000-4000-8000-00000001002a"), "…1002a");
    }

    #[test]
    fn a_long_name_keeps_both_ends() {
        assert_eq!(abridged("zahlungs-prüfung#2", 10), "zahlu…ng#2");
        assert_eq!(abridged("Relay#2", 10), "Relay#2");
    }
}
