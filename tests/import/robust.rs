//! Any text is read, in a time that is linear in its length.

use crashpoint::import::{ImportAnswers, diagrams, import, import_text};
use crashpoint::language;
use proptest::prelude::*;

/// Imports every diagram of a text. The scenario must be valid.
fn import_all(text: &str) {
    for found in diagrams(text).iter().take(3) {
        let import = import(&found.read(), &ImportAnswers::new());
        language::parse(&import.text).unwrap_or_else(|errors| panic!("{errors:?}\n{}", import.text));
    }
}

/// Pieces of diagrams, in both notations.
const PIECES: [&str; 48] = [
    "sequenceDiagram",
    "@startuml",
    "@enduml",
    "```",
    "participant A as Shop",
    "participant B as Postgres",
    "database B",
    "queue Q",
    "actor U",
    "A->>B: INSERT INTO orders",
    "A->>B: BEGIN",
    "A->>B: COMMIT",
    "B-->>A: ok",
    "A->>Q: publish OrderCreated",
    "Q->>C: OrderCreated",
    "C->>Q: ack",
    "C->>C: save",
    "U->>A: POST /orders",
    "A -> B : save order",
    "B --> A : done",
    "A->>+D: call",
    "D-->>-A: result",
    "D-)E: start worker",
    "alt in stock",
    "else already processed",
    "else",
    "opt x",
    "loop every 10 s",
    "par",
    "and",
    "break failure",
    "rect",
    "group one transaction",
    "end",
    "end box",
    "box Q",
    "note over A, B: idempotent",
    "note left",
    "end note",
    "return x",
    "== two ==",
    "B->>A: SELECT outbox WHERE sent = false",
    "A->>B: read outbox",
    "A->>B: mark row as sent",
    "[-> A : hook",
    "S->>A: webhook paid",
    "A->>A: 保存订单; update stock + 1",
    "title \" { } ' %",
];

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn any_bytes_are_read(bytes in proptest::collection::vec(any::<u8>(), 0..400)) {
        let text = String::from_utf8_lossy(&bytes);
        import_all(&text);
        import_all(&format!("sequenceDiagram\n{text}"));
        import_all(&format!("@startuml\n{text}"));
    }

    #[test]
    fn any_sequence_of_lines_gives_a_valid_scenario(lines in proptest::collection::vec(0..PIECES.len(), 1..40)) {
        let text: String = lines.iter().map(|line| format!("{}\n", PIECES[*line])).collect();
        import_all(&format!("sequenceDiagram\n{text}"));
    }

    #[test]
    fn any_text_of_an_arrow_gives_a_valid_scenario(said in ".{0,60}") {
        import_all(&format!("sequenceDiagram\nparticipant D as DB\nU->>S: {said}\nS->>D: {said}\nS->>Q: publish {said}\nQ->>C: {said}\nC->>C: save {said}\n"));
    }
}

/// Diagrams, a log and a script, to be cut and shuffled.
const WHOLE: [&str; 6] = [
    include_str!("diagrams/outbox-marked.puml"),
    include_str!("diagrams/inbox-complete.mmd"),
    include_str!("diagrams/kafka-transaction.mmd"),
    include_str!("diagrams/answers-in-branches.mmd"),
    "LOG:  statement: BEGIN\nLOG:  execute <unnamed>: INSERT INTO orders (id, note) VALUES ($1, $2)\n\
     DETAIL:  parameters: $1 = '1', $2 = 'it''s'\nLOG:  statement: UPDATE stock SET amount = amount - 1 WHERE id = 2\n\
     LOG:  statement: COMMIT\n",
    "create table a (id int primary key, `b` text default 'x; y');\n/* c */ alter table a add constraint k unique (b);\n\
     create function f() returns int as $$ select 1; $$ language sql;\ncopy a from stdin;\n1\t2\n\\.\n",
];

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn any_part_of_a_text_gives_a_valid_scenario(whole in 0..WHOLE.len(), start in 0..2000_usize, end in 0..2000_usize) {
        let letters = WHOLE[whole].chars();
        import_any(&letters.take(end).skip(start % 200).collect::<String>());
    }

    #[test]
    #[ignore = "slow: make test-all"]
    fn any_order_of_lines_gives_a_valid_scenario(
        whole in 0..WHOLE.len(),
        order in proptest::collection::vec(any::<prop::sample::Index>(), 1..60),
    ) {
        let lines: Vec<&str> = WHOLE[whole].lines().collect();
        let shuffled: String = order.iter().map(|index| format!("{}\n", index.get(&lines))).collect();
        import_any(&shuffled);
    }
}

/// Imports a text as what it looks like.
fn import_any(text: &str) {
    if let Some(import) = import_text(text, 0, &ImportAnswers::new(), true) {
        language::parse(&import.text).unwrap_or_else(|errors| panic!("{errors:?}\n{}", import.text));
    }
}

#[test]
fn a_large_diagram_is_cut_and_says_so() {
    let mut text = "sequenceDiagram\n".to_owned();
    for number in 0..20_000 {
        text.push_str(&format!(
            "  Service{number}->>Database{}: insert order {number}\n",
            number % 7
        ));
    }
    let diagram = diagrams(&text)[0].read();
    assert!(!diagram.unread.is_empty());
    assert!(diagram.items.len() <= 400);
}
