//! Minimises a history that disagrees.

use super::history::{Action, History, Step};

/// Removes single steps, from the end, while the rest still disagrees. Keeps `begin`, which sets the isolation level.
pub async fn shrink<F: AsyncFnMut(&History) -> bool>(history: &History, mut differs: F) -> History {
    let mut smallest = history.clone();
    loop {
        let before = smallest.steps.len();
        let begins = |step: &Step| matches!(&step.action, Action::Sql(sql) if sql.starts_with("begin"));
        for position in (0..before).rev() {
            if smallest.steps.get(position).is_some_and(begins) {
                continue;
            }
            let mut fewer = smallest.clone();
            fewer.steps.remove(position);
            if differs(&fewer).await {
                smallest = fewer;
            }
        }
        if smallest.steps.len() == before {
            return smallest;
        }
    }
}
