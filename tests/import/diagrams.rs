//! Diagrams with their questions and verdicts.
//!
//! Comments at the beginning of a file state the model-labelled expectation, one a line: `verdict: lost`; `asks: seen, marked` (questions
//! that must be among those asked); `answer: seen 2 healthy` (the verdict with another answer, counted from 1); `unread: 8, 9` (lines);
//! `guess: is taken for a cache` (words of the report). A `crashpoint:` comment corrects what the proposals get wrong.

use crashpoint::import::{Import, ImportAnswers, ImportQuestion, diagrams, import};

/// An expectation of a file: its name and its value.
fn expectations(text: &str) -> Vec<(&str, &str)> {
    let comments = text
        .lines()
        .map_while(|line| line.strip_prefix("%% ").or(line.strip_prefix("' ")));
    comments.filter_map(|comment| comment.split_once(": ")).collect()
}

fn verdict(import: &Import) -> &'static str {
    match import.stores_something {
        true => import.outcome.verdict.name(),
        false => "nothing stored",
    }
}

fn kind(question: &ImportQuestion) -> String {
    format!("{:?}", question.id.kind).to_lowercase()
}

/// Returns what is different from one expectation.
fn difference(import: &Import, name: &str, value: &str) -> Option<String> {
    let questions: Vec<String> = import.questions.iter().map(kind).collect();
    let is = match name {
        "verdict" => verdict(import).to_owned(),
        "asks" => {
            let missing = value
                .split(", ")
                .find(|wanted| !questions.iter().any(|kind| kind == wanted));
            return missing.map(|missing| format!("asks {questions:?}, not {missing}"));
        }
        "unread" => import
            .unread
            .iter()
            .map(|unread| unread.line.to_string())
            .collect::<Vec<_>>()
            .join(", "),
        "guess" => {
            let report = import.report(crashpoint::base::texts::Language::En).join("\n");
            return (!report.contains(value)).then(|| format!("does not say: {value}"));
        }
        "answer" => {
            let words: Vec<&str> = value.splitn(3, ' ').collect();
            let question = import
                .questions
                .iter()
                .zip(&questions)
                .find(|(_, kind)| *kind == words[0]);
            let answer = question.and_then(|(question, _)| question.answers.get(words[1].parse::<usize>().ok()? - 1));
            let outcome = answer.and_then(|(_, outcome)| outcome.as_ref());
            let name = outcome.map_or("no such answer", |outcome| outcome.verdict.name());
            return (name != words[2]).then(|| format!("{value}: {name}"));
        }
        _ => panic!("unknown expectation {name}"),
    };
    (is != value).then(|| format!("{name} {is}, expected {value}"))
}

#[test]
#[ignore = "slow: make test-all"]
fn diagrams_lead_to_their_questions_and_verdicts() {
    let mut different = Vec::new();
    for (name, text) in super::examples() {
        let expected = expectations(&text);
        assert!(!expected.is_empty(), "{name} expects nothing");
        let import = import(&diagrams(&text)[0].read(), &ImportAnswers::new());
        let found = expected
            .iter()
            .filter_map(|(what, value)| difference(&import, what, value));
        different.extend(found.map(|found| format!("{name}: {found}")));
    }
    assert_eq!(different, [""; 0]);
}

#[test]
fn a_document_can_have_several_diagrams() {
    let text = "\
# Orders
```mermaid
sequenceDiagram
  A->>B: one
```
text
## Payments
```plantuml
@startuml
A -> B : two
@enduml
```
### Never closed
```mermaid
sequenceDiagram
  A->>B: three
";
    let found: Vec<(u32, &str, usize)> = diagrams(text)
        .iter()
        .map(|found| (found.line, found.heading, found.read().items.len()))
        .collect();
    assert_eq!(found, [(3, "Orders", 1), (9, "Payments", 1), (15, "Never closed", 1)]);
}

#[test]
fn every_arrow_and_note_says_how_it_was_read() {
    let text = "sequenceDiagram
User->>Shop: order
Shop->>Postgres: save order
Postgres-->>Shop: ok
Note over Shop: see ticket 12
Shop->>Shop: think
Shop->>Kafka: publish OrderPlaced";
    let import = import(&diagrams(text)[0].read(), &ImportAnswers::new());
    let expected = [
        (
            2,
            "starts Shop, once; a crash before the flow stores or sends anything is no loss",
        ),
        (3, "adds a row to orders; a repeat adds another one"),
        (4, "an answer to Shop; it changes nothing"),
        (5, "no step of Shop"),
        (6, "no step of Shop"),
        (7, "sends a message to OrderPlaced, where it survives a crash"),
    ];
    assert_eq!(
        import.read_lines(crashpoint::base::texts::Language::En),
        expected.map(|(line, text)| (line, text.to_owned()))
    );
}

#[test]
fn a_guess_names_its_line() {
    let text = "sequenceDiagram\n  participant S as Shop\n  participant D as Postgres\n  S->>D: xyzzy\n  D-->>S: ok\n";
    let import = import(&diagrams(text)[0].read(), &ImportAnswers::new());
    let lines: Vec<u32> = import.guesses.iter().map(|guess| guess.line).collect();
    // Two roles, the unknown word, the question about its flow, the answer, and the promise about its row.
    assert_eq!(lines, [2, 3, 4, 4, 5, 4]);
}
