## The review: the comment on a design of one's own

# Arguments: $counts, $title
review-head = { $title }: { $counts }.
# Arguments: $before, $now, $title, $word
review-head-changed = { $title }. Before: { $word }, { $before }. After the change: { $now }.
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
review-accept = accept the risk
review-offer-lines = The lines of this change, and its costs

## What to change

review-changes = What to change
review-one-transaction = Run all its SQL in one transaction.
# Arguments: $first, $last
review-transaction = Run the steps from `{ $first }` to `{ $last }` in one transaction.
review-own-transaction = Run `{ $line }` in a transaction of its own.
# Arguments: $consumer, $id
review-step-inbox = First insert `{ $id }` into the inbox, as consumer `{ $consumer }`.
review-step-inbox-id = First insert the id of the message into the inbox, as consumer `{ $consumer }`.
# Arguments: $request, $target
review-step-outbox = { $request ->
    [call] Where it calls `{ $target }`, insert that call into the outbox instead, in the transaction.
   *[message] Where it publishes `{ $target }`, insert that message into the outbox instead, in the transaction.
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
review-new-field = Also send `{ $field }` to `{ $target }`.
# Arguments: $key, $party
review-key = Each call to `{ $party }` needs an idempotency key made of that name and `{ $key }`, the same in each repeat.
review-dead-letters = Add a dead-letter queue to `{ $queues }`, for the messages that are rejected or use up their attempts.
review-database = Give it a database, `{ $name }`.
review-add = Add `{ $line }`.
# Arguments: $behind, $line
review-add-behind = After `{ $behind }`, add `{ $line }`.
review-add-first = At the start, add `{ $line }`.
review-enclose = Put the steps into a block: `{ $block }`.
review-move-first = Move `{ $line }` to the start.
# Arguments: $behind, $line
review-move-behind = Move `{ $line }` behind `{ $behind }`.
# Arguments: $new, $old
review-replace = Replace `{ $old }` with `{ $new }`.
review-remove = Remove `{ $line }`.
review-relay = Relay
review-relay-explained = Run one for each outbox: { $relays }. It polls, sends the unsent rows in order, and marks a row only after the receiver has confirmed it. After an error it begins with that row at its next poll. Ids and keys come from the row, so a repeat has the same ones.
review-relay-marks-first = For { $relays }: mark a row and commit before it is sent, and never try it again.
# Arguments: $database, $relay
review-relay-on = { $relay } on `{ $database }`
review-inbox = Inbox
review-inbox-explained = If the id is already there, roll back and skip the work. In both cases acknowledge or answer as the last step. After any other error, roll back and do not acknowledge.

## What it rests on

review-rests-on = What it rests on
review-risk = Accepted risk: { $risk }

## SQL

review-sql = The SQL to run (PostgreSQL)
review-sql-database = In the database `{ $database }`:
review-sql-insert = In the transaction of the work, one row for each message or call
review-sql-fetch = The relay: one transaction for each row, until none is left. A second relay waits at the lock, so the order is kept.
review-sql-mark = Send the row, wait for the confirmation, mark it, and commit.
review-sql-mark-first = Mark the row, commit, and then send it.
review-sql-clean-outbox = Clean-up, once a day
review-sql-inbox = First in the transaction of the work. If it inserts no row, the message is a repeat.
review-sql-clean-inbox = Clean-up, once a day. Keep an id for as long as its message can come again.

## Tests

review-tests = One test for each failure
review-tests-start = Start each test with empty tables and queues, and with all services and relays running. Then give it these rows and requests (`at` is the time since the start):
review-tests-end = Wait until no message or outbox row is left to process. Without a fault, this must be there:
review-tests-faults = A crash before a commit only undoes the transaction: the request fails, or the message comes again. So a test kills after the commit, or in the relay that has taken over the step. Start a killed process again at once; the broker delivers again what was not acknowledged.
review-test-relays = Also kill each relay after each kind of message or call, before it marks the row. The end must be as without a fault, except where a repeat is allowed.
review-test = Test { $number }.
# Arguments: $handler, $place, $service, $time
review-test-kill = Kill { $service } { $handler }, right { $place }{ $time ->
    [1] , the first time that it gets there
    [2] , the second time that it gets there
   *[other] , when it has got there { $time } times
}.
review-test-trial = Arrange that { $condition }.
review-test-plain = Add no fault.
review-test-other = Cause this fault: { $fault }.
review-test-usual-end = The end must be as without a fault.
review-test-other-end = The end must be as without a fault, except: { $state }.
review-test-earlier = Before the change: { $harm }
# Arguments: $count, $kind, $name
review-end-count = { $kind ->
    [table] { $count ->
        [one] 1 row
       *[other] { $count } rows
    } in `{ $name }`
    [outside] { $count ->
        [one] 1 call
       *[other] { $count } calls
    } that took effect at `{ $name }`
   *[other] { $count ->
        [one] 1 message
       *[other] { $count } messages
    } sent to `{ $name }`
}

## The link

review-design-now = The simulated design after the change
review-design-note = Read the conditions and the fields of the messages here. Build outbox and inbox from the SQL above: this model of them is simpler.
review-compare = Compare both designs in Crashpoint, a simulator
review-no-link = { $reason } To try it, paste the text below into Crashpoint, a simulator.
review-text-before = The text before the change
review-text = The text to paste
