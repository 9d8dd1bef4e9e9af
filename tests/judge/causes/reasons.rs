//! Explanations of findings: the cause in the design and its signature, in small scenarios.

use super::judged;
use crashpoint::base::texts::Language;
use crashpoint::base::value::Value;
use crashpoint::engine::simulation::Trace;
use crashpoint::engine::simulation::trace::EventKind;
use crashpoint::judge::verdict::Finding;
use crashpoint::judge::why::Explainer;
use crashpoint::judge::why::Explanation;

struct Explained {
    finding: Finding,
    why: Explanation,
    conclusion: String,
    signature: String,
    trace: Trace,
}

/// Explains the worst finding.
fn explained(text: &str) -> Explained {
    let (scenario, trace, findings) = judged(text);
    let finding = findings.into_iter().next().unwrap_or_else(|| panic!("healthy: {text}"));
    let why = Explainer::new(&scenario, &trace).why(&finding);
    Explained {
        conclusion: why.conclusion(&scenario.program, Language::En),
        signature: why.signature(&finding, &scenario, Language::En),
        finding,
        why,
        trace,
    }
}

impl Explained {
    /// Returns the steps in the causal chain, as a fault line names them.
    fn steps(&self) -> Vec<String> {
        let steps = self.why.events.iter().filter_map(|id| {
            let event = &self.trace.events[*id as usize];
            let EventKind::Step { step, visit, .. } = event.kind else {
                return None;
            };
            let instance = self.trace.last.instance(event.instance?);
            let service = &self.trace.program.services[usize::from(instance.service)];
            Some(format!("{}.{}.{visit}", service.name, service.steps[usize::from(step)]))
        });
        steps.collect()
    }
}

/// A consumer with a database, a queue with this rule, and one message `m1` about thing 7.
fn receiver(rule: &str, service: &str, rest: &str) -> String {
    format!(
        "scenario T
database d
  table seen (reader text, message text, unique (reader, message))
  table deeds (id serial primary key, thing int not null)
broker b
  queue q {rule}
service Source
  at 0s publish q (id = 'm1', thing = 7)
{service}
{rest}
promise one d.deeds for each b.q matching effect.thing = cause.thing
expect healthy
"
    )
}

const INBOX: &str = "
service Reader on d
  receive q as m
    begin
    insert into seen (reader, message) values ('r', :m.id)
    on duplicate
      rollback
      ack m
      done
    insert into deeds (thing) values (:m.thing)
    commit
    ack m";

#[test]
fn an_inbox_row_committed_without_its_effect_loses_the_message() {
    let service = INBOX.replace("    insert into deeds", "    commit\n    begin\n    insert into deeds");
    let found = explained(&receiver("", &service, "crash after Reader.commit.1"));
    assert_eq!(
        found.conclusion,
        "Reader committed the row in the table “seen” before the work was done. Reader crashed after the commit and before the \
         start of the transaction, so a later delivery was taken for a duplicate."
    );
    assert_eq!(
        found.signature,
        "the table “seen” has 'm1'; 'm1' no longer waits in the queue “q”; the table “deeds” has nothing with thing = 7"
    );
    assert!(found.finding.is_about(&Value::text("m1")));
}

#[test]
fn an_inbox_clean_up_between_two_deliveries_allows_a_duplicate() {
    let service = format!("{INBOX}\nservice Sweeper on d\n  at 20s delete from seen where message = 'm1'");
    let found = explained(&receiver("lease 30s", &service, "lose request Reader.ack.1"));
    assert_eq!(
        found.conclusion,
        "Sweeper deleted the row in the table “seen”, so Reader repeated the insert into deeds. The acknowledgement of Reader \
         was lost, so the queue delivered the message again."
    );
    assert!(found.steps().contains(&"Sweeper.delete-seen.1".to_string()));
}

