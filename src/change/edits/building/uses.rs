//! Replaces one name in its declaration and in all of its uses.
//!
//! The compiler finds the uses: once the declaration has the new name, each of them is an error. So a column or a variable of the same
//! spelling stays as it is. The names of instances, the faults and the marks of switches, which it does not check, follow afterwards.

use super::named::Named;
use super::spelling::is_in_word;
use crate::base::sorting::SharedSort;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::switches::{with_marks_renamed, with_set_aside_changed};
use crate::change::edits::writing::fault_places::{after_steps_renamed, with_faults_changed};
use crate::language::outline::{Block, Outline, WordKind, Words};
use crate::language::{Diagnostic, errors_of, parse_if_valid};
use crate::model::program::part::Part;
use crate::model::program::{Program, Scenario};
use std::ops::Range;

/// Returns the text with the new name. `None` if it does not compile with that name.
pub(super) fn with_name(text: &str, scenario: &Scenario, named: Named, new: &str) -> Option<String> {
    let program = &scenario.program;
    let (key, old) = (named.key(program), named.name(program));
    let rename = |text: &str| in_code(text, &key, new);
    let mut text = rename(&with_set_aside_changed(text, &rename))?;
    if named.owner(program) == named {
        let name = new.into();
        text = with_faults_changed(&text, &|fault| fault.with_party_renamed(old, &name));
    }
    if matches!(named, Named::Part(Part::Service(_) | Part::Outside(_))) {
        text = with_marks_renamed(&text, old, new);
    }
    let changed = parse_if_valid(&text)?.program;
    for part in Part::all(program) {
        let Some(relation) = part.relation() else { continue };
        let stated = |program: &Program| match part {
            Part::Queue(_) => format!("-- end queue {}:", part.name(program)),
            _ => format!("-- end {}:", program.relation_name(relation)),
        };
        text = text.replace(&stated(program), &stated(&changed));
    }
    Some(after_steps_renamed(program, &text, &changed))
}

/// Renames the part or topic with this key in declarations, statements and promises. The lines keep their numbers.
fn in_code(text: &str, key: &str, new: &str) -> Option<String> {
    let scenario = parse_if_valid(text)?;
    let named = Named::find(&scenario.program, key)?;
    let old = named.name(&scenario.program);
    let editable = Editable::new(text, &scenario);
    let declaration = named.declaration(&editable)?;
    let declared = match named {
        Named::Part(Part::Table { .. }) => &declaration.words[..declaration.words.locate("(")?.start],
        _ => &declaration.words[..2],
    };

    let mut uses = Uses::new(text, old, new);
    uses.is_of_owner = matches!(named, Named::Part(Part::Database(_) | Part::Broker(_)));
    let mut known = vec![declared.last()?.span()];
    if let Named::Part(database @ Part::Database(_)) = named {
        known.extend(uses_of_database(&editable, database));
    }
    uses.take_in_each(known);
    loop {
        let errors = errors_of(&uses.text);
        if errors.is_empty() {
            break;
        }
        let outline = Outline::new(&uses.text);
        let places = Vec::from_iter(errors.iter().map(|error| bytes_of(&outline, error)));
        if uses.take_in_each(places) == 0 {
            return None;
        }
    }
    Some(match named {
        Named::Part(Part::Service(_)) => with_instances_renamed(&uses.text, old, new),
        _ => uses.text,
    })
}

/// The uses that errors do not lead to. Without its database, each table of a service is an error. And a service with one database takes
/// any name before a table for a schema.
fn uses_of_database(editable: &Editable<'_>, database: Part) -> Vec<Range<usize>> {
    let program = &editable.scenario.program;
    let name = database.name(program);
    let tables = database.members(program).into_iter();
    let qualified = Vec::from_iter(tables.map(|table| format!("{name}.{}", table.name(program))));
    let qualifies = |at: usize| {
        let mut rests = qualified
            .iter()
            .filter_map(|table| editable.text[at..].strip_prefix(table.as_str()));
        rests.any(|rest| !rest.starts_with(is_in_word))
    };

    let mut uses = Vec::new();
    for service in editable.declared("service") {
        let connections = service.words.iter().skip(2).filter(|word| word.text == name);
        let words = service.descendants().into_iter().flat_map(|block| &block.words);
        let qualifiers = words.filter(|word| qualifies(word.at));
        uses.extend(connections.chain(qualifiers).map(|word| word.span()));
    }
    uses
}

/// The place of an error in the text.
pub(super) fn bytes_of(outline: &Outline<'_>, error: &Diagnostic) -> Range<usize> {
    let start = outline.line_start(error.line);
    let byte_of = |column: u32| {
        let character = outline.text[start..]
            .char_indices()
            .nth(column.saturating_sub(1) as usize);
        character.map_or(outline.text.len(), |(at, _)| start + at)
    };
    byte_of(error.column)..byte_of(error.column + error.length)
}

/// A text, and the words in it that are spelled like the old name and have not been replaced.
struct Uses<'n> {
    text: String,
    left: Vec<Range<usize>>,
    new: &'n str,
    /// The name is that of a database or broker.
    is_of_owner: bool,
}

impl<'n> Uses<'n> {
    fn new(text: &str, old: &str, new: &'n str) -> Uses<'n> {
        // The name of a table can be written in capitals.
        let (small_text, small_name) = (text.to_ascii_lowercase(), old.to_ascii_lowercase());
        let found = small_text.match_indices(&small_name).map(|(at, _)| at..at + old.len());
        let is_whole = |word: &Range<usize>| {
            !text[..word.start].ends_with(is_in_word) && !text[word.end..].starts_with(is_in_word)
        };
        Uses {
            text: text.to_owned(),
            left: found.filter(is_whole).collect(),
            new,
            is_of_owner: false,
        }
    }

    /// Returns the number of words that it has replaced.
    fn take_in_each(&mut self, mut places: Vec<Range<usize>>) -> usize {
        // From the end, so that the other places stay true.
        places.sort_shared_by(|one, other| other.start.cmp(&one.start));
        places.dedup();
        places.into_iter().filter(|place| self.take_in(place.clone())).count()
    }

    /// Replaces one word that touches these bytes. In `orders.orders` the first is the owner, and the last its table. Returns false if no word is there.
    fn take_in(&mut self, bytes: Range<usize>) -> bool {
        let touches = |word: &Range<usize>| word.start < bytes.end && bytes.start < word.end;
        // An unknown owner can be reported at its table.
        let qualifies = |word: &Range<usize>| self.text.get(word.end..bytes.start) == Some(".");
        let found = match self.is_of_owner {
            true => self.left.iter().position(|word| qualifies(word) || touches(word)),
            false => self.left.iter().rposition(touches),
        };
        let Some(index) = found else {
            return false;
        };
        let word = self.left.remove(index);
        self.text.replace_range(word.clone(), self.new);
        for later in &mut self.left[index..] {
            *later = later.start - word.len() + self.new.len()..later.end - word.len() + self.new.len();
        }
        true
    }
}

/// Renames the texts that name an instance: `'Shop#1'`.
fn with_instances_renamed(text: &str, old: &str, new: &str) -> String {
    let (outline, start) = (Outline::new(text), format!("'{old}#"));
    let words = outline
        .blocks
        .iter()
        .flat_map(Block::descendants)
        .flat_map(|block| &block.words);
    let instances = words.filter(|word| word.kind == WordKind::Text && word.text.starts_with(&start));
    let splices = instances.map(|word| (word.at..word.at + start.len(), format!("'{new}#")));
    outline.spliced(splices.collect())
}
