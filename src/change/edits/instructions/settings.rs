//! The changes beside the steps: tables, instances, keys, numbers, and the rules of queues and clients.
//!
//! Each design lists its settings. Those that only one of two lists has are told.

use super::Instruction;
use super::relays::StandardRelay;
use crate::base::texts::{self, Language};
use crate::base::translated::capitalised;
use crate::change::bound::numbers;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::encloses;
use crate::change::edits::writing::inbox_lines::has_inbox_columns;
use crate::language::outline::{Word, Words};
use crate::language::safeguards::client_lines;
use crate::model::program::settings::ClientSettings;
use crate::model::program::{Exhausted, Program, TriggerKind};
use crate::search::Assumption;

#[derive(PartialEq)]
struct SettingText {
    part: String,
    /// Two values of one setting share it.
    name: String,
    text: String,
}

struct SettingList {
    settings: Vec<SettingText>,
    language: Language,
}

pub(super) fn changed(
    before: &Editable<'_>,
    after: &Editable<'_>,
    relays: &[StandardRelay<'_>],
    language: Language,
) -> Vec<Instruction> {
    let [old, all_new] = [before, after].map(|design| SettingList::of(design, &[], language));
    // The standard relays have an item of their own.
    let new = SettingList::of(after, relays, language);
    let mut told = Vec::from_iter(
        new.iter()
            .filter(|setting| !old.contains(setting))
            .map(|setting| (&setting.part, setting.text.clone())),
    );
    let is_gone = |setting: &&SettingText| {
        all_new
            .iter()
            .all(|other| (&other.part, &other.name) != (&setting.part, &setting.name))
    };
    told.extend(
        old.iter()
            .filter(is_gone)
            .map(|setting| (&setting.part, texts::review_setting_gone(language, &setting.text))),
    );

    let mut instructions: Vec<Instruction> = Vec::new();
    for (part, text) in told {
        let sentence = format!("{}.", capitalised(&text));
        match instructions.iter_mut().find(|known| known.part == *part) {
            Some(known) => known.text += &format!(" {sentence}"),
            None => instructions.push(Instruction::about(part, sentence)),
        }
    }
    // Several queues often get the same rule.
    instructions.dedup_by(|next, earlier| {
        let is_alike = next.text == earlier.text;
        if is_alike {
            earlier.part += &format!(", {}", next.part);
        }
        is_alike
    });
    instructions
}

impl SettingList {
    fn of(editable: &Editable<'_>, relays: &[StandardRelay<'_>], language: Language) -> Vec<SettingText> {
        let mut list = SettingList {
            settings: Vec::new(),
            language,
        };
        let program = &editable.scenario.program;
        list.add_services(editable, relays);
        list.add_tables(editable, relays);
        list.add_brokers(program);
        for assumption in Assumption::all(program) {
            if let Assumption::IdempotencyKey { party, key } = assumption {
                list.add(&party, "key", &key);
            }
        }
        for number in numbers(editable.text, editable.scenario) {
            let path = editable.path_to(number.line);
            let is_of_relay = relays
                .iter()
                .any(|relay| path.iter().any(|line| line.line == relay.trigger().line));
            let owner = path.iter().rfind(|line| {
                ["service", "queue", "topic", "outside"]
                    .iter()
                    .any(|word| line.is(word))
            });
            if let Some(owner) = owner.filter(|_| number.is_written() && !is_of_relay) {
                list.settings.push(SettingText {
                    part: owner.name().to_owned(),
                    name: number.label(language),
                    text: format!("{}: {}", number.label(language), number.shown_value(language)),
                });
            }
        }
        list.settings
    }

    fn add(&mut self, part: &str, name: &str, value: &dyn std::fmt::Display) {
        self.settings.push(SettingText {
            part: part.to_owned(),
            name: name.to_owned(),
            text: texts::review_setting(self.language, name, value).to_string(),
        });
    }

    fn add_if(&mut self, is_set: bool, part: &str, name: &str) {
        if is_set {
            self.add(part, name, &"");
        }
    }

    fn add_count(&mut self, count: Option<u32>, part: &str, name: &str) {
        if let Some(count) = count {
            self.add(part, name, &count);
        }
    }

    fn add_services(&mut self, editable: &Editable<'_>, relays: &[StandardRelay<'_>]) {
        let program = &editable.scenario.program;
        for ((index, service), block) in (0..).zip(&program.services).zip(editable.declared("service")) {
            let name = &*service.name;
            self.add_count(
                Some(service.instances.into()).filter(|count| *count > 1),
                name,
                "instances",
            );
            let is_relay = relays.iter().any(|relay| encloses(block, relay.trigger()));
            if !service.databases.is_empty() && !is_relay {
                let databases = service
                    .databases
                    .iter()
                    .map(|number| &*program.databases[usize::from(*number)].name);
                self.add(name, "database", &Vec::from_iter(databases).join("`, `"));
            }
            for (number, trigger) in (0..).zip(&service.triggers) {
                let TriggerKind::Receive { prefetch, .. } = trigger.kind else {
                    continue;
                };
                let states_prefetch = editable
                    .block_at(trigger.line)
                    .is_some_and(|line| line.words.has("prefetch"));
                let intake = program.settings.intake(index, number);
                self.add_count(states_prefetch.then_some(prefetch), name, "prefetch");
                self.add_count(intake.batch, name, "batch");
                self.add_count(Some(intake.handlers).filter(|count| *count > 1), name, "handlers");
            }
            let clients = program.settings.clients.get(usize::from(index)).into_iter().flatten();
            for (client, broker) in clients.zip(&program.brokers) {
                for line in client_lines(block, &broker.name) {
                    self.add_client(name, client, &line.words);
                }
            }
        }
    }

    /// Lists only the settings that the line states. The others are the product's defaults, so the team need not set them.
    fn add_client(&mut self, service: &str, client: &ClientSettings, line: &[Word<'_>]) {
        for (words, name) in [
            ("starts at end", "starts-at-end"),
            ("starts at beginning", "starts-at-beginning"),
            ("reads committed", "reads-committed"),
            ("idempotence on", "idempotent"),
            ("retries off", "no-retries"),
            ("confirms on", "confirms"),
            ("persistence on", "persistence"),
        ] {
            self.add_if(line.has(words), service, name);
        }
        let has_timer = line.has("auto commit") && client.auto_commit.is_some();
        self.add_if(has_timer, service, "auto-commit");
    }

    /// The SQL of the review has the tables of the standard relays, and the inboxes that an edit has written.
    fn add_tables(&mut self, editable: &Editable<'_>, relays: &[StandardRelay<'_>]) {
        for table in editable.tables() {
            if has_inbox_columns(&table) || relays.iter().any(|relay| relay.table() == table.relation) {
                continue;
            }
            for statement in editable.statements_of(&table) {
                let create = if statement.is("table") { "create " } else { "" };
                let name = if statement.line == table.declaration.line {
                    table.name()
                } else {
                    editable.code(&statement.words)
                };
                self.settings.push(SettingText {
                    part: table.database.name().to_owned(),
                    name,
                    text: texts::review_setting(
                        self.language,
                        "schema",
                        &format!("{create}{}", editable.code(&statement.words)),
                    )
                    .to_string(),
                });
            }
        }
    }

    fn add_brokers(&mut self, program: &Program) {
        for broker in &program.brokers {
            if let Some(product) = broker.product {
                self.add(&broker.name, "product", &product.title);
            }
        }
        for topic in &program.topics {
            let queues = topic
                .queues
                .iter()
                .map(|queue| &*program.queues[usize::from(*queue)].name);
            self.add(&topic.name, "topic", &Vec::from_iter(queues).join("`, `"));
        }
        for ((index, queue), settings) in (0..).zip(&program.queues).zip(&program.settings.queues) {
            let (name, rules) = (&*queue.name, &queue.rules);
            self.add_if(program.sources_of_dead_letters(index).next().is_none(), name, "queue");
            self.add_if(matches!(queue.exhausted, Exhausted::Dead(_)), name, "dead-letters");
            self.add_if(!rules.stores_messages() || rules.volatile, name, "volatile");
            self.add_if(rules.grouped, name, "grouped");
            self.add_if(rules.capacity.is_some() && settings.drops_oldest, name, "drops-oldest");
            self.add_count(rules.capacity, name, "capacity");
            self.add_count(rules.partitions.filter(|count| *count > 1), name, "partitions");
        }
    }
}
