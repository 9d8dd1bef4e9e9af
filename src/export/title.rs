//! The title of a scenario, the same on the page and in everything that is shared.
//!
//! A preset's title belongs to its released text. After a change of the program, the title names that change; with other faults, it is the
//! name of the design. It is made from the text alone, so the receiver of a link reads what the sender read. A title that the author of a
//! text wrote is shown as it is.

mod changes;
mod queues;
mod renaming;

use super::link::earlier;
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::catalog::scenarios;
use crate::language::outline::has_same_code;
use crate::language::parse_if_valid;
use crate::model::program::{Fault, Scenario};
use changes::DesignChanges;

/// Presets whose title begins with a fault or an outcome, and so has no part that names only the design.
const TITLED_BY_EVENT: [&str; 22] = [
    "B3",
    "B4",
    "C47",
    "C47-ok",
    "C61",
    "I12",
    "I17",
    "I17-back",
    "I18",
    "I18-keep",
    "P11",
    "P14",
    "P14-accepted",
    "P15",
    "P15-key",
    "P16",
    "P16-noted",
    "P18-jetstream",
    "connector",
    "deploy",
    "refund",
    "webhook",
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Title {
    /// "Outbox added".
    pub name: String,
    /// The design that was changed.
    pub origin: Option<String>,
}

impl Title {
    /// `faults` are those of the run on show.
    pub fn of(text: &str, scenario: &Scenario, faults: &[Fault], language: Language) -> Title {
        Title::derived(text, scenario, faults, language, |written, design| {
            if design.contains(": ") || TITLED_BY_EVENT.contains(&&*scenario.id) {
                Title::plain(format!("{} {written}", texts::changed_from(language)))
            } else {
                Title::plain(design)
            }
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

    /// `with_other_faults` gets the written title and the name of the design.
    fn derived(
        text: &str,
        scenario: &Scenario,
        faults: &[Fault],
        language: Language,
        with_other_faults: impl FnOnce(String, String) -> Title,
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
            with_other_faults(own, design)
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
