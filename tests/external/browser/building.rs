//! A system is built by clicks on the picture: with a mouse, a finger and keys.

use crate::accessibility::axe_violations;
use crate::gestures::{Point, Pointer};
use crate::page::{Page, with_page};
use crate::selectors::{MARKERS, TEXT, VERDICT, preset};
use serde_json::json;

const MENU: &str = "document.querySelector('.box-menu:not(:has([aria-busy]))')?.ariaLabel";
const QUEUE: &str = "queue:bus.events";
/// The menu lies over neither the result nor its own box, and within the window.
const IS_IN_ITS_PLACE: &str = "((menu, others) => menu.left >= 0 && menu.right <= innerWidth && menu.bottom <= innerHeight
    && others.every((other) => menu.right <= other.left || other.right <= menu.left || menu.bottom <= other.top + 1 || other.bottom <= menu.top + 1))
    (document.querySelector('.box-menu').getBoundingClientRect(),
    ['.verdict', '.picture-selected > rect'].map((part) => document.querySelector(part).getBoundingClientRect()))";

async fn box_of(page: &Page, part: &str) -> Point {
    page.centre(&format!(".picture-part[data-part='{part}'] > rect")).await
}

async fn menu_opens(page: &Page, title: &str) {
    page.becomes(MENU, title).await;
    page.becomes(IS_IN_ITS_PLACE, true).await;
}

async fn assert_is_built(page: &Page) {
    menu_opens(page, "mailer, outside party").await;
    let text = page.value(TEXT).await;
    for line in [
        "topic events to events_warehouse, events_billing",
        "call mailer (order_id = m.order_id)",
    ] {
        assert!(text.as_str().is_some_and(|text| text.contains(line)), "{text}");
    }
    page.wait_for_text(".verdict", "order 1001").await;
}

#[test]
fn a_shop_with_two_consumers_and_a_mail_takes_seven_clicks_or_taps() {
    for (pointer, width, height) in [(Pointer::Mouse, 1366, 680), (Pointer::Finger, 390, 664)] {
        with_page(async |page| {
            page.resize(width, height).await;
            if width < 700 {
                page.touch_screen().await;
            }
            page.open("").await;
            page.click(".header-new").await;
            page.tap(pointer, ".own-build .preset").await;
            menu_opens(page, "Shop, service").await;
            assert_eq!(axe_violations(page).await, json!([]));

            page.tap(pointer, "[data-add=event]").await;
            menu_opens(page, "events, queue").await;
            page.tap(pointer, "[data-add=consumer]").await;
            menu_opens(page, "Warehouse, service").await;
            page.tap(pointer, &format!("[data-part='{QUEUE}'] .picture-plus")).await;
            menu_opens(page, "events, queue").await;
            page.tap(pointer, "[data-add=copy]").await;
            menu_opens(page, "Billing, service").await;
            page.tap(pointer, "[data-add=mail]").await;
            assert_is_built(page).await;
        });
    }
}

/// Presses a key until the focus is on this element, then Enter.
async fn go_to(page: &Page, key: &str, selector: &str) {
    for _ in 0..40 {
        if page
            .value(&format!("document.activeElement.matches({})", json!(selector)))
            .await
            == true
        {
            return page.keys(&["Enter"]).await;
        }
        page.keys(&[key]).await;
    }
    panic!("{key} does not reach {selector}");
}

#[test]
fn the_same_system_is_built_and_a_part_renamed_by_keys() {
    with_page(async |page| {
        page.resize(1366, 680).await;
        page.open("").await;
        go_to(page, "Tab", ".header-new").await;
        go_to(page, "Tab", ".own-build .preset").await;
        for (menu, addition) in [("Shop, service", "event"), ("events, queue", "consumer")] {
            menu_opens(page, menu).await;
            go_to(page, "Tab", &format!("[data-add={addition}]")).await;
        }
        menu_opens(page, "Warehouse, service").await;
        page.keys(&["Escape"]).await;
        page.becomes("document.activeElement.dataset.part", "service:Warehouse")
            .await;
        go_to(page, "Shift+Tab", &format!("[data-part='{QUEUE}']")).await;
        for (menu, addition) in [("events, queue", "copy"), ("Billing, service", "mail")] {
            menu_opens(page, menu).await;
            go_to(page, "Tab", &format!("[data-add={addition}]")).await;
        }
        assert_is_built(page).await;

        page.type_text("smtp\n").await;
        menu_opens(page, "smtp, outside party").await;
    });
}

