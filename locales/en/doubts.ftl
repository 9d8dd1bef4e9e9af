## Doubts: reasons why a design may be wrong although it keeps its promises

# Arguments: $condition, $harm
doubt-run = Holds, but { $harm } if { $condition }.
# Arguments: $condition, $harm
doubt-without-promise = No promise sees that { $harm } if { $condition }.
# Arguments: $one, $other
doubt-both = { $one } and { $other }
doubt-unused-promise = Holds, but the promise in line { $line } checks nothing: no run has an entry for it.

## What a run shows

# Arguments: $column, $found, $place, $usual
doubt-value = `{ $column }` in { $place } ends as { $found } instead of { $usual }
# Arguments: $found, $place, $usual
doubt-rows = { $place } ends with { $found ->
    [one] 1 row
   *[other] { $found } rows
} instead of { $usual }
# Arguments: $found, $place, $usual
doubt-messages = { $place } gets { $found ->
    [one] 1 message
   *[other] { $found } messages
} instead of { $usual }
# Arguments: $found, $place, $usual
doubt-messages-left = { $place } ends with { $found ->
    [one] 1 open message
   *[other] { $found } open messages
} instead of { $usual }
# Arguments: $found, $place, $usual
doubt-calls = { $place } gets { $found ->
    [one] 1 call
   *[other] { $found } calls
} instead of { $usual }
doubt-other-entries = { $place } ends with other entries

## The conditions of that run

# Arguments: $place, $who
doubt-if-crash = { $who } crashes { $place }
# Arguments: $place, $time, $who
doubt-if-long-crash = { $who } crashes { $place } and stays down for { $time }
doubt-if-timing = the timers fire at other moments
doubt-if-moved-input = an input comes at the time of a poll
doubt-if-second-item = there is a second item
doubt-if-close-items = the items come at the same time
doubt-if-row-order = the select in line { $line }, which has no `order by`, returns its rows in another order
doubt-if-message-order = one message overtakes another in a queue that promises no order
doubt-if-partitions = the keys of `{ $queue }` fall into other partitions
doubt-if-partition-order = a later message of `{ $queue }` overtakes one in another partition
# Arguments: $broker, $rules
doubt-if-product = the broker `{ $broker }` behaves like the real product (`{ $rules }`)
doubt-if-prefetch = a receiver without `prefetch` fetches many messages at once (the default of { $product })
doubt-if-rule = { $rule ->
    [confirms] the client waits for no publisher confirm (RabbitMQ’s default)
    [persistence] the messages are not persistent (RabbitMQ’s default)
    [prefetched] the client still handles its prefetched messages after its connection has ended (as RabbitMQ’s Java client does)
    [open-messages] unacknowledged messages fill the `prefetch` of their consumer (as they do with RabbitMQ)
    [abandon] a failed message comes again at once (as with the processor of the Service Bus SDK)
    [lock-after-crash] a message stays locked after the crash of its receiver (as it can with Service Bus)
    [lock-in-cut] the database keeps the locks of a client that is cut off (as PostgreSQL does)
    [batch] one failed entry undoes its whole SQL batch (as with JDBC and PostgreSQL)
    [mysql-duplicate-key] a duplicate key undoes only its statement and the commit keeps the others (as with MySQL)
   *[mysql-repeatable-read] at repeatable read the second writer overwrites the first without an error (as with MySQL)
}
doubt-if-without-faults = the faults of the text do not happen
doubt-if-collation = the database { $database } sorts texts as `en_US` does (`a` before `B`)

## Spellings that do not mean what they seem to mean

