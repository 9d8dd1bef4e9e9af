//! A field to search scenarios, and the common failures, each with its cure.
//!
//! The field keeps its place while the list scrolls. Enter opens the best match, arrows move between the cards.

use crate::app::core::presets::{PickerGroup, PresetEntry, facet_name};
use crate::app::core::values::Opening;
use crate::app::picker::filter::{PickerFilter, choices};
use crate::app::picker::patterns::{PATTERNS, Pattern};
use crate::app::picker::search::SearchIndex;
use crate::app::ui::browser;
use crate::app::ui::send::sends;
use crate::base::sorting::SharedSort;
use crate::base::texts;
use crate::base::texts::Language;
use crate::catalog::questions::{Example, examples};
use crate::catalog::scenarios;
use crate::judge::verdict::Verdict;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct PickerProps {
    pub language: Language,
    pub groups: Rc<[PickerGroup]>,
    /// A click adds a design to the comparison: those that are open already cannot be chosen.
    pub adds: bool,
    pub chosen: Callback<Opening>,
    /// The text that the search begins with.
    #[prop_or_default]
    pub question: Rc<str>,
    #[prop_or_default]
    pub asked: Callback<Rc<str>>,
    /// The reader's scenarios, shown while nothing is searched.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Picker(props: &PickerProps) -> Html {
    let PickerProps {
        language,
        groups,
        adds,
        chosen,
        children,
        ..
    } = props;
    let question = use_state_eq(|| props.question.to_string());
    let field = use_node_ref();
    let (opened, first) = (field.clone(), props.question.clone());
    // The dialog is open by then. Selected, the old question gives way to the first letter of a new one.
    use_effect_with((), move |()| {
        browser::set_line(&opened, &first);
        let selected = (!first.is_empty()).then(|| browser::after(0, move || browser::select_field(&opened)));
        move || drop(selected)
    });
    let filter = use_state_eq(PickerFilter::default);
    let index = use_memo(groups.clone(), |groups| SearchIndex::of(entries(groups)));
    let found = found(*language, groups, &index, &question, &filter);
    // Decided once: the list must not move when its last scenario is deleted.
    let has_own = *use_state(|| {
        groups
            .iter()
            .any(|group| group.is_search_only && !group.presets.is_empty())
    });
    let is_searched = !question.trim().is_empty();
    let is_browsed = !is_searched && *filter == PickerFilter::default();
    let is_empty = !is_browsed && found.iter().all(|(_, entries)| entries.is_empty());
    let examples = use_memo(*language, |language| examples(*language));
    let onkeydown = {
        let (language, adds) = (*language, *adds);
        let (groups, index, filter, chosen) = (groups.clone(), index.clone(), filter.clone(), chosen.clone());
        Callback::from(move |event: KeyboardEvent| {
            // A search field takes this key to empty itself, in WebKit even if it is empty.
            if event.key() == "Escape" && !event.is_composing() && browser::is_in(&event, ".picker-search") {
                event.prevent_default();
                return browser::close_dialog_around(&event);
            }
            if event.key() != "Enter" || !browser::is_in(&event, ".picker-search") {
                return browser::move_in_grid(
                    &event,
                    ".picker",
                    ".picker-search, .picker-basic:enabled:not(.preset-failure *), summary, .preset:enabled:not(details:not([open]) *)",
                );
            }
            // The list may lag behind fast typing, so the question comes from the field.
            let question = browser::typed_line(&event);
            let found = self::found(language, &groups, &index, &question, &filter);
            let best = found
                .iter()
                .flat_map(|(_, entries)| entries)
                .find(|entry| !(adds && entry.open));
            if let Some(best) = best.filter(|_| !question.trim().is_empty()) {
                event.prevent_default();
                chosen.emit(best.opening.clone());
            }
        })
    };
    let oninput = {
        let (question, asked) = (question.clone(), props.asked.clone());
        Callback::from(move |event: InputEvent| {
            let typed = browser::typed_line(&event);
            asked.emit(typed.as_str().into());
            question.set(typed);
        })
    };
    let label = texts::search_scenarios(*language);
    html! {
        <div class="picker" {onkeydown}>
            <div class="picker-head">
                // Without `value`: a redraw with an older question would take away the last letters.
                <input ref={field} type="search" class="picker-search" autofocus=true autocomplete="off" aria-label={label} placeholder={label} {oninput} />
            </div>
            <div hidden={is_searched || !has_own}>
                { has_own.then(|| children.clone()) }
                { for groups.iter().filter(|group| *adds && group.is_search_only).map(|group| own_designs(group, chosen)) }
            </div>
            // The header has the tours, but cannot add a story to a comparison.
            <div class="picker-basics" hidden={is_searched || !adds}>
                { for PATTERNS.iter().filter(|_| *adds).map(|pattern| basic_stories(*language, pattern, groups, chosen)) }
            </div>
            <h3 class="picker-all" hidden={is_searched}>{ texts::what_went_wrong(*language) }</h3>
            <div class="picker-filters">{ facets(*language, groups, &filter) }{ verdicts(*language, groups, &filter) }</div>
            <div class="picker-failures" hidden={!is_browsed}>
                { for examples.iter().filter(|_| is_browsed).map(|example| failure(*language, example, groups, *adds, chosen)) }
            </div>
            // An element of its own: a changing number of siblings would replace the search field, and letters would be lost.
            <div class="picker-groups">{ for found.iter().map(|(title, entries)| html! {
                <section key={if is_searched { "found" } else { *title }} class={classes!(is_searched.then_some("picker-found"))} hidden={entries.is_empty()}>
                    <h3 aria-live={is_searched.then_some("polite")}>{ *title }</h3>
                    <ul>{ for entries.iter().map(|preset| entry(preset, question_and_cure(props, &examples, &preset.id), *adds, chosen)) }</ul>
                </section>
            }) }</div>
            <div hidden={is_searched || has_own}>{ (!has_own).then(|| children.clone()) }</div>
            <p class="picker-none" role="status" hidden={!is_empty}>{ texts::no_scenario_found(*language) }</p>
            { super::pages_link(*language) }
        </div>
    }
}

