//! Recognises work that repeats, and stops a run that would repeat it for ever.
//!
//! A run is endless if it has done nothing new for a long time, or a timer adds items for ever, and nothing is left that could end this. In doubt it must go
//! on: the limit of events ends it then, without the claim "for ever".

mod actions;

use super::agenda::AgendaEntry;
use super::id_mask::NewIds;
use super::kernel::Kernel;
use super::trace::InstanceId;
use super::world::{ArmedSite, IdMask, RepeatedWork, Repetition, StepRole, Tally, Watch, World};
use crate::base::fact::{Change, EventId, Fact};
use crate::base::fingerprint::{Fingerprint, Reference};
use crate::base::limits::REPEATED_EVENTS;
use crate::model::expression::{Aggregate, Expr};
use crate::model::program::value_flow::ValueFlow;
use crate::model::program::{Instruction, Program, Relation, Request, Service, TriggerKind};
use crate::model::sql::Statement;
use std::collections::BTreeSet;
use std::hash::Hash;
use std::ops::Range;

/// Rounds from which work counts as repeated.
const ROUNDS_MIN: u32 = 3;

/// Different actions that a watch remembers at least. A run with more makes progress, and is watched again when it is twice as long.
const ACTIONS_MIN: usize = 512;

/// Events after which a run with a source of ever new items is stopped. They are enough to show what becomes of the items.
const SOURCE_EVENTS: u32 = 3_000;

/// Events for which the ids of such a source are not hidden, so that it is recognised as a source.
const UNMASKED_SOURCE_EVENTS: u32 = 10_000;

/// Deliveries of one message up to which a run is swept.
const SWEPT_DELIVERIES_MAX: u32 = 1_000;

/// Deliveries fill a run to its end if they have lasted this many times as long as what follows them.
const TAIL_PARTS: i64 = 20;

fn signature(parts: &impl Hash) -> u64 {
    let mut print = Fingerprint::new(Reference::default());
    print.exact(parts);
    print.finish().0
}

impl Kernel<'_> {
    /// Begins or ends the watch of a run without `until`. Returns true if the run is endless.
    pub(super) fn is_endless(&mut self) -> bool {
        let world = &mut *self.world;
        let events = world.events;
        if self.program.until.is_some() {
            return false;
        }
        world.watch_growing_json(self.program);
        if events < world.watch_from {
            return false;
        }
        if world.watch.is_none() {
            world.begin_watch(self.program);
        }
        world.age_ids();
        let actions = world.watch.as_ref().map_or(0, |watch| watch.actions.size());
        if actions > ACTIONS_MIN.max(events as usize / 8) {
            let has_source = events >= SOURCE_EVENTS && world.has_endless_source(self.program);
            match &mut world.watch {
                Some(watch) if has_source => (watch.is_endless, watch.has_source) = (true, true),
                _ => (world.watch, world.watch_from) = (None, events.saturating_mul(2)),
            }
            return has_source;
        }
        world.check_for_end(self.program)
    }
}

impl World {
    fn begin_watch(&mut self, program: &Program) {
        let flow = ValueFlow::of(program);
        let has_source = program
            .services
            .iter()
            .any(|service| source_lines(service).next().is_some());
        let from = if has_source { UNMASKED_SOURCE_EVENTS } else { 0 };
        self.watch = Some(Watch {
            mask: flow
                .mask_rules(program)
                .map(|rules| IdMask::new(rules, self.draw_counts(), from)),
            ..Watch::new(self.events, self.agenda.sequence(), flow.idle_counters())
        });
    }

    fn note_action(&mut self, action: u64, instance: InstanceId, work: Option<RepeatedWork>) {
        let (now, events) = (self.now, self.events);
        let Some(watch) = &mut self.watch else { return };
        let known = watch.actions.get(&action);
        // A message can expire on its way to its last delivery.
        let work = work.or_else(|| known?.work.clone());
        let tally = Tally {
            rounds: known.map_or(1, |known| known.rounds.saturating_add(1)),
            every: known.map_or(0, |known| now - known.at),
            first: known.map_or(events, |known| known.first),
            began: known.map_or(now, |known| known.began),
            at: now,
            instance,
            work,
        };
        let is_new = known.is_none();
        watch.actions.insert_mut(action, tally);
        if is_new {
            self.note_progress();
        }
    }

    fn note_progress(&mut self) {
        self.begin_stretch();
        if let Some(mask) = self.mask_mut() {
            mask.quiet.clear();
        }
    }

