//! Proposes a meaning for each party, block and arrow, from its words and its neighbours.
//!
//! A wrong proposal costs the user one correction, so a rule belongs here only if many diagrams need it.
//!
//! A new meaning goes into `src/import/table/vocabulary.rs` and `docs/diagrams.md`. Test a rule with a diagram of your own in
//! `tests/import/diagrams`.
//!
//! Words only propose. A key is proposed for SQL that has one and for a call that gives its value, never for a note or a `TODO`.

pub(super) mod blocks;
mod calls;
mod choices;
pub(super) mod hints;
mod messages;
pub(super) mod names;
pub(super) mod parties;
mod statements;
mod stores;
mod words;

use crate::import::PartyRole::{self, Broker, Cache, Database, Origin, Outside, Service};
use crate::import::outline::flows::{FlowArrow, Flows};
use crate::import::outline::{Act, FlowOutline, OutlinePass, PassStart};
use crate::import::read::diagram::{Diagram, DiagramItem, DiagramItemKind, DrawnMessage, FragmentKind};
use crate::import::table::vocabulary::{ArrowStep, SO_OFTEN, STEPS_MAX, Verb};
use blocks::OpenBlock;
pub(super) use words::meanings;
use words::{Meaning, Meanings, words};

/// Words of work that changes something.
const WRITES: [Meaning; 5] = {
    use Meaning::{Amount, Delete, Effect, Insert, Update};
    [Insert, Update, Amount, Delete, Effect]
};

#[derive(Default)]
pub(super) struct StepProposal {
    pub steps: Vec<ArrowStep>,
    /// The arrow is literal SQL.
    pub is_certain: bool,
    /// A call that is ignored, although its words do not say that it only reads.
    pub is_doubtful: bool,
}

/// An arrow, and all that is known above it.
pub(super) struct Proposer<'a> {
    pub diagram: &'a Diagram,
    pub flows: &'a Flows,
    /// That of `flows`.
    pub outline: &'a FlowOutline,
    pub blocks: &'a [OpenBlock],
    pub index: usize,
    pub arrow: &'a FlowArrow,
    pub message: &'a DrawnMessage,
    /// That of `message`, and its meanings.
    pub text: &'a str,
    pub said: Meanings,
    /// The participant at the arrow's head, which can be a part of `arrow.to`.
    pub drawn_to: usize,
}

impl StepProposal {
    fn of(steps: Vec<ArrowStep>) -> StepProposal {
        StepProposal {
            steps,
            ..StepProposal::default()
        }
    }

    fn certain_if(self, is_certain: bool) -> StepProposal {
        StepProposal { is_certain, ..self }
    }
}

impl From<ArrowStep> for StepProposal {
    fn from(step: ArrowStep) -> StepProposal {
        StepProposal::of(vec![step])
    }
}

impl From<Verb> for StepProposal {
    fn from(verb: Verb) -> StepProposal {
        verb.step().into()
    }
}

impl<'a> Proposer<'a> {
    /// Returns steps that the parties can do. `is_silent`: an arrow within one party, or a note that needs a comment to count.
    pub fn proposal(&self, is_note: bool, is_silent: bool) -> StepProposal {
        let mut proposal = match is_note {
            _ if is_silent => return Verb::Ignore.into(),
            true => self.note(),
            false => self.by_roles(),
        };
        if let Some(trigger) = self.trigger(&proposal.steps) {
            proposal.steps.insert(0, trigger);
            proposal.is_certain = false;
        }
        proposal.steps.truncate(STEPS_MAX);
        match proposal.steps.is_empty() || self.flows.check(self.arrow, &proposal.steps).is_err() {
            true => Verb::Ignore.into(),
            false => proposal,
        }
    }

    fn by_roles(&self) -> StepProposal {
        let FlowArrow { from, to, .. } = *self.arrow;
        match (self.role(from), self.role(to)) {
            (Service, _) if from == to => self.own_work(),
            // A database writes its own log. Some diagrams draw the statements of a transaction as its work, though.
            (Database, _) if from == to && !self.said.has(Meaning::Follows) && is_writing(self.text) => {
                self.store(to).certain_if(false)
            }
            _ if from == to => Verb::Ignore.into(),
            (Service, Broker) => self.to_broker(),
            (Service, Database) => self.store(to),
            (Service, Cache) => self.cache().into(),
            _ if self.is_answer() => self.answer(),
            (Origin | Service, Service | Outside) if self.is_phase() => Verb::Prepare.into(),
            (Broker | Outside, Service) => self.delivery(from),
            (Database, Service | Broker) => self.changes(),
            (Origin, Service) => self.request(),
            (Service, Service | Outside | Origin) => self.call(),
            _ => Verb::Ignore.into(),
        }
    }

    /// A service that no arrow has started is a relay or a job, or it begins a flow of its own.
    fn trigger(&self, steps: &[ArrowStep]) -> Option<ArrowStep> {
        let is_passive =
            |step: &ArrowStep| matches!(step.verb, Verb::Ignore | Verb::Answer | Verb::Race | Verb::Prepare);
        let is_trigger = |step: &ArrowStep| step.verb == Verb::Deliver || step.every.is_some();
        let begins = self.role(self.arrow.from) == Service && self.is_idle();
        let name = self.name_of(self.arrow.from);
        match self.relay() {
            _ if !begins || steps.iter().any(is_trigger) || steps.iter().all(is_passive) => None,
            Some(relay) if name.has(Meaning::Follows) => Some(Verb::Deliver.of(&relay.name).at(&relay.at?)),
            Some(relay) if name.has(Meaning::Relays) => Some(relay),
            _ if name.has(Meaning::Timer) || self.is_timed() => Some(Verb::Start.step().every(SO_OFTEN)),
            _ => (!self.outline.passes.is_empty()).then(|| Verb::Start.step()),
        }
    }

