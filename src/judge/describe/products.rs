//! Sentences about broker products: clauses without effect, values beyond a limit, assumed defaults.

use super::skipped_parts::skipped_parts;
use crate::base::texts::{self, Language};
use crate::base::value::{Duration, Millis};
use crate::model::program::product::{self, Clause, Product, ProductDefault};
use crate::model::program::settings::{self, AssumedSetting};
use crate::model::program::{BrokerSchema, Note, Scenario};

/// The one word that all sentences about a scenario have for a queue's `lease`. A variant of the message `lease-word`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LeaseWord(&'static str);

impl LeaseWord {
    pub const KEYWORD: LeaseWord = LeaseWord("lease");

    /// The word of the broker's product; without a product, the one in the scenario's title or description.
    pub fn of(scenario: &Scenario) -> LeaseWord {
        let program = &scenario.program;
        let mut leased = program.queues.iter().filter(|queue| queue.rules.lease.is_some());
        let product = leased.find_map(|queue| program.brokers[usize::from(queue.broker)].product);
        let mut prose = scenario.title.iter().chain(&scenario.about);
        match product {
            Some(product) => LeaseWord(product.name),
            None if prose.any(|(_, text)| text.to_lowercase().contains("visibility timeout")) => LeaseWord("sqs"),
            None => LeaseWord::KEYWORD,
        }
    }

    pub fn text(self, language: Language) -> &'static str {
        texts::lease_word(language, self.0)
    }
}

/// A clause of the text that has no effect or exceeds a limit, and the reason.
pub fn note(note: &Note, language: Language) -> String {
    let (broker, clause, title) = (&note.broker, note.clause.text(), note.product);
    let product = product::all().iter().find(|product| product.title == title);
    let limit = product.and_then(|product| product.limit(note.clause));
    let reason = note.reason.sentence(language.code());
    match (limit.map(|limit| Duration(limit.most)), note.clause) {
        (Some(Duration(0)), _) => {
            texts::clause_refused(language, broker, &clause, &title, &reason.trim_end_matches('.'))
        }
        (Some(most), Clause::PublishAfter) => texts::limit_refuses(language, broker, &clause, &most, &title),
        (Some(most), _) => texts::limit_applies(language, broker, &clause, &most, &title),
        (None, Clause::Batch) if let Some(most) = product.and_then(|product| product.client().batch) => {
            texts::limit_applies(language, broker, &clause, &most, &title)
        }
        (None, Clause::PublishWithoutKey) => {
            texts::key_missing(language, broker, &title, &reason.trim_end_matches('.'))
        }
        (None, Clause::Dedupe | Clause::DedupeWhileQueued)
            if product.is_some_and(|product| product.dedupe_instead.is_some()) =>
        {
            texts::clause_replaced(language, broker, &clause, &title, &reason)
        }
        (None, Clause::Extend) if product.is_some_and(|product| product.details().queue.renews_whole_lease) => {
            texts::clause_without_effect(language, broker, &"by", &title, &reason.trim_end_matches('.'))
        }
        (None, _) => texts::clause_without_effect(language, broker, &clause, &title, &reason.trim_end_matches('.')),
    }
}

/// For each broker with a product: its number, and sentences with the defaults that a run of this length assumes, and their caveats.
pub fn assumed_settings(scenario: &Scenario, length: Millis, language: Language) -> Vec<(u16, String)> {
    setting_notes(scenario, length, &settings::assumed(scenario, length), language)
}

