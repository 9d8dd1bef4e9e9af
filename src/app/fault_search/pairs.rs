//! Verdicts on every pair of faults, as far as they are known.

use crate::judge::verdict::Verdict;

/// A triangle: for each pair of faults, and on its edge for each fault alone.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PairMap {
    size: usize,
    cells: Vec<Option<Verdict>>,
}

impl PairMap {
    pub fn size(&self) -> usize {
        self.size
    }

    pub fn grow(&mut self, size: usize) {
        if size > self.size {
            self.size = size;
            self.cells.resize(size * (size + 1) / 2, None);
        }
    }

    /// None: not tried, or impossible: after one of them the other cannot strike.
    pub fn get(&self, one: usize, other: usize) -> Option<Verdict> {
        self.cells.get(index(one, other)).copied().flatten()
    }

    /// Larger sets are ignored.
    pub fn set(&mut self, set: &[usize], verdict: Verdict) {
        let (one, other) = match set {
            [one] => (*one, *one),
            [one, other] => (*one, *other),
            _ => return,
        };
        if let Some(cell) = self.cells.get_mut(index(one, other)) {
            *cell = Some(verdict);
        }
    }
}

/// Row by row: the later fault is the row.
fn index(one: usize, other: usize) -> usize {
    let (column, row) = (one.min(other), one.max(other));
    row * (row + 1) / 2 + column
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::program::FindingKind;

    #[test]
    fn a_pair_keeps_its_cell_in_either_order_and_when_faults_are_added() {
        let mut pairs = PairMap::default();
        pairs.grow(2);
        pairs.set(&[1, 0], Verdict::Broken(FindingKind::Lost));
        pairs.set(&[1], Verdict::Healthy);
        pairs.grow(4);
        assert_eq!(pairs.get(0, 1), Some(Verdict::Broken(FindingKind::Lost)));
        assert_eq!((pairs.get(1, 1), pairs.get(0, 0)), (Some(Verdict::Healthy), None));
        pairs.set(&[0, 1, 2], Verdict::Unknown);
        pairs.set(&[9, 9], Verdict::Unknown);
        assert!((0..4).all(|other| pairs.get(3, other).is_none()));
    }
}
