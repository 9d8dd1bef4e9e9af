//! Examines one scenario: the run as written, without crashes, and with a crash at each crash point.
//!
//! A broken promise is a problem for each step after which a crash breaks it, at the line of this step. `findings` joins them.

use super::crashes::{BrokenPromiseKind, Crashes, FindingGroup, mark_followers, unexpected};
use super::documents::{CheckedDocument, LineRemark};
use super::problem::{CheckProblem, ExaminedScenario, ProblemKind};
use crate::base::limits::{CHECK_EVENTS, CHECK_WORK, QUICK_CHECK_WORK};
use crate::base::texts::{self, Language};
use crate::base::value::Millis;
use crate::change::suggest;
use crate::cli::crash_points::{SharedSweep, crash_at, endless, short_sweep};
use crate::cli::doubts::{self, DoubtReport};
use crate::cli::event_limit::default_limit;
use crate::cli::output::ScopeReport;
use crate::cli::snippet;
use crate::cli::terminal::{output_has_colours, print_note};
use crate::cli::workers::Workers;
use crate::engine::simulation::{Trace, run};
use crate::export::json::AssumedSettingReport;
use crate::judge::describe;
use crate::judge::load::{self, TextError};
use crate::judge::verdict::{self, Assessment, Finding, Note, Verdict};
use crate::judge::why::{Explainer, Explanation};
use crate::language::outline::Outline;
use crate::model::draft::Draft;
use crate::model::program::{Fault, FindingKind, Point, Scenario, Side, settings};
use crate::search::deciding_defaults::DecidingDefaults;
use crate::search::{
    Assumption, DesignResult, Doubt, ShortSweep, TrialFailure, database_assumptions, events_with_fault,
    is_slow_to_sweep, kept_in_sweeps, misleading_spellings,
};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Language of all messages of the command line.
const LANGUAGE: Language = Language::En;

/// Findings of one run that get a cause. A crash early in a chain breaks every later promise for the same reason.
const EXPLAINED_MAX: usize = 5;

/// Events of all runs of a sweep from which it takes more than about ten seconds.
const LONG_SWEEP_EVENTS: usize = 5_000_000;

/// The problems that need a cause. To find one takes longer than the rest of the check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Explained {
    /// JUnit lists each, and a baseline can leave any as the first of its finding.
    EachProblem,
    FirstOfFinding,
}

pub fn examine(
    document: &CheckedDocument,
    chosen_limit: Option<u32>,
    explained: Explained,
    workers: &Workers,
) -> ExaminedScenario {
    let read = load::read(&document.text);
    let mut examination = Examination::new(document, explained);
    let (mut id, mut notes, mut assumed) = (String::new(), Vec::new(), Vec::new());
    let mut has_lines_left_out = false;
    match read {
        Ok(scenario) => {
            id = scenario.id.to_string();
            notes.extend(scenario.notes.iter().map(|note| LineRemark {
                line: document.place(note.line, 1).0,
                text: describe::note(note, LANGUAGE),
            }));
            let skipped = describe::skipped_parts(&scenario, document.lines_before, LANGUAGE);
            has_lines_left_out = !skipped.is_empty();
            notes.extend(skipped.into_iter().map(|(line, text)| LineRemark { line, text }));
            let length = examination.examine(&scenario, chosen_limit, workers);
            notes.extend(at_parties(
                document,
                "outside",
                describe::ignored_checks(&scenario, LANGUAGE),
            ));
            let defaults = examination.default_notes(&scenario, length);
            notes.extend(at_parties(document, "broker", defaults));
            let chosen = describe::chosen_length(&scenario, LANGUAGE).map(|sentence| (0, sentence));
            notes.extend(at_parties(document, "scenario", Vec::from_iter(chosen)));
            notes.extend(examination.conclude(&scenario));
            assumed = AssumedSettingReport::all(&scenario, length);
        }
        Err(errors) => {
            for error in errors {
                examination.add(error.line(), CheckProblem::invalid(document, &error));
            }
        }
    }
    let draft = Draft::of(&document.text);
    if let Some(draft) = &draft {
        examination.mark_as_draft(draft);
    }
    examination.problems.sort_by_key(CheckProblem::rank);
    ExaminedScenario {
        file: document.file.clone(),
        id,
        diagram: document.origin.as_ref().map(|origin| origin.identity.clone()),
        assumed_answers: document
            .origin
            .as_ref()
            .map(|origin| origin.assumptions.clone())
            .unwrap_or_default(),
        notes,
        assumed,
        draft: draft.map(|draft| (document.lines_before + 1, draft)),
        guesses: document
            .origin
            .iter()
            .flat_map(|origin| origin.guesses.clone())
            .collect(),
        must_be_confirmed: document.origin.as_ref().is_some_and(|origin| origin.must_be_confirmed),
        has_lines_left_out,
        tried: examination.tried,
        unfinished: examination.unfinished,
        scope: examination.scope,
        problems: examination.problems,
        doubts: Vec::new(),
    }
}

