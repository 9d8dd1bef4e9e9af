//! The open menu, in words.

use super::{EntryView, RowView};
use crate::app::core::session::Session;
use crate::app::switches::menu::{MENU, MenuNote};
use crate::app::switches::state::SwitchesState;
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::change::edits::building::{AdditionKind, Additions, NameProblem, Named, Obstacle, Proposal};
use crate::model::program::Program;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MenuView {
    /// Changes with each menu that is opened.
    pub number: u32,
    /// "Warehouse, service", or "Design".
    pub title: String,
    /// None for *Design*.
    pub part: Option<BoxView>,
    /// The name of each input of a service that has several, and whether the additions are for that.
    pub inputs: Vec<(String, bool)>,
    pub groups: Vec<EntryGroup>,
    pub additions: Vec<AdditionGroup>,
    /// Runs are still to decide on additions.
    pub is_busy: bool,
    /// The reason for a refusal, or what a new name has changed. Mostly empty.
    pub note: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoxView {
    /// `service:Warehouse`.
    pub key: String,
    /// The key of the input that was clicked, or else the same.
    pub selected: String,
    pub name: String,
    /// "service".
    pub kind: &'static str,
    /// Its name is selected for typing over.
    pub is_new: bool,
    /// The names of the statuses that it has or sets.
    pub statuses: Vec<String>,
    /// The first of them is selected for typing over.
    pub has_new_status: bool,
    /// "Remove", or "Remove input". A database or broker has none.
    pub removal: Option<&'static str>,
    /// The kind and the name of the database of a table, or of the broker of a queue.
    pub owner: Option<(&'static str, String)>,
    /// The name of a queue's topic.
    pub topic: Option<String>,
    /// The table of a new service, whose name is offered for typing over too.
    pub saved_table: Option<String>,
    /// Key and name of each other table of a service's databases. Their lines in a card are too low for a finger.
    pub tables: Vec<(String, String)>,
    pub is_service: bool,
    /// The entry that opens the panel *Data*: "Show messages".
    pub state: Option<&'static str>,
}

/// The switches and numbers of one part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryGroup {
    /// Key and name of the part, unless the menu is its own.
    pub part: Option<(String, String)>,
    pub entries: Vec<EntryView>,
}

/// Additions that stand under one heading.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdditionGroup {
    /// "Then it also …"; may be empty.
    pub heading: String,
    pub additions: Vec<AdditionView>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdditionView {
    pub number: usize,
    /// `row`, `consumer`.
    pub kind: &'static str,
    /// "saves a row".
    pub label: String,
    /// "Publish-subscribe: each service gets every message."; may be empty.
    pub about: &'static str,
}

pub(super) fn view(state: &SwitchesState, row: Option<&RowView>, session: &Session) -> Option<MenuView> {
    if session.overlay != Some(MENU) {
        return None;
    }
    let (menu, program, language) = (&state.menu, session.loaded.program(), session.language);
    let part = menu.part_in(program);
    let is_busy = menu.is_pending(session);
    let additions = menu
        .additions
        .as_ref()
        .map_or_else(Vec::new, |additions| addition_groups(additions, program, language));
    let note = match (&menu.note, part) {
        (Some(note @ MenuNote::NotRemoved(_)), Some(part))
            if let Some((service, input)) = menu.removable_input(program) =>
        {
            let name = ServiceInput::all(program, service)[input].name(program);
            sentence(note, (part, &texts::menu_the_input(language, &name)), language)
        }
        (Some(note), Some(part)) => sentence(note, (part, part.name(program)), language),
        (None, Some(part @ (Part::Service(_) | Part::Queue(_)))) if additions.is_empty() && !is_busy => {
            texts::menu_no_additions(language, part.kind()).to_owned()
        }
        _ => String::new(),
    };
    let is_new_part = menu.is_new && menu.input.is_none();
    let is_new_service = is_new_part && menu.statuses.is_empty() || session.is_beginning_of_system();
    let saved_table = part
        .and_then(|part| Named::table_of(program, part))
        .filter(|_| is_new_service);
    Some(MenuView {
        number: menu.number,
        title: match part {
            Some(part) => format!("{}, {}", part.name(program), texts::part_kind(language, part.kind())),
            None => texts::tray_design(language).to_owned(),
        },
        part: part.map(|part| BoxView {
            key: part.key(program),
            name: part.name(program).to_owned(),
            kind: texts::part_kind(language, part.kind()),
            selected: menu.input.map_or_else(
                || part.key(program),
                |input| Part::key_of_input(&part.key(program), input),
            ),
            is_new: is_new_part,
            statuses: menu.statuses.clone(),
            has_new_status: menu.is_new && !is_new_part,
            removal: match part {
                Part::Database(_) | Part::Broker(_) => None,
                _ if menu.removable_input(program).is_some() => Some(texts::menu_remove_input(language)),
                _ => Some(texts::remove(language)),
            },
            owner: owner(part, program, language),
            topic: Named::topic_of(program, part).map(|topic| topic.name(program).to_owned()),
            saved_table: saved_table.map(|table| table.name(program).to_owned()),
            tables: tables(part, saved_table, program),
            is_service: matches!(part, Part::Service(_)),
            // The longer "Remove input" takes its place.
            state: menu
                .removable_input(program)
                .is_none()
                .then(|| texts::menu_show_state(language, part.kind())),
        }),
        inputs: part.map_or_else(Vec::new, |part| inputs(part, menu.input.unwrap_or(0), program)),
        groups: entry_groups(state, row.map_or(&[], |row| &row.entries), part, program),
        additions,
        is_busy,
        note,
    })
}

fn inputs(part: Part, chosen: usize, program: &Program) -> Vec<(String, bool)> {
    let Part::Service(service) = part else {
        return Vec::new();
    };
    let inputs = ServiceInput::all(program, service);
    let numbered = inputs.iter().enumerate().filter(|_| inputs.len() > 1);
    numbered
        .map(|(number, input)| (input.name(program), number == chosen))
        .collect()
}

fn owner(part: Part, program: &Program, language: Language) -> Option<(&'static str, String)> {
    let owner = Part::of_party(part.party(program));
    (owner != part).then(|| (texts::part_kind(language, owner.kind()), owner.name(program).to_owned()))
}

fn tables(part: Part, left_out: Option<Named>, program: &Program) -> Vec<(String, String)> {
    let Part::Service(service) = part else {
        return Vec::new();
    };
    let databases = program.services[usize::from(service)].databases.iter();
    let tables = databases.flat_map(|database| Part::Database(*database).members(program));
    tables
        .filter(|table| Some(Named::Part(*table)) != left_out)
        .map(|table| (table.key(program), table.name(program).to_owned()))
        .collect()
}

/// *Design* has a group for each part, and a database or broker one for each of its own.
fn entry_groups(
    state: &SwitchesState,
    entries: &[EntryView],
    part: Option<Part>,
    program: &Program,
) -> Vec<EntryGroup> {
    let owner = |entry: &EntryView| state.row.as_ref()?.owners.get(&entry.key);
    let entries_of = |part: Part| {
        let (key, subject) = (part.key(program), part.name(program));
        let own = entries.iter().filter(|entry| owner(entry) == Some(&key));
        Vec::from_iter(own.map(|entry| without_subject(entry, subject)))
    };
    let named = |part: Part| EntryGroup {
        part: Some((part.key(program), part.name(program).to_owned())),
        entries: entries_of(part),
    };
    let unnamed = |entries: Vec<EntryView>| (!entries.is_empty()).then_some(EntryGroup { part: None, entries });

    let Some(part) = part else {
        // The picture can leave out a part, so each has its name here.
        let has_menu = |group: &(Part, EntryGroup)| group.0.members(program).is_empty() || !group.1.entries.is_empty();
        let groups = Part::all(program).into_iter().map(|part| (part, named(part)));
        let mut groups = Vec::from_iter(groups.filter(has_menu).map(|(_, group)| group));
        groups.sort_shared_by_key(|group| group.entries.is_empty());
        let of_faults = entries.iter().filter(|entry| owner(entry).is_none());
        groups.extend(unnamed(of_faults.cloned().collect()));
        return groups;
    };
    let mut own = entries_of(part);
    // A switch stands with the input that it changes.
    let input_of = |entry: &EntryView| state.row.as_ref()?.inputs.get(&entry.key).copied();
    let chosen = state.menu.input.unwrap_or(0);
    own.retain(|entry| input_of(entry).is_none_or(|input| input == chosen));
    if let Some((name, _)) = inputs(part, chosen, program).get(chosen) {
        own = own.iter().map(|entry| without_subject(entry, name)).collect();
    }
    if let Part::Queue(_) = part {
        own.splice(..0, entries_of(Part::of_party(part.party(program))));
    }
    let members = part.members(program).into_iter().map(named);
    unnamed(own).into_iter().chain(members).collect()
}

/// "Ack" for "Ack (Payment)", and "Outbox (events)" for "Outbox (Shop, events)".
fn without_subject(entry: &EntryView, subject: &str) -> EntryView {
    let label = entry.label.replace(&format!(" ({subject})"), "");
    EntryView {
        label: label.replace(&format!("({subject}, "), "("),
        ..entry.clone()
    }
}

fn addition_groups(additions: &Additions, program: &Program, language: Language) -> Vec<AdditionGroup> {
    let heading = |kind| match kind {
        AdditionKind::Consumer | AdditionKind::OwnCopy | AdditionKind::Instance | AdditionKind::Job => "",
        AdditionKind::Reader => texts::menu_read_by(language),
        _ => texts::menu_then(language),
    };
    let view = |(number, proposal): &(usize, &Proposal)| AdditionView {
        number: *number,
        kind: proposal.kind.name(),
        label: texts::menu_addition(
            language,
            proposal.kind.name(),
            &proposal.other.map_or("", |other| other.name(program)),
        ),
        about: match proposal.kind {
            AdditionKind::OwnCopy => texts::menu_about_copy(language),
            AdditionKind::Instance => texts::menu_about_instance(language),
            AdditionKind::Consumer if proposal.replaces_promise() => texts::menu_about_promise(language),
            AdditionKind::Callback | AdditionKind::Refund | AdditionKind::Job => {
                texts::menu_about(language, proposal.kind.name())
            }
            _ => "",
        },
    };
    let offered = Vec::from_iter(additions.offered());
    let groups = offered.chunk_by(|(_, one), (_, next)| heading(one.kind) == heading(next.kind));
    groups
        .map(|group| AdditionGroup {
            heading: heading(group[0].1.kind).to_owned(),
            additions: group.iter().map(view).collect(),
        })
        .collect()
}

/// `name` is that of the part, or of its input.
fn sentence(note: &MenuNote, (part, name): (Part, &str), language: Language) -> String {
    match note {
        MenuNote::StatusNotRenamed(_, NameProblem::Spelling) => {
            texts::menu_name_spelling(language, "status").to_owned()
        }
        MenuNote::NotRenamed(_, new, NameProblem::Taken) | MenuNote::StatusNotRenamed(new, NameProblem::Taken) => {
            texts::menu_name_taken(language, new)
        }
        MenuNote::NotRenamed(_, new, NameProblem::OtherMeaning)
        | MenuNote::StatusNotRenamed(new, NameProblem::OtherMeaning) => texts::menu_name_has_meaning(language, new),
        MenuNote::NotRenamed(renamed, _, NameProblem::Spelling) => {
            texts::menu_name_spelling(language, renamed.kind()).to_owned()
        }
        MenuNote::KeptName(kept, refusal) => {
            texts::menu_kept_name(language, kept, &sentence(refusal, (part, name), language))
        }
        MenuNote::NotRemoved(Obstacle::NeededBy(other)) => texts::menu_needed_by(language, &name, other),
        MenuNote::NotRemoved(Obstacle::NeededInLine(other, line)) => {
            texts::menu_needed_in_line(language, &name, other, line)
        }
        MenuNote::ReplacedPromise(queue) => texts::menu_replaced_promise(language, queue, &name),
        MenuNote::NotRemoved(Obstacle::LastService) => texts::menu_last_service(language).to_owned(),
        MenuNote::NotAdded => texts::menu_not_added(language).to_owned(),
    }
}
