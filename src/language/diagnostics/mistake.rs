//! Mistakes whose cause the text shows: mostly habits of SQL, Python, JavaScript, YAML and diagram languages.

use crate::base::texts::{self, Language};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mistake {
    Instead {
        found: String,
        wanted: String,
    },
    LeaveOut(String),
    MissingBefore {
        missing: String,
        before: String,
    },
    MissingAtEnd(String),
    /// Clauses in the wrong order.
    Order {
        first: String,
        second: String,
    },
    /// A line that continues the statement above it, because it is deeper.
    TooDeep {
        above: String,
        column: usize,
    },
    NoBlock(String),
    /// An `on` line that is deeper than its statement.
    DeepOn,
    Column {
        word: String,
        column: usize,
    },
    BelongsBelow {
        word: String,
        parent: &'static str,
    },
    /// A statement directly below `service`.
    NoTrigger(String),
    FieldAssigned,
    SingleQuotes(String),
    DoubleQuotes(String),
    /// A name in the quotes of another language.
    QuotedName(String),
    NoUnit(String),
    WholeNumber,
    Division(String),
    Comment,
    Continue,
    While,
    Braces,
    Print,
    Switch(String),
    Finally,
    Empty,
    OneStatement,
    NamedFields(String),
    List,
    /// `a ? b : c`.
    Conditional,
    /// Variables within a text.
    Join,
    Index(String),
    /// A crash at a time.
    NeedsStep {
        step: String,
        time: String,
    },
    /// SQL that the engine lacks, and what does the same.
    NoSqlFor {
        construct: String,
        wanted: String,
    },
    /// A clause or statement without a counterpart.
    NoSqlClause(String),
    /// `generated always as (…) stored`.
    ComputedColumn,
    /// JSON is stored as a text.
    NoJson(String),
    /// A whole line in another form.
    Form(String),
    OtherNotation,
    /// SQL of another database, and PostgreSQL's form.
    NotPostgres {
        found: String,
        wanted: String,
    },
    /// Tables in the SQL of another database, which this word shows.
    OtherDialect(String),
    NotSimulated(String),
    /// Something that is not simulated, and the nearest thing that is.
    Nearest {
        found: String,
        wanted: String,
    },
    /// The same, if the product of the text would ignore the nearest thing.
    NearestWithoutProduct {
        found: String,
        wanted: String,
        product: &'static str,
    },
    OtherDatabase(String),
    /// A table of another database than that of its statement.
    ForeignTable {
        database: String,
        table: String,
    },
    /// A broker without a product file, and a rule that resembles it.
    OtherBroker {
        found: String,
        wanted: String,
    },
    /// A setting of a share group, on a topic of Kafka.
    OfShareGroup(&'static str),
    /// An `on` block that is meant to do nothing.
    IgnoredError(String),
    Retry(String),
    /// A trigger, function or procedure of the database. Leaving it out would change the design.
    Routine(String),
    /// `do $$ … $$`, for the same reason.
    DoBlock,
    /// `alter database … set`, with a setting that changes what statements do.
    SessionSetting(&'static str),
    /// `drop table` below the table, which no later statement makes again.
    DropsTable(String),
    /// An `alter` that renames or drops something in a way that is not simulated.
    OtherAlter,
    /// A statement below `database` that changes rows, but no `insert`.
    RowsInScript(&'static str),
    /// `on conflict` in a script that later drops a key of that table.
    ConflictWithDroppedKey,
    /// A value for this identity column.
    GeneratedAlways(String),
    /// `cache` in the sequence of a column, and the line that orders by its values.
    CachedOrder {
        column: String,
        line: u32,
    },
    /// The clock is compared with a Unix time.
    CalendarTime,
    /// A `check` that cannot be read, on a column that a step writes.
    UnreadableCheck,
    /// A regular expression that is computed, or that PostgreSQL may read otherwise.
    UnreadablePattern,
    /// `order by 3` in a select with two items.
    NoItemAt {
        clause: &'static str,
        position: i64,
    },
}

impl Mistake {
    pub fn text(&self, language: Language) -> String {
        use Mistake::*;
        match self {
            Instead { found, wanted } => texts::mistake_instead(language, found, wanted),
            NoItemAt { clause, position } => texts::mistake_no_item_at(language, clause, position),
            SessionSetting(setting) => texts::mistake_session_setting(language, setting),
            OtherAlter => texts::mistake_other_alter(language).to_owned(),
            CalendarTime => texts::mistake_calendar_time(language).to_owned(),
            UnreadableCheck => texts::mistake_unreadable_check(language).to_owned(),
            UnreadablePattern => texts::mistake_unreadable_pattern(language).to_owned(),
            RowsInScript(verb) => texts::mistake_rows_in_script(language, verb),
            ConflictWithDroppedKey => texts::mistake_conflict_with_dropped_key(language).to_owned(),
            GeneratedAlways(column) => texts::mistake_generated_always(language, column),
            CachedOrder { column, line } => texts::mistake_cached_order(language, column, line),
            DropsTable(table) => texts::mistake_drops_table(language, table),
            LeaveOut(found) => texts::mistake_leave_out(language, found),
            MissingBefore { missing, before } => texts::mistake_missing_before(language, before, missing),
            MissingAtEnd(missing) => texts::mistake_missing_at_end(language, missing),
            Order { first, second } => texts::mistake_order(language, first, second),
            TooDeep { above, column } => texts::mistake_too_deep(language, above, column),
            NoBlock(line) => texts::mistake_no_block(language, line),
            DeepOn => texts::mistake_on_column(language).into(),
            Column { word, column } => texts::mistake_column(language, column, word),
            BelongsBelow { word, parent } => texts::mistake_belongs_below(language, parent, word),
            NoTrigger(word) => texts::mistake_no_trigger(language, word),
            FieldAssigned => texts::mistake_field(language).into(),
            SingleQuotes(wanted) => texts::mistake_single_quotes(language, wanted),
            DoubleQuotes(wanted) => texts::mistake_double_quotes(language, wanted),
            QuotedName(name) => texts::mistake_quoted_name(language, name),
            NoUnit(wanted) => texts::mistake_unit(language, wanted),
            WholeNumber => texts::mistake_whole_number(language).into(),
            Division(operator) => texts::mistake_division(language, operator),
            Comment => texts::mistake_comment(language).into(),
            Continue => texts::mistake_continue(language).into(),
            While => texts::mistake_while(language).into(),
            Braces => texts::mistake_braces(language).into(),
            Print => texts::mistake_print(language).into(),
            Switch(word) => texts::mistake_switch(language, word),
            Finally => texts::mistake_finally(language).into(),
            Empty => texts::mistake_empty(language).into(),
            OneStatement => texts::mistake_one_statement(language).into(),
            NamedFields(example) => texts::mistake_named_fields(language, example),
            List => texts::mistake_list(language).into(),
            Conditional => texts::mistake_conditional(language).into(),
            Join => texts::mistake_join(language).into(),
            Index(name) => texts::mistake_index(language, name),
            NeedsStep { step, time } => texts::mistake_needs_step(language, step, time),
            NoSqlFor { construct, wanted } => texts::mistake_no_sql_for(language, construct, wanted),
            ComputedColumn => texts::mistake_computed_column(language).into(),
            NoSqlClause(construct) => texts::mistake_no_sql_clause(language, construct),
            DoBlock => texts::mistake_do_block(language, &"do $$ … $$"),
            Routine(construct) => texts::mistake_routine(language, construct),
            NoJson(construct) => texts::mistake_no_json(language, construct),
            Form(form) => texts::mistake_form(language, form),
            OtherNotation => texts::mistake_other_notation(language).into(),
            OtherDialect(found) => texts::mistake_other_dialect(language, found),
            NotPostgres { found, wanted } => texts::mistake_not_postgres(language, found, wanted),
            NotSimulated(found) => texts::mistake_not_simulated(language, found),
            NearestWithoutProduct { found, wanted, product } => {
                texts::mistake_nearest_without_product(language, found, product, wanted)
            }
            Nearest { found, wanted } => texts::mistake_nearest(language, found, wanted),
            ForeignTable { database, table } => texts::mistake_foreign_table(language, database, table),
            OtherDatabase(found) => texts::mistake_other_database(language, found),
            OtherBroker { found, wanted } => super::other_brokers::advice(found, wanted, language),
            OfShareGroup(word) => super::other_brokers::share_group_advice(word, language),
            IgnoredError(found) => texts::mistake_ignored_error(language, found),
            Retry(found) => texts::mistake_retry(language, found),
        }
    }
}
