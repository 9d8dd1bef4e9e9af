//! PostgreSQL's own isolation tests, played on the engine's database and on a real server.
//!
//! The specs are not part of this project. They are in the folder `src/test/isolation/specs` of PostgreSQL's source, which
//! `--specs` names. Each permutation is a history of the `database` part and must give the
//! same waits, rows and error codes on both. A spec that needs SQL which the language does not read is skipped with the reason.

mod parse;
mod statements;
mod translate;

use crate::database::{CheckOrder, Compiled, History, Plans, PlayError, PostgresPlayer, verdict_on};
use crate::options::Options;
use crate::report;
use crate::servers::{Postgres, Unavailable};
use crate::summary::{Case, Summary, Verdict, today};
use parse::Spec;
use std::collections::BTreeMap;
use std::path::Path;

/// Servers that share the permutations: the names of prepared transactions are global to a server.
const SERVERS: usize = 3;

/// A spec and its permutations; an error if the engine cannot play one.
struct PlayableSpec {
    name: String,
    permutations: Vec<Result<History, String>>,
}

pub fn run(options: &Options) -> Vec<Summary> {
    let skipped = |reason: &str| vec![Summary::skipped("PostgreSQL", "isolation tests", reason.to_string())];
    let Some(folder) = &options.specs else {
        // The specs are PostgreSQL's files, so a default run has none.
        return match options.names("specs") {
            true => skipped("no folder with specs; name it with --specs"),
            false => Vec::new(),
        };
    };
    let specs = match read(Path::new(folder), options.only.as_deref()) {
        Ok(specs) => specs,
        Err(error) => return skipped(&format!("{folder}: {error}")),
    };
    let servers: Vec<Postgres> = match (0..SERVERS).map(|_| Postgres::start(&options.servers)).collect() {
        Ok(servers) => servers,
        Err(reason) => {
            let reason: Unavailable = reason;
            return skipped(&reason.to_string());
        }
    };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let compared = match runtime {
        Ok(runtime) => runtime.block_on(compare_all(&servers, &specs, options.trace)),
        Err(error) => Err(error.into()),
    };
    match compared {
        Ok(cases) => {
            let summary = summary(&servers, &specs, cases);
            report::write_summary(options, report::SPECS, "specs --specs FOLDER", &summary);
            vec![summary]
        }
        Err(error) => {
            let mut summary = Summary::skipped("PostgreSQL", "isolation tests", String::new());
            for case in &mut summary.cases {
                case.verdict = Verdict::Disagrees(format!("    the comparison was aborted: {error}"));
            }
            vec![summary]
        }
    }
}

/// Reads all specs of a folder, sorted by name.
fn read(folder: &Path, only: Option<&str>) -> Result<Vec<PlayableSpec>, std::io::Error> {
    let mut specs = Vec::new();
    let mut paths: Vec<_> = std::fs::read_dir(folder)?.collect::<Result<_, _>>()?;
    paths.sort_by_key(std::fs::DirEntry::path);
    for path in paths.iter().map(std::fs::DirEntry::path) {
        let name = path.file_stem().map(|name| name.to_string_lossy().into_owned());
        let (Some(name), true) = (name, path.extension().is_some_and(|extension| extension == "spec")) else {
            continue;
        };
        if only.is_some_and(|only| !name.contains(only)) {
            continue;
        }
        let permutations = match Spec::read(&std::fs::read_to_string(&path)?) {
            Ok(spec) => translate::permutations(&name, &spec),
            Err(problem) => vec![Err(problem)],
        };
        specs.push(PlayableSpec { name, permutations });
    }
    Ok(specs)
}

async fn compare_all(servers: &[Postgres], specs: &[PlayableSpec], trace: bool) -> Result<Vec<Case>, PlayError> {
    let playable: Vec<(&str, &History)> = specs
        .iter()
        .flat_map(|spec| {
            spec.permutations
                .iter()
                .flatten()
                .map(|history| (spec.name.as_str(), history))
        })
        .collect();
    let playable = &playable;
    let shares = servers.iter().enumerate().map(|(number, server)| async move {
        let mut real = PostgresPlayer::new(server, "specs", Plans::Default).await?;
        let mut cases = Vec::new();
        for (name, history) in playable.iter().skip(number).step_by(SERVERS) {
            cases.push(Case {
                kind: (*name).to_string(),
                name: history.name.clone(),
                verdict: compare(&mut real, history, trace).await?,
            });
        }
        Ok::<Vec<Case>, PlayError>(cases)
    });
    let mut all = Vec::new();
    for cases in futures_util::future::join_all(shares).await {
        all.extend(cases?);
    }
    all.sort_by(|a, b| a.kind.cmp(&b.kind));
    Ok(all)
}

async fn compare(real: &mut PostgresPlayer<'_>, history: &History, trace: bool) -> Result<Verdict, PlayError> {
    let compiled = Compiled::new(history)?;
    let predicted = compiled.play(history, CheckOrder::OfWaits);
    let real = match real.play(history, &compiled).await {
        Ok(transcript) => transcript,
        Err(error) => {
            real.clear().await?;
            return Ok(Verdict::Disagrees(format!(
                "    the server could not play it: {error:?}"
            )));
        }
    };
    let verdict = verdict_on(history, &predicted, &real, trace);
    let has_same_rows = predicted.iter().any(|transcript| transcript.rows == real.rows);
    Ok(match verdict {
        Verdict::Disagrees(text) if !has_same_rows => Verdict::Disagrees(text + "    other rows at the end\n"),
        verdict => verdict,
    })
}

/// The cases, one skipped case for each spec that is not played whole, and the totals.
fn summary(servers: &[Postgres], specs: &[PlayableSpec], mut cases: Vec<Case>) -> Summary {
    let mut reasons: BTreeMap<&str, &str> = BTreeMap::new();
    for spec in specs {
        let problem = spec
            .permutations
            .iter()
            .find_map(|permutation| permutation.as_ref().err());
        if let Some(problem) = problem {
            reasons.insert(&spec.name, problem);
        }
    }
    let disagree = cases.iter().filter(|case| case.verdict != Verdict::Agrees).count();
    let totals = format!(
        "{} of {} specs played whole; {disagree} of {} permutations disagree",
        specs.len() - reasons.len(),
        specs.len(),
        cases.len()
    );
    println!("{totals}");
    for (name, problem) in reasons {
        println!("  not whole: {name}: {problem}");
        cases.push(Case {
            kind: name.to_string(),
            name: name.to_string(),
            verdict: Verdict::Skipped(problem.to_string()),
        });
    }
    Summary {
        system: "PostgreSQL".to_string(),
        version: servers.first().map_or("", Postgres::version).to_string(),
        date: today(),
        settings: totals,
        cases,
        not_checked: Vec::new(),
    }
}
