//! The web hooks of outside parties: their queues, and the fields of their messages.

use super::{Symbols, number};
use crate::base::value::Name;
use crate::language::ast::File;
use crate::language::compile::types::Type;
use crate::language::diagnostics::{Diagnostic, Problem};
use crate::model::expression::SqlType;
use crate::model::program::{Callback, Relation};

pub(super) fn declare(file: &File, symbols: &mut Symbols, diagnostics: &mut Vec<Diagnostic>) {
    for (index, party) in file.outsides.iter().enumerate() {
        let Some((name, after)) = &party.callback else { continue };
        let queue = match symbols.queue(name) {
            Ok(queue) => queue,
            Err(unknown) => {
                diagnostics.push(unknown);
                continue;
            }
        };
        let fields = Vec::from_iter(symbols.hook_shape(number(index)).into_iter().map(|(field, _)| field));
        let is_reserved = |field: &&Name| {
            matches!(&***field, "deliveries" | "receipt") || fields.iter().filter(|other| other == field).count() > 1
        };
        let reserved = fields.iter().find(is_reserved).cloned().map(Problem::Reserved);
        let not_delayed = after.and_then(|_| symbols.conflict(queue, "after"));
        diagnostics.extend(
            reserved
                .or(not_delayed)
                .map(|problem| Diagnostic::new(name.span(), problem)),
        );

        symbols.add_fields(queue, &fields);
        symbols.outsides[index].callback = Some(Callback { queue, after: *after });
    }
}

impl Symbols {
    /// The fields of a party's web hooks, with their types.
    pub fn hook_shape(&self, outside: u16) -> Vec<(Name, Type)> {
        let columns = self.table_shape(Relation::Outside(outside), &self.outsides[usize::from(outside)].record);
        let fields = columns
            .into_iter()
            .map(|(column, kind)| (Callback::field_of(&column), kind));
        fields.chain([("id".into(), SqlType::Text.into())]).collect()
    }
}
