## Import of a sequence diagram

# Arguments: $holding, $points, $verdict
import-outcome = { $verdict }: { $holding } of { $points } crash points hold
# Arguments: $all, $holding, $points, $verdict
import-outcome-of-part = { $verdict }: { $holding } of the first { $points } crash points hold. The limit of an import left out the rest of its { $all }; `crashpoint sweep` tries all
import-stores-nothing = Nothing is stored in this diagram: a crash loses nothing.
import-only-calls = Nothing is stored in this diagram. A crash can still leave one of its calls undone, or repeat it.
# Arguments: $line, $text
import-line = line { $line }: { $text }

ask-changes = Does the call to { $who } have an effect there?
answer-changes-nothing = no: a lost or repeated call does no harm
answer-has-effect = yes: it must happen exactly once
ask-resumed = Who continues the work of { $who } after a crash?
ask-repeated = Is the request to { $who } repeated until it is answered?
ask-restarted = Does { $who } begin its work again after a crash?
ask-together = Do the writes of { $who } share a transaction?
ask-seen = What does { $who } do if the same message comes again?
ask-acknowledged = When does { $who } acknowledge a message?
ask-marked = When does { $who } mark a row as sent?
ask-recognised = Does { $who } recognise a repeated request by a key?
ask-sent = When does { $who } send a message?

answer-yes = yes
answer-no = no
answer-nobody = nobody: only the process knew it
answer-after-restart = it goes on after the restart
answer-each-by-itself = no, each is committed by itself
answer-works-again = its work again
answer-known-with-work = nothing: the id is stored in the transaction of the work
answer-known-first = nothing: the id is stored before the work
answer-known-last = nothing: the id is stored after the work
answer-after-work = after its work
answer-on-receipt = on receipt
answer-marked-after = after sending
answer-marked-before = before sending
answer-marked-never = never, as drawn
answer-not-sent = never
answer-sent-after-commit = after the commit
answer-sent-before-commit = before the commit

guess-broken-without-crash = the flow from { $party } fails even without a crash, so an arrow was probably misread; please check the program
reading-request = starts { $name }, once; a crash before the flow stores or sends anything is no loss
reading-job = starts one run of the job { $name }
reading-poll = takes the rows of { $name } that it has not marked, again and again
reading-follow = reads every committed change of { $name }
reading-receive = receives a message from { $name }
reading-call = calls { $name } and waits; a failed call ends the work
reading-begin = begins a transaction on { $name }
reading-commit = commits on { $name }
reading-rollback = rolls back on { $name }
reading-read = reads { $name }; the result decides nothing
reading-insert = adds a row to { $name }; a repeat adds another one
reading-keyed-insert = adds a row to { $name } unless it is there
reading-update = sets a value in { $name }; a repeat is harmless
reading-mark = marks the row of { $name }, so it is not taken again
reading-delete = deletes a row of { $name }
reading-publish = sends a message to { $name }, where it survives a crash
reading-hand-over = hands work to { $name } without waiting
reading-ack = acknowledges: { $name } does not get the message again
reading-outside = has an effect at { $name } that cannot be rolled back
reading-look-up = checks in { $name } whether the work was done before
reading-remember = stores the id in { $name }; a known id ends the work
reading-answer = an answer to { $name }; it changes nothing
reading-no-step = no step of { $name }
reading-loop = the loop runs once for each row, message or request
reading-parallel = runs after the part above, not at the same time
import-readings = How the lines were read:

unread-unknown = this is no arrow, note, block or participant
unread-no-block = no block is open here
unread-no-end = this block has no `end`
unread-misspelled = no participant has this name; the nearest one is taken
unread-too-large = the diagram is too large; the rest is left out

guess-row = guessed: { $row }
reading-keyed-outside = has an effect at { $name }; a repeat has the same key and does nothing