/// Returns what `sweep` ends with: all failures, also the expected ones, and the doubts.
pub fn swept(
    document: &CheckedDocument,
    scenario: &Scenario,
    without: &Trace,
    crashes: Option<&Crashes<'_>>,
    doubts: &[Doubt],
) -> ExaminedScenario {
    let mut examination = Examination::new(document, Explained::EachProblem);
    examination.broken(scenario, without.faults(), without, None);
    if let Some(crashes) = crashes {
        examination.tried = crashes.tried_points().map(crash_line).collect();
        examination.crash_points(scenario, crashes);
        examination.unknown_points(crashes, Verdict::Healthy);
    }
    examination.problems.sort_by_key(CheckProblem::rank);
    examination.add_doubts(scenario, doubts);
    ExaminedScenario {
        problems: examination.problems,
        ..ExaminedScenario::without_run(&document.file)
    }
}

/// Puts sentences about parties, given by their numbers, at the lines that declare them with this word.
fn at_parties(document: &CheckedDocument, word: &str, sentences: Vec<(u16, String)>) -> Vec<LineRemark> {
    let outline = Outline::new(&document.text);
    let remark = |(party, text): (u16, String)| {
        let block = outline.declared(word).nth(usize::from(party));
        let line = document.place(block.map_or(1, |block| block.line), 1).0;
        LineRemark { line, text }
    };
    sentences.into_iter().map(remark).collect()
}

impl CheckProblem {
    fn invalid(document: &CheckedDocument, error: &TextError) -> CheckProblem {
        let (number, _) = document.place(error.line(), 1);
        // The file of a diagram does not have the lines of its scenario.
        let excerpt = (document.origin.is_none())
            .then(|| snippet::line_with_caret(&document.text, error, number, output_has_colours()));
        CheckProblem {
            column: error.column(),
            excerpt,
            ..CheckProblem::new(ProblemKind::Invalid, error.text(LANGUAGE))
        }
    }
}

struct Examination<'a> {
    document: &'a CheckedDocument,
    /// The lines of its text. A long diagram has many problems, and each asks for two.
    lines: Vec<&'a str>,
    explained: Explained,
    tried: Vec<String>,
    problems: Vec<CheckProblem>,
    /// Promises and the kinds in which they were reported as broken.
    seen: BTreeSet<BrokenPromiseKind>,
    /// Only of a design without other problems, or without any promise.
    result: Option<DesignResult>,
    unfinished: Vec<&'static str>,
    scope: Option<ScopeReport>,
    /// Set if only a few crashes are tried.
    short_sweep: Option<ShortSweep>,
}

impl<'a> Examination<'a> {
    fn new(document: &'a CheckedDocument, explained: Explained) -> Examination<'a> {
        Examination {
            document,
            lines: document.text.lines().collect(),
            explained,
            tried: Vec::new(),
            problems: Vec::new(),
            seen: BTreeSet::new(),
            result: None,
            unfinished: Vec::new(),
            scope: None,
            short_sweep: None,
        }
    }

    fn line(&self, number: u32) -> &'a str {
        let index = (number as usize).saturating_sub(1);
        self.lines.get(index).copied().unwrap_or_default()
    }

    /// Returns the notes on the defaults of brokers that can change the result. Without a whole sweep, each of them can.
    fn default_notes(&self, scenario: &Scenario, length: Millis) -> Vec<(u16, String)> {
        let mut assumed = settings::assumed(scenario, length);
        if self.unfinished.is_empty() && !assumed.is_empty() {
            let faults = scenario.bare_faults();
            let deciding = DecidingDefaults::new(&Rc::new(scenario.clone()), &faults, length).all_possible();
            assumed.retain(|setting| deciding.contains(&setting.default));
        }
        describe::setting_notes(scenario, length, &assumed, LANGUAGE)
    }

