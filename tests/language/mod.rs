//! Texts as users write them: errors, corrections and completion.

mod advice;
mod completion;
mod editors;
mod everyday_code;
mod input;
