## Fehler

problem-no-batch-request = `for each` sendet eine Anfrage mit mehreren Einträgen. Es steht hinter `insert`, `update`, `delete`, `publish` ohne `async`, dem `call` eines externen Systems, `ack`, `nack` und `extend`. Für andere Schritte gibt es die Schleife: `for row in rows`.
problem-prefetch-too-small = Dieses `receive` bearbeitet { $needed } Nachrichten gleichzeitig, aber mit `prefetch { $prefetch }` hält der Prozess nur { $prefetch }. Gilt diese Grenze im echten System, muss `parallel` oder `batch` entsprechend kleiner sein. Andernfalls entfällt `prefetch`.
problem-select-in-batch-request = Eine Anfrage mit `for each` wird auf einmal gesendet, zwischen ihren Einträgen kann kein Select laufen. Das Ergebnis des Selects gehört vorher in eine Variable.
problem-field-of-batch = `{ $batch }` ist ein Batch, also eine Liste von Nachrichten. Richtig ist `for one in { $batch }` und in dieser Schleife `one.{ $field }`.

## Sätze des Players

process-handler = { $who } (Handler { $number })
step-entry = { $step } (Eintrag { $number } in diesem Lauf)
story-entry-of-request = Das ist Eintrag { $number } von { $count } in einer Anfrage.
story-message-of-batch = Das ist Nachricht { $number } von { $count } in einem Batch.
story-side-by-side = Ihr Handler läuft parallel zu dem einer früheren Nachricht.

## Erklärungen

why-whole-batch-again = An einer anderen Nachricht scheiterte der ganze Batch von { $count } Nachrichten, deshalb kam auch diese erneut. { $cause }.
why-leases-of-batch = Die { $lease } lief für alle { $count } Nachrichten des Batches gleichzeitig.
why-succeeded-in-part = Eine Anfrage gelang nur zum Teil, und Eintrag { $number } von { $count } wurde nicht noch einmal gesendet. { $cause }.
why-batch-went-on = { $who } machte nach einem Fehler mit der nächsten Nachricht desselben Batches weiter. { $cause }, und diese Nachricht kam erst später wieder.
why-overtaken-side-by-side = { $who } verarbeitet mehrere Nachrichten parallel, und die spätere war schneller. Die frühere war noch in Arbeit.
why-offset-passed-side-by-side = { $who } verarbeitet mehrere Nachrichten parallel und bestätigte eine spätere, während diese noch in Arbeit war. In einer Partition bestätigt das auch alle früheren.
