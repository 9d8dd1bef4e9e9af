//! No import circles between files. A file may take names from its ancestors; all other imports must have an order.

use super::source::{self, Sources, defined, is_within};
use super::sources_of;
use std::collections::{BTreeMap, BTreeSet};

/// For each module the modules that it imports from, with one of the names.
type Imports = BTreeMap<String, BTreeMap<String, String>>;

fn imports(sources: &Sources) -> Imports {
    let mut found = Imports::new();
    for (module, source) in sources {
        let owners = source.paths.iter().filter_map(|path| defined(sources, module, path));
        let others = owners.filter(|(owner, _)| !is_within(module, owner));
        found.insert(module.clone(), others.collect());
    }
    found
}

/// Visits all that `path` leads to, and adds a circle for each import that leads back into the path.
fn visit<'a>(imports: &'a Imports, path: &mut Vec<&'a str>, seen: &mut BTreeSet<&'a str>, circles: &mut Vec<String>) {
    let last = path[path.len() - 1];
    if !seen.insert(last) {
        return;
    }
    for next in imports.get(last).into_iter().flat_map(BTreeMap::keys) {
        let start = path.iter().position(|module| module == next);
        path.push(next);
        match start {
            Some(start) => {
                let step = |pair: &[&str]| format!(" → {} ({})", pair[1], imports[pair[0]][pair[1]]);
                circles.push(next.clone() + &path[start..].windows(2).map(step).collect::<String>());
            }
            None => visit(imports, path, seen, circles),
        }
        path.pop();
    }
}

fn circles(sources: &Sources) -> Vec<String> {
    let imports = imports(sources);
    let (mut seen, mut found) = (BTreeSet::new(), Vec::new());
    for module in imports.keys() {
        visit(&imports, &mut vec![module.as_str()], &mut seen, &mut found);
    }
    found
}

#[test]
fn no_files_import_each_other() {
    let found = circles(&source::of_crate());
    assert!(
        found.is_empty(),
        "move the shared name into the parent, or into a file of its own:\n{}",
        found.join("\n")
    );
}

#[test]
fn a_circle_is_found_however_it_is_written() {
    for (parent, import) in [
        ("", "use super::b::B;"),
        ("", "use crate::base::{b::{self}}; fn f() { b::g() }"),
        ("", "fn f() { super::b::g() }"),
        ("pub use b::B;", "use super::B;"),
        ("use b::C as B;", "use crate::base::B;"),
        ("pub use b::b;", "use super::b;"),
    ] {
        let files = [("base", parent), ("base::a", import), ("base::b", "use super::a::A;")];
        assert_eq!(circles(&sources_of(&files)).len(), 1, "{import}");
    }
}

#[test]
fn a_circle_of_three_names_each_step() {
    let files = [
        ("base::a", "use super::b::B;"),
        ("base::b", "use c::C;"),
        ("base::b::c", "use crate::base::a::A;"),
    ];
    assert_eq!(
        circles(&sources_of(&files)),
        ["base::a → base::b (B) → base::b::c (C) → base::a (A)"]
    );
}

#[test]
fn a_parent_and_its_children_may_know_each_other() {
    let files = [
        ("base", "use a::A; use b::B; struct Shared;"),
        ("base::a", "use super::{Shared, b::B};"),
        (
            "base::b",
            "use super::Shared;\n#[cfg(test)]\nmod tests { use crate::base::a::A; }",
        ),
    ];
    assert_eq!(circles(&sources_of(&files)), [""; 0]);
}
