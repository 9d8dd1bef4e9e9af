//! The cards of a large system: whole on a laptop, scrolled to the harm on a phone, and each line takes a click and the bolt.

use crate::accessibility::axe_violations;
use crate::gestures::{Point, Pointer};
use crate::page::{Page, with_page};
use crate::selectors::{MARKERS, TEXT, link_of};
use serde_json::json;

const RIDES: &str = include_str!("../../fixtures/size/rides.crash");
const HOTEL: &str = include_str!("../../fixtures/size/hotel.crash");
const SAGA: &str = include_str!("../../fixtures/size/saga.crash");

const MENU: &str = "document.querySelector('.box-menu')?.ariaLabel";
const SIGNS: &str =
    "[...document.querySelectorAll('.picture-sign')].map((sign) => sign.dataset.arrow + sign.textContent)";
/// The font size of the cards as drawn.
const TYPE: &str = "12 * document.querySelector('.picture-sheet svg').getScreenCTM().a";

/// True if all such elements are whole within a part of the page, and that within the window.
fn are_in_sight(elements: &str, part: &str) -> String {
    format!(
        "((all, outer) => all.length > 0 && outer.bottom <= innerHeight && all.map((one) => one.getBoundingClientRect()).every((inner) =>
            inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1 && inner.left >= outer.left - 1 && inner.right <= outer.right + 1))
        ([...document.querySelectorAll('{part} {elements}')], document.querySelector('{part}').getBoundingClientRect())"
    )
}

fn line(part: &str) -> String {
    format!(".picture-part[data-part='{part}'] > rect")
}

async fn open(page: &Page, text: &str) {
    page.open(&link_of(text)).await;
    page.wait_for_text(".verdict-design", "a crash does harm").await;
    page.settle().await;
}

async fn assert_type_is_legible(page: &Page) {
    let size = page.value(TYPE).await;
    assert!(size.as_f64().is_some_and(|size| size >= 11.0), "{size}");
}

#[test]
fn cards_result_and_bolt_are_in_sight_together_on_a_laptop() {
    let saga = format!("{SAGA}crash after seat-service.commit.1 restart 5s\n");
    let hotel = format!("{HOTEL}crash after collector.call-adyen.1 restart 5s\n").replace("text unique", "text");
    with_page(async |page| {
        page.resize(1366, 680).await;
        for (text, wanted) in [(RIDES, "[data-card]"), (&saga, "[data-card]"), (&hotel, ".breach")] {
            open(page, text).await;
            page.becomes(&are_in_sight(wanted, ".picture-sheet"), true).await;
            page.becomes(&are_in_sight(".marker-handle", ".timeline-body"), true)
                .await;
            page.becomes(&are_in_sight(".verdict-wrong", ".verdict"), true).await;
            assert_type_is_legible(page).await;
        }
    });
}

#[test]
fn a_phone_opens_on_the_crash_and_the_harm_and_its_signs_lead_to_the_rest() {
    with_page(async |page| {
        page.resize(390, 664).await;
        page.touch_screen().await;
        open(page, RIDES).await;
        page.becomes(&are_in_sight(":is(.breach, .tagged)", ".picture-sheet"), true)
            .await;
        page.becomes(SIGNS, json!(["←driver-assigned", "→Receipts"])).await;
        assert_type_is_legible(page).await;
        assert_eq!(axe_violations(page).await, json!([]));

        page.tap(Pointer::Finger, ".picture-sign[data-arrow=→]").await;
        page.becomes(&are_in_sight("[data-card=Receipts]", ".picture-sheet"), true)
            .await;
        page.becomes(&format!("{SIGNS}.at(-1)"), "→Postmark").await;
    });
}

#[test]
fn a_line_opens_its_menu_and_takes_the_bolt() {
    with_page(async |page| {
        page.resize(1366, 680).await;
        open(page, RIDES).await;
        page.drag(
            Pointer::Mouse,
            page.handle(0).await,
            page.centre(&line("service:Notifier")).await,
        )
        .await;
        page.wait_until(&format!("{MARKERS}[0].startsWith('Notifier')")).await;

        page.press_at(Pointer::Mouse, page.centre(&line("service:Relay")).await)
            .await;
        page.release(Pointer::Mouse).await;
        page.becomes(MENU, "Relay, service").await;
        page.click(".box-menu [data-menu-of='table:shop.outbox']").await;
        page.becomes(MENU, "outbox, table").await;
        assert_eq!(axe_violations(page).await, json!([]));

        page.focus(".box-menu-neighbours input").await;
        page.run("document.activeElement.select()").await;
        page.type_text("bookings\n").await;
        page.wait_until(&format!("{TEXT}.includes('service Relay on bookings')"))
            .await;
        page.becomes(MENU, "outbox, table").await;
    });
}

#[test]
fn no_drop_moves_what_is_below_the_line_of_effects() {
    const PLACES: &str =
        "['.timeline', '.picture'].map((part) => document.querySelector(part).getBoundingClientRect().top)";
    with_page(async |page| {
        page.resize(1366, 680).await;
        open(page, RIDES).await;
        let places = page.value(PLACES).await;
        for service in ["Booking", "ReceiptsRelay", "Dispatch"] {
            let target = page.centre(&line(&format!("service:{service}"))).await;
            page.drag(Pointer::Mouse, page.handle(0).await, target).await;
            page.wait_until(&format!("{MARKERS}[0].startsWith('{service} ')")).await;
            page.settle().await;
            assert_eq!(page.value(PLACES).await, places, "{service}");
        }
    });
}

#[test]
fn cards_stay_where_they_are_under_a_carried_bolt_and_the_counts_of_one_loss_are_folded() {
    const SCROLLED: &str = "document.querySelector('.picture-sheet').scrollLeft";
    // Those that are shown, and those that are folded into a count.
    const BROKEN: &str =
        "[...document.querySelectorAll('.verdict-effect.verdict-wrong > span')].filter((one) => one.offsetWidth).length
        + parseInt(document.querySelector('.verdict-wrong[data-folds]')?.dataset.rest)";
    let early_ack = RIDES.replace(
        "  receive ride-requested as m\n",
        "  receive ride-requested as m\n    early: ack m\n",
    );
    with_page(async |page| {
        page.resize(390, 664).await;
        open(page, &early_ack.replacen("    commit\n    ack m\n", "    commit\n", 1)).await;
        page.wait_until("!!document.querySelector('[data-folds]')").await;
        page.run(&format!("{SCROLLED} = 200")).await;

        let (bolt, dispatch) = (page.handle(0).await, page.centre(&line("service:Dispatch")).await);
        let other_lane = Point {
            x: bolt.x - 100.0,
            y: bolt.y + 45.0,
        };
        page.press_and_move(Pointer::Mouse, bolt, &[other_lane, dispatch]).await;
        assert_eq!(page.value(SCROLLED).await, 200);
        page.release(Pointer::Mouse).await;

        page.wait_until(&format!("{MARKERS}[0].startsWith('Dispatch ')")).await;
        page.becomes(BROKEN, 6).await;
        page.becomes(SIGNS, json!(["←Dispatch", "→Receipts"])).await;
        page.becomes(&are_in_sight("[data-relation=Adyen] .breach", ".picture-sheet"), true)
            .await;
    });
}
