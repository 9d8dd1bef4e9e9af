//! The choice of the item that a large run follows.

use crate::app::run_view::ViewContext;
use crate::base::texts;
use crate::export::text_width;
use crate::judge::describe;
use crate::judge::journey::ItemId;

/// More items are a menu in any width.
const CHIPS_MAX: usize = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ItemChips {
    /// In the order of the run. If none is followed, all are shown.
    pub list: Vec<ItemChip>,
    /// "4 others are folded away"; empty if all are shown.
    pub folded: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ItemChip {
    /// "order 2".
    pub name: String,
    /// "2".
    pub key: String,
    /// The class of its colour.
    pub class: &'static str,
    /// "Duplicate", if it breaks a promise in this run.
    pub finding: Option<&'static str>,
    pub is_followed: bool,
}

impl ItemChips {
    /// None if the run fits, or has only one item.
    pub(super) fn of(context: &ViewContext<'_>) -> Option<ItemChips> {
        let (session, language) = (context.session, context.language);
        let followed = context.loaded.excerpt().map_or(&[][..], |excerpt| &excerpt.items);

        let mut list = Vec::new();
        for item in session.listed_items() {
            let finding = item.finding.filter(|_| !session.hides_future());
            list.push(ItemChip {
                is_followed: followed.contains(&item.identity),
                name: item.name,
                key: item.key,
                class: ItemId::class_of(item.id.as_slice()),
                finding: finding.map(|kind| describe::finding_kind(kind, language)),
            });
        }

        let folded = match list.len().saturating_sub(followed.len()) {
            _ if followed.is_empty() => String::new(),
            0 => texts::follow_idle_folded(language).to_owned(),
            others => texts::follow_folded(language, &others),
        };
        (list.len() > 1).then_some(ItemChips { list, folded })
    }

    /// The names of the followed items: "order 2, order 3"; empty if all are shown.
    pub fn followed(&self) -> String {
        let followed = self.list.iter().filter(|chip| chip.is_followed);
        followed.map(|chip| chip.name.as_str()).collect::<Vec<_>>().join(", ")
    }

    /// True if a timeline of this width has room for a chip for each item, beside its tools. Otherwise they are a menu.
    pub fn fit(&self, width: i32) -> bool {
        /// *+ Fault*, the spare crash with its hint, *Follow*, the nouns and *all*.
        const BESIDE: i32 = 560;
        /// Padding, gap and the mark of a finding.
        const AROUND: i32 = 30;
        let chips: i32 = self.list.iter().map(|chip| text_width::plain(&chip.key) + AROUND).sum();
        self.list.len() <= CHIPS_MAX && BESIDE + chips <= width
    }
}

impl ItemChip {
    /// "order 2: Duplicate".
    pub fn title(&self) -> String {
        match self.finding {
            Some(finding) => format!("{}: {finding}", self.name),
            None => self.name.clone(),
        }
    }
}
