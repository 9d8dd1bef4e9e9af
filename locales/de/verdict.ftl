## Befunde: was ein Versprechen gebrochen hat

healthy = Alle Versprechen sind erfüllt.
healthy-not-saved = { $cause } gibt es nicht, also braucht es auch { $effect } nicht.
healthy-nothing-owed = Der Lauf hinterließ keine Arbeit, für die ein Versprechen gilt, also fehlt auch nichts.
no-finding = Kein Versprechen ist gebrochen.
cause-committed = { $about } ist gespeichert
cause-gone = { $about } wurde gespeichert
cause-deleted = { $about } ist gelöscht
cause-accepted = { $about } wurde gesendet
cause-happened = { $place } wurde für { $key } aufgerufen
lost-message = { $cause }, aber die Nachricht dazu kommt nie in { $place } an.
lost-row = { $cause }, aber die Zeile dazu wird nie in { $place } geschrieben.
lost-change = { $cause }, aber die Änderung dazu in { $place } bleibt aus.
lost-call = { $cause }, aber { $place } führt dafür nie einen Aufruf aus.
lost-mail = { $cause }, aber die Mail dazu wird nie{ $form ->
    [several] { "" } über { $place }
   *[only] { "" }
} gesendet.
lost-match = { $cause }, aber in { $place } kommt nie an, was das Versprechen dafür verlangt.
held-dead = { $cause }, aber die Zustellung wurde aufgegeben: Die Nachricht liegt in { $place }.
held-blocked = { $cause }, aber die Arbeit dazu wartet in { $place } und kommt nicht weiter.
held-stuck = { $cause }, aber die Arbeit dazu wartet in { $place }, und nichts erledigt sie.
held-idle = { $cause }, aber es wartet noch in { $place }, und am Ende des Laufs nimmt es niemand.
left-dead = { $about } wurde aufgegeben und ist in { $place }.
left-blocked = { $about } ist noch in { $place } und kommt nicht weiter.
left-stuck = { $about } ist noch in { $place }, und nichts verarbeitet es.
left-idle = { $about } ist noch in { $place }, und am Ende des Laufs nimmt es niemand.
left-change = { $about } hatte in { $place } eine Änderung, die das Versprechen verbietet.
left-result = { $about } ist am Ende in { $place }, und das verbietet das Versprechen.
left-state = Am Ende hat { $about } in { $place } { $cells }, und das verbietet das Versprechen.
left-call = { $place } wurde für { $key } aufgerufen, und das verbietet das Versprechen.
phantom-call = { $place } wurde für { $key } aufgerufen, aber nichts in { $origin } hat das ausgelöst.
phantom-call-unmet = { $place } wurde für { $key } aufgerufen, aber nichts in { $origin } erfüllt das Versprechen dafür.
phantom-call-early = { $place } wurde aufgerufen, bevor { $cause } in { $origin } festgeschrieben war.
phantom-call-before-condition = { $place } wurde aufgerufen, bevor { $cause } in { $origin } das `where` des Versprechens erfüllte.
phantom-before-condition = { $about } war in { $place }, bevor { $cause } in { $origin } das `where` des Versprechens erfüllte.
phantom-early = { $about } war in { $place }, bevor { $cause } in { $origin } festgeschrieben war.
phantom-without-cause = { $about } war in { $place }, aber nichts in { $origin } hat es ausgelöst.
phantom-unmet = { $about } war in { $place }, aber nichts in { $origin } erfüllt das Versprechen dafür.
duplicate-messages = Die Nachricht zu { $about } kam { $count ->
    [2] zweimal
   *[other] { $count }-mal
} in { $place } an.
duplicate-rows = Die Zeile zu { $about } wurde { $count ->
    [2] zweimal
   *[other] { $count }-mal
} in { $place } geschrieben.
duplicate-changes = Die Änderung zu { $about } geschah { $count ->
    [2] zweimal
   *[other] { $count }-mal
} in { $place }.
duplicate-calls = { $place } führte den Aufruf zu { $about } { $count ->
    [2] zweimal
   *[other] { $count }-mal
} aus.
duplicate-mails = Die Mail zu { $about } wurde { $count ->
    [2] zweimal
   *[other] { $count }-mal
}{ $form ->
    [several] { "" } über { $place }
   *[only] { "" }
} gesendet.
duplicate-matches = Das Versprechen zählt in { $place } { $count } Einträge für { $about }.
out-of-order = { $about } kam nach einem späteren in { $place } an. Die Reihenfolge der ersten Ankünfte ist { $sequence }.
wrong-value = Am Ende ist der Wert aus { $place } { $found } statt { $promised }.
disagree-values = Am Ende steht in { $copy } { $found }, in { $source } aber { $original }.
breach-differs = weicht ab
disagree-row = { $key } mit { $columns }
disagree-missing = Am Ende steht { $key } in { $place }, aber in { $other } fehlt der Eintrag dazu.
disagree-missing-match = { $key } kam in { $place } an, aber am Ende erfüllt nichts in { $other } das Versprechen dafür.
disagree-missing-sent = { $key } ging an { $place }, aber am Ende fehlt in { $other } der Eintrag dazu.
growth = Am Ende hat { $place } { $found } Einträge; versprochen waren höchstens { $allowed }.
growth-changes = Das Versprechen zählt { $found } Änderungen in { $place } und erlaubt höchstens { $allowed }.
growth-matching = Am Ende hat { $place } { $found } Einträge mit { $condition }; erlaubt sind höchstens { $allowed }.

