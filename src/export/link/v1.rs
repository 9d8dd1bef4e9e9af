//! Format 1 of links. Frozen once released: what it writes may get shorter, what it reads never changes.
//!
//! ```text
//! link    = "1/" preset "." HASH                          a preset as it is
//!         | "1/" preset "~" HASH {"/" part} "/" CHECK     a preset with other fault lines, or with a view
//!         | "1/s/" DATA {"/" view} "/" CHECK              any text
//! part    = "own"                                         the preset's own fault lines
//!         | "line," N                                     the next fault lines follow N of the preset's other lines
//!         | word {"," word}                               a fault line
//!         | view
//! view    = "event," N                                    the play head
//!         | "fault," N                                    the selected fault, from 0
//!         | "item," N                                     the followed item, from 0
//! HASH    = 4 digits: hash of the preset's text (CRC-32 modulo 2^20)
//! CHECK   = 7 digits: checksum of everything before its "/" (CRC-32)
//! DATA    = the text, compressed (deflate) with the dictionary, in base64url without padding
//! ```
//!
//! The dictionary, `v1-dictionary.txt`, has common phrases of scenario texts; it halves their links. It is as frozen as this file,
//! including its line ends.
//!
//! Digits are base 32: `0-9a-z` without i, l, o, u. Without a `line,` the fault lines replace the preset's own, or are inserted at
//! [`Split::home`]. In a word of a fault line, `=` encodes `#`, and `+` at the end of the word. Two separators after the preset's
//! name tell a truncated link from a complete one.
//!
//! Format 2 uses the same functions.

use super::checksum::{HASH_DIGITS, crc32, digits, hash, is_digit};
use super::reworded::is_reworded;
use super::{Decoded, LinkError, SharedScenario, SharedView, TEXT_LIMIT, earlier};
use crate::catalog::scenarios::Preset;
use crate::language::fault_lines::{Split, is_fault_line, join, split};
use crate::language::without_secrets;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use miniz_oxide::deflate::core::{CompressorOxide, TDEFLFlush, compress_to_output, create_comp_flags_from_zip_params};
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use std::fmt::Write;

/// 35 bits hold the whole CRC-32, which detects every change within four neighbouring characters.
const CHECK_DIGITS: usize = 7;
/// Highest compression level of `miniz_oxide`; texts are small.
const LEVEL: i32 = 10;
/// At most 65,535 bytes: one stored block. The most common phrases are at the end, nearest to the text.
static DICTIONARY: &str = include_str!("v1-dictionary.txt");

// --- Writing ----------------------------------------------------------------------------------------------------

/// Returns the shortest link that decodes to exactly this.
pub fn encode(shared: &SharedScenario, presets: &[Preset]) -> String {
    preset_of(&shared.text, presets)
        .and_then(|preset| short(shared, preset))
        // The short form is used only if it decodes to the same bytes.
        .filter(|fragment| decode(fragment, presets).is_ok_and(|decoded| decoded.content == *shared))
        .unwrap_or_else(|| long(shared))
}

/// Returns the preset named in the text's `scenario` line.
pub(super) fn preset_of<'a>(text: &str, presets: &'a [Preset]) -> Option<&'a Preset> {
    let line = text.lines().find_map(|line| line.strip_prefix("scenario "))?;
    find(line.split_whitespace().next()?, presets)
}

pub(super) fn find<'a>(id: &str, presets: &'a [Preset]) -> Option<&'a Preset> {
    presets.iter().find(|preset| preset.id.eq_ignore_ascii_case(id))
}

fn long(shared: &SharedScenario) -> String {
    let mut fragment = format!("1/s/{}", encoded(&shared.text));
    write_view(&mut fragment, &shared.view);
    sealed(fragment)
}

/// Returns `None` if the text differs from the preset in other lines than faults, or if a fault line has no short form.
fn short(shared: &SharedScenario, preset: &Preset) -> Option<String> {
    let hash = hash(preset.text);
    if shared.text == preset.text && shared.view == SharedView::default() {
        return Some(format!("1/{}.{hash}", preset.id));
    }
    let mut fragment = format!("1/{}~{hash}", preset.id);
    if shared.text == preset.text {
        fragment.push_str("/own");
    } else {
        write_faults(&mut fragment, &split(&shared.text), &split(preset.text))?;
    }
    write_view(&mut fragment, &shared.view);
    Some(sealed(fragment))
}

