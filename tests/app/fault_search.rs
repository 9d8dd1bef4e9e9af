//! The search and the map of pairs: what is asked, what comes in, what goes onto the timeline, and what an edit ends.

use super::*;
use crashpoint::app::core::search_protocol::{SearchRequest, SearchUpdate, WorkerCommand};
use crashpoint::app::fault_search::view::FaultSearchView;
use crashpoint::app::fault_search::worker::SearchWorker;
use crashpoint::app::fault_search::{FaultSearchMessage, TAB};
use crashpoint::app::{Redraw, redraw};
use crashpoint::engine::simulation::FaultFilter;
use crashpoint::model::program::FaultKind;

fn find(model: &mut Model, find: FaultSearchMessage) -> Vec<Effect> {
    update(model, find)
}

fn shown(model: &Model) -> FaultSearchView {
    (*view(model).search).clone()
}

/// The order to begin that is among the effects.
fn begun(effects: &[Effect]) -> (u32, SearchRequest) {
    let order = effects.iter().find_map(|effect| match effect {
        Effect::Search(WorkerCommand::Begin { round, request }) => Some((*round, request.clone())),
        _ => None,
    });
    order.expect("a search begins")
}

/// All updates of a search, encoded and decoded as for a web worker.
fn all_news(ask: &SearchRequest) -> Vec<SearchUpdate> {
    news_in_slices(ask, 20_000)
}

fn news_in_slices(ask: &SearchRequest, work: u64) -> Vec<SearchUpdate> {
    let ask = SearchRequest::unpack(&ask.pack()).expect("what was packed");
    let mut worker = SearchWorker::begin(&ask).expect("a text without errors");
    let mut updates = Vec::new();
    loop {
        let next = worker.advance(work);
        updates.push(SearchUpdate::unpack(&next.pack()).expect("what was packed"));
        if next.answer.is_some() {
            return updates;
        }
    }
}

/// Begins and hears everything.
fn run_to_the_end(model: &mut Model, beginning: FaultSearchMessage) {
    update(model, Command::SelectTab(TAB));
    let (round, ask) = begun(&find(model, beginning));
    for updates in all_news(&ask) {
        find(model, FaultSearchMessage::Update { round, update: updates });
    }
    assert!(!shown(model).running);
}

#[test]
fn search_updates_change_only_the_search_panel() {
    let mut model = preset("O10");
    update(&mut model, Command::SelectTab(TAB));
    let (round, ask) = begun(&find(&mut model, FaultSearchMessage::Map));
    let all = news_in_slices(&ask, 1_000);
    assert!(all.len() > 1, "it takes several slices");
    let last = all.len() - 1;
    for (index, updates) in all.into_iter().enumerate() {
        let before = view(&model);
        let other = FaultSearchMessage::Update {
            round: round + 1,
            update: updates.clone(),
        };
        assert_eq!(find(&mut model, other), [], "of another search");
        let effects = find(&mut model, FaultSearchMessage::Update { round, update: updates });
        let told = |order| effects.contains(&Effect::Search(order));
        assert_eq!(
            (told(WorkerCommand::Shown), told(WorkerCommand::End)),
            (index < last, index == last)
        );
        assert_eq!(redraw(&model, &before, Redraw::Search), view(&model));
    }
}

fn only(model: &mut Model, kinds: &[FaultFilter]) {
    for kind in FaultFilter::all() {
        find(model, FaultSearchMessage::Kind(kind.clone(), kinds.contains(&kind)));
    }
}

#[test]
fn one_crash_loses_the_order_that_is_saved_first() {
    let mut model = preset("O1");
    only(&mut model, &[FaultFilter::CRASH]);
    run_to_the_end(&mut model, FaultSearchMessage::Begin);
    let said = shown(&model).answer;
    assert_eq!(
        said,
        "One fault is enough: Shop crashes after the commit. Lost. Order 1001 is saved, but its event was never sent."
    );
    assert!(shown(&model).can_place);
}

