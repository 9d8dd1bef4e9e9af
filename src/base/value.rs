//! Values of cells, variables and message fields.

pub use rust_decimal::Decimal;
use std::fmt;
use std::rc::Rc;

/// Virtual time or a duration, in whole milliseconds. Time 0 is the start of a run.
pub type Millis = i64;

/// A name of the scenario text (table, column, service, step…), shared and immutable.
pub type Name = Rc<str>;

/// Most levels of nested lists and rows.
const NESTING_MAX: u32 = crate::base::limits::VALUE_LEVELS;
/// The largest weight of a value.
const WEIGHT_MAX: u64 = crate::base::limits::VALUE_ITEMS;

/// One value. `Ord` is total (by kind, then by content) for the keys of ordered maps; it is not SQL's `<`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    /// SQL's null: unknown, equal to no value.
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// `int`, `bigint` and numbers of the program.
    Int(i64),
    /// `text`, compared by bytes (collation "C").
    Text(Rc<str>),
    /// `timestamptz`: an instant of virtual time.
    Time(Millis),
    /// `interval`, and durations of the language (`30s`).
    Interval(Millis),
    /// A row with named fields: a row of a result, a received message, a change of a followed table.
    Row(Row),
    /// A list: the rows of a result, or the items that `append` collected.
    List(Rc<Vec<Value>>),
    /// The receipt handle of one delivery: the queue (index into the program's queues) and the number of the delivery.
    Receipt { queue: u16, delivery: u32 },
    /// The handle of an asynchronous publish, for `confirm`: its number in the run, from 1.
    Handle(u32),
    /// A decimal number of SQL, with its own scale: `10.00` equals `10.0`, but is written with two places.
    Numeric(Decimal),
}

impl Value {
    pub fn text(text: impl AsRef<str>) -> Value {
        Value::Text(Rc::from(text.as_ref()))
    }

    /// The number of an `Int` or a `Numeric`.
    pub fn as_decimal(&self) -> Option<Decimal> {
        match *self {
            Value::Int(whole) => Some(whole.into()),
            Value::Numeric(number) => Some(number),
            _ => None,
        }
    }

    /// Length of a text that has the form of a JSON object or array; 0 for any other value.
    pub(crate) fn json_bytes(&self) -> usize {
        match self {
            Value::Text(text) if text.starts_with(['{', '[']) => text.len(),
            _ => 0,
        }
    }

    /// Size of a value: 1 for itself, for each field and item, and for every 64 bytes of text. `None` above the limits on nesting and
    /// size, so that a program that grows a value without end fails.
    pub fn weight(&self) -> Option<u64> {
        let mut remaining = WEIGHT_MAX;
        self.weigh(NESTING_MAX, &mut remaining)?;
        Some(WEIGHT_MAX - remaining)
    }

    fn weigh(&self, levels: u32, remaining: &mut u64) -> Option<()> {
        let levels = levels.checked_sub(1)?;
        let own = match self {
            Value::Text(text) => 1 + text.len() as u64 / 64,
            _ => 1,
        };
        *remaining = remaining.checked_sub(own)?;
        match self {
            Value::List(items) => items.iter().try_for_each(|item| item.weigh(levels, remaining)),
            Value::Row(row) => row.values().iter().try_for_each(|value| value.weigh(levels, remaining)),
            _ => Some(()),
        }
    }

    /// Condition of `if`: false for null, `false` and the empty list.
    pub fn is_truthy(&self) -> bool {
        match self {
            Value::Null | Value::Bool(false) => false,
            Value::List(items) => !items.is_empty(),
            _ => true,
        }
    }
}

/// A row with named fields; cloning shares it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Row(Rc<RowData>);

#[derive(PartialEq, Eq, PartialOrd, Ord, Hash)]
struct RowData {
    names: Rc<[Name]>,
    values: Box<[Value]>,
}