#[test]
fn two_consumers_that_share_an_inbox_key_lose_a_message() {
    let text = "scenario T
database d
  table seen (message text primary key)
  table deeds (id serial primary key, thing int not null)
  table notes (id serial primary key, thing int not null)
broker b
  topic t to q, r
  queue q
  queue r
service Source
  at 0s publish t (id = 'm1', thing = 7)
service Doer on d
  receive q as m
    begin
    insert into seen (message) values (:m.id) on conflict do nothing
    insert into deeds (thing) values (:m.thing)
    commit
    ack m
service Noter on d
  receive r as m
    begin
    insert into seen (message) values (:m.id)
    on duplicate
      rollback
      ack m
      done
    insert into notes (thing) values (:m.thing)
    commit
    ack m
promise one d.notes for each b.r matching effect.thing = cause.thing
expect lost
";
    let found = explained(text);
    assert_eq!(
        found.conclusion,
        "Doer had stored the same key in the table “seen”, so Noter took its message for a duplicate."
    );
    let steps = found.steps();
    for step in ["Doer.insert-seen.1", "Doer.commit.1", "Noter.insert-seen.1"] {
        assert!(steps.contains(&step.to_string()), "{step} in {steps:?}");
    }
}

#[test]
fn a_crash_after_an_early_acknowledgement_loses_the_message() {
    let service = "
service Reader on d
  receive q as m
    ack m
    insert into deeds (thing) values (:m.thing)";
    let found = explained(&receiver("", service, "crash after Reader.ack.1"));
    assert_eq!(
        found.conclusion,
        "Reader acknowledged the message before its work was done. Reader crashed after the acknowledgement and before the \
         insert into deeds, and the queue does not deliver it again."
    );
}

#[test]
fn a_lease_that_ends_during_the_work_causes_a_duplicate() {
    let text = "scenario T
database d
  table paid (message text primary key)
broker b
  queue q lease 30s
outside bank (message text) takes 40s
service Source
  at 0s publish q (id = 'm1')
service Payer x2 on d
  receive q as m
    known = select message from paid where message = :m.id
    if not known
      call bank (message = m.id)
      insert into paid (message) values (:m.id) on conflict do nothing
    ack m
promise one bank for each b.q matching effect.message = cause.id
expect duplicate
";
    let found = explained(text);
    assert_eq!(
        found.conclusion,
        "The lease of the message ended while Payer#1 was still working on it, so the queue delivered it again. Payer#1 and \
         Payer#2 both looked in the table “paid” before either had committed its change."
    );
    assert_eq!(found.signature, "bank got 'm1' twice");
}

/// A sender that retries, with this message id.
fn sender(id: &str) -> String {
    format!(
        "scenario T
database s
  table things (id int primary key)
database d
  table seen (message text primary key)
  table deeds (id serial primary key, thing int not null)
broker b
  queue q
service Source on s
  at 0s
    insert into things (id) values (7)
    n = 1
    repeat 2 times
      try
        publish q (id = {id}, thing = 7)
        break
      on timeout
        n = n + 1
service Reader on d
  receive q as m
    begin
    insert into seen (message) values (:m.id)
    on duplicate
      rollback
      ack m
      done
    insert into deeds (thing) values (:m.thing)
    commit
    ack m
lose reply Source.publish-q.1
promise one d.deeds for each s.things matching effect.thing = cause.id
expect duplicate
"
    )
}

#[test]
fn a_retry_with_a_new_message_id_defeats_deduplication() {
    let found = explained(&sender("'m-' || n"));
    assert_eq!(
        found.conclusion,
        "The second entry in the queue “q” has a new id, so no check of that key catches it. The reply to Source was lost at the publish, so \
         Source repeated the publish."
    );
    let found = explained(&sender("fresh('m')"));
    assert!(
        found
            .conclusion
            .starts_with("The second entry in the queue “q” has a new id, so no check of that key catches it."),
        "{}",
        found.conclusion
    );
}

#[test]
fn check_then_insert_without_a_unique_index_is_a_race() {
    let text = "scenario T
database d
  table seen (message text)
  table deeds (id serial primary key, thing int not null)
broker b
  queue q
service Source
  at 0s times 2 every 1ms
    publish q (id = 'm1', thing = 7)
service Reader x2 on d
  receive q as m
    known = select message from seen where message = :m.id
    if not known
      begin
      insert into seen (message) values (:m.id)
      insert into deeds (thing) values (:m.thing)
      commit
    ack m
promise one d.deeds for each b.q matching effect.thing = cause.thing
expect duplicate
";
    assert_eq!(
        explained(text).conclusion,
        "Source ran the publish more than once; Reader#1 and Reader#2 both looked in the table “seen” before either had committed its change."
    );
}

