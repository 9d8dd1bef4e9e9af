//! A finding stands at its arrow, and a baseline recognises it after changes that keep the design.

use super::{BROKEN, Folder, check_in};
use serde_json::Value;
use std::path::Path;

const ORDERS: &str = "```mermaid\nsequenceDiagram\nparticipant S as Shop\nparticipant DB as Postgres\nparticipant K as Kafka\n\
                      S->>DB: save order\nS->>K: publish OrderPlaced\n```\n";

/// Returns the lines of the findings that the baseline does not know.
fn new_lines(folder: &Folder, text: &str) -> Vec<u64> {
    folder.write("a.md", text);
    let report: Value =
        serde_json::from_str(&folder.check("a.md --baseline known.json --format json").1).expect("JSON");
    let findings = report["findings"].as_array().expect("findings").iter();
    findings.filter_map(|finding| finding["line"].as_u64()).collect()
}

fn reworded() -> String {
    ORDERS
        .replace("save order", "insert invoice")
        .replace("OrderPlaced", "InvoiceIssued")
}

#[test]
fn a_finding_keeps_its_identity_when_prose_changes_or_a_diagram_is_added_above() {
    let folder = Folder::new("identity");
    folder.write("a.md", ORDERS);
    folder.write("known.json", folder.check("a.md --format json").1);
    let login = "```mermaid\nsequenceDiagram\nUser->>Shop: log in\n```\n";
    let renamed = reworded().replace("as Shop", "as Billing Service");
    let with_user = ORDERS.replace("S->>DB", "User->>S: order\nS->>DB");
    assert_eq!(new_lines(&folder, &format!("# New\n{login}{renamed}")), [0; 0]);
    assert_eq!(new_lines(&folder, &format!("{login}{with_user}")), [0; 0]);
    assert_eq!(
        new_lines(&folder, &(reworded() + ORDERS)),
        [6],
        "only the added one is new"
    );
    assert_eq!(
        new_lines(&folder, &ORDERS.repeat(2)).len(),
        1,
        "a known finding hides one"
    );
    let other = "```mermaid\nsequenceDiagram\nBilling->>MySQL: save invoice\nBilling->>RabbitMQ: publish Issued\n```\n";
    assert_eq!(new_lines(&folder, other), [3], "another design in its place is new");
}

#[test]
fn a_baseline_without_identities_still_matches() {
    let folder = Folder::new("released-baseline");
    folder.write("a.md", ORDERS);
    let mut report: Value = serde_json::from_str(&folder.check("a.md --format json").1).expect("JSON");
    let finding = report["findings"][0].as_object_mut().expect("a finding");
    assert!(finding.remove("identity").is_some() && finding.remove("wording").is_some());
    folder.write("known.json", report.to_string());
    assert_eq!(new_lines(&folder, ORDERS), [0; 0]);
    assert_eq!(new_lines(&folder, &reworded()), [0; 0]);
    assert_eq!(new_lines(&folder, &(reworded() + ORDERS)), [6]);
}

#[test]
fn a_baseline_matches_however_the_path_is_written() {
    let (folder, checkout) = (Folder::new("paths"), Folder::new("other-checkout"));
    folder.write("designs/a.crash", BROKEN).write("a.crash", BROKEN);
    checkout.write("designs/a.crash", BROKEN);
    let absolute = format!("{}/designs", folder.0.display());
    for made_with in ["designs", &absolute] {
        let baseline = folder.check(&format!("{made_with} --format json")).1;
        folder.write("known.json", &baseline);
        for path in ["./designs/", "designs/../designs/a.crash", &absolute] {
            assert_eq!(folder.check(&format!("{path} --baseline known.json")).0, 0, "{path}");
        }
        assert_eq!(folder.check("a.crash --baseline known.json").0, 1);
        assert_eq!(
            checkout
                .write("known.json", baseline)
                .check(". --baseline known.json")
                .0,
            0
        );
    }
}

#[test]
fn a_finding_of_the_exact_form_stands_at_its_arrow() {
    let designs = Path::new(crate::ROOT).join("tests/released/7147834/designs");
    let (_, out, _) = check_in(&designs, "invoice.mmd");
    assert!(out.starts_with("invoice.mmd:12:1: error: lost"), "{out}");
    assert!(out.contains("invoice.mmd:14:1: note: broken promise"), "{out}");
}

#[test]
fn a_promise_that_was_not_drawn_stands_at_the_arrow_of_its_effect() {
    let folder = Folder::new("promise-place");
    let (_, out, _) = folder.write("a.md", ORDERS).check(".");
    assert!(out.contains("a.md:7:1: note: broken promise"), "{out}");
}
