//! The list of the compared designs. Each has its worst outcome, its run with the common faults, its costs, and its buttons.

use crate::app::comparison::ComparisonMessage;
use crate::app::comparison::view::{COSTS, DesignColumn, cost_names};
use crate::app::run_view::component::design_line;
use crate::app::run_view::icons;
use crate::app::ui::icon::{self, Icon, IconPath};
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::texts::{self, Language};
use crate::judge::verdict::Verdict;
use yew::prelude::*;

pub(super) fn list(designs: &[DesignColumn], send: &Callback<ComparisonMessage>, language: Language) -> Html {
    // A cost that all have in common tells them not apart.
    let differs = |cost: &usize| {
        designs.len() == 1
            || designs
                .iter()
                .any(|design| design.costs[*cost] != designs[0].costs[*cost])
    };
    let costs = Vec::from_iter((0..COSTS).filter(differs));
    let entry = |design: &DesignColumn| {
        let class = classes!("design-entry", design.is_draft.then_some("design-draft"));
        html! {
            <li key={design.design} {class}>
                { design_line(&design.title, &design.remark, &design.summary) }
                <div class="design-foot">
                    <div>
                        { run(design, language) }
                        { costs_of(design, &costs, language) }
                    </div>
                    { buttons(design, designs.len(), send, language) }
                </div>
            </li>
        }
    };
    html! { <ul class="designs-lines">{ for designs.iter().map(entry) }</ul> }
}

fn run(design: &DesignColumn, language: Language) -> Html {
    // Green is for a design that holds at every crash point.
    let verdict = design.verdict.filter(|_| !design.fails_elsewhere && !design.is_draft);
    let tone = format!("tone-{}", verdict.map_or("pending", Verdict::slug));
    let is_told_by_notes = design.verdict == Some(Verdict::NotHit) && !design.notes.is_empty();
    html! {
        <p class="design-run" hidden={design.verdict.is_none()}>
            { texts::design_in_this_run(language) }{ " " }
            <span class={classes!("design-verdict", tone)}>{ &design.word }</span>{ " " }
            <span class="design-sentence" hidden={is_told_by_notes}>{ with_code(&design.sentence) }</span>{ " " }
            <span class="design-notes">{ design.notes.join(" ") }</span>
        </p>
    }
}

fn costs_of(design: &DesignColumn, shown: &[usize], language: Language) -> Html {
    let names = cost_names(language);
    let counted = shown.iter().filter(|cost| !design.costs[**cost].is_empty());
    html! {
        <dl class="design-costs">
            { for counted.map(|cost| html! { <div key={*cost}><dt>{ names[*cost] }</dt><dd>{ &design.costs[*cost] }</dd></div> }) }
        </dl>
    }
}

fn buttons(design: &DesignColumn, count: usize, send: &Callback<ComparisonMessage>, language: Language) -> Html {
    let (index, id) = (design.design, design.id.to_string());
    let open = ComparisonMessage::OpenDesign {
        design: index,
        crash: None,
    };
    let word = if design.open {
        texts::open_now(language)
    } else {
        texts::open_compared(language)
    };
    let remove = format!("{}: {id}", texts::remove_design(language));
    let shift = |word: &'static str, later: bool, is_at_edge: bool| {
        html! {
            <button type="button" class={classes!("tool", "design-shift", later.then_some("design-later"))} title={word}
                aria-label={format!("{word}: {id}")} disabled={is_at_edge} hidden={count < 2}
                onclick={sends(send, ComparisonMessage::ShiftDesign { design: index, later })}>
                <Icon drawing={IconPath(if later { icons::FORWARD } else { icons::BACK })} />
            </button>
        }
    };
    html! {
        <div class="design-buttons">
            <span class="design-mark" hidden={!design.edited}>{ texts::edited(language) }</span>
            <button type="button" class="button design" data-design={id.clone()} aria-label={format!("{word}: {id}")}
                aria-current={design.open.then_some("true")} disabled={design.open} onclick={sends(send, open)}>{ word }</button>
            { shift(texts::move_up(language), false, index == 0) }
            { shift(texts::move_down(language), true, index + 1 == count) }
            <button type="button" class="tool design-remove" title={remove.clone()} aria-label={remove} disabled={design.open}
                onclick={sends(send, ComparisonMessage::RemoveDesign(index))}>
                <Icon drawing={icon::CLOSE} />
            </button>
        </div>
    }
}
