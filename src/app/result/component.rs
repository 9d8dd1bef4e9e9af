//! The result card: verdict, reason, the count over all crash points, and one button.
//!
//! It is as high as the longest result that moving the fault can give. Of the further sentences it has those that fit; *Why* has all.

use crate::app::core::command::Command;
use crate::app::core::kept::DocumentId;
use crate::app::result::view::{self, CardAction, NoteView, OfferView};
use crate::app::result::{AdviceAction, ResultMessage, TAB};
use crate::app::ui::band::{BandHold, caveat, optional, use_band};
use crate::app::ui::browser;
use crate::app::ui::manual::with_code;
use crate::app::ui::send::sends;
use crate::base::sentences::sentences;
use crate::base::texts::{self, Language};
use crate::judge::journey::ChainLink;
use crate::judge::verdict::Verdict as Outcome;
use crate::model::draft::Draft;
use effects::Effects;
use std::rc::Rc;
use yew::prelude::*;

mod changes;
mod effects;
mod why;

pub use changes::changes;
pub use why::Why;

#[derive(PartialEq, Properties)]
pub struct VerdictProps {
    pub language: Language,
    pub document: DocumentId,
    pub verdict: Rc<view::VerdictView>,
    pub room: Rc<view::CardRoom>,
    /// The count of the dots, if they are about another fault than a crash.
    pub other_count: String,
    /// The page has the panel *Why*.
    pub has_why: bool,
    /// The reply of a lesson, which comes first.
    #[prop_or_default]
    pub reply: Option<Html>,
    pub send: Callback<ResultMessage>,
    pub ask: Callback<Command>,
    /// Takes the place of the card's own button.
    #[prop_or_default]
    pub action: Option<Html>,
}

/// While it is held, the card's place keeps its height, and a longer text extends over what is below.
#[component]
pub fn Verdict(props: &VerdictProps) -> Html {
    let (language, verdict) = (props.language, &props.verdict);
    let place = use_node_ref();
    // A memo runs before the new text is drawn; an effect would measure after it.
    use_memo(verdict.hold, |hold| browser::hold_height(&place, hold.is_some()));
    let subject = (props.document, props.room.has_effects);
    let hold = if verdict.hold.is_some() {
        BandHold::Held
    } else {
        BandHold::Free
    };
    let (card, more) = use_band(subject, hold, language);
    let measured = place.clone();
    use_effect_with(verdict.hold.is_none().then(|| verdict.clone()), move |settled| {
        let listener = settled.as_ref().map(|_| browser::follow_stuck_height(measured));
        move || drop(listener)
    });
    let tone = if verdict.is_at_risk {
        "at-risk"
    } else {
        verdict.verdict.slug()
    };
    let class = classes!(
        "verdict",
        format!("tone-{tone}"),
        verdict.outdated.then_some("verdict-outdated"),
        props.room.is_late.then_some("verdict-late"),
        props.room.has_effects.then_some("verdict-with-effects"),
        (verdict.is_grey && !verdict.is_at_risk).then_some("verdict-grey"),
        verdict.has_doubt.then_some("verdict-doubted"),
        (!verdict.draft.is_empty()).then_some("verdict-draft"),
    );
    let flag = match verdict.draft.is_empty() {
        true => String::new(),
        false => format!("{} ", Draft::word(language)),
    };
    let (room, design) = (&props.room, &verdict.design);
    let other = Some(&props.other_count).filter(|other| !other.is_empty() && !design.count.is_empty());
    let assumption = (!design.assumptions.is_empty() && props.has_why).then(|| design.assumptions.replace('`', ""));
    let link_room =
        (assumption.as_ref()).map_or_else(String::new, |_| format!("\n{}", texts::with_assumption(language)));
    // A lesson names the crash itself, and needs the height for its question.
    let (headline_room, crash_room) = match props.has_why {
        true => room.brief.clone(),
        false => (room.sentence.clone(), String::new()),
    };
    html! {
        <div class="verdict-place" ref={place}>
            <section {class} ref={card} aria-labelledby="verdict-heading">
                <h2 id="verdict-heading" class="off-screen">{ texts::verdict(language) }</h2>
                <div class="verdict-run">
                    <div data-may-run-in={room.has_effects.then_some("")}>
                        <div class="verdict-reply">{ props.reply.clone().unwrap_or_default() }</div>
                        { headline(language, verdict) }
                        { reason(props, more) }
                    </div>
                    <div class="verdict-room" aria-hidden="true">
                        <p data-word={format!("{flag}{}", room.word)} data-text={room.sentence.clone()}
                            data-headline={headline_room} data-more={format!(" {crash_room} {}", texts::show_more(language))} />
                        <p data-text={format!("{} {} {}", room.cause, verdict.draft, texts::show_more(language))} />
                    </div>
                    if room.has_effects {
                        <Effects {language} effects={verdict.effects.clone()} />
                    }
                </div>
                <div class="verdict-counts">
                    <div>
                        if !room.has_effects {
                            { chain(verdict) }
                        }
                        { other_promises(verdict) }
                        <p class="verdict-design">
                            <span class="verdict-warning">{ &design.warning }</span>
                            <span class="verdict-count" hidden={!design.warning.is_empty() && other.is_none()}>{ other.unwrap_or(&design.count) }</span>
                            <button type="button" class="link verdict-assumes" hidden={assumption.is_none()} title={assumption.clone()}
                                onclick={sends(&props.ask, Command::SelectTab(TAB))}>{ texts::with_assumption(language) }</button>
                        </p>
                    </div>
                    <div class="verdict-room" aria-hidden="true">
                        <p data-text={room.numbers.clone()} hidden={room.has_effects} />
                        { for verdict.promise_lines.iter().map(|line| html! { <p class="verdict-promise" data-text={format!("{}\u{a0}", line.text)} /> }) }
                        <p data-text={format!("{}{link_room}", room.warning)} />
                    </div>
                </div>
                <div class="verdict-action">{ props.action.clone().unwrap_or_else(|| action(props)) }{ repair(props) }</div>
            </section>
        </div>
    }
}

