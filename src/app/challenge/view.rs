//! The open challenge: its task, the verdict on the design, the possible changes; and the challenges in the picker.

use super::claim::ClaimAnswer;
use super::edits::{ChangeState, standing};
use super::question::TaskDifference;
use super::state::{Attempt, CLAIMED, Grade, State};
use super::trial::Trial;
use super::units::units;
use crate::app::core::presets::{PickerGroup, PresetEntry, SearchTexts};
use crate::app::core::session::Session;
use crate::app::core::values::Opening;
use crate::app::run_view::ViewContext;
use crate::challenges::{self, TaskPart};
use crate::describe;
use crate::program::Fault;
use crate::program::FaultKind;
use crate::texts::{self, Language};
use crate::value::Name;
use crate::verdict;
use crate::verdict::Verdict;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChallengeView {
    pub id: &'static str,
    /// The preset that it is made of: leaving the challenge opens it.
    pub from: Name,
    pub title: &'static str,
    pub task: &'static str,
    /// "must survive any single crash".
    pub terms: String,
    pub stage: ChallengeStage,
    /// "Survives 7 of 8 crash points."
    pub status: String,
    /// "Still breaks: Relay crashes after mark. Lost: …"; may be empty.
    pub detail: String,
    /// There are faults to show on the timeline.
    pub can_show: bool,
    /// The task was changed and can be brought back.
    pub can_restore: bool,
    /// The text is not the one at the start.
    pub can_restart: bool,
    /// "2 changes", and the rule by which they are counted.
    pub count: String,
    pub count_rule: &'static str,
    /// "your best: 1 change"; empty as long as it is not solved.
    pub best: String,
    pub choices: Vec<ChangeOption>,
    pub statements: Vec<StatementOption>,
    /// The line of the chosen statement, and whether it can go up or down.
    pub chosen: Option<u32>,
    pub up: bool,
    pub down: bool,
    /// Parties whose help can be claimed to be needed.
    pub parties: Vec<Name>,
    /// The answer to the last claim; may be empty.
    pub claim: String,
    pub claim_right: bool,
}

/// For class names and shapes; the status says it in words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChallengeStage {
    Pending,
    Broken,
    Solved,
    /// The text cannot be judged as it is.
    Refused,
}

impl ChallengeStage {
    pub fn slug(self) -> &'static str {
        match self {
            ChallengeStage::Pending => "pending",
            ChallengeStage::Broken => "broken",
            ChallengeStage::Solved => "solved",
            ChallengeStage::Refused => "refused",
        }
    }

    pub fn symbol(self) -> char {
        match self {
            ChallengeStage::Pending => '·',
            ChallengeStage::Broken => '✗',
            ChallengeStage::Solved => '✓',
            ChallengeStage::Refused => '!',
        }
    }
}

/// A change of the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeOption {
    pub index: usize,
    pub id: &'static str,
    pub label: String,
    pub made: bool,
    /// Why it cannot be made; empty: it can.
    pub blocked: String,
}

/// A statement that can be chosen to be moved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatementOption {
    pub line: u32,
    /// "24: publish events (id = row.id …".
    pub label: String,
}

/// Characters of a statement that a list shows.
const LABEL_MAX: usize = 60;

pub fn view(state: &State, context: &ViewContext<'_>) -> Option<ChallengeView> {
    let attempt = state.attempt.as_ref()?;
    let language = context.language;
    let challenge = attempt.challenge;
    let (stage, status, detail) = standing_of(context, attempt);
    let units = units(&context.session.text);
    let chosen = attempt
        .line
        .and_then(|line| units.iter().find(|unit| unit.line == line));
    Some(ChallengeView {
        id: challenge.id,
        from: challenge.from.into(),
        title: challenge.title.text(language.code()),
        task: challenge.task.text(language.code()),
        terms: terms(challenge, language),
        stage,
        status,
        detail,
        can_show: matches!(&attempt.grade, Grade::Tried(trial) if trial.broken.as_ref().is_some_and(|broken| !broken.faults.is_empty())),
        can_restore: matches!(attempt.grade, Grade::Altered(_)),
        can_restart: *context.session.text != *challenge.text,
        count: texts::changes(language, &attempt.changes),
        count_rule: texts::changes_rule(language),
        best: state
            .bests
            .get(challenge.id)
            .map_or_else(String::new, |best| self::best(*best, language)),
        choices: choices(context, attempt),
        chosen: chosen.map(|unit| unit.line),
        up: chosen.is_some_and(|unit| unit.up),
        down: chosen.is_some_and(|unit| unit.down),
        statements: units
            .iter()
            .map(|unit| StatementOption {
                line: unit.line,
                label: format!("{}: {}", unit.line, shortened(&unit.text)),
            })
            .collect(),
        parties: parties(context),
        claim: claim(attempt, language),
        claim_right: attempt.helper.is_some(),
    })
}

