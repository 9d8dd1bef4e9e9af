## Das Review: der Kommentar zu einem eigenen Entwurf

review-head = { $title }: { $counts }.
review-head-changed = { $title }. Vorher: { $word }, { $before }. Nach der Änderung: { $now }.
review-not-counted = die Absturzstellen wurden nicht gezählt
review-service = Service
review-fault = Störung und Schritt
review-harm = Schaden
review-cure = Abhilfe
review-handler = { $kind ->
    [receive] bei einer Nachricht aus `{ $subject }`
    [handle] in `{ $subject }`
    [follow] bei einer Änderung von `{ $subject }`
    [every] im periodischen Job
    [start] beim Start
    [stop] beim Herunterfahren
    [at] bei einer Anfrage
   *[other] in den Einstellungen
}
review-crash = Absturz { $handler }, { $place }{ $others ->
    [0] {""}
    [one] {" "}(oder bei 1 weiteren Schritt)
   *[other] {" "}(oder bei { $others } weiteren Schritten)
}
review-trial = Wenn { $condition }
review-no-fault = Keine: Der Fehler tritt in jedem Lauf auf
review-no-cure = keine gefunden
review-still-open = noch offen: { $cure }
review-accepted = als Risiko akzeptiert
review-cure-below = die Änderungen unten
review-cure-in-part = { $cure } (nicht nachgewiesen)
review-cure-at = { $cure } in { $service }
review-cure-order = andere Reihenfolge der Schritte
review-accept = das Risiko akzeptieren
review-offer-lines = Die Zeilen dieser Änderung und was sie kostet

## Was zu ändern ist

review-changes = Was zu ändern ist
review-one-transaction = Alle SQL-Anweisungen in einer Transaktion ausführen.
review-transaction = Die Schritte von `{ $first }` bis `{ $last }` in einer Transaktion ausführen.
review-own-transaction = `{ $line }` in einer eigenen Transaktion ausführen.
review-step-inbox = Zuerst `{ $id }` in die Inbox eintragen, als Consumer `{ $consumer }`.
review-step-inbox-id = Zuerst die ID der Nachricht in die Inbox eintragen, als Consumer `{ $consumer }`.
review-step-outbox = { $request ->
    [call] Statt `{ $target }` aufzurufen, den Aufruf in der Transaktion in die Outbox eintragen.
   *[message] Statt an `{ $target }` zu senden, die Nachricht in der Transaktion in die Outbox eintragen.
}
review-send-before-commit = { $request ->
    [call] `{ $target }` vor dem Commit aufrufen.
   *[message] `{ $target }` vor dem Commit senden.
}
review-send-after-commit = { $request ->
    [call] `{ $target }` nach dem Commit aufrufen.
   *[message] `{ $target }` nach dem Commit senden.
}
review-new-field = `{ $field }` an `{ $target }` mitsenden.
review-key = Jeder Aufruf von `{ $party }` braucht einen Idempotenzschlüssel aus diesem Namen und `{ $key }`, bei jeder Wiederholung denselben.
review-dead-letters = Für `{ $queues }` eine Dead-Letter-Queue einrichten. Sie nimmt die Nachrichten auf, die abgelehnt werden oder deren Versuche aufgebraucht sind.
review-database = Eine eigene Datenbank anlegen: `{ $name }`.
review-add = `{ $line }` hinzufügen.
review-add-behind = Nach `{ $behind }` einfügen: `{ $line }`.
review-add-first = Am Anfang einfügen: `{ $line }`.
review-enclose = Die Schritte in einen Block fassen: `{ $block }`.
review-move-first = `{ $line }` an den Anfang verschieben.
review-move-behind = `{ $line }` hinter `{ $behind }` verschieben.
review-replace = `{ $old }` durch `{ $new }` ersetzen.
review-remove = `{ $line }` entfernen.
review-relay = Relay
review-relay-explained = Für jede Outbox läuft eines: { $relays }. Es fragt regelmäßig ab, sendet die offenen Zeilen der Reihe nach und markiert eine Zeile erst, wenn der Empfänger sie bestätigt hat. Nach einem Fehler beginnt die nächste Abfrage mit dieser Zeile. IDs und Schlüssel stammen aus der Zeile, eine Wiederholung hat also dieselben.
review-relay-marks-first = Für { $relays } gilt: eine Zeile vor dem Senden markieren und committen, und sie nie ein zweites Mal versuchen.
review-relay-on = { $relay } auf `{ $database }`
review-inbox = Inbox
review-inbox-explained = Steht die ID schon darin: Rollback, und die Arbeit überspringen. In beiden Fällen erst im letzten Schritt bestätigen oder antworten. Bei jedem anderen Fehler: Rollback, und nicht bestätigen.

