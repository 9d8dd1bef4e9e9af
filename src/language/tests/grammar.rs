//! Compares the language reference with the parser: both have the same keywords, each with an example and an explanation. Every
//! example in the reference and the guide must parse.

use super::good;
use crate::language::keywords;
use crate::language::{GRAMMAR, GUIDE};
use std::collections::BTreeSet;

/// Fenced blocks of the reference.
fn fences() -> Vec<&'static str> {
    fences_of(GRAMMAR)
}

fn fences_of(page: &'static str) -> Vec<&'static str> {
    page.split("```")
        .skip(1)
        .step_by(2)
        .map(|fence| fence.trim_start_matches("text\n"))
        .collect()
}

/// The cursor asserts the reverse: the parser uses no word that the grammar lacks.
#[test]
fn the_parser_uses_every_keyword() {
    let sources = [
        include_str!("../parser.rs"),
        include_str!("../parser/declaration.rs"),
        include_str!("../parser/expression.rs"),
        include_str!("../parser/promise.rs"),
        include_str!("../parser/service.rs"),
        include_str!("../parser/settings.rs"),
        include_str!("../../model/program/settings/table.rs"),
        include_str!("../../model/program/product/clause.rs"),
        include_str!("../parser/expression/sql_words.rs"),
        include_str!("../parser/sql.rs"),
        include_str!("../parser/sql/change.rs"),
        include_str!("../parser/sql/select.rs"),
        include_str!("../parser/sql/table.rs"),
        include_str!("../parser/sql/foreign_key.rs"),
        include_str!("../parser/sql/from.rs"),
        include_str!("../parser/sql/migration.rs"),
        include_str!("../parser/sql/script.rs"),
        include_str!("../parser/sql/index.rs"),
        include_str!("../parser/expression/types.rs"),
        include_str!("../parser/statement.rs"),
        include_str!("../parser/statement/requests.rs"),
        include_str!("../parser/statement/simple.rs"),
        include_str!("../parser/expression/order.rs"),
        include_str!("../parser/expression/primary.rs"),
        include_str!("../parser/sql_names.rs"),
        include_str!("../parser/unsupported.rs"),
        include_str!("../fault.rs"),
    ];
    let quoted = sources.iter().flat_map(|source| source.split('"').skip(1).step_by(2));
    let used: BTreeSet<&str> = quoted.flat_map(|words| words.split(' ')).collect();
    let unused: Vec<&str> = keywords::all()
        .iter()
        .copied()
        .filter(|word| !used.contains(word))
        .collect();
    assert_eq!(unused, [""; 0]);
}

#[test]
fn every_example_of_the_reference_parses() {
    let examples: Vec<&str> = fences()
        .into_iter()
        .filter(|fence| fence.starts_with("scenario "))
        .collect();
    assert_eq!(examples.len(), 2);
    for example in examples {
        good(example);
    }
}

/// Their verdicts are tested in `tests/catalog/scenarios/manual.rs`.
#[test]
fn every_template_of_the_guide_parses_and_expects_a_verdict() {
    let templates = fences_of(GUIDE);
    assert_eq!(templates.len(), 4);
    for template in templates {
        let scenario = good(template);
        assert!(template.contains("\nexpect "), "{template}");
        assert!(!scenario.promises.is_empty(), "{template}");
        assert!(!scenario.faults.is_empty(), "{template}");
    }
}

/// Words of a text in the scenario language; `x2` counts as `x`.
fn words_in(text: &str) -> BTreeSet<&str> {
    let tokens = text.lines().flat_map(|line| super::super::lexer::tokens(line, 1));
    tokens
        .flat_map(|token| token.text.split('-'))
        .map(|word| word.trim_end_matches(|c: char| c.is_ascii_digit()))
        .collect()
}

#[test]
fn every_keyword_is_used_in_an_example() {
    let examples = fences().into_iter().filter(|fence| fence.starts_with("scenario "));
    let used: BTreeSet<&str> = examples.flat_map(words_in).collect();
    let unused: Vec<&str> = keywords::all()
        .iter()
        .copied()
        .filter(|word| !used.contains(word))
        .collect();
    assert_eq!(unused, [""; 0]);
}

/// Keywords of SQL, which the word list does not explain.
const SQL: [&str; 104] = [
    "all",
    "alter",
    "always",
    "and",
    "any",
    "array",
    "asc",
    "begin",
    "between",
    "bigint",
    "bigserial",
    "bool",
    "boolean",
    "cascade",
    "case",
    "cast",
    "check",
    "commit",
    "committed",
    "conflict",
    "constraint",
    "create",
    "cross",
    "default",
    "delete",
    "desc",
    "distinct",
    "do",
    "end",
    "enum",
    "epoch",
    "exists",
    "extract",
    "false",
    "first",
    "foreign",
    "from",
    "generated",
    "having",
    "identity",
    "ilike",
    "index",
    "inner",
    "insert",
    "int",
    "integer",
    "interval",
    "into",
    "is",
    "isolation",
    "join",
    "key",
    "last",
    "left",
    "level",
    "limit",
    "locked",
    "materialized",
    "not",
    "nothing",
    "nowait",
    "null",
    "nulls",
    "offset",
    "or",
    "order",
    "outer",
    "over",
    "partition",
    "prepare",
    "prepared",
    "primary",
    "read",
    "references",
    "repeatable",
    "restrict",
    "returning",
    "rollback",
    "row",
    "savepoint",
    "select",
    "serial",
    "serializable",
    "set",
    "share",
    "skip",
    "table",
    "text",
    "then",
    "time",
    "timestamp",
    "timestamptz",
    "transaction",
    "true",
    "type",
    "unique",
    "unnest",
    "update",
    "using",
    "values",
    "when",
    "where",
    "with",
    "zone",
];

/// Items of the word list: the examples, and the explanation.
fn word_list() -> Vec<(Vec<&'static str>, &'static str)> {
    let (_, list) = GRAMMAR.split_once("\n## Words\n").expect("the word list");
    let (list, _) = list.split_once("\n## ").expect("its end");
    let items = list.split("\n- `").skip(1);
    items
        .map(|item| {
            let (head, meaning) = item.split_once("`: ").expect("fragments, then `: ` and a meaning");
            (head.split("`, `").collect(), meaning)
        })
        .collect()
}

#[test]
fn every_keyword_outside_sql_is_explained() {
    let list = word_list();
    let explained: BTreeSet<&str> = list
        .iter()
        .flat_map(|(fragments, _)| fragments)
        .flat_map(|text| words_in(text))
        .collect();
    let unexplained: Vec<&str> = keywords::all()
        .iter()
        .copied()
        .filter(|word| !SQL.contains(word) && !explained.contains(word))
        .collect();
    assert_eq!(unexplained, [""; 0]);
    for (fragments, meaning) in list {
        assert!(meaning.split(' ').count() >= 2, "{fragments:?}: {meaning}");
    }
}

#[test]
fn the_word_list_is_sorted_and_has_only_keywords() {
    let heads: Vec<&str> = word_list().iter().map(|(fragments, _)| fragments[0]).collect();
    assert!(heads.is_sorted(), "{heads:?}");
    for head in heads {
        let known = words_in(head).into_iter().any(|word| keywords::all().contains(&word));
        assert!(known, "{head}");
    }
    assert!(SQL.is_sorted());
    assert!(SQL.iter().all(|word| keywords::all().contains(word)));
}

/// The page's help does not support tables, numbered lists, quotations or links in square brackets.
#[test]
fn reference_and_guide_use_only_supported_markdown() {
    for page in [GRAMMAR, GUIDE] {
        for line in page.split("```").step_by(2).flat_map(str::lines) {
            let other = line.starts_with(['|', '>', '*', '+']) || line.contains("](") || line.starts_with("#### ");
            let numbered = line.trim_start_matches(|c: char| c.is_ascii_digit()).starts_with(". ");
            assert!(!other && !numbered, "{line}");
        }
    }
}