#[test]
fn a_found_combination_is_shown_on_the_timeline_as_one_undo_step() {
    let mut model = preset("O1");
    update(&mut model, TimelineMessage::RemoveMarker(0));
    let before = model.session.text.clone();
    only(&mut model, &[FaultFilter::CRASH]);
    run_to_the_end(&mut model, FaultSearchMessage::Begin);
    find(&mut model, FaultSearchMessage::PlaceResult);
    assert_eq!(faults(&model), ["crash after Shop.commit.1 restart 5s"]);
    assert_eq!(verdict(&model), LOST);
    assert!(!shown(&model).is_outdated, "crashes are no part of what was searched");
    update(&mut model, Command::Undo);
    assert_eq!(model.session.text, before);
}

#[test]
fn the_answer_replaces_a_healthy_run_on_the_timeline_by_itself() {
    let mut model = preset("O1");
    update(&mut model, TimelineMessage::RemoveMarker(0));
    update(&mut model, Command::SelectTab(crashpoint::app::fault_search::TAB));
    only(&mut model, &[FaultFilter::CRASH]);
    run_to_the_end(&mut model, FaultSearchMessage::Begin);
    assert_eq!(verdict(&model), LOST);
    update(&mut model, Command::Undo);
    assert!(faults(&model).is_empty());
}

/// A second process finishes the work of the first: it takes two crashes to lose the order.
const TWO_TRIES: &str = "\
scenario T

database shop
  table orders (id int primary key)
broker rabbit
  queue events

service First on shop
  at 0s
    insert into orders (id) values (1)
    publish events (id = 1)
service Second on shop
  at 10s
    rows = select id from orders
    for row in rows
      publish events (id = row.id)

promise at least one rabbit.events for each shop.orders matching effect.id = cause.id
";

#[test]
fn two_faults_are_found_if_no_single_one_breaks_a_promise() {
    let mut model = text(TWO_TRIES);
    only(&mut model, &[FaultFilter::CRASH]);
    run_to_the_end(&mut model, FaultSearchMessage::Begin);
    let said = shown(&model).answer;
    assert!(
        said.starts_with(
            "It takes both: First crashes after the insert into orders; Second crashes before the select from orders"
        ),
        "{said}"
    );
    find(&mut model, FaultSearchMessage::PlaceResult);
    assert_eq!(faults(&model).len(), 2);
    assert_eq!(verdict(&model), LOST);
    find(&mut model, FaultSearchMessage::UpTo(1));
    run_to_the_end(&mut model, FaultSearchMessage::Begin);
    let said = shown(&model).answer;
    assert!(
        said.starts_with("None of the chosen faults breaks a promise on its own"),
        "{said}"
    );
}

#[test]
fn the_map_has_a_cell_for_each_pair_that_adds_both_faults() {
    let mut model = text(TWO_TRIES);
    only(&mut model, &[FaultFilter::CRASH]);
    run_to_the_end(&mut model, FaultSearchMessage::Map);
    let map = shown(&model).map.expect("a map");
    // First: before and after insert, after publish; Second: before and after select, after publish.
    assert_eq!(map.size, 6);
    let cells: usize = map.groups.iter().map(|group| group.count).sum();
    assert_eq!(cells, 21, "a triangle of six with its edge");
    let of = |slug: &str| {
        let group = map.groups.iter().find(|group| group.slug == slug)?;
        let stretches = group.stretches.iter();
        let cells = stretches.flat_map(|stretch| stretch.columns.clone().map(|column| (stretch.row, column)));
        let cells: Vec<(usize, usize)> = cells.collect();
        assert_eq!(cells.len(), group.count);
        Some(cells)
    };
    let lost = vec![(3, 1), (4, 1)];
    assert_eq!(of("lost"), Some(lost), "saved and not sent, and never sent again");
    assert_eq!(of("pending"), None);
    // A process that is started again does not get its request again: what comes after is not reached, three pairs of each
    // process. And what was never saved is never published.
    assert_eq!(of("impossible").map(|cells| cells.len()), Some(7));
    find(&mut model, FaultSearchMessage::SelectPair(3, 1));
    let sentence = shown(&model).map.expect("a map").sentence.clone();
    assert!(
        sentence.contains("First crashes after the insert into orders") && sentence.contains("Lost."),
        "{sentence}"
    );
    let past = model.session.text.clone();
    find(&mut model, FaultSearchMessage::PlacePair(3, 1));
    assert_eq!((faults(&model).len(), verdict(&model)), (2, LOST));
    assert!(!shown(&model).is_outdated);
    find(&mut model, FaultSearchMessage::PlacePair(2, 2));
    assert_eq!(
        faults(&model),
        ["crash after First.publish-events.1 restart 5s"],
        "another pair takes the place of the first"
    );
    update(&mut model, Command::Undo);
    update(&mut model, Command::Undo);
    assert_eq!(model.session.text, past);
}

