## Abhilfen, Teillösungen und Abwägungen

repair-rule = { $rule ->
    [acknowledge-last] zuletzt bestätigen
    [mark-after-sending] nach dem Senden markieren
    [send-after-commit] nach dem Commit senden
    [one-transaction] eine Transaktion
    [await-confirmation] Bestätigung abwarten
    [durable-queue] dauerhafte Queue
    [stable-key] gleichbleibender Schlüssel
    [idempotency-key] Idempotenzschlüssel
    [lock-rows] Zeilen sperren
    [inbox] Inbox
    [inbox-key] Inbox je Consumer
    [deduplication] Deduplizierung
    [renew-lease] Frist verlängern
    [unlimited-attempts] unbegrenzt wiederholen
    [delete-processed] verarbeitete Zeilen löschen
    [unique-index] Unique-Index
    [more-attempts] mehr Versuche
    [no-deduplication] keine Deduplizierung
    [acknowledge-first] zuerst bestätigen
    [mark-before-sending] vor dem Senden markieren
    [start-at-beginning] am Anfang beginnen
    [read-committed] nur Committetes lesen
    [idempotent-producer] idempotenter Producer
    [commit-after-work] Commit nach der Arbeit
    [stop-batch] Batch abbrechen
    [one-handler] nur ein Handler
    [resend-failed] gescheiterte Einträge erneut senden
    [check-claim] Reservierung prüfen
    [add-ack] Bestätigung ergänzen
    [recheck] Zeile erneut prüfen
    [keep-state] Zustand am Ende prüfen
    [reclaim] verwaiste Jobs freigeben
    [acknowledge-each] jede Nachricht einzeln bestätigen
    [park-row] fehlerhafte Zeile parken
    [group-by-key] nach Key gruppieren
    [own-id] eigene ID je Nachricht
    [number] anderer Wert
    [perhaps-twice] vielleicht doppelt
    [perhaps-never] vielleicht nie
    [raise-error] Fehler weitergeben
    [fetch-one] einzeln abholen
    [dead-letter] Dead-Letter-Queue
    [release-periodically] Reservierungen regelmäßig freigeben
    [forward-status] Status nur vorwärts ändern
    [reject-poison] fehlerhafte Nachricht ablehnen
    [keep-dead-letters] Dead Letters aufbewahren
    [state-prefetch] Prefetch begrenzen
    [refuse-when-full] ablehnen, wenn voll
    [safe-publish] Confirms und Persistenz
    [message-group] Key für jede Nachricht
    [no-retries] keine Wiederholungen des Clients
   *[other] Outbox
}

