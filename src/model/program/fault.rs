//! Faults: the kinds, and the same fault moved or changed.

mod location;

mod renaming;

use crate::base::value::{Millis, Name};
pub use location::{FaultLocation, FaultTime, Point, ProcessName, Side, StepName, StepVisits};

/// A fault line of the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// With the time until the restart; none: never.
    Crash(Point, Option<Millis>),
    /// Asks a process to stop, and kills it after the grace period. With the time until the restart; none: never.
    Stop(ProcessName, FaultTime, Millis, Option<Millis>),
    Pause(Point, Millis),
    LoseRequest(StepVisits),
    LoseReply(StepVisits),
    Refuse(StepVisits),
    Delay(StepVisits, Millis),
    /// A party by name.
    Down(Name, FaultTime, Millis),
    /// Two parties by name.
    Cut(Name, Name, FaultTime, Millis),
    /// The queue makes a copy of the message that a step handles.
    DeliverAgain(StepVisits),
    /// The queue holds the message of a publish back for this time, and lets the next one pass.
    Reorder(StepVisits, Millis),
}

/// A fault and the line (from 1) of the text that states it.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultLine {
    pub line: u32,
    pub fault: Fault,
}

/// Time until the restart if a fault line names none.
pub const RESTART_DEFAULT: Millis = 5_000;

/// Duration of a new pause, delay, down time or cut, and the grace period if a fault line names none (30 s as in Kubernetes).
pub const DURATION_DEFAULT: Millis = 30_000;

/// The kinds of faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultKind {
    Crash,
    /// Graceful shutdown.
    Stop,
    Pause,
    LoseRequest,
    LoseReply,
    Refuse,
    Delay,
    /// A party does not answer.
    Down,
    /// Two parties cannot reach each other.
    Cut,
    /// A second delivery without any failure.
    DeliverAgain,
    /// Another order, in a queue that promises none.
    Reorder,
}

impl FaultKind {
    /// The liberties of a broker. Sweeps and searches try them only when asked for by name.
    pub const BY_NAME: [FaultKind; 2] = [FaultKind::DeliverAgain, FaultKind::Reorder];

    /// The failures of processes, requests and parties: all kinds except [`FaultKind::BY_NAME`].
    pub const ALL: [FaultKind; 9] = [
        FaultKind::Crash,
        FaultKind::Stop,
        FaultKind::Pause,
        FaultKind::LoseRequest,
        FaultKind::LoseReply,
        FaultKind::Refuse,
        FaultKind::Delay,
        FaultKind::Down,
        FaultKind::Cut,
    ];

