//! Parser for the scenario header, databases, brokers and outside parties.

use super::expression::expression;
use super::schema::Schema;
use super::sql_names::qualified;
use super::{Parser, once, settings, sql, twice};
use crate::base::limits;
use crate::base::value::Name;
use crate::language::ast::{
    BrokerSyntax, DatabaseSyntax, File, Ident, OutsideSyntax, PromiseSyntax, QueueSyntax, ScenarioHeader, TopicSyntax,
    TriggerKindSyntax,
};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Mistake, Problem, TokenClass};
use crate::language::lexer::Token;
use crate::language::lines::SourceLine;
use crate::model::program::{Dedupe, Exhausted, QueueRules, StaleHandle, Unroutable};
use std::rc::Rc;

impl Parser {
    /// After `scenario`.
    pub(super) fn scenario(&mut self, file: &mut File, cursor: &mut Cursor<'_>, line: &SourceLine<'_>) -> Parsed<()> {
        if file.scenario.id.is_some() {
            return Err(twice("scenario", cursor));
        }
        let id = cursor.hyphenated(TokenClass::Id)?;
        cursor.finish()?;
        file.scenario.id = Some(id.text);
        let head = &mut file.scenario;
        for child in &line.children {
            self.check_indentation(child);
            let mut cursor = Cursor::new(child.tokens.clone());
            if child.broken | self.continues(&mut cursor, child) {
                continue;
            }
            let read = head_line(head, &mut cursor).and_then(|()| cursor.finish());
            self.keep(read);
        }
        Ok(())
    }

    /// After `database`.
    pub(super) fn database(&mut self, cursor: &mut Cursor<'_>, line: &SourceLine<'_>) -> Parsed<DatabaseSyntax> {
        let name = cursor.name()?;
        let before = cursor.set_sql(true);
        let collation = super::expression::collation(cursor)?;
        cursor.set_sql(before);
        cursor.finish()?;
        let statements = self.declarations(&line.children, sql::script_line);
        let (database, errors) = Schema::of_script(name, statements.into_iter().flatten().collect());
        for error in errors {
            if let Problem::Mistake(Mistake::DropsTable(table)) = &error.problem {
                self.unread.add_name(table);
            }
            if self.unread.leaves_sure(&error.problem) {
                self.diagnostics.push(error);
            }
        }
        Ok(DatabaseSyntax { collation, ..database })
    }

    /// Behind `broker`.
    pub(super) fn broker(&mut self, cursor: &mut Cursor<'_>, line: &SourceLine<'_>) -> Parsed<BrokerSyntax> {
        let name = cursor.name()?;
        let product = match cursor.eat("like") {
            true => Some(cursor.hyphenated(TokenClass::Name)?),
            false => None,
        };
        cursor.finish()?;
        enum BrokerItem {
            Queue(QueueSyntax),
            Topic(TopicSyntax),
        }
        let entries = self.declarations(&line.children, |cursor| {
            if cursor.eat("queue") {
                queue(cursor).map(BrokerItem::Queue)
            } else if is_log(cursor) && cursor.eat("topic") {
                queue(cursor).map(|queue| BrokerItem::Queue(log(queue, product.as_ref())))
            } else if cursor.eat("topic") {
                topic(cursor).map(BrokerItem::Topic)
            } else {
                Err(cursor.failure())
            }
        });
        let mut broker = BrokerSyntax {
            name,
            product,
            queues: Vec::new(),
            topics: Vec::new(),
        };
        for entry in entries {
            match entry {
                BrokerItem::Queue(queue) => broker.queues.push(queue),
                BrokerItem::Topic(topic) => broker.topics.push(topic),
            }
        }
        Ok(broker)
    }
}

/// A line of the scenario header.
fn head_line(head: &mut ScenarioHeader, cursor: &mut Cursor<'_>) -> Parsed<()> {
    if cursor.eat("title") {
        translated(&mut head.title, cursor)
    } else if cursor.eat("about") {
        translated(&mut head.about, cursor)
    } else if cursor.eat("variants") {
        loop {
            head.variants.push(cursor.hyphenated(TokenClass::Id)?.text);
            if !cursor.symbol(",") {
                return Ok(());
            }
        }
    } else if cursor.eat("report") {
        head.reports.push(cursor.quoted()?);
        Ok(())
    } else if cursor.eat("system") {
        once("system", &mut head.system, cursor, Cursor::quoted)
    } else if cursor.eat("pattern") {
        once("pattern", &mut head.pattern, cursor, Cursor::quoted)
    } else if cursor.eat("until") {
        once("until", &mut head.until, cursor, Cursor::span_of_time)
    } else {
        Err(cursor.failure())
    }
}

