## Page: timeline

timeline = Timeline
play-head = Position
play = Play
pause = Pause
next-event = Next moment
previous-event = Previous moment
to-start = To the start
to-end = To the end
start-of-run = Start of run
end-of-run = End of run ({ $time })
# Arguments: $event, $time
at-event = at { $time }: { $event }
more = … and { $count } more
more-events = { $count ->
    [one] 1 more event is
   *[other] { $count } more events are
} not drawn.
prevented = { $step } did not happen here
point-holds = holds
block-restarts = restarts
block-fails = fails
rounds-the-same = { $rounds } × the same
zoom = Zoom
zoom-out = Zoom out
zoom-fit = Fit
zoom-in = Zoom in
lane-service = { $name }, service
# Arguments: $broker, $name
lane-queue = { $name }, queue of { $broker }
lane-outside = { $name }, outside party
lane-database = { $name }, database
# Arguments: $database, $name
lane-table = { $name }, table of { $database }
down-for = down for { $duration }
down-forever = never restarts
starts-at = starts at { $time }
paused-for = paused for { $duration }
cut-off-for = cut off for { $duration }
message-acknowledged = acknowledged
message-copy = copy { $n }
player = Player
replay = Replay
speed = Speed
next-speed = Next speed
# Arguments: $all, $step
step-of = moment { $step } of { $all }
head-end = end
time-later = { $time } later
lanes = Lanes
lane-more = and { $count } more
fold-steps = { $steps ->
    [one] 1 step
   *[other] { $steps } steps
}
follow = Follow
follow-all = all
follow-folded = { $others ->
    [one] 1 other is folded away
   *[other] { $others } others are folded away
}
follow-idle-folded = Idle instances and polls are folded away
fold-prevented = prevented steps
block-starts = starts
block-memory-empty = memory empty
block-exits = exits
block-request = request
block-refused = refused
block-skipped = repeat ignored
block-disconnected = disconnected
block-reads = reads log
block-rebalance = rebalance
block-due = due
block-buffered = buffered
block-no-row = no row
block-done = done
block-later = later
pass-never-ran = never ran
scroll-to-lane = Scroll to { $lane }
scroll-to-breach = Scroll to the step of { $lane } that does the harm
block-takes = takes { $time }
block-waits = waits { $time }
message-held = held by { $who }
# Arguments: $number, $who
message-held-again = delivery { $number }, held by { $who }
row-uncommitted = not committed yet
row-deleting = deleted, not committed yet
row-rolled-back = rolled back
call-number = call { $number }
add-fault = Add a fault
fault-lands = A new fault lands where it does harm. If you have stepped to a moment, it lands there. Then drag it.
spare-crash = Add a crash: drag it onto a step
what-if = What if:
if-crashed-here = if it crashed here
if-crashed = if it crashed
if-struck-here = if it struck here
if-struck = if it struck
point-breaks = fails
point-breaks-anyway = fails anyway

## Page: faults and their markers

faults = Faults
fault = Fault
fault-crash = crash
fault-stop = stop
fault-pause = pause
fault-lose-request = lose request
fault-lose-reply = lose reply
fault-refuse = refuse request
fault-delay = delay request
fault-down = other party down
fault-cut = connection cut
fault-party-down = { $party } down
fault-party-cut = connection to { $party } cut
fault-in-flight = { $fault } during a request
fault-crash-for-good = crash without restart
marker-crash = crash of { $who }
marker-stop = stop of { $who }
marker-pause = pause of { $who }
marker-lose-request = lost request of { $who }
marker-lose-reply = lost reply to { $who }
marker-refuse = refused request of { $who }
marker-delay = delayed request of { $who }
marker-down = outage of { $who }
marker-cut = cut connection of { $who }
# What a fault does. `$step` is the name of a request such as `publish-events`.
# Arguments: $step, $who
request-lost = { $who } loses the request for { $step }
# Arguments: $step, $who
reply-lost = { $who } loses the reply to { $step }
# Arguments: $step, $who
request-refused = { $who }’s request for { $step } is refused
# Arguments: $duration, $step, $who
request-delayed = { $who } waits { $duration } longer for { $step }
every-later-time = { $fault }, this and every later time
# Arguments: $duration, $party, $place
party-down = { $party } is down for { $duration }, starting { $place }
# Arguments: $duration, $first, $place, $second
parties-cut = { $first } and { $second } cannot reach each other for { $duration }, starting { $place }
place-at = at { $time }
# Arguments: $place, $who
place-of = { $place } of { $who }
did-not-happen = Did not happen: { $fault }
drag-crash = Drag me
breaks-without-fault = This run fails without any fault.
earlier = Earlier
later = Later
change-fault = Change this fault
menu-place = Where
side-before = before
side-during = during
side-after = after
menu-restart = Restart after
restart-never = never
menu-duration = Duration
menu-grace = Time to finish
menu-repetition = How often
only-this-time = this time only
this-and-every-later-time = this time and every later one
remove = Remove
crash-after-line = Crash after this line
crash-after-line-unreached = Crash after this line (not reached in this run)
crash-after-line-again = Crash after this line (it runs { $count } times; click again for the next time)

