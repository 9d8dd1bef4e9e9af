//! A reason: its sentences, the events that show it, and the incidents that it names.
//!
//! All incidents enter a sentence through [`ReasonWords`], which records them. So the checks see exactly those that the reader sees.

use super::trace_query::TraceQuery;
use crate::base::fact::EventId;
use crate::base::sentences::{joined, split_first};
use crate::base::short_names::with_short_uuids;
use crate::base::texts::{self, Language};
use crate::base::value::{Millis, Value};
use crate::judge::describe::{self, StepWords};
use crate::judge::journey::{Entry, ItemId};
use crate::judge::verdict::label::{entry_name, quoted};
use crate::model::expression::Failure;
use crate::model::program::{InstanceId, Party, Relation};
use std::cell::{Cell, RefCell};

/// Makes an `Option<Reason>` of a trace, the events (the decisive one first) and a message of `locales/en/explanations.ftl`. The
/// arguments are methods of [`ReasonWords`], in the order that the message declares.
macro_rules! say {
    ($trace:expr, $events:expr => $message:ident($($word:ident($($argument:expr),*)),* $(,)?) $(,)?) => {
        $crate::judge::why::reason::Reason::new(&$trace, $events, |words| {
            $crate::base::texts::$message(words.language, $(&words.$word($($argument),*)),*).into()
        })
    };
}

/// A text in each language, in the order of [`Language::ALL`].
pub(super) type Sentences = [String; Language::ALL.len()];

#[derive(Clone, Debug, Default)]
pub(super) struct Reason {
    pub sentences: Sentences,
    /// The decisive one first.
    pub events: Vec<EventId>,
    /// Crashes, failed steps, pauses and outages.
    pub incidents: Vec<EventId>,
    pub signs: Vec<Sign>,
    /// The tables, queues and outside parties that the sentences name.
    pub places: Vec<Relation>,
    /// The sentences place a crash during a step.
    pub names_interrupted_step: bool,
}

/// A part of a reason that other reasons build on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sign {
    /// A step fails each time.
    Fails,
    /// The reason is the main cause, so it comes first when combined with others.
    Leads,
    /// No service looks for a row, or changes it. That is normal for the result of finished work.
    Unread,
    /// No cause is known.
    Unknown,
    /// The flaw has this cure, a key of the message `trial-cure`.
    Cure(&'static str),
}

impl Reason {
    /// Returns `None` if the sentence asks for a name that the trace does not have.
    pub fn new(
        trace: &TraceQuery<'_>,
        events: impl IntoIterator<Item = EventId>,
        sentence: impl Fn(&ReasonWords<'_, '_>) -> String,
    ) -> Option<Reason> {
        Reason::in_all_languages(trace, events.into_iter().collect(), &sentence)
    }

    /// Not generic, or each of several hundred sentences would have a copy of it.
    fn in_all_languages(
        trace: &TraceQuery<'_>,
        events: Vec<EventId>,
        sentence: &dyn Fn(&ReasonWords<'_, '_>) -> String,
    ) -> Option<Reason> {
        let (named, is_whole) = (RefCell::default(), Cell::new(true));
        let sentences = Language::ALL.map(|language| {
            named.take();
            let words = ReasonWords {
                trace,
                language,
                named: &named,
                is_whole: &is_whole,
            };
            let sentence = trace
                .journeys
                .uuid_names()
                .in_sentence(&sentence(&words), trace.program, language);
            with_short_uuids(&describe::with_capitals(&sentence))
        });
        is_whole.get().then(|| Reason {
            sentences,
            events,
            ..named.into_inner()
        })
    }

    /// Appends the sentences and events of another reason.
    pub fn and(mut self, next: Option<Reason>) -> Reason {
        let Some(next) = next else { return self };
        for (sentence, more) in self.sentences.iter_mut().zip(&next.sentences) {
            // Two reasons can rest on the same failure, which is said once.
            if !sentence.contains(more.trim_end_matches('.')) {
                *sentence = [sentence.as_str(), more].join(" ").trim().to_owned();
            }
        }
        self.events.extend(next.events);
        self.incidents.extend(next.incidents);
        self.signs.extend(next.signs);
        self.places.extend(next.places);
        self.names_interrupted_step |= next.names_interrupted_step;
        self
    }

    /// Puts the sentences of another reason first. The decisive event stays.
    pub fn led_by(self, first: Option<Reason>) -> Reason {
        let Some(first) = first else { return self };
        let events = [self.events.as_slice(), &first.events].concat();
        let both = first.and(Some(self));
        Reason { events, ..both }
    }

    /// Begins with the reason that triggered this one, in the same sentence: a phone shows only one.
    pub fn after(mut self, before: Option<Reason>) -> Reason {
        if let Some(before) = before.as_ref().filter(|before| !self.says(before)) {
            for (sentence, trigger) in self.sentences.iter_mut().zip(&before.sentences) {
                *sentence = joined(trigger, sentence);
            }
        }
        self.and(before)
    }

    /// Makes one sentence of all.
    pub fn into_one_sentence(mut self) -> Reason {
        for text in &mut self.sentences {
            while let (first, rest) = split_first(text)
                && !rest.is_empty()
            {
                *text = joined(first, rest);
            }
        }
        self
    }

    /// True if its sentences already contain those of another reason.
    pub fn says(&self, other: &Reason) -> bool {
        self.sentences[0].contains(other.sentences[0].trim_end_matches('.'))
    }

    /// Records an incident that the sentence mentions without an argument, as in "was paused".
    pub fn naming(mut self, incident: EventId) -> Reason {
        self.incidents.push(incident);
        self
    }

    pub fn and_shows(mut self, event: EventId) -> Reason {
        self.events.push(event);
        self
    }

