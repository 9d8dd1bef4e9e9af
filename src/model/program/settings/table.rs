//! The settings that a text can state, one row each. Parser, completion, product files and the notes on assumed defaults read it.

use super::{ClientSettings, QueueSettings};
use crate::base::value::Millis;
use crate::model::program::QueueRules;
use crate::model::program::product::Clause;

/// The word for a time limit or interval that does not apply.
pub(crate) const OFF: &str = "off";

/// A client that counts its attempts waits 5 s for a reply, and then up to 20 s.
const COUNTED_ATTEMPT_MAX: Millis = 25_000;

#[derive(Debug)]
pub(crate) struct Setting {
    /// Its words are [`Clause::text`].
    pub clause: Clause,
    pub form: Form,
    pub scope: SettingScope,
}

/// The values that may follow the words of a setting.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Form {
    /// The neutral value, and the other one.
    Choice(&'static str, &'static str),
    Time,
    TimeOrOff,
    /// Also `2 times`.
    TimeCountOrOff,
    /// `to QUEUE` or `dropped`.
    Destination,
}

/// The place of a setting in a text, and the function that stores its value.
#[derive(Clone, Copy, Debug)]
pub(crate) enum SettingScope {
    Queue(fn(&mut QueueRules, &mut QueueSettings, SettingValue)),
    Client(fn(&mut ClientSettings, SettingValue)),
}

/// A value of any form; the fields of the other forms are empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct SettingValue {
    /// The second word of a choice.
    pub is_other: bool,
    pub time: Option<Millis>,
    pub count: Option<u32>,
    pub queue: Option<u16>,
}

pub(crate) static SETTINGS: &[Setting] = &[
    Setting {
        clause: Clause::Overflow,
        form: Form::Choice("refused", "drops oldest"),
        scope: SettingScope::Queue(|_, queue, value| queue.drops_oldest = value.is_other),
    },
    Setting {
        clause: Clause::Expired,
        form: Form::Destination,
        scope: SettingScope::Queue(|rules, queue, value| {
            (queue.expired_to, rules.drops_expired) = (value.queue, value.queue.is_none());
        }),
    },
    Setting {
        clause: Clause::Nacks,
        form: Form::Choice("counted", "uncounted"),
        scope: SettingScope::Queue(|_, queue, value| queue.nacks_uncounted = value.is_other),
    },
    Setting {
        clause: Clause::Order,
        form: Form::Choice("kept", "any"),
        scope: SettingScope::Queue(|_, queue, value| queue.unordered = value.is_other),
    },
    Setting {
        clause: Clause::AckTimeout,
        form: Form::TimeOrOff,
        scope: SettingScope::Queue(|rules, _, value| rules.ack_timeout = value.time),
    },
    Setting {
        clause: Clause::SessionTimeout,
        form: Form::Time,
        scope: SettingScope::Queue(|rules, _, value| rules.session = rules.partitions.and(value.time)),
    },
    Setting {
        clause: Clause::PollTimeout,
        form: Form::Time,
        scope: SettingScope::Queue(|rules, _, value| rules.lease = rules.partitions.and(value.time).or(rules.lease)),
    },
    Setting {
        clause: Clause::StartsAt,
        form: Form::Choice("beginning", "end"),
        scope: SettingScope::Client(|client, value| client.starts_at_end = value.is_other),
    },
    Setting {
        clause: Clause::Reads,
        form: Form::Choice("committed", "uncommitted"),
        scope: SettingScope::Client(|client, value| client.reads_uncommitted = value.is_other),
    },
    Setting {
        clause: Clause::TransactionTimeout,
        form: Form::TimeOrOff,
        scope: SettingScope::Client(|client, value| client.transaction_timeout = value.time),
    },
    Setting {
        clause: Clause::SendBuffer,
        form: Form::TimeOrOff,
        scope: SettingScope::Client(|client, value| client.send_buffer = value.time),
    },
    Setting {
        clause: Clause::Retries,
        form: Form::TimeCountOrOff,
        scope: SettingScope::Client(|client, value| {
            let longest = value.count.map(|count| Millis::from(count + 1) * COUNTED_ATTEMPT_MAX);
            (client.retries, client.retry_count) = (value.time.or(longest), value.count);
        }),
    },
    Setting {
        clause: Clause::Confirms,
        form: Form::Choice("on", OFF),
        scope: SettingScope::Client(|client, value| client.confirms = Some(!value.is_other)),
    },
    Setting {
        clause: Clause::Persistence,
        form: Form::Choice("on", OFF),
        scope: SettingScope::Client(|client, value| client.persistence = Some(!value.is_other)),
    },
    Setting {
        clause: Clause::Idempotence,
        form: Form::Choice("off", "on"),
        scope: SettingScope::Client(|client, value| client.idempotent = value.is_other),
    },
    Setting {
        clause: Clause::AutoCommit,
        form: Form::TimeOrOff,
        scope: SettingScope::Client(|client, value| client.auto_commit = value.time),
    },
];

impl Setting {
    pub fn of(clause: Clause) -> Option<&'static Setting> {
        SETTINGS.iter().find(|setting| setting.clause == clause)
    }

    pub fn is_of_client(&self) -> bool {
        matches!(self.scope, SettingScope::Client(_))
    }

    /// The value of a product's default, given its words and, if they are a time, that time.
    pub fn value(&self, words: &str, time: Option<Millis>) -> SettingValue {
        SettingValue {
            is_other: matches!(self.form, Form::Choice(_, other) if other == words),
            time,
            count: words.strip_suffix(" times").and_then(|count| count.parse().ok()),
            queue: None,
        }
    }
}
