//! The comment on a design of one's own. It says only what was checked.
//!
//! Its order: result and scope, promises, failures with their cures, what to change, costs, assumptions; then the folds with the SQL
//! and the tests; and the link. The page and the command line write the same review.

mod checks;
mod conditions;
mod cures;
mod design;
mod failures;
mod length;
mod sql;
mod test_plan;

pub use checks::ReviewChecks;

use super::document::{self, Part, Sentence};
use super::{AnswerTask, CommentLink, sign, with_only_crash};
use crate::base::texts::{self, Language};
use crate::catalog::scenarios;
use crate::change::edits::instructions::{DesignWords, Instruction, MadeEdit};
use crate::change::edits::{DiffLine, Offer};
use crate::export::link::{self, BEFORE_MARK, LinkError, PlayHead, SharedComparison, SharedScenario, SharedView};
use crate::judge::load;
use crate::language::fault_lines::design_lines;
use crate::language::without_secrets;
use crate::model::draft::Draft;
use crate::model::program::Scenario;
use crate::search::failed_trial;
use cures::Cures;
use design::CheckedDesign;
use failures::Failure;
use length::{FoldOrder, Section};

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

    /// The task and the checks must have ended. `link_to` completes the part of an address behind `#`.
    pub fn new(
        task: &AnswerTask,
        checks: &ReviewChecks,
        link_to: &dyn Fn(&str) -> CommentLink,
        language: Language,
    ) -> Review {
        let writer = ReviewWriter::new(task, checks, language);
        let mut sections = writer.sections();
        sections.push(Section::open(writer.link(link_to)));
        let parts = length::fitted(sections, language);
        Review {
            markdown: document::markdown(&parts, language),
            parts,
        }
    }
}

struct ReviewWriter<'a> {
    task: &'a AnswerTask,
    checks: &'a ReviewChecks,
    now: CheckedDesign<'a>,
    before: Option<CheckedDesign<'a>>,
    /// The failures of the design as it is now.
    left: Vec<Failure>,
    /// Those of the earlier design.
    earlier: Vec<Failure>,
    language: Language,
}

