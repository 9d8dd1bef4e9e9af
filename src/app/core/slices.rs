//! Long computations in slices, between which the page answers.

pub use crate::base::meter::WorkMeter;
use std::cell::{RefCell, RefMut};
use std::fmt;
use std::rc::Rc;

/// Work of one slice, by the [`WorkMeter`]: about 25 ms in Wasm.
pub const SLICE: u64 = 8_000;

/// A computation in progress. Cloning shares it, so that the state around it stays cheap to clone.
pub struct Sliced<T>(Rc<RefCell<T>>);

impl<T> Sliced<T> {
    pub fn new(work: T) -> Sliced<T> {
        Sliced(Rc::new(RefCell::new(work)))
    }

    pub fn borrow_mut(&self) -> RefMut<'_, T> {
        self.0.borrow_mut()
    }
}

impl<T> Clone for Sliced<T> {
    fn clone(&self) -> Sliced<T> {
        Sliced(self.0.clone())
    }
}

impl<T> fmt::Debug for Sliced<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Sliced")
    }
}

/// Work that a computation may still do in all of its slices.
#[derive(Clone, Copy, Debug)]
pub struct WorkBudget(pub u64);

impl WorkBudget {
    /// Takes the work of one slice, or what is left.
    pub fn take(&mut self, work: u64) -> u64 {
        let work = work.min(self.0);
        self.0 -= work;
        work
    }

    pub fn is_used_up(self) -> bool {
        self.0 == 0
    }
}
