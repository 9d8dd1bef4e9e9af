//! The search and the map of pairs, as shown.

use super::state::{FaultSearchState, StartedSearch, TAB};
use crate::app::core::search_protocol::SearchResult;
use crate::app::run_view::ViewContext;
use crate::base::texts::{self, Language, grouped};
use crate::judge::describe;
use crate::judge::verdict;
use crate::judge::verdict::Verdict;
use crate::model::program::Fault;
use crate::search::{FAULTS_MAX, FaultFilter, KEPT_MAX, SearchProgress, SearchStage};
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

/// Positions of a map that are drawn at most.
const POSITIONS_MAX: usize = 160;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FaultSearchView {
    pub kinds: Vec<KindChoice>,
    /// Faults of a set at most: the chosen number, and all to choose from.
    pub up_to: usize,
    pub sizes: Vec<usize>,
    pub orders: bool,
    /// No search can begin: the text has errors, or no kind is chosen.
    pub locked: bool,
    pub running: bool,
    pub paused: bool,
    /// Empty before the first search.
    pub stage: String,
    /// "Pairs of faults: 412 of 1,225 starting points tried, 3,310 runs.".
    pub progress: String,
    /// Beginnings of sets that are done, and all.
    pub share: (u64, u64),
    pub answer: String,
    pub verdict: Option<Verdict>,
    pub can_place: bool,
    pub is_outdated: bool,
    pub map: Option<Rc<PairMapView>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KindChoice {
    pub kind: FaultFilter,
    pub label: String,
    pub chosen: bool,
}

/// The triangle of pairs: rows are the later, columns the earlier of two positions; on the edge each alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PairMapView {
    pub size: usize,
    pub groups: Vec<PairGroup>,
    pub selected: (usize, usize),
    /// The selected faults and their finding.
    pub sentence: String,
    /// There are more positions than are drawn; empty if not.
    pub cut: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PairGroup {
    /// For class names and tests: "lost", "pending", "impossible", "cut".
    pub slug: &'static str,
    pub symbol: char,
    pub word: String,
    /// Number of these pairs.
    pub count: usize,
    pub stretches: Vec<PairStretch>,
}

/// Cells of one row that stand side by side and are alike.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PairStretch {
    pub row: usize,
    pub columns: Range<usize>,
}

/// Empty while another tab is chosen.
pub fn view(state: &FaultSearchState, context: &ViewContext<'_>) -> Rc<FaultSearchView> {
    if context.session.tab != TAB {
        return Rc::default();
    }
    let kind = |kind: FaultFilter| KindChoice {
        label: context.describe_filter(&kind),
        chosen: state.kinds.contains(&kind),
        kind,
    };
    let mut view = FaultSearchView {
        kinds: FaultFilter::all_named().into_iter().map(kind).collect(),
        up_to: state.faults_max,
        sizes: (1..=FAULTS_MAX).collect(),
        orders: state.orders,
        locked: context.session.is_outdated() || state.kinds.is_empty(),
        ..FaultSearchView::default()
    };
    if let Some(search) = &state.last {
        add_search(context, search, &mut view);
    }
    Rc::new(view)
}

/// The answer of the last search, for the live region.
pub fn announcement(state: &FaultSearchState, context: &ViewContext<'_>) -> String {
    let search = state.last.as_deref();
    search.and_then(|search| answer(context, search)).unwrap_or_default()
}

fn add_search(context: &ViewContext<'_>, search: &StartedSearch, view: &mut FaultSearchView) {
    view.running = !search.stage.is_over();
    view.paused = search.stage == SearchStage::Paused;
    view.stage = stage(&search.stage, context.language);
    let found = matches!(search.answer, Some(SearchResult::Broken(_)));
    view.progress = progress(&search.progress, found, context.language);
    view.share = match search.stage {
        SearchStage::Answered => (1, 1),
        _ => (search.progress.done, search.progress.of),
    };
    view.is_outdated = search.is_outdated;
    view.answer = answer(context, search).unwrap_or_default();
    view.verdict = match search.answer {
        Some(SearchResult::Broken(_)) => Some(
            search
                .finding
                .as_ref()
                .map_or(Verdict::Healthy, |finding| Verdict::Broken(finding.kind)),
        ),
        Some(SearchResult::None { verdict, .. }) => Some(verdict),
        Some(SearchResult::Tried { .. } | SearchResult::OutOfWork | SearchResult::OutOfMemory) | None => None,
    };
    view.can_place = matches!(&search.answer, Some(SearchResult::Broken(set)) if !set.is_empty());
    if search.request.whole && search.pairs.size() > 0 {
        view.map = Some(Rc::new(map(context, search)));
    }
}

