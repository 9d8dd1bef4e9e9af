//! Reads a text for the edits: its lines and `words`. An `editable` text has them beside its `Design`, which says what they do.

pub(super) mod consumer;
pub(super) mod editable;
pub(super) mod field_types;
pub(super) mod handler;
pub(super) mod message_ids;
pub(super) mod outbox;
pub(super) mod passes;
pub(super) mod relay;
pub(super) mod requests;
pub(super) mod statuses;
pub(super) mod tables;
pub(super) mod words;
pub(super) mod work_id;
