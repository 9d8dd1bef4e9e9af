//! Compares the engine's database with PostgreSQL: SQL histories of two and three sessions, one statement at a time.
//!
//! `engine` and `postgres` play a `history` and return a `transcript`. `cases` has model-written histories, `generate`
//! random ones, and `formulas` random arithmetic; `shrink` minimises a history that disagrees, `serializability` looks for an equivalent serial order.
//! `deployment` runs the SQL that a review gives to a team.
//!
//! Nothing is excused. Where PostgreSQL's own behaviour varies, the engine plays every variant: the order of statements that one
//! step wakes. Rows without `order by` are sorted, and PostgreSQL is told to use an index where it can, because its choice for a
//! small table depends on statistics.

mod deadlock_checks;
mod deployment;
mod engine;
mod formulas;
mod generate;
mod history;
mod postgres;
mod serializability;
mod shrink;
mod transcript;

use crate::options::Options;
use crate::report;
use crate::servers::Postgres;
use crate::summary::{Case, Summary, Verdict, today};
pub use engine::{CheckOrder, Compiled};
use generate::Levels;
pub use history::{History, Pace, Session, Step};
pub use postgres::{Plans, PlayError, PostgresPlayer};
use transcript::Transcript;
pub use transcript::side_by_side;

const CASES: &[&str] = &[
    include_str!("cases/uniques.txt"),
    include_str!("cases/locks.txt"),
    include_str!("cases/isolation.txt"),
    include_str!("cases/sessions.txt"),
    include_str!("cases/regressions.txt"),
    include_str!("cases/statements.txt"),
    include_str!("cases/numbers.txt"),
    include_str!("cases/scripts.txt"),
];

/// Databases that share the generated histories.
const DATABASES: u64 = 3;

/// One history of formulas is made for so many others.
const HISTORIES_FOR_EACH_OF_FORMULAS: u64 = 4;

/// Histories per database that are shrunk if they disagree.
const SHRUNK_MAX: usize = 2;

/// Behaviour that is not compared, with reasons.
const NOT_CHECKED: &[&str] = &[
    "now() and timestamps: the engine's time is virtual",
    "two-phase commit in generated histories: its identifiers are global to the server",
    "the order in which concurrently woken statements are answered",
];

/// Starts a server and compares everything.
pub fn run(options: &Options) -> Vec<Summary> {
    let server = match Postgres::start(&options.servers) {
        Ok(server) => server,
        Err(reason) => return vec![Summary::skipped("PostgreSQL", "database", reason.to_string())],
    };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let compared = match runtime {
        Ok(runtime) => runtime.block_on(compare_all(&server, options)),
        Err(error) => Err(error.into()),
    };
    match compared {
        Ok(summary) => {
            let arguments = format!("database --seed {} --histories {}", options.seed, options.histories);
            report::write_summary(options, report::DATABASE, &arguments, &summary);
            vec![summary]
        }
        Err(error) => {
            let mut summary = Summary::skipped("PostgreSQL", "database", String::new());
            for case in &mut summary.cases {
                case.verdict = Verdict::Disagrees(format!("    the comparison was aborted: {error:?}"));
            }
            vec![summary]
        }
    }
}

async fn compare_all(server: &Postgres, options: &Options) -> Result<Summary, PlayError> {
    let mut harness = Harness::new(server, "written_out", options).await?;
    println!(
        "PostgreSQL {} on port {}, seed {}, {} generated histories",
        server.version(),
        server.port(),
        options.seed,
        options.histories
    );
    let mut cases = harness.run_written_out(server, options).await?;
    if options.only.is_none() {
        cases.extend(deployment::cases(server).await?);
        // In parallel: while one database waits for a deadlock check, the others continue.
        let all = (0..DATABASES).map(|number| run_generated(server, number, options));
        let mut found: Vec<(u64, Case)> = Vec::new();
        for cases in futures_util::future::join_all(all).await {
            found.extend(cases?);
        }
        found.sort_by_key(|(number, _)| *number);
        cases.extend(found.into_iter().map(|(_, case)| case));
        cases.extend(harness.run_formulas(options).await?);
    }
    Ok(Summary {
        system: "PostgreSQL".to_string(),
        version: server.version().to_string(),
        date: today(),
        settings: format!("seed {}", options.seed),
        cases,
        not_checked: NOT_CHECKED.iter().map(|item| item.to_string()).collect(),
    })
}

/// The name of a case can end with "since PostgreSQL 18".
fn needs_later_version(history: &History, version: &str) -> bool {
    let major = |version: &str| version.split('.').next()?.parse::<u32>().ok();
    let needed = history.name.split_once("since PostgreSQL ");
    needed.is_some_and(|(_, needed)| major(needed) > major(version))
}

/// Runs the share of one database and returns the cases with their numbers.
async fn run_generated(server: &Postgres, database: u64, options: &Options) -> Result<Vec<(u64, Case)>, PlayError> {
    let step = usize::try_from(DATABASES).unwrap_or(1);
    let numbers = (options.from + database..options.from + options.histories).step_by(step);
    let mut harness = Harness::new(server, &format!("generated_{database}"), options).await?;
    let (mut cases, mut shrunk) = (Vec::new(), 0);
    for number in numbers {
        let levels = Levels::ALL[(number % Levels::ALL.len() as u64) as usize];
        let history = generate::history(seed_of(options, number), levels)?;
        let mut verdict = harness.compare_generated(&history, levels).await?;
        if let Verdict::Disagrees(_) = verdict
            && shrunk < SHRUNK_MAX
        {
            shrunk += 1;
            verdict = harness.shrink(&history, levels, verdict).await?;
        }
        let mut case = case(&format!("generated, {}", levels.name()), &history, verdict);
        case.name = format!("--seed {} --from {number} --histories 1", options.seed);
        cases.push((number, case));
    }
    Ok(cases)
}

