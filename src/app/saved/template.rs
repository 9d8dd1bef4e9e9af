//! Templates of new scenarios: presets, and texts of their own.

use crate::app::core::header;
use crate::app::core::values::Opening;
use crate::base::texts::{self, Language};
use crate::catalog::scenarios;
use std::rc::Rc;

pub struct Template {
    /// Names its title and description in the language files.
    pub name: &'static str,
    source: TemplateSource,
}

enum TemplateSource {
    Preset(&'static str),
    Text(&'static str),
}

/// The name of the template that the reader builds on by clicking.
const BUILT: &str = "system";

/// The name of the template that *Examples* lists, too. No preset has services that answer and refuse.
pub(super) const SAGA: &str = "saga";

/// In the sequence of the page.
pub const TEMPLATES: [Template; 11] = [
    Template {
        name: BUILT,
        source: TemplateSource::Text(include_str!("templates/system.crash")),
    },
    Template {
        name: "orders",
        source: TemplateSource::Text(include_str!("templates/orders.crash")),
    },
    Template {
        name: "jobs",
        source: TemplateSource::Text(include_str!("templates/jobs.crash")),
    },
    Template {
        name: "ledger",
        source: TemplateSource::Text(include_str!("templates/ledger.crash")),
    },
    Template {
        name: SAGA,
        source: TemplateSource::Text(include_str!("templates/saga.crash")),
    },
    Template {
        name: "outbox",
        source: TemplateSource::Preset("O3-crash"),
    },
    Template {
        name: "inbox",
        source: TemplateSource::Preset("I2"),
    },
    Template {
        name: "workers",
        source: TemplateSource::Preset("P3"),
    },
    Template {
        name: "payment",
        source: TemplateSource::Text(include_str!("templates/payment.crash")),
    },
    Template {
        name: "webhook",
        source: TemplateSource::Preset("webhook"),
    },
    Template {
        name: "log",
        source: TemplateSource::Preset("O12"),
    },
];

impl Template {
    pub fn opening(&self, language: Language) -> Opening {
        match self.name {
            BUILT | SAGA => Opening::Building(self.text(language)),
            _ => Opening::Design(self.text(language)),
        }
    }

    fn text(&self, language: Language) -> Rc<str> {
        let text = match self.source {
            TemplateSource::Preset(id) => scenarios::find(id).map_or("", |preset| preset.text),
            TemplateSource::Text(text) => text,
        };
        let title = match self.name {
            BUILT => texts::built_title(language),
            name => texts::template_title(language, name),
        };
        header::as_new(text, &format!("My-{}", self.name), title, language).into()
    }
}
