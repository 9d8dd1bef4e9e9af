## Findings: what broke a promise
## A scenario's own sentence goes first. `$about` is a row such as "order 1001".

healthy = All promises hold.
# Arguments: $cause, $effect
healthy-not-saved = { $cause } was not saved, so { $effect } is not owed.
healthy-nothing-owed = The run left no work that a promise is about, so nothing is owed.
no-finding = No promise is broken.
cause-committed = { $about } is saved
cause-gone = { $about } was saved
cause-deleted = { $about } is deleted
cause-accepted = { $about } was sent
# Arguments: $key, $place
cause-happened = { $place } was called for { $key }
# Arguments: $cause, $place
lost-message = { $cause }, but its message never reaches { $place }.
# Arguments: $cause, $place
lost-row = { $cause }, but its row in { $place } is never written.
# Arguments: $cause, $place
lost-change = { $cause }, but its change in { $place } never happens.
# Arguments: $cause, $place
lost-call = { $cause }, but { $place } never carries out a call for it.
# Arguments: $cause, $form, $place
lost-mail = { $cause }, but its mail is never sent{ $form ->
    [several] { "" } through { $place }
   *[only] { "" }
}.
# Arguments: $cause, $place
lost-match = { $cause }, but { $place } never gets what the promise asks for it.
# Arguments: $cause, $place
held-dead = { $cause }, but it was given up and is in { $place }.
# Arguments: $cause, $place
held-blocked = { $cause }, but it still waits in { $place } and makes no progress.
# Arguments: $cause, $place
held-stuck = { $cause }, but it still waits in { $place }, and nothing will process it.
# Arguments: $cause, $place
held-idle = { $cause }, but it still waits in { $place }, and nothing takes it when the run ends.
# Arguments: $about, $place
left-dead = { $about } was given up and is in { $place }.
# Arguments: $about, $place
left-blocked = { $about } is still in { $place } and makes no progress.
# Arguments: $about, $place
left-stuck = { $about } is still in { $place }, and nothing will process it.
# Arguments: $about, $place
left-idle = { $about } is still in { $place }, and nothing takes it when the run ends.
# Arguments: $about, $place
left-change = { $about } had a change in { $place } that the promise forbids.
# Arguments: $about, $place
left-result = { $about } is in { $place } at the end, and the promise forbids that.
# Arguments: $about, $cells, $place
left-state = At the end, { $about } has { $cells } in { $place }, and the promise forbids that.
# Arguments: $key, $place
left-call = { $place } was called for { $key }, and the promise forbids that.
# Arguments: $key, $origin, $place
phantom-call = { $place } was called for { $key }, but nothing in { $origin } caused it.
# Arguments: $key, $origin, $place
phantom-call-unmet = { $place } was called for { $key }, but nothing in { $origin } meets the promise for it.
# Arguments: $cause, $origin, $place
phantom-call-early = { $place } was called before { $cause } was committed in { $origin }.
# Arguments: $cause, $origin, $place
phantom-call-before-condition = { $place } was called before { $cause } in { $origin } met the `where` of the promise.
# Arguments: $about, $cause, $origin, $place
phantom-before-condition = { $about } was in { $place } before { $cause } in { $origin } met the `where` of the promise.
# Arguments: $about, $cause, $origin, $place
phantom-early = { $about } was in { $place } before { $cause } was committed in { $origin }.
# Arguments: $about, $origin, $place
phantom-without-cause = { $about } was in { $place }, but nothing in { $origin } caused it.
# Arguments: $about, $origin, $place
phantom-unmet = { $about } was in { $place }, but nothing in { $origin } meets the promise for it.
# Arguments: $about, $count, $place
duplicate-messages = The message for { $about } reached { $place } { $count ->
    [2] twice
   *[other] { $count } times
}.
# Arguments: $about, $count, $place
duplicate-rows = The row for { $about } was written to { $place } { $count ->
    [2] twice
   *[other] { $count } times
}.
# Arguments: $about, $count, $place
duplicate-changes = The change for { $about } was made in { $place } { $count ->
    [2] twice
   *[other] { $count } times
}.
# Arguments: $about, $count, $place
duplicate-calls = { $place } carried out { $count ->
    [2] the call for { $about } twice
   *[other] { $count } calls for { $about }
}.
# Arguments: $about, $count, $form, $place
duplicate-mails = The mail for { $about } was sent { $count ->
    [2] twice
   *[other] { $count } times
}{ $form ->
    [several] { "" } through { $place }
   *[only] { "" }
}.
# Arguments: $about, $count, $place
duplicate-matches = The promise counts { $count } entries in { $place } for { $about }.
# Arguments: $about, $place, $sequence
out-of-order = { $about } arrived in { $place } after a later one. The sequence of first arrivals is { $sequence }.
# Arguments: $found, $place, $promised
wrong-value = At the end, the value from { $place } is { $found } instead of { $promised }.
# Arguments: $copy, $found, $original, $source
disagree-values = At the end, { $copy } has { $found }, but { $source } has { $original }.
breach-differs = differs
# Arguments: $columns, $key
disagree-row = { $key } with { $columns }
# Arguments: $key, $other, $place
disagree-missing = At the end, { $place } has { $key }, but { $other } has nothing for it.
# Arguments: $key, $other, $place
disagree-missing-match = { $place } got { $key }, but at the end nothing in { $other } meets the promise for it.
# Arguments: $key, $other, $place
disagree-missing-sent = { $place } got { $key }, but at the end { $other } has nothing for it.
# Arguments: $allowed, $found, $place
growth = At the end, { $place } has { $found } entries; the promise allows at most { $allowed }.
# Arguments: $allowed, $found, $place
growth-changes = The promise counts { $found } changes in { $place }, and allows at most { $allowed }.
# Arguments: $allowed, $condition, $found, $place
growth-matching = At the end, { $place } has { $found } entries where { $condition }; the promise allows at most { $allowed }.

