//! Format 2 of links: designs side by side. Frozen once released: what it writes may get shorter, what it reads never
//! changes.
//!
//! ```text
//! link    = "2/" COUNT {"/" design} {"/" part} "/" CHECK
//! COUNT   = "2" … "6"                    number of designs
//! design  = preset "." HASH              a preset as it is
//!         | preset "~" HASH              the open one, with the fault lines that follow instead of its own
//!         | "s." DATA                    any other text, compressed
//! part    = "open," N                    number of the open design, from 1; omitted: the first
//!         | "line," N                    as in format 1, for the design with "~"
//!         | word {"," word}              a fault line, likewise
//!         | "start"                      play head before the first event
//!         | "at," N                      play head after all events up to this time, in milliseconds
//! ```
//!
//! `HASH`, `DATA`, `CHECK`, fault lines and limits are those of format 1; the texts of all designs together have the size limit of
//! one text there. The faults of the open design apply to all designs, so the others have no fault lines of their own.

use super::checksum::hash;
use super::earlier::with_earlier_defaults;
use super::v1::{self, Faults, LinkedPreset};
use super::{Decoded, LinkError, PlayHead, SharedComparison, TEXT_LIMIT};
use crate::catalog::scenarios::Preset;
use crate::language::fault_lines::split;
use std::fmt::Write;

/// Number of designs in a link.
const COUNT: std::ops::RangeInclusive<usize> = 2..=6;

/// Marks a text that is not a preset's.
const TEXT: &str = "s";

// --- Writing ----------------------------------------------------------------------------------------------------

/// Returns the shortest link that decodes to exactly this.
///
/// # Errors
/// `BadCount` for fewer than two or more than six designs, `BadOpen` if the open one is not among them.
pub fn encode(compared: &SharedComparison, presets: &[Preset]) -> Result<String, LinkError> {
    let number = compared.texts.len();
    if !COUNT.contains(&number) {
        return Err(LinkError::BadCount(number.to_string()));
    }
    let Some(open) = compared.texts.get(compared.open) else {
        return Err(LinkError::BadOpen(format!("open,{}", compared.open + 1)));
    };
    // The short form is used only if it decodes to the same bytes.
    let short = short(open, presets)
        .map(|open| fragment(compared, open, presets))
        .filter(|fragment| decode(fragment, presets).is_ok_and(|decoded| decoded.content == *compared));
    Ok(short.unwrap_or_else(|| fragment(compared, (long(open), String::new()), presets)))
}

/// Returns the link with this form of the open design: its own part, and the parts of its fault lines.
fn fragment(compared: &SharedComparison, (open, faults): (String, String), presets: &[Preset]) -> String {
    let mut fragment = format!("2/{}", compared.texts.len());
    for (index, text) in compared.texts.iter().enumerate() {
        let design = match index == compared.open {
            true => open.clone(),
            false => unchanged(text, presets).unwrap_or_else(|| long(text)),
        };
        fragment.push('/');
        fragment.push_str(&design);
    }
    // Writing into a string cannot fail.
    if compared.open > 0 {
        let _ = write!(fragment, "/open,{}", compared.open + 1);
    }
    fragment.push_str(&faults);
    let _ = match compared.head {
        PlayHead::After(_) => write!(fragment, "/start"),
        PlayHead::At(at) => write!(fragment, "/at,{at}"),
        PlayHead::End => Ok(()),
    };
    v1::sealed(fragment)
}

/// Returns the link's part for a preset as it is; `None` for other texts.
fn unchanged(text: &str, presets: &[Preset]) -> Option<String> {
    let preset = v1::preset_of(text, presets).filter(|preset| preset.text == text)?;
    Some(format!("{}.{}", preset.id, hash(text)))
}

/// Returns the open design as a preset, and its fault lines if they differ from the preset's.
fn short(text: &str, presets: &[Preset]) -> Option<(String, String)> {
    if let Some(name) = unchanged(text, presets) {
        return Some((name, String::new()));
    }
    let preset = v1::preset_of(text, presets)?;
    let mut faults = String::new();
    v1::write_faults(&mut faults, &split(text), &split(preset.text))?;
    Some((format!("{}~{}", preset.id, hash(preset.text)), faults))
}

fn long(text: &str) -> String {
    format!("{TEXT}.{}", v1::encoded(text))
}

// --- Reading ----------------------------------------------------------------------------------------------------

