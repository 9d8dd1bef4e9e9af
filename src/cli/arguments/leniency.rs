//! Accepts a file whose name begins with `-`, and a request for help on an invalid line. Warns of a repeated option.

use super::PROGRAM;
use crate::cli::terminal::warn_no_effect;
use clap::{Arg, ArgAction, ArgMatches, Command, Error};
use std::ffi::OsString;
use std::path::Path;

pub(super) fn matches(mut program: Command, arguments: Vec<OsString>) -> Result<ArgMatches, Error> {
    let arguments = with_dashes_as_files(arguments);
    let matches = match parsed(&mut program, &arguments) {
        Err(error) if error.use_stderr() => return Err(requested_help(&mut program, &arguments).unwrap_or(error)),
        parsed => parsed?,
    };
    if let Some(command) = matches.subcommand_name() {
        warn_of_repeated(program.find_subcommand(command).unwrap_or(&program), &arguments);
    }
    Ok(matches)
}

fn parsed(program: &mut Command, arguments: &[OsString]) -> Result<ArgMatches, Error> {
    program.try_get_matches_from_mut([PROGRAM.into()].iter().chain(arguments))
}

/// Reads `-draft.crash` as a path if it exists, or if the command needs no existing one.
fn with_dashes_as_files(arguments: Vec<OsString>) -> Vec<OsString> {
    let may_be_new = arguments.first().is_some_and(|first| first == "pages");
    let as_file = |argument: OsString| {
        let is_path = match argument.as_encoded_bytes() {
            b"-h" | b"-V" | [b'-', b'-', ..] => false,
            [b'-', _, ..] => may_be_new || Path::new(&argument).exists(),
            _ => false,
        };
        match is_path {
            true => Path::new(".").join(argument).into(),
            false => argument,
        }
    };
    arguments.into_iter().map(as_file).collect()
}

/// Returns the help if an invalid command line asks for it: that of its command, or else the overview.
fn requested_help(program: &mut Command, arguments: &[OsString]) -> Option<Error> {
    let is_help_option = |word: &OsString| word == "--help" || word == "-h";
    let topic = match arguments {
        [help, topic, ..] if help == "help" => topic,
        [topic, rest @ ..] if rest.iter().any(is_help_option) => topic,
        _ => return None,
    };
    if program.find_subcommand(topic).is_some() {
        return parsed(program, &["help".into(), topic.clone()]).err();
    }
    if !is_help_option(topic) {
        warn_no_effect(&format!("`{}`", topic.display()), "there is no such command");
    }
    parsed(program, &["help".into()]).err()
}

/// An option with one value takes the last.
fn warn_of_repeated(command: &Command, arguments: &[OsString]) {
    let single = command.get_arguments();
    let single = single.filter(|option| matches!(option.get_action(), ArgAction::Set));
    for option in single.filter_map(Arg::get_long).map(|name| format!("--{name}")) {
        let is_it = |word: &&OsString| word.to_string_lossy().split('=').next() == Some(&option);
        if arguments.iter().filter(is_it).count() > 1 {
            warn_no_effect(&format!("the first {option}"), "the last one counts");
        }
    }
}
