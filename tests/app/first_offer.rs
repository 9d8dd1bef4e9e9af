//! The first offer of *Fix it* is for the whole design, and the next one for the failure on the screen. The expected results are model-labelled.

use super::generated_systems::opened;
use super::*;
use crashpoint::app::core::slices::WorkMeter;
use crashpoint::app::result::{AdviceAction, ChangeView, ChangesView, ResultMessage};

const TWO_PARTIES: &str = include_str!("../fixtures/offers/two-parties.crash");
const MAIL_FIRST: &str = include_str!("../fixtures/offers/mail-first.crash");
const FOUR_BUILT: &str = include_str!("../fixtures/size/four-built.crash");
const RIDES: &str = include_str!("../fixtures/size/rides.crash");
const WHOLE_DESIGN: &str = "For the whole design: outbox + inbox + idempotency key";

fn changes(model: &Model) -> ChangesView {
    model.result.changes_view(&model.session)
}

fn names(model: &Model) -> Vec<String> {
    changes(model).list.into_iter().map(|change| change.name).collect()
}

/// Clicks *Fix it*, after *Show a failure* if the run has none, and waits for the first offer.
fn with_first_offer(model: &mut Model) -> ChangeView {
    if model.session.loaded.run.verdict().kind().is_none() {
        update(model, ResultMessage::Accept(AdviceAction::ShowFailure));
    }
    update(model, ResultMessage::Accept(AdviceAction::ShowChanges));
    while changes(model).list.is_empty() {
        assert!(model.has_more_to_do(), "no offer for\n{}", model.session.text);
        update(model, PageMessage::NextSlice);
    }
    changes(model).list.remove(0)
}

fn wait_for_all_offers(model: &mut Model) {
    while changes(model).progress.is_some() {
        update(model, PageMessage::NextSlice);
    }
}

fn with_all_offers(text: &str) -> Model {
    let mut model = opened(text);
    with_first_offer(&mut model);
    wait_for_all_offers(&mut model);
    model
}

#[test]
fn the_second_offer_is_for_the_service_that_has_crashed() {
    let cases = [
        ("Shop.insert-orders", "Add an outbox to Shop"),
        ("Warehouse.insert-parcels", "Add an inbox to Warehouse"),
        (
            "Billing.insert-invoices",
            "Add an outbox to Billing, add an inbox to Billing",
        ),
        ("Billing.call-Stripe", "Give the call to Stripe an idempotency key"),
    ];
    for (step, name) in cases {
        let mut model = opened(&format!("{TWO_PARTIES}crash after {step}.1 restart 5s\n"));
        let headline = view(&model).verdict.sentence.clone();
        with_first_offer(&mut model);
        wait_for_all_offers(&mut model);
        assert_eq!(names(&model), [WHOLE_DESIGN, name]);

        update(&mut model, ResultMessage::TakeChange(1));
        assert_ne!(view(&model).verdict.sentence, headline, "{step}");
    }
}

#[test]
fn a_mail_that_goes_out_twice_gets_its_choice_below_the_cure_of_all_else() {
    let model = with_all_offers(MAIL_FIRST);
    let ChangesView { list, remark, .. } = changes(&model);
    assert_eq!(list[0].name, "Give the call to CRM an idempotency key");
    assert!(
        list[0].progress.ends_with("can still send a mail twice."),
        "{:?}",
        list[0]
    );
    assert_eq!(list[1].name, "Accept that a mail can go out twice");
    assert!(list[1].only_way.ends_with("there is no third way."), "{:?}", list[1]);
    assert_eq!(list[1].progress, "CrmSync can still call CRM twice.");
    assert_eq!(list[2].name, "Accept that a mail can be lost");
    assert!(list[2].summary.outcome.contains("lose"), "{:?}", list[2]);

    assert_eq!((&*list[2].only_way, &*remark), ("", ""));
    let folded = Vec::from_iter(list.iter().map(|change| change.is_folded));
    assert_eq!(folded, [false, false, false, true, true, false]);
    assert!(list[5].name.ends_with(", if mailer takes a key"), "{:?}", list[5]);
}

#[test]
fn the_choice_for_a_mail_weakens_no_other_promise_and_leads_on_to_green() {
    let mut model = with_all_offers(MAIL_FIRST);
    update(&mut model, ResultMessage::TakeChange(1));
    assert!(model.session.text.contains("promise at least one mailer"));
    assert!(model.session.text.contains("promise one CRM"));

    let mut model = with_all_offers(&model.session.text);
    assert_eq!(names(&model)[0], "Give the call to CRM an idempotency key");
    update(&mut model, ResultMessage::TakeChange(0));
    let sweep = crashpoint::load(&model.session.text).expect("a scenario").sweep();
    assert!(sweep.verdict().is_healthy(), "{sweep}");
}

#[test]
#[ignore = "slow: make test-all"]
fn later_offers_join_below_the_first_and_name_all_that_is_left() {
    let mut model = opened(TWO_PARTIES);
    let first = with_first_offer(&mut model);
    wait_for_all_offers(&mut model);

    let list = changes(&model).list;
    assert_eq!(list[0].name, first.name);
    assert_eq!(
        list[0].progress,
        "BillingRelay can still send a mail twice. Everything else is mended."
    );
    assert!(
        list[1]
            .progress
            .ends_with("Also left: a second call to Stripe, a second mail."),
        "{list:#?}"
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn the_first_offer_of_a_system_takes_less_than_a_quarter_of_its_search() {
    for text in [TWO_PARTIES, FOUR_BUILT, RIDES] {
        let mut model = opened(text);
        let meter = WorkMeter::start();
        let offer = with_first_offer(&mut model);
        let first = meter.spent();
        wait_for_all_offers(&mut model);
        assert!(
            4 * first < meter.spent(),
            "{}: {first} of {}",
            offer.name,
            meter.spent()
        );
    }
}

#[test]
fn a_warning_says_its_fault_in_words() {
    let list = changes(&with_all_offers(MAIL_FIRST)).list;
    let worse = "Worse than the original if mailer refuses the call: an item is lost, which the promise allows.";
    assert!(list[2].warnings.iter().any(|warning| warning == worse), "{:?}", list[2]);
    assert!(list[2].costs.iter().all(|cost| !cost.starts_with("Worse")));
}

#[test]
fn a_race_gets_its_lock_before_a_key_that_would_hide_it() {
    let mut model = opened(concat!(
        include_str!("../fixtures/public-reports/double-click-refunds-twice.crash"),
        include_str!("../fixtures/offers/second-flaw.txt")
    ));
    assert_eq!(with_first_offer(&mut model).name, "Lock rows in Window");
}

#[test]
fn the_key_of_an_earlier_fix_is_no_warning_of_the_next_offer() {
    let offer = with_first_offer(&mut opened(
        &MAIL_FIRST.replace("CRM (user_id int)", "CRM (user_id int unique)"),
    ));
    assert!(!offer.warnings.concat().contains("CRM"), "{offer:?}");
    assert!(offer.costs.concat().contains("Holds only if CRM"), "{offer:?}");
}
