//! Writes a scenario and its view as a URL fragment, and reads it back.
//!
//! ```text
//! #O5, #1/O5                                              the preset O5, written by hand
//! #1/O5.k3f9                                              the preset O5 as it is
//! #1/O5~k3f9/crash,after,Relay.publish-events.1/0x7k2pq     the preset O5 with these fault lines instead of its own
//! #1/O5~k3f9/own/event,12/2v9c4mt                           the preset O5 as it is, the play head at event 12
//! #1/s/gxdLvpnAqgUA/0e337fp                                 any other text, compressed
//! #2/3/O1.k3f9/O3.7x2p/O6.v9c4/at,10004/0x7k2pq             three presets side by side, the play head at 10.004 s
//! #learn/outbox/mark-first, #predict/O5                   a step of a lesson; a scenario with its result covered ([`learning`])
//! ```
//!
//! The first number is the format; each format is a file that is frozen once released. `k3f9` is a hash of the preset's text: a
//! link to a released preset whose program has changed since opens the released text. After new wording alone it opens the current
//! text; with an unknown hash it does so too, and says so ([`Decoded::changed`]). The last part is a checksum of everything before it:
//! a truncated or altered link is refused.
//!
//! A link has only letters, digits and `- _ . ~ , = /`, and ends with a letter or digit. So it needs no percent-encoding and no
//! quotes in a shell, programs that detect addresses in a sentence find its end, and chat programs see no markup (`*`), emoticon
//! (`:`), mention (`@`) or space (`+`). `_` occurs only inside words and `~` once, because markup needs a pair around a word.
//! Some programs end a link at a second `#`.
//!
//! Reading is bounded: in characters, and in the size of the decompressed text.

mod checksum;
pub(super) mod earlier;
mod error;
pub mod learning;
mod page_address;
mod received;
mod reworded;
mod v1;
mod v2;

pub use error::LinkError;
pub use page_address::{page_address, pages_folder};

#[doc(hidden)]
pub use crate::language::fault_lines;

use crate::base::texts::{self, Language};
use crate::catalog::scenarios::{self, Preset};
use crate::language::product_choice::without_kafka_leases;

/// Longest fragment, in characters. Longer texts have to be shared as files.
pub const FRAGMENT_LIMIT: usize = crate::base::limits::LINK_CHARACTERS;
/// Largest scenario text in a link, in bytes.
pub const TEXT_LIMIT: usize = crate::base::limits::LINK_TEXT_BYTES;
/// Longest address, in characters, that common chat programs do not truncate.
pub const COMFORTABLE: usize = 2_000;

/// Scenario in a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedScenario {
    /// The scenario text, byte for byte. A link has a stand-in for the password of a pasted `create role`.
    pub text: String,
    pub view: SharedView,
}

/// View of a scenario. Each field is a named part of the link (`event,12`), omitted if it has its default. So fields can be added:
/// an older version refuses the link and names the unknown part.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SharedView {
    /// Event at the play head; `None`: the end of the run.
    pub play_head: Option<u32>,
    /// The selected one of several faults, which the dots are about: its number among the fault lines, from 0.
    pub fault: Option<u32>,
    /// The item that a large run follows, unless the run opens with it anyway: its number among the items, from 0.
    pub item: Option<u32>,
}

/// Comparison in a link: designs side by side, all with the faults of the open one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedComparison {
    /// Two to six scenario texts, byte for byte.
    pub texts: Vec<String>,
    /// Index of the open one; its fault lines apply to all.
    pub open: usize,
    /// In time, which all designs have in common.
    pub head: PlayHead,
}

/// In a comparison, ends the text of the design before a change. Released links have it, so it must not change.
pub(crate) const BEFORE_MARK: &str = "\n-- [before the change]\n";

/// Returns a text of a comparison as its author wrote it, without [`BEFORE_MARK`].
pub(crate) fn unmarked(text: &str) -> &str {
    text.strip_suffix(BEFORE_MARK).unwrap_or(text)
}

/// Place of the play head.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PlayHead {
    /// After this number of events; 0: at the start.
    After(u32),
    /// After all events up to this time. Milliseconds since the start of the run.
    At(u64),
    #[default]
    End,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Link {
    Scenario(SharedScenario),
    Comparison(SharedComparison),
}

/// Content of a link, with the texts of the presets that it names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decoded<T> {
    pub content: T,
    /// Ids of the presets that open in their current text, because the text of the link is not known.
    pub changed: Vec<&'static str>,
}

impl<T> Decoded<T> {
    fn map<U>(self, convert: impl FnOnce(T) -> U) -> Decoded<U> {
        Decoded {
            content: convert(self.content),
            changed: self.changed,
        }
    }
}

/// Tells the reader that these presets have changed since the link was made.
pub fn changed_notice(changed: &[&str], language: Language) -> String {
    texts::link_scenario_changed(language, &changed.join(", "))
}

/// Returns the ids of the presets that a valid link opens in the text of an earlier release.
pub(crate) fn earlier_presets(received: &str) -> Vec<&'static str> {
    let fragment = received::fragment(received).unwrap_or_default();
    let mut ids = Vec::new();
    for (id, hash) in fragment.split('/').filter_map(|part| part.split_once(['.', '~'])) {
        if let Some(preset) = scenarios::find(id)
            && earlier::text(preset, hash).is_some()
            && !ids.contains(&preset.id)
        {
            ids.push(preset.id);
        }
    }
    ids
}

/// Returns the fragment, without `#`. It is short if the text differs from a preset in fault lines only.
///
/// # Errors
/// `TooLarge` or `TooLong` if no version could open the link.
pub fn encode(shared: &SharedScenario) -> Result<String, LinkError> {
    encode_among(shared, scenarios::all())
}

