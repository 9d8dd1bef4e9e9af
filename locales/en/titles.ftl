## Titles of changed presets. They never say "you": the reader may have received the link.

title-origin = changed from “{ $design }”
title-added = { $part } added
title-removed = { $part } removed
# Arguments: $new, $old
title-renamed = { $old } renamed to { $new }
title-edited = Changed: { $parts }
title-reordered = Reordered: { $parts }
title-switch = { $kind ->
    [mark] mark
    [inbox] inbox
    [ack] ack
    [key] idempotency key
    [locks] row locks:
    [renew] renewal
    [broker] broker:
   *[other] outbox
}
# Arguments: $label, $choice
title-choice = { $choice ->
    [own-transaction] in its own transaction
    [same-transaction] in the same transaction
   *[other] { $label }
}
changed-from = From:
# Arguments: $kind, $name
title-part = { $kind ->
    [service] the steps of { $name }
    [database] the tables of { $name }
    [broker] the broker { $name }
    [outside] the behaviour of { $name }
    [allow] the allowed differences
    [promise] the promise
   *[other] the settings of the run
}
# Arguments: $kind, $name
title-queue = { $kind ->
    [topic] topic { $name }
   *[other] queue { $name }
}
