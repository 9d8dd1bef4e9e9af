//! The screen does not depend on the way there: after each action it equals that of the page's link, opened afresh.
//! `WAYS=2000` makes a longer run, and `WAY_SEED` names the first way.

use super::random_user::setting;
use super::user::{RandomUser, front_page};
use super::*;
use crashpoint::app::result::view::VerdictView;
use crashpoint::app::timeline::view::Timeline;
use crashpoint::export::columns::BREAK_MIN;
use crashpoint::model::program::FaultKind;

const ACTIONS: usize = 10;
const PAIR: &str = include_str!("../fixtures/page/pair.crash");

/// Result, lanes with their dots, player and picture, each as a text of many lines.
fn screen(shown: &View) -> [(&'static str, String); 4] {
    let card: &VerdictView = &shown.verdict;
    // A single fault has the dots, selected or not. The hint is for a reader who has never dragged.
    let mut timeline = Timeline {
        document: 0,
        hint: None,
        // Room that is kept free for the next drag, as far as its runs are at hand.
        reserve: 0,
        ..(*shown.timeline).clone()
    };
    // The lanes scroll along with the steps of the player.
    timeline.head.is_moved = false;
    timeline.lanes.iter_mut().for_each(|lane| lane.reserve = 0);
    if timeline.markers.len() + timeline.not_reached.len() == 1 {
        timeline.markers.iter_mut().for_each(|marker| marker.selected = false);
        timeline.not_reached.iter_mut().for_each(|fault| fault.selected = false);
    }
    let picture = &shown.picture;
    [
        ("result", format!("{card:#?}")),
        ("timeline", format!("{timeline:#?}")),
        ("player", format!("{:#?}", shown.controls)),
        (
            "picture",
            format!("{:#?}", (&picture.wiring, &picture.scene, &picture.spoken)),
        ),
    ]
}

fn first_difference(way: &str, link: &str) -> Option<String> {
    let same = way
        .lines()
        .zip(link.lines())
        .take_while(|(one, other)| one == other)
        .count();
    let around =
        |text: &str| Vec::from_iter(text.lines().skip(same.saturating_sub(4)).take(7).map(str::trim)).join(" ");
    (way != link).then(|| format!("\n  here: {}\n  link: {}", around(way), around(link)))
}

fn compare_with_link(user: &RandomUser) -> Result<(), String> {
    let mut opened = front_page(user.model.session.language);
    // The front page has a link, too, which would count as open already.
    update(&mut opened, Command::Open(Opening::Design("scenario other\n".into())));
    update(&mut opened, Command::OpenLink(user.model.session.link.clone()));
    finish(&mut opened);
    for ((part, way), (_, link)) in screen(&user.shown).into_iter().zip(screen(&view(&opened))) {
        if let Some(difference) = first_difference(&way, &link) {
            return Err(format!("the {part} differs{difference}"));
        }
    }
    Ok(())
}

/// No step stands right of a crash or pause that comes later, or left of an earlier one.
fn check_order_of_time(model: &Model, shown: &View) -> Result<(), String> {
    let run = &model.session.loaded.run;
    let stops = shown
        .timeline
        .markers
        .iter()
        .filter(|marker| matches!(marker.kind, FaultKind::Crash | FaultKind::Pause));
    for marker in stops {
        let struck = run.trace.events[run.trace.struck[marker.id].expect("it has struck") as usize].at;
        for (column, index) in run.columns.iter().zip(0..) {
            let Some(at) = column.event.map(|event| run.trace.events[event as usize].at) else {
                continue;
            };
            let is_left = 2 * index + 1 < marker.position;
            let is_right = 2 * index + 1 > marker.position;
            if is_left && at > struck + BREAK_MIN || is_right && at < struck - BREAK_MIN {
                return Err(format!(
                    "{} at {struck} ms is on the wrong side of a step at {at} ms",
                    marker.value_text
                ));
            }
        }
    }
    Ok(())
}

fn settle(user: &mut RandomUser) {
    finish(&mut user.model);
    user.send(PageMessage::Pause);
}

fn walk(seed: u64) -> Result<(), String> {
    let (mut user, mut done) = (RandomUser::new(seed), Vec::new());
    match seed % 6 {
        0 => user.open_text(&systems::system(seed)),
        3 => user.open_text(PAIR),
        _ => {}
    }
    for _ in 0..ACTIONS {
        done.push(user.change_the_run());
        settle(&mut user);
        let checked = compare_with_link(&user).and_then(|()| check_order_of_time(&user.model, &user.shown));
        let id = &user.shown.header.id;
        checked.map_err(|fault| {
            format!(
                "WAY_SEED={seed}, {id} with {:?}, after {done:?}: {fault}",
                faults(&user.model)
            )
        })?;
    }
    Ok(())
}

#[test]
fn each_way_to_a_run_leads_to_the_screen_of_its_link() {
    let first = setting("WAY_SEED", 1);
    let ways = setting("WAYS", if sample::is_whole() { 9 } else { 4 });
    let faults = Vec::from_iter((first..first + ways).filter_map(|seed| walk(seed).err()));
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

#[test]
fn dots_of_another_fault_are_found() {
    let mut user = RandomUser::new(2);
    let pause = user
        .shown
        .timeline
        .fault_filter
        .choices
        .iter()
        .find(|choice| choice.value == "pause");
    user.send(TimelineMessage::SetFaultFilter(pause.expect("a pause").filter.clone()));
    settle(&mut user);
    assert!(compare_with_link(&user).is_err());
}
