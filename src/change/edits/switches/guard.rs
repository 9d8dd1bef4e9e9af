//! Changes the statements with which a consumer remembers a message and skips a known one.

use crate::change::edits::reading::consumer::MessageScope;
use crate::change::edits::reading::editable::{Editable, on_database};
use crate::change::edits::reading::tables::DeclaredTable;
use crate::change::edits::reading::words::{
    action, does, exits, is_about, is_inline, lines_of, located, statements, variable, whole_action,
};
use crate::change::edits::writing::borders::flattened;
use crate::change::edits::writing::declaring::without_table;
use crate::change::edits::writing::inbox_lines::on_duplicate;
use crate::change::edits::writing::removal::Removal;
use crate::language::outline::{Block, Body, Outline, Splice, Statement, Words};
use crate::model::program::design::StepFacts;

/// An entry in an inbox, with the lines that ask whether it was there.
pub struct Guard<'d> {
    editable: &'d Editable<'d>,
    place: MessageScope<'d>,
    pub table: DeclaredTable<'d>,
    insert: &'d Block<'d>,
}

impl<'d> Guard<'d> {
    pub fn all(editable: &'d Editable<'d>, place: &MessageScope<'d>) -> Vec<Guard<'d>> {
        let guards = place.main_path().into_iter().filter_map(|insert| {
            Some(Guard {
                editable,
                place: place.clone(),
                table: editable.table(editable.steps_at(insert).find_map(|step| step.inbox)?)?,
                insert,
            })
        });
        guards.collect()
    }

    fn name(&self) -> &'d str {
        &self.table.schema.name
    }

    /// True if the `if` block runs for a new message, false if for a known one. `None` if the line is not such a test.
    fn is_then_new(&self, block: &Block<'_>) -> Option<bool> {
        let condition = block.words.get(1..block.words.len() - whole_action(block).len());
        let condition = condition.filter(|_| block.is("if"))?;
        let is_lookup = match condition.locate("select") {
            Some(select) => is_about(&condition[select.start..], self.name()).then_some(true)?,
            None if condition.has("and") || condition.has("or") => return None,
            None => {
                let is_asked = |name| condition.iter().any(|word| word.text == name);
                let mut earlier = self.table_lines().filter(|other| other.line < block.line);
                does(
                    earlier.find(|other| variable(other).is_some_and(is_asked))?,
                    &["select"],
                )
            }
        };
        let tail = condition.rsplit(|word| word.is(")")).next()?;
        let asks_for_none = tail.has("= 0") || tail.has("is null") || tail.has("<>") && !tail.has("<> 0");
        Some((condition.begins("not") != asks_for_none) == is_lookup)
    }

    /// The statements that use its table.
    fn table_lines(&self) -> impl Iterator<Item = &'d Block<'d>> {
        let blocks = self.place.body().trigger.descendants().into_iter();
        blocks.filter(|block| is_about(action(block), self.name()))
    }

    /// The writes to other tables; if there are none, the remaining work, such as calls and messages.
    pub fn work(&self) -> Vec<&'d Block<'d>> {
        let mut work = self.place.main_path();
        work.retain(|block| self.editable.runs(block, StepFacts::is_work) && !is_about(action(block), self.name()));
        if work.iter().any(|block| self.editable.writes(block)) {
            work.retain(|block| self.editable.writes(block));
        }
        work
    }

    fn is_in_database(&self, work: &Block<'_>) -> bool {
        !self.editable.writes(work) || self.editable.is_on(work, self.table.database)
    }

    fn transaction_at(&self, line: &Block<'_>) -> Option<&'d Block<'d>> {
        self.editable.transaction_at(line, Some(self.table.database))
    }

    fn borders(&self) -> Vec<&'d Block<'d>> {
        self.editable.borders(self.place.body().trigger, self.table.database)
    }

