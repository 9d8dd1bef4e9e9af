//! Runs the SQL of a review on PostgreSQL, as a team would deploy and use it.

use super::PlayError;
use crate::servers::Postgres;
use crate::summary::{Case, Verdict};
use crashpoint::base::texts::Language;
use crashpoint::export::share::{AnswerTask, CommentLink, Review, ReviewChecks};
use std::cell::RefCell;
use std::time::Duration;
use tokio_postgres::{Client, NoTls};

/// Its outbox and its inbox have names that need quotes.
const DESIGN: &str = include_str!("../../../fixtures/reviews/quoted-names.crash");

const ITEMS: i32 = 5;
const EVENTS_OF_ITEM: i32 = 6;
/// Its second event always fails.
const FAILING_ITEM: i32 = 2;

/// The statements that a review prints, in its order.
struct Printed {
    schema: String,
    store: String,
    fetch: String,
    mark: String,
    wait: String,
    watch: String,
    clean_outbox: String,
    record: String,
    clean_inbox: String,
}

/// The item and the number of an event.
type Event = (i32, i32);

pub(super) async fn cases(server: &Postgres) -> Result<Vec<Case>, PlayError> {
    let mut cases = Vec::new();
    for language in [Language::En, Language::De] {
        let (sql, client) = (Printed::of_review(language)?, connect(server).await?);
        client.batch_execute("create schema review").await?;
        let verdict = match deploy(server, &client, &sql).await {
            Ok(()) => Verdict::Agrees,
            Err(error) => Verdict::Disagrees(format!("    {error:?}")),
        };
        client.batch_execute("drop schema review cascade").await?;
        cases.push(Case {
            kind: "SQL of a review".to_owned(),
            name: language.code().to_owned(),
            verdict,
        });
    }
    Ok(cases)
}

async fn connect(server: &Postgres) -> Result<Client, PlayError> {
    let (client, connection) = tokio_postgres::connect(&server.address("postgres"), NoTls).await?;
    tokio::spawn(connection);
    client.batch_execute("set search_path = review").await?;
    Ok(client)
}

impl Printed {
    fn of_review(language: Language) -> Result<Printed, PlayError> {
        let scenario = crashpoint::judge::load::read(DESIGN).map_err(|errors| format!("{errors:?}"))?;
        let task = AnswerTask::finished(DESIGN, scenario, Vec::new(), 100_000, language);
        let checks = ReviewChecks::new(None, 100_000);
        let review = Review::new(&task, &checks, &|_| CommentLink::Missing(String::new()), language);
        let blocks = review
            .markdown
            .split("```sql")
            .skip(1)
            .filter_map(|rest| Some(rest.split_once("```")?.0));
        let sql = Vec::from_iter(blocks.flat_map(str::lines).filter(|line| !line.starts_with("--"))).join("\n");
        let statements = Vec::from_iter(sql.trim().split_terminator(';').map(str::to_owned));
        let [
            outbox,
            unsent,
            of_item,
            store,
            _other,
            fetch,
            mark,
            wait,
            watch,
            clean_outbox,
            inbox,
            record,
            clean_inbox,
        ] = <[String; 13]>::try_from(statements).map_err(|_| format!("other statements than expected: {sql}"))?;
        Ok(Printed {
            schema: [outbox, unsent, of_item, inbox].join(";"),
            store,
            fetch,
            mark,
            wait,
            watch,
            clean_outbox,
            record,
            clean_inbox,
        })
    }
}

