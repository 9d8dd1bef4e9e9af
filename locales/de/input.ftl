## Files that cannot be read, and texts without a link

input-not-text = Zeile { $line } ist kein Text in UTF-8. Bitte die Datei als UTF-8 speichern.
no-link-too-long = Das Programm ist zu lang für einen Link: Es bräuchte { $characters } Zeichen, ein Link hat höchstens { $limit }. Bitte als Datei schicken.
no-link-short = zu lang für einen Link
