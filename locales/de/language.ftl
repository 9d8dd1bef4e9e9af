## Fehler im Text eines Programms

problem-too-large = Der Text ist größer als { $limit } KiB.
problem-tab = Rücke mit Leerzeichen ein, nicht mit Tabulatoren.
problem-indentation = Die Einrückung dieser Zeile passt zu keiner Zeile darüber.
problem-too-deep = Blöcke sind tiefer als { $limit } Ebenen verschachtelt.
problem-unknown-character = `{ $character }` hat hier keine Bedeutung.
problem-open-comment = Dieser Kommentar wird nie geschlossen und verdeckt alle Zeilen darunter. Beende ihn mit `*/` oder schreib `--` für einen einzeiligen Kommentar.
problem-open-text = Der Text, der mit { $quote } beginnt, endet nicht in dieser Zeile.
problem-number-too-large = Diese Zahl ist zu groß.
problem-unknown-unit = `{ $unit }` ist keine Zeiteinheit. Es gibt `ms`, `s`, `min`, `h` und `d`.
problem-expected = Erwartet: { $expected }. Gefunden: { $found }.
problem-expected-near = Gefunden: { $found }. Ist `{ $near }` gemeint?
problem-stray-on = Dieses `on` gehört zu keiner Anweisung. Schreibe es unter die Anweisung, deren Fehler es fängt, in dieselbe Spalte.
problem-stray-else = Dieses `else` gehört zu keinem `if`. Schreibe es unter den Block seines `if`, in dieselbe Spalte wie das `if`.
problem-expression-too-deep = Der Ausdruck ist tiefer als { $limit } Ebenen verschachtelt.
problem-bad-interval = '{ $text }' ist kein Intervall. Schreibe ganze Einheiten wie '30s' oder '1 day 2 hours'.
problem-unknown = Unbekannt: { $kind } `{ $name }`. Es gibt { $known }.
problem-unknown-near = Unbekannt: { $kind } `{ $name }`. Ist `{ $near }` gemeint?
problem-unknown-none = Unbekannt: { $kind } `{ $name }`.
problem-twice = Doppelt: { $kind } `{ $name }`.
problem-ambiguous = Nicht eindeutig: { $kind } `{ $name }`. Schreibe { $choices }.
problem-service-not-on = Service `{ $service }` nutzt die Datenbank `{ $database }` nicht. Schreibe sie hinter `on`.
problem-table-not-on = Tabelle `{ $table }` ist in Datenbank `{ $database }`, die Service `{ $service }` nicht nutzt. Schreibe sie hinter `on`.
problem-on-no-database = Service `{ $service }` nutzt keine Datenbank. Schreibe `service { $service } on DATENBANK`.
problem-databases-only = `{ $words }` gibt es nur bei Datenbanken, und `{ $broker }` ist ein Broker.
problem-no-offsets = `{ $setting }` braucht Offsets, und die hat nur eine Queue mit Partitionen. Schreibe `queue { $queue } partitions 1` oder lass die Einstellung weg.
problem-no-partitions = Nur eine Queue mit Partitionen hat Consumer-Gruppen. Schreibe `queue { $queue } partitions 3` oder lass die Gruppe weg.
problem-not-stored = `{ $words }` geht nicht mit Queue `{ $queue }`. Sie stellt höchstens einmal zu und speichert keine Nachrichten.
problem-partitioned = `{ $words }` geht nicht mit Queue `{ $queue }`. Sie hat Partitionen, die ihre Nachrichten behalten und der Reihe nach gelesen werden.
problem-reserved = `{ $name }` ist hier ein Schlüsselwort und kann kein Name sein.
problem-cast = Ein Wert vom Typ { $left } lässt sich nicht in { $right } umwandeln.
problem-operator = `{ $operator }` geht nicht mit { $left } und { $right }.
problem-operator-one = `{ $operator }` geht nicht mit { $operand }.
problem-column-type = Spalte `{ $column }` hat den Typ { $wanted }, der Wert aber den Typ { $found }.
problem-bad-literal = '{ $text }' ist kein Wert vom Typ { $wanted }.
problem-date = '{ $text }' ist kein Zeitpunkt eines Laufs, denn der kennt kein Datum. `to_timestamp(0)` ist sein Anfang, und `to_timestamp(-1)` liegt vor allem darin.
problem-no-fields = `{ $name }` hat den Typ { $found } und keine Felder.
problem-list-in-parentheses = `in (…)` nimmt einzelne Werte oder genau eine Liste. Verbinde mehrere Bedingungen mit `or`.
problem-no-condition = Eine Bedingung ist wahr oder falsch, und dies ist eine Zahl. Vergleiche sie, etwa `n > 0`.
problem-wrong-type = Erwartet: ein Wert vom Typ { $wanted }. Gefunden: { $found }.
problem-value-count = { $values ->
    [one] 1 Wert
   *[other] { $values } Werte
} für { $columns ->
    [one] 1 Spalte
   *[other] { $columns } Spalten
}.
problem-argument-count = `{ $name }` nimmt { $wanted ->
    [one] 1 Argument
   *[other] { $wanted } Argumente
}, gefunden: { $found }.
problem-out-of-range = Erwartet: eine Zahl von { $min } bis { $max }.
problem-zero-time = Diese Zeit muss länger als null sein.
problem-no-unique = Die Tabelle hat keinen Unique-Constraint auf genau diesen Spalten.
problem-aggregate-here = `count`, `sum`, `min` und `max` können nur in der Auswahlliste eines `select` oder hinter `having` stehen. Die Länge einer Liste ist `length(liste)`.
problem-ungrouped = Spalte `{ $column }` hat mehrere Werte, ein Aggregat oder eine Gruppe aber nur ein Ergebnis. Nenne sie in `group by` oder lass sie weg.
problem-locked-aggregate = `for update` kann die Zeilen eines Aggregats nicht sperren.
problem-one-column = Dieses `select` muss eine Spalte liefern, liefert aber { $columns }.
problem-no-returning = Zeilen, die von Anfang an da sind, geben nichts zurück. Lass `returning` weg.
problem-fresh-in-sql = `fresh` gibt es nicht in SQL. Setze zuerst eine Variable, etwa `new_id = fresh('pay')`, dann schreibe `:new_id`.
problem-placeholder = `{ $text }` hat hier keinen Wert. Schreibe eine Variable mit Doppelpunkt, zum Beispiel `:id`.
problem-no-parent-key = Ein Fremdschlüssel verweist auf den Primärschlüssel von `{ $table }` oder auf Spalten, die dort `unique` sind.
problem-not-in-sql = Das SQL von Crashpoint kennt `{ $text }` nicht.
problem-select-in-program = Dieser Wert wird berechnet, bevor der Service eine Anfrage senden kann. Setze eine Variable von `memory` in einem `start`-Block; schreibe hinter `after` die ganze Position als ein `(select …)`.
problem-select-here = Wie in PostgreSQL kann in `default` und `check` kein `select` stehen. Schreibe es in die Anweisung, die die Zeile speichert.
problem-select-in-sentence = Ein Satz kann nur die Zeilen seines Befunds nennen, etwa `cause.id`. Schreibe das `select` in eine Bedingung des Versprechens.
problem-colon = Außerhalb von SQL hat eine Variable keinen Doppelpunkt. Schreibe `{ $name }`.
problem-no-colon = In SQL hat eine Variable einen Doppelpunkt. Schreibe `:{ $name }`.
problem-no-variable-here = Hier gibt es keine Variablen, `{ $name }` hat also keinen Wert.
problem-no-row = Vor `{ $name }` fehlt die Zeile: `effect.{ $name }` oder `cause.{ $name }`.
problem-not-a-step = Nur ein Schritt kann einen Namen haben: eine Anfrage an eine Datenbank, einen Broker oder einen anderen Beteiligten.
problem-no-value = Diese Anfrage liefert keinen Wert.
problem-break-outside-loop = `break` beendet ein `for` oder `repeat`, aber diese Zeile steht in keinem. `done` beendet den ganzen Durchlauf.
problem-return-outside-handler = `return` beendet einen `handle`-Block, aber diese Zeile steht in keinem. `done` beendet den ganzen Durchlauf.
problem-recursion = `{ $name }` ruft sich selbst auf. Das geht innerhalb eines Service nicht.
problem-handler-in-expression = Der Aufruf von `{ $name }` braucht eine eigene Anweisung. Schreibe zuerst `result = { $name }(…)`, dann nimm `result`.
problem-no-reply = Dieser Schritt wartet auf keine Antwort. Bei einem `publish … async` gehört `within` hinter `confirm`.
problem-excused-at-most-one = `at most one` erlaubt eine Ursache ohne Wirkung, es gibt also nichts zu entschuldigen. Lass `unless` weg.
problem-excused-value = Ein versprochener Wert hat keine Zeilen, die entschuldigt werden könnten. Schreibe die Bedingung in sein `select`.
run-length-chosen = Der Text hat kein `until`, und ein Poller vergleicht mit `now()`. Der Lauf endet deshalb nach { $length }; das reicht für seinen langsamsten Timer.
run-length-cut = Der Text hat kein `until`, und ein Poller vergleicht mit `now()`. Der Lauf endet deshalb nach { $length }, vor seinem Timer von { $timer }. Um darauf zu warten, schreibe `until` unter `scenario`.
problem-before-start = Dies läuft nie: `{ $service }` startet später, bei { $from }.
problem-code-too-large = Der Service ist größer als { $limit } Instruktionen, Kopien seiner Handler eingerechnet.
problem-too-many-instances = Alle Services zusammen haben mehr als { $limit } Instanzen.
problem-too-many-names = Es gibt mehr als { $limit } Namen einer Art.

