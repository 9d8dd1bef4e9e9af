//! A 128-bit hash of a state, to recognise visited states.
//!
//! Instants, sessions, deliveries and publish handles are hashed relative to a [`Reference`], so that states that differ only in when
//! they were reached are equal. Not cryptographic: no one chooses states that collide.

use crate::base::value::{Millis, Row, Value};
use std::hash::{Hash, Hasher};

/// Odd constants with well-mixed bits (the golden ratio, and those of MurmurHash3's finalizer).
const MIX: [u64; 3] = [0x9e37_79b9_7f4a_7c15, 0xff51_afd7_ed55_8ccd, 0xc4ce_b9fe_1a85_ec53];

/// Zero points for the instants and numbers of a state.
#[derive(Clone, Copy, Debug, Default)]
pub struct Reference<'a> {
    /// The instant that counts as 0.
    pub origin: Millis,
    /// The known sessions; each is hashed as its position.
    pub sessions: &'a [u32],
    /// Number of deliveries of each queue.
    pub deliveries: &'a [u32],
    /// Number of asynchronous publishes.
    pub handles: u32,
}

/// Hashes a state, piece by piece.
#[derive(Clone, Debug)]
pub struct Fingerprint<'a> {
    state: (u64, u64),
    reference: Reference<'a>,
}

impl<'a> Fingerprint<'a> {
    pub fn new(reference: Reference<'a>) -> Fingerprint<'a> {
        Fingerprint {
            state: (MIX[1], MIX[2]),
            reference,
        }
    }

    /// The instant that counts as 0.
    pub fn origin(&self) -> Millis {
        self.reference.origin
    }

    /// An empty fingerprint with the same reference.
    pub fn apart(&self) -> Fingerprint<'a> {
        Fingerprint::new(self.reference)
    }

    pub fn finish(&self) -> (u64, u64) {
        let (a, b) = self.state;
        (mixed(a ^ b.rotate_left(32)), mixed(b ^ a.rotate_left(17)))
    }

    pub fn number(&mut self, number: impl Into<u64>) {
        let number: u64 = number.into();
        let (a, b) = self.state;
        self.state = (
            (a ^ number).wrapping_mul(MIX[0]).rotate_left(29),
            (b.wrapping_add(number) ^ (b >> 31)).wrapping_mul(MIX[1]),
        );
    }

    pub fn count(&mut self, count: usize) {
        self.number(count as u64);
    }

    pub fn integer(&mut self, integer: i64) {
        self.number(integer.cast_unsigned());
    }

    pub fn flag(&mut self, flag: bool) {
        self.number(u64::from(flag));
    }

    /// Hashes an instant by its distance from the origin.
    pub fn instant(&mut self, at: Millis) {
        self.integer(at.saturating_sub(self.reference.origin));
    }

    /// Hashes a session by its position in the list, or by its number if it is not in the list.
    pub fn session(&mut self, session: u32) {
        match self.reference.sessions.iter().position(|known| *known == session) {
            Some(position) => self.count(position),
            None => self.number(u64::MAX - u64::from(session)),
        }
    }

    /// Hashes a delivery of a queue by the number of later ones.
    pub fn delivery(&mut self, queue: u16, delivery: u32) {
        let all = self.reference.deliveries.get(usize::from(queue)).copied().unwrap_or(0);
        self.number(queue);
        self.integer(i64::from(all) - i64::from(delivery));
    }

    /// Hashes the handle of an asynchronous publish by the number of later ones.
    pub fn handle(&mut self, number: u32) {
        self.integer(i64::from(self.reference.handles) - i64::from(number));
    }

    pub fn text(&mut self, text: &str) {
        self.bytes(text.as_bytes());
    }

    fn bytes(&mut self, bytes: &[u8]) {
        self.count(bytes.len());
        for chunk in bytes.chunks(8) {
            let bytes = chunk.iter().rev().fold(0, |all, byte| all << 8 | u64::from(*byte));
            self.number(bytes);
        }
    }

    /// Hashes whether there is a value, then the value.
    pub fn optional<T>(&mut self, value: Option<T>, hash: impl FnOnce(&mut Self, T)) {
        self.flag(value.is_some());
        if let Some(value) = value {
            hash(self, value);
        }
    }

