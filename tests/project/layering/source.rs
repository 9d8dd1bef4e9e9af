//! Reads the paths that a source file uses, and finds the files that define their names.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// The source files by their module: `app/core/session.rs` is `app::core::session`, and `lib.rs` is the empty name.
pub type Sources = BTreeMap<String, Source>;

type Segments = Vec<String>;

#[derive(Default)]
pub struct Source {
    /// The names that `use` brings in.
    bindings: BTreeMap<String, Segments>,
    /// The paths as they are written, groups expanded. A name that is only re-exported is not among them.
    pub paths: BTreeSet<Segments>,
    /// The paths of `pub use`.
    pub exported: Vec<Segments>,
}

/// Returns the files of `src` without their tests, which may use any room.
pub fn of_crate() -> Sources {
    let mut found = Sources::new();
    add_folder(&Path::new(crate::ROOT).join("src"), "", &mut found);
    let root = found.remove("lib").expect("src/lib.rs");
    found.insert(String::new(), root);
    found
}

fn add_folder(folder: &Path, module: &str, found: &mut Sources) {
    for entry in std::fs::read_dir(folder).expect("src can be read") {
        let path = entry.expect("an entry").path();
        let name = path.file_stem().expect("a name").to_string_lossy();
        if name == "tests" {
            continue;
        }
        if path.is_dir() {
            add_folder(&path, &child(module, &name), found);
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            let text = std::fs::read_to_string(&path).expect("a source file is text");
            found.insert(child(module, &name), Source::read(&text));
        }
    }
}

fn child(module: &str, name: &str) -> String {
    match module {
        "" => name.to_owned(),
        _ => format!("{module}::{name}"),
    }
}

/// True for the module itself and for its descendants.
pub fn is_within(module: &str, ancestor: &str) -> bool {
    let rest = module.strip_prefix(ancestor);
    ancestor.is_empty() || rest.is_some_and(|rest| rest.is_empty() || rest.starts_with("::"))
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Returns words, `::` and other signs, without comment lines and without the tests at the end.
fn tokens(text: &str) -> Vec<&str> {
    let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let mut found = Vec::new();
    for mut rest in code.lines().map(str::trim).filter(|line| !line.starts_with("//")) {
        while let Some(first) = rest.chars().next() {
            let length = match first {
                ':' if rest.starts_with("::") => 2,
                _ if is_in_word(first) => rest.find(|letter| !is_in_word(letter)).unwrap_or(rest.len()),
                _ => first.len_utf8(),
            };
            found.push(&rest[..length]);
            rest = rest[length..].trim_start();
        }
    }
    found
}

/// Reads a path or a group of them, each with the name that it binds, and returns the rest.
fn read_paths<'a>(tokens: &'a [&'a str], prefix: &[String], found: &mut Vec<(String, Segments)>) -> &'a [&'a str] {
    let with = |name: &str| match name {
        "self" if !prefix.is_empty() => prefix.to_vec(),
        _ => [prefix, &[name.to_owned()]].concat(),
    };
    let (name, path, rest) = match tokens {
        ["{", rest @ ..] => return read_group(rest, prefix, found),
        [name, "::", rest @ ..] => return read_paths(rest, &with(name), found),
        [name, "as", alias, rest @ ..] => (Some(alias.to_string()), with(name), rest),
        [name, rest @ ..] => (with(name).pop(), with(name), rest),
        [] => return tokens,
    };
    found.push((name.unwrap_or_default(), path));
    rest
}

fn read_group<'a>(mut tokens: &'a [&'a str], prefix: &[String], found: &mut Vec<(String, Segments)>) -> &'a [&'a str] {
    loop {
        tokens = match tokens {
            [] => return tokens,
            ["}", rest @ ..] => return rest,
            [",", rest @ ..] => rest,
            _ => read_paths(tokens, prefix, found),
        };
    }
}

impl Source {
    pub fn read(text: &str) -> Source {
        let (tokens, mut source) = (tokens(text), Source::default());
        let (mut rest, mut previous) = (tokens.as_slice(), "");
        let (mut words, mut exported) = (BTreeSet::new(), Vec::new());
        while let Some((&first, behind)) = rest.split_first() {
            let mut found = Vec::new();
            rest = match (first, behind) {
                ("mod", [_, ";", behind @ ..]) => behind,
                ("use", [_, "::", ..]) => {
                    let behind = read_paths(behind, &[], &mut found);
                    source.bindings.extend(found.iter().cloned());
                    if matches!(previous, "pub" | ")") {
                        exported.append(&mut found);
                    }
                    behind
                }
                (_, ["::", ..]) if first.starts_with(char::is_lowercase) => read_paths(rest, &[], &mut found),
                _ => {
                    words.insert(first);
                    behind
                }
            };
            source.paths.extend(found.into_iter().map(|(_, path)| path));
            previous = first;
        }
        source.exported = exported.iter().map(|(_, path)| path.clone()).collect();
        let used = exported
            .into_iter()
            .filter(|(name, _)| name != "*" && words.contains(name.as_str()));
        source.paths.extend(used.map(|(_, path)| path));
        source
    }
}

/// Returns the module that a path of `module` names last, and the rest of the path. `None` for another crate, a local name or a type.
pub fn written<'p>(sources: &Sources, module: &str, path: &'p [String]) -> Option<(String, &'p [String])> {
    let mut module = module.to_owned();
    for (index, name) in path.iter().enumerate() {
        let is_bound = || {
            sources
                .get(&module)
                .is_some_and(|source| source.bindings.contains_key(name))
        };
        module = match name.as_str() {
            "crate" => String::new(),
            "super" => module.rsplit_once("::").map_or("", |(parent, _)| parent).to_owned(),
            "self" => module,
            // A function can have the name of its module.
            _ if index + 1 == path.len() && is_bound() => return Some((module, &path[index..])),
            _ if sources.contains_key(&child(&module, name)) => child(&module, name),
            _ if index > 0 || is_bound() => return Some((module, &path[index..])),
            _ => return None,
        };
    }
    Some((module, &[]))
}

/// Returns the module that defines the item of a path, and its name there. Follows `use`, so also re-exports.
pub fn defined(sources: &Sources, module: &str, path: &[String]) -> Option<(String, String)> {
    let (mut module, mut path) = (module.to_owned(), path.to_vec());
    // `use yew::html;` beside `use html::…` would never end.
    for _ in 0..10 {
        let (owner, rest) = written(sources, &module, &path)?;
        let (name, members) = rest.split_first()?;
        let Some(target) = sources.get(&owner)?.bindings.get(name) else {
            return Some((owner, name.clone()));
        };
        (module, path) = (owner, [target.as_slice(), members].concat());
    }
    None
}
