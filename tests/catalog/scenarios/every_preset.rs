//! Rules for every file under `src/catalog/scenarios/`.

use super::finished::{run, scenario};
use crashpoint::catalog::scenarios;
use crashpoint::model::program::{FindingKind, Scenario};

/// Each preset with its parsed text.
fn each(mut check: impl FnMut(&str, Scenario)) {
    assert!(!scenarios::all().is_empty(), "there are presets");
    for preset in scenarios::all() {
        check(preset.id, scenario(preset.id));
    }
}

#[test]
fn no_preset_is_missing() {
    let folder = |id: &str| scenarios::find(id).map(|preset| preset.folder);
    let stories = [
        (
            "outbox",
            "O1 O2 O3 O3-crash O4 O5 O6 O7 O8 O9 O9-keep O10 O11 O11-wait O11-skip O12 O12-crash O13 O14 O14-back O15 O16 O17 O17-xmin",
        ),
        (
            "inbox",
            "I1 I1-idempotent I1-business I1-files I1-handed-on I1-broker I1-broker-edge I2 I3 I4 I5 I5-other I6 I6-index I7 I7-ok I8 I8-long \
             I8-keep I9 I9-id I9-key I10 I10-key I10-outbox I11 I12 I13 I13-lease I13-fence I14 I14-limit I14-redrive I15 I16 I16-expiry I17 I17-back I18 I18-keep",
        ),
        (
            "channel",
            "P1 P2 P3 P4 P4-key P5 P6 P6-dies P6-never P7 P7-ok P8 P9 P9-partitions P10 P10-two P10-four P11 P12 P12-topic P13 P13-repeat \
             P13-queue P14 P14-accepted P15 P15-key P16 P16-noted P17 P17-receiver P18 P18-down P18-jetstream",
        ),
        (
            "software",
            "debezium spring-modulith masstransit nservicebus wolverine eventuate-tram camel",
        ),
        (
            "stories",
            "webhook webhook-ok signup signup-after signup-ok deploy deploy-ok video video-heartbeat video-ok offset offset-ok poison \
             poison-ok refund refund-ok two-relays two-relays-ok connector connector-ok replay replay-ok",
        ),
    ];
    for (name, ids) in stories {
        for id in ids.split_whitespace() {
            assert_eq!(folder(id), Some(name), "{id}");
        }
    }
    let reported = [
        1, 2, 3, 4, 6, 8, 9, 10, 11, 13, 14, 15, 16, 20, 21, 22, 25, 27, 28, 29, 31, 32, 33, 35, 37, 39, 40, 41, 42,
        44, 45, 47, 49, 50, 51, 53, 55, 56, 58, 59, 60, 61, 62,
    ];
    for number in reported {
        for id in [format!("C{number:02}"), format!("C{number:02}-ok")] {
            assert_eq!(folder(&id), Some("reported"), "{id}");
        }
    }
}

#[test]
fn a_file_is_named_after_its_scenario() {
    each(|id, scenario| assert_eq!(&*scenario.id, id));
}

#[test]
fn title_and_description_are_in_both_languages() {
    each(|id, scenario| {
        for (what, texts) in [("title", &scenario.title), ("about", &scenario.about)] {
            let languages: Vec<&str> = texts.iter().map(|(language, _)| &**language).collect();
            assert!(languages.starts_with(&["en", "de"]), "{what} of {id}");
            assert!(texts.iter().all(|(_, text)| !text.is_empty()), "{what} of {id}");
        }
    });
}

#[test]
fn sentences_are_in_both_languages() {
    each(|id, scenario| {
        for promise in &scenario.promises {
            let in_language = |code: &str| {
                let sentences = promise.sentences.iter().filter(|sentence| &*sentence.language == code);
                sentences
                    .map(|sentence| sentence.kind)
                    .collect::<Vec<Option<FindingKind>>>()
            };
            assert_eq!(in_language("en"), in_language("de"), "{id}, line {}", promise.line);
        }
    });
}

/// Returns the index of the first release with this preset; one behind the last for a new preset.
fn first_release(id: &str) -> usize {
    let releases = [
        include_str!("../../released/7147834/preset-links.txt"),
        include_str!("../../released/fc2d028/preset-links.txt"),
    ];
    let has_it = |links: &&str| links.lines().any(|line| line.split('\t').next() == Some(id));
    releases.iter().position(has_it).unwrap_or(releases.len())
}

#[test]
fn variants_exist_and_name_each_other() {
    each(|id, from| {
        for variant in &from.variants {
            assert_ne!(&**variant, id, "{id} is no variant of itself");
            let back = scenario(variant).variants;
            // A further name in a released preset would mark its links as changed.
            assert!(
                back.iter().any(|name| &**name == id) || first_release(variant) < first_release(id),
                "{id} names {variant}, which does not name it"
            );
        }
    });
}

#[test]
fn the_designs_of_the_first_scenario_differ_in_one_step() {
    let designs = ["O1", "O3", "O5", "O6", "O10"];
    for id in designs {
        let variants = scenario(id).variants;
        for other in designs.iter().filter(|other| **other != id) {
            assert!(variants.iter().any(|name| &**name == *other), "{id} lacks {other}");
        }
    }
}

#[test]
fn presets_about_software_name_it_and_link_to_its_documentation() {
    const PATTERNS: [&str; 4] = ["write side", "outbox relay", "inbox", "queue"];
    each(|id, scenario| {
        let folder = scenarios::find(id).map(|preset| preset.folder);
        let retold = matches!(folder, Some("reported" | "software"));
        assert_eq!(!scenario.reports.is_empty(), retold, "reports of {id}");
        assert_eq!(scenario.system.is_some(), retold, "system of {id}");
        // The other folders are named after their pattern.
        let names_pattern = retold || folder == Some("stories");
        assert_eq!(scenario.pattern.is_some(), names_pattern, "pattern of {id}");
        let known = scenario.pattern.iter().all(|pattern| PATTERNS.contains(&&**pattern));
        assert!(known, "pattern of {id}");
    });
}

#[test]
fn every_run_ends_exactly_as_its_text_expects() {
    each(|id, _| run(id).check_expected());
}

#[test]
fn every_stated_fault_strikes() {
    each(|id, _| {
        let finished = run(id);
        for (line, struck) in finished.scenario.faults.iter().zip(&finished.trace.struck) {
            assert!(struck.is_some(), "{id}, line {}: not reached", line.line);
        }
    });
}

/// `-- end shop.orders: 1003 120`, `-- end bank(id): 7`, `-- end queue events: evt-1 | evt-2`: rows of a table or outside party (of
/// some columns), ids of the messages in a queue.
#[test]
fn every_run_ends_with_the_rows_of_its_end_lines() {
    let folder = std::path::Path::new(crate::ROOT).join("src/catalog/scenarios");
    let mut proven = 0;
    for preset in scenarios::all() {
        let path = folder.join(preset.folder).join(format!("{}.crash", preset.id));
        let text = std::fs::read_to_string(&path).expect("a scenario file");
        let finished = run(preset.id);
        for line in text.lines().filter_map(|line| line.strip_prefix("-- end ")) {
            let (relation, expected) = line.split_once(": ").expect("a relation and its rows");
            let left = match relation.strip_prefix("queue ") {
                Some(queue) => finished.ids(queue),
                None => finished.rows(relation),
            };
            let left = if left.is_empty() {
                String::from("nothing")
            } else {
                left.join(" | ")
            };
            assert_eq!(left, expected, "{}: {relation}", preset.id);
            proven += 1;
        }
    }
    assert!(proven > 500, "{proven} end lines");
}
