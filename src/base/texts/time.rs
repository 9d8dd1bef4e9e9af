//! Instants and spans of virtual time for a reader.

use super::Language;

/// An instant in seconds, always with three decimals: `10.004 s`, in German `10,004 s`.
pub fn instant(at: i64, language: Language) -> String {
    let sign = if at < 0 { "-" } else { "" };
    let (ms, point) = (at.unsigned_abs(), super::decimal_sign(language));
    format!("{sign}{}{point}{:03} s", ms / 1_000, ms % 1_000)
}

/// An instant in a sentence, to a tenth of a second: `second 70`. From ten minutes on it is the time since the start.
pub(crate) fn time_of_run(at: i64, language: Language) -> String {
    let tenths = (at.max(0) + 50) / 100;
    match (tenths / 10, tenths % 10) {
        (600.., _) => duration(tenths * 100, language),
        (seconds, 0) => super::second_of_run(language, &seconds),
        (seconds, tenth) => {
            let point = super::decimal_sign(language);
            super::second_of_run(language, &format!("{seconds}{point}{tenth}"))
        }
    }
}

/// A span of milliseconds: `7 ms`, `9.997 s`, `1 h 5 min`.
pub fn duration(time: i64, language: Language) -> String {
    match time {
        ..1_000 => format!("{time} ms"),
        1_000..600_000 => {
            let seconds = format!("{}{}{:03}", time / 1_000, super::decimal_sign(language), time % 1_000);
            format!(
                "{} s",
                seconds
                    .trim_end_matches('0')
                    .trim_end_matches(super::decimal_sign(language))
            )
        }
        _ => {
            let (mut rest, mut parts) = (time, Vec::new());
            for (size, unit) in [
                (86_400_000, super::unit_day(language)),
                (3_600_000, "h"),
                (60_000, "min"),
                (1_000, "s"),
            ] {
                if rest >= size && parts.len() < 2 {
                    parts.push(format!("{} {unit}", rest / size));
                    rest %= size;
                }
            }
            parts.join(" ")
        }
    }
}

/// [`duration`], for a sentence that states a limit: `4 min`, `7 days`.
pub fn round_duration(time: i64, language: Language) -> String {
    match time {
        60_000..600_000 if time % 60_000 == 0 => format!("{} min", time / 60_000),
        86_400_000.. if time % 86_400_000 == 0 => super::whole_days(language, &((time / 86_400_000) as u32)),
        _ => duration(time, language),
    }
}

/// [`duration`] rounded to at most four characters and a unit.
pub fn rough_duration(time: i64, language: Language) -> String {
    let rounded = match time {
        ..1_000 => time,
        // Tenths below ten seconds, whole seconds from there.
        1_000..9_950 => (time + 50) / 100 * 100,
        _ => (time + 500) / 1_000 * 1_000,
    };
    duration(rounded, language)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rough_durations_are_rounded() {
        let shown = [950, 9_940, 9_997, 59_960].map(|time| rough_duration(time, Language::En));
        assert_eq!(shown, ["950 ms", "9.9 s", "10 s", "60 s"]);
    }

    #[test]
    fn instants_keep_their_milliseconds() {
        assert_eq!(instant(10_004, Language::En), "10.004 s");
        assert_eq!(instant(0, Language::En), "0.000 s");
        assert_eq!(instant(15_080, Language::De), "15,080 s");
    }

    #[test]
    fn an_instant_in_a_sentence_has_no_milliseconds() {
        let shown = [0, 1_500, 70_004, 3_600_004].map(|at| time_of_run(at, Language::De));
        assert_eq!(shown, ["Sekunde 0", "Sekunde 1,5", "Sekunde 70", "1 h"]);
    }

    #[test]
    fn durations_are_exact_to_the_millisecond_below_ten_minutes() {
        let shown =
            [0, 7, 1_000, 10_003, 10_100, 600_000, 3_900_000, 604_800_000].map(|time| duration(time, Language::En));
        assert_eq!(
            shown,
            [
                "0 ms",
                "7 ms",
                "1 s",
                "10.003 s",
                "10.1 s",
                "10 min",
                "1 h 5 min",
                "7 d"
            ]
        );
        assert_eq!(duration(20_500, Language::De), "20,5 s");
    }
}
