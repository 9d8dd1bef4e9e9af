//! Compares the engine with a model checker: outbox and inbox, all orders, up to two crashes. The sets of outcomes must be equal.

mod model;
mod scenario;

use model::Outbox;

fn assert_same_outcomes(orders: usize, crashes: u8) {
    let (expected, states) = Outbox::new(orders, crashes).outcomes();
    let text = scenario::scenario(orders);
    let (found, counts) = scenario::outcomes(&text, orders, usize::from(crashes), true);
    assert_eq!(
        found, expected,
        "{orders} orders, {crashes} crashes: {states} states, {counts:?}"
    );
}

#[test]
fn without_a_crash_every_order_has_one_message_and_one_parcel() {
    let (found, _) = scenario::outcomes(&scenario::scenario(2), 2, 0, true);
    assert_eq!(found.into_iter().collect::<Vec<_>>(), [vec![(true, 1, 1); 2]]);
    assert_same_outcomes(2, 0);
}

#[test]
fn one_and_two_crashes_have_the_same_outcomes_as_the_model() {
    assert_same_outcomes(2, 1);
    assert_same_outcomes(2, 2);
    assert_same_outcomes(3, 1);
}

#[test]
fn skipping_visited_states_loses_no_outcome() {
    let text = scenario::scenario(1);
    let (plain, _) = scenario::outcomes(&text, 1, 2, false);
    let (reduced, _) = scenario::outcomes(&text, 1, 2, true);
    assert_eq!(reduced, plain);
}
