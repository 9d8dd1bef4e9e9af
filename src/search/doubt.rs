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
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, FindingKind, Point, Program, PromiseKind, Relation, Scenario, Side};

/// The restart of a deployment that hangs. A promise that only a longer one breaks is a doubt.
pub(super) const LONG_RESTART: i64 = 600_000;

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
    sentence: Translated,
    /// Of its run: "there is a second item and Relay crashes after the publish".
    condition: Translated,
    /// The conditions of a run with a slow step that shows this harm.
    race: Option<Translated>,
}

/// The way in which the text of a run differs from that of the design, apart from its crash.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Case {
    AsWritten,
    Timing,
    SecondItem,
    CloseItems,
    LongRestart(Millis),
    CrashDuringCall,
    /// With the line of the select.
    RowOrder(u32),
    MessageOrder,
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
    LongPause,
    /// With the queue whose attempts it uses up.
    Outage(Name),
    WithoutFaults,
    /// With the process that passes the slow one.
    SlowStep {
        passer: String,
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
            differences: Vec::new(),
            sentence: Translated::new(sentence),
            condition: Translated::default(),
        }
    }

    /// `text` and `scenario` are those of the case; `line` is one of the design. `holds`: false if its promises say too little.
    pub(super) fn of_run(
        (case, text, scenario): (&Case, &str, &Scenario),
        fault: Option<&Fault>,
        harm: &Harm<'_>,
        (line, holds): (u32, bool),
    ) -> Doubt {
        let program = &scenario.program;
        let condition = |language| {
            let conditions = [
                case.clause(language),
                fault.and_then(|fault| fault_clause(fault, case, program, language)),
            ];
            match conditions {
                [Some(one), Some(other)] => texts::doubt_both(language, &one, &other),
                [Some(only), None] | [None, Some(only)] => only,
                [None, None] => texts::doubt_if_longer_run(language).to_owned(),
            }
        };
        let sentence = |language| {
            let doubt = harm.sentence(&condition(language), holds, scenario, language);
            match (case, case.cure(harm, scenario)) {
                (Case::SecondCopy(source), _) => format!("{doubt} {}", source.sentence(language)),
                (_, Some(cure)) => format!("{doubt} {}", texts::trial_cure(language, cure)),
                (_, None) => doubt,
            }
        };
        let needs_longer_restart = fault.is_some() && matches!(case, Case::LongRestart(time) if *time > LONG_RESTART);
        Doubt {
            kind: case.kind(),
            failure: match harm {
                _ if needs_longer_restart => None,
                Harm::Breach(finding) => Some(TrialFailure::of(finding, text, scenario)),
                Harm::Endless => Some(TrialFailure::endless()),
                Harm::Differences(_) => None,
            },
            breach: match harm {
                Harm::Breach(finding) => Some(finding.kind),
                Harm::Differences(_) | Harm::Endless => None,
            },
            race: matches!(case, Case::SlowStep { .. }).then(|| Translated::new(condition)),
            subject: harm.subject(scenario),
            line,
            fault: fault.cloned(),
            differences: match harm {
                Harm::Differences(differences) => differences.to_vec(),
                Harm::Breach(_) | Harm::Endless => Vec::new(),
            },
            text: (!matches!(case, Case::PartitionOrder(_) | Case::Rule(_)))
                .then(|| edit::with_only_crash(text, fault)),
            sentence: Translated::new(sentence),
            condition: Translated::new(condition),
        }
    }

    /// True if its run has no crash: it comes from a slow step, a second copy or a request that fails.
    pub fn is_without_crash(&self) -> bool {
        let is_race = matches!(
            self.fault,
            Some(Fault::Delay(..) | Fault::Pause(..) | Fault::DeliverAgain(_))
        );
        is_race || self.fault.as_ref().is_some_and(fails_request)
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

impl Case {
    fn kind(&self) -> DoubtKind {
        match self {
            Case::AsWritten => DoubtKind::Difference,
            Case::Timing => DoubtKind::Timing,
            Case::SecondItem | Case::CloseItems => DoubtKind::SecondItem,
            Case::LongRestart(_) => DoubtKind::LongRestart,
            Case::SlowStep { .. } | Case::LongPause => DoubtKind::SlowStep,
            Case::SecondCopy(_) => DoubtKind::SecondCopy,
            Case::Refusal => DoubtKind::Refusal,
            Case::Outage(_) => DoubtKind::Outage,
            Case::LostReply => DoubtKind::LostReply,
            Case::LostRequest => DoubtKind::LostRequest,
            Case::CrashDuringCall => DoubtKind::CrashDuringCall,
            Case::RowOrder(_) | Case::MessageOrder | Case::Partitions(_) | Case::PartitionOrder(_) => DoubtKind::Order,
            Case::Product { .. } | Case::Prefetch(_) | Case::Rule(_) => DoubtKind::Product,
            Case::WithoutFaults => DoubtKind::WithoutFaults,
        }
    }

    /// The key of the message `trial-cure`, for the failures that *Fix it* may have no offer for.
    fn cure(&self, harm: &Harm<'_>, scenario: &Scenario) -> Option<&'static str> {
        let breach = match harm {
            Harm::Breach(finding) => Some((finding.kind, &scenario.promises[finding.promise].kind)),
            Harm::Differences(_) | Harm::Endless => None,
        };
        match (self, breach) {
            (Case::Rule(rule), _) => Some(rule),
            (Case::Product { redelivers: false, .. }, _) => Some("single-delivery"),
            (Case::LongPause | Case::MessageOrder, Some((_, PromiseKind::Agree { .. })))
            | (Case::LongPause, Some((FindingKind::OutOfOrder, _)))
            | (Case::MessageOrder, Some((FindingKind::WrongValue, _))) => Some("version"),
            (Case::LongPause, Some((FindingKind::Duplicate | FindingKind::WrongValue, _))) => Some("claim"),
            _ => None,
        }
    }

    fn clause(&self, language: Language) -> Option<String> {
        Some(match self {
            Case::AsWritten
            | Case::LongRestart(_)
            | Case::CrashDuringCall
            | Case::SecondCopy(_)
            | Case::Refusal
            | Case::LongPause
            | Case::Outage(_)
            | Case::LostReply
            | Case::LostRequest => {
                return None;
            }
            Case::SlowStep { inputs, .. } => match inputs {
                Inputs::AsWritten => return None,
                Inputs::WithSecondItem => texts::doubt_if_second_item(language).to_owned(),
                Inputs::Moved => texts::doubt_if_moved_input(language).to_owned(),
            },
            Case::Timing => texts::doubt_if_timing(language).to_owned(),
            Case::SecondItem => texts::doubt_if_second_item(language).to_owned(),
            Case::CloseItems => texts::doubt_if_close_items(language).to_owned(),
            Case::RowOrder(line) => texts::doubt_if_row_order(language, line),
            Case::MessageOrder => texts::doubt_if_message_order(language).to_owned(),
            Case::Partitions(queue) => texts::doubt_if_partitions(language, queue),
            Case::PartitionOrder(queue) => texts::doubt_if_partition_order(language, queue),
            Case::Product { broker, rules, .. } => texts::doubt_if_product(language, broker, rules),
            Case::Prefetch(product) => texts::doubt_if_prefetch(language, product),
            Case::Rule(rule) => texts::doubt_if_rule(language, rule).to_string(),
            Case::WithoutFaults => texts::doubt_if_without_faults(language).to_owned(),
        })
    }
}

fn fault_clause(fault: &Fault, case: &Case, program: &Program, language: Language) -> Option<String> {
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
    Some(match (fault, case) {
        (Fault::Crash(point, _), Case::LongRestart(time)) => {
            texts::doubt_if_long_crash(language, &place(point.side), &texts::duration(*time, language), &who)
        }
        (Fault::Crash(point, _), _) => texts::doubt_if_crash(language, &place(point.side), &who),
        (Fault::Delay(_, time), Case::SlowStep { passer, .. }) => {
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
        (Fault::Down(party, _, time), Case::Outage(queue)) => {
            texts::doubt_if_outage(language, party, queue, &texts::duration(*time, language), &who)
        }
        (Fault::DeliverAgain(_), _) => texts::doubt_if_second_copy(language, &who),
        (Fault::Refuse(_), _) => texts::doubt_if_refusal(language, &place(Side::During), &who),
        (Fault::LoseReply(_), _) => texts::doubt_if_lost_reply(language, &place(Side::During), &who),
        (Fault::LoseRequest(_), _) => texts::doubt_if_lost_request(language, &place(Side::During), &who),
        (Fault::Down(..), _) => texts::doubt_if_unreachable(language, &place(Side::During), &who),
        _ => return None,
    })
}

/// True for a fault that gives the sender of a request an error.
pub(super) fn fails_request(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::LoseReply(_) | Fault::LoseRequest(_) | Fault::Refuse(_) | Fault::Down(..)
    )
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