/// Two relays work side by side, a third is killed between its send and its mark, and one row always fails.
async fn deploy(server: &Postgres, client: &Client, sql: &Printed) -> Result<(), PlayError> {
    client.batch_execute(&sql.schema).await?;
    for (number, item) in (0..EVENTS_OF_ITEM).flat_map(|number| (0..ITEMS).map(move |item| (number, item))) {
        client
            .execute(&sql.store, &[&format!("{item}-{number}"), &item, &item.to_string()])
            .await?;
    }

    let sent = RefCell::new(Vec::new());
    let (killed, first, second) = (connect(server).await?, connect(server).await?, connect(server).await?);
    let process: i32 = killed.query_one("select pg_backend_pid()", &[]).await?.get(0);
    killed.batch_execute("begin").await?;
    let (_, held) = fetched(&killed, sql).await?.ok_or("no row")?;
    sent.borrow_mut().push(held);
    let (by_first, by_second) = tokio::try_join!(relay(&first, sql, &sent), relay(&second, sql, &sent))?;
    expect(by_first > 0 && by_second > 0, true)?;
    expect(numbers_of(&sent.borrow(), held.0), vec![0])?;

    client
        .execute("select pg_terminate_backend($1, 5000)", &[&process])
        .await?;
    tokio::try_join!(relay(&first, sql, &sent), relay(&second, sql, &sent))?;
    for item in 0..ITEMS {
        let expected = match item {
            FAILING_ITEM => vec![0],
            _ if item == held.0 => Vec::from_iter([0].into_iter().chain(0..EVENTS_OF_ITEM)),
            _ => Vec::from_iter(0..EVENTS_OF_ITEM),
        };
        expect(numbers_of(&sent.borrow(), item), expected)?;
    }

    let waiting = r#"select count(*) from "user" where attempts > 0 and last_error = 'refused' and sent_at is null"#;
    expect(client.query_one(waiting, &[]).await?.get::<_, i64>(0), 1)?;
    let is_old = format!("select age > interval '0' from ({}) as oldest", sql.watch);
    expect(client.query_one(&is_old, &[]).await?.get::<_, bool>(0), true)?;
    inbox_and_clean_up(client, sql).await
}

/// Sends rows until it finds none, and returns their number.
async fn relay(client: &Client, sql: &Printed, sent: &RefCell<Vec<Event>>) -> Result<usize, PlayError> {
    let mut count = 0;
    loop {
        client.batch_execute("begin").await?;
        let Some((position, event)) = fetched(client, sql).await? else {
            client.batch_execute("commit").await?;
            return Ok(count);
        };
        // A send takes time, in which the other relay goes on.
        tokio::time::sleep(Duration::from_millis(5)).await;
        if event == (FAILING_ITEM, 1) {
            client.execute(&sql.wait, &[&position, &"refused"]).await?;
        } else {
            sent.borrow_mut().push(event);
            client.execute(&sql.mark, &[&position]).await?;
            count += 1;
        }
        client.batch_execute("commit").await?;
    }
}

async fn fetched(client: &Client, sql: &Printed) -> Result<Option<(i64, Event)>, PlayError> {
    let Some(row) = client.query_opt(&sql.fetch, &[]).await? else {
        return Ok(None);
    };
    let (item, number) = row.get::<_, &str>("event_id").split_once('-').ok_or("an unknown id")?;
    Ok(Some((row.get("position"), (item.parse()?, number.parse()?))))
}

fn numbers_of(sent: &[Event], item: i32) -> Vec<i32> {
    sent.iter()
        .filter(|event| event.0 == item)
        .map(|event| event.1)
        .collect()
}

async fn inbox_and_clean_up(client: &Client, sql: &Printed) -> Result<(), PlayError> {
    expect(client.execute(&sql.record, &[&"Billing", &"evt-1"]).await?, 1)?;
    expect(client.execute(&sql.record, &[&"Billing", &"evt-1"]).await?, 0)?;
    expect(
        client.execute(&sql.clean_outbox, &[]).await? + client.execute(&sql.clean_inbox, &[]).await?,
        0,
    )?;

    let a_year_ago = "now() - interval '1 year'";
    let aged = format!(
        r#"update "user" set created_at = {a_year_ago}; update "user" set sent_at = {a_year_ago} where sent_at is not null;
           update "Seen Ids" set received_at = {a_year_ago}"#
    );
    client.batch_execute(&aged).await?;
    // The rows that were never sent stay.
    let sent = (ITEMS - 1) * EVENTS_OF_ITEM + 1;
    expect(client.execute(&sql.clean_outbox, &[]).await?, u64::try_from(sent)?)?;
    expect(client.execute(&sql.clean_inbox, &[]).await?, 1)
}

fn expect<T: PartialEq + std::fmt::Debug>(found: T, expected: T) -> Result<(), PlayError> {
    match found == expected {
        true => Ok(()),
        false => Err(format!("found {found:?}, expected {expected:?}").into()),
    }
}
