## Zweifel: Gründe, warum ein Entwurf falsch sein kann, obwohl er seine Versprechen hält

doubt-run = Hält, aber { $harm }, wenn { $condition }.
doubt-without-promise = Das sieht kein Versprechen: { $harm }, wenn { $condition }.
doubt-both = { $one } und { $other }
doubt-unused-promise = Hält, aber das Versprechen in Zeile { $line } prüft nichts: In keinem Lauf gibt es einen Eintrag dafür.

## Was ein Lauf zeigt

doubt-value = `{ $column }` in { $place } ist am Ende { $found } statt { $usual }
doubt-rows = { $place } hat am Ende { $found ->
    [one] 1 Zeile
   *[other] { $found } Zeilen
} statt { $usual }
doubt-messages = { $place } erhält { $found ->
    [one] 1 Nachricht
   *[other] { $found } Nachrichten
} statt { $usual }
doubt-messages-left = { $place } hat am Ende { $found ->
    [one] 1 offene Nachricht
   *[other] { $found } offene Nachrichten
} statt { $usual }
doubt-calls = { $place } bekommt { $found ->
    [one] 1 Aufruf
   *[other] { $found } Aufrufe
} statt { $usual }
doubt-other-entries = { $place } hat am Ende andere Einträge

## Die Bedingungen dieses Laufs

doubt-if-crash = { $who } { $place } abstürzt
doubt-if-long-crash = { $who } { $place } abstürzt und { $time } lang ausfällt
doubt-if-timing = die Timer zu anderen Zeitpunkten auslösen
doubt-if-moved-input = eine Eingabe mit einem Poll zusammenfällt
doubt-if-second-item = es einen zweiten Vorgang gibt
doubt-if-close-items = die Vorgänge gleichzeitig kommen
doubt-if-row-order = das Select in Zeile { $line }, dem ein `order by` fehlt, seine Zeilen in anderer Reihenfolge liefert
doubt-if-message-order = in einer Queue ohne feste Reihenfolge eine Nachricht eine andere überholt
doubt-if-partitions = die Schlüssel von `{ $queue }` in andere Partitionen fallen
doubt-if-partition-order = eine spätere Nachricht aus `{ $queue }` eine in einer anderen Partition überholt
doubt-if-product = der Broker `{ $broker }` sich wie das echte Produkt verhält (`{ $rules }`)
doubt-if-prefetch = ein Empfänger ohne `prefetch` viele Nachrichten auf einmal holt (Standard bei { $product })
doubt-if-rule = { $rule ->
    [confirms] der Client wie bei RabbitMQ voreingestellt auf kein Publisher Confirm wartet
    [persistence] die Nachrichten wie bei RabbitMQ voreingestellt nicht persistent sind
    [prefetched] der Client wie der Java-Client von RabbitMQ vorab geholte Nachrichten nach dem Ende seiner Verbindung noch verarbeitet
    [open-messages] unbestätigte Nachrichten wie bei RabbitMQ das `prefetch` ihres Consumers füllen
    [abandon] eine fehlgeschlagene Nachricht wie beim Processor des Service-Bus-SDK sofort wiederkommt
    [lock-after-crash] eine Nachricht wie bei Service Bus nach dem Absturz ihres Empfängers gesperrt bleibt
    [lock-in-cut] die Datenbank wie PostgreSQL die Sperren eines abgeschnittenen Clients hält
    [batch] ein fehlerhafter Eintrag wie bei JDBC und PostgreSQL seinen ganzen SQL-Batch zurücknimmt
    [mysql-duplicate-key] ein doppelter Schlüssel wie bei MySQL nur seine Anweisung zurücknimmt und der Commit die übrigen behält
   *[mysql-repeatable-read] bei Repeatable Read wie bei MySQL der zweite Schreiber den ersten ohne Fehler überschreibt
}
doubt-if-without-faults = die Störungen des Textes ausbleiben
doubt-if-collation = die Datenbank { $database } Texte wie `en_US` sortiert (`a` vor `B`)

## Schreibweisen, die etwas anderes bedeuten, als es scheint

