//! Texts as people save, send and paste them give the clean text, or an error that names the cause.

use crate::support::sample;
use crashpoint::cli::encoding::decode;
use crashpoint::language;
use crashpoint::language::input::{self, NotText, TextKind};

const CLEAN: &str = "\
scenario one
  title en \"Größe, \"\"big\"\"\"
database db
  table t (id int, name text)

service S on db
  at 0s
    if 1 = 1
      insert into t (id, name) values (1, 'it''s') -- why not
promise at most 1 db.t
";

fn clean(text: &str) -> String {
    input::clean(text, TextKind::Scenario)
}

fn each_line(text: &str, change: impl Fn(&str) -> String) -> String {
    text.lines().map(|line| change(line) + "\n").collect()
}

/// Replaces each `width` spaces of the indentation.
fn indented_by(blank: &str, width: usize) -> String {
    each_line(CLEAN, |line| {
        let blanks = line.len() - line.trim_start().len();
        blank.repeat(blanks / width) + &line[blanks - blanks % width..]
    })
}

#[test]
fn each_encoding_gives_the_clean_text() {
    let marked = format!("\u{feff}{CLEAN}");
    for bytes in [
        CLEAN.into(),
        marked.clone().into_bytes(),
        Vec::from_iter(marked.encode_utf16().flat_map(u16::to_le_bytes)),
        Vec::from_iter(marked.encode_utf16().flat_map(u16::to_be_bytes)),
    ] {
        assert_eq!(decode(&bytes, TextKind::Scenario).as_deref(), Ok(CLEAN));
    }
}

#[test]
fn any_other_encoding_is_refused_at_its_line() {
    let utf_32 = Vec::from_iter(
        "\u{feff}a\nb"
            .chars()
            .flat_map(|letter| u32::from(letter).to_le_bytes()),
    );
    for (bytes, line) in [
        (&b"a\nGeb\xfchr"[..], 2),
        (b"a\n\xcf\xf0\xe8\xe2\xe5\xf2", 2),
        (b"\xff\xfea\0\n\0b", 2),
        (b"a\0\n\0b\0", 1),
        (b"\0a\0\n\0b", 1),
        (&utf_32, 1),
        (b"\x89PNG\r\n\x1a\n\0\0", 1),
    ] {
        for kind in [TextKind::Scenario, TextKind::Document] {
            assert_eq!(decode(bytes, kind), Err(NotText { line }), "{bytes:?}");
        }
    }
}

#[test]
fn a_scenario_may_have_a_replacement_character_and_a_zero_of_its_own() {
    let text = "scenario s\n-- \u{fffd} \0\n";
    assert_eq!(decode(text.as_bytes(), TextKind::Scenario).as_deref(), Ok(text));
    assert_eq!(decode(text.as_bytes(), TextKind::Document), Err(NotText { line: 2 }));
}

#[test]
fn line_ends_blanks_quotes_and_indentation_give_the_clean_text() {
    assert!(language::parse(CLEAN).is_ok() && language::parse(&CLEAN.replace("at 0s", "at\t0s")).is_ok());
    for text in [
        CLEAN.replace('\n', "\r\n"),
        CLEAN.replace('\n', "\r\r\n"),
        CLEAN.replace('\n', "\r"),
        CLEAN.replacen('\n', "\r", 3),
        CLEAN.replace("service S", "service\u{a0}S\u{200b}"),
        CLEAN.replace("at 0s", "\u{1b}[1;32mat\u{1b}[0m 0s"),
        CLEAN.replace("\"Größe, \"\"big\"\"\"", "“Größe, ““big”””"),
        CLEAN.replace("\"Größe", "„Größe"),
        CLEAN.replace("'it''s'", "‘it’’s’"),
        indented_by("\u{a0}", 1),
        indented_by("\t", 2),
        indented_by("\t", 4),
        each_line(CLEAN, |line| format!("    {line}")),
        each_line(CLEAN, |line| format!("\t{line}")),
        each_line(CLEAN, |line| format!("> {line}")),
    ] {
        assert_eq!(clean(&text), CLEAN, "{text:?}");
    }
}

#[test]
fn a_fence_is_removed_and_each_line_keeps_its_number() {
    for fence in ["```", "```crash", "~~~ text"] {
        let text = format!("\n{fence}\n{CLEAN}{}\n", &fence[..3]);
        assert_eq!(clean(&text), format!("\n\n{CLEAN}"));
        assert_eq!(
            clean(&each_line(&text, |line| format!(">  {line}"))).trim_start(),
            CLEAN
        );
    }
    let followed = clean(&format!("```\n{CLEAN}```\npromise no db.t\n"));
    assert!(language::parse(&followed).is_err(), "no line is dropped");
}

