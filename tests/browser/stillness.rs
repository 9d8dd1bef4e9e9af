//! Nothing outside the timeline moves while a marker is dragged, in any preset.

use crate::page::with_page;
use crate::sample;
use serde_json::{Value, json};

/// Presets that one script goes through: a script has a time limit.
const AT_ONCE: usize = 4;

/// Opens presets one after the other, drags the first marker over the first, middle and last result of each service, and returns the
/// elements that have moved by more than a pixel. A preset without a fault gets one. The texts of the result line differ in length,
/// so of this line only the whole is watched; likewise of the panels, which show other data when the marker rests.
const MOVED: &str = "
const [ids, done] = arguments;
const frame = () => new Promise((next) => requestAnimationFrame(() => requestAnimationFrame(next)));
const until = async (test) => { while (!test()) await frame(); };
const middle = (element) => {
    const box = element.getBoundingClientRect();
    return { clientX: box.x + box.width / 2, clientY: box.y + box.height / 2 };
};
const send = (target, kind, place) =>
    target.dispatchEvent(new PointerEvent(kind, { bubbles: true, pointerId: 7, buttons: 1, ...place }));
const marker = () => document.querySelector('.marker-selected') ?? document.querySelector('.marker');
const drag = async (id, moved) => {
    location.hash = id;
    await until(() => document.querySelector('.header-scenario').dataset.scenario === id);
    await frame();
    if (!document.querySelector('.cell')) return;
    if (!marker()) {
        document.querySelector('.cell').dispatchEvent(new MouseEvent('click', { bubbles: true }));
        await until(marker);
    }
    const start = middle(marker().querySelector('.marker-handle'));
    const height = () => document.querySelector('.timeline-scroller').offsetHeight;
    const unpressed = height();
    send(marker().querySelector('.marker-target'), 'pointerdown', start);
    await until(() => document.querySelector('.marker-dragging'));
    await frame();
    if (height() !== unpressed) moved.add(`${id}: the press changes the height of the timeline`);
    const outside = [...document.querySelectorAll('#app *')].filter((element) => !element.closest('.timeline-scroller, .caption > *, .verdict > *, .panel > *'));
    const before = outside.map((element) => [element, element.getBoundingClientRect()]);
    for (const strip of document.querySelectorAll('.strip')) {
        const cells = [...strip.querySelectorAll('.cell')];
        for (const cell of new Set([cells.at(0), cells.at(cells.length / 2), cells.at(-1)])) {
            if (!cell?.isConnected) continue;
            send(window, 'pointermove', middle(cell));
            await frame();
            for (const [element, box] of before) {
                const now = element.getBoundingClientRect();
                const distance = Math.max(Math.abs(now.x - box.x), Math.abs(now.y - box.y));
                if (now.width && box.width && distance > 1) {
                    moved.add(`${id}: ${element.tagName}.${element.getAttribute('class')} by ${Math.round(distance)}`);
                }
            }
        }
    }
    send(window, 'pointercancel', start);
    await until(() => !document.querySelector('.marker-dragging'));
};
(async () => {
    const moved = new Set();
    for (const id of ids) await drag(id, moved);
    return [...moved];
})().then(done, (error) => done([String(error)]));";

/// Presets for one browser session, which has a time limit too.
const PER_SESSION: usize = 20;

/// Goes through every `step`th preset.
fn assert_still(width: u32, height: u32, step: usize) {
    let presets = sample::presets().into_iter().step_by(step);
    let ids: Vec<&str> = presets.map(|preset| preset.id).collect();
    for ids in ids.chunks(PER_SESSION) {
        with_page(async |page| {
            page.resize(width, height).await;
            page.open("").await;
            page.draw_at_once().await;
            for ids in ids.chunks(AT_ONCE) {
                let moved: Value = page.run_async(MOVED, vec![json!(ids)]).await;
                assert_eq!(moved, json!([]), "{ids:?}");
            }
        });
    }
}

#[test]
fn nothing_outside_the_timeline_moves_during_a_drag() {
    assert_still(1280, 900, 1);
}

#[test]
fn nothing_outside_the_timeline_moves_during_a_drag_on_a_phone() {
    assert_still(390, 844, 2);
}

#[test]
fn a_drag_of_the_play_head_selects_no_text() {
    use crate::gestures::Pointer;
    with_page(async |page| {
        page.open("").await;
        let axis = page.centre(".axis-times").await;
        page.drag(Pointer::Mouse, axis, axis.moved(-300.0, 40.0)).await;
        page.becomes("document.querySelector('.head-flag').textContent", "0 s")
            .await;
        assert_eq!(page.value("getSelection().toString()").await, "");
    });
}

#[test]
fn the_spare_crash_is_dropped_on_a_step() {
    use crate::gestures::Pointer;
    use crate::selectors::{MARKERS, preset};
    with_page(async |page| {
        for pointer in [Pointer::Mouse, Pointer::Finger] {
            page.open(&preset("O3")).await;
            page.becomes(MARKERS, json!([])).await;
            let spare = page.centre(".fault-spare").await;
            // The right half of the step.
            let step = page.centre("[data-lane=Relay] .block rect").await.moved(20.0, 0.0);
            page.press_at(pointer, spare).await;
            page.move_to(pointer, spare.moved(0.0, 40.0)).await;
            page.move_to(pointer, step).await;
            page.release(pointer).await;
            page.becomes(MARKERS, json!(["Relay crashes after select-outbox"]))
                .await;
        }
    });
}

#[test]
fn a_fault_from_the_list_lands_at_the_play_head() {
    use crate::selectors::{MARKERS, preset};
    with_page(async |page| {
        page.open(&preset("O3")).await;
        page.click("[data-lane=Relay] .block").await;
        page.click(".fault-add").await;
        page.click("[data-fault=pause]").await;
        page.becomes(MARKERS, json!(["Relay pauses after select-outbox for 30 s"]))
            .await;
        page.becomes("document.activeElement.matches('.marker')", true).await;
    });
}

#[test]
fn plus_minus_and_zero_zoom_the_timeline() {
    let width = "Number(document.querySelector('[data-lane=Shop] .block rect').getAttribute('width'))";
    let scrolls =
        "(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth)(document.querySelector('.timeline-scroller'))";
    with_page(async |page| {
        page.open(&crate::selectors::preset("O10")).await;
        page.wait_until("document.querySelector('[data-lane=Relay]')").await;
        page.settle().await;
        let fitting = page.value(width).await;
        page.focus("#marker-0").await;
        page.keys(&["+"]).await;
        page.wait_until(&format!("{width} > {fitting}")).await;
        page.becomes(scrolls, true).await;
        page.keys(&["0"]).await;
        page.becomes(width, fitting.clone()).await;
        page.becomes(scrolls, false).await;
        let second_lines = "document.querySelector('[data-lane=Shop]').textContent.includes('orders')";
        page.keys(&["-", "-"]).await;
        page.becomes(second_lines, false).await;
    });
}
