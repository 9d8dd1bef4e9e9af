//! Colours of pictures, as on the page.

use crate::export::picture::{Palette, palette};
use crate::judge::verdict::Verdict;
use std::sync::LazyLock;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    #[default]
    Light,
    Dark,
}

pub struct Colours {
    pub surface: &'static str,
    pub raised: &'static str,
    pub line: &'static str,
    pub line_strong: &'static str,
    pub text: &'static str,
    pub muted: &'static str,
    pub message: &'static str,
    pub bolt_ground: &'static str,
    pub bolt: &'static str,
    pub good: &'static str,
    pub bad: &'static str,
    pub odd: &'static str,
}

static LIGHT: LazyLock<Colours> = LazyLock::new(|| Colours::from_palette(false));
static DARK: LazyLock<Colours> = LazyLock::new(|| Colours::from_palette(true));

static DRAFT: LazyLock<[Colours; 2]> =
    LazyLock::new(|| [false, true].map(|is_dark| Colours::from_palette(is_dark).grey()));

impl Theme {
    /// In the picture of a draft all verdicts are grey.
    pub(crate) fn colours_of(self, is_draft: bool) -> &'static Colours {
        if is_draft {
            &DRAFT[self as usize]
        } else {
            self.colours()
        }
    }

    pub fn colours(self) -> &'static Colours {
        match self {
            Theme::Light => &LIGHT,
            Theme::Dark => &DARK,
        }
    }

    pub fn palette(self) -> Palette {
        match self {
            Theme::Light => Palette::Light,
            Theme::Dark => Palette::Dark,
        }
    }
}

impl Colours {
    fn from_palette(is_dark: bool) -> Colours {
        let of = |token| palette::value(token, is_dark);
        Colours {
            surface: of("surface"),
            raised: of("raised"),
            line: of("edge"),
            line_strong: of("line-strong"),
            text: of("text"),
            muted: of("muted"),
            message: of("item-1-soft"),
            bolt_ground: of("bolt-ground"),
            bolt: of("bolt"),
            good: of("good"),
            bad: of("bad"),
            odd: of("odd"),
        }
    }

    fn grey(self) -> Colours {
        Colours {
            good: self.muted,
            bad: self.muted,
            odd: self.muted,
            ..self
        }
    }

    pub fn of(&self, verdict: Verdict) -> &'static str {
        match verdict {
            Verdict::Healthy => self.good,
            Verdict::Broken(_) => self.bad,
            Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown => self.odd,
        }
    }
}