# Arguments: $field, $line, $name
spelling-first-row-in-sql = `:{ $name }.{ $field }` in line { $line } is only the first row; for all rows, write `= any(:{ $name }.{ $field })`.
# Arguments: $field, $line, $name
spelling-first-row = `{ $name }.{ $field }` in line { $line } is only the first row; for all rows, select just `{ $field }` and write `in { $name }`.
# Arguments: $field, $item, $line, $name
spelling-list-in-loop = `{ $name }.{ $field }` in line { $line } is the first row in every round of the loop; the current row is `{ $item }.{ $field }`.
# Arguments: $field, $line, $name
spelling-one-row = `{ $name }` in line { $line } is a list that always has one row, whatever that row says; test its value, `{ $name }.{ $field }`.
# Arguments: $field, $line, $name
spelling-flag = `{ $name }` in line { $line } is true if a row was found, even if `{ $field }` is false; test its value, `{ $name }.{ $field }`.
# Arguments: $line, $name
spelling-list-is-null = `{ $name }` in line { $line } is a list and never null, even without rows; write `if { $name }` or `if not { $name }`.
# Arguments: $line, $sign, $test
spelling-null = `{ $sign } null` in line { $line } is never true; write `{ $test }`.
# Arguments: $line, $name
spelling-before-start = Line { $line } can read `{ $name }` before `start` has set it, because the triggers run side by side; add `memory ready = false`, end `start` with `ready = true`, and begin this block with `if not ready fail`.
# Arguments: $line, $name
spelling-uuid = Line { $line } orders by `{ $name }`, but a real `gen_random_uuid()` is random and does not count upwards as it does here; use a `bigserial` column.
# Arguments: $line, $value, $column
doubt-invalid-json = Line { $line } stores invalid JSON in `{ $column }`: `{ $value }`. The run accepts it, but in PostgreSQL this statement fails.

## The result of a design

design-owes-nothing = With the faults of the text, no run gives the promises anything to check.
design-variants-untried = The design is large, so the search for doubts was not completed.
design-points-untried = The design is large, so this check did not try all crash points.
design-doubts-of-copy = Doubts were also sought in a copy with at most two inputs and two instances of each kind.
design-ignored-counters = Counters that the search for doubts ignores, because their names suggest attempts or versions and no promise reads them: `{ $counters }`. If such a value matters, write a promise about it.
design-seeking-doubts = Looking for doubts …
design-doubts = { $count ->
    [one] with a doubt
   *[other] with { $count } doubts
}
but-doubts = { $count ->
    [one] But there is a doubt.
   *[other] But there are { $count } doubts.
}
but-nothing-owed = But nothing is checked.
show-doubt = Show the run
show-doubt-line = Show line { $line }
doubt-mark = doubt

# The sentence below a suggested promise.
# Arguments: $column, $place, $side, $value
suggested-wrong-value = { $column } in { $place } ends { $side ->
    [above] above
    [below] below
   *[other] as
} { $value }.

## Runs without a crash

doubt-other-pass = the next item
# Arguments: $passer, $place, $time, $who
doubt-if-slow = { $passer } passes { $who }, which is held up for { $time } { $place }
# Arguments: $place, $time, $who
doubt-if-pause = { $who } stalls for { $time } { $place }
# Arguments: $party, $queue, $time, $who
doubt-if-outage = `{ $party }` is down for { $time }, so that { $who } uses up the attempts of a message in `{ $queue }`
doubt-if-second-copy = the queue delivers a second copy of a message while { $who } works on the first
# Arguments: $place, $who
doubt-if-refusal = { $who } gets an error { $place }
# Arguments: $place, $who
doubt-if-lost-reply = { $who } gets no reply { $place }, although the request has taken effect
# Arguments: $place, $who
doubt-if-lost-request = { $who } gets no reply { $place }, because the request is lost
doubt-if-lost-message = a message of { $who } does not reach the broker
# Arguments: $party, $place, $time, $who
doubt-if-down = `{ $party }` goes down for { $time } while { $who } is { $place }
# Arguments: $party, $place, $time, $who
doubt-if-cut = { $who } cannot reach `{ $party }` for { $time } { $place }
# Arguments: $place, $who
doubt-if-shutdown = { $who } is asked to stop { $place }, as in a deployment
# Arguments: $fault, $line
doubt-counted-input = The promise in line { $line } counts on an input that a fault can stop, as `{ $fault }` does. Promise an effect `for each` row or message that the input has made, or let its caller try again.
assumes-redelivery = Assumes that the broker delivers a message again without a limit.
# Arguments: $columns, $line, $table
doubt-undone-effect = The promise in line { $line } holds only because a row of `{ $table }` once had its value: `{ $columns }` is overwritten later. To check the end, promise that it `agrees with` its source.
assumes-shorter-outages = Holds only if no outage lasts longer than { $time }, the age at which this design forgets a row or a message.
# Arguments: $faults, $points, $time
design-scope = { $points ->
    [one] The one crash point holds
   *[other] All { $points } crash points hold
}, and { $faults } other faults, one at a time, of up to { $time }.

