## How large a number must be

# Arguments: $kind, $lease, $subject
bound-label = { $kind ->
    [retention] retention
    [within] client timeout
    [dedupe] deduplication window
    [expires] message expiry
    [lease] { $lease }
    [renewal] renewal interval
    [attempts] attempts
    [tries] repeat limit
    [grace] grace period
    [takes] { $subject } takes
    [sleep] { $subject } takes
    [every] interval of { $subject }
    [extension] { $lease } extension
    [delay] delay
   *[other] time limit
}
bound-line = line { $line }
bound-no-value = none

bound-row = { $crashes ->
    [0] without a crash
    [1] with one crash
   *[other] with crashes
}
bound-holds = holds
bound-holds-from = holds from { $value }
bound-holds-up-to = holds up to { $value }
bound-unknown = unknown
bound-after-crash = { $verdict } after a crash
# Arguments: $failing, $points, $verdict
bound-at-points = { $verdict } at { $failing } of { $points } crash points

bound-running = Trying values …
bound-every-value = Every value from { $span } holds.
bound-no-value-holds = { $kind ->
    [takes] No value makes it safe.
    [sleep] No value makes it safe.
    [every] No value makes it safe.
    [renewal] No value makes it safe.
    [delay] No value makes it safe.
   *[other] No value is enough.
}
bound-no-value-known = No value is known to hold.
# Arguments: $from, $to
bound-span = { $from } to { $to }
bound-holding-span = safe with { $span }
bound-at-least = at least { $value }
bound-at-most = at most { $value }
# Arguments: $first, $second
bound-or = { $first }, or { $second }
# Arguments: $first, $second
bound-and = { $first }, and { $second }

# A duration that a border follows.
# Arguments: $kind, $lease, $line, $subject, $time
bound-because = { $kind ->
    [takes] the { $subject } takes { $time }
    [sleep] { $subject } takes { $time }
    [lease] the { $lease } is { $time }
    [retention] { $subject } keeps its rows for { $time }
    [within] { $subject } waits { $time } for a reply
    [dedupe] the queue remembers an id for { $time }
    [expires] a message expires after { $time }
    [renewal] the { $lease } is renewed every { $time }
    [extension] the { $lease } is extended by { $time }
    [every] { $subject } repeats every { $time }
    [grace] the grace period is { $time }
    [down] the outage lasts { $time }
    [cut] the network partition lasts { $time }
    [pause] the pause lasts { $time }
    [restart] the restart takes { $time }
    [delay] the delay in line { $line } is { $time }
    [at] line { $line } happens at { $time }
   *[other] the time limit in line { $line } is { $time }
}
# Arguments: $clause, $factor
bound-counted = { $factor ->
    [1] { $clause }
    [2] { $clause } and counts twice
   *[other] { $clause } and counts { $factor } times
}
# Arguments: $reason, $value
bound-border = The border at { $value } has this reason: { $reason }.

# Arguments: $value, $verdict
bound-failure = “{ $verdict }” at the value { $value }
bound-fails = It fails with { $failure }.
# Arguments: $service, $shift, $time
bound-shift = { $shift ->
    [earlier] the timer of { $service } fires { $time } earlier
    [later] the timer of { $service } fires { $time } later
   *[inputs] the inputs come { $time } later in the interval of { $service }
}
bound-longer-run = the run lasts longer than in the text
bound-without-crash = Without a crash, { $claim }.
bound-without-crash-all = Without a crash every value holds.
# Arguments: $value, $verdict
bound-cures = Such a value prevents “{ $verdict }”, which the value { $value } still gives.
# Arguments: $failure, $needs
bound-remains = { $needs ->
    [crash] This remains with a crash: { $failure }.
   *[other] This remains even without a crash: { $failure }.
}
# Arguments: $repair, $value
bound-help = Together with the value { $value }, this would help: { $repair }.
bound-doubt = { $verdict ->
    [nothing-promised] Where the outcome is unknown, the promises leave open what a fault can break.
   *[other] Where the outcome is unknown, a run has no end, or ends while work is in progress.
}
# Arguments: $attempts, $time
bound-outlasts = { $attempts ->
    [one] One attempt outlasts no outage.
   *[other] { $attempts } attempts outlast an outage of { $time }.
}
bound-out-of-work = The search reached its limit of work, so other values may fail or hold.

bound-covers-crash = Covers one crash at any crash point, with a restart after 5 s.
bound-covers-faults = In every run: { $faults }.
bound-covers-crashes = Also as in the text: { $crashes }.
bound-misses-faults = Not covered, because it never struck: { $faults }.
bound-covers-timers = Timers in other phases: { $services }.
bound-covers-some-phases = Timers in other phases: { $services }; the limit of work allowed only the most likely ones.
# Arguments: $span, $step, $tried
bound-covers-values = Range { $span }, resolution { $step }; values tried: { $tried }.

# Arguments: $label, $line, $scenario, $value
bound-heading = { $scenario }, line { $line }: { $label } ({ $value })
bound-runs = Runs on both sides of each border. `crashpoint open 'LINK'` shows one; `run`, `trace` and `text` take a link, too.
bound-remaining-run = A run with the failure that remains:
bound-no-numbers = The text has no timeout, retention, interval or number of attempts.
bound-choose = Choose one with --line N, or with --number NAME.

# The word for a queue's `lease`, by the name of its product.
lease-word = { $product ->
    [sqs] visibility timeout
    [sqs-fifo] visibility timeout
    [servicebus] lock
    [jetstream] ack wait
    [kafka] poll timeout
   *[other] lease
}