#[test]
fn a_valid_text_stays_as_it_is() {
    let odd = CLEAN.replace("'it''s'", "'“a”\u{a0}\t\r‘b’'").replace("why", "‘why’\r");
    let presets = sample::presets().into_iter().map(|preset| preset.text);
    for text in presets.chain([&*odd]) {
        assert_eq!(clean(text), text);
    }
    // Its quoted texts stay also when something else is cleaned.
    let odd = odd.replace("\r not", " not");
    assert_eq!(clean(&each_line(&odd, |line| format!(" {line}"))), odd);
}

#[test]
fn a_tab_that_can_belong_to_two_blocks_is_reported() {
    let text = CLEAN.replace("\npromise", "\n\tsleep 1s\npromise");
    let text = text.replace("      insert", "        insert");
    let errors = language::parse(&clean(&text)).expect_err("within the `if` or behind it");
    assert_eq!(errors[0].line, 10);
}

#[test]
fn quoted_texts_of_a_script_stay_as_they_are() {
    let script = "create table t (\n\ta text default 'a\u{a0}b' || '\nit’s ‘x’',\n\tb int check (b\n> 1));\n";
    assert_eq!(input::clean(script, TextKind::Document), script);
    let fenced = input::clean(&format!("```sql\n{script}```\n"), TextKind::Document);
    assert_eq!(fenced, format!("\n{script}"));
}

#[test]
fn the_scenarios_of_save_all_and_of_markdown_have_their_places() {
    let places = |text: &str| -> Vec<(u32, String)> {
        let parts = input::scenarios_in_any_text(text).into_iter();
        parts.map(|part| (part.lines_before, part.text)).collect()
    };
    let texts = ["scenario a\n  until 1s\n", "scnario b\n"];
    let all = input::joined(texts).replace('\n', "\r\n");
    assert_eq!(places(&all), [(0, texts[0].into()), (3, texts[1].into())]);
    let markdown = "scenario of a shop\n```crashpoint\nscenario a\n```\n\n1. b\n   ~~~ crash\n   scenario b\n   ~~~\n\
                    > - ```crash\n>   scenario c\n\n````md\n```crash\nscenario example\n```\n````\n";
    let expected = [(2, "scenario a\n"), (7, "scenario b\n"), (10, "scenario c\n")];
    assert_eq!(places(markdown), expected.map(|(line, text)| (line, text.to_owned())));
    assert_eq!(places("{\"scenario\": 1}"), []);
    assert_eq!(places(""), []);
}

#[test]
fn initial_rows_that_break_a_key_are_an_error_at_their_database() {
    let text = "scenario s\ndatabase shop\n  table t (id int primary key)\n  insert into t (id) values (1), (1)\n";
    let errors = crashpoint::judge::load::read(text).expect_err("a duplicate key");
    let said = errors[0].to_string();
    assert!(said.starts_with("line 2") && said.contains("duplicate key"), "{said}");
}

#[test]
fn a_block_that_begins_with_scenario_counts_whatever_its_fence_says() {
    for notation in ["", "text", "sql", "yaml title=\"a\"", "scenario", "mermaid"] {
        let answer = format!("Scenario for you:\n\n```{notation}\n-- new\n{CLEAN}```\n\n```sh\ncrashpoint run\n```\n");
        let expected = input::ScenarioPart {
            lines_before: 3,
            text: format!("-- new\n{CLEAN}"),
        };
        assert_eq!(input::scenarios_in_any_text(&answer), [expected], "{notation}");
    }
}

#[test]
fn other_languages_with_the_word_scenario_are_no_scenarios() {
    for line in [
        "Scenario Outline: pay",
        "scenario = load()",
        "scenario 'pay' do",
        "scenarios",
    ] {
        let answer = format!("A test:\n```\n{line}\n```\n");
        assert!(input::scenarios_in_any_text(&answer).is_empty(), "{line}");
    }
}

#[test]
fn a_sketch_beside_a_marked_block_is_left_out() {
    let parts = input::scenarios_in_any_text("```text\nscenario sketch\n```\n```crashpoint\nscenario a\n```\n");
    assert_eq!(Vec::from_iter(parts.iter().map(|part| &*part.text)), ["scenario a\n"]);
}
