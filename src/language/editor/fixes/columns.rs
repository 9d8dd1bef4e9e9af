//! Columns of a new declaration: their names from the statement that uses them, their types from its values.

use super::{Correction, ErrorContext, insert};
use crate::language::diagnostics::{Diagnostic, Fix, Mistake, NameKind, Problem};
use crate::language::lexer::{Token, TokenKind};

/// Parts of a column's name that tell its type.
const NAMES: [(&str, &str); 3] = [
    (
        "name state status note text title email body type kind key address message event",
        "text",
    ),
    ("at time date created updated since", "timestamptz"),
    ("is has sent done paid active processed published", "boolean"),
];

/// Types that a column can get from the first error about it.
const TYPES: [&str; 6] = ["text", "int", "boolean", "timestamptz", "interval", "numeric"];

/// Changes of a declaration until the statement accepts it.
const CHANGES_MAX: usize = 8;

/// The probable type of a column with this name.
pub fn probable_type(name: &str) -> &'static str {
    let name = name.to_ascii_lowercase();
    let is_told = |known: &str| name.split('_').any(|part| super::among(part, known));
    NAMES
        .iter()
        .find(|(known, _)| is_told(known))
        .map_or("int", |(_, kind)| kind)
}

/// Names and types.
pub struct NewColumns(Vec<(String, &'static str)>);

impl NewColumns {
    /// A column with the type of its value, if that is a literal.
    pub fn one(name: &str, value: Option<&Token<'_>>) -> NewColumns {
        let kind = match value.map(|value| &value.kind) {
            Some(TokenKind::Text(_)) => "text",
            Some(TokenKind::Int(_)) => "int",
            _ => probable_type(name),
        };
        NewColumns(vec![(name.to_owned(), kind)])
    }

    fn all(columns: impl IntoIterator<Item = NewColumns>) -> NewColumns {
        let columns: Vec<_> = columns.into_iter().flat_map(|columns| columns.0).collect();
        match columns.is_empty() {
            true => NewColumns::one("id", None),
            false => NewColumns(columns),
        }
    }

    /// The fields of a request.
    pub fn requested(tokens: &[Token<'_>]) -> NewColumns {
        let items = tokens.split(|token| token.is_symbol(",") || token.is_symbol("("));
        NewColumns::all(items.filter_map(|item| match item {
            [name, equals, rest @ ..] if equals.is_symbol("=") => Some(NewColumns::one(name.text, rest.first())),
            _ => None,
        }))
    }

    /// The columns of `insert into t (a, b) values (1, 2)`.
    pub fn inserted(tokens: &[Token<'_>]) -> NewColumns {
        let mut lists = tokens.split(|token| token.is_symbol("(")).skip(1);
        let mut items = || -> Vec<&Token<'_>> {
            let list = lists
                .next()
                .unwrap_or_default()
                .iter()
                .take_while(|token| !token.is_symbol(")"));
            list.filter(|token| !token.is_symbol(",")).collect()
        };
        let (names, values) = (items(), items());
        // Values of several tokens, such as `:id`, say nothing about the type.
        let value = |index: usize| values.get(index).copied().filter(|_| values.len() == names.len());
        let columns = names.iter().enumerate();
        NewColumns::all(columns.map(|(index, name)| NewColumns::one(name.text, value(index))))
    }

    /// As in a declaration; `first` follows the first column.
    pub fn text(&self, first: &str) -> String {
        let columns = self.0.iter().enumerate().map(|(index, (name, kind))| match index {
            0 => format!("{name} {kind}{first}"),
            _ => format!("{name} {kind}"),
        });
        columns.collect::<Vec<_>>().join(", ")
    }

    /// Adds missing columns and corrects types, as the compiler asks for them.
    pub fn adapt(mut self, context: &ErrorContext<'_, '_>, declaration: impl Fn(&NewColumns) -> Fix) -> Option<Fix> {
        for _ in 0..CHANGES_MAX {
            let fix = declaration(&self);
            let errors = context.trial.checked(&fix.apply(context.source.text))?.diagnostics;
            let own = context.diagnostic.line as usize + fix.text.matches('\n').count();
            let mut later = errors.iter().filter(|error| error.line as usize >= own);
            if !later.any(|error| self.learn(error)) {
                return Some(fix);
            }
        }
        None
    }

    /// True if the error tells something about a column.
    fn learn(&mut self, error: &Diagnostic) -> bool {
        match &error.problem {
            Problem::Unknown {
                thing: NameKind::Column | NameKind::Field,
                name,
                known,
                ..
            } if known.iter().all(|name| self.0.iter().any(|(own, _)| **own == **name)) => {
                self.0.push((name.to_string(), probable_type(name)));
                true
            }
            Problem::ColumnType { column, found, .. } => {
                let kind = TYPES.iter().find(|kind| *kind == found);
                let own = self.0.iter_mut().find(|(name, _)| **name == **column);
                match (own, kind) {
                    (Some((_, own)), Some(kind)) if own != kind => {
                        *own = kind;
                        true
                    }
                    _ => false,
                }
            }
            _ => false,
        }
    }
}

/// A column without a type, and a declaration without columns.
pub fn missing(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let (Some(line), Some(previous)) = (context.text_line(), context.previous()) else {
        return Vec::new();
    };
    let advice = match context.found() {
        Some(found) if found.is_word("auto_increment") || found.is_word("autoincrement") => {
            Some(context.guess_instead(context.range_to(previous, found), "serial"))
        }
        Some(found) if context.expects_word("timestamptz") && !TYPES.contains(&previous.text) => {
            let ends_column = super::among(found.text, ", ) primary not unique default");
            let kind = probable_type(previous.text);
            let mistake = Mistake::MissingBefore {
                missing: kind.to_owned(),
                before: found.text.to_owned(),
            };
            let fix = insert(context.range(previous).end, &format!(" {kind}"));
            ends_column.then(|| Correction::known(mistake, [fix]))
        }
        None if context.expects_word("(") && (line.starts_with("outside") || line.starts_with("table")) => {
            let declaration = |columns: &NewColumns| insert(line.code_end(), &format!(" ({})", columns.text("")));
            let fix = NewColumns::one("id", None).adapt(context, declaration);
            fix.map(|fix| Correction::guess(Mistake::MissingAtEnd(fix.text.trim().to_owned()), [fix]))
        }
        _ => None,
    };
    advice.into_iter().collect()
}
