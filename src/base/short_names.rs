//! Short forms of uuids and long names, for sentences and drawings. Traces and stored reports keep the whole value.

const UUID_LENGTH: usize = 36;
/// The beginnings of generated uuids, up to their version. Then come 8 for a database or 9 for the services, the series, and a counter.
const GENERATED: [&str; 2] = ["00000000-0000-4000-", "00000000-0000-7000-"];

pub(crate) fn is_uuid(text: &str) -> bool {
    let is_in_place = |(index, sign): (usize, u8)| match index {
        8 | 13 | 18 | 23 => sign == b'-',
        _ => sign.is_ascii_hexdigit(),
    };
    text.len() == UUID_LENGTH && text.bytes().enumerate().all(is_in_place)
}

/// Shortens each uuid in a text: a generated one to "…002a" or, with its source, "4801…002a"; any other to "550e…0000".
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
    if !GENERATED.iter().any(|start| uuid.starts_with(start)) {
        return format!("{}…{}", &uuid[..4], &uuid[UUID_LENGTH - 4..]);
    }

    let (version, party) = (&uuid[14..15], &uuid[19..20]);
    let [series, counter] = [&uuid[20..23], &uuid[24..]].map(|digits| digits.trim_start_matches('0'));
    match (version, party, series) {
        ("4", "8", "") => format!("…{counter:0>4}"),
        _ => format!("{version}{party}{series:0>2}…{counter:0>4}"),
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
        let sources = ["4000-8001", "4000-9000", "7000-8000", "7000-8101", "7000-9000"];
        assert_eq!(
            sources.map(|source| with_short_uuids(&format!("00000000-0000-{source}-00000000002a"))),
            ["4801…002a", "4900…002a", "7800…002a", "78101…002a", "7900…002a"]
        );
    }

    #[test]
    fn a_long_name_keeps_both_ends() {
        assert_eq!(abridged("zahlungs-prüfung#2", 10), "zahlu…ng#2");
        assert_eq!(abridged("Relay#2", 10), "Relay#2");
    }
}
