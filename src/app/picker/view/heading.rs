//! Title and description of the open scenario.
//!
//! A preset's description and its check on real servers belong to its text as released. After a change they are left out.

use crate::app::core::design_text::same_design;
use crate::app::core::presets::{self, PresetListing, PresetSummary, in_language};
use crate::app::core::scenario::bare;
use crate::app::core::session::Session;
use crate::app::core::values::Greeting;
use crate::base::texts;
use crate::catalog::questions;
use crate::catalog::{conformance, scenarios};
use crate::language::edit;

/// The difference between the open text and the preset with its id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresetChange {
    None,
    Faults,
    Program,
}

pub struct Heading {
    pub title: String,
    /// The design that was changed; empty if none was.
    pub origin: String,
    pub about: String,
    /// The preset whose title the description quotes, if it holds; else the cure that *Examples* gives.
    pub cure: Option<&'static str>,
    pub checked: String,
    pub change: PresetChange,
}

pub fn heading(session: &Session) -> Heading {
    let (scenario, language) = (&session.loaded.scenario, session.language);
    if session.cover.hides_design() {
        return Heading {
            title: texts::covered_scenario(language).to_owned(),
            origin: String::new(),
            about: String::new(),
            cure: None,
            checked: String::new(),
            change: PresetChange::None,
        };
    }
    let text = |texts: &[_]| in_language(texts, language).map_or_else(String::new, |text| text.to_string());
    let head = session.has_never_run().then(|| PresetSummary::of_head(&session.text));
    let title = session.loaded.title(language);
    let id = presets::origin(&session.loaded.text);
    let listing = session.presets.iter().find(|listing| listing.preset.id == id);
    let change = listing.map_or(PresetChange::None, |listing| change(session, listing));
    let mut about = text(&scenario.about);
    if listing.is_some_and(|listing| change != PresetChange::None && about == text(&listing.summary().about)) {
        about.clear();
    }
    let origin = title.origin.unwrap_or_default();
    let unrun = head.map(|head| text(&head.title)).filter(|title| !title.is_empty());
    let title = unrun.unwrap_or(title.name);
    let is_released = change == PresetChange::None && !presets::is_edited(&session.text, &scenario.id);
    Heading {
        title,
        origin,

        cure: (change == PresetChange::None)
            .then(|| quoted_cure(&about).or_else(|| cure_of_example(id, session)))
            .flatten(),
        about,
        checked: if is_released { checked(session) } else { String::new() },
        change,
    }
}

/// The front page has its own invitation, and a design that holds needs no cure.
fn cure_of_example(id: &str, session: &Session) -> Option<&'static str> {
    let has_failing_point = || {
        let number = scenarios::design_numbers().remove(id);
        number.is_some_and(|number| number.holding < number.points)
    };
    let fails = || !session.loaded.run.verdict().is_healthy() || scenarios::fails_trial(id) || has_failing_point();
    if id.is_empty() || session.greeting != Greeting::None || !fails() {
        return None;
    }
    let mut examples = questions::examples(session.language).into_iter();
    let example = examples.find(|example| example.broken == id || example.evidence.contains(&id));
    example.map(|example| example.cure)
}

/// Searches the texts: to parse all presets would take too long for each drawing.
fn quoted_cure(about: &str) -> Option<&'static str> {
    let (_, title) = about
        .strip_suffix('.')?
        .strip_suffix(['”', '“'])?
        .rsplit_once(['“', '„'])?;
    let quoted = format!(" \"{title}\"\n");
    let mut presets = scenarios::all().iter();
    let id = presets.find(|preset| preset.text.contains(&quoted))?.id;
    let number = scenarios::design_numbers().remove(id)?;
    (number.holding == number.points).then_some(id)
}

fn change(session: &Session, listing: &PresetListing) -> PresetChange {
    let released = listing.preset.text;
    if *session.text == *released {
        PresetChange::None
    } else if !same_design(&session.text, released) {
        PresetChange::Program
    } else if session.loaded.bare_faults() == bare(&edit::fault_lines(released)) {
        PresetChange::None
    } else {
        PresetChange::Faults
    }
}

/// The result of the check against real systems.
fn checked(session: &Session) -> String {
    let language = session.language;
    let results = conformance::checked(&session.loaded.scenario.id).map(|result| {
        let systems = match result.systems.rsplit_once(", ") {
            Some((systems, last)) => texts::list_and(language, &systems, &last),
            None => result.systems.to_owned(),
        };
        texts::checked(language, &result.agreeing, &result.cells, &systems)
    });
    results.collect::<Vec<_>>().join(" ")
}
