//! Links of format 2, to comparisons: designs, faults and play head decode to the same bytes, or the link is refused with a named
//! error.
//!
//! The method is that of `links.rs`.
#![cfg(not(target_arch = "wasm32"))]

use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios::Preset;
use crashpoint::export::link::{
    Decoded, FRAGMENT_LIMIT, Link, LinkError, PlayHead, SharedComparison, SharedScenario, SharedView, TEXT_LIMIT,
    decode_among, encode_comparison_among, read_among,
};
use crashpoint::language::fault_lines;
use proptest::prelude::*;

const RELAY: Preset = Preset {
    id: "T5",
    folder: "test",
    text: include_str!("../golden/link-presets/T5.crash"),
};
const NO_FAULTS: Preset = Preset {
    id: "T5-calm",
    folder: "test",
    text: include_str!("../golden/link-presets/T5-calm.crash"),
};
const PRESETS: &[Preset] = &[RELAY, NO_FAULTS];

fn compared(texts: &[&str], open: usize, head: PlayHead) -> SharedComparison {
    SharedComparison {
        texts: texts.iter().map(|text| (*text).to_owned()).collect(),
        open,
        head,
    }
}

fn with_faults(lines: &str) -> String {
    RELAY.text.replace("crash after Relay.publish-events.1\n", lines)
}

fn link(compared: &SharedComparison) -> String {
    encode_comparison_among(compared, PRESETS).unwrap()
}

fn read(received: &str) -> Result<SharedComparison, LinkError> {
    match read_among(received, PRESETS)?.content {
        Link::Comparison(compared) => Ok(compared),
        Link::Scenario(shared) => panic!("expected a comparison: {shared:?}"),
    }
}

/// One comparison for each form of a link.
fn samples() -> Vec<SharedComparison> {
    let (relay, calm, mine) = (RELAY.text, NO_FAULTS.text, "scenario Mine\n  title de \"Größe\"\n");
    let moved = with_faults("crash before Relay#2.mark.1 restart 5s\nlose reply Shop.commit.1+\n");
    let elsewhere = format!("crash after Shop.commit.1\n{relay}");
    let changed = relay.replace("events", "changes");
    vec![
        compared(&[relay, calm], 0, PlayHead::End),
        compared(&[calm, relay], 1, PlayHead::At(10_004)),
        compared(&[&moved, calm, relay], 0, PlayHead::After(0)),
        compared(&[calm, &elsewhere], 1, PlayHead::End),
        compared(&[relay, mine, &changed, "", relay, calm], 1, PlayHead::At(0)),
        // A design that is not open keeps its fault lines, although they are not applied.
        compared(&[calm, &moved], 0, PlayHead::End),
    ]
}

#[test]
fn a_comparison_decodes_to_the_same() {
    for sample in samples() {
        assert_eq!(read(&link(&sample)).as_ref(), Ok(&sample));
    }
}

#[test]
fn a_link_names_its_presets_and_has_the_faults_once() {
    let moved = with_faults("crash before Relay#2.mark.1 restart 5s\n");
    let sample = compared(&[NO_FAULTS.text, &moved, RELAY.text], 1, PlayHead::At(5_000));
    let link = link(&sample);
    let (body, _) = link.rsplit_once('/').unwrap();
    assert_eq!(
        body,
        "2/3/T5-calm.t8mx/T5~nyb3/T5.nyb3/open,2/crash,before,Relay=2.mark.1,restart,5s/at,5000"
    );
}

#[test]
fn links_end_with_a_letter_or_digit_and_need_no_percent_encoding() {
    for sample in samples() {
        let link = link(&sample);
        assert!(link.ends_with(|c: char| c.is_ascii_alphanumeric()), "{link}");
        assert!(
            link.chars().all(|c| c.is_ascii_alphanumeric() || "-_.~,=/".contains(c)),
            "{link}"
        );
        assert!(link.matches('~').count() <= 1, "{link}");
    }
}

#[test]
fn decoding_one_scenario_of_a_comparison_gives_the_open_one() {
    for sample in samples() {
        let open = SharedScenario {
            text: sample.texts[sample.open].clone(),
            view: SharedView::default(),
        };
        let decoded = decode_among(&link(&sample), PRESETS);
        assert_eq!(decoded.map(|decoded| decoded.content), Ok(open));
    }
}

/// The list is never regenerated; lines are only added. Its links were made by an independent encoder: the zlib module of Python.
#[test]
fn released_links_can_still_be_read() {
    let list = include_str!("../golden/links-v2.txt");
    let entries: Vec<&str> = list.lines().filter(|line| !line.starts_with("--")).collect();
    assert!(entries.len() >= 28, "lines are missing");
    for entry in entries {
        let (link, expected) = entry.split_once(" => ").expect("a line is `link => content`");
        assert_eq!(outcome(read_among(link, PRESETS)), expected, "{link}");
    }
}