#[test]
fn a_row_committed_late_is_skipped_by_an_offset_poller() {
    let text = "scenario T
  until 60s
database d
  table things (id serial primary key, body text)
  table place (name text primary key, last int)
  insert into place (name, last) values ('p', 0)
broker b
  queue q
service Writer on d
  at 0s
    begin
    insert into things (body) values ('A')
    sleep 20s
    slow: commit
  at 5s insert into things (body) values ('B')
service Mover on d
  every 10s
    rows = select id from things where id > (select last from place where name = 'p') order by id
    for row in rows
      publish q (id = row.id)
      update place set last = :row.id where name = 'p'
promise one b.q for each d.things matching effect.id = cause.id
expect lost
";
    let found = explained(text);
    assert_eq!(
        found.conclusion,
        "The row was committed after later rows of the table “things”, when the position of Mover was already past it."
    );
    let steps = found.steps();
    for step in ["Writer.slow.1", "Mover.select-things.1", "Mover.update-place.1"] {
        assert!(steps.contains(&step.to_string()), "{step} in {steps:?}");
    }
}

/// An outbox whose relay has these two steps for each row.
fn outbox(first: &str, second: &str) -> String {
    format!(
        "scenario T
database d
  table things (id int primary key)
  table outbox (id text primary key, sent boolean not null default false)
broker b
  queue q
service Shop on d
  at 0s
    begin
    insert into things (id) values (7)
    insert into outbox (id) values ('evt-7')
    commit
service Mover on d
  every 10s
    rows = select id from outbox where not sent
    for row in rows
      {first}
      {second}
crash before Mover.second.1
promise one b.q for each d.things matching effect.id = 'evt-' || cause.id
  waiting in d.outbox where id = 'evt-' || cause.id and not sent
expect lost
"
    )
}

#[test]
fn a_relay_crash_loses_or_duplicates_depending_on_the_order_of_mark_and_publish() {
    let mark = "update outbox set sent = true where id = :row.id";
    let send = "publish q (id = row.id)";
    let found = explained(&outbox(mark, &format!("second: {send}")));
    assert_eq!(
        found.conclusion,
        "Mover marked the row in the outbox as “sent” before the work was done. Mover crashed after the update of outbox and \
         before step “second”, and nothing makes up for it."
    );
    assert!(
        found.signature.starts_with("the outbox has 'evt-7' with sent = true; "),
        "{}",
        found.signature
    );
    let found = explained(&outbox(send, &format!("second: {mark}")));
    assert_eq!(
        found.conclusion,
        "Mover crashed after the publish and before step “second”, so it repeated the publish."
    );
}

#[test]
fn a_duplicate_without_a_fault_is_explained_by_the_step_that_made_it() {
    // The scenario itself inserts the effect twice.
    let text = "scenario T
database d
  table things (id int primary key)
  table deeds (id serial primary key, thing int not null)
service Doer on d
  at 0s
    insert into things (id) values (7)
    insert into deeds (thing) values (7)
    insert into deeds (thing) values (7)
promise one d.deeds for each d.things matching effect.thing = cause.id
expect duplicate
";
    let found = explained(text);
    assert_eq!(
        found.conclusion,
        "Doer ran the insert into deeds more than once in one pass."
    );
    assert_eq!(
        found.signature,
        "the table “deeds” got 2 entries (1, 2) for 7 of the table “things”"
    );
}

