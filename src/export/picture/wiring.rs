//! Boxes, wires and columns of a program.

use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::model::program::product::{self, Product};
use crate::model::program::{InstanceId, Instruction, Party, Program, Relation, Request, Service, TriggerKind};
use crate::model::sql::Statement;
use std::collections::BTreeMap;
use std::ops::Range;

/// Instances of a service that get a box each.
const BOXES_MAX: usize = 2;
/// Instances of a service that are shown.
pub(super) const INSTANCES_MAX: usize = 4;
/// The same in an excerpt: the instance that has the item, and the one that takes over.
const FOLLOWED_INSTANCES_MAX: usize = 2;

/// A service, database, broker or outside party.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Node {
    pub party: Party,
    /// May be empty for a broker.
    pub name: String,
    /// "database"; empty for a service.
    pub kind: &'static str,
    /// The kind is the name of a broker product.
    pub has_product: bool,
    /// Of a service.
    pub instances: Range<InstanceId>,
    /// The instances are lines in one box.
    pub shares_box: bool,
    /// Number of the instances that have a box or a line.
    pub places: usize,
    /// Of a store, with their names, as declared.
    pub relations: Vec<(Relation, String)>,
    pub column: usize,
}

/// The far end of a service's wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum WireTarget {
    Relation(Relation),
    Service(u16),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Wire {
    pub service: u16,
    pub target: WireTarget,
    /// The service gets its work from there.
    pub is_inward: bool,
    /// The service sends its requests there.
    pub is_outward: bool,
    /// "publish".
    pub label: &'static str,
}

/// The boxes of a program, and the wires between them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wiring {
    /// In the order in which the work reaches them.
    pub(super) nodes: Vec<Node>,
    pub(super) wires: Vec<Wire>,
    pub(super) is_excerpt: bool,
}

impl Wiring {
    pub fn of(program: &Program, language: Language) -> Wiring {
        let mut wires = Vec::new();
        for (number, service) in (0..).zip(&program.services) {
            add_wires(program, (number, service), language, &mut wires);
        }
        let columns = columns(program, &wires).into_iter();
        let nodes = columns
            .map(|(party, column)| node(program, party, column, language))
            .collect();
        Wiring {
            nodes,
            wires,
            is_excerpt: false,
        }
    }

    /// Gives each service one box, whichever of its instances take part.
    pub(super) fn for_excerpt(mut self) -> Wiring {
        self.is_excerpt = true;
        for node in &mut self.nodes {
            node.shares_box = node.instances.len() > 1;
            node.places = node.places.min(FOLLOWED_INSTANCES_MAX);
        }
        self
    }

    pub(super) fn relations(&self) -> impl Iterator<Item = &(Relation, String)> {
        self.nodes.iter().flat_map(|node| &node.relations)
    }

    pub(super) fn node_of(&self, target: WireTarget) -> Option<usize> {
        self.nodes.iter().position(|node| match target {
            WireTarget::Service(service) => node.party == Party::Service(service),
            WireTarget::Relation(relation) => node.relations.iter().any(|(own, _)| *own == relation),
        })
    }
}

fn node(program: &Program, party: Party, column: usize, language: Language) -> Node {
    let own = program
        .relations()
        .filter(|relation| owner(program, WireTarget::Relation(*relation)) == party);
    let service = program
        .processes()
        .find(|(number, ..)| party == Party::Service(*number));
    let instances = service.map_or(0..0, |(.., instances)| instances);
    Node {
        party,
        name: name(program, party).to_owned(),
        has_product: matches!(party, Party::Broker(broker) if program.brokers[usize::from(broker)].product.is_some()),
        kind: kind(program, party, language),
        shares_box: instances.len() > BOXES_MAX,
        places: instances.len().min(INSTANCES_MAX),
        instances,
        relations: own
            .map(|relation| (relation, program.short_relation_name(relation).to_owned()))
            .collect(),
        column,
    }
}

fn kind(program: &Program, party: Party, language: Language) -> &'static str {
    match party {
        Party::Database(_) => texts::picture_database(language),
        Party::Broker(broker) => match program.brokers[usize::from(broker)].product {
            // The longest title would not fit on a phone.
            Some(product) => product.short_title().trim_start_matches("Apache "),
            None => texts::picture_broker(language),
        },
        Party::Outside(_) => texts::picture_outside(language),
        Party::Service(_) => "",
    }
}

