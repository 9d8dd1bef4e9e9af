//! Holds back a new name until the click that has left its field is complete.
//!
//! A field reports its text when the button goes down. A renaming at that moment would move or replace what is under the pointer,
//! and the browser would drop the click.

use crate::app::PageMessage;
use crate::app::switches::SwitchesMessage;
use crate::app::ui::browser::Press;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

pub(super) struct HeldName {
    renaming: Rc<RefCell<Option<PageMessage>>>,
    press: Press,
}

impl HeldName {
    /// `send` gets the renaming if no click has taken it along.
    pub fn new(send: Callback<PageMessage>) -> HeldName {
        let renaming = Rc::new(RefCell::new(None));
        let held = renaming.clone();
        let press = Press::watch(Callback::from(move |()| {
            if let Some(renaming) = held.take() {
                send.emit(renaming);
            }
        }));
        HeldName { renaming, press }
    }

    /// Returns the messages to handle now, in their order.
    pub fn pass(&self, message: PageMessage) -> Vec<PageMessage> {
        if self.press.is_down() && is_renaming(&message) {
            self.renaming.replace(Some(message));
            return Vec::new();
        }
        if self.press.is_down() || needs_old_name(&message) {
            return vec![message];
        }
        self.renaming.take().into_iter().chain([message]).collect()
    }
}

fn is_renaming(message: &PageMessage) -> bool {
    matches!(message, PageMessage::Switches(SwitchesMessage::Menu(message)) if message.is_renaming())
}

/// A switch, a dragged marker and an offer were made for the text as it is drawn.
fn needs_old_name(message: &PageMessage) -> bool {
    match message {
        PageMessage::Switches(SwitchesMessage::Menu(_) | SwitchesMessage::OpenDesign(_)) => false,
        PageMessage::Switches(_) | PageMessage::Timeline(_) | PageMessage::Result(_) => true,
        _ => false,
    }
}
