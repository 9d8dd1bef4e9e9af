//! Writes the steps of a pass.

use super::{Writer, assignment, has_key, prefixed};
use crate::import::PartyRole;
use crate::import::outline::Act;
use crate::import::table::vocabulary::RowValue;

impl Writer<'_> {
    pub(super) fn step(&mut self, (pass, number): (usize, usize), id: &str) {
        let outline = self.outline;
        let (own, step) = (&outline.passes[pass], &outline.passes[pass].steps[number]);
        let table = step
            .act
            .table()
            .map(|table| self.table_in_statement(table))
            .unwrap_or_default();
        let label = match &*step.label {
            "" => String::new(),
            label => format!("{label}: "),
        };
        let on = |store: &usize| match outline.parties[*store].role {
            PartyRole::Broker => format!(" on {}", self.names.brokers[*store]),
            _ if self.is_on_several => format!(" on {}", self.names.databases[*store]),
            _ => String::new(),
        };
        // A known id ends the work.
        let mut stop: String = own
            .open_before(number)
            .iter()
            .map(|store| format!("\n  rollback{}", on(store)))
            .collect();
        let is_open_message = own.is_delivered() && own.acts().take(number).all(|act| *act != Act::Ack);
        stop.extend(is_open_message.then_some("\n  ack m").into_iter().chain(["\n  done"]));
        let mut fields = self.numbers(pass, number);
        let text = match &step.act {
            Act::Begin(store) => format!("begin{}", on(store)),
            Act::Commit(store) => format!("commit{}", on(store)),
            Act::Rollback(store) => format!("rollback{}", on(store)),
            Act::Read(_) => format!("{label}select id from {table} where id = :{id}"),
            Act::Insert(..) | Act::Remember(_) => {
                if let Act::Insert(_, Some(RowValue::Status(status))) = &step.act {
                    fields.push(("status", format!("'{status}'")));
                }
                let columns: String = fields.iter().map(|(column, _)| format!(", {column}")).collect();
                let values: String = fields.iter().map(|(_, value)| format!(", {value}")).collect();
                let insert = format!("insert into {table} (id{columns}) values (:{id}{values})");
                match step.act {
                    Act::Remember(_) => format!("{insert}\non duplicate{stop}"),
                    _ if step.has_key => format!("{label}{insert} on conflict do nothing"),
                    _ => format!("{label}{insert}"),
                }
            }
            Act::Delete(_) => format!("{label}delete from {table} where id = :{id}"),
            Act::Update(updated, value) => {
                let value = match own.polled() == Some(*updated) {
                    true => Some(outline.mark(pass, value.as_ref())),
                    false => value.clone(),
                };
                let change = value.as_ref().map(assignment).unwrap_or_default();
                format!("{label}update {table} set {change} where id = :{id}")
            }
            Act::LookUp(_) | Act::Claim(_) => {
                let done = prefixed(" and ", &self.sign_of_work(pass, &step.act).unwrap_or_default());
                format!("known = select id from {table} where id = :{id}{done}\nif known{stop}")
            }
            Act::Require(_) => format!("found = select id from {table} where id = :{id}\nif not found fail"),
            Act::Publish(queue) => self.publish(*queue, id),
            Act::Ack => "ack m".to_owned(),
            Act::Call(callee) => format!(
                "call {}.{}({id})",
                self.names.parties[outline.passes[*callee].party], self.names.handlers[*callee]
            ),
            Act::CallOutside(party) => {
                let fields: String = fields
                    .iter()
                    .map(|(column, value)| format!(", {column} = {value}"))
                    .collect();
                format!("{label}call {} (id = {id}{fields})", self.names.parties[*party])
            }
        };
        text.lines().for_each(|line| self.line(line));
    }

    /// Returns the columns that tell a row or call from the others of its table or party. Only those with a key have `once`.
    fn numbers(&self, pass: usize, number: usize) -> Vec<(&'static str, String)> {
        let step = &self.outline.passes[pass].steps[number];
        let Some(part) = self.parts.get(&(pass, number)) else {
            return Vec::new();
        };
        let columns = ["part"].into_iter().chain(has_key(step).then_some("once"));
        columns.map(|column| (column, part.to_string())).collect()
    }

    /// Returns the condition that a row meets after this pass: any of its updates for a claim, the last one otherwise.
    fn sign_of_work(&self, pass: usize, look_up: &Act) -> Option<String> {
        let own = &self.outline.passes[pass];
        if let Some(insert) = own
            .acts()
            .position(|act| act.inserted().is_some() && act.table() == look_up.table())
        {
            return self.parts.get(&(pass, insert)).map(|part| format!("part = {part}"));
        }
        let given = own.acts().filter_map(|act| match act {
            Act::Update(table, Some(value)) if Some(*table) == look_up.table() => Some(assignment(value)),
            _ => None,
        });
        let mut given: Vec<String> = given.collect();
        match look_up {
            Act::Claim(_) if given.len() > 1 => Some(format!("({})", given.join(" or "))),
            _ => given.pop(),
        }
    }
}
