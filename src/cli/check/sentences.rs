//! Writes a sentence of a finding as Markdown.

use crate::export::share::markdown::{code, with_code};

/// As [`with_code`], but the link or command at the end stays whole. Escaping would put an invisible character behind its `#`.
pub fn with_address(text: &str, address: Option<&str>) -> String {
    let Some((address, before)) = address.and_then(|address| Some((address, text.strip_suffix(address)?))) else {
        return with_code(text);
    };
    match address.starts_with("http") {
        true => format!("{}<{address}>", with_code(before)),
        false => format!("{}{}", with_code(before), code(address)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_address_of_a_run_can_be_copied() {
        let written = |address: &str| with_address(&format!("Watch: {address}"), Some(address));
        assert_eq!(
            written("crashpoint open '#1/s/a_b'"),
            "Watch: `crashpoint open '#1/s/a_b'`"
        );
        assert_eq!(
            written("https://example.org/#1/s/a"),
            "Watch: <https://example.org/#1/s/a>"
        );
    }

    #[test]
    fn code_within_a_sentence_stays_code() {
        assert_eq!(
            with_code("Add `until` or `a * b`, *now*."),
            r"Add `until` or `a * b`, \*now\*."
        );
        assert_eq!(with_code("`a` `b`"), "`a` `b`");
        assert_eq!(with_code("a ` <b>"), r"a \` \<b\>");
        assert_eq!(with_code("`a``<b>`"), "``` a``<b> ```");
    }
}
