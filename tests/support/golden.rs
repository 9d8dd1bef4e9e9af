//! Recorded outputs.

/// Compares with `tests/golden/NAME`, or writes the file if `UPDATE_GOLDEN` is set.
pub fn golden(name: &str, text: &str) {
    let path = std::path::Path::new(crate::ROOT).join("tests/golden").join(name);
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::create_dir_all(path.parent().expect("a folder")).expect("the folder can be made");
        std::fs::write(&path, text).expect("the golden file can be written");
        return;
    }
    let known = std::fs::read_to_string(&path).unwrap_or_default();
    if known != text {
        let at = known.lines().zip(text.lines()).position(|(a, b)| a != b);
        let line = at.unwrap_or_else(|| known.lines().count().min(text.lines().count()));
        panic!(
            "{name} differs from line {}:\n  golden: {}\n  now:    {}\nUPDATE_GOLDEN=1 writes it anew",
            line + 1,
            known.lines().nth(line).unwrap_or("(end)"),
            text.lines().nth(line).unwrap_or("(end)")
        );
    }
}
