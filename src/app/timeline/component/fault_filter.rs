//! The faults as tools: a click chooses the kind that the results under the lanes are about, and a drag onto one of them adds a fault.

use crate::app::timeline::Message;
use crate::app::timeline::view::{FaultFilterOption, FaultFilterView};
use crate::program::FaultKind;
use crate::texts;
use crate::texts::Language;
use crate::ui::browser;
use crate::ui::icon::{self, Icon};
use crate::ui::send::sends;
use gloo::events::EventListener;
use yew::prelude::*;

/// Kinds that have a button. The others are in the list behind them.
const TOOLS: [FaultKind; 5] = [
    FaultKind::Crash,
    FaultKind::Pause,
    FaultKind::LoseReply,
    FaultKind::Refuse,
    FaultKind::Delay,
];

#[derive(PartialEq, Properties)]
pub struct FaultToolsProps {
    pub language: Language,
    pub filter: FaultFilterView,
    /// Nobody has dragged a marker yet.
    pub hint: bool,
    /// The page shows the scenario that it opens with.
    pub is_front: bool,
    pub send: Callback<Message>,
}

#[component]
pub fn FaultTools(
    FaultToolsProps {
        language,
        filter,
        hint,
        is_front,
        send,
    }: &FaultToolsProps,
) -> Html {
    let select = use_node_ref();
    let shows_all = use_state_eq(|| false);
    let dragged = use_mut_ref(|| None::<[EventListener; 3]>);
    let carried = use_node_ref();
    let tools: Vec<&FaultFilterOption> = TOOLS
        .iter()
        .filter_map(|kind| filter.choices.iter().find(|choice| choice.filter.kind == *kind))
        .collect();
    let others = filter.choices.iter().filter(|choice| !tools.contains(choice));
    let chosen = others.clone().find(|choice| choice.chosen);
    let chosen = chosen.map_or_else(String::new, |choice| choice.value.clone());
    // The element keeps the reader's own choice whatever its options say; a selected marker must show there too.
    let shown = select.clone();
    use_effect(move || browser::choose(&shown, &chosen));
    if *hint && *is_front && !*shows_all {
        let onclick = Callback::from(move |_: MouseEvent| {
            shows_all.set(true);
            browser::after(0, || browser::focus_first(&[".fault-tool".to_owned()])).forget();
        });
        return html! {
            <div key="introduction" class="introduction">
                <p><b>{ texts::introduction(*language) }</b>{ " " }<span class="fault-tools-hint">{ texts::drag_crash_elsewhere(*language) }</span></p>
                <button type="button" class="button" {onclick}>{ texts::all_faults(*language) }</button>
            </div>
        };
    }
    let choices = filter.choices.clone();
    let chose = send.clone();
    let onchange = Callback::from(move |event: Event| {
        let value = browser::chosen_option(&event);
        if let Some(choice) = choices.iter().find(|choice| choice.value == value) {
            chose.emit(Message::SetFaultFilter(choice.filter.clone()));
        }
    });
    let choosing = send.clone();
    let tool = |choice: &FaultFilterOption| {
        let choose = Message::SetFaultFilter(choice.filter.clone());
        let (held, carried, send, on_press) = (dragged.clone(), carried.clone(), send.clone(), choose.clone());
        let onpointerdown = Callback::from(move |event: PointerEvent| {
            send.emit(on_press.clone());
            let end = {
                let (held, carried) = (held.clone(), carried.clone());
                move || {
                    *held.borrow_mut() = None;
                    browser::carry(&carried, None);
                }
            };
            let (ended, send) = (end.clone(), send.clone());
            let drop = Callback::from(move |event: PointerEvent| {
                end();
                if let Some((lane, point)) = browser::landing_place(&event) {
                    send.emit(Message::AddMarker { lane, point });
                }
            });
            let lost = Callback::from(move |_: PointerEvent| ended());
            let carried = carried.clone();
            let moved = Callback::from(move |event: PointerEvent| browser::carry(&carried, Some(&event)));
            let listeners = browser::track_pointer(event.pointer_id(), moved, drop, lost);
            *held.borrow_mut() = Some(listeners);
        });
        html! {
            <button key={choice.value.clone()} type="button" class="fault-tool" data-fault={choice.value.clone()} aria-pressed={choice.chosen.to_string()}
                title={texts::fault_tool(*language)} {onpointerdown} onclick={sends(&choosing, choose)}>
                <Icon drawing={icon::fault(choice.filter.kind)} />
                <span>{ &choice.label }</span>
            </button>
        }
    };
    html! {
        <div class="fault-tools" role="group" aria-label={texts::fault(*language)}>
            <span class={classes!("fault-tools-label", hint.then_some("fault-tools-hint"))}>
                { if *hint { texts::drag_crash(*language) } else { texts::drop_on_step(*language) } }
            </span>
            { for tools.iter().copied().map(tool) }
            { for others.clone().filter(|choice| choice.chosen).map(tool) }
            <select ref={select} class="strikes-select" aria-label={texts::other_faults(*language)} {onchange}>
                <option key="" value="">{ texts::other_faults(*language) }</option>
                { for others.map(|choice| html! {
                    <option key={choice.value.clone()} value={choice.value.clone()} selected={choice.chosen}>{ &choice.label }</option>
                }) }
            </select>
            <div ref={carried.clone()} class="fault-carried" aria-hidden="true" hidden=true>
                { for filter.choices.iter().find(|choice| choice.chosen).map(|choice| html! { <Icon drawing={icon::fault(choice.filter.kind)} /> }) }
            </div>
        </div>
    }
}
