//! The title of a scenario, the same on the page and in everything that is shared.
//!
//! A preset's title belongs to its released text. After a change, the title names that change. It is made from the text alone, so the
//! receiver of a link reads what the sender read. A title that the author of a text wrote is shown as it is.

mod changes;

use super::link::earlier;
use crate::analysis::describe;
use crate::analysis::translated::capitalised;
use crate::base::texts::{self, Language};
use crate::catalog::scenarios;
use crate::language::outline::has_same_code;
use crate::language::parse_if_valid;
use crate::model::program::{Fault, Scenario};
use changes::DesignChanges;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Title {
    /// "Outbox added", "Crash moved: Relay, before publish".
    pub name: String,
    /// The design that was changed.
    pub origin: Option<String>,
}

impl Title {
    /// `faults` are those of the run on show.
    pub fn of(text: &str, scenario: &Scenario, faults: &[Fault], language: Language) -> Title {
        Title::derived(text, scenario, faults, language, |released, design| {
            Title::changed(fault_change(released, faults, scenario, language), design)
        })
    }

    /// The title among other designs, which all have the same faults.
    pub fn among_designs(text: &str, scenario: &Scenario, faults: &[Fault], language: Language) -> Title {
        Title::derived(text, scenario, faults, language, |_, design| Title::plain(design))
    }

    /// Name and origin in one line.
    pub fn line(&self, language: Language) -> String {
        match &self.origin {
            Some(origin) => format!("{} ({})", self.name, texts::title_origin(language, origin)),
            None => self.name.clone(),
        }
    }

    /// `with_other_faults` gets the released faults and the name of the design.
    fn derived(
        text: &str,
        scenario: &Scenario,
        faults: &[Fault],
        language: Language,
        with_other_faults: impl FnOnce(&[Fault], String) -> Title,
    ) -> Title {
        let own = written(scenario, language);
        let preset = scenarios::find(&scenario.id).filter(|preset| preset.text != text);
        // A released link can open an earlier text, which its reader has not changed.
        let earlier = preset.and_then(|preset| earlier::original_of(preset, text));
        let original = earlier.as_deref().or(preset.map(|preset| preset.text));
        let preset = original.and_then(|original| Some((original, parse_if_valid(original)?)));
        let Some((original, released)) = preset.filter(|(_, released)| written(released, language) == own) else {
            return Title::plain(own);
        };
        let design = design_name(&own, &released).to_owned();
        if !has_same_code(text, original) {
            let changes = DesignChanges::between((original, &released), (text, scenario), language);
            return Title::changed(capitalised(&changes.listed(language)), design);
        }
        let released: Vec<Fault> = released.faults.into_iter().map(|line| line.fault).collect();
        if released == faults {
            Title::plain(own)
        } else {
            with_other_faults(&released, design)
        }
    }

    fn plain(name: String) -> Title {
        Title { name, origin: None }
    }

    fn changed(name: String, origin: String) -> Title {
        Title {
            name,
            origin: Some(origin),
        }
    }
}

/// The title in the text; without any, the id.
pub(crate) fn written(scenario: &Scenario, language: Language) -> String {
    let title = texts::translation(&scenario.title, language.code());
    title.map_or_else(|| scenario.id.to_string(), |title| title.to_string())
}

/// A title names the design and, after a colon, what happens to it: "Outbox with a polling relay: crash after publishing". If it is about
/// a product, the name before the colon is only that of the product.
fn design_name<'t>(title: &'t str, released: &Scenario) -> &'t str {
    let has_product = released.system.is_some() || released.program.brokers.iter().any(|own| own.product.is_some());
    let parts = title.split_once(": ").filter(|_| !has_product);
    parts.map_or(title, |(design, _)| design)
}

/// Names the difference between two lists of faults.
fn fault_change(released: &[Fault], faults: &[Fault], scenario: &Scenario, language: Language) -> String {
    let missing = |from: &[Fault], all: &[Fault]| -> Vec<Fault> {
        all.iter().filter(|fault| !from.contains(fault)).cloned().collect()
    };
    let (new, gone) = (missing(released, faults), missing(faults, released));
    let program = &scenario.program;
    let said = |fault: &Fault| describe::fault(fault, program, language);
    match (new.as_slice(), gone.as_slice()) {
        _ if faults.is_empty() => texts::title_no_fault(language).to_owned(),
        ([Fault::Crash(point, _)], []) if released.is_empty() => {
            texts::title_crash(language, &describe::point(point, program, language))
        }
        ([Fault::Crash(point, _)], [Fault::Crash(before, _)]) if point != before => {
            texts::title_crash_moved(language, &describe::point(point, program, language))
        }
        ([Fault::Crash(_, restart)], [Fault::Crash(..)]) => match restart {
            Some(time) => texts::title_restart(language, &texts::duration(*time, language)),
            None => texts::title_no_restart(language).to_owned(),
        },
        ([fault], []) => texts::title_fault_added(language, &said(fault)),
        ([fault], [_]) => texts::title_fault_changed(language, &said(fault)),
        ([], [fault]) => texts::title_fault_removed(language, &describe::marker(fault, program, language)),
        _ => {
            let all = faults.iter().map(|fault| describe::marker(fault, program, language));
            texts::title_other_faults(language, &changes::shortened(all.collect()))
        }
    }
}
