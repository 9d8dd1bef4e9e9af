//! Links open the same scenario with the same verdict.

use crate::{RELEASES, rows, start_at};
use crashpoint::catalog::scenarios;
use crashpoint::export::link;
use crashpoint::{app, language};

#[test]
fn each_link_opens_its_scenario_with_the_same_verdict() {
    let links = RELEASES.map(|release| rows::<6>(&format!("{release}/links.txt")));
    assert_eq!(links.each_ref().map(Vec::len), [12, 8, 3, 9, 11, 5, 4, 4, 8]);
    for [kind, _, verdict, id, lines, address] in links.concat() {
        let (model, _) = app::open(&start_at(&address));
        let (session, is_prediction) = (&model.session, kind.starts_with("prediction"));
        assert_eq!(*session.loaded.scenario.id, id, "{kind}");
        assert_eq!(session.cover.hides_run(), is_prediction, "{kind}");
        let found = match is_prediction {
            true => crashpoint::load(&session.text).expect("a valid text").run().verdict(),
            false => app::view(&model).verdict.verdict,
        };
        assert_eq!(found.name(), verdict, "{kind}");
        for line in lines.split("; ").filter(|line| *line != "-") {
            assert!(session.text.lines().any(|own| own.trim() == line), "{kind}: {line}");
        }
        assert_eq!(
            session.is_comparing,
            kind == "comparison" || kind.starts_with("review"),
            "{kind}"
        );
        let decoded = link::read(&address.replace("#predict/", "#"));
        let decoded = decoded.unwrap_or_else(|error| panic!("{kind}: {error:?}"));
        assert_eq!(decoded.changed, [""; 0], "{kind}");
    }
}

#[test]
fn each_link_of_the_page_opens_its_step_or_diagram() {
    // The facts in the file's texts, whose wording may change: index of the step and number of steps; whether it is a draft.
    let expected = [
        ("lesson step", Some((2, 12)), false),
        ("own lesson", Some((1, 6)), false),
        ("prediction", Some((0, 0)), false),
        ("diagram, draft", None, true),
        ("diagram, confirmed", None, false),
    ];
    let links = rows::<4>("fc2d028/page/links.txt");
    assert_eq!(links.len(), expected.len());
    for ([kind, verdict, _, address], (expected_kind, step, is_draft)) in links.into_iter().zip(expected) {
        assert_eq!(kind, expected_kind);
        let (model, _) = app::open(&start_at(&address));
        let shown = app::view(&model);
        let found = match model.session.cover.hides_run() {
            true => "covered",
            false => shown.verdict.verdict.name(),
        };
        assert_eq!((found, shown.is_draft), (verdict.as_str(), is_draft), "{kind}");
        let lesson = shown.lesson.as_ref();
        let place = lesson.and_then(|lesson| Some((lesson.current?, lesson.marks.len())));
        assert_eq!(place, step, "{kind}");
        assert_eq!(shown.diagram.is_some(), step.is_none(), "{kind}");
    }
}

/// Returns the link of a preset that has this text. It holds the hash of the text.
fn link_as_preset(preset: &scenarios::Preset, shared: &link::SharedScenario) -> String {
    let text = shared.text.clone().leak();
    link::encode_among(shared, &[scenarios::Preset { text, ..*preset }]).expect("a short link")
}

#[test]
fn the_link_of_each_preset_opens_its_released_program() {
    let links = RELEASES.map(|release| rows::<2>(&format!("{release}/preset-links.txt")));
    assert_eq!(
        links.each_ref().map(Vec::len),
        [203, 261, 261, 271, 271, 271, 271, 271, 271]
    );
    for [id, address] in links.concat() {
        let preset = scenarios::find(&id).unwrap_or_else(|| panic!("{id} is gone"));
        let decoded = link::decode(&address).unwrap_or_else(|error| panic!("{id}: {error:?}"));
        // The current text comes without this notice only if its program is the released one.
        assert_eq!(decoded.changed, [""; 0], "{id}");
        if decoded.content.text != preset.text {
            assert!(address.ends_with(&link_as_preset(preset, &decoded.content)), "{id}");
        }
    }
}

#[test]
fn a_link_to_an_earlier_program_keeps_its_verdict_and_offers_the_current_one() {
    // Lost at 77e6abb. With `like kafka` the client retries for longer than this outage.
    let address = "#1/C10~ea62/down,kafka,at,5s,for,30s/crash,after,App.insert-outbox.1,restart,5s/2rstsk5";
    let (mut model, _) = app::open(&start_at(address));
    let shown = app::view(&model);
    assert_eq!(shown.verdict.verdict.name(), "lost");
    assert!(model.session.text.contains("\nbroker kafka\n"));

    let (reloaded, _) = app::open(&start_at(&format!("#{}", model.session.link)));
    assert_eq!(reloaded.session.text, model.session.text);

    let offer = &shown.notices[0].actions[0];
    assert_eq!(offer.label, "Open the current C10");
    app::update(&mut model, offer.message.clone());
    assert_eq!(&*model.session.text, scenarios::find("C10").expect("a preset").text);
    assert!(model.session.notices.is_empty());
}