/// The list calls a comparison with a changed preset `ComparedChanged`, although its link opens.
fn outcome(read: Result<Decoded<Link>, LinkError>) -> String {
    let compared = match read {
        Ok(decoded) if !decoded.changed.is_empty() => return "ComparedChanged".to_owned(),
        Ok(Decoded {
            content: Link::Comparison(compared),
            ..
        }) => compared,
        Ok(other) => panic!("expected a comparison: {other:?}"),
        Err(error) => {
            let error = format!("{error:?}");
            return error.split([' ', '(']).next().unwrap_or_default().to_owned();
        }
    };
    let designs = compared.texts.iter().enumerate();
    let mut parts: Vec<String> = designs
        .map(|(index, text)| match index == compared.open {
            true => format!("[{}]", design(text)),
            false => design(text),
        })
        .collect();
    match compared.head {
        PlayHead::After(_) => parts.push("start".to_owned()),
        PlayHead::At(at) => parts.push(format!("at {at}")),
        PlayHead::End => {}
    }
    parts.join(" ; ")
}

/// `T5 | 24 crash after Relay.mark.1`; other texts in quotes.
fn design(text: &str) -> String {
    let others = |text| fault_lines::split(text).others.concat();
    let preset = PRESETS.iter().find(|preset| others(preset.text) == others(text));
    let Some(preset) = preset else {
        return format!("{text:?}");
    };
    let lines = text.lines().enumerate();
    let faults = lines.filter(|(_, line)| fault_lines::is_fault_line(line));
    let faults: String = faults.map(|(index, line)| format!(" | {} {line}", index + 1)).collect();
    format!("{}{faults}", preset.id)
}

// --- Errors -----------------------------------------------------------------------------------------------------

#[test]
fn each_invalid_link_has_a_named_error() {
    for truncated in ["2/", "2/2", "2/2/T5.nyb3", "2/2/T5.nyb3/T5-calm.t8mx"] {
        assert_eq!(read(truncated), Err(LinkError::Truncated), "{truncated:?}");
    }
    let part = |part: &str| read(&sealed(&format!("2/2/T5.nyb3/T5-calm.t8mx/{part}")));
    for bad in ["at,", "at,x", "at,-1", "at,1,2", "at,18446744073709551616"] {
        assert_eq!(part(bad), Err(LinkError::BadTime(bad.to_owned())));
    }
    assert_eq!(part("at,1/at,2"), Err(LinkError::BadTime("at,2".to_owned())));
    assert_eq!(part("at,1/start"), Err(LinkError::BadTime("start".to_owned())));
    for bad in ["open,", "open,0", "open,3", "open,x", "open,99999999999999999999"] {
        assert_eq!(part(bad), Err(LinkError::BadOpen(bad.to_owned())));
    }
    assert_eq!(part("open,2/open,1"), Err(LinkError::BadOpen("open,1".to_owned())));
    for unknown in ["event,3", "", "own", "line,1", "crash,after,Relay.mark.1"] {
        assert_eq!(part(unknown), Err(LinkError::UnknownPart(unknown.to_owned())));
    }
    for count in ["", "0", "1", "7", "x", "-2", "99999999999999999999"] {
        let whole = sealed(&format!("2/{count}{}", "/T5.nyb3".repeat(7)));
        assert_eq!(read(&whole), Err(LinkError::BadCount(count.to_owned())));
    }
    let second = |design: &str| read(&sealed(&format!("2/2/T5.nyb3/{design}")));
    for bad in [
        "",
        "T5",
        "s",
        "T5.nyb",
        "T5.nyb33",
        "T5.NYB3",
        "T5-calm~t8mx",
        "T5~nyb3.x",
    ] {
        let refused = second(bad);
        assert_eq!(refused, Err(LinkError::BadDesign(bad.to_owned())), "{bad}");
    }
    assert_eq!(second("T9.nyb3"), Err(LinkError::UnknownPreset("T9".to_owned())));
    assert_eq!(second("s.____"), Err(LinkError::NotCompressed));
    assert_eq!(
        second(&format!("s.{}", packed(b"ab\xffcd"))),
        Err(LinkError::NotText { byte: 2 })
    );
    assert_eq!(
        second(&format!("s.{}", packed(b"fine"))).map(|read| read.texts[1].clone()),
        Ok("fine".to_owned())
    );
}

#[test]
fn a_comparison_has_two_to_six_designs_and_one_is_open() {
    let encode = |texts: &[&str], open| encode_comparison_among(&compared(texts, open, PlayHead::End), PRESETS);
    assert_eq!(encode(&["x"], 0), Err(LinkError::BadCount("1".to_owned())));
    assert_eq!(encode(&["x"; 7], 0), Err(LinkError::BadCount("7".to_owned())));
    assert_eq!(encode(&["x"; 2], 2), Err(LinkError::BadOpen("open,3".to_owned())));
}