    fn begin_stretch(&mut self) {
        if let Some(watch) = &mut self.watch {
            (watch.new_at, watch.new_sequence) = (self.events, self.agenda.sequence());
        }
    }

    /// Returns true if the run is endless. It is examined only after a long stretch without anything new.
    pub(super) fn check_for_end(&mut self, program: &Program) -> bool {
        let Some(watch) = self
            .watch
            .as_ref()
            .filter(|watch| self.events - watch.new_at >= watch.stretch)
        else {
            return false;
        };
        if self.waits_for_change(program, watch.new_sequence) || self.counts_rounds(program, watch) {
            self.note_progress();
            if let Some(watch) = &mut self.watch {
                // Each timer must fire within one stretch.
                watch.stretch = REPEATED_EVENTS.min(2 * watch.stretch);
            }
            return false;
        }

        let is_endless = self.repeats_plainly(program, watch) || self.repeats_with_mask(program, watch);
        match &mut self.watch {
            Some(watch) if is_endless => watch.is_endless = true,
            _ => self.note_quiet_stretch(),
        }
        is_endless
    }

    /// One stretch is enough if it has the full length, and no id was hidden in it.
    fn repeats_plainly(&self, program: &Program, watch: &Watch) -> bool {
        let is_masked = self.mask().is_some_and(|mask| mask.used_at >= Some(watch.new_at));
        let first_half = watch.new_at..watch.new_at.midpoint(self.events);
        watch.stretch == REPEATED_EVENTS
            && !is_masked
            && !self.has_new_rows(program, watch, first_half, &NewIds::default())
    }

    /// Otherwise it takes three. The first may have the last input, whose ids are old by the third. That one is compared with the second.
    fn repeats_with_mask(&self, program: &Program, watch: &Watch) -> bool {
        let Some(mask) = self.mask() else { return false };
        let [first, last] = &mask.quiet[..] else { return false };
        self.now - first.at >= mask.rules.dedupe_window
            && !mask
                .rules
                .numbered_tables
                .iter()
                .any(|table| self.has_grown(*table, first.events))
            && !self.has_new_rows(program, watch, first.events..last.events, &self.ids_since(first, mask))
    }

    fn note_quiet_stretch(&mut self) {
        self.begin_stretch();
        let counts = self.draw_counts();
        let Some(mask) = self.mask_mut() else { return };
        if let [first, _] = &mask.quiet[..] {
            // The stretches under examination must outlast the window.
            let keeps_first = counts.at - first.at < mask.rules.dedupe_window;
            mask.quiet.remove(usize::from(keeps_first));
        }
        mask.quiet.push(counts);
    }

    /// True if a timer writes in each round, before it has read or decided anything, and nothing is left that could stop it.
    fn has_endless_source(&self, program: &Program) -> bool {
        let Some(watch) = &self.watch else { return false };
        let is_source = |tally: &Tally| {
            let (Some(RepeatedWork::Step(line, StepRole::Starts | StepRole::Changes)), Some(service)) =
                (&tally.work, program.service_of(tally.instance))
            else {
                return false;
            };
            source_lines(service).any(|source| source == *line)
                && !service.code.iter().any(|own| matches!(own, Instruction::Exit { .. }))
        };
        self.repeated(watch).any(is_source) && !self.waits_for_change(program, watch.first_sequence)
    }

    /// True if an input, a fault or an agenda entry from before this sequence number is still to come.
    fn waits_for_change(&self, program: &Program, sequence: u64) -> bool {
        let is_coming = |((_, own), entry): (_, &AgendaEntry)| match *entry {
            AgendaEntry::Fire { instance, trigger, .. } => {
                let service = &program.services[usize::from(self.instance(instance).service)];
                own < sequence || matches!(service.triggers[usize::from(trigger)].kind, TriggerKind::At { .. })
            }
            // An expiry can end the deliveries of its message, and nothing else.
            AgendaEntry::Expires { queue, message } => {
                let mut oldest = self.queue(queue).present().take(ACTIONS_MIN);
                oldest.any(|own| own.number == message && own.deliveries > 1)
            }
            _ => own < sequence && !self.is_void(entry),
        };
        let is_approached = |site: &ArmedSite| match *site {
            ArmedSite::Point { step, .. } | ArmedSite::Visits { step, .. } => {
                (ROUNDS_MIN..step.visit).contains(&self.instance(step.instance).visits[usize::from(step.step)])
            }
            ArmedSite::Nowhere | ArmedSite::At(_) => false,
        };
        self.agenda.entries().any(is_coming) || self.armed.iter().any(|armed| is_approached(&armed.site))
    }

