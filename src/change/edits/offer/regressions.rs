//! Runs an offer beside its original in the same situations, and finds where it does worse.
//!
//! The check of a design cannot show this. It tries no lasting fault and no further instance, and it believes the promises: "at most one"
//! accepts a new loss, and "at least one" a new duplicate. Here both count as "one", and calls count even without a promise.

use crate::base::translated::Translated;
use crate::change::edits::design::candidate::Candidate;
use crate::change::edits::read;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::switches::{SwitchKind, set_to};
use crate::judge::describe::fault_as_condition;
use crate::search::compared_faults;

use crate::base::limits::REPAIR_EVENTS;
use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{self, World};
use crate::judge::verdict::{self, Finding, OtherRuns, Tolerance};
use crate::model::program::{
    EffectCount, Fault, FaultKind, FindingKind, Program, PromiseKind, Relation, Request, Scenario, StepName, StepVisits,
};
use crate::model::sql::Statement;
use std::cmp::Ordering;
use std::collections::VecDeque;
use std::rc::Rc;

/// The original, then the offer.
type Pair<T> = [T; 2];

#[derive(Clone, Debug, PartialEq, Eq)]
enum Situation {
    OwnFaults,
    /// These replace the faults of the text.
    Faults(Vec<Fault>),
    /// This service has two instances, and there is no fault.
    SecondInstance(Name),
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Harm {
    /// An item breaks a promise. `is_allowed`: only if that promise says "one".
    Breach {
        kind: FindingKind,
        is_allowed: bool,
    },
    MoreCalls(Name),
    FewerCalls(Name),
}

impl Harm {
    /// The kind of failure that it amounts to.
    fn kind(&self) -> FindingKind {
        match self {
            Harm::Breach { kind, .. } => *kind,
            Harm::MoreCalls(_) => FindingKind::Duplicate,
            Harm::FewerCalls(_) => FindingKind::Lost,
        }
    }
}

/// A run in which the offer does worse than the original.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Regression {
    situation: Situation,
    /// "if Stripe refuses the call".
    condition: Translated,
    harm: Harm,
}

impl Situation {
    fn condition(&self, program: &Program, language: Language) -> String {
        match self {
            Situation::OwnFaults => texts::worse_in_own_run(language).to_owned(),
            Situation::Faults(faults) => {
                let conditions = faults.iter().map(|fault| fault_as_condition(fault, program, language));
                let both = |one: String, other: String| texts::list_and(language, &one, &other);
                conditions.reduce(both).unwrap_or_default()
            }
            Situation::SecondInstance(service) => texts::worse_with_instance(language, service),
        }
    }
}

impl Regression {
    /// True if an item is lost or invented, although no fault lasts for ever and the instances are those of the text.
    fn is_severe(&self, repeats_anyway: bool) -> bool {
        let Harm::Breach {
            kind: FindingKind::Lost | FindingKind::Phantom,
            is_allowed,
        } = self.harm
        else {
            return false;
        };
        // After a lost reply, "at most one" can only be kept by giving up.
        let excuses =
            |fault: &Fault| fault.is_repeated() == Some(true) || is_allowed && fault.kind() == FaultKind::LoseReply;
        match &self.situation {
            _ if is_allowed && repeats_anyway => false,
            Situation::OwnFaults => !is_allowed,
            Situation::Faults(faults) => !faults.iter().any(excuses),
            Situation::SecondInstance(_) => false,
        }
    }

    /// The [`Regression::sentence`], with the fault lines that repeat the run.
    pub fn sentence_with_lines(&self, language: Language) -> String {
        let Situation::Faults(faults) = &self.situation else {
            return self.sentence(language);
        };
        let lines = Vec::from_iter(faults.iter().map(|fault| format!("`{fault}`")));
        texts::worse_with_faults(language, &lines.join(", "), &self.sentence(language))
    }

    pub fn sentence(&self, language: Language) -> String {
        let harm = match &self.harm {
            Harm::Breach { kind, is_allowed } => {
                let breach = texts::worse_breach(language, verdict::Verdict::Broken(*kind).slug()).to_string();
                if *is_allowed {
                    texts::worse_but_allowed(language, &breach)
                } else {
                    breach
                }
            }
            Harm::MoreCalls(party) => texts::worse_more_calls(language, party),
            Harm::FewerCalls(party) => texts::worse_fewer_calls(language, party),
        };
        texts::offer_worse(language, &harm, &self.condition.get(language))
    }
}

/// A comparison that is made one situation at a time.
pub(crate) struct SideBySide {
    /// With the promises as they are written.
    offered: Rc<Scenario>,
    /// For each outside party of the original its name, and the number of its calls without faults.
    usual_calls: Vec<(Name, Pair<usize>)>,
    open: VecDeque<(Situation, Pair<Rc<Scenario>>, Vec<Fault>)>,
    /// The first one of each kind under a fault, and with a second instance. The likely situations come first.
    pub regressions: Vec<Regression>,
    /// The original does its work twice without any fault, so the copy makes up for a refusal by accident.
    repeats_anyway: bool,
}

