# Die Texte des Programms auf Deutsch. Was es geben muss, steht in en.ftl.

language-name = Deutsch

## Zahlen und Zeit

decimal-sign = ,
thousands-separator = .
unit-day = T
step-again = { $step } ({ $n }. Versuch)

## Namen

subject = { $noun ->
    [customer] Kunde
    [event] Ereignis
    [invoice] Rechnung
    [message] Nachricht
    [order] Bestellung
    [parcel] Paket
    [payment] Zahlung
   *[other] { $noun }
} { $key }
list-or = { $items } oder { $last }
list-and = { $items } und { $last }

## Urteile

verdict-healthy = Gesund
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

## Stellen einer Störung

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
event-idle = { $who } hat nichts zu tun
event-idle-long = { $who } hat nichts zu tun, { $polls } Abfragen bis { $until }
event-lease-expired = Die Lease von Nachricht { $message } aus { $queue } läuft ab: Die Nachricht ist wieder bereit
event-returned = Nachricht { $message } kehrt in { $queue } zurück, sie wurde nicht bestätigt
event-exhausted = Nachricht { $message } aus { $queue } hat keinen Zustellversuch mehr
event-exhausted-dead = Nachricht { $message } aus { $queue } hat keinen Zustellversuch mehr und kommt nach { $dead }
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
event-down = { $party } fällt aus bis { $until }
event-up = { $party } ist wieder da
event-cut = { $first } und { $second } erreichen sich nicht bis { $until }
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

## Befunde: was ein Versprechen gebrochen hat

healthy = Alle Versprechen gelten.
no-finding = Kein Versprechen ist gebrochen.
cause-committed = { $about } ist in { $place } festgeschrieben.
cause-accepted = { $about } wurde von { $place } angenommen.
cause-happened = { $place } wurde für { $key } aufgerufen.
lost-message = In { $place } fehlt die Nachricht dazu, und es kommt keine mehr.
lost-row = In { $place } fehlt die Zeile dazu, und es kommt keine mehr.
lost-change = In { $place } fehlt die Änderung dazu, und es kommt keine mehr.
lost-call = { $place } wurde dafür nicht aufgerufen, und das geschieht auch nicht mehr.
held-dead = Die Zustellung wurde aufgegeben, jetzt ist es in { $place }.
held-blocked = Es wartet noch in { $place } und kommt nicht weiter.
held-stuck = Es wartet noch in { $place }, und nichts verarbeitet es dort.
left-dead = { $about } wurde aufgegeben und ist in { $place }.
left-blocked = { $about } ist noch in { $place } und kommt nicht weiter.
left-stuck = { $about } ist noch in { $place }, und nichts verarbeitet es.
phantom-call = { $place } wurde für { $key } aufgerufen, aber nichts in { $origin } hat das ausgelöst.
phantom-call-early = { $place } wurde aufgerufen, bevor { $cause } in { $origin } festgeschrieben war.
phantom-early = { $about } war in { $place }, bevor { $cause } in { $origin } festgeschrieben war.
phantom-without-cause = { $about } ist in { $place }, aber nichts in { $origin } hat es ausgelöst.
duplicate-messages = { $about } hat { $count } Nachrichten in { $place } statt einer.
duplicate-rows = { $about } hat { $count } Zeilen in { $place } statt einer.
duplicate-changes = { $about } hat { $count } Änderungen in { $place } statt einer.
duplicate-calls = { $about } hat { $count } Wirkungen bei { $place } statt einer.
out-of-order = { $about } kam nach einem späteren in { $place } an. Die Reihenfolge dort ist { $sequence }.
wrong-value = Am Ende hat { $place } { $found } statt { $promised }.
growth = Am Ende hat { $place } { $found } Einträge; versprochen waren höchstens { $allowed }.

## Zahlen hinter einem Urteil: "1 order → 1 event"

count-nothing-owed = Nichts wurde angenommen, also ist nichts geschuldet.
count-rows = { $count ->
    [one] 1 Zeile in { $place }
   *[other] { $count } Zeilen in { $place }
}
count-messages = { $count ->
    [one] 1 Nachricht in { $place }
   *[other] { $count } Nachrichten in { $place }
}
count-calls = { $count ->
    [one] 1 Aufruf von { $place }
   *[other] { $count } Aufrufe von { $place }
}
count-changes = { $count ->
    [one] 1 Änderung von { $place }
   *[other] { $count } Änderungen von { $place }
}
count-dead-letters = { $count ->
    [one] 1 Dead Letter von { $place }
   *[other] { $count } Dead Letters von { $place }
}
count-in-order = { $items } in der richtigen Reihenfolge
count-left = { $count } übrig in { $place }

## Hinweise zu einem Lauf

note-no-promise = Nichts ist versprochen: Das Programm hat kein `promise`.
note-stopped = Der Lauf wurde an der Grenze für Ereignisse angehalten.
note-in-progress = Als `until` den Lauf beendete, war { $about } noch in Arbeit. Ein späteres `until` zeigt das Ergebnis.
note-not-hit = `{ $fault }` ist nicht geschehen. { $reason }
note-never-there = Der Lauf kommt nie dorthin.
note-nothing-left-to-hit = `{ $fault }` traf auf nichts mehr: Eine andere Störung kam zuvor.
note-unmentioned = Über `{ $place }` ist nichts versprochen.
note-repeated = `{ $party }` wurde { $calls }-mal aufgerufen, ohne die Störungen { $usual ->
    [one] einmal
    [2] zweimal
   *[other] { $usual }-mal
}. Kein Versprechen begrenzt das.
note-nothing-to-check = Das Versprechen über `{ $place }` prüft nichts: Es findet dort keinen Eintrag, auch nicht ohne Störungen.
note-ambiguous-matching = Das `matching` in Zeile { $line } unterscheidet die Zeilen von `{ $place }` nicht, deshalb zählt eine Wirkung für mehrere. Vergleiche einen eindeutigen Schlüssel; dürfen sie eine Wirkung teilen, versprich `at least one`.
missing-service = Es gibt keinen Dienst `{ $name }`.
missing-service-near = Es gibt keinen Dienst `{ $name }`, ist `{ $near }` gemeint?
missing-process = Es gibt kein `{ $name }`: `{ $service }` läuft { $count ->
    [one] einmal
   *[other] { $count }-mal
}.
missing-step = `{ $service }` hat keinen Schritt `{ $name }`. Seine Schritte sind { $steps }.
missing-step-near = `{ $service }` hat keinen Schritt `{ $name }`, ist `{ $near }` gemeint?
missing-party = Es gibt kein `{ $name }`.
missing-party-near = Es gibt kein `{ $name }`, ist `{ $near }` gemeint?
expectation-unmet = Erwartet war { $wanted }, herausgekommen ist { $found }.

## Kennzeichen: was man im Betrieb hinterher sieht, als kurze Notizen

sign-has = { $place } hat { $key }
sign-has-with = { $place } hat { $key } mit { $columns }
sign-gone = { $key } fehlt in { $place }
sign-missing = { $place } hat nichts dazu
sign-missing-with = { $place } hat nichts mit { $column } = { $value }
sign-missing-then = { $place } hatte zu der Zeit nichts dazu
sign-missing-with-then = { $place } hatte zu der Zeit nichts mit { $column } = { $value }
sign-none-waits = nichts wartet in { $places }
sign-duplicate = { $place } hat { $key } { $count }-mal
sign-duplicates = { $place } hat { $count } Einträge ({ $keys }) für { $key } aus { $origin }
sign-waits-since = { $key } in { $place } seit { $since }
sign-accepted-at = { $key } in { $place }, angenommen bei { $since }
sign-deliveries = { $count }-mal zugestellt
sign-given-up = aufgegeben
sign-no-progress = kein Fortschritt
sign-not-processed = nichts verarbeitet es
sign-sequence = Reihenfolge { $sequence } in { $place }
sign-value = { $place } hat { $found } statt { $promised }
sign-size = { $place } hat { $found } Einträge, höchstens { $allowed } erlaubt
sign-redelivered = { $key } wurde { $count }-mal zugestellt, obwohl der Empfänger lief
sign-copies = { $first } und { $second } in { $place } unterscheiden sich nur in ihren Ids
sign-deleted = { $key } wurde bei { $at } aus { $place } gelöscht, { $before } vor der zweiten Wirkung
sign-acknowledged = { $key } wurde bei { $at } bestätigt, vor jeder Wirkung
sign-owner-stopped = { $who }, das es zuletzt geändert hat, endete bei { $at }
sign-behind-head = { $key } steht davor, { $count }-mal zugestellt
sign-blocks = { $count ->
    [one] 1 weitere Nachricht wartet
   *[other] { $count } weitere Nachrichten warten
} dahinter
sign-blocks-key = { $count ->
    [one] 1 weitere Nachricht mit Schlüssel { $key } wartet
   *[other] { $count } weitere Nachrichten mit Schlüssel { $key } warten
} dahinter

## Warum ein Versprechen gebrochen wurde
## `$cause` ist ein Hauptsatz der nächsten Gruppe ohne Punkt. Schritte heißen wie im Programm.

