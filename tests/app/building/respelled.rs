//! The spelling of its SQL decides nothing about a design: not its roles, its switches, or what the edits make of it.
//!
//! A spelling counts only if it compiles to the same program, apart from the capitals in the names of steps. So its verdict is the same.

use super::repairs::built;
use crate::random::Random;
use crate::sample;
use crashpoint::change::edits::{proposals, switches::switches};
use crashpoint::judge::load;
use crashpoint::language::outline::{Block, Outline, Splice, Word, WordKind, Words};
use crashpoint::model::program::design::Design;
use crashpoint::model::program::{Fingerprint, Scenario};
use std::collections::BTreeMap;

type Respelling = fn(&Outline<'_>, &Scenario) -> Vec<Splice>;

const RESPELLINGS: [(&str, Respelling); 6] = [
    ("capitals", capitals),
    ("quotes", quotes),
    ("create table", |outline, _| as_script(outline, "  ")),
    ("first column", |outline, _| as_script(outline, "")),
    ("schema", schema),
    ("dump", dump),
];

const KEYWORDS: &str = "select insert into values update set delete from where and or not is null in exists order by limit for skip \
    locked on conflict do nothing returning table primary key unique default int text serial boolean true false";

/// The SQL of each line: the members of a database, and all from the first verb on in a service.
fn sql<'o>(outline: &'o Outline<'_>) -> Vec<&'o [Word<'o>]> {
    let members = outline.declared("database").flat_map(|database| &database.children);
    let mut found = Vec::from_iter(members.map(|member| &member.words[..]));
    for line in outline.declared("service").flat_map(Block::descendants) {
        let request = line.words.request();
        if ["select", "insert", "update", "delete"]
            .iter()
            .any(|verb| request.begins(verb))
        {
            found.push(request);
        }
    }
    found
}

/// The names in SQL with the words before and behind them, apart from variables and their fields.
fn names<'o>(outline: &'o Outline<'_>) -> Vec<(&'o str, &'o Word<'o>, &'o str)> {
    let mut found = Vec::new();
    for words in sql(outline) {
        for (index, word) in words.iter().enumerate() {
            let before = index.checked_sub(1).map_or("", |before| words[before].text);
            if word.kind == WordKind::Name && ![":", ".", "::"].contains(&before) {
                found.push((before, word, words.get(index + 1).map_or("", |next| next.text)));
            }
        }
    }
    found
}

fn is_table(scenario: &Scenario, word: &Word<'_>) -> bool {
    let mut tables = scenario.program.databases.iter().flat_map(|database| &database.tables);
    tables.any(|table| *table.name == *word.text)
}

fn is_column(scenario: &Scenario, word: &Word<'_>) -> bool {
    let mut tables = scenario.program.databases.iter().flat_map(|database| &database.tables);
    tables.any(|table| table.names.iter().any(|column| **column == *word.text))
}

fn is_keyword(word: &Word<'_>) -> bool {
    KEYWORDS.split_whitespace().any(|keyword| word.is(keyword))
}

fn capitals(outline: &Outline<'_>, scenario: &Scenario) -> Vec<Splice> {
    let mut words = names(outline);
    words.retain(|(before, word, _)| match is_table(scenario, word) {
        true => *before != "table",
        false => is_keyword(word) && !is_column(scenario, word),
    });
    Vec::from_iter(words.iter().map(|(_, word, _)| (word.span(), word.text.to_uppercase())))
}

fn quotes(outline: &Outline<'_>, scenario: &Scenario) -> Vec<Splice> {
    let mut words = names(outline);
    words.retain(|(_, word, next)| {
        is_table(scenario, word) || is_column(scenario, word) && *next != "(" && !is_keyword(word)
    });
    Vec::from_iter(
        words
            .iter()
            .map(|(_, word, _)| (word.span(), format!("\"{}\"", word.text))),
    )
}

fn schema(outline: &Outline<'_>, scenario: &Scenario) -> Vec<Splice> {
    let mut words = names(outline);
    words.retain(|(before, word, _)| is_table(scenario, word) && ["from", "into", "update"].contains(before));
    Vec::from_iter(
        words
            .iter()
            .map(|(_, word, _)| (word.span(), format!("app.{}", word.text))),
    )
}

fn as_script(outline: &Outline<'_>, indentation: &str) -> Vec<Splice> {
    let members = outline.declared("database").flat_map(|database| &database.children);
    Vec::from_iter(members.map(|member| {
        let verb = if member.is("table") { "create " } else { "" };
        let code = outline.code(&member.words);
        (
            outline.lines(member),
            format!("{indentation}{verb}{};\n", code.trim_end_matches(';')),
        )
    }))
}

