# Das Menü eines Kastens im Bild: hinzufügen, umbenennen, entfernen.

part-kind = { $kind ->
    [service] Service
    [queue] Queue
    [table] Tabelle
    [database] Datenbank
    [broker] Broker
    [topic] Topic
   *[other] externes System
}
menu-of = Menü von { $name }, { $kind }
menu-of-input = Menü von { $name }, Eingang { $input }
menu-rename = Name; zum Umbenennen überschreiben
menu-rename-owner = { $kind }: Name; zum Umbenennen überschreiben
menu-saves = speichert
menu-tables = { $count ->
    [one] Tabelle
   *[other] Tabellen
}
menu-input = Eingang
menu-statuses = { $kind ->
    [table] Status
   *[other] setzt den Status
}
menu-rename-status = Name des Status; zum Umbenennen tippen
menu-remove-input = Eingang entfernen
menu-the-input = Das Empfangen von { $name }
menu-crash = Absturz
menu-show-in-program = Im Programm
menu-show-state = { $kind ->
    [service] Zustand
    [queue] Nachrichten zeigen
    [broker] Nachrichten zeigen
    [outside] Aufrufe zeigen
   *[other] Zeilen zeigen
}
menu-crash-can = Ein Absturz von { $service } { $outcome }.
menu-crash-holds = Ein Absturz von { $service } schadet nicht.
menu-whole-system = ganzes System: { $outcome }

## Ergänzungen

menu-then = Danach außerdem:
menu-read-by = Als Antwort, die einen Status setzt:
menu-addition = { $kind ->
    [row] Zeile speichern
    [event] Event senden
    [service] Service aufrufen
    [provider] Anbieter aufrufen
    [mail] Mail senden
    [refusal] kann ablehnen
    [undo] Schritt rückgängig machen
    [refund] erstatten
    [callback] zurückrufen
    [job] ein Job fragt sie ab
    [reader] { $service } liest
    [consumer] Consumer
    [copy] weiterer Service mit eigener Kopie
   *[other] weitere Instanz von { $service }
}
menu-about-copy = Publish-Subscribe: Jeder Service bekommt jede Nachricht.
menu-about-instance = Punkt-zu-Punkt: Jede Nachricht geht an eine der Instanzen.
menu-about = { $kind ->
    [callback] Ein Webhook je Aufruf, der einen Status setzt.
    [refund] Nach einer Ablehnung fordert der Aufrufer das Geld zurück.
   *[job] Er holt jede Minute die offenen Zeilen und markiert sie.
}
menu-about-promise = Sein Versprechen ersetzt das der Queue.
menu-replaced-promise = Das Versprechen zu { $queue } wurde durch eines zu den Zeilen von { $service } ersetzt.
menu-no-additions = { $kind ->
    [queue] Hier lässt sich nichts ergänzen: Schon ohne Absturz bekäme ein neuer Consumer nicht jede Nachricht genau einmal.
   *[other] Hier lässt sich nichts ergänzen: Schon ohne Absturz liefe ein neuer Schritt nicht genau einmal je Zeile oder Nachricht.
}
menu-not-added = Das wurde nicht ergänzt: Es würde schon ohne Absturz ein Versprechen brechen.

## Ein gezogenes „+“

connect-does = { $kind ->
    [reader] { $to } liest { $from }
    [answer] { $from } sendet ein Event, und { $to } liest es
    [callback] { $from } ruft { $to } zurück
   *[refund] Nach { $from } erstattet { $to }
}
connect-cannot = { $reason ->
    [reads] { $to } liest { $from } schon.
    [unknown-item] { $to } hat keine eigene Zeile, deren Status er setzen könnte.
    [calls-back] { $from } ruft schon zurück.
    [breaks] Das geht nicht: Es würde schon ohne Absturz ein Versprechen verletzen.
    [no-refund] Nach einer Ablehnung bleibt bei { $to } nichts mehr zu erstatten.
    [no-status] { $to } könnte mit einer Nachricht von { $from } keinen weiteren Status setzen.
    [queue] Zieh es auf einen Service, der { $from } lesen soll.
    [outside] Nur ein Anbieter ruft zurück, und nur den Service, der ihn aufruft.
   *[service] Zieh es auf den Service, dem { $from } antworten soll.
}

## Umbenennen und Entfernen

menu-kept-name = { $name } wurde nicht umbenannt. { $reason }
menu-name-taken = Der Name „{ $name }“ ist vergeben. Wähle einen anderen.
menu-name-has-meaning = „{ $name }“ hat in diesem Programm eine andere Bedeutung. Wähle einen anderen Namen.
menu-name-spelling = { $kind ->
    [status] Ein Status beginnt mit einem Buchstaben und hat bis zu 40 Buchstaben, Ziffern, Leerzeichen, `_` und `-`.
    [table] Ein Name beginnt mit einem Buchstaben und hat bis zu 63 Buchstaben, Ziffern und `_`.
    [queue] Ein Name beginnt mit einem Buchstaben und hat bis zu 63 Buchstaben, Ziffern, `_`, `-` und `.`.
    [topic] Ein Name beginnt mit einem Buchstaben und hat bis zu 63 Buchstaben, Ziffern, `_`, `-` und `.`.
   *[other] Ein Name beginnt mit einem Buchstaben und hat bis zu 63 Buchstaben, Ziffern, `_` und `-`.
}
menu-needed-by = { $name } bleibt, weil { $other } es braucht. Entferne oder ändere zuerst { $other }.
menu-needed-in-line = { $name } bleibt, weil { $other } es in Zeile { $line } braucht. Ändere zuerst diese Zeile.
menu-last-service = Ein System braucht mindestens einen Service.
no-point-in-service = { $service } macht hier keinen Schritt, an dem diese Störung eintreten könnte.

## Der Anfang eines Systems

built-title = Mein System
building-word = Bau es auf
building-sentence = Klicke im Bild auf { $service } und ergänze, was er als Nächstes tut.
building-reason = Mit einem zweiten Schritt kann ein Absturz zwischen beide fallen.
building-point = Noch nichts zu verlieren