#[test]
fn each_link_to_an_earlier_text_offers_the_current_preset() {
    let mut links = rows::<6>("60d20b0/links.txt");
    links.retain(|[kind, ..]| kind.starts_with("earlier text"));
    assert_eq!(links.len(), 2);
    for [_, _, _, id, _, address] in links {
        let current = scenarios::find(&id).expect("a preset").text;
        let (mut model, _) = app::open(&start_at(&address));
        assert_ne!(&*model.session.text, current, "{id}");

        let offer = app::view(&model).notices[0].actions[0].message.clone();
        app::update(&mut model, offer);
        assert_eq!(&*model.session.text, current, "{id}");
    }
}

#[test]
fn a_comparison_of_earlier_programs_keeps_their_texts_and_the_places_of_its_faults() {
    let released = [("C10", "0d6p"), ("C01", "nq6v")].map(|(id, hash)| {
        let decoded = link::decode(&format!("1/{id}.{hash}")).expect("a released link");
        scenarios::Preset {
            text: decoded.content.text.leak(),
            ..*scenarios::find(id).expect("a preset")
        }
    });
    let compared = link::SharedComparison {
        texts: vec![
            format!("{}crash after App.insert-outbox.1\n", released[0].text),
            released[1].text.to_owned(),
        ],
        open: 0,
        head: link::PlayHead::End,
    };
    let fragment = link::encode_comparison_among(&compared, &released).expect("a short link");
    assert!(fragment.starts_with("2/2/C10~0d6p/C01.nq6v/"), "{fragment}");

    let decoded = link::read(&fragment).expect("a released link");
    assert_eq!(decoded.content, link::Link::Comparison(compared));
    let (model, _) = app::open(&start_at(&format!("#{fragment}")));
    assert!(app::view(&model).notices[0].text.contains("C10, C01"));
}

#[test]
fn each_preset_keeps_its_verdict_and_the_names_of_its_steps() {
    let presets = rows::<3>("fc2d028/presets.txt");
    assert_eq!(presets.len(), 261);
    for [id, verdict, steps] in presets {
        let text = scenarios::find(&id).unwrap_or_else(|| panic!("{id} is gone")).text;
        assert_eq!(
            crashpoint::load(text).expect("a preset").run().verdict().name(),
            verdict,
            "{id}"
        );
        let program = language::parse(text).expect("a preset").program;
        for step in steps.split_whitespace() {
            let (service, name) = step.split_once('.').expect("SERVICE.STEP");
            let mut services = program.services.iter().filter(|own| *own.name == *service);
            assert!(
                services.any(|own| own.steps.iter().any(|own| **own == *name)),
                "{id}: {step}"
            );
        }
    }
}

#[test]
fn the_title_of_a_changed_preset_names_the_change() {
    let links = rows::<6>("837fcbb/links.txt");
    for (row, word) in [(2, "outbox"), (3, "from: publish without confirms")] {
        let (model, _) = app::open(&start_at(&links[row][5]));
        let title = app::view(&model).header.title.to_lowercase();
        assert!(title.contains(word), "{title}");
    }
}

#[test]
fn the_title_of_an_earlier_text_names_no_change_of_its_program() {
    let link = "#1/C10~ea62/down,kafka,at,5s,for,30s/crash,after,App.insert-outbox.1,restart,5s/2rstsk5";
    let title = app::view(&app::open(&start_at(link)).0).header.title.clone();
    assert_eq!(title, "From: Publish without confirms: broker down");
}

#[test]
fn a_link_selects_its_fault_follows_its_item_and_marks_the_design_before() {
    let links = rows::<6>("357e4ea/links.txt");
    let [review, selected, followed] = [2, 4, 5].map(|row| app::open(&start_at(&links[row][5])).0.session);
    let before = &review.revision.as_ref().expect("an earlier design").before;
    assert!(!before.contains("Relay") && review.text.contains("Relay"));
    let fault = &selected.loaded.faults[selected.selected.expect("a selected fault")].fault;
    assert_eq!(fault.to_string(), "lose reply Shop.call-provider.1");
    assert_eq!(
        followed.shared_view().item,
        link::decode(&links[5][5]).expect("a link").content.view.item
    );
    assert!(followed.shared_view().item.is_some());
}
