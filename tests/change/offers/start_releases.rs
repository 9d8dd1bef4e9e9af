//! Claims that only a start releases are released periodically.

use super::*;

const RELEASE: &str = "update jobs set state = 'new' where state = 'taken' and taken_at < now() - interval '5 minutes'";
const REGISTER: &str = "insert into boots (id) values (1) on conflict do nothing";

/// The fixture whose worker starts with these lines.
fn starting(lines: &[&str]) -> String {
    let text = replaced(&text("release-at-start"), RELEASE, &lines.join("\n    "));
    replaced(
        &text,
        "outside mail",
        "  table boots (id int primary key)\noutside mail",
    )
}

fn repaired(text: &str) -> String {
    let offer = first(text);
    assert_eq!(named(&offer), "repair release-periodically", "{text}");
    assert!(swept(&offer.text).verdict().is_healthy(), "{}", offer.text);
    offer.text
}

fn assert_has(text: &str, lines: &str) {
    assert!(text.contains(lines), "missing:\n{lines}\nin:\n{text}");
}

#[test]
fn a_start_that_only_releases_becomes_a_timer() {
    let text = repaired(&text("release-at-start"));
    assert_has(
        &text,
        &format!("Worker on shop\n  every 1min\n    {RELEASE}\n  every 10s\n"),
    );
}

#[test]
fn other_work_stays_at_the_start() {
    let by_cutoff = RELEASE.replace("now() - interval '5 minutes'", ":cutoff");
    let text = repaired(&starting(&["cutoff = now() - 5min", REGISTER, &by_cutoff]));
    assert_has(&text, &format!("  start\n    {REGISTER}\n  every 10s\n"));
    assert_has(
        &text,
        &format!("  every 1min\n    cutoff = now() - 5min\n    {by_cutoff}\n"),
    );
}

#[test]
fn a_release_of_several_lines_keeps_its_transaction() {
    let release = [
        "old = select id from jobs where state = 'taken' and taken_at < now() - interval '5 minutes' for update",
        "for job in old",
        "  update jobs set state = 'new' where id = :job.id",
    ]
    .join("\n    ");
    let text = repaired(&starting(&["begin", REGISTER, &release, "commit"]));
    assert_has(&text, &format!("  start\n    begin\n    {REGISTER}\n    commit\n"));
    assert_has(&text, &format!("  every 1min\n    begin\n    {release}\n    commit\n"));

    let text = repaired(&starting(&[REGISTER, "begin", &release, "commit"]));
    assert_has(&text, &format!("  start\n    {REGISTER}\n  every 10s\n"));
}

#[test]
#[ignore = "slow: make test-all"]
fn the_spelling_of_the_release_does_not_matter() {
    let usual = text("release-at-start");
    for text in [
        replaced(&usual, "start\n    ", "start "),
        replaced(&usual, "scenario release-at-start", "scenario short\n  until 3min"),
        starting(&["recover()\n  handle recover()", RELEASE]),
        starting(&["recover()\n  handle recover()", REGISTER, RELEASE]),
        replaced(&usual, " - interval '5 minutes'", "").replace("= now()", "= now() + interval '5 minutes'"),
    ] {
        repaired(&text);
    }
}

#[test]
fn a_release_in_the_first_pass_of_a_poller_leaves_its_branch() {
    let text = repaired(&text("../public-reports/reclaim-only-on-first-tick"));
    assert!(!text.contains("recovered"), "{text}");
}

#[test]
fn a_release_that_asks_for_no_age_would_take_living_claims() {
    for condition in ["", " and taken_at < now()"] {
        let release = format!("update jobs set state = 'new' where state = 'taken'{condition}");
        let text = starting(&[&release]) + "refuse Worker.call-mail.1\n";
        assert_eq!(with_edit(&text, "release-periodically"), None, "{text}");
    }
}
