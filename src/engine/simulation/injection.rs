//! Fault injection: where a kind of fault can strike, and every fault that could have struck in a turn of the kernel.
//!
//! Timeline, matrix, search and command line all try faults through [`FaultFilter`] and [`super::Explorer`].

use super::disorder;
use super::recorder::Recorder;
use super::trace::{CrashPoint, Injectable, StepOccurrence};
use crate::base::value::Name;
use crate::model::program::{Fault, FaultKind, FaultLocation, Party, Point, Program, Side, StepId, StepName};

/// Sites of a kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum InjectionSite {
    /// At a crash point.
    BetweenSteps,
    /// A process whose request is in flight.
    InFlight,
    /// A request or its reply.
    Request,
}

/// One kind of fault at one kind of site.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FaultFilter {
    pub kind: FaultKind,
    pub site: InjectionSite,
    /// For a down time or a cut: the party, at every crash point. None: the party of each request, right before it.
    pub party: Option<Name>,
    /// The process never restarts.
    pub for_good: bool,
}

impl FaultFilter {
    pub const CRASH: FaultFilter = FaultFilter::at_site(FaultKind::Crash, InjectionSite::BetweenSteps);
    pub const CRASH_FOR_GOOD: FaultFilter = FaultFilter {
        kind: FaultKind::Crash,
        site: InjectionSite::BetweenSteps,
        party: None,
        for_good: true,
    };

    const fn at_site(kind: FaultKind, site: InjectionSite) -> FaultFilter {
        FaultFilter {
            kind,
            site,
            party: None,
            for_good: false,
        }
    }

    /// Faults of this kind at their usual site.
    pub fn of_kind(kind: FaultKind) -> FaultFilter {
        match kind.is_of_requests() {
            true => FaultFilter::at_site(kind, InjectionSite::Request),
            false => FaultFilter::at_site(kind, InjectionSite::BetweenSteps),
        }
    }

    /// Each of [`FaultKind::ALL`] at its usual site, crashes during requests, and crashes without a restart.
    pub fn all() -> Vec<FaultFilter> {
        let mut all: Vec<FaultFilter> = FaultKind::ALL.into_iter().map(FaultFilter::of_kind).collect();
        let crashes = [
            FaultFilter::at_site(FaultKind::Crash, InjectionSite::InFlight),
            FaultFilter::CRASH_FOR_GOOD,
        ];
        all.splice(1..1, crashes);
        all
    }

    /// [`FaultFilter::all`], and the kinds that are tried only when asked for by name.
    pub fn all_named() -> Vec<FaultFilter> {
        let by_name = FaultKind::BY_NAME.map(FaultFilter::of_kind);
        FaultFilter::all().into_iter().chain(by_name).collect()
    }

    /// The kinds of [`FaultKind::BY_NAME`] for which the program has a step.
    pub fn by_name_in(program: &Program) -> Vec<FaultFilter> {
        let kinds = FaultKind::BY_NAME.into_iter();
        let possible = kinds.filter(|kind| disorder::sites(program, *kind).next().is_some());
        possible.map(FaultFilter::of_kind).collect()
    }

    /// [`FaultFilter::all`] with each party that the program has, where a kind concerns one.
    pub fn all_of(program: &Program) -> Vec<FaultFilter> {
        let parties = |filter: FaultFilter| -> Vec<FaultFilter> {
            if !filter.kind.names_party() {
                return vec![filter];
            }
            let passive = program
                .parties()
                .filter(|(party, _)| !matches!(party, Party::Service(_)));
            let of_party = |(_, name): (_, &Name)| FaultFilter {
                party: Some(name.clone()),
                ..filter.clone()
            };
            passive.map(of_party).collect()
        };
        FaultFilter::all().into_iter().flat_map(parties).collect()
    }

    /// None for a fault at a time.
    pub fn of(fault: &Fault) -> Option<FaultFilter> {
        let location = fault.location();
        let step = location.step()?;
        // Of two parties, one is the service of the step.
        let party = match fault.parties()[..] {
            [own, other] if *own == step.service => Some(other.clone()),
            [party, ..] => Some(party.clone()),
            [] => None,
        };
        let site = match fault.side() {
            Some(Side::During) => InjectionSite::InFlight,
            Some(Side::Before | Side::After) => InjectionSite::BetweenSteps,
            None => InjectionSite::Request,
        };
        Some(FaultFilter {
            kind: fault.kind(),
            site,
            party,
            for_good: site == InjectionSite::BetweenSteps && matches!(fault, Fault::Crash(_, None)),
        })
    }

    /// As the command line and stored data write it: `crash-during`, `crash-never`, `down rabbit`.
    pub fn name(&self) -> String {
        let kind = self.kind.name();
        let how = match self.site {
            InjectionSite::InFlight => "-during",
            InjectionSite::BetweenSteps if self.for_good => "-never",
            InjectionSite::BetweenSteps | InjectionSite::Request => "",
        };
        match &self.party {
            Some(party) => format!("{kind}{how} {party}"),
            None => format!("{kind}{how}"),
        }
    }

    /// The filter of a name, without a party.
    pub fn named(name: &str) -> Option<FaultFilter> {
        FaultFilter::all_named()
            .into_iter()
            .find(|filter| filter.name() == name)
    }

