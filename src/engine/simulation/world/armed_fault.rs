//! The faults of a run, with their names resolved.

use super::super::trace::{InstanceId, Party};
use crate::base::fingerprint::{Fingerprint, Reference};
use crate::base::value::{Millis, Name};
use crate::model::program::{Fault, FaultKind, FaultLocation, Point, Program, Side, StepId};
use std::cmp::Reverse;

/// A fault with its names resolved. It never strikes if the program lacks one of them.
#[derive(Clone, Copy, Debug)]
pub(in crate::engine::simulation) struct ArmedFault {
    pub kind: FaultKind,
    pub site: ArmedSite,
    /// The duration or grace period.
    pub time: Millis,
    /// Time until the restart; none: never.
    pub restart: Option<Millis>,
    /// The process that is asked to stop.
    pub process: Option<InstanceId>,
    /// The party that goes down, or the two that cannot reach each other.
    pub parties: Option<(Party, Party)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::engine::simulation) enum ArmedSite {
    Nowhere,
    At(Millis),
    Point { side: Side, step: StepId },
    Visits { step: StepId, and_all_later: bool },
}

impl ArmedFault {
    pub fn resolve(program: &Program, fault: &Fault) -> ArmedFault {
        let and_all_later = fault.is_repeated().unwrap_or(false);
        let site = match fault.location() {
            FaultLocation::At(at) => Some(ArmedSite::At(at)),
            FaultLocation::Point(Point { side, step }) => {
                program.step_id(&step).map(|step| ArmedSite::Point { side, step })
            }
            FaultLocation::Step(step) => program
                .step_id(&step)
                .map(|step| ArmedSite::Visits { step, and_all_later }),
        };
        let named = fault.parties();
        let party = |name: Option<&&Name>| program.party(name?);
        let parties = party(named.first()).zip(party(named.last()));
        let process = match fault {
            Fault::Stop(process, ..) => program.instance(&process.service, process.instance),
            _ => None,
        };
        let is_known = match fault.kind() {
            FaultKind::Stop => process.is_some(),
            kind => parties.is_some() || !kind.names_party(),
        };
        ArmedFault {
            kind: fault.kind(),
            site: site.filter(|_| is_known).unwrap_or(ArmedSite::Nowhere),
            time: fault.duration().unwrap_or(0),
            restart: fault.restart().flatten(),
            process,
            parties,
        }
    }

    /// Decides between faults at the same place, so that the order of their lines does not. A pause comes first, and the others strike
    /// when it is over. A crash ends the step, so it comes last. Of two equal kinds the longer one comes first.
    pub fn precedence(&self) -> impl Ord + use<> {
        let rank = match self.kind {
            FaultKind::Pause => 0,
            FaultKind::Crash => 2,
            _ => 1,
        };
        let mut parties = Fingerprint::new(Reference::default());
        parties.optional(self.parties, |print, (one, other)| {
            hash_party_into(print, one);
            hash_party_into(print, other);
        });
        let times = Reverse((self.time, self.restart.unwrap_or(Millis::MAX)));
        (rank, self.kind as u32, times, self.process, parties.finish())
    }

    /// The same fault at a place that no run reaches.
    pub fn disarmed(self) -> ArmedFault {
        ArmedFault {
            site: ArmedSite::Nowhere,
            process: None,
            parties: None,
            ..self
        }
    }

    pub fn hash_into(&self, print: &mut Fingerprint) {
        print.number(self.kind as u32);
        print.integer(self.time);
        print.optional(self.restart, |print, time| print.integer(time));
        print.optional(self.process, |print, process| print.number(process));
        print.optional(self.parties, |print, (one, other)| {
            hash_party_into(print, one);
            hash_party_into(print, other);
        });
        match self.site {
            ArmedSite::Nowhere => print.number(0u32),
            ArmedSite::At(at) => {
                print.number(1u32);
                print.instant(at);
            }
            ArmedSite::Point { side, step } => {
                print.number(2 + side as u64);
                hash_step_into(print, step);
            }
            ArmedSite::Visits { step, and_all_later } => {
                print.number(5 + u64::from(and_all_later));
                hash_step_into(print, step);
            }
        }
    }
}

fn hash_step_into(print: &mut Fingerprint, step: StepId) {
    print.number(u32::from(step.instance));
    print.number(u32::from(step.step));
    print.number(step.visit);
}

pub(in crate::engine::simulation) fn hash_party_into(print: &mut Fingerprint, party: Party) {
    let (kind, index) = match party {
        Party::Database(index) => (0u8, index),
        Party::Broker(index) => (1, index),
        Party::Outside(index) => (2, index),
        Party::Service(index) => (3, index),
    };
    print.number(kind);
    print.number(index);
}