fn answer(context: &ViewContext<'_>, search: &StartedSearch) -> Option<String> {
    let (language, progress) = (context.language, &search.progress);
    let number = |number| grouped(number, language);
    let (runs, sets, broken) = (&number(progress.runs), &number(progress.sets), &number(progress.broken));
    let sentence = match search.answer.as_ref()? {
        SearchResult::Broken(set) => {
            let (order, faults): (Vec<Fault>, Vec<Fault>) = search.faults_of(set).into_iter().partition(is_of_order);
            let result = texts::search_broken(language, &faults.len(), &list(context, &faults));
            let result = format!("{result} {}", finding_text(search, language));
            match order.is_empty() {
                true => result,
                false => format!("{result} {}", texts::search_order(language, &list(context, &order))),
            }
        }
        SearchResult::None { up_to, verdict } => {
            let none = match search.request.orders {
                true => texts::search_none_interleavings(language, up_to, runs),
                false => texts::search_none(language, up_to, runs),
            };
            match verdict {
                Verdict::Healthy => none,
                _ => format!("{}. {none}", verdict.word(language)),
            }
        }
        SearchResult::Tried { .. } => texts::search_tried(language, broken, sets),
        SearchResult::OutOfWork => texts::search_out_of_work(language, broken, sets),
        SearchResult::OutOfMemory => texts::search_out_of_memory(language, broken, sets, &number(KEPT_MAX as u64)),
    };
    let unknown = (progress.cut > 0).then(|| texts::search_unknown(language, &number(progress.cut)));
    let is_found = matches!(search.answer, Some(SearchResult::Broken(_)));
    let untried = untried(&search.request.kinds, language).filter(|_| !is_found);
    let sentences: Vec<String> = [Some(sentence), unknown, untried].into_iter().flatten().collect();
    Some(crate::export::share::flagged_title(
        &sentences.join(" "),
        &context.loaded.text,
        language,
    ))
}

/// Names the kinds of faults that an answer says nothing about.
fn untried(tried: &[FaultFilter], language: Language) -> Option<String> {
    let others = FaultFilter::all_named()
        .into_iter()
        .filter(|kind| !tried.contains(kind));
    let names: Vec<String> = others.map(|kind| describe::fault_filter(&kind, language)).collect();
    (!names.is_empty()).then(|| texts::search_untried(language, &names.join(", ")))
}

fn stage(stage: &SearchStage, language: Language) -> String {
    let text = match stage {
        SearchStage::Starting => texts::search_starting(language),
        SearchStage::Running => texts::search_running(language),
        SearchStage::Paused => texts::search_paused(language),
        SearchStage::Answered => texts::search_done(language),
        SearchStage::Cancelled => texts::search_cancelled(language),
        SearchStage::Edited => texts::search_edited(language),
        SearchStage::Failed(reason) => return texts::search_failed(language, reason),
    };
    text.to_owned()
}

/// A starting point is a combination with one fault less. Single faults have none, and after a result (`found`) they no longer matter.
fn progress(progress: &SearchProgress, found: bool, language: Language) -> String {
    let number = |number| grouped(number, language);
    let (faults, runs) = (&progress.faults, &number(progress.runs));
    let text = match found || progress.faults < 2 {
        true => texts::search_runs(language, faults, runs),
        false => texts::search_parts(language, &number(progress.done), faults, &number(progress.of), runs),
    };
    match progress.recognised {
        0 => text,
        known => format!("{text} {}", texts::search_known_states(language, &number(known))),
    }
}

fn list(context: &ViewContext<'_>, faults: &[Fault]) -> String {
    let faults: Vec<String> = faults.iter().map(|fault| context.describe_fault(fault)).collect();
    faults.join("; ")
}

