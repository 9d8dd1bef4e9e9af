//! The table of crash points with the result of a crash at each.

use super::answers::PresetAnswer;
use crate::base::texts::{self, Language};
use crate::export::share::xml::escaped;
use crate::judge::describe;
use crate::judge::verdict::{self, Verdict};
use crate::model::program::{Point, Program};
use crate::search::SweptPoint;

/// A table with more crash points has one row for neighbours with the same result.
const ROWS_MAX: usize = 24;

/// Neighbouring crash points with the same result.
struct CrashRow<'a> {
    points: &'a [SweptPoint],
    verdict: Verdict,
    consequence: String,
}

/// Returns the table; empty if no crash was tried.
pub fn crash_table(preset: &PresetAnswer, language: Language) -> String {
    let (answer, program) = (&preset.answer, &preset.answer.scenario.program);
    let Some(sweep) = answer.sweep.as_ref().filter(|sweep| !sweep.points.is_empty()) else {
        return String::new();
    };
    let consequence = |swept: &SweptPoint| {
        let worst = swept.worst.as_ref();
        worst.map_or_else(String::new, |finding| {
            verdict::sentence(finding, &answer.scenario, language)
        })
    };
    let is_long = sweep.points.len() > ROWS_MAX;
    let neighbours = sweep
        .points
        .chunk_by(|one, next| is_long && one.verdict == next.verdict && consequence(one) == consequence(next));
    let rows: Vec<CrashRow<'_>> = neighbours
        .filter_map(|points| {
            let first = points.first()?;
            Some(CrashRow {
                points,
                verdict: first.verdict?,
                consequence: consequence(first),
            })
        })
        .collect();
    let heads = [
        texts::pages_crash(language),
        texts::pages_result(language),
        texts::pages_consequence(language),
    ];
    let heads = heads.map(|head| format!("<th scope=\"col\">{head}</th>")).concat();
    let mut table = format!("<table>\n<thead><tr>{heads}</tr></thead>\n<tbody>\n");
    for row in rows.iter().take(2 * ROWS_MAX) {
        table += &row.html(program, language);
    }
    let more: usize = rows.iter().skip(2 * ROWS_MAX).map(|row| row.points.len()).sum();
    if more > 0 {
        table += &format!(
            "<tr><td colspan=\"3\">{}</td></tr>\n",
            texts::pages_more_points(language, &more)
        );
    }
    table + "</tbody>\n</table>\n"
}

impl CrashRow<'_> {
    fn html(&self, program: &Program, language: Language) -> String {
        let place =
            |swept: Option<&SweptPoint>| swept.map_or_else(String::new, |swept| crash(&swept.point, program, language));
        let (first, last) = (place(self.points.first()), place(self.points.last()));
        let place = match self.points.len() {
            1 => first,
            points => texts::pages_same_result(language, &first, &last, &points),
        };
        let word = match self.verdict {
            Verdict::Healthy => texts::point_holds(language),
            other => other.word(language),
        };
        format!(
            "<tr class=\"tone-{}\"><th scope=\"row\">{}</th><td class=\"result\">{} {word}</td><td>{}</td></tr>\n",
            self.verdict.slug(),
            escaped(&place),
            self.verdict.symbol(),
            escaped(&self.consequence)
        )
    }
}

/// "Shop crashes after commit".
fn crash(point: &Point, program: &Program, language: Language) -> String {
    let who = program.instance(&point.step.service, point.step.instance);
    let who = who.map_or_else(|| point.step.service.to_string(), |who| program.instance_name(who));
    texts::crash_at(language, &describe::place_in(program, point, language), &who)
}
