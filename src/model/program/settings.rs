//! Settings of queues, brokers and their clients: stated by a text, else the product's default, else neutral.
//!
//! The default of every field is the behaviour of a broker without `like`, so that a text without settings keeps its trace.
//!
//! A new setting is a field of `QueueSettings`, `BrokerSettings` or `ClientSettings`, and has its words in the grammar.

mod assumed;
mod skipped;
pub(crate) mod table;
mod timers;

use super::product::ProductDefault;
use super::{Intake, Pc, Program, QueueSchema, Relation};
use crate::base::value::Millis;
pub(crate) use assumed::caveats;
pub use assumed::{AssumedSetting, assumed};
pub(crate) use skipped::{LeftOutPart, Omission, SkippedDownPart};
use std::collections::{BTreeMap, BTreeSet};
pub(crate) use timers::Timers;

/// The settings of a program.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Settings {
    /// By the number of the queue.
    pub queues: Vec<QueueSettings>,
    /// By the number of the broker.
    pub brokers: Vec<BrokerSettings>,
    /// By the number of the service, then by that of the broker.
    pub clients: Vec<Vec<ClientSettings>>,
    /// By the numbers of service and trigger; only of a `receive` with `batch` or `parallel`.
    pub intakes: BTreeMap<(u16, u16), Intake>,
    /// The defaults of products that the text leaves in force; [`assumed()`] selects those that matter.
    pub(crate) defaults: Vec<UsedDefault>,
    /// Set if the end of the run is not from the text, but from these times.
    pub(crate) end_by_timers: Option<Timers>,
    /// See [`Timers::wait_for_cut_off`]. Set only under a written `until`, and if a poll compares with the clock.
    pub(crate) wait_for_cut_off: Option<crate::base::value::Millis>,
    /// Set only by a trial.
    pub(crate) other_rule: Option<OtherRule>,
    /// Set only by the search for faults. Its runs skip what only a trace would show: futile retries, and the last idle polls.
    pub(crate) is_abridged: bool,
    pub(crate) allowed_differences: Vec<AllowedDifference>,
    /// Service and place of each instruction that `random()` decides.
    pub(crate) chance_decisions: BTreeSet<(u16, Pc)>,
    /// The databases in which texts are ordered by a collation that the text does not state.
    pub(crate) open_collations: BTreeSet<u16>,
    pub(crate) down_parts: Vec<SkippedDownPart>,
    pub(crate) left_out: Vec<LeftOutPart>,
}

/// A place behind `allow differences in`. It raises no doubt; promises about it still count.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct AllowedDifference {
    pub relation: Relation,
    /// `None`: all columns, and the number of entries.
    pub column: Option<String>,
}

/// A behaviour of a real server or client that a run does not have, and that no text can state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OtherRule {
    /// A receiver works on its prefetched messages after its connection has ended.
    KeepsPrefetched,
    /// A message that a finished pass has left unacknowledged counts against `prefetch`.
    CountsOpenMessages,
    /// A failed pass returns a leased message at once.
    Abandons,
    /// Of several partitions with a backlog, the one with the newest message comes first.
    NewestPartitionFirst,
    /// A database keeps the session of a client that is cut off, with its transaction and its locks, until the cut heals.
    KeepsSessionInCut,
    /// The entries of an SQL request with `for each` commit together or not at all.
    AtomicBatches,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct UsedDefault {
    pub broker: u16,
    pub holder: Holder,
    pub default: &'static ProductDefault,
}

/// A queue or a service, by its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Holder {
    Queue(u16),
    Client(u16),
}

impl Settings {
    pub(crate) fn allows_any_difference(&self, relation: Relation) -> bool {
        self.allowed_differences
            .contains(&AllowedDifference { relation, column: None })
    }

    pub fn intake(&self, service: u16, trigger: u16) -> Intake {
        self.intakes.get(&(service, trigger)).copied().unwrap_or(Intake::PLAIN)
    }

    pub fn queue(&self, queue: u16) -> QueueSettings {
        self.queues.get(usize::from(queue)).copied().unwrap_or_default()
    }

