//! The declared types of all columns, for the expressions that are compiled before their schemas are complete.

use super::types::Type;
use crate::base::value::{Name, Value};
use crate::language::ast::{File, TableSyntax, TypeDetail};
use crate::model::expression::{Collation, Expr, FloatStep, Function, StoredForm};
use crate::model::program::Relation;
use crate::model::sql::EnumType;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

#[derive(Default)]
pub struct DeclaredTypes {
    /// Those with a detail.
    columns: Vec<DeclaredColumn>,
    enums: Vec<Rc<EnumType>>,
    /// Where each uuid has only one spelling, it is a text like any other.
    pub respells_uuids: bool,
    /// By the number of the database.
    collations: Vec<Option<Collation>>,
    /// The databases that have been asked for a collation which their line does not state.
    pub open_collations: RefCell<BTreeSet<u16>>,
}

struct DeclaredColumn {
    relation: Relation,
    position: usize,
    name: Name,
    detail: TypeDetail,
}

impl DeclaredColumn {
    fn is_of_table(&self) -> bool {
        matches!(self.relation, Relation::Table { .. })
    }
}

impl DeclaredTypes {
    pub fn of(file: &File) -> DeclaredTypes {
        let mut columns = Vec::new();
        let mut add = |relation, table: &TableSyntax| {
            let all = table.columns.iter().enumerate();
            let detailed = all.filter(|(_, column)| column.of_type.detail != TypeDetail::Plain);
            columns.extend(detailed.map(|(position, column)| DeclaredColumn {
                relation,
                position,
                name: column.name.text.clone(),
                detail: column.of_type.detail,
            }));
        };
        for (database, syntax) in (0..=u16::MAX).zip(&file.databases) {
            for (table, syntax) in (0..=u16::MAX).zip(&syntax.tables) {
                add(Relation::Table { database, table }, syntax);
            }
        }
        for (outside, syntax) in (0..=u16::MAX).zip(&file.outsides) {
            add(Relation::Outside(outside), &syntax.record);
        }
        let enums = file.databases.iter().flat_map(|database| &database.enums);
        let enums = enums.map(|syntax| EnumType {
            name: syntax.name.text.clone(),
            labels: syntax.labels.clone(),
        });
        DeclaredTypes {
            columns,
            enums: enums.map(Rc::new).collect(),
            respells_uuids: file.respells_uuids,
            collations: file.databases.iter().map(|database| database.collation).collect(),
            open_collations: RefCell::default(),
        }
    }

    /// Unless the text states it, a run compares bytes, and a trial has the other order.
    pub fn collation(&self, database: u16) -> Collation {
        let stated = self.collations.get(usize::from(database)).copied().flatten();
        if stated.is_none() {
            self.open_collations.borrow_mut().insert(database);
        }
        stated.unwrap_or(Collation::Bytes)
    }

    /// Gives the columns of a relation their exact types.
    pub fn refine(&self, relation: Relation, shape: &mut [(Name, Type)]) {
        for column in self.columns.iter().filter(|column| column.relation == relation) {
            let is_uuid = column.detail == TypeDetail::Uuid && self.respells_uuids;
            if let Some(exact) = Type::of_detail(column.detail).or(is_uuid.then_some(Type::Uuid)) {
                shape[column.position].1 = exact;
            }
        }
    }

    /// `None` if the type leaves a value as it is.
    pub fn stored_form(&self, detail: TypeDetail) -> Option<StoredForm> {
        match detail {
            TypeDetail::Decimal { digits, places } => Some(StoredForm::Decimal { digits, places }),
            TypeDetail::Float(width) => Some(StoredForm::Float(width)),
            TypeDetail::Json { is_binary: true } => Some(StoredForm::Jsonb),
            TypeDetail::Uuid if self.respells_uuids => Some(StoredForm::Uuid),
            _ => None,
        }
    }

    /// A value in the form of a type. `None` if the type leaves it as it is.
    pub fn form(&self, value: &Expr, detail: TypeDetail) -> Option<Expr> {
        Some(match self.stored_form(detail)? {
            StoredForm::Decimal { digits, places } => {
                let [digits, places] = [digits, places].map(|count| Expr::Literal(Value::Int(count)));
                Function::Fitted.call(vec![value.clone(), digits, places])
            }
            StoredForm::Float(width) => Function::Float(FloatStep::To(width)).call(vec![value.clone()]),
            StoredForm::Jsonb => Function::StoredJson.call(vec![value.clone()]),
            StoredForm::Uuid => Function::NormalUuid.call(vec![value.clone()]),
        })
    }

    /// `None` also if two databases give this name different labels.
    pub fn enum_type(&self, name: &str) -> Option<Rc<EnumType>> {
        let mut named = self.enums.iter().filter(|kind| kind.name.eq_ignore_ascii_case(name));
        let first = named.next()?;
        named.all(|other| other == first).then(|| Rc::clone(first))
    }

    /// True if any table has an array of this name.
    pub fn is_array(&self, name: &str) -> bool {
        let mut named = self
            .columns
            .iter()
            .filter(|column| column.name.eq_ignore_ascii_case(name));
        named.any(|column| matches!(column.detail, TypeDetail::Array(_)) && column.is_of_table())
    }
}
