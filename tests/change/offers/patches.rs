//! The lines of an offer fit the code around them.

use super::*;

#[test]
fn a_number_is_tried_as_a_cure() {
    let text = "scenario s\nbroker b\n  queue q expires 10s drop\ndatabase d\n  table done (id int primary key)\nservice A\n  at 0s publish q (id = 1)\n\
        service B on d from 20s\n  receive q as m\n    insert into done (id) values (:m.id) on conflict do nothing\n    ack m\n\
        promise one d.done for each b.q matching effect.id = cause.id\n";
    let all = offers(text);
    assert_eq!((all[0].kind, &*all[0].edits), (OfferKind::Step, &["number"][..]));
    assert!(
        [Caveat::LongerFaults, Caveat::NoExactBorder]
            .iter()
            .all(|caveat| all[0].remaining.contains(caveat))
    );
    let sweep = crashpoint::load(&all[0].text).unwrap().sweep();
    assert!(
        sweep.crashes().iter().all(|crash| crash.verdict().is_healthy()),
        "{sweep}"
    );
    assert_eq!(sweep.doubts()[0].kind, "long-restart");
}

#[test]
fn a_consumer_that_repeats_work_gets_the_inbox_of_the_switch() {
    // The word in the name of the table does not make it an inbox.
    let text = "scenario s\nbroker b\n  queue q\ndatabase d\n  table inbox_mails (id int)\nservice A\n  at 0s publish q (id = 1)\n\
        service B on d\n  receive q as m\n    insert into inbox_mails (id) values (:m.id)\n    ack m\n\
        promise one d.inbox_mails for each b.q matching effect.id = cause.id\n";
    let first = &offers(text)[0];
    assert_eq!(first.edits, ["inbox"]);
    let all = switches::switches(&first.text, &support::read(&first.text));
    assert_eq!(
        switches::find(&all, "inbox").expect("the switch").current().name(),
        "same-transaction"
    );
}

#[test]
fn a_message_that_fails_is_given_back_without_its_batch() {
    let text = replaced(
        &text("batch-without-inbox"),
        "      insert",
        "      if r.id = 0 fail\n      insert",
    );
    let text = replaced(&text, "  at 0s", "  at 0s publish work (id = 0)\n  at 0s");
    let text = replaced(
        &replaced(&text, "queue work", "queue work attempts 2 drop"),
        "batch 10",
        "batch 10 within 1s",
    );
    let text = replaced(
        &text,
        "promise one app.results for each bus.work",
        "promise at least one app.results for each bus.work where id > 0",
    );
    let all = offers(&text);
    assert!(
        all.iter()
            .any(|offer| offer.edits.contains(&"acknowledge-each") && offer.text.contains("nack r")),
        "{all:?}"
    );
}

#[test]
fn an_acknowledgement_stays_in_its_transaction() {
    let offer = first(&text("ack-in-one-branch"));
    assert_eq!(named(&offer), "repair acknowledge-last");
    assert!(
        offer.text.contains("\n    ack m\n    commit on bus\n"),
        "{}",
        offer.text
    );
}

#[test]
fn a_line_at_the_end_of_a_block_is_not_shown_as_its_first() {
    let old = "service S\n  receive q batch 2 as ms\n    for m in ms\n      sleep 1s\n";
    let lines = crashpoint::change::edits::difference(old, &format!("{old}    ack ms\n"));
    let lines = Vec::from_iter(lines.iter().map(|line| line.text.trim()));
    assert_eq!(lines, ["service S", "receive q batch 2 as ms", "…", "ack ms"]);
}

#[test]
fn an_error_that_is_passed_on_is_no_duplicate_key() {
    let offer = with_edit(&text("error-only-logged"), "raise-error").expect("an offer");
    let crashed = offer.text.clone() + "promise no bus.events.dead\ncrash before Consumer.ack.1 restart 5s\n";
    assert_eq!(support::kinds(&crashed), [""; 0]);
}

