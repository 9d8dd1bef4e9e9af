## Das Review: der Kommentar zu einem eigenen Entwurf

review-head-changed = { $title }. Vorher: { $word }, { $before }. Nach der Änderung: { $now }
review-not-counted = die Absturzstellen wurden nicht gezählt
review-failures = Fehler
review-service = Service
review-fault = Störung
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
review-crash = Absturz { $place }
review-also = { $kind ->
    [lost] Fehlt außerdem
    [duplicate] Außerdem doppelt
    [phantom] Außerdem ohne Ursache
    [wrong-value] Außerdem falsch
    [out-of-order] Außerdem in falscher Reihenfolge
    [stuck] Bleibt außerdem liegen
    [blocked] Außerdem blockiert
    [dead-lettered] Außerdem als Dead Letter
   *[growth] Wächst außerdem
}: `{ $effects }`.
review-trial = Wenn { $condition }
review-no-fault = Keine: Der Fehler tritt in jedem Lauf auf
review-no-cure = keine gefunden
review-still-open = noch offen: { $cure }
review-new-failure = neu durch diese Änderung; Abhilfe: { $cure }
review-accepted = als Risiko akzeptiert
review-cure-below = die Änderungen unten
review-cure-in-part = { $cure } (nicht nachgewiesen)
review-cure-at = { $cure } in { $service }
review-accept = das Risiko akzeptieren
review-offer-lines = Die Zeilen dieser Änderung und was sie kostet

## Versprechen

review-promises = Versprechen
review-promise-each = Je { $cause }: { $effects }.
review-promise-amount = { $amount ->
    [most] höchstens
    [least] mindestens
   *[exactly] genau
} { $one }
review-promise-unless-status = (außer bei `{ $status }`)
review-promise-unless = (außer bei einem Eintrag in { $set })
review-promise-statuses = Endstatus je { $noun }: `{ $statuses }`
review-promise-at-most = { $count ->
    [0] Am Ende steht nichts in { $set }
   *[other] Am Ende stehen höchstens { $count } in { $set }
}
review-promise-order = Die Einträge von { $set } kommen in der Reihenfolge von `{ $by }`
review-promise-per = je `{ $value }`
review-promise-agrees = Am Ende stimmt { $copy } mit { $source } überein
review-promise-value = Am Ende gilt `{ $condition }`

## Was zu ändern ist

