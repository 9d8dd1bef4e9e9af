//! A design as a text: its id, and the same design with other fault lines.

use crate::catalog::scenarios;
use crate::language::edit;
use crate::language::fault_lines;
use crate::model::program::{Fault, Point, RESTART_DEFAULT};
use std::rc::Rc;

/// The texts differ in fault lines at most.
pub fn same_design(one: &str, other: &str) -> bool {
    one == other
        || has_one_moved_fault(one, other)
        || may_differ_in_faults(one, other) && fault_lines::design_lines(one) == fault_lines::design_lines(other)
}

/// True if the only difference is one fault line in place of another, as in each step of a drag.
fn has_one_moved_fault(one: &str, other: &str) -> bool {
    let mut different = one.lines().zip(other.lines()).filter(|(one, other)| one != other);
    // A bracket, a quote or a comment could draw the next lines into it.
    let is_plain = |letter: char| letter.is_alphanumeric() || " .#-_".contains(letter);
    let is_fault = |line: &str| fault_lines::is_fault_line(line) && line.chars().all(is_plain);
    one.lines().count() == other.lines().count()
        && different
            .next()
            .is_some_and(|(one, other)| is_fault(one) && is_fault(other))
        && different.next().is_none()
}

/// False if the first different line is not blank, no fault line and not below one. This spares reading both texts for each typed letter.
fn may_differ_in_faults(one: &str, other: &str) -> bool {
    let same = one
        .lines()
        .zip(other.lines())
        .take_while(|(one, other)| one == other)
        .count();
    [one, other].iter().any(|text| {
        if text.lines().nth(same) == Some("") {
            return true;
        }
        let sections = text
            .lines()
            .take(same + 1)
            .filter(|line| line.starts_with(char::is_alphabetic));
        sections
            .last()
            .is_none_or(|line| fault_lines::is_fault_line(&line.to_ascii_lowercase()))
    })
}

/// The id after the text's first word, `scenario`; empty without one.
pub fn scenario_id(text: &str) -> &str {
    let line = text.lines().find_map(|line| line.strip_prefix("scenario "));
    line.and_then(|line| line.split_whitespace().next()).unwrap_or_default()
}

/// A preset as it is written, if the text differs from it in fault lines only.
pub fn as_written(text: &Rc<str>) -> Rc<str> {
    match scenarios::find(scenario_id(text)) {
        Some(preset) if same_design(preset.text, text) => preset.text.into(),
        _ => text.clone(),
    }
}

/// The valid faults of a text, which may have errors elsewhere.
pub fn faults_of(text: &str) -> Vec<Fault> {
    edit::fault_lines(text).into_iter().map(|line| line.fault).collect()
}

/// Returns a design with the reader's fault lines in place of its own.
pub fn with_faults_of(own: &str, other: &str) -> String {
    let own = fault_lines::split(own).faults;
    let lines: Vec<String> = own.iter().map(|(_, line)| (*line).to_owned()).collect();
    with_fault_lines(other, &lines)
}

/// A design with one crash instead of the reader's crashes; the reader's other faults are kept.
pub fn with_crash(own: &str, other: &str, point: &Point) -> String {
    let crash = Fault::Crash(point.clone(), Some(RESTART_DEFAULT)).to_string();
    let own = fault_lines::split(own).faults;
    let is_crash = |line: &str| line.split_whitespace().next() == Some("crash");
    let place = own.iter().position(|(_, line)| is_crash(line));
    let mut lines: Vec<String> = Vec::new();
    for (index, (_, line)) in own.iter().enumerate() {
        if place == Some(index) {
            lines.push(crash.clone());
        } else if !is_crash(line) {
            lines.push((*line).to_owned());
        }
    }
    if place.is_none() {
        lines.push(crash);
    }
    with_fault_lines(other, &lines)
}

fn with_fault_lines(text: &str, lines: &[String]) -> String {
    let target = fault_lines::split(text);
    let home = target.home();
    // Line ends are the target's: a last line without one would swallow the next.
    let lines: Vec<String> = lines.iter().map(|line| format!("{}\n", line.trim_end())).collect();
    fault_lines::join(&target.others, lines.iter().map(|line| (home, line.as_str())))
}
