## Page: the menu Share

copy-link = Copy link
copy-link-hint = opens exactly this
copy-comment = Copy for a comment
copy-comment-hint = GitHub, GitLab
share-picture = Picture
share-picture-hint = PNG or SVG, for slides
share-embed = Embed
share-embed-hint = result and timeline, live
share-elsewhere = Send
share-elsewhere-hint = with another app
link = Link
preview = Preview
copy = Copy
copied = Copied
copy-by-hand = The browser does not let the page copy. Select the text and copy it.
save-as = Save { $format }
sequence-diagram = Sequence diagram of the run
trying-crash-points = Trying a crash after every step …
share-with-errors = The program has an error. Link and embed carry it as it is, and show no result. Correct it to get a comment or a picture.
embed-note = Paste this into a page. Readers can drag the crash there.
open-in-crashpoint = Open in Crashpoint
new-version = A new version of Crashpoint is ready. It starts when you reload the page.
share-matrix = One crash at a time: which design holds?
# Arguments: $holding, $tried
share-matrix-row = { $holding } of { $tried }
share-matrix-note = The service crashes right after the step and restarts 5 s later.
comment-working = Preparing …
comment-ready = Ready: copy
