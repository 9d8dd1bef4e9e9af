## Page: search for the smallest failure

search-about = Finds the smallest combination of faults that breaks a promise. They replace the crashes and pauses on the timeline; its other faults stay.
search-kinds = Faults to try
search-up-to = Number of simultaneous faults
search-interleavings = Try all interleavings
search-begin = Find a weak spot
search-map = Map of all pairs
search-resume = Resume
search-cancel = Cancel
search-progress = Progress of the search
search-outdated = Result of an earlier version of the program
search-starting = The search is starting.
search-running = Searching.
search-paused = Paused.
search-done = Done.
search-cancelled = Cancelled.
search-edited = The search was stopped because the program has changed.
search-failed = The search is not possible here: { $reason }
# Arguments: $faults, $runs
search-runs = { $faults ->
    [0] No fault
    [1] Single faults
    [2] Pairs of faults
   *[other] Sets of { $faults } faults
}: { $runs ->
    [one] 1 run
   *[other] { $runs } runs
}.
# Arguments: $done, $faults, $parts, $runs
search-parts = { $faults ->
    [2] Pairs of faults
   *[other] Sets of { $faults } faults
}: { $done } of { $parts } starting points tried, { $runs ->
    [one] 1 run
   *[other] { $runs } runs
}.
search-known-states = { $runs ->
    [one] 1 more run was not needed: its state had been checked before.
   *[other] { $runs } more runs were not needed: their states had been checked before.
}
# Arguments: $count, $faults
search-broken = { $count ->
    [0] It takes no fault.
    [1] One fault is enough: { $faults }.
    [2] It takes both: { $faults }.
   *[other] It takes all { $count }: { $faults }.
}
search-order = Simultaneous events must also happen in another order, for example through these delays: { $delays }.
# Arguments: $count, $runs
search-none = { $count ->
    [one] None of the chosen faults breaks a promise on its own
   *[other] No combination of up to { $count } of the chosen faults breaks a promise
} ({ $runs ->
    [one] 1 run
   *[other] { $runs } runs
}).
# Arguments: $count, $runs
search-none-interleavings = { $count ->
    [one] None of the chosen faults breaks a promise on its own
   *[other] No combination of up to { $count } of the chosen faults breaks a promise
}, in any interleaving ({ $runs ->
    [one] 1 run
   *[other] { $runs } runs
}).
search-untried = Not tried: { $kinds }.
# Arguments: $broken, $combinations
search-tried = All combinations of up to 2 faults were tried: { $broken } of { $combinations } break a promise.
# Arguments: $broken, $combinations
search-out-of-work = The search took too long and was stopped. { $combinations } combinations were tried, { $broken } of them break a promise. The result of the others is unknown.
# Arguments: $broken, $combinations, $limit
search-out-of-memory = The search reached its memory limit ({ $limit } states and combinations) and was stopped. { $combinations } combinations were tried, { $broken } of them break a promise. The result of the others is unknown.
search-unknown = { $count ->
    [one] The result of 1 combination is unknown: its run has too many events.
   *[other] The result of { $count } combinations is unknown: their runs have too many events.
}
pairs = Map of pairs
pairs-keys = Arrow keys select a pair, Enter puts both faults on the timeline.
# Arguments: $points, $shown
pairs-cut = The map shows the first { $shown } of { $points } points.
pair-impossible = impossible combination
pair-unknown = unknown, the run has too many events
