## Wie groß eine Zahl sein muss

bound-label = { $kind ->
    [retention] Aufbewahrung
    [within] Client-Timeout
    [dedupe] Deduplizierungsfenster
    [expires] Ablaufzeit
    [lease] { $lease }
    [renewal] Verlängerungsintervall
    [attempts] Versuche
    [tries] Wiederholungen
    [grace] Frist zum Beenden
    [takes] { $subject } braucht
    [sleep] { $subject } braucht
    [every] Intervall von { $subject }
    [extension] Verlängerung
    [delay] Verzögerung
   *[other] Frist
}
bound-line = Zeile { $line }
bound-no-value = keine

bound-row = { $crashes ->
    [0] ohne Absturz
    [1] mit einem Absturz
   *[other] mit Abstürzen
}
bound-holds = hält
bound-holds-from = hält ab { $value }
bound-holds-up-to = hält bis { $value }
bound-unknown = unbekannt
bound-after-crash = { $verdict } nach einem Absturz
bound-at-points = { $verdict } an { $failing } von { $points } Absturzstellen

bound-running = Werte werden geprüft …
bound-every-value = Jeder Wert von { $span } hält.
bound-no-value-holds = { $kind ->
    [takes] Kein Wert macht es sicher.
    [sleep] Kein Wert macht es sicher.
    [every] Kein Wert macht es sicher.
    [renewal] Kein Wert macht es sicher.
    [delay] Kein Wert macht es sicher.
   *[other] Kein Wert reicht.
}
bound-no-value-known = Für keinen Wert ist bekannt, dass er hält.
bound-span = { $from } bis { $to }
bound-holding-span = sicher mit { $span }
bound-at-least = mindestens { $value }
bound-at-most = höchstens { $value }
bound-or = { $first } oder { $second }
bound-and = { $first }, und { $second }

# Eine Dauer, der eine Grenze folgt.
bound-because = { $kind ->
    [takes] { $subject } braucht { $time }
    [sleep] { $subject } braucht { $time }
    [lease] die { $lease } beträgt { $time }
    [retention] { $subject } behält Zeilen { $time } lang
    [within] { $subject } wartet { $time } auf eine Antwort
    [dedupe] die Queue merkt sich eine ID { $time } lang
    [expires] eine Nachricht läuft nach { $time } ab
    [renewal] die { $lease } wird alle { $time } verlängert
    [extension] die { $lease } wird um { $time } verlängert
    [every] { $subject } läuft alle { $time }
    [grace] die Frist zum Beenden beträgt { $time }
    [down] der Ausfall dauert { $time }
    [cut] die Netztrennung dauert { $time }
    [pause] die Pause dauert { $time }
    [restart] der Neustart dauert { $time }
    [delay] die Verzögerung in Zeile { $line } beträgt { $time }
    [at] Zeile { $line } geschieht bei { $time }
   *[other] die Frist in Zeile { $line } beträgt { $time }
}
bound-counted = { $factor ->
    [1] { $clause }
    [2] { $clause } und zählt doppelt
   *[other] { $clause } und zählt { $factor }-mal
}
bound-border = Die Grenze bei { $value } hat diesen Grund: { $reason }.

bound-failure = „{ $verdict }“ beim Wert { $value }
bound-fails = Es scheitert mit { $failure }.
bound-shift = { $shift ->
    [earlier] der Timer von { $service } läuft { $time } früher
    [later] der Timer von { $service } läuft { $time } später
   *[inputs] die Eingaben kommen { $time } später im Intervall von { $service }
}
bound-longer-run = der Lauf dauert länger als im Text
bound-without-crash = Ohne Absturz { $claim }.
bound-without-crash-all = Ohne Absturz hält jeder Wert.
bound-cures = Ein solcher Wert verhindert „{ $verdict }“, was beim Wert { $value } noch auftritt.
bound-remains = { $needs ->
    [crash] Mit einem Absturz bleibt { $failure }.
   *[other] Auch ohne Absturz bleibt { $failure }.
}
bound-help = Zusammen mit dem Wert { $value } würde das helfen: { $repair }.
bound-doubt = { $verdict ->
    [nothing-promised] Wo das Ergebnis unbekannt ist, lassen die Versprechen offen, was ein Fehler anrichten kann.
   *[other] Wo das Ergebnis unbekannt ist, endet ein Lauf nie oder mitten in der Arbeit.
}
# Arguments: $attempts, $time
bound-outlasts = { $attempts ->
    [one] Ein Versuch übersteht keinen Ausfall.
   *[other] { $attempts } Versuche überstehen einen Ausfall von { $time }.
}
bound-out-of-work = Die Suche hat ihr Arbeitslimit erreicht; andere Werte können also scheitern oder halten.

bound-covers-crash = Gilt für einen Absturz an jeder Absturzstelle, mit Neustart nach 5 s.
bound-covers-faults = In jedem Lauf: { $faults }.
bound-covers-crashes = Außerdem wie im Text: { $crashes }.
bound-misses-faults = Nicht abgedeckt, weil nie eingetreten: { $faults }.
bound-covers-timers = Timer in anderen Phasen: { $services }.
bound-covers-some-phases = Timer in anderen Phasen: { $services }; das Arbeitslimit erlaubte nur die wichtigsten.
bound-covers-values = Bereich { $span }, Auflösung { $step }; geprüfte Werte: { $tried }.

bound-heading = { $scenario }, Zeile { $line }: { $label } ({ $value })
bound-runs = Läufe auf beiden Seiten jeder Grenze. `crashpoint open 'LINK'` zeigt einen; auch `run`, `trace` und `text` nehmen einen Link.
bound-remaining-run = Ein Lauf mit dem Fehler, der bleibt:
bound-no-numbers = Der Text hat kein Timeout, keine Aufbewahrung, kein Intervall und keine Zahl von Versuchen.
bound-choose = Auswahl mit --line N oder mit --number NAME.

# Alle Wörter sind weiblich, den Artikel haben die Sätze.
lease-word = { $product ->
    [servicebus] Sperre
    [jetstream] Ack-Wartezeit
    [kafka] Poll-Frist
   *[other] Zustellfrist
}
