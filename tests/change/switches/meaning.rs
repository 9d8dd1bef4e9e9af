//! Switches of a design, and the effect of their choices on a run.

use super::{design, outcome, preset, set, switch};
use crate::support::read;
use crashpoint::base::texts::Language;
use crashpoint::change::edits::switches::switches;
use crashpoint::import::import_text;

/// Other names, two databases, and the work in a handler.
const OWN: &str = "\
scenario own

database crm
  table people (id int primary key)
database billing
  table invoices (nr serial primary key, person int)
  table seen (ref text primary key)
broker bus
  queue signups

service Web on crm, billing
  at 0s
    insert into people (id) values (7)
    publish signups (ref = 's-7', person = 7)
service Biller on billing
  receive signups as job
    bill(job.ref, job.person)
    ack job
  handle bill(ref, person)
    begin
    insert into seen (ref) values (:ref)
    on duplicate
      rollback
      return
    insert into invoices (person) values (:person)
    commit

crash after Biller.commit.1 restart 5s

promise one billing.invoices for each crm.people matching effect.person = cause.id
  waiting in bus.signups where person = cause.id
";

const WEB_HOOK: &str = "\
scenario own

database shop
  table credits (id serial primary key, event text)

service Provider
  at 0s
    repeat 3 times
      try
        call Shop.hook('evt-1')
        break
      on timeout
        sleep 1s
service Shop on shop
  handle hook(event)
    insert into credits (event) values (:event)

lose reply Provider.call-Shop.1

promise at most 1 shop.credits
";

fn shown(text: &str, language: Language) -> Vec<String> {
    let all = switches(text, &read(text));
    let shown = all
        .iter()
        .map(|own| format!("{}: {}", own.label(language), own.current().label(language)));
    shown.collect()
}

/// The text with this fault in place of its own.
fn with_fault(text: &str, fault: &str) -> String {
    let pieces = crashpoint::language::edit::split_at_faults(text);
    let kept: String = pieces
        .iter()
        .filter(|(is_fault, _)| !is_fault)
        .map(|(_, piece)| *piece)
        .collect();
    format!("{kept}{fault}\n")
}

#[test]
fn a_label_names_its_subject_only_where_two_of_a_kind_exist() {
    let expected = [
        "Outbox: on",
        "Mark: after sending",
        "Inbox: same transaction",
        "Ack: after the work",
        "Instances (Relay): 1",
        "Instances (Warehouse): 1",
        "Row locks: none",
        "Broker: generic",
    ];
    assert_eq!(shown(preset("O10"), Language::En), expected);
    assert_eq!(shown(preset("O1"), Language::De), ["Outbox: aus", "Broker: generisch"]);
    assert_eq!(shown(preset("O15"), Language::En), [""; 0]);
}

#[test]
fn the_current_choice_is_read_from_the_program() {
    let cases = [
        ("O6", "mark", "before"),
        ("O12", "outbox", "on"),
        ("O11-skip", "locks", "skip"),
        ("I1-business", "inbox", "off"),
        ("I5", "inbox", "own-transaction"),
        ("I6", "inbox", "same-transaction"),
        ("C06-ok", "inbox", "same-transaction"),
        ("eventuate-tram", "outbox", "on"),
        ("P4-key", "key", "on"),
        ("P6", "renew", "on"),
        ("P7", "ack", "first"),
        ("P18", "broker", "nats"),
    ];
    for (id, key, current) in cases {
        assert_eq!(switch(preset(id), key).current().name(), current, "{id}");
    }
}

#[test]
fn a_choice_gives_the_design_of_the_preset_that_shows_it() {
    let cases = [
        ("O5", "mark before", "O6"),
        ("O11", "locks wait", "O11-wait"),
        ("O11-wait", "locks skip", "O11-skip"),
        ("I2", "inbox off", "I1"),
        ("I2", "inbox own-transaction", "I5"),
        ("I5", "inbox same-transaction", "I2"),
        ("P3", "inbox off, inbox own-transaction, ack first", "P7"),
        ("P4", "key on", "P4-key"),
        ("P5", "renew on", "P6"),
    ];
    for (id, settings, sibling) in cases {
        let changed = set(preset(id), settings);
        assert!(design(&changed) == design(preset(sibling)), "{id}\n{changed}");
    }
}

#[test]
fn a_choice_changes_the_outcome_as_the_pattern_says() {
    let cases = [
        ("O10", "inbox off", "", "duplicate"),
        ("O10", "mark before", "crash after Relay.mark.1", "lost"),
        ("O10", "outbox off", "crash after Shop.commit.1", "lost"),
        ("O10", "inbox own-transaction", "crash after Warehouse.commit.1", "lost"),
        ("O10", "ack first", "", "healthy"),
        ("O10", "ack first", "crash after Warehouse.ack.1", "lost"),
        ("O1", "outbox on", "", "healthy"),
        ("O2", "outbox on", "", "healthy"),
        ("O1", "outbox on", "crash after Relay.select-outbox.1 never", "stuck"),
        (
            "O5",
            "instances 2",
            "pause after Relay.select-outbox.1 for 5s",
            "duplicate",
        ),
        (
            "O5",
            "instances 2, locks wait",
            "pause after Relay.select-outbox.1 for 5s",
            "healthy",
        ),
        ("I1", "inbox same-transaction", "", "healthy"),
        ("P2", "ack first", "crash after Payment.ack.1", "lost"),
        ("P2", "key on", "", "healthy"),
        ("P16-noted", "inbox same-transaction", "", "healthy"),
        ("P2", "broker nats", "crash before Payment.call-bank.1", "lost"),
        ("P3", "inbox off", "crash before Payment.ack.1", "duplicate"),
        ("P5", "renew on", "", "healthy"),
    ];
    for (id, settings, fault, expected) in cases {
        let changed = set(preset(id), settings);
        let text = if fault.is_empty() {
            changed
        } else {
            with_fault(&changed, fault)
        };
        assert_eq!(outcome(&text), expected, "{id}: {settings}\n{text}");
    }
}

