//! Judging takes linear time: the number of facts is too large for a quadratic algorithm.

use super::ROW_READS;
use super::stage::*;
use crate::model::program::{EffectCount, FindingKind};

/// Judges this number of orders, checks the findings, and returns how often the promise read a row.
fn reads_for(orders: u32) -> u64 {
    let mut stage = Stage::default();
    for n in 0..orders {
        let (id, identity) = (format!("evt-{n}"), u64::from(n));
        stage.insert(ORDERS, n, identity, order(i64::from(n)));
        // Every tenth order has no event; half of these wait in the outbox.
        match n % 20 {
            0 => stage.insert(OUTBOX, n, identity, outbox(&id, false)),
            10 => {}
            _ => stage.accept(EVENTS, n, identity, message(&id)),
        }
    }
    ROW_READS.set(0);
    let found = stage.findings(event_for_each_order(EffectCount::One));
    let count = |kind| found.iter().filter(|(k, _)| *k == kind).count();
    let each = orders as usize / 20;
    assert_eq!(
        (count(FindingKind::Lost), count(FindingKind::Stuck), found.len()),
        (each, each, 2 * each)
    );
    ROW_READS.get()
}

#[test]
fn ten_times_as_many_causes_need_ten_times_as_many_comparisons() {
    let (few, many) = (reads_for(1_000), reads_for(10_000));
    assert!(few >= 1_000, "each cause is read: {few}");
    assert!(many <= 11 * few, "{few} reads grew to {many}");
}