/// Reads a fragment that begins with `2/` and has only the characters of a link.
///
/// # Errors
/// See [`LinkError`].
pub fn decode(fragment: &str, presets: &[Preset]) -> Result<Decoded<SharedComparison>, LinkError> {
    let (count, parts) = v1::opened(fragment)?;
    let bad_count = || LinkError::BadCount(count.to_owned());
    let number = v1::natural(count).and_then(|number| usize::try_from(number).ok());
    let number = number.filter(|number| COUNT.contains(number)).ok_or_else(bad_count)?;
    let (designs, parts) = parts.split_at_checked(number).ok_or_else(bad_count)?;
    let options = Options::read(parts, number)?;
    let mut read = Designs::default();
    for (index, design) in designs.iter().enumerate() {
        let text = read.design(design, index == options.open, &options.faults, presets)?;
        read.size += text.len();
        if read.size > TEXT_LIMIT {
            return Err(LinkError::TooLarge);
        }
        read.texts.push(text);
    }
    if let (false, Some(fault)) = (read.has_faults, options.faults.first()) {
        return Err(LinkError::UnknownPart((*fault).to_owned()));
    }
    Ok(Decoded {
        content: SharedComparison {
            texts: read.texts,
            open: options.open,
            head: options.head.unwrap_or_default(),
        },
        changed: read.changed,
    })
}

/// Parts after the designs.
struct Options<'a> {
    open: usize,
    head: Option<PlayHead>,
    /// Fault lines and their positions (`line,N`).
    faults: Vec<&'a str>,
}

impl<'a> Options<'a> {
    fn read(parts: &[&'a str], number: usize) -> Result<Options<'a>, LinkError> {
        let mut open = None;
        let mut options = Options {
            open: 0,
            head: None,
            faults: Vec::new(),
        };
        for part in parts {
            if let Some(digits) = part.strip_prefix("open,") {
                let index = v1::natural(digits).and_then(|open| usize::try_from(open).ok()?.checked_sub(1));
                let index = index.filter(|index| *index < number && open.is_none());
                open = Some(index.ok_or_else(|| LinkError::BadOpen((*part).to_owned()))?);
            } else if let Some(head) = position(part) {
                let head = head.filter(|_| options.head.is_none());
                options.head = Some(head.ok_or_else(|| LinkError::BadTime((*part).to_owned()))?);
            } else {
                options.faults.push(part);
            }
        }
        options.open = open.unwrap_or(0);
        Ok(options)
    }
}

/// Returns `None` if the part is not a play head, `Some(None)` if it is an invalid one.
fn position(part: &str) -> Option<Option<PlayHead>> {
    match part.strip_prefix("at,") {
        Some(digits) => {
            let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
            let at = digits.parse().ok().filter(|_| is_number);
            Some(at.map(PlayHead::At))
        }
        None => (part == "start").then_some(Some(PlayHead::After(0))),
    }
}

/// Designs read so far.
#[derive(Default)]
struct Designs {
    texts: Vec<String>,
    /// Size of all texts, in bytes.
    size: usize,
    /// The open design has the link's fault lines.
    has_faults: bool,
    /// See [`Decoded::changed`].
    changed: Vec<&'static str>,
}

impl Designs {
    fn design(
        &mut self,
        design: &str,
        is_open: bool,
        faults: &[&str],
        presets: &[Preset],
    ) -> Result<String, LinkError> {
        if let Some(data) = design.strip_prefix("s.") {
            return v1::unpacked(data);
        }
        if design.contains('~') && is_open {
            let linked = self.preset(design, '~', presets)?;
            let text = with_faults(&linked, faults)?;
            self.has_faults = true;
            return Ok(text);
        }
        if design.contains('.') {
            let linked = self.preset(design, '.', presets)?;
            return Ok(with_earlier_defaults(linked.preset, linked.text));
        }
        Err(LinkError::BadDesign(design.to_owned()))
    }

    fn preset<'a>(
        &mut self,
        design: &str,
        separator: char,
        presets: &'a [Preset],
    ) -> Result<LinkedPreset<'a>, LinkError> {
        let linked = LinkedPreset::read(design, separator, presets).map_err(|error| match error {
            // The checksum matches, so the link is neither truncated nor altered.
            LinkError::Truncated | LinkError::Altered => LinkError::BadDesign(design.to_owned()),
            other => other,
        })?;
        if linked.changed && !self.changed.contains(&linked.preset.id) {
            self.changed.push(linked.preset.id);
        }
        Ok(linked)
    }
}

/// Returns the preset's text with other fault lines.
fn with_faults(linked: &LinkedPreset, parts: &[&str]) -> Result<String, LinkError> {
    let preset = split(&linked.text);
    let mut faults = Faults::none(&preset);
    for part in parts {
        if let Some(number) = part.strip_prefix("line,") {
            // Line numbers of the old text are meaningless in the current one.
            if !linked.changed {
                faults
                    .move_to(number, &preset)
                    .ok_or_else(|| LinkError::BadLine((*part).to_owned()))?;
            }
        } else if !faults.read(part) {
            return Err(LinkError::UnknownPart((*part).to_owned()));
        }
    }
    Ok(with_earlier_defaults(linked.preset, faults.joined(&preset)))
}
