//! The order of texts in a language, as ICU and glibc have it for Latin letters: signs, then digits, then letters. Accents and case only
//! break ties.

use crate::base::value::Value;
use crate::model::expression::KEY_SEPARATOR;

const PLAIN_LETTERS: [(&str, &str); 8] = [
    ("àáâãäå", "a"),
    ("ç", "c"),
    ("èéêë", "e"),
    ("ìíîï", "i"),
    ("ñ", "n"),
    ("òóôõöø", "o"),
    ("ß", "ss"),
    ("ùúûü", "u"),
];

/// The signs of ASCII in their order.
const SIGNS: &str = " _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$";

pub(super) fn sort_key(text: &str) -> Value {
    let (mut letters, mut accents, mut capitals) = (String::new(), String::new(), String::new());
    for written in text.chars() {
        let small = written.to_lowercase().next().unwrap_or(written);
        let plain = PLAIN_LETTERS.iter().find(|(accented, _)| accented.contains(small));
        match (plain, SIGNS.find(small)) {
            (Some((_, plain)), _) => letters += plain,
            // These places lie between the separator and the digits.
            (None, Some(place)) => letters.push(char::from(2 + place as u8)),
            (None, None) => letters.push(small),
        }
        accents.push(if plain.is_some() { small } else { '0' });
        capitals.push(if small == written { '0' } else { '1' });
    }
    Value::text(format!(
        "{letters}{KEY_SEPARATOR}{accents}{capitals}{KEY_SEPARATOR}{text}"
    ))
}
