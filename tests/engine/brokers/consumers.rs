//! Batches, handlers side by side and partial success together: public reports, all faults, explanations, editor and switches.

use crate::support::whole_sweep;
use crate::support::{self, kinds, read};
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::change::bound;
use crashpoint::change::edits;
use crashpoint::engine::simulation::{
    EVENTS_MAX, ExplorationControl, ExplorationPlan, Explorer, FaultFilter, Trace, World,
};
use crashpoint::judge::journey::Journeys;
use crashpoint::judge::story::Story;
use crashpoint::judge::verdict;
use crashpoint::judge::why::Explainer;
use crashpoint::language::{self, Class, completions};
use crashpoint::model::program::{Relation, Scenario};
use std::collections::BTreeSet;
use std::rc::Rc;

pub const ONCE: &str =
    "promise one bank for each b.q matching effect.id = cause.id\n  waiting in b.q where id = cause.id";

/// Three messages wait in `q`; the lines of `receiver` are the service `W`, which starts after them.
pub fn waiting(broker: &str, receiver: &str, rest: &str) -> String {
    format!(
        "scenario t
database d
  table seen (id int primary key)
broker b {broker}
outside bank (id int)
service Shop
  at 0s
    publish q (id = 1, key = 'a')
    publish q (id = 2, key = 'b')
    publish q (id = 3, key = 'a')
service W on d from 1s
  {receiver}
{rest}
"
    )
}

/// The first column of the calls that the first outside party has got.
pub fn calls(trace: &Trace) -> String {
    let facts = trace.last.facts(Relation::Outside(0)).iter();
    facts
        .map(|fact| fact.row.values()[0].to_string())
        .collect::<Vec<_>>()
        .join(" ")
}

pub fn calls_of(text: &str) -> String {
    calls(&support::run_text(text))
}

/// The explanation of the worst finding.
pub fn why(text: &str) -> String {
    let (scenario, trace) = (read(text), support::run_text(text));
    let findings = verdict::judge(&scenario, &trace.last);
    Explainer::new(&scenario, &trace)
        .why(&findings[0])
        .conclusion(&scenario.program, Language::En)
}

fn preset(id: &str) -> &'static str {
    scenarios::find(id).expect(id).text
}

#[test]
fn reports_without_their_detours_have_the_same_results() {
    let reports = [
        (
            "B1",
            "out of order",
            include_str!("../../fixtures/brokers/R03.crash"),
            include_str!("../../fixtures/brokers/R03-ok.crash"),
        ),
        (
            "B2",
            "lost",
            include_str!("../../fixtures/brokers/R02.crash"),
            include_str!("../../fixtures/brokers/R02-ok.crash"),
        ),
        (
            "B3",
            "lost",
            include_str!("../../fixtures/brokers/R10.crash"),
            include_str!("../../fixtures/brokers/R10-ok.crash"),
        ),
    ];
    for (id, verdict, detour, repaired) in reports {
        assert_eq!(kinds(preset(id)), [verdict], "{id}");
        assert_eq!(kinds(detour), [verdict], "{id}");
        assert_eq!(kinds(repaired), [""; 0], "{id}");
    }
    assert_eq!(
        kinds(include_str!("../../fixtures/brokers/sqs-fifo-batch.crash"))[0],
        "duplicate"
    );
}

#[test]
fn the_repaired_presets_hold_at_every_crash_point() {
    for id in ["B1-ok", "B2-ok", "B3-ok", "B4-ok"] {
        let scenario = Rc::new(read(preset(id)));
        let sweep = whole_sweep(&scenario, &support::faults(&scenario), EVENTS_MAX);
        let (holding, all) = sweep.holding();
        assert!(all > 3 && holding == all, "{id}: {holding} of {all}");
    }
}

#[test]
fn explanations_name_the_batch_the_request_or_the_handlers() {
    for (id, words) in [
        ("B1", "went on with the next message of the same batch"),
        ("B2", "handles several messages side by side"),
        ("B3", "nothing sent entry 2 of 3 again"),
        ("B4", "failed the whole batch of 2"),
    ] {
        assert!(why(preset(id)).contains(words), "{id}: {}", why(preset(id)));
    }
}

#[test]
fn each_step_of_a_batch_belongs_to_its_own_item() {
    for (id, ending) in [
        ("B4", "It is message 2 of 2 in one batch."),
        ("B3", "It is entry 2 of 3 in one request."),
        ("B2", "Its handler runs beside that of an earlier message."),
    ] {
        let (scenario, trace) = (read(preset(id)), support::run_text(preset(id)));
        let (journeys, faults) = (Journeys::of(&scenario, &trace), support::faults(&scenario));
        let story = Story::new(&trace, &journeys, &faults, Language::En);
        let told = |event: &u32| story.sentence(*event).to_string().ends_with(ending);
        let event = (0..trace.events.len() as u32).find(told).expect(ending);
        let keys: Vec<&str> = journeys
            .of_event(event)
            .iter()
            .map(|item| &*journeys.items()[item.0].key)
            .collect();
        assert_eq!(keys, ["2"], "{id}");
    }
}

