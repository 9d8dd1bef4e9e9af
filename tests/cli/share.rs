//! The command `share`: a comment and a picture that a stranger understands.

use std::process::Output;

fn share(arguments: &[&str]) -> Output {
    crate::program::command()
        .arg("share")
        .args(arguments)
        .output()
        .expect("the program can be started")
}

fn out(arguments: &[&str]) -> String {
    let output = share(arguments);
    let error = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(0), "{arguments:?}: {error}");
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[test]
fn a_comment_names_verdict_reason_crash_points_a_design_that_holds_and_the_link() {
    let comment = out(&["O1", "--as", "markdown", "--url", "https://example.org/play/"]);
    let paragraphs: Vec<&str> = comment.trim_end().split("\n\n").collect();
    let [head, body, diagram, tried, offer, difference, costs @ .., link] = paragraphs.as_slice() else {
        panic!("at least seven paragraphs: {comment}");
    };
    assert!(
        matches!(costs, ["<details><summary>What it costs</summary>", list, "</details>"] if list.contains("In general")),
        "{costs:?}"
    );
    assert!(offer.contains("Crash points that hold: 4 of 5 → "), "{offer}");
    assert!(
        difference.starts_with("```diff\n") && difference.contains("\n+  table outbox"),
        "{difference}"
    );
    assert_eq!(*head, "**✗ Lost: 1 order → 0 events** · Save, then publish");
    assert!(body.starts_with("Order 1001 is saved, but its event was never sent. Shop crashed after the commit"));
    assert!(
        diagram.starts_with("```mermaid\nsequenceDiagram\n") && diagram.ends_with("\n```"),
        "{diagram}"
    );
    assert!(
        tried.contains("4 of 5 crash points hold, 1 loses order 1001."),
        "{tried}"
    );
    assert!(
        tried.contains("A design that holds: “Outbox and inbox: sent twice, shipped once”, at all 14 crash points."),
        "{tried}"
    );
    assert!(
        link.contains("](https://example.org/play/#1/O1.") && link.ends_with(')'),
        "{link}"
    );
    assert!(!comment.lines().any(|line| line.starts_with('#')), "no headings");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_comment_folds_the_settings_that_it_assumes() {
    let comment = out(&["tests/fixtures/size/hotel.crash", "--as", "markdown"]);
    let (open, rest) = comment
        .split_once("<details><summary>Assumptions</summary>\n\n- ")
        .expect("a folded block");
    let (folded, _) = rest.split_once("\n\n</details>").expect("its end");
    assert!(folded.contains("Settings assumed"), "{folded}");
    assert!(!open.contains("Settings assumed"), "{open}");
}

#[test]
fn a_design_without_a_crash_is_shown_with_its_worst_one() {
    let comment = out(&["O3", "--as", "markdown", "--url", "https://example.org/"]);
    assert!(comment.starts_with("**≡ Duplicate: 1 order → 2 events**"), "{comment}");
    // The link opens what is shown.
    let link = comment.rsplit("](").next().and_then(|rest| rest.split(')').next());
    let run = crate::program::command()
        .args(["run", link.expect("a link")])
        .output()
        .expect("the program can be started");
    assert!(String::from_utf8_lossy(&run.stdout).starts_with("O3: Duplicate."));
}

#[test]
fn without_a_public_address_the_comment_has_a_command() {
    let output = share(&["O1", "--as", "markdown"]);
    let comment = String::from_utf8_lossy(&output.stdout);
    assert!(comment.contains("`crashpoint run '#1/O1."), "{comment}");
    assert!(String::from_utf8_lossy(&output.stderr).contains("--url"));
}

/// Positions and font sizes of all texts of a picture.
fn texts(picture: &str) -> Vec<(i32, i32, i32)> {
    let elements = picture.split("<text ").skip(1);
    let number = |element: &str, key: &str| -> i32 {
        let value = element
            .split(&format!("{key}=\""))
            .nth(1)
            .and_then(|rest| rest.split('"').next());
        value.and_then(|value| value.parse().ok()).expect("a whole number")
    };
    let place = |element| (number(element, "x"), number(element, "y"), number(element, "font-size"));
    elements.map(place).collect()
}

#[test]
fn a_picture_of_any_run_has_large_type_within_its_borders() {
    for (id, words) in [
        ("O1", ["Lost", "never came", "memory wiped"]),
        ("O3", ["Duplicate", "evt-1003", "a second time"]),
        ("O5", ["Duplicate", ">after crash<", "a second time"]),
        ("O10", ["outbox", "is already there", "Warehouse"]),
        ("C15", ["", "", ""]),
        ("I8-long", ["", "", ""]),
    ] {
        for theme in ["light", "dark"] {
            let picture = out(&[id, "--as", "svg", "--theme", theme]);
            assert!(words.iter().all(|word| picture.contains(word)), "{id}: {picture}");
            assert!(!picture.contains('…'), "{id}: a text is cut: {picture}");
            // The system picture has its own coordinates, which tests/judge/picture checks.
            let (around, system) = picture.split_once("<g transform").expect("the system picture");
            let scale = system
                .split(['(', ')'])
                .nth(3)
                .and_then(|scale| scale.parse::<f64>().ok());
            assert!(scale >= Some(0.95), "{id}: the system picture has the scale {scale:?}");
            for (x, y, size) in texts(around) {
                assert!((0..=1280).contains(&x) && (20..=710).contains(&y), "{id}: {x} {y}");
                assert!(size >= 17, "{id}: a text of {size}");
            }
        }
    }
}

#[test]
fn comment_and_picture_are_available_in_german() {
    let comment = out(&["O1", "--as", "markdown", "--language", "de"]);
    assert!(comment.contains("Bestellung 1001 ist gespeichert"), "{comment}");
    assert!(out(&["O1", "--as", "svg", "--language", "de"]).contains("kam nie an"));
}

#[test]
fn texts_of_a_scenario_cannot_break_out() {
    let path = std::env::temp_dir().join(format!("crashpoint-share-{}.crash", std::process::id()));
    let text = "scenario s\n  title en \"<script>*a*</script> & @all\"\nservice S\n  at 0s sleep 1s\n";
    std::fs::write(&path, text).expect("a temporary file can be written");
    let file = path.to_str().expect("a UTF-8 path");
    let (comment, picture) = (out(&[file, "--as", "markdown"]), out(&[file, "--as", "svg"]));
    let _ = std::fs::remove_file(&path);
    assert!(comment.contains("\\<script\\>\\*a\\*"), "{comment}");
    assert!(
        !picture.contains("<script>") && picture.contains("&lt;script&gt;"),
        "{picture}"
    );
}

#[test]
fn a_comment_on_an_own_scenario_names_its_repair() {
    let comment = out(&["tests/cli/check/broken.crash", "--as", "markdown"]);
    assert!(
        comment.contains(": outbox") && comment.contains(" → ") && comment.contains("```diff\n"),
        "{comment}"
    );
}

#[test]
fn a_comment_names_what_its_design_assumes_of_another_system() {
    let path = std::env::temp_dir().join(format!("crashpoint-assumed-{}.crash", std::process::id()));
    let text = "scenario s\nbroker b\n  queue q lease 30s\noutside bank (id int unique)\nservice A\n  at 0s publish q (id = 7)\n\
                service B\n  receive q as m\n    call bank (id = m.id)\n    ack m\n\
                promise one bank for each b.q matching effect.id = cause.id\n";
    std::fs::write(&path, text).expect("a temporary file can be written");
    let file = path.to_str().expect("a UTF-8 path");
    let answers = ["markdown", "json"].map(|format| out(&[file, "--as", format]));
    let _ = std::fs::remove_file(&path);
    assert!(
        answers.iter().all(|answer| answer.contains("Holds only if")),
        "{answers:?}"
    );
}

#[test]
fn the_first_line_of_a_comment_counts_one_promise() {
    for (id, head) in [
        ("O11-skip", "Out of order: 4 events, not in order** · "),
        ("debezium", "Duplicate: 2 orders → 4 messages in orders** · "),
        ("P12", "**✗ Lost: 1 payment → 0 notices** · "),
        ("P12-topic", "**✓ Healthy: 1 message in for_accounting → 1 booking** · "),
    ] {
        let comment = out(&[id, "--as", "markdown"]);
        assert!(
            comment.lines().next().is_some_and(|line| line.contains(head)),
            "{comment}"
        );
    }
}

#[test]
fn the_diagram_of_a_run_has_the_deciding_select_and_names_messages_by_their_id() {
    let diagram = out(&["P5", "--as", "mermaid", "--run"]);
    for line in [
        "payments->>Payment_1: message pay-4711-01",
        "Payment_1->>register: select paid (no row)",
        "Payment_2->>register: select paid (no row)",
        "select paid (1 row)",
        "Message pay-4711-01 of payments is not acknowledged in time",
    ] {
        assert!(diagram.contains(line), "{line}: {diagram}");
    }
    assert!(out(&["P1", "--as", "mermaid", "--run"]).contains("select paid (no row)"));
}

#[test]
fn a_german_comment_uses_the_nouns_of_its_preset_and_says_steps_in_words() {
    let comment = out(&["P2", "--as", "markdown", "--language", "de"]);
    for words in [
        "Doppelt: 1 Auftrag → 2 Überweisungen",
        "Auftrag pay-4711-01 wurde mehrfach überwiesen",
        "stürzte nach dem Schreiben in paid ab, vor dem Bestätigen",
        "2 verdoppeln die Überweisung zu Auftrag pay-4711-01",
    ] {
        assert!(comment.contains(words), "{words}: {comment}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn two_files_give_a_review_whose_link_gives_it_again() {
    let before = "tests/fixtures/answers/refund.crash";
    let fixed = super::File::new("fixed.crash", super::out(&["repair", before, "--text=1"]).as_bytes());
    let options = ["--as=markdown", "--url=https://example.org/"];
    let review = out(&[&[before, fixed.path()], &options[..]].concat());
    assert!(
        review.starts_with("**✓ Healthy** · ") && review.contains("**What to change**"),
        "{review}"
    );
    let (_, link) = review
        .trim_end()
        .trim_end_matches(')')
        .rsplit_once('(')
        .expect("a link");
    assert_eq!(out(&[&[link], &options[..]].concat()), review);

    let noise = |number: u64| format!("-- {:x}\n", number.pow(3).wrapping_mul(0x9e37_79b9_7f4a_7c15));
    let long = std::fs::read_to_string(fixed.path()).expect("the file") + &String::from_iter((1..1500).map(noise));
    let long_file = super::File::new("long.crash", long.as_bytes());
    let review = out(&[&[before, long_file.path()], &options[..]].concat());
    assert!(review.contains("a link has at most") && review.contains(long.trim_end()));
    assert!(review.contains("The text before the change") && !review.contains("example.org"));
}