/// `en "…"`, once per language.
fn translated(texts: &mut Vec<(Name, Rc<str>)>, cursor: &mut Cursor<'_>) -> Parsed<()> {
    let language = cursor.name_as(TokenClass::LanguageCode)?;
    if texts.iter().any(|(known, _)| *known == language.text) {
        return Err(twice(&language.text, cursor));
    }
    texts.push((language.text, cursor.quoted()?));
    Ok(())
}

/// Behind `queue`.
fn queue(cursor: &mut Cursor<'_>) -> Parsed<QueueSyntax> {
    let mut queue = plain_queue(cursor.name()?);
    let rules = &mut queue.rules;
    loop {
        if cursor.eat("lease") {
            once("lease", &mut rules.lease, cursor, Cursor::span_of_time)?;
        } else if cursor.eat("attempts") {
            once("attempts", &mut rules.attempts, cursor, |c| c.count(1, 1_000_000))?;
        } else if cursor.eat("dead") {
            once("dead", &mut queue.exhausted, cursor, |c| {
                qualified(c).map(Exhausted::Dead)
            })?;
        } else if cursor.eat("drop") {
            once("drop", &mut queue.exhausted, cursor, |_| Ok(Exhausted::Drop))?;
        } else if cursor.eat("keep") {
            once("keep", &mut queue.exhausted, cursor, |_| Ok(Exhausted::Keep))?;
        } else if cursor.eat("stale") {
            once("stale", &mut rules.stale, cursor, stale)?;
        } else if cursor.eat("volatile") {
            rules.volatile = true;
        } else if cursor.eat("at most once") {
            rules.at_most_once = true;
        } else if cursor.eat("grouped") {
            rules.grouped = true;
        } else if cursor.eat("dedupe") {
            once("dedupe", &mut rules.dedupe, cursor, dedupe)?;
        } else if cursor.eat("capacity") {
            once("capacity", &mut rules.capacity, cursor, |c| c.count(1, 1_000_000))?;
        } else if cursor.eat("expires") {
            once("expires", &mut rules.expires, cursor, Cursor::span_of_time)?;
        } else if cursor.eat("partitions") {
            once("partitions", &mut rules.partitions, cursor, |c| {
                c.count(1, limits::PARTITIONS)
            })?;
        } else if let Some(setting) = settings::of_queue(cursor, &queue.settings)? {
            queue.settings.push(setting);
        } else {
            return Ok(queue);
        }
    }
}

fn stale(cursor: &mut Cursor<'_>) -> Parsed<StaleHandle> {
    if cursor.eat("refused") {
        Ok(StaleHandle::Refused)
    } else if cursor.eat("accepted") {
        Ok(StaleHandle::Accepted)
    } else if cursor.eat("ignored") {
        Ok(StaleHandle::Ignored)
    } else if cursor.eat("steals") {
        Ok(StaleHandle::Steals)
    } else if cursor.eat("closes") {
        Ok(StaleHandle::Closes)
    } else {
        Err(cursor.failure())
    }
}

fn dedupe(cursor: &mut Cursor<'_>) -> Parsed<Dedupe> {
    match cursor.eat("while queued") {
        true => Ok(Dedupe::WhileQueued),
        false => cursor.span_of_time().map(Dedupe::Within),
    }
}

fn unroutable(cursor: &mut Cursor<'_>) -> Parsed<Unroutable> {
    if cursor.eat("refused") {
        Ok(Unroutable::Refused)
    } else if cursor.eat("confirmed") {
        Ok(Unroutable::Confirmed)
    } else {
        Err(cursor.failure())
    }
}

