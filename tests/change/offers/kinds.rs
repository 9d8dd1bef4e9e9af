//! Offers for a broken design, and the check that judges them.

use crate::support::whole_sweep;
use crashpoint::base::texts::{self, Language};
use crashpoint::catalog::scenarios;
use crashpoint::change::edits::{Caveat, LineChange, Offer, OfferKind, OfferSearch};
use crashpoint::engine::simulation;
use crashpoint::judge::load;
use crashpoint::judge::verdict::{self, Verdict};
use crashpoint::model::program::FindingKind::{Duplicate, Lost, Phantom};
use crashpoint::model::program::{Fault, FaultKind, Scenario};
use crashpoint::search::{CheckLimits, CheckState, Circumstance, DesignCheck, FaultFilter, Search, SearchQuery};
use std::rc::Rc;

const EVENTS_MAX: u32 = 10_000;
const DEDUPLICATED_JOB: &str = include_str!("../../fixtures/repairs/deduplicated-job.crash");
const LUCKY_OUTBOX: &str = include_str!("../../fixtures/repairs/lucky-outbox.crash");
const ONE_ATTEMPT: &str = include_str!("../../fixtures/repairs/one-attempt.crash");
const DEAD_WAKER: &str = include_str!("../../fixtures/repairs/dead-waker.crash");
const WEBHOOK_AND_MAIL: &str = include_str!("../../fixtures/repairs/webhook-and-mail.crash");

/// The consumer acknowledges before its work, so a crash between them loses the message.
const ACK_FIRST: &str = "\
scenario own

database d
  table done (id int primary key)
broker b
  queue q

service Sender
  at 0s publish q (id = 7)
service Worker on d
  receive q as job
    ack job
    insert into done (id) values (:job.id) on conflict do nothing

crash after Worker.ack.1 restart 5s

promise one d.done for each b.q matching effect.id = cause.id
  waiting in b.q where id = cause.id
";

/// Saves, charges, then sends a mail.
const CHECKOUT: &str = "\
scenario own

database shop
  table orders (id int primary key)
outside card (order_id int, amount int)
outside mail (order_id int, amount int)

service Shop on shop
  at 0s
    begin
    insert into orders (id) values (7)
    commit
    call card (order_id = 7, amount = 50)
    call mail (order_id = 7, amount = 0)

crash after Shop.commit.1 restart 5s

promise one card for each shop.orders matching effect.order_id = cause.id
promise one mail for each shop.orders matching effect.order_id = cause.id
";

fn preset(id: &str) -> &'static str {
    scenarios::find(id).expect("a preset").text
}

fn read(text: &str) -> (Rc<Scenario>, Vec<Fault>) {
    let scenario = load::read(text).unwrap_or_else(|_| panic!("invalid: {text}"));
    let faults = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    (Rc::new(scenario), faults)
}

fn check(text: &str) -> DesignCheck {
    let (scenario, faults) = read(text);
    DesignCheck::new(&scenario, &faults, CheckLimits::events(EVENTS_MAX))
}

/// The offers and the remark. Each offer is held against what it says.
fn searched(text: &str) -> (Vec<Offer>, String) {
    let mut search = OfferSearch::new(text, &read(text).0);
    while !search.advance(10_000) {}
    search.offers().iter().for_each(|offer| assert_true(text, offer));
    let remark = search.remark(Language::En).unwrap_or_default();
    (search.offers().to_vec(), remark)
}

fn assert_true(original: &str, offer: &Offer) {
    let (scenario, faults) = read(&offer.text);
    let (holding, points) = whole_sweep(&scenario, &faults, EVENTS_MAX).holding();
    assert_eq!(
        (offer.after.holding, offer.after.points),
        (holding, points),
        "{}",
        offer.text
    );
    let (world, ended) = simulation::end_of(&scenario.program, &faults, EVENTS_MAX);
    let assessment = verdict::assess(&scenario, &faults, &world, ended);
    assert_eq!(verdict::unmet_expectation(&scenario, &assessment, Language::En), None);
    match offer.kind {
        OfferKind::Step => assert!(
            !offer.caveats(Language::En).is_empty(),
            "a step says what still fails: {offer:?}"
        ),
        _ => assert_eq!(
            (assessment.verdict, holding),
            (Verdict::Healthy, points),
            "{}",
            offer.text
        ),
    }
    if offer.kind == OfferKind::Repair {
        let promises = |text| Vec::from_iter(str::lines(text).filter(|line| line.starts_with("promise")));
        assert_eq!(promises(&offer.text), promises(original));
    }
}

