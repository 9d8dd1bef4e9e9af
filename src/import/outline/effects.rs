//! Finds the effects of each flow, and proposes a promise for each.

use super::{Act, FlowOutline, PassStart, QueueKind};
use crate::base::sorting::SharedSort;
use crate::import::table::vocabulary::{Amount, RowValue, SaidPromise, word};

/// Something that a promise can count: a row, a message or a call to somebody outside.
#[derive(Clone, Debug)]
pub(crate) struct FlowEffect {
    /// Its name in comments: `orders`, `orders.paid`, `Stripe`.
    pub name: String,
    pub pass: usize,
    /// `None`: the message or row that starts the flow.
    pub step: Option<usize>,
    pub line: u32,
    /// The table and the status, if a later step should replace it.
    pub passing: Option<(usize, String)>,
    pub proposal: Option<SaidPromise>,
}

/// Returns the effects of all flows, in the order of the diagram. `is_working` says whether a status means that somebody is at work.
pub(crate) fn effects(outline: &FlowOutline, is_working: fn(&str) -> bool) -> Vec<FlowEffect> {
    let mut all: Vec<FlowEffect> = Vec::new();
    let roots: Vec<usize> = (0..outline.passes.len()).map(|pass| outline.root(pass)).collect();
    for root in (0..roots.len()).filter(|pass| roots[*pass] == *pass && !outline.is_instance(*pass)) {
        let passes = (0..roots.len()).filter(|pass| roots[*pass] == root && !outline.is_instance(*pass));
        let flow = PassTree {
            outline,
            passes: passes.collect(),
        };
        let first = all.len();
        for mut effect in flow.effects() {
            let is_taken = |name: &str| all.iter().any(|other| other.name == name);
            if is_taken(&effect.name) {
                let mut numbered = (2..).map(|number| format!("{}.{number}", effect.name));
                effect.name = numbered.find(|name| !is_taken(name)).unwrap_or_default();
            }
            all.push(effect);
        }
        flow.propose(&mut all[first..], is_working);
    }
    all
}

/// A first pass and those that it causes.
struct PassTree<'o> {
    outline: &'o FlowOutline,
    passes: Vec<usize>,
}