## Verwechslungen im Text eines Programms, meist Gewohnheiten aus anderen Sprachen

mistake-instead = Schreibe `{ $wanted }` statt `{ $found }`.
mistake-leave-out = Lass `{ $found }` weg.
mistake-missing-before = Vor `{ $before }` fehlt `{ $missing }`.
mistake-missing-at-end = Am Ende der Zeile fehlt `{ $missing }`.
mistake-order = `{ $first }` gehört vor `{ $second }`.
mistake-too-deep = Diese Zeile ist tiefer als `{ $above }` darüber und setzt es fort. Beginne sie in Spalte { $column }.
mistake-no-block = Der Block von `{ $line }` fehlt. Rücke die Zeilen ein, die dazugehören.
mistake-on-column = `on` beginnt in derselben Spalte wie die Anweisung, deren Fehler es fängt.
mistake-column = `{ $word }` beginnt in Spalte { $column }.
mistake-belongs-below = `{ $word }` gehört unter `{ $parent }`, eingerückt.
mistake-no-trigger = Über `{ $word }` fehlt ein Auslöser wie `start` oder `at 0s`.
mistake-field = Ein Feld lässt sich nicht ändern. Gib dem Wert eine eigene Variable.
mistake-single-quotes = Ein Text steht hier in einfachen Anführungszeichen: { $wanted }.
mistake-double-quotes = Dieser Text braucht doppelte Anführungszeichen: { $wanted }.
mistake-quoted-name = Ein Name steht nicht in Anführungszeichen: `{ $name }`.
mistake-unit = Eine Zeit braucht eine Einheit, zum Beispiel `{ $wanted }`. Es gibt `ms`, `s`, `min`, `h` und `d`.
mistake-whole-number = Hier gehen nur ganze Zahlen. Rechne zum Beispiel in Cent statt in Euro, oder berechne den Wert in einem `select`. Eine Wahrscheinlichkeit: `random() * 100 < 50`.
mistake-division = `{ $operator }` gibt es außerhalb von SQL nicht.
mistake-comment = Ein Kommentar beginnt mit `--`.
mistake-continue = `continue` beginnt die nächste Runde von `for` oder `repeat`, aber diese Zeile steht in keinem. `done` beendet den ganzen Durchlauf; ein leerer `on`-Block ignoriert einen Fehler.
mistake-while = `while` gibt es nicht. Schreibe `repeat` und verlasse es mit `break`.
mistake-braces = Ein Block hat keine geschweiften Klammern. Seine Zeilen sind eingerückt.
mistake-print = Es wird nichts ausgegeben. Das Log zeigt jeden Schritt.
mistake-switch = `{ $word }` gibt es nicht. Schreibe `if … else if …`.
mistake-finally = `finally` gibt es nicht. Schreibe diese Anweisungen hinter das `try`; sie laufen auch nach einem `on`-Block.
mistake-empty = Eine leere Anweisung gibt es nicht. `done` beendet den Durchlauf.
mistake-one-statement = Schreibe jede Anweisung in eine eigene Zeile.
mistake-named-fields = Eine Anfrage nennt ihre Felder, etwa `{ $example }`.
mistake-list = Eine neue Liste ist leer: `[]`. `append` hängt etwas an.
mistake-conditional = Einen Ausdruck mit Bedingung gibt es nicht. Schreibe `if` und `else`.
mistake-join = Texte werden mit `||` verbunden, etwa `'order ' || id`.
mistake-index = Eine Liste hat keinen Index. `{ $name }.id` liest die erste Zeile, `for` liest alle.
mistake-needs-step = Ein Absturz geschieht an einem Schritt, etwa `{ $step }`. Zu einem Zeitpunkt schreibe `{ $time }`.
mistake-no-sql-for = Das SQL von Crashpoint hat kein `{ $construct }`. Schreibe `{ $wanted }`.
mistake-session-setting = `{ $setting }` ändert, was jede Anweisung tut, und wird nicht simuliert. Lösche diese Zeile, und schreibe es in die Schritte: `begin isolation level …` oder `within 5s` hinter einer Anweisung.
mistake-other-alter = Dieses `alter` wird nicht simuliert. Lösche es, und deklariere die Tabelle oder den Typ so, wie sie danach sind.
mistake-rows-in-script = Unter `database` kommen Zeilen nur aus `insert`. Lösche dieses `{ $verb }`, und füge die Zeilen so ein, wie sie danach sind; `pg_dump --inserts` schreibt sie so. Ist es ein Schritt, verschiebe ihn in einen Service.
mistake-conflict-with-dropped-key = Eine spätere Anweisung löscht einen Schlüssel, den dieses `on conflict` braucht. Lösche die Klausel, und füge nur die Zeilen ein, die gespeichert werden.
mistake-generated-always = `{ $column }` ist `generated always`, deshalb lehnt PostgreSQL einen Wert dafür ab. Lass den Wert weg, oder deklariere die Spalte mit `generated by default`.
mistake-cached-order = Zeile { $line } sortiert nach `{ $column }`. Mit `cache` zieht aber jede Verbindung aus einem eigenen Block, eine spätere Zeile kann also eine kleinere Nummer bekommen. Schreibe `cache 1`, hier und in deiner Datenbank.
mistake-drops-table = Das löscht die Tabelle `{ $table }`, die weiter oben steht. Gehört die Zeile zum Down-Teil einer Migration, lösche diesen Teil.
mistake-calendar-time = Diese Zeile vergleicht die Uhr mit einer Unix-Zeit, aber ein Lauf hat kein Datum: Er beginnt bei Sekunde 0. Schreibe die Zeit ab dem Start des Laufs, etwa `-3600` für eine Stunde davor und `60` für eine Minute danach.
mistake-unreadable-check = Crashpoint kann diesen `check` nicht auswerten, und ein Schritt schreibt eine Spalte, die er prüft. Schreibe ihn mit `like`, `in`, `length` oder `~` (mit `[a-z]` statt `\w`). Bestehen ihn alle Werte dieses Szenarios, lösche ihn.
mistake-unreadable-pattern = Crashpoint kann diesen regulären Ausdruck nicht auswerten. Schreibe ihn als festen Text, ohne Flags, Lookarounds und Rückverweise. Schreibe `[a-zA-Z0-9_]` für `\w`, und beide Formen eines Buchstabens wie `[äÄ]`.
mistake-no-item-at = `{ $clause } { $position }` bezeichnet keine Spalte dieser Abfrage. Schreibe den Namen einer Spalte.
mistake-no-sql-clause = Das SQL von Crashpoint hat kein `{ $construct }`. Lass es weg.
mistake-routine = Das SQL von Crashpoint hat kein `{ $construct }`. Schreibe die Anweisungen in den Dienst, zwischen `begin` und `commit`, an die Stelle, an der sie laufen würden. `crashpoint import` liest den Rest eines solchen Skripts.
mistake-do-block = Das SQL von Crashpoint hat kein `{ $construct }`. Schreibe die Anweisungen in den Dienst oder, wenn sie Tabellen anlegen oder ändern, unter `database`. `crashpoint import` liest den Rest eines solchen Skripts.
mistake-no-json = Das SQL von Crashpoint hat kein `{ $construct }`. Für JSON gibt es `->`, `->>` und `jsonb_build_object`.
mistake-not-postgres = `{ $found }` ist kein PostgreSQL. Schreibe `{ $wanted }`.
mistake-other-dialect = Diese Tabellen sind kein PostgreSQL, wie `{ $found }` zeigt. `crashpoint import` übersetzt ein solches Skript.
fix-import-tables = Tabellen übersetzen
mistake-not-simulated = `{ $found }` wird nicht simuliert.
mistake-nearest = `{ $found }` wird hier nicht simuliert. Am nächsten kommt `{ $wanted }`.
mistake-nearest-without-product = `{ $found }` wird hier nicht simuliert. Am nächsten kommt `{ $wanted }`, das `like { $product }` aber ignoriert: Lass `like { $product }` weg und schreibe die Regeln der Queues selbst.
mistake-other-database = `{ $found }` wird nicht simuliert: Jede `database` verhält sich wie PostgreSQL.
mistake-foreign-table = Die Tabelle `{ $table }` liegt in der Datenbank `{ $database }`, der Rest dieser Anweisung nutzt eine andere. Verschiebe die Tabelle dorthin oder nimm eine Anweisung je Datenbank.
mistake-other-broker = `{ $found }` wird nicht simuliert. Lass es weg und schreibe die Regeln selbst, zum Beispiel `{ $wanted }`.
mistake-share-group = `like kafka` steht für Consumer Groups, und die haben kein `{ $word }`: Lass es für sie weg. Für eine Share Group lass `like kafka` weg und schreibe die Regeln selbst, zum Beispiel `{ $rules }`.
other-broker-catch = Setze die Schritte jedes `receive` samt `ack` in ein `try`, und schreibe darunter nur die Zeile `{ $catch }`.
other-broker-differs = { $broker ->
    [pubsub] Seine Client-Bibliotheken verlängern die Frist, also beginne jedes `receive` mit `keep m every 5s`. Dabei fehlt, dass es auch ohne Fehler erneut zustellen kann.
    [nsq] Die fünf Versuche sind die seines Go-Clients. Dabei fehlen die Nachrichten, die NSQ auf die Platte schreibt.
    [beanstalkd] Nimm als Frist die „time to run“ deiner Jobs. Dabei fehlt sein Binlog, und dass ein Job sofort zurückkehrt, wenn seine Verbindung endet.
    [cloud-tasks] Dabei fehlen seine wachsenden Pausen zwischen den Versuchen, und dass es einen Task auch ohne Fehler doppelt ausführen kann.
    [storage-queue] Azure Functions verschiebt eine Nachricht nach fünf Versuchen in eine Poison-Queue: Ergänze dafür `attempts 5 dead QUEUE`.
    [redis-streams] Ein Stream gibt keinen offenen Eintrag von selbst erneut aus. Dabei fehlen Snapshots und dein eigenes XCLAIM oder XAUTOCLAIM: Nur damit stimmt ein `lease`.
    [redis] Das ist sein Pub/Sub. Für einen Stream siehe `like redis streams`; eine Liste verliert, was sie ausgibt, als käme `ack` zuerst.
    [zeromq] Das ist ein PUB-Socket. Dabei fehlen die Puffer, in denen Sockets Nachrichten halten, bis ihr Prozess endet.
    [mqtt] Das ist QoS 0. Dabei fehlen Shared Subscriptions sowie QoS 1 und 2, die Nachrichten für einen abwesenden Empfänger nur in einer dauerhaften Session aufheben.
    [log] Nimm die Partitionen und die Aufbewahrungszeit deines Streams. Dabei fehlt, dass ein Leser ohne Checkpoint oft am Ende beginnt (schreibe `client BROKER starts at end`).
    [redpanda] Es hat das Protokoll und die Clients von Kafka; verglichen wurden die Regeln nur mit Kafka.
    [share-group] Dabei fehlt, dass ein Record sofort zurückkommt, wenn seine Verbindung endet, und dass eine neue Gruppe alle früheren Records verpasst.
    [pulsar] Eine unbestätigte Nachricht kehrt zurück, wenn ihre Verbindung endet. Dabei fehlt, dass eine neue Subscription alle früheren Nachrichten verpasst.
    [fan-out] Schreibe jedes Ziel als `queue QUEUE attempts 30 drop order any`, mit den Versuchen deiner Retry-Policy. Dabei fehlt, dass es auch ohne Fehler doppelt zustellen kann.
    [activemq] Das ist ActiveMQ Classic mit persistenten Nachrichten. Schreibe `prefetch 1000` in jede `receive`-Zeile. Dabei fehlt seine Pause von 1 s zwischen Versuchen. Für Artemis schreibe `like artemis`.
    [ibm-mq] Lass `volatile` bei persistenten Nachrichten weg, wie JMS sie standardmäßig sendet. Ein Get ohne Syncpoint entfernt die Nachricht sofort, als käme `ack` zuerst.
    [solace] Das ist eine Queue mit garantierten Nachrichten und ohne Grenze der Zustellungen. Dabei fehlen Direct Messages, die `at most once` sind.
    [rocketmq] Dabei fehlen seine wachsenden Pausen zwischen den Versuchen, und dass ein Ausfall der Broker-Maschine die neuesten Nachrichten verlieren kann.
   *[protocol] Es ist ein Standard; nimm diese Zahlen also von deinem Broker oder nenne ihn: `like artemis`, `like rabbitmq`, `like servicebus`.
}
other-broker-consumers = { $kind ->
    [subscription] Von zwei Consumern einer Subscription bekommt einer die Nachricht; jede Subscription bekommt eine Kopie.
    [channel] Von zwei Consumern eines Channels bekommt einer die Nachricht; jeder Channel bekommt eine Kopie.
    [one] Von zwei Consumern bekommt einer die Nachricht.
    [request] Von zwei Consumern hinter der URL des Tasks bekommt ihn der, bei dem die HTTP-Anfrage ankommt.
    [group] Von zwei Consumern einer Gruppe bekommt einer den Eintrag; mit XREAD oder in verschiedenen Gruppen bekommen ihn beide.
    [each] Von zwei Consumern bekommen beide die Nachricht, auch zwei Instanzen eines Service. Gib also jedem einen eigenen Service und eine eigene `queue QUEUE at most once`, und schreibe kein `x2`.
    [partition] Von zwei Consumern einer Gruppe bekommt der den Record, dem die Partition gehört; jede Gruppe bekommt alle Records.
    [share-group] Von zwei Consumern einer Share Group bekommt einer den Record; jede Gruppe bekommt alle Records.
    [pulsar] Von zwei Consumern einer Subscription bekommt einer die Nachricht, und standardmäßig kann sich der zweite nicht verbinden; jede Subscription bekommt eine Kopie.
    [target] Von zwei Consumern mit je eigener Subscription oder eigenem Target bekommen beide das Event.
    [jms] Von zwei Consumern einer Queue bekommt einer die Nachricht; bei einem Topic bekommt jede Subscription eine Kopie.
    [ibm-mq] Von zwei Consumern bekommt einer die Nachricht; der zweite kann die Queue nur mit Shared Input öffnen.
    [solace] Von zwei Consumern bekommt einer die Nachricht: bei einer exklusiven Queue immer der erste, sonst abwechselnd.
    [rocketmq] Von zwei Consumern einer Gruppe bekommt einer die Nachricht; im Broadcasting-Modus bekommen sie beide.
   *[unknown] Wer von zwei Consumern die Nachricht bekommt, ist hier nicht bekannt; in einem Lauf ist es einer von ihnen.
}
other-broker-exception = { $kind ->
    [nack] Nach einer Exception im Handler gibt sein Java-Client die Nachricht zurück; sie kommt also wieder.
    [requeued] Gibt der Handler einen Fehler zurück, reiht sein Go-Client die Nachricht neu ein; was eine Exception in anderen Clients bewirkt, ist hier nicht bekannt.
    [lease] Nach einer Exception im Handler kommt eine nicht gelöschte Nachricht wieder, spätestens am Ende ihrer Frist.
    [status] Nach einer Exception im Handler wird der Task wiederholt, außer die Antwort hat einen Status 2xx.
    [pending] Nach einer Exception im Handler bleibt ein Eintrag ohne XACK offen.
    [gone] Nach einer Exception im Handler kommt die Nachricht nicht wieder.
    [kinesis] Nach einer Exception im Handler überspringt seine Client-Bibliothek die Records; ohne das `try` würde ein Lauf sie wiederholen.
    [share-group] Nach einer Exception im Handler bestätigt der nächste Poll den Record standardmäßig; lass das `try` weg, wenn dein Code ihn freigibt.
    [eventhubs] Nach einer Exception im Handler überspringt Azure Functions die Events standardmäßig; ohne das `try` würde ein Lauf sie wiederholen.
    [pulsar] Eine Exception im Handler schreibt sein Java-Client nur ins Log, und die Nachricht bleibt unbestätigt; ohne das `try` würde ein Lauf sie sofort wiederholen.
    [solace] Nach einer Exception im Handler lässt sein JavaScript-Client die Nachricht unbestätigt; ohne das `try` würde ein Lauf sie sofort wiederholen.
    [fan-out] Nach einer Exception im Handler wiederholt Event Grid eine Anfrage, die einen Serverfehler bekam; für SNS und EventBridge ist das hier nicht bekannt.
    [jms] Nach einer Exception im Handler kommt die Nachricht mit AUTO_ACKNOWLEDGE wieder. Mit CLIENT_ACKNOWLEDGE oder in einer Transaktion kommt die nächste: Setze dafür die Schritte in ein `try`, und schreibe darunter `on error`.
    [later] Nach einer Exception im Handler bekommt sein Push-Consumer die Nachricht später noch einmal.
   *[unknown] Was eine Exception im Handler bewirkt, ist hier nicht bekannt. Ein Lauf wiederholt die Nachricht; vergleiche das also mit deinem Client.
}
mistake-ignored-error = `{ $found }` gibt es nicht. Nach einem `on`-Block geht es ohnehin weiter: Ein leerer Block ignoriert den Fehler. Was übersprungen werden soll, gehört mit in ein `try`.
mistake-retry = `{ $found }` gibt es nicht. Schreibe `repeat 3 times` und darin ein `try`, das mit `break` endet.
mistake-form = Diese Zeile schreibt man so: `{ $form }`.
mistake-other-notation = Das ist ein Diagramm in einer anderen Schreibweise. Ein Programm beginnt mit `scenario` und einer Id. `crashpoint import` macht aus einem Sequenzdiagramm ein Programm.

