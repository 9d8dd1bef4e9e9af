//! The strip under an instance's lane: the result of a fault at each snap point.

use super::TimelineContext;
use crate::app::core::scenario::JudgedRun;
use crate::app::core::session::MarkerId;
use crate::app::timeline::preview_queue::is_usual;
use crate::app::timeline::previews::{Preview, PreviewStrip};
use crate::app::timeline::snap_points::SnapPoint;
use crate::base::texts;
use crate::engine::simulation::InjectionSite;
use crate::engine::simulation::trace::InstanceId;
use crate::export::columns::{COLUMNS_MAX, HalfColumns};
use crate::judge::excerpt::step_of;
use crate::judge::verdict::{self, Finding, Verdict};
use crate::model::program::{Fault, FaultKind, FaultLocation, Side};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StripView {
    /// The marker on this lane that a click moves.
    pub marker: Option<MarkerId>,
    pub cells: Rc<[PreviewCell]>,
    /// The cell that the marker is on: index into `cells`.
    pub current: Option<usize>,
    /// False in a run that breaks without a fault: it shows its cause, not a row of red marks.
    pub is_shown: bool,
    /// "if it crashed here", and the same for a phone.
    pub label: &'static str,
    pub short_label: &'static str,
    /// Its name for screen readers, with the summary.
    pub description: String,
    /// Another marker has left its place, so these previews are no longer valid.
    pub stale: bool,
    /// "Shop: 4 of 5 crash points hold, 1 loses order 1001."
    pub summary: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PreviewCell {
    /// Index of the snap point, for [`TimelineMessage::PutMarker`](crate::app::timeline::TimelineMessage::PutMarker).
    pub point: usize,
    pub position: HalfColumns,
    /// Position of the dot: at its step, which has another column in the shown run if an earlier fault changes its way.
    pub place: HalfColumns,
    /// It lies between two steps, not within one.
    pub is_between: bool,
    /// None: not computed, or another fault strikes first.
    pub verdict: Option<Verdict>,
    /// For class names and tests: the verdict's, "pending" or "unreached".
    pub slug: &'static str,
    /// The verdict's symbol, '·' or '–'.
    pub symbol: char,
    /// The other faults do the same harm without this one.
    pub changes_nothing: bool,
    /// "lost"; "3 events" for a run that has this verdict anyway.
    pub word: String,
    /// "Crash after Shop.commit.1: lost. Order 1001 is saved, but its event was never sent."
    pub title: String,
}

/// Later snap points have no cells.
const LAST: HalfColumns = 2 * (COLUMNS_MAX as HalfColumns + 1);

const OPEN: char = '·';

/// Shown where the process is down already: another fault strikes first.
const UNREACHED: char = '–';

pub(super) fn view(context: &TimelineContext<'_>, instance: InstanceId, who: &str) -> Option<StripView> {
    let previews = &context.state.previews;
    let strip = previews.strips.get(usize::from(instance))?;
    let fault = previews.marker.and_then(|marker| context.loaded.faults.get(marker));
    let fault = fault.map(|line| &line.fault);
    let dragged = context.state.drag.as_ref();
    let is_stale = dragged.is_some_and(|drag| drag.at.is_some() && previews.marker != Some(drag.marker));
    let marker = previews.marker.filter(|_| strip.has_marker);
    let now = context.state.current_point(instance);
    let has_all = strip.points.last().is_none_or(|point| point.position <= LAST);
    if let Some(before) = before(context, who).filter(|before| has_all && before.stale == is_stale) {
        return Some(StripView {
            current: now,
            ..before.clone()
        });
    }
    let is_covered = context.session.cover.hides_design();
    let cells: Rc<[PreviewCell]> = strip
        .points
        .iter()
        .zip(&strip.previews)
        .enumerate()
        .filter(|(index, (point, _))| point.position <= LAST || now == Some(*index))
        .map(|(index, (point, preview))| {
            let preview = preview.as_ref().filter(|_| !is_stale && !is_covered);
            cell(context, fault, (index, point), preview)
        })
        .collect();
    let language = context.language;
    let summary = if is_stale || is_covered {
        String::new()
    } else {
        count(context, &[strip], Some(who))
    };
    let (label, short_label) = match context.state.fault_filter.kind {
        FaultKind::Crash => (texts::if_crashed_here(language), texts::if_crashed(language)),
        _ => (texts::if_struck_here(language), texts::if_struck(language)),
    };
    Some(StripView {
        marker,
        current: cells.iter().position(|cell| now == Some(cell.point)),
        is_shown: has_dots(context),
        label,
        short_label,
        description: format!("{who}: {}. {summary}", texts::results_by_point(language)),
        stale: is_stale,
        cells,
        summary,
    })
}

pub(super) fn has_dots(context: &TimelineContext<'_>) -> bool {
    context.session.cover.hides_design() || !context.faults.is_empty() || !context.state.previews.breaks_anyway
}

/// The strip one step of a drag before: the previews are frozen in between, so its cells are the same.
fn before<'a>(context: &TimelineContext<'a>, who: &str) -> Option<&'a StripView> {
    let lane = context.before?.lanes.iter().find(|lane| lane.name == who);
    lane?.strip.as_ref()
}

