//! The address: it always holds what is open, and a link that cannot be opened takes nothing away.

use super::*;

fn follow(model: &mut Model, fragment: &str) -> Vec<Effect> {
    update(model, Command::OpenLink(fragment.into()))
}

#[test]
fn a_link_restores_text_faults_and_play_head() {
    let mut model = open_at("");
    update(&mut model, TimelineMessage::NudgeMarker { marker: 0, later: true });
    update(&mut model, PlaybackMessage::ToStart);
    update(&mut model, PlaybackMessage::StepForward);
    let link = address(&update(&mut model, PlaybackMessage::StepForward));
    let opened = open_at(&format!("#{link}"));
    assert_eq!(opened.session.text, model.session.text);
    assert_eq!(opened.session.head, model.session.head);
    assert_eq!(view(&opened).data, view(&model).data);
    let start = address(&update(&mut model, PlaybackMessage::ToStart));
    assert_eq!(
        open_at(&start).session.head,
        model.session.head,
        "the beginning is a place too"
    );
}

#[test]
fn an_invalid_link_keeps_the_open_scenario_and_shows_the_reason() {
    let good = address(&open_with_same_faults(&mut open_at(""), "O3"));
    let truncated = &good[..good.len() - 3];
    for broken in ["1/nonsense", "99/O1", "hello", "1/s/AAAA", truncated] {
        let mut model = preset("O10");
        let before = model.session.text.clone();
        let effects = follow(&mut model, broken);
        assert_eq!(model.session.text, before, "{broken}");
        let notice = view(&model).notices.first().cloned().expect("a notice");
        assert!(
            notice.text.starts_with("The link could not be opened"),
            "{}",
            notice.text
        );
        assert!(!notice.actions.is_empty(), "a way on");
        assert!(address(&effects).starts_with("1/O10"), "the address holds what is open");
        update(&mut model, Command::DismissNotice(notice.id));
        assert_eq!(view(&model).notices.to_vec(), []);
    }
}

#[test]
fn a_page_opened_with_an_invalid_link_shows_the_first_scenario_and_the_reason() {
    let model = open_at("#1/broken");
    assert_eq!(&*view(&model).header.id, "O1");
    assert_eq!(view(&model).notices.len(), 1);
}

#[test]
fn a_link_to_a_changed_preset_opens_the_current_text_and_shows_a_notice() {
    let mut model = open_at("#1/O5.0000");
    assert_eq!(&*view(&model).header.id, "O5");
    let notice = view(&model).notices[0].clone();
    assert!(notice.text.contains("an earlier version of O5"), "{}", notice.text);
    update(&mut model, notice.actions[0].message.clone());
    assert_eq!((&*view(&model).header.id, view(&model).notices.len()), ("O5", 0));
}

#[test]
fn the_address_that_the_page_set_opens_nothing() {
    let mut model = open_at("");
    let own = address(&update(
        &mut model,
        TimelineMessage::NudgeMarker { marker: 0, later: true },
    ));
    assert_eq!(follow(&mut model, &format!("#{own}")), []);
    assert_eq!(follow(&mut model, ""), []);
}

#[test]
fn browser_back_opens_the_earlier_scenario_and_can_be_undone() {
    let mut model = open_at("");
    let first = view(&model).share.fragment.to_string();
    open_with_same_faults(&mut model, "O3");
    follow(&mut model, &first);
    assert_eq!(&*view(&model).header.id, "O1");
    update(&mut model, Command::Undo);
    assert_eq!(&*view(&model).header.id, "O3");
}

#[test]
fn a_link_asks_before_it_replaces_edited_text() {
    let mut model = open_at("");
    let typed = model.session.text.replace("120", "99");
    update(&mut model, Command::EditText(typed.as_str().into()));
    let link = address(&open_with_same_faults(&mut open_at(""), "O3"));
    follow(&mut model, &link);
    assert_eq!(*model.session.text, *typed);
    let question = view(&model).notices[0].clone();
    update(&mut model, question.actions[1].message.clone());
    assert_eq!((&*model.session.text, view(&model).notices.len()), (&*typed, 0), "kept");
    follow(&mut model, &link);
    let question = view(&model).notices[0].clone();
    update(&mut model, question.actions[0].message.clone());
    assert_eq!(&*view(&model).header.id, "O3");
}

#[test]
fn share_copies_the_link_with_a_notice() {
    let mut model = open_at("");
    let effects = update(&mut model, Command::Share);
    assert_eq!(effects, [Effect::CopyLink(view(&model).share.fragment.to_string())]);
    let effects = update(&mut model, Command::Copied(true));
    assert_eq!(effects, [Effect::Announce("Link copied".to_owned())]);
    assert!(view(&model).share.copied);
    update(&mut model, TimelineMessage::NudgeMarker { marker: 0, later: true });
    assert!(!view(&model).share.copied, "that was another link");
    update(&mut model, Command::Copied(false));
    assert_eq!(view(&model).notices.len(), 1);
}

#[test]
fn the_link_of_a_preset_has_the_address_of_its_plain_page() {
    let mut model = preset("O1");
    model.session.page = "https://example.org/play/".into();
    assert_eq!(model.session.public_link("1/O1"), "https://example.org/play/#1/O1");
    model.session.has_plain_pages = true;
    assert_eq!(
        model.session.public_link("1/O1"),
        "https://example.org/play/q/save-then-publish/#1/O1"
    );
    // The page of the preset would show another program.
    let edited = model.session.text.replace("1001", "1002");
    update(&mut model, Command::Edit(edited.into()));
    assert_eq!(model.session.public_link("1/s/x"), "https://example.org/play/#1/s/x");
}

#[test]
fn a_link_with_errors_does_not_show_the_verdict_of_another_program() {
    let mut model = preset("O3");
    update(&mut model, Command::EditText("scenario mine\nservice\n".into()));
    let shown = view(&open_at(&model.session.link)).verdict;
    assert_eq!(shown.verdict, Verdict::Unknown);
    assert_eq!(shown.sentence, "The program has errors, so it cannot run.");
}
