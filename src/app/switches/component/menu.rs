//! The menu of a box, or *Design*. It lies over the page and moves nothing. Escape and a click beside it close it.

use super::name_field::NameField;
use super::{entry, focus_tray, open_tray};
use crate::app::core::command::Command;
use crate::app::switches::view::{AdditionGroup, AdditionView, BoxView, EntryGroup, MenuView, TrayView};
use crate::app::switches::{MenuMessage, SwitchesMessage};
use crate::app::ui::browser;
use crate::app::ui::icon::{self, Icon};
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use crate::model::program::FaultKind;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct BoxMenuProps {
    pub language: Language,
    pub menu: Rc<MenuView>,
    pub tray: Option<Rc<TrayView>>,
    /// Opens the panel *Data*; none where the page has no panels.
    pub show_state: Option<Callback<()>>,
    pub send: Callback<SwitchesMessage>,
    pub ask: Callback<Command>,
}

#[component]
pub fn BoxMenu(props: &BoxMenuProps) -> Html {
    let (language, menu) = (props.language, &props.menu);
    let send = props.send.reform(SwitchesMessage::Menu);
    let close = send.reform(|()| MenuMessage::Close);
    let (panel, content) = (use_node_ref(), use_node_ref());
    use_place(&panel, menu, &close);
    use_focus(&panel, content.clone(), menu, props.tray.as_deref());

    // The additions come a moment later, and move all entries.
    let filled_menu = use_mut_ref(|| None);
    if !menu.is_busy {
        filled_menu.replace(Some(menu.number));
    }
    let is_filling = *filled_menu.borrow() != Some(menu.number);

    let cycled = panel.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Tab" {
            browser::cycle_focus(&cycled, &event);
        }
    });
    let heading = match &menu.part {
        Some(part) => names(part, props),
        None => html! { <h2>{ &menu.title }</h2> },
    };
    html! {
        <div ref={panel} class={classes!("box-menu", is_filling.then_some("box-menu-filling"))} role="dialog" aria-label={menu.title.clone()} tabindex="-1" {onkeydown}
            data-menu-for={menu.part.as_ref().map(|part| part.key.clone())}>
            <div class="box-menu-head">
                { heading }
                <button type="button" class="tool" title={texts::close(language)} aria-label={texts::close(language)}
                    onclick={close.reform(|_: MouseEvent| ())}><Icon drawing={icon::CLOSE} /></button>
            </div>
            <p class="box-menu-note" role="status">{ with_code(&menu.note) }</p>
            <div ref={content} class="box-menu-content">
                { inputs(menu, language, &send) }
                { for menu.part.iter().map(|part| statuses(part, props)) }
                <div class="box-menu-groups">{ for menu.groups.iter().map(|group| switches(group, props)) }</div>
                <div class="box-menu-additions" aria-busy={menu.is_busy.then_some("true")}>
                    { for menu.additions.iter().map(|group| additions(group, &send)) }
                </div>
                { for menu.part.iter().map(|part| neighbours(part, props)) }
            </div>
            { for menu.part.iter().map(|part| actions(part, props)) }
        </div>
    }
}

/// "Warehouse, service", or for a new one "Warehouse saves parcels".
fn names(part: &BoxView, props: &BoxMenuProps) -> Html {
    let (language, send) = (props.language, props.send.reform(SwitchesMessage::Menu));
    html! {
        <div key={props.menu.number} class="box-menu-names">
            <NameField label={texts::menu_rename(language)} name={part.name.clone()} is_new={part.is_new}
                rename={send.reform(MenuMessage::Rename)} />
            if let Some(table) = &part.saved_table {
                <span class="box-menu-kind">{ texts::menu_saves(language) }</span>
                <NameField label={texts::menu_rename_owner(language, &texts::part_kind(language, "table"))} name={table.clone()}
                    is_new=false rename={send.reform(MenuMessage::RenameTable)} />
            } else {
                <span class="box-menu-kind">{ part.kind }</span>
            }
        </div>
    }
}

/// The switches and additions below are those of the chosen input.
fn inputs(menu: &MenuView, language: Language, send: &Callback<MenuMessage>) -> Html {
    let input = |(number, (name, is_chosen)): (usize, &(String, bool))| {
        html! {
            <button type="button" data-input={number.to_string()} aria-pressed={is_chosen.to_string()}
                onclick={sends(send, MenuMessage::ChooseInput(number))}>{ name }</button>
        }
    };
    html! {
        <div class="box-menu-inputs" role="group" aria-label={texts::menu_input(language)} hidden={menu.inputs.is_empty()}>
            <span>{ texts::menu_input(language) }</span>
            <>{ for menu.inputs.iter().enumerate().map(input) }</>
        </div>
    }
}

fn statuses(part: &BoxView, props: &BoxMenuProps) -> Html {
    let (language, send) = (props.language, props.send.reform(SwitchesMessage::Menu));
    let field = |(number, status): (usize, &String)| {
        let old = status.clone();
        html! {
            <NameField label={texts::menu_rename_status(language)} name={status.clone()} is_new={part.has_new_status && number == 0}
                rename={send.reform(move |new| MenuMessage::RenameStatus(old.clone(), new))} />
        }
    };
    html! {
        <div key={props.menu.number} class="box-menu-statuses" hidden={part.statuses.is_empty()}>
            <span>{ texts::menu_statuses(language, part.key.split(':').next().unwrap_or_default()) }</span>
            <>{ for part.statuses.iter().enumerate().map(field) }</>
        </div>
    }
}

