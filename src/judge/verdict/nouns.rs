//! Nouns for the entries of a relation in other languages than English, from `nouns.txt`.

use crate::base::texts::Language;
use crate::model::program::{Program, Relation};
use std::sync::LazyLock;

static NOUNS: &str = include_str!("nouns.txt");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Noun {
    /// "Bestellung".
    pub one: &'static str,
    /// "die Bestellung".
    pub object: &'static str,
    pub several: &'static str,
}

struct NounLine {
    language: &'static str,
    names: Vec<&'static str>,
    noun: Noun,
}

impl NounLine {
    fn read(line: &'static str) -> Option<NounLine> {
        let mut columns = line.split(" | ");
        let (language, names, forms, several) = (columns.next()?, columns.next()?, columns.next()?, columns.next()?);
        let (object, one) = (forms.split(',').next()?, forms.rsplit(' ').next()?);
        Some(NounLine {
            language,
            names: names.split(", ").collect(),
            noun: Noun { one, object, several },
        })
    }
}

/// Returns the lines of a language: the names of relations, and their noun.
fn lines(language: Language) -> impl Iterator<Item = (&'static [&'static str], Noun)> {
    // Each step of a drag names hundreds of entries.
    static ALL: LazyLock<Vec<NounLine>> = LazyLock::new(|| NOUNS.lines().filter_map(NounLine::read).collect());
    ALL.iter()
        .filter(move |line| line.language == language.code())
        .map(|line| (&line.names[..], line.noun))
}

/// True if the language has nouns of its own. English takes them from the names in the program.
pub(super) fn is_translated(language: Language) -> bool {
    lines(language).next().is_some()
}

/// Returns "table", "queue" or "outside".
pub(super) fn kind(relation: Relation) -> &'static str {
    match relation {
        Relation::Table { .. } | Relation::Changes { .. } => "table",
        Relation::Queue(_) | Relation::Dead(_) => "queue",
        Relation::Outside(_) => "outside",
    }
}

/// Returns the noun for the entries of a relation, if the language has one for its name, or if the name is such a noun.
pub(super) fn noun(program: &Program, relation: Relation, language: Language) -> Option<Noun> {
    let short_name = program.short_relation_name(relation);
    let listed = |name: String| lines(language).find(|(names, _)| names.iter().any(|known| *known == name));
    let is_own = |noun: &Noun| {
        [noun.one, noun.several]
            .iter()
            .any(|word| word.eq_ignore_ascii_case(short_name))
    };
    let (_, noun) = listed(program.relation_name(relation))
        .or_else(|| listed(format!("{} {short_name}", kind(relation))))
        .or_else(|| lines(language).find(|(_, noun)| is_own(noun)))?;
    Some(noun)
}

/// Returns the noun of a table that is named after its model, as `auth_user` is, if the list has that noun.
pub(super) fn of_model(table: &str, language: Language) -> Option<&str> {
    let model = table.rsplit('_').next()?;
    let plural = format!("table {model}s");
    let listed = |language| lines(language).find(|(names, _)| names.iter().any(|name| *name == plural));
    if is_translated(language) {
        return listed(language).map(|(_, noun)| noun.one);
    }
    Language::ALL.into_iter().find_map(listed).map(|_| model)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_line_is_read_and_each_name_has_one_noun() {
        let read = Language::ALL.into_iter().flat_map(lines).count();
        assert_eq!(read, NOUNS.lines().filter(|line| !line.starts_with('#')).count());
        for language in Language::ALL {
            let mut names: Vec<&str> = lines(language).flat_map(|(names, _)| names).copied().collect();
            names.sort_unstable();
            assert_eq!(names.windows(2).find(|pair| pair[0] == pair[1]), None);
        }
    }
}
