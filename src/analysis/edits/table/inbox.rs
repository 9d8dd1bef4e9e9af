//! Edits that make a consumer detect a repeated message.

use super::editable::{Editable, name_before_columns, tables};
use crate::analysis::edits::reading::{action, assignments, is_about, mentions, sends, writes};
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Word, WordKind, Words};
use crate::model::program::{Destination, Request, Service};

pub const INBOX_COLUMNS: &str = "(consumer text, message_id text, unique (consumer, message_id))";

/// The name of the database's inbox, and its declaration if it is new.
pub fn inbox_table(editable: &Editable<'_>, body: &Body<'_>, database: &Block<'_>) -> Option<(String, Option<Splice>)> {
    let known = tables(database).find(|(_, table)| editable.code(&table.words).ends_with(INBOX_COLUMNS));
    if let Some((name, _)) = known {
        return Some((name.to_owned(), None));
    }
    let name = editable.free_table(body, database, "inbox");
    let declaration = editable.with_table(database, &format!("table {name} {INBOX_COLUMNS}"))?;
    Some((name, Some(declaration)))
}

/// The column list of the insert into a new inbox. Other code recognises that insert by this text.
pub const INBOX_INSERT: &str = "(consumer, message_id) values";

pub fn inbox_insert(table: &str, consumer: &str, key: &str) -> String {
    format!("insert into {table} {INBOX_INSERT} ('{consumer}', :{key}::text)")
}

/// The field of a message, or the argument of a handler, that the insert of [`inbox_insert`] in this line stores.
pub fn stored_field(line: &str) -> Option<&str> {
    let (_, values) = line.split_once(INBOX_INSERT)?;
    values.split_once("::text")?.0.rsplit(['.', ':']).next()
}

/// The statement that ends a pass whose work is already done. A caller gets the usual answer, if that is a constant such as 200.
pub fn early_exit(editable: &Editable<'_>, body: &Body<'_>) -> String {
    let is_constant = |value: &Word<'_>| matches!(value.kind, WordKind::Int(_) | WordKind::Text) || value.is("true");
    match body.trigger.children.last().map(|last| &*last.words) {
        Some(words @ [verb, value]) if verb.is("return") && is_constant(value) => editable.code(words),
        _ if body.trigger.is("handle") => "return".to_owned(),
        _ => "done".to_owned(),
    }
}

/// The `return` of the branch that follows the look-up of a row in this table, if its value is a constant.
fn answer_if_found(editable: &Editable<'_>, body: &Body<'_>, table: &str) -> Option<String> {
    let looks = |own: &Statement<'_>| own.block.words.has(&format!("from {table} where"));
    let later = &body.statements[body.statements.iter().position(looks)?..];
    let branch = later.iter().take(2).find(|own| own.block.is("if"))?;
    let exit = action(branch.block.children.last().unwrap_or(branch.block));
    let is_constant = |value: &Word<'_>| value.kind != WordKind::Name || value.is("true") || value.is("false");
    matches!(exit, [verb, value] if verb.is("return") && is_constant(value)).then(|| editable.code(exit))
}

/// The handler that ends the pass if this table already has the row.
fn on_duplicate(editable: &Editable<'_>, body: &Body<'_>, table: &str, has_transaction: bool) -> String {
    let acknowledges = body.trigger.descendants().iter().any(|block| block.is("ack"));
    let ack = body.message().filter(|_| acknowledges);
    let ack = ack.map_or_else(String::new, |(_, message)| format!("  ack {message}\n"));
    let rollback = if has_transaction { "  rollback\n" } else { "" };
    let exit = answer_if_found(editable, body, table).unwrap_or_else(|| early_exit(editable, body));
    format!("on duplicate\n{rollback}{ack}  {exit}")
}

/// Lets the database refuse the second row where a service looks for a row and then inserts it (check-then-act).
pub fn unique_index(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    for body in editable.bodies() {
        let inserts = body.of_kind(StatementKind::Write);
        changes.extend(inserts.filter_map(|(_, insert)| with_unique_index(editable, &body, insert)));
    }
    editable.texts(changes)
}

