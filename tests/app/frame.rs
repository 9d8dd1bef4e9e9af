//! The frame around picture and timeline: stories, title, result card, the panel that opens by itself, the greeting.

use super::*;
use crashpoint::app::core::command::Preference;
use crashpoint::app::core::session::Tab;
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::app::picker::view::PresetChange;
use crashpoint::app::result::view::{CardAction, CardHold};
use crashpoint::app::result::{AdviceAction, ResultMessage};
use crashpoint::app::{editor, result, saved};
use crashpoint::catalog::scenarios;

fn edit(model: &mut Model, from: &str, to: &str) {
    let text = model.session.text.replace(from, to);
    assert_ne!(*text, *model.session.text, "no {from} in the text");
    update(model, Command::Edit(text.into()));
}

#[test]
fn next_leads_through_all_basic_stories_and_marks_their_pattern() {
    let mut model = open_at("");
    let mut seen = Vec::new();
    loop {
        let stories = view(&model).header.stories.clone();
        let story = stories.list.iter().find(|story| story.is_current).expect("a story");
        let pattern = stories.patterns.iter().position(|pattern| pattern.is_current);
        assert!(PATTERNS[pattern.expect("a pattern")].stories.contains(&story.id));
        assert_eq!(story.name, view(&model).header.title);
        let is_first = stories.patterns.iter().any(|pattern| pattern.id == story.id);
        assert_eq!(
            stories.introduction.matches(". ").count(),
            usize::from(is_first),
            "scene and pattern"
        );
        seen.push(story.id);
        let Some(next) = stories.next else { break };
        update(&mut model, Command::Open(Opening::Preset(next.id.into())));
    }
    let all: Vec<&str> = PATTERNS.iter().flat_map(|pattern| pattern.stories).copied().collect();
    assert_eq!(seen, all);
}

#[test]
fn a_description_that_names_a_design_that_holds_leads_to_it() {
    for language in Language::ALL {
        let mut model = preset("C14-ok");
        update(&mut model, Command::SetLanguage(language));
        assert_eq!(view(&model).header.cure, Some("O10"));
    }
    assert_eq!(view(&preset("C01-ok")).header.cure, None);
    let quoting = |title: &str| {
        let own = format!("scenario mine\n  about en \"See “{title}”.\"\n");
        view(&text(&own)).header.cure
    };
    assert_eq!(quoting("Idempotency key at the bank"), Some("P4-key"));
    assert_eq!(quoting("Saga: a crash loses the compensation"), None);
    let moved = crashpoint::catalog::scenarios::find("O1").expect("a preset").text;
    assert_eq!(
        view(&text(&moved.replace("Shop.commit.1", "Shop.begin.1"))).header.cure,
        None
    );
}

#[test]
fn the_weak_place_is_sought_again_when_one_of_two_missed_faults_is_removed() {
    let one = crashpoint::catalog::scenarios::find("O10")
        .expect("a preset")
        .text
        .replace("publish-events.1", "publish-events.7");
    let mut model = text(&format!("{one}crash after Shop.commit.7 never\n"));
    finish(&mut model);
    update(&mut model, TimelineMessage::RemoveMarker(1));
    finish(&mut model);
    let notes = view(&model).findings.notes.clone();
    assert!(
        notes
            .iter()
            .any(|note| note.text == "All 14 crash points of this design hold."),
        "{notes:?}"
    );
}

#[test]
fn another_preset_marks_the_pattern_of_its_folder_and_has_no_stories() {
    let marked = |id| {
        let stories = view(&preset(id)).header.stories.clone();
        assert_eq!((stories.list, stories.next), (vec![], None));
        stories.patterns.iter().position(|pattern| pattern.is_current)
    };
    assert_eq!((marked("I7"), marked("C01")), (Some(1), None));
}

