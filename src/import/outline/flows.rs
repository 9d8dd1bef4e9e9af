//! Carries out the steps of each arrow, and notes who does what after which trigger.
//!
//! Must not read prose: the steps alone decide, so that a confirmed diagram is read without any guess.

use super::{Act, FlowOutline, Hints, OutlineParty, OutlinePass, OutlineStep, PassStart, QueueKind};
use crate::import::PartyRole::{self, Broker, Cache, Database, Origin, Outside, Service};
use crate::import::read::diagram::Diagram;
use crate::import::table::slips::Slip;
use crate::import::table::vocabulary::{ArrowStep, Verb};
use crate::model::draft::Unmodelled;

/// An arrow, or a note as an arrow to oneself.
pub(crate) struct FlowArrow {
    pub from: usize,
    pub to: usize,
    pub line: u32,
    /// Names for its step and for the handler that it calls.
    pub label: String,
    pub handler: String,
}

pub(crate) struct Flows {
    pub outline: FlowOutline,
    pub unmodelled: Vec<(u32, Unmodelled)>,
    /// Caller and callee of the arrows without an answer.
    pub calls: Vec<(usize, usize)>,
    /// A step of the last arrow that has not run, and that no flow above has either.
    pub dropped: Option<String>,
    /// The steps with an effect that have run, each with its service and the party that it turns to.
    done: Vec<(usize, usize, ArrowStep)>,
    /// By party: the party that it is a part of, or itself.
    wholes: Vec<usize>,
    /// By party: its open passes, the current one last. `None`: a flow that is told again.
    stacks: Vec<Vec<Option<usize>>>,
    /// By database: the service that spoke to it last.
    speakers: Vec<Option<usize>>,
    /// By service: the first database that it speaks to, or itself.
    homes: Vec<usize>,
}

impl Flows {
    /// The arrows of `diagram` connect wholes.
    pub fn new(mut parties: Vec<OutlineParty>, mut wholes: Vec<usize>, diagram: &Diagram) -> Flows {
        for (name, role) in [("external", Outside), ("Connector", Service)] {
            wholes.push(parties.len());
            parties.push(OutlineParty {
                label: name.to_owned(),
                word: name.to_owned(),
                role,
                product: None,
                is_in_memory: false,
                hints: Hints::default(),
            });
        }
        let home = |party: usize| {
            let mut own = diagram.messages().filter(|arrow| arrow.from == party);
            own.find(|arrow| parties[arrow.to].role == Database)
                .map_or(party, |arrow| arrow.to)
        };
        Flows {
            homes: (0..parties.len()).map(home).collect(),
            stacks: vec![Vec::new(); parties.len()],
            speakers: vec![None; parties.len()],
            outline: FlowOutline {
                parties,
                ..FlowOutline::default()
            },
            unmodelled: Vec::new(),
            calls: Vec::new(),
            dropped: None,
            done: Vec::new(),
            wholes,
        }
    }

    /// The outside party of the calls that are drawn to oneself.
    fn external(&self) -> usize {
        self.stacks.len() - 2
    }

    /// The service that sends the changes of a database to a broker, if none is drawn.
    fn connector(&self) -> usize {
        self.stacks.len() - 1
    }

    pub fn role(&self, party: usize) -> PartyRole {
        self.outline.parties[party].role
    }

    pub fn home(&self, party: usize) -> usize {
        self.homes[party]
    }

    /// Nothing has started the service yet.
    pub fn is_idle(&self, party: usize) -> bool {
        self.stacks[party].is_empty()
    }

    pub fn current(&self, party: usize) -> Option<usize> {
        *self.stacks[party].last()?
    }

    /// The last pass of a service that has a message.
    pub fn receiving(&self, party: usize) -> Option<usize> {
        let mut passes = self.stacks[party].iter().rev().flatten().copied();
        passes.find(|pass| self.outline.passes[*pass].is_delivered())
    }

    /// The service that acts in an arrow.
    pub fn actor(&self, arrow: &FlowArrow) -> Option<usize> {
        match (self.role(arrow.from), self.role(arrow.to)) {
            (Service, _) => Some(arrow.from),
            (_, Service) => Some(arrow.to),
            (Database | Cache, Broker) => Some(self.connector()),
            _ => self.speakers[arrow.to].filter(|_| arrow.from == arrow.to),
        }
    }

