//! The files of the page, adapted for the local server.

use crate::cli::CliError;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

/// Name and content; empty in a program without the page (`embed.rs`).
static EMBEDDED: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

const NO_PAGE: &str = "this program was built without the page. To get one with it, do one of these:
  - rustup target add wasm32-unknown-unknown, then
    cargo install --locked --features page --git URL   (in a checkout: --path .); about 16 minutes on two cores
    URL is the address from which you would clone Crashpoint
  - take a binary or the package from the releases at that address
  - in a checkout, run make page, then: crashpoint open --page dist";

const CONTENT_TYPES: [(&str, &str); 6] = [
    (".css", "text/css; charset=utf-8"),
    (".js", "text/javascript; charset=utf-8"),
    (".png", "image/png"),
    (".svg", "image/svg+xml"),
    (".wasm", "application/wasm"),
    (".webmanifest", "application/manifest+json"),
];

type Files = BTreeMap<String, Cow<'static, [u8]>>;

pub struct ServedPage {
    html: String,
    files: Files,
}

impl ServedPage {
    pub fn embedded() -> Result<ServedPage, CliError> {
        let files = EMBEDDED.iter().map(|&(name, content)| (name.into(), content.into()));
        ServedPage::of(files.collect()).ok_or_else(|| CliError::Input(NO_PAGE.into()))
    }

    /// Reads the page once, so that no request reaches the file system.
    pub fn read(folder: &Path) -> Result<ServedPage, CliError> {
        let failed = |problem: String| CliError::Input(format!("{}: {problem}", folder.display()));
        let files = read_files(folder).map_err(|error| failed(error.to_string()))?;
        ServedPage::of(files)
            .ok_or_else(|| failed("no built page in this folder; `make page` writes one into dist".into()))
    }

    fn of(mut files: Files) -> Option<ServedPage> {
        let html = files.remove("index.html")?;
        files.keys().find(|name| name.ends_with(".wasm"))?;
        // A page that is not published registers no service worker, and links to no plain pages.
        files.remove("sw.js");
        let mut html = String::from_utf8_lossy(&html).replacen(" data-published=", " data-built-for=", 1);
        if let Some((strict, script)) = without_inline_script(&html) {
            files.insert("start.js".into(), script.into_bytes().into());
            html = strict;
        }
        files.insert("open.js".into(), include_bytes!("../../../page/open.js").into());
        Some(ServedPage { html, files })
    }

    /// The front page. It holds nothing of the opened file, because everybody can ask for it.
    pub fn html(&self, has_file: bool) -> String {
        let flag = if has_file { " data-has-file" } else { "" };
        let script = format!(r#"<script src="./open.js"{flag}></script>"#);
        self.html.replacen("</head>", &format!("{script}</head>"), 1)
    }

    /// Content type and content of a file.
    pub fn file(&self, name: &str) -> Option<(&'static str, &[u8])> {
        Some((content_type(name)?, self.files.get(name)?))
    }
}

fn content_type(name: &str) -> Option<&'static str> {
    let known = CONTENT_TYPES.iter().find(|(ending, _)| name.ends_with(ending));
    known.map(|(_, content_type)| *content_type)
}

fn read_files(folder: &Path) -> io::Result<Files> {
    let mut files = Files::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if path.is_file() && (name == "index.html" || content_type(&name).is_some()) {
            files.insert(name.into_owned(), fs::read(&path)?.into());
        }
    }
    Ok(files)
}

/// Makes the policy of a page from Trunk as strict as that of `make dist`: its one inline script becomes the file `start.js`.
/// Returns the page and this script, or `None` for a page that is strict already.
fn without_inline_script(html: &str) -> Option<(String, String)> {
    let (start, rest) = html.split_once("'wasm-unsafe-eval' 'unsafe-inline'")?;
    let (head, rest) = rest.split_once(r#"<script type="module">"#)?;
    let (script, end) = rest.split_once("</script>")?;
    let head = head.replacen("connect-src 'self' ws:", "connect-src 'self'", 1);
    let html = format!(r#"{start}'wasm-unsafe-eval'{head}<script type="module" src="./start.js"></script>{end}"#);
    Some((html, script.to_owned()))
}
