//! Errors of a lesson file: each has its line and cause.

use super::{errors_of, example, lesson_text};
use crashpoint::base::texts::Language::{De, En};
use crashpoint::lessons::{self, Lesson};

const BET: &str = "bet\nanswer lost en \"A\"\nanswer healthy en \"B\"";

/// Each case has the lines of a step from line 5 on, and the line and some words of its only error.
fn assert_errors(cases: &[(&str, u32, &str)]) {
    let wrong = cases.iter().filter_map(|(lines, line, words)| {
        let errors = errors_of(&lesson_text(&lines.replace("BET", BET)));
        let is_right =
            matches!(&errors[..], [only] if only.starts_with(&format!("Line {line}: ")) && only.contains(words));
        (!is_right).then(|| format!("{lines:?}: {errors:?}"))
    });
    assert_eq!(Vec::from_iter(wrong).join("\n"), "");
}

#[test]
fn a_syntax_error_names_its_line_and_cure() {
    assert_errors(&[
        ("run O1\nwatch\ntitel en \"A\"", 7, "Did you mean `title`?"),
        ("run O1\nbett\nanswer lost en \"A\"", 6, "Did you mean `bet`?"),
        ("run O999\nBET", 5, "no preset and no scenario `O999`"),
        ("BET", 3, "`run ID` is missing"),
        ("run O1", 3, "has no task"),
        ("run O1\nrun O2\nwatch", 6, "`run` is there twice"),
        ("run O1\nwatch\nrepair", 7, "has a task already"),
        ("run O1\nwatch\ntext \"A\"", 7, "needs its language"),
        ("run O1\nwatch\ntext en \"A", 7, "no closing quotation mark"),
        ("run O1\nwatch\ntext en \"A\" now", 7, "`now` follows a text"),
        ("run O1\nwatch\ntext de \"A\"", 3, "`text en \"…\"` is missing"),
        ("run O1\nwatch\ntitle en \"B\"", 7, "`title en` is there twice"),
        ("run O1\ncrash behind Shop.commit\nwatch", 6, "after"),
        ("run O1\nswitch outbx on\nwatch", 6, "Did you mean `outbox`?"),
        ("run O1\nbet\nanswer lost en \"A\"", 6, "2 to 4 answers"),
        (
            "run O1\nBET\nanswer lots en \"C\"\ndetail en \"D\"",
            9,
            "Did you mean `lost`?",
        ),
        ("run O1\nBET\nanswer lost and en \"C\"", 9, "Expected `answer OUTCOME"),
        ("run O1\nBET\nanswer lost run O999 en \"C\"", 9, "O999"),
        ("run O1\nwatch\nanswer lost en \"A\"", 7, "below a line `bet`"),
        ("run O1\nfind crash holds", 6, "cannot be about all crash points"),
        ("run O1\nfind order lost", 6, "Expected `find crash"),
        ("run O1\nrepair", 6, "offers nothing"),
        ("run O1\nrepair\nmoves\nfaults 9 crash", 8, "Expected `faults"),
        ("run O1\nrepair\nmoves\nfaults 1 crush", 8, "Did you mean `crash`?"),
        (
            "run O1\nrepair\nmoves\nallow out of order twice",
            8,
            "`twice` is not known",
        ),
        ("exercise two-parcel", 5, "Did you mean `two-parcels`?"),
        (
            "run O1\nwatch\nstep only\nexercise two-parcels",
            7,
            "`step only` is there twice",
        ),
        (
            "run O1\nwatch\nstep a/b\nexercise two-parcels",
            7,
            "cannot be part of a link",
        ),
    ]);
}

#[test]
fn an_error_in_an_own_scenario_has_its_line_in_the_lesson_file() {
    assert_errors(&[(
        "run s\nwatch\n\nscenario s\nbroker b\n  queue events\nservice A\n  at 0s publish evnts (id = 1)",
        12,
        "evnts",
    )]);
}

