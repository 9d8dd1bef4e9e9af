//! Finds a trigger again after an edit has moved its lines.

use super::editable::Editable;
use crate::language::outline::Block;

/// A trigger or method, by its service and its position there.
pub(crate) struct Handler {
    service: String,
    position: usize,
}

impl Handler {
    /// The one that has this line.
    pub fn at(editable: &Editable<'_>, line: &Block<'_>) -> Option<Handler> {
        let [service, trigger, ..] = editable.path_to(line.line)[..] else {
            return None;
        };
        Some(Handler {
            service: service.name().to_owned(),
            position: service.children.iter().position(|other| other.line == trigger.line)?,
        })
    }

    pub fn find<'e>(&self, editable: &'e Editable<'_>) -> Option<&'e Block<'e>> {
        let service = editable
            .declared("service")
            .find(|block| block.name() == self.service)?;
        service.children.get(self.position)
    }
}
