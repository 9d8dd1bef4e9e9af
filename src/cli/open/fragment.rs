//! The part of the address behind `#`, for a preset, a link or a lesson.
//!
//! A link is read and written anew: it may have been damaged by a mail program.

use crate::base::texts::{self, Language};
use crate::catalog::scenarios;
use crate::cli::CliError;
use crate::cli::source::{ScenarioSource, name_of};
use crate::cli::terminal::print_note;
use crate::export::link::learning::{self, LearningLink, LessonLink, LessonSource};
use crate::export::link::{self, Link, LinkError, page_address};
use crate::language;
use crate::lessons::{self, Lesson, LessonError};
use std::path::Path;

pub fn of(source: &ScenarioSource) -> Result<String, CliError> {
    let (ScenarioSource::Link(received) | ScenarioSource::Named(received)) = source else {
        return Ok(String::new());
    };
    let invalid = |error: LinkError| CliError::Input(error.to_string());
    if let Some(id) = preset_of_page(received) {
        return Ok(id.to_owned());
    }
    match learning::read(received).transpose().map_err(invalid)? {
        Some(LearningLink::Overview) => Ok(learning::OVERVIEW.to_owned()),
        Some(LearningLink::Lesson(link)) => {
            if let LessonSource::BuiltIn(id) = &link.source
                && lessons::find(id).is_none()
            {
                let ids = Vec::from_iter(lessons::all().iter().map(|lesson| &*lesson.id)).join(", ");
                return Err(CliError::Input(format!(
                    "there is no lesson {id}; the built-in lessons are: {ids}"
                )));
            }
            link.encode().map_err(invalid)
        }
        Some(LearningLink::Prediction) => learning::prediction(&of_link(received)?).map_err(invalid),
        None if matches!(source, ScenarioSource::Link(_)) => of_link(received),
        None => source.read().map(|_| received.clone()),
    }
}

fn of_link(received: &str) -> Result<String, CliError> {
    // Reports a broken link and changed presets.
    ScenarioSource::Link(received.to_owned()).read()?;
    let written = link::read(received).and_then(|decoded| match decoded.content {
        Link::Scenario(shared) => link::encode(&shared),
        Link::Comparison(compared) => link::encode_comparison(&compared),
    });
    written.map_err(|error| CliError::Input(error.to_string()))
}

/// Returns the preset whose plain page has this address: `https://…/q/save-then-publish/`.
fn preset_of_page(address: &str) -> Option<&'static str> {
    let path = Some(address).filter(|own| own.contains("://") && !own.contains('#'))?;
    let path = path.split_once('?').map_or(path, |(path, _parameters)| path);
    let path = format!("{}/", path.trim_end_matches("index.html").trim_end_matches('/'));
    let has_page = |text: &str| {
        let titles = language::parse(text).map(|scenario| scenario.title).unwrap_or_default();
        Language::ALL.into_iter().any(|language| {
            texts::translation(&titles, language.code())
                .is_some_and(|title| path.ends_with(&page_address(title, language)))
        })
    };
    Some(scenarios::all().iter().find(|preset| has_page(preset.text))?.id)
}

pub fn of_lesson(path: &Path, text: &str) -> Result<String, CliError> {
    let name = name_of(path);
    let line = |error: &LessonError| format!("{name}:{}: {}", error.line, error.cause.text(Language::En));
    Lesson::parse(text).map_err(|errors| CliError::Input(Vec::from_iter(errors.iter().map(line)).join("\n")))?;
    let fragment = LessonLink::start(LessonSource::Text(text.into()))
        .encode()
        .map_err(|_| {
            CliError::Input(format!(
                "{name}: the lesson is too long for a link. Run `crashpoint open`, and drop the file on the page."
            ))
        })?;
    print_note("The page has the lesson as it is now. After a change, open the file again.");
    Ok(fragment)
}
