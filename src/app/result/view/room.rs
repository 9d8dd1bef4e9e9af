//! The longest texts that the result card can get from moving the crash. It leaves room for them, so that it keeps its height.

use crate::analysis::verdict::Verdict;
use crate::app::core::scenario::JudgedRun;
use crate::app::core::session::Session;
use crate::app::result::State;
use crate::app::result::design::DesignOutcome;
use crate::app::run_view::sentences::split_first;
use crate::export::columns::label;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CardRoom {
    pub word: String,
    pub sentence: String,
    /// The first sentence of a cause.
    pub cause: String,
}

/// A covered design gets no room, since the texts would tell the answer.
pub fn room(state: &State, session: &Session) -> CardRoom {
    let (scenario, language) = (&session.loaded.scenario, session.language);
    let mut room = CardRoom::default();
    let DesignOutcome::Swept(result) = state.design.current(session) else {
        return room;
    };
    let keep_longer = |kept: &mut String, text: &str| {
        if label::width(text) > label::width(kept) {
            *kept = text.replace('`', "");
        }
    };
    let is_told = |run: &&JudgedRun| matches!(run.verdict(), Verdict::Healthy | Verdict::Broken(_));
    let runs = result.samples.iter().filter(|_| !session.cover.hides_design());
    for run in runs.filter(is_told) {
        keep_longer(&mut room.word, run.verdict().word(language));
        keep_longer(&mut room.sentence, &run.assessment.sentence(scenario, &[], language));
        let cause = run.why(scenario).map(|why| why.conclusion(&scenario.program, language));
        keep_longer(&mut room.cause, split_first(&cause.unwrap_or_default()).0);
    }
    room
}
