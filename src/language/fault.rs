//! Parser and formatter of fault lines. `Display` and `FromStr` are inverse.
//!
//! Unknown services and steps are not errors: a marker whose step was deleted is kept and shown as not reached.

use super::cursor::{Cursor, Parsed};
use super::diagnostics::{Diagnostic, TokenClass};
use super::keywords;
use super::lexer::{self, Token, TokenKind};
use crate::base::limits;
use crate::base::value::{Duration, Millis, Name};
use crate::model::program::{
    DURATION_DEFAULT, Fault, FaultTime, Point, ProcessName, RESTART_DEFAULT, Side, StepName, StepVisits,
};
use std::fmt;
use std::str::FromStr;

/// First words of fault lines.
pub const FAULT_LINE_WORDS: [&str; 10] = [
    "crash", "stop", "pause", "lose", "refuse", "delay", "down", "cut", "deliver", "reorder",
];

// --- Parser -----------------------------------------------------------------------------------------------------

/// A fault, from its first word.
pub fn read(cursor: &mut Cursor<'_>) -> Parsed<Fault> {
    if cursor.eat("crash") {
        let point = point(cursor)?;
        Ok(Fault::Crash(point, restart(cursor)?))
    } else if cursor.eat("stop") {
        stop(cursor)
    } else if cursor.eat("pause") {
        let point = point(cursor)?;
        Ok(Fault::Pause(point, lasting(cursor, "for")?))
    } else if cursor.eat("lose") {
        lose(cursor)
    } else if cursor.eat("refuse") {
        visits(cursor).map(Fault::Refuse)
    } else if cursor.eat("delay") {
        let visits = visits(cursor)?;
        Ok(Fault::Delay(visits, lasting(cursor, "by")?))
    } else if cursor.eat("down") {
        let party = party(cursor)?;
        let moment = moment(cursor)?;
        Ok(Fault::Down(party, moment, lasting(cursor, "for")?))
    } else if cursor.eat("cut") {
        let (one, other) = (party(cursor)?, party(cursor)?);
        let moment = moment(cursor)?;
        Ok(Fault::Cut(one, other, moment, lasting(cursor, "for")?))
    } else if cursor.eat("deliver") {
        cursor.require("again")?;
        visits(cursor).map(Fault::DeliverAgain)
    } else if cursor.eat("reorder") {
        let visits = visits(cursor)?;
        let time = match cursor.eat("by") {
            true => cursor.time()?,
            false => DURATION_DEFAULT,
        };
        Ok(Fault::Reorder(visits, time))
    } else {
        Err(cursor.failure())
    }
}

/// After `lose`.
fn lose(cursor: &mut Cursor<'_>) -> Parsed<Fault> {
    if cursor.eat("request") {
        visits(cursor).map(Fault::LoseRequest)
    } else if cursor.eat("reply") {
        visits(cursor).map(Fault::LoseReply)
    } else {
        Err(cursor.failure())
    }
}

/// After `stop`. If only a step is named, its process stops.
fn stop(cursor: &mut Cursor<'_>) -> Parsed<Fault> {
    let (process, time) = match side(cursor) {
        Some(side) => {
            let step = step(cursor)?;
            (step.process(), FaultTime::Point(Point { side, step }))
        }
        None => (process(cursor)?, moment(cursor)?),
    };
    let grace = match cursor.eat("grace") {
        true => cursor.time()?,
        false => DURATION_DEFAULT,
    };
    Ok(Fault::Stop(process, time, grace, restart(cursor)?))
}

/// Defaults to [`RESTART_DEFAULT`].
fn restart(cursor: &mut Cursor<'_>) -> Parsed<Option<Millis>> {
    if cursor.eat("restart") {
        cursor.time().map(Some)
    } else if cursor.eat("never") {
        Ok(None)
    } else {
        Ok(Some(RESTART_DEFAULT))
    }
}

fn lasting(cursor: &mut Cursor<'_>, word: &'static str) -> Parsed<Millis> {
    cursor.require(word)?;
    cursor.time()
}

fn moment(cursor: &mut Cursor<'_>) -> Parsed<FaultTime> {
    if cursor.eat("at") {
        return cursor.time().map(FaultTime::At);
    }
    point(cursor).map(FaultTime::Point)
}

fn point(cursor: &mut Cursor<'_>) -> Parsed<Point> {
    let side = side(cursor).ok_or_else(|| cursor.failure())?;
    let step = step(cursor)?;
    Ok(Point { side, step })
}

fn side(cursor: &mut Cursor<'_>) -> Option<Side> {
    if cursor.eat("before") {
        Some(Side::Before)
    } else if cursor.eat("during") {
        Some(Side::During)
    } else if cursor.eat("after") {
        Some(Side::After)
    } else {
        None
    }
}

fn visits(cursor: &mut Cursor<'_>) -> Parsed<StepVisits> {
    let first = step(cursor)?;
    let and_all_later = cursor.symbol("+");
    Ok(StepVisits { first, and_all_later })
}

