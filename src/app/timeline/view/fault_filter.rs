//! The choice of the kind of fault that the previews are about, and their summary.

use super::{TimelineContext, strip};
use crate::app::core::lanes::LaneOwner;
use crate::app::core::session::MarkerId;
use crate::base::texts;
use crate::engine::simulation::FaultFilter;
use crate::judge::verdict::Verdict;
use crate::model::program::{FaultKind, Party, Program};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultFilterView {
    pub choices: Vec<FaultFilterOption>,
    /// The marker that the dots move.
    pub marker: Option<MarkerId>,
    pub has_dots: bool,
    /// The run breaks without the previewed fault, too.
    pub breaks_anyway: bool,
    /// "31 of 34 crash points hold, 2 lose something, 1 duplicates something." Empty while a marker is dragged.
    pub count: String,
    /// "pause: 3 of 7 points fail", for the result card. Empty if the dots are about crashes, as its own count is.
    pub other_kind: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultFilterOption {
    pub filter: FaultFilter,
    /// Stable and language-free, for elements and tests: "crash-during", "down rabbit".
    pub value: String,
    pub label: String,
    pub chosen: bool,
    /// The list of *+ Fault* has it before "more".
    pub is_common: bool,
}

/// The counts are those of the dots, so in an excerpt they begin with the names of the `followed` items.
pub(super) fn view(context: &TimelineContext<'_>, followed: &str) -> FaultFilterView {
    let present = &context.state.fault_filter;
    let mut all = FaultFilter::all_of(context.program);
    all.extend(FaultFilter::by_name_in(context.program));
    if !all.contains(present) {
        all.push(present.clone());
    }
    let choice = |filter: FaultFilter| FaultFilterOption {
        value: filter.name(),
        label: context.describe_filter(&filter),
        chosen: filter == *present,
        is_common: is_common(&filter, context.program),
        filter,
    };
    let is_covered = context.session.cover.hides_design();
    let scoped = |count: String| match followed.is_empty() || count.is_empty() {
        true => count,
        false => format!("{followed} · {count}"),
    };
    FaultFilterView {
        choices: all.into_iter().map(choice).collect(),
        marker: context.state.previews.marker,
        has_dots: strip::has_dots(context) && !is_covered,
        breaks_anyway: context.state.previews.breaks_anyway && !is_covered,
        count: if is_covered {
            String::new()
        } else {
            scoped(count(context))
        },
        other_kind: if is_covered {
            String::new()
        } else {
            scoped(other_kind(context))
        },
    }
}

/// True for the faults that the patterns are made for: a crash, a pause, a lost reply, and a broker that is down.
fn is_common(filter: &FaultFilter, program: &Program) -> bool {
    let party = filter.party.as_ref().and_then(|name| program.party(name));
    match filter.kind {
        FaultKind::Crash => *filter == FaultFilter::CRASH,
        FaultKind::Pause | FaultKind::LoseReply => true,
        FaultKind::Down => matches!(party, Some(Party::Broker(_))),
        _ => false,
    }
}

fn other_kind(context: &TimelineContext<'_>) -> String {
    let (filter, previews) = (&context.state.fault_filter, &context.state.previews);
    let all = previews.strips.iter().flat_map(|strip| &strip.previews).flatten();
    let verdicts: Vec<_> = all.filter_map(|preview| preview.verdict).collect();
    if *filter == FaultFilter::CRASH || verdicts.is_empty() || previews.breaks_anyway {
        return String::new();
    }
    let failing = verdicts.iter().filter(|verdict| verdict.kind().is_some()).count();
    let kind = texts::one_fault(context.language, &context.describe_filter(filter), &filter.name());
    let is_open = context.state.preview_queue.is_some() || verdicts.contains(&Verdict::Unknown);
    if failing == 0 && is_open {
        return String::new();
    }
    texts::fault_points_fail(context.language, &failing, &kind, &verdicts.len())
}

fn count(context: &TimelineContext<'_>) -> String {
    if context.state.drag.as_ref().is_some_and(|drag| drag.at.is_some()) {
        return String::new();
    }
    if !strip::has_dots(context) {
        return texts::breaks_without_fault(context.language).to_owned();
    }
    let instances = context.lanes.iter().filter_map(|lane| match lane {
        LaneOwner::Instance(instance) => Some(*instance),
        _ => None,
    });
    let strip = |instance| context.state.previews.strips.get(usize::from(instance));
    let with_points = instances.filter(|instance| strip(*instance).is_some_and(|strip| !strip.points.is_empty()));
    let with_points: Vec<_> = with_points.collect();
    let strips: Vec<_> = with_points.iter().filter_map(|instance| strip(*instance)).collect();
    let name = |instance| context.program.instance_name(instance);
    let only = match with_points.as_slice() {
        [only] => Some(name(*only)),
        _ => None,
    };
    if strips.is_empty() {
        return texts::no_points(context.language).to_owned();
    }
    strip::count(context, &strips, only.as_deref())
}