edit-clause = { $edit ->
    [inbox] { $who } speichert die Nachrichten-ID in der Transaktion seiner Arbeit und überspringt bekannte IDs
    [inbox-key] jeder Consumer hat eigene Einträge in der Inbox
    [one-transaction] die Änderungen werden gemeinsam committet
    [acknowledge-last] { $who } bestätigt erst nach der Arbeit
    [mark-after-sending] die Zeile wird erst nach dem Senden markiert
    [send-after-commit] die Anfrage geht erst nach dem Commit hinaus
    [await-confirmation] { $who } wartet auf die Bestätigung des Brokers
    [durable-queue] die Queue speichert ihre Nachrichten dauerhaft
    [lock-rows] gelesene Zeilen bleiben bis zum Commit gesperrt
    [renew-lease] { $who } verlängert die Frist, solange er arbeitet
    [unlimited-attempts] die Queue stellt ohne Obergrenze erneut zu
    [delete-processed] eine verarbeitete Zeile wird gelöscht statt markiert
    [stable-key] eine Wiederholung hat denselben Schlüssel wie der erste Versuch
    [idempotency-key] der Aufruf von { $who } trägt einen Idempotenzschlüssel, an dem sich eine Wiederholung erkennen lässt
    [deduplication] die Queue verwirft Nachrichten mit bekannter ID
    [unique-index] ein Unique-Index lehnt die zweite Zeile ab
    [more-attempts] die Queue gibt eine Nachricht erst nach 10 Zustellungen auf
    [no-deduplication] die Queue verwirft Nachrichten mit bekannter ID nicht mehr
    [acknowledge-first] { $who } bestätigt vor seiner Anfrage
    [mark-before-sending] die Zeile wird vor dem Senden geschrieben
    [start-at-beginning] eine Gruppe ohne Offset beginnt am Anfang
    [read-committed] { $who } liest nur committete Nachrichten
    [idempotent-producer] der Broker erkennt die Wiederholungen des Clients
    [commit-after-work] { $who } committet seinen Offset nach der Arbeit statt per Timer
    [stop-batch] ein Fehler beendet den Batch, sodass keine spätere Nachricht überholt
    [one-handler] { $who } schließt eine Nachricht ab, bevor er die nächste beginnt
    [resend-failed] die gescheiterten Einträge der Anfrage werden erneut gesendet, bis keiner übrig ist
    [check-claim] das Update nimmt die Zeile nur, wenn sie noch offen ist, und nur dann folgt die Arbeit
    [add-ack] { $who } bestätigt die Nachricht nach seiner Arbeit
    [recheck] der Schreibzugriff wiederholt die Bedingung des Selects und überspringt so eine Zeile, die sie nicht mehr erfüllt
    [keep-state] das letzte Update ändert die Zeile nur, wenn sie noch den Zustand der Reservierung hat
    [reclaim] die Reservierung speichert ihren Zeitpunkt, und ein Sweeper gibt zu alte Reservierungen frei
    [acknowledge-each] jede Nachricht des Batches wird nach ihrer eigenen Arbeit bestätigt
    [park-row] { $who } macht nach einer fehlerhaften Zeile weiter und holt sie nach 5 Fehlschlägen nicht mehr
    [group-by-key] Nachrichten mit demselben Key werden nacheinander verarbeitet
    [own-id] jede Nachricht bekommt eine eigene ID
    [raise-error] eine Ablehnung, ein Ausfall, ein Timeout oder ein Konflikt mit einer anderen Transaktion beendet den Durchlauf, sodass die Nachricht oder Zeile erneut an die Reihe kommt
    [fetch-one] { $who } holt die Nachrichten einzeln ab
    [dead-letter] nach 5 Zustellungen kommt eine Nachricht in eine Dead-Letter-Queue und hält die anderen nicht mehr auf
    [release-periodically] alte Reservierungen werden jede Minute freigegeben, nicht nur beim Start
    [forward-status] ein Update nennt die Status, die es ablösen darf, sodass eine verspätete Nachricht keinen früheren Status mehr setzt
    [reject-poison] { $who } verschiebt eine nicht verarbeitbare Nachricht in eine Dead-Letter-Queue, wo sie die anderen nicht mehr aufhält
    [keep-dead-letters] eine Nachricht, deren Versuche verbraucht sind, kommt in eine Dead-Letter-Queue
    [state-prefetch] { $who } holt die Nachrichten einzeln ab und nicht alle wartenden auf einmal
    [refuse-when-full] eine volle Queue lehnt eine neue Nachricht ab und verwirft nicht mehr ihre älteste
    [safe-publish] jeder Sender wartet auf Publisher Confirms und sendet persistente Nachrichten
    [message-group] jede Nachricht bekommt den `key`, den ihr Broker verlangt
    [no-retries] die Client-Bibliothek wiederholt eine Anfrage ohne Antwort nicht mehr
   *[other] { $who } speichert den Auftrag mit seinen Daten in einer Transaktion, und ein Relay sendet ihn aus der Outbox
}
edit-party = { $edit ->
    [await-confirmation] der Sender
    [idempotency-key] Dritten
    [park-row] der Poller
    [outbox] der Service
   *[other] der Consumer
}
edit-cost = { $edit ->
    [resend-failed] Ein dauerhaft abgelehnter Eintrag hält alle spätere Arbeit auf; wenn das vorkommen kann, braucht die Schleife ein Limit.
    [more-attempts] Ein Fehler, der länger anhält, verbraucht trotzdem alle Versuche.
    [unlimited-attempts] Eine Nachricht, die immer fehlschlägt, kommt endlos wieder.
    [idempotency-key] Auch ein anderer Aufruf mit demselben Schlüssel wird verworfen, selbst wenn er andere Werte hat oder neue Arbeit ist.
    [number] Der neue Wert gilt auch, wenn nichts fehlschlägt. Was auf ihn wartet oder seinetwegen ausgelassen wird, ändert sich mit ihm.
    [perhaps-never] Ein fehlgeschlagener Aufruf kann auch ohne Absturz verloren gehen.
    [inbox] Auch eine andere Nachricht mit derselben ID wird übersprungen.
    [acknowledge-last] Nach einem Absturz oder Fehler kommt die Nachricht erneut, und ungeschützte Arbeit geschieht doppelt. Eine Nachricht, die immer fehlschlägt, kommt bis zum letzten Versuch zurück und kann die späteren aufhalten.
    [one-transaction] Ein Fehler oder Absturz vor dem Commit macht auch die früheren Anweisungen rückgängig, und nur ein neuer Versuch holt sie nach. Schlägt eine Anweisung immer fehl, werden die anderen nie committet. Andere Prozesse sehen die Zeilen erst nach dem Commit und können deshalb mit alten Zeilen arbeiten oder Arbeit übersehen. Ein hängender Prozess hält die Zeilen gesperrt.
    [deduplication] Auch eine andere Nachricht mit derselben ID wird verworfen.
    [no-deduplication] Eine erneut gesendete Nachricht kommt jetzt zweimal an.
    [check-claim] Stürzt der Worker ab, der die Zeile genommen hat, übernimmt kein anderer, bis die Reservierung freigegeben ist.
    [recheck] Eine Zeile, die sich seit dem Select geändert hat, wird ohne Fehler übersprungen.
    [keep-state] Hat ein anderer Prozess den Zustand geändert, wird die Arbeit trotzdem erledigt, und die Zeile zeigt ihr Ergebnis nicht.
    [reclaim] Ohne Heartbeat unterscheidet der Sweeper langsame oder wartende Arbeit nicht von der eines toten Workers, deshalb kann sie mehrmals geschehen. Eine Zeile, die immer fehlschlägt, wird ohne Limit erneut genommen.
    [unique-index] Jede Anweisung, die eine solche Zeile einfügt, kann jetzt als Duplikat scheitern.
    [stable-key] Arbeit mit demselben Schlüssel gilt als Wiederholung und wird verworfen, auch wenn sie neu ist oder andere Werte hat.
    [mark-after-sending] Nach einem Absturz oder Fehler werden alle Anfragen vor der Markierung erneut gesendet. Eine Zeile, die immer fehlschlägt, kann die späteren aufhalten, und eine Markierung ohne Bedingung überschreibt, was sich während der Anfrage geändert hat. Bis zur Markierung sehen andere Durchläufe die alte Zeile und können deshalb Arbeit wiederholen oder auslassen.
    [acknowledge-first] Bei einem Fehler geht alle bestätigte, aber unerledigte Arbeit verloren, auch der Rest eines Batches. Was zurückgerollt wird, holt niemand nach, auch nicht den Vermerk über einen erfolgten Aufruf.
    [park-row] Spätere Zeilen überholen eine Zeile, auch wenn sie nur einmal fehlschlägt. Eine geparkte Zeile wartet, bis jemand ihren Zähler zurücksetzt. Lehnt die Gegenseite wegen einer eigenen Störung ab, werden auch fehlerfreie Zeilen geparkt.
    [acknowledge-each] Eine fehlgeschlagene Nachricht kommt erneut, und ungeschützte Arbeit geschieht doppelt. Schlägt sie immer fehl, kommt sie bis zum letzten Versuch zurück und kann die späteren aufhalten.
    [commit-after-work] Nach einem Absturz oder Fehler geschieht ungeschützte Arbeit doppelt. Eine Nachricht, die immer fehlschlägt, kann ihre Partition aufhalten.
    [mark-before-sending] Die Arbeit gilt dann als erledigt, obwohl ihre Anfrage fehlschlagen oder ganz ausbleiben kann.
    [stop-batch] Eine Nachricht, die immer fehlschlägt, hält die späteren auf und verbraucht deren Versuche, sodass sie mit ihr aufgegeben werden können.
    [group-by-key] Eine Nachricht, die immer fehlschlägt, hält die späteren mit ihrem Schlüssel auf.
    [renew-lease] Ein hängender Consumer behält seine Nachricht für immer.
    [delete-processed] Die Tabelle zeigt nicht mehr, was verarbeitet wurde.
    [start-at-beginning] Eine neue Gruppe verarbeitet alle alten Nachrichten des Topics.
    [raise-error] Die Arbeit vor dem Fehler geschieht erneut. Was immer fehlschlägt, kommt bis zum letzten Versuch zurück und kann Späteres aufhalten.
    [dead-letter] Auch eine fehlerfreie Nachricht wird aufgegeben, wenn ein Ausfall länger dauert als ihre Zustellungen. Jemand muss die Dead-Letter-Queue überwachen, und eine Nachricht, die von dort zurückkommt, hält die Reihenfolge nicht ein.
    [release-periodically] Dauert die Arbeit länger, als eine Reservierung gilt, übernimmt sie ein anderer Worker, und sie geschieht doppelt. Eine Zeile, die immer fehlschlägt, wird ohne Limit erneut genommen.
    [forward-status] Eine Zeile mit einem Status, den das Update nicht nennt, bleibt ohne Fehler unverändert. Jeder neue Status muss in die Liste.
    [reject-poison] Auch eine fehlerfreie Nachricht wird aufgegeben, wenn sie an einem Bug im Consumer scheitert. Jemand muss die Dead-Letter-Queue überwachen, und eine zurückgeholte Nachricht kommt außer der Reihe.
    [keep-dead-letters] Jemand muss die Dead-Letter-Queue überwachen, und eine zurückgeholte Nachricht kommt außer der Reihe.
    [state-prefetch] Der Consumer stellt mehr Anfragen, und sein Durchsatz sinkt.
    [refuse-when-full] Ein Sender bekommt jetzt einen Fehler und muss seine Nachricht behalten, bis wieder Platz ist.
    [no-retries] Eine Nachricht, deren Anfrage verloren geht, wird nie gesendet, außer das Programm sendet sie erneut.
    [fetch-one] Der Consumer stellt mehr Anfragen, und sein Durchsatz sinkt.
    [one-handler] Der Durchsatz sinkt, und eine langsame Nachricht hält die späteren auf. Bei einem Rückstau kann die Lease oder die Zeit für einen Poll ablaufen, und Arbeit geschieht dann doppelt.
    [lock-rows] Ein Fehler oder Absturz vor dem Commit macht alle Änderungen seit der Sperre rückgängig. Andere Transaktionen warten auf diese Zeilen, ein Abbruch kann also zu spät kommen. Ein Vorgang, der immer fehlschlägt, kann die späteren aufhalten. Sperrt eine Transaktion in umgekehrter Reihenfolge, droht ein Deadlock, und eine von beiden wird abgebrochen. Ändert ein aufgerufener Service diese Zeilen, blockiert er den Aufrufer.
    [send-after-commit] Schlägt die Anfrage fehl oder kommt ihr ein Absturz zuvor, bleiben die Änderungen committet und zeigen nicht, dass sie fehlt.
    [await-confirmation] Der Sender wird langsamer, und ein Senden, das immer fehlschlägt, kann seine spätere Arbeit aufhalten.
    [outbox] Die Arbeit scheitert, wenn sich ihre Zeile nicht speichern lässt. Das Relay sendet später, sodass andere Nachrichten früher ankommen können, und es kann eine Zeile erneut senden. Eine Zeile, die immer scheitert, wird endlos wiederholt, und andere können hinter ihr warten.
   *[other] { "" }
}

