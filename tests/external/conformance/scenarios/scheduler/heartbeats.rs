//! Missed heartbeats: RabbitMQ decides by its own clock whether and when it closes the connections of a frozen process.
//!
//! The connections of such a cell have a heartbeat of a few seconds, which stands for the one that the server proposes. While the process
//! is frozen, virtual time passes at that scale, and the scheduler only watches the connections.

use super::super::protocol::Command;
use super::super::proxy::Proxy;
use super::{HarnessError, Party, Scheduler};
use crashpoint::base::value::Millis;
use crashpoint::model::program::Fault;
use std::time::{Duration, Instant};

/// In seconds. With less, a busy machine makes running processes miss their heartbeats.
const HEARTBEAT: u16 = 3;

/// A frozen process with open connections to a broker.
#[derive(Clone, Copy, Debug)]
pub(super) struct Silence {
    instance: usize,
    life: u32,
    broker: u16,
    /// Start, in virtual and in real time.
    at: Millis,
    since: Instant,
    /// Virtual milliseconds in a real second.
    speed: f64,
}

impl Silence {
    fn real(&self, at: Millis) -> Instant {
        self.since + Duration::from_secs_f64((at - self.at).max(0) as f64 / self.speed)
    }

    fn virtual_time(&self, instant: Instant) -> Millis {
        self.at + (instant.duration_since(self.since).as_secs_f64() * self.speed) as Millis
    }
}

impl Scheduler<'_> {
    /// Heartbeat of the processes of this cell; 0, the server's own, if no pause is longer than that.
    pub(super) fn heartbeat(&self) -> u16 {
        let is_long = |fault: &Fault| matches!(fault, Fault::Pause(_, time) if self.speed_during(*time).is_some());
        if self.faults.iter().any(is_long) { HEARTBEAT } else { 0 }
    }

    /// Speed of virtual time during a pause; none if it is too short to miss a heartbeat.
    fn speed_during(&self, pause: Millis) -> Option<f64> {
        let timeout = self.context.defaults.heartbeat.filter(|timeout| *timeout < pause)?;
        Some(timeout as f64 / f64::from(HEARTBEAT))
    }

    /// Begins to watch the connections of a process that was just frozen.
    pub(super) fn begin_silence(&mut self, instance: usize, pause: Millis) {
        let Some(speed) = self.speed_during(pause) else { return };
        for broker in 0..self.program.brokers.len() as u16 {
            let silence = Silence {
                instance,
                life: self.instances[instance].life,
                broker,
                at: self.now,
                since: Instant::now(),
                speed,
            };
            if self.proxy_of(&silence).is_some_and(Proxy::is_connected) {
                self.silences.push(silence);
            }
        }
    }

    /// None if the process has ended, or the broker is down.
    fn proxy_of(&self, silence: &Silence) -> Option<&Proxy> {
        let (state, party) = (&self.instances[silence.instance], Party::Broker(silence.broker));
        let process = state.process.as_ref();
        process
            .filter(|_| state.life == silence.life && !self.is_down(party))?
            .proxy(party)
    }

    /// Lets real time pass up to the next entry of the agenda. True if a broker has closed connections before it.
    pub(super) fn pass_silence(&mut self, next: Millis) -> Result<bool, HarnessError> {
        let watched = self.silences.iter().filter(|silence| self.proxy_of(silence).is_some());
        self.silences = watched.copied().collect();
        let Some(due) = self.silences.iter().map(|silence| silence.real(next)).max() else {
            return Ok(false);
        };
        loop {
            let is_due = Instant::now() >= due;
            if let Some((index, at)) = self.closed_silence() {
                if at > next {
                    return Err(HarnessError::new("virtual time has fallen behind the server's clock"));
                }
                self.now = self.now.max(at);
                let silence = self.silences.remove(index);
                return self.connections_closed(&silence).map(|()| true);
            }
            if is_due {
                return Ok(false);
            }
            std::thread::sleep(Duration::from_millis(2));
        }
    }

    /// A silence whose connections are all closed, and the virtual time of the last close.
    fn closed_silence(&self) -> Option<(usize, Millis)> {
        self.silences.iter().enumerate().find_map(|(index, silence)| {
            let proxy = self.proxy_of(silence).filter(|proxy| !proxy.is_connected())?;
            Some((index, silence.virtual_time(proxy.last_close()?)))
        })
    }

    fn connections_closed(&mut self, silence: &Silence) -> Result<(), HarnessError> {
        if self.context.trace {
            println!(
                "{:>8} the broker has closed the connections of a frozen process",
                self.now
            );
        }
        let of_instance = self.tasks.iter().filter(|(_, task)| task.instance == silence.instance);
        let tasks: Vec<u32> = of_instance.map(|(id, _)| *id).collect();
        self.count_event();
        for id in tasks {
            self.break_connection(id, Some(Party::Broker(silence.broker)))?;
        }
        self.disconnected.push((silence.instance, silence.broker));
        Ok(())
    }

    /// A process that runs again notices that its connections are closed. Errors: only some of them are.
    pub(super) fn end_silence(&mut self, instance: usize) -> Result<(), HarnessError> {
        let has_lost_one = |silence: &Silence| {
            let last_close = self.proxy_of(silence).and_then(Proxy::last_close);
            silence.instance == instance && last_close.is_some_and(|close| close > silence.since)
        };
        if self.silences.iter().any(has_lost_one) {
            return Err(HarnessError::new(
                "a pause ended while the broker was closing connections",
            ));
        }
        self.silences.retain(|silence| silence.instance != instance);
        let (own, others) = self.disconnected.iter().partition(|(of, _)| *of == instance);
        self.disconnected = others;
        let own: Vec<(usize, u16)> = own;
        for (_, broker) in own {
            let (database, broker) = (None, Some(broker));
            self.process(instance)?
                .ask(&Command::AwaitDisconnect { database, broker })?;
        }
        Ok(())
    }
}
