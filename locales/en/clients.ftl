# What the clients of a log do by themselves: offsets, send buffer, retries, transaction timeout.

# Arguments: $group, $message, $queue
event-auto-committed = Group { $group } commits the offset behind message { $message } of { $queue } automatically
# Arguments: $group, $message, $queue
event-skipped = Group { $group } has no offset and begins behind message { $message } of { $queue }
# Arguments: $message, $queue
event-record-aborted = The transaction of message { $message } is aborted; the message stays in { $queue }
# Arguments: $broker, $who
event-client-repeats = The client of { $who } has no answer from { $broker } and will send the request again by itself
# Arguments: $broker, $who
event-buffer-lost = A message for { $broker } was still in the send buffer of { $who } and is lost
# Arguments: $broker, $who
event-transaction-timed-out = { $broker } aborts the transaction of { $who }: it was open for too long

# Arguments: $place, $what
story-auto-committed = The timer commits the offset behind { $what } in the { $place }, without an ack.
# Arguments: $place, $what
story-skipped = The group has no committed offset, so it begins at the end of the { $place }, behind { $what }.
# Arguments: $place, $what
story-record-aborted = The transaction of { $what } is aborted, but the message stays in the { $place }.

block-auto-commit = auto commit
block-record-skipped = skipped
block-record-aborted = aborted
block-client-repeats = will retry
block-buffer-lost = buffer lost
block-transaction-timed-out = timed out

# Arguments: $step, $who
why-went-on-unconfirmed = { $who } ran { $step } before the broker had confirmed the message.
why-send-buffer-lost = The message was still in the send buffer, and a crash empties that buffer. { $cause }.
# Arguments: $broker, $time, $who
why-transaction-timed-out = { $broker } aborted the transaction of { $who }, which was open for longer than its timeout of { $time }.
# Arguments: $time, $who
why-client-gave-up = Before that, the client of { $who } had repeated the request by itself for { $time }.
why-auto-committed = The offset behind the message was committed automatically although the work was not done. { $cause }, and the message is not delivered again.
# Arguments: $group, $place
why-began-at-end = Group { $group } had no committed offset, so it began at the end of { $place }, behind this message.
# Arguments: $place, $who
why-read-aborted = The transaction of a message in { $place } was aborted. { $who } processed it all the same, because its client reads uncommitted messages.
# Arguments: $cause, $who
why-client-repeated = The client of { $who } sent the message again by itself, and without idempotence the broker stores both. { $cause }.
# Arguments: $place, $who
why-offset-went-back = { $who } acknowledged an earlier message after this one. That moved the offset in { $place } back, so this message was delivered again.
# Arguments: $cause, $time
why-before-auto-commit = The offset is committed automatically only every { $time }, so the message was delivered again. { $cause }.
survived-retry-recognised = The client is idempotent, so { $place } recognised its retry and stored the message once.
