//! The limits of size, nesting and work. `docs/limits.md` repeats those that users may meet; a test compares it with `ALL`.
//!
//! Work is the count of `meter`: instructions, polls, values and the rows that SQL reads; an event costs about 10. The steps of a
//! statement count its rows, its expressions and the bytes of their texts; 32 steps are one unit of work.
//!
//! Numbers that only decide how much is shown, or how hard a hint is looked for, stay with their code.

macro_rules! limits {
    ($($(#[$about:meta])* $name:ident: $kind:ty = $value:expr;)*) => {
        $($(#[$about])* pub const $name: $kind = $value;)*

        /// Name and value of each limit.
        #[cfg(feature = "test-rooms")]
        #[allow(clippy::unnecessary_cast, reason = "the limits have several types")]
        pub const ALL: &[(&str, u64)] = &[$((stringify!($name), $name as u64)),*];
    };
}

limits! {
    // A scenario's text.

    /// Size of a text.
    TEXT_BYTES: usize = 256 * 1024;
    /// Times that a text is read again after parts of its schema were left out. Past it: the remaining errors are reported.
    OMISSION_ROUNDS: usize = 32;
    /// Levels of indentation.
    INDENTATION_LEVELS: usize = 32;
    /// Nested blocks of one trigger, with the handlers that it calls.
    BLOCK_LEVELS: usize = 64;
    /// Levels of one expression, and fields of a compared row.
    EXPRESSION_LEVELS: u32 = 64;
    /// Levels of one statement. An expression and a joined table count 1, a select 4; a part of `with` counts where it is read.
    STATEMENT_LEVELS: u32 = 256;
    /// Parts of all expressions and selects. A part of `with` and a handler count each time they are used.
    EXPRESSION_PARTS: u64 = 1_000_000;
    /// Instructions of one service, with the handlers that it calls.
    INSTRUCTIONS: usize = 20_000;
    /// Names of one kind (tables, queues, parameters, `memory` variables), and columns of one select or join.
    NAMES: usize = 4_096;
    /// Instances of all services; handlers of `parallel`.
    INSTANCES: u32 = 1_000;
    /// Partitions of a queue.
    PARTITIONS: i64 = 64;
    /// Messages of `prefetch` and of `batch`.
    PREFETCH: u32 = 10_000;
    /// Days of a written time.
    DAYS: i64 = 36_500;

    // A run.

    /// Errors that are listed for one text.
    ERRORS: usize = 200;
    /// Events of a run on the command line; `--events` sets another number.
    RUN_EVENTS: u32 = 1_000_000;
    /// Events of a run in the page. A run is freed as a whole when something else is opened, and that must not take long.
    PAGE_EVENTS: u32 = 100_000;
    /// Events of a run in `check`; `--events` sets another number.
    CHECK_EVENTS: u32 = 100_000;
    /// Events without anything new after which a run without `until` counts as endless. No shorter run is examined.
    REPEATED_EVENTS: u32 = 500;
    /// The same for a run that keeps adding to a large JSON value, which decides nothing.
    GROWING_JSON_EVENTS: u32 = 32;
    /// Events for which a run that holds at its `until` is continued; as many as it has had, if that is more. Past it: later events are not seen.
    OUTLOOK_EVENTS: u32 = 400;
    /// Days without a change after which that continuation ends. Past it: later events are not seen.
    OUTLOOK_DAYS: i64 = 400;
    /// Work of a run, for each event that it may have. Past it: the run stops, as at its limit of events.
    WORK_PER_EVENT: u64 = 16;
    /// Steps of one SQL statement, of a promise's select, and of the initial rows of a database.
    STATEMENT_STEPS: u64 = 8_000_000;
    /// Levels of lists and rows in a value. Past it, and past the next three: the statement fails with `error`.
    VALUE_LEVELS: u32 = 16;
    /// Items of a value; 64 bytes of text count as one.
    VALUE_ITEMS: u64 = 1_000_000;
    /// Bytes of a text that the operator for concatenation makes.
    JOINED_TEXT_BYTES: usize = 10_000;
    /// Size of a text or array that a function returns.
    FUNCTION_TEXT_BYTES: usize = 256 * 1024;

    // Searches and explanations.

    /// Faults of one combination.
    SEARCH_FAULTS: usize = 3;
    /// States and combinations that a search remembers. Past it: the search stops and says so.
    SEARCH_STATES: usize = 250_000;
    /// Events of an endless run that is swept: it is repeated for each crash point.
    ENDLESS_SWEEP_EVENTS: u32 = 2_000;
    /// Events of all crashes of a design that fails without any crash, and repeats its work up to `until` or an expiry. Past it: a short sweep.
    WHOLE_ENDLESS_SWEEP_EVENTS: usize = 100_000;
    /// Events of all crashes of that short sweep.
    SHORT_SWEEP_EVENTS: usize = 20_000;
    /// Events of a run in the check for assumptions that follows `run` and `repair`. Past it: further ones are not named.
    QUICK_CHECK_EVENTS: u32 = 20_000;
    /// Work of that check. Past it: the result says that this search was not completed.
    QUICK_CHECK_WORK: u64 = 8_000_000;
    /// Work of a check after which its timers get no further phase. Past it: the least likely phases are left out; if none was tried, the result says so.
    TIMING_WORK: u64 = 1_500_000;
    /// Work of a search in the page. Past it: the search stops and says so.
    PAGE_SEARCH_WORK: u64 = 400_000_000;
    /// Events of its run without an added fault. Past it: the run is taken as endless.
    PAGE_SEARCH_EVENTS: u32 = 20_000;
    /// Events of all crashes for the number of a design in the page. Past it: the number is left out.
    PAGE_DESIGN_EVENTS: usize = 1_000_000;
    /// Events of all crashes that look for the weak place of a healthy run. Past it: no place is named.
    ADVICE_EVENTS: usize = 20_000;
    /// Events of all crashes of one design in *Compare*. Past it: no crash is tried.
    COMPARISON_EVENTS: usize = 20_000;
    /// Work of the what-if dots. Past it: the other dots stay open.
    PREVIEW_WORK: u64 = 8_000_000;
    /// Work of all crashes of one scenario in `check`. Past it: the other crash points are reported as not tried.
    CHECK_WORK: u64 = 1_000_000_000;
    /// Work of all crashes for a comment or slide. Past it: the number of crash points is left out.
    SHARE_WORK: u64 = 100_000_000;
    /// Work of the search for repairs. Past it: the search stops and says so.
    REPAIR_WORK: u64 = 12_000_000;
    /// Different edits of one repair.
    REPAIR_EDITS: usize = 3;
    /// Work of proposing edited texts. Past it: no further text is proposed.
    REPAIR_EXPLORATION_WORK: u64 = 6_000_000;
    /// Events of a run of an edited text, without a crash.
    REPAIR_EVENTS: u32 = 2_000;
    /// Crash points of a design for which the search for repairs tries every place. Past it: a sample of the rounds of each step.
    SAMPLED_POINTS: usize = 60;
    /// Events of all its crashes. Past it: the edit is not offered.
    REPAIR_SWEEP_EVENTS: usize = 200_000;
    /// Work of its whole check. Past it: the edit is not offered.
    REPAIR_CHECK_WORK: u64 = 4_000_000;
    /// Work of the search for repairs that follows a broken `run`. Past it: `run` refers to `repair`.
    RUN_REPAIR_WORK: u64 = 3_000_000;
    /// Work of the search for the bound of a number. Past it: no further value is tried.
    BOUND_WORK: u64 = 30_000_000;
    /// Work for one value of that number. Past it: its result is unknown.
    BOUND_VALUE_WORK: u64 = 8_000_000;
    /// Events of a run with that value, without a crash.
    BOUND_EVENTS: u32 = 5_000;
    /// Work of that search with the reasons of its borders. Past it: no further reason is tested.
    BOUND_REASONS_WORK: u64 = 40_000_000;
    /// Events through which items are followed. Past it: later events have no item.
    JOURNEY_EVENTS: u32 = 5_000;
    /// Events that an explanation reads.
    HISTORY_EVENTS: u32 = 20_000;
    /// Events of all runs with fewer faults for one finding. Past it: the explanation names no fault, and says so.
    COUNTERFACTUAL_EVENTS: usize = 100_000;
    /// Events of the run without faults, from which promises are checked for gaps and suggested. Past it: later events are not seen.
    UNDISTURBED_EVENTS: u32 = 20_000;
    /// Events for which a run is continued to tell *blocked* from *stuck*: a redelivery and a pass of each poller. Past it: later attempts are not seen.
    ATTEMPT_EVENTS: u32 = 300;
    /// Events for which a run is continued to find the step that a crash prevented. Past it: the step is not named.
    NEXT_STEP_EVENTS: u32 = 500;

    // Links, files and lessons.

    /// Characters of a link after the `#`.
    LINK_CHARACTERS: usize = 8_000;
    /// Size of the text in a link.
    LINK_TEXT_BYTES: usize = 256 * 1024;
    /// Size of a file that the page opens.
    PAGE_FILE_BYTES: u32 = 16 * 1024 * 1024;
    /// Size of the list of findings in a comment of `check`.
    COMMENT_BYTES: usize = 60_000;
    /// Steps of *Undo*.
    UNDO_STEPS: usize = 200;
    /// Designs in *Compare*.
    COMPARED_DESIGNS: usize = 6;
    /// Size of a lesson.
    LESSON_BYTES: usize = 256 * 1024;
    /// Steps of a lesson, and likewise its scenarios.
    LESSON_STEPS: usize = 50;
    /// Events of a run in a lesson.
    LESSON_EVENTS: u32 = 10_000;
    /// Work of judging a step or an attempt. Past it: it is not judged.
    LESSON_WORK: u64 = 20_000_000;
    /// Work of judging a step that asks for a number. Past it: it is not judged.
    LESSON_NUMBER_WORK: u64 = 100_000_000;

    // Import.

    /// Size of a document, log or script.
    IMPORT_BYTES: usize = 8 * 1024 * 1024;
    /// Events of a run that judges an import.
    IMPORT_EVENTS: u32 = 3_000;
    /// Work of all crashes of an import. Past it: the result is unknown.
    IMPORT_WORK: u64 = 2_000_000;
    /// Events for the results of all other answers to its questions. Past it: further answers are shown without a result.
    IMPORT_ANSWERS_EVENTS: usize = 60_000;
    /// Diagrams of a document to choose from.
    DOCUMENT_DIAGRAMS: usize = 100;
    /// Participants of a diagram.
    DIAGRAM_PARTICIPANTS: usize = 60;
    /// Arrows, notes and blocks of a diagram.
    DIAGRAM_ITEMS: usize = 400;
    /// Letters of a name or message in a diagram. Past it: the rest is cut off, and a message is reported as unread.
    DIAGRAM_LETTERS: usize = 1_000;
    /// Notes on a script or a log.
    IMPORT_NOTES: usize = 500;
    /// Statements, columns and constraints of a script, without its inserts. Past it, and past all below: the rest is left out, with a note.
    SCRIPT_ENTRIES: usize = 5_000;
    /// Size of the tables that a script gives.
    SCRIPT_TABLES_BYTES: usize = 200 * 1024;
    /// Rows that are taken from a script.
    SCRIPT_ROWS: usize = 50;
    /// Runs that are taken of one flow of a log.
    LOG_RUNS: usize = 3;
    /// Different flows of a log.
    LOG_FLOWS: usize = 12;
    /// Statements of one flow.
    LOG_STATEMENTS: usize = 100;
    /// Size of a statement of a log.
    LOG_STATEMENT_BYTES: usize = 16 * 1024;
}