spelling-first-row-in-sql = `:{ $name }.{ $field }` in Zeile { $line } ist nur die erste Zeile; schreibe für alle Zeilen `= any(:{ $name }.{ $field })`.
spelling-first-row = `{ $name }.{ $field }` in Zeile { $line } ist nur die erste Ergebniszeile; für alle wähle nur `{ $field }` aus und schreibe `in { $name }`.
spelling-list-in-loop = `{ $name }.{ $field }` in Zeile { $line } ist in jedem Durchlauf der Schleife die erste Ergebniszeile; die aktuelle ist `{ $item }.{ $field }`.
spelling-one-row = `{ $name }` in Zeile { $line } ist eine Liste mit immer genau einem Eintrag, egal was darin steht; prüfe den Wert, `{ $name }.{ $field }`.
spelling-flag = `{ $name }` in Zeile { $line } ist wahr, sobald etwas gefunden wurde, auch wenn `{ $field }` falsch ist; prüfe den Wert, `{ $name }.{ $field }`.
spelling-list-is-null = `{ $name }` in Zeile { $line } ist eine Liste und auch leer nie null; schreibe `if { $name }` oder `if not { $name }`.
spelling-null = `{ $sign } null` in Zeile { $line } ist nie wahr; schreibe `{ $test }`.
spelling-before-start = Zeile { $line } kann `{ $name }` lesen, bevor `start` es gesetzt hat, denn die Auslöser laufen nebeneinander; ergänze `memory ready = false`, beende `start` mit `ready = true` und beginne diesen Block mit `if not ready fail`.
spelling-uuid = Zeile { $line } ordnet nach `{ $name }`, aber ein echtes `gen_random_uuid()` ist zufällig und zählt nicht wie hier aufwärts; nimm eine Spalte vom Typ `bigserial`.
doubt-invalid-json = Zeile { $line } speichert ungültiges JSON in `{ $column }`: `{ $value }`. Der Lauf nimmt es an, aber in PostgreSQL schlägt diese Anweisung fehl.

## Das Ergebnis eines Entwurfs

design-owes-nothing = Mit den Störungen des Textes haben die Versprechen in keinem Lauf etwas zu prüfen.
design-variants-untried = Der Entwurf ist groß, deshalb wurde die Suche nach Zweifeln nicht beendet.
design-points-untried = Der Entwurf ist groß, deshalb hat diese Prüfung nicht alle Absturzstellen ausprobiert.
design-doubts-of-copy = Zweifel wurden auch in einer Kopie mit höchstens zwei Eingaben und zwei Instanzen je Art gesucht.
design-ignored-counters = Zähler, die die Suche nach Zweifeln ignoriert, weil ihre Namen auf Versuche oder Versionen deuten und kein Versprechen sie liest: `{ $counters }`. Wenn es auf so einen Wert ankommt, schreibe ein Versprechen dafür.
design-seeking-doubts = Die Suche nach Zweifeln läuft …
design-doubts = { $count ->
    [one] mit einem Zweifel
   *[other] mit { $count } Zweifeln
}
but-doubts = { $count ->
    [one] Aber es gibt einen Zweifel.
   *[other] Aber es gibt { $count } Zweifel.
}
but-nothing-owed = Aber nichts wird geprüft.
show-doubt = Lauf zeigen
show-doubt-line = Zeile { $line } zeigen
doubt-mark = Zweifel

suggested-wrong-value = { $column } in { $place } ist am Ende { $side ->
    [above] größer als
    [below] kleiner als
   *[other] gleich
} { $value }.

## Läufe ohne Absturz