review-changes = Was zu ändern ist
review-handler-gone = diesen Handler entfernen
review-namesake = Nr. { $number }
review-harmful = Diese Änderungen schaden in dieser Form
review-step = { $verb ->
    [begin] Transaktion beginnen
    [commit] Commit
    [rollback] Rollback
    [savepoint] Savepoint setzen
    [prepare] die Transaktion vorbereiten
    [begin-broker] Transaktion im Broker beginnen
    [commit-broker] Commit im Broker
    [rollback-broker] Rollback im Broker
    [insert] in `{ $name }` einfügen
    [update] `{ $name }` ändern
    [delete] aus `{ $name }` löschen
    [read] `{ $name }` lesen
    [lock] `{ $name }` lesen und sperren
    [mark] die Zeile als gesendet markieren
    [compute] `{ $name }` berechnen
    [publish] an `{ $name }` senden
    [publish-async] ohne zu warten an `{ $name }` senden
    [confirm] auf die Bestätigung warten
    [call] `{ $name }` aufrufen
    [ack] bestätigen
    [nack] die Nachricht zurückgeben
    [nack-dead] die Nachricht als Dead Letter ablehnen
    [extend] die Lease verlängern
    [keep] die Lease laufend verlängern
    [redrive] die Dead Letters zurückholen
    [sleep] warten
    [done] hier aufhören
    [return] antworten
    [fail] mit einem Fehler enden
    [exit] den Prozess beenden
    [break] die Schleife verlassen
    [continue] mit dem nächsten Eintrag fortfahren
    [go-on] fortfahren
    [if] wenn `{ $name }`
    [if-new] wenn die ID neu ist
    [if-known] wenn die ID bekannt ist
    [else-if] sonst, wenn `{ $name }`
    [else] sonst
    [for] für jeden Eintrag von `{ $name }`
    [repeat] wiederholen
    [try] versuchen
    [meanwhile] währenddessen regelmäßig
    [on-duplicate] bei einem doppelten Schlüssel
    [on-refused] bei einer Ablehnung
    [on-error] nach einem Fehler
    [on] nach einem Fehler der Art `{ $name }`
   *[run] `{ $name }` ausführen
}
review-step-with = { $request } (mit `{ $fields }`)
review-step-append = `{ $value }` an `{ $list }` anhängen
review-step-inbox = `{ $id }` in `{ $inbox }` eintragen
review-step-rows = { $count ->
    [one] Zeile für `{ $targets }` in `{ $outbox }` einfügen
   *[other] Zeilen für `{ $targets }` in `{ $outbox }` einfügen
}
review-relay-polls = Alle { $interval } die offenen Zeilen der Outbox in `{ $databases }` der Reihe nach senden.
review-relay-marks = { $held ->
    [item] Eine Zeile markieren, sobald ihr Empfänger sie bestätigt hat. Scheitert eine Zeile, wird sie wiederholt und hält nur ihren eigenen Vorgang auf (`item_key`).
   *[all] Eine Zeile markieren, sobald ihr Empfänger sie bestätigt hat. Scheitert eine Zeile, wird sie wiederholt und hält alle späteren auf.
}
review-relay-marks-first = Eine Zeile für `{ $target }` wird vor dem Senden markiert und committet, und nie wiederholt.
review-relay-route = Für `{ $target }`: { $steps }.
review-inbox = Inbox
review-inbox-id = `id` ist das Feld, das der Sender gesetzt hat, nie eine ID des Brokers.
review-inbox-known = Ist der Wert schon eingetragen: Rollback, und bestätigen oder antworten.
review-broker-sending = Der Broker muss eine Nachricht speichern, bevor er sie bestätigt.
review-broker-receiving = Nach einem Fehler: Rollback, und die Nachricht zurückgeben, damit sie erneut kommt.
review-web-hook = Einen Webhook bestätigt die Antwort 200. Nach einem Fehler: Rollback, und mit 500 antworten.
review-setting = { $name ->
    [key] jeder Aufruf hat `{ $value }` als Idempotenzschlüssel
    [instances] { $value } Instanzen
    [database] nutzt die Datenbank `{ $value }`
    [prefetch] ein Prefetch von { $value }
    [batch] Batches von bis zu { $value } Nachrichten
    [handlers] { $value } Handler nebeneinander
    [starts-at-end] eine neue Gruppe beginnt am Ende
    [starts-at-beginning] eine neue Gruppe beginnt am Anfang
    [reads-committed] liest nur committete Nachrichten
    [idempotent] ein idempotenter Producer
    [no-retries] die Client-Bibliothek wiederholt keine Anfrage
    [confirms] Publisher Confirms sind eingeschaltet
    [persistence] Nachrichten sind persistent
    [auto-commit] ein Timer committet die Offsets
    [product] läuft auf { $value }
    [topic] ein Topic für `{ $value }`
    [queue] eine Queue
    [dead-letters] eine Dead-Letter-Queue übernimmt abgelehnte Nachrichten und solche ohne weitere Versuche
    [volatile] ein Neustart des Brokers verliert ihre Nachrichten
    [grouped] Nachrichten mit demselben Schlüssel werden nacheinander zugestellt
    [drops-oldest] verwirft die älteste Nachricht, wenn sie voll ist
    [capacity] Platz für { $value } Nachrichten
    [partitions] { $value } Partitionen
   *[schema] das Schema enthält `{ $value }`
}
review-setting-gone = das entfällt: { $setting }

## Kosten und Annahmen

review-costs = Was es kostet
review-rests-on = Worauf das Ergebnis beruht
review-risk = { $harm ->
    [removed] Akzeptiertes Risiko: Zu `{ $effect }` wird nichts mehr versprochen.
    [excused] Akzeptiertes Risiko: Das Versprechen zu `{ $effect }` deckt jetzt weniger Fälle ab.
    [lost] Akzeptiertes Risiko: Eine Störung kann { $effect } verhindern.
   *[twice] Akzeptiertes Risiko: Eine Störung kann { $effect } verdoppeln.
}
review-fails-on = Geprüft mit einem generischen Broker. Mit ihren Standardwerten scheitert der Entwurf auf: { $products }.
review-undecided-on = Nicht zu Ende geprüft auf: { $products }.

