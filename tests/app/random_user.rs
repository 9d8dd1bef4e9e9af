//! What must hold after each action of a random user. `RANDOM_USERS=5000` makes 100,000 actions, `RANDOM_SEED` names the first user.

use super::storages::Storages;
use super::user::{RandomUser, compute, front_page};
use super::*;
use crashpoint::app::core::session::Tab;
use crashpoint::catalog::scenarios;
use std::collections::BTreeMap;
use std::rc::Rc;

const ACTIONS: usize = 20;
/// Every sixth user begins with a generated system, and three others with a stored text.
const SYSTEM_DISTANCE: u64 = 6;
/// The actions that may change a stored text.
const EDITS: [&str; 8] = ["drag", "add", "remove", "switch", "apply", "type", "undo", "redo"];

macro_rules! ensure {
    ($holds:expr, $($what:tt)+) => {
        if !$holds {
            return Err(format!($($what)+));
        }
    };
}

/// The card has the verdict that the library gives for the text in the editor, and is green only for a design without any flaw.
fn check_result(shown: &View) -> Result<(), String> {
    let Ok(scenario) = crashpoint::load(&shown.editor.text) else {
        let is_green = shown.verdict.verdict.is_healthy() && !shown.verdict.is_grey;
        ensure!(!is_green, "a text with errors is green");
        return Ok(());
    };
    let card = &shown.verdict;
    // The page stops a run earlier than the library does, and says so.
    let limit = [
        "Stopped at the limit",
        "Still running",
        "An der Grenze",
        "Der Lauf dauert noch",
    ];
    let is_at_limit = |ended: &String| limit.iter().any(|words| ended.starts_with(words));
    if card.verdict == crashpoint::Verdict::Unknown && card.ended.as_ref().is_some_and(is_at_limit) {
        return Ok(());
    }
    let verdict = scenario.run().verdict();
    ensure!(card.verdict == verdict, "{:?} is shown for {verdict:?}", card.verdict);
    if card.is_at_risk {
        let sweep = scenario.sweep();
        ensure!(sweep.verdict().kind().is_some(), "at risk, but {sweep}");
    } else if verdict.is_healthy() && !card.is_grey {
        let sweep = scenario.sweep();
        ensure!(
            sweep.verdict().is_healthy() && sweep.doubts().is_empty(),
            "green, but {sweep}"
        );
    }
    Ok(())
}

/// The title of a preset stands only above its own steps and faults, and what is shared has the title of the page.
fn check_title(model: &Model, shown: &View) -> Result<(), String> {
    let (session, title) = (&model.session, &shown.header.title);
    let code = |text: &str| {
        let lines = text
            .lines()
            .map(|line| line.split("--").next().unwrap_or_default().trim());
        let is_code = |line: &&str| {
            !line.is_empty() && !line.contains('"') && !line.starts_with("expect") && !line.starts_with("variants")
        };
        let (mut faults, design): (Vec<&str>, Vec<&str>) = lines
            .filter(is_code)
            .partition(|line| crashpoint::language::fault_lines::is_fault_line(line));
        faults.sort_unstable();
        (design.join("\n"), faults.join("\n"))
    };
    if let Some(preset) = scenarios::find(&shown.header.id).filter(|_| !session.is_outdated()) {
        let released = format!("title {} \"{title}\"", session.language.code());
        let ((design, faults), (released_design, released_faults)) = (code(&session.text), code(preset.text));
        let tells_faults = title.contains(": ") && !released_faults.is_empty();
        let is_true = design == released_design && (faults == released_faults || !tells_faults);
        ensure!(
            is_true || !preset.text.contains(&released),
            "“{title}” stands above a changed text"
        );
    }
    if let Some(result) = &shown.share_menu.result {
        for (place, text) in [
            (
                "picture",
                &*shown.share_menu.drawings.as_ref().expect("a picture").pictures[0],
            ),
            ("embed", &shown.share_menu.snippet),
        ] {
            let title = crashpoint::export::share::xml::escaped(title);
            let has_title = text.contains(&title) || text.starts_with(&shown.header.title);
            ensure!(
                has_title || session.is_outdated(),
                "the {place} lacks the title “{title}”"
            );
        }
        let head = result.markdown.lines().next().unwrap_or_default();
        let has_title = head.contains(&crashpoint::export::share::markdown::escaped(title));
        ensure!(
            has_title || session.is_outdated(),
            "the comment lacks the title “{title}”"
        );
        // A review is about the design, so a crash that leaves this run nothing to check does not make it grey.
        let is_review = matches!(result.content, crashpoint::app::share_menu::CommentContent::Review(_));
        let is_shown_green = match is_review {
            true => shown.verdict.verdict.kind().is_none(),
            false => shown.verdict.verdict.is_healthy() && !shown.verdict.is_grey,
        };
        ensure!(
            !head.starts_with("**✓") || is_shown_green || session.is_outdated(),
            "only the comment is green"
        );
    }
    Ok(())
}

/// Title, result, faults and the step at the play head.
fn told(shown: &View) -> String {
    let (card, markers) = (&shown.verdict, shown.timeline.markers.iter());
    let markers = Vec::from_iter(markers.map(|marker| &marker.value_text));
    let compared = Vec::from_iter(shown.comparison.columns.iter().map(|column| &column.title));
    let header = (&shown.header.title, &shown.header.about);
    let result = (&card.word, &card.sentence, &card.reason, &card.design, card.is_grey);
    format!(
        "{:#?}",
        (header, result, markers, shown.controls.caption.to_string(), compared)
    )
}

/// The text, the panel and the words of each link in a new page. Many users come to the same links.
#[derive(Default)]
struct OpenedLinks(BTreeMap<String, (Rc<str>, Tab, String)>);