fn headline(language: Language, verdict: &view::VerdictView) -> Html {
    html! {
        <p class="verdict-sentence">
            <span class="verdict-name">
                <span class="verdict-symbol" aria-hidden="true">{ verdict.symbol }</span>
                if !verdict.draft.is_empty() {
                    <span class="draft-flag">{ Draft::word(language) }<span class="verdict-stop">{ ": " }</span></span>
                }
                <strong class="verdict-word">{ &verdict.word }<span class="verdict-stop">{ "." }</span></strong>
            </span>
            <span class="verdict-text">{ with_code(&verdict.sentence) }</span>
        </p>
    }
}

/// The cause's main sentences, and those that may give way. A lesson's reply takes the place of the cause.
fn reason(props: &VerdictProps, more: Html) -> Html {
    let verdict = &props.verdict;
    // A main sentence gives way to the headline in a small window only, unless the button makes no sense without it.
    let explains_button =
        matches!(&verdict.action, CardAction::Accept(button) if button.offer == AdviceAction::CorrectNullTest);
    let priority = (!verdict.outdated && !explains_button).then_some("cause");
    let sentence = |sentence: &view::CauseSentence| match sentence.is_main {
        true => html! {
            <span><span key={priority.unwrap_or_default()} data-optional={priority} data-crash={sentence.names_crash.then_some("")}>
                { " " }{ with_code(&sentence.text) }{ answers(props) }
            </span></span>
        },
        false => html! { <span>{ optional(&sentence.text) }</span> },
    };
    let note: Html = verdict
        .cause
        .iter()
        .filter(|_| props.reply.is_none())
        .map(sentence)
        .collect();
    // A caveat stays whole if no panel repeats it.
    let caveats = |text: &str, is_needed: bool| match is_needed || !props.has_why {
        true => html! { <span>{ " " }{ with_code(text) }</span> },
        false => html! { <span>{ for sentences(text).into_iter().map(caveat) }</span> },
    };
    let is_decided = matches!(verdict.verdict, Outcome::Healthy | Outcome::Broken(_));
    html! {
        <p class="verdict-reason">
            <span class="verdict-headline" aria-hidden="true" hidden={props.reply.is_some()}>{ with_code(&verdict.sentence) }</span>
            <span class="verdict-note">{ note }</span>
            <span class="verdict-crash" hidden={!props.has_why}>{ " " }{ with_code(&verdict.crash) }</span>
            <span class="verdict-doubts">{ caveats(&verdict.draft, true) }</span>
            <span class="verdict-others">{ caveats(&verdict.others, false) }</span>
            <span class="verdict-assumption">{ caveats(&verdict.design.assumptions, false) }</span>
            <span class="verdict-scope">{ caveats(&verdict.design.scope, false) }</span>
            <span class="verdict-ended">{ caveats(verdict.ended.as_deref().unwrap_or_default(), !is_decided) }</span>
            { more }
        </p>
    }
}

