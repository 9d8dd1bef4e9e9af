//! The task of a repair, which must stay as it is: duration, first rows, triggers, outside parties, promises. Tables, services and
//! steps may change.

use super::lines::{code_of, indentation, line_end};
use crate::catalog::challenges::TaskPart;
use crate::language::outline::unshared_lines as difference;

/// A difference between the task at the start and that of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskDifference {
    pub part: TaskPart,
    /// The line of the text that is different or added, from 1; none: a line is missing.
    pub line: Option<u32>,
    /// The original line; empty: a line was added.
    pub asked: String,
}

struct TaskLine<'a> {
    index: usize,
    line: &'a str,
    /// The part of the line that is compared.
    key: &'a str,
}

/// The first difference from the task, if any. The outside party `helper` may change: the learner has shown that its help is needed.
pub fn altered(start: &str, now: &str, helper: Option<&str>) -> Option<TaskDifference> {
    let mut parts = TaskPart::ALL.into_iter();
    parts.find_map(|part| altered_part(part, start, now, helper))
}

fn altered_part(part: TaskPart, start: &str, now: &str, helper: Option<&str>) -> Option<TaskDifference> {
    let (asked, found) = (lines_of(part, start, helper), lines_of(part, now, helper));
    let (missing, extra) = different(&asked, &found);
    if missing.is_empty() && extra.is_empty() {
        return None;
    }
    Some(TaskDifference {
        part,
        // A text has far fewer than 2^32 lines.
        line: extra.first().map(|index| found[*index].index as u32 + 1),
        asked: missing
            .first()
            .map_or_else(String::new, |index| asked[*index].key.trim().to_owned()),
    })
}

/// Restores the task and keeps the rest of the text.
pub fn restored(start: &str, now: &str, helper: Option<&str>) -> String {
    TaskPart::ALL
        .into_iter()
        .fold(now.to_owned(), |text, part| restored_part(part, start, &text, helper))
}

fn restored_part(part: TaskPart, start: &str, now: &str, helper: Option<&str>) -> String {
    let (asked, found) = (lines_of(part, start, helper), lines_of(part, now, helper));
    let (missing, extra) = different(&asked, &found);
    let end = line_end(now);
    let lines: Vec<&str> = now.split_inclusive('\n').collect();
    // A missing line replaces the extra line at its position. Otherwise it goes after the previous common line, before the next common
    // line, or to the usual place of its part, in that order.
    let mut inserted: Vec<(usize, String)> = Vec::new();
    for index in missing {
        let before = |asked: &TaskLine<'_>| found.iter().position(|other| other.key == asked.key);
        let known = asked[..index].iter().rev().find_map(before);
        let next = known.map_or(0, |known| known + 1);
        let behind = match (extra.contains(&next), known) {
            (true, _) => found[next].index, // it is one of them
            (false, Some(known)) => found[known].index + 1,
            (false, None) => {
                let later = asked[index + 1..].iter().find_map(before);
                later.map_or_else(|| home(part, &lines), |later| found[later].index)
            }
        };
        inserted.push((behind, format!("{}{end}", asked[index].line.trim_end())));
    }
    let removed: Vec<usize> = extra.into_iter().map(|index| found[index].index).collect();
    let mut text = String::new();
    for index in 0..=lines.len() {
        let here = inserted.iter().filter(|(behind, _)| *behind == index);
        for (_, line) in here {
            if !text.is_empty() && !text.ends_with('\n') {
                text.push_str(end);
            }
            text.push_str(line);
        }
        if let Some(line) = lines.get(index).filter(|_| !removed.contains(&index)) {
            text.push_str(line);
        }
    }
    text
}

/// The usual place of a part in a text that has none of its lines.
fn home(part: TaskPart, lines: &[&str]) -> usize {
    let starts = |word: &str| {
        lines
            .iter()
            .position(|line| line.split_whitespace().next() == Some(word) && !line.starts_with(' '))
    };
    let place = match part {
        TaskPart::Until => starts("scenario").map(|index| index + 1),
        TaskPart::Rows | TaskPart::Outside => starts("service"),
        TaskPart::Work => starts("promise"),
        TaskPart::Promises => None,
    };
    place.unwrap_or(lines.len())
}

fn different(asked: &[TaskLine<'_>], found: &[TaskLine<'_>]) -> (Vec<usize>, Vec<usize>) {
    difference(&keys(asked), &keys(found))
}

fn keys<'a>(lines: &[TaskLine<'a>]) -> Vec<&'a str> {
    lines.iter().map(|line| line.key).collect()
}

/// The lines of one part of the task.
fn lines_of<'a>(part: TaskPart, text: &'a str, helper: Option<&str>) -> Vec<TaskLine<'a>> {
    let mut found: Vec<TaskLine<'a>> = Vec::new();
    // The enclosing top-level line (text, index, first word), and the indentation of the enclosing `at` trigger.
    let mut top = ("", 0, "");
    let mut trigger: Option<usize> = None;
    for (index, line) in text.lines().enumerate() {
        let Some(code) = code_of(line) else { continue };
        let deep = indentation(code);
        let word = code.split_whitespace().next().unwrap_or_default();
        if deep == 0 {
            top = (code, index, word);
            trigger = None;
        } else if trigger.is_some_and(|depth| deep <= depth) {
            trigger = None;
        }
        let is_asked = match part {
            TaskPart::Until => top.2 == "scenario" && word == "until" && deep > 0,
            TaskPart::Rows => top.2 == "database" && word == "insert",
            TaskPart::Outside => top.2 == "outside" && name(top.0) != helper,
            // `waiting in` and `unless` belong there even while their promise's line is gone.
            TaskPart::Promises => {
                (top.2 == "promise" && !code.ends_with('"')) || (matches!(word, "waiting" | "unless") && deep > 0)
            }
            TaskPart::Work => {
                if top.2 == "service" && trigger.is_none() && word == "at" {
                    trigger = Some(deep);
                    // The service of the trigger; the rest of its line may change.
                    found.push(TaskLine {
                        index: top.1,
                        line: top.0,
                        key: service_key(top.0),
                    });
                }
                trigger.is_some()
            }
        };
        if is_asked {
            found.push(TaskLine { index, line, key: code });
        }
    }
    found
}

