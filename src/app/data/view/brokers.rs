//! Brokers: the product each is like, the rules that come with it, and the words of the text that have no effect.

use crate::app::core::session::Session;
use crate::base::texts::{self, Language};
use crate::base::value::Name;
use crate::judge::describe;
use crate::model::program::product::{self, Product};
use crate::model::program::{BrokerSchema, Note};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokersView {
    pub list: Vec<BrokerView>,
    /// Words of the text that have no meaning for the product, in text sequence.
    pub notes: Vec<BrokerNote>,
    /// The text has errors: no other product can be chosen.
    pub locked: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerView {
    pub name: Name,
    /// "Broker rules of sqs".
    pub label: String,
    /// No product first, then every product.
    pub choices: Vec<BrokerChoice>,
    /// "6 rules of RabbitMQ (compared with the real server)"; empty for a broker that is no product.
    pub summary: String,
    /// Rules of the product; empty for a broker that is no product.
    pub rules: Vec<BrokerRule>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerChoice {
    /// None: no product.
    pub product: Option<&'static str>,
    pub label: &'static str,
    pub chosen: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerRule {
    pub text: &'static str,
    pub page: DocumentPage,
}

/// A word of the text that has no effect, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokerNote {
    /// "line 11".
    pub line: String,
    /// Words of the language stand between backticks.
    pub text: String,
    pub page: DocumentPage,
}

/// A page of a product's documentation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DocumentPage {
    pub address: &'static str,
    /// "rabbitmq.com".
    pub host: &'static str,
}

pub fn brokers(session: &Session) -> BrokersView {
    let language = session.language;
    let scenario = &session.loaded.scenario;
    BrokersView {
        list: scenario
            .program
            .brokers
            .iter()
            .map(|schema| broker(schema, language))
            .collect(),
        notes: scenario.notes.iter().map(|found| note(found, language)).collect(),
        locked: session.is_outdated(),
    }
}

fn broker(schema: &BrokerSchema, language: Language) -> BrokerView {
    let own = schema.product;
    let plain = BrokerChoice {
        product: None,
        label: texts::generic_broker(language),
        chosen: own.is_none(),
    };
    let choice = |product: &'static Product| BrokerChoice {
        product: Some(product.name),
        label: product.title,
        chosen: own.is_some_and(|own| own.name == product.name),
    };
    let rules = own.map_or(&[][..], |product| product.rules);
    BrokerView {
        name: schema.name.clone(),
        label: texts::broker_rules(language, &schema.name),
        choices: std::iter::once(plain)
            .chain(product::all().iter().map(choice))
            .collect(),
        summary: own.map_or_else(String::new, |product| {
            let count = texts::rules_of(language, &product.title, &rules.len());
            format!("{count} ({})", describe::evidence(product, language))
        }),
        rules: rules
            .iter()
            .map(|rule| BrokerRule {
                text: rule.sentence(language.code()),
                page: page(rule.url),
            })
            .collect(),
    }
}

fn note(note: &Note, language: Language) -> BrokerNote {
    BrokerNote {
        line: texts::line(language, &note.line),
        text: describe::note(note, language),
        page: page(note.reason.url),
    }
}

fn page(address: &'static str) -> DocumentPage {
    let host = address.split('/').nth(2).unwrap_or(address);
    DocumentPage {
        address,
        host: host.strip_prefix("www.").unwrap_or(host),
    }
}
