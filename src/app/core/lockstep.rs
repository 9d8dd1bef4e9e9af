//! The instants at which anything happens in any of the compared designs: the rows of their common timeline.

use crate::app::core::play_head::PlayHead;
use crate::app::core::scenario::{LoadedScenario, is_shown};
use crate::base::sorting::Inserting;
use crate::base::value::Millis;

use std::collections::BTreeSet;
use std::rc::Rc;

const INSTANTS_MAX: usize = 300;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lockstep {
    pub instants: Rc<[Millis]>,
    pub more: usize,
}

impl Lockstep {
    pub fn of<'a>(runs: impl Iterator<Item = &'a Rc<LoadedScenario>>) -> Lockstep {
        let all: BTreeSet<Millis> = runs
            .flat_map(|loaded| loaded.run.trace.events.iter())
            .filter(|event| is_shown(event))
            .map(|event| event.at)
            .inserted();
        Lockstep {
            more: all.len().saturating_sub(INSTANTS_MAX),
            instants: all.into_iter().take(INSTANTS_MAX).collect(),
        }
    }

    /// Number of the instants before a play head in time.
    pub fn happened(&self, head: PlayHead) -> usize {
        match head {
            PlayHead::After(_) => 0,
            PlayHead::End => self.instants.len(),
            PlayHead::At(at) => {
                let at = Millis::try_from(at).unwrap_or(Millis::MAX);
                self.instants.partition_point(|instant| *instant <= at)
            }
        }
    }

    /// The play head after a number of instants.
    pub fn head_after(&self, happened: usize) -> PlayHead {
        match happened.checked_sub(1).map(|last| (last, self.instants.get(last))) {
            None => PlayHead::After(0),
            Some((last, Some(at))) if last + 1 < self.instants.len() => PlayHead::at(*at),
            Some(_) => PlayHead::End,
        }
    }
}
