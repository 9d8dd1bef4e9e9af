//! Tracks open calls across the branches of a block that exclude each other.

use super::diagram::DiagramItemKind;
use super::fragments::Fragments;

/// The state at the beginning of each block. Each of its branches begins with that, and the one that happens decides what is open
/// behind it.
pub(super) struct BranchStates<S>(Vec<BranchState<S>>);

struct BranchState<S> {
    item: usize,
    branch: usize,
    start: S,
    end: Option<S>,
}

impl<S> Default for BranchStates<S> {
    fn default() -> BranchStates<S> {
        BranchStates(Vec::new())
    }
}

impl<S: Clone> BranchStates<S> {
    /// Changes the state where a block or a branch begins or ends.
    pub fn track(&mut self, fragments: &Fragments, item: usize, kind: &DiagramItemKind, state: &mut S) {
        match kind {
            DiagramItemKind::Open(..) => self.0.push(BranchState {
                item,
                branch: 0,
                start: state.clone(),
                end: None,
            }),
            DiagramItemKind::Branch(_) | DiagramItemKind::Close => {
                let Some(mut block) = self.0.pop() else { return };
                let Some(chosen) = fragments.alternative(block.item) else {
                    self.0.extend((*kind != DiagramItemKind::Close).then_some(block));
                    return;
                };
                let now = std::mem::replace(state, block.start.clone());
                if chosen == Some(block.branch) {
                    block.end = Some(now);
                }
                if *kind == DiagramItemKind::Close {
                    *state = block.end.unwrap_or(block.start);
                } else {
                    block.branch += 1;
                    self.0.push(block);
                }
            }
            _ => {}
        }
    }
}