/// Returns the words on the box of a party: "database shop", "broker". One of several brokers keeps its name.
pub(crate) fn party_title(program: &Program, party: Party, language: Language) -> String {
    let name = match party {
        Party::Outside(_) | Party::Service(_) => return program.party_name(party).to_string(),
        Party::Broker(_) if program.brokers.len() == 1 => name(program, party),
        Party::Broker(_) | Party::Database(_) => program.party_name(party),
    };
    format!("{} {name}", kind(program, party, language))
        .trim_end()
        .to_owned()
}

/// A broker that is named after a product gets no name. It would repeat the product in its box, or promise the rules of another.
fn name(program: &Program, party: Party) -> &str {
    let name = program.party_name(party);
    let is_broker = matches!(party, Party::Broker(_));
    let lower = name.to_lowercase();
    let is_named = |product: &Product| lower.contains(product.name) || product.name.strip_suffix("mq") == Some(&lower);
    if is_broker && product::all().iter().any(is_named) {
        ""
    } else {
        name
    }
}

fn owner(program: &Program, target: WireTarget) -> Party {
    match target {
        WireTarget::Service(service) => Party::Service(service),
        WireTarget::Relation(Relation::Table { database, .. } | Relation::Changes { database, .. }) => {
            Party::Database(database)
        }
        WireTarget::Relation(Relation::Queue(queue) | Relation::Dead(queue)) => {
            Party::Broker(program.queues[usize::from(queue)].broker)
        }
        WireTarget::Relation(Relation::Outside(outside)) => Party::Outside(outside),
    }
}

fn add_wires(program: &Program, (number, service): (u16, &Service), language: Language, wires: &mut Vec<Wire>) {
    let mut add = |target: WireTarget, is_inward: bool, is_new_work: bool, label: &'static str| {
        match wires
            .iter_mut()
            .find(|wire| (wire.service, wire.target) == (number, target))
        {
            // An ack or a mark uses the wire that the work came by.
            Some(wire) if is_new_work && !wire.is_inward => wire.label = label,
            Some(wire) => wire.is_outward |= is_new_work,
            None => wires.push(Wire {
                service: number,
                target,
                is_inward,
                is_outward: !is_inward,
                label,
            }),
        }
    };
    for (index, trigger) in (0..).zip(&service.triggers) {
        let (source, label) = match trigger.kind {
            TriggerKind::Receive { queue, .. } => {
                let label = match program.settings.intake(number, index) {
                    intake if intake.batch.is_some() => texts::wire_batch(language),
                    intake if intake.handlers > 1 => texts::wire_parallel(language),
                    _ => texts::wire_deliver(language),
                };
                (Some(Relation::Queue(queue)), label)
            }
            TriggerKind::Follow { database, table, .. } => {
                (Some(Relation::Table { database, table }), texts::wire_follow(language))
            }
            TriggerKind::Every(_) => (
                polled(&service.code[trigger.entry as usize..]),
                texts::wire_poll(language),
            ),
            _ => continue,
        };
        source
            .into_iter()
            .for_each(|source| add(WireTarget::Relation(source), true, false, label));
    }
    for (_, _, request) in service.requests() {
        let (label, is_new_work) = match request {
            Request::Sql { statement, .. } => match statement.main() {
                Statement::Insert(_) => (texts::wire_insert(language), true),
                Statement::Update(_) => (texts::wire_update(language), false),
                Statement::Delete(_) => (texts::wire_delete(language), false),
                _ => (texts::wire_select(language), false),
            },
            Request::Publish { .. } | Request::Redrive { .. } => (texts::wire_publish(language), true),
            _ => (texts::wire_call(language), true),
        };
        let own = targets(program, request)
            .into_iter()
            .filter(|target| *target != WireTarget::Service(number));
        own.for_each(|target| add(target, false, is_new_work, label));
    }
}

/// Returns the table that the first statement of a pass reads.
fn polled(code: &[Instruction]) -> Option<Relation> {
    code.iter()
        .take_while(|instruction| **instruction != Instruction::Done)
        .find_map(|instruction| match instruction {
            Instruction::Step {
                request: Request::Sql {
                    database, statement, ..
                },
                into: Some(_),
                ..
            } => Some(Relation::Table {
                database: *database,
                table: *statement.tables_read().first()?,
            }),
            _ => None,
        })
}