#[test]
fn a_healthy_run_of_a_failing_design_is_grey_from_the_start_and_shows_a_failure() {
    let mut model = preset("P3");
    let card = view(&model).verdict;
    assert_eq!((card.verdict, card.is_grey), (Verdict::Healthy, true));
    finish(&mut model);
    let card = view(&model).verdict;
    assert_eq!(
        (&*card.design.warning, card.is_grey),
        ("But a crash does harm at 1 of 7 points.", true)
    );
    assert!(matches!(&card.action, CardAction::Accept(offer) if offer.offer == AdviceAction::ShowFailure));
    update(&mut model, ResultMessage::Accept(AdviceAction::ShowFailure));
    assert_eq!(verdict(&model), Verdict::Broken(FindingKind::Duplicate));
    assert_eq!((faults(&model).len(), view(&model).tab), (1, Tab::CLOSED));
    update(&mut model, Command::Undo);
    assert_eq!(verdict(&model), Verdict::Healthy);
}

#[test]
fn the_failure_is_shown_without_a_fault_with_two_crashes_and_with_a_pause() {
    for faults in [
        "",
        "crash after Shop.begin.1 restart 5s\ncrash after Shop.insert-orders.1 restart 5s",
        "pause after Shop.begin.1 for 2s",
    ] {
        let mut model = preset("O1");
        edit(&mut model, "crash after Shop.commit.1 restart 5s", faults);
        assert_ne!(verdict(&model), LOST, "{faults}");
        update(&mut model, ResultMessage::Accept(AdviceAction::ShowFailure));
        assert_eq!(super::faults(&model), ["crash after Shop.commit.1 restart 5s"]);
    }
}

#[test]
fn a_design_that_holds_everywhere_is_green_and_has_its_chain() {
    let mut model = preset("O10");
    finish(&mut model);
    let card = view(&model).verdict;
    let chain: Vec<&str> = card.chain.iter().map(|link| &*link.text).collect();
    assert_eq!(chain, ["1 order", "2 events", "1 parcel"]);
    assert_eq!((&*card.design.count, card.is_grey), ("all 14 crash points hold", false));
    assert_eq!(card.action, CardAction::FindWeakSpot);
}

#[test]
fn the_card_counts_the_crash_points_as_the_list_of_designs_does() {
    let numbers = scenarios::design_numbers();
    for id in ["O1", "O2", "O5", "I1", "I5", "P2", "P6"] {
        let mut model = preset(id);
        finish(&mut model);
        let count = view(&model).verdict.design.count.clone();
        let expected = card_count(numbers[id].holding, numbers[id].points);
        assert!(count.starts_with(&expected), "{id}: {count}");
    }
}

#[test]
fn a_run_that_breaks_without_a_fault_has_no_count() {
    let mut model = preset("P5");
    finish(&mut model);
    let design = view(&model).verdict.design.clone();
    assert_eq!(design.count, "fails even without a crash");
}

#[test]
fn the_card_does_not_tell_the_ending_while_the_run_is_played() {
    let mut model = preset("O1");
    let before = view(&model).verdict;
    update(&mut model, PlaybackMessage::PlayPause);
    let card = view(&model).verdict;
    assert_eq!((card.is_grey, card.hold), (true, Some(CardHold::Play)));
    assert!(!format!("{card:?}{}", view(&model).title()).contains("Lost") && card.chain.is_empty());
    assert!(card.reason.is_empty() && card.design.count.is_empty());
    update(&mut model, PlaybackMessage::PlayPause);
    assert_eq!(view(&model).verdict, before);
}

#[test]
fn title_description_and_check_follow_another_fault_or_go() {
    let mut model = preset("O5");
    let released = view(&model).header;
    assert!(released.title.ends_with(": crash after publishing") && !released.checked.is_empty());
    edit(
        &mut model,
        "crash after Relay.publish-events.1",
        "crash after Shop.commit.1",
    );
    let header = view(&model).header;
    assert_eq!(
        (&*header.title, header.change),
        ("Outbox with a polling relay", PresetChange::Faults)
    );
    assert_eq!((&*header.about, &*header.checked), ("", ""));
    update(&mut model, Command::Undo);
    let header = view(&model).header;
    assert_eq!((&header.title, &header.about), (&released.title, &released.about));
    assert_eq!(header.checked, released.checked);
}

