//! Imports point down only: between the rooms, and inside `app` from the root to the features, `run_view`, `core`, `ui`. Yew and
//! the browser's interfaces are used only where they may.

mod circles;
mod source;

use source::{Source, Sources, is_within, written};

/// The rooms, from the bottom. Those of one level do not know each other.
const LEVELS: [&[&str]; 8] = [
    &["base"],
    &["model", "catalog"],
    &["language", "engine"],
    &["judge"],
    &["search"],
    &["change"],
    &["lessons", "library", "import", "export"],
    &["app", "cli"],
];

/// Files of `src` beside the rooms. They may import from any room.
const BESIDE: [&str; 2] = ["", "main"];

/// The modules of `app` below its features, from the bottom.
const APP_LEVELS: [&str; 3] = ["ui", "core", "run_view"];
/// The modules of `app` that put the features together. All others are features.
const APP_ROOT: [&str; 8] = ["", "actions", "commands", "component", "jobs", "sync", "update", "view"];

fn segment(module: &str, index: usize) -> &str {
    module.split("::").nth(index).unwrap_or_default()
}

fn level(module: &str) -> Option<usize> {
    LEVELS.iter().position(|rooms| rooms.contains(&segment(module, 0)))
}

/// Returns the level inside `app`, and the name of the part on that level.
fn app_part(module: &str) -> (usize, &str) {
    let name = segment(module, 1);
    match APP_LEVELS.iter().position(|lower| *lower == name) {
        Some(level) => (level, name),
        None if APP_ROOT.contains(&name) => (APP_LEVELS.len() + 1, "root"),
        None => (APP_LEVELS.len(), name),
    }
}

fn may_import(from: &str, to: &str) -> bool {
    match (segment(from, 0), segment(to, 0)) {
        ("app", "app") => app_part(from) == app_part(to) || app_part(to).0 < app_part(from).0,
        (own, other) if own == other => true,
        _ => level(to).is_some() && level(to) < level(from),
    }
}

fn may_use(module: &str, library: &str) -> bool {
    let is_component = is_within(module, "app") && module.split("::").any(|name| name == "component");
    match library {
        "yew" | "gloo" => is_within(module, "app::ui") || is_component,
        "web_sys" | "js_sys" => is_within(module, "app::ui::browser"),
        _ => true,
    }
}

fn violations(sources: &Sources) -> Vec<String> {
    let mut found = Vec::new();
    for (module, source) in sources {
        if BESIDE.contains(&segment(module, 0)) {
            continue;
        }
        if level(module).is_none() {
            found.push(format!("{module} is in no room"));
        }
        let is_wrong = |path: &&Vec<String>| match written(sources, module, path) {
            Some((owner, _)) => !may_import(module, &owner),
            None => !may_use(module, &path[0]),
        };
        let wrong = source.paths.iter().chain(&source.exported).filter(is_wrong);
        found.extend(wrong.map(|path| format!("{module} uses {}", path.join("::"))));
    }
    found
}

/// The table of a select may be `NO_TABLE`, which is no index.
#[test]
fn the_table_of_a_select_is_read_through_its_accessor() {
    let folder = &format!("{}/src", crate::ROOT);
    let mut open = Vec::from_iter(
        LEVELS[3..]
            .concat()
            .iter()
            .map(|room| std::path::Path::new(folder).join(room)),
    );
    while let Some(path) = open.pop() {
        match std::fs::read_dir(&path) {
            Ok(entries) => open.extend(entries.flatten().map(|entry| entry.path())),
            Err(_) => {
                let text = std::fs::read_to_string(&path)
                    .unwrap_or_default()
                    .replace("select.tables(", "");
                assert!(
                    !text.contains("select.table") && !text.contains("NO_TABLE"),
                    "{}",
                    path.display()
                );
            }
        }
    }
}

#[test]
fn imports_point_down_only() {
    let sources = source::of_crate();
    assert!(sources.len() > 100, "the sources are found");
    let found = violations(&sources);
    assert!(found.is_empty(), "wrong imports:\n{}", found.join("\n"));
}

/// Returns a small crate with these modules, each with its text.
fn sources_of(files: &[(&str, &str)]) -> Sources {
    let rooms = LEVELS.iter().flat_map(|rooms| rooms.iter().copied());
    let others = [
        "",
        "app::ui",
        "app::core",
        "app::run_view",
        "app::timeline",
        "app::comparison",
    ];
    let all = rooms
        .chain(others)
        .map(|module| (module, ""))
        .chain(files.iter().copied());
    all.map(|(module, text)| (module.to_owned(), Source::read(text)))
        .collect()
}

fn count_in(module: &str, text: &str) -> usize {
    violations(&sources_of(&[(module, text)])).len()
}

#[test]
fn a_room_knows_only_the_levels_below_it() {
    for (module, import, count) in [
        ("judge::verdict", "engine::World", 0),
        ("engine::kernel", "judge::Verdict", 1),
        ("engine::kernel", "language::parse", 1),
        ("language::parser", "engine::World", 1),
        ("judge::why", "search::DesignCheck", 1),
        ("search::doubt", "change::edits", 1),
        ("change::edits", "lessons::Lesson", 1),
        ("import::write", "export::link", 1),
        ("export::link", "import::Diagram", 1),
        ("cli::run", "app::Model", 1),
    ] {
        assert_eq!(count_in(module, &format!("use crate::{import};")), count, "{import}");
    }
    assert_eq!(count_in("engine::kernel", "pub use crate::judge::Verdict;"), 1);
    assert_eq!(count_in("helpers", ""), 1);
}

#[test]
fn an_import_of_another_feature_is_found_however_it_is_written() {
    for import in [
        "use crate::app::comparison::ComparisonState;",
        "use crate::app::{core::session::Session, comparison::ComparisonState};",
        "use crate::{app::{core, comparison as other}, export};",
        "use super::super::comparison::ComparisonState;",
        "fn f() { crate::app::comparison::view(); }",
        "use crate::app::Model;",
        "use super::super::Model;",
    ] {
        assert_eq!(count_in("app::timeline::update", import), 1, "{import}");
    }
}

#[test]
fn a_file_that_is_moved_to_a_lower_level_is_found() {
    let text = "use crate::app::{core::Session, run_view::ViewContext, ui::icon};";
    for (module, count) in [
        ("app::component::features", 0),
        ("app::timeline::view", 0),
        ("app::core::view", 1),
        ("app::ui::view", 2),
        ("engine::view", 3),
    ] {
        assert_eq!(count_in(module, text), count, "{module}");
    }
}

#[test]
fn a_library_of_the_page_is_found_outside_of_its_modules() {
    for (module, yew, web_sys) in [
        ("app::ui::browser::worker", 0, 0),
        ("app::ui::dialog", 0, 1),
        ("app::component", 0, 1),
        ("app::timeline::component::axis", 0, 1),
        ("app::timeline::update", 1, 1),
        ("judge::verdict", 1, 1),
    ] {
        let counts = ["use yew::x;", "use web_sys::x;"].map(|text| count_in(module, text));
        assert_eq!(counts, [yew, web_sys], "{module}");
    }
    assert_eq!(count_in("judge::verdict", "// yew::x\n/// web_sys::x"), 0);
}
