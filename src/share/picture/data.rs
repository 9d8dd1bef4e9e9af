//! Draws the promised data: a line with the rows, messages or calls of each relation, so that "1 order → 0 events" can be seen.

use super::drawing::{Align, Area, Drawing, Font};
use super::{Layout, MARGIN, RIGHT, STEPS};
use crate::fact::{Change, EventId, Fact, INITIAL};
use crate::program::{FindingKind, PromiseKind, Relation};
use crate::share::Answer;
use crate::sorting::Inserting;
use crate::texts::{self, Language};
use crate::verdict::FindingDetails;
use std::collections::BTreeSet;

/// Height of a row.
pub const ROW: i32 = 46;

pub struct DataRow {
    name: String,
    chips: Vec<Chip>,
    /// "1 missing"; empty if nothing is.
    missing: String,
}

struct Chip {
    /// Column of the event that made it, in the whole run; `None` for an initial row.
    column: Option<u32>,
    label: String,
    is_wrong: bool,
}

/// Returns a row for each relation of the promises, that of the worst finding first.
pub fn rows(answer: &Answer, rows_max: usize, language: Language) -> Vec<DataRow> {
    let promises = &answer.scenario.promises;
    let worst = answer.assessment.findings.first().map(|finding| finding.promise);
    let order = worst.into_iter().chain(0..promises.len());
    let mut relations: Vec<Relation> = Vec::new();
    for promise in order.filter_map(|index| promises.get(index)) {
        for relation in promise.relations().into_iter().filter_map(stored) {
            if !relations.contains(&relation) {
                relations.push(relation);
            }
        }
    }
    relations.truncate(rows_max);
    relations
        .into_iter()
        .map(|relation| row(answer, relation, language))
        .collect()
}

/// The relation that has the facts.
fn stored(relation: Relation) -> Option<Relation> {
    match relation {
        Relation::Changes { database, table } => Some(Relation::Table { database, table }),
        Relation::Dead(_) => None,
        Relation::Table { .. } | Relation::Queue(_) | Relation::Outside(_) => Some(relation),
    }
}

fn row(answer: &Answer, relation: Relation, language: Language) -> DataRow {
    let facts = answer.trace.last.facts(relation);
    let deleted: BTreeSet<u64> = facts
        .iter()
        .filter(|fact| fact.change == Change::Delete)
        .map(|fact| fact.identity)
        .inserted();
    let wrong = wrong(answer, relation);
    let chips = facts
        .iter()
        .filter(|fact| fact.change == Change::Insert && !deleted.contains(&fact.identity))
        .map(|fact| Chip {
            column: (fact.stamp != INITIAL).then(|| column(answer, fact.stamp.event)),
            label: label(fact),
            is_wrong: wrong.contains(&fact.stamp.event),
        });
    let missing = missing(answer, relation);
    DataRow {
        name: answer.scenario.program.short_relation_name(relation).to_owned(),
        chips: chips.collect(),
        missing: match missing {
            0 => String::new(),
            count => texts::picture_missing(language, &count),
        },
    }
}

fn column(answer: &Answer, event: EventId) -> u32 {
    let columns = &answer.columns;
    // Columns are bounded and not negative.
    columns
        .column(event)
        .unwrap_or_else(|| u32::try_from(columns.before(event) / 2).unwrap_or(0))
}

/// Its `id`, else its first value.
fn label(fact: &Fact) -> String {
    let id = fact.row.get("id").or(fact.row.values().first());
    id.map_or_else(String::new, ToString::to_string)
}

/// Events that made an effect too many, or one without a cause.
fn wrong(answer: &Answer, relation: Relation) -> BTreeSet<EventId> {
    let mut wrong = BTreeSet::new();
    for finding in &answer.assessment.findings {
        let FindingDetails::Pairing { effects, .. } = &finding.details else {
            continue;
        };
        let subjects = match finding.kind {
            FindingKind::Duplicate => effects.get(1..).unwrap_or_default(),
            FindingKind::Phantom => std::slice::from_ref(&finding.subject),
            _ => &[],
        };
        let own = subjects
            .iter()
            .filter(|subject| stored(subject.relation) == Some(relation));
        wrong.extend(own.filter_map(|subject| subject.made));
    }
    wrong
}

/// Number of causes without an effect in this relation.
fn missing(answer: &Answer, relation: Relation) -> usize {
    let findings = answer.assessment.findings.iter();
    let is_lost_here = |finding: &&crate::verdict::Finding| {
        let promise = answer.scenario.promises.get(finding.promise);
        let effect = promise.and_then(|promise| match &promise.kind {
            PromiseKind::Each { effect, .. } => stored(effect.relation),
            _ => None,
        });
        finding.kind == FindingKind::Lost && effect == Some(relation)
    };
    findings.filter(is_lost_here).count()
}

pub fn draw(drawing: &mut Drawing, layout: &Layout, rows: &[DataRow], top: i32) {
    let colours = drawing.colours;
    let font = Font::plain(20);
    for (row, y) in rows.iter().zip((0..).map(|index| top + ROW * index)) {
        drawing.text(
            (MARGIN, y + 26),
            Align::Start,
            font,
            colours.text,
            &font.fit(&row.name, STEPS - MARGIN - 16),
        );
        let mut free = STEPS;
        for (index, chip) in row.chips.iter().enumerate() {
            let wanted = chip.column.map_or(STEPS, |column| layout.edge(column + 1));
            let left = row.chips.len() - index;
            let more = format!("+ {left}");
            let width = font.width(&chip.label) + 24;
            let area = Area {
                x: wanted.max(free),
                y,
                width,
                height: 36,
            };
            let reserve = if left > 1 { font.width(&more) + 20 } else { 0 };
            if area.right() + reserve > RIGHT {
                drawing.text(
                    (free.min(RIGHT - reserve), y + 26),
                    Align::Start,
                    font,
                    colours.muted,
                    &more,
                );
                free = RIGHT;
                break;
            }
            let (fill, text) = match chip.is_wrong {
                true => (colours.bad, colours.surface),
                false => (colours.message, colours.text),
            };
            let line = format!(
                "stroke=\"{}\"",
                if chip.is_wrong {
                    colours.bad
                } else {
                    colours.message_line
                }
            );
            drawing.area(area, 5, fill, &line);
            drawing.text((area.middle(), y + 25), Align::Middle, font, text, &chip.label);
            free = area.right() + 10;
        }
        if !row.missing.is_empty() {
            let bold = Font::bold(20);
            let width = bold.width(&row.missing) + 24;
            let struck = layout
                .strikes
                .first()
                .map_or(STEPS, |strike| layout.edge(strike.column) + 14);
            let area = Area {
                x: struck.max(free).min(RIGHT - width),
                y,
                width,
                height: 36,
            };
            let dashes = format!("stroke=\"{}\" stroke-width=\"2\" stroke-dasharray=\"6 5\"", colours.bad);
            drawing.area(area, 5, "none", &dashes);
            drawing.text((area.middle(), y + 25), Align::Middle, bold, colours.bad, &row.missing);
        }
    }
}