## Where a second copy comes from

copy-from-sqs = A standard queue of SQS makes such copies without any failure.
copy-from = Such a copy comes when { $condition }.
# Arguments: $one, $other
copy-from-either = Such a copy comes when { $one }, or when { $other }.
copy-if-sent-again = a sender or relay publishes again
copy-if-lease-ends = the lease ends during the work
copy-if-connection-ends = the receiver loses its connection during the work

## The two answers to a difference

allow-difference = That is intended
forbid-difference = Forbid it
# Arguments: $condition, $doubt
doubt-also-race = { $doubt } It also goes wrong without a crash if { $condition }.
correct-null-test = Write “{ $condition }”

## A trial that breaks a promise

# Arguments: $condition, $damage
trial-breaks = If { $condition }: { $damage }
trial-cure = { $rule ->
    [safeguards] Turn on publisher confirms, and send persistent messages to durable queues. To state that, write `client BROKER confirms on persistence on` below each service that publishes.
    [collation] Order by a number, or write `collate "C"` behind the type of the column. If your whole database has that collation, write it behind the name of the database.
    [attempts] Give the queue a dead-letter queue, as in `attempts 3 dead NAME`, or remove its limit of `attempts`.
    [outage] Do not give the work up after errors: remove any limit of attempts that the program counts, and end each `on error` block with `fail`. Or let that block put the work into a queue or table that `waiting in` names.
    [time] If an age, deadline or expiry has run out meanwhile, let it apply only to work that is done, or set it above a day, as in `interval '2 days'` or `expires 2d`.
    [prefetched] Write `prefetch 1` in the `receive` line, or give the receiver an inbox.
    [open-messages] Write `ack m` also where the receiver skips a message.
    [abandon] Wait before the retry: below the step that fails, write `on error`, and in it `sleep 30s` and `fail`.
    [lock-after-crash] Use a session: write `grouped` in the line of the queue, and give the messages a `key`.
    [lock-in-cut] Wait for the lock, with `for update` and without `skip locked`, or `fail` if the row is locked.
    [batch] Write `on conflict do nothing`, or send the failed entries again, one by one.
    [claim] Check the claim in the transaction that writes the result: mark the row of the work only if it is still open, as in `n = update … where … and status <> 'done'` with your own column. Below `if n = 0` write `rollback` and `done`. If the work is a call, give it an idempotency key.
    [version] Give each message a version, store it in the row, and write only a newer one: `… where version < :m.version`.
    [position] Do not read from a position or a time. Mark each row with `update … set done = true where id = :row.id`, and select `where not done`.
    [retention] Delete only what is done: add a condition such as `and done` to the `delete`.
    [either-order] Let either statement make the row: write the change as `insert … on conflict (…) do update set …`, and end the other insert with `on conflict do nothing`.
    [single-delivery] This product hands no message out again by itself. Use one that does, or, if your code claims pending messages as XAUTOCLAIM does, write `lease 30s` in the line of the queue.
    [mysql-duplicate-key] Begin the `on duplicate` block with `rollback`.
   *[mysql-repeatable-read] Read the row with `for update`, or read and write it in one statement.
}
trial-endless = The work never ends.
doubt-if-longer-run = the run goes on for longer
at-risk = At risk
design-fails-by = { $kind ->
    [shutdown] fails if a process is stopped
    [slow-step] fails if a step is slow
    [second-copy] fails if a message comes twice
    [refusal] fails after an error
    [outage] fails after an outage
    [lost-reply] fails if a reply is lost
    [lost-request] fails if a request is lost
    [timing] fails with other timing
    [second-item] fails with two items
    [long-restart] fails after a long restart
    [crash-during-call] fails after a crash in a call
    [order] fails in another order
    [product] fails with the rules of its product
   *[other] fails without its faults
}
but-the-design = But the design { $fails }.
count-but-fails = but the design { $fails }
run-has-no-fault = This run has no fault, so it does not show that.
run-does-no-harm = This run does no harm.
promise-sides-swapped = The promise in line { $line } seems to have its sides swapped: the program writes what it calls the effect before the cause.
# Arguments: $failure, $value
bound-fails-trial = With { $value } the design still fails. { $failure }
share-trial-shown = This happens if { $condition }.
