//! Collects the result of a search at any time. Runs nothing.

use super::{BoundSearch, BoundStage};
use crate::base::texts;
use crate::base::translated::Translated;
use crate::change::bound::result::Notes;
use crate::change::bound::samples::TrialKey;
use crate::change::bound::trial::Sample;
use crate::change::bound::{Border, Bound, BoundRow, BoundState, Outcome};
use crate::judge::describe;
use crate::language::outline::Outline;
use crate::model::program::{Fault, FaultKind};
use crate::search::{Timer, timers};

impl BoundSearch {
    /// Returns the result so far.
    pub fn bound(&self) -> Bound {
        let scale = self.values.scale;
        let is_cut = self.is_cut || self.samples.row(scale, true).any(|(_, sample)| sample.is_cut);
        let outline = Outline::new(&self.text);
        let mut services: Vec<String> = Vec::new();
        for timer in timers(&outline) {
            services.extend(Some(timer.service().to_owned()).filter(|service| !services.contains(service)));
        }
        Bound {
            number: self.number.clone(),
            scale,
            rows: vec![self.row(false), self.row(true)],
            state: match self.stage {
                BoundStage::Over if is_cut => BoundState::OutOfWork,
                BoundStage::Over => BoundState::Done,
                BoundStage::Values
                | BoundStage::Reasons
                | BoundStage::Trials
                | BoundStage::Repairs
                | BoundStage::Help => BoundState::Running,
            },
            own: self
                .samples
                .get(TrialKey::thorough(self.number.value, true))
                .map_or(Outcome::Unknown, Sample::outcome),
            remainder: self.remainder.clone(),
            help: self.help.clone(),
            tried: self.samples.row(scale, true).count(),
            faults: self.faults(true).map(Fault::to_string).collect(),
            timers: services,
            notes: self.notes(),
        }
    }

    /// The faults of the text that struck in some run, or those that struck in none.
    fn faults(&self, have_struck: bool) -> impl Iterator<Item = &Fault> {
        let all = self.scenario.faults.iter().enumerate();
        all.filter(move |(index, _)| self.struck.contains(index) == have_struck)
            .map(|(_, line)| &line.fault)
    }

    fn row(&self, with_crash: bool) -> BoundRow {
        let count_of = |kind| self.faults(true).filter(|fault| fault.kind() == kind).count();
        let mut ranges = self.samples.ranges(self.values.scale, with_crash);
        // Elsewhere crash points are counted without pauses. This count includes them, so it is not shown.
        if count_of(FaultKind::Pause) > 0 {
            ranges.iter_mut().for_each(|range| range.count = None);
        }
        let borders = self.borders().filter(|(row, _)| *row == with_crash).filter_map(|key| {
            let [below, above] = self.witnesses.get(&key)?.clone()?;
            let reason = self.reasons.get(&key).cloned().unwrap_or_default();
            Some(Border { below, above, reason })
        });
        BoundRow {
            crashes: u8::from(with_crash),
            ranges,
            borders: borders.collect(),
            has_several_crashes: with_crash && count_of(FaultKind::Crash) > 1,
        }
    }

    fn notes(&self) -> Notes {
        let listed = |faults: Vec<&Fault>| {
            Translated::new(|language| {
                let clauses = faults
                    .iter()
                    .map(|fault| describe::fault(fault, &self.scenario.program, language));
                clauses.collect::<Vec<_>>().join("; ")
            })
        };
        let (crashes, faults): (Vec<&Fault>, Vec<&Fault>) =
            self.faults(true).partition(|fault| fault.kind() == FaultKind::Crash);
        // Crashes are not tried where every value fails without one.
        let is_missed = |fault: &&Fault| self.stage == BoundStage::Over && fault.kind() != FaultKind::Crash;
        let mut samples = self.samples.row(self.values.scale, true).map(|(_, sample)| sample);
        let doubt = samples.find(|sample| sample.outcome() == Outcome::Unknown && !sample.is_cut);
        Notes {
            outlasted: self.outlasted.clone(),
            failed_trial: Translated::new(|language| match &self.failed_trial {
                Some((value, trial)) => texts::bound_fails_trial(
                    language,
                    &trial.sentence(language),
                    &self.number.shown(*value, language),
                ),
                None => String::new(),
            }),
            faults: listed(faults),
            crashes: listed(crashes),
            missed: listed(self.faults(false).filter(is_missed).collect()),
            remark: Translated::new(|language| {
                self.repairs
                    .as_ref()
                    .and_then(|search| search.remark(language))
                    .unwrap_or_default()
            }),
            doubt: doubt.map(|sample| sample.verdict),
            unshifted: Timer::unshifted(&Outline::new(&self.text)).join(", "),
            lacks_phases: self
                .samples
                .row(self.values.scale, true)
                .any(|(_, sample)| sample.lacks_phases),
        }
    }
}
