## Fehler eines Links

link-empty = Der Link ist leer: Nach dem `#` steht nichts.
link-not-ours = Das ist kein Crashpoint-Link: Erwartet wurden `#1/` und ein Szenario oder `#2/` und ein Vergleich.
link-future-format = Der Link stammt aus einer neueren Version: Er hat Format { $format }, diese Version liest die Formate 1 und 2. Bitte die Seite neu laden.
link-unknown-scenario = Das Szenario { $id } gibt es nicht.
link-unknown-scenario-near = Das Szenario { $id } gibt es nicht. Am nächsten kommt { $near }.
link-scenario-changed = Dieser Link wurde mit einer früheren Fassung von { $id } erstellt. Er öffnet die aktuelle Fassung.
link-earlier-version = Dieser Link öffnet { $id } in der Fassung, mit der er erstellt wurde. Es gibt eine neuere Fassung.
link-open-current = Aktuelle Fassung von { $id } öffnen
link-truncated = Der Link ist unvollständig: Sein Ende fehlt. Bitte um einen neuen Link.
link-altered = Der Link wurde unterwegs verändert: Seine Prüfsumme stimmt nicht. Bitte um einen neuen Link.
link-bad-character = Der Link wurde unterwegs verändert: Zeichen { $position } nach dem `#` ist { $found }, erwartet wurde ein Buchstabe, eine Ziffer oder eines von - _ . ~ , = /
link-too-long = Der Link ist zu lang: { $characters } Zeichen nach dem `#`, gelesen werden höchstens { $limit }. Bitte den Text als Datei schicken.
link-too-large = Das Programm ist zu groß für einen Link: mehr als { $limit } KiB.
link-not-compressed = Die Daten des Links lassen sich nicht entpacken: Erwartet wurde ein mit Deflate gepackter Text.
link-not-text = Der Link enthält keinen Text: Byte { $byte } seiner Daten ist kein UTF-8.
link-bad-play-head = Die Abspielposition `{ $part }` des Links ist nicht lesbar: Erwartet wurden `event,` und eine Zahl.
link-bad-line = Die Stelle `{ $part }` des Links ist nicht lesbar: Erwartet wurden `line,` und eine Zeile des Szenarios, in aufsteigender Folge.
link-unknown-part = Den Teil `{ $part }` des Links kennt diese Version nicht. Vielleicht liest ihn eine neuere: Bitte die Seite neu laden.
link-bad-count = Der Vergleich des Links ist nicht lesbar: Er nennt `{ $count }`, erwartet wurden 2 bis 6 und ebenso viele Entwürfe.
link-bad-open = Der offene Entwurf `{ $part }` des Links ist nicht lesbar: Erwartet wurden `open,` und die Nummer eines seiner Entwürfe, einmal.
link-bad-design = Der Entwurf `{ $part }` des Links ist nicht lesbar: Erwartet wurden ein Szenario und vier Ziffern oder ein Text; nur der offene Entwurf hat eigene Störungen.
link-bad-time = Die Abspielposition `{ $part }` des Links ist nicht lesbar: Erwartet wurden `at,` und eine Zahl von Millisekunden oder `start`, einmal.
