//! *Fix it* leads a built system to green. `REPAIRED=100` tries more systems, `REPAIRED_SEED` names the first.

use super::*;
use crate::cards::{assert_no_flaws, is_whole_on_laptop};
use crate::random::Random;
use crate::random_user::setting;
use crashpoint::app::result::{AdviceAction, ChangeView, ResultMessage};
use crashpoint::app::run_view::design_summary::OutcomeTone;
use crashpoint::change::edits::OfferKind;

const ADDITIONS_MAX: u64 = 8;
const OFFERS_FOR_EACH_ADDITION: usize = 2;

/// Returns the page after some additions to "Build it by clicking", and their number.
pub fn built(seed: u64) -> (Model, usize) {
    let (mut model, mut random) = (template(0), Random::new(seed));
    let additions = 1 + random.below(ADDITIONS_MAX) as usize;
    for _ in 0..additions {
        let mut possible = Vec::new();
        for part in parts(&mut model) {
            let numbers = offered(&open_menu(&mut model, &part))
                .into_iter()
                .map(|addition| addition.number);
            possible.extend(numbers.map(|number| (part.clone(), number)));
        }
        let (part, number) = random.choose(&possible).expect("an addition");
        open_menu(&mut model, part);
        click(&mut model, MenuMessage::Add(*number));
    }
    click(&mut model, MenuMessage::Close);
    (model, additions)
}

/// Presses *Fix it*, and waits for the first offer. `None` if there is none.
fn first_offer(model: &mut Model) -> Option<ChangeView> {
    finish(model);
    update(model, ResultMessage::Accept(AdviceAction::ShowChanges));
    loop {
        let changes = view(model).changes;
        match changes.list.first() {
            Some(offer) if !offer.counts.is_empty() => return Some(offer.clone()),
            _ if changes.progress.is_none() => return None,
            _ => update(model, PageMessage::NextSlice),
        };
    }
}

fn is_green(model: &mut Model) -> bool {
    finish(model);
    update(model, ResultMessage::Accept(AdviceAction::ShowChanges));
    view(model).changes.now.tone == OutcomeTone::Holds
}

/// Takes the first offer until the design is green, and returns these offers.
fn repaired(model: &mut Model, offers_max: usize) -> Result<Vec<ChangeView>, String> {
    let mut taken = Vec::new();
    while !is_green(model) {
        let offer = first_offer(model).ok_or("no offer")?;
        if taken.len() == offers_max {
            return Err(format!("more than {offers_max} offers"));
        }
        update(model, ResultMessage::TakeChange(0));
        assert_no_flaws(model);
        taken.push(offer);
    }
    Ok(taken)
}

fn flaw(seed: u64) -> Option<String> {
    let (mut model, additions) = built(seed);
    assert_no_flaws(&model);
    let start = model.session.text.clone();
    let result = repaired(&mut model, OFFERS_FOR_EACH_ADDITION * additions);
    let text = &model.session.text;
    let promises = |text: &str| text.lines().filter(|line| line.starts_with("promise")).count();
    let mut weakened = text.lines().filter(|line| line.starts_with("promise at "));
    let reason = match result {
        Err(reason) => reason,
        Ok(_) if weakened.any(|line| !line.starts_with("promise at least one mail")) => "a weaker promise".to_owned(),
        Ok(_) if promises(text) != promises(&start) => "another number of promises".to_owned(),
        Ok(taken) => {
            let picture = if is_whole_on_laptop(&model) { "whole" } else { "scrolls" };
            println!(
                "seed {seed}: {additions} additions, {} offers, {picture} on a laptop",
                taken.len()
            );
            return None;
        }
    };
    Some(format!("REPAIRED=1 REPAIRED_SEED={seed}: {reason}\n{text}"))
}

fn assert_all_end_green(seeds: std::ops::Range<u64>) {
    let flaws = Vec::from_iter(seeds.filter_map(flaw));
    assert!(flaws.is_empty(), "{} systems:\n{}", flaws.len(), flaws.join("\n"));
}

#[test]
fn a_few_built_systems_end_green() {
    let calls_service = |seed| built(seed).0.session.text.contains(".request(");
    assert!(
        (0..3).any(calls_service),
        "no system has the addition “calls a service”"
    );
    assert_all_end_green(0..3);
}

#[test]
#[ignore = "slow: make test-all"]
fn built_systems_end_green() {
    let first = setting("REPAIRED_SEED", 3);
    assert_all_end_green(first..first + setting("REPAIRED", 5));
}

#[test]
fn the_shop_with_two_consumers_is_mended_along_the_way_of_its_order() {
    let mut model = shop_with_two_consumers();
    let taken = repaired(&mut model, 4).expect("green");
    assert!(taken[0].progress.starts_with("Mends Shop."), "{taken:?}");
    assert!(
        taken[1].progress.starts_with("Mends Warehouse. Billing can still"),
        "{taken:?}"
    );
    assert_eq!(taken.last().map(|offer| offer.kind), Some(OfferKind::Choice));
    assert_has_lines(&model, "service BillingRelay on");
}

#[test]
fn the_menu_names_a_second_relay_after_its_service() {
    let mut model = shop_with_two_consumers();
    for service in ["Shop", "Billing"] {
        open_menu(&mut model, &format!("service:{service}"));
        update(&mut model, SwitchesMessage::Toggle(format!("outbox:{service}")));
        update(&mut model, SwitchesMessage::Take("on".to_owned()));
        update(&mut model, Command::EditDone);
    }
    assert_has_lines(&model, "service Relay on shop");
    assert_has_lines(&model, "service BillingRelay on");
}

#[test]
fn a_repair_keeps_the_order_of_the_cards() {
    let mut model = shop_with_two_consumers();
    add(&mut model, "service:Billing", "provider");
    let before = crate::cards::columns(&model);
    repaired(&mut model, 6).expect("green");
    assert_has_lines(&model, "service BillingRelay on");
    assert_eq!(crate::cards::columns(&model), before);
}
