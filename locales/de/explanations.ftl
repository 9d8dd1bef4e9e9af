## Warum ein Versprechen gebrochen wurde
## `$cause` ist ein Hauptsatz der nächsten Gruppe ohne Punkt. Ein Schritt steht nach „dem“ und „beim“ ohne Artikel (`step-noun`),
## sonst im Akkusativ (`step-object`).

place-between = zwischen dem { $after } und dem { $before }
why-crashed = { $who } stürzte { $place } ab
why-crashed-between = { $who } stürzte nach dem { $after } ab, vor dem { $before }
why-crashed-first = { $who } stürzte { $count ->
    [2] zweimal
   *[other] { $count }-mal
} ab, zuerst { $place }
why-crashed-again = { $who } stürzte { $place } erneut ab
verb-crashed = stürzte
why-went-down = { $who } fiel { $place } aus
why-stopped = { $who } endete { $place }
why-killed = { $who } wurde nach Ablauf der Frist beendet, { $place }
why-gave-up = { $who } gab { $place } mit `fail` auf
why-failed-in-line = { $who } scheiterte in Zeile { $line } ({ $error })
why-step-failed = { $who } scheiterte beim { $step } ({ $error })
why-request-lost = Die Anfrage von { $who } ging beim { $step } verloren
why-reply-lost = Die Antwort an { $who } ging beim { $step } verloren
why-no-answer = { $who } wartete beim { $step } nicht länger auf die Antwort
why-outage = { $party } war { $time } lang ausgefallen
why-cut = { $one } und { $other } konnten einander { $time } lang nicht erreichen
why-paused = { $who } war { $time } lang angehalten
why-asked-to-stop = { $who } sollte sich beenden
why-other-pass = ein anderer Durchlauf von { $who }
why-for-other = { $words } für { $item }
# Was gelesen wurde und wer es schrieb. `$write` ist einer der nächsten sieben Hauptsätze.
why-wrote-row = { $who } schrieb die Zeile in { $place }
why-set-cell = { $who } setzte { $column } = { $value } in { $place }
why-marked-row = { $who } markierte die Zeile in { $place } als „{ $column }“
why-set-time = { $who } setzte { $column } in { $place }
why-left-null = { $who } schrieb die Zeile in { $place } ohne Wert für { $column }
why-deleted-row = { $who } löschte die Zeile in { $place }
why-set-variable = { $who } setzte { $name } = { $value } im Arbeitsspeicher (Zeile { $line })
why-appended = { $who } trug { $value } in { $name } im Arbeitsspeicher ein (Zeile { $line })
why-changed-variable = { $who } änderte { $name } im Arbeitsspeicher (Zeile { $line })
why-written-earlier = Zuvor: { $write }.
why-written-then = Danach: { $write }.
why-written-later = { $write }, aber erst danach.
why-never-reset = { $write }, und nichts machte das rückgängig. Deshalb lässt { $who } { $step } von da an aus.
why-missed = Die Bedingung trifft die Zeile nicht: Sie hat { $column } = { $value }.
why-missed-since = Zuvor: { $write }, und danach traf die Bedingung die Zeile nicht.
why-mark-missed = { $who } änderte beim { $step } 0 Zeilen, deshalb blieb die Zeile in { $place } offen.
why-went-on-unchanged = { $who } machte weiter, obwohl beim { $step } keine Zeile geändert wurde.
why-did-again = { $write }, deshalb wiederholte { $who } { $step }.
why-did-too = { $write }, deshalb führte auch { $who } { $step } aus.
why-still-at-work = Ein Durchlauf von { $who } lief bei dieser Änderung noch.
why-no-longer-found = { $write }, und danach findet { $who } { $item } nicht.
why-behind-position = { $who } liest ab einer Position, die schon hinter { $item } liegt.
why-written-too-late = { $write }, aber { $who } hatte { $step } schon vorher zum letzten Mal ausgeführt.
# Welche Störungen ein Befund braucht.
why-left-loop = { $who } fand die Zeile, aber `{ $word }` beendete die Schleife, bevor sie an der Reihe war.
why-incident = { $cause }.
why-for-good = { $cause }, und startete nicht neu.
why-delayed = Die Anfrage von { $who } kam { $time } zu spät an.
why-not-without = Ohne das passiert es nicht.
why-other-value-without-faults = Ohne das ist der Wert ein anderer, aber ebenfalls falsch.
why-also-without-faults = Das Versprechen wird auch ohne jede Störung gebrochen.
why-without-faults = Auch ein anderer Lauf, ohne jede Störung, bricht das Versprechen: { $reason }
why-with-fewer-faults = Auch ein anderer Lauf, mit weniger Störungen, bricht das Versprechen: { $reason }
why-others-play-no-part = { $count ->
    [one] Das Versprechen bricht auch ohne die andere Störung.
   *[other] Das Versprechen bricht auch ohne die anderen Störungen.
}
why-also-enough = Auch das allein genügt: { $faults }
why-too-long-to-compare = Die Vergleichsläufe sind zu lang, um zu prüfen, welche Störungen dafür nötig sind.
why-harmful-write = { $write }. Ohne diese Anweisung wird kein Versprechen gebrochen.
why-after-deadline = Ein Timer würde die Arbeit nach dem Ende des Laufs erledigen, wie „until { $until }“ zeigt.
# Kein Grund passt.
why-unknown = Keine bekannte Ursache passt zu diesem Lauf.
why-journey-cut = Der Lauf ist zu lang, um die Spur bis zum Ende zu verfolgen.
# Die Nachricht wurde erneut zugestellt.
why-redelivered = { $cause }, deshalb stellte die Queue die unbestätigte Nachricht erneut zu.
why-ack-lost = Die Bestätigung von { $who } ging verloren, deshalb stellte die Queue die Nachricht erneut zu.
why-stopped-before-ack = { $who } endete, bevor es die Nachricht bestätigt hatte, deshalb stellte die Queue sie erneut zu.
why-returned = { $who } gab die Nachricht an die Queue zurück, und diese stellte sie erneut zu.
why-returned-after-failure = { $cause }, und die Nachricht ging zurück an die Queue. Diese stellte sie erneut zu.
why-broker-down = { $party } fiel aus, während { $who } noch an der Nachricht arbeitete. Damit endete die Verbindung, und die Nachricht wurde erneut zugestellt.
why-connection-ended = { $cause }. Damit endete die Verbindung zum Broker, und die Nachricht wurde erneut zugestellt.
why-lease-expired-in-pause = { $who } war angehalten, als die { $lease } seiner Nachricht ablief, deshalb stellte die Queue die Nachricht erneut zu.
why-partition-lost-in-pause = { $who } war so lange angehalten, dass der Broker seine Partition von { $place } einem anderen Empfänger gab.
why-lease-expired-at-work = Die { $lease } der Nachricht lief ab, während { $who } noch daran arbeitete, deshalb stellte die Queue sie erneut zu.
why-lease-expired-prefetched = { $who } hatte die Nachricht schon geholt, und ihre { $lease } lief ab, bevor sie an der Reihe war. Deshalb stellte die Queue sie erneut zu.
why-lease-expired-after-waiting = { $who } hatte die Nachricht { $time } vor Beginn der Arbeit geholt, und ihre { $lease } lief während der Arbeit ab. Deshalb stellte die Queue sie erneut zu.
why-rebalanced = Die Partitionen von { $place } wurden neu verteilt, und der bestätigte Offset von { $who } lag noch nicht hinter der Nachricht. Deshalb wurde sie erneut zugestellt.
why-not-acknowledged = { $who } wurde fertig, ohne die Nachricht zu bestätigen, deshalb stellte die Queue sie erneut zu.
why-disconnected = Der Broker schloss die Verbindung von { $who }, das noch arbeitete, und stellte die Nachricht erneut zu.
why-redriven = { $who } holte die Nachricht aus der Dead-Letter-Queue in ihre Queue zurück.
why-gave-up-waiting = { $who } wartete beim { $step } nicht länger auf die Antwort und schickte die Anfrage noch einmal. Auch die erste hatte gewirkt.
# Etwas wurde noch einmal getan.
why-repeated = { $cause }, deshalb wiederholte { $who } { $step }.
why-repeated-itself = { $cause }, deshalb wiederholte der Prozess { $step }.
why-mark-rolled-back = { $cause }, deshalb machte ein Rollback { $mark } rückgängig. Die Arbeit hatte da schon gewirkt, und { $who } wiederholte { $step }.
why-position-not-stored = { $cause }, bevor die letzte Position in { $place } gespeichert war. Deshalb wiederholte { $who } { $step }.
why-executed-twice = { $who } führte { $step } mehrmals aus.
why-twice-in-pass = { $who } führte { $step } in einem Durchlauf mehrmals aus.
why-both-in-pass = { $who } führte in einem Durchlauf { $step } und { $again } aus.
why-done-by-each = { $who } und { $other } führten beide { $step } aus.
why-done-by-both = { $who } führte { $step } aus, und { $other } führte { $again } aus. Beides führte zur Wirkung.
why-taken-over = { $who } übernahm die Zeile in { $place }, während { $other } noch arbeitete.
why-found-before-mark = { $who } las die Zeile in { $place }, bevor { $other } sie markiert hatte.
why-found-at-work = { $who } las die Zeile in { $place }, während { $other } noch daran arbeitete.
why-never-marked = Nichts markiert die Zeile in { $place } als erledigt, deshalb wiederholt { $who } { $step }.
why-stayed-open = Die Zeile in { $place } blieb offen, deshalb wiederholte { $who } { $step }.
why-found-despite-mark = Die Zeile in { $place } erfüllt die Bedingung von { $who } trotz der Änderung erneut, deshalb wiederholt { $who } { $step }.
why-position-forgotten = { $who } hatte seinen Stand nur im Arbeitsspeicher und wiederholte deshalb nach dem Neustart { $step }. { $cause }.
why-each-change = { $who } folgt jeder Änderung von { $place }, nicht nur neuen Zeilen. Deshalb führte es { $step } noch einmal aus, als { $other } die Zeile änderte.
why-two-queues = Die Nachricht von { $who } ging an { $place } und an { $other }, und jede Kopie führte zur Wirkung.
# Der zweite Versuch wurde nicht als solcher erkannt.
why-new-key = Der zweite Eintrag in { $place } hat einen neuen Wert für { $key }, deshalb fällt er bei keiner Prüfung dieses Schlüssels auf.
why-id-forgotten = { $place } merkt sich die Id einer Nachricht nur eine Zeit lang, und die war vorbei, als das Duplikat kam.
why-other-group = { $who } gehört zu einer anderen Consumer Group als { $other }, und jede Gruppe liest { $place } von Anfang an.
why-renewal-failed = { $who } konnte die { $lease } der Nachricht während der Arbeit nicht verlängern, deshalb stellte die Queue sie erneut zu.
why-lock-not-held = { $who } sperrte die Zeile in { $place } außerhalb einer Transaktion. Die Sperre endete sofort, und { $other } las dieselbe Zeile.
why-closed-unread = { $who } schloss in { $place } auch eine Zeile ab, die erst nach dem Lesen committet wurde. Die Anweisung beschränkt sich nicht auf die gelesenen Zeilen.
why-closed-after-change = { $write }, obwohl ein anderer Durchlauf die Zeile inzwischen geändert hatte.
why-closed-after-failure = { $cause }; { $write }.
why-checked-too-early = { $who } prüfte { $place }, bevor der erste Versuch seine Änderung dort committet hatte.
why-checked-once = Beides geschah nach einer einzigen Prüfung von { $place }.
why-race = { $who } und { $other } sahen beide in { $place } nach, bevor einer seine Änderung committet hatte.
why-record-missing = { $who } hatte nicht in { $place } vermerkt, dass die Arbeit erledigt war, deshalb konnte der nächste Versuch das dort nicht sehen.
why-record-missed = { $who } fand die Zeile des ersten Versuchs in { $place } nicht.
why-effect-not-rolled-back = Die Zeile in { $place } wurde zurückgerollt, die Wirkung von { $who } außerhalb der Datenbank nicht.
why-no-record = { $who } erkannte das Duplikat nicht, bevor es wirkte.
why-no-record-anywhere = Nichts erkannte das Duplikat, bevor es wirkte.
why-memory-lost = Nur im Arbeitsspeicher von { $who } stand der erste Versuch, und den löscht ein Neustart.
why-memory-of-other = Der erste Versuch stand nur im Arbeitsspeicher von { $other }, und { $who } hat seinen eigenen.
why-memory-too-late = { $who } begann den zweiten Versuch, bevor es sich den ersten im Arbeitsspeicher gemerkt hatte.
# Etwas wurde nie getan.
why-not-retried = { $count ->
    [one] { $cause }, und danach versuchte es nichts noch einmal.
   *[other] { $cause }, { $count }-mal, und danach versuchte es nichts mehr.
}
why-retry-forgotten = { $who } hatte den ausstehenden Versuch im Arbeitsspeicher vorgemerkt, und den löscht ein Absturz oder Stopp. { $cause }.
why-nobody-listened = Niemand hörte { $place } zu, als die Nachricht gesendet wurde, und { $place } speichert keine Nachrichten.
why-only-copy-lost = { $place } speichert keine Nachrichten, deshalb hatte der Empfänger die einzige Kopie. { $cause }.
why-not-awaited = { $who } führte { $done } aus, bevor der Broker { $step } bestätigt hatte. { $cause }.
why-rolled-back = { $cause }, deshalb machte ein Rollback { $step } rückgängig, und nichts holte es nach.
why-failed-and-rolled-back = { $cause }, deshalb wurde die Transaktion zurückgerollt, und nichts holte sie nach.
why-rolled-back-after-commit = { $cause }, deshalb machte ein Rollback { $step } rückgängig. Die Zeile in { $place } war schon festgeschrieben, und nichts holte das Fehlende nach.
why-rolled-back-by = { $who } rollte { $step } zurück, und nichts holte es nach.
why-same-content = { $place } verwarf die Nachricht von { $who } als Duplikat: Sie hat keine Id, und eine frühere Nachricht hatte dieselben Felder.
why-deduplicated = { $place } verwarf die Nachricht von { $who } als Duplikat: Eine frühere Nachricht hatte dieselbe Id ({ $key }).
why-id-used-by = Sie kam von { $who }.
why-taken-for-failed = { $who } machte weiter, als wäre die Anfrage beim { $step } gescheitert, aber sie wirkte. { $cause }.
why-unroutable = Keine Queue nimmt die Nachricht von { $who }, und der Broker bestätigte sie trotzdem.
why-key-used = { $place } hielt den Aufruf von { $who } für eine Wiederholung: Ein früherer Aufruf hatte denselben Schlüssel.
why-forgotten = { $cause }. Was noch zu tun war, stand nur im Arbeitsspeicher.
why-unfinished = { $cause }, und nichts erledigt den Rest der Arbeit.
why-acked-into-memory = { $who } bestätigte die Nachricht und merkte sich die Arbeit im Arbeitsspeicher. Der Prozess endete, bevor sie erledigt war.
why-never-committed = { $who } führte { $step } in einer Transaktion aus und endete ohne Commit, deshalb wurde sie zurückgerollt.
why-read-too-early = { $who } führte { $step } aus, bevor die Zeile in { $place } committet war. Die Anweisung fand nichts und lief für diese Zeile nie wieder.
why-left-in-memory = { $who } hatte den Rest der Arbeit im Arbeitsspeicher, und den löscht ein Absturz oder Stopp.
why-only-in-memory = Was sonst zu tun ist, steht nur im Arbeitsspeicher.
why-closed-before = { $write }, bevor die Arbeit getan war. { $cause }, und nichts holt sie nach.
why-closed-without-effect = { $write }, ohne die Arbeit getan zu haben.
why-deleted-unsent = { $who } löschte die Zeile in { $place }, bevor sie verarbeitet war.
why-acked-before = { $who } bestätigte die Nachricht, bevor die Arbeit getan war. { $cause }, und die Queue stellt sie nicht noch einmal zu.
why-acked-after-failure = { $count ->
    [one] { $cause }. Die Nachricht wurde trotzdem bestätigt.
   *[other] { $cause }, bei { $count } Versuchen. Nach dem letzten wurde die Nachricht trotzdem bestätigt.
}
why-stale-ack = { $who } bestätigte die Nachricht, als ihre { $lease } schon abgelaufen war, und die Queue nahm das an. So wurde die Nachricht gelöscht, während { $other } noch daran arbeitete.
why-ack-of-duplicate = { $who } hielt die Nachricht für ein Duplikat und bestätigte sie, während { $other } noch daran arbeitete.
why-recorded-alone = { $who } schrieb die Zeile in { $place } fest, bevor die Arbeit getan war. { $cause }, deshalb galt eine spätere Zustellung als Duplikat.
why-key-taken = { $other } hatte denselben Schlüssel in { $place } gespeichert, deshalb hielt { $who } seine Nachricht für ein Duplikat.
why-key-of-other-message = { $who } hatte denselben Schlüssel schon für eine frühere Nachricht in { $place } gespeichert und hielt eine spätere deshalb für ein Duplikat.
why-same-id = Beide Nachrichten haben die ID { $key }.
why-other-receiver = { $place } gibt jede Nachricht nur einem Empfänger, und diese bekam { $who }.
why-offset-passed = { $who } bestätigte eine spätere Nachricht, und in einer Partition bestätigt das auch alle früheren.
why-poll-closed = { $who } fuhr herunter, und der Client schrieb den Offset hinter dem ganzen letzten Poll fest. Die Arbeit an dieser Nachricht hatte noch nicht begonnen.
why-volatile-queue = { $place } hält Nachrichten nur im Arbeitsspeicher, und der Broker fiel aus.
why-transient-message = Die Nachricht in { $place } war nicht persistent, und der Broker fiel aus.
why-committed-late = Die Zeile wurde nach späteren Zeilen von { $place } festgeschrieben, als die Position von { $who } schon dahinter lag.
why-uncalled-maker = Nur ein Handler von { $service } schreibt in { $place }, und nichts ruft ihn auf.
why-no-maker = Kein Service schreibt in { $place }.
why-no-route = { $who } schrieb es nach { $place }, und kein Service bringt von dort etwas nach { $effect }.
why-key-exists = { $who } führte { $step } aus, aber { $place } hatte schon eine Zeile mit demselben Schlüssel, deshalb wurde nichts geschrieben.
why-wrote-no-row = { $who } führte { $step } aus, änderte damit aber 0 Zeilen in { $place }.
why-left-out = { $who } ließ { $step } wegen der Bedingung in Zeile { $line } aus.
why-left-out-without-row = { $who } fand keine passende Zeile in { $place } und ließ deshalb { $step } aus.
why-left-out-for-row = { $who } fand eine Zeile in { $place } und ließ deshalb { $step } aus.
why-left-out-for-cell = { $who } ließ { $step } aus, weil die Zeile in { $place } { $column } = { $value } hatte.
why-left-out-unchanged = { $who } ließ { $step } aus, weil beim { $look } 0 Zeilen geändert wurden.
why-written-at-restart = Das tat der `start`-Block von { $who }, als er nach dem Neustart wieder lief.
why-other-instance-waited = { $other } wartete auf die Nachricht, mit { $value } in der Variablen { $name }. Aber alle Instanzen lesen aus { $place }, und die Nachricht ging an { $who }.
why-left-out-for-value = { $who } ließ { $step } aus, weil im Arbeitsspeicher { $name } = { $value } stand.
why-left-out-for-member = { $who } ließ { $step } aus, weil { $value } schon in { $name } im Arbeitsspeicher stand.
why-began-behind = { $who } begann { $place } an einer Position hinter dieser Zeile zu folgen und las sie deshalb nie.
why-read-before = { $who } führte { $step } zum letzten Mal aus, bevor die Zeile in { $place } festgeschrieben war, und sah nicht noch einmal nach.
why-condition-misses = Die Bedingung von { $who } trifft die Zeile in { $place } nicht: Sie hat { $column } = { $value }.
why-exhausted = Der letzte Zustellversuch in { $place } war verbraucht, deshalb wurde die Nachricht aufgegeben.
why-rejected = { $who } lehnte die Nachricht in { $place } endgültig ab, und keine Dead-Letter-Queue nahm sie auf.
why-given-up = { $reason } Danach gab { $place } die Nachricht auf.
why-expired = Die Nachricht war länger in { $place }, als die Queue Nachrichten aufbewahrt.
why-expired-unread = Kein Empfänger holte die Nachricht aus { $place }, bevor sie ablief.
# Zu früh, ohne Anlass oder in falscher Reihenfolge.
why-effect-before-change = { $who } führte { $step } aus, als die Zeile in { $place } noch ihren früheren Stand hatte.
why-effect-before-commit = { $who } führte { $step } aus, bevor die Zeile in { $place } festgeschrieben war.
why-effect-before-rollback = { $who } führte { $step } vor dem Commit aus, und das lässt sich nicht zurückrollen. { $cause }, deshalb wurde die Zeile in { $place } zurückgerollt.
why-effect-of-rolled-back = { $who } führte { $step } aus, bevor die Zeile in { $place } zurückgerollt wurde, und das lässt sich nicht zurücknehmen.
why-effect-after-rollback = Die Zeile in { $place } wurde zurückgerollt, aber { $who } führte { $step } trotzdem aus.
why-cause-missing = { $who } führte { $step } aus, bevor die Zeile in { $place } geschrieben war. { $cause }, deshalb wurde sie nie geschrieben.
why-effect-after-failure = { $who } führte { $step } aus, obwohl { $place } keinen Eintrag dafür hat. { $cause }.
why-effect-without-row = { $who } führte { $step } aus, obwohl seine Anweisung 0 Zeilen in { $place } änderte.
why-cause-outside-promise = { $who } führte { $step } aus, obwohl der Eintrag in { $place } die Bedingung des Versprechens nie erfüllte.
why-no-cause = { $who } führte { $step } ohne passenden Eintrag in { $place } aus.
why-overtaken = { $who } arbeitete noch am früheren Eintrag, während { $other } den späteren verarbeitete.
why-overtaken-in-pause = { $who } war mit dem früheren Eintrag angehalten, während { $other } den späteren verarbeitete.
why-skipped-locked = { $who } übersprang die Zeilen in { $place }, die { $other } gesperrt hatte, und verarbeitete spätere zuerst.
why-retried-later = Der frühere Eintrag kam erst später wieder dran, und inzwischen wurden die folgenden verarbeitet. { $cause }.
why-arrived-later = Die Anfrage von { $who } kam { $duration } zu spät an, deshalb war der spätere Eintrag zuerst da.
why-sent-later = { $who } führte { $step } für den früheren Eintrag erst nach dem späteren Eintrag aus.
why-next-meanwhile = Inzwischen wurden die nächsten verarbeitet.
why-sent-with-delay = { $who } schickte das frühere Element mit { $duration } Verzögerung, deshalb kam das spätere zuerst.
why-read-in-other-order = Die Anweisung von { $who } liefert die Zeilen von { $place } in anderer Reihenfolge: das spätere Element zuerst.
why-read-later-first = Die Anweisung von { $who } nahm das spätere Element aus { $place }, während das frühere noch dort lag.
why-fetched-in-advance = { $who } hatte das frühere Element im Voraus geholt und noch nicht begonnen, während { $other } das spätere verarbeitete.
why-other-partition = Das frühere Element wartete noch in seiner Partition von { $place }, während { $who } das spätere aus einer anderen Partition verarbeitete.
why-placed-by-send = { $who } sendete das spätere Element zuerst, in einer Transaktion. Seinen Platz in { $place } bestimmt das Senden, nicht der Commit.
why-other-queue = Das frühere Element wartete noch in { $place }, während { $who } das spätere aus { $other } verarbeitete.
why-old-value = { $who } hatte { $place } gelesen, bevor { $other } dort eine Änderung committete, und handelte nach diesem alten Stand.
why-outdated-read = { $who } las { $place }, bevor { $other } dort eine Änderung committet hatte, und führte danach { $step } aus.
why-changed-too-early = { $who } führte { $step } aus, bevor die Zeile in { $place } festgeschrieben war, deshalb änderte es nichts.
why-changed-before-state = { $who } führte { $step } aus, bevor { $other } die Zeile in { $place } dafür vorbereitet hatte, und änderte deshalb nichts.
# Übrig geblieben.
why-fails-often = { $cause }, { $count }-mal für denselben Eintrag.
why-keeps-failing = { $cause }, immer wieder.
why-poll-fails = Jede Abfrage von { $who } scheitert beim { $step } ({ $error }).
why-fails-after-error = { $cause }, und damit war die Transaktion abgebrochen. Danach gab es auch beim { $step } einen Fehler.
why-finds-nothing = { $who } findet beim { $step } keine Zeile, bisher { $count }-mal, und der Versuch schlägt fehl.
why-skipped-without-ack = { $who } bestätigt die Nachricht nicht, die { $count }-mal zugestellt wurde.
why-fetched-behind = { $who } hatte die Nachricht im Voraus geholt und war noch mit einer anderen beschäftigt. { $cause }, und die Rückgabe zählte als Zustellung.
why-behind-other = Der Eintrag wartet hinter { $head }. { $reason }
why-blocks-others = { $reason } Die Zeilen dahinter warten.
why-row-in-the-way = Eine Zeile in { $place } ist { $who } im Weg, und nichts löscht sie.
why-found-own-attempt = { $who } stößt in { $place } auf die Zeile eines früheren Versuchs und bestätigt die Nachricht nicht. { $cause }.
why-nobody-asks = Die Zeile in { $place } hat { $column } = { $value }, und kein Service sucht nach solchen Zeilen.
why-nobody-asks-since = { $write }, und kein Service sucht nach solchen Zeilen.
why-not-due = Die Zeit in dieser Zeile in { $place } erfüllt am Ende des Laufs nicht die Bedingung von { $who }.
why-retried-in-vain = Die Zeile in { $place } hat noch { $column } = { $value }, deshalb bricht { $who } jeden neuen Versuch ab. { $cause }.
why-no-recovery = { $cause }, und kein Service sucht in { $place } nach liegen gebliebenen Zeilen.
why-recovery-missed = { $cause }, und die Abfrage in Zeile { $line } hat den Eintrag in { $place } danach nicht aufgegriffen.
why-reset-by-restart = { $cause }, und der Neustart setzte { $name } im Arbeitsspeicher zurück. Seitdem lässt { $who } { $step } aus.
why-too-young-at-start = { $who } sucht solche Zeilen in { $place } nur beim Start, und nur wenn sie älter als { $age } sind. Beim letzten Start war die Zeile noch nicht so alt.
why-not-due-at-start = { $who } sucht solche Zeilen in { $place } nur beim Start. Beim letzten Start war die Zeit in der Zeile noch nicht erreicht.
why-not-restarted = { $cause }, und der Prozess startet nicht wieder. Kein anderer übernimmt seine Arbeit.
why-no-service = Kein Service sucht nach der Zeile in { $place }.
why-needs-row = { $who } nimmt die Zeile nur, wenn eine Zeile in { $place } die Bedingung erfüllt, und das tut keine.
why-old-snapshot = { $who } liest aus dem Snapshot, der beim { $step } entstand und älter ist als die Zeile in { $place }. Deshalb bleibt diese Zeile unsichtbar.
why-behind-gap = Davor fehlt Nummer { $number }, weil die Transaktion von { $who } zurückgerollt wurde.
why-leaves-it = { $who } liest die Zeile in { $place } und lässt sie, wie sie ist.
why-leaves-head = { $who } liest diese Zeile in { $place } zuerst und lässt sie unverändert.
why-renewed-row-in-the-way = { $who } erneuert eine Zeile in { $place } immer wieder, deshalb bleibt sie im Weg.
why-offset-skips = Die Zeile in { $place } erfüllt die Bedingung von { $who }, aber der Offset dieser Anweisung überspringt sie.
why-waits = { $who } wartet am Ende des Laufs noch beim { $step }.
why-loops = { $who } führt { $step } immer wieder aus und verlässt diese Schleife nicht.
why-waits-and-renews = { $who } wartet beim { $step } noch auf die Antwort und verlängert die { $lease }, deshalb bekommt kein anderer Empfänger die Nachricht.
why-held-by-dead = Für die Queue ist die Nachricht noch in Arbeit, deshalb bekommt sie kein anderer Empfänger. { $cause }.
why-no-receiver = Kein Prozess empfängt Nachrichten aus { $place }.
why-receiver-ended = { $cause }, und der Prozess startet nicht wieder. Kein anderer empfängt aus { $place }.
why-last-lease-expired = Die { $lease } der Nachricht lief ab, bevor { $who } mit ihr fertig war, und kein Zustellversuch war mehr übrig.
why-lease-too-short = Die { $lease } der Nachricht läuft ab, bevor { $who } mit ihr fertig ist. Deshalb lehnt die Queue die Bestätigung ab und stellt die Nachricht erneut zu.
why-lock-held = Die Transaktion von { $who } auf { $place } ist noch offen, und andere warten auf ihre Sperre.
why-in-doubt = Eine vorbereitete Transaktion behält ihre Sperren, weil nichts sie festschreibt oder zurückrollt. { $cause }.
why-moved-to-dead = { $who } lehnte die Nachricht mit `nack … dead` ab, deshalb gab die Queue sie auf.
why-never-deleted = Nichts löscht Zeilen aus { $place }.
why-not-yet-deleted = { $who } löscht keine Zeilen von { $place } mit { $column } = { $value }.
why-changed-at-work = { $who } änderte die Zeile in { $place }, während { $other } noch damit arbeitete.
why-overwritten = { $who } hatte { $promised } in { $place } geschrieben, und dann änderte { $other } es auf { $found }.

