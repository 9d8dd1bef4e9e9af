//! Messages between the page and the search worker. They travel as JSON, because the browser cannot copy Rust values.

use crate::judge::verdict::Verdict;
use crate::language::edit;
use crate::model::program::Fault;
use crate::search::{FaultFilter, SearchProgress};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The rounds number the searches, so that late updates of an earlier one are recognised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorkerCommand {
    /// Begins a search in place of any other.
    Begin {
        round: u32,
        request: SearchRequest,
    },
    Pause,
    Resume,
    /// The page shows the last update: the worker may send the next one.
    Shown,
    End,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchRequest {
    /// Its faults are in every run.
    pub text: Rc<str>,
    pub kinds: Vec<FaultFilter>,
    pub faults_max: usize,
    pub orders: bool,
    /// Every set is tried and reported; else it ends with the first that breaks a promise.
    pub whole: bool,
}

/// Progress since the last update.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SearchUpdate {
    pub progress: SearchProgress,
    /// Faults that had not been tried before; they are numbered from 0 in the sequence of all updates.
    pub faults: Vec<Fault>,
    /// Sets of faults by their numbers. Of a whole search only.
    pub sets: Vec<(Vec<usize>, Verdict)>,
    pub answer: Option<SearchResult>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SearchResult {
    /// The smallest set that breaks a promise; an empty one if none is needed.
    Broken(Vec<usize>),
    /// No set breaks a promise. The verdict is the worst of all sets: without a promise nothing is proven.
    None {
        up_to: usize,
        #[serde(with = "verdict_number")]
        verdict: Verdict,
    },
    /// All were tried, and some break a promise.
    Tried {
        up_to: usize,
    },
    OutOfWork,
    OutOfMemory,
}

/// The library's types do not implement serde's traits: that would be public for ever.
#[derive(Serialize, Deserialize)]
struct PackedUpdate([u64; 8], String, Vec<PackedSet>, Option<SearchResult>);

#[derive(Serialize, Deserialize)]
struct PackedSet(Vec<usize>, #[serde(with = "verdict_number")] Verdict);

impl SearchRequest {
    pub fn pack(&self) -> String {
        let kinds: Vec<String> = self.kinds.iter().map(FaultFilter::name).collect();
        serde_json::to_string(&(&*self.text, kinds, self.faults_max, self.orders, self.whole)).unwrap_or_default()
    }

    /// Returns `None` for a text that `pack` did not write.
    pub fn unpack(packed: &str) -> Option<SearchRequest> {
        let (text, kinds, faults_max, orders, whole): (String, Vec<String>, _, _, _) =
            serde_json::from_str(packed).ok()?;
        let kinds = kinds.iter().filter_map(|name| FaultFilter::named(name)).collect();
        Some(SearchRequest {
            text: text.into(),
            kinds,
            faults_max,
            orders,
            whole,
        })
    }
}

impl SearchUpdate {
    pub fn join(&mut self, later: SearchUpdate) {
        self.progress = later.progress;
        self.faults.extend(later.faults);
        self.sets.extend(later.sets);
        self.answer = later.answer;
    }

    pub fn pack(&self) -> String {
        let own = self.progress;
        let progress = [
            own.faults as u64,
            own.done,
            own.of,
            own.sets,
            own.broken,
            own.cut,
            own.runs,
            own.recognised,
        ];
        let faults: Vec<String> = self.faults.iter().map(Fault::to_string).collect();
        let sets = self.sets.iter().map(|(set, verdict)| PackedSet(set.clone(), *verdict));
        serde_json::to_string(&PackedUpdate(
            progress,
            faults.join("\n"),
            sets.collect(),
            self.answer.clone(),
        ))
        .unwrap_or_default()
    }

    /// Returns `None` for a text that `pack` did not write.
    pub fn unpack(packed: &str) -> Option<SearchUpdate> {
        let PackedUpdate(progress, lines, tried, answer) = serde_json::from_str(packed).ok()?;
        let [faults, done, of, sets, broken, cut, runs, recognised] = progress;
        let faults = usize::try_from(faults).ok()?;
        Some(SearchUpdate {
            progress: SearchProgress {
                faults,
                done,
                of,
                sets,
                broken,
                cut,
                runs,
                recognised,
            },
            faults: edit::fault_lines(&lines).into_iter().map(|line| line.fault).collect(),
            sets: tried
                .into_iter()
                .map(|PackedSet(set, verdict)| (set, verdict))
                .collect(),
            answer,
        })
    }
}

/// A verdict as a number: there may be thousands of sets at a time.
mod verdict_number {
    use super::Verdict;
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub fn serialize<S: Serializer>(verdict: &Verdict, serializer: S) -> Result<S::Ok, S::Error> {
        Verdict::all()
            .take_while(|other| other != verdict)
            .count()
            .serialize(serializer)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Verdict, D::Error> {
        Verdict::all()
            .nth(usize::deserialize(deserializer)?)
            .ok_or_else(|| D::Error::custom("unknown verdict"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::program::{FaultKind, FindingKind};

    #[test]
    fn a_search_request_decodes_to_the_same() {
        let request = SearchRequest {
            text: "scenario T\n  a line\n".into(),
            kinds: vec![FaultFilter::CRASH, FaultFilter::of_kind(FaultKind::LoseReply)],
            faults_max: 3,
            orders: true,
            whole: false,
        };
        assert_eq!(SearchRequest::unpack(&request.pack()), Some(request));
        assert_eq!(SearchRequest::unpack("scenario T"), None);
    }

    #[test]
    fn updates_with_every_verdict_decode_to_the_same() {
        let lines = "crash after Shop.commit.1 restart 5s\nlose reply Shop.commit.1\n";
        let faults = edit::fault_lines(lines).into_iter().map(|line| line.fault).collect();
        let mut sets: Vec<(Vec<usize>, Verdict)> = vec![(vec![], Verdict::Healthy), (vec![1], Verdict::Unknown)];
        sets.extend(FindingKind::ALL.map(|kind| (vec![0, 1], Verdict::Broken(kind))));
        for answer in [
            None,
            Some(SearchResult::Broken(vec![])),
            Some(SearchResult::Broken(vec![0, 1])),
            Some(SearchResult::None {
                up_to: 2,
                verdict: Verdict::NothingPromised,
            }),
            Some(SearchResult::Tried { up_to: 3 }),
            Some(SearchResult::OutOfWork),
            Some(SearchResult::OutOfMemory),
        ] {
            let update = SearchUpdate {
                progress: SearchProgress {
                    faults: 2,
                    done: 3,
                    of: 4,
                    sets: 5,
                    broken: 6,
                    cut: 7,
                    runs: 8,
                    recognised: 9,
                },
                faults: Vec::clone(&faults),
                sets: sets.clone(),
                answer,
            };
            assert_eq!(SearchUpdate::unpack(&update.pack()), Some(update));
        }
        assert_eq!(SearchUpdate::unpack("[[1, 2, 3]]"), None);
    }
}
