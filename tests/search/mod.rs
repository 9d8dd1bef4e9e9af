//! The check of a design, and the search for combinations of faults.

mod combinations;
mod design_number;
mod green;
