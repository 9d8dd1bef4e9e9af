//! Differences between two texts, line by line.

use super::Outline;
use crate::language::secrets::without_secrets;
use similar::DiffTag;
use similar::algorithms::{Capture, lcs};

/// A line of a difference, with its indentation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiffLine {
    pub change: LineChange,
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineChange {
    Added,
    Removed,
    /// Shows where the others are.
    Kept,
}

/// Pairs of lines that are compared. Texts that differ in more are taken as different from their first to their last difference.
const PAIRS_MAX: usize = 1_000_000;

/// Returns the changed lines of a design, with their neighbours and the heads of their blocks; `…` stands for lines left out within a
/// block. Faults, `expect`, descriptions and blank lines do not count.
pub fn difference(old: &str, new: &str) -> Vec<DiffLine> {
    // Comments and reports of CI show the difference to others.
    let (old, new) = (without_secrets(old), without_secrets(new));
    let lines = merged(&design_lines(&old), &design_lines(&new));
    let mut result = Vec::new();
    let mut last: Option<usize> = None;
    for index in shown(&lines) {
        let (change, text) = lines[index];
        let level = depth(text);
        // Directly below its head, a changed line would seem to be the first of its block.
        let has_gap = |last: usize| last + 1 < index && (depth(lines[last].1) >= level || change != LineChange::Kept);
        if level > 0 && last.is_some_and(has_gap) {
            result.push((LineChange::Kept, format!("{}…", &text[..level])));
        }
        result.push((change, text.to_owned()));
        last = Some(index);
    }
    result
        .into_iter()
        .map(|(change, text)| DiffLine { change, text })
        .collect()
}

/// Indices of the changed lines and of their context.
fn shown(lines: &[(LineChange, &str)]) -> Vec<usize> {
    let mut is_shown = vec![false; lines.len()];
    for changed in (0..lines.len()).filter(|index| lines[*index].0 != LineChange::Kept) {
        let mut level = depth(lines[changed].1);
        for near in changed.saturating_sub(1)..lines.len().min(changed + 2) {
            is_shown[near] |= near == changed || level > 0 && depth(lines[near].1) == level;
        }
        for above in (0..changed).rev() {
            is_shown[above] |= depth(lines[above].1) < level;
            level = level.min(depth(lines[above].1));
        }
    }
    (0..lines.len()).filter(|index| is_shown[*index]).collect()
}

fn depth(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

fn first_word(line: &str) -> Option<&str> {
    line.split(' ').next()
}

fn design_lines(text: &str) -> Vec<&str> {
    let outline = Outline::new(text);
    let mut lines: Vec<&str> = text.lines().map(str::trim_end).collect();
    let others = outline.faults().chain(outline.declared("expect"));
    for block in others.chain(outline.descriptions()) {
        lines[block.line as usize - 1..block.last_line as usize].fill("");
    }
    lines.retain(|line| !line.is_empty());
    lines
}

/// All lines of both texts in one sequence, removed ones before added ones.
fn merged<'t>(old: &[&'t str], new: &[&'t str]) -> Vec<(LineChange, &'t str)> {
    let (removed, added) = unshared_lines(old, new);
    let (mut lines, mut i, mut j) = (Vec::new(), 0, 0);
    while i < old.len() || j < new.len() {
        // The end of the block above comes before a changed declaration.
        let waits =
            || added.binary_search(&j).is_ok() && depth(old[i]) == 0 && first_word(new[j]) != first_word(old[i]);
        if removed.binary_search(&i).is_ok() && !waits() {
            lines.push((LineChange::Removed, old[i]));
            i += 1;
        } else if added.binary_search(&j).is_ok() {
            lines.push((LineChange::Added, new[j]));
            j += 1;
        } else {
            lines.push((LineChange::Kept, old[i]));
            (i, j) = (i + 1, j + 1);
        }
    }
    lines
}

/// Returns the indices of the lines that only the first text has, and of those that only the second has.
pub fn unshared_lines(one: &[&str], other: &[&str]) -> (Vec<usize>, Vec<usize>) {
    let is_same = |(one, other): &(&&str, &&str)| one == other;
    let start = one.iter().zip(other).take_while(is_same).count();
    let (one, other) = (&one[start..], &other[start..]);
    let end = one.iter().rev().zip(other.iter().rev()).take_while(is_same).count();
    let (one, other) = (&one[..one.len() - end], &other[..other.len() - end]);
    let (mut only_one, mut only_other) = match one.len().saturating_mul(other.len()) > PAIRS_MAX {
        true => ((0..one.len()).collect(), (0..other.len()).collect()),
        false => outside_common(one, other),
    };
    only_one
        .iter_mut()
        .chain(&mut only_other)
        .for_each(|index| *index += start);
    (only_one, only_other)
}

/// Returns the indices of the lines outside of the longest common subsequence.
fn outside_common(one: &[&str], other: &[&str]) -> (Vec<usize>, Vec<usize>) {
    let mut changes = Capture::new();
    // Without the library's shortcuts the result is a shortest one, which the grades of lessons count on.
    let Ok(()) = lcs::diff_deadline_raw(&mut changes, one, 0..one.len(), other, 0..other.len(), None);
    let (mut only_one, mut only_other) = (Vec::new(), Vec::new());
    for change in changes.ops().iter().filter(|change| change.tag() != DiffTag::Equal) {
        only_one.extend(change.old_range());
        only_other.extend(change.new_range());
    }
    (only_one, only_other)
}

/// Returns a text without its comment lines, and without the marks that switches leave behind a line.
fn without_comments(text: &str) -> String {
    let code = text.lines().filter(|line| !line.trim_start().starts_with("--"));
    code.flat_map(|line| [line.split_once("  -- [").map_or(line, |(code, _)| code), "\n"])
        .collect()
}

/// True if two texts differ in faults, comments and descriptions at most.
pub(crate) fn has_same_code(one: &str, other: &str) -> bool {
    design_lines(&without_comments(one)) == design_lines(&without_comments(other))
}
