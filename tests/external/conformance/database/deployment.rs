//! Runs the SQL of a review on PostgreSQL, statement by statement, as a team would deploy and use it.

use super::PlayError;
use crate::servers::Postgres;
use crate::summary::{Case, Verdict};
use crashpoint::base::texts::Language;
use crashpoint::export::share::{AnswerTask, CommentLink, Part, Review};
use tokio_postgres::{Client, NoTls, SimpleQueryMessage};

/// Its outbox and its inbox have names that need quotes.
const DESIGN: &str = include_str!("../../../fixtures/reviews/quoted-names.crash");

pub(super) async fn cases(server: &Postgres) -> Result<Vec<Case>, PlayError> {
    let (client, connection) = tokio_postgres::connect(&server.address("postgres"), NoTls).await?;
    tokio::spawn(connection);
    let mut cases = Vec::new();
    for language in [Language::En, Language::De] {
        client.batch_execute("begin").await?;
        let verdict = match run(&client, &sql_of_review(language)?).await {
            Ok(()) => Verdict::Agrees,
            Err(error) => Verdict::Disagrees(format!("    {error:?}")),
        };
        client.batch_execute("rollback").await?;
        cases.push(Case {
            kind: "SQL of a review".to_owned(),
            name: language.code().to_owned(),
            verdict,
        });
    }
    Ok(cases)
}

fn sql_of_review(language: Language) -> Result<String, PlayError> {
    let scenario = crashpoint::judge::load::read(DESIGN).map_err(|errors| format!("{errors:?}"))?;
    let task = AnswerTask::finished(DESIGN, scenario, Vec::new(), 100_000, language);
    let review = Review::new(&task, None, &|_| CommentLink::Missing(String::new()), language);
    let mut sql = String::new();
    for part in &review.parts {
        let Part::Folded(_, inner) = part else { continue };
        for part in inner {
            if let Part::Code { notation: "sql", code } = part {
                sql += code;
            }
        }
    }
    Ok(sql)
}

/// Two messages go into the outbox, the first is sent, and the inbox gets one id twice.
async fn run(client: &Client, sql: &str) -> Result<(), PlayError> {
    let code = Vec::from_iter(sql.lines().filter(|line| !line.starts_with("--"))).join("\n");
    let statements = Vec::from_iter(code.split_terminator(';').map(str::trim));
    let [
        outbox,
        index,
        insert,
        other_insert,
        fetch,
        mark,
        clean_outbox,
        inbox,
        remember,
        clean_inbox,
    ] = statements[..]
    else {
        return Err(format!("other statements than expected: {sql}").into());
    };
    client.batch_execute(&[outbox, index, inbox].join(";")).await?;

    client.execute(insert, &[&"evt-1", &1001]).await?;
    client.execute(other_insert, &[&"it's", &1001]).await?;
    let payload = r#"{"id": "evt-1", "order_id": 1001}"#;
    expect(
        first_row(client, fetch).await?,
        ["1", "order-placed", payload].map(String::from).to_vec(),
    )?;
    expect(client.execute(mark, &[&1_i64]).await?, 1)?;
    expect(first_row(client, fetch).await?.first().map(String::as_str), Some("2"))?;
    client.batch_execute("set local enable_seqscan = off").await?;
    let plan = format!("{:?}", client.simple_query(&format!("explain {fetch}")).await?);
    expect(plan.contains("_position_idx"), true)?;

    expect(client.execute(remember, &[&"Billing", &"evt-1"]).await?, 1)?;
    expect(client.execute(remember, &[&"Billing", &"evt-1"]).await?, 0)?;

    expect(
        client.execute(clean_outbox, &[]).await? + client.execute(clean_inbox, &[]).await?,
        0,
    )?;
    let a_year_ago = "now() - interval '1 year'";
    let aged = format!(
        r#"update "user" set created_at = {a_year_ago}; update "user" set sent_at = {a_year_ago} where sent_at is not null;
           update "Seen Ids" set received_at = {a_year_ago}"#
    );
    client.batch_execute(&aged).await?;
    // The row that was never sent stays.
    expect(client.execute(clean_outbox, &[]).await?, 1)?;
    expect(client.execute(clean_inbox, &[]).await?, 1)
}

async fn first_row(client: &Client, query: &str) -> Result<Vec<String>, PlayError> {
    let row = client
        .simple_query(query)
        .await?
        .into_iter()
        .find_map(|message| match message {
            SimpleQueryMessage::Row(row) => Some(row),
            _ => None,
        });
    let row = row.ok_or("no row")?;
    Ok((0..row.len())
        .map(|index| row.get(index).unwrap_or_default().to_owned())
        .collect())
}

fn expect<T: PartialEq + std::fmt::Debug>(found: T, expected: T) -> Result<(), PlayError> {
    match found == expected {
        true => Ok(()),
        false => Err(format!("found {found:?}, expected {expected:?}").into()),
    }
}
