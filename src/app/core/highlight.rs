//! Syntax highlighting: a line of the scenario text cut into coloured pieces. A text with errors is coloured like any other.

use crate::language::{self, Class};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    pub class: PieceClass,
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PieceClass {
    Plain,
    /// The word of the language that a line begins with.
    Keyword,
    Word,
    Text,
    Number,
    Comment,
    /// `mark:` in front of a statement.
    Label,
    Fault,
}

impl PieceClass {
    pub fn slug(self) -> &'static str {
        match self {
            PieceClass::Plain => "plain",
            PieceClass::Keyword => "keyword",
            PieceClass::Word => "word",
            PieceClass::Text => "text",
            PieceClass::Number => "number",
            PieceClass::Comment => "comment",
            PieceClass::Label => "label",
            PieceClass::Fault => "fault",
        }
    }
}

/// The pieces of one line; concatenated they are the line.
pub fn line(text: &str) -> Rc<[Piece]> {
    let is_fault = crate::language::fault_lines::is_fault_line(text);
    let mut pieces = PieceBuilder(Vec::new());
    let mut end = 0;
    for (range, class) in language::highlight(text) {
        let first = text[..range.start].trim().is_empty();
        let labels = first && text[range.end..].starts_with(':') && !text[range.end..].starts_with("::");
        let class = match class {
            Class::Comment => PieceClass::Comment,
            // Words of a fault line are names of steps and parties, also if they are keywords elsewhere.
            _ if is_fault => PieceClass::Fault,
            Class::Name | Class::Keyword if labels => PieceClass::Label,
            Class::Keyword if first => PieceClass::Keyword,
            Class::Keyword => PieceClass::Word,
            Class::Name => PieceClass::Plain,
            Class::Text => PieceClass::Text,
            Class::Number => PieceClass::Number,
        };
        let between = &text[end..range.start];
        let beside = if is_fault && end > 0 && class != PieceClass::Comment {
            PieceClass::Fault
        } else {
            PieceClass::Plain
        };
        pieces.push_symbols(beside, between);
        pieces.push(class, &text[range.clone()]);
        end = range.end;
    }
    pieces.push_symbols(PieceClass::Plain, &text[end..]);
    pieces.0.into()
}

struct PieceBuilder(Vec<Piece>);

impl PieceBuilder {
    /// Gives `->` and `->>` a colour. A text field can wrap after the hyphen, and no style prevents that; the colour shows that
    /// both parts are one operator.
    fn push_symbols(&mut self, class: PieceClass, text: &str) {
        let Some((before, after)) = text.split_once("->") else {
            return self.push(class, text);
        };
        let (operator, rest) = after.strip_prefix('>').map_or(("->", after), |rest| ("->>", rest));
        self.push(class, before);
        self.push(PieceClass::Keyword, operator);
        self.push(class, rest);
    }

    fn push(&mut self, class: PieceClass, text: &str) {
        match self.0.last_mut() {
            _ if text.is_empty() => {}
            Some(last) if last.class == class => last.text.push_str(text),
            _ => self.0.push(Piece {
                class,
                text: text.to_owned(),
            }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn classes(text: &str) -> Vec<(PieceClass, String)> {
        let pieces = line(text);
        let visible = pieces.iter().filter(|piece| !piece.text.trim().is_empty());
        visible
            .map(|piece| (piece.class, piece.text.trim().to_owned()))
            .collect()
    }

    #[test]
    fn highlighted_pieces_join_to_their_line() {
        for text in [
            "",
            "  mark: update outbox set sent = true -- 'x'",
            "  title en \"half",
            "  s = 'ü'|| 30s",
            "crash after A.b.1",
            "  x = a -> 'b'->>'c' ->",
        ] {
            let whole: String = line(text).iter().map(|piece| piece.text.as_str()).collect();
            assert_eq!(whole, text);
        }
    }

    #[test]
    fn words_texts_numbers_labels_and_faults_are_told_apart() {
        let step = classes("  mark: update outbox set n = 1 where id = 'a' -- why");
        assert_eq!(step[0], (PieceClass::Label, "mark".into()));
        assert!(step.contains(&(PieceClass::Word, "set".into())));
        assert!(step.contains(&(PieceClass::Number, "1".into())));
        assert!(step.contains(&(PieceClass::Text, "'a'".into())));
        assert_eq!(step.last(), Some(&(PieceClass::Comment, "-- why".into())));
        assert!(classes("  x = a->>'b'").contains(&(PieceClass::Keyword, "->>".into())));
        let fault = classes("crash after Shop.commit.1 -- here");
        assert_eq!(fault[0], (PieceClass::Fault, "crash after Shop.commit.1".into()));
        assert_eq!(fault[1], (PieceClass::Comment, "-- here".into()));
    }
}