fn with_unique_index(editable: &Editable<'_>, body: &Body<'_>, insert: &Statement<'_>) -> Option<Vec<Splice>> {
    let request = Some(insert.main_part()).filter(|request| request.begins("insert into"))?;
    // The handler of a duplicate ends the pass, and with it the work on the other messages or entries.
    if body.takes_batch() || request.has("for each") {
        return None;
    }
    let name = name_before_columns(request)?;
    let (_, table) = tables(editable.database_of(body)?).find(|(table, _)| *table == name)?;
    let blocks = body.trigger.descendants();
    let looked_up = blocks
        .iter()
        .find_map(|block| block.words.behind(&format!("from {name} where")));
    // A look-up of the latest row or of an aggregate expects several rows for its key.
    let expects_several = |line: &&Block<'_>| {
        line.words.has(&format!("from {name}"))
            && ["order by", "max (", "min (", "sum ("]
                .iter()
                .any(|own| line.words.has(own))
    };
    // So does a count, unless it only asks whether there is a row.
    let has = |words: &[&str]| blocks.iter().any(|line| words.iter().any(|own| line.words.has(own)));
    let is_limit = has(&["count ("]) && !has(&["= 0", "> 0", "< 1", ">= 1"]);
    if is_limit || blocks.iter().any(expects_several) {
        return None;
    }
    let is_handled = request.has("on conflict") || insert.handlers.iter().any(|on| on.words.has("duplicate"));
    let is_key = |column: &&str| looked_up.map_or(is_handled, |condition| condition.has(&format!("{column} =")));
    let columns = request.inside()?.items();
    let key: Vec<&str> = columns.iter().map(|column| column[0].text).filter(is_key).collect();
    key.first()?;
    // The table may have such an index already, and lack only the handler.
    let mut schemas = editable.scenario.program.databases.iter().flat_map(|own| &own.tables);
    let is_covered = schemas.any(|schema| {
        let is_in_key = |column: &u16| key.contains(&&*schema.names[usize::from(*column)]);
        *schema.name == *name && schema.uniques.iter().any(|own| own.columns.iter().all(is_in_key))
    });
    if is_covered && is_handled {
        return None;
    }
    // The author lets a key come again, such as after its job has ended. An index on the key alone would refuse that.
    if looked_up.is_some_and(|own| own.has("or") || own.iter().filter(|word| word.is("and")).count() >= key.len()) {
        return None;
    }
    // A key is unique only in the state that the look-up asks for. Several of its rows may have left that state.
    let statements = editable.service_blocks().map(action).filter(|own| is_about(own, name));
    let sets = Vec::from_iter(statements.filter_map(|own| own.behind("set")).map(assignments));
    let is_state = |column: &str| key.contains(&column) && sets.iter().any(|own| mentions(own, column));
    let (mut tests, list) = (looked_up.unwrap_or_default().windows(3), key.join(", "));
    let index = match tests.find(|own| is_state(own[0].text) && own[1].is("=") && !own[2].is(":")) {
        Some(state) => {
            let partial = format!("create unique index on {name} ({list}) where {}", editable.code(state));
            editable.with_table(editable.database_of(body)?, &partial)?
        }
        None => editable.appended(table.words.inside()?, &format!(", unique ({list})")),
    };
    let mut splices = Vec::from_iter((!is_covered).then_some(index));
    if !is_handled {
        // A pass that finds the row goes on with the work behind its branch, and a loop with its next item. The handler would skip that.
        let is_skipped = |line: &&Block<'_>| match line.line > body.owner.last_line {
            true => writes(line) || sends(line),
            false => line.is("for") && (line.line..=line.last_line).contains(&insert.block.line),
        };
        if blocks.iter().any(is_skipped) {
            return None;
        }
        // So would it skip the update of a row that exists. Without a handler the message comes again, and finds the row.
        if has(&[&format!("update {name} set")]) {
            return body.trigger.is("receive").then_some(splices);
        }
        let has_transaction = blocks
            .iter()
            .any(|block| block.is("begin") && block.line < insert.block.line);
        let lines = editable.lines(insert.block);
        splices.push(editable.new_lines(
            lines.end,
            lines.start,
            &on_duplicate(editable, body, name, has_transaction),
        ));
    }
    Some(splices)
}

/// Adds the consumer to the key of an inbox that several consumers share.
pub fn key_by_consumer(editable: &Editable<'_>) -> Vec<String> {
    let tables = editable.declared("database").flat_map(tables);
    editable.texts(tables.filter_map(|(name, table)| keyed_by_consumer(editable, name, table)))
}

