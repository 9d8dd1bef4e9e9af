//! The `share` command: the answer as a comment, a picture or JSON.

use super::arguments::{ScenarioSource, source_of};
use super::{CliError, output, parse, read};
use crate::link::{self, SharedScenario, SharedView};
use crate::mermaid::{self, RunDiagram};
use crate::program::Scenario;
use crate::report::{RunReport, SweepReport};
use crate::scenarios;
use crate::share::{Answer, Comment, CommentLink, HoldingDesign, Theme, picture};
use crate::simulation::EVENTS_MAX;
use crate::texts::Language;
use crate::verdict::Verdict;
use serde::Serialize;
use std::io::Write;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ShareFormat {
    Markdown,
    Svg,
    Mermaid,
    Json,
}

/// Arguments of the command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ShareOptions {
    source: ScenarioSource,
    /// Other designs of the same problem, in addition to the text's `variants`.
    others: Vec<ScenarioSource>,
    format: ShareFormat,
    language: Language,
    theme: Theme,
    /// As a sequence diagram: the run with its faults, not the design.
    run: bool,
    /// Public address of the page.
    url: Option<String>,
    events_max: u32,
}

#[derive(Serialize)]
struct ShareReport {
    run: RunReport,
    /// Null if a crash at each crash point would take too long.
    sweep: Option<SweepReport>,
    /// "4 of 5 crash points hold, 1 loses order 1001."
    crash_points: String,
    /// The first other design that holds at every crash point.
    holds: Option<String>,
    /// Part of the address from `#` on.
    link: String,
}

impl ShareOptions {
    /// Parses the arguments after the name of the command; `None` asks for the usage.
    pub fn parse(mut arguments: impl Iterator<Item = String>) -> Result<Option<ShareOptions>, CliError> {
        let (mut sources, mut format, mut run) = (Vec::new(), None, false);
        let (mut language, mut theme, mut events_max) = (Language::En, Theme::Light, EVENTS_MAX);
        // `make dist URL=…` sets it; empty without an address.
        let built_in = option_env!("CRASHPOINT_URL").filter(|url| !url.is_empty());
        let mut url = built_in.map(|url| format!("{}/", url.trim_end_matches('/')));
        while let Some(argument) = arguments.next() {
            match &*argument {
                "--as" => format = Some(ShareOptions::format(arguments.next())?),
                "--language" => {
                    let chosen = arguments.next().and_then(|code| Language::from_code(&code));
                    let codes = Language::ALL.map(Language::code).join(" or ");
                    language = chosen.ok_or_else(|| CliError::Usage(format!("--language expects {codes}")))?;
                }
                "--theme" => {
                    theme = match arguments.next().as_deref() {
                        Some("light") => Theme::Light,
                        Some("dark") => Theme::Dark,
                        _ => return Err(CliError::Usage("--theme expects light or dark".into())),
                    }
                }
                "--url" => {
                    let address = arguments.next().filter(|address| address.contains("://"));
                    let expected = || CliError::Usage("--url expects the address of the page".into());
                    url = Some(address.ok_or_else(expected)?);
                }
                "--events" => events_max = super::arguments::events_limit(arguments.next())?,
                "--run" => run = true,
                "--help" | "-h" => return Ok(None),
                option if option.starts_with("--") => {
                    return Err(CliError::Usage(format!(
                        "unknown option {option}; expected --as, --run, --language, --theme, --url or --events"
                    )));
                }
                _ => sources.push(source_of(argument)),
            }
        }
        let mut sources = sources.into_iter();
        let missing = || CliError::Usage("share needs a file, a preset's id or a link".into());
        Ok(Some(ShareOptions {
            source: sources.next().ok_or_else(missing)?,
            others: sources.collect(),
            format: format.map_or_else(|| ShareOptions::format(None), Ok)?,
            language,
            theme,
            run,
            url,
            events_max,
        }))
    }

