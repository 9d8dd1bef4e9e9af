//! The scenarios that come with the program: each is complete, ends as its own `expect` says, and gives the numbers of its story.
//!
//! Method: `every_preset` checks what holds for all files, also their own proof: lines `-- end RELATION: ROW | ROW` at the end of
//! a file state what its run leaves, derived from the story and the kernel's rules (1 ms to an effect, 1 ms back, a polling cycle
//! 10 s after the end of the last). `sweeps*` state where a crash breaks a design and where it does not, also the crash of one design
//! in another. `manual` runs the examples of the guide and the grammar.
//! `stories` and `deliveries` check what a final state does not show: rounds, delays, redeliveries, steps that hit nothing.

mod crashes;
mod deliveries;
mod every_preset;
mod finished;
mod manual;
mod stories;
mod sweeps;
mod sweeps_reported;
mod sweeps_software;
