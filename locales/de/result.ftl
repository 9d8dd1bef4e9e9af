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
