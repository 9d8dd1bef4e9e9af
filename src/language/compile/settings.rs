//! Resolves the settings of queues and clients: the text's value if the product supports the setting, else the product's default.

use super::symbols::{Symbols, number, unknown};
use crate::base::value::Millis;
use crate::language::ast::{BrokerSyntax, File, QueueSyntax, ServiceSyntax, SettingSyntax};
use crate::language::diagnostics::{Diagnostic, Mistake, NameKind, Problem};
use crate::model::program::product::{Clause, DocumentedRule, Product, ProductDefault};
use crate::model::program::settings::table::{Setting, SettingScope, SettingValue};
use crate::model::program::settings::{BrokerSettings, ClientSettings, Holder, QueueSettings, Settings, UsedDefault};
use crate::model::program::{BrokerSchema, Note, QueueRules, Request, Service, TriggerKind};

/// Returns the settings of a file as written, and completes the rules of its queues.
pub(super) fn resolve(
    file: &File,
    symbols: &mut Symbols,
    notes: &mut Vec<Note>,
    diagnostics: &mut Vec<Diagnostic>,
) -> Settings {
    let mut resolver = Resolver {
        symbols,
        notes,
        diagnostics,
        defaults: Vec::new(),
    };
    let queues = file.brokers.iter().flat_map(|broker: &BrokerSyntax| &broker.queues);
    let queues = queues.enumerate().map(|(index, queue)| resolver.queue(index, queue));
    let queues = queues.collect();
    let services = file.services.iter().enumerate();
    let clients = services.map(|(index, service)| resolver.clients(index, service));
    let clients = clients.collect();
    Settings {
        queues,
        brokers: resolver.symbols.brokers.iter().map(of_broker).collect(),
        clients,
        intakes: super::service::intakes(file),
        defaults: resolver.defaults,
        ..Settings::default()
    }
}

/// Adds what a product's defaults for offsets leave unsaid: a running group has an offset, and only a service that never acknowledges
/// relies on automatic commits.
pub(super) fn complete_offsets(settings: &mut Settings, services: &[Service]) {
    let clients = &mut settings.clients;
    settings.defaults.retain(|used| {
        let Holder::Client(service) = used.holder else {
            return true;
        };
        let client = &mut clients[usize::from(service)][usize::from(used.broker)];
        let mut requests = services
            .get(usize::from(service))
            .into_iter()
            .flat_map(Service::requests);
        match used.default.clause {
            Clause::StartsAt => client.offset_stored = true,
            Clause::AutoCommit if requests.any(|(.., request)| matches!(request, Request::Ack(_))) => {
                client.auto_commit = None;
                return false;
            }
            Clause::AutoCommit => client.commits_finished = true,
            _ => {}
        }
        true
    });
}

/// Reports a setting for offsets that would have no effect, because its service reads only queues without partitions.
pub(super) fn check_offsets(
    file: &File,
    settings: &Settings,
    services: &[Service],
    symbols: &Symbols,
    diagnostics: &mut Vec<Diagnostic>,
) {
    for ((index, syntax), service) in file.services.iter().enumerate().zip(services) {
        for client in &syntax.clients {
            let read = service.triggers.iter().filter_map(|trigger| match trigger.kind {
                TriggerKind::Receive { queue, .. } => symbols.queues.get(usize::from(queue)),
                _ => None,
            });
            let mut read = read.filter(|queue| symbols.brokers[usize::from(queue.broker)].name == client.broker.text);
            let Some(first) = read
                .clone()
                .next()
                .filter(|_| read.all(|queue| queue.rules.partitions.is_none()))
            else {
                continue;
            };
            let own = settings.client(number(index), first.broker);
            let stated = [
                (own.starts_at_end, "starts at end"),
                (own.auto_commit.is_some(), "auto commit"),
            ];
            if let Some((_, setting)) = stated.into_iter().find(|(is_set, _)| *is_set) {
                let queue = first.name.clone();
                diagnostics.push(Diagnostic::new(
                    client.broker.span,
                    Problem::NoOffsets { setting, queue },
                ));
            }
        }
    }
}

fn of_broker(schema: &BrokerSchema) -> BrokerSettings {
    schema
        .product
        .map_or_else(BrokerSettings::default, |product| BrokerSettings {
            no_transactions: product.unsupported(Clause::Begin).is_some(),
            ..product.details().broker
        })
}

struct Resolver<'r> {
    symbols: &'r mut Symbols,
    notes: &'r mut Vec<Note>,
    diagnostics: &'r mut Vec<Diagnostic>,
    defaults: Vec<UsedDefault>,
}