place-between = nach { $after } und vor { $before }
why-crashed = { $who } stürzte { $place } ab
why-stopped = { $who } endete { $place }
why-killed = { $who } wurde nach Ablauf der Frist beendet, { $place }
why-gave-up = { $who } gab { $place } mit `fail` auf
why-step-failed = { $who } scheiterte an { $step } ({ $error })
why-request-lost = Die Anfrage { $step } von { $who } ging verloren
why-reply-lost = Die Antwort auf { $step } von { $who } ging verloren
why-no-answer = { $who } wartete nicht länger auf die Antwort auf { $step }
# Die Nachricht wurde erneut zugestellt.
why-redelivered = { $cause }, deshalb stellte die Queue die unbestätigte Nachricht erneut zu.
why-ack-lost = Die Bestätigung von { $who } ging verloren, deshalb stellte die Queue die Nachricht erneut zu.
why-stopped-before-ack = { $who } endete, bevor es die Nachricht bestätigt hatte, deshalb stellte die Queue sie erneut zu.
why-returned = { $who } gab die Nachricht an die Queue zurück, und diese stellte sie erneut zu.
why-returned-after-failure = { $cause }. Die Nachricht ging zurück an die Queue, und diese stellte sie erneut zu.
why-broker-down = { $party } fiel aus, während { $who } noch an der Nachricht arbeitete. Damit endete die Verbindung, und die Nachricht wurde erneut zugestellt.
why-lease-expired-in-pause = { $who } war angehalten, als die Lease seiner Nachricht ablief, deshalb stellte die Queue die Nachricht erneut zu.
why-partition-lost-in-pause = { $who } war so lange angehalten, dass der Broker seine Partition von { $place } einem anderen Empfänger gab.
why-lease-expired-at-work = Die Lease der Nachricht lief ab, während { $who } noch daran arbeitete, deshalb stellte die Queue sie erneut zu.
why-lease-expired-prefetched = { $who } hatte die Nachricht im Voraus geholt. Ihre Lease lief ab, bevor sie an der Reihe war, deshalb stellte die Queue sie erneut zu.
why-not-acknowledged = { $who } wurde fertig, ohne die Nachricht zu bestätigen, deshalb stellte die Queue sie erneut zu.
why-disconnected = Der Broker schloss die Verbindung von { $who }, das noch arbeitete, und stellte die Nachricht erneut zu.
why-redriven = { $who } holte die Nachricht aus der Dead-Letter-Queue in ihre Queue zurück.
why-gave-up-waiting = { $who } wartete nicht länger auf die Antwort auf { $step } und schickte es noch einmal. Auch die erste Anfrage hatte gewirkt.
# Etwas wurde noch einmal getan.
why-repeated = { $cause }, deshalb führte { $who } { $step } noch einmal aus.
why-repeated-itself = { $cause }, deshalb führte es { $step } noch einmal aus.
why-mark-rolled-back = { $cause }, deshalb wurde { $mark } zurückgerollt. { $who } hatte { $step } schon vorher ausgeführt und tat es noch einmal.
why-position-not-stored = { $cause }, und die Position in { $place } war noch die alte. Deshalb führte { $who } { $step } noch einmal aus.
why-position-too-old = { $who } stürzte ab, bevor es seine letzte Position in { $place } gespeichert hatte, deshalb führte es { $step } noch einmal aus.
why-executed-twice = { $who } führte { $step } zweimal aus.
why-done-by-each = { $who } und { $other } führen beide { $step } aus, und nichts hält einen von ihnen davon ab.
why-done-by-both = { $who } führte { $step } aus, und { $other } führte zur selben Ursache { $again } aus.
why-released-at-work = { $who } gab die Zeile in { $place } frei, während { $other } noch daran arbeitete, deshalb nahm ein anderer Prozess sie.
why-taken-over = { $who } übernahm die Zeile in { $place }, während { $other } noch arbeitete.
why-taken-over-in-pause = { $other } war angehalten, deshalb übernahm { $who } die Zeile in { $place }. Nach der Pause arbeitete { $other } weiter.
why-found-in-pause = { $other } war angehalten, während es an der Zeile in { $place } arbeitete, deshalb nahm { $who } dieselbe Zeile.
why-found-before-mark = { $who } las die Zeile in { $place }, bevor { $other } sie markiert hatte ({ $step }).
why-found-before-own-mark = { $who } las die Zeile in { $place } noch einmal, während es noch daran arbeitete und bevor { $step } sie markiert hatte.
why-found-at-work = { $who } las die Zeile in { $place }, während { $other } noch daran arbeitete.
why-never-marked = Nichts markiert die Zeile in { $place } als erledigt, deshalb wiederholt { $who } { $step }.
# Der zweite Versuch wurde nicht als solcher erkannt.
why-new-key = Jeder Versuch hatte einen neuen Wert für { $key }, deshalb fiel die Wiederholung nicht auf.
why-id-forgotten = { $place } merkt sich die Id einer Nachricht nur eine Zeit lang, und die war vorbei.
why-other-group = { $who } gehört zu einer anderen Consumer Group als { $other }, und jede Gruppe liest { $place } von Anfang an.
why-renewal-failed = { $who } konnte die Lease der Nachricht während der Arbeit nicht verlängern, deshalb stellte die Queue sie erneut zu.
why-lock-not-held = { $who } sperrte die Zeile in { $place } außerhalb einer Transaktion ({ $step }). Die Sperre endete sofort, und { $other } las dieselbe Zeile.
why-closed-unread = { $who } schloss in { $place } auch eine Zeile ab, die erst nach dem Lesen committet wurde: { $step } beschränkt sich nicht auf die gelesenen Zeilen.
why-closed-after-failure = { $cause }, und { $step } schloss die Zeile in { $place } trotzdem ab.
why-outage = { $party } war { $time } lang ausgefallen.
why-record-deleted = { $who } löschte die Zeile in { $place }, an der das Duplikat zu erkennen gewesen wäre.
why-checked-too-early = { $who } prüfte { $place }, bevor der erste Versuch dort geschrieben hatte.
why-race = { $who } und { $other } sahen beide in { $place } nach, bevor einer dort geschrieben hatte.
why-record-missing = { $who } hatte noch nicht in { $place } geschrieben, deshalb fand der zweite Versuch dort nichts.
why-effect-not-rolled-back = Die Zeile in { $place } wurde zurückgerollt, die Wirkung von { $who } außerhalb der Datenbank nicht.
why-no-record = { $who } speichert nichts, woran es ein Duplikat erkennen könnte.
why-memory-lost = Nur im Arbeitsspeicher von { $who } stand der erste Versuch, und den löscht ein Neustart.
why-memory-too-late = { $who } begann den zweiten Versuch, bevor es sich den ersten im Arbeitsspeicher gemerkt hatte.
# Etwas wurde nie getan.
why-not-retried = { $cause }, und nichts versuchte es noch einmal.
why-retry-forgotten = { $cause }. Nur im Arbeitsspeicher von { $who } stand, dass noch ein Versuch nötig war, und den löscht ein Absturz.
why-nobody-listened = Niemand hörte { $place } zu, als die Nachricht gesendet wurde, und { $place } speichert keine Nachrichten.
why-only-copy-lost = { $cause }. { $place } speichert keine Nachrichten, also war das die einzige Kopie.
why-not-awaited = { $who } führte { $done } aus, bevor der Broker { $step } bestätigt hatte. { $cause }.
why-not-awaited-ack = { $who } bestätigte seine Nachricht, bevor der Broker { $step } bestätigt hatte. { $cause }.
why-rolled-back = { $cause }, deshalb wurde { $step } zurückgerollt, und nichts holte es nach.
why-failed-and-rolled-back = { $cause }, deshalb wurde die Transaktion zurückgerollt, und nichts holte sie nach.
why-rolled-back-after-commit = { $cause }, deshalb wurde { $step } zurückgerollt. Die Zeile in { $place } war schon festgeschrieben, deshalb holt es nichts nach.
why-rolled-back-by = { $who } rollte { $step } zurück ({ $rollback }), und nichts holte es nach.
why-deduplicated = { $place } verwarf die Nachricht von { $who } ({ $step }) als Duplikat: Eine frühere Nachricht hatte dieselbe Id ({ $key }).
why-taken-for-failed = { $cause }. { $who } machte weiter, als wäre die Anfrage fehlgeschlagen, aber sie hatte gewirkt.
why-unroutable = Keine Queue nimmt die Nachricht von { $who } ({ $step }), und der Broker bestätigte sie trotzdem.
why-key-used = { $place } hielt { $step } von { $who } für eine Wiederholung: Ein früherer Aufruf hatte denselben Schlüssel.
why-forgotten = { $cause }. Was noch zu tun war, stand nur im Arbeitsspeicher.
why-unfinished = { $cause }, und nichts erledigt den Rest der Arbeit.
why-acked-into-memory = { $who } bestätigte die Nachricht und merkte sich die Arbeit nur im Arbeitsspeicher. Der Prozess endete, bevor sie erledigt war.
why-never-committed = { $who } führte { $step } in einer Transaktion aus und endete ohne Commit, deshalb wurde sie zurückgerollt.
why-read-too-early = { $who } führte { $step } aus, bevor die Zeile in { $place } festgeschrieben war, fand nichts und sah nicht noch einmal nach.
why-left-in-memory = { $who } hatte den Rest der Arbeit nur im Arbeitsspeicher, und den löscht ein Absturz.
why-still-waits = { $who } wartet noch in { $step }. Was sonst zu tun ist, steht nur im Arbeitsspeicher.
why-still-waits-after = { $cause }, und { $who } wartet noch in { $step }. Was sonst zu tun ist, steht nur im Arbeitsspeicher.
why-marked-before = { $cause }. Die Zeile in { $place } war schon markiert ({ $step }), deshalb holt es nichts nach.
why-deleted-before = { $cause }. Die Zeile in { $place } war schon gelöscht, deshalb holt es nichts nach.
why-closed-for-other = { $who } markierte die Zeile in { $place } als erledigt, während { $other } noch daran arbeitete.
why-closed-without-effect = { $who } markierte die Zeile in { $place } als erledigt, ohne die Arbeit zu tun.
why-deleted-at-work = { $who } löschte die Zeile in { $place } ({ $step }), während { $other } noch daran arbeitete.
why-deleted-unsent = { $who } löschte die Zeile in { $place }, bevor sie verarbeitet war.
why-acked-before = { $cause }. Die Nachricht war schon bestätigt, deshalb stellt die Queue sie nicht noch einmal zu.
why-acked-after-failure = { $cause }. Die Nachricht wurde trotzdem bestätigt.
why-stale-ack = { $who } bestätigte die Nachricht, als ihre Lease schon abgelaufen war, und die Queue nahm das an. So wurde die Nachricht gelöscht, während { $other } noch daran arbeitete.
why-ack-of-duplicate = { $who } hielt die Nachricht für ein Duplikat und bestätigte sie, während { $other } noch daran arbeitete.
why-noted-before-work = { $cause }. Die Nachricht stand schon im Arbeitsspeicher, deshalb galt die nächste Zustellung als Duplikat.
why-recorded-alone = { $cause }. Die Zeile in { $place } war schon festgeschrieben, deshalb galt die nächste Zustellung als Duplikat.
why-found-record = { $who } fand eine Zeile in { $place } und hielt die Nachricht für ein Duplikat.
why-key-taken = { $other } hatte denselben Schlüssel in { $place } gespeichert, deshalb hielt { $who } seine erste Zustellung für ein Duplikat.
why-other-receiver = { $place } gibt jede Nachricht nur einem Empfänger, und diese bekam { $who }.
why-offset-passed = { $who } bestätigte eine spätere Nachricht, und in einer Partition bestätigt das auch alle früheren.
why-volatile-queue = { $place } hält Nachrichten nur im Arbeitsspeicher, und der Broker fiel aus.
why-committed-late = Die Zeile wurde nach späteren Zeilen von { $place } festgeschrieben, als die Position von { $who } schon dahinter lag.
why-no-maker = Kein Service schreibt in { $place }.
why-finished-without = { $who } beendete seine Arbeit ({ $step }) ohne einen Eintrag in { $place }.
why-acked-without = { $who } bestätigte die Nachricht ohne einen Eintrag in { $place }.
why-exhausted = Der letzte Zustellversuch war verbraucht, und { $place } hat keine Dead-Letter-Queue.
why-given-up = { $reason } Danach gab { $place } die Nachricht auf.
why-expired = Die Nachricht war länger in { $place }, als die Queue Nachrichten aufbewahrt.
why-expired-unread = Kein Empfänger holte die Nachricht aus { $place }, bevor sie ablief.
# Zu früh, ohne Anlass oder in falscher Reihenfolge.
why-effect-before-commit = { $who } führte { $step } aus, bevor die Zeile in { $place } festgeschrieben war.
why-effect-before-rollback = { $cause }, deshalb wurde die Zeile in { $place } zurückgerollt. { $step } von { $who } war schon ausgeführt und lässt sich nicht zurückrollen.
why-effect-of-rolled-back = Die Zeile in { $place } wurde zurückgerollt. { $step } von { $who } war schon ausgeführt und lässt sich nicht zurückrollen.
why-effect-after-rollback = Die Zeile in { $place } wurde zurückgerollt, aber { $who } führte { $step } trotzdem aus.
why-cause-missing = { $cause }, deshalb wurde die Zeile in { $place } nie geschrieben. Ihre Wirkung war schon vorher eingetreten.
why-no-cause = { $who } führte { $step } ohne passenden Eintrag in { $place } aus.
why-overtaken = { $who } arbeitete noch am früheren Eintrag ({ $step }), während { $other } den späteren verarbeitete.
why-overtaken-in-pause = { $who } war mit dem früheren Eintrag angehalten, während { $other } den späteren verarbeitete.
why-skipped-locked = { $who } übersprang die Zeilen in { $place }, die { $other } gesperrt hatte, und verarbeitete spätere zuerst.
why-retried-later = { $cause }. Der nächste Versuch kam später, und inzwischen wurden die folgenden Einträge verarbeitet.
why-arrived-later = { $step } von { $who } kam { $duration } zu spät an, deshalb war der spätere Eintrag zuerst da.
why-sent-later = { $who } sendete den früheren Eintrag nach dem späteren ({ $step }).
why-old-value = { $who } hatte { $place } gelesen, bevor { $other } es änderte ({ $change }), und schrieb danach den alten Wert ({ $step }).
why-changed-too-early = { $who } führte { $step } aus, bevor die Zeile in { $place } festgeschrieben war, deshalb änderte es nichts.
# Übrig geblieben.
why-fails = { $cause }.
why-fails-often = { $cause }, { $count }-mal.
why-fails-after-error = { $cause }, und damit war die Transaktion abgebrochen. Danach scheitert { $step } jedes Mal.
why-finds-nothing = { $who } findet mit { $step } keine Zeile und bricht ab, bisher { $count }-mal.
why-skipped-without-ack = { $who } bestätigt die Nachricht nicht, die { $count }-mal zugestellt wurde.
why-behind-other = { $reason } Dieser Eintrag wartet hinter { $key }.
why-blocks-others = { $reason } Die Zeilen dahinter warten.
why-row-in-the-way = Eine Zeile in { $place } ist { $who } im Weg ({ $step }), und nichts löscht sie.
why-row-in-the-way-of = Eine Zeile in { $place } ist { $who } im Weg ({ $step }). { $other } schrieb sie ({ $written }), und nichts löscht sie.
why-left-in-the-way = { $cause }. Seine Zeile in { $place } ist { $who } noch im Weg ({ $step }), und nichts löscht sie.
why-found-own-attempt = { $cause }. Seitdem findet { $who } die Zeile in { $place }, die sein erster Versuch geschrieben hat ({ $step }), und bestätigt die Nachricht nicht.
why-own-row-in-the-way = Die Antwort auf { $step } von { $who } ging verloren. Jetzt findet { $who } seine eigene Zeile in { $place } und hält sie für die eines anderen Prozesses.
why-renewed-row-in-the-way = { $who } erneuert eine Zeile in { $place } immer wieder ({ $step }), deshalb bleibt sie im Weg.
why-nobody-asks = Die Zeile in { $place } hat { $column } = { $value }, und kein Service sucht nach solchen Zeilen.
why-nobody-asks-since = { $who } setzte { $column } = { $value } in { $place } ({ $step }), und kein Service sucht nach solchen Zeilen.
why-owner-stopped = { $cause }. Die Zeile in { $place } hat { $column } = { $value }, und kein Service sucht nach solchen Zeilen.
why-retried-in-vain = { $cause }. Die Zeile in { $place } hat noch { $column } = { $value }, deshalb bricht { $who } jeden neuen Versuch ab ({ $step }).
why-no-recovery = { $cause }, und kein Service sucht nach solchen Zeilen in { $place }.
why-not-restarted = { $cause }. Der Prozess startet nicht wieder, und kein anderer übernimmt seine Arbeit.
why-no-service = Kein Service sucht nach der Zeile in { $place }.
why-needs-row = { $who } nimmt die Zeile nur, wenn { $place } eine passende hat ({ $step }), und es gibt keine.
why-needs-row-since = { $who } nimmt die Zeile nur, wenn { $place } eine passende hat ({ $step }), und es gibt keine, seit { $other } sie geändert hat ({ $written }).
why-old-snapshot = { $who } liest aus dem Snapshot von { $step }, der älter ist als die Zeile in { $place }. Deshalb sieht es diese Zeile nie.
why-waits-for-gap = { $who } wartet auf Nummer { $number } in { $place }, aber die Transaktion von { $other } mit dieser Nummer wurde zurückgerollt.
why-leaves-it = { $who } liest die Zeile in { $place } ({ $step }) und lässt sie, wie sie ist.
why-waits = { $who } wartet noch auf { $step } und wird nicht fertig.
why-waits-and-renews = { $who } wartet noch auf { $step } und verlängert seine Lease, deshalb bekommt kein anderer Empfänger die Nachricht.
why-held-by-dead = { $cause }. Für die Queue ist die Nachricht noch in Arbeit, deshalb bekommt sie kein anderer Empfänger.
why-no-receiver = Kein Prozess empfängt Nachrichten aus { $place }.
why-lock-held = Die Transaktion von { $who } auf { $place } ist noch offen, und andere warten auf ihre Sperre.
why-in-doubt = { $cause }. Die vorbereitete Transaktion behält ihre Sperren, bis jemand sie festschreibt oder zurückrollt.
why-moved-to-dead = { $who } gab die Nachricht in die Dead-Letter-Queue.
why-retried-in-outage = { $party } war bei allen { $count } Versuchen ausgefallen, und keiner ist übrig.
why-never-deleted = Nichts löscht Zeilen aus { $place }.
why-not-yet-deleted = { $who } löscht keine Zeilen von { $place } mit { $column } = { $value } ({ $step }).
why-changed-at-work = { $who } änderte die Zeile in { $place }, während { $other } noch damit arbeitete.
why-changed-at-work-by = { $who } änderte die Zeile in { $place }, während { $other } noch damit arbeitete. Es richtete sich nach { $table }, und dort hatte { $other } seit { $step } nichts mehr geändert.
why-changed-by-both = { $who } änderte { $place } ({ $step }), und dann änderte es auch { $other } ({ $again }).
why-last-change = { $who } änderte { $place } zuletzt ({ $step }).
why-never-changed = In diesem Lauf hat nichts { $place } geändert.

