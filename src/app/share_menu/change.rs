//! The change of a design since it was opened, for the top of a comment.

use crate::app::core::carried::CarriedDiagram;
use crate::app::core::design_text::with_faults_of;
use crate::app::core::session::Session;
use crate::base::texts::{self, Language};
use crate::change::edits::switches::{self, Switch, SwitchKind};
use crate::export::share::{Answer, ChangeNote};
use crate::judge::load;
use crate::judge::verdict::{self, Finding};
use crate::language::outline::{has_same_code, without_comments};
use crate::model::program::{Promise, Scenario};
use crate::search::{CrashSweep, PointCount, StagedCheck};
use crate::search::{Doubt, reservation, with_trials};
use std::rc::Rc;

/// The design as it was opened, under the faults of the open text.
#[derive(Debug)]
pub struct OpenedDesign {
    text: String,
    scenario: Rc<Scenario>,
    pub(super) check: StagedCheck,
}

impl OpenedDesign {
    /// `None` if the design is unchanged. A design that came with its diagram is compared with that, also after a reload.
    pub fn of(session: &Session) -> Option<OpenedDesign> {
        let opened = session.opened.as_deref()?;
        let drawn = CarriedDiagram::of(opened).and_then(|diagram| diagram.program_unless(opened));
        let text = with_faults_of(&session.loaded.text, drawn.as_deref().unwrap_or(opened));
        if has_same_code(&text, &session.loaded.text) {
            return None;
        }
        let scenario = Rc::new(load::read(&text).ok()?);
        let check = session
            .checks
            .with_foreign_faults(&text, &scenario, &scenario.bare_faults());
        Some(OpenedDesign { text, scenario, check })
    }

    pub fn note(&self, answer: &Answer, assumptions: &[String], session: &Session) -> ChangeNote {
        let language = session.language;
        let sentences = session
            .revision
            .iter()
            .flat_map(|own| own.sentences(&self.text, &answer.text, language));
        let sentences: Vec<String> = sentences.collect();
        let check = self.check.whole();
        let sweeps = [check.sweep(), answer.sweep.as_ref()];
        let [before, now] = sweeps.map(|sweep| {
            let (holding, points) = sweep.map_or((0, 0), CrashSweep::holding);
            PointCount { holding, points }
        });
        let [old, new] = [&self.text, &answer.text].map(|text| without_comments(text));
        let mut note = ChangeNote::made((&old, before), (&new, now), &sentences, language);
        match sweeps {
            [Some(before), Some(now)] => note.list.extend([
                texts::share_as_opened(language, &result(before, &check.doubts(), &self.scenario, language)),
                texts::share_as_now(language, &result(now, answer.doubts(), &answer.scenario, language)),
            ]),
            _ => note.text = texts::share_changed_uncounted(language).to_owned(),
        }
        note.list.extend(self.switched(answer, language));
        let promises = self.scenario.promises.iter();
        note.list
            .extend(promises.filter_map(|promise| self.weakened(promise, &answer.scenario, language)));
        note.list.extend_from_slice(assumptions);
        note
    }

    /// "Outbox: off → on", for each switch that both designs have.
    fn switched(&self, answer: &Answer, language: Language) -> Vec<String> {
        let before = switches::switches(&self.text, &self.scenario);
        let said = |now: &Switch| {
            let before = before.iter().find(|own| own.key() == now.key())?.current();
            let choices = (before.label(language), now.current().label(language));
            // The label of the only switch of its kind names no party.
            let label = match (now.label(language), now.key().split_once(':')) {
                (label, Some((_, party))) if !label.ends_with(')') => format!("{label} ({party})"),
                (label, _) => label,
            };
            let switched = texts::share_switched(language, &choices.0, &choices.1, &label);
            // The difference shows a key only in the declaration of its party.
            let said = match now.kind() == SwitchKind::Key && now.current().note(language).is_some() {
                true => format!("{switched}. {}", texts::share_key_sent(language)),
                false => switched,
            };
            (before.name() != now.current().name()).then_some(said)
        };
        switches::switches(&answer.text, &answer.scenario)
            .iter()
            .filter_map(said)
            .collect()
    }

    /// Says that the new design has no promise as strong as this one about the same effects.
    fn weakened(&self, promise: &Promise, now: &Scenario, language: Language) -> Option<String> {
        let about =
            |promise: &Promise, scenario: &Scenario| Some(scenario.program.relation_name(*promise.relations().last()?));
        let (name, allowed) = (about(promise, &self.scenario)?, verdict::allowed_by(promise));
        let same = now
            .promises
            .iter()
            .filter(|own| about(own, now).as_ref() == Some(&name));
        let kinds: Vec<_> = same.map(verdict::allowed_by).collect();
        match kinds.first() {
            _ if kinds.contains(&None) || kinds.contains(&allowed) => None,
            Some(kind) => Some(texts::share_weakened(language, (*kind)?.name(), &name)),
            None => Some(texts::share_promise_removed(language, &name)),
        }
    }
}

/// "Lost. 6 of 10 crash points hold, 1 loses user 1001, …"
fn result(sweep: &CrashSweep, doubts: &[Doubt], scenario: &Scenario, language: Language) -> String {
    let (holding, points) = sweep.holding();
    let worst: Vec<&Finding> = sweep.points.iter().filter_map(|swept| swept.worst.as_deref()).collect();
    let mut parts = vec![texts::crash_points_hold(language, &holding, &points)];
    for promise in 0..scenario.promises.len() {
        let own: Vec<&Finding> = worst
            .iter()
            .copied()
            .filter(|finding| finding.promise == promise)
            .collect();
        parts.extend(verdict::broken_points(&own, &scenario.program, language));
    }
    parts.extend(reservation(doubts, language));
    format!(
        "{}. {}.",
        with_trials(sweep.verdict(), doubts).word(language),
        parts.join(", ")
    )
}
