## Import: Hinweise zu einem Skript oder Log

sql-not-simulated = weggelassen, weil es nicht simuliert wird: { $subject }
sql-down-part = als Down-Teil einer Migration übersprungen; soll eine Anweisung gelten, verschiebe sie vor den Down-Kommentar. Der Teil endet in Zeile { $last }
sql-routine = weggelassen, weil Funktionen und Trigger hier nicht laufen; schreibe das Wesentliche als Schritte eines Dienstes: { $subject }
sql-unknown-name = weggelassen, weil das Skript die genannte Tabelle, Spalte, den Index oder Constraint nicht angelegt hat: { $subject }
sql-twice = weggelassen, weil das Skript diesen Namen schon vergeben hat: { $subject }
sql-default = Default weggelassen, weil Crashpoint ihn nicht berechnen kann; gib der Spalte in jedem Insert einen Wert: { $subject }
sql-constraint = Constraint weggelassen, weil Crashpoint ihn nicht prüfen kann; Zeilen, die ihn verletzen, werden angenommen: { $subject }
sql-as-text = als `text` gespeichert, weil Crashpoint den Typ nicht kennt: { $subject }
sql-renamed = umbenannt, weil jede Tabelle ein eigenes Wort als Namen braucht: { $subject }
sql-next-number = die nächste Nummer ist weggelassen; um sie zu behalten, schreibe `select setval('SEQUENZ', ZAHL)` mit der letzten: { $subject }
sql-rows = Zeilen weggelassen; übernommen werden nur die ersten { $limit } Zeilen aus `insert … values`, soweit ihre Tabelle sie annimmt (ein Datum nimmt sie nicht an): { $subject }
sql-rows-without-names = Zeilen weggelassen, weil die Spalten hier eine andere Reihenfolge haben; nenne sie im Insert: { $subject }
sql-values-replaced = Texte und Zahlen in den Zeilen von { $subject } sind durch harmlose ersetzt, sofern du die Werte nicht behältst
sql-unclosed = ein Anführungszeichen oder Kommentar endet nicht, daher fehlt der Rest des Skripts: { $subject }
sql-script-too-large = ab hier weggelassen, weil das Skript mehr als { $entries } Anweisungen und Spalten oder { $size } KiB Tabellen hat; importiere nur die Tabellen deines Ablaufs: { $subject }
sql-more = weitere Hinweise: { $subject }
sql-no-table = Aus diesem Skript ließ sich keine Tabelle lesen.
sql-failed = weggelassen, weil es im Log fehlschlug; eine dadurch abgebrochene Transaktion wird zurückgerollt: { $subject }
sql-damaged-record = weggelassen, weil es kein vollständiges JSON-Objekt ist; kopiere die ganze Zeile aus dem Log
sql-more-runs = von diesem Ablauf sind nur die ersten { $limit } Läufe übernommen, von { $subject }
sql-only-reads = Anfragen, die weggelassen sind, weil sie keine Zeile ändern: { $subject }
sql-flow-left-out = weggelassen, weil höchstens { $flows } Abläufe übernommen werden, jeder mit { $statements } Anweisungen zu { $size } KiB; kürze das Log auf die wichtigen Anfragen: { $subject }
sql-guessed-table = ein Log zeigt keine Typen, Schlüssel, Defaults und früheren Zeilen, daher sind sie geraten; vergleiche mit deiner Tabelle: { $subject }
sql-not-judged = nicht bewertet, weil das Szenario hier nicht tut, was das Log tat; korrigiere es und ergänze ein Versprechen: { $subject }
sql-no-change = Dieses Log enthält kein lesbares `insert`, `update` oder `delete`. Zeichne es mit `log_statement = all` auf.
sql-only-large-flows = Jeder Ablauf dieses Logs, der etwas ändert, ist zu groß. Kürze das Log auf die wichtigen Anfragen.
sql-other-type = als ähnlicher Typ gespeichert, weil Crashpoint diesen nicht hat: { $subject }
sql-ignored-duplicates = eine zweite Zeile mit diesem Schlüssel ist hier ein Fehler, die echte Datenbank verwirft sie; dafür `on conflict do nothing` in jedes Insert schreiben: { $subject }
sql-in-block = fehlt hier, weil ein `do`-Block nicht läuft; die Anweisung aus dem Block herausnehmen: { $subject }
