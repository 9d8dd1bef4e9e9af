//! Syntax of the statements below `database`, which make and change its tables.

use super::{
    CheckSyntax, ColumnType, EnumSyntax, Expression, Ident, Identity, InsertSyntax, Numbering, Qualified,
    SequenceCache, TableSyntax,
};
use crate::base::value::Name;
use crate::language::diagnostics::{Diagnostic, Span};

pub enum ScriptStatement {
    CreateTable {
        name: Qualified,
        may_exist: bool,
        /// They make it of an empty one.
        changes: Vec<TableChange>,
    },
    AlterTable {
        name: Qualified,
        may_lack: bool,
        changes: Vec<TableChange>,
    },
    CreateIndex(IndexSyntax),
    RenameIndex {
        name: Qualified,
        may_lack: bool,
        to: Ident,
    },
    CreateEnum(EnumSyntax),
    AlterEnum(Ident, EnumChange),
    /// The name is in lower case.
    Sequence(String, SequenceChange),
    Drop {
        object: Dropped,
        names: Vec<Qualified>,
        may_lack: bool,
    },
    /// `set search_path`, with its first schema.
    SearchPath(Name),
    Insert(Box<InsertSyntax>),
}

#[derive(Clone, Copy, PartialEq)]
pub enum Dropped {
    Table,
    Index,
    /// With `cascade`: its tables go with it.
    Schema,
    /// With `cascade`: its columns go with it.
    Type,
}

pub enum TableChange {
    /// A column or a constraint.
    Add {
        added: TableSyntax,
        may_exist: bool,
    },
    Like(Qualified, Copied),
    Column(Ident, ColumnChange),
    DropColumn {
        name: Ident,
        may_lack: bool,
    },
    DropConstraint {
        name: Ident,
        may_lack: bool,
    },
    RenameConstraint {
        name: Ident,
        to: Ident,
    },
    Rename(Ident),
    Schema(Ident),
    Unlogged(bool),
    /// `enable trigger all`, or the place of `disable trigger all`.
    DisabledTriggers(Option<Span>),
    WithoutEffect,
}

/// The options of `like`: the parts of a table that it copies with the columns.
#[derive(Clone, Copy, Default)]
pub struct Copied {
    pub checks: bool,
    pub defaults: bool,
    pub identity: bool,
    pub keys: bool,
}

pub enum ColumnChange {
    Default(Option<Expression>),
    NotNull(bool),
    AddIdentity(Identity, SequenceOptions),
    SetIdentity(Identity),
    /// `restart`, or `set increment by`.
    Sequence(SequenceOptions),
    Rename(Ident),
    Type {
        to: ColumnType,
        limit: Option<CheckSyntax>,
        /// An error in it counts only if there are rows to convert.
        using: Option<Result<Expression, Box<Diagnostic>>>,
    },
    WithoutEffect,
}

pub struct IndexSyntax {
    pub table: Qualified,
    pub name: Option<Ident>,
    pub may_exist: bool,
    pub is_unique: bool,
    pub columns: Vec<Ident>,
    pub filter: Option<Expression>,
}

pub enum EnumChange {
    /// Without a neighbour it becomes the last label.
    Add {
        label: Name,
        neighbour: Option<Neighbour>,
    },
    Rename(Ident),
}

pub enum Neighbour {
    Before(Name),
    After(Name),
}

pub enum SequenceChange {
    Create {
        options: SequenceOptions,
        may_exist: bool,
    },
    Options(SequenceOptions),
    /// `setval`, with the value that counts as drawn.
    Last(i64),
    /// The name is in lower case.
    Rename(String),
}

/// The options of `create sequence`, `alter sequence` and an identity column.
#[derive(Default)]
pub struct SequenceOptions {
    /// `sequence name`, in lower case.
    pub name: Option<String>,
    pub start: Option<i64>,
    pub step: Option<i64>,
    pub smallest: Option<i64>,
    pub largest: Option<i64>,
    /// `restart`, with its value.
    pub restart: Option<Option<i64>>,
    pub cache: Option<SequenceCache>,
}

impl SequenceOptions {
    /// A new sequence with these options.
    pub fn numbering(&self) -> Numbering {
        let step = self.step.unwrap_or(1);
        let end = if step < 0 { self.largest } else { self.smallest };
        let start = self.start.or(end).unwrap_or(step.signum());
        Numbering {
            start,
            last: None,
            first: start,
            step,
            cache: self.cache.filter(|cache| cache.size > 1),
        }
    }

    pub fn changes_values(&self) -> bool {
        self.step.is_some() || self.restart.is_some()
    }

    pub fn change(&self, numbering: &mut Numbering) {
        numbering.start = self.start.unwrap_or(numbering.start);
        numbering.step = self.step.unwrap_or(numbering.step);
        numbering.cache = self.cache.or(numbering.cache).filter(|cache| cache.size > 1);
        if let Some(first) = self.restart {
            (numbering.first, numbering.last) = (first.unwrap_or(numbering.start), None);
        }
    }
}