## Worauf das Ergebnis beruht

review-rests-on = Worauf das Ergebnis beruht
review-risk = Akzeptiertes Risiko: { $risk }

## SQL

review-sql = Das SQL dazu (PostgreSQL)
review-sql-database = In der Datenbank `{ $database }`:
review-sql-insert = In der Transaktion der Arbeit, eine Zeile je Nachricht oder Aufruf
review-sql-fetch = Das Relay: eine Transaktion je Zeile, bis keine mehr offen ist. Ein zweites Relay wartet an der Sperre, so bleibt die Reihenfolge erhalten.
review-sql-mark = Die Zeile senden, auf die Bestätigung warten, markieren, Commit.
review-sql-mark-first = Die Zeile markieren, Commit, dann senden.
review-sql-clean-outbox = Aufräumen, einmal am Tag
review-sql-inbox = Als Erstes in der Transaktion der Arbeit. Wird keine Zeile eingefügt, ist die Nachricht eine Wiederholung.
review-sql-clean-inbox = Aufräumen, einmal am Tag. Eine ID muss bleiben, solange ihre Nachricht noch einmal kommen kann.

## Tests

review-tests = Ein Test für jeden Fehler
review-tests-start = Jeder Test beginnt mit leeren Tabellen und Queues; alle Services und Relays laufen. Dann bekommt er diese Zeilen und Anfragen (`at` ist die Zeit seit dem Start):
review-tests-end = Warten, bis keine Nachricht und keine Zeile einer Outbox mehr offen ist. Ohne Störung muss dann Folgendes vorhanden sein:
review-tests-faults = Ein Absturz vor dem Commit macht nur die Transaktion rückgängig: Die Anfrage scheitert, oder die Nachricht kommt erneut. Ein Test beendet den Prozess deshalb nach dem Commit, oder im Relay, das den Schritt übernommen hat. Den Prozess sofort neu starten; der Broker stellt erneut zu, was nicht bestätigt wurde.
review-test-relays = Außerdem jedes Relay nach jeder Art von Nachricht oder Aufruf hart beenden, bevor es die Zeile markiert. Das Ergebnis muss dasselbe sein wie ohne Störung, außer wo eine Wiederholung erlaubt ist.
review-test = Test { $number }.
review-test-kill = { $service } hart beenden: { $handler }, direkt { $place }, beim { $time }. Mal.
review-test-trial = Dafür sorgen, dass { $condition }.
review-test-plain = Keine Störung auslösen.
review-test-other = Diese Störung auslösen: { $fault }.
review-test-usual-end = Das Ergebnis muss dasselbe sein wie ohne Störung.
review-test-other-end = Das Ergebnis muss dasselbe sein wie ohne Störung, außer: { $state }.
review-test-earlier = Vor der Änderung: { $harm }
review-end-count = { $kind ->
    [table] { $count ->
        [one] 1 Zeile
       *[other] { $count } Zeilen
    } in `{ $name }`
    [outside] { $count ->
        [one] 1 Aufruf, den
       *[other] { $count } Aufrufe, die
    } `{ $name }` ausgeführt hat
   *[other] { $count ->
        [one] 1 Nachricht
       *[other] { $count } Nachrichten
    } an `{ $name }`
}

## Der Link

review-design-now = Der simulierte Entwurf nach der Änderung
review-design-note = Hier stehen die Bedingungen und die Felder der Nachrichten. Outbox und Inbox bitte nach dem SQL oben anlegen: Ihr Modell hier ist einfacher.
review-compare = Beide Entwürfe vergleichen, im Simulator Crashpoint
review-no-link = { $reason } Zum Ausprobieren den Text unten in den Simulator Crashpoint einfügen.
review-text-before = Der Text vor der Änderung
review-text = Der Text zum Einfügen
