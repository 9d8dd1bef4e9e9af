//! One test for each failure that a change has mended, in words that fit any language.
//!
//! A test is for the changed design. Its values are those of a run of that design with the crash that the test describes.

use super::design::CheckedDesign;
use super::failures::{Cause, Failure, place_of};
use crate::base::texts::{self, Language};
use crate::base::value::{Row, Value};
use crate::change::edits::instructions::{DesignWords, HandlerName, Storage};
use crate::engine::simulation::trace::CrashPoint;
use crate::engine::simulation::{Trace, World, end_of, run};
use crate::export::share::document::{Part, Sentence};
use crate::judge::describe;
use crate::judge::verdict::{self, label::quoted};
use crate::language::outline::Outline;
use crate::language::without_secrets;
use crate::model::program::{Fault, FindingKind, Point, Promise, PromiseKind, Relation, Request, Scenario, Side};
use crate::model::sql;
use crate::search::kept_in_sweeps;

/// Rows of one table that a test lists. It counts all.
const ROWS_MAX: usize = 6;

/// Each uuid that a run generates begins so.
const GENERATED_UUID: &str = "00000000-0000-";

pub(super) fn part(
    failures: &[Failure],
    (before, now): (&CheckedDesign<'_>, &CheckedDesign<'_>),
    (words, storage): (&DesignWords<'_>, &Storage),
    language: Language,
) -> Option<Part> {
    failures.first()?;
    let plan = TestPlan {
        before: PlainRun::of(before),
        now: PlainRun::of(now),
        language,
    };
    let usual = plan.end_state(&plan.now.trace.last);
    let tests = (1..).zip(failures).map(|(number, failure)| {
        let test = plan.test(failure, &usual);
        Sentence::led(texts::review_test(language, &number), format!(" {test}"))
    });
    let mut parts = vec![
        Part::text(texts::review_tests_start(language)),
        Part::items(plan.inputs(words)),
        Part::text(texts::review_tests_end(language)),
        Part::items(usual.clone()),
        Part::text(texts::review_tests_faults(language)),
        Part::List(tests.collect()),
    ];
    // A relay brings repeats that the earlier design did not have.
    let is_sound = now.verdict().is_healthy() && now.doubts().is_empty();
    let has_relay = storage.requests.iter().any(|request| !request.marks_first);
    parts.extend((is_sound && has_relay).then(|| Part::text(texts::review_test_relays(language))));
    Some(Part::Folded(texts::review_tests(language).to_owned(), parts))
}

/// The run of a design without a crash.
struct PlainRun<'a> {
    design: &'a CheckedDesign<'a>,
    outline: Outline<'a>,
    faults: Vec<Fault>,
    trace: Trace,
}

impl<'a> PlainRun<'a> {
    fn of(design: &'a CheckedDesign<'a>) -> PlainRun<'a> {
        let faults = kept_in_sweeps(&design.scenario.bare_faults());
        PlainRun {
            design,
            outline: Outline::new(design.text),
            trace: run(&design.scenario.program, &faults, design.events_max),
            faults,
        }
    }

    /// The crash points of a handler, for each time that it runs.
    fn passes(&self, handler: &HandlerName) -> Vec<Vec<&CrashPoint>> {
        let Some(block) = handler.find(&self.outline) else {
            return Vec::new();
        };
        let points = self.trace.crash_points.iter();
        let points = Vec::from_iter(points.filter(|point| (block.line..=block.last_line).contains(&point.line)));
        let passes = points.chunk_by(|_, next| next.point.side != Side::Before);
        passes.map(<[_]>::to_vec).collect()
    }

    fn request(&self, point: &CrashPoint) -> Option<&Request> {
        let program = &self.design.scenario.program;
        let id = program.step_id(&point.point.step)?;
        program.service_of(id.instance)?.request(id.step, point.line)
    }
}

struct TestPlan<'a> {
    before: PlainRun<'a>,
    now: PlainRun<'a>,
    language: Language,
}

