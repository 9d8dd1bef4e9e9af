//! Minimal web server for the built page.

use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// Path of the page with a missing Wasm module, as after an incomplete deployment.
pub const WITHOUT_WASM: &str = "/without-wasm/";

/// Path of the page in a folder.
pub const FOLDER: &str = "/some/folder/";

/// Path of the page as `make dist` marks it: it works offline.
pub const PUBLISHED: &str = "/published/";

/// While set, requests below [`PUBLISHED`] get no answer, as if the server was gone.
pub static IS_GONE: AtomicBool = AtomicBool::new(false);

/// A page that embeds a run with the script of docs/embed.md. The query and fragment of its address are those of the run.
pub const HOST: &str = "/host.html";

/// A script that throws the error of a Wasm trap. It is a file, because the page ignores errors of the driver's scripts
/// and a release build allows no inline scripts.
pub const TRAP: &str = "/trap.js";
const TRAP_SCRIPT: &str = "throw new WebAssembly.RuntimeError('unreachable');";

/// Origin of the page, without a slash at the end. The first call starts the server.
pub fn origin() -> &'static str {
    static ORIGIN: OnceLock<String> = OnceLock::new();
    ORIGIN.get_or_init(|| {
        let dist = dist();
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port on 127.0.0.1");
        let address = listener.local_addr().expect("the port that was just bound");
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let dist = dist.clone();
                // The browser may close the connection early.
                std::thread::spawn(move || answer(stream, &dist).ok());
            }
        });
        format!("http://{address}")
    })
}

/// Makes a path relative to the checkout, where people type it. Cargo starts a test in the folder of its package.
pub fn in_checkout(path: impl AsRef<Path>) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

pub fn dist() -> PathBuf {
    let dist = in_checkout(std::env::var_os("CRASHPOINT_DIST").unwrap_or_else(|| "dist".into()));
    assert!(
        dist.join("index.html").is_file(),
        "no built page in {}: run `trunk build` first",
        dist.display()
    );
    dist
}

/// Answers one request and closes the connection.
fn answer(mut stream: TcpStream, dist: &Path) -> std::io::Result<()> {
    stream.set_read_timeout(Some(Duration::from_secs(10)))?;
    let mut request = BufReader::new(stream.try_clone()?).lines();
    let first = request.next().transpose()?.unwrap_or_default();
    // Closing with unread headers would reset the connection.
    for header in request {
        if header?.is_empty() {
            break;
        }
    }
    let target = first.split(' ').nth(1).unwrap_or("/");
    if target.starts_with(PUBLISHED) && IS_GONE.load(Ordering::SeqCst) {
        return Ok(());
    }
    let found = if target == TRAP {
        Some(("text/javascript", TRAP_SCRIPT.into()))
    } else if target.starts_with(HOST) {
        Some(("text/html; charset=utf-8", host().into()))
    } else if target.split('?').next() == Some(PUBLISHED) {
        let page = std::fs::read_to_string(dist.join("index.html"))?;
        let page = page.replacen("<html ", "<html data-published=\"\" ", 1);
        Some(("text/html; charset=utf-8", page.into()))
    } else {
        find(target, dist).and_then(|file| Some((mime(&file), std::fs::read(&file).ok()?)))
    };
    let missing = ("404 Not Found", "text/plain", b"not found".to_vec());
    let (status, kind, body) = found.map_or(missing, |(kind, body)| ("200 OK", kind, body));
    let length = body.len();
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {length}\r\nCache-Control: no-store\r\nConnection: close\r\n\r\n"
    )?;
    stream.write_all(&body)
}

fn host() -> String {
    let guide = include_str!("../../../docs/embed.md");
    let script = guide.split("```html\n").find(|part| part.starts_with("<script>"));
    let script = script
        .and_then(|part| part.split("```").next())
        .expect("a script in docs/embed.md");
    format!(
        "<!doctype html><title>A page</title><link rel=icon href=data:,>{script}<iframe title=\"A run\" width=\"320\" height=\"320\"></iframe>
         <script>document.querySelector('iframe').src = './' + location.search + location.hash</script>"
    )
}

/// File in `dist` for a request path.
fn find(target: &str, dist: &Path) -> Option<PathBuf> {
    let path = target.split(['?', '#']).next()?;
    let broken = path.starts_with(WITHOUT_WASM);
    let path = path.strip_prefix(WITHOUT_WASM).unwrap_or(path);
    let path = path.strip_prefix(PUBLISHED).unwrap_or(path);
    let path = path.strip_prefix(FOLDER).unwrap_or(path).trim_start_matches('/');
    if broken && path.ends_with(".wasm") {
        return None;
    }
    let path = Path::new(if path.is_empty() { "index.html" } else { path });
    path.components()
        .all(|part| matches!(part, Component::Normal(_)))
        .then(|| dist.join(path))
}

fn mime(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("css") => "text/css; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("json" | "webmanifest") => "application/json",
        _ => "application/octet-stream",
    }
}
