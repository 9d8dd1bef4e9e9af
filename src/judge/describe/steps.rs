//! Steps in words: `call-bank` is "the call to bank". A step with a label of its own is "step “pack”".

use crate::base::texts::{self, Language};
use crate::model::program::{Destination, Program, Relation, Request, Service, Side, StepName};
use crate::model::sql::Statement;

/// The name of a step, taken apart.
#[derive(Clone, Copy, Debug)]
pub struct StepWords<'a> {
    name: &'a str,
    /// Key of the messages `step-noun` and `step-object`.
    kind: &'a str,
    /// Table, queue or party; the whole name of a step with a label.
    target: &'a str,
    /// The target is a service and its handler: `call-Payment-pay`.
    has_handler: bool,
}

impl<'a> StepWords<'a> {
    pub fn of(name: &'a str) -> StepWords<'a> {
        let (kind, target) = match name.split_once('-') {
            // Only the name of a handler has a second hyphen.
            Some((verb, target)) if target.matches('-').count() > usize::from(verb == "call") => ("label", name),
            Some(("publish", queue)) => ("publish-to", queue),
            Some((verb @ ("call" | "select" | "insert" | "update" | "delete"), target)) => (verb, target),
            None if matches!(name, "begin" | "commit" | "rollback" | "ack" | "mark") => (name, name),
            _ => ("label", name),
        };
        StepWords {
            name,
            kind,
            target,
            has_handler: kind == "call",
        }
    }

    /// As [`StepWords::of`], but knows a label that looks like the name of a statement: `insert-order` before `insert into orders`.
    pub(crate) fn in_program(program: &'a Program, service: &'a Service, step: u16) -> Option<StepWords<'a>> {
        let words = StepWords::of(service.steps.get(usize::from(step))?);
        let mut requests = service.requests().filter(|(index, ..)| *index == step).peekable();
        if let Some(long) = requests
            .peek()
            .and_then(|(.., request)| words.with_long_name(program, request))
        {
            return Some(long);
        }
        if words.target == words.name || requests.all(|(.., request)| words.describe(program, request)) {
            return Some(words);
        }
        let (name, kind) = (words.name, "label");
        Some(StepWords {
            name,
            kind,
            target: name,
            has_handler: false,
        })
    }

