// All that is public at 837fcbb, except the page's view types and the generated texts; written by `make list-items`.
// It does not compile if a path, signature, field or trait is gone, if an enum has a new variant, or a struct that users build a new field.

use crashpoint::*;
use crashpoint::{CrashResult as _, Doubt as _, ExplainedFinding as _, FindingKind as _, LineError as _, LoadError as _, Run as _, SearchOptions as _, SearchOutcome as _, Simulation as _, Sweep as _, UnknownFaultKind as _, Verdict as _, analysis as _, base as _, broker as _, catalog as _, challenges as _, cli as _, conformance as _, copy_on_write as _, costs as _, database as _, describe as _, engine as _, export as _, expression as _, fact as _, fingerprint as _, grammar as _, guide as _, import as _, language as _, link as _, load as _, mermaid as _, model as _, pages as _, program as _, reality as _, repair as _, report as _, scenarios as _, search as _, share as _, shared as _, simulation as _, sorting as _, sql as _, text_error as _, texts as _, value as _, verdict as _, words as _};
use crashpoint::analysis::{bound as _, costs as _, describe as _, edits as _, journey as _, lessons as _, load as _, search as _, story as _, verdict as _};
use crashpoint::base::{copy_on_write as _, fact as _, fingerprint as _, limits as _, sorting as _, texts as _, value as _, xml as _};
use crashpoint::catalog::{challenges as _, conformance as _, scenarios as _};
use crashpoint::cli::{main as _, main_os as _, site as _};
use crashpoint::engine::{broker as _, database as _, simulation as _};
use crashpoint::export::{json as _, link as _, mermaid as _, picture as _, share as _};
use crashpoint::import::{AnswerKind as _, Diagram as _, FoundDiagram as _, GuessKind as _, Import as _, ImportAnswers as _, ImportGuess as _, ImportOutcome as _, ImportQuestion as _, ImportSource as _, LineReading as _, PartyRole as _, QuestionId as _, QuestionKind as _, Row as _, RowId as _, RowState as _, SqlNote as _, TEXT_MAX as _, Table as _, TableError as _, UnreadLine as _, UnreadReason as _, annotate as _, confirm_all as _, diagrams as _, import as _, import_text as _, is_log as _, log as _, set as _, set_answer as _, table as _, tables as _};
use crashpoint::language::{Class as _, Completions as _, Diagnostic as _, Expected as _, FAULT_LINE_WORDS as _, FAULT_WORDS as _, Fix as _, FixAction as _, GRAMMAR as _, GUIDE as _, Mistake as _, NameKind as _, Notion as _, Problem as _, Span as _, Suggestion as _, TEXT_MAX as _, TextBlock as _, Thing as _, TokenClass as _, What as _, blocks as _, completions as _, edit as _, explain as _, fault_lines as _, highlight as _, input as _, is_reserved as _, nearest as _, opens_block as _, outline as _, parse as _};
use crashpoint::model::{draft as _, expression as _, program as _, sql as _};
use crashpoint::reality::{Checked as _, checked as _};
use crashpoint::shared::{Shared as _};
use crashpoint::words::{Language as _, explain as _, instance_name as _, instant as _, kind_word as _};
use crashpoint::costs::{Costs as _, RowCounts as _, Rows as _};
use crashpoint::describe::{StepWords as _, assumed_names as _, assumed_settings as _, beside as _, beside_noun as _, broker_label as _, error as _, event as _, event_in as _, event_with_handler as _, evidence as _, fault as _, fault_filter as _, fault_kind as _, finding_kind as _, ignored_checks as _, key_or_first_value as _, marker as _, message_key as _, message_name as _, missing_fault as _, missing_site as _, note as _, place as _, product_remarks as _, short_place as _, step as _};
use crashpoint::repair::{Caveat as _, DiffLine as _, EDITS as _, Edit as _, EditRole as _, LineChange as _, Offer as _, OfferKind as _, OfferSearch as _, RULES as _, RULES_MAX as _, Repair as _, RepairSearch as _, difference as _, moves as _, switches as _};
use crashpoint::text_error::{TextError as _, read as _};
use crashpoint::search::{Answer as _, Assumption as _, CheckLimits as _, CheckState as _, Circumstance as _, CrashSweep as _, DesignCheck as _, DesignFailure as _, FAULTS_MAX as _, FaultFilter as _, FaultKind as _, KEPT_MAX as _, Outcome as _, PointCount as _, Progress as _, Question as _, Reordering as _, Search as _, SearchAnswer as _, SearchProgress as _, SearchQuery as _, SearchStage as _, Swap as _, SweptPoint as _, TriedSet as _, UnknownFaultKind as _, compared as _, events_with_fault as _, kept_in_sweeps as _};
use crashpoint::verdict::{Answer as _, Assessment as _, BrokenPromise as _, Evidence as _, Explainer as _, Explanation as _, Finding as _, FindingDetails as _, FirstEffect as _, Held as _, Leftover as _, Note as _, OutdatedRow as _, PromiseCount as _, Queued as _, QueuedMessage as _, Seen as _, Subject as _, Suggestion as _, Verdict as _, Why as _, answers as _, assess as _, broken_points as _, broken_without_fault as _, entry_name as _, headline as _, healthy as _, judge as _, nearest_site as _, number_of as _, number_of_effects as _, relation_name as _, sentence as _, signature as _, subject_label as _, subject_name as _, suggestions as _, unmet_expectation as _, unmet_expectation_in_sweep as _, why as _, why_healthy as _};
use crashpoint::copy_on_write::{CopyOnWrite as _};
use crashpoint::fact::{Change as _, EventId as _, Fact as _, INITIAL as _, Log as _, Stamp as _};
use crashpoint::fingerprint::{Fingerprint as _, Reference as _, is_relative as _};
use crashpoint::sorting::{Inserting as _, Sorting as _};
use crashpoint::texts::{Grouped as _, Language as _, Number as _, duration as _, grouped as _, instant as _, rough_duration as _, translation as _};
use crashpoint::value::{Duration as _, Millis as _, Name as _, Row as _, Value as _};
use crashpoint::challenges::{Challenge as _, Change as _, DesignChange as _, Edit as _, LocalizedText as _, TaskPart as _, Texts as _, all as _, find as _};
use crashpoint::conformance::{ConformanceResult as _, checked as _};
use crashpoint::scenarios::{DesignNumber as _, Preset as _, all as _, design_numbers as _, find as _};
use crashpoint::pages::{AnsweringPreset as _, Question as _, ShortAnswer as _, SiteFile as _, addresses as _, files as _, questions as _};
use crashpoint::broker::{Answer as _, Broker as _, BrokerEvent as _, Delivery as _, GroupState as _, HandleOutcome as _, Happened as _, Held as _, HeldMessage as _, Holder as _, InFlight as _, Message as _, PendingRequest as _, Queue as _, Receiver as _, RecordChange as _, TransactionOwner as _, Underway as _};
use crashpoint::database::{Database as _, Effects as _, Handled as _, PendingRow as _, SessionId as _, UnmetCondition as _};
use crashpoint::simulation::{Attempts as _, ChangedRow as _, Counts as _, DURATION_DEFAULT as _, EVENTS_MAX as _, Enough as _, Entry as _, ExplorationControl as _, ExplorationCounts as _, ExplorationPlan as _, ExploredSet as _, Explorer as _, FaultFilter as _, FaultKind as _, Found as _, GroupState as _, Held as _, HeldMessage as _, Holder as _, InjectionSite as _, Instance as _, KEPT_MAX as _, Lineage as _, Message as _, Pass as _, PassOutcome as _, Plan as _, QueueState as _, Reordering as _, RunHistory as _, RunInProgress as _, Running as _, Shutdown as _, Source as _, StepDetail as _, StepSources as _, Swap as _, TaskId as _, Trace as _, TransactionOwner as _, UnmetCondition as _, UsedStatement as _, World as _, backoff as _, beyond_until as _, check as _, end_of as _, instance_label as _, party_name as _, run as _, sweep as _, trace as _};
use crashpoint::report::{AssumedSettingReport as _, Entries as _, Fields as _, FindingReport as _, Messages as _, PointReport as _, QueueReport as _, Queued as _, QueuedMessageReport as _, RunReport as _, SearchReport as _, SetReport as _, SweepReport as _};
use crashpoint::link::{COMFORTABLE as _, Compared as _, Decoded as _, FRAGMENT_LIMIT as _, LengthClass as _, Link as _, LinkError as _, PlayHead as _, Position as _, Shared as _, SharedComparison as _, SharedScenario as _, SharedView as _, TEXT_LIMIT as _, View as _, changed_notice as _, decode as _, decode_among as _, encode as _, encode_among as _, encode_comparison as _, encode_comparison_among as _, fault_lines as _, learning as _, length_class as _, page_address as _, pages_folder as _, read as _, read_among as _};
use crashpoint::mermaid::{DiagramLine as _, RunDiagram as _, design as _, run as _};
use crashpoint::share::{Answer as _, AnswerTask as _, CellResult as _, ChangeNote as _, Comment as _, CommentLink as _, DesignNotes as _, HoldingDesign as _, MatrixPicture as _, PictureRow as _, Theme as _, icons as _, markdown as _, matrix_picture as _, picture as _, sequence_picture as _, sign as _, with_only_crash as _, xml as _};
use crashpoint::expression::{AdvisoryLock as _, Aggregate as _, ErrorClass as _, Expr as _, Failure as _, Function as _, Operator as _, Query as _, Scope as _, Slot as _, SqlType as _, aggregate as _, evaluate as _, is_true as _};
use crashpoint::program::{After as _, AssignTarget as _, BrokerSchema as _, CAUSE as _, Count as _, DURATION_DEFAULT as _, Dedupe as _, Design as _, Destination as _, EFFECT as _, EffectCount as _, Exhausted as _, Expected as _, ExpectedFinding as _, Fault as _, FaultKind as _, FaultLine as _, FaultLocation as _, FaultTime as _, FindingKind as _, FollowStart as _, Handler as _, InstanceId as _, Instruction as _, Intake as _, Kind as _, MissingSite as _, Moment as _, Note as _, OWN as _, Outside as _, Part as _, Party as _, Pc as _, Place as _, Point as _, ProcessName as _, Program as _, Promise as _, PromiseKind as _, PromiseScope as _, QueueRules as _, QueueSchema as _, RESTART_DEFAULT as _, Relation as _, ReplyTimeout as _, Request as _, RowSet as _, Scenario as _, Sentence as _, SentencePart as _, Service as _, Set as _, Side as _, Stale as _, StaleHandle as _, StepId as _, StepName as _, StepVisits as _, Topic as _, TransactionAction as _, Trigger as _, TriggerKind as _, Unroutable as _, Visits as _, one_of_each_design as _, product as _, profile as _, settings as _};
use crashpoint::sql::{Check as _, Column as _, ConflictUpdate as _, DatabaseSchema as _, Default as _, Delete as _, EnumType as _, Insert as _, Isolation as _, Items as _, Join as _, JoinPart as _, LockStrength as _, LockWait as _, NO_TABLE as _, OnConflict as _, OrderBy as _, Parameters as _, ParentKey as _, ReferentialAction as _, RowLock as _, RowSource as _, Select as _, Statement as _, TableSchema as _, Union as _, Unique as _, Update as _, Window as _, With as _, tables as _};
use crashpoint::analysis::bound::{Border as _, Bound as _, BoundRow as _, BoundSearch as _, BoundState as _, Number as _, NumberKind as _, Outcome as _, Scale as _, ValueRange as _, Witness as _, numbers as _};
use crashpoint::analysis::costs::{Costs as _, RowCounts as _, Rows as _};
use crashpoint::analysis::describe::{StepWords as _, assumed_names as _, assumed_settings as _, beside as _, beside_noun as _, broker_label as _, error as _, event as _, event_in as _, event_with_handler as _, evidence as _, fault as _, fault_filter as _, fault_kind as _, finding_kind as _, ignored_checks as _, key_or_first_value as _, marker as _, message_key as _, message_name as _, missing_fault as _, missing_site as _, note as _, place as _, product_remarks as _, short_place as _, step as _};
use crashpoint::analysis::edits::{Caveat as _, DiffLine as _, EDITS as _, Edit as _, EditRole as _, LineChange as _, Offer as _, OfferKind as _, OfferSearch as _, RULES as _, RULES_MAX as _, Repair as _, RepairSearch as _, difference as _, moves as _, switches as _};
use crashpoint::analysis::journey::{ChainLink as _, Entry as _, Hop as _, HopKind as _, Item as _, ItemId as _, Journeys as _};
use crashpoint::analysis::lessons::{Answer as _, Attempt as _, ChangeOption as _, Examiner as _, Extreme as _, Find as _, Grade as _, Lesson as _, LessonCheck as _, LessonError as _, Repair as _, SOLVED_WITH_HELP as _, Scene as _, Solution as _, Standing as _, Step as _, TEXT_MAX as _, Target as _, Task as _, Wording as _, all as _, exercise as _, find as _, is_lesson as _, predict as _, statements as _};
use crashpoint::analysis::load::{TextError as _, read as _};
use crashpoint::analysis::search::{Answer as _, Assumption as _, CheckLimits as _, CheckState as _, Circumstance as _, CrashSweep as _, DesignCheck as _, DesignFailure as _, FAULTS_MAX as _, FaultFilter as _, FaultKind as _, KEPT_MAX as _, Outcome as _, PointCount as _, Progress as _, Question as _, Reordering as _, Search as _, SearchAnswer as _, SearchProgress as _, SearchQuery as _, SearchStage as _, Swap as _, SweptPoint as _, TriedSet as _, UnknownFaultKind as _, compared as _, events_with_fault as _, kept_in_sweeps as _};
use crashpoint::analysis::story::{Breach as _, BreachKind as _, Caption as _, CaptionPiece as _, Decisive as _, Story as _, breaches as _};
use crashpoint::analysis::verdict::{Answer as _, Assessment as _, BrokenPromise as _, Evidence as _, Explainer as _, Explanation as _, Finding as _, FindingDetails as _, FirstEffect as _, Held as _, Leftover as _, Note as _, OutdatedRow as _, PromiseCount as _, Queued as _, QueuedMessage as _, Seen as _, Subject as _, Suggestion as _, Verdict as _, Why as _, answers as _, assess as _, broken_points as _, broken_without_fault as _, entry_name as _, headline as _, healthy as _, judge as _, nearest_site as _, number_of as _, number_of_effects as _, relation_name as _, sentence as _, signature as _, subject_label as _, subject_name as _, suggestions as _, unmet_expectation as _, unmet_expectation_in_sweep as _, why as _, why_healthy as _};
use crashpoint::base::copy_on_write::{CopyOnWrite as _};
use crashpoint::base::fact::{Change as _, EventId as _, Fact as _, INITIAL as _, Log as _, Stamp as _};
use crashpoint::base::fingerprint::{Fingerprint as _, Reference as _, is_relative as _};
use crashpoint::base::limits::{ADVICE_EVENTS as _, ALL as _, ATTEMPT_EVENTS as _, BLOCK_LEVELS as _, BOUND_EVENTS as _, BOUND_REASONS_WORK as _, BOUND_VALUE_WORK as _, BOUND_WORK as _, CHECK_EVENTS as _, CHECK_WORK as _, COMMENT_BYTES as _, COMPARED_DESIGNS as _, COMPARISON_EVENTS as _, COUNTERFACTUAL_EVENTS as _, DAYS as _, DIAGRAM_ITEMS as _, DIAGRAM_LETTERS as _, DIAGRAM_PARTICIPANTS as _, DOCUMENT_DIAGRAMS as _, ENDLESS_SWEEP_EVENTS as _, ERRORS as _, EXPRESSION_LEVELS as _, EXPRESSION_PARTS as _, FUNCTION_TEXT_BYTES as _, HISTORY_EVENTS as _, IMPORT_ANSWERS_EVENTS as _, IMPORT_BYTES as _, IMPORT_EVENTS as _, IMPORT_NOTES as _, IMPORT_WORK as _, INDENTATION_LEVELS as _, INSTANCES as _, INSTRUCTIONS as _, JOINED_TEXT_BYTES as _, JOURNEY_EVENTS as _, LESSON_BYTES as _, LESSON_EVENTS as _, LESSON_NUMBER_WORK as _, LESSON_STEPS as _, LESSON_WORK as _, LINK_CHARACTERS as _, LINK_TEXT_BYTES as _, LOG_FLOWS as _, LOG_RUNS as _, LOG_STATEMENTS as _, LOG_STATEMENT_BYTES as _, NAMES as _, NEXT_STEP_EVENTS as _, OUTLOOK_DAYS as _, OUTLOOK_EVENTS as _, PAGE_DESIGN_EVENTS as _, PAGE_EVENTS as _, PAGE_FILE_BYTES as _, PAGE_SEARCH_EVENTS as _, PAGE_SEARCH_WORK as _, PARTITIONS as _, PREFETCH as _, PREVIEW_WORK as _, QUICK_CHECK_EVENTS as _, QUICK_CHECK_WORK as _, REPAIR_CHECK_WORK as _, REPAIR_EDITS as _, REPAIR_EVENTS as _, REPAIR_EXPLORATION_WORK as _, REPAIR_SWEEP_EVENTS as _, REPAIR_WORK as _, REPEATED_EVENTS as _, RUN_EVENTS as _, RUN_REPAIR_WORK as _, SAMPLED_POINTS as _, SCRIPT_ENTRIES as _, SCRIPT_ROWS as _, SCRIPT_TABLES_BYTES as _, SEARCH_FAULTS as _, SEARCH_STATES as _, SHARE_WORK as _, STATEMENT_LEVELS as _, STATEMENT_STEPS as _, TEXT_BYTES as _, TIMING_WORK as _, UNDISTURBED_EVENTS as _, UNDO_STEPS as _, VALUE_ITEMS as _, VALUE_LEVELS as _, WORK_PER_EVENT as _};
use crashpoint::base::sorting::{Inserting as _, Sorting as _};
use crashpoint::base::texts::{Grouped as _, Language as _, Number as _, duration as _, grouped as _, instant as _, rough_duration as _, translation as _};
use crashpoint::base::value::{Duration as _, Millis as _, Name as _, Row as _, Value as _};
use crashpoint::base::xml::{escaped as _};
use crashpoint::catalog::challenges::{Challenge as _, Change as _, DesignChange as _, Edit as _, LocalizedText as _, TaskPart as _, Texts as _, all as _, find as _};
use crashpoint::catalog::conformance::{ConformanceResult as _, checked as _};
use crashpoint::catalog::scenarios::{DesignNumber as _, Preset as _, all as _, design_numbers as _, find as _};
use crashpoint::cli::site::{AnsweringPreset as _, Question as _, ShortAnswer as _, SiteFile as _, addresses as _, files as _, questions as _};
use crashpoint::engine::broker::{Answer as _, Broker as _, BrokerEvent as _, Delivery as _, GroupState as _, HandleOutcome as _, Happened as _, Held as _, HeldMessage as _, Holder as _, InFlight as _, Message as _, PendingRequest as _, Queue as _, Receiver as _, RecordChange as _, TransactionOwner as _, Underway as _};
use crashpoint::engine::database::{Database as _, Effects as _, Handled as _, PendingRow as _, SessionId as _, UnmetCondition as _};
use crashpoint::engine::simulation::{Attempts as _, ChangedRow as _, Counts as _, DURATION_DEFAULT as _, EVENTS_MAX as _, Enough as _, Entry as _, ExplorationControl as _, ExplorationCounts as _, ExplorationPlan as _, ExploredSet as _, Explorer as _, FaultFilter as _, FaultKind as _, Found as _, GroupState as _, Held as _, HeldMessage as _, Holder as _, InjectionSite as _, Instance as _, KEPT_MAX as _, Lineage as _, Message as _, Pass as _, PassOutcome as _, Plan as _, QueueState as _, Reordering as _, RunHistory as _, RunInProgress as _, Running as _, Shutdown as _, Source as _, StepDetail as _, StepSources as _, Swap as _, TaskId as _, Trace as _, TransactionOwner as _, UnmetCondition as _, UsedStatement as _, World as _, backoff as _, beyond_until as _, check as _, end_of as _, instance_label as _, party_name as _, run as _, sweep as _, trace as _};
use crashpoint::export::json::{AssumedSettingReport as _, Entries as _, Fields as _, FindingReport as _, Messages as _, PointReport as _, QueueReport as _, Queued as _, QueuedMessageReport as _, RunReport as _, SearchReport as _, SetReport as _, SweepReport as _};
use crashpoint::export::link::{COMFORTABLE as _, Compared as _, Decoded as _, FRAGMENT_LIMIT as _, LengthClass as _, Link as _, LinkError as _, PlayHead as _, Position as _, Shared as _, SharedComparison as _, SharedScenario as _, SharedView as _, TEXT_LIMIT as _, View as _, changed_notice as _, decode as _, decode_among as _, encode as _, encode_among as _, encode_comparison as _, encode_comparison_among as _, fault_lines as _, learning as _, length_class as _, page_address as _, pages_folder as _, read as _, read_among as _};
use crashpoint::export::mermaid::{DiagramLine as _, RunDiagram as _, design as _, run as _};
use crashpoint::export::picture::{Contents as _, Frame as _, Layout as _, Line as _, Look as _, Moment as _, Motion as _, Palette as _, PicturedRun as _, Room as _, Scene as _, Travel as _, Wiring as _, palette as _, spoken as _, svg as _};
use crashpoint::export::share::{Answer as _, AnswerTask as _, CellResult as _, ChangeNote as _, Comment as _, CommentLink as _, DesignNotes as _, HoldingDesign as _, MatrixPicture as _, PictureRow as _, Theme as _, icons as _, markdown as _, matrix_picture as _, picture as _, sequence_picture as _, sign as _, with_only_crash as _, xml as _};
use crashpoint::language::edit::{fault_lines as _, insert as _, insert_promise as _, remove as _, replace as _, set_product as _, set_profile as _, split_at_faults as _};
use crashpoint::language::fault_lines::{FIRST_WORDS as _, Split as _, is_fault_line as _, join as _, split as _};
use crashpoint::language::input::{FencedBlock as _, NotText as _, ScenarioPart as _, TextKind as _, clean as _, decode as _, fenced_blocks as _, first_guessed_line as _, joined as _, read as _, scenarios as _, scenarios_in_any_text as _};
use crashpoint::language::outline::{Block as _, Body as _, DiffLine as _, LineChange as _, Outline as _, Splice as _, Statement as _, StatementKind as _, TextBlock as _, Word as _, WordKind as _, Words as _, blocks as _, difference as _, statements as _, unshared_lines as _};
use crashpoint::model::draft::{Draft as _, Unmodelled as _};
use crashpoint::model::expression::{AdvisoryLock as _, Aggregate as _, ErrorClass as _, Expr as _, Failure as _, Function as _, Operator as _, Query as _, Scope as _, Slot as _, SqlType as _, aggregate as _, evaluate as _, is_true as _};
use crashpoint::model::program::{After as _, AssignTarget as _, BrokerSchema as _, CAUSE as _, Count as _, DURATION_DEFAULT as _, Dedupe as _, Design as _, Destination as _, EFFECT as _, EffectCount as _, Exhausted as _, Expected as _, ExpectedFinding as _, Fault as _, FaultKind as _, FaultLine as _, FaultLocation as _, FaultTime as _, FindingKind as _, FollowStart as _, Handler as _, InstanceId as _, Instruction as _, Intake as _, Kind as _, MissingSite as _, Moment as _, Note as _, OWN as _, Outside as _, Part as _, Party as _, Pc as _, Place as _, Point as _, ProcessName as _, Program as _, Promise as _, PromiseKind as _, PromiseScope as _, QueueRules as _, QueueSchema as _, RESTART_DEFAULT as _, Relation as _, ReplyTimeout as _, Request as _, RowSet as _, Scenario as _, Sentence as _, SentencePart as _, Service as _, Set as _, Side as _, Stale as _, StaleHandle as _, StepId as _, StepName as _, StepVisits as _, Topic as _, TransactionAction as _, Trigger as _, TriggerKind as _, Unroutable as _, Visits as _, one_of_each_design as _, product as _, profile as _, settings as _};
use crashpoint::model::sql::{Check as _, Column as _, ConflictUpdate as _, DatabaseSchema as _, Default as _, Delete as _, EnumType as _, Insert as _, Isolation as _, Items as _, Join as _, JoinPart as _, LockStrength as _, LockWait as _, NO_TABLE as _, OnConflict as _, OrderBy as _, Parameters as _, ParentKey as _, ReferentialAction as _, RowLock as _, RowSource as _, Select as _, Statement as _, TableSchema as _, Union as _, Unique as _, Update as _, Window as _, With as _, tables as _};
use crashpoint::repair::moves::{Direction as _, MovedText as _, Refusal as _, move_step as _};
use crashpoint::repair::switches::{Choice as _, Switch as _, SwitchKind as _, find as _, switches as _};
use crashpoint::simulation::trace::{ClientChange as _, CrashPoint as _, DisconnectReason as _, Ended as _, Event as _, EventKind as _, Gap as _, Hangup as _, Injectable as _, InstanceId as _, Outcome as _, Party as _, Reach as _, RecordChange as _, StepOccurrence as _, StepOutcome as _, Visit as _};
use crashpoint::link::learning::{LearningLink as _, LessonLink as _, LessonSource as _, OVERVIEW as _, Round as _, is_learning as _, prediction as _, read as _};
use crashpoint::link::fault_lines::{FIRST_WORDS as _, Split as _, is_fault_line as _, join as _, split as _};
use crashpoint::share::icons::{CHECK as _, CROSS as _, QUESTION as _, RESTART as _, fault as _};
use crashpoint::share::markdown::{code as _, escaped as _};
use crashpoint::share::xml::{escaped as _};
use crashpoint::program::product::{Clause as _, ClientRules as _, DocumentedRule as _, Product as _, ProductDefault as _, ProductDetails as _, ProductLimit as _, UnsupportedClauses as _, all as _, find as _};
use crashpoint::program::settings::{AssumedSetting as _, BrokerSettings as _, ClientSettings as _, QueueSettings as _, Settings as _, assumed as _};
use crashpoint::program::profile::{Cannot as _, Fact as _, Profile as _, QueueRules as _, Word as _};
use crashpoint::analysis::edits::moves::{Direction as _, MovedText as _, Refusal as _, move_step as _};
use crashpoint::analysis::edits::switches::{Choice as _, Switch as _, SwitchKind as _, find as _, switches as _};
use crashpoint::engine::simulation::trace::{ClientChange as _, CrashPoint as _, DisconnectReason as _, Ended as _, Event as _, EventKind as _, Gap as _, Hangup as _, Injectable as _, InstanceId as _, Outcome as _, Party as _, Reach as _, RecordChange as _, StepOccurrence as _, StepOutcome as _, Visit as _};
use crashpoint::export::link::learning::{LearningLink as _, LessonLink as _, LessonSource as _, OVERVIEW as _, Round as _, is_learning as _, prediction as _, read as _};
use crashpoint::export::link::fault_lines::{FIRST_WORDS as _, Split as _, is_fault_line as _, join as _, split as _};
use crashpoint::export::picture::palette::{Palette as _, value as _};
use crashpoint::export::share::icons::{CHECK as _, CROSS as _, QUESTION as _, RESTART as _, fault as _};
use crashpoint::export::share::markdown::{code as _, escaped as _};
use crashpoint::export::share::xml::{escaped as _};
use crashpoint::model::program::product::{Clause as _, ClientRules as _, DocumentedRule as _, Product as _, ProductDefault as _, ProductDetails as _, ProductLimit as _, UnsupportedClauses as _, all as _, find as _};
use crashpoint::model::program::settings::{AssumedSetting as _, BrokerSettings as _, ClientSettings as _, QueueSettings as _, Settings as _, assumed as _};
use crashpoint::model::program::profile::{Cannot as _, Fact as _, Profile as _, QueueRules as _, Word as _};

fn any<T>() -> T {
    unreachable!("never called")
}

fn item_0(value: &CrashResult) { match value { CrashResult { .. } => { } } }
fn item_1(a0: &CrashResult) -> ::std::string::String { <CrashResult>::point(a0) }
fn item_2(a0: &CrashResult) -> Verdict { <CrashResult>::verdict(a0) }
fn item_3(a0: &CrashResult) -> Run { <CrashResult>::run(a0) }
fn item_4() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Display + ::std::fmt::Debug>() {} has::<CrashResult>(); }
fn item_5(value: &Doubt) { match value { Doubt { kind, line, message, text, .. } => { let _: &&'static str = kind; let _: &u32 = line; let _: &::std::string::String = message; let _: &::std::option::Option<::std::string::String> = text; } } }
fn item_6() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display + ::std::fmt::Debug>() {} has::<Doubt>(); }
fn item_7(value: &ExplainedFinding) { match value { ExplainedFinding { kind, line, message, why, signature, events, .. } => { let _: &FindingKind = kind; let _: &u32 = line; let _: &::std::string::String = message; let _: &::std::string::String = why; let _: &::std::string::String = signature; let _: &::std::vec::Vec<::std::string::String> = events; } } }
fn item_8() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<ExplainedFinding>(); }
fn item_9(value: &FindingKind) { match value { FindingKind::Phantom => { }
    FindingKind::Lost => { }
    FindingKind::Duplicate => { }
    FindingKind::WrongValue => { }
    FindingKind::OutOfOrder => { }
    FindingKind::Stuck => { }
    FindingKind::Blocked => { }
    FindingKind::DeadLettered => { }
    FindingKind::Growth => { } } }
fn item_10() { let _: &[FindingKind; 9] = &<FindingKind>::ALL; }
fn item_11(a0: FindingKind) -> &'static str { <FindingKind>::name(a0) }
fn item_12() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<FindingKind>(); }
fn item_13(value: &LineError) { match value { LineError { line, source, column, message, cure, .. } => { let _: &u32 = line; let _: &::std::string::String = source; let _: &u32 = column; let _: &::std::string::String = message; let _: &::std::option::Option<::std::string::String> = cure; } } }
fn item_14() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display>() {} has::<LineError>(); }
fn item_15(value: &LoadError) { match value { LoadError { errors, .. } => { let _: &::std::vec::Vec<LineError> = errors; } } }
fn item_16() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display + ::std::fmt::Debug + ::std::error::Error>() {} has::<LoadError>(); }
fn item_17(value: &Run) { match value { Run { .. } => { } } }
fn item_18(a0: &Run) -> Verdict { <Run>::verdict(a0) }
fn item_19(a0: &Run) -> ::std::vec::Vec<::std::string::String> { <Run>::faults(a0) }
fn item_20(a0: &Run) -> ::std::vec::Vec<ExplainedFinding> { <Run>::findings(a0) }
fn item_21(a0: &Run) -> ::std::string::String { <Run>::why(a0) }
fn item_22(a0: &Run) -> ::std::vec::Vec<::std::string::String> { <Run>::notes(a0) }
fn item_23(a0: &Run) -> ::std::option::Option<::std::string::String> { <Run>::unmet_expectation(a0) }
fn item_24(a0: &Run) -> impl ::std::iter::Iterator<Item = ::std::string::String> { <Run>::events(a0) }
fn item_25() { fn has<T: ?Sized + ::std::fmt::Display + ::std::fmt::Debug>() {} has::<Run>(); }
fn item_26(value: &SearchOptions) { match value { SearchOptions { .. } => { } } }
fn item_27(a0: usize) -> SearchOptions { <SearchOptions>::up_to(a0) }
fn item_28(a0: SearchOptions, a1: &str) -> ::std::result::Result<SearchOptions, UnknownFaultKind> { <SearchOptions>::with_kinds(a0, a1) }
fn item_29(a0: SearchOptions) -> SearchOptions { <SearchOptions>::with_orders(a0) }
fn item_30() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::convert::From<usize>>() {} has::<SearchOptions>(); }
fn item_31(value: &SearchOutcome) { match value { SearchOutcome { .. } => { } } }
fn item_32(a0: &SearchOutcome) -> Verdict { <SearchOutcome>::verdict(a0) }
fn item_33(a0: &SearchOutcome) -> ::std::option::Option<::std::vec::Vec<::std::string::String>> { <SearchOutcome>::smallest(a0) }
fn item_34(a0: &SearchOutcome) -> ::std::option::Option<Run> { <SearchOutcome>::worst_run(a0) }
fn item_35(a0: &SearchOutcome) -> u64 { <SearchOutcome>::combinations(a0) }
fn item_36(a0: &SearchOutcome) -> ::std::vec::Vec<::std::string::String> { <SearchOutcome>::notes(a0) }
fn item_37() { fn has<T: ?Sized + ::std::fmt::Display + ::std::fmt::Debug>() {} has::<SearchOutcome>(); }
fn item_38(value: &Simulation) { match value { Simulation { .. } => { } } }
fn item_39(a0: &Simulation) -> Run { <Simulation>::run(a0) }
fn item_40(a0: &Simulation) -> Sweep { <Simulation>::sweep(a0) }
fn item_41(a0: &Simulation, a1: impl ::std::convert::Into<SearchOptions>) -> SearchOutcome { <Simulation>::search(a0, a1) }
fn item_42(a0: Simulation, a1: u32) -> Simulation { <Simulation>::with_event_limit(a0, a1) }
fn item_43<'own>(a0: &'own Simulation) -> &'own str { <Simulation>::id(a0) }
fn item_44(a0: &Simulation) -> bool { <Simulation>::is_draft(a0) }
fn item_45() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<Simulation>(); }
fn item_46(value: &Sweep) { match value { Sweep { .. } => { } } }
fn item_47(a0: &Sweep) -> Verdict { <Sweep>::verdict(a0) }
fn item_48<'own>(a0: &'own Sweep) -> &'own [Doubt] { <Sweep>::doubts(a0) }
fn item_49<'own>(a0: &'own Sweep) -> &'own [CrashResult] { <Sweep>::crashes(a0) }
fn item_50(a0: &Sweep) -> ::std::option::Option<Run> { <Sweep>::worst_run(a0) }
fn item_51(a0: &Sweep) -> ::std::vec::Vec<::std::string::String> { <Sweep>::notes(a0) }
fn item_52() { fn has<T: ?Sized + ::std::fmt::Display + ::std::fmt::Debug>() {} has::<Sweep>(); }
fn item_53(value: &UnknownFaultKind) { match value { UnknownFaultKind { name, .. } => { let _: &::std::string::String = name; } } }
fn item_54() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display + ::std::fmt::Debug + ::std::error::Error>() {} has::<UnknownFaultKind>(); }
fn item_55(value: &Verdict) { match value { Verdict::Broken { 0: _0 } => { let _: &FindingKind = _0; }
    Verdict::NotHit => { }
    Verdict::NothingPromised => { }
    Verdict::Unknown => { }
    Verdict::Healthy => { } } }
fn item_56() -> impl ::std::iter::Iterator<Item = Verdict> { <Verdict>::all() }
fn item_57(a0: Verdict) -> &'static str { <Verdict>::name(a0) }
fn item_58(a0: Verdict) -> &'static str { <Verdict>::slug(a0) }
fn item_59(a0: Verdict) -> char { <Verdict>::symbol(a0) }
fn item_60(a0: ::std::option::Option<&verdict::Finding>) -> Verdict { <Verdict>::of(a0) }
fn item_61(a0: Verdict) -> bool { <Verdict>::is_healthy(a0) }
fn item_62(a0: Verdict) -> ::std::option::Option<FindingKind> { <Verdict>::kind(a0) }
fn item_63(a0: Verdict, a1: texts::Language) -> &'static str { <Verdict>::word(a0, a1) }
fn item_64() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord + ::std::fmt::Display>() {} has::<Verdict>(); }
fn item_65(value: &analysis::bound::Border) { match value { analysis::bound::Border { below, above, .. } => { let _: &analysis::bound::Witness = below; let _: &analysis::bound::Witness = above; } } }
fn item_66(a0: &analysis::bound::Border, a1: texts::Language) -> ::std::option::Option<::std::string::String> { <analysis::bound::Border>::reason(a0, a1) }
fn item_67() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::bound::Border>(); }
fn item_68(value: &analysis::bound::Bound) { match value { analysis::bound::Bound { number, scale, rows, state, own, remainder, help, tried, faults, timers, .. } => { let _: &analysis::bound::Number = number; let _: &analysis::bound::Scale = scale; let _: &::std::vec::Vec<analysis::bound::BoundRow> = rows; let _: &analysis::bound::BoundState = state; let _: &analysis::bound::Outcome = own; let _: &::std::option::Option<analysis::bound::Witness> = remainder; let _: &::std::option::Option<repair::Offer> = help; let _: &usize = tried; let _: &::std::vec::Vec<::std::string::String> = faults; let _: &::std::vec::Vec<::std::string::String> = timers; } } }
fn item_69(a0: &analysis::bound::Bound, a1: texts::Language) -> ::std::string::String { <analysis::bound::Bound>::headline(a0, a1) }
fn item_70(a0: &analysis::bound::Bound, a1: texts::Language) -> ::std::string::String { <analysis::bound::Bound>::sentence(a0, a1) }
fn item_71(a0: &analysis::bound::Bound, a1: texts::Language) -> ::std::string::String { <analysis::bound::Bound>::coverage(a0, a1) }
fn item_72(a0: &analysis::bound::Bound, a1: i64, a2: i64, a3: texts::Language) -> ::std::string::String { <analysis::bound::Bound>::span(a0, a1, a2, a3) }
fn item_73() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::bound::Bound>(); }
fn item_74(value: &analysis::bound::BoundRow) { match value { analysis::bound::BoundRow { crashes, ranges, borders, .. } => { let _: &u8 = crashes; let _: &::std::vec::Vec<analysis::bound::ValueRange> = ranges; let _: &::std::vec::Vec<analysis::bound::Border> = borders; } } }
fn item_75<'own>(a0: &'own analysis::bound::BoundRow, a1: i64) -> ::std::option::Option<&'own analysis::bound::ValueRange> { <analysis::bound::BoundRow>::at(a0, a1) }
fn item_76<'own>(a0: &'own analysis::bound::BoundRow) -> impl ::std::iter::Iterator<Item = &'own analysis::bound::ValueRange> { <analysis::bound::BoundRow>::holding(a0) }
fn item_77(a0: &analysis::bound::BoundRow, a1: texts::Language) -> ::std::string::String { <analysis::bound::BoundRow>::label(a0, a1) }
fn item_78(a0: &analysis::bound::BoundRow, a1: &analysis::bound::ValueRange, a2: &analysis::bound::Number, a3: texts::Language) -> ::std::string::String { <analysis::bound::BoundRow>::phrase(a0, a1, a2, a3) }
fn item_79() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::bound::BoundRow>(); }
fn item_80(value: &analysis::bound::BoundSearch) { match value { analysis::bound::BoundSearch { .. } => { } } }
fn item_81(a0: &analysis::bound::BoundSearch) -> analysis::bound::Bound { <analysis::bound::BoundSearch>::bound(a0) }
fn item_82(a0: &str, a1: &program::Scenario, a2: &analysis::bound::Number) -> analysis::bound::BoundSearch { <analysis::bound::BoundSearch>::new(a0, a1, a2) }
fn item_83(a0: &mut analysis::bound::BoundSearch, a1: u64) -> bool { <analysis::bound::BoundSearch>::advance(a0, a1) }
fn item_84(a0: analysis::bound::BoundSearch) -> analysis::bound::Bound { <analysis::bound::BoundSearch>::finish(a0) }
fn item_85(a0: &analysis::bound::BoundSearch) -> u64 { <analysis::bound::BoundSearch>::work_done(a0) }
fn item_86(value: &analysis::bound::BoundState) { match value { analysis::bound::BoundState::Running => { }
    analysis::bound::BoundState::Done => { }
    analysis::bound::BoundState::OutOfWork => { } } }
fn item_87() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::bound::BoundState>(); }
fn item_88(value: &analysis::bound::Number) { match value { analysis::bound::Number { line, kind, subject, value, .. } => { let _: &u32 = line; let _: &analysis::bound::NumberKind = kind; let _: &::std::string::String = subject; let _: &::std::option::Option<i64> = value; } } }
fn item_89(a0: &analysis::bound::Number) -> ::std::string::String { <analysis::bound::Number>::key(a0) }
fn item_90(a0: &analysis::bound::Number, a1: texts::Language) -> ::std::string::String { <analysis::bound::Number>::label(a0, a1) }
fn item_91(a0: &analysis::bound::Number, a1: i64, a2: texts::Language) -> ::std::string::String { <analysis::bound::Number>::shown(a0, a1, a2) }
fn item_92(a0: &analysis::bound::Number, a1: texts::Language) -> ::std::string::String { <analysis::bound::Number>::shown_value(a0, a1) }
fn item_93(a0: &analysis::bound::Number, a1: &str) -> ::std::option::Option<i64> { <analysis::bound::Number>::parse_value(a0, a1) }
fn item_94(a0: &analysis::bound::Number, a1: &str, a2: i64) -> ::std::string::String { <analysis::bound::Number>::with_value(a0, a1, a2) }
fn item_95(a0: &analysis::bound::Number) -> analysis::bound::Scale { <analysis::bound::Number>::scale(a0) }
fn item_96(a0: &analysis::bound::Number) -> bool { <analysis::bound::Number>::is_written(a0) }
fn item_97(a0: &analysis::bound::Number, a1: u32) -> bool { <analysis::bound::Number>::is_in_line(a0, a1) }
fn item_98() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::bound::Number>(); }
fn item_99(value: &analysis::bound::NumberKind) { match value { analysis::bound::NumberKind::Retention => { }
    analysis::bound::NumberKind::Within => { }
    analysis::bound::NumberKind::Dedupe => { }
    analysis::bound::NumberKind::Expires => { }
    analysis::bound::NumberKind::Age => { }
    analysis::bound::NumberKind::Lease => { }
    analysis::bound::NumberKind::Renewal => { }
    analysis::bound::NumberKind::Attempts => { }
    analysis::bound::NumberKind::Tries => { }
    analysis::bound::NumberKind::Grace => { }
    analysis::bound::NumberKind::Takes => { }
    analysis::bound::NumberKind::Every => { }
    analysis::bound::NumberKind::Extension => { }
    analysis::bound::NumberKind::Sleep => { }
    analysis::bound::NumberKind::Delay => { }
    analysis::bound::NumberKind::Circumstance => { } } }
fn item_100(a0: analysis::bound::NumberKind) -> &'static str { <analysis::bound::NumberKind>::name(a0) }
fn item_101(a0: analysis::bound::NumberKind) -> bool { <analysis::bound::NumberKind>::is_count(a0) }
fn item_102() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<analysis::bound::NumberKind>(); }
fn item_103(value: &analysis::bound::Outcome) { match value { analysis::bound::Outcome::Holds => { }
    analysis::bound::Outcome::Fails { 0: _0 } => { let _: &FindingKind = _0; }
    analysis::bound::Outcome::FailsAfterCrash { 0: _0 } => { let _: &FindingKind = _0; }
    analysis::bound::Outcome::Unknown => { } } }
fn item_104(a0: analysis::bound::Outcome) -> Verdict { <analysis::bound::Outcome>::verdict(a0) }
fn item_105() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::bound::Outcome>(); }
fn item_106(value: &analysis::bound::Scale) { match value { analysis::bound::Scale { min, max, step } => { let _: &i64 = min; let _: &i64 = max; let _: &i64 = step; } } }
fn item_107(a0: analysis::bound::Scale, a1: i64) -> i64 { <analysis::bound::Scale>::step_at(a0, a1) }
fn item_108(a0: analysis::bound::Scale, a1: i64) -> i64 { <analysis::bound::Scale>::snapped(a0, a1) }
fn item_109(a0: analysis::bound::Scale) -> impl ::std::iter::Iterator<Item = i64> { <analysis::bound::Scale>::values(a0) }
fn item_110() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::bound::Scale>(); }
fn item_111(value: &analysis::bound::ValueRange) { match value { analysis::bound::ValueRange { from, to, outcome, count } => { let _: &i64 = from; let _: &i64 = to; let _: &analysis::bound::Outcome = outcome; let _: &::std::option::Option<search::PointCount> = count; } } }
fn item_112(a0: &analysis::bound::ValueRange, a1: texts::Language) -> ::std::string::String { <analysis::bound::ValueRange>::phrase(a0, a1) }
fn item_113() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::bound::ValueRange>(); }
fn item_114(value: &analysis::bound::Witness) { match value { analysis::bound::Witness { value, verdict, text, .. } => { let _: &i64 = value; let _: &Verdict = verdict; let _: &::std::string::String = text; } } }
fn item_115<'own>(a0: &'own analysis::bound::Witness, a1: texts::Language) -> &'own str { <analysis::bound::Witness>::conditions(a0, a1) }
fn item_116<'own>(a0: &'own analysis::bound::Witness, a1: texts::Language) -> &'own str { <analysis::bound::Witness>::why(a0, a1) }
fn item_117() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::bound::Witness>(); }
fn item_118(a0: &str, a1: &program::Scenario) -> ::std::vec::Vec<analysis::bound::Number> { analysis::bound::numbers(a0, a1) }
fn item_119(value: &analysis::journey::ChainLink) { match value { analysis::journey::ChainLink { relation, count, text, is_wrong, .. } => { let _: &program::Relation = relation; let _: &usize = count; let _: &::std::string::String = text; let _: &bool = is_wrong; } } }
fn item_120() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::journey::ChainLink>(); }
fn item_121(value: &analysis::journey::Hop) { match value { analysis::journey::Hop { event, entry, kind, .. } => { let _: &fact::EventId = event; let _: &simulation::Entry = entry; let _: &analysis::journey::HopKind = kind; } } }
fn item_122() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::journey::Hop>(); }
fn item_123(value: &analysis::journey::HopKind) { match value { analysis::journey::HopKind::Read => { }
    analysis::journey::HopKind::Write => { }
    analysis::journey::HopKind::Answer => { }
    analysis::journey::HopKind::Refused => { } } }
fn item_124() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::journey::HopKind>(); }
fn item_125(value: &analysis::journey::Item) { match value { analysis::journey::Item { relation, key, .. } => { let _: &program::Relation = relation; let _: &::std::string::String = key; } } }
fn item_126() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::journey::Item>(); }
fn item_127(value: &analysis::journey::ItemId) { match value { analysis::journey::ItemId { 0: _0 } => { let _: &usize = _0; } } }
fn item_128(a0: analysis::journey::ItemId) -> usize { <analysis::journey::ItemId>::colour(a0) }
fn item_129(a0: analysis::journey::ItemId) -> &'static str { <analysis::journey::ItemId>::class(a0) }
fn item_130(a0: &[analysis::journey::ItemId]) -> &'static str { <analysis::journey::ItemId>::class_of(a0) }
fn item_131(a0: &[analysis::journey::ItemId]) -> ::std::string::String { <analysis::journey::ItemId>::attribute(a0) }
fn item_132() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<analysis::journey::ItemId>(); }
fn item_133(value: &analysis::journey::Journeys) { match value { analysis::journey::Journeys { .. } => { } } }
fn item_134(a0: &analysis::journey::Journeys, a1: &simulation::Trace, a2: &verdict::Assessment, a3: texts::Language) -> ::std::vec::Vec<analysis::journey::ChainLink> { <analysis::journey::Journeys>::chain(a0, a1, a2, a3) }
fn item_135(a0: &program::Scenario, a1: &simulation::Trace) -> analysis::journey::Journeys { <analysis::journey::Journeys>::of(a0, a1) }
fn item_136<'own>(a0: &'own analysis::journey::Journeys) -> &'own [analysis::journey::Item] { <analysis::journey::Journeys>::items(a0) }
fn item_137(a0: &analysis::journey::Journeys) -> bool { <analysis::journey::Journeys>::is_cut(a0) }
fn item_138(a0: &analysis::journey::Journeys, a1: analysis::journey::ItemId, a2: texts::Language) -> ::std::string::String { <analysis::journey::Journeys>::name(a0, a1, a2) }
fn item_139<'own>(a0: &'own analysis::journey::Journeys, a1: fact::EventId) -> &'own [analysis::journey::ItemId] { <analysis::journey::Journeys>::of_event(a0, a1) }
fn item_140<'own>(a0: &'own analysis::journey::Journeys, a1: simulation::Entry) -> &'own [analysis::journey::ItemId] { <analysis::journey::Journeys>::of_entry(a0, a1) }
fn item_141<'own>(a0: &'own analysis::journey::Journeys, a1: simulation::Entry, a2: ::std::option::Option<fact::EventId>) -> &'own [analysis::journey::ItemId] { <analysis::journey::Journeys>::of_entry_at(a0, a1, a2) }
fn item_142(a0: &analysis::journey::Journeys, a1: &simulation::Trace, a2: program::InstanceId, a3: fact::EventId) -> ::std::vec::Vec<analysis::journey::ItemId> { <analysis::journey::Journeys>::held(a0, a1, a2, a3) }
fn item_143<'own>(a0: &'own analysis::journey::Journeys, a1: simulation::Entry) -> &'own str { <analysis::journey::Journeys>::label(a0, a1) }
fn item_144(a0: &analysis::journey::Journeys, a1: program::Relation, a2: &value::Row, a3: &[analysis::journey::ItemId]) -> ::std::string::String { <analysis::journey::Journeys>::label_of_row(a0, a1, a2, a3) }
fn item_145(a0: &analysis::journey::Journeys, a1: simulation::Entry, a2: &value::Row, a3: texts::Language) -> ::std::string::String { <analysis::journey::Journeys>::detail(a0, a1, a2, a3) }
fn item_146(a0: &analysis::journey::Journeys, a1: program::Relation, a2: &value::Row, a3: &str, a4: texts::Language) -> ::std::string::String { <analysis::journey::Journeys>::detail_of_row(a0, a1, a2, a3, a4) }
fn item_147(a0: &analysis::journey::Journeys, a1: program::Relation) -> bool { <analysis::journey::Journeys>::has_state(a0, a1) }
fn item_148<'own>(a0: &'own analysis::journey::Journeys, a1: simulation::Entry, a2: ::std::option::Option<fact::EventId>) -> ::std::option::Option<&'own value::Row> { <analysis::journey::Journeys>::row(a0, a1, a2) }
fn item_149(a0: &analysis::journey::Journeys, a1: simulation::Entry, a2: fact::EventId) -> fact::Change { <analysis::journey::Journeys>::change(a0, a1, a2) }
fn item_150<'own>(a0: &'own analysis::journey::Journeys) -> &'own [analysis::journey::Hop] { <analysis::journey::Journeys>::hops(a0) }
fn item_151<'own>(a0: &'own analysis::journey::Journeys, a1: fact::EventId) -> &'own [analysis::journey::Hop] { <analysis::journey::Journeys>::hops_of(a0, a1) }
fn item_152(a0: &analysis::journey::Journeys, a1: simulation::Entry) -> usize { <analysis::journey::Journeys>::copy_number(a0, a1) }
fn item_153(a0: &analysis::journey::Journeys, a1: &verdict::Subject, a2: &simulation::Trace) -> ::std::option::Option<simulation::Entry> { <analysis::journey::Journeys>::entry_of(a0, a1, a2) }
fn item_154(a0: &analysis::journey::Journeys, a1: simulation::Entry) -> simulation::Entry { <analysis::journey::Journeys>::last_place(a0, a1) }
fn item_155() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<analysis::journey::Journeys>(); }
fn item_156(value: &analysis::lessons::Answer) { match value { analysis::lessons::Answer { label, detail, .. } => { let _: &analysis::lessons::Wording = label; let _: &analysis::lessons::Wording = detail; } } }
fn item_157(a0: &analysis::lessons::Answer) -> ::std::option::Option<::std::string::String> { <analysis::lessons::Answer>::scenario_text(a0) }
fn item_158() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Answer>(); }
fn item_159(value: &analysis::lessons::Attempt) { match value { analysis::lessons::Attempt::Answer { 0: _0 } => { let _: &usize = _0; }
    analysis::lessons::Attempt::Text { 0: _0 } => { let _: &::std::string::String = _0; }
    analysis::lessons::Attempt::Line { 0: _0 } => { let _: &u32 = _0; }
    analysis::lessons::Attempt::Number { 0: _0 } => { let _: &i64 = _0; }
    analysis::lessons::Attempt::Help { 0: _0 } => { let _: &::std::string::String = _0; } } }
fn item_160() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Attempt>(); }
fn item_161(value: &analysis::lessons::ChangeOption) { match value { analysis::lessons::ChangeOption { id, label, made, blocked, .. } => { let _: &&'static str = id; let _: &::std::string::String = label; let _: &bool = made; let _: &::std::string::String = blocked; } } }
fn item_162() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::ChangeOption>(); }
fn item_163(value: &analysis::lessons::Examiner) { match value { analysis::lessons::Examiner { .. } => { } } }
fn item_164(a0: &analysis::lessons::Step) -> ::std::result::Result<analysis::lessons::Examiner, analysis::lessons::LessonError> { <analysis::lessons::Examiner>::new(a0) }
fn item_165<'own>(a0: &'own analysis::lessons::Examiner) -> &'own str { <analysis::lessons::Examiner>::text(a0) }
fn item_166(a0: &analysis::lessons::Examiner) -> ::std::option::Option<fact::EventId> { <analysis::lessons::Examiner>::shown_until(a0) }
fn item_167<'own>(a0: &'own analysis::lessons::Examiner) -> ::std::option::Option<&'own analysis::bound::Number> { <analysis::lessons::Examiner>::number(a0) }
fn item_168(a0: &mut analysis::lessons::Examiner, a1: analysis::lessons::Attempt) { <analysis::lessons::Examiner>::submit(a0, a1); }
fn item_169(a0: &mut analysis::lessons::Examiner, a1: u64) -> bool { <analysis::lessons::Examiner>::advance(a0, a1) }
fn item_170<'own>(a0: &'own analysis::lessons::Examiner) -> ::std::option::Option<&'own analysis::lessons::Grade> { <analysis::lessons::Examiner>::grade(a0) }
fn item_171(a0: &analysis::lessons::Examiner, a1: &str) -> ::std::string::String { <analysis::lessons::Examiner>::restored(a0, a1) }
fn item_172(a0: &analysis::lessons::Examiner, a1: &str, a2: texts::Language) -> ::std::vec::Vec<analysis::lessons::ChangeOption> { <analysis::lessons::Examiner>::changes(a0, a1, a2) }
fn item_173(a0: &analysis::lessons::Examiner, a1: &str, a2: &str) -> ::std::option::Option<::std::string::String> { <analysis::lessons::Examiner>::toggled(a0, a1, a2) }
fn item_174(a0: &analysis::lessons::Examiner) -> ::std::vec::Vec<::std::string::String> { <analysis::lessons::Examiner>::parties(a0) }
fn item_175(a0: &mut analysis::lessons::Examiner) { <analysis::lessons::Examiner>::allow_help(a0); }
fn item_176(value: &analysis::lessons::Extreme) { match value { analysis::lessons::Extreme::Smallest => { }
    analysis::lessons::Extreme::Largest => { } } }
fn item_177() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Extreme>(); }
fn item_178(value: &analysis::lessons::Find) { match value { analysis::lessons::Find { target, .. } => { let _: &analysis::lessons::Target = target; } } }
fn item_179() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Find>(); }
fn item_180(value: &analysis::lessons::Grade) { match value { analysis::lessons::Grade { standing, status, detail, scene, answer, changes, can_restore, .. } => { let _: &analysis::lessons::Standing = standing; let _: &analysis::lessons::Wording = status; let _: &analysis::lessons::Wording = detail; let _: &::std::option::Option<analysis::lessons::Scene> = scene; let _: &::std::option::Option<usize> = answer; let _: &::std::option::Option<u32> = changes; let _: &bool = can_restore; } } }
fn item_181() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Grade>(); }
fn item_182(value: &analysis::lessons::Lesson) { match value { analysis::lessons::Lesson { id, title, about, next, steps, source, .. } => { let _: &::std::string::String = id; let _: &analysis::lessons::Wording = title; let _: &analysis::lessons::Wording = about; let _: &::std::option::Option<::std::string::String> = next; let _: &::std::vec::Vec<analysis::lessons::Step> = steps; let _: &::std::string::String = source; } } }
fn item_183(a0: &str) -> ::std::result::Result<analysis::lessons::Lesson, ::std::vec::Vec<analysis::lessons::LessonError>> { <analysis::lessons::Lesson>::parse(a0) }
fn item_184(a0: &analysis::lessons::Lesson, a1: &str) -> ::std::option::Option<usize> { <analysis::lessons::Lesson>::step(a0, a1) }
fn item_185() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Lesson>(); }
fn item_186(value: &analysis::lessons::LessonCheck) { match value { analysis::lessons::LessonCheck { .. } => { } } }
fn item_187(a0: &analysis::lessons::Lesson) -> analysis::lessons::LessonCheck { <analysis::lessons::LessonCheck>::new(a0) }
fn item_188(a0: &mut analysis::lessons::LessonCheck, a1: u64) -> bool { <analysis::lessons::LessonCheck>::advance(a0, a1) }
fn item_189<'own>(a0: &'own analysis::lessons::LessonCheck) -> &'own [::std::result::Result<analysis::lessons::Solution, analysis::lessons::LessonError>] { <analysis::lessons::LessonCheck>::solutions(a0) }
fn item_190(a0: &analysis::lessons::LessonCheck) -> ::std::vec::Vec<analysis::lessons::LessonError> { <analysis::lessons::LessonCheck>::errors(a0) }
fn item_191(value: &analysis::lessons::LessonError) { match value { analysis::lessons::LessonError { line, cause, .. } => { let _: &u32 = line; let _: &analysis::lessons::Wording = cause; } } }
fn item_192(a0: &analysis::lessons::LessonError, a1: texts::Language) -> ::std::string::String { <analysis::lessons::LessonError>::text(a0, a1) }
fn item_193() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display>() {} has::<analysis::lessons::LessonError>(); }
fn item_194(value: &analysis::lessons::Repair) { match value { analysis::lessons::Repair { switches, moves, exercise, .. } => { let _: &::std::option::Option<::std::vec::Vec<::std::string::String>> = switches; let _: &bool = moves; let _: &::std::option::Option<&'static challenges::Challenge> = exercise; } } }
fn item_195(a0: &analysis::lessons::Repair, a1: &repair::switches::Switch) -> bool { <analysis::lessons::Repair>::offers(a0, a1) }
fn item_196(a0: &analysis::lessons::Repair, a1: texts::Language) -> ::std::string::String { <analysis::lessons::Repair>::terms(a0, a1) }
fn item_197() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Repair>(); }
fn item_198() { let _: &u32 = &analysis::lessons::SOLVED_WITH_HELP; }
fn item_199(value: &analysis::lessons::Scene) { match value { analysis::lessons::Scene { text, event, .. } => { let _: &::std::string::String = text; let _: &::std::option::Option<fact::EventId> = event; } } }
fn item_200() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Scene>(); }
fn item_201(value: &analysis::lessons::Solution) { match value { analysis::lessons::Solution { answer, attempt, words, text, .. } => { let _: &::std::option::Option<usize> = answer; let _: &::std::option::Option<analysis::lessons::Attempt> = attempt; let _: &analysis::lessons::Wording = words; let _: &::std::string::String = text; } } }
fn item_202() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Solution>(); }
fn item_203(value: &analysis::lessons::Standing) { match value { analysis::lessons::Standing::Pending => { }
    analysis::lessons::Standing::Right => { }
    analysis::lessons::Standing::Wrong => { }
    analysis::lessons::Standing::Refused => { } } }
fn item_204() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Standing>(); }
fn item_205(value: &analysis::lessons::Step) { match value { analysis::lessons::Step { id, line, title, text, hint, then, task, .. } => { let _: &::std::string::String = id; let _: &u32 = line; let _: &analysis::lessons::Wording = title; let _: &analysis::lessons::Wording = text; let _: &analysis::lessons::Wording = hint; let _: &analysis::lessons::Wording = then; let _: &analysis::lessons::Task = task; } } }
fn item_206(a0: &analysis::lessons::Step) -> ::std::result::Result<::std::string::String, analysis::lessons::LessonError> { <analysis::lessons::Step>::scenario_text(a0) }
fn item_207(a0: &analysis::lessons::Step) -> ::std::result::Result<analysis::lessons::Solution, analysis::lessons::LessonError> { <analysis::lessons::Step>::solve(a0) }
fn item_208(a0: &analysis::lessons::Step) -> ::std::option::Option<&'static challenges::Challenge> { <analysis::lessons::Step>::exercise(a0) }
fn item_209() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Step>(); }
fn item_210() { let _: &usize = &analysis::lessons::TEXT_MAX; }
fn item_211(value: &analysis::lessons::Target) { match value { analysis::lessons::Target::Crash => { }
    analysis::lessons::Target::Line => { }
    analysis::lessons::Target::Number { name, extreme } => { let _: &::std::string::String = name; let _: &::std::option::Option<analysis::lessons::Extreme> = extreme; } } }
fn item_212() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Target>(); }
fn item_213(value: &analysis::lessons::Task) { match value { analysis::lessons::Task::Watch => { }
    analysis::lessons::Task::Bet { 0: _0 } => { let _: &::std::vec::Vec<analysis::lessons::Answer> = _0; }
    analysis::lessons::Task::Find { 0: _0 } => { let _: &analysis::lessons::Find = _0; }
    analysis::lessons::Task::Repair { 0: _0 } => { let _: &analysis::lessons::Repair = _0; } } }
fn item_214() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Task>(); }
fn item_215(value: &analysis::lessons::Wording) { match value { analysis::lessons::Wording { .. } => { } } }
fn item_216<'own>(a0: &'own analysis::lessons::Wording, a1: texts::Language) -> &'own str { <analysis::lessons::Wording>::text(a0, a1) }
fn item_217(a0: &analysis::lessons::Wording, a1: texts::Language) -> bool { <analysis::lessons::Wording>::has(a0, a1) }
fn item_218(a0: &analysis::lessons::Wording) -> bool { <analysis::lessons::Wording>::is_empty(a0) }
fn item_219() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::lessons::Wording>(); }
fn item_220() -> &'static [analysis::lessons::Lesson] { analysis::lessons::all() }
fn item_221(a0: &str) -> ::std::option::Option<(&'static analysis::lessons::Lesson, &'static analysis::lessons::Step)> { analysis::lessons::exercise(a0) }
fn item_222(a0: &str) -> ::std::option::Option<&'static analysis::lessons::Lesson> { analysis::lessons::find(a0) }
fn item_223(a0: &str) -> bool { analysis::lessons::is_lesson(a0) }
fn item_224(a0: &str) -> ::std::result::Result<analysis::lessons::Step, analysis::lessons::Wording> { analysis::lessons::predict(a0) }
fn item_225(a0: &str) -> ::std::vec::Vec<(u32, ::std::string::String)> { analysis::lessons::statements(a0) }
fn item_226(value: &analysis::story::Breach) { match value { analysis::story::Breach { kind, finding, relation, entry, event, items, label, words, .. } => { let _: &analysis::story::BreachKind = kind; let _: &FindingKind = finding; let _: &program::Relation = relation; let _: &::std::option::Option<simulation::Entry> = entry; let _: &::std::option::Option<fact::EventId> = event; let _: &::std::vec::Vec<analysis::journey::ItemId> = items; let _: &::std::string::String = label; let _: &::std::string::String = words; } } }
fn item_227() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::story::Breach>(); }
fn item_228(value: &analysis::story::BreachKind) { match value { analysis::story::BreachKind::Missing => { }
    analysis::story::BreachKind::Wrong => { }
    analysis::story::BreachKind::Left => { }
    analysis::story::BreachKind::Total => { } } }
fn item_229() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::story::BreachKind>(); }
fn item_230(value: &analysis::story::Caption) { match value { analysis::story::Caption { pieces, .. } => { let _: &::std::vec::Vec<analysis::story::CaptionPiece> = pieces; } } }
fn item_231() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display>() {} has::<analysis::story::Caption>(); }
fn item_232(value: &analysis::story::CaptionPiece) { match value { analysis::story::CaptionPiece { text, item, .. } => { let _: &::std::string::String = text; let _: &::std::option::Option<analysis::journey::ItemId> = item; } } }
fn item_233() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::story::CaptionPiece>(); }
fn item_234(value: &analysis::story::Decisive) { match value { analysis::story::Decisive { cause, breach, opening, events, .. } => { let _: &::std::option::Option<fact::EventId> = cause; let _: &::std::option::Option<fact::EventId> = breach; let _: &::std::option::Option<fact::EventId> = opening; let _: &::std::vec::Vec<fact::EventId> = events; } } }
fn item_235(a0: &program::Scenario, a1: &simulation::Trace, a2: &verdict::Assessment) -> analysis::story::Decisive { <analysis::story::Decisive>::of(a0, a1, a2) }
fn item_236(a0: &verdict::Explainer<'_>, a1: &verdict::Assessment) -> ::std::option::Option<verdict::Explanation> { <analysis::story::Decisive>::explanation(a0, a1) }
fn item_237(a0: &simulation::Trace, a1: &verdict::Assessment, a2: ::std::option::Option<&verdict::Explanation>) -> analysis::story::Decisive { <analysis::story::Decisive>::explained(a0, a1, a2) }
fn item_238() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<analysis::story::Decisive>(); }
fn item_239<'a>(value: &analysis::story::Story<'a>) { match value { analysis::story::Story { .. } => { } } }
fn item_240<'a>(a0: &'a simulation::Trace, a1: &'a analysis::journey::Journeys, a2: &'a [program::Fault], a3: texts::Language) -> analysis::story::Story<'a> { <analysis::story::Story<'a>>::new(a0, a1, a2, a3) }
fn item_241<'a>(a0: &analysis::story::Story<'a>, a1: fact::EventId) -> analysis::story::Caption { <analysis::story::Story<'a>>::sentence(a0, a1) }
fn item_242<'a>(a0: &analysis::story::Story<'a>) -> analysis::story::Caption { <analysis::story::Story<'a>>::start(a0) }
fn item_243<'a>(a0: &analysis::story::Story<'a>, a1: &verdict::Assessment, a2: &[analysis::story::Breach]) -> analysis::story::Caption { <analysis::story::Story<'a>>::end(a0, a1, a2) }
fn item_244<'a>(a0: &analysis::story::Story<'a>, a1: fact::EventId) -> ::std::option::Option<::std::string::String> { <analysis::story::Story<'a>>::refusal(a0, a1) }
fn item_245() { fn has<T: ?Sized + ::std::clone::Clone + ::std::marker::Copy>() {} has::<analysis::story::Story<'static>>(); }
fn item_246(a0: &program::Scenario, a1: &simulation::Trace, a2: &verdict::Assessment, a3: &analysis::journey::Journeys, a4: texts::Language) -> ::std::vec::Vec<analysis::story::Breach> { analysis::story::breaches(a0, a1, a2, a3, a4) }
fn item_247() { let _: &usize = &base::limits::ADVICE_EVENTS; }
fn item_248() { let _: &&[(&str, u64)] = &base::limits::ALL; }
fn item_249() { let _: &u32 = &base::limits::ATTEMPT_EVENTS; }
fn item_250() { let _: &usize = &base::limits::BLOCK_LEVELS; }
fn item_251() { let _: &u32 = &base::limits::BOUND_EVENTS; }
fn item_252() { let _: &u64 = &base::limits::BOUND_REASONS_WORK; }
fn item_253() { let _: &u64 = &base::limits::BOUND_VALUE_WORK; }
fn item_254() { let _: &u64 = &base::limits::BOUND_WORK; }
fn item_255() { let _: &u32 = &base::limits::CHECK_EVENTS; }
fn item_256() { let _: &u64 = &base::limits::CHECK_WORK; }
fn item_257() { let _: &usize = &base::limits::COMMENT_BYTES; }
fn item_258() { let _: &usize = &base::limits::COMPARED_DESIGNS; }
fn item_259() { let _: &usize = &base::limits::COMPARISON_EVENTS; }
fn item_260() { let _: &usize = &base::limits::COUNTERFACTUAL_EVENTS; }
fn item_261() { let _: &i64 = &base::limits::DAYS; }
fn item_262() { let _: &usize = &base::limits::DIAGRAM_ITEMS; }
fn item_263() { let _: &usize = &base::limits::DIAGRAM_LETTERS; }
fn item_264() { let _: &usize = &base::limits::DIAGRAM_PARTICIPANTS; }
fn item_265() { let _: &usize = &base::limits::DOCUMENT_DIAGRAMS; }
fn item_266() { let _: &u32 = &base::limits::ENDLESS_SWEEP_EVENTS; }
fn item_267() { let _: &usize = &base::limits::ERRORS; }
fn item_268() { let _: &u32 = &base::limits::EXPRESSION_LEVELS; }
fn item_269() { let _: &u64 = &base::limits::EXPRESSION_PARTS; }
fn item_270() { let _: &usize = &base::limits::FUNCTION_TEXT_BYTES; }
fn item_271() { let _: &u32 = &base::limits::HISTORY_EVENTS; }
fn item_272() { let _: &usize = &base::limits::IMPORT_ANSWERS_EVENTS; }
fn item_273() { let _: &usize = &base::limits::IMPORT_BYTES; }
fn item_274() { let _: &u32 = &base::limits::IMPORT_EVENTS; }
fn item_275() { let _: &usize = &base::limits::IMPORT_NOTES; }
fn item_276() { let _: &u64 = &base::limits::IMPORT_WORK; }
fn item_277() { let _: &usize = &base::limits::INDENTATION_LEVELS; }
fn item_278() { let _: &u32 = &base::limits::INSTANCES; }
fn item_279() { let _: &usize = &base::limits::INSTRUCTIONS; }
fn item_280() { let _: &usize = &base::limits::JOINED_TEXT_BYTES; }
fn item_281() { let _: &u32 = &base::limits::JOURNEY_EVENTS; }
fn item_282() { let _: &usize = &base::limits::LESSON_BYTES; }
fn item_283() { let _: &u32 = &base::limits::LESSON_EVENTS; }
fn item_284() { let _: &u64 = &base::limits::LESSON_NUMBER_WORK; }
fn item_285() { let _: &usize = &base::limits::LESSON_STEPS; }
fn item_286() { let _: &u64 = &base::limits::LESSON_WORK; }
fn item_287() { let _: &usize = &base::limits::LINK_CHARACTERS; }
fn item_288() { let _: &usize = &base::limits::LINK_TEXT_BYTES; }
fn item_289() { let _: &usize = &base::limits::LOG_FLOWS; }
fn item_290() { let _: &usize = &base::limits::LOG_RUNS; }
fn item_291() { let _: &usize = &base::limits::LOG_STATEMENTS; }
fn item_292() { let _: &usize = &base::limits::LOG_STATEMENT_BYTES; }
fn item_293() { let _: &usize = &base::limits::NAMES; }
fn item_294() { let _: &u32 = &base::limits::NEXT_STEP_EVENTS; }
fn item_295() { let _: &i64 = &base::limits::OUTLOOK_DAYS; }
fn item_296() { let _: &u32 = &base::limits::OUTLOOK_EVENTS; }
fn item_297() { let _: &usize = &base::limits::PAGE_DESIGN_EVENTS; }
fn item_298() { let _: &u32 = &base::limits::PAGE_EVENTS; }
fn item_299() { let _: &u32 = &base::limits::PAGE_FILE_BYTES; }
fn item_300() { let _: &u32 = &base::limits::PAGE_SEARCH_EVENTS; }
fn item_301() { let _: &u64 = &base::limits::PAGE_SEARCH_WORK; }
fn item_302() { let _: &i64 = &base::limits::PARTITIONS; }
fn item_303() { let _: &u32 = &base::limits::PREFETCH; }
fn item_304() { let _: &u64 = &base::limits::PREVIEW_WORK; }
fn item_305() { let _: &u32 = &base::limits::QUICK_CHECK_EVENTS; }
fn item_306() { let _: &u64 = &base::limits::QUICK_CHECK_WORK; }
fn item_307() { let _: &u64 = &base::limits::REPAIR_CHECK_WORK; }
fn item_308() { let _: &usize = &base::limits::REPAIR_EDITS; }
fn item_309() { let _: &u32 = &base::limits::REPAIR_EVENTS; }
fn item_310() { let _: &u64 = &base::limits::REPAIR_EXPLORATION_WORK; }
fn item_311() { let _: &usize = &base::limits::REPAIR_SWEEP_EVENTS; }
fn item_312() { let _: &u64 = &base::limits::REPAIR_WORK; }
fn item_313() { let _: &u32 = &base::limits::REPEATED_EVENTS; }
fn item_314() { let _: &u32 = &base::limits::RUN_EVENTS; }
fn item_315() { let _: &u64 = &base::limits::RUN_REPAIR_WORK; }
fn item_316() { let _: &usize = &base::limits::SAMPLED_POINTS; }
fn item_317() { let _: &usize = &base::limits::SCRIPT_ENTRIES; }
fn item_318() { let _: &usize = &base::limits::SCRIPT_ROWS; }
fn item_319() { let _: &usize = &base::limits::SCRIPT_TABLES_BYTES; }
fn item_320() { let _: &usize = &base::limits::SEARCH_FAULTS; }
fn item_321() { let _: &usize = &base::limits::SEARCH_STATES; }
fn item_322() { let _: &u64 = &base::limits::SHARE_WORK; }
fn item_323() { let _: &u32 = &base::limits::STATEMENT_LEVELS; }
fn item_324() { let _: &u64 = &base::limits::STATEMENT_STEPS; }
fn item_325() { let _: &usize = &base::limits::TEXT_BYTES; }
fn item_326() { let _: &u64 = &base::limits::TIMING_WORK; }
fn item_327() { let _: &u32 = &base::limits::UNDISTURBED_EVENTS; }
fn item_328() { let _: &usize = &base::limits::UNDO_STEPS; }
fn item_329() { let _: &u64 = &base::limits::VALUE_ITEMS; }
fn item_330() { let _: &u32 = &base::limits::VALUE_LEVELS; }
fn item_331() { let _: &u64 = &base::limits::WORK_PER_EVENT; }
fn item_332(a0: &str) -> ::std::string::String { base::xml::escaped(a0) }
fn item_333(value: broker::Answer) -> broker::HandleOutcome { value }
fn item_334(value: &broker::Broker) { match value { broker::Broker { .. } => { } } }
fn item_335(a0: &broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: &value::Row, a4: value::Millis) -> broker::HandleOutcome { <broker::Broker>::check_capacity(a0, a1, a2, a3, a4) }
fn item_336(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: value::Row, a4: ::std::option::Option<value::Millis>, a5: fact::Stamp, a6: &mut ::std::vec::Vec<broker::BrokerEvent>) -> ::std::result::Result<u32, expression::Failure> { <broker::Broker>::publish(a0, a1, a2, a3, a4, a5, a6) }
fn item_337(a0: &mut broker::Broker, a1: u16, a2: broker::Receiver, a3: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::accept_offer(a0, a1, a2, a3); }
fn item_338(a0: &broker::Broker, a1: u16) -> bool { <broker::Broker>::has_offers(a0, a1) }
fn item_339(a0: &mut broker::Broker, a1: u16, a2: &mut ::std::vec::Vec<broker::BrokerEvent>, a3: impl ::std::ops::Fn(&broker::InFlight) -> bool) { <broker::Broker>::drop_deliveries(a0, a1, a2, a3); }
fn item_340(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: ::std::option::Option<u16>, a3: broker::Receiver, a4: ::std::option::Option<broker::PendingRequest>, a5: fact::Stamp, a6: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::disconnect(a0, a1, a2, a3, a4, a5, a6); }
fn item_341(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: fact::Stamp, a4: &mut ::std::vec::Vec<broker::BrokerEvent>) -> ::std::vec::Vec<broker::Receiver> { <broker::Broker>::down(a0, a1, a2, a3, a4) }
fn item_342(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u16, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) -> u32 { <broker::Broker>::redrive(a0, a1, a2, a3, a4, a5) }
fn item_343(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u32, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) -> bool { <broker::Broker>::expire(a0, a1, a2, a3, a4, a5) }
fn item_344(a0: &broker::Broker) -> bool { <broker::Broker>::waits_for_time(a0) }
fn item_345(a0: &broker::Broker) -> ::std::vec::Vec<u32> { <broker::Broker>::deliveries(a0) }
fn item_346(a0: &broker::Broker, a1: &[program::QueueSchema], a2: &mut fingerprint::Fingerprint<'_>) { <broker::Broker>::hash_into(a0, a1, a2); }
fn item_347(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u32) { <broker::Broker>::finish_delivery(a0, a1, a2, a3); }
fn item_348(a0: &broker::Broker, a1: u16) -> ::std::vec::Vec<broker::GroupState> { <broker::Broker>::groups(a0, a1) }
fn item_349(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u16, a4: broker::Receiver, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::join(a0, a1, a2, a3, a4, a5); }
fn item_350(a0: &mut broker::Broker, a1: broker::Receiver, a2: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::leave(a0, a1, a2); }
fn item_351(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u16, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) -> ::std::option::Option<u32> { <broker::Broker>::rebalance(a0, a1, a2, a3, a4, a5) }
fn item_352(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: broker::Receiver, a4: value::Millis, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::member_unreachable(a0, a1, a2, a3, a4, a5); }
fn item_353(a0: &mut broker::Broker, a1: broker::Receiver) { <broker::Broker>::member_reachable(a0, a1); }
fn item_354(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: broker::Receiver, a4: value::Millis, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::end_session(a0, a1, a2, a3, a4, a5); }
fn item_355(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u32, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) -> broker::HandleOutcome { <broker::Broker>::ack(a0, a1, a2, a3, a4, a5) }
fn item_356(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u32, a4: ::std::option::Option<value::Millis>, a5: bool, a6: fact::Stamp, a7: &mut ::std::vec::Vec<broker::BrokerEvent>) -> broker::HandleOutcome { <broker::Broker>::nack(a0, a1, a2, a3, a4, a5, a6, a7) }
fn item_357(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u32, a4: ::std::option::Option<value::Millis>, a5: value::Millis, a6: &mut ::std::vec::Vec<broker::BrokerEvent>) -> broker::HandleOutcome { <broker::Broker>::extend(a0, a1, a2, a3, a4, a5, a6) }
fn item_358(a0: &broker::Broker, a1: u16, a2: u32) -> ::std::option::Option<value::Millis> { <broker::Broker>::lease_ends(a0, a1, a2) }
fn item_359(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: broker::Receiver, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::receive(a0, a1, a2, a3, a4, a5); }
fn item_360(a0: &mut broker::Broker, a1: u16, a2: broker::Receiver) -> bool { <broker::Broker>::stop_receiving(a0, a1, a2) }
fn item_361(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: ::std::option::Option<u16>, a3: broker::Receiver) -> bool { <broker::Broker>::stop_receiving_from(a0, a1, a2, a3) }
fn item_362(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u32, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::end_lease(a0, a1, a2, a3, a4, a5); }
fn item_363(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u32, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) -> bool { <broker::Broker>::due(a0, a1, a2, a3, a4, a5) }
fn item_364(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: u32, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::fail(a0, a1, a2, a3, a4, a5); }
fn item_365(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: broker::Receiver, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) -> ::std::result::Result<::std::option::Option<(u16, u32)>, expression::Failure> { <broker::Broker>::commit(a0, a1, a2, a3, a4, a5) }
fn item_366<'own>(a0: &'own broker::Broker, a1: u16) -> impl ::std::iter::Iterator<Item = broker::HeldMessage<'own>> { <broker::Broker>::held(a0, a1) }
fn item_367(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: broker::Receiver, a4: &value::Name) -> broker::HandleOutcome { <broker::Broker>::prepare(a0, a1, a2, a3, a4) }
fn item_368(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: &value::Name, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) -> ::std::result::Result<::std::option::Option<(u16, u32)>, expression::Failure> { <broker::Broker>::commit_prepared(a0, a1, a2, a3, a4, a5) }
fn item_369(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: &value::Name, a4: fact::Stamp, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) -> broker::HandleOutcome { <broker::Broker>::rollback_prepared(a0, a1, a2, a3, a4, a5) }
fn item_370<'own>(a0: &'own broker::Broker) -> impl ::std::iter::Iterator<Item = (u16, &'own value::Name)> { <broker::Broker>::in_doubt(a0) }
fn item_371(a0: &broker::Broker, a1: u16, a2: broker::Receiver) -> ::std::option::Option<u32> { <broker::Broker>::transaction(a0, a1, a2) }
fn item_372(a0: &mut broker::Broker, a1: u16, a2: broker::Receiver) -> broker::HandleOutcome { <broker::Broker>::begin(a0, a1, a2) }
fn item_373(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: broker::Receiver, a3: u16, a4: value::Row, a5: ::std::option::Option<value::Millis>) -> bool { <broker::Broker>::hold_publish(a0, a1, a2, a3, a4, a5) }
fn item_374(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: broker::Receiver, a3: u16, a4: u32) -> ::std::option::Option<broker::HandleOutcome> { <broker::Broker>::hold_ack(a0, a1, a2, a3, a4) }
fn item_375(a0: &mut broker::Broker, a1: u16, a2: broker::Receiver) { <broker::Broker>::rollback(a0, a1, a2); }
fn item_376(a0: &mut broker::Broker, a1: ::std::option::Option<u16>, a2: ::std::option::Option<u16>, a3: broker::Receiver) { <broker::Broker>::discard(a0, a1, a2, a3); }
fn item_377(a0: &mut broker::Broker, a1: u16, a2: broker::Receiver, a3: broker::Receiver) { <broker::Broker>::renumber_transaction(a0, a1, a2, a3); }
fn item_378(a0: usize) -> broker::Broker { <broker::Broker>::new(a0) }
fn item_379(a0: &program::Program) -> broker::Broker { <broker::Broker>::configured(a0) }
fn item_380<'own>(a0: &'own broker::Broker, a1: u16) -> &'own broker::Queue { <broker::Broker>::queue(a0, a1) }
fn item_381<'own>(a0: &'own broker::Broker, a1: u16) -> &'own fact::Log<fact::Fact> { <broker::Broker>::facts(a0, a1) }
fn item_382(a0: &broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: &value::Row, a4: value::Millis) -> broker::HandleOutcome { <broker::Broker>::takes(a0, a1, a2, a3, a4) }
fn item_383(a0: &broker::Broker, a1: &[program::QueueSchema], a2: &mut fingerprint::Fingerprint<'_>) { <broker::Broker>::take_down(a0, a1, a2); }
fn item_384(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: u16, a3: broker::Receiver, a4: value::Millis, a5: &mut ::std::vec::Vec<broker::BrokerEvent>) { <broker::Broker>::silent(a0, a1, a2, a3, a4, a5); }
fn item_385(a0: &mut broker::Broker, a1: &[program::QueueSchema], a2: ::std::option::Option<u16>, a3: broker::Receiver) -> bool { <broker::Broker>::stop_asking(a0, a1, a2, a3) }
fn item_386() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<broker::Broker>(); }
fn item_387(value: &broker::BrokerEvent) { match value { broker::BrokerEvent::Delivered { queue, receiver, delivery, lease_ends } => { let _: &u16 = queue; let _: &broker::Receiver = receiver; let _: &u32 = delivery; let _: &::std::option::Option<value::Millis> = lease_ends; }
    broker::BrokerEvent::Returned { queue, message } => { let _: &u16 = queue; let _: &u32 = message; }
    broker::BrokerEvent::Exhausted { queue, message, dead } => { let _: &u16 = queue; let _: &u32 = message; let _: &::std::option::Option<u16> = dead; }
    broker::BrokerEvent::Delayed { queue, message, due } => { let _: &u16 = queue; let _: &u32 = message; let _: &value::Millis = due; }
    broker::BrokerEvent::Leased { queue, delivery, lease_ends } => { let _: &u16 = queue; let _: &u32 = delivery; let _: &value::Millis = lease_ends; }
    broker::BrokerEvent::AckBy { queue, delivery, at } => { let _: &u16 = queue; let _: &u32 = delivery; let _: &value::Millis = at; }
    broker::BrokerEvent::Copy { queue, message } => { let _: &u16 = queue; let _: &u32 = message; }
    broker::BrokerEvent::Full { queue } => { let _: &u16 = queue; }
    broker::BrokerEvent::Offered { queue, receiver } => { let _: &u16 = queue; let _: &broker::Receiver = receiver; }
    broker::BrokerEvent::Dropped { queue, message, delivered } => { let _: &u16 = queue; let _: &u32 = message; let _: &bool = delivered; }
    broker::BrokerEvent::Unroutable { topic } => { let _: &u16 = topic; }
    broker::BrokerEvent::Expires { queue, message, at } => { let _: &u16 = queue; let _: &u32 = message; let _: &value::Millis = at; }
    broker::BrokerEvent::Expired { queue, message, dead } => { let _: &u16 = queue; let _: &u32 = message; let _: &::std::option::Option<u16> = dead; }
    broker::BrokerEvent::Overflowed { queue, message, dead } => { let _: &u16 = queue; let _: &u32 = message; let _: &::std::option::Option<u16> = dead; }
    broker::BrokerEvent::HeldBack { queue, message, until, fault } => { let _: &u16 = queue; let _: &u32 = message; let _: &value::Millis = until; let _: &u16 = fault; }
    broker::BrokerEvent::CommittedInPart { queue, receiver } => { let _: &u16 = queue; let _: &broker::Receiver = receiver; }
    broker::BrokerEvent::RebalanceNeeded { queue, group } => { let _: &u16 = queue; let _: &u16 = group; }
    broker::BrokerEvent::RebalanceDeadline { queue, group, at } => { let _: &u16 = queue; let _: &u16 = group; let _: &value::Millis = at; }
    broker::BrokerEvent::Record { queue, message, change } => { let _: &u16 = queue; let _: &u32 = message; let _: &broker::RecordChange = change; }
    broker::BrokerEvent::SessionTimeout { queue, receiver, at } => { let _: &u16 = queue; let _: &broker::Receiver = receiver; let _: &value::Millis = at; }
    broker::BrokerEvent::Acknowledged { queue, message } => { let _: &u16 = queue; let _: &u32 = message; } } }
fn item_388() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<broker::BrokerEvent>(); }
fn item_389(value: &broker::Delivery) { match value { broker::Delivery { message } => { let _: &u32 = message; } } }
fn item_390() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<broker::Delivery>(); }
fn item_391(value: &broker::GroupState) { match value { broker::GroupState { generation, members, positions } => { let _: &u32 = generation; let _: &::std::vec::Vec<broker::Receiver> = members; let _: &::std::vec::Vec<(u32, u32)> = positions; } } }
fn item_392() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<broker::GroupState>(); }
fn item_393(value: broker::HandleOutcome) -> ::std::result::Result<(), expression::Failure> { value }
fn item_394(value: broker::Happened) -> broker::BrokerEvent { value }
fn item_395<'a>(value: broker::Held<'a>) -> broker::HeldMessage<'a> { value }
fn item_396<'a>(value: &broker::HeldMessage<'a>) { match value { broker::HeldMessage { holder, row, message } => { let _: &broker::TransactionOwner<'a> = holder; let _: &&'a value::Row = row; let _: &::std::option::Option<&'a broker::Message> = message; } } }
fn item_397() { fn has<T: ?Sized + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<broker::HeldMessage<'static>>(); }
fn item_398<'a>(value: broker::Holder<'a>) -> broker::TransactionOwner<'a> { value }
fn item_399(value: &broker::InFlight) { match value { broker::InFlight { delivery, message, receiver, lease_ends, ack_by } => { let _: &u32 = delivery; let _: &broker::Message = message; let _: &broker::Receiver = receiver; let _: &::std::option::Option<value::Millis> = lease_ends; let _: &::std::option::Option<value::Millis> = ack_by; } } }
fn item_400() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<broker::InFlight>(); }
fn item_401(value: &broker::Message) { match value { broker::Message { number, row, deliveries, ready_by, origin, group, expires_at } => { let _: &u32 = number; let _: &value::Row = row; let _: &u32 = deliveries; let _: &fact::EventId = ready_by; let _: &(u16, u32) = origin; let _: &::std::option::Option<value::Value> = group; let _: &::std::option::Option<value::Millis> = expires_at; } } }
fn item_402() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<broker::Message>(); }
fn item_403(value: &broker::PendingRequest) { match value { broker::PendingRequest { broker, delivery } => { let _: &u16 = broker; let _: &::std::option::Option<(u16, u32)> = delivery; } } }
fn item_404() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<broker::PendingRequest>(); }
fn item_405(value: &broker::Queue) { match value { broker::Queue { .. } => { } } }
fn item_406<'own>(a0: &'own broker::Queue) -> impl ::std::iter::Iterator<Item = &'own broker::Message> { <broker::Queue>::ready(a0) }
fn item_407<'own>(a0: &'own broker::Queue) -> impl ::std::iter::Iterator<Item = &'own broker::InFlight> { <broker::Queue>::in_flight(a0) }
fn item_408<'own>(a0: &'own broker::Queue, a1: u32) -> ::std::option::Option<&'own broker::InFlight> { <broker::Queue>::held(a0, a1) }
fn item_409<'own>(a0: &'own broker::Queue) -> impl ::std::iter::Iterator<Item = &'own (value::Millis, broker::Message)> { <broker::Queue>::delayed(a0) }
fn item_410(a0: &broker::Queue, a1: value::Millis) -> ::std::vec::Vec<(u32, ::std::option::Option<u32>)> { <broker::Queue>::elapsed(a0, a1) }
fn item_411<'own>(a0: &'own broker::Queue) -> impl ::std::iter::Iterator<Item = &'own broker::Message> { <broker::Queue>::dead(a0) }
fn item_412<'own>(a0: &'own broker::Queue) -> impl ::std::iter::Iterator<Item = &'own broker::Message> { <broker::Queue>::present(a0) }
fn item_413(a0: &broker::Queue) -> usize { <broker::Queue>::len(a0) }
fn item_414(a0: &broker::Queue) -> bool { <broker::Queue>::is_empty(a0) }
fn item_415(a0: &broker::Queue, a1: u32) -> bool { <broker::Queue>::is_held_back(a0, a1) }
fn item_416(a0: &broker::Queue, a1: u32) -> bool { <broker::Queue>::has(a0, a1) }
fn item_417<'own>(a0: &'own broker::Queue, a1: u32) -> ::std::option::Option<&'own broker::Message> { <broker::Queue>::in_doubt(a0, a1) }
fn item_418(a0: &broker::Queue, a1: u32) -> ::std::option::Option<u32> { <broker::Queue>::message_of(a0, a1) }
fn item_419(a0: &broker::Queue, a1: value::Millis) -> ::std::vec::Vec<(u32, ::std::option::Option<u32>)> { <broker::Queue>::over(a0, a1) }
fn item_420<'own>(a0: &'own broker::Queue, a1: u32) -> ::std::option::Option<&'own broker::Message> { <broker::Queue>::doubtful(a0, a1) }
fn item_421() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::default::Default>() {} has::<broker::Queue>(); }
fn item_422(value: broker::Receiver) -> u32 { value }
fn item_423(value: &broker::RecordChange) { match value { broker::RecordChange::AutoCommitted { group } => { let _: &u16 = group; }
    broker::RecordChange::Skipped { group } => { let _: &u16 = group; }
    broker::RecordChange::Aborted => { } } }
fn item_424() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<broker::RecordChange>(); }
fn item_425<'a>(value: &broker::TransactionOwner<'a>) { match value { broker::TransactionOwner::Open { 0: _0 } => { let _: &broker::Receiver = _0; }
    broker::TransactionOwner::Prepared { 0: _0 } => { let _: &&'a value::Name = _0; } } }
fn item_426() { fn has<T: ?Sized + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<broker::TransactionOwner<'static>>(); }
fn item_427(value: broker::Underway) -> broker::PendingRequest { value }
fn item_428(value: &challenges::Challenge) { match value { challenges::Challenge { id, sequence, from, title, task, faults_max, kinds, changes, text } => { let _: &&'static str = id; let _: &u32 = sequence; let _: &&'static str = from; let _: &challenges::LocalizedText = title; let _: &challenges::LocalizedText = task; let _: &usize = faults_max; let _: &::std::vec::Vec<&'static str> = kinds; let _: &::std::vec::Vec<challenges::DesignChange> = changes; let _: &&'static str = text; } } }
fn item_429() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<challenges::Challenge>(); }
fn item_430(value: challenges::Change) -> challenges::DesignChange { value }
fn item_431(value: &challenges::DesignChange) { match value { challenges::DesignChange { id, title, help, edits } => { let _: &&'static str = id; let _: &challenges::LocalizedText = title; let _: &::std::option::Option<&'static str> = help; let _: &::std::vec::Vec<challenges::Edit> = edits; } } }
fn item_432() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<challenges::DesignChange>(); }
fn item_433(value: &challenges::Edit) { match value { challenges::Edit { before, after } => { let _: &::std::vec::Vec<&'static str> = before; let _: &::std::vec::Vec<&'static str> = after; } } }
fn item_434() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<challenges::Edit>(); }
fn item_435(value: &challenges::LocalizedText) { match value { challenges::LocalizedText { .. } => { } } }
fn item_436(a0: &challenges::LocalizedText, a1: &str) -> &'static str { <challenges::LocalizedText>::text(a0, a1) }
fn item_437() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<challenges::LocalizedText>(); }
fn item_438(value: &challenges::TaskPart) { match value { challenges::TaskPart::Until => { }
    challenges::TaskPart::Rows => { }
    challenges::TaskPart::Outside => { }
    challenges::TaskPart::Work => { }
    challenges::TaskPart::Promises => { } } }
fn item_439() { let _: &[challenges::TaskPart; 5] = &<challenges::TaskPart>::ALL; }
fn item_440() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<challenges::TaskPart>(); }
fn item_441(value: challenges::Texts) -> challenges::LocalizedText { value }
fn item_442() -> &'static [challenges::Challenge] { challenges::all() }
fn item_443(a0: &str) -> ::std::option::Option<&'static challenges::Challenge> { challenges::find(a0) }
fn item_444(a0: impl ::std::iter::Iterator<Item = ::std::string::String>) -> ::std::process::ExitCode { cli::main(a0) }
fn item_445(a0: impl ::std::iter::Iterator<Item = ::std::ffi::OsString>) -> ::std::process::ExitCode { cli::main_os(a0) }
fn item_446(value: &conformance::ConformanceResult) { match value { conformance::ConformanceResult { cells, agreeing, systems } => { let _: &u32 = cells; let _: &u32 = agreeing; let _: &&'static str = systems; } } }
fn item_447() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<conformance::ConformanceResult>(); }
fn item_448<T>(value: &copy_on_write::CopyOnWrite<T>) { match value { copy_on_write::CopyOnWrite { .. } => { } } }
fn item_449(value: &costs::Costs) { match value { costs::Costs { causes, answered, writes, messages, deliveries, redeliveries, rows, delays, effects_at } => { let _: &usize = causes; let _: &usize = answered; let _: &usize = writes; let _: &usize = messages; let _: &usize = deliveries; let _: &usize = redeliveries; let _: &costs::RowCounts = rows; let _: &::std::vec::Vec<value::Millis> = delays; let _: &::std::vec::Vec<value::Millis> = effects_at; } } }
fn item_450(a0: &program::Scenario, a1: &simulation::Trace) -> costs::Costs { <costs::Costs>::of(a0, a1) }
fn item_451() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<costs::Costs>(); }
fn item_452(value: &costs::RowCounts) { match value { costs::RowCounts { at_start, most, at_end } => { let _: &usize = at_start; let _: &usize = most; let _: &usize = at_end; } } }
fn item_453() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<costs::RowCounts>(); }
fn item_454(value: costs::Rows) -> costs::RowCounts { value }
fn item_455(value: &database::Database) { match value { database::Database { .. } => { } } }
fn item_456(a0: &database::Database, a1: &sql::Statement, a2: &[value::Value], a3: value::Millis) -> ::std::vec::Vec<(u16, u64)> { <database::Database>::asked_rows(a0, a1, a2, a3) }
fn item_457(a0: &database::Database, a1: &mut fingerprint::Fingerprint<'_>) { <database::Database>::hash_into(a0, a1); }
fn item_458(a0: &database::Database, a1: &[sql::TableSchema], a2: database::SessionId, a3: &sql::Statement, a4: &[value::Value], a5: value::Millis) -> ::std::vec::Vec<(u16, u64)> { <database::Database>::found_rows(a0, a1, a2, a3, a4, a5) }
fn item_459(a0: &database::Database, a1: database::SessionId) -> ::std::vec::Vec<database::SessionId> { <database::Database>::waiting_for(a0, a1) }
fn item_460<'own>(a0: &'own database::Database) -> impl ::std::iter::Iterator<Item = &'own value::Name> { <database::Database>::in_doubt(a0) }
fn item_461<'own>(a0: &'own database::Database, a1: database::SessionId) -> ::std::option::Option<&'own value::Name> { <database::Database>::prepared_as(a0, a1) }
fn item_462(a0: &mut database::Database, a1: database::SessionId, a2: database::SessionId) { <database::Database>::renumber(a0, a1, a2); }
fn item_463(a0: &database::Database, a1: &sql::Statement, a2: &[value::Value], a3: value::Millis, a4: (u16, u64)) -> ::std::option::Option<::std::vec::Vec<database::UnmetCondition>> { <database::Database>::unmet_conditions(a0, a1, a2, a3, a4) }
fn item_464(a0: &sql::DatabaseSchema) -> ::std::result::Result<database::Database, expression::Failure> { <database::Database>::new(a0) }
fn item_465(a0: &mut database::Database, a1: &sql::DatabaseSchema, a2: database::SessionId, a3: &sql::Statement, a4: &[value::Value], a5: fact::Stamp) -> database::Effects { <database::Database>::execute(a0, a1, a2, a3, a4, a5) }
fn item_466(a0: &mut database::Database, a1: &sql::DatabaseSchema, a2: database::SessionId, a3: &sql::Statement, a4: &[value::Value], a5: fact::Stamp) -> database::Effects { <database::Database>::resume(a0, a1, a2, a3, a4, a5) }
fn item_467(a0: &mut database::Database, a1: database::SessionId) -> ::std::vec::Vec<database::SessionId> { <database::Database>::close(a0, a1) }
fn item_468(a0: &mut database::Database, a1: database::SessionId) -> ::std::option::Option<database::Effects> { <database::Database>::deadlock(a0, a1) }
fn item_469(a0: &mut database::Database) { <database::Database>::down(a0); }
fn item_470(a0: &database::Database, a1: database::SessionId) -> bool { <database::Database>::in_transaction(a0, a1) }
fn item_471(a0: &database::Database, a1: database::SessionId) -> bool { <database::Database>::is_aborted(a0, a1) }
fn item_472<'own>(a0: &'own database::Database, a1: u16) -> impl ::std::iter::Iterator<Item = (u64, &'own value::Row)> { <database::Database>::rows(a0, a1) }
fn item_473(a0: &database::Database, a1: u16) -> ::std::vec::Vec<database::PendingRow> { <database::Database>::pending(a0, a1) }
fn item_474(a0: &database::Database, a1: u16) -> ::std::vec::Vec<(u64, database::SessionId)> { <database::Database>::locked(a0, a1) }
fn item_475<'own>(a0: &'own database::Database, a1: u16) -> &'own fact::Log<fact::Fact> { <database::Database>::facts(a0, a1) }
fn item_476(a0: &database::Database, a1: &sql::Select, a2: &(dyn expression::Scope)) -> ::std::result::Result<::std::vec::Vec<value::Row>, expression::Failure> { <database::Database>::select(a0, a1, a2) }
fn item_477(a0: &database::Database) -> u64 { <database::Database>::visited(a0) }
fn item_478(a0: &database::Database, a1: &mut fingerprint::Fingerprint<'_>) { <database::Database>::take_down(a0, a1); }
fn item_479() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<database::Database>(); }
fn item_480(value: &database::Effects) { match value { database::Effects { handled, woken } => { let _: &database::Handled = handled; let _: &::std::vec::Vec<database::SessionId> = woken; } } }
fn item_481() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<database::Effects>(); }
fn item_482(value: &database::Handled) { match value { database::Handled::Done { 0: _0 } => { let _: &::std::result::Result<value::Value, expression::Failure> = _0; }
    database::Handled::Waits => { } } }
fn item_483() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<database::Handled>(); }
fn item_484(value: &database::PendingRow) { match value { database::PendingRow { identity, session, before, after } => { let _: &u64 = identity; let _: &database::SessionId = session; let _: &::std::option::Option<value::Row> = before; let _: &::std::option::Option<value::Row> = after; } } }
fn item_485() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<database::PendingRow>(); }
fn item_486(value: database::SessionId) -> u32 { value }
fn item_487(value: &database::UnmetCondition) { match value { database::UnmetCondition::Columns { 0: _0 } => { let _: &::std::vec::Vec<u16> = _0; }
    database::UnmetCondition::RowsInTheWay { 0: _0, 1: _1 } => { let _: &u16 = _0; let _: &::std::vec::Vec<u64> = _1; }
    database::UnmetCondition::NoRows { 0: _0 } => { let _: &u16 = _0; } } }
fn item_488() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<database::UnmetCondition>(); }
fn item_489<'a>(value: &describe::StepWords<'a>) { match value { describe::StepWords { .. } => { } } }
fn item_490<'a>(a0: &'a str) -> describe::StepWords<'a> { <describe::StepWords<'a>>::of(a0) }
fn item_491<'a, 's>(a0: describe::StepWords<'a>, a1: impl ::std::iter::IntoIterator<Item = &'s str>) -> describe::StepWords<'a> { <describe::StepWords<'a>>::among(a0, a1) }
fn item_492<'a>(a0: describe::StepWords<'a>, a1: texts::Language) -> ::std::string::String { <describe::StepWords<'a>>::noun(a0, a1) }
fn item_493<'a>(a0: describe::StepWords<'a>, a1: texts::Language) -> ::std::string::String { <describe::StepWords<'a>>::object(a0, a1) }
fn item_494() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug>() {} has::<describe::StepWords<'static>>(); }
fn item_495(a0: &program::Scenario, a1: value::Millis, a2: texts::Language) -> ::std::string::String { describe::assumed_names(a0, a1, a2) }
fn item_496(a0: &program::Scenario, a1: value::Millis, a2: texts::Language) -> ::std::vec::Vec<(u16, ::std::string::String)> { describe::assumed_settings(a0, a1, a2) }
fn item_497(a0: program::Side, a1: &str, a2: texts::Language) -> ::std::string::String { describe::beside(a0, a1, a2) }
fn item_498(a0: program::Side, a1: &str, a2: texts::Language) -> ::std::string::String { describe::beside_noun(a0, a1, a2) }
fn item_499(a0: &program::BrokerSchema) -> ::std::string::String { describe::broker_label(a0) }
fn item_500(a0: expression::ErrorClass, a1: texts::Language) -> &'static str { describe::error(a0, a1) }
fn item_501(a0: &simulation::Trace, a1: &simulation::trace::Event, a2: &[program::Fault], a3: texts::Language) -> ::std::string::String { describe::event_in(a0, a1, a2, a3) }
fn item_502(a0: &simulation::Trace, a1: &simulation::trace::Event, a2: &[program::Fault], a3: texts::Language) -> ::std::string::String { describe::event_with_handler(a0, a1, a2, a3) }
fn item_503(a0: &program::product::Product, a1: texts::Language) -> &'static str { describe::evidence(a0, a1) }
fn item_504(a0: &program::Fault, a1: &program::Program, a2: texts::Language) -> ::std::string::String { describe::fault(a0, a1, a2) }
fn item_505(a0: &search::FaultFilter, a1: texts::Language) -> ::std::string::String { describe::fault_filter(a0, a1) }
fn item_506(a0: program::FaultKind, a1: texts::Language) -> &'static str { describe::fault_kind(a0, a1) }
fn item_507(a0: FindingKind, a1: texts::Language) -> &'static str { describe::finding_kind(a0, a1) }
fn item_508(a0: &program::Scenario, a1: texts::Language) -> ::std::vec::Vec<(u16, ::std::string::String)> { describe::ignored_checks(a0, a1) }
fn item_509(a0: &value::Value, a1: &value::Row) -> value::Value { describe::key_or_first_value(a0, a1) }
fn item_510(a0: &program::Fault, a1: &program::Program, a2: texts::Language) -> ::std::string::String { describe::marker(a0, a1, a2) }
fn item_511(a0: &value::Row) -> value::Value { describe::message_key(a0) }
fn item_512(a0: &simulation::Trace, a1: u16, a2: u64) -> ::std::string::String { describe::message_name(a0, a1, a2) }
fn item_513(a0: &program::Fault, a1: &program::MissingSite, a2: &program::Program, a3: texts::Language) -> ::std::string::String { describe::missing_fault(a0, a1, a2, a3) }
fn item_514(a0: &program::MissingSite, a1: texts::Language) -> ::std::string::String { describe::missing_site(a0, a1) }
fn item_515(a0: &program::Note, a1: texts::Language) -> ::std::string::String { describe::note(a0, a1) }
fn item_516(a0: &program::Point, a1: texts::Language) -> ::std::string::String { describe::place(a0, a1) }
fn item_517(a0: &program::Scenario, a1: value::Millis, a2: texts::Language) -> ::std::vec::Vec<::std::string::String> { describe::product_remarks(a0, a1, a2) }
fn item_518(a0: &program::FaultLocation, a1: texts::Language) -> ::std::string::String { describe::short_place(a0, a1) }
fn item_519(a0: &str, a1: u32, a2: texts::Language) -> ::std::string::String { describe::step(a0, a1, a2) }
fn item_520(value: &export::picture::Contents) { match value { export::picture::Contents { lines, count, .. } => { let _: &::std::vec::Vec<export::picture::Line> = lines; let _: &usize = count; } } }
fn item_521<'own>(a0: &'own export::picture::Contents, a1: usize) -> (::std::vec::Vec<&'own export::picture::Line>, usize) { <export::picture::Contents>::folded(a0, a1) }
fn item_522() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Contents>(); }
fn item_523(value: &export::picture::Frame) { match value { export::picture::Frame { x, y, width, height, .. } => { let _: &i32 = x; let _: &i32 = y; let _: &i32 = width; let _: &i32 = height; } } }
fn item_524(a0: export::picture::Frame) -> i32 { <export::picture::Frame>::right(a0) }
fn item_525(a0: export::picture::Frame) -> i32 { <export::picture::Frame>::bottom(a0) }
fn item_526() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Frame>(); }
fn item_527(value: &export::picture::Layout) { match value { export::picture::Layout { width, height, is_upright, .. } => { let _: &i32 = width; let _: &i32 = height; let _: &bool = is_upright; } } }
fn item_528(a0: &export::picture::Wiring, a1: &export::picture::Room, a2: i32) -> export::picture::Layout { <export::picture::Layout>::of(a0, a1, a2) }
fn item_529<'own>(a0: &'own export::picture::Layout) -> impl ::std::iter::Iterator<Item = export::picture::Frame> + 'own { <export::picture::Layout>::boxes(a0) }
fn item_530(a0: &export::picture::Layout, a1: program::Relation) -> usize { <export::picture::Layout>::rows(a0, a1) }
fn item_531() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Layout>(); }
fn item_532(value: &export::picture::Line) { match value { export::picture::Line { key, detail, items, look, is_active, .. } => { let _: &::std::string::String = key; let _: &::std::string::String = detail; let _: &::std::vec::Vec<analysis::journey::ItemId> = items; let _: &export::picture::Look = look; let _: &bool = is_active; } } }
fn item_533() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Line>(); }
fn item_534(value: &export::picture::Look) { match value { export::picture::Look::Stored => { }
    export::picture::Look::Held => { }
    export::picture::Look::Pending => { }
    export::picture::Look::Struck => { }
    export::picture::Look::Refused => { }
    export::picture::Look::Missing => { }
    export::picture::Look::Wrong => { } } }
fn item_535() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Look>(); }
fn item_536(value: &export::picture::Moment) { match value { export::picture::Moment::Start => { }
    export::picture::Moment::After { 0: _0 } => { let _: &fact::EventId = _0; }
    export::picture::Moment::End => { } } }
fn item_537() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<export::picture::Moment>(); }
fn item_538(value: &export::picture::Motion) { match value { export::picture::Motion { instance, is_inward, label, items, is_refused, .. } => { let _: &program::InstanceId = instance; let _: &bool = is_inward; let _: &::std::string::String = label; let _: &::std::vec::Vec<analysis::journey::ItemId> = items; let _: &bool = is_refused; } } }
fn item_539() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Motion>(); }
fn item_540(value: &export::picture::Palette) { match value { export::picture::Palette::Page => { }
    export::picture::Palette::Light => { }
    export::picture::Palette::Dark => { } } }
fn item_541(a0: export::picture::Palette, a1: &str) -> ::std::string::String { <export::picture::Palette>::colour(a0, a1) }
fn item_542() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Palette>(); }
fn item_543<'a>(value: &export::picture::PicturedRun<'a>) { match value { export::picture::PicturedRun { .. } => { } } }
fn item_544<'a>(a0: (&'a program::Scenario, &'a [program::Fault]), a1: (&'a simulation::Trace, &verdict::Assessment), a2: &'a analysis::journey::Journeys, a3: texts::Language) -> export::picture::PicturedRun<'a> { <export::picture::PicturedRun<'a>>::new(a0, a1, a2, a3) }
fn item_545(value: &export::picture::Room) { match value { export::picture::Room { .. } => { } } }
fn item_546(a0: &export::picture::PicturedRun<'_>, a1: &export::picture::Wiring) -> export::picture::Room { <export::picture::Room>::of(a0, a1) }
fn item_547(a0: export::picture::Room, a1: &export::picture::Room) -> export::picture::Room { <export::picture::Room>::with(a0, a1) }
fn item_548() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Room>(); }
fn item_549(value: &export::picture::Scene) { match value { export::picture::Scene { moment, stores, motion, .. } => { let _: &export::picture::Moment = moment; let _: &::std::collections::BTreeMap<program::Relation, export::picture::Contents> = stores; let _: &::std::option::Option<export::picture::Motion> = motion; } } }
fn item_550(a0: &export::picture::PicturedRun<'_>, a1: &export::picture::Wiring, a2: export::picture::Moment) -> export::picture::Scene { <export::picture::Scene>::of(a0, a1, a2) }
fn item_551() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Scene>(); }
fn item_552<'a>(value: &export::picture::Travel<'a>) { match value { export::picture::Travel { motion, is_undone } => { let _: &&'a export::picture::Motion = motion; let _: &bool = is_undone; } } }
fn item_553() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug>() {} has::<export::picture::Travel<'static>>(); }
fn item_554(value: &export::picture::Wiring) { match value { export::picture::Wiring { .. } => { } } }
fn item_555(a0: &program::Program, a1: texts::Language) -> export::picture::Wiring { <export::picture::Wiring>::of(a0, a1) }
fn item_556() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<export::picture::Wiring>(); }
fn item_557(a0: &str, a1: bool) -> &'static str { export::picture::palette::value(a0, a1) }
fn item_558(a0: &export::picture::Wiring, a1: &export::picture::Scene, a2: texts::Language) -> ::std::vec::Vec<::std::string::String> { export::picture::spoken(a0, a1, a2) }
fn item_559(a0: (&export::picture::Wiring, &export::picture::Layout, &export::picture::Scene), a1: ::std::option::Option<export::picture::Travel<'_>>, a2: export::picture::Palette, a3: texts::Language) -> ::std::string::String { export::picture::svg(a0, a1, a2, a3) }
fn item_560(value: &expression::AdvisoryLock) { match value { expression::AdvisoryLock { tries, session } => { let _: &bool = tries; let _: &bool = session; } } }
fn item_561() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<expression::AdvisoryLock>(); }
fn item_562(value: &expression::Aggregate) { match value { expression::Aggregate::Count => { }
    expression::Aggregate::Sum => { }
    expression::Aggregate::Min => { }
    expression::Aggregate::Max => { } } }
fn item_563() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<expression::Aggregate>(); }
fn item_564(value: &expression::ErrorClass) { match value { expression::ErrorClass::Duplicate => { }
    expression::ErrorClass::Serialization => { }
    expression::ErrorClass::Deadlock => { }
    expression::ErrorClass::Aborted => { }
    expression::ErrorClass::Refused => { }
    expression::ErrorClass::Unreachable => { }
    expression::ErrorClass::Timeout => { }
    expression::ErrorClass::Error => { } } }
fn item_565() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord + ::std::hash::Hash>() {} has::<expression::ErrorClass>(); }
fn item_566(value: &expression::Expr) { match value { expression::Expr::Literal { 0: _0 } => { let _: &value::Value = _0; }
    expression::Expr::Column { depth, column } => { let _: &u8 = depth; let _: &u16 = column; }
    expression::Expr::Local { 0: _0 } => { let _: &expression::Slot = _0; }
    expression::Expr::Memory { 0: _0 } => { let _: &expression::Slot = _0; }
    expression::Expr::Parameter { 0: _0 } => { let _: &expression::Slot = _0; }
    expression::Expr::Field { 0: _0, 1: _1 } => { let _: &::std::boxed::Box<expression::Expr> = _0; let _: &value::Name = _1; }
    expression::Expr::Me => { }
    expression::Expr::Not { 0: _0 } => { let _: &::std::boxed::Box<expression::Expr> = _0; }
    expression::Expr::Negate { 0: _0 } => { let _: &::std::boxed::Box<expression::Expr> = _0; }
    expression::Expr::Binary { 0: _0, 1: _1, 2: _2 } => { let _: &expression::Operator = _0; let _: &::std::boxed::Box<expression::Expr> = _1; let _: &::std::boxed::Box<expression::Expr> = _2; }
    expression::Expr::IsNull { 0: _0 } => { let _: &::std::boxed::Box<expression::Expr> = _0; }
    expression::Expr::InList { 0: _0, 1: _1 } => { let _: &::std::boxed::Box<expression::Expr> = _0; let _: &::std::vec::Vec<expression::Expr> = _1; }
    expression::Expr::InValue { 0: _0, 1: _1 } => { let _: &::std::boxed::Box<expression::Expr> = _0; let _: &::std::boxed::Box<expression::Expr> = _1; }
    expression::Expr::InSelect { 0: _0, 1: _1 } => { let _: &::std::boxed::Box<expression::Expr> = _0; let _: &::std::rc::Rc<sql::Select> = _1; }
    expression::Expr::Exists { 0: _0 } => { let _: &::std::rc::Rc<sql::Select> = _0; }
    expression::Expr::Scalar { 0: _0 } => { let _: &::std::rc::Rc<sql::Select> = _0; }
    expression::Expr::Cast { 0: _0, 1: _1 } => { let _: &::std::boxed::Box<expression::Expr> = _0; let _: &expression::SqlType = _1; }
    expression::Expr::Call { 0: _0, 1: _1 } => { let _: &expression::Function = _0; let _: &::std::vec::Vec<expression::Expr> = _1; }
    expression::Expr::Aggregate { 0: _0, 1: _1 } => { let _: &expression::Aggregate = _0; let _: &::std::option::Option<::std::boxed::Box<expression::Expr>> = _1; }
    expression::Expr::EmptyList => { }
    expression::Expr::Case { 0: _0, 1: _1 } => { let _: &::std::vec::Vec<(expression::Expr, expression::Expr)> = _0; let _: &::std::option::Option<::std::boxed::Box<expression::Expr>> = _1; }
    expression::Expr::Tuple { 0: _0 } => { let _: &::std::vec::Vec<expression::Expr> = _0; }
    expression::Expr::EnumPosition { 0: _0, 1: _1 } => { let _: &::std::boxed::Box<expression::Expr> = _0; let _: &::std::rc::Rc<sql::EnumType> = _1; }
    expression::Expr::Record { 0: _0, 1: _1 } => { let _: &::std::rc::Rc<[value::Name]> = _0; let _: &::std::vec::Vec<expression::Expr> = _1; }
    expression::Expr::Default => { }
    expression::Expr::Query { 0: _0 } => { let _: &::std::rc::Rc<expression::Query> = _0; }
    expression::Expr::Only { 0: _0 } => { let _: &::std::boxed::Box<expression::Expr> = _0; } } }
fn item_567() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<expression::Expr>(); }
fn item_568(value: &expression::Failure) { match value { expression::Failure { class, detail } => { let _: &expression::ErrorClass = class; let _: &::std::rc::Rc<str> = detail; } } }
fn item_569(a0: expression::ErrorClass, a1: impl ::std::convert::AsRef<str>) -> expression::Failure { <expression::Failure>::new(a0, a1) }
fn item_570() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<expression::Failure>(); }
fn item_571(value: &expression::Function) { match value { expression::Function::Now => { }
    expression::Function::SplitPart => { }
    expression::Function::Coalesce => { }
    expression::Function::Length => { }
    expression::Function::Fresh => { }
    expression::Function::Clock => { }
    expression::Function::Uuid => { }
    expression::Function::Epoch => { }
    expression::Function::MakeInterval => { }
    expression::Function::Round => { }
    expression::Function::Floor => { }
    expression::Function::Ceiling => { }
    expression::Function::Absolute => { }
    expression::Function::Power => { }
    expression::Function::Least => { }
    expression::Function::Greatest => { }
    expression::Function::NullIf => { }
    expression::Function::Lower => { }
    expression::Function::Upper => { }
    expression::Function::Concat => { }
    expression::Function::Like => { }
    expression::Function::ILike => { }
    expression::Function::Array => { }
    expression::Function::ToArray => { }
    expression::Function::ArrayAppend => { }
    expression::Function::ArrayRemove => { }
    expression::Function::Cardinality => { }
    expression::Function::Hash => { }
    expression::Function::Md5 => { }
    expression::Function::JsonType => { }
    expression::Function::Substring => { }
    expression::Function::Bits => { }
    expression::Function::Exponential => { }
    expression::Function::AdvisoryLock { 0: _0 } => { let _: &expression::AdvisoryLock = _0; }
    expression::Function::AdvisoryUnlock => { }
    expression::Function::TransactionId => { }
    expression::Function::Snapshot => { }
    expression::Function::SnapshotXmin => { }
    expression::Function::SnapshotXmax => { }
    expression::Function::VisibleInSnapshot => { }
    expression::Function::RowXmin => { }
    expression::Function::ToTimestamp => { }
    expression::Function::Notify => { }
    expression::Function::References { 0: _0 } => { let _: &sql::ParentKey = _0; }
    expression::Function::StartsWith => { } } }
fn item_572(a0: expression::Function) -> bool { <expression::Function>::has_effects(a0) }
fn item_573(a0: expression::Function) -> bool { <expression::Function>::reads_transaction_ids(a0) }
fn item_574() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<expression::Function>(); }
fn item_575(value: &expression::Operator) { match value { expression::Operator::And => { }
    expression::Operator::Or => { }
    expression::Operator::Equal => { }
    expression::Operator::NotEqual => { }
    expression::Operator::Less => { }
    expression::Operator::LessOrEqual => { }
    expression::Operator::Greater => { }
    expression::Operator::GreaterOrEqual => { }
    expression::Operator::Concatenate => { }
    expression::Operator::Add => { }
    expression::Operator::Subtract => { }
    expression::Operator::Multiply => { }
    expression::Operator::Divide => { }
    expression::Operator::Modulo => { } } }
fn item_576(a0: expression::Operator) -> &'static str { <expression::Operator>::symbol(a0) }
fn item_577() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<expression::Operator>(); }
fn item_578(value: &expression::Query) { match value { expression::Query { database, select, parameters, is_scalar } => { let _: &u16 = database; let _: &sql::Select = select; let _: &::std::vec::Vec<expression::Expr> = parameters; let _: &bool = is_scalar; } } }
fn item_579() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<expression::Query>(); }
fn item_580<User: expression::Scope>(a0: &User, a1: u64) -> ::std::result::Result<(), expression::Failure> { <User as expression::Scope>::spend(a0, a1) }
fn item_581<User: expression::Scope>(a0: &User, a1: u8, a2: u16) -> value::Value { <User as expression::Scope>::column(a0, a1, a2) }
fn item_582<User: expression::Scope>(a0: &User, a1: expression::Slot) -> value::Value { <User as expression::Scope>::local(a0, a1) }
fn item_583<User: expression::Scope>(a0: &User, a1: expression::Slot) -> value::Value { <User as expression::Scope>::memory(a0, a1) }
fn item_584<User: expression::Scope>(a0: &User, a1: expression::Slot) -> value::Value { <User as expression::Scope>::parameter(a0, a1) }
fn item_585<User: expression::Scope>(a0: &User) -> value::Value { <User as expression::Scope>::me(a0) }
fn item_586<User: expression::Scope>(a0: &User) -> value::Millis { <User as expression::Scope>::now(a0) }
fn item_587<User: expression::Scope>(a0: &User) -> value::Millis { <User as expression::Scope>::clock(a0) }
fn item_588<User: expression::Scope>(a0: &User) -> value::Value { <User as expression::Scope>::uuid(a0) }
fn item_589<User: expression::Scope>(a0: &User, a1: i64, a2: ::std::option::Option<expression::AdvisoryLock>) -> ::std::result::Result<value::Value, expression::Failure> { <User as expression::Scope>::advisory(a0, a1, a2) }
fn item_590<User: expression::Scope>(a0: &User) -> value::Value { <User as expression::Scope>::transaction_id(a0) }
fn item_591<User: expression::Scope>(a0: &User) -> value::Value { <User as expression::Scope>::snapshot(a0) }
fn item_592<User: expression::Scope>(a0: &User, a1: u16, a2: &value::Value) -> value::Value { <User as expression::Scope>::row_xmin(a0, a1, a2) }
fn item_593<User: expression::Scope>(a0: &User, a1: &str) -> i64 { <User as expression::Scope>::fresh(a0, a1) }
fn item_594<User: expression::Scope>(a0: &User, a1: &sql::Select) -> ::std::result::Result<::std::vec::Vec<value::Row>, expression::Failure> { <User as expression::Scope>::select(a0, a1) }
fn item_595<User: expression::Scope>(a0: &User, a1: &::std::rc::Rc<expression::Query>, a2: ::std::vec::Vec<value::Value>) -> ::std::result::Result<::std::rc::Rc<::std::vec::Vec<value::Value>>, expression::Failure> { <User as expression::Scope>::query(a0, a1, a2) }
fn item_596<User: expression::Scope>(a0: &User, a1: &sql::Select) -> ::std::result::Result<bool, expression::Failure> { <User as expression::Scope>::exists(a0, a1) }
fn item_597() { struct User; impl expression::Scope for User {  } }
fn item_598(value: expression::Slot) -> u16 { value }
fn item_599(value: &expression::SqlType) { match value { expression::SqlType::Int => { }
    expression::SqlType::BigInt => { }
    expression::SqlType::Text => { }
    expression::SqlType::Boolean => { }
    expression::SqlType::Timestamptz => { }
    expression::SqlType::Interval => { }
    expression::SqlType::Numeric => { } } }
fn item_600(a0: expression::SqlType) -> &'static str { <expression::SqlType>::name(a0) }
fn item_601() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<expression::SqlType>(); }
fn item_602(a0: expression::Aggregate, a1: &[value::Value]) -> ::std::result::Result<value::Value, expression::Failure> { expression::aggregate(a0, a1) }
fn item_603(a0: &expression::Expr, a1: &(dyn expression::Scope)) -> ::std::result::Result<value::Value, expression::Failure> { expression::evaluate(a0, a1) }
fn item_604(a0: &expression::Expr, a1: &(dyn expression::Scope)) -> ::std::result::Result<bool, expression::Failure> { expression::is_true(a0, a1) }
fn item_605(value: &fact::Change) { match value { fact::Change::Insert => { }
    fact::Change::Update => { }
    fact::Change::Delete => { } } }
fn item_606(a0: fact::Change) -> &'static str { <fact::Change>::name(a0) }
fn item_607() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord + ::std::hash::Hash>() {} has::<fact::Change>(); }
fn item_608(value: fact::EventId) -> u32 { value }
fn item_609(value: &fact::Fact) { match value { fact::Fact { identity, change, row, stamp, commit } => { let _: &u64 = identity; let _: &fact::Change = change; let _: &value::Row = row; let _: &fact::Stamp = stamp; let _: &u32 = commit; } } }
fn item_610() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<fact::Fact>(); }
fn item_611() { let _: &fact::Stamp = &fact::INITIAL; }
fn item_612<T>(value: &fact::Log<T>) { match value { fact::Log { .. } => { } } }
fn item_613<T: ::std::clone::Clone>() -> fact::Log<T> { <fact::Log<T>>::new() }
fn item_614<T: ::std::clone::Clone>(a0: &mut fact::Log<T>, a1: T) { <fact::Log<T>>::push(a0, a1); }
fn item_615<T: ::std::clone::Clone>(a0: &fact::Log<T>) -> usize { <fact::Log<T>>::len(a0) }
fn item_616<T: ::std::clone::Clone>(a0: &fact::Log<T>) -> bool { <fact::Log<T>>::is_empty(a0) }
fn item_617<'own, T: ::std::clone::Clone>(a0: &'own fact::Log<T>, a1: usize) -> ::std::option::Option<&'own T> { <fact::Log<T>>::get(a0, a1) }
fn item_618<'own, T: ::std::clone::Clone>(a0: &'own fact::Log<T>) -> impl ::std::iter::Iterator<Item = &'own T> { <fact::Log<T>>::iter(a0) }
fn item_619(value: &fact::Stamp) { match value { fact::Stamp { event, at } => { let _: &fact::EventId = event; let _: &value::Millis = at; } } }
fn item_620() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord + ::std::hash::Hash>() {} has::<fact::Stamp>(); }
fn item_621<'a>(value: &fingerprint::Fingerprint<'a>) { match value { fingerprint::Fingerprint { .. } => { } } }
fn item_622<'a>(a0: fingerprint::Reference<'a>) -> fingerprint::Fingerprint<'a> { <fingerprint::Fingerprint<'a>>::new(a0) }
fn item_623<'a>(a0: &fingerprint::Fingerprint<'a>) -> value::Millis { <fingerprint::Fingerprint<'a>>::origin(a0) }
fn item_624<'a>(a0: &fingerprint::Fingerprint<'a>) -> fingerprint::Fingerprint<'a> { <fingerprint::Fingerprint<'a>>::apart(a0) }
fn item_625<'a>(a0: &fingerprint::Fingerprint<'a>) -> (u64, u64) { <fingerprint::Fingerprint<'a>>::finish(a0) }
fn item_626<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: impl ::std::convert::Into<u64>) { <fingerprint::Fingerprint<'a>>::number(a0, a1); }
fn item_627<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: usize) { <fingerprint::Fingerprint<'a>>::count(a0, a1); }
fn item_628<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: i64) { <fingerprint::Fingerprint<'a>>::integer(a0, a1); }
fn item_629<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: bool) { <fingerprint::Fingerprint<'a>>::flag(a0, a1); }
fn item_630<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: value::Millis) { <fingerprint::Fingerprint<'a>>::instant(a0, a1); }
fn item_631<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: u32) { <fingerprint::Fingerprint<'a>>::session(a0, a1); }
fn item_632<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: u16, a2: u32) { <fingerprint::Fingerprint<'a>>::delivery(a0, a1, a2); }
fn item_633<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: u32) { <fingerprint::Fingerprint<'a>>::handle(a0, a1); }
fn item_634<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: &str) { <fingerprint::Fingerprint<'a>>::text(a0, a1); }
fn item_635<'a, T>(a0: &mut fingerprint::Fingerprint<'a>, a1: ::std::option::Option<T>, a2: impl ::std::ops::FnOnce(&mut fingerprint::Fingerprint<'a>, T)) { <fingerprint::Fingerprint<'a>>::optional::<T>(a0, a1, a2); }
fn item_636<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: &value::Row) { <fingerprint::Fingerprint<'a>>::values(a0, a1); }
fn item_637<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: &value::Value) { <fingerprint::Fingerprint<'a>>::value(a0, a1); }
fn item_638<'a>(a0: &mut fingerprint::Fingerprint<'a>, a1: &(impl ::std::hash::Hash)) { <fingerprint::Fingerprint<'a>>::exact(a0, a1); }
fn item_639() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<fingerprint::Fingerprint<'static>>(); }
fn item_640<'a>(value: &fingerprint::Reference<'a>) { match value { fingerprint::Reference { origin, sessions, deliveries, handles } => { let _: &value::Millis = origin; let _: &&'a [u32] = sessions; let _: &&'a [u32] = deliveries; let _: &u32 = handles; } } }
fn item_641() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default>() {} has::<fingerprint::Reference<'static>>(); }
fn item_642(a0: &value::Value) -> bool { fingerprint::is_relative(a0) }
fn item_643(value: &import::AnswerKind) { match value { import::AnswerKind::ChangesNothing => { }
    import::AnswerKind::HasEffect => { }
    import::AnswerKind::Nobody => { }
    import::AnswerKind::AfterRestart => { }
    import::AnswerKind::SentOnce => { }
    import::AnswerKind::SentUntilAnswered => { }
    import::AnswerKind::EachByItself => { }
    import::AnswerKind::OneTransaction => { }
    import::AnswerKind::WorksAgain => { }
    import::AnswerKind::KnownWithWork => { }
    import::AnswerKind::KnownFirst => { }
    import::AnswerKind::KnownLast => { }
    import::AnswerKind::AckAfterWork => { }
    import::AnswerKind::AckOnReceipt => { }
    import::AnswerKind::MarkedAfter => { }
    import::AnswerKind::MarkedBefore => { }
    import::AnswerKind::MarkedNever => { }
    import::AnswerKind::NotRecognised => { }
    import::AnswerKind::RecognisedByKey => { }
    import::AnswerKind::NotSent => { }
    import::AnswerKind::SentAfterCommit => { }
    import::AnswerKind::SentBeforeCommit => { } } }
fn item_644(a0: import::AnswerKind, a1: texts::Language) -> &'static str { <import::AnswerKind>::text(a0, a1) }
fn item_645() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<import::AnswerKind>(); }
fn item_646(value: &import::Diagram) { match value { import::Diagram { title, participants, items, unread } => { let _: &::std::string::String = title; let _: &::std::vec::Vec<import::UnreadLine> = unread; } } }
fn item_647(a0: &import::Diagram) { <import::Diagram>::messages(a0); }
fn item_648(a0: &import::Diagram, a1: u32) { <import::Diagram>::message_in_line(a0, a1); }
fn item_649() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::Diagram>(); }
fn item_650<'t>(value: &import::FoundDiagram<'t>) { match value { import::FoundDiagram { line, heading, text, .. } => { let _: &u32 = line; let _: &&'t str = heading; let _: &&'t str = text; } } }
fn item_651<'inner>(a0: &import::FoundDiagram<'inner>) -> &'static str { <import::FoundDiagram<'inner>>::notation_name(a0) }
fn item_652<'inner>(a0: &import::FoundDiagram<'inner>) -> bool { <import::FoundDiagram<'inner>>::is_declared(a0) }
fn item_653<'inner>(a0: &import::FoundDiagram<'inner>) -> import::Diagram { <import::FoundDiagram<'inner>>::read(a0) }
fn item_654() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::FoundDiagram<'static>>(); }
fn item_655(value: &import::GuessKind) { match value { import::GuessKind::HookRepeated => { }
    import::GuessKind::AwaitsHook => { }
    import::GuessKind::ToldAgain => { }
    import::GuessKind::OnlyReads => { }
    import::GuessKind::NotStored => { }
    import::GuessKind::TakenAsWrite => { }
    import::GuessKind::UndrawnOutside => { }
    import::GuessKind::Role { 0: _0 } => { let _: &import::PartyRole = _0; }
    import::GuessKind::ArrowLeftOut => { }
    import::GuessKind::NoteLeftOut => { }
    import::GuessKind::BranchLeftOut => { }
    import::GuessKind::RunsInAnyBranch => { }
    import::GuessKind::KnowsRepeats => { }
    import::GuessKind::Layer => { }
    import::GuessKind::OutboxUnread => { }
    import::GuessKind::BrokenWithoutCrash => { }
    import::GuessKind::Table => { }
    import::GuessKind::Assumed { 0: _0, 1: _1 } => { let _: &import::QuestionKind = _0; let _: &import::AnswerKind = _1; }
    import::GuessKind::AnsweredFirst => { }
    import::GuessKind::SameTransaction => { }
    import::GuessKind::HalfMessage => { }
    import::GuessKind::StaysPrepared => { }
    import::GuessKind::PaidByUser => { }
    import::GuessKind::Unconnected => { }
    import::GuessKind::Sql { 0: _0 } => { let _: &import::SqlNote = _0; }
    import::GuessKind::Row => { } } }
fn item_656() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::GuessKind>(); }
fn item_657(value: &import::Import) { match value { import::Import { text, sources, outcome, questions, guesses, readings, unread, stores_something, table } => { let _: &::std::string::String = text; let _: &::std::vec::Vec<u32> = sources; let _: &import::ImportOutcome = outcome; let _: &::std::vec::Vec<import::ImportQuestion> = questions; let _: &::std::vec::Vec<import::ImportGuess> = guesses; let _: &::std::vec::Vec<import::LineReading> = readings; let _: &::std::vec::Vec<import::UnreadLine> = unread; let _: &bool = stores_something; let _: &import::Table = table; } } }
fn item_658(a0: &import::Import, a1: texts::Language) -> ::std::option::Option<&'static str> { <import::Import>::nothing_read(a0, a1) }
fn item_659(a0: &import::Import, a1: texts::Language) -> &'static str { <import::Import>::nothing_stored(a0, a1) }
fn item_660(a0: &import::Import, a1: texts::Language) -> ::std::vec::Vec<(u32, ::std::string::String)> { <import::Import>::read_lines(a0, a1) }
fn item_661(a0: &import::Import, a1: texts::Language) -> ::std::vec::Vec<::std::string::String> { <import::Import>::report(a0, a1) }
fn item_662() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<import::Import>(); }
fn item_663(value: import::ImportAnswers) -> ::std::vec::Vec<(import::QuestionId, import::AnswerKind)> { value }
fn item_664(value: &import::ImportGuess) { match value { import::ImportGuess { line, kind, party } => { let _: &u32 = line; let _: &import::GuessKind = kind; let _: &::std::string::String = party; } } }
fn item_665(a0: &import::ImportGuess, a1: texts::Language) -> ::std::string::String { <import::ImportGuess>::text(a0, a1) }
fn item_666() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::ImportGuess>(); }
fn item_667(value: &import::ImportOutcome) { match value { import::ImportOutcome { verdict, holding, crash_points, crash, .. } => { let _: &Verdict = verdict; let _: &usize = holding; let _: &usize = crash_points; let _: &::std::option::Option<program::Point> = crash; } } }
fn item_668(a0: &import::ImportOutcome, a1: texts::Language) -> ::std::string::String { <import::ImportOutcome>::words(a0, a1) }
fn item_669(a0: &import::ImportOutcome, a1: texts::Language) -> ::std::string::String { <import::ImportOutcome>::text(a0, a1) }
fn item_670() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<import::ImportOutcome>(); }
fn item_671(value: &import::ImportQuestion) { match value { import::ImportQuestion { id, about, line, answers, texts, chosen } => { let _: &import::QuestionId = id; let _: &::std::string::String = about; let _: &u32 = line; let _: &::std::vec::Vec<(import::AnswerKind, ::std::option::Option<import::ImportOutcome>)> = answers; let _: &::std::vec::Vec<::std::string::String> = texts; let _: &usize = chosen; } } }
fn item_672(a0: &import::ImportQuestion, a1: texts::Language) -> ::std::string::String { <import::ImportQuestion>::text(a0, a1) }
fn item_673() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<import::ImportQuestion>(); }
fn item_674<'t>(value: &import::ImportSource<'t>) { match value { import::ImportSource::PostgresLog => { }
    import::ImportSource::Diagrams { 0: _0 } => { let _: &::std::vec::Vec<import::FoundDiagram<'t>> = _0; }
    import::ImportSource::Tables => { } } }
fn item_675<'own, 'inner>(a0: &'own str) -> ::std::option::Option<import::ImportSource<'own>> { <import::ImportSource<'inner>>::of(a0) }
fn item_676() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::ImportSource<'static>>(); }
fn item_677(value: &import::LineReading) { match value { import::LineReading { line, .. } => { let _: &u32 = line; } } }
fn item_678(a0: &import::LineReading, a1: texts::Language) -> ::std::string::String { <import::LineReading>::text(a0, a1) }
fn item_679() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::LineReading>(); }
fn item_680(value: &import::PartyRole) { match value { import::PartyRole::Origin => { }
    import::PartyRole::Service => { }
    import::PartyRole::Database => { }
    import::PartyRole::Broker => { }
    import::PartyRole::Outside => { }
    import::PartyRole::Cache => { } } }
fn item_681() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::PartyRole>(); }
fn item_682(value: &import::QuestionId) { match value { import::QuestionId { kind, pass } => { let _: &import::QuestionKind = kind; let _: &usize = pass; } } }
fn item_683() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<import::QuestionId>(); }
fn item_684(value: &import::QuestionKind) { match value { import::QuestionKind::Changes => { }
    import::QuestionKind::Resumed => { }
    import::QuestionKind::Repeated => { }
    import::QuestionKind::Restarted => { }
    import::QuestionKind::Together => { }
    import::QuestionKind::Seen => { }
    import::QuestionKind::Acknowledged => { }
    import::QuestionKind::Marked => { }
    import::QuestionKind::Recognised => { }
    import::QuestionKind::Sent => { } } }
fn item_685() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<import::QuestionKind>(); }
fn item_686(value: &import::Row) { match value { import::Row { id, line, subject, label, ends, meaning, state, choices, .. } => { let _: &import::RowId = id; let _: &u32 = line; let _: &::std::string::String = subject; let _: &::std::string::String = label; let _: &::std::option::Option<(usize, usize)> = ends; let _: &::std::string::String = meaning; let _: &import::RowState = state; let _: &::std::vec::Vec<::std::string::String> = choices; } } }
fn item_687(a0: &import::Row) -> bool { <import::Row>::is_left_out(a0) }
fn item_688(a0: &import::Row, a1: texts::Language) -> ::std::string::String { <import::Row>::explanation(a0, a1) }
fn item_689() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::Row>(); }
fn item_690(value: &import::RowId) { match value { import::RowId::Party { 0: _0 } => { let _: &usize = _0; }
    import::RowId::Arrow { 0: _0 } => { let _: &usize = _0; }
    import::RowId::Block { 0: _0 } => { let _: &usize = _0; }
    import::RowId::Question { 0: _0 } => { let _: &import::QuestionId = _0; }
    import::RowId::Promise { 0: _0 } => { let _: &usize = _0; } } }
fn item_691() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<import::RowId>(); }
fn item_692(value: &import::RowState) { match value { import::RowState::Certain => { }
    import::RowState::Guess => { }
    import::RowState::Confirmed => { } } }
fn item_693() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::RowState>(); }
fn item_694(value: &import::SqlNote) { match value { import::SqlNote::NotSimulated => { }
    import::SqlNote::Routine => { }
    import::SqlNote::UnknownName => { }
    import::SqlNote::Twice => { }
    import::SqlNote::Default => { }
    import::SqlNote::Constraint => { }
    import::SqlNote::AsText => { }
    import::SqlNote::Renamed => { }
    import::SqlNote::CountsFromOne => { }
    import::SqlNote::Rows => { }
    import::SqlNote::TextsReplaced => { }
    import::SqlNote::Unclosed => { }
    import::SqlNote::ScriptTooLarge => { }
    import::SqlNote::More => { }
    import::SqlNote::NoTable => { }
    import::SqlNote::Failed => { }
    import::SqlNote::MoreRuns => { }
    import::SqlNote::OnlyReads => { }
    import::SqlNote::FlowLeftOut => { }
    import::SqlNote::GuessedTable => { }
    import::SqlNote::NotJudged => { }
    import::SqlNote::NoChange => { }
    import::SqlNote::OtherType => { }
    import::SqlNote::IgnoredDuplicates => { }
    import::SqlNote::InBlock => { } } }
fn item_695() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::SqlNote>(); }
fn item_696() { let _: &usize = &import::TEXT_MAX; }
fn item_697(value: &import::Table) { match value { import::Table { rows, errors, unmodelled } => { let _: &::std::vec::Vec<import::Row> = rows; let _: &::std::vec::Vec<import::TableError> = errors; let _: &::std::vec::Vec<(u32, model::draft::Unmodelled)> = unmodelled; } } }
fn item_698(a0: &import::Table) -> usize { <import::Table>::guesses(a0) }
fn item_699<'own>(a0: &'own import::Table, a1: import::RowId) -> ::std::option::Option<&'own import::Row> { <import::Table>::row(a0, a1) }
fn item_700() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::Table>(); }
fn item_701(value: &import::TableError) { match value { import::TableError { line, .. } => { let _: &u32 = line; } } }
fn item_702(a0: &import::TableError, a1: texts::Language) -> ::std::string::String { <import::TableError>::text(a0, a1) }
fn item_703() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::TableError>(); }
fn item_704(value: &import::UnreadLine) { match value { import::UnreadLine { line, reason } => { let _: &u32 = line; let _: &import::UnreadReason = reason; } } }
fn item_705() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::UnreadLine>(); }
fn item_706(value: &import::UnreadReason) { match value { import::UnreadReason::Unknown => { }
    import::UnreadReason::NoBlock => { }
    import::UnreadReason::NoEnd => { }
    import::UnreadReason::Misspelled => { }
    import::UnreadReason::TooLarge => { } } }
fn item_707(a0: import::UnreadReason, a1: texts::Language) -> &'static str { <import::UnreadReason>::text(a0, a1) }
fn item_708() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<import::UnreadReason>(); }
fn item_709(a0: &str, a1: usize) -> ::std::string::String { import::annotate(a0, a1) }
fn item_710(a0: &str, a1: usize) -> ::std::string::String { import::confirm_all(a0, a1) }
fn item_711<'own>(a0: &'own str) -> ::std::vec::Vec<import::FoundDiagram<'own>> { import::diagrams(a0) }
fn item_712(a0: &import::Diagram, a1: &import::ImportAnswers) -> import::Import { import::import(a0, a1) }
fn item_713(a0: &str, a1: usize, a2: &import::ImportAnswers, a3: bool) -> ::std::option::Option<import::Import> { import::import_text(a0, a1, a2, a3) }
fn item_714(a0: &str) -> bool { import::is_log(a0) }
fn item_715(a0: &str, a1: &import::ImportAnswers, a2: bool) -> import::Import { import::log(a0, a1, a2) }
fn item_716(a0: &str, a1: usize, a2: import::RowId, a3: &str) -> ::std::result::Result<::std::string::String, import::TableError> { import::set(a0, a1, a2, a3) }
fn item_717(a0: &str, a1: usize, a2: import::QuestionId, a3: import::AnswerKind) -> ::std::string::String { import::set_answer(a0, a1, a2, a3) }
fn item_718(a0: &str, a1: usize) -> import::Table { import::table(a0, a1) }
fn item_719(a0: &str) -> ::std::string::String { import::tables(a0) }
fn item_720(value: &language::Class) { match value { language::Class::Keyword => { }
    language::Class::Name => { }
    language::Class::Text => { }
    language::Class::Number => { }
    language::Class::Comment => { } } }
fn item_721() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::Class>(); }
fn item_722(value: &language::Completions) { match value { language::Completions { start, suggestions } => { let _: &usize = start; let _: &::std::vec::Vec<language::Suggestion> = suggestions; } } }
fn item_723() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::Completions>(); }
fn item_724(value: &language::Diagnostic) { match value { language::Diagnostic { line, column, length, problem, fix } => { let _: &u32 = line; let _: &u32 = column; let _: &u32 = length; let _: &language::Problem = problem; let _: &::std::option::Option<::std::boxed::Box<language::Fix>> = fix; } } }
fn item_725(a0: language::Span, a1: language::Problem) -> language::Diagnostic { <language::Diagnostic>::new(a0, a1) }
fn item_726(a0: &language::Diagnostic) -> language::Span { <language::Diagnostic>::span(a0) }
fn item_727(a0: &language::Diagnostic, a1: &language::Diagnostic) -> bool { <language::Diagnostic>::covers(a0, a1) }
fn item_728(a0: &language::Diagnostic, a1: texts::Language) -> ::std::string::String { <language::Diagnostic>::text(a0, a1) }
fn item_729(a0: &language::Diagnostic, a1: texts::Language) -> ::std::vec::Vec<::std::string::String> { <language::Diagnostic>::expected(a0, a1) }
fn item_730() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display + ::std::error::Error>() {} has::<language::Diagnostic>(); }
fn item_731(value: &language::Expected) { match value { language::Expected::Word { 0: _0 } => { let _: &&'static str = _0; }
    language::Expected::Symbol { 0: _0 } => { let _: &&'static str = _0; }
    language::Expected::A { 0: _0 } => { let _: &language::TokenClass = _0; } } }
fn item_732() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<language::Expected>(); }
fn item_733() { let _: &[&str; 10] = &language::FAULT_LINE_WORDS; }
fn item_734() { let _: &[&str; 8] = &language::FAULT_WORDS; }
fn item_735(value: &language::Fix) { match value { language::Fix { action, range, text } => { let _: &language::FixAction = action; let _: &::std::ops::Range<usize> = range; let _: &::std::string::String = text; } } }
fn item_736(a0: &language::Fix, a1: &str) -> ::std::string::String { <language::Fix>::apply(a0, a1) }
fn item_737(a0: &language::Fix, a1: texts::Language) -> ::std::string::String { <language::Fix>::label(a0, a1) }
fn item_738(a0: &language::Fix, a1: &str) -> ::std::ops::RangeInclusive<u32> { <language::Fix>::replaced_lines(a0, a1) }
fn item_739(a0: &language::Fix, a1: &str) -> ::std::vec::Vec<(u32, ::std::string::String)> { <language::Fix>::new_lines(a0, a1) }
fn item_740() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::Fix>(); }
fn item_741(value: &language::FixAction) { match value { language::FixAction::Write { 0: _0 } => { let _: &::std::string::String = _0; }
    language::FixAction::Insert { 0: _0 } => { let _: &::std::string::String = _0; }
    language::FixAction::Remove { 0: _0 } => { let _: &::std::string::String = _0; }
    language::FixAction::Declare { 0: _0 } => { let _: &::std::string::String = _0; }
    language::FixAction::Indent => { }
    language::FixAction::Column { 0: _0 } => { let _: &usize = _0; }
    language::FixAction::ReplaceTabs => { }
    language::FixAction::Move { 0: _0 } => { let _: &::std::string::String = _0; }
    language::FixAction::BeginLine => { } } }
fn item_742(a0: &language::FixAction) -> bool { <language::FixAction>::moves_lines(a0) }
fn item_743() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::FixAction>(); }
fn item_744() { let _: &&str = &language::GRAMMAR; }
fn item_745() { let _: &&str = &language::GUIDE; }
fn item_746(value: &language::Mistake) { match value { language::Mistake::Instead { found, wanted } => { let _: &::std::string::String = found; let _: &::std::string::String = wanted; }
    language::Mistake::LeaveOut { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::MissingBefore { missing, before } => { let _: &::std::string::String = missing; let _: &::std::string::String = before; }
    language::Mistake::MissingAtEnd { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::Order { first, second } => { let _: &::std::string::String = first; let _: &::std::string::String = second; }
    language::Mistake::TooDeep { above, column } => { let _: &::std::string::String = above; let _: &usize = column; }
    language::Mistake::NoBlock { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::DeepOn => { }
    language::Mistake::Column { word, column } => { let _: &::std::string::String = word; let _: &usize = column; }
    language::Mistake::BelongsBelow { word, parent } => { let _: &::std::string::String = word; let _: &&'static str = parent; }
    language::Mistake::NoTrigger { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::FieldAssigned => { }
    language::Mistake::SingleQuotes { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::DoubleQuotes { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::QuotedName { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::NoUnit { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::WholeNumber => { }
    language::Mistake::Division { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::Comment => { }
    language::Mistake::Continue => { }
    language::Mistake::While => { }
    language::Mistake::Braces => { }
    language::Mistake::Print => { }
    language::Mistake::Switch { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::Finally => { }
    language::Mistake::Empty => { }
    language::Mistake::OneStatement => { }
    language::Mistake::NamedFields { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::List => { }
    language::Mistake::Conditional => { }
    language::Mistake::Join => { }
    language::Mistake::Index { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::NeedsStep { step, time } => { let _: &::std::string::String = step; let _: &::std::string::String = time; }
    language::Mistake::NoSqlFor { construct, wanted } => { let _: &::std::string::String = construct; let _: &::std::string::String = wanted; }
    language::Mistake::NoSqlClause { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::NoJson { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::Form { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::OtherNotation => { }
    language::Mistake::NotPostgres { found, wanted } => { let _: &::std::string::String = found; let _: &::std::string::String = wanted; }
    language::Mistake::NotSimulated { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::Nearest { found, wanted } => { let _: &::std::string::String = found; let _: &::std::string::String = wanted; }
    language::Mistake::NearestWithoutProduct { found, wanted, product } => { let _: &::std::string::String = found; let _: &::std::string::String = wanted; let _: &&'static str = product; }
    language::Mistake::OtherDatabase { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::OtherBroker { found, wanted } => { let _: &::std::string::String = found; let _: &::std::string::String = wanted; }
    language::Mistake::IgnoredError { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::Retry { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Mistake::Routine { 0: _0 } => { let _: &::std::string::String = _0; } } }
fn item_747(a0: &language::Mistake, a1: texts::Language) -> ::std::string::String { <language::Mistake>::text(a0, a1) }
fn item_748() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::Mistake>(); }
fn item_749(value: &language::NameKind) { match value { language::NameKind::Database => { }
    language::NameKind::Broker => { }
    language::NameKind::Table => { }
    language::NameKind::Column => { }
    language::NameKind::Queue => { }
    language::NameKind::Destination => { }
    language::NameKind::Outside => { }
    language::NameKind::Service => { }
    language::NameKind::Handler => { }
    language::NameKind::Variable => { }
    language::NameKind::Field => { }
    language::NameKind::Function => { }
    language::NameKind::Relation => { }
    language::NameKind::Clause => { }
    language::NameKind::Product => { }
    language::NameKind::Party => { }
    language::NameKind::Constraint => { } } }
fn item_750() { let _: &language::NameKind = &<language::NameKind>::Profile; }
fn item_751() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<language::NameKind>(); }
fn item_752(value: language::Notion) -> language::TokenClass { value }
fn item_753(value: &language::Problem) { match value { language::Problem::TooLarge { bytes_max } => { let _: &usize = bytes_max; }
    language::Problem::Tab => { }
    language::Problem::Indentation => { }
    language::Problem::TooDeep { levels_max } => { let _: &usize = levels_max; }
    language::Problem::UnknownCharacter { 0: _0 } => { let _: &char = _0; }
    language::Problem::OpenText { 0: _0 } => { let _: &char = _0; }
    language::Problem::NumberTooLarge => { }
    language::Problem::UnknownUnit { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Problem::Expected { found, expected, near } => { let _: &::std::option::Option<::std::string::String> = found; let _: &::std::vec::Vec<language::Expected> = expected; let _: &::std::option::Option<value::Name> = near; }
    language::Problem::StrayOn => { }
    language::Problem::StrayElse => { }
    language::Problem::ExpressionTooDeep { levels_max } => { let _: &u32 = levels_max; }
    language::Problem::BadInterval { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Problem::Unknown { thing, name, near, known } => { let _: &language::NameKind = thing; let _: &value::Name = name; let _: &::std::option::Option<value::Name> = near; let _: &::std::vec::Vec<value::Name> = known; }
    language::Problem::Twice { thing, name } => { let _: &language::NameKind = thing; let _: &value::Name = name; }
    language::Problem::Ambiguous { thing, name, choices } => { let _: &language::NameKind = thing; let _: &value::Name = name; let _: &::std::vec::Vec<value::Name> = choices; }
    language::Problem::DatabasesOnly { words, broker } => { let _: &&'static str = words; let _: &value::Name = broker; }
    language::Problem::NoPartitions { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::NoOffsets { setting, queue } => { let _: &&'static str = setting; let _: &value::Name = queue; }
    language::Problem::Partitioned { queue, words } => { let _: &value::Name = queue; let _: &&'static str = words; }
    language::Problem::NotStored { queue, words } => { let _: &value::Name = queue; let _: &&'static str = words; }
    language::Problem::NotOn { service, table, database } => { let _: &value::Name = service; let _: &value::Name = table; let _: &value::Name = database; }
    language::Problem::OnNone { service } => { let _: &value::Name = service; }
    language::Problem::Reserved { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::Operator { operator, left, right } => { let _: &&'static str = operator; let _: &&'static str = left; let _: &::std::option::Option<&'static str> = right; }
    language::Problem::ColumnType { column, column_type, found } => { let _: &value::Name = column; let _: &&'static str = column_type; let _: &&'static str = found; }
    language::Problem::BadLiteral { text, wanted } => { let _: &::std::string::String = text; let _: &&'static str = wanted; }
    language::Problem::WrongType { wanted, found } => { let _: &&'static str = wanted; let _: &&'static str = found; }
    language::Problem::NoFields { name, found } => { let _: &value::Name = name; let _: &&'static str = found; }
    language::Problem::ValueCount { columns, values } => { let _: &usize = columns; let _: &usize = values; }
    language::Problem::ArgumentCount { name, wanted, found } => { let _: &value::Name = name; let _: &usize = wanted; let _: &usize = found; }
    language::Problem::OutOfRange { min, max } => { let _: &i64 = min; let _: &i64 = max; }
    language::Problem::ZeroTime => { }
    language::Problem::NoUnique => { }
    language::Problem::AggregateHere => { }
    language::Problem::Ungrouped { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::LockedAggregate => { }
    language::Problem::OneColumn { 0: _0 } => { let _: &usize = _0; }
    language::Problem::NoReturningHere => { }
    language::Problem::FreshInSql => { }
    language::Problem::Placeholder { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Problem::NotInSql { 0: _0 } => { let _: &::std::string::String = _0; }
    language::Problem::SelectInProgram => { }
    language::Problem::SelectHere => { }
    language::Problem::SelectInSentence => { }
    language::Problem::Colon { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::NoColon { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::NoVariableHere { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::NoRow { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::NotAStep => { }
    language::Problem::NoReply => { }
    language::Problem::NoValue => { }
    language::Problem::BreakOutsideLoop => { }
    language::Problem::ReturnOutsideHandler => { }
    language::Problem::Recursion { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::HandlerInExpression { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::NeedsUntil => { }
    language::Problem::ExcusedAtMostOne => { }
    language::Problem::ExcusedValue => { }
    language::Problem::BeforeStart { service, from } => { let _: &value::Name = service; let _: &value::Millis = from; }
    language::Problem::CodeTooLarge { instructions_max } => { let _: &usize = instructions_max; }
    language::Problem::TooManyInstances { instances_max } => { let _: &u32 = instances_max; }
    language::Problem::TooManyNames { names_max } => { let _: &usize = names_max; }
    language::Problem::NoParentKey { 0: _0 } => { let _: &value::Name = _0; }
    language::Problem::StatementTooDeep => { }
    language::Problem::TooManyParts => { }
    language::Problem::TooManyColumns => { }
    language::Problem::Mistake { 0: _0 } => { let _: &language::Mistake = _0; }
    language::Problem::NoBatchRequest => { }
    language::Problem::PrefetchTooSmall { needed, prefetch } => { let _: &u32 = needed; let _: &u32 = prefetch; }
    language::Problem::SelectInBatchRequest => { }
    language::Problem::FieldOfBatch { batch, field } => { let _: &value::Name = batch; let _: &value::Name = field; } } }
fn item_754(a0: &language::Problem, a1: texts::Language) -> ::std::string::String { <language::Problem>::text(a0, a1) }
fn item_755() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::Problem>(); }
fn item_756(value: &language::Span) { match value { language::Span { line, column, length } => { let _: &u32 = line; let _: &u32 = column; let _: &u32 = length; } } }
fn item_757(a0: language::Span, a1: language::Span) -> language::Span { <language::Span>::to(a0, a1) }
fn item_758() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<language::Span>(); }
fn item_759(value: &language::Suggestion) { match value { language::Suggestion { text, is_word } => { let _: &value::Name = text; let _: &bool = is_word; } } }
fn item_760() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::Suggestion>(); }
fn item_761() { let _: &usize = &language::TEXT_MAX; }
fn item_762(value: &language::TextBlock) { match value { language::TextBlock { line, last_line, text, children } => { let _: &u32 = line; let _: &u32 = last_line; let _: &::std::string::String = text; let _: &::std::vec::Vec<language::TextBlock> = children; } } }
fn item_763() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::TextBlock>(); }
fn item_764(value: language::Thing) -> language::NameKind { value }
fn item_765(value: &language::TokenClass) { match value { language::TokenClass::Name => { }
    language::TokenClass::Column => { }
    language::TokenClass::Expression => { }
    language::TokenClass::Time => { }
    language::TokenClass::Int => { }
    language::TokenClass::Text => { }
    language::TokenClass::Quoted => { }
    language::TokenClass::Step => { }
    language::TokenClass::Statement => { }
    language::TokenClass::Literal => { }
    language::TokenClass::DeeperLine => { }
    language::TokenClass::EndOfLine => { }
    language::TokenClass::Id => { }
    language::TokenClass::LanguageCode => { }
    language::TokenClass::Operator => { }
    language::TokenClass::Declaration => { }
    language::TokenClass::Trigger => { }
    language::TokenClass::Rule => { }
    language::TokenClass::Type => { }
    language::TokenClass::ErrorClass => { }
    language::TokenClass::Finding => { }
    language::TokenClass::Header => { }
    language::TokenClass::Other => { } } }
fn item_766() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<language::TokenClass>(); }
fn item_767(value: language::What) -> language::Expected { value }
fn item_768(a0: &str) -> ::std::vec::Vec<language::TextBlock> { language::blocks(a0) }
fn item_769(a0: &str, a1: usize) -> language::Completions { language::completions(a0, a1) }
fn item_770(a0: &str) -> ::std::vec::Vec<program::FaultLine> { language::edit::fault_lines(a0) }
fn item_771(a0: &str, a1: &program::Fault) -> (::std::string::String, u32) { language::edit::insert(a0, a1) }
fn item_772(a0: &str, a1: &str) -> ::std::string::String { language::edit::insert_promise(a0, a1) }
fn item_773(a0: &str, a1: u32) -> ::std::string::String { language::edit::remove(a0, a1) }
fn item_774(a0: &str, a1: u32, a2: &program::Fault) -> ::std::string::String { language::edit::replace(a0, a1, a2) }
fn item_775(a0: &str, a1: &str, a2: ::std::option::Option<&str>) -> ::std::option::Option<::std::string::String> { language::edit::set_product(a0, a1, a2) }
fn item_776(a0: &str, a1: &str, a2: ::std::option::Option<&str>) -> ::std::option::Option<::std::string::String> { language::edit::set_profile(a0, a1, a2) }
fn item_777<'own>(a0: &'own str) -> ::std::vec::Vec<(bool, &'own str)> { language::edit::split_at_faults(a0) }
fn item_778(a0: &str, a1: usize) -> ::std::option::Option<::std::string::String> { language::explain(a0, a1) }
fn item_779(a0: &str) -> ::std::vec::Vec<(::std::ops::Range<usize>, language::Class)> { language::highlight(a0) }
fn item_780(value: &language::input::FencedBlock) { match value { language::input::FencedBlock { line, notation, text } => { let _: &u32 = line; let _: &::std::string::String = notation; let _: &::std::string::String = text; } } }
fn item_781(a0: &language::input::FencedBlock) -> bool { <language::input::FencedBlock>::is_scenario(a0) }
fn item_782(a0: &language::input::FencedBlock) -> bool { <language::input::FencedBlock>::is_diagram(a0) }
fn item_783(a0: &language::input::FencedBlock) -> ::std::vec::Vec<language::input::ScenarioPart> { <language::input::FencedBlock>::scenarios(a0) }
fn item_784() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::input::FencedBlock>(); }
fn item_785(value: &language::input::NotText) { match value { language::input::NotText::Binary => { }
    language::input::NotText::UnknownEncoding { line } => { let _: &u32 = line; }
    language::input::NotText::Damaged { line } => { let _: &u32 = line; } } }
fn item_786(a0: language::input::NotText) -> u32 { <language::input::NotText>::line(a0) }
fn item_787(a0: language::input::NotText, a1: texts::Language) -> ::std::string::String { <language::input::NotText>::text(a0, a1) }
fn item_788() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display + ::std::error::Error>() {} has::<language::input::NotText>(); }
fn item_789(value: &language::input::ScenarioPart) { match value { language::input::ScenarioPart { lines_before, text } => { let _: &u32 = lines_before; let _: &::std::string::String = text; } } }
fn item_790(a0: &language::input::ScenarioPart) -> ::std::string::String { <language::input::ScenarioPart>::in_place(a0) }
fn item_791() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::input::ScenarioPart>(); }
fn item_792(value: &language::input::TextKind) { match value { language::input::TextKind::Scenario => { }
    language::input::TextKind::Document => { } } }
fn item_793() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::input::TextKind>(); }
fn item_794(a0: &str, a1: language::input::TextKind) -> ::std::string::String { language::input::clean(a0, a1) }
fn item_795(a0: &[u8]) -> ::std::result::Result<::std::string::String, language::input::NotText> { language::input::decode(a0) }
fn item_796(a0: &str) -> ::std::vec::Vec<language::input::FencedBlock> { language::input::fenced_blocks(a0) }
fn item_797(a0: &[u8]) -> ::std::option::Option<u32> { language::input::first_guessed_line(a0) }
fn item_798<'a>(a0: impl ::std::iter::IntoIterator<Item = &'a str>) -> ::std::string::String { language::input::joined(a0) }
fn item_799(a0: &[u8], a1: language::input::TextKind) -> ::std::result::Result<::std::string::String, language::input::NotText> { language::input::read(a0, a1) }
fn item_800(a0: &str) -> ::std::vec::Vec<language::input::ScenarioPart> { language::input::scenarios(a0) }
fn item_801(a0: &str) -> ::std::vec::Vec<language::input::ScenarioPart> { language::input::scenarios_in_any_text(a0) }
fn item_802(a0: &str) -> bool { language::is_reserved(a0) }
fn item_803<'c>(a0: &str, a1: impl ::std::iter::IntoIterator<Item = &'c str>) -> ::std::option::Option<&'c str> { language::nearest(a0, a1) }
fn item_804(a0: &str, a1: usize) -> bool { language::opens_block(a0, a1) }
fn item_805<'t>(value: &language::outline::Block<'t>) { match value { language::outline::Block { line, last_line, words, children } => { let _: &u32 = line; let _: &u32 = last_line; let _: &::std::vec::Vec<language::outline::Word<'t>> = words; let _: &::std::vec::Vec<language::outline::Block<'t>> = children; } } }
fn item_806<'t>(a0: &language::outline::Block<'t>, a1: &str) -> bool { <language::outline::Block<'t>>::is(a0, a1) }
fn item_807<'t>(a0: &language::outline::Block<'t>) -> &'t str { <language::outline::Block<'t>>::name(a0) }
fn item_808<'own, 't>(a0: &'own language::outline::Block<'t>) -> ::std::vec::Vec<&'own language::outline::Block<'t>> { <language::outline::Block<'t>>::descendants(a0) }
fn item_809<'own, 't>(a0: &'own language::outline::Block<'t>) -> impl ::std::iter::Iterator<Item = &'own language::outline::Block<'t>> { <language::outline::Block<'t>>::sentences(a0) }
fn item_810() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<language::outline::Block<'static>>(); }
fn item_811<'o>(value: &language::outline::Body<'o>) { match value { language::outline::Body { service, trigger, owner, statements } => { let _: &&'o language::outline::Block<'o> = service; let _: &&'o language::outline::Block<'o> = trigger; let _: &&'o language::outline::Block<'o> = owner; let _: &::std::vec::Vec<language::outline::Statement<'o>> = statements; } } }
fn item_812<'own, 'o>(a0: &'own language::outline::Body<'o>, a1: language::outline::StatementKind, a2: usize) -> ::std::option::Option<&'own language::outline::Statement<'o>> { <language::outline::Body<'o>>::next(a0, a1, a2) }
fn item_813<'own, 'o>(a0: &'own language::outline::Body<'o>, a1: language::outline::StatementKind) -> impl ::std::iter::DoubleEndedIterator<Item = (usize, &'own language::outline::Statement<'o>)> { <language::outline::Body<'o>>::of_kind(a0, a1) }
fn item_814<'o>(a0: &language::outline::Body<'o>) -> ::std::ops::Range<usize> { <language::outline::Body<'o>>::lines(a0) }
fn item_815<'o>(a0: &language::outline::Body<'o>) -> bool { <language::outline::Body<'o>>::is_outermost(a0) }
fn item_816<'o>(a0: &language::outline::Body<'o>) -> ::std::option::Option<&'o str> { <language::outline::Body<'o>>::database(a0) }
fn item_817<'o>(a0: &language::outline::Body<'o>) -> bool { <language::outline::Body<'o>>::takes_batch(a0) }
fn item_818<'o>(a0: &language::outline::Body<'o>) -> ::std::option::Option<(&'o str, &'o str)> { <language::outline::Body<'o>>::message(a0) }
fn item_819() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync>() {} has::<language::outline::Body<'static>>(); }
fn item_820<'t>(value: &language::outline::Outline<'t>) { match value { language::outline::Outline { text, blocks, .. } => { let _: &&'t str = text; let _: &::std::vec::Vec<language::outline::Block<'t>> = blocks; } } }
fn item_821<'inner>(a0: &language::outline::Outline<'inner>, a1: ::std::vec::Vec<language::outline::Splice>) -> ::std::string::String { <language::outline::Outline<'inner>>::spliced(a0, a1) }
fn item_822<'inner>(a0: &language::outline::Outline<'inner>, a1: usize, a2: usize, a3: &str) -> language::outline::Splice { <language::outline::Outline<'inner>>::new_lines(a0, a1, a2, a3) }
fn item_823<'inner>(a0: &language::outline::Outline<'inner>, a1: &::std::ops::Range<usize>, a2: usize) -> ::std::vec::Vec<language::outline::Splice> { <language::outline::Outline<'inner>>::moved(a0, a1, a2) }
fn item_824<'inner>(a0: &language::outline::Outline<'inner>, a1: &::std::ops::Range<usize>) -> ::std::string::String { <language::outline::Outline<'inner>>::whole(a0, a1) }
fn item_825<'inner>(a0: &language::outline::Outline<'inner>, a1: &[language::outline::Word<'_>], a2: &str) -> language::outline::Splice { <language::outline::Outline<'inner>>::appended(a0, a1, a2) }
fn item_826<'inner>(a0: &language::outline::Outline<'inner>, a1: &[language::outline::Word<'_>]) -> language::outline::Splice { <language::outline::Outline<'inner>>::removed(a0, a1) }
fn item_827<'own, 'inner>(a0: &'own language::outline::Outline<'inner>) -> ::std::vec::Vec<language::outline::Body<'own>> { <language::outline::Outline<'inner>>::bodies(a0) }
fn item_828<'t>(a0: &'t str) -> language::outline::Outline<'t> { <language::outline::Outline<'t>>::new(a0) }
fn item_829<'own, 't>(a0: &'own language::outline::Outline<'t>, a1: &str) -> impl ::std::iter::DoubleEndedIterator<Item = &'own language::outline::Block<'t>> { <language::outline::Outline<'t>>::declared(a0, a1) }
fn item_830<'own, 't>(a0: &'own language::outline::Outline<'t>, a1: &str, a2: &str) -> impl ::std::iter::Iterator<Item = &'own language::outline::Block<'t>> { <language::outline::Outline<'t>>::members(a0, a1, a2) }
fn item_831<'own, 't>(a0: &'own language::outline::Outline<'t>) -> impl ::std::iter::DoubleEndedIterator<Item = &'own language::outline::Block<'t>> { <language::outline::Outline<'t>>::faults(a0) }
fn item_832<'own, 't>(a0: &'own language::outline::Outline<'t>) -> impl ::std::iter::Iterator<Item = &'own language::outline::Block<'t>> { <language::outline::Outline<'t>>::descriptions(a0) }
fn item_833<'t>(a0: &language::outline::Outline<'t>, a1: u32) -> usize { <language::outline::Outline<'t>>::line_start(a0, a1) }
fn item_834<'t>(a0: &language::outline::Outline<'t>, a1: &language::outline::Block<'_>) -> ::std::ops::Range<usize> { <language::outline::Outline<'t>>::lines(a0, a1) }
fn item_835<'t>(a0: &language::outline::Outline<'t>, a1: &[language::outline::Word<'_>]) -> ::std::string::String { <language::outline::Outline<'t>>::code(a0, a1) }
fn item_836() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync>() {} has::<language::outline::Outline<'static>>(); }
fn item_837(value: language::outline::Splice) -> (::std::ops::Range<usize>, ::std::string::String) { value }
fn item_838<'o>(value: &language::outline::Statement<'o>) { match value { language::outline::Statement { kind, block, handlers, lines } => { let _: &language::outline::StatementKind = kind; let _: &&'o language::outline::Block<'o> = block; let _: &&'o [language::outline::Block<'o>] = handlers; let _: &::std::ops::Range<usize> = lines; } } }
fn item_839<'o>(a0: &language::outline::Statement<'o>) -> &'o [language::outline::Word<'o>] { <language::outline::Statement<'o>>::request(a0) }
fn item_840() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync>() {} has::<language::outline::Statement<'static>>(); }
fn item_841(value: &language::outline::StatementKind) { match value { language::outline::StatementKind::Begin => { }
    language::outline::StatementKind::Commit => { }
    language::outline::StatementKind::Read => { }
    language::outline::StatementKind::Write => { }
    language::outline::StatementKind::Send => { }
    language::outline::StatementKind::Acknowledge => { }
    language::outline::StatementKind::Other => { } } }
fn item_842() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::outline::StatementKind>(); }
fn item_843<'t>(value: &language::outline::Word<'t>) { match value { language::outline::Word { text, kind, at, line } => { let _: &&'t str = text; let _: &language::outline::WordKind = kind; let _: &usize = at; let _: &u32 = line; } } }
fn item_844<'t>(a0: &language::outline::Word<'t>, a1: &str) -> bool { <language::outline::Word<'t>>::is(a0, a1) }
fn item_845<'t>(a0: &language::outline::Word<'t>) -> ::std::ops::Range<usize> { <language::outline::Word<'t>>::span(a0) }
fn item_846() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::outline::Word<'static>>(); }
fn item_847(value: &language::outline::WordKind) { match value { language::outline::WordKind::Name => { }
    language::outline::WordKind::Int { 0: _0 } => { let _: &i64 = _0; }
    language::outline::WordKind::Time { 0: _0 } => { let _: &value::Millis = _0; }
    language::outline::WordKind::Text => { }
    language::outline::WordKind::Quoted => { }
    language::outline::WordKind::Other => { } } }
fn item_848() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<language::outline::WordKind>(); }
fn item_849<'t, User: language::outline::Words<'t>>(a0: &User) -> ::std::ops::Range<usize> { <User as language::outline::Words<'t>>::span(a0) }
fn item_850<'t, User: language::outline::Words<'t>>(a0: &User, a1: &str) -> bool { <User as language::outline::Words<'t>>::begins(a0, a1) }
fn item_851<'t, User: language::outline::Words<'t>>(a0: &User, a1: &str) -> ::std::option::Option<::std::ops::Range<usize>> { <User as language::outline::Words<'t>>::locate(a0, a1) }
fn item_852<'own, 't, User: language::outline::Words<'t>>(a0: &'own User, a1: &str) -> ::std::option::Option<&'own [language::outline::Word<'t>]> { <User as language::outline::Words<'t>>::behind(a0, a1) }
fn item_853<'own, 't, User: language::outline::Words<'t>>(a0: &'own User) -> ::std::option::Option<&'own [language::outline::Word<'t>]> { <User as language::outline::Words<'t>>::inside(a0) }
fn item_854<'own, 't, User: language::outline::Words<'t>>(a0: &'own User) -> ::std::vec::Vec<&'own [language::outline::Word<'t>]> { <User as language::outline::Words<'t>>::items(a0) }
fn item_855<'own, 't, User: language::outline::Words<'t>>(a0: &'own User) -> &'own [language::outline::Word<'t>] { <User as language::outline::Words<'t>>::request(a0) }
fn item_856<'t, User: language::outline::Words<'t>>(a0: &User, a1: &str) -> bool { <User as language::outline::Words<'t>>::has(a0, a1) }
fn item_857() { struct User; impl<'t> language::outline::Words<'t> for User { fn span(self: &Self) -> ::std::ops::Range<usize> { any() }
    fn begins(self: &Self, _: &str) -> bool { any() }
    fn locate(self: &Self, _: &str) -> ::std::option::Option<::std::ops::Range<usize>> { any() }
    fn behind(self: &Self, _: &str) -> ::std::option::Option<&[language::outline::Word<'t>]> { any() }
    fn inside(self: &Self) -> ::std::option::Option<&[language::outline::Word<'t>]> { any() }
    fn items(self: &Self) -> ::std::vec::Vec<&[language::outline::Word<'t>]> { any() }
    fn request(self: &Self) -> &[language::outline::Word<'t>] { any() } } }
fn item_858() { fn has<T: ?Sized + language::outline::Words<'static>>() {} has::<[language::outline::Word<'static>]>(); }
fn item_859<'o>(a0: &language::outline::Outline<'_>, a1: &'o [language::outline::Block<'o>]) -> ::std::vec::Vec<language::outline::Statement<'o>> { language::outline::statements(a0, a1) }
fn item_860(a0: &[&str], a1: &[&str]) -> (::std::vec::Vec<usize>, ::std::vec::Vec<usize>) { language::outline::unshared_lines(a0, a1) }
fn item_861(a0: &str) -> ::std::result::Result<program::Scenario, ::std::vec::Vec<language::Diagnostic>> { language::parse(a0) }
fn item_862() { let _: &usize = &link::COMFORTABLE; }
fn item_863(value: link::Compared) -> link::SharedComparison { value }
fn item_864<T>(value: &link::Decoded<T>) { match value { link::Decoded { content, changed } => { let _: &T = content; let _: &::std::vec::Vec<&'static str> = changed; } } }
fn item_865() { let _: &usize = &link::FRAGMENT_LIMIT; }
fn item_866(value: &link::LengthClass) { match value { link::LengthClass::Comfortable => { }
    link::LengthClass::Long => { }
    link::LengthClass::TooLong => { } } }
fn item_867() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::LengthClass>(); }
fn item_868(value: &link::Link) { match value { link::Link::Scenario { 0: _0 } => { let _: &link::SharedScenario = _0; }
    link::Link::Comparison { 0: _0 } => { let _: &link::SharedComparison = _0; } } }
fn item_869() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::Link>(); }
fn item_870(value: &link::LinkError) { match value { link::LinkError::Empty => { }
    link::LinkError::NotOurs => { }
    link::LinkError::FutureFormat { 0: _0 } => { let _: &u32 = _0; }
    link::LinkError::UnknownPreset { 0: _0 } => { let _: &::std::string::String = _0; }
    link::LinkError::Truncated => { }
    link::LinkError::Altered => { }
    link::LinkError::BadCharacter { position, found } => { let _: &usize = position; let _: &char = found; }
    link::LinkError::TooLong { characters } => { let _: &usize = characters; }
    link::LinkError::TooLarge => { }
    link::LinkError::NotCompressed => { }
    link::LinkError::NotText { byte } => { let _: &usize = byte; }
    link::LinkError::BadPlayHead { 0: _0 } => { let _: &::std::string::String = _0; }
    link::LinkError::BadLine { 0: _0 } => { let _: &::std::string::String = _0; }
    link::LinkError::UnknownPart { 0: _0 } => { let _: &::std::string::String = _0; }
    link::LinkError::BadCount { 0: _0 } => { let _: &::std::string::String = _0; }
    link::LinkError::BadOpen { 0: _0 } => { let _: &::std::string::String = _0; }
    link::LinkError::BadDesign { 0: _0 } => { let _: &::std::string::String = _0; }
    link::LinkError::BadTime { 0: _0 } => { let _: &::std::string::String = _0; } } }
fn item_871(a0: &link::LinkError, a1: texts::Language) -> ::std::string::String { <link::LinkError>::text(a0, a1) }
fn item_872() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display + ::std::error::Error>() {} has::<link::LinkError>(); }
fn item_873(value: &link::PlayHead) { match value { link::PlayHead::After { 0: _0 } => { let _: &u32 = _0; }
    link::PlayHead::At { 0: _0 } => { let _: &u64 = _0; }
    link::PlayHead::End => { } } }
fn item_874() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::PlayHead>(); }
fn item_875(value: link::Position) -> link::PlayHead { value }
fn item_876(value: link::Shared) -> link::SharedScenario { value }
fn item_877(value: &link::SharedComparison) { match value { link::SharedComparison { texts, open, head } => { let _: &::std::vec::Vec<::std::string::String> = texts; let _: &usize = open; let _: &link::PlayHead = head; } } }
fn item_878() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::SharedComparison>(); }
fn item_879(value: &link::SharedScenario) { match value { link::SharedScenario { text, view } => { let _: &::std::string::String = text; let _: &link::SharedView = view; } } }
fn item_880() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::SharedScenario>(); }
fn item_881(value: &link::SharedView) { match value { link::SharedView { play_head } => { let _: &::std::option::Option<u32> = play_head; } } }
fn item_882() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::SharedView>(); }
fn item_883() { let _: &usize = &link::TEXT_LIMIT; }
fn item_884(value: link::View) -> link::SharedView { value }
fn item_885(a0: &[&str], a1: texts::Language) -> ::std::string::String { link::changed_notice(a0, a1) }
fn item_886(a0: &str) -> ::std::result::Result<link::Decoded<link::SharedScenario>, link::LinkError> { link::decode(a0) }
fn item_887(a0: &str, a1: &[scenarios::Preset]) -> ::std::result::Result<link::Decoded<link::SharedScenario>, link::LinkError> { link::decode_among(a0, a1) }
fn item_888(a0: &link::SharedScenario) -> ::std::result::Result<::std::string::String, link::LinkError> { link::encode(a0) }
fn item_889(a0: &link::SharedScenario, a1: &[scenarios::Preset]) -> ::std::result::Result<::std::string::String, link::LinkError> { link::encode_among(a0, a1) }
fn item_890(a0: &link::SharedComparison) -> ::std::result::Result<::std::string::String, link::LinkError> { link::encode_comparison(a0) }
fn item_891(a0: &link::SharedComparison, a1: &[scenarios::Preset]) -> ::std::result::Result<::std::string::String, link::LinkError> { link::encode_comparison_among(a0, a1) }
fn item_892() { let _: &[&str; 7] = &link::fault_lines::FIRST_WORDS; }
fn item_893<'a>(value: &link::fault_lines::Split<'a>) { match value { link::fault_lines::Split { others, faults } => { let _: &::std::vec::Vec<&'a str> = others; let _: &::std::vec::Vec<(usize, &'a str)> = faults; } } }
fn item_894<'inner>(a0: &link::fault_lines::Split<'inner>) -> usize { <link::fault_lines::Split<'inner>>::home(a0) }
fn item_895() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::fault_lines::Split<'static>>(); }
fn item_896(a0: &str) -> bool { link::fault_lines::is_fault_line(a0) }
fn item_897<'a>(a0: &[&str], a1: impl ::std::iter::IntoIterator<Item = (usize, &'a str)>) -> ::std::string::String { link::fault_lines::join(a0, a1) }
fn item_898<'own>(a0: &'own str) -> link::fault_lines::Split<'own> { link::fault_lines::split(a0) }
fn item_899(value: &link::learning::LearningLink) { match value { link::learning::LearningLink::Overview => { }
    link::learning::LearningLink::Lesson { 0: _0 } => { let _: &link::learning::LessonLink = _0; }
    link::learning::LearningLink::Prediction => { } } }
fn item_900() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::learning::LearningLink>(); }
fn item_901(value: &link::learning::LessonLink) { match value { link::learning::LessonLink { source, step, round } => { let _: &link::learning::LessonSource = source; let _: &::std::option::Option<::std::string::String> = step; let _: &link::learning::Round = round; } } }
fn item_902(a0: link::learning::LessonSource) -> link::learning::LessonLink { <link::learning::LessonLink>::start(a0) }
fn item_903(a0: &link::learning::LessonLink) -> ::std::result::Result<::std::string::String, link::LinkError> { <link::learning::LessonLink>::encode(a0) }
fn item_904() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::learning::LessonLink>(); }
fn item_905(value: &link::learning::LessonSource) { match value { link::learning::LessonSource::BuiltIn { 0: _0 } => { let _: &::std::string::String = _0; }
    link::learning::LessonSource::Text { 0: _0 } => { let _: &::std::rc::Rc<str> = _0; } } }
fn item_906() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::learning::LessonSource>(); }
fn item_907() { let _: &&str = &link::learning::OVERVIEW; }
fn item_908(value: &link::learning::Round) { match value { link::learning::Round::First => { }
    link::learning::Round::Again => { }
    link::learning::Round::End => { } } }
fn item_909() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<link::learning::Round>(); }
fn item_910(a0: &str) -> bool { link::learning::is_learning(a0) }
fn item_911(a0: &str) -> ::std::result::Result<::std::string::String, link::LinkError> { link::learning::prediction(a0) }
fn item_912(a0: &str) -> ::std::option::Option<::std::result::Result<link::learning::LearningLink, link::LinkError>> { link::learning::read(a0) }
fn item_913(a0: &str) -> link::LengthClass { link::length_class(a0) }
fn item_914(a0: &str, a1: texts::Language) -> ::std::string::String { link::page_address(a0, a1) }
fn item_915(a0: texts::Language) -> ::std::string::String { link::pages_folder(a0) }
fn item_916(a0: &str) -> ::std::result::Result<link::Decoded<link::Link>, link::LinkError> { link::read(a0) }
fn item_917(a0: &str, a1: &[scenarios::Preset]) -> ::std::result::Result<link::Decoded<link::Link>, link::LinkError> { link::read_among(a0, a1) }
fn item_918(a0: &str) -> ::std::result::Result<Simulation, LoadError> { load(a0) }
fn item_919(value: &mermaid::DiagramLine) { match value { mermaid::DiagramLine::Arrow { from, to, is_prevented, text } => { let _: &usize = from; let _: &usize = to; let _: &bool = is_prevented; let _: &::std::string::String = text; }
    mermaid::DiagramLine::Note { over, text } => { let _: &usize = over; let _: &::std::string::String = text; } } }
fn item_920() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<mermaid::DiagramLine>(); }
fn item_921(value: &mermaid::RunDiagram) { match value { mermaid::RunDiagram { title, parties, lines } => { let _: &::std::string::String = title; let _: &::std::vec::Vec<mermaid::DiagramLine> = lines; } } }
fn item_922(a0: &program::Scenario, a1: u32, a2: texts::Language) -> mermaid::RunDiagram { <mermaid::RunDiagram>::of(a0, a1, a2) }
fn item_923(a0: &mermaid::RunDiagram) -> ::std::string::String { <mermaid::RunDiagram>::text(a0) }
fn item_924() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<mermaid::RunDiagram>(); }
fn item_925(a0: &str, a1: &program::Scenario) -> ::std::string::String { mermaid::design(a0, a1) }
fn item_926(a0: &program::Scenario, a1: texts::Language) -> ::std::string::String { mermaid::run(a0, a1) }
fn item_927(value: &model::draft::Draft) { match value { model::draft::Draft { guesses, unmodelled } => { let _: &usize = guesses; let _: &::std::vec::Vec<(u32, model::draft::Unmodelled)> = unmodelled; } } }
fn item_928(a0: &str) -> ::std::option::Option<model::draft::Draft> { <model::draft::Draft>::of(a0) }
fn item_929(a0: &model::draft::Draft) -> ::std::vec::Vec<::std::string::String> { <model::draft::Draft>::mark(a0) }
fn item_930(a0: texts::Language) -> &'static str { <model::draft::Draft>::word(a0) }
fn item_931(a0: &model::draft::Draft, a1: texts::Language) -> ::std::vec::Vec<::std::string::String> { <model::draft::Draft>::sentences(a0, a1) }
fn item_932() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<model::draft::Draft>(); }
fn item_933(value: &model::draft::Unmodelled) { match value { model::draft::Unmodelled::Race => { }
    model::draft::Unmodelled::TwoPhaseCommit => { }
    model::draft::Unmodelled::InMemory => { }
    model::draft::Unmodelled::Sweeper => { } } }
fn item_934(a0: model::draft::Unmodelled, a1: texts::Language) -> &'static str { <model::draft::Unmodelled>::text(a0, a1) }
fn item_935() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<model::draft::Unmodelled>(); }
fn item_936(value: &pages::AnsweringPreset) { match value { pages::AnsweringPreset { id, verdict } => { let _: &&'static str = id; let _: &&'static str = verdict; } } }
fn item_937() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<pages::AnsweringPreset>(); }
fn item_938(value: &pages::Question) { match value { pages::Question { presets, advised, .. } => { let _: &::std::vec::Vec<pages::AnsweringPreset> = presets; let _: &::std::option::Option<pages::AnsweringPreset> = advised; } } }
fn item_939(a0: &pages::Question, a1: texts::Language) -> &'static str { <pages::Question>::text(a0, a1) }
fn item_940(a0: &pages::Question, a1: texts::Language) -> pages::ShortAnswer { <pages::Question>::short_answer(a0, a1) }
fn item_941() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<pages::Question>(); }
fn item_942(value: &pages::ShortAnswer) { match value { pages::ShortAnswer { answer, story, advice } => { let _: &&'static str = answer; let _: &&'static str = story; let _: &&'static str = advice; } } }
fn item_943() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<pages::ShortAnswer>(); }
fn item_944(value: &pages::SiteFile) { match value { pages::SiteFile { path, content } => { let _: &::std::string::String = path; let _: &::std::string::String = content; } } }
fn item_945() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<pages::SiteFile>(); }
fn item_946() -> ::std::vec::Vec<(::std::string::String, &'static str)> { pages::addresses() }
fn item_947(a0: ::std::option::Option<&str>) -> ::std::vec::Vec<pages::SiteFile> { pages::files(a0) }
fn item_948() -> ::std::vec::Vec<pages::Question> { pages::questions() }
fn item_949(value: program::After) -> program::FollowStart { value }
fn item_950(value: &program::AssignTarget) { match value { program::AssignTarget::Local { 0: _0 } => { let _: &expression::Slot = _0; }
    program::AssignTarget::Memory { 0: _0 } => { let _: &expression::Slot = _0; } } }
fn item_951() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::AssignTarget>(); }
fn item_952(value: &program::BrokerSchema) { match value { program::BrokerSchema { name, two_phase, partial_publish, heartbeat, product } => { let _: &value::Name = name; let _: &bool = two_phase; let _: &bool = partial_publish; let _: &::std::option::Option<value::Millis> = heartbeat; let _: &::std::option::Option<&'static program::product::Product> = product; } } }
fn item_953(a0: value::Name) -> program::BrokerSchema { <program::BrokerSchema>::plain(a0) }
fn item_954() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::BrokerSchema>(); }
fn item_955() { let _: &expression::Slot = &program::CAUSE; }
fn item_956(value: program::Count) -> program::EffectCount { value }
fn item_957() { let _: &value::Millis = &program::DURATION_DEFAULT; }
fn item_958(value: &program::Dedupe) { match value { program::Dedupe::Within { 0: _0 } => { let _: &value::Millis = _0; }
    program::Dedupe::WhileQueued => { }
    program::Dedupe::Last { 0: _0 } => { let _: &u32 = _0; } } }
fn item_959() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::Dedupe>(); }
fn item_960(value: &program::Design) { match value { program::Design { .. } => { } } }
fn item_961(a0: &program::Scenario) -> program::Design { <program::Design>::of(a0) }
fn item_962() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Design>(); }
fn item_963(value: &program::Destination) { match value { program::Destination::Queue { 0: _0 } => { let _: &u16 = _0; }
    program::Destination::Topic { 0: _0 } => { let _: &u16 = _0; } } }
fn item_964() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::Destination>(); }
fn item_965() { let _: &expression::Slot = &program::EFFECT; }
fn item_966(value: &program::EffectCount) { match value { program::EffectCount::One => { }
    program::EffectCount::AtMostOne => { }
    program::EffectCount::AtLeastOne => { } } }
fn item_967() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::EffectCount>(); }
fn item_968<Queue>(value: &program::Exhausted<Queue>) { match value { program::Exhausted::Dead { 0: _0 } => { let _: &Queue = _0; }
    program::Exhausted::Drop => { }
    program::Exhausted::Keep => { } } }
fn item_969(value: program::Expected) -> program::ExpectedFinding { value }
fn item_970(value: &program::ExpectedFinding) { match value { program::ExpectedFinding { kind, subject } => { let _: &FindingKind = kind; let _: &::std::option::Option<value::Value> = subject; } } }
fn item_971() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::ExpectedFinding>(); }
fn item_972(value: &program::Fault) { match value { program::Fault::Crash { 0: _0, 1: _1 } => { let _: &program::Point = _0; let _: &::std::option::Option<value::Millis> = _1; }
    program::Fault::Stop { 0: _0, 1: _1, 2: _2, 3: _3 } => { let _: &program::ProcessName = _0; let _: &program::FaultTime = _1; let _: &value::Millis = _2; let _: &::std::option::Option<value::Millis> = _3; }
    program::Fault::Pause { 0: _0, 1: _1 } => { let _: &program::Point = _0; let _: &value::Millis = _1; }
    program::Fault::LoseRequest { 0: _0 } => { let _: &program::StepVisits = _0; }
    program::Fault::LoseReply { 0: _0 } => { let _: &program::StepVisits = _0; }
    program::Fault::Refuse { 0: _0 } => { let _: &program::StepVisits = _0; }
    program::Fault::Delay { 0: _0, 1: _1 } => { let _: &program::StepVisits = _0; let _: &value::Millis = _1; }
    program::Fault::Down { 0: _0, 1: _1, 2: _2 } => { let _: &value::Name = _0; let _: &program::FaultTime = _1; let _: &value::Millis = _2; }
    program::Fault::Cut { 0: _0, 1: _1, 2: _2, 3: _3 } => { let _: &value::Name = _0; let _: &value::Name = _1; let _: &program::FaultTime = _2; let _: &value::Millis = _3; }
    program::Fault::DeliverAgain { 0: _0 } => { let _: &program::StepVisits = _0; }
    program::Fault::Reorder { 0: _0, 1: _1 } => { let _: &program::StepVisits = _0; let _: &value::Millis = _1; } } }
fn item_973(a0: &program::Fault) -> program::FaultKind { <program::Fault>::kind(a0) }
fn item_974(a0: &program::Fault) -> program::FaultLocation { <program::Fault>::location(a0) }
fn item_975(a0: &program::Fault) -> ::std::option::Option<program::ProcessName> { <program::Fault>::process(a0) }
fn item_976<'own>(a0: &'own program::Fault) -> ::std::vec::Vec<&'own value::Name> { <program::Fault>::parties(a0) }
fn item_977<'own>(a0: &'own mut program::Fault) -> ::std::option::Option<&'own mut program::StepName> { <program::Fault>::step_mut(a0) }
fn item_978(a0: &program::Fault, a1: &program::FaultLocation) -> program::Fault { <program::Fault>::moved(a0, a1) }
fn item_979(a0: &program::Fault, a1: program::FaultKind, a2: ::std::option::Option<value::Name>) -> ::std::option::Option<program::Fault> { <program::Fault>::with_kind(a0, a1, a2) }
fn item_980(a0: &program::Fault) -> ::std::option::Option<program::Side> { <program::Fault>::side(a0) }
fn item_981(a0: &program::Fault, a1: program::Side) -> ::std::option::Option<program::Fault> { <program::Fault>::with_side(a0, a1) }
fn item_982(a0: &program::Fault) -> ::std::option::Option<value::Millis> { <program::Fault>::duration(a0) }
fn item_983(a0: &program::Fault, a1: value::Millis) -> ::std::option::Option<program::Fault> { <program::Fault>::with_duration(a0, a1) }
fn item_984(a0: &program::Fault) -> ::std::option::Option<::std::option::Option<value::Millis>> { <program::Fault>::restart(a0) }
fn item_985(a0: &program::Fault, a1: ::std::option::Option<value::Millis>) -> ::std::option::Option<program::Fault> { <program::Fault>::with_restart(a0, a1) }
fn item_986(a0: &program::Fault) -> ::std::option::Option<bool> { <program::Fault>::is_repeated(a0) }
fn item_987(a0: &program::Fault, a1: bool) -> ::std::option::Option<program::Fault> { <program::Fault>::with_repetition(a0, a1) }
fn item_988() { fn has<T: ?Sized + ::std::str::FromStr + ::std::fmt::Display + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::Fault>(); }
fn item_989(value: &program::FaultKind) { match value { program::FaultKind::Crash => { }
    program::FaultKind::Stop => { }
    program::FaultKind::Pause => { }
    program::FaultKind::LoseRequest => { }
    program::FaultKind::LoseReply => { }
    program::FaultKind::Refuse => { }
    program::FaultKind::Delay => { }
    program::FaultKind::Down => { }
    program::FaultKind::Cut => { }
    program::FaultKind::DeliverAgain => { }
    program::FaultKind::Reorder => { } } }
fn item_990() { let _: &[program::FaultKind; 2] = &<program::FaultKind>::BY_NAME; }
fn item_991() { let _: &[program::FaultKind; 9] = &<program::FaultKind>::ALL; }
fn item_992(a0: program::FaultKind) -> &'static str { <program::FaultKind>::name(a0) }
fn item_993(a0: program::FaultKind) -> char { <program::FaultKind>::symbol(a0) }
fn item_994(a0: program::FaultKind) -> bool { <program::FaultKind>::is_of_requests(a0) }
fn item_995(a0: program::FaultKind) -> bool { <program::FaultKind>::is_replaced_in_sweeps(a0) }
fn item_996(a0: program::FaultKind) -> bool { <program::FaultKind>::names_party(a0) }
fn item_997(a0: program::FaultKind, a1: &program::FaultLocation, a2: ::std::option::Option<value::Name>) -> ::std::option::Option<program::Fault> { <program::FaultKind>::at(a0, a1, a2) }
fn item_998() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<program::FaultKind>(); }
fn item_999(value: &program::FaultLine) { match value { program::FaultLine { line, fault } => { let _: &u32 = line; let _: &program::Fault = fault; } } }
fn item_1000() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::FaultLine>(); }
fn item_1001(value: &program::FaultLocation) { match value { program::FaultLocation::Point { 0: _0 } => { let _: &program::Point = _0; }
    program::FaultLocation::Step { 0: _0 } => { let _: &program::StepName = _0; }
    program::FaultLocation::At { 0: _0 } => { let _: &value::Millis = _0; } } }
fn item_1002<'own>(a0: &'own program::FaultLocation) -> ::std::option::Option<&'own program::StepName> { <program::FaultLocation>::step(a0) }
fn item_1003(a0: &program::FaultLocation) -> ::std::option::Option<program::Point> { <program::FaultLocation>::point(a0) }
fn item_1004() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<program::FaultLocation>(); }
fn item_1005(value: &program::FaultTime) { match value { program::FaultTime::At { 0: _0 } => { let _: &value::Millis = _0; }
    program::FaultTime::Point { 0: _0 } => { let _: &program::Point = _0; } } }
fn item_1006() { fn has<T: ?Sized + ::std::str::FromStr + ::std::fmt::Display + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::FaultTime>(); }
fn item_1007(value: &program::FollowStart) { match value { program::FollowStart::Expr { 0: _0 } => { let _: &expression::Expr = _0; }
    program::FollowStart::Select { 0: _0 } => { let _: &::std::rc::Rc<sql::Select> = _0; }
    program::FollowStart::End => { } } }
fn item_1008() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::FollowStart>(); }
fn item_1009(value: &program::Handler) { match value { program::Handler { from, to, classes, pc } => { let _: &program::Pc = from; let _: &program::Pc = to; let _: &::std::vec::Vec<expression::ErrorClass> = classes; let _: &program::Pc = pc; } } }
fn item_1010() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Handler>(); }
fn item_1011(value: program::InstanceId) -> u16 { value }
fn item_1012(value: &program::Instruction) { match value { program::Instruction::Step { step, line, request, into, within } => { let _: &u16 = step; let _: &u32 = line; let _: &program::Request = request; let _: &::std::option::Option<program::AssignTarget> = into; let _: &::std::option::Option<program::ReplyTimeout> = within; }
    program::Instruction::Keep { step, line, message, every, times } => { let _: &u16 = step; let _: &u32 = line; let _: &expression::Expr = message; let _: &value::Millis = every; let _: &::std::option::Option<u32> = times; }
    program::Instruction::Spawn { 0: _0 } => { let _: &u16 = _0; }
    program::Instruction::Set { place, value, line } => { let _: &program::AssignTarget = place; let _: &expression::Expr = value; let _: &u32 = line; }
    program::Instruction::Append { value, place, line } => { let _: &expression::Expr = value; let _: &program::AssignTarget = place; let _: &u32 = line; }
    program::Instruction::Unless { condition, otherwise, line } => { let _: &expression::Expr = condition; let _: &program::Pc = otherwise; let _: &u32 = line; }
    program::Instruction::Jump { 0: _0 } => { let _: &program::Pc = _0; }
    program::Instruction::ForStart { list, items, index, line } => { let _: &expression::Expr = list; let _: &expression::Slot = items; let _: &expression::Slot = index; let _: &u32 = line; }
    program::Instruction::ForNext { items, index, item, end } => { let _: &expression::Slot = items; let _: &expression::Slot = index; let _: &expression::Slot = item; let _: &program::Pc = end; }
    program::Instruction::Pause { every, since } => { let _: &value::Millis = every; let _: &expression::Slot = since; }
    program::Instruction::Done => { }
    program::Instruction::Fail { line } => { let _: &u32 = line; }
    program::Instruction::Return { value, line } => { let _: &expression::Expr = value; let _: &u32 = line; }
    program::Instruction::Exit { restart, line } => { let _: &::std::option::Option<value::Millis> = restart; let _: &u32 = line; }
    program::Instruction::SendBatch { step, into, fails } => { let _: &program::Pc = step; let _: &::std::option::Option<program::AssignTarget> = into; let _: &bool = fails; } } }
fn item_1013<'own>(a0: &'own program::Instruction) -> ::std::vec::Vec<&'own expression::Expr> { <program::Instruction>::exprs(a0) }
fn item_1014() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Instruction>(); }
fn item_1015(value: &program::Intake) { match value { program::Intake { batch, within, handlers, .. } => { let _: &::std::option::Option<u32> = batch; let _: &::std::option::Option<value::Millis> = within; let _: &u32 = handlers; } } }
fn item_1016() { let _: &program::Intake = &<program::Intake>::PLAIN; }
fn item_1017() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::Intake>(); }
fn item_1018(value: program::Kind) -> FindingKind { value }
fn item_1019(value: &program::MissingSite) { match value { program::MissingSite::NoService { 0: _0 } => { let _: &value::Name = _0; }
    program::MissingSite::NoInstance { 0: _0 } => { let _: &program::ProcessName = _0; }
    program::MissingSite::NoStep { 0: _0 } => { let _: &program::StepName = _0; }
    program::MissingSite::NoParty { 0: _0 } => { let _: &value::Name = _0; }
    program::MissingSite::NotReached => { } } }
fn item_1020() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::MissingSite>(); }
fn item_1021(value: program::Moment) -> program::FaultTime { value }
fn item_1022(value: &program::Note) { match value { program::Note { line, clause, broker, product, reason } => { let _: &u32 = line; let _: &program::product::Clause = clause; let _: &value::Name = broker; let _: &&'static str = product; let _: &&'static program::product::DocumentedRule = reason; } } }
fn item_1023() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::Note>(); }
fn item_1024() { let _: &expression::Slot = &program::OWN; }
fn item_1025(value: &program::Outside) { match value { program::Outside { record, takes } => { let _: &sql::TableSchema = record; let _: &value::Millis = takes; } } }
fn item_1026() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Outside>(); }
fn item_1027(value: program::Part) -> program::SentencePart { value }
fn item_1028(value: &program::Party) { match value { program::Party::Database { 0: _0 } => { let _: &u16 = _0; }
    program::Party::Broker { 0: _0 } => { let _: &u16 = _0; }
    program::Party::Outside { 0: _0 } => { let _: &u16 = _0; }
    program::Party::Service { 0: _0 } => { let _: &u16 = _0; } } }
fn item_1029() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord + ::std::hash::Hash>() {} has::<program::Party>(); }
fn item_1030(value: program::Pc) -> u32 { value }
fn item_1031(value: program::Place) -> program::AssignTarget { value }
fn item_1032(value: &program::Point) { match value { program::Point { side, step } => { let _: &program::Side = side; let _: &program::StepName = step; } } }
fn item_1033() { fn has<T: ?Sized + ::std::str::FromStr + ::std::fmt::Display + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<program::Point>(); }
fn item_1034(value: &program::ProcessName) { match value { program::ProcessName { service, instance } => { let _: &value::Name = service; let _: &u16 = instance; } } }
fn item_1035(a0: &program::ProcessName, a1: u16) -> ::std::string::String { <program::ProcessName>::label(a0, a1) }
fn item_1036() { fn has<T: ?Sized + ::std::fmt::Display + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<program::ProcessName>(); }
fn item_1037(value: &program::Program) { match value { program::Program { databases, brokers, queues, topics, outsides, services, until, settings } => { let _: &::std::vec::Vec<sql::DatabaseSchema> = databases; let _: &::std::vec::Vec<program::BrokerSchema> = brokers; let _: &::std::vec::Vec<program::QueueSchema> = queues; let _: &::std::vec::Vec<program::Topic> = topics; let _: &::std::vec::Vec<program::Outside> = outsides; let _: &::std::vec::Vec<program::Service> = services; let _: &::std::option::Option<value::Millis> = until; let _: &::std::rc::Rc<program::settings::Settings> = settings; } } }
fn item_1038<'own>(a0: &'own program::Program) -> impl ::std::iter::Iterator<Item = (u16, &'own program::Service, ::std::ops::Range<program::InstanceId>)> { <program::Program>::processes(a0) }
fn item_1039(a0: &program::Program) -> u16 { <program::Program>::instance_count(a0) }
fn item_1040<'own>(a0: &'own program::Program, a1: program::InstanceId) -> ::std::option::Option<(u16, &'own program::Service, u16)> { <program::Program>::process(a0, a1) }
fn item_1041<'own>(a0: &'own program::Program, a1: program::InstanceId) -> ::std::option::Option<&'own program::Service> { <program::Program>::service_of(a0, a1) }
fn item_1042(a0: &program::Program, a1: &str, a2: u16) -> ::std::option::Option<program::InstanceId> { <program::Program>::instance(a0, a1, a2) }
fn item_1043(a0: &program::Program, a1: program::InstanceId) -> ::std::string::String { <program::Program>::instance_name(a0, a1) }
fn item_1044(a0: &program::Program, a1: &program::StepName) -> ::std::option::Option<program::StepId> { <program::Program>::step_id(a0, a1) }
fn item_1045(a0: &program::Program, a1: program::StepId) -> ::std::option::Option<program::StepName> { <program::Program>::step_name(a0, a1) }
fn item_1046(a0: &program::Program, a1: &program::StepName) -> ::std::option::Option<program::Party> { <program::Program>::party_of_step(a0, a1) }
fn item_1047(a0: &program::Program, a1: &program::Request) -> ::std::option::Option<program::Party> { <program::Program>::party_of(a0, a1) }
fn item_1048<'own>(a0: &'own program::Program) -> impl ::std::iter::Iterator<Item = (program::Party, &'own value::Name)> { <program::Program>::parties(a0) }
fn item_1049(a0: &program::Program, a1: &str) -> ::std::option::Option<program::Party> { <program::Program>::party(a0, a1) }
fn item_1050<'own>(a0: &'own program::Program, a1: program::Party) -> &'own value::Name { <program::Program>::party_name(a0, a1) }
fn item_1051(a0: &program::Program) -> impl ::std::iter::Iterator<Item = program::Relation> { <program::Program>::relations(a0) }
fn item_1052<'own>(a0: &'own program::Program, a1: u16) -> impl ::std::iter::Iterator<Item = u16> + 'own { <program::Program>::sources_of_dead_letters(a0, a1) }
fn item_1053<'own>(a0: &'own program::Program, a1: program::Relation) -> ::std::option::Option<&'own sql::TableSchema> { <program::Program>::table_schema(a0, a1) }
fn item_1054<'own>(a0: &'own program::Program, a1: program::Relation) -> &'own str { <program::Program>::short_relation_name(a0, a1) }
fn item_1055(a0: &program::Program, a1: program::Relation) -> ::std::string::String { <program::Program>::relation_name(a0, a1) }
fn item_1056(a0: &program::Program, a1: &program::Fault) -> program::MissingSite { <program::Program>::missing_site(a0, a1) }
fn item_1057() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Program>(); }
fn item_1058(value: &program::Promise) { match value { program::Promise { line, kind, unless, sentences } => { let _: &u32 = line; let _: &program::PromiseKind = kind; let _: &::std::vec::Vec<program::RowSet> = unless; let _: &::std::vec::Vec<program::Sentence> = sentences; } } }
fn item_1059<'own>(a0: &'own program::Promise) -> program::PromiseScope<'own> { <program::Promise>::scope(a0) }
fn item_1060(a0: &program::Promise) -> ::std::vec::Vec<program::Relation> { <program::Promise>::relations(a0) }
fn item_1061() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Promise>(); }
fn item_1062(value: &program::PromiseKind) { match value { program::PromiseKind::Each { count, effect, cause, matching, waiting } => { let _: &program::EffectCount = count; let _: &program::RowSet = effect; let _: &program::RowSet = cause; let _: &expression::Expr = matching; let _: &::std::vec::Vec<program::RowSet> = waiting; }
    program::PromiseKind::InOrder { set, of, per } => { let _: &program::RowSet = set; let _: &expression::Expr = of; let _: &::std::option::Option<expression::Expr> = per; }
    program::PromiseKind::No { 0: _0 } => { let _: &program::RowSet = _0; }
    program::PromiseKind::AtMost { 0: _0, 1: _1 } => { let _: &i64 = _0; let _: &program::RowSet = _1; }
    program::PromiseKind::Value { database, select, equals } => { let _: &u16 = database; let _: &::std::rc::Rc<sql::Select> = select; let _: &expression::Expr = equals; }
    program::PromiseKind::Agree { effect, cause, matching, comparing } => { let _: &program::RowSet = effect; let _: &program::RowSet = cause; let _: &expression::Expr = matching; let _: &::std::option::Option<expression::Expr> = comparing; } } }
fn item_1063() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::PromiseKind>(); }
fn item_1064<'p>(value: &program::PromiseScope<'p>) { match value { program::PromiseScope::Pairs { cause, effect, waiting } => { let _: &&'p program::RowSet = cause; let _: &&'p program::RowSet = effect; let _: &&'p [program::RowSet] = waiting; }
    program::PromiseScope::History { 0: _0 } => { let _: &&'p program::RowSet = _0; }
    program::PromiseScope::End { 0: _0 } => { let _: &&'p program::RowSet = _0; }
    program::PromiseScope::Query { database, select } => { let _: &u16 = database; let _: &&'p sql::Select = select; }
    program::PromiseScope::Ends { cause, effect } => { let _: &&'p program::RowSet = cause; let _: &&'p program::RowSet = effect; } } }
fn item_1065() { fn has<T: ?Sized + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug>() {} has::<program::PromiseScope<'static>>(); }
fn item_1066(value: &program::QueueRules) { match value { program::QueueRules { lease, attempts, stale, redelivered_first, volatile, at_most_once, grouped, dedupe, capacity, capacity_of_ready, expires, own_dead_letters, drops_expired, ack_timeout, partitions, session } => { let _: &::std::option::Option<value::Millis> = lease; let _: &::std::option::Option<u32> = attempts; let _: &::std::option::Option<program::StaleHandle> = stale; let _: &bool = redelivered_first; let _: &bool = volatile; let _: &bool = at_most_once; let _: &bool = grouped; let _: &::std::option::Option<program::Dedupe> = dedupe; let _: &::std::option::Option<u32> = capacity; let _: &bool = capacity_of_ready; let _: &::std::option::Option<value::Millis> = expires; let _: &bool = own_dead_letters; let _: &bool = drops_expired; let _: &::std::option::Option<value::Millis> = ack_timeout; let _: &::std::option::Option<u32> = partitions; let _: &::std::option::Option<value::Millis> = session; } } }
fn item_1067(a0: &program::QueueRules) -> program::StaleHandle { <program::QueueRules>::stale_handle(a0) }
fn item_1068() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq>() {} has::<program::QueueRules>(); }
fn item_1069(value: &program::QueueSchema) { match value { program::QueueSchema { name, broker, rules, exhausted, groups, fields } => { let _: &value::Name = name; let _: &u16 = broker; let _: &program::QueueRules = rules; let _: &program::Exhausted = exhausted; let _: &::std::rc::Rc<[value::Name]> = groups; let _: &::std::rc::Rc<[value::Name]> = fields; } } }
fn item_1070(a0: value::Name, a1: u16) -> program::QueueSchema { <program::QueueSchema>::plain(a0, a1) }
fn item_1071(a0: &program::QueueSchema) -> ::std::option::Option<u16> { <program::QueueSchema>::expired_to(a0) }
fn item_1072() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::QueueSchema>(); }
fn item_1073() { let _: &value::Millis = &program::RESTART_DEFAULT; }
fn item_1074(value: &program::Relation) { match value { program::Relation::Table { database, table } => { let _: &u16 = database; let _: &u16 = table; }
    program::Relation::Changes { database, table } => { let _: &u16 = database; let _: &u16 = table; }
    program::Relation::Queue { 0: _0 } => { let _: &u16 = _0; }
    program::Relation::Dead { 0: _0 } => { let _: &u16 = _0; }
    program::Relation::Outside { 0: _0 } => { let _: &u16 = _0; } } }
fn item_1075(a0: program::Relation) -> program::Relation { <program::Relation>::source(a0) }
fn item_1076() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<program::Relation>(); }
fn item_1077(value: &program::ReplyTimeout) { match value { program::ReplyTimeout::After { 0: _0 } => { let _: &value::Millis = _0; }
    program::ReplyTimeout::Never => { } } }
fn item_1078() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::ReplyTimeout>(); }
fn item_1079(value: &program::Request) { match value { program::Request::Sql { database, statement, parameters } => { let _: &u16 = database; let _: &sql::Statement = statement; let _: &::std::vec::Vec<expression::Expr> = parameters; }
    program::Request::Publish { destination, fields, after, asynchronous } => { let _: &program::Destination = destination; let _: &::std::vec::Vec<(value::Name, expression::Expr)> = fields; let _: &::std::option::Option<value::Millis> = after; let _: &bool = asynchronous; }
    program::Request::Confirm { 0: _0 } => { let _: &expression::Expr = _0; }
    program::Request::Ack { 0: _0 } => { let _: &expression::Expr = _0; }
    program::Request::Nack { message, after, dead } => { let _: &expression::Expr = message; let _: &::std::option::Option<value::Millis> = after; let _: &bool = dead; }
    program::Request::Extend { message, by } => { let _: &expression::Expr = message; let _: &::std::option::Option<value::Millis> = by; }
    program::Request::Redrive { from, to } => { let _: &u16 = from; let _: &u16 = to; }
    program::Request::CallOutside { outside, fields } => { let _: &u16 = outside; let _: &::std::vec::Vec<expression::Expr> = fields; }
    program::Request::CallService { service, trigger, arguments } => { let _: &u16 = service; let _: &u16 = trigger; let _: &::std::vec::Vec<expression::Expr> = arguments; }
    program::Request::Sleep { 0: _0 } => { let _: &expression::Expr = _0; }
    program::Request::Transaction { broker, action } => { let _: &u16 = broker; let _: &program::TransactionAction = action; } } }
fn item_1080() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Request>(); }
fn item_1081(value: &program::RowSet) { match value { program::RowSet { relation, filter } => { let _: &program::Relation = relation; let _: &::std::option::Option<expression::Expr> = filter; } } }
fn item_1082() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::RowSet>(); }
fn item_1083(value: &program::Scenario) { match value { program::Scenario { id, title, about, variants, system, pattern, reports, program, faults, promises, expected, has_expectation, notes } => { let _: &value::Name = id; let _: &::std::vec::Vec<(value::Name, ::std::rc::Rc<str>)> = title; let _: &::std::vec::Vec<(value::Name, ::std::rc::Rc<str>)> = about; let _: &::std::vec::Vec<value::Name> = variants; let _: &::std::option::Option<::std::rc::Rc<str>> = system; let _: &::std::option::Option<::std::rc::Rc<str>> = pattern; let _: &::std::vec::Vec<::std::rc::Rc<str>> = reports; let _: &::std::rc::Rc<program::Program> = program; let _: &::std::vec::Vec<program::FaultLine> = faults; let _: &::std::vec::Vec<program::Promise> = promises; let _: &::std::vec::Vec<program::ExpectedFinding> = expected; let _: &bool = has_expectation; let _: &::std::vec::Vec<program::Note> = notes; } } }
fn item_1084() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Scenario>(); }
fn item_1085(value: &program::Sentence) { match value { program::Sentence { kind, language, parts } => { let _: &::std::option::Option<FindingKind> = kind; let _: &value::Name = language; let _: &::std::vec::Vec<program::SentencePart> = parts; } } }
fn item_1086() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Sentence>(); }
fn item_1087(value: &program::SentencePart) { match value { program::SentencePart::Text { 0: _0 } => { let _: &::std::rc::Rc<str> = _0; }
    program::SentencePart::Value { 0: _0 } => { let _: &expression::Expr = _0; } } }
fn item_1088() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::SentencePart>(); }
fn item_1089(value: &program::Service) { match value { program::Service { name, line, instances, from, databases, memory, triggers, code, handlers, steps, locals, local_names } => { let _: &value::Name = name; let _: &u32 = line; let _: &u16 = instances; let _: &value::Millis = from; let _: &::std::vec::Vec<u16> = databases; let _: &::std::vec::Vec<(value::Name, expression::Expr)> = memory; let _: &::std::vec::Vec<program::Trigger> = triggers; let _: &::std::vec::Vec<program::Instruction> = code; let _: &::std::vec::Vec<program::Handler> = handlers; let _: &::std::vec::Vec<value::Name> = steps; let _: &u16 = locals; let _: &::std::vec::Vec<value::Name> = local_names; } } }
fn item_1090<'own>(a0: &'own program::Service) -> impl ::std::iter::Iterator<Item = (u16, u32, &'own program::Request)> { <program::Service>::requests(a0) }
fn item_1091<'own>(a0: &'own program::Service, a1: u16, a2: u32) -> ::std::option::Option<&'own program::Request> { <program::Service>::request(a0, a1, a2) }
fn item_1092(a0: &program::Service, a1: u16, a2: u32) -> bool { <program::Service>::is_in_keep_block(a0, a1, a2) }
fn item_1093() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Service>(); }
fn item_1094(value: program::Set) -> program::RowSet { value }
fn item_1095(value: &program::Side) { match value { program::Side::Before => { }
    program::Side::During => { }
    program::Side::After => { } } }
fn item_1096() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::fmt::Display + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<program::Side>(); }
fn item_1097(value: program::Stale) -> program::StaleHandle { value }
fn item_1098(value: &program::StaleHandle) { match value { program::StaleHandle::Refused => { }
    program::StaleHandle::Accepted => { }
    program::StaleHandle::Ignored => { }
    program::StaleHandle::Steals => { }
    program::StaleHandle::Closes => { } } }
fn item_1099() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::StaleHandle>(); }
fn item_1100(value: &program::StepId) { match value { program::StepId { instance, step, visit } => { let _: &program::InstanceId = instance; let _: &u16 = step; let _: &u32 = visit; } } }
fn item_1101() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<program::StepId>(); }
fn item_1102(value: &program::StepName) { match value { program::StepName { service, instance, step, visit } => { let _: &value::Name = service; let _: &u16 = instance; let _: &value::Name = step; let _: &u32 = visit; } } }
fn item_1103(a0: &program::StepName) -> program::ProcessName { <program::StepName>::process(a0) }
fn item_1104() { fn has<T: ?Sized + ::std::str::FromStr + ::std::fmt::Display + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<program::StepName>(); }
fn item_1105() { fn has<T: ?Sized + ::std::convert::From<program::StepName>>() {} has::<program::StepVisits>(); }
fn item_1106(value: &program::StepVisits) { match value { program::StepVisits { first, and_all_later } => { let _: &program::StepName = first; let _: &bool = and_all_later; } } }
fn item_1107() { fn has<T: ?Sized + ::std::str::FromStr + ::std::fmt::Display + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::convert::From<program::StepName>>() {} has::<program::StepVisits>(); }
fn item_1108(value: &program::Topic) { match value { program::Topic { name, broker, queues, unroutable } => { let _: &value::Name = name; let _: &u16 = broker; let _: &::std::vec::Vec<u16> = queues; let _: &program::Unroutable = unroutable; } } }
fn item_1109() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Topic>(); }
fn item_1110(value: &program::TransactionAction) { match value { program::TransactionAction::Begin => { }
    program::TransactionAction::Commit => { }
    program::TransactionAction::Rollback => { }
    program::TransactionAction::Prepare { 0: _0 } => { let _: &expression::Expr = _0; }
    program::TransactionAction::CommitPrepared { 0: _0 } => { let _: &expression::Expr = _0; }
    program::TransactionAction::RollbackPrepared { 0: _0 } => { let _: &expression::Expr = _0; } } }
fn item_1111() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::TransactionAction>(); }
fn item_1112(value: &program::Trigger) { match value { program::Trigger { kind, entry, line } => { let _: &program::TriggerKind = kind; let _: &program::Pc = entry; let _: &u32 = line; } } }
fn item_1113() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::Trigger>(); }
fn item_1114(value: &program::TriggerKind) { match value { program::TriggerKind::At { at, times, every } => { let _: &value::Millis = at; let _: &u32 = times; let _: &value::Millis = every; }
    program::TriggerKind::Every { 0: _0 } => { let _: &value::Millis = _0; }
    program::TriggerKind::Start => { }
    program::TriggerKind::Stop => { }
    program::TriggerKind::Keep { every, times, end } => { let _: &value::Millis = every; let _: &::std::option::Option<u32> = times; let _: &program::Pc = end; }
    program::TriggerKind::Handle { name, parameters } => { let _: &value::Name = name; let _: &::std::vec::Vec<expression::Slot> = parameters; }
    program::TriggerKind::Receive { queue, prefetch, group, message } => { let _: &u16 = queue; let _: &u32 = prefetch; let _: &::std::option::Option<u16> = group; let _: &expression::Slot = message; }
    program::TriggerKind::Follow { database, table, after, change } => { let _: &u16 = database; let _: &u16 = table; let _: &::std::option::Option<program::FollowStart> = after; let _: &expression::Slot = change; } } }
fn item_1115() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::TriggerKind>(); }
fn item_1116(value: &program::Unroutable) { match value { program::Unroutable::Refused => { }
    program::Unroutable::Confirmed => { } } }
fn item_1117() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::Unroutable>(); }
fn item_1118(value: program::Visits) -> program::StepVisits { value }
fn item_1119<'s>(a0: impl ::std::iter::IntoIterator<Item = &'s program::Scenario>) -> ::std::vec::Vec<usize> { program::one_of_each_design(a0) }
fn item_1120(value: &program::product::Clause) { match value { program::product::Clause::Lease => { }
    program::product::Clause::Attempts => { }
    program::product::Clause::Dead => { }
    program::product::Clause::Drop => { }
    program::product::Clause::Keep => { }
    program::product::Clause::Stale => { }
    program::product::Clause::Volatile => { }
    program::product::Clause::AtMostOnce => { }
    program::product::Clause::Grouped => { }
    program::product::Clause::Dedupe => { }
    program::product::Clause::DedupeWhileQueued => { }
    program::product::Clause::Capacity => { }
    program::product::Clause::Expires => { }
    program::product::Clause::Partitions => { }
    program::product::Clause::Prefetch => { }
    program::product::Clause::PublishAfter => { }
    program::product::Clause::Ack => { }
    program::product::Clause::Nack => { }
    program::product::Clause::NackAfter => { }
    program::product::Clause::NackDead => { }
    program::product::Clause::Extend => { }
    program::product::Clause::Redrive => { }
    program::product::Clause::PrepareTransaction => { }
    program::product::Clause::Begin => { }
    program::product::Clause::PublishWithoutKey => { }
    program::product::Clause::Unroutable => { }
    program::product::Clause::Overflow => { }
    program::product::Clause::Expired => { }
    program::product::Clause::Nacks => { }
    program::product::Clause::Order => { }
    program::product::Clause::AckTimeout => { }
    program::product::Clause::SessionTimeout => { }
    program::product::Clause::PollTimeout => { }
    program::product::Clause::StartsAt => { }
    program::product::Clause::Reads => { }
    program::product::Clause::TransactionTimeout => { }
    program::product::Clause::SendBuffer => { }
    program::product::Clause::Retries => { }
    program::product::Clause::Idempotence => { }
    program::product::Clause::AutoCommit => { }
    program::product::Clause::Batch => { }
    program::product::Clause::Parallel => { } } }
fn item_1121() -> impl ::std::iter::Iterator<Item = program::product::Clause> { <program::product::Clause>::all() }
fn item_1122(a0: program::product::Clause) -> &'static str { <program::product::Clause>::text(a0) }
fn item_1123() { let _: &program::product::Clause = &<program::product::Clause>::Prepare; }
fn item_1124() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::product::Clause>(); }
fn item_1125(value: &program::product::ClientRules) { match value { program::product::ClientRules { batch, .. } => { let _: &::std::option::Option<u32> = batch; } } }
fn item_1126() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq>() {} has::<program::product::ClientRules>(); }
fn item_1127(value: &program::product::DocumentedRule) { match value { program::product::DocumentedRule { sentences, url } => { let _: &&'static [(&'static str, &'static str)] = sentences; let _: &&'static str = url; } } }
fn item_1128(a0: &program::product::DocumentedRule, a1: &str) -> &'static str { <program::product::DocumentedRule>::sentence(a0, a1) }
fn item_1129() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::product::DocumentedRule>(); }
fn item_1130(value: &program::product::Product) { match value { program::product::Product { name, title, queue, drops_exhausted, dedupe_instead, unroutable, two_phase, partial_publish, heartbeat, rules, unsupported } => { let _: &&'static str = name; let _: &&'static str = title; let _: &program::QueueRules = queue; let _: &bool = drops_exhausted; let _: &::std::option::Option<program::Dedupe> = dedupe_instead; let _: &program::Unroutable = unroutable; let _: &bool = two_phase; let _: &bool = partial_publish; let _: &::std::option::Option<value::Millis> = heartbeat; let _: &&'static [program::product::DocumentedRule] = rules; let _: &&'static [program::product::UnsupportedClauses] = unsupported; } } }
fn item_1131(a0: &program::product::Product) -> &'static program::product::ProductDetails { <program::product::Product>::details(a0) }
fn item_1132(a0: &program::product::Product) -> &'static str { <program::product::Product>::short_title(a0) }
fn item_1133(a0: &program::product::Product) -> program::product::ClientRules { <program::product::Product>::client(a0) }
fn item_1134(a0: &program::product::Product, a1: program::product::Clause) -> ::std::option::Option<&'static program::product::ProductLimit> { <program::product::Product>::limit(a0, a1) }
fn item_1135(a0: &program::product::Product, a1: program::product::Clause) -> ::std::option::Option<&'static program::product::DocumentedRule> { <program::product::Product>::unsupported(a0, a1) }
fn item_1136(a0: &str) -> ::std::option::Option<&'static program::product::Product> { <program::product::Product>::find(a0) }
fn item_1137() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq>() {} has::<program::product::Product>(); }
fn item_1138(value: &program::product::ProductDefault) { match value { program::product::ProductDefault { clause, value, time, name, url, .. } => { let _: &program::product::Clause = clause; let _: &&'static str = value; let _: &::std::option::Option<value::Millis> = time; let _: &&'static str = name; let _: &&'static str = url; } } }
fn item_1139(a0: &program::product::ProductDefault) -> ::std::string::String { <program::product::ProductDefault>::words(a0) }
fn item_1140() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::product::ProductDefault>(); }
fn item_1141(value: &program::product::ProductDetails) { match value { program::product::ProductDetails { compared, supports, defaults, limits, scenarios, .. } => { let _: &bool = compared; let _: &&'static [program::product::Clause] = supports; let _: &&'static [program::product::ProductDefault] = defaults; let _: &&'static [program::product::ProductLimit] = limits; let _: &&'static [&'static [&'static str]] = scenarios; } } }
fn item_1142() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq>() {} has::<program::product::ProductDetails>(); }
fn item_1143(value: &program::product::ProductLimit) { match value { program::product::ProductLimit { clause, most, rule, .. } => { let _: &program::product::Clause = clause; let _: &value::Millis = most; let _: &program::product::DocumentedRule = rule; } } }
fn item_1144() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::product::ProductLimit>(); }
fn item_1145(value: &program::product::UnsupportedClauses) { match value { program::product::UnsupportedClauses { clauses, reason } => { let _: &&'static [program::product::Clause] = clauses; let _: &program::product::DocumentedRule = reason; } } }
fn item_1146() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::product::UnsupportedClauses>(); }
fn item_1147() -> &'static [program::product::Product] { program::product::all() }
fn item_1148(a0: &str) -> ::std::option::Option<&'static program::product::Product> { program::product::find(a0) }
fn item_1149(value: program::profile::Cannot) -> program::product::UnsupportedClauses { value }
fn item_1150(value: program::profile::Fact) -> program::product::DocumentedRule { value }
fn item_1151(value: program::profile::Profile) -> program::product::Product { value }
fn item_1152(value: program::profile::QueueRules) -> program::QueueRules { value }
fn item_1153(value: program::profile::Word) -> program::product::Clause { value }
fn item_1154(value: &program::settings::AssumedSetting) { match value { program::settings::AssumedSetting { broker, default, holders, .. } => { let _: &u16 = broker; let _: &&'static program::product::ProductDefault = default; let _: &::std::vec::Vec<value::Name> = holders; } } }
fn item_1155() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<program::settings::AssumedSetting>(); }
fn item_1156(value: &program::settings::BrokerSettings) { match value { program::settings::BrokerSettings { no_transactions, partial_commit, duplicate_voids_transaction, missed_heartbeats, rebalance_waits, offset_goes_back, keeps_groups, .. } => { let _: &bool = no_transactions; let _: &bool = partial_commit; let _: &bool = duplicate_voids_transaction; let _: &::std::option::Option<u32> = missed_heartbeats; let _: &bool = rebalance_waits; let _: &bool = offset_goes_back; let _: &bool = keeps_groups; } } }
fn item_1157() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::settings::BrokerSettings>(); }
fn item_1158(value: &program::settings::ClientSettings) { match value { program::settings::ClientSettings { starts_at_end, reads_uncommitted, transaction_timeout, send_buffer, retries, ack_retries_max, idempotent, auto_commit, offset_stored, commits_finished, .. } => { let _: &bool = starts_at_end; let _: &bool = reads_uncommitted; let _: &::std::option::Option<value::Millis> = transaction_timeout; let _: &::std::option::Option<value::Millis> = send_buffer; let _: &::std::option::Option<value::Millis> = retries; let _: &::std::option::Option<value::Millis> = ack_retries_max; let _: &bool = idempotent; let _: &::std::option::Option<value::Millis> = auto_commit; let _: &bool = offset_stored; let _: &bool = commits_finished; } } }
fn item_1159() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::settings::ClientSettings>(); }
fn item_1160(value: &program::settings::QueueSettings) { match value { program::settings::QueueSettings { drops_oldest, expired_to, nacks_uncounted, unordered, lease_ends_with_connection, handle_valid_until_next_receive, needs_key, delay_max, has_default_retention, .. } => { let _: &bool = drops_oldest; let _: &::std::option::Option<u16> = expired_to; let _: &bool = nacks_uncounted; let _: &bool = unordered; let _: &bool = lease_ends_with_connection; let _: &bool = handle_valid_until_next_receive; let _: &bool = needs_key; let _: &::std::option::Option<value::Millis> = delay_max; let _: &bool = has_default_retention; } } }
fn item_1161() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<program::settings::QueueSettings>(); }
fn item_1162(value: &program::settings::Settings) { match value { program::settings::Settings { queues, brokers, clients, intakes, .. } => { let _: &::std::vec::Vec<program::settings::QueueSettings> = queues; let _: &::std::vec::Vec<program::settings::BrokerSettings> = brokers; let _: &::std::vec::Vec<::std::vec::Vec<program::settings::ClientSettings>> = clients; let _: &::std::collections::BTreeMap<(u16, u16), program::Intake> = intakes; } } }
fn item_1163(a0: &program::settings::Settings, a1: u16, a2: u16) -> program::Intake { <program::settings::Settings>::intake(a0, a1, a2) }
fn item_1164(a0: &program::settings::Settings, a1: u16) -> program::settings::QueueSettings { <program::settings::Settings>::queue(a0, a1) }
fn item_1165(a0: &program::settings::Settings, a1: u16) -> program::settings::BrokerSettings { <program::settings::Settings>::broker(a0, a1) }
fn item_1166(a0: &program::settings::Settings, a1: u16, a2: u16) -> program::settings::ClientSettings { <program::settings::Settings>::client(a0, a1, a2) }
fn item_1167() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq>() {} has::<program::settings::Settings>(); }
fn item_1168(a0: &program::Scenario, a1: value::Millis) -> ::std::vec::Vec<program::settings::AssumedSetting> { program::settings::assumed(a0, a1) }
fn item_1169(value: reality::Checked) -> conformance::ConformanceResult { value }
fn item_1170(a0: &str) -> impl ::std::iter::Iterator<Item = conformance::ConformanceResult> { reality::checked(a0) }
fn item_1171(value: &repair::Caveat) { match value { repair::Caveat::WeakerPromise => { }
    repair::Caveat::HoldsWithoutCrash => { }
    repair::Caveat::CrashPoints { gone, verdict, points, are_sent } => { let _: &::std::option::Option<FindingKind> = gone; let _: &Verdict = verdict; let _: &usize = points; let _: &bool = are_sent; }
    repair::Caveat::OwnFaults { 0: _0 } => { let _: &Verdict = _0; }
    repair::Caveat::OtherTiming { 0: _0 } => { let _: &Verdict = _0; }
    repair::Caveat::SecondItem { 0: _0 } => { let _: &Verdict = _0; }
    repair::Caveat::NoSecondItem => { }
    repair::Caveat::OtherFaults { 0: _0, 1: _1 } => { let _: &FindingKind = _0; let _: &::std::vec::Vec<search::FaultFilter> = _1; }
    repair::Caveat::NewDeadLetters { 0: _0 } => { let _: &::std::vec::Vec<search::FaultFilter> = _0; }
    repair::Caveat::RepeatsInQueue { 0: _0 } => { let _: &usize = _0; }
    repair::Caveat::CallInTransaction { 0: _0 } => { let _: &value::Name = _0; }
    repair::Caveat::NoExactBorder => { }
    repair::Caveat::LongerFaults => { }
    repair::Caveat::OtherProduct => { } } }
fn item_1172(a0: &repair::Caveat, a1: texts::Language) -> ::std::string::String { <repair::Caveat>::sentence(a0, a1) }
fn item_1173() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::Caveat>(); }
fn item_1174(value: &repair::DiffLine) { match value { repair::DiffLine { change, text } => { let _: &repair::LineChange = change; let _: &::std::string::String = text; } } }
fn item_1175() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::DiffLine>(); }
fn item_1176() { let _: &[repair::Edit; 29] = &repair::EDITS; }
fn item_1177(value: &repair::Edit) { match value { repair::Edit { name, role, cures, .. } => { let _: &&'static str = name; let _: &repair::EditRole = role; let _: &&'static [FindingKind] = cures; } } }
fn item_1178() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug>() {} has::<repair::Edit>(); }
fn item_1179(value: &repair::EditRole) { match value { repair::EditRole::Own => { }
    repair::EditRole::Assumption => { }
    repair::EditRole::AtMostOnce => { }
    repair::EditRole::Receiver => { } } }
fn item_1180() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::EditRole>(); }
fn item_1181(value: &repair::LineChange) { match value { repair::LineChange::Added => { }
    repair::LineChange::Removed => { }
    repair::LineChange::Kept => { } } }
fn item_1182() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::LineChange>(); }
fn item_1183(value: &repair::Offer) { match value { repair::Offer { kind, edits, text, sibling, before, after, assumptions, remaining, difference, .. } => { let _: &repair::OfferKind = kind; let _: &::std::vec::Vec<&'static str> = edits; let _: &::std::string::String = text; let _: &::std::option::Option<&'static scenarios::Preset> = sibling; let _: &search::PointCount = before; let _: &search::PointCount = after; let _: &::std::vec::Vec<search::Assumption> = assumptions; let _: &::std::vec::Vec<repair::Caveat> = remaining; let _: &::std::vec::Vec<repair::DiffLine> = difference; } } }
fn item_1184(a0: &repair::Offer, a1: texts::Language) -> &'static str { <repair::Offer>::label(a0, a1) }
fn item_1185(a0: &repair::Offer, a1: texts::Language) -> ::std::string::String { <repair::Offer>::name(a0, a1) }
fn item_1186(a0: &repair::Offer, a1: texts::Language) -> ::std::string::String { <repair::Offer>::sentence(a0, a1) }
fn item_1187(a0: &repair::Offer, a1: texts::Language) -> ::std::string::String { <repair::Offer>::counts(a0, a1) }
fn item_1188(a0: &repair::Offer, a1: texts::Language) -> ::std::vec::Vec<::std::string::String> { <repair::Offer>::caveats(a0, a1) }
fn item_1189() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::Offer>(); }
fn item_1190(value: &repair::OfferKind) { match value { repair::OfferKind::Repair => { }
    repair::OfferKind::Step => { }
    repair::OfferKind::Choice => { }
    repair::OfferKind::Sibling => { } } }
fn item_1191(a0: repair::OfferKind) -> &'static str { <repair::OfferKind>::name(a0) }
fn item_1192() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::OfferKind>(); }
fn item_1193(value: &repair::OfferSearch) { match value { repair::OfferSearch { .. } => { } } }
fn item_1194(a0: &str, a1: &program::Scenario) -> repair::OfferSearch { <repair::OfferSearch>::new(a0, a1) }
fn item_1195(a0: &mut repair::OfferSearch, a1: u64) -> bool { <repair::OfferSearch>::advance(a0, a1) }
fn item_1196<'own>(a0: &'own repair::OfferSearch) -> &'own [repair::Offer] { <repair::OfferSearch>::offers(a0) }
fn item_1197(a0: repair::OfferSearch) -> ::std::vec::Vec<repair::Offer> { <repair::OfferSearch>::into_offers(a0) }
fn item_1198(a0: &repair::OfferSearch, a1: texts::Language) -> ::std::option::Option<::std::string::String> { <repair::OfferSearch>::remark(a0, a1) }
fn item_1199() { let _: &_ = &repair::RULES; }
fn item_1200() { let _: &usize = &repair::RULES_MAX; }
fn item_1201(value: &repair::Repair) { match value { repair::Repair { rules, text } => { let _: &::std::vec::Vec<&'static str> = rules; let _: &::std::string::String = text; } } }
fn item_1202(a0: &repair::Repair, a1: texts::Language) -> ::std::string::String { <repair::Repair>::name(a0, a1) }
fn item_1203() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::Repair>(); }
fn item_1204(value: &repair::RepairSearch) { match value { repair::RepairSearch { .. } => { } } }
fn item_1205(a0: &str, a1: &program::Scenario) -> repair::RepairSearch { <repair::RepairSearch>::new(a0, a1) }
fn item_1206<'own>(a0: &'own repair::RepairSearch) -> ::std::option::Option<&'own repair::Repair> { <repair::RepairSearch>::found(a0) }
fn item_1207(a0: &mut repair::RepairSearch, a1: u64) -> bool { <repair::RepairSearch>::advance(a0, a1) }
fn item_1208(a0: &str, a1: &str) -> ::std::vec::Vec<repair::DiffLine> { repair::difference(a0, a1) }
fn item_1209(value: &repair::moves::Direction) { match value { repair::moves::Direction::Earlier => { }
    repair::moves::Direction::Later => { } } }
fn item_1210() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::moves::Direction>(); }
fn item_1211(value: &repair::moves::MovedText) { match value { repair::moves::MovedText { text, line } => { let _: &::std::string::String = text; let _: &u32 = line; } } }
fn item_1212() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::moves::MovedText>(); }
fn item_1213(value: &repair::moves::Refusal) { match value { repair::moves::Refusal::NoStatement => { }
    repair::moves::Refusal::NoNeighbour { direction } => { let _: &repair::moves::Direction = direction; }
    repair::moves::Refusal::UsedBeforeSet { variable } => { let _: &::std::string::String = variable; }
    repair::moves::Refusal::NeverReached { exit } => { let _: &::std::string::String = exit; }
    repair::moves::Refusal::Invalid { error } => { let _: &::std::boxed::Box<language::Diagnostic> = error; } } }
fn item_1214(a0: &repair::moves::Refusal, a1: texts::Language) -> ::std::string::String { <repair::moves::Refusal>::sentence(a0, a1) }
fn item_1215() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::moves::Refusal>(); }
fn item_1216(a0: &str, a1: &program::Scenario, a2: u32, a3: repair::moves::Direction) -> ::std::result::Result<repair::moves::MovedText, repair::moves::Refusal> { repair::moves::move_step(a0, a1, a2, a3) }
fn item_1217(value: &repair::switches::Choice) { match value { repair::switches::Choice { .. } => { } } }
fn item_1218<'own>(a0: &'own repair::switches::Choice) -> &'own str { <repair::switches::Choice>::name(a0) }
fn item_1219(a0: &repair::switches::Choice, a1: texts::Language) -> ::std::string::String { <repair::switches::Choice>::label(a0, a1) }
fn item_1220(a0: &repair::switches::Choice, a1: texts::Language) -> ::std::option::Option<::std::string::String> { <repair::switches::Choice>::note(a0, a1) }
fn item_1221() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::switches::Choice>(); }
fn item_1222(value: &repair::switches::Switch) { match value { repair::switches::Switch { .. } => { } } }
fn item_1223(a0: &repair::switches::Switch) -> repair::switches::SwitchKind { <repair::switches::Switch>::kind(a0) }
fn item_1224(a0: &repair::switches::Switch) -> ::std::string::String { <repair::switches::Switch>::key(a0) }
fn item_1225(a0: &repair::switches::Switch) -> u32 { <repair::switches::Switch>::line(a0) }
fn item_1226(a0: &repair::switches::Switch, a1: texts::Language) -> ::std::string::String { <repair::switches::Switch>::label(a0, a1) }
fn item_1227<'own>(a0: &'own repair::switches::Switch) -> &'own [repair::switches::Choice] { <repair::switches::Switch>::choices(a0) }
fn item_1228<'own>(a0: &'own repair::switches::Switch) -> &'own repair::switches::Choice { <repair::switches::Switch>::current(a0) }
fn item_1229(a0: &repair::switches::Switch, a1: &str, a2: &program::Scenario, a3: &str) -> ::std::option::Option<::std::string::String> { <repair::switches::Switch>::apply(a0, a1, a2, a3) }
fn item_1230() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<repair::switches::Switch>(); }
fn item_1231(value: &repair::switches::SwitchKind) { match value { repair::switches::SwitchKind::Outbox => { }
    repair::switches::SwitchKind::Mark => { }
    repair::switches::SwitchKind::Inbox => { }
    repair::switches::SwitchKind::Ack => { }
    repair::switches::SwitchKind::Key => { }
    repair::switches::SwitchKind::Instances => { }
    repair::switches::SwitchKind::Locks => { }
    repair::switches::SwitchKind::Renew => { }
    repair::switches::SwitchKind::Broker => { } } }
fn item_1232() { let _: &[repair::switches::SwitchKind; 9] = &<repair::switches::SwitchKind>::ALL; }
fn item_1233(a0: repair::switches::SwitchKind) -> &'static str { <repair::switches::SwitchKind>::name(a0) }
fn item_1234() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<repair::switches::SwitchKind>(); }
fn item_1235<'s>(a0: &'s [repair::switches::Switch], a1: &str) -> ::std::option::Option<&'s repair::switches::Switch> { repair::switches::find(a0, a1) }
fn item_1236(a0: &str, a1: &program::Scenario) -> ::std::vec::Vec<repair::switches::Switch> { repair::switches::switches(a0, a1) }
fn item_1237(value: &report::AssumedSettingReport) { match value { report::AssumedSettingReport { broker, product, setting, words, applies_to, source, .. } => { let _: &::std::string::String = broker; let _: &&'static str = product; let _: &&'static str = setting; let _: &::std::option::Option<::std::string::String> = words; let _: &::std::vec::Vec<::std::string::String> = applies_to; let _: &&'static str = source; } } }
fn item_1238(a0: &program::Scenario, a1: value::Millis) -> ::std::vec::Vec<report::AssumedSettingReport> { <report::AssumedSettingReport>::all(a0, a1) }
fn item_1239() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::serde::Serialize>() {} has::<report::AssumedSettingReport>(); }
fn item_1240<T>(value: &report::Entries<T>) { match value { report::Entries { 0: _0 } => { let _: &::std::vec::Vec<(::std::string::String, T)> = _0; } } }
fn item_1241<'own, T>(a0: &'own report::Entries<T>) -> impl ::std::iter::Iterator<Item = (&'own str, &'own T)> { <report::Entries<T>>::iter(a0) }
fn item_1242(value: &report::Fields) { match value { report::Fields { 0: _0 } => { let _: &value::Row = _0; } } }
fn item_1243() { fn has<T: ?Sized + ::serde::Serialize>() {} has::<report::Fields>(); }
fn item_1244(value: &report::FindingReport) { match value { report::FindingReport { kind, subject, message, signature, why, events } => { let _: &&'static str = kind; let _: &::std::string::String = subject; let _: &::std::string::String = message; let _: &::std::string::String = signature; let _: &::std::string::String = why; let _: &::std::vec::Vec<u32> = events; } } }
fn item_1245() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::serde::Serialize>() {} has::<report::FindingReport>(); }
fn item_1246(value: report::Messages) -> report::QueueReport { value }
fn item_1247(value: &report::PointReport) { match value { report::PointReport { point, verdict } => { let _: &::std::string::String = point; let _: &&'static str = verdict; } } }
fn item_1248() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::serde::Serialize>() {} has::<report::PointReport>(); }
fn item_1249(value: &report::QueueReport) { match value { report::QueueReport { ready, in_flight, delayed, held, dead } => { let _: &::std::vec::Vec<report::QueuedMessageReport> = ready; let _: &::std::vec::Vec<report::QueuedMessageReport> = in_flight; let _: &::std::vec::Vec<report::QueuedMessageReport> = delayed; let _: &::std::vec::Vec<report::QueuedMessageReport> = held; let _: &::std::vec::Vec<report::QueuedMessageReport> = dead; } } }
fn item_1250() { fn has<T: ?Sized + ::serde::Serialize>() {} has::<report::QueueReport>(); }
fn item_1251(value: report::Queued) -> report::QueuedMessageReport { value }
fn item_1252(value: &report::QueuedMessageReport) { match value { report::QueuedMessageReport { row, deliveries } => { let _: &value::Row = row; let _: &u32 = deliveries; } } }
fn item_1253() { fn has<T: ?Sized + ::serde::Serialize>() {} has::<report::QueuedMessageReport>(); }
fn item_1254(value: &report::RunReport) { match value { report::RunReport { scenario, verdict, numbers, expectation, survived, findings, notes, suggestions, not_reached, databases, queues, outside, events, ended, trace_hash } => { let _: &::std::string::String = scenario; let _: &&'static str = verdict; let _: &::std::string::String = numbers; let _: &::std::option::Option<::std::string::String> = expectation; let _: &::std::option::Option<::std::string::String> = survived; let _: &::std::vec::Vec<report::FindingReport> = findings; let _: &::std::vec::Vec<::std::string::String> = notes; let _: &::std::vec::Vec<::std::string::String> = suggestions; let _: &::std::vec::Vec<::std::string::String> = not_reached; let _: &report::Entries<report::Entries<::std::vec::Vec<report::Fields>>> = databases; let _: &report::Entries<report::QueueReport> = queues; let _: &report::Entries<::std::vec::Vec<report::Fields>> = outside; let _: &usize = events; let _: &&'static str = ended; let _: &::std::string::String = trace_hash; } } }
fn item_1255(a0: &program::Scenario, a1: &simulation::Trace, a2: &verdict::Assessment, a3: texts::Language) -> report::RunReport { <report::RunReport>::new(a0, a1, a2, a3) }
fn item_1256() { fn has<T: ?Sized + ::serde::Serialize>() {} has::<report::RunReport>(); }
fn item_1257(value: &report::SearchReport) { match value { report::SearchReport { scenario, kinds, faults, orders, verdict, smallest, sets, cut, events_max, complete, runs, recognised } => { let _: &::std::string::String = scenario; let _: &::std::vec::Vec<::std::string::String> = kinds; let _: &usize = faults; let _: &bool = orders; let _: &&'static str = verdict; let _: &::std::option::Option<report::SetReport> = smallest; let _: &u64 = sets; let _: &u64 = cut; let _: &u32 = events_max; let _: &bool = complete; let _: &u64 = runs; let _: &u64 = recognised; } } }
fn item_1258(a0: &program::Scenario, a1: &search::SearchQuery, a2: &search::SearchAnswer, a3: &search::Search, a4: texts::Language) -> report::SearchReport { <report::SearchReport>::new(a0, a1, a2, a3, a4) }
fn item_1259() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::serde::Serialize>() {} has::<report::SearchReport>(); }
fn item_1260(value: &report::SetReport) { match value { report::SetReport { faults, reordered_at, delays, subject, message } => { let _: &::std::vec::Vec<::std::string::String> = faults; let _: &::std::vec::Vec<i64> = reordered_at; let _: &::std::vec::Vec<::std::string::String> = delays; let _: &::std::string::String = subject; let _: &::std::string::String = message; } } }
fn item_1261() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::serde::Serialize>() {} has::<report::SetReport>(); }
fn item_1262(value: &report::SweepReport) { match value { report::SweepReport { scenario, points, counts, verdict } => { let _: &::std::string::String = scenario; let _: &::std::vec::Vec<report::PointReport> = points; let _: &report::Entries<usize> = counts; let _: &Verdict = verdict; } } }
fn item_1263(a0: &program::Scenario) -> report::SweepReport { <report::SweepReport>::new(a0) }
fn item_1264(a0: &mut report::SweepReport, a1: &(impl ::std::string::ToString), a2: Verdict) { <report::SweepReport>::add(a0, a1, a2); }
fn item_1265() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::serde::Serialize>() {} has::<report::SweepReport>(); }
fn item_1266(value: &scenarios::DesignNumber) { match value { scenarios::DesignNumber { first, holding, points } => { let _: &&'static str = first; let _: &u32 = holding; let _: &u32 = points; } } }
fn item_1267() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<scenarios::DesignNumber>(); }
fn item_1268(value: &scenarios::Preset) { match value { scenarios::Preset { id, folder, text } => { let _: &&'static str = id; let _: &&'static str = folder; let _: &&'static str = text; } } }
fn item_1269() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<scenarios::Preset>(); }
fn item_1270() -> &'static [scenarios::Preset] { scenarios::all() }
fn item_1271() -> ::std::collections::BTreeMap<&'static str, scenarios::DesignNumber> { scenarios::design_numbers() }
fn item_1272(a0: &str) -> ::std::option::Option<&'static scenarios::Preset> { scenarios::find(a0) }
fn item_1273(value: search::Answer) -> search::SearchAnswer { value }
fn item_1274(value: &search::Assumption) { match value { search::Assumption::IdempotencyKey { party, key } => { let _: &value::Name = party; let _: &::std::string::String = key; }
    search::Assumption::Deduplication { broker, queue } => { let _: &value::Name = broker; let _: &value::Name = queue; }
    search::Assumption::Phases { shifts, crash, verdict } => { let _: &::std::option::Option<program::Fault> = crash; let _: &Verdict = verdict; }
    search::Assumption::Unshifted { 0: _0 } => { let _: &::std::vec::Vec<value::Name> = _0; }
    search::Assumption::WithoutFault { 0: _0 } => { let _: &program::Fault = _0; } } }
fn item_1275(a0: &search::Assumption, a1: texts::Language) -> ::std::string::String { <search::Assumption>::sentence(a0, a1) }
fn item_1276() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<search::Assumption>(); }
fn item_1277(value: &search::CheckLimits) { match value { search::CheckLimits { events_max, sweep_events_max, work_max } => { let _: &u32 = events_max; let _: &usize = sweep_events_max; let _: &u64 = work_max; } } }
fn item_1278(a0: u32) -> search::CheckLimits { <search::CheckLimits>::events(a0) }
fn item_1279() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<search::CheckLimits>(); }
fn item_1280(value: &search::CheckState) { match value { search::CheckState::Running => { }
    search::CheckState::Done => { }
    search::CheckState::Endless => { }
    search::CheckState::TooLarge => { } } }
fn item_1281() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<search::CheckState>(); }
fn item_1282(value: &search::Circumstance) { match value { search::Circumstance::OtherTiming => { }
    search::Circumstance::SecondItem => { }
    search::Circumstance::Fault { filter, alone } => { let _: &search::FaultFilter = filter; let _: &bool = alone; } } }
fn item_1283<'own>(a0: &'own search::Circumstance) -> ::std::option::Option<&'own search::FaultFilter> { <search::Circumstance>::filter(a0) }
fn item_1284() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<search::Circumstance>(); }
fn item_1285(value: &search::CrashSweep) { match value { search::CrashSweep { points, without, ended, cost, .. } => { let _: &::std::vec::Vec<search::SweptPoint> = points; let _: &Verdict = without; let _: &simulation::trace::Ended = ended; let _: &usize = cost; } } }
fn item_1286(a0: search::CrashSweep, a1: ::std::ops::Range<u32>) -> search::CrashSweep { <search::CrashSweep>::within(a0, a1) }
fn item_1287(a0: &search::CrashSweep, a1: usize) -> bool { <search::CrashSweep>::is_within(a0, a1) }
fn item_1288(a0: &mut search::CrashSweep, a1: u64) -> bool { <search::CrashSweep>::advance(a0, a1) }
fn item_1289<'own>(a0: &'own search::CrashSweep, a1: &program::Point) -> ::std::option::Option<&'own search::SweptPoint> { <search::CrashSweep>::at(a0, a1) }
fn item_1290(a0: &search::CrashSweep) -> (usize, usize) { <search::CrashSweep>::holding(a0) }
fn item_1291<'own>(a0: &'own search::CrashSweep) -> ::std::option::Option<&'own search::SweptPoint> { <search::CrashSweep>::worst_point(a0) }
fn item_1292(a0: &search::CrashSweep) -> Verdict { <search::CrashSweep>::verdict(a0) }
fn item_1293(a0: &::std::rc::Rc<program::Scenario>, a1: &[program::Fault], a2: u32) -> search::CrashSweep { <search::CrashSweep>::new(a0, a1, a2) }
fn item_1294(a0: &::std::rc::Rc<program::Scenario>, a1: &[program::Fault], a2: u32) -> search::CrashSweep { <search::CrashSweep>::of(a0, a1, a2) }
fn item_1295(a0: &::std::rc::Rc<program::Scenario>, a1: &[program::Fault], a2: u32) -> search::CrashSweep { <search::CrashSweep>::with_limit(a0, a1, a2) }
fn item_1296(a0: &mut search::CrashSweep, a1: usize) -> bool { <search::CrashSweep>::finish_within(a0, a1) }
fn item_1297(value: &search::DesignCheck) { match value { search::DesignCheck { .. } => { } } }
fn item_1298(a0: &::std::rc::Rc<program::Scenario>, a1: &[program::Fault], a2: u32) -> search::DesignCheck { <search::DesignCheck>::limited(a0, a1, a2) }
fn item_1299(a0: search::DesignCheck, a1: ::std::ops::Range<u32>) -> search::DesignCheck { <search::DesignCheck>::within(a0, a1) }
fn item_1300(a0: search::DesignCheck, a1: &[Verdict]) -> search::DesignCheck { <search::DesignCheck>::with_verdicts(a0, a1) }
fn item_1301(a0: &::std::rc::Rc<program::Scenario>, a1: &[program::Fault], a2: search::CheckLimits) -> ::std::vec::Vec<search::Assumption> { <search::DesignCheck>::assumptions_of(a0, a1, a2) }
fn item_1302(a0: &search::DesignCheck) -> search::CheckState { <search::DesignCheck>::state(a0) }
fn item_1303(a0: &search::DesignCheck) -> u64 { <search::DesignCheck>::work_done(a0) }
fn item_1304<'own>(a0: &'own search::DesignCheck) -> ::std::option::Option<&'own search::CrashSweep> { <search::DesignCheck>::sweep(a0) }
fn item_1305(a0: search::DesignCheck) -> ::std::option::Option<search::CrashSweep> { <search::DesignCheck>::into_sweep(a0) }
fn item_1306<'own>(a0: &'own search::DesignCheck) -> &'own search::CrashSweep { <search::DesignCheck>::partial_sweep(a0) }
fn item_1307(a0: &search::DesignCheck) -> ::std::option::Option<search::PointCount> { <search::DesignCheck>::count(a0) }
fn item_1308(a0: &search::DesignCheck) -> Verdict { <search::DesignCheck>::verdict(a0) }
fn item_1309(a0: &search::DesignCheck) -> bool { <search::DesignCheck>::holds(a0) }
fn item_1310<'own>(a0: &'own search::DesignCheck) -> ::std::option::Option<&'own search::SweptPoint> { <search::DesignCheck>::worst_point(a0) }
fn item_1311<'own>(a0: &'own search::DesignCheck) -> &'own [search::DesignFailure] { <search::DesignCheck>::failures(a0) }
fn item_1312(a0: &search::DesignCheck) -> ::std::vec::Vec<search::Assumption> { <search::DesignCheck>::assumptions(a0) }
fn item_1313(a0: &search::DesignCheck) -> bool { <search::DesignCheck>::has_second_item(a0) }
fn item_1314(a0: &::std::rc::Rc<program::Scenario>, a1: &[program::Fault], a2: search::CheckLimits) -> search::DesignCheck { <search::DesignCheck>::new(a0, a1, a2) }
fn item_1315(a0: search::DesignCheck) -> search::DesignCheck { <search::DesignCheck>::with_assumptions(a0) }
fn item_1316(a0: search::DesignCheck, a1: &str) -> search::DesignCheck { <search::DesignCheck>::with_variations(a0, a1) }
fn item_1317(a0: search::DesignCheck) -> search::DesignCheck { <search::DesignCheck>::with_other_faults(a0) }
fn item_1318(a0: &mut search::DesignCheck, a1: u64) -> bool { <search::DesignCheck>::advance(a0, a1) }
fn item_1319(a0: search::DesignCheck) -> search::DesignCheck { <search::DesignCheck>::finish(a0) }
fn item_1320(value: &search::DesignFailure) { match value { search::DesignFailure { circumstance, verdict, fault } => { let _: &search::Circumstance = circumstance; let _: &Verdict = verdict; let _: &::std::option::Option<program::Fault> = fault; } } }
fn item_1321(a0: &search::DesignFailure) -> bool { <search::DesignFailure>::is_waiting(a0) }
fn item_1322() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<search::DesignFailure>(); }
fn item_1323() { let _: &usize = &search::FAULTS_MAX; }
fn item_1324(value: &search::FaultFilter) { match value { search::FaultFilter { kind, site, party, for_good } => { let _: &program::FaultKind = kind; let _: &simulation::InjectionSite = site; let _: &::std::option::Option<value::Name> = party; let _: &bool = for_good; } } }
fn item_1325() { let _: &search::FaultFilter = &<search::FaultFilter>::CRASH; }
fn item_1326() { let _: &search::FaultFilter = &<search::FaultFilter>::CRASH_FOR_GOOD; }
fn item_1327(a0: program::FaultKind) -> search::FaultFilter { <search::FaultFilter>::of_kind(a0) }
fn item_1328() -> ::std::vec::Vec<search::FaultFilter> { <search::FaultFilter>::all() }
fn item_1329() -> ::std::vec::Vec<search::FaultFilter> { <search::FaultFilter>::all_named() }
fn item_1330(a0: &program::Program) -> ::std::vec::Vec<search::FaultFilter> { <search::FaultFilter>::by_name_in(a0) }
fn item_1331(a0: &program::Program) -> ::std::vec::Vec<search::FaultFilter> { <search::FaultFilter>::all_of(a0) }
fn item_1332(a0: &program::Fault) -> ::std::option::Option<search::FaultFilter> { <search::FaultFilter>::of(a0) }
fn item_1333(a0: &search::FaultFilter) -> ::std::string::String { <search::FaultFilter>::name(a0) }
fn item_1334(a0: &str) -> ::std::option::Option<search::FaultFilter> { <search::FaultFilter>::named(a0) }
fn item_1335(a0: &search::FaultFilter, a1: simulation::trace::Injectable) -> bool { <search::FaultFilter>::reaches(a0, a1) }
fn item_1336(a0: &search::FaultFilter, a1: &program::Program, a2: program::StepId) -> bool { <search::FaultFilter>::fits(a0, a1, a2) }
fn item_1337(a0: &search::FaultFilter, a1: &program::FaultLocation) -> ::std::option::Option<program::Fault> { <search::FaultFilter>::fault_at(a0, a1) }
fn item_1338(a0: &search::FaultFilter, a1: program::StepName) -> program::FaultLocation { <search::FaultFilter>::location(a0, a1) }
fn item_1339() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<search::FaultFilter>(); }
fn item_1340(value: search::FaultKind) -> program::FaultKind { value }
fn item_1341() { let _: &usize = &search::KEPT_MAX; }
fn item_1342(value: search::Outcome) -> search::TriedSet { value }
fn item_1343(value: &search::PointCount) { match value { search::PointCount { holding, points } => { let _: &usize = holding; let _: &usize = points; } } }
fn item_1344() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<search::PointCount>(); }
fn item_1345(value: search::Progress) -> search::SearchProgress { value }
fn item_1346(value: search::Question) -> search::SearchQuery { value }
fn item_1347(value: &search::Reordering) { match value { search::Reordering { at, delays } => { let _: &value::Millis = at; let _: &::std::vec::Vec<program::Fault> = delays; } } }
fn item_1348() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<search::Reordering>(); }
fn item_1349(value: &search::Search) { match value { search::Search { .. } => { } } }
fn item_1350(a0: ::std::rc::Rc<program::Scenario>, a1: search::SearchQuery) -> search::Search { <search::Search>::new(a0, a1) }
fn item_1351(a0: search::Search, a1: ::std::ops::Range<u32>) -> search::Search { <search::Search>::first_fault_within(a0, a1) }
fn item_1352(a0: &search::Search) -> search::SearchProgress { <search::Search>::progress(a0) }
fn item_1353(a0: &search::Search) -> Verdict { <search::Search>::verdict(a0) }
fn item_1354(a0: &search::Search) -> u64 { <search::Search>::work_done(a0) }
fn item_1355(a0: &mut search::Search, a1: u64, a2: &mut (dyn ::std::ops::FnMut(&search::TriedSet))) -> ::std::option::Option<search::SearchAnswer> { <search::Search>::advance(a0, a1, a2) }
fn item_1356(a0: &mut search::Search, a1: u64, a2: &mut (dyn ::std::ops::FnMut(&search::TriedSet))) -> ::std::option::Option<search::SearchAnswer> { <search::Search>::go_on(a0, a1, a2) }
fn item_1357(value: &search::SearchAnswer) { match value { search::SearchAnswer::Broken { 0: _0 } => { let _: &search::TriedSet = _0; }
    search::SearchAnswer::None { up_to } => { let _: &usize = up_to; }
    search::SearchAnswer::Tried { up_to } => { let _: &usize = up_to; }
    search::SearchAnswer::Full { up_to } => { let _: &usize = up_to; } } }
fn item_1358() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<search::SearchAnswer>(); }
fn item_1359(value: &search::SearchProgress) { match value { search::SearchProgress { faults, done, of, sets, runs, recognised, broken, cut } => { let _: &usize = faults; let _: &u64 = done; let _: &u64 = of; let _: &u64 = sets; let _: &u64 = runs; let _: &u64 = recognised; let _: &u64 = broken; let _: &u64 = cut; } } }
fn item_1360() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<search::SearchProgress>(); }
fn item_1361(value: &search::SearchQuery) { match value { search::SearchQuery { filters, among, faults_min, faults_max, standing, orders, events_max, whole } => { let _: &::std::vec::Vec<search::FaultFilter> = filters; let _: &::std::option::Option<::std::rc::Rc<::std::collections::BTreeSet<program::FaultLocation>>> = among; let _: &usize = faults_min; let _: &usize = faults_max; let _: &::std::vec::Vec<program::Fault> = standing; let _: &bool = orders; let _: &u32 = events_max; let _: &bool = whole; } } }
fn item_1362(a0: ::std::vec::Vec<search::FaultFilter>, a1: u32) -> search::SearchQuery { <search::SearchQuery>::singles(a0, a1) }
fn item_1363() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<search::SearchQuery>(); }
fn item_1364(value: &search::SearchStage) { match value { search::SearchStage::Starting => { }
    search::SearchStage::Running => { }
    search::SearchStage::Paused => { }
    search::SearchStage::Answered => { }
    search::SearchStage::Cancelled => { }
    search::SearchStage::Edited => { }
    search::SearchStage::Failed { 0: _0 } => { let _: &::std::string::String = _0; } } }
fn item_1365(a0: &search::SearchStage) -> bool { <search::SearchStage>::is_over(a0) }
fn item_1366() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<search::SearchStage>(); }
fn item_1367(value: search::Swap) -> search::Reordering { value }
fn item_1368(value: &search::SweptPoint) { match value { search::SweptPoint { point, also, verdict, worst } => { let _: &program::Point = point; let _: &::std::option::Option<program::Point> = also; let _: &::std::option::Option<Verdict> = verdict; let _: &::std::option::Option<::std::rc::Rc<verdict::Finding>> = worst; } } }
fn item_1369() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<search::SweptPoint>(); }
fn item_1370(value: &search::TriedSet) { match value { search::TriedSet { faults, order, verdict, worst } => { let _: &::std::vec::Vec<program::Fault> = faults; let _: &::std::vec::Vec<search::Reordering> = order; let _: &Verdict = verdict; let _: &::std::option::Option<::std::rc::Rc<verdict::Finding>> = worst; } } }
fn item_1371(a0: &search::TriedSet) -> ::std::vec::Vec<program::Fault> { <search::TriedSet>::faults_in_order(a0) }
fn item_1372(a0: &search::TriedSet) -> ::std::option::Option<FindingKind> { <search::TriedSet>::kind(a0) }
fn item_1373() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<search::TriedSet>(); }
fn item_1374(a0: &program::Scenario) -> ::std::vec::Vec<::std::vec::Vec<program::Relation>> { search::compared(a0) }
fn item_1375(a0: u32) -> u32 { search::events_with_fault(a0) }
fn item_1376(a0: &[program::Fault]) -> ::std::vec::Vec<program::Fault> { search::kept_in_sweeps(a0) }
fn item_1377(value: &share::Answer) { match value { share::Answer { text, scenario, trace, assessment, undisturbed, columns, sweep } => { let _: &::std::string::String = text; let _: &::std::rc::Rc<program::Scenario> = scenario; let _: &simulation::Trace = trace; let _: &verdict::Assessment = assessment; let _: &::std::option::Option<search::CrashSweep> = sweep; } } }
fn item_1378(a0: &str, a1: program::Scenario, a2: u32) -> share::Answer { <share::Answer>::of(a0, a1, a2) }
fn item_1379(a0: share::Answer, a1: u32) -> share::Answer { <share::Answer>::with_breaking_crash(a0, a1) }
fn item_1380(a0: &share::Answer) -> bool { <share::Answer>::can_break(a0) }
fn item_1381(a0: &share::Answer) -> ::std::vec::Vec<program::Fault> { <share::Answer>::faults(a0) }
fn item_1382(a0: &share::Answer) -> ::std::option::Option<model::draft::Draft> { <share::Answer>::draft(a0) }
fn item_1383(a0: &share::Answer, a1: texts::Language) -> ::std::string::String { <share::Answer>::title(a0, a1) }
fn item_1384(a0: &share::Answer, a1: texts::Language) -> ::std::string::String { <share::Answer>::about(a0, a1) }
fn item_1385(a0: &share::Answer, a1: texts::Language) -> ::std::string::String { <share::Answer>::sentence(a0, a1) }
fn item_1386(a0: &share::Answer, a1: texts::Language) -> ::std::string::String { <share::Answer>::numbers(a0, a1) }
fn item_1387(a0: &share::Answer, a1: texts::Language) -> ::std::string::String { <share::Answer>::fault_sentence(a0, a1) }
fn item_1388(a0: &share::Answer, a1: texts::Language) -> ::std::string::String { <share::Answer>::why(a0, a1) }
fn item_1389(a0: &share::Answer, a1: texts::Language) -> ::std::string::String { <share::Answer>::crashed_services(a0, a1) }
fn item_1390(a0: &share::Answer, a1: texts::Language) -> ::std::string::String { <share::Answer>::crash_points(a0, a1) }
fn item_1391(a0: &share::Answer, a1: texts::Language) -> ::std::option::Option<::std::string::String> { <share::Answer>::kept_faults(a0, a1) }
fn item_1392(value: &share::AnswerTask) { match value { share::AnswerTask { answer, holding, .. } => { let _: &share::Answer = answer; let _: &::std::option::Option<share::HoldingDesign> = holding; } } }
fn item_1393(a0: share::Answer, a1: ::std::vec::Vec<::std::rc::Rc<program::Scenario>>, a2: u32, a3: texts::Language) -> share::AnswerTask { <share::AnswerTask>::new(a0, a1, a2, a3) }
fn item_1394(a0: &str, a1: program::Scenario, a2: ::std::vec::Vec<::std::rc::Rc<program::Scenario>>, a3: u32, a4: texts::Language) -> share::AnswerTask { <share::AnswerTask>::finished(a0, a1, a2, a3, a4) }
fn item_1395<'own>(a0: &'own share::AnswerTask) -> ::std::option::Option<&'own repair::Repair> { <share::AnswerTask>::repair(a0) }
fn item_1396<'own>(a0: &'own share::AnswerTask) -> &'own share::DesignNotes { <share::AnswerTask>::notes(a0) }
fn item_1397(a0: &mut share::AnswerTask, a1: u64) -> bool { <share::AnswerTask>::advance(a0, a1) }
fn item_1398(value: &share::CellResult) { match value { share::CellResult::Absent => { }
    share::CellResult::Open => { }
    share::CellResult::Tried { 0: _0 } => { let _: &Verdict = _0; } } }
fn item_1399() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<share::CellResult>(); }
fn item_1400(value: &share::ChangeNote) { match value { share::ChangeNote { text, difference, .. } => { let _: &::std::string::String = text; let _: &::std::vec::Vec<repair::DiffLine> = difference; } } }
fn item_1401(a0: (&str, search::PointCount), a1: (&str, search::PointCount), a2: &[::std::string::String], a3: texts::Language) -> share::ChangeNote { <share::ChangeNote>::made(a0, a1, a2, a3) }
fn item_1402() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<share::ChangeNote>(); }
fn item_1403(value: &share::Comment) { match value { share::Comment { verdict, title, body, diagram, tried, link } => { let _: &::std::string::String = verdict; let _: &::std::string::String = title; let _: &::std::string::String = body; let _: &mermaid::RunDiagram = diagram; let _: &::std::string::String = tried; let _: &share::CommentLink = link; } } }
fn item_1404(a0: &share::Answer, a1: ::std::option::Option<&share::HoldingDesign>, a2: ::std::option::Option<&repair::Repair>, a3: mermaid::RunDiagram, a4: share::CommentLink, a5: texts::Language) -> share::Comment { <share::Comment>::new(a0, a1, a2, a3, a4, a5) }
fn item_1405(a0: share::Comment, a1: &share::DesignNotes) -> share::Comment { <share::Comment>::with_assumptions(a0, a1) }
fn item_1406(a0: &share::Comment, a1: texts::Language) -> ::std::string::String { <share::Comment>::markdown(a0, a1) }
fn item_1407(a0: &share::Comment, a1: &[share::ChangeNote], a2: texts::Language) -> ::std::string::String { <share::Comment>::markdown_with(a0, a1, a2) }
fn item_1408() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<share::Comment>(); }
fn item_1409(value: &share::CommentLink) { match value { share::CommentLink::Address { 0: _0 } => { let _: &::std::string::String = _0; }
    share::CommentLink::Command { 0: _0 } => { let _: &::std::string::String = _0; }
    share::CommentLink::Missing { 0: _0 } => { let _: &::std::string::String = _0; } } }
fn item_1410() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<share::CommentLink>(); }
fn item_1411(value: &share::DesignNotes) { match value { share::DesignNotes { assumptions, other_assumptions, changes, .. } => { let _: &::std::vec::Vec<::std::string::String> = assumptions; let _: &::std::vec::Vec<::std::string::String> = other_assumptions; let _: &::std::vec::Vec<share::ChangeNote> = changes; } } }
fn item_1412() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<share::DesignNotes>(); }
fn item_1413(value: &share::HoldingDesign) { match value { share::HoldingDesign { title, points } => { let _: &::std::string::String = title; let _: &usize = points; } } }
fn item_1414(a0: &[::std::rc::Rc<program::Scenario>], a1: u32, a2: texts::Language) -> ::std::option::Option<share::HoldingDesign> { <share::HoldingDesign>::first(a0, a1, a2) }
fn item_1415(a0: &program::Scenario, a1: usize, a2: texts::Language) -> share::HoldingDesign { <share::HoldingDesign>::new(a0, a1, a2) }
fn item_1416() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<share::HoldingDesign>(); }
fn item_1417(value: &share::MatrixPicture) { match value { share::MatrixPicture { columns, rows } => { let _: &::std::vec::Vec<(::std::string::String, ::std::string::String)> = columns; let _: &::std::vec::Vec<share::PictureRow> = rows; } } }
fn item_1418() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<share::MatrixPicture>(); }
fn item_1419(value: &share::PictureRow) { match value { share::PictureRow { title, cells, holding } => { let _: &::std::string::String = title; let _: &::std::vec::Vec<share::CellResult> = cells; let _: &(usize, usize) = holding; } } }
fn item_1420() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<share::PictureRow>(); }
fn item_1421(value: &share::Theme) { match value { share::Theme::Light => { }
    share::Theme::Dark => { } } }
fn item_1422(a0: share::Theme) { <share::Theme>::colours(a0); }
fn item_1423(a0: share::Theme) -> export::picture::Palette { <share::Theme>::palette(a0) }
fn item_1424() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<share::Theme>(); }
fn item_1425() { let _: &&str = &share::icons::CHECK; }
fn item_1426() { let _: &&str = &share::icons::CROSS; }
fn item_1427() { let _: &&str = &share::icons::QUESTION; }
fn item_1428() { let _: &&str = &share::icons::RESTART; }
fn item_1429(a0: program::FaultKind) -> &'static str { share::icons::fault(a0) }
fn item_1430(a0: &str) -> ::std::string::String { share::markdown::code(a0) }
fn item_1431(a0: &str) -> ::std::string::String { share::markdown::escaped(a0) }
fn item_1432(a0: &share::MatrixPicture, a1: share::Theme, a2: texts::Language) -> ::std::string::String { share::matrix_picture(a0, a1, a2) }
fn item_1433(a0: &share::Answer, a1: share::Theme, a2: texts::Language) -> ::std::string::String { share::picture(a0, a1, a2) }
fn item_1434(a0: &mermaid::RunDiagram, a1: share::Theme) -> ::std::string::String { share::sequence_picture(a0, a1) }
fn item_1435(a0: repair::LineChange) -> char { share::sign(a0) }
fn item_1436(a0: &str, a1: ::std::option::Option<&program::Point>) -> ::std::string::String { share::with_only_crash(a0, a1) }
fn item_1437<T>(value: shared::Shared<T>) -> copy_on_write::CopyOnWrite<T> { value }
fn item_1438(value: &simulation::Attempts) { match value { simulation::Attempts { everything, .. } => { let _: &bool = everything; } } }
fn item_1439(a0: &mut simulation::Attempts, a1: u16, a2: u64) { <simulation::Attempts>::add_message(a0, a1, a2); }
fn item_1440(a0: &mut simulation::Attempts, a1: u16, a2: u16, a3: u64) { <simulation::Attempts>::add_row(a0, a1, a2, a3); }
fn item_1441(a0: &simulation::Attempts, a1: u16, a2: u16, a3: u64, a4: &value::Row) -> bool { <simulation::Attempts>::has_row(a0, a1, a2, a3, a4) }
fn item_1442(a0: &simulation::Attempts, a1: u16, a2: u64) -> bool { <simulation::Attempts>::has_message(a0, a1, a2) }
fn item_1443() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq>() {} has::<simulation::Attempts>(); }
fn item_1444(value: &simulation::ChangedRow) { match value { simulation::ChangedRow { relation, identity, row } => { let _: &program::Relation = relation; let _: &u64 = identity; let _: &::std::option::Option<value::Row> = row; } } }
fn item_1445() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<simulation::ChangedRow>(); }
fn item_1446(value: simulation::Counts) -> simulation::ExplorationCounts { value }
fn item_1447() { let _: &value::Millis = &simulation::DURATION_DEFAULT; }
fn item_1448() { let _: &u32 = &simulation::EVENTS_MAX; }
fn item_1449(value: simulation::Enough) -> simulation::ExplorationControl { value }
fn item_1450(value: &simulation::Entry) { match value { simulation::Entry { relation, identity } => { let _: &program::Relation = relation; let _: &u64 = identity; } } }
fn item_1451(a0: u16, a1: u32) -> simulation::Entry { <simulation::Entry>::message(a0, a1) }
fn item_1452() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<simulation::Entry>(); }
fn item_1453(value: &simulation::ExplorationControl) { match value { simulation::ExplorationControl::No => { }
    simulation::ExplorationControl::Yes => { } } }
fn item_1454() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::ExplorationControl>(); }
fn item_1455(value: &simulation::ExplorationCounts) { match value { simulation::ExplorationCounts { runs, recognised, expanded, worlds, work } => { let _: &u64 = runs; let _: &u64 = recognised; let _: &u64 = expanded; let _: &usize = worlds; let _: &u64 = work; } } }
fn item_1456() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::ExplorationCounts>(); }
fn item_1457(value: &simulation::ExplorationPlan) { match value { simulation::ExplorationPlan { filters, among, faults, standing, events_max, compared, orders, reduce, recognise } => { let _: &::std::vec::Vec<search::FaultFilter> = filters; let _: &::std::option::Option<::std::rc::Rc<::std::collections::BTreeSet<program::FaultLocation>>> = among; let _: &usize = faults; let _: &::std::vec::Vec<program::Fault> = standing; let _: &u32 = events_max; let _: &::std::vec::Vec<::std::vec::Vec<program::Relation>> = compared; let _: &bool = orders; let _: &bool = reduce; let _: &bool = recognise; } } }
fn item_1458() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<simulation::ExplorationPlan>(); }
fn item_1459<V>(value: &simulation::ExploredSet<V>) { match value { simulation::ExploredSet { faults, order, result } => { let _: &::std::vec::Vec<program::Fault> = faults; let _: &::std::vec::Vec<search::Reordering> = order; let _: &V = result; } } }
fn item_1460<V>(value: &simulation::Explorer<V>) { match value { simulation::Explorer { .. } => { } } }
fn item_1461<V: ::std::clone::Clone>(a0: &::std::rc::Rc<program::Program>, a1: simulation::ExplorationPlan) -> simulation::Explorer<V> { <simulation::Explorer<V>>::new(a0, a1) }
fn item_1462<V: ::std::clone::Clone>(a0: &mut simulation::Explorer<V>, a1: ::std::ops::Range<u32>) { <simulation::Explorer<V>>::limit_first_fault(a0, a1); }
fn item_1463<V: ::std::clone::Clone>(a0: &simulation::Explorer<V>) -> simulation::ExplorationCounts { <simulation::Explorer<V>>::counts(a0) }
fn item_1464<V: ::std::clone::Clone>(a0: &mut simulation::Explorer<V>, a1: usize) { <simulation::Explorer<V>>::begin_anew(a0, a1); }
fn item_1465<V: ::std::clone::Clone>(a0: &simulation::Explorer<V>) -> bool { <simulation::Explorer<V>>::is_full(a0) }
fn item_1466<V: ::std::clone::Clone>(a0: &mut simulation::Explorer<V>, a1: u64, a2: &mut (dyn ::std::ops::FnMut(&simulation::World, simulation::trace::Ended) -> V), a3: &mut (dyn ::std::ops::FnMut(&simulation::ExploredSet<V>) -> simulation::ExplorationControl)) -> bool { <simulation::Explorer<V>>::advance(a0, a1, a2, a3) }
fn item_1467<V: ::std::clone::Clone>(a0: &mut simulation::Explorer<V>, a1: u64, a2: &mut (dyn ::std::ops::FnMut(&simulation::World, simulation::trace::Ended) -> V), a3: &mut (dyn ::std::ops::FnMut(&simulation::ExploredSet<V>) -> simulation::ExplorationControl)) -> bool { <simulation::Explorer<V>>::go_on(a0, a1, a2, a3) }
fn item_1468(value: simulation::FaultKind) -> program::FaultKind { value }
fn item_1469<V>(value: simulation::Found<V>) -> simulation::ExploredSet<V> { value }
fn item_1470<'a>(value: simulation::Held<'a>) -> broker::HeldMessage<'a> { value }
fn item_1471<'a>(value: simulation::Holder<'a>) -> broker::TransactionOwner<'a> { value }
fn item_1472(value: &simulation::InjectionSite) { match value { simulation::InjectionSite::BetweenSteps => { }
    simulation::InjectionSite::InFlight => { }
    simulation::InjectionSite::Request => { } } }
fn item_1473() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<simulation::InjectionSite>(); }
fn item_1474(value: &simulation::Instance) { match value { simulation::Instance { service, number, life, up, paused_until, shutdown, memory, .. } => { let _: &u16 = service; let _: &u16 = number; let _: &u32 = life; let _: &bool = up; let _: &value::Millis = paused_until; let _: &::std::option::Option<simulation::Shutdown> = shutdown; let _: &::std::rc::Rc<::std::vec::Vec<value::Value>> = memory; } } }
fn item_1475() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<simulation::Instance>(); }
fn item_1476(value: &simulation::Lineage) { match value { simulation::Lineage { moved, events, .. } => { let _: &::std::collections::BTreeMap<simulation::Entry, simulation::Source> = moved; let _: &fact::EventId = events; } } }
fn item_1477() { let _: &u32 = &<simulation::Lineage>::EVENTS_MAX; }
fn item_1478(a0: &simulation::Trace) -> simulation::Lineage { <simulation::Lineage>::of(a0) }
fn item_1479<'own>(a0: &'own simulation::Lineage, a1: fact::EventId) -> ::std::option::Option<&'own simulation::StepSources> { <simulation::Lineage>::step(a0, a1) }
fn item_1480<'own>(a0: &'own simulation::Lineage, a1: program::InstanceId, a2: fact::EventId) -> &'own [simulation::Source] { <simulation::Lineage>::held(a0, a1, a2) }
fn item_1481() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default>() {} has::<simulation::Lineage>(); }
fn item_1482(value: &simulation::Pass) { match value { simulation::Pass { instance, began_by, message, caller, call, is_kept, steps, end } => { let _: &program::InstanceId = instance; let _: &::std::option::Option<fact::EventId> = began_by; let _: &::std::option::Option<(u16, u64)> = message; let _: &::std::option::Option<usize> = caller; let _: &::std::option::Option<fact::EventId> = call; let _: &bool = is_kept; let _: &::std::vec::Vec<fact::EventId> = steps; let _: &simulation::PassOutcome = end; } } }
fn item_1483(a0: &simulation::Pass) -> fact::EventId { <simulation::Pass>::began_at(a0) }
fn item_1484() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<simulation::Pass>(); }
fn item_1485(value: &simulation::PassOutcome) { match value { simulation::PassOutcome::Done => { }
    simulation::PassOutcome::Failed { 0: _0 } => { let _: &fact::EventId = _0; }
    simulation::PassOutcome::ProcessEnded { 0: _0 } => { let _: &fact::EventId = _0; }
    simulation::PassOutcome::Running { 0: _0 } => { let _: &::std::option::Option<u16> = _0; } } }
fn item_1486() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::PassOutcome>(); }
fn item_1487(value: simulation::Plan) -> simulation::ExplorationPlan { value }
fn item_1488<'a>(value: simulation::QueueState<'a>) -> &'a broker::Queue { value }
fn item_1489(value: &simulation::RunHistory) { match value { simulation::RunHistory { passes, .. } => { let _: &::std::vec::Vec<simulation::Pass> = passes; } } }
fn item_1490() { let _: &u32 = &<simulation::RunHistory>::EVENTS_MAX; }
fn item_1491(a0: &simulation::RunHistory, a1: fact::EventId) -> ::std::option::Option<usize> { <simulation::RunHistory>::pass_of(a0, a1) }
fn item_1492<'own>(a0: &'own simulation::RunHistory, a1: fact::EventId) -> ::std::option::Option<&'own simulation::StepDetail> { <simulation::RunHistory>::step(a0, a1) }
fn item_1493<'own>(a0: &'own simulation::RunHistory) -> impl ::std::iter::Iterator<Item = (fact::EventId, &'own simulation::StepDetail)> { <simulation::RunHistory>::steps(a0) }
fn item_1494<'a>(a0: &'a simulation::RunHistory, a1: &'a program::Program, a2: &'a simulation::World, a3: program::Relation, a4: u64) -> ::std::vec::Vec<simulation::UsedStatement<'a>> { <simulation::RunHistory>::statements_on(a0, a1, a2, a3, a4) }
fn item_1495() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default>() {} has::<simulation::RunHistory>(); }
fn item_1496(value: &simulation::RunInProgress) { match value { simulation::RunInProgress { .. } => { } } }
fn item_1497(a0: &::std::rc::Rc<program::Program>, a1: &[program::Fault], a2: u32) -> simulation::RunInProgress { <simulation::RunInProgress>::start(a0, a1, a2) }
fn item_1498(a0: &mut simulation::RunInProgress, a1: u64) -> bool { <simulation::RunInProgress>::advance(a0, a1) }
fn item_1499(a0: &simulation::RunInProgress) -> u64 { <simulation::RunInProgress>::work_done(a0) }
fn item_1500(a0: &simulation::RunInProgress) -> u32 { <simulation::RunInProgress>::events(a0) }
fn item_1501(a0: simulation::RunInProgress) -> simulation::Trace { <simulation::RunInProgress>::into_trace(a0) }
fn item_1502(a0: &mut simulation::RunInProgress, a1: u64) -> bool { <simulation::RunInProgress>::go_on(a0, a1) }
fn item_1503(value: simulation::Running) -> simulation::RunInProgress { value }
fn item_1504(value: &simulation::Shutdown) { match value { simulation::Shutdown { fault, until, restart, received } => { let _: &u16 = fault; let _: &value::Millis = until; let _: &::std::option::Option<value::Millis> = restart; let _: &bool = received; } } }
fn item_1505() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::Shutdown>(); }
fn item_1506(value: &simulation::Source) { match value { simulation::Source { at, entry } => { let _: &::std::option::Option<fact::EventId> = at; let _: &simulation::Entry = entry; } } }
fn item_1507() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<simulation::Source>(); }
fn item_1508(value: &simulation::StepDetail) { match value { simulation::StepDetail { pc, sent, found, changed } => { let _: &program::Pc = pc; let _: &::std::option::Option<value::Row> = sent; let _: &::std::vec::Vec<(program::Relation, u64)> = found; let _: &::std::vec::Vec<simulation::ChangedRow> = changed; } } }
fn item_1509() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq>() {} has::<simulation::StepDetail>(); }
fn item_1510(value: &simulation::StepSources) { match value { simulation::StepSources { arguments, round, trigger, returned, copied, .. } => { let _: &::std::vec::Vec<simulation::Source> = arguments; let _: &::std::vec::Vec<simulation::Source> = round; let _: &::std::vec::Vec<simulation::Source> = trigger; let _: &::std::option::Option<::std::vec::Vec<simulation::Entry>> = returned; let _: &::std::vec::Vec<(simulation::Entry, ::std::vec::Vec<simulation::Source>)> = copied; } } }
fn item_1511() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::default::Default + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::StepSources>(); }
fn item_1512(value: simulation::Swap) -> search::Reordering { value }
fn item_1513(value: simulation::TaskId) -> u32 { value }
fn item_1514(value: &simulation::Trace) { match value { simulation::Trace { program, events, crash_points, visits, struck, ended, ended_at, last, .. } => { let _: &::std::rc::Rc<program::Program> = program; let _: &::std::vec::Vec<simulation::trace::Event> = events; let _: &::std::vec::Vec<simulation::trace::CrashPoint> = crash_points; let _: &::std::vec::Vec<simulation::trace::StepOccurrence> = visits; let _: &::std::vec::Vec<::std::option::Option<fact::EventId>> = struck; let _: &simulation::trace::Ended = ended; let _: &value::Millis = ended_at; let _: &simulation::World = last; } } }
fn item_1515(a0: &simulation::Trace) -> ::std::string::String { <simulation::Trace>::canonical(a0) }
fn item_1516(a0: &simulation::Trace) -> ::std::string::String { <simulation::Trace>::hash(a0) }
fn item_1517<'own>(a0: &'own simulation::Trace) -> &'own simulation::RunHistory { <simulation::Trace>::history(a0) }
fn item_1518<'own>(a0: &'own simulation::Trace, a1: fact::EventId) -> ::std::option::Option<&'own program::Request> { <simulation::Trace>::request(a0, a1) }
fn item_1519(a0: &simulation::Trace, a1: fact::EventId) -> ::std::option::Option<simulation::Source> { <simulation::Trace>::followed(a0, a1) }
fn item_1520(a0: &simulation::Trace, a1: fact::EventId) -> ::std::option::Option<u16> { <simulation::Trace>::next_step(a0, a1) }
fn item_1521(a0: &simulation::Trace, a1: fact::EventId) -> simulation::World { <simulation::Trace>::world_at(a0, a1) }
fn item_1522<'own>(a0: &'own simulation::Trace) -> &'own [program::Fault] { <simulation::Trace>::faults(a0) }
fn item_1523(a0: &simulation::Trace) -> simulation::World { <simulation::Trace>::world_at_start(a0) }
fn item_1524(a0: &simulation::Trace) -> usize { <simulation::Trace>::cost(a0) }
fn item_1525<'own>(a0: &'own simulation::Trace) -> impl ::std::iter::Iterator<Item = usize> + 'own { <simulation::Trace>::not_reached(a0) }
fn item_1526() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<simulation::Trace>(); }
fn item_1527<'a>(value: &simulation::UsedStatement<'a>) { match value { simulation::UsedStatement { instance, step, statement, at, unmet } => { let _: &program::InstanceId = instance; let _: &u16 = step; let _: &&'a sql::Statement = statement; let _: &value::Millis = at; let _: &::std::vec::Vec<database::UnmetCondition> = unmet; } } }
fn item_1528() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<simulation::UsedStatement<'static>>(); }
fn item_1529(value: &simulation::World) { match value { simulation::World { .. } => { } } }
fn item_1530(a0: &simulation::World, a1: &program::Program) -> simulation::Attempts { <simulation::World>::attempts(a0, a1) }
fn item_1531(a0: &simulation::World, a1: &program::Program) -> ::std::string::String { <simulation::World>::canonical(a0, a1) }
fn item_1532(a0: &simulation::World) -> value::Millis { <simulation::World>::now(a0) }
fn item_1533(a0: &simulation::World) -> fact::EventId { <simulation::World>::event_count(a0) }
fn item_1534<'own>(a0: &'own simulation::World, a1: program::Relation) -> &'own fact::Log<fact::Fact> { <simulation::World>::facts(a0, a1) }
fn item_1535<'own>(a0: &'own simulation::World, a1: u16) -> &'own database::Database { <simulation::World>::database(a0, a1) }
fn item_1536(a0: &simulation::World, a1: u16, a2: u16) -> ::std::vec::Vec<(u64, value::Row)> { <simulation::World>::rows(a0, a1, a2) }
fn item_1537<'own>(a0: &'own simulation::World) -> impl ::std::iter::Iterator<Item = (u16, &'own value::Name)> { <simulation::World>::in_doubt(a0) }
fn item_1538<'own>(a0: &'own simulation::World) -> impl ::std::iter::Iterator<Item = (u16, &'own value::Name)> { <simulation::World>::brokers_in_doubt(a0) }
fn item_1539(a0: &simulation::World, a1: u16) -> ::std::vec::Vec<broker::GroupState> { <simulation::World>::groups(a0, a1) }
fn item_1540<'own>(a0: &'own simulation::World, a1: u16) -> impl ::std::iter::Iterator<Item = broker::HeldMessage<'own>> { <simulation::World>::held(a0, a1) }
fn item_1541(a0: &simulation::World, a1: u16, a2: u16) -> ::std::vec::Vec<database::PendingRow> { <simulation::World>::pending(a0, a1, a2) }
fn item_1542(a0: &simulation::World, a1: simulation::TaskId) -> ::std::option::Option<program::InstanceId> { <simulation::World>::instance_of(a0, a1) }
fn item_1543<'own>(a0: &'own simulation::World, a1: u16) -> simulation::QueueState<'own> { <simulation::World>::queue(a0, a1) }
fn item_1544<'own>(a0: &'own simulation::World, a1: &program::Program, a2: u16) -> ::std::vec::Vec<&'own broker::Message> { <simulation::World>::dead_letters(a0, a1, a2) }
fn item_1545<'own>(a0: &'own simulation::World, a1: program::InstanceId) -> &'own simulation::Instance { <simulation::World>::instance(a0, a1) }
fn item_1546<'own>(a0: &'own simulation::World) -> impl ::std::iter::Iterator<Item = &'own simulation::Instance> { <simulation::World>::instances(a0) }
fn item_1547(a0: &simulation::World) -> ::std::vec::Vec<(program::InstanceId, u32, value::Millis)> { <simulation::World>::lock_waits(a0) }
fn item_1548<'own>(a0: &'own simulation::World) -> impl ::std::iter::Iterator<Item = bool> + 'own { <simulation::World>::strikes(a0) }
fn item_1549(a0: &simulation::World) -> bool { <simulation::World>::has_outage(a0) }
fn item_1550(a0: &simulation::World) -> bool { <simulation::World>::last_fault_has_struck(a0) }
fn item_1551(a0: &simulation::World) -> bool { <simulation::World>::has_overdue_request(a0) }
fn item_1552(a0: &simulation::World) -> bool { <simulation::World>::is_quiescent(a0) }
fn item_1553(a0: &simulation::World, a1: program::Party) -> ::std::option::Option<value::Millis> { <simulation::World>::down_until(a0, a1) }
fn item_1554(a0: &simulation::World, a1: &program::Program, a2: program::InstanceId) -> ::std::vec::Vec<(value::Name, value::Value)> { <simulation::World>::variables(a0, a1, a2) }
fn item_1555(a0: &simulation::World) -> ::std::vec::Vec<(program::InstanceId, u32, value::Millis)> { <simulation::World>::waits(a0) }
fn item_1556(a0: &simulation::World) -> bool { <simulation::World>::hangs(a0) }
fn item_1557(a0: &simulation::World) -> bool { <simulation::World>::rests(a0) }
fn item_1558() { fn has<T: ?Sized + verdict::Evidence + ::std::clone::Clone + ::std::fmt::Debug>() {} has::<simulation::World>(); }
fn item_1559(a0: u32) -> value::Millis { simulation::backoff(a0) }
fn item_1560(a0: &program::Program, a1: &simulation::World) -> (simulation::World, simulation::trace::Ended) { simulation::beyond_until(a0, a1) }
fn item_1561(a0: &program::Program) -> ::std::result::Result<(), (value::Name, expression::Failure)> { simulation::check(a0) }
fn item_1562(a0: &::std::rc::Rc<program::Program>, a1: &[program::Fault], a2: u32) -> (simulation::World, simulation::trace::Ended) { simulation::end_of(a0, a1, a2) }
fn item_1563(a0: &program::Program, a1: &simulation::Instance) -> ::std::string::String { simulation::instance_label(a0, a1) }
fn item_1564<'own>(a0: &'own program::Program, a1: program::Party) -> &'own str { simulation::party_name(a0, a1) }
fn item_1565(a0: &::std::rc::Rc<program::Program>, a1: &[program::Fault], a2: u32) -> simulation::Trace { simulation::run(a0, a1, a2) }
fn item_1566(a0: &::std::rc::Rc<program::Program>, a1: &[program::Fault], a2: &search::FaultFilter, a3: u32, a4: &mut (dyn ::std::ops::FnMut(&program::Fault, &simulation::World, simulation::trace::Ended))) { simulation::sweep(a0, a1, a2, a3, a4); }
fn item_1567(value: &simulation::trace::ClientChange) { match value { simulation::trace::ClientChange::WillRepeat => { }
    simulation::trace::ClientChange::BufferLost => { }
    simulation::trace::ClientChange::TransactionTimedOut => { } } }
fn item_1568() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::trace::ClientChange>(); }
fn item_1569(value: &simulation::trace::CrashPoint) { match value { simulation::trace::CrashPoint { point, next, instance, at, after, line } => { let _: &program::Point = point; let _: &::std::option::Option<(value::Name, u32)> = next; let _: &program::InstanceId = instance; let _: &value::Millis = at; let _: &::std::option::Option<fact::EventId> = after; let _: &u32 = line; } } }
fn item_1570(a0: &simulation::trace::CrashPoint) -> ::std::option::Option<program::Point> { <simulation::trace::CrashPoint>::also(a0) }
fn item_1571() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<simulation::trace::CrashPoint>(); }
fn item_1572(value: &simulation::trace::DisconnectReason) { match value { simulation::trace::DisconnectReason::Silence => { }
    simulation::trace::DisconnectReason::NoAck => { }
    simulation::trace::DisconnectReason::StaleHandle => { }
    simulation::trace::DisconnectReason::PartialCommit => { } } }
fn item_1573() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::trace::DisconnectReason>(); }
fn item_1574(value: &simulation::trace::Ended) { match value { simulation::trace::Ended::Rest => { }
    simulation::trace::Ended::Until => { }
    simulation::trace::Ended::Bound => { } } }
fn item_1575(a0: simulation::trace::Ended) -> &'static str { <simulation::trace::Ended>::name(a0) }
fn item_1576() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::trace::Ended>(); }
fn item_1577(value: &simulation::trace::Event) { match value { simulation::trace::Event { at, sent_at, replied_at, cause, instance, kind } => { let _: &value::Millis = at; let _: &value::Millis = sent_at; let _: &::std::option::Option<value::Millis> = replied_at; let _: &::std::option::Option<fact::EventId> = cause; let _: &::std::option::Option<program::InstanceId> = instance; let _: &simulation::trace::EventKind = kind; } } }
fn item_1578() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<simulation::trace::Event>(); }
fn item_1579(value: &simulation::trace::EventKind) { match value { simulation::trace::EventKind::Step { step, visit, line, outcome, message, orphan } => { let _: &u16 = step; let _: &u32 = visit; let _: &u32 = line; let _: &simulation::trace::StepOutcome = outcome; let _: &::std::option::Option<(u16, u32)> = message; let _: &bool = orphan; }
    simulation::trace::EventKind::Buffered { step, visit, line } => { let _: &u16 = step; let _: &u32 = visit; let _: &u32 = line; }
    simulation::trace::EventKind::GaveUp { step, visit, line } => { let _: &u16 = step; let _: &u32 = visit; let _: &u32 = line; }
    simulation::trace::EventKind::Delivery { queue, message, deliveries } => { let _: &u16 = queue; let _: &u32 = message; let _: &u32 = deliveries; }
    simulation::trace::EventKind::Followed { database, table, position } => { let _: &u16 = database; let _: &u16 = table; let _: &u32 = position; }
    simulation::trace::EventKind::RequestRefused { line } => { let _: &u32 = line; }
    simulation::trace::EventKind::Crash { fault, restart_at } => { let _: &::std::option::Option<u16> = fault; let _: &::std::option::Option<value::Millis> = restart_at; }
    simulation::trace::EventKind::Start => { }
    simulation::trace::EventKind::Restart => { }
    simulation::trace::EventKind::StopRequested { fault, until } => { let _: &u16 = fault; let _: &value::Millis = until; }
    simulation::trace::EventKind::Pause { fault, until } => { let _: &u16 = fault; let _: &value::Millis = until; }
    simulation::trace::EventKind::Resume => { }
    simulation::trace::EventKind::Exit { line, restart_at } => { let _: &::std::option::Option<u32> = line; let _: &::std::option::Option<value::Millis> = restart_at; }
    simulation::trace::EventKind::PassFailed { line, failure } => { let _: &u32 = line; let _: &::std::rc::Rc<expression::Failure> = failure; }
    simulation::trace::EventKind::LeaseEnded { queue, message } => { let _: &u16 = queue; let _: &u32 = message; }
    simulation::trace::EventKind::Returned { queue, message } => { let _: &u16 = queue; let _: &u32 = message; }
    simulation::trace::EventKind::Exhausted { queue, message, dead } => { let _: &u16 = queue; let _: &u32 = message; let _: &::std::option::Option<u16> = dead; }
    simulation::trace::EventKind::Expired { queue, message, dead } => { let _: &u16 = queue; let _: &u32 = message; let _: &::std::option::Option<u16> = dead; }
    simulation::trace::EventKind::Overflowed { queue, message, dead } => { let _: &u16 = queue; let _: &u32 = message; let _: &::std::option::Option<u16> = dead; }
    simulation::trace::EventKind::Copied { fault, queue, message } => { let _: &u16 = fault; let _: &u16 = queue; let _: &u32 = message; }
    simulation::trace::EventKind::HeldBack { fault, queue, message, until } => { let _: &u16 = fault; let _: &u16 = queue; let _: &u32 = message; let _: &value::Millis = until; }
    simulation::trace::EventKind::Discarded { destination, copy_of } => { let _: &program::Destination = destination; let _: &::std::option::Option<u32> = copy_of; }
    simulation::trace::EventKind::Dropped { queue, message, delivered } => { let _: &u16 = queue; let _: &u32 = message; let _: &bool = delivered; }
    simulation::trace::EventKind::Rebalanced { queue, group, generation, members } => { let _: &u16 = queue; let _: &u16 = group; let _: &u32 = generation; let _: &u32 = members; }
    simulation::trace::EventKind::Record { queue, message, change } => { let _: &u16 = queue; let _: &u32 = message; let _: &broker::RecordChange = change; }
    simulation::trace::EventKind::Client { broker, change } => { let _: &u16 = broker; let _: &simulation::trace::ClientChange = change; }
    simulation::trace::EventKind::Acknowledged { queue, message } => { let _: &u16 = queue; let _: &u32 = message; }
    simulation::trace::EventKind::Due { queue, message } => { let _: &u16 = queue; let _: &u32 = message; }
    simulation::trace::EventKind::Down { fault, party, until } => { let _: &u16 = fault; let _: &program::Party = party; let _: &value::Millis = until; }
    simulation::trace::EventKind::Up { party } => { let _: &program::Party = party; }
    simulation::trace::EventKind::Cut { fault, until } => { let _: &u16 = fault; let _: &value::Millis = until; }
    simulation::trace::EventKind::Healed => { }
    simulation::trace::EventKind::Disconnected { broker, reason } => { let _: &u16 = broker; let _: &simulation::trace::DisconnectReason = reason; }
    simulation::trace::EventKind::Idle { polls, until } => { let _: &u32 = polls; let _: &value::Millis = until; } } }
fn item_1580(a0: &simulation::trace::EventKind) -> ::std::option::Option<(u16, u32)> { <simulation::trace::EventKind>::message(a0) }
fn item_1581() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<simulation::trace::EventKind>(); }
fn item_1582(value: simulation::trace::Gap) -> simulation::trace::CrashPoint { value }
fn item_1583(value: simulation::trace::Hangup) -> simulation::trace::DisconnectReason { value }
fn item_1584(value: &simulation::trace::Injectable) { match value { simulation::trace::Injectable::Whole => { }
    simulation::trace::Injectable::Local => { }
    simulation::trace::Injectable::Renewal => { }
    simulation::trace::Injectable::Answer => { } } }
fn item_1585() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::trace::Injectable>(); }
fn item_1586(value: simulation::trace::Outcome) -> simulation::trace::StepOutcome { value }
fn item_1587(value: simulation::trace::Reach) -> simulation::trace::Injectable { value }
fn item_1588(value: &simulation::trace::StepOccurrence) { match value { simulation::trace::StepOccurrence { step, injectable, party } => { let _: &program::StepId = step; let _: &simulation::trace::Injectable = injectable; let _: &::std::option::Option<program::Party> = party; } } }
fn item_1589() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<simulation::trace::StepOccurrence>(); }
fn item_1590(value: &simulation::trace::StepOutcome) { match value { simulation::trace::StepOutcome::Ok => { }
    simulation::trace::StepOutcome::Rows { 0: _0 } => { let _: &u32 = _0; }
    simulation::trace::StepOutcome::Held => { }
    simulation::trace::StepOutcome::Failed { 0: _0 } => { let _: &::std::rc::Rc<expression::Failure> = _0; }
    simulation::trace::StepOutcome::RequestLost { fault } => { let _: &u16 = fault; }
    simulation::trace::StepOutcome::ReplyLost { fault } => { let _: &u16 = fault; } } }
fn item_1591() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<simulation::trace::StepOutcome>(); }
fn item_1592(value: simulation::trace::Visit) -> simulation::trace::StepOccurrence { value }
fn item_1593<User: sorting::Inserting, C: ::std::default::Default + ::std::iter::Extend<<User as ::std::iter::Iterator>::Item>>(a0: User) -> C { <User as sorting::Inserting>::inserted::<C>(a0) }
fn item_1594<User: sorting::Sorting<T>, T>(a0: &mut User, a1: impl ::std::ops::FnMut(&T, &T) -> ::std::cmp::Ordering) { <User as sorting::Sorting<T>>::arrange_by(a0, a1); }
fn item_1595<User: sorting::Sorting<T>, T>(a0: &mut User) where T: ::std::cmp::Ord { <User as sorting::Sorting<T>>::arrange(a0); }
fn item_1596<User: sorting::Sorting<T>, T, K: ::std::cmp::Ord>(a0: &mut User, a1: impl ::std::ops::FnMut(&T) -> K) { <User as sorting::Sorting<T>>::arrange_by_key::<K>(a0, a1); }
fn item_1597() { struct User; impl<T> sorting::Sorting<T> for User { fn arrange_by(self: &mut Self, _: impl ::std::ops::FnMut(&T, &T) -> ::std::cmp::Ordering) { any() } } }
fn item_1598(value: &sql::Check) { match value { sql::Check { violation, condition } => { let _: &value::Name = violation; let _: &expression::Expr = condition; } } }
fn item_1599() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<sql::Check>(); }
fn item_1600(value: &sql::Column) { match value { sql::Column { name, kind, not_null, enum_type, default } => { let _: &value::Name = name; let _: &expression::SqlType = kind; let _: &bool = not_null; let _: &::std::option::Option<::std::rc::Rc<sql::EnumType>> = enum_type; let _: &sql::Default = default; } } }
fn item_1601() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<sql::Column>(); }
fn item_1602(value: &sql::ConflictUpdate) { match value { sql::ConflictUpdate { set, filter } => { let _: &::std::vec::Vec<(u16, expression::Expr)> = set; let _: &::std::option::Option<expression::Expr> = filter; } } }
fn item_1603() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::ConflictUpdate>(); }
fn item_1604(value: &sql::DatabaseSchema) { match value { sql::DatabaseSchema { name, tables, initial, has_transaction_ids } => { let _: &value::Name = name; let _: &::std::vec::Vec<sql::TableSchema> = tables; let _: &::std::vec::Vec<sql::Insert> = initial; let _: &bool = has_transaction_ids; } } }
fn item_1605() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<sql::DatabaseSchema>(); }
fn item_1606(value: &sql::Default) { match value { sql::Default::Null => { }
    sql::Default::Expr { 0: _0 } => { let _: &expression::Expr = _0; }
    sql::Default::Serial => { } } }
fn item_1607() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<sql::Default>(); }
fn item_1608(value: &sql::Delete) { match value { sql::Delete { table, join, filter, returning } => { let _: &u16 = table; let _: &::std::option::Option<::std::rc::Rc<sql::Join>> = join; let _: &::std::option::Option<expression::Expr> = filter; let _: &::std::option::Option<sql::Items> = returning; } } }
fn item_1609() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::Delete>(); }
fn item_1610(value: &sql::EnumType) { match value { sql::EnumType { name, labels } => { let _: &value::Name = name; let _: &::std::vec::Vec<value::Name> = labels; } } }
fn item_1611(a0: &sql::EnumType, a1: &str) -> ::std::result::Result<usize, expression::Failure> { <sql::EnumType>::position(a0, a1) }
fn item_1612() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::EnumType>(); }
fn item_1613(value: &sql::Insert) { match value { sql::Insert { table, columns, rows, select, on_conflict, returning } => { let _: &u16 = table; let _: &::std::vec::Vec<u16> = columns; let _: &::std::vec::Vec<::std::vec::Vec<expression::Expr>> = rows; let _: &::std::option::Option<::std::rc::Rc<sql::Select>> = select; let _: &::std::option::Option<sql::OnConflict> = on_conflict; let _: &::std::option::Option<sql::Items> = returning; } } }
fn item_1614() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::Insert>(); }
fn item_1615(value: &sql::Isolation) { match value { sql::Isolation::ReadCommitted => { }
    sql::Isolation::RepeatableRead => { }
    sql::Isolation::Serializable => { } } }
fn item_1616() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<sql::Isolation>(); }
fn item_1617(value: &sql::Items) { match value { sql::Items { names, exprs, aggregates } => { let _: &::std::rc::Rc<[value::Name]> = names; let _: &::std::vec::Vec<expression::Expr> = exprs; let _: &bool = aggregates; } } }
fn item_1618() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::Items>(); }
fn item_1619(value: &sql::Join) { match value { sql::Join { parts, names } => { let _: &::std::vec::Vec<sql::JoinPart> = parts; let _: &::std::rc::Rc<[value::Name]> = names; } } }
fn item_1620(a0: &sql::Join) -> impl ::std::iter::Iterator<Item = u16> { <sql::Join>::tables(a0) }
fn item_1621() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::Join>(); }
fn item_1622(value: &sql::JoinPart) { match value { sql::JoinPart { rows, start, width, on, optional, locked } => { let _: &sql::RowSource = rows; let _: &u16 = start; let _: &u16 = width; let _: &::std::option::Option<expression::Expr> = on; let _: &bool = optional; let _: &bool = locked; } } }
fn item_1623(a0: &sql::JoinPart) -> ::std::ops::Range<u16> { <sql::JoinPart>::columns(a0) }
fn item_1624() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::JoinPart>(); }
fn item_1625(value: &sql::LockStrength) { match value { sql::LockStrength::KeyShare => { }
    sql::LockStrength::Share => { }
    sql::LockStrength::NoKeyUpdate => { }
    sql::LockStrength::Update => { } } }
fn item_1626() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord + ::std::hash::Hash>() {} has::<sql::LockStrength>(); }
fn item_1627(value: &sql::LockWait) { match value { sql::LockWait::Wait => { }
    sql::LockWait::NoWait => { }
    sql::LockWait::SkipLocked => { } } }
fn item_1628() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<sql::LockWait>(); }
fn item_1629() { let _: &u16 = &sql::NO_TABLE; }
fn item_1630(value: &sql::OnConflict) { match value { sql::OnConflict { unique, update } => { let _: &::std::option::Option<u16> = unique; let _: &::std::option::Option<sql::ConflictUpdate> = update; } } }
fn item_1631() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::OnConflict>(); }
fn item_1632(value: &sql::OrderBy) { match value { sql::OrderBy { expr, descending } => { let _: &expression::Expr = expr; let _: &bool = descending; } } }
fn item_1633() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::OrderBy>(); }
fn item_1634(value: sql::Parameters) -> ::std::rc::Rc<[value::Value]> { value }
fn item_1635(value: &sql::ParentKey) { match value { sql::ParentKey { table, unique, on_delete, on_update } => { let _: &u16 = table; let _: &u16 = unique; let _: &sql::ReferentialAction = on_delete; let _: &sql::ReferentialAction = on_update; } } }
fn item_1636() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<sql::ParentKey>(); }
fn item_1637(value: &sql::ReferentialAction) { match value { sql::ReferentialAction::NoAction => { }
    sql::ReferentialAction::Restrict => { }
    sql::ReferentialAction::Cascade => { }
    sql::ReferentialAction::SetNull => { } } }
fn item_1638() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<sql::ReferentialAction>(); }
fn item_1639(value: &sql::RowLock) { match value { sql::RowLock { strength, wait } => { let _: &sql::LockStrength = strength; let _: &sql::LockWait = wait; } } }
fn item_1640() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::hash::Hash>() {} has::<sql::RowLock>(); }
fn item_1641(value: &sql::RowSource) { match value { sql::RowSource::Table { 0: _0 } => { let _: &u16 = _0; }
    sql::RowSource::Select { 0: _0 } => { let _: &::std::rc::Rc<sql::Select> = _0; }
    sql::RowSource::Union { 0: _0 } => { let _: &::std::rc::Rc<sql::Union> = _0; }
    sql::RowSource::WorkingTable => { }
    sql::RowSource::Step { 0: _0 } => { let _: &::std::rc::Rc<sql::Statement> = _0; }
    sql::RowSource::Unnest { 0: _0 } => { let _: &::std::vec::Vec<(expression::Expr, expression::SqlType)> = _0; } } }
fn item_1642() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::RowSource>(); }
fn item_1643(value: &sql::Select) { match value { sql::Select { table, join, items, filter, windows, order_by, limit, offset, lock } => { let _: &u16 = table; let _: &::std::option::Option<::std::rc::Rc<sql::Join>> = join; let _: &sql::Items = items; let _: &::std::option::Option<expression::Expr> = filter; let _: &::std::vec::Vec<sql::Window> = windows; let _: &::std::vec::Vec<sql::OrderBy> = order_by; let _: &::std::option::Option<expression::Expr> = limit; let _: &::std::option::Option<expression::Expr> = offset; let _: &::std::option::Option<sql::RowLock> = lock; } } }
fn item_1644<'own>(a0: &'own sql::Select) -> impl ::std::iter::Iterator<Item = &'own expression::Expr> { <sql::Select>::exprs(a0) }
fn item_1645<'own>(a0: &'own sql::Select) -> ::std::vec::Vec<&'own ::std::rc::Rc<sql::Select>> { <sql::Select>::selects(a0) }
fn item_1646(a0: &sql::Select) -> bool { <sql::Select>::reads_working_table(a0) }
fn item_1647() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::Select>(); }
fn item_1648(value: &sql::Statement) { match value { sql::Statement::Begin { 0: _0 } => { let _: &sql::Isolation = _0; }
    sql::Statement::Commit => { }
    sql::Statement::Rollback => { }
    sql::Statement::Savepoint { 0: _0 } => { let _: &value::Name = _0; }
    sql::Statement::RollbackTo { 0: _0 } => { let _: &value::Name = _0; }
    sql::Statement::PrepareTransaction { 0: _0 } => { let _: &expression::Expr = _0; }
    sql::Statement::CommitPrepared { 0: _0 } => { let _: &expression::Expr = _0; }
    sql::Statement::RollbackPrepared { 0: _0 } => { let _: &expression::Expr = _0; }
    sql::Statement::Select { 0: _0 } => { let _: &::std::rc::Rc<sql::Select> = _0; }
    sql::Statement::Insert { 0: _0 } => { let _: &sql::Insert = _0; }
    sql::Statement::Update { 0: _0 } => { let _: &sql::Update = _0; }
    sql::Statement::Delete { 0: _0 } => { let _: &sql::Delete = _0; }
    sql::Statement::With { 0: _0 } => { let _: &::std::rc::Rc<sql::With> = _0; } } }
fn item_1649<'own>(a0: &'own sql::Statement) -> ::std::vec::Vec<&'own expression::Expr> { <sql::Statement>::exprs(a0) }
fn item_1650<'own>(a0: &'own sql::Statement) -> ::std::vec::Vec<&'own ::std::rc::Rc<sql::Select>> { <sql::Statement>::selects(a0) }
fn item_1651<'own>(a0: &'own sql::Statement) -> ::std::vec::Vec<&'own sql::Statement> { <sql::Statement>::steps(a0) }
fn item_1652<'own>(a0: &'own sql::Statement) -> &'own sql::Statement { <sql::Statement>::main(a0) }
fn item_1653(a0: &sql::Statement, a1: &(dyn ::std::ops::Fn(expression::Function) -> bool)) -> bool { <sql::Statement>::calls(a0, a1) }
fn item_1654(a0: &sql::Statement) -> ::std::vec::Vec<u16> { <sql::Statement>::tables_read(a0) }
fn item_1655(a0: &sql::Statement) -> ::std::vec::Vec<u16> { <sql::Statement>::tables_written(a0) }
fn item_1656(a0: &sql::Statement) -> bool { <sql::Statement>::writes(a0) }
fn item_1657() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::Statement>(); }
fn item_1658(value: &sql::TableSchema) { match value { sql::TableSchema { name, names, columns, uniques, checks } => { let _: &value::Name = name; let _: &::std::rc::Rc<[value::Name]> = names; let _: &::std::vec::Vec<sql::Column> = columns; let _: &::std::vec::Vec<sql::Unique> = uniques; let _: &::std::vec::Vec<sql::Check> = checks; } } }
fn item_1659(a0: &sql::TableSchema, a1: &str) -> ::std::option::Option<u16> { <sql::TableSchema>::column(a0, a1) }
fn item_1660() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<sql::TableSchema>(); }
fn item_1661(value: &sql::Union) { match value { sql::Union { selects, all, recursive } => { let _: &::std::vec::Vec<::std::rc::Rc<sql::Select>> = selects; let _: &bool = all; let _: &bool = recursive; } } }
fn item_1662() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::Union>(); }
fn item_1663(value: &sql::Unique) { match value { sql::Unique { name, columns, primary, filter } => { let _: &value::Name = name; let _: &::std::vec::Vec<u16> = columns; let _: &bool = primary; let _: &::std::option::Option<expression::Expr> = filter; } } }
fn item_1664() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<sql::Unique>(); }
fn item_1665(value: &sql::Update) { match value { sql::Update { table, join, set, filter, returning } => { let _: &u16 = table; let _: &::std::option::Option<::std::rc::Rc<sql::Join>> = join; let _: &::std::vec::Vec<(u16, expression::Expr)> = set; let _: &::std::option::Option<expression::Expr> = filter; let _: &::std::option::Option<sql::Items> = returning; } } }
fn item_1666() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::Update>(); }
fn item_1667(value: &sql::Window) { match value { sql::Window { partition_by, order_by } => { let _: &::std::vec::Vec<expression::Expr> = partition_by; let _: &::std::vec::Vec<sql::OrderBy> = order_by; } } }
fn item_1668() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::Window>(); }
fn item_1669(value: &sql::With) { match value { sql::With { steps, main } => { let _: &::std::vec::Vec<::std::rc::Rc<sql::Statement>> = steps; let _: &usize = main; } } }
fn item_1670() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::hash::Hash>() {} has::<sql::With>(); }
fn item_1671(a0: u16, a1: &::std::option::Option<::std::rc::Rc<sql::Join>>) -> ::std::vec::Vec<u16> { sql::tables(a0, a1) }
fn item_1672(value: &text_error::TextError) { match value { text_error::TextError::Text { 0: _0 } => { let _: &language::Diagnostic = _0; }
    text_error::TextError::Rows { line, database, failure } => { let _: &u32 = line; let _: &value::Name = database; let _: &expression::Failure = failure; } } }
fn item_1673(a0: &text_error::TextError) -> u32 { <text_error::TextError>::line(a0) }
fn item_1674(a0: &text_error::TextError) -> u32 { <text_error::TextError>::column(a0) }
fn item_1675(a0: &text_error::TextError) -> u32 { <text_error::TextError>::length(a0) }
fn item_1676<'own>(a0: &'own text_error::TextError) -> ::std::option::Option<&'own language::Fix> { <text_error::TextError>::fix(a0) }
fn item_1677(a0: &text_error::TextError, a1: texts::Language) -> ::std::string::String { <text_error::TextError>::text(a0, a1) }
fn item_1678() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display>() {} has::<text_error::TextError>(); }
fn item_1679(a0: &str) -> ::std::result::Result<program::Scenario, ::std::vec::Vec<text_error::TextError>> { text_error::read(a0) }
fn item_1680(value: &texts::Grouped) { match value { texts::Grouped { .. } => { } } }
fn item_1681() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + texts::Number + ::std::fmt::Display>() {} has::<texts::Grouped>(); }
fn item_1682(value: &texts::Language) { match value { texts::Language::En => { }
    texts::Language::De => { } } }
fn item_1683() { let _: &[texts::Language; 2] = &<texts::Language>::ALL; }
fn item_1684(a0: texts::Language) -> &'static str { <texts::Language>::code(a0) }
fn item_1685(a0: &str) -> ::std::option::Option<texts::Language> { <texts::Language>::from_code(a0) }
fn item_1686(a0: texts::Language) -> &'static str { <texts::Language>::name(a0) }
fn item_1687() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord>() {} has::<texts::Language>(); }
fn item_1688<User: texts::Number>(a0: &User) -> u64 { <User as texts::Number>::value(a0) }
fn item_1689() { fn has<T: ?Sized + texts::Number>() {} has::<u32>(); }
fn item_1690() { fn has<T: ?Sized + texts::Number>() {} has::<usize>(); }
fn item_1691(a0: i64, a1: texts::Language) -> ::std::string::String { texts::duration(a0, a1) }
fn item_1692(a0: u64, a1: texts::Language) -> texts::Grouped { texts::grouped(a0, a1) }
fn item_1693(a0: i64, a1: texts::Language) -> ::std::string::String { texts::rough_duration(a0, a1) }
fn item_1694<'t, C: ::std::convert::AsRef<str>, T>(a0: &'t [(C, T)], a1: &str) -> ::std::option::Option<&'t T> { texts::translation::<C, T>(a0, a1) }
fn item_1695(value: &value::Duration) { match value { value::Duration { 0: _0 } => { let _: &value::Millis = _0; } } }
fn item_1696() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::fmt::Display>() {} has::<value::Duration>(); }
fn item_1697(value: value::Millis) -> i64 { value }
fn item_1698(value: value::Name) -> ::std::rc::Rc<str> { value }
fn item_1699(value: &value::Row) { match value { value::Row { .. } => { } } }
fn item_1700(a0: ::std::rc::Rc<[value::Name]>, a1: ::std::vec::Vec<value::Value>) -> value::Row { <value::Row>::new(a0, a1) }
fn item_1701<'own>(a0: &'own value::Row, a1: &str) -> ::std::option::Option<&'own value::Value> { <value::Row>::get(a0, a1) }
fn item_1702(a0: &value::Row, a1: &value::Row) -> bool { <value::Row>::is_same(a0, a1) }
fn item_1703<'own>(a0: &'own value::Row) -> &'own [value::Value] { <value::Row>::values(a0) }
fn item_1704<'own>(a0: &'own value::Row) -> &'own ::std::rc::Rc<[value::Name]> { <value::Row>::names(a0) }
fn item_1705<'own>(a0: &'own value::Row) -> impl ::std::iter::Iterator<Item = (&'own value::Name, &'own value::Value)> { <value::Row>::fields(a0) }
fn item_1706() { fn has<T: ?Sized + ::std::clone::Clone + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord + ::std::hash::Hash + ::std::fmt::Debug>() {} has::<value::Row>(); }
fn item_1707(value: &value::Value) { match value { value::Value::Null => { }
    value::Value::Bool { 0: _0 } => { let _: &bool = _0; }
    value::Value::Int { 0: _0 } => { let _: &i64 = _0; }
    value::Value::Text { 0: _0 } => { let _: &::std::rc::Rc<str> = _0; }
    value::Value::Time { 0: _0 } => { let _: &value::Millis = _0; }
    value::Value::Interval { 0: _0 } => { let _: &value::Millis = _0; }
    value::Value::Row { 0: _0 } => { let _: &value::Row = _0; }
    value::Value::List { 0: _0 } => { let _: &::std::rc::Rc<::std::vec::Vec<value::Value>> = _0; }
    value::Value::Receipt { queue, delivery } => { let _: &u16 = queue; let _: &u32 = delivery; }
    value::Value::Handle { 0: _0 } => { let _: &u32 = _0; }
    value::Value::Numeric { 0: _0 } => { let _: &i64 = _0; } } }
fn item_1708(a0: impl ::std::convert::AsRef<str>) -> value::Value { <value::Value>::text(a0) }
fn item_1709(a0: &value::Value) -> ::std::option::Option<u64> { <value::Value>::weight(a0) }
fn item_1710(a0: &value::Value) -> bool { <value::Value>::is_truthy(a0) }
fn item_1711() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq + ::std::cmp::PartialOrd + ::std::cmp::Ord + ::std::hash::Hash + ::std::fmt::Display>() {} has::<value::Value>(); }
fn item_1712(value: verdict::Answer) -> verdict::FirstEffect { value }
fn item_1713(value: &verdict::Assessment) { match value { verdict::Assessment { verdict, findings, notes, counts } => { let _: &Verdict = verdict; let _: &::std::vec::Vec<verdict::Finding> = findings; let _: &::std::vec::Vec<verdict::Note> = notes; let _: &::std::vec::Vec<verdict::PromiseCount> = counts; } } }
fn item_1714(a0: &verdict::Assessment, a1: &program::Scenario, a2: &[program::Fault], a3: texts::Language) -> ::std::string::String { <verdict::Assessment>::headline(a0, a1, a2, a3) }
fn item_1715(a0: &verdict::Assessment, a1: &program::Scenario, a2: &[program::Fault], a3: texts::Language) -> ::std::string::String { <verdict::Assessment>::sentence(a0, a1, a2, a3) }
fn item_1716(a0: &verdict::Assessment, a1: &program::Scenario, a2: texts::Language) -> ::std::string::String { <verdict::Assessment>::main_numbers(a0, a1, a2) }
fn item_1717(a0: &verdict::Assessment, a1: &program::Scenario, a2: texts::Language) -> ::std::string::String { <verdict::Assessment>::numbers(a0, a1, a2) }
fn item_1718() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<verdict::Assessment>(); }
fn item_1719(value: &verdict::BrokenPromise) { match value { verdict::BrokenPromise { promise, line, correction } => { let _: &usize = promise; let _: &u32 = line; let _: &::std::option::Option<::std::string::String> = correction; } } }
fn item_1720(a0: &verdict::BrokenPromise, a1: &str) -> ::std::option::Option<::std::string::String> { <verdict::BrokenPromise>::corrected(a0, a1) }
fn item_1721() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::BrokenPromise>(); }
fn item_1722<User: verdict::Evidence>(a0: &User) -> value::Millis { <User as verdict::Evidence>::now(a0) }
fn item_1723<'own, User: verdict::Evidence>(a0: &'own User, a1: program::Relation) -> &'own fact::Log<fact::Fact> { <User as verdict::Evidence>::facts(a0, a1) }
fn item_1724<User: verdict::Evidence>(a0: &User, a1: u16, a2: u16) -> ::std::vec::Vec<(u64, value::Row)> { <User as verdict::Evidence>::rows(a0, a1, a2) }
fn item_1725<User: verdict::Evidence>(a0: &User, a1: u16, a2: u16) -> ::std::vec::Vec<u64> { <User as verdict::Evidence>::changing(a0, a1, a2) }
fn item_1726<User: verdict::Evidence>(a0: &User, a1: u16) -> ::std::vec::Vec<verdict::QueuedMessage> { <User as verdict::Evidence>::messages(a0, a1) }
fn item_1727<User: verdict::Evidence>(a0: &User, a1: &program::Program, a2: u16) -> ::std::vec::Vec<verdict::QueuedMessage> { <User as verdict::Evidence>::given_up(a0, a1, a2) }
fn item_1728<User: verdict::Evidence>(a0: &User, a1: u16, a2: &sql::Select) -> ::std::result::Result<::std::vec::Vec<value::Row>, expression::Failure> { <User as verdict::Evidence>::select(a0, a1, a2) }
fn item_1729<User: verdict::Evidence>(a0: &User, a1: u16, a2: &sql::Select, a3: &[value::Value]) -> ::std::result::Result<::std::vec::Vec<value::Row>, expression::Failure> { <User as verdict::Evidence>::select_with(a0, a1, a2, a3) }
fn item_1730<User: verdict::Evidence>(a0: &User) -> bool { <User as verdict::Evidence>::has_waiting_request(a0) }
fn item_1731<User: verdict::Evidence>(a0: &User, a1: &program::Program) -> simulation::Attempts { <User as verdict::Evidence>::attempts(a0, a1) }
fn item_1732() { struct User; impl verdict::Evidence for User { fn now(self: &Self) -> value::Millis { any() }
    fn facts(self: &Self, _: program::Relation) -> &fact::Log<fact::Fact> { any() }
    fn rows(self: &Self, _: u16, _: u16) -> ::std::vec::Vec<(u64, value::Row)> { any() }
    fn changing(self: &Self, _: u16, _: u16) -> ::std::vec::Vec<u64> { any() }
    fn messages(self: &Self, _: u16) -> ::std::vec::Vec<verdict::QueuedMessage> { any() }
    fn given_up(self: &Self, _: &program::Program, _: u16) -> ::std::vec::Vec<verdict::QueuedMessage> { any() }
    fn select(self: &Self, _: u16, _: &sql::Select) -> ::std::result::Result<::std::vec::Vec<value::Row>, expression::Failure> { any() }
    fn has_waiting_request(self: &Self) -> bool { any() }
    fn attempts(self: &Self, _: &program::Program) -> simulation::Attempts { any() } } }
fn item_1733<'a>(value: &verdict::Explainer<'a>) { match value { verdict::Explainer { .. } => { } } }
fn item_1734<'a>(a0: &'a program::Scenario, a1: &'a simulation::Trace) -> verdict::Explainer<'a> { <verdict::Explainer<'a>>::new(a0, a1) }
fn item_1735<'a>(a0: verdict::Explainer<'a>, a1: &'a analysis::journey::Journeys) -> verdict::Explainer<'a> { <verdict::Explainer<'a>>::with_journeys(a0, a1) }
fn item_1736<'a>(a0: &verdict::Explainer<'a>) -> verdict::Explanation { <verdict::Explainer<'a>>::why_healthy(a0) }
fn item_1737<'a>(a0: &verdict::Explainer<'a>, a1: &verdict::Finding) -> verdict::Explanation { <verdict::Explainer<'a>>::why(a0, a1) }
fn item_1738(value: &verdict::Explanation) { match value { verdict::Explanation { events, .. } => { let _: &::std::vec::Vec<fact::EventId> = events; } } }
fn item_1739(a0: &verdict::Explanation, a1: &program::Program, a2: texts::Language) -> ::std::string::String { <verdict::Explanation>::conclusion(a0, a1, a2) }
fn item_1740(a0: &verdict::Explanation) -> bool { <verdict::Explanation>::names_interrupted_step(a0) }
fn item_1741(a0: &verdict::Explanation, a1: &verdict::Finding, a2: &program::Scenario, a3: texts::Language) -> ::std::string::String { <verdict::Explanation>::signature(a0, a1, a2, a3) }
fn item_1742() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::Explanation>(); }
fn item_1743(value: &verdict::Finding) { match value { verdict::Finding { kind, promise, line, subject, facts, messages, details } => { let _: &FindingKind = kind; let _: &usize = promise; let _: &u32 = line; let _: &verdict::Subject = subject; let _: &::std::vec::Vec<fact::EventId> = facts; let _: &::std::vec::Vec<(u16, u64)> = messages; let _: &verdict::FindingDetails = details; } } }
fn item_1744(a0: &verdict::Finding, a1: &value::Value) -> bool { <verdict::Finding>::is_about(a0, a1) }
fn item_1745() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::Finding>(); }
fn item_1746(value: &verdict::FindingDetails) { match value { verdict::FindingDetails::Pairing { cause, effects, held, cause_left } => { let _: &::std::option::Option<verdict::Subject> = cause; let _: &::std::vec::Vec<verdict::Subject> = effects; let _: &::std::option::Option<verdict::Leftover> = held; let _: &bool = cause_left; }
    verdict::FindingDetails::Left { 0: _0 } => { let _: &verdict::Leftover = _0; }
    verdict::FindingDetails::Sequence { per, items, late, overtaker } => { let _: &::std::option::Option<value::Value> = per; let _: &::std::vec::Vec<value::Value> = items; let _: &verdict::Subject = late; let _: &verdict::Subject = overtaker; }
    verdict::FindingDetails::Values { found, promised } => { let _: &value::Value = found; let _: &value::Value = promised; }
    verdict::FindingDetails::Size { found, allowed } => { let _: &usize = found; let _: &i64 = allowed; }
    verdict::FindingDetails::Disagreement { cause, effect, compared } => { let _: &::std::option::Option<verdict::Subject> = cause; let _: &::std::option::Option<verdict::Subject> = effect; let _: &[::std::vec::Vec<value::Name>; 2] = compared; } } }
fn item_1747() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::FindingDetails>(); }
fn item_1748(value: &verdict::FirstEffect) { match value { verdict::FirstEffect { cause, effect } => { let _: &::std::option::Option<fact::EventId> = cause; let _: &::std::option::Option<fact::EventId> = effect; } } }
fn item_1749() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::FirstEffect>(); }
fn item_1750(value: verdict::Held) -> verdict::Leftover { value }
fn item_1751(value: &verdict::Leftover) { match value { verdict::Leftover { subject, since, deliveries } => { let _: &verdict::Subject = subject; let _: &value::Millis = since; let _: &u32 = deliveries; } } }
fn item_1752() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::Leftover>(); }
fn item_1753(value: &verdict::Note) { match value { verdict::Note::NoPromise => { }
    verdict::Note::Stopped => { }
    verdict::Note::InProgress { 0: _0 } => { let _: &::std::boxed::Box<verdict::Finding> = _0; }
    verdict::Note::NotHit { fault, missing } => { let _: &usize = fault; let _: &program::MissingSite = missing; }
    verdict::Note::NothingLeftToHit { fault } => { let _: &usize = fault; }
    verdict::Note::Unmentioned { 0: _0 } => { let _: &program::Relation = _0; }
    verdict::Note::Repeated { party, calls, usual } => { let _: &program::Relation = party; let _: &usize = calls; let _: &usize = usual; }
    verdict::Note::NothingToCheck { 0: _0 } => { let _: &program::Relation = _0; }
    verdict::Note::UnusedPromise { line } => { let _: &u32 = line; }
    verdict::Note::AmbiguousMatching { line, table } => { let _: &u32 = line; let _: &program::Relation = table; }
    verdict::Note::Outdated { 0: _0 } => { let _: &::std::boxed::Box<verdict::OutdatedRow> = _0; }
    verdict::Note::FailedSelect { line, failure } => { let _: &u32 = line; let _: &expression::Failure = failure; }
    verdict::Note::StatementStopped { line } => { let _: &u32 = line; }
    verdict::Note::Redelivered { queue, deliveries } => { let _: &u16 = queue; let _: &u32 = deliveries; }
    verdict::Note::Repeats { 0: _0 } => { }
    verdict::Note::BrokenLater { finding, by } => { let _: &::std::boxed::Box<verdict::Finding> = finding; let _: &value::Millis = by; } } }
fn item_1754(a0: &verdict::Note, a1: Verdict) -> bool { <verdict::Note>::decides(a0, a1) }
fn item_1755(a0: &verdict::Note, a1: program::Relation) -> bool { <verdict::Note>::leaves_open(a0, a1) }
fn item_1756(a0: &verdict::Note, a1: &program::Scenario, a2: &[program::Fault], a3: texts::Language) -> ::std::string::String { <verdict::Note>::sentence(a0, a1, a2, a3) }
fn item_1757() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<verdict::Note>(); }
fn item_1758(value: &verdict::OutdatedRow) { match value { verdict::OutdatedRow { promise, subject, changed, .. } => { let _: &usize = promise; let _: &verdict::Subject = subject; let _: &::std::vec::Vec<value::Name> = changed; } } }
fn item_1759() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq>() {} has::<verdict::OutdatedRow>(); }
fn item_1760(value: &verdict::PromiseCount) { match value { verdict::PromiseCount::Each { causes, cause, effects, effect } => { let _: &usize = causes; let _: &program::Relation = cause; let _: &usize = effects; let _: &program::Relation = effect; }
    verdict::PromiseCount::InOrder { items, relation } => { let _: &usize = items; let _: &program::Relation = relation; }
    verdict::PromiseCount::Left { rows, relation } => { let _: &usize = rows; let _: &program::Relation = relation; }
    verdict::PromiseCount::Value => { }
    verdict::PromiseCount::Ends { causes, cause, effects, effect } => { let _: &usize = causes; let _: &program::Relation = cause; let _: &usize = effects; let _: &program::Relation = effect; } } }
fn item_1761(a0: &verdict::PromiseCount, a1: &program::Program, a2: texts::Language) -> ::std::string::String { <verdict::PromiseCount>::text(a0, a1, a2) }
fn item_1762() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::marker::Copy + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::PromiseCount>(); }
fn item_1763(value: verdict::Queued) -> verdict::QueuedMessage { value }
fn item_1764(value: &verdict::QueuedMessage) { match value { verdict::QueuedMessage { identity, origin, row, deliveries, held_back } => { let _: &u64 = identity; let _: &(u16, u64) = origin; let _: &value::Row = row; let _: &u32 = deliveries; let _: &bool = held_back; } } }
fn item_1765() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::QueuedMessage>(); }
fn item_1766(value: verdict::Seen) -> verdict::FindingDetails { value }
fn item_1767(value: &verdict::Subject) { match value { verdict::Subject { relation, key, keys, name, row, made } => { let _: &program::Relation = relation; let _: &value::Value = key; let _: &::std::vec::Vec<value::Value> = keys; let _: &::std::option::Option<value::Name> = name; let _: &::std::option::Option<value::Row> = row; let _: &::std::option::Option<fact::EventId> = made; } } }
fn item_1768() { fn has<T: ?Sized + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::Subject>(); }
fn item_1769(value: &verdict::Suggestion) { match value { verdict::Suggestion { about, text } => { let _: &program::Relation = about; let _: &::std::string::String = text; } } }
fn item_1770() { fn has<T: ?Sized + ::std::marker::Send + ::std::marker::Sync + ::std::clone::Clone + ::std::fmt::Debug + ::std::cmp::PartialEq + ::std::cmp::Eq>() {} has::<verdict::Suggestion>(); }
fn item_1771(value: verdict::Why) -> verdict::Explanation { value }
fn item_1772(a0: &program::Scenario, a1: &(dyn verdict::Evidence)) -> ::std::vec::Vec<verdict::FirstEffect> { verdict::answers(a0, a1) }
fn item_1773(a0: &program::Scenario, a1: &[program::Fault], a2: &simulation::World, a3: simulation::trace::Ended) -> verdict::Assessment { verdict::assess(a0, a1, a2, a3) }
fn item_1774(a0: &[&verdict::Finding], a1: &program::Program, a2: texts::Language) -> ::std::vec::Vec<::std::string::String> { verdict::broken_points(a0, a1, a2) }
fn item_1775(a0: &str) -> ::std::vec::Vec<verdict::BrokenPromise> { verdict::broken_without_fault(a0) }
fn item_1776(a0: &program::Program, a1: program::Relation, a2: &(dyn ::std::fmt::Display), a3: texts::Language) -> ::std::string::String { verdict::entry_name(a0, a1, a2, a3) }
fn item_1777(a0: &[verdict::Finding], a1: &program::Scenario, a2: texts::Language) -> ::std::string::String { verdict::headline(a0, a1, a2) }
fn item_1778(a0: &program::Scenario, a1: texts::Language) -> ::std::string::String { verdict::healthy(a0, a1) }
fn item_1779(a0: &program::Scenario, a1: &(dyn verdict::Evidence)) -> ::std::vec::Vec<verdict::Finding> { verdict::judge(a0, a1) }
fn item_1780(a0: &program::MissingSite, a1: &program::Program) -> ::std::option::Option<value::Name> { verdict::nearest_site(a0, a1) }
fn item_1781(a0: &program::Program, a1: usize, a2: program::Relation, a3: texts::Language) -> ::std::string::String { verdict::number_of(a0, a1, a2, a3) }
fn item_1782(a0: &program::Program, a1: usize, a2: [program::Relation; 2], a3: texts::Language) -> ::std::string::String { verdict::number_of_effects(a0, a1, a2, a3) }
fn item_1783(a0: &program::Program, a1: program::Relation) -> ::std::string::String { verdict::relation_name(a0, a1) }
fn item_1784(a0: &verdict::Finding, a1: &program::Scenario, a2: texts::Language) -> ::std::string::String { verdict::sentence(a0, a1, a2) }
fn item_1785(a0: &verdict::Finding, a1: &program::Scenario, a2: texts::Language) -> ::std::string::String { verdict::signature(a0, a1, a2) }
fn item_1786(a0: &verdict::Subject, a1: &program::Program) -> ::std::string::String { verdict::subject_label(a0, a1) }
fn item_1787(a0: &verdict::Subject, a1: &program::Program, a2: texts::Language) -> ::std::string::String { verdict::subject_name(a0, a1, a2) }
fn item_1788(a0: &program::Scenario, a1: &[verdict::Note]) -> ::std::vec::Vec<verdict::Suggestion> { verdict::suggestions(a0, a1) }
fn item_1789(a0: &program::Scenario, a1: &verdict::Assessment, a2: texts::Language) -> ::std::option::Option<::std::string::String> { verdict::unmet_expectation(a0, a1, a2) }
fn item_1790(a0: &program::Scenario, a1: &verdict::Assessment, a2: &[verdict::Finding], a3: texts::Language) -> ::std::option::Option<::std::string::String> { verdict::unmet_expectation_in_sweep(a0, a1, a2, a3) }
fn item_1791(a0: &verdict::Finding, a1: &program::Scenario, a2: &simulation::Trace) -> verdict::Explanation { verdict::why(a0, a1, a2) }
fn item_1792(a0: &simulation::Trace) -> verdict::Explanation { verdict::why_healthy(a0) }
fn item_1793(value: words::Language) -> texts::Language { value }
fn item_1794(a0: &simulation::trace::Event, a1: &program::Program, a2: &[program::Fault], a3: texts::Language) -> ::std::string::String { words::explain(a0, a1, a2, a3) }
fn item_1795(a0: program::InstanceId, a1: &program::Program) -> ::std::string::String { words::instance_name(a0, a1) }
fn item_1796(a0: i64, a1: texts::Language) -> ::std::string::String { words::instant(a0, a1) }
fn item_1797(a0: ::std::option::Option<FindingKind>, a1: texts::Language) -> &'static str { words::kind_word(a0, a1) }
