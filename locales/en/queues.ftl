# Full queues, broker transactions that fail, and the faults `deliver again` and `reorder`.

fault-deliver-again = deliver again
fault-reorder = other order
marker-deliver-again = second delivery of the message of { $who }
marker-reorder = overtaken message of { $who }
# Arguments: $step, $who
message-delivered-again = The queue copies the message of { $who } at { $step }
# Arguments: $duration, $step, $who
message-reordered = The queue holds the message of { $who } back for { $duration } after { $step }
deliver-again-needs = It strikes only at a step of a receiver that has an unacknowledged message, from a queue without `partitions` or `at most once`.
reorder-needs = It strikes only at a `publish` that reaches a queue with `order any`, outside transactions and message groups.

# Arguments: $message, $queue
event-overflowed = { $queue } is full and drops its oldest message, { $message }
# Arguments: $dead, $message, $queue
event-overflowed-dead = { $queue } is full and moves its oldest message, { $message }, to { $dead }
# Arguments: $message, $queue
event-copied = { $queue } makes a copy of message { $message }, although nothing has failed
# Arguments: $duration, $message, $queue
event-held-back = { $queue } holds message { $message } back for { $duration }, and later ones can pass
# Arguments: $broker, $who
event-disconnected-partial-commit = { $broker } closes the connection of { $who }: its transaction was committed only in part

# Arguments: $place, $what
story-overflowed = The { $place } is full, so it drops its oldest message: { $what }.
# Arguments: $dead, $place, $what
story-overflowed-dead = The { $place } is full, so its oldest message moves to the { $dead }: { $what }.
# Arguments: $place, $what
story-copied = The { $place } makes a copy of { $what }, although nothing has failed.
# Arguments: $place, $what
story-held-back = The { $place } holds { $what } back, so later messages can pass.
refusal-overflowed = queue full
block-copied = copy
block-held-back = held back

why-copied = { $place } delivered a message a second time
# Arguments: $place, $time
why-held-back = { $place } held a message back for { $time }
why-delivered-again = { $place } delivered the message a second time by itself. Delivery is at least once.
why-reordered = { $place } promises no order, and delivered the later message first.
why-overflowed = { $place } was full and removed this message, its oldest, to confirm a newer one.
why-committed-in-part = The commit of { $who } failed because the queue for its message was full. The rest of the transaction took effect, and nothing sent this message again.
why-transaction-ignored = The broker ignored the whole transaction of { $who }, because one of its messages had a known id. This message was part of it.
why-connection-closed-in-pause = { $who } was paused for so long that the broker closed its connection and delivered the message again.
