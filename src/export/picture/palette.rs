//! The colours of all pictures: the tokens of the page's stylesheet.

static TOKENS: &str = include_str!("../../../styles/tokens.css");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Palette {
    /// CSS variables, which follow the theme of the page.
    Page,
    Light,
    Dark,
}

impl Palette {
    /// Returns the colour of a token such as `good-soft`.
    pub fn colour(self, token: &str) -> String {
        match self {
            Palette::Page => format!("var(--{token})"),
            Palette::Light | Palette::Dark => value(token, self == Palette::Dark).to_owned(),
        }
    }
}

/// Returns `#17693a` for `good`; black for an unknown token.
pub fn value(token: &str, is_dark: bool) -> &'static str {
    let both = TOKENS.lines().find_map(|line| {
        let value = line.trim().strip_prefix("--")?.strip_prefix(token)?;
        value
            .strip_prefix(": light-dark(")?
            .strip_suffix(");")?
            .split_once(", ")
    });
    both.map_or("#000000", |(light, dark)| if is_dark { dark } else { light })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_not_confused_with_a_longer_one() {
        assert_eq!(value("good", false), "#17693a");
        assert_eq!(value("good-soft", true), "#173023");
        assert_eq!(Palette::Page.colour("good"), "var(--good)");
    }
}
