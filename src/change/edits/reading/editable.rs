//! A valid text as the edits see it: its outline and its compiled scenario.

use super::words::{encloses, inlined};
use crate::base::limits::REPAIR_EVENTS;
use crate::engine::simulation::{Trace, World, end_of, run};
use crate::language::outline::{Block, Body, Outline, Splice, Word, Words};
use crate::language::parse_if_valid;
use crate::model::program::design::{BlockFacts, Design, StepFacts};
use crate::model::program::part::Part;
use crate::model::program::value_flow::Assignments;
use crate::model::program::{QueueSchema, Relation, Scenario};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::ops::Deref;

pub struct Editable<'t> {
    outline: Outline<'t>,
    pub scenario: &'t Scenario,
    /// The end of the run without faults.
    end: OnceCell<World>,
    /// The events of that run, which few edits need.
    trace: OnceCell<Trace>,
    assignments: OnceCell<Assignments>,
    pub design: Design<'t>,
    /// For each line its steps, as indices into the design's blocks and their steps. Log rows are left out: they decide no edit.
    steps: BTreeMap<u32, Vec<(usize, usize)>>,
    /// For each line that runs a handler of its service, the line of that handler.
    calls: BTreeMap<u32, u32>,
}

impl<'t> Deref for Editable<'t> {
    type Target = Outline<'t>;

    fn deref(&self) -> &Outline<'t> {
        &self.outline
    }
}

