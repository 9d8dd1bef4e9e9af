//! The sentence for each error.

use super::{Expected, NameKind, Problem, TokenClass};
use crate::base::limits;
use crate::base::texts::{self, Language};
use crate::base::value::{Duration, Name};

/// Most alternatives or names in one sentence.
const LISTED_MAX: usize = 6;

impl Problem {
    /// One or two sentences, without the place.
    pub fn text(&self, language: Language) -> String {
        use Problem::*;
        match self {
            TooLarge { bytes_max } => texts::problem_too_large(language, &(bytes_max / 1024)),
            Tab => texts::problem_tab(language).into(),
            Indentation => texts::problem_indentation(language).into(),
            TooDeep { levels_max } => texts::problem_too_deep(language, levels_max),
            UnknownCharacter(character) => texts::problem_unknown_character(language, &character.escape_debug()),
            OpenComment => texts::problem_open_comment(language).to_owned(),
            OpenText(quote) => texts::problem_open_text(language, quote),
            NumberTooLarge => texts::problem_number_too_large(language).into(),
            UnknownUnit(unit) => texts::problem_unknown_unit(language, unit),
            Expected { found, expected, near } => unexpected(found.as_deref(), expected, near.as_ref(), language),
            StrayOn => texts::problem_stray_on(language).into(),
            StrayElse => texts::problem_stray_else(language).into(),
            ExpressionTooDeep { levels_max } => texts::problem_expression_too_deep(language, levels_max),
            BadInterval(text) => texts::problem_bad_interval(language, text),
            Unknown {
                thing,
                name,
                near,
                known,
            } => {
                let (kind, known) = (&thing.text(language), all(known, language));
                match (near, known) {
                    (Some(near), _) => texts::problem_unknown_near(language, kind, name, near),
                    (None, Some(known)) => texts::problem_unknown(language, kind, &known, name),
                    (None, None) => texts::problem_unknown_none(language, kind, name),
                }
            }
            Twice { thing, name } => texts::problem_twice(language, &thing.text(language), name),
            Ambiguous { thing, name, choices } => {
                let choices = either(&quoted(choices), language);
                texts::problem_ambiguous(language, &choices, &thing.text(language), name)
            }
            NotOn {
                service,
                table,
                database,
            } if table == database => texts::problem_service_not_on(language, database, service),
            NotOn {
                service,
                table,
                database,
            } => texts::problem_table_not_on(language, database, service, table),
            OnNone { service } => texts::problem_on_no_database(language, service),
            DatabasesOnly { words, broker } => texts::problem_databases_only(language, broker, words),
            NoOffsets { setting, queue } => texts::problem_no_offsets(language, queue, setting),
            NoPartitions(queue) => texts::problem_no_partitions(language, queue),
            Partitioned { queue, words } => texts::problem_partitioned(language, queue, words),
            NotStored { queue, words } => texts::problem_not_stored(language, queue, words),
            Reserved(name) => texts::problem_reserved(language, name),
            Operator {
                operator: "::",
                left,
                right: Some(right),
            } => texts::problem_cast(language, left, right),
            Operator {
                operator: "in",
                right: Some("list"),
                ..
            } => texts::problem_list_in_parentheses(language).to_owned(),
            Operator {
                operator,
                left,
                right: Some(right),
            } => texts::problem_operator(language, left, operator, right),
            Operator {
                operator,
                left,
                right: None,
            } => texts::problem_operator_one(language, left, operator),
            ColumnType {
                column,
                column_type,
                found,
            } => texts::problem_column_type(language, column, found, column_type),
            BadLiteral {
                text,
                wanted: "timestamptz",
            } => texts::problem_date(language, text),
            BadLiteral { text, wanted } => texts::problem_bad_literal(language, text, wanted),
            NoFields { name, found } => texts::problem_no_fields(language, found, name),
            WrongType {
                wanted: "boolean",
                found: "int",
            } => texts::problem_no_condition(language).into(),
            WrongType { wanted, found } => texts::problem_wrong_type(language, found, wanted),
            ValueCount { columns, values } => texts::problem_value_count(language, columns, values),
            ArgumentCount { name, wanted, found } => texts::problem_argument_count(language, found, name, wanted),
            OutOfRange { min, max } => texts::problem_out_of_range(language, max, min),
            ZeroTime => texts::problem_zero_time(language).into(),
            NoUnique => texts::problem_no_unique(language).into(),
            AggregateHere => texts::problem_aggregate_here(language).into(),
            Ungrouped(column) => texts::problem_ungrouped(language, column),
            LockedAggregate => texts::problem_locked_aggregate(language).into(),
            OneColumn(columns) => texts::problem_one_column(language, columns),
            NoReturningHere => texts::problem_no_returning(language).into(),
            FreshInSql => texts::problem_fresh_in_sql(language).into(),
            Placeholder(text) => texts::problem_placeholder(language, text),
            NotInSql(text) => texts::problem_not_in_sql(language, text),
            SelectInProgram => texts::problem_select_in_program(language).into(),
            SelectInSentence => texts::problem_select_in_sentence(language).into(),
            SelectHere => texts::problem_select_here(language).into(),
            Colon(name) => texts::problem_colon(language, name),
            NoColon(name) => texts::problem_no_colon(language, name),
            NoVariableHere(name) => texts::problem_no_variable_here(language, name),
            NoRow(name) => texts::problem_no_row(language, name),
            NotAStep => texts::problem_not_a_step(language).into(),
            NoReply => texts::problem_no_reply(language).into(),
            NoValue => texts::problem_no_value(language).into(),
            BreakOutsideLoop => texts::problem_break_outside_loop(language).into(),
            ReturnOutsideHandler => texts::problem_return_outside_handler(language).into(),
            Recursion(name) => texts::problem_recursion(language, name),
            HandlerInExpression(name) => texts::problem_handler_in_expression(language, name),
            ExcusedAtMostOne => texts::problem_excused_at_most_one(language).into(),
            ExcusedValue => texts::problem_excused_value(language).into(),
            BeforeStart { service, from } => texts::problem_before_start(language, &Duration(*from), service),
            CodeTooLarge { instructions_max } => texts::problem_code_too_large(language, instructions_max),
            TooManyInstances { instances_max } => texts::problem_too_many_instances(language, instances_max),
            TooManyNames { names_max } => texts::problem_too_many_names(language, names_max),
            NoParentKey(table) => texts::problem_no_parent_key(language, table),
            StatementTooDeep => texts::problem_statement_too_deep(language, &limits::STATEMENT_LEVELS),
            TooManyParts => {
                texts::problem_too_many_parts(language, &texts::grouped(limits::EXPRESSION_PARTS, language))
            }
            TooManyColumns => texts::problem_too_many_columns(language, &limits::NAMES),
            NoBatchRequest => texts::problem_no_batch_request(language).into(),
            PrefetchTooSmall { needed, prefetch } => texts::problem_prefetch_too_small(language, needed, prefetch),
            SelectInBatchRequest => texts::problem_select_in_batch_request(language).into(),
            FieldOfBatch { batch, field } => texts::problem_field_of_batch(language, batch, field),
            Mistake(mistake) => mistake.text(language),
        }
    }
}

