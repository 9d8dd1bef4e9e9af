//! Offers of the page for a design that fails: repairs, steps and choices.

use super::*;
use crashpoint::app::result::{self, ChangeView, view::CardAction};
use crashpoint::app::{comparison, share_menu};
use crashpoint::catalog::{challenges, scenarios};
use crashpoint::change::edits::{LineChange, OfferKind};
use crashpoint::export::link;

/// A payment that is made again if its message is delivered again.
const PAYMENT: &str = "\
scenario payment
broker rabbit
  queue orders lease 30s
outside bank (order_id int)
service Shop
  at 0s publish orders (id = 7)
service Payer
  receive orders as m
    call bank (order_id = m.id)
    ack m

crash after Payer.call-bank.1 restart 5s

promise one bank for each rabbit.orders matching effect.order_id = cause.id
";

/// The preset I1 as a text of the reader's own.
fn consumer() -> String {
    let preset = scenarios::find("I1").expect("a preset").text;
    preset.replace("scenario I1", "scenario mine")
}

/// The label of the card's button, if it shows changes.
fn button(model: &Model) -> Option<String> {
    match &view(model).verdict.action {
        CardAction::Accept(offer) if offer.offer == result::AdviceAction::ShowChanges => Some(offer.label.clone()),
        _ => None,
    }
}

/// Opens the dialog and waits for its search.
pub fn changes(model: &mut Model) -> Vec<ChangeView> {
    update(model, result::ResultMessage::Accept(result::AdviceAction::ShowChanges));
    finish(model);
    view(model).changes.list.clone()
}

fn take_first(model: &mut Model) -> ChangeView {
    let first = changes(model).into_iter().next().expect("an offer");
    update(model, result::ResultMessage::TakeChange(0));
    finish(model);
    first
}

pub fn comment(model: &mut Model) -> String {
    update(model, Command::Show(Some(share_menu::DIALOG)));
    finish(model);
    let markdown = view(model)
        .share_menu
        .result
        .as_ref()
        .expect("a comment")
        .markdown
        .clone();
    update(model, Command::Show(None));
    markdown
}

/// Title and count of each row of the comparison.
fn rows(model: &mut Model) -> Vec<(String, String)> {
    update(model, Command::SelectTab(comparison::TAB));
    finish(model);
    let matrix = view(model).comparison.matrix.clone();
    matrix
        .rows
        .iter()
        .map(|row| (row.title.clone(), row.summary.clone()))
        .collect()
}

#[test]
fn a_repair_is_shown_with_its_lines_before_it_is_taken_and_can_be_undone() {
    let own = consumer();
    let mut model = text(&own);
    finish(&mut model);
    assert_eq!(
        button(&model).as_deref(),
        Some("Fix it"),
        "the search waits for the click"
    );
    update(
        &mut model,
        result::ResultMessage::Accept(result::AdviceAction::ShowChanges),
    );
    assert!(
        view(&model)
            .changes
            .progress
            .as_ref()
            .is_some_and(|progress| progress.starts_with("Trying the known changes"))
    );
    let first = changes(&mut model).remove(0);
    assert_eq!(button(&model).as_deref(), Some("Fix it"));
    assert_eq!(*model.session.text, *own, "the button only shows the offers");
    assert!(
        first.counts.contains(" → ") && first.sentence.ends_with('.'),
        "{first:?}"
    );
    let added = first.difference.iter().filter(|line| line.change == LineChange::Added);
    let added: Vec<&str> = added.map(|line| &*line.text).collect();

    update(&mut model, result::ResultMessage::TakeChange(0));
    assert_eq!((verdict(&model), model.session.overlay), (Verdict::Healthy, None));
    assert_eq!(&*view(&model).header.id, "mine", "it is not another program");
    let lines = view(&model).editor.lines.clone();
    let marked = model.session.text.lines().zip(lines.iter());
    let marked: Vec<&str> = marked
        .filter(|(_, line)| line.mark.is_some())
        .map(|(text, _)| text)
        .collect();
    assert!(
        !marked.is_empty()
            && marked
                .iter()
                .all(|line| added.contains(line) || line.starts_with("expect")),
        "{marked:?} {added:?}"
    );
    finish(&mut model);
    assert_eq!(button(&model), None, "a healthy design needs no repair");
    assert_eq!(view(&model).verdict.design.assumptions, "");
    update(&mut model, Command::Undo);
    assert_eq!((&*model.session.text, &model.session.revision), (&*own, &None));
}

#[test]
fn an_assumption_is_in_the_offer_the_result_the_comment_and_the_result_of_the_link() {
    let mut model = text(PAYMENT);
    let offers = changes(&mut model);
    let is_assumption = |caveat: &&String| caveat.starts_with("Holds only if");
    let assumed =
        |(index, offer): (usize, &ChangeView)| Some((index, offer.warnings.iter().find(is_assumption)?.clone()));
    let (index, assumption) = offers.iter().enumerate().find_map(assumed).expect("a key at the bank");
    update(&mut model, result::ResultMessage::TakeChange(index));
    finish(&mut model);
    assert_eq!(view(&model).verdict.design.assumptions, assumption);
    assert!(comment(&mut model).replace('\\', "").contains(&assumption));

    let mut reader = open_at(&model.session.link);
    finish(&mut reader);
    assert_eq!(view(&reader).verdict.design.assumptions, assumption);
    assert!(comment(&mut reader).replace('\\', "").contains(&assumption));
}

