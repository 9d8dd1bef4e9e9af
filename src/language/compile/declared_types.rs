//! The declared types of all columns, for the expressions that are compiled before their schemas are complete.

use super::types::Type;
use crate::base::value::{Name, Value};
use crate::language::ast::{File, TableSyntax, TypeDetail};
use crate::model::expression::{Expr, Function, StoredForm};
use crate::model::program::Relation;
use crate::model::sql::EnumType;
use std::rc::Rc;

#[derive(Default)]
pub struct DeclaredTypes {
    /// Those with a detail.
    columns: Vec<DeclaredColumn>,
    enums: Vec<Rc<EnumType>>,
    /// Where each uuid has only one spelling, it is a text like any other.
    pub respells_uuids: bool,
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
        }
    }

    /// Gives the columns of a relation their exact types.
    pub fn refine(&self, relation: Relation, shape: &mut [(Name, Type)]) {
        for column in self.columns.iter().filter(|column| column.relation == relation) {
            shape[column.position].1 = match column.detail {
                TypeDetail::Json { .. } => Type::Json,
                TypeDetail::CaseFree => Type::CaseFree,
                TypeDetail::Array(items) => Type::Array(items),
                TypeDetail::Uuid if self.respells_uuids => Type::Uuid,
                _ => continue,
            };
        }
    }

    /// `None` if the type leaves a value as it is.
    pub fn stored_form(&self, detail: TypeDetail) -> Option<StoredForm> {
        match detail {
            TypeDetail::Decimal { digits, places } => Some(StoredForm::Decimal { digits, places }),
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
