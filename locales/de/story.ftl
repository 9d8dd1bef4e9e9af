## Namen von Orten. Alle sind weiblich, den Artikel haben die Sätze.

story-table = { $name ->
    [inbox] Inbox
    [outbox] Outbox
   *[other] Tabelle { $name }
}
story-queue = Queue { $name }
story-topic = Queues des Topics { $name }
story-outside = Gegenstelle { $name }
story-broker = dem Broker
story-for = für { $items }
chain-carried-out = { $count } ausgeführt
story-more = { $count } weitere

## Zustand einer Zeile

row-open = offen
row-marked = { $column ->
    [sent] gesendet
    [published] gesendet
    [processed] verarbeitet
    [done] erledigt
   *[other] { $column }
}
row-not = nicht { $column }
row-without = ohne { $column }
row-number = Nr. { $number }

## Anfang und Ende

story-start = Noch ist nichts geschehen.
story-end = Der Lauf ist zu Ende: Kein Service hat noch Arbeit.
story-stopped = Der Lauf wird nach { $time } angehalten.
story-end-missing = Zu { $what } hat die { $place } nie etwas erhalten.
story-end-repeated = Der Lauf ist zu Ende, und { $what } hat die { $place } mehr als einmal erreicht.
story-end-unchanged = Der Lauf ist zu Ende, und bei { $what } in der { $place } fehlt die versprochene Änderung.
story-end-left = Der Lauf ist zu Ende, und { $what } liegt noch in der { $place }.
story-crash-forgets = { $crash } Der Prozess hatte { $what } im Speicher.
story-crash = { $crash } und startet { $time } später neu.
story-crash-for-good = { $crash } und startet nie wieder.

## Schritte. `$about` ist „ für Bestellung 1003“ mit Leerzeichen, oder leer.

story-step = { $who } ist mit dem { $step }{ $about } fertig.
story-step-failed = { $who } scheitert beim { $step }{ $about }: { $error }.
story-request-lost = Die Anfrage von { $who }{ $about } geht beim { $step } unterwegs verloren.
story-reply-lost = { $done } Die Antwort geht verloren.
story-held = { $who } beginnt mit dem { $step }{ $about }; der Broker wartet damit bis zum Ende der Transaktion.
story-buffered = { $who } legt die Nachricht{ $about } in den Sendepuffer; der Broker hat sie noch nicht.
story-gave-up = { $who } bekommt{ $about } nicht rechtzeitig Antwort und wartet nicht länger.
story-pass-failed = { $who } gibt die Arbeit{ $about } nach diesem Fehler auf: { $error }.
story-ack-too-late = { $who } gibt die Arbeit{ $about } auf: Die Bestätigung kam zu spät.
story-begin = { $who } beginnt{ $about } eine Transaktion in { $party }.
story-commit = { $who } schließt die Transaktion in { $party }{ $about } mit dem Commit ab.
story-rollback = { $who } rollt die Transaktion in { $party }{ $about } zurück.
story-insert = { $who } schreibt { $what } in die { $place }
story-update = { $who } ändert { $what } in der { $place }
story-update-to = { $who } setzt { $what } in der { $place } auf „{ $state }“
story-delete = { $who } löscht { $what } aus der { $place }
story-uncommitted = { $change }, noch ohne Commit.
story-change-nothing = { $who } ändert{ $about } keine Zeile der { $place }.
story-read = { $who } findet { $what } in der { $place }.
story-read-nothing = { $who } findet{ $about } keine Zeile in der { $place }.
story-query = { $who } fragt die { $place }{ $about } ab.
story-known = Die { $place } hat { $what } schon, also kann { $who } es kein zweites Mal schreiben.
story-known-rollback = Die { $place } hat { $what } schon, also rollt { $who } zurück.
story-publish = { $who } sendet { $what } an die { $place }.
story-publish-again = { $who } sendet { $what } noch einmal an die { $place }.
story-publish-unstored = { $who } sendet eine Nachricht{ $about } an die { $place }.
story-ack = { $who } bestätigt { $what }.
story-nack = { $who } lehnt { $what } ab.
story-extend = { $who } verlängert die { $lease } von { $what }.
story-too-late = { $who } antwortet zu spät: Die Zustellung von { $what } ist beendet, also lehnt der Broker ab.
story-call = { $party } führt den Aufruf von { $who }{ $about } aus.
story-mail = { $who } sendet die Mail{ $about }{ $form ->
    [several] { "" } über { $party }
   *[only] { "" }
}.
story-mail-again = { $who } sendet die Mail{ $about } noch einmal{ $form ->
    [several] { "" } über { $party }
   *[only] { "" }
}.
story-call-again = { $party } führt{ $about } noch einen Aufruf aus, von { $who }.
story-call-known = { $who } ruft { $party }{ $about } noch einmal auf, aber { $party } kennt den Schlüssel und tut nichts.
story-call-service = { $party } hat den Aufruf von { $who }{ $about } bearbeitet.
story-sleep = { $who } hat { $time }{ $about } gebraucht.

