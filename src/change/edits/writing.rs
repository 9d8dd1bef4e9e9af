//! Writes the lines that several edits and switches share, and keeps the faults and stated results of a changed text true.

pub(super) mod blocks;
pub(super) mod borders;
pub(super) mod declaring;
pub(super) mod fault_places;
pub(super) mod inbox_lines;
pub(super) mod keys;
pub(super) mod one_transaction;
pub(super) mod removal;
pub(super) mod stated_results;
pub(super) mod waiting;
pub(super) mod work_ids;