## Warum eine Störung kein Versprechen brach

survived-nothing-failed = In diesem Lauf ist nichts ausgefallen.
survived-paused = { $who } war angehalten und machte dann weiter.
survived-delayed = { $step } von { $who } kam verspätet an.
survived-delivered-again = Die Queue stellte die Nachricht erneut zu.
survived-row-still-open = Die Zeile in { $place } war noch offen, deshalb verarbeitete { $who } sie später ({ $step }).
survived-read-again = { $who } las die Änderung noch einmal.
survived-tried-again = { $who } versuchte { $step } noch einmal.
survived-not-needed = Während des Ausfalls ging keine Anfrage an { $party }, deshalb änderte er nichts.
survived-idle-when-down = Der Ausfall von { $party } hat keine laufende Arbeit unterbrochen.
survived-waited = { $place } behielt die Nachrichten, bis wieder ein Empfänger da war.
survived-waited-for-lock = { $who } wartete auf die Sperre von { $other } auf { $place }.
survived-rolled-back = Die ganze Transaktion wurde zurückgerollt, deshalb blieb nichts halb fertig.
survived-finished = { $who } war mit seiner Arbeit schon fertig.
survived-finished-before-stop = { $who } beendete seine Arbeit, bevor es sich abschaltete.
survived-copy-refused = { $place } hatte die Zeile schon und lehnte das Duplikat ab ({ $step }).
survived-copy-found = { $who } fand die Zeile in { $place } ({ $step }) und tat die Arbeit nicht noch einmal.
survived-call-recognised = { $place } erkannte den wiederholten Aufruf an seinem Schlüssel und tat nichts noch einmal.
survived-copy-discarded = { $place } kannte die Id schon und verwarf das Duplikat.
survived-claim-outdated = Die Zeile in { $place } gehörte { $who } nicht mehr, deshalb änderte es nichts ({ $step }).
survived-late-ack-refused = Die Queue lehnte die verspätete Bestätigung von { $who } ab.

## Fehler im Text eines Programms

