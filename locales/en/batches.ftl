## Errors

problem-no-batch-request = `for each` sends one request with several entries. It stands behind `insert`, `update`, `delete`, `publish` without `async`, the `call` of an outside party, `ack`, `nack` and `extend`. For other steps write a loop: `for row in rows`.
# Arguments: $needed, $prefetch
problem-prefetch-too-small = This `receive` works on { $needed } messages at a time, but `prefetch { $prefetch }` lets the process hold only { $prefetch }. If that is the limit of your system, lower `parallel` or `batch` to fit it. Otherwise leave out `prefetch`.
problem-select-in-batch-request = A request with `for each` is sent at once, so no select can run between its entries. Store the result of the select in a variable first.
# Arguments: $batch, $field
problem-field-of-batch = `{ $batch }` is a batch: a list of messages. Write `for one in { $batch }`, and in that loop `one.{ $field }`.

## Sentences of the player

# Arguments: $number, $who
process-handler = { $who } (handler { $number })
# Arguments: $number, $step
step-entry = { $step } (entry { $number } in this run)
# Arguments: $count, $number
story-entry-of-request = It is entry { $number } of { $count } in one request.
# Arguments: $count, $number
story-message-of-batch = It is message { $number } of { $count } in one batch.
story-side-by-side = Its handler runs beside that of an earlier message.

## Explanations

# Arguments: $cause, $count
why-whole-batch-again = Another message failed the whole batch of { $count }, so the queue delivered this one again, too. { $cause }.
# Arguments: $count, $lease
why-leases-of-batch = The { $lease } had run for the { $count } messages of the batch at the same time.
# Arguments: $cause, $count, $number
why-succeeded-in-part = A request succeeded only in part, and nothing sent entry { $number } of { $count } again. { $cause }.
# Arguments: $cause, $who
why-batch-went-on = { $who } went on with the next message of the same batch after a failure. { $cause }, and that message came again only later.
why-overtaken-side-by-side = { $who } handles several messages side by side, and the later one was faster. It was still working on the earlier one.
why-offset-passed-side-by-side = { $who } handles several messages side by side, and acknowledged a later one while this one was still in progress. In a partition that acknowledges all earlier ones too.