    /// The step of a fault line, which the program may lack.
    pub(crate) fn of_name(program: &'a Program, name: &'a StepName) -> StepWords<'a> {
        let id = program.step_id(name);
        let known = id.and_then(|id| StepWords::in_service(program, program.service_of(id.instance)?, id.step));
        known.unwrap_or(StepWords::of(&name.step))
    }

    /// As [`StepWords::in_program`] and [`StepWords::among`].
    pub(crate) fn in_service(program: &'a Program, service: &'a Service, step: u16) -> Option<StepWords<'a>> {
        Some(StepWords::in_program(program, service, step)?.among(service.steps.iter().map(|step| &**step)))
    }

    /// The words of a step whose queue or party has hyphens or dots in its own name.
    fn with_long_name(self, program: &'a Program, request: &Request) -> Option<StepWords<'a>> {
        let (kind, target): (_, &str) = match *request {
            Request::Publish {
                destination: Destination::Queue(queue),
                ..
            } => ("publish-to", &program.queues[usize::from(queue)].name),
            Request::Publish {
                destination: Destination::Topic(topic),
                ..
            } => ("publish-to", &program.topics[usize::from(topic)].name),
            Request::CallOutside { outside, .. } => ("call", &program.outsides[usize::from(outside)].record.name),
            Request::CallService { service, .. } => ("call", &program.services[usize::from(service)].name),
            _ => return None,
        };
        let written = self.name.split_once('-')?.1;
        let handler = written
            .strip_prefix(&target.replace('.', "-"))
            .filter(|_| target.contains(['-', '.']))?;
        let target = if handler.is_empty() { target } else { written };
        Some(StepWords {
            kind,
            target,
            has_handler: !handler.is_empty(),
            ..self
        })
    }

    /// True if the verb and the target are those of a request.
    fn describe(self, program: &Program, request: &Request) -> bool {
        let is_target = |relation| program.short_relation_name(relation) == self.target;
        match (self.kind, request) {
            ("publish-to", Request::Publish { destination, .. }) => match *destination {
                Destination::Queue(queue) => is_target(Relation::Queue(queue)),
                Destination::Topic(topic) => *program.topics[usize::from(topic)].name == *self.target,
            },
            ("call", Request::CallOutside { outside, .. }) => is_target(Relation::Outside(*outside)),
            ("call", Request::CallService { service, .. }) => {
                self.target.split_once('-').map(|(name, _)| name)
                    == Some(&*program.services[usize::from(*service)].name)
            }
            (
                verb,
                Request::Sql {
                    database, statement, ..
                },
            ) => {
                let tables = match (verb, statement.main()) {
                    ("select", Statement::Select(_)) => statement.tables_read(),
                    ("insert", Statement::Insert(insert)) => vec![insert.table],
                    ("update", Statement::Update(update)) => vec![update.table],
                    ("delete", Statement::Delete(delete)) => vec![delete.table],
                    _ => Vec::new(),
                };
                let database = *database;
                tables
                    .into_iter()
                    .any(|table| is_target(Relation::Table { database, table }))
            }
            _ => false,
        }
    }

    /// Leaves out the queue of a publish if the service has no other publish.
    pub fn among<'s>(self, steps: impl IntoIterator<Item = &'s str>) -> StepWords<'a> {
        let mut others = steps.into_iter().filter(|step| *step != self.name);
        match self.kind == "publish-to" && !others.any(|step| step.starts_with("publish")) {
            true => StepWords {
                kind: "publish",
                ..self
            },
            false => self,
        }
    }

    /// The form after a preposition, which in German brings the article: "beim Senden".
    pub fn noun(self, language: Language) -> String {
        texts::step_noun(language, self.kind, &self.target())
    }

    /// The form after a verb: "wiederholte das Senden".
    pub fn object(self, language: Language) -> String {
        texts::step_object(language, self.kind, &self.target())
    }

    /// The form in a box: "insert orders".
    pub(crate) fn label(self) -> String {
        match self.kind {
            "label" => self.name.to_owned(),
            _ => self.name.replacen('-', " ", 1),
        }
    }

    fn target(self) -> String {
        match self.target.rsplit_once('-') {
            Some((service, handler)) if self.has_handler => format!("{service}.{handler}"),
            _ => self.target.to_owned(),
        }
    }
}

/// "after the call to bank", for the [`StepWords::noun`] of a step.
pub fn beside_noun(side: Side, noun: &str, language: Language) -> String {
    match side {
        Side::Before => texts::before_noun(language, &noun),
        Side::During => texts::during_noun(language, &noun),
        Side::After => texts::after_noun(language, &noun),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_is_said_in_words_and_a_label_is_kept() {
        for (name, english, german) in [
            ("commit", "the commit", "den Commit"),
            ("call-bank", "the call to bank", "den Aufruf von bank"),
            (
                "call-Payment-pay",
                "the call to Payment.pay",
                "den Aufruf von Payment.pay",
            ),
            ("insert-paid", "the insert into paid", "das Schreiben in paid"),
            (
                "insert-new-order",
                "step “insert-new-order”",
                "den Schritt „insert-new-order“",
            ),
            ("ack-copy", "step “ack-copy”", "den Schritt „ack-copy“"),
            ("select", "step “select”", "den Schritt „select“"),
        ] {
            let words = Language::ALL.map(|language| StepWords::of(name).object(language));
            assert_eq!(words, [english, german]);
        }
    }

    #[test]
    fn a_publish_names_its_queue_only_beside_another_publish() {
        let noun = |steps: [&str; 2]| StepWords::of("publish-events").among(steps).noun(Language::De);
        assert_eq!(noun(["commit", "publish-events"]), "Senden");
        assert_eq!(noun(["publish-mails", "publish-events"]), "Senden an events");
    }
}
