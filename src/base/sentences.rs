//! Splits a text into its sentences, and joins them.

/// Words that end with a full stop within a sentence.
const ABBREVIATIONS: [&str; 7] = ["e.g", "i.e", "no", "vs", "Nr", "bzw", "ca"];
/// German words after which a number with a full stop is an ordinal: "zum 2. Mal".
const BEFORE_ORDINAL: [&str; 7] = ["zum", "beim", "im", "der", "die", "das", "den"];

/// Returns the first sentence and the rest. Code, quotations and brackets stay whole.
pub fn split_first(text: &str) -> (&str, &str) {
    let ends = text.match_indices(". ").map(|(index, _)| index);
    let end = ends.into_iter().find(|index| is_end(&text[..*index]));
    end.map_or((text.trim(), ""), |end| (text[..=end].trim(), text[end + 1..].trim()))
}

pub fn sentences(mut text: &str) -> Vec<&str> {
    let mut all = Vec::new();
    while !text.trim().is_empty() {
        let (first, rest) = split_first(text);
        all.push(first);
        text = rest;
    }
    all
}

/// Joins two sentences by a semicolon. A name keeps its capital.
pub fn joined(first: &str, second: &str) -> String {
    const WORDS: &str = "A Another The No Nothing Nobody Only Each Both Earlier, Der Die Das Eine Kein Keine Nichts Nur Jeder Beide Zuvor:";
    let (word, rest) = second.split_once(' ').unwrap_or((second, ""));
    let word = match WORDS.split(' ').any(|own| own == word) {
        true => word.to_lowercase(),
        false => word.to_owned(),
    };
    format!("{}; {word} {rest}", first.trim_end_matches('.'))
}

fn is_end(before: &str) -> bool {
    let count = |signs: &[char]| before.matches(signs).count();
    let is_open = count(&['`']) % 2 == 1 || count(&['"', '„', '“', '”']) % 2 == 1 || count(&['(']) > count(&[')']);
    let mut words = before.rsplit(' ');
    let (last, second_last) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let is_ordinal = last.parse::<u8>().is_ok() && BEFORE_ORDINAL.contains(&second_last);
    // "z. B.", but not the unit in "after 30 s".
    let is_letter = last == "z" || second_last == "z." || last == "d" || second_last == "d.";
    !(is_open || is_ordinal || is_letter || ABBREVIATIONS.contains(&last))
}

#[cfg(test)]
mod tests {
    use super::sentences;

    #[test]
    fn a_text_is_split_only_at_the_ends_of_sentences() {
        for expected in [
            &["It waits 30 s.", "bank pays order 7.", "Done."][..],
            &["Es kommt zum 2. Mal an, z. B. bei Nr. 1.", "Dann nicht mehr."],
            &["It sends `a. b` and “No. Never” (e.g. twice. Or not).", "The end"],
            &[],
        ] {
            assert_eq!(sentences(&expected.join(" ")), expected);
        }
    }
}