#[test]
fn a_lease_that_ends_while_a_prefetched_message_waits_has_a_conclusion() {
    // The second message waits behind the first one, and its lease began when it was fetched.
    let text = "scenario T
database d
  table deeds (id serial primary key, message text not null)
broker b
  queue q lease 30s
service Source
  at 0s
    publish q (id = 'm1')
    publish q (id = 'm2')
service Reader x2 on d
  receive q prefetch 2 as m
    insert into deeds (message) values (:m.id)
    work: sleep 20s
    ack m
pause before Reader#2.insert-deeds.1 for 25s
promise one d.deeds for each b.q matching effect.message = cause.id
expect duplicate
";
    let (scenario, trace, findings) = judged(text);
    for finding in &findings {
        let conclusion = Explainer::new(&scenario, &trace)
            .why(finding)
            .conclusion(&scenario.program, Language::En);
        assert!(!conclusion.is_empty(), "{finding:?}");
    }
}

#[test]
fn two_consumers_process_items_of_one_key_out_of_order() {
    let text = "scenario T
database d
  table done (id int primary key, thing int not null, seq int not null)
broker b
  queue q lease 1min
service Source
  at 0s
    publish q (id = 1, key = 7, seq = 1)
    publish q (id = 2, key = 7, seq = 2)
service Reader x2 on d
  receive q as m
    if m.seq = 1
      slow: sleep 20s
    insert into done (id, thing, seq) values (:m.id, :m.key, :m.seq)
    ack m
promise d.done in order of seq per thing
expect out of order 7
";
    let found = explained(text);
    assert!(found.finding.is_about(&Value::Int(7)), "the key");
    assert!(found.finding.is_about(&Value::Int(1)), "the item that came late");
    assert!(!found.finding.is_about(&Value::Int(2)));
    assert_eq!(
        found.conclusion,
        "Reader#1 was still working on the earlier item while Reader#2 processed the later one."
    );
    assert_eq!(found.signature, "7: sequence 2 1 in the table “done”");
}

#[test]
fn a_message_that_always_fails_blocks_its_group() {
    let text = "scenario T
  until 2min
database d
  table deeds (id serial primary key, message text not null)
broker b
  queue q lease 30s grouped
service Source
  at 0s
    publish q (id = 'm1', key = 7)
    publish q (id = 'm2', key = 7)
    publish q (id = 'm3', key = 8)
service Reader on d
  receive q as m
    if m.id = 'm1' fail
    insert into deeds (message) values (:m.id)
    ack m
promise no b.q
expect blocked 'm1'
";
    let (scenario, trace, findings) = judged(text);
    let explain = |finding: &Finding| {
        let why = Explainer::new(&scenario, &trace).why(finding);
        (
            finding.kind.name(),
            why.signature(finding, &scenario, Language::En),
            why.conclusion(&scenario.program, Language::En),
        )
    };
    let [head, behind] = findings.as_slice() else {
        panic!("expected m1 and m2: {findings:?}");
    };
    // Delivered at 2 ms and then every 30 s: four times in two minutes.
    let (kind, signature, conclusion) = explain(head);
    assert_eq!(kind, "blocked");
    assert!(
        signature.starts_with("1 more message with key 7 waits behind it; 'm1' in the queue “q”"),
        "{signature}"
    );
    assert_eq!(conclusion, "Reader gave up with `fail`, 4 times for the same item.");
    let (kind, signature, conclusion) = explain(behind);
    assert_eq!(kind, "blocked");
    assert!(signature.starts_with("'m2' in the queue “q”"), "{signature}");
    assert!(
        conclusion.contains("waits behind") && conclusion.contains("m1") && conclusion.contains("4 times"),
        "{conclusion}"
    );
}

#[test]
fn an_outside_call_is_not_rolled_back() {
    let text = "scenario T
database d
  table seen (message text primary key)
broker b
  queue q
outside mail (message text)
service Source
  at 0s publish q (id = 'm1')
service Reader on d
  receive q as m
    begin
    insert into seen (message) values (:m.id)
    on duplicate
      rollback
      ack m
      done
    call mail (message = m.id)
    commit
    ack m
crash after Reader.call-mail.1
promise one mail for each b.q matching effect.message = cause.id
expect duplicate
";
    assert_eq!(
        explained(text).conclusion,
        "Reader crashed after the call to mail and before the commit, so the queue delivered the unacknowledged message again. \
         The row in the table “seen” was rolled back, but the effect of Reader outside the database was not."
    );
}