## Status

status-word = „{ $status }“
status-or = { $others } oder { $last }
status-stays = { $item } bleibt im Status „{ $status }“ und erreicht nie { $never }.
status-never = { $item } erreicht nie den Status { $never }.
status-differs = { $side ->
    [cause] { $item } hat den Status „{ $status }“, aber für { $entry } dazu gilt das nicht.
   *[effect] { $item } hat nicht den Status „{ $status }“, aber für { $entry } dazu ist er gesetzt.
}
status-all-end = { $one } endet immer als { $ends }
status-some-do-not-end = { $items } { $count ->
    [one] endet
   *[other] enden
} nicht als { $ends }
status-unless = { $ending }, außer bei „{ $status }“

## Zahlen hinter einem Urteil: "1 order → 1 event"

count-nothing-owed = Nichts gespeichert, nichts gesendet.
count-nothing-due = Für nichts gilt { $condition }, also steht nichts aus.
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
count-where = { $items } mit { $condition }
count-excused = (entfällt bei { $count } × „{ $status }“)
count-in-order = { $items } in der richtigen Reihenfolge
count-not-in-order = { $items } in falscher Reihenfolge
count-findings = { $count } { $kind ->
    [phantom] ohne vorherige Ursache
    [lost] verloren
    [duplicate] doppelt
    [stuck] liegen geblieben
    [blocked] blockiert
    [dead-lettered] aufgegeben
   *[wrong-value] falsch
}
count-left = { $count } übrig in { $place }

## Hinweise zu einem Lauf