    /// Reports the doubts. Returns the remarks on timing and rules, on what was not tried, and on the spellings of a design that fails.
    fn conclude(&mut self, scenario: &Scenario) -> Vec<LineRemark> {
        let (result, mut remarks) = (self.result.take(), Vec::new());
        remarks.extend(self.short_sweep.iter().map(|short| (1, short.sentence(LANGUAGE))));
        if let Some(result) = &result {
            self.scope = ScopeReport::of(result).filter(|_| self.problems.is_empty());
            remarks.extend(self.scope.iter().map(|scope| (1, scope.sentence.clone())));
            let timing = |own: &&Assumption| {
                matches!(
                    own,
                    Assumption::Phases { .. } | Assumption::Unshifted(_) | Assumption::ShorterOutages(_)
                )
            };
            remarks.extend(
                result
                    .assumptions
                    .iter()
                    .filter(timing)
                    .map(|own| (1, own.sentence(LANGUAGE))),
            );
            remarks.extend(result.limits(LANGUAGE).into_iter().map(|sentence| (1, sentence)));
            remarks.extend(
                result
                    .client_rules
                    .iter()
                    .map(|rule| (1, texts::assumes_client(LANGUAGE, rule).to_string())),
            );
            self.unfinished.extend(doubts::unfinished(result));
            if result.owes_nothing {
                let message = format!("nothing promised: {}", texts::design_owes_nothing(LANGUAGE));
                let line = scenario.faults.first().map_or(1, |fault| fault.line);
                self.add(line, CheckProblem::new(ProblemKind::NOTHING_PROMISED, message));
            }
            self.add_doubts(scenario, &result.doubts);
        } else {
            let assumed = database_assumptions(&self.document.text, scenario, LANGUAGE);
            remarks.extend(assumed.into_iter().map(|sentence| (1, sentence)));
        }
        if result.is_none_or(|result| result.doubts.is_empty()) {
            let spellings = misleading_spellings(&scenario.program);
            remarks.extend(
                spellings
                    .iter()
                    .map(|own| (own.line, own.sentence(LANGUAGE).to_owned())),
            );
        }
        let remark = |(line, text)| LineRemark {
            line: self.document.place(line, 1).0,
            text,
        };
        remarks.into_iter().map(remark).collect()
    }

    /// A trial that fails is a finding, unless the text expects it.
    fn add_doubts(&mut self, scenario: &Scenario, doubts: &[Doubt]) {
        for (doubt, report) in doubts.iter().zip(DoubtReport::all(doubts, LANGUAGE)) {
            let problem = match &doubt.failure {
                Some(failure) if is_expected(scenario, failure) => continue,
                Some(failure) => {
                    let verdict = Verdict::Broken(failure.kind);
                    let word = verdict.word(LANGUAGE).to_lowercase();
                    let message = format!("{word} {}", report.message.replacen("If", "if", 1));
                    CheckProblem {
                        fault: report.fault.clone().unwrap_or_default(),
                        subject: (failure.finding.as_ref())
                            .map(|finding| verdict::subject_label(&finding.subject, &scenario.program))
                            .unwrap_or_default(),
                        promise: self.promise_line(scenario, failure).map(|line| self.promise(line)),
                        ..CheckProblem::new(ProblemKind::Verdict(verdict), message)
                    }
                }
                None => CheckProblem::new(ProblemKind::Doubt, format!("doubt: {}", report.message)),
            };
            self.add(
                report.line,
                CheckProblem {
                    why: report.next_steps().join(" "),
                    doubt: Some(report),
                    ..problem
                },
            );
        }
    }

    /// The text of a trial can have further lines, and fewer promises.
    fn promise_line(&self, scenario: &Scenario, failure: &TrialFailure) -> Option<u32> {
        let lines = Vec::from_iter(scenario.promises.iter().map(|promise| promise.line));
        let later = lines.get(failure.finding.as_ref()?.promise..)?;
        let same = later.iter().find(|line| self.line(**line).trim() == failure.promise);
        same.or(later.first()).copied()
    }

    /// The place in the file and the text of the promise in a line.
    fn promise(&self, line: u32) -> (u32, String) {
        (self.document.place(line, 1).0, self.line(line).trim().to_owned())
    }

