//! Judges the functions, triggers, views and other objects of a script. One that matters gets an error with advice.

use super::Refusals;
use super::tables::Tables;
use super::triggers::{Trigger, WRITING};
use super::usage::Usage;
use super::words::{calls, has, head, left_out, name, name_at, names_behind, names_within};
use crate::language::compile::is_function;
use crate::language::diagnostics::{Diagnostic, Mistake, Problem};
use crate::language::lexer::Token;
use crate::language::lines::{ObjectKind, ScriptObject, SourceLine};
use crate::model::program::settings::{LeftOutPart, Omission};
use std::collections::{BTreeMap, BTreeSet};

/// The function of a trigger, whether it decides the row, and the changes that fire it.
type Firing = (String, bool, BTreeSet<&'static str>);

pub(super) struct Judge<'a, 't> {
    usage: &'a Usage,
    /// The definitions of each function and procedure.
    routines: BTreeMap<String, Vec<&'a ScriptObject<'t>>>,
    /// The columns that a function sets. Many triggers can share one long function.
    effects: BTreeMap<Firing, Option<Vec<String>>>,
    views: BTreeSet<String>,
    /// The names that are called in the lines with an error.
    missing: BTreeSet<String>,
    /// The names that are called anywhere.
    called: BTreeSet<String>,
}

impl<'a, 't> Judge<'a, 't> {
    pub fn new(
        objects: &'a [ScriptObject<'t>],
        usage: &'a Usage,
        lines: &[SourceLine<'t>],
        errors: &[Diagnostic],
    ) -> Self {
        let named = |kind| {
            let objects = objects.iter().filter(move |object| object.kind == kind);
            objects.filter_map(|object| Some((object_name(object)?, object)))
        };
        let mut routines = BTreeMap::<_, Vec<_>>::new();
        for (name, routine) in named(ObjectKind::Routine) {
            routines.entry(name).or_default().push(routine);
        }

        let mut tokens = Vec::from_iter(lines.iter().flat_map(SourceLine::all_tokens));
        let called = calls(&tokens).into_iter().collect();
        let error_lines = BTreeSet::from_iter(errors.iter().map(|error| error.line));
        tokens.retain(|token| error_lines.contains(&token.span.line));
        Judge {
            usage,
            routines,
            effects: BTreeMap::new(),
            views: named(ObjectKind::View).map(|(name, _)| name).collect(),
            missing: calls(&tokens).into_iter().collect(),
            called,
        }
    }

    /// `None` if the object matters.
    pub fn omission(&mut self, object: &ScriptObject<'_>, tables: &Tables<'_>) -> Option<LeftOutPart> {
        let unused_unless = |matters: bool| (!matters).then_some(Omission::Unused);
        let tokens = &object.tokens;
        let reason = match object.kind {
            _ if !object.is_complete => None,
            ObjectKind::Routine => unused_unless(self.is_needed(&object_name(object)?)),
            ObjectKind::Trigger => self.trigger_omission(&Trigger::read(tokens, "on")?, tables),
            ObjectKind::Rule => unused_unless(!self.firing_changes(&Trigger::read(tokens, "to")?, tables)?.is_empty()),
            ObjectKind::Policy => {
                let table = names_behind(tokens, "on").into_iter().next()?;
                let is_renamed = tables.get(&table).is_some_and(|own| own.has_other_name && own.matters);
                unused_unless(is_renamed || self.usage.has_table(&table))
            }
            ObjectKind::View => unused_unless(self.usage.has_table(&object_name(object)?)),
            // Only a collation that is not deterministic changes which texts are equal.
            ObjectKind::Type if tokens[object.keyword].is_word("collation") && !has(tokens, "deterministic") => {
                Some(Omission::Unused)
            }
            ObjectKind::Type => type_omission(&object_name(object)?, tables, self.usage),
            ObjectKind::Block => unused_unless(self.block_matters(tokens, tables)),
            ObjectKind::Comment => Some(Omission::WithoutEffect),
            ObjectKind::Other => Some(Omission::Unused),
        }?;
        let shown = if object.kind == ObjectKind::Block {
            &tokens[..1]
        } else {
            head(tokens, name_keyword(object))
        };
        Some(left_out(shown, reason))
    }

    /// A call of a routine is an error, unless the language has a function of that name: then the script would replace it.
    fn is_needed(&self, routine: &str) -> bool {
        self.missing.contains(routine) || is_function(routine) && self.called.contains(routine)
    }

    /// The changes that fire a trigger in a run. `None` if its table is unknown.
    fn firing_changes(&self, trigger: &Trigger<'_, '_>, tables: &Tables<'_>) -> Option<BTreeSet<&'static str>> {
        match tables.get(&trigger.table) {
            Some(table) => Some(&table.changes & &trigger.changes),
            None => self.views.contains(&trigger.table).then(BTreeSet::new),
        }
    }

    fn trigger_omission(&mut self, trigger: &Trigger<'_, '_>, tables: &Tables<'_>) -> Option<Omission> {
        let changes = self.firing_changes(trigger, tables)?;
        if changes.is_empty() {
            return Some(Omission::Unused);
        }

        let function = trigger.function.as_ref()?;
        let columns = match self.routines.get(function) {
            Some(definitions) => {
                let effect = || {
                    let each = definitions
                        .iter()
                        .map(|definition| trigger.columns_set_by(&definition.tokens, &changes));
                    each.collect::<Option<Vec<_>>>().map(|columns| columns.concat())
                };
                let key = (function.clone(), trigger.decides_row, changes.clone());
                self.effects.entry(key).or_insert_with(effect).clone()?
            }
            None => vec![trigger.column_of_builtin()?],
        };
        let table = tables.get(&trigger.table)?;
        let matters = |column: &String| {
            let is_constrained = table.needs(column) || table.constrains(column, "check");
            let is_required = changes.contains("insert") && table.requires(column);
            is_constrained || is_required || self.usage.reads(&trigger.table, column)
        };
        (!columns.iter().any(matters)).then_some(Omission::Trigger)
    }

    /// A `do` block can have its statements in quotes. An error that it raises would stop the script, and no step.
    fn block_matters(&self, block: &[Token<'_>], tables: &Tables<'_>) -> bool {
        let is_needed_type = |kind: &String| {
            tables
                .that_matter()
                .any(|(_, table)| !table.columns_with(kind).is_empty())
        };
        let is_needed_table =
            |word: &String| self.usage.has_table(word) || tables.get(word).is_some_and(|table| table.matters);
        let words = BTreeSet::from_iter(block.iter().flat_map(names_within));
        let runs_code = has(block, "perform") || words.iter().any(|word| self.routines.contains_key(word));
        let changes_schema =
            words.iter().any(is_needed_table) || names_behind(block, "type domain").iter().any(is_needed_type);
        runs_code || writes(block) || changes_schema
    }

    /// A function and the triggers that execute it are one error.
    pub fn refusals(&self, refused: &[&ScriptObject<'t>]) -> Refusals<'t> {
        let (mut refusals, mut reported) = (Refusals::default(), BTreeSet::new());
        for object in refused {
            let function = match object.kind {
                ObjectKind::Trigger => Trigger::read(&object.tokens, "on").and_then(|trigger| trigger.function),
                ObjectKind::Routine => object_name(object),
                _ => None,
            };
            let definition = function.as_ref().and_then(|name| self.routines.get(name)?.first());
            if function.is_none_or(|name| reported.insert(name)) {
                refusals.errors.push(error(definition.unwrap_or(object)));
            }
            if matches!(object.kind, ObjectKind::Block | ObjectKind::View) || has(&object.tokens[1..], "create alter") {
                refusals.declaring.extend(object.tokens.iter().cloned());
            }
        }
        refusals
    }
}

/// Position of the word in front of the name: `foreign table` and `event trigger` have two.
fn name_keyword(object: &ScriptObject<'_>) -> usize {
    object.keyword + usize::from(has(&object.tokens[object.keyword..=object.keyword], "foreign event"))
}

pub(super) fn object_name(object: &ScriptObject<'_>) -> Option<String> {
    name_at(&object.tokens, name_keyword(object) + 1)
}

/// True if a body can change rows. `on delete` and `on update` belong to a foreign key.
fn writes(body: &[Token<'_>]) -> bool {
    body.windows(2)
        .any(|two| has(&two[1..], WRITING) && !two[0].is_word("on"))
}

pub(super) fn calls_writing_routine(tokens: &[Token<'_>], objects: &[ScriptObject<'_>]) -> bool {
    let called = calls(tokens);
    let mut routines = objects.iter().filter(|object| object.kind == ObjectKind::Routine);
    routines.any(|routine| object_name(routine).is_some_and(|name| called.contains(&name)) && writes(&routine.tokens))
}

/// Without its type a column takes any text. `None` if a run can depend on the values of such a column.
pub(super) fn type_omission(kind: &str, tables: &Tables<'_>, usage: &Usage) -> Option<Omission> {
    let mut reason = Omission::Unused;
    for (name, table) in tables.that_matter() {
        for column in table.columns_with(kind) {
            let has_rows = !table.changes.is_empty();
            if usage.reads(name, column) || has_rows && table.needs(column) {
                return None;
            }
            if has_rows {
                reason = Omission::Type;
            }
        }
    }
    (!usage.casts_to(kind)).then_some(reason)
}

fn error(object: &ScriptObject<'_>) -> Diagnostic {
    let (first, keyword) = (&object.tokens[0], &object.tokens[object.keyword]);
    let words = object.tokens[object.keyword..]
        .iter()
        .take(1 + name_keyword(object) - object.keyword);
    let construct = format!("create {}", Vec::from_iter(words.filter_map(name)).join(" "));
    let instead = |wanted: &str| Mistake::NoSqlFor {
        construct: construct.clone(),
        wanted: wanted.to_owned(),
    };
    let problem = match object.kind {
        ObjectKind::Block => Problem::Mistake(Mistake::DoBlock),
        ObjectKind::Routine | ObjectKind::Trigger | ObjectKind::Rule => Problem::Mistake(Mistake::Routine(construct)),
        ObjectKind::Comment => Problem::OpenText('\''),
        ObjectKind::Policy => Problem::Mistake(instead("… where CONDITION")),
        ObjectKind::View if keyword.is_word("view") => Problem::Mistake(instead("from (select …) as NAME")),
        ObjectKind::View => Problem::Mistake(instead("table NAME (…)")),
        ObjectKind::Type if keyword.is_word("domain") => {
            Problem::Mistake(instead("table NAME (…, COLUMN TYPE check (…))"))
        }
        ObjectKind::Type if keyword.is_word("type") => Problem::Mistake(Mistake::NoSqlFor {
            construct: "create type … as (…)".to_owned(),
            wanted: "table NAME (…, COLUMN jsonb)".to_owned(),
        }),
        ObjectKind::Type | ObjectKind::Other => Problem::Mistake(Mistake::NoSqlClause(construct)),
    };
    let place = if keyword.span.line == first.span.line {
        keyword
    } else {
        first
    };
    Diagnostic::new(place.span, problem)
}
