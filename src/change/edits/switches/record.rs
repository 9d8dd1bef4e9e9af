//! The difference that a switch made, as marked comments in the text.
//!
//! ```text
//! -- [inbox:Payment removed] if not known
//! call bank (id = m.id)  -- [inbox:Payment outdented 2]
//! begin  -- [locks:Relay added]                     with its deeper lines
//! service Relay x2 on shop  -- [instances:Relay changed]      this line alone
//! ```
//!
//! Links and files keep these marks, so their form must not change.

use super::SwitchKind;
use crate::language::outline::unshared_lines;

const REMOVED: &str = "removed";
const ADDED: &str = "added";
const CHANGED: &str = "changed";
const OUTDENTED: &str = "outdented";

/// The marks of one switch.
pub struct Record {
    /// `-- [inbox:Payment `.
    opening: String,
}

/// A line with a mark.
struct Marked<'t> {
    action: &'t str,
    /// The line without the mark.
    line: String,
}

impl Record {
    pub fn of(key: &str) -> Record {
        Record {
            opening: format!("-- [{key} "),
        }
    }

    /// The new text, with the marks that lead back to the old one.
    pub fn written(&self, old: &str, new: &str) -> String {
        let end = if new.contains("\r\n") { "\r\n" } else { "\n" };
        let (old, new): (Vec<&str>, Vec<&str>) = (old.lines().collect(), new.lines().collect());
        let (removed, added) = unshared_lines(&old, &new);
        let is_added = |index: usize| added.binary_search(&index).is_ok();
        let (mut lines, mut i, mut j) = (Vec::new(), 0, 0);
        let mut gone: Vec<&str> = Vec::new();
        while i < old.len() || j < new.len() {
            // Write lines appended to the previous block before the removed declaration that follows it.
            let waits = |i: usize| is_added(j) && depth(new[j]) > 0 && depth(old[i]) == 0;
            let is_removed = removed.binary_search(&i).is_ok() && !waits(i);
            if let Some(by) = (is_removed && is_added(j)).then(|| outdent(old[i], new[j])).flatten() {
                lines.push(self.behind(new[j], &format!("{OUTDENTED} {by}")));
                (i, j) = (i + 1, j + 1);
            } else if is_removed {
                lines.push(self.set_aside(old[i]));
                gone.push(old[i]);
                i += 1;
            } else if is_added(j) {
                let block = j..j + 1 + deeper_lines(&new[j..]);
                let replaces = gone.iter().any(|old| head(old) == head(new[j]));
                let is_whole = !replaces && block.clone().all(is_added);
                lines.push(self.behind(new[j], if is_whole { ADDED } else { CHANGED }));
                let next = if is_whole { block.end } else { j + 1 };
                lines.extend(new[j + 1..next].iter().map(|line| (*line).to_owned()));
                j = next;
            } else {
                lines.push(old[i].to_owned());
                gone.clear();
                (i, j) = (i + 1, j + 1);
            }
        }
        lines.join(end) + end
    }

    /// The text before the recorded change. `None` if it has no marks of this switch.
    pub fn undone(&self, text: &str) -> Option<String> {
        text.find(&self.opening)?;
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        let mut kept: Vec<String> = Vec::new();
        // End of the block that was added.
        let mut added_until = 0;
        for (index, line) in lines.iter().enumerate() {
            match self.marked(line) {
                Some(Marked { action: REMOVED, line }) => kept.push(line),
                _ if index < added_until => {}
                Some(Marked { action: CHANGED, .. }) => {}
                Some(Marked { action: ADDED, .. }) => {
                    added_until = index + 1 + deeper_lines(&lines[index..]);
                    // A new declaration came with a blank line.
                    kept.pop_if(|above| depth(line) == 0 && is_blank(above));
                }
                Some(Marked { action, line }) => {
                    let by = action
                        .strip_prefix(OUTDENTED)
                        .and_then(|by| by.trim().parse::<u8>().ok());
                    kept.push(" ".repeat(by.map_or(0, usize::from)) + &line);
                }
                None => kept.push((*line).to_owned()),
            }
        }
        Some(kept.concat())
    }

    /// True if the lines that the switch changed were not edited since. Otherwise an undo would discard the user's edit.
    pub fn is_intact(&self, text: &str, as_written: &str) -> bool {
        let code = |line: &str| line.split("-- [").next().unwrap_or_default().trim().to_owned();
        let marked = text.lines().filter_map(|line| self.marked(line));
        let mut changed = marked.filter(|marked| marked.action == CHANGED);
        changed.all(|marked| as_written.lines().any(|line| code(line) == code(&marked.line)))
    }

