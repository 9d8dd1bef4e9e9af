//! Draws the system picture, and moves one thing along its wire when the play head steps.

mod signs;

use super::view::PictureView;
use super::{boxes, fit};
use crate::app::core::design_text::same_design;
use crate::app::ui::browser;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use crate::export::picture::{self, Layout, Motion, Palette, Travel};
use crate::judge::journey::ItemId;
use gloo::events::EventListener;
use signs::ScrollSigns;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SystemPictureProps {
    pub language: Language,
    pub picture: Rc<PictureView>,
    /// Opens the full tables; none where the page has no panel for them.
    pub show_rows: Option<Callback<()>>,
    /// Opens the menu of the part with this key; none where boxes have no menus.
    pub open_menu: Option<Callback<String>>,
    /// The key of the part whose menu is open.
    pub selected: Option<String>,
}

pub struct SystemPicture {
    picture: NodeRef,
    sheet: NodeRef,
    width: i32,
    /// None on a page that scrolls.
    height: Option<i32>,
    /// The height with all rows, which the timeline leaves free if it can. Rows that a moved fault adds do not count: the player would move.
    wanted: i32,
    is_wanted_new: bool,
    /// The picture or its room has changed since it was drawn. Only then do cards leave the place to which the reader has scrolled.
    is_new: bool,
    layout: Layout,
    /// Width and height at which the layout is drawn.
    shown_size: (i32, i32),
    /// The motion of the last step, and whether it was a step back.
    travel: Option<(Motion, bool)>,
    _listeners: Vec<EventListener>,
}

impl SystemPicture {
    fn lay_out(&mut self, picture: &PictureView, asks_anew: bool) {
        if asks_anew {
            let wanted = fit::wanted_height(picture, self.width);
            self.is_wanted_new |= std::mem::replace(&mut self.wanted, wanted) != wanted;
        }
        self.fit_into(picture, self.height);
        if self.layout.has_cards && self.scrolls() {
            self.fit_into(picture, self.height.map(|height| height - fit::SIGNS));
        }
    }

    fn fit_into(&mut self, picture: &PictureView, height: Option<i32>) {
        self.layout = fit::layout(picture, self.width, height);
        self.shown_size = fit::shown_size(&self.layout, self.width, height);
    }

    fn is_too_high(&self) -> bool {
        self.height.is_some_and(|height| height < self.shown_size.1)
    }

    fn scrolls(&self) -> bool {
        self.is_too_high() || self.shown_size.0 > self.width
    }

    /// Scrolls to the harm. Cards also show the crashed service if both fit, and follow a step of the play head.
    fn reveal_result(&self, picture: &PictureView) {
        let effect = format!("[data-relation='{}']", picture.effect);
        let (wrong, counted) = (format!("{effect} .breach"), format!("{effect} .picture-row"));
        if !self.layout.has_cards {
            let wanted = [&wrong, ".breach", &counted, ".refused", ".picture-row"];
            return browser::reveal_first_within(&self.sheet, &wanted);
        }

        // The last selector has the highest priority.
        match self.travel {
            _ if picture.is_dragged || !self.is_new => {}
            Some(_) => browser::reveal_cards(&self.sheet, &[".breach", ".acting", ".in-use"]),
            None => browser::reveal_cards(&self.sheet, &[".acting", ".tagged", ".breach", &wrong]),
        }
    }
}

impl Component for SystemPicture {
    /// The room for the picture may have changed.
    type Message = ();
    type Properties = SystemPictureProps;

