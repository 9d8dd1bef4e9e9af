//! The promises of a design in plain words, and those that a change has weakened or removed.

use super::DesignWords;
use crate::base::texts;
use crate::change::edits::reading::words::head_of;
use crate::judge::verdict::{allowed_by, number_of, number_of_effects, the_entry};
use crate::language::outline::{Block, Word, Words};
use crate::model::program::{EffectCount, FindingKind, Promise, PromiseKind, Relation};

impl DesignWords<'_> {
    /// The promises about one cause share a sentence: "For each booking: exactly 1 invoice, at most 1 call to mailer."
    pub fn promises(&self) -> Vec<String> {
        let (editable, language) = (&self.editable, self.language);
        let mut sentences: Vec<(Option<String>, String)> = Vec::new();
        for (promise, block) in editable.scenario.promises.iter().zip(editable.declared("promise")) {
            let PromiseKind::Each { cause, .. } = &promise.kind else {
                sentences.push((None, self.other_promise(promise, block)));
                continue;
            };
            let causes = self.with_condition(self.noun(cause.relation), &promise.condition);
            let effects = self.effects(promise, block) + &self.excuses(promise, block);
            match sentences.iter_mut().find(|(known, _)| known.as_ref() == Some(&causes)) {
                Some((_, earlier)) => *earlier += &format!(", {effects}"),
                None => sentences.push((Some(causes), effects)),
            }
        }
        let sentence = |(causes, text): (Option<String>, String)| match causes {
            Some(causes) => texts::review_promise_each(language, &causes, &text),
            None => format!("{text}."),
        };
        sentences.into_iter().map(sentence).collect()
    }

    /// "exactly 1 invoice".
    fn effects(&self, promise: &Promise, block: &Block<'_>) -> String {
        let PromiseKind::Each {
            count, cause, effect, ..
        } = &promise.kind
        else {
            return String::new();
        };
        let (editable, language) = (&self.editable, self.language);
        let one = number_of_effects(
            &editable.scenario.program,
            1,
            [cause.relation, effect.relation],
            language,
        );
        let (head, _) = head_of(block);
        let one = self.with_condition(one, &editable.code(head.behind("where").unwrap_or_default()));
        let amount = match count {
            EffectCount::One => "exactly",
            EffectCount::AtMostOne => "most",
            EffectCount::AtLeastOne => "least",
        };
        texts::review_promise_amount(language, amount, &one).to_string()
    }

    fn excuses(&self, promise: &Promise, block: &Block<'_>) -> String {
        if let Some((_, status)) = promise.excusing_status(&self.editable.scenario.program) {
            return format!(" {}", texts::review_promise_unless_status(self.language, status));
        }
        let sets = block.children.iter().filter(|line| line.is("unless"));
        String::from_iter(sets.map(|line| {
            format!(
                " {}",
                texts::review_promise_unless(self.language, &self.with_tables(promise, &self.set(&line.words[1..])))
            )
        }))
    }

    fn other_promise(&self, promise: &Promise, block: &Block<'_>) -> String {
        let (editable, language) = (&self.editable, self.language);
        let program = &editable.scenario.program;
        let (words, _) = head_of(block);
        let name = |relation: Relation| format!("`{}`", program.relation_name(relation));
        let text = match &promise.kind {
            PromiseKind::No(set) if let Some(statuses) = promise.final_statuses(program) => {
                let statuses = Vec::from_iter(statuses.into_iter().map(|status| &**status));
                texts::review_promise_statuses(language, &self.noun(set.relation), &statuses.join("`, `"))
            }
            PromiseKind::No(set) => texts::review_promise_at_most(
                language,
                &0_usize,
                &self.with_condition(name(set.relation), &promise.condition),
            ),
            PromiseKind::AtMost(count, set) => texts::review_promise_at_most(
                language,
                &usize::try_from(*count).unwrap_or(0),
                &self.with_condition(name(set.relation), &promise.condition),
            ),
            PromiseKind::InOrder { set, .. } => {
                let order = words.behind("in order of").unwrap_or_default();
                let by = editable.code(&order[..order.locate("per").map_or(order.len(), |per| per.start)]);
                let per = order
                    .behind("per")
                    .map(|per| format!(" {}", texts::review_promise_per(language, &editable.code(per))));
                texts::review_promise_order(language, &by, &name(set.relation)) + &per.unwrap_or_default()
            }
            PromiseKind::Agree { effect, cause, .. } => {
                let agreement = texts::review_promise_agrees(language, &name(effect.relation), &name(cause.relation));
                let compared = words
                    .behind("comparing")
                    .map(|condition| format!(": `{}`", self.with_tables(promise, &editable.code(condition))));
                agreement + &compared.unwrap_or_default()
            }
            PromiseKind::Value { .. } | PromiseKind::Each { .. } => {
                texts::review_promise_value(language, &promise.condition)
            }
        };
        text + &self.excuses(promise, block)
    }

    /// "booking", or "row in trips".
    fn noun(&self, relation: Relation) -> String {
        let one = number_of(&self.editable.scenario.program, 1, relation, self.language);
        one.trim_start_matches("1 ").to_owned()
    }

    /// A condition of a promise names its two sides by their tables.
    fn with_tables(&self, promise: &Promise, condition: &str) -> String {
        let (program, relations) = (&self.editable.scenario.program, promise.relations());
        let sides = ["cause.", "effect."].into_iter().zip(relations);
        sides.fold(condition.to_owned(), |text, (side, relation)| {
            text.replace(side, &format!("{}.", program.relation_name(relation)))
        })
    }

    fn set(&self, words: &[Word<'_>]) -> String {
        let name = &words[..words.locate("where").map_or(words.len(), |filter| filter.start)];
        let condition = self.editable.code(words.behind("where").unwrap_or_default());
        self.with_condition(format!("`{}`", self.editable.code(name)), &condition)
    }

    fn with_condition(&self, entries: String, condition: &str) -> String {
        match condition.is_empty() {
            true => entries,
            false => texts::count_where(self.language, &entries, &format!("`{condition}`")),
        }
    }

    /// A sentence for each promise that now allows a loss or a repeat, and for each that covers fewer cases or is gone.
    pub fn accepted_risks(&self, before: &DesignWords<'_>) -> Vec<String> {
        let (now, earlier, language) = (self.editable.scenario, before.editable.scenario, self.language);
        let mut risks = Vec::new();
        for old in &earlier.promises {
            let names = Vec::from_iter(
                old.relations()
                    .into_iter()
                    .map(|relation| earlier.program.relation_name(relation)),
            );
            let has_names = |promise: &&Promise| {
                let relations = promise.relations().into_iter();
                relations
                    .map(|relation| now.program.relation_name(relation))
                    .eq(names.iter().cloned())
            };
            let kept = Vec::from_iter(now.promises.iter().filter(has_names));
            let Some(first) = kept.first() else {
                risks.extend(
                    names
                        .last()
                        .map(|name| texts::review_risk(language, name, "removed").to_string()),
                );
                continue;
            };
            let excuses_more = |new: &&Promise| {
                new.unless.len() > old.unless.len() || old.condition.is_empty() && !new.condition.is_empty()
            };
            if let Some(name) = names.last().filter(|_| kept.iter().all(excuses_more)) {
                risks.push(texts::review_risk(language, name, "excused").to_string());
            }
            let is_weakened = kept.iter().all(|promise| allowed_by(promise) != allowed_by(old));
            if let (Some(allowed), Some(effect), true) = (allowed_by(first), first.relations().pop(), is_weakened) {
                let harm = if allowed == FindingKind::Lost { "lost" } else { "twice" };
                risks.push(texts::review_risk(language, &the_entry(&now.program, effect, language), harm).to_string());
            }
        }
        risks.dedup();
        risks
    }
}