#[test]
fn switches_are_found_by_structure_and_in_handlers() {
    super::round_trip::check("own", OWN);
    assert_eq!(outcome(OWN), "healthy");
    assert_eq!(outcome(&set(OWN, "inbox off")), "duplicate");
    assert_eq!(outcome(&set(OWN, "inbox own-transaction")), "lost");
    let crashed = with_fault(OWN, "crash after Web.insert-people.1");
    assert_eq!(outcome(&crashed), "lost");
    assert_eq!(
        outcome(&with_fault(&set(OWN, "outbox on"), "crash after Web.commit.1")),
        "healthy"
    );
}

#[test]
fn a_web_hook_gets_an_inbox() {
    let step = read(WEB_HOOK).program.services[0].steps[0].clone();
    let text = WEB_HOOK.replace("call-Shop", &step);
    assert_eq!(outcome(&text), "growth");
    let once = text.replace("repeat 3 times", "if true").replace("        break\n", "");
    assert_eq!(shown(&once, Language::En), [""; 0]);
    assert_eq!(outcome(&set(&text, "inbox same-transaction")), "healthy");
}

#[test]
fn a_pasted_flow_has_the_everyday_changes() {
    let diagram = "sequenceDiagram\n  Shop->>DB: BEGIN\n  Shop->>DB: INSERT order\n  Shop->>DB: INSERT outbox\n  Shop->>DB: COMMIT\n  \
                   Relay->>DB: poll outbox\n  Relay->>Kafka: publish OrderPlaced\n  Relay->>DB: mark outbox row as sent\n  \
                   Kafka->>Billing: OrderPlaced\n  Billing->>BillingDB: BEGIN\n  Billing->>BillingDB: INSERT inbox\n  \
                   Billing->>BillingDB: INSERT invoice\n  Billing->>BillingDB: COMMIT\n  Billing->>Kafka: ack\n";
    let text = import_text(diagram, 0, &Vec::new(), false).expect("an import").text;
    let text = with_fault(&text, "crash after Billing.commit.1");
    assert_eq!(outcome(&text), "healthy", "{text}");
    assert_eq!(outcome(&set(&text, "inbox off")), "duplicate");
    for setting in [
        "mark before",
        "instances:Relay 2",
        "ack first",
        "broker sqs",
        "outbox off",
    ] {
        assert!(design(&set(&text, setting)) != design(&text), "{setting}");
    }
}

#[test]
fn a_choice_that_rests_on_another_system_says_so() {
    let note = |key, name| {
        let switch = switch(preset("P2"), key);
        let choice = switch.choices().iter().find(|choice| choice.name() == name);
        choice.expect("the choice").note(Language::En)
    };
    assert_eq!(
        note("key", "on").as_deref(),
        Some("Works only if bank drops repeats by this key.")
    );
    assert_eq!(
        note("broker", "rabbitmq").as_deref(),
        Some("RabbitMQ does not have these settings of the program: lease.")
    );
    assert_eq!((note("key", "off"), note("ack", "first")), (None, None));
}

#[test]
fn a_fault_follows_its_step_and_returns_with_it() {
    let faults = |text: &str| Vec::from_iter(read(text).faults.iter().map(|line| line.fault.to_string()));
    assert_eq!(
        faults(&set(preset("O10"), "outbox off")),
        ["crash after Shop.publish-events.1 restart 5s"]
    );
    let text = with_fault(
        preset("O3"),
        "crash after Relay.mark.1 never\nlose reply Relay.mark.1\ndown Relay at 1s for 5s",
    );
    let off = set(&text, "outbox off");
    assert_eq!(faults(&off), ["crash after Shop.publish-events.1 never"]);
    assert_eq!(set(&off, "outbox on"), text);
    let dragged = off.replace("crash after Shop.publish-events.1", "crash after Shop.commit.1");
    assert_eq!(
        faults(&set(&dragged, "outbox on"))[0],
        "crash after Shop.commit.1 never"
    );
}

#[test]
fn a_switched_text_claims_nothing_about_the_old_design() {
    let off = set(preset("I9"), "inbox off");
    assert!(read(preset("I9")).has_expectation && !read(&off).has_expectation);
    assert!(!off.contains("\n-- end"), "{off}");
    let sentences = |text: &str| format!("{:?}", read(text).promises[0].sentences);
    assert!(sentences(preset("I9")).contains("has an inbox") && !sentences(&off).contains("inbox"));
}

#[test]
fn a_second_instance_does_not_repeat_the_inputs() {
    let trace = crate::support::run_text(&with_fault(&set(preset("C01-ok"), "instances:App 2"), ""));
    let steps = trace.crash_points.iter().map(|own| &own.point.step);
    let of_second: Vec<&str> = steps
        .filter(|step| step.instance == 2)
        .map(|step| &*step.step)
        .collect();
    assert!(
        of_second.contains(&"select-outbox") && !of_second.contains(&"insert-orders"),
        "{of_second:?}"
    );
}

#[test]
fn an_outbox_leaves_an_earlier_call_outside_its_transaction() {
    let text = set(
        include_str!("../../../src/app/saved/templates/payment.crash"),
        "outbox:Shop.2 on",
    );
    assert!(text.contains("amount = total)\n    begin"), "{text}");
    assert_eq!(outcome(&with_fault(&text, "")), "healthy");
}
