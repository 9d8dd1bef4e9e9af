//! Compiler for expressions: resolves names by context, and checks types where they are known.

mod arrays;
mod enums;
pub mod equality;
mod extent;
mod functions;
mod further;
pub mod json;
mod names;
mod numbers;
mod operands;
mod order;
mod sql_only;

pub use further::is_further_function;
pub(crate) use further::is_uuid_function;

use super::symbols::Symbols;
use super::types::{self, RowShape, Type};
use super::variables::Variables;
use crate::base::value::{Name, Value};
use crate::language::ast::{Expression, ExpressionKind, Ident, SelectSyntax};
use crate::language::diagnostics::{Diagnostic, Problem, Span};
use crate::model::expression::{Aggregate, Expr, Function, SqlType};
use crate::model::program::Relation;
use crate::model::sql::{self, Window};
use std::cell::Cell;
use std::rc::Rc;

/// Scope of names outside SQL.
#[derive(Clone, Copy)]
pub enum Names<'a> {
    /// No names: defaults, initial rows, initial values of memory.
    Constant,
    /// Variables of the program.
    Program(&'a Variables),
    /// Rows of a promise: bare names, `effect.` and `cause.`, where the promise has such rows.
    Promise(PromiseShapes<'a>),
}

#[derive(Clone, Copy, Default)]
pub struct PromiseShapes<'a> {
    pub own: Option<&'a RowShape>,
    /// Name of the own row's table, by which a select can refer to that row.
    pub table: Option<&'a Name>,
    pub effect: Option<&'a RowShape>,
    pub cause: Option<&'a RowShape>,
}

/// A compiled expression and its type.
#[derive(Clone, Debug)]
pub struct Typed {
    pub expr: Expr,
    pub kind: Type,
}

impl Typed {
    /// Converts a whole number that stands beside decimal ones.
    pub fn widen(&mut self, common: &Type) {
        if *common.general() == Type::Numeric && self.kind.is_whole() {
            *self = typed(Expr::Cast(Box::new(self.expr.clone()), SqlType::Numeric), Type::Numeric);
        }
    }
}

/// Compiles the expressions of one statement.
pub struct Compiler<'a> {
    pub symbols: &'a Symbols,
    pub names: Names<'a>,
    pub diagnostics: &'a mut Vec<Diagnostic>,
    /// Set inside SQL.
    pub sql: Option<InSql>,
    /// A column's default: it has SQL's functions, but no columns.
    pub is_default: bool,
    /// Values that the statement binds when it is sent.
    pub parameters: Vec<(Expr, Type)>,
    /// The current select list has an aggregate.
    pub aggregated: bool,
    /// Columns of the current select list outside aggregates.
    pub bare: Vec<Ident>,
    /// The `row_number()` of the current select, which only its items can have.
    pub windows: Vec<Window>,
    pub in_items: bool,
    /// The parts of `with` before the current statement.
    pub with: Vec<NamedRows>,
    /// The next union is that of this part of `with recursive`: its name and the new names of its columns.
    pub recursive: Option<(Name, Vec<Ident>)>,
    /// The error of a select, where none is possible.
    pub refuses_selects: Option<Problem>,
    /// The selects outside SQL in a program's expression, in text order. They run as steps before its statement.
    pub selects: Vec<SelectSyntax>,
    /// The variables with their rows, once these steps are compiled.
    pub selected: Vec<Typed>,
    /// Nesting of the current expression, with the selects around it.
    levels: u32,
    /// The statement is past a limit (reported): nothing more is compiled.
    is_refused: bool,
}

/// Scope of columns in SQL.
#[derive(Clone, Default)]
pub struct InSql {
    pub database: u16,
    /// Rows of the enclosing selects, innermost last.
    pub levels: Vec<Rc<RowScope>>,
    pub aggregates: Aggregates,
}

/// The columns of a joined row.
#[derive(Default)]
pub struct RowScope {
    pub sources: Vec<ScopeSource>,
    /// Number of columns of all sources; their `ctid`s follow.
    pub width: u16,
    /// An expression uses a `ctid`.
    pub uses_ctid: Cell<bool>,
}

/// One table or select in the scope of columns.
pub struct ScopeSource {
    pub name: Name,
    pub columns: Vec<(Name, Type)>,
    /// The table, unless it is a select.
    pub table: Option<u16>,
    /// Position of its first column.
    pub start: u16,
    /// `excluded`: its columns need its name in front.
    pub qualified_only: bool,
}

/// A part of `with`.
#[derive(Clone)]
pub struct NamedRows {
    pub name: Name,
    pub rows: sql::RowSource,
    pub shape: Vec<(Name, Type)>,
}

/// Aggregates are allowed in select lists only, and not nested.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Aggregates {
    #[default]
    Refused,
    Allowed,
    Inside,
}

