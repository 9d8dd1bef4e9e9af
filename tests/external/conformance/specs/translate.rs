//! Makes a history of each permutation of a spec.

use super::parse::{Spec, SpecSession};
use super::statements::{Keys, statements};
use crate::database::{CheckOrder, Compiled, History, Pace, Session, Step};

/// Most interleavings of a spec that names no permutations.
const INTERLEAVINGS_MAX: usize = 2_000;

/// The histories of all permutations; an error names what the engine cannot play.
pub fn permutations(name: &str, spec: &Spec) -> Vec<Result<History, String>> {
    let permutations = match spec.permutations.is_empty() {
        true => interleavings(&spec.sessions),
        false => spec.permutations.clone(),
    };
    let mut histories = Vec::new();
    for (number, steps) in permutations.iter().enumerate() {
        let history = history(format!("{name} {}: {}", number + 1, steps.join(" ")), spec, steps);
        // Interleavings have the same statements, so the first problem is that of all.
        let is_hopeless = spec.permutations.is_empty() && history.is_err();
        histories.push(history);
        if is_hopeless {
            break;
        }
    }
    histories
}

fn history(name: String, spec: &Spec, steps: &[String]) -> Result<History, String> {
    let number = |position: usize| Session::try_from(position + 1).map_err(|_| "too many sessions".to_string());
    let mut history = History {
        name,
        pace: Pace::Fast,
        setup: Vec::new(),
        steps: Vec::new(),
    };
    let mut keys = Keys::default();
    let first = number(0)?;
    for statement in spec.setup.iter().flat_map(|sql| statements(sql, &mut keys)) {
        let creates = ["create ", "insert into "]
            .iter()
            .any(|word| statement.to_lowercase().starts_with(word));
        match creates && history.steps.is_empty() {
            true => history.setup.push(statement),
            false => history.steps.push(Step::sql(first, statement)),
        }
    }
    for (position, session) in spec.sessions.iter().enumerate() {
        let setup = statements(&session.setup, &mut keys).into_iter();
        let session = number(position)?;
        history
            .steps
            .extend(setup.map(|statement| Step::sql(session, statement)));
    }
    // Positions of the statements that belong to the same step as the one before.
    let mut continued = Vec::new();
    for step in steps {
        let find = |session: &SpecSession| session.steps.iter().find(|(name, _)| name == step).cloned();
        let mut sessions = spec.sessions.iter().enumerate();
        let found = sessions.find_map(|(position, session)| Some((position, find(session)?)));
        let (position, (_, sql)) = found.ok_or(format!("no step '{step}'"))?;
        for (index, statement) in statements(&sql, &mut keys).into_iter().enumerate() {
            if index > 0 {
                continued.push(history.steps.len());
            }
            history.steps.push(Step::sql(number(position)?, statement));
        }
    }
    if let Some(problem) = keys.problem {
        return Err(problem);
    }
    Compiled::new(&history).map_err(|problem| problem.chars().take(200).collect::<String>())?;
    postpone(&mut history, continued)?;
    Ok(history)
}

/// Moves the rest of a step whose statement waits behind the step that ends the wait.
fn postpone(history: &mut History, continued: Vec<usize>) -> Result<(), String> {
    for position in continued.into_iter().rev() {
        let transcripts = Compiled::new(history)?.play(history, CheckOrder::OfWaits);
        let Some(transcript) = transcripts.first() else {
            continue;
        };
        if !transcript.records.get(position).is_some_and(|record| record.skipped) {
            continue;
        }
        let step = history.steps.remove(position);
        let mut later = transcript.records.iter().enumerate().skip(position);
        let answered = later.find(|(_, record)| record.answers.contains_key(&step.session));
        let end = answered.map_or(history.steps.len(), |(record, _)| record);
        history.steps.insert(end.min(history.steps.len()), step);
    }
    Ok(())
}

/// All orders of the steps that keep the order within each session.
fn interleavings(sessions: &[SpecSession]) -> Vec<Vec<String>> {
    let mut all: Vec<(Vec<String>, Vec<usize>)> = vec![(Vec::new(), vec![0; sessions.len()])];
    let steps = sessions.iter().map(|session| session.steps.len()).sum();
    for _ in 0..steps {
        let mut longer = Vec::new();
        for (steps, done) in &all {
            for (number, session) in sessions.iter().enumerate() {
                let next = done.get(number).and_then(|done| session.steps.get(*done));
                let Some((name, _)) = next else { continue };
                let (mut steps, mut done) = (steps.clone(), done.clone());
                steps.push(name.clone());
                if let Some(done) = done.get_mut(number) {
                    *done += 1;
                }
                longer.push((steps, done));
            }
        }
        longer.truncate(INTERLEAVINGS_MAX);
        all = longer;
    }
    all.into_iter().map(|(steps, _)| steps).collect()
}
