//! Links open the same scenario with the same verdict, and without a notice.

use crate::{rows, start_at};
use crashpoint::{app, link, scenarios};

#[test]
fn each_link_opens_its_scenario_with_the_same_verdict() {
    let links = rows::<6>("links.txt");
    assert_eq!(links.len(), 12);
    for [kind, _, verdict, id, lines, address] in links {
        let (model, _) = app::open(&start_at(&address));
        let session = &model.session;
        assert_eq!(*session.loaded.scenario.id, id, "{kind}");
        assert_eq!(app::view(&model).verdict.verdict.name(), verdict, "{kind}");
        for line in lines.split("; ").filter(|line| *line != "-") {
            assert!(session.text.lines().any(|own| own.trim() == line), "{kind}: {line}");
        }
        assert_eq!(session.lockstep.is_some(), kind == "comparison", "{kind}");
        let decoded = link::read(&address).unwrap_or_else(|error| panic!("{kind}: {error:?}"));
        assert_eq!(decoded.changed, [""; 0], "{kind}");
    }
}

#[test]
fn the_link_of_each_preset_opens_it_without_the_notice_of_a_change() {
    let links = rows::<2>("preset-links.txt");
    assert_eq!(links.len(), 203);
    for [id, address] in links {
        let preset = scenarios::find(&id).unwrap_or_else(|| panic!("{id} is gone"));
        let decoded = link::decode(&address).unwrap_or_else(|error| panic!("{id}: {error:?}"));
        assert_eq!(decoded.content.text, preset.text, "{id}");
        assert_eq!(decoded.changed, [""; 0], "{id}");
    }
}