/// Returns the fragment of a comparison, without `#`.
///
/// # Errors
/// `TooLarge` or `TooLong` if no version could open the link, `BadCount` or `BadOpen` for an invalid comparison.
pub fn encode_comparison(compared: &SharedComparison) -> Result<String, LinkError> {
    encode_comparison_among(compared, scenarios::all())
}

/// Reads an address or a fragment with or without `#`, also with the changes that chat and mail programs make to them.
///
/// # Errors
/// See [`LinkError`].
pub fn read(received: &str) -> Result<Decoded<Link>, LinkError> {
    read_among(received, scenarios::all())
}

/// True for a pasted text that is meant as a link, even if it is damaged: an address with a fragment, or a fragment alone.
pub(crate) fn is_address(text: &str) -> bool {
    let first = text.split_whitespace().next().unwrap_or_default();
    let is_fragment = first
        .strip_prefix('#')
        .is_some_and(|rest| rest.starts_with(char::is_alphanumeric));
    let is_alone = text.split_whitespace().nth(1).is_none();
    (is_fragment || first.contains("://") && first.contains('#')) && (is_alone || read(text).is_ok())
}

/// Reads one scenario: of a comparison, the open one.
///
/// # Errors
/// See [`read`].
pub fn decode(received: &str) -> Result<Decoded<SharedScenario>, LinkError> {
    decode_among(received, scenarios::all())
}

/// [`encode`] with these presets.
pub fn encode_among(shared: &SharedScenario, presets: &[Preset]) -> Result<String, LinkError> {
    if shared.text.len() > TEXT_LIMIT {
        return Err(LinkError::TooLarge);
    }
    short_enough(v1::encode(shared, presets))
}

/// [`encode_comparison`] with these presets.
pub fn encode_comparison_among(compared: &SharedComparison, presets: &[Preset]) -> Result<String, LinkError> {
    if compared.texts.iter().map(String::len).sum::<usize>() > TEXT_LIMIT {
        return Err(LinkError::TooLarge);
    }
    short_enough(v2::encode(compared, presets)?)
}

fn short_enough(fragment: String) -> Result<String, LinkError> {
    if fragment.len() > FRAGMENT_LIMIT {
        return Err(LinkError::TooLong {
            characters: fragment.len(),
        });
    }
    Ok(fragment)
}

/// [`read`] with these presets.
pub fn read_among(received: &str, presets: &[Preset]) -> Result<Decoded<Link>, LinkError> {
    let fragment = received::fragment(received)?;
    let fragment = fragment.strip_prefix(learning::PREDICT).unwrap_or(&fragment);
    if let Some(id) = preset_id(fragment) {
        let preset = v1::find(id, presets).ok_or_else(|| LinkError::UnknownPreset(id.to_owned()))?;
        return Ok(Decoded {
            content: Link::Scenario(SharedScenario {
                text: preset.text.to_owned(),
                view: SharedView::default(),
            }),
            changed: Vec::new(),
        });
    }
    match format_number(fragment) {
        Some(1) => Ok(v1::decode(fragment, presets)?.map(|shared| {
            let text = without_kafka_leases(shared.text);
            Link::Scenario(SharedScenario { text, ..shared })
        })),
        Some(2) => Ok(v2::decode(fragment, presets)?.map(|compared| {
            let texts = compared.texts.into_iter().map(without_kafka_leases).collect();
            Link::Comparison(SharedComparison { texts, ..compared })
        })),
        Some(newer) => Err(LinkError::FutureFormat(newer)),
        None => Err(LinkError::NotOurs),
    }
}

/// [`decode`] with these presets.
pub fn decode_among(received: &str, presets: &[Preset]) -> Result<Decoded<SharedScenario>, LinkError> {
    Ok(read_among(received, presets)?.map(|link| match link {
        Link::Scenario(shared) => shared,
        Link::Comparison(compared) => SharedScenario {
            // `v2::decode` has checked the index.
            text: unmarked(&compared.texts[compared.open]).to_owned(),
            view: SharedView::default(),
        },
    }))
}

/// The id in a link that people write by hand: `O5` or `1/O5`. Every other link has a further `/`, or a `.` or `~` after the id.
fn preset_id(fragment: &str) -> Option<&str> {
    let id = fragment.strip_prefix("1/").unwrap_or(fragment);
    let is_id = !id.is_empty() && id.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    // `1/s` is the beginning of a link to another text.
    (is_id && fragment != "1/s").then_some(id)
}

/// Number before the first `/`; formats count from 1.
fn format_number(fragment: &str) -> Option<u32> {
    let (number, _) = fragment.split_once('/')?;
    let canonical = number.bytes().all(|byte| byte.is_ascii_digit()) && !number.starts_with('0');
    number.parse().ok().filter(|_| canonical)
}

/// Whether programs accept an address of this length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LengthClass {
    /// At most [`COMFORTABLE`] characters.
    Comfortable,
    /// Some chat programs truncate it.
    Long,
    /// More than [`FRAGMENT_LIMIT`] characters after the `#`: [`read`] refuses it.
    TooLong,
}

/// Returns the length class of an address.
pub fn length_class(address: &str) -> LengthClass {
    let fragment = address.split_once('#').map_or(address, |(_, fragment)| fragment);
    if fragment.chars().count() > FRAGMENT_LIMIT {
        LengthClass::TooLong
    } else if address.chars().count() > COMFORTABLE {
        LengthClass::Long
    } else {
        LengthClass::Comfortable
    }
}