    /// The text without the marks; lines that were set aside become plain comments. `None` if it has no marks of this switch.
    pub fn forgotten(&self, text: &str) -> Option<String> {
        text.find(&self.opening)?;
        let plain = |line: &str| match self.marked(line) {
            Some(Marked { action: REMOVED, line }) => format!("{}-- {}", &line[..depth(&line)], &line[depth(&line)..]),
            Some(marked) => marked.line,
            None => line.to_owned(),
        };
        Some(text.split_inclusive('\n').map(plain).collect())
    }

    fn set_aside(&self, line: &str) -> String {
        let (indentation, code) = line.split_at(depth(line));
        match is_blank(line) {
            true => line.to_owned(),
            false => format!("{indentation}{}{REMOVED}] {code}", self.opening),
        }
    }

    fn behind(&self, line: &str, action: &str) -> String {
        match is_blank(line) {
            true => line.to_owned(),
            false => format!("{line}  {}{action}]", self.opening),
        }
    }

    fn marked<'t>(&self, line: &'t str) -> Option<Marked<'t>> {
        let (before, rest) = line.split_once(&self.opening)?;
        let (action, after) = rest.split_once(']')?;
        let line = match action {
            REMOVED => format!("{before}{}", after.strip_prefix(' ').unwrap_or(after)),
            _ => format!("{}{after}", before.strip_suffix("  ").unwrap_or(before)),
        };
        Some(Marked { action, line })
    }
}

/// Several switches share an outbox, so the edit of one can change the lines of another. Those marks would no longer lead back, and go.
pub fn without_outdated_marks(before: &str, edited: &str) -> String {
    let opening = format!("-- [{}:", SwitchKind::Outbox.name());
    let (old, new) = (Vec::from_iter(before.lines()), Vec::from_iter(edited.lines()));
    let changed = unshared_lines(&old, &new).0.into_iter().map(|index| old[index]);
    let keys = changed.filter_map(|line| line[line.find(&opening)? + "-- [".len()..].split(' ').next());
    keys.fold(edited.to_owned(), |text, key| {
        Record::of(key).forgotten(&text).unwrap_or(text)
    })
}

/// Makes an edit in the lines that switches have set aside, so that it still holds when they return. The edit gets the text before
/// each switch, and must keep the number of its lines.
pub fn with_set_aside_changed(text: &str, edit: &dyn Fn(&str) -> Option<String>) -> String {
    let mut lines = Vec::from_iter(text.split_inclusive('\n').map(str::to_owned));
    let mut keys = Vec::new();
    for key in text.lines().filter_map(key_of_set_aside) {
        if keys.contains(&key) {
            continue;
        }
        keys.push(key);
        let record = Record::of(key);
        let Some((before, after)) = record
            .undone(text)
            .and_then(|origin| Some((origin.clone(), edit(&origin)?)))
        else {
            continue;
        };
        for (old, new) in before.lines().zip(after.lines()).filter(|(old, new)| old != new) {
            let (old, new) = (record.set_aside(old), record.set_aside(new));
            for line in lines.iter_mut().filter(|line| line.trim_end() == old.trim_end()) {
                *line = line.replacen(old.trim_end(), new.trim_end(), 1);
            }
        }
    }
    lines.concat()
}

fn key_of_set_aside(line: &str) -> Option<&str> {
    let (key, rest) = line.trim_start().strip_prefix("-- [")?.split_once(' ')?;
    rest.starts_with(REMOVED).then_some(key)
}

/// True if the texts differ in blank lines at most.
pub fn has_same_lines(one: &str, other: &str) -> bool {
    let lines = |text| str::lines(text).filter(|line| !is_blank(line));
    lines(one).eq(lines(other))
}

/// Number of the lines after the first that belong to its block.
fn deeper_lines(lines: &[&str]) -> usize {
    let Some((first, rest)) = lines.split_first().filter(|(first, _)| !is_blank(first)) else {
        return 0;
    };
    let block = rest
        .iter()
        .take_while(|line| is_blank(line) || depth(line) > depth(first));
    let filled = (1..).zip(block).filter(|(_, line)| !is_blank(line));
    filled.last().map_or(0, |(count, _)| count)
}

fn outdent(old: &str, new: &str) -> Option<usize> {
    let by = depth(old).checked_sub(depth(new))?;
    (by > 0 && old[by..] == *new && !is_blank(new)).then_some(by)
}

/// Indentation and first word.
fn head(line: &str) -> (usize, Option<&str>) {
    (depth(line), line.split_whitespace().next())
}

fn depth(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

fn is_blank(line: &str) -> bool {
    line.trim().is_empty()
}
