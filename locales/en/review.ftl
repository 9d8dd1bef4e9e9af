## The review: the comment on a design of one's own

# Arguments: $counts, $title
review-head = { $title }: { $counts }.
# Arguments: $before, $now, $title, $word
review-head-changed = { $title }. Before: { $word }, { $before }. Now: { $now }.
review-not-counted = the crash points were not counted
review-service = Service
review-fault = Fault and step
review-harm = Harm
review-cure = Cure
# Arguments: $kind, $subject
review-handler = { $kind ->
    [receive] on a message from `{ $subject }`
    [handle] in `{ $subject }`
    [follow] on a change of `{ $subject }`
    [every] in its periodic job
    [start] at its start
    [stop] at its shutdown
    [at] on a request
   *[other] in its settings
}
# Arguments: $handler, $others, $place
review-crash = Crash { $handler }, { $place }{ $others ->
    [0] {""}
    [one] {" "}(or at 1 other step)
   *[other] {" "}(or at { $others } other steps)
}
review-trial = If { $condition }
review-no-fault = None: it fails in each run
review-no-cure = none found
review-still-open = still open: { $cure }
review-accepted = accepted as a risk
review-cure-below = the changes below
review-cure-in-part = { $cure } (not proven)
# Arguments: $cure, $service
review-cure-at = { $cure } in { $service }
review-cure-order = other order of steps
review-cure-lines = changed statements
review-offer-lines = The lines of this change, and its costs

## What to change

review-changes = What to change
review-one-transaction = Make all writes in one transaction.
# Arguments: $first, $last
review-transaction = Run the steps from `{ $first }` to `{ $last }` in one transaction.
review-own-transaction = Run `{ $line }` in a transaction of its own.
# Arguments: $consumer, $id
review-step-inbox = First insert `{ $id }` into the inbox, as consumer `{ $consumer }`.
# Arguments: $request, $target
review-step-outbox = { $request ->
    [call] Insert the call to `{ $target }` into the outbox, and do not make it here.
   *[message] Insert `{ $target }` into the outbox, and do not publish it.
}
# Arguments: $request, $target
review-send-before-commit = { $request ->
    [call] Call `{ $target }` before the commit.
   *[message] Publish `{ $target }` before the commit.
}
# Arguments: $request, $target
review-send-after-commit = { $request ->
    [call] Call `{ $target }` after the commit.
   *[message] Publish `{ $target }` after the commit.
}
# Arguments: $field, $target
review-new-field = Send `{ $field }` to `{ $target }`.
# Arguments: $key, $party
review-key = Give each call to `{ $party }` an idempotency key made of `{ $key }`, and a repeat the same one.
review-dead-letters = Keep the messages that use up their attempts in a dead-letter queue: `{ $queue }`.
review-database = Give it a database, `{ $name }`.
review-add = Add `{ $line }`.
# Arguments: $behind, $line
review-add-behind = After `{ $behind }`, add `{ $line }`.
review-move-first = Move `{ $line }` to the start.
# Arguments: $behind, $line
review-move-behind = Move `{ $line }` behind `{ $behind }`.
# Arguments: $new, $old
review-replace = Replace `{ $old }` with `{ $new }`.
review-remove = Remove `{ $line }`.
review-relay = Relay
review-relay-explained = Run one for each outbox ({ $databases }). It sends the unsent rows in order, and marks a row only after the receiver has confirmed it. After an error it tries that row again.
review-relay-marks-first = The relay of { $databases } marks a row and commits before it sends it, and never tries it again.
review-inbox = Inbox
review-inbox-explained = If the id is already there, roll back and skip the work. In both cases acknowledge the message last. After any other error, roll back and do not acknowledge.

## What it rests on

review-rests-on = What it rests on
review-risk = Accepted risk: { $risk }

## SQL

review-sql = The SQL to run (PostgreSQL)
review-sql-database = In the database `{ $database }`:
review-sql-insert = In the transaction of the work, one row for each message or call
review-sql-fetch = The relay, in a transaction. A second relay waits at the lock, so the order is kept.
review-sql-mark = For each row: send it, wait for the confirmation, and mark it. Commit at the end, or at the first error.
review-sql-mark-first = Take one row at a time: mark it, commit, and then send it.
review-sql-clean-outbox = Clean-up, once a day
review-sql-inbox = First in the transaction of the work. If it inserts no row, the message is a repeat.
review-sql-clean-inbox = Clean-up, once a day. Keep an id for as long as its message can come again.

## Tests

review-tests = One test for each failure
review-tests-start = Start each test with empty tables and queues, and with all services and relays running. Then give it these rows and requests (`at` is the time since the start):
review-tests-end = Wait until no message or outbox row is left to process. Without a fault, this must be there:
review-tests-faults = The faults
review-test = Test { $number }.
# Arguments: $handler, $place, $service, $time
review-test-kill = Kill { $service } { $handler }, right { $place }{ $time ->
    [1] , the first time that it gets there
    [2] , the second time that it gets there
   *[other] , when it has got there { $time } times
}. Start it again before the next request.
review-test-trial = Arrange that { $condition }.
review-test-plain = Add no fault.
review-test-other = Cause this fault: { $fault }.
review-test-usual-end = The end must be as without a fault.
review-test-other-end = The end must be as without a fault, except: { $state }.
review-test-earlier = This must not happen again: { $harm }
# Arguments: $count, $kind, $name
review-end-count = { $kind ->
    [table] { $count ->
        [one] 1 row
       *[other] { $count } rows
    } in `{ $name }`
    [outside] { $count ->
        [one] 1 call that `{ $name }` has
       *[other] { $count } calls that `{ $name }` has
    } carried out
   *[other] { $count ->
        [one] 1 message
       *[other] { $count } messages
    } sent to `{ $name }`
}

## The link

review-design-now = The whole design after the change
review-compare = Compare both designs in Crashpoint, a simulator
review-no-link = This is too long for a link. To try it, paste the text below into Crashpoint, a simulator.
review-text-before = The text before the change
review-text = The text to paste
