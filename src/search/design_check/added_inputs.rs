//! The variants in which a pass can meet another one, although the inputs of the text never do.
//!
//! A further input comes right behind the first or, for a poll that would take both, right after that poll. It is a second event about
//! the same item, or a `rival` of it. The inputs of a text usually just reach a limit, or exceed it by one, so each of the last two also
//! gets a rival of its own.

use super::fault_lengths::{MARGIN, beyond};
use super::rival::{with_rival_of, with_rivals};
use super::second_item::{causes, with_second_event};
use super::variant_text::VariantText;
use crate::base::value::Millis;
use crate::engine::simulation::{Trace, run};
use crate::judge::verdict::{self, judge};
use crate::language::outline::Outline;
use crate::language::parse_if_valid;
use crate::model::program::{PromiseKind, Scenario};
use crate::search::doubt::Inputs;
use crate::search::events_with_fault;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A text with more items gets no further ones.
const COPIED_ITEMS_MAX: usize = 3;

/// Makes the text with a second item this long after the first.
type SecondInput = fn(&str, Millis) -> Option<String>;

pub(super) fn all(design: &VariantText) -> Vec<VariantText> {
    let (program, passes) = (&design.scenario.program, design.passes());
    let slow = Vec::from_iter(passes.iter().filter(|pass| design.can_be_passed(pass)));
    if slow.is_empty() {
        return Vec::new();
    }

    let (mut gaps, mut polls) = (vec![MARGIN], BTreeSet::new());
    for poll in slow
        .iter()
        .filter(|pass| pass.block.polls(program) && polls.insert(pass.block))
    {
        gaps.push(beyond(poll.ends_at - passes[0].begins_at));
    }
    let mut inputs: Vec<(SecondInput, Millis)> = Vec::new();
    for second_input in [with_second_event, with_rivals] {
        inputs.extend(gaps.iter().map(|gap| (second_input, *gap)));
    }
    let mut promises = design.scenario.promises.iter();
    if promises.any(|promise| {
        matches!(
            promise.kind,
            PromiseKind::AtMost(..) | PromiseKind::No(_) | PromiseKind::Value { .. }
        )
    }) {
        inputs.push((|text, gap| with_rival_of(text, gap, 0), MARGIN));
        inputs.push((|text, gap| with_rival_of(text, gap, 1), MARGIN));
    }

    let mut variants: Vec<VariantText> = Vec::new();
    for (second_input, gap) in inputs {
        if let Some(variant) = with_second_item(design, second_input, gap)
            && variants.iter().all(|known| known.text != variant.text)
        {
            variants.push(variant);
        }
    }
    variants
}

/// The added input is a guess, and so must add a cause and keep the promises. Only those about a total may go.
fn with_second_item(subject: &VariantText, second_input: SecondInput, gap: Millis) -> Option<VariantText> {
    let count = items(&subject.scenario, subject.trace());
    if count > COPIED_ITEMS_MAX {
        return None;
    }

    let events_max = events_with_fault(2 * subject.trace().last.event_count());
    let mut text = second_input(&subject.text, gap)?;
    let mut scenario = parse_if_valid(&text)?;
    let mut trace = run(&scenario.program, subject.trace().faults(), events_max);
    let findings = judge(&scenario, &trace.last);
    let is_total = |promise: usize| {
        matches!(
            scenario.promises[promise].kind,
            PromiseKind::Value { .. } | PromiseKind::AtMost(..)
        )
    };
    if !trace.can_be_swept()
        || !findings.iter().all(|finding| is_total(finding.promise))
        || count > 0 && items(&scenario, &trace) <= count
    {
        return None;
    }

    if !findings.is_empty() {
        let outline = Outline::new(&text);
        let broken = outline
            .declared("promise")
            .filter(|promise| findings.iter().any(|finding| finding.line == promise.line));
        text = outline.spliced(broken.map(|promise| (outline.lines(promise), String::new())).collect());
        scenario = parse_if_valid(&text)?;
        trace = run(&scenario.program, subject.trace().faults(), events_max);
    }
    Some(VariantText {
        gap: Some(gap),
        ..VariantText::new(&text, Rc::new(scenario), trace, Inputs::WithSecondItem)
    })
}

fn items(scenario: &Scenario, trace: &Trace) -> usize {
    verdict::assess(scenario, &[], &trace.last, trace.ended)
        .counts
        .iter()
        .map(causes)
        .max()
        .unwrap_or(0)
}
