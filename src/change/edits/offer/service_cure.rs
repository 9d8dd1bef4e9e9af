//! A partial fix that mends one service: which service that is, and what can still go wrong afterwards.

use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::change::edits::design::candidate::Proposal;
use crate::change::edits::design::swept::Swept;
use crate::change::edits::reading::words::mentions;
use crate::judge::describe::is_mailer;
use crate::judge::verdict::{BrokenHow, Verdict};
use crate::language::outline::{Block, Outline};
use crate::model::program::{FindingKind, Program, Relation, Service};
use crate::search::WayToFail;

/// Failures that get a sentence. The others are listed in one.
const NAMED_MAX: usize = 2;

/// The service of the original to which all edits belong. They change its lines, or the outside parties that it calls, and may add a relay.
pub(crate) fn edited_service(proposal: &Proposal) -> Option<Name> {
    let (before, after) = (
        Outline::new(proposal.earlier_texts.first()?),
        Outline::new(&proposal.text),
    );
    let (mut services, parties) = (changed(&before, &after, "service"), changed(&before, &after, "outside"));
    if services.len() > 1 {
        services.retain(|name| !proposal.relays.contains(&Name::from(*name)));
    }
    if services.len() > 1 || services.is_empty() && parties.is_empty() {
        return None;
    }
    let calls = |service: &Block<'_>, party: &str| {
        let lines = service.descendants();
        lines.iter().any(|line| mentions(&line.words, party))
    };
    let mut fitting = before.declared("service").filter(|service| {
        services.iter().all(|name| *name == service.name()) && parties.iter().all(|party| calls(service, party))
    });
    Some(fitting.next()?.name().into())
}

/// True if it makes several edits, and no one service has them all.
pub(crate) fn spans_services(proposal: &Proposal) -> bool {
    proposal.edits.len() > 1 && edited_service(proposal).is_none()
}

/// The services that write a row, send a message or make a call there.
pub(crate) fn makers_of(program: &Program, effect: Relation) -> impl Iterator<Item = &Service> {
    program.services.iter().filter(move |service| {
        let mut requests = service.requests();
        requests.any(|(.., request)| program.written_by(request).contains(&effect))
    })
}

/// The names of the declarations of one kind whose lines differ.
fn changed<'o>(before: &'o Outline<'_>, after: &Outline<'_>, kind: &'static str) -> Vec<&'o str> {
    let is_kept = |block: &Block<'_>| {
        let lines = before.text[before.lines(block)].trim_end();
        let mut edited = after.declared(kind);
        edited.any(|other| after.text[after.lines(other)].trim_end() == lines)
    };
    let blocks = before.declared(kind).filter(|block| !is_kept(block));
    blocks.map(Block::name).collect()
}

/// The state of a design after a partial fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PartialResult {
    mended: Option<Name>,
    /// It is the textbook form, for more than one service.
    mends_all_else: bool,
    /// The worst first.
    left: Vec<LeftFailure>,
    /// The number of promises that can break, before and after.
    broken: [usize; 2],
    worst: [Verdict; 2],
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum LeftFailure {
    /// A service can make an effect twice. `place` is `table`, `queue`, `mail` or `party`.
    Twice {
        service: Name,
        place: &'static str,
        name: Name,
    },
    /// With the service that must crash for it.
    Other(FindingKind, Option<Name>),
}

impl PartialResult {
    /// `accepted` is the failure that a weaker promise allows.
    pub fn of(original: &Swept, design: &Swept, accepted: Option<BrokenHow>) -> PartialResult {
        let mut ways = Vec::from_iter(design.ways.iter().filter(|way| Some(way.how()) != accepted));
        ways.dedup_by_key(|way| way.how());
        ways.sort_shared_by_key(|way| way.kind);
        let mut left = Vec::new();
        for failure in ways.into_iter().map(|way| LeftFailure::of(way, design)) {
            if !left.contains(&failure) {
                left.push(failure);
            }
        }
        PartialResult {
            mended: edited_service(design.proposal()).filter(|_| accepted.is_none()),
            mends_all_else: design.proposal().is_textbook_form && edited_service(design.proposal()).is_none(),
            left,
            broken: [original, design].map(|swept| swept.broken.len()),
            worst: [original, design].map(Swept::worst),
        }
    }

