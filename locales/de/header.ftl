## Seite: Kopf und Dialoge

undo = Rückgängig
redo = Wiederholen
share = Teilen
share-title = Link, Kommentar, Bild oder Einbettung dieses Stands
link-copied = Link kopiert
link-length = { $characters } Zeichen
help = Hilfe
close = Schließen
language = Sprache
theme = Farben
theme-system = System
theme-light = Hell
theme-dark = Dunkel
choose-scenario = Szenario wählen
more-settings = Sprache, Farben, Hilfe
new-scenario = Neu
your-scenarios = Deine Szenarien
no-own-scenarios = Was du bearbeitest, bleibt hier von selbst gespeichert.
untitled = Ohne Titel
rename = Umbenennen
scenario-name = Name
duplicate-scenario = Duplizieren
copy-of = { $title } (Kopie)
delete-scenario = Löschen
scenario-deleted = „{ $title }“ wurde gelöscht.
open-file = Datei öffnen
save-file = Datei speichern
save-all = Alle speichern
stays-in-browser = Nichts verlässt deinen Browser.
templates-to-build-on = Zum Weiterbauen
template-title = { $name ->
    [orders] Bestellungen, Kafka, Zahlungsanbieter
    [jobs] Registrierung, Job-Queue, Mail
    [ledger] Webhook, SQS, Inbox, Worker
    [saga] Saga mit Kompensation
    [outbox] Outbox
    [inbox] Inbox
    [workers] Queue mit zwei Workern
    [payment] Bezahlen und senden
    [webhook] Webhook
    [log] Relay auf dem Commit-Log
   *[other] Per Klick aufbauen
}
template-about = { $name ->
    [orders] Ein ganzes System: eine Outbox, drei Relays und drei Consumer, die jede Bestellung abbuchen.
    [jobs] Ein ganzes System: Zwei Webserver legen für jeden neuen Benutzer einen Job an, zwei Worker senden die Mail.
    [ledger] Ein ganzes System: Webhooks kommen über SQS in eine Inbox, zwei Worker verbuchen sie.
    [saga] Ein Lager reserviert, und die Abrechnung kann ablehnen. Als Kompensation storniert das Lager die Reservierung.
    [outbox] Bestellung und Event in einer Transaktion. Ein Relay sendet das Event.
    [inbox] Ein Consumer, der Duplikate an ihrer Nachrichten-ID erkennt.
    [workers] Zwei Worker holen Zahlungen aus einer Queue und bezahlen bei einer Bank.
    [payment] Ein Service ruft einen Zahlungsanbieter auf und sendet danach ein Event.
    [webhook] Ein Handler für Zahlungs-Webhooks. Der Sender wiederholt, bis er Status 200 erhält.
    [log] Ein Relay, das die Outbox aus dem Commit-Log mitliest (Change Data Capture).
   *[other] Am Anfang steht ein Shop, der eine Bestellung speichert. Per Klick ins Bild kommen Events, Consumer und Mails dazu.
}
folder = { $folder ->
    [channel] Punkt-zu-Punkt-Kanal
    [inbox] Inbox
    [outbox] Outbox
    [reported] Gemeldete Fehler
    [software] Bibliotheken und Frameworks
    [stories] Fälle aus dem Alltag
   *[other] { $folder }
}
edited = geändert
patterns-and-examples = Muster und Beispiele
all-examples = Beispiele
pattern-name = { $folder ->
    [outbox] Outbox
    [inbox] Inbox
   *[other] Punkt-zu-Punkt
}
basic-stories = Grundfälle dieses Musters
tour-introduction = { $folder ->
    [outbox] Ein Shop speichert Bestellungen und sendet je ein Event. Eine Outbox, die ihm noch fehlt, committet das Event mit der Bestellung.
    [inbox] Ein Versicherer legt je Schaden einen Vorgang an. Eine Inbox, die ihm noch fehlt, speichert die Nachrichten-ID mit der Arbeit und erkennt Kopien.
   *[other] Ein Versicherer zahlt Schäden aus einer Queue. Ein Punkt-zu-Punkt-Kanal gibt jede Nachricht einem Consumer, so oft, bis sie bestätigt ist.
}
open-design-that-holds = Entwurf öffnen, der hält
next-story = Nächste Geschichte
next-pattern = Weiter: { $pattern }
purpose = Crashpoint zeigt, was ein Absturz mit Nachrichten macht.
purpose-short = Crashpoint simuliert Abstürze
welcome = Zieh den Blitz zu einem anderen Schritt.
learn-invitation = Neu hier? Zur ersten Lektion
latest-own = Dein neuestes Szenario:
open-original = Original öffnen
original-report = Ursprünglicher Bericht
checked = Gleiches Ergebnis mit echtem { $systems } ({ $agreeing } von { $runs } Läufen).
checked-method = Jeder Lauf ist das Szenario wie geschrieben oder mit einem Absturz an einer Absturzstelle, ausgeführt von echten Prozessen, die dabei beendet werden.
keys-in-program = Tasten im Programm
keys-on-marker = Tasten auf einer Marke
keys-everywhere = Tasten außerhalb von Texten
keys-complete = Vorschläge zeigen; Tab fügt ein, oder Pfeile und Enter
keys-indent = Zeile oder Auswahl einrücken oder ausrücken
keys-leave = dann Tab: Programm verlassen
keys-next-error = zum nächsten Fehler
keys-move-lines = Zeile nach oben oder unten verschieben
keys-duplicate = Zeile verdoppeln
keys-comment = Zeile auskommentieren oder wieder einschalten
keys-find = mit der Suche des Browsers suchen
keys-step = Marke um eine Stelle verschieben
keys-service = Marke zum nächsten Service bewegen
keys-add = hier eine weitere Störung setzen
keys-page = Marke um fünf Stellen verschieben
keys-ends = Marke an die erste oder letzte Stelle setzen
keys-menu = Störung, Stelle und Neustart ändern
keys-remove = Marke entfernen
keys-cancel = Ziehen abbrechen
keys-new-line = neue Zeile in der Spalte, die die Sprache verlangt, oder eine Ebene zurück
keys-undo-word = ein Wort zurücknehmen oder wiederherstellen
keys-in-matrix = Tasten in der Tabelle der verglichenen Entwürfe
keys-in-pairs = Tasten in der Karte der Paare
keys-next-cell = zur nächsten Zelle in dieser Richtung
keys-row-ends = zur ersten oder letzten Zelle der Zeile
keys-column-ends = zur ersten oder letzten Zelle der Spalte
keys-put-pair = beide Störungen auf die Zeitachse setzen
keys-on-cell = Tasten auf einem Ergebnis unter einem Schritt
keys-cell = zum vorigen oder nächsten Ergebnis
keys-put = Störung hierher verschieben
next-part = Nächster Teil der Seite
previous-part = Voriger Teil der Seite
add-crash = Absturz hinzufügen
keys-zoom = Mit dem Mausrad: Zeitachse vergrößern oder verkleinern
search-help = Hilfe durchsuchen
open-example = Dieses Beispiel öffnen
signs = Zeichen
sign-step = Schritt
sign-holds = mit der Störung an dieser Stelle wäre jedes Versprechen erfüllt
sign-breaks = mit der Störung an dieser Stelle wäre ein Versprechen verletzt
sign-grey = kein eigenes Urteil für diese Stelle
sign-bolt = ein Absturz; zieh ihn auf einen anderen Schritt
sign-dashed = verhindert: Wegen der Störung kam es nicht zu diesem Schritt
sign-pale = hinter der Abspielposition: noch nicht geschehen
sign-refused = abgelehnt, verloren oder mit einem Fehler beantwortet
sign-fold = zusammengefasste Schritte und ihre Zahl; ein Klick öffnet sie
sign-band = Schritte auf einem Band sind eine Transaktion
sign-down = der Prozess läuft nicht
sign-uncommitted = eine Zeile vor ihrem Commit
sign-held = eine noch offene Zeile oder eine Nachricht, die gerade bei einem Consumer ist
sign-breach = die Zeile oder Nachricht, die ein Versprechen verletzt
sign-head = die Abspielposition: Gezeigt werden die Daten dieses Augenblicks
sign-wrong = ein Fehler im Programm
previous-story = Vorige Geschichte
# Arguments: $all, $number
story-of = { $number } von { $all }
menu = Menü
own-may-expire = Safari löscht sie nach sieben Tagen ohne Besuch. „Alle speichern“ sichert sie in einer Datei.
