//! A persistent ordered map: a B-tree whose nodes are shared between clones.
//!
//! Cloning costs one reference count at any size; a change copies only the shared nodes on its path. Entries are stored in
//! leaves, so an entry costs little more than its own size (in a red-black tree, about 100 bytes more), and a small map is one array.

use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;
use std::slice;

/// Most entries of a leaf, and most children of a branch.
const WIDTH: usize = 32;

#[derive(Clone)]
pub(crate) struct Tree<K, V> {
    root: Rc<TreeNode<K, V>>,
    len: usize,
}

#[derive(Clone)]
enum TreeNode<K, V> {
    Leaf(Vec<(K, V)>),
    /// Never empty.
    Branch(Vec<Child<K, V>>),
}

/// A node with a lower bound of its keys.
type Child<K, V> = (K, Rc<TreeNode<K, V>>);

impl<K: Ord + Clone, V: Clone> Tree<K, V> {
    pub fn new() -> Self {
        Tree {
            root: Rc::new(TreeNode::Leaf(Vec::new())),
            len: 0,
        }
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        let mut node = &*self.root;
        loop {
            match node {
                TreeNode::Leaf(entries) => {
                    let position = entries.binary_search_by(|(k, _)| k.cmp(key)).ok()?;
                    return entries.get(position).map(|(_, value)| value);
                }
                TreeNode::Branch(children) => node = &children.get(child_of(children, key))?.1,
            }
        }
    }

    /// Copies the shared nodes on the path to the key, also if that is missing.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let mut node = Rc::make_mut(&mut self.root);
        loop {
            match node {
                TreeNode::Leaf(entries) => {
                    let position = entries.binary_search_by(|(k, _)| k.cmp(key)).ok()?;
                    return Some(&mut entries[position].1);
                }
                TreeNode::Branch(children) => {
                    let position = child_of(children, key);
                    node = Rc::make_mut(&mut children[position].1);
                }
            }
        }
    }

    /// The value of a key; inserts it first if the key is missing.
    pub fn get_or_insert_with(&mut self, key: K, make: impl FnOnce() -> V) -> &mut V {
        if self.get(&key).is_none() {
            self.insert(key.clone(), make());
        }
        self.get_mut(&key).expect("the key has just been inserted")
    }

    pub fn first(&self) -> Option<&(K, V)> {
        let mut node = &*self.root;
        loop {
            match node {
                TreeNode::Leaf(entries) => return entries.first(),
                TreeNode::Branch(children) => node = &children.first()?.1,
            }
        }
    }

    /// Sets the value of a key and returns the one it had.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let (old, split) = Rc::make_mut(&mut self.root).insert(key, value);
        if let Some(right) = split {
            let left = std::mem::replace(&mut self.root, Rc::new(TreeNode::Leaf(Vec::new())));
            let keyed = [left, right]
                .into_iter()
                .filter_map(|node| Some((node.first_key()?.clone(), node)));
            self.root = Rc::new(TreeNode::Branch(keyed.collect()));
        }
        self.len += usize::from(old.is_none());
        old
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        // A look-up first: removing a missing key must not copy shared nodes.
        self.get(key)?;
        let old = Rc::make_mut(&mut self.root).remove(key);
        self.len -= 1;
        while let TreeNode::Branch(children) = &*self.root {
            match children.as_slice() {
                [] => self.root = Rc::new(TreeNode::Leaf(Vec::new())),
                [(_, only)] => self.root = Rc::clone(only),
                _ => break,
            }
        }
        old
    }

    /// Removes the entries whose value `keep` refuses.
    pub fn retain(&mut self, keep: impl Fn(&V) -> bool) {
        let removed = self
            .iter()
            .filter(|(_, value)| !keep(value))
            .map(|(key, _)| key.clone());
        for key in removed.collect::<Vec<K>>() {
            self.remove(&key);
        }
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// All entries by ascending key.
    pub fn iter(&self) -> Iter<'_, K, V> {
        Iter::new(&self.root, false)
    }

    /// All entries by descending key.
    pub fn iter_descending(&self) -> Iter<'_, K, V> {
        Iter::new(&self.root, true)
    }
}

/// The child that can contain the key.
fn child_of<K: Ord, N>(children: &[(K, N)], key: &K) -> usize {
    children.partition_point(|(lowest, _)| lowest <= key).saturating_sub(1)
}

impl<K: Ord + Clone, V: Clone> TreeNode<K, V> {
    fn first_key(&self) -> Option<&K> {
        match self {
            TreeNode::Leaf(entries) => entries.first().map(|(key, _)| key),
            TreeNode::Branch(children) => children.first().map(|(key, _)| key),
        }
    }

    /// Returns the old value, and the right half if the node was split.
    #[allow(clippy::type_complexity)]
    fn insert(&mut self, key: K, value: V) -> (Option<V>, Option<Rc<Self>>) {
        match self {
            TreeNode::Leaf(entries) => match entries.binary_search_by(|(k, _)| k.cmp(&key)) {
                // `binary_search_by` returned a valid position.
                Ok(position) => (Some(std::mem::replace(&mut entries[position].1, value)), None),
                Err(position) => {
                    entries.insert(position, (key, value));
                    (
                        None,
                        split(entries, position).map(|right| Rc::new(TreeNode::Leaf(right))),
                    )
                }
            },
            TreeNode::Branch(children) => {
                let position = child_of(children, &key);
                // A branch is never empty, so `child_of` returns a valid position.
                let (lowest, child) = &mut children[position];
                if key < *lowest {
                    *lowest = key.clone();
                }
                let (old, right) = Rc::make_mut(child).insert(key, value);
                let Some(right) = right else { return (old, None) };
                let Some(first) = right.first_key().cloned() else {
                    return (old, None);
                };
                children.insert(position + 1, (first, right));
                (
                    old,
                    split(children, position + 1).map(|right| Rc::new(TreeNode::Branch(right))),
                )
            }
        }
    }

