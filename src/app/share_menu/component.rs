//! The menu: the forms on the left, the chosen one with its preview on the right.

mod review;

use super::state::CommentContent;
use super::view::{CopyButton, ShareMenuView};
use super::{Pane, ShareMenuMessage};
use crate::app::run_view::component::difference;
use crate::app::ui::browser;
use crate::app::ui::icon::{Icon, IconPath};
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use crate::export::share::{ChangeNote, Theme};
use std::rc::Rc;
use yew::prelude::*;

const SHARE: &str =
    "M5.5 7l5-3M5.5 9l5 3M3.8 6.2a1.8 1.8 0 1 0 .01 0M12 1.8a1.8 1.8 0 1 0 .01 0M12 10.6a1.8 1.8 0 1 0 .01 0";

#[derive(PartialEq, Properties)]
pub struct ShareMenuProps {
    pub language: Language,
    pub menu: Rc<ShareMenuView>,
    pub send: Callback<ShareMenuMessage>,
    /// Stands below the forms, where a preview that comes late does not move it.
    pub children: Html,
}

#[component]
pub fn ShareMenu(props: &ShareMenuProps) -> Html {
    let ShareMenuProps {
        language, menu, send, ..
    } = props;
    html! {
        <div class="sharing">
            <p class="sharing-errors" hidden={!menu.has_errors}>{ texts::share_with_errors(*language) }</p>
            <div class="sharing-choices" role="group" aria-label={texts::share(*language)}>
                { for Pane::offered(menu.is_covered).iter().map(|pane| choice(props, *pane)) }
                <button type="button" class="sharing-choice sharing-sheet" disabled={menu.address.is_empty()} onclick={sends(send, ShareMenuMessage::OpenSystemSheet)}>
                    <Icon drawing={IconPath(SHARE)} />
                    <span>{ texts::share_elsewhere(*language) }</span>
                    <small>{ texts::share_elsewhere_hint(*language) }</small>
                </button>
                { props.children.clone() }
            </div>
            <div class="sharing-pane" data-pane={format!("{}", menu.pane as u8)}>{ pane(props) }</div>
        </div>
    }
}

fn choice(
    ShareMenuProps {
        language, menu, send, ..
    }: &ShareMenuProps,
    pane: Pane,
) -> Html {
    let language = *language;
    let (name, hint, icon) = match pane {
        Pane::Link => (
            texts::copy_link(language),
            texts::copy_link_hint(language),
            "M7 9.5a2.5 2.5 0 0 0 3.6 0l2-2A2.5 2.5 0 0 0 9 4L8 5M9 6.5a2.5 2.5 0 0 0-3.6 0l-2 2A2.5 2.5 0 0 0 7 12l1-1",
        ),
        Pane::Comment => (
            texts::copy_comment(language),
            texts::copy_comment_hint(language),
            "M2.5 3.5h11v7.5h-6L4.5 13.5V11h-2z",
        ),
        Pane::Picture => (
            texts::share_picture(language),
            texts::share_picture_hint(language),
            "M2.5 3h11v10h-11zM2.5 11l3-3 2.5 2.5L11 7l2.5 3",
        ),
        Pane::Embed => (
            texts::share_embed(language),
            texts::share_embed_hint(language),
            "M5.5 4.5 2 8l3.5 3.5M10.5 4.5 14 8l-3.5 3.5",
        ),
    };
    html! {
        <button key={name} type="button" class="sharing-choice" aria-pressed={(menu.pane == pane).to_string()}
            disabled={menu.has_errors && !Pane::offered(true).contains(&pane)}
            autofocus={pane == Pane::Link} onclick={sends(send, ShareMenuMessage::Choose(pane))}>
            <Icon drawing={IconPath(icon)} />
            <span>{ name }</span>
            <small>{ hint }</small>
        </button>
    }
}

fn pane(props: &ShareMenuProps) -> Html {
    let ShareMenuProps {
        language, menu, send, ..
    } = props;
    let language = *language;
    match menu.pane {
        Pane::Link | Pane::Embed if menu.address.is_empty() => html! {
            <div key="no-link"><p class="sharing-note" role="status">{ &menu.note }</p></div>
        },
        Pane::Link => html! {
            <div key="link">
                { head(props, texts::link(language)) }
                { source(&menu.address, texts::link(language), 3) }
                <p class="sharing-note">{ &menu.note }</p>
            </div>
        },
        Pane::Comment => html! {
            <div key="comment">
                { head(props, texts::preview(language)) }
                { comment(props) }
            </div>
        },
        Pane::Picture => html! {
            <div key="picture">
                <div class="sharing-head">
                    <h3>{ texts::preview(language) }</h3>
                    { for [(Theme::Light, texts::theme_light(language)), (Theme::Dark, texts::theme_dark(language))].into_iter().map(|(theme, name)| html! {
                        <button key={name} type="button" class="button" aria-pressed={(menu.theme == theme).to_string()}
                            onclick={sends(send, ShareMenuMessage::ChooseTheme(theme))}>{ name }</button>
                    }) }
                    { save(props, "SVG", false) }
                    { save(props, "PNG", true) }
                </div>
                { match &menu.picture {
                    Some(svg) => image(svg, "sharing-picture", texts::share_picture(language)),
                    None => preparing(language),
                } }
            </div>
        },
        Pane::Embed => html! {
            <div key="embed">
                { head(props, texts::share_embed(language)) }
                { source(&menu.snippet, texts::share_embed(language), 6) }
                <p class="sharing-note">{ texts::embed_note(language) }</p>
            </div>
        },
    }
}

