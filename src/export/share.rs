//! Writes the result of a run as a comment and as a slide, and that of a design as a review.
//!
//! Reads the trace and the verdict, never the state of the page; the page and the command line share it. Must not depend on Yew or a
//! browser. All texts are in the reader's language.

mod allowed;
mod answer;
mod comment;
mod document;
pub mod icons;
pub mod markdown;
mod matrix;
mod notes;
mod picture;
mod review;
mod sequence;
mod task;

pub use crate::base::xml;
pub(crate) use answer::flagged_title;
pub use answer::{Answer, HoldingDesign, with_only_crash};
pub use comment::{Comment, CommentLink};
pub use document::{Part, Sentence};
pub use matrix::{CellResult, MatrixPicture, PictureRow, matrix_picture};
pub use notes::{ChangeNote, DesignNotes, sign};
pub use picture::{Theme, picture};
pub use review::{Review, ReviewChecks};
pub use sequence::sequence_picture;
pub use task::AnswerTask;