    pub fn broker(&self, broker: u16) -> BrokerSettings {
        self.brokers.get(usize::from(broker)).copied().unwrap_or_default()
    }

    /// Settings of a service as a client of a broker.
    pub fn client(&self, service: u16, broker: u16) -> ClientSettings {
        let of_service = self.clients.get(usize::from(service));
        let client = of_service.and_then(|clients| clients.get(usize::from(broker)));
        client.copied().unwrap_or_default()
    }
}

impl Program {
    /// True if the deliveries of a queue end with the connection of their receiver.
    pub(crate) fn is_bound_to_connection(&self, queue: u16) -> bool {
        self.queues[usize::from(queue)].rules.lease.is_none() || self.settings.queue(queue).lease_ends_with_connection
    }

    /// True if a broker stores the transactions of a service, so that they outlast connections and outages: with Kafka, and at any
    /// other broker with partitions if they have a timeout.
    pub(crate) fn has_durable_transactions(&self, service: u16, broker: u16) -> bool {
        let is_log = |queue: &QueueSchema| queue.broker == broker && queue.rules.partitions.is_some();
        let has_timeout = self.settings.client(service, broker).transaction_timeout.is_some();
        self.settings.broker(broker).transactions_in_log || has_timeout && self.queues.iter().any(is_log)
    }

    /// True if the product of a queue gives a message up after some deliveries.
    pub(crate) fn product_counts_deliveries(&self, queue: u16) -> bool {
        self.product_of(queue).is_some() && self.queues[usize::from(queue)].rules.attempts.is_some()
    }

    /// The time for which the client of a service repeats an acknowledgement. `None` also if the delivery ends with its connection.
    pub(crate) fn ack_retries(&self, service: u16, queue: u16) -> Option<Millis> {
        let client = self.settings.client(service, self.queues[usize::from(queue)].broker);
        let time = client.retries.filter(|_| !self.is_bound_to_connection(queue))?;
        Some(client.ack_retries_max.map_or(time, |most| time.min(most)))
    }
}

/// Settings of a queue beside its [`QueueRules`](super::QueueRules), which hold `ack timeout`, `session timeout` and `poll timeout`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct QueueSettings {
    /// `overflow drops oldest`: a full queue accepts a message and removes its oldest one. Else it refuses the message.
    pub drops_oldest: bool,
    /// `expired to QUEUE`: destination of expired messages. None: [`QueueSchema::expired_to`](super::QueueSchema::expired_to) decides.
    pub expired_to: Option<u16>,
    /// `nacks uncounted`: a delivery that ends with `nack` or by its `ack timeout` does not count towards `attempts`.
    pub nacks_uncounted: bool,
    /// `order any`: the queue promises no order.
    pub unordered: bool,
    /// A lease also ends with the connection of its receiver.
    pub lease_ends_with_connection: bool,
    /// A receipt handle outlives its lease until the message is received again.
    pub handle_valid_until_next_receive: bool,
    /// A publish without a `key` is refused.
    pub needs_key: bool,
    /// A publish with a longer delay is refused.
    pub delay_max: Option<Millis>,
    /// `expires` is the product's default. It ends messages in a run that lasts so long, but does not prolong a run.
    pub has_default_retention: bool,
    /// The age of a dead letter counts from its first publish.
    pub(crate) dead_letters_keep_age: bool,
    /// The age of a delayed message counts from the end of its delay.
    pub(crate) age_begins_when_due: bool,
    /// `dedupe` compares the fields of a message that has no `id`, apart from its `key`.
    pub(crate) dedupes_by_content: bool,
    /// `extend` and `nack` are refused with a handle that is no longer valid, whatever the rule for `ack` is.
    pub(crate) refuses_late_change: bool,
    /// One lease covers all messages of a group that a receiver has.
    pub(crate) lease_covers_group: bool,
    /// `extend` renews the lease by its own length; a receiver cannot choose another time.
    pub(crate) renews_whole_lease: bool,
    /// Without a dead-letter queue there is no limit of deliveries.
    pub(crate) attempts_need_dead: bool,
    /// A message returns from another queue only by a new publish, which `dedupe` can drop.
    pub(crate) redrive_publishes: bool,
    /// An expired message takes the waiting messages of its group with it.
    pub(crate) group_expires_together: bool,
    /// In a grouped queue, a delivery that ends with its connection does not count towards `attempts`.
    pub(crate) closed_session_uncounted: bool,
    /// All messages of a group go to the receiver of its first one, until that receiver's connection ends.
    pub(crate) pins_groups: bool,
}

