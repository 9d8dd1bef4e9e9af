//! Finds the role of each participant: from its declaration, its name and its messages.

use super::answers::answers;
use super::diagram::{DeclaredKind, Diagram, DiagramItemKind, DrawnMessage, Participant};
use super::fragments::Fragments;
use super::names;
use super::phrases::{has_sql, without_brackets};
use super::words::{Dictionary, Meaning};

/// Role of a participant in the scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartyRole {
    /// Somebody whose requests start the run: a user, a browser, a timer.
    Origin,
    Service,
    Database,
    Broker,
    /// An external system whose effects cannot be taken back.
    Outside,
    /// A cache: nothing is lost with it.
    Cache,
}

/// A participant as the scenario needs it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct DrawnParty {
    pub label: String,
    pub role: PartyRole,
    /// The role is clear from the declaration or from the name.
    pub is_named: bool,
    /// It only answers: nothing in the diagram says what it does.
    pub is_leaf: bool,
    /// It talks to a database of the diagram.
    pub has_database: bool,
    /// It tells by web hook what came out: a call only opens a payment or a session.
    pub has_hooks: bool,
    /// It reads the changes of a table.
    pub follows: bool,
    /// It sends what an outbox holds.
    pub relays: bool,
    /// A person or a browser, also if it talks to a queue itself.
    pub is_user: bool,
    pub is_timer: bool,
    /// A queue that does the work itself, as `Sidekiq` and `Celery` in many diagrams.
    pub is_queue: bool,
    /// It recognises a request that is repeated with the same key.
    pub knows_repeats: bool,
    /// A note says that its writes share a transaction.
    pub is_atomic: bool,
    /// Its name or a note says that a message is acknowledged before the work, as in a Redis list, Celery and Sidekiq.
    pub acks_on_receipt: bool,
}

impl DrawnParty {
    /// Somebody who is no participant: an external system of a note, or what sends the changes of a database.
    pub fn undrawn(label: &str, role: PartyRole) -> DrawnParty {
        DrawnParty {
            label: label.to_owned(),
            role,
            is_named: false,
            is_leaf: true,
            has_database: false,
            has_hooks: false,
            follows: role == PartyRole::Service,
            relays: false,
            is_user: false,
            is_timer: false,
            is_queue: false,
            knows_repeats: false,
            is_atomic: false,
            acks_on_receipt: false,
        }
    }
}

/// Returns the parties, and for each item whether it is an arrow that answers an earlier one.
pub(super) fn parties(
    dictionary: &Dictionary,
    diagram: &Diagram,
    fragments: &Fragments,
) -> (Vec<DrawnParty>, Vec<bool>) {
    let named = named_roles(dictionary, diagram);
    let answers = answers(dictionary, diagram, fragments, &named);
    let mut talk = vec![Talk::default(); diagram.participants.len()];
    for (item, answers) in diagram.items.iter().zip(&answers) {
        if let DiagramItemKind::Message(message) = &item.kind {
            Talk::add(&mut talk, dictionary, message, *answers, &named);
        }
    }
    let party = |(index, participant): (usize, &Participant)| {
        let meanings = dictionary.all(&participant.label);
        let is_actor = participant.declared == DeclaredKind::Actor;
        DrawnParty {
            label: match participant.label.split('(').next().unwrap_or_default().trim() {
                "" => participant.id.clone(),
                label => label.to_owned(),
            },
            role: match role(named[index], &talk[index], meanings.has(Meaning::Timer), is_actor) {
                // A repository without a database behind it is the database.
                PartyRole::Service if meanings.has(Meaning::Layer) && talk[index].is_asked && !talk[index].acts => {
                    PartyRole::Database
                }
                role => role,
            },
            is_named: named[index].is_some(),
            is_leaf: !talk[index].acts && !talk[index].writes_itself,
            has_database: talk[index].has_database,
            // A charge moves money at once, also if a web hook follows.
            has_hooks: talk[index].has_hooks && !talk[index].counts,
            follows: meanings.has(Meaning::Follows),
            relays: meanings.has(Meaning::Relays),
            is_user: named[index] == Some(PartyRole::Origin),
            is_timer: meanings.has(Meaning::Timer) || dictionary.all(&participant.id).has(Meaning::Timer),
            is_queue: named[index] == Some(PartyRole::Broker),
            is_atomic: false,
            acks_on_receipt: meanings.has(Meaning::AutoAck) && !meanings.has(Meaning::LateAck),
            knows_repeats: false,
        }
    };
    let mut parties: Vec<DrawnParty> = diagram.participants.iter().enumerate().map(party).collect();
    for (item, answers) in diagram.items.iter().zip(&answers) {
        let DiagramItemKind::Message(message) = &item.kind else {
            continue;
        };
        let is_store = matches!(parties[message.to].role, PartyRole::Database | PartyRole::Broker);
        let from = &mut parties[message.from];
        // A participant that calls a store can crash like any other service, unless it is a user.
        if is_store && !answers && from.role == PartyRole::Origin && !from.is_user {
            from.role = PartyRole::Service;
        }
    }
    (parties, answers)
}