## Änderungen, die einen Fehler beheben

fix-write = `{ $text }` schreiben
fix-insert = `{ $text }` einfügen
fix-remove = `{ $text }` entfernen
fix-declare = `{ $text }` deklarieren
fix-indent = Einrücken
fix-column = In Spalte { $column } beginnen
fix-spaces = Tabulatoren durch Leerzeichen ersetzen
fix-move = `{ $text }` verschieben
fix-line = Neue Zeile beginnen

## Was im Text eines Programms erwartet wurde

end-of-line = das Ende der Zeile
token-name = ein Name
token-column = der Name einer Spalte
token-expression = ein Wert
token-time = eine Zeit wie `30s`
token-int = eine ganze Zahl
token-text = ein Text in Hochkommas ('…')
token-quoted = ein Text in Anführungszeichen ("…")
token-step = der Name eines Schritts wie `publish-events`
token-statement = eine Anweisung wie `publish`, `update` oder `x = 1`
token-literal = eine Zahl oder ein Text in Hochkommas
token-deeper-line = eine Anweisung hier oder auf tieferen Zeilen darunter
token-id = eine Id wie `O5`
token-language = eine Sprache wie `de`
token-operator = ein Operator
token-declaration = eine Deklaration wie `service`, eine Störung oder ein Versprechen
token-trigger = ein Auslöser wie `start`, `every 10s` oder `receive`
token-rule = eine Regel wie `lease 30s` oder `attempts 5`
token-type = ein Typ wie `int`, `text` oder `timestamptz`
token-error-class = ein Fehler wie `duplicate`, `timeout` oder `error`
token-finding = ein Ergebnis wie `lost` oder `duplicate`
token-header = `title`, `until` oder eine andere Angabe zum Szenario
token-other = ein anderes Wort

## Arten von Namen im Text eines Programms

name-database = Datenbank
name-broker = Broker
name-table = Tabelle
name-column = Spalte
name-queue = Queue
name-destination = Queue oder Topic
name-outside = Außenstehender
name-service = Service
name-handler = Handler
name-variable = Variable
name-field = Feld
name-function = Funktion
name-relation = Tabelle, Queue oder Außenstehender
name-clause = Angabe
name-product = Produkt
name-party = Name
name-constraint = Index oder Constraint
mistake-computed-column = Das SQL von Crashpoint hat keine berechneten Spalten. Lass die Klausel weg; wird die Spalte gelesen, setze sie in jedem Insert und Update.