## Warum eine Störung kein Versprechen brach

survived-nothing-failed = In diesem Lauf ist nichts ausgefallen.
survived-refused-message = { $who } beantwortete eine Nachricht mit `nack`, und das brach kein Versprechen.
survived-paused = { $who } war angehalten und machte dann weiter.
survived-delivered-again = Die Nachricht war nicht bestätigt und kam deshalb noch einmal.
survived-given-up = { $place } gab die Nachricht auf, und das lassen die Versprechen zu.
survived-row-still-open = Die Zeile lag noch sicher in { $place }, und { $who } verarbeitete sie später.
survived-read-again = { $who } las die Änderung noch einmal.
survived-tried-again = { $who } versuchte { $step } noch einmal.
survived-handled = { $who } fing den Fehler ab und machte weiter.
survived-not-needed = { $party } fiel aus, aber das unterbrach keine dort begonnene Arbeit.
survived-waited = { $place } behielt die Nachrichten, bis wieder ein Empfänger da war.
survived-waited-for-lock = { $who } wartete auf die Sperre von { $other } auf { $place }.
survived-rolled-back = Die ganze Transaktion wurde zurückgerollt, deshalb blieb nichts halb fertig.
survived-finished = { $who } war mit seiner Arbeit schon fertig, deshalb blieb nichts halb erledigt.
survived-finished-before-stop = { $who } führte die begonnene Arbeit vorher zu Ende.
survived-no-request-lost = Das unterbrach keine begonnene Arbeit.
survived-requests-missed = { $count ->
    [one] 1 spätere Anfrage kam
   *[other] { $count } spätere Anfragen kamen
}, während { $who } ausgefallen war.
survived-lease-ended = Die { $lease } einer Nachricht lief vor ihrer Bestätigung ab, ohne dass ein Versprechen brach.
survived-row-released = { $write }, deshalb verarbeitete { $who } die Zeile doch noch.
survived-condition-not-met = Die Zeile in { $place } erfüllte die Bedingung von { $who } nicht mehr, deshalb änderte es nichts.
survived-row-not-added = { $place } hatte die Zeile schon: Beim { $step } kam keine zweite dazu, und { $who } arbeitete weiter.
survived-copy-refused = Das Duplikat wurde übersprungen, weil seine Zeile schon in { $place } stand.
survived-copy-found = { $who } fand die Zeile in { $place } und tat die Arbeit nicht noch einmal.
survived-call-recognised = { $place } erkannte den wiederholten Aufruf an seinem Schlüssel und führte ihn nicht aus.
survived-copy-discarded = { $place } kannte die Id schon und verwarf das Duplikat.
survived-claim-outdated = Die Zeile in { $place } gehörte { $who } nicht mehr, deshalb änderte es nichts.
survived-commit-refused = Die veraltete Transaktion von { $who } wurde beim { $step } abgelehnt und blieb deshalb ohne Wirkung.
survived-late-ack-refused = Die Queue lehnte die verspätete Bestätigung von { $who } ab.
why-earlier-once-more = { $other } hatte erst das frühere und dann das spätere Element verarbeitet, als { $who } das frühere noch einmal verarbeitete.