pub(super) fn write_faults(fragment: &mut String, text: &Split, preset: &Split) -> Option<()> {
    if text.others != preset.others {
        return None;
    }
    let mut place = preset.home();
    for (before, line) in &text.faults {
        if *before != place {
            place = *before;
            // Writing into a string cannot fail.
            let _ = write!(fragment, "/line,{place}");
        }
        fragment.push('/');
        fragment.push_str(&packed_line(line)?);
    }
    Some(())
}

fn write_view(fragment: &mut String, view: &SharedView) {
    for (name, number) in [("event", view.play_head), ("fault", view.fault), ("item", view.item)] {
        if let Some(number) = number {
            let _ = write!(fragment, "/{name},{number}");
        }
    }
}

/// Encodes a fault line; `None` if it has characters that no link has, or double spaces.
fn packed_line(line: &str) -> Option<String> {
    let words: Option<Vec<_>> = line.strip_suffix('\n')?.split(' ').map(packed_word).collect();
    Some(words?.join(","))
}

fn packed_word(word: &str) -> Option<String> {
    let plain = word.strip_suffix('+').unwrap_or(word);
    let mut packed = String::with_capacity(word.len());
    for c in plain.chars() {
        packed.push(match c {
            '#' => '=',
            'a'..='z' | 'A'..='Z' | '0'..='9' | '.' | '-' | '_' => c,
            _ => return None,
        });
    }
    if plain.len() < word.len() {
        packed.push('=');
    }
    // A final `#` would be decoded as `+`; no word of the language has one.
    (!word.is_empty() && !word.ends_with('#')).then_some(packed)
}

/// Returns a compressed scenario in base64url. Each text of any link passes through here, so no link has a secret.
pub(super) fn encoded(text: &str) -> String {
    BASE64.encode(packed(&without_secrets(text)))
}

/// The same for a lesson. Each of its scenarios ends at the next step or scenario.
pub(super) fn encoded_lesson(text: &str) -> String {
    let mut sections = vec![String::new()];
    for line in text.split_inclusive('\n') {
        if line.starts_with("scenario ") || line.starts_with("step ") {
            sections.push(String::new());
        }
        sections
            .last_mut()
            .into_iter()
            .for_each(|section| section.push_str(line));
    }
    let shared = String::from_iter(sections.iter().map(|section| without_secrets(section)));
    BASE64.encode(packed(&shared))
}

/// Returns the text's part of a deflate stream that begins with the dictionary.
fn packed(text: &str) -> Vec<u8> {
    // No zlib header (window bits 0), default strategy (0).
    let mut compressor = CompressorOxide::new(create_comp_flags_from_zip_params(LEVEL, 0, 0));
    // `Sync` ends the dictionary at a byte boundary, so the text's part can be cut off.
    compress_to_output(&mut compressor, DICTIONARY.as_bytes(), TDEFLFlush::Sync, |_| true);
    let mut packed = Vec::new();
    compress_to_output(&mut compressor, text.as_bytes(), TDEFLFlush::Finish, |bytes| {
        packed.extend_from_slice(bytes);
        true
    });
    packed
}

pub(super) fn sealed(mut fragment: String) -> String {
    let check = digits(u64::from(crc32(fragment.as_bytes())), CHECK_DIGITS);
    fragment.push('/');
    fragment + &check
}

// --- Reading ----------------------------------------------------------------------------------------------------

/// Reads a fragment that begins with `1/` and has only the characters of a link.
pub fn decode(fragment: &str, presets: &[Preset]) -> Result<Decoded<SharedScenario>, LinkError> {
    let body = fragment.strip_prefix("1/").ok_or(LinkError::NotOurs)?;
    let head = body.split('/').next().unwrap_or_default();
    if head == "s" {
        decode_long(fragment)
    } else if head.contains('~') {
        decode_preset_with_faults(fragment, presets)
    } else if head.contains('.') {
        decode_preset(body, presets)
    } else if head.len() == body.len() {
        Err(LinkError::Truncated)
    } else {
        Err(LinkError::Altered)
    }
}

fn decode_long(fragment: &str) -> Result<Decoded<SharedScenario>, LinkError> {
    let (_, parts) = opened(fragment)?;
    let (data, parts) = parts.split_first().ok_or(LinkError::Truncated)?;
    let mut view = SharedView::default();
    for part in parts {
        if !read_view(part, &mut view)? {
            return Err(LinkError::UnknownPart((*part).to_owned()));
        }
    }
    let text = unpacked(data)?;
    Ok(Decoded {
        content: SharedScenario { text, view },
        changed: Vec::new(),
    })
}