impl SideBySide {
    pub fn new(designs: Pair<&Candidate>) -> SideBySide {
        let [original, offered] = designs.map(|own| &own.run.scenario);
        let strict = [original, offered].map(|own| with_exactly_one(own));
        let replaced = |faults: Vec<Fault>| (Situation::Faults(faults.clone()), strict.clone(), faults);
        let lasting = |fault: &Fault| fault.with_repetition(true).unwrap_or_else(|| fault.clone());
        let (own, singles) = (original.bare_faults(), failing_requests(original));
        // An edit can reorder steps, so the same crash line may interrupt different work in the two texts.
        let is_comparable = own == offered.bare_faults() && !designs[0].has_fault(FaultKind::Crash);
        let own_lasting = Some(Vec::from_iter(own.iter().map(lasting))).filter(|lines| is_comparable && *lines != own);
        let mut open = VecDeque::from_iter(is_comparable.then(|| (Situation::OwnFaults, strict.clone(), own)));
        open.extend(singles.iter().map(|fault| replaced(vec![fault.clone()])));
        let [before, after] = designs.map(with_second_instances);
        for (service, one) in before {
            if let Some((_, other)) = after.iter().find(|(name, _)| *name == service) {
                open.push_back((Situation::SecondInstance(service), [one, Rc::clone(other)], Vec::new()));
            }
        }
        let races = compared_faults(&designs[1].run.text, offered, REPAIR_EVENTS).into_iter();
        open.extend(
            races
                .filter(|fault| !singles.contains(fault))
                .map(|fault| replaced(vec![fault])),
        );
        open.extend(own_lasting.map(replaced));
        let refusals = singles.iter().filter(|fault| fault.kind() == FaultKind::Refuse);
        open.extend(refusals.map(|fault| replaced(vec![lasting(fault)])));
        let parties = (0..).zip(&original.program.outsides);
        SideBySide {
            offered: Rc::clone(offered),
            usual_calls: Vec::from_iter(
                parties.map(|(party, own)| (own.record.name.clone(), designs.map(|own| calls(&own.end, party)))),
            ),
            open,
            regressions: Vec::new(),
            repeats_anyway: designs[0].undisturbed.kind() == Some(FindingKind::Duplicate),
        }
    }

    /// Compares the runs of the next situation. Returns true if none was left.
    pub fn advance(&mut self) -> bool {
        let Some((situation, [original, offered], faults)) = self.open.pop_front() else {
            return true;
        };
        let after = ComparedEnd::of(&offered, &faults);
        let findings = after.certain_findings(&offered, &faults);

        let mut parties = (0..).zip(&self.usual_calls);
        let has_other_calls = parties.any(|(party, (_, usual))| calls(&after.world, party) != usual[1]);
        if after.is_struck() && (has_other_calls || !findings.is_empty()) {
            let before = ComparedEnd::of(&original, &faults);
            let mut new = Vec::from_iter(findings.iter().filter(|own| is_new(own, &before.possible, &findings)));
            if !new.is_empty() {
                // Only a longer run shows that an item is blocked, in the original as well.
                let certain = before.certain_findings(&original, &faults);
                new.retain(|own| is_new(own, &certain, &findings));
            }

            let breaches = new.into_iter().map(|finding| self.breach(finding));
            let harms = breaches.chain(self.changed_calls(&before, &after));
            for harm in Vec::from_iter(harms.filter(|_| before.is_struck())) {
                self.add(Regression {
                    situation: situation.clone(),
                    condition: Translated::new(|language| situation.condition(&offered.program, language)),
                    harm,
                });
            }
        }
        false
    }

    /// True if a lost or invented item disqualifies the offer.
    pub fn has_severe_loss(&self) -> bool {
        self.regressions.iter().any(|own| own.is_severe(self.repeats_anyway))
    }

    fn add(&mut self, new: Regression) {
        let topic = |own: &Regression| (own.harm.kind(), matches!(own.situation, Situation::SecondInstance(_)));
        match self.regressions.iter_mut().find(|known| topic(known) == topic(&new)) {
            Some(known) if new.is_severe(self.repeats_anyway) && !known.is_severe(self.repeats_anyway) => *known = new,
            Some(_) => {}
            None => self.regressions.push(new),
        }
    }

    fn breach(&self, finding: &Finding) -> Harm {
        let is_allowed = match self.offered.promises[finding.promise].kind {
            PromiseKind::Each {
                count: EffectCount::AtLeastOne,
                ..
            } => finding.kind == FindingKind::Duplicate,
            PromiseKind::Each {
                count: EffectCount::AtMostOne,
                ..
            } => !matches!(finding.kind, FindingKind::Duplicate | FindingKind::Phantom),
            _ => false,
        };
        Harm::Breach {
            kind: finding.kind,
            is_allowed,
        }
    }