    /// The work that commits together with the insert.
    pub fn shared_work(&self) -> Vec<&'d Block<'d>> {
        let transaction = |block: &Block<'_>| self.transaction_at(block).map(|begin| begin.line);
        let of_insert = transaction(self.insert);
        let mut work = self.work();
        work.retain(|block| of_insert.is_some() && transaction(block) == of_insert && self.is_in_database(block));
        work
    }

    /// Returns the text without the guard, so that the consumer treats every message as new.
    pub fn removed(&self) -> Option<String> {
        let mut removal = Removal::new(self.editable);
        for statement in statements(self.place.bodies) {
            match (self.is_then_new(statement.block), statement.handlers) {
                (Some(true), others) => {
                    removal.unwrap(statement.block)?;
                    others.iter().for_each(|other| removal.cut(self.editable.lines(other)));
                }
                (Some(false), [other]) if other.words.len() == 1 => {
                    removal.cut(self.editable.lines(statement.block));
                    removal.unwrap(other)?;
                }
                (Some(false), []) => removal.cut(statement.lines.clone()),
                (Some(false), _) => return None,
                (None, _) if is_about(action(statement.block), self.name()) => removal.cut(statement.lines.clone()),
                (None, _) => {}
            }
        }
        let mut rest = self.place.main_path();
        rest.retain(|block| !removal.is_cut(block));
        for pair in rest.windows(2) {
            if does(pair[0], &["begin"]) && does(pair[1], &["commit"]) {
                removal.cut(self.statement(pair[0])?.lines.clone());
                removal.cut(self.statement(pair[1])?.lines.clone());
            }
        }
        removal.cut_table(self.table);
        Some(removal.text(Vec::new()))
    }

    /// Returns the text in which the insert and the work commit separately.
    pub fn split(&self) -> Option<String> {
        let begin = self.transaction_at(self.insert)?;
        let lines = &self.statement(self.insert)?.lines;
        let is_first = self.shared_work().first()?.line > self.insert.line;
        let border = format!("commit{}\n{}", self.on(), self.editable.code(action(begin)));
        let at = if is_first { lines.end } else { lines.start };
        Some(
            self.editable
                .spliced(vec![self.editable.new_lines(at, lines.start, &border)]),
        )
    }

    /// Returns the text in which its table is in the database of the work. `None` unless all the work is in one other database,
    /// and nothing else uses the table.
    pub fn moved_to_work(&self) -> Option<String> {
        let (editable, work) = (self.editable, self.work());
        let target = editable
            .database_at(work.first()?)
            .filter(|target| target.line != self.table.database.line)?;
        let is_used_elsewhere = editable.service_blocks().any(|line| {
            is_about(action(line), self.name())
                && editable
                    .path_to(line.line)
                    .first()
                    .is_some_and(|service| service.line != self.place.body().service.line)
        });
        let has_transaction = !self.borders().is_empty();
        if is_used_elsewhere || has_transaction || work.iter().any(|line| !editable.is_on(line, target)) {
            return None;
        }

        let declaration = self.table.declaration;
        let mut splices = vec![editable.with_table(target, editable.text[editable.lines(declaration)].trim())];
        splices.extend(without_table(editable, self.table.database, declaration));
        // `redis.seen` becomes `ledger.seen`.
        let qualified = format!("{} . {}", self.table.database.name(), self.name());
        let outline = Outline::new(editable.text);
        let lines = outline.blocks.iter().flat_map(Block::descendants);
        let qualifiers = lines.filter_map(|line| line.words.get(line.words.locate(&qualified)?.start));
        splices.extend(qualifiers.map(|word| (word.span(), target.name().to_owned())));
        Some(editable.spliced(splices))
    }

