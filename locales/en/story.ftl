## Names of places. The sentences have the article.

story-table = { $name ->
    [inbox] inbox
    [outbox] outbox
   *[other] table “{ $name }”
}
story-queue = queue “{ $name }”
story-topic = topic “{ $name }”
story-outside = outside party { $name }
story-broker = the broker
story-for = for { $items }
chain-carried-out = { $count } carried out
story-more = { $count } more

## State of a row

row-open = open
row-marked = { $column }
row-not = not { $column }
row-without = no { $column }
row-number = no. { $number }

## Start and end

story-start = Nothing has happened yet.
story-end = The run has ended: no service has work left.
story-stopped = The run is stopped after { $time }.
# Arguments: $place, $what
story-end-missing = The run has ended, and nothing for { $what } ever reached the { $place }.
# Arguments: $place, $what
story-end-repeated = The run has ended, and { $what } has reached the { $place } more than once.
# Arguments: $place, $what
story-end-unchanged = The run has ended, and { $what } in the { $place } lacks the promised change.
# Arguments: $place, $what
story-end-left = The run has ended, and { $what } is still in the { $place }.
# Arguments: $crash, $what
story-crash-forgets = { $crash } It had { $what } in memory.
# Arguments: $crash, $time
story-crash = { $crash } and restarts { $time } later.
story-crash-for-good = { $crash } and never restarts.

## Steps. `$about` is " for order 1003" with its space, or empty.

# Arguments: $about, $step, $who
story-step = { $who } completes { $step }{ $about }.
# Arguments: $about, $error, $step, $who
story-step-failed = { $who } fails at { $step }{ $about }: { $error }.
# Arguments: $about, $step, $who
story-request-lost = The request of { $who } for { $step }{ $about } is lost on the way.
story-reply-lost = { $done } The reply is lost.
# Arguments: $about, $step, $who
story-held = { $who } asks for { $step }{ $about }; the broker holds it until the transaction ends.
# Arguments: $about, $who
story-buffered = { $who } puts the message{ $about } into its send buffer; the broker does not have it yet.
# Arguments: $about, $who
story-gave-up = { $who } gets no answer{ $about } in time and stops waiting.
# Arguments: $about, $error, $who
story-pass-failed = { $who } gives up its work{ $about } after this error: { $error }.
# Arguments: $about, $who
story-ack-too-late = { $who } gives up its work{ $about }: its acknowledgement came too late.
# Arguments: $about, $party, $who
story-begin = { $who } begins a transaction in { $party }{ $about }.
# Arguments: $about, $party, $who
story-commit = { $who } commits its transaction in { $party }{ $about }.
# Arguments: $about, $party, $who
story-rollback = { $who } rolls back its transaction in { $party }{ $about }.
# Arguments: $place, $what, $who
story-insert = { $who } writes { $what } into the { $place }
# Arguments: $place, $what, $who
story-update = { $who } changes { $what } in the { $place }
# Arguments: $place, $state, $what, $who
story-update-to = { $who } sets { $what } in the { $place } to “{ $state }”
# Arguments: $place, $what, $who
story-delete = { $who } deletes { $what } from the { $place }
story-uncommitted = { $change }, not committed yet.
# Arguments: $about, $place, $who
story-change-nothing = { $who } changes no row of the { $place }{ $about }.
# Arguments: $place, $what, $who
story-read = { $who } finds { $what } in the { $place }.
# Arguments: $about, $place, $who
story-read-nothing = { $who } finds no row{ $about } in the { $place }.
# Arguments: $about, $place, $who
story-query = { $who } queries the { $place }{ $about }.
# Arguments: $place, $what, $who
story-known = The { $place } already has { $what }, so { $who } cannot write it a second time.
# Arguments: $place, $what, $who
story-known-rollback = The { $place } already has { $what }, so { $who } rolls back.
# Arguments: $place, $what, $who
story-publish = { $who } publishes { $what } to the { $place }.
# Arguments: $place, $what, $who
story-publish-again = { $who } publishes { $what } to the { $place } again.
# Arguments: $about, $place, $who
story-publish-unstored = { $who } publishes a message{ $about } to the { $place }.
# Arguments: $what, $who
story-ack = { $who } acknowledges { $what }.
# Arguments: $what, $who
story-nack = { $who } rejects { $what }.
# Arguments: $lease, $what, $who
story-extend = { $who } renews its { $lease } on { $what }.
# Arguments: $what, $who
story-too-late = { $who } answers too late: the delivery of { $what } has ended, so the broker refuses.
# Arguments: $about, $party, $who
story-call = { $party } carries out the call of { $who }{ $about }.
# Arguments: $about, $form, $party, $who
story-mail = { $who } sends the mail{ $about }{ $form ->
    [several] { "" } through { $party }
   *[only] { "" }
}.
# Arguments: $about, $form, $party, $who
story-mail-again = { $who } sends the mail{ $about } again{ $form ->
    [several] { "" } through { $party }
   *[only] { "" }
}.
# Arguments: $about, $party, $who
story-call-again = { $party } carries out another call{ $about }, from { $who }.
# Arguments: $about, $party, $who
story-call-known = { $who } calls { $party } again{ $about }, but { $party } knows the key and does nothing.
# Arguments: $about, $party, $who
story-call-service = { $party } has handled the call of { $who }{ $about }.
# Arguments: $about, $time, $who
story-sleep = { $who } has spent { $time }{ $about }.

