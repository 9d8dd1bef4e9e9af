//! Finds where the inserts for some requests go: to the place of a request that is in a transaction, or else to the nearest commit.

use super::rows::Rows;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{
    catches_refusal, does, ends_pass, is_inline, lines_of, located, mentions, variable,
};
use crate::change::edits::writing::blocks::with_block;
use crate::change::edits::writing::borders::flattened;
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind};
use crate::model::program::design::StepFacts;

/// Neighbouring requests, and the place of their inserts.
pub(super) struct Place<'d> {
    pub body: &'d Body<'d>,
    requests: Vec<&'d Block<'d>>,
    /// The requests, or a block that only makes them. Empty for a request in the line of its `if`.
    replaced: &'d [Statement<'d>],
    /// Assignments that move with the requests.
    preparation: &'d [Statement<'d>],
    /// The start of the `commit` before which the inserts go, if they are not in its transaction yet.
    commit: Option<usize>,
}

/// `None` if a request is beside no transaction, or must not leave its block.
pub(super) fn places<'d>(
    editable: &'d Editable<'d>,
    bodies: &'d [Body<'d>],
    database: &Block<'_>,
    requests: &[&'d Block<'d>],
) -> Option<Vec<Place<'d>>> {
    let is_open = |request: &Block<'_>| {
        let mut steps = editable.steps_at(request);
        steps.all(|step| step.open_databases().any(|open| editable.is_database(open, database)))
    };
    let is_chosen = |line: &Block<'_>| requests.iter().any(|request| request.line == line.line);
    let mut places = Vec::new();
    for body in bodies {
        for request in body
            .owner
            .children
            .iter()
            .filter(|line| is_chosen(line) && is_inline(line))
        {
            places.push(Place::new(body, vec![Some(request).filter(|line| is_open(line))?], &[]));
        }

        let is_plain = |statement: &Statement<'_>| is_chosen(statement.block) && !is_inline(statement.block);
        let groups = body.statements.chunk_by(|one, next| is_plain(one) && is_plain(next));
        for group in groups.filter(|group| is_plain(&group[0])) {
            let mut place = Place::of_group(bodies, body, group)?;
            if !is_open(group[0].block) {
                place.move_to_commit(editable, database)?;
            }
            places.push(place);
        }
    }
    Some(places).filter(|places| !places.is_empty())
}

impl<'d> Place<'d> {
    fn new(body: &'d Body<'d>, requests: Vec<&'d Block<'d>>, replaced: &'d [Statement<'d>]) -> Place<'d> {
        Place {
            body,
            requests,
            replaced,
            preparation: &[],
            commit: None,
        }
    }

    /// The relay retries, so a `try`, a `repeat` and the handlers for outages go. A handler for refusals cannot.
    fn of_group(bodies: &'d [Body<'d>], body: &'d Body<'d>, group: &'d [Statement<'d>]) -> Option<Place<'d>> {
        let mut place = Place::new(body, group.iter().map(|request| request.block).collect(), group);
        let mut drops_handlers = false;
        loop {
            let handlers = Vec::from_iter(place.replaced.iter().flat_map(|statement| statement.handlers));
            if handlers.iter().copied().any(catches_refusal) {
                return None;
            }
            drops_handlers |= !handlers.is_empty();

            let (owner, statements) = (place.body.owner, &place.body.statements);
            let ends_retries = statements.last()?.block.is("break");
            let only_sends = statements.len() == place.replaced.len() + usize::from(ends_retries);
            let is_retry = owner.is("repeat") && drops_handlers;
            if !only_sends || !(owner.is("try") || is_retry) {
                // The rest of such a loop is about errors that would no longer come.
                return (!is_retry).then_some(place);
            }
            let (outer, statement) = located(bodies, owner)?;
            (place.body, place.replaced) = (outer, std::slice::from_ref(statement));
        }
    }

    /// `None` if a line between the commit and the requests can end the pass, or sets one of their values.
    fn move_to_commit(&mut self, editable: &'d Editable<'d>, database: &Block<'_>) -> Option<()> {
        let start = self.replaced.first()?.lines.start;
        let earlier = &self.body.statements[..self.body.statements.partition_point(|own| own.lines.start < start)];
        let only_assigns = |line: &Block<'_>| variable(line).is_some() && editable.steps_run_by(line).is_empty();
        if let Some(last) = earlier.iter().rposition(|statement| !only_assigns(statement.block))
            && earlier[last].kind == StatementKind::Commit
        {
            self.preparation = &earlier[last + 1..];
        }

        let flat = flattened(editable, self.body, false);
        let first = self.preparation.first().map_or(start, |first| first.lines.start);
        let at = flat.statements.iter().position(|own| own.lines.start == first)?;
        let commits = || {
            let commits = flat.of_kind(StatementKind::Commit);
            commits.filter(|(_, commit)| editable.is_on(commit.block, database))
        };
        let (index, commit) = commits().rfind(|(index, _)| *index < at).or(commits().next())?;
        let is_value = |name: &str| self.requests.iter().any(|request| mentions(&request.words, name));
        let mut between = flat.statements[index.min(at)..index.max(at)].iter().flat_map(lines_of);
        if between.any(|line| ends_pass(line) || variable(line).is_some_and(is_value)) {
            return None;
        }
        self.commit = Some(commit.lines.start);
        Some(())
    }

    /// A transaction of the broker around these requests would be empty now, and still fail in an outage.
    fn emptied_borders(&self, editable: &Editable<'_>) -> Option<[Splice; 2]> {
        let statements = &self.body.statements;
        let start = self.replaced.first()?.lines.start;
        let at = statements.iter().position(|own| own.lines.start == start)?;
        let borders = [
            &statements[at.checked_sub(1)?],
            statements.get(at + self.replaced.len())?,
        ];
        let is_of_broker = |border: &&Statement<'_>| {
            editable.runs(border.block, StepFacts::is_border_of_broker) && border.handlers.is_empty()
        };
        let is_emptied = does(borders[0].block, &["begin"])
            && does(borders[1].block, &["commit"])
            && borders.iter().all(is_of_broker);
        is_emptied.then(|| borders.map(|border| (border.lines.clone(), String::new())))
    }
}

pub(super) fn with_inserts(editable: &Editable<'_>, places: &[Place<'_>], rows: &Rows<'_>) -> Option<Vec<Splice>> {
    let mut splices = Vec::new();
    for place in places {
        let mut lines = Vec::from_iter(place.preparation.iter().map(|line| editable.code(&line.block.words)));
        for request in &place.requests {
            lines.push(rows.insert(request)?);
        }
        let (lines, Some(last)) = (lines.join("\n"), place.replaced.last()) else {
            splices.push(with_block(editable, place.requests[0], &lines.join("\n")));
            continue;
        };

        let first = place.preparation.first().unwrap_or(&place.replaced[0]);
        let at = place.commit.unwrap_or(first.lines.start);
        splices.push(editable.new_lines(at, at, &lines));
        splices.push((first.lines.start..last.lines.end, String::new()));
        splices.extend(place.emptied_borders(editable).into_iter().flatten());
    }
    Some(splices)
}