    fn remove(&mut self, key: &K) -> Option<V> {
        match self {
            TreeNode::Leaf(entries) => {
                let position = entries.binary_search_by(|(k, _)| k.cmp(key)).ok()?;
                Some(entries.remove(position).1)
            }
            TreeNode::Branch(children) => {
                let position = child_of(children, key);
                let child = Rc::make_mut(&mut children.get_mut(position)?.1);
                let old = child.remove(key);
                if child.first_key().is_none() {
                    children.remove(position);
                }
                old
            }
        }
    }
}

/// Splits a list that is too long in half; after an append it splits off only the newest entry, so that ascending inserts leave
/// full nodes behind.
fn split<T>(items: &mut Vec<T>, newest: usize) -> Option<Vec<T>> {
    if items.len() <= WIDTH {
        return None;
    }
    let at = if newest + 1 == items.len() {
        newest
    } else {
        items.len() / 2
    };
    Some(items.split_off(at))
}

/// Allocates nothing in a tree of one leaf.
pub(crate) struct Iter<'a, K, V> {
    /// The rest of the current leaf.
    entries: slice::Iter<'a, (K, V)>,
    /// The remaining children of each branch above it, from the root down.
    path: Vec<slice::Iter<'a, Child<K, V>>>,
    reverse: bool,
}

impl<'a, K, V> Iter<'a, K, V> {
    fn new(root: &'a TreeNode<K, V>, reverse: bool) -> Self {
        let mut iter = Iter {
            entries: slice::Iter::default(),
            path: Vec::new(),
            reverse,
        };
        iter.enter(root);
        iter
    }

    fn enter(&mut self, node: &'a TreeNode<K, V>) {
        match node {
            TreeNode::Leaf(entries) => self.entries = entries.iter(),
            TreeNode::Branch(children) => self.path.push(children.iter()),
        }
    }
}

impl<'a, K, V> Iterator for Iter<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            if let Some((key, value)) = next_of(&mut self.entries, self.reverse) {
                return Some((key, value));
            }
            match next_of(self.path.last_mut()?, self.reverse) {
                Some((_, child)) => self.enter(child),
                None => _ = self.path.pop(),
            }
        }
    }
}

fn next_of<'a, T>(items: &mut slice::Iter<'a, T>, reverse: bool) -> Option<&'a T> {
    if reverse { items.next_back() } else { items.next() }
}

/// Compares the entries, not how they are split into nodes.
impl<K: Ord + Clone + PartialEq, V: Clone + PartialEq> PartialEq for Tree<K, V> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.root, &other.root) || self.iter().eq(other.iter())
    }
}

impl<K: Ord + Clone + Hash, V: Clone + Hash> Hash for Tree<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let count = self.iter().inspect(|entry| entry.hash(state)).count();
        state.write_usize(count);
    }
}

impl<K: Ord + Clone + fmt::Debug, V: Clone + fmt::Debug> fmt::Debug for Tree<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    proptest! {
        /// Compares with the standard map; a clone taken midway must not change.
        #[test]
        fn behaves_as_an_ordered_map(changes in prop::collection::vec((any::<bool>(), 0u16..300), 0..600), midway in 0usize..600) {
            let (mut tree, mut map) = (Tree::new(), BTreeMap::new());
            let mut clone = None;
            for (n, (insert, key)) in changes.iter().enumerate() {
                if n == midway {
                    clone = Some((tree.clone(), map.clone()));
                }
                if *insert {
                    prop_assert_eq!(tree.insert(*key, n), map.insert(*key, n));
                } else {
                    prop_assert_eq!(tree.remove(key), map.remove(key));
                }
                prop_assert_eq!(tree.get(key), map.get(key));
                prop_assert_eq!(tree.get_mut(key), map.get_mut(key));
                prop_assert_eq!(tree.len(), map.len());
                prop_assert_eq!(tree.first().map(|(key, value)| (key, value)), map.first_key_value());
            }
            prop_assert!(tree.iter().eq(map.iter()));
            prop_assert!(tree.iter_descending().eq(map.iter().rev()));
            if let Some((tree, map)) = clone {
                prop_assert!(tree.iter().eq(map.iter()));
            }
        }
    }

    #[test]
    fn ascending_inserts_fill_the_leaves() {
        let mut tree = Tree::new();
        for n in 0..10_000_u32 {
            tree.insert(n, ());
        }
        let TreeNode::Branch(children) = &*tree.root else {
            panic!("10,000 entries in one leaf")
        };
        // 10,000 entries / 32 / 32 = 10 full branches; half-full nodes would need more than 40.
        assert!(children.len() <= 11, "{} children", children.len());
    }

    #[test]
    fn removing_from_the_front_leaves_no_empty_nodes() {
        let mut tree = Tree::new();
        for n in 0..5_000_u32 {
            tree.insert(n, n);
        }
        for n in 0..4_999_u32 {
            assert_eq!(tree.remove(&n), Some(n));
        }
        assert!(matches!(&*tree.root, TreeNode::Leaf(entries) if entries.len() == 1));
    }
}
