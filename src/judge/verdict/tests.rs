//! Each kind of finding, and runs without it, from facts that each test states.
//!
//! The stage has a shop (orders, outbox), a broker (events with a dead-letter queue) and a bank. The kinds are defined in `verdict`.

mod each;
mod end;
mod held;
mod order;
mod scale;
mod stage;
mod words;

thread_local! {
    /// Number of times that an expression of a promise has read a row: a measure of time that needs no clock.
    pub(super) static ROW_READS: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}