    fn role(&self, party: usize) -> PartyRole {
        self.flows.role(party)
    }

    fn name_of(&self, party: usize) -> Meanings {
        let own = self.diagram.participants.get(party);
        own.map(|own| meanings(&format!("{}, {}", own.label, own.id)))
            .unwrap_or_default()
    }

    /// Nothing has started the sender yet.
    fn is_idle(&self) -> bool {
        self.flows.is_idle(self.arrow.from)
    }

    fn pass(&self) -> Option<&'a OutlinePass> {
        Some(&self.outline.passes[self.flows.current(self.flows.actor(self.arrow)?)?])
    }

    fn has_done(&self, is_meant: impl Fn(&Act) -> bool) -> bool {
        self.pass().is_some_and(|pass| pass.acts().any(is_meant))
    }

    /// The pass has an open transaction on this database or broker.
    fn is_open(&self, store: usize) -> bool {
        self.pass().is_some_and(|pass| pass.open().contains(&store))
    }

    /// The sender works on a message or a web hook of this party.
    fn has_message_of(&self, source: usize) -> bool {
        let start = self
            .flows
            .receiving(self.arrow.from)
            .map(|pass| &self.outline.passes[pass].start);
        matches!(start, Some(PassStart::Receive(queue)) if self.outline.queues[*queue].owner == source)
    }

    fn later(&self) -> impl Iterator<Item = &'a DrawnMessage> + Clone + use<'a> {
        self.diagram.items[self.index + 1..]
            .iter()
            .filter_map(DiagramItem::message)
    }

    fn earlier(&self) -> impl Iterator<Item = &'a DrawnMessage> + use<'a> {
        self.diagram.items[..self.index]
            .iter()
            .rev()
            .filter_map(DiagramItem::message)
    }

    /// True for an arrow in the opposite direction.
    fn is_back(&self, other: &DrawnMessage) -> bool {
        (other.from, other.to) == (self.arrow.to, self.arrow.from)
    }

    fn note_above(&self) -> Meanings {
        match self.diagram.items[..self.index].last().map(|item| &item.kind) {
            Some(DiagramItemKind::Note { text, .. }) => meanings(text),
            _ => Meanings::default(),
        }
    }

    /// Returns the first item and the title of each block of a kind around the arrow.
    fn around(&self, kind: FragmentKind) -> impl Iterator<Item = (usize, &'a str)> + use<'a> {
        let (diagram, blocks) = (self.diagram, self.blocks.iter().filter(move |block| block.kind == kind));
        blocks.map(move |block| (block.first, diagram.items[block.branch].text()))
    }

    /// True in `loop every 10 s`.
    fn is_timed(&self) -> bool {
        self.around(FragmentKind::Loop)
            .any(|(_, title)| meanings(title).has(Meaning::Every))
    }

    /// Returns the interval of `poll every 1s` or `loop every 5 s`, or a usual one.
    fn interval(&self) -> String {
        let every = words(self.text)
            .into_iter()
            .rev()
            .filter(|word| word.is(Meaning::Every));
        let of_arrow = every.map(|word| self.text[word.end()..].trim_start());
        let of_loops = self
            .around(FragmentKind::Loop)
            .map(|(_, title)| title.trim_start_matches(|sign: char| !sign.is_ascii_digit()));
        of_arrow
            .chain(of_loops)
            .find_map(leading_time)
            .unwrap_or_else(|| "10s".to_owned())
    }

    /// True if the first word, fillers aside, has one of these meanings.
    fn opens_with(&self, wanted: &[Meaning]) -> bool {
        let first = words(self.text)
            .into_iter()
            .find(|word| !word.is(Meaning::Stop) || word.is_any(wanted));
        first.is_some_and(|word| word.is_any(wanted))
    }

    fn is_only(&self, wanted: &[Meaning]) -> bool {
        matches!(&words(self.text)[..], [word] if word.is_any(wanted))
    }
}

/// True if the first verb of a text changes something. `send the mail` does, by its second one.
fn is_writing(text: &str) -> bool {
    let verb = words(text)
        .into_iter()
        .find(|word| word.is_any(&WRITES) || word.is_any(&[Meaning::Read, Meaning::Compute]));
    verb.is_some_and(|verb| verb.is_any(&WRITES))
}

/// `5s` for a text that begins with `5 seconds`, and `1s` for `second`.
fn leading_time(text: &str) -> Option<String> {
    const UNITS: [(&str, &str); 6] = [
        ("ms", "ms"),
        ("milli", "ms"),
        ("min", "min"),
        ("stund", "h"),
        ("s", "s"),
        ("h", "h"),
    ];
    let rest = text.trim_start_matches(|sign: char| sign.is_ascii_digit());
    let unit = rest.trim_start().to_lowercase();
    let number: std::num::NonZeroU16 = match &text[..text.len() - rest.len()] {
        "" if ["second", "sekunde", "minute"]
            .iter()
            .any(|word| unit.starts_with(word)) =>
        {
            std::num::NonZeroU16::MIN
        }
        digits => digits.parse().ok()?,
    };
    let (_, unit) = UNITS.into_iter().find(|(start, _)| unit.starts_with(start))?;
    Some(format!("{number}{unit}"))
}
