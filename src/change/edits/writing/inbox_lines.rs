//! The lines that store the id of a message, and end the pass for a known one.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::tables::DeclaredTable;
use crate::change::edits::reading::words::{action, does, lookup_condition, name};
use crate::language::outline::{Block, Body, Splice, WordKind};
use crate::model::expression::SqlType;

pub const INBOX_COLUMNS: &str = "(consumer text, message_id text, unique (consumer, message_id))";

/// True for a table that has just [`INBOX_COLUMNS`], however they are spelt. It can take the insert of a further consumer.
pub fn has_inbox_columns(table: &DeclaredTable<'_>) -> bool {
    let schema = table.schema;
    let has_key = matches!(&schema.uniques[..], [key] if key.columns.len() == 2);
    let is_text = |name| {
        schema
            .column(name)
            .is_some_and(|column| schema.columns[usize::from(column)].kind == SqlType::Text)
    };
    has_key && schema.columns.len() == 2 && is_text("consumer") && is_text("message_id")
}

/// The name of the database's inbox, and its declaration if it is new.
pub fn inbox_table(editable: &Editable<'_>, body: &Body<'_>, database: &Block<'_>) -> (String, Option<Splice>) {
    if let Some(known) = editable.tables_in(database).find(has_inbox_columns) {
        return (known.name(), None);
    }
    let name = editable.free_table(body, database, "inbox");
    let declaration = editable.with_table(database, &format!("table {name} {INBOX_COLUMNS}"));
    (name, Some(declaration))
}

/// The name under which a block stores its ids: that of its service and, if that has several inputs, its queue or handler.
/// Messages of different queues can have the same id.
pub fn consumer_name(editable: &Editable<'_>, body: &Body<'_>) -> Option<String> {
    let members = body.service.children.iter();
    let inputs =
        members.filter(|member| member.is("receive") || member.is("handle") && editable.is_called_again(member));
    Some(match inputs.count() {
        ..=1 => body.service.name().to_owned(),
        _ => format!(
            "{}.{}",
            body.service.name(),
            name(&editable.trigger_of(body.trigger)?.words[1..])?
        ),
    })
}

pub fn inbox_insert(table: &str, consumer: &str, key: &str) -> String {
    format!("insert into {table} (consumer, message_id) values ('{consumer}', :{key}::text)")
}

/// The statement that ends a pass whose work is already done.
pub fn early_exit(editable: &Editable<'_>, body: &Body<'_>) -> String {
    let plain = if body.trigger.is("handle") { "return" } else { "done" };
    usual_answer(editable, body.trigger).unwrap_or_else(|| plain.to_owned())
}

/// The `return` that ends a block without an error, if its value is a constant such as 200.
pub fn usual_answer(editable: &Editable<'_>, owner: &Block<'_>) -> Option<String> {
    let last = owner.children.iter().rfind(|line| !line.is("on"))?;
    if last.is("try") {
        return usual_answer(editable, last);
    }
    let [verb, value] = &last.words[..] else { return None };
    let is_constant = matches!(value.kind, WordKind::Int(_) | WordKind::Text) || value.is("true");
    (verb.is("return") && is_constant).then(|| editable.code(&last.words))
}

/// The handler that ends the pass if this table already has the row.
pub fn on_duplicate(editable: &Editable<'_>, body: &Body<'_>, table: &str, rollback: Option<String>) -> String {
    let mut lines = vec!["on duplicate".to_owned()];
    lines.extend(rollback);
    let ack = body
        .trigger
        .descendants()
        .into_iter()
        .rfind(|line| does(line, &["ack"]));
    lines.extend(ack.map(|ack| editable.code(action(ack))));
    lines.push(answer_if_found(editable, body, table).unwrap_or_else(|| early_exit(editable, body)));
    lines.join("\n  ")
}

/// The `return` of the branch that follows the look-up of a row in this table, if its value is a constant.
fn answer_if_found(editable: &Editable<'_>, body: &Body<'_>, table: &str) -> Option<String> {
    let lines = body.statements.iter().map(|statement| statement.block);
    let from_lookup = lines.skip_while(|line| lookup_condition(&line.words, table).is_none());
    let branch = from_lookup.take(2).find(|line| line.is("if"))?;

    let exit = action(branch.children.last().unwrap_or(branch));
    let [verb, value] = exit else { return None };
    let is_constant = value.kind != WordKind::Name || value.is("true") || value.is("false");
    (verb.is("return") && is_constant).then(|| editable.code(exit))
}