/// Keeps the menu beside its box, and closes it after a click elsewhere.
#[hook]
fn use_place(panel: &NodeRef, menu: &MenuView, close: &Callback<()>) {
    let (placed, close) = (panel.clone(), close.clone());
    let part = menu.part.as_ref().map(|part| part.key.clone());
    use_effect_with(part, move |part| {
        let mut listeners = browser::keep_menu_placed(&placed, part.clone());
        listeners.push(browser::on_click_beside_menu(close));
        move || drop(listeners)
    });
}

/// The focus goes into each menu and tray that opens. In the end it returns to where it came from, unless the menu has a box:
/// [`browser::FocusPath`] goes there once the picture is drawn.
#[hook]
fn use_focus(panel: &NodeRef, content: NodeRef, menu: &MenuView, tray: Option<&TrayView>) {
    let opener = use_memo((), |()| browser::focused());
    let last_part = use_mut_ref(|| None::<String>);
    *last_part.borrow_mut() = menu.part.as_ref().map(|part| part.key.clone());
    use_effect_with((), move |()| {
        move || {
            if !last_part.take().is_some_and(|key| browser::has_box_button(&key)) {
                browser::after(0, move || browser::return_focus((*opener).clone())).forget();
            }
        }
    });

    let (panel, is_new) = (
        panel.clone(),
        menu.part
            .as_ref()
            .is_some_and(|part| part.is_new || part.has_new_status),
    );
    use_effect_with(menu.number, move |_| {
        if !is_new {
            browser::focus_on(&panel);
        }
    });
    use_effect_with(tray.map(|tray| tray.key.clone()), move |key| {
        if key.is_some() {
            browser::reveal_within(&content, ".tray");
            focus_tray();
        }
    });
}

fn switches(group: &EntryGroup, props: &BoxMenuProps) -> Html {
    let (send, ask) = (&props.send, &props.ask);
    let has_open = group.entries.iter().any(|entry| entry.is_open);
    let tray = props.tray.iter().filter(|_| has_open);
    let name = group.part.iter().map(|(key, name)| {
        let onclick = sends(send, SwitchesMessage::Menu(MenuMessage::Open(key.clone())));
        html! { <button type="button" class="link box-menu-part" data-menu-of={key.clone()} {onclick}>{ name }</button> }
    });
    html! {
        <div class={classes!("box-menu-group", group.entries.is_empty().then_some("box-menu-bare"))}>
            <div class="switch-row">
                <>{ for name }</>
                <>{ for group.entries.iter().map(|own| entry(own, send)) }</>
            </div>
            <div>{ for tray.map(|tray| open_tray(tray, props.language, send, ask)) }</div>
        </div>
    }
}

fn additions(group: &AdditionGroup, send: &Callback<MenuMessage>) -> Html {
    let addition = |addition: &AdditionView| {
        html! {
            <li key={addition.number} class={classes!((!addition.about.is_empty()).then_some("box-menu-explained"))}>
                <button type="button" class="box-menu-add" data-add={addition.kind} onclick={sends(send, MenuMessage::Add(addition.number))}>
                    <Icon drawing={icon::PLUS} />
                    <span>{ &addition.label }</span>
                </button>
                <span hidden={addition.about.is_empty()}>{ addition.about }</span>
            </li>
        }
    };
    html! {
        <div>
            <p hidden={group.heading.is_empty()}>{ with_code(&group.heading) }</p>
            <ul>{ for group.additions.iter().map(addition) }</ul>
        </div>
    }
}

/// The tables of a service, or the names of what holds and fills a table or queue. Cards give these little room or none.
fn neighbours(part: &BoxView, props: &BoxMenuProps) -> Html {
    let (language, send) = (props.language, props.send.reform(SwitchesMessage::Menu));
    let table = |(key, name): &(String, String)| {
        let onclick = sends(&send, MenuMessage::Open(key.clone()));
        html! { <button type="button" class="link box-menu-part" data-menu-of={key.clone()} {onclick}>{ name }</button> }
    };
    let field = |kind: &'static str, name: &String, rename: fn(String) -> MenuMessage| {
        html! {
            <div class="box-menu-neighbour">
                <span>{ kind }</span>
                <NameField label={texts::menu_rename_owner(language, &kind)} name={name.clone()} is_new=false rename={send.reform(rename)} />
            </div>
        }
    };
    html! {
        <div key={props.menu.number} class="box-menu-neighbours">
            if let Some(name) = &part.topic {
                { field(texts::part_kind(language, "topic"), name, MenuMessage::RenameTopic) }
            }
            if let Some((kind, name)) = &part.owner {
                { field(kind, name, MenuMessage::RenameOwner) }
            }
            if !part.tables.is_empty() {
                <span>{ texts::menu_tables(language, &part.tables.len()) }</span>
                { for part.tables.iter().map(table) }
            }
        </div>
    }
}

fn actions(part: &BoxView, props: &BoxMenuProps) -> Html {
    let (language, send) = (props.language, props.send.reform(SwitchesMessage::Menu));
    let of_panels = props.show_state.iter().map(|show| {
        html! {
            <>
                if let Some(label) = part.state {
                    <button type="button" class="box-menu-state" onclick={show.reform(|_: MouseEvent| ())}>{ label }</button>
                }
                <button type="button" class="box-menu-program" onclick={sends(&send, MenuMessage::ShowInProgram)}>
                    { texts::menu_show_in_program(language) }
                </button>
            </>
        }
    });
    html! {
        <div class="box-menu-actions">
            if part.is_service {
                <button type="button" class="button box-menu-crash" onclick={sends(&send, MenuMessage::Crash)}>
                    <Icon drawing={icon::fault(FaultKind::Crash)} />
                    <span>{ texts::menu_crash(language) }</span>
                </button>
            }
            <>{ for of_panels }</>
            if let Some(label) = part.removal {
                <button type="button" class="box-menu-remove" onclick={sends(&send, MenuMessage::Remove)}>{ label }</button>
            }
        </div>
    }
}