/// A lesson and an embedded page do not change their text.
fn answers(props: &VerdictProps) -> Html {
    let answer = |answer: &OfferView| {
        let onclick = sends(&props.send, ResultMessage::Accept(answer.offer));
        html! {
            <>
                { " " }
                <button type="button" class="verdict-answer" title={answer.text.clone()} {onclick}>{ &answer.label }</button>
            </>
        }
    };
    props
        .verdict
        .answers
        .iter()
        .filter(|_| props.has_why)
        .map(answer)
        .collect()
}

/// The chain with its numbers in bold; without one, the count of the first promise in words.
fn chain(verdict: &view::VerdictView) -> Html {
    let link = |(index, link): (usize, &ChainLink)| {
        let (number, noun) = link.text.split_once(' ').unwrap_or((&link.text, ""));
        html! {
            <>
                { if index == 0 { "" } else { " → " } }
                <span class={classes!("verdict-link", link.is_wrong.then_some("verdict-wrong"))}><b>{ number }</b>{ " " }{ noun }</span>
            </>
        }
    };
    let words = match verdict.chain.is_empty() {
        true => view::first_count(&verdict.numbers),
        false => "",
    };
    html! { <p class="verdict-numbers"><span>{ for view::shown_links(&verdict.chain).into_iter().enumerate().map(link) }</span>{ words }</p> }
}

fn other_promises(verdict: &view::VerdictView) -> Html {
    let line = |line: &view::PromiseLine| {
        let class = classes!("verdict-promise", line.is_broken.then_some("verdict-wrong"));
        html! { <p {class}>{ &line.text }</p> }
    };
    verdict.promise_lines.iter().map(line).collect()
}

/// A lesson and an embedded page do not change their text.
fn repair(props: &VerdictProps) -> Html {
    let is_offered = props.has_why && props.action.is_none();
    match &props.verdict.repair {
        Some(own) if is_offered => offer(own, &props.send),
        _ => html! {},
    }
}

fn action(props: &VerdictProps) -> Html {
    let (language, ask) = (props.language, &props.ask);
    match &props.verdict.action {
        CardAction::None => html! {},
        CardAction::Accept(accepted) => offer(accepted, &props.send),
        CardAction::FindWeakSpot => html! {
            <button type="button" class="offer" onclick={sends(ask, Command::Act("search"))}>{ texts::find_what_breaks(language) }</button>
        },
        CardAction::Explain | CardAction::ExplainWithoutRepair => html! {
            <button type="button" class="offer verdict-why" onclick={sends(ask, Command::SelectTab(TAB))}>
                { texts::why(language) }
                if props.verdict.action == CardAction::ExplainWithoutRepair {
                    <small>{ texts::no_repair_found(language) }</small>
                }
            </button>
        },
    }
}

/// Notes on the verdict, each with buttons for the changes that would help.
pub fn notes(notes: &[NoteView], send: &Callback<ResultMessage>) -> Html {
    html! {
        <ul class="verdict-notes" hidden={notes.is_empty()}>
            { for notes.iter().enumerate().map(|(index, note)| html! {
                <li key={index}><span>{ with_code(&note.text) }</span>{ for note.offers.iter().map(|one| offer_in_note(one, send)) }</li>
            }) }
        </ul>
    }
}

/// The answer to a doubt shows the line that it adds.
fn offer_in_note(view: &OfferView, send: &Callback<ResultMessage>) -> Html {
    match view.offer {
        AdviceAction::AllowDifference(_) | AdviceAction::ForbidDifference(_) => {
            html! { <p class="doubt-answer">{ offer(view, send) }<code>{ &view.text }</code></p> }
        }
        _ => offer(view, send),
    }
}

fn offer(offer: &OfferView, send: &Callback<ResultMessage>) -> Html {
    html! {
        <button type="button" class="offer" title={offer.text.replace('`', "")} aria-haspopup={(offer.offer == AdviceAction::ShowChanges).then_some("dialog")}
             onclick={sends(send, ResultMessage::Accept(offer.offer))}>{ offer.label.replace('`', "") }</button>
    }
}
