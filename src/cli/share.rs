//! The `share` command: the answer as a comment, a picture or JSON.

use super::address::{PageAddress, fragment, note_missing_address};
use super::doubts::{DoubtReport, unfinished};
use super::options::{EventsOption, LanguageParser};
use super::source::{ScenarioArgument, ScenarioSource};
use super::terminal::{print_warning, warn_no_effect};
use super::{CliError, output, progress};
use crate::base::texts::Language;
use crate::export::json::{RunReport, SweepReport};
use crate::export::link::{self, BEFORE_MARK, Link, LinkError};
use crate::export::mermaid::{self, RunDiagram};
use crate::export::share::{
    Answer, AnswerTask, Comment, CommentLink, Review, ReviewChecks, Theme, flagged_title, picture,
};
use crate::export::title::{self, Title};
use crate::judge::verdict::Verdict;
use crate::language::outline::has_same_code;
use crate::model::program::Scenario;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueEnum};
use serde::Serialize;
use std::io::Write;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum ShareFormat {
    Markdown,
    Svg,
    Mermaid,
    Json,
}

/// Print the result as a comment, a picture, a sequence diagram or JSON
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  crashpoint share my.crash --as markdown --url https://example.org/crashpoint/
  crashpoint share my.crash fixed.crash --as markdown      A review: what to change, the SQL and the tests
  crashpoint share O5 --as svg --theme dark > slide.svg
  crashpoint share O5 --as mermaid --run")]
pub(super) struct ShareCommand {
    #[command(flatten)]
    scenario: ScenarioArgument,
    /// Further designs of the same problem; the first one that holds is recommended, or reviewed as the change
    #[arg(value_name = "OTHER", value_hint = clap::ValueHint::FilePath, value_parser = ScenarioSource::parser())]
    others: Vec<ScenarioSource>,
    /// A comment for GitHub or GitLab, a picture for slides, a sequence diagram, or a report
    #[arg(long = "as", value_name = "FORMAT")]
    format: ShareFormat,
    /// With --as mermaid: draw the run with its faults instead of the design
    #[arg(long)]
    run: bool,
    /// Language of the sentences [default: en]
    #[arg(long, value_parser = LanguageParser)]
    language: Option<Language>,
    /// With --as svg: the colours of the picture [default: light]
    #[arg(long, value_parser = PossibleValuesParser::new(["light", "dark"]).map(theme_named))]
    theme: Option<Theme>,
    #[command(flatten)]
    address: PageAddress,
    #[command(flatten)]
    limit: EventsOption,
}

fn theme_named(name: String) -> Theme {
    if name == "dark" { Theme::Dark } else { Theme::Light }
}

/// Puts the changes of a preset and the flag of a draft into the title, for the places that show nothing else of the text.
fn flagged(mut scenario: Scenario, text: &str, language: Language) -> Scenario {
    let faults = scenario.bare_faults();
    let title = flagged_title(
        &Title::of(text, &scenario, &faults, language).line(language),
        text,
        language,
    );
    if title != title::written(&scenario, language) {
        scenario.title = vec![(language.code().into(), title.into())];
    }
    scenario
}

#[derive(Serialize)]
struct ShareReport {
    run: RunReport,
    /// Null if a crash at each crash point would take too long.
    sweep: Option<SweepReport>,
    /// "4 of 5 crash points hold, 1 loses order 1001."
    crash_points: String,
    /// Features of other systems without which the design does not hold, a sentence each.
    assumptions: Vec<String>,
    doubts: Vec<DoubtReport>,
    unfinished: Vec<&'static str>,
    /// The first other design that holds at every crash point.
    holds: Option<String>,
    /// Part of the address from `#` on; null if the text is too long for a link.
    link: Option<String>,
    /// The complete link; null if the address of the page is not known.
    url: Option<String>,
}

