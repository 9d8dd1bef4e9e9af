//! Random input: nothing panics, the page always shows the run of its text, and the address is always its link.

use super::*;
use crashpoint::app::comparison;
use crashpoint::app::core::session::Overlay;
use crashpoint::app::data::{self, DataMessage};
use crashpoint::app::fault_search::{self, FaultSearchMessage};
use crashpoint::app::lesson::{LessonMessage, keys::LessonKey};
use crashpoint::app::switches::SwitchesMessage;
use crashpoint::app::timeline::keys::MarkerKey;
use crashpoint::change::edits::moves::Direction;
use crashpoint::engine::simulation::FaultFilter;
use crashpoint::export::link;
use crashpoint::model::program::FaultKind;
use crashpoint::model::program::{Point, Side, StepName};
use proptest::prelude::*;

fn message() -> impl Strategy<Value = PageMessage> {
    let id = prop::sample::select(vec![
        "O1",
        "O2",
        "O3",
        "O5",
        "O10",
        "O11-skip",
        "O13",
        "C01",
        "nothing",
        "faulty-line",
        "silent-bank",
    ]);
    let key = prop::sample::select(vec![
        MarkerKey::Left,
        MarkerKey::Right,
        MarkerKey::Home,
        MarkerKey::End,
        MarkerKey::PageUp,
        MarkerKey::PageDown,
        MarkerKey::Delete,
        MarkerKey::Menu,
    ]);
    let kinds = FaultKind::ALL.to_vec();
    let (marker, at) = (0..3_usize, -5..60_i32);
    let markers = prop_oneof![
        (0..6_usize, 0..8_usize)
            .prop_map(|(lane, point)| TimelineMessage::PutMarker { lane, point })
            .prop_map(PageMessage::from),
        (0..6_usize, 0..8_usize)
            .prop_map(|(lane, point)| TimelineMessage::AddMarker { lane, point })
            .prop_map(PageMessage::from),
        (1..60_u32)
            .prop_map(|line| Command::Gutter { line })
            .prop_map(PageMessage::from),
        (marker.clone(), key)
            .prop_map(|(marker, key)| TimelineMessage::Key { marker, key })
            .prop_map(PageMessage::from),
        (marker.clone(), prop::sample::select(kinds))
            .prop_map(|(marker, kind)| TimelineMessage::SetKind { marker, kind })
            .prop_map(PageMessage::from),
        (
            marker.clone(),
            prop::sample::select(vec![Side::Before, Side::During, Side::After])
        )
            .prop_map(|(marker, side)| TimelineMessage::SetSide { marker, side })
            .prop_map(PageMessage::from),
        (marker.clone(), prop::option::of(0..60_000_i64))
            .prop_map(|(marker, restart)| TimelineMessage::SetRestart { marker, restart })
            .prop_map(PageMessage::from),
        marker
            .clone()
            .prop_map(TimelineMessage::RemoveMarker)
            .prop_map(PageMessage::from),
        prop::option::of(marker.clone())
            .prop_map(Command::Select)
            .prop_map(PageMessage::from),
    ];
    let drag = prop_oneof![
        marker.clone().prop_map(TimelineMessage::DragStart),
        at.clone().prop_map(TimelineMessage::DragTo),
        Just(TimelineMessage::DragEnd),
        Just(TimelineMessage::DragCancel),
    ]
    .prop_map(PageMessage::from);
    let head = prop_oneof![
        Just(PlaybackMessage::StepForward).prop_map(PageMessage::from),
        Just(PlaybackMessage::StepBack).prop_map(PageMessage::from),
        Just(PlaybackMessage::ToStart).prop_map(PageMessage::from),
        Just(PlaybackMessage::PlayPause).prop_map(PageMessage::from),
        Just(PlaybackMessage::Tick).prop_map(PageMessage::from),
        at.prop_map(Command::Scrub).prop_map(PageMessage::from),
        (0..40_u32)
            .prop_map(|event| Command::MovePlayHead(PlayHead::after_event(event)))
            .prop_map(PageMessage::from),
    ];
    let page = prop_oneof![
        id.prop_map(|id| Command::Open(Opening::Preset(id.into())))
            .prop_map(PageMessage::from),
        Just(Command::Undo).prop_map(PageMessage::from),
        Just(Command::Redo).prop_map(PageMessage::from),
        Just(Command::OpenLink("1/broken".into())).prop_map(PageMessage::from),
        Just(Command::EditText("scenario X".into())).prop_map(PageMessage::from),
        Just(Command::EditText("not a scenario".into())).prop_map(PageMessage::from),
        Just(Command::Type("scenario Y".into())).prop_map(PageMessage::from),
        Just(Command::Act("add-crash")).prop_map(PageMessage::from),
        Just(Command::Show(Some(Overlay::Picker))).prop_map(PageMessage::from),
        marker
            .prop_map(|marker| Command::Show(Some(Overlay::Menu(marker))))
            .prop_map(PageMessage::from),
        prop::sample::select(vec![None, Some("rabbitmq"), Some("sqs-fifo"), Some("kafka")])
            .prop_map(|product| {
                DataMessage::SetProduct {
                    broker: "rabbit".into(),
                    product: product.map(Into::into),
                }
            })
            .prop_map(PageMessage::from),
        Just(Command::SelectTab(crashpoint::app::result::TAB)).prop_map(PageMessage::from),
        Just(Command::SelectTab(comparison::TAB)).prop_map(PageMessage::from),
        Just(Command::SetLanguage(Language::De)).prop_map(PageMessage::from),
        Just(Command::Share).prop_map(PageMessage::from),
        Just(PageMessage::NextSlice).prop_map(PageMessage::from),
        prop::sample::select(vec![FaultKind::LoseReply, FaultKind::Pause])
            .prop_map(|kind| {
                TimelineMessage::SetFaultFilter(FaultFilter {
                    kind,
                    ..FaultFilter::CRASH
                })
            })
            .prop_map(PageMessage::from),
        prop::sample::select(vec![
            FaultSearchMessage::Begin,
            FaultSearchMessage::Map,
            FaultSearchMessage::Pause,
            FaultSearchMessage::Cancel,
            FaultSearchMessage::PlaceResult,
            FaultSearchMessage::SelectPair(1, 0),
            FaultSearchMessage::PlacePair(0, 2),
            FaultSearchMessage::Kind(FaultFilter::CRASH, false),
        ])
        .prop_map(PageMessage::from),
        Just(Command::SelectTab(fault_search::TAB)).prop_map(PageMessage::from),
        (0..4_u32).prop_map(Command::ConfirmReplace).prop_map(PageMessage::from),
    ];
    let designs = prop_oneof![
        Just(Command::SelectTab(comparison::TAB)).prop_map(PageMessage::from),
        Just(Command::SelectTab(data::TAB)).prop_map(PageMessage::from),
        prop::sample::select(vec!["O1", "I1", "nothing"])
            .prop_map(|id| ComparisonMessage::AddDesign(id.into()))
            .prop_map(PageMessage::from),
        (0..7_usize)
            .prop_map(ComparisonMessage::RemoveDesign)
            .prop_map(PageMessage::from),
        (0..7_usize, any::<bool>())
            .prop_map(|(design, later)| ComparisonMessage::ShiftDesign { design, later })
            .prop_map(PageMessage::from),
        (0..4_usize)
            .prop_map(ComparisonMessage::CompareExample)
            .prop_map(PageMessage::from),
        (0..7_usize, prop::option::of(crash_point()))
            .prop_map(|(design, crash)| ComparisonMessage::OpenDesign { design, crash })
            .prop_map(PageMessage::from),
        Just(PageMessage::NextSlice).prop_map(PageMessage::from),
        Just(ComparisonMessage::CompareVariants).prop_map(PageMessage::from),
        Just(ComparisonMessage::CopyMatrix).prop_map(PageMessage::from),
    ];
    prop_oneof![3 => lesson_message(), 2 => design_message(), 4 => markers, 4 => drag, 2 => head, 2 => page, 3 => designs]
}

