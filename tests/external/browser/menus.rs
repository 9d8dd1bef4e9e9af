//! The menu of a box loses neither a click nor the focus, and Escape closes it.

use crate::gestures::Pointer;
use crate::page::{Page, with_page};
use crate::selectors::{TEXT, preset};

const MENU: &str = "document.querySelector('.box-menu:not(:has([aria-busy]))')?.ariaLabel";
const IS_CLOSED: &str = "!document.querySelector('.box-menu, .menu-layer')";
const BOXES: &str = "[...document.querySelectorAll('.picture-keys [data-part]')].map((button) => button.dataset.part)";

/// Opens O10, and the menu of one of its services.
async fn open_menu(page: &Page, service: &str) {
    page.resize(1366, 680).await;
    page.open(&preset("O10")).await;
    page.click(&format!("[data-lane={service}] .lane-name")).await;
    page.becomes(MENU, format!("{service}, service")).await;
}

async fn type_name(page: &Page, name: &str) {
    page.focus(".box-menu-name input").await;
    page.keys(&["Control+a"]).await;
    page.type_text(name).await;
}

/// The page is drawn between press and release, as it is under a real hand.
async fn click_slowly(page: &Page, pointer: Pointer, selector: &str) {
    page.press_at(pointer, page.reach(selector).await).await;
    page.settle().await;
    page.release(pointer).await;
}

#[test]
fn a_click_after_typing_a_name_renames_and_is_not_lost() {
    let clicks = [
        ("[data-add=mail]", format!("{TEXT}.includes('call mailer')")),
        (
            ".box-menu [data-switch^=ack]",
            "document.querySelector('.box-menu [data-switch=\"ack:Depot\"][aria-expanded=true]')".to_owned(),
        ),
        (".box-menu-head .tool", IS_CLOSED.to_owned()),
        ("[data-lane=Shop] .lane-name", format!("{MENU} === 'Shop, service'")),
        (".box-menu-kind", format!("{MENU} === 'Depot, service'")),
    ];
    for pointer in [Pointer::Mouse, Pointer::Finger] {
        for (target, result) in &clicks {
            with_page(async |page| {
                open_menu(page, "Warehouse").await;
                type_name(page, "Depot").await;
                click_slowly(page, pointer, target).await;
                page.wait_until(&format!("{TEXT}.includes('service Depot')")).await;
                page.wait_until(result).await;
            });
        }
    }
}

#[test]
fn the_note_about_a_refused_name_does_not_push_the_addition_from_under_the_pointer() {
    with_page(async |page| {
        open_menu(page, "Warehouse").await;
        type_name(page, "Shop").await;
        click_slowly(page, Pointer::Mouse, "[data-add=mail]").await;
        page.becomes(MENU, "mailer, outside party").await;
    });
}

#[test]
fn escape_closes_a_menu_wherever_the_focus_is() {
    for presses in 1..=5 {
        with_page(async |page| {
            open_menu(page, "Warehouse").await;
            page.keys(&vec!["F6"; presses]).await;
            page.keys(&["Escape"]).await;
            page.wait_until(IS_CLOSED).await;

            page.key_on_marker("Enter").await;
            page.wait_until("document.activeElement.closest('.menu-layer')").await;
            page.keys(&vec!["F6"; presses]).await;
            page.keys(&["Escape"]).await;
            page.wait_until(IS_CLOSED).await;
        });
    }
}

#[test]
fn escape_discards_a_typed_name() {
    with_page(async |page| {
        open_menu(page, "Warehouse").await;
        type_name(page, "Depot").await;
        page.keys(&["Escape"]).await;
        page.becomes("document.activeElement.dataset.part", "service:Warehouse")
            .await;
        assert_eq!(page.value(&format!("{TEXT}.includes('Depot')")).await, false);
    });
}

#[test]
fn after_a_removal_the_focus_is_on_a_neighbouring_box() {
    with_page(async |page| {
        open_menu(page, "Warehouse").await;
        page.click("[data-add=mail]").await;
        page.becomes(MENU, "mailer, outside party").await;
        let neighbours =
            format!("((boxes) => [-1, 1].map((step) => boxes[boxes.indexOf('outside:mailer') + step] ?? ''))({BOXES})");
        let neighbours = page.value(&neighbours).await;

        page.focus(".box-menu-remove").await;
        page.keys(&["Enter"]).await;
        page.wait_until(&format!("!{BOXES}.includes('outside:mailer')")).await;
        page.settle().await;
        let is_on_neighbour = format!("{neighbours}.includes(document.activeElement.dataset.part)");
        assert_eq!(page.value(&is_on_neighbour).await, true, "{neighbours}");
    });
}
