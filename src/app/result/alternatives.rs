//! Other designs of the same problem under the reader's faults: each design once, those that hold first.

use crate::analysis::load;
use crate::analysis::search::{CheckLimits, CheckOptions, DesignCheck, kept_in_sweeps};
use crate::analysis::verdict::{self, PromiseCount, Verdict};
use crate::app::core::design_text::with_faults_of;
use crate::app::core::presets::{in_language, other_designs};
use crate::app::core::scenario::{EVENTS_AT_ONCE, bare};
use crate::app::core::session::Session;
use crate::app::run_view::design_count::with_doubts;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::catalog::scenarios::{DesignNumber, Preset, has_doubt};
use crate::engine::simulation;
use crate::language::edit;
use crate::model::program::{Fault, FaultKind, Scenario};
use std::rc::Rc;

/// Events of all runs of one sweep: about the work of a slice. A larger design is shown without its number.
const SWEEP_EVENTS_MAX: usize = 1_000;

/// Work of that sweep with its variants.
const WORK_MAX: u64 = 80_000;

/// The designs that the open text names as its variants, with their results under its faults.
#[derive(Clone, Debug, Default)]
pub struct AlternativesState {
    text: Option<Rc<str>>,
    list: Rc<[Alternative]>,
}

#[derive(Clone, Debug)]
struct Alternative {
    preset: &'static Preset,
    scenario: Rc<Scenario>,
    verdict: Verdict,
    counts: Vec<PromiseCount>,
    number: Option<DesignNumber>,
    is_doubtful: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AlternativesView {
    /// "Same crash, other design".
    pub title: &'static str,
    pub list: Vec<AlternativeView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlternativeView {
    pub id: Name,
    pub title: String,
    pub verdict: Verdict,
    /// This run is healthy, but another crash breaks the design.
    pub fails_elsewhere: bool,
    /// "✓ holds", "✗ Lost".
    pub word: String,
    /// "1 → 1"; may be empty.
    pub numbers: String,
    /// "7 of 8 crash points hold"; empty if unknown.
    pub number: String,
}

impl AlternativesState {
    fn is_of(&self, session: &Session) -> bool {
        let text = self.text.as_ref();
        text.is_some_and(|text| Rc::ptr_eq(text, &session.loaded.text))
    }

    /// During a drag the list stays as it is.
    pub fn is_pending(&self, session: &Session) -> bool {
        !session.is_dragging() && !session.is_outdated() && !self.is_of(session)
    }

    pub fn compute(&mut self, session: &Session) {
        let own = &session.loaded;
        let designs = other_designs(&own.scenario).into_iter();
        let mut list: Vec<Alternative> = designs
            .filter_map(|(preset, number)| alternative(&own.text, preset, number))
            .collect();
        list.sort_shared_by_key(|alternative| {
            let weak = alternative
                .number
                .map_or(u32::MAX, |number| number.points - number.holding);
            (!alternative.verdict.is_healthy(), weak)
        });
        *self = AlternativesState {
            text: Some(own.text.clone()),
            list: list.into(),
        };
    }

    pub fn view(&self, session: &Session) -> AlternativesView {
        let language = session.language;
        let has_crash = session
            .loaded
            .faults
            .iter()
            .any(|line| line.fault.kind() == FaultKind::Crash);
        AlternativesView {
            title: match has_crash {
                true => texts::same_crash(language),
                false => texts::other_designs(language),
            },
            list: match self.is_of(session) || session.is_dragging() {
                true => self.list.iter().map(|alternative| alternative.view(language)).collect(),
                false => Vec::new(),
            },
        }
    }
}

fn alternative(own: &str, preset: &'static Preset, number: Option<DesignNumber>) -> Option<Alternative> {
    let text = with_faults_of(own, preset.text);
    let scenario = load::read(&text).ok()?;
    let faults = bare(&scenario.faults);
    let (world, ended) = simulation::end_of(&scenario.program, &faults, EVENTS_AT_ONCE);
    let assessment = verdict::assess(&scenario, &faults, &world, ended);
    let scenario = Rc::new(scenario);
    let written = bare(&edit::fault_lines(preset.text));
    let (number, is_doubtful) = match kept_in_sweeps(&faults) == kept_in_sweeps(&written) {
        true => (number, has_doubt(preset.id)),
        false => number
            .and_then(|number| with_other_faults(number, (&text, &scenario), &faults))
            .map_or((None, false), |(number, doubt)| (Some(number), doubt)),
    };
    Some(Alternative {
        preset,
        scenario,
        verdict: assessment.verdict,
        counts: assessment.counts,
        number,
        is_doubtful,
    })
}

/// The known number is that with the preset's own faults. The reader gets the design with those of the open text. True: it has a doubt.
fn with_other_faults(
    known: DesignNumber,
    (text, scenario): (&str, &Rc<Scenario>),
    faults: &[Fault],
) -> Option<(DesignNumber, bool)> {
    let limits = CheckLimits {
        sweep_events_max: SWEEP_EVENTS_MAX,
        work_max: WORK_MAX,
        ..CheckLimits::events(EVENTS_AT_ONCE)
    };
    let check = DesignCheck::of(text, scenario, CheckOptions::with_foreign_faults(faults), limits).finish();
    let count = check.count()?;
    let number = DesignNumber {
        holding: count.holding.try_into().ok()?,
        points: count.points.try_into().ok()?,
        ..known
    };
    Some((number, !check.doubts().is_empty() || check.result().owes_nothing))
}

impl Alternative {
    fn view(&self, language: Language) -> AlternativeView {
        let title = in_language(&self.scenario.title, language);
        let word = match self.verdict {
            Verdict::Healthy => texts::point_holds(language).to_owned(),
            verdict => verdict.word(language).to_lowercase(),
        };
        let numbers = self.counts.iter().find_map(|count| match count {
            PromiseCount::Each { causes, effects, .. } => Some(format!("{causes} → {effects}")),
            _ => None,
        });
        AlternativeView {
            id: self.preset.id.into(),
            title: title.map_or_else(|| self.preset.id.to_owned(), |title| title.to_string()),
            verdict: if self.is_doubtful {
                self.verdict.min(Verdict::Unknown)
            } else {
                self.verdict
            },
            word: with_doubts(
                &format!("{} {word}", self.verdict.symbol()),
                self.is_doubtful.into(),
                language,
            ),
            numbers: numbers.unwrap_or_default(),
            fails_elsewhere: self.verdict.is_healthy()
                && self.number.is_some_and(|number| number.holding < number.points),
            number: self.number.map_or_else(String::new, |number| {
                texts::crash_points_hold(language, &number.holding, &number.points)
            }),
        }
    }
}