fn entries(groups: &[PickerGroup]) -> impl Iterator<Item = &PresetEntry> {
    groups.iter().flat_map(|group| &group.presets)
}

/// The groups with the entries that pass the filter; for a question one group, best match first. Without both, the failures list the presets.
fn found<'a>(
    language: Language,
    groups: &'a [PickerGroup],
    index: &SearchIndex,
    question: &str,
    filter: &PickerFilter,
) -> Vec<(&'a str, Vec<&'a PresetEntry>)> {
    let is_shown = |entry: &&PresetEntry| filter.passes(entry);
    if question.trim().is_empty() {
        let shown = |group: &'a PickerGroup| (&*group.title, group.presets.iter().filter(is_shown).collect());
        let has_presets = |group: &PickerGroup| group.presets.iter().any(|entry| scenarios::find(&entry.id).is_some());
        let is_listed = |group: &PickerGroup| *filter == PickerFilter::default() && has_presets(group);
        let browsed = groups.iter().filter(|group| !group.is_search_only && !is_listed(group));
        return browsed.map(shown).collect();
    }
    let all: Vec<&PresetEntry> = entries(groups).collect();
    let ranking = index.rank(question);
    let title = match ranking.fits_well {
        true => texts::best_matches(language),
        false => texts::weak_matches(language),
    };
    let ranked = ranking.entries.into_iter().filter_map(|at| all.get(at).copied());
    vec![(title, ranked.filter(is_shown).collect())]
}

/// The reader's scenarios as designs to compare.
fn own_designs(group: &PickerGroup, chosen: &Callback<Opening>) -> Html {
    html! {
        <div class="picker-groups">
            <section>
                <h3>{ &group.title }</h3>
                <ul>{ for group.presets.iter().map(|preset| entry(preset, None, true, chosen)) }</ul>
            </section>
        </div>
    }
}

fn basic_stories(language: Language, pattern: &Pattern, groups: &[PickerGroup], chosen: &Callback<Opening>) -> Html {
    let story = |id: &&str| {
        let story = by_id(groups, id)?;
        let content = html! { <>{ &story.title }{ " " }<span class="preset-kind">{ verdict(story) }</span></> };
        Some(html! { <li>{ preset_link(story, content, true, chosen) }</li> })
    };
    html! {
        <section>
            <h3>{ texts::folder(language, pattern.folder) }</h3>
            <ol>{ for pattern.stories.iter().filter_map(story) }</ol>
        </section>
    }
}

/// A failure with its broken design and its cure; its evidence is folded.
fn failure(
    language: Language,
    example: &Example,
    groups: &[PickerGroup],
    adds: bool,
    chosen: &Callback<Opening>,
) -> Html {
    let question =
        by_id(groups, example.broken).map(|broken| preset_link(broken, example.question.into(), adds, chosen));
    let evidence = example.evidence.iter().filter_map(|id| by_id(groups, id));
    html! {
        <section>
            <h4>{ question }</h4>
            { cure(language, example, groups, adds, chosen) }
            <details hidden={example.evidence.is_empty()}>
                <summary>{ texts::example_evidence(language, &example.evidence.len()) }</summary>
                <ul>{ for evidence.map(|preset| entry(preset, None, adds, chosen)) }</ul>
            </details>
        </section>
    }
}

fn by_id<'a>(groups: &'a [PickerGroup], id: &str) -> Option<&'a PresetEntry> {
    entries(groups).find(|entry| *entry.id == *id)
}

fn cure(
    language: Language,
    example: &Example,
    groups: &[PickerGroup],
    adds: bool,
    chosen: &Callback<Opening>,
) -> Option<Html> {
    let cure = by_id(groups, example.cure)?;
    let content =
        html! { <><span class="picker-role">{ texts::example_cure(language) }{ ": " }</span>{ &cure.title }</> };
    Some(preset_link(cure, content, adds, chosen))
}

