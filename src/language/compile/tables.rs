//! Schemas of tables and of outside parties' records.

mod foreign_keys;

use super::expression::{Compiler, InSql, Names, RowScope, ScopeSource};
use super::sql;
use super::symbols::{Symbols, check_twice, number, unknown};
use crate::base::value::Name;
use crate::language::ast::{
    self, CheckRule, EnumSyntax, Expression, ExpressionKind, File, Ident, Identity, UNREADABLE_CHECK,
};
use crate::language::diagnostics::{Diagnostic, Mistake, NameKind, Problem};
use crate::model::expression::Expr;
use crate::model::program::value_flow::{Holder, line_ordering_by};
use crate::model::program::{Outside, Program, Relation};
use crate::model::sql::{
    Check, Column, DatabaseSchema, Default as ColumnDefault, EnumType, Sequence, TableSchema, Unique,
};
use foreign_keys::foreign_key;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Declares the databases with their initial rows, and the outside parties.
pub fn declare(file: &File, symbols: &mut Symbols, diagnostics: &mut Vec<Diagnostic>) {
    for (index, syntax) in file.databases.iter().enumerate() {
        let schema = database(number(index), syntax, symbols, diagnostics);
        symbols.databases.push(schema);
    }
    for (index, database) in file.databases.iter().enumerate() {
        let initial = sql::initial(number(index), &database.initial, symbols, diagnostics);
        if let Some(schema) = symbols.databases.get_mut(index) {
            schema.initial = initial;
        }
    }
    for (index, outside) in file.outsides.iter().enumerate() {
        let relation = Relation::Outside(number(index));
        let record = table(relation, &outside.record, &[], symbols, diagnostics);
        let refusal = outside.refusal.as_ref();
        let refusal = refusal.map(|condition| row_condition(condition, relation, &record, symbols, diagnostics));
        symbols.outsides.push(Outside {
            record,
            takes: outside.takes,
            callback: None,
            refusal,
        });
    }
}

fn database(
    position: u16,
    database: &ast::DatabaseSyntax,
    symbols: &Symbols,
    diagnostics: &mut Vec<Diagnostic>,
) -> DatabaseSchema {
    let names: Vec<&Ident> = database.tables.iter().map(|table| &table.name).collect();
    check_twice(NameKind::Table, &names, diagnostics);
    let relation = |table| Relation::Table {
        database: position,
        table: number(table),
    };
    let mut tables: Vec<TableSchema> = database
        .tables
        .iter()
        .enumerate()
        .map(|(index, one)| table(relation(index), one, &database.enums, symbols, diagnostics))
        .collect();
    set_sequences(database, &mut tables);
    for (index, table) in database.tables.iter().enumerate() {
        for key in &table.foreign_keys {
            match foreign_key(key, index, &tables) {
                Ok(key) => tables[index].foreign_keys.push(key), // there is one schema for each table
                Err(problem) => diagnostics.push(problem),
            }
        }
    }
    DatabaseSchema {
        name: database.name.text.clone(),
        tables,
        initial: Vec::new(),
        has_transaction_ids: false,
        id_series: 0,
        mysql_rule: None,
    }
}

fn set_sequences(database: &ast::DatabaseSyntax, tables: &mut [TableSchema]) {
    let mut first_users = BTreeMap::new();
    for (table, (syntax, schema)) in (0..).zip(database.tables.iter().zip(tables)) {
        for (position, column) in syntax.columns.iter().enumerate().filter(|(_, column)| column.serial) {
            let (name, numbering) = column.sequence_among(&database.sequences);
            let first_user = *first_users.entry(name).or_insert((table, position));
            schema.columns[position].sequence = Sequence {
                first: numbering.next(),
                step: numbering.step,
                is_always: column.identity == Some(Identity::Always),
                shared_with: (first_user != (table, position)).then_some(first_user),
            };
        }
    }
}

/// A sequence counts upwards here. With a `cache` a real one does not, so no step may rely on its order.
pub fn ordered_cached_numbers(file: &File, program: &Program) -> Option<Diagnostic> {
    for (database, syntax) in (0..).zip(&file.databases) {
        for (table, declared) in (0..).zip(&syntax.tables) {
            for (position, column) in (0..).zip(&declared.columns) {
                let holder = Holder::Column(Relation::Table { database, table }, position);
                if let Some(cache) = column.sequence_among(&syntax.sequences).1.cache
                    && let Some(line) = line_ordering_by(program, holder)
                {
                    let column = format!("{}.{}", declared.name.text, column.name.text);
                    let problem = Problem::Mistake(Mistake::CachedOrder { column, line });
                    return Some(Diagnostic::new(cache.place, problem));
                }
            }
        }
    }
    None
}

