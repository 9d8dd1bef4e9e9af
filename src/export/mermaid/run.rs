//! A run as a diagram that is readable in a review: what happened, where it crashed, and what was prevented.

mod focus;
mod shortening;

use super::{DiagramWriter, participant_id};
use crate::base::texts::{self, Language};
use crate::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crate::engine::simulation::{EVENTS_MAX, Trace, run as simulate};
use crate::judge::describe;
use crate::judge::verdict;
use crate::model::program::{Destination, Fault, Party, Program, Request, Scenario};
use crate::model::sql::Statement;
use focus::RunFocus;
use shortening::{RunLine, folded, shortened};

/// A run as a sequence diagram, before it is written or drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunDiagram {
    pub title: String,
    /// In the order of their first line.
    pub parties: Vec<DiagramParty>,
    pub lines: Vec<DiagramLine>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagramParty {
    name: String,
    /// "Shop", "database shop".
    pub label: String,
}

/// Parties are named by their index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiagramLine {
    Arrow {
        from: usize,
        to: usize,
        is_prevented: bool,
        text: String,
    },
    Note {
        over: usize,
        text: String,
    },
}

/// Runs a scenario with its own faults, and writes the run.
pub fn run(scenario: &Scenario, language: Language) -> String {
    RunDiagram::of(scenario, EVENTS_MAX, language).text()
}

impl RunDiagram {
    /// Runs a scenario with its own faults for at most `events_max` events.
    pub fn of(scenario: &Scenario, events_max: u32, language: Language) -> RunDiagram {
        let faults = scenario.bare_faults();
        let trace = simulate(&scenario.program, &faults, events_max);
        // Shows what would have come next without a crash.
        let others: Vec<Fault> = faults
            .iter()
            .filter(|fault| !matches!(fault, Fault::Crash(..)))
            .cloned()
            .collect();
        let undisturbed = simulate(&scenario.program, &others, events_max);
        let focus = RunFocus::of(scenario, &trace, language);
        let mut lines: Vec<RunLine> = Vec::new();
        let mut decisive = Vec::new();
        for (id, event) in (0..).zip(&trace.events).filter(|(id, _)| focus.shows(*id)) {
            add(&mut lines, event, &trace, &faults, language);
            if let EventKind::Crash { fault: Some(fault), .. } = event.kind {
                decisive.push(lines.len() - 1);
                let prevented = prevented(&undisturbed, faults.get(usize::from(fault)), language);
                lines.extend(prevented);
            } else if focus.is_decisive(id) {
                decisive.extend(lines.len().checked_sub(1));
            }
            if let Some((text, instance)) = focus.verdict_at(id).zip(event.instance) {
                decisive.push(lines.len());
                let over = scenario.program.instance_name(instance);
                lines.push(RunLine::Note { over, text });
            }
        }
        let mut lines = shortened(folded(&lines, &decisive, language), language);
        lines.splice(
            ..0,
            focus.note().map(|text| RunLine::Note {
                over: String::new(),
                text,
            }),
        );

        let own = scenario.title.iter().find(|(code, _)| **code == *language.code());
        let mut diagram = RunDiagram {
            title: own
                .or(scenario.title.first())
                .map_or(String::new(), |(_, title)| title.to_string()),
            parties: Vec::new(),
            lines: Vec::new(),
        };
        let names = verdict::uuid_names(&scenario.program, &scenario.promises, &trace.last);
        for mut line in lines {
            let (RunLine::Arrow { text, .. } | RunLine::Note { text, .. }) = &mut line;
            *text = names.in_event(text, &scenario.program, language);
            let line = match line {
                RunLine::Arrow {
                    from,
                    to,
                    is_prevented,
                    text,
                } => DiagramLine::Arrow {
                    from: diagram.party(from, &scenario.program, language),
                    to: diagram.party(to, &scenario.program, language),
                    is_prevented,
                    text,
                },
                RunLine::Note { over, text } => DiagramLine::Note {
                    over: match over.is_empty() {
                        true => 0,
                        false => diagram.party(over, &scenario.program, language),
                    },
                    text,
                },
            };
            diagram.lines.push(line);
        }
        diagram
    }