    fn format(name: Option<String>) -> Result<ShareFormat, CliError> {
        match name.as_deref() {
            Some("markdown") => Ok(ShareFormat::Markdown),
            Some("svg") => Ok(ShareFormat::Svg),
            Some("mermaid") => Ok(ShareFormat::Mermaid),
            Some("json") => Ok(ShareFormat::Json),
            _ => Err(CliError::Usage(
                "share expects --as markdown, svg, mermaid or json".into(),
            )),
        }
    }

    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let text = read(&self.source)?;
        let scenario = parse(&text, &self.source)?;
        if self.format == ShareFormat::Mermaid {
            let diagram = match self.run {
                true => mermaid::run(&scenario, self.language),
                false => mermaid::design(&text, &scenario),
            };
            write!(out, "{diagram}")?;
            return Ok(0);
        }
        let mut answer = Answer::of(&text, scenario, self.events_max);
        if self.format == ShareFormat::Svg {
            write!(out, "{}", picture(&answer, self.theme, self.language))?;
            return Ok(0);
        }
        if self.format == ShareFormat::Markdown {
            answer = answer.with_breaking_crash(self.events_max);
        }
        let holding = HoldingDesign::first(&self.designs(&answer)?, self.events_max, self.language);
        let shared = SharedScenario {
            text: answer.text.clone(),
            view: SharedView::default(),
        };
        let fragment = link::encode(&shared).map_err(|error| CliError::Input(error.to_string()))?;
        match self.format {
            ShareFormat::Json => output::json(out, &self.report(&answer, holding, fragment))?,
            ShareFormat::Markdown | ShareFormat::Mermaid | ShareFormat::Svg => {
                let link = match &self.url {
                    Some(url) => CommentLink::Address(format!("{}#{fragment}", url.trim_end_matches('#'))),
                    None => {
                        super::print_note(&format!(
                            "This program was built without the public address of a page, so the comment has a command in place of a \
                             link. `--url ADDRESS` adds the link. It ends with #{fragment}"
                        ));
                        CommentLink::Command(format!("crashpoint run '#{fragment}'"))
                    }
                };
                let diagram = RunDiagram::of(&answer.scenario, self.events_max, self.language);
                let needs_repair = holding.is_none() && answer.can_break();
                let repair = needs_repair
                    .then(|| super::repair(&answer.text, &answer.scenario))
                    .flatten();
                let comment = Comment::new(&answer, holding.as_ref(), repair.as_ref(), diagram, link, self.language);
                write!(out, "{}", comment.markdown(self.language))?;
            }
        }
        Ok(0)
    }

    /// The other designs, if this one does not hold itself.
    fn designs(&self, answer: &Answer) -> Result<Vec<Rc<Scenario>>, CliError> {
        let holds = |sweep: &crate::search::CrashSweep| sweep.verdict().is_healthy();
        if answer.assessment.verdict.is_healthy() && answer.sweep.as_ref().is_some_and(holds) {
            return Ok(Vec::new());
        }
        let variants = answer.scenario.variants.iter().filter_map(|id| scenarios::find(id));
        let variants = variants
            .filter_map(|preset| crate::language::parse(preset.text).ok())
            .map(Rc::new);
        let others = self
            .others
            .iter()
            .map(|source| Ok(Rc::new(parse(&read(source)?, source)?)));
        variants.map(Ok).chain(others).collect()
    }

    fn report(&self, answer: &Answer, holding: Option<HoldingDesign>, fragment: String) -> ShareReport {
        let sweep = answer.sweep.as_ref().map(|sweep| {
            let mut report = SweepReport::new(&answer.scenario);
            for swept in &sweep.points {
                report.add(&swept.point, swept.verdict.unwrap_or(Verdict::Unknown));
            }
            report
        });
        ShareReport {
            run: RunReport::new(&answer.scenario, &answer.trace, &answer.assessment, self.language),
            sweep,
            crash_points: answer.crash_points(self.language),
            holds: holding.map(|design| design.title),
            link: format!("#{fragment}"),
        }
    }
}
