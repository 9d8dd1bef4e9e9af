//! Results of the conformance tests against real systems: for each scenario the number of cells run, and of those that agreed.
//!
//! `make conformance` with `--report` writes the list. A cell is a scenario as written, or with a crash at one crash point.

/// Lines of `ID CELLS AGREEING SYSTEMS`.
static CHECKED: &str = include_str!("checked.txt");

/// Result of one scenario on one set of systems.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConformanceResult {
    pub cells: u32,
    pub agreeing: u32,
    /// "PostgreSQL 15.18, RabbitMQ 3.10.8".
    pub systems: &'static str,
}

/// Returns the results of a preset, one for each set of systems; none if it was not run.
pub fn checked(id: &str) -> impl Iterator<Item = ConformanceResult> {
    let of_preset = move |line: &&'static str| line.split(' ').next() == Some(id);
    CHECKED.lines().filter(of_preset).filter_map(read)
}

fn read(line: &'static str) -> Option<ConformanceResult> {
    let mut words = line.splitn(4, ' ').skip(1);
    Some(ConformanceResult {
        cells: words.next()?.parse().ok()?,
        agreeing: words.next()?.parse().ok()?,
        systems: words.next()?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::scenarios;

    #[test]
    fn every_line_names_a_preset_and_its_results() {
        for line in CHECKED.lines() {
            let checked = read(line).expect(line);
            assert!(checked.agreeing <= checked.cells && checked.cells > 0, "{line}");
            let id = line.split(' ').next().unwrap_or_default();
            assert!(scenarios::find(id).is_some(), "{line}");
        }
    }

    #[test]
    fn results_are_found_by_preset() {
        assert_eq!(checked("no such id").count(), 0);
        assert!(checked("O1").all(|checked| checked.systems.starts_with("PostgreSQL ")));
        assert!(checked("O1").count() > 0);
    }
}
