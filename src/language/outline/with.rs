//! The statement behind a `with`.

use super::words::{Word, Words};

const WRITES: [&str; 3] = ["insert", "update", "delete"];

/// The part of a `with` that does its work: the one that writes, or else the select that gives its rows. Other requests stay as they are.
pub(crate) fn main_part<'w, 't>(request: &'w [Word<'t>]) -> &'w [Word<'t>] {
    if !request.begins("with") {
        return request;
    }

    let mut depth = 0;
    let start = request.iter().position(|word| {
        depth += word.nesting();
        depth == 0 && (word.is("select") || WRITES.iter().any(|verb| word.is(verb)))
    });
    let Some(start) = start else { return request };
    let (definitions, last) = (request[1..start].items(), &request[start..]);

    let parts = definitions
        .iter()
        .filter_map(|definition| definition.behind("as")?.inside());
    let write = std::iter::once(last)
        .chain(parts)
        .find(|part| WRITES.iter().any(|verb| part.begins(verb)));
    let source = || {
        let name = last.behind("from")?.first()?.text;
        definitions
            .iter()
            .find(|definition| definition.begins(name))?
            .behind("as")?
            .inside()
    };
    write.or_else(source).unwrap_or(last)
}