    /// "Mends Warehouse. Billing can still call provider twice." `None` if no crash breaks a promise any more.
    pub fn sentences(&self, language: Language) -> Option<String> {
        self.left.first()?;
        let mended = self.mended.as_ref().map(|service| {
            // A failure that needs no crash can be that of any service.
            let may_be_its = |failure: &LeftFailure| failure.service().is_none_or(|failing| failing == service);
            match self.left.iter().any(may_be_its) {
                true => texts::offer_mends_in_part(language, service),
                false => texts::offer_mends(language, service),
            }
        });
        let named = self
            .left
            .iter()
            .take(NAMED_MAX)
            .map(|failure| failure.sentence(language));
        let others = Vec::from_iter(self.left.iter().skip(NAMED_MAX).map(|failure| failure.name(language)));
        let listed = (!others.is_empty()).then(|| texts::offer_left_others(language, &others.join(", ")));
        let rest = self
            .mends_all_else
            .then(|| texts::offer_mends_all_else(language).to_owned());
        Some(Vec::from_iter(mended.into_iter().chain(named).chain(listed).chain(rest)).join(" "))
    }

    /// "promises that can break: 4 → 3", for an offer whose gain the crash points do not show.
    pub fn gain(&self, language: Language) -> Option<String> {
        let ([before, after], [worst_before, worst_after]) = (self.broken, self.worst);
        if after < before {
            return Some(texts::offer_fewer_promises(language, &after, &before));
        }
        (worst_after > worst_before)
            .then(|| texts::offer_better_worst(language, &worst_after.word(language), &worst_before.word(language)))
    }
}

impl LeftFailure {
    fn of(way: &WayToFail, design: &Swept) -> LeftFailure {
        let effect = design.scenario().promises[way.promise].relations().pop();
        let repeated = effect.filter(|_| way.kind == FindingKind::Duplicate);
        repeated
            .and_then(|effect| LeftFailure::twice(design.candidate.program(), effect))
            .unwrap_or_else(|| LeftFailure::Other(way.kind, way.crashed.clone()))
    }

    /// `None` unless exactly one service makes the effect.
    fn twice(program: &Program, effect: Relation) -> Option<LeftFailure> {
        let mut makers = makers_of(program, effect);
        let service = makers.next().filter(|_| makers.next().is_none())?;
        Some(LeftFailure::Twice {
            service: service.name.clone(),
            place: match effect {
                Relation::Queue(_) => "queue",
                Relation::Outside(_) if is_mailer(program.short_relation_name(effect)) => "mail",
                Relation::Outside(_) => "party",
                _ => "table",
            },
            name: program.short_relation_name(effect).into(),
        })
    }

    fn service(&self) -> Option<&Name> {
        match self {
            LeftFailure::Twice { service, .. } => Some(service),
            LeftFailure::Other(_, crashed) => crashed.as_ref(),
        }
    }

    /// "a second call to Stripe".
    fn name(&self, language: Language) -> String {
        match self {
            LeftFailure::Twice { place, name, .. } => texts::offer_name_twice(language, name, place),
            LeftFailure::Other(kind, crashed) => {
                let verdict = Verdict::Broken(*kind).word(language);
                match crashed {
                    Some(service) => texts::offer_name_after_crash(language, service, &verdict),
                    None => texts::offer_name_without_crash(language, &verdict),
                }
            }
        }
    }

    fn sentence(&self, language: Language) -> String {
        match self {
            LeftFailure::Twice { service, place, name } => texts::offer_left_twice(language, name, place, service),
            LeftFailure::Other(kind, crashed) => {
                let verdict = Verdict::Broken(*kind).word(language);
                match crashed {
                    Some(service) => texts::offer_left_after_crash(language, service, &verdict),
                    None => texts::offer_left_without_crash(language, &verdict),
                }
            }
        }
    }
}
