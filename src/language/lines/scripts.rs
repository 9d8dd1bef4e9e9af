//! The lines of a pasted script that have no effect on its tables: the transaction around it, and the commands of psql.

use super::flat::{FlatLine, is_among};
use crate::language::fault::FAULT_LINE_WORDS;

/// First words of the declarations, which end a script.
const DECLARATIONS: &str = "database broker outside service promise allow expect";

const TRANSACTION_OPTIONS: &str = "transaction work isolation level serializable repeatable read committed write , ;";

/// Commands of psql that bring tables or rows. They stay errors.
const PSQL_WITH_EFFECT: [&str; 6] = ["copy", "gexec", "i", "include", "ir", "include_relative"];

/// The state of an `\if` of psql.
#[derive(Clone, Copy, PartialEq)]
enum Branch {
    Taken,
    /// A later branch may be taken.
    Skipped,
    /// An earlier branch was taken.
    Over,
    /// Its condition is a variable. The index is that of its line.
    Unknown(usize),
}

/// Removes the commands of psql below `database`, and the branches that it does not take. As in psql, a command can stand in the
/// middle of a statement. An `\if` with a variable stays, as an error, if statements depend on it.
pub(super) fn without_psql_commands(lines: Vec<FlatLine<'_>>) -> Vec<FlatLine<'_>> {
    let (mut is_in_database, mut branches) = (false, Vec::new());
    let mut stays = vec![false; lines.len()];
    for (index, line) in lines.iter().enumerate() {
        if is_declaration(line) {
            is_in_database = line.begins("database");
            branches.clear();
        }
        if is_in_database && let Some(command) = psql_command(line) {
            follow_branch(&command, index, &mut branches);
        } else if !branches
            .iter()
            .any(|branch| matches!(branch, Branch::Skipped | Branch::Over))
        {
            stays[index] = true;
            for branch in &branches {
                if let Branch::Unknown(condition) = branch {
                    stays[*condition] = true;
                }
            }
        }
    }
    let kept = lines.into_iter().zip(stays).filter(|(_, stays)| *stays);
    kept.map(|(line, _)| line).collect()
}

fn follow_branch(command: &[&str], index: usize, branches: &mut Vec<Branch>) {
    let by_condition = match command.get(1).map(|word| word.to_ascii_lowercase()).as_deref() {
        Some("true" | "t" | "on" | "yes" | "1") => Branch::Taken,
        Some("false" | "f" | "off" | "no" | "0") => Branch::Skipped,
        _ => Branch::Unknown(index),
    };
    match (command[0], branches.last_mut()) {
        ("if", _) => branches.push(by_condition),
        ("elif" | "else", Some(branch @ Branch::Taken)) => *branch = Branch::Over,
        ("elif", Some(branch @ Branch::Skipped)) => *branch = by_condition,
        ("else", Some(branch @ Branch::Skipped)) => *branch = Branch::Taken,
        // It is an error if statements follow: psql skips them, unless they come from a further file.
        ("q" | "quit", None | Some(Branch::Taken)) => branches.insert(0, Branch::Unknown(index)),
        ("endif", _) => drop(branches.pop()),
        _ => {}
    }
}

pub(super) fn is_declaration(line: &FlatLine<'_>) -> bool {
    line.indentation == 0 && (line.begins(DECLARATIONS) || FAULT_LINE_WORDS.iter().any(|word| line.begins(word)))
}

/// True for `begin`, `commit` or `end` with its options. Inside a statement the same line is a name.
pub(super) fn is_transaction_control(line: &FlatLine<'_>) -> bool {
    let is_control = line.begins("begin commit") || line.begins("start end") && line.tokens.len() > 1;
    let mut rest = line.tokens.iter().skip(1);
    is_control && rest.all(|token| is_among(token, TRANSACTION_OPTIONS)) && !line.ends_with(",")
}

/// The words of a command that brings no tables or rows.
fn psql_command<'t>(line: &FlatLine<'t>) -> Option<Vec<&'t str>> {
    let words = Vec::from_iter(line.text.trim_start().strip_prefix('\\')?.split_whitespace());
    (!PSQL_WITH_EFFECT.contains(words.first()?)).then_some(words)
}