impl TestPlan<'_> {
    /// The first rows, the inputs, and the faults of the text.
    fn inputs(&self, words: &DesignWords<'_>) -> Vec<String> {
        let (text, language) = (without_secrets(self.now.design.text), self.language);
        let (outline, mut inputs) = (Outline::new(&text), Vec::new());
        for database in outline.declared("database") {
            let rows = database.children.iter().filter(|line| line.is("insert"));
            inputs.extend(rows.map(|line| format!("{}: `{}`", database.name(), outline.code(&line.words))));
        }
        inputs.extend(words.inputs());
        let program = &self.now.design.scenario.program;
        inputs.extend(
            self.now
                .faults
                .iter()
                .map(|fault| describe::fault(fault, program, language)),
        );
        inputs
    }

    fn test(&self, failure: &Failure, usual: &[String]) -> String {
        let language = self.language;
        let earlier = texts::review_test_earlier(language, &failure.sentence);
        let steps = match &failure.cause {
            Cause::Crash { point, .. } => self.crash_test(failure, point, usual),
            Cause::Trial(condition) => Some(texts::review_test_trial(language, condition)),
            Cause::Written(faults) => faults.is_empty().then(|| texts::review_test_plain(language).to_owned()),
        };
        let steps = steps.unwrap_or_else(|| texts::review_test_other(language, &failure.fault(language)));
        format!("{steps} {earlier}")
    }

    /// `None` if the changed design has no such place.
    fn crash_test(&self, failure: &Failure, earlier: &Point, usual: &[String]) -> Option<String> {
        let (design, language) = (self.now.design, self.language);
        let point = self.counterpart(failure, earlier)?;
        let handler = HandlerName::at(&self.now.outline, point.line)?;
        let passes = self.now.passes(&handler);
        let has_step =
            |pass: &&Vec<&CrashPoint>| pass.iter().any(|other| other.point.step.step == point.point.step.step);
        let time = passes.iter().filter(has_step).position(|pass| pass.contains(&point))? + 1;

        // With a restart at once, no input meets a service that is down.
        let faults = [&self.now.faults[..], &[Fault::Crash(point.point.clone(), Some(0))]].concat();
        let (end, ended) = end_of(&design.scenario.program, &faults, design.events_max);
        let verdict = verdict::assess(design.scenario, &faults, &end, ended).verdict;
        let mut state = verdict.is_healthy().then(|| self.end_state(&end))?;
        state.retain(|line| !usual.contains(line));

        let (place, words) = (
            place_of(&point.point, design.scenario, language),
            handler.words(language),
        );
        let kill = texts::review_test_kill(language, &words, &place, &handler.service, &time);
        Some(match state.is_empty() {
            true => format!("{kill} {}", texts::review_test_usual_end(language)),
            false => format!("{kill} {}", texts::review_test_other_end(language, &state.join("; "))),
        })
    }

    /// The place of the changed design that asks the same question as a crash point of the earlier one.
    ///
    /// A crash within a new transaction undoes it and shows little, so its commit stands for it. A call that is repeated is followed
    /// into the relay.
    fn counterpart(&self, failure: &Failure, earlier: &Point) -> Option<&CrashPoint> {
        let handler = failure.handler.as_ref()?;
        let earlier_passes = self.before.passes(handler);
        let number = (earlier_passes.iter()).position(|pass| pass.iter().any(|other| other.point == *earlier))?;
        let pass = self.now.passes(handler).into_iter().nth(number).unwrap_or_default();

        let is_same =
            |other: &&CrashPoint| other.point.side == earlier.side && other.point.step.step == earlier.step.step;
        let same = pass.iter().copied().find(is_same);
        let is_commit = |other: &&CrashPoint| other.point.step.step.starts_with("commit");
        let commit = pass.iter().copied().rfind(is_commit);
        let moved = || {
            let mut points = self.now.trace.crash_points.iter().filter(is_same);
            points.find(|other| {
                failure.worst().is_repeat() && matches!(self.now.request(other), Some(Request::CallOutside { .. }))
            })
        };
        match same {
            Some(same) if matches!(self.now.request(same), Some(Request::Sql { .. })) => commit.or(Some(same)),
            Some(same) => Some(same),
            None => moved().or(commit),
        }
    }

    /// A line for each table, queue and outside party that a promise is about.
    fn end_state(&self, end: &World) -> Vec<String> {
        let scenario = self.now.design.scenario;
        let mut relations = Vec::new();
        for relation in scenario.promises.iter().flat_map(read_by) {
            if !relations.contains(&relation) {
                relations.push(relation);
            }
        }
        let line = |relation: Relation| relation_state(scenario, end, relation, self.language);
        relations.into_iter().map(line).collect()
    }
}

fn read_by(promise: &Promise) -> Vec<Relation> {
    match &promise.kind {
        PromiseKind::Value { database, select, .. } => {
            let table = |table| Relation::Table {
                database: *database,
                table,
            };
            select.tables().into_iter().map(table).collect()
        }
        _ => promise.relations(),
    }
}

/// "1 row in `shop.orders`: `id = 1001, status = 'paid'`"
fn relation_state(scenario: &Scenario, end: &World, relation: Relation, language: Language) -> String {
    let program = &scenario.program;
    let (kind, rows): (_, Vec<Row>) = match relation {
        Relation::Table { database, table } => (
            "table",
            end.rows(database, table).into_iter().map(|(_, row)| row).collect(),
        ),
        _ => (
            if matches!(relation, Relation::Outside(_)) {
                "outside"
            } else {
                "other"
            },
            end.facts(relation).iter().map(|fact| fact.row.clone()).collect(),
        ),
    };
    let mut listed = Vec::from_iter(rows.iter().take(ROWS_MAX).map(|row| row_text(scenario, relation, row)));
    listed.retain(|row| !row.is_empty());
    listed.extend((rows.len() > ROWS_MAX).then(|| "…".to_owned()));

    let mut text = texts::review_end_count(language, &rows.len(), kind, &program.relation_name(relation));
    let promises = scenario.promises.iter();
    let mut allowed = promises
        .filter(|promise| promise.relations().last() == Some(&relation))
        .map(verdict::allowed_by);
    match allowed.next().flatten() {
        Some(FindingKind::Duplicate) => text += &format!(" {}", texts::count_repeat_allowed(language)),
        Some(_) => text += &format!(" {}", texts::count_loss_allowed(language)),
        None => {}
    }
    match listed.is_empty() {
        true => text,
        false => format!("{text}: {}", listed.join(", ")),
    }
}

/// Leaves out what differs from run to run on a real system: serial numbers, times and generated uuids.
fn row_text(scenario: &Scenario, relation: Relation, row: &Row) -> String {
    let columns = scenario
        .program
        .table_schema(relation)
        .map_or(&[][..], |schema| &schema.columns);
    let is_serial = |name: &str| {
        let mut columns = columns.iter();
        columns.any(|column| *column.name == *name && column.default == sql::Default::Serial)
    };
    let is_telling = |value: &Value| match value {
        Value::Null => matches!(relation, Relation::Table { .. }),
        Value::Time(_) => false,
        Value::Text(text) => !text.contains(GENERATED_UUID),
        _ => true,
    };
    let fields = row
        .fields()
        .filter(|(name, value)| !is_serial(name) && is_telling(value));
    let fields = Vec::from_iter(fields.map(|(name, value)| format!("{name} = {}", quoted(value))));
    match fields.is_empty() {
        true => String::new(),
        false => format!("`{}`", fields.join(", ")),
    }
}
