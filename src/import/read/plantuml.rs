//! Reads a PlantUML sequence diagram, line by line.

use super::diagram::{DeclaredKind, Diagram, DiagramItemKind, UnreadReason};
use super::markup::{after, plain, split_word};
use super::reader::Reader;

/// Keywords that declare a participant.
const PARTICIPANTS: [(&str, DeclaredKind); 8] = [
    ("participant", DeclaredKind::Plain),
    ("boundary", DeclaredKind::Plain),
    ("control", DeclaredKind::Plain),
    ("entity", DeclaredKind::Plain),
    ("actor", DeclaredKind::Actor),
    ("database", DeclaredKind::Database),
    ("collections", DeclaredKind::Database),
    ("queue", DeclaredKind::Queue),
];

/// Beginnings of lines that change nothing for a run.
const IGNORED: &str = "activate deactivate destroy autonumber autoactivate skinparam hide show scale newpage \
    mainframe header footer legend caption allowmixing left top sprite";

/// Reads the lines of a diagram; `first_line` is the number of the first one in the pasted text.
pub(super) fn read(text: &str, first_line: u32) -> Diagram {
    let mut reader = Reader::default();
    let mut lines = text.lines().map(str::trim).zip(first_line..);
    // Ends that no later line has. Looking for one only once keeps the work linear.
    let mut missing: Vec<String> = Vec::new();
    while let Some((first, number)) = lines.next() {
        reader.line = number;
        let end = end_of_long_text(first).filter(|end| !missing.contains(end));
        match end
            .as_ref()
            .and_then(|end| lines.clone().position(|(line, _)| is_end(line, end)))
        {
            Some(length) => {
                let body: Vec<&str> = lines.by_ref().take(length + 1).map(|(line, _)| line).collect();
                long_text(&mut reader, first, &body[..length].join("\n"));
            }
            // A text whose end is missing must not swallow the rest of the diagram.
            None => {
                missing.extend(end);
                line(&mut reader, first);
            }
        }
    }
    reader.finish()
}

/// Returns the end of the text that begins with this line and goes on in the next one.
fn end_of_long_text(line: &str) -> Option<String> {
    let (word, rest) = split_word(line);
    let word = word.to_ascii_lowercase();
    match &*word {
        "note" | "hnote" | "rnote" if !line.contains(':') => Some("endnote".to_owned()),
        "ref" if !line.contains(':') => Some("endref".to_owned()),
        "title" | "header" | "footer" if rest.is_empty() => Some(format!("end{word}")),
        "legend" => Some("endlegend".to_owned()),
        "skinparam" if line.ends_with('{') => Some("}".to_owned()),
        "/'" if !line.contains("'/") => Some("'/".to_owned()),
        "<style>" if rest.is_empty() => Some("</style>".to_owned()),
        _ => None,
    }
}

/// `end note` can be written as one word. The end of any shape of note closes each of them.
fn is_end(line: &str, end: &str) -> bool {
    let ends = match end {
        "'/" => return line.ends_with(end),
        "endnote" => &["endnote", "endhnote", "endrnote"],
        _ => &[end][..],
    };
    ends.iter()
        .any(|end| line.len() <= end.len() + 1 && line.replace(' ', "").eq_ignore_ascii_case(end))
}

/// Keeps a note or the title; other texts change nothing for a run.
fn long_text(reader: &mut Reader, first_line: &str, text: &str) {
    let (word, place) = split_word(first_line);
    match &*word.to_ascii_lowercase() {
        // A colour can follow the names.
        "note" | "hnote" | "rnote" => reader.note(place.split('#').next().unwrap_or_default(), text),
        "title" => reader.diagram.title = plain(text),
        _ => {}
    }
}

fn line(reader: &mut Reader, text: &str) {
    let (word, rest) = split_word(text);
    let word = word.to_ascii_lowercase();
    let declared = |word: &str| {
        PARTICIPANTS
            .iter()
            .find(|(name, _)| word.eq_ignore_ascii_case(name))
            .map(|(_, kind)| *kind)
    };
    if let Some(comment) = text.strip_prefix(['\'', '‘', '’']) {
        return reader.comment(comment);
    }
    if text.is_empty() || text.starts_with(['@', '!', '|', '}']) || text.starts_with("...") || text.starts_with("/'") {
        return;
    }
    if let Some(title) = text.strip_prefix("==") {
        return reader.push(DiagramItemKind::Divider(plain(title.trim_end_matches('='))));
    }
    match &*word {
        // A participant can be called `Queue` or `Database`.
        _ if begins_with_arrow(rest) && message(reader, text) => {}
        "create" => match declared(split_word(rest).0) {
            Some(_) => line(reader, rest),
            None => participant(reader, rest, DeclaredKind::Plain),
        },
        "return" => reader.push(DiagramItemKind::Return(plain(rest))),
        "end" if rest.eq_ignore_ascii_case("box") => _ = reader.fragment("end"),
        "title" => reader.diagram.title = plain(rest),
        "note" | "hnote" | "rnote" => {
            let (start, text) = text.split_once(':').unwrap_or((text, ""));
            long_text(reader, start, text);
        }
        "ref" => {}
        _ => match declared(&word) {
            Some(kind) => participant(reader, rest, kind),
            None if message(reader, text)
                || reader.fragment(text)
                || IGNORED.split(' ').any(|ignored| ignored == word) => {}
            None => reader.unread(UnreadReason::Unknown),
        },
    }
}

