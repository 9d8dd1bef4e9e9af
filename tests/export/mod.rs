//! Links. `mermaid.rs` is a program of its own.

mod links;
mod links_v2;
