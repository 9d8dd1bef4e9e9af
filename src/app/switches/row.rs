//! The switches and numbers of a design, and their order.

use crate::analysis::bound::{self, Number, NumberKind};
use crate::analysis::edits::switches::{self, Switch, SwitchKind};
use crate::app::core::design_controls::Offered;
use crate::app::core::scenario::LoadedScenario;
use crate::base::sorting::Sorting;
use std::rc::Rc;

#[derive(Debug)]
pub struct Row {
    /// The text that the entries were found in.
    pub text: Rc<str>,
    /// From left to right.
    pub entries: Vec<Entry>,
}

#[derive(Debug)]
pub enum Entry {
    Switch(Switch),
    Number(Number),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum EntryKind {
    Switch(SwitchKind),
    /// A retention, a client timeout or the like: a scenario that has one is mostly about it.
    Limit,
    Lease,
    OtherNumber,
}

/// From left to right: the way of a message, then numbers, then the product.
const PLACES: [EntryKind; 12] = [
    EntryKind::Switch(SwitchKind::Outbox),
    EntryKind::Switch(SwitchKind::Mark),
    EntryKind::Switch(SwitchKind::Inbox),
    EntryKind::Switch(SwitchKind::Ack),
    EntryKind::Switch(SwitchKind::Key),
    EntryKind::Switch(SwitchKind::Instances),
    EntryKind::Switch(SwitchKind::Locks),
    EntryKind::Limit,
    EntryKind::Lease,
    EntryKind::Switch(SwitchKind::Renew),
    EntryKind::OtherNumber,
    EntryKind::Switch(SwitchKind::Broker),
];

/// The order in which entries are chosen to stand beside the title: the patterns first, the product last.
const PRIORITIES: [EntryKind; 12] = [
    EntryKind::Switch(SwitchKind::Inbox),
    EntryKind::Switch(SwitchKind::Outbox),
    EntryKind::Switch(SwitchKind::Mark),
    EntryKind::Switch(SwitchKind::Ack),
    EntryKind::Switch(SwitchKind::Locks),
    EntryKind::Switch(SwitchKind::Key),
    EntryKind::Switch(SwitchKind::Renew),
    EntryKind::Limit,
    EntryKind::Lease,
    EntryKind::Switch(SwitchKind::Instances),
    EntryKind::OtherNumber,
    EntryKind::Switch(SwitchKind::Broker),
];

impl Row {
    pub fn of(loaded: &LoadedScenario) -> Row {
        let (text, scenario) = (&loaded.text, &loaded.scenario);
        let switches = switches::switches(text, scenario).into_iter().map(Entry::Switch);
        let numbers = bound::numbers(text, scenario).into_iter().map(Entry::Number);
        let mut entries: Vec<Entry> = switches.chain(numbers).collect();
        entries.arrange_by_key(|entry| entry.rank(&PLACES));
        Row {
            text: text.clone(),
            entries,
        }
    }

    /// The entries by [`PRIORITIES`].
    pub fn ranked(&self) -> Vec<&Entry> {
        let mut ranked: Vec<&Entry> = self.entries.iter().collect();
        ranked.arrange_by_key(|entry| entry.rank(&PRIORITIES));
        ranked
    }

    pub fn offered<'r>(&'r self, offered: &Offered) -> Vec<&'r Entry> {
        self.entries.iter().filter(|entry| entry.is_in(offered)).collect()
    }
}

impl Entry {
    /// `ack:Payment`, `lease:payments`: the same for each choice and value.
    pub fn key(&self) -> String {
        match self {
            Entry::Switch(switch) => switch.key(),
            Entry::Number(number) => number.key(),
        }
    }

    fn kind(&self) -> EntryKind {
        match self {
            Entry::Switch(switch) => EntryKind::Switch(switch.kind()),
            Entry::Number(number) if number.kind == NumberKind::Lease => EntryKind::Lease,
            Entry::Number(number) if number.kind < NumberKind::Lease => EntryKind::Limit,
            Entry::Number(_) => EntryKind::OtherNumber,
        }
    }

    fn rank(&self, order: &[EntryKind]) -> usize {
        let own = self.kind();
        order.iter().position(|kind| *kind == own).unwrap_or(order.len())
    }

    fn is_in(&self, offered: &Offered) -> bool {
        match (offered, self) {
            (Offered::All, _) => true,
            (Offered::Switches(keys), Entry::Switch(switch)) => keys
                .iter()
                .any(|key| *key == switch.kind().name() || *key == switch.key()),
            (Offered::Number(key), Entry::Number(number)) => *key == number.key(),
            _ => false,
        }
    }
}
