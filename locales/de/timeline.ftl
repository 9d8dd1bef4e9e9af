## Seite: Zeitachse

timeline = Zeitachse
play-head = Position
play = Abspielen
pause = Anhalten
next-event = Nächster Moment
previous-event = Voriger Moment
to-start = Zum Anfang
to-end = Zum Ende
start-of-run = Anfang des Laufs
end-of-run = Ende des Laufs ({ $time })
at-event = bei { $time }: { $event }
more = … und { $count } weitere
more-events = { $count ->
    [one] 1 weiteres Ereignis ist
   *[other] { $count } weitere Ereignisse sind
} nicht gezeichnet.
prevented = { $step } fand hier nicht statt
point-holds = hält
block-restarts = Neustart
block-fails = scheitert
rounds-the-same = { $rounds } × dasselbe
zoom = Zoom
zoom-out = Verkleinern
zoom-fit = Einpassen
zoom-in = Vergrößern
lane-service = { $name }, Service
lane-queue = { $name }, Queue von { $broker }
lane-outside = { $name }, externes System
lane-database = { $name }, Datenbank
lane-table = { $name }, Tabelle von { $database }
down-for = { $duration } Ausfall
down-forever = startet nicht wieder
starts-at = startet bei { $time }
paused-for = { $duration } Pause
cut-off-for = { $duration } getrennt
message-acknowledged = bestätigt
message-copy = Kopie { $n }
player = Wiedergabe
replay = Von vorn
speed = Tempo
next-speed = Nächstes Tempo
step-of = Moment { $step } von { $all }
head-end = Ende
time-later = { $time } später
lanes = Spuren
lane-more = und { $count } weitere
fold-steps = { $steps ->
    [one] 1 Schritt
   *[other] { $steps } Schritte
}
follow = Verfolgen
follow-all = alle
follow-folded = { $others ->
    [one] 1 weiterer verborgen
   *[other] { $others } weitere verborgen
}
follow-idle-folded = Untätige Instanzen und leere Abfragen sind ausgeblendet
fold-prevented = verhinderte Schritte
block-starts = Start
block-memory-empty = Speicher leer
block-exits = Ende
block-request = Anfrage
block-refused = abgelehnt
block-skipped = Kopie ignoriert
block-disconnected = getrennt
block-reads = liest Log
block-rebalance = Rebalance
block-due = fällig
block-buffered = im Puffer
block-no-row = keine Zeile
block-done = fertig
block-later = später
pass-never-ran = lief nie
scroll-to-lane = Zu { $lane } scrollen
scroll-to-breach = Zum Schritt von { $lane } scrollen, der den Schaden anrichtet
block-takes = dauert { $time }
block-waits = wartet { $time }
message-held = bei { $who }
message-held-again = Zustellung { $number }, bei { $who }
row-uncommitted = noch kein Commit
row-deleting = gelöscht, noch kein Commit
row-rolled-back = zurückgerollt
call-number = Aufruf { $number }
add-fault = Störung hinzufügen
fault-lands = Eine neue Störung landet dort, wo sie schadet, oder beim Moment, den du gewählt hast. Danach kannst du sie ziehen.
spare-crash = Absturz hinzufügen: auf einen Schritt ziehen
what-if = Was wäre, wenn:
if-crashed-here = bei Absturz hier
if-crashed = bei Absturz
if-struck-here = bei Störung hier
if-struck = bei Störung
point-breaks = scheitert
point-breaks-anyway = scheitert ohnehin

## Seite: Störungen und ihre Marken

faults = Störungen
fault = Störung
fault-crash = Absturz
fault-stop = Stopp
fault-pause = Pause
fault-lose-request = verlorene Anfrage
fault-lose-reply = verlorene Antwort
fault-refuse = abgelehnte Anfrage
fault-delay = verzögerte Anfrage
fault-down = Ausfall der Gegenseite
fault-cut = Verbindung getrennt
fault-party-down = { $party } fällt aus
fault-party-cut = Verbindung zu { $party } getrennt
fault-in-flight = { $fault } während einer Anfrage
fault-crash-for-good = Absturz ohne Neustart
marker-crash = Absturz von { $who }
marker-stop = Stopp von { $who }
marker-pause = Pause von { $who }
marker-lose-request = verlorene Anfrage von { $who }
marker-lose-reply = verlorene Antwort an { $who }
marker-refuse = abgelehnte Anfrage von { $who }
marker-delay = verzögerte Anfrage von { $who }
marker-down = Ausfall von { $who }
marker-cut = getrennte Verbindung von { $who }
request-lost = { $who } verliert die Anfrage beim { $step }
reply-lost = { $who } verliert die Antwort beim { $step }
request-refused = Die Anfrage von { $who } wird beim { $step } abgelehnt
request-delayed = { $who } wartet beim { $step } { $duration } länger
every-later-time = { $fault }, dieses und jedes weitere Mal
party-down = { $party } fällt für { $duration } aus, beginnend { $place }
parties-cut = { $first } und { $second } erreichen sich für { $duration } nicht, beginnend { $place }
place-at = bei { $time }
place-of = { $place } von { $who }
did-not-happen = Nicht eingetreten: { $fault }
drag-crash = Zieh mich
breaks-without-fault = Dieser Lauf scheitert schon ohne Störung.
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
    [one] hält
   *[other] halten
}
fault-points-hold = { $holding } von { $points ->
    [one] 1 Stelle
   *[other] { $points } Stellen
} { $holding ->
    [one] hält
   *[other] halten
}
points-hold-with-others = { $count } zusammen mit den anderen Markern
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
    [one] 1 verletzt die Reihenfolge
   *[other] { $count } verletzen die Reihenfolge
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
drag-spare = Auf einen Schritt ziehen
timeline-options = Was wäre wenn, Tempo und Zoom
fault-points-fail = { $failing ->
    [0] { $kind } schadet nicht
   *[other] { $kind } schadet an { $failing } von { $points } Stellen
}
one-fault = { $kind ->
    [stop] ein Stopp
    [pause] eine Pause
    [lose-request] eine verlorene Anfrage
    [lose-reply] eine verlorene Antwort
    [refuse] eine abgelehnte Anfrage
    [delay] eine verzögerte Anfrage
    [deliver-again] eine zweite Zustellung
    [reorder] eine vertauschte Reihenfolge
   *[other] die Störung „{ $label }“
}
fault-replaced = Es war keine schädliche Stelle mehr frei. Die neue Störung ersetzt deshalb „{ $fault }“.
fault-no-other-place = Nichts hinzugefügt: „{ $fault }“ liegt schon an der einzigen Stelle, die schadet. Ziehen zeigt die anderen.
