# Was die Clients eines Logs von selbst tun: Offsets, Sendepuffer, Wiederholungen, Transaktions-Timeout.

event-auto-committed = Gruppe { $group } committet den Offset hinter Nachricht { $message } aus { $queue } automatisch
event-skipped = Gruppe { $group } hat keinen Offset und beginnt hinter Nachricht { $message } aus { $queue }
event-record-aborted = Die Transaktion von Nachricht { $message } wird abgebrochen; die Nachricht bleibt in { $queue }
event-client-repeats = Der Client von { $who } hat keine Antwort von { $broker } und wird die Anfrage von selbst wiederholen
event-buffer-lost = Eine Nachricht an { $broker } lag noch im Sendepuffer von { $who } und ist verloren
event-transaction-timed-out = { $broker } bricht die Transaktion von { $who } ab: Sie war zu lange offen

story-auto-committed = Der Timer committet den Offset hinter { $what } in der { $place }, ohne Bestätigung.
story-skipped = Die Gruppe hat keinen gespeicherten Offset, also beginnt sie am Ende der { $place }, hinter { $what }.
story-record-aborted = Die Transaktion von { $what } wird abgebrochen, aber die Nachricht bleibt in der { $place }.

block-auto-commit = Auto Commit
block-record-skipped = übersprungen
block-record-aborted = abgebrochen
block-client-repeats = Retry folgt
block-buffer-lost = Puffer weg
block-transaction-timed-out = Timeout

why-went-on-unconfirmed = { $who } führte { $step } aus, bevor der Broker die Nachricht bestätigt hatte.
why-send-buffer-lost = Die Nachricht lag noch im Sendepuffer, und den leert ein Absturz. { $cause }.
why-transaction-timed-out = { $broker } brach die Transaktion von { $who } ab, weil sie länger offen war als ihr Timeout von { $time }.
why-client-gave-up = Zuvor hatte der Client von { $who } die Anfrage { $time } lang von selbst wiederholt.
why-auto-committed = Der Offset hinter der Nachricht wurde automatisch committet, obwohl die Arbeit nicht getan war. { $cause }, und die Nachricht wird nicht noch einmal zugestellt.
why-began-at-end = Die Gruppe { $group } hatte keinen gespeicherten Offset, deshalb begann sie am Ende von { $place }, hinter dieser Nachricht.
why-read-aborted = Die Transaktion einer Nachricht in { $place } wurde abgebrochen. { $who } verarbeitete die Nachricht trotzdem, weil der Client auch nicht committete Nachrichten liest.
why-client-repeated = Der Client von { $who } sendete die Nachricht von selbst noch einmal, und ohne Idempotenz speichert der Broker beide. { $cause }.
why-offset-went-back = { $who } bestätigte nach dieser Nachricht eine frühere. Das setzte den Offset in { $place } zurück, deshalb wurde diese Nachricht erneut zugestellt.
why-before-auto-commit = Der Offset wird nur alle { $time } automatisch committet, deshalb wurde die Nachricht erneut zugestellt. { $cause }.
survived-retry-recognised = Der Client ist idempotent, deshalb erkannte { $place } die Wiederholung und speicherte die Nachricht nur einmal.