    /// The parties that get more or fewer calls than without faults, and also more or fewer than in the original.
    fn changed_calls(&self, before: &ComparedEnd, after: &ComparedEnd) -> impl Iterator<Item = Harm> {
        (0..).zip(&self.usual_calls).filter_map(move |(party, (name, usual))| {
            let [then, now] = [before, after].map(|own| calls(&own.world, party));
            // To call again for a lost item, or to leave out a call without a cause, is the cure.
            let were_wanted = before
                .possible
                .iter()
                .all(|own| matches!(own.kind, FindingKind::Duplicate | FindingKind::OutOfOrder));
            if now > usual[1].max(then) && then == usual[0] && before.ended != Ended::Bound {
                Some(Harm::MoreCalls(name.clone()))
            } else if now < usual[1].min(then) && were_wanted && after.ended != Ended::Bound {
                Some(Harm::FewerCalls(name.clone()))
            } else {
                None
            }
        })
    }
}

/// The end of one run.
struct ComparedEnd {
    world: World,
    ended: Ended,
    /// All findings, also those that a longer run might take back.
    possible: Vec<Finding>,
}

impl ComparedEnd {
    fn of(scenario: &Scenario, faults: &[Fault]) -> ComparedEnd {
        let (world, ended) = simulation::end_of(&scenario.program, faults, REPAIR_EVENTS);
        let possible = verdict::judge(scenario, &world);
        ComparedEnd { world, ended, possible }
    }

    /// The findings that remain when the run continues beyond `until`.
    fn certain_findings(&self, scenario: &Scenario, faults: &[Fault]) -> Vec<Finding> {
        if self.possible.is_empty() {
            return Vec::new();
        }
        let (runs, tolerance) = (OtherRuns::default(), Tolerance::default());
        verdict::conclude(scenario, faults, &self.world, self.ended, &runs, &tolerance).findings
    }

    fn is_struck(&self) -> bool {
        self.world.strikes().all(|struck| struck)
    }
}

/// True for a finding of the offer, unless the original has as many of that promise and kind, or as many that are at least as bad.
/// Keys are not compared: a rollback or a retry changes those that a sequence gives.
fn is_new(finding: &Finding, before: &[Finding], after: &[Finding]) -> bool {
    [Ordering::is_eq, Ordering::is_le].into_iter().all(|fits| {
        let counts = |other: &&Finding| {
            other.promise == finding.promise && fits(severity(other.kind).cmp(&severity(finding.kind)))
        };
        let [then, now] = [before, after].map(|all| all.iter().filter(counts).count());
        now > then
    })
}

/// The worst kind is the smallest. An item that is left over is equally bad wherever it waits.
fn severity(kind: FindingKind) -> FindingKind {
    match kind {
        FindingKind::Blocked | FindingKind::DeadLettered => FindingKind::Stuck,
        _ => kind,
    }
}

fn calls(world: &World, party: u16) -> usize {
    world.facts(Relation::Outside(party)).len()
}

fn with_exactly_one(scenario: &Scenario) -> Rc<Scenario> {
    let mut stricter = scenario.clone();
    for promise in &mut stricter.promises {
        if let PromiseKind::Each { count, .. } = &mut promise.kind {
            *count = EffectCount::One;
        }
    }
    Rc::new(stricter)
}

/// A refusal and a lost reply at the first visit of each step that changes something.
fn failing_requests(scenario: &Scenario) -> Vec<Fault> {
    let mut found = Vec::new();
    for service in &scenario.program.services {
        for (step, _, request) in service.requests() {
            let has_effect = match request {
                Request::Sql { statement, .. } => statement.writes() || matches!(statement, Statement::Commit),
                Request::Publish { .. } | Request::CallOutside { .. } | Request::CallService { .. } => true,
                _ => false,
            };
            let visit = StepVisits::from(StepName {
                service: service.name.clone(),
                instance: 1,
                step: service.steps[usize::from(step)].clone(),
                visit: 1,
            });
            let both = [Fault::Refuse(visit.clone()), Fault::LoseReply(visit)];
            if has_effect && !found.contains(&both[0]) {
                found.extend(both);
            }
        }
    }
    found
}

/// For each worker with one instance, its name and the design with two.
fn with_second_instances(design: &Candidate) -> Vec<(Name, Rc<Scenario>)> {
    let (text, scenario) = (&design.run.text, &design.run.scenario);
    let doubled = |text: String| {
        let changed = read(&text)?;
        let mut services = scenario.program.services.iter().zip(&changed.program.services);
        let (service, _) = services.find(|(before, after)| before.instances < after.instances)?;
        Some((service.name.clone(), with_exactly_one(&changed)))
    };
    let texts = set_to(&Editable::new(text, scenario), SwitchKind::Instances, "2");
    texts.into_iter().filter_map(doubled).collect()
}
