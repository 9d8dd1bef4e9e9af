//! The comment on a design of one's own: how it fails, what to change, how to test that, and what the result rests on.
//!
//! It compares the design with an [`EarlierDesign`], if there is one. The page and the command line write the same review.

mod conditions;
mod cures;
mod design;
mod failures;
mod sql;
mod steps;
mod test_plan;

pub use design::EarlierDesign;

use super::document::{self, Part, Sentence};
use super::{AnswerTask, CommentLink, sign, with_only_crash};
use crate::base::texts::{self, Language};
use crate::catalog::scenarios;
use crate::change::edits::instructions::{PartChange, instructions, storage};
use crate::change::edits::{DiffLine, Offer};
use crate::export::link::{self, BEFORE_MARK, LinkError, PlayHead, SharedComparison, SharedScenario, SharedView};
use crate::judge::load;
use crate::language::fault_lines::design_lines;
use crate::language::outline::without_comments;
use crate::language::without_secrets;
use crate::model::draft::Draft;
use crate::model::program::Scenario;
use crate::search::failed_trial;
use cures::Cures;
use design::CheckedDesign;
use failures::Failure;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Review {
    pub parts: Vec<Part>,
    pub markdown: String,
}

impl Review {
    /// False for a story, and for a run that came as a link: they get the short comment.
    pub(crate) fn is_for(text: &str, scenario: &Scenario, is_linked: bool) -> bool {
        let preset = scenarios::find(&scenario.id);
        let is_story = preset.is_some_and(|preset| design_lines(preset.text) == design_lines(text));
        let is_shared_run = is_linked && !scenario.faults.is_empty();
        !is_story && !is_shared_run
    }

    /// The task and the check of the earlier design must have ended. `link_to` completes the part of an address behind `#`.
    pub fn new(
        task: &AnswerTask,
        earlier: Option<&EarlierDesign>,
        link_to: &dyn Fn(&str) -> CommentLink,
        language: Language,
    ) -> Review {
        let writer = ReviewWriter {
            task,
            now: CheckedDesign::of_task(task),
            before: earlier.map(EarlierDesign::checked),
            language,
        };
        let mut parts = writer.parts();
        parts.extend(writer.link(link_to));
        Review {
            markdown: document::markdown(&parts, language),
            parts,
        }
    }
}

struct ReviewWriter<'a> {
    task: &'a AnswerTask,
    now: CheckedDesign<'a>,
    before: Option<CheckedDesign<'a>>,
    language: Language,
}

