//! Looks for a serial order that explains a history.
//!
//! The committed transactions are executed one after the other on the engine, in every order. One order must give the
//! same answers and the same final rows.

use super::history::{Action, History, Session};
use super::transcript::{Answer, Transcript};
use super::{engine, final_commits};
use std::collections::BTreeMap;

/// SQL of a statement, and its answer.
type AnsweredStatement = (String, Answer);

/// Most orders to try. The histories here have far fewer.
const ORDERS_MAX: usize = 200_000;

/// Returns an error text if no serial order gives this transcript.
pub fn anomaly(history: &History, transcript: &Transcript) -> Result<Option<String>, String> {
    let transactions = committed(history, transcript);
    let mut remaining: Vec<usize> = (0..transactions.len()).collect();
    let mut tried = 0;
    match search(
        history,
        transcript,
        &transactions,
        &mut Vec::new(),
        &mut remaining,
        &mut tried,
    )? {
        true => Ok(None),
        false => Ok(Some(format!(
            "not serializable: no order of the {} committed transactions gives these results",
            transactions.len()
        ))),
    }
}

fn search(
    history: &History,
    transcript: &Transcript,
    transactions: &[Vec<AnsweredStatement>],
    order: &mut Vec<usize>,
    remaining: &mut Vec<usize>,
    tried: &mut usize,
) -> Result<bool, String> {
    *tried += 1;
    if *tried > ORDERS_MAX {
        return Err(format!("more than {ORDERS_MAX} serial orders"));
    }
    if !engine::replays(
        history,
        order.iter().filter_map(|position| transactions.get(*position)),
        remaining.is_empty().then_some(transcript),
    )? {
        return Ok(false);
    }
    if remaining.is_empty() {
        return Ok(true);
    }
    for position in 0..remaining.len() {
        let next = remaining.remove(position);
        order.push(next);
        let found = search(history, transcript, transactions, order, remaining, tried)?;
        order.pop();
        remaining.insert(position, next);
        if found {
            return Ok(true);
        }
    }
    Ok(false)
}

/// State of a session while its transcript is read.
#[derive(Default)]
struct SessionState {
    answered: Vec<AnsweredStatement>,
    failed: bool,
    /// The statement without an answer.
    sent: Option<String>,
}

/// Statements and answers of the committed transactions.
fn committed(history: &History, transcript: &Transcript) -> Vec<Vec<AnsweredStatement>> {
    let mut sessions: BTreeMap<Session, SessionState> = BTreeMap::new();
    let mut committed = Vec::new();
    let final_commits = final_commits(history);
    for (step, record) in history.steps.iter().chain(&final_commits).zip(&transcript.records) {
        if let (Action::Sql(sql), false) = (&step.action, record.skipped) {
            sessions.entry(step.session).or_default().sent = Some(sql.clone());
        }
        for (session, answer) in &record.answers {
            let state = sessions.entry(*session).or_default();
            let Some(sql) = state.sent.take() else { continue };
            let failed = matches!(answer, Answer::Failed(..));
            match sql.as_str() {
                "commit" | "rollback" => {
                    let state = std::mem::take(state);
                    if sql == "commit" && !failed && !state.failed && !state.answered.is_empty() {
                        committed.push(state.answered);
                    }
                }
                _ => {
                    state.failed = failed || (state.failed && !sql.starts_with("rollback to"));
                    state.answered.push((sql, answer.clone()));
                }
            }
        }
    }
    committed
}
