//! An offer names what it costs and what it rests on.

use super::*;

#[test]
fn a_transaction_around_a_call_says_so_and_ranks_below_a_key() {
    let text = "scenario s\ndatabase d\n  table jobs (id int primary key, done boolean default false)\n  insert into jobs (id) values (1)\n\
        outside bank (job int) takes 10min\nservice Worker x2 on d\n  every 1min\n    job = select id from jobs where not done\n    \
        if not job done\n    call bank (job = job.id)\n    update jobs set done = true where id = :job.id\n\
        promise one bank for each d.jobs matching effect.job = cause.id\n";
    let (one_worker, mut seen) = (replaced(&fixture("long-call"), "mail", "bank"), 0);
    for text in [text, &one_worker, &fixture("long-call")] {
        let all = offers(text);
        let key = all.iter().position(|offer| offer.edits == ["idempotency-key"]);
        for (index, offer) in all.iter().enumerate() {
            let is_spanning = |(before, after): (&str, &str)| {
                before.contains("begin") && !before.contains("commit") && after.contains("commit")
            };
            let spans = offer.text.split_once("    call ").is_some_and(is_spanning);
            let says = offer
                .remaining
                .iter()
                .any(|caveat| matches!(caveat, Caveat::CallInTransaction(_)));
            assert_eq!(says, spans, "{}", offer.text);
            assert!(!spans || key.is_none_or(|key| key < index), "{:?}", offer.edits);
            seen += usize::from(spans);
        }
    }
    assert!(seen > 0);
}

#[test]
fn an_inbox_stores_the_id_of_the_message_and_says_when_it_has_none() {
    let original = text("partition-key-beside-event-id");
    let all = offers(&original);
    assert_eq!(named(&all[0]), "repair inbox");
    assert!(all[0].text.contains(":m.event_id::text"), "{}", all[0].text);
    let is_warned = |offer: &Offer| {
        offer
            .caveats(Language::En)
            .iter()
            .any(|own| own.starts_with("The inbox takes number for the id"))
    };
    let other = first(&replaced(
        &original,
        ", event_id = r",
        ", entity = r.entity, number = r",
    ));
    assert!(other.text.contains(":m.number::text"), "{}", other.text);
    assert_eq!((is_warned(&all[0]), is_warned(&other)), (false, true));
}

#[test]
fn a_lock_during_slow_work_says_how_long_it_is_held() {
    let caveats = first(&text("job-not-added-again")).caveats(Language::En);
    assert!(
        caveats
            .iter()
            .any(|own| own.contains("holds its row locks for up to 10 min,")),
        "{caveats:?}"
    );
}

#[test]
fn no_switch_is_offered_and_the_remark_says_what_was_tried() {
    assert_eq!(offers(&text("paused-in-memory")), []);
    let said = command(&["repair"], &text("paused-in-memory")).1;
    assert!(said.contains("Tried: ") && said.contains("inbox"), "{said}");
    for name in ["relay-on-rabbitmq", "partition-key-beside-event-id"] {
        let broker = |text: &str| text.lines().find(|line| line.starts_with("broker")).map(str::to_owned);
        assert!(
            offers(&text(name))
                .iter()
                .all(|offer| broker(&offer.text) == broker(&text(name)))
        );
    }
}

#[test]
fn an_offer_has_the_doubts_that_compare_with_a_sound_run() {
    let caveats = |name| first(&text(name)).caveats(Language::En).join(" ");
    let gap = caveats("claim-with-unpromised-call");
    assert!(gap.contains("renderer gets 2 calls instead of 1"), "{gap}");
}

