//! Foreign keys. The database enforces them at the end of a statement, or of its transaction.

use crate::base::value::Name;

#[derive(Clone, Debug, PartialEq)]
pub struct ForeignKey {
    pub name: Name,
    /// In the order of the columns of the parent's key.
    pub columns: Vec<u16>,
    pub parent: ParentKey,
    /// `initially deferred`: it is checked at the commit. Its actions still run at once.
    pub is_deferred: bool,
}

/// The key that a foreign key refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ParentKey {
    pub table: u16,
    /// Index into the unique constraints of that table.
    pub unique: u16,
    pub on_delete: ReferentialAction,
    pub on_update: ReferentialAction,
}

/// Effect of a deleted or changed key on the rows that refer to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReferentialAction {
    /// An error, unless another row has the key at the end of the statement.
    NoAction,
    Restrict,
    Cascade,
    SetNull,
}
