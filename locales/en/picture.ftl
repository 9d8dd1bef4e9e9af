## The system picture: boxes and wires

picture-title = System at the play head
picture-database = database
picture-broker = broker
picture-outside = outside
picture-down = down
picture-empty = empty
picture-no-call = nothing done
picture-more = { $count } more
picture-count = { $count ->
    [one] 1 entry
   *[other] { $count } entries
}
picture-all-rows = Show all rows
picture-follow = Follow { $item }
picture-cut = Items are followed through the first { $events } events only.
wire-deliver = deliver
wire-poll = poll
wire-batch = batch
wire-parallel = parallel
wire-follow = follow
wire-insert = insert
wire-update = update
wire-delete = delete
wire-select = select
wire-publish = publish
wire-call = call

## Contents of tables, queues and outside parties

is-already-there = is already there
message-waiting = waiting
queue-delivered = delivered
queue-copy = copy { $number }
message-delivery = delivery { $number }
message-due = in { $time }
message-dead = dead letter
held-by = held by { $who }
# Arguments: $time, $who
held-by-for = { $who }, { $time } left
lease-left = { $time } left
# Arguments: $length, $offset, $partition
partition-offset = partition { $partition }: offset { $offset } of { $length }
# Arguments: $spent, $takes
call-progress = working, { $spent } of { $takes }

## Services

in-memory = in memory
memory-nothing = nothing
memory-wiped = memory wiped
own-lease-ended = timed out
waits-for = waits for { $party }
is-busy = busy with
# Arguments: $count, $name
list-length = { $count ->
    [0] { $name }: empty
    [one] { $name }: 1 entry
   *[other] { $name }: { $count } entries
}
tag-crashed = crashed
tag-restarted = restarted
tag-recovered = after crash
tag-stopped = not running
tag-stopping = stopping
tag-paused = paused

## For screen readers

spoken-pending = not final yet
spoken-struck = removed
spoken-refused = refused

## The chain of a run

# Arguments: $counted, $all
chain-part = { $counted } (of { $all })