/// The present result, for the live region.
pub fn announcement(state: &State, context: &ViewContext<'_>) -> String {
    let Some(attempt) = &state.attempt else {
        return String::new();
    };
    let claim = claim(attempt, context.language);
    if !claim.is_empty() {
        return claim;
    }
    let (_, status, detail) = standing_of(context, attempt);
    format!("{status} {detail}")
}

fn terms(challenge: &challenges::Challenge, language: Language) -> String {
    let all = FaultKind::ALL.into_iter();
    let kinds: Vec<&str> = all
        .filter(|kind| challenge.kinds.contains(&kind.name()))
        .map(|kind| describe::fault_kind(kind, language))
        .collect();
    texts::exercise_terms(
        language,
        &challenge.faults_max,
        fault_word(challenge),
        &kinds.join(", "),
    )
}

fn best(best: u32, language: Language) -> String {
    match best {
        // Zero changes never repair a broken design.
        CLAIMED => texts::solved_with_help(language).to_owned(),
        _ => texts::your_best(language, &best),
    }
}

/// Selects the texts about crashes or about other faults.
fn fault_word(challenge: &challenges::Challenge) -> &'static str {
    match challenge.kinds == [FaultKind::Crash.name()] {
        true => "crash",
        false => "fault",
    }
}

/// The stage, its status, and the faults that break the design.
fn standing_of(context: &ViewContext<'_>, attempt: &Attempt) -> (ChallengeStage, String, String) {
    let language = context.language;
    let refused = |status: String| (ChallengeStage::Refused, status, String::new());
    let trial = match &attempt.grade {
        Grade::Unreadable => return refused(texts::exercise_unreadable(language).to_owned()),
        Grade::Altered(difference) => return refused(altered(difference, language)),
        Grade::Causes { asked, found } => return refused(texts::task_work_missing(language, found, asked)),
        Grade::Tried(trial) => trial,
    };
    let (fault, holding, points) = (fault_word(attempt.challenge), &trial.harmless, &trial.places);
    match &trial.broken {
        _ if !trial.is_done() => (
            ChallengeStage::Pending,
            texts::exercise_trying(language, fault, holding, points, &trial.runs),
            String::new(),
        ),
        Some(broken) => (
            ChallengeStage::Broken,
            texts::exercise_breaks(language, &broken.faults.len(), fault, holding, points),
            broken_by(context, trial),
        ),
        None if trial.cut => (
            ChallengeStage::Refused,
            texts::too_many_combinations(language, &trial.runs),
            String::new(),
        ),
        None => (
            ChallengeStage::Solved,
            texts::exercise_solved(language, &attempt.changes),
            match attempt.challenge.faults_max {
                1 => texts::exercise_survives(language, fault, points),
                most => texts::exercise_survives_combinations(language, &most, fault, &trial.runs),
            },
        ),
    }
}

/// The program changes the task.
fn altered(difference: &TaskDifference, language: Language) -> String {
    let rule = match difference.part {
        TaskPart::Until => texts::task_until(language),
        TaskPart::Rows => texts::task_rows(language),
        TaskPart::Outside => texts::task_outside(language),
        TaskPart::Work => texts::task_work(language),
        TaskPart::Promises => texts::task_promises(language),
    };
    let original = &difference.asked;
    let correction = match &difference.line {
        Some(line) if original.is_empty() => texts::task_line_added(language, line),
        Some(line) => texts::task_line_changed(language, line, original),
        None => texts::task_line_removed(language, original),
    };
    format!("{rule} {correction}")
}