fn lesson_message() -> impl Strategy<Value = PageMessage> {
    let plain = prop::sample::select(vec![
        LessonMessage::ShowLessons,
        LessonMessage::Predict,
        LessonMessage::Next,
        LessonMessage::Back,
        LessonMessage::Key(LessonKey::Forward),
        LessonMessage::Leave,
        LessonMessage::Toggle("order"),
        LessonMessage::Toggle("key"),
        LessonMessage::AskForHelp("bank".to_owned()),
        LessonMessage::ShowSolution,
        LessonMessage::ShowScene,
        LessonMessage::RestoreTask,
        LessonMessage::Restart,
    ]);
    let links = prop::sample::select(vec![
        "learn/outbox",
        "learn/inbox/nothing",
        "learn/exercises/four-lines/end",
        "predict/O5",
    ]);
    let direction = prop::sample::select(vec![Direction::Earlier, Direction::Later]);
    prop_oneof![
        4 => plain.prop_map(PageMessage::from),
        2 => links.prop_map(|link| Command::OpenLink(link.into()).into()),
        2 => (0..5_usize).prop_map(|answer| LessonMessage::Answer(answer).into()),
        1 => (0..60_u32).prop_map(|line| LessonMessage::PointAt(line).into()),
        1 => (0..60_u32, direction).prop_map(|(line, direction)| LessonMessage::Move(line, direction).into()),
        3 => Just(PageMessage::NextSlice),
    ]
}