#[test]
fn one_handler_fetches_one_message() {
    let offer = with_edit(&text("parallel-with-prefetch"), "one-handler").expect("an offer");
    assert!(offer.text.contains("receive tasks prefetch 1 as m"), "{}", offer.text);
    assert!(offer.caveats(Language::En).join(" ").contains("Throughput falls"));
}

#[test]
fn a_relay_keeps_the_time_limit_of_its_call() {
    let offer = with_edit(&text("call-with-time-limit"), "outbox").expect("an offer");
    let (_, relay) = offer.text.split_once("service Relay").expect("a relay");
    assert!(relay.contains(") within 10s\n"), "{}", offer.text);
}

#[test]
fn a_select_that_skips_locked_rows_only_gets_its_transaction() {
    let first = &offers(&text("skip-locked-without-transaction"))[0];
    assert_eq!(first.edits, ["lock-rows"]);
    assert!(
        first.text.contains("begin") && first.text.contains("for update skip locked"),
        "{}",
        first.text
    );
}

#[test]
fn an_outbox_is_in_the_database_of_the_work() {
    let original = text("work-in-second-database");
    let publish = "    publish process";
    let with_cleanup = replaced(
        &original,
        publish,
        &format!("    delete from objects where path = 'old'\n{publish}"),
    );
    for text in [original, with_cleanup] {
        let offer = with_edit(&text, "outbox").expect("an outbox");
        assert!(
            offer.text.contains("begin on db") && offer.text.contains("service ApiRelay on db"),
            "{}",
            offer.text
        );
    }
}

#[test]
fn an_inbox_is_in_the_database_of_the_promised_work() {
    let offer = with_edit(&text("audit-in-first-database"), "inbox").expect("an inbox");
    assert!(
        offer.after.holding == offer.after.points && offer.text.contains("begin on shop"),
        "{}",
        offer.text
    );
}

#[test]
fn a_new_unique_index_skips_no_update() {
    let offer = with_edit(&text("update-or-insert"), "unique-index").expect("an index");
    assert!(!offer.text.contains("on duplicate"), "{}", offer.text);
}

#[test]
fn an_outbox_in_a_handler_joins_the_transaction_of_its_caller() {
    let offer = with_edit(&text("publish-in-callers-transaction"), "outbox").expect("an outbox");
    assert_eq!(offer.text.matches("begin").count(), 1, "{}", offer.text);
}

#[test]
fn a_sweeper_leaves_finished_rows_alone() {
    let offer = with_edit(&text("finished-row-keeps-owner"), "reclaim").expect("a sweeper");
    let (before, _) = offer.text.split_once("\ndelay ").expect("a fault");
    let later = replaced(before, "\ndatabase", "\n  until 10min\ndatabase");
    let promises = "\npromise no pg.batches where processor is null\npromise at most 1 inference\n";
    let (status, said) = command(&["run"], &(later + promises));
    assert_eq!(status, 0, "{said}");
}

#[test]
fn a_new_transaction_of_a_handler_never_reaches_into_its_caller() {
    for name in ["return-to-writing-caller", "handler-in-wider-transaction"] {
        let mut all = offers(&text(name));
        all.retain(|offer| offer.text.contains("handle buy(id)\n    begin"));
        assert!(!all.is_empty(), "{name}");
        for offer in all {
            assert!(offer.text.contains("      rollback\n      return"), "{}", offer.text);
        }
    }
    assert!(with_edit(&text("../public-reports/orders-pass-stock-check"), "lock-rows").is_some());
}

