# Broker products: limits, assumed defaults, and the source of their rules.

# Arguments: $broker, $clause, $most, $product
limit-applies = `{ $clause }` exceeds the limit of { $most } on { $broker } ({ $product }): the run uses { $most }
# Arguments: $broker, $clause, $most, $product
limit-refuses = `{ $clause }` exceeds the limit of { $most } on { $broker } ({ $product }): the broker refuses the message
# Arguments: $broker, $clause, $product, $reason
clause-replaced = `{ $clause }` follows the product's own rule on { $broker } ({ $product }): { $reason }
# Arguments: $broker, $product, $reason
key-missing = `publish` without `key` is refused by { $broker } ({ $product }): { $reason }
# Arguments: $broker, $clause, $product, $reason
clause-refused = `{ $clause }` is refused by { $broker } ({ $product }): { $reason }
# Arguments: $broker, $evidence, $product, $settings
settings-assumed = Settings assumed for { $broker } ({ $product }; rules { $evidence }): { $settings }.
settings-assumed-names = Assumes { $settings }.
# By the name and value of a default in its product file. A default without words here is shown by that name.
assumed-setting = { $name ->
    [consumer-timeout-1800000] an acknowledgement timeout of 30 min
    [maxdeliverycount-10] at most 10 deliveries
    [max-delivery-attempts-10] at most 10 deliveries
    [delivery-limit-20] at most 21 deliveries
    [enable-auto-commit-true] automatic offset commits
    [duplicatewindow-2m] a duplicate window of 2 min
    [deadletteringonmessageexpiration-false] that expired messages are dropped
    [expiry-address] that expired messages are dropped
    [messageretentionperiod-345600] a retention of 4 days
    [retention-ms-604800000] a retention of 7 days
    [enable-idempotence-true] an idempotent producer
    [lockduration-pt1m] a message lock of 1 min
    [ackwait-30s] an ack wait of 30 s
    [visibilitytimeout-30] a visibility timeout of 30 s
    [fifoqueue-false] a standard SQS queue
    [requiressession-false] a queue without sessions
    [discard-new] that a full stream refuses messages
    [overflow-reject-publish] that a full queue refuses messages
    [num-partitions-1] one partition
    [max-poll-interval-ms-300000] a poll timeout of 5 min
    [isolation-level-read-uncommitted] that consumers read uncommitted messages
    [delivery-timeout-ms-120000] retries for 2 min
    [maxretries-0] a client without retries
    [max-attempts-1] a client without retries
    [linger-ms-5] a send buffer of 5 ms
    [session-timeout-ms-45000] a session timeout of 45 s
    [auto-offset-reset-latest] that a new group starts at the end
    [transaction-timeout-ms-60000] a transaction timeout of 1 min
    [timeout-pt2m] a transaction timeout of 2 min
   *[other] { "" }
}
product-compared = mostly compared with the real server
product-documented = from the documentation
# Arguments: $lines, $statements
down-part-skipped = The Down part of a migration is skipped ({ $lines }): { $statements }. To run a statement, move it above the Down comment.
# Arguments: $first, $last
down-part-lines = lines { $first } to { $last }
left-out-lines = lines { $lines }
left-out-without-effect = Skipped, because it has no effect on a run: { $parts }.
left-out-unused = Left out, because Crashpoint cannot read it and no step or promise depends on it: { $parts }.
left-out-check = Assumes that every row passes the checks that Crashpoint cannot evaluate: { $parts }.
left-out-column = Assumes that the columns which nothing reads refuse no row. Those that Crashpoint cannot read are `text` here, without a default: { $parts }.
left-out-type = Assumes that the types which Crashpoint cannot read refuse no row. Nothing reads their columns, which are `text` here: { $parts }.
left-out-trigger = Assumes that the triggers which only notify, or set a column that nothing reads, never fail. They do not run here: { $parts }.
outside-check-ignored = `check` and the limits of types have no effect on the outside party { $party }. With `refuses if` behind its columns, it declines a call.
