# Full queues, broker transactions that fail, and the faults `deliver again` and `reorder`.

fault-deliver-again = doppelte Zustellung
fault-reorder = andere Reihenfolge
marker-deliver-again = zweite Zustellung der Nachricht von { $who }
marker-reorder = überholte Nachricht von { $who }
message-delivered-again = Die Queue kopiert die Nachricht, als { $who } mit dem { $step } beginnt
message-reordered = Die Queue hält die Nachricht { $duration } lang zurück, die { $who } beim { $step } schickt
deliver-again-needs = Die Störung trifft nur einen Schritt eines Empfängers, der eine unbestätigte Nachricht hat, aus einer Queue ohne `partitions` und `at most once`.
reorder-needs = Die Störung trifft nur ein `publish`, das eine Queue mit `order any` erreicht, außerhalb von Transaktionen und Nachrichtengruppen.

event-overflowed = { $queue } ist voll und verwirft die älteste Nachricht, { $message }
event-overflowed-dead = { $queue } ist voll, die älteste Nachricht, { $message }, kommt nach { $dead }
event-copied = { $queue } kopiert Nachricht { $message }, obwohl nichts fehlgeschlagen ist
event-held-back = { $queue } hält Nachricht { $message } { $duration } lang zurück, spätere können überholen
event-disconnected-partial-commit = { $broker } schließt die Verbindung mit { $who }: Die Transaktion wurde nur zum Teil committet

story-overflowed = Die { $place } ist voll, also verwirft sie ihre älteste Nachricht: { $what }.
story-overflowed-dead = Die { $place } ist voll, also kommt ihre älteste Nachricht in die { $dead }: { $what }.
story-copied = Die { $place } kopiert { $what }, obwohl nichts fehlgeschlagen ist.
story-held-back = Die { $place } hält { $what } zurück, also können spätere Nachrichten überholen.
refusal-overflowed = Queue voll
block-copied = Kopie
block-held-back = zurückgehalten

why-copied = { $place } stellte eine Nachricht ein zweites Mal zu
why-held-back = { $place } hielt eine Nachricht { $time } lang zurück
why-delivered-again = { $place } stellte die Nachricht von sich aus ein zweites Mal zu. Zugestellt wird mindestens einmal.
why-reordered = { $place } garantiert keine Reihenfolge und stellte die spätere Nachricht zuerst zu.
why-overflowed = { $place } war voll, bestätigte eine neuere Nachricht und entfernte dafür diese, die älteste.
why-committed-in-part = Der Commit von { $who } schlug fehl, weil die Queue für die Nachricht voll war. Der Rest der Transaktion wirkte, und nichts schickte diese Nachricht erneut.
why-transaction-ignored = Der Broker ignorierte die ganze Transaktion von { $who }, weil er die Id einer ihrer Nachrichten schon kannte. Diese Nachricht gehörte dazu.
why-connection-closed-in-pause = { $who } war so lange angehalten, dass der Broker die Verbindung schloss und die Nachricht erneut zustellte.