impl ReviewWriter<'_> {
    fn parts(&self) -> Vec<Part> {
        let (now, language) = (&self.now, self.language);
        let left = failures::of(now, language);
        let mut mended = self
            .before
            .iter()
            .flat_map(|before| failures::of(before, language))
            .collect::<Vec<_>>();
        mended.retain(|failure| left.iter().all(|other| !other.is_like(failure)));
        let changes = self.before.as_ref().map_or_else(Vec::new, |before| {
            instructions((before.text, before.scenario), (now.text, now.scenario))
        });
        // A design that fails, and that nobody has begun to repair, is not to be deployed.
        let is_unrepaired = self.before.is_none() && !left.is_empty();
        let tables = match is_unrepaired {
            true => Vec::new(),
            false => storage(now.text, now.scenario),
        };

        let mut parts = vec![self.head()];
        if left.is_empty() && !now.verdict().is_healthy() {
            parts.push(Part::text(self.task.answer.sentence(language)));
        }
        parts.extend(self.table(&mended, &changes, &left));
        parts.extend(self.offer());
        parts.extend(steps::parts(&changes, &tables, language));
        parts.extend(conditions::parts(self.task, self.before.as_ref(), now, language));
        parts.extend(sql::part(&tables, language));
        if let Some(before) = &self.before {
            parts.extend(test_plan::part(&mended, before, now, &tables, language));
        }
        if !changes.is_empty() {
            parts.push(design_text(now.text, !tables.is_empty(), language));
        }
        parts.extend(conditions::simulation_notes(&self.task.answer, language));
        parts
    }

    /// "✓ Healthy · Orders. Before: Lost, 4 of 5 crash points hold. After the change: 9 of 9 crash points hold."
    fn head(&self) -> Part {
        let (now, language) = (&self.now, self.language);
        let title = self.task.answer.title(language);
        let counts = now.counts(language);
        let text = match &self.before {
            Some(before) => {
                let (earlier, word) = (before.counts(language), before.word(language));
                texts::review_head_changed(language, &earlier, &counts, &title, &word)
            }
            None => texts::review_head(language, &counts, &title),
        };
        let draft = self
            .task
            .answer
            .draft()
            .map(|_| format!("{} · ", Draft::word(language)));
        let lead = format!("{} {}{}", now.symbol(), draft.unwrap_or_default(), now.word(language));
        Part::Paragraph(Sentence::led(lead, format!(" · {text}")))
    }

    fn table(&self, mended: &[Failure], changes: &[PartChange], left: &[Failure]) -> Option<Part> {
        let (now, language) = (&self.now, self.language);
        let heads = [
            texts::review_service(language),
            texts::review_fault(language),
            texts::review_harm(language),
            texts::review_cure(language),
        ];
        let row = |failure: &Failure, cure: String| {
            let service = failure.service.clone().unwrap_or_else(|| "–".to_owned());
            vec![service, failure.fault(language), failure.harm.clone(), cure]
        };
        let mut rows = vec![heads.map(str::to_owned).to_vec()];

        let offered = self
            .best_offer()
            .and_then(|offer| Some((offer, load::read(&offer.text).ok()?)));
        let offered_changes = offered.as_ref().map_or_else(Vec::new, |(offer, scenario)| {
            instructions((now.text, now.scenario), (&offer.text, scenario))
        });
        for failure in left {
            let cure = offered
                .as_ref()
                .and_then(|(offer, scenario)| Cures::new(&offered_changes, scenario).offered(failure, offer, language));
            let cure = cure.unwrap_or_else(|| texts::review_no_cure(language).to_owned());
            let is_changed = self.before.is_some();
            rows.push(row(
                failure,
                if is_changed {
                    texts::review_still_open(language, &cure)
                } else {
                    cure
                },
            ));
        }
        let cures = Cures::new(changes, now.scenario);
        rows.extend(mended.iter().map(|failure| row(failure, cures.made(failure, language))));
        (rows.len() > 1).then_some(Part::Table(rows))
    }

    fn best_offer(&self) -> Option<&Offer> {
        self.task.best_offer.as_ref()
    }

    /// The best offer for what still fails, or the reason why there is none. Its lines and costs are folded.
    fn offer(&self) -> Vec<Part> {
        let language = self.language;
        let mut sentences = Vec::from_iter(self.task.offer_remark.clone());
        let holding = self.task.holding.iter();
        sentences.extend(holding.map(|design| texts::share_design_holds(language, &design.title, &design.points)));
        let mut folded = Vec::new();
        if let Some(offer) = self.best_offer() {
            let (counts, name) = (offer.counts(language), offer.name(language));
            sentences.push(texts::share_offer(language, &counts, &offer.label(language), &name));
            sentences.push(offer.sentence(language));
            let costs = offer.costs(language);
            sentences.extend(
                offer
                    .caveats(language)
                    .into_iter()
                    .filter(|caveat| !costs.contains(caveat)),
            );
            folded.extend((!offer.difference.is_empty()).then(|| diff(&offer.difference)));
            folded.extend((!costs.is_empty()).then(|| Part::items(costs)));
        }
        let text = (!sentences.is_empty()).then(|| Part::text(sentences.join(" ")));
        let folded = (!folded.is_empty()).then(|| Part::Folded(texts::review_offer_lines(language).to_owned(), folded));
        text.into_iter().chain(folded).collect()
    }

    /// If no link can carry the designs, the comment has their texts.
    fn link(&self, link_to: &dyn Fn(&str) -> CommentLink) -> Vec<Part> {
        let language = self.language;
        let label = match self.before {
            Some(_) => texts::review_compare(language),
            None => texts::share_open(language),
        };
        let reason = match self.fragment() {
            Ok(fragment) => return vec![Part::Link(link_to(&fragment), label)],
            Err(error) => error.no_link_text(language),
        };
        let whole = |title: &str, design: &CheckedDesign<'_>| {
            let code = without_secrets(design.text);
            Part::Folded(
                title.to_owned(),
                vec![Part::Code {
                    notation: "crashpoint",
                    code,
                }],
            )
        };
        let mut parts = vec![Part::text(texts::review_no_link(language, &reason))];
        parts.extend((self.before.iter()).map(|before| whole(texts::review_text_before(language), before)));
        parts.push(whole(texts::review_text(language), &self.now));
        parts
    }

    /// A single design opens with its worst failure.
    fn fragment(&self) -> Result<String, LinkError> {
        let now = &self.now;
        if let Some(before) = &self.before {
            return link::encode_comparison(&SharedComparison {
                texts: vec![format!("{}{BEFORE_MARK}", before.text), now.text.to_owned()],
                open: 1,
                head: PlayHead::End,
            });
        }
        let worst = now.result.as_ref().and_then(|result| result.worst.as_ref());
        let crashed = worst.map(|point| with_only_crash(now.text, Some(point)));
        let failing = crashed.or_else(|| failed_trial(now.doubts())?.text.clone());
        let is_shown = self.task.answer.assessment.verdict.kind().is_some();
        link::encode(&SharedScenario {
            text: failing.filter(|_| !is_shown).unwrap_or_else(|| now.text.to_owned()),
            view: SharedView::default(),
        })
    }
}

fn design_text(text: &str, has_sql: bool, language: Language) -> Part {
    let code = without_comments(&without_secrets(&with_only_crash(text, None)));
    let mut parts = Vec::from_iter(has_sql.then(|| Part::text(texts::review_design_note(language))));
    parts.push(Part::Code { notation: "", code });
    Part::Folded(texts::review_design_now(language).to_owned(), parts)
}

fn diff(difference: &[DiffLine]) -> Part {
    let lines = difference
        .iter()
        .map(|line| format!("{}{}\n", sign(line.change), line.text));
    Part::Code {
        notation: "diff",
        code: lines.collect(),
    }
}
