//! A design under trial: the *proposal* of a changed text, the *candidate* with its single runs, and the same *swept* at each crash point.

pub(super) mod candidate;
pub(super) mod doubted_places;
pub(super) mod own_faults;
pub(super) mod settings;
pub(super) mod side_effects;
pub(super) mod swept;
