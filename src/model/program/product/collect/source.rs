//! Writes a product file as Rust source.

use super::{Clause, ProductEntry, ProductFile, millis};

/// The pair of `Product` and `ProductDetails`.
pub(super) fn source(name: &str, file: &ProductFile<'_>) -> String {
    format!("({}, {}),\n", product(name, file), details(file))
}

fn product(name: &str, file: &ProductFile<'_>) -> String {
    let rules = joined(rules(file).map(rule));
    let refusals = file.entries.iter().filter(|entry| !entry.clauses.is_empty());
    let unsupported = joined(refusals.map(|entry| {
        let clauses = clauses(&entry.clauses);
        format!(
            "UnsupportedClauses {{ clauses: &[{clauses}], reason: {} }}",
            rule(entry)
        )
    }));
    format!(
        "Product {{ name: {name:?}, title: {:?}, {}queue: {}, rules: &[{rules}], unsupported: &[{unsupported}], \
         ..Product::default() }}",
        file.title,
        fields(file, ""),
        literal(file, "QueueRules", "queue "),
    )
}

fn details(file: &ProductFile<'_>) -> String {
    let defaults = joined(file.entries.iter().flat_map(|entry| {
        entry.defaults.iter().map(|(clause, value, name)| {
            let (time, url) = (millis(value), entry.url);
            format!("ProductDefault {{ clause: Clause::{clause:?}, value: {value:?}, time: {time:?}, name: {name:?}, url: {url:?} }}")
        })
    }));
    let limits = joined(file.entries.iter().flat_map(|entry| {
        let limit = |(clause, most): &(Clause, i64)| {
            format!(
                "ProductLimit {{ clause: Clause::{clause:?}, most: {most}, rule: {} }}",
                rule(entry)
            )
        };
        entry.limits.iter().map(limit)
    }));
    let caveat = |entry: &ProductEntry<'_>| Some(format!("(Clause::{:?}, {})", entry.caveat?, rule(entry)));
    let caveats = joined(file.entries.iter().filter_map(caveat));
    let advice = joined(["sending", "receiving"].into_iter().map(|topic| {
        let entry = file.entries.iter().find(|entry| entry.advice == Some(topic));
        entry.map_or_else(|| "DocumentedRule::default()".to_owned(), rule)
    }));
    format!(
        "ProductDetails {{ compared: {}, supports: &[{}], defaults: &[{defaults}], limits: &[{limits}], scenarios: &[{}], \
         caveats: &[{caveats}], advice: [{advice}], \
         requests: {}, queue: {}, broker: {}, client: {} }}",
        file.settings.iter().any(|(name, _)| name == "compared"),
        clauses(&file.supports),
        joined(rules(file).map(|entry| format!("&{:?}", entry.scenarios))),
        literal(file, "ClientRules", "client "),
        literal(file, "QueueSettings", "fixed queue "),
        literal(file, "BrokerSettings", "fixed broker "),
        literal(file, "ClientSettings", "fixed client "),
    )
}

fn rules<'a, 'f>(file: &'a ProductFile<'f>) -> impl Iterator<Item = &'a ProductEntry<'f>> {
    file.entries
        .iter()
        .filter(|entry| entry.clauses.is_empty() && entry.advice.is_none())
}

fn rule(entry: &ProductEntry<'_>) -> String {
    let mut sentences = entry.sentences.clone();
    sentences.sort_by_key(|(code, _)| *code != "en");
    format!("DocumentedRule {{ sentences: &{sentences:?}, url: {:?} }}", entry.url)
}

fn clauses(clauses: &[Clause]) -> String {
    joined(clauses.iter().map(|clause| format!("Clause::{clause:?}")))
}

fn literal(file: &ProductFile<'_>, kind: &str, owner: &str) -> String {
    format!("{kind} {{ {}..{kind}::default() }}", fields(file, owner))
}

/// The fields whose lines begin with `owner`; without an owner, those of `Product`.
fn fields(file: &ProductFile<'_>, owner: &str) -> String {
    let has_owner = |name: &str| {
        ["queue ", "client ", "fixed ", "compared"]
            .iter()
            .any(|start| name.starts_with(start))
    };
    let field = |(name, value): &(String, String)| {
        let name = name
            .strip_prefix(owner)
            .filter(|_| !owner.is_empty() || !has_owner(name))?;
        Some(format!("{}: {value}, ", name.replace(' ', "_")))
    };
    file.settings.iter().filter_map(field).collect()
}

fn joined(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(", ")
}
