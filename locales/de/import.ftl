## Import eines Sequenzdiagramms

import-outcome = { $verdict }: { $holding } von { $points } Absturzstellen halten
import-outcome-of-part = { $verdict }: { $holding } der ersten { $points } Absturzstellen halten. Mehr der insgesamt { $all } prüft ein Import nicht; `crashpoint sweep` prüft alle
import-stores-nothing = In diesem Diagramm wird nichts gespeichert: Ein Absturz verliert nichts.
import-only-calls = In diesem Diagramm wird nichts gespeichert. Ein Absturz kann trotzdem einen Aufruf verhindern oder wiederholen.
import-line = Zeile { $line }: { $text }

ask-changes = Bewirkt der Aufruf bei { $who } etwas?
answer-changes-nothing = nein: ein verlorener oder wiederholter Aufruf schadet nicht
answer-has-effect = ja: er muss genau einmal geschehen
ask-resumed = Wer macht nach einem Absturz die Arbeit von { $who } weiter?
ask-repeated = Wird die Anfrage an { $who } wiederholt, bis eine Antwort kommt?
ask-restarted = Beginnt { $who } nach einem Absturz seine Arbeit noch einmal?
ask-together = Schreibt { $who } alles in einer Transaktion?
ask-seen = Was macht { $who }, wenn dieselbe Nachricht noch einmal kommt?
ask-acknowledged = Wann bestätigt { $who } eine Nachricht?
ask-marked = Wann markiert { $who } eine Zeile als gesendet?
ask-recognised = Erkennt { $who } eine wiederholte Anfrage an einem Schlüssel?
ask-sent = Wann sendet { $who } eine Nachricht?

answer-yes = ja
answer-no = nein
answer-nobody = niemand: Nur der Prozess wusste davon
answer-after-restart = sie geht nach dem Neustart weiter
answer-each-by-itself = nein, jede Änderung wird einzeln committet
answer-works-again = die Arbeit noch einmal
answer-known-with-work = nichts: Die ID wird in der Transaktion der Arbeit gespeichert
answer-known-first = nichts: Die ID wird vor der Arbeit gespeichert
answer-known-last = nichts: Die ID wird nach der Arbeit gespeichert
answer-after-work = nach der Arbeit
answer-on-receipt = beim Empfang
answer-marked-after = nach dem Senden
answer-marked-before = vor dem Senden
answer-marked-never = nie, wie gezeichnet
answer-not-sent = nie
answer-sent-after-commit = nach dem Commit
answer-sent-before-commit = vor dem Commit

guess-broken-without-crash = der Ablauf ab { $party } scheitert auch ohne Absturz, ein Pfeil wurde also wohl falsch gelesen; bitte prüfe das Programm
reading-request = startet { $name }, einmal; ein Absturz, bevor etwas gespeichert oder gesendet ist, gilt nicht als Verlust
reading-job = startet einen Lauf des Jobs { $name }
reading-poll = holt immer wieder die Zeilen aus { $name }, die es noch nicht markiert hat
reading-follow = liest jede committete Änderung von { $name }
reading-receive = empfängt eine Nachricht aus { $name }
reading-call = ruft { $name } auf und wartet; ein Fehlschlag beendet die Arbeit
reading-begin = beginnt eine Transaktion auf { $name }
reading-commit = Commit auf { $name }
reading-rollback = Rollback auf { $name }
reading-read = liest { $name }; das Ergebnis entscheidet nichts
reading-insert = schreibt eine Zeile in { $name }; eine Wiederholung schreibt noch eine
reading-keyed-insert = schreibt eine Zeile in { $name }, falls sie fehlt
reading-update = setzt einen Wert in { $name }; eine Wiederholung schadet nicht
reading-mark = markiert die Zeile in { $name }; sie wird nicht mehr abgeholt
reading-delete = löscht eine Zeile aus { $name }
reading-publish = sendet eine Nachricht an { $name }, wo sie einen Absturz übersteht
reading-hand-over = übergibt Arbeit an { $name }, ohne zu warten
reading-ack = bestätigt: { $name } erhält die Nachricht nicht noch einmal
reading-outside = hat eine Wirkung bei { $name }, die sich nicht zurückrollen lässt
reading-look-up = prüft in { $name }, ob die Arbeit schon erledigt ist
reading-remember = speichert die ID in { $name }; eine bekannte ID beendet die Arbeit
reading-answer = eine Antwort an { $name }; sie ändert nichts
reading-no-step = kein Schritt von { $name }
reading-loop = die Schleife läuft einmal je Zeile, Nachricht oder Anfrage
reading-parallel = läuft nach dem Teil darüber, nicht gleichzeitig
import-readings = So wurden die Zeilen gelesen:

unread-unknown = Das ist weder Pfeil noch Notiz, Block oder Teilnehmer
unread-no-block = Hier ist kein Block offen
unread-no-end = Dieser Block hat kein `end`
unread-misspelled = So heißt kein Teilnehmer; gemeint ist wohl der ähnlichste
unread-too-large = Das Diagramm ist zu groß, der Rest ist weggelassen

guess-row = vermutet: { $row }
reading-keyed-outside = hat eine Wirkung bei { $name }; eine Wiederholung trägt denselben Schlüssel und bewirkt nichts

