//! Reads a text for the edits: its lines and `words`, and the `facts` of its compiled program. An `editable` text has both.

pub(super) mod consumer;
pub(super) mod editable;
pub(super) mod facts;
pub(super) mod field_types;
pub(super) mod handler;
pub(super) mod message_ids;
pub(super) mod outbox;
pub(super) mod passes;
pub(super) mod relay;
pub(super) mod requests;
pub(super) mod statuses;
pub(super) mod words;
pub(super) mod work_id;