/// The shortest delay stands for another order of simultaneous events; as a fault, a delay is long.
fn is_of_order(fault: &Fault) -> bool {
    matches!(fault, Fault::Delay(_, 1))
}

/// "Lost. Order 1001 is saved, but its event was never sent."
fn finding_text(search: &StartedSearch, language: Language) -> String {
    search.finding.as_ref().map_or_else(String::new, |finding| {
        let word = describe::finding_kind(finding.kind, language);
        format!("{word}. {}", verdict::sentence(finding, &search.scenario, language))
    })
}

// --- The map ------------------------------------------------------------------------------------------------------

/// A cell's verdict or, without one, whether it is still to be tried.
type PairCell = (Option<Verdict>, bool);

fn map(context: &ViewContext<'_>, search: &StartedSearch) -> PairMapView {
    let all = search.pairs.size();
    let size = all.min(POSITIONS_MAX);
    let group = |(cell, stretches): (PairCell, Vec<PairStretch>)| {
        let (slug, symbol, word) = cell_texts(cell, context.language);
        PairGroup {
            slug,
            symbol,
            word,
            count: stretches.iter().map(|stretch| stretch.columns.len()).sum(),
            stretches,
        }
    };
    PairMapView {
        size,
        groups: alike(search, size).into_iter().map(group).collect(),
        selected: search.selected,
        sentence: sentence(context, search),
        cut: if size < all {
            texts::pairs_cut(context.language, &all, &size)
        } else {
            String::new()
        },
    }
}

fn alike(search: &StartedSearch, size: usize) -> BTreeMap<PairCell, Vec<PairStretch>> {
    let mut groups: BTreeMap<PairCell, Vec<PairStretch>> = BTreeMap::new();
    for row in 0..size {
        let mut start = 0;
        while start <= row {
            let own = cell(search, row, start);
            let is_other = |column: &usize| cell(search, row, *column) != own;
            let end = (start + 1..=row).find(is_other).unwrap_or(row + 1);
            groups.entry(own).or_default().push(PairStretch {
                row,
                columns: start..end,
            });
            start = end;
        }
    }
    groups
}

fn cell(search: &StartedSearch, row: usize, column: usize) -> PairCell {
    let verdict = search.pairs.get(row, column);
    (
        verdict,
        verdict.is_none()
            && !matches!(
                search.answer,
                Some(SearchResult::None { .. } | SearchResult::Tried { .. })
            ),
    )
}

fn cell_texts(cell: PairCell, language: Language) -> (&'static str, char, String) {
    match cell {
        (Some(Verdict::Unknown), _) => (
            Verdict::Unknown.slug(),
            Verdict::Unknown.symbol(),
            texts::pair_unknown(language).to_owned(),
        ),
        (Some(verdict), _) => (verdict.slug(), verdict.symbol(), verdict.word(language).to_owned()),
        (None, true) => ("pending", '·', texts::not_computed_yet(language).to_owned()),
        (None, false) => ("impossible", ' ', texts::pair_impossible(language).to_owned()),
    }
}

/// "Relay crashes after publish-events; Warehouse crashes …: Lost. Order 1001 …"
fn sentence(context: &ViewContext<'_>, search: &StartedSearch) -> String {
    let (row, column) = search.selected;
    let faults = list(context, &search.pair(row, column));
    let cell = cell(search, row, column);
    let finding = match cell.0 {
        Some(Verdict::Broken(_)) => finding_text(search, context.language),
        _ => String::new(),
    };
    let result = if finding.is_empty() {
        format!("{}.", cell_texts(cell, context.language).2)
    } else {
        finding
    };
    format!("{faults}: {result}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_progress_counts_runs_and_known_states() {
        let pairs = SearchProgress {
            faults: 2,
            done: 412,
            of: 1_225,
            runs: 3_310,
            recognised: 240,
            ..SearchProgress::default()
        };
        assert_eq!(
            progress(&pairs, false, Language::En),
            "Pairs of faults: 412 of 1,225 starting points tried, 3,310 runs. 240 more runs were not needed: their states had been checked before."
        );
        assert_eq!(
            progress(&pairs, true, Language::De),
            "Paare von Störungen: 3.310 Läufe. 240 weitere Läufe wurden abgekürzt: Ihre Zustände waren schon geprüft."
        );
    }
}
