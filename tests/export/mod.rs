//! Links and reviews, and what they must not carry. `mermaid.rs` is a program of its own.

mod links;
mod links_v2;
mod review_sql;
mod reviews;
mod secrets;
