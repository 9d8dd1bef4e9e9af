//! Reads the product files and writes them as Rust source. Used by the build script; the crate compiles it for its tests only.

#[allow(clippy::duplicate_mod, reason = "the build script has no crate to take it from")]
#[path = "clause.rs"]
mod clause;

#[path = "collect/source.rs"]
mod source;

use clause::{CLAUSES, Clause};
use source::source;

/// Converts the value of a setting to Rust source.
type Convert = fn(&str) -> Option<String>;

/// Settings of a product file: fields of `Product`, behind `queue` fields of `QueueRules`, and behind `client` of `ClientRules`.
const SETTINGS: &[(&str, Convert)] = &[
    ("compared", flag),
    ("client batch", count),
    ("client prefetch", count),
    ("client transient", flag),
    ("client unconfirmed", flag),
    ("dedupe instead", dedupe),
    ("drops exhausted", flag),
    ("heartbeat", time),
    ("partial publish", flag),
    ("share groups", flag),
    ("two phase", flag),
    ("unroutable", |value| {
        variant("Unroutable", value, &["refused", "confirmed"])
    }),
    ("queue ack timeout", time),
    ("queue at most once", flag),
    ("queue attempts", count),
    ("queue capacity of ready", flag),
    ("queue dedupe", dedupe),
    ("queue drops expired", flag),
    ("queue expires", time),
    ("queue grouped", flag),
    ("queue lease", time),
    ("queue own dead letters", flag),
    ("queue partitions", count),
    ("queue redelivered first", flag),
    ("queue session", time),
    ("queue stale", |value| {
        let handles = ["refused", "accepted", "ignored", "steals", "closes"];
        variant("StaleHandle", value, &handles).map(|handle| format!("Some({handle})"))
    }),
];

#[derive(Default)]
struct ProductFile<'f> {
    sequence: u32,
    title: &'f str,
    /// Names of fields, with their owner in front, and their values in Rust.
    settings: Vec<(String, String)>,
    supports: Vec<Clause>,
    entries: Vec<ProductEntry<'f>>,
}

/// A documented rule, or the reason why the clauses are not supported.
#[derive(Default)]
struct ProductEntry<'f> {
    line: usize,
    clauses: Vec<Clause>,
    url: &'f str,
    sentences: Vec<(&'f str, &'f str)>,
    scenarios: Vec<&'f str>,
    /// Clause, value, and the product's own words.
    defaults: Vec<(Clause, &'f str, &'f str)>,
    limits: Vec<(Clause, i64)>,
    caveat: Option<Clause>,
    /// `sending` or `receiving`, for an entry that is advice and no rule.
    advice: Option<&'f str>,
}

/// The source of an array of `(Product, ProductDetails)`, given names and texts of the files. Errors name file and line.
pub fn table<'f>(files: impl Iterator<Item = (&'f str, &'f str)>) -> Result<String, Vec<String>> {
    let (mut products, mut problems) = (Vec::new(), Vec::new());
    for (name, text) in files {
        match read(text) {
            Ok(file) => products.push((file.sequence, name, source(name, &file))),
            Err((line, problem)) => problems.push(format!("src/catalog/products/{name}.product:{line}: {problem}")),
        }
    }
    products.sort();
    let sources: String = products.into_iter().map(|(_, _, source)| source).collect();
    match problems.is_empty() {
        true => Ok(format!("[\n{sources}]\n")),
        false => Err(problems),
    }
}

fn read(text: &str) -> Result<ProductFile<'_>, (usize, String)> {
    let mut file = ProductFile::default();
    for (line, content) in (1..).zip(text.lines()) {
        let read = match content.strip_prefix("  ") {
            Some(below) => read_below_entry(&mut file, below),
            None => read_line(&mut file, line, content),
        };
        read.map_err(|expected| (line, format!("expected {expected}, found `{content}`")))?;
    }
    if file.sequence == 0 || file.title.is_empty() {
        return Err((
            1,
            "expected `sequence` with a number from 1, and `product` with a title".to_owned(),
        ));
    }
    match file
        .entries
        .iter()
        .find(|entry| !entry.sentences.iter().any(|(code, _)| *code == "en"))
    {
        Some(entry) => Err((entry.line, "expected a sentence behind `en` below this line".to_owned())),
        None => Ok(file),
    }
}

