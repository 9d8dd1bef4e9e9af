//! Reads one step. Its lines may have any order, but those of a task follow the line that names it.

use super::lines::{LessonLine, missing, require_english};
use super::setting::add_setting;
use super::{Scenarios, Section, task};
use crate::base::texts;
use crate::catalog::challenges;
use crate::language::FAULT_LINE_WORDS;
use crate::lessons::design::LessonDesign;
use crate::lessons::{Answer, LessonError, Repair, Step, Task, Wording};
use crate::model::program::Fault;

const ANSWERS_MIN: usize = 2;
const ANSWERS_MAX: usize = 4;

const STEP_WORDS: [&str; 19] = [
    "step", "run", "switch", "faults", "crash", "title", "text", "hint", "then", "bet", "answer", "detail", "find",
    "repair", "switches", "moves", "allow", "watch", "exercise",
];

pub(super) fn read(section: &Section<'_>, scenarios: &Scenarios<'_>) -> Result<Step, Vec<LessonError>> {
    let mut step = Step::default();
    let errors = section
        .lines
        .iter()
        .filter_map(|line| read_line(&mut step, line, scenarios).err());
    let mut errors: Vec<LessonError> = errors.collect();
    if section.is_broken || !errors.is_empty() {
        // Without a valid task line, all lines of the task would be reported as misplaced. Keep only the first error.
        errors.truncate(if step.task_line == 0 { 1 } else { errors.len() });
        return Err(errors);
    }
    complete(step).map_err(|error| vec![error])
}

fn read_line(step: &mut Step, line: &LessonLine<'_>, scenarios: &Scenarios<'_>) -> Result<(), LessonError> {
    match line.keyword() {
        "step" => (step.id, step.line) = (line.id()?, line.number),
        "title" => line.read_text(&mut step.title)?,
        "text" => line.read_text(&mut step.text)?,
        "hint" => line.read_text(&mut step.hint)?,
        "then" => line.read_text(&mut step.then)?,
        "run" | "exercise" if step.design.line != 0 => return Err(line.repeated("run")),
        "run" => (step.design.base, step.design.line) = (scenarios.text(line.argument()?, line)?, line.number),
        "switch" => match line.plain("switch KEY CHOICE")? {
            [key, choice] => add_setting(&mut step.design, key, choice, line)?,
            _ => return Err(line.expected("switch KEY CHOICE")),
        },
        "faults" if line.arguments() == ["none"] => {
            step.design.faults.get_or_insert_default();
        }
        "bet" | "find" | "repair" | "watch" | "exercise" if step.task_line != 0 => {
            return Err(line.error(texts::lesson_second_task));
        }
        "exercise" => read_exercise(step, line)?,
        "bet" | "find" | "repair" | "watch" => (step.task, step.task_line) = (task::read(line)?, line.number),
        "answer" | "detail" | "switches" | "moves" | "allow" | "faults" => {
            task::read_part(&mut step.task, line, scenarios)?
        }
        word if FAULT_LINE_WORDS.contains(&word) => {
            line.plain("crash after SERVICE.STEP.1")?;
            let fault = line.words.join(" ").parse::<Fault>();
            let fault = fault.map_err(|error| line.error(|language| error.text(language)))?;
            step.design.faults.get_or_insert_default().push(format!("{fault}\n"));
            step.design.fault_lines.push(line.number);
        }
        other => return Err(line.unknown(other, &STEP_WORDS)),
    }
    Ok(())
}

fn read_exercise(step: &mut Step, line: &LessonLine<'_>) -> Result<(), LessonError> {
    let id = line.argument()?;
    let known = Vec::from_iter(challenges::all().iter().map(|exercise| exercise.id));
    let exercise = challenges::find(id).ok_or_else(|| line.unknown(id, &known))?;
    (step.design.base, step.design.line) = (exercise.text.into(), line.number);
    (step.task, step.task_line) = (Task::Repair(Repair::of_exercise(exercise)), line.number);
    Ok(())
}

/// Checks that nothing is missing, and fills in what follows from other lines.
fn complete(mut step: Step) -> Result<Step, LessonError> {
    if let Some(exercise) = step.exercise() {
        for (wording, given) in [(&mut step.title, &exercise.title), (&mut step.text, &exercise.task)] {
            if wording.is_empty() {
                *wording = Wording::of(|language| given.text(language.code()));
            }
        }
    }
    if step.design.line == 0 {
        return Err(missing(step.line, "run ID"));
    }
    for (text, keyword) in [
        (&step.title, "title"),
        (&step.text, "text"),
        (&step.hint, "hint"),
        (&step.then, "then"),
    ] {
        require_english(text, keyword, step.line)?;
    }
    match &mut step.task {
        _ if step.task_line == 0 => return Err(LessonError::new(step.line, texts::lesson_no_task)),
        Task::Bet(answers) if !(ANSWERS_MIN..=ANSWERS_MAX).contains(&answers.len()) => {
            let cause = |language| texts::lesson_answer_count(language, &answers.len(), &ANSWERS_MIN, &ANSWERS_MAX);
            return Err(LessonError::new(step.task_line, cause));
        }
        Task::Bet(answers) => answers
            .iter_mut()
            .try_for_each(|answer| complete_answer(answer, &step.design))?,
        Task::Repair(repair) if repair.switches.is_none() && !repair.moves => {
            return Err(LessonError::new(step.task_line, texts::lesson_no_means));
        }
        Task::Repair(_) | Task::Find(_) | Task::Watch => {}
    }
    Ok(step)
}

/// Gives an answer's design the faults of the step; without a `run` of its own, also the step's text and switches.
fn complete_answer(answer: &mut Answer, of_step: &LessonDesign) -> Result<(), LessonError> {
    if let Some(design) = &mut answer.design {
        design.faults.clone_from(&of_step.faults);
        if design.base.is_empty() {
            design.base = of_step.base.clone();
            design.settings = [&of_step.settings[..], &design.settings].concat();
        }
    }
    require_english(&answer.label, "answer", answer.line)?;
    require_english(&answer.detail, "detail", answer.line)
}