#[test]
fn faults_added_from_a_result_do_not_make_it_outdated() {
    let mut model = preset("O1");
    update(&mut model, TimelineMessage::RemoveMarker(0));
    only(&mut model, &[FaultFilter::of_kind(FaultKind::LoseRequest)]);
    run_to_the_end(&mut model, FaultSearchMessage::Map);
    find(&mut model, FaultSearchMessage::PlacePair(0, 1));
    assert_eq!(faults(&model).len(), 2, "{:?}", faults(&model));
    assert!(!shown(&model).is_outdated);
    update(&mut model, TimelineMessage::RemoveMarker(0));
    assert!(!shown(&model).is_outdated, "taking one away again changes nothing");
}

#[test]
fn cells_are_pending_until_their_result_arrives() {
    let mut model = text(TWO_TRIES);
    update(&mut model, Command::SelectTab(TAB));
    let (round, ask) = begun(&find(&mut model, FaultSearchMessage::Map));
    let mut worker = SearchWorker::begin(&ask).expect("a text without errors");
    let map = loop {
        let updates = worker.advance(20);
        assert!(updates.answer.is_none(), "not at the end yet");
        find(&mut model, FaultSearchMessage::Update { round, update: updates });
        match shown(&model).map {
            Some(map) if map.size > 1 => break map,
            _ => {}
        }
    };
    assert!(map.groups.iter().any(|group| group.slug == "pending"));
    assert!(
        map.groups.iter().all(|group| group.slug != "impossible"),
        "nothing is claimed before the end"
    );
}

#[test]
fn updates_of_an_earlier_search_are_ignored() {
    let mut model = text(TWO_TRIES);
    update(&mut model, Command::SelectTab(TAB));
    let (old, ask) = begun(&find(&mut model, FaultSearchMessage::Begin));
    let updates = all_news(&ask);
    find(&mut model, FaultSearchMessage::Cancel);
    let (round, _) = begun(&find(&mut model, FaultSearchMessage::Begin));
    assert_ne!(round, old);
    for updates in updates {
        find(
            &mut model,
            FaultSearchMessage::Update {
                round: old,
                update: updates,
            },
        );
    }
    assert!(shown(&model).running && shown(&model).answer.is_empty());
    find(
        &mut model,
        FaultSearchMessage::Failed {
            round: old,
            reason: "gone".to_owned(),
        },
    );
    assert!(shown(&model).running);
    find(
        &mut model,
        FaultSearchMessage::Failed {
            round,
            reason: "no workers here".to_owned(),
        },
    );
    assert!(
        shown(&model).stage.contains("no workers here"),
        "{}",
        shown(&model).stage
    );
}

#[test]
fn an_edit_stops_a_search_with_a_notice_and_a_drag_does_not() {
    let mut model = preset("O1");
    update(&mut model, Command::SelectTab(TAB));
    begun(&find(&mut model, FaultSearchMessage::Begin));
    update(&mut model, TimelineMessage::DragStart(0));
    let effects = update(&mut model, TimelineMessage::DragTo(1));
    assert!(!effects.contains(&Effect::Search(WorkerCommand::End)));
    update(&mut model, TimelineMessage::DragEnd);
    assert!(
        shown(&model).running,
        "a crash that moved is no part of what is searched"
    );
    let edited = model.session.text.replace("1001", "1002");
    let effects = update(&mut model, Command::EditText(edited.as_str().into()));
    assert!(effects.contains(&Effect::Search(WorkerCommand::End)));
    assert!(!shown(&model).running && shown(&model).is_outdated);
    assert_eq!(
        shown(&model).stage,
        "The search was stopped because the program has changed."
    );
}