#[test]
fn a_redelivery_that_closes_the_row_of_a_busy_worker_loses_the_work() {
    let text = "scenario T
  until 2min
database d
  table box (message text primary key, state text not null default 'open')
  table deeds (id serial primary key, message text not null)
broker b
  queue q lease 20s
service Source
  at 0s publish q (id = 'm1')
service Intake on d
  receive q as m
    insert into box (message) values (:m.id)
    on duplicate
      close: update box set state = 'done' where message = :m.id
    ack m
service Worker on d
  every 5s
    taken = update box set state = 'busy' where state = 'open' returning message
    if not taken done
    work: sleep 30s
    insert into deeds (message) values (:taken.message)
    update box set state = 'done' where message = :taken.message
lose request Intake.ack.1
crash after Worker.work.1 never
promise one d.deeds for each b.q matching effect.message = cause.id
  waiting in d.box where message = cause.id and state <> 'done'
expect lost
";
    let found = explained(text);
    assert_eq!(
        found.conclusion,
        "The request of Intake was lost at the acknowledgement; Intake changed the row in the table “box” while Worker \
         was still working with it. Worker crashed after step “work” and before the insert into deeds."
    );
    assert!(
        found
            .signature
            .starts_with("the table “box” has 'm1' with state = 'done'; "),
        "{}",
        found.signature
    );
    // Without the redelivery the row stays assigned to the crashed worker.
    let found = explained(&text.replace("lose request Intake.ack.1\n", ""));
    assert_eq!(found.finding.kind.name(), "stuck");
    assert_eq!(
        found.conclusion,
        "Worker set state = 'busy' in the table “box”, and no service looks for such rows. Worker crashed after step “work” \
         and before the insert into deeds."
    );
    assert!(
        found.signature.starts_with(
            "the table “box” has 'm1' with state = 'busy'; 'm1' in the table “box”, unchanged since 5.003 s"
        ),
        "{}",
        found.signature
    );
}

#[test]
fn a_lost_update_explains_a_wrong_value() {
    let text = "scenario T
database d
  table counter (id int primary key, n int not null)
  insert into counter (id, n) values (1, 6)
service Adder x2 on d
  at 0s
    old = select n from counter where id = 1
    update counter set n = :old.n + 1 where id = 1
promise value (select n from counter) = 8
expect wrong value
";
    let conclusion = explained(text).conclusion;
    assert!(
        conclusion.starts_with("Adder#1 and Adder#2 both looked in the table “counter” before either had committed"),
        "{conclusion}"
    );
}

#[test]
fn an_open_transaction_blocks_only_the_rows_it_has_locked() {
    let text = "scenario T
  until 2min
database d
  table jobs (id int primary key, state text not null)
  insert into jobs (id, state) values (7, 'open'), (8, 'open')
outside bank (id int)
service Worker on d
  every 5s
    job = select id from jobs where state = 'open' order by id limit 1
    if not job done
    call bank (id = job.id)
    update jobs set state = 'done' where id = :job.id
service Holder on d
  at 0s
    begin
    update jobs set state = 'held' where id = 8
    sleep 1h
    commit
service Later on d
  at 1s update jobs set state = 'done' where id = 8
refuse Worker.call-bank+
promise no d.jobs where state <> 'done'
expect blocked
";
    let (scenario, trace, findings) = judged(text);
    let conclusions: Vec<(String, String)> = findings
        .iter()
        .map(|finding| {
            let why = Explainer::new(&scenario, &trace).why(finding);
            (
                finding.subject.key.to_string(),
                why.conclusion(&scenario.program, Language::En),
            )
        })
        .collect();
    let [(first, stops), (second, held)] = conclusions.as_slice() else {
        panic!("expected two rows: {conclusions:?}");
    };
    assert_eq!((first.as_str(), second.as_str()), ("7", "8"));
    assert!(
        stops.starts_with("Worker failed at the call to bank (refused), "),
        "{stops}"
    );
    assert_eq!(
        held,
        "The transaction of Holder on the table “jobs” is still open, and others wait for its lock. The promise also breaks without \
         any fault."
    );
}
