//! The declarations that have a syntax error. Their names are missing, so only some errors of the compiler are sure.

use crate::language::diagnostics::{Mistake, NameKind, Problem};
use crate::language::lexer::Token;
use crate::language::lines::SourceLine;
use std::collections::BTreeSet;

#[derive(Default)]
pub(crate) struct Unread {
    /// Their words, in lower case.
    words: BTreeSet<String>,
    /// The text is no scenario, or was not read to its end.
    pub is_all: bool,
}

impl Unread {
    pub fn add(&mut self, line: &SourceLine<'_>) {
        self.add_tokens(&line.tokens);
        self.add_tokens(&line.continuation().0);
    }

    pub fn add_tokens(&mut self, tokens: &[Token<'_>]) {
        for token in tokens {
            let text = token.text.trim_matches('"').to_lowercase();
            // A `do` block can have its statements in quotes.
            let words = text.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
            self.words.extend(words.map(str::to_owned));
            self.words.insert(text);
        }
    }

    pub fn add_name(&mut self, name: &str) {
        self.words.insert(name.to_lowercase());
    }

    pub fn is_empty(&self) -> bool {
        self.words.is_empty() && !self.is_all
    }

    /// True if the missing names cannot be the cause of this error.
    pub fn leaves_sure(&self, problem: &Problem) -> bool {
        use Problem::{BadLiteral, Colon, FreshInSql, NoColon, NotInSql, Unknown, ValueCount};
        match problem {
            _ if self.is_empty() || self.is_all => !self.is_all,
            Problem::Mistake(Mistake::DropsTable(_)) => true,
            Unknown {
                thing: NameKind::Field | NameKind::Relation | NameKind::Constraint,
                ..
            } => false,
            Unknown { name, .. } | NoColon(name) => {
                !name
                    .split(['.', '-'])
                    .any(|part| self.words.contains(&part.to_lowercase()))
                    && !self.words.contains(&name.to_lowercase())
            }
            BadLiteral { .. } | ValueCount { .. } => !self.words.contains("alter"),
            Colon(_) | FreshInSql | NotInSql(_) => true,
            _ => false,
        }
    }
}
