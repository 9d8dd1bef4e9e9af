## Seite: die Liste der Lektionen

learn = Lernen
learn-about = Du rätst, was ein Absturz anrichtet, und der Lauf zeigt, ob du recht hattest. Dein Fortschritt bleibt in diesem Browser.
learn-a-lesson = Lektion
learn-start = Starten
learn-continue = Weitermachen
learn-repeat = Wiederholen
learn-reset = Fortschritt löschen
learn-undo-reset = Löschen rückgängig
learn-steps-done = { $done } von { $all } Fragen erledigt
learn-done = erledigt
learn-missed = kommt am Ende noch einmal
learn-for-class = Für Schulungen
learn-predict = Erst raten
learn-predict-about = Verdeckt das Ergebnis des offenen Szenarios und jedes weiteren Beispiels, bis jemand geraten hat. Auch der Link öffnet es verdeckt.
learn-open-own = Eigene Lektion öffnen
learn-own-about = Eine Lektion ist eine Textdatei. Du kannst sie auch auf die Seite ziehen oder einfügen; „Teilen“ liefert dann den Link zu jeder Frage. `crashpoint lesson outbox --text` gibt ein Beispiel aus.
learn-errors = { $count ->
    [one] Die Lektion hat einen Fehler. Korrigiere die Datei und öffne sie noch einmal.
   *[other] Die Lektion hat { $count } Fehler. Korrigiere die Datei und öffne sie noch einmal.
}
learn-unknown-lesson = Eine Lektion „{ $id }“ gibt es nicht. Unter „Lernen“ stehen alle Lektionen.
learn-unknown-step = Diese Lektion hat keine Frage „{ $id }“ und beginnt deshalb mit der ersten.

## Seite: eine Frage

learn-lesson = Lektion: { $title }
learn-step-of = Frage { $step } von { $all }
learn-exercise-of = Übung { $step } von { $all }
learn-step-again = Falsch geraten: Frage { $step } noch einmal
learn-back = Zurück
learn-next = Weiter
learn-large = Große Schrift
learn-leave = Lektion verlassen
learn-leave-exercise = Übung verlassen
learn-leave-prediction = Raten beenden
learn-to-step = Weiter zu Frage { $step }
learn-to-exercise = Nächste Übung
learn-to-missed = Frage { $step } noch einmal
learn-to-end = Abschließen
learn-your-bet = Deine Antwort
learn-your-bet-right = Deine Antwort: richtig
learn-true-answer = Richtig
learn-given-answer = Richtig ist „{ $answer }“.
learn-hint = Hinweis
learn-show-answer = Auflösen
learn-show-solution = Lösung zeigen
learn-predict-again = Ergebnis wieder verdecken
learn-how-crash = Wähle einen Punkt auf der Zeitachse oder zieh den Absturz dorthin.
learn-how-line = Wähle eine Zeile.
learn-how-repair = Der Entwurf { $terms }.
learn-order = Reihenfolge der Zeilen
learn-end = Geschafft: { $title }
learn-end-steps = Du hast { $done } von { $all } Fragen erledigt.
learn-recap = { $lesson ->
    [outbox] Speichern und Senden sind zwei Schreibzugriffe, und ein Absturz dazwischen verliert oder erfindet ein Event. Eine Outbox committet das Event mit der Bestellung, und ein Relay sendet es. Es kann doppelt senden, also braucht der Empfänger eine Inbox.
    [inbox] Ein Sender ohne Antwort sendet noch einmal, Kopien sind also normal. Eine Inbox speichert die Nachrichten-ID in der Transaktion der Arbeit, mit einem Unique-Index. Eine Mail oder Zahlung schützt sie nicht: Die brauchen einen Idempotenzschlüssel.
    [point-to-point] Eine Queue gibt jede Nachricht einem Worker, und noch einmal, wenn die Bestätigung nicht rechtzeitig kommt. Also zuletzt bestätigen und die zweite Zahlung mit einem Idempotenzschlüssel verhindern. Für die Reihenfolge brauchen zusammengehörige Nachrichten denselben Schlüssel.
   *[other] Suche die Lücke zwischen zwei Schreibzugriffen ohne gemeinsamen Commit. Schließe sie mit einer Transaktion, oder mache den zweiten wiederholbar.
}
learn-next-lesson = Weiter: { $title }
learn-to-skipped = Zur ersten übersprungenen Frage
learn-explore = Dieses Szenario erkunden
learn-all = Alle Lektionen
learn-keys = In einer Lektion
learn-keys-answer = Eine Antwort wählen
learn-keys-forward = Offene Frage auflösen, sonst zur nächsten Frage
learn-keys-back = Zur vorigen Frage

## Seite: ein verdeckter Lauf

covered-scenario = Ein Szenario zum Raten
covered-word = Verdeckt
result-covered = Versprochen: { $promise }
point-covered = verdeckt
what-happens-next = Wie geht es weiter?
