//! The list of designs with their verdicts and costs; the matrix of crash points; effects over time.

use super::design::ComparedDesign;
use super::state::{ComparedRuns, ComparisonState, TAB};
use crate::app::core::examples::EXAMPLES;
use crate::app::core::session::Session;
use crate::app::run_view::ViewContext;
use crate::base::texts::{self, Language, duration};
use crate::base::value::{Millis, Name};
use std::rc::Rc;

mod columns;
mod matrix;
mod strips;

pub use columns::{COSTS, DesignColumn, cost_names};
pub use matrix::{CrashMatrix, MatrixCell, MatrixPlace, MatrixRow, matrix_picture, matrix_table};

/// Curves in one chart at most; more cannot be told apart.
const CURVES_MAX: usize = 6;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ComparisonView {
    pub columns: Rc<[DesignColumn]>,
    pub matrix: Rc<CrashMatrix>,
    /// The same matrix in parts: designs without a common step stand in different ones.
    pub strips: Rc<[CrashMatrix]>,
    pub examples: Rc<[ExampleOption]>,
    /// The open scenario's variants, if it names any.
    pub variants: Option<ExampleOption>,
    pub has_room: bool,
    /// One for each design that has effects; empty if none has two.
    pub curves: Vec<Series>,
    /// The time at the chart's right end, its label, and the most effects of a design.
    pub until: Millis,
    pub until_label: String,
    pub most: usize,
    /// A marker is dragged, and the designs follow at its end.
    pub pending: bool,
    pub copied: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExampleOption {
    /// "Outbox: O1, O2, O3".
    pub title: String,
    pub chosen: bool,
}

/// Number of effects over time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series {
    pub id: Name,
    /// Time of each effect, ascending.
    pub at: Vec<Millis>,
}

/// Empty while another tab is chosen.
pub fn view(state: &ComparisonState, context: &ViewContext<'_>) -> Rc<ComparisonView> {
    let session = context.session;
    let Some(runs) = state.runs().filter(|_| session.tab == TAB) else {
        return Rc::default();
    };
    let matrix = matrix::matrix(session, runs);
    let curves = curves(runs, session.language);
    let most = curves.iter().map(|curve| curve.at.len()).max().unwrap_or(0);
    let until = curves.iter().filter_map(|curve| curve.at.last()).max().copied();
    let until = until.unwrap_or(0);
    Rc::new(ComparisonView {
        columns: columns::columns(session, runs),
        strips: strips::of(&matrix).into(),
        matrix: Rc::new(matrix),
        examples: examples(state, session),
        variants: variants(state, session),
        has_room: state.has_room(),
        // A single effect is a time, and that is among the costs.
        curves: if most > 1 { curves } else { Vec::new() },
        until,
        until_label: duration(until, session.language),
        most,
        pending: session.is_dragging(),
        copied: state.copied,
    })
}

fn curves(runs: &ComparedRuns, language: Language) -> Vec<Series> {
    let series = |(index, design): (usize, &Rc<ComparedDesign>)| {
        let loaded = design.loaded.as_ref().ok()?;
        let at = design.costs.effects_at.clone();
        (!at.is_empty()).then(|| Series {
            id: match runs.before == Some(index) {
                true => texts::design_before(language, &loaded.scenario.id).into(),
                false => loaded.scenario.id.clone(),
            },
            at,
        })
    };
    runs.list
        .iter()
        .enumerate()
        .filter_map(series)
        .take(CURVES_MAX)
        .collect()
}

fn variants(state: &ComparisonState, session: &Session) -> Option<ExampleOption> {
    let scenario = &session.loaded.scenario;
    let is_known = |id: &Name| *id != scenario.id && session.presets.iter().any(|entry| *entry.preset.id == **id);
    scenario.variants.iter().any(is_known).then(|| ExampleOption {
        title: texts::variants_of(session.language).to_owned(),
        chosen: state.is_named(),
    })
}

fn examples(state: &ComparisonState, session: &Session) -> Rc<[ExampleOption]> {
    let ids = state.ids();
    let examples = EXAMPLES.iter().map(|example| ExampleOption {
        title: example.title(session.language),
        // An edited design stands before those of the example.
        chosen: ids == example.ids || ids.get(1..) == Some(example.ids),
    });
    examples.collect()
}
