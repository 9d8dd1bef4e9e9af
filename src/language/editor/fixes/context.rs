//! An error with the tokens around it, for the rules.

use super::lined_text::{LinedText, TextLine};
use super::trial::FixTrial;
use super::{Correction, FixRule, NAME_RULES, SYNTAX_RULES, is_adjacent, is_syntax_error, write};
use crate::language::diagnostics::{Diagnostic, Expected, Fix, FixAction, Mistake, Problem, TokenClass};
use crate::language::lexer::Token;
use crate::model::program::{Program, Scenario, Service, TriggerKind};
use std::ops::Range;

/// An error and its place in the text.
pub struct ErrorContext<'c, 't> {
    pub source: &'c LinedText<'t>,
    pub trial: &'c FixTrial,
    /// The program as far as it was compiled; none if a declaration has an error.
    pub program: Option<&'c Program>,
    pub diagnostic: Diagnostic,
    pub line: usize,
    /// Index of the token with the error in its line; after the last one for an error at the end of the line.
    pub at: usize,
}

impl<'c, 't> ErrorContext<'c, 't> {
    fn new(
        source: &'c LinedText<'t>,
        trial: &'c FixTrial,
        program: Option<&'c Program>,
        diagnostic: Diagnostic,
    ) -> Option<ErrorContext<'c, 't>> {
        let line = (diagnostic.line as usize).checked_sub(1)?;
        let tokens = &source.lines.get(line)?.tokens;
        let ends_after = |token: &Token<'_>| token.span.column + token.span.length > diagnostic.column;
        let at = tokens.iter().position(ends_after).unwrap_or(tokens.len());
        // An expression within a sentence, as in `"Order {cause.id}"`, has no tokens of its own.
        let is_within = |token: &Token<'_>| token.span.column < diagnostic.column;
        if tokens.get(at).is_some_and(is_within) {
            return None;
        }
        Some(ErrorContext {
            source,
            trial,
            program,
            diagnostic,
            line,
            at,
        })
    }

    /// Gives an error its known mistake and its edit, if a rule has them.
    pub fn explain_in(
        source: &'c LinedText<'t>,
        trial: &'c FixTrial,
        scenario: Option<&'c Scenario>,
        error: &mut Diagnostic,
    ) {
        let program = scenario.map(|scenario| &*scenario.program);
        let context = ErrorContext::new(source, trial, program, error.clone());
        if let Some(context) = context.filter(|_| !matches!(error.problem, Problem::Mistake(_))) {
            context.explain(error);
        }
    }

    /// The same error, for rules that look at another token.
    pub fn at_token(&self, line: usize, at: usize) -> ErrorContext<'c, 't> {
        ErrorContext {
            diagnostic: self.diagnostic.clone(),
            line,
            at,
            ..*self
        }
    }

    /// Takes the first advice that holds.
    fn explain(&self, diagnostic: &mut Diagnostic) {
        let rules: &[FixRule] = match is_syntax_error(&self.diagnostic.problem) {
            true => &SYNTAX_RULES,
            false => &NAME_RULES,
        };
        let mut advice = rules.iter().flat_map(|rule| rule(self));
        let Some((advice, fix)) = advice.find_map(|advice| self.settled(advice)) else {
            if let Problem::Expected { near, .. } = &mut diagnostic.problem
                && !self.trial.is_over()
            {
                // The similar word would be an error, too.
                *near = None;
            }
            return;
        };
        if let Some(span) = advice.span {
            (diagnostic.line, diagnostic.column, diagnostic.length) = (span.line, span.column, span.length);
        }
        if let Some(mistake) = advice.mistake {
            diagnostic.problem = Problem::Mistake(mistake);
        }
        diagnostic.fix = fix.map(Box::new);
    }

    /// The advice with its first edit that holds; `None` if it then says nothing, or was a wrong guess.
    pub fn settled(&self, mut advice: Correction) -> Option<(Correction, Option<Fix>)> {
        let holds = |fix: &Fix| match advice.is_guess {
            _ if fix.action == FixAction::ReplaceTabs => true,
            // An excerpt of the text has a first line of its own.
            _ if fix.text.starts_with("scenario ") => self.trial.leaves_fewer(self.source, fix),
            _ if fix.action.moves_lines() => self.trial.leaves_fewer(self.source, fix),
            true => self.is_clean(fix),
            false => self.trial.is_accepted(self.source, self.line, fix),
        };
        let fix = std::mem::take(&mut advice.fixes).into_iter().find(holds);
        let is_known = advice.mistake.is_some() && !advice.is_guess;
        (is_known || fix.is_some()).then_some((advice, fix))
    }

