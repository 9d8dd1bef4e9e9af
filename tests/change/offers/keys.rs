//! Each key that an offer writes identifies the work. The names of its fields do not matter.

use super::*;

fn only_offer(text: &str) -> String {
    let [offer] = &offers(text)[..] else {
        panic!("not one offer for\n{text}")
    };
    assert!(swept(&offer.text).verdict().is_healthy(), "{}", offer.text);
    offer.text.clone()
}

#[test]
fn the_id_of_the_job_is_passed_to_an_inbox() {
    let usual = textbook_input("inbox-keyed-by-recipient");
    for design in [
        usual.replace("recipient", "account"),
        usual
            .replace("send(id)", "send(request_id)")
            .replace(":id)", ":request_id)"),
        usual.replace("'document-1'", "1"),
        usual,
    ] {
        let text = only_offer(&design);
        assert!(
            text.contains(", job.id)") && text.contains("('Post', :message_id::text)"),
            "{text}"
        );
    }
}

#[test]
fn a_message_without_an_id_gets_one() {
    let design = replaced(&textbook_input("inbox-keyed-by-recipient"), "id = 'document-1', ", "");
    let design = replaced(&design, "service Mailer\n", "service Mailer on db\n");
    let design = replaced(
        &design,
        "call Post.send(job.recipient)",
        "insert into letters (recipient) values (:job.recipient)",
    );
    let text = &first(&design).text;
    assert!(
        text.contains("(id = fresh('message'), ") && text.contains(":job.id::text"),
        "{text}"
    );
}

#[test]
fn the_key_of_a_party_is_never_only_an_account() {
    let design = "scenario top-up
broker bus
  queue topups
outside bank (account int)
service Kiosk
  at 0s publish topups (id = 'topup-1', account = 7)
service Wallet
  receive topups as m
    call bank (account = m.account)
    ack m
promise one bank for each bus.topups matching effect.account = cause.account
";
    for design in [design.to_owned(), replaced(design, "id = 'topup-1', ", "")] {
        let text = with_edit(&design, "idempotency-key").expect("an offer").text;
        assert!(
            text.contains("unique (account, message_key)") && text.contains("message_key = m.id"),
            "{text}"
        );
    }
}

#[test]
fn the_key_of_a_cause_with_several_messages_is_no_id() {
    for name in ["account-as-cause", "message-for-each-line", "two-messages-for-an-order"] {
        let offer = first(&textbook_input(name));
        assert_eq!(named(&offer), "repair outbox + inbox", "{name}");
        let has_id = offer.text.contains("-outbox-' || row.position, ") && offer.text.contains(":m.id::text");
        assert!(has_id, "{}", offer.text);
    }
}

#[test]
fn a_call_for_each_recipient_gets_no_inbox() {
    assert_eq!(with_edit(&text("handler-without-id"), "inbox"), None);
}

#[test]
fn an_id_is_not_made_of_the_body() {
    let text = only_offer(&textbook_input("id-made-of-the-body"));
    assert!(
        text.contains("(id = 'One-' || 1, ") && text.contains("(id = 'Two-' || 1, "),
        "{text}"
    );
}

#[test]
fn an_id_is_made_before_the_loop_that_retries() {
    let text = repaired_by_command(&textbook_input("id-made-in-a-loop"), "Repair: stable key");
    assert!(text.contains("    new_id = fresh('msg')\n    repeat 3 times"), "{text}");
}
