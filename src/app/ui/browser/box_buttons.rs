//! The buttons by which keys and screen readers open the menus of the boxes. A menu that closes leaves the focus on one of them.

use super::elements;
use gloo::utils::document;
use web_sys::Element;

/// Each with the key of its part, in the order of Tab.
fn buttons() -> Vec<(String, Element)> {
    let Ok(found) = document().query_selector_all(".picture-keys [data-part]") else {
        return Vec::new();
    };
    let with_key = |button: Element| Some((button.get_attribute("data-part")?, button));
    elements(&found).filter_map(with_key).collect()
}

pub fn has_box_button(key: &str) -> bool {
    buttons().iter().any(|(other, _)| other == key)
}

/// An open menu, and the place of its box among the others.
pub(super) struct MenuOfBox {
    menu: Element,
    keys: Vec<String>,
    place: usize,
}

impl MenuOfBox {
    pub fn now() -> Option<MenuOfBox> {
        let menu = document().query_selector(".box-menu").ok()??;
        let key = menu.get_attribute("data-menu-for")?;
        let keys = Vec::from_iter(buttons().into_iter().map(|(key, _)| key));
        let place = keys.iter().position(|other| *other == key)?;
        Some(MenuOfBox { menu, keys, place })
    }

    pub fn is_closed(&self) -> bool {
        !self.menu.is_connected()
    }

    /// Returns the button of its box or, after a removal, that of the nearest box that is left.
    pub fn nearest_button(&self) -> Option<Element> {
        let mut left = buttons();
        // Nothing is gone, but the box may have a new name.
        if left.len() == self.keys.len() {
            return Some(left.swap_remove(self.place).1);
        }
        let distance = |key: &String| {
            let place = self.keys.iter().position(|other| other == key);
            place.map_or(usize::MAX, |place| place.abs_diff(self.place))
        };
        let (_, button) = left.into_iter().min_by_key(|(key, _)| distance(key))?;
        Some(button)
    }
}