    /// As the command line, stored data and class names write it.
    pub fn name(self) -> &'static str {
        match self {
            FaultKind::Crash => "crash",
            FaultKind::Stop => "stop",
            FaultKind::Pause => "pause",
            FaultKind::LoseRequest => "lose-request",
            FaultKind::LoseReply => "lose-reply",
            FaultKind::Refuse => "refuse",
            FaultKind::Delay => "delay",
            FaultKind::Down => "down",
            FaultKind::Cut => "cut",
            FaultKind::DeliverAgain => "deliver-again",
            FaultKind::Reorder => "reorder",
        }
    }

    /// A shape of its own for each kind, so that colour is not needed.
    pub fn symbol(self) -> char {
        match self {
            FaultKind::Crash => '⚡',
            FaultKind::Stop => '■',
            FaultKind::Pause => '⏸',
            FaultKind::LoseRequest => '⇥',
            FaultKind::LoseReply => '⇤',
            FaultKind::Refuse => '⊘',
            FaultKind::Delay => '⧗',
            FaultKind::Down => '▽',
            FaultKind::Cut => '✂',
            FaultKind::DeliverAgain => '⧉',
            FaultKind::Reorder => '⇅',
        }
    }

    /// Strikes a request, its reply or its message, not a process or a party.
    pub fn is_of_requests(self) -> bool {
        match self {
            FaultKind::LoseRequest
            | FaultKind::LoseReply
            | FaultKind::Refuse
            | FaultKind::Delay
            | FaultKind::DeliverAgain
            | FaultKind::Reorder => true,
            FaultKind::Crash | FaultKind::Stop | FaultKind::Pause | FaultKind::Down | FaultKind::Cut => false,
        }
    }

    /// A sweep leaves it out: the crash at each crash point takes its place.
    pub fn is_replaced_in_sweeps(self) -> bool {
        use FaultKind::{Crash, Cut, Delay, DeliverAgain, Down, LoseReply, LoseRequest, Pause, Refuse, Reorder, Stop};
        match self {
            Crash | Pause => true,
            Stop | LoseRequest | LoseReply | Refuse | Delay | Down | Cut | DeliverAgain | Reorder => false,
        }
    }

    /// Concerns a party beside the process whose step it is named after.
    pub fn names_party(self) -> bool {
        matches!(self, FaultKind::Down | FaultKind::Cut)
    }

    /// A fault of this kind with the usual durations. None: the location does not fit the kind, or the party is missing.
    pub fn at(self, location: &FaultLocation, party: Option<Name>) -> Option<Fault> {
        let point = || location.point();
        let visits = || location.step().cloned().map(StepVisits::from);
        let time = || match location {
            FaultLocation::At(at) => Some(FaultTime::At(*at)),
            _ => point().map(FaultTime::Point),
        };
        Some(match self {
            FaultKind::Crash => Fault::Crash(point()?, Some(RESTART_DEFAULT)),
            FaultKind::Stop => {
                let process = location.step()?.process();
                Fault::Stop(process, time()?, DURATION_DEFAULT, Some(RESTART_DEFAULT))
            }
            FaultKind::Pause => Fault::Pause(point()?, DURATION_DEFAULT),
            FaultKind::LoseRequest => Fault::LoseRequest(visits()?),
            FaultKind::LoseReply => Fault::LoseReply(visits()?),
            FaultKind::Refuse => Fault::Refuse(visits()?),
            FaultKind::Delay => Fault::Delay(visits()?, DURATION_DEFAULT),
            FaultKind::DeliverAgain => Fault::DeliverAgain(visits()?),
            FaultKind::Reorder => Fault::Reorder(visits()?, DURATION_DEFAULT),
            FaultKind::Down => Fault::Down(party?, time()?, DURATION_DEFAULT),
            FaultKind::Cut => Fault::Cut(location.step()?.service.clone(), party?, time()?, DURATION_DEFAULT),
        })
    }
}

impl Fault {
    pub fn kind(&self) -> FaultKind {
        match self {
            Fault::Crash(..) => FaultKind::Crash,
            Fault::Stop(..) => FaultKind::Stop,
            Fault::Pause(..) => FaultKind::Pause,
            Fault::LoseRequest(_) => FaultKind::LoseRequest,
            Fault::LoseReply(_) => FaultKind::LoseReply,
            Fault::Refuse(_) => FaultKind::Refuse,
            Fault::Delay(..) => FaultKind::Delay,
            Fault::Down(..) => FaultKind::Down,
            Fault::Cut(..) => FaultKind::Cut,
            Fault::DeliverAgain(_) => FaultKind::DeliverAgain,
            Fault::Reorder(..) => FaultKind::Reorder,
        }
    }

    pub fn location(&self) -> FaultLocation {
        match self {
            Fault::Crash(point, _) | Fault::Pause(point, _) => FaultLocation::Point(point.clone()),
            Fault::LoseRequest(visits)
            | Fault::LoseReply(visits)
            | Fault::Refuse(visits)
            | Fault::Delay(visits, _)
            | Fault::DeliverAgain(visits)
            | Fault::Reorder(visits, _) => FaultLocation::Step(visits.first.clone()),
            Fault::Down(_, time, _) | Fault::Cut(_, _, time, _) | Fault::Stop(_, time, ..) => match time {
                FaultTime::At(at) => FaultLocation::At(*at),
                FaultTime::Point(point) => FaultLocation::Point(point.clone()),
            },
        }
    }

