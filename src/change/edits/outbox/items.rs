//! Finds the *item* of a request: the order, booking or account that it is about. A relay keeps the order of the rows of one item.

use crate::base::value::Name;
use crate::catalog::scenarios;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::requests::target;
use crate::language::outline::{Block, Word};
use crate::language::parse_if_valid;
use crate::model::expression::Expr;
use crate::model::program::routes::Routes;
use crate::model::program::{CAUSE, OWN, PromiseKind, Relation, Scenario};

/// A field of a message or call, or an argument of a handler.
pub(super) struct SentField<'d> {
    pub name: &'d str,
    pub kind: String,
    pub value: &'d [Word<'d>],
}

/// True for a preset that has gained no service or outside party. It is about one failure, so its relay stays as short as it can be.
pub(super) fn is_story(scenario: &Scenario) -> bool {
    let parties = |scenario: &Scenario| (scenario.program.services.len(), scenario.program.outsides.len());
    let preset = scenarios::find(&scenario.id).and_then(|preset| parse_if_valid(preset.text));
    preset.is_some_and(|preset| parties(&preset) == parties(scenario))
}

/// The value that names the item. `None` if no field has one, or if a promise asks for an order across items.
pub(super) fn item_of<'d>(
    editable: &Editable<'d>,
    request: &'d Block<'d>,
    fields: &[SentField<'d>],
) -> Option<&'d [Word<'d>]> {
    let (program, promises) = (&editable.scenario.program, &editable.scenario.promises);
    let target = target(editable, request);
    let leads_to = |relation: Relation| {
        let routes = Routes::to(program, relation.source());
        editable.steps_at(request).any(|step| routes.leads_on(step.request))
    };
    let order = promises.iter().find_map(|promise| match &promise.kind {
        PromiseKind::InOrder { set, per, .. } if leads_to(set.relation) => Some((set.relation, per)),
        _ => None,
    });
    let columns = match order {
        Some((relation, per)) => columns_in(editable, relation, per.as_ref()?.fields_of(OWN)),
        None if let Some(key) = fields.iter().find(|field| field.name == "key") => return stored(key.value),
        None => columns_of_causes(editable),
    };

    columns.into_iter().find_map(|(relation, column)| {
        let is_equal = |field: &&SentField<'_>| editable.has_value_of((target, field.name), (relation, column));
        if let Some(field) = fields.iter().find(is_equal) {
            return stored(field.value);
        }
        // An id such as `'evt-' || id` ends with its item.
        let mut made = fields
            .iter()
            .filter(|field| editable.comes_from((target, field.name), (relation, column)));
        made.find_map(|field| match field.value {
            [_prefix, sign, item @ ..] if sign.is("||") && !item.iter().any(|word| word.is("||")) => stored(item),
            _ => None,
        })
    })
}

/// The columns by which the promises find their causes. A copy comes first, because it needs the changes of a row in their order.
fn columns_of_causes<'s>(editable: &Editable<'s>) -> Vec<(Relation, &'s Name)> {
    let (mut of_copies, mut others) = (Vec::new(), Vec::new());
    let read_by = |relation, matching: &'s Expr| columns_in(editable, relation, matching.fields_of(CAUSE));
    for promise in &editable.scenario.promises {
        match &promise.kind {
            PromiseKind::Agree { cause, matching, .. } => of_copies.extend(read_by(cause.relation, matching)),
            PromiseKind::Each { cause, matching, .. } => others.extend(read_by(cause.relation, matching)),
            _ => {}
        }
    }
    [of_copies, others].concat()
}

/// The first column of a unique key comes first: beside it, a version only tells the changes of one item apart.
fn columns_in<'s>(editable: &Editable<'_>, relation: Relation, names: Vec<&'s Name>) -> Vec<(Relation, &'s Name)> {
    let schema = editable.scenario.program.table_schema(relation.source());
    let leads_key = |name: &&Name| {
        schema.is_some_and(|schema| {
            schema
                .uniques
                .iter()
                .any(|key| key.columns.first().copied() == schema.column(name))
        })
    };
    let (keys, others): (Vec<_>, Vec<_>) = names.into_iter().partition(leads_key);
    Vec::from_iter(keys.into_iter().chain(others).map(|name| (relation.source(), name)))
}

/// `None` for a value that calls a function or selects, since it could differ from that of its field.
fn stored<'d>(value: &'d [Word<'d>]) -> Option<&'d [Word<'d>]> {
    (!value.iter().any(|word| word.is("(") || word.is("self"))).then_some(value)
}
