## Das Review: der Kommentar zu einem eigenen Entwurf

review-head = { $title }: { $counts }.
review-head-changed = { $title }. Vorher: { $word }, { $before }. Jetzt: { $now }.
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
review-cure-lines = geänderte Anweisungen
review-offer-lines = Die Zeilen dieser Änderung und was sie kostet

## Was zu ändern ist

review-changes = Was zu ändern ist
review-one-transaction = Alle Schreibzugriffe in einer Transaktion ausführen.
review-transaction = Die Schritte von `{ $first }` bis `{ $last }` in einer Transaktion ausführen.
review-own-transaction = `{ $line }` in einer eigenen Transaktion ausführen.
review-step-inbox = Zuerst `{ $id }` in die Inbox eintragen, als Consumer `{ $consumer }`.
review-step-outbox = { $request ->
    [call] Den Aufruf von `{ $target }` in die Outbox eintragen, statt ihn hier auszuführen.
   *[message] `{ $target }` in die Outbox eintragen, statt die Nachricht zu senden.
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
review-key = Jedem Aufruf von `{ $party }` einen Idempotenzschlüssel aus `{ $key }` mitgeben, einer Wiederholung denselben.
review-dead-letters = Nachrichten, deren Versuche aufgebraucht sind, in einer Dead-Letter-Queue aufbewahren: `{ $queue }`.
review-database = Eine eigene Datenbank anlegen: `{ $name }`.
review-add = `{ $line }` hinzufügen.
review-add-behind = Nach `{ $behind }` einfügen: `{ $line }`.
review-move-first = `{ $line }` an den Anfang verschieben.
review-move-behind = `{ $line }` hinter `{ $behind }` verschieben.
review-replace = `{ $old }` durch `{ $new }` ersetzen.
review-remove = `{ $line }` entfernen.
review-relay = Relay
review-relay-explained = Für jede Outbox ({ $databases }) läuft eines. Es sendet die offenen Zeilen der Reihe nach und markiert eine Zeile erst, wenn der Empfänger sie bestätigt hat. Nach einem Fehler versucht es dieselbe Zeile erneut.
review-relay-marks-first = Das Relay von { $databases } markiert eine Zeile und committet, bevor es sie sendet, und versucht sie nie ein zweites Mal.
review-inbox = Inbox
review-inbox-explained = Steht die ID schon darin: Rollback, und die Arbeit überspringen. In beiden Fällen die Nachricht zuletzt bestätigen. Bei jedem anderen Fehler: Rollback, und nicht bestätigen.

## Worauf das Ergebnis beruht

review-rests-on = Worauf das Ergebnis beruht
review-risk = Akzeptiertes Risiko: { $risk }

## SQL

review-sql = Das SQL dazu (PostgreSQL)
review-sql-database = In der Datenbank `{ $database }`:
review-sql-insert = In der Transaktion der Arbeit, eine Zeile je Nachricht oder Aufruf
review-sql-fetch = Das Relay, in einer Transaktion. Ein zweites Relay wartet an der Sperre, so bleibt die Reihenfolge erhalten.
review-sql-mark = Je Zeile: senden, auf die Bestätigung warten, markieren. Commit am Ende oder beim ersten Fehler.
review-sql-mark-first = Jede Zeile einzeln: markieren, Commit, dann senden.
review-sql-clean-outbox = Aufräumen, einmal am Tag
review-sql-inbox = Als Erstes in der Transaktion der Arbeit. Wird keine Zeile eingefügt, ist die Nachricht eine Wiederholung.
review-sql-clean-inbox = Aufräumen, einmal am Tag. Eine ID muss bleiben, solange ihre Nachricht noch einmal kommen kann.

## Tests

review-tests = Ein Test für jeden Fehler
review-tests-start = Jeder Test beginnt mit leeren Tabellen und Queues; alle Services und Relays laufen. Dann bekommt er diese Zeilen und Anfragen (`at` ist die Zeit seit dem Start):
review-tests-end = Warten, bis keine Nachricht und keine Zeile einer Outbox mehr offen ist. Ohne Störung muss dann Folgendes vorhanden sein:
review-tests-faults = Die Störungen
review-test = Test { $number }.
review-test-kill = { $service } hart beenden: { $handler }, direkt { $place }, beim { $time }. Mal. Vor der nächsten Anfrage neu starten.
review-test-trial = Dafür sorgen, dass { $condition }.
review-test-plain = Keine Störung auslösen.
review-test-other = Diese Störung auslösen: { $fault }.
review-test-usual-end = Das Ergebnis muss dasselbe sein wie ohne Störung.
review-test-other-end = Das Ergebnis muss dasselbe sein wie ohne Störung, außer: { $state }.
review-test-earlier = Das darf nicht mehr passieren: { $harm }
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

review-design-now = Der ganze Entwurf nach der Änderung
review-compare = Beide Entwürfe vergleichen, im Simulator Crashpoint
review-no-link = Das ist zu lang für einen Link. Zum Ausprobieren den Text unten in den Simulator Crashpoint einfügen.
review-text-before = Der Text vor der Änderung
review-text = Der Text zum Einfügen
