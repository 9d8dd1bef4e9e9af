//! Joins the lines of an unfinished statement, however they are indented. Pasted SQL has its clauses in any column.
//!
//! Two lines are joined only if the first cannot end a statement, or the second cannot begin one. A `begin` or `commit` below `database`
//! that is joined to nothing is a whole statement, and is left out.

use super::flat::{FlatLine, is_among, takes_block};
use super::scripts::is_transaction_control;
use crate::language::fault::FAULT_LINE_WORDS;
use crate::language::lexer::Token;

/// Beginnings of a line that continues any statement or promise.
const CONDITIONS: &str = "and,or,where,matching,comparing";

/// The same for SQL.
const CLAUSES: &str = "from,set,values,returning,limit,offset,fetch first,fetch next,using,as,into,is,in,not,join,inner join,left join,\
    left outer,cross join,order by,group by,having,union,for update,for share,for no key,for key share,skip locked,nowait,on conflict,on duplicate key,\
    do nothing,do update";

/// The same for `create` and `alter`.
const DEFINITIONS: &str = "on,add,alter column,include,with,references,default,constraint,foreign key,check,partition by,for values,inherits,tablespace,type";

/// Clauses whose `(` is no call of a handler.
const BEFORE_PARENTHESIS: &str =
    "values,and,or,where,from,as,in,not,on,on conflict,with,include,check,foreign key,inherits";

/// Reserved words and signs that end no statement.
const UNFINISHED: &str = "and or not where from set select into in is = <> != < > <= >= || :: + - / , (";

/// Further words of `create` and `alter` that a name follows.
const BEFORE_NAME: &str = "table index on exists add alter column constraint references";

/// First words of statements and declarations. An unfinished line does not swallow them: its error must stay where it is.
const BEGINNINGS: &str = "database broker outside service promise expect create alter table queue topic title about until memory client \
    every handle receive follow begin commit rollback insert update delete select publish ack nack call sleep if else for try repeat done";

/// First words of the statements of a script.
const SCRIPT_BEGINNINGS: &str =
    "create alter comment drop grant revoke insert update delete truncate copy select set reset analyze vacuum lock";

const ERROR_CLASSES: &str = "duplicate serialization deadlock aborted refused unreachable timeout error";

/// The state of a statement after the lines that have been read.
#[derive(Default)]
struct OpenStatement {
    indentation: usize,
    takes_block: bool,
    is_promise: bool,
    is_definition: bool,
    is_sql: bool,
    has_join: bool,
    has_with: bool,
    /// An `insert` without its rows.
    lacks_rows: bool,
    /// It has a `select`, `insert`, `update` or `delete` outside parentheses.
    has_verb: bool,
    cases: i32,
    parentheses: i32,
}

impl OpenStatement {
    fn new(line: &FlatLine<'_>) -> OpenStatement {
        OpenStatement {
            indentation: line.indentation,
            takes_block: takes_block(&line.tokens),
            is_promise: line.begins("promise"),
            is_definition: line.begins("create alter table"),
            ..OpenStatement::default()
        }
    }

