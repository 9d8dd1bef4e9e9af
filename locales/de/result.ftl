## Seite: Ergebnis

verdict = Urteil
why = Warum
findings = Befunde
in-production = Was im Betrieb zu sehen ist
program-has-errors = Das Programm hat Fehler. Gezeigt wird die letzte gültige Fassung.
program-has-not-run = Das Programm hat Fehler und kann deshalb nicht laufen.
heading-survives = Warum es hält
find-what-breaks = Mehr Störungen testen
other-findings = Außerdem: { $kinds }.
no-repair-found = keine Abhilfe gefunden
changes-title = Änderungen an diesem Entwurf
change-counts = Absturzstellen, die halten: { $counts }
take-change = Übernehmen
changed-lines = Geänderte Zeilen
changed-line = geändert
no-weak-place = { $count ->
    [one] Die Absturzstelle dieses Entwurfs hält.
   *[other] Alle { $count } Absturzstellen dieses Entwurfs halten.
}
own-weak-place = Dieser Entwurf hat eine eigene Schwachstelle: { $crash } ({ $verdict }).
hit-weak-place = Absturz dorthin verschieben
broken-without-fault = Der Lauf verletzt das Versprechen in Zeile { $line } auch ohne Störung.
correct-promise = Versprechen berichtigen
add-promise = Versprechen über { $about } ergänzen
still-running = Der Lauf dauert noch an: { $events } Ereignisse bisher.
stopped-after = Nach { $time } beendet.
stopped-at-limit = An der Grenze eines Laufs abgebrochen: { $events } Ereignisse, { $time }.
stopped-endless = Nach { $time } abgebrochen, weil sich der Lauf nur noch wiederholt.
fault-has-former-name = Eine Fehlerzeile nennt noch `{ $old }`; der neue Name ist wohl `{ $new }`.
rename-in-faults = Dort umbenennen
show-failure = Fehlerfall zeigen
result-open = Läuft
result-at-end = Das Ergebnis kommt am Ende des Laufs.
design-pending = Absturzstellen werden geprüft …
design-too-large = zu viele Absturzstellen für diese Prüfung
design-fails-without-crash = scheitert auch ohne Absturz
design-fails = ein Absturz schadet { $places }
harm-at-points = an { $failing } von { $points } Stellen
harm-at-step = in { $service } { $step }
harm-in-service = an { $places } Stellen in { $service }
harm-in-services = an { $places } Stellen in { $services } Services
but-crash-harms = Aber ein Absturz von { $service } { $step } { $effect }.
crash-harms = Ein Absturz von { $service } { $step } { $effect }.
crash-effect = { $kind ->
    [phantom] erfindet { $what }
    [lost] verliert { $what }
    [duplicate] verdoppelt { $what }
    [wrong-value] hinterlässt einen falschen Wert
    [out-of-order] verletzt die Reihenfolge
    [stuck] lässt { $what } hängen
    [blocked] blockiert { $what }
    [dead-lettered] hinterlässt einen Dead Letter
   *[other] lässt eine Tabelle oder Queue wachsen
}
design-holds = { $points ->
    [one] die einzige Absturzstelle hält
   *[other] alle { $points } Absturzstellen halten
}
design-holds-one-crash = ein Absturz von { $restart } allein schadet nicht
design-undecided = { $holding } von { $points } Absturzstellen halten, die übrigen ohne Urteil
but-design-fails = Aber ein Absturz schadet { $places }.
but-fails-without-crash = Aber ohne Absturz scheitert der Entwurf.
fix-it = Reparieren
changes-pending = Die bekannten Änderungen werden an jeder Absturzstelle geprüft …
changes-checking = Wird geprüft: { $change } …
with-assumption = mit einer Annahme
change-holds-so-far = hält bisher
change-is-checking = wird noch geprüft …
change-is-too-large = zu groß für eine vollständige Prüfung
changes-now = Jetzt
more-changes = Mehr
change-costs = Was es kostet
open-other-design = Öffnen
show-more = mehr
show-less = weniger
design-can = { $kind ->
    [phantom] { $effect ->
        [message] kann ein falsches Event senden
       *[other] kann ohne Anlass handeln
    }
    [lost] { $effect ->
        [message] kann ein Event verlieren
        [call] kann einen Aufruf verlieren
       *[other] kann Arbeit verlieren
    }
    [duplicate] { $effect ->
        [message] kann doppelt senden
        [call] kann doppelt aufrufen
       *[other] kann Arbeit doppelt erledigen
    }
    [wrong-value] kann mit falschem Wert enden
    [out-of-order] kann die Reihenfolge ändern
    [stuck] kann Arbeit liegen lassen
    [blocked] kann Arbeit blockieren
    [dead-lettered] kann einen Dead Letter hinterlassen
   *[other] kann Einträge anhäufen
}
design-only-repeats = verliert nichts; kann doppelt senden
design-with-these-faults = mit den Störungen dieses Laufs
