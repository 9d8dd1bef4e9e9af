//! The `open` command: serves the page on loopback, starts the browser, and follows a file.

// The rule against threads is for the engine.
#![allow(clippy::disallowed_methods)]

mod file;
mod fragment;
mod keys;
mod page;
mod server;

use super::CliError;
use super::source::ScenarioSource;
use super::terminal::{STRONG, painted, print_note, print_warning};

use clap::Args;
use file::FollowedFile;
use keys::Keys;
use page::ServedPage;
use server::LocalSite;
use std::io::{ErrorKind, Write};
use std::net::{Ipv4Addr, TcpListener};
use std::path::PathBuf;
use std::{env, thread};

/// The browser keeps the reader's scenarios and settings for each port, so the usual one is fixed.
const USUAL_PORT: u16 = 8427;
/// Ports from the usual one on that are tried.
const PORTS: u16 = 20;

/// Open the playground in the browser, and follow a file as it is saved
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  crashpoint open                    The playground
  crashpoint open my.crash           Shows each save; the dragged crash and the play head stay
  crashpoint open O5                 A preset
  crashpoint open flow.mmd           A sequence diagram, with its open questions
  crashpoint open my.lesson          A lesson

The page is served on 127.0.0.1 only, and the file only to a browser that has opened the printed address.
The variable BROWSER names another browser than the system's.")]
pub(super) struct OpenCommand {
    /// A scenario, diagram, lesson or Markdown file, the id of a preset (O1), a link, or - for standard input
    #[arg(value_name = "FILE|ID|LINK", value_hint = clap::ValueHint::FilePath, value_parser = ScenarioSource::parser())]
    source: Option<ScenarioSource>,
    /// Serve on this port, or with 0 on any free one [default: 8427, or the next free one]
    #[arg(long, value_name = "N")]
    port: Option<u16>,
    /// Print the address and start no browser
    #[arg(long)]
    no_browser: bool,
    /// Serve the built page in this folder in place of the program's own
    #[arg(long, value_name = "FOLDER", value_hint = clap::ValueHint::DirPath)]
    page: Option<PathBuf>,
}

impl OpenCommand {
    /// Serves until the program is ended.
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let page = self
            .page
            .as_deref()
            .map_or_else(ServedPage::embedded, ServedPage::read)?;
        let (file, fragment) = match &self.source {
            None => (None, String::new()),
            Some(ScenarioSource::File(path)) => (Some(FollowedFile::open(path)?), String::new()),
            Some(source) => (None, format!("#{}", fragment::of(source)?)),
        };
        let listener = listen(self.port)?;
        let (host, keys) = (
            listener.local_addr().map_err(cannot_serve)?,
            Keys::new().map_err(cannot_serve)?,
        );
        let [address, for_browser] = [&keys.lasting, &keys.single_use].map(|key| match file {
            Some(_) => format!("http://{host}/?key={key}"),
            None => format!("http://{host}/{fragment}"),
        });

        writeln!(out, "{}", painted(STRONG, &address))?;
        out.flush()?;
        match (&self.source, file.clone()) {
            (Some(source), Some(file)) if file.can_change() => {
                print_note(&format!(
                    "Following {source}: the page shows each save. Stop with Ctrl-C."
                ));
                thread::spawn(move || file.follow());
            }
            _ => print_note("Serving the playground. Stop with Ctrl-C."),
        }
        if !self.no_browser {
            // Some launchers return only when the browser ends.
            thread::spawn(move || start_browser(&for_browser, &address));
        }
        LocalSite { page, file, keys }.serve(&listener)
    }
}

fn listen(chosen: Option<u16>) -> Result<TcpListener, CliError> {
    let first = chosen.unwrap_or(USUAL_PORT);
    let last = chosen.unwrap_or(USUAL_PORT + PORTS - 1);
    for port in first..=last {
        match TcpListener::bind((Ipv4Addr::LOCALHOST, port)) {
            Err(error) if error.kind() == ErrorKind::AddrInUse => {}
            Err(error) => return Err(no_port(&format!("port {port} cannot be used: {error}"))),
            Ok(listener) if port == first => return Ok(listener),
            Ok(listener) => {
                print_note(&format!(
                    "Port {first} is busy, so this page has port {port}. The browser keeps saved scenarios for each port."
                ));
                return Ok(listener);
            }
        }
    }
    Err(no_port(&match chosen {
        Some(port) => format!("port {port} is busy"),
        None => format!("the ports {first} to {last} are busy"),
    }))
}

fn no_port(problem: &str) -> CliError {
    CliError::Input(format!(
        "{problem}. Choose another one with --port, or any free one with --port 0."
    ))
}

fn cannot_serve(error: impl std::fmt::Display) -> CliError {
    CliError::Input(format!("cannot serve the page: {error}"))
}

/// `printed` is the address for the user to open if that fails.
fn start_browser(address: &str, printed: &str) {
    let started = match env::var("BROWSER").ok().filter(|browser| !browser.is_empty()) {
        Some(browser) => open::with(address, browser),
        None => open::that(address),
    };
    if started.is_err() {
        let tunnel = "On a remote machine, forward the port first (ssh -L).";
        print_warning(&format!(
            "no browser could be started. Open {printed} yourself. {tunnel}"
        ));
    }
}
