//! Blocks of a diagram (`alt`, `loop`, …), as each pass sees them.

use super::diagram::{Diagram, DiagramItemKind, FragmentKind};
use super::pass::{Act, OutlineStep, Pass};
use super::words::{Dictionary, Meaning, Meanings};
use std::collections::BTreeMap;

/// A block while its items are followed.
struct OpenFragment {
    /// Index of the item that opens it.
    item: usize,
    branch: usize,
}

/// A block as a whole.
struct Fragment {
    kind: FragmentKind,
    branches: Vec<FragmentBranch>,
    /// The branch that happens, if any.
    chosen: Option<usize>,
}

struct FragmentBranch {
    title: String,
    said: Meanings,
    /// Arrows in it.
    size: usize,
    /// One of its own arrows reports an error.
    fails: bool,
}

impl FragmentBranch {
    /// `success or known duplicate` is the usual branch.
    fn is_duplicate(&self) -> bool {
        self.said.has(Meaning::Seen) && !(self.said.has(Meaning::Accepted) && self.title.contains(" or "))
    }
}

/// The blocks that a pass is in.
#[derive(Default)]
struct PassPath {
    /// Blocks that were open when the pass began do not belong to it.
    since: usize,
    open: Vec<(usize, usize)>,
}

pub(super) struct Fragments {
    all: BTreeMap<usize, Fragment>,
    open: Vec<OpenFragment>,
    paths: BTreeMap<usize, PassPath>,
    /// The last item that opened a block.
    last: usize,
    /// Transactions that a block or an arrow began: pass, database, and number of open blocks.
    pub begun: Vec<(usize, usize, usize)>,
}

impl Fragments {
    pub fn new(dictionary: &Dictionary, diagram: &Diagram) -> Fragments {
        let mut all: BTreeMap<usize, Fragment> = BTreeMap::new();
        let mut open: Vec<usize> = Vec::new();
        let branch = |title: &str| FragmentBranch {
            title: title.replace(['\n', '\''], " "),
            said: dictionary.all(without_count(title)),
            size: 0,
            fails: false,
        };
        for (index, item) in diagram.items.iter().enumerate() {
            match &item.kind {
                DiagramItemKind::Open(kind, title) => {
                    let branches = vec![branch(title)];
                    open.push(index);
                    all.insert(
                        index,
                        Fragment {
                            kind: *kind,
                            branches,
                            chosen: None,
                        },
                    );
                }
                DiagramItemKind::Branch(title) => {
                    let fragment = open.last().and_then(|index| all.get_mut(index));
                    fragment
                        .into_iter()
                        .for_each(|fragment| fragment.branches.push(branch(title)));
                }
                DiagramItemKind::Close => _ = open.pop(),
                DiagramItemKind::Message(message) => {
                    if let Some(own) = open.last().and_then(|index| all.get_mut(index)?.branches.last_mut()) {
                        own.fails |= reports_error(dictionary, &message.text);
                    }
                    let branches = open.iter().rev().take(8).copied().collect::<Vec<_>>();
                    for index in branches {
                        let branch = all.get_mut(&index).and_then(|fragment| fragment.branches.last_mut());
                        branch
                            .into_iter()
                            .for_each(|branch| branch.size += usize::from(!message.dotted));
                    }
                }
                _ => {}
            }
        }
        all.values_mut().for_each(Fragment::choose);
        Fragments {
            all,
            open: Vec::new(),
            paths: BTreeMap::new(),
            last: 0,
            begun: Vec::new(),
        }
    }

    /// For a block whose branches exclude each other: the one that happens, if any.
    pub fn alternative(&self, item: usize) -> Option<Option<usize>> {
        let fragment = self.all.get(&item)?;
        let excludes = matches!(fragment.kind, FragmentKind::Alternative | FragmentKind::Break);
        excludes.then_some(fragment.chosen)
    }

    pub fn open(&mut self, item: usize) {
        self.last = item;
        self.open.push(OpenFragment { item, branch: 0 });
    }

    pub fn branch(&mut self) {
        if let Some(open) = self.open.last_mut() {
            open.branch += 1;
        }
    }

    /// Returns the number of blocks that were open, this one included.
    pub fn close(&mut self) -> usize {
        let depth = self.open.len();
        self.open.pop();
        depth
    }

    fn titles(&self) -> impl Iterator<Item = (usize, &Fragment, Meanings)> {
        let all = (1..).zip(&self.open);
        all.filter_map(|(depth, open)| {
            let fragment = self.all.get(&open.item)?;
            Some((depth, fragment, fragment.branches.get(open.branch)?.said))
        })
    }

    /// True if the innermost block is in a branch that never runs.
    pub fn is_left_out(&self) -> bool {
        self.open.last().is_some_and(|open| {
            let is_other = self
                .alternative(open.item)
                .is_some_and(|chosen| chosen != Some(open.branch));
            is_other && !self.all[&open.item].is_lookup()
        })
    }

    /// True in `loop every 10 s`.
    pub fn is_timer(&self) -> bool {
        self.titles()
            .any(|(_, fragment, said)| fragment.kind == FragmentKind::Loop && said.has(Meaning::Every))
    }

