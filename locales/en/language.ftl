## Errors in the text of a program

problem-too-large = The text is larger than { $limit } KiB.
problem-tab = Indent with spaces, not with tabs.
problem-indentation = The indentation of this line matches no line above it.
problem-too-deep = Blocks are nested deeper than { $limit } levels.
problem-unknown-character = `{ $character }` has no meaning here.
problem-open-comment = This comment is never closed, so it hides all lines below. End it with `*/`, or write `--` for a comment of one line.
problem-open-text = The text that starts with { $quote } does not end on this line.
problem-number-too-large = This number is too large.
problem-unknown-unit = `{ $unit }` is not a unit of time. The units are `ms`, `s`, `min`, `h` and `d`.
# Arguments: $expected, $found
problem-expected = Expected { $expected }, found { $found }.
# Arguments: $found, $near
problem-expected-near = Found { $found }. Did you mean `{ $near }`?
problem-stray-on = This `on` belongs to no statement. Write it below the statement whose errors it catches, in the same column.
problem-stray-else = This `else` belongs to no `if`. Write it below the block of its `if`, in the same column as the `if`.
problem-expression-too-deep = The expression is nested deeper than { $limit } levels.
problem-bad-interval = '{ $text }' is not an interval. Write whole units, such as '30s' or '1 day 2 hours'.
# Arguments: $kind, $known, $name
problem-unknown = There is no { $kind } `{ $name }`, only { $known }.
# Arguments: $kind, $name, $near
problem-unknown-near = There is no { $kind } `{ $name }`. Did you mean `{ $near }`?
# Arguments: $kind, $name
problem-unknown-none = There is no { $kind } `{ $name }`.
# Arguments: $kind, $name
problem-twice = The { $kind } `{ $name }` appears twice.
# Arguments: $choices, $kind, $name
problem-ambiguous = `{ $name }` can mean more than one { $kind }. Write { $choices }.
# Arguments: $database, $service
problem-service-not-on = Service `{ $service }` does not use database `{ $database }`. Add it after `on`.
# Arguments: $database, $service, $table
problem-table-not-on = Table `{ $table }` is in database `{ $database }`, which service `{ $service }` does not use. Add it after `on`.
problem-on-no-database = Service `{ $service }` uses no database. Write `service { $service } on DATABASE`.
# Arguments: $broker, $words
problem-databases-only = Only databases have `{ $words }`, and `{ $broker }` is a broker.
# Arguments: $queue, $setting
problem-no-offsets = `{ $setting }` needs offsets, and only a queue with partitions has them. Write `queue { $queue } partitions 1`, or leave out the setting.
problem-no-partitions = Only a queue with partitions has consumer groups. Write `queue { $queue } partitions 3`, or leave out the group.
# Arguments: $queue, $words
problem-not-stored = `{ $words }` does not work with queue `{ $queue }`. It delivers at most once and stores no messages.
# Arguments: $queue, $words
problem-partitioned = `{ $words }` does not work with queue `{ $queue }`. It has partitions, which keep their messages and are read in order.
problem-reserved = `{ $name }` is a keyword here and cannot be a name.
# Arguments: $left, $right
problem-cast = A value of type { $left } cannot be cast to { $right }.
# Arguments: $left, $operator, $right
problem-operator = `{ $operator }` does not work for { $left } and { $right }.
# Arguments: $operand, $operator
problem-operator-one = `{ $operator }` does not work for { $operand }.
# Arguments: $column, $found, $wanted
problem-column-type = Column `{ $column }` is of type { $wanted }, but the value is of type { $found }.
# Arguments: $text, $wanted
problem-bad-literal = '{ $text }' is no { $wanted }.
problem-date = '{ $text }' is no time of a run, which has no dates. `to_timestamp(0)` is its start, and `to_timestamp(-1)` lies before everything in it.
# Arguments: $found, $name
problem-no-fields = `{ $name }` is of type { $found } and has no fields.
problem-list-in-parentheses = `in (…)` takes single values, or one list alone. Join several conditions with `or`.
problem-no-condition = A condition is true or false, and this is a number. Compare it, as in `n > 0`.
# Arguments: $found, $wanted
problem-wrong-type = Expected a value of type { $wanted }, found { $found }.
# Arguments: $columns, $values
problem-value-count = { $values ->
    [one] There is 1 value
   *[other] There are { $values } values
} for { $columns ->
    [one] 1 column
   *[other] { $columns } columns
}.
# Arguments: $found, $name, $wanted
problem-argument-count = `{ $name }` takes { $wanted ->
    [one] 1 argument
   *[other] { $wanted } arguments
}, found { $found }.
# Arguments: $max, $min
problem-out-of-range = Expected a number from { $min } to { $max }.
problem-zero-time = This time must be longer than zero.
problem-no-unique = The table has no unique constraint on exactly these columns.
problem-aggregate-here = `count`, `sum`, `min` and `max` can only be items of a select, or stand behind `having`. The length of a list is `length(list)`.
problem-ungrouped = Column `{ $column }` has several values, but an aggregate or a group has one result. Name it in `group by`, or leave it out.
problem-locked-aggregate = `for update` cannot lock the rows of an aggregate.
problem-one-column = This select must return one column, but it returns { $columns }.
problem-no-returning = The rows that exist from the start cannot return values. Leave out `returning`.
problem-fresh-in-sql = `fresh` does not exist in SQL. Set a variable first, as in `new_id = fresh('pay')`, then write `:new_id`.
problem-placeholder = `{ $text }` has no value here. Write a variable with a colon, such as `:id`.
problem-no-parent-key = A foreign key refers to the primary key of `{ $table }`, or to columns that are `unique` there.
problem-not-in-sql = Crashpoint's SQL has no `{ $text }`.
problem-select-in-program = This value is computed before the service can send a request. Set a variable of `memory` in a `start` block; behind `after`, write the whole position as one `(select …)`.
problem-select-here = As in PostgreSQL, a `default` or `check` cannot have a select. Write it in the statement that stores the row.
problem-select-in-sentence = A sentence can name only the rows of its finding, such as `cause.id`. Write the select in a condition of the promise.
problem-colon = Outside SQL a variable has no colon. Write `{ $name }`.
problem-no-colon = In SQL a variable has a colon. Write `:{ $name }`.
problem-no-variable-here = There are no variables here, so `{ $name }` has no value.
problem-no-row = `{ $name }` needs a row in front: `effect.{ $name }` or `cause.{ $name }`.
problem-not-a-step = Only a step can have a name: a request to a database, a broker or another party.
problem-no-value = This request returns no value.
problem-break-outside-loop = `break` ends a `for` or `repeat`, but this line is in neither. `done` ends the whole pass.
problem-return-outside-handler = `return` ends a `handle` block, but this line is in none. `done` ends the whole pass.
problem-recursion = `{ $name }` calls itself, which is not possible within a service.
problem-handler-in-expression = The call of `{ $name }` needs a statement of its own. Write `result = { $name }(…)` first, then use `result`.
problem-no-reply = This step waits for no answer. For an `async` publish, write `within` behind `confirm`.
problem-excused-at-most-one = `at most one` allows a cause without an effect, so there is nothing to excuse. Leave out `unless`.
problem-excused-value = A promised value has no rows to excuse. Write the condition in its `select`.
run-length-chosen = The text has no `until`, and a poller compares with `now()`. So the run ends after { $length }, which is enough for its slowest timer.
# Arguments: $length, $timer
run-length-cut = The text has no `until`, and a poller compares with `now()`. So the run ends after { $length }, before its timer of { $timer }. To wait for that, write `until` below `scenario`.
# Arguments: $from, $service
problem-before-start = This never runs: `{ $service }` starts later, at { $from }.
problem-code-too-large = The service is larger than { $limit } instructions, copies of its handlers included.
problem-too-many-instances = All services together have more than { $limit } instances.
problem-too-many-names = There are more than { $limit } names of one kind.