## SQL

review-sql = Das SQL dazu (PostgreSQL)
review-sql-databases = { $count ->
    [one] In der Datenbank `{ $databases }`:
   *[other] In jeder der Datenbanken `{ $databases }`:
}
review-sql-insert = In der Transaktion der Arbeit, eine Zeile je Nachricht oder Aufruf. item_key nennt ihren Vorgang, etwa die Bestellung. event_id ist die ID einer Nachricht oder der Idempotenzschlüssel eines Aufrufs; teilt ein Anbieter seine Schlüssel zwischen Operationen, das Ziel voranstellen.
review-sql-message = { $variable } ist die empfangene Nachricht
review-sql-request = In { $database }: { $kind ->
    [call] { $service } ruft { $target } auf
   *[message] { $service } sendet an { $target }
}: { $values }
review-sql-fetch = Das Relay: eine Transaktion je Zeile, bis diese Abfrage keine mehr findet; dann Commit, und auf die nächste Abfrage warten. Zwei Relays können nebeneinander laufen; jeder Vorgang behält seine Reihenfolge.
review-sql-mark = Die Payload an ihr Ziel senden. Hat eine Queue Partitionen oder Gruppen, ist item_key der Schlüssel der Nachricht. Nach der Bestätigung die Zeile markieren, Commit.
review-sql-mark-first = Nur für { $targets }: die Zeile markieren, Commit, dann einmal senden und einen Fehler ignorieren.
review-sql-wait = Scheitert das Senden, stattdessen die Zeile warten lassen, Commit. $2 ist der Fehler.
review-sql-watch = Monitoring: das Alter der ältesten offenen Zeile
review-sql-clean-outbox = Aufräumen, einmal am Tag, in einem beliebigen Job
review-sql-inbox = Als Erstes in der Transaktion der Arbeit. $1 nennt den Handler, $2 ist die ID aus der Payload. Wird keine Zeile eingefügt, ist die Nachricht eine Wiederholung.
review-sql-clean-inbox = Aufräumen, einmal am Tag. Eine ID muss bleiben, solange ihre Nachricht noch einmal kommen kann.

## Tests

review-tests = Ein Test für jeden Fehler
review-tests-start = Jeder Test beginnt mit leeren Tabellen und Queues; alle Services und Relays laufen. Dann bekommt er diese Zeilen und Anfragen:
review-input-at = { $times ->
    [one] nach { $time }
   *[other] nach { $time }, { $times }-mal
}
review-tests-end = Warten, bis keine Nachricht und keine Zeile einer Outbox mehr offen ist. Ohne Störung muss dann Folgendes vorhanden sein:
review-tests-faults = Ein Absturz vor dem Commit macht nur die Transaktion rückgängig: Die Anfrage scheitert, oder die Nachricht kommt erneut. Ein Test beendet den Prozess deshalb nach dem Commit, oder im Relay, das den Schritt übernommen hat. Den Prozess sofort neu starten; der Broker stellt erneut zu, was nicht bestätigt wurde.
review-test-relays = Außerdem jedes Relay zwischen jeder Art von Nachricht oder Aufruf und dem Markieren ihrer Zeile hart beenden. Die Versprechen müssen trotzdem halten.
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

review-compare = Beide Entwürfe vergleichen, im Simulator Crashpoint
review-no-link = { $reason } Zum Ausprobieren den Text unten in den Simulator Crashpoint einfügen.
review-text-before = Der Text vor der Änderung
review-text = Der Text zum Einfügen
review-part-too-long = Weggelassen, weil es für einen Kommentar zu lang ist: { $title }.
review-link-too-long = Der Link zu den Entwürfen ist für einen Kommentar zu lang. Bitte stattdessen ihre Dateien anhängen.
