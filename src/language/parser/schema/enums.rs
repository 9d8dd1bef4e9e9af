//! `alter type` of an enum.

use super::Schema;
use crate::language::ast::{EnumChange, EnumSyntax, Ident, Neighbour};
use crate::language::cursor::Parsed;
use crate::language::diagnostics::{Diagnostic, Problem};

impl Schema {
    pub(super) fn change_enum(&mut self, name: &Ident, change: EnumChange) -> Parsed<()> {
        let Some(position) = self.enums.iter().position(|known| known.name.is(&name.text)) else {
            let problem = Problem::NotInSql("alter type".to_owned());
            return Err(Box::new(Diagnostic::new(name.span, problem)));
        };
        let labels = &mut self.enums[position].labels;
        match change {
            EnumChange::Add { label, .. } if labels.contains(&label) => {}
            EnumChange::Add { label, neighbour } => {
                let at = match neighbour {
                    Some(Neighbour::Before(other)) => labels.iter().position(|known| *known == other),
                    Some(Neighbour::After(other)) => labels.iter().position(|known| *known == other).map(|at| at + 1),
                    None => None,
                };
                labels.insert(at.unwrap_or(labels.len()), label);
            }
            EnumChange::Rename(to) => {
                let labels = self.enums.remove(position).labels;
                self.enums.retain(|known| !known.name.is(&to.text));
                self.enums.push(EnumSyntax {
                    name: to.clone(),
                    labels,
                });
                let columns = self.tables.iter_mut().flat_map(|table| &mut table.columns);
                for kind in columns.filter_map(|column| column.of_type.enum_type.as_mut()) {
                    if kind.is(&name.text) {
                        kind.text = to.text.clone();
                    }
                }
            }
        }
        Ok(())
    }
}
