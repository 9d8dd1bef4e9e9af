//! A design has one result. Every surface of the page, the command line and the library says the same about the same text.

use super::*;
use crashpoint::app::result::view::CardAction;
use crashpoint::app::result::{AdviceAction, ResultMessage};
use crashpoint::app::switches::SwitchesMessage;
use crashpoint::app::switches::view::TrayContent;
use crashpoint::app::{comparison, share_menu};
use crashpoint::change::edits::OfferSearch;
use crashpoint::language;
use crashpoint::lessons::{Attempt, Examiner, Lesson};
use std::io::Write;
use std::process::Stdio;

fn doubtful(name: &str) -> String {
    let path = format!("{}/tests/fixtures/doubts/{name}.crash", crate::ROOT);
    std::fs::read_to_string(path).expect("a fixture")
}

fn printed(arguments: &[&str], text: &str) -> String {
    let mut command = crate::program::command();
    let piped = command
        .args(arguments)
        .arg("-")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = piped.spawn().expect("the program starts");
    child
        .stdin
        .take()
        .expect("its input")
        .write_all(text.as_bytes())
        .expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8")
}

/// Letters and digits only, so that markup and line breaks do not count.
fn words<'t>(text: &'t str) -> String {
    let tagged = |part: &'t str| part.split_once('>').filter(|_| text.contains("<svg"));
    let outside_tags = text.split('<').map(|part| tagged(part).map_or(part, |(_, rest)| rest));
    outside_tags
        .flat_map(str::chars)
        .filter(|letter| letter.is_alphanumeric())
        .collect()
}

fn lesson_reply(text: &str) -> String {
    let id = language::parse(text).expect("a valid text").id;
    let step = format!(
        "step only\n  run {id}\n  title en \"Does it hold?\"\n  bet\n    answer holds en \"Yes\"\n    answer fails en \"No\"\n"
    );
    let lesson = Lesson::parse(&format!("lesson test\n  title en \"Test\"\n{step}{text}"));
    let mut examiner = Examiner::new(&lesson.expect("a lesson").steps[0]).expect("a question");
    examiner.submit(Attempt::Answer(0));
    while !examiner.advance(50_000) {}
    let grade = examiner.grade().expect("a grade");
    format!(
        "{} {}",
        grade.status.text(Language::En),
        grade.detail.text(Language::En)
    )
}

/// What each surface says about a design, and whether the surfaces with a colour show it as green.
fn surfaces(design: &str) -> (Vec<(String, String)>, Vec<bool>) {
    let mut model = text(design);
    finish(&mut model);
    let card = view(&model).verdict;
    let mut said = vec![
        ("card".to_owned(), format!("{} {}", card.sentence, card.reason)),
        ("lesson".to_owned(), lesson_reply(design)),
    ];
    let mut green = vec![!card.is_grey];

    let entries = view(&model).switches.row.clone().expect("switches").entries.clone();
    let instances = entries
        .iter()
        .find(|entry| entry.key.starts_with("instances"))
        .expect("a switch");
    update(&mut model, SwitchesMessage::Toggle(instances.key.clone()));
    finish(&mut model);
    let TrayContent::Choices(choices) = view(&model).switches.tray.as_ref().expect("a tray").content.clone() else {
        panic!("a slider");
    };
    let current = choices.into_iter().find(|choice| choice.is_current).expect("a choice");
    green.push(current.summary.dots.contains(&Verdict::Healthy));
    said.push(("switch".to_owned(), current.note));

    update(&mut model, Command::SelectTab(comparison::TAB));
    finish(&mut model);
    let compared = view(&model).comparison;
    green.extend([!compared.matrix.rows[0].is_draft, !compared.columns[0].fails_elsewhere]);
    said.push(("compare".to_owned(), compared.matrix.rows[0].assumptions.clone()));

    update(&mut model, Command::Show(Some(share_menu::DIALOG)));
    finish(&mut model);
    let shared = view(&model).share_menu.result.clone().expect("a result");
    green.push(shared.markdown.starts_with("**✓"));
    said.extend([
        ("comment".to_owned(), shared.markdown.clone()),
        (
            "picture".to_owned(),
            model.share_menu.drawings.as_ref().expect("a picture").pictures[0].to_string(),
        ),
    ]);

    for line in [
        "run",
        "run --json",
        "sweep",
        "sweep --json",
        "sweep --faults=1",
        "sweep --kinds=crash --json",
        "check",
        "check --format=json",
        "repair",
        "repair --json",
        "share --as=markdown",
        "share --as=svg",
        "share --as=json",
    ] {
        said.push((line.to_owned(), printed(&Vec::from_iter(line.split(' ')), design)));
    }
    let diagram = printed(&["share", "--as=mermaid"], design);
    said.push(("import".to_owned(), printed(&["import"], &diagram)));
    let simulation = crashpoint::load(design).expect("a valid text");
    said.extend([
        ("Sweep".to_owned(), simulation.sweep().to_string()),
        ("Run".to_owned(), simulation.run().to_string()),
    ]);
    (said, green)
}

