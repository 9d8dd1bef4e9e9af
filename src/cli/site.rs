//! Plain pages for readers and search engines: one for each preset, lesson and question that a preset answers, in every language.
//!
//! The engine computes everything on a page while it is written. A page is complete without scripts, is readable in a text browser,
//! and works below any path. `make dist` writes them beside the front page. Native only.

mod answers;
mod article;
mod crash_table;
mod document;
mod index;
mod lesson;
mod program_text;
mod released;
mod short_answer;

use crate::base::texts::{self, Language};
pub use crate::catalog::questions::{Question, ShortAnswer, questions};
use crate::export::link::{page_address, pages_folder};
use crate::export::share::{Theme, picture};
use answers::PresetAnswers;
use document::PlainPage;

/// A file of the site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SiteFile {
    /// Relative to the folder of the front page, with `/`.
    pub path: String,
    pub content: String,
}

/// Everything that the pages are made of.
struct PlainSite {
    presets: PresetAnswers,
    questions: Vec<Question>,
    lessons: Vec<lesson::LessonArticle>,
    /// Public address of the front page, with `/` at its end.
    address: Option<String>,
}

/// Returns all files, always in the same sequence. `address` is the public address of the front page. Without one, addresses are
/// relative and there is no `sitemap.xml`, whose addresses must be absolute.
pub fn files(address: Option<&str>) -> Vec<SiteFile> {
    let site = PlainSite {
        presets: PresetAnswers::compute(),
        questions: questions(),
        lessons: lesson::articles(),
        address: address.map(|address| format!("{}/", address.trim_end_matches('/'))),
    };
    let mut files = assets();
    let mut documents = Vec::new();
    for language in Language::ALL {
        documents.push(index::document(&site, language));
        documents.extend(
            site.presets
                .iter()
                .map(|preset| article::of_preset(&site, preset, language)),
        );
        let questions = site.questions.iter();
        documents.extend(questions.filter_map(|question| article::of_question(&site, question, language)));
        files.extend(site.presets.iter().flat_map(|preset| pictures(preset, language)));
        for lesson in &site.lessons {
            documents.push(lesson.document(&site.lessons, language));
            files.extend(lesson.pictures(language));
        }
    }
    let pages = documents.iter().map(|document| SiteFile {
        path: format!("{}index.html", document.address()),
        content: document.html(site.address.as_deref()),
    });
    files.extend(pages);
    files.extend(released::redirects(&site, &documents));
    files.extend(site.address.as_deref().map(|address| sitemap(&documents, address)));
    files
}

/// Returns the addresses of all pages with the preset that each is about, as `src/cli/site/released.txt` lists them.
#[cfg(feature = "test-rooms")]
pub fn addresses() -> Vec<(String, &'static str)> {
    let presets = PresetAnswers::compute();
    let mut addresses = Vec::new();
    for language in Language::ALL {
        let of_preset = |preset: &answers::PresetAnswer| (preset.address(language), preset.preset.id);
        addresses.extend(presets.iter().map(of_preset));
        for question in questions() {
            let first = question.presets.first().and_then(|first| presets.find(first.id));
            addresses.extend(first.map(|first| (page_address(question.text(language), language), first.preset.id)));
        }
    }
    addresses
}

fn assets() -> Vec<SiteFile> {
    let style = [include_str!("../../styles/tokens.css"), include_str!("site/style.css")].concat();
    let asset = |name: &str, content: &str| SiteFile {
        path: format!("{}{name}", pages_folder(Language::En)),
        content: content.to_owned(),
    };
    vec![
        asset("style.css", &style),
        asset("open.js", include_str!("site/open.js")),
        asset("icon.svg", include_str!("../../page/icon.svg")),
    ]
}

/// The picture of a preset's run for light and for dark pages.
fn pictures(preset: &answers::PresetAnswer, language: Language) -> [SiteFile; 2] {
    [(Theme::Light, article::PICTURE), (Theme::Dark, article::PICTURE_DARK)].map(|(theme, name)| SiteFile {
        path: format!("{}{name}", preset.address(language)),
        content: picture(&preset.answer, theme, language),
    })
}

fn sitemap(documents: &[PlainPage], address: &str) -> SiteFile {
    let mut content = String::from(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\" xmlns:xhtml=\"http://www.w3.org/1999/xhtml\">\n",
    );
    content += &format!("<url><loc>{address}</loc></url>\n");
    for document in documents {
        content += &format!("<url><loc>{address}{}</loc>", document.address());
        for (language, other) in &document.addresses {
            let code = language.code();
            content += &format!("<xhtml:link rel=\"alternate\" hreflang=\"{code}\" href=\"{address}{other}\"/>");
        }
        content += "</url>\n";
    }
    content += "</urlset>\n";
    SiteFile {
        path: "sitemap.xml".to_owned(),
        content,
    }
}

/// The title of the index page: the way back from every page.
fn index_title(language: Language) -> &'static str {
    texts::pages_title(language)
}
