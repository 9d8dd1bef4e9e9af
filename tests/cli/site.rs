//! Plain pages: complete, valid and linked, in every language.

use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::cli::site::{self, SiteFile, questions};
use crashpoint::export::link;
use crashpoint::lessons;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::sync::LazyLock;

const LESSONS: [&str; 3] = ["outbox", "inbox", "point-to-point"];

static FILES: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| by_path(site::files(None)));

fn by_path(files: Vec<SiteFile>) -> BTreeMap<String, String> {
    let number = files.len();
    let files: BTreeMap<String, String> = files.into_iter().map(|file| (file.path, file.content)).collect();
    assert_eq!(files.len(), number, "two pages have the same address");
    files
}

/// True for the page at a released address that only leads to the new one.
fn is_moved(html: &str) -> bool {
    html.contains("http-equiv=\"refresh\"")
}

/// The HTML pages with their paths, without the moved ones.
fn html() -> impl Iterator<Item = (&'static str, &'static str)> {
    let pages = FILES
        .iter()
        .filter(|(path, html)| path.ends_with(".html") && !is_moved(html));
    pages.map(|(path, html)| (&**path, &**html))
}

/// The text between two marks.
fn between<'a>(html: &'a str, before: &str, after: &str) -> Option<&'a str> {
    html.split_once(before)?.1.split_once(after).map(|(inside, _)| inside)
}

/// Values of an attribute, entities decoded.
fn values(html: &str, attribute: &str) -> Vec<String> {
    let mark = format!(" {attribute}=\"");
    let starts = html.split(&mark).skip(1);
    let values = starts.filter_map(|rest| rest.split('"').next());
    values.map(|value| value.replace("&amp;", "&")).collect()
}