impl Resolver<'_> {
    fn queue(&mut self, index: usize, written: &QueueSyntax) -> QueueSettings {
        let (broker, rules) = (self.symbols.queues[index].broker, self.symbols.queues[index].rules);
        // The product's settings are about stored messages.
        let product = self.product(broker).filter(|_| !rules.at_most_once);
        let of_share_group = [Clause::Attempts, Clause::Lease]
            .into_iter()
            .find(|clause| states(written, *clause));
        if let Some(clause) = of_share_group.filter(|_| product.is_some_and(|product| product.share_groups)) {
            let problem = Problem::Mistake(Mistake::OfShareGroup(clause.text()));
            self.diagnostics.push(Diagnostic::new(written.name.span, problem));
        }
        let mut own = product.map_or_else(QueueSettings::default, |product| QueueSettings {
            needs_key: product.unsupported(Clause::PublishWithoutKey).is_some()
                || rules.grouped && product.caveat(Clause::PublishWithoutKey).is_some(),
            delay_max: product.limit(Clause::PublishAfter).map(|limit| limit.most),
            ..product.details().queue
        });
        let is_open = |default: &&ProductDefault| {
            let is_of_queue = Setting::of(default.clause).is_none_or(|setting| !setting.is_of_client());
            let is_supported = product.is_some_and(|product| product.unsupported(default.clause).is_none());
            is_of_queue && !(is_supported && states(written, default.clause))
        };
        let defaults = product.map_or(&[][..], |product| product.details().defaults);
        let open: Vec<&'static ProductDefault> = defaults.iter().filter(is_open).collect();
        own.has_default_retention = open.iter().any(|default| default.clause == Clause::Expires);
        let store = |(rules, own): &mut (QueueRules, QueueSettings), scope, value| {
            if let SettingScope::Queue(store) = scope {
                store(rules, own, value);
            }
        };
        let holder = Holder::Queue(number(index));
        let (rules, own) = self.settle((rules, own), broker, holder, open, &written.settings, store);
        self.symbols.queues[index].rules = rules;
        own
    }

    fn clients(&mut self, index: usize, service: &ServiceSyntax) -> Vec<ClientSettings> {
        let names: Vec<_> = self.symbols.brokers.iter().map(|broker| broker.name.clone()).collect();
        for client in service
            .clients
            .iter()
            .filter(|client| !names.contains(&client.broker.text))
        {
            self.diagnostics
                .push(unknown(NameKind::Broker, &client.broker, names.clone()));
        }
        let of_broker = |(broker, name)| {
            let client = service.clients.iter().find(|client| client.broker.text == name);
            let written = client.map_or(&[][..], |client| &client.settings);
            self.client(Holder::Client(number(index)), number(broker), written)
        };
        names.into_iter().enumerate().map(of_broker).collect()
    }

    fn client(&mut self, holder: Holder, broker: u16, written: &[SettingSyntax]) -> ClientSettings {
        let details = self.product(broker).map(Product::details);
        let is_open = |default: &&ProductDefault| {
            Setting::of(default.clause).is_some_and(Setting::is_of_client)
                && written.iter().all(|setting| setting.clause != default.clause)
        };
        let defaults = details.map_or(&[][..], |details| details.defaults);
        let open = defaults.iter().filter(is_open).collect();
        let store = |own: &mut ClientSettings, scope, value| {
            if let SettingScope::Client(store) = scope {
                store(own, value);
            }
        };
        let own = details.map(|details| details.client).unwrap_or_default();
        self.settle(own, broker, holder, open, written, store)
    }

    /// Stores the open defaults and then the written settings. An unsupported one gets a note, unless it repeats the product's rule.
    fn settle<T: Copy + PartialEq>(
        &mut self,
        mut state: T,
        broker: u16,
        holder: Holder,
        open: Vec<&'static ProductDefault>,
        written: &[SettingSyntax],
        store: impl Fn(&mut T, SettingScope, SettingValue),
    ) -> T {
        for default in open {
            if let Some(setting) = Setting::of(default.clause) {
                store(&mut state, setting.scope, setting.value(default.value, default.time));
            }
            self.defaults.push(UsedDefault {
                broker,
                holder,
                default,
            });
        }
        for syntax in written {
            let Some(setting) = Setting::of(syntax.clause) else {
                continue;
            };
            let (mut value, mut changed) = (self.value(syntax, broker), state);
            value.time = self.capped(broker, syntax).or(value.time);
            store(&mut changed, setting.scope, value);
            match self.refusal(broker, syntax) {
                None => state = changed,
                Some(note) if changed != state || value.time.is_some() => self.notes.push(note),
                Some(_) => {}
            }
        }
        state
    }

    fn value(&mut self, syntax: &SettingSyntax, broker: u16) -> SettingValue {
        let queue = syntax.queue.as_ref().and_then(|name| {
            let found = self.symbols.queue_near(name, Some(broker));
            found.map_err(|problem| self.diagnostics.push(problem)).ok()
        });
        SettingValue { queue, ..syntax.value }
    }

    /// Returns the product's limit, with a note, if a setting has a longer time or `off`.
    fn capped(&mut self, broker: u16, syntax: &SettingSyntax) -> Option<Millis> {
        let limit = self.product(broker)?.limit(syntax.clause)?;
        syntax.value.time.is_none_or(|time| time > limit.most).then_some(())?;
        let note = self.note(broker, syntax, &limit.rule)?;
        self.notes.push(note);
        Some(limit.most)
    }

    fn refusal(&self, broker: u16, syntax: &SettingSyntax) -> Option<Note> {
        self.note(broker, syntax, self.product(broker)?.unsupported(syntax.clause)?)
    }

    fn note(&self, broker: u16, syntax: &SettingSyntax, reason: &'static DocumentedRule) -> Option<Note> {
        Some(Note {
            line: syntax.line,
            clause: syntax.clause,
            broker: self.symbols.brokers[usize::from(broker)].name.clone(),
            product: self.product(broker)?.title,
            reason,
        })
    }

    fn product(&self, broker: u16) -> Option<&'static Product> {
        self.symbols.brokers[usize::from(broker)].product
    }
}

/// True if the line of the queue has this clause.
fn states(queue: &QueueSyntax, clause: Clause) -> bool {
    let rules = &queue.rules;
    match clause {
        Clause::Lease => rules.lease.is_some(),
        Clause::Attempts => rules.attempts.is_some(),
        Clause::Expires => rules.expires.is_some(),
        Clause::Dedupe => rules.dedupe.is_some(),
        Clause::Partitions => rules.partitions.is_some(),
        _ => queue.settings.iter().any(|setting| setting.clause == clause),
    }
}