impl OpenedLinks {
    fn open(&mut self, fragment: &Rc<str>, language: Language) -> &(Rc<str>, Tab, String) {
        self.0.entry(format!("{language:?} {fragment}")).or_insert_with(|| {
            let mut other = front_page(language);
            update(&mut other, Command::OpenLink(fragment.clone()));
            compute(&mut other);
            (other.session.text.clone(), other.session.tab, told(&view(&other)))
        })
    }
}

/// A page that opens the link has no earlier state, so it also finds a label that has stayed behind.
fn check_link(model: &Model, links: &mut OpenedLinks, shown: &View) -> Result<(), String> {
    if model.session.no_link.is_some() {
        return Ok(());
    }
    let (text, tab, opened) = links.open(&shown.share.fragment, model.session.language);
    ensure!(*text == model.session.text, "the link has another text");
    if model.session.is_outdated() {
        return Ok(());
    }
    let is_comparison = model.session.is_comparing;
    ensure!(is_comparison || *tab == Tab::CLOSED, "the link opens under {tab:?}");
    let mut sent = shown.clone();
    if !is_comparison {
        sent.comparison = Default::default();
    }
    let sent = told(&sent);
    ensure!(sent == *opened, "sent {sent}\nopened {opened}");
    Ok(())
}

fn check_undo(user: &RandomUser, before: &str) -> Result<(), String> {
    let mut model = user.model.clone();
    update(&mut model, Command::Undo);
    ensure!(*model.session.text == *before, "undo leads to\n{}", model.session.text);
    update(&mut model, Command::Redo);
    ensure!(model.session.text == user.model.session.text, "redo does not lead back");
    Ok(())
}

/// Only an edit changes what is stored, and only to the text that is then open. A reload keeps that text open.
fn check_storage(user: &RandomUser, action: &str, text_before: &str, before: &Storages) -> Result<(), String> {
    let (stored, text) = (&user.storages.scenarios, &*user.model.session.text);
    // In the run of a doubt, a reload returns to the text that the run was made from.
    let is_readers = text == text_before
        || before
            .start(Language::En)
            .text_behind_address
            .is_some_and(|own| *own.text == *text);
    ensure!(action != "reload" || is_readers, "the reload has closed the text");
    if !EDITS.contains(&action) {
        ensure!(
            *stored == before.scenarios,
            "the stored texts have changed: {stored:#?}"
        );
    }
    // Undo and redo can lead to the run of a doubt, and so to the text that it was made from.
    if !["undo", "redo"].contains(&action) {
        for (key, written) in stored {
            let is_as_before = before.scenarios.get(key) == Some(written);
            ensure!(is_as_before || written == text, "another text was stored:\n{written}");
        }
    }
    Ok(())
}

/// `spoil` changes what the page shows. Returns the number of actions that changed the text.
fn use_the_page(seed: u64, links: &mut OpenedLinks, spoil: impl Fn(&mut View, &View)) -> Result<usize, String> {
    let (mut user, mut done, mut changes) = (RandomUser::new(seed), Vec::new(), 0);
    if seed.is_multiple_of(SYSTEM_DISTANCE) {
        user.open_text(&systems::system(seed));
    }
    match seed % SYSTEM_DISTANCE {
        2 | 5 => user.paste(saved::looking::WITH_A_DOUBT),
        4 => user.paste(saved::looking::TOO_LONG_FOR_A_LINK),
        _ => {}
    }
    for _ in 0..ACTIONS {
        let (text, before) = (user.model.session.text.clone(), user.shown.clone());
        let storages = user.storages.clone();
        let action = user.act();
        done.push(action);
        let mut shown = user.shown.clone();
        spoil(&mut shown, &before);
        let is_edit = user.model.session.text != text && action != "undo";
        changes += usize::from(is_edit);
        check_result(&shown)
            .and_then(|()| check_storage(&user, action, &text, &storages))
            .and_then(|()| check_title(&user.model, &shown))
            .and_then(|()| check_link(&user.model, links, &shown))
            .and_then(|()| if is_edit { check_undo(&user, &text) } else { Ok(()) })
            .map_err(|fault| {
                format!(
                    "RANDOM_SEED={seed}, after {done:?}: {fault}\n{}",
                    user.model.session.text
                )
            })?;
    }
    Ok(changes)
}

pub fn setting(name: &str, usual: u64) -> u64 {
    std::env::var(name).map_or(usual, |value| value.parse().expect("a number"))
}

#[test]
fn the_page_stays_true_whatever_is_done_to_it() {
    let first = setting("RANDOM_SEED", 1);
    let users = setting("RANDOM_USERS", if sample::is_whole() { 6 } else { 2 });
    let mut links = OpenedLinks::default();
    let results = Vec::from_iter((first..first + users).map(|seed| use_the_page(seed, &mut links, |_, _| {})));
    let faults = Vec::from_iter(results.iter().filter_map(|result| result.clone().err()));
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    let changes: usize = results.into_iter().flatten().sum();
    println!(
        "{} actions, of which {changes} changed the text",
        users as usize * ACTIONS
    );
    assert!(3 * changes > users as usize * ACTIONS);
}

#[test]
fn a_title_that_stays_and_a_green_without_a_sweep_are_found() {
    let is_found = |spoil: fn(&mut View, &View), fault: &str| {
        (1..=20).any(|seed| {
            use_the_page(seed, &mut OpenedLinks::default(), spoil).is_err_and(|found| found.contains(fault))
        })
    };
    assert!(is_found(
        |shown, before| shown.header = before.header.clone(),
        "stands above a changed text"
    ));
    assert!(is_found(
        |shown, _| Rc::make_mut(&mut shown.verdict).is_grey = false,
        "green, but"
    ));
}
