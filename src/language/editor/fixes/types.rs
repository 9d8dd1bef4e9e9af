//! Values of another type than needed.

use super::{Correction, ErrorContext, forms, literals, write};
use crate::language::diagnostics::{Mistake, Problem};
use crate::language::lexer::Token;

/// Values and operators of the wrong type.
pub fn mismatch(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let place = context.place();
    let text = context.source.slice(place.clone());
    let digits = text.trim_matches(['(', ')']);
    let is_number = digits.bytes().all(|digit| digit.is_ascii_digit()) && !digits.is_empty();
    let advice = match &context.diagnostic.problem {
        Problem::WrongType {
            wanted: "interval",
            found: "int",
        } if is_number => Some(literals::without_unit(format!("{digits}{}", literals::unit_of(digits)))),
        Problem::WrongType {
            wanted: "boolean",
            found: "int",
        } => Some(Correction::edit([write(place, format!("{text} > 0"))])),
        // `rows.id` is the id of the first row.
        Problem::WrongType { wanted: "list", .. }
            if let Some((_, field)) = text.strip_prefix(':').and_then(|path| path.split_once('.')) =>
        {
            let (construct, wanted) = (
                format!("any({text})"),
                format!("ids = select {field} from …; … = any(:ids)"),
            );
            Some(Correction::known(Mistake::NoSqlFor { construct, wanted }, []))
        }
        Problem::WrongType {
            wanted: "list",
            found: "int",
        } => forms::loop_header(context),
        Problem::WrongType { wanted: "message", .. } => {
            received_name(context).map(|message| Correction::edit([write(place, message)]))
        }
        Problem::BadLiteral {
            text,
            wanted: "timestamptz",
        } => {
            let is_past = ["19", "00", "2000", "epoch", "-infinity"]
                .iter()
                .any(|start| text.starts_with(start));
            is_past.then(|| Correction::edit([write(place, "to_timestamp(-1)")]))
        }
        Problem::BadLiteral { .. } => [context.ahead(1), context.previous()]
            .into_iter()
            .flatten()
            .find_map(|sign| joining_sign(context, sign)),
        Problem::Operator { .. } => {
            let operands = context
                .tokens()
                .iter()
                .filter(|token| context.range(token).start >= place.start);
            operands.into_iter().find_map(|sign| joining_sign(context, sign))
        }
        _ => None,
    };
    advice.into_iter().collect()
}

/// `+` between texts, `||` between conditions.
fn joining_sign(context: &ErrorContext<'_, '_>, sign: &Token<'_>) -> Option<Correction> {
    let range = context.range(sign);
    match sign.text {
        "+" => Some(Correction::guess(Mistake::Join, [write(range, "||")]).at(sign.span)),
        "||" => Some(context.guess_instead(range, "or").at(sign.span)),
        _ => None,
    }
}

/// Name of the message that the trigger around a line receives.
pub fn received_name<'t>(context: &ErrorContext<'_, 't>) -> Option<&'t str> {
    let source = context.source;
    let lines = std::iter::once(context.line).chain(source.parents(context.line));
    let mut triggers = lines
        .filter_map(|line| source.lines.get(line))
        .filter(|line| line.starts_with("receive"));
    let tokens = &triggers.next()?.tokens;
    let name = tokens.iter().position(|token| token.is_word("as"))? + 1;
    tokens.get(name).map(|name| name.text)
}