    /// Returns the service that does a step and the party that it turns to. `None` if the parties cannot do it.
    fn ends(&self, arrow: &FlowArrow, step: &ArrowStep) -> Option<(usize, usize)> {
        if matches!(step.verb, Verb::Ignore | Verb::Answer | Verb::Prepare | Verb::Race) {
            return Some((arrow.from, arrow.to));
        }
        let actor = self.actor(arrow)?;
        let other = match &step.at {
            Some(name) => self.named(name)?,
            None if actor == arrow.from || actor != arrow.to && step.verb == Verb::Publish => arrow.to,
            None => arrow.from,
        };
        let role = self.role(other);
        let other = match step.verb {
            Verb::Call if other == actor && step.every.is_none() => self.external(),
            Verb::Call if self.is_request(arrow, step) => (!step.has_key).then_some(other)?,
            Verb::Call if step.every.is_some() => return None,
            Verb::Call if matches!(role, Outside | Origin) || role == Service && !step.has_key => other,
            Verb::Publish if matches!(role, Broker | Service) => other,
            Verb::Deliver if role != Service => other,
            Verb::Call | Verb::Publish | Verb::Deliver => return None,
            Verb::Ack | Verb::Start | Verb::Retell => other,
            _ if matches!(role, Database | Cache) => other,
            Verb::Begin | Verb::Commit | Verb::Rollback if role == Broker => other,
            _ if other == actor => self.homes[actor],
            _ => return None,
        };
        Some((actor, other))
    }

    fn named(&self, name: &str) -> Option<usize> {
        let party = self.outline.parties.iter().position(|party| party.word == name)?;
        Some(self.wholes[party])
    }

    fn is_request(&self, arrow: &FlowArrow, step: &ArrowStep) -> bool {
        step.at.is_none() && matches!(self.role(arrow.from), Origin | Outside)
    }

    /// Tests whether the parties of an arrow can do these steps.
    pub fn check(&self, arrow: &FlowArrow, steps: &[ArrowStep]) -> Result<(), Slip> {
        for (index, step) in steps.iter().enumerate() {
            if let Some(name) = step.at.as_ref().filter(|name| self.named(name).is_none()) {
                return Err(Slip::NoParty(name.clone()));
            }
            let has_message = |(actor, _): &(usize, usize)| {
                self.receiving(*actor).is_some() || steps[..index].iter().any(|step| step.verb == Verb::Deliver)
            };
            let ends = self
                .ends(arrow, step)
                .filter(|ends| step.verb != Verb::Ack || has_message(ends));
            ends.ok_or_else(|| Slip::Misfit(step.to_string()))?;
        }
        Ok(())
    }

    /// Carries out steps that have passed [`Flows::check`]. Returns false if they belong to a flow that is told again.
    pub fn apply(&mut self, arrow: &FlowArrow, steps: &[ArrowStep]) -> bool {
        let mut has_run = false;
        self.dropped = None;
        for step in steps {
            let Some((actor, other)) = self.ends(arrow, step) else {
                continue;
            };
            let runs = self.step(arrow, step, actor, other);
            has_run |= runs;
            let told = (actor, other, step.clone());
            if (step.verb.writes() || matches!(step.verb, Verb::Publish | Verb::Call)) && !self.done.contains(&told) {
                match runs {
                    true => self.done.push(told),
                    false => self.dropped = Some(step.to_string()),
                }
            }
        }
        let is_answer = steps.iter().any(|step| matches!(step.verb, Verb::Answer | Verb::Ack));
        match self.calls.iter().rposition(|call| *call == (arrow.to, arrow.from)) {
            Some(call) if is_answer => _ = self.calls.remove(call),
            _ if is_answer || arrow.from == arrow.to => {}
            _ => self.calls.push((arrow.from, arrow.to)),
        }
        has_run
    }

    /// Returns the place of the step that starts a second relay of a service for one table.
    pub fn second_poll(&self, arrow: &FlowArrow, steps: &[ArrowStep]) -> Option<usize> {
        let known = |step: &ArrowStep| {
            let (actor, other) = self.ends(arrow, step)?;
            let start = PassStart::Poll(self.outline.find_table(other, &step.name)?);
            let mut passes = self.outline.passes.iter();
            passes.find(|pass| pass.party == actor && pass.start == start)
        };
        let is_poll = |step: &ArrowStep| step.verb == Verb::Read && step.every.is_some();
        steps
            .iter()
            .position(|step| is_poll(step) && known(step).is_some_and(|pass| !pass.has_only_begun()))
    }

