//! The first lines of a scenario: its id and, indented below it, title and description.

use crate::base::texts::Language;

/// The text with this title in place of its own titles.
pub fn with_title(text: &str, title: &str, language: Language) -> String {
    rewrite(text, |line| !is_a(line, "title"), None, &[&title_line(title, language)])
}

/// The text without the titles of its scenario.
pub fn without_titles(text: &str) -> String {
    rewrite(text, |line| !is_a(line, "title"), None, &[])
}

/// The text with the titles of another text in place of its own.
pub fn with_titles_of(named: &str, text: &str) -> String {
    rewrite(text, |line| !is_a(line, "title"), None, &titles(named))
}

/// The title lines of the scenario, without their indentation.
pub fn titles(text: &str) -> Vec<&str> {
    let below = text.lines().skip_while(|line| !begins_scenario(line)).skip(1);
    let header = below.take_while(|line| line.starts_with([' ', '\t']) || !is_code(line));
    header.filter(|line| is_a(line, "title")).map(str::trim).collect()
}

/// The text as the beginning of something else: with another id and title, without description, source and expected verdict.
pub fn as_new(text: &str, id: &str, title: &str, language: Language) -> String {
    let text = rewrite(
        text,
        |line| is_a(line, "until"),
        Some(id),
        &[&title_line(title, language)],
    );
    let lines = text.split_inclusive('\n').filter(|line| !line.starts_with("expect "));
    lines.collect()
}

/// The line that begins a scenario. Keywords may be written in capitals.
fn begins_scenario(line: &str) -> bool {
    let word = line.get(..9);
    word.is_some_and(|word| word.eq_ignore_ascii_case("scenario "))
}

fn is_a(line: &str, word: &str) -> bool {
    let first = line.split_whitespace().next();
    first.is_some_and(|first| first.eq_ignore_ascii_case(word))
}

fn is_code(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim_start().starts_with("--")
}

/// The indentation of the lines below `scenario`. A title must have the same, or they would continue it.
fn header_indentation(text: &str) -> &str {
    let mut below = text.lines().skip_while(|line| !begins_scenario(line)).skip(1);
    let first = below.find(|line| is_code(line)).unwrap_or_default();
    match &first[..first.len() - first.trim_start().len()] {
        "" => "  ",
        indentation => indentation,
    }
}

fn title_line(title: &str, language: Language) -> String {
    format!("title {} \"{}\"", language.code(), title.trim().replace('"', "\"\""))
}

/// Keeps some of the indented lines below `scenario`, and adds title lines.
fn rewrite(text: &str, keeps: impl Fn(&str) -> bool, id: Option<&str>, titles: &[&str]) -> String {
    let mut written = String::with_capacity(text.len());
    let mut is_in_header = false;
    let indentation = header_indentation(text);
    for line in text.split_inclusive('\n') {
        if begins_scenario(line) {
            is_in_header = true;
            let own = line.trim_end();
            let first = id.map_or_else(|| own.to_owned(), |id| format!("scenario {id}"));
            written.extend([&first, "\n"]);
            written.extend(titles.iter().flat_map(|title| [indentation, title, "\n"]));
            continue;
        }
        let is_indented = line.starts_with([' ', '\t']);
        is_in_header &= is_indented || !is_code(line);
        if !(is_in_header && is_indented) || keeps(line) {
            written.push_str(line);
        }
    }
    written
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "-- mine\nscenario A\n  title en \"One\"\n  title de \"Eins\"\n  about en \"x\"\n  until 1s\n\n\
                        database d\n  table t (id int,\n    title text)\nexpect lost\n";

    #[test]
    fn a_new_title_replaces_those_of_all_languages() {
        let renamed = with_title(TEXT, " The \"best\" ", Language::En);
        let expected = TEXT.replace(
            "  title en \"One\"\n  title de \"Eins\"\n",
            "  title en \"The \"\"best\"\"\"\n",
        );
        assert_eq!(renamed, expected);
        let scenario = crate::language::parse(&renamed.replace("expect lost\n", "")).expect("a valid text");
        assert_eq!(&*scenario.title[0].1, "The \"best\"");
    }

    #[test]
    fn a_scenario_in_capitals_is_renamed() {
        let renamed = with_title("SCENARIO A\n  until 1s\n", "B", Language::En);
        assert_eq!(renamed, "SCENARIO A\n  title en \"B\"\n  until 1s\n");
    }

    #[test]
    fn a_title_fits_into_a_header_with_deeper_lines_and_comments() {
        let renamed = with_title(
            "scenario A\n-- mine\n    TITLE en \"One\"\n    until 1s\n",
            "B",
            Language::En,
        );
        assert_eq!(renamed, "scenario A\n    title en \"B\"\n-- mine\n    until 1s\n");
    }

    #[test]
    fn a_template_loses_description_and_expected_verdict() {
        let new = as_new(TEXT, "B", "Two", Language::De);
        let expected =
            "-- mine\nscenario B\n  title de \"Two\"\n  until 1s\n\ndatabase d\n  table t (id int,\n    title text)\n";
        assert_eq!(new, expected);
    }
}