/// As [`assumed_settings`], with only these of the defaults.
pub(crate) fn setting_notes(
    scenario: &Scenario,
    length: Millis,
    assumed: &[AssumedSetting],
    language: Language,
) -> Vec<(u16, String)> {
    let sentences = |(number, broker): (u16, &BrokerSchema)| {
        let product = broker.product?;
        let of_broker: Vec<_> = assumed.iter().filter(|one| one.broker == number).collect();
        let each = of_broker.iter().map(|one| match one.default.equivalent_words() {
            Some(words) => format!("{} (`{words}`)", one.default.name),
            None => one.default.name.to_owned(),
        });
        let list = each.collect::<Vec<_>>().join(", ");
        let evidence = evidence(product, language);
        let defaults = texts::settings_assumed(language, &broker.name, &evidence, &product.title, &list);
        let defaults = (!of_broker.is_empty()).then_some(defaults.as_str());
        let caveats = settings::caveats(scenario, length, number, &of_broker).into_iter();
        let all: Vec<&str> = defaults
            .into_iter()
            .chain(caveats.map(|rule| rule.sentence(language.code())))
            .collect();
        (!all.is_empty()).then(|| (number, all.join(" ")))
    };
    (0..).zip(&scenario.program.brokers).filter_map(sentences).collect()
}

pub fn default_names(defaults: &[&ProductDefault], language: Language) -> String {
    let mut phrases: Vec<&str> = Vec::new();
    for default in defaults {
        let key = default
            .name
            .to_lowercase()
            .replace(|sign: char| !sign.is_ascii_alphanumeric(), "-");
        let phrase = match texts::assumed_setting(language, key.trim_end_matches('-')) {
            "" => default.name,
            phrase => phrase,
        };
        phrases.extend(Some(phrase).filter(|phrase| !phrases.contains(phrase)));
    }
    match phrases.split_last() {
        None => String::new(),
        Some((only, [])) => texts::settings_assumed_names(language, only),
        Some((last, others)) => {
            texts::settings_assumed_names(language, &texts::list_and(language, &others.join(", "), last))
        }
    }
}

/// The notes of the text, each once, and the assumed defaults, as sentences.
pub fn product_remarks(scenario: &Scenario, length: Millis, language: Language) -> Vec<String> {
    let mut remarks: Vec<String> = Vec::new();
    for sentence in scenario.notes.iter().map(|one| note(one, language) + ".") {
        remarks.extend(Some(sentence).filter(|sentence| !remarks.contains(sentence)));
    }
    let skipped = skipped_parts(scenario, 0, language);
    remarks.extend(skipped.into_iter().map(|(_, sentence)| sentence));
    remarks.extend(chosen_length(scenario, language));
    let checks = ignored_checks(scenario, language).into_iter();
    let assumed = assumed_settings(scenario, length, language);
    remarks.extend(checks.chain(assumed).map(|(_, sentence)| sentence));
    remarks
}

/// Says how long the run lasts, if it needs an end that the text does not give.
pub(crate) fn chosen_length(scenario: &Scenario, language: Language) -> Option<String> {
    let timers = scenario.program.settings.end_by_timers.as_ref()?;
    let shown = crate::base::value::Duration;
    Some(match timers.too_slow() {
        Some(timer) => texts::run_length_cut(language, &shown(timers.until()), &shown(timer)),
        None => texts::run_length_chosen(language, &shown(timers.until())),
    })
}

/// For each outside party whose columns have conditions: its number, and the sentence that they have no effect.
pub fn ignored_checks(scenario: &Scenario, language: Language) -> Vec<(u16, String)> {
    let parties = (0..).zip(&scenario.program.outsides);
    let checked = parties.filter(|(_, party)| !party.record.checks.is_empty());
    checked
        .map(|(number, party)| (number, texts::outside_check_ignored(language, &party.record.name)))
        .collect()
}

/// "sqs (RabbitMQ)": a name alone can suggest another product.
pub fn broker_label(broker: &BrokerSchema) -> String {
    match broker.product {
        Some(product) => format!("{} ({})", broker.name, product.short_title()),
        None => broker.name.to_string(),
    }
}

/// "compared with the real server" or "from the documentation".
pub fn evidence(product: &Product, language: Language) -> &'static str {
    match product.details().compared {
        true => texts::product_compared(language),
        false => texts::product_documented(language),
    }
}
