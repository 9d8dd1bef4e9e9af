//! The defaults of broker products that a result assumes.

use crate::base::value::Millis;
use crate::model::program::{Scenario, settings};
use serde::Serialize;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AssumedSettingReport {
    pub broker: String,
    /// The name behind `like`.
    pub product: &'static str,
    /// In the product's own words: `auto.offset.reset=latest`.
    pub setting: &'static str,
    /// In the scenario language: `lease 1min`. None if stated words would mean something else.
    pub words: Option<String>,
    /// The queues or services that it applies to.
    pub applies_to: Vec<String>,
    pub source: &'static str,
}

impl AssumedSettingReport {
    /// The defaults that matter for a run of this length.
    pub fn all(scenario: &Scenario, length: Millis) -> Vec<AssumedSettingReport> {
        let report = |assumed: settings::AssumedSetting| {
            let broker = &scenario.program.brokers[usize::from(assumed.broker)];
            AssumedSettingReport {
                broker: broker.name.to_string(),
                product: broker.product.map_or("", |product| product.name),
                setting: assumed.default.name,
                words: assumed.default.equivalent_words(),
                applies_to: assumed.holders.iter().map(ToString::to_string).collect(),
                source: assumed.default.url,
            }
        };
        settings::assumed(scenario, length).into_iter().map(report).collect()
    }
}
