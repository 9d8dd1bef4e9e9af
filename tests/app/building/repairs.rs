//! *Fix it* leads a built system to green, also after it was repaired and built on. `REPAIRED=100` tries more systems, `REPAIRED_SEED` names the first.

use super::*;
use crate::cards::{assert_no_flaws, is_whole_on_laptop};
use crate::random::Random;
use crate::random_user::setting;
use crashpoint::app::result::{AdviceAction, ChangeView, ResultMessage};
use crashpoint::app::run_view::design_summary::OutcomeTone;
use crashpoint::change::edits::OfferKind;
use std::collections::BTreeMap;

const ADDITIONS_MAX: u64 = 8;
/// Additions after the first repair.
const FURTHER_MAX: u64 = 3;
const OFFERS_FOR_EACH_ADDITION: usize = 2;

/// Returns the page after some additions to "Build it by clicking", and their number.
pub fn built(seed: u64) -> (Model, usize) {
    let (mut model, mut random) = (template(0), Random::new(seed));
    let additions = 1 + random.below(ADDITIONS_MAX) as usize;
    build_on(&mut model, &mut random, additions);
    (model, additions)
}

/// Each kind of addition that is possible anywhere has the same chance.
fn build_on(model: &mut Model, random: &mut Random, additions: usize) {
    for _ in 0..additions {
        let mut possible: BTreeMap<&str, Vec<(String, usize)>> = BTreeMap::new();
        for part in places_to_add(model) {
            for addition in offered(&open_menu(model, &part)) {
                possible
                    .entry(addition.kind)
                    .or_default()
                    .push((part.clone(), addition.number));
            }
        }
        let kinds = Vec::from_iter(possible.values());
        let of_kind = random.choose(&kinds).expect("a kind of addition");
        let (part, number) = random.choose(of_kind).expect("an addition");
        open_menu(model, part);
        click(model, MenuMessage::Add(*number));
    }
    click(model, MenuMessage::Close);
}

