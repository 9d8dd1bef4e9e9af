//! `crashpoint open` without a browser: its server, its messages, and how it follows a file. The page is a small stand-in.

// The tests wait for another process; the rule against threads is for the engine.
#![allow(clippy::disallowed_methods)]

#[path = "../support/opened.rs"]
pub mod opened;

use crashpoint::export::link::{self, PlayHead, SharedComparison};
use opened::{Folder, Opened};
use serde_json::Value;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::process::Command;
use std::time::Duration;

const SCENARIO: &str = "scenario mine\n  title en \"</script> first\"\n";

/// A folder with `my.crash`, a secret beside it, and a page in `page`: the real front page as Trunk writes it, and empty files.
fn folder() -> Folder {
    let folder = Folder::new();
    let html = include_str!("../../index.html").replace("</head>", "<script type=\"module\">start()</script></head>");
    folder.write("page/index.html", &html.replace("<html ", "<html data-published=\"\" "));
    for name in ["page/app_bg.wasm", "page/sw.js", "page/notes.txt", "secret.js"] {
        folder.write(name, "");
    }
    folder.write("my.crash", SCENARIO);
    folder
}

fn command(folder: &Folder, arguments: &[&str]) -> Command {
    let mut command = crate::program::command();
    command
        .current_dir(&folder.0)
        .args(["open", "--page", "page"])
        .args(arguments);
    command
}

fn open(folder: &Folder, arguments: &[&str]) -> Opened {
    Opened::start(command(folder, arguments).args(["--port", "0", "--no-browser"]))
}

