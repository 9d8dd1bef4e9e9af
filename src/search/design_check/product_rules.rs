//! Trials with the defaults of real products that a run does not follow.
//!
//! A text can state the rules of a broker that is only named after a product, and the default `prefetch`; these trials have a text.
//! The others change a rule of the engine, so their failure has a line, and a sentence with the cure.

use super::database_rules::{mysql_databases, mysql_line};
use super::trials::{ChangeRule, Trial, TrialSource, set_rule};
use crate::language::outline::{Block, Words};
use crate::language::product_choice::set_product;
use crate::language::{other_broker_named, parse_if_valid};
use crate::model::program::product::{self, Product};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::settings::OtherRule;
use crate::model::program::{Fault, Instruction, Program, Relation, Request, TriggerKind};
use crate::model::sql::{MySqlRule, Statement};
use crate::search::doubt::Condition;
use std::rc::Rc;

pub(super) struct ProductRule {
    /// Key of the messages `doubt-if-rule` and `trial-cure`.
    pub name: &'static str,
    /// The line for which it can matter.
    line: fn(&TrialSource<'_>) -> Option<u32>,
    pub change: ChangeRule,
    /// It is tried with the default `prefetch` of the product.
    needs_prefetch: bool,
}

/// These are also tried in races.
pub(super) static MYSQL_RULES: [ProductRule; 2] = [
    ProductRule {
        name: "mysql-duplicate-key",
        needs_prefetch: false,
        line: |source| mysql_line(source.outline.text, source.scenario, "mysql-duplicate-key"),
        change: |program, text| set_mysql_rule(program, text, MySqlRule::DuplicateKey),
    },
    ProductRule {
        name: "mysql-repeatable-read",
        needs_prefetch: false,
        line: |source| mysql_line(source.outline.text, source.scenario, "mysql-repeatable-read"),
        change: |program, text| set_mysql_rule(program, text, MySqlRule::RepeatableRead),
    },
];

static RULES: [ProductRule; 6] = [
    ProductRule {
        name: "prefetched",
        needs_prefetch: true,
        line: |source| {
            // A crash ends the process together with its connection.
            source.trace.faults().first()?;
            let mut receivers = receivers(source, "rabbitmq");
            Some(
                receivers
                    .find(|own| own.prefetches() && own.gets_several(source))?
                    .line
                    .line,
            )
        },
        change: |program, _| set_rule(program, OtherRule::KeepsPrefetched),
    },
    ProductRule {
        name: "open-messages",
        needs_prefetch: false,
        line: |source| {
            let program = &source.scenario.program;
            let can_skip = |block: TriggerBlock| {
                let mut code = block.range(program).map(|pc| &block.service(program).code[pc as usize]);
                code.any(|own| matches!(own, Instruction::Unless { .. } | Instruction::Jump(_)))
            };
            let mut receivers = receivers(source, "rabbitmq");
            Some(
                receivers
                    .find(|own| own.states_prefetch() && can_skip(own.block))?
                    .line
                    .line,
            )
        },
        change: |program, _| set_rule(program, OtherRule::CountsOpenMessages),
    },
    ProductRule {
        name: "abandon",
        needs_prefetch: false,
        line: |source| Some(receivers(source, "servicebus").next()?.line.line),
        change: |program, _| set_rule(program, OtherRule::Abandons),
    },
    ProductRule {
        name: "lock-after-crash",
        needs_prefetch: false,
        line: |source| Some(receivers(source, "servicebus").next()?.line.line),
        change: |program, _| {
            let queues = &mut Rc::make_mut(&mut program.settings).queues;
            queues.iter_mut().for_each(|own| own.lease_ends_with_connection = false);
        },
    },
    ProductRule {
        name: "lock-in-cut",
        needs_prefetch: false,
        line: |source| {
            let databases = &source.scenario.program.databases;
            let cuts_database = |fault: &Fault| matches!(fault, Fault::Cut(one, other, ..) if databases.iter().any(|own| [one, other].contains(&&own.name)));
            let mut lines = source.scenario.faults.iter();
            Some(lines.find(|line| cuts_database(&line.fault))?.line)
        },
        change: |program, _| set_rule(program, OtherRule::KeepsSessionInCut),
    },
    ProductRule {
        name: "batch",
        needs_prefetch: false,
        line: |source| {
            let mut services = source.scenario.program.services.iter();
            services.find_map(|service| {
                let mut requests = service.requests();
                let (_, line, _) = requests.find(|(step, line, request)| {
                    matches!(request, Request::Sql { statement, .. } if !matches!(statement, Statement::Select(_)))
                        && service.has_entries(*step, *line)
                })?;
                Some(line)
            })
        },
        change: |program, _| set_rule(program, OtherRule::AtomicBatches),
    },
];

fn set_mysql_rule(program: &mut Program, text: &str, rule: MySqlRule) {
    for database in mysql_databases(text, program) {
        program.databases[usize::from(database)].mysql_rule = Some(rule);
    }
}

/// The rules that no text can state.
pub(super) fn other_rules(source: &TrialSource<'_>) -> Vec<Trial> {
    let trial = |rule: &ProductRule| {
        let line = (rule.line)(source)?;
        let prefetching = rule.needs_prefetch.then(|| with_default_prefetch(source)).flatten();
        let text = prefetching.map_or_else(|| source.outline.text.to_owned(), |(text, ..)| text);
        Some(Trial {
            rule: Some(rule.change),
            compares: false,
            ..Trial::new(Condition::Rule(rule.name), text, Some(line))
        })
    };
    RULES.iter().chain(&MYSQL_RULES).filter_map(trial).collect()
}

/// For a receiver that leaves its `prefetch` to a product which fetches many messages.
pub(super) fn default_prefetch(source: &TrialSource<'_>) -> Vec<Trial> {
    let trial = |(text, line, product): (String, u32, &'static Product)| Trial {
        compares: false,
        ..Trial::new(Condition::Prefetch(product.title), text, Some(line))
    };
    Vec::from_iter(with_default_prefetch(source).map(trial))
}

/// The text that states these defaults, with the line and the product of the first.
fn with_default_prefetch(source: &TrialSource<'_>) -> Option<(String, u32, &'static Product)> {
    let mut open = Vec::from_iter(receivers(source, ""));
    open.retain(|own| !own.states_prefetch() && own.gets_several(source));
    let splices = open.iter().filter_map(|own| {
        let prefetch = own.product.client().prefetch?;
        Some((own, source.outline.stating_prefetch(own.line, prefetch)?))
    });
    let (changed, splices): (Vec<&Receiver<'_>>, Vec<_>) = splices.unzip();
    let first = changed.first()?;
    Some((source.outline.spliced(splices), first.line.line, first.product))
}

/// A `receive` block whose broker has a product.
struct Receiver<'s> {
    block: TriggerBlock,
    line: &'s Block<'s>,
    queue: u16,
    prefetch: u32,
    product: &'static Product,
}

impl Receiver<'_> {
    fn states_prefetch(&self) -> bool {
        self.line.words.get(2..).is_some_and(|words| words.has("prefetch"))
    }

