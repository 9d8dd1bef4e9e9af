## Page: the picker of scenarios

search-scenarios = Search: charged twice, Kafka …
best-matches = Best matches
all-patterns = All patterns
all-systems = All systems
filter-by-pattern = Pattern
filter-by-system = System
filter-by-verdict = Show only scenarios with this verdict
no-scenario-found = No scenario matches these words.
weak-matches = No scenario fits well. These have some of your words
what-went-wrong = What went wrong?
example-cure = Cure
example-evidence = { $count ->
    [one] 1 more scenario
   *[other] { $count } more scenarios and reports
}
# A run that keeps its promises, in a design that does not always.
# Arguments: $failing, $points
healthy-run-only = Healthy as written, but a crash does harm at { $failing } of { $points } points
# The `pattern` and the `system` of a scenario. `$slug` is the name in lower case, with `-` between its words.
# Arguments: $name, $slug
facet-name = { $slug ->
    [inbox] Inbox
    [outbox-relay] Outbox relay
    [queue] Queue
    [write-side] Save and publish
   *[other] { $name }
}