/// Rules of a broker's product that no text can change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BrokerSettings {
    /// `begin`, `commit` and `rollback` on the broker succeed and do nothing.
    pub no_transactions: bool,
    /// If a queue refuses a message of a transaction, the commit fails and the other parts take effect.
    pub partial_commit: bool,
    /// A message whose id is known at its publish makes the broker ignore its whole transaction. Ids become known at the commit.
    pub duplicate_voids_transaction: bool,
    /// Heartbeat intervals of silence before the broker closes a connection. None: one.
    pub missed_heartbeats: Option<u32>,
    /// A rebalance waits until the busy members of the group poll again.
    pub rebalance_waits: bool,
    /// A commit of an earlier offset moves the group's offset back.
    pub offset_goes_back: bool,
    /// Consumer groups keep their members and generation through an outage of the broker.
    pub keeps_groups: bool,
    /// A transaction writes its records and offsets at once, and its end decides whether they count.
    pub(crate) transactions_in_log: bool,
    /// A `nack` takes effect with its transaction.
    pub(crate) nacks_in_transaction: bool,
    /// A transaction that does not commit returns the messages of its pass.
    pub(crate) rollback_redelivers: bool,
    /// A pass begins its transactions on the connection that delivered its message.
    pub(crate) transacts_where_received: bool,
    /// The begin of a transaction sends nothing, and a publish in it waits for no answer.
    pub(crate) confirms_only_commit: bool,
    /// A consumer group loses its offsets after this time without members.
    pub(crate) offset_retention: Option<Millis>,
}

/// Settings of a service as a client of one broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientSettings {
    /// `starts at end`: a group without a committed offset skips the records that are already there.
    pub starts_at_end: bool,
    /// `reads uncommitted`: records of open and aborted transactions are delivered.
    pub reads_uncommitted: bool,
    /// `transaction timeout`: the broker aborts a transaction that is open for this time.
    pub transaction_timeout: Option<Millis>,
    /// `send buffer`: an asynchronous publish stays in the process for this time, and is lost if the process crashes.
    pub send_buffer: Option<Millis>,
    /// `retries`: the client repeats a failed publish or acknowledgement by itself for this time.
    pub retries: Option<Millis>,
    /// `retries 2 times`: it gives up earlier, after this number of repetitions.
    pub retry_count: Option<u32>,
    /// `confirms`: a publish waits for the broker's answer. Unless the text says otherwise, it does so in a run.
    pub confirms: Option<bool>,
    /// `persistence`: the messages outlast a restart of the broker. Unless the text says otherwise, they do so in a run.
    pub persistence: Option<bool>,
    /// An acknowledgement is repeated for at most this time.
    pub ack_retries_max: Option<Millis>,
    /// `idempotence on`: the broker recognises the client's own retries.
    pub idempotent: bool,
    /// `auto commit`: the client commits the offsets of received records at this interval.
    pub auto_commit: Option<Millis>,
    /// A group that runs from the start has a committed offset already. A text that says where it starts makes it a new group.
    pub offset_stored: bool,
    /// An automatic commit waits for the next poll, so it covers finished records only. A text that sets the interval has a timer.
    pub commits_finished: bool,
    /// A `receive` without `batch` takes up to this number of records from one poll, whose timeout covers them all.
    pub(crate) poll_size: Option<u32>,
    /// The longest wait for the end of a transaction, and for the metadata that the first `begin` and the first publish to a queue need.
    pub(crate) block_max: Option<Millis>,
}