/// "step outbox", "sibling O10".
fn names(offers: &[Offer]) -> Vec<String> {
    let name = |offer: &Offer| {
        offer
            .sibling
            .map_or_else(|| offer.edits.join(" + "), |preset| preset.id.to_owned())
    };
    offers
        .iter()
        .map(|offer| format!("{} {}", offer.kind.name(), name(offer)))
        .collect()
}

fn offered(text: &str) -> Vec<String> {
    names(&searched(text).0)
}

/// The worst verdict under one fault of a kind.
fn under(text: &str, kind: FaultKind) -> Verdict {
    let mut search = Search::new(
        read(text).0,
        SearchQuery::singles(vec![FaultFilter::of_kind(kind)], EVENTS_MAX),
    );
    while search.advance(u64::MAX, &mut |_| {}).is_none() {}
    search.verdict()
}

#[test]
fn a_check_gives_the_same_result_in_slices() {
    let text = preset("O5");
    let thorough = || check(text).with_variations(text, text).with_other_faults();
    let (whole, mut sliced) = (thorough().finish(), thorough());
    let slices = std::iter::repeat_with(|| sliced.advance(200))
        .take_while(|is_over| !is_over)
        .count();
    assert!(slices > 20, "{slices}");
    assert_eq!((sliced.count(), sliced.failures()), (whole.count(), whole.failures()));
    assert_eq!(whole.verdict(), Verdict::Broken(Duplicate));
    let worst = whole.worst_point().map(|swept| swept.point.to_string());
    assert_eq!(worst.as_deref(), Some("after Relay.publish-events.1"));
}

#[test]
fn a_check_that_reaches_a_limit_does_not_say_that_the_design_holds() {
    let (scenario, faults) = read(preset("O10"));
    let limited = |limits| DesignCheck::new(&scenario, &faults, limits).finish();
    let usual = CheckLimits::events(EVENTS_MAX);
    assert!(limited(usual).holds());
    let cases = [
        (CheckLimits::events(5), CheckState::Endless),
        (
            CheckLimits {
                sweep_events_max: 20,
                ..usual
            },
            CheckState::TooLarge,
        ),
        (CheckLimits { work_max: 500, ..usual }, CheckState::TooLarge),
    ];
    for (limits, state) in cases {
        let check = limited(limits);
        assert_eq!((check.state(), check.holds(), check.count()), (state, false, None));
        assert!(!check.verdict().is_healthy());
    }
}

#[test]
fn other_timings_find_a_design_that_holds_by_luck() {
    assert!(check(LUCKY_OUTBOX).finish().holds());
    let check = check(LUCKY_OUTBOX).with_variations(LUCKY_OUTBOX, LUCKY_OUTBOX).finish();
    let mut failures = check.failures().iter();
    assert!(failures.any(|own| (&own.circumstance, own.verdict, &own.fault)
        == (&Circumstance::OtherTiming, Verdict::Broken(Lost), &None)));
    assert!(!check.holds());
}

#[test]
fn a_second_item_finds_a_design_that_holds_for_one() {
    let text = LUCKY_OUTBOX.replace("  at 3s edit(2)\n", "");
    assert!(check(&text).finish().holds());
    let check = check(&text).with_variations(&text, &text).finish();
    assert!(
        check
            .failures()
            .iter()
            .any(|own| own.circumstance == Circumstance::SecondItem)
    );
}

