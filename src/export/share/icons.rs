//! Icons of page and pictures: path data in a square of 16 units, lines not filled.

use crate::model::program::FaultKind;

pub const CHECK: &str = "M3 8.5 6.5 12 13 4.5";
pub const CROSS: &str = "M4 4l8 8M12 4l-8 8";
pub const QUESTION: &str = "M5.5 6a2.5 2.5 0 1 1 3.6 2.2C8.3 8.7 8 9 8 10M8 12.8v.1";

/// The icon of a fault.
pub fn fault(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::Crash => "M9 1.5 4 9h3.5L6.5 14.5 12 6.5H8.5z",
        FaultKind::Stop => "M4.5 4.5h7v7h-7z",
        FaultKind::Pause => "M6 4v8M10 4v8",
        FaultKind::LoseRequest => "M2.5 8h6M6 5l3 3-3 3M12 4.5v7",
        FaultKind::LoseReply => "M13.5 8h-6M10 5 7 8l3 3M4 4.5v7",
        FaultKind::Refuse => "M8 3a5 5 0 1 0 .01 0M4.6 4.6l6.8 6.8",
        FaultKind::Delay => "M4.5 3h7M4.5 13h7M5 3c0 4 6 6 6 10M11 3c0 4-6 6-6 10",
        FaultKind::DeliverAgain => "M6 6h7v7H6zM3 10V3h7",
        FaultKind::Reorder => "M5.5 13V3M3 5.5 5.5 3 8 5.5M10.5 3v10M8 10.5l2.5 2.5 2.5-2.5",
        FaultKind::Down => "M3.5 5h9L8 12.5z",
        FaultKind::Cut => "M4 3l8 9M12 3 4 12M3 13.5h1M12 13.5h1",
    }
}
