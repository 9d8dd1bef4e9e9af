//! The page of a preset or a question: the answer, the picture, the crash points, a design that holds, and the program.

use super::answers::PresetAnswer;
use super::crash_table::crash_table;
use super::document::{PlainPage, root};
use super::index::item;
use super::{PlainSite, Question, program_text, short_answer};
use crate::base::texts::{self, Language};
use crate::catalog::conformance;
use crate::export::link::page_address;
use crate::export::share::xml::escaped;

/// Files in the folder of a preset's page.
pub const PICTURE: &str = "picture.svg";
pub const PICTURE_DARK: &str = "picture-dark.svg";

/// [`PICTURE`] as `tools/previews.mjs` converts it: chat programs show no SVG.
const PREVIEW: &str = "picture.png";

/// Stands for a title inside a message until it is replaced by a link.
const TITLE: char = '\u{1}';

/// A page in progress.
struct Article<'a> {
    site: &'a PlainSite,
    preset: &'a PresetAnswer,
    language: Language,
    /// The way to the front page.
    root: String,
}

pub fn of_preset(site: &PlainSite, preset: &PresetAnswer, language: Language) -> PlainPage {
    let addresses = Language::ALL.map(|language| (language, preset.address(language)));
    let article = Article::new(site, preset, language, &addresses[0].1);
    article.document(preset.title(language), addresses.to_vec(), None)
}

/// `None` if the story of the question is no preset.
pub fn of_question(site: &PlainSite, question: &Question, language: Language) -> Option<PlainPage> {
    let first = site.presets.find(question.presets.first()?.id)?;
    let addresses = Language::ALL.map(|language| (language, page_address(question.text(language), language)));
    let article = Article::new(site, first, language, &addresses[0].1);
    Some(article.document(question.text(language).to_owned(), addresses.to_vec(), Some(question)))
}

