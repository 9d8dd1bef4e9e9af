//! Reads the lines of a bet, a find or a repair.

use super::Scenarios;
use super::lines::{LessonLine, shown};
use super::setting::{add_setting, switch_key};
use crate::base::texts;
use crate::lessons::design::LessonDesign;
use crate::lessons::outcome::{LessonOutcome, finding_kind};
use crate::lessons::{Answer, Extreme, Find, LessonError, Repair, Target, Task, Wording};
use crate::model::program::FindingKind;
use crate::search::{FAULTS_MAX, FaultFilter};

const ANSWER_FORM: &str = "answer OUTCOME [run ID] [switch KEY CHOICE] en \"…\"";
const FIND_FORM: &str = "find crash|line OUTCOME`, `find number [smallest|largest] NUMBER OUTCOME";
const FAULTS_FORM: &str = "faults 1|2|3 KIND…`, `faults none";

/// Reads the line that names the task.
pub(super) fn read(line: &LessonLine<'_>) -> Result<Task, LessonError> {
    match line.keyword() {
        "find" => read_find(line).map(Task::Find),
        keyword if !line.plain(keyword)?.is_empty() => Err(line.expected(keyword)),
        "bet" => Ok(Task::Bet(Vec::new())),
        "repair" => Ok(Task::Repair(Repair::plain())),
        _ => Ok(Task::Watch),
    }
}

/// Reads a line below `bet` or `repair`.
pub(super) fn read_part(task: &mut Task, line: &LessonLine<'_>, scenarios: &Scenarios<'_>) -> Result<(), LessonError> {
    let misplaced =
        |owner: &str| Err(line.error(|language| texts::lesson_misplaced(language, &line.keyword(), &owner)));
    match (line.keyword(), task) {
        ("answer", Task::Bet(answers)) => {
            // The answer is added before it is read, so that an error in it does not affect its `detail`.
            answers.push(Answer {
                label: Wording::default(),
                detail: Wording::default(),
                line: line.number,
                outcome: LessonOutcome(Vec::new()),
                design: None,
            });
            answers
                .last_mut()
                .map_or(Ok(()), |answer| read_answer(answer, line, scenarios))
        }
        ("answer", _) => misplaced("bet"),
        ("detail", Task::Bet(answers)) => match answers.last_mut() {
            Some(answer) => line.read_text(&mut answer.detail),
            None => misplaced("answer"),
        },
        ("detail", _) => misplaced("answer"),
        (_, Task::Repair(repair)) if repair.exercise.is_none() => read_repair(repair, line),
        ("faults", _) if line.arguments().len() < 2 => Err(line.expected("faults none")),
        _ => misplaced("repair"),
    }
}

fn outcome(words: &[&str], line: &LessonLine<'_>, form: &str) -> Result<LessonOutcome, LessonError> {
    LessonOutcome::read(words).map_err(|unknown| match unknown.is_empty() {
        true => line.expected(form),
        false => line.unknown(&unknown, &LessonOutcome::forms()),
    })
}

fn read_answer(answer: &mut Answer, line: &LessonLine<'_>, scenarios: &Scenarios<'_>) -> Result<(), LessonError> {
    let words = line.arguments();
    let end = words.iter().position(|word| matches!(*word, "run" | "switch"));
    let (stated, mut rest) = words.split_at(end.unwrap_or(words.len()));
    if line.texts.is_empty() {
        return Err(line.expected(ANSWER_FORM));
    }
    answer.outcome = outcome(stated, line, ANSWER_FORM)?;
    while !rest.is_empty() {
        let design = answer.design.get_or_insert_with(|| LessonDesign {
            line: line.number,
            ..LessonDesign::default()
        });
        rest = match rest {
            ["run", id, later @ ..] if design.base.is_empty() => {
                design.base = scenarios.text(id, line)?;
                later
            }
            ["switch", key, choice, later @ ..] => {
                add_setting(design, key, choice, line)?;
                later
            }
            _ => return Err(line.expected(ANSWER_FORM)),
        };
    }
    line.add_texts(&mut answer.label)
}

fn read_find(line: &LessonLine<'_>) -> Result<Find, LessonError> {
    let number = |name: &str, extreme| Target::Number {
        name: shown(name),
        extreme,
    };
    let (target, words) = match line.plain(FIND_FORM)? {
        ["crash", words @ ..] => (Target::Crash, words),
        ["line", words @ ..] => (Target::Line, words),
        ["number", "smallest", name, words @ ..] => (number(name, Some(Extreme::Smallest)), words),
        ["number", "largest", name, words @ ..] => (number(name, Some(Extreme::Largest)), words),
        ["number", name, words @ ..] => (number(name, None), words),
        _ => return Err(line.expected(FIND_FORM)),
    };
    let outcome = outcome(words, line, FIND_FORM)?;
    if outcome.needs_sweep() && matches!(target, Target::Crash | Target::Line) {
        return Err(line.error(texts::lesson_one_run_only));
    }
    Ok(Find { target, outcome })
}

fn read_repair(repair: &mut Repair, line: &LessonLine<'_>) -> Result<(), LessonError> {
    match (line.keyword(), line.plain(line.keyword())?) {
        ("moves", []) => repair.moves = true,
        ("moves", _) => return Err(line.expected("moves")),
        ("switches", keys) => {
            let keys: Result<Vec<String>, _> = keys.iter().map(|key| switch_key(key, line)).collect();
            repair.switches.get_or_insert_default().extend(keys?);
        }
        ("allow", []) => return Err(line.expected("allow KIND…")),
        ("allow", words) => repair.allowed.extend(finding_kinds(words, line)?),
        (_, [count, kinds @ ..]) if !kinds.is_empty() => {
            let count = count.parse().ok().filter(|count| (1..=FAULTS_MAX).contains(count));
            repair.faults_max = count.ok_or_else(|| line.expected(FAULTS_FORM))?;
            let known = Vec::from_iter(FaultFilter::all().iter().map(FaultFilter::name));
            if let Some(unknown) = kinds.iter().find(|kind| FaultFilter::named(kind).is_none()) {
                return Err(line.unknown(unknown, &Vec::from_iter(known.iter().map(String::as_str))));
            }
            repair.kinds = known
                .into_iter()
                .filter(|name| kinds.contains(&name.as_str()))
                .collect();
        }
        _ => return Err(line.expected(FAULTS_FORM)),
    }
    Ok(())
}

/// Reads `duplicate out of order`, also with `and` between them.
fn finding_kinds(mut words: &[&str], line: &LessonLine<'_>) -> Result<Vec<FindingKind>, LessonError> {
    let mut kinds = Vec::new();
    while let [first, ..] = words {
        // The longest name has three words.
        let found = (1..=3).find_map(|length| Some((finding_kind(words.get(..length)?)?, length)));
        if found.is_none() && *first != "and" {
            return Err(line.unknown(first, &FindingKind::ALL.map(FindingKind::name)));
        }
        kinds.extend(found.map(|(kind, _)| kind));
        words = &words[found.map_or(1, |(_, length)| length)..];
    }
    Ok(kinds)
}
