//! Notes of a comment on the design behind its run: its assumptions, and changes that can be made.

use super::markdown::{escaped, fenced};
use crate::base::texts::{self, Language};
use crate::base::xml;
use crate::change::edits::{DiffLine, LineChange, Offer};

/// Lines of a difference in a comment. The link has the whole text.
const LINES_MAX: usize = 400;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DesignNotes {
    /// "Holds only if bank drops repeats by the key order_id."
    pub assumptions: Vec<String>,
    /// The same for the other design that holds.
    pub other_assumptions: Vec<String>,
    pub changes: Vec<ChangeNote>,
}

/// A change of a design in words, and its lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeNote {
    pub text: String,
    /// May be empty.
    pub difference: Vec<DiffLine>,
    /// Items below the text.
    pub(crate) list: Vec<String>,
    /// The text is the title of a closed block, which has the items.
    pub(crate) is_folded: bool,
}

impl ChangeNote {
    /// The best offer of a search, after its remark, and its costs, which are folded as in *Fix it*.
    pub(super) fn offered(remark: Option<String>, offer: Option<&Offer>, language: Language) -> Vec<ChangeNote> {
        let costs = offer.map(|offer| offer.costs(language)).unwrap_or_default();
        let mut sentences = Vec::from_iter(remark);
        if let Some(offer) = offer {
            let (counts, name) = (offer.counts(language), offer.name(language));
            sentences.push(texts::share_offer(language, &counts, &offer.label(language), &name));
            sentences.push(offer.sentence(language));
            let caveats = offer.caveats(language).into_iter();
            sentences.extend(caveats.filter(|caveat| !costs.contains(caveat)));
        }
        let note = (!sentences.is_empty()).then(|| ChangeNote {
            text: sentences.join(" "),
            difference: offer.map(|offer| offer.difference.clone()).unwrap_or_default(),
            list: Vec::new(),
            is_folded: false,
        });
        let costs = ChangeNote::folded(texts::change_costs(language), costs);
        note.into_iter().chain(costs).collect()
    }

    /// A sentence with its items. `None` without items.
    pub(super) fn listed(text: &str, list: Vec<String>) -> Option<ChangeNote> {
        (!list.is_empty()).then(|| ChangeNote {
            text: text.to_owned(),
            difference: Vec::new(),
            list,
            is_folded: false,
        })
    }

    /// The same as a closed block.
    pub(super) fn folded(title: &str, list: Vec<String>) -> Option<ChangeNote> {
        let note = ChangeNote::listed(title, list)?;
        Some(ChangeNote {
            is_folded: true,
            ..note
        })
    }

    /// A paragraph, and the difference as a block that GitHub and GitLab colour.
    pub(super) fn markdown(&self) -> Vec<String> {
        let line = |line: &DiffLine| format!("{}{}", sign(line.change), line.text);
        let mut lines: Vec<String> = self.difference.iter().take(LINES_MAX).map(line).collect();
        lines.extend((self.difference.len() > LINES_MAX).then(|| " …".to_owned()));
        let block = (!lines.is_empty()).then(|| fenced("diff", &lines.join("\n")));
        let items: Vec<String> = self.list.iter().map(|item| format!("- {}", escaped(item))).collect();
        if self.is_folded {
            // Markdown within the block needs an empty line on each side.
            let title = format!("<details><summary>{}</summary>", xml::escaped(&self.text));
            return vec![title, items.join("\n"), "</details>".to_owned()];
        }
        [escaped(&self.text), items.join("\n")]
            .into_iter()
            .chain(block)
            .collect()
    }
}

/// The sign of a line in a unified difference.
pub fn sign(change: LineChange) -> char {
    match change {
        LineChange::Added => '+',
        LineChange::Removed => '-',
        LineChange::Kept => ' ',
    }
}
