//! Links open the same scenario with the same verdict, and without a notice.

use crate::{RELEASES, rows, start_at};
use crashpoint::{app, language, link, scenarios};

#[test]
fn each_link_opens_its_scenario_with_the_same_verdict() {
    let links = RELEASES.map(|release| rows::<6>(&format!("{release}/links.txt")));
    assert_eq!(links.each_ref().map(Vec::len), [12, 8, 3, 9]);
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
        assert_eq!(session.lockstep.is_some(), kind == "comparison", "{kind}");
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

/// Presets that have gained `like` since their release, so their links have the notice. The change log lists them, too.
const WITH_A_PRODUCT: &str = "C01 C01-ok C10 C10-ok C11 C15 C15-ok C27 C27-ok C39 C39-ok C42 C42-ok C47 C49 C49-ok C50 C50-ok C53 \
    C58 C58-ok C58-swap C59-ok C60 C60-ok camel camel-auto-ack camel-database camel-keep camel-lazy camel-transacted connector \
    connector-ok debezium debezium-inbox eventuate-tram eventuate-tram-noop eventuate-tram-wal video video-heartbeat video-ok";

#[test]
fn the_link_of_each_preset_opens_it_without_the_notice_of_a_change() {
    let links = RELEASES.map(|release| rows::<2>(&format!("{release}/preset-links.txt")));
    assert_eq!(links.each_ref().map(Vec::len), [203, 261, 261, 271]);
    for [id, address] in links.concat() {
        let preset = scenarios::find(&id).unwrap_or_else(|| panic!("{id} is gone"));
        let decoded = link::decode(&address).unwrap_or_else(|error| panic!("{id}: {error:?}"));
        assert_eq!(decoded.content.text, preset.text, "{id}");
        let has_changed = WITH_A_PRODUCT.split_whitespace().any(|changed| changed == id);
        assert_eq!(decoded.changed.len(), usize::from(has_changed), "{id}");
    }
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
    for (row, word) in [(2, "outbox"), (3, "crash")] {
        let (model, _) = app::open(&start_at(&links[row][5]));
        let title = app::view(&model).header.title.to_lowercase();
        assert!(title.contains(word), "{title}");
    }
}
