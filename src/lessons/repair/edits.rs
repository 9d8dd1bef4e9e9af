//! Applies the named changes of an exercise to a text, and takes them back.

use super::lines::{code_of, line_end};
use crate::catalog::challenges::DesignChange;

/// State of a change in a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeState {
    /// Not applied, and it can be applied.
    Out,
    In,
    /// Cannot be applied or reverted: this line is missing, or the lines are not consecutive.
    Blocked(&'static str),
}

pub fn standing(text: &str, change: &DesignChange) -> ChangeState {
    if edited(text, change, true).is_ok() {
        return ChangeState::In;
    }
    match edited(text, change, false) {
        Ok(_) => ChangeState::Out,
        Err(missing) => ChangeState::Blocked(missing),
    }
}

/// Makes the change or, if it is made, takes it back. None if neither is possible.
pub fn toggled(text: &str, change: &DesignChange) -> Option<String> {
    edited(text, change, true).or_else(|_| edited(text, change, false)).ok()
}

/// Makes the change, unless it is made already.
pub fn made(text: &str, change: &DesignChange) -> Option<String> {
    match standing(text, change) {
        ChangeState::In => Some(text.to_owned()),
        ChangeState::Out => edited(text, change, false).ok(),
        ChangeState::Blocked(_) => None,
    }
}

/// Takes the change back; none if it is not made.
pub fn taken_back(text: &str, change: &DesignChange) -> Option<String> {
    edited(text, change, true).ok()
}

/// Makes a change (or takes it back) at each of its places. Fails with the first line of a place that is not there.
fn edited(text: &str, change: &DesignChange, back: bool) -> Result<String, &'static str> {
    let end = line_end(text);
    let mut lines: Vec<String> = text.split_inclusive('\n').map(str::to_owned).collect();
    for edit in &change.edits {
        let (old, new) = if back {
            (&edit.after, &edit.before)
        } else {
            (&edit.before, &edit.after)
        };
        let place = find(&lines, old).ok_or_else(|| missing(&lines, old))?;
        let replaced: Vec<String> = lines[place..place + old.len()].to_vec(); // `find` has seen them there
        let mut kept = replaced
            .into_iter()
            .zip(old)
            .filter(|(_, wanted)| is_any(wanted))
            .map(|(line, _)| line);
        let new: Vec<String> = new
            .iter()
            .map(|line| match is_any(line) {
                true => kept.next().unwrap_or_default(),
                false => format!("{line}{end}"),
            })
            .collect();
        lines.splice(place..place + old.len(), new);
    }
    Ok(lines.concat())
}

/// Index of the first of these consecutive lines.
fn find(lines: &[String], wanted: &[&str]) -> Option<usize> {
    let is_there = |window: &[String]| {
        window
            .iter()
            .zip(wanted)
            .all(|(line, wanted)| code_of(line).is_some_and(|code| is_any(wanted) || code == *wanted))
    };
    lines.windows(wanted.len().max(1)).position(is_there)
}

/// A placeholder for any line, which is kept.
fn is_any(line: &str) -> bool {
    line == "*"
}

/// Returns the first wanted line that the text lacks. If all are present but not consecutive, returns the first wanted line.
fn missing(lines: &[String], wanted: &[&'static str]) -> &'static str {
    let lacks = |wanted: &&&str| !is_any(wanted) && !lines.iter().any(|line| code_of(line) == Some(wanted));
    wanted
        .iter()
        .find(lacks)
        .or(wanted.first())
        .copied()
        .unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::challenges::{self, Edit, LocalizedText};

    fn change(edits: &[(&[&'static str], &[&'static str])]) -> DesignChange {
        let edit = |(before, after): &(&[&'static str], &[&'static str])| Edit {
            before: before.to_vec(),
            after: after.to_vec(),
        };
        DesignChange {
            id: "c",
            title: LocalizedText::default(),
            help: None,
            edits: edits.iter().map(edit).collect(),
        }
    }

    #[test]
    fn a_change_is_applied_and_reverted_anywhere_in_the_text() {
        let swap = change(&[(&["  a", "  b"], &["  b", "  a"])]);
        let text = "x\r\n  a -- first\r\n  b\r\n";
        assert_eq!(standing(text, &swap), ChangeState::Out);
        let there = toggled(text, &swap).expect("it applies");
        assert_eq!(there, "x\r\n  b\r\n  a\r\n");
        assert_eq!(standing(&there, &swap), ChangeState::In);
        assert_eq!(toggled(&there, &swap).as_deref(), Some("x\r\n  a\r\n  b\r\n"));
        assert_eq!(made(&there, &swap), Some(there.clone()));
    }

    #[test]
    fn a_blocked_change_names_the_missing_line() {
        let swap = change(&[(&["a", "b"], &["b", "a"])]);
        assert_eq!(standing("a\nc\n", &swap), ChangeState::Blocked("b"));
        assert_eq!(standing("a\nc\nb\n", &swap), ChangeState::Blocked("a"));
        assert_eq!(toggled("a\nc\n", &swap), None);
    }

    #[test]
    fn a_placeholder_keeps_its_line() {
        let move_up = change(&[(&["a", "*", "*", "z"], &["a", "z", "*", "*"])]);
        let text = "a\nb -- first\nc\nz\n";
        let there = toggled(text, &move_up).expect("it applies");
        assert_eq!(there, "a\nz\nb -- first\nc\n");
        assert_eq!(toggled(&there, &move_up).as_deref(), Some(text));
        assert_eq!(standing("a\nb\nz\n", &move_up), ChangeState::Blocked("a"));
    }

    #[test]
    fn a_change_with_several_places_is_applied_as_a_whole() {
        let two = change(&[(&["a"], &["a", "n"]), (&["b", "m"], &["b"])]);
        assert_eq!(toggled("a\nb\nm\n", &two).as_deref(), Some("a\nn\nb\n"));
        assert_eq!(toggled("a\nb\n", &two), None);
    }

    #[test]
    fn every_change_of_every_challenge_can_be_applied_and_reverted() {
        for challenge in challenges::all() {
            for change in &challenge.changes {
                let name = format!("{} {}", challenge.id, change.id);
                assert_eq!(standing(challenge.text, change), ChangeState::Out, "{name}");
                let there = toggled(challenge.text, change).expect("it can be made");
                assert_eq!(standing(&there, change), ChangeState::In, "{name}");
                assert_eq!(taken_back(&there, change).as_deref(), Some(challenge.text), "{name}");
                assert!(
                    crate::language::parse(&there).is_ok(),
                    "{name}: {:?}",
                    crate::language::parse(&there).err()
                );
            }
        }
    }
}
