//! A system is built by clicks on the picture: the menus of its boxes, additions, renamings and removals.

mod additions;
mod called_services;
mod connections;
mod menus;
mod misleading_names;
mod own_names;
mod paired_fields;
mod random_builder;
mod removals;
mod renamings;
pub mod repairs;
mod respelled;
mod sagas;

use super::*;
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::app::saved::SavedMessage;
use crashpoint::app::switches::view::{AdditionView, MenuView};
use crashpoint::app::switches::{MenuMessage, SwitchesMessage};
use crashpoint::engine::simulation::{EVENTS_MAX, end_of, run};
use crashpoint::judge::verdict::judge;
use crashpoint::language::parse;
use std::rc::Rc;

/// The number of entries in *New*. The first is "Build it by clicking".
const TEMPLATES: usize = 11;

fn stories() -> impl Iterator<Item = &'static str> + Clone {
    PATTERNS.iter().flat_map(|pattern| pattern.stories).copied()
}

fn template(index: usize) -> Model {
    let mut model = open_at("");
    update(&mut model, SavedMessage::New(index));
    model
}

fn click(model: &mut Model, message: MenuMessage) {
    update(model, SwitchesMessage::Menu(message));
}

/// The open menu, once it is complete.
fn menu(model: &mut Model) -> Rc<MenuView> {
    while model.switches.needs_row(&model.session) || model.switches.needs_additions(&model.session) {
        update(model, PageMessage::NextSlice);
    }
    let switches = crashpoint::app::switches::view::view(&model.switches, &model.session);
    switches.menu.expect("an open menu")
}

fn open_menu(model: &mut Model, part: &str) -> Rc<MenuView> {
    click(model, MenuMessage::Open(part.to_owned()));
    menu(model)
}

/// The keys of all services, tables, queues and outside parties, as *Design* lists them.
fn parts(model: &mut Model) -> Vec<String> {
    update(model, SwitchesMessage::OpenDesign(None));
    let groups = menu(model).groups.clone();
    let keys = groups.into_iter().filter_map(|group| Some(group.part?.0));
    keys.filter(|key| !key.starts_with("broker:") && !key.starts_with("database:"))
        .collect()
}

/// The same, with each input in place of a service that has several.
fn places_to_add(model: &mut Model) -> Vec<String> {
    let mut places = Vec::new();
    for part in parts(model) {
        click(model, MenuMessage::Open(part.clone()));
        let switches = crashpoint::app::switches::view::view(&model.switches, &model.session);
        match switches.menu.map_or(0, |menu| menu.inputs.len()) {
            0 => places.push(part),
            inputs => places.extend((0..inputs).map(|input| format!("{part}/{input}"))),
        }
    }
    places
}

fn offered(menu: &MenuView) -> Vec<AdditionView> {
    menu.additions
        .iter()
        .flat_map(|group| group.additions.clone())
        .collect()
}

fn kinds(model: &mut Model, part: &str) -> Vec<&'static str> {
    offered(&open_menu(model, part))
        .iter()
        .map(|addition| addition.kind)
        .collect()
}

/// Makes the first addition of this kind or with this label, and returns the key of the part or input whose menu is open then.
fn add(model: &mut Model, part: &str, kind: &str) -> String {
    let additions = offered(&open_menu(model, part));
    let Some(addition) = additions
        .iter()
        .find(|addition| addition.kind == kind || addition.label == kind)
    else {
        panic!("{part} offers no {kind}: {additions:?}\n{}", model.session.text)
    };
    click(model, MenuMessage::Add(addition.number));
    menu(model).part.clone().expect("the menu of a box").selected
}

/// Returns the note of the menu, which is empty if all is well.
fn rename(model: &mut Model, part: &str, name: &str) -> String {
    click(model, MenuMessage::Open(part.to_owned()));
    click(model, MenuMessage::Rename(name.to_owned()));
    note(model)
}

/// The same for a removal.
fn remove(model: &mut Model, part: &str) -> String {
    click(model, MenuMessage::Open(part.to_owned()));
    click(model, MenuMessage::Remove);
    note(model)
}

fn note(model: &Model) -> String {
    let switches = crashpoint::app::switches::view::view(&model.switches, &model.session);
    switches.menu.map_or_else(String::new, |menu| menu.note.clone())
}

/// The shop sends an event, a warehouse and a billing service each get it, and billing sends a mail.
fn shop_with_two_consumers() -> Model {
    let mut model = template(0);
    let queue = add(&mut model, "service:Shop", "event");
    add(&mut model, &queue, "consumer");
    let billing = add(&mut model, &queue, "copy");
    add(&mut model, &billing, "mail");
    model
}

fn set_switch(model: &mut Model, service: &str, kind: &str, choice: &str) {
    open_menu(model, &format!("service:{service}"));
    update(model, SwitchesMessage::Toggle(format!("{kind}:{service}")));
    update(model, SwitchesMessage::Take(choice.to_owned()));
    update(model, Command::EditDone);
}

/// The first lines of the promises that the run without faults breaks.
fn broken_promises(text: &str) -> Vec<String> {
    let scenario = parse(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    let findings = judge(&scenario, &end_of(&scenario.program, &[], 20_000).0).into_iter();
    let lines = findings.filter_map(|finding| text.lines().nth(finding.line as usize - 1));
    lines.map(str::to_owned).collect()
}

/// The whole run of a text, with its faults.
fn trace_of(text: &str) -> String {
    let scenario = parse(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    let faults = Vec::from_iter(scenario.faults.iter().map(|line| line.fault.clone()));
    run(&scenario.program, &faults, EVENTS_MAX).canonical()
}

/// Checks that the runs of two texts differ only in words that have the new name in them.
fn assert_same_run(before: &str, after: &str, part: &str, new_name: &str) {
    let words = |text: &str| {
        let trace = trace_of(text);
        let words = trace.split(|character: char| !character.is_alphanumeric() && !"_-.".contains(character));
        Vec::from_iter(words.map(str::to_owned))
    };
    let (expected, found) = (words(before), words(after));
    let pairs = expected.iter().zip(&found);
    let mut differing = pairs.filter(|(old, new)| old != new && !new.to_lowercase().contains(new_name));
    assert_eq!(differing.next(), None, "{part}\n{after}");
    assert_eq!(expected.len(), found.len(), "{part}\n{after}");
}

fn assert_has_lines(model: &Model, lines: &str) {
    let text = &model.session.text;
    assert!(text.contains(lines), "missing:\n{lines}\nin:\n{text}");
}
