//! The program on a page: the text without titles, sentences and sources, which the page shows in other places.

use crate::export::share::xml::escaped;
use crate::language::Class;
use crate::language::highlight;
use crate::language::outline::Outline;

/// Returns the lines that decide about the run. They are still a valid scenario.
pub fn shown(text: &str) -> String {
    let outline = Outline::new(text);
    let removed = outline
        .descriptions()
        .map(|block| (outline.lines(block), String::new()));
    outline.spliced(removed.collect())
}

/// The lines as HTML, keywords in bold.
pub fn html(text: &str) -> String {
    let mut html = String::new();
    for line in shown(text).trim_end().lines() {
        let mut end = 0;
        for (range, class) in highlight(line) {
            let tag = match class {
                Class::Keyword => "b",
                Class::Comment => "i",
                Class::Name | Class::Text | Class::Number => continue,
            };
            html += &escaped(&line[end..range.start]);
            html += &format!("<{tag}>{}</{tag}>", escaped(&line[range.clone()]));
            end = range.end;
        }
        html += &escaped(&line[end..]);
        html.push('\n');
    }
    html
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::scenarios;
    use crate::language;
    use crate::model::program::Fingerprint;

    #[test]
    fn the_program_shown_is_the_program_run() {
        for preset in scenarios::all() {
            let design = |text: &str| Fingerprint::of(&language::parse(text).expect(preset.id));
            assert!(design(preset.text) == design(&shown(preset.text)), "{}", preset.id);
        }
    }

    #[test]
    fn titles_and_sentences_are_left_out() {
        let text = "scenario A\n  title en \"T\"\n  until 1s\n\npromise one a for each b\n  lost en \"L\"\n";
        assert_eq!(shown(text), "scenario A\n  until 1s\n\npromise one a for each b\n");
    }
}