#[test]
fn a_patch_fits_the_code_around_it() {
    for (name, right, wrong) in [
        (
            "found-row-answers-false",
            "on duplicate\n      return false",
            "      return true",
        ),
        ("message-without-id", ":m.id::text", ":m.doc::text"),
        (
            "publish-in-broker-transaction",
            "insert into outbox",
            "\n    begin on bus",
        ),
    ] {
        let text = &offers_for(name)[0].text;
        assert!(text.contains(right) && !text.contains(wrong), "{text}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_run_without_an_end_gets_its_repair() {
    for (name, edits) in [
        ("failing-rows-fill-limit", &["park-row"][..]),
        ("../public-reports/failing-event-at-head", &["park-row"]),
        ("call-outlasts-each-lease", &["renew-lease", "idempotency-key"]),
        ("ack-forgotten", &["inbox", "add-ack"]),
    ] {
        let offer = &offers_for(name)[0];
        assert_eq!((offer.kind, &*offer.edits), (OfferKind::Repair, edits), "{name}");
        assert!(offer.counts(Language::En).starts_with("not counted → "), "{name}");
        assert_eq!(command(&["sweep"], &offer.text).0, 0, "{name}");
    }
}

#[test]
fn an_outage_parks_no_row() {
    let text = format!(
        "{}\ndown Transport at 0s for 5min\n",
        offers_for("failing-rows-fill-limit")[0].text
    );
    let (status, out) = command(&["run"], &text.replace("999", "9"));
    assert_eq!(status, 0, "{out}");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_fault_follows_its_statement_to_the_relay() {
    let mut all = offers(&text("second-publish-lost"));
    all.retain(|offer| offer.text.contains("publish hooks (id = 'evt_1'"));
    assert!(
        !all.is_empty() && all.iter().all(|offer| offer.text.contains("Relay.publish-hooks.1")),
        "{all:?}"
    );
}

#[test]
fn every_claim_of_a_table_stores_its_time() {
    let offer = offers(&text("two-services-claim")).remove(0);
    assert_eq!(
        offer.text.matches("status = 'RUNNING', claimed_at = now()").count(),
        2,
        "{}",
        offer.text
    );
}

#[test]
fn a_new_key_for_each_try_becomes_that_of_the_promised_item() {
    let in_variable = text("new-key-for-each-try");
    let inline = replaced(&in_variable, "    k = fresh('idem')\n", "");
    let inline = replaced(&inline, "idem_key = k", "idem_key = fresh('idem')");
    for text in [in_variable, inline] {
        let first = offers(&text).into_iter().next().expect("an offer");
        assert_eq!(first.edits, ["stable-key"]);
        assert!(
            first.after.holding == first.after.points && first.text.contains("= 'idem' || '-' || m.refund_id"),
            "{}",
            first.text
        );
    }
}

#[test]
fn a_stable_key_keeps_two_requests_about_one_order_apart() {
    let first = offers(&text("refund-with-request-id"))
        .into_iter()
        .next()
        .expect("an offer");
    assert!(
        first.text.contains("key = 'rf' || '-' || m.order_id || '-' || m.id"),
        "{}",
        first.text
    );
}

#[test]
fn messages_are_grouped_by_the_keys_that_they_have() {
    let first = offers(&text("keys-without-groups")).remove(0);
    assert_eq!(first.edits, ["group-by-key"]);
    assert_eq!(first.text.matches("key = 'a'").count(), 3, "{}", first.text);
}

#[test]
fn a_queue_that_begins_to_store_its_messages_gets_acknowledgements() {
    let all = offers(&text("receiver-without-ack"));
    let stored = Vec::from_iter(all.iter().filter(|offer| offer.edits.contains(&"durable-queue")));
    assert!(
        !stored.is_empty() && stored.iter().all(|offer| offer.text.contains("ack m")),
        "{all:?}"
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn a_claim_is_checked_before_its_work() {
    for (name, condition) in [
        ("claim-without-condition", "where id = :job.id and locked_by is null\n"),
        ("claim-without-check", "where id = :job.id and status = 'queued'\n"),
    ] {
        let offer = offers(&text(name)).remove(0);
        let checked = format!("{condition}    if claimed > 0\n      call ");
        assert!(offer.text.contains(&checked), "{}", offer.text);
    }
}

#[test]
fn a_handler_gives_a_repeated_request_its_usual_answer() {
    let offer = offers(&text("handler-answers-200")).remove(0);
    assert!(offer.text.contains("rollback\n      return 200\n"), "{}", offer.text);
}

#[test]
fn a_message_that_was_given_back_is_not_acknowledged_too() {
    let offer = offers(&text("nack-after-early-ack")).remove(0);
    assert!(
        offer.text.contains("      nack m\n      done\n    ack m\n"),
        "{}",
        offer.text
    );
}
