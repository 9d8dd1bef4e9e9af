//! What a drop of the dragged "+" would do at each box, or why it would do nothing.

use crate::app::core::session::Session;
use crate::app::switches::connection::{Connection, target};
use crate::base::texts::{self, Language};
use crate::change::edits::building::Proposal;
use crate::model::program::Program;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::part::Part;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DropView {
    /// The key of a part.
    pub key: String,
    pub is_possible: bool,
    /// It is possible, and stands for no other part.
    pub is_lit: bool,
    /// "Shop reads packed".
    pub sentence: String,
}

pub(super) fn view(connection: &Connection, session: &Session) -> Vec<DropView> {
    let (program, language, from) = (session.loaded.program(), session.language, connection.from);
    let drop_on = |part: Part| {
        let to = target(part, program);
        let proposal = connection.additions.towards(to).map(|(_, proposal)| proposal);
        let is_possible = proposal.is_some_and(|proposal| proposal.is_possible());
        DropView {
            key: part.key(program),
            is_possible,
            is_lit: is_possible && to == part,
            sentence: match proposal {
                Some(proposal) if is_possible => {
                    texts::connect_does(language, proposal.kind.name(), &from.name(program), &to.name(program))
                }
                _ => refusal((from, to), proposal, program, language),
            },
        }
    };
    Part::all(program).into_iter().map(drop_on).collect()
}

/// There is a `proposal` if the kinds of the two parts fit.
fn refusal((from, to): (Part, Part), proposal: Option<&Proposal>, program: &Program, language: Language) -> String {
    let reads = |service: u16, queue: u16| {
        let is_same =
            |other: u16| other == queue || program.topics_of(queue).any(|topic| topic.queues.contains(&other));
        let inputs = ServiceInput::all(program, service);
        inputs.iter().any(|input| input.queue(program).is_some_and(is_same))
    };
    let reason = match (from, to) {
        _ if from == to => from.kind(),
        (Part::Outside(party), _) if program.outsides[usize::from(party)].callback.is_some() => "calls-back",
        _ if proposal.is_some_and(|proposal| proposal.breaks_promise) => "breaks",
        (_, Part::Outside(_)) if proposal.is_some() => "no-refund",
        _ if proposal.is_some() => "no-status",
        (Part::Queue(queue), Part::Service(service)) if reads(service, queue) => "reads",
        (Part::Queue(_) | Part::Service(_), Part::Service(_)) => "unknown-item",
        _ => from.kind(),
    };
    texts::connect_cannot(language, reason, &from.name(program), &to.name(program))
}
