//! The deprecated names of the first library, abbe5e5.
#![allow(deprecated)]

use crashpoint::link::{self, Shared, View};
use crashpoint::program::profile::Profile;
use crashpoint::program::{Fault, Kind, Party, Relation};
use crashpoint::search::{Answer, FaultFilter, Outcome, Question, Search};
use crashpoint::simulation::{self, EVENTS_MAX, Running, run, sweep};
use crashpoint::words::{self, Language};
use crashpoint::{language, report, scenarios, verdict};
use std::rc::Rc;

/// Each path that abbe5e5 had and 7147834 lost, except those that the change log lists as changed or removed.
#[allow(unused_imports)]
mod paths {
    use crashpoint::broker::{Answer as _, Happened as _, Held as _, Holder as _, Underway as _};
    use crashpoint::challenges::{Change as _, Texts as _};
    use crashpoint::costs::Rows as _;
    use crashpoint::language::edit::set_profile;
    use crashpoint::language::{Notion as _, Thing as _, What as _};
    use crashpoint::link::fault_lines::FIRST_WORDS;
    use crashpoint::link::{Compared as _, Position as _, Shared as _, View as _};
    use crashpoint::program::profile::{Cannot as _, Fact as _, Profile as _, QueueRules as _, Word as _};
    use crashpoint::program::{
        After as _, Count as _, Expected as _, Kind as _, Moment as _, Part as _, Place as _, Set as _, Stale as _,
        Visits as _,
    };
    use crashpoint::reality::Checked as _;
    use crashpoint::reality::checked;
    use crashpoint::report::{Messages as _, Queued as _};
    use crashpoint::search::{Answer as _, FaultKind as _, Outcome as _, Progress as _, Question as _, Swap as _};
    use crashpoint::shared::Shared as _;
    use crashpoint::simulation::DURATION_DEFAULT;
    use crashpoint::simulation::trace::{Gap as _, Hangup as _, Outcome as _, Reach as _, Visit as _};
    use crashpoint::simulation::{
        Counts as _, Enough as _, FaultKind as _, Found as _, Held as _, Holder as _, Plan as _, Running as _,
        Swap as _,
    };
    use crashpoint::verdict::{Answer as _, Held as _, Queued as _, Seen as _, Why as _};
    use crashpoint::words::Language as _;
    use crashpoint::words::explain;
}

/// A program against abbe5e5, with only the changes that the change log asks for.
#[test]
fn a_program_with_the_former_names_runs_after_the_listed_changes() {
    let text = scenarios::find("O1").unwrap().text;
    let scenario = language::parse(text).unwrap();
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let trace = run(&scenario.program, &faults, EVENTS_MAX);
    assert_eq!(verdict::judge(&scenario, &trace.last)[0].kind, Kind::Lost);
    let assessment = verdict::assess(&scenario, &faults, &trace.last, trace.ended);
    let report = report::RunReport::new(&scenario, &trace, &assessment, Language::En);
    assert_eq!(report.verdict, "lost");

    let mut points = 0;
    sweep(
        &scenario.program,
        &[],
        &FaultFilter::CRASH,
        EVENTS_MAX,
        &mut |_, _, _| points += 1,
    );
    assert_eq!(points, 5);
    let question = Question {
        whole: false,
        ..Question::singles(vec![FaultFilter::CRASH], 10_000)
    };
    let answer = Search::new(Rc::new(scenario), question).go_on(u64::MAX, &mut |_: &Outcome| {});
    assert!(matches!(answer, Some(Answer::Broken(set)) if set.kind() == Some(Kind::Lost)));

    let fragment = link::encode(&Shared {
        text: text.to_owned(),
        view: View::default(),
    })
    .unwrap();
    assert_eq!(link::decode(&fragment).unwrap().content.text, text);
}

#[test]
fn former_functions_give_the_former_results() {
    let program = language::parse(scenarios::find("O1").unwrap().text).unwrap().program;
    let mut running = Running::start(&program, &[], EVENTS_MAX);
    assert!(running.go_on(u64::MAX));
    let world = running.into_trace().last;
    assert!(world.waits().is_empty() && !world.hangs());
    assert_eq!(
        simulation::instance_label(&program, world.instances().next().unwrap()),
        "Shop"
    );
    assert_eq!(words::instance_name(0, &program), "Shop");
    assert_eq!(simulation::party_name(&program, Party::Database(0)), "shop");
    assert_eq!(
        verdict::relation_name(&program, Relation::Table { database: 0, table: 0 }),
        "shop.orders"
    );
    assert_eq!(words::kind_word(None, Language::En), "Healthy");
    assert_eq!(words::kind_word(Some(Kind::Lost), Language::De), "Verloren");
    assert_eq!(words::instant(1500, Language::De), "1,500 s");
    assert_eq!(Profile::find("kafka").map(|product| product.name), Some("kafka"));
}

#[test]
fn the_released_sort_is_stable() {
    use crashpoint::sorting::Sorting;
    let mut list = [(2, 'a'), (1, 'c'), (1, 'b')];
    list.arrange_by_key(|(key, _)| *key);
    assert_eq!(list, [(1, 'c'), (1, 'b'), (2, 'a')]);
    list.arrange();
    assert_eq!(list, [(1, 'b'), (1, 'c'), (2, 'a')]);
}
