//! Faults of a real-time run: closed links, SIGSTOP, and brokers that stop and start again.

use super::clock::real;
use super::process::{BROKER, Process};
use super::stage::Stage;
use crashpoint::base::value::Millis;
use crashpoint::model::program::{Fault, FaultKind, FaultLocation, FaultTime, Party, Side, StepId};
use serde_json::Value as Json;
use std::rc::Rc;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Longest time that the clock waits for a broker to stop or start.
const RESTARTING: Duration = Duration::from_secs(120);

/// Longest time that Kafka may need to stop and start, on the scenario's clock. The timers of its clients go on meanwhile, and the
/// shortest one that changes a result is the session's 45 s.
const RESTART_MAX: Millis = 30_000;

/// Time in which clients notice that their connections have ended.
const NOTICING: Duration = Duration::from_millis(100);

impl Process {
    /// Lets the faults of this crash point strike. It does not return after a crash.
    pub async fn strike(&self, side: Side, visit: StepId) {
        let stage = &self.stage;
        for (index, fault) in stage.faults.iter().enumerate() {
            let (Fault::Crash(point, _)
            | Fault::Pause(point, _)
            | Fault::Stop(_, FaultTime::Point(point), ..)
            | Fault::Down(_, FaultTime::Point(point), _)
            | Fault::Cut(_, _, FaultTime::Point(point), _)) = fault
            else {
                continue;
            };
            let is_here = point.side == side && stage.program.step_id(&point.step) == Some(visit);
            if !is_here || stage.run.struck.borrow().contains(&index) {
                continue;
            }
            stage.run.struck.borrow_mut().push(index);
            match fault {
                Fault::Crash(_, restart) => {
                    drop(stage.run.clock.hold(NOTICING, NOTICING));
                    self.crash(*restart);
                    std::future::pending().await
                }
                Fault::Pause(_, time) => self.pause(*time).await,
                _ => stage.begin(fault).await,
            }
        }
    }

    /// The instance has a Java process of its own.
    async fn pause(&self, time: Millis) {
        let stage = &self.stage;
        let (jvm, until) = (Arc::clone(&stage.jvms[usize::from(self.instance)]), stage.now() + time);
        self.log(|| "freezes".to_string());
        jvm.freeze();
        self.frozen_until.set(until);
        stage.at(until, async move { jvm.thaw() });
        self.awake().await;
    }
}

impl Stage {
    pub fn plan_timed_faults(self: &Rc<Self>) {
        for fault in &self.faults {
            if let FaultLocation::At(at) = fault.location() {
                let (stage, fault) = (Rc::clone(self), fault.clone());
                self.at(at, async move { stage.begin(&fault).await });
            }
        }
    }

    /// The loss or refusal at this visit of a step.
    pub fn fault_of_request(&self, visit: StepId) -> Option<FaultKind> {
        self.faults.iter().find_map(|fault| {
            let (kind, visits) = match fault {
                Fault::LoseRequest(visits) => (FaultKind::LoseRequest, visits),
                Fault::LoseReply(visits) => (FaultKind::LoseReply, visits),
                Fault::Refuse(visits) => (FaultKind::Refuse, visits),
                _ => return None,
            };
            (self.program.step_id(&visits.first) == Some(visit)).then_some(kind)
        })
    }

    /// Begins an outage, a cut or a stop, and plans its end.
    async fn begin(self: &Rc<Self>, fault: &Fault) {
        self.log(|| fault.to_string());
        let stage = Rc::clone(self);
        let _hold = self.run.clock.hold(RESTARTING, Duration::ZERO);
        match fault {
            Fault::Down(name, _, time) => {
                let Some(party) = self.program.party(name) else { return };
                self.run.down.borrow_mut().push(party);
                self.update_links();
                let stopping = self.switch(party, "stop").await;
                self.at(self.now() + time, async move {
                    let _hold = stage.run.clock.hold(RESTARTING, NOTICING);
                    let starting = stage.switch(party, "start").await;
                    stage.check_restart(stopping + starting);
                    stage.run.down.borrow_mut().retain(|down| *down != party);
                    stage.update_links();
                });
            }
            Fault::Cut(one, other, _, time) => {
                let Some(ends) = self.program.party(one).zip(self.program.party(other)) else {
                    return;
                };
                self.run.cuts.borrow_mut().push(ends.into());
                self.update_links();
                self.at(self.now() + time, async move {
                    stage
                        .run
                        .cuts
                        .borrow_mut()
                        .retain(|cut| *cut != <[Party; 2]>::from(ends));
                    stage.update_links();
                });
            }
            Fault::Stop(process, _, grace, restart) => return self.stop(process, *grace, *restart),
            _ => {}
        }
        tokio::time::sleep(NOTICING).await;
    }

    /// Cells share the database server, so only its links are closed. Returns the real time that it took.
    async fn switch(&self, party: Party, action: &str) -> Duration {
        let start = Instant::now();
        if party == BROKER
            && let Err(reason) = self.broker.call(action, Json::Null).await
        {
            self.fail(reason);
        }
        start.elapsed()
    }

    /// Ends a run whose outage was much longer than the text says, before its result is known.
    fn check_restart(&self, took: Duration) {
        self.log(|| format!("the restart took {took:.1?}"));
        let most = real(RESTART_MAX);
        if self.system == "kafka" && took > most {
            self.fail(format!(
                "the broker took {took:.1?} to stop and start, more than {most:?}"
            ));
        }
    }
}
