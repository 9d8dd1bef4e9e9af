//! The page as `crashpoint open` serves it, from a folder outside the checkout.
//!
//! `CRASHPOINT_PROGRAM` names an installed program, whose own page is then tested (`make test-install`).

#[path = "../../support/opened.rs"]
mod opened;

use crate::gestures::{Point, Pointer};
use crate::page::{Page, with_broken_page, with_page};
use crate::selectors::{HEALTHY, LOST, MARKERS, NOT_SAVED, NOTICES, STATE, SYNTAX_ERRORS, TEXT, VERDICT};
use opened::{Folder, Opened};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The program of the other package, which cargo does not name here.
fn built_program() -> PathBuf {
    let program = Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("debug/crashpoint");
    assert!(program.is_file(), "no {}: run `make test-browser`", program.display());
    program
}

fn open(folder: &Folder, arguments: &[&str]) -> Opened {
    let installed = std::env::var_os("CRASHPOINT_PROGRAM");
    let mut command = Command::new(installed.clone().map_or_else(built_program, PathBuf::from));
    command
        .current_dir(&folder.0)
        .args(["open", "--no-browser", "--port", "0"]);
    if installed.is_none() {
        command
            .arg("--page")
            .arg(std::path::absolute(crate::server::dist()).expect("a path"));
    }
    Opened::start(command.args(arguments))
}

async fn visit(page: &Page, address: &str) {
    page.client.goto("about:blank").await.expect("the empty page");
    page.client.goto(address).await.expect("the page loads");
    page.wait_until("'started' in document.documentElement.dataset").await;
}

/// Drags the crash of O1 before the commit.
async fn drag_crash(page: &Page) {
    page.becomes(VERDICT, LOST).await;
    let (handle, cell) = (page.handle(0).await, page.cell("Shop", 2).await);
    page.drag(Pointer::Mouse, handle, Point { x: cell.x, ..handle }).await;
    page.becomes(VERDICT, NOT_SAVED).await;
}

#[test]
fn a_crash_is_dragged_in_the_page_of_the_program() {
    let folder = Folder::new();
    let opened = open(&folder, &[]);
    with_page(async |page| {
        visit(page, &opened.address).await;
        drag_crash(page).await;
        let workers = "navigator.serviceWorker.getRegistrations().then((all) => arguments[0](all.length))";
        assert_eq!(page.run_async(workers, Vec::new()).await, 0);
    });
}

#[test]
fn the_page_follows_its_file_and_keeps_crash_and_play_head() {
    let preset = crashpoint::catalog::scenarios::find("O1").expect("a preset").text;
    let version = |name: &str| preset.replace("scenario O1", &format!("scenario {name}"));
    let has_version = |name: &str| format!("{TEXT}.includes('scenario {name}')");
    let has_notice = |text: &str| format!("{NOTICES}.join().includes('{text}')");
    let folder = Folder::new();
    folder.write("my.crash", &version("first"));
    let opened = open(&folder, &["my.crash"]);
    // The console reports the requests to the stopped server.
    with_broken_page(async |page| {
        visit(page, &opened.address).await;
        page.wait_until(&has_version("first")).await;
        drag_crash(page).await;
        page.keys(&["PageUp"]).await;
        page.open_panel("state").await;
        let place = format!("[{MARKERS}, {STATE}]");
        let before = page.value(&place).await;

        folder.write("my.crash", "scenario half\ndatab");
        opened.await_note("my.crash:2:1");
        page.open_panel("program").await;
        page.wait_until(&format!("{SYNTAX_ERRORS}.length === 1")).await;
        folder.save_by_rename("my.crash", &version("second"));
        page.wait_until(&has_version("second")).await;
        page.client.refresh().await.expect("a reload");
        page.wait_until("'started' in document.documentElement.dataset").await;
        page.wait_until(&has_notice("Each save of my.crash")).await;
        page.open_panel("state").await;
        page.becomes(&place, before).await;

        std::fs::remove_file(folder.0.join("my.crash")).expect("it exists");
        page.wait_until(&has_notice("my.crash was deleted")).await;
        assert_eq!(page.console_errors().await, Vec::<String>::new());
        let port = opened.host().rsplit(':').next().expect("a port").to_owned();
        drop(opened);
        page.wait_until(&has_notice("no longer follows my.crash")).await;
        folder.write("my.crash", &version("third"));
        let again = open(&folder, &["my.crash", "--port", &port]);
        // The tab that the new command opens leaves its key there.
        let key = again.address.split_once("key=").expect("a key").1;
        page.run(&format!("localStorage['crashpoint.file-key'] = '{key}'"))
            .await;
        page.open_panel("program").await;
        page.wait_until(&has_version("third")).await;
        page.becomes(VERDICT, HEALTHY).await;
    });
}

#[test]
fn only_the_printed_address_opens_the_file_and_its_key_leaves_the_address() {
    let folder = Folder::new();
    folder.write("my.crash", "scenario private\n");
    let opened = open(&folder, &["my.crash"]);
    // The console reports the refused request.
    with_broken_page(async |page| {
        visit(page, &format!("http://{}/", opened.host())).await;
        page.wait_until(&format!("{NOTICES}.join().includes('may not read the opened file')"))
            .await;
        assert_ne!(page.value(TEXT).await, "scenario private\n");
        visit(page, &opened.address).await;
        page.becomes(TEXT, "scenario private\n").await;
        page.becomes("location.search", "").await;
    });
}

#[test]
fn a_lesson_file_opens_at_its_first_step() {
    let folder = Folder::new();
    folder.write("my.lesson", &crashpoint::lessons::all()[0].source);
    let opened = open(&folder, &["my.lesson"]);
    with_page(async |page| {
        visit(page, &opened.address).await;
        page.wait_until("location.hash.startsWith('#learn/s.') && document.querySelector('.lesson-answer') !== null")
            .await;
    });
}