    /// The newest first.
    fn facts_since(&self, table: Relation, since: EventId) -> impl Iterator<Item = &Fact> {
        let facts = self.facts(table);
        let newest = (0..facts.len()).rev().filter_map(|index| facts.get(index));
        newest.take_while(move |fact| (since..=self.events).contains(&fact.stamp.event))
    }

    /// True if an update or delete after the `earlier` events has values that none among them had: a counter runs.
    fn has_new_rows(&self, program: &Program, watch: &Watch, earlier: Range<EventId>, ids: &NewIds) -> bool {
        let mut tables = program
            .relations()
            .filter(|relation| matches!(relation, Relation::Table { .. }));
        tables.any(|table| {
            let values = |fact: &Fact| match fact.change {
                Change::Update => signature(&ids.masked_row(&watch.counters.hidden_in(table, &fact.row))),
                _ => signature(&ids.masked_row(&fact.row)),
            };
            let recent = self.facts_since(table, earlier.start);
            let changes = recent.filter(|fact| fact.change != Change::Insert);
            let (late, early): (Vec<_>, Vec<_>) = changes.partition(|fact| fact.stamp.event > earlier.end);
            let known: BTreeSet<u64> = early.iter().map(|fact| values(fact)).collect();
            late.iter().any(|fact| !known.contains(&values(fact)))
        })
    }

    /// True if a service that repeats work decides by the clock, or by a number of deliveries or rows.
    fn counts_rounds(&self, program: &Program, watch: &Watch) -> bool {
        let active: BTreeSet<InstanceId> = self.repeated(watch).map(|tally| tally.instance).collect();
        let mut services = active.into_iter().filter_map(|instance| program.service_of(instance));
        let waits_for_time = ValueFlow::of(program).compares_with_clock();
        services.any(|service| {
            waits_for_time && service.reads_clock()
                || service.reads_field("deliveries")
                || self.counts_new_rows(service, watch)
        })
    }

    /// True if a subquery counts or sums a table that grows. No answer shows that number.
    fn counts_new_rows(&self, service: &Service, watch: &Watch) -> bool {
        let mut statements = service.requests().filter_map(|(.., request)| request.sql());
        statements.any(|(database, statement)| {
            let mut tables = totalled_in_subqueries(statement).into_iter();
            tables.any(|table| self.has_grown(Relation::Table { database, table }, watch.new_at))
        })
    }

    fn has_grown(&self, table: Relation, since: EventId) -> bool {
        self.facts_since(table, since).any(|fact| fact.change == Change::Insert)
    }