problem-too-large = Der Text ist größer als { $limit } KiB.
problem-tab = Rücke mit Leerzeichen ein, nicht mit Tabulatoren.
problem-indentation = Die Einrückung dieser Zeile passt zu keiner Zeile darüber.
problem-too-deep = Blöcke sind tiefer als { $limit } Ebenen verschachtelt.
problem-unknown-character = `{ $character }` hat hier keine Bedeutung.
problem-open-text = Der Text, der mit { $quote } beginnt, endet nicht in dieser Zeile.
problem-number-too-large = Diese Zahl ist zu groß.
problem-unknown-unit = `{ $unit }` ist keine Zeiteinheit. Es gibt `ms`, `s`, `min`, `h` und `d`.
problem-expected = Erwartet: { $expected }. Gefunden: { $found }.
problem-expected-near = Gefunden: { $found }. Ist `{ $near }` gemeint?
problem-stray-on = Dieses `on` gehört zu keiner Anweisung. Schreibe es unter die Anweisung, deren Fehler es fängt, in dieselbe Spalte.
problem-stray-else = Dieses `else` gehört zu keinem `if`. Schreibe es unter den Block seines `if`, in dieselbe Spalte wie das `if`.
problem-expression-too-deep = Der Ausdruck ist tiefer als { $limit } Ebenen verschachtelt.
problem-bad-interval = '{ $text }' ist kein Intervall. Schreibe ganze Einheiten wie '30s' oder '1 day 2 hours'.
problem-unknown = Unbekannt: { $kind } `{ $name }`. Es gibt { $known }.
problem-unknown-near = Unbekannt: { $kind } `{ $name }`. Ist `{ $near }` gemeint?
problem-unknown-none = Unbekannt: { $kind } `{ $name }`.
problem-twice = Doppelt: { $kind } `{ $name }`.
problem-ambiguous = Nicht eindeutig: { $kind } `{ $name }`. Schreibe { $choices }.
problem-service-not-on = Service `{ $service }` nutzt die Datenbank `{ $database }` nicht. Schreibe sie hinter `on`.
problem-table-not-on = Tabelle `{ $table }` ist in Datenbank `{ $database }`, die Service `{ $service }` nicht nutzt. Schreibe sie hinter `on`.
problem-on-no-database = Service `{ $service }` nutzt keine Datenbank. Schreibe `service { $service } on DATENBANK`.
problem-databases-only = `{ $words }` gibt es nur bei Datenbanken, und `{ $broker }` ist ein Broker.
problem-no-partitions = Nur eine Queue mit Partitionen hat Consumer-Gruppen. Schreibe `queue { $queue } partitions 3` oder lass die Gruppe weg.
problem-not-stored = `{ $words }` geht nicht mit Queue `{ $queue }`. Sie stellt höchstens einmal zu und speichert keine Nachrichten.
problem-partitioned = `{ $words }` geht nicht mit Queue `{ $queue }`. Sie hat Partitionen, die ihre Nachrichten behalten und der Reihe nach gelesen werden.
problem-reserved = `{ $name }` ist hier ein Schlüsselwort und kann kein Name sein.
problem-cast = Ein Wert vom Typ { $left } lässt sich nicht in { $right } umwandeln.
problem-operator = `{ $operator }` geht nicht mit { $left } und { $right }.
problem-operator-one = `{ $operator }` geht nicht mit { $operand }.
problem-column-type = Spalte `{ $column }` hat den Typ { $wanted }, der Wert aber den Typ { $found }.
problem-bad-literal = '{ $text }' ist kein Wert vom Typ { $wanted }.
problem-no-fields = `{ $name }` hat den Typ { $found } und keine Felder.
problem-no-condition = Eine Bedingung ist wahr oder falsch, und dies ist eine Zahl. Vergleiche sie, etwa `n > 0`.
problem-wrong-type = Erwartet: ein Wert vom Typ { $wanted }. Gefunden: { $found }.
problem-value-count = { $values ->
    [one] 1 Wert
   *[other] { $values } Werte
} für { $columns ->
    [one] 1 Spalte
   *[other] { $columns } Spalten
}.
problem-argument-count = `{ $name }` nimmt { $wanted ->
    [one] 1 Argument
   *[other] { $wanted } Argumente
}, gefunden: { $found }.
problem-out-of-range = Erwartet: eine Zahl von { $min } bis { $max }.
problem-zero-time = Diese Zeit muss länger als null sein.
problem-no-unique = Die Tabelle hat keinen Unique-Constraint auf genau diesen Spalten.
problem-aggregate-here = `count`, `sum`, `min` und `max` können nur in der Auswahlliste eines `select` stehen. Die Länge einer Liste ist `length(liste)`.
problem-ungrouped = Spalte `{ $column }` steht neben einem Aggregat, das ein Ergebnis für alle Zeilen hat. Lass eines von beiden weg.
problem-locked-aggregate = `for update` kann die Zeilen eines Aggregats nicht sperren.
problem-one-column = Dieses `select` muss eine Spalte liefern, liefert aber { $columns }.
problem-no-returning = Zeilen, die von Anfang an da sind, geben nichts zurück. Lass `returning` weg.
problem-fresh-in-sql = `fresh` gibt es nicht in SQL. Setze zuerst eine Variable, etwa `new_id = fresh('pay')`, dann schreibe `:new_id`.
problem-placeholder = `{ $text }` hat hier keinen Wert. Schreibe eine Variable mit Doppelpunkt, zum Beispiel `:id`.
problem-not-in-sql = Das SQL von Crashpoint kennt `{ $text }` nicht.
problem-select-in-program = Ein `select` braucht eine eigene Anweisung. Schreibe zuerst `rows = select …`, dann nimm `rows`.
problem-select-here = Ein `select` ist hier nicht möglich.
problem-colon = Außerhalb von SQL hat eine Variable keinen Doppelpunkt. Schreibe `{ $name }`.
problem-no-colon = In SQL hat eine Variable einen Doppelpunkt. Schreibe `:{ $name }`.
problem-no-variable-here = Hier gibt es keine Variablen, `{ $name }` hat also keinen Wert.
problem-no-row = Vor `{ $name }` fehlt die Zeile: `effect.{ $name }` oder `cause.{ $name }`.
problem-not-a-step = Nur ein Schritt kann einen Namen haben: eine Anfrage an eine Datenbank, einen Broker oder einen anderen Beteiligten.
problem-no-value = Diese Anfrage liefert keinen Wert.
problem-break-outside-loop = `break` beendet ein `for` oder `repeat`, aber diese Zeile steht in keinem. `done` beendet den ganzen Durchlauf.
problem-return-outside-handler = `return` beendet einen `handle`-Block, aber diese Zeile steht in keinem. `done` beendet den ganzen Durchlauf.
problem-recursion = `{ $name }` ruft sich selbst auf. Das geht innerhalb eines Service nicht.
problem-handler-in-expression = Der Aufruf von `{ $name }` braucht eine eigene Anweisung. Schreibe zuerst `result = { $name }(…)`, dann nimm `result`.
problem-no-reply = Dieser Schritt wartet auf keine Antwort. Bei einem `publish … async` gehört `within` hinter `confirm`.
problem-excused-at-most-one = `at most one` erlaubt eine Ursache ohne Wirkung, es gibt also nichts zu entschuldigen. Lass `unless` weg.
problem-excused-value = Ein versprochener Wert hat keine Zeilen, die entschuldigt werden könnten. Schreibe die Bedingung in sein `select`.
problem-needs-until = Dies wiederholt sich ohne Ende und vergleicht mit `now()`, der Lauf endet also nie. Schreibe `until 10min` unter `scenario`.
problem-before-start = Dies läuft nie: `{ $service }` startet später, bei { $from }.
problem-code-too-large = Der Service ist größer als { $limit } Instruktionen, Kopien seiner Handler eingerechnet.
problem-too-many-instances = Alle Services zusammen haben mehr als { $limit } Instanzen.
problem-too-many-names = Es gibt mehr als { $limit } Namen einer Art.

## Verwechslungen im Text eines Programms, meist Gewohnheiten aus anderen Sprachen

mistake-instead = Schreibe `{ $wanted }` statt `{ $found }`.
mistake-leave-out = Lass `{ $found }` weg.
mistake-missing-before = Vor `{ $before }` fehlt `{ $missing }`.
mistake-missing-at-end = Am Ende der Zeile fehlt `{ $missing }`.
mistake-order = `{ $first }` gehört vor `{ $second }`.
mistake-too-deep = Diese Zeile ist tiefer als `{ $above }` darüber und setzt es fort. Beginne sie in Spalte { $column }.
mistake-no-block = Der Block von `{ $line }` fehlt. Rücke die Zeilen ein, die dazugehören.
mistake-on-column = `on` beginnt in derselben Spalte wie die Anweisung, deren Fehler es fängt.
mistake-column = `{ $word }` beginnt in Spalte { $column }.
mistake-belongs-below = `{ $word }` gehört unter `{ $parent }`, eingerückt.
mistake-no-trigger = Über `{ $word }` fehlt ein Auslöser wie `start` oder `at 0s`.
mistake-field = Ein Feld lässt sich nicht ändern. Gib dem Wert eine eigene Variable.
mistake-single-quotes = Ein Text steht hier in einfachen Anführungszeichen: { $wanted }.
mistake-double-quotes = Dieser Text braucht doppelte Anführungszeichen: { $wanted }.
mistake-quoted-name = Ein Name steht nicht in Anführungszeichen: `{ $name }`.
mistake-unit = Eine Zeit braucht eine Einheit, zum Beispiel `{ $wanted }`.
mistake-whole-number = Hier gehen nur ganze Zahlen. Rechne zum Beispiel in Cent statt in Euro.
mistake-division = `{ $operator }` gibt es außerhalb von SQL nicht.
mistake-comment = Ein Kommentar beginnt mit `--`.
mistake-continue = `continue` gibt es nicht. Stelle den Rest des Blocks unter ein `if`.
mistake-while = `while` gibt es nicht. Schreibe `repeat` und verlasse es mit `break`.
mistake-braces = Ein Block hat keine geschweiften Klammern. Seine Zeilen sind eingerückt.
mistake-print = Es wird nichts ausgegeben. Das Log zeigt jeden Schritt.
mistake-switch = `{ $word }` gibt es nicht. Schreibe `if … else if …`.
mistake-finally = `finally` gibt es nicht. Schreibe diese Anweisungen hinter das `try`; sie laufen auch nach einem `on`-Block.
mistake-empty = Eine leere Anweisung gibt es nicht. `done` beendet den Durchlauf.
mistake-one-statement = Schreibe jede Anweisung in eine eigene Zeile.
mistake-named-fields = Eine Anfrage nennt ihre Felder, etwa `{ $example }`.
mistake-list = Eine neue Liste ist leer: `[]`. `append` hängt etwas an.
mistake-conditional = Einen Ausdruck mit Bedingung gibt es nicht. Schreibe `if` und `else`.
mistake-join = Texte werden mit `||` verbunden, etwa `'order ' || id`.
mistake-index = Eine Liste hat keinen Index. `{ $name }.id` liest die erste Zeile, `for` liest alle.
mistake-needs-step = Ein Absturz geschieht an einem Schritt, etwa `{ $step }`. Zu einem Zeitpunkt schreibe `{ $time }`.
mistake-no-sql-for = Das SQL von Crashpoint hat kein `{ $construct }`. Schreibe `{ $wanted }`.
mistake-no-sql-clause = Das SQL von Crashpoint hat kein `{ $construct }`. Lass es weg.
mistake-no-json = Das SQL von Crashpoint hat kein `{ $construct }`: JSON wird als Text gespeichert. Gib dem Feld eine eigene Spalte.
mistake-form = Diese Zeile schreibt man so: `{ $form }`.
mistake-other-notation = Das ist ein Diagramm in einer anderen Schreibweise. Ein Programm beginnt mit `scenario` und einer Id.

## Änderungen, die einen Fehler beheben

fix-write = `{ $text }` schreiben
fix-insert = `{ $text }` einfügen
fix-remove = `{ $text }` entfernen
fix-declare = `{ $text }` deklarieren
fix-indent = Einrücken
fix-column = In Spalte { $column } beginnen
fix-spaces = Tabulatoren durch Leerzeichen ersetzen
fix-move = `{ $text }` verschieben
fix-line = Neue Zeile beginnen

## Was im Text eines Programms erwartet wurde

end-of-line = das Ende der Zeile
token-name = ein Name
token-column = der Name einer Spalte
token-expression = ein Wert
token-time = eine Zeit wie `30s`
token-int = eine ganze Zahl
token-text = ein Text in Hochkommas ('…')
token-quoted = ein Text in Anführungszeichen ("…")
token-step = der Name eines Schritts wie `publish-events`
token-statement = eine Anweisung wie `publish`, `update` oder `x = 1`
token-literal = eine Zahl oder ein Text in Hochkommas
token-deeper-line = eine Anweisung hier oder auf tieferen Zeilen darunter
token-id = eine Id wie `O5`
token-language = eine Sprache wie `de`
token-operator = ein Operator
token-declaration = eine Deklaration wie `service`, eine Störung oder ein Versprechen
token-trigger = ein Auslöser wie `start`, `every 10s` oder `receive`
token-rule = eine Regel wie `lease 30s` oder `attempts 5`
token-type = ein Typ wie `int`, `text` oder `timestamptz`
token-error-class = ein Fehler wie `duplicate`, `timeout` oder `error`
token-finding = ein Ergebnis wie `lost` oder `duplicate`
token-header = `title`, `until` oder eine andere Angabe zum Szenario
token-other = ein anderes Wort

## Arten von Namen im Text eines Programms

name-database = Datenbank
name-broker = Broker
name-table = Tabelle
name-column = Spalte
name-queue = Queue
name-destination = Queue oder Topic
name-outside = Außenstehender
name-service = Service
name-handler = Handler
name-variable = Variable
name-field = Feld
name-function = Funktion
name-relation = Tabelle, Queue oder Außenstehender
name-clause = Angabe
name-product = Produkt
name-party = Name

## Fehler eines Links