impl<'t> Editable<'t> {
    pub fn new(text: &'t str, scenario: &'t Scenario) -> Editable<'t> {
        let (outline, design) = (Outline::without_qualifiers(text), Design::of(scenario));
        Editable {
            steps: steps_by_line(&design.blocks),
            calls: calls_by_line(&outline),
            outline,
            scenario,
            end: OnceCell::new(),
            trace: OnceCell::new(),
            assignments: OnceCell::new(),
            design,
        }
    }

    /// Makes a further edit in a changed version of this text. `None` if that does not compile.
    pub(crate) fn then<T>(&self, text: &str, edit: impl FnOnce(&Editable<'_>) -> Option<T>) -> Option<T> {
        if text == self.text {
            return edit(self);
        }
        edit(&Editable::new(text, &parse_if_valid(text)?))
    }

    /// The blocks from a declaration down to this line.
    pub(crate) fn path_to(&self, line: u32) -> Vec<&Block<'t>> {
        let (mut path, mut level) = (Vec::new(), &self.blocks);
        while let Some(block) = level[..level.partition_point(|block| block.line <= line)].last() {
            path.push(block);
            level = &block.children;
        }
        path
    }

    /// The statement that stands in this line.
    pub(crate) fn block_at(&self, line: u32) -> Option<&Block<'t>> {
        self.path_to(line).pop()
    }

    /// The handler of its own service that a line runs.
    pub(crate) fn method_of(&self, line: &Block<'_>) -> Option<&Block<'t>> {
        self.block_at(*self.calls.get(&line.line)?)
    }

    /// The lines of its own service that run a handler.
    pub(crate) fn calls_of(&self, method: &Block<'_>) -> Vec<&Block<'t>> {
        let calls = self.calls.iter().filter(|(_, called)| **called == method.line);
        calls.filter_map(|(line, _)| self.block_at(*line)).collect()
    }

    /// True for a handler that no `call` names.
    pub(crate) fn is_method(&self, trigger: &Block<'_>) -> bool {
        trigger.is("handle") && self.passes().all(|facts| facts.line() != trigger.line)
    }

    /// The trigger whose pass runs a line. For a method it is that of its first caller.
    pub(crate) fn trigger_of(&self, line: &Block<'_>) -> Option<&Block<'t>> {
        let trigger = *self.path_to(line.line).get(1)?;
        if self.is_method(trigger) {
            return self.trigger_of(self.calls_of(trigger).first()?);
        }
        Some(trigger)
    }

    /// The facts about the trigger whose pass runs a line.
    pub(crate) fn facts_of(&self, line: &Block<'_>) -> Option<&BlockFacts<'t>> {
        let trigger = self.trigger_of(line)?;
        self.passes().find(|facts| facts.line() == trigger.line)
    }

    /// The steps that stand in a line, in each trigger that runs it.
    pub(crate) fn steps_at(&self, line: &Block<'_>) -> impl Iterator<Item = &StepFacts<'t>> {
        let places = self.steps.get(&line.line).into_iter().flatten();
        places.map(|(block, step)| &self.design.blocks[*block].steps[*step])
    }

    pub(crate) fn is_database(&self, index: u16, database: &Block<'_>) -> bool {
        self.declared("database")
            .nth(usize::from(index))
            .is_some_and(|declared| declared.line == database.line)
    }

    /// One text for each of these changes.
    pub fn texts(&self, changes: impl IntoIterator<Item = Vec<Splice>>) -> Vec<String> {
        changes.into_iter().map(|splices| self.spliced(splices)).collect()
    }

    /// One text for each of these splices.
    pub fn each(&self, splices: impl IntoIterator<Item = Splice>) -> Vec<String> {
        self.texts(splices.into_iter().map(|splice| vec![splice]))
    }

    /// All triggers and statements of all services, also those on the line of their trigger.
    pub fn service_blocks(&self) -> impl Iterator<Item = &Block<'t>> {
        self.declared("service").flat_map(Block::descendants)
    }

    /// The triggers, methods and settings of all services.
    pub(crate) fn service_members(&self) -> impl Iterator<Item = &Block<'t>> {
        self.declared("service").flat_map(|service| &service.children)
    }

    /// Each `queue` line with the rules that it has, those of its product included. The rules of a queue of web hooks are those of
    /// their sender, so it is left out.
    pub fn queues(&self) -> impl Iterator<Item = (&Block<'t>, &QueueSchema)> {
        let program = &self.scenario.program;
        self.declared("broker").flat_map(move |broker| {
            let queues = broker
                .children
                .iter()
                .filter(|block| block.is("queue") || block.is("topic"));
            queues.filter_map(move |block| {
                let is_it = |(_, queue): &(u16, &QueueSchema)| {
                    *queue.name == *block.name() && *program.brokers[usize::from(queue.broker)].name == *broker.name()
                };
                let (number, queue) = (0..).zip(&program.queues).find(is_it)?;
                program.sender_of_hooks(number).is_none().then_some((block, queue))
            })
        })
    }

    /// The line that declares a part.
    pub(crate) fn declaration(&self, part: Part) -> Option<&Block<'_>> {
        let program = &self.scenario.program;
        let name = part.name(program);
        let party = Part::of_party(part.party(program));
        let owner = self
            .declared(party.kind())
            .find(|block| block.name() == party.name(program))?;
        match part {
            Part::Table { database, table } => Some(self.table(Relation::Table { database, table })?.declaration),
            Part::Queue(_) => owner.children.iter().find(|block| block.name() == name),
            _ => Some(owner),
        }
    }

    /// The end of the run without faults.
    pub fn end(&self) -> &World {
        self.end
            .get_or_init(|| end_of(&self.scenario.program, &[], REPAIR_EVENTS).0)
    }

    /// The run without faults.
    pub(crate) fn trace(&self) -> &Trace {
        self.trace
            .get_or_init(|| run(&self.scenario.program, &[], REPAIR_EVENTS))
    }

    pub(crate) fn assignments(&self) -> &Assignments {
        self.assignments.get_or_init(|| Assignments::of(&self.scenario.program))
    }

    /// Returns the name, with a number appended if a declaration or table already uses it.
    pub fn unused(&self, name: &str) -> String {
        let tables = self.tables().map(|table| &*table.schema.name);
        let used: Vec<&str> = self.blocks.iter().map(Block::name).chain(tables).collect();
        free(name, |name| used.iter().any(|used| used.eq_ignore_ascii_case(name)))
    }
}

fn steps_by_line(facts: &[BlockFacts<'_>]) -> BTreeMap<u32, Vec<(usize, usize)>> {
    let mut found: BTreeMap<u32, Vec<(usize, usize)>> = BTreeMap::new();
    for (number, block) in facts.iter().enumerate() {
        for (index, step) in block.steps.iter().enumerate().filter(|(_, step)| !step.is_log) {
            found.entry(step.line).or_default().push((number, index));
        }
    }
    found
}

fn calls_by_line(outline: &Outline<'_>) -> BTreeMap<u32, u32> {
    let mut found = BTreeMap::new();
    for service in outline.declared("service") {
        for line in service.children.iter().flat_map(Block::descendants) {
            // A handler cannot run itself, so such a line means a function of that name.
            if let Some((method, _)) = inlined(service, line)
                && !leads_to(service, &found, method, line)
            {
                found.insert(line.line, method.line);
            }
        }
    }
    found
}

fn leads_to(service: &Block<'_>, calls: &BTreeMap<u32, u32>, method: &Block<'_>, line: &Block<'_>) -> bool {
    let mut called = calls
        .range(method.line..=method.last_line)
        .filter_map(|(_, head)| service.children.iter().find(|other| other.line == *head));
    encloses(method, line) || called.any(|next| leads_to(service, calls, next, line))
}

/// The words behind `begin`, `commit` and `rollback`: a service with several databases must name one.
pub fn on_database(body: &Body<'_>, database: &Block<'_>) -> String {
    match body.database() {
        Some(_) => String::new(),
        None => format!(" on {}", database.name()),
    }
}

/// The word before the first parenthesis: the table of `insert into shop.orders (…)`.
pub fn name_before_columns<'w>(words: &[Word<'w>]) -> Option<&'w str> {
    Some(words[..words.locate("(")?.start].last()?.text)
}

/// The name, or the name with the first number that is not taken.
pub fn free(name: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let numbered = (2..).map(|number| format!("{name}{number}"));
    let mut names = std::iter::once(name.to_owned()).chain(numbered);
    names.find(|name| !is_taken(name)).unwrap_or_default()
}
