//! A process of a service: this program, started with the argument `worker`.
//!
//! It interprets the scenario like the engine, but sends its requests to the real servers. Before each request it stops
//! and reports to the scheduler, which lets it continue or kills it.

mod connection;
mod connections;
mod core_nats;
mod follower;
mod interpreter;
mod jetstream;
mod payload;
mod postgres;
mod rabbitmq;
mod request;

pub use core_nats::{Echo, read as core_nats_message};
pub use jetstream::{CONSUMER, PUBLICATION};
pub use postgres::{Postgres, row_of};
pub use rabbitmq::{address as rabbit_address, read as rabbit_message};
pub use request::{RequestError, sql_of};

use super::protocol::{Command, Event, Init};
use connections::Connections;
use crashpoint::language;
use crashpoint::model::program::Party;
pub use interpreter::Interpreter;
use std::io::{BufRead, Write};
use std::rc::Rc;
use tokio::sync::mpsc;
use tokio::task::LocalSet;

/// Serves the scheduler until standard input ends.
pub fn run() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.expect("the runtime starts");
    let (sender, receiver) = mpsc::unbounded_channel();
    std::thread::spawn(move || {
        for line in std::io::stdin().lock().lines().map_while(Result::ok) {
            let command = serde_json::from_str(&line).expect("the scheduler sends valid commands");
            if sender.send(command).is_err() {
                return;
            }
        }
    });
    LocalSet::new().block_on(&runtime, serve(receiver));
    // Open requests would block the runtime.
    std::process::exit(0);
}

/// Sends an event to the scheduler.
pub fn send_event(event: &Event) {
    let line = serde_json::to_string(event).expect("an event can be written as JSON");
    let mut out = std::io::stdout().lock();
    // If the scheduler has ended, standard input ends as well.
    let _ = writeln!(out, "{line}").and_then(|()| out.flush());
}

async fn serve(mut commands: mpsc::UnboundedReceiver<Command>) {
    let Some(Command::Init(init)) = commands.recv().await else {
        return;
    };
    let init: Rc<Init> = Rc::new(init);
    let scenario = language::parse(&init.text).expect("the scheduler has read the same text");
    let mut interpreter = Interpreter::new(scenario.program.clone(), &init.text, init.service, init.number);
    let connections = Rc::new(Connections::new(scenario.program, init));
    send_event(&Event::Done);
    while let Some(command) = commands.recv().await {
        match command {
            Command::Init(_) => {}
            Command::Start {
                task,
                trigger,
                locals,
                now,
                fresh,
            } => send_event(&interpreter.start(task, trigger, &locals, now, fresh)),
            Command::Proceed {
                task,
                answer,
                now,
                fresh,
            } => send_event(&interpreter.proceed(task, &answer, now, fresh)),
            Command::SendRequest {
                task,
                hold,
                publication,
                now,
            } => {
                if let Some(prepared) = interpreter.prepared_request(task) {
                    connections.send_request(task, prepared, (publication, now), hold);
                }
            }
            Command::Buffer { task, number } => {
                if let Some(prepared) = interpreter.prepared_request(task) {
                    connections.buffer(task, number, prepared);
                }
                send_event(&Event::Done);
            }
            Command::SendBuffered {
                number,
                hold,
                publication,
                now,
            } => connections.send_buffered(number, (publication, now), hold),
            Command::Release { task } => connections.release(task),
            Command::Get { task, queue, delivery } => connections.get(task, queue, delivery),
            Command::Position { task, trigger } => connections.position(task, interpreter.first_position(trigger)),
            Command::Change {
                task,
                trigger,
                position,
            } => connections.change(task, trigger, position),
            Command::Renew { task, queue, delivery } => connections.renew(task, queue, delivery),
            Command::EndPass { task, give_back } => {
                connections.end_pass(task, give_back).await;
                send_event(&Event::Done);
            }
            Command::EndTask { task } => {
                interpreter.end(task);
                connections.end_task(task);
                send_event(&Event::Done);
            }
            Command::AwaitDisconnect { database, broker } => {
                if let Some(party) = database.map(Party::Database).or(broker.map(Party::Broker)) {
                    connections.await_disconnect(party).await;
                }
                send_event(&Event::Done);
            }
            Command::Probe { task } => {
                let prepared = interpreter.prepared_request(task);
                let has_ended = prepared.is_some_and(|prepared| connections.has_ended(task, &prepared));
                send_event(&Event::Probed { has_ended });
            }
            Command::Refuse { task } => {
                if let Some(prepared) = interpreter.prepared_request(task) {
                    request::refuse(&connections, task, &prepared).await;
                }
                send_event(&Event::Done);
            }
            Command::CloseConnection { task } => {
                connections.close_last_connection(task).await;
                send_event(&Event::Done);
            }
        }
    }
}
