//! Follows the file of `crashpoint open`: each save replaces the text, and the reader's faults and play head stay.
//!
//! `page/open.js` asks the server for the file. The page never writes to it.

mod state;

pub use state::{FileContent, FollowingMessage, FollowingState};
