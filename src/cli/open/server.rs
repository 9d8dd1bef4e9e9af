//! Answers the browser from memory: the page, and the followed file. No path of a request is looked up in the file system.

use super::file::FollowedFile;
use super::page::Page;
use std::borrow::Cow;
use std::thread;
use tiny_http::{HTTPVersion, Header, Method, Request, Response, Server, StatusCode};

const TEXT: &str = "text/plain; charset=utf-8";
const HEADERS: [(&str, &str); 3] = [
    ("Cache-Control", "no-store"),
    ("X-Content-Type-Options", "nosniff"),
    ("Cross-Origin-Resource-Policy", "same-origin"),
];

/// Status, content type and content.
type Answer<'a> = (u16, &'static str, Cow<'a, [u8]>);

pub struct Site {
    pub page: Page,
    pub file: Option<FollowedFile>,
}

impl Site {
    /// Returns only if the server cannot accept connections any more.
    pub fn serve(&self, server: &Server) -> std::io::Error {
        thread::scope(|scope| {
            loop {
                match server.recv() {
                    // A browser that stops reading must not hold up the others.
                    Ok(request) => scope.spawn(|| send(self.answer(&request), request)),
                    Err(error) => return error,
                };
            }
        })
    }

    fn answer(&self, request: &Request) -> Answer<'_> {
        let host = request.headers().iter().find(|header| header.field.equiv("Host"));
        if !host.is_some_and(|host| is_loopback(host.value.as_str())) {
            return refusal(403, "crashpoint open answers only at 127.0.0.1 and localhost.\n");
        }
        if !matches!(request.method(), Method::Get | Method::Head) {
            return refusal(405, "crashpoint open answers only GET and HEAD.\n");
        }
        let (path, query) = request.url().split_once('?').unwrap_or((request.url(), ""));
        match (path.strip_prefix('/').unwrap_or(path), &self.file) {
            ("" | "index.html", file) => {
                let file = file.as_ref().map_or_else(|| "null".to_owned(), FollowedFile::json);
                (
                    200,
                    "text/html; charset=utf-8",
                    self.page.html(&file).into_bytes().into(),
                )
            }
            (path, Some(file)) if path == file.route() => match query.strip_prefix("version=") {
                Some(version) if file.has_version(version) => (204, TEXT, Cow::default()),
                _ => (200, "application/json", file.json().into_bytes().into()),
            },
            (name, _) => match self.page.file(name) {
                Some((content_type, content)) => (200, content_type, content.into()),
                None => refusal(404, "crashpoint open serves only the page and the opened file.\n"),
            },
        }
    }
}

fn refusal(status: u16, text: &'static str) -> Answer<'static> {
    (status, TEXT, text.as_bytes().into())
}

/// Another site can point its own name at 127.0.0.1 (DNS rebinding). The port may be any: a tunnel changes it.
fn is_loopback(host: &str) -> bool {
    let with_port = host.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
    let name = with_port.map_or(host, |(name, _)| name);
    ["127.0.0.1", "localhost", "[::1]"]
        .iter()
        .any(|known| known.eq_ignore_ascii_case(name))
}

fn send((status, content_type, content): Answer<'_>, request: Request) {
    let headers = HEADERS.into_iter().chain([("Content-Type", content_type)]);
    let headers = headers.filter_map(|(name, value)| Header::from_bytes(name, value).ok());
    let response = Response::new(
        StatusCode(status),
        headers.collect(),
        &*content,
        Some(content.len()),
        None,
    );
    let is_head = *request.method() == Method::Head;
    // HTTP/1.0 makes the browser close the connection. In a burst, tiny_http can queue a new connection behind one that is kept alive.
    let mut writer = request.into_writer();
    // A browser that has gone needs no answer.
    let _ = response
        .raw_print(&mut writer, HTTPVersion(1, 0), &[], is_head, None)
        .and_then(|()| writer.flush());
}