fn decode_preset(body: &str, presets: &[Preset]) -> Result<Decoded<SharedScenario>, LinkError> {
    if body.contains('/') {
        return Err(LinkError::Altered);
    }
    let linked = LinkedPreset::read(body, '.', presets)?;
    Ok(linked.with(linked.text.clone(), SharedView::default()))
}

fn decode_preset_with_faults(fragment: &str, presets: &[Preset]) -> Result<Decoded<SharedScenario>, LinkError> {
    let (head, parts) = opened(fragment)?;
    let linked = LinkedPreset::read(head, '~', presets)?;
    let preset = split(&linked.text);
    let mut own = false;
    let mut view = SharedView::default();
    let mut faults = Faults::none(&preset);
    for part in parts {
        if part == "own" {
            own = true;
        } else if let Some(number) = part.strip_prefix("line,") {
            // Line numbers of the old text are meaningless in the current one.
            if !linked.changed {
                faults
                    .move_to(number, &preset)
                    .ok_or_else(|| LinkError::BadLine(part.to_owned()))?;
            }
        } else if !(faults.read(part) || read_view(part, &mut view)?) {
            return Err(LinkError::UnknownPart(part.to_owned()));
        }
    }
    let text = if own {
        linked.text.clone()
    } else {
        faults.joined(&preset)
    };
    Ok(linked.with(text, view))
}

/// Preset named in a link.
pub(super) struct LinkedPreset<'a> {
    pub preset: &'a Preset,
    /// The released text if its program has changed since, otherwise the current one.
    pub text: String,
    /// The link was made for a text that is not known.
    pub changed: bool,
}

impl<'a> LinkedPreset<'a> {
    /// Reads `O5~k3f9`.
    pub fn read(head: &str, separator: char, presets: &'a [Preset]) -> Result<LinkedPreset<'a>, LinkError> {
        let (id, hash) = head.split_once(separator).ok_or(LinkError::Altered)?;
        match hash.len() {
            ..HASH_DIGITS => return Err(LinkError::Truncated),
            HASH_DIGITS if hash.bytes().all(is_digit) => (),
            _ => return Err(LinkError::Altered),
        }
        let preset = find(id, presets).ok_or_else(|| LinkError::UnknownPreset(id.to_owned()))?;
        let is_current = self::hash(preset.text) == hash || is_reworded(preset, hash);
        let earlier = if is_current { None } else { earlier::text(preset, hash) };
        Ok(LinkedPreset {
            preset,
            changed: !is_current && earlier.is_none(),
            text: earlier.unwrap_or_else(|| preset.text.to_owned()),
        })
    }

    fn with(&self, text: String, view: SharedView) -> Decoded<SharedScenario> {
        let text = earlier::with_earlier_defaults(self.preset, text);
        Decoded {
            content: SharedScenario { text, view },
            changed: self.changed.then_some(self.preset.id).into_iter().collect(),
        }
    }
}

/// Fault lines read so far, and the position of the next one.
pub(super) struct Faults {
    place: usize,
    lines: Vec<(usize, String)>,
}

impl Faults {
    /// Begins without fault lines, at the position of the preset's own.
    pub fn none(preset: &Split) -> Faults {
        Faults {
            place: preset.home(),
            lines: Vec::new(),
        }
    }

    /// Returns false if the part is not a fault line.
    pub fn read(&mut self, part: &str) -> bool {
        let line = unpacked_line(part);
        let is_fault = is_fault_line(&line);
        if is_fault {
            self.lines.push((self.place, line));
        }
        is_fault
    }

    /// Returns `None` for an invalid number, and for one after the preset's end or before the last position.
    pub fn move_to(&mut self, number: &str, preset: &Split) -> Option<()> {
        let earliest = self.lines.last().map_or(0, |(place, _)| *place);
        let place = usize::try_from(natural(number)?).ok()?;
        self.place = Some(place).filter(|place| (earliest..=preset.others.len()).contains(place))?;
        Some(())
    }

