//! The kinds of numbers that can be varied.

/// Ordered by relevance: first limits such as timeouts, then the durations that those limits must cover.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NumberKind {
    /// An interval that decides when rows are deleted.
    Retention,
    Within,
    Dedupe,
    Expires,
    /// Any other interval in SQL or in an expression, such as that of a claim on a row.
    Age,
    Lease,
    /// The interval of `keep`.
    Renewal,
    Attempts,
    /// The count of `repeat` or `keep`, or a limit that the program compares its attempts with.
    Tries,
    Grace,
    Takes,
    Every,
    /// `extend m by 30s`.
    Extension,
    Sleep,
    /// `after` in `publish` and `nack`, and `exit for`.
    Delay,
    /// The time of an input or the duration of a fault. It can be the reason of a border; [`super::numbers`] leaves it out.
    Circumstance,
}

impl NumberKind {
    /// Name in JSON and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            NumberKind::Retention => "retention",
            NumberKind::Within => "within",
            NumberKind::Dedupe => "dedupe",
            NumberKind::Expires => "expires",
            NumberKind::Age => "age",
            NumberKind::Lease => "lease",
            NumberKind::Renewal => "renewal",
            NumberKind::Attempts => "attempts",
            NumberKind::Tries => "tries",
            NumberKind::Grace => "grace",
            NumberKind::Takes => "takes",
            NumberKind::Every => "every",
            NumberKind::Extension => "extension",
            NumberKind::Sleep => "sleep",
            NumberKind::Delay => "delay",
            NumberKind::Circumstance => "circumstance",
        }
    }

    /// True for a count, false for a duration.
    pub fn is_count(self) -> bool {
        matches!(self, NumberKind::Attempts | NumberKind::Tries)
    }
}
