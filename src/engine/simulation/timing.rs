//! Latencies, timeouts and waits of the simulated network and clients.

use crate::base::value::Millis;

/// Latency of a request, and of its reply.
pub(super) const TRAVEL: Millis = 1;
/// A caller waits this long for a reply that is lost, unless the text says `within`.
pub(super) const TIMEOUT: Millis = 5_000;
/// Delay of the deadlock check after a lock wait began (PostgreSQL's `deadlock_timeout`).
pub(super) const DEADLOCK_AFTER: Millis = 1_000;
/// Longest wait of a receiver between two passes that returned their message to the queue at once. Brokers redeliver immediately
/// (<https://www.rabbitmq.com/docs/nack>), which would be thousands of attempts a second during an outage. The wait stands for those.
/// It would make a limit of deliveries last longer, so a return that a product counts has none.
const BACKOFF_MAX: Millis = 1_000;

/// Wait of a receiver after this number of passes in a row that returned their message: 1 ms, doubled each time.
pub fn backoff(setbacks: u32) -> Millis {
    let doubled = 1 << setbacks.saturating_sub(1).min(16);
    BACKOFF_MAX.min(TRAVEL * doubled)
}

/// Backoff of a client with limited attempts: 50 ms, doubled for each earlier retry, up to 20 s. The AWS SDKs wait a random part of it.
pub(super) fn retry_wait(earlier: u32) -> Millis {
    (50 << earlier.min(16)).min(20_000)
}

/// A follower retries a change this long after a failed pass.
pub(super) const FOLLOW_AGAIN: Millis = 1_000;