link-empty = Der Link ist leer: Nach dem `#` steht nichts.
link-not-ours = Das ist kein Crashpoint-Link: Erwartet wurden `#1/` und ein Szenario oder `#2/` und ein Vergleich.
link-future-format = Der Link stammt aus einer neueren Version: Er hat Format { $format }, diese Version liest die Formate 1 und 2. Bitte die Seite neu laden.
link-unknown-scenario = Das Szenario { $id } gibt es nicht.
link-unknown-scenario-near = Das Szenario { $id } gibt es nicht. Am nächsten kommt { $near }.
link-scenario-changed = Dieser Link wurde mit einer früheren Fassung von { $id } erstellt. Er öffnet die aktuelle Fassung.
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

## Seite: Kopf und Dialoge

undo = Rückgängig
redo = Wiederholen
share = Teilen
share-title = Link, Kommentar, Bild oder Einbettung dieses Stands
link-copied = Link kopiert
link-length = { $characters } Zeichen
help = Hilfe
close = Schließen
language = Sprache
theme = Farben
theme-system = System
theme-light = Hell
theme-dark = Dunkel
choose-scenario = Szenario wählen
more-settings = Sprache, Farben, Hilfe
search-scenarios = Suchen: doppelt bezahlt, SIGTERM, Outbox, Kafka …
best-matches = Beste Treffer
all-patterns = Alle Muster
all-systems = Alle Systeme
filter-by-pattern = Muster
filter-by-system = System
filter-by-verdict = Nur Szenarien mit diesem Urteil zeigen
no-scenario-found = Zu diesen Wörtern gibt es kein Szenario.
new-scenario = Neu
your-scenarios = Deine Szenarien
no-own-scenarios = Was du bearbeitest, bleibt hier von selbst gespeichert.
untitled = Ohne Titel
rename = Umbenennen
scenario-name = Name
duplicate-scenario = Duplizieren
copy-of = { $title } (Kopie)
delete-scenario = Löschen
scenario-deleted = „{ $title }“ wurde gelöscht.
open-file = Datei öffnen
save-file = Datei speichern
save-all = Alle speichern
stays-in-browser = Nichts verlässt deinen Browser.
template-title = { $name ->
    [outbox] Outbox
    [inbox] Inbox
    [workers] Queue mit zwei Workern
    [payment] Bezahlen und senden
    [log] Relay auf dem Commit-Log
   *[other] Leer
}
template-about = { $name ->
    [outbox] Bestellung und Event in einer Transaktion. Ein Relay sendet das Event.
    [inbox] Ein Consumer, der Duplikate an ihrer Nachrichten-ID erkennt.
    [workers] Zwei Worker holen Zahlungen aus einer Queue und bezahlen bei einer Bank.
    [payment] Ein Service ruft einen Zahlungsanbieter auf und sendet danach ein Event.
    [log] Ein Relay, das die Outbox aus dem Commit-Log mitliest (Change Data Capture).
   *[other] Ein Service, eine Tabelle, ein Insert.
}
folder = { $folder ->
    [channel] Punkt-zu-Punkt-Kanal
    [inbox] Inbox
    [outbox] Outbox
    [reported] Gemeldete Fehler
    [software] Bibliotheken und Frameworks
   *[other] { $folder }
}
edited = geändert
original-report = Ursprünglicher Bericht
checked = Gleiches Ergebnis mit echtem { $systems } ({ $agreeing } von { $runs } Läufen).
checked-title = Jeder Lauf ist das Szenario wie geschrieben oder mit einem Absturz an einer Absturzstelle, ausgeführt von echten Prozessen, die dabei beendet werden.
keys-in-program = Tasten im Programm
keys-on-marker = Tasten auf einer Marke
keys-everywhere = Tasten außerhalb von Texten
keys-complete = Vorschläge zeigen; Pfeile wählen, Enter oder Tab fügt ein
keys-indent = Zeile oder Auswahl einrücken oder ausrücken
keys-leave = dann Tab: Programm verlassen
keys-next-error = zum nächsten Fehler
keys-move-lines = Zeile nach oben oder unten verschieben
keys-duplicate = Zeile verdoppeln
keys-comment = Zeile auskommentieren oder wieder einschalten
keys-find = mit der Suche des Browsers suchen
keys-step = Marke um eine Stelle verschieben
keys-service = Marke zum nächsten Service bewegen
keys-add = hier eine weitere Störung setzen
keys-page = Marke um fünf Stellen verschieben
keys-ends = Marke an die erste oder letzte Stelle setzen
keys-menu = Störung, Stelle und Neustart ändern
keys-remove = Marke entfernen
keys-cancel = Ziehen abbrechen
keys-new-line = neue Zeile mit derselben Einrückung
keys-in-matrix = Tasten in der Tabelle der verglichenen Entwürfe
keys-in-pairs = Tasten in der Karte der Paare
keys-next-cell = zur nächsten Zelle in dieser Richtung
keys-row-ends = zur ersten oder letzten Zelle der Zeile
keys-column-ends = zur ersten oder letzten Zelle der Spalte
keys-put-pair = beide Störungen auf die Zeitachse setzen
keys-on-cell = Tasten auf einem Ergebnis unter einem Schritt
keys-cell = zum vorigen oder nächsten Ergebnis
keys-put = Störung hierher verschieben
next-part = Nächster Teil der Seite
previous-part = Voriger Teil der Seite
add-crash = Absturz hinzufügen
keys-zoom = Mit dem Mausrad: Zeitachse vergrößern oder verkleinern
search-help = Hilfe durchsuchen
open-example = Dieses Beispiel öffnen
signs = Zeichen
sign-step = Schritt
sign-holds = hält: Jedes Versprechen ist erfüllt
sign-breaks = ein Versprechen ist gebrochen; das Wort daneben sagt, wie
sign-bolt = ein Absturz; zieh ihn auf einen anderen Schritt
sign-dashed = verhindert: Wegen der Störung kam es nicht zu diesem Schritt
sign-pale = zurückgerollt: Der Schritt ist geschehen und hat nichts hinterlassen
sign-refused = abgelehnt oder mit einem Fehler beantwortet
sign-double = dieselben Schritte mehrmals, zu einem zusammengefasst
sign-grey = kein Urteil: Nichts ist versprochen, oder die Störung kam nicht vor
sign-band = Schritte auf einem Band sind eine Transaktion
sign-hatched = der Prozess läuft nicht
sign-restart = der Prozess startet neu, mit leerem Speicher
sign-head = die Abspielposition: Gezeigt werden die Daten dieses Augenblicks
sign-wrong = ein Fehler im Programm

## Seite: Import

from-diagram = Aus einem Diagramm
from-diagram-about = Füge ein Sequenzdiagramm ein (Mermaid oder PlantUML), ein ganzes Markdown-Dokument, ein PostgreSQL-Log oder ein Skript mit `create table`. Du kannst auch eine Datei auf die Seite ziehen.
from-template = Aus einer Vorlage
import-start = Abstürze ausprobieren
import-example = Beispiel öffnen
import-keep-values = Werte eines Logs behalten (sonst werden sie durch harmlose ersetzt)
import-nothing-found = In diesem Text gibt es kein Sequenzdiagramm, kein PostgreSQL-Log und kein `create table`. Ein Diagramm hat Pfeile wie `Shop->>Postgres: save order`.
import-choose = Dieser Text hat mehrere Diagramme. Wähle eines:
import-too-large = Dieser Text hat mehr als 8 MB. Füge nur den Teil mit dem Diagramm ein.
diagram = Diagramm
import-log = PostgreSQL-Log
import-tables = Skript mit `create table`
import-all-read = { $notation }, { $lines ->
    [one] 1 Zeile verstanden
   *[other] alle { $lines } Zeilen verstanden
}
import-some-read = { $notation }, { $read } von { $lines } Zeilen verstanden
import-more-lines = … { $count } weitere Zeilen
import-edit = Bearbeiten
import-close = Diagramm schließen; das Szenario bleibt
import-questions = { $count ->
    [0] Keine Frage ist offen
    [one] 1 Frage lässt das Diagramm offen
   *[other] { $count } Fragen lässt das Diagramm offen
}
import-question = Frage { $number }
import-compare = Vergleichen
import-edited = Du hast das Programm bearbeitet. Eine Antwort ersetzt deine Änderungen, Rückgängig holt sie zurück.
import-answer-holds = hält an { $points ->
    [one] der einzigen Absturzstelle
   *[other] allen { $points } Absturzstellen
}
import-answer-fails = { $verdict }: { $failing } von { $points } Absturzstellen fallen durch
import-not-tried = großes Diagramm: wähle die Antwort, um das Ergebnis zu sehen
import-guesses = Ohne Frage entschieden

## Seite: das Menü Teilen

copy-link = Link kopieren
copy-link-hint = öffnet genau diesen Stand
copy-comment = Als Kommentar kopieren
copy-comment-hint = GitHub, GitLab
share-picture = Bild
share-picture-hint = PNG oder SVG, für Folien
share-embed = Einbetten
share-embed-hint = Ergebnis und Zeitachse, bedienbar
share-elsewhere = Senden
share-elsewhere-hint = mit einer anderen App
link = Link
preview = Vorschau
copy = Kopieren
copied = Kopiert
copy-by-hand = Der Browser lässt die Seite nicht kopieren. Markiere den Text und kopiere ihn.
save-as = { $format } speichern
sequence-diagram = Sequenzdiagramm des Laufs
trying-crash-points = Nach jedem Schritt wird ein Absturz ausprobiert …
embed-note = Füge das in eine Seite ein. Dort lässt sich der Absturz verschieben.
open-in-crashpoint = In Crashpoint öffnen
new-version = Eine neue Version von Crashpoint ist bereit. Sie startet, wenn du die Seite neu lädst.
share-matrix = Je ein Absturz: Welcher Entwurf hält?
share-matrix-row = { $holding } von { $tried }
share-matrix-note = Der Service stürzt direkt nach dem Schritt ab und startet 5 s später neu.

## Seite: Hinweise

dismiss = Schließen
link-not-opened = Der Link ließ sich nicht öffnen, darum ist noch das vorige Szenario zu sehen. { $reason }
unknown-scenario = Es gibt kein Szenario { $id }, darum ist noch das vorige zu sehen.
open-first-scenario = Das erste Szenario öffnen
replace-question = Dein Programm durch „{ $title }“ ersetzen? Rückgängig holt es zurück.
replace = Ersetzen
keep-mine = Meins behalten
shared-program = das geteilte Programm
correct-errors-first = Das Programm hat Fehler, darum lassen sich seine Störungen nicht verschieben. Korrigiere es oder nimm die letzte Änderung zurück.
rows-refused = Die Datenbank { $database } lehnt ihre Anfangszeilen ab: { $detail }.
copy-failed = Der Browser lässt die Seite nicht kopieren. Der Link steht in der Adresszeile.
not-kept = Dein Browser speichert keine weiteren Szenarien: Sein Speicher ist voll oder gesperrt. Speichere dein Programm als Datei, oder kopiere seinen Link.
kept-as-copy = Dieses Szenario wurde anderswo geändert, vielleicht in einem anderen Tab. Deine Fassung ist als Kopie gespeichert.
no-scenario-in-file = Dieser Text enthält kein Szenario und nichts, woraus eines werden kann: ein Sequenzdiagramm (Mermaid oder PlantUML), ein Markdown-Dokument mit einem, ein PostgreSQL-Log oder ein Skript mit `create table`, höchstens 8 MB groß.