fn preset_link(preset: &PresetEntry, content: Html, adds: bool, chosen: &Callback<Opening>) -> Html {
    html! {
        <button type="button" class="picker-basic" data-basic={preset.id.to_string()} aria-current={preset.open.then_some("true")}
            disabled={adds && preset.open} onclick={sends(chosen, preset.opening.clone())}>{ content }</button>
    }
}

/// Draws the question of the example that a search result belongs to. A broken preset also gets a link to its repaired version.
fn question_and_cure(props: &PickerProps, examples: &[Example], id: &str) -> Option<Html> {
    let shown = examples
        .iter()
        .find(|example| example.broken == id || example.evidence.contains(&id));
    let example = shown.or_else(|| examples.iter().find(|example| example.cure == id))?;
    let cure = shown.and_then(|_| cure(props.language, example, &props.groups, props.adds, &props.chosen));
    Some(html! { <p class="preset-failure"><span>{ example.question }</span>{ cure }</p> })
}

/// Lists to choose a pattern and a system.
fn facets(language: Language, groups: &[PickerGroup], filter: &UseStateHandle<PickerFilter>) -> Html {
    let list = |label: &'static str, all: &str, values: Vec<&str>, field: fn(&mut PickerFilter) -> &mut String| {
        let filter = filter.clone();
        let onchange = Callback::from(move |event: Event| {
            let mut changed = (*filter).clone();
            *field(&mut changed) = browser::chosen_option(&event);
            filter.set(changed);
        });
        html! {
            <select class="picker-verdict" aria-label={label} {onchange}>
                <option value="" selected=true>{ all }</option>
                { for choices(values).into_iter().map(|value| html! { <option value={value.to_owned()}>{ facet_name(value, language) }</option> }) }
            </select>
        }
    };
    let patterns = entries(groups).filter_map(|entry| entry.facets.pattern.as_deref());
    let systems = entries(groups)
        .flat_map(|entry| &entry.facets.systems)
        .map(|system| &**system);
    html! {
        <>
            { list(texts::filter_by_pattern(language), texts::all_patterns(language), patterns.collect(), |filter| &mut filter.pattern) }
            { list(texts::filter_by_system(language), texts::all_systems(language), systems.collect(), |filter| &mut filter.system) }
        </>
    }
}

/// Buttons that show the scenarios with one expected verdict only.
fn verdicts(language: Language, groups: &[PickerGroup], chosen: &UseStateHandle<PickerFilter>) -> Html {
    let mut offered: Vec<(Verdict, &str)> = Vec::new();
    for entry in entries(groups) {
        if let Some(verdict) = entry.expected
            && offered.iter().all(|(known, _)| *known != verdict)
        {
            offered.push((verdict, &entry.verdict));
        }
    }
    // The good news first, then the worst.
    offered.sort_shared_by_key(|(verdict, _)| (!verdict.is_healthy(), *verdict));
    html! {
        <div class="picker-verdicts" role="group" aria-label={texts::filter_by_verdict(language)}>
            { for offered.iter().map(|(verdict, label)| {
                let is_chosen = chosen.verdict == Some(*verdict);
                let (chosen, next) = (chosen.clone(), (!is_chosen).then_some(*verdict));
                let onclick = Callback::from(move |_: MouseEvent| chosen.set(PickerFilter { verdict: next, ..(*chosen).clone() }));
                html! {
                    <button key={*label} type="button" class="picker-verdict" aria-pressed={is_chosen.to_string()} {onclick}>
                        { *label }
                    </button>
                }
            }) }
        </div>
    }
}

fn verdict(preset: &PresetEntry) -> Html {
    let tone = preset.expected.map(|verdict| format!("tone-{}", verdict.slug()));
    html! { <span class={classes!("preset-verdict", tone)}>{ &preset.verdict }</span> }
}

fn entry(preset: &PresetEntry, failure: Option<Html>, adds: bool, chosen: &Callback<Opening>) -> Html {
    let facts = [&preset.number, &preset.kind]
        .into_iter()
        .filter(|fact| !fact.is_empty());
    let parts = facts.flat_map(|fact| [" · ", fact]);
    let facts: String = parts.skip(usize::from(preset.verdict.is_empty())).collect();
    html! {
        <li key={preset.id.to_string()} class={classes!(preset.is_story.then_some("preset-story"))}>
            <button type="button" class="preset" data-preset={preset.id.to_string()} aria-current={preset.open.then_some("true")}
                disabled={adds && preset.open} onclick={sends(chosen, preset.opening.clone())}>
                <span class="preset-title">{ &preset.title }</span>
                <span class="preset-about">{ &preset.about }</span>
                <span class="preset-kind">{ verdict(preset) }{ facts }</span>
            </button>
            { failure }
        </li>
    }
}