    /// Whether it can strike a step: some ask no party, some wait for no reply, some count only from their reply.
    pub fn reaches(&self, injectable: Injectable) -> bool {
        match (self.site, self.kind) {
            (InjectionSite::BetweenSteps, _) => injectable == Injectable::Whole,
            (InjectionSite::InFlight, _) | (_, FaultKind::DeliverAgain) => {
                matches!(injectable, Injectable::Whole | Injectable::Local)
            }
            (InjectionSite::Request, FaultKind::LoseReply) => {
                matches!(injectable, Injectable::Whole | Injectable::Answer)
            }
            (InjectionSite::Request, _) => matches!(injectable, Injectable::Whole | Injectable::Renewal),
        }
    }

    /// False if the program rules the fault out at a step: `deliver again` needs a received message, `reorder` a publish to a
    /// queue that promises no order.
    pub fn fits(&self, program: &Program, step: StepId) -> bool {
        let own = || program.process(step.instance).map(|(service, ..)| (service, step.step));
        !FaultKind::BY_NAME.contains(&self.kind) || disorder::sites(program, self.kind).any(|site| Some(site) == own())
    }

    /// Such a fault at a location; none if the location is of another site.
    pub fn fault_at(&self, location: &FaultLocation) -> Option<Fault> {
        let fits = match location {
            FaultLocation::Point(point) => match self.site {
                InjectionSite::BetweenSteps => point.side != Side::During,
                InjectionSite::InFlight => point.side == Side::During,
                InjectionSite::Request => false,
            },
            FaultLocation::Step(_) => self.site == InjectionSite::Request,
            FaultLocation::At(_) => false,
        };
        let fault = fits.then(|| self.kind.at(location, self.party.clone())).flatten()?;
        match self.for_good {
            true => fault.with_restart(None),
            false => Some(fault),
        }
    }

    /// The location of such a fault at a step.
    pub fn location(&self, step: StepName) -> FaultLocation {
        match self.site {
            InjectionSite::Request => FaultLocation::Step(step),
            InjectionSite::InFlight => FaultLocation::Point(Point {
                side: Side::During,
                step,
            }),
            InjectionSite::BetweenSteps => FaultLocation::Point(Point {
                side: Side::Before,
                step,
            }),
        }
    }

    /// Strikes at each crash point, whatever request follows. Without its party a down time or a cut depends on that request.
    pub(super) fn is_of_crash_points(&self) -> bool {
        self.site == InjectionSite::BetweenSteps && (self.party.is_some() || !self.kind.names_party())
    }

    fn at_crash_point(&self, point: &Point) -> Option<Fault> {
        let location = || FaultLocation::Point(point.clone());
        self.is_of_crash_points().then(|| self.fault_at(&location())).flatten()
    }

    /// The fault at a request; `before` is the crash point before it.
    fn at_request(&self, program: &Program, request: &StepOccurrence, before: &Point) -> Option<Fault> {
        if !self.reaches(request.injectable) || !self.fits(program, request.step) {
            return None;
        }
        // A party that says which calls it refuses, refuses no others. Its errors are outages and lost requests.
        if let (FaultKind::Refuse, Some(Party::Outside(party))) = (self.kind, request.party)
            && program.outsides[usize::from(party)].refusal.is_some()
        {
            return None;
        }
        if self.site != InjectionSite::BetweenSteps {
            return self.fault_at(&self.location(program.step_name(request.step)?));
        }
        if self.is_of_crash_points() {
            return None;
        }
        // A service that is down has crashed: that is a kind of its own.
        let can_strike = |party: &Party| self.kind != FaultKind::Down || !matches!(party, Party::Service(_));
        let party = request.party.filter(can_strike)?;
        let name = program.party_name(party).clone();
        self.kind.at(&FaultLocation::Point(before.clone()), Some(name))
    }
}

enum PassedSite {
    CrashPoint(CrashPoint),
    Step(StepOccurrence),
}

/// Keeps the sites that a turn of the kernel passes, in sequence.
#[derive(Default)]
pub(super) struct SiteRecorder(Vec<PassedSite>);

impl SiteRecorder {
    /// The faults that could have struck, in sequence: at each crash point, then at the request that followed it.
    pub(super) fn candidates(&mut self, program: &Program, filters: &[FaultFilter]) -> Vec<Fault> {
        let mut passed: Vec<CrashPoint> = Vec::new();
        let mut found = Vec::new();
        for site in self.0.drain(..) {
            match site {
                PassedSite::CrashPoint(crash_point) => {
                    let faults = filters
                        .iter()
                        .filter_map(|filter| filter.at_crash_point(&crash_point.point));
                    found.extend(faults);
                    passed.push(crash_point);
                }
                PassedSite::Step(step) => {
                    let mut before = passed.iter().rev();
                    let before = before.find(|passed| passed.instance == step.step.instance);
                    let before = before.map(|passed| passed.point.clone()).or_else(|| {
                        Some(Point {
                            side: Side::Before,
                            step: program.step_name(step.step)?,
                        })
                    });
                    let Some(before) = before else { continue };
                    found.extend(
                        filters
                            .iter()
                            .filter_map(|filter| filter.at_request(program, &step, &before)),
                    );
                }
            }
        }
        found
    }
}

impl Recorder for SiteRecorder {
    fn crash_point(&mut self, crash_point: CrashPoint) {
        self.0.push(PassedSite::CrashPoint(crash_point));
    }
    fn visit(&mut self, visit: StepOccurrence) {
        self.0.push(PassedSite::Step(visit));
    }
}
