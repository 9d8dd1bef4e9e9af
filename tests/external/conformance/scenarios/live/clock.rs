//! The clock of a scenario: real time, [`SPEED`] times as fast.
//!
//! It stands still while a request is on its way, so that a slow machine does not change the order of the text's times. The timers of
//! servers and libraries never stand still.

use crashpoint::base::value::Millis;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::{Duration, Instant};
use tokio::sync::oneshot;

pub const SPEED: u32 = 5;

/// Real milliseconds of one millisecond in a send buffer, and of each way of a request beside it.
pub const BUFFER: u32 = 100;

const TICK: Duration = Duration::from_millis(20);

/// Real duration of a time of the scenario.
pub fn real(time: Millis) -> Duration {
    Duration::from_millis(time.max(0) as u64) / SPEED
}

#[derive(Default)]
pub struct Clock {
    now: Cell<Millis>,
    last_tick: Cell<Option<Instant>>,
    timers: RefCell<BTreeMap<Millis, Vec<oneshot::Sender<()>>>>,
    /// Ends of the holds.
    holds: RefCell<Vec<Rc<Cell<Instant>>>>,
}

/// Stops the clock until it is dropped or its time is over.
pub struct Hold {
    end: Rc<Cell<Instant>>,
    longer: Duration,
}

impl Drop for Hold {
    fn drop(&mut self) {
        self.end.set(Instant::now() + self.longer);
    }
}

impl Clock {
    pub fn now(&self) -> Millis {
        self.now.get()
    }

    /// The clock goes on after `most`, or `longer` after the drop.
    pub fn hold(&self, most: Duration, longer: Duration) -> Hold {
        let end = Rc::new(Cell::new(Instant::now() + most));
        self.holds.borrow_mut().push(Rc::clone(&end));
        Hold { end, longer }
    }

    fn is_held(&self) -> bool {
        let (mut holds, now) = (self.holds.borrow_mut(), Instant::now());
        holds.retain(|end| end.get() > now || Rc::strong_count(end) > 1);
        holds.iter().any(|end| end.get() > now)
    }

    pub async fn sleep(&self, time: Millis) {
        if time > 0 {
            self.reach(self.now() + time).await;
        }
    }

    /// Waits for a tick at or after this time.
    pub async fn reach(&self, at: Millis) {
        let (sender, reached) = oneshot::channel();
        self.timers.borrow_mut().entry(at).or_default().push(sender);
        // The clock outlives its sleepers.
        let _ = reached.await;
    }

    /// Lets time pass, at most up to the next timer.
    pub async fn tick(&self) {
        let next = || self.timers.borrow().keys().next().copied().unwrap_or(Millis::MAX);
        let was_held = self.is_held();
        let far = (next() - self.now()).clamp(1, 500);
        tokio::time::sleep(if was_held { TICK } else { real(far) }).await;
        let tick = Instant::now();
        let last = self.last_tick.replace(Some(tick)).unwrap_or(tick);
        if was_held || self.is_held() {
            return;
        }
        let passed = (((tick - last) * SPEED).as_secs_f64() * 1e3).round() as Millis;
        let (due, now) = (next(), self.now());
        self.now.set((now + passed).min(due).max(now));
        if due <= self.now() {
            let woken = self.timers.borrow_mut().remove(&due);
            for timer in woken.into_iter().flatten() {
                // Its process may have crashed.
                let _ = timer.send(());
            }
            tokio::task::yield_now().await;
        }
    }
}
