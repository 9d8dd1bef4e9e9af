//! The product a broker is like: chosen in place, its rules and what it has no meaning for.

use super::*;
use crashpoint::app::data::DataMessage;
use crashpoint::app::data::view::BrokerView;
use crashpoint::language;
use crashpoint::model::program::product;

fn set(model: &mut Model, product: Option<&str>) -> Vec<Effect> {
    let message = DataMessage::SetProduct {
        broker: "sqs".into(),
        product: product.map(Into::into),
    };
    update(model, message)
}

fn only(model: &Model) -> BrokerView {
    let brokers = view(model).brokers;
    assert_eq!(brokers.list.len(), 1);
    brokers.list[0].clone()
}

fn chosen(model: &Model) -> Vec<&'static str> {
    let choices = only(model).choices;
    let chosen = choices.iter().filter(|choice| choice.chosen);
    chosen.map(|choice| choice.label).collect()
}

#[test]
fn a_broker_without_product_offers_all_products() {
    let model = preset("P5");
    let broker = only(&model);
    assert_eq!((&*broker.name, &*broker.label), ("sqs", "Broker rules of sqs"));
    assert_eq!(chosen(&model), ["generic"]);
    let offered: Vec<Option<&str>> = broker.choices.iter().map(|choice| choice.product).collect();
    assert_eq!(offered.len(), 1 + product::all().len());
    assert!(offered.contains(&None) && offered.contains(&Some("rabbitmq")));
    assert!(broker.rules.is_empty() && broker.summary.is_empty());
    assert!(view(&model).brokers.notes.is_empty());
}

#[test]
fn choosing_a_product_edits_the_text_as_one_undo_step() {
    let mut model = preset("P5");
    assert_eq!(verdict(&model), Verdict::Broken(FindingKind::Duplicate));
    let (before, could_undo) = (model.session.text.clone(), model.session.history.can_undo());
    let effects = set(&mut model, Some("rabbitmq"));
    assert_eq!(
        &*model.session.text,
        before.replace("broker sqs\n", "broker sqs like rabbitmq\n").replace(
            "service Claims\n",
            "service Claims\n  client sqs confirms on persistence on\n"
        )
    );
    // RabbitMQ has no lease: the bank's 40 s are waited for.
    assert_eq!(verdict(&model), Verdict::Healthy);
    assert_eq!(chosen(&model), ["RabbitMQ"]);
    assert!(
        effects
            .iter()
            .any(|effect| matches!(effect, Effect::Announce(said) if said.starts_with("At risk.")))
    );
    let shared = crashpoint::export::link::decode(&address(&effects)).expect("the page's own link");
    assert_eq!(shared.content.text, *model.session.text);

    let notes = view(&model).brokers.notes.clone();
    assert_eq!(notes.len(), 1, "{notes:?}");
    let lease = 1 + before
        .lines()
        .position(|line| line.contains("lease 30s"))
        .expect("a lease");
    assert_eq!(notes[0].line, format!("line {lease}"));
    assert!(
        notes[0].text.starts_with("`lease` has no effect on sqs (RabbitMQ)"),
        "{notes:?}"
    );
    assert_eq!(notes[0].page.host, "rabbitmq.com");

    update(&mut model, Command::Undo);
    assert_eq!(
        (&model.session.text, model.session.history.can_undo()),
        (&before, could_undo)
    );
    assert_eq!(verdict(&model), Verdict::Broken(FindingKind::Duplicate));
    assert_eq!(chosen(&model), ["generic"]);
}

#[test]
fn rules_are_sentences_with_pages_in_both_languages() {
    let mut model = preset("P5");
    for product in product::all() {
        set(&mut model, Some(product.name));
        for language in [Language::En, Language::De] {
            update(&mut model, Command::SetLanguage(language));
            let broker = only(&model);
            assert!(broker.summary.contains(product.title), "{}", broker.summary);
            assert_eq!(broker.rules.len(), product.rules.len());
            let notes = view(&model).brokers.notes.clone();
            let pages = broker.rules.iter().map(|rule| rule.page);
            for page in pages.chain(notes.iter().map(|note| note.page)) {
                assert!(page.address.starts_with("https://") && page.address.contains(page.host));
            }
        }
    }
    set(&mut model, Some("rabbitmq"));
    let broker = only(&model);
    assert_eq!(broker.label, "Broker-Regeln von sqs");
    let summary = format!(
        "{} Regeln von RabbitMQ (größtenteils mit dem echten Server verglichen)",
        broker.rules.len()
    );
    assert_eq!(broker.summary, summary);
    assert!(broker.rules.iter().any(|rule| rule.text.contains("Kanal")));
    assert_eq!(view(&model).brokers.notes[0].line, "Zeile 11");
}