/// The title and the button that copies.
fn head(
    ShareMenuProps {
        language, menu, send, ..
    }: &ShareMenuProps,
    title: &'static str,
) -> Html {
    let label = match menu.copy_button {
        CopyButton::Copy => texts::copy(*language),
        CopyButton::Working => texts::comment_working(*language),
        CopyButton::Ready => texts::comment_ready(*language),
        CopyButton::Copied => texts::copied(*language),
    };
    let is_working = menu.copy_button == CopyButton::Working;
    let is_news = matches!(menu.copy_button, CopyButton::Ready | CopyButton::Copied);
    html! {
        <div class="sharing-head">
            <h3>{ title }</h3>
            // The page's own live region is hidden behind the menu.
            <span class="off-screen" role="status">{ if is_news { label } else { "" } }</span>
            <p class="sharing-refused" role="alert" hidden={menu.not_copied.is_empty()}>{ menu.not_copied }</p>
            <button type="button" class="button sharing-copy" disabled={is_working} aria-busy={is_working.to_string()}
                onclick={sends(send, ShareMenuMessage::Copy)}>{ label }</button>
        </div>
    }
}

fn comment(ShareMenuProps { language, menu, .. }: &ShareMenuProps) -> Html {
    let Some(result) = &menu.result else {
        return html! { <>{ preparing(*language) }<div class="sharing-early">{ diagram(*language, menu) }</div></> };
    };
    let content = match &result.content {
        CommentContent::Review(parts) => review::parts(parts),
        CommentContent::Run(comment, notes) => html! {
            <>
                <p><strong>{ &comment.verdict }</strong>{ format!(" · {}", comment.title) }</p>
                <p>{ &comment.body }</p>
                { diagram(*language, menu) }
                <p>{ &comment.tried }</p>
                { for notes.iter().map(|note| change_note(*language, note)) }
                { review::link(&comment.link, texts::share_open(*language)) }
            </>
        },
    };
    html! {
        <>
            <div class="sharing-comment" tabindex="0" role="group" aria-label={texts::preview(*language)}>{ content }</div>
            <details class="sharing-source" open={menu.is_refused}>
                <summary>{ "Markdown" }</summary>
                { source(&result.markdown, "Markdown", 12) }
            </details>
        </>
    }
}

fn change_note(language: Language, note: &ChangeNote) -> Html {
    let list = html! { <ul hidden={note.list.is_empty()}>{ for note.list.iter().map(|item| html! { <li>{ item }</li> }) }</ul> };
    if note.is_folded {
        return html! { <details><summary>{ &note.text }</summary>{ list }</details> };
    }
    html! { <><p>{ &note.text }</p>{ list }{ difference(language, &note.difference) }</> }
}

fn diagram(language: Language, menu: &ShareMenuView) -> Html {
    let Some(drawings) = &menu.drawings else {
        return html! {};
    };
    let [light, dark] = &drawings.diagrams;
    html! {
        <>
            { image(light, "sharing-light", texts::sequence_diagram(language)) }
            { image(dark, "sharing-dark", texts::sequence_diagram(language)) }
        </>
    }
}

fn save(
    ShareMenuProps {
        language, menu, send, ..
    }: &ShareMenuProps,
    name: &'static str,
    as_png: bool,
) -> Html {
    let svg = menu.picture.clone();
    let message = ShareMenuMessage::SavePicture {
        svg: svg.clone().unwrap_or_default(),
        as_png,
    };
    html! {
        <button type="button" class="button" disabled={svg.is_none()} title={texts::save_as(*language, &name)} onclick={sends(send, message)}>
            { texts::save_as(*language, &name) }
        </button>
    }
}

/// An SVG file. The page's policy allows pictures in addresses.
fn image(svg: &str, class: &'static str, alt: &'static str) -> Html {
    html! { <img {class} src={browser::svg_address(svg)} {alt} /> }
}

/// A text that can be copied by hand where the browser does not copy.
fn source(text: &str, label: &'static str, rows: u32) -> Html {
    html! { <textarea class="sharing-text" readonly=true spellcheck="false" rows={rows.to_string()} aria-label={label} value={text.to_owned()} /> }
}

fn preparing(language: Language) -> Html {
    html! { <p class="sharing-note" role="status">{ texts::trying_crash_points(language) }</p> }
}