impl<'a> Compiler<'a> {
    pub fn new(symbols: &'a Symbols, names: Names<'a>, diagnostics: &'a mut Vec<Diagnostic>) -> Compiler<'a> {
        Compiler {
            symbols,
            names,
            diagnostics,
            sql: None,
            is_default: false,
            parameters: Vec::new(),
            aggregated: false,
            bare: Vec::new(),
            windows: Vec::new(),
            in_items: false,
            with: Vec::new(),
            recursive: None,
            refuses_selects: None,
            selects: Vec::new(),
            selected: Vec::new(),
            levels: 0,
            is_refused: false,
        }
    }

    pub fn report(&mut self, span: Span, problem: Problem) -> Typed {
        self.fail(Diagnostic::new(span, problem))
    }

    fn fail(&mut self, diagnostic: Diagnostic) -> Typed {
        // Errors of a statement that was compiled in part would mislead.
        if !self.is_refused {
            self.diagnostics.push(diagnostic);
        }
        Typed {
            expr: Expr::Literal(Value::Null),
            kind: Type::Any,
        }
    }

    /// An expression of any type.
    pub fn any(&mut self, expression: &Expression) -> Typed {
        if self.count_expression(expression.span).is_none() {
            return typed(Expr::Literal(Value::Null), Type::Any);
        }
        self.levels += 1;
        let compiled = self.by_kind(expression);
        self.levels -= 1;
        compiled
    }

    fn by_kind(&mut self, expression: &Expression) -> Typed {
        let span = expression.span;
        match &*expression.node {
            ExpressionKind::Literal(value) => Typed {
                kind: types::of_value(value),
                expr: Expr::Literal(value.clone()),
            },
            ExpressionKind::EmptyList if self.sql.is_some() => self.report(span, unknown_in_sql("[]")),
            ExpressionKind::EmptyList => typed(Expr::EmptyList, Type::list(Type::Nothing)),
            ExpressionKind::Name(path) => self.name(path, span),
            ExpressionKind::Variable(path) => self.variable(path, span),
            ExpressionKind::FieldOf(row, field) => {
                let row = self.any(row);
                self.fields(row, &Ident::new("(…)", span), std::slice::from_ref(field))
            }
            ExpressionKind::Me(colon) => self.me(*colon, span),
            ExpressionKind::Not(operand) => {
                let operand = self.condition(operand);
                typed(Expr::Not(Box::new(operand)), Type::Bool)
            }
            ExpressionKind::Negate(operand) => self.negation(operand),
            ExpressionKind::Binary(operator, left, right) => match (&*left.node, &*right.node) {
                (ExpressionKind::Tuple(a), ExpressionKind::Tuple(b)) => self.rows_compared(*operator, a, b, span),
                _ => self.binary(*operator, left, right, span),
            },
            ExpressionKind::IsNull(operand, negated) => {
                let is_null = Expr::IsNull(Box::new(self.any(operand).expr));
                let expr = if *negated {
                    Expr::Not(Box::new(is_null))
                } else {
                    is_null
                };
                typed(expr, Type::Bool)
            }
            ExpressionKind::InList(item, list) => self.in_list(item, list, span),
            ExpressionKind::InValue(item, list) => self.in_value(item, list),
            ExpressionKind::InSelect(item, select) if self.sql.is_none() => self.in_rows(item, select, span),
            ExpressionKind::Exists(select) if self.sql.is_none() => self.has_rows(select, span),
            ExpressionKind::Scalar(select) if self.sql.is_none() => self.only_row(select, span),
            ExpressionKind::InSelect(item, select) => self.in_select(item, select, span),
            ExpressionKind::Exists(select) => self.exists(select, span),
            ExpressionKind::Scalar(select) => self.scalar(select, span),
            ExpressionKind::Cast(operand, kind) => self.cast(operand, *kind, span),
            ExpressionKind::DetailedCast(operand, kind, detail) => self.detailed_cast(operand, *kind, *detail, span),
            ExpressionKind::CutText(operand, length) => {
                let [from, length] = [1, *length].map(|count| Expr::Literal(Value::Int(count)));
                let text = self.cast(operand, SqlType::Text, span).expr;
                typed(Function::Substring.call(vec![text, from, length]), Type::Text)
            }
            ExpressionKind::ArrayCast(operand, items) => self.array_cast(operand, *items, span),
            ExpressionKind::EnumCast(operand, name) => self.enum_cast(operand, name, expression),
            ExpressionKind::Call(name, arguments) => self.call(name, arguments, span),
            ExpressionKind::CountAll => self.aggregate(Aggregate::Count, None, span),
            ExpressionKind::Case(branches, otherwise) => self.case(branches, otherwise.as_ref()),
            ExpressionKind::Tuple(_) => self.report(span, Problem::NotInSql("(a, b)".to_owned())),
            ExpressionKind::Default => self.report(span, Problem::NotInSql("default".to_owned())),
            ExpressionKind::Builtin(function, arguments) => self.builtin(*function, arguments, span),
            ExpressionKind::RowNumber(partition_by, order_by) => self.row_number(partition_by, order_by, span),
        }
    }
}

pub fn typed(expr: Expr, kind: Type) -> Typed {
    Typed { expr, kind }
}

/// The shape of a table's rows.
pub fn shape_of(symbols: &Symbols, database: u16, table: u16) -> Vec<(Name, Type)> {
    let schema = symbols.table_schema(database, table);
    schema.map_or_else(Vec::new, |schema| {
        symbols.table_shape(Relation::Table { database, table }, schema)
    })
}

/// Syntax error for an expression that SQL does not have.
fn unknown_in_sql(text: &str) -> Problem {
    Problem::Expected {
        found: Some(text.to_owned()),
        expected: vec![crate::language::diagnostics::Expected::A(
            crate::language::diagnostics::TokenClass::Expression,
        )],
        near: None,
    }
}
