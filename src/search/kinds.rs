//! Kinds of faults as users name them: `crash,pause`, or `all`.

use crate::base::sorting::SharedSort;
use crate::engine::simulation::FaultFilter;
use std::fmt;

/// Names of kinds of faults. Unlike the filters, they can be sent between threads.
#[derive(Clone, Debug)]
pub(crate) struct FaultKinds(Vec<String>);

/// Error for an unknown kind of fault. Its message lists the known names.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
#[warn(missing_docs)]
pub struct UnknownFaultKind {
    /// The name as it was given.
    pub name: String,
}

impl FaultKinds {
    fn of(filters: &[FaultFilter]) -> FaultKinds {
        FaultKinds(filters.iter().map(FaultFilter::name).collect())
    }

    pub fn known() -> FaultKinds {
        FaultKinds::of(&FaultFilter::all_named())
    }

    pub fn parse(names: &str) -> Result<FaultKinds, UnknownFaultKind> {
        let mut filters = FaultFilter::all();
        if names == "all" {
            // Almost no design survives the permanent loss of its only process, so `all` excludes those faults.
            filters.retain(|filter| !filter.for_good);
        } else {
            let named = |name: &str| FaultFilter::named(name).ok_or_else(|| UnknownFaultKind { name: name.to_owned() });
            filters = names.split(',').map(str::trim).map(named).collect::<Result<_, _>>()?;
            filters.sort_shared();
            filters.dedup();
        }
        Ok(FaultKinds::of(&filters))
    }

    pub fn filters(&self) -> Vec<FaultFilter> {
        self.0.iter().filter_map(|name| FaultFilter::named(name)).collect()
    }
}

impl Default for FaultKinds {
    fn default() -> FaultKinds {
        FaultKinds::of(&[FaultFilter::CRASH])
    }
}

impl fmt::Display for FaultKinds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join(", "))
    }
}

impl fmt::Display for UnknownFaultKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, known) = (&self.name, FaultKinds::known());
        write!(f, "unknown kind of fault {name}; expected some of {known}, or all")
    }
}

impl fmt::Debug for UnknownFaultKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for UnknownFaultKind {}
