## Einfache Seiten: eine für jede Frage und jedes Szenario

pages-title = Fragen zu Abstürzen
pages-about = Was geht verloren, kommt doppelt oder bleibt hängen, wenn ein Service zwischen Datenbank und Message Broker abstürzt? Jede Antwort stammt aus einer Simulation des Entwurfs, mit einem Absturz bei jedem Schritt.
pages-all = Alle Fragen
pages-questions = Fragen
pages-advice = Was zu tun ist:
pages-story = Das Beispiel: „{ $title }“
pages-instead = Zum Vergleich „{ $design }“: { $result }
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

## A lesson as an article

pages-lessons = Lektionen
pages-lesson = Lektion: { $title }
pages-lesson-start = Diese Lektion spielen
pages-lesson-answer = Erst entscheiden, dann die Antwort aufklappen
pages-lesson-step = Diese Frage selbst ausprobieren
pages-lesson-next = Nächste Lektion