    fn read(&mut self, tokens: &[Token<'_>]) {
        for token in tokens {
            self.parentheses += i32::from(token.is_symbol("(")) - i32::from(token.is_symbol(")"));
            self.cases += i32::from(self.is_sql) * (i32::from(token.is_word("case")) - i32::from(token.is_word("end")));
            self.has_join |= token.is_word("join");
            self.has_with |= token.is_word("with") && !self.is_sql && !self.is_definition;
            self.lacks_rows = token.is_word("into") || self.lacks_rows && !is_among(token, "select values");
            if is_among(token, "select insert update delete") {
                self.is_sql = true;
                self.has_verb |= self.parentheses == 0;
            }
        }
    }

    /// True if `next` belongs to the statement, whose last line has these tokens.
    fn goes_on(&self, last: &[Token<'_>], next: &FlatLine<'_>) -> bool {
        // Each line comes here, and to seek its first word is much faster than to split the clauses.
        let first = next.tokens[0].text.to_ascii_lowercase();
        let begins = |clauses: &str| {
            clauses.contains(&first) && clauses.split(',').any(|clause| is_clause(&next.tokens, clause))
        };
        let is_sql = self.is_sql || self.is_definition;
        let is_handler = next.tokens.get(1).is_some_and(|class| is_among(class, ERROR_CLASSES));
        let lacks_verb = self.has_with && self.is_sql && !self.has_verb;
        let is_ended = last.last().is_some_and(|token| token.is_symbol(";"));
        !is_ended
            && (begins(CONDITIONS)
                || next.tokens[0].is_symbol(")")
                || self.is_promise && begins("for each")
                || is_sql && (begins(CLAUSES) || is_among(&next.tokens[0], "( , ; || :: = + -"))
                || self.is_definition && begins(DEFINITIONS)
                || self.has_join && begins("on") && !is_handler
                || self.cases > 0 && is_among(&next.tokens[0], "when then else end")
                || self.lacks_rows && self.is_sql && next.begins("select with")
                || lacks_verb && next.begins("select insert update delete")
                || self.is_unfinished(last, next))
    }

    /// True if the statement goes on with a name, which may be `begin` or `commit`.
    fn lacks_name(&self, last: &FlatLine<'_>) -> bool {
        self.is_definition && (last.ends_with(UNFINISHED) || last.ends_with(BEFORE_NAME))
    }

    fn is_unfinished(&self, last: &[Token<'_>], next: &FlatLine<'_>) -> bool {
        let [.., before, end] = last else {
            return last
                .first()
                .is_some_and(|end| is_among(end, "select set where values from"))
                && !next.begins(BEGINNINGS);
        };
        let ends_with = |phrase: &str| {
            phrase
                .split(' ')
                .zip([before, end])
                .all(|(word, token)| token.is_word(word))
        };
        // `row.from`, `check-in`, and the `+` of a fault.
        if before.end() == end.start && (is_among(before, ". : -") && !is_among(end, ", (") || end.is_symbol("+")) {
            return false;
        }
        let takes_select = end.is_symbol("=") || self.is_sql && (end.is_word("union") || ends_with("union all"));
        let is_open = is_among(end, UNFINISHED)
            || self.is_sql && (is_among(end, "on as returning") || ends_with("order by") || ends_with("group by"))
            || self.lacks_rows && end.is_word("values")
            || self.cases > 0 && is_among(end, "case when then else")
            || self.is_promise && end.is_word("matching");
        let is_assignment = next.tokens.get(1).is_some_and(|sign| sign.is_symbol("="));
        let is_fault = next.indentation == 0 && FAULT_LINE_WORDS.iter().any(|word| next.begins(word));
        let begins_anew = next.begins(BEGINNINGS) || is_fault;
        takes_select && next.begins("select insert update delete")
            || is_open
                && !begins_anew
                && (!is_assignment || self.is_sql && !end.is_symbol("=") || is_among(end, ", ( and or not where"))
    }
}

/// The same words can name a variable, a step or a handler: `limit = 5`, `set: …`, `join(1)`, `for update in updates`.
fn is_clause(tokens: &[Token<'_>], clause: &str) -> bool {
    let mut tokens = tokens.iter();
    let mut end = 0;
    for word in clause.split(' ') {
        match tokens.next().filter(|token| token.is_word(word)) {
            Some(token) => end = token.end(),
            None => return false,
        }
    }
    tokens.next().is_none_or(|next| {
        let is_call = next.is_symbol("(") && !BEFORE_PARENTHESIS.split(',').any(|own| own == clause);
        let is_attached = next.start == end && !is_among(next, "( ) ;");
        !is_call && !is_attached && !next.is_symbol("=") && (!next.is_word("in") || clause == "not")
    })
}

/// For each line, the parentheses that are open at its start. One that is never closed does not count.
fn open_parentheses(lines: &[FlatLine<'_>]) -> Vec<i32> {
    let (mut changes, mut open) = (vec![0; lines.len() + 1], Vec::new());
    for (index, line) in lines.iter().enumerate() {
        for token in &line.tokens {
            if token.is_symbol("(") {
                open.push(index);
            } else if token.is_symbol(")")
                && let Some(first) = open.pop()
            {
                changes[first + 1] += 1;
                changes[index + 1] -= 1;
            }
        }
    }
    let sum = |count: &mut i32, change| {
        *count += change;
        Some(*count)
    };
    changes.into_iter().scan(0, sum).collect()
}

pub(super) fn joined<'t>(lines: Vec<FlatLine<'t>>) -> Vec<FlatLine<'t>> {
    let open = open_parentheses(&lines);
    let mut joined: Vec<FlatLine<'t>> = Vec::new();
    let mut statement = OpenStatement::default();
    // Indentation of the lines below `database`, within such a section.
    let mut in_database = None;
    for (mut line, open) in lines.into_iter().zip(open) {
        // Pasted SQL has tabs. They are an error only where they would decide on a block.
        let indenting = line.tokens.first().filter(|first| first.text == "\t").cloned();
        line.tokens.retain(|token| token.text != "\t");
        if line.tokens.is_empty() {
            continue;
        }
        let is_control = in_database.is_some() && is_transaction_control(&line);
        let continues = |last: &&mut FlatLine<'_>| {
            open > 0 || statement.goes_on(&last.tokens, &line) || is_control && statement.lacks_name(last)
        };
        if let Some(last) = joined.last_mut().filter(continues) {
            statement.read(&line.tokens);
            last.tokens.append(&mut line.tokens);
            continue;
        }
        if is_control {
            continue;
        }
        line.tokens.splice(..0, indenting);
        // Of a pasted script only the first line is indented.
        match in_database {
            Some(first) if line.indentation == 0 && line.begins(SCRIPT_BEGINNINGS) => {
                line.indentation = if first == 0 { 2 } else { first };
            }
            _ => {}
        }
        in_database = match line.indentation {
            0 => line.begins("database").then_some(0),
            own => in_database.map(|first| if first == 0 { own } else { first }),
        };
        if joined.is_empty() || statement.takes_block || line.indentation <= statement.indentation {
            statement = OpenStatement::new(&line);
        }
        statement.read(&line.tokens);
        joined.push(line);
    }
    joined
}
