//! Reads the setting of a switch: `switch ack first`.

use super::lines::{LessonLine, shown};
use crate::base::texts;
use crate::change::edits::switches::SwitchKind;
use crate::lessons::LessonError;
use crate::lessons::design::{LessonDesign, SwitchSetting};

/// Limit of switches per design, because each one compiles the design several times.
const SETTINGS_MAX: usize = 8;

pub(super) fn add_setting(
    design: &mut LessonDesign,
    key: &str,
    choice: &str,
    line: &LessonLine<'_>,
) -> Result<(), LessonError> {
    if design.settings.len() >= SETTINGS_MAX {
        return Err(line.error(|language| texts::lesson_too_many_switches(language, &SETTINGS_MAX)));
    }
    design.settings.push(SwitchSetting {
        line: line.number,
        key: switch_key(key, line)?,
        choice: shown(choice),
    });
    Ok(())
}

/// Checks the kind in `ack` or `ack:Payment`.
pub(super) fn switch_key(key: &str, line: &LessonLine<'_>) -> Result<String, LessonError> {
    let (kind, known) = (
        key.split(':').next().unwrap_or_default(),
        SwitchKind::ALL.map(SwitchKind::name),
    );
    match known.contains(&kind) {
        true => Ok(shown(key)),
        false => Err(line.unknown(kind, &known)),
    }
}