draft-word = Vorläufig
draft-guesses = { $count ->
    [one] 1 Vermutung zum Diagramm ist nicht bestätigt.
   *[other] { $count } Vermutungen zum Diagramm sind nicht bestätigt.
}
draft-unmodelled = Zeile { $line } des Diagramms lässt sich nicht modellieren: { $what }. Ein Szenario in einer .crash-Datei kann das ausdrücken.
draft-race = Race Condition zwischen zwei Schreibern
draft-two-phase-commit = Zwei-Phasen-Commit

row-certain = sicher
row-guess = vermutet
row-confirmed = bestätigt
row-service = kann abstürzen
row-user = sendet Anfragen und stürzt nicht ab
row-database = behält, was committet ist
row-broker = behält eine Nachricht bis zum Ack
row-outside = ein Aufruf lässt sich nicht zurückrollen
row-cache = hier zählen nur die IDs von Nachrichten
row-part = seine Pfeile gehören zu { $name }
row-runs = läuft
row-not-run = läuft nicht
row-retold = wiederholt einen Ablauf von oben; seine Schritte laufen nicht doppelt
row-unmodelled = lässt sich nicht modellieren: { $what }
row-exactly = Verlust und Duplikat brechen beide das Versprechen
row-at-least = ein Verlust bricht das Versprechen, ein Duplikat nicht
row-at-most = ein Duplikat bricht das Versprechen, ein Verlust nicht
row-never-left = keine Zeile darf diesen Status behalten
row-never-stuck = keine Zeile darf diesen Status behalten; ihre offene Arbeit hängt dann fest, statt verloren zu sein
row-any = wird nicht geprüft

slip-word = „{ $word }“ ist hier unbekannt. Für einen Pfeil gibt es: write, update, delete, read, begin, commit, rollback, publish, deliver, ack, call, answer, ignore, start, retell, prepare, race. Für einen Block: runs, skipped.
slip-no-name = „{ $verb }“ braucht den Namen einer Tabelle oder Queue, etwa „{ $verb } orders“.
slip-addition = „{ $words }“ passt hier nicht. Ein Schritt kann auf „with key“, „every 10s“ (oder ms, min, h, d), „to STATUS“ oder „at PARTY“ enden; ein Komma beginnt den nächsten.
slip-too-many = Ein Pfeil hat höchstens { $count } Schritte. Zeichne einen zweiten.
slip-role = „{ $role }“ passt hier nicht. Ein Teilnehmer ist service, user, database, broker, outside, cache oder „part of“ ein anderer, der eines davon ist.
slip-no-party = Das Diagramm hat keinen Teilnehmer „{ $name }“. Nimm den Namen aus den Pfeilen, mit _ statt Leerzeichen.
slip-misfit = „{ $step }“ passt nicht zu den Teilnehmern dieser Zeile. Prüfe ihre Rollen oder nenne die Gegenseite mit „at PARTY“. „ack“ braucht ein „deliver“ weiter oben.
slip-misplaced = Dieser Kommentar gehört zu keiner eigenen Zeile. Schreib genau einen Kommentar direkt über Pfeil, Notiz oder Block, mit Kommas zwischen den Schritten.
slip-not-asked = Diese Antwort passt nicht zum Ablauf, der darunter beginnt: Die Pfeile sagen es schon, oder die Frage stellt sich nicht. Lösche den Kommentar.
slip-near-answer = Diese Antwort ist unbekannt. Meinst du „{ $answer }“?
slip-promise-form = Ein Versprechen lautet „promise WIRKUNG exactly once for each URSACHE“. Andere Mengen: at least once, at most once; ohne Ursache: never left, never stuck, any number of times.
slip-no-effect = Dieses Versprechen passt nicht zum Diagramm, oder seine Wirkung hat schon eines. Es gibt diese Namen: { $names }.
slip-missing = Diese Zeile eines bestätigten Diagramms hat keinen „crashpoint:“-Kommentar. Schreib einen darüber oder lass `crashpoint import --annotate` einen vorschlagen.
slip-no-scenario = Diese Datei ergibt kein gültiges Szenario: { $reason } Importiere einen kleineren Teil davon.
slip-refused = Diese Zeile ergibt keine gültige Anweisung. Ändere ihre Bedeutung oder schreib das Design als Szenario.
draft-in-memory = eine Queue oder ein Speicher im Arbeitsspeicher, den ein Absturz leert
draft-sweeper = ein Job, der verwaiste Reservierungen wieder freigibt
slip-product = „{ $role }“ passt hier nicht. Nur ein Broker hat ein Produkt, etwa „broker like kafka“. Die Produkte sind: { $products }.
slip-contradicts = Der Pfeil darunter sagt „{ $sql }“, sein Kommentar aber „{ $steps }“. Wurden Pfeile verschoben, müssen ihre Kommentare mitwandern; sonst den Kommentar oder den Pfeil korrigieren.
slip-not-run = „{ $step }“ würde nicht laufen: Dieser Ablauf wiederholt einen von oben, dem der Schritt fehlt. Den Schritt dorthin verschieben, diesem Ablauf eine eigene Queue oder einen eigenen Service geben oder „not run“ schreiben.
row-product = hält eine Nachricht bis zur Bestätigung, nach den Regeln von { $name }
reading-require = schlägt fehl, wenn die Zeile in { $name } nie gespeichert wurde
slip-no-rows = Dieses Relay wählt den Status „{ $selected }“, laut den Zeilen darüber kommen seine Zeilen aber als „{ $given }“ an. Den Status korrigieren; ist es so gemeint, kann ein Szenario in einer .crash-Datei das ausdrücken.
