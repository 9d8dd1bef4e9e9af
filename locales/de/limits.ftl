## Grenzen für Größe, Schachtelung und Arbeit

problem-statement-too-deep = Die Anweisung ist tiefer als { $limit } Ebenen geschachtelt; ein Teil von `with` zählt dort, wo er gelesen wird. Teile sie in mehrere Anweisungen auf.
problem-too-many-parts = Die Ausdrücke und Selects dieses Textes haben mehr als { $limit } Teile; ein Teil von `with` und ein Handler zählen bei jeder Verwendung. Teile die Anweisung auf und halte Ergebnisse in Variablen.
problem-too-many-columns = Dieses Select oder dieser Join hat mehr als { $limit } Spalten.
note-statement-stopped = Der Lauf wurde angehalten: Die Anweisung in Zeile { $line } braucht mehr als { $limit } Schritte. Beende ihre Rekursion oder lass sie weniger Zeilen lesen.
busiest-line = Der Lauf kam bis zu seiner Grenze nicht zum Ende. Am häufigsten lief Zeile { $line } in { $service }.
short-sweep = Der Lauf ohne Absturz wiederholt seine Arbeit immer wieder. Deshalb wurde ein Absturz nur an { $tried } von { $all } Absturzstellen geprüft. Behebe zuerst die Wiederholung oder setze ein früheres `until`.