#[test]
fn an_outbox_for_a_call_keeps_the_order_of_calls_and_names_its_price() {
    let offer = first(&text("call-before-save"));
    let caveats = offer.caveats(Language::En).join(" ");
    assert!(caveats.contains("committed before psp is called"), "{caveats}");
    for offer in offers(&text("two-calls-in-order")) {
        let (_, out) = command(&["trace"], &replaced(&offer.text, "down crm at 0s for 2min", ""));
        assert!(
            out.find("call-mail").expect("a mail") < out.find("call-crm").expect("a call"),
            "{}",
            offer.text
        );
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn an_offer_names_its_costs_and_no_fault_that_plays_no_part() {
    let said = |name| offers(&text(name))[0].caveats(Language::En).join(" ");
    for (name, cost) in [
        ("lock-over-two-calls", "stays open while mail works"),
        ("lock-over-two-calls", "stays open while mollie_api works"),
        (
            "lock-over-two-calls",
            "“Duplicate” under other faults: lose request, lose reply",
        ),
        ("refused-commit-hides-key", "Holds only if clickhouse drops repeats"),
        (
            "previous-message-acknowledged",
            "ends with 2 open messages instead of 1",
        ),
        ("mark-behind-async-loop", "can be repeated"),
        (
            "refused-commit-leaves-dead-letter",
            "leave a dead letter: lose request, refuse request",
        ),
    ] {
        assert!(said(name).contains(cost), "{name}: {}", said(name));
    }
}

#[test]
fn an_offer_names_the_rule_of_the_client_that_it_needs() {
    let caveats = offers_for("swallowed-error-on-kafka")[0].caveats(Language::En);
    assert!(caveats.iter().any(|own| own.contains("seeks back")), "{caveats:?}");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_patch_is_sound_or_withheld_or_names_its_cost() {
    assert_told(
        "repair",
        "offers",
        phrases(include_str!("../../fixtures/offers/phrases.tsv")),
    );
}

#[test]
fn an_offer_names_a_fault_that_the_original_survived() {
    let caveats = offers(&text("replay-without-record"))[0]
        .caveats(Language::En)
        .join(" ");
    assert!(
        caveats.contains("“Duplicate” under other faults: ") && caveats.contains("lose reply"),
        "{caveats}"
    );
    assert!(!caveats.contains("transaction stays open"), "{caveats}");
}

#[test]
fn repair_tells_unchecked_crash_points_from_broken_ones() {
    let (_, out) = command(&["repair"], &text("../public-reports/run-and-schedule-commit-apart"));
    assert!(
        out.contains("0 of 8 crash points hold. At 7 of the others no promise breaks"),
        "{out}"
    );
    let (_, out) = command(&["repair"], &text("../public-reports/lost-answer-repeats-audit-row"));
    assert!(out.contains("the text's own run is “Duplicate”"), "{out}");
}

#[test]
fn an_offer_names_no_edit_that_a_later_one_has_undone() {
    let all = offers(&text("task-before-its-row"));
    assert_eq!(
        all[0].edits,
        ["outbox", "acknowledge-last", "idempotency-key", "safe-publish"]
    );
    assert_eq!(
        all[2].edits,
        ["perhaps-twice", "outbox", "acknowledge-last", "safe-publish"]
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn an_offer_names_a_call_in_a_transaction_that_no_run_has_reached() {
    // The handler keeps the call out of an outbox.
    let handler = "m.order_id)\n      on error update orders set status = 'unmailed' where id = 1\n    ack m";
    let all = offers(&replaced(&text("two-services-mail"), "m.order_id)\n    ack m", handler));
    let locking = Vec::from_iter(all.iter().filter(|offer| offer.edits.contains(&"lock-rows")));
    assert!(!locking.is_empty());
    for offer in locking {
        let caveats = offer.caveats(Language::En).join(" ");
        assert!(
            caveats.contains("stays open while mail works") && !caveats.contains("committed before mail"),
            "{caveats}"
        );
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn an_offer_names_what_its_change_costs() {
    for (name, edit, cost) in [
        ("bulk-call-fails-in-part", "resend-failed", "holds up all later work"),
        ("stop-before-position", "deduplication", "same id is dropped, too"),
        ("two-pollers-one-batch", "lock-rows", "rolls back the rows before it"),
        ("call-a-service", "inbox", "The inbox takes order_id"),
    ] {
        let all = offers(&text(name));
        let offer = all.iter().find(|offer| offer.edits.contains(&edit));
        let caveats = offer.map(|offer| offer.caveats(Language::En).join(" "));
        assert!(
            caveats.as_ref().is_some_and(|own| own.contains(cost)),
            "{name}: {caveats:?}"
        );
    }
}
