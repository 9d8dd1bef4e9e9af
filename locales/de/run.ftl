# Die Texte des Programms auf Deutsch. Was es geben muss, steht im Ordner `en`.

language-name = Deutsch

## Zahlen und Zeit

decimal-sign = ,
thousands-separator = .
unit-day = T
whole-days = { $days ->
    [one] 1 Tag
   *[other] { $days } Tage
}
second-of-run = Sekunde { $number }
step-again = { $step } ({ $n }. Mal)
event-for-message = { $step }, Nachricht { $message }

## Namen

subject = { $noun ->
    [account] Konto
    [claim] Schaden
    [customer] Kunde
    [event] Event
    [id] ID
    [invoice] Rechnung
    [key] Schlüssel
    [message] Nachricht
    [order] Bestellung
    [order_id] Bestellung
    [parcel] Paket
    [payment] Zahlung
   *[other] { $noun }
} { $key }
entry-noun = { $kind ->
    [queue] Nachricht
    [outbox] Event
    [outside] Aufruf
   *[table] Eintrag
}
entry-without-noun = { $kind ->
    [queue] Nachricht { $key } in { $name }
    [outside] Aufruf { $key } von { $name }
   *[table] Zeile { $key } in { $name }
}
the-entry = { $kind ->
    [queue] die Nachricht in { $name }
    [outside] den Aufruf von { $name }
    [changes] die Änderung von { $name }
   *[table] die Zeile in { $name }
}
named-table = { $name ->
    [inbox] Tabelle inbox
    [outbox] Tabelle outbox
   *[other] Tabelle { $name }
}
named-queue = Queue { $name }
named-dead-letters = Dead-Letter-Queue von { $name }
named-database = Datenbank { $name }
named-broker = Broker { $name }
the-broker = der Broker
entry-of-item = { $noun } zu { $item }
effect-for = { $effect } zu { $cause }
list-or = { $items } oder { $last }
list-and = { $items } und { $last }

## Urteile

verdict-healthy = Intakt
verdict-phantom = Phantom
verdict-lost = Verloren
verdict-duplicate = Doppelt
verdict-wrong-value = Falscher Wert
verdict-out-of-order = Falsche Reihenfolge
verdict-stuck = Hängt fest
verdict-blocked = Blockiert
verdict-dead-lettered = In der Dead-Letter-Queue
verdict-growth = Wächst
verdict-not-hit = Nicht getroffen
verdict-nothing-promised = Nichts versprochen
verdict-unknown = Unbekannt

## Schritte in Worten

# Nach „dem“ oder „beim“, deshalb nie feminin.
step-noun = { $kind ->
    [begin] Beginn der Transaktion
    [commit] Commit
    [rollback] Rollback
    [ack] Bestätigen
    [mark] Markieren
    [publish] Senden
    [publish-to] Senden an { $target }
    [call] Aufruf von { $target }
    [select] Lesen aus { $target }
    [insert] Schreiben in { $target }
    [update] Ändern von { $target }
    [delete] Löschen aus { $target }
   *[label] Schritt „{ $target }“
}
step-object = { $kind ->
    [begin] den Beginn der Transaktion
    [commit] den Commit
    [rollback] das Rollback
    [ack] das Bestätigen
    [mark] das Markieren
    [publish] das Senden
    [publish-to] das Senden an { $target }
    [call] den Aufruf von { $target }
    [select] das Lesen aus { $target }
    [insert] das Schreiben in { $target }
    [update] das Ändern von { $target }
    [delete] das Löschen aus { $target }
   *[label] den Schritt „{ $target }“
}
before-noun = vor dem { $noun }
during-noun = beim { $noun }
after-noun = nach dem { $noun }

## Stellen einer Störung

fault-step-style = words
place-before = vor { $step }
place-during = während { $step }
place-after = nach { $step }
crash-at = { $who } stürzt { $place } ab
stop-at = { $who } soll sich { $place } beenden, Frist { $duration }

## Ereignisse eines Laufs