#[test]
fn sound_designs_hold_in_all_variations() {
    for id in ["O10", "I2", "P4-key"] {
        let check = check(preset(id)).with_variations(preset(id), preset(id)).finish();
        assert!(check.holds() && check.has_second_item(), "{id}: {:?}", check.failures());
    }
}

#[test]
fn only_a_feature_that_the_design_needs_is_an_assumption() {
    let sentences = |text: &str| {
        let assumptions = check(text).with_assumptions().finish().assumptions();
        Vec::from_iter(assumptions.iter().map(|own| own.sentence(Language::En)))
    };
    assert_eq!(
        sentences(preset("P4-key")),
        ["Holds only if bank drops repeats by key (order_id)."]
    );
    assert!(sentences(&preset("I2").replace("queue claims\n", "queue claims dedupe 1h\n")).is_empty());
}

#[test]
fn the_smallest_edit_wins_and_changes_nothing_else() {
    for line_end in ["\n", "\r\n"] {
        let text = ACK_FIRST.replace("ack job\n", "ack job -- early\n");
        let expected = text
            .replace("    ack job -- early\n", "")
            .replace("do nothing\n", "do nothing\n    ack job -- early\n");
        let (offers, remark) = searched(&text.replace('\n', line_end));
        assert_eq!(
            (names(&offers), &*remark),
            (vec!["repair acknowledge-last".to_owned()], "")
        );
        assert_eq!(offers[0].text, expected.replace('\n', line_end));
        assert_eq!(
            offers[0].sentence(Language::En),
            "The consumer acknowledges after its work."
        );
    }
}

#[test]
fn edits_read_tokens_not_spelling() {
    let text = preset("I1")
        .replace(
            "table cases (id serial primary key, claim int not null)",
            "CREATE TABLE cases (\n    id serial PRIMARY KEY,\n    claim int NOT NULL\n  );",
        )
        .replace("    begin\n", "    BEGIN; -- commit later\n")
        .replace(
            "insert into cases (claim) values",
            "INSERT INTO cases (claim)\n    VALUES",
        )
        .replace("receive claims as", "receive  rabbit.claims  as");
    assert_eq!(offered(&text), ["repair inbox"]);
}

#[test]
fn steps_lead_from_the_dual_write_to_the_outbox_and_on_to_the_inbox() {
    let (offers, _) = searched(preset("O1"));
    assert_eq!(names(&offers), ["step outbox", "sibling O10"]);
    assert_eq!(
        offers[0].caveats(Language::En),
        [
            "Mends Shop. Relay can still send a message to events twice.",
            "Nothing is lost now, but 1 crash point sends twice.",
            "It can end as “Duplicate” under other faults: lose request, lose reply, refuse request, other party down, connection cut.",
            "In general: The work fails if its row cannot be stored. The relay sends later, so other messages can come first, and it can send a row again. A row that always fails is tried for ever, and others can wait behind it."
        ]
    );
    assert_eq!(offers[0].counts(Language::En), "4 of 5 → 7 of 8");
    let (next, _) = searched(&offers[0].text);
    assert_eq!(names(&next), ["sibling O10", "choice perhaps-twice"]);
    assert!(check(&next[0].text).finish().holds());
}

#[test]
fn an_inbox_comes_before_the_deduplication_of_a_broker() {
    let consumer = "service Warehouse on shop\n  receive events as m\n    insert into parcels (event) values (:m.id)\n    ack m\n\ncrash after";
    let text = preset("O1")
        .replace("broker rabbit", "  table parcels (event text)\nbroker rabbit")
        .replace("\ncrash after", &format!("\n{consumer}"))
        .replace(
            "one rabbit.events for each shop.orders matching effect.id",
            "one shop.parcels for each shop.orders matching effect.event",
        );
    let (offers, _) = searched(&text);
    assert_eq!(names(&offers), ["repair outbox + inbox", "step outbox"]);
    assert!(offers[0].assumptions.is_empty());
    assert_eq!(offered(&offers[1].text), ["repair inbox"]);
}

