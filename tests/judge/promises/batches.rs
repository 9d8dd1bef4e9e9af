//! SQS FIFO returns several messages of a group in one receive.

use super::{support, verdict};
use crashpoint::engine::simulation::trace::EventKind;

fn consumer(product: &str, count: u32, code: &str, rest: &str) -> String {
    format!(
        "scenario batch
broker aws {product}
outside ledger (id int)
service Bank
  memory n = 0
  at 0s repeat {count} times
    n = n + 1
    publish moves (id = n, key = 'k')
service Lambda {code}
{rest}
"
    )
}

const FIFO: &str = "like sqs-fifo\n  queue moves";
const IN_ORDER: &str = "refuse Lambda.call-ledger.1\npromise ledger in order of id";
const GOES_ON: &str =
    "from 1s\n  receive moves prefetch 10 as m\n    call ledger (id = m.id)\n    on error done\n    ack m";

#[test]
fn a_consumer_that_goes_on_after_an_error_breaks_the_order_of_a_group() {
    assert_eq!(verdict(&consumer(FIFO, 2, GOES_ON, IN_ORDER)), "out of order");
}

#[test]
fn the_order_holds_without_a_batch_or_if_the_error_ends_it() {
    assert_eq!(
        verdict(&consumer(FIFO, 3, &GOES_ON.replace(" prefetch 10", ""), IN_ORDER)),
        "healthy"
    );
    assert_eq!(
        verdict(&consumer(
            FIFO,
            3,
            &GOES_ON.replace("    on error done\n", ""),
            IN_ORDER
        )),
        "healthy"
    );
    assert_eq!(
        verdict(&consumer("\n  queue moves grouped lease 30s", 3, GOES_ON, IN_ORDER)),
        "healthy"
    );
}

#[test]
fn the_leases_of_a_batch_run_together() {
    let slow = GOES_ON.replace("on error done", "sleep 20s");
    let once = "promise one ledger for each aws.moves matching effect.id = cause.id";
    assert_eq!(verdict(&consumer(FIFO, 3, &slow, once)), "duplicate");
    assert_eq!(
        verdict(&consumer(FIFO, 3, &slow.replace(" prefetch 10", ""), once)),
        "healthy"
    );
}

#[test]
fn a_batch_has_at_most_ten_messages_and_hides_the_rest_of_its_group() {
    for (prefetch, size) in [(3, 3), (20, 10)] {
        let code = format!("x2 from 1s\n  receive moves prefetch {prefetch} as m\n    sleep 1s\n    ack m");
        let trace = support::run_text(&consumer(FIFO, 12, &code, ""));
        let deliveries = trace
            .events
            .iter()
            .filter(|event| matches!(event.kind, EventKind::Delivery { .. }));
        let times: Vec<i64> = deliveries.map(|event| event.at).collect();
        assert_eq!(times.len(), 12);
        assert!(times[..size].iter().all(|at| *at == times[0]), "{times:?}");
        assert!(times[size] > times[0] + 1_000 * size as i64, "{times:?}");
    }
}
