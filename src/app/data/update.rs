//! Changes the product of a broker by editing its line in the text.

use crate::app::core::command::Command;
use crate::app::core::session::{NoticeKind, Session};
use crate::base::value::Name;
use crate::language::product_choice::switch_product;
use crate::model::program::product;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DataMessage {
    /// `None`: the broker is like no product.
    SetProduct { broker: Name, product: Option<Name> },
}

pub fn update(message: &DataMessage, session: &Session) -> Vec<Command> {
    let DataMessage::SetProduct { broker, product } = message;
    if session.is_outdated() {
        return vec![Command::Notify(NoticeKind::ErrorsFirst)];
    }
    if product.as_ref().is_some_and(|name| product::find(name).is_none()) {
        return Vec::new();
    }
    let text = switch_product(&session.text, broker, product.as_deref());
    text.map(|text| Command::Edit(text.into())).into_iter().collect()
}
