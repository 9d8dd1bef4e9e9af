//! Makes and changes sequences.

use super::Schema;
use super::names::free_name;
use crate::language::ast::{Numbering, SequenceChange, constraint_name};
use crate::language::cursor::Parsed;
use std::slice;

impl Schema {
    /// The sequence of a `serial` or identity column.
    pub(super) fn make_sequence(&mut self, table: usize, column: usize) {
        let (owner, own) = (&self.tables[table], &self.tables[table].columns[column]);
        let usual = constraint_name(&owner.name.text, slice::from_ref(&own.name), "seq").to_lowercase();
        let is_taken = |name: &str| {
            let mut columns = self.tables.iter().flat_map(|table| &table.columns);
            self.sequences.contains_key(name) && columns.any(|column| column.sequence.as_deref() == Some(name))
        };
        let name = own.sequence.clone().unwrap_or_else(|| free_name(usual, is_taken));

        let own = &mut self.tables[table].columns[column];
        let numbering = own.new_sequence.take().unwrap_or(Numbering::FROM_ONE);
        own.sequence = Some(name.clone());
        self.sequences.insert(name, numbering);
    }

    pub(super) fn change_sequence(&mut self, name: &str, change: SequenceChange) -> Parsed<()> {
        match change {
            SequenceChange::Create { may_exist: true, .. } if self.sequences.contains_key(name) => {}
            SequenceChange::Create { options, .. } => {
                self.sequences.insert(name.to_owned(), options.numbering());
            }
            SequenceChange::Options(options) => {
                if options.changes_values() {
                    self.draw_numbers(name)?;
                }
                options.change(self.numbering(name));
            }
            SequenceChange::Last(last) => {
                self.draw_numbers(name)?;
                self.numbering(name).last = Some(last);
            }
            SequenceChange::Rename(to) => {
                let numbering = self.sequences.remove(name).unwrap_or(Numbering::FROM_ONE);
                let columns = self.tables.iter_mut().flat_map(|table| &mut table.columns);
                for sequence in columns.filter_map(|column| column.sequence.as_mut()) {
                    if sequence == name {
                        sequence.clone_from(&to);
                    }
                }
                self.sequences.insert(to, numbering);
            }
        }
        Ok(())
    }

    pub(super) fn numbering(&mut self, sequence: &str) -> &mut Numbering {
        self.sequences.entry(sequence.to_owned()).or_insert(Numbering::FROM_ONE)
    }
}