#[test]
fn the_title_and_both_names_of_a_new_consumer_are_typed_over_and_its_menu_leaves_its_steps_in_sight() {
    const TITLE: &str = "document.querySelector('.scenario-title').innerText";
    const LEAVES_WORK_IN_SIGHT: &str = "((menu, step) => menu.top >= step.bottom || menu.left >= step.right)
        (...['.box-menu', '[data-lane=Warehouse] .block'].map((part) => document.querySelector(part).getBoundingClientRect()))";
    with_page(async |page| {
        page.resize(1366, 680).await;
        page.open("").await;
        page.click(".header-new").await;
        page.click(".own-build .preset").await;
        for (menu, addition) in [("Shop, service", "event"), ("events, queue", "consumer")] {
            menu_opens(page, menu).await;
            page.click(&format!("[data-add={addition}]")).await;
        }
        menu_opens(page, "Warehouse, service").await;
        page.becomes(LEAVES_WORK_IN_SIGHT, true).await;
        page.type_text("Mail Worker").await;
        page.keys(&["Tab"]).await;
        page.type_text("mails\n").await;
        page.wait_until(&format!("{TEXT}.includes('promise one mail_worker.mails')"))
            .await;
        menu_opens(page, "Mail-Worker, service").await;

        for (typed, key) in [("Sign-up", "Enter"), ("Another", "Escape")] {
            page.click(".scenario-rename").await;
            page.becomes("document.activeElement.className", "scenario-name").await;
            page.type_text(typed).await;
            page.keys(&[key]).await;
            page.becomes("document.activeElement.className", "scenario-rename")
                .await;
            page.becomes(TITLE, "Sign-up").await;
        }
        assert_eq!(axe_violations(page).await, json!([]));
    });
}

#[test]
fn a_menu_moves_nothing_stays_open_for_its_switches_and_closes_with_a_click_beside_it() {
    const PLACES: &str =
        "['.verdict', '.timeline', '.picture'].map((part) => document.querySelector(part).getBoundingClientRect().top)";
    with_page(async |page| {
        page.resize(1366, 680).await;
        page.media(&[("prefers-reduced-motion", "reduce")]).await;
        page.open(&preset("O10")).await;
        page.wait_for_text(".verdict", "crash points hold").await;
        let places = page.value(PLACES).await;
        page.click("[data-lane=Warehouse] .lane-name").await;
        menu_opens(page, "Warehouse, service").await;
        page.click(".box-menu [data-switch^=inbox]").await;
        page.wait_for_text("[data-choice=off]", "can do the work twice").await;
        assert_eq!(page.value(PLACES).await, places);
        assert_eq!(axe_violations(page).await, json!([]));

        page.click("[data-choice=off]").await;
        page.wait_until(&format!("{VERDICT}.startsWith('Duplicate')")).await;
        menu_opens(page, "Warehouse, service").await;
        page.click(".verdict-word").await;
        page.wait_until("!document.querySelector('.box-menu')").await;
    });
}

#[test]
fn the_bolt_strikes_the_service_that_it_is_dropped_on_and_elsewhere_in_the_picture_nothing() {
    for (pointer, width, height) in [(Pointer::Mouse, 1366, 680), (Pointer::Finger, 390, 664)] {
        with_page(async |page| {
            page.resize(width, height).await;
            page.touch_screen().await;
            page.open(&preset("O10")).await;
            page.settle().await;
            let before = page.value(TEXT).await;
            page.drag(pointer, page.handle(0).await, box_of(page, "table:shop.orders").await)
                .await;
            page.settle().await;
            assert_eq!(page.value(TEXT).await, before);

            page.drag(pointer, page.handle(0).await, box_of(page, "service:Shop").await)
                .await;
            page.wait_until(&format!("{MARKERS}[0].includes('Shop')")).await;
            assert_eq!(page.value("document.querySelector('.box-menu')").await, json!(null));
        });
    }
}

#[test]
fn a_plus_that_is_dragged_onto_a_service_makes_it_a_reader_and_escape_cancels() {
    const HINT: &str = "document.querySelector('.connector-hint')?.innerText";
    for (pointer, width, height) in [(Pointer::Mouse, 1366, 680), (Pointer::Finger, 390, 664)] {
        with_page(async |page| {
            page.resize(width, height).await;
            page.touch_screen().await;
            page.open("").await;
            page.click(".header-new").await;
            page.tap(pointer, ".own-build .preset").await;
            menu_opens(page, "Shop, service").await;
            page.tap(pointer, "[data-add=event]").await;
            menu_opens(page, "events, queue").await;
            page.keys(&["Escape"]).await;
            page.settle().await;
            let before = page.value(TEXT).await;
            let plus = page.centre(&format!("[data-part='{QUEUE}'] .picture-plus")).await;
            let shop = box_of(page, "service:Shop").await;

            page.press_and_move(pointer, plus, &[shop]).await;
            page.becomes(HINT, "Shop reads events").await;
            page.becomes("document.querySelectorAll('.connector-target').length", 1)
                .await;
            page.keys(&["Escape"]).await;
            page.release(pointer).await;
            page.wait_until("!document.querySelector('.connector, .box-menu')")
                .await;
            assert_eq!(page.value(TEXT).await, before);

            page.drag(pointer, plus, shop).await;
            page.wait_until(&format!("{TEXT}.includes('receive events as m')"))
                .await;
            page.becomes(MENU, "Shop, service").await;
        });
    }
}