    fn prefetches(&self) -> bool {
        self.prefetch > 1 || !self.states_prefetch()
    }

    fn gets_several(&self, source: &TrialSource<'_>) -> bool {
        source.trace.last.facts(Relation::Queue(self.queue)).len() > 1
    }
}

/// Those of the products whose name begins so.
fn receivers<'s>(source: &'s TrialSource<'_>, family: &'s str) -> impl Iterator<Item = Receiver<'s>> {
    let program = &*source.scenario.program;
    TriggerBlock::all(program).filter_map(move |block| {
        let TriggerKind::Receive { queue, prefetch, .. } = *block.kind(program) else {
            return None;
        };
        let product = program.product_of(queue);
        Some(Receiver {
            block,
            product: product.filter(|product| product.name.starts_with(family))?,
            line: source.statement(block.service(program).triggers[usize::from(block.trigger)].line)?,
            queue,
            prefetch,
        })
    })
}

/// For a broker that has the name of a product, and not its rules.
pub(super) fn named_products(source: &TrialSource<'_>) -> Vec<Trial> {
    let trial = |broker: &Block<'_>| {
        let (condition, text) = like_simulated(source, broker).or_else(|| like_other(source, broker))?;
        Some(Trial::new(condition, text, Some(broker.line)))
    };
    let brokers = source.outline.declared("broker");
    brokers
        .filter(|broker| !broker.words.has("like"))
        .filter_map(trial)
        .collect()
}

