//! A comment as a list of parts. It is written as Markdown here, and as a preview by the page.

use super::CommentLink;
use super::markdown::{cell, code, escaped, fenced, with_code};
use crate::base::texts::{self, Language};
use crate::base::xml;

/// In `text` fields, items and cells, the pieces between backticks are code. All else is plain text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    Paragraph(Sentence),
    List(Vec<Sentence>),
    /// The first row has the heads.
    Table(Vec<Vec<String>>),
    Code {
        notation: &'static str,
        code: String,
    },
    /// A closed block with its title.
    Folded(String, Vec<Part>),
    /// With its label.
    Link(CommentLink, &'static str),
}

/// A text that may begin with bold words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    pub lead: String,
    /// Follows the lead without a space of its own.
    pub text: String,
}

impl Sentence {
    pub fn plain(text: impl Into<String>) -> Sentence {
        Sentence::led("", text)
    }

    pub fn led(lead: impl Into<String>, text: impl Into<String>) -> Sentence {
        Sentence {
            lead: lead.into(),
            text: text.into(),
        }
    }

    fn markdown(&self) -> String {
        if self.lead.is_empty() {
            return with_code(&self.text);
        }
        let space = if self.text.starts_with(' ') { " " } else { "" };
        format!("**{}**{space}{}", escaped(&self.lead), with_code(&self.text))
    }
}

impl Part {
    pub(super) fn text(text: impl Into<String>) -> Part {
        Part::Paragraph(Sentence::plain(text))
    }

    pub(super) fn heading(title: &str) -> Part {
        Part::Paragraph(Sentence::led(title, ""))
    }

    pub(super) fn items(items: impl IntoIterator<Item = String>) -> Part {
        Part::List(items.into_iter().map(Sentence::plain).collect())
    }

    fn markdown(&self, language: Language) -> String {
        match self {
            Part::Paragraph(sentence) => sentence.markdown(),
            Part::List(items) => Vec::from_iter(items.iter().map(|item| format!("- {}", item.markdown()))).join("\n"),
            Part::Table(rows) => table(rows),
            Part::Code { notation, code } => fenced(notation, code.trim_end()),
            // Markdown within the block needs an empty line on each side.
            Part::Folded(title, parts) => format!(
                "<details><summary>{}</summary>\n\n{}\n</details>",
                xml::escaped(title),
                markdown(parts, language)
            ),
            Part::Link(link, label) => link.markdown(label, language),
        }
    }
}

impl CommentLink {
    pub(super) fn markdown(&self, label: &str, language: Language) -> String {
        match self {
            CommentLink::Address(address) => format!("[{label}]({address})"),
            CommentLink::Command(command) => texts::share_command(language, &code(command)),
            CommentLink::Missing(reason) => escaped(reason),
        }
    }
}

pub(super) fn markdown(parts: &[Part], language: Language) -> String {
    Vec::from_iter(parts.iter().map(|part| part.markdown(language))).join("\n\n") + "\n"
}

fn table(rows: &[Vec<String>]) -> String {
    let line = |row: &Vec<String>| format!("| {} |", Vec::from_iter(row.iter().map(|text| cell(text))).join(" | "));
    let mut lines = Vec::from_iter(rows.iter().map(line));
    if let Some(heads) = rows.first() {
        lines.insert(1, format!("|{}", "---|".repeat(heads.len())));
    }
    lines.join("\n")
}
