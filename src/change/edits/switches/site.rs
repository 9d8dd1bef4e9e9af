//! A place in a program where a switch applies.

use super::SwitchKind;

pub const OFF: &str = "off";
pub const ON: &str = "on";

/// Gives the text for a choice other than the current one. It need not compile.
type SiteEdit<'d> = Box<dyn Fn(&str) -> Option<String> + 'd>;

pub struct Site<'d> {
    pub kind: SwitchKind,
    /// The service, outside party or broker.
    pub party: &'d str,
    /// Its number among the sites of this kind in the party, from 1.
    pub number: usize,
    /// Its name in a label.
    pub subject: String,
    /// Tells it from the other sites of its party: a queue, a table.
    pub detail: &'d str,
    pub line: u32,
    pub current: String,
    /// In the order in which they are shown, the current one included.
    pub choices: Vec<String>,
    /// Minor sites are listed last. Must not depend on the current choice, or the switch would jump when it is used.
    pub is_minor: bool,
    /// Such an outbox comes behind the other ones of its service, whose keys are in released links and lessons.
    pub only_calls_services: bool,
    pub change: SiteEdit<'d>,
}

impl<'d> Site<'d> {
    /// A current choice that is not among the usual ones comes last.
    pub fn new(
        kind: SwitchKind,
        (party, line): (&'d str, u32),
        (current, usual): (&str, &[&str]),
        change: impl Fn(&str) -> Option<String> + 'd,
    ) -> Site<'d> {
        let unusual = Some(current).filter(|current| !usual.contains(current));
        Site {
            kind,
            party,
            number: 1,
            subject: party.to_owned(),
            detail: "",
            line,
            current: current.to_owned(),
            choices: usual.iter().copied().chain(unusual).map(str::to_owned).collect(),
            is_minor: false,
            only_calls_services: false,
            change: Box::new(change),
        }
    }

    pub fn about(self, detail: &'d str) -> Site<'d> {
        Site { detail, ..self }
    }

    pub fn minor_if(self, is_minor: bool) -> Site<'d> {
        Site { is_minor, ..self }
    }

    pub fn key(&self) -> String {
        match self.number {
            1 => format!("{}:{}", self.kind.name(), self.party),
            number => format!("{}:{}.{number}", self.kind.name(), self.party),
        }
    }

    /// The text for one of its other choices.
    pub fn changed(&self, choice: &str) -> Option<String> {
        let is_other = self.current != choice && self.choices.iter().any(|offered| offered == choice);
        is_other.then(|| (self.change)(choice)).flatten()
    }
}