## Seite: Ergebnis

verdict = Urteil
why = Warum
findings = Befunde
in-production = Was im Betrieb zu sehen ist
program-has-errors = Das Programm hat Fehler. Gezeigt wird die letzte gültige Fassung.
program-has-not-run = Das Programm hat Fehler und kann deshalb nicht laufen.
same-crash = Gleicher Absturz, anderer Entwurf
other-designs = Andere Entwürfe für dasselbe Problem
heading-survives = Warum es hält
find-what-breaks = Finden, was es bricht
repair-holds = Die kleinste bekannte Änderung, die an jeder Absturzstelle hält:
try-repair = Abhilfe: { $rules }
changed-line = geändert
repair-rule = { $rule ->
    [acknowledge-last] zuletzt bestätigen
    [mark-after-sending] nach dem Senden markieren
    [send-after-commit] nach dem Commit senden
    [one-transaction] eine Transaktion
    [await-confirmation] Bestätigung abwarten
    [durable-queue] dauerhafte Queue
    [stable-key] gleichbleibender Schlüssel
    [idempotency-key] Idempotenzschlüssel
    [lock-rows] Zeilen sperren
    [inbox] Inbox
    [inbox-key] Inbox je Consumer
    [deduplication] Deduplizierung
    [renew-lease] Lease verlängern
    [unlimited-attempts] unbegrenzt wiederholen
    [delete-processed] verarbeitete Zeilen löschen
   *[other] Outbox
}
no-weak-place = { $count ->
    [one] Die Absturzstelle dieses Entwurfs hält.
   *[other] Alle { $count } Absturzstellen dieses Entwurfs halten.
}
own-weak-place = Dieser Entwurf hat eine eigene Schwachstelle: { $crash } ({ $verdict }).
hit-weak-place = Absturz dorthin verschieben
broken-without-fault = Der Lauf bricht das Versprechen in Zeile { $line } auch ohne Störung.
correct-promise = Versprechen berichtigen
add-promise = Versprechen über { $about } ergänzen
still-running = Der Lauf dauert noch an: { $events } Ereignisse bisher.
stopped-until = Nach { $time } beendet (until { $until }).
stopped-at-limit = An der Grenze eines Laufs abgebrochen: { $events } Ereignisse, { $time }.

## Seite: Zeitachse

timeline = Zeitachse
play-head = Position
play = Abspielen
pause = Anhalten
next-event = Nächstes Ereignis
previous-event = Voriges Ereignis
to-start = Zum Anfang
to-end = Zum Ende
start-of-run = Anfang des Laufs
end-of-run = Ende des Laufs ({ $time })
at-event = bei { $time }: { $event }
more = … und { $count } weitere
more-events = … und { $count ->
    [one] 1 weiteres Ereignis
   *[other] { $count } weitere Ereignisse
}
prevented = { $step } ist hier nicht geschehen
drop-on-step = Auf einen Schritt ziehen:
fault-tool = Auf die Timeline ziehen. Ein Klick zeigt, was an jedem Schritt geschieht.
other-faults = Mehr Störungen
point-holds = hält
block-restarts = Neustart
block-fails = scheitert
rounds-the-same = { $rounds } × dasselbe
zoom = Zoom
zoom-out = Verkleinern
zoom-fit = Einpassen
zoom-in = Vergrößern
lane-steps = { $steps ->
    [one] 1 Schritt
   *[other] { $steps } Schritte
}
lane-service = { $name }, Service
lane-queue = { $name }, Queue von { $broker }
lane-outside = { $name }, Außenstehender
lane-database = { $name }, Datenbank
lane-table = { $name }, Tabelle von { $database }
idle-polls = { $polls ->
    [one] 1 leere Abfrage
   *[other] { $polls } leere Abfragen
}
down-for = fällt für { $duration } aus
down-forever = startet nicht wieder
starts-at = startet bei { $time }
paused-for = pausiert für { $duration }
cut-off-for = getrennt für { $duration }
message-accepted = { $message }, angenommen bei { $time }
message-acknowledged = bestätigt
message-delivered = zugestellt
message-present = noch in der Queue
message-copy = { $n }. Kopie
effects-none = { $expected } erwartet, keins gekommen
effects-some = { $expected } erwartet, { $found } gekommen

## Seite: Störungen und ihre Marken

faults = Störungen
fault = Störung
fault-crash = Absturz
fault-stop = Beenden
fault-pause = Pause
fault-lose-request = Anfrage verlieren
fault-lose-reply = Antwort verlieren
fault-refuse = Anfrage ablehnen
fault-delay = Anfrage verzögern
fault-down = Ausfall der Gegenseite
fault-cut = Verbindung getrennt
fault-party-down = Ausfall von { $party }
fault-party-cut = Verbindung zu { $party } getrennt
fault-in-flight = { $fault } während einer Anfrage
fault-crash-for-good = Absturz ohne Neustart
marker-crash = Absturz von { $who }
marker-stop = Beenden von { $who }
marker-pause = Pause von { $who }
marker-lose-request = verlorene Anfrage von { $who }
marker-lose-reply = verlorene Antwort an { $who }
marker-refuse = abgelehnte Anfrage von { $who }
marker-delay = verzögerte Anfrage von { $who }
marker-down = Ausfall von { $who }
marker-cut = getrennte Verbindung von { $who }
request-lost = { $who } verliert die Anfrage { $step }
reply-lost = { $who } verliert die Antwort auf { $step }
request-refused = Anfrage { $step } von { $who } wird abgelehnt
request-delayed = { $who } wartet { $duration } länger auf { $step }
every-later-time = { $fault }, dieses und jedes weitere Mal
party-down = { $party } fällt für { $duration } aus, beginnend { $place }
parties-cut = { $first } und { $second } erreichen sich für { $duration } nicht, beginnend { $place }
place-at = bei { $time }
place-of = { $place } von { $who }
did-not-happen = Nicht eingetreten: { $fault }
introduction = Was kommt noch an, wenn ein Service abstürzt?
drag-crash-elsewhere = Zieh den Absturz zu einem anderen Schritt.
all-faults = Alle Störungen
drag-crash = Zieh den Absturz
no-fault = In diesem Lauf fällt nichts aus. Zieh einen Absturz auf die Zeitachse.
breaks-without-fault = Geht schon ohne Störung schief.
earlier = Früher
later = Später
change-fault = Diese Störung ändern
menu-place = Wo
side-before = vor
side-during = während
side-after = nach
menu-restart = Neustart nach
restart-never = nie
menu-duration = Dauer
menu-grace = Frist
menu-repetition = Wie oft
only-this-time = nur dieses Mal
this-and-every-later-time = dieses und jedes weitere Mal
remove = Entfernen
crash-after-line = Absturz nach dieser Zeile
crash-after-line-unreached = Absturz nach dieser Zeile (in diesem Lauf nicht erreicht)
crash-after-line-again = Absturz nach dieser Zeile (sie läuft { $count }-mal; ein weiterer Klick nimmt das nächste Mal)

## Seite: Ergebnis einer Störung an jeder Stelle

results-by-point = Ergebnis einer Störung an jeder Stelle
crash-points-hold = { $holding } von { $points ->
    [one] 1 Absturzstelle
   *[other] { $points } Absturzstellen
} { $holding ->
    [one] ist
   *[other] sind
} harmlos
fault-points-hold = { $holding } von { $points ->
    [one] 1 Stelle
   *[other] { $points } Stellen
} { $holding ->
    [one] ist
   *[other] sind
} harmlos
points-phantom = { $count ->
    [one] 1 erfindet { $what }
   *[other] { $count } erfinden { $what }
}
points-lost = { $count ->
    [one] 1 verliert { $what }
   *[other] { $count } verlieren { $what }
}
points-duplicate = { $count ->
    [one] 1 verdoppelt { $what }
   *[other] { $count } verdoppeln { $what }
}
points-wrong-value = { $count ->
    [one] 1 hinterlässt einen falschen Wert
   *[other] { $count } hinterlassen einen falschen Wert
}
points-out-of-order = { $count ->
    [one] 1 bricht die Reihenfolge
   *[other] { $count } brechen die Reihenfolge
}
points-stuck = { $count ->
    [one] 1 lässt { $what } hängen
   *[other] { $count } lassen { $what } hängen
}
points-blocked = { $count ->
    [one] 1 blockiert { $what }
   *[other] { $count } blockieren { $what }
}
points-dead-lettered = { $count ->
    [one] 1 endet in der Dead-Letter-Queue
   *[other] { $count } enden in der Dead-Letter-Queue
}
points-growth = { $count ->
    [one] 1 hinterlässt eine wachsende Tabelle oder Queue
   *[other] { $count } hinterlassen eine wachsende Tabelle oder Queue
}
points-without-result = { $count } ohne Ergebnis ({ $verdict })
points-together-with = Zusammen mit: { $faults }.
points-as-long = Jede Störung dauert so lange wie die ausgewählte.
something = etwas
points-not-reached = { $count ->
    [one] 1 wird nicht erreicht.
   *[other] { $count } werden nicht erreicht.
}
points-pending = { $count ->
    [one] 1 wird noch berechnet.
   *[other] { $count } werden noch berechnet.
}
points-not-computed = { $count ->
    [one] 1 wurde nicht berechnet: Es würde zu lange dauern.
   *[other] { $count } wurden nicht berechnet: Es würde zu lange dauern.
}
no-points = Diese Störung kann in diesem Lauf nicht eintreten.
other-fault-first = nicht erreicht, eine andere Störung kommt zuvor
not-computed-yet = noch nicht berechnet
not-computed = nicht berechnet

## Seite: Programm, Zustand und Broker

panels = Ansichten
skip-to-timeline = Zur Zeitleiste springen
program = Programm
program-text = Programmtext
title-and-texts = Titel und Texte
program-hint = Tab rückt die Zeile ein. Escape und dann Tab verlässt das Programm. Strg+Leertaste zeigt Vorschläge.
suggestions = Vorschläge
suggestion-count = { $count ->
    [one] 1 Vorschlag
   *[other] { $count } Vorschläge
}
show-error = Den Fehler im Programm zeigen
line = Zeile { $line }
state = Daten
events = Log
empty = leer
does-not-answer = antwortet nicht
dead-letter-queue = Dead-Letter-Queue
uncommitted = nicht festgeschrieben
change = Änderung
row-inserted = neu
row-updated = geändert
row-deleted = gelöscht
message-id = Id
message-body = Inhalt
message-place = wo
message-deliveries = Zustellungen
rows-shown = { $count ->
    [one] 1 Zeile
   *[other] { $count } Zeilen
}
messages-shown = { $count ->
    [one] 1 Nachricht
   *[other] { $count } Nachrichten
}
message-ready = bereit
message-held-back = wartet auf ihre Gruppe
message-in-flight = zugestellt an { $who }
message-in-flight-until = zugestellt an { $who } bis { $until }
message-delayed = verzögert bis { $until }
message-in-transaction = gehalten von der Transaktion von { $who }
message-in-doubt = im Zweifel, vorbereitet als { $transaction }
group-positions = { $group }: { $positions }; Generation { $generation }, { $members }
group-position = { $position } von { $end }
group-empty = keine Mitglieder
processes = Prozesse
process-up = läuft
process-stopping = beendet sich, Abbruch bei { $time }
process-down = ausgefallen
process-down-until = ausgefallen bis { $until }
process-paused = pausiert bis { $until }
brokers = Broker
broker-rules = Broker-Regeln von { $broker }
broker-rules-are = Broker-Regeln: { $products }
generic-broker = allgemein
rules-of = { $rules ->
    [one] 1 Regel von { $product }
   *[other] { $rules } Regeln von { $product }
}
without-effect = Ohne Wirkung
clause-without-effect = `{ $clause }` wirkt bei { $broker } ({ $product }) nicht: { $reason }