fn like_simulated(source: &TrialSource<'_>, broker: &Block<'_>) -> Option<(Condition, String)> {
    let name = broker.name().to_lowercase().replace('_', "-");
    // Only JetStream has acknowledgements, and its users call it NATS too.
    let is_jetstream = name == "nats" && acknowledges(source);
    let named = product::find(if is_jetstream { "jetstream" } else { &name });
    let named = named.or_else(|| product::mentioned_in(&name))?;
    // `sqs` with `grouped` is the FIFO queue of that family.
    let family = product::all().iter().filter(|own| own.name.starts_with(named.name));
    let texts = [named].into_iter().chain(family).filter_map(|own| {
        let text = set_product(source.outline.text, broker.name(), Some(own.name))?;
        Some((parse_if_valid(&text)?.notes.len(), own.name, text))
    });
    let (_, product, text) = texts.min_by_key(|(unsupported, ..)| *unsupported)?;
    let condition = Condition::Product {
        broker: broker.name().into(),
        rules: format!("like {product}"),
        redelivers: true,
    };
    Some((condition, text))
}

/// The rules with which a queue hands no message out again.
const SINGLE_DELIVERY: [&str; 2] = ["attempts 1 ", "at most once"];

/// A product that is not simulated gets the rules of its advice, where the text states no others.
fn like_other(source: &TrialSource<'_>, broker: &Block<'_>) -> Option<(Condition, String)> {
    let clauses = clauses(other_broker_named(broker.name(), acknowledges(source))?);
    let mut additions = Vec::new();
    for line in broker.children.iter().filter(|line| line.is("queue")) {
        let stated = line.words.get(2..)?;
        let is_open = |clause: &&str| match clause.split(' ').next().unwrap_or_default() {
            // A queue with a lease hands its messages out again.
            word @ ("attempts" | "at") => !stated.has(word) && !stated.has("lease"),
            word => !stated.has(word),
        };
        let open = Vec::from_iter(clauses.iter().map(String::as_str).filter(is_open));
        additions.extend((!open.is_empty()).then(|| (line, open.join(" "))));
    }
    let (_, rules) = additions.first()?;
    let condition = Condition::Product {
        broker: broker.name().into(),
        rules: rules.clone(),
        redelivers: !SINGLE_DELIVERY.iter().any(|clause| rules.starts_with(clause)),
    };
    let splices = additions.iter();
    let splices = splices.map(|(line, rules)| source.outline.appended(&line.words, &format!(" {rules}")));
    Some((condition, source.outline.spliced(splices.collect())))
}

/// Splits `attempts 1 keep volatile` into `attempts 1 keep` and `volatile`.
fn clauses(rules: &str) -> Vec<String> {
    const FIRST_WORDS: [&str; 7] = ["at", "attempts", "expires", "lease", "order", "partitions", "volatile"];
    let words = Vec::from_iter(rules.split_whitespace());
    let clauses = words.chunk_by(|_, next| !FIRST_WORDS.contains(next));
    clauses.map(|clause| clause.join(" ")).collect()
}

fn acknowledges(source: &TrialSource<'_>) -> bool {
    let mut lines = source.outline.declared("service").flat_map(Block::descendants);
    lines.any(|line| line.words.request().begins("ack"))
}