    /// Returns the text in which the insert and all the work commit together.
    pub fn joined(&self) -> Option<String> {
        let mut span = self.work();
        span.retain(|block| self.is_in_database(block));
        // An update that marks the entry as done belongs to the work before it.
        let end = span.last()?.line;
        let later = self.place.main_path().into_iter().filter(|line| line.line > end);
        span.extend(later.filter(|line| self.editable.changes_rows_of(line, self.table.relation)));
        let first = [*span.first()?, self.insert]
            .into_iter()
            .min_by_key(|block| block.line)?;
        let last = [*span.last()?, self.insert]
            .into_iter()
            .max_by_key(|block| block.line)?;
        let is_between = |block: &&Block<'_>| first.line < block.line && block.line < last.line;
        let has_both = |body: &&Body<'_>| around(body, first).and(around(body, last)).is_some();
        let body = &flattened(self.editable, self.place.bodies.iter().rfind(has_both)?, false);
        // A branch that ends the pass, or that commits for itself, would lose its work.
        let path = self.place.main_path();
        let is_nested = |block: &Block<'_>| {
            body.statements
                .iter()
                .all(|statement| statement.block.line != block.line)
        };
        let mut between = path.into_iter().filter(is_between);
        if between.any(|block| exits(block) || does(block, &["commit"]) && is_nested(block)) {
            return None;
        }
        let borders = self.borders();
        let inner: Vec<&Block<'_>> = borders.iter().copied().filter(is_between).collect();
        let mut splices = self.opened(around(body, first)?, self.transaction_at(first), &inner);
        for border in inner {
            splices.push((self.statement(border)?.lines.clone(), String::new()));
        }
        if first.line == self.insert.line {
            splices.extend(self.conflict_as_duplicate().into_iter().flatten());
        }
        let outer = around(body, last)?;
        let is_in_branch =
            |border: &&&Block<'_>| border.line > last.line && outer.lines.contains(&border.words.span().start);
        if self.transaction_at(last).is_none() {
            splices.push(self.closed(outer, last, &span)?);
        } else if let Some(commit) = borders.iter().find(is_in_branch) {
            splices.extend(self.moved_behind(outer, commit)?);
        }
        let joining =
            statements(self.place.bodies).filter(|statement| (first.line..=last.line).contains(&statement.block.line));
        for statement in joining.filter(|statement| self.transaction_at(statement.block).is_none()) {
            splices.extend(statement.handlers.iter().filter_map(|handler| self.committed(handler)));
        }
        Some(self.editable.spliced(splices))
    }

    /// Lets a conflict of the insert end the pass, since a rival's look-up does not see the row until the work is committed.
    /// `None` unless it ignores a conflict, and the pass skips every message that has a row.
    fn conflict_as_duplicate(&self) -> Option<[Splice; 2]> {
        let (body, insert) = located(self.place.bodies, self.insert)?;
        let words = insert.request();
        let clause = &words[words.locate("on conflict")?.start..words.locate("do nothing")?.end];
        if variable(self.insert).is_some() || is_inline(self.insert) || !self.asks_only_for_row() {
            return None;
        }
        let handler = on_duplicate(self.editable, body, self.name(), Some(format!("rollback{}", self.on())));
        let lines = self.editable.lines(self.insert);
        Some([
            self.editable.removed(clause),
            self.editable.new_lines(lines.end, lines.start, &handler),
        ])
    }

    /// True if neither the look-up nor its `if` asks for the state of the row.
    fn asks_only_for_row(&self) -> bool {
        let lines = self.place.body().trigger.descendants();
        let mut tests = lines.iter().filter(|line| self.is_then_new(line).is_some());
        if tests.any(|test| test.words.has(".") && !test.words.has("select")) {
            return false;
        }
        let mut steps = lines.iter().flat_map(|line| self.editable.steps_at(line));
        !steps.any(|step| step.reads() && step.asks_for_state_of(self.table.relation))
    }

    /// Moves the `commit` that ends a branch behind it, because a pass that skips the branch must commit, too.
    fn moved_behind(&self, branch: &Statement<'_>, commit: &Block<'_>) -> Option<[Splice; 2]> {
        let is_last = |statement: &&Statement<'_>| {
            statement.lines.end == branch.lines.end && statement.handlers.is_empty() && !is_inline(commit)
        };
        let lines = self.statement(commit).filter(is_last)?.lines.clone();
        let behind = self
            .editable
            .new_lines(lines.end, branch.lines.start, &self.editable.code(action(commit)));
        Some([(lines, String::new()), behind])
    }

    /// Adds `commit` to an error handler that writes and exits. Before the join, that write was autocommitted.
    fn committed(&self, handler: &Block<'_>) -> Option<Splice> {
        let lines = &handler.children;
        let ends_transaction = lines.iter().any(|line| does(line, &["commit", "rollback"]));
        let is_open = handler.is("on") && lines.iter().any(exits) && !ends_transaction;
        let write = self.statement(lines.iter().rfind(|line| is_open && self.editable.writes(line))?)?;
        let commit = format!("commit{}", self.on());
        Some(self.editable.new_lines(write.lines.end, write.lines.start, &commit))
    }

    /// The `begin` of the joined transaction. It has the isolation level of the work.
    fn opened(&self, first: &Statement<'_>, open: Option<&Block<'_>>, inner: &[&Block<'_>]) -> Vec<Splice> {
        let isolated = inner.iter().find(|border| border.words.has("isolation"));
        let isolated = isolated.map(|border| self.editable.code(action(border)));
        if let Some(open) = open {
            return Vec::from_iter(isolated.map(|begin| (action(open).span(), begin)));
        }
        let begin = isolated.unwrap_or_else(|| format!("begin{}", self.on()));
        let handlers = self
            .statement(self.insert)
            .into_iter()
            .flat_map(|statement| statement.handlers);
        let leaving = handlers
            .filter(|on| on.children.iter().any(exits) && !on.children.iter().any(|child| child.is("rollback")));
        let starts = leaving
            .filter_map(|on| on.children.first())
            .map(|child| self.editable.lines(child).start);
        let mut splices = vec![self.editable.new_lines(first.lines.start, first.lines.start, &begin)];
        splices.extend(starts.map(|at| self.editable.new_lines(at, at, &format!("rollback{}", self.on()))));
        splices
    }

    /// The `commit` behind the statement with the last work, or within it if it acknowledges or is a `try`.
    fn closed(&self, outer: &Statement<'d>, last: &Block<'_>, work: &[&Block<'_>]) -> Option<Splice> {
        let path = self.place.main_path();
        let is_ack = |block: &Block<'_>| does(block, &["ack"]) && path.iter().any(|step| step.line == block.line);
        let ends_try =
            outer.block.is("try") && outer.block.children.iter().any(|line| line.line == last.line) && !is_inline(last);
        let mut lines = &outer.lines;
        if ends_try || lines_of(outer).any(is_ack) {
            let (branch, statement) = located(self.place.bodies, last).filter(|_| !is_inline(last))?;
            let is_elsewhere =
                |block: &&Block<'_>| outer.lines.contains(&block.words.span().start) && around(branch, block).is_none();
            if work.iter().any(is_elsewhere) {
                return None;
            }
            lines = &statement.lines;
        }
        Some(
            self.editable
                .new_lines(lines.end, lines.start, &format!("commit{}", self.on())),
        )
    }

    fn statement(&self, block: &Block<'_>) -> Option<&'d Statement<'d>> {
        located(self.place.bodies, block).map(|(_, statement)| statement)
    }

    fn on(&self) -> String {
        on_database(self.place.body(), self.table.database)
    }
}

/// The statement of a block that contains a line.
fn around<'d>(body: &'d Body<'d>, block: &Block<'_>) -> Option<&'d Statement<'d>> {
    let mut statements = body.statements.iter();
    statements.find(|statement| statement.lines.contains(&block.words.span().start))
}