#[test]
fn a_step_without_a_proper_answer_is_an_error() {
    assert_errors(&[
        (
            "run O5\nBET",
            6,
            "No answer is true. Add one that fits the runs: Duplicate.",
        ),
        ("run O1\nBET\nanswer effects 0 en \"C\"", 6, "lines 7, 9 are all true"),
        ("run O1\ncrash after Shop.comit.1\nBET", 6, "has no Shop.comit"),
        (
            "run s\nBET\nscenario s\nservice A\n  at 0s sleep 1s",
            7,
            "a promise is missing",
        ),
        ("run O1\nswitch broker kafak\nwatch", 6, "`kafka`"),
        ("run O1\nswitch ack first\nwatch", 6, "no switch `ack`"),
        ("run O1\nfind crash lost", 6, "Add `faults none`"),
        ("run P5\nfind line duplicate", 6, "without a crash"),
        ("run O3\nfind crash lost", 6, "cannot be solved"),
        ("run O3\nfind line phantom", 6, "cannot be solved"),
        ("run P5\nfind number retention healthy", 6, "It has `lease:payments`"),
        ("run P5\nfind number lease duplicate", 6, "solved from the start"),
        ("run P5\nfind number lease phantom", 6, "cannot be solved"),
        ("run I2\nrepair\nswitches inbox", 6, "holds already"),
        ("run P2\nrepair\nswitches ack\nmoves", 6, "cannot be solved"),
        ("run O1\nrepair\nswitches ack", 6, "no switch `ack`"),
    ]);
}

#[test]
fn an_endless_run_ends_with_an_error() {
    let endless = "scenario e\nbroker b\n  queue q lease 1s\nservice S\n  at 0s publish q (id = 1)\nservice R\n  receive q as m\n    fail\npromise at most 9 b.q";
    assert_errors(&[(&format!("run e\nBET\n{endless}"), 7, "no verdict")]);
}

#[test]
fn a_newer_version_is_the_only_error() {
    let errors = errors_of("lesson new\n  colour red\n  version 2\nstep a\n  quiz\n");
    assert!(
        matches!(&errors[..], [only] if only.starts_with("Line 3: This lesson has version `2`")),
        "{errors:?}"
    );
}

#[test]
fn a_file_of_another_kind_or_size_is_refused() {
    let steps = "lesson a\n".to_owned() + &"step a\n".repeat(51);
    let large = "lesson a\n".repeat(40_000);
    for (text, words) in [
        ("", "begins with"),
        ("scenario x\n", "begins with"),
        (&*steps, "at most 50"),
        (&*large, "256 KiB"),
    ] {
        assert!(
            matches!(&errors_of(text)[..], [only] if only.contains(words)),
            "{words}"
        );
    }
    assert!(errors_of("lesson a\ntitle en \"A\"")[0].contains("`step ID` is missing"));
    assert!(!lessons::is_lesson("scenario lesson\n") && lessons::is_lesson("\u{feff}-- mine\r\n\r\nlesson"));
}

#[test]
fn a_file_reads_the_same_as_editors_save_it() {
    let steps = |text: &str| {
        Lesson::parse(text)
            .unwrap_or_else(|errors| panic!("{}", errors[0]))
            .steps
    };
    let variants = [
        format!("\u{feff}{}", example().replace('\n', "\r\n")),
        example().replace("en \"Never\"", "en “Never”"),
    ];
    for variant in variants {
        assert_eq!(steps(&variant), steps(example()));
    }
    let step =
        super::step("run O1 -- dual write\nwatch\ntext en \"A -- \"\"b\"\"\"\n  de \"C\" fr \"D\"\nhint en \"E\"");
    assert_eq!(
        [step.text.text(En), step.text.text(De), step.hint.text(De)],
        ["A -- \"b\"", "C", "E"]
    );
}

#[test]
fn no_damaged_file_makes_the_reader_panic() {
    let lines: Vec<&str> = example().lines().collect();
    for (index, line) in lines.iter().enumerate() {
        let half: String = line.chars().take(line.len() * 2 / 3).collect();
        for replacement in ["", &*half] {
            let text = [&lines[..index], &[replacement], &lines[index + 1..]]
                .concat()
                .join("\n");
            for error in Lesson::parse(&text).err().unwrap_or_default() {
                assert!(
                    (1..=lines.len()).contains(&(error.line as usize)) && error.cause.has(De),
                    "{error}"
                );
            }
        }
    }
}
