//! Writes the steps of a pass.

use super::{Act, OutlineStep, PartyRole, Writer};
use crate::import::pass::CHANGED;

impl Writer<'_> {
    /// Writes a step. In a pattern, `%v` is the name of its table, queue or party, `%i` the id, `%s` a status or title, `%l` the label,
    /// `%p` the number of a part, `%o` the database of a transaction, `%k` the end of an insert that can come again.
    pub(super) fn step(&mut self, (pass, number): (usize, usize), step: &OutlineStep, id: &str, is_on_several: bool) {
        let outline = self.outline;
        let own = &outline.passes[pass];
        let tables = if is_on_several { &self.qualified } else { &self.tables };
        let part = self.parts.get(&(pass, number)).map(usize::to_string);
        let is_prepared = |database: usize| self.is_prepared(pass, number, database);
        let claimed;
        let (pattern, value, status) = match &step.act {
            Act::Begin(_) => ("begin%o", "", ""),
            Act::Commit(database) if is_prepared(*database) => {
                ("commit prepared '%v'%o", &*self.databases[*database], "")
            }
            Act::Rollback(database) if is_prepared(*database) => {
                ("rollback prepared '%v'%o", &*self.databases[*database], "")
            }
            Act::Commit(_) => ("commit%o", "", ""),
            Act::Rollback(_) => ("rollback%o", "", ""),
            Act::Prepare(database) => ("prepare transaction '%v'%o", &*self.databases[*database], ""),
            Act::Read(table) => ("%lselect id from %v where id = :%i", &*tables[*table], ""),
            Act::Insert(table, status) => {
                let pattern = match (part.is_some(), status.is_some()) {
                    (false, false) => "%linsert into %v (id) values (:%i)%k",
                    (true, false) => "%linsert into %v (id, part) values (:%i, %p)%k",
                    (false, true) => "%linsert into %v (id, status) values (:%i, '%s')%k",
                    (true, true) => "%linsert into %v (id, part, status) values (:%i, %p, '%s')%k",
                };
                (pattern, &*tables[*table], status.as_deref().unwrap_or_default())
            }
            Act::Update(table, Some(status)) if own.polled() == Some(*table) => (
                "%lupdate %v set sent = true, status = '%s' where id = :%i",
                &*tables[*table],
                &**status,
            ),
            Act::Update(table, _) | Act::Delete(table) if own.polled() == Some(*table) => {
                ("%lupdate %v set sent = true where id = :%i", &*tables[*table], "")
            }
            Act::Update(table, status) => {
                let status = status.as_deref().unwrap_or(CHANGED);
                ("%lupdate %v set status = '%s' where id = :%i", &*tables[*table], status)
            }
            Act::Delete(table) => ("%ldelete from %v where id = :%i", &*tables[*table], ""),
            Act::LookUp(table) if outline.tables[*table].is_claimed => {
                claimed = own.statuses_given(*table).join("', '");
                (
                    "known = select id from %v where id = :%i and status in ('%s')",
                    &*tables[*table],
                    &*claimed,
                )
            }
            Act::LookUp(table) => match own.status_given(*table) {
                Some(status) => (
                    "known = select id from %v where id = :%i and status = '%s'",
                    &*tables[*table],
                    status,
                ),
                None => ("known = select id from %v where id = :%i", &*tables[*table], ""),
            },
            Act::Require(table) => (
                "found = select id from %v where id = :%i\nif not found fail",
                &*tables[*table],
                "",
            ),
            Act::Remember(table) => ("insert into %v (id) values (:%i)", &*tables[*table], ""),
            Act::Publish(queue) => ("publish %v (id = %i)", &*self.queues[*queue], ""),
            Act::Ack => ("ack m", "", ""),
            Act::Nack => ("nack m", "", ""),
            Act::Call(callee) => (
                "call %v.%s(%i)",
                &*self.names[outline.passes[*callee].party],
                &*self.handlers[*callee],
            ),
            Act::CallOutside(party) if part.is_some() => ("%lcall %v (id = %i, part = %p)", &*self.names[*party], ""),
            Act::CallOutside(party) => ("%lcall %v (id = %i)", &*self.names[*party], ""),
            Act::If { title, chosen } => ("happens = '%v'\nif happens = '%s'", titled(chosen), titled(title)),
            Act::Else(title) if title.is_empty() => ("else", "", ""),
            Act::Else(title) => ("else if happens = '%s'", "", &**title),
            Act::IfKnown(true) => ("if known", "", ""),
            Act::IfKnown(false) => ("if not known", "", ""),
            Act::Repeat => ("repeat 1 times", "", ""),
            Act::End => ("", "", ""),
            Act::Done if own.is_delivered() && !own.state_before(number).is_acked => ("ack m\ndone", "", ""),
            Act::Done => ("done", "", ""),
        };
        let on = outline
            .database(&step.act)
            .filter(|_| is_on_several)
            .map(|database| format!(" on {}", self.databases[database]));
        let on = match step.act {
            Act::Begin(owner) | Act::Commit(owner) | Act::Rollback(owner)
                if outline.parties[owner].role == PartyRole::Broker =>
            {
                Some(format!(" on {}", self.brokers[owner]))
            }
            _ => on,
        };
        let label = if step.label.is_empty() {
            String::new()
        } else {
            format!("{}: ", step.label)
        };
        let is_keyed = matches!(step.act, Act::Insert(table, _) if outline.tables[table].is_keyed);
        let (on, part) = (on.as_deref().unwrap_or_default(), part.as_deref().unwrap_or_default());
        let text = filled(
            pattern,
            &[
                ('v', value),
                ('i', id),
                ('s', status),
                ('l', &label),
                ('o', on),
                ('p', part),
                ('k', if is_keyed { " on conflict do nothing" } else { "" }),
            ],
        );
        self.depth = self
            .depth
            .saturating_sub(usize::from(matches!(step.act, Act::Else(_) | Act::End)));
        text.lines().for_each(|line| self.line(line));
        self.depth += usize::from(matches!(
            step.act,
            Act::If { .. } | Act::Else(_) | Act::IfKnown(_) | Act::Repeat
        ));
        if let Act::Remember(_) = step.act {
            // A known id ends the work.
            let before = own.state_before(number);
            let is_open_message = own.is_delivered() && !before.is_acked;
            self.line("on duplicate");
            let rollback = format!("  rollback{on}");
            let lines = [
                (&*rollback, before.in_transaction),
                ("  ack m", is_open_message),
                ("  done", true),
            ];
            lines
                .iter()
                .filter(|(_, is_needed)| *is_needed)
                .for_each(|(line, _)| self.line(line));
        }
    }
}

impl Writer<'_> {
    /// True if a two-phase commit has prepared the transaction that a step ends.
    fn is_prepared(&self, pass: usize, step: usize, database: usize) -> bool {
        let prepares = |step: &OutlineStep| step.act == Act::Prepare(database);
        !self.outline.passes[pass].state_before(step).in_transaction
            && self.outline.passes.iter().any(|pass| pass.steps.iter().any(prepares))
    }
}

fn titled(branch: &str) -> &str {
    if branch.is_empty() { "else" } else { branch }
}

/// Replaces each `%` and the letter behind it.
fn filled(pattern: &str, values: &[(char, &str)]) -> String {
    let mut parts = pattern.split('%');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let letter = part.chars().next();
        text.extend(
            values
                .iter()
                .find(|(own, _)| Some(*own) == letter)
                .map(|(_, value)| *value),
        );
        text.push_str(part.get(1..).unwrap_or_default());
    }
    text
}
