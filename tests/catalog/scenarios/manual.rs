//! Examples of the guide and the grammar run and end as they say. `tests/project/manual` checks the other documents.

use super::finished::{Finished, faults, run_under};
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::language::{self, GRAMMAR, GUIDE};

/// The scenarios of a page, run under their own faults.
fn examples(page: &str) -> Vec<Finished> {
    let fences = page
        .split("```text\n")
        .skip(1)
        .filter_map(|rest| rest.split("```").next());
    let texts = fences.filter(|fence| fence.starts_with("scenario "));
    texts
        .map(|text| {
            let scenario = language::parse(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
            let faults = faults(&scenario);
            run_under(scenario, &faults)
        })
        .collect()
}

fn struck(finished: &Finished) -> bool {
    finished.trace.struck.iter().all(Option::is_some)
}

#[test]
fn every_template_of_the_guide_has_its_expected_verdict() {
    let templates = examples(GUIDE);
    assert_eq!(templates.len(), 4);
    for template in templates {
        template.check_expected();
        assert!(struck(&template), "{}: a fault is not reached", template.scenario.id);
    }
}

/// The first tells a story; the second has each form of the grammar, and its `expect` is one of them.
#[test]
fn the_examples_of_the_grammar_run() {
    let examples = examples(GRAMMAR);
    let [hello, every_statement] = examples.as_slice() else {
        panic!("two examples");
    };
    hello.check_expected();
    assert!(struck(hello));
    assert_ne!(every_statement.trace.ended, Ended::Bound);
}
