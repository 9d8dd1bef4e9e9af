//! Gives a part or a topic another name. What is named after it follows, where the run stays the same.

mod followers;
mod status;
mod words;

use super::named::Named;
use super::spelling::is_well_spelled;
use super::uses::with_name;
use crate::base::limits::UNDISTURBED_EVENTS;
use crate::change::edits::read;
use crate::engine::simulation::end_of;
use crate::judge::verdict::judge;
use crate::model::program::part::Part;
use crate::model::program::{FindingKind, Program, Scenario};
use std::rc::Rc;

pub(crate) use status::{renamed_status, statuses_of};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NameProblem {
    Taken,
    /// It has a character that a name of this kind cannot have, or is too long.
    Spelling,
    /// The language or this program gives it another meaning.
    OtherMeaning,
}

/// Returns the text with this name, and its program. The run stays the same apart from names.
pub(crate) fn renamed(
    text: &str,
    scenario: &Rc<Scenario>,
    named: Named,
    name: &str,
) -> Result<(String, Program), NameProblem> {
    let mut renaming = Renaming::of(text, scenario);
    renaming.rename(named, name)?;
    for follower in followers::of(&scenario.program, named, name) {
        // A follower that can take none of its names keeps the present one.
        let mut names = follower.names.iter();
        names.find(|name| renaming.rename(follower.named, name).is_ok());
    }
    if let Some(text) = words::following(&renaming.text, &renaming.scenario, named, named.name(&scenario.program)) {
        renaming.accept(text);
    }
    Ok((renaming.text, Program::clone(&renaming.scenario.program)))
}

/// A text between the steps of a renaming.
struct Renaming {
    text: String,
    scenario: Rc<Scenario>,
    /// That of the text before the first step.
    outcome: Outcome,
}

impl Renaming {
    fn of(text: &str, scenario: &Rc<Scenario>) -> Renaming {
        Renaming {
            text: text.to_owned(),
            scenario: Rc::clone(scenario),
            outcome: outcome(scenario),
        }
    }

    fn rename(&mut self, named: Named, name: &str) -> Result<(), NameProblem> {
        if !is_well_spelled(named, name) {
            return Err(NameProblem::Spelling);
        }
        if is_taken(&self.scenario.program, named, name) {
            return Err(NameProblem::Taken);
        }
        let text = with_name(&self.text, &self.scenario, named, name);
        match text.is_some_and(|text| self.accept(text)) {
            true => Ok(()),
            false => Err(NameProblem::OtherMeaning),
        }
    }

    /// Takes a text if it compiles and has the same outcome. Returns true if it does.
    fn accept(&mut self, text: String) -> bool {
        let Some(scenario) = read(&text).filter(|scenario| outcome(scenario) == self.outcome) else {
            return false;
        };
        (self.text, self.scenario) = (text, scenario);
        true
    }
}

fn is_taken(program: &Program, named: Named, name: &str) -> bool {
    let owner = named.owner(program);
    if owner == named {
        return program
            .party(name)
            .is_some_and(|party| Named::Part(Part::of_party(party)) != named);
    }
    let mut others = Named::all(program).filter(|other| ![named, owner].contains(other));
    others.any(|other| match other {
        Named::Topic(_) => named.is_in_broker() && other.name(program) == name,
        _ if other.owner(program) != owner => false,
        Named::Part(Part::Table { .. }) => other.name(program).eq_ignore_ascii_case(name),
        Named::Part(_) => other.name(program) == name,
    })
}

/// The length and the findings of the run with the text's faults.
type Outcome = (u32, Vec<(usize, FindingKind)>);

fn outcome(scenario: &Scenario) -> Outcome {
    let (end, _) = end_of(&scenario.program, &scenario.bare_faults(), UNDISTURBED_EVENTS);
    let findings = judge(scenario, &end).into_iter();
    (
        end.event_count(),
        findings.map(|finding| (finding.promise, finding.kind)).collect(),
    )
}