    pub fn joined(&self, preset: &Split) -> String {
        join(
            &preset.others,
            self.lines.iter().map(|(place, line)| (*place, line.as_str())),
        )
    }
}

fn unpacked_line(part: &str) -> String {
    let words: Vec<_> = part.split(',').map(unpacked_word).collect();
    words.join(" ") + "\n"
}

fn unpacked_word(word: &str) -> String {
    match word.strip_suffix('=') {
        Some(plain) => plain.replace('=', "#") + "+",
        None => word.replace('=', "#"),
    }
}

/// Returns false if the part does not belong to the view.
fn read_view(part: &str, view: &mut SharedView) -> Result<bool, LinkError> {
    if let Some(fault) = part.strip_prefix("fault,").and_then(natural) {
        return Ok(view.fault.replace(fault).is_none());
    }
    if let Some(item) = part.strip_prefix("item,").and_then(natural) {
        return Ok(view.item.replace(item).is_none());
    }
    let Some(number) = part.strip_prefix("event,") else {
        return Ok(false);
    };
    let event = natural(number).filter(|_| view.play_head.is_none());
    view.play_head = Some(event.ok_or_else(|| LinkError::BadPlayHead(part.to_owned()))?);
    Ok(true)
}

/// Parses a number without sign.
pub(super) fn natural(digits: &str) -> Option<u32> {
    digits
        .parse()
        .ok()
        .filter(|_| digits.bytes().all(|byte| byte.is_ascii_digit()))
}

/// Verifies the checksum; returns the head and the parts between it and the checksum.
pub(super) fn opened(fragment: &str) -> Result<(&str, Vec<&str>), LinkError> {
    let (covered, check) = fragment.rsplit_once('/').ok_or(LinkError::Truncated)?;
    if check.len() != CHECK_DIGITS || !check.bytes().all(is_digit) {
        return Err(LinkError::Truncated);
    }
    if digits(u64::from(crc32(covered.as_bytes())), CHECK_DIGITS) != check {
        return Err(LinkError::Altered);
    }
    let mut parts = covered.split('/').skip(1);
    let head = parts.next().ok_or(LinkError::Truncated)?;
    Ok((head, parts.collect()))
}

/// Decompresses a text. Memory is bounded by a small multiple of [`TEXT_LIMIT`] for any data.
pub(super) fn unpacked(data: &str) -> Result<String, LinkError> {
    let packed = BASE64.decode(data).map_err(|_| LinkError::NotCompressed)?;
    let stream = [&stored_dictionary()[..], &packed].concat();
    let limit = DICTIONARY.len() + TEXT_LIMIT;
    let bytes = decompress_to_vec_with_limit(&stream, limit).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => LinkError::TooLarge,
        _ => LinkError::NotCompressed,
    })?;
    let text = bytes.get(DICTIONARY.len()..).unwrap_or_default();
    let text = std::str::from_utf8(text).map_err(|error| LinkError::NotText {
        byte: error.valid_up_to(),
    })?;
    Ok(text.to_owned())
}

/// Returns the dictionary as a stored deflate block that is not the last one (RFC 1951, 3.2.4).
fn stored_dictionary() -> Vec<u8> {
    const LENGTH: u16 = DICTIONARY.len() as u16;
    const {
        assert!(
            LENGTH as usize == DICTIONARY.len(),
            "the dictionary must fit into one stored block"
        )
    };
    let [low, high] = LENGTH.to_le_bytes();
    [&[0, low, high, !low, !high], DICTIONARY.as_bytes()].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_dictionary_is_frozen() {
        assert_eq!(
            (DICTIONARY.len(), crc32(DICTIONARY.as_bytes())),
            (5_178, 0xd454_a211),
            "old links can no longer be decompressed"
        );
    }

    #[test]
    fn words_of_fault_lines_are_encoded_reversibly_or_not_at_all() {
        for (word, packed) in [
            ("crash", Some("crash")),
            ("Relay#2.publish-events.1", Some("Relay=2.publish-events.1")),
            ("Payment.keep.2+", Some("Payment.keep.2=")),
            (
                "Worker#1.redrive-events_dead.2+",
                Some("Worker=1.redrive-events_dead.2="),
            ),
            ("+", Some("=")),
            ("", None),
            ("#", None),
            ("a#", None),
            ("a+b", None),
            ("a=b", None),
            ("a,b", None),
            ("a/b", None),
            ("größe", None),
            ("--", Some("--")),
        ] {
            assert_eq!(packed_word(word).as_deref(), packed, "{word}");
            if let Some(packed) = packed {
                assert_eq!(unpacked_word(packed), word);
            }
        }
    }
}