## Mistakes in the text of a program, mostly habits of other languages

# Arguments: $found, $wanted
mistake-instead = Write `{ $wanted }` instead of `{ $found }`.
mistake-leave-out = Leave out `{ $found }`.
# Arguments: $before, $missing
mistake-missing-before = `{ $missing }` is missing before `{ $before }`.
mistake-missing-at-end = `{ $missing }` is missing at the end of the line.
# Arguments: $first, $second
mistake-order = `{ $first }` belongs before `{ $second }`.
# Arguments: $above, $column
mistake-too-deep = This line is deeper than `{ $above }` above it and continues it. Begin it in column { $column }.
mistake-no-block = The block of `{ $line }` is missing. Indent the lines that belong to it.
mistake-on-column = `on` begins in the same column as the statement whose errors it catches.
# Arguments: $column, $word
mistake-column = `{ $word }` begins in column { $column }.
# Arguments: $parent, $word
mistake-belongs-below = `{ $word }` belongs below `{ $parent }`, indented.
mistake-no-trigger = `{ $word }` needs a trigger above it, such as `start` or `at 0s`.
mistake-field = A field cannot be changed. Give the value a variable of its own.
mistake-single-quotes = A text has single quotes here: { $wanted }.
mistake-double-quotes = This text needs double quotes: { $wanted }.
mistake-quoted-name = A name has no quotes: `{ $name }`.
mistake-unit = A time needs a unit, such as `{ $wanted }`. The units are `ms`, `s`, `min`, `h` and `d`.
mistake-whole-number = Only whole numbers are possible here. Count cents instead of euros, for example, or compute the value in a `select`. For a chance, write `random() * 100 < 50`.
mistake-division = There is no `{ $operator }` outside SQL.
mistake-comment = A comment begins with `--`.
mistake-continue = `continue` begins the next round of a `for` or `repeat`, but this line is in neither. `done` ends the whole pass; to ignore an error, leave its `on` block empty.
mistake-while = There is no `while`. Write `repeat`, and leave it with `break`.
mistake-braces = A block has no braces. Its lines are indented.
mistake-print = Nothing is printed. The log shows every step.
mistake-switch = There is no `{ $word }`. Write `if … else if …`.
mistake-finally = There is no `finally`. Write these statements after the `try`; they run after an `on` block too.
mistake-empty = There is no empty statement. `done` ends the pass.
mistake-one-statement = Write one statement per line.
mistake-named-fields = A request names its fields, as in `{ $example }`.
mistake-list = A new list is empty: `[]`. `append` adds items.
mistake-conditional = There is no conditional expression. Write `if` and `else`.
mistake-join = Texts are joined with `||`, as in `'order ' || id`.
mistake-index = A list has no index. `{ $name }.id` reads the first row, `for` reads all of them.
# Arguments: $step, $time
mistake-needs-step = A crash happens at a step, as in `{ $step }`. At a time, write `{ $time }`.
# Arguments: $construct, $wanted
mistake-no-sql-for = Crashpoint's SQL has no `{ $construct }`. Write `{ $wanted }`.
mistake-session-setting = `{ $setting }` changes what each statement does, and is not simulated. Delete this line, and say it in the steps: `begin isolation level …`, or `within 5s` behind a statement.
mistake-other-alter = This `alter` is not simulated. Delete it, and declare the table or type as it is afterwards.
mistake-rows-in-script = Below `database` only `insert` gives rows. Delete this `{ $verb }`, and insert the rows as they are afterwards; `pg_dump --inserts` writes them so. If it is a step, move it into a service.
mistake-conflict-with-dropped-key = A later statement drops a key that this `on conflict` needs. Delete the clause, and insert only the rows that are stored.
mistake-generated-always = `{ $column }` is `generated always`, so PostgreSQL refuses a value for it. Leave the value out, or declare the column `generated by default`.
# Arguments: $column, $line
mistake-cached-order = Line { $line } orders by `{ $column }`. But with `cache` each connection draws from a block of its own, so a later row can get a smaller number. Write `cache 1`, here and in your database.
mistake-drops-table = This drops the table `{ $table }`, which stands above. If the line belongs to the Down part of a migration, delete that part.
mistake-calendar-time = This line compares the clock with a Unix time, but a run has no date: it begins at second 0. Write that time from the start of the run, such as `-3600` for an hour before it and `60` for a minute after it.
mistake-unreadable-check = Crashpoint cannot evaluate this `check`, and a step writes a column that it tests. Write it with `like`, `in`, `length`, or `~` with `[a-z]` in place of `\w`. If all values of this scenario pass it, delete it.
mistake-unreadable-pattern = Crashpoint cannot evaluate this regular expression. Write it out in quotes, without flags, look-arounds and back references. Write `[a-zA-Z0-9_]` for `\w`, and both cases of a letter such as `[äÄ]`.
# Arguments: $clause, $position
mistake-no-item-at = `{ $clause } { $position }` names no item of this select. Write the name of a column.
mistake-no-sql-clause = Crashpoint's SQL has no `{ $construct }`. Leave it out.
mistake-routine = Crashpoint's SQL has no `{ $construct }`. Write its statements in the service, between `begin` and `commit`, at the place where they would run. `crashpoint import` reads the rest of such a script.
mistake-do-block = Crashpoint's SQL has no `{ $construct }`. Write its statements in the service or, if they make or change tables, below `database`. `crashpoint import` reads the rest of such a script.
mistake-no-json = Crashpoint's SQL has no `{ $construct }`. For JSON it has `->`, `->>` and `jsonb_build_object`.
# Arguments: $found, $wanted
mistake-not-postgres = `{ $found }` is not PostgreSQL. Write `{ $wanted }`.
mistake-other-dialect = These tables are not PostgreSQL, as `{ $found }` shows. `crashpoint import` translates such a script.
fix-import-tables = Translate the tables
mistake-not-simulated = `{ $found }` is not simulated.
# Arguments: $found, $wanted
mistake-nearest = `{ $found }` is not simulated here. The nearest is `{ $wanted }`.
# Arguments: $found, $product, $wanted
mistake-nearest-without-product = `{ $found }` is not simulated here. The nearest is `{ $wanted }`, which `like { $product }` ignores: leave `like { $product }` out, and write the rules of its queues yourself.
mistake-other-database = `{ $found }` is not simulated: every `database` behaves as PostgreSQL.
# Arguments: $database, $table
mistake-foreign-table = Table `{ $table }` is in database `{ $database }`, and the rest of this statement uses another one. Move the table there, or use one statement for each database.
# Arguments: $found, $wanted
mistake-other-broker = `{ $found }` is not simulated. Leave it out and write the rules yourself, as in `{ $wanted }`.
# Arguments: $rules, $word
mistake-share-group = `like kafka` stands for consumer groups, which have no `{ $word }`. Delete it if you use one. For a share group, delete `like kafka` and write the rules yourself, as in `{ $rules }`.
other-broker-catch = Put the steps of each `receive` into a `try`, also its `ack`, and write just the line `{ $catch }` below it.
other-broker-differs = { $broker ->
    [pubsub] Its client libraries extend the deadline, so begin each `receive` with `keep m every 5s`. That leaves out that it can deliver again without any failure.
    [nsq] The five attempts are those of its Go client. That leaves out the messages that NSQ writes to disk.
    [beanstalkd] Use the time to run of your jobs as the lease. That leaves out its binlog, and that a job returns at once when its connection ends.
    [cloud-tasks] That leaves out its growing waits between attempts, and that it can run a task twice without any failure.
    [storage-queue] Azure Functions move a message to a poison queue after five attempts: for these, add `attempts 5 dead QUEUE`.
    [redis-streams] A stream hands no pending entry out again by itself. That leaves out snapshots, and your own XCLAIM or XAUTOCLAIM: only with these is a `lease` right.
    [redis] That is its Pub/Sub. For a stream, see `like redis streams`; a list loses what it hands out, as if `ack` came first.
    [zeromq] That is a PUB socket. It leaves out the buffers in which sockets keep messages until their process ends.
    [mqtt] That is QoS 0. It leaves out shared subscriptions, and QoS 1 and 2, which keep messages for an absent receiver only in a persistent session.
    [log] Use the partitions and the retention of your stream. That leaves out that a reader without a checkpoint often begins at the end (write `client BROKER starts at end`).
    [redpanda] It has Kafka’s protocol and clients; the rules were compared with Kafka only.
    [share-group] Two rules are then missing: a record returns at once when its connection ends, and a new group skips all earlier records.
    [pulsar] An unacknowledged message returns when its connection ends. That leaves out that a new subscription misses all earlier messages.
    [fan-out] Write each target as `queue QUEUE attempts 30 drop order any`, with the attempts of your retry policy. That leaves out that it can deliver twice without any failure.
    [activemq] That is ActiveMQ Classic with persistent messages. Write `prefetch 1000` in each `receive` line. That leaves out its wait of 1 s between attempts. For Artemis write `like artemis`.
    [ibm-mq] Leave out `volatile` for persistent messages, which JMS sends by default. A get outside a syncpoint removes the message at once, as if `ack` came first.
    [solace] That is a queue with guaranteed messages and no limit of deliveries. It leaves out direct messages, which are `at most once`.
    [rocketmq] That leaves out its growing waits between attempts, and that a failure of the broker’s machine can lose the newest messages.
   *[protocol] It is a standard, so take these numbers from your broker, or name it: `like artemis`, `like rabbitmq`, `like servicebus`.
}
other-broker-consumers = { $kind ->
    [subscription] Of two consumers of a subscription, one gets the message; each subscription gets a copy.
    [channel] Of two consumers of a channel, one gets the message; each channel gets a copy.
    [one] Of two consumers, one gets the message.
    [request] Of two consumers behind the task’s URL, the one that takes the HTTP request gets it.
    [group] Of two consumers of a group, one gets the entry; with XREAD or in different groups, both do.
    [each] Of two consumers, both get the message, also two instances of one service. So give each its own service and its own `queue QUEUE at most once`, and do not write `x2`.
    [partition] Of two consumers of a group, the one that owns the partition gets the record; each group gets all records.
    [share-group] Of two consumers of a share group, one gets the record; each group gets all records.
    [pulsar] Of two consumers of a subscription, one gets the message, and by default the second cannot connect; each subscription gets a copy.
    [target] Of two consumers with a subscription or target each, both get the event.
    [jms] Of two consumers of a queue, one gets the message; on a topic, each subscription gets a copy.
    [ibm-mq] Of two consumers, one gets the message; the second can open the queue only for shared input.
    [solace] Of two consumers, one gets the message: on an exclusive queue always the first, otherwise in turn.
    [rocketmq] Of two consumers of a group, one gets the message; in broadcasting mode, both do.
   *[unknown] Which of two consumers gets the message is not known here; in a run, one of them does.
}
other-broker-exception = { $kind ->
    [nack] After an exception in the handler, its Java client hands the message back, so it comes again.
    [requeued] If the handler returns an error, its Go client requeues the message; what an exception does in other clients is not known here.
    [lease] After an exception in the handler, a message that was not deleted comes again, at the latest when its lease ends.
    [status] After an exception in the handler, the task is repeated unless the answer has a status of 2xx.
    [pending] After an exception in the handler, an entry without XACK stays pending.
    [gone] After an exception in the handler, the message does not come again.
    [kinesis] After an exception in the handler, its client library skips the records; without the `try`, a run would repeat them.
    [share-group] After an exception in the handler, the next poll by default accepts the record; leave out the `try` if your code releases it.
    [eventhubs] After an exception in the handler, Azure Functions by default skips the events; without the `try`, a run would repeat them.
    [pulsar] After an exception in the handler, its Java client only logs it, and the message stays unacknowledged; without the `try`, a run would repeat it at once.
    [solace] After an exception in the handler, its JavaScript client leaves the message unacknowledged; without the `try`, a run would repeat it at once.
    [fan-out] After an exception in the handler, Event Grid repeats a request that got a server error; for SNS and EventBridge that is not known here.
    [jms] After an exception in the handler, the message comes again with AUTO_ACKNOWLEDGE. With CLIENT_ACKNOWLEDGE or in a transaction the next one comes: for that, put the steps into a `try`, and write `on error` below it.
    [later] After an exception in the handler, its push consumer gets the message again later.
   *[unknown] What an exception in the handler does is not known here. A run repeats the message, so compare that with your client.
}
mistake-ignored-error = There is no `{ $found }`. After an `on` block the next statement runs: to ignore the error, leave the block empty. To skip statements, put them into one `try`.
mistake-retry = There is no `{ $found }`. Write `repeat 3 times`, and in it a `try` that ends with `break`.
mistake-form = This line is written as `{ $form }`.
mistake-other-notation = This is a diagram in another notation. A program begins with `scenario` and an id. `crashpoint import` turns a sequence diagram into one.

