//! The picker: groups, stories of one design, and the search.

use super::*;
use crashpoint::app::core::presets::{PickerGroup, PresetEntry};
use crashpoint::app::core::session::Overlay;
use crashpoint::app::picker::search::SearchIndex;
use std::rc::Rc;

fn groups() -> Rc<[PickerGroup]> {
    let mut model = open_at("");
    update(&mut model, Command::Show(Some(Overlay::Picker)));
    view(&model).picker.clone()
}

fn entries(groups: &[PickerGroup]) -> Vec<&PresetEntry> {
    groups.iter().flat_map(|group| &group.presets).collect()
}

/// Ids of the scenarios that a question finds, best first.
fn search(questions: &[&str]) -> Vec<Vec<String>> {
    let groups = groups();
    let entries = entries(&groups);
    let index = SearchIndex::of(entries.iter().copied());
    let ranked = questions.iter().map(|question| index.rank(question).entries);
    ranked
        .map(|found| found.into_iter().map(|at| entries[at].id.to_string()).collect())
        .collect()
}

/// The questions and their fitting presets are model-labelled; see the beginning of `questions.txt`.
#[test]
fn nine_of_ten_questions_find_a_fitting_scenario_among_the_first_three() {
    let lines = include_str!("questions.txt")
        .lines()
        .filter(|line| !line.starts_with('#'));
    let (questions, fitting): (Vec<&str>, Vec<&str>) = lines
        .map(|line| line.split_once(" | ").expect("a question and its presets"))
        .unzip();
    assert!(questions.len() >= 60);
    for id in fitting.iter().flat_map(|ids| ids.split(' ')) {
        assert!(crashpoint::catalog::scenarios::find(id).is_some(), "{id}");
    }
    let found = search(&questions);
    let missed: Vec<String> = (questions.iter().zip(&fitting).zip(&found))
        .filter(|((_, fitting), found)| !found.iter().take(3).any(|id| fitting.split(' ').any(|fits| fits == id)))
        .map(|((question, _), found)| {
            format!(
                "{question}: {}",
                found.iter().take(5).cloned().collect::<Vec<_>>().join(" ")
            )
        })
        .collect();
    println!(
        "{} of {} are missed:\n{}",
        missed.len(),
        questions.len(),
        missed.join("\n")
    );
    assert!(
        missed.len() * 10 <= questions.len(),
        "{} of {}:\n{}",
        missed.len(),
        questions.len(),
        missed.join("\n")
    );
}

#[test]
fn the_template_of_a_saga_is_found_by_its_words() {
    for found in search(&["saga", "compensation", "Kompensation"]) {
        assert!(found.iter().take(5).any(|id| id == "template-saga"), "{found:?}");
    }
}

#[test]
fn an_id_finds_its_scenario_first() {
    let found = search(&["O3", "c42-ok", "p1"]);
    let first: Vec<&str> = found.iter().map(|ids| ids[0].as_str()).collect();
    assert_eq!(first, ["O3", "C42-ok", "P1"]);
}

#[test]
fn one_unknown_word_does_not_hide_the_others() {
    let found = search(&["sidekiq", "sidekiq xyzzy", "xyzzy", "how do I"]);
    assert!(
        ["C02", "early-ack"]
            .iter()
            .all(|id| found[0][..4].iter().any(|own| own == id))
    );
    assert_eq!(found[0], found[1]);
    assert!(found[2].is_empty() && found[3].is_empty());
}

#[test]
fn stories_of_one_design_stand_together() {
    let groups = groups();
    let outbox = groups
        .iter()
        .find(|group| group.title == "Outbox")
        .expect("the outbox stories");
    let of_design = |id: &str| {
        let at = outbox
            .presets
            .iter()
            .position(|preset| &*preset.id == id)
            .expect("a preset");
        let stories = outbox.presets[at + 1..].iter().take_while(|preset| preset.is_story);
        stories.map(|preset| preset.id.to_string()).collect::<Vec<_>>()
    };
    // The same shop and relay, with a crash at another step.
    assert_eq!(of_design("O3"), ["O3-crash", "O5"]);
    assert_eq!(of_design("O1"), [""; 0]);
}

#[test]
fn a_card_shows_the_number_of_its_design() {
    let groups = groups();
    let number = |id: &str| {
        let entry = entries(&groups).into_iter().find(|preset| &*preset.id == id);
        entry.expect("a preset").number.clone()
    };
    assert_eq!(number("O1"), "4 of 5 crash points hold");
    assert_eq!(
        number("O5"),
        "7 of 8 crash points hold",
        "the crash of a story does not count"
    );
    assert_eq!(number("I16"), "", "no single crash breaks it, and yet it is stuck");
}

#[test]
fn only_a_design_that_holds_as_written_and_at_every_crash_point_is_called_healthy() {
    let (groups, numbers) = (groups(), crashpoint::catalog::scenarios::design_numbers());
    for entry in entries(&groups)
        .into_iter()
        .filter(|entry| numbers.contains_key(&*entry.id))
    {
        let number = numbers[&*entry.id];
        let is_expected = crashpoint::catalog::scenarios::find(&entry.id)
            .is_some_and(|preset| preset.text.contains("\nexpect healthy"));
        let holds = is_expected && number.holding == number.points;
        let lines = include_str!("../../src/catalog/scenarios/doubts.txt").lines();
        let trials = Vec::from_iter(lines.filter(|line| line.split(' ').next() == Some(&entry.id)));
        let has_doubt = !trials.is_empty();
        assert_eq!(
            entry.expected == Some(Verdict::Healthy),
            holds && !has_doubt,
            "{}",
            entry.id
        );
        let fails = trials.iter().any(|line| line.ends_with(" fails"));
        assert_eq!(entry.verdict == "! At risk", holds && fails, "{}", entry.id);
        let holds = holds && !fails;
        assert_eq!(entry.verdict.contains("doubt"), holds && has_doubt, "{}", entry.id);
        assert_eq!(
            entry.verdict.starts_with(Verdict::Healthy.symbol()),
            holds,
            "{}",
            entry.id
        );
        if &*entry.id == "O3" {
            assert_eq!(
                entry.verdict,
                "Healthy as written, but a crash does harm at 1 of 8 points"
            );
        }
    }
}