fn read_line<'f>(file: &mut ProductFile<'f>, line: usize, content: &'f str) -> Result<(), String> {
    let (word, rest) = content.split_once(' ').unwrap_or((content, ""));
    match word {
        "" | "--" => {}
        "sequence" => file.sequence = rest.parse().map_err(|_| "a number")?,
        "product" => file.title = rest,
        "rule" => file.entries.push(entry(line, Vec::new(), rest)?),
        "advice" => {
            let (topic, url) = rest.split_once(' ').ok_or("`sending` or `receiving`, and an address")?;
            file.entries.push(ProductEntry {
                advice: Some(topic),
                ..entry(line, Vec::new(), url)?
            });
        }
        "supports" => {
            let clauses = rest.split(", ").map(clause).collect::<Option<Vec<_>>>();
            file.supports.extend(clauses.ok_or("clauses")?);
        }
        "fixed" => file.settings.push(fixed(rest)?),
        "unsupported" => {
            let (clauses, url) = rest.rsplit_once(' ').unwrap_or(("", rest));
            let clauses = clauses.split(", ").map(clause).collect::<Option<_>>();
            file.entries
                .push(entry(line, clauses.ok_or("clauses, and an address")?, url)?);
        }
        _ => file.settings.push(setting(content, &file.settings)?),
    }
    Ok(())
}

fn entry(line: usize, clauses: Vec<Clause>, url: &str) -> Result<ProductEntry<'_>, String> {
    if !url.starts_with("https://") || url.contains(' ') {
        return Err("an address with `https://`".to_owned());
    }
    Ok(ProductEntry {
        line,
        clauses,
        url,
        ..ProductEntry::default()
    })
}

fn read_below_entry<'f>(file: &mut ProductFile<'f>, line: &'f str) -> Result<(), String> {
    match (file.entries.last_mut(), line.split_once(' ')) {
        (Some(entry), Some(("scenario", names))) => entry.scenarios.extend(names.split(", ")),
        (Some(entry), Some(("default", rest))) => {
            let read = (rest.split_once(": ")).and_then(|(words, name)| Some((words, clause_and_value(words)?, name)));
            let (words, (clause, value), name) =
                read.ok_or("a clause with its value, a colon, and the product's words")?;
            if RULES_WITH_DEFAULTS.contains(&clause) {
                file.settings.push(setting(&format!("queue {words}"), &file.settings)?);
            }
            entry.defaults.push((clause, value, name));
        }
        (Some(entry), Some(("caveat", rest))) => entry.caveat = Some(clause(rest).ok_or("a clause")?),
        (Some(entry), Some(("limit", rest))) => {
            let limit = clause_and_value(rest).and_then(|(clause, value)| Some((clause, millis(value)?)));
            entry.limits.push(limit.ok_or("a clause and a time")?);
        }
        (Some(entry), Some((code, text))) if code.len() == 2 && !text.is_empty() => entry.sentences.push((code, text)),
        _ => return Err("a language code and a sentence, `scenario`, `default` or `limit`, below `rule`".to_owned()),
    }
    Ok(())
}

/// Clauses whose default is a field of the product's `QueueRules`. The compiler applies the others by the table of settings.
const RULES_WITH_DEFAULTS: [Clause; 5] = [
    Clause::Lease,
    Clause::Attempts,
    Clause::Expires,
    Clause::Dedupe,
    Clause::Partitions,
];

/// The field and its value in Rust.
fn setting(line: &str, earlier: &[(String, String)]) -> Result<(String, String), String> {
    let names = || Vec::from_iter(SETTINGS.iter().map(|(name, _)| format!("`{name}`"))).join(", ");
    let value = |name: &str| Some(line.strip_prefix(name)?.trim_start());
    let (name, convert, value) = SETTINGS
        .iter()
        .find_map(|(name, convert)| Some((*name, convert, value(name)?)))
        .ok_or_else(|| {
            format!(
                "`sequence`, `product`, `supports`, `fixed`, `rule`, `unsupported`, {}",
                names()
            )
        })?;
    if earlier.iter().any(|(known, _)| known == name) {
        return Err(format!("`{name}` once"));
    }
    let value = convert(value).ok_or_else(|| format!("another value of `{name}`"))?;
    Ok((name.to_owned(), value))
}

/// A field of the settings and its value in Rust. The compiler checks that the field exists.
fn fixed(line: &str) -> Result<(String, String), String> {
    if !["queue ", "broker ", "client "]
        .iter()
        .any(|owner| line.starts_with(owner))
    {
        return Err("`queue`, `broker` or `client`, and a field of its settings".to_owned());
    }
    let valued = (line.rsplit_once(' ')).and_then(|(name, value)| Some((name, count(value).or_else(|| time(value))?)));
    let (name, value) = valued.unwrap_or_else(|| (line, "true".to_owned()));
    Ok((format!("fixed {name}"), value))
}

