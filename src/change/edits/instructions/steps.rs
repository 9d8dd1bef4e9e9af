//! The steps of a handler in words: "begin a transaction; insert the event's id into `inbox`; update `orders`; commit; acknowledge".
//!
//! A statement that the team already has is only named. A new or changed one is given with its SQL or its fields.

use super::relays::StandardRelay;
use crate::base::texts::{self, Language};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::outboxes;
use crate::change::edits::reading::requests::target;
use crate::change::edits::reading::words::{
    action, exits, id_generator, leaves_pass, mentions, split_handler, variable, whole_action,
};
use crate::language::outline::{Block, Outline, Word, Words};
use crate::model::program::design::{StepFacts, WriteKind};
use crate::model::program::{Request, TriggerKind};

pub(super) struct StepWriter<'w, 'd> {
    editable: &'d Editable<'d>,
    relays: &'w [StandardRelay<'d>],
    /// The statements that the handler had before.
    known: Vec<String>,
    language: Language,
    /// A branch was left out in which a known id only ends the pass. One sentence tells it for all handlers.
    pub skips_known_ids: bool,
}

/// Neighbouring rows for one outbox share a phrase.
enum Phrase {
    Rows { outbox: String, targets: Vec<String> },
    Text(String),
}

impl<'w, 'd> StepWriter<'w, 'd> {
    pub fn new(
        editable: &'d Editable<'d>,
        relays: &'w [StandardRelay<'d>],
        known: Vec<String>,
        language: Language,
    ) -> Self {
        StepWriter {
            editable,
            relays,
            known,
            language,
            skips_known_ids: false,
        }
    }

    /// The steps of a trigger, a method or a branch.
    pub fn handler(&mut self, owner: &'d Block<'d>) -> String {
        let mut phrases = Vec::new();
        if owner.children.is_empty() {
            phrases.extend(self.statement(owner, inline_statement(self.editable, owner)));
        }
        for line in &owner.children {
            match (self.line(line), phrases.last_mut()) {
                (
                    Some(Phrase::Rows { outbox, targets }),
                    Some(Phrase::Rows {
                        outbox: last,
                        targets: earlier,
                    }),
                ) if outbox == *last => {
                    earlier.extend(targets);
                }
                (phrase, _) => phrases.extend(phrase),
            }
        }
        let text = |phrase| match phrase {
            Phrase::Text(text) => text,
            Phrase::Rows { outbox, targets } => {
                texts::review_step_rows(self.language, &targets.len(), &outbox, &targets.join("`, `"))
            }
        };
        Vec::from_iter(phrases.into_iter().map(text)).join("; ")
    }

    fn line(&mut self, line: &'d Block<'d>) -> Option<Phrase> {
        let is_block = ["if", "else", "on", "for", "repeat", "try", "keep every"]
            .iter()
            .any(|head| line.words.begins(head));
        if !is_block {
            return self.statement(line, line.words.request());
        }
        let follows_inbox = self.follows_inbox(line);
        if follows_inbox && self.only_ends_pass(line) {
            self.skips_known_ids = true;
            return None;
        }

        let head = &line.words[..line.words.len() - inline_statement(self.editable, line).len()];
        let has_work = self.editable.block_runs(line, StepFacts::has_effect);
        let (verb, detail) = match head {
            [_, ..]
                if line.is("if") && follows_inbox && has_work != line.descendants().into_iter().any(leaves_pass) =>
            {
                (if has_work { "if-new" } else { "if-known" }.to_owned(), &[][..])
            }
            [first, second, rest @ ..] if first.is("else") && second.is("if") => ("else-if".to_owned(), rest),
            [first, class] if first.is("on") && (class.is("duplicate") || class.is("refused") || class.is("error")) => {
                (format!("on-{}", class.text.to_lowercase()), &[][..])
            }
            [first, ..] if first.is("for") => ("for".to_owned(), head.behind("in")?),
            [first, ..] if first.is("keep") => ("meanwhile".to_owned(), &[][..]),
            [first, rest @ ..] => (first.text.to_lowercase(), rest),
            [] => return None,
        };
        let steps = Some(self.handler(line)).filter(|steps| !steps.is_empty());
        let steps = steps.unwrap_or_else(|| self.words("go-on", ""));
        Some(Phrase::Text(format!(
            "{} ({steps})",
            self.words(&verb, &self.code(detail))
        )))
    }

    fn statement(&self, line: &'d Block<'d>, words: &[Word<'_>]) -> Option<Phrase> {
        let editable = self.editable;
        let is_new = !self.known.contains(&editable.code(&line.words)) && !self.known.contains(&editable.code(words));
        if editable.method_of(line).is_some() {
            return Some(Phrase::Text(self.words("run", &self.code(words))));
        }
        // The selects within an expression are steps before that of the statement itself.
        let Some(step) = editable
            .steps_at(line)
            .last()
            .filter(|_| !words.is_empty() && !leaves_loop_or_pass(words))
        else {
            let verb = words.first()?.text.to_lowercase();
            return match &*verb {
                _ if leaves_loop_or_pass(words) || verb == "keep" => Some(Phrase::Text(self.words(&verb, ""))),
                "append" => Some(Phrase::Text(texts::review_step_append(
                    self.language,
                    &self.code(words.behind("to")?),
                    &self.code(&words[1..words.locate("to")?.start]),
                ))),
                // The steps of a design lack the rows that only note an error.
                "insert" => Some(Phrase::Text(self.words("run", &self.code(words)))),
                _ => is_new.then(|| Phrase::Text(self.words("compute", &self.code(&line.words)))),
            };
        };
        if let Some(rows) = self.rows(line, is_new) {
            return Some(rows);
        }

        let text = match step.request {
            Request::Sql { .. } if !step.is_border() => self.sql(line, step, is_new)?,
            Request::Sql { .. } | Request::Transaction { .. } => {
                let place = if step.is_border_of_broker() { "-broker" } else { "" };
                self.words(&format!("{}{place}", words[0].text.to_lowercase()), "")
            }
            Request::Publish { .. } | Request::CallOutside { .. } | Request::CallService { .. } => {
                let verb = match step.request {
                    Request::Publish { asynchronous: true, .. } => "publish-async",
                    Request::Publish { .. } => "publish",
                    _ => "call",
                };
                let request = self.words(verb, target(editable, line));
                match words
                    .inside()
                    .filter(|fields| is_new && !fields.is_empty() && !self.sends_row(line))
                {
                    Some(fields) => texts::review_step_with(self.language, &self.code(fields), &request),
                    None => request,
                }
            }
            Request::Nack { dead: true, .. } => self.words("nack-dead", ""),
            _ => self.words(&words[0].text.to_lowercase(), ""),
        };
        Some(Phrase::Text(text))
    }

    /// `None` for another line than an insert into an outbox. A new one into a typed outbox is given as SQL, since no fold has that.
    fn rows(&self, line: &'d Block<'d>, is_new: bool) -> Option<Phrase> {
        let has_line = |inserts: &[&Block<'_>]| inserts.iter().any(|insert| insert.line == line.line);
        let outbox = outboxes(self.editable)
            .into_iter()
            .find(|outbox| has_line(&outbox.inserts))?;
        let targets = Vec::from_iter(
            outbox
                .sends_of(line)?
                .into_iter()
                .map(|send| target(self.editable, send).to_owned()),
        );
        if is_new && !self.relays.iter().any(|relay| has_line(relay.inserts())) {
            let rows = texts::review_step_rows(
                self.language,
                &targets.len(),
                &outbox.table.name(),
                &targets.join("`, `"),
            );
            return Some(Phrase::Text(format!("{rows} (`{}`)", self.code(action(line)))));
        }
        Some(Phrase::Rows {
            outbox: outbox.table.name(),
            targets,
        })
    }

    fn sql(&self, line: &'d Block<'d>, step: &StepFacts<'d>, is_new: bool) -> Option<String> {
        let (editable, language) = (self.editable, self.language);
        let Some(table) = editable.table_at(line) else {
            return Some(self.words("run", &self.code(&line.words)));
        };
        let name = table.name();
        if let Some(id) = stored_id(editable, step) {
            return Some(texts::review_step_inbox(language, &id, &name));
        }
        let is_mark = self.relays.iter().any(|relay| relay.is_mark(editable, line));
        let verb = match () {
            () if is_mark => "mark",
            () if is_new && variable(line).is_some() => return Some(self.words("run", &self.code(&line.words[..]))),
            () if is_new => return Some(self.words("run", &self.code(whole_action(line)))),
            () if !step.tables_with(WriteKind::Insert).is_empty() => "insert",
            () if !step.tables_with(WriteKind::Update).is_empty() => "update",
            () if step.writes() => "delete",
            () if step.has_lock_clause() => "lock",
            () => "read",
        };
        Some(self.words(verb, &name))
    }

    fn sends_row(&self, line: &Block<'_>) -> bool {
        self.relays
            .iter()
            .any(|relay| relay.sends().iter().any(|send| send.line == line.line))
    }

    /// True for the `on duplicate` of an entry in an inbox, and for an `if` that asks whether its id was there.
    fn follows_inbox(&self, branch: &Block<'_>) -> bool {
        let editable = self.editable;
        let uses_inbox = |line: &&Block<'_>| {
            let mut tables = editable
                .steps_at(line)
                .flat_map(|step| step.inbox.into_iter().chain(step.selected_tables()));
            tables.any(|table| editable.design.is_inbox(table))
        };
        let earlier = Vec::from_iter(
            editable
                .pass_of(branch)
                .into_iter()
                .take_while(|line| line.line != branch.line),
        );
        if branch.words.begins("on duplicate") {
            return earlier.last().is_some_and(uses_inbox);
        }
        let mut results = earlier.into_iter().filter(uses_inbox).filter_map(variable);
        branch.is("if") && results.any(|result| mentions(&branch.words, result))
    }

    /// True for a branch that does nothing but close the transaction, acknowledge if there is a message, and end the pass.
    fn only_ends_pass(&self, branch: &Block<'_>) -> bool {
        let editable = self.editable;
        let receives = editable.is_run_by(branch, |pass| pass.receives());
        exits(branch.children.last().unwrap_or(branch))
            && !editable.block_runs(branch, |step| {
                !step.acknowledges() && (!step.is_border() || step.commits())
            })
            && receives == editable.block_runs(branch, StepFacts::acknowledges)
    }

    fn words(&self, verb: &str, name: &str) -> String {
        texts::review_step(self.language, &name, verb).to_string()
    }

    fn code(&self, words: &[Word<'_>]) -> String {
        deployed_code(self.editable, words)
    }
}

/// Code for a team. Where the simulator numbers its new ids, a real system makes uuids.
pub(super) fn deployed_code(outline: &Outline<'_>, words: &[Word<'_>]) -> String {
    let code = outline.code(words);
    match id_generator(words).filter(|call| call.begins("fresh")) {
        Some(call) => code.replace(&outline.code(call), "gen_random_uuid()"),
        None => code,
    }
}