/// The roles that declarations and names give. An `Online Store` that calls other systems before a service has spoken to it
/// is no database, nor is one that consumes and publishes.
pub(super) fn named_roles(dictionary: &Dictionary, diagram: &Diagram) -> Vec<Option<PartyRole>> {
    use PartyRole::{Broker, Database, Origin, Outside, Service};
    let named: Vec<_> = diagram
        .participants
        .iter()
        .map(|own| named_role(dictionary, own))
        .collect();
    let calls = || {
        diagram
            .messages()
            .filter(|message| !message.dotted && message.from != message.to)
    };
    let consumes = |party: usize| {
        calls().any(|call| call.to == party && named[call.from] == Some(Broker))
            && calls().any(|call| call.from == party && named[call.to] == Some(Broker))
    };
    let serves = |party: usize| {
        let mut before_asked = calls().take_while(|call| call.to != party || named[call.from] == Some(Origin));
        diagram.participants[party].declared == DeclaredKind::Plain
            && (consumes(party)
                || before_asked.any(|call| call.from == party && matches!(named[call.to], Some(Database | Outside))))
    };
    // An `Outbox` that reads a database is a relay.
    let is_outbox_table = |party: usize| {
        let words = dictionary.words(&diagram.participants[party].label);
        words.last().is_some_and(|word| word.is(Meaning::Outbox))
            && calls().any(|call| call.to == party)
            && !calls().any(|call| call.from == party && named[call.to] == Some(Database))
    };
    // Only an outside party calls a `webhook handler`, whatever its own name says.
    let calls_hook = |party: usize| {
        let participants = &diagram.participants;
        let is_handler = |to: usize| {
            let first = diagram.messages().find(|own| own.from == to || own.to == to);
            dictionary.all(&participants[to].label).has(Meaning::Hook)
                && first.is_some_and(|first| first.from == party)
                && calls().any(|call| call.from == to && matches!(named[call.to], Some(Database | Broker)))
        };
        participants[party].declared == DeclaredKind::Plain && (0..named.len()).any(|to| to != party && is_handler(to))
    };
    let role = |party: usize| match named[party] {
        None | Some(Database) if calls_hook(party) => Some(Outside),
        Some(Database) if serves(party) => Some(Service),
        None | Some(Outside) if is_outbox_table(party) => Some(Database),
        role => role,
    };
    (0..named.len()).map(role).collect()
}