/// `Relay#2.publish-events.1`; instance and visit default to 1.
fn step(cursor: &mut Cursor<'_>) -> Parsed<StepName> {
    let ProcessName { service, instance } = process(cursor)?;
    cursor.require_symbol(".")?;
    let mut step = cursor.hyphenated(TokenClass::Step)?.text;
    // The step of `publish orders.created` is `publish-orders-created`.
    while cursor.at_symbol(".") && cursor.peek_second().is_some_and(is_step_part) && cursor.symbol(".") {
        step = format!("{step}-{}", cursor.hyphenated(TokenClass::Step)?.text).into();
    }
    let visit = if cursor.symbol(".") {
        cursor.count(1, i64::from(u32::MAX))?
    } else {
        1
    };
    Ok(StepName {
        service,
        instance,
        step,
        visit,
    })
}

fn is_step_part(token: &Token<'_>) -> bool {
    token.kind == TokenKind::Word && !keywords::is_keyword(token.text)
}

fn party(cursor: &mut Cursor<'_>) -> Parsed<Name> {
    let has_hyphen = cursor.peek_second().is_some_and(|next| next.is_symbol("-"));
    let name = if has_hyphen {
        cursor.hyphenated(TokenClass::Name)
    } else {
        cursor.name()
    };
    Ok(name?.text)
}

/// `Relay#2`; the instance defaults to 1.
fn process(cursor: &mut Cursor<'_>) -> Parsed<ProcessName> {
    let service = party(cursor)?;
    let instance = if cursor.symbol("#") {
        cursor.count(1, i64::from(limits::INSTANCES))?
    } else {
        1
    };
    Ok(ProcessName {
        service,
        instance: u16::try_from(instance).unwrap_or(u16::MAX),
    })
}

/// Parses a text with `read`, up to its end.
fn whole<T>(text: &str, read: impl FnOnce(&mut Cursor<'_>) -> Parsed<T>) -> Result<T, Diagnostic> {
    let mut tokens = lexer::tokens(text, 1);
    if tokens.last().is_some_and(|token| token.kind == TokenKind::Comment) {
        tokens.pop();
    }
    let mut cursor = Cursor::new(tokens);
    let read = read(&mut cursor).and_then(|value| cursor.finish().map(|()| value));
    read.map_err(|mut problem| {
        if problem.line == 0 {
            (problem.line, problem.column) = (1, 1);
        }
        *problem
    })
}

macro_rules! from_str {
    ($($type:ty: $read:path),*) => {$(
        /// Parses the output of `Display`. Errors: a diagnostic on line 1.
        impl FromStr for $type {
            type Err = Diagnostic;
            fn from_str(text: &str) -> Result<$type, Diagnostic> {
                whole(text, $read)
            }
        }
    )*};
}

from_str!(Fault: read, FaultTime: moment, Point: point, StepName: step, StepVisits: visits);

// --- Formatter --------------------------------------------------------------------------------------------------

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fault::Crash(point, restart) => write!(f, "crash {point} {}", Restart(*restart)),
            Fault::Stop(process, time, grace, restart) => {
                f.write_str("stop ")?;
                if !matches!(time, FaultTime::Point(point) if point.step.process() == *process) {
                    write!(f, "{process} ")?;
                }
                write!(f, "{time} grace {} {}", Duration(*grace), Restart(*restart))
            }
            Fault::Pause(point, time) => write!(f, "pause {point} for {}", Duration(*time)),
            Fault::LoseRequest(visits) => write!(f, "lose request {visits}"),
            Fault::LoseReply(visits) => write!(f, "lose reply {visits}"),
            Fault::Refuse(visits) => write!(f, "refuse {visits}"),
            Fault::Delay(visits, time) => write!(f, "delay {visits} by {}", Duration(*time)),
            Fault::DeliverAgain(visits) => write!(f, "deliver again {visits}"),
            Fault::Reorder(visits, time) => write!(f, "reorder {visits} by {}", Duration(*time)),
            Fault::Down(party, moment, time) => write!(f, "down {party} {moment} for {}", Duration(*time)),
            Fault::Cut(one, other, moment, time) => write!(f, "cut {one} {other} {moment} for {}", Duration(*time)),
        }
    }
}

struct Restart(Option<Millis>);

impl fmt::Display for Restart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Some(time) => write!(f, "restart {}", Duration(time)),
            None => f.write_str("never"),
        }
    }
}

impl fmt::Display for FaultTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FaultTime::At(time) => write!(f, "at {}", Duration(*time)),
            FaultTime::Point(point) => point.fmt(f),
        }
    }
}

impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.side, self.step)
    }
}

impl fmt::Display for Side {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Side::Before => "before",
            Side::During => "during",
            Side::After => "after",
        })
    }
}

impl fmt::Display for StepVisits {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.first, if self.and_all_later { "+" } else { "" })
    }
}

/// Omits `#1`, but never the visit.
impl fmt::Display for StepName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.process(), self.step, self.visit)
    }
}

/// Omits `#1`.
impl fmt::Display for ProcessName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.service)?;
        match self.instance {
            1 => Ok(()),
            instance => write!(f, "#{instance}"),
        }
    }
}
