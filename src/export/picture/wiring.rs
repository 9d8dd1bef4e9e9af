//! Boxes, wires and columns of a program.

use super::cards::{CardFlow, LineId};
use super::columns::Columns;
use super::wires::{self, Wire, WireTarget};
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};
use crate::model::program::design::Design;
use crate::model::program::product::{self, Product};
use crate::model::program::{InstanceId, Party, Program, Relation, Scenario};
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

impl Node {
    /// "Payment ×2".
    pub fn name_with_count(&self) -> String {
        match self.instances.len() {
            0 | 1 => self.name.clone(),
            count => format!("{} ×{count}", self.name),
        }
    }

    /// "#2 ", to stand before a word about this instance; empty for the only one.
    pub fn number_of(&self, instance: InstanceId) -> String {
        match self.instances.len() {
            0 | 1 => String::new(),
            _ => format!("#{} ", instance - self.instances.start + 1),
        }
    }
}

/// The boxes of a program, and the wires between them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wiring {
    /// In the order in which the work reaches them.
    pub(super) nodes: Vec<Node>,
    pub(super) wires: Vec<Wire>,
    /// The same program as cards.
    pub(super) flow: CardFlow,
    pub(super) inboxes_and_outboxes: Vec<Relation>,
    pub(super) is_excerpt: bool,
}

impl Wiring {
    pub fn of(scenario: &Scenario, language: Language) -> Wiring {
        let (program, design) = (&scenario.program, Design::of(scenario));
        let wires = wires::wires(&design, language);
        let is_pattern = |table: &Relation| design.is_inbox(*table) || design.is_outbox(*table);
        let columns = columns(program, &wires).into_iter();
        let nodes = columns
            .map(|(party, column)| node(program, party, column, language))
            .collect();
        Wiring {
            nodes,
            flow: CardFlow::of(&design, &wires),
            inboxes_and_outboxes: program.relations().filter(is_pattern).collect(),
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

    pub(crate) fn is_excerpt(&self) -> bool {
        self.is_excerpt
    }

    pub(super) fn relations(&self) -> impl Iterator<Item = &(Relation, String)> {
        self.nodes.iter().flat_map(|node| &node.relations)
    }

    pub(super) fn node(&self, party: Party) -> &Node {
        let node = self.nodes.iter().find(|node| node.party == party);
        node.expect("each party of the program has a node")
    }

    pub(super) fn name_of(&self, relation: Relation) -> &str {
        let found = self.relations().find(|(other, _)| *other == relation);
        found.map_or("", |(_, name)| name)
    }

    /// "↩ Shop", for a line whose messages go back. Else empty.
    pub(super) fn answer_label(&self, line: LineId) -> String {
        let readers = self
            .flow
            .answered_by(line)
            .map(|service| &*self.node(Party::Service(service)).name);
        match Vec::from_iter(readers).join(", ") {
            names if names.is_empty() => names,
            names => format!("↩ {names}"),
        }
    }

    /// "Kafka", for a broker with the rules of a product.
    pub(super) fn product_of(&self, party: Party) -> Option<&'static str> {
        let node = self.node(party);
        node.has_product.then_some(node.kind)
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

/// Returns each party with its column, in the order of a walk along the wires.
fn columns(program: &Program, wires: &[Wire]) -> Vec<(Party, usize)> {
    let parties: Vec<Party> = program.parties().map(|(party, _)| party).collect();
    let index_of = |party: Party| parties.iter().position(|other| *other == party).unwrap_or_default();
    let mut next = vec![Vec::new(); parties.len()];
    let mut is_wired = Vec::from_iter(parties.iter().map(|party| matches!(party, Party::Service(_))));
    for wire in wires {
        let service = index_of(Party::Service(wire.service));
        let other = index_of(owner(program, wire.target));
        next[service].extend(wire.is_outward.then_some(other));
        next[other].extend(wire.is_inward.then_some(service));
        is_wired[other] = true;
    }
    let is_start = |index: &usize| match parties[*index] {
        Party::Service(service) => wires::is_start(&program.services[usize::from(service)]),
        _ => false,
    };
    let wired = Vec::from_iter((0..parties.len()).filter(|index| is_wired[*index]));
    let starts = Vec::from_iter((0..parties.len()).filter(is_start));
    let Columns { mut reached, of_box } = Columns::of(&next, &wired, &starts);

    // Stores at the end of a flow keep their order whichever step comes first: outside parties on top, as on the timeline.
    let is_end = |index: &usize| !matches!(parties[*index], Party::Service(_)) && next[*index].is_empty();
    for ends in reached.chunk_by_mut(|one, other| is_end(one) && is_end(other) && of_box[*one] == of_box[*other]) {
        ends.sort_shared_by_key(|index| (!matches!(parties[*index], Party::Outside(_)), parties[*index]));
    }
    reached.extend((0..parties.len()).filter(|index| !is_wired[*index]));
    reached.iter().map(|index| (parties[*index], of_box[*index])).collect()
}
