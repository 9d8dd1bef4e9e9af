//! The sentences of a cause, and those of them that the card always shows.

use crate::app::core::scenario::JudgedRun;
use crate::base::sentences::sentences;
use crate::base::texts::{self, Language};
use crate::judge::describe;
use crate::model::program::{FaultKind, Scenario};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CauseSentence {
    pub text: String,
    /// It gives way only to the headline, in a small window.
    pub is_main: bool,
    /// It is the last to give way.
    pub names_crash: bool,
}

/// The sentences of a note or a doubt. The first is the main one.
pub fn of_note(note: &str) -> Vec<CauseSentence> {
    let numbered = sentences(note).into_iter().enumerate();
    numbered
        .map(|(index, text)| CauseSentence {
            text: text.to_owned(),
            is_main: index == 0,
            names_crash: false,
        })
        .collect()
}

/// The main sentences are the one that names the crash, and the one that says what did the harm or what saved the run.
pub fn of_run(run: &JudgedRun, scenario: &Scenario, language: Language) -> Vec<CauseSentence> {
    let Some(why) = run.why(scenario) else {
        return Vec::new();
    };
    let mut all = of_note(&why.conclusion(&scenario.program, language));
    if let [first, .., last] = &mut all[..]
        && run.verdict().is_healthy()
    {
        (first.is_main, last.is_main) = (false, true);
    }

    match all
        .iter_mut()
        .find(|sentence| sentence.text.contains(texts::verb_crashed(language)))
    {
        Some(sentence) => (sentence.is_main, sentence.names_crash) = (true, true),
        None => all.extend(crash_sentence(run, scenario, language).map(|text| CauseSentence {
            text,
            is_main: true,
            names_crash: true,
        })),
    }
    all
}

/// Names the first crash of a run in few words.
pub fn crash_sentence(run: &JudgedRun, scenario: &Scenario, language: Language) -> Option<String> {
    let mut faults = run.trace.faults().iter().zip(&run.trace.struck);
    let (crash, _) = faults.find(|(fault, struck)| fault.kind() == FaultKind::Crash && struck.is_some())?;
    Some(format!("{}.", describe::fault(crash, &scenario.program, language)))
}