note-no-promise = Nichts ist versprochen: Das Programm hat kein `promise`.
note-stopped = Der Lauf wurde an der Grenze für Ereignisse angehalten.
note-redelivered-lease = Dauert die Arbeit länger als die { $lease } von { $time }, kommt jede Bestätigung zu spät.
note-in-progress = Als `until` den Lauf beendete, war { $about } noch in Arbeit. Ein späteres `until` zeigt das Ergebnis.
note-before-timer = Der Lauf endete vor seinem langsamsten Timer, und { $item } war noch offen. `until { $until }` wartet auf diesen Timer.
note-broken-later = Die Versprechen halten nur, weil `until` den Lauf beendet. Mit `until { $until }` endet { $item } als „{ $verdict }“.
repeats-for-ever = alle { $every } erneut, ohne Ende
repeats-so-far = alle { $every } erneut, auch noch nach { $until }
repeats-often = immer wieder, auch noch nach { $until }
repeats-often-for-ever = immer wieder, ohne Ende
repeats-delivery = { $service } bekommt { $item } { $how }.
repeats-send = { $service } sendet { $item } { $how }.
repeats-call = { $service } sendet den Aufruf für { $key } an { $party } { $how }.
repeats-failure = { $service } scheitert { $how }.
repeats-step = { $service } durchläuft Zeile { $line } { $how }.
repeats-error = Jeder Versuch scheitert in Zeile { $line } ({ $error }).
repeats-unacknowledged = Die Nachricht bleibt unbestätigt.
repeats-add-until = Ist das gewollt, gehört `until { $time }` eingerückt unter die Zeile `scenario`.
note-not-hit = Das ist nicht geschehen: { $fault }. { $reason }
note-never-there = Der Lauf kommt nie dorthin.
note-never-there-with-polls = Entweder kommt der Lauf dort nie an, oder die Stelle liegt in einer Abfrage, bevor sie eine Zeile gefunden hat; dort tritt keine Störung ein.
note-nothing-left-to-hit = Das traf auf nichts mehr, weil eine andere Störung zuvorkam: { $fault }.
note-unmentioned = Über `{ $place }` ist nichts versprochen.
note-repeated = `{ $party }` wurde { $calls }-mal aufgerufen, ohne die Störungen { $usual ->
    [one] einmal
    [2] zweimal
   *[other] { $usual }-mal
}. Kein Versprechen begrenzt das.
note-nothing-to-check = Das Versprechen über `{ $place }` prüft nichts: Es findet dort keinen Eintrag, auch nicht ohne Störungen.
note-unused-promise = Das Versprechen in Zeile { $line } prüft in diesem Ablauf nichts: Kein Eintrag erfüllt seine Bedingung.
note-ambiguous-matching = Das `matching` in Zeile { $line } unterscheidet die Zeilen von `{ $place }` nicht, deshalb zählt eine Wirkung für mehrere. Vergleiche einen eindeutigen Schlüssel; dürfen sie eine Wirkung teilen, versprich `at least one`.
note-outdated-changed = Das Versprechen in Zeile { $line } gilt nur für einen früheren Stand des Eintrags { $key } in `{ $place }`: `{ $columns }` wurde später geändert.
note-outdated-deleted = Das Versprechen in Zeile { $line } gilt nur wegen des Eintrags { $key } in `{ $place }`, der später gelöscht wurde.
note-outdated-cure = Kommt es auf das Ende an, ergänze ein Versprechen mit `agrees with`. Genügt ein früherer Stand, versprich ihn für `{ $place }.changes`.
note-failed-select = Das Versprechen in Zeile { $line } lässt sich nicht prüfen, weil sein `select` fehlschlägt: { $error }.
missing-service = Es gibt keinen Service `{ $name }`.
missing-service-near = Es gibt keinen Service `{ $name }`, ist `{ $near }` gemeint?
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
sign-got = { $place } bekam { $key }
sign-gone = { $key } fehlt in { $place }
sign-left-queue = { $key } wartet nicht mehr in { $place }
sign-missing = { $place } hat nichts dazu
sign-missing-match = { $place } hat nichts, was das Versprechen dafür erfüllt
sign-missing-with = { $place } hat nichts mit { $column } = { $value }
sign-missing-then = { $place } hatte zu der Zeit nichts dazu
sign-missing-with-then = { $place } hatte zu der Zeit nichts mit { $column } = { $value }
sign-missing-by-condition = in { $place } ging ihm nichts voraus, was die Bedingung des Versprechens erfüllt
sign-none-waits = es wartet nicht in { $places }
sign-duplicate = { $place } bekam { $count } Einträge für { $key }
sign-changes = { $place } wurde für { $key } { $count }-mal geändert
sign-duplicates = { $place } bekam { $count } Einträge ({ $keys }) für { $key } aus { $origin }
sign-waits-since = { $key } in { $place }, unverändert seit { $since }
sign-accepted-at = { $key } in { $place }, angenommen bei { $since }
sign-deliveries = { $count }-mal zugestellt
sign-given-up = aufgegeben
sign-no-progress = kein Fortschritt
sign-sequence = Reihenfolge { $sequence } in { $place }
sign-value = der Wert aus { $place } ist { $found } statt { $promised }
sign-size = { $place } hat { $found } Einträge, höchstens { $allowed } erlaubt
sign-blocks = { $count ->
    [one] 1 weitere Nachricht wartet
   *[other] { $count } weitere Nachrichten warten
} dahinter
sign-blocks-key = { $count ->
    [one] 1 weitere Nachricht mit Schlüssel { $key } wartet
   *[other] { $count } weitere Nachrichten mit Schlüssel { $key } warten
} dahinter
count-allowed = (erlaubt)
count-repeat-allowed = (Wiederholung erlaubt)
count-loss-allowed = (Verlust erlaubt)
count-value-right = gilt: { $condition }
count-value-wrong = gilt nicht: { $condition }
promises-in-run = Jedes Versprechen in diesem Lauf:
promises-more-hold = { $count ->
    [one] 1 weiteres hält
   *[other] { $count } weitere halten
}
promises-more-broken = { $count ->
    [one] 1 weiteres verletzt
   *[other] { $count } weitere verletzt
}
