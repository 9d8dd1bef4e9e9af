//! The rows of the arrows, notes and blocks, from top to bottom.

use super::propose::blocks::{self, OpenBlock};
use super::propose::{Proposer, hints, meanings, names};
use super::{Reading, literal, readings};
use crate::import::PartyRole;
use crate::import::outline::flows::{FlowArrow, Flows};
use crate::import::outline::{Act, OutlineParty, OutlineStep};
use crate::import::read::diagram::{Diagram, DiagramItem, DiagramItemKind, DrawnMessage, FragmentKind};
use crate::import::table::comments::TableComment;
use crate::import::table::slips::Slip;
use crate::import::table::vocabulary::{ArrowStep, NOT_RUN, RUNS, SKIPPED, Verb, listed};
use crate::import::table::{Row, RowId, RowState};
use crate::model::draft::Unmodelled;
use std::ops::Range;

/// The state between two items.
struct Walk {
    /// Without comments, and with the arrows of a part at its whole.
    diagram: Diagram,
    flows: Flows,
    /// The blocks around the item, the innermost last.
    blocks: Vec<OpenBlock>,
    /// The last divider is skipped.
    is_section_skipped: bool,
    /// Lines of the `par` blocks.
    parallel: Vec<Range<u32>>,
}

impl Walk {
    fn new(diagram: &Diagram, parties: Vec<OutlineParty>, wholes: Vec<usize>) -> Walk {
        let mut merged = diagram.clone();
        merged.items = diagram.drawn().cloned().collect();
        for item in &mut merged.items {
            match &mut item.kind {
                DiagramItemKind::Message(arrow) => (arrow.from, arrow.to) = (wholes[arrow.from], wholes[arrow.to]),
                DiagramItemKind::Note { over, .. } => over.iter_mut().for_each(|party| *party = wholes[*party]),
                _ => {}
            }
        }
        Walk {
            flows: Flows::new(parties, wholes, &merged),
            diagram: merged,
            blocks: Vec::new(),
            is_section_skipped: false,
            parallel: Vec::new(),
        }
    }

    fn is_skipped(&self) -> bool {
        self.is_section_skipped || self.blocks.iter().any(|block| !block.runs)
    }

    /// A note is an arrow from the first service below it to itself.
    fn message(&self, index: usize) -> DrawnMessage {
        let item = &self.diagram.items[index];
        let over = match &item.kind {
            DiagramItemKind::Message(message) => return message.clone(),
            DiagramItemKind::Note { over, .. } => &over[..],
            _ => &[],
        };
        let service = over.iter().find(|party| self.flows.role(**party) == PartyRole::Service);
        let party = service.or(over.first()).copied().unwrap_or(0);
        DrawnMessage {
            from: party,
            to: party,
            dotted: false,
            asynchronous: false,
            text: item.text().to_owned(),
        }
    }

    /// Returns the steps of a comment, if the parties can do them and the arrow's SQL says nothing else.
    fn steps(
        &self,
        arrow: &FlowArrow,
        text: &str,
        comment: &str,
        proposed: &[ArrowStep],
    ) -> Result<Vec<ArrowStep>, Slip> {
        let steps = ArrowStep::list(comment)?;
        if !self.is_skipped() {
            self.flows.check(arrow, &steps)?;
            if self.flows.role(arrow.to) == PartyRole::Database && steps != proposed {
                literal::agrees(&self.diagram, text, &steps)?;
            }
        }
        Ok(steps)
    }
}

impl Reading {
    pub(super) fn read_arrows(&mut self, diagram: &Diagram, parties: Vec<OutlineParty>, wholes: Vec<usize>) {
        let mut walk = Walk::new(diagram, parties, wholes);
        for (index, item) in diagram.drawn().enumerate() {
            self.read_item(&mut walk, index, item);
        }
        self.outline = walk.flows.outline;
        let race = self.outline.race(&walk.parallel).map(|line| (line, Unmodelled::Race));
        let sweeper = self.outline.remove_sweeper().map(|line| (line, Unmodelled::Sweeper));
        let in_memory = self.outline.party_in_memory();
        let in_memory = in_memory.map(|party| diagram.participants[party].line);
        let deferred = self.outline.deferred_work();
        let in_memory = in_memory.or(deferred).map(|line| (line, Unmodelled::InMemory));
        for (line, what) in walk
            .flows
            .unmodelled
            .into_iter()
            .chain([race, sweeper, in_memory].into_iter().flatten())
        {
            if self.table.unmodelled.iter().all(|(_, known)| *known != what) {
                self.table.unmodelled.push((line, what));
            }
        }
        for (pass, relay) in self.outline.passes.iter().enumerate() {
            let is_confirmed = |row: &Row| {
                matches!(row.id, RowId::Arrow(_)) && row.line == relay.line && row.state == RowState::Confirmed
            };
            let slip =
                literal::finds_rows(diagram, &self.outline, pass).filter(|_| self.table.rows.iter().any(is_confirmed));
            self.table.errors.extend(slip.map(|slip| slip.at(relay.line)));
        }
        self.outline.complete();
        for reading in readings::of_completion(&self.outline) {
            let mut rows = self.table.rows.iter_mut();
            if let Some(row) = rows.find(|row| matches!(row.id, RowId::Arrow(_)) && row.line == reading.line) {
                row.readings.push(reading);
            }
        }
    }

