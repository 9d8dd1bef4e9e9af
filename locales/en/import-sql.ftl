## Import: notes on a script or a log

sql-not-simulated = left out, because it is not simulated: { $subject }
sql-down-part = skipped as the Down part of a migration; to apply a statement, move it above the Down comment. The part ends in line { $last }
sql-routine = left out, because functions and triggers do not run here; write what matters of it as steps of a service: { $subject }
sql-unknown-name = left out, because the script has not made the table, column, index or constraint that it names: { $subject }
sql-twice = left out, because the script has used this name before: { $subject }
sql-default = default left out, because Crashpoint cannot compute it; give the column a value in each insert: { $subject }
sql-constraint = constraint left out, because Crashpoint cannot check it; rows that break it are accepted: { $subject }
sql-as-text = stored as `text`, because Crashpoint does not have the type: { $subject }
sql-renamed = renamed, because each table needs one word of its own as its name: { $subject }
sql-next-number = its next number is left out; to keep it, write `select setval('SEQUENCE', NUMBER)` with the last one: { $subject }
# Arguments: $limit, $subject
sql-rows = rows left out; only the first { $limit } rows of `insert … values` are taken, if their table accepts them (it takes no dates): { $subject }
sql-rows-without-names = rows left out, because the columns have another order here; name them in the insert: { $subject }
sql-values-replaced = texts and numbers in the rows of { $subject } are replaced by harmless ones, unless you keep the values
sql-unclosed = a quote or a comment does not end, so the rest of the script is left out: { $subject }
# Arguments: $entries, $size, $subject
sql-script-too-large = left out from here on, because the script has more than { $entries } statements and columns, or { $size } KiB of tables; import only the tables of your flow: { $subject }
sql-more = further notes: { $subject }
sql-no-table = No table could be read from this script.
sql-failed = left out, because it failed in the log; a transaction that it aborted is rolled back: { $subject }
sql-damaged-record = left out, because it is no complete JSON object; copy the whole line from the log
# Arguments: $limit, $subject
sql-more-runs = only the first { $limit } runs of this flow are taken, of { $subject }
sql-only-reads = requests that are left out, because they change no row: { $subject }
# Arguments: $flows, $size, $statements, $subject
sql-flow-left-out = left out, because at most { $flows } flows are taken, each with { $statements } statements of { $size } KiB; cut the log to the requests that matter: { $subject }
sql-guessed-table = a log does not show types, keys, defaults and earlier rows, so they are guessed; compare with your table: { $subject }
sql-not-judged = not judged, because the scenario does not do what the log did here; correct it, and add a promise: { $subject }
sql-no-change = This log has no `insert`, `update` or `delete` that could be read. Record it with `log_statement = all`.
sql-only-large-flows = Each flow of this log that changes something is too large. Cut the log to the requests that matter.
sql-other-type = stored as a similar type, because Crashpoint does not have this one: { $subject }
sql-ignored-duplicates = a second row with this key is an error here, while your database drops it; write `on conflict do nothing` in each insert: { $subject }
sql-in-block = missing here, because a `do` block does not run; move the statement out of the block: { $subject }