#[test]
fn a_step_says_what_still_fails_and_the_result_leads_on_from_there() {
    let mut model = preset("O1");
    let offers = changes(&mut model);
    let step = offers
        .iter()
        .position(|offer| offer.kind == OfferKind::Step)
        .expect("the outbox");
    assert!(offers[step].summary.outcome.contains("twice"), "{:?}", offers[step]);
    update(&mut model, result::ResultMessage::TakeChange(step));
    assert!(
        !changes(&mut model).is_empty(),
        "the design still fails, so the search goes on"
    );
}

#[test]
fn the_comment_has_the_offer_before_it_is_taken_and_its_steps_afterwards() {
    let mut model = text(&consumer());
    let offered = comment(&mut model).replace('\\', "");
    let taken = take_first(&mut model);
    assert!(
        offered.contains(&taken.counts) && offered.contains(&taken.sentence),
        "{offered}"
    );
    assert!(
        offered.contains("```diff\n") && !offered.contains("What to change"),
        "{offered}"
    );
    let made = comment(&mut model);
    let counts = "Before: Duplicate, 6 of 7 crash points hold. After the change: All 8 crash points hold, and";
    assert!(made.contains(counts) && made.contains("in `inbox`"), "{made}");
}

#[test]
fn the_comparison_has_the_design_before_a_repair_until_the_reader_removes_it() {
    let mut model = text(&consumer());
    let taken = take_first(&mut model);
    let shown = rows(&mut model);
    let [(before, was), (after, is), ..] = shown.as_slice() else {
        panic!("{shown:?}");
    };
    assert!(
        before.starts_with("Before: ") && after.starts_with("After: "),
        "{shown:?}"
    );
    assert!(
        taken.counts.ends_with(&format!("{was} → {is}").replace(" hold", "")),
        "{shown:?}"
    );
    update(&mut model, comparison::ComparisonMessage::RemoveDesign(0));
    assert_eq!(rows(&mut model).len(), shown.len() - 1);
}

#[test]
fn the_link_to_a_comparison_has_the_open_text_after_a_repair_is_undone() {
    let original = consumer();
    let mut model = text(&original);
    take_first(&mut model);
    update(&mut model, Command::SelectTab(comparison::TAB));
    update(&mut model, Command::Undo);
    let sent = rows(&mut model);
    let fragment = view(&model).share.fragment.clone();

    let mut receiver = open_at(&fragment);
    assert_eq!(*receiver.session.text, *original);
    assert_eq!(rows(&mut receiver), sent);
    assert!(sent[0].0.starts_with("Before: "), "{sent:?}");

    let decoded = link::decode(&fragment).expect("a link of the page");
    assert_eq!(decoded.content.text, original);
}

#[test]
fn the_result_says_that_no_repair_was_found() {
    let mut model = text(
        "scenario wrong\ndatabase db\n  table t (n int)\nservice S on db\n  at 0s insert into t (n) values (1)\n\
         promise value (select sum(n) from t) = 2\n",
    );
    update(&mut model, Command::SelectTab(result::TAB));
    finish(&mut model);
    let shown = view(&model);
    assert_eq!(shown.verdict.action, CardAction::ExplainWithoutRepair);
    assert!(
        shown
            .findings
            .notes
            .iter()
            .any(|note| note.text.starts_with("No known change"))
    );
}

#[test]
fn the_card_names_every_kind_of_finding() {
    let model = text(
        "scenario both\nbroker b\n  queue q\noutside mail (id int)\nservice S\n  at 0s\n    publish q (id = 1)\n    \
         publish q (id = 2)\n    call mail (id = 1)\n    call mail (id = 1)\n\
         promise one mail for each b.q matching effect.id = cause.id\n",
    );
    let card = view(&model).verdict.clone();
    assert_eq!([&*card.word, &*card.others], ["Lost", "Also found: Duplicate."]);
    assert_eq!(view(&preset("O1")).verdict.others, "");
}

#[test]
fn an_exercise_does_not_offer_its_solution() {
    let challenge = challenges::all().first().expect("an exercise");
    let mut model = open_at("");
    update(&mut model, Command::Open(Opening::Preset(challenge.id.into())));
    assert_eq!(changes(&mut model), []);
    assert_eq!(button(&model), None);
}

#[test]
fn the_comment_is_about_the_run_on_show() {
    let mut model = preset("P3");
    let comment = comment(&mut model);
    assert!(comment.starts_with("**? Healthy (in this run only)"), "{comment}");
    assert!(comment.contains("6 of 7 crash points hold"), "{comment}");
}

#[test]
fn a_comment_is_copied_only_during_a_click_and_a_refusal_is_shown() {
    let copies = |effects: &[Effect]| {
        let is_comment = |effect: &&Effect| matches!(effect, Effect::CopyShared(text) if text.starts_with("**✗ Lost"));
        effects.iter().filter(is_comment).count()
    };
    let slices = |model: &mut Model| {
        let mut effects = Vec::new();
        while model.has_more_to_do() {
            effects.extend(update(model, PageMessage::NextSlice));
        }
        effects
    };
    let choose = share_menu::ShareMenuMessage::Choose(share_menu::Pane::Comment);
    let mut model = preset("O1");
    update(&mut model, Command::Show(Some(share_menu::DIALOG)));
    assert_eq!(copies(&update(&mut model, choose.clone())), 0);
    assert_eq!(copies(&slices(&mut model)), 0);
    assert_eq!(copies(&update(&mut model, choose)), 1);
    for is_copied in [false, true] {
        update(&mut model, share_menu::ShareMenuMessage::Copied(is_copied));
        assert_eq!(view(&model).share_menu.is_refused, !is_copied);
    }
}
