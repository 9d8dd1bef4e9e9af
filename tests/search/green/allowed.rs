//! A difference has two answers: a line that allows it, and a promise that forbids it.

use super::doubts::{json, kinds};
use super::{command, doubtful, replaced, swept};

#[test]
#[ignore = "slow: make test-all"]
fn each_difference_can_be_allowed_and_forbidden_by_a_printed_line() {
    for (name, place) in [
        ("receive-count", "db.inbox.receive_count"),
        ("log-row", "db.request_log"),
        ("last-error", "shop.outbox.last_error"),
        ("advice-in-a-circle", "app.members.status"),
        ("thirty-days-twice", "db.plans.paid_until"),
        ("token-balance", "db.wallets.token_balance"),
        ("output-is-lost", "mq.output"),
    ] {
        let text = doubtful(name);
        let doubt = &json(&["run", "--json"], &text)["doubts"][0];
        let [allow, forbid] =
            ["allow", "forbid"].map(|key| doubt[key].as_str().unwrap_or_else(|| panic!("{name}: {doubt}")));
        assert_eq!(allow, format!("allow differences in {place}"));
        for name in ["run", "sweep", "check", "repair"] {
            let (_, printed) = command(&[name], &text);
            assert!(printed.contains(allow) && printed.contains(forbid), "{printed}");
        }

        assert_eq!(kinds(&format!("{text}{allow}\n")), [""; 0], "{name}");
        for lines in [forbid.to_owned(), format!("{allow}\n{forbid}")] {
            let promised = crashpoint::load(&format!("{text}{lines}\n")).expect("a valid text");
            assert!(
                promised.run().verdict().is_healthy() && promised.sweep().verdict().kind().is_some(),
                "{name}: {lines}"
            );
        }
    }
}

#[test]
fn an_allowed_column_hides_neither_another_column_nor_a_row() {
    let both = replaced(
        &doubtful("token-balance"),
        "token_balance + 1",
        "token_balance + 1, paid = paid + 5",
    );
    let both = replaced(&both, "int not null)", "int not null, paid int default 0)")
        + "allow differences in db.wallets.token_balance\n";
    assert_eq!(
        json(&["run", "--json"], &both)["doubts"][0]["subject"],
        "db.wallets.paid"
    );
    assert_eq!(
        kinds(&(doubtful("log-row") + "allow differences in db.request_log.payment_id\n")),
        ["difference"]
    );
}

#[test]
fn its_words_stay_names_and_an_unknown_name_is_an_error() {
    let text = doubtful("log-row")
        .replace("request_log", "allow")
        .replace("payment_id", "differences");
    let text = replaced(&text, "    ack m", "    allow = 1\n    ack m");
    assert!(
        swept(&format!("{text}allow differences in db.allow.differences, db.allow\n"))
            .doubts()
            .is_empty()
    );
    for (place, said) in [
        ("db.allow.diferences", "`differences`"),
        ("db.payment", "`payments`"),
        ("", "xpected"),
    ] {
        let (status, printed) = command(&["run"], &format!("{text}allow differences in {place}\n"));
        assert!(status == 2 && printed.contains(said), "{printed}");
    }
}
