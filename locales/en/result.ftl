## Page: result

verdict = Verdict
why = Why
findings = Findings
in-production = What you see in production
program-has-errors = The program has errors. You see the result of the last valid version.
program-has-not-run = The program has errors, so it cannot run.
heading-survives = Why it holds
find-what-breaks = Try more faults
other-findings = Also found: { $kinds }.
no-repair-found = no repair found
changes-title = Changes to this design
change-counts = Crash points that hold: { $counts }
take-change = Apply
changed-lines = Changed lines
changed-line = changed
no-weak-place = { $count ->
    [one] The crash point of this design holds.
   *[other] All { $count } crash points of this design hold.
}
# Arguments: $crash, $verdict
own-weak-place = This design has a weak spot of its own: { $crash } ({ $verdict }).
hit-weak-place = Move the crash there
broken-without-fault = The run breaks the promise in line { $line } without any fault.
correct-promise = Correct the promise
add-promise = Add a promise about { $about }
still-running = Still running: { $events } events so far.
stopped-after = Stopped after { $time }.
# Arguments: $events, $time
stopped-at-limit = Stopped at the limit of a run: { $events } events, { $time }.
stopped-endless = Stopped after { $time }, because the run only repeats itself.
# Arguments: $new, $old
fault-has-former-name = A fault line still names `{ $old }`, which seems to be `{ $new }` now.
rename-in-faults = Rename it there
show-failure = Show a failure
result-open = Playing
result-at-end = The result comes at the end of the run.
# The design: one crash at each crash point of the run.
design-pending = trying every crash point …
design-too-large = too many crash points to try here
design-fails-without-crash = fails even without a crash
design-fails = a crash does harm { $places }
# Arguments: $failing, $points
harm-at-points = at { $failing } of { $points } points
# Arguments: $service, $step
harm-at-step = in { $service } { $step }
# Arguments: $places, $service
harm-in-service = at { $places } places in { $service }
# Arguments: $places, $services
harm-in-services = at { $places } places in { $services } services
# Arguments: $service, $step, $effect
but-crash-harms = But a crash of { $service } { $step } { $effect }.
# Arguments: $service, $step, $effect
crash-harms = A crash of { $service } { $step } { $effect }.
# Arguments: $what, $kind
crash-effect = { $kind ->
    [phantom] invents { $what }
    [lost] loses { $what }
    [duplicate] duplicates { $what }
    [wrong-value] leaves a wrong value
    [out-of-order] changes the order
    [stuck] leaves { $what } stuck
    [blocked] blocks { $what }
    [dead-lettered] leaves a dead letter
   *[other] lets a table or queue grow
}
design-holds = { $points ->
    [one] its one crash point holds
   *[other] all { $points } crash points hold
}
design-holds-one-crash = one crash of { $restart } alone does no harm
# Arguments: $holding, $points
design-undecided = { $holding } of { $points } crash points hold, the others have no verdict
but-design-fails = But a crash does harm { $places }.
but-fails-without-crash = But the design fails without a crash.
fix-it = Fix it
changes-pending = Trying the known changes at every crash point …
changes-checking = Checking: { $change } …
with-assumption = with an assumption
change-holds-so-far = holds so far
change-is-checking = still being checked …
change-is-too-large = too large to check completely
changes-now = Now
more-changes = More
change-costs = What it costs
open-other-design = Open
show-more = more
show-less = less
# The worst outcome of a design. `$effect` is `message`, `call` or `row`.
# Arguments: $effect, $kind
design-can = { $kind ->
    [phantom] { $effect ->
        [message] can send a false event
       *[other] can act without a cause
    }
    [lost] { $effect ->
        [message] can lose an event
        [call] can lose a call
       *[other] can lose work
    }
    [duplicate] { $effect ->
        [message] can send twice
        [call] can call twice
       *[other] can do the work twice
    }
    [wrong-value] can end with a wrong value
    [out-of-order] can change the order
    [stuck] can leave work undone
    [blocked] can block work
    [dead-lettered] can leave a dead letter
   *[other] can pile up entries
}
design-only-repeats = loses nothing; can send twice
design-with-these-faults = with the faults of this run