offer-repair = Abhilfe
offer-not-counted = nicht gezählt
offer-step = Teillösung
offer-unchecked = Nicht vollständig geprüft
offer-choice = Abwägung
offer-sibling = Anderer Entwurf
offer-sibling-holds = Dieser Entwurf für dasselbe Problem hält an jeder Absturzstelle.
offer-general-cost = Allgemein gilt: { $cost }
offer-count = { $holding } von { $points }
offer-in-copy = { $counts } in einer kleinen Kopie
offer-only-in-copy = Dieser Entwurf ist zu groß, um jede Absturzstelle zu testen. Vollständig geprüft wurde die Änderung nur in einer Kopie mit weniger Eingaben und Instanzen.
offer-fewer-promises = Versprechen, die brechen können: { $before } → { $after }
offer-better-worst = schlimmster Ausgang: { $before } → { $after }

offer-mends = Repariert { $service }.
offer-mends-all-else = Alles andere ist repariert.
offer-whole-design = Für den ganzen Entwurf: { $edits }
offer-mends-in-part = Repariert { $service } teilweise.
offer-left-twice = { $service } kann weiterhin { $place ->
    [queue] eine Nachricht doppelt an { $name } senden
    [mail] eine Mail doppelt senden
    [party] { $name } doppelt aufrufen
   *[table] eine Zeile doppelt in { $name } schreiben
}.
offer-left-after-crash = Ein Absturz von { $service } kann weiterhin mit „{ $verdict }“ enden.
offer-left-without-crash = Der Lauf ohne Absturz endet weiterhin mit „{ $verdict }“.
offer-left-others = Außerdem bleibt: { $failures }.
offer-name-twice = { $place ->
    [queue] eine zweite Nachricht in { $name }
    [mail] eine zweite Mail
    [party] ein zweiter Aufruf von { $name }
   *[table] eine zweite Zeile in { $name }
}
offer-name-after-crash = „{ $verdict }“ nach einem Absturz von { $service }
offer-name-without-crash = „{ $verdict }“ ohne Absturz

