//! Names a handler so that it is found in another version of the text.

use crate::base::texts::{self, Language};
use crate::change::edits::reading::words::name;
use crate::language::outline::{Block, Outline};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct HandlerName {
    pub service: String,
    /// Its first word: `receive`, `handle`, `every`.
    pub kind: String,
    /// The queue, function or table. Empty for a timer, whose times can change.
    pub subject: String,
    /// Number of earlier handlers of the service with the same kind and subject.
    namesakes: usize,
}

impl HandlerName {
    pub(super) fn of(service: &Block<'_>, handler: &Block<'_>) -> HandlerName {
        let (kind, subject) = kind_and_subject(handler);
        let earlier = service.children.iter().take_while(|other| other.line < handler.line);
        HandlerName {
            service: service.name().to_owned(),
            namesakes: earlier
                .filter(|other| kind_and_subject(other) == (kind.clone(), subject))
                .count(),
            kind,
            subject: subject.to_owned(),
        }
    }

    /// The handler that has this line.
    pub fn at(outline: &Outline<'_>, line: u32) -> Option<HandlerName> {
        let has_line = |block: &&Block<'_>| (block.line..=block.last_line).contains(&line);
        let service = outline.declared("service").find(has_line)?;
        Some(HandlerName::of(service, service.children.iter().find(has_line)?))
    }

    /// "on a message from `placed`", "in `save`".
    pub fn words(&self, language: Language) -> String {
        let words = texts::review_handler(language, &self.kind, &self.subject).to_string();
        match self.namesakes {
            0 => words,
            earlier => format!("{words} ({})", texts::review_namesake(language, &(earlier + 1))),
        }
    }

    pub fn find<'o>(&self, outline: &'o Outline<'_>) -> Option<&'o Block<'o>> {
        let service = outline.declared("service").find(|block| block.name() == self.service)?;
        let mut handlers = service.children.iter();
        handlers.find(|handler| HandlerName::of(service, handler) == *self)
    }
}

fn kind_and_subject<'t>(handler: &Block<'t>) -> (String, &'t str) {
    let kind = handler.words.first().map_or("", |word| word.text).to_lowercase();
    let has_subject = ["receive", "handle", "follow"].contains(&&*kind);
    let subject = name(handler.words.get(1..).unwrap_or_default());
    (kind, subject.filter(|_| has_subject).unwrap_or_default())
}
