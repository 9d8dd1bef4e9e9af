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
share-faults-kept = In each of these runs: { $faults }.
share-open = Move the crash yourself in Crashpoint, a simulator
share-command = Run it yourself: { $command }
share-still-allowed = This can still happen, because a promise allows it:
# Arguments: $points, $what
share-allowed-at = Of { $points } crash points, { $what }.
share-assumptions = Assumptions
share-this-run-only = in this run only
