//! A small copy of a text: the same program with fewer inputs and instances. Most faults need no more than two of each.
//!
//! Every line keeps its number, and a line that is left out stays as a comment. No count or verdict that a user sees may come from a copy.

use super::timers;
use crate::language::outline::{Block, Outline, Splice, WordKind, Words};
use crate::model::program::{Fault, Scenario};
use std::collections::BTreeMap;

/// The checks for harm need a second item and a second instance.
const SMALLEST: u16 = 2;
const SIZES: [u16; 2] = [SMALLEST, 2 * SMALLEST];

/// The way to shrink a text, and each edited version of it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SmallCopy {
    /// Instances of a service, and inputs of one kind.
    size: u16,
    /// One for each fault line: the fault that replaces it in the copy, or `None` if it stays.
    moved_faults: Vec<Option<Fault>>,
}

impl SmallCopy {
    pub fn with_two_of_each(scenario: &Scenario) -> SmallCopy {
        SmallCopy::new(scenario, SMALLEST, 0, SMALLEST.into())
    }

    /// For each size, from the smallest, the copies that differ in the places of their faults: the fifth order has none in a copy.
    pub fn by_size(scenario: &Scenario) -> Vec<Vec<SmallCopy>> {
        SIZES
            .iter()
            .map(|size| SmallCopy::all_of_size(scenario, *size))
            .collect()
    }

    fn all_of_size(scenario: &Scenario, size: u16) -> Vec<SmallCopy> {
        let mut copies = Vec::new();
        for visit_max in std::iter::once(u32::MAX).chain(1..=2 * u32::from(size)) {
            for shift in 0..size {
                let copy = SmallCopy::new(scenario, size, shift, visit_max);
                if !copies.contains(&copy) {
                    copies.push(copy);
                }
            }
        }
        copies
    }

    /// Each fault strikes the instance that is `shift` numbers further, at the latest at this visit of its step.
    fn new(scenario: &Scenario, size: u16, shift: u16, visit_max: u32) -> SmallCopy {
        let moved = scenario.faults.iter().map(|line| {
            let mut fault = line.fault.clone();
            let step = fault.step_mut()?;
            let service = scenario
                .program
                .services
                .iter()
                .find(|service| service.name == step.service)?;
            step.instance = step
                .instance
                .checked_sub(1)?
                .checked_add(shift)?
                .checked_rem(service.instances.min(size))?
                + 1;
            step.visit = step.visit.min(visit_max);
            (fault != line.fault).then_some(fault)
        });
        SmallCopy {
            size,
            moved_faults: moved.collect(),
        }
    }

    /// Returns the copy of a text. A small text is its own copy.
    pub fn of(&self, text: &str) -> String {
        let outline = Outline::new(text);
        let timers = timers(&outline);
        let mut splices = Vec::new();
        for service in outline.declared("service") {
            splices.extend(self.fewer_instances(service));
            // The rounds of a clean-up are no inputs.
            let is_clean_up = |trigger: &Block<'_>| {
                timers.iter().any(|timer| timer.line() == trigger.line) && !begins_by_adding(trigger)
            };
            let inputs = service
                .children
                .iter()
                .filter(|trigger| trigger.is("at") && !is_clean_up(trigger));
            splices.extend(self.fewer_inputs(&outline, inputs));
        }
        if splices.is_empty() {
            return text.to_owned();
        }

        for (line, moved) in outline.faults().zip(&self.moved_faults) {
            splices.extend(moved.iter().map(|fault| (line.words.span(), fault.to_string())));
        }
        outline.spliced(splices)
    }

    /// The count is `x3` or `x 3`.
    fn fewer_instances(&self, service: &Block<'_>) -> Option<Splice> {
        let mut words = service
            .words
            .iter()
            .skip(2)
            .take_while(|word| !word.is("on") && !word.is("from"));
        words.find_map(|word| {
            let digits = word.text.trim_start_matches(['x', 'X']);
            let end = word.span().end;
            (digits.parse::<u16>().ok()? > self.size).then(|| (end - digits.len()..end, self.size.to_string()))
        })
    }

    /// Inputs repeat as `times N`, as similar `at` blocks, and as similar statements of one block.
    fn fewer_inputs<'b>(&self, outline: &Outline<'_>, inputs: impl Iterator<Item = &'b Block<'b>>) -> Vec<Splice> {
        let (kept, mut surplus) = self.split_surplus(inputs);
        let mut splices = Vec::new();
        for input in kept {
            if let Some((word, times)) = super::timing::rounds(input)
                && times > i64::from(self.size)
            {
                splices.push((word.span(), self.size.to_string()));
            }
            let with_values = input
                .children
                .iter()
                .filter(|statement| statement.children.is_empty() && statement.words.has("("));
            surplus.extend(self.split_surplus(with_values).1);
        }

        let lines = surplus.into_iter().flat_map(|block| block.line..=block.last_line);
        splices.extend(
            lines
                .map(|line| outline.line_start(line))
                .map(|start| (start..start, "-- ".to_owned())),
        );
        splices
    }

    /// Returns the first blocks of each shape, and the others.
    fn split_surplus<'b>(
        &self,
        blocks: impl Iterator<Item = &'b Block<'b>>,
    ) -> (Vec<&'b Block<'b>>, Vec<&'b Block<'b>>) {
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        blocks.partition(|block| {
            let count = counts.entry(shape(block)).or_default();
            *count += 1;
            *count <= usize::from(self.size)
        })
    }
}

/// True if the first request of a block adds a row or a message, whatever the tables hold.
fn begins_by_adding(trigger: &Block<'_>) -> bool {
    let mut requests = trigger.children.iter().map(|statement| statement.words.request());
    let verbs = ["insert", "publish", "select", "update", "delete", "with"];
    let first = requests.find(|request| verbs.iter().any(|verb| request.begins(verb)));
    first.is_some_and(|request| (request.begins("insert") || request.begins("publish")) && !request.has("where"))
}

/// The words of a block without its numbers, times and ids. A text without a digit may be a kind of input, such as 'refund'.
fn shape(block: &Block<'_>) -> String {
    let words = block.descendants().into_iter().flat_map(|line| &line.words);
    let words = words.map(|word| match word.kind {
        WordKind::Name => word.text,
        _ if word.text.contains(|sign: char| sign.is_ascii_digit()) => "0",
        _ => word.text,
    });
    Vec::from_iter(words).join(" ")
}