    /// True if the statement has no error after this edit.
    pub fn is_clean(&self, fix: &Fix) -> bool {
        self.trial.is_clean(self.source, self.line, fix)
    }

    pub fn text_line(&self) -> Option<&'c TextLine<'t>> {
        self.source.lines.get(self.line)
    }

    pub fn tokens(&self) -> &'c [Token<'t>] {
        self.text_line().map_or(&[], |line| &line.tokens)
    }

    /// The token with the error.
    pub fn found(&self) -> Option<&'c Token<'t>> {
        self.tokens().get(self.at)
    }

    pub fn previous(&self) -> Option<&'c Token<'t>> {
        self.at.checked_sub(1).and_then(|at| self.tokens().get(at))
    }

    /// The token after `distance` others, from the one with the error.
    pub fn ahead(&self, distance: usize) -> Option<&'c Token<'t>> {
        self.tokens().get(self.at + distance)
    }

    /// Indexes of the first and last of the parts around the error that have no space between them.
    pub fn adjacent_run(&self, is_part: impl Fn(&Token<'_>) -> bool) -> (usize, usize) {
        let joins = |at: &usize| match self.tokens().get(*at..*at + 2) {
            Some([one, next]) => is_part(one) && is_part(next) && is_adjacent(one, next),
            _ => false,
        };
        let first = (0..self.at).rev().take_while(joins).last().unwrap_or(self.at);
        let last = (self.at..).take_while(joins).last().map_or(self.at, |at| at + 1);
        (first, last)
    }

    /// Range of a token of this line in the text.
    pub fn range(&self, token: &Token<'_>) -> Range<usize> {
        self.text_line().map_or(0..0, |line| line.range(token))
    }

    /// From one token of this line to another.
    pub fn range_to(&self, first: &Token<'_>, last: &Token<'_>) -> Range<usize> {
        self.range(first).start..self.range(last).end
    }

    /// From a token to the end of the line, without a comment.
    pub fn to_end(&self, first: &Token<'_>) -> Range<usize> {
        self.range(first).start..self.text_line().map_or(0, TextLine::code_end)
    }

    /// The place that the error names.
    pub fn place(&self) -> Range<usize> {
        let Diagnostic {
            line, column, length, ..
        } = self.diagnostic;
        self.source.offset(line, column)..self.source.offset(line, column + length)
    }

    pub fn expected(&self) -> &[Expected] {
        match &self.diagnostic.problem {
            Problem::Expected { expected, .. } => expected,
            _ => &[],
        }
    }

    pub fn expects(&self, class: TokenClass) -> bool {
        self.expected().contains(&Expected::A(class))
    }

    pub fn expects_word(&self, wanted: &str) -> bool {
        let is_wanted =
            |one: &Expected| matches!(one, Expected::Word(text) | Expected::Symbol(text) if *text == wanted);
        self.expected().iter().any(is_wanted)
    }

    /// True if the text has a service, database, broker or outside party with this name.
    pub fn is_party(&self) -> bool {
        let found = self.found().map(|found| found.text);
        found.is_some_and(|name| self.program.is_some_and(|program| parties(program).contains(&name)))
    }

    /// The service that has a handler with this name.
    pub fn service_with(&self, handler: &str) -> Option<&'c Service> {
        let handles = |service: &&Service| {
            let mut kinds = service.triggers.iter().map(|trigger| &trigger.kind);
            kinds.any(|kind| matches!(kind, TriggerKind::Handle { name, .. } if &**name == handler))
        };
        self.program?.services.iter().find(handles)
    }

    /// Advises to write something else in this place.
    pub fn instead(&self, range: Range<usize>, wanted: &str) -> Correction {
        let mistake = Mistake::Instead {
            found: self.source.slice(range.clone()).to_owned(),
            wanted: wanted.trim().to_owned(),
        };
        Correction::known(mistake, [write(range, wanted)])
    }

    pub fn guess_instead(&self, range: Range<usize>, wanted: &str) -> Correction {
        Correction {
            is_guess: true,
            ..self.instead(range, wanted)
        }
    }
}

/// Names of services, databases, brokers and outside parties.
pub fn parties(program: &Program) -> Vec<&str> {
    let services = program.services.iter().map(|service| &service.name);
    let databases = program.databases.iter().map(|database| &database.name);
    let brokers = program.brokers.iter().map(|broker| &broker.name);
    let outsides = program.outsides.iter().map(|outside| &outside.record.name);
    services
        .chain(databases)
        .chain(brokers)
        .chain(outsides)
        .map(|name| &**name)
        .collect()
}