/// The role that the declaration or the name gives.
fn named_role(dictionary: &Dictionary, participant: &Participant) -> Option<PartyRole> {
    match participant.declared {
        DeclaredKind::Actor => return Some(PartyRole::Origin),
        DeclaredKind::Database => return Some(PartyRole::Database),
        DeclaredKind::Queue => return Some(PartyRole::Broker),
        DeclaredKind::Plain => {}
    }
    let names = [&*participant.label, &*participant.id];
    // The text in brackets is an explanation: `Redis (Queue)`, `User (Frontend)`.
    let outside = participant.label.split('(').next().unwrap_or_default();
    let inside = participant.label.split('(').nth(1).unwrap_or_default();
    let roles = || {
        [outside, inside, names[1]]
            .into_iter()
            .filter_map(|name| role_of_name(dictionary, name))
    };
    // `PG` is short for PostgreSQL and for a payment gateway.
    let is_named_database = dictionary
        .words(&participant.label)
        .iter()
        .any(|word| word.is(Meaning::Database) && word.text != "PG");
    if participant.id == "PG" && dictionary.all(outside).has(Meaning::Effect) && !is_named_database {
        return Some(PartyRole::Outside);
    }
    // `participant DB as UserProfile`.
    if participant.id.eq_ignore_ascii_case("db") && roles().next() == Some(PartyRole::Origin) {
        return Some(PartyRole::Database);
    }
    roles()
        .find(|role| *role != PartyRole::Cache)
        .or_else(|| roles().next())
}

/// The last word decides: a `Queue Worker` is no queue. A product is itself, whatever follows.
fn role_of_name(dictionary: &Dictionary, name: &str) -> Option<PartyRole> {
    const ROLES: [(Meaning, PartyRole); 6] = [
        (Meaning::Cache, PartyRole::Cache),
        (Meaning::Acting, PartyRole::Service),
        (Meaning::Broker, PartyRole::Broker),
        (Meaning::Database, PartyRole::Database),
        (Meaning::Outside, PartyRole::Outside),
        (Meaning::User, PartyRole::Origin),
    ];
    let words = dictionary.words(name);
    let role = |word: &super::words::Word<'_>| {
        ROLES
            .iter()
            .find(|(meaning, _)| word.is(*meaning))
            .map(|(_, role)| *role)
    };
    let is_general = |word: &&super::words::Word<'_>| !word.is(Meaning::Agent) || word.is(Meaning::Acting);
    let last = words.iter().rev().find(|word| is_general(word) && role(word).is_some());
    let found = last.and_then(role)?;
    // A `Web API` is no browser.
    let is_agent = words
        .last()
        .is_some_and(|last| last.is(Meaning::Agent) && !last.is(Meaning::User));
    Some(if found == PartyRole::Origin && is_agent {
        PartyRole::Service
    } else {
        found
    })
}

/// Words of an arrow to oneself that stores something.
pub(super) const WRITES: [Meaning; 5] = [
    Meaning::Insert,
    Meaning::Update,
    Meaning::Amount,
    Meaning::Delete,
    Meaning::Effect,
];

/// Behaviour of a participant in the diagram.
#[derive(Clone, Debug, Default)]
struct Talk {
    /// It asks somebody for something, or tells it.
    acts: bool,
    /// It sends web hooks.
    has_hooks: bool,
    /// Events that it was sent, for those that it sends on.
    events: Vec<String>,
    /// It gets an arrow that is no answer.
    is_asked: bool,
    /// An arrow to itself says that it stores something.
    writes_itself: bool,
    has_database: bool,
    /// It writes to a database or sends to a broker.
    uses_stores: bool,
    uses_broker: bool,
    /// It says something to a service that is no answer.
    calls_service: bool,
    /// Participants that have said something to it.
    askers: Vec<usize>,
    /// It was asked by one participant, and turns to another one that is no database.
    hands_on: bool,
    /// A broker delivers to it.
    consumes: bool,
    hears_sql: bool,
    /// It sends on what it was sent.
    delivers: bool,
    /// Somebody reads pending work from it.
    holds_work: bool,
    /// Amounts change in it.
    counts: bool,
    /// It is asked to begin or prepare a transaction, and to commit it.
    hears_begin: bool,
    hears_commit: bool,
}

