//! A step moves past its neighbour.

use super::{design, outcome, preset};
use crate::support::read;
use crashpoint::base::texts::Language;
use crashpoint::change::edits::moves::Direction::{self, Earlier, Later};
use crashpoint::change::edits::moves::{MovedText, Refusal, move_step};

const TWO_MESSAGES: &str = "\
scenario own
broker b
  queue q
service Sender
  at 0s
    publish q (id = 1)
    publish q (id = 2)
lose request Sender.publish-q.2 -- the second
promise at most 2 b.q";

/// Moves the statement of the last line that begins with these words.
fn moved(text: &str, words: &str, direction: Direction) -> Result<MovedText, Refusal> {
    let lines = (1..)
        .zip(text.lines())
        .filter(|(_, line)| line.trim_start().starts_with(words));
    move_step(text, &read(text), lines.last().expect("the line").0, direction)
}

#[test]
fn two_steps_swap_and_the_way_back_gives_the_same_text() {
    let early = moved(preset("O5"), "mark:", Earlier).expect("a move");
    assert!(design(&early.text) == design(preset("O6")));
    assert!(!read(&early.text).has_expectation);
    let back = move_step(&early.text, &read(&early.text), early.line, Later).expect("a move");
    assert_eq!((&*back.text, back.line), (preset("O5"), early.line + 1));
}

#[test]
fn a_step_moves_into_and_out_of_a_transaction() {
    let inside = moved(preset("O1"), "publish", Earlier).expect("a move");
    assert_eq!(outcome(&inside.text), "healthy");
    assert_eq!(
        outcome(&inside.text.replace("after Shop.commit", "before Shop.commit")),
        "phantom"
    );
    let outside = moved(preset("O3-crash"), "insert into outbox", Later).expect("a move");
    assert_eq!(outcome(&outside.text), "lost");
}

#[test]
fn a_handler_moves_with_its_statement() {
    let expected = "values (:m.claim)\n    insert into inbox (consumer, message_id) values ('claims', :m.id)\n    on duplicate\n      rollback\n      ack m\n      done\n    commit";
    for words in ["insert into inbox", "on duplicate"] {
        let later = moved(preset("I2"), words, Later).expect("a move");
        assert!(later.text.contains(expected), "{}", later.text);
        assert!(
            later
                .text
                .lines()
                .nth(later.line as usize - 1)
                .is_some_and(|line| line.contains("into inbox"))
        );
    }
}

#[test]
fn a_fault_stays_at_its_step_if_two_of_one_name_swap() {
    let swapped = moved(TWO_MESSAGES, "publish", Earlier).expect("a move");
    assert!(
        swapped.text.contains("lose request Sender.publish-q.1 -- the second"),
        "{}",
        swapped.text
    );
}

#[test]
fn an_impossible_move_is_refused_in_words() {
    let cases = [
        ("O10", "for row", Earlier, "“rows” would be used before it is set."),
        ("O10", "done", Earlier, "A step after “done” would never run."),
        (
            "O10",
            "mark:",
            Later,
            "This step is the last of its block. To move it out, edit the program.",
        ),
        (
            "O10",
            "at 0s",
            Later,
            "There is no step here that could change places with another.",
        ),
    ];
    for (id, words, direction, sentence) in cases {
        let refusal = moved(preset(id), words, direction).expect_err("a refusal");
        assert_eq!(refusal.sentence(Language::En), sentence);
    }
    for line in [0, u32::MAX] {
        assert_eq!(
            move_step(TWO_MESSAGES, &read(TWO_MESSAGES), line, Later),
            Err(Refusal::NoStatement)
        );
    }
}