#[test]
#[ignore = "slow: make test-all"]
fn every_preset_question_and_lesson_has_a_page_in_every_language() {
    let pages = html().count();
    let expected = (scenarios::all().len() + questions().len() + LESSONS.len() + 1) * Language::ALL.len();
    assert_eq!(pages, expected);
    for language in Language::ALL {
        for question in questions() {
            let path = format!("{}index.html", link::page_address(question.text(language), language));
            let page = FILES.get(&path).unwrap_or_else(|| panic!("{path} is missing"));
            let title = between(page, "<h1>", "</h1>").expect("a heading");
            assert_eq!(title, question.text(language).replace('"', "&quot;"));
        }
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn the_answer_fits_the_question() {
    let slug = |verdict: &str| verdict.replace(' ', "-");
    for question in questions() {
        let path = format!(
            "{}index.html",
            link::page_address(question.text(Language::En), Language::En)
        );
        let first = &question.presets[0];
        let shown = between(&FILES[&path], "<section class=\"answer tone-", "\"").expect("an answer");
        assert_eq!(shown, slug(first.verdict), "{}: {path}", first.id);
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn the_short_answer_stands_first_and_describes_the_page() {
    for language in Language::ALL {
        for question in questions() {
            let path = format!("{}index.html", link::page_address(question.text(language), language));
            let (page, short) = (&FILES[&path], question.short_answer(language));
            let first = between(page, "</h1>\n<p class=\"short-answer\">", "</p>");
            assert_eq!(first, Some(short.answer), "{path}");
            let description = between(page, "<meta name=\"description\" content=\"", "\"");
            assert_eq!(description, Some(&*format!("{} {}", short.answer, short.advice)));
            let before_run = between(page, "</h1>", "<section class=\"answer").expect("a run");
            let plain = before_run.replace("<code>", "`").replace("</code>", "`");
            assert!(plain.contains(short.advice) && plain.contains(short.story), "{path}");
            if let Some(advised) = &question.advised {
                let opens = |mark: &char| page.contains(&format!("../#1/{}{mark}", advised.id));
                assert!(['.', '~'].iter().any(opens), "{path} does not open {}", advised.id);
            }
        }
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_page_has_answer_picture_crash_points_program_and_a_link_that_opens_its_state() {
    for (path, page) in html().filter(|(path, _)| path.matches('/').count() > 1 && !path.contains("/lesson-")) {
        for part in [
            "<h1>",
            "<img src=",
            "<tbody>",
            "<pre>",
            "<meta name=\"description\" content=\"",
        ] {
            assert!(page.contains(part), "{path}: {part} is missing");
        }
        let answer = between(page, "<section class=\"answer", "</section>").expect("an answer");
        assert!(answer.matches("<p").count() >= 3, "{path}: {answer}");
        let fragments = values(page, "href").into_iter().filter(|link| link.contains("../#"));
        let mut opened = 0;
        for fragment in fragments {
            link::decode(&fragment).unwrap_or_else(|error| panic!("{path}: {fragment}: {error}"));
            opened += 1;
        }
        assert!(opened >= 2, "{path}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_lesson_is_an_article_with_every_step_and_its_folded_answer() {
    for (id, language) in LESSONS
        .iter()
        .flat_map(|id| Language::ALL.map(|language| (id, language)))
    {
        let page = &FILES[&format!("{}lesson-{id}/index.html", link::pages_folder(language))];
        for step in &lessons::find(id).expect("a lesson").steps {
            let heading = format!("<h2 id=\"{}\">", step.id);
            let question = between(page, &heading, "<details>").unwrap_or_else(|| panic!("{id}: {}", step.id));
            let answer = between(
                page.split_once(&heading).expect("it is there").1,
                "<details>",
                "</details>",
            );
            assert!(question.contains(step.title.text(language)), "{question}");
            assert!(answer.expect("an answer").contains(step.then.text(language)));
            assert!(page.contains(&format!("../../#learn/{id}/{}\"", step.id)));
        }
    }
    let first = between(&FILES["q/lesson-outbox/index.html"], "<strong>", "</strong>");
    assert!(first.expect("an answer").contains("No, never"), "{first:?}");
}

/// Elements that have no end tag.
const VOID: [&str; 5] = ["meta", "link", "img", "source", "br"];

/// Returns the first error: an element that is not closed, a bare `<` or `&`, an id used twice.
fn error(html: &str) -> Option<String> {
    let (mut open, mut ids) = (Vec::new(), BTreeSet::new());
    let body = html.strip_prefix("<!DOCTYPE html>\n")?;
    for part in body.split('<').skip(1) {
        let Some((tag, text)) = part.split_once('>') else {
            return Some(format!("not a tag: <{part}"));
        };
        let entities = ["amp;", "lt;", "gt;", "quot;"];
        let bare = |text: &str| {
            text.split('&')
                .skip(1)
                .any(|rest| entities.iter().all(|known| !rest.starts_with(known)))
        };
        if text.contains('>') || bare(text) || bare(tag) {
            return Some(format!("not escaped: {part}"));
        }
        let name = tag.split([' ', '/']).next().unwrap_or_default();
        match tag.strip_prefix('/') {
            Some(closed) if open.pop() != Some(closed) => return Some(format!("</{closed}> closes nothing")),
            Some(_) => {}
            None if VOID.contains(&name) => {}
            None => open.push(name),
        }
        for id in values(&format!(" {tag}"), "id") {
            if !ids.insert(id.clone()) {
                return Some(format!("the id {id} is used twice"));
            }
        }
    }
    open.last().map(|open| format!("<{open}> is not closed"))
}

#[test]
#[ignore = "slow: make test-all"]
fn every_page_is_well_formed() {
    for (path, page) in html() {
        assert_eq!(error(page), None, "{path}");
    }
    assert!(error("<!DOCTYPE html>\n<p><b></p></b>").is_some());
    assert!(error("<!DOCTYPE html>\n<p>a & b</p>").is_some());
}

/// The file that a relative link leads to.
fn target(page: &str, link: &str) -> String {
    let mut folders: Vec<&str> = page.split('/').collect();
    folders.pop();
    for part in link.split('#').next().unwrap_or_default().split('/') {
        match part {
            ".." => {
                folders.pop().expect("a link inside the site");
            }
            "" | "." => {}
            name => folders.push(name),
        }
    }
    let path = folders.join("/");
    let is_file = path.rsplit('/').next().is_some_and(|name| name.contains('.'));
    match (is_file, path.is_empty()) {
        (true, _) => path,
        (false, true) => "index.html".to_owned(),
        (false, false) => format!("{path}/index.html"),
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn every_link_is_relative_and_leads_to_a_file() {
    let mut reached = BTreeSet::new();
    for (path, page) in html() {
        let links = ["href", "src", "srcset"].iter().flat_map(|name| values(page, name));
        for link in links.filter(|link| !link.starts_with("https://")) {
            assert!(!link.starts_with('/') && !link.contains(':'), "{path}: {link}");
            let target = target(path, &link);
            assert!(
                target == "index.html" || FILES.contains_key(&target),
                "{path}: {link} leads to {target}"
            );
            reached.insert(target);
        }
    }
    for (path, _) in html() {
        assert!(reached.contains(path), "no link leads to {path}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn with_a_public_address_pages_have_complete_addresses_and_a_sitemap() {
    let files = by_path(site::files(Some("https://example.org/play")));
    let page = &files["q/save-then-publish/index.html"];
    let address = "https://example.org/play/q/save-then-publish/";
    for tag in [
        format!("<link rel=\"canonical\" href=\"{address}\">"),
        format!("<meta property=\"og:image\" content=\"{address}picture.png\">"),
        format!("<meta property=\"og:url\" content=\"{address}\">"),
        "hreflang=\"de\" href=\"https://example.org/play/de/erst-speichern-dann-senden/\">".to_owned(),
    ] {
        assert!(page.contains(&tag), "{tag}");
    }
    let sitemap = &files["sitemap.xml"];
    let pages = files
        .iter()
        .filter(|(path, html)| path.ends_with(".html") && !is_moved(html));
    for (path, _) in pages {
        let address = path.trim_end_matches("index.html");
        assert!(
            sitemap.contains(&format!("<loc>https://example.org/play/{address}</loc>")),
            "{path}"
        );
    }
    // The rest is the same in every run.
    assert_eq!(
        files["q/save-then-publish/picture.svg"],
        FILES["q/save-then-publish/picture.svg"]
    );
    assert!(!FILES.contains_key("sitemap.xml"));
}

#[test]
#[ignore = "slow: make test-all"]
fn a_moved_page_leads_to_a_page_that_has_not_moved() {
    let moved: Vec<_> = FILES
        .iter()
        .filter(|(path, html)| path.ends_with(".html") && is_moved(html))
        .collect();
    assert!(!moved.is_empty(), "some German titles differ from the released ones");
    for (path, page) in moved {
        assert_eq!(error(page), None, "{path}");
        let new = target(path, between(page, "url=", "\"").expect("the new address"));
        assert!(html().any(|(path, _)| path == new), "{path} leads to {new}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn released_addresses_remain() {
    let path = &format!("{}/src/cli/site/released.txt", crate::ROOT);
    let mut released = std::fs::read_to_string(path).expect("the list of released addresses");
    for line in released.lines() {
        let (address, id) = line.split_once(' ').expect(line);
        assert!(scenarios::find(id).is_some(), "{line}");
        assert!(FILES.contains_key(&format!("{address}index.html")), "{line}");
    }
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        let known: BTreeSet<String> = released
            .lines()
            .filter_map(|line| Some(line.split_once(' ')?.0.to_owned()))
            .collect();
        for (address, id) in site::addresses().iter().filter(|(address, _)| !known.contains(address)) {
            writeln!(released, "{address} {id}").expect("a String takes everything");
        }
        std::fs::write(path, released).expect("the list can be written");
    }
}
