//! Full queues, delivery limits, broker transactions, locks and receipt handles, as the products have them.

use crate::support::{kinds, read, run_text, traced};
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::Trace;
use crashpoint::judge::describe;
use crashpoint::judge::verdict;
use crashpoint::judge::why::Explainer;
use crashpoint::model::program::Relation;

pub(super) fn fixture(name: &str) -> String {
    let path = format!("{}/tests/fixtures/brokers/{name}.crash", crate::ROOT);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Number of events whose canonical text contains the words.
pub(super) fn count(trace: &Trace, words: &str) -> usize {
    trace.canonical().lines().filter(|line| line.contains(words)).count()
}

/// The explanation of the worst finding.
pub(super) fn why(text: &str) -> String {
    let (scenario, trace) = (read(text), run_text(text));
    let findings = verdict::judge(&scenario, &trace.last);
    Explainer::new(&scenario, &trace)
        .why(&findings[0])
        .conclusion(&scenario.program, Language::En)
}

/// Numbers of the messages that a queue has at the end.
fn left(trace: &Trace, queue: u16) -> Vec<u32> {
    let messages = trace.last.queue(queue).present();
    messages.map(|message| message.number).collect()
}

#[test]
fn each_scenario_has_the_result_of_the_real_product() {
    for (name, wanted) in [
        ("rabbitmq-delivery-limit", &[][..]),
        ("quorum-delivery-limit", &["lost"]),
        ("quorum-nacks-counted", &["lost"]),
        ("quorum-nacks-uncounted", &[]),
        ("rabbitmq-max-length", &[]),
        ("rabbitmq-drop-head", &["lost"]),
        ("jetstream-discard-old", &["lost"]),
        ("jetstream-words", &[]),
        ("rabbitmq-partial-commit", &["lost"]),
        ("rabbitmq-heartbeat", &[]),
        ("sqs-late-delete", &[]),
        ("sqs-reorder", &["out of order"]),
        ("sqs-deliver-again", &["duplicate"]),
        ("servicebus-connection", &["duplicate"]),
        ("artemis-duplicate-in-transaction", &["lost"]),
        ("artemis-expiry", &[]),
        ("rule-ten-deliveries-dead", &["dead-lettered"]),
        ("R04-ok", &[]),
    ] {
        assert_eq!(kinds(&fixture(name)), wanted, "{name}");
    }
}

#[test]
fn each_new_loss_has_its_own_reason() {
    for (name, words) in [
        ("rabbitmq-drop-head", "The queue “q” was full"),
        ("rabbitmq-partial-commit", "The rest of the transaction took effect"),
        ("artemis-duplicate-in-transaction", "ignored the whole transaction"),
        ("servicebus-connection", "ended the connection"),
    ] {
        let why = why(&fixture(name));
        assert!(why.contains(words), "{name}: {why}");
    }
}

#[test]
fn a_result_names_the_setting_that_would_change_it() {
    let noted = |text: &str| {
        let notes = describe::assumed_settings(&read(text), run_text(text).ended_at, Language::En);
        notes.into_iter().map(|(_, note)| note).collect::<String>()
    };
    for (name, words) in [
        ("rabbitmq-drop-head", "`overflow drops oldest`"),
        ("rabbitmq-delivery-limit", "`like rabbitmq-quorum`"),
        ("quorum-delivery-limit", "delivery-limit=20"),
        ("sqs-order", "`reorder`"),
    ] {
        let note = noted(&fixture(name));
        assert!(note.contains(words), "{name}: {note}");
    }
    assert!(!noted(&fixture("rabbitmq-max-length")).contains("overflow"));
}

#[test]
fn artemis_dead_letters_after_ten_attempts_unless_the_text_drops() {
    let text = fixture("rule-ten-deliveries-dead").replace("like servicebus", "like artemis");
    assert_eq!(kinds(&text), ["dead-lettered"]);
    assert_eq!(kinds(&fixture("rule-ten-deliveries-dropped")), ["lost"]);
}

#[test]
fn a_quorum_queue_delivers_21_times_and_attempts_counts_deliveries() {
    let text = fixture("quorum-delivery-limit");
    assert_eq!(count(&run_text(&text), "delivery q:1"), 21);
    let three = text.replace("queue q\n", "queue q attempts 3\n");
    assert_eq!(count(&run_text(&three), "delivery q:1"), 3);
    // A failed pass counts, also where a `nack` does not.
    assert_eq!(kinds(&text.replace("queue q\n", "queue q nacks uncounted\n")), ["lost"]);
}

#[test]
fn rabbitmq_closes_a_silent_connection_after_two_heartbeat_intervals() {
    let frozen = |time: &str| fixture("rabbitmq-heartbeat").replace("for 90s", &format!("for {time}"));
    assert_eq!(kinds(&frozen("120s")), [""; 0]);
    assert_eq!(kinds(&frozen("181s")), ["duplicate"]);
    let why = why(&frozen("181s"));
    assert!(why.contains("closed its connection") && !why.contains("lease"), "{why}");
}

#[test]
fn a_longer_acknowledgement_timeout_keeps_the_channel_open() {
    let (found, trace) = traced(&fixture("R04"));
    assert!(found.contains(&"stuck"), "{found:?}");
    assert_eq!(count(&trace, "for no ack"), 1);
    assert_eq!(count(&run_text(&fixture("R04-ok")), "disconnected"), 0);
}

/// Three messages for a queue with room for one; the receiver works on the first.
fn overflow(product: &str, rules: &str, end: &str) -> Trace {
    run_text(&format!(
        "scenario s
broker b {product}
  queue q capacity 1 overflow drops oldest {rules}
  queue d
service Sender
  at 1s times 3 every 1s publish q (id = fresh('m'))
service K
  receive q as m
    sleep 10s
    {end}
"
    ))
}

#[test]
fn rabbitmq_drops_the_oldest_ready_message_and_jetstream_the_oldest_of_all() {
    let rabbit = overflow("like rabbitmq", "dead d", "ack m");
    assert_eq!(
        (count(&rabbit, "overflowed"), count(&rabbit, "overflowed q:2 to d")),
        (1, 1)
    );
    assert_eq!(left(&rabbit, 1), [1]);
    let stream = overflow("like jetstream", "", "ack m");
    assert_eq!(
        (
            count(&stream, "overflowed"),
            count(&stream, "overflowed q:1 to nowhere")
        ),
        (2, 1)
    );
    assert_eq!(count(&stream, "Refused"), 0);
}

#[test]
fn a_requeued_message_is_the_oldest_of_a_full_queue() {
    let trace = overflow("like rabbitmq", "", "if m.id = 'm-1' fail\n    ack m");
    assert_eq!(count(&trace, "overflowed q:1 to nowhere"), 1);
    assert_eq!(count(&trace, "delivery q:1"), 1);
}

#[test]
fn full_queues_do_not_push_a_message_round_in_a_circle() {
    let trace = run_text(
        "scenario s
broker b
  queue q capacity 1 overflow drops oldest dead d
  queue d capacity 1 overflow drops oldest dead q
service Sender
  at 1s times 4 every 1s publish q (id = fresh('m'))
",
    );
    assert_eq!((count(&trace, "to nowhere"), left(&trace, 0)), (3, vec![4]));
}

#[test]
fn a_transaction_that_overflows_a_queue_leaves_its_receiver_at_work() {
    let trace = run_text(
        "scenario s
broker b
  queue q capacity 1 overflow drops oldest
service Sender
  at 1s
    begin on b
    publish q (id = 1)
    publish q (id = 2)
    commit on b
  at 5s publish q (id = 3)
service K
  receive q as m ack m
",
    );
    assert_eq!(count(&trace, "delivery q:3"), 1);
}

#[test]
fn only_rabbitmq_commits_in_part() {
    let text = fixture("rabbitmq-partial-commit");
    let trace = run_text(&text);
    let accepted = |trace: &Trace| [1, 2].map(|queue| trace.last.facts(Relation::Queue(queue)).len());
    assert_eq!((accepted(&trace), left(&trace, 0)), ([1, 1], vec![]));
    assert_eq!(count(&trace, "for partial commit"), 1);
    let plain = run_text(&text.replace(" like rabbitmq", ""));
    assert_eq!(accepted(&plain), [1, 2]);
}

#[test]
fn a_known_id_voids_the_acknowledgement_of_an_artemis_transaction_too() {
    let trace = run_text(
        "scenario s
broker b like artemis
  queue source attempts 2
  queue q dedupe 1h
service Shop
  at 0s
    publish q (id = 1)
    publish source (id = 1)
service Mover
  receive source as m
    begin on b
    publish q (id = m.id)
    ack m
    commit on b
",
    );
    assert_eq!(
        (count(&trace, "delivery source:1"), count(&trace, "acknowledged")),
        (2, 0)
    );
}

#[test]
fn an_expired_message_goes_to_the_queue_that_the_text_names() {
    let text = fixture("artemis-expiry").replace("dead failed\n", "dead failed expired to old\n  queue old\n");
    let trace = run_text(&text);
    assert_eq!((left(&trace, 1), left(&trace, 2)), (vec![1, 2], vec![]));
}

#[test]
fn a_service_bus_lock_ends_with_its_connection_but_not_with_a_failed_pass() {
    let text = fixture("servicebus-connection");
    assert_eq!(kinds(&text.replace("servicebus", "sqs")), [""; 0]);
    let second_delivery = |fault: &str| {
        let trace = run_text(&text.replace("down b at 2s for 2s", fault)).canonical();
        let line = trace.lines().find(|line| line.contains("delivery q:1 number 2"));
        line.and_then(|line| line.split(' ').nth(1)?.parse::<i64>().ok())
    };
    assert!(second_delivery("lose request Reader.ack.1").is_some_and(|at| at < 20_000));
    assert!(second_delivery("refuse Reader.call-bank.1").is_some_and(|at| at > 60_000));
}

#[test]
fn only_a_newer_receive_makes_an_sqs_handle_old() {
    let text = fixture("sqs-late-delete");
    assert_eq!(count(&run_text(&text), "delivery q:1"), 1);
    // The move to the dead-letter queue waits for a receive, too.
    let last_attempt = text.replace("attempts 3", "attempts 1");
    assert_eq!(left(&run_text(&last_attempt), 1), [0; 0]);
    let two = |text: &str| run_text(&text.replace("service Reader", "service Reader x2"));
    assert_eq!(left(&two(&last_attempt), 1), [1]);
    assert_eq!(count(&two(&text), "delivery q:1"), 3);
}

#[test]
fn a_count_of_leftovers_says_that_it_has_a_condition() {
    let text = "scenario s\nbroker b\n  queue q\nservice S\n  at 0s publish q (id = 1)\npromise no b.q where id = 2\n";
    let (scenario, trace) = (read(text), run_text(text));
    let assessment = verdict::assess(&scenario, &[], &trace.last, trace.ended);
    assert_eq!(
        assessment.numbers(&scenario, Language::En),
        "0 left in the queue “q” where id = 2."
    );
}