/// "Still breaks: Relay crashes after mark. Lost. Order 1003 …".
fn broken_by(context: &ViewContext<'_>, trial: &Trial) -> String {
    let Some(broken) = &trial.broken else {
        return String::new();
    };
    let language = context.language;
    let faults: Vec<String> = broken
        .faults
        .iter()
        .map(|fault: &Fault| context.describe_fault(fault))
        .collect();
    let finding = match &broken.finding {
        None => texts::run_does_not_end(language).to_owned(),
        Some(finding) => format!(
            "{} {}: {}",
            Verdict::Broken(finding.kind).symbol(),
            describe::finding_kind(finding.kind, language),
            verdict::sentence(finding, trial.scenario(), language)
        ),
    };
    match faults.is_empty() {
        true => finding,
        false => format!(
            "{} {finding}",
            texts::exercise_still_breaks(language, &faults.join("; "))
        ),
    }
}

/// The reader's own changes, and after a right claim those of the other side.
fn choices(context: &ViewContext<'_>, attempt: &Attempt) -> Vec<ChangeOption> {
    let changes = attempt.challenge.changes.iter().enumerate();
    let offered = changes.filter(|(_, change)| change.help.is_none_or(|help| attempt.helper == Some(help)));
    offered
        .map(|(index, change)| {
            let standing = standing(&context.session.text, change);
            let title = change.title.text(context.language.code());
            ChangeOption {
                index,
                id: change.id,
                label: match change.help {
                    None => title.to_owned(),
                    Some(party) => texts::change_of_party(context.language, &title, &party),
                },
                made: standing == ChangeState::In,
                blocked: match standing {
                    ChangeState::Blocked(line) => texts::change_blocked(context.language, &line.trim()),
                    ChangeState::In | ChangeState::Out => String::new(),
                },
            }
        })
        .collect()
}

fn parties(context: &ViewContext<'_>) -> Vec<Name> {
    let brokers = context.program.brokers.iter().map(|broker| broker.name.clone());
    let outsides = context
        .program
        .outsides
        .iter()
        .map(|outside| outside.record.name.clone());
    brokers.chain(outsides).collect()
}

fn claim(attempt: &Attempt, language: Language) -> String {
    let Some(claim) = &attempt.claim else {
        return String::new();
    };
    match claim.answer {
        None => texts::claim_trying(language, &claim.all, &claim.tried),
        Some(ClaimAnswer::ThereIsAWay) => texts::claim_wrong(language).to_owned(),
        Some(ClaimAnswer::NotTheirs) => texts::claim_wrong_party(language, &claim.party),
        Some(ClaimAnswer::Right) => texts::claim_right(language, &claim.party),
        Some(ClaimAnswer::TooLong) => texts::too_many_combinations(language, &claim.tried),
    }
}

fn shortened(text: &str) -> String {
    if text.chars().count() <= LABEL_MAX {
        return text.to_owned();
    }
    text.chars().take(LABEL_MAX).chain(['…']).collect()
}

/// All challenges as a group of the picker.
pub fn picker(state: &State, session: &Session) -> PickerGroup {
    let entry = |challenge: &challenges::Challenge| {
        let (title, task) = (
            challenge.title.text(session.language.code()),
            challenge.task.text(session.language.code()),
        );
        let best = state
            .bests
            .get(challenge.id)
            .map(|best| format!("✓ {}", self::best(*best, session.language)));
        let verdict = best.unwrap_or_else(|| terms(challenge, session.language));
        PresetEntry {
            id: challenge.id.into(),
            opening: Opening::Preset(challenge.id.into()),
            title: title.to_owned(),
            // The task is shown when it is open.
            about: String::new(),
            kind: String::new(),
            facets: Default::default(),
            search: SearchTexts {
                names: [challenge.id, title, texts::exercises(session.language)].join(" "),
                facts: String::new(),
                about: task.to_owned(),
            },
            verdict,
            expected: None,
            number: String::new(),
            is_story: false,
            open: *session.loaded.scenario.id == *challenge.id,
        }
    };
    PickerGroup {
        title: texts::exercises(session.language).to_owned(),
        is_search_only: false,
        presets: challenges::all().iter().map(entry).collect(),
    }
}