/// As `pg_dump` writes a table: each column on its own line, and the primary key in a further statement.
fn dump(outline: &Outline<'_>, _: &Scenario) -> Vec<Splice> {
    Vec::from_iter(outline.members("database", "table").map(|table| {
        let (name, mut key, mut columns) = (table.name(), String::new(), Vec::new());
        for item in table.words.inside().expect("columns").items() {
            let code = outline.code(item);
            match code.strip_suffix(" primary key") {
                Some(column) => {
                    let constraint = format!("{name}_pkey PRIMARY KEY ({})", item[0].text);
                    key = format!("\nALTER TABLE ONLY public.{name}\n    ADD CONSTRAINT {constraint};\n");
                    columns.push(format!("    {column} NOT NULL"));
                }
                None => columns.push(format!("    {code}")),
            }
        }
        let columns = columns.join(",\n");
        (
            outline.lines(table),
            format!("CREATE TABLE public.{name} (\n{columns}\n);\n{key}"),
        )
    }))
}

fn program_of(scenario: &Scenario) -> String {
    format!("{:?}", Fingerprint::of(scenario)).to_lowercase()
}

/// The tables of a text, and its other words in one spelling. A fault names a step as its statement spells it, and is left out.
fn content(text: &str, scenario: &Scenario) -> String {
    let mut content = String::new();
    for table in scenario.program.databases.iter().flat_map(|database| &database.tables) {
        content += &format!("{} {:?} with {} keys\n", table.name, table.names, table.uniques.len());
    }
    let outline = Outline::new(text);
    let others = outline
        .blocks
        .iter()
        .filter(|block| !block.is("database") && outline.faults().all(|fault| fault.line != block.line));
    for word in others.flat_map(Block::descendants).flat_map(|line| &line.words) {
        content += &format!("{} ", word.name());
    }
    content.to_lowercase().replace("app . ", "")
}

/// The roles of a design, and each design that a switch or an edit makes of it.
fn reading(text: &str, scenario: &Scenario) -> Vec<(String, String)> {
    let (design, program) = (Design::of(scenario), &scenario.program);
    let mut found = Vec::new();
    for relation in program.relations() {
        let roles = [
            design.is_counted(relation),
            design.is_inbox(relation),
            design.is_outbox(relation),
        ];
        found.push((format!("{} {roles:?}", program.relation_name(relation)), String::new()));
    }

    let mut changed = Vec::from_iter(
        proposals(text, scenario)
            .into_iter()
            .map(|(edit, text)| (edit.to_owned(), text)),
    );
    for switch in switches(text, scenario)
        .iter()
        .filter(|switch| switch.kind().name() != "broker")
    {
        for choice in switch
            .choices()
            .iter()
            .filter(|choice| choice.name() != switch.current().name())
        {
            let name = format!("{} {}", switch.key(), choice.name());
            changed.extend(switch.apply(text, scenario, choice.name()).map(|text| (name, text)));
        }
    }
    for (name, text) in changed {
        found.extend(load::read(&text).ok().map(|scenario| (name, content(&text, &scenario))));
    }
    found
}

/// Each text gets two of the spellings; with `CRASHPOINT_EXHAUSTIVE=1` all.
fn assert_same_reading(texts: &[(String, String)]) {
    let (mut wrong, mut tried) = (Vec::new(), BTreeMap::new());
    let mut random = Random::new(1);
    for (id, text) in texts {
        let (outline, scenario) = (Outline::new(text), load::read(text).expect("a valid text"));
        let usual = reading(text, &scenario);
        let spellings = RESPELLINGS
            .iter()
            .cycle()
            .skip(random.below(3) as usize)
            .take(RESPELLINGS.len());
        for (spelling, respell) in sample::third(spellings) {
            let other = outline.spliced(respell(&outline, &scenario));
            let is_same = |respelled: &Scenario| program_of(respelled) == program_of(&scenario);
            let Some(respelled) = load::read(&other).ok().filter(is_same) else {
                continue;
            };
            *tried.entry(*spelling).or_insert(0) += usize::from(other != *text);

            let now = reading(&other, &respelled);
            let lost = usual.iter().filter(|part| !now.contains(part));
            let gained = now.iter().filter(|part| !usual.contains(part));
            wrong.extend(lost.map(|(name, _)| format!("{spelling}: lacks {name} in {id}")));
            wrong.extend(gained.map(|(name, _)| format!("{spelling}: gains {name} in {id}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let is_mostly_valid = RESPELLINGS
        .iter()
        .all(|(name, _)| tried.get(name) > Some(&(texts.len() / 10)));
    assert!(is_mostly_valid, "{tried:?} of {}", texts.len());
}

#[test]
#[ignore = "slow: make test-all"]
fn a_preset_reads_the_same_in_each_spelling() {
    let presets = sample::slow_presets().into_iter();
    assert_same_reading(&Vec::from_iter(
        presets.map(|preset| (preset.id.to_owned(), preset.text.to_owned())),
    ));
}

#[test]
fn a_built_system_reads_the_same_in_each_spelling() {
    let systems = (1..=6).map(|seed| (format!("seed {seed}"), built(seed).0.session.text.to_string()));
    assert_same_reading(&Vec::from_iter(systems));
}
