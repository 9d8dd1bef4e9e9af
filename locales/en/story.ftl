## Names of places. The sentences have the article.

story-table = { $name ->
    [inbox] inbox
    [outbox] outbox
   *[other] table “{ $name }”
}
story-queue = queue “{ $name }”
story-topic = topic “{ $name }”
story-outside = outside party { $name }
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
story-end-missing = The run has ended, and what was promised for { $what } never reached the { $place }.
story-end-unchanged = The run has ended, and { $what } in the { $place } lacks the promised change.
story-end-left = The run has ended, and { $what } is still in the { $place }.
story-crash-forgets = { $crash } It had { $what } in memory.

## Steps. `$about` is " for order 1003" with its space, or empty.

story-step = { $who } runs the step { $step }{ $about }.
story-step-failed = The step { $step } of { $who } fails{ $about }: { $error }.
story-request-lost = { $who } sends the request { $step }{ $about }, but it is lost on the way.
story-reply-lost = { $done } The reply is lost.
story-held = { $who } sends { $step }{ $about }; the broker holds it until the transaction ends.
story-buffered = { $who } puts the message{ $about } into its send buffer; the broker does not have it yet.
story-gave-up = { $who } gets no answer{ $about } in time and stops waiting.
story-pass-failed = { $who } aborts its work{ $about } at line { $line }: { $error }.
story-begin = { $who } begins a transaction in { $party }{ $about }.
story-commit = { $who } commits its transaction in { $party }{ $about }.
story-rollback = { $who } rolls back its transaction in { $party }{ $about }.
story-insert = { $who } writes { $what } into the { $place }
story-update = { $who } changes { $what } in the { $place }
story-update-to = { $who } sets { $what } in the { $place } to “{ $state }”
story-delete = { $who } deletes { $what } from the { $place }
story-uncommitted = { $change }, not committed yet.
story-change-nothing = { $who } changes no row of the { $place }{ $about }.
story-read = { $who } finds { $what } in the { $place }.
story-read-nothing = { $who } finds no row{ $about } in the { $place }.
story-query = { $who } queries the { $place }{ $about }.
story-known = The { $place } already has { $what }, so { $who } cannot write it a second time.
story-known-rollback = The { $place } already has { $what }, so { $who } rolls back.
story-publish = { $who } publishes { $what } to the { $place }.
story-publish-again = { $who } publishes { $what } to the { $place } again.
story-publish-unstored = { $who } publishes a message{ $about } to the { $place }.
story-ack = { $who } acknowledges { $what }.
story-nack = { $who } rejects { $what }.
story-extend = { $who } renews its lease on { $what }.
story-too-late = { $who } answers too late: the delivery of { $what } has ended, so the broker refuses.
story-call = { $party } carries out the call of { $who }{ $about }.
story-call-again = { $party } carries out another call{ $about }, from { $who }.
story-call-known = { $who } calls { $party } again{ $about }, but { $party } knows the key and does nothing.
story-call-service = { $party } has handled the call of { $who }{ $about }.
story-sleep = { $who } has spent { $time }{ $about }.

## Brokers and change feeds

story-followed = { $who } reads the change of { $what } from the log of the { $place }.
story-delivery = The { $place } delivers { $what } to { $who }.
story-delivery-of-copy = The { $place } delivers another copy of { $what } to { $who }.
story-redelivery = The { $place } delivers { $what } again, to { $who } (delivery { $deliveries }).
story-redelivery-during-work = The { $place } delivers { $what } to { $who } while { $other } still works on it.
story-lease-ended = The lease on { $what } ends after { $lease } without an ack, so the { $place } takes it back.
story-returned = The { $place } takes { $what } back: it was not acknowledged.
story-dead-letter = The broker gives up on { $what } and moves it to the { $place }.
story-exhausted = The { $place } gives up on { $what } and does not deliver it again.
story-expired-dead = The message { $what } has expired and moves to the { $place }.
story-expired = The message { $what } has expired, and the { $place } drops it.
story-deduplicated = The { $place } already knows { $what }, so it drops the copy.
story-dropped-by-receiver = The message { $what } is gone: its receiver did not finish it, and the { $place } stores nothing.
story-nobody-listens = No receiver listens, so the { $place } drops { $what }.
story-acknowledged = The ack of { $what } takes effect in the { $place } with its transaction.
story-due = The delay of { $what } is over, so the { $place } can deliver it.

## Refusals and breaches in a few words

refusal-already-there = already there
refusal-too-late = too late
refusal-no-answer = no answer
refusal-unreachable = unreachable
refusal-request-lost = request lost
refusal-reply-lost = reply lost
refusal-lease-ended = lease ended ({ $time })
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
breach-value = { $found } instead of { $promised }
breach-size = { $found }, limit { $allowed }
