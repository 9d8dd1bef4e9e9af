## Seite: Suche nach dem kleinsten Fehlerfall

search-about = Findet die kleinste Kombination von Störungen, die ein Versprechen bricht. Abstürze und Pausen des Programms bleiben weg, seine übrigen Störungen gelten in jedem Lauf.
search-kinds = Störungen zur Auswahl
search-up-to = Anzahl gleichzeitiger Störungen
search-interleavings = Jede Reihenfolge gleichzeitiger Ereignisse prüfen
search-begin = Schwachstelle suchen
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
}: { $done } von { $parts } Ausgangspunkten geprüft, { $runs ->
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
search-untried = Nicht geprüft: { $kinds }.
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
