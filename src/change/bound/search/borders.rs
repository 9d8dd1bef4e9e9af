//! Makes the runs on both sides of a border.

use super::{BorderKey, BoundSearch};
use crate::change::bound::Witness;
use crate::change::bound::samples::TrialKey;
use crate::change::bound::trial::{RunConditions, Sample, TrialCrashes};
use crate::model::program::FindingKind;
use crate::search::Timing;

impl BoundSearch {
    pub(super) fn witness(&self, value: i64, case: &RunConditions) -> Option<Witness> {
        let text = self.number.with_value(&self.text, value);
        Witness::new(&text, value, case, &self.horizon(value))
    }

    pub(super) fn show_border(&mut self, key: BorderKey) {
        let (with_crash, (below, above)) = key;
        let sides = [(below, above), (above, below)].map(|(value, neighbour)| self.side(value, neighbour, with_crash));
        let [below, above] = sides;
        self.witnesses.insert(key, below.zip(above).map(<[Witness; 2]>::from));
    }

    /// Returns the run of one side of a border. A value that holds uses its neighbour's conditions, so only the number differs.
    fn side(&mut self, value: i64, neighbour: i64, with_crash: bool) -> Option<Witness> {
        let sample = self.samples.at(value, with_crash).ok()?.clone();
        if !sample.verdict.is_healthy() {
            return self.witness(value, &sample.case);
        }
        let mut case = self.samples.at(neighbour, with_crash).ok()?.case.clone();
        let witness = self.witness(value, &case)?;
        if witness.verdict.is_healthy() {
            return Some(witness);
        }
        // Not every phase of a slow timer is tried, so the neighbour's phase can reveal a new failure for this value.
        if witness
            .verdict
            .kind()
            .is_some_and(|kind| kind != FindingKind::Growth || !case.timing.is_longer)
        {
            let question = TrialKey::thorough(Some(value), case.crashes != TrialCrashes::None);
            self.record(question, Sample::new(witness.verdict, case));
            return Some(witness);
        }
        case.timing = if case.timing.is_longer {
            Timing::default()
        } else {
            Timing::LONGER
        };
        self.witness(value, &case)
    }
}