fn name(top: &str) -> Option<&str> {
    let rest = top.split_whitespace().nth(1)?;
    rest.split('(').next()
}

/// `service Shop` of `service Shop x2 on shop`.
fn service_key(top: &str) -> &str {
    let name = name(top).unwrap_or_default();
    top.find(name).map_or(top, |at| &top[..at + name.len()])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::challenges;

    fn text_of(id: &str) -> &'static str {
        challenges::find(id).expect("a challenge").text
    }

    fn part_of(start: &str, now: &str) -> Option<(TaskPart, Option<u32>)> {
        altered(start, now, None).map(|altered| (altered.part, altered.line))
    }

    fn line_of(text: &str, wanted: &str) -> u32 {
        let found = text.lines().position(|line| line.contains(wanted));
        found.expect("the line is there") as u32 + 1
    }

    #[test]
    fn tables_services_steps_markers_and_texts_can_be_changed() {
        let start = text_of("two-parcels");
        let now = start
            .replace(
                "database warehouse\n",
                "database warehouse\n  table inbox (id text unique)\n",
            )
            .replace(
                "    commit\n    ack m\n",
                "    commit -- now\n    extra: sleep 1s\n    ack m\n",
            )
            .replace("One order, two parcels", "Mine")
            .replace("shipped more than once", "shipped twice")
            .replace(
                "service Shop on shop",
                "service Other on shop\n  every 10s\n    sleep 1s\n\nservice Shop x2 on shop",
            )
            .replace("promise one", "crash after Relay.mark.1 restart 5s\n\npromise one");
        assert_eq!(part_of(start, &now), None);
    }

    #[test]
    fn a_changed_promise_is_refused_with_its_line() {
        let start = text_of("silent-bank");
        let weaker = start.replace("promise one bank", "promise at most one bank");
        assert_eq!(
            part_of(start, &weaker),
            Some((TaskPart::Promises, Some(line_of(start, "promise one bank"))))
        );
        let held = start.replace(
            "  waiting in sqs",
            "  waiting in register.paid where true\n  waiting in sqs",
        );
        assert_eq!(
            part_of(start, &held),
            Some((TaskPart::Promises, Some(line_of(&held, "register.paid where true"))))
        );
        let fewer = start.replace("promise no sqs.payments\n", "");
        assert_eq!(part_of(start, &fewer), Some((TaskPart::Promises, None)));
        let idle = start.replace("  at 0s publish", "  at 1s publish");
        assert_eq!(
            part_of(start, &idle),
            Some((TaskPart::Work, Some(line_of(start, "at 0s publish"))))
        );
        let repaired = start.replace("    ack m\n", "    ack m\n\nservice Repair\n  at 30s sleep 1s\n");
        assert_eq!(
            part_of(start, &repaired),
            Some((TaskPart::Work, Some(line_of(&repaired, "service Repair"))))
        );
        let key = start.replace("outside bank (order_id text,", "outside bank (order_id text unique,");
        assert_eq!(
            part_of(start, &key),
            Some((TaskPart::Outside, Some(line_of(start, "outside bank"))))
        );
        assert_eq!(altered(start, &key, Some("bank")), None);
        let short = start.replace("scenario silent-bank\n", "scenario silent-bank\n  until 1s\n");
        assert_eq!(part_of(start, &short), Some((TaskPart::Until, Some(2))));
        let rows = start.replace(
            "broker sqs",
            "  insert into paid (order_id, amount) values ('pay-4711-01', 1)\nbroker sqs",
        );
        assert_eq!(
            part_of(start, &rows),
            Some((
                TaskPart::Rows,
                Some(line_of(&rows, "insert into paid (order_id, amount) values ('pay"))
            ))
        );
    }

    #[test]
    fn a_block_below_a_trigger_is_work_too() {
        let start = text_of("overtaken");
        let fewer = start.replace(
            "    publish payments (id = 'cancel-4711-01', key = 4711, seq = 2, kind = 'cancel')\n",
            "",
        );
        assert_eq!(part_of(start, &fewer), Some((TaskPart::Work, None)));
    }

    #[test]
    fn restoring_the_promises_keeps_the_other_changes() {
        for id in ["silent-bank", "overtaken", "closing-copy", "two-parcels"] {
            let start = text_of(id);
            let mine = start.replace("    ack m\n", "    sleep 1s\n    ack m\n");
            let asked: Vec<&str> = TaskPart::ALL
                .into_iter()
                .flat_map(|part| lines_of(part, start, None))
                .filter(|asked| !asked.line.starts_with("service"))
                .map(|asked| asked.line)
                .collect();
            for line in asked {
                let without = mine.replacen(&format!("{line}\n"), "", 1);
                assert_ne!(without, mine, "{id}: {line}");
                let again = restored(start, &without, None);
                assert_eq!(altered(start, &again, None), None, "{id} without {line}:\n{again}");
                assert!(again.contains("    sleep 1s\n"), "{id}");
                let other = mine.replacen(line, &format!("{line} 1"), 1);
                assert_eq!(restored(start, &other, None), mine, "{id} with another {line}");
            }
        }
    }
}