    /// Returns the length of the run as written.
    fn examine(&mut self, scenario: &Scenario, chosen_limit: Option<u32>, workers: &Workers) -> Millis {
        let own = scenario.bare_faults();
        let standing = kept_in_sweeps(&own);
        let text = &self.document.text;
        let run_with = |faults: &[Fault]| {
            let events_max = chosen_limit.unwrap_or_else(|| default_limit(text, scenario, faults, CHECK_EVENTS));
            (run(&scenario.program, faults, events_max), events_max)
        };
        let (without, events_max) = run_with(&standing);
        let with_crashes = (own != standing).then(|| run_with(&own).0);
        let written = with_crashes.as_ref().unwrap_or(&without);
        let assessment = verdict::assess(scenario, &own, &written.last, written.ended);

        self.broken(scenario, &standing, &without, None);
        let mut swept = Vec::new();
        self.unfinished
            .extend((!without.can_be_swept()).then_some(doubts::CRASH_POINTS));
        if without.can_be_swept() {
            self.short_sweep = short_sweep(scenario, &without);
            if self.short_sweep.is_some() {
                self.unfinished.push(doubts::CRASH_POINTS);
            } else if is_slow_to_sweep(&without) {
                self.announce_failure(without.crash_points.len(), workers);
                self.announce_long_sweep(&without, workers);
            }
            let sweep = SharedSweep {
                text: &self.document.text,
                points: &without.crash_points,
                events_max: events_with_fault(without.last.event_count()).max(chosen_limit.unwrap_or(0)),
                work_max: CHECK_WORK,
                short: self.short_sweep.clone(),
            };
            let crashes = Crashes::tried(&sweep, scenario, workers);
            self.tried = crashes.tried_points().map(crash_line).collect();
            self.crash_points(scenario, &crashes);
            swept = crashes.expected();
            self.unknown_points(&crashes, assessment.verdict);
            let may_pass = self.problems.is_empty() && swept.is_empty() && self.short_sweep.is_none();
            self.result = may_pass.then(|| crashes.check(&self.document.text, QUICK_CHECK_WORK).result());
            let failures = self
                .result
                .iter()
                .flat_map(|result| &result.doubts)
                .flat_map(|doubt| &doubt.failure);
            swept.extend(failures.filter_map(|failure| failure.finding.as_deref().cloned()));
        } else if assessment.verdict != Verdict::Unknown
            && (self.problems.is_empty() || repeated_work(scenario, &without).is_empty())
        {
            let stopped = || format!("The run without crashes was stopped at {events_max} events: add `until`.");
            let message = format!("unknown: {}", endless(scenario).unwrap_or_else(stopped));
            self.add(1, CheckProblem::new(ProblemKind::UNKNOWN, message));
        }
        let line = scenario.faults.first().map(|line| line.line);
        self.broken(scenario, &own, written, line);
        self.verdict(scenario, &own, &assessment, &swept);
        written.ended_at
    }

    /// Says on standard error what is known before a long sweep. The report needs all files, and the baseline.
    fn announce_failure(&self, points: usize, workers: &Workers) {
        let Some(worst) = self.problems.first() else { return };
        let file = &self.document.file.name;
        let note = format!(
            "{file}:{}: {} Now trying its {points} crash points.",
            worst.line, worst.message
        );
        workers.bar.suspend(|| print_note(&note));
    }

    fn announce_long_sweep(&self, without: &Trace, workers: &Workers) {
        let (file, points, events) = (&self.document.file.name, without.crash_points.len(), without.cost());
        if points.saturating_mul(events) > LONG_SWEEP_EVENTS {
            let note = format!(
                "{file}: {points} crash points, each with a run of {events} events. This can take minutes, and those past the limit of work end as unknown. A few inputs usually show the same faults: lower `times`."
            );
            workers.bar.suspend(|| print_note(&note));
        }
    }

    /// Reports what cannot be modelled, which is why such a scenario may promise nothing.
    fn mark_as_draft(&mut self, draft: &Draft) {
        self.problems
            .retain(|problem| draft.unmodelled.is_empty() || problem.kind != ProblemKind::NOTHING_PROMISED);
        for (line, what) in &draft.unmodelled {
            let message = format!(
                "unknown: This cannot be modelled: {}. Write the design as a scenario, in a `.crash` file, or leave the diagram out with the comment `crashpoint: skip`.",
                what.text(LANGUAGE)
            );
            let line = if self.document.origin.is_some() {
                *line
            } else {
                self.document.lines_before + 1
            };
            self.problems.push(CheckProblem {
                line,
                column: 1,
                ..CheckProblem::new(ProblemKind::UNKNOWN, message)
            });
        }
        self.problems
            .iter_mut()
            .for_each(|problem| problem.message.push_str(" (draft)"));
    }