#[test]
#[ignore = "slow: make test-all"]
fn every_surface_has_the_doubt_of_a_design_and_none_shows_it_as_green() {
    for name in ["two-pollers", "upsert-adds-twice", "marks-all-rows", "kafka-by-name"] {
        let design = doubtful(name);
        let sweep = crashpoint::load(&design).expect("a valid text").sweep();
        let (said, green) = surfaces(&design);
        // A failure has a condition and a damage, which some surfaces state apart.
        let message = &*sweep.doubts()[0].message;
        let parts = match message.strip_prefix("If ").and_then(|rest| rest.split_once(": ")) {
            Some((condition, rest)) => vec![condition, rest.split(". ").next().expect("a sentence")],
            None => vec![message],
        };
        for part in parts {
            for (surface, text) in &said {
                assert!(words(text).contains(&words(part)), "{name}, {surface}: {text}");
            }
        }
        assert!(!green.contains(&true), "{name}: {green:?}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn no_surface_has_a_doubt_about_a_sound_design() {
    let (said, green) = surfaces(&doubtful("two-pollers").replace("where not done", "where not done for update"));
    for (surface, text) in said {
        assert!(
            !text.contains("Holds, but") && !text.contains("luck"),
            "{surface}: {text}"
        );
    }
    assert!(!green.contains(&false), "{green:?}");
}

#[test]
fn an_offer_has_the_doubts_of_its_text() {
    let logging = "  queue output\n  queue log\n";
    let design = doubtful("marks-all-rows").replace("  queue output\n", logging).replace(
        "      publish output (id = r.id)\n      update outbox set sent = true where not sent\n",
        "      update outbox set sent = true where id = :r.id\n      publish output (id = r.id)\n    publish log (id = 1) for each r in rows\n",
    );
    let mut search = OfferSearch::new(&design, &language::parse(&design).expect("a valid text"));
    while !search.advance(u64::MAX) {}
    let mut compared = 0;
    for offer in search.offers() {
        for doubt in crashpoint::load(&offer.text).expect("a valid text").sweep().doubts() {
            assert!(
                offer
                    .caveats(Language::En)
                    .iter()
                    .any(|own| own.starts_with(&doubt.message)),
                "{doubt}\n{}",
                offer.text
            );
            compared += 1;
        }
    }
    assert!(compared > 0);
}

#[test]
fn one_click_shows_the_run_of_a_doubt_and_undo_takes_it_back() {
    let design = doubtful("marks-all-rows");
    let mut model = text(&design);
    finish(&mut model);
    let CardAction::Accept(button) = view(&model).verdict.action.clone() else {
        panic!("no button");
    };
    update(&mut model, ResultMessage::Accept(button.offer));
    assert_eq!(verdict(&model), LOST);
    update(&mut model, Command::Undo);
    assert_eq!(&*model.session.text, design);
}

#[test]
fn after_the_run_of_a_difference_the_card_offers_the_promise_that_catches_it() {
    let mut model = text(&doubtful("counter-counts-twice"));
    for expected in [AdviceAction::ShowDoubt(0), AdviceAction::AddPromise(0)] {
        finish(&mut model);
        let action = view(&model).verdict.action.clone();
        assert!(
            matches!(&action, CardAction::Accept(button) if button.offer == expected),
            "{action:?}"
        );
        update(&mut model, ResultMessage::Accept(expected));
    }
    assert_eq!(verdict(&model), Verdict::Broken(FindingKind::WrongValue));
}

#[test]
fn a_lost_reply_does_not_turn_the_dual_write_green() {
    let dual_write = preset("O1").session.text.clone();
    let mut model = text(&format!("{dual_write}\nlose reply Shop.begin.1\n"));
    finish(&mut model);
    let card = view(&model).verdict;
    assert!(
        card.is_grey && card.reason.contains("If the faults of the text do not happen"),
        "{card:?}"
    );
}

#[test]
fn a_comment_is_not_green_if_the_faults_leave_nothing_to_check() {
    let sound = preset("O15").session.text.clone();
    let mut model = text(&format!(
        "{sound}\ndelay Shop.commit.1 by 30s\nlose request Shop.commit.1\n"
    ));
    update(&mut model, Command::Act("share"));
    finish(&mut model);
    let shown = view(&model);
    let comment = &shown.share_menu.result.as_ref().expect("a result").markdown;
    assert!(
        shown.verdict.is_grey && comment.starts_with("**∅ Nothing promised"),
        "{comment}"
    );
}

#[test]
fn a_cancellation_is_not_counted_as_a_payment() {
    let card = view(&preset("P9")).verdict;
    assert_eq!(card.chain[0].text, "3 messages in payments");
    assert!(card.promises.iter().all(|promise| !promise.text.contains("3 payments")));
    assert_eq!(view(&preset("P3")).verdict.chain[0].text, "1 payment");
}

#[test]
fn result_and_why_both_count_the_call_that_a_key_has_stopped() {
    let card = view(&preset("P4-key")).verdict;
    let chain = Vec::from_iter(card.chain.iter().map(|link| &*link.text)).join(" → ");
    assert_eq!(chain, "1 payment → 2 calls to bank → 1 carried out");
    assert_eq!(card.promises[0].text, chain);
}

#[test]
fn a_text_with_an_error_is_shared_only_as_it_is() {
    let mut model = preset("O1");
    update(&mut model, Command::Act("share"));
    finish(&mut model);
    let mistyped = format!("{}oops\n", model.session.text);
    update(&mut model, Command::EditText(mistyped.as_str().into()));
    finish(&mut model);
    let menu = view(&model).share_menu;
    assert!(menu.has_errors && menu.result.is_none() && menu.picture.is_none());
    assert_eq!(*open_at(&menu.address).session.text, mistyped);
    assert!(menu.snippet.contains(&*model.session.link));
}
