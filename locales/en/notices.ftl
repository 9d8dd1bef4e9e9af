## Page: notices

dismiss = Dismiss
link-not-opened = The link could not be opened. { $reason } The scenario below is not the one that was sent.
unknown-scenario = There is no scenario { $id }, so you still see the previous one.
open-first-scenario = Open the first scenario
replace-question = Replace your program with “{ $title }”? Undo brings it back.
replace = Replace
keep-mine = Keep mine
shared-program = the shared program
correct-errors-first = The program has errors, so it can be changed only in the editor. Correct it or undo the last edit.
# Arguments: $database, $detail
rows-refused = The database { $database } refuses its initial rows: { $detail }.
copy-failed = The browser does not let the page copy. The link is in the address bar.
not-kept = Your browser does not store any more scenarios: its storage is full or forbidden. Save your program as a file, or copy its link.
kept-as-copy = This scenario was changed elsewhere, perhaps in another tab. Your version is kept as a copy.
no-scenario-in-file = This text contains no scenario, and nothing to make one of: a sequence diagram (Mermaid or PlantUML), a Markdown document with one, a PostgreSQL log or a `create table` script of at most 8 MB.
file-left-out = One of the files was left out: it has no scenario, sequence diagram, PostgreSQL log or `create table`, or is larger than 8 MB. The others are under “Examples”.