impl Row {
    /// A row of `values` with their `names`, in the same order and of the same length.
    pub fn new(names: Rc<[Name]>, values: Vec<Value>) -> Row {
        debug_assert_eq!(names.len(), values.len());
        Row(Rc::new(RowData {
            names,
            values: values.into_boxed_slice(),
        }))
    }

    pub fn get(&self, name: &str) -> Option<&Value> {
        let position = self.0.names.iter().position(|n| &**n == name)?;
        self.0.values.get(position)
    }

    /// True if both share the same data; false for another row with equal values.
    pub fn is_same(&self, other: &Row) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }

    pub fn values(&self) -> &[Value] {
        &self.0.values
    }

    pub fn names(&self) -> &Rc<[Name]> {
        &self.0.names
    }

    pub fn fields(&self) -> impl Iterator<Item = (&Name, &Value)> {
        self.0.names.iter().zip(self.0.values.iter())
    }
}

impl fmt::Debug for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.fields()).finish()
    }
}

/// The value in a table cell or a sentence: text without quotes, null as `null`, times as `12.5s`.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Null => f.write_str("null"),
            Value::Bool(b) => write!(f, "{b}"),
            Value::Int(n) => write!(f, "{n}"),
            Value::Text(t) => f.write_str(t),
            Value::Time(t) | Value::Interval(t) => write!(f, "{}", Duration(*t)),
            Value::Row(row) => {
                for (i, value) in row.values().iter().enumerate() {
                    write!(f, "{}{value}", if i == 0 { "" } else { ", " })?;
                }
                Ok(())
            }
            Value::List(items) => write!(f, "[{}]", items.len()),
            Value::Receipt { queue, delivery } => write!(f, "receipt {queue}/{delivery}"),
            Value::Handle(number) => write!(f, "publish {number}"),
            Value::Numeric(number) => write!(f, "{number}"),
        }
    }
}

/// Formats a duration for the language, in the largest unit without a fraction (`500ms`, `30s`, `2min`, `1h`, `7d`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Duration(pub Millis);

impl fmt::Display for Duration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const UNITS: [(Millis, &str); 4] = [(86_400_000, "d"), (3_600_000, "h"), (60_000, "min"), (1_000, "s")];
        let found = UNITS
            .iter()
            .find(|(size, _)| self.0 % size == 0 && (self.0 != 0 || *size == 1_000));
        match found {
            Some((size, unit)) => write!(f, "{}{unit}", self.0 / size),
            None => write!(f, "{}ms", self.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_use_the_largest_whole_unit() {
        let shown: Vec<String> = [0, 1, 1500, 5000, 60_000, 90_000, 7_200_000, 604_800_000]
            .iter()
            .map(|ms| Duration(*ms).to_string())
            .collect();
        assert_eq!(shown, ["0s", "1ms", "1500ms", "5s", "1min", "90s", "2h", "7d"]);
    }

    #[test]
    fn the_weight_of_a_value_counts_its_items_and_has_a_limit() {
        let list = |items: Vec<Value>| Value::List(Rc::new(items));
        assert_eq!(Value::Int(7).weight(), Some(1));
        assert_eq!(Value::text("x".repeat(640)).weight(), Some(11));
        assert_eq!(list(vec![Value::Int(1), list(vec![])]).weight(), Some(3));
        let nested = |levels| (1..levels).fold(list(vec![]), |inner, _| list(vec![inner]));
        assert_eq!(nested(16).weight(), Some(16));
        assert_eq!(nested(17).weight(), None);
        // The same list twice on each level: 2^15 items, then 10^9.
        let shared = (0..14).fold(list(vec![]), |inner, _| list(vec![inner.clone(), inner]));
        assert!(shared.weight().is_some());
        let wide = (0..3).fold(list(vec![Value::Null; 1_000]), |inner, _| list(vec![inner; 1_000]));
        assert_eq!(wide.weight(), None);
    }
}
