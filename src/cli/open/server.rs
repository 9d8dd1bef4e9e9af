//! Answers the browser from memory: the page, and the followed file. No path of a request is looked up in the file system.
//!
//! Only the head of a request is read, into a buffer of a fixed size. Nothing that a client does ends the server.

use super::file::FollowedFile;
use super::keys::Keys;
use super::page::ServedPage;
use httparse::Request;
use std::borrow::Cow;
use std::io::{self, Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::thread;
use std::time::Duration;

const TEXT: &str = "text/plain; charset=utf-8";
/// Bytes and lines of the head of a request. Cookies of other local servers can make it long.
const HEAD_MAX: usize = 64 * 1024;
const HEAD_LINES_MAX: usize = 128;
/// Time after which a silent client loses its connection and its thread.
const PATIENCE: Duration = Duration::from_secs(30);
/// Bytes of a body that are read and dropped. Closing with unread bytes would reset the connection before the answer is read.
const DROPPED_MAX: u64 = 1 << 20;
const HEADERS: [(&str, &str); 3] = [
    ("Cache-Control", "no-store"),
    ("X-Content-Type-Options", "nosniff"),
    ("Cross-Origin-Resource-Policy", "same-origin"),
];

/// Status, content type and content.
type Response<'a> = (u16, &'static str, Cow<'a, [u8]>);

pub struct LocalSite {
    pub page: ServedPage,
    pub file: Option<FollowedFile>,
    pub keys: Keys,
}

impl LocalSite {
    pub fn serve(&self, listener: &TcpListener) -> ! {
        thread::scope(|scope| {
            loop {
                // A browser that stops reading must not hold up the others, and one that has gone needs no answer.
                let begin = |(stream, _)| thread::Builder::new().spawn_scoped(scope, move || _ = self.respond(&stream));
                if listener.accept().and_then(begin).is_err() {
                    // No file descriptor or thread is free until another connection ends.
                    thread::sleep(Duration::from_millis(50));
                }
            }
        })
    }

    fn respond(&self, mut stream: &TcpStream) -> io::Result<()> {
        stream.set_read_timeout(Some(PATIENCE))?;
        stream.set_write_timeout(Some(PATIENCE))?;
        let (mut head, mut length) = (vec![0; HEAD_MAX], 0);
        let (answer, has_body) = loop {
            match stream.read(&mut head[length..])? {
                0 => return Ok(()),
                count => length += count,
            }
            let mut headers = [httparse::EMPTY_HEADER; HEAD_LINES_MAX];
            let mut request = Request::new(&mut headers);
            match request.parse(&head[..length]) {
                Ok(status) if status.is_complete() => break (self.answer(&request), request.method != Some("HEAD")),
                Ok(_) if length < HEAD_MAX => {}
                Ok(_) => break (refusal(431, "The head of the request is too long.\n"), true),
                Err(_) => break (refusal(400, "This is no HTTP request.\n"), true),
            }
        };
        send(stream, &answer, has_body)?;
        stream.shutdown(Shutdown::Write)?;
        io::copy(&mut stream.take(DROPPED_MAX), &mut io::sink()).map(drop)
    }

    fn answer(&self, request: &Request<'_, '_>) -> Response<'_> {
        let host = request
            .headers
            .iter()
            .find(|header| header.name.eq_ignore_ascii_case("Host"));
        if !host.is_some_and(|host| is_loopback(&String::from_utf8_lossy(host.value))) {
            return refusal(403, "crashpoint open answers only at 127.0.0.1 and localhost.\n");
        }
        if !matches!(request.method, Some("GET" | "HEAD")) {
            return refusal(405, "crashpoint open answers only GET and HEAD.\n");
        }
        let target = request.path.unwrap_or_default();
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        match (path.strip_prefix('/').unwrap_or(path), &self.file) {
            ("" | "index.html", file) => {
                let html = self.page.html(file.is_some());
                (200, "text/html; charset=utf-8", html.into_bytes().into())
            }
            ("file", Some(file)) => self.answer_with_file(file, query),
            (name, _) => match self.page.file(name) {
                Some((content_type, content)) => (200, content_type, content.into()),
                None => refusal(404, "crashpoint open serves only the page and the opened file.\n"),
            },
        }
    }

    /// The browser sends each key that it has, and gets the lasting one with the file. A cookie would also go to the other ports.
    fn answer_with_file(&self, file: &FollowedFile, query: &str) -> Response<'_> {
        let values = |name: &'static str| {
            query
                .split('&')
                .filter_map(move |parameter| parameter.strip_prefix(name))
        };
        if !values("key=").any(|key| self.keys.admit(key)) {
            return refusal(403, "Open the whole address that crashpoint open has printed.\n");
        }
        if values("version=").any(|version| file.has_version(version)) {
            return (204, TEXT, Cow::default());
        }
        (
            200,
            "application/json",
            file.json(&self.keys.lasting).into_bytes().into(),
        )
    }
}

fn refusal(status: u16, text: &'static str) -> Response<'static> {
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

/// Writes the answer. With HTTP/1.0 the browser expects the connection to close.
fn send(mut stream: &TcpStream, (status, content_type, content): &Response<'_>, has_body: bool) -> io::Result<()> {
    let (reason, length) = (if *status < 300 { "OK" } else { "Refused" }, content.len().to_string());
    let mut head = format!("HTTP/1.0 {status} {reason}\r\n");
    for (name, value) in HEADERS
        .into_iter()
        .chain([("Content-Type", *content_type), ("Content-Length", &length)])
    {
        head.extend([name, ": ", value, "\r\n"]);
    }
    stream.write_all((head + "\r\n").as_bytes())?;
    stream.write_all(if has_body { content } else { &[] })
}