    /// Index of a party; a new one is added.
    fn party(&mut self, name: String, program: &Program, language: Language) -> usize {
        if let Some(known) = self.parties.iter().position(|party| party.name == name) {
            return known;
        }
        let kind = if program.databases.iter().any(|database| *database.name == *name) {
            texts::name_database(language)
        } else if program.queues.iter().any(|queue| *queue.name == *name) {
            texts::name_queue(language)
        } else {
            ""
        };
        self.parties.push(DiagramParty {
            label: format!("{kind} {name}").trim_start().to_owned(),
            name,
        });
        self.parties.len() - 1
    }

    /// The diagram in Mermaid's language.
    pub fn text(&self) -> String {
        let mut writer = DiagramWriter::new(&self.title);
        let id = |index: &usize| {
            self.parties
                .get(*index)
                .map_or(String::new(), |party| participant_id(&party.name))
        };
        for (index, party) in self.parties.iter().enumerate() {
            let id = id(&index);
            let label = match id == party.label {
                true => String::new(),
                false => format!("as {}", party.label),
            };
            writer.line(&format!("participant {id}"), &label);
        }
        for line in &self.lines {
            match line {
                DiagramLine::Arrow {
                    from,
                    to,
                    is_prevented,
                    text,
                } => {
                    let arrow = if *is_prevented { "--x" } else { "->>" };
                    writer.arrow(&id(from), arrow, &id(to), text);
                }
                DiagramLine::Note { over, text } => writer.note(&id(over), text),
            }
        }
        writer.text
    }
}

fn add(lines: &mut Vec<RunLine>, event: &Event, trace: &Trace, faults: &[Fault], language: Language) {
    let program = &*trace.program;
    let who = event
        .instance
        .map(|instance| program.instance_name(instance))
        .unwrap_or_default();
    let queue_name = |queue: u16| {
        program
            .queues
            .get(usize::from(queue))
            .map(|queue| queue.name.to_string())
            .unwrap_or_default()
    };
    let said = || describe::event_in(trace, event, faults, language);
    match &event.kind {
        EventKind::Step {
            step,
            line,
            outcome,
            message,
            ..
        } => {
            let Some(service) = event.instance.and_then(|instance| program.service_of(instance)) else {
                return;
            };
            let request = service.requests().find(|(own, at, _)| (own, at) == (step, line));
            let to = message
                .map(|(queue, _)| queue_name(queue))
                .or_else(|| partner(program, request?.2));
            // Local work has no partner.
            let Some(to) = to else {
                return;
            };
            let name = service
                .steps
                .get(usize::from(*step))
                .map_or(String::new(), |name| name.replace('-', " "));
            // The number of rows decides what a service does next. Polls that find nothing are no steps.
            let is_select = matches!(
                request,
                Some((
                    ..,
                    Request::Sql {
                        statement: Statement::Select(_),
                        ..
                    }
                ))
            );
            let name = match outcome {
                StepOutcome::Rows(rows) if is_select || *rows == 0 => texts::mermaid_rows(language, rows, &name),
                _ => name,
            };
            let is_failed = !matches!(outcome, StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held);
            if let Some((
                ..,
                Request::Publish {
                    destination: Destination::Topic(topic),
                    ..
                },
            )) = request
                && let queues @ [_, _, ..] = &program.topics[usize::from(*topic)].queues[..]
                && !is_failed
            {
                let arrow = |from: &str, to: String, text: &str| RunLine::Arrow {
                    from: from.to_owned(),
                    to,
                    is_prevented: false,
                    text: text.to_owned(),
                };
                let topic = &*program.topics[usize::from(*topic)].name;
                lines.push(arrow(&who, topic.to_owned(), &name));
                return lines.extend(
                    queues
                        .iter()
                        .map(|queue| arrow(topic, queue_name(*queue), texts::mermaid_copy(language))),
                );
            }
            if let Some(RunLine::Arrow {
                from,
                to: last,
                is_prevented: false,
                text,
            }) = lines.last_mut()
                && !is_failed
                && (&*from, &*last) == (&who, &to)
                && text.matches(", ").count() < 4
            {
                *text = format!("{text}, {name}");
                return;
            }
            // "Shop: insert-orders (2nd time): refused (details)"
            let said = said();
            let outcome = said.splitn(3, ": ").nth(2).filter(|_| is_failed);
            let text = match outcome.and_then(|outcome| outcome.split(" (").next()?.rsplit(": ").next()) {
                Some(reason) => format!("{name}: {reason}"),
                None => name,
            };
            lines.push(RunLine::Arrow {
                from: who,
                to,
                is_prevented: is_failed,
                text,
            });
        }
        EventKind::Delivery {
            queue,
            message,
            deliveries,
        } => {
            let message = &describe::message_name(trace, *queue, u64::from(*message));
            let text = match deliveries {
                1 => texts::mermaid_message(language, message),
                _ => texts::mermaid_message_again(language, message),
            };
            lines.push(RunLine::Arrow {
                from: queue_name(*queue),
                to: who,
                is_prevented: false,
                text,
            });
        }
        EventKind::Crash { .. } => lines.push(RunLine::Note {
            over: who,
            text: format!("⚡ {}", said()),
        }),
        EventKind::Pause { .. }
        | EventKind::PassFailed { .. }
        | EventKind::Client { .. }
        | EventKind::Down { .. }
        | EventKind::Cut { .. }
        | EventKind::StopRequested { .. } => {
            lines.push(RunLine::Note {
                over: who,
                text: said(),
            });
        }
        EventKind::LeaseEnded { queue, .. }
        | EventKind::Exhausted { queue, .. }
        | EventKind::Expired { queue, .. }
        | EventKind::Record { queue, .. }
        | EventKind::Overflowed { queue, .. }
        | EventKind::Copied { queue, .. }
        | EventKind::HeldBack { queue, .. }
        | EventKind::Dropped { queue, .. } => lines.push(RunLine::Note {
            over: queue_name(*queue),
            text: said(),
        }),
        _ => {}
    }
}