## Statuses. `$never` and `$ends` are made of `status-word`.

status-word = { $status }
# Arguments: $others, $last
status-or = { $others } or { $last }
# Arguments: $item, $status, $never
status-stays = { $item } stays { $status }, and is never { $never }.
# Arguments: $item, $never
status-never = { $item } is never { $never }.
# Arguments: $side, $item, $entry, $status
status-differs = { $side ->
    [cause] { $item } is { $status }, but { $entry } for it is not.
   *[effect] { $item } is not { $status }, but { $entry } for it is.
}
# Arguments: $one, $ends
status-all-end = every { $one } ends as { $ends }
# Arguments: $count, $items, $ends
status-some-do-not-end = { $items } { $count ->
    [one] does
   *[other] do
} not end as { $ends }
# Arguments: $ending, $status
status-unless = { $ending }, unless { $status }

## Numbers behind a verdict: "1 order → 1 event"

count-nothing-owed = Nothing saved, nothing sent.
count-nothing-due = There is nothing where { $condition }, so nothing is owed.
# Arguments: $count, $place
count-rows = { $count ->
    [one] 1 row in { $place }
   *[other] { $count } rows in { $place }
}
# Arguments: $count, $place
count-messages = { $count ->
    [one] 1 message in { $place }
   *[other] { $count } messages in { $place }
}
# Arguments: $count, $place
count-calls = { $count ->
    [one] 1 call to { $place }
   *[other] { $count } calls to { $place }
}
# Arguments: $count, $place
count-changes = { $count ->
    [one] 1 change of { $place }
   *[other] { $count } changes of { $place }
}
# Arguments: $count, $place
count-dead-letters = { $count ->
    [one] 1 dead letter of { $place }
   *[other] { $count } dead letters of { $place }
}
# Arguments: $items, $condition
count-where = { $items } where { $condition }
# Arguments: $count, $status
count-excused = (none for the { $count } { $status })
count-in-order = { $items } in order
count-not-in-order = { $items }, not in order
# Arguments: $count, $kind
count-findings = { $count } { $kind ->
    [phantom] without an earlier cause
    [lost] lost
    [duplicate] duplicated
    [stuck] stuck
    [blocked] blocked
    [dead-lettered] dead-lettered
   *[wrong-value] wrong
}
# Arguments: $count, $place
count-left = { $count } left in { $place }

## Notes on a run

