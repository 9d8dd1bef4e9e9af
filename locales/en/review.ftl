## The review: the comment on a design of one's own

# Arguments: $before, $now, $title, $word
review-head-changed = { $title }. Before: { $word }, { $before }. After the change: { $now }
review-not-counted = the crash points were not counted
review-failures = Failures
review-service = Service
review-fault = Fault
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
review-crash = Crash { $place }
# Arguments: $effects, $kind
review-also = { $kind ->
    [lost] Also lost
    [duplicate] Also twice
    [phantom] Also without a cause
    [wrong-value] Also wrong
    [out-of-order] Also out of order
    [stuck] Also stuck
    [blocked] Also blocked
    [dead-lettered] Also dead-lettered
   *[growth] Also grows
}: `{ $effects }`.
review-trial = If { $condition }
review-no-fault = None: it fails in each run
review-no-cure = none found
review-still-open = still open: { $cure }
review-new-failure = new with this change; its cure: { $cure }
review-accepted = accepted as a risk
review-cure-below = the changes below
review-cure-in-part = { $cure } (not proven)
# Arguments: $cure, $service
review-cure-at = { $cure } in { $service }
review-accept = accept the risk
review-offer-lines = The lines of this change, and its costs

## Promises

review-promises = Promises
# Arguments: $cause, $effects
review-promise-each = For each { $cause }: { $effects }.
# Arguments: $amount, $one
review-promise-amount = { $amount ->
    [most] at most
    [least] at least
   *[exactly] exactly
} { $one }
review-promise-unless-status = (unless it is `{ $status }`)
review-promise-unless = (unless there is one in { $set })
# Arguments: $noun, $statuses
review-promise-statuses = Final status of each { $noun }: `{ $statuses }`
# Arguments: $count, $set
review-promise-at-most = { $count ->
    [0] At the end, nothing is in { $set }
   *[other] At the end, at most { $count } are in { $set }
}
# Arguments: $by, $set
review-promise-order = The entries of { $set } come in the order of `{ $by }`
review-promise-per = for each `{ $value }`
# Arguments: $copy, $source
review-promise-agrees = At the end, { $copy } agrees with { $source }
review-promise-value = At the end, `{ $condition }`

## What to change

review-changes = What to change
review-handler-gone = remove this handler
review-namesake = no. { $number }
review-harmful = These changes do harm as they stand
# Arguments: $name, $verb
review-step = { $verb ->
    [begin] begin a transaction
    [commit] commit
    [rollback] roll back
    [savepoint] set a savepoint
    [prepare] prepare the transaction
    [begin-broker] begin a transaction on the broker
    [commit-broker] commit on the broker
    [rollback-broker] roll back on the broker
    [insert] insert into `{ $name }`
    [update] update `{ $name }`
    [delete] delete from `{ $name }`
    [read] read `{ $name }`
    [lock] read and lock `{ $name }`
    [mark] mark the row as sent
    [compute] compute `{ $name }`
    [publish] publish to `{ $name }`
    [publish-async] publish to `{ $name }` without waiting
    [confirm] wait for the confirmation
    [call] call `{ $name }`
    [ack] acknowledge
    [nack] give the message back
    [nack-dead] reject the message as a dead letter
    [extend] extend the lease
    [keep] keep extending the lease
    [redrive] bring the dead letters back
    [sleep] wait
    [done] stop here
    [return] answer
    [fail] end with an error
    [exit] end the process
    [break] leave the loop
    [continue] take the next one
    [go-on] go on
    [if] if `{ $name }`
    [if-new] if the id is new
    [if-known] if the id is known
    [else-if] otherwise, if `{ $name }`
    [else] otherwise
    [for] for each of `{ $name }`
    [repeat] repeat
    [try] try
    [meanwhile] meanwhile, at intervals
    [on-duplicate] on a duplicate key
    [on-refused] if that is refused
    [on-error] after an error
    [on] after an error of the kind `{ $name }`
   *[run] run `{ $name }`
}
# Arguments: $fields, $request
review-step-with = { $request } with `{ $fields }`
# Arguments: $list, $value
review-step-append = add `{ $value }` to `{ $list }`
# Arguments: $id, $inbox
review-step-inbox = record `{ $id }` in `{ $inbox }`
# Arguments: $count, $outbox, $targets
review-step-rows = { $count ->
    [one] add a row for `{ $targets }` to `{ $outbox }`
   *[other] add rows for `{ $targets }` to `{ $outbox }`
}
# Arguments: $databases, $interval
review-relay-polls = Poll the outbox in `{ $databases }` every { $interval }, and send the unsent rows in order.
review-relay-marks = { $held ->
    [item] Mark a row once its receiver has confirmed it. A row that fails is tried again, and holds up only its own item (`item_key`).
   *[all] Mark a row once its receiver has confirmed it. A row that fails is tried again, and holds up all later ones.
}
review-relay-marks-first = A row for `{ $target }` is marked and committed before it is sent, and is never tried again.
# Arguments: $steps, $target
review-relay-route = For `{ $target }`: { $steps }.
review-inbox = Inbox
review-inbox-id = `id` is the field that the sender has set, never an id that the broker makes.
review-inbox-known = If it is recorded already, roll back, and acknowledge or answer.
review-broker-sending = The broker must store a message before it confirms it.
review-broker-receiving = After an error, roll back and give the message back, so that it comes again.
review-web-hook = To acknowledge a web hook, answer 200. After an error, roll back and answer 500.
# Arguments: $name, $value
review-setting = { $name ->
    [key] each call has `{ $value }` as its idempotency key
    [instances] { $value } instances
    [database] uses the database `{ $value }`
    [prefetch] a prefetch of { $value }
    [batch] batches of up to { $value } messages
    [handlers] { $value } handlers side by side
    [starts-at-end] a new group starts at the end
    [starts-at-beginning] a new group starts at the beginning
    [reads-committed] reads committed messages only
    [idempotent] an idempotent producer
    [no-retries] the client library repeats no request
    [confirms] publisher confirms are on
    [persistence] messages are persistent
    [auto-commit] a timer commits the offsets
    [product] runs on { $value }
    [topic] a topic for `{ $value }`
    [queue] a queue
    [dead-letters] a dead-letter queue takes its rejected messages, and those without further attempts
    [volatile] a restart of the broker loses its messages
    [grouped] messages with the same key are delivered one after the other
    [drops-oldest] drops its oldest message when it is full
    [capacity] room for { $value } messages
    [partitions] { $value } partitions
   *[schema] the schema has `{ $value }`
}
review-setting-gone = this is dropped: { $setting }

