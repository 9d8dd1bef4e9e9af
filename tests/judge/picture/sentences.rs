//! The sentence of each event, and the moment at which a run opens.

use super::Run;
use crashpoint::base::texts::Language;
use crashpoint::judge::journey::ItemId;
use crashpoint::judge::story::{Decisive, breaches};
use crashpoint::judge::why::Explainer;

fn opening(id: &str, language: Language) -> String {
    let run = Run::preset(id);
    let found = breaches(&run.scenario, &run.trace, &run.assessment, &run.journeys, language);
    match Decisive::of(&run.scenario, &run.trace, &run.assessment).opening {
        Some(event) => run.story(language).sentence(event).to_string(),
        None => run.story(language).end(&run.assessment, &found).to_string(),
    }
}

#[test]
fn a_run_opens_at_the_step_that_saves_it_or_at_its_breach() {
    assert_eq!(
        opening("I2", Language::En),
        "The inbox already has n-9921, so Claims rolls back."
    );
    assert_eq!(
        opening("I2", Language::De),
        "Die Inbox hat n-9921 schon, also rollt Claims zurück."
    );
    assert_eq!(
        opening("O5", Language::En),
        "Relay publishes evt-1003 to the queue “events” again."
    );
    assert_eq!(
        opening("O1", Language::En),
        "The run has ended, and nothing for order 1001 ever reached the queue “events”."
    );
}

#[test]
fn a_name_in_a_sentence_knows_its_item() {
    let run = Run::preset("O7");
    let caption = run.story(Language::En).sentence(run.event("finds evt-1005"));
    let named: Vec<_> = caption
        .pieces
        .iter()
        .filter_map(|piece| Some((piece.text.as_str(), piece.item?)))
        .collect();
    assert_eq!(named, [("evt-1005", ItemId(0)), ("evt-1006", ItemId(1))]);
}

#[test]
fn a_lease_that_ends_during_the_work_is_told_in_words() {
    let run = Run::preset("P5");
    let refusal = |words| run.story(Language::En).refusal(run.event(words));
    assert_eq!(
        refusal("The visibility timeout on").as_deref(),
        Some("timed out (30 s)")
    );
    assert_eq!(refusal("answers too late").as_deref(), Some("too late"));
    assert_eq!(refusal("to Payment#2 while Payment#1 still works"), None);
}

#[test]
fn every_event_of_every_preset_has_a_whole_sentence_without_raw_state() {
    for (id, run) in Run::presets().filter(|(_, run)| run.trace.events.len() < 300) {
        for sentence in Language::ALL.into_iter().flat_map(|language| run.sentences(language)) {
            // The error of a statement is quoted in PostgreSQL's words.
            let sentence = sentence
                .replace("null value in column", "no value in column")
                .replace("not-null", "required");
            let is_raw = ["null", "receipt ", "  ", " .", "\u{1}", "{"]
                .iter()
                .any(|raw| sentence.contains(raw));
            assert!(sentence.ends_with('.') && !is_raw, "{id}: {sentence}");
        }
    }
}

#[test]
fn caption_cause_and_slider_have_one_word_for_a_lease() {
    let p5 = crashpoint::catalog::scenarios::find("P5").expect("a preset").text;
    let untitled = p5
        .replace("Visibility timeout", "Time")
        .replace("visibility timeout", "time");
    let cases = [
        (p5.to_owned(), "visibility timeout"),
        (p5.replace("broker sqs", "broker sqs like jetstream"), "ack wait"),
        (
            untitled.replace("broker sqs", "broker sqs like sqs"),
            "visibility timeout",
        ),
        (untitled, "lease"),
    ];
    for (text, word) in cases {
        let (scenario, trace) = (crate::support::read(&text), crate::support::run_text(&text));
        let journeys = crashpoint::judge::journey::Journeys::of(&scenario, &trace);
        let story = crashpoint::judge::story::Story::new(&trace, &journeys, &[], Language::En);
        let events = (0..).take(trace.events.len());
        let captions = String::from_iter(events.map(|event| story.sentence(event).to_string()));
        let found = crashpoint::judge::verdict::assess(&scenario, &[], &trace.last, trace.ended);
        let cause = Explainer::new(&scenario, &trace).why(&found.findings[0]);
        let cause = cause.conclusion(&scenario.program, Language::En);
        let slider = crashpoint::change::bound::numbers(&text, &scenario)[0].label(Language::En);
        for said in [captions, cause, slider.to_lowercase()] {
            let words = ["visibility timeout", "ack wait", "lease"].into_iter();
            assert_eq!(Vec::from_iter(words.filter(|own| said.contains(own))), [word], "{said}");
        }
    }
}
