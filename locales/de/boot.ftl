## Fehlerseite, wenn das Programm nicht lädt oder abbricht

boot-load = Crashpoint konnte nicht starten
boot-load-about = Das Programm wurde nicht geladen, oder dieser Browser kann es nicht ausführen. Der Link ist unverändert.
boot-panic = Crashpoint hat angehalten
boot-panic-about = Ein interner Fehler ist aufgetreten. Die Adresszeile enthält noch das geöffnete Szenario.
boot-reload = Neu laden
boot-leave = Ohne den Link starten
boot-details = Einzelheiten