## Brokers and change feeds

# Arguments: $place, $what, $who
story-followed = { $who } reads the change of { $what } from the log of the { $place }.
# Arguments: $place, $what, $who
story-delivery = The { $place } delivers { $what } to { $who }.
# Arguments: $place, $what, $who
story-delivery-of-copy = The { $place } delivers another copy of { $what } to { $who }.
# Arguments: $deliveries, $place, $what, $who
story-redelivery = The { $place } delivers { $what } again, to { $who } (delivery { $deliveries }).
# Arguments: $other, $place, $what, $who
story-redelivery-during-work = The { $place } delivers { $what } to { $who } while { $other } still works on it.
# Arguments: $lease, $place, $time, $what
story-lease-ended = The { $lease } on { $what } ends after { $time } without an ack, so the { $place } takes it back.
# Arguments: $place, $what
story-returned = The { $place } takes { $what } back: it was not acknowledged.
# Arguments: $place, $what
story-dead-letter = The broker gives up on { $what } and moves it to the { $place }.
# Arguments: $place, $what
story-exhausted = The { $place } gives up on { $what } and does not deliver it again.
# Arguments: $place, $what
story-expired-dead = The message { $what } has expired and moves to the { $place }.
# Arguments: $place, $what
story-expired = The message { $what } has expired, and the { $place } drops it.
# Arguments: $place, $what
story-deduplicated = The { $place } already knows { $what }, so it drops the copy.
# Arguments: $place, $what
story-dropped-by-receiver = The message { $what } is gone: its receiver did not finish it, and the { $place } stores nothing.
# Arguments: $place, $what
story-nobody-listens = No receiver listens, so the { $place } drops { $what }.
# Arguments: $place, $what
story-acknowledged = The ack of { $what } takes effect in the { $place } with its transaction.
# Arguments: $place, $what
story-due = The delay of { $what } is over, so the { $place } can deliver it.

## Refusals and breaches in a few words

refusal-already-there = already there
refusal-too-late = too late
refusal-no-answer = no answer
refusal-unreachable = unreachable
refusal-request-lost = request lost
refusal-reply-lost = reply lost
refusal-lease-ended = timed out ({ $time })
refusal-conflict = conflict
refusal-aborted = aborted
refusal-returned = back in the queue
refusal-exhausted = given up
refusal-expired = expired
refusal-dropped = dropped
breach-missing = never came
breach-change-missing = change missing
breach-second = a second time
breach-again = once more
breach-early = before its cause
breach-phantom = without a cause
breach-overtaken = overtaken
breach-dead = given up
breach-blocked = blocked
breach-stuck = stuck
breach-stays = stays { $status }
# Arguments: $found, $promised
breach-value = { $found } instead of { $promised }
# Arguments: $allowed, $found
breach-size = { $found }, limit { $allowed }
