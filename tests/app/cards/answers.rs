//! Cards of systems in which a message comes back.

use super::*;

const GRACE_PERIOD: &str = include_str!("../../fixtures/offers/textbook/grace-period.crash");
const REFUSAL: &str = include_str!("../../fixtures/answers/refusal.crash");
const CALLBACK: &str = include_str!("../../fixtures/answers/callback.crash");

fn texts_of(drawn: &Drawn, key: &str) -> String {
    drawn.texts_in(drawn.part(key).expect(key)).join(" ")
}

#[test]
fn typed_sagas_obey_the_rules_of_cards() {
    for saga in [
        GRACE_PERIOD,
        REFUSAL,
        CALLBACK,
        include_str!("../../fixtures/answers/refusal-repaired.crash"),
    ] {
        assert_no_flaws(&text(saga));
    }
}

#[test]
fn a_card_stands_behind_the_queue_that_first_gives_it_work() {
    let expected = [
        "Shop",
        "placed, to_bill",
        "Warehouse, Billing",
        "carrier, packed, billed, refusals",
    ];
    assert_eq!(columns(&text(REFUSAL)), expected);
}

#[test]
fn an_answer_names_its_reader_and_has_no_wire() {
    let drawn = drawn(&text(GRACE_PERIOD));
    assert_eq!(
        texts_of(&drawn, "queue:bus.stock_result"),
        "4 stock_result RabbitMQ ↩ Ordering"
    );
    let inputs = [0, 1, 2, 3].map(|input| texts_of(&drawn, &format!("service:Ordering/{input}")));
    assert_eq!(inputs, ["save", "2 grace_over", "4 stock_result", "6 payment_result"]);
    assert_eq!(texts_of(&drawn, "table:ordering.orders"), "orders 1001 paid");
    assert!(drawn.arrows.iter().all(|arrow| arrow.is_curve));
    assert!(!drawn.texts().contains(&"empty"));
}

#[test]
fn a_fault_does_not_change_the_numbers() {
    let numbers = |text: &str| {
        let drawn = drawn(&crate::text(text));
        ["placed", "packed", "to_bill", "billed"].map(|queue| texts_of(&drawn, &format!("queue:bus.{queue}")))
    };
    assert_eq!(
        numbers(&format!("{REFUSAL}crash after Shop.insert-orders.1 restart 5s\n")),
        numbers(REFUSAL)
    );
}

#[test]
fn a_web_hook_comes_from_its_provider() {
    let drawn = drawn(&text(CALLBACK));
    let [provider, hooks] = ["outside:provider", "queue:web.hooks"].map(|key| drawn.part(key).expect(key));
    assert!(drawn.arrow(provider, hooks).is_some());
    assert_eq!(drawn.arrows.len(), 2);
}

#[test]
fn play_shows_the_way_of_an_answer() {
    let mut model = text(CALLBACK);
    let events = model.session.loaded.run.trace.events.len() as u32;
    let ways_back = (0..events).filter(|event| {
        update(&mut model, Command::MovePlayHead(PlayHead::after_event(*event)));
        drawn(&model).arrows.len() > 2
    });
    // Its delivery and its acknowledgement.
    assert_eq!(ways_back.count(), 2);
}
