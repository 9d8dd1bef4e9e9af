//! The matrix of designs and crash points, on the page and as a Markdown table.

use crate::app::comparison::design::ComparedDesign;
use crate::app::comparison::state::{ComparedRuns, ComparisonState, TAB};
use crate::app::core::scenario::LoadedScenario;
use crate::app::core::session::Session;
use crate::app::run_view::design_count::with_doubts;
use crate::base::texts;
use crate::base::value::Name;
use crate::export::share::{CellResult, MatrixPicture, PictureRow};
use crate::judge::describe;
use crate::judge::verdict;
use crate::judge::verdict::{Finding, FindingDetails, Verdict};
use crate::model::program::ProcessName;
use crate::model::program::{Fault, FaultLocation, FindingKind, MissingSite, Point, Side};
use crate::search::SweptPoint;
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CrashMatrix {
    /// In the sequence of `places`.
    pub groups: Vec<MatrixGroup>,
    pub places: Rc<[MatrixPlace]>,
    pub rows: Rc<[MatrixRow]>,
    /// Crash points that are not among them; mostly empty.
    pub more: String,
    /// The cells that occur: shape, word, class name.
    pub legend: Vec<(char, String, &'static str)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixGroup {
    /// "Relay", "Payment#2".
    pub name: String,
    pub columns: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixPlace {
    pub point: Point,
    /// "after publish".
    pub label: String,
    /// "Relay crashes after the publish to events".
    pub title: String,
    pub first: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixRow {
    /// It is a draft, or has a doubt: none of its cells is green.
    pub is_draft: bool,
    pub design: usize,
    pub id: Name,
    pub title: String,
    pub open: bool,
    /// "7 of 9 hold".
    pub summary: String,
    /// "Holds only if …"; mostly empty.
    pub assumptions: String,
    /// One for each of the places.
    pub cells: Rc<[MatrixCell]>,
}

/// The result of a crash there in this design.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixCell {
    /// The verdict's symbol, '·' if it is not computed, '○' if the run does not reach the point, '–' if the design does not have it.
    pub symbol: char,
    /// "Lost".
    pub word: String,
    /// "1 → 0": causes and their effects, if a promise about them is broken.
    pub numbers: String,
    /// The crash point by its name in this design.
    pub point: Point,
    /// "O6. Relay crashes after mark: lost. Order 1003 …".
    pub title: String,
    /// For the class name: the verdict's slug, "pending" or "absent".
    pub slug: &'static str,
    /// A crash can fall here.
    pub present: bool,
    /// The open design, with exactly this crash and no other.
    pub current: bool,
}

/// Not computed, not reached by the run, not in the design.
const OPEN: char = '·';
const NOT_REACHED: char = '○';
const ABSENT: char = '–';

pub(super) fn matrix(session: &Session, runs: &ComparedRuns) -> CrashMatrix {
    let places: Vec<&Point> = runs
        .crash_points
        .groups
        .iter()
        .flat_map(|group| &group.points)
        .collect();
    let rows: Rc<[MatrixRow]> = runs
        .list
        .iter()
        .enumerate()
        .map(|(index, design)| row(session, runs, index, design, &places))
        .collect();
    CrashMatrix {
        groups: runs
            .crash_points
            .groups
            .iter()
            .map(|group| MatrixGroup {
                name: party(runs, &group.service, group.instance),
                columns: group.points.len(),
            })
            .collect(),
        legend: legend(&rows),
        places: runs
            .crash_points
            .groups
            .iter()
            .flat_map(|group| group.points.iter().enumerate())
            .map(|(index, point)| MatrixPlace {
                label: match (index, point.side) {
                    (0, Side::Before) => texts::crash_point_start(session.language).to_owned(),
                    _ => describe::short_place(&FaultLocation::Point(point.clone()), session.language),
                },
                title: crash_at(session, runs, point),
                first: index == 0,
                point: point.clone(),
            })
            .collect(),
        rows,
        more: match runs.crash_points.more {
            0 => String::new(),
            more => texts::more_crash_points(session.language, &more),
        },
    }
}

/// A service's instances are numbered where any design has several.
fn party(runs: &ComparedRuns, service: &Name, instance: u16) -> String {
    let loaded = runs.list.iter().filter_map(|design| design.loaded.as_ref().ok());
    let services = loaded.flat_map(|loaded| &loaded.program().services);
    let instances = services
        .filter(|own| own.name == *service)
        .map(|own| own.instances)
        .max();
    let service = service.clone();
    ProcessName { service, instance }.label(instances.unwrap_or(1))
}

/// "Relay crashes after the publish to events".
fn crash_at(session: &Session, runs: &ComparedRuns, point: &Point) -> String {
    let who = party(runs, &point.step.service, point.step.instance);
    let designs = runs.list.iter().filter_map(|design| design.loaded.as_ref().ok());
    let mut programs = designs.map(|loaded| loaded.program());
    let place = match programs.find(|program| program.step_id(&point.step).is_some()) {
        Some(program) => describe::place_in(program, point, session.language),
        None => describe::place(point, session.language),
    };
    texts::crash_at(session.language, &place, &who)
}

fn row(session: &Session, runs: &ComparedRuns, index: usize, design: &ComparedDesign, places: &[&Point]) -> MatrixRow {
    let loaded = design.loaded.as_ref().ok();
    let open = index == runs.open;
    let crash = loaded.filter(|_| open).and_then(|loaded| only_crash(loaded));
    let id: Name = design.id().into();
    MatrixRow {
        design: index,
        title: runs.title(index, session.language),
        is_draft: loaded.is_some_and(|loaded| loaded.draft().is_some())
            || design
                .swept
                .as_ref()
                .is_some_and(|swept| !swept.result.doubts.is_empty() || swept.result.owes_nothing),
        open,
        summary: summary(session, design),
        assumptions: assumptions(session, design),
        cells: places
            .iter()
            .map(|column| {
                let swept = design.swept.as_ref().and_then(|swept| swept.in_column(places, column));
                let point = swept.map_or(*column, |swept| &swept.point);
                MatrixCell {
                    current: crash.as_ref().is_some_and(|crash| is_same(design, crash, point)),
                    ..cell(session, design, &id, (point, swept), &crash_at(session, runs, point))
                }
            })
            .collect(),
        id,
    }
}

fn is_same(design: &ComparedDesign, one: &Point, other: &Point) -> bool {
    let Some(swept) = &design.swept else { return false };
    match (swept.at(one), swept.at(other)) {
        (Some(one), Some(other)) => one.point == other.point,
        _ => false,
    }
}

/// The crash point of the only crash of a text.
fn only_crash(loaded: &LoadedScenario) -> Option<Point> {
    let mut crashes = loaded.faults.iter().filter_map(|line| match &line.fault {
        Fault::Crash(point, _) => Some(point),
        _ => None,
    });
    let first = crashes.next()?;
    crashes.next().is_none().then(|| first.clone())
}

fn assumptions(session: &Session, design: &ComparedDesign) -> String {
    let sentences = design
        .swept
        .iter()
        .flat_map(|swept| swept.result.reservations(session.language));
    Vec::from_iter(sentences).join(" ")
}

fn summary(session: &Session, design: &ComparedDesign) -> String {
    let Some(swept) = &design.swept else {
        return texts::not_computed_yet(session.language).to_owned();
    };
    let verdicts = || swept.crashes.iter().filter_map(|crash| crash.verdict);
    let healthy = verdicts().filter(|verdict| verdict.is_healthy()).count();
    let computed = verdicts().count();
    match swept.crashes.len() + swept.more - computed {
        0 => with_doubts(
            &texts::matrix_row(session.language, &healthy, &computed),
            &swept.result.doubts,
            session.language,
        ),
        _ if computed == 0 => texts::not_computed(session.language).to_owned(),
        open => texts::matrix_row_partial(session.language, &healthy, &open, &computed),
    }
}

fn cell(
    session: &Session,
    design: &ComparedDesign,
    id: &str,
    (point, found): (&Point, Option<&SweptPoint>),
    crash: &str,
) -> MatrixCell {
    let language = session.language;
    let make = |symbol, word: &str, sentence: &str, slug, present| MatrixCell {
        symbol,
        word: word.to_owned(),
        title: format!("{id}. {crash}: {word}. {sentence}").trim_end().to_owned(),
        numbers: found
            .and_then(|found| found.worst.as_deref())
            .map_or_else(String::new, numbers),
        point: point.clone(),
        slug,
        present,
        current: false,
    };
    let pending = make(
        OPEN,
        match design.swept {
            Some(_) => texts::not_computed(language),
            None => texts::not_computed_yet(language),
        },
        "",
        "pending",
        true,
    );
    let (Ok(loaded), Some(_)) = (&design.loaded, &design.swept) else {
        return MatrixCell {
            present: false,
            ..pending
        };
    };
    match found.map(|crash| (crash.verdict, &crash.worst)) {
        Some((None, _)) => pending,
        Some((Some(verdict), worst)) => {
            let sentence = worst
                .as_ref()
                .map(|finding| verdict::sentence(finding, &loaded.scenario, language));
            let sentence = sentence.unwrap_or_default();
            make(
                verdict.symbol(),
                verdict.word(language),
                &sentence,
                verdict.slug(),
                true,
            )
        }
        None => {
            let missing = loaded.program().missing_site(&Fault::Crash(point.clone(), None));
            let (symbol, word) = match missing {
                MissingSite::NotReached => (NOT_REACHED, texts::not_reached(language)),
                _ => (ABSENT, texts::not_in_design(language)),
            };
            MatrixCell {
                title: format!("{id}. {}", describe::missing_site(&missing, language)),
                ..make(symbol, word, "", "absent", false)
            }
        }
    }
}

/// "1 → 0" for a lost event; empty for promises that do not pair causes with effects.
fn numbers(finding: &Finding) -> String {
    let FindingDetails::Pairing { effects, .. } = &finding.details else {
        return String::new();
    };
    match finding.kind {
        FindingKind::Phantom => "0 → 1".to_owned(),
        FindingKind::Lost | FindingKind::Duplicate => format!("1 → {}", effects.len()),
        _ => String::new(),
    }
}

/// The verdicts from the worst on, then cells without a verdict, as far as they occur.
fn legend(rows: &[MatrixRow]) -> Vec<(char, String, &'static str)> {
    let others = Verdict::all().filter(|verdict| !verdict.is_healthy());
    let verdicts = std::iter::once(Verdict::Healthy).chain(others).map(Verdict::symbol);
    let sequence: Vec<char> = verdicts.chain([OPEN, NOT_REACHED, ABSENT]).collect();
    let cells = || rows.iter().flat_map(|row| row.cells.iter());
    let first = |symbol: char| cells().find(|cell| cell.symbol == symbol);
    let mut legend: Vec<(char, String, &'static str)> = Vec::new();
    for cell in sequence.into_iter().filter_map(first) {
        // Two kinds of cells can have the same symbol.
        if !legend.iter().any(|(symbol, ..)| *symbol == cell.symbol) {
            legend.push((cell.symbol, cell.word.clone(), cell.slug));
        }
    }
    legend
}

/// The matrix as data of a picture, and whether it has a draft; none while another tab is chosen, and for one design.
pub fn matrix_picture(state: &ComparisonState, session: &Session) -> Option<(MatrixPicture, bool)> {
    let runs = state.runs().filter(|runs| session.tab == TAB && runs.list.len() > 1)?;
    let matrix = matrix(session, runs);
    let parties = matrix.groups.iter();
    let parties = parties.flat_map(|group| std::iter::repeat_n(&group.name, group.columns));
    let result = |design: &ComparedDesign, cell: &MatrixCell, point: &Point| {
        let tried = design.swept.as_ref().and_then(|swept| swept.at(point)?.verdict);
        match (tried, cell.present) {
            (Some(verdict), _) => CellResult::Tried(verdict),
            (None, true) => CellResult::Open,
            (None, false) => CellResult::Absent,
        }
    };
    let rows = matrix.rows.iter().zip(&runs.list).map(|(row, design)| PictureRow {
        title: row.title.clone(),
        cells: (row.cells.iter().zip(matrix.places.iter()))
            .map(|(cell, place)| result(design, cell, &place.point))
            .collect(),
        holding: {
            let crashes = design.swept.iter().flat_map(|swept| &swept.crashes);
            let tried = crashes.filter_map(|crash| crash.verdict);
            tried.fold((0, 0), |(holding, all), verdict| {
                (holding + usize::from(verdict.is_healthy()), all + 1)
            })
        },
    });
    let picture = MatrixPicture {
        rows: rows.collect(),
        columns: parties
            .zip(matrix.places.iter())
            .map(|(party, place)| (party.clone(), place.label.clone()))
            .collect(),
    };
    Some((picture, matrix.rows.iter().any(|row| row.is_draft)))
}

/// The matrix as a Markdown table; none while another tab is chosen.
pub fn matrix_table(state: &ComparisonState, session: &Session) -> Option<String> {
    let runs = state.runs().filter(|_| session.tab == TAB)?;
    let matrix = matrix(session, runs);
    let parties = matrix
        .groups
        .iter()
        .flat_map(|group| std::iter::repeat_n(&group.name, group.columns));
    let heads = parties
        .zip(matrix.places.iter())
        .map(|(party, place)| format!("{party} {}", place.label));
    let mut table = line(std::iter::once(texts::design(session.language).to_owned()).chain(heads));
    table.push_str(&line((0..=matrix.places.len()).map(|_| "---".to_owned())));
    for row in matrix.rows.iter() {
        let cells = row.cells.iter().map(|cell| format!("{} {}", cell.symbol, cell.word));
        let mut head = format!("{} {}", row.id, row.title);
        if !row.assumptions.is_empty() {
            head = format!("{head} ({})", row.assumptions);
        }
        table.push_str(&line(std::iter::once(head).chain(cells)));
    }
    Some(table)
}

/// One line of a Markdown table. A bar within a cell would end it.
fn line(cells: impl Iterator<Item = String>) -> String {
    let cells: Vec<String> = cells.map(|cell| cell.replace('|', "\\|")).collect();
    format!("| {} |\n", cells.join(" | "))
}