#[test]
#[ignore = "slow: make test-all"]
fn a_feature_of_another_system_is_said_as_an_assumption() {
    for (id, party) in [("O2", "mq"), ("O5", "mq"), ("O6", "mq"), ("P2", "bank"), ("P7", "bank")] {
        // RabbitMQ drops no copies, so a broker of that name gets no such offer.
        assert!(offered(preset(id)).iter().all(|name| !name.contains("deduplication")));
        let (offers, _) = searched(&preset(id).replace("rabbit", "mq"));
        let cure = offers
            .iter()
            .find(|offer| offer.sibling.is_none() && !offer.assumptions.is_empty())
            .expect(id);
        let caveat = &cure.caveats(Language::En)[0];
        assert!(
            caveat.starts_with(&format!("Holds only if {party} drops")),
            "{id}: {caveat}"
        );
        // Without a bank nothing is paid twice: that is no design for this problem.
        assert!(
            party != "bank" || offers.iter().all(|offer| offer.sibling.is_none()),
            "{id}"
        );
    }
}

#[test]
fn rows_are_deleted_where_their_number_is_promised() {
    let text = preset("O9-keep").replace("  at 25s place(1005, 60)\n  at 35s place(1006, 40)\n", "");
    let (offers, _) = searched(
        &text
            .replace("at most 2", "at most 1")
            .replace("down rabbit at 24s for 30s\n", ""),
    );
    assert_eq!(names(&offers)[0], "step delete-processed");
}

#[test]
fn an_edit_that_holds_by_luck_of_timing_is_not_offered() {
    for text in [
        DEDUPLICATED_JOB.to_owned(),
        DEDUPLICATED_JOB.replace("at 3s", "at 2500ms").replace("15s", "12s"),
    ] {
        assert_eq!(offered(&text), ["repair outbox + no-deduplication"]);
    }
}

#[test]
fn no_offer_loses_under_a_pause_that_the_original_survived() {
    assert_eq!(under(WEBHOOK_AND_MAIL, FaultKind::Pause), Verdict::Healthy);
    // With a key at the mail service, publishing inside the transaction holds at every crash point.
    let with_key = WEBHOOK_AND_MAIL.replace("SendGrid (id int)", "SendGrid (id int unique)");
    for (text, expected) in [
        (WEBHOOK_AND_MAIL, "choice perhaps-twice + outbox + inbox"),
        (&with_key, "repair outbox + inbox"),
    ] {
        let (offers, _) = searched(text);
        assert!(names(&offers).contains(&expected.to_owned()), "{:?}", names(&offers));
        for offer in offers {
            let kind = under(&offer.text, FaultKind::Pause).kind();
            assert!(!matches!(kind, Some(Lost | Phantom)), "{}", offer.text);
        }
    }
}

#[test]
fn no_offer_deletes_the_evidence() {
    for text in [DEAD_WAKER, preset("O14")] {
        let (offers, remark) = searched(text);
        assert_eq!(names(&offers), [""; 0]);
        let starts = ["The search found no change", "No known change fits"];
        assert!(starts.iter().any(|own| remark.starts_with(own)), "{remark}");
    }
}

#[test]
fn an_edit_is_named_after_what_it_does() {
    assert_eq!(offered(preset("I6")), ["repair unique-index"]);
    assert_eq!(offered(preset("I7")), ["repair inbox-key"]);
    // Without `attempts 1` the product's limit of ten would apply.
    let (offers, _) = searched(ONE_ATTEMPT);
    assert_eq!(names(&offers), ["repair renew-lease + more-attempts"]);
    let mut added = offers[0]
        .difference
        .iter()
        .filter(|line| line.change == LineChange::Added);
    assert!(added.any(|line| line.text.ends_with("attempts 10")));
    assert_eq!(offered(preset("C42"))[0], "step renew-lease");
    assert_eq!(offered(preset("O11"))[0], "step lock-rows");
}

