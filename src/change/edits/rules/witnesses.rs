//! Lets a test switch one named rule off, to show a text whose offers change without it.

#[cfg(feature = "test-rooms")]
thread_local! {
    static SUSPENDED: std::cell::Cell<&'static str> = const { std::cell::Cell::new("") };
}

#[cfg(feature = "test-rooms")]
pub(super) fn is_active(rule: &str) -> bool {
    rule != SUSPENDED.get()
}

#[cfg(not(feature = "test-rooms"))]
pub(super) fn is_active(_rule: &str) -> bool {
    true
}

/// For tests: searches on this thread without one veto or rule of order.
#[cfg(feature = "test-rooms")]
pub fn without_rule<T>(name: &'static str, search: impl FnOnce() -> T) -> T {
    SUSPENDED.set(name);
    let found = search();
    SUSPENDED.set("");
    found
}
