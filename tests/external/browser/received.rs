//! A received link shows its run on one screen, and a finger can drag its bolt.

use crate::gestures::{Point, Pointer};
use crate::page::{Page, with_page};
use crate::selectors::{MARKERS, TEXT, preset};
use crate::user::RandomUser;
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::export::link;
use serde_json::{Value, json};

const LOOK: &str = include_str!("received.js");
const PANEL: &str = "document.querySelector('.panels').dataset.tab";

/// Width, height and language. The narrowest screen gets the longer words.
const VISITORS: [(u32, u32, &str); 3] = [(360, 640, "de-DE"), (390, 664, "en-US"), (1366, 680, "de-DE")];

/// Links to runs with a fault on their timeline.
fn links_of_random_users() -> Vec<String> {
    let link = |seed| {
        let mut user = RandomUser::new(seed);
        for _ in 0..8 {
            user.act();
        }
        let session = &user.model.session;
        let has_run = !session.is_outdated() && !session.is_comparing && !user.shown.timeline.markers.is_empty();
        has_run.then(|| session.link.to_string())
    };
    (1..).filter_map(link).take(8).collect()
}

async fn look(page: &Page, is_story: bool) -> Value {
    let script = format!(
        "const [isStory, done] = arguments; (\n{LOOK})(isStory).then(done, (error) => done({{ faults: [String(error)] }}));"
    );
    page.run_async(&script, vec![json!(is_story)]).await
}

/// Opens a link in the running page, and drags its bolt if another dot is in sight. Returns the faults, and whether it has dragged.
async fn receive(page: &Page, fragment: &str, is_story: bool) -> (Vec<String>, bool) {
    let text = link::decode(fragment).expect("a valid link").content.text;
    page.run(&format!("location.hash = {}", json!(fragment))).await;
    page.becomes(TEXT, text).await;
    let faults = |seen: &Value, when: &str| {
        let faults = seen["faults"].as_array().expect("a list").iter();
        Vec::from_iter(faults.map(|fault| format!("{when}: {fault}")))
    };
    let opened = look(page, is_story).await;
    let mut found = faults(&opened, "opened");
    let Some((x, y)) = opened["dot"][0].as_f64().zip(opened["dot"][1].as_f64()) else {
        return (found, false);
    };
    let before = page.value(MARKERS).await;
    page.drag(Pointer::Finger, page.handle(0).await, Point { x, y }).await;
    page.wait_until("!document.querySelector('.marker-dragging')").await;
    let dropped = look(page, is_story).await;
    found.extend(faults(&dropped, "dropped"));
    found.extend((page.value(MARKERS).await == before).then(|| "the bolt has not moved".to_owned()));
    found.extend(
        (dropped["bands"] != opened["bands"])
            .then(|| format!("the bands move from {} to {}", opened["bands"], dropped["bands"])),
    );
    (found, true)
}

#[test]
fn stories_and_changed_links_show_their_run_on_one_screen() {
    let stories = PATTERNS
        .iter()
        .flat_map(|pattern| pattern.stories)
        .map(|id| (preset(id), true));
    let links = Vec::from_iter(stories.chain(links_of_random_users().into_iter().map(|link| (link, false))));
    let mut faults = Vec::new();
    for (width, height, language) in VISITORS {
        with_page(async |page| {
            page.resize(width, height).await;
            page.touch_screen().await;
            page.language(language).await;
            page.open("O3").await;
            page.draw_at_once().await;
            page.run("document.documentElement.style.setProperty('--sans', 'DejaVu Sans')")
                .await;
            let mut drags = 0;
            for (index, (link, is_story)) in links.iter().enumerate() {
                let (found, has_dragged) = receive(page, link, *is_story).await;
                drags += usize::from(has_dragged);
                if !found.is_empty() {
                    page.screenshot(&format!("received-{width}-{language}-{index}")).await;
                }
                faults.extend(
                    found
                        .iter()
                        .map(|fault| format!("{width} {language} {index} {link:.24} {fault}")),
                );
            }
            assert!(2 * drags > links.len(), "{drags} drags");
        });
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

#[test]
fn back_closes_a_sheet_and_keeps_what_was_changed_in_it() {
    with_page(async |page| {
        page.resize(390, 664).await;
        page.open("O5").await;
        page.run("location.hash = 'O1'").await;
        page.caret_after("  at 0s place(1001, 120)").await;
        page.type_text(" -- x").await;
        let (text, address) = (page.value(TEXT).await, page.fragment().await);
        page.run("history.back()").await;
        page.becomes(PANEL, "closed").await;
        page.settle().await;
        assert_eq!((page.value(TEXT).await, page.fragment().await), (text, address));

        // A sheet that its button has closed leaves no entry behind.
        page.open_panel("why").await;
        page.press("Close the panel").await;
        page.becomes("history.state", Value::Null).await;
        page.run("history.back()").await;
        page.wait_until(&format!("{TEXT}.startsWith('scenario O5')")).await;
    });
}

#[test]
fn playing_keeps_each_step_in_sight_on_a_phone() {
    let is_in_sight = "(() => {
        const [step, lanes] = ['.block.now', '.timeline-scroller'].map((part) => document.querySelector(part)?.getBoundingClientRect());
        return !step || (step.top >= lanes.top - 1 && step.bottom <= lanes.bottom + 1);
    })()";
    with_page(async |page| {
        page.resize(360, 640).await;
        page.open("O10").await;
        page.keys(&["PageDown"; 4]).await;
        let mut places = std::collections::BTreeSet::new();
        while page.value("document.querySelector('.controls-range').value").await != "0" {
            page.keys(&["PageUp"]).await;
            page.settle().await;
            page.becomes(is_in_sight, true).await;
            let place =
                "document.querySelector('.block.now') && document.querySelector('.timeline-scroller').scrollTop";
            places.extend(page.value(place).await.as_i64());
        }
        assert!(places.len() > 2, "{places:?}");
    });
}

#[test]
fn the_label_of_a_dot_goes_with_its_scenario() {
    with_page(async |page| {
        page.open("O1").await;
        page.move_to(Pointer::Mouse, page.cell("Shop", 1).await).await;
        page.wait_for_text(".pointed", "Shop crashes").await;
        page.run("location.hash = 'P8'").await;
        page.becomes("document.querySelector('.pointed').hidden", true).await;
    });
}