#[test]
fn a_result_is_marked_as_outdated_until_its_text_is_back() {
    let mut model = preset("O1");
    only(&mut model, &[FaultFilter::CRASH]);
    run_to_the_end(&mut model, FaultSearchMessage::Begin);
    let edited = model.session.text.replace("1001", "1002");
    update(&mut model, Command::EditText(edited.as_str().into()));
    assert!(shown(&model).is_outdated);
    update(&mut model, Command::Undo);
    assert!(!shown(&model).is_outdated);
}

#[test]
fn pause_and_resume_are_sent_once() {
    let mut model = preset("O1");
    update(&mut model, Command::SelectTab(TAB));
    assert_eq!(find(&mut model, FaultSearchMessage::Pause), [], "nothing goes on");
    begun(&find(&mut model, FaultSearchMessage::Begin));
    assert_eq!(
        find(&mut model, FaultSearchMessage::Pause),
        [Effect::Search(WorkerCommand::Pause)]
    );
    assert_eq!(find(&mut model, FaultSearchMessage::Pause), []);
    assert!(shown(&model).paused);
    assert_eq!(
        find(&mut model, FaultSearchMessage::Resume),
        [Effect::Search(WorkerCommand::Resume)]
    );
    assert_eq!(
        find(&mut model, FaultSearchMessage::Cancel),
        [Effect::Search(WorkerCommand::End)]
    );
    assert_eq!(find(&mut model, FaultSearchMessage::Resume), []);
}

#[test]
fn a_search_needs_a_fault_kind_and_a_valid_text() {
    let mut model = preset("O1");
    update(&mut model, Command::SelectTab(TAB));
    only(&mut model, &[]);
    assert!(shown(&model).locked);
    assert_eq!(find(&mut model, FaultSearchMessage::Begin), []);
    only(&mut model, &[FaultFilter::of_kind(FaultKind::Pause)]);
    update(&mut model, Command::EditText("not a scenario".into()));
    assert!(shown(&model).locked);
    assert_eq!(find(&mut model, FaultSearchMessage::Map), []);
    assert_eq!(view(&model).notices.len(), 1);
}

#[test]
#[ignore = "slow: make test-all"]
fn an_endless_run_is_stopped_at_its_budget() {
    // It is given back again and again, and each time a crash can fall before and after.
    let poison = "scenario F\n\nbroker b\n  queue q attempts 999999\n\nservice S\n  at 0s publish q (id = 1)\n\n\
                  service R\n  receive q as m\n    nack m\n\npromise no b.q\n";
    let mut model = text(poison);
    run_to_the_end(&mut model, FaultSearchMessage::Map);
    let said = shown(&model).answer;
    assert!(said.starts_with("The search took too long"), "{said}");
    assert!(said.contains("unknown: "), "{said}");
}

#[test]
fn pauses_and_lost_replies_are_tried_by_default_and_the_other_kinds_are_named() {
    let mut model = preset("O10");
    update(&mut model, Command::SelectTab(TAB));
    let chosen = shown(&model).kinds.into_iter().filter(|kind| kind.chosen);
    let chosen: Vec<String> = chosen.map(|kind| kind.kind.name()).collect();
    assert_eq!(chosen, ["crash", "pause", "lose-reply"]);
    find(&mut model, FaultSearchMessage::UpTo(1));
    run_to_the_end(&mut model, FaultSearchMessage::Begin);
    let view = shown(&model);
    let (_, untried) = view.answer.split_once("Not tried: ").expect(&view.answer);
    let named: Vec<&str> = untried.trim_end_matches('.').split(", ").collect();
    let others = view.kinds.iter().filter(|kind| !kind.chosen);
    assert_eq!(named, others.map(|kind| &*kind.label).collect::<Vec<_>>());
}

#[test]
fn a_new_scenario_opens_with_its_program_and_without_the_old_result() {
    let mut model = preset("O1");
    only(&mut model, &[FaultFilter::CRASH]);
    run_to_the_end(&mut model, FaultSearchMessage::Begin);
    assert_ne!(shown(&model).answer, "");
    update(&mut model, crashpoint::app::saved::SavedMessage::New(5));
    assert_eq!(model.session.tab, crashpoint::app::editor::TAB);
    update(&mut model, Command::SelectTab(TAB));
    assert_eq!(shown(&model).answer, "");
}
