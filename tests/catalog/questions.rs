//! The short answers of the question pages fit the presets that they name.

use crate::support;
use crate::support::whole_sweep;
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios::{self, Preset};
use crashpoint::cli::site::{Question, ShortAnswer, questions};
use crashpoint::engine::simulation::{EVENTS_MAX, run};
use crashpoint::judge::verdict::{Verdict, assess};
use crashpoint::model::program::Program;
use std::collections::BTreeSet;
use std::rc::Rc;

fn preset(id: &str) -> &'static Preset {
    scenarios::find(id).unwrap_or_else(|| panic!("{id} is no preset"))
}

fn parts(short: ShortAnswer) -> [&'static str; 3] {
    [short.answer, short.story, short.advice]
}

/// Returns the words between backticks.
fn named(question: &Question, language: Language) -> BTreeSet<&'static str> {
    let parts = parts(question.short_answer(language)).into_iter();
    parts.flat_map(|part| part.split('`').skip(1).step_by(2)).collect()
}

/// Returns the names of services, databases, brokers, tables, queues and outside parties.
fn names(program: &Program) -> BTreeSet<&str> {
    let relations = program
        .relations()
        .map(|relation| program.short_relation_name(relation));
    relations
        .chain(program.services.iter().map(|service| &*service.name))
        .chain(program.databases.iter().map(|database| &*database.name))
        .chain(program.brokers.iter().map(|broker| &*broker.name))
        .collect()
}

/// Returns the verdict of the run as written or, if that holds, of the worst crash.
fn worst_verdict(id: &str) -> Verdict {
    let scenario = support::read(preset(id).text);
    let faults = support::faults(&scenario);
    let trace = run(&scenario.program, &faults, EVENTS_MAX);
    let written = assess(&scenario, &faults, &trace.last, trace.ended).verdict;
    if !written.is_healthy() {
        return written;
    }
    let sweep = whole_sweep(&Rc::new(scenario), &faults, EVENTS_MAX);
    sweep.worst_point().and_then(|worst| worst.verdict).unwrap_or(written)
}

#[test]
fn every_question_has_a_short_answer_in_english_and_german() {
    let questions = questions();
    assert!(questions.len() > 50, "{}", questions.len());
    for question in questions {
        let title = question.text(Language::En);
        assert_ne!(title, question.text(Language::De));
        let [english, german] = [Language::En, Language::De].map(|language| parts(question.short_answer(language)));
        for (english, german) in english.into_iter().zip(german) {
            assert_ne!(english, german, "{title}");
            for part in [english, german] {
                assert!(part.ends_with('.') && part.chars().count() <= 240, "{title}: {part}");
                assert_eq!(part.matches('`').count() % 2, 0, "{title}: {part}");
            }
        }
    }
}

#[test]
fn the_parties_that_an_answer_names_are_in_its_story() {
    for question in questions() {
        let title = question.text(Language::En);
        let story = support::read(preset(question.presets[0].id).text);
        let (known, english) = (names(&story.program), named(&question, Language::En));
        assert!(!english.is_empty(), "{title} does not say who is who");
        assert!(english.is_subset(&known), "{title}: {english:?} among {known:?}");
        assert_eq!(english, named(&question, Language::De), "{title}");
    }
}

#[test]
fn every_named_preset_has_the_verdict_that_the_answer_relies_on() {
    let named = questions()
        .into_iter()
        .flat_map(|question| question.presets.into_iter().chain(question.advised));
    let claims: BTreeSet<(&str, &str)> = named.map(|named| (named.id, named.verdict)).collect();
    let wrong = claims.into_iter().filter_map(|(id, claimed)| {
        let verdict = worst_verdict(id).name();
        (verdict != claimed).then(|| format!("{id} is {verdict}, not {claimed}"))
    });
    assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn a_story_that_breaks_leads_to_a_design() {
    for question in questions() {
        let breaks = question.presets[0].verdict != "healthy";
        assert_eq!(question.advised.is_some(), breaks, "{}", question.text(Language::En));
    }
}

#[test]
fn every_everyday_story_answers_a_question() {
    let questions = questions();
    let named = questions
        .iter()
        .flat_map(|question| question.presets.iter().chain(&question.advised));
    let named: BTreeSet<&str> = named.map(|named| named.id).collect();
    let stories = scenarios::all().iter().filter(|preset| preset.folder == "stories");
    let ids: BTreeSet<&str> = stories.map(|preset| preset.id).collect();
    let unnamed = Vec::from_iter(ids.difference(&named));
    assert!(ids.len() >= 20);
    assert!(
        unnamed.is_empty(),
        "{unnamed:?}: a preset in `stories` needs a question in src/catalog/questions.txt, with its id in the head line"
    );
}

#[test]
fn a_question_about_web_hooks_is_answered_with_a_web_hook() {
    let mut about_hooks = questions();
    about_hooks.retain(|question| question.text(Language::En).contains("web hook"));
    assert!(about_hooks.len() >= 3);
    for question in about_hooks {
        let story = preset(question.presets[0].id);
        assert!(story.text.contains("webhooks"), "{}", story.id);
    }
}