    /// Reports what a run breaks that was not reported before. `fault_line` is that of the text's own faults, if there are any.
    fn broken(&mut self, scenario: &Scenario, faults: &[Fault], trace: &Trace, fault_line: Option<u32>) {
        let assessment = verdict::assess(scenario, faults, &trace.last, trace.ended);
        let explainer = Explainer::new(scenario, trace);
        let new = unexpected(scenario, &assessment.findings).filter(|own| self.seen.insert((own.promise, own.kind)));
        for (index, finding) in Vec::from_iter(new).into_iter().enumerate() {
            let explanation = (index < EXPLAINED_MAX).then(|| explainer.why(finding));
            let when = match (fault_line, faults) {
                (None, _) | (_, []) => "without any crash".to_owned(),
                (_, [fault]) => format!("if {}", describe::fault_by_name(fault, &scenario.program)),
                _ => "with the faults of the text".to_owned(),
            };
            let mut problem = self.problem(scenario, finding, explanation.as_ref(), &when);
            problem.why += &repeated_work(scenario, trace);
            problem.why += &self.swapped_sides(finding);
            self.add(fault_line.unwrap_or(finding.line), problem);
        }
    }

    /// Says, after a space, that the promise of a finding has its sides swapped. Mostly empty.
    fn swapped_sides(&self, finding: &Finding) -> String {
        if finding.kind != FindingKind::Phantom || self.document.origin.is_some() {
            return String::new();
        }
        let mut broken = suggest::broken_without_fault(&self.document.text).into_iter();
        let swapped = broken.find(|own| own.is_swapped && own.promise == finding.promise);
        swapped.map_or_else(String::new, |own| {
            let sentence = own.sentence(self.document.place(own.line, 1).0, LANGUAGE);
            format!(" {sentence} Write `{}`.", own.correction.unwrap_or_default())
        })
    }

    /// Reports what crashes break that was not reported before.
    fn crash_points(&mut self, scenario: &Scenario, crashes: &Crashes<'_>) {
        let mut groups = crashes.groups();
        groups.retain(|group| !self.seen.contains(&group.breach));
        if self.explained == Explained::FirstOfFinding {
            mark_followers(&mut groups);
        }
        for groups in groups.chunk_by(|one, next| one.first.point == next.first.point) {
            self.crash_point(scenario, crashes, groups);
        }
    }