## Broker und Änderungsprotokolle

story-followed = { $who } liest die Änderung von { $what } aus dem Log der { $place }.
story-delivery = Die { $place } stellt { $what } an { $who } zu.
story-delivery-of-copy = Die { $place } stellt eine weitere Kopie von { $what } an { $who } zu.
story-redelivery = Die { $place } stellt { $what } erneut zu, an { $who } ({ $deliveries }. Zustellung).
story-redelivery-during-work = Die { $place } stellt { $what } an { $who } zu, während { $other } noch daran arbeitet.
story-lease-ended = Die { $lease } von { $what } endet nach { $time } ohne Bestätigung, also nimmt die { $place } die Nachricht zurück.
story-returned = Die { $place } nimmt { $what } zurück: Die Bestätigung fehlt.
story-dead-letter = Der Broker gibt { $what } auf und verschiebt es in die { $place }.
story-exhausted = Die { $place } gibt { $what } auf und stellt es nicht mehr zu.
story-expired-dead = Die Nachricht { $what } ist abgelaufen und kommt in die { $place }.
story-expired = Die Nachricht { $what } ist abgelaufen, und die { $place } verwirft sie.
story-deduplicated = Die { $place } kennt { $what } schon, also verwirft sie die Kopie.
story-dropped-by-receiver = Die Nachricht { $what } ist weg: Ihr Empfänger wurde nicht fertig, und die { $place } speichert nichts.
story-nobody-listens = Kein Empfänger hört zu, also verwirft die { $place } { $what }.
story-acknowledged = Die Bestätigung von { $what } wird mit ihrer Transaktion in der { $place } wirksam.
story-due = Die Wartezeit von { $what } ist um, also kann die { $place } zustellen.

## Ablehnungen und Verstöße in wenigen Worten

refusal-already-there = schon da
refusal-too-late = zu spät
refusal-no-answer = keine Antwort
refusal-unreachable = nicht erreichbar
refusal-request-lost = Anfrage verloren
refusal-reply-lost = Antwort verloren
refusal-lease-ended = Frist abgelaufen ({ $time })
refusal-conflict = Konflikt
refusal-aborted = abgebrochen
refusal-returned = zurück in der Queue
refusal-exhausted = aufgegeben
refusal-expired = abgelaufen
refusal-dropped = verworfen
breach-missing = kam nie an
breach-change-missing = Änderung fehlt
breach-second = zum zweiten Mal
breach-again = noch einmal
breach-early = vor der Ursache
breach-phantom = ohne Ursache
breach-overtaken = überholt
breach-dead = aufgegeben
breach-blocked = blockiert
breach-stuck = bleibt liegen
breach-stays = bleibt { $status }
breach-value = { $found } statt { $promised }
breach-size = { $found }, erlaubt: { $allowed }
