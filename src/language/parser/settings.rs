//! Parser for the settings of queues and clients, by their table.

use super::sql_names::qualified;
use super::twice;
use crate::language::ast::{ClientSyntax, SettingSyntax};
use crate::language::cursor::{Cursor, Parsed};
use crate::model::program::settings::table::{Form, OFF, SETTINGS, Setting, SettingValue};

const RETRIES_MAX: i64 = 100;

/// Reads a setting of a queue, if one comes next.
pub(super) fn of_queue(cursor: &mut Cursor<'_>, earlier: &[SettingSyntax]) -> Parsed<Option<SettingSyntax>> {
    setting(cursor, false, earlier)
}

/// Behind `client`. Several lines about one broker add up.
pub(super) fn client(cursor: &mut Cursor<'_>, clients: &mut Vec<ClientSyntax>) -> Parsed<()> {
    let broker = cursor.name()?;
    let known = clients.iter().position(|client| client.broker.text == broker.text);
    let index = known.unwrap_or_else(|| {
        let settings = Vec::new();
        clients.push(ClientSyntax { broker, settings });
        clients.len() - 1
    });
    let settings = &mut clients[index].settings;
    let before = settings.len();
    while let Some(found) = setting(cursor, true, settings)? {
        settings.push(found);
    }
    match settings.len() > before {
        true => cursor.finish(),
        false => Err(cursor.failure()),
    }
}

fn setting(cursor: &mut Cursor<'_>, of_client: bool, earlier: &[SettingSyntax]) -> Parsed<Option<SettingSyntax>> {
    let line = cursor.span().line;
    let mut fitting = SETTINGS.iter().filter(|setting| setting.is_of_client() == of_client);
    let Some(Setting { clause, form, .. }) = fitting.find(|setting| cursor.eat(setting.clause.text())) else {
        return Ok(None);
    };
    if earlier.iter().any(|known| known.clause == *clause) {
        return Err(twice(clause.text(), cursor));
    }
    let (mut value, mut queue) = (SettingValue::default(), None);
    match *form {
        Form::Choice(neutral, _) if cursor.eat(neutral) => {}
        Form::Choice(_, other) => {
            cursor.require(other)?;
            value.is_other = true;
        }
        Form::TimeOrOff | Form::TimeCountOrOff if cursor.eat(OFF) => {}
        Form::TimeCountOrOff if cursor.peek_second().is_some_and(|word| word.is_word("times")) => {
            value.count = Some(cursor.count(1, RETRIES_MAX)?);
            cursor.require("times")?;
        }
        Form::Time | Form::TimeOrOff | Form::TimeCountOrOff => value.time = Some(cursor.span_of_time()?),
        Form::Destination if cursor.eat("to") => queue = Some(qualified(cursor)?),
        Form::Destination => cursor.require("dropped")?,
    }
    Ok(Some(SettingSyntax {
        clause: *clause,
        line,
        value,
        queue,
    }))
}
