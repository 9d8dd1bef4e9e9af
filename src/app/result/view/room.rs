//! The longest texts that the result card can get from moving the crash. It leaves room for them, so that it keeps its height.

use super::cause;
use super::promises::has_effects_line;
use crate::app::core::scenario::JudgedRun;
use crate::app::core::session::Session;
use crate::app::result::ResultState;
use crate::app::result::design::{DesignOutcome, is_broken};
use crate::app::run_view::design_count;
use crate::base::texts;
use crate::export::text_width;
use crate::judge::journey::ChainLink;
use crate::judge::verdict::Verdict;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CardRoom {
    pub word: String,
    pub sentence: String,
    /// The main sentences of a cause.
    pub cause: String,
    /// Headline and sentence about the crash, which share a paragraph in a small window.
    pub brief: (String, String),
    /// The chain, or the count in words.
    pub numbers: String,
    /// "But 1 of 5 crash points fails."
    pub warning: String,
    /// The design is checked after the card is drawn, so the card reserves lines in place of these texts.
    pub is_late: bool,
    /// The card has a line of effects, and so needs no room for a chain.
    pub has_effects: bool,
}

/// Returns the links that the card shows: of a long chain its ends, and those that are wrong.
pub fn shown_links(chain: &[ChainLink]) -> Vec<&ChainLink> {
    const LETTERS_MAX: usize = 48;
    let is_short = chain.iter().map(|link| link.text.chars().count()).sum::<usize>() <= LETTERS_MAX;
    // "1 carried out" needs the calls before it.
    let is_effect = |link: &ChainLink| chain.last().is_some_and(|last| last.relation == link.relation);
    let is_shown = |(index, link): &(usize, &ChainLink)| is_short || link.is_wrong || *index == 0 || is_effect(link);
    chain
        .iter()
        .enumerate()
        .filter(is_shown)
        .map(|(_, link)| link)
        .collect()
}

/// Returns the count of the first promise. The card shows it if the run has no chain.
pub fn first_count(numbers: &str) -> &str {
    numbers.trim_end_matches('.').split(';').next().unwrap_or_default()
}

/// A covered design gets no room, since the texts would tell the answer.
pub fn room(state: &ResultState, session: &Session) -> CardRoom {
    let (scenario, language) = (&session.loaded.scenario, session.language);
    let mut room = CardRoom {
        has_effects: has_effects_line(scenario),
        ..CardRoom::default()
    };
    if state.design.is_late && !session.cover.hides_design() {
        // The chain can become that of any promise.
        let lines = session.loaded.run.assessment.promise_lines(scenario, language);
        for line in lines.iter().filter(|line| !line.effects.is_empty()) {
            keep_longer(&mut room.numbers, &line.text);
        }
        return CardRoom { is_late: true, ..room };
    }

    let DesignOutcome::Swept(shown) = state.design.current(session) else {
        return room;
    };
    let is_told = |run: &&JudgedRun| matches!(run.verdict(), Verdict::Healthy | Verdict::Broken(_));
    let runs = shown
        .samples
        .iter()
        .map(|run| &**run)
        .filter(|_| !session.cover.hides_design());
    for run in runs.filter(is_told) {
        keep_longer(&mut room.word, run.verdict().word(language));
        let headline = run.assessment.sentence(scenario, &[], language).replace('`', "");
        keep_longer(&mut room.sentence, &headline);

        let mut cause = cause::of_run(run, scenario, language);
        cause.retain(|sentence| sentence.is_main);
        let texts: Vec<&str> = cause.iter().map(|sentence| sentence.text.as_str()).collect();
        keep_longer(&mut room.cause, &texts.join(" "));
        let brief = (
            headline,
            cause::crash_sentence(run, scenario, language).unwrap_or_default(),
        );
        room.brief = std::cmp::max_by_key(room.brief, brief, brief_width);

        let chain = run.journeys(scenario).chain(&run.trace, &run.assessment, language);
        let links: Vec<&str> = shown_links(&chain).iter().map(|link| link.text.as_str()).collect();
        match links.is_empty() {
            true => keep_longer(
                &mut room.numbers,
                first_count(&run.assessment.numbers(scenario, language)),
            ),
            false => keep_longer(&mut room.numbers, &links.join(" → ")),
        }
    }
    let (result, doubts) = (&shown.result, state.design.doubts(session));
    if let Some(doubt) = doubts.first() {
        let mut answers = Vec::new();
        if !doubt.differences.is_empty() {
            answers.extend([texts::allow_difference(language), texts::forbid_difference(language)]);
        }
        if doubt.text.is_some() {
            answers.push(texts::fix_it(language));
        }
        let cause = format!("{} {}", doubt.sentence(language), answers.join(" · "));
        keep_longer(&mut room.cause, cause.trim_end());
        room.warning = design_count::warning_of_trials(&doubts, language);
    }
    let failing = result
        .outcomes
        .points
        .iter()
        .filter(|verdict| is_broken(**verdict))
        .count();
    if (1..result.outcomes.points.len()).contains(&failing) && !session.cover.hides_design() {
        room.warning = design_count::warning(result, language);
    }
    room
}

fn keep_longer(kept: &mut String, text: &str) {
    if text_width::plain(text) > text_width::plain(kept) {
        *kept = text.replace('`', "");
    }
}

fn brief_width((headline, crash): &(String, String)) -> i32 {
    text_width::bold(headline) + text_width::plain(crash)
}
