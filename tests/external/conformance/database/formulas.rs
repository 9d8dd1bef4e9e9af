//! Generated formulas over whole and decimal columns. The same seed gives the same history.

use super::history::{History, Pace, Step};
use crate::random::Random;

/// Name, type, and decimal places.
const COLUMNS: [(&str, &str, usize); 5] = [
    ("i", "int", 0),
    ("b", "bigint", 0),
    ("m", "numeric(12,2)", 2),
    ("r", "numeric(19,4)", 4),
    ("c", "numeric(18,8)", 8),
];

const ROWS: u64 = 3;
const FORMULAS: u64 = 8;

pub fn history(seed: u64) -> History {
    let random = &mut Random::new(seed);
    let columns = COLUMNS.map(|(name, kind, _)| format!("{name} {kind}")).join(", ");
    let mut setup = vec![format!("table t (id int primary key, {columns})")];
    for id in 0..ROWS {
        let values = COLUMNS.map(|(.., places)| number(random, places)).join(", ");
        setup.push(format!("insert into t values ({id}, {values})"));
    }
    let mut steps = Vec::from_iter((0..FORMULAS).map(|_| Step::sql(1, query(random))));
    let (column, ..) = pick(random, &COLUMNS);
    steps.push(Step::sql(
        1,
        format!("update t set {column} = {} where id = 0", formula(random)),
    ));
    History {
        name: format!("formulas {seed}"),
        pace: Pace::Fast,
        setup,
        steps,
    }
}

/// One operation is compared with all its digits. Two can have more than the engine's 28, so their result is rounded.
fn query(random: &mut Random) -> String {
    let (first, row) = (formula(random), random.below(ROWS));
    match random.below(4) {
        0 => {
            let aggregate = pick(random, &["sum", "avg", "min", "max"]);
            format!(
                "select {aggregate}({}) / {} from t",
                pick(random, &COLUMNS).0,
                1 + random.below(200)
            )
        }
        1 => {
            let (sign, last) = (pick(random, &["+", "-", "*", "/"]), operand(random));
            format!("select round(({first}) {sign} {last}, 6) from t where id = {row}")
        }
        _ => format!("select {first} from t where id = {row}"),
    }
}

fn formula(random: &mut Random) -> String {
    let (left, right) = (operand(random), operand(random));
    match random.below(10) {
        0 => format!(
            "{}({left}, {})",
            pick(random, &["round", "trunc"]),
            random.below(9) as i64 - 2
        ),
        1 => format!("{left}::{}", pick(random, &COLUMNS).1),
        2 => format!(
            "{}({left}, {right}) / 7",
            pick(random, &["least", "greatest", "coalesce"])
        ),
        3 => format!("round(power(1.{:02}, {}), 8)", random.below(100), random.below(20)),
        _ => format!("{left} {} {right}", pick(random, &["+", "-", "*", "/", "/", "%"])),
    }
}

fn operand(random: &mut Random) -> String {
    match random.below(4) {
        0 => {
            let places = pick(random, &COLUMNS).2;
            format!("({})", number(random, places))
        }
        _ => pick(random, &COLUMNS).0.to_owned(),
    }
}

/// With up to five digits in front of the point, so that the product of two `int`s can overflow.
fn number(random: &mut Random, places: usize) -> String {
    let sign = pick(random, &["", "", "", "-"]);
    let whole_digits = random.below(6) as u32;
    let whole = random.below(10_u64.pow(whole_digits));
    if places == 0 {
        return format!("{sign}{whole}");
    }
    let part_digits = random.below(places as u64 + 1) as u32;
    format!("{sign}{whole}.{:0places$}", random.below(10_u64.pow(part_digits)))
}

fn pick<T: Copy>(random: &mut Random, choices: &[T]) -> T {
    choices[random.below(choices.len() as u64) as usize]
}