draft-word = Draft
draft-guesses = { $count ->
    [one] 1 guess about the diagram is not confirmed.
   *[other] { $count } guesses about the diagram are not confirmed.
}
# Arguments: $line, $what
draft-unmodelled = Line { $line } of the diagram cannot be modelled: { $what }. Write this design as a scenario, in a .crash file.
draft-race = two writers race
draft-two-phase-commit = two-phase commit

row-certain = certain
row-guess = guess
row-confirmed = confirmed
row-service = can crash
row-user = sends requests and does not crash
row-database = keeps what is committed
row-broker = keeps a message until it is acknowledged
row-outside = a call cannot be rolled back
row-cache = only the ids of messages count here
row-part = its arrows are those of { $name }
row-runs = runs
row-not-run = does not run
row-retold = tells a flow from above again; its steps do not run twice
row-unmodelled = cannot be modelled: { $what }
row-exactly = a loss and a duplicate both break the promise
row-at-least = a loss breaks the promise, a duplicate does not
row-at-most = a duplicate breaks the promise, a loss does not
row-never-left = no row may keep this status
row-never-stuck = no row may keep this status; work that it still owes counts as stuck, not lost
row-any = not checked

slip-word = “{ $word }” is not known here. An arrow can be: write, update, delete, read, begin, commit, rollback, publish, deliver, ack, call, answer, ignore, start, retell, prepare, race. A block can be: runs, skipped.
slip-no-name = “{ $verb }” needs the name of a table or queue, as in “{ $verb } orders”.
slip-addition = “{ $words }” does not fit here. A step can end in “with key”, “every 10s” (or ms, min, h, d), “to STATUS” or “at PARTY”; a comma begins the next one.
slip-too-many = An arrow has at most { $count } steps. Draw a second one.
slip-role = “{ $role }” does not fit here. A party is service, user, database, broker, outside, cache, or part of another party that is one of these.
slip-no-party = The diagram has no party “{ $name }”. Use the name that its arrows use, with _ for a space.
slip-misfit = “{ $step }” does not fit the parties of this line. Check what they are, or name the other party with “at PARTY”. “ack” needs a “deliver” above it.
slip-misplaced = This comment has no line of its own to explain. Put one comment directly above each arrow, note or block, with commas between its steps.
slip-not-asked = This answer does not fit the flow that begins below it: the arrows already say it, or it does not apply. Delete the comment.
slip-near-answer = This answer is not known. Did you mean “{ $answer }”?
slip-promise-form = A promise reads “promise EFFECT exactly once for each CAUSE”. Other amounts: at least once, at most once; without a cause: never left, never stuck, any number of times.
slip-no-effect = This promise does not fit the diagram, or its effect has a promise already. The names are: { $names }.
slip-missing = This line of a confirmed diagram has no “crashpoint:” comment. Write one above it, or let `crashpoint import --annotate` propose one.
slip-no-scenario = This file gives no valid scenario: { $reason } Import a smaller part of it.
slip-refused = This line gives no valid statement. Change its meaning, or write the design as a scenario.
draft-in-memory = a queue or store in memory, which a crash empties
draft-sweeper = a sweeper that hands stale claims back
# Arguments: $products, $role
slip-product = “{ $role }” does not fit here. Only a broker has a product, as in “broker like kafka”. The products are: { $products }.
# Arguments: $sql, $steps
slip-contradicts = The arrow below says “{ $sql }”, but its comment says “{ $steps }”. If arrows were moved, move their comments with them; otherwise correct the comment or the arrow.
slip-not-run = “{ $step }” would not run: this flow repeats one from above, which has no such step. Move the step into that flow, give this flow a queue or a service of its own, or write “not run”.
row-product = keeps a message until it is acknowledged, by the rules of { $name }
reading-require = fails if the row of { $name } was never stored
# Arguments: $given, $selected
slip-no-rows = This relay selects the status “{ $selected }”, but by the lines above its rows arrive as “{ $given }”. Correct the status; if it is meant so, write the design as a scenario, in a .crash file.