fn cell(
    context: &TimelineContext<'_>,
    fault: Option<&Fault>,
    (index, point): (usize, &SnapPoint),
    preview: Option<&Preview>,
) -> PreviewCell {
    let language = context.language;
    let verdict = preview.and_then(|preview| preview.verdict);
    let (slug, symbol, word) = match (verdict, preview) {
        (Some(verdict @ Verdict::NothingPromised), _) if context.session.is_beginning_of_system() => {
            (verdict.slug(), verdict.symbol(), texts::building_point(language))
        }
        (Some(verdict), _) => (verdict.slug(), verdict.symbol(), verdict.word(language)),
        (None, Some(_)) => ("unreached", UNREACHED, texts::other_fault_first(language)),
        (None, None) => ("pending", OPEN, not_computed(context)),
    };
    let worst = preview.and_then(|preview| preview.worst.as_ref());
    let sentence = worst.map_or_else(String::new, |finding| {
        verdict::sentence(finding, &context.loaded.scenario, language)
    });
    let separator = if sentence.is_empty() { "" } else { " " };
    let without = &context.state.previews.harm_without;
    let harm = preview
        .map(|preview| &preview.harm)
        .filter(|harm| harm.is_of_same_kind(without));
    let worse_count = harm
        .filter(|harm| harm.exceeds(without))
        .and_then(|harm| harm.effects(context.program, language));
    PreviewCell {
        changes_nothing: harm.is_some_and(|harm| !harm.exceeds(without)),
        point: index,
        position: point.position,
        place: place(context, point).unwrap_or(point.position),
        is_between: point.location.point().is_some_and(|point| point.side != Side::During),
        verdict,
        slug,
        symbol,
        title: format!(
            "{}: {word}.{separator}{sentence}",
            there(context, fault, &point.location)
        ),
        word: match verdict {
            Some(Verdict::Healthy) => texts::point_holds(language).to_owned(),
            _ => worse_count.unwrap_or_else(|| word.to_lowercase()),
        },
    }
}

/// The position of a snap point at its step; none if that step has no column. Beyond the columns that all runs share, it is that in the
/// run before any drag.
fn place(context: &TimelineContext<'_>, point: &SnapPoint) -> Option<HalfColumns> {
    let undisturbed = &context.loaded.undisturbed;
    let side = point.location.point().map_or(Side::During, |point| point.side);
    let shown = context.state.drag.as_ref().map_or(context.run, |drag| &drag.before.run);
    if point.position > undisturbed.columns.end() {
        return place_in(context, shown, point, side);
    }
    if side == Side::During {
        return None;
    }

    let previews = &context.state.previews;
    let without = previews.left_out().and_then(|marker| previews.snap_points.get(marker));
    let shared = place_in(context, without.map_or(shown, |points| &points.run), point, side);
    shared.filter(|place| *place <= undisturbed.columns.end())
}

fn place_in(context: &TimelineContext<'_>, run: &JudgedRun, point: &SnapPoint, side: Side) -> Option<HalfColumns> {
    let step = context.program.step_id(point.location.step()?)?;
    let mut events = run.columns.iter().filter_map(|column| column.event);
    let id = events.find(|id| step_of(&run.trace.events[*id as usize]) == Some(step))?;
    let event = &run.trace.events[id as usize];
    Some(match side {
        Side::Before => run.columns.sent(id, event),
        Side::After => run.columns.after(Some(id)),
        Side::During => run.columns.on_its_way(id, event),
    })
}

