//! Idempotency keys of outside parties.

use crate::change::edits::reading::editable::Editable;
use crate::language::outline::{Block, Splice, Word, Words};
use crate::model::program::Relation;

/// Adds a unique key to the outside party at this index. `None` if it already has one.
pub fn with_key(editable: &Editable<'_>, index: u16, party: &Block<'_>) -> Option<Splice> {
    let outside = editable.scenario.program.outsides.get(usize::from(index))?;
    if !outside.record.uniques.is_empty() {
        return None;
    }
    let columns = party.words.inside().unwrap_or_default().items();
    let keys = identifying_columns(editable, index, party);
    let names: Vec<&str> = keys.iter().map(|column| column[0].text).collect();
    match (&*keys, columns.last()) {
        ([key], _) => Some(editable.appended(key, " unique")),
        ([_, ..], Some(last)) => Some(editable.appended(last, &format!(", unique ({})", names.join(", ")))),
        _ => None,
    }
}

/// The columns of the outside party at this index by which a promise finds its calls.
pub fn identifying_columns<'p>(editable: &Editable<'_>, index: u16, party: &'p Block<'p>) -> Vec<&'p [Word<'p>]> {
    let is_about_it = |promise: &&Block<'_>| {
        let mut compiled = editable.scenario.promises.iter();
        compiled.any(|other| other.line == promise.line && other.relations().get(1) == Some(&Relation::Outside(index)))
    };
    let promises: Vec<&Block<'_>> = editable.declared("promise").filter(is_about_it).collect();
    let columns = party.words.inside().unwrap_or_default().items();
    let identifies = |column: &&[Word<'_>]| {
        let field = format!("effect . {}", column[0].text);
        promises.iter().any(|promise| promise.words.has(&field))
    };
    columns.into_iter().filter(identifies).collect()
}