note-no-promise = Nothing is promised: the program has no `promise`.
note-stopped = The run was stopped at the limit of events.
# Arguments: $lease, $time
note-redelivered-lease = If the work takes longer than the { $lease } of { $time }, every acknowledgement comes too late.
note-in-progress = When `until` ended the run, { $about } was still in progress. A later `until` shows the result.
# Arguments: $item, $until
note-before-timer = The run ended before its slowest timer, and { $item } was still open. `until { $until }` waits for that timer.
# Arguments: $item, $until, $verdict
note-broken-later = The promises hold only because `until` ends the run. With `until { $until }`, { $item } ends as “{ $verdict }”.
repeats-for-ever = every { $every }, for ever
# Arguments: $every, $until
repeats-so-far = every { $every }, and has not stopped after { $until }
repeats-often = and again, and has not stopped after { $until }
repeats-often-for-ever = and again, for ever
# Arguments: $how, $item, $service
repeats-delivery = { $service } gets { $item } again { $how }.
# Arguments: $how, $item, $service
repeats-send = { $service } sends { $item } again { $how }.
# Arguments: $how, $key, $party, $service
repeats-call = { $service } calls { $party } for { $key } again { $how }.
# Arguments: $how, $service
repeats-failure = { $service } fails again { $how }.
# Arguments: $how, $line, $service
repeats-step = { $service } runs line { $line } again { $how }.
# Arguments: $error, $line
repeats-error = Each attempt fails in line { $line } ({ $error }).
repeats-unacknowledged = The message stays unacknowledged.
repeats-add-until = If that is intended, add `until { $time }`, indented, below the `scenario` line.
# Arguments: $fault, $reason
note-not-hit = This did not happen: { $fault }. { $reason }
note-never-there = The run never gets there.
note-never-there-with-polls = Either the run never gets there, or that place is in a poll before it has found a row, where no fault strikes.
note-nothing-left-to-hit = This had nothing left to hit, because another fault struck first: { $fault }.
note-unmentioned = Nothing is promised about `{ $place }`.
# Arguments: $calls, $party, $usual
note-repeated = `{ $party }` was called { $calls } times, without the faults { $usual ->
    [one] once
    [2] twice
   *[other] { $usual } times
}. No promise limits that.
note-nothing-to-check = The promise about `{ $place }` checks nothing: it finds no entry there, not even without faults.
note-unused-promise = The promise in line { $line } checks nothing in this story: no entry meets its condition.
# Arguments: $line, $place
note-ambiguous-matching = The `matching` in line { $line } cannot tell the rows of `{ $place }` apart, so one effect counts for several of them. Match by a unique key; if they may share an effect, promise `at least one`.
# Arguments: $columns, $key, $line, $place
note-outdated-changed = The promise in line { $line } holds only through an earlier version of row { $key } in `{ $place }`: `{ $columns }` was changed later.
# Arguments: $key, $line, $place
note-outdated-deleted = The promise in line { $line } holds only through row { $key } of `{ $place }`, which was deleted later.
note-outdated-cure = If the end matters, add a promise with `agrees with`. If an earlier state is enough, promise it of `{ $place }.changes`.
# Arguments: $error, $line
note-failed-select = The promise in line { $line } cannot be checked, because its select fails: { $error }.
missing-service = There is no service `{ $name }`.
# Arguments: $name, $near
missing-service-near = There is no service `{ $name }`, did you mean `{ $near }`?
# Arguments: $count, $name, $service
missing-process = There is no `{ $name }`: `{ $service }` runs { $count ->
    [one] once
   *[other] { $count } times
}.
# Arguments: $name, $service, $steps
missing-step = `{ $service }` has no step `{ $name }`. Its steps are { $steps }.
# Arguments: $name, $near, $service
missing-step-near = `{ $service }` has no step `{ $name }`, did you mean `{ $near }`?
missing-party = There is no `{ $name }`.
# Arguments: $name, $near
missing-party-near = There is no `{ $name }`, did you mean `{ $near }`?
# Arguments: $found, $wanted
expectation-unmet = Expected { $wanted }, came out { $found }.

## Signatures: what an operator sees afterwards, as short notes

# Arguments: $key, $place
sign-has = { $place } has { $key }
# Arguments: $columns, $key, $place
sign-has-with = { $place } has { $key } with { $columns }
# Arguments: $key, $place
sign-got = { $place } got { $key }
# Arguments: $key, $place
sign-gone = { $key } is gone from { $place }
# Arguments: $key, $place
sign-left-queue = { $key } no longer waits in { $place }
sign-missing = { $place } has nothing for it
sign-missing-match = { $place } has nothing that meets the promise for it
# Arguments: $column, $place, $value
sign-missing-with = { $place } has nothing with { $column } = { $value }
sign-missing-then = { $place } had nothing for it at that time
# Arguments: $column, $place, $value
sign-missing-with-then = { $place } had nothing with { $column } = { $value } at that time
sign-missing-by-condition = nothing in { $place } that met the condition of the promise came before it
sign-none-waits = it does not wait in { $places }
# Arguments: $count, $key, $place
sign-duplicate = { $place } got { $count ->
    [2] { $key } twice
   *[other] { $count } entries for { $key }
}
# Arguments: $count, $key, $place
sign-changes = { $place } was changed { $count } times for { $key }
# Arguments: $count, $key, $keys, $origin, $place
sign-duplicates = { $place } got { $count } entries ({ $keys }) for { $key } of { $origin }
# Arguments: $key, $place, $since
sign-waits-since = { $key } in { $place }, unchanged since { $since }
# Arguments: $key, $place, $since
sign-accepted-at = { $key } in { $place }, accepted at { $since }
sign-deliveries = delivered { $count ->
    [one] once
    [2] twice
   *[other] { $count } times
}
sign-given-up = given up
sign-no-progress = no progress
# Arguments: $place, $sequence
sign-sequence = sequence { $sequence } in { $place }
# Arguments: $found, $place, $promised
sign-value = the value from { $place } is { $found } instead of { $promised }
# Arguments: $allowed, $found, $place
sign-size = { $place } has { $found } entries, at most { $allowed } allowed
sign-blocks = { $count ->
    [one] 1 more message waits
   *[other] { $count } more messages wait
} behind it
# Arguments: $count, $key
sign-blocks-key = { $count ->
    [one] 1 more message with key { $key } waits
   *[other] { $count } more messages with key { $key } wait
} behind it
count-allowed = (allowed)
count-repeat-allowed = (a repeat is allowed)
count-loss-allowed = (a loss is allowed)
count-value-right = holds: { $condition }
count-value-wrong = does not hold: { $condition }
promises-in-run = Each promise in this run:
promises-more-hold = { $count ->
    [one] 1 more holds
   *[other] { $count } more hold
}
promises-more-broken = { $count ->
    [one] 1 more is broken
   *[other] { $count } more are broken
}