    pub fn cured_by(self, cure: &'static str) -> Option<Reason> {
        Some(self.showing(Sign::Cure(cure)))
    }

    pub fn showing(mut self, sign: Sign) -> Reason {
        self.signs.push(sign);
        self
    }
}

/// An event, an instance, or a step that has no event.
pub(super) trait Actor: Copy {
    fn resolve(self, trace: &TraceQuery<'_>) -> (Option<InstanceId>, Option<u16>);
}

impl Actor for EventId {
    fn resolve(self, trace: &TraceQuery<'_>) -> (Option<InstanceId>, Option<u16>) {
        (trace.who(self), trace.step_of(self))
    }
}

impl Actor for InstanceId {
    fn resolve(self, _: &TraceQuery<'_>) -> (Option<InstanceId>, Option<u16>) {
        (Some(self), None)
    }
}

impl Actor for (InstanceId, u16) {
    fn resolve(self, _: &TraceQuery<'_>) -> (Option<InstanceId>, Option<u16>) {
        (Some(self.0), Some(self.1))
    }
}

/// The names of a run in one language.
pub(super) struct ReasonWords<'a, 's> {
    pub trace: &'a TraceQuery<'s>,
    pub language: Language,
    named: &'a RefCell<Reason>,
    is_whole: &'a Cell<bool>,
}

impl ReasonWords<'_, '_> {
    pub fn needed(&self, word: Option<String>) -> String {
        self.is_whole.set(self.is_whole.get() && word.is_some());
        word.unwrap_or_default()
    }

    pub fn who(&self, actor: impl Actor) -> String {
        let (instance, _) = actor.resolve(self.trace);
        self.needed(instance.map(|instance| self.trace.program.instance_name(instance)))
    }

    /// As [`ReasonWords::who`], for the subject of a clause about another pass than that of `beside`.
    pub fn rival(&self, actor: impl Actor, beside: impl Actor) -> String {
        match actor.resolve(self.trace).0 == beside.resolve(self.trace).0 {
            true => texts::why_other_pass(self.language, &self.who(actor)),
            false => self.who(actor),
        }
    }

    /// Adds the item that these words are about, if there is one.
    pub fn for_other(&self, item: Option<ItemId>, words: String) -> String {
        let name = item.map(|item| self.trace.journeys.name(item, self.language));
        name.map_or(words.clone(), |name| texts::why_for_other(self.language, &name, &words))
    }

    pub fn place(&self, relation: Relation) -> String {
        self.named.borrow_mut().places.push(relation);
        describe::relation(self.trace.program, relation, self.language)
    }

    pub fn party(&self, party: Party) -> String {
        describe::party(self.trace.program, party, self.language)
    }

    /// A step in words, after a verb.
    pub fn step(&self, step: impl Actor) -> String {
        self.of_step(step, |words| words.object(self.language))
    }

    /// A step in words, after a preposition.
    pub fn noun(&self, step: impl Actor) -> String {
        self.of_step(step, |words| words.noun(self.language))
    }

    fn of_step(&self, step: impl Actor, word: impl Fn(StepWords<'_>) -> String) -> String {
        let (instance, step) = step.resolve(self.trace);
        let words = || StepWords::in_service(self.trace.program, self.trace.service(instance?)?, step?);
        self.needed(words().map(word))
    }

    /// As [`ReasonWords::step`], for a step that has run before.
    pub fn again(&self, step: EventId) -> String {
        let service = |id| self.trace.service(self.trace.who(id)?);
        let name = |id| service(id)?.steps.get(usize::from(self.trace.step_of(id)?));
        let is_repeated = self.trace.since(0).any(|(id, _)| id < step && name(id) == name(step));
        self.needed(is_repeated.then(|| self.step(step)))
    }

    pub fn note_incident(&self, incident: EventId) {
        self.named.borrow_mut().incidents.push(incident);
    }

    /// Notes that the sentence places a crash during a step.
    pub fn note_interrupted_step(&self) {
        self.named.borrow_mut().names_interrupted_step = true;
    }

    /// The sentences of another reason.
    pub fn reason(&self, reason: &Reason) -> String {
        let mut named = self.named.borrow_mut();
        named.incidents.extend(&reason.incidents);
        named.places.extend(&reason.places);
        named.names_interrupted_step |= reason.names_interrupted_step;
        self.quote(reason)
    }

    /// The sentences of a reason from another run. Its incidents were checked there and are not recorded.
    pub fn quote(&self, reason: &Reason) -> String {
        reason.sentences[self.language as usize].clone()
    }

    /// "order 1003".
    pub fn entry(&self, relation: Relation, key: &Value) -> String {
        let journeys = self.trace.journeys;
        if let Some(item) = journeys.caused_by(relation, key) {
            return journeys.name(item, self.language);
        }
        match journeys.uuid_names().get(&key.to_string()) {
            Some(item) => item.of_entry_in(relation, self.trace.program, self.language),
            None => entry_name(self.trace.program, relation, key, self.language),
        }
    }

    pub fn row(&self, row: Entry) -> String {
        self.needed(self.trace.key(row).map(|key| self.entry(row.relation, &key)))
    }

    pub fn value(&self, value: &Value) -> String {
        quoted(value)
    }

    pub fn error(&self, failure: &Failure) -> String {
        describe::failure(failure, self.language)
    }

    pub fn lease(&self) -> &'static str {
        self.trace.journeys.lease_word(self.language)
    }

    pub fn duration(&self, time: Millis) -> String {
        texts::duration(time, self.language)
    }

    /// A number, or the name of a column.
    pub fn plain<T>(&self, word: T) -> T {
        word
    }
}