event-rows = { $step }, { $rows ->
    [one] 1 Zeile
   *[other] { $rows } Zeilen
}
event-held = { $step }, zurückgehalten bis zum Ende der Transaktion
event-request-lost = { $step }: Die Anfrage geht verloren, nichts geschieht
event-reply-lost = { $step }: ausgeführt, aber die Antwort geht verloren
event-buffered = { $step }: im Puffer des Clients, der Broker hat noch nicht geantwortet
event-gave-up = { $step }: keine Antwort in der gesetzten Zeit, wartet nicht länger
event-orphan = { $event } (der Absender wartete nicht mehr auf die Antwort)
event-delivery = { $who } erhält Nachricht { $message } aus { $queue }
event-redelivery = { $who } erhält Nachricht { $message } aus { $queue } erneut ({ $deliveries }. Zustellung)
event-change-read = { $who } liest Änderung { $position } von { $table }
event-call-refused = { $who } antwortet nicht: Die Anfrage aus Zeile { $line } wird abgewiesen
event-crash = { $who } stürzt { $place } ab, Neustart { $delay } später
event-crash-forever = { $who } stürzt { $place } ab und startet nicht wieder
event-goes-down = { $who } fällt aus, Neustart { $delay } später
event-goes-down-forever = { $who } fällt aus und startet nicht wieder
event-restart = { $who } startet mit leerem Speicher neu
event-start = { $who } startet
event-stop-requested = { $who } soll sich beenden, Frist { $duration }
event-killed = { $who } ist nicht rechtzeitig fertig und wird abgebrochen, Neustart { $delay } später
event-killed-forever = { $who } ist nicht rechtzeitig fertig, wird abgebrochen und startet nicht wieder
event-pause = { $who } pausiert { $place } für { $duration }
event-resume = { $who } macht weiter und weiß nichts von der Pause
event-exit = { $who } beendet sich geordnet, Neustart { $delay } später
event-exit-forever = { $who } beendet sich geordnet und startet nicht wieder
event-disconnected-silence = { $broker } schließt die Verbindung mit { $who }: zu lange kein Heartbeat
event-disconnected-no-ack = { $broker } schließt die Verbindung mit { $who }: Eine Zustellung wurde nicht rechtzeitig bestätigt
event-disconnected-stale = { $broker } schließt die Verbindung mit { $who }: Es bestätigte eine Zustellung, die schon beendet war
event-aborted = { $who } bricht diesen Durchlauf in Zeile { $line } ab: { $failure }
event-round-aborted = { $who } bricht diese Runde von `keep` in Zeile { $line } ab: { $failure }
event-idle = { $who } fragt ab und bekommt keine Arbeit
event-idle-long = { $who } bekommt keine Arbeit aus { $polls } Abfragen bis { $until }
event-idle-failing = { $idle }; am Ende scheitert die Abfrage in Zeile { $line }: { $failure }
event-lease-expired = Nachricht { $message } aus { $queue } wird nicht rechtzeitig bestätigt: Sie ist wieder bereit
event-returned = Nachricht { $message } kehrt in { $queue } zurück, sie wurde nicht bestätigt
event-exhausted = Nachricht { $message } aus { $queue } wird aufgegeben
event-exhausted-dead = Nachricht { $message } aus { $queue } wird aufgegeben und wandert nach { $dead }
event-expired = Nachricht { $message } aus { $queue } ist abgelaufen und wird verworfen
event-expired-dead = Nachricht { $message } aus { $queue } ist abgelaufen und kommt nach { $dead }
event-deduplicated = Bestätigt und verworfen: ein Duplikat von Nachricht { $message } aus { $queue }
event-dead-letter-lost = { $queue } ist voll: Der Dead Letter ist verloren
event-unroutable = Bestätigt und verworfen: Topic { $topic } hat keine Queue
event-nobody-listens = Nachricht { $message } von { $queue } wird verworfen: Niemand hört zu
event-dropped-by-receiver = Nachricht { $message } von { $queue } geht verloren: Ihr Empfänger wurde damit nicht fertig, und die Queue speichert nichts
event-rebalance = Gruppe { $group } verteilt die Partitionen von { $queue } neu: Generation { $generation }, Mitglieder: { $members }
event-acknowledged = Nachricht { $message } aus { $queue } ist gelöscht: Ihre Bestätigung wurde mit der Transaktion wirksam
event-due = Nachricht { $message } aus { $queue } ist fällig und bereit
event-down = { $party } fällt bis { $until } aus
event-up = { $party } ist wieder da
event-cut = { $first } und { $second } erreichen sich bis { $until } nicht
event-healed = Die Verbindung steht wieder

## Fehler einer Anfrage

error-duplicate = als Duplikat abgelehnt
error-serialization = Serialisierungsfehler
error-deadlock = Deadlock
error-aborted = die Transaktion ist schon abgebrochen
error-refused = abgelehnt
error-unreachable = nicht erreichbar, nicht ausgeführt
error-timeout = keine Antwort, Ausgang unbekannt
error-other = Fehler
failure-unreachable = keine Verbindung