fn design_message() -> impl Strategy<Value = PageMessage> {
    let key = prop::sample::select(vec![
        "outbox:Shop",
        "broker:rabbit",
        "inbox:Warehouse",
        "lease:events",
        "nothing",
    ]);
    let choice = prop::sample::select(vec!["on", "off", "kafka", "nothing"]);
    prop_oneof![
        key.prop_map(|key| PageMessage::from(SwitchesMessage::Toggle(key.to_owned()))),
        choice.prop_map(|choice| PageMessage::from(SwitchesMessage::Take(choice.to_owned()))),
        (-1..90_000_i64).prop_map(|value| PageMessage::from(SwitchesMessage::Slide(value))),
        (-1..90_000_i64).prop_map(|value| PageMessage::from(SwitchesMessage::SetValue(value))),
        Just(PageMessage::from(SwitchesMessage::SlideEnd)),
        any::<bool>().prop_map(|later| PageMessage::from(TimelineMessage::MoveStep { later })),
    ]
}

/// After one of the steps that some of the scenarios have.
fn crash_point() -> impl Strategy<Value = Point> {
    let step = prop::sample::select(vec![
        ("Shop", "commit"),
        ("Relay", "mark"),
        ("Claims", "ack-m"),
        ("Nobody", "nothing"),
    ]);
    (step, 1..3_u32).prop_map(|((service, step), visit)| Point {
        side: Side::After,
        step: StepName {
            service: service.into(),
            instance: 1,
            step: step.into(),
            visit,
        },
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow: make test-all"]
    fn random_messages_never_panic(messages in prop::collection::vec(message(), 1..40)) {
        let mut model = open_at("");
        for message in messages {
            update(&mut model, message.clone());
            let shown = view(&model);
            prop_assert_eq!(&*shown.editor.text, &*model.session.text);
            if !shown.verdict.outdated && !model.session.cover.hides_run() {
                let scenario = crashpoint::language::parse(&model.session.text);
                prop_assert!(scenario.is_ok(), "{:?} wrote a text that cannot be read: {}", message, model.session.text);
                let places = shown.timeline.markers.len() + shown.timeline.not_reached.len();
                prop_assert_eq!(places, faults(&model).len(), "a fault is shown nowhere, or twice");
            }
            if !model.session.is_dragging() && !shown.share.fragment.starts_with("learn") {
                let shared = link::decode(&shown.share.fragment).expect("the page's own link").content;
                prop_assert_eq!(&*shared.text, &*model.session.text, "after {:?}", message);
            }
        }
        update(&mut model, TimelineMessage::DragCancel);
        while view(&model).header.can_undo {
            update(&mut model, Command::Undo);
        }
        prop_assert_eq!(&model.session.text, &open_at("").session.text);
    }
}
