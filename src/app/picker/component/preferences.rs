//! Two buttons for the page's language and colours. Each shows the present choice and goes on to the next.

use crate::app::core::command::Command;
use crate::app::core::session::ThemeChoice;
use crate::app::ui::icon::{self, Icon};
use crate::app::ui::send::sends;
use crate::base::texts;
use crate::base::texts::Language;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct PreferencesProps {
    pub language: Language,
    pub theme: ThemeChoice,
    pub ask: Callback<Command>,
}

#[component]
pub fn Preferences(PreferencesProps { language, theme, ask }: &PreferencesProps) -> Html {
    let (name, drawing) = match theme {
        ThemeChoice::System => (texts::theme_system(*language), icon::SYSTEM),
        ThemeChoice::Light => (texts::theme_light(*language), icon::SUN),
        ThemeChoice::Dark => (texts::theme_dark(*language), icon::MOON),
    };
    let theme_title = format!("{}: {}", texts::theme(*language), name);
    let other = next(Language::ALL, *language);
    html! {
        <>
            <button type="button" class="tool tool-language" data-stays="" data-repeats="" title={texts::language(*language)}
                aria-label={format!("{}: {}", texts::language(*language), language.code())}
                onclick={sends(ask, Command::SetLanguage(other))}>
                { language.code().to_uppercase() }
            </button>
            <button type="button" class="tool tool-theme" data-stays="" data-repeats="" title={theme_title.clone()} aria-label={theme_title}
                onclick={sends(ask, Command::SetTheme(next(ThemeChoice::ALL, *theme)))}>
                <Icon {drawing} />
            </button>
        </>
    }
}

/// The choice after this one, in a circle.
fn next<T: Copy + PartialEq, const N: usize>(all: [T; N], current: T) -> T {
    let after = all.iter().skip_while(|&&choice| choice != current).nth(1);
    after.or(all.first()).copied().unwrap_or(current)
}
