# The menu of a box in the picture: add, rename, remove.

part-kind = { $kind ->
    [service] service
    [queue] queue
    [table] table
    [database] database
    [broker] broker
    [topic] topic
   *[other] outside party
}
# Arguments: $name, $kind
menu-of = Menu of { $name }, { $kind }
# Arguments: $name, $input
menu-of-input = Menu of { $name }, input { $input }
menu-rename = Name; type to rename
menu-rename-owner = Name of the { $kind }; type to rename
# Between two names: "Warehouse saves parcels".
menu-saves = saves
menu-tables = { $count ->
    [one] table
   *[other] tables
}
menu-input = Input
menu-statuses = { $kind ->
    [table] statuses
   *[other] sets the status
}
menu-rename-status = Name of the status; type to rename
menu-remove-input = Remove input
menu-the-input = The input { $name }
menu-crash = Crash it
menu-show-in-program = Show in program
menu-show-state = { $kind ->
    [service] Show state
    [queue] Show messages
    [broker] Show messages
    [outside] Show calls
   *[other] Show rows
}
# Arguments: $service, $outcome
menu-crash-can = A crash of { $service } { $outcome }.
menu-crash-holds = A crash of { $service } does no harm.
menu-whole-system = whole system: { $outcome }

## Additions

menu-then = Then it also …
menu-read-by = As an answer, which sets a status:
# Arguments: $kind, $service
menu-addition = { $kind ->
    [row] saves a row
    [event] sends an event
    [service] calls a service
    [provider] calls a provider
    [mail] sends a mail
    [refusal] can refuse
    [undo] undoes its step
    [refund] refunds
    [callback] calls back
    [job] a job polls it
    [reader] read by { $service }
    [consumer] a consumer
    [copy] another service with its own copy
   *[other] another instance of { $service }
}
menu-about-copy = Publish-subscribe: each service gets every message.
menu-about-instance = Point-to-point: one of the instances gets each message.
menu-about = { $kind ->
    [callback] A web hook for each call, which sets a status.
    [refund] After a refusal, its caller asks for the money back.
   *[job] Each minute it takes the rows that have reached their last status, and marks them.
}
menu-about-promise = Its promise replaces that of the queue.
# Arguments: $queue, $service
menu-replaced-promise = The promise about { $queue } is replaced by one about the rows of { $service }.
menu-no-additions = { $kind ->
    [queue] Nothing can be added here: even without a crash, a new consumer would not get each message exactly once.
   *[other] Nothing can be added here: even without a crash, a new step would not run exactly once for each row or message.
}
menu-not-added = This was not added: it would break a promise even without a crash.

## A dragged "+"

# Arguments: $kind, $from, $to
connect-does = { $kind ->
    [reader] { $to } reads { $from }
    [answer] { $from } sends an event, and { $to } reads it
    [callback] { $from } calls { $to } back
   *[refund] After { $from }, { $to } refunds
}
# Arguments: $reason, $from, $to
connect-cannot = { $reason ->
    [reads] { $to } reads { $from } already.
    [unknown-item] { $to } has no row of its own whose status it could set.
    [calls-back] { $from } calls back already.
    [breaks] Not possible: it would break a promise even without a crash.
    [no-refund] No refused item has a call to { $to } that is still to be refunded.
    [no-status] { $to } could set no further status by a message of { $from }.
    [queue] Drop it on a service that is to read { $from }.
    [outside] Only a provider calls back, and only to the service that calls it.
   *[service] Drop it on the service that { $from } is to answer.
}

## Renaming and removal

# Arguments: $name, $reason
menu-kept-name = { $name } was not renamed. { $reason }
menu-name-taken = The name “{ $name }” is taken. Choose another one.
menu-name-has-meaning = “{ $name }” has another meaning in this program. Choose another name.
menu-name-spelling = { $kind ->
    [status] A status begins with a letter, and has up to 40 letters, digits, spaces, `_` and `-`.
    [table] A name begins with a letter, and has up to 63 letters, digits and `_`.
    [queue] A name begins with a letter, and has up to 63 letters, digits, `_`, `-` and `.`.
    [topic] A name begins with a letter, and has up to 63 letters, digits, `_`, `-` and `.`.
   *[other] A name begins with a letter, and has up to 63 letters, digits, `_` and `-`.
}
# Arguments: $name, $other
menu-needed-by = { $name } stays, because { $other } needs it. Remove or change { $other } first.
# Arguments: $name, $other, $line
menu-needed-in-line = { $name } stays, because { $other } needs it in line { $line }. Change that line first.
menu-last-service = A system needs at least one service.
no-point-in-service = { $service } takes no step here at which this fault could strike.

## The beginning of a system

built-title = My system
building-word = Build it
building-sentence = Click { $service } in the picture, and add what it does next.
building-reason = With a second step, a crash can come between the two.
building-point = Nothing to lose yet