#[test]
fn removing_the_product_restores_the_text() {
    let mut model = preset("P5");
    let before = model.session.text.clone();
    set(&mut model, Some("kafka"));
    assert_ne!(model.session.text, before);
    set(&mut model, None);
    assert_eq!(model.session.text, before);
}

#[test]
fn a_text_with_errors_an_unknown_product_and_an_unknown_broker_change_nothing() {
    let mut model = preset("P5");
    let before = model.session.text.clone();
    assert_eq!(set(&mut model, Some("no-such-product")), []);
    let other = DataMessage::SetProduct {
        broker: "kafka".into(),
        product: Some("kafka".into()),
    };
    assert_eq!(update(&mut model, other), []);
    assert_eq!(model.session.text, before);
    assert!(!view(&model).brokers.locked);

    let wrong = format!("{before}promise\n");
    update(&mut model, Command::EditText(wrong.as_str().into()));
    assert!(view(&model).brokers.locked);
    assert_eq!(set(&mut model, Some("rabbitmq")), []);
    assert_eq!(&*model.session.text, wrong);
}

#[test]
fn every_preset_can_be_read_with_every_product() {
    for preset in sample::presets() {
        let scenario = language::parse(preset.text).expect("a preset");
        for broker in &scenario.program.brokers {
            for product in product::all() {
                let text = language::product_choice::set_product(preset.text, &broker.name, Some(product.name));
                let read = language::parse(&text.expect("the broker's line"));
                assert!(read.is_ok(), "{} like {}: {read:?}", preset.id, product.name);
            }
        }
    }
}

#[test]
fn unsupported_clauses_of_a_product_are_noted_with_their_line() {
    let mut model = preset("I14-redrive");
    let (before, broker) = (model.session.text.clone(), view(&model).brokers.list[0].name.clone());
    let product = Some("kafka".into());
    update(&mut model, DataMessage::SetProduct { broker, product });
    let shown = view(&model);
    assert!(!shown.brokers.locked && !shown.verdict.outdated);
    let redrive = model
        .session
        .text
        .lines()
        .position(|line| line.contains(" redrive "))
        .expect("the line");
    let noted = model
        .session
        .loaded
        .scenario
        .notes
        .iter()
        .any(|note| note.line as usize == redrive + 1);
    assert!(noted, "{:?}", model.session.loaded.scenario.notes);
    update(&mut model, Command::Undo);
    assert_eq!(model.session.text, before);
}

#[test]
fn a_redelivery_after_a_refused_ack_is_drawn() {
    // 30 s of lease, 40 s at the bank: SQS says yes to each deletion with an old handle, and deletes nothing. The third
    // delivery finds the order in the register and deletes with its latest handle; only the second call is still on its way.
    let mut model = preset("P5");
    set(&mut model, Some("sqs"));
    let view = view(&model);
    let tracks = &lane(&view, "payments").1.tracks;
    assert_eq!(tracks.len(), 1);
    let bars = &tracks[0].bars;
    assert!(bars.windows(2).all(|pair| pair[0].to == Some(pair[1].from)), "{bars:?}");
    assert!(bars.iter().any(|bar| bar.state.starts_with("delivery 3")), "{bars:?}");
}

#[test]
fn the_result_names_the_product_and_its_assumed_defaults() {
    let mut model = preset("P5");
    set(&mut model, Some("servicebus"));
    let shown = view(&model);
    assert!(only(&model).summary.ends_with("(from the documentation)"));
    // No message comes near that limit, so only *Why* names it.
    assert!(!shown.verdict.design.assumptions.contains("at most 10 deliveries"));
    let notes = &shown.findings.notes;
    assert!(
        notes.iter().any(|note| note.text.contains("(`attempts 10`)")),
        "{notes:?}"
    );
    assert!(format!("{:?}", shown.data).contains("sqs (Azure Service Bus)"));
}