fn unexpected(found: Option<&str>, expected: &[Expected], near: Option<&Name>, language: Language) -> String {
    let listed: Vec<String> = listed(expected, found)
        .into_iter()
        .map(|expected| expected.text(language))
        .collect();
    let found = found.map_or_else(|| texts::end_of_line(language).to_owned(), |found| format!("`{found}`"));
    match near {
        Some(near) => texts::problem_expected_near(language, &found, near),
        None => texts::problem_expected(language, &either(&listed, language), &found),
    }
}

/// Words and signs that can follow any value.
const OPERATORS: [&str; 19] = [
    "and", "in", "is", "not in", "or", "(", ".", "*", "+", "-", "::", "||", "=", "<>", "!=", "<=", ">=", "<", ">",
];

/// Groups of words, each with one word that only this group has.
const GROUPS: [(&str, TokenClass); 8] = [
    ("publish", TokenClass::Statement),
    ("promise", TokenClass::Declaration),
    ("receive", TokenClass::Trigger),
    ("lease", TokenClass::Rule),
    ("timestamptz", TokenClass::Type),
    ("deadlock", TokenClass::ErrorClass),
    ("phantom", TokenClass::Finding),
    ("variants", TokenClass::Header),
];

/// The alternatives, with one name for each group of words.
fn listed(expected: &[Expected], found: Option<&str>) -> Vec<Expected> {
    let has = |wanted: &str| {
        let is_wanted = |one: &Expected| matches!(one, Expected::Word(word) if *word == wanted);
        expected.iter().any(is_wanted)
    };
    let follows_value = has("or");
    let is_operator = |one: &Expected| {
        let (Expected::Word(text) | Expected::Symbol(text)) = one else {
            return false;
        };
        follows_value && OPERATORS.contains(text)
    };
    let is_word = |one: &Expected| matches!(one, Expected::Word(_));
    let mut listed: Vec<Expected> = expected.iter().copied().filter(|one| !is_operator(one)).collect();
    if listed.iter().filter(|one| is_word(one)).count() > LISTED_MAX
        && let Some((_, group)) = GROUPS.iter().find(|(word, _)| has(word))
    {
        listed.retain(|one| !is_word(one) && *one != Expected::A(*group));
        listed.insert(0, Expected::A(*group));
    }
    // A name can always go on with a dot.
    if listed.len() > 1 {
        listed.retain(|one| *one != Expected::Symbol("."));
    }
    if listed.len() > LISTED_MAX {
        listed.truncate(LISTED_MAX - 1);
        listed.push(Expected::A(TokenClass::Other));
    }
    // At the end of a line the operator is rarely what is missing.
    if follows_value && (found.is_some() || listed.is_empty()) {
        listed.push(Expected::A(TokenClass::Operator));
    }
    listed
}