fn not_computed(context: &TimelineContext<'_>) -> &'static str {
    match context.state.preview_queue {
        _ if context.session.cover.hides_design() => texts::point_covered(context.language),
        Some(_) => texts::not_computed_yet(context.language),
        None => texts::not_computed(context.language),
    }
}

/// "Shop crashes after commit".
fn there(context: &TimelineContext<'_>, fault: Option<&Fault>, place: &FaultLocation) -> String {
    let fault = match fault {
        Some(fault) => Some(fault.moved(place)),
        None => context.state.fault_filter.fault_at(place),
    };
    fault.map_or_else(String::new, |fault| context.describe_fault(&fault))
}

/// "Shop: 4 of 5 crash points hold, 1 loses order 1001." Empty if there is nothing to count.
pub(super) fn count(context: &TimelineContext<'_>, strips: &[&PreviewStrip], who: Option<&str>) -> String {
    let language = context.language;
    // A marker that stands during a step has a dot there, but that is no crash point of the design.
    let is_counted = |point: &SnapPoint| {
        let is_during = matches!(&point.location, FaultLocation::Point(point) if point.side == Side::During);
        !is_during || context.state.fault_filter.site == InjectionSite::InFlight
    };
    let both = || strips.iter().flat_map(|strip| strip.points.iter().zip(&strip.previews));
    let all = || {
        both()
            .filter(|(point, _)| is_counted(point))
            .map(|(_, preview)| preview)
    };
    let open = all().filter(|preview| preview.is_none()).count();
    let (preview, unreached): (Vec<&Preview>, Vec<&Preview>) =
        all().flatten().partition(|preview| preview.verdict.is_some());
    let worst: Vec<&Finding> = preview.iter().filter_map(|preview| preview.worst.as_ref()).collect();
    let broken = verdict::broken_points(&worst, context.program, language).into_iter();
    let number = |verdict| {
        preview
            .iter()
            .filter(|preview| preview.verdict == Some(verdict))
            .count()
    };
    let others = [Verdict::NotHit, Verdict::NothingPromised, Verdict::Unknown].into_iter();
    let others = others.filter(|verdict| number(*verdict) > 0);
    let others = others.map(|verdict| {
        let word = verdict.word(language).to_lowercase();
        texts::points_without_result(language, &number(verdict), &word)
    });
    let mut sentences: Vec<String> = Vec::new();
    if !preview.is_empty() {
        let (holding, points) = (number(Verdict::Healthy), preview.len());
        let hold = match context.state.fault_filter.kind {
            FaultKind::Crash => texts::crash_points_hold(language, &holding, &points),
            _ => texts::fault_points_hold(language, &holding, &points),
        };
        // The result card counts the design, with a single crash.
        let lines = context.loaded.faults.iter();
        let hold = match lines.filter(|line| line.fault.kind().is_replaced_in_sweeps()).count() > 1 {
            true => texts::points_hold_with_others(language, &hold),
            false => hold,
        };
        let who = who.map_or_else(String::new, |who| format!("{who}: "));
        let list: Vec<String> = std::iter::once(hold).chain(broken).chain(others).collect();
        sentences.push(format!("{who}{}.", list.join(", ")));
    }
    if !unreached.is_empty() {
        sentences.push(texts::points_not_reached(language, &unreached.len()));
    }
    if open > 0 {
        sentences.push(match context.state.preview_queue {
            Some(_) => texts::points_pending(language, &open),
            None => texts::points_not_computed(language, &open),
        });
    }
    if !preview.is_empty() {
        sentences.extend(condition(context));
    }
    sentences.join(" ")
}

/// Names the conditions under which the count differs from the number of the design: other crashes and pauses, or another duration.
fn condition(context: &TimelineContext<'_>) -> Option<String> {
    let (language, moved) = (context.language, context.state.previews.marker);
    let left_out = context.state.previews.left_out();
    let faults = || context.faults.iter().enumerate();
    let is_other =
        |(marker, fault): &(MarkerId, &Fault)| Some(*marker) != left_out && fault.kind().is_replaced_in_sweeps();
    let others: Vec<String> = faults()
        .filter(is_other)
        .map(|(_, fault)| context.describe_fault(fault))
        .collect();
    if !others.is_empty() {
        return Some(texts::points_together_with(language, &others.join("; ")));
    }
    (!is_usual(context.loaded, moved, &context.state.fault_filter)).then(|| texts::points_as_long(language).to_owned())
}