    /// The process that stops, or else the one whose step names the location.
    pub fn process(&self) -> Option<ProcessName> {
        match self {
            Fault::Stop(process, ..) => Some(process.clone()),
            _ => self.location().step().map(StepName::process),
        }
    }

    /// The parties that are down or cut off.
    pub fn parties(&self) -> Vec<&Name> {
        match self {
            Fault::Down(party, ..) => vec![party],
            Fault::Cut(one, other, ..) => vec![one, other],
            Fault::Crash(..)
            | Fault::Stop(..)
            | Fault::Pause(..)
            | Fault::LoseRequest(_)
            | Fault::LoseReply(_)
            | Fault::Refuse(_)
            | Fault::Delay(..)
            | Fault::DeliverAgain(_)
            | Fault::Reorder(..) => Vec::new(),
        }
    }

    /// The step that names the location; none for a fault at a time.
    pub fn step_mut(&mut self) -> Option<&mut StepName> {
        match self {
            Fault::Crash(point, _) | Fault::Pause(point, _) => Some(&mut point.step),
            Fault::LoseRequest(visits)
            | Fault::LoseReply(visits)
            | Fault::Refuse(visits)
            | Fault::Delay(visits, _)
            | Fault::DeliverAgain(visits)
            | Fault::Reorder(visits, _) => Some(&mut visits.first),
            Fault::Down(_, time, _) | Fault::Cut(_, _, time, _) | Fault::Stop(_, time, ..) => match time {
                FaultTime::At(_) => None,
                FaultTime::Point(point) => Some(&mut point.step),
            },
        }
    }

    /// The same fault at another location; one that does not fit the kind is converted (a point to its step, a step to its end).
    pub fn moved(&self, to: &FaultLocation) -> Fault {
        let mut fault = self.clone();
        // A process that stops at a step of its own stops at a step of its own everywhere.
        let own = self.location().step().map(StepName::process);
        if let (Fault::Stop(process, ..), Some(step)) = (&mut fault, to.step())
            && own.as_ref() == Some(process)
        {
            *process = step.process();
        }
        match &mut fault {
            Fault::Crash(own, _) | Fault::Pause(own, _) => {
                if let Some(point) = to.point() {
                    *own = point;
                }
            }
            Fault::LoseRequest(visits)
            | Fault::LoseReply(visits)
            | Fault::Refuse(visits)
            | Fault::Delay(visits, _)
            | Fault::DeliverAgain(visits)
            | Fault::Reorder(visits, _) => {
                if let Some(step) = to.step() {
                    visits.first = step.clone();
                }
            }
            Fault::Cut(one, other, time, _) => {
                if let (FaultTime::Point(from), Some(point)) = (&*time, to.point()) {
                    // The cut is between the service of its step and another party.
                    let own = [one, other].into_iter().find(|party| **party == from.step.service);
                    if let Some(own) = own {
                        *own = point.step.service;
                    }
                }
                time.move_to(to);
            }
            Fault::Down(_, time, _) | Fault::Stop(_, time, ..) => time.move_to(to),
        }
        fault
    }

    /// A fault of another kind at the same location, with the duration and the restart of this one if both have them.
    pub fn with_kind(&self, kind: FaultKind, party: Option<Name>) -> Option<Fault> {
        let fault = kind.at(&self.location(), party)?;
        let as_long = self.duration().and_then(|duration| fault.with_duration(duration));
        let fault = as_long.unwrap_or(fault);
        let restarted = self.restart().and_then(|restart| fault.with_restart(restart));
        Some(restarted.unwrap_or(fault))
    }

