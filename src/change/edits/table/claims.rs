//! The edit that takes back the claim of a worker which does not finish its row.

use super::recovery::{MINUTE, is_released_at_start, later_end};
use crate::base::value::Millis;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::tables::DeclaredTable;
use crate::change::edits::reading::words::{action, assignments, mentions, resolved};
use crate::language::outline::{Block, Splice, Word, WordKind, Words};
use crate::model::program::design::{BlockFacts, StepFacts, WriteKind};
use crate::model::program::{Relation, TriggerKind};

/// A claim is stale after this many times the longest wait in the text.
const MARGIN: Millis = 3;

/// Stores the time of each claim, and adds a service that releases old ones.
pub fn reclaim(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    for worker in editable.passes().filter(|block| takes_released_rows(editable, block)) {
        // An update behind the work is its result.
        let early = worker
            .steps
            .iter()
            .take_while(|step| !step.sends() && !step.is_slow() || !step.is_usual);
        let mut claims = early.filter(|step| is_claim(worker, step));
        changes.extend(claims.find_map(|step| Claim::of(editable, worker, step)?.with_sweeper()));
    }
    editable.texts(changes)
}

/// True for a poller, and for a receiver to whose queue a poller sends.
fn takes_released_rows(editable: &Editable<'_>, worker: &BlockFacts<'_>) -> bool {
    let TriggerKind::Receive { queue, .. } = worker.kind else {
        return worker.polls();
    };
    let pollers = editable.passes().filter(|block| block.polls());
    pollers
        .flat_map(|poller| &poller.steps)
        .any(|step| step.targets().contains(&Relation::Queue(*queue)))
}

/// True for an update that is followed by work, and then by another change of its table. Error handlers only record failures.
fn is_claim(worker: &BlockFacts<'_>, step: &StepFacts<'_>) -> bool {
    let [table] = step.tables_with(WriteKind::Update)[..] else {
        return false;
    };
    let later = worker.behind(step).iter().filter(|other| other.is_usual);
    let mut from_work = later.skip_while(|other| !other.is_work() || other.changes_rows_of(table));
    step.is_usual && from_work.any(|other| other.changes_rows_of(table))
}

/// An update that takes a row out of the state which its pass looks for.
struct Claim<'e> {
    editable: &'e Editable<'e>,
    service: &'e Block<'e>,
    line: &'e Block<'e>,
    table: DeclaredTable<'e>,
    /// The conditions of the pass, up to that of the claim.
    conditions: Vec<&'e [Word<'e>]>,
    /// The later updates and deletions of the table.
    ends: Vec<&'e Block<'e>>,
    state: ClaimedState<'e>,
}

struct ClaimedState<'e> {
    column: &'e str,
    /// Its value before the claim.
    open: &'e str,
    /// The condition that holds for a claimed row.
    claimed: String,
}

impl<'e> Claim<'e> {
    fn of(editable: &'e Editable<'e>, worker: &BlockFacts<'_>, step: &StepFacts<'_>) -> Option<Claim<'e>> {
        let [service, trigger] = editable.path_to(worker.line())[..] else {
            return None;
        };
        let lines = editable.lines_run_by(trigger);
        let index = lines.iter().position(|line| line.line == step.line)?;
        let (line, table) = (lines[index], editable.table_at(lines[index])?);

        let conditions = Vec::from_iter(
            lines[..=index]
                .iter()
                .filter_map(|earlier| earlier.words.behind("where")),
        );
        let mut ends = lines[index + 1..].to_vec();
        ends.retain(|later| editable.steps_at(later).any(|end| end.changes_rows_of(table.relation)));