fn begins_with_arrow(text: &str) -> bool {
    text.starts_with(['-', '<']) && !text.starts_with("<<")
}

/// `"Order Service" as Order`, `Order as "Order Service"`, `Order #gold`.
fn participant(reader: &mut Reader, text: &str, declared: DeclaredKind) {
    let (first, rest) = name(text);
    match after(rest, "as").map(name) {
        // The quoted one is the label.
        Some((second, _)) if second.starts_with('"') => reader.declare(first, second, declared),
        Some((second, _)) => reader.declare(second, first, declared),
        None => reader.declare(first, first, declared),
    }
}

/// Splits a text after its first name, which may be in quotes.
fn name(text: &str) -> (&str, &str) {
    let text = text.trim();
    let end = match text.strip_prefix('"') {
        Some(quoted) => quoted.find('"').map_or(text.len(), |end| end + 2),
        None => text.find(char::is_whitespace).unwrap_or(text.len()),
    };
    let (name, rest) = text.split_at(end);
    (name, rest.trim())
}

/// Reads an arrow: `A -> B : text`, `A <-- "B C"`, `A -[#blue]>> B ++`, `[-> A`.
fn message(reader: &mut Reader, text: &str) -> bool {
    let text = text.trim_start_matches('&').trim_start();
    let Some((from, arrow, rest)) = split_arrow(text) else {
        return false;
    };
    let (to, said) = match rest.strip_prefix('"').and_then(|quoted| quoted.find('"')) {
        Some(end) => (
            &rest[..end + 2],
            rest[end + 2..].split_once(':').map_or("", |(_, said)| said),
        ),
        None => rest.split_once(':').unwrap_or((rest, "")),
    };
    // `B ++ #gold` activates and colours.
    let to = match to.starts_with('"') {
        true => to,
        false => to.split(['+', '-', '*', '!', '#']).next().unwrap_or_default().trim(),
    };
    let (from, to) = (outside(from), outside(to));
    let is_dotted = arrow.contains("--");
    match arrow.starts_with(['<', '\\', '/']) && !arrow.ends_with('>') {
        true => reader.message(to, from, is_dotted, false, said),
        false => reader.message(from, to, is_dotted, false, said),
    }
    true
}

/// An arrow from or to the edge of the diagram (`[`, `]`, `?`, or no name) has somebody outside at its end.
fn outside(name: &str) -> &str {
    match name.trim_matches(['x', 'o']) {
        "[" | "]" | "?" => "Client",
        _ if name.is_empty() => "Client",
        _ => name,
    }
}

/// Splits a line at its arrow. A colour in brackets belongs to the arrow, quotes to a name.
fn split_arrow(text: &str) -> Option<(&str, &str, &str)> {
    const SIGNS: [char; 6] = ['<', '>', '-', '\\', '/', '.'];
    let after_name = if text.starts_with('"') { name(text).0.len() } else { 0 };
    let head = &text[..text[after_name..].find(':').map_or(text.len(), |end| after_name + end)];
    let dash = after_name + head[after_name..].find('-')?;
    let start = head[..dash].trim_end_matches(['<', '\\', '/']).len();
    let mut end = dash;
    while let Some(sign) = head[end..].chars().next() {
        match sign {
            '[' => end += head[end..].find(']')? + 1,
            _ if SIGNS.contains(&sign) => end += 1,
            _ => break,
        }
    }
    // `->x B` and `->o B`: the message gets lost, or the arrow has a circle.
    let end = end + usize::from(head[end..].starts_with("x ") || head[end..].starts_with("o "));
    let (from, arrow, to) = (text[..start].trim(), &head[start..end], text[end..].trim());
    let is_line = arrow.len() > 1 && after_name == 0 && !from.is_empty() && !from.contains(' ');
    let is_arrow = arrow.contains(['<', '>', '\\', '/']) || is_line;
    (is_arrow && !to.is_empty()).then_some((from, arrow, to))
}