    /// Carries out PlantUML's `return`.
    pub fn answer_last_call(&mut self) {
        if let Some((_, callee)) = self.calls.pop() {
            self.answer(callee);
        }
    }

    /// An answer ends a called pass, if the service was in an older one before.
    fn answer(&mut self, party: usize) {
        let is_called = |pass: usize| matches!(self.outline.passes[pass].start, PassStart::Handle(_));
        if self.stacks[party].len() > 1 && self.current(party).is_none_or(is_called) {
            self.stacks[party].pop();
        }
    }

    fn step(&mut self, arrow: &FlowArrow, step: &ArrowStep, actor: usize, other: usize) -> bool {
        let own_start = step.every.as_ref().map_or(PassStart::Request, |_| PassStart::Every);
        let start = match step.verb {
            Verb::Start => Some(own_start),
            Verb::Call if self.is_request(arrow, step) => Some(own_start),
            Verb::Read if step.every.is_some() => Some(PassStart::Poll(self.outline.table(other, &step.name))),
            Verb::Deliver => Some(self.delivery(other, &step.name)),
            _ => None,
        };
        match (start, step.verb) {
            (Some(start), _) => self.begin(arrow, actor, start, step.every.as_deref()),
            (_, Verb::Ignore) => {}
            (_, Verb::Answer) => self.answer(actor),
            (_, Verb::Retell) if self.role(arrow.to) == Service => self.stacks[arrow.to].push(None),
            (_, Verb::Retell) => self.stacks[actor].push(None),
            (_, Verb::Prepare) => self.unmodelled.push((arrow.line, Unmodelled::TwoPhaseCommit)),
            (_, Verb::Race) => self.unmodelled.push((arrow.line, Unmodelled::Race)),
            _ => {
                if self.is_idle(actor) {
                    self.begin(arrow, actor, PassStart::Request, None);
                }
                let Some(pass) = self.current(actor) else {
                    if self.role(other) == Service && other != actor {
                        self.stacks[other].push(None);
                    }
                    return false;
                };
                self.work(arrow, step, pass, other);
            }
        }
        true
    }

    /// A queue of this name on another broker is the same one: diagrams draw exchanges, topics and queues as parties.
    fn delivery(&mut self, source: usize, name: &str) -> PassStart {
        let brokers = (0..self.stacks.len()).filter(|party| [*party, source].map(|own| self.role(own)) == [Broker; 2]);
        let known = [source]
            .into_iter()
            .chain(brokers)
            .find_map(|owner| self.outline.find_queue(owner, name));
        let kind = match self.role(source) {
            Database | Cache => return PassStart::Follow(self.outline.table(source, name)),
            Broker => QueueKind::Stored,
            _ => QueueKind::Requests,
        };
        PassStart::Receive(known.unwrap_or_else(|| self.outline.add_queue(source, name, kind)))
    }

    /// Begins a pass. A second one for the same queue or the same changes tells the first one again.
    fn begin(&mut self, arrow: &FlowArrow, party: usize, start: PassStart, every: Option<&str>) {
        let parent = match start {
            PassStart::Poll(table) | PassStart::Follow(table) => self.outline.inserter(table),
            PassStart::Receive(queue) => self.outline.queues[queue].sent_by,
            PassStart::Handle(_) => self.current(arrow.from),
            PassStart::Request | PassStart::Every => None,
        };
        let passes = &mut self.outline.passes;
        let has_source = !matches!(start, PassStart::Request | PassStart::Every | PassStart::Handle(_));
        let is_relay = matches!(start, PassStart::Poll(_));
        let is_same =
            |pass: &OutlinePass| pass.party == party && pass.start == start && (!is_relay || pass.has_only_begun());
        if let Some(known) = passes.iter().position(|pass| has_source && is_same(pass)) {
            return self.stacks[party].push(passes[known].has_only_begun().then_some(known));
        }
        // The job that a timer has started, or its `BEGIN`, is the beginning of the relay.
        let only_begins = |pass: &usize| is_relay && passes[*pass].parent.is_none() && passes[*pass].has_only_begun();
        let begun = self.stacks[party].last().copied().flatten().filter(only_begins);
        let steps = begun.map(|pass| std::mem::take(&mut passes[pass].steps));
        self.stacks[party].push(Some(passes.len()));
        passes.push(OutlinePass {
            party,
            start,
            caller: arrow.from,
            parent,
            line: arrow.line,
            every: every.map(str::to_owned),
            steps: steps.unwrap_or_default(),
            doubtful_call: None,
            hints: Hints::default(),
        });
    }