/// True for a topic with the rules of a queue.
fn is_log(cursor: &Cursor<'_>) -> bool {
    let rules = [
        "partitions",
        "lease",
        "attempts",
        "expires",
        "dead",
        "dedupe",
        "session",
        "poll",
    ];
    let is_rule = |token: &Token<'_>| rules.iter().any(|rule| token.is_word(rule));
    cursor.at_word("topic") && cursor.peek_at(2).is_some_and(is_rule)
}

/// A topic as Kafka has it: each group gets every message. A product has its own rule for that.
fn log(mut queue: QueueSyntax, product: Option<&Ident>) -> QueueSyntax {
    queue.rules.partitions = queue.rules.partitions.or(product.is_none().then_some(1));
    queue
}

/// Makes a log of each topic without `to` that a service or a promise reads. One that is only published to is unroutable.
pub(super) fn read_topics_as_logs(file: &mut File) {
    let triggers = file.services.iter().flat_map(|service| &service.triggers);
    let received = triggers.filter_map(|trigger| match &trigger.kind {
        TriggerKindSyntax::Receive { queue, .. } => Some((queue.owner.as_ref(), &queue.name)),
        _ => None,
    });
    let sets = file.promises.iter().flat_map(PromiseSyntax::sets);
    let read = Vec::from_iter(received.chain(sets.filter_map(|set| Some((set.path.first(), set.path.get(1)?)))));
    let queues = file.brokers.iter().flat_map(|broker| &broker.queues);
    let queues = Vec::from_iter(queues.map(|queue| queue.name.text.clone()));
    for broker in &mut file.brokers {
        let is_read = |topic: &mut TopicSyntax| {
            let is_own = |owner: Option<&Ident>| {
                owner.map_or(!queues.contains(&topic.name.text), |owner| {
                    owner.text == broker.name.text
                })
            };
            topic.queues.is_empty()
                && read
                    .iter()
                    .any(|(owner, name)| name.text == topic.name.text && is_own(*owner))
        };
        if broker
            .product
            .as_ref()
            .is_none_or(|product| product.text.eq_ignore_ascii_case("kafka"))
        {
            let logs = broker.topics.extract_if(.., is_read);
            broker
                .queues
                .extend(logs.map(|topic| log(plain_queue(topic.name), broker.product.as_ref())));
        }
    }
}

fn plain_queue(name: Ident) -> QueueSyntax {
    QueueSyntax {
        name,
        rules: QueueRules::default(),
        exhausted: None,
        settings: Vec::new(),
    }
}

/// Behind `topic`.
fn topic(cursor: &mut Cursor<'_>) -> Parsed<TopicSyntax> {
    let name = cursor.name()?;
    let mut queues = Vec::new();
    if cursor.eat("to") {
        loop {
            queues.push(qualified(cursor)?);
            if !cursor.symbol(",") {
                break;
            }
        }
    }
    let unroutable = match cursor.eat("unroutable") {
        true => Some(unroutable(cursor)?),
        false => None,
    };
    Ok(TopicSyntax {
        name,
        queues,
        unroutable,
    })
}

/// After `outside`.
pub(super) fn outside(cursor: &mut Cursor<'_>) -> Parsed<OutsideSyntax> {
    let name = cursor.name()?;
    let record = sql::table(cursor, name)?;
    if let Some(key) = record.foreign_keys.first() {
        let problem = Problem::NotInSql("outside … references".to_owned());
        return Err(Box::new(Diagnostic::new(key.parent.span(), problem)));
    }
    let mut outside = OutsideSyntax {
        record,
        takes: 0,
        callback: None,
        refusal: None,
    };
    // The clauses come in any order, so that an edit can append one.
    loop {
        if outside.takes == 0 && cursor.eat("takes") {
            outside.takes = cursor.time()?;
        } else if outside.callback.is_none() && cursor.eat("calls") {
            cursor.require("back")?;
            let queue = qualified(cursor)?;
            let after = cursor.eat("after").then(|| cursor.span_of_time()).transpose()?;
            outside.callback = Some((queue, after));
        } else if outside.refusal.is_none() && cursor.eat("refuses") {
            cursor.require("if")?;
            let was_sql = cursor.set_sql(true);
            outside.refusal = Some(expression(cursor)?);
            cursor.set_sql(was_sql);
        } else {
            cursor.finish()?;
            return Ok(outside);
        }
    }
}
