//! One pass: interprets the program, and lets the faults strike at its crash points.

use super::super::protocol::{Answer, Event, PassEnd, Payload};
use super::super::scheduler::makes_live;
use super::clock::{BUFFER, Hold};
use super::jvm::HARNESS;
use super::layout::buffers;
use super::link::LinkState;
use super::process::{BROKER, Client, Process, Session};
use super::stage::{Stage, Work};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Instruction, Party, ReplyTimeout, Request, Side, StepId, TriggerKind};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

/// Longest time that the clock waits for an answer.
pub const ANSWER: Duration = Duration::from_secs(3);

/// Time after an answer in which its consequences arrive, such as a delivery.
pub const SETTLING: Duration = Duration::from_millis(100);

pub struct Pass {
    pub process: Rc<Process>,
    pub stage: Rc<Stage>,
    trigger: u16,
    pub task: u32,
    /// Of its receiver, or taken from the process at the first request.
    pub client: Option<Rc<Client>>,
    pub sessions: BTreeMap<u16, Session>,
    /// The deliveries that began it.
    pub tags: Vec<u32>,
    pub gave_back: bool,
    /// None for a poll that has found nothing so far; its steps are no visits.
    work: Option<Work>,
}

impl Pass {
    pub fn new(process: &Rc<Process>, trigger: u16, client: Option<Rc<Client>>) -> Pass {
        let stage = &process.stage;
        let polls = matches!(
            process.code().triggers[usize::from(trigger)].kind,
            TriggerKind::Every(_)
        );
        process.passes.send_modify(|passes| *passes += 1);
        Pass {
            process: Rc::clone(process),
            stage: Rc::clone(stage),
            trigger,
            task: stage.next_number(),
            client,
            sessions: BTreeMap::new(),
            tags: Vec::new(),
            gave_back: false,
            work: (!polls).then(|| stage.work()),
        }
    }

    /// Returns true if the pass failed or gave back a message.
    pub async fn run(mut self, locals: Vec<(u16, Json)>) -> bool {
        let (process, stage, task) = (Rc::clone(&self.process), Rc::clone(&self.stage), self.task);
        let (interpreter, numbers) = (&process.interpreter, &stage.run.fresh);
        process.awake().await;
        let mut event = (interpreter.borrow_mut()).start(task, self.trigger, &locals, stage.now(), numbers.take());
        let end = loop {
            let answer = match event {
                Event::NextRequest { pc, payload, fresh, .. } => {
                    numbers.replace(fresh);
                    self.step(pc, payload).await
                }
                Event::Paused { until, fresh, .. } => {
                    numbers.replace(fresh);
                    stage.run.clock.sleep(until - stage.now()).await;
                    Answer::Ok(Json::Null)
                }
                Event::Ended { end, fresh } => {
                    numbers.replace(fresh);
                    break end;
                }
                _ => process.or_fail(Err("unexpected event of the interpreter")).await,
            };
            process.awake().await;
            event = (interpreter.borrow_mut()).proceed(task, &answer, stage.now(), numbers.take());
        };
        interpreter.borrow_mut().end(task);
        self.end(end).await
    }

    async fn end(mut self, end: PassEnd) -> bool {
        let process = Rc::clone(&self.process);
        let failed = matches!(end, PassEnd::Failed { .. });
        for (database, (session, link)) in std::mem::take(&mut self.sessions) {
            let _hold = self.hold(Party::Database(database));
            session.end_pass().await;
            process.idle_sessions.borrow_mut().push((database, (session, link)));
        }
        if let Some(client) = self.client.take() {
            let _hold = self.hold(BROKER);
            let tags = if failed { self.tags.as_slice() } else { &[] };
            match client.call("end-pass", json!(tags)).await {
                Err(thrown) if thrown.class == HARNESS => process.or_fail(Err(thrown.detail)).await,
                Err(thrown) => process.log(|| format!("cannot roll back: {}", thrown.detail)),
                Ok(_) => {}
            }
            if self.tags.is_empty() {
                process.idle_clients.borrow_mut().push(client);
            }
        }
        if let PassEnd::Exit { restart } = end {
            process.exit(restart).await;
        }
        process.passes.send_modify(|passes| *passes -= 1);
        failed || self.gave_back
    }

    /// Stops the clock for a request, unless the party cannot answer.
    pub fn hold(&self, party: Party) -> Option<Hold> {
        let is_open = self.stage.link_state(&self.process, party) == LinkState::Open;
        let longer = if party == BROKER { SETTLING } else { Duration::ZERO };
        is_open.then(|| self.stage.run.clock.hold(ANSWER, longer))
    }

    fn next_visit(&self, step: u16) -> StepId {
        let instance = self.process.instance;
        let before = self.stage.run.visits.borrow().get(&(instance, step)).copied();
        let visit = before.unwrap_or(0) + 1;
        StepId { instance, step, visit }
    }

    fn count_visit(&mut self, step: u16) -> StepId {
        let id = self.next_visit(step);
        self.stage.run.visits.borrow_mut().insert((id.instance, step), id.visit);
        self.work.get_or_insert_with(|| self.stage.work());
        id
    }

    async fn step(&mut self, pc: u32, payload: Payload) -> Answer {
        let process = Rc::clone(&self.process);
        let Instruction::Step {
            step, request, within, ..
        } = &process.code().code[pc as usize]
        else {
            return process.or_fail(Err("the instruction is not a step")).await;
        };
        let (by_request, by_rows) = makes_live(request);
        let counts = self.work.is_some() || by_request;
        if counts {
            self.work.get_or_insert_with(|| self.stage.work());
            process.strike(Side::Before, self.next_visit(*step)).await;
        }
        if let Payload::Failure(_, class, detail) = payload {
            return Answer::Failed(class, detail);
        }
        let mut visit = counts.then(|| self.count_visit(*step));
        let stage = Rc::clone(&self.stage);
        let limit = async {
            match within {
                Some(ReplyTimeout::After(time)) => stage.run.clock.sleep(*time).await,
                _ => std::future::pending().await,
            }
        };
        // As with `Future.get` and a timeout, Kafka's producer goes on when the program has stopped waiting.
        let answer = tokio::select! {
            answer = self.paced(request, &payload, visit) => answer,
            () = limit => Answer::failed(ErrorClass::Timeout, "the program waits no longer"),
        };
        process.log(|| format!("{}: {answer:?}", process.code().steps[usize::from(*step)]));
        if !counts && by_rows && answer.rows().is_some_and(|rows| rows > 0) {
            visit = Some(self.count_visit(*step));
        }
        if let Some(visit) = visit {
            process.awake().await;
            process.strike(Side::After, visit).await;
        }
        answer
    }

    /// Beside a send buffer, a request takes its 2 ms at the buffer's scale.
    async fn paced(&mut self, request: &Request, payload: &Payload, visit: Option<StepId>) -> Answer {
        let is_local = matches!(
            request,
            Request::Sleep(_) | Request::Confirm(_) | Request::Publish { asynchronous: true, .. }
        );
        if is_local || visit.is_none() || !buffers(self.process.code()) {
            return self.send(request, payload, visit).await;
        }
        let pace = Duration::from_millis(2 * u64::from(BUFFER));
        let _hold = self.stage.run.clock.hold(pace, Duration::ZERO);
        tokio::join!(self.send(request, payload, visit), tokio::time::sleep(pace)).0
    }
}
