//! `references`.

use crate::language::ast::{ForeignKeySyntax, Ident, TableSyntax};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::parser::sql_names::{columns, qualified};
use crate::model::sql::ReferentialAction;

/// After `references`: adds a foreign key of these columns to the table.
pub(super) fn references(
    cursor: &mut Cursor<'_>,
    table: &mut TableSyntax,
    name: Option<Ident>,
    own: Vec<Ident>,
) -> Parsed<()> {
    let mut key = ForeignKeySyntax {
        name,
        columns: own,
        parent: qualified(cursor)?,
        parent_columns: Vec::new(),
        on_delete: ReferentialAction::NoAction,
        on_update: ReferentialAction::NoAction,
        is_deferred: false,
    };
    if cursor.symbol("(") {
        key.parent_columns = columns(cursor)?;
    }
    loop {
        if cursor.sql_eat("on delete") {
            key.on_delete = action(cursor)?;
        } else if cursor.sql_eat("on update") {
            key.on_update = action(cursor)?;
        } else if cursor.sql_words("initially deferred") {
            key.is_deferred = true;
        } else if !WITHOUT_EFFECT.iter().any(|words| cursor.sql_words(words)) {
            table.foreign_keys.push(key);
            return Ok(());
        }
    }
}

/// Options that change nothing here: there is no `set constraints`.
const WITHOUT_EFFECT: [&str; 5] = [
    "match simple",
    "deferrable",
    "not deferrable",
    "initially immediate",
    "not valid",
];

fn action(cursor: &mut Cursor<'_>) -> Parsed<ReferentialAction> {
    if cursor.eat("cascade") {
        Ok(ReferentialAction::Cascade)
    } else if cursor.eat("restrict") {
        Ok(ReferentialAction::Restrict)
    } else if cursor.eat("set null") {
        Ok(ReferentialAction::SetNull)
    } else if cursor.sql_words("no action") {
        Ok(ReferentialAction::NoAction)
    } else {
        Err(cursor.failure())
    }
}