fn keyed_by_consumer(editable: &Editable<'_>, name: &str, table: &Block<'_>) -> Option<Vec<Splice>> {
    let start = format!("insert into {name} (");
    let mut inserts = Vec::new();
    for service in editable.declared("service") {
        let blocks = service.descendants().into_iter();
        inserts.extend(
            blocks.filter_map(|block| Some((service.name(), &block.words[block.words.locate(&start)?.start..]))),
        );
    }
    // An inbox is shared by several blocks that get messages or calls.
    let is_consumer = |own: &&Block<'_>| !own.is("at") && own.descendants().iter().any(|line| line.words.has(&start));
    editable
        .declared("service")
        .flat_map(|service| &service.children)
        .filter(is_consumer)
        .nth(1)?;
    // A row that its writer deletes again is a lock, which the services must share.
    let mut triggers = editable.declared("service").flat_map(|service| &service.children);
    let has = |trigger: &Block<'_>, words: &str| trigger.descendants().iter().any(|line| line.words.has(words));
    if triggers.any(|own| has(own, &start) && has(own, &format!("delete from {name}"))) {
        return None;
    }
    let columns = table.words.inside()?.items();
    let before = |words: &[Word<'_>], text: String| (words.span().start..words.span().start, text);
    if columns.iter().any(|column| column.begins("consumer")) {
        let key = columns
            .iter()
            .find(|column| column.begins("unique") || column.begins("primary key"))?
            .inside()?;
        return (!key.has("consumer")).then(|| vec![before(key, "consumer, ".to_owned())]);
    }
    let (column, key) = columns
        .iter()
        .find_map(|column| Some((*column, column.locate("primary key").filter(|key| key.start > 0)?)))?;
    let mut splices = vec![
        before(columns[0], "consumer text, ".to_owned()),
        editable.removed(&column[key]),
        editable.appended(columns.last()?, &format!(", unique (consumer, {})", column[0].text)),
    ];
    for service in editable
        .declared("service")
        .filter(|own| inserts.iter().any(|(name, _)| *name == own.name()))
    {
        let looks = service
            .descendants()
            .into_iter()
            .filter(|line| line.words.request().begins("select") && !line.words.has("or"));
        let conditions = looks.filter_map(|line| line.words.behind(&format!("from {name} where")));
        splices.extend(conditions.map(|own| before(own, format!("consumer = '{}' and ", service.name()))));
    }
    for (consumer, insert) in inserts {
        splices.push(before(insert.inside()?, "consumer, ".to_owned()));
        splices.push(before(insert.behind("values (")?, format!("'{consumer}', ")));
    }
    Some(splices)
}

/// True for the name of a field that identifies a message, and not the entity that the message is about.
pub fn is_message_id(field: &str) -> bool {
    const OWNERS: [&str; 10] = [
        "",
        "message",
        "msg",
        "event",
        "command",
        "request",
        "outbox",
        "idempotency",
        "dedup",
        "deduplication",
    ];
    let name = field.to_lowercase().replace('_', "");
    let mut owners = ["id", "uuid", "guid", "key"]
        .into_iter()
        .filter_map(|end| name.strip_suffix(end));
    !["key", "messagekey", "msgkey", "eventkey"].contains(&&*name) && owners.any(|owner| OWNERS.contains(&owner))
}

/// The field that identifies a message of a queue: its id, or else a field that is not its partition key. That is the first one by which
/// a promise finds an effect, if there is one.
pub fn identity<'p>(editable: &Editable<'p>, queue: &str) -> &'p str {
    let program = &editable.scenario.program;
    let is_it = |index: &u16| *program.queues[usize::from(*index)].name == *queue;
    let sent = program
        .services
        .iter()
        .flat_map(Service::requests)
        .filter_map(|(.., request)| match request {
            Request::Publish {
                destination, fields, ..
            } => Some((destination, fields)),
            _ => None,
        });
    let mut sent = sent.filter(|(destination, _)| match destination {
        Destination::Queue(index) => is_it(index),
        Destination::Topic(topic) => program.topics[usize::from(*topic)].queues.iter().any(is_it),
    });
    let fields = sent.next().map_or(&[][..], |(_, fields)| fields);
    let named = |wanted: &str| fields.iter().find(|(name, _)| &**name == wanted);
    let is_key = |value| named("key").is_some_and(|(_, key)| key == value);
    let field = named("id").or_else(|| fields.iter().find(|(name, _)| is_message_id(name)));
    let is_matched = |name: &str| {
        let mut conditions = editable
            .declared("promise")
            .filter_map(|own| own.words.behind("matching"));
        conditions.any(|own| own.has(&format!(". {name}")))
    };
    let others = fields.iter().filter(|(_, value)| !is_key(value));
    let field = field.or_else(|| others.min_by_key(|(name, _)| !is_matched(name)));
    field.map_or("id", |(name, _)| name)
}