#[test]
fn patterns_german_terms_ids_of_items_and_symptoms_find_their_story_first() {
    let cases = [
        ("Warteschlange", "P1"),
        ("Warteschl", "P1"),
        ("Punkt-zu-Punkt", "P1"),
        ("Point to Point", "P1"),
        ("Zustellfrist", "P5"),
        ("n-9921", "I1"),
        ("pay-4711-01", "P2"),
        ("evt-1003", "O3-crash"),
        ("customer got the same email two times", "C42"),
        ("payment api timed out, is it safe to retry", "P15"),
        ("kafka rebalance reprocesses records", "rebalance"),
    ];
    let found = search(&cases.map(|(question, _)| question));
    let first: Vec<&str> = found.iter().map(|ids| ids.first().map_or("", String::as_str)).collect();
    assert_eq!(first, cases.map(|(_, id)| id));
}

#[test]
fn a_question_about_something_else_has_no_good_match() {
    let groups = groups();
    let index = SearchIndex::of(entries(&groups));
    for question in [
        "kafka tls certificate error",
        "postgres vacuum is slow",
        "react state lost on reload",
    ] {
        let ranking = index.rank(question);
        assert!(!ranking.entries.is_empty() && !ranking.fits_well, "{question}");
    }
    for question in ["O5", "Zustellfrist", "customer got the same email two times"] {
        assert!(index.rank(question).fits_well, "{question}");
    }
}

#[test]
fn exercises_come_after_the_presets() {
    let titles: Vec<String> = groups().iter().map(|group| group.title.clone()).collect();
    assert_eq!(titles[..3], ["Outbox", "Inbox", "Point-to-point channel"]);
    assert_eq!(
        titles.last().map(String::as_str),
        Some(crashpoint::base::texts::exercises(Language::En))
    );
}

#[test]
fn the_picker_filters_by_pattern_system_and_verdict() {
    use crashpoint::app::picker::filter::PickerFilter;
    let mut model = preset("O1");
    update(&mut model, Command::Show(Some(Overlay::Picker)));
    let groups = view(&model).picker;
    let ids = |pattern: &str, system: &str, verdict| {
        let filter = PickerFilter {
            verdict,
            pattern: pattern.into(),
            system: system.into(),
        };
        let entries = groups.iter().flat_map(|group| &group.presets);
        entries
            .filter(|entry| filter.passes(entry))
            .map(|entry| &*entry.id)
            .collect::<Vec<_>>()
    };
    let inboxes = ids("inbox", "", None);
    assert!(inboxes.contains(&"I2") && !inboxes.contains(&"O3"), "{inboxes:?}");
    let [all, healthy] = [None, Some(Verdict::Healthy)].map(|verdict| ids("", "Oban", verdict).len());
    assert_eq!((all, healthy), (2, 1));
    assert_eq!(ids("outbox", "Oban", None), [""; 0]);
}

#[test]
fn an_exact_title_comes_before_one_with_the_same_words() {
    let best = &search(&["publish, then save"])[0][0];
    assert_eq!(view(&preset(best)).header.title, "Publish, then save");
}

#[test]
fn the_german_name_of_a_problem_finds_its_story_among_the_first_three() {
    let wanted = [
        ("Zahlungsregister", "P3"),
        ("Regulierungsfall", "I1"),
        ("Getrennte Transaktionen", "I5"),
        ("Zu frühes Aufräumen", "I8"),
        ("Doppelte Überweisung", "P2"),
        ("Abgelaufene Zustellfrist", "P5"),
        ("Eindeutigkeitsbedingung", "I6-index"),
        ("Bestätigung geht verloren", "I4"),
        ("einfach wiederholen", "O13"),
        ("Relay in Paketen", "O7"),
        // A compound that no text has, and the short name of a story.
        ("Zahlungsstorno", "P8"),
        ("Der Reihe nach", "P9"),
    ];
    let found = search(&wanted.map(|(question, _)| question));
    let first_three = found.iter().map(|ids| &ids[..ids.len().min(3)]);
    let missed: Vec<_> = (wanted.iter().zip(first_three))
        .filter(|((_, id), found)| !found.iter().any(|own| own == id))
        .collect();
    assert!(missed.is_empty(), "{missed:?}");
}

#[test]
fn an_opened_hit_leads_to_its_cure_and_the_search_stays() {
    let mut model = open_at("");
    update(&mut model, Command::KeepSearch("mark first".into()));
    update(&mut model, Command::Open(Opening::Preset("O5".into())));
    let shown = view(&model);
    assert_eq!(&*shown.picker_search, "mark first");
    let cure = shown.header.cure.expect("a cure");
    assert!(verdict(&preset(cure)).is_healthy());
    assert_eq!(view(&preset("O10")).header.cure, None);
}
