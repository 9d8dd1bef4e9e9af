//! The page's connection to the search worker: passes on commands, turns updates into messages.

use super::worker::{FAILED, PAUSE, READY, RESUME, SEARCH, SHOWN, UPDATE};
use crate::app::core::search_protocol::{SearchUpdate, WorkerCommand};
use crate::app::fault_search::FaultSearchMessage;
use crate::app::ui::browser::worker::Worker;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

#[derive(Clone, Default)]
pub struct SearchConnection(Rc<RefCell<Option<Worker>>>);

impl SearchConnection {
    pub fn run_command(&self, command: WorkerCommand, send: &Callback<FaultSearchMessage>) {
        match command {
            WorkerCommand::Begin { round, request } => self.begin(round, vec![SEARCH.to_owned(), request.pack()], send),
            WorkerCommand::Pause => self.post(&[PAUSE.to_owned()]),
            WorkerCommand::Resume => self.post(&[RESUME.to_owned()]),
            WorkerCommand::Shown => self.post(&[SHOWN.to_owned()]),
            WorkerCommand::End => *self.0.borrow_mut() = None,
        }
    }

    fn post(&self, words: &[String]) {
        if let Some(worker) = &*self.0.borrow() {
            worker.post(words);
        }
    }

    fn begin(&self, round: u32, search: Vec<String>, send: &Callback<FaultSearchMessage>) {
        let failed = send.reform(move |reason| FaultSearchMessage::Failed { round, reason });
        let (connection, updated, broken) = (self.clone(), send.clone(), failed.clone());
        let received = move |words: Vec<String>| match words.split_first() {
            // A message that is sent before READY would be lost.
            Some((what, _)) if what == READY => connection.post(&search),
            Some((what, [packed])) if what == UPDATE => {
                if let Some(update) = SearchUpdate::unpack(packed) {
                    updated.emit(FaultSearchMessage::Update { round, update });
                }
            }
            Some((what, rest)) if what == FAILED => broken.emit(rest.join(" ")),
            _ => {}
        };
        let died = failed.clone();
        match Worker::start(received, move |why| died.emit(why)) {
            Ok(worker) => *self.0.borrow_mut() = Some(worker),
            Err(why) => failed.emit(why),
        }
    }
}
