## Limits of size, nesting and work

problem-statement-too-deep = The statement is nested deeper than { $limit } levels; a part of `with` counts where it is read. Split it into several statements.
problem-too-many-parts = The expressions and selects of this text have more than { $limit } parts; a part of `with` and a handler count each time they are used. Split the statement, and keep results in variables.
problem-too-many-columns = This select or join has more than { $limit } columns.
# Arguments: $limit, $line
note-statement-stopped = The run was stopped: the statement in line { $line } needs more than { $limit } steps. End its recursion, or let it read fewer rows.
# Arguments: $service, $line
busiest-line = The run did not end within its limit. Line { $line }, in { $service }, ran most often.
# Arguments: $tried, $all
short-sweep = The run without a crash keeps repeating its work, so a crash was tried at only { $tried } of { $all } crash points. Fix that first, or set an earlier `until`.
