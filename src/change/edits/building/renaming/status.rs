//! Gives a status another name, in all tables that have it.

use super::words::{is_label, with_words};
use super::{NameProblem, Renaming};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::statuses::{known_statuses, quoted, set_by};
use crate::model::program::Scenario;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;
use std::rc::Rc;

/// Characters of a status at most.
const LENGTH_MAX: usize = 40;

/// The statuses that the menu of a part names: all of a table, and those that the input of a service or the readers of a queue set.
pub(crate) fn statuses_of(text: &str, scenario: &Scenario, part: Part, input: usize) -> Vec<String> {
    let (editable, program) = (Editable::new(text, scenario), &scenario.program);
    let places = program
        .relations()
        .filter_map(|table| Some((table, program.status_column(table)?.0)));
    let places = Vec::from_iter(places);
    let of_table = places.iter().filter(|(table, _)| Some(*table) == part.relation());
    let mut statuses = Vec::from_iter(of_table.flat_map(|place| known_statuses(&editable, *place)));

    let inputs = match part {
        Part::Service(service) => Vec::from_iter(ServiceInput::all(program, service).into_iter().nth(input)),
        Part::Queue(queue) => {
            let all = (0..program.services.len() as u16).flat_map(|service| ServiceInput::all(program, service));
            all.filter(|input| input.queue(program) == Some(queue)).collect()
        }
        _ => Vec::new(),
    };
    let blocks = editable
        .passes()
        .filter(|facts| inputs.iter().any(|input| input.blocks.contains(&facts.block)));
    for step in blocks.flat_map(|facts| &facts.steps) {
        for status in places.iter().flat_map(|place| set_by(step, *place)) {
            statuses.extend(Some(status).filter(|status| !statuses.contains(status)));
        }
    }
    statuses.into_iter().map(ToString::to_string).collect()
}

/// Returns the text with the new name. The run stays the same apart from it.
pub(crate) fn renamed_status(text: &str, scenario: &Rc<Scenario>, old: &str, new: &str) -> Result<String, NameProblem> {
    let is_plain = |letter: char| letter.is_alphanumeric() || " _-".contains(letter);
    if !new.starts_with(char::is_alphabetic) || !new.chars().all(is_plain) || new.chars().count() > LENGTH_MAX {
        return Err(NameProblem::Spelling);
    }
    let program = &scenario.program;
    let mut tables = program
        .relations()
        .map(|table| statuses_of(text, scenario, Part::of_relation(table), 0));
    if tables.any(|statuses| {
        [old, new]
            .iter()
            .all(|name| statuses.iter().any(|status| status == name))
    }) {
        return Err(NameProblem::Taken);
    }

    let changed = with_words(text, &|line, word| {
        (word.text == quoted(old) && !is_label(line, word)).then(|| quoted(new))
    });
    let mut renaming = Renaming::of(text, scenario);
    match renaming.accept(changed) {
        true => Ok(renaming.text),
        false => Err(NameProblem::OtherMeaning),
    }
}