/// Returns the relations or the service that a request goes to, written tables first.
pub(super) fn targets(program: &Program, request: &Request) -> Vec<WireTarget> {
    let mut relations = program.written_by(request);
    match *request {
        Request::Sql {
            database,
            ref statement,
            ..
        } => {
            relations.extend(
                statement
                    .tables_read()
                    .into_iter()
                    .map(|table| Relation::Table { database, table }),
            );
        }
        Request::Redrive { to, .. } => relations.push(Relation::Queue(to)),
        Request::CallService { service, .. } => return vec![WireTarget::Service(service)],
        _ => {}
    }
    relations.into_iter().map(WireTarget::Relation).collect()
}

/// Returns each party with its longest way from a start, in the order of a walk along the wires. A wire that closes a circle is left out.
fn columns(program: &Program, wires: &[Wire]) -> Vec<(Party, usize)> {
    let mut next: BTreeMap<Party, Vec<Party>> = BTreeMap::new();
    for wire in wires {
        let (service, other) = (Party::Service(wire.service), owner(program, wire.target));
        next.entry(service)
            .or_default()
            .extend(wire.is_outward.then_some(other));
        next.entry(other).or_default().extend(wire.is_inward.then_some(service));
    }
    let is_called = |party: &Party| next.values().flatten().any(|other| other == party);
    let starts = |party: &Party| match party {
        Party::Service(service) => {
            let mut triggers = program.services[usize::from(*service)].triggers.iter();
            triggers.any(|trigger| matches!(trigger.kind, TriggerKind::At { .. }))
        }
        _ => false,
    };
    let all: Vec<Party> = program.parties().map(|(party, _)| party).collect();
    let wired = || {
        all.iter()
            .filter(|party| next.contains_key(party) || matches!(party, Party::Service(_)))
    };
    let (mut reached, mut finished) = (Vec::new(), Vec::new());
    for root in wired()
        .filter(|party| starts(party))
        .chain(wired().filter(|party| !is_called(party)))
        .chain(wired())
    {
        // Depth first, without recursion: a text can have a long chain of services.
        let mut path = Vec::from_iter((!reached.contains(root)).then_some(*root));
        reached.extend(&path);
        while let Some(party) = path.last() {
            match next
                .get(party)
                .into_iter()
                .flatten()
                .find(|other| !reached.contains(*other))
            {
                Some(other) => {
                    reached.push(*other);
                    path.push(*other);
                }
                None => finished.extend(path.pop()),
            }
        }
    }
    let mut columns: BTreeMap<Party, usize> = BTreeMap::new();
    for (position, party) in finished.iter().enumerate().rev() {
        let own = *columns.entry(*party).or_default();
        for other in next
            .get(party)
            .into_iter()
            .flatten()
            .filter(|other| finished[..position].contains(other))
        {
            let column = columns.entry(*other).or_default();
            *column = (*column).max(own + 1);
        }
    }
    // A party that only feeds others stands right before them, not at the far left.
    for party in &finished {
        let is_fed = columns[party] > 0;
        let first = next.get(party).into_iter().flatten().map(|other| columns[other]).min();
        columns.extend(first.filter(|_| !is_fed).map(|first| (*party, first.saturating_sub(1))));
    }
    let last = columns.values().copied().max().unwrap_or_default();
    let unwired: Vec<Party> = all.iter().copied().filter(|party| !reached.contains(party)).collect();
    // Stores at the end of a flow keep their order whichever step comes first: outside parties on top, as on the timeline.
    let is_end = |party: &Party| !matches!(party, Party::Service(_)) && next.get(party).is_none_or(Vec::is_empty);
    for ends in reached.chunk_by_mut(|one, other| is_end(one) && is_end(other) && columns[one] == columns[other]) {
        ends.sort_shared_by_key(|party| (!matches!(party, Party::Outside(_)), *party));
    }
    let placed = reached.into_iter().chain(unwired);
    placed
        .map(|party| (party, columns.get(&party).copied().unwrap_or(last)))
        .collect()
}
