//! The list of stylesheets, from which `tools/styles` makes the one that the page loads.

use std::path::{Path, PathBuf};

fn sheets_in(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).expect("a folder");
    let paths = entries.map(|entry| entry.expect("an entry").path());
    paths
        .flat_map(|path| if path.is_dir() { sheets_in(&path) } else { vec![path] })
        .filter(|path| path.extension().is_some_and(|ending| ending == "css"))
        .collect()
}

#[test]
fn every_stylesheet_is_listed_once() {
    let root = Path::new(crate::ROOT).canonicalize().expect("the repository");
    let (styles, app) = (root.join("styles"), root.join("src").join("app"));
    let index = styles.join("index.css");
    let text = std::fs::read_to_string(&index).expect("the list");
    let names = text
        .lines()
        .filter_map(|line| line.strip_prefix("@import \"")?.strip_suffix("\";"));
    let listed: Vec<PathBuf> = names
        .map(|name| styles.join(name).canonicalize().expect(name))
        .collect();

    let mut sheets = [sheets_in(&styles), sheets_in(&app)].concat();
    sheets.retain(|sheet| *sheet != index);
    for sheet in &sheets {
        let count = listed.iter().filter(|path| *path == sheet).count();
        assert_eq!(count, 1, "styles/index.css must list {} once", sheet.display());
    }
    assert_eq!(
        listed.len(),
        sheets.len(),
        "styles/index.css lists a sheet from another folder"
    );
}