    /// Hashes the values of a row, without its column names.
    pub fn values(&mut self, row: &Row) {
        self.count(row.values().len());
        for value in row.values() {
            self.value(value);
        }
    }

    pub fn value(&mut self, value: &Value) {
        match value {
            Value::Null => self.number(11u8),
            Value::Bool(flag) => self.number(1 + u64::from(*flag)),
            Value::Int(integer) => self.tagged(3, *integer),
            Value::Text(text) => {
                self.number(4u8);
                self.text(text);
            }
            Value::Time(at) => {
                self.number(5u8);
                self.instant(*at);
            }
            Value::Interval(time) => self.tagged(6, *time),
            Value::Row(row) => {
                self.number(7u8);
                row.names().iter().for_each(|name| self.text(name));
                self.values(row);
            }
            Value::List(items) => {
                self.number(8u8);
                self.count(items.len());
                items.iter().for_each(|item| self.value(item));
            }
            Value::Receipt { queue, delivery } => {
                self.number(9u8);
                self.delivery(*queue, *delivery);
            }
            Value::Handle(number) => {
                self.number(10u8);
                self.handle(*number);
            }
            Value::Numeric(number) => {
                self.tagged(12, number.scale().into());
                self.integer((number.mantissa() >> 64) as i64);
                self.integer(number.mantissa() as i64);
            }
        }
    }

    fn tagged(&mut self, tag: u8, integer: i64) {
        self.number(tag);
        self.integer(integer);
    }

    /// Hashes a value as it is, without regard to the reference.
    pub fn exact(&mut self, value: &impl Hash) {
        value.hash(&mut ExactHasher(self));
    }
}

/// True if the hash of a value depends on the reference.
pub fn is_relative(value: &Value) -> bool {
    match value {
        Value::Time(_) | Value::Receipt { .. } | Value::Handle(_) => true,
        Value::Row(row) => row.values().iter().any(is_relative),
        Value::List(items) => items.iter().any(is_relative),
        Value::Null | Value::Bool(_) | Value::Int(_) | Value::Text(_) | Value::Interval(_) | Value::Numeric(_) => false,
    }
}

struct ExactHasher<'p, 'a>(&'p mut Fingerprint<'a>);

impl Hasher for ExactHasher<'_, '_> {
    fn write(&mut self, bytes: &[u8]) {
        self.0.bytes(bytes);
    }

    fn finish(&self) -> u64 {
        self.0.finish().0
    }
}

fn mixed(mut bits: u64) -> u64 {
    bits = (bits ^ (bits >> 33)).wrapping_mul(MIX[1]);
    bits = (bits ^ (bits >> 33)).wrapping_mul(MIX[2]);
    bits ^ (bits >> 33)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(hash: impl FnOnce(&mut Fingerprint)) -> (u64, u64) {
        let mut print = Fingerprint::new(Reference {
            origin: 100,
            sessions: &[7, 9],
            deliveries: &[4],
            handles: 2,
        });
        hash(&mut print);
        print.finish()
    }

    #[test]
    fn values_are_hashed_relative_to_the_reference() {
        let mut later = Fingerprint::new(Reference {
            origin: 150,
            sessions: &[8, 20],
            deliveries: &[9],
            handles: 5,
        });
        later.instant(160);
        later.session(20);
        later.delivery(0, 8);
        later.handle(4);
        let earlier = of(|print| {
            print.instant(110);
            print.session(9);
            print.delivery(0, 3);
            print.handle(1);
        });
        assert_eq!(later.finish(), earlier);
    }

    #[test]
    fn different_values_kinds_and_boundaries_have_different_hashes() {
        let prints = [
            of(|_| {}),
            of(|print| print.value(&Value::Null)),
            of(|print| print.value(&Value::Int(0))),
            of(|print| print.value(&Value::Interval(0))),
            of(|print| print.value(&Value::text(""))),
            of(|print| print.value(&Value::text("\0"))),
            of(|print| {
                print.text("ab");
                print.text("c");
            }),
            of(|print| {
                print.text("a");
                print.text("bc");
            }),
            of(|print| print.optional(None::<u8>, |print, it| print.number(it))),
            of(|print| print.optional(Some(0u8), |print, it| print.number(it))),
        ];
        for (position, print) in prints.iter().enumerate() {
            assert!(!prints[..position].contains(print), "{position}");
        }
    }
}