/// Standard error of a command that must fail.
fn error(command: &mut Command) -> String {
    let output = command.arg("--no-browser").output().expect("the program starts");
    assert_eq!(output.status.code(), Some(2));
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Returns status and whole answer.
fn request(opened: &Opened, line: &str, host: &str) -> (u16, String) {
    let mut stream = TcpStream::connect(opened.host()).expect("the server listens");
    write!(stream, "{line} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n").expect("a request");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("an answer");
    (answer[9..12].parse().expect("a status"), answer)
}

fn get(opened: &Opened, path: &str) -> (u16, String) {
    request(opened, &format!("GET {path}"), opened.host())
}

/// The address at which the page asks for the file, with the key of this address.
fn file_path(address: &str) -> String {
    format!("/file?{}", address.split_once('?').expect("a key").1)
}

fn file(opened: &Opened) -> Value {
    let answer = get(opened, &file_path(&opened.address)).1;
    serde_json::from_str(answer.split_once("\r\n\r\n").expect("a body").1).expect("JSON")
}

#[test]
fn only_the_page_and_the_file_are_served() {
    let folder = folder();
    let opened = open(&folder, &["my.crash"]);
    assert!(opened.address.starts_with("http://127.0.0.1:"));
    assert!(
        get(&opened, "/app_bg.wasm?v=1")
            .1
            .contains("Content-Type: application/wasm")
    );
    for path in [
        "/my.crash",
        "/secret.js",
        "/../secret.js",
        "/notes.txt",
        "/sw.js",
        "/file/0",
        "/page/",
    ] {
        assert_eq!(get(&opened, path).0, 404, "{path}");
    }
    let file = file(&opened);
    assert_eq!(
        [&file["name"], &file["kind"], &file["text"]],
        ["my.crash", "scenario", SCENARIO]
    );
    let path = format!("{}&version=", file_path(&opened.address));
    assert_eq!(get(&opened, &path).0, 200);
    assert_eq!(
        get(&opened, &(path + file["version"].as_str().expect("a version"))).0,
        204
    );
    assert_eq!(request(&opened, "PUT /", opened.host()).0, 405);
}

#[test]
fn the_file_is_served_only_with_the_key_of_this_command() {
    let folder = folder();
    let [opened, other] = [(); 2].map(|()| open(&folder, &["my.crash"]));
    let version = file(&opened)["version"].as_str().expect("a version").to_owned();
    for path in [
        "/file",
        "/file?key=",
        &format!("/file?version={version}"),
        &file_path(&other.address),
    ] {
        let (status, answer) = get(&opened, path);
        assert!(status == 403 && !answer.contains("mine"), "{path}");
    }
    let page = get(&opened, "/").1;
    assert!(!page.contains("scenario mine") && !page.contains("my.crash"));
}

#[test]
fn other_host_names_are_refused() {
    let folder = folder();
    let opened = open(&folder, &["my.crash"]);
    for host in [
        "example.test",
        "localhost.example.test:80",
        "127.0.0.1.example.test",
        "localhost:x",
        "",
    ] {
        let (status, answer) = request(&opened, "GET /", host);
        assert!(status == 403 && !answer.contains("mine"), "{host}");
    }
    for host in ["localhost", "LOCALHOST:9000", "[::1]", "[::1]:9000"] {
        assert_eq!(request(&opened, "GET /", host).0, 200, "{host}");
    }
}

#[test]
fn the_page_is_never_stored_and_its_policy_allows_no_inline_script() {
    let folder = folder();
    let opened = open(&folder, &[]);
    let answer = get(&opened, "/").1;
    assert!(answer.contains("Cache-Control: no-store") && !answer.contains("data-published"));
    assert!(answer.contains("script-src 'self' 'wasm-unsafe-eval';") && answer.contains("connect-src 'self';"));
    assert!(get(&opened, "/start.js").1.ends_with("start()"));
    assert_eq!(get(&opened, "/file").0, 404);
}

#[test]
fn saves_errors_and_a_deletion_are_followed() {
    let folder = folder();
    let opened = open(&folder, &["my.crash"]);
    folder.save_by_rename("my.crash", "\u{feff}scenario second\r\n");
    opened.await_note("my.crash has changed.");
    assert_eq!(file(&opened)["text"], "scenario second\n");
    folder.write("my.crash", "scenario third\ndatabse shop\n");
    opened.await_note("my.crash:2:1");
    std::fs::remove_file(folder.0.join("my.crash")).expect("it exists");
    opened.await_note("my.crash was deleted or moved.");
    assert_eq!(file(&opened)["kind"], "missing");
    folder.write("my.crash", &"-- long\n".repeat(40_000));
    opened.await_note("320000 bytes; a scenario has at most");
    assert_eq!(file(&opened)["kind"], "unreadable");
    folder.write("my.crash", SCENARIO);
    opened.await_note("my.crash has changed.");
    assert_eq!(file(&opened)["text"], SCENARIO);
}

#[test]
fn the_kind_of_a_file_is_told_by_its_content() {
    let folder = folder();
    let diagram = "sequenceDiagram\n  A->>B: hello\n";
    for (name, text, kind, shown) in [
        ("flow.mmd", diagram, "import", diagram),
        (
            "draft.txt",
            "-- mine\nscenario a\n",
            "scenario",
            "-- mine\nscenario a\n",
        ),
        (
            "design.md",
            "# Design\n\n```crash\nscenario b\n```\n",
            "scenario",
            "scenario b\n",
        ),
        ("empty.crash", "", "scenario", ""),
    ] {
        folder.write(name, text);
        let file = file(&open(&folder, &[name]));
        assert_eq!([&file["kind"], &file["text"]], [kind, shown], "{name}");
    }
    folder.write("notes.md", "# Notes\n");
    assert!(error(&mut command(&folder, &["notes.md"])).contains("notes.md: no scenario, sequence diagram"));
}

#[test]
fn standard_input_is_shown_and_not_followed() {
    let folder = folder();
    let input = std::fs::File::open(folder.0.join("my.crash")).expect("it exists");
    let opened = Opened::start(command(&folder, &["-", "--port", "0", "--no-browser"]).stdin(input));
    opened.await_note("Serving the playground.");
    let file = file(&opened);
    assert_eq!([&file["name"], &file["text"]], ["", SCENARIO]);
}

#[test]
fn a_preset_or_a_link_is_in_the_address() {
    let folder = folder();
    assert!(open(&folder, &["O5"]).address.ends_with("/#O5"));
    let comparison = link::encode_comparison(&SharedComparison {
        texts: vec!["scenario a\n".into(), "scenario b\n".into()],
        open: 1,
        head: PlayHead::End,
    });
    for link in ["1/O5~kzym/own/event,11/38xz292", &comparison.expect("a link")] {
        let opened = open(&folder, &[&format!("https://example.test/crashpoint/#{link}")]);
        let read = |link| link::read(link).expect("a link").content;
        assert_eq!(read(&opened.address), read(link));
    }
    assert!(error(&mut command(&folder, &["my.crsh"])).contains("There is the file my.crash"));
}

#[test]
fn a_busy_port_is_named() {
    let taken = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let port = taken.local_addr().expect("its address").port().to_string();
    let message = error(&mut command(&folder(), &["--port", &port]));
    assert!(message.contains(&format!("port {port} is busy. Choose another one with --port")));
}

#[test]
fn a_second_server_takes_the_next_port() {
    let folder = folder();
    let [first, second] = [(); 2].map(|()| Opened::start(&mut command(&folder, &["--no-browser"])));
    second.await_note("Port 8427 is busy");
    assert_ne!(first.address, second.address);
}

#[cfg(target_os = "linux")]
#[test]
fn the_browser_gets_a_key_for_one_use_and_without_one_the_page_is_still_served() {
    use std::os::unix::fs::PermissionsExt;
    let folder = folder();
    let start = || {
        Opened::start(
            command(&folder, &["my.crash", "--port", "0"])
                .env("PATH", &folder.0)
                .env_remove("BROWSER"),
        )
    };
    let opened = start();
    opened.await_note(&format!(
        "no browser could be started. Open {} yourself.",
        opened.address
    ));
    assert_eq!(get(&opened, "/").0, 200);

    folder.write("xdg-open", "#!/bin/sh\nprintf %s \"$1\" > address\n");
    std::fs::set_permissions(folder.0.join("xdg-open"), PermissionsExt::from_mode(0o755)).expect("a script");
    let opened = start();
    let read_address = |_| {
        std::thread::sleep(Duration::from_millis(20));
        std::fs::read_to_string(folder.0.join("address"))
            .ok()
            .filter(|address| !address.is_empty())
    };
    let address = (0..1500).find_map(read_address).expect("the browser is started");
    let statuses = [&address, &address, &opened.address].map(|address| get(&opened, &file_path(address)).0);
    assert_eq!(statuses, [200, 403, 200], "the key of a command line works once");
}

#[test]
fn a_program_without_the_page_says_how_to_get_it() {
    let folder = folder();
    assert!(error(command(&folder, &[]).args(["--page", "."])).contains("no built page in this folder"));
    let message = error(crate::program::command().arg("open"));
    assert!(message.contains("cargo install --locked --features page"));
}

#[test]
fn lessons_predictions_and_plain_pages_open() {
    let folder = folder();
    let lesson = &crashpoint::lessons::all()[0];
    folder.write("my.lesson", &lesson.source);
    let step = format!("#learn/{}/{}", lesson.id, lesson.steps[1].id);
    for (argument, fragment) in [
        ("#learn", "#learn"),
        (&format!("https://example.test/{step}."), &step),
        ("#predict/O5", "#predict/1/O5."),
        ("https://example.test/q/save-then-publish/", "#O1"),
    ] {
        let address = open(&folder, &[argument]).address.clone();
        assert!(address.contains(fragment), "{argument}: {address}");
    }
    let own = file(&open(&folder, &["my.lesson"]));
    assert!(own["kind"] == "lesson" && own["text"].as_str().is_some_and(|link| link.starts_with("learn/s.")));
    assert!(error(&mut command(&folder, &["#learn/nothing"])).contains("the built-in lessons are"));
}

#[test]
fn no_request_ends_the_server() {
    let folder = folder();
    let opened = open(&folder, &["my.crash"]);
    let host = opened.host();
    for (request, status) in [
        (
            format!("POST / HTTP/1.1\r\nHost: {host}\r\nContent-Length: 99999999999999\r\n\r\n"),
            "405",
        ),
        (
            format!("GET / HTTP/1.1\r\nHost: {host}\r\nTransfer-Encoding: chunked\r\n\r\nfffffffffff\r\n"),
            "200",
        ),
        (format!("GET / HTTP/1.1\r\nCookie: {}", "x".repeat(70_000)), "431"),
        ("\u{16}\u{3}\u{1}\r\n\r\n".to_owned(), "400"),
    ] {
        let mut stream = TcpStream::connect(host).expect("the server listens");
        stream.write_all(request.as_bytes()).expect("a request");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("an answer");
        assert_eq!((&answer[9..12], get(&opened, "/").0), (status, 200));
    }
}
