//! Clean ends of a process: `exit`, and the fault `stop`.

use super::link::LinkState;
use super::pass::{ANSWER, Pass, SETTLING};
use super::process::{BROKER, Process};
use super::stage::Stage;
use crashpoint::base::value::Millis;
use crashpoint::model::program::{ProcessName, TriggerKind};
use std::rc::Rc;

impl Stage {
    /// Asks a process to stop, as a handler of SIGTERM does. A process that is down is not asked later.
    pub fn stop(&self, name: &ProcessName, grace: Millis, restart: Option<Millis>) {
        let instance = self.program.instance(&name.service, name.instance);
        let process = instance.and_then(|instance| self.run.processes.borrow().get(&instance).cloned());
        let Some(process) = process.filter(|process| !process.is_stopping.replace(true)) else {
            return;
        };
        process.log(|| "is asked to stop".to_string());
        for (index, trigger) in (0..).zip(&process.code().triggers) {
            if matches!(trigger.kind, TriggerKind::Stop) {
                let pass = Pass::new(&process, index, None);
                process.spawn(async move { _ = pass.run(Vec::new()).await });
            }
        }
        process.spawn(Rc::clone(&process).drain(grace, restart));
    }
}

impl Process {
    /// Exits after the last pass. The grace period covers the closing of the clients, too.
    async fn drain(self: Rc<Self>, grace: Millis, restart: Option<Millis>) {
        let _work = self.stage.work();
        let exits = async {
            // The sender lives as long as `self`.
            let _ = self.passes.subscribe().wait_for(|passes| *passes == 0).await;
            self.awake().await;
            self.exit(restart).await;
        };
        tokio::select! {
            () = exits => {}
            () = self.stage.run.clock.sleep(grace) => self.crash(restart),
        }
    }

    /// Closes the clients as an application does, and ends the process.
    pub async fn exit(&self, restart: Option<Millis>) {
        let is_open = self.stage.link_state(self, BROKER) == LinkState::Open;
        let _hold = is_open.then(|| self.stage.run.clock.hold(ANSWER, SETTLING));
        self.close_clients().await;
        self.crash(restart);
    }
}
