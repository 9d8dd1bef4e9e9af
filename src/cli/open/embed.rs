//! Part of the build script: puts the files of the page into the program.
//!
//! The package has them in `page/built`. Elsewhere the feature `page` builds them; without it the program has no page.

use std::fs::{self, OpenOptions};
use std::io::{self, BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fmt};

const PACKAGED: &str = "page/built";
const SOURCES: [&str; 6] = ["index.html", "locales", "page", "src", "styles", "tools"];
const TARGET: &str = "wasm32-unknown-unknown";

const NEEDS: &str =
    "The feature `page` needs the Rust target wasm32-unknown-unknown, bash, and the network for crates and tools.";
const DURATION: &str = "It takes about 7 minutes on two cores, and 4 more if Trunk must be compiled.";

/// Returns the table of the page's files as source code: name and content.
pub fn table(out: &Path) -> Result<String, Vec<String>> {
    let folder = if Path::new(PACKAGED).is_dir() {
        println!("cargo::rerun-if-changed={PACKAGED}");
        fs::canonicalize(PACKAGED).map_err(|error| vec![format!("{PACKAGED}: {error}")])?
    } else if is_wanted() {
        SOURCES
            .iter()
            .for_each(|path| println!("cargo::rerun-if-changed={path}"));
        build(&out.join("page")).map_err(|problem| vec![problem, NEEDS.into(), DURATION.into()])?
    } else {
        return Ok("&[]\n".to_owned());
    };
    rows(&folder).map_err(|error| vec![format!("{}: {error}", folder.display())])
}

/// Tests and lints are debug builds with the feature `test-rooms`. They need no page in the program.
fn is_wanted() -> bool {
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|found| found == value);
    let is_for_tests = is("CARGO_FEATURE_TEST_ROOMS", "1") && is("PROFILE", "debug");
    is("CARGO_FEATURE_PAGE", "1") && !is_for_tests && !is("TARGET", TARGET)
}

fn rows(folder: &Path) -> io::Result<String> {
    let mut paths = fs::read_dir(folder)?
        .map(|entry| Ok(entry?.path()))
        .collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    let files = paths.iter().filter(|path| path.is_file());
    let rows = files.map(|path| {
        format!(
            "    ({:?}, include_bytes!({path:?})),\n",
            path.file_name().unwrap_or_default()
        )
    });
    Ok(format!("&[\n{}]\n", rows.collect::<String>()))
}

/// Builds the page below `work`, and returns the folder with its files.
fn build(work: &Path) -> Result<PathBuf, String> {
    if !has_target() {
        return Err(format!(
            "Rust has no target {TARGET}. Run `rustup target add {TARGET}`, and install again."
        ));
    }
    [NEEDS, DURATION].iter().for_each(tell);
    let mut script = Command::new("bash");
    script.arg("tools/page-for-program").arg(work);
    // These describe the native build.
    let is_native = |name: &str| {
        let prefixes = [
            "CARGO_FEATURE_",
            "CARGO_CFG_",
            "CARGO_BUILD_TARGET",
            "CARGO_ENCODED_",
            "RUSTFLAGS",
        ];
        prefixes.iter().any(|prefix| name.starts_with(prefix)) || name == "RUSTC_WORKSPACE_WRAPPER"
    };
    for (name, _) in env::vars_os().filter(|(name, _)| name.to_str().is_some_and(is_native)) {
        script.env_remove(name);
    }
    run(script).map(|()| work.join("dist"))
}

fn has_target() -> bool {
    let mut rustc = Command::new(env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
    let printed = rustc.args(["--print", "target-libdir", "--target", TARGET]).output();
    printed.is_ok_and(|printed| Path::new(String::from_utf8_lossy(&printed.stdout).trim()).is_dir())
}

/// Passes the script's steps on to the user. If it fails, its last line is the reason.
fn run(mut script: Command) -> Result<(), String> {
    let started = script.stdin(Stdio::null()).stderr(Stdio::piped()).spawn();
    let mut child = started.map_err(|error| format!("bash could not be started: {error}."))?;
    let messages = BufReader::new(child.stderr.take().expect("it is piped"));

    let mut last_line = String::new();
    for line in messages.split(b'\n').map_while(Result::ok) {
        last_line = String::from_utf8_lossy(&line).into_owned();
        // After a failure, cargo ends its output with these lines.
        eprintln!("{last_line}");
        if let Some(step) = last_line.strip_prefix("setup: ") {
            tell(step);
        }
    }

    if child.wait().is_ok_and(|status| status.success()) {
        return Ok(());
    }
    Err(format!("The page could not be built: {last_line}"))
}

/// Cargo shows the output of a build script only after its end, so this writes to the terminal if there is one.
fn tell(text: impl fmt::Display) {
    let name = if cfg!(windows) { "CONOUT$" } else { "/dev/tty" };
    let terminal = OpenOptions::new().write(true).open(name);
    // The escape sequence erases cargo's progress bar.
    let written = terminal.and_then(|mut terminal| writeln!(terminal, "\r\x1b[K{:>12} {text}", "Page"));
    if written.is_err() {
        println!("cargo::warning={text}");
    }
}