/// Presses *Fix it*, and waits for the first offer. `None` if there is none.
pub fn first_offer(model: &mut Model) -> Option<ChangeView> {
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
pub(super) fn repaired(model: &mut Model, offers_max: usize) -> Result<Vec<ChangeView>, String> {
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

/// Repairs the system, and checks what the offers have made of it. Returns their number.
fn repair_rounds(model: &mut Model, additions: usize) -> Result<usize, String> {
    assert_no_flaws(model);
    let start = model.session.text.clone();
    let taken = repaired(model, OFFERS_FOR_EACH_ADDITION * additions)?;
    let text = &model.session.text;
    let promises = |text: &str| text.lines().filter(|line| line.starts_with("promise")).count();
    let mut weakened = text.lines().filter(|line| line.starts_with("promise at "));
    let mut databases = text.split("\ndatabase ");
    match () {
        () if weakened.any(|line| {
            !line.starts_with("promise at least one mail") && !line.starts_with("promise at least one bus.")
        }) =>
        {
            Err("a weaker promise".to_owned())
        }
        () if promises(text) != promises(&start) => Err("another number of promises".to_owned()),
        () if databases.any(|lines| lines.matches("table outbox").count() > 1) => Err("a second outbox".to_owned()),
        () => held_up_by_other_item(text).map_or(Ok(taken.len()), Err),
    }
}

/// Lets each provider refuse the first order for good. A further order must then get as far as it does otherwise.
fn held_up_by_other_item(repaired: &str) -> Option<String> {
    let text = repaired.replacen("  handle save(", "  at 3s save(1009)\n  handle save(", 1);
    assert_ne!(text, repaired);
    let entries_of_further_order = |text: &str| {
        let scenario = parse(text).expect("a valid text");
        let (end, _) = end_of(&scenario.program, &[], EVENTS_MAX);
        let counted = scenario.promises.iter().flat_map(|promise| promise.relations());
        let rows = counted.flat_map(|relation| end.facts(relation).iter().map(|fact| fact.row.clone()));
        rows.filter(|row| row.values().iter().any(|value| value.to_string() == "1009"))
            .count()
    };
    let usual = entries_of_further_order(&text);
    let mut parties = text.lines().filter(|line| line.starts_with("outside "));
    let blocking = parties.find(|party| {
        let refusing = text.replace(party, &format!("{party} refuses if order_id = 1001"));
        entries_of_further_order(&refusing) != usual
    })?;
    Some(format!("a refusal by `{blocking}` holds up another order"))
}

fn flaw(seed: u64) -> Option<String> {
    let (mut model, additions) = built(seed);
    let result = repair_rounds(&mut model, additions).and_then(|first| {
        let mut random = Random::new(!seed);
        let further = 1 + random.below(FURTHER_MAX) as usize;
        update(&mut model, Command::Show(None));
        build_on(&mut model, &mut random, further);
        let second = repair_rounds(&mut model, further)?;
        let picture = if is_whole_on_laptop(&model) { "whole" } else { "scrolls" };
        println!("seed {seed}: {additions} + {further} additions, {first} + {second} offers, {picture} on a laptop");
        Ok(())
    });
    let reason = result.err()?;
    Some(format!(
        "REPAIRED=1 REPAIRED_SEED={seed}: {reason}\n{}",
        model.session.text
    ))
}

#[test]
#[ignore = "slow: make test-all"]
fn built_systems_end_green() {
    let calls_service = |seed| built(seed).0.session.text.contains(".request(");
    assert!(
        (0..3).any(calls_service),
        "no system has the addition “calls a service”"
    );
    let first = setting("REPAIRED_SEED", 0);
    let flaws = Vec::from_iter((first..first + setting("REPAIRED", 5)).filter_map(flaw));
    assert!(flaws.is_empty(), "{} systems:\n{}", flaws.len(), flaws.join("\n"));
}

#[test]
#[ignore = "slow: make test-all"]
fn repaired_systems_end_green_with_brokers_that_store_messages() {
    const PRODUCTS: [&str; 8] = [
        "rabbitmq-quorum",
        "rabbitmq",
        "kafka",
        "sqs",
        "sqs-fifo",
        "servicebus",
        "jetstream",
        "artemis",
    ];
    let (first, mut flaws) = (setting("REPAIRED_SEED", 0), Vec::new());
    for seed in first..first + setting("REPAIRED", 1) {
        let (mut model, additions) = built(seed);
        add(&mut model, "service:Shop", "event");
        let offers_max = OFFERS_FOR_EACH_ADDITION * (additions + 1);
        repaired(&mut model, offers_max).expect("green");
        let plain = model.session.text.clone();
        let broker = plain
            .lines()
            .find_map(|line| line.strip_prefix("broker ")?.split(' ').next())
            .expect("a broker");
        for product in crate::sample::third(PRODUCTS) {
            let text =
                crashpoint::language::product_choice::set_product(&plain, broker, Some(product)).expect("a broker");
            update(&mut model, Command::Edit(text.into()));
            update(&mut model, Command::EditDone);
            match repaired(&mut model, offers_max) {
                Ok(taken) => println!("seed {seed}, {product}: {} more offers", taken.len()),
                Err(reason) => flaws.push(format!("seed {seed}, {product}: {reason}\n{}", model.session.text)),
            }
        }
    }
    assert_eq!(flaws.join("\n"), "");
}

#[test]
fn an_addition_joins_the_outbox_that_is_there() {
    let mut model = template(0);
    let queue = add(&mut model, "service:Shop", "event");
    add(&mut model, &queue, "consumer");
    add(&mut model, "service:Warehouse", "provider");
    click(&mut model, MenuMessage::Close);
    repaired(&mut model, 1).expect("green");

    add(&mut model, "service:Warehouse", "refusal");
    click(&mut model, MenuMessage::Close);
    assert_has_lines(
        &model,
        "    if m.order_id = 1002\n      insert into outbox (target, item_key, id, order_id) values ('refusals', ",
    );
    assert!(is_green(&mut model), "{}", model.session.text);
}

#[test]
fn the_shop_with_two_consumers_is_mended_at_once_up_to_its_mail() {
    let mut model = shop_with_two_consumers();
    let taken = repaired(&mut model, 2).expect("green");
    assert_eq!(taken[0].name, "For the whole design: outbox + inbox");
    assert_eq!(
        taken[0].progress,
        "BillingRelay can still send a mail twice. Everything else is mended."
    );
    assert_eq!(taken[1].kind, OfferKind::Choice);
}

#[test]
fn the_step_for_the_failure_on_show_stands_below_the_whole_repair() {
    let mut model = shop_with_two_consumers();
    click(&mut model, MenuMessage::Open("service:Warehouse".to_owned()));
    click(&mut model, MenuMessage::Crash);
    first_offer(&mut model);
    finish(&mut model);
    let names = Vec::from_iter(view(&model).changes.list.iter().map(|offer| offer.name.clone()));
    assert_eq!(
        names,
        ["For the whole design: outbox + inbox", "Add an inbox to Warehouse"]
    );
}

#[test]
fn a_route_and_an_outbox_go_with_their_last_request() {
    let mut model = template(0);
    let queue = add(&mut model, "service:Shop", "event");
    set_switch(&mut model, "Shop", "outbox", "on");
    let one_route = model.session.text.clone();
    let mailer = add(&mut model, "service:Shop", "mail");
    open_menu(&mut model, "service:Shop");
    update(&mut model, SwitchesMessage::Toggle("outbox:Shop.2".to_owned()));
    update(&mut model, SwitchesMessage::Take("on".to_owned()));
    update(&mut model, Command::EditDone);
    assert_has_lines(&model, "if row.target = 'mailer'");

    let code = |text: &str| {
        Vec::from_iter(
            text.lines()
                .filter_map(|line| line.split("--").next())
                .map(str::trim_end)
                .filter(|line| !line.is_empty())
                .map(str::to_owned),
        )
    };
    assert_eq!(remove(&mut model, &mailer), "");
    assert_eq!(code(&model.session.text), code(&one_route));
    assert_eq!(remove(&mut model, &queue), "");
    let rest = code(&model.session.text).join("\n");
    assert!(!rest.contains("outbox") && !rest.contains("Relay"), "{rest}");
}

#[test]
fn a_step_from_the_menu_of_a_relay_goes_to_the_service_behind_it() {
    let mut model = template(0);
    add(&mut model, "service:Shop", "event");
    set_switch(&mut model, "Shop", "outbox", "on");
    add(&mut model, "service:Relay", "provider");
    assert_has_lines(&model, "\n    call provider (order_id = id)\n");
}

#[test]
fn an_outbox_of_an_earlier_release_goes_with_its_mail_or_its_service() {
    let text = include_str!("../../fixtures/offers/textbook/orphan-relay.crash");
    for part in ["outside:mailer", "service:Accounting"] {
        let mut model = open_at("");
        update(&mut model, Command::Edit(text.into()));
        assert_eq!(remove(&mut model, part), "");
        let rest = &model.session.text;
        assert!(!rest.contains("AccountingRelay"), "{rest}");
        assert_eq!(rest.matches("table outbox").count(), 4, "{rest}");
    }
}

#[test]
fn the_menu_names_a_relay_after_its_service() {
    let mut model = shop_with_two_consumers();
    for service in ["Shop", "Billing"] {
        open_menu(&mut model, &format!("service:{service}"));
        update(&mut model, SwitchesMessage::Toggle(format!("outbox:{service}")));
        update(&mut model, SwitchesMessage::Take("on".to_owned()));
        update(&mut model, Command::EditDone);
    }
    assert_has_lines(&model, "service ShopRelay on shop");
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
