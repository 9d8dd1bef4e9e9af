//! Answers an error in a statement of a script: leaves out its table, the statement or one clause, or lets the error stand.

use super::clauses::{check_around, check_of, column_position, entries, is_computed, text_column};
use super::objects::{calls_writing_routine, object_name, type_omission};
use super::tables::{Table, Tables, changes_earlier_rows, declaration_keyword, is_index};
use super::usage::Usage;
use super::without_effect::is_without_effect;
use super::words::{has, has_pair, head, is_at, is_one_statement, left_out, name, name_at};
use crate::base::sorting::SharedSort;
use crate::language::ast::UNREADABLE_CHECK;
use crate::language::diagnostics::{Diagnostic, Mistake, NameKind, Problem};
use crate::language::lexer::{Token, TokenKind};
use crate::language::lines::{ObjectKind, ScriptObject, SourceLine};
use crate::language::parser::session_setting;
use crate::model::program::settings::{LeftOutPart, Omission};
use std::collections::BTreeSet;
use std::ops::Range;

/// Objects that are never made, or whose settings change no result.
const OTHER_OBJECTS: &str = "aggregate cast collation conversion database event foreign function group language materialized operator \
    policy procedure publication role routine rule server statistics tablespace text trigger user view";

/// Pairs of words in an `alter table` that changes no result. Row security spares the owner, and each policy is judged by itself.
const TABLE_SETTINGS: [(&str, &str); 2] = [("set", "without access"), ("enable disable", "row")];

/// Errors of one statement that are answered in one round. Each answer reads the whole statement.
const ANSWERS_MAX: usize = 8;

pub(super) struct Script<'s, 't> {
    pub tables: &'s Tables<'t>,
    pub usage: &'s Usage,
    pub objects: &'s [ScriptObject<'t>],
}

enum ErrorRemedy<'t> {
    Table(String),
    Statement(Omission),
    Clause(Range<usize>, Vec<Token<'t>>, Omission),
}