## Seite: Entwürfe nebeneinander

designs = Vergleich
design = Entwurf
designs-hint = Alle Entwürfe laufen mit denselben Störungen. Ein Klick auf einen Namen öffnet den Entwurf.
designs-full = Höchstens { $count } Entwürfe: Entferne unten einen, um Platz zu schaffen.
add-design = Entwurf hinzufügen
add-design-title = Entwurf zum Vergleich hinzufügen
examples = Beispiele
variants-of = Alternativen zu diesem Entwurf
open-design = Diesen Entwurf öffnen
open-now = offen
remove-design = Aus dem Vergleich entfernen
move-left = Nach links verschieben
move-right = Nach rechts verschieben
side-by-side = Schritt für Schritt
outcome = Ergebnis
cost-writes = Schreibzugriffe je Vorgang
cost-messages = Nachrichten
cost-redeliveries = Erneute Zustellungen
cost-rows = Zeilen (Höchststand)
cost-latency = Latenz
cost-last-effect = Letzte Wirkung
effects-over-time = Wirkungen über die Zeit
end-of-all-runs = Ende aller Läufe
more-instants = { $count ->
    [one] 1 späterer Zeitpunkt wird nicht gezeigt.
   *[other] { $count } spätere Zeitpunkte werden nicht gezeigt.
}
design-lacks = In diesem Entwurf gibt es { $name } nicht.
point-not-reached = Der Lauf dieses Entwurfs erreicht diese Stelle nicht.
not-reached = nicht erreicht
not-in-design = nicht in diesem Entwurf
run-stopped-early = Der Lauf wurde abgebrochen. Das Ergebnis gilt bis zu dieser Stelle.
restart = Neustart
matrix = Ein einzelner Absturz: Was kommt noch an?
matrix-hint = Jedes Feld zeigt einen Absturz anstelle deiner Abstürze. Deine übrigen Störungen bleiben. Ein Klick öffnet den Entwurf mit diesem Absturz.
matrix-copy = Als Markdown-Tabelle kopieren
crash-point-start = Start
matrix-copied = Tabelle kopiert
legend = Legende
more-crash-points = { $count ->
    [one] 1 weitere Absturzstelle wird nicht gezeigt.
   *[other] { $count } weitere Absturzstellen werden nicht gezeigt.
}
matrix-row = { $holding } von { $points } harmlos
matrix-row-partial = { $holding } von { $points } harmlos, { $open } nicht berechnet

## Seite: Suche nach dem kleinsten Fehlerfall

search-tab = Suche
search-about = Findet die kleinste Kombination von Störungen, die ein Versprechen bricht. Abstürze und Pausen des Programms bleiben weg, seine übrigen Störungen gelten in jedem Lauf.
search-kinds = Störungen zur Auswahl
search-up-to = Anzahl gleichzeitiger Störungen
search-interleavings = Jede Reihenfolge gleichzeitiger Ereignisse prüfen
search-begin = Suchen
search-map = Karte aller Paare
search-resume = Fortsetzen
search-cancel = Abbrechen
search-progress = Fortschritt der Suche
search-outdated = Ergebnis einer früheren Fassung des Programms
search-starting = Die Suche beginnt.
search-running = Die Suche läuft.
search-paused = Angehalten.
search-done = Fertig.
search-cancelled = Abgebrochen.
search-edited = Die Suche wurde beendet, weil das Programm geändert wurde.
search-failed = Die Suche ist hier nicht möglich: { $reason }
search-runs = { $faults ->
    [0] Ohne Störung
    [1] Einzelne Störungen
    [2] Paare von Störungen
   *[other] Je { $faults } Störungen
}: { $runs ->
    [one] 1 Lauf
   *[other] { $runs } Läufe
}.
search-parts = { $faults ->
    [2] Paare von Störungen
   *[other] Je { $faults } Störungen
}: { $done } von { $parts } Teilen, { $runs ->
    [one] 1 Lauf
   *[other] { $runs } Läufe
}.
search-known-states = { $runs ->
    [one] 1 weiterer Lauf wurde abgekürzt: Sein Zustand war schon geprüft.
   *[other] { $runs } weitere Läufe wurden abgekürzt: Ihre Zustände waren schon geprüft.
}
search-broken = { $count ->
    [0] Dazu braucht es keine Störung.
    [1] Eine Störung genügt: { $faults }.
    [2] Es braucht beide: { $faults }.
   *[other] Es braucht alle { $count }: { $faults }.
}
search-order = Außerdem müssen gleichzeitige Ereignisse in anderer Reihenfolge geschehen, zum Beispiel durch diese Verzögerungen: { $delays }.
search-none = { $count ->
    [one] Keine dieser Störungen bricht allein ein Versprechen
   *[other] Bis zu { $count } dieser Störungen brechen kein Versprechen
} ({ $runs ->
    [one] 1 Lauf
   *[other] { $runs } Läufe
}).
search-none-interleavings = { $count ->
    [one] Keine dieser Störungen bricht allein ein Versprechen
   *[other] Bis zu { $count } dieser Störungen brechen kein Versprechen
}, in keiner Reihenfolge gleichzeitiger Ereignisse ({ $runs ->
    [one] 1 Lauf
   *[other] { $runs } Läufe
}).
search-tried = Alle Kombinationen von bis zu 2 Störungen wurden geprüft: { $broken } von { $combinations } brechen ein Versprechen.
search-out-of-work = Die Suche dauerte zu lange und wurde angehalten. { $combinations } Kombinationen wurden geprüft, { $broken } davon brechen ein Versprechen. Das Ergebnis der übrigen ist unbekannt.
search-out-of-memory = Die Suche erreichte ihr Speicherlimit ({ $limit } Zustände und Kombinationen) und wurde angehalten. { $combinations } Kombinationen wurden geprüft, { $broken } davon brechen ein Versprechen. Das Ergebnis der übrigen ist unbekannt.
search-unknown = { $count ->
    [one] Das Ergebnis von 1 Kombination ist unbekannt: Ihr Lauf hat zu viele Ereignisse.
   *[other] Das Ergebnis von { $count } Kombinationen ist unbekannt: Ihre Läufe haben zu viele Ereignisse.
}
pairs = Karte der Paare
pairs-keys = Pfeiltasten wählen ein Paar, die Eingabetaste setzt beide Störungen auf die Zeitachse.
pairs-cut = Die Karte zeigt die ersten { $shown } von { $points } Stellen.
pair-impossible = unmögliche Kombination
pair-unknown = unbekannt, der Lauf hat zu viele Ereignisse

## Seite: Übungen

exercises = Übungen: Mach es absturzsicher
exercise-terms = muss { $count ->
    [one] { $fault ->
        [crash] jeden einzelnen Absturz
       *[other] jede einzelne Störung ({ $kinds })
    }
   *[other] { $fault ->
        [crash] je { $count } Abstürze
       *[other] je { $count } Störungen ({ $kinds })
    }
} überstehen
exercise-restart = Von vorn
exercise-leave = Verlassen
show-on-timeline = Auf der Zeitachse zeigen
restore-task = Aufgabe wiederherstellen
exercise-changes = Änderungen
changes = { $count ->
    [one] 1 Änderung
   *[other] { $count } Änderungen
}
changes-rule = Eine Änderung aus der Liste zählt 1. Jede andere hinzugefügte, entfernte, ersetzte oder verschobene Zeile zählt ebenfalls 1. Störungen, Kommentare, Leerzeilen und Titel zählen nicht.
your-best = dein bestes Ergebnis: { $count ->
    [one] 1 Änderung
   *[other] { $count } Änderungen
}
solved-with-help = gelöst: Es braucht die Hilfe eines anderen Systems
statement = Anweisung
choose-line = Zeile wählen
move-up = Nach oben
move-down = Nach unten
exercise-trying = Wird geprüft: { $holding } von { $points } { $fault ->
    [crash] Absturzstellen
   *[other] Stellen
} bisher harmlos, { $runs ->
    [one] 1 Lauf
   *[other] { $runs } Läufe
}.
exercise-survives = Übersteht alle { $points } { $fault ->
    [crash] Absturzstellen
   *[other] Stellen
}.
exercise-survives-combinations = Übersteht jede Kombination von bis zu { $count } { $fault ->
    [crash] Abstürzen
   *[other] Störungen
} ({ $runs } Läufe).
exercise-solved = Gelöst mit { $count ->
    [one] 1 Änderung
   *[other] { $count } Änderungen
}.
exercise-breaks = { $count ->
    [0] Bricht auch ohne jede Störung.
    [1] Übersteht { $holding } von { $points } { $fault ->
        [crash] Absturzstellen
       *[other] Stellen
    }.
   *[other] Übersteht { $fault ->
        [crash] jeden einzelnen Absturz, aber nicht { $count } Abstürze
       *[other] jede einzelne Störung, aber nicht { $count } Störungen
    } zusammen.
}
exercise-still-breaks = Bricht noch: { $faults }.
run-does-not-end = Der Lauf endet nicht.
too-many-combinations = { $runs } Läufe fanden keinen Fehler, aber es gibt mehr Kombinationen, als die Seite prüfen kann.
exercise-unreadable = Das Programm hat Fehler. Es wird beurteilt, sobald sie behoben sind.
task-until = Die Dauer eines Laufs gehört zur Aufgabe und muss bleiben.
task-rows = Die Anfangszeilen gehören zur Aufgabe und müssen bleiben.
task-outside = Der Außenstehende gehört zur Aufgabe und muss bleiben.
task-work = Die eingehende Arbeit gehört zur Aufgabe und muss bleiben.
task-promises = Die Versprechen gehören zur Aufgabe und müssen bleiben.
task-line-added = Entferne Zeile { $line }.
task-line-changed = Ändere Zeile { $line } zurück in `{ $original }`.
task-line-removed = Füge die Zeile `{ $original }` wieder ein.
task-work-missing = Das Programm muss seine ganze Arbeit tun: Ohne Störung ist die Zahl der versprochenen Wirkungen { $found } statt { $wanted }.
change-blocked = nicht anwendbar: Die Zeile `{ $line }` fehlt oder steht an anderer Stelle
change-of-party = { $change } (Änderung bei { $party })
claim = Ohne Hilfe eines anderen Systems nicht lösbar
claim-party = Welches System muss helfen?
claim-trying = Eigene Änderungen werden geprüft: { $tried } von { $count } Kombinationen.
claim-wrong = Es ist mit eigenen Änderungen möglich.
claim-wrong-party = Eigene Änderungen genügen nicht, aber { $party } kann auch nicht helfen.
claim-right = Richtig: Keine Kombination eigener Änderungen übersteht es, aber eine Änderung bei { $party } hilft. Sie steht jetzt in der Liste.

