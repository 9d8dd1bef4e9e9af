## Das Systembild: Kästen und Leitungen

picture-title = System an der Abspielposition
picture-database = Datenbank
picture-broker = Broker
picture-outside = extern
picture-down = ausgefallen
picture-empty = leer
picture-no-call = nichts erledigt
picture-more = { $count } weitere
picture-count = { $count ->
    [one] 1 Eintrag
   *[other] { $count } Einträge
}
picture-all-rows = Alle Zeilen zeigen
picture-follow = { $item } verfolgen
picture-cut = Vorgänge werden nur durch die ersten { $events } Ereignisse verfolgt.
wire-deliver = zustellen
wire-poll = abfragen
wire-batch = gebündelt
wire-parallel = parallel
wire-follow = mitlesen
wire-insert = einfügen
wire-update = ändern
wire-delete = löschen
wire-select = lesen
wire-publish = senden
wire-call = aufrufen

## Inhalt von Tabellen, Queues und Gegenstellen

is-already-there = ist schon da
message-waiting = wartet
queue-delivered = zugestellt
queue-copy = Kopie { $number }
message-delivery = { $number }. Zustellung
message-due = in { $time }
message-dead = Dead Letter
held-by = bei { $who }
held-by-for = { $who }, noch { $time }
lease-left = noch { $time }
partition-offset = Partition { $partition }: Offset { $offset } von { $length }
call-progress = arbeitet, { $spent } von { $takes }

## Dienste

in-memory = im Speicher
memory-nothing = nichts
memory-wiped = Speicher leer
own-lease-ended = Frist abgelaufen
waits-for = wartet auf { $party }
is-busy = beschäftigt mit
list-length = { $count ->
    [0] { $name }: leer
    [one] { $name }: 1 Eintrag
   *[other] { $name }: { $count } Einträge
}
tag-crashed = abgestürzt
tag-restarted = neu gestartet
tag-recovered = nach Absturz
tag-stopped = läuft nicht
tag-stopping = fährt herunter
tag-paused = pausiert

## Für Screenreader

spoken-pending = noch nicht endgültig
spoken-struck = entfernt
spoken-refused = abgelehnt

## Die Kette eines Laufs

chain-part = { $counted } (von { $all })