impl<'t> Script<'_, 't> {
    pub fn leave_out(&self, statements: &mut Vec<SourceLine<'t>>, errors: &[Diagnostic], parts: &mut Vec<LeftOutPart>) {
        let mut errors = Vec::from_iter(errors.iter().filter(|error| !is_slip(&error.problem)));
        errors.sort_shared_by_key(|error| (error.line, error.column));
        let mut unused = BTreeSet::new();
        statements.retain_mut(|statement| {
            let start = errors.partition_point(|error| error.line < statement.number);
            let end = errors.partition_point(|error| error.line <= statement.last());
            start == end || self.answer_all(statement, &errors[start..end], &mut unused, parts)
        });
        if unused.is_empty() {
            return;
        }

        let unused = self.tables.with_dependents(unused);
        statements.retain(|statement| {
            let tokens = statement.all_tokens();
            let is_unused = self
                .tables
                .subject(&tokens)
                .is_some_and(|table| unused.contains(&table));
            if is_unused && let Some(keyword) = declaration_keyword(&tokens) {
                parts.push(left_out(head(&tokens, keyword), Omission::Unused));
            }
            !is_unused
        });
    }

    /// Answers the errors of one statement. False if it is left out as a whole.
    fn answer_all(
        &self,
        statement: &mut SourceLine<'t>,
        errors: &[&Diagnostic],
        unused: &mut BTreeSet<String>,
        parts: &mut Vec<LeftOutPart>,
    ) -> bool {
        let mut tokens = statement.all_tokens();
        tokens.retain(|token| token.text != "\t");
        let mut replaced_until = (0, 0);
        for error in errors.iter().take(ANSWERS_MAX) {
            let place = (error.line, error.column);
            if place <= replaced_until {
                continue;
            }
            let position = tokens.partition_point(|token| (token.span.line, token.span.column) < place);
            match self.answer(&tokens, position, &error.problem) {
                Some(ErrorRemedy::Table(table)) => {
                    unused.insert(table);
                }
                Some(ErrorRemedy::Statement(reason)) => {
                    let end = tokens
                        .iter()
                        .position(|token| token.is_symbol("(") || token.is_symbol(";"));
                    parts.push(left_out(&tokens[..end.unwrap_or(tokens.len()).max(1)], reason));
                    return false;
                }
                Some(ErrorRemedy::Clause(clause, replacement, reason)) => {
                    let last = tokens[clause.end - 1].span;
                    replaced_until = (last.line, last.column);
                    parts.push(left_out(&tokens[clause.clone()], reason));
                    tokens.splice(clause, replacement);
                    statement.set_tokens(tokens.clone());
                }
                None => {}
            }
        }
        true
    }

    /// `position` is that of the token with the error.
    fn answer(&self, tokens: &[Token<'t>], position: usize, problem: &Problem) -> Option<ErrorRemedy<'t>> {
        if !is_one_statement(tokens) {
            return None;
        }
        if self.has_no_effect(tokens) {
            return Some(ErrorRemedy::Statement(Omission::WithoutEffect));
        }
        if is_at(tokens, 0, "create alter") && is_at(tokens, 1, "type domain") {
            let reason = type_omission(&name_at(tokens, 2)?, self.tables, self.usage)?;
            let is_renamed = has_pair(tokens, "rename", "to");
            return (reason == Omission::Unused && !is_renamed).then_some(ErrorRemedy::Statement(reason));
        }

        let subject = self.tables.subject(tokens)?;
        let Some(table) = self.tables.get(&subject) else {
            return self
                .is_view(&subject)
                .then_some(ErrorRemedy::Statement(Omission::Unused));
        };
        if table.is_pasted && !table.matters {
            return Some(ErrorRemedy::Table(subject));
        }
        if table.is_pasted && !table.has_initial_rows && changes_earlier_rows(tokens) {
            return Some(ErrorRemedy::Statement(Omission::WithoutEffect));
        }
        if is_index(tokens) && !tokens[1].is_word("unique") && (table.is_pasted || is_missing_feature(problem)) {
            return Some(ErrorRemedy::Statement(Omission::WithoutEffect));
        }
        if table.is_pasted && table.changes.is_empty() && only_restricts_rows(tokens) {
            return Some(ErrorRemedy::Statement(Omission::Unused));
        }

        let (clause, replacement, reason) = match check_around(tokens, position) {
            Some(check) if table.is_pasted || is_missing_feature(problem) => {
                let mut names = tokens[check.clone()].iter().filter_map(name);
                let is_written = names.any(|column| self.usage.writes(&subject, &column))
                    || table.has_other_name && !table.changes.is_empty();
                let condition = if is_written { UNREADABLE_CHECK } else { "true" };
                (check.clone(), check_of(condition, &tokens[check]), Omission::Check)
            }
            None if table.is_pasted => {
                let column = self.unread_column(tokens, position, (&subject, table))?;
                (column.clone(), text_column(&tokens[column]), Omission::Column)
            }
            _ => return None,
        };
        let written = &tokens[clause.clone()];
        let is_new = written
            .iter()
            .map(|token| token.text)
            .ne(replacement.iter().map(|token| token.text));
        let reason = if table.changes.is_empty() {
            Omission::Unused
        } else {
            reason
        };
        (is_new && !calls_writing_routine(written, self.objects)).then_some(ErrorRemedy::Clause(
            clause,
            replacement,
            reason,
        ))
    }

    fn has_no_effect(&self, tokens: &[Token<'_>]) -> bool {
        let code = tokens.split_last().filter(|(last, _)| last.is_symbol(";"));
        let code = code.map_or(tokens, |(_, code)| code);
        let is_quoted = |token: &Token<'_>| matches!(token.kind, TokenKind::Text(_) | TokenKind::Quoted(_));
        let words = Vec::from_iter(code.iter().map(|token| if is_quoted(token) { "" } else { token.text }));
        if session_setting(&words).is_some() {
            return false;
        }

        let changes_other = is_at(code, 0, "alter")
            && (is_at(code, 1, OTHER_OBJECTS) || is_at(code, 1, "index"))
            && !has(code, "rename");
        let is_dropped_alone = is_at(code, 1, "type domain sequence") && !has(code, "cascade");
        let drops_other = is_at(code, 0, "drop") && (is_at(code, 1, OTHER_OBJECTS) || is_dropped_alone);
        let is_setting = |(first, second): &(&str, &str)| has_pair(code, first, second);
        let changes_no_result = is_at(code, 0, "alter") && !has(code, ",") && TABLE_SETTINGS.iter().any(is_setting);
        // `pg_dump --clean` begins by dropping what it then makes.
        let cleans_up =
            is_at(code, 0, "alter drop") && has(code, "drop") && self.tables.is_above_tables(code[0].span.line);
        // `start` is rather the trigger of a service that lacks its first line.
        let is_listed = is_without_effect(&words) && !is_at(code, 0, "start");
        is_listed || changes_other || drops_other || changes_no_result || cleans_up
    }

    /// A view can have an index. If the view matters, it has an error of its own.
    fn is_view(&self, name: &str) -> bool {
        let mut views = self.objects.iter().filter(|object| object.kind == ObjectKind::View);
        views.any(|view| object_name(view).is_some_and(|view| view == name))
    }

    /// The definition of a column around a position, if nothing depends on the values of that column.
    fn unread_column(&self, tokens: &[Token<'_>], position: usize, table: (&str, &Table<'_>)) -> Option<Range<usize>> {
        let (table_name, table) = table;
        let entry = entries(tokens).into_iter().find(|entry| entry.contains(&position))?;
        let definition = entry.start + column_position(&tokens[entry.clone()])?..entry.end;
        let column = name(&tokens[definition.start])?;
        let is_checked = is_computed(&tokens[definition.clone()]) && table.constrains(&column, "check");
        let matters = is_checked || table.needs(&column) || self.usage.reads(table_name, &column);
        (!matters && position > definition.start).then_some(definition)
    }
}

/// True for a key, a check or the security of rows. A table without rows behaves the same without them.
fn only_restricts_rows(tokens: &[Token<'_>]) -> bool {
    let restricts = |entry: &[Token<'_>]| {
        is_at(entry, 0, "add") && column_position(entry).is_none() || has_pair(entry, "level", "security")
    };
    let changes = entries(tokens);
    is_index(tokens) || is_at(tokens, 0, "alter") && changes.into_iter().all(|entry| restricts(&tokens[entry]))
}

/// True for an error that PostgreSQL has too, so that no real schema causes it, and for one that a step causes.
fn is_slip(problem: &Problem) -> bool {
    match problem {
        Problem::Unknown {
            thing: NameKind::Column,
            name,
            ..
        } => {
            // `current_date` and `session_user` look like columns.
            let name = name.to_lowercase();
            !name.starts_with("current_") && !name.ends_with("user") && name != "localtime"
        }
        Problem::Twice { thing, .. } => *thing != NameKind::Table,
        Problem::Indentation | Problem::Tab | Problem::ValueCount { .. } => true,
        Problem::Mistake(Mistake::CachedOrder { .. } | Mistake::UnreadableCheck) => true,
        _ => problem.is_limit(),
    }
}

/// True for an error that no typing mistake explains.
fn is_missing_feature(problem: &Problem) -> bool {
    matches!(
        problem,
        Problem::NotInSql(_) | Problem::UnknownCharacter('&') | Problem::Mistake(Mistake::UnreadablePattern)
    )
}