impl ShareCommand {
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        self.warn_of_unused_options();
        let (text, scenario) = self.scenario.load()?;
        let language = self.language();
        match self.format {
            ShareFormat::Mermaid if self.run => {
                let diagram = progress::during("Running", |_| {
                    mermaid::run(&flagged(scenario, &text, language), language)
                });
                write!(out, "{diagram}")?;
            }
            ShareFormat::Mermaid => write!(out, "{}", mermaid::design(&text, &scenario))?,
            ShareFormat::Svg => {
                let theme = self.theme.unwrap_or(Theme::Light);
                let drawn = progress::during("Drawing", |_| picture(&self.answer(&text, scenario), theme, language));
                write!(out, "{drawn}")?;
            }
            ShareFormat::Markdown => write!(out, "{}", self.comment(&text, scenario)?)?,
            ShareFormat::Json => output::flagged_json(out, &text, &self.report(&text, scenario)?)?,
        }
        Ok(0)
    }

    fn warn_of_unused_options(&self) {
        let (is_picture, is_diagram) = (self.format == ShareFormat::Svg, self.format == ShareFormat::Mermaid);
        let is_drawing = is_picture || is_diagram;
        let unused = [
            (self.run && !is_diagram, "--run", "it is for --as mermaid"),
            (self.theme.is_some() && !is_picture, "--theme", "it is for --as svg"),
            (
                self.address.url.is_some() && is_drawing,
                "--url",
                "this format has no link",
            ),
            (
                !self.others.is_empty() && is_drawing,
                "a further design",
                "this format shows only the first",
            ),
            (
                self.limit.events.is_some() && is_diagram,
                "--events",
                "a sequence diagram has its own limit",
            ),
            (
                self.language.is_some() && is_diagram && !self.run,
                "--language",
                "a diagram of the design has no sentences",
            ),
        ];
        for (_, argument, reason) in unused.into_iter().filter(|(applies, ..)| *applies) {
            warn_no_effect(argument, reason);
        }
    }

    fn language(&self) -> Language {
        self.language.unwrap_or(Language::En)
    }

    fn answer(&self, text: &str, scenario: Scenario) -> Answer {
        let events_max = self.events_max(text, &scenario);
        Answer::of(text, scenario, events_max)
    }

    fn events_max(&self, text: &str, scenario: &Scenario) -> u32 {
        self.limit.of_run(text, scenario, &scenario.bare_faults())
    }

    /// The answer with its assumptions, another design that holds, and the best offer.
    fn task(&self, text: &str, scenario: Scenario, events_max: u32) -> Result<AnswerTask, CliError> {
        let mut designs = AnswerTask::variants(&scenario);
        let mut unread = None;
        for source in &self.others {
            match source.load() {
                Ok((text, design)) => {
                    designs.push((Rc::from(&*text), Rc::new(flagged(design, &text, self.language()))))
                }
                Err(error) => unread = unread.or(Some(error)),
            }
        }
        let task = progress::during("Checking", |_| {
            AnswerTask::finished(text, scenario, designs, events_max, self.language())
        });
        let swept = task.result.as_ref().map(|result| result.verdict);
        let holds = task.answer.assessment.verdict.is_healthy() && swept == Some(Verdict::Healthy);
        if holds && !self.others.is_empty() {
            warn_no_effect("a further design", "the first one holds");
        }
        unread.filter(|_| !holds).map_or(Ok(task), Err)
    }

    fn comment(&self, text: &str, scenario: Scenario) -> Result<String, CliError> {
        if let Some(review) = self.review(text, &scenario)? {
            return Ok(review.markdown);
        }
        let (events_max, language) = (self.events_max(text, &scenario), self.language());
        let task = self.task(text, scenario, events_max)?;
        let notes = task.notes();
        // A link is a run that somebody chose; a file is a design.
        let answer = match self.scenario.source {
            ScenarioSource::Link(_) => task.answer,
            _ => progress::during("Running", |_| task.answer.with_breaking_crash(events_max)),
        };
        let link = match self.fragment(&answer.text) {
            Ok(fragment) => self.comment_link("run", &fragment),
            Err(reason) => CommentLink::Missing(reason),
        };
        let diagram = progress::during("Drawing", |_| RunDiagram::of(&answer.scenario, events_max, language));
        let (comment, changes) = Comment::new(&answer, task.holding.as_ref(), notes, diagram, link, language);
        Ok(comment.markdown(&changes, language))
    }

    /// `None` for a story and for a linked run. A further design is the changed one.
    fn review(&self, text: &str, scenario: &Scenario) -> Result<Option<Review>, CliError> {
        let linked_before = self.linked_before();
        let is_linked = matches!(self.scenario.source, ScenarioSource::Link(_));
        let is_single_link = is_linked && linked_before.is_none() && self.others.is_empty();
        if !Review::is_for(text, scenario, is_single_link) {
            return Ok(None);
        }
        let (task, before) = match self.changed_design()? {
            Some(task) => (task, Some(text.to_owned())),
            None => (self.checked(text, scenario.clone()), linked_before),
        };
        let events_max = self.events_max(text, scenario);
        let before = before.filter(|before| !has_same_code(before, &task.answer.text));
        let checks = ReviewChecks::new(before.as_deref(), events_max);
        let command = if checks.compares() { "open" } else { "run" };
        let link_to = |fragment: &str| self.comment_link(command, fragment);
        progress::during("Checking", |_| while !checks.advance(&task, u64::MAX) {});
        Ok(Some(Review::new(&task, &checks, &link_to, self.language())))
    }

    /// The design before the change, if the link of a review has brought it along.
    fn linked_before(&self) -> Option<String> {
        let ScenarioSource::Link(address) = &self.scenario.source else {
            return None;
        };
        let Link::Comparison(compared) = link::read(address).ok()?.content else {
            return None;
        };
        let before = compared.texts.iter().find_map(|text| text.strip_suffix(BEFORE_MARK));
        before.map(str::to_owned)
    }

    /// The first further design that holds, or else the first one.
    fn changed_design(&self) -> Result<Option<AnswerTask>, CliError> {
        let mut first = None;
        for source in &self.others {
            let (text, scenario) = source.load()?;
            let task = self.checked(&text, scenario);
            if task.result.as_ref().is_some_and(|result| result.verdict.is_healthy()) {
                return Ok(Some(task));
            }
            first.get_or_insert(task);
        }
        Ok(first)
    }

    fn checked(&self, text: &str, scenario: Scenario) -> AnswerTask {
        let (events_max, variants) = (self.events_max(text, &scenario), AnswerTask::variants(&scenario));
        progress::during("Checking", |_| {
            AnswerTask::as_written(text, scenario, variants, events_max, self.language())
        })
    }

    /// Without a link the result is shared all the same. The reason is returned, and printed as a warning.
    fn fragment(&self, text: &str) -> Result<String, String> {
        let warn = |error: &LinkError| print_warning(&error.no_link_text(Language::En));
        let fragment = fragment(text).inspect_err(warn);
        fragment.map_err(|error| error.no_link_text(self.language()))
    }

    /// `command` stands in for a link if the page has no address.
    fn comment_link(&self, command: &str, fragment: &str) -> CommentLink {
        match self.address.link(fragment) {
            Some(link) => CommentLink::Address(link),
            None => {
                note_missing_address("the comment has a command in place of a link");
                CommentLink::Command(format!("crashpoint {command} '#{fragment}'"))
            }
        }
    }

    fn report(&self, text: &str, scenario: Scenario) -> Result<ShareReport, CliError> {
        let events_max = self.events_max(text, &scenario);
        let task = self.task(text, scenario, events_max)?;
        let unfinished = task.result.as_ref().map_or_else(Vec::new, unfinished);
        let assumptions = task
            .result
            .as_ref()
            .map_or_else(Vec::new, |result| result.conditions(self.language()));
        let (answer, holding) = (task.answer, task.holding);
        let fragment = self.fragment(&answer.text).ok();
        let sweep = answer.sweep.as_ref().map(|sweep| {
            let mut report = SweepReport::new(&answer.scenario);
            for swept in &sweep.points {
                report.add(&swept.point, swept.verdict.unwrap_or(Verdict::Unknown));
            }
            report
        });
        Ok(ShareReport {
            run: RunReport::new(&answer.scenario, &answer.trace, &answer.assessment, self.language()),
            sweep,
            crash_points: answer.crash_points(self.language()),
            assumptions,
            doubts: DoubtReport::all(answer.doubts(), self.language()),
            unfinished,
            holds: holding.map(|design| design.title),
            link: fragment.as_ref().map(|fragment| format!("#{fragment}")),
            url: fragment.and_then(|fragment| self.address.link(&fragment)),
        })
    }
}
