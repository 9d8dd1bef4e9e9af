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