impl PassTree<'_> {
    fn acts(&self) -> impl Iterator<Item = &Act> {
        self.passes.iter().flat_map(|pass| self.outline.passes[*pass].acts())
    }

    fn act(&self, effect: &FlowEffect) -> Option<&Act> {
        Some(&self.outline.passes[effect.pass].steps[effect.step?].act)
    }

    fn effects(&self) -> Vec<FlowEffect> {
        let outline = self.outline;
        let table = |table: &usize| &outline.tables[*table].name;
        let mut effects = Vec::new();
        for &pass in &self.passes {
            for (number, step) in outline.passes[pass].steps.iter().enumerate() {
                let mut add = |name: String, passing| {
                    effects.push(FlowEffect {
                        name: word(&name),
                        pass,
                        step: Some(number),
                        line: step.line,
                        passing,
                        proposal: None,
                    });
                };
                match &step.act {
                    Act::Insert(own, _) => {
                        add(table(own).clone(), None);
                        if let Some((_, status)) = self.passing(&step.act).filter(|_| !outline.is_polled(*own)) {
                            add(format!("{}.{status}", table(own)), Some((*own, status)));
                        }
                    }
                    Act::Update(own, Some(RowValue::Status(value) | RowValue::Flag(value))) => {
                        add(format!("{}.{value}", table(own)), self.passing(&step.act));
                    }
                    Act::Delete(own) if outline.passes[pass].polled() != Some(*own) => {
                        add(format!("{}.deleted", table(own)), None)
                    }
                    Act::Publish(queue) if outline.queues[*queue].kind != QueueKind::Memory => {
                        add(outline.queues[*queue].name.clone(), None)
                    }
                    Act::CallOutside(party) => add(outline.parties[*party].word.clone(), None),
                    _ => {}
                }
            }
        }
        effects.sort_shared_by_key(|effect| self.place(effect));
        effects.splice(..0, self.source());
        effects
    }

    /// The message that starts the flow, or the rows that a job finds.
    fn source(&self) -> Option<FlowEffect> {
        let (outline, pass) = (self.outline, self.passes[0]);
        let root = &outline.passes[pass];
        let name = match root.start {
            PassStart::Receive(queue) => &outline.queues[queue].name,
            _ => &outline.tables[source_table(outline, pass)?].name,
        };
        Some(FlowEffect {
            name: word(name),
            pass,
            step: None,
            line: root.line,
            passing: None,
            proposal: None,
        })
    }

    fn passing(&self, act: &Act) -> Option<(usize, String)> {
        let status = |act: &Act| match act.value()? {
            RowValue::Status(status) => Some((act.table()?, status.clone())),
            RowValue::Flag(_) => None,
        };
        let own = status(act)?;
        let updates = self
            .acts()
            .filter(|act| matches!(act, Act::Update(..)))
            .filter_map(status);
        (updates.filter(|(table, _)| *table == own.0).last()? != own).then_some(own)
    }

    /// The step that commits the transaction around an effect.
    fn commit(&self, effect: &FlowEffect) -> Option<usize> {
        let (pass, step) = (&self.outline.passes[effect.pass], effect.step?);
        let open = pass.open_before(step);
        (step..pass.steps.len())
            .find(|later| matches!(&pass.steps[*later].act, Act::Commit(store) if open.contains(store)))
    }

    /// Rows of a transaction come with its commit, and messages that it sends are about them.
    fn place(&self, effect: &FlowEffect) -> (u32, bool) {
        match (self.commit(effect), self.act(effect)) {
            (Some(commit), Some(act)) if !matches!(act, Act::CallOutside(_)) => (
                self.outline.passes[effect.pass].steps[commit].line.max(effect.line),
                matches!(act, Act::Publish(_)),
            ),
            _ => (effect.line, false),
        }
    }

    /// True if another pass takes this row or message, and does the work that counts.
    fn is_carrier(&self, effect: &FlowEffect) -> bool {
        let outline = self.outline;
        let works = |pass: &usize| {
            outline.passes[*pass]
                .acts()
                .any(|act| act.written().is_some() || matches!(act, Act::CallOutside(_) | Act::Publish(_)))
        };
        match self.act(effect) {
            Some(Act::Insert(table, _)) => outline.is_polled(*table) || outline.tables[*table].is_named_outbox(),
            Some(Act::Publish(queue)) => {
                let is_behind = |pass: usize| {
                    outline
                        .causes(pass)
                        .any(|cause| outline.passes[cause].start == PassStart::Receive(*queue))
                };
                self.passes.iter().copied().filter(works).any(is_behind)
            }
            _ => false,
        }
    }

    /// Each effect should happen once for the first thing that the flow stores.
    fn propose(&self, effects: &mut [FlowEffect], is_working: fn(&str) -> bool) {
        let outline = self.outline;
        let is_first_status =
            |effect: &FlowEffect| effect.passing.is_some() && matches!(self.act(effect), Some(Act::Insert(..)));
        // The promise that a status does not stay covers the updates of its row.
        let covered: Vec<usize> = effects
            .iter()
            .filter(|own| is_first_status(own))
            .filter_map(|own| self.act(own)?.table())
            .collect();
        let counts = |effect: &FlowEffect| match self.act(effect) {
            Some(Act::Update(table, _) | Act::Delete(table)) => !covered.contains(table) && !outline.is_polled(*table),
            _ => effect.passing.is_none(),
        };
        let Some(first) = effects.iter().find(|effect| counts(effect)).cloned() else {
            return;
        };
        let is_with_first = |effect: &FlowEffect| {
            let is_row = self.act(effect).is_some_and(|act| act.written().is_some());
            is_row
                && effect.pass == first.pass
                && self.commit(effect).is_some()
                && self.place(effect) == self.place(&first)
        };
        // A business row is a clearer cause than the outbox row of its transaction.
        let business = effects
            .iter()
            .find(|own| first.step.is_some() && counts(own) && is_with_first(own) && !self.is_carrier(own));
        let cause = business.unwrap_or(&first).name.clone();
        let promise = |effect: &FlowEffect, amount: Amount| SaidPromise {
            effect: effect.name.clone(),
            amount,
            cause: matches!(amount, Amount::AtLeast | Amount::Exactly).then(|| cause.clone()),
        };
        for effect in effects.iter_mut() {
            let is_cause = effect.name == cause || first.step.is_some() && is_with_first(effect);
            // A relay sends again on purpose. Its receivers, which must cope, are not drawn.
            let pass = &outline.passes[effect.pass];
            let resends = pass
                .relayed()
                .is_some_and(|table| pass.polled().is_none() || pass.marks(table));
            let amount = match (&effect.passing, self.act(effect)) {
                (Some((_, status)), _) if is_working(status) => Amount::NeverStuck,
                _ if is_first_status(effect) => Amount::NeverLeft,
                _ if is_cause || !counts(effect) || self.is_carrier(effect) => continue,
                (_, Some(Act::Update(..) | Act::Delete(_))) => Amount::AtLeast,
                (_, Some(Act::Publish(_))) if resends => Amount::AtLeast,
                _ => Amount::Exactly,
            };
            effect.proposal = Some(promise(effect, amount));
        }
        // A cause without effects can still happen twice.
        let has_effect = effects
            .iter()
            .any(|effect| effect.proposal.as_ref().is_some_and(|own| own.cause.is_some()));
        let only = effects
            .iter_mut()
            .find(|effect| effect.name == cause && effect.proposal.is_none());
        if let Some(only) = only.filter(|_| first.step.is_some() && !has_effect) {
            only.proposal = Some(promise(only, Amount::AtMost));
        }
    }
}

/// The table whose rows a first pass works on, if they are there from the start.
pub(crate) fn source_table(outline: &FlowOutline, pass: usize) -> Option<usize> {
    let own = &outline.passes[pass];
    match own.acts().next() {
        Some(Act::Read(table)) if own.start == PassStart::Every && outline.inserter(*table).is_none() => Some(*table),
        _ => own.relayed(),
    }
}

/// Returns the effect and the cause of a promise. `None` if a name is unknown, or if the amount does not fit.
pub(crate) fn resolve<'e>(
    effects: &'e [FlowEffect],
    promise: &SaidPromise,
) -> Option<(&'e FlowEffect, Option<&'e FlowEffect>)> {
    let named = |name: &str| effects.iter().find(|effect| effect.name == name);
    let effect = named(&promise.effect).filter(|effect| effect.step.is_some())?;
    match (promise.amount, promise.cause.as_deref()) {
        (Amount::NeverLeft | Amount::NeverStuck, None) => effect.passing.as_ref().map(|_| (effect, None)),
        (Amount::AtMost | Amount::Any, None) => Some((effect, None)),
        (Amount::Exactly | Amount::AtLeast | Amount::AtMost | Amount::Any, Some(cause)) if cause != effect.name => {
            Some((effect, Some(named(cause)?)))
        }
        _ => None,
    }
}
