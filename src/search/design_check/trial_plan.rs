//! The rows of the table of trials that sweep a changed text.

use super::product_rules::{default_prefetch, named_products, other_rules};
use super::trials::{Trial, TrialSource, other_collation, other_partitions, row_orders, second_item, without_faults};

const TABLE: [fn(&TrialSource<'_>) -> Vec<Trial>; 8] = [
    without_faults,
    second_item,
    row_orders,
    other_partitions,
    named_products,
    default_prefetch,
    other_rules,
    other_collation,
];

pub(super) fn all(source: &TrialSource<'_>) -> Vec<Trial> {
    let mut trials = Vec::from_iter(TABLE.iter().flat_map(|row| row(source)));
    let for_limits = Vec::from_iter(trials.iter().filter_map(|trial| source.for_limits(trial)));
    trials.extend(for_limits);
    trials
}