    fn read_item(&mut self, walk: &mut Walk, index: usize, item: &DiagramItem) {
        match item.kind {
            DiagramItemKind::Message(_) | DiagramItemKind::Note { .. } => self.read_arrow(walk, index, item),
            DiagramItemKind::Return(_) if !walk.is_skipped() => walk.flows.answer_last_call(),
            DiagramItemKind::Open(kind, _) => self.read_branch(walk, kind, index, index),
            DiagramItemKind::Branch(_) => {
                let Some(block) = walk.blocks.pop() else { return };
                self.read_branch(walk, block.kind, block.first, index);
            }
            DiagramItemKind::Close => {
                let block = walk.blocks.pop();
                let parallel = block.filter(|block| block.kind == FragmentKind::Group && block.branch != block.first);
                walk.parallel
                    .extend(parallel.map(|block| walk.diagram.items[block.first].line..item.line));
            }
            DiagramItemKind::Divider(_) => {
                walk.is_section_skipped = false;
                walk.is_section_skipped = !self.read_block(walk, index, index);
            }
            _ => {}
        }
    }

    fn read_branch(&mut self, walk: &mut Walk, kind: FragmentKind, first: usize, branch: usize) {
        let runs = self.read_block(walk, first, branch);
        walk.blocks.push(OpenBlock {
            kind,
            first,
            branch,
            runs,
        });
    }

    /// Returns whether the block runs. `first` is the item of its first branch.
    fn read_block(&mut self, walk: &Walk, first: usize, index: usize) -> bool {
        let (item, is_choice) = (&walk.diagram.items[index], walk.diagram.items[first].opens_choice());
        let said = |item: usize| match &*self.comments.items.get(&item)?.said {
            RUNS => Some(true),
            SKIPPED => Some(false),
            _ => None,
        };
        let own = said(index);
        let runs = own.unwrap_or_else(|| {
            self.comments.are_complete() && !is_choice || blocks::runs(&walk.diagram, first, index, &said)
        });
        let subject = match item.kind {
            DiagramItemKind::Open(FragmentKind::Alternative, _) => "alt",
            DiagramItemKind::Open(FragmentKind::Break, _) => "break",
            DiagramItemKind::Open(FragmentKind::Loop, _) => "loop",
            DiagramItemKind::Branch(_) if is_choice => "else",
            DiagramItemKind::Branch(_) if item.is_option() => "option",
            DiagramItemKind::Branch(_) => "and",
            DiagramItemKind::Divider(_) => "==",
            _ => "group",
        };
        let mut row = Row::guess(
            RowId::Block(index),
            item.line,
            subject,
            if runs { RUNS } else { SKIPPED },
        );
        row.offer([RUNS, SKIPPED].map(str::to_owned));
        row.label = item.text().to_owned();
        row.readings.push(readings::of_block(item.line, subject, runs));
        match self.comments.items.get(&index).cloned() {
            Some(comment) if own.is_some() => row.follow(Some(&comment)),
            Some(comment) => {
                row.comment = Some(comment.line);
                self.refuse(&comment, Slip::Word(comment.said.clone()));
            }
            None if is_choice => self.require_comment(item.line),
            None => row.is_implied = runs,
        }
        if row.is_implied || row.comment.is_none() && walk.is_skipped() {
            row.state = RowState::Certain;
        }
        self.table.rows.push(row);
        runs
    }

