//! The bodies of the fuzz targets. Each panics if the product breaks a rule, and returns true if it could read the input.

use crashpoint::base::texts::Language;
use crashpoint::engine::simulation;
use crashpoint::export::link;
use crashpoint::import::{self, ImportAnswers};
use crashpoint::judge::load;
use crashpoint::judge::verdict;
use crashpoint::language;
use crashpoint::model::program::Fault;

/// Events of a run: few, so that the fuzzer tries many texts.
const EVENTS_MAX: u32 = 300;

/// A text has errors that can be shown, or a deterministic run with a verdict.
pub fn text(input: &str) -> bool {
    let scenario = match load::read(input) {
        Ok(scenario) => scenario,
        Err(errors) => {
            assert!(!errors.is_empty());
            for error in errors {
                assert!(!error.text(Language::De).is_empty());
                _ = error.fix().map(|fix| fix.apply(input));
            }
            return false;
        }
    };
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let run = || simulation::run(&scenario.program, &faults, EVENTS_MAX);
    let trace = run();
    assert_eq!(trace.hash(), run().hash());
    let assessment = verdict::assess(&scenario, &faults, &trace.last, trace.ended);
    assert!(!assessment.headline(&scenario, &faults, Language::En).is_empty());
    true
}

/// A link is refused, or has a text that another link keeps.
pub fn link(input: &str) -> bool {
    _ = link::read(input);
    let Ok(decoded) = link::decode(input) else { return false };
    if let Ok(again) = link::encode(&decoded.content) {
        assert_eq!(
            link::decode(&again).expect("a written link opens").content.text,
            decoded.content.text
        );
    }
    true
}

/// Each diagram gives a valid scenario.
pub fn diagram(input: &str) -> bool {
    let found = import::diagrams(input);
    for diagram in found.iter().take(2) {
        assert_valid(&import::import(&diagram.read(), &ImportAnswers::new()).text);
    }
    !found.is_empty()
}

/// A script gives a valid scenario, whose database accepts its rows.
pub fn script(input: &str) -> bool {
    let text = import::tables(input, false).text;
    assert!(load::read(&text).is_ok(), "{text}");
    text.contains("\n  table ")
}

/// A log gives a valid scenario, with its values and without.
pub fn log(input: &str) -> bool {
    let imports = [true, false].map(|keeps_values| import::log(input, &ImportAnswers::new(), keeps_values));
    imports.iter().for_each(|import| assert_valid(&import.text));
    imports[0].stores_something
}

fn assert_valid(text: &str) {
    assert!(language::parse(text).is_ok(), "{text}");
}