    pub fn is_in_loop(&self) -> bool {
        self.titles()
            .any(|(_, fragment, _)| fragment.kind == FragmentKind::Loop)
    }

    /// The depth of the block whose title says that it is one transaction.
    pub fn transaction(&self) -> Option<usize> {
        let is_one = |said: Meanings| said.has_any(&[Meaning::Together, Meaning::Transaction]);
        let found = self
            .titles()
            .find(|(_, fragment, said)| fragment.kind == FragmentKind::Group && is_one(*said));
        found.map(|(depth, ..)| depth)
    }

    /// A pass begins here.
    pub fn enter(&mut self, pass: usize) {
        let since = self.last;
        self.paths.entry(pass).or_insert(PassPath {
            since,
            open: Vec::new(),
        });
    }

    /// Writes the beginnings and ends of blocks between the last step of a pass and its next one.
    pub fn sync(&mut self, pass: usize, steps: &mut Pass, line: u32) {
        let Some(path) = self.paths.get_mut(&pass) else { return };
        let is_written = |open: &&OpenFragment| {
            let is_group = self
                .all
                .get(&open.item)
                .is_none_or(|fragment| fragment.kind == FragmentKind::Group);
            open.item > path.since && !is_group
        };
        let wanted: Vec<(usize, usize)> = self
            .open
            .iter()
            .filter(is_written)
            .map(|open| (open.item, open.branch))
            .collect();
        let same = path
            .open
            .iter()
            .zip(&wanted)
            .take_while(|(own, wanted)| own == wanted)
            .count();
        let mut add = |act| steps.steps.push(OutlineStep::unnamed(line, act));
        let is_other_branch = path
            .open
            .get(same)
            .zip(wanted.get(same))
            .is_some_and(|(own, wanted)| own.0 == wanted.0);
        let kept = same + usize::from(is_other_branch);
        for (item, _) in path.open.drain(kept.min(path.open.len())..).rev() {
            if self.all[&item].kind == FragmentKind::Break {
                add(Act::Done);
            }
            add(Act::End);
        }
        for (level, (item, branch)) in wanted.iter().enumerate().skip(same) {
            let fragment = &self.all[item];
            let title = &fragment.branches[*branch].title;
            add(match fragment.kind {
                FragmentKind::Loop => Act::Repeat,
                _ if level == same && is_other_branch => match fragment.is_lookup() {
                    true => Act::Else(String::new()),
                    false => Act::Else(title.clone()),
                },
                _ => fragment.begin(*branch),
            });
        }
        path.open = wanted;
    }

    /// Closes all blocks of a pass at its end.
    pub fn leave(&mut self, pass: usize, steps: &mut Pass) {
        self.open.clear();
        self.sync(pass, steps, 0);
    }
}

/// The number of `500 rows or 10 s` is no HTTP status.
fn without_count(title: &str) -> &str {
    let counts = |(number, rest): &(&str, &str)| {
        number.parse::<u32>().is_ok() && rest.split(' ').next().is_some_and(|noun| noun.ends_with('s'))
    };
    title.split_once(' ').filter(counts).map_or(title, |(_, rest)| rest)
}

/// `paid/failed` and `200 or error` leave the result open.
fn reports_error(dictionary: &Dictionary, text: &str) -> bool {
    let first = dictionary.words(text).into_iter().find(|word| word.is(Meaning::Fail));
    first.is_some_and(|word| {
        !["/", " or"]
            .iter()
            .any(|sign| text[..word.at].trim_end().ends_with(sign))
    })
}

impl Fragment {
    /// The largest branch happens, unless it is that of a failure or of a duplicate.
    fn choose(&mut self) {
        let is_usual =
            |(index, branch): &(usize, &FragmentBranch)| !branch.said.affirms(Meaning::Fail) && !self.is_known(*index);
        let usual = self.branches.iter().enumerate().filter(is_usual);
        let largest = usual.max_by_key(|(index, branch)| (!branch.fails, branch.size, std::cmp::Reverse(*index)));
        self.chosen = largest
            .map(|(index, _)| index)
            .filter(|_| self.kind != FragmentKind::Break);
    }

    /// The id of the message decides which branch happens.
    fn is_lookup(&self) -> bool {
        self.branches
            .iter()
            .any(|branch| branch.is_duplicate() || branch.said.has(Meaning::Unseen))
    }

    /// True for the branch of a known id: `already processed`, or the one beside `first time`.
    fn is_known(&self, branch: usize) -> bool {
        let is_new = |own: &FragmentBranch| {
            own.said.has(Meaning::Unseen) || own.said.has(Meaning::Seen) && own.said.has(Meaning::Not)
        };
        let own = &self.branches[branch];
        !is_new(own) && (own.is_duplicate() || self.branches.iter().any(is_new))
    }

    fn begin(&self, branch: usize) -> Act {
        let own = &self.branches[branch];
        if self.is_lookup() {
            return Act::IfKnown(self.is_known(branch));
        }
        let chosen = self.chosen.map_or("otherwise", |chosen| &*self.branches[chosen].title);
        Act::If {
            title: own.title.clone(),
            chosen: chosen.to_owned(),
        }
    }
}
