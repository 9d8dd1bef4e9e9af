//! Items as elements carry them: a colour, and the attribute by which pointing lights up their way.

use crate::judge::journey::ItemId;
use crate::judge::story::Caption;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ItemTag {
    /// "item-1"; empty for a shape that is not about items.
    pub class: &'static str,
    /// The value of `data-item`; none without an item.
    pub ids: Option<String>,
}

impl ItemTag {
    pub fn of(items: &[ItemId]) -> ItemTag {
        ItemTag {
            class: ItemId::class_of(items),
            ids: (!items.is_empty()).then(|| ItemId::attribute(items)),
        }
    }
}

/// Sentences in a row.
pub fn joined(mut first: Caption, second: Caption) -> Caption {
    if let Some(last) = first.pieces.last_mut() {
        last.text.push(' ');
    }
    first.pieces.extend(second.pieces);
    first
}