offer-accept-twice = { $place ->
    [mail] eine doppelte Mail
    [queue] eine doppelte Nachricht in { $names }
   *[party] einen doppelten Aufruf von { $names }
} in Kauf nehmen
offer-accept-never = { $place ->
    [mail] eine verlorene Mail
   *[party] einen verlorenen Aufruf von { $names }
} in Kauf nehmen

assumes-key = Gilt nur, wenn { $party } Wiederholungen am Schlüssel ({ $key }) erkennt und verwirft.
assumes-deduplication = Gilt nur, wenn { $broker } Nachrichten verwirft, deren ID die Queue { $queue } schon kennt.
assumes-phases = Hält nur, weil die Timer günstig liegen. In diesem Fall endet es als „{ $verdict }“: { $case }.
assumes-unshifted = Die Timer von { $services } wurden nicht gegeneinander verschoben.
assumes-client = { $rule ->
    [dead-letters] Hält nur, wenn jemand Dead Letters zurückholt: Ein Ausfall kann die Versuche einer fehlerfreien Nachricht verbrauchen, die dann dort liegt, wo das Design sie beim Aufgeben ablegt.
    [known-ids] Nimmt an, dass JetStream die Ids bestätigter Nachrichten nach einem Neustart noch kennt; ein Stream mit Work-Queue- oder Interest-Retention vergisst sie.
    [redelivery-delay] Nimmt an, dass Artemis kein `redelivery-delay` hat; mit einem überholen spätere Nachrichten eine fehlgeschlagene, auch in einer Gruppe.
    [seek] Nimmt an, dass der Consumer zu einer fehlgeschlagenen Nachricht zurückspringt; eine einfache Poll-Schleife liest dahinter weiter, und Springs Standard-Error-Handler überspringt sie nach zehn Versuchen.
    [single-ack] Nimmt an, dass ein `ack` nur für eine Nachricht gilt; mit `CLIENT_ACKNOWLEDGE` von JMS gilt es auch für alle früheren der Session.
    [postgresql] Setzt voraus, dass sich die Datenbank wie PostgreSQL verhält; die Regeln anderer Produkte werden nicht simuliert.
    [mysql] Setzt voraus, dass sich die Datenbank wie PostgreSQL verhält, standardmäßig mit Read Committed; von MySQL werden nur die Regeln für doppelte Schlüssel und für Repeatable Read probiert.
    [mysql-duplicate-key] Setzt voraus, dass ein doppelter Schlüssel die Transaktion abbricht; MySQL nimmt nur diese Anweisung zurück, und ein Commit behält die übrigen.
    [mysql-repeatable-read] Setzt voraus, dass Repeatable Read das Update einer inzwischen geänderten Zeile ablehnt; bei MySQL überschreibt der Zweite den Ersten ohne Fehler.
    [mysql-gap-lock] Setzt voraus, dass sich eine fehlende Zeile nicht sperren lässt; MySQL sperrt ihre Lücke, und zwei solche Transaktionen geraten beim Insert in einen Deadlock.
    [mysql-row-count] Setzt voraus, dass ein Upsert 1 zählt, wenn es schreibt, und sonst 0; MySQLs `on duplicate key update` zählt 2 für eine geänderte Zeile und je nach Client 0 oder 1 für eine unveränderte.
    [mysql-case] Setzt voraus, dass IDs mit anderer Groß- und Kleinschreibung verschieden sind; für die Standard-Collation von MySQL sind sie gleich.
    [uuid-placeholder] Nimmt an, dass jede ID in einer `uuid`-Spalte für eine echte UUID steht; jeden anderen Text, etwa `'e1'`, lehnt PostgreSQL dort bei jedem Versuch ab.
   *[left-out] Nimmt an, dass die weggelassenen Checks, Spalten und Trigger des Schemas keine Zeile ablehnen; ihre Zeilennummern stehen in den Hinweisen.
}
assumes-without-fault = Gezählt ohne `{ $fault }`, das in diesem Entwurf nicht eintritt.

