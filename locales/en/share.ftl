## Sharing: a comment and a picture

# Arguments: $result, $services
share-crash-tried = Simulated one crash after each step of { $services }: { $result }
# Arguments: $design, $points
share-design-holds = A design that holds: “{ $design }”, at { $points ->
    [one] its only crash point
   *[other] all { $points } crash points
}.
# Arguments: $counts, $label, $name
share-offer = { $label }: { $name }. Crash points that hold: { $counts }.
# Arguments: $before, $now
share-changed = The design was changed. Crash points that hold: { $before } → { $now }.
share-faults-kept = In each of these runs: { $faults }.
share-open = Move the crash yourself in Crashpoint, a simulator
share-command = Run it yourself: { $command }
share-still-allowed = This can still happen, because a promise allows it:
# Arguments: $points, $what
share-allowed-at = Of { $points } crash points, { $what }.
share-as-opened = Before: { $result }
share-as-now = Now: { $result }
# Arguments: $before, $now, $switch
share-switched = { $switch }: { $before } → { $now }
# Arguments: $kind, $name
share-weakened = The promise about { $name } was weakened: it now allows { $kind ->
    [duplicate] a repeat
   *[lost] a loss
}.
share-promise-removed = The promise about { $name } was removed.
share-changed-uncounted = The design was changed.
share-key-sent = Each call must carry the key, and a repeat the same one.
share-assumptions = Assumptions
share-this-run-only = in this run only