#[test]
fn an_edited_preset_loses_the_released_texts_but_keeps_the_readers() {
    let mut model = preset("O1");
    edit(&mut model, "place(1001, 120)", "place(1001, 99)");
    let header = view(&model).header;
    assert_eq!(header.title, "Changed: the steps of Shop");
    assert_eq!((&*header.about, &*header.checked), ("", ""));
    edit(
        &mut model,
        "title en \"Save, then publish\"",
        "title en \"Mine: first try\"",
    );
    edit(&mut model, "about en \"A dual write", "about en \"My dual write");
    let header = view(&model).header;
    assert_eq!(header.title, "Mine: first try");
    assert!(header.about.starts_with("My dual write"), "{}", header.about);
}

#[test]
fn the_program_opens_by_itself_for_own_texts_and_exercises_only() {
    let mut model = preset("O5");
    assert_eq!(view(&model).tab, Tab::CLOSED);
    edit(
        &mut model,
        "crash after Relay.publish-events.1",
        "crash after Shop.commit.1",
    );
    assert_eq!(view(&open_at(&model.session.link)).tab, Tab::CLOSED, "a moved marker");
    let pasted = saved::SavedMessage::OpenFiles(vec!["scenario mine\n".to_owned()]);
    let exercise = Command::Open(Opening::Preset("faulty-line".into()));
    for opening in [
        PageMessage::from(saved::SavedMessage::New(5)),
        pasted.into(),
        exercise.into(),
    ] {
        update(&mut model, opening);
        assert_eq!(view(&model).tab, editor::TAB);
        let received = view(&open_at(&model.session.link));
        assert!(
            received.lesson.is_some() || received.tab == Tab::CLOSED && received.is_program_unread,
            "its link"
        );
        update(&mut model, Command::Open(Opening::Preset("I2".into())));
        assert_eq!(view(&model).tab, Tab::CLOSED, "the next preset has the whole stage");
    }
}

#[test]
fn a_panel_that_the_reader_opened_stays_from_preset_to_preset() {
    for tab in [editor::TAB, result::TAB] {
        let mut model = preset("O5");
        update(&mut model, Command::SelectTab(tab));
        update(&mut model, Command::Open(Opening::Preset("I2".into())));
        assert_eq!(view(&model).tab, tab);
    }
}

#[test]
fn the_welcome_is_for_the_bare_address_and_goes_with_the_next_scenario() {
    assert!(!view(&open_at("O1")).is_welcoming);
    let mut model = open_at("");
    assert!(view(&model).is_welcoming);
    let effects = update(&mut model, Command::Open(Opening::Preset("I2".into())));
    assert!(effects.contains(&Effect::Store(Preference::Welcomed)) && !view(&model).is_welcoming);
}

#[test]
fn the_data_of_a_process_has_no_receipts_and_no_unset_fields() {
    for id in ["P8", "I2", "O10"] {
        let mut model = preset(id);
        let mut said = Vec::new();
        for happened in 0..model.session.loaded.run.trace.events.len() as u32 {
            update(&mut model, Command::MovePlayHead(PlayHead::After(happened)));
            let state = view(&model).data;
            let memory = state.instances.iter().flat_map(|process| &process.memory);
            said.extend(memory.map(|(_, value)| value.clone()));
        }
        assert!(said.iter().any(|value| value.contains(" = ")), "{id}: {said:?}");
        said.retain(|value| value.contains("null") || value.contains("receipt"));
        assert_eq!(said, [""; 0], "{id}");
    }
}

#[test]
fn the_link_of_a_changed_first_story_keeps_its_scene() {
    let mut sender = preset("O1");
    assert!(view(&sender).header.scene().contains("no outbox yet"));
    let text = sender.session.text.replace("120", "99");
    update(&mut sender, Command::Edit(text.into()));

    let received = view(&open_at(&sender.session.link));
    assert_eq!(
        received.header.scene().trim(),
        "A shop saves orders and sends an event for each."
    );
}