offer-weaker-promise = Der Fehler bleibt möglich: Das schwächere Versprechen nimmt ihn hin.
offer-holds-without-crash = Der Lauf ohne Absturz bricht jetzt kein Versprechen mehr.
offer-points-fail = { $points ->
    [one] 1 Absturzstelle führt
   *[other] { $points } Absturzstellen führen
} { $verdict ->
    [phantom] zu einer Wirkung ohne Ursache
    [lost] zu einem Verlust
    [sent-twice] zu doppeltem Senden
    [duplicate] zu doppelter Verarbeitung
    [wrong-value] zu einem falschen Wert
    [out-of-order] zu einer falschen Reihenfolge
    [stuck] zum Ergebnis „Hängt fest“
    [blocked] zu einer Blockade
    [dead-lettered] zu einem Dead Letter
    [growth] zu überzähligen Einträgen
    [nothing-promised] zu keinem Verstoß, aber die Versprechen lassen etwas ungeprüft
   *[other] zu keinem bekannten Ergebnis
}
offer-cured-but = { $gone ->
    [phantom] Jetzt hat jede Wirkung ihre Ursache
    [lost] Jetzt geht nichts mehr verloren
    [duplicate] Jetzt geschieht nichts mehr doppelt
    [wrong-value] Jetzt stimmt der Wert
    [out-of-order] Jetzt stimmt die Reihenfolge
    [stuck] Jetzt hängt nichts mehr fest
    [blocked] Jetzt ist nichts mehr blockiert
    [dead-lettered] Jetzt gibt es keine Dead Letters mehr
   *[other] Jetzt sammelt sich nichts mehr an
}, aber { $failure }.
offer-own-run-fails = Mit den Störungen und Versprechen des ursprünglichen Texts endet es mit „{ $verdict }“.
offer-worse = Schlechter als das Original, { $situation }: { $harm }.
worse-in-own-run = wenn dieser Text läuft
worse-with-faults = { $sentence } Zu sehen mit { $lines } und keiner weiteren Störung.
if-call-refused = wenn { $party } { $often ->
    [always] jeden
   *[once] den
} Aufruf ablehnt
if-request-refused = wenn { $who } für { $step } { $often ->
    [always] jedes Mal eine
   *[once] eine
} Ablehnung erhält
if-reply-lost = wenn { $who } { $often ->
    [always] jede
   *[once] die
} Antwort auf { $step } verliert
if-request-lost = wenn { $who } { $often ->
    [always] jede
   *[once] die
} Anfrage für { $step } verliert
if-other-fault = wenn diese Störung eintritt ({ $fault })
worse-with-instance = wenn zwei Instanzen von { $service } ohne Störung laufen
worse-breach = { $kind ->
    [phantom] Eine Wirkung hat keine Ursache
    [lost] Ein Vorgang geht verloren
    [duplicate] Arbeit wird doppelt erledigt
    [wrong-value] Ein Wert ist falsch
    [out-of-order] Die Reihenfolge ändert sich
    [stuck] Ein Vorgang bleibt liegen
    [blocked] Ein Vorgang ist blockiert
    [dead-lettered] Ein Vorgang endet als Dead Letter
   *[other] Es gibt zu viele Einträge
}
worse-but-allowed = { $breach }, was das Versprechen zulässt
worse-more-calls = { $party } führt mehr Aufrufe aus
worse-fewer-calls = { $party } führt weniger Aufrufe aus
offer-other-timing = Bei anderem Timing ist „{ $verdict }“ möglich.
offer-second-item = Mit einem zweiten Vorgang ist „{ $verdict }“ möglich.
offer-no-second-item = Nur mit den Vorgängen dieses Textes geprüft. Ergänze einen weiteren, um zu sehen, ob sie sich stören.
offer-no-exact-border = Die genaue Grenze dieses Werts findet der Regler oder `crashpoint bound`.
offer-longer-faults = Ein anderes Timing, eine längere Pause oder ein längerer Ausfall kann den Fehler zurückbringen.
offer-call-in-transaction = Die Transaktion bleibt offen, solange { $party } arbeitet. So lange behält sie ihre Verbindung und alle Sperren, die sie schon hat, und kein anderer Prozess sieht ihre Änderungen. Ein Fehler des Aufrufs rollt sie zurück, wenn kein Handler ihn abfängt. Ein Rollback nimmt den Aufruf nicht zurück, ein neuer Versuch kann ihn also wiederholen.
offer-shared-transaction = Allgemein gilt: Ein Fehler bei einer Zeile rollt auch die Zeilen davor zurück. Ein neuer Versuch wiederholt deren Arbeit, und eine Zeile, die immer fehlschlägt, blockiert alle Zeilen ihres Durchgangs.
offer-difference = { $doubt } Beide Ergebnisse stammen aus dem geänderten Entwurf.
offer-allowed-repeats = Allgemein gilt: Nach einem Absturz, Herunterfahren oder Fehler kann sich eine Nachricht oder ein Aufruf wiederholen, was „at least one“ erlaubt.
offer-slow-lock = { $holder } hält seine Zeilensperren jetzt bis zu { $time }, bei einer Pause oder Verzögerung länger. Andere Transaktionen, die diese Zeilen ändern, müssen warten, und keine sieht seine Änderungen vor dem Commit. Bis dahin liefert `now()` die Zeit von `begin`.
offer-borrowed-id = Die Inbox verwendet { $field } als ID. Eine spätere Nachricht oder ein späterer Aufruf mit demselben Wert in { $field } wird übersprungen. Der Wert muss daher eindeutig sein.
offer-relayed-call = { $count ->
    [one] Die Arbeit wird vor dem Aufruf von { $party } committet und bleibt auch, wenn { $party } ablehnt.
   *[other] Die Arbeit wird vor den Aufrufen von { $party } committet und bleibt auch, wenn einer abgelehnt wird.
}
offer-setting = „{ $label }“ wird auf { $value } gesetzt.
offer-other-faults = „{ $kind }“ ist bei anderen Störungen möglich: { $faults }.
offer-new-dead-letters = Diese Störungen können einen Dead Letter hinterlassen: { $faults }.
offer-dead-letter-without-fault = Eine Nachricht endet auch ohne Störung als Dead Letter.