    fn work(&mut self, arrow: &FlowArrow, step: &ArrowStep, mut pass: usize, other: usize) {
        let actor = self.outline.passes[pass].party;
        let mut table = || self.outline.table(other, &step.name);
        let acts = match step.verb {
            Verb::Write if step.stops => vec![Act::Remember(table())],
            Verb::Write => vec![Act::Insert(table(), step.value.clone())],
            Verb::Update if step.has_key => vec![Act::Claim(table()), Act::Update(table(), step.value.clone())],
            Verb::Update => vec![Act::Update(table(), step.value.clone())],
            Verb::Delete => vec![Act::Delete(table())],
            Verb::Read if step.has_key => vec![Act::LookUp(table())],
            Verb::Read => vec![Act::Read(table())],
            Verb::Publish => vec![self.publish(arrow, step, pass, other)],
            Verb::Ack => {
                pass = self.receiving(actor).unwrap_or(pass);
                let own = &self.outline.passes[pass];
                Vec::from_iter((own.is_delivered() && own.acts().all(|act| *act != Act::Ack)).then_some(Act::Ack))
            }
            Verb::Call if self.role(other) == Service => {
                self.begin(arrow, other, PassStart::Handle(arrow.handler.clone()), None);
                let callee = self.outline.passes.len() - 1;
                self.outline.passes[callee].parent = Some(pass);
                vec![Act::Call(callee)]
            }
            Verb::Call => vec![Act::CallOutside(other)],
            _ => Vec::from_iter(self.border(step.verb, pass, other)),
        };
        if self.role(other) == Database {
            self.speakers[other] = Some(actor);
        }
        self.outline.passes[pass]
            .steps
            .extend(acts.into_iter().map(|act| OutlineStep {
                line: arrow.line,
                label: arrow.label.clone(),
                has_key: step.has_key,
                act,
            }));
    }

    /// A message to a service is work that it does without being waited for.
    fn publish(&mut self, arrow: &FlowArrow, step: &ArrowStep, pass: usize, target: usize) -> Act {
        let is_broker = self.role(target) == Broker;
        let kind = match is_broker {
            true => QueueKind::Stored,
            false => QueueKind::Memory,
        };
        let known = self.outline.find_queue(target, &step.name).filter(|_| is_broker);
        let queue = known.unwrap_or_else(|| self.outline.add_queue(target, &step.name, kind));
        self.outline.queues[queue].sent_by = Some(pass);
        self.outline.queues[queue].has_key |= step.has_key;
        if !is_broker {
            self.begin(arrow, target, PassStart::Receive(queue), None);
        }
        Act::Publish(queue)
    }

    /// A commit without a `begin` ends a transaction that began with the first statement since the last one.
    fn border(&mut self, verb: Verb, pass: usize, store: usize) -> Option<Act> {
        let own = &self.outline.passes[pass];
        let is_open = own.open().contains(&store);
        if verb == Verb::Begin {
            return (!is_open).then_some(Act::Begin(store));
        }
        if !is_open {
            let end = own
                .acts()
                .rposition(|act| matches!(act, Act::Commit(_) | Act::Rollback(_)));
            let uses_store = |step: &usize| self.outline.database(&own.steps[*step].act) == Some(store);
            let first = (end.map_or(0, |end| end + 1)..own.steps.len()).find(uses_store)?;
            let begin = OutlineStep::unnamed(own.steps[first].line, Act::Begin(store));
            self.outline.passes[pass].steps.insert(first, begin);
        }
        Some(match verb {
            Verb::Commit => Act::Commit(store),
            _ => Act::Rollback(store),
        })
    }
}
