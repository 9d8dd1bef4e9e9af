//! Tells another scenario that replaces the text of the editor from an edit of that text.

use crate::app::core::header::titles;
use crate::app::core::line_difference::lines_missing_in;
use crate::base::texts::Language;

/// True if the new text has another name, and is not the old one renamed. `is_pasted`: it came from the clipboard as a whole.
pub(super) fn is_other_scenario(old: &str, new: &str, is_pasted: bool) -> bool {
    let lines_of_name = if values(old, "scenario") != values(new, "scenario") {
        1
    } else if titles(old) != titles(new) {
        Language::ALL.len()
    } else {
        return false;
    };
    is_pasted || lines_missing_in(new, old).len() > lines_of_name
}

/// True for what remains if all is selected and a few keys are pressed.
pub(super) fn is_emptied(text: &str) -> bool {
    !text.trim().contains('\n') && values(text, "scenario").is_empty()
}

/// Returns the rest of each line that begins with this keyword.
fn values<'t>(text: &'t str, keyword: &str) -> Vec<&'t str> {
    text.lines()
        .filter_map(|line| line.trim().split_once(' '))
        .filter(|(word, _)| word.eq_ignore_ascii_case(keyword))
        .map(|(_, value)| value.trim_start())
        .collect()
}
