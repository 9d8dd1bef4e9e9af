## Errors of a link

link-empty = The link is empty: there is nothing after the `#`.
link-not-ours = This is not a Crashpoint link: expected `#1/` and a scenario or `#2/` and a comparison.
link-future-format = The link was made by a newer version: it has format { $format }, this version reads formats 1 and 2. Reload the page.
link-unknown-scenario = There is no scenario { $id }.
# Arguments: $id, $near
link-unknown-scenario-near = There is no scenario { $id }. The nearest one is { $near }.
link-scenario-changed = This link was made with an earlier version of { $id }. It opens the current version.
link-earlier-version = This link opens { $id } as it was when the link was made. There is a newer version.
link-open-current = Open the current { $id }
link-truncated = The link is incomplete: its end is missing. Ask for a new link.
link-altered = The link was changed on its way: its checksum does not match. Ask for a new link.
# Arguments: $found, $position
link-bad-character = The link was changed on its way: character { $position } after the `#` is { $found }, expected a letter, a digit or one of - _ . ~ , = /
# Arguments: $characters, $limit
link-too-long = The link is too long: { $characters } characters after the `#`, at most { $limit } are read. Send the text as a file instead.
link-too-large = The program is too large for a link: more than { $limit } KiB.
link-not-compressed = The data of the link cannot be unpacked: expected a deflated text.
link-not-text = The link contains no text: byte { $byte } of its data is not UTF-8.
link-bad-play-head = The play head `{ $part }` of the link cannot be read: expected `event,` and one number.
link-bad-line = The place `{ $part }` of the link cannot be read: expected `line,` and a line of the scenario, in ascending order.
link-unknown-part = This version does not know the part `{ $part }` of the link. A newer version may read it: reload the page.
link-bad-count = The comparison of the link cannot be read: it says `{ $count }`, expected 2 to 6 and as many designs.
link-bad-open = The open design `{ $part }` of the link cannot be read: expected `open,` and the number of one of its designs, once.
link-bad-design = The design `{ $part }` of the link cannot be read: expected a scenario and four digits, or a text; only the open design has fault lines of its own.
link-bad-time = The play head `{ $part }` of the link cannot be read: expected `at,` and a number of milliseconds, or `start`, once.