/// The factor keeps the histories of different seeds apart.
fn seed_of(options: &Options, number: u64) -> u64 {
    options.seed.wrapping_mul(1_000_003).wrapping_add(number)
}

fn case(kind: &str, history: &History, verdict: Verdict) -> Case {
    Case {
        kind: kind.to_string(),
        name: history.name.clone(),
        verdict,
    }
}

/// Final steps of every history: all sessions commit, once per session, because each commit can wake a waiting session.
pub fn final_commits(history: &History) -> Vec<Step> {
    let sessions = history.sessions();
    let round = sessions.iter().map(|session| Step::sql(*session, "commit"));
    sessions.iter().flat_map(|_| round.clone()).collect()
}

struct Harness<'s> {
    real: PostgresPlayer<'s>,
    trace: bool,
}

impl<'s> Harness<'s> {
    async fn new(server: &'s Postgres, database: &str, options: &Options) -> Result<Harness<'s>, PlayError> {
        Ok(Harness {
            real: PostgresPlayer::new(server, database, Plans::Indexes).await?,
            trace: options.trace,
        })
    }

    async fn run_written_out(&mut self, server: &Postgres, options: &Options) -> Result<Vec<Case>, PlayError> {
        let wanted = |history: &History| options.only.as_ref().is_none_or(|only| history.name.contains(only));
        self.real.be_patient();
        let mut cases = Vec::new();
        for text in CASES {
            for history in History::read(text)?.into_iter().filter(wanted) {
                if needs_later_version(&history, server.version()) {
                    println!("not run: {}", history.name);
                    continue;
                }
                let verdict = self.compare_written_out(&history).await?;
                cases.push(case("model-written", &history, verdict));
            }
        }
        Ok(cases)
    }

    async fn run_formulas(&mut self, options: &Options) -> Result<Vec<Case>, PlayError> {
        let mut cases = Vec::new();
        for number in options.from..options.from + options.histories.div_ceil(HISTORIES_FOR_EACH_OF_FORMULAS) {
            let history = formulas::history(seed_of(options, number));
            let verdict = self.compare_written_out(&history).await?;
            cases.push(case("generated, formulas", &history, verdict));
        }
        Ok(cases)
    }

    /// Engine and PostgreSQL must agree, and must match the expected results of the case.
    async fn compare_written_out(&mut self, history: &History) -> Result<Verdict, PlayError> {
        let compiled = Compiled::new(history)?;
        let predicted = compiled.play(history, CheckOrder::OfWaits);
        let unexpected = predicted.first().and_then(|transcript| transcript.unexpected(history));
        match unexpected {
            Some(unexpected) => {
                let real = self.real.play(history, &compiled).await?;
                let text = side_by_side(history, predicted.first().unwrap_or(&real), &real);
                Ok(Verdict::Disagrees(format!("{text}    on the engine: {unexpected}")))
            }
            None => self.compare(history, &compiled, &predicted).await,
        }
    }

    async fn compare_generated(&mut self, history: &History, levels: Levels) -> Result<Verdict, PlayError> {
        let compiled = Compiled::new(history)?;
        let predicted = compiled.play(history, CheckOrder::Any);
        if levels == Levels::Serializable {
            // Both have the same transcripts if they agree.
            for transcript in &predicted {
                if let Some(problem) = serializability::anomaly(history, transcript)? {
                    let text = side_by_side(history, transcript, transcript);
                    return Ok(Verdict::Disagrees(format!("{text}    on the engine: {problem}")));
                }
            }
        }
        self.compare(history, &compiled, &predicted).await
    }

    async fn compare(
        &mut self,
        history: &History,
        compiled: &Compiled,
        predicted: &[Transcript],
    ) -> Result<Verdict, PlayError> {
        let real = self.real.play(history, compiled).await?;
        Ok(verdict_on(history, predicted, &real, self.trace))
    }

    /// Returns the smallest part of the history that still disagrees.
    async fn shrink(&mut self, history: &History, levels: Levels, verdict: Verdict) -> Result<Verdict, PlayError> {
        let mut last = verdict;
        let small = shrink::shrink(history, async |fewer: &History| {
            match self.compare_generated(fewer, levels).await {
                Ok(disagrees @ Verdict::Disagrees(_)) => {
                    last = disagrees;
                    true
                }
                _ => false,
            }
        })
        .await;
        Ok(match last {
            Verdict::Disagrees(text) => Verdict::Disagrees(format!("{text}    as a case:\n{small}")),
            other => other,
        })
    }
}

/// Compares what the server did with everything that the engine allows. A difference is shown beside the closest prediction.
pub fn verdict_on(history: &History, predicted: &[Transcript], real: &Transcript, trace: bool) -> Verdict {
    if trace {
        let first = predicted.first().unwrap_or(real);
        println!("{}\n{}", history.name, side_by_side(history, first, real));
    }
    if predicted.contains(real) {
        return Verdict::Agrees;
    }
    let closest = predicted
        .iter()
        .max_by_key(|transcript| transcript.first_difference(real));
    Verdict::Disagrees(closest.map_or_else(String::new, |transcript| side_by_side(history, transcript, real)))
}
