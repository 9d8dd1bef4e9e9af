## Page: header and dialogs

undo = Undo
redo = Redo
share = Share
share-title = Link, comment, picture or snippet of this state
link-copied = Link copied
link-length = { $characters ->
    [one] 1 character
   *[other] { $characters } characters
}
help = Help
close = Close
language = Language
theme = Theme
theme-system = System
theme-light = Light
theme-dark = Dark
choose-scenario = Choose a scenario
more-settings = Language, colours, help
new-scenario = New
your-scenarios = Your scenarios
no-own-scenarios = Your edits are saved here automatically.
untitled = Untitled
rename = Rename
scenario-name = Name
duplicate-scenario = Duplicate
copy-of = { $title } (copy)
delete-scenario = Delete
scenario-deleted = “{ $title }” was deleted.
open-file = Open file
save-file = Save file
save-all = Save all
stays-in-browser = Nothing leaves your browser.
# The templates of a new scenario; `$name` is one of them.
templates-to-build-on = To build on
template-title = { $name ->
    [orders] Orders, Kafka, payment provider
    [jobs] Sign-up, job queue, mail
    [ledger] Web hook, SQS, inbox, worker
    [saga] Saga with compensation
    [outbox] Outbox
    [inbox] Inbox
    [workers] Queue with two workers
    [payment] Pay and publish
    [webhook] Web hook
    [log] Log-based relay
   *[other] Build it by clicking
}
template-about = { $name ->
    [orders] A whole system: an outbox, three relays, and three consumers that charge each order.
    [jobs] A whole system: two web servers queue a job for each new user, and two workers send the mail.
    [ledger] A whole system: web hooks go through SQS into an inbox, and two workers book them.
    [saga] A warehouse reserves, and billing can refuse. As its compensation, the warehouse cancels the reservation.
    [outbox] An order and its event in one transaction. A relay publishes the event.
    [inbox] A consumer that detects duplicates by their message id.
    [workers] Two workers take payments from a queue and pay at a bank.
    [payment] A service calls a payment provider and publishes an event afterwards.
    [webhook] A handler for payment web hooks. The sender retries until it gets status 200.
    [log] A relay that reads the outbox from the commit log (change data capture).
   *[other] Begin with a shop that saves an order. Click on the picture to add events, consumers and mails.
}
# A folder of scenarios; `$folder` is its name in the file system.
folder = { $folder ->
    [channel] Point-to-point channel
    [inbox] Inbox
    [outbox] Outbox
    [reported] Reported bugs
    [software] Libraries and frameworks
    [stories] Everyday cases
   *[other] { $folder }
}
edited = edited
patterns-and-examples = Patterns and examples
all-examples = Examples
# `$folder` is the folder of the pattern's scenarios.
pattern-name = { $folder ->
    [outbox] Outbox
    [inbox] Inbox
   *[other] Point-to-point
}
basic-stories = Basic stories of this pattern
# The short name of a basic story; `$id` is its scenario.
tour-introduction = { $folder ->
    [outbox] A shop saves orders and sends an event for each. It has no outbox yet, which would commit the two together.
    [inbox] An insurer opens one case for each reported claim. It has no inbox yet, which would store each message id and skip copies.
   *[other] An insurer pays claims from a queue. A point-to-point channel gives each message to one consumer, and again until it is acknowledged.
}
open-design-that-holds = Open the design that holds
next-story = Next story
next-pattern = Next: { $pattern }
purpose = Crashpoint shows what a crash does to your messages.
purpose-short = Crashpoint simulates crashes
welcome = Drag the bolt to another step.
learn-invitation = New here? Take the first lesson
latest-own = Your latest scenario:
open-original = Open the original
original-report = Original report
# Arguments: $agreeing, $runs, $systems
checked = Same result on real { $systems } ({ $agreeing } of { $runs } runs).
checked-method = Each run is the scenario as written, or with a crash at one crash point, executed by real processes that are killed.
keys-in-program = Keys in the program
keys-on-marker = Keys on a fault marker
keys-everywhere = Keys outside of texts
keys-complete = show suggestions; Tab inserts, or arrows and Enter
keys-indent = indent the line or the selection, or take it back
keys-leave = then Tab: leave the program
keys-next-error = go to the next error
keys-move-lines = move the line up or down
keys-duplicate = duplicate the line
keys-comment = make the line a comment, or a statement again
keys-find = search the page with the browser's own search
keys-step = move the marker by one point
keys-service = move the marker to the next service
keys-add = add one more fault here
keys-page = move the marker by five points
keys-ends = move the marker to the first or last point
keys-menu = change the fault, its place and the restart
keys-remove = remove the marker
keys-cancel = cancel the drag
keys-new-line = begin a line in the column that the language asks for, or go back one level
keys-undo-word = take back a word, or write it again
keys-in-matrix = Keys in the table of compared designs
keys-in-pairs = Keys in the map of pairs
keys-next-cell = go to the next cell in this direction
keys-row-ends = go to the first or last cell of the row
keys-column-ends = go to the first or last cell of the column
keys-put-pair = put both faults on the timeline
keys-on-cell = Keys on a result below a step
keys-cell = go to the previous or next result
keys-put = move the fault here
next-part = Next part of the page
previous-part = Previous part of the page
add-crash = Add a crash
keys-zoom = With the mouse wheel: zoom the timeline
search-help = Search the help
open-example = Open this example
# Signs of the page, explained in the help.
signs = Signs
sign-step = step
sign-holds = with the fault here instead, every promise would be kept
sign-breaks = with the fault here instead, a promise would be broken
sign-grey = no verdict of its own for this place
sign-bolt = a crash; drag it to another step
sign-dashed = prevented: the fault kept this step from happening
sign-pale = after the play head: it has not happened yet
sign-refused = refused, lost, or answered with an error
sign-fold = folded steps and their number; a click opens them
sign-band = the steps on one band are one transaction
sign-down = the process is down
sign-uncommitted = a row that is not committed yet
sign-held = a row that is still open, or a message that a consumer holds
sign-breach = the row or message with which a promise is broken
sign-head = the play head: the data shown are those of this moment
sign-wrong = an error in the program
previous-story = Previous story
# Arguments: $all, $number
story-of = { $number } of { $all }
menu = Menu
own-may-expire = Safari deletes them after seven days without a visit. “Save all” keeps them in a file.