/// The findings of all runs with at most this number of faults, by set of faults.
fn explored(scenario: &Scenario, faults: usize, orders: bool, shortcuts: bool) -> BTreeSet<String> {
    let plan = ExplorationPlan {
        filters: FaultFilter::all()
            .into_iter()
            .filter(|filter| !filter.for_good)
            .collect(),
        among: None,
        faults,
        standing: Vec::new(),
        events_max: 2_000,
        compared: crashpoint::search::compared(scenario),
        orders,
        reduce: shortcuts,
        recognise: shortcuts,
    };
    let mut ends = BTreeSet::new();
    let mut judge = |world: &World, _| {
        let findings = verdict::judge(scenario, world);
        let keys = findings
            .iter()
            .map(|finding| format!("{} {:?}", finding.kind.name(), finding.subject.key));
        keys.collect::<Vec<_>>().join(", ")
    };
    Explorer::new(&scenario.program, plan).advance(u64::MAX, &mut judge, &mut |set| {
        ends.insert(format!("{:?}", set.result));
        ExplorationControl::No
    });
    ends
}

#[test]
fn no_single_fault_loses_a_message_and_the_search_skips_no_result() {
    let receivers = [
        "receive q batch 2 within 1s as ms\n    failed = call bank (id = m.id) for each m in ms\n    if failed fail\n    ack ms",
        "receive q parallel 2 as m\n    call bank (id = m.id)\n    ack m",
        "receive q batch 2 parallel 2 as ms\n    for m in ms call bank (id = m.id)\n    ack ms",
    ];
    for rules in ["", "lease 30s grouped"] {
        for receiver in receivers {
            let promise = ONCE
                .replace("promise one", "promise at least one")
                .replace("\n  waiting in b.q where id = cause.id", "");
            let scenario = read(&waiting(&format!("\n  queue q {rules}"), receiver, &promise));
            assert_eq!(explored(&scenario, 1, false, true).len(), 1, "{rules}: {receiver}");
            let scenario = read(&waiting(&format!("\n  queue q {rules}"), receiver, ONCE));
            let all = explored(&scenario, 1, false, false);
            assert!(all.len() > 1, "{rules}: {receiver}");
            assert_eq!(explored(&scenario, 1, false, true), all, "{rules}: {receiver}");
        }
    }
}

#[test]
fn errors_name_the_cure() {
    for (receiver, cure) in [
        ("receive q batch 5 as m\n    call bank (id = m.id)", "`for one in m`"),
        (
            "receive q batch 5 as m\n    insert into seen (id) values (:m.id)",
            "`one.id`",
        ),
        ("receive q batch 5 as ms\n    sleep 1s for each m in ms", "write a loop"),
        (
            "receive q batch 5 as ms\n    call bank (id = (select max(id) from seen)) for each m in ms",
            "in a variable first",
        ),
        ("receive q batch 0 as ms\n    ack ms", "from 1 to"),
        ("receive q parallel 2 batch 5 as ms\n    ack ms", "`batch`"),
        ("receive q threads 4 as m\n    ack m", "`parallel 4`"),
        ("at 2s\n    rows = select id from seen\n    ack rows", "message"),
    ] {
        let errors = language::parse(&waiting("\n  queue q", receiver, "")).expect_err(receiver);
        assert!(errors[0].text(Language::En).contains(cure), "{receiver}: {}", errors[0]);
    }
}

#[test]
fn the_editor_completes_and_colours_the_words() {
    for (typed, word) in [
        ("receive q ba", "batch"),
        ("receive q batch 5 wi", "within"),
        ("receive q batch 5 para", "parallel"),
        ("receive q batch 5 as ms\n    call bank (id = 1) fo", "for each"),
        ("receive q batch 5 as ms\n    ack m", "ms"),
    ] {
        let text = waiting("\n  queue q", typed, "");
        let offered = completions(&text, text.trim_end().len()).suggestions;
        assert!(offered.iter().any(|offer| &*offer.text == word), "{typed}: {offered:?}");
    }
    let classes = language::highlight("receive q batch 5 as batch");
    assert_eq!((classes[2].1, classes[5].1), (Class::Keyword, Class::Name));
}

#[test]
fn switches_keep_batches_whole_and_a_window_is_no_timeout() {
    let receiver =
        "receive q batch 5 within 2s as ms\n    insert into seen (id) values (:m.id) for each m in ms\n    ack ms";
    let own = waiting(
        "\n  queue q lease 30s",
        receiver,
        "promise one d.seen for each b.q matching effect.id = cause.id",
    );
    for text in [&own, preset("B1"), preset("B3"), preset("B4")] {
        let scenario = read(text);
        for switch in edits::switches::switches(text, &scenario) {
            assert!(!switch.key().starts_with("inbox"), "{}", scenario.id);
            let choices = switch.choices().iter();
            for changed in choices.filter_map(|choice| switch.apply(text, &scenario, choice.name())) {
                assert_eq!(
                    read(&changed).program.settings.intakes,
                    scenario.program.settings.intakes
                );
                assert_eq!(
                    changed.matches("for each").count(),
                    text.matches("for each").count(),
                    "{changed}"
                );
            }
        }
    }
    assert!(
        bound::numbers(&own, &read(&own))
            .iter()
            .all(|number| number.value != Some(2_000))
    );
}