## Costs and assumptions

review-costs = What it costs
review-rests-on = What it rests on
# Arguments: $effect, $harm
review-risk = { $harm ->
    [removed] Accepted risk: nothing is promised about `{ $effect }` any more.
    [excused] Accepted risk: the promise about `{ $effect }` now covers fewer cases.
    [lost] Accepted risk: a fault can lose { $effect }.
   *[twice] Accepted risk: a fault can repeat { $effect }.
}
review-fails-on = Checked on a generic broker. With their defaults, the design fails on: { $products }.
review-undecided-on = The check did not come to an end on: { $products }.

## SQL

review-sql = The SQL to run (PostgreSQL)
# Arguments: $count, $databases
review-sql-databases = { $count ->
    [one] In the database `{ $databases }`:
   *[other] In each of the databases `{ $databases }`:
}
review-sql-insert = In the transaction of the work, one row for each message or call. item_key names what it is about, such as the order. event_id is the id of a message, or the idempotency key of a call; if a provider shares its keys among operations, put the target in front.
review-sql-message = { $variable } is the received message
# Arguments: $database, $kind, $service, $target, $values
review-sql-request = In { $database }, { $kind ->
    [call] { $service } calls { $target }
   *[message] { $service } publishes to { $target }
}: { $values }
review-sql-fetch = The relay, one transaction for each row, until this finds none; then commit, and wait for the next poll. Two relays can run side by side; each item stays in order.
review-sql-mark = Send the payload to its target. Where a queue has partitions or groups, item_key is the key of the message. Once that is confirmed, mark the row and commit.
review-sql-mark-first = Only for { $targets }: mark the row, commit, then send it once, and ignore an error.
review-sql-wait = If the sending fails, let the row wait instead, and commit. $2 is the error.
review-sql-watch = Monitoring: the age of the oldest unsent row
review-sql-clean-outbox = Clean-up, once a day, in any job
review-sql-inbox = First in the transaction of the work. $1 names the handler, $2 is the id from the payload. If it inserts no row, the message is a repeat.
review-sql-clean-inbox = Clean-up, once a day. Keep an id for as long as its message can come again.

## Tests

review-tests = One test for each failure
review-tests-start = Start each test with empty tables and queues, and with all services and relays running. Then give it these rows and requests:
# Arguments: $time, $times
review-input-at = { $times ->
    [one] after { $time }
   *[other] after { $time }, { $times } times
}
review-tests-end = Wait until no message or outbox row is left to process. Without a fault, this must be there:
review-tests-faults = A crash before a commit only undoes the transaction: the request fails, or the message comes again. So a test kills after the commit, or in the relay that has taken over the step. Start a killed process again at once; the broker delivers again what was not acknowledged.
review-test-relays = Also kill each relay between each kind of message or call and the mark of its row. The promises must still hold.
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

review-compare = Compare both designs in Crashpoint, a simulator
review-no-link = { $reason } To try it, paste the text below into Crashpoint, a simulator.
review-text-before = The text before the change
review-text = The text to paste
review-part-too-long = Left out, since it is too long for a comment: { $title }.
review-link-too-long = The link to the designs is too long for a comment. Attach their files instead.
