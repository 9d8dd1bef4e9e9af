//! Gives each box its column: one behind its last feeder, so that the work flows from left to right. Boxes are indices here.

pub(super) struct Columns {
    /// The wired boxes, in the order in which a walk along the wires reaches them.
    pub reached: Vec<usize>,
    /// The column of each box. A box that is not wired stands in the last one.
    pub of_box: Vec<usize>,
}

impl Columns {
    /// `next` has for each box those that it feeds. The walk begins at `starts`, and leaves out a wire that closes a circle.
    pub fn of(next: &[Vec<usize>], wired: &[usize], starts: &[usize]) -> Columns {
        let is_fed = |index: &usize| next.iter().any(|fed| fed.contains(index));
        let mut roots = starts.to_vec();
        roots.extend(wired.iter().filter(|index| !is_fed(index)));
        roots.extend(wired);
        let (reached, finished) = walk(next, &roots);

        let mut of_box = vec![0_usize; next.len()];
        for (position, feeder) in finished.iter().enumerate().rev() {
            for fed in next[*feeder].iter().filter(|fed| finished[..position].contains(fed)) {
                of_box[*fed] = of_box[*fed].max(of_box[*feeder] + 1);
            }
        }

        // A box that only feeds others stands right before them, not at the far left.
        for feeder in &finished {
            let first = next[*feeder].iter().map(|fed| of_box[*fed]).min();
            if let (0, Some(first)) = (of_box[*feeder], first) {
                of_box[*feeder] = first.saturating_sub(1);
            }
        }

        let last = of_box.iter().copied().max().unwrap_or_default();
        for unwired in (0..next.len()).filter(|index| !reached.contains(index)) {
            of_box[unwired] = last;
        }
        Columns { reached, of_box }
    }
}

/// Returns the boxes in the order in which a depth-first walk enters them, and in which it leaves them.
fn walk(next: &[Vec<usize>], roots: &[usize]) -> (Vec<usize>, Vec<usize>) {
    let (mut reached, mut finished) = (Vec::new(), Vec::new());
    for root in roots {
        if reached.contains(root) {
            continue;
        }
        // Without recursion: a text can have a long chain of services.
        let mut path = vec![*root];
        reached.push(*root);
        while let Some(index) = path.last() {
            match next[*index].iter().find(|fed| !reached.contains(*fed)) {
                Some(fed) => {
                    reached.push(*fed);
                    path.push(*fed);
                }
                None => finished.extend(path.pop()),
            }
        }
    }
    (reached, finished)
}