    /// None for kinds that strike a request, and at a time.
    pub fn side(&self) -> Option<Side> {
        match self.location() {
            FaultLocation::Point(point) => Some(point.side),
            FaultLocation::Step(_) | FaultLocation::At(_) => None,
        }
    }

    /// None for kinds without sides.
    pub fn with_side(&self, side: Side) -> Option<Fault> {
        match self.location() {
            FaultLocation::Point(point) => Some(self.moved(&FaultLocation::Point(Point { side, ..point }))),
            FaultLocation::Step(_) | FaultLocation::At(_) => None,
        }
    }

    /// Duration of a pause, delay, reordering, down time or cut; grace period of a stop.
    pub fn duration(&self) -> Option<Millis> {
        self.clone().duration_mut().copied()
    }

    /// None for kinds without a duration.
    pub fn with_duration(&self, duration: Millis) -> Option<Fault> {
        let mut fault = self.clone();
        *fault.duration_mut()? = duration;
        Some(fault)
    }

    /// The time until the restart, or else the duration.
    pub(crate) fn length(&self) -> Option<Millis> {
        self.restart().unwrap_or_else(|| self.duration())
    }

    pub(crate) fn set_length(&mut self, length: Millis) {
        if let Some(restart) = self.restart_mut() {
            *restart = Some(length);
        } else if let Some(duration) = self.duration_mut() {
            *duration = length;
        }
    }

    fn duration_mut(&mut self) -> Option<&mut Millis> {
        match self {
            Fault::Pause(_, time)
            | Fault::Delay(_, time)
            | Fault::Reorder(_, time)
            | Fault::Down(_, _, time)
            | Fault::Cut(_, _, _, time)
            | Fault::Stop(_, _, time, _) => Some(time),
            Fault::Crash(..)
            | Fault::LoseRequest(_)
            | Fault::LoseReply(_)
            | Fault::Refuse(_)
            | Fault::DeliverAgain(_) => None,
        }
    }

    /// Time from the end of the process to its restart (`Some(None)`: never). None for kinds that end no process.
    pub fn restart(&self) -> Option<Option<Millis>> {
        self.clone().restart_mut().copied()
    }

    /// None for kinds that end no process.
    pub fn with_restart(&self, restart: Option<Millis>) -> Option<Fault> {
        let mut fault = self.clone();
        *fault.restart_mut()? = restart;
        Some(fault)
    }

    fn restart_mut(&mut self) -> Option<&mut Option<Millis>> {
        match self {
            Fault::Crash(_, restart) | Fault::Stop(.., restart) => Some(restart),
            Fault::Pause(..)
            | Fault::LoseRequest(_)
            | Fault::LoseReply(_)
            | Fault::Refuse(_)
            | Fault::Delay(..)
            | Fault::DeliverAgain(_)
            | Fault::Reorder(..)
            | Fault::Down(..)
            | Fault::Cut(..) => None,
        }
    }

    /// Whether it strikes all later visits, too; none for kinds that strike once.
    pub fn is_repeated(&self) -> Option<bool> {
        self.clone().visits_mut().map(|visits| visits.and_all_later)
    }

    /// None for kinds that strike once.
    pub fn with_repetition(&self, and_all_later: bool) -> Option<Fault> {
        let mut fault = self.clone();
        fault.visits_mut()?.and_all_later = and_all_later;
        Some(fault)
    }

    fn visits_mut(&mut self) -> Option<&mut StepVisits> {
        match self {
            Fault::LoseRequest(visits)
            | Fault::LoseReply(visits)
            | Fault::Refuse(visits)
            | Fault::Delay(visits, _)
            | Fault::DeliverAgain(visits)
            | Fault::Reorder(visits, _) => Some(visits),
            Fault::Crash(..) | Fault::Stop(..) | Fault::Pause(..) | Fault::Down(..) | Fault::Cut(..) => None,
        }
    }
}

#[cfg(test)]
mod tests;