#[test]
fn an_e_mail_is_sent_perhaps_twice_or_perhaps_never() {
    for id in ["I10", "C02", "C42"] {
        let (offers, remark) = searched(preset(id));
        assert!(
            remark.contains("takes no idempotency key") && remark.ends_with("there is no third way."),
            "{id}: {remark}"
        );
        let before_choices = offers.iter().take_while(|offer| offer.kind != OfferKind::Choice);
        assert_eq!(
            before_choices.filter(|offer| offer.kind == OfferKind::Repair).count(),
            0,
            "{id}"
        );
        let choices = offers.iter().filter(|offer| offer.kind == OfferKind::Choice);
        let choices: Vec<String> = choices.map(|offer| offer.name(Language::En)).collect();
        assert_eq!(choices, ["perhaps twice", "perhaps never"], "{id}");
    }
}

#[test]
fn a_choice_is_found_behind_smaller_designs_that_break_a_second_promise() {
    let (offers, _) = searched(WEBHOOK_AND_MAIL);
    let never = offers.iter().find(|offer| offer.edits[0] == "perhaps-never");
    assert_eq!(never.map(|offer| &offer.remaining[0]), Some(&Caveat::WeakerPromise));
}

#[test]
fn an_offer_does_what_its_sentence_says() {
    let text = include_str!("../../fixtures/repairs/credit-and-receipt.crash");
    let (offers, _) = searched(text);
    assert!(offers[0].caveats(Language::En)[0].ends_with("twice."));
    let [begin, credit, commit] = ["begin", "insert into ledger", "commit"].map(|word| offers[0].text.find(word));
    assert!(
        begin.is_some() && begin < credit && credit < commit,
        "no credit is given twice: {offers:?}"
    );
    for offer in offers {
        let has = |name| offer.edits.contains(&name);
        assert!(!(has("mark-after-sending") && has("send-after-commit")), "{offer:?}");
        let is_marked_last = offer.text.find("call sendgrid") < offer.text.find("update invoices");
        assert_eq!(has("mark-after-sending"), is_marked_last, "{}", offer.text);
    }
}

#[test]
fn new_dead_letters_are_said() {
    // Once the message is acknowledged last, a crash uses up its only attempt.
    let text = ACK_FIRST.replace("queue q\n", "queue q attempts 1 dead failed\n  queue failed\n");
    let (offers, _) = searched(&format!("{text}  unless b.failed where id = cause.id\n"));
    let is_said = |offer: &Offer| {
        offer
            .remaining
            .iter()
            .any(|own| matches!(own, Caveat::NewDeadLetters(_)))
    };
    assert!(offers.first().is_some_and(is_said), "{offers:?}");
}

#[test]
fn a_sibling_is_offered_where_no_edit_holds() {
    assert_eq!(offered(preset("P12")), ["sibling P12-topic"]);
}

#[test]
fn an_outbox_keeps_the_order_of_the_requests() {
    let (offers, _) = searched(CHECKOUT);
    let relayed = "
    insert into outbox (target, item_key, order_id, amount) values ('card', 7, 7, 50)
    insert into outbox (target, item_key, order_id, amount) values ('mail', 7, 7, 0)
    commit";
    assert!(offers[0].text.contains(relayed), "{}", offers[0].text);
}

#[test]
fn an_outbox_keeps_the_condition_of_a_request() {
    let (offers, _) = searched(&preset("O1").replace("    publish events", "    if total > 10\n      publish events"));
    let stored = "    if total > 10\n      insert into outbox (id, body) values ('evt-' || :id, 'OrderPlaced ' || :id)\n    commit\n";
    assert!(offers[0].text.contains(stored), "{}", offers[0].text);
}

#[test]
fn the_columns_of_an_outbox_have_the_types_of_their_values() {
    let text = CHECKOUT
        .replace(
            "outside mail (order_id int, amount int)",
            "outside mail (order_id int, address text)",
        )
        .replace(
            "    call mail (order_id = 7, amount = 0)",
            "    call mail (order_id = order_id, address = address)",
        )
        .replace("    call card (order_id = 7,", "    call card (order_id = order_id,")
        .replace(
            "    begin\n",
            "    order_id = 7\n    address = 'a@example.org'\n    begin\n",
        );
    let (offers, _) = searched(&text);
    assert!(
        offers[0].text.contains(", order_id int, amount int, address text, "),
        "{}",
        offers[0].text
    );
}

