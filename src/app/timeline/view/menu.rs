//! The menu of one marker: kind of fault, place, duration.

use super::TimelineContext;
use crate::app::core::session::{MarkerId, Overlay};
use crate::app::run_view::ViewContext;
use crate::app::timeline::{TimelineMessage, TimelineState};
use crate::base::texts::{self, Language, duration};
use crate::base::value::Millis;
use crate::engine::simulation::FaultFilter;
use crate::engine::simulation::trace::Injectable;
use crate::judge::describe;
use crate::model::program::FaultKind;
use crate::model::program::{Fault, Side};

/// The menu of one marker. Each entry is a button that sends its message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkerMenu {
    pub marker: MarkerId,
    pub title: String,
    pub groups: Vec<MenuGroup>,
    pub remove: MenuEntry,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuGroup {
    /// "Fault", "Where", "Restart after".
    pub label: String,
    pub entries: Vec<MenuEntry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuEntry {
    pub label: String,
    pub message: TimelineMessage,
    pub checked: bool,
}

/// Restart times and durations the menu offers beside the present one.
const RESTARTS: [Option<Millis>; 5] = [Some(1_000), Some(5_000), Some(30_000), Some(60_000), None];
const DURATIONS: [Millis; 5] = [1_000, 5_000, 30_000, 60_000, 600_000];

pub fn menu(state: &TimelineState, view: &ViewContext<'_>) -> Option<MarkerMenu> {
    let Some(Overlay::Menu(marker)) = view.session.overlay else {
        return None;
    };
    let context = &TimelineContext::new(state, view, None);
    let fault = &context.loaded.faults.get(marker)?.fault;
    let groups = [
        kinds(context, marker, fault),
        sides(context, marker, fault),
        restarts(context, marker, fault),
        durations(context, marker, fault),
        repetition(marker, fault, context.language),
    ];
    Some(MarkerMenu {
        marker,
        title: describe::marker(fault, context.program, context.language),
        groups: groups.into_iter().flatten().collect(),
        remove: MenuEntry {
            label: texts::remove(context.language).to_owned(),
            message: TimelineMessage::RemoveMarker(marker),
            checked: false,
        },
    })
}

fn kinds(context: &TimelineContext<'_>, marker: MarkerId, fault: &Fault) -> Option<MenuGroup> {
    let present = fault.kind();

    let location = fault.location();
    let party = location.step().and_then(|step| context.program.party_of_step(step));
    let party = party.map(|party| context.program.party_name(party).clone());
    let possible = FaultKind::ALL.into_iter().chain(FaultKind::BY_NAME).filter(|kind| {
        let other = || fault.with_kind(*kind, party.clone());
        *kind == present || other().is_some_and(|other| can_strike(context, marker, &other))
    });
    let entries = possible.map(|kind| MenuEntry {
        label: describe::fault_kind(kind, context.language).to_owned(),
        message: TimelineMessage::SetKind { marker, kind },
        checked: kind == present,
    });
    Some(MenuGroup {
        label: texts::fault(context.language).to_owned(),
        entries: entries.collect(),
    })
}

fn sides(context: &TimelineContext<'_>, marker: MarkerId, fault: &Fault) -> Option<MenuGroup> {
    let present = fault.side()?;
    let possible = [Side::Before, Side::During, Side::After].into_iter().filter(|side| {
        let other = || fault.with_side(*side);
        *side == present || other().is_some_and(|other| can_strike(context, marker, &other))
    });
    let entries = possible.map(|side| MenuEntry {
        label: match side {
            Side::Before => texts::side_before(context.language),
            Side::During => texts::side_during(context.language),
            Side::After => texts::side_after(context.language),
        }
        .to_owned(),
        message: TimelineMessage::SetSide { marker, side },
        checked: side == present,
    });
    Some(MenuGroup {
        label: texts::menu_place(context.language).to_owned(),
        entries: entries.collect(),
    })
}

/// Whether the changed fault can strike the visit it is named after. A visit that does not happen in this run could happen in
/// another.
fn can_strike(context: &TimelineContext<'_>, marker: MarkerId, fault: &Fault) -> bool {
    let location = fault.location();
    let (Some(named), Some(filter)) = (location.step(), FaultFilter::of(fault)) else {
        return true;
    };
    let step = context.program.step_id(named);
    if step.is_some_and(|step| !filter.fits(context.program, step)) {
        return false;
    }
    let Some(own) = context.state.previews.snap_points.get(marker) else {
        return true;
    };
    let mut visits = own.run.trace.visits.iter();
    let visit = visits.find(|visit| context.program.step_name(visit.step).as_ref() == Some(named));
    visit.is_none_or(|visit| match fault.side() {
        Some(Side::After) => true,
        // There is a crash point before a request that is sent within a pass, none before one that counts only from its reply.
        Some(Side::Before) => matches!(visit.injectable, Injectable::Whole | Injectable::Local),
        _ => filter.reaches(visit.injectable),
    })
}

fn restarts(context: &ViewContext<'_>, marker: MarkerId, fault: &Fault) -> Option<MenuGroup> {
    let present = fault.restart()?;
    let mut offered = RESTARTS.to_vec();
    if !offered.contains(&present) {
        offered.insert(0, present);
    }
    let entries = offered.into_iter().map(|restart| MenuEntry {
        label: restart.map_or_else(
            || texts::restart_never(context.language).to_owned(),
            |time| duration(time, context.language),
        ),
        message: TimelineMessage::SetRestart { marker, restart },
        checked: restart == present,
    });
    Some(MenuGroup {
        label: texts::menu_restart(context.language).to_owned(),
        entries: entries.collect(),
    })
}

fn durations(context: &ViewContext<'_>, marker: MarkerId, fault: &Fault) -> Option<MenuGroup> {
    let present = fault.duration()?;
    let mut offered = DURATIONS.to_vec();
    if !offered.contains(&present) {
        offered.insert(0, present);
    }
    let entries = offered.into_iter().map(|duration| MenuEntry {
        label: texts::duration(duration, context.language),
        message: TimelineMessage::SetDuration { marker, duration },
        checked: duration == present,
    });
    let label = match fault.kind() {
        FaultKind::Stop => texts::menu_grace(context.language),
        _ => texts::menu_duration(context.language),
    };
    Some(MenuGroup {
        label: label.to_owned(),
        entries: entries.collect(),
    })
}

fn repetition(marker: MarkerId, fault: &Fault, language: Language) -> Option<MenuGroup> {
    let present = fault.is_repeated()?;
    let entries = [
        (false, texts::only_this_time(language)),
        (true, texts::this_and_every_later_time(language)),
    ]
    .map(|(all, label)| MenuEntry {
        label: label.to_owned(),
        message: TimelineMessage::SetAllLater { marker, all },
        checked: all == present,
    });
    Some(MenuGroup {
        label: texts::menu_repetition(language).to_owned(),
        entries: entries.into(),
    })
}