offer-nothing = Die Suche fand keine Änderung, die alle ihre Prüfungen besteht. Eine andere Abhilfe kann es trotzdem geben.
offer-tried = Versucht: { $tried }.
offer-nothing-fits = Keine bekannte Änderung passt auf diesen Entwurf, daher wurde keine versucht.
offer-no-repair = Die Suche fand keine Änderung, die den Fehler vollständig behebt.
offer-incomplete = Die Suche nach einer Abhilfe hat ihre Grenze erreicht: Der Lauf ist zu lang, oder es gibt zu viele mögliche Änderungen. Eine Zeile wie `until 2min` oder ein früheres `until` kann helfen.
offer-too-large = Die Suche nach einer Abhilfe hat ihre Grenze erreicht: Der Entwurf ist zu groß, oder es gibt zu viele mögliche Änderungen.
offer-never-once = Die meisten Dienste, die Nachrichten an Menschen senden, erkennen keine Wiederholung. Wenn { $party } keinen Idempotenzschlüssel annimmt, geht die Nachricht nach einem Fehler doppelt hinaus oder gar nicht: Einen dritten Weg gibt es nicht.
offer-if-it-takes-key = falls { $party } einen Schlüssel annimmt
offer-once-needs-key = „Genau einmal“ geht nur, wenn { $party } Wiederholungen am Schlüssel erkennt. Sonst wird der Aufruf nach einem Fehler wiederholt oder geht verloren.
offer-heading = { $rule ->
    [outbox] Outbox einbauen
    [inbox] Inbox einbauen
    [dead-letter] Dead-Letter-Queue einbauen
    [keep-dead-letters] Dead-Letter-Queue einbauen
    [idempotency-key] Idempotenzschlüssel mitsenden
    [unique-index] Unique-Index anlegen
    [renew-lease] Frist verlängern
    [safe-publish] Confirms und Persistenz einschalten
   *[other] { $name }
}
offer-heading-in = { $rule ->
    [outbox] Outbox in { $service } einbauen
    [inbox] Inbox in { $service } einbauen
    [idempotency-key] dem Aufruf von { $service } einen Idempotenzschlüssel mitgeben
   *[other] { $heading } ({ $service })
}