#[test]
fn the_size_limit_applies_to_all_texts_together() {
    let half = "x".repeat(TEXT_LIMIT / 2);
    let whole = compared(&[&half, &half], 0, PlayHead::End);
    assert_eq!(read(&link(&whole)).as_ref(), Ok(&whole));
    let larger = compared(&[&half, &half, "x"], 0, PlayHead::End);
    assert_eq!(encode_comparison_among(&larger, PRESETS), Err(LinkError::TooLarge));
    let data = packed(half.as_bytes());
    let forged = sealed(&format!("2/3/s.{data}/s.{data}/s.{}", packed(b"x")));
    assert_eq!(read(&forged), Err(LinkError::TooLarge));
    let bomb = packed(&vec![b'a'; 5_000_000]);
    assert_eq!(
        read(&sealed(&format!("2/2/T5.nyb3/s.{bomb}"))),
        Err(LinkError::TooLarge)
    );
    let long = format!("2/2/s.{}", "A".repeat(FRAGMENT_LIMIT));
    assert!(matches!(read(&long), Err(LinkError::TooLong { .. })));
}

#[test]
fn a_link_to_a_changed_preset_opens_the_current_text_with_the_links_faults() {
    let old = link(&compared(
        &[NO_FAULTS.text, &with_faults("crash after Relay.mark.1\n")],
        1,
        PlayHead::At(7),
    ));
    let edited = Preset {
        text: "scenario T5\n\npromise no shop.outbox\n",
        ..RELAY
    };
    let text = "scenario T5\n\ncrash after Relay.mark.1\npromise no shop.outbox\n";
    let expected = Decoded {
        content: Link::Comparison(compared(&[NO_FAULTS.text, text], 1, PlayHead::At(7))),
        changed: vec!["T5"],
    };
    assert_eq!(read_among(&old, &[edited, NO_FAULTS]), Ok(expected));
}

#[test]
fn truncated_and_altered_links_are_refused() {
    for sample in samples().into_iter().take(4) {
        let link = link(&sample);
        for end in 0..link.len() {
            assert!(read_among(&link[..end], PRESETS).is_err(), "{}", &link[..end]);
        }
        for (at, was) in link.char_indices() {
            for c in (0x20..0x7f)
                .map(char::from)
                .filter(|c| *c != was)
                .chain(['ß', '\u{200b}'])
            {
                let mut altered = link.clone();
                altered.replace_range(at..=at, c.encode_utf8(&mut [0; 4]));
                // Characters that the reader ignores leave the link intact.
                if let Ok(decoded) = read_among(&altered, PRESETS) {
                    assert_eq!(decoded.content, Link::Comparison(sample.clone()), "{altered}");
                }
            }
        }
    }
}

#[test]
fn every_error_has_a_text_in_both_languages() {
    for error in [
        LinkError::BadCount("9".to_owned()),
        LinkError::BadOpen("open,9".to_owned()),
        LinkError::BadDesign("T9".to_owned()),
        LinkError::BadTime("at,9x".to_owned()),
    ] {
        let (en, de) = (error.text(Language::En), error.text(Language::De));
        assert_ne!(en, de);
        assert!(en.contains('9') && de.contains('9'), "{en} / {de}");
    }
}

/// Adds the right checksum to any parts.
fn sealed(covered: &str) -> String {
    let mut crc = !0u32;
    for byte in covered.bytes() {
        crc ^= u32::from(byte);
        for _ in 0..8 {
            crc = (crc >> 1) ^ (0xedb8_8320 & (crc & 1).wrapping_neg());
        }
    }
    let digits = b"0123456789abcdefghjkmnpqrstvwxyz";
    let digit = |place: u32| char::from(digits[(u64::from(!crc) >> (5 * place)) as usize % 32]);
    format!("{covered}/{}", (0..7).rev().map(digit).collect::<String>())
}

fn packed(bytes: &[u8]) -> String {
    use base64::Engine;
    base64::prelude::BASE64_URL_SAFE_NO_PAD.encode(miniz_oxide::deflate::compress_to_vec(bytes, 9))
}

// --- Properties -------------------------------------------------------------------------------------------------

fn text() -> impl Strategy<Value = String> {
    let lines = "((crash|lose|cut)[ a-zA-Z#+.,0-9]{0,14}\n){0,3}";
    prop_oneof![
        Just(RELAY.text.to_owned()),
        Just(NO_FAULTS.text.to_owned()),
        lines.prop_map(|lines| with_faults(&lines)),
        lines.prop_map(|lines| format!("{}{lines}", NO_FAULTS.text)),
        "scenario (T5|X)\n[ -~äß\n]{0,60}",
        any::<String>(),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 256, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_comparison_decodes_to_the_same(
        texts in prop::collection::vec(text(), 2..=6),
        open in any::<prop::sample::Index>(),
        head in prop_oneof![Just(PlayHead::After(0)), Just(PlayHead::End), any::<u64>().prop_map(PlayHead::At)],
    ) {
        let sample = SharedComparison { open: open.index(texts.len()), texts, head };
        prop_assert_eq!(read(&link(&sample)), Ok(sample));
    }

    #[test]
    fn any_input_is_read_or_refused(parts in prop::collection::vec("[ -~]{0,12}", 0..8)) {
        let covered = format!("2/{}", parts.join("/"));
        let _ = read_among(&covered, PRESETS);
        let _ = read_among(&sealed(&covered), PRESETS);
    }
}