/// A condition on the rows of a table.
fn row_condition(
    condition: &Expression,
    relation: Relation,
    schema: &TableSchema,
    symbols: &Symbols,
    diagnostics: &mut Vec<Diagnostic>,
) -> Expr {
    let columns = symbols.table_shape(relation, schema);
    let rows = RowScope {
        width: number(columns.len()),
        sources: vec![ScopeSource {
            name: schema.name.clone(),
            columns,
            table: None,
            start: 0,
            qualified_only: false,
        }],
        ..RowScope::default()
    };
    let mut compiler = Compiler::new(symbols, Names::Constant, diagnostics);
    compiler.refuses_selects = Some(Problem::SelectHere);
    compiler.sql = Some(InSql {
        database: match relation {
            Relation::Table { database, .. } => database,
            _ => 0,
        },
        levels: vec![Rc::new(rows)],
        ..InSql::default()
    });
    compiler.condition(condition)
}

/// The message of PostgreSQL for a violated `check`.
fn violation(rule: &CheckRule, table: &Name) -> Name {
    let name = match rule {
        CheckRule::Type(_, message) => return Name::from(message.as_str()),
        CheckRule::Check(name) => name.as_ref().map_or("", |name| &name.text),
    };
    Name::from(format!(
        "new row for relation \"{table}\" violates check constraint \"{name}\""
    ))
}

fn table(
    relation: Relation,
    table: &ast::TableSyntax,
    enums: &[EnumSyntax],
    symbols: &Symbols,
    diagnostics: &mut Vec<Diagnostic>,
) -> TableSchema {
    let idents: Vec<&Ident> = table.columns.iter().map(|column| &column.name).collect();
    check_twice(NameKind::Column, &idents, diagnostics);
    let mut schema = TableSchema {
        name: table.name.text.clone(),
        names: idents.iter().map(|name| name.text.clone()).collect(),
        columns: Vec::new(),
        uniques: Vec::new(),
        checks: Vec::new(),
        foreign_keys: Vec::new(),
        is_unlogged: table.is_unlogged,
    };
    for column in &table.columns {
        let default = match &column.default {
            _ if column.serial => ColumnDefault::Serial,
            None => ColumnDefault::Null,
            Some(value) => {
                let mut compiler = Compiler::new(symbols, Names::Constant, diagnostics);
                compiler.is_default = true;
                compiler.refuses_selects = Some(Problem::SelectHere);
                ColumnDefault::Expr(compiler.stored(value, &column.name.text, column.of_type.kind))
            }
        };
        schema.columns.push(Column {
            name: column.name.text.clone(),
            line: column.name.span.line,
            kind: column.of_type.kind,
            detail: column.of_type.detail,
            stored_form: symbols.declared.stored_form(column.of_type.detail),
            not_null: column.not_null,
            enum_type: enum_type(column, enums),
            default,
            sequence: Sequence::FROM_ONE,
        });
    }
    for unique in &table.uniques {
        add_unique(unique, relation, &mut schema, symbols, diagnostics);
    }
    for check in &table.checks {
        if matches!(&*check.condition.node, ExpressionKind::Name(path) if path[0].is(UNREADABLE_CHECK)) {
            let problem = Problem::Mistake(Mistake::UnreadableCheck);
            diagnostics.push(Diagnostic::new(check.condition.span, problem));
            continue;
        }
        let condition = row_condition(&check.condition, relation, &schema, symbols, diagnostics);
        let violation = violation(&check.rule, &schema.name);
        schema.checks.push(Check { violation, condition });
    }
    schema
}

/// The enum type of a column; `None` for one that is not created, whose values are any texts.
fn enum_type(column: &ast::ColumnSyntax, enums: &[EnumSyntax]) -> Option<Rc<EnumType>> {
    let name = column.of_type.enum_type.as_ref()?;
    let mut enums = enums.iter();
    let found = enums.find(|known| known.name.text.eq_ignore_ascii_case(&name.text))?;
    Some(Rc::new(EnumType {
        name: found.name.text.clone(),
        labels: found.labels.clone(),
    }))
}

fn add_unique(
    unique: &ast::TableUnique,
    relation: Relation,
    schema: &mut TableSchema,
    symbols: &Symbols,
    diagnostics: &mut Vec<Diagnostic>,
) {
    let mut columns = Vec::new();
    for name in &unique.columns {
        match schema.column(&name.text) {
            Some(column) => columns.push(column),
            None => diagnostics.push(unknown(NameKind::Column, name, schema.names.to_vec())),
        }
    }
    if unique.primary {
        if schema.uniques.iter().any(|known| known.primary)
            && let Some(place) = unique.columns.first()
        {
            let problem = Problem::Twice {
                thing: NameKind::Clause,
                name: Name::from("primary key"),
            };
            diagnostics.push(Diagnostic::new(place.span, problem));
        }
        for column in &columns {
            if let Some(column) = schema.columns.get_mut(usize::from(*column)) {
                column.not_null = true;
            }
        }
    }
    let name = unique.name_in(&schema.name);
    let filter = unique.filter.as_ref();
    let filter = filter.map(|filter| row_condition(filter, relation, schema, symbols, diagnostics));
    schema.uniques.push(Unique {
        name: Name::from(name),
        columns,
        primary: unique.primary,
        filter,
    });
}
