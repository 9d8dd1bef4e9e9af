//! Import of sequence diagrams: each file below `tests/import/diagrams` begins with comments that say what must come out.

mod diagrams;
mod logs_and_scripts;
mod robust;
mod round_trip;