    fn create(ctx: &Context<Self>) -> Self {
        let (picture, link) = (&ctx.props().picture, ctx.link().clone());
        let width = browser::likely_picture_width();
        let mut listeners = browser::light_pointed_items();
        listeners.push(browser::on_resize(move || link.send_message(())));
        let layout = Layout::of(&picture.wiring, &picture.room, width);
        SystemPicture {
            picture: NodeRef::default(),
            sheet: NodeRef::default(),
            width,
            height: None,
            wanted: fit::wanted_height(picture, width),
            is_wanted_new: false,
            is_new: true,
            shown_size: fit::shown_size(&layout, width, None),
            layout,
            travel: None,
            _listeners: listeners,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, (): ()) -> bool {
        let room = browser::picture_room(&self.picture).filter(|room| *room != (self.width, self.height));
        let Some((width, height)) = room else {
            return false;
        };
        let is_other_width = width != self.width;
        (self.width, self.height, self.travel) = (width, height, None);
        self.is_new = true;
        self.lay_out(&ctx.props().picture, is_other_width);
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &SystemPictureProps) -> bool {
        let (before, now) = (&before.picture, &ctx.props().picture);
        self.is_new |= before != now;
        if (&before.wiring, &before.room) != (&now.wiring, &now.room) {
            self.lay_out(
                now,
                before.wiring != now.wiring || !same_design(&before.text, &now.text),
            );
        }
        self.travel = match now.scene.moment.cmp(&before.scene.moment) {
            _ if before.text != now.text => None,
            std::cmp::Ordering::Greater => now.scene.motion.clone().map(|motion| (motion, false)),
            std::cmp::Ordering::Less => before.scene.motion.clone().map(|motion| (motion, true)),
            std::cmp::Ordering::Equal => None,
        };
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let SystemPictureProps {
            language,
            picture,
            show_rows,
            open_menu,
            selected,
        } = ctx.props();
        let travel = self.travel.as_ref().map(|(motion, is_undone)| Travel {
            motion,
            is_undone: *is_undone,
        });
        let elements = picture::svg(
            (&picture.wiring, &self.layout, &picture.scene),
            travel,
            Palette::Page,
            *language,
        );
        let (width, height) = (self.layout.width, self.layout.height);
        let (shown_width, shown_height) = self.shown_size;
        // A scroll bar must not make cards smaller.
        let is_wide = shown_width > self.width || self.layout.has_cards && self.scrolls();
        let boxes = if open_menu.is_some() { &*picture.boxes } else { &[] };
        let marks = boxes::marks(boxes, &picture.wiring, &self.layout, selected.as_deref());
        // One string instead of some hundred nodes to compare; `picture` escapes every text in it.
        let svg = format!(
            "<svg width=\"{shown_width}\" height=\"{shown_height}\" viewBox=\"0 0 {width} {height}\" overflow=\"visible\" aria-hidden=\"true\">{elements}{marks}</svg>"
        );
        let onclick = on_click(ctx.props());
        let onpointermove = open_menu.as_ref().map(|_| {
            // A carried bolt points at services only.
            Callback::from(|event: PointerEvent| {
                if event.buttons() == 0 {
                    browser::point_at_part(browser::part_under(&event).as_deref());
                }
            })
        });
        let class = classes!(
            "picture",
            show_rows.is_some().then_some("picture-with-rows"),
            open_menu.is_some().then_some("picture-with-menus"),
            picture.is_own.then_some("picture-own")
        );
        html! {
            <div ref={&self.picture} {class} data-height={self.wanted.to_string()} data-cards={self.layout.has_cards.then_some("")}>
                <div ref={&self.sheet} class={classes!("picture-sheet", is_wide.then_some("picture-wide"))}
                    tabindex={self.scrolls().then_some("0")} {onclick} {onpointermove}
                    onpointerleave={|_: PointerEvent| browser::point_at_part(None)}>{ Html::from_html_unchecked(svg.into()) }</div>
                <ul class="off-screen picture-spoken">{ for picture.spoken.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
                <div class="picture-keys">
                    <>{ for open_menu.iter().flat_map(|open| boxes.iter().filter_map(|own| box_button(own, open))) }</>
                    { for picture.items.iter().map(|(item, label)| html! {
                        <button type="button" class={item.class()} data-item={ItemId::attribute(&[*item])}>{ label }</button>
                    }) }
                    { for show_rows.iter().map(|show| html! {
                        <button type="button" class="item-0" onclick={show.reform(|_: MouseEvent| ())}>{ texts::picture_all_rows(*language) }</button>
                    }) }
                </div>
                { for picture.cut.iter().map(|cut| html! { <p class="picture-cut">{ cut }</p> }) }
                if self.layout.has_cards && self.scrolls() {
                    <ScrollSigns language={*language} sheet={self.sheet.clone()} picture={picture.clone()} room={(self.width, self.height)} />
                }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            ctx.link().send_message(());
        }
        if ctx.props().selected.is_some() {
            browser::reveal_first_within(&self.sheet, &[".picture-selected"]);
            browser::announce_boxes();
        }
        if std::mem::take(&mut self.is_wanted_new) {
            browser::announce_resize();
        }
        if ctx.props().selected.is_none() && self.scrolls() {
            self.reveal_result(&ctx.props().picture);
        }
        self.is_new = false;
    }
}

/// A click on a box opens its menu. In a lesson, a click on a table or queue opens its rows.
fn on_click(props: &SystemPictureProps) -> Callback<MouseEvent> {
    let (open_menu, show_rows) = (props.open_menu.clone(), props.show_rows.clone());
    Callback::from(move |event: MouseEvent| match (&open_menu, &show_rows) {
        (Some(open), _) if !browser::is_tap_on_item(&event) => {
            if let Some(part) = browser::part_under(&event) {
                open.emit(part);
            }
        }
        (None, Some(show)) if browser::asks_for_rows(&event) => show.emit(()),
        _ => {}
    })
}

fn box_button(own: &boxes::PictureBox, open: &Callback<String>) -> Option<Html> {
    let (label, pointed) = (own.label.as_ref()?, own.key.clone());
    Some(html! {
        <button key={own.key.clone()} type="button" class="item-0" data-part={own.key.clone()} data-opens-menu="" aria-haspopup="dialog"
            onclick={sends(open, own.key.clone())} onfocus={move |_: FocusEvent| browser::point_at_part(Some(&pointed))}
            onblur={|_: FocusEvent| browser::point_at_part(None)}>{ label }</button>
    })
}