impl<'a> ReviewWriter<'a> {
    fn new(task: &'a AnswerTask, checks: &'a ReviewChecks, language: Language) -> ReviewWriter<'a> {
        let (now, before) = (CheckedDesign::of_task(task), checks.earlier());
        ReviewWriter {
            task,
            checks,
            left: failures::of(&now, language),
            earlier: before
                .as_ref()
                .map_or_else(Vec::new, |before| failures::of(before, language)),
            now,
            before,
            language,
        }
    }

    fn sections(&self) -> Vec<Section> {
        let (now, language) = (&self.now, self.language);
        let words = DesignWords::new(now.text, now.scenario, language);
        let earlier_words =
            (self.before.as_ref()).map(|before| DesignWords::new(before.text, before.scenario, language));
        let edits = earlier_words
            .as_ref()
            .map_or_else(Vec::new, |before| words.made_edits(before));
        let mended = failures::mended(&self.earlier, &self.left);

        let mut head = vec![self.head()];
        if self.left.is_empty() && !now.verdict().is_healthy() {
            head.push(Part::text(self.task.answer.sentence(language)));
        }
        let mut sections = vec![
            Section::open(head),
            Section::list(texts::review_promises(language), words.promises()).folded_as(FoldOrder::Promises),
            Section::titled(texts::review_failures(language), self.table(&words, &mended, &edits))
                .folded_as(FoldOrder::Failures),
            Section::open(self.offer()),
        ];
        let mut risks = Vec::new();
        if let Some(before) = &earlier_words {
            let mut instructions = words.instructions(before);
            let only_harms = self.only_harms(&mended);
            instructions.retain(|instruction| !only_harms || !instruction.is_general);
            let (harmful, advised) =
                (instructions.into_iter()).partition(|one| only_harms || self.begins_new_failure(one));
            sections.extend([
                Section::titled(texts::review_harmful(language), list(harmful, language))
                    .folded_as(FoldOrder::HarmfulChanges),
                Section::titled(texts::review_changes(language), list(advised, language)).folded_as(FoldOrder::Changes),
                Section::list(texts::review_costs(language), words.costs(before, &edits)).folded_as(FoldOrder::Costs),
            ]);
            risks = words.accepted_risks(before);
        }
        let conditions = conditions::sentences(self.task, now, self.checks, language);
        sections.push(
            Section::list(texts::review_rests_on(language), [risks, conditions].concat())
                .folded_as(FoldOrder::Conditions),
        );

        // A design that fails, and in which nothing is mended, is not to be deployed.
        let storage =
            (self.left.is_empty() && !self.only_harms(&mended) || !mended.is_empty()).then(|| words.storage());
        let storage = storage.unwrap_or_default();
        let tests = (self.before.as_ref())
            .and_then(|before| test_plan::part(&mended, (before, now), (&words, &storage), language));
        let folds = [
            sql::part(&storage, language),
            tests,
            conditions::simulation_notes(&self.task.answer, language),
        ];
        sections.push(Section::open(folds.into_iter().flatten().collect()));
        sections
    }

    /// "✓ Healthy · Orders. Before: Lost, 4 of 5 crash points hold. After the change: All 9 crash points hold, and 52 other faults, …"
    fn head(&self) -> Part {
        let (now, language) = (&self.now, self.language);
        let title = self.task.answer.title(language);
        let scope = now.result.as_ref().and_then(|result| result.scope_sentence(language));
        let result = scope
            .filter(|_| self.left.is_empty())
            .unwrap_or_else(|| format!("{}.", now.counts(language)));
        let text = match &self.before {
            Some(before) => {
                let (earlier, word) = (before.counts(language), before.word(language));
                texts::review_head_changed(language, &earlier, &result, &title, &word)
            }
            None => format!("{title}: {result}"),
        };
        let draft = self
            .task
            .answer
            .draft()
            .map(|_| format!("{} · ", Draft::word(language)));
        let lead = format!("{} {}{}", now.symbol(), draft.unwrap_or_default(), now.word(language));
        Part::Paragraph(Sentence::led(lead, format!(" · {text}")))
    }

    /// True for a failure that the change has brought. The check of a design that fails at a crash tries no other fault.
    fn is_new(&self, failure: &Failure) -> bool {
        let was_tried = !failure.is_of_trial() || self.earlier.iter().all(Failure::is_of_trial);
        self.before.is_some() && was_tried && self.earlier.iter().all(|earlier| !earlier.is_like(failure))
    }

    /// True if the change mends nothing, and brings a failure or ends a healthy result.
    fn only_harms(&self, mended: &[Failure]) -> bool {
        let was_healthy = self.before.as_ref().is_some_and(|before| before.verdict().is_healthy());
        let is_worse = was_healthy && !self.now.verdict().is_healthy();
        mended.is_empty() && (is_worse || self.left.iter().any(|failure| self.is_new(failure)))
    }

    fn begins_new_failure(&self, instruction: &Instruction) -> bool {
        let mut new = self.left.iter().filter(|failure| self.is_new(failure));
        instruction.handler.is_some() && new.any(|failure| failure.handler == instruction.handler)
    }

    fn table(&self, words: &DesignWords<'_>, mended: &[Failure], edits: &[MadeEdit]) -> Option<Part> {
        let (now, language) = (&self.now, self.language);
        let heads = [
            texts::review_service(language),
            texts::review_fault(language),
            texts::review_harm(language),
            texts::review_cure(language),
        ];
        let all = failures::with_each_harm_once([&self.left, mended].concat());
        let (left, mended) = all.split_at(self.left.len());
        let mut cures = Vec::new();

        let offered = self
            .best_offer()
            .and_then(|offer| Some((offer, load::read(&offer.text).ok()?)));
        let offered_edits = offered.as_ref().map_or_else(Vec::new, |(offer, scenario)| {
            DesignWords::new(&offer.text, scenario, language).made_edits(words)
        });
        for failure in left {
            let cure = offered.as_ref().and_then(|(offer, scenario)| {
                Cures::new(&offered_edits, (now.scenario, scenario)).offered(failure, offer, language)
            });
            let cure = cure.unwrap_or_else(|| texts::review_no_cure(language).to_owned());
            cures.push(match &self.before {
                Some(_) if self.is_new(failure) => texts::review_new_failure(language, &cure),
                Some(_) => texts::review_still_open(language, &cure),
                None => cure,
            });
        }
        if let Some(before) = &self.before {
            let made = Cures::new(edits, (before.scenario, now.scenario));
            cures.extend(mended.iter().map(|failure| made.made(failure, language)));
        }

        let mut rows = vec![heads.map(str::to_owned).to_vec()];
        for (failure, cure) in all.iter().zip(cures) {
            let service = failure.service.clone().unwrap_or_else(|| "–".to_owned());
            rows.push(vec![service, failure.fault(language), failure.harm(language), cure]);
        }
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

/// "**Billing**, on a message from `placed`: Begin a transaction; …"
fn list(instructions: Vec<Instruction>, language: Language) -> Option<Part> {
    let item = |instruction: Instruction| {
        let handler = instruction
            .handler
            .map(|handler| format!(", {}", handler.words(language)));
        Sentence::led(
            instruction.part,
            format!("{}: {}", handler.unwrap_or_default(), instruction.text),
        )
    };
    (!instructions.is_empty()).then(|| Part::List(instructions.into_iter().map(item).collect()))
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
