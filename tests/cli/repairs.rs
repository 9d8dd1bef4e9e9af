//! Offers of repairs, and the assumptions of a design.

use super::{File, crashpoint, error, json, out, status};

const DUAL_WRITE: &str = include_str!("check/broken.crash");

/// Holds only because the bank drops a repeated charge.
const KEYED: &str = "scenario keyed
broker b
  queue q
outside bank (id int unique)
service Shop
  at 0s publish q (id = 1)
service Billing
  receive q as m
    call bank (id = m.id)
    ack m
promise one bank for each b.q matching effect.id = cause.id
";

#[test]
fn each_offer_is_printed_with_its_caveats_and_difference_and_its_text_has_its_count() {
    let file = File::new("offers.crash", DUAL_WRITE.as_bytes());
    let (output, report) = (
        crashpoint(&["repair", file.path()]),
        json(&["repair", file.path(), "--json"]),
    );
    assert_eq!((output.status.code(), &report["verdict"]), (Some(1), &"lost".into()));
    let printed = String::from_utf8(output.stdout).expect("UTF-8");
    let offers = report["offers"].as_array().expect("offers");
    assert!(printed.contains("outbox") && printed.contains("\n    + "), "{printed}");
    for (number, offer) in (1..).zip(offers) {
        let lines = ["caveats", "difference"].map(|key| offer[key].as_array().expect("lines"));
        for line in lines.into_iter().flatten().chain([&offer["change"]]) {
            assert!(printed.contains(line.as_str().expect("a line")), "{line}\n{printed}");
        }
        let text = out(&["repair", file.path(), &format!("--text={number}")]);
        let swept = json(&["sweep", File::new("offered.crash", text.as_bytes()).path(), "--json"]);
        assert_eq!(swept["counts"]["healthy"], offer["after"]["holding"], "{text}");
    }
    assert!(error(&["repair", file.path(), "--text=9"]).contains("no offer 9"));
}

#[test]
fn a_broken_run_names_the_best_offer() {
    let best = &json(&["repair", "O1", "--json"])["offers"][0];
    let printed = out(&["run", "O1"]);
    assert!(
        printed.contains(best["change"].as_str().expect("a sentence")),
        "{printed}"
    );
}

#[test]
fn a_design_that_holds_gets_no_offer() {
    assert_eq!(
        out(&["repair", "O10"]).lines().next(),
        Some("O10: All 14 crash points hold.")
    );
    assert_eq!(json(&["repair", "O10", "--json"])["offers"], serde_json::json!([]));
    assert_eq!(status(&["repair", "O10"]), Some(0));
}

#[test]
fn a_result_names_the_feature_of_another_system_that_it_relies_on() {
    let file = File::new("keyed.crash", KEYED.as_bytes());
    for command in ["run", "sweep", "repair"] {
        let assumptions = &json(&[command, file.path(), "--json"])["assumptions"];
        let sentence = assumptions[0].as_str().expect("an assumption");
        assert!(
            sentence.contains("bank") && out(&[command, file.path()]).contains(sentence),
            "{command}"
        );
        assert_eq!(json(&[command, "O1", "--json"])["assumptions"], serde_json::json!([]));
    }
}

#[test]
fn check_meets_an_expected_finding_at_any_crash_point() {
    let check = |name: &str, text: &str| {
        let text = format!("{text}\nexpect lost\n");
        status(&["check", File::new(name, text.as_bytes()).path()])
    };
    assert_eq!(check("expected.crash", DUAL_WRITE), Some(0));
    assert_eq!(check("unexpected.crash", include_str!("check/repaired.crash")), Some(1));
}