## Edits that remove an error

fix-write = Write `{ $text }`
fix-insert = Insert `{ $text }`
fix-remove = Remove `{ $text }`
fix-declare = Declare `{ $text }`
fix-indent = Indent
fix-column = Begin in column { $column }
fix-spaces = Replace tabs with spaces
fix-move = Move `{ $text }`
fix-line = Begin a new line

## What was expected in the text of a program

end-of-line = the end of the line
token-name = a name
token-column = the name of a column
token-expression = a value
token-time = a time such as `30s`
token-int = a whole number
token-text = a text in quotes ('…')
token-quoted = a text in double quotes ("…")
token-step = the name of a step such as `publish-events`
token-statement = a statement such as `publish`, `update` or `x = 1`
token-literal = a number or a text in quotes
token-deeper-line = a statement here or on deeper lines below
token-id = an id such as `O5`
token-language = a language such as `en`
token-operator = an operator
token-declaration = a declaration such as `service`, a fault or a promise
token-trigger = a trigger such as `start`, `every 10s` or `receive`
token-rule = a rule such as `lease 30s` or `attempts 5`
token-type = a type such as `int`, `text` or `timestamptz`
token-error-class = an error such as `duplicate`, `timeout` or `error`
token-finding = a verdict such as `lost` or `duplicate`
token-header = `title`, `until` or another line about the scenario
token-other = another word

## Kinds of names in the text of a program

name-database = database
name-broker = broker
name-table = table
name-column = column
name-queue = queue
name-destination = queue or topic
name-outside = outside party
name-service = service
name-handler = handler
name-variable = variable
name-field = field
name-function = function
name-relation = table, queue or outside party
name-clause = clause
name-product = product
name-party = name
name-constraint = index or constraint
mistake-computed-column = Crashpoint's SQL has no computed columns. Leave the clause out; if the column is read, set it in each insert and update.