    /// Reports the breaches of one crash, which share its run.
    fn crash_point(&mut self, scenario: &Scenario, crashes: &Crashes<'_>, groups: &[FindingGroup<'_>]) {
        let Some(point) = groups.first().map(|group| &group.first.point) else {
            return;
        };
        let (trace, findings) = crashes.run_at(point);
        let explainer = Explainer::new(scenario, &trace);
        let place = describe::fault_by_name(&crash_at(point), &scenario.program);
        let mut first_findings: BTreeMap<BrokenPromiseKind, &Finding> = BTreeMap::new();
        for finding in unexpected(scenario, &findings) {
            first_findings.entry((finding.promise, finding.kind)).or_insert(finding);
        }
        for (index, group) in groups.iter().enumerate() {
            let Some(finding) = first_findings.get(&group.breach) else {
                continue;
            };
            let explanation = (index < EXPLAINED_MAX && !group.is_follower).then(|| explainer.why(finding));
            let mut problem = self.problem(scenario, finding, explanation.as_ref(), &format!("if {place}"));
            problem.why += &repeated_work(scenario, &trace);
            (problem.fault, problem.cause) = (crash_line(point), crash_line(group.cause));
            // A diagram has no other fault, so both places belong to one crash, which ended several pieces of work.
            let is_during_other = explanation.is_some_and(|explanation| explanation.names_interrupted_step());
            if self.document.origin.is_some() && point.side != Side::During && is_during_other {
                problem.why = format!("When {place}, another of its steps is under way. {}", problem.why);
            }
            if group.later > 0 {
                let noun = if group.later == 1 { "execution" } else { "executions" };
                problem.message += &format!(" The same at {} later {noun} of this step.", group.later);
            }
            self.seen.insert(group.breach);
            self.add(group.first.line, problem);
        }
    }

    fn unknown_points(&mut self, crashes: &Crashes<'_>, written: Verdict) {
        if written != Verdict::Unknown
            && let Some((first, why)) = crashes.first_unknown()
        {
            let (unknown, all) = (crashes.unknown(), self.tried.len());
            let message = format!("unknown: The result of a crash is unknown at {unknown} of {all} crash points.");
            self.add(
                first.line,
                CheckProblem {
                    why,
                    ..CheckProblem::new(ProblemKind::UNKNOWN, message)
                },
            );
        }
    }

    /// Reports a run that proves nothing, and an `expect` line that is not met, also by the findings `swept` of crashes.
    fn verdict(&mut self, scenario: &Scenario, faults: &[Fault], assessment: &Assessment, swept: &[Finding]) {
        let first_fault = assessment.notes.iter().find_map(|note| match note {
            Note::NotHit { fault, .. } => scenario.faults.get(*fault).map(|fault| fault.line),
            _ => None,
        });
        match assessment.verdict {
            Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown => {
                let name = assessment.verdict.name();
                let sentence = assessment.sentence(scenario, faults, LANGUAGE);
                let line = first_fault
                    .filter(|_| assessment.verdict == Verdict::NotHit)
                    .unwrap_or(1);
                self.add(
                    line,
                    CheckProblem::new(
                        ProblemKind::Verdict(assessment.verdict),
                        format!("{}: {sentence}", name.replace('-', " ")),
                    ),
                );
            }
            Verdict::Healthy | Verdict::Broken(_) => {
                // Unexpected findings have been reported.
                if unexpected(scenario, &assessment.findings).next().is_none()
                    && let Some(unmet) = verdict::unmet_expectation_in_sweep(scenario, assessment, swept, LANGUAGE)
                {
                    let lines = self.document.text.lines().zip(1..);
                    let line = lines.filter(|(line, _)| line.starts_with("expect")).last();
                    self.add(
                        line.map_or(1, |(_, line)| line),
                        CheckProblem::new(ProblemKind::Expectation, unmet),
                    );
                }
            }
        }
    }

    fn problem(
        &self,
        scenario: &Scenario,
        finding: &Finding,
        explanation: Option<&Explanation>,
        when: &str,
    ) -> CheckProblem {
        let sentence = verdict::sentence(finding, scenario, LANGUAGE);
        let verdict = Verdict::Broken(finding.kind);
        let word = verdict.word(LANGUAGE).to_lowercase();
        CheckProblem {
            subject: verdict::subject_label(&finding.subject, &scenario.program),
            why: explanation
                .map(|own| own.conclusion(&scenario.program, LANGUAGE))
                .unwrap_or_default(),
            promise: Some(self.promise(finding.line)),
            ..CheckProblem::new(ProblemKind::Verdict(verdict), format!("{word} {when}: {sentence}"))
        }
    }

    /// Adds a problem at a line of the text; without a column at the first word of the line.
    fn add(&mut self, line: u32, problem: CheckProblem) {
        let text = self.line(line);
        let blanks = u32::try_from(text.len() - text.trim_start().len()).unwrap_or(0);
        let column = if problem.column == 0 {
            blanks + 1
        } else {
            problem.column
        };
        let (line, column) = self.document.place(line, column);
        self.problems.push(CheckProblem {
            line,
            column,
            ..problem
        });
    }
}

fn is_expected(scenario: &Scenario, failure: &TrialFailure) -> bool {
    let finding = failure.finding.as_ref();
    finding.is_some_and(|finding| scenario.expected.iter().any(|expected| finding.meets(expected)))
}

/// The sentence on what an endless run repeats, after a space. Empty for any other run.
fn repeated_work(scenario: &Scenario, trace: &Trace) -> String {
    if !trace.last.is_endless() && !trace.last.is_stalled() {
        return String::new();
    }
    let notes = verdict::stop_notes(&scenario.program, &trace.last);
    notes.first().map_or_else(String::new, |note| {
        format!(" {}", note.sentence(scenario, trace.faults(), LANGUAGE))
    })
}

/// `crash after Shop.commit.1`, as the name of a test; the usual restart is left out.
fn crash_line(point: &Point) -> String {
    format!("crash {point}")
}
