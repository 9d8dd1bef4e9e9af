//! Previews and the drag.

use super::drag::Drag;
use super::preview_queue::{PreviewQueue, compute};
use super::previews::{FaultPreviews, PreviewStrip};
use super::snap_points::{self, SnapPoint};
use super::step_move::KeyedStep;
use crate::app::core::kept::DocumentId;
use crate::app::core::lanes::{self, LaneOwner};
use crate::app::core::scenario::LoadedScenario;
use crate::app::core::session::{MarkerId, Session};
use crate::app::core::slices::SLICE;
use crate::engine::simulation::FaultFilter;
use crate::judge::excerpt::Excerpt;
use crate::model::program::{Fault, InstanceId};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct TimelineState {
    pub previews: Rc<FaultPreviews>,
    /// Previews that are still to be computed.
    pub preview_queue: Option<PreviewQueue>,
    /// Strip and snap point of the runs that are still to be made for the next drag.
    pub unprepared: Vec<(usize, usize)>,
    /// The kind of fault that the previews are about.
    pub fault_filter: FaultFilter,
    /// The kind that the reader has chosen in the menu of the timeline, in place of that of the selected fault.
    pub(super) chosen_filter: Option<FaultFilter>,
    pub drag: Option<Drag>,
    pub(super) keyed_step: Option<KeyedStep>,
    pub first_drag_done: bool,
    /// Steps by which the columns are wider than the run needs to fit.
    pub zoom: i32,
    /// The text and the kind of fault that the previews were computed for.
    computed: (Rc<str>, FaultFilter),
    /// The excerpt that they cover.
    excerpt: Option<Excerpt>,
    /// A marker was selected: a chosen kind of fault gives way to its own.
    follows_selection: bool,
    /// The run is shown whole, also if it is wider than the window.
    pub is_unfolded: bool,
    /// A column of the slim pass that the reader has opened.
    pub opened_column: Option<u32>,
    /// The open text, as of the last change.
    document: Option<DocumentId>,
}

impl TimelineState {
    pub fn new(first_drag_done: bool) -> TimelineState {
        TimelineState {
            previews: Rc::default(),
            preview_queue: None,
            unprepared: Vec::new(),
            fault_filter: FaultFilter::CRASH,
            chosen_filter: None,
            drag: None,
            keyed_step: None,
            first_drag_done,
            zoom: 0,
            computed: ("".into(), FaultFilter::CRASH),
            excerpt: None,
            follows_selection: false,
            is_unfolded: false,
            opened_column: None,
            document: None,
        }
    }

    pub fn follow_selection(&mut self) {
        self.follows_selection = true;
    }

    /// Keeps the previews up to date. They are frozen during the drag of a marker.
    pub fn sync(&mut self, session: &Session) {
        let loaded = &session.loaded;
        let follows = std::mem::take(&mut self.follows_selection);
        let is_other_text = !Rc::ptr_eq(&self.computed.0, &loaded.text);
        self.keyed_step.take_if(|keyed| !keyed.follows(session));
        if self.drag.is_some() && is_other_text {
            return;
        }
        if self.document.replace(session.document) != Some(session.document) {
            (self.zoom, self.is_unfolded, self.chosen_filter) = (0, false, None);
        }
        let selected = session.selected.and_then(|marker| loaded.faults.get(marker));
        let selected = selected.map(|line| &line.fault);
        self.chosen_filter.take_if(|chosen| {
            let of_selected = selected.and_then(|fault| snap_points::kind_of(fault, chosen));
            let offered = || [FaultFilter::all_of, FaultFilter::by_name_in].map(|kinds| kinds(loaded.program()));
            follows && of_selected.is_some_and(|kind| kind != *chosen)
                || is_other_text && !offered().concat().contains(chosen)
        });
        self.fault_filter = self
            .chosen_filter
            .clone()
            .unwrap_or_else(|| filter_of_text(loaded, selected));
        let filter = &self.fault_filter;
        let changes_strips = || self.previews.changes(loaded, session.selected, filter);
        let is_other_excerpt = self.excerpt.as_ref() != loaded.excerpt();
        if is_other_text || is_other_excerpt {
            self.opened_column = None;
        }
        if is_other_text || is_other_excerpt || self.computed.1 != *filter || changes_strips() {
            let (previews, queue) = compute(loaded, session.selected, filter, &self.previews);
            self.computed = (loaded.text.clone(), filter.clone());
            self.unprepared = previews.to_prepare(loaded);
            self.previews = Rc::new(previews);
            self.preview_queue = queue;
            self.excerpt = loaded.excerpt().cloned();
            self.is_unfolded &= !is_other_excerpt;
        }
    }

    /// Computes one slice of the missing previews.
    pub fn advance(&mut self) {
        if let Some(queue) = &self.preview_queue
            && queue.advance(SLICE, Rc::make_mut(&mut self.previews))
        {
            self.preview_queue = None;
        }
    }

    pub fn prepare_run(&mut self, session: &Session) {
        if let Some(place) = self.unprepared.pop() {
            Rc::make_mut(&mut self.previews).prepare(&session.loaded, place);
        }
    }

    /// The snap points of a marker, and the one it is on; frozen while it is dragged.
    pub fn snap_points(&self, marker: MarkerId) -> Option<(&[SnapPoint], Option<usize>)> {
        match &self.drag {
            Some(drag) if drag.marker == marker => Some((drag.points(&self.previews), drag.now())),
            _ => {
                let own = self.previews.snap_points.get(marker)?;
                Some((&own.points, own.now))
            }
        }
    }

    /// The snap point in the strip of an instance on which the marker is that the strips move.
    pub fn current_point(&self, instance: InstanceId) -> Option<usize> {
        let marker = self.previews.marker?;
        let has_marker = self.previews.strips.get(usize::from(instance))?.has_marker;
        let over = self
            .drag
            .as_ref()
            .filter(|drag| drag.marker == marker)
            .and_then(|drag| drag.over);
        match over {
            Some(over) if over != instance => None,
            None if !has_marker => None,
            _ => self.snap_points(marker)?.1,
        }
    }

    /// The line of the step that each marker is named after, as far as it has one in this run.
    pub fn marker_lines(&self, session: &Session) -> Vec<Option<u32>> {
        let line = |marker| {
            let (own, now) = self.snap_points(marker)?;
            let line = own.get(now?)?.line;
            (line > 0).then_some(line)
        };
        (0..session.loaded.faults.len()).map(line).collect()
    }

    pub(super) fn strip(&self, lane: usize, session: &Session) -> Option<&PreviewStrip> {
        self.previews.strips.get(usize::from(process_of(lane, session)?))
    }
}

/// The dots are about the selected fault. Without one they are about the crash of the text, or else its first fault.
fn filter_of_text(loaded: &LoadedScenario, selected: Option<&Fault>) -> FaultFilter {
    let kind = |fault: &Fault| snap_points::kind_of(fault, &FaultFilter::CRASH);
    let kinds = loaded.faults.iter().filter_map(|line| kind(&line.fault));
    let first = || kinds.min_by_key(|kind| *kind != FaultFilter::CRASH);
    selected.and_then(kind).or_else(first).unwrap_or(FaultFilter::CRASH)
}

/// The process that a lane belongs to.
pub(super) fn process_of(lane: usize, session: &Session) -> Option<InstanceId> {
    match lanes::of(&session.loaded).get(lane)? {
        LaneOwner::Instance(instance) => Some(*instance),
        LaneOwner::Queue(_) | LaneOwner::Outside(_) | LaneOwner::Database(_) | LaneOwner::Table { .. } => None,
    }
}
