## Seite: Hinweise

dismiss = Schließen
link-not-opened = Der Link ließ sich nicht öffnen. { $reason } Das Szenario unten ist nicht das verschickte.
unknown-scenario = Es gibt kein Szenario { $id }, darum ist noch das vorige zu sehen.
open-first-scenario = Das erste Szenario öffnen
replace-question = Dein Programm durch „{ $title }“ ersetzen? Rückgängig holt es zurück.
replace = Ersetzen
keep-mine = Meins behalten
shared-program = das geteilte Programm
correct-errors-first = Das Programm hat Fehler, darum lässt es sich nur im Editor ändern. Korrigiere es oder nimm die letzte Änderung zurück.
rows-refused = Die Datenbank { $database } lehnt ihre Anfangszeilen ab: { $detail }.
copy-failed = Der Browser lässt die Seite nicht kopieren. Der Link steht in der Adresszeile.
not-kept = Dein Browser speichert keine weiteren Szenarien: Sein Speicher ist voll oder gesperrt. Speichere dein Programm als Datei, oder kopiere seinen Link.
kept-as-copy = Dieses Szenario wurde anderswo geändert, vielleicht in einem anderen Tab. Deine Fassung ist als Kopie gespeichert.
no-scenario-in-file = Dieser Text enthält kein Szenario und nichts, woraus eines werden kann: ein Sequenzdiagramm (Mermaid oder PlantUML), ein Markdown-Dokument mit einem, ein PostgreSQL-Log oder ein Skript mit `create table`, höchstens 8 MB groß.
file-left-out = Eine der Dateien wurde ausgelassen: Sie enthält kein Szenario, Sequenzdiagramm, PostgreSQL-Log oder `create table` oder ist größer als 8 MB. Die anderen stehen unter „Beispiele“.