        let state = set_by(line).items().into_iter().find_map(|item| {
            let (column, value) = (item[0].text, resolved(item.get(2..)?, &lines));
            let open = conditions
                .iter()
                .find_map(|condition| open_value(condition, column, value))?;
            let claimed = match open {
                "null" => format!("{column} is not null"),
                _ => format!("{column} = {}", editable.code(value)),
            };
            Some(ClaimedState { column, open, claimed })
        })?;
        Some(Claim {
            editable,
            service,
            line,
            table,
            conditions,
            ends,
            state,
        })
    }

    fn with_sweeper(&self) -> Option<Vec<Splice>> {
        let (editable, table) = (self.editable, self.table.name());
        let ClaimedState { column, open, claimed } = &self.state;
        // A new sweeper would get ahead of the age that the author has chosen.
        if is_released_at_start(editable, self.table.relation) {
            return None;
        }
        let unfinished = self.unfinished()?;
        let (time, mut splices) = self.time_column()?;
        let minutes = (MARGIN * longest_wait(editable) / MINUTE + 1).max(2);

        let stale = format!("{claimed}{unfinished} and {time} < now() - interval '{minutes} minutes'");
        let sweeper = format!(
            "\nservice {} on {}\n  every 1min\n    update {table} set {column} = {open} where {stale}",
            editable.unused("Sweeper"),
            self.table.database.name()
        );
        let place = editable.lines(self.service);
        splices.push(editable.new_lines(place.end, place.start, &sweeper));
        splices.extend(later_end(editable, 2 * minutes + 2));
        Some(splices)
    }

    /// Returns the timestamp column of the claim. If the table lacks one, the splices add it.
    fn time_column(&self) -> Option<(String, Vec<Splice>)> {
        let items = set_by(self.line).items();
        if let Some(stamp) = items.iter().find(|item| item.len() == 5 && item[2..].begins("now ( )")) {
            return Some((stamp[0].text.to_owned(), Vec::new()));
        }

        let (time, added) = self.editable.with_column(self.table, "claimed_at", "timestamptz")?;
        let mut splices = vec![added];
        for line in self.editable.service_blocks() {
            // Another service may claim the rows in the same way.
            let is_alike =
                self.editable.changes_rows_of(line, self.table.relation) && set_by(line).has(&self.state.claimed);
            if is_alike || line.line == self.line.line {
                splices.push(self.editable.appended(set_by(line), &format!(", {time} = now()")));
            }
        }
        Some((time, splices))
    }

    /// The further condition of a sweeper, if a finished row keeps its claim: the poller's test of a column that the last update sets.
    fn unfinished(&self) -> Option<String> {
        let is_deleted = self.ends.iter().any(|end| set_by(end).is_empty());
        let assigned = self.ends.iter().flat_map(|end| set_by(end).items());
        let columns = Vec::from_iter(assigned.map(|item| item[0]));
        if is_deleted || mentions(&columns, self.state.column) {
            return Some(String::new());
        }

        let mut tests = self.conditions.iter().flat_map(|condition| condition.split(ends_test));
        let test = tests.find(|test| stands_alone(test) && columns.iter().any(|column| mentions(test, column.text)))?;
        Some(format!(" and {}", self.editable.code(test)))
    }
}

/// The assignments of an update. Empty for other lines.
fn set_by<'b>(line: &'b Block<'b>) -> &'b [Word<'b>] {
    assignments(action(line).behind("set").unwrap_or_default())
}

fn ends_test(word: &Word<'_>) -> bool {
    ["and", "where", "order", "limit", "for", "returning", "(", ")"]
        .iter()
        .any(|end| word.is(end))
}

/// True if a test needs no variable, other table or parentheses.
fn stands_alone(test: &[Word<'_>]) -> bool {
    ["or", ":", ".", "in", "select"].iter().all(|word| !test.has(word))
}

/// The value of a column that a poller looks for, if its claim sets another one.
fn open_value<'w>(condition: &[Word<'w>], column: &str, claimed: &[Word<'_>]) -> Option<&'w str> {
    if condition.has(&format!("{column} is null")) {
        return Some("null");
    }
    let compared = condition
        .behind(&format!("{column} ="))
        .or(condition.behind(&format!("{column} in (")));
    let open = match compared {
        Some([value, ..]) if is_constant(value) => value.text,
        _ if condition.has(&format!("not {column}")) => "false",
        _ => return None,
    };
    matches!(claimed, [value] if is_constant(value) && !value.is(open)).then_some(open)
}

fn is_constant(word: &Word<'_>) -> bool {
    matches!(word.kind, WordKind::Text | WordKind::Int(_)) || word.is("true") || word.is("false")
}

/// The longest `sleep` or call.
fn longest_wait(editable: &Editable<'_>) -> Millis {
    let steps = editable.design.steps();
    steps.map(StepFacts::duration).max().unwrap_or(0)
}