doubt-other-pass = dem nächsten Vorgang
doubt-if-slow = { $who } { $place } { $time } lang aufgehalten und von { $passer } überholt wird
doubt-if-pause = { $who } { $place } { $time } lang stillsteht
doubt-if-outage = `{ $party }` { $time } lang ausfällt und { $who } deshalb alle Versuche einer Nachricht aus `{ $queue }` verbraucht
doubt-if-second-copy = die Queue eine Nachricht ein zweites Mal zustellt, während { $who } noch an der ersten arbeitet
doubt-if-refusal = { $who } { $place } einen Fehler bekommt
doubt-if-lost-reply = { $who } { $place } keine Antwort bekommt, obwohl die Anfrage ausgeführt wurde
doubt-if-lost-request = { $who } { $place } keine Antwort bekommt, weil die Anfrage verloren geht
doubt-if-lost-message = eine Nachricht von { $who } den Broker nicht erreicht
# Arguments: $party, $place, $time, $who
doubt-if-down = `{ $party }` für { $time } ausfällt, während { $who } { $place } steht
# Arguments: $party, $place, $time, $who
doubt-if-cut = { $who } `{ $party }` { $place } für { $time } nicht erreicht
# Arguments: $place, $who
doubt-if-shutdown = { $who } { $place } beendet wird, wie bei einem Deployment
# Arguments: $fault, $line
doubt-counted-input = Das Versprechen in Zeile { $line } rechnet mit einer Eingabe, die eine Störung verhindern kann, etwa `{ $fault }`. Versprich mit `for each` eine Wirkung für jede Zeile oder Nachricht, die die Eingabe erzeugt hat, oder lass den Aufrufer es erneut versuchen.
assumes-redelivery = Setzt voraus, dass der Broker eine Nachricht unbegrenzt oft erneut zustellt.
# Arguments: $columns, $line, $table
doubt-undone-effect = Das Versprechen in Zeile { $line } hält nur, weil eine Zeile von `{ $table }` ihren Wert einmal hatte: `{ $columns }` wird später überschrieben. Um das Ende zu prüfen, versprich mit `agrees with`, dass sie mit ihrer Quelle übereinstimmt.
assumes-shorter-outages = Hält nur, wenn kein Ausfall länger als { $time } dauert. In diesem Alter vergisst das Design eine Zeile oder Nachricht.
# Arguments: $faults, $points, $time
design-scope = { $points ->
    [one] Die einzige Absturzstelle hält
   *[other] Alle { $points } Absturzstellen halten
}, ebenso { $faults } weitere Störungen, jede einzeln und bis zu { $time } lang.

## Woher eine zweite Kopie kommt

copy-from-sqs = Eine Standard-Queue von SQS erzeugt solche Kopien ohne jeden Fehler.
copy-from = So eine Kopie entsteht, wenn { $condition }.
copy-from-either = So eine Kopie entsteht, wenn { $one } oder wenn { $other }.
copy-if-sent-again = ein Sender oder Relay erneut sendet
copy-if-lease-ends = die Lease während der Arbeit abläuft
copy-if-connection-ends = der Empfänger während der Arbeit seine Verbindung verliert

## Die zwei Antworten auf eine Abweichung

allow-difference = Das ist gewollt
forbid-difference = Verbieten
doubt-also-race = { $doubt } Auch ohne Absturz geht es schief, wenn { $condition }.
correct-null-test = „{ $condition }“ schreiben

## Ein Versuch, der ein Versprechen verletzt