impl Talk {
    fn add(
        talk: &mut [Talk],
        dictionary: &Dictionary,
        message: &DrawnMessage,
        answers: bool,
        named: &[Option<PartyRole>],
    ) {
        if answers {
            return;
        }
        let (from, to) = (message.from, message.to);
        let said = dictionary.all(&message.text);
        let is_store = |party: usize| matches!(named[party], Some(PartyRole::Database | PartyRole::Broker));
        if from == to {
            let writes = said.has_any(&WRITES);
            talk[from].writes_itself |= writes;
            // `save the account in the database`, without a participant for it.
            talk[from].uses_stores |= writes && said.has(Meaning::Database);
            return;
        }
        let event = names::event(dictionary, &message.text);
        talk[from].acts |= named[to] != Some(PartyRole::Origin) && !said.has(Meaning::Hook);
        let is_hook = said.has(Meaning::Hook) || named[from] == Some(PartyRole::Outside);
        talk[from].has_hooks |= is_hook && named[to] != Some(PartyRole::Origin);
        talk[from].uses_stores |= is_store(to);
        talk[from].has_database |= named[to] == Some(PartyRole::Database);
        talk[from].delivers |= talk[from].events.contains(&event);
        talk[from].calls_service |= matches!(named[to], None | Some(PartyRole::Service));
        let is_receiver = !matches!(named[to], Some(PartyRole::Database | PartyRole::Origin));
        talk[from].hands_on |= talk[from].is_asked && is_receiver && !talk[from].askers.contains(&to);
        talk[to].askers.push(from);
        talk[from].uses_broker |= named[to] == Some(PartyRole::Broker);
        // A mail to somebody who has begun the flow is no request.
        talk[to].is_asked |= !(talk[to].acts && named[to].is_none() && said.has(Meaning::Effect));
        talk[to].holds_work |= said.has(Meaning::Read) && said.has(Meaning::Unsent);
        talk[to].consumes |= named[from] == Some(PartyRole::Broker);
        talk[to].hears_sql |= has_sql(&message.text);
        let (action, _) = without_brackets(&message.text);
        talk[to].counts |= dictionary.all(&action).has(Meaning::Amount) && named[from] != Some(PartyRole::Origin);
        talk[to].hears_begin |= said.has_any(&[Meaning::Begin, Meaning::Prepare]);
        talk[to].hears_commit |= said.has(Meaning::Commit);
        if said.has(Meaning::Publish) && !event.is_empty() && named[from] != Some(PartyRole::Origin) {
            talk[to].events.push(event);
        }
    }
}

fn role(named: Option<PartyRole>, talk: &Talk, is_timer: bool, is_actor: bool) -> PartyRole {
    match named {
        Some(PartyRole::Service) if is_timer && !talk.uses_stores && !talk.is_asked => PartyRole::Origin,
        Some(PartyRole::Service) if talk.hears_sql && !talk.acts => PartyRole::Database,
        // A user who uploads a file to an address from the service.
        Some(PartyRole::Origin) if is_actor && talk.calls_service && !talk.uses_broker => PartyRole::Origin,
        // A client that writes to a queue itself can crash like any other service.
        Some(PartyRole::Origin) if talk.uses_stores => PartyRole::Service,
        Some(PartyRole::Outside) if talk.uses_stores || talk.consumes && talk.writes_itself => PartyRole::Service,
        Some(PartyRole::Broker) if talk.has_database => PartyRole::Service,
        // Redis can be a cache, or a list of jobs.
        Some(PartyRole::Cache) if talk.delivers || !talk.events.is_empty() || talk.hands_on => PartyRole::Broker,
        // No other store knows the stock that it counts, or the work that is due.
        Some(PartyRole::Cache) if talk.counts || talk.holds_work => PartyRole::Database,
        Some(PartyRole::Service) | None if talk.hears_begin && talk.hears_commit && !talk.acts => PartyRole::Database,
        Some(role) => role,
        None if talk.hears_sql && !talk.acts => PartyRole::Database,
        None if talk.delivers && !talk.uses_stores => PartyRole::Broker,
        None if talk.has_hooks && !talk.acts && !talk.consumes => PartyRole::Outside,
        None if !talk.is_asked && talk.calls_service && !talk.uses_stores => PartyRole::Origin,
        None => PartyRole::Service,
    }
}
