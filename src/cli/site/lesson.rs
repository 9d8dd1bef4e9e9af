//! A lesson as an article: each question, and folded below it the answer with the picture of its run.

use super::SiteFile;
use super::document::{PlainPage, root};
use super::index::item;
use crate::base::texts::{self, Language};
use crate::engine::simulation::EVENTS_MAX;
use crate::export::link::learning::{LessonLink, LessonSource};
use crate::export::link::page_address;
use crate::export::share::xml::escaped;
use crate::export::share::{Answer, Theme, picture};
use crate::language::parse;
use crate::lessons::{self, Lesson, Step, Task, Wording};

const THEMES: [(Theme, &str); 2] = [(Theme::Light, ".svg"), (Theme::Dark, "-dark.svg")];

pub struct LessonArticle {
    lesson: &'static Lesson,
    steps: Vec<SolvedStep>,
}

struct SolvedStep {
    step: &'static Step,
    /// The right answer.
    words: Wording,
    /// The run that shows it.
    run: Answer,
}

impl SolvedStep {
    fn of(step: &'static Step) -> Option<SolvedStep> {
        let solution = step.solve().ok()?;
        Some(SolvedStep {
            step,
            run: Answer::of(&solution.text, parse(&solution.text).ok()?, EVENTS_MAX),
            words: solution.words,
        })
    }
}

/// The built-in lessons without the exercises, which need the editor.
pub fn articles() -> Vec<LessonArticle> {
    let is_exercise = |step: &Step| step.exercise().is_some();
    let lessons = lessons::all().iter();
    let articles = lessons.filter(|lesson| !lesson.steps.iter().all(is_exercise));
    let articles = articles.map(|lesson| LessonArticle {
        lesson,
        steps: lesson.steps.iter().filter_map(SolvedStep::of).collect(),
    });
    articles.collect()
}

impl LessonArticle {
    fn title(&self, language: Language) -> String {
        texts::pages_lesson(language, &self.lesson.title.text(language))
    }

    /// Made of the id, so that a new title keeps the address.
    fn address(&self, language: Language) -> String {
        page_address(&format!("lesson {}", self.lesson.id), language)
    }

    /// Its line in a list of pages.
    pub fn item(&self, root: &str, language: Language) -> String {
        let about = self.lesson.about.text(language);
        item(root, &self.address(language), &self.title(language), about)
    }

    pub fn document(&self, all: &[LessonArticle], language: Language) -> PlainPage {
        let (title, about) = (self.title(language), self.lesson.about.text(language));
        let root = root(&self.address(language));
        let mut body = format!(
            "<h1>{}</h1>\n<p>{}</p>\n<p><a class=\"open\" href=\"{}\">{}</a></p>\n",
            escaped(&title),
            escaped(about),
            self.playground(&root, None),
            texts::pages_lesson_start(language)
        );
        for (number, solved) in (1..).zip(&self.steps) {
            body += &question(number, solved.step, language);
            body += &self.answer(solved, &root, language);
        }
        let is_next = |article: &&LessonArticle| self.lesson.next.as_ref() == Some(&article.lesson.id);
        if let Some(next) = all.iter().find(is_next) {
            let (heading, item) = (texts::pages_lesson_next(language), next.item(&root, language));
            body += &format!("<h2>{heading}</h2>\n<ul class=\"list\">\n{item}</ul>\n");
        }
        PlainPage {
            language,
            title,
            description: about.to_owned(),
            addresses: Language::ALL
                .map(|language| (language, self.address(language)))
                .to_vec(),
            preview: "screenshot.png".to_owned(),
            body,
        }
    }

    fn answer(&self, solved: &SolvedStep, root: &str, language: Language) -> String {
        let SolvedStep { step, words, run } = solved;
        let spoken = format!("{} {}", run.fault_sentence(language), run.sentence(language));
        let [light, dark] = THEMES.map(|(_, ending)| format!("{}{ending}", step.id));
        format!(
            "<details>\n<summary>{}</summary>\n<p><strong>{}</strong></p>\n<p>{}</p>\n\
             <p><picture><source media=\"(prefers-color-scheme: dark)\" srcset=\"{dark}\">\
             <img src=\"{light}\" width=\"1280\" height=\"720\" loading=\"lazy\" alt=\"{}\"></picture></p>\n\
             </details>\n<p><a href=\"{}\">{}</a></p>\n",
            texts::pages_lesson_answer(language),
            escaped(words.text(language)),
            escaped(step.then.text(language)),
            escaped(spoken.trim()),
            self.playground(root, Some(step)),
            texts::pages_lesson_step(language)
        )
    }

    /// Opens the lesson, or one of its steps, in the playground.
    fn playground(&self, root: &str, step: Option<&Step>) -> String {
        let link = LessonLink {
            step: step.map(|step| step.id.clone()),
            ..LessonLink::start(LessonSource::BuiltIn(self.lesson.id.clone()))
        };
        format!("{root}#{}", link.encode().unwrap_or_default())
    }

    pub fn pictures(&self, language: Language) -> impl Iterator<Item = SiteFile> {
        self.steps.iter().flat_map(move |solved| {
            THEMES.map(|(theme, ending)| SiteFile {
                path: format!("{}{}{ending}", self.address(language), solved.step.id),
                content: picture(&solved.run, theme, language),
            })
        })
    }
}

/// The heading and the scene of a step, and the answers of a bet.
fn question(number: usize, step: &Step, language: Language) -> String {
    let mut html = format!(
        "<h2 id=\"{}\">{number}. {}</h2>\n<p>{}</p>\n",
        escaped(&step.id),
        escaped(step.title.text(language)),
        escaped(step.text.text(language))
    );
    if let Task::Bet(answers) = &step.task {
        html += "<ol type=\"A\">\n";
        for answer in answers {
            let [label, detail] = [&answer.label, &answer.detail].map(|wording| escaped(wording.text(language)));
            html += &format!("<li>{label} <span class=\"note\">{detail}</span></li>\n");
        }
        html += "</ol>\n";
    }
    html
}
