//! The switches and numbers of a design, and their order.

use super::featured::featured_key;
use crate::app::core::design_controls::Offered;
use crate::app::core::scenario::LoadedScenario;
use crate::base::sorting::{Inserting, SharedSort};
use crate::change::bound::{self, Number, NumberKind};
use crate::change::edits::building::declared_lines;
use crate::change::edits::switches::{self, Switch, SwitchKind};
use crate::model::program::Program;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;
use crate::model::program::routes::TriggerBlock;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Debug)]
pub struct SwitchRow {
    /// The text that the entries were found in.
    pub text: Rc<str>,
    /// From left to right.
    pub entries: Vec<SwitchEntry>,
    /// The key of the entry beside the title.
    pub featured: Option<String>,
    /// For the key of an entry, the key of the part that it belongs to. A number of a fault has none.
    pub owners: BTreeMap<String, String>,
    /// For the key of a switch that changes one input of a service, the number of that input.
    pub inputs: BTreeMap<String, usize>,
}

#[derive(Debug)]
pub enum SwitchEntry {
    Switch(Switch),
    Number(Number),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum SwitchEntryKind {
    Switch(SwitchKind),
    /// A retention, a client timeout or the like: a scenario that has one is mostly about it.
    Limit,
    Lease,
    OtherNumber,
}

/// From left to right: the way of a message, then numbers, then the product.
const PLACES: [SwitchEntryKind; 12] = [
    SwitchEntryKind::Switch(SwitchKind::Outbox),
    SwitchEntryKind::Switch(SwitchKind::Mark),
    SwitchEntryKind::Switch(SwitchKind::Inbox),
    SwitchEntryKind::Switch(SwitchKind::Ack),
    SwitchEntryKind::Switch(SwitchKind::Key),
    SwitchEntryKind::Switch(SwitchKind::Instances),
    SwitchEntryKind::Switch(SwitchKind::Locks),
    SwitchEntryKind::Limit,
    SwitchEntryKind::Lease,
    SwitchEntryKind::Switch(SwitchKind::Renew),
    SwitchEntryKind::OtherNumber,
    SwitchEntryKind::Switch(SwitchKind::Broker),
];

impl SwitchRow {
    pub fn of(loaded: &LoadedScenario) -> SwitchRow {
        let (text, scenario) = (&loaded.text, &loaded.scenario);
        let switches = switches::switches(text, scenario).into_iter().map(SwitchEntry::Switch);
        let numbers = bound::numbers(text, scenario).into_iter().map(SwitchEntry::Number);
        let mut entries: Vec<SwitchEntry> = switches.chain(numbers).collect();
        entries.sort_shared_by_key(SwitchEntry::place);
        let (program, declared) = (&*scenario.program, declared_lines(text, scenario));
        let owner = |entry: &SwitchEntry| Some((entry.key(), entry.owner(program, &declared)?.key(program)));
        let input = |entry: &SwitchEntry| match entry {
            SwitchEntry::Switch(switch) => Some((switch.key(), input_at(program, switch.line())?)),
            SwitchEntry::Number(_) => None,
        };
        SwitchRow {
            inputs: entries.iter().filter_map(input).inserted(),
            owners: entries.iter().filter_map(owner).inserted(),
            text: text.clone(),
            featured: featured_key(text, entries.iter().map(SwitchEntry::key)),
            entries,
        }
    }

    pub fn offered<'r>(&'r self, offered: &Offered) -> Vec<&'r SwitchEntry> {
        self.entries.iter().filter(|entry| entry.is_in(offered)).collect()
    }
}

/// The number of the only input that runs the trigger or method with this line.
fn input_at(program: &Program, line: u32) -> Option<usize> {
    let number = program.services.iter().rposition(|service| service.line <= line)?;
    let service = &program.services[number];
    let lines_of = |block: &TriggerBlock| block.range(program).filter_map(|pc| service.code[pc as usize].line());
    let first_line = |block: &TriggerBlock| service.triggers[usize::from(block.trigger)].line;

    let above =
        TriggerBlock::all(program).filter(|block| usize::from(block.service) == number && first_line(block) <= line);
    let block = above.max_by_key(first_line)?;
    let own_line = lines_of(&block).find(|own| *own >= line)?;
    let inputs = ServiceInput::all(program, block.service).into_iter().enumerate();
    let mut running = inputs.filter(|(_, input)| input.blocks.iter().flat_map(lines_of).any(|other| other == own_line));
    let (input, _) = running.next()?;
    running.next().is_none().then_some(input)
}

impl SwitchEntry {
    /// `ack:Payment`, `lease:payments`: the same for each choice and value.
    pub fn key(&self) -> String {
        match self {
            SwitchEntry::Switch(switch) => switch.key(),
            SwitchEntry::Number(number) => number.key(),
        }
    }

    fn kind(&self) -> SwitchEntryKind {
        match self {
            SwitchEntry::Switch(switch) => SwitchEntryKind::Switch(switch.kind()),
            SwitchEntry::Number(number) if number.kind == NumberKind::Lease => SwitchEntryKind::Lease,
            SwitchEntry::Number(number) if number.kind < NumberKind::Lease => SwitchEntryKind::Limit,
            SwitchEntry::Number(_) => SwitchEntryKind::OtherNumber,
        }
    }

    /// `declared` has each part with its lines; a table or queue comes before its database or broker.
    fn owner(&self, program: &Program, declared: &[(Part, u32, u32)]) -> Option<Part> {
        let number = match self {
            SwitchEntry::Switch(switch) => return program.party(switch.party()).map(Part::of_party),
            SwitchEntry::Number(number) => number,
        };
        // The statement that deletes old rows stands in a service, but its age is a property of the table.
        let is_cleaned = |part: Part| {
            let is_table = matches!(part, Part::Table { .. });
            is_table && number.kind == NumberKind::Retention && part.name(program).eq_ignore_ascii_case(&number.subject)
        };
        let table = declared.iter().find(|(part, ..)| is_cleaned(*part));
        let around = || {
            declared
                .iter()
                .find(|(_, first, last)| (first..=last).contains(&&number.line))
        };
        table.or_else(around).map(|(part, ..)| *part)
    }

    fn place(&self) -> usize {
        let kind = self.kind();
        PLACES.iter().position(|placed| *placed == kind).unwrap_or(PLACES.len())
    }

    fn is_in(&self, offered: &Offered) -> bool {
        match (offered, self) {
            (Offered::All, _) => true,
            (Offered::Switches(keys), SwitchEntry::Switch(switch)) => keys
                .iter()
                .any(|key| *key == switch.kind().name() || *key == switch.key()),
            (Offered::Number(key), SwitchEntry::Number(number)) => *key == number.key(),
            _ => false,
        }
    }
}