trial-breaks = Wenn { $condition }: { $damage }
trial-cure = { $rule ->
    [safeguards] Schalte Publisher Confirms ein, und sende persistente Nachrichten an Durable Queues. Schreibe dafür `client BROKER confirms on persistence on` unter jeden Dienst, der sendet.
    [collation] Sortiere nach einer Zahl, oder schreibe `collate "C"` hinter den Typ der Spalte. Hat deine ganze Datenbank diese Collation, schreibe das hinter ihren Namen.
    [attempts] Gib der Queue eine Dead-Letter-Queue, etwa mit `attempts 3 dead NAME`, oder entferne ihr Limit für `attempts`.
    [outage] Gib die Arbeit nach Fehlern nicht auf: Entferne jedes Limit für Versuche, die das Programm zählt, und beende jeden Block `on error` mit `fail`. Oder lass diesen Block die Arbeit in eine Queue oder Tabelle legen, die `waiting in` nennt.
    [time] Falls inzwischen ein Alter oder eine Frist abgelaufen ist, lass sie nur für erledigte Arbeit gelten, oder setze sie auf mehr als einen Tag, etwa mit `interval '2 days'` oder `expires 2d`.
    [prefetched] Schreibe `prefetch 1` in die `receive`-Zeile, oder gib dem Empfänger eine Inbox.
    [open-messages] Schreibe `ack m` auch dort, wo der Empfänger eine Nachricht überspringt.
    [abandon] Warte vor dem nächsten Versuch: Schreibe `on error` unter den Schritt, der fehlschlägt, und darin `sleep 30s` und `fail`.
    [lock-after-crash] Nimm eine Session: Schreibe `grouped` in die Zeile der Queue, und gib den Nachrichten einen `key`.
    [lock-in-cut] Warte auf die Sperre, mit `for update` ohne `skip locked`, oder schreibe `fail`, wenn die Zeile gesperrt ist.
    [batch] Schreibe `on conflict do nothing`, oder sende die fehlgeschlagenen Einträge einzeln noch einmal.
    [claim] Prüfe in der Transaktion, die das Ergebnis schreibt, ob die Arbeit noch offen ist: Markiere ihre Zeile nur dann, etwa mit `n = update … where … and status <> 'done'` und deiner eigenen Spalte. Schreibe unter `if n = 0` die Zeilen `rollback` und `done`. Ist die Arbeit ein Aufruf, gib ihm einen Idempotenzschlüssel.
    [version] Gib jeder Nachricht eine Version, speichere sie in der Zeile, und schreibe nur eine neuere: `… where version < :m.version`.
    [position] Lies nicht ab einer Position oder Uhrzeit. Markiere jede Zeile mit `update … set done = true where id = :row.id`, und wähle mit `where not done` aus.
    [retention] Lösche nur, was erledigt ist: Ergänze das `delete` um eine Bedingung wie `and done`.
    [either-order] Lass beide Anweisungen die Zeile anlegen: Schreibe die Änderung als `insert … on conflict (…) do update set …`, und beende das andere Insert mit `on conflict do nothing`.
    [single-delivery] Dieses Produkt stellt von selbst keine Nachricht erneut zu. Nimm eines, das es tut, oder schreibe `lease 30s` in die Zeile der Queue, wenn dein Code offene Nachrichten wie mit XAUTOCLAIM übernimmt.
    [mysql-duplicate-key] Beginne den Block `on duplicate` mit `rollback`.
   *[mysql-repeatable-read] Lies die Zeile mit `for update`, oder lies und schreibe sie in einer Anweisung.
}
trial-endless = Die Arbeit endet nie.
doubt-if-longer-run = der Lauf länger dauert
at-risk = Gefährdet
design-fails-by = { $kind ->
    [shutdown] scheitert, wenn ein Prozess beendet wird
    [slow-step] scheitert an einem langsamen Schritt
    [second-copy] scheitert an einer doppelten Nachricht
    [refusal] scheitert nach einem Fehler
    [outage] scheitert nach einem Ausfall
    [lost-reply] scheitert an einer verlorenen Antwort
    [lost-request] scheitert an einer verlorenen Anfrage
    [timing] scheitert bei anderem Timing
    [second-item] scheitert bei zwei Vorgängen
    [long-restart] scheitert nach einem langen Neustart
    [crash-during-call] scheitert nach einem Absturz im Aufruf
    [order] scheitert bei anderer Reihenfolge
    [product] scheitert mit den Regeln seines Produkts
   *[other] scheitert ohne seine Störungen
}
but-the-design = Aber der Entwurf { $fails }.
count-but-fails = aber der Entwurf { $fails }
run-has-no-fault = Dieser Lauf hat keine Störung und zeigt das deshalb nicht.
run-does-no-harm = Dieser Lauf richtet keinen Schaden an.
promise-sides-swapped = Im Versprechen in Zeile { $line } scheinen die Seiten vertauscht: Das Programm schreibt die genannte Wirkung vor der Ursache.
bound-fails-trial = Mit { $value } scheitert der Entwurf trotzdem. { $failure }
share-trial-shown = Das passiert, wenn { $condition }.
