//! The declarations that have a syntax error. Their names are missing, so only some errors of the compiler are sure.

use crate::language::diagnostics::{NameKind, Problem};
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
        let tokens = [line.tokens.clone(), line.continuation().0].concat();
        self.words
            .extend(tokens.iter().map(|token| token.text.trim_matches('"').to_lowercase()));
    }

    pub fn is_empty(&self) -> bool {
        self.words.is_empty() && !self.is_all
    }

    /// True if the missing names cannot be the cause of this error.
    pub fn leaves_sure(&self, problem: &Problem) -> bool {
        use Problem::{BadLiteral, Colon, FreshInSql, NoColon, NotInSql, Unknown, ValueCount};
        match problem {
            _ if self.is_empty() || self.is_all => !self.is_all,
            Unknown {
                thing: NameKind::Field | NameKind::Relation,
                ..
            } => false,
            Unknown { name, .. } | NoColon(name) => {
                !name
                    .split(['.', '-'])
                    .any(|part| self.words.contains(&part.to_lowercase()))
                    && !self.words.contains(&name.to_lowercase())
            }
            BadLiteral { .. } | Colon(_) | FreshInSql | NotInSql(_) | ValueCount { .. } => true,
            _ => false,
        }
    }
}