/// The table's database, or the queue or party that a request goes to.
fn partner(program: &Program, request: &Request) -> Option<String> {
    Some(match request {
        Request::Sql { database, .. } => program.party_name(Party::Database(*database)).to_string(),
        Request::Publish {
            destination: Destination::Queue(queue),
            ..
        } => program.queues.get(usize::from(*queue))?.name.to_string(),
        Request::Publish {
            destination: Destination::Topic(topic),
            ..
        } => program.topics.get(usize::from(*topic))?.name.to_string(),
        Request::CallOutside { outside, .. } => program.party_name(Party::Outside(*outside)).to_string(),
        Request::CallService { service, .. } => program.party_name(Party::Service(*service)).to_string(),
        _ => return None,
    })
}

/// The step that would have come next without the crash.
fn prevented(undisturbed: &Trace, crash: Option<&Fault>, language: Language) -> Option<RunLine> {
    let Some(Fault::Crash(point, _)) = crash else {
        return None;
    };
    let program = &*undisturbed.program;
    let crash_point = undisturbed
        .crash_points
        .iter()
        .find(|crash_point| crash_point.point == *point || crash_point.also().as_ref() == Some(point))?;
    let (next, _) = crash_point.next.as_ref()?;
    let service = program.service_of(crash_point.instance)?;
    let step = service.steps.iter().position(|step| step == next)?;
    let (_, _, request) = service.requests().find(|(own, _, _)| usize::from(*own) == step)?;
    let text = texts::mermaid_prevented(language, &next.replace('-', " "));
    let (from, to) = (program.instance_name(crash_point.instance), partner(program, request)?);
    Some(RunLine::Arrow {
        from,
        to,
        is_prevented: true,
        text,
    })
}
