//! A doubt: one sentence on why a design may be wrong although it keeps its promises at every crash point.
//!
//! A doubt is never a guess. It has a run that shows it, or the line that it is about. If that run breaks a promise, it is more than a
//! doubt: it has a [`TrialFailure`], and the design fails.

use super::comparison::{Change, Difference};
use super::copy_source::CopySource;
use super::doubt_kind::DoubtKind;
use super::trial_failure::TrialFailure;
use crate::base::texts::{self, Language};
use crate::base::translated::Translated;
use crate::base::value::{Millis, Name, Value};
use crate::judge::describe;
use crate::judge::verdict::label::quoted;
use crate::judge::verdict::{self, Finding, Verdict};
use crate::language::edit;
use crate::model::program::product::Clause;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{
    Fault, FindingKind, Point, Program, PromiseKind, RESTART_DEFAULT, Relation, Scenario, Side,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Doubt {
    pub kind: DoubtKind,
    /// The relations, columns, promise or name that it is about. With the kind it identifies a doubt whose lines have moved.
    pub subject: String,
    pub line: u32,
    /// The fault that was added for its run.
    pub fault: Option<Fault>,
    /// The text of its run. `None` if it is only about a line.
    pub text: Option<String>,
    /// Empty unless it is about a difference. Its subject is then the list of their places.
    pub differences: Vec<Difference>,
    /// The way in which its run breaks a promise, if it is about that.
    pub(super) breach: Option<FindingKind>,
    /// Set if its run makes the design fail.
    pub failure: Option<TrialFailure>,
    /// Its run lacks confirms or persistence, which the text does not state.
    pub lacks_safeguard: bool,
    sentence: Translated,
    /// Of its run: "there is a second item and Relay crashes after the publish".
    condition: Translated,
    /// The conditions of a run with a slow step that shows this harm.
    race: Option<Translated>,
}

/// The way in which the text of a run differs from that of the design, apart from its crash.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Condition {
    AsWritten,
    Timing,
    SecondItem,
    CloseItems,
    /// With the time until the restart, which is not the usual one.
    Restart(Millis),
    Shutdown,
    CrashDuringCall,
    /// With the line of the select.
    RowOrder(u32),
    MessageOrder,
    /// This database orders texts as a language does.
    Collation(Name),
    Partitions(Name),
    /// No text can state this order, so its doubt has a line and no run.
    PartitionOrder(Name),
    Product {
        broker: Name,
        /// The words that state its rules.
        rules: String,
        /// False if it hands no message out a second time.
        redelivers: bool,
    },
    /// With the title of the product whose default it is.
    Prefetch(&'static str),
    /// The name of a default that no text can state, so its doubt has a line and no run.
    Rule(&'static str),
    /// A client lacks this safeguard, as it does by default.
    Without(Clause),
    Pause,
    /// With the queue whose attempts it uses up, if it does.
    Outage(Option<Name>),
    WithoutFaults,
    /// With the process that passes the slow one.
    SlowStep {
        passer: Option<String>,
        inputs: Inputs,
    },
    SecondCopy(CopySource),
    Refusal,
    LostReply,
    LostRequest,
}

/// The inputs of the text in which a step is slow.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Inputs {
    AsWritten,
    WithSecondItem,
    /// One comes next to the pass of a poller.
    Moved,
}

/// The harm that a run shows.
pub(super) enum Harm<'a> {
    Breach(&'a Finding),
    /// Never empty.
    Differences(&'a [Difference]),
    /// The run repeats itself for ever.
    Endless,
}

impl Doubt {
    pub(super) fn at_line(
        kind: DoubtKind,
        line: u32,
        subject: &str,
        sentence: impl FnMut(Language) -> String,
    ) -> Doubt {
        Doubt {
            kind,
            subject: subject.to_owned(),
            line,
            fault: None,
            text: None,
            race: None,
            breach: None,
            failure: None,
            lacks_safeguard: false,
            differences: Vec::new(),
            sentence: Translated::new(sentence),
            condition: Translated::default(),
        }
    }

    /// `text` and `scenario` are those of the condition; `line` is one of the design. `holds`: false if its promises say too little.
    pub(super) fn of_run(
        (condition, text, scenario): (&Condition, &str, &Scenario),
        fault: Option<&Fault>,
        harm: &Harm<'_>,
        (line, holds): (u32, bool),
    ) -> Doubt {
        let program = &scenario.program;
        let clause = |language| {
            let clauses = [
                condition.clause(language),
                fault.and_then(|fault| fault_clause(fault, condition, program, language)),
            ];
            match clauses {
                [Some(one), Some(other)] => texts::doubt_both(language, &one, &other),
                [Some(only), None] | [None, Some(only)] => only,
                [None, None] => texts::doubt_if_longer_run(language).to_owned(),
            }
        };
        let sentence = |language| {
            let doubt = harm.sentence(&clause(language), holds, scenario, language);
            match condition {
                Condition::SecondCopy(source) => format!("{doubt} {}", source.sentence(language)),
                _ => doubt,
            }
        };
        Doubt {
            kind: condition.kind(),
            failure: match harm {
                Harm::Breach(finding) => Some(TrialFailure::of(finding, text, scenario)),
                Harm::Endless => Some(TrialFailure::endless()),
                Harm::Differences(_) => None,
            },
            breach: match harm {
                Harm::Breach(finding) => Some(finding.kind),
                Harm::Differences(_) | Harm::Endless => None,
            },
            lacks_safeguard: matches!(condition, Condition::Without(_)),
            race: matches!(condition, Condition::SlowStep { .. }).then(|| Translated::new(clause)),
            subject: harm.subject(scenario),
            line,
            fault: fault.cloned(),
            differences: match harm {
                Harm::Differences(differences) => differences.to_vec(),
                Harm::Breach(_) | Harm::Endless => Vec::new(),
            },
            text: (!matches!(condition, Condition::PartitionOrder(_) | Condition::Rule(_)))
                .then(|| edit::with_only_crash(text, fault)),
            sentence: Translated::new(sentence),
            condition: Translated::new(clause),
        }
    }

    /// Appends the sentence of a cure. `cure` is a key of the message `trial-cure`.
    pub(super) fn with_cure(mut self, cure: Option<&'static str>) -> Doubt {
        if let Some(cure) = cure {
            let sentence = |language| format!("{} {}", self.sentence.get(language), texts::trial_cure(language, cure));
            self.sentence = Translated::new(sentence);
        }
        self
    }

    /// A promise that breaks if an input of the text never happens. `fault` stops that input.
    pub(super) fn of_counted_input(text: &str, line: u32, fault: &Fault) -> Doubt {
        let promise = text.lines().nth(line as usize - 1).unwrap_or_default();
        Doubt::at_line(DoubtKind::LostInput, line, promise.trim(), |language| {
            texts::doubt_counted_input(language, fault, &line)
        })
    }

    /// Shows its run in another text of the same design.
    pub(super) fn show_in(&mut self, text: &str) {
        if self.text.is_some() {
            self.text = Some(edit::with_only_crash(text, self.fault.as_ref()));
        }
    }

    pub(super) fn is_about_endless_work(&self) -> bool {
        self.failure.is_some() && self.breach.is_none()
    }

    /// True if its run has no crash: it comes from a slow step, a second copy or a request that fails.
    pub fn is_without_crash(&self) -> bool {
        (self.fault.as_ref()).is_some_and(|fault| !matches!(fault, Fault::Crash(..) | Fault::Reorder(..)))
    }

    /// True if a slow step is enough to break a promise.
    pub fn breaks_promise_by_race(&self) -> bool {
        self.race.is_some() && self.differences.is_empty()
    }

    /// Says that a race does the same harm. The crash of this doubt then only brings the two passes together.
    pub(super) fn add_race(&mut self, other: &Doubt) {
        let (None, Some(race)) = (&self.race, &other.race) else {
            return;
        };
        self.sentence =
            Translated::new(|language| texts::doubt_also_race(language, &race.get(language), &self.sentence(language)));
        self.race = Some(race.clone());
    }

    /// True if both have one kind and subject, and both or neither break a promise.
    pub(super) fn repeats(&self, other: &Doubt) -> bool {
        self.kind == other.kind && self.subject == other.subject && self.breach.is_some() == other.breach.is_some()
    }

    /// True if it makes the design fail in a way that none of the others does.
    pub(super) fn is_new_failure(&self, others: &[Doubt]) -> bool {
        self.failure.is_some() && !self.is_covered_by(others.iter().filter(|other| other.failure.is_some()))
    }

    /// True if these doubts show the same kind of harm at each of its places. A table stands for its columns.
    pub(super) fn is_covered_by<'d>(&self, others: impl Iterator<Item = &'d Doubt> + Clone) -> bool {
        let is_within = |part: &str, whole: &str| {
            part.strip_prefix(whole)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        self.subject.split(", ").all(|place| {
            let alike = others.clone().filter(|other| other.breach == self.breach);
            let mut known = alike.flat_map(|other| other.subject.split(", "));
            known.any(|known| is_within(place, known) || is_within(known, place))
        })
    }

    /// The verdict of the design, if this trial makes it fail.
    pub fn verdict(&self) -> Option<Verdict> {
        self.failure.as_ref().map(|failure| Verdict::Broken(failure.kind))
    }

    pub fn condition(&self, language: Language) -> &str {
        self.condition.get(language)
    }

    pub fn sentence(&self, language: Language) -> &str {
        self.sentence.get(language)
    }
}

impl Condition {
    fn kind(&self) -> DoubtKind {
        match self {
            Condition::AsWritten => DoubtKind::Difference,
            Condition::Timing => DoubtKind::Timing,
            Condition::SecondItem | Condition::CloseItems => DoubtKind::SecondItem,
            Condition::Restart(..RESTART_DEFAULT) => DoubtKind::Timing,
            Condition::Restart(_) => DoubtKind::LongRestart,
            Condition::Shutdown => DoubtKind::Shutdown,
            Condition::SlowStep { .. } | Condition::Pause => DoubtKind::SlowStep,
            Condition::SecondCopy(_) => DoubtKind::SecondCopy,
            Condition::Refusal => DoubtKind::Refusal,
            Condition::Outage(_) => DoubtKind::Outage,
            Condition::LostReply => DoubtKind::LostReply,
            Condition::LostRequest => DoubtKind::LostRequest,
            Condition::CrashDuringCall => DoubtKind::CrashDuringCall,
            Condition::RowOrder(_)
            | Condition::MessageOrder
            | Condition::Collation(_)
            | Condition::Partitions(_)
            | Condition::PartitionOrder(_) => DoubtKind::Order,
            Condition::Product { .. } | Condition::Prefetch(_) | Condition::Rule(_) | Condition::Without(_) => {
                DoubtKind::Product
            }
            Condition::WithoutFaults => DoubtKind::WithoutFaults,
        }
    }

    /// The key of the message `trial-cure`, for the failures that *Fix it* may have no offer for.
    pub(super) fn cure(&self, harm: &Harm<'_>, scenario: &Scenario) -> Option<&'static str> {
        let breach = match harm {
            Harm::Breach(finding) => Some((finding.kind, &scenario.promises[finding.promise].kind)),
            Harm::Differences(_) | Harm::Endless => None,
        };
        match (self, breach) {
            (Condition::Rule(rule), _) => Some(rule),
            (Condition::Collation(_), _) => Some("collation"),
            (Condition::Without(_), _) => Some("safeguards"),
            (Condition::Product { redelivers: false, .. }, _) => Some("single-delivery"),
            (Condition::Outage(Some(_)), _) => Some("attempts"),
            (Condition::Outage(None), Some((FindingKind::Lost | FindingKind::Stuck, _))) => Some("outage"),
            (Condition::Pause | Condition::MessageOrder, Some((_, PromiseKind::Agree { .. })))
            | (Condition::Pause, Some((FindingKind::OutOfOrder, _)))
            | (Condition::MessageOrder, Some((FindingKind::WrongValue, _))) => Some("version"),
            (Condition::Pause, Some((FindingKind::Duplicate | FindingKind::WrongValue, _))) => Some("claim"),
            (Condition::Restart(time), Some(_)) if *time > RESTART_DEFAULT => Some("time"),
            _ => None,
        }
    }

    fn clause(&self, language: Language) -> Option<String> {
        Some(match self {
            Condition::AsWritten
            | Condition::Restart(_)
            | Condition::Shutdown
            | Condition::CrashDuringCall
            | Condition::SecondCopy(_)
            | Condition::Refusal
            | Condition::Pause
            | Condition::Outage(_)
            | Condition::LostReply
            | Condition::LostRequest => {
                return None;
            }
            Condition::SlowStep { inputs, .. } => match inputs {
                Inputs::AsWritten => return None,
                Inputs::WithSecondItem => texts::doubt_if_second_item(language).to_owned(),
                Inputs::Moved => texts::doubt_if_moved_input(language).to_owned(),
            },
            Condition::Timing => texts::doubt_if_timing(language).to_owned(),
            Condition::SecondItem => texts::doubt_if_second_item(language).to_owned(),
            Condition::CloseItems => texts::doubt_if_close_items(language).to_owned(),
            Condition::RowOrder(line) => texts::doubt_if_row_order(language, line),
            Condition::MessageOrder => texts::doubt_if_message_order(language).to_owned(),
            Condition::Collation(database) => texts::doubt_if_collation(language, database),
            Condition::Partitions(queue) => texts::doubt_if_partitions(language, queue),
            Condition::PartitionOrder(queue) => texts::doubt_if_partition_order(language, queue),
            Condition::Product { broker, rules, .. } => texts::doubt_if_product(language, broker, rules),
            Condition::Prefetch(product) => texts::doubt_if_prefetch(language, product),
            Condition::Rule(rule) => texts::doubt_if_rule(language, rule).to_string(),
            Condition::Without(safeguard) => texts::doubt_if_rule(language, safeguard.text()).to_string(),
            Condition::WithoutFaults => texts::doubt_if_without_faults(language).to_owned(),
        })
    }
}

fn fault_clause(fault: &Fault, condition: &Condition, program: &Program, language: Language) -> Option<String> {
    let location = fault.location();
    let step = location.step()?;
    let who = program.instance_name(program.instance(&step.service, step.instance)?);
    let place = |side| {
        describe::place_in(
            program,
            &Point {
                side,
                step: step.clone(),
            },
            language,
        )
    };
    Some(match (fault, condition) {
        (Fault::Crash(point, _), Condition::Restart(time)) => {
            texts::doubt_if_long_crash(language, &place(point.side), &texts::duration(*time, language), &who)
        }
        (Fault::Crash(point, _), _) => texts::doubt_if_crash(language, &place(point.side), &who),
        (
            Fault::Delay(_, time),
            Condition::SlowStep {
                passer: Some(passer), ..
            },
        ) => {
            let passer = if *passer == who {
                texts::doubt_other_pass(language)
            } else {
                passer
            };
            texts::doubt_if_slow(
                language,
                &passer,
                &place(Side::Before),
                &texts::duration(*time, language),
                &who,
            )
        }
        (Fault::Delay(_, time) | Fault::Pause(_, time), _) => {
            texts::doubt_if_pause(language, &place(Side::Before), &texts::duration(*time, language), &who)
        }
        (Fault::Stop(..), _) => texts::doubt_if_shutdown(language, &place(Side::Before), &who),
        (Fault::Down(party, _, time), Condition::Outage(Some(queue))) => {
            texts::doubt_if_outage(language, party, queue, &texts::duration(*time, language), &who)
        }
        (Fault::DeliverAgain(_), _) => texts::doubt_if_second_copy(language, &who),
        (Fault::Refuse(_), _) => texts::doubt_if_refusal(language, &place(Side::During), &who),
        (Fault::LoseReply(_), _) => texts::doubt_if_lost_reply(language, &place(Side::During), &who),
        (Fault::LoseRequest(_), Condition::Without(_)) => texts::doubt_if_lost_message(language, &who),
        (Fault::LoseRequest(_), _) => texts::doubt_if_lost_request(language, &place(Side::During), &who),
        (Fault::Down(party, _, time), _) => texts::doubt_if_down(
            language,
            party,
            &place(Side::Before),
            &texts::duration(*time, language),
            &who,
        ),
        (Fault::Cut(_, party, _, time), _) => texts::doubt_if_cut(
            language,
            party,
            &place(Side::Before),
            &texts::duration(*time, language),
            &who,
        ),
        _ => return None,
    })
}

impl Harm<'_> {
    /// Of a breach, the relation of the effects. Of differences all places, so that a baseline does not hide a further one.
    fn subject(&self, scenario: &Scenario) -> String {
        let program = &scenario.program;
        let place = |Difference { relation, change }: &Difference| match change {
            Change::Count { .. } => program.relation_name(*relation),
            Change::Value { usual, column, .. } => {
                format!("{}.{}", program.relation_name(*relation), usual.names()[*column])
            }
        };
        match self {
            Harm::Endless => String::new(),
            Harm::Differences(differences) => Vec::from_iter(differences.iter().map(place)).join(", "),
            Harm::Breach(finding) => {
                let effects = scenario.promises[finding.promise].relations().pop();
                program.relation_name(effects.unwrap_or(finding.subject.relation).source())
            }
        }
    }

    /// Names two differences at most. The run shows the others.
    fn sentence(&self, condition: &str, holds: bool, scenario: &Scenario, language: Language) -> String {
        match self {
            Harm::Breach(finding) => {
                texts::trial_breaks(language, &condition, &verdict::sentence(finding, scenario, language))
            }
            Harm::Endless => texts::trial_breaks(language, &condition, &texts::trial_endless(language)),
            Harm::Differences(differences) => {
                let clauses = differences.iter().take(2);
                let clauses = clauses.map(|own| difference(own, &scenario.program, language));
                let harm = clauses
                    .reduce(|one, other| texts::doubt_both(language, &one, &other))
                    .unwrap_or_default();
                match holds {
                    true => texts::doubt_run(language, &condition, &harm),
                    false => texts::doubt_without_promise(language, &condition, &harm),
                }
            }
        }
    }
}

fn difference(Difference { relation, change }: &Difference, program: &Program, language: Language) -> String {
    let place = &describe::relation(program, *relation, language);
    // Of a queue with a receiver, only the messages that are left are compared.
    let is_read = TriggerBlock::all(program).any(|block| block.inputs(program).contains(relation));
    match (change, relation) {
        (Change::Count { usual, found }, _) if usual == found => texts::doubt_other_entries(language, place),
        (Change::Count { usual, found }, Relation::Outside(_)) => texts::doubt_calls(language, found, place, usual),
        (Change::Count { usual, found }, Relation::Queue(_)) if is_read => {
            texts::doubt_messages_left(language, found, place, usual)
        }
        (Change::Count { usual, found }, Relation::Queue(_)) => texts::doubt_messages(language, found, place, usual),
        (Change::Count { usual, found }, _) => texts::doubt_rows(language, found, place, usual),
        (Change::Value { usual, found, column }, _) => {
            let shown = |value: &Value| match value {
                Value::Time(time) => texts::time_of_run(*time, language),
                value => quoted(value),
            };
            let [old, new] = [usual, found].map(|row| shown(&row.values()[*column]));
            texts::doubt_value(language, &usual.names()[*column], &new, place, &old)
        }
    }
}
