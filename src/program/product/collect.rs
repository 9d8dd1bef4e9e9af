//! Reads the product files and writes them as Rust source. Used by the build script; the crate compiles it for its tests only.

#[allow(clippy::duplicate_mod, reason = "the build script has no crate to take it from")]
#[path = "clause.rs"]
mod clause;

use clause::{CLAUSES, Clause};

/// Converts the value of a setting to Rust source.
type Convert = fn(&str) -> Option<String>;

/// Settings of a product file: fields of `Product`, behind `queue` fields of `QueueRules`, and behind `client` of `ClientRules`.
const SETTINGS: [(&str, Convert); 20] = [
    ("client batch", count),
    ("dedupe instead", dedupe),
    ("drops exhausted", flag),
    ("heartbeat", time),
    ("partial publish", flag),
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
    settings: Vec<(&'static str, String)>,
    entries: Vec<Entry<'f>>,
}

/// A documented rule, or the reason why the clauses are not supported.
struct Entry<'f> {
    line: usize,
    clauses: Vec<Clause>,
    url: &'f str,
    sentences: Vec<(&'f str, &'f str)>,
}

/// The source of an array of `(Product, ClientRules)`, given names and texts of the files. Errors name file and line.
pub fn table<'f>(files: impl Iterator<Item = (&'f str, &'f str)>) -> Result<String, Vec<String>> {
    let (mut products, mut problems) = (Vec::new(), Vec::new());
    for (name, text) in files {
        match read(text) {
            Ok(file) => products.push((file.sequence, name, source(name, &file))),
            Err((line, problem)) => problems.push(format!("src/products/{name}.product:{line}: {problem}")),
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
            Some(sentence) => read_sentence(&mut file, sentence),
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

fn entry(line: usize, clauses: Vec<Clause>, url: &str) -> Result<Entry<'_>, String> {
    if !url.starts_with("https://") || url.contains(' ') {
        return Err("an address with `https://`".to_owned());
    }
    let sentences = Vec::new();
    Ok(Entry {
        line,
        clauses,
        url,
        sentences,
    })
}

fn read_sentence<'f>(file: &mut ProductFile<'f>, sentence: &'f str) -> Result<(), String> {
    match (file.entries.last_mut(), sentence.split_once(' ')) {
        (Some(entry), Some((code, text))) if code.len() == 2 && !text.is_empty() => {
            entry.sentences.push((code, text));
            Ok(())
        }
        _ => Err("a language code and a sentence, below `rule` or `unsupported`".to_owned()),
    }
}

/// The field and its value in Rust.
fn setting(line: &str, earlier: &[(&str, String)]) -> Result<(&'static str, String), String> {
    let names = || SETTINGS.map(|(name, _)| format!("`{name}`")).join(", ");
    let value = |name: &str| Some(line.strip_prefix(name)?.trim_start());
    let (name, convert, value) = SETTINGS
        .iter()
        .find_map(|(name, convert)| Some((*name, convert, value(name)?)))
        .ok_or_else(|| format!("`sequence`, `product`, `rule`, `unsupported`, {}", names()))?;
    if earlier.iter().any(|(known, _)| *known == name) {
        return Err(format!("`{name}` once"));
    }
    let value = convert(value).ok_or_else(|| format!("another value of `{name}`"))?;
    Ok((name, value))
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
        _ => return None,
    };
    number.parse::<i64>().ok()?.checked_mul(unit)
}

fn source(name: &str, file: &ProductFile<'_>) -> String {
    let (mut fields, mut queue, mut rules, mut unsupported) =
        (String::new(), String::new(), String::new(), String::new());
    let mut client = String::new();
    for (name, value) in &file.settings {
        let (fields, name) = match name.split_once(' ') {
            Some(("queue", name)) => (&mut queue, name),
            Some(("client", name)) => (&mut client, name),
            _ => (&mut fields, *name),
        };
        *fields += &format!("{}: {value}, ", name.replace(' ', "_"));
    }
    for Entry {
        clauses,
        url,
        sentences,
        ..
    } in &file.entries
    {
        let mut sentences = sentences.clone();
        sentences.sort_by_key(|(code, _)| *code != "en");
        let rule = format!("DocumentedRule {{ sentences: &{sentences:?}, url: {url:?} }}");
        let clauses: Vec<String> = clauses.iter().map(|clause| format!("Clause::{clause:?}")).collect();
        match clauses.is_empty() {
            true => rules += &format!("{rule}, "),
            false => {
                let clauses = clauses.join(", ");
                unsupported += &format!("UnsupportedClauses {{ clauses: &[{clauses}], reason: {rule} }}, ");
            }
        }
    }
    format!(
        "(Product {{ name: {name:?}, title: {:?}, {fields}queue: QueueRules {{ {queue}..QueueRules::default() }}, \
         rules: &[{rules}], unsupported: &[{unsupported}], ..Product::default() }}, \
         ClientRules {{ {client}..ClientRules::default() }}),\n",
        file.title
    )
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
            ("sequence 0", "1: expected `sequence`"),
        ] {
            let problems = product(text).expect_err(text);
            assert!(
                problems[0].starts_with(&format!("src/products/test.product:{problem}")),
                "{problems:?}"
            );
        }
    }
}
