//! Local storage: theme, language, progress in lessons and exercises, and saved scenarios. Also sets the attributes that `page/boot.js`
//! and the styles read.

use crate::app::core::command::Preference;
use crate::app::core::kept::{InvalidEdit, KeptKey, Storage, TextBehindAddress};
use crate::app::core::session::{Greeting, Session, StartOptions, ThemeChoice};
use crate::app::lesson;
use crate::app::ui::browser;
use crate::base::texts::Language;

/// Keys of the local storage; `page/boot.js` reads the first two.
const THEME: &str = "crashpoint.theme";
const LANGUAGE: &str = "crashpoint.language";
const FIRST_DRAG_DONE: &str = "crashpoint.first-drag-done";
const WELCOMED: &str = "crashpoint.welcomed";
const LARGE_TYPE: &str = "crashpoint.large-type";
/// Followed by the key of a lesson's step.
const STEP: &str = "crashpoint.step.";
/// Followed by the id of an exercise.
const BEST: &str = "crashpoint.best.";
/// Followed by the number of a scenario.
const OWN: &str = "crashpoint.own.";
/// Followed by the same number: the text of that scenario before its repair.
const UNREPAIRED: &str = "crashpoint.unrepaired.";
/// The two texts of an [`InvalidEdit`].
const INVALID_EDIT: [&str; 2] = ["crashpoint.invalid-edit.before", "crashpoint.invalid-edit.text"];
/// Keys of the session storage, which has room of its own.
const REFUSED_EDIT: &str = "crashpoint.refused-edit";
const BEHIND_ADDRESS: [&str; 2] = ["crashpoint.behind-address.fragment", "crashpoint.behind-address.text"];

pub fn start() -> StartOptions {
    let bests = browser::all_stored(BEST).into_iter();
    let [before, text] = INVALID_EDIT.map(|key| browser::stored(key).map(Into::into));
    // An embed shares the session storage with the page of its tab, and must show only its link.
    let of_tab = |key| browser::stored_in_tab(key).filter(|_| browser::page_attribute("data-embed").is_none());
    let [fragment, behind] = BEHIND_ADDRESS.map(|key| of_tab(key).map(Into::into));
    StartOptions {
        invalid_edit: before.zip(text).map(|(before, text)| InvalidEdit { before, text }),
        refused_edit: of_tab(REFUSED_EDIT).map(Into::into),
        text_behind_address: fragment
            .zip(behind)
            .map(|(fragment, text)| TextBehindAddress { fragment, text }),
        // boot.js has chosen among the stored language and those of the browser.
        language: browser::page_attribute("lang")
            .and_then(|code| Language::from_code(&code))
            .unwrap_or(Language::En),
        // The same for the theme.
        theme: browser::page_attribute("data-theme")
            .and_then(|slug| ThemeChoice::from_slug(&slug))
            .unwrap_or_default(),
        fragment: browser::fragment(),
        first_drag_done: browser::stored(FIRST_DRAG_DONE).is_some(),
        bests: bests.filter_map(|(id, best)| Some((id, best.parse().ok()?))).collect(),
    }
}

/// The welcome is for a reader who has neither closed it nor gone on to another scenario.
pub fn skip_repeated_welcome(session: &mut Session) {
    if session.greeting == Greeting::FirstVisit && browser::stored(WELCOMED).is_some() {
        session.greeting = Greeting::Return;
    }
}

pub fn restore_lessons(lessons: &mut lesson::LessonState) {
    lessons.progress.restore(browser::all_stored(STEP));
    lessons.is_large = browser::stored(LARGE_TYPE).is_some();
}

pub fn store(preference: Preference) {
    // A preference that is not stored is asked for again; nothing else is lost.
    let _ = match preference {
        Preference::Language(language) => browser::store(LANGUAGE, Some(language.code())),
        Preference::Theme(theme) => browser::store(THEME, slug(theme)),
        Preference::FirstDragDone => browser::store(FIRST_DRAG_DONE, Some("1")),
        Preference::Welcomed => browser::store(WELCOMED, Some("1")),
        Preference::Best(id, changes) => browser::store(
            &format!("{BEST}{id}"),
            changes.map(|changes| changes.to_string()).as_deref(),
        ),
        Preference::Step(key, mark) => browser::store(&format!("{STEP}{key}"), mark),
        Preference::LargeType(is_large) => browser::store(LARGE_TYPE, is_large.then_some("1")),
        Preference::RefusedEdit(text) => browser::store_in_tab(REFUSED_EDIT, text.as_deref()),
        Preference::TextBehindAddress(behind) => {
            let [fragment, text] = BEHIND_ADDRESS;
            browser::store_in_tab(text, behind.as_ref().map(|behind| &*behind.text))
                && browser::store_in_tab(fragment, behind.as_ref().map(|behind| &*behind.fragment))
        }
    };
}

/// The scenarios that the browser keeps, each under its number.
pub struct LocalStorage;

impl Storage for LocalStorage {
    fn read(&self, key: KeptKey) -> Option<String> {
        browser::stored(&format!("{OWN}{key}"))
    }

    fn keys(&self) -> Vec<KeptKey> {
        let keys = browser::stored_keys(OWN).into_iter();
        keys.filter_map(|key| key.parse().ok()).collect()
    }

    fn write(&mut self, key: KeptKey, text: Option<&str>) -> bool {
        browser::store(&format!("{OWN}{key}"), text)
    }

    fn read_unrepaired(&self, key: KeptKey) -> Option<String> {
        browser::stored(&format!("{UNREPAIRED}{key}"))
    }

    fn write_unrepaired(&mut self, key: KeptKey, text: Option<&str>) -> bool {
        browser::store(&format!("{UNREPAIRED}{key}"), text)
    }
}

/// Puts the page's language and theme where screen readers and styles look for them.
pub fn apply(language: Language, theme: ThemeChoice) {
    browser::set_page_attribute("lang", Some(language.code()));
    browser::set_page_attribute("data-theme", slug(theme));
}

/// The system's theme has no name.
fn slug(theme: ThemeChoice) -> Option<&'static str> {
    (theme != ThemeChoice::System).then(|| theme.slug())
}