/// `a, b or c`.
fn either(items: &[String], language: Language) -> String {
    match items {
        [first @ .., last] if !first.is_empty() => texts::list_or(language, &first.join(", "), last),
        _ => items.concat(),
    }
}

/// `a, b and c`; none if there is nothing.
fn all(names: &[Name], language: Language) -> Option<String> {
    if let Some(first) = names.get(..LISTED_MAX).filter(|first| first.len() < names.len()) {
        return Some(format!("{}, …", quoted(first).join(", ")));
    }
    match &*quoted(names) {
        [] => None,
        [one] => Some(one.clone()),
        [first @ .., last] => Some(texts::list_and(language, &first.join(", "), last)),
    }
}

fn quoted(names: &[Name]) -> Vec<String> {
    names.iter().map(|name| format!("`{name}`")).collect()
}

impl Expected {
    pub(super) fn text(self, language: Language) -> String {
        let class = match self {
            Expected::Word(word) | Expected::Symbol(word) => return format!("`{word}`"),
            Expected::A(class) => class,
        };
        let text = match class {
            TokenClass::Name => texts::token_name(language),
            TokenClass::Column => texts::token_column(language),
            TokenClass::Expression => texts::token_expression(language),
            TokenClass::Time => texts::token_time(language),
            TokenClass::Int => texts::token_int(language),
            TokenClass::Text => texts::token_text(language),
            TokenClass::Quoted => texts::token_quoted(language),
            TokenClass::Step => texts::token_step(language),
            TokenClass::Statement => texts::token_statement(language),
            TokenClass::Literal => texts::token_literal(language),
            TokenClass::DeeperLine => texts::token_deeper_line(language),
            TokenClass::EndOfLine => texts::end_of_line(language),
            TokenClass::Id => texts::token_id(language),
            TokenClass::LanguageCode => texts::token_language(language),
            TokenClass::Operator => texts::token_operator(language),
            TokenClass::Declaration => texts::token_declaration(language),
            TokenClass::Trigger => texts::token_trigger(language),
            TokenClass::Rule => texts::token_rule(language),
            TokenClass::Type => texts::token_type(language),
            TokenClass::ErrorClass => texts::token_error_class(language),
            TokenClass::Finding => texts::token_finding(language),
            TokenClass::Header => texts::token_header(language),
            TokenClass::Other => texts::token_other(language),
        };
        text.to_owned()
    }
}

impl NameKind {
    fn text(self, language: Language) -> &'static str {
        match self {
            NameKind::Database => texts::name_database(language),
            NameKind::Broker => texts::name_broker(language),
            NameKind::Table => texts::name_table(language),
            NameKind::Column => texts::name_column(language),
            NameKind::Queue => texts::name_queue(language),
            NameKind::Destination => texts::name_destination(language),
            NameKind::Outside => texts::name_outside(language),
            NameKind::Service => texts::name_service(language),
            NameKind::Handler => texts::name_handler(language),
            NameKind::Variable => texts::name_variable(language),
            NameKind::Field => texts::name_field(language),
            NameKind::Function => texts::name_function(language),
            NameKind::Relation => texts::name_relation(language),
            NameKind::Clause => texts::name_clause(language),
            NameKind::Product => texts::name_product(language),
            NameKind::Constraint => texts::name_constraint(language),
            NameKind::Party => texts::name_party(language),
        }
    }
}