/// Splits `ack timeout 30min` behind its longest clause.
fn clause_and_value(words: &str) -> Option<(Clause, &str)> {
    let mut spaces = words.rmatch_indices(' ');
    spaces.find_map(|(at, _)| Some((clause(&words[..at])?, &words[at + 1..])))
}

fn clause(words: &str) -> Option<Clause> {
    let is_named = |text: &str| {
        text.split(',')
            .next()
            .is_some_and(|text| text.replace("… ", "") == words)
    };
    CLAUSES
        .iter()
        .find(|(_, text)| is_named(text))
        .map(|(clause, _)| *clause)
}

fn flag(value: &str) -> Option<String> {
    value.is_empty().then(|| "true".to_owned())
}

fn count(value: &str) -> Option<String> {
    value.parse::<u32>().ok().map(|count| format!("Some({count})"))
}

fn time(value: &str) -> Option<String> {
    millis(value).map(|time| format!("Some({time})"))
}

fn dedupe(value: &str) -> Option<String> {
    match value.strip_prefix("last ") {
        Some(count) => Some(format!("Some(Dedupe::Last({}))", count.parse::<u32>().ok()?)),
        None => Some(format!("Some(Dedupe::Within({}))", millis(value)?)),
    }
}

fn variant(kind: &str, value: &str, known: &[&str]) -> Option<String> {
    let (first, rest) = value.split_at_checked(1)?;
    known
        .contains(&value)
        .then(|| format!("{kind}::{}{rest}", first.to_uppercase()))
}

fn millis(text: &str) -> Option<i64> {
    let (number, unit) = text.split_at(text.find(|c: char| !c.is_ascii_digit())?);
    let unit = match unit {
        "ms" => 1,
        "s" => 1_000,
        "min" => 60_000,
        "h" => 3_600_000,
        "d" => 86_400_000,
        _ => return None,
    };
    number.parse::<i64>().ok()?.checked_mul(unit)
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEAD: &str = "sequence 1\nproduct Test\n";

    fn product(text: &str) -> Result<String, Vec<String>> {
        table([("test", &*format!("{HEAD}{text}"))].into_iter())
    }

    #[test]
    fn settings_become_fields() {
        let source =
            product("two phase\nqueue lease 30s\nqueue stale closes\nqueue dedupe last 5\n").expect("no mistake");
        assert!(
            source.contains("two_phase: true, queue: QueueRules { lease: Some(30000), "),
            "{source}"
        );
        assert!(
            source.contains("stale: Some(StaleHandle::Closes), dedupe: Some(Dedupe::Last(5)), "),
            "{source}"
        );
    }

    #[test]
    fn english_is_the_first_language() {
        let source = product("unsupported dead, nack after https://a\n  de Nein\n  en No\n").expect("no mistake");
        let entry = "clauses: &[Clause::Dead, Clause::NackAfter], reason: DocumentedRule { \
                     sentences: &[(\"en\", \"No\"), (\"de\", \"Nein\")], url: \"https://a\" }";
        assert!(source.contains(entry), "{source}");
    }

    #[test]
    fn a_mistake_is_reported_with_file_and_line() {
        for (text, problem) in [
            ("queue lease soon", "3: expected another value of `queue lease`"),
            ("queue grouped\nqueue grouped", "4: expected `queue grouped` once"),
            ("queue colour red", "3: expected `sequence`, `product`"),
            ("unsupported colour https://a", "3: expected clauses, and an address"),
            ("rule a", "3: expected an address"),
            ("  en No", "3: expected a language code"),
            ("rule https://a\n  de Nein", "3: expected a sentence behind `en`"),
            ("supports colour", "3: expected clauses"),
            ("fixed colour red", "3: expected `queue`, `broker` or `client`"),
            (
                "rule https://a\n  default lease 30s",
                "4: expected a clause with its value",
            ),
            ("rule https://a\n  limit lease soon", "4: expected a clause and a time"),
            ("sequence 0", "1: expected `sequence`"),
        ] {
            let problems = product(text).expect_err(text);
            assert!(
                problems[0].starts_with(&format!("src/catalog/products/test.product:{problem}")),
                "{problems:?}"
            );
        }
    }
}