impl<'a> Article<'a> {
    fn new(site: &'a PlainSite, preset: &'a PresetAnswer, language: Language, address: &str) -> Article<'a> {
        Article {
            site,
            preset,
            language,
            root: root(address),
        }
    }

    fn document(&self, title: String, addresses: Vec<(Language, String)>, question: Option<&Question>) -> PlainPage {
        let (language, answer, presets) = (self.language, &self.preset.answer, &self.site.presets);
        let advised = question.and_then(|question| presets.find(question.advised.as_ref()?.id));
        let better = advised.or_else(|| presets.better(self.preset));
        let further = question
            .into_iter()
            .flat_map(|question| question.presets.iter().skip(1));
        let further: Vec<&PresetAnswer> = further.filter_map(|preset| presets.find(preset.id)).collect();
        let short = question.map(|question| question.short_answer(language));
        let about = answer.about(language);
        let playground = self.playground(self.preset);
        let mut body = format!("<h1>{}</h1>\n", escaped(&title));
        body.extend(short.map(|short| short_answer::html(&short, &self.preset.title(language), language)));
        body += &self.answer(better, &further);
        body += &format!("<p>{}</p>\n", escaped(&about));
        body += &self.picture(&playground);
        let table = crash_table(self.preset, language);
        if !table.is_empty() {
            let heading = texts::pages_crash_points(language);
            body += &format!(
                "<h2>{heading}</h2>\n<p>{}</p>\n{table}",
                escaped(&answer.with_reservations(answer.crash_points(language), language))
            );
        }
        body += &better.map_or_else(String::new, |better| self.better_design(better));
        body += &format!(
            "<h2>{}</h2>\n<pre>{}</pre>\n<p><a class=\"open\" href=\"{playground}\">{}</a></p>\n",
            texts::program(language),
            program_text::html(&answer.text),
            texts::share_open(language)
        );
        // `open.js` puts the live run here.
        body += &format!(
            "<section hidden data-run=\"{}\"><h2>{}</h2></section>\n",
            self.preset.fragment(),
            texts::pages_try(language)
        );
        body += &self.sources();
        body += &self.other_pages(&title);
        PlainPage {
            language,
            description: short.map_or_else(|| self.description(better), |short| short_answer::description(&short)),
            title,
            addresses,
            body,
            preview: self.preset.address(language) + PREVIEW,
        }
    }

    /// The verdict and what holds, for search engines.
    fn description(&self, better: Option<&PresetAnswer>) -> String {
        let better_title = better.map_or_else(String::new, |better| better.title(self.language));
        let holds = self.what_holds(better).replace(TITLE, &better_title);
        format!("{} {holds}", self.headline(self.preset))
    }

    /// Opens a run in the playground.
    fn playground(&self, preset: &PresetAnswer) -> String {
        format!("{}#{}", self.root, preset.fragment())
    }

    fn link(&self, preset: &PresetAnswer) -> String {
        let (address, title) = (preset.address(self.language), preset.title(self.language));
        format!("<a href=\"{}{address}\">{}</a>", self.root, escaped(&title))
    }

    /// "Lost. Order 1001 is saved, but its event was never sent."
    fn headline(&self, preset: &PresetAnswer) -> String {
        let word = preset.answer.assessment.verdict.word(self.language);
        format!("{word}. {}", preset.answer.sentence(self.language))
    }

    /// Three paragraphs: the verdict, its reason, what holds. Then the further presets of the question.
    fn answer(&self, better: Option<&PresetAnswer>, further: &[&PresetAnswer]) -> String {
        let (language, answer) = (self.language, &self.preset.answer);
        let verdict = answer.assessment.verdict;
        let mut html = format!(
            "<section class=\"answer tone-{}\">\n<p class=\"verdict\"><strong>{} {}.</strong> {} <span class=\"note\">{}</span></p>\n",
            verdict.slug(),
            verdict.symbol(),
            verdict.word(language),
            escaped(&answer.sentence(language)),
            escaped(&answer.numbers(language)),
        );
        let why = answer.why(language);
        let why = if why.is_empty() {
            answer.fault_sentence(language)
        } else {
            why
        };
        if !why.is_empty() {
            html += &format!("<p>{}</p>\n", escaped(&why));
        }
        let holds = better.map_or_else(String::new, |better| self.link(better));
        html += &format!("<p>{}</p>\n", with_link(&self.what_holds(better), &holds));
        for other in further {
            let text = texts::pages_instead(language, &TITLE, &self.headline(other));
            html += &format!("<p>{}</p>\n", with_link(&text, &self.link(other)));
        }
        html + "</section>\n"
    }

    /// "A design that holds: “Outbox and inbox”, at all 14 crash points." with [`TITLE`] for the title.
    fn what_holds(&self, better: Option<&PresetAnswer>) -> String {
        let (_, own_points) = self.preset.holding();
        match better {
            _ if self.preset.holds() => texts::pages_holds(self.language, &own_points),
            Some(better) if better.holds() => texts::share_design_holds(self.language, &TITLE, &better.holding().1),
            Some(better) => texts::pages_better(self.language, &TITLE, &better.answer.crash_points(self.language)),
            None => texts::pages_nothing_better(self.language).to_owned(),
        }
    }

    fn picture(&self, playground: &str) -> String {
        let (answer, folder) = (&self.preset.answer, self.preset.address(self.language));
        let spoken = format!(
            "{} {}",
            self.headline(self.preset),
            answer.fault_sentence(self.language)
        );
        let root = &self.root;
        format!(
            "<p><a href=\"{playground}\"><picture>\
             <source media=\"(prefers-color-scheme: dark)\" srcset=\"{root}{folder}{PICTURE_DARK}\">\
             <img src=\"{root}{folder}{PICTURE}\" width=\"1280\" height=\"720\" alt=\"{}\"></picture></a></p>\n",
            escaped(spoken.trim())
        )
    }

    /// The design that holds, with its number and program.
    fn better_design(&self, better: &PresetAnswer) -> String {
        let language = self.language;
        let heading = match better.holds() {
            true => texts::pages_design_that_holds(language),
            false => texts::pages_better_design(language),
        };
        let about = better.answer.about(language);
        format!(
            "<h2>{heading}</h2>\n<p>{}: {} {}</p>\n<pre>{}</pre>\n<p><a class=\"open\" href=\"{}\">{}</a></p>\n",
            self.link(better),
            escaped(&about),
            escaped(&better.answer.crash_points(language)),
            program_text::html(better.preset.text),
            self.playground(better),
            texts::pages_open_design(language)
        )
    }

    /// Sources of the scenario, and its comparison with real servers.
    fn sources(&self) -> String {
        let language = self.language;
        let mut html = String::new();
        for result in conformance::checked(self.preset.preset.id) {
            let text = texts::checked(language, &result.agreeing, &result.cells, &result.systems);
            html += &format!("<p>{}</p>\n", escaped(&text));
        }
        let answer = &self.preset.answer;
        for remark in crate::judge::describe::product_remarks(&answer.scenario, answer.trace.ended_at, language) {
            html += &format!("<p>{}</p>\n", escaped(&remark.replace('`', "")));
        }
        for report in &self.preset.answer.scenario.reports {
            let (address, title) = (escaped(report), texts::original_report(language));
            html += &format!("<p>{title}: <a href=\"{address}\">{address}</a></p>\n");
        }
        html
    }

    /// Lists of related pages: questions, the same design, other designs.
    fn other_pages(&self, title: &str) -> String {
        let (language, presets) = (self.language, &self.site.presets);
        let own = self.preset.preset.id;
        let variants: Vec<&PresetAnswer> = presets.variants(self.preset).collect();
        let is_near = |id: &str| id == own || variants.iter().any(|variant| variant.preset.id == id);
        let questions = self.site.questions.iter();
        let questions = questions.filter(|question| {
            question.text(language) != title && question.presets.iter().any(|preset| is_near(preset.id))
        });
        let questions = questions.map(|question| {
            let text = question.text(language);
            item(&self.root, &page_address(text, language), text, "")
        });
        let line = |preset: &PresetAnswer| {
            let number = preset.answer.crash_points(language);
            item(&self.root, &preset.address(language), &preset.title(language), &number)
        };
        // The page of a question is not that of its scenario.
        let this = (self.preset.title(language) != title).then_some(self.preset);
        let same = this.into_iter().chain(presets.same_design(self.preset)).map(line);
        let others = variants.iter().copied().map(line);
        [
            list(texts::pages_related(language), questions.collect()),
            list(texts::pages_same_design(language), same.collect()),
            list(texts::pages_other_designs(language), others.collect()),
        ]
        .concat()
    }
}

fn list(title: &str, items: Vec<String>) -> String {
    match items.is_empty() {
        true => String::new(),
        false => format!("<h2>{title}</h2>\n<ul class=\"list\">\n{}</ul>\n", items.concat()),
    }
}

/// The text as HTML, with a link in place of [`TITLE`].
fn with_link(text: &str, link: &str) -> String {
    let parts: Vec<String> = text.split(TITLE).map(escaped).collect();
    parts.join(link)
}
