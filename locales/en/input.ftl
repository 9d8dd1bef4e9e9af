## Files that cannot be read, and texts without a link

input-not-text = Line { $line } is not UTF-8 text. Save the file as UTF-8.
# Arguments: $characters, $limit
no-link-too-long = The program is too long for a link: it would take { $characters } characters, and a link has at most { $limit }. Send it as a file instead.
no-link-short = too long for a link
