//! The repository itself: its layers, documents, stylesheets and installation.

mod install;
mod layering;
mod manual;
mod styles;