    fn read_arrow(&mut self, walk: &mut Walk, index: usize, drawn: &DiagramItem) {
        let (message, ends) = (walk.message(index), drawn.message().map(|own| (own.from, own.to)));
        let arrow = FlowArrow {
            from: message.from,
            to: message.to,
            line: drawn.line,
            label: names::label(&message.text),
            handler: names::handler(&message.text),
        };
        let proposer = Proposer {
            diagram: &walk.diagram,
            flows: &walk.flows,
            outline: &walk.flows.outline,
            blocks: &walk.blocks,
            index,
            arrow: &arrow,
            message: &message,
            text: &message.text,
            said: meanings(&message.text),
            drawn_to: ends.map_or(arrow.to, |(_, to)| to),
        };
        let is_silent = ends.map_or(self.comments.are_complete(), |(from, to)| {
            from != to && arrow.from == arrow.to
        });
        let mut proposal = proposer.proposal(ends.is_none(), is_silent);
        let comment = self.comments.items.get(&index).cloned();
        let said = comment.as_ref().and_then(|comment| {
            let steps = walk.steps(&arrow, &message.text, &comment.said, &proposal.steps);
            let is_outdated =
                comment.is_guess && self.is_outdated(walk, &arrow, ends, steps.as_deref().unwrap_or_default());
            (comment.said != NOT_RUN && !is_outdated)
                .then_some(steps)?
                .map_err(|slip| self.refuse(comment, slip))
                .ok()
        });
        let mut choices = proposer.choices(said.as_ref().unwrap_or(&proposal.steps));
        if walk.flows.second_poll(&arrow, &proposal.steps).is_some() {
            choices.insert(0, listed(&proposal.steps));
            proposal.steps = vec![Verb::Retell.step()];
        }
        let steps = said.as_ref().unwrap_or(&proposal.steps);
        let label = |party: usize| walk.flows.outline.parties[party].label.clone();
        let subject = ends.map_or_else(
            || label(arrow.from),
            |(from, to)| format!("{} → {}", label(from), label(to)),
        );
        let mut row = Row::guess(RowId::Arrow(index), drawn.line, &subject, &listed(steps));
        (row.ends, row.label, row.comment) = (ends, message.text.clone(), comment.as_ref().map(|comment| comment.line));
        row.offer(choices);
        let has_run = !walk.is_skipped() && {
            let steps = self.as_run(walk, &arrow, index, steps);
            walk.flows.apply(&arrow, &steps)
        };
        if has_run {
            hints::note_hints(&mut walk.flows, &walk.diagram.items[index], &arrow);
        }
        row.readings = readings::of_arrow(&walk.flows.outline, &arrow, steps, has_run);
        let confirmed = comment.as_ref().filter(|comment| said.is_some() && !comment.is_guess);
        let is_certain = proposal.is_certain || is_silent && ends.is_none();
        match (walk.flows.dropped.take(), confirmed) {
            (Some(step), Some(comment)) => self.refuse(comment, Slip::NotRun(step)),
            (None, _) if said.is_some() => row.follow(comment.as_ref()),
            _ if !has_run => {
                (row.meaning, row.choices, row.state) =
                    (NOT_RUN.to_owned(), vec![NOT_RUN.to_owned()], RowState::Certain)
            }
            (Some(_), None) => row.meaning = Verb::Retell.step().to_string(),
            _ if comment.is_none() && is_certain => row.state = RowState::Certain,
            _ => {}
        }
        row.is_implied = ends.is_none() && comment.is_none() && row.state == RowState::Certain;
        let is_doubted = has_run && proposal.is_doubtful && row.state == RowState::Guess && is_ignored(steps);
        if let Some(pass) = walk.flows.current(arrow.from).filter(|_| is_doubted) {
            let mut call = OutlineStep::unnamed(arrow.line, Act::CallOutside(arrow.to));
            call.label = arrow.label;
            walk.flows.outline.passes[pass].doubtful_call.get_or_insert(call);
        }
        if comment.is_none() && ends.is_some() {
            self.require_comment(row.line);
        }
        self.table.rows.push(row);
    }

    /// True if a guess is to be proposed anew: one of its parties was corrected, or it would start a second relay.
    fn is_outdated(&self, walk: &Walk, arrow: &FlowArrow, ends: Option<(usize, usize)>, steps: &[ArrowStep]) -> bool {
        let (from, to) = ends.unwrap_or((arrow.from, arrow.to));
        [from, to].iter().any(|party| self.corrected.contains(party)) || walk.flows.second_poll(arrow, steps).is_some()
    }

    /// A second relay of a service only tells the first one again if no arrow follows it, or if the next step is `not run`.
    fn as_run(&self, walk: &Walk, arrow: &FlowArrow, index: usize, steps: &[ArrowStep]) -> Vec<ArrowStep> {
        let mut steps = steps.to_vec();
        if let Some(poll) = walk.flows.second_poll(arrow, &steps) {
            let is_passive = |comment: &&TableComment<String>| ["answer", "ignore", RUNS].contains(&&*comment.said);
            let mut comments = self.comments.items.range(index + 1..).map(|(_, comment)| comment);
            let mut later = walk.diagram.items[index + 1..].iter().filter_map(DiagramItem::message);
            let goes_on = later.any(|later| Some(later.from) == walk.flows.actor(arrow));
            if !goes_on
                || comments
                    .find(|own| !is_passive(own))
                    .is_some_and(|next| next.said == NOT_RUN)
            {
                steps[poll] = Verb::Retell.step();
            }
        }
        steps
    }
}

fn is_ignored(steps: &[ArrowStep]) -> bool {
    steps == [Verb::Ignore.step()]
}