## Einfache Seiten: eine für jede Frage und jedes Szenario

pages-title = Fragen zu Abstürzen
pages-about = Was geht verloren, kommt doppelt oder bleibt hängen, wenn ein Service zwischen Datenbank und Message Broker abstürzt? Jede Antwort stammt aus einer Simulation des Entwurfs, mit einem Absturz bei jedem Schritt.
pages-all = Alle Fragen
pages-questions = Fragen
pages-instead = Die Alternative „{ $design }“: { $result }
pages-holds = Dieser Entwurf hält an { $points ->
    [one] seiner einzigen Absturzstelle
   *[other] allen { $points } Absturzstellen
}.
pages-better = Besser: „{ $design }“. { $result }
pages-nothing-better = Keiner der hier verglichenen Entwürfe ist besser.
pages-crash-points = Ergebnis je Absturzstelle
pages-crash = Absturz
pages-result = Ergebnis
pages-consequence = Folge
pages-same-result = { $first }, bis: { $last } ({ $points } Absturzstellen)
pages-more-points = { $points } weitere Absturzstellen
pages-design-that-holds = Der Entwurf, der hält
pages-better-design = Ein besserer Entwurf
pages-open-design = Diesen Entwurf öffnen
pages-same-design = Mehr zu diesem Entwurf
pages-other-designs = Andere Entwürfe für dasselbe Problem
pages-try = Den Absturz selbst verschieben
pages-related = Verwandte Fragen
pages-computed = Crashpoint hat jedes Ergebnis auf dieser Seite simuliert, als die Seite gebaut wurde.
pages-moved = Diese Seite hat eine neue Adresse:
pages-link = Fragen und Antworten auf einfachen Seiten

## Fehlerseite, wenn das Programm nicht lädt oder abbricht

boot-load = Crashpoint konnte nicht starten
boot-load-about = Das Programm wurde nicht geladen, oder dieser Browser kann es nicht ausführen. Der Link ist unverändert.
boot-panic = Crashpoint hat angehalten
boot-panic-about = Ein interner Fehler ist aufgetreten. Die Adresszeile enthält noch das geöffnete Szenario.
boot-reload = Neu laden
boot-leave = Ohne den Link starten
boot-details = Einzelheiten

## Teilen: ein Kommentar und ein Bild

share-crash-tried = Simuliert wurde je ein Absturz nach jedem Schritt von { $services }: { $result }
share-design-holds = Was hält: „{ $design }“, { $points ->
    [one] an der einzigen Absturzstelle
   *[other] an allen { $points } Absturzstellen
}.
share-repair-holds = Was an jeder Absturzstelle halten würde: { $rules }.
share-faults-kept = In jedem dieser Läufe: { $faults }.
share-open = Den Absturz selbst verschieben, im Simulator Crashpoint
share-command = Selbst ausführen: { $command }
picture-crash-here = Absturz hier:
picture-missing = { $count ->
    [one] 1 fehlt
   *[other] { $count } fehlen
}
## Import eines Sequenzdiagramms

import-outcome = { $verdict }: { $holding } von { $points } Absturzstellen halten
import-stores-nothing = In diesem Diagramm wird nichts gespeichert: Ein Absturz verliert nichts.
import-only-calls = In diesem Diagramm wird nichts gespeichert. Ein Absturz kann trotzdem einen Aufruf verhindern oder wiederholen.
import-line = Zeile { $line }: { $text }

ask-changes = Bewirkt der Aufruf bei { $who } etwas?
answer-changes-nothing = nein: ein verlorener oder wiederholter Aufruf schadet nicht
answer-has-effect = ja: er muss genau einmal geschehen
ask-resumed = Wer macht nach einem Absturz die Arbeit von { $who } weiter?
ask-repeated = Wird die Anfrage an { $who } wiederholt, bis eine Antwort kommt?
ask-restarted = Beginnt { $who } nach einem Absturz seine Arbeit noch einmal?
ask-together = Schreibt { $who } alles in einer Transaktion?
ask-seen = Was macht { $who }, wenn dieselbe Nachricht noch einmal kommt?
ask-acknowledged = Wann bestätigt { $who } eine Nachricht?
ask-marked = Wann markiert { $who } eine Zeile als gesendet?
ask-recognised = Erkennt { $who } eine wiederholte Anfrage an einem Schlüssel?
ask-sent = Wann sendet { $who } eine Nachricht?

answer-yes = ja
answer-no = nein
answer-nobody = niemand: Nur der Prozess wusste davon
answer-after-restart = sie geht nach dem Neustart weiter
answer-each-by-itself = nein, jede Änderung wird einzeln committet
answer-works-again = die Arbeit noch einmal
answer-known-with-work = nichts: Die ID wird in der Transaktion der Arbeit gespeichert
answer-known-first = nichts: Die ID wird vor der Arbeit gespeichert
answer-known-last = nichts: Die ID wird nach der Arbeit gespeichert
answer-after-work = nach der Arbeit
answer-on-receipt = beim Empfang
answer-marked-after = nach dem Senden
answer-marked-before = vor dem Senden
answer-marked-never = nie, wie gezeichnet
answer-not-sent = nie
answer-sent-after-commit = nach dem Commit
answer-sent-before-commit = vor dem Commit

guess-user = { $party } gilt als Nutzer: schickt Anfragen und stürzt nicht ab
guess-database = { $party } gilt als Datenbank
guess-broker = { $party } gilt als Broker
guess-outside = { $party } gilt als Fremdsystem: Ein Aufruf lässt sich nicht zurückrollen
guess-layer = { $party } gilt als Teil des aufrufenden Service
guess-broken-without-crash = der Ablauf ab { $party } scheitert auch ohne Absturz, ein Pfeil wurde also wohl falsch gelesen; bitte prüfe das Programm
guess-table = { $party } gilt als Tabelle in der Datenbank des schreibenden Service
guess-cache = { $party } gilt als Cache: Ein fehlender oder veralteter Eintrag zählt nicht als Verlust
guess-arrow-left-out = dieser Pfeil zu { $party } ändert wohl nichts und ist deshalb weggelassen
guess-note-left-out = diese Notiz ist kein Schritt von { $party }; zeichne einen Pfeil, wenn sie einer sein soll
guess-branch-left-out = der Zweig „{ $party }“ läuft nicht
guess-runs-in-any-branch = { $party } beginnt hier einen eigenen Ablauf; er läuft, anders als der Rest des Zweigs
guess-knows-repeats = { $party } erkennt eine wiederholte Anfrage wohl an ihrem Schlüssel
guess-hook-repeated = { $party } wiederholt den Webhook, bis eine Antwort kommt
guess-awaits-hook = dieser Aufruf bewirkt bei { $party } nichts, bevor der Webhook kommt; er entfällt deshalb
guess-told-again = schon erzählt, { $party } macht es also nur einmal
guess-only-reads = fragt { $party } nur etwas und ist deshalb weggelassen
guess-not-stored = { $party } speichert hier nichts
guess-taken-as-write = als Schreibzugriff von { $party } verstanden
guess-undrawn-outside = als Aufruf eines Fremdsystems durch { $party } verstanden
guess-outbox-unread = kein Pfeil liest die Outbox von { $party }; zeichne das Relay, wenn es eines gibt
guess-assumed = nicht gefragt: { $question } Angenommen: { $answer }
guess-answered-first = { $party } erhält die Zusage, bevor etwas gespeichert ist; ab hier ist die Arbeit geschuldet
guess-same-transaction = { $party } arbeitet im Prozess und in der Transaktion seines Aufrufers
guess-stays-prepared = nach einem Absturz hier hält die vorbereitete Transaktion ihre Sperren in { $party }, bis jemand über sie entscheidet; kein Versprechen prüft das
guess-paid-by-user = der Benutzer zahlt bei { $party }, also muss die Arbeit der nächsten Anfrage erledigt werden
guess-unconnected = kein Pfeil führt zu { $party }, also wird ein Verlust zwischen dem Ablauf darüber und diesem nicht geprüft; zeichne ein, was ihn startet
guess-half-message = { $party } fragt nach einem Absturz nach; die Half-Message wirkt daher wie eine Outbox-Zeile
reading-request = startet { $name }, einmal; ein Absturz, bevor etwas gespeichert oder gesendet ist, gilt nicht als Verlust
reading-job = startet einen Lauf des Jobs { $name }
reading-poll = holt immer wieder die ungesendeten Zeilen aus { $name }
reading-follow = liest jede committete Änderung von { $name }
reading-receive = empfängt eine Nachricht aus { $name }
reading-call = ruft { $name } auf und wartet; ein Fehlschlag beendet die Arbeit
reading-begin = beginnt eine Transaktion auf { $name }
reading-commit = Commit auf { $name }
reading-rollback = Rollback auf { $name }
reading-prepare = bereitet einen Zwei-Phasen-Commit auf { $name } vor
reading-read = liest { $name }; das Ergebnis entscheidet nichts
reading-insert = schreibt eine Zeile in { $name }; eine Wiederholung schreibt noch eine
reading-keyed-insert = schreibt eine Zeile in { $name }, falls sie fehlt
reading-update = setzt einen Wert in { $name }; eine Wiederholung schadet nicht
reading-mark = markiert die Zeile in { $name }; sie wird nicht mehr abgeholt
reading-delete = löscht eine Zeile aus { $name }
reading-publish = sendet eine Nachricht an { $name }, wo sie einen Absturz übersteht
reading-hand-over = übergibt Arbeit an { $name }, ohne zu warten
reading-ack = bestätigt: { $name } erhält die Nachricht nicht noch einmal
reading-nack = lehnt ab: { $name } erhält die Nachricht noch einmal
reading-outside = hat eine Wirkung bei { $name }, die sich nicht zurückrollen lässt
reading-look-up = prüft in { $name }, ob die Arbeit schon erledigt ist
reading-remember = speichert die ID in { $name }; eine bekannte ID beendet die Arbeit
reading-require = setzt die frühere Zeile in { $name } voraus
reading-answer = eine Antwort an { $name }; sie ändert nichts
reading-no-step = kein Schritt von { $name }
reading-loop = die Schleife läuft einmal je Zeile, Nachricht oder Anfrage
reading-parallel = läuft nach dem Teil darüber, nicht gleichzeitig
reading-hint = diese Notiz bestimmt die vorgewählte Antwort oder die Bedeutung eines Pfeils
reading-note = diese Notiz wird nicht verwendet
import-readings = So wurden die Zeilen gelesen:

unread-unknown = Das ist weder Pfeil noch Notiz, Block oder Teilnehmer
unread-no-block = Hier ist kein Block offen
unread-no-end = Dieser Block hat kein `end`
unread-misspelled = So heißt kein Teilnehmer; gemeint ist wohl der ähnlichste
unread-too-large = Das Diagramm ist zu groß, der Rest ist weggelassen

## Sequenzdiagramm eines Laufs

mermaid-prevented = { $step } (nie ausgeführt)
mermaid-repeated = { $times ->
    [one] noch einmal dasselbe
   *[other] noch { $times }-mal dasselbe
}
mermaid-left-out = … { $arrows } weitere Schritte …
mermaid-message = Nachricht { $message }
mermaid-message-again = Nachricht { $message } noch einmal
