//! The scenario of a step or an answer: a text, the switches that are set in it, and the faults that replace those of the text.

use super::LessonError;
use super::former_relay_names::FormerRelayNames;
use crate::base::sorting::SharedSort;
use crate::base::texts;
use crate::change::edits::switches::{self, Switch};
use crate::judge::load::{self, TextError};
use crate::language::fault_lines;
use crate::language::outline::{Block, Outline, Words};
use crate::model::program::{Fault, FaultKind, Scenario};
use std::rc::Rc;
use std::sync::Arc;

/// Finding the switches of a text compiles about this many variants of it.
const SWITCH_VARIANTS: u64 = 40;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LessonDesign {
    /// Line that names it in the lesson file.
    pub line: u32,
    pub base: Arc<str>,
    pub settings: Vec<SwitchSetting>,
    /// Fault lines, each with its line break. `None` keeps the faults of the text.
    pub faults: Option<Vec<String>>,
    /// Line numbers of the faults in the lesson file. Empty for the design of an answer, whose errors point at the answer's line.
    pub fault_lines: Vec<u32>,
}

/// `switch KEY CHOICE`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SwitchSetting {
    pub line: u32,
    pub key: String,
    pub choice: String,
}

/// A text and its scenario.
#[derive(Clone)]
pub(super) struct Loaded {
    pub text: Rc<str>,
    pub scenario: Rc<Scenario>,
}

impl LessonDesign {
    pub fn load(&self, spent: &mut u64) -> Result<Loaded, LessonError> {
        // Faults go in last: they name the steps of the design that the switches make.
        let mut loaded = match self.faults {
            Some(_) => self.read(&without_faults(&self.base), spent)?,
            None => self.read(&self.base, spent)?,
        };
        let mut relays = FormerRelayNames::default();
        for setting in &self.settings {
            let switched = self.read(&setting.applied(&loaded, spent)?, spent)?;
            relays.note(&loaded.text, &switched.text);
            loaded = switched;
        }
        match &self.faults {
            Some(lines) => {
                let lines = Vec::from_iter(lines.iter().map(|line| relays.in_fault(line)));
                self.read(&with_fault_lines(&loaded.text, &lines), spent)
            }
            None => Ok(loaded),
        }
    }

    fn read(&self, text: &str, spent: &mut u64) -> Result<Loaded, LessonError> {
        Loaded::read(text, spent).map_err(|errors| {
            let first = errors.first();
            LessonError::new(self.line, |language| {
                first.map(|error| error.text(language)).unwrap_or_default()
            })
        })
    }
}

impl SwitchSetting {
    fn applied(&self, design: &Loaded, spent: &mut u64) -> Result<String, LessonError> {
        let all = design.switches(spent);
        let switch = switches::find(&all, &self.key).ok_or_else(|| missing_switch(self.line, &self.key, &all))?;
        switch
            .apply(&design.text, &design.scenario, &self.choice)
            .ok_or_else(|| {
                let names = quoted(switch.choices().iter().map(|choice| choice.name()));
                LessonError::new(self.line, |language| {
                    texts::lesson_no_choice(language, &self.choice, &self.key, &names)
                })
            })
    }
}

pub(super) fn missing_switch(line: u32, key: &str, all: &[Switch]) -> LessonError {
    let keys = quoted(all.iter().map(Switch::key));
    LessonError::new(line, |language| {
        texts::lesson_no_switch(language, &all.len(), &key, &keys)
    })
}

/// Lists words of the format in a message.
pub(super) fn quoted(words: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    Vec::from_iter(words.into_iter().map(|word| format!("`{}`", word.as_ref()))).join(", ")
}

impl Loaded {
    pub fn read(text: &str, spent: &mut u64) -> Result<Loaded, Vec<TextError>> {
        *spent += text.len() as u64;
        Ok(Loaded {
            scenario: Rc::new(load::read(text)?),
            text: text.into(),
        })
    }

    pub fn switches(&self, spent: &mut u64) -> Vec<Switch> {
        *spent += SWITCH_VARIANTS * self.text.len() as u64;
        switches::switches(&self.text, &self.scenario)
    }

    pub fn faults(&self) -> Vec<Fault> {
        self.scenario.bare_faults()
    }

    /// Returns its crashes, and its other faults.
    pub fn crashes_and_others(&self) -> (Vec<Fault>, Vec<Fault>) {
        let faults = self.faults().into_iter();
        faults.partition(|fault| fault.kind() == FaultKind::Crash)
    }

    /// Returns the text with these faults in place of its own.
    pub fn text_with(&self, faults: &[Fault]) -> String {
        if faults == self.faults() {
            return self.text.to_string();
        }
        with_fault_lines(
            &self.text,
            &Vec::from_iter(faults.iter().map(|fault| format!("{fault}\n"))),
        )
    }

    /// Returns the first line of the statement that has this line, or else the line itself.
    pub fn statement_start(&self, line: u32) -> u32 {
        let outline = Outline::new(&self.text);
        let mut blocks = outline.blocks.iter().flat_map(Block::descendants);
        let has_line = |block: &&Block<'_>| block.words.iter().any(|word| word.line == line);
        blocks.find(has_line).map_or(line, |block| block.line)
    }
}

pub(super) fn without_faults(text: &str) -> String {
    fault_lines::split(text).others.concat()
}

fn with_fault_lines(text: &str, lines: &[String]) -> String {
    let text = if text.ends_with('\n') {
        text.to_owned()
    } else {
        format!("{text}\n")
    };
    let split = fault_lines::split(&text);
    let home = split.home();
    fault_lines::join(&split.others, lines.iter().map(|line| (home, line.as_str())))
}

/// Returns the first line of each statement of the services, with its number.
pub fn statements(text: &str) -> Vec<(u32, String)> {
    let outline = Outline::new(text);
    let first_line = |block: &Block<'_>| {
        let count = block.words.partition_point(|word| word.line == block.line);
        (block.line, text[block.words[..count].span()].to_owned())
    };
    let bodies = outline.bodies();
    let nested = bodies.iter().flat_map(|body| &body.statements);
    let mut all: Vec<_> = nested.map(|statement| first_line(statement.block)).collect();
    // `at 0s publish …` has its statement on the line of the trigger.
    let triggers = outline.members("service", "at");
    all.extend(triggers.filter(|trigger| trigger.children.is_empty()).map(first_line));
    all.sort_shared_by_key(|(line, _)| *line);
    all
}
