//! Options that several commands have. The comments of their fields are the help.

use super::event_limit::default_limit;
use crate::base::limits::RUN_EVENTS;
use crate::base::texts::Language;
use crate::model::program::{Fault, Scenario};
use clap::builder::{PossibleValue, RangedI64ValueParser, TypedValueParser};
use clap::{Arg, Args};
use std::ffi::OsStr;

#[derive(Clone, Copy, Debug, Args)]
pub(super) struct EventsOption {
    /// Stop a run after N events [default: 1000000]
    #[arg(long, value_name = "N", value_parser = events_parser())]
    pub events: Option<u32>,
}

impl EventsOption {
    /// The limit of events for the run of a scenario with these faults.
    pub fn of_run(self, text: &str, scenario: &Scenario, faults: &[Fault]) -> u32 {
        self.events
            .unwrap_or_else(|| default_limit(text, scenario, faults, RUN_EVENTS))
    }
}

pub(super) fn events_parser() -> RangedI64ValueParser<u32> {
    clap::value_parser!(u32).range(1..=4_000_000_000)
}

/// Accepts a language code, also with a region (`de-CH`). Help and completions list the codes.
#[derive(Clone, Copy)]
pub(super) struct LanguageParser;

impl TypedValueParser for LanguageParser {
    type Value = Language;

    fn parse_ref(&self, command: &clap::Command, option: Option<&Arg>, code: &OsStr) -> Result<Language, clap::Error> {
        let codes = Language::ALL.map(Language::code).join(" or ");
        let parse = move |code: &str| Language::from_code(code).ok_or(format!("expected {codes}"));
        parse.parse_ref(command, option, code)
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        let codes = Language::ALL.map(Language::code);
        Some(Box::new(codes.into_iter().map(PossibleValue::new)))
    }
}