#[test]
fn curing_one_of_two_services_is_a_step() {
    let text = preset("I1").to_owned() + super::SECOND_FLAW;
    assert_eq!(offered(&text)[0], "step inbox");
}

#[test]
fn an_outbox_drops_no_handler_of_a_refusal() {
    assert!(offered(preset("P16")).iter().all(|name| !name.contains("outbox")));
}

#[test]
fn a_text_that_saves_and_sends_nothing_is_not_offered() {
    let uncommitted = CHECKOUT
        .replace("    commit\n", "")
        .replace("crash after Shop.commit.1 restart 5s\n", "");
    for offer in searched(&uncommitted).0 {
        assert!(offer.text.contains("    commit\n"), "{}", offer.text);
    }
}

#[test]
fn a_design_that_holds_gets_no_offer_and_an_endless_one_a_reason() {
    assert_eq!(searched(preset("I2")), (vec![], String::new()));
    let endless = format!("{ACK_FIRST}service Clock\n  every 1s publish q (id = 8)\n");
    let tried = "Tried: acknowledge last, deduplication, inbox.";
    let remark = format!("{} {tried}", texts::offer_incomplete(Language::En));
    assert_eq!(searched(&endless), (vec![], remark));
}

#[test]
fn a_counter_that_misses_and_repeats_messages_gets_outbox_and_inbox() {
    let text = "scenario stock
database shop
  table orders (id int primary key, qty int)
database store
  table stock (sku text primary key, reserved int)
  insert into stock (sku, reserved) values ('A', 0)
broker b
  queue placed
service Orders on shop
  at 0s
    insert into orders (id, qty) values (1, 2)
    publish placed (order_id = 1, qty = 2)
service Warehouse on store
  receive placed as m
    update stock set reserved = reserved + :m.qty where sku = 'A'
    ack m
promise value (select reserved from store.stock) = (select coalesce(sum(qty), 0) from shop.orders)
";
    assert_eq!(offered(text)[0], "repair outbox + inbox");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_setting_of_a_client_is_offered_as_a_repair() {
    let text = |id| crashpoint::catalog::scenarios::find(id).expect("a preset").text;
    let aborted =
        include_str!("../../fixtures/brokers/kafka-aborted-copy.crash").replace("one d.results", "one b.output");
    let retried = include_str!("../../fixtures/brokers/kafka-lost-reply.crash").replace("expect healthy\n", "");
    let retried = retried.replace("  at 1s", "  client b idempotence off\n  at 1s");
    let retried = retried.replace("promise one", "promise at most one");
    for (text, edit) in [
        (text("K2"), "start-at-beginning"),
        (text("K3"), "commit-after-work"),
        (aborted.as_str(), "read-committed"),
        (retried.as_str(), "idempotent-producer"),
    ] {
        let found = offered(text);
        assert!(found.iter().any(|offer| offer.contains(edit)), "{edit}: {found:?}");
    }
}

#[test]
fn batches_and_handlers_have_repairs() {
    for (id, edit) in [("B1", "stop-batch"), ("B2", "one-handler"), ("B3", "resend-failed")] {
        let found = offered(preset(id));
        assert!(found.iter().any(|offer| offer.contains(edit)), "{edit}: {found:?}");
    }
}

#[test]
fn each_edit_has_a_name_and_a_clause_of_its_own_in_each_language() {
    for language in [Language::En, Language::De] {
        let names = crate::support::edit_names();
        let words = names.iter().flat_map(|name| {
            [
                texts::repair_rule(language, name).to_string(),
                texts::edit_clause(language, &"Shop", name),
            ]
        });
        assert_eq!(std::collections::BTreeSet::from_iter(words).len(), 2 * names.len());
    }
}