/// The statement that shares the line of its trigger or branch. Empty if that has a block.
pub(super) fn inline_statement<'b>(editable: &Editable<'_>, owner: &'b Block<'b>) -> &'b [Word<'b>] {
    match editable.method_of(owner) {
        Some(method) => {
            let call = owner.words.iter().rposition(|word| word.text == method.name());
            &owner.words[call.unwrap_or(owner.words.len())..]
        }
        None if owner.is("on") => split_handler(owner).map_or(&[], |(_, statement)| statement),
        None => whole_action(owner),
    }
}

fn leaves_loop_or_pass(words: &[Word<'_>]) -> bool {
    ["done", "return", "fail", "exit", "break", "continue"]
        .iter()
        .any(|verb| words.begins(verb))
}

/// The fields by which an entry in an inbox knows its message. `None` for any other step.
pub(super) fn stored_id(editable: &Editable<'_>, step: &StepFacts<'_>) -> Option<String> {
    let pass = editable.facts_of(editable.block_at(step.line)?)?;
    let entry = pass
        .steps
        .iter()
        .find(|other| other.line == step.line && other.is_inbox_entry())?;
    let names: Option<Vec<&str>> = entry
        .stored_ids()
        .into_iter()
        .map(|id| Some(&**pass.name_of(id)?))
        .collect();
    Some(names?.join("`, `")).filter(|names| !names.is_empty())
}

/// "at 1 s", or "at 1 s, 3 times".
pub(super) fn times_of(editable: &Editable<'_>, input: &Block<'_>, language: Language) -> Option<String> {
    let TriggerKind::At { at, times, .. } = editable.facts_of(input)?.kind else {
        return None;
    };
    Some(texts::review_input_at(language, &texts::duration(*at, language), times))
}
