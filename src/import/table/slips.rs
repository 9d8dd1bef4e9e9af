//! Errors in the comments of a diagram, and in its exact form.

use super::LineReading;
use crate::base::texts::{self, Language};
use crate::import::read::diagram::UnreadReason;
use crate::language::Diagnostic;
use crate::model::program::product;

/// An error at a line of a diagram. The table shows a guess in the place of a wrong comment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableError {
    pub line: u32,
    pub(crate) slip: Slip,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Slip {
    Word(String),
    NoName(String),
    Addition(String),
    /// More steps than this limit.
    TooMany(usize),
    Role(String),
    /// A role with an unknown product, or a product for another role than `broker`.
    Product(String),
    NoParty(String),
    /// A step between parties that cannot do it.
    Misfit(String),
    /// The literal SQL of an arrow does something else than its comment.
    Contradicts {
        sql: String,
        steps: String,
    },
    /// The SQL of a relay asks for another status than the rows have when they reach it.
    NoRows {
        selected: String,
        given: String,
    },
    /// A step in a flow that is told again, and that its first telling lacks.
    NotRun(String),
    /// A comment that belongs to no line, or to one that has a comment.
    Misplaced,
    /// An answer to a question that does not come up.
    NotAsked,
    /// The answer that a misspelled one is nearest to.
    NearAnswer(&'static str),
    PromiseForm,
    /// The names that a promise can use.
    NoEffect(String),
    /// A line of a confirmed diagram without a comment.
    Missing,
    /// The language refuses the statement of an arrow.
    Refused,
    /// The scenario for the whole file has this error, and leaving out lines does not cure it.
    NoScenario(Diagnostic),
    Unread(UnreadReason),
    ExactForm(LineReading),
}

impl Slip {
    pub fn at(self, line: u32) -> TableError {
        TableError { line, slip: self }
    }
}

impl TableError {
    /// Says what is wrong and how to cure it, without the line.
    pub fn text(&self, language: Language) -> String {
        match &self.slip {
            Slip::Word(word) => texts::slip_word(language, word),
            Slip::NoName(verb) => texts::slip_no_name(language, verb),
            Slip::Addition(words) => texts::slip_addition(language, words),
            Slip::TooMany(limit) => texts::slip_too_many(language, limit),
            Slip::Role(role) => texts::slip_role(language, role),
            Slip::Product(role) => {
                let products: Vec<&str> = product::all().iter().map(|product| product.name).collect();
                texts::slip_product(language, &products.join(", "), role)
            }
            Slip::Contradicts { sql, steps } => texts::slip_contradicts(language, sql, steps),
            Slip::NoRows { selected, given } => texts::slip_no_rows(language, given, selected),
            Slip::NotRun(step) => texts::slip_not_run(language, step),
            Slip::NoParty(name) => texts::slip_no_party(language, name),
            Slip::Misfit(step) => texts::slip_misfit(language, step),
            Slip::Misplaced => texts::slip_misplaced(language).to_owned(),
            Slip::NotAsked => texts::slip_not_asked(language).to_owned(),
            Slip::NearAnswer(answer) => texts::slip_near_answer(language, answer),
            Slip::PromiseForm => texts::slip_promise_form(language).to_owned(),
            Slip::NoEffect(names) => texts::slip_no_effect(language, names),
            Slip::Missing => texts::slip_missing(language).to_owned(),
            Slip::Refused => texts::slip_refused(language).to_owned(),
            Slip::NoScenario(error) => texts::slip_no_scenario(language, &error.text(language)),
            Slip::Unread(reason) => reason.text(language).to_owned(),
            Slip::ExactForm(error) => error.text(language),
        }
    }
}