    /// The actions that have been repeated up to now.
    fn repeated<'w>(&self, watch: &'w Watch) -> impl Iterator<Item = &'w Tally> {
        let (now, is_at_rest) = (self.now, self.is_over() || self.is_quiescent());
        watch.actions.values().filter(move |tally| {
            let pause = now - tally.at;
            // The handlers of the last deliveries work on after the message is gone.
            let is_last_work = is_at_rest
                && matches!(tally.work, Some(RepeatedWork::Delivered(..)))
                && pause <= (tally.at - tally.began) / TAIL_PARTS;
            tally.rounds >= ROUNDS_MIN && (pause <= tally.every.saturating_mul(2) || is_last_work)
        })
    }

    /// True if the run was stopped because it would repeat the same work for ever.
    pub(crate) fn is_endless(&self) -> bool {
        self.watch.as_ref().is_some_and(|watch| watch.is_endless)
    }

    /// True if the run has ended with the deliveries of one message, and they were too many to try a crash at each. Only a far limit
    /// ends them, if anything does: the four days of SQS, say.
    pub(crate) fn is_stalled(&self) -> bool {
        let Some(watch) = &self.watch else { return false };
        let mut long = self.repeated(watch).filter(|tally| tally.rounds > SWEPT_DELIVERIES_MAX);
        long.any(|tally| matches!(tally.work, Some(RepeatedWork::Delivered(..))))
    }

    /// True if the run has ended with the deliveries of one message, at a time at which its queue drops it.
    pub(crate) fn has_redelivered_until_expiry(&self, program: &Program) -> bool {
        let Some(RepeatedWork::Delivered(queue, _)) = self.repetition().map(|repetition| repetition.work) else {
            return false;
        };
        program.queues[usize::from(queue)]
            .rules
            .expires
            .is_some_and(|expires| expires <= self.now)
    }

    /// The line that has run most often, unless the run was stopped for another reason than its limit.
    pub(crate) fn busiest_line(&self, program: &Program) -> Option<Repetition> {
        if self.is_endless() || self.stopped_statement.is_some() {
            return None;
        }
        self.line_counts.busiest(program, self.now)
    }

    /// True if an input, a fault, the end of an outage or an expiry may still end the work that the run repeats.
    #[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
    pub(crate) fn awaits_change(&self, program: &Program) -> bool {
        self.has_outage()
            || self
                .watch
                .as_ref()
                .is_none_or(|watch| self.waits_for_change(program, watch.first_sequence))
    }

    /// The event from which an endless run has only repeated itself.
    pub(crate) fn repeats_since(&self) -> Option<EventId> {
        Some(
            self.watch
                .as_ref()
                .filter(|watch| watch.is_endless && !watch.has_source)?
                .new_at,
        )
    }

    /// A poll that fails in each round. The run must be at rest: then nothing can change its result.
    pub(crate) fn failing_poll(&self, program: &Program) -> Option<Repetition> {
        self.failing_polls
            .iter()
            .find_map(|(&(instance, trigger), (line, failure))| {
                let service = program.service_of(instance).filter(|_| self.instance(instance).up)?;
                let TriggerKind::Every(every) = service.triggers[usize::from(trigger)].kind else {
                    return None;
                };
                Some(Repetition {
                    instance,
                    work: RepeatedWork::Failed(*line, failure.clone()),
                    every: Some(every),
                    failure: Some((*line, failure.clone())),
                    lasts_until: None,
                })
            })
    }

    /// The most telling work that a long run still repeats at its end.
    pub(crate) fn repetition(&self) -> Option<Repetition> {
        let watch = self.watch.as_ref()?;
        let all = || {
            self.repeated(watch)
                .filter_map(|tally| Some((tally, tally.work.as_ref()?)))
        };
        let (tally, work) = all().min_by_key(|(tally, work)| (work.rank(), tally.first))?;
        let service = |tally: &Tally| self.instance(tally.instance).service;
        let failure = all().find_map(|(other, work)| match work {
            RepeatedWork::Failed(line, failure) if service(other) == service(tally) => Some((*line, failure.clone())),
            _ => None,
        });
        // Work that comes in bursts has no period.
        let mean = (tally.at - tally.began) / i64::from(tally.rounds - 1);
        Some(Repetition {
            instance: tally.instance,
            work: work.clone(),
            every: Some(tally.every).filter(|last| *last >= mean / 2),
            failure,
            lasts_until: (!watch.is_endless).then_some(self.now),
        })
    }
}

fn totalled_in_subqueries(statement: &Statement) -> Vec<u16> {
    let (mut tables, mut open) = (Vec::new(), statement.selects());
    while let Some(select) = open.pop() {
        open.extend(select.selects());
        for item in &select.items.exprs {
            item.visit(&mut |part| {
                if matches!(part, Expr::Aggregate(Aggregate::Count | Aggregate::Sum, _)) {
                    tables.extend(select.tables());
                }
            });
        }
    }
    tables
}

/// The lines in which a timer adds something before it has read or decided anything.
fn source_lines(service: &Service) -> impl Iterator<Item = u32> {
    let timers = service
        .blocks()
        .filter(|(kind, _)| matches!(kind, TriggerKind::Every(_)));
    timers.filter_map(
        |(_, code)| match code.iter().find(|instruction| !prepares(instruction))? {
            Instruction::Step { line, request, .. } if always_adds(request) => Some(*line),
            _ => None,
        },
    )
}

fn prepares(instruction: &Instruction) -> bool {
    matches!(
        instruction,
        Instruction::Set { .. }
            | Instruction::Step {
                request: Request::Sql {
                    statement: Statement::Begin(_),
                    ..
                },
                ..
            }
    )
}

fn always_adds(request: &Request) -> bool {
    match request {
        Request::Sql {
            statement: Statement::Insert(insert),
            ..
        } => insert.select.is_none() && insert.on_conflict.is_none(),
        other => matches!(other, Request::Publish { .. } | Request::CallOutside { .. }),
    }
}