## Page: result of a fault at each point

results-by-point = Result of a fault at each point
# Arguments: $holding, $points
crash-points-hold = { $holding } of { $points ->
    [one] 1 crash point
   *[other] { $points } crash points
} { $holding ->
    [one] holds
   *[other] hold
}
# Arguments: $holding, $points
fault-points-hold = { $holding } of { $points ->
    [one] 1 point
   *[other] { $points } points
} { $holding ->
    [one] holds
   *[other] hold
}
points-hold-with-others = { $count } together with the other markers
# The points that break a promise follow: "4 of 5 crash points hold, 1 loses order 1001."
# Arguments: $count, $what
points-phantom = { $count ->
    [one] 1 invents { $what }
   *[other] { $count } invent { $what }
}
# Arguments: $count, $what
points-lost = { $count ->
    [one] 1 loses { $what }
   *[other] { $count } lose { $what }
}
# Arguments: $count, $what
points-duplicate = { $count ->
    [one] 1 duplicates { $what }
   *[other] { $count } duplicate { $what }
}
points-wrong-value = { $count ->
    [one] 1 leaves a wrong value
   *[other] { $count } leave a wrong value
}
points-out-of-order = { $count ->
    [one] 1 changes the order
   *[other] { $count } change the order
}
# Arguments: $count, $what
points-stuck = { $count ->
    [one] 1 leaves { $what } stuck
   *[other] { $count } leave { $what } stuck
}
# Arguments: $count, $what
points-blocked = { $count ->
    [one] 1 leaves { $what } blocked
   *[other] { $count } leave { $what } blocked
}
points-dead-lettered = { $count ->
    [one] 1 ends in the dead-letter queue
   *[other] { $count } end in the dead-letter queue
}
points-growth = { $count ->
    [one] 1 leaves a growing table or queue
   *[other] { $count } leave a growing table or queue
}
# Arguments: $count, $verdict
points-without-result = { $count } without a result ({ $verdict })
points-together-with = Together with: { $faults }.
points-as-long = Each fault lasts as long as the selected one.
something = something
points-not-reached = { $count ->
    [one] 1 is not reached.
   *[other] { $count } are not reached.
}
points-pending = { $count ->
    [one] 1 is still being computed.
   *[other] { $count } are still being computed.
}
points-not-computed = { $count ->
    [one] 1 was not computed: it would take too long.
   *[other] { $count } were not computed: they would take too long.
}
no-points = This fault cannot happen in this run.
other-fault-first = not reached, another fault happens first
not-computed-yet = not computed yet
not-computed = not computed
drag-spare = Drag me onto a step
timeline-options = What if, speed and zoom
# Arguments: $failing, $kind, $points
fault-points-fail = { $failing ->
    [0] { $kind } does no harm
   *[other] { $kind } does harm at { $failing } of { $points } points
}
# The subject of that sentence.
# Arguments: $label, $kind
one-fault = { $kind ->
    [stop] a stop
    [pause] a pause
    [lose-request] a lost request
    [lose-reply] a lost reply
    [refuse] a refused request
    [delay] a delayed request
    [deliver-again] a second delivery
    [reorder] a message out of order
   *[other] the fault “{ $label }”
}
fault-replaced = No harmful place was left, so the new fault replaces “{ $fault }”.
fault-no-other-place = Nothing was added: “{ $fault }” is at the only place that does harm. Drag it to see the others.
