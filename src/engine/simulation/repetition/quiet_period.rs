//! Examines a run after each *quiet period*: a number of events without progress. The run is endless if nothing is left that could end it.
//!
//! Work that draws a new id in each round always looks like progress. So the watch may have a *mask*, which hides the newest ids
//! (`id_mask`). It could also hide real progress, and a run with hidden ids must therefore stay quiet for three periods.

use super::super::agenda::AgendaEntry;
use super::super::id_mask::NewIds;
use super::super::trace::InstanceId;
use super::super::world::{ArmedSite, Watch, World};
use super::{ACTIONS_MIN, ROUNDS_MIN, signature};
use crate::base::fact::{Change, EventId, Fact};
use crate::base::limits::REPEATED_EVENTS;
use crate::model::expression::{Aggregate, Expr};
use crate::model::program::value_flow::ValueFlow;
use crate::model::program::{Program, Relation, Service, TriggerKind};
use crate::model::sql::Statement;
use std::collections::BTreeSet;
use std::ops::Range;

impl World {
    /// Returns true if the run is endless. It is examined only at the end of a quiet period.
    pub(in crate::engine::simulation) fn check_for_end(&mut self, program: &Program) -> bool {
        let Some(watch) = &self.watch else { return false };
        if self.events - watch.new_at < watch.quiet_events {
            return false;
        }

        if self.waits_for_change(program, watch.new_sequence) || self.counts_rounds(program, watch) {
            self.note_progress();
            self.lengthen_quiet_period();
            return false;
        }
        if !self.repeats_plainly(program, watch) && !self.repeats_with_mask(program, watch) {
            self.note_quiet_period();
            return false;
        }

        if let Some(watch) = &mut self.watch {
            watch.is_endless = true;
        }
        true
    }

    /// Work that has repeated itself during a fault gets a whole period after it.
    pub(in crate::engine::simulation) fn watch_end_of_fault(&mut self) {
        let Some(watch) = &self.watch else { return };
        let Some(((_, planned), entry)) = self.agenda.entries().next() else {
            return;
        };
        let ends_fault = matches!(
            entry,
            AgendaEntry::Up { .. } | AgendaEntry::Heal | AgendaEntry::Resume { .. } | AgendaEntry::Restart { .. }
        );
        if ends_fault && planned < watch.new_sequence {
            self.begin_quiet_period();
        }
    }

    pub(super) fn note_progress(&mut self) {
        self.begin_quiet_period();
        if let Some(mask) = self.mask_mut() {
            mask.quiet.clear();
        }
    }

    pub(super) fn begin_quiet_period(&mut self) {
        if let Some(watch) = &mut self.watch {
            watch.new_at = self.events;
            watch.new_sequence = self.agenda.sequence();
        }
    }

    /// Each timer must fire within one period, and a watch may have begun with short ones.
    fn lengthen_quiet_period(&mut self) {
        if let Some(watch) = &mut self.watch {
            watch.quiet_events = REPEATED_EVENTS.min(2 * watch.quiet_events);
        }
    }

    /// Lets the mask remember the end of this period. It keeps two such ends.
    fn note_quiet_period(&mut self) {
        self.begin_quiet_period();
        let end = self.draw_counts();
        let Some(mask) = self.mask_mut() else { return };
        if let [first, _] = &mask.quiet[..] {
            // The periods under examination must outlast the time for which a queue remembers ids.
            let keeps_first = end.at - first.at < mask.rules.dedupe_window;
            mask.quiet.remove(if keeps_first { 1 } else { 0 });
        }
        mask.quiet.push(end);
    }

    /// One period is enough if it has the full length, and no id was hidden in it. Its second half is compared with its first.
    fn repeats_plainly(&self, program: &Program, watch: &Watch) -> bool {
        let has_hidden_ids = self.mask().is_some_and(|mask| mask.used_at >= Some(watch.new_at));
        if watch.quiet_events != REPEATED_EVENTS || has_hidden_ids {
            return false;
        }
        let first_half = watch.new_at..watch.new_at.midpoint(self.events);
        !self.has_new_rows(program, watch, first_half, &NewIds::default())
    }

    /// Otherwise it takes three. The first may have the last input, whose ids are old by the third. That one is compared with the second.
    fn repeats_with_mask(&self, program: &Program, watch: &Watch) -> bool {
        let Some(mask) = self.mask() else { return false };
        let [end_of_first, end_of_second] = &mask.quiet[..] else {
            return false;
        };
        if self.now - end_of_first.at < mask.rules.dedupe_window {
            return false;
        }
        let mut numbered_tables = mask.rules.numbered_tables.iter();
        if numbered_tables.any(|table| self.has_grown(*table, end_of_first.events)) {
            return false;
        }

        let second = end_of_first.events..end_of_second.events;
        !self.has_new_rows(program, watch, second, &self.ids_since(end_of_first, mask))
    }

    /// True if an input, a fault or an agenda entry from before this sequence number is still to come.
    pub(super) fn waits_for_change(&self, program: &Program, sequence: u64) -> bool {
        let mut entries = self.agenda.entries();
        entries.any(|((_, planned), entry)| self.may_change_run(entry, planned < sequence, program))
            || self.armed.iter().any(|armed| self.approaches(&armed.site))
    }

    /// `is_old`: the entry was planned before the repeated work began, so it is no part of it.
    fn may_change_run(&self, entry: &AgendaEntry, is_old: bool, program: &Program) -> bool {
        match *entry {
            AgendaEntry::Fire { instance, trigger, .. } => {
                let service = &program.services[usize::from(self.instance(instance).service)];
                is_old || matches!(service.triggers[usize::from(trigger)].kind, TriggerKind::At { .. })
            }
            // An expiry can end the deliveries of its message, and nothing else.
            AgendaEntry::Expires { queue, message } => {
                let mut oldest = self.queue(queue).present().take(ACTIONS_MIN);
                oldest.any(|queued| queued.number == message && queued.deliveries > 1)
            }
            _ => is_old && !self.is_void(entry),
        }
    }

    /// True if a fault waits for a later visit of a step that the run repeats.
    fn approaches(&self, site: &ArmedSite) -> bool {
        let (ArmedSite::Point { step, .. } | ArmedSite::Visits { step, .. }) = *site else {
            return false;
        };
        let visits = self.instance(step.instance).visits[usize::from(step.step)];
        (ROUNDS_MIN..step.visit).contains(&visits)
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
}

fn totalled_in_subqueries(statement: &Statement) -> Vec<u16> {
    let (mut tables, mut open) = (Vec::new(), statement.selects());
    while let Some(select) = open.pop() {
        open.extend(select.selects());
        for item in &select.items.exprs {
            item.visit(&mut |part| {
                if matches!(
                    part,
                    Expr::Aggregate(Aggregate::Count | Aggregate::Sum | Aggregate::Average, _)
                ) {
                    tables.extend(select.tables());
                }
            });
        }
    }
    tables
}
