## Fehlerseite, wenn das Programm nicht lädt oder abbricht

boot-load = Crashpoint konnte nicht starten
boot-load-about = Das Programm wurde nicht geladen, oder dieser Browser kann es nicht ausführen. Der Link ist unverändert.
boot-panic = Crashpoint wurde angehalten
boot-panic-about = Ein interner Fehler ist aufgetreten. Die Adresszeile enthält noch das geöffnete Szenario.
boot-reload = Neu laden
boot-leave = Ohne den Link starten
boot-details = Details

## Hinweis, solange eine Aktion auf den zweiten Teil des Programms wartet

boot-waiting-late = Der Rest von Crashpoint wird noch geladen. Die Aktion wird danach ausgeführt.
boot-waiting-failed = Der Rest von Crashpoint konnte nicht geladen werden, die Aktion wartet. Eingaben bleiben erhalten, die Seite versucht es weiter.
boot-waiting-gone = Der Rest dieser Version von Crashpoint liegt nicht mehr auf dem Server. Lade die Seite neu, um die neue Version zu erhalten, und wiederhole dann die Aktion.
boot-retry = Jetzt erneut versuchen
